/* A learner gets the leader's history: the transactions that it lacks (DIFF), perhaps after dropping some at the end
 * (TRUNC), or the whole state if the leader's log does not reach back far enough (SNAP); then NEWLEADER (Medeiros
 * 2012). Later proposals follow on the same stream.
 *
 * Much data is copied first (node_copy). The learner then gets the newest state, as in ZooKeeper's fuzzy snapshots. */
#include "models/ext/zab/zab.h"

#include <assert.h>

enum { TXNS_A_MESSAGE = 64 };

void zb_send_txns(struct node *node, struct zab *zab, uint32_t peer, uint32_t type, uint64_t first, uint64_t last) {
    assert(zb_is_voter(zab, peer) || last <= zab->committed);        /* observers get only committed transactions */
    assert(first >= zab->log.first || zb_has_bug(node, ZB_BUG_Z03)); /* older ones come in a snapshot */
    uint64_t most = last + 1 - first < TXNS_A_MESSAGE ? last + 1 - first : TXNS_A_MESSAGE;
    struct zb_proposal *proposal = node_alloc(node, sizeof *proposal + most * sizeof(struct zb_txn));
    while (first <= last) {
        uint32_t encoded = ZB_HEADER_BYTES;
        proposal->previous = zb_zxid_at(zab, first - 1);
        for (proposal->count = 0; proposal->count < most && first <= last; first++) {
            const struct zb_txn *txn = &zb_entry_at(zab, first)->txn;
            proposal->txns[proposal->count++] = *txn;
            encoded += first <= zab->peers[peer].copied ? 0 : zb_txn_bytes(txn);
        }
        zb_send(node, zab, peer, type, proposal, sizeof *proposal + proposal->count * sizeof(struct zb_txn), encoded);
    }
    node_free(node, proposal);
}

static enum copy_state copy_to(struct node *node, const struct zab *zab, uint32_t peer, uint32_t type, uint64_t bytes) {
    return node_copy(node, (struct copy_order){.to = node_peer(node, peer),
                                               .type = type,
                                               .id = 2 * zab->peers[peer].stream.id + (type == ZB_SNAP),
                                               .bytes = bytes,
                                               .is_of_log = type != ZB_SNAP});
}

/* This function and the next return false while their copy runs. */
static bool send_snapshot(struct node *node, struct zab *zab, uint32_t peer) {
    struct zb_snapshot *snapshot = zb_make_snapshot(node, zab);
    const struct node_table *values = &zab->replica.values;
    const uint64_t bytes = snapshot->image_bytes + snapshot->value_bytes +
                           node_existing_bytes(node, values->entries, values->count, values->entry_bytes);
    const enum copy_state state = copy_to(node, zab, peer, ZB_SNAP, bytes);
    if (state != COPY_RUNS) {
        zb_send(node, zab, peer, ZB_SNAP, snapshot, zb_snapshot_bytes(snapshot),
                ZB_HEADER_BYTES + (state == COPY_IS_SMALL ? (uint32_t)bytes : 0));
        node_probe(node, PROBE_MEASURE, ZB_METRIC_SNAP, 1, 0);
    }
    node_free(node, snapshot);
    return state != COPY_RUNS;
}

static bool send_common(struct node *node, struct zab *zab, uint32_t peer, uint64_t common, uint64_t last) {
    uint64_t bytes = 0;
    for (uint64_t index = common + 1; index <= last; index++) {
        bytes += zb_txn_bytes(&zb_entry_at(zab, index)->txn);
    }
    if (copy_to(node, zab, peer, ZB_PROPOSAL, bytes) == COPY_RUNS) {
        zab->peers[peer].copied = last;
        return false;
    }
    bool is_prefix = zb_zxid_at(zab, common) == zab->peers[peer].zxid;
    zb_send_mark(node, zab, peer, is_prefix ? ZB_DIFF : ZB_TRUNC, zb_zxid_at(zab, common));
    node_probe(node, PROBE_MEASURE, is_prefix ? ZB_METRIC_DIFF : ZB_METRIC_TRUNC, 1, 0);
    return true;
}

/* Observers get only committed transactions. */
void zb_synchronize(struct node *node, struct zab *zab, uint32_t peer) {
    /* Phase 2 follows phase 1, for the leader and for this learner. */
    assert(zab->is_elected && zab->peers[peer].stage == ZB_PROMISED);
    const uint64_t zxid = zab->peers[peer].zxid, last = zb_is_voter(zab, peer) ? zb_last(zab) : zab->committed;
    const bool needs_snapshot = zab->peers[peer].is_unusable || zxid < zab->zxid_before;
    const uint64_t common = needs_snapshot ? zab->applied : zb_find(zab, zxid);
    const bool is_sent = needs_snapshot ? send_snapshot(node, zab, peer) : send_common(node, zab, peer, common, last);
    if (!is_sent) {
        return;
    }
    zb_send_txns(node, zab, peer, ZB_PROPOSAL, common + 1, last);
    zb_send_mark(node, zab, peer, ZB_NEW_LEADER, zab->epoch << 32);
    zab->peers[peer].stage = ZB_SYNCHRONIZED;
    zab->peers[peer].history = last > common ? last : common;
}
