/* A small cluster for tests of the log: three brokers and applications, every message takes 10 ms, every sync 3 ms. */
#ifndef TESTS_MODELS_LOG_LAB_H
#define TESTS_MODELS_LOG_LAB_H

#include "models/log/log.h"
#include "tests/models/cluster.h"

#define LOG_LAB_HOP (10 * SIM_MILLISECOND)
#define LOG_LAB_SYNC (3 * SIM_MILLISECOND)

enum { LOG_LAB_BROKERS = 3 };

struct lg_params log_lab_params(void); /* the defaults, with one topic of one partition, led by the first broker */

/* `params` and `fault` (NULL: none) must outlive the cluster. Runs for half a second, until there is a controller. */
struct test_cluster *log_lab_begin(const struct lg_params *params, uint32_t applications,
                                   const struct fault_config *fault);
/* From 1 s on, for `length`, the brokers in the bit set `apart` are partitioned from the others. Applications can reach
 * all of them. */
struct log_lab_cut {
    struct selector members[LOG_LAB_BROKERS];
    struct selector_group groups[2];
    struct fault_config fault;
};

const struct fault_config *log_lab_cut(struct log_lab_cut *cut, uint32_t apart, sim_time length);
void log_lab_end(struct test_cluster *test); /* no invariant was violated */
void log_lab_pass(struct test_cluster *test, sim_time time);

/* Client `client` calls application `client`, in a single session. */
struct request log_lab_operation(const struct test_cluster *test, uint32_t client, enum operation_kind kind);
uint64_t log_lab_send(struct test_cluster *test, uint32_t client, int64_t message, uint64_t key); /* returns the call */
/* Time until the acknowledgement. */
sim_time log_lab_send_time(struct test_cluster *test, uint32_t client, int64_t message);

/* Waits up to a second for messages of topic 1, and stores them in `parts`; returns their number. */
uint32_t log_lab_receive(struct test_cluster *test, uint32_t client, uint64_t group, uint32_t most,
                         struct operation_part *parts);
enum reply_status log_lab_acknowledge(struct test_cluster *test, uint32_t client, const struct operation_part *parts,
                                      uint32_t count);
/* Receives and acknowledges one message after another until none comes for a second. Returns their sum, and their
 * number in `count`. */
int64_t log_lab_drain(struct test_cluster *test, uint32_t client, uint64_t group, uint32_t *count);

#endif
