/* A small broker for tests: every message takes 10 ms, every sync 3 ms. Client n is session n + 1, and numbers its
 * requests from 1. */
#ifndef TESTS_MODELS_QUEUE_LAB_H
#define TESTS_MODELS_QUEUE_LAB_H

#include "models/queue/queue.h"
#include "tests/models/cluster.h"

#define QUEUE_LAB_HOP (10 * SIM_MILLISECOND)
#define QUEUE_LAB_SYNC (3 * SIM_MILLISECOND)

enum { QUEUE_LAB_KEY = 5, QUEUE_LAB_DEAD = 99 };

struct queue_lab {
    struct test_cluster *test;
    node_id broker; /* the node that gets the requests */
    uint64_t sequences[TEST_CLIENTS];
};

/* The defaults, without mirrors, with a visibility timeout of a second, and QUEUE_LAB_DEAD as the dead-letter queue. */
struct mq_params queue_lab_params(void);

/* `params` and `fault` (NULL: none) must outlive the cluster. Runs until there is a leader. */
struct queue_lab queue_lab_begin(const struct model *model, uint32_t nodes, const struct mq_params *params);
void queue_lab_end(struct queue_lab *lab); /* no invariant was violated */
void queue_lab_pass(struct queue_lab *lab, sim_time time);

/* Returns the node that holds a queue, as the other nodes report it. Only for brokers without mirrors. */
node_id queue_lab_home(struct queue_lab *lab, uint64_t key);

/* Sends a request without waiting for the reply; returns the call. */
uint64_t queue_lab_ask(struct queue_lab *lab, uint32_t client, enum operation_kind kind, int64_t value,
                       int64_t expected);
/* These functions wait for the reply, which must come within two seconds. */
const struct test_reply *queue_lab_wait(struct queue_lab *lab, uint64_t call);
enum reply_status queue_lab_send(struct queue_lab *lab, int64_t message, int64_t order);
/* Receives at most `most` messages, one at a time; returns their number. */
uint32_t queue_lab_receive(struct queue_lab *lab, uint32_t client, uint64_t group, int64_t most,
                           struct operation_part *parts);
uint32_t queue_lab_parts(const struct queue_lab *lab, const struct test_reply *reply, struct operation_part *parts);
enum reply_status queue_lab_acknowledge(struct queue_lab *lab, uint32_t client, const struct operation_part *parts,
                                        uint32_t count);

/* Receives a single message for a consumer, and returns it; 0 if there is none. */
int64_t queue_lab_next(struct queue_lab *lab, uint32_t client, uint64_t group);

#endif
