/* Where requests and events reach the other files of this folder. */
#include "models/raft/products/internal.h"

#include <assert.h>

void rf_products_begin(struct node *node, struct raft *raft) {
    raft->products = node_alloc(node, sizeof *raft->products + raft->peer_count * sizeof(sim_time));
}

/* Any event may have changed the leader, or have ended a sync. */
void rf_products_go_on(struct node *node, struct raft *raft) {
    const struct rf_params *params = rf_params(node);
    if (params->forwards) {
        rf_go_on_with_proposals(node, raft);
    }
    if (params->heartbeats_wait) {
        rf_take_turn(node, raft);
    }
    if (params->forwards) {
        rf_go_on_with_loop(node, raft);
    }
}

bool rf_take_request(struct node *node, struct raft *raft, const struct request *request, bool passes_log) {
    assert(rf_params(node)->forwards);
    if (!passes_log && rf_params(node)->follower_reads && rf_forwards(node, raft)) {
        rf_hold_read(node, raft, request);
    } else if (raft->role != RF_LEADER && passes_log && rf_forwards(node, raft)) {
        rf_hold_write(node, raft, request);
    } else if (raft->role != RF_LEADER) {
        rf_redirect(node, raft, request);
    } else if (passes_log && raft->is_transferring) {
        node_reply(node, request, (struct reply){.status = REPLY_FAIL}); /* etcd's ErrProposalDropped */
    } else {
        return false;
    }
    return true;
}

uint32_t rf_held_requests(const struct raft *raft) {
    return raft->products->proposals.waiting.count + raft->products->loop.reads.count;
}

bool rf_products_fit_digest(const struct node *node, const struct raft *raft) {
    const struct rf_params *params = rf_params(node);
    if (params->save_every > 0 || params->polls_leader || params->announce_after > 0) {
        return false;
    }
    return rf_held_requests(raft) == 0 && !raft->products->is_dismissed;
}
