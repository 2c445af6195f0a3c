/* Raft step by step: a cluster with fixed latency, so that every time is known in advance, and events at set times. */
#ifndef TESTS_MODELS_RAFT_PLAN_H
#define TESTS_MODELS_RAFT_PLAN_H

#include "models/raft/raft.h"
#include "tests/models/cluster.h"
#include "tests/models/raft_random_faults.h"

static const sim_time plan_latency = 10 * SIM_MILLISECOND; /* one way */
static const sim_time plan_sync = 3 * SIM_MILLISECOND;
static const sim_time plan_asked = SIM_SECOND; /* time of the first request */

enum { MOST_STEPS = 8, MOST_TARGETS = 4 };

/* A cluster, and the events at set times. */
struct plan {
    struct rf_params params;
    uint32_t nodes;
    struct fault_config faults[MOST_STEPS];
    struct selector selectors[MOST_STEPS][MOST_TARGETS];
    struct selector_group groups[MOST_STEPS];
    uint32_t fault_count;
};

extern const struct selector the_leader;

struct plan plan_of(uint32_t nodes);
struct fault_config *plan_add(struct plan *plan, const char *name, enum fault_kind kind, sim_time at, sim_time length,
                              struct selector target);
struct selector the_node(node_id node);
void plan_add_target(struct plan *plan, node_id node);
struct test_cluster *plan_begin(struct plan *plan);
node_id plan_leader(const struct plan *plan);
node_id plan_follower(const struct plan *plan);
void plan_end(struct test_cluster *test);
struct request write_of(uint64_t key, int64_t value);
sim_time committed_at(const struct test_cluster *test, node_id node, uint64_t index);
sim_time took_role_at(const struct test_cluster *test, node_id node, enum node_role role, sim_time since);
uint32_t count_elections(const struct test_cluster *test, sim_time since);
int64_t all_but(uint32_t nodes, node_id node);

#endif
