/* The statuses of a replica (figure 2 of the paper, and 7.1), and the changes between them. */
#include "models/ext/vr/vr.h"

#include <assert.h>
#include <string.h>

/* Replicas take turns, so each view has one primary. */
uint32_t vr_primary(const struct vr_config *config, uint64_t view) {
    uint64_t members = config->members;
    uint64_t turn = (view - 1) % VR_EPOCH_VIEWS % (uint64_t)__builtin_popcountll(members);
    for (; turn > 0; turn--) {
        members &= members - 1; /* removes the lowest member */
    }
    return (uint32_t)__builtin_ctzll(members);
}

bool vr_is_primary(const struct vr *vr) {
    return vr->status == VR_NORMAL && vr_primary(&vr->config, vr->view) == vr->self;
}

bool vr_is_member(const struct vr *vr) {
    return (vr->config.members >> vr->self & 1) != 0;
}

static void publish(struct node *node, struct vr *vr, enum node_role role) {
    if (vr->published_role != role || vr->published_view != vr->view) {
        vr->published_role = role;
        vr->published_view = vr->view;
        node_probe(node, PROBE_ROLE, role, vr->view, 0);
    }
}

static void leave_status(struct node *node, struct vr *vr) {
    for (uint32_t timer = 0; timer < VR_TIMER_COUNT; timer++) {
        node_cancel(node, timer);
    }
    for (uint32_t i = 0; i < vr->peer_count; i++) {
        node_free(node, vr->votes[i]);
        vr->votes[i] = NULL;
    }
    durable_log_cut(&vr->log, vr->op + 1); /* operations that arrived early belong to the old view */
    vr->changing = 0;
    vr->has_voted = false;
    vr->known = vr->op;
    vr->known_by = NODE_NONE;
    vr->is_behind = false;
}

void vr_wait_for_primary(struct node *node) {
    const sim_time *timeout = vr_params(node)->view_timeout;
    node_arm(node, VR_TIMER_VIEW, node_draw(node, VR_STREAM_VIEW, timeout[0], timeout[1]));
}

void vr_become_normal(struct node *node, struct vr *vr) {
    assert(vr->status != VR_NORMAL && vr->view > vr->normal_view);         /* a view begins only once */
    assert(vr_is_member(vr) && vr_epoch_of(vr->view) == vr->config.epoch); /* 7: a view belongs to one group */
    assert(vr->waiters.count == 0); /* an operation of an earlier view may have left the log */
    leave_status(node, vr);
    vr->status = VR_NORMAL;
    vr->normal_view = vr->view;
    node_probe(node, PROBE_PROMISE, 0, vr->view, NODE_NONE);
    if (!vr_is_primary(vr)) {
        vr_wait_for_primary(node);
        publish(node, vr, ROLE_FOLLOWER);
        return;
    }
    vr->prepared = vr->op;
    vr->in_flight.count = 0;
    memset(vr->acked, 0, vr->peer_count * sizeof *vr->acked);
    memset(vr->heard_of, 0, vr->peer_count * sizeof *vr->heard_of);
    vr_inherit_operations(node, vr);
    node_arm_periodic(node, VR_TIMER_HEARTBEAT, vr_params(node)->heartbeat);
    publish(node, vr, ROLE_LEADER);
    if (vr->commit == vr->op && vr->op > 0) { /* nothing has to be committed first */
        node_probe(node, PROBE_COMMIT, vr->commit, vr->view, 0);
    }
}

void vr_become_changing(struct node *node, struct vr *vr, uint64_t view) {
    assert(vr->status != VR_RECOVERING && view > vr->view); /* view numbers only grow */
    assert(vr_is_member(vr));                               /* 7: only the replicas of an epoch change its views */
    bool was_primary = vr_is_primary(vr);
    leave_status(node, vr);
    vr->status = VR_VIEW_CHANGE;
    vr->view = view;
    node_probe(node, PROBE_PROMISE, 0, view, NODE_NONE);
    vr_wait_for_primary(node);
    publish(node, vr, ROLE_CANDIDATE);
    if (was_primary) {
        vr_release_clients(node, vr);
    }
}

void vr_leave(struct node *node, struct vr *vr, enum vr_status status) {
    bool was_primary = vr_is_primary(vr);
    leave_status(node, vr);
    vr->status = status;
    publish(node, vr, ROLE_NONE);
    if (was_primary) {
        vr_release_clients(node, vr);
    }
}
