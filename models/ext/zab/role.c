/* The states of a server, and the changes between them. Only the become functions set a state. */
#include "models/ext/zab/zab.h"

#include <assert.h>

bool zb_is_voter(const struct zab *zab, uint32_t peer) {
    return peer < zab->voter_count;
}

uint32_t zb_quorum(const struct zab *zab) {
    return zab->voter_count / 2 + 1;
}

bool zb_serves(const struct zab *zab) {
    return zab->state == ZB_LEADING ? zab->is_established
                                    : zab->state == ZB_FOLLOWING && zab->peers[zab->self].stage == ZB_SERVING;
}

void zb_publish(struct node *node, struct zab *zab, enum node_role role, uint64_t epoch) {
    if (zab->published_role != role || zab->published_epoch != epoch) {
        zab->published_role = role;
        zab->published_epoch = epoch;
        node_probe(node, PROBE_ROLE, role, epoch, 0);
    }
}

/* Leaves any state: the server's streams end, and so do its clients' connections. */
static void leave(struct node *node, struct zab *zab) {
    for (uint32_t i = 0; i < zab->peer_count; i++) {
        zb_stream_close(node, zab, i);
        zab->peers[i].stage = ZB_ABSENT;
        zab->peers[i].has_promised = false;
        zab->peers[i].acked = 0;
    }
    zab->epoch = zab->attempt = zab->refusals = 0;
    zab->is_elected = zab->is_established = zab->is_flushing = zab->awaits_snapshot = false;
    zab->syncs.count = 0;
    for (uint32_t timer = 0; timer < ZB_TIMER_COUNT; timer++) {
        node_cancel(node, timer);
    }
}

void zb_become_looking(struct node *node, struct zab *zab) {
    assert(zab->state != ZB_HALTED); /* only a restart tells a server what its disk holds */
    leave(node, zab);
    zab->state = ZB_LOOKING;
    zab->leader = zab->peer_count;
    zb_publish(node, zab, zb_is_voter(zab, zab->self) ? ROLE_CANDIDATE : ROLE_LEARNER, zab->epochs.accepted);
    zb_release_clients(node, zab);
    /* Z03: proposals that were never committed change the state, and stay there even if the next leader does not
     * have them. */
    if (zb_has_bug(node, ZB_BUG_Z03)) {
        zb_apply(node, zab, zb_last(zab));
    }
    zab->is_flushing = true;
    zb_vote_after_flush(node, zab);
}

void zb_become_following(struct node *node, struct zab *zab, uint32_t leader) {
    assert(zab->state == ZB_LOOKING && leader != zab->self); /* each leader comes from an election */
    assert(zb_is_voter(zab, leader));                        /* an observer never leads */
    leave(node, zab);
    zab->state = ZB_FOLLOWING;
    zab->leader = leader;
    zab->peers[zab->self].stage = ZB_CONNECTED;
    zb_connect(node, zab);
    node_arm_periodic(node, ZB_TIMER_PING, zb_params(node)->ping);
    const struct zb_params *params = zb_params(node); /* Learner.connectToLeader() waits for initLimit */
    node_arm(node, ZB_TIMER_LEADER, params->connect_retry > 0 ? params->init_limit : params->sync_limit);
}

void zb_become_leading(struct node *node, struct zab *zab) {
    assert(zab->state == ZB_LOOKING && zb_is_voter(zab, zab->self));
    assert(zab->waiters.count == 0); /* the clients of an earlier leader were released */
    leave(node, zab);
    zab->state = ZB_LEADING;
    zab->leader = zab->self;
    zab->led_since = node_monotonic(node);
    zab->epoch_start = zb_last(zab);
    zab->peers[zab->self].stage = ZB_CONNECTED;
    zab->peers[zab->self].accepted_epoch = zab->epochs.accepted;
    node_arm_periodic(node, ZB_TIMER_PING, zb_params(node)->ping);
    zb_notify_all(node, zab);
    zb_begin_leader_snapshot(node, zab);
    zb_go_on_leading(node, zab);
}

void zb_become_halted(struct node *node, struct zab *zab) {
    leave(node, zab);
    zab->state = ZB_HALTED;
    zb_publish(node, zab, ROLE_NONE, zab->epochs.accepted);
    zb_release_clients(node, zab);
}
