/* The phases at a learner: it promises the leader's epoch (phase 1), receives its history (2), and then its
 * proposals (3).
 *
 * During synchronization, the history may stay in memory until NEWLEADER arrives. Then it has to be on disk before
 * the epoch is, and the epoch before the acknowledgement: a server that claims an epoch has its history. */
#include "models/ext/zab/zab.h"

#include <assert.h>

/* ---- Discovery ---- */

static void acknowledge_epoch(struct node *node, struct zab *zab, bool is_first) {
    struct zb_history history = {
        .epoch = zab->epochs.current, .zxid = zb_last_zxid(zab), .is_first = is_first, .is_unusable = zab->is_unusable};
    assert(!is_first || node_disk_done(node, zab->epochs_ticket)); /* phase 1: a promise survives a crash */
    assert(zab->epochs.accepted == zab->epoch);                    /* the promise is for this leader's epoch */
    zab->peers[zab->self].stage = ZB_PROMISED;
    zb_send(node, zab, zab->leader, ZB_ACK_EPOCH, &history, sizeof history, ZB_HEADER_BYTES + 2 * ZB_NUMBER_BYTES);
}

/* An observer's promise does not count, so it may follow any leader whose history is at least as recent as its own. */
void zb_on_leader_info(struct node *node, struct zab *zab, const struct message *message) {
    const struct zb_epoch *info = message->body;
    if (info->epoch < (zb_is_voter(zab, zab->self) ? zab->epochs.accepted : zab->epochs.current)) {
        zb_become_looking(node, zab);
        return;
    }
    zab->epoch = info->epoch;
    node_arm(node, ZB_TIMER_LEADER, zb_params(node)->init_limit);
    zb_publish(node, zab, zb_is_voter(zab, zab->self) ? ROLE_FOLLOWER : ROLE_LEARNER, info->epoch);
    if (info->epoch == zab->epochs.accepted) {
        acknowledge_epoch(node, zab, false);
        return;
    }
    node_probe(node, PROBE_VOTE, message->from, info->epoch, 0);
    zb_write_epochs(node, zab, info->epoch, zab->epochs.current);
    zab->peers[zab->self].stage = ZB_PROMISING;
    zb_go_on_following(node, zab);
}

/* ---- Synchronization ---- */

/* DIFF and TRUNC name the last transaction that both have. Later ones on this server were never committed, unless
 * disks have lost data. */
void zb_on_common(struct node *node, struct zab *zab, const struct message *message) {
    uint64_t zxid = ((const struct zb_mark *)message->body)->zxid, index = zb_find(zab, zxid);
    if (index < zab->committed || zb_zxid_at(zab, index) != zxid) {
        zab->is_unusable = true;
        zb_become_looking(node, zab);
        return;
    }
    zb_truncate(node, zab, index);
}

void zb_on_snap(struct node *node, struct zab *zab, const struct message *message) {
    const struct zb_snapshot *snapshot = message->body;
    if (zb_adopt_snapshot(node, zab, snapshot, message->body_bytes)) {
        /* Z02: the snapshot counts as received, but is not written to disk. */
        zab->is_snapshot_unwritten = !zb_has_bug(node, ZB_BUG_Z02);
        zab->is_snapshot_copied = message->encoded_bytes == ZB_HEADER_BYTES;
        zab->is_unusable = false;
    }
}

void zb_begin_to_join(struct node *node, struct zab *zab) {
    zab->peers[zab->self].stage = ZB_SYNCHRONIZED;
    /* Z01: everything before NEWLEADER is written some time later. */
    if (!zb_has_bug(node, ZB_BUG_Z01)) {
        zb_write(node, zab);
    }
    zab->join_ticket = node_disk_last(node);
}

static bool has_durable_history(const struct node *node, const struct zab *zab) {
    uint64_t last = zab->state == ZB_LEADING ? zab->epoch_start : zab->peers[zab->self].acked;
    return !zab->is_snapshot_unwritten &&
           (last < zab->log.first || node_disk_done(node, durable_log_ticket(&zab->log, last)));
}

bool zb_join(struct node *node, struct zab *zab) {
    struct zb_peer *own = &zab->peers[zab->self];
    if (own->stage != ZB_SYNCHRONIZED || !node_disk_done(node, zab->join_ticket)) {
        return false;
    }
    /* Phase 2: a server that claims an epoch has its history, even after a crash. */
    assert(has_durable_history(node, zab) || zb_has_bug(node, ZB_BUG_Z01));
    if (zab->epochs.current != zab->epoch) {
        node_write_needs(node, "stores its new epoch", "the history of that epoch", zab->join_ticket);
        zb_write_epochs(node, zab, zab->epochs.accepted, zab->epoch);
        zab->join_ticket = zab->epochs_ticket;
        if (!node_disk_done(node, zab->join_ticket)) {
            return false;
        }
    }
    /* Phase 2: the epoch is on disk before NEWLEADER is acknowledged. */
    assert(zab->epochs.current == zab->epoch && node_disk_done(node, zab->epochs_ticket));
    own->stage = ZB_JOINED;
    return true;
}

void zb_on_new_leader(struct node *node, struct zab *zab, const struct message *message) {
    (void)message;
    zab->peers[zab->self].acked = zb_last(zab);
    zb_begin_to_join(node, zab);
    zb_go_on_following(node, zab);
}

static void commit(struct node *node, struct zab *zab, uint64_t zxid) {
    uint64_t index = zb_find(zab, zxid);
    /* Phase 3: messages stay in order, so a commit finds its transaction. */
    assert(index < zab->log.first || zb_zxid_at(zab, index) == zxid);
    while (zab->committed < index) {
        node_probe(node, PROBE_COMMIT, ++zab->committed, zab->epoch, 0);
    }
    zb_apply(node, zab, zab->committed);
}

void zb_on_up_to_date(struct node *node, struct zab *zab, const struct message *message) {
    zab->peers[zab->self].stage = ZB_SERVING;
    zb_hear_leader(node, zab);
    zb_write(node, zab);
    commit(node, zab, ((const struct zb_mark *)message->body)->zxid);
}

/* ---- Broadcast ---- */

/* Returns false if the proposals do not continue this log. Then the stream is useless, and the next one begins with a
 * snapshot. */
static bool accept_proposal(struct node *node, struct zab *zab, const struct zb_proposal *proposal) {
    if (proposal->previous != zb_last_zxid(zab)) {
        zab->is_unusable = true;
        zb_become_looking(node, zab);
        return false;
    }
    for (uint64_t i = 0; i < proposal->count; i++) {
        zb_append(node, zab, &proposal->txns[i]);
    }
    if (zab->peers[zab->self].stage >= ZB_SYNCHRONIZED) {
        zb_write(node, zab);
    }
    return true;
}

void zb_on_proposal(struct node *node, struct zab *zab, const struct message *message) {
    if (accept_proposal(node, zab, message->body)) {
        zb_go_on_following(node, zab);
    }
}

void zb_on_commit(struct node *node, struct zab *zab, const struct message *message) {
    commit(node, zab, ((const struct zb_mark *)message->body)->zxid);
}

void zb_on_inform(struct node *node, struct zab *zab, const struct message *message) {
    if (accept_proposal(node, zab, message->body) && zab->peers[zab->self].stage == ZB_SERVING) {
        commit(node, zab, zb_last_zxid(zab));
    }
}

/* ---- Progress ---- */

void zb_go_on_following(struct node *node, struct zab *zab) {
    if (zab->state != ZB_FOLLOWING) {
        return;
    }
    struct zb_peer *own = &zab->peers[zab->self];
    if (own->stage == ZB_PROMISING && node_disk_done(node, zab->epochs_ticket)) {
        acknowledge_epoch(node, zab, true);
    }
    if (zb_join(node, zab)) {
        zb_send_mark(node, zab, zab->leader, ZB_ACK, zab->epoch << 32);
    }
    durable_log_advance(node, &zab->log);
    while (own->stage >= ZB_JOINED && zb_is_voter(zab, zab->self) && own->acked < zab->log.durable) {
        zb_send_mark(node, zab, zab->leader, ZB_ACK, zb_zxid_at(zab, ++own->acked));
    }
    /* Phases 2 and 3: acknowledged transactions are on disk. */
    assert(own->stage < ZB_JOINED || own->acked <= zab->log.durable || zb_has_bug(node, ZB_BUG_Z01));
}
