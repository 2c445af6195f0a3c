/* An in-memory store, run step by step at exact virtual times: every message takes 1 ms, so a reply takes 2 ms. */
#ifndef TESTS_MODELS_MEMORY_LAB_H
#define TESTS_MODELS_MEMORY_LAB_H

#include "models/memory/memory.h"
#include "tests/models/cluster.h"

#define MS SIM_MILLISECOND

struct memory_lab {
    struct memory_params params;
    struct test_options options;
    struct test_cluster *test;
    uint64_t sequence;
};

/* Configures three nodes, no copies, and nothing on disk. Change the configuration before memory_begin. */
void memory_prepare(struct memory_lab *lab);
void memory_begin(struct memory_lab *lab); /* at 100 ms */
void memory_end(struct memory_lab *lab);

/* Returns a key that belongs to node `home` in a cluster of three. */
uint64_t memory_key(node_id home, uint64_t number);

struct reply memory_ask(struct memory_lab *lab, node_id to, struct request request, sim_time after);
/* The reply must be REPLY_OK, after 2 ms. */
int64_t memory_get(struct memory_lab *lab, node_id to, uint64_t key);
int64_t memory_put(struct memory_lab *lab, node_id to, enum operation_kind kind, uint64_t key, int64_t value);

#endif
