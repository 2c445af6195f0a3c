/* A small single-leader store for tests: every message takes 10 ms, every sync 3 ms. */
#ifndef TESTS_MODELS_LEADER_LAB_H
#define TESTS_MODELS_LEADER_LAB_H

#include "models/leader/leader.h"
#include "tests/models/cluster.h"

#define LEADER_LAB_HOP (10 * SIM_MILLISECOND)
#define LEADER_LAB_SYNC (3 * SIM_MILLISECOND)

/* The defaults, with one copy, a quorum and fencing. */
struct leader_params leader_lab_params(enum leader_replication replication);

/* `params` and `fault` (NULL: none) must outlive the cluster. */
struct test_cluster *leader_lab_make(uint32_t nodes, const struct leader_params *params,
                                     const struct fault_config *fault);
/* Runs until all nodes know the first leader, and returns that leader. */
node_id leader_lab_begin(struct test_cluster *test);
void leader_lab_end(struct test_cluster *test); /* no invariant was violated */

/* From 1 s to 2 s, the leader and the other nodes cannot reach each other; clients can reach all of them. */
struct leader_lab_cut {
    struct selector target;
    struct selector_group group;
    struct fault_config fault;
};

const struct fault_config *leader_lab_isolate(struct leader_lab_cut *cut);

/* Session 1, key 5. */
struct request leader_lab_operation(enum operation_kind kind, int64_t value, uint64_t sequence);
/* Sends the request and waits for the reply, which must come within two seconds. */
const struct test_reply *leader_lab_ask(struct test_cluster *test, node_id to, struct request request);
/* How long the operation took; it must succeed. */
sim_time leader_lab_time(struct test_cluster *test, node_id to, struct request request);

#endif
