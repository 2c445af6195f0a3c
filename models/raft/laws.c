/* The marks and assertions for the laws (spacelike/laws.h). Section numbers are those of the Raft paper. */
#include "models/raft/raft.h"

#include "models/raft/views.h"

#include <inttypes.h>

static const struct model_field entry_marks[] = {
    FIELD(struct rf_entry, term),
    FIELD(struct rf_entry, type),
    FIELD(struct rf_entry, key),
    FIELD(struct rf_entry, value),
    {0},
};

/* Figure 2. */
const struct model_field rf_marks[] = {
    FIELD_AS(struct raft, ballot.term, .is_durable = true, .grows = true),
    FIELD_AS(struct raft, ballot.voted_for, .form = FORM_NODE, .is_durable = true),
    LOG_FIELD(struct raft, log, entry_marks, .is_durable = true),
    FIELD_AS(struct raft, members.voters, .form = FORM_PEERS, .is_durable = true),
    FIELD_AS(struct raft, members.outgoing, .form = FORM_PEERS, .is_durable = true),
    FIELD_AS(struct raft, members.learners, .form = FORM_PEERS, .is_durable = true),
    FIELD_AS(struct raft, commit_index, .grows = true),
    FIELD_AS(struct raft, applied_index, .grows = true),
    {0},
};

static bool grants_vote(const void *params, const void *state, const void *reply) {
    (void)params, (void)state;
    return ((const struct rf_vote_reply *)reply)->is_granted != 0;
}

static const struct model_vouch vouches[] = {
    {RF_VOTE_REPLY, "term", LAYOUT_RECORD, "term", grants_vote},
    {RF_APPEND_REPLY, "match_index", LAYOUT_STATE, "log", NULL},
    {0},
};

static bool owes_write(const struct node *node, const void *state) {
    (void)node;
    return ((const struct raft *)state)->is_save_due;
}

/* Dissertation 4.1: a node uses the newest configuration in its log. */
static void judge_members(const struct node *node, const struct raft *raft) {
    const uint64_t last = rf_last_index(raft), newest = rf_newest_config(raft)->index;
    const struct rf_entry *entry = durable_log_at(&raft->log, last), *of_newest = durable_log_at(&raft->log, newest);
    NODE_LAW(node, LAW_DERIVED, newest <= last && (of_newest == NULL || of_newest->type == RF_ENTRY_MEMBERS),
             "uses the members of index %" PRIu64 ", but its log has no configuration there", newest);
    NODE_LAW(node, LAW_DERIVED, entry == NULL || entry->type != RF_ENTRY_MEMBERS || newest == last,
             "uses the members of index %" PRIu64 ", but its log has newer ones at %" PRIu64, newest, last);
}

static void after_step(const struct node *node, const void *state) {
    const struct raft *raft = state;
    const uint64_t last = rf_last_index(raft);
    judge_members(node, raft);
    for (uint32_t i = 0; raft->role == RF_LEADER && i < raft->peer_count; i++) {
        NODE_LAW(node, LAW_DERIVED, !rf_is_peer(raft, i) || raft->peers[i].next_index <= last + 1,
                 "would send entry %" PRIu64 " next, but its log ends at %" PRIu64, raft->peers[i].next_index, last);
    }
}

const struct model_laws rf_laws = {
    .vouches = vouches,
    .asserted = 1u << LAW_DERIVED | 1u << LAW_REPLIES | 1u << LAW_ORDER,
    .after_step = after_step,
    .owes_write = owes_write,
};
