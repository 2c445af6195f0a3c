/* Key expiry, and notifying clients that watch a key.
 *
 * As in etcd, the leader decides when a key expires and puts that into the log; its successor gives all keys their full
 * lifetime again. So no key expires early, and all nodes agree. A watch is a read that waits until its key has a
 * different version from the one that the client knows. Any node that serves reads keeps watches. */
#include "models/raft/raft.h"

#include "models/raft/expiry.h"

#include <assert.h>

static void arm(struct node *node, sim_time wait) {
    if (wait != SIM_NEVER) {
        node_arm(node, RF_TIMER_EXPIRY, wait);
    }
}

void rf_begin_expiry(struct node *node, struct raft *raft) {
    arm(node, stored_schedule_expiries(node, &raft->expiries, &raft->store, rf_params(node)->max_clock_drift_ppm));
}

void rf_expire(struct node *node, struct raft *raft) {
    assert(raft->role == RF_LEADER); /* only the leader's clock ends a lifetime */
    struct request operation;
    /* The default applies during a leadership transfer, when the log must not grow. */
    sim_time wait = rf_params(node)->heartbeat;
    bool has_expired = false;
    while (!raft->is_transferring && stored_expire(node, &raft->expiries, &raft->store, &operation, &wait)) {
        struct rf_entry entry = {.term = raft->ballot.term,
                                 .key = operation.key,
                                 .expected = operation.version,
                                 .type = RF_ENTRY_OPERATION,
                                 .kind = OP_WRITE,
                                 .compares_version = true};
        rf_log_append(node, raft, &entry);
        has_expired = true;
    }
    arm(node, wait);
    if (has_expired) {
        rf_replicate(node, raft);
        rf_disk_progress(node, raft);
    }
}

void rf_on_change(struct node *node, struct raft *raft, uint64_t key) {
    stored_notify(node, &raft->watches, &raft->store, key, 0);
    if (raft->role == RF_LEADER) {
        arm(node,
            stored_schedule_expiry(node, &raft->expiries, &raft->store, key, rf_params(node)->max_clock_drift_ppm));
    }
}
