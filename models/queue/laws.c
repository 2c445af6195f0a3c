/* The marks and assertions for the laws (spacelike/laws.h). */
#include "models/queue/queue.h"

#include <inttypes.h>

/* Raft figure 2. */
const struct model_field mq_marks[] = {
    FIELD_AS(struct mq_node, ballot.term, .is_durable = true, .grows = true),
    FIELD_AS(struct mq_node, ballot.voted_for, .form = FORM_NODE, .is_durable = true),
    LOG_FIELD(struct mq_node, log, mq_entry_fields, .is_durable = true),
    FIELD_AS(struct mq_node, committed, .grows = true),
    FIELD_AS(struct mq_node, broker.last_id, .grows = true),
    {0},
};

/* A node without mirrors begins a term, with an entry, as soon as it restarts. */
const struct model_field mq_lone_marks[] = {
    FIELD_AS(struct mq_node, ballot.term, .grows = true),
    FIELD_AS(struct mq_node, committed, .grows = true),
    FIELD_AS(struct mq_node, broker.last_id, .is_durable = true, .grows = true),
    {0},
};

static bool is_real_vote(const void *params, const void *state, const void *voted) {
    (void)params, (void)state;
    return !((const struct mq_voted *)voted)->is_trial;
}

static bool matches(const void *params, const void *state, const void *appended) {
    (void)params, (void)state;
    return ((const struct mq_appended *)appended)->is_matching != 0;
}

static const struct model_vouch vouches[] = {
    {MQ_VOTED, "term", LAYOUT_RECORD, "term", is_real_vote},
    {MQ_APPEND, "term", LAYOUT_RECORD, "term", NULL},
    {MQ_APPENDED, "term", LAYOUT_RECORD, "term", NULL},
    {MQ_APPENDED, "index", LAYOUT_STATE, "log", matches},
    {0},
};

static void after_step(const struct node *node, const void *state) {
    const struct mq_node *mq = state;
    const uint64_t covered = mq->snapshot != NULL ? mq->snapshot->index : 0;
    NODE_LAW(node, LAW_DERIVED, mq->log.first <= covered + 1 && covered <= mq->applied && mq->applied <= mq_last(mq),
             "has applied %" PRIu64 " entries, with a snapshot of %" PRIu64 " and a log from %" PRIu64 " to %" PRIu64,
             mq->applied, covered, mq->log.first, mq_last(mq));
}

const struct model_laws mq_laws = {
    .vouches = vouches,
    .asserted = 1u << LAW_DERIVED | 1u << LAW_ORDER,
    .after_step = after_step,
};
