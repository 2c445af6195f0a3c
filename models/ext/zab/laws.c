/* The marks and assertions for the laws (spacelike/laws.h). */
#include "models/ext/zab/zab.h"

#include <inttypes.h>

static bool is_voter(const void *state) {
    const struct zab *zab = state;
    return zb_is_voter(zab, zab->self);
}

static const struct model_field entry_marks[] = {STRUCT_FIELD(struct zb_entry, txn, zb_txn_fields), {0}};

/* An observer promises nothing. */
const struct model_field zb_marks[] = {
    FIELD_AS(struct zab, epochs.accepted, .is_durable = true, .grows = true, .applies = is_voter),
    FIELD_AS(struct zab, epochs.current, .is_durable = true, .grows = true),
    LOG_FIELD(struct zab, log, entry_marks, .is_durable = true),
    FIELD_AS(struct zab, committed, .grows = true),
    FIELD_AS(struct zab, applied, .grows = true),
    {0},
};

/* Only a first promise counts, so a later one vouches for nothing. */
static bool is_first_promise(const void *params, const void *state, const void *history) {
    (void)params, (void)state;
    return ((const struct zb_history *)history)->is_first != 0;
}

static const struct model_vouch vouches[] = {
    {ZB_ACK_EPOCH, "epoch", LAYOUT_RECORD, "current", is_first_promise},
    {0},
};

static bool owes_write(const struct node *node, const void *state) {
    const struct zab *zab = state;
    (void)node;
    return zab->is_snapshot_unwritten || zab->written < zb_last(zab);
}

/* Phase 2: a committed transaction that a server has had on its disk stays in its history, also in a restart. */
static void judge_history(const struct node *node, const struct zab *zab) {
    uint64_t *committed = node_law_memory(node, "committed", 0);
    const uint64_t zxid = zab->committed + 1 >= zab->log.first ? zb_zxid_at(zab, zab->committed) : 0;
    *committed = zxid > *committed ? zxid : *committed;
    const uint64_t known = *committed;
    uint64_t *held = node_law_memory(node, "held", zab->self);
    NODE_LAW(node, LAW_DERIVED, zb_last_zxid(zab) >= *held || zab->state == ZB_FOLLOWING,
             "has a history up to the zxid %" PRIu64 ", but once had the committed %" PRIu64 " on its disk",
             zb_last_zxid(zab), *held);
    const uint64_t index = zb_find(zab, known);
    if (known > *held && index >= zab->log.first && index <= zab->log.durable && zb_zxid_at(zab, index) == known) {
        *held = known;
    }
}

static void after_step(const struct node *node, const void *state) {
    const struct zab *zab = state;
    const uint64_t last = zb_last(zab);
    NODE_LAW(node, LAW_DERIVED, zab->committed <= last && zab->written <= last,
             "has committed %" PRIu64 " and written %" PRIu64 " transactions, but its log ends at %" PRIu64,
             zab->committed, zab->written, last);
    NODE_LAW(node, LAW_DERIVED, last < zab->log.first || zb_zxid_at(zab, last - 1) < zb_last_zxid(zab),
             "has the zxid %" PRIu64 " after %" PRIu64, zb_last_zxid(zab), zb_zxid_at(zab, last - 1));
    for (uint32_t i = 0; zab->state == ZB_LEADING && i < zab->peer_count; i++) {
        NODE_LAW(node, LAW_DERIVED, zab->peers[i].acked <= last,
                 "counts a follower up to %" PRIu64 ", but its own log ends at %" PRIu64, zab->peers[i].acked, last);
    }
    if (zab->committed <= last && zb_is_voter(zab, zab->self)) {
        judge_history(node, zab);
    }
}

const struct model_laws zb_laws = {
    .vouches = vouches,
    .asserted = 1u << LAW_DERIVED | 1u << LAW_REPLIES | 1u << LAW_ORDER,
    .after_step = after_step,
    .owes_write = owes_write,
};
