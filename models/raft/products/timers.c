/* Timers that the paper does not have: etcd's first election timeout after a restart, and Consul's notice of a commit.
 */
#include "models/raft/products/internal.h"

/* etcd 3.4, adjustTicks in server.go. A leader's next heartbeat still comes in time. */
void rf_fast_forward(struct node *node) {
    const struct rf_params *params = rf_params(node);
    sim_time skipped = params->election_timeout[0] - 2 * params->heartbeat;
    if (params->fast_forward && params->reads != RF_READS_LEASE && skipped > 0) {
        sim_time delay = node_draw(node, RF_STREAM_ELECTION, params->election_timeout[0], params->election_timeout[1]);
        node_arm(node, RF_TIMER_ELECTION, delay - skipped);
    }
}

/* The delay is CommitTimeout in replication.go of hashicorp/raft. */
void rf_plan_announcement(struct node *node, const struct raft *raft) {
    const sim_time delay = rf_params(node)->announce_after;
    if (delay > 0 && !node_is_armed(node, RF_TIMER_ANNOUNCE) && rf_has_untold_commit(node, raft)) {
        node_arm(node, RF_TIMER_ANNOUNCE, node_draw(node, RF_STREAM_ANNOUNCE, delay, 2 * delay));
    }
}
