#include "tests/models/raft_plan.h"

#include <check.h>

struct plan plan_of(uint32_t nodes) {
    return (struct plan){.params = raft_defaults(), .nodes = nodes};
}

struct fault_config *plan_add(struct plan *plan, const char *name, enum fault_kind kind, sim_time at, sim_time length,
                              struct selector target) {
    uint32_t number = plan->fault_count++;
    plan->selectors[number][0] = target;
    plan->groups[number] = (struct selector_group){plan->selectors[number], 1};
    plan->faults[number] =
        (struct fault_config){.name = name, .kind = kind, .at = at, .length = length, .targets = plan->groups[number]};
    return &plan->faults[number];
}

struct selector the_node(node_id node) {
    return (struct selector){.kind = SELECT_NODE, .index = node};
}

const struct selector the_leader = {.kind = SELECT_LEADER};

void plan_add_target(struct plan *plan, node_id node) {
    struct selector_group *group = &plan->groups[plan->fault_count - 1];
    plan->selectors[plan->fault_count - 1][group->count++] = the_node(node);
    plan->faults[plan->fault_count - 1].targets = *group;
}

/* Starts the cluster, and runs it until all nodes have applied the leader's no-op, long before the first step. */
struct test_cluster *plan_begin(struct plan *plan) {
    struct test_cluster *test = cluster_make(&(struct test_options){.model = &rf_model,
                                                                    .params = &plan->params,
                                                                    .nodes = plan->nodes,
                                                                    .latency_ns = plan_latency,
                                                                    .sync_ns = plan_sync,
                                                                    .faults = plan->faults,
                                                                    .fault_count = plan->fault_count});
    cluster_begin(test);
    ck_assert_uint_ne(cluster_run_until_leader(test, SIM_SECOND), NODE_NONE);
    cluster_run_until(test, plan_asked - 50 * SIM_MILLISECOND);
    return test;
}

/* The leader does not depend on later steps, so a plan without steps tells which node it is. */
node_id plan_leader(const struct plan *plan) {
    struct plan bare = *plan;
    bare.fault_count = 0;
    struct test_cluster *test = plan_begin(&bare);
    node_id leader = cluster_current_leader(test);
    cluster_end(test);
    return leader;
}

node_id plan_follower(const struct plan *plan) {
    return (plan_leader(plan) + 1) % (plan->params.voters > 0 ? (uint32_t)plan->params.voters : plan->nodes);
}

void plan_end(struct test_cluster *test) {
    cluster_print_violations(test);
    ck_assert_uint_eq(test->broken, 0);
    cluster_end(test);
}

struct request write_of(uint64_t key, int64_t value) {
    return (struct request){.kind = OP_WRITE, .session = key, .sequence = 1, .key = key, .value = value};
}

/* When the node's commit index passed `index`, or -1. */
sim_time committed_at(const struct test_cluster *test, node_id node, uint64_t index) {
    for (uint32_t i = 0; i < test->probe_count; i++) {
        const struct probe *probe = &test->probes[i];
        if (probe->kind == PROBE_COMMIT && probe->node == node && probe->a >= index) {
            return probe->at;
        }
    }
    return -1;
}

/* The first time at or after `since` at which the node had this role, or -1. */
sim_time took_role_at(const struct test_cluster *test, node_id node, enum node_role role, sim_time since) {
    for (uint32_t i = 0; i < test->probe_count; i++) {
        const struct probe *probe = &test->probes[i];
        if (probe->kind == PROBE_ROLE && probe->node == node && probe->a == role && probe->at >= since) {
            return probe->at;
        }
    }
    return -1;
}

uint32_t count_elections(const struct test_cluster *test, sim_time since) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < test->probe_count; i++) {
        const struct probe *probe = &test->probes[i];
        count += probe->kind == PROBE_ROLE && probe->a == ROLE_LEADER && probe->at >= since;
    }
    return count;
}

int64_t all_but(uint32_t nodes, node_id node) {
    return (int64_t)((UINT64_C(1) << nodes) - 1 - (UINT64_C(1) << node));
}
