/* The marks and assertions for the laws (spacelike/laws.h). Section numbers are those of "Paxos Made Simple". */
#include "models/paxos/single.h"

#include <inttypes.h>

static const struct model_field slot_marks[] = {
    FIELD(struct px_slot, ballot),
    STRUCT_FIELD(struct px_slot, command, px_command_fields),
    {0},
};

/* 2.5: an acceptor remembers its promise, and what it has accepted. */
const struct model_field px_marks[] = {
    FIELD_AS(struct paxos, promised, .is_durable = true, .grows = true),
    LOG_FIELD(struct paxos, log, slot_marks, .is_durable = true),
    FIELD_AS(struct paxos, decided, .grows = true),
    FIELD_AS(struct paxos, applied, .grows = true),
    {0},
};

static bool is_decided(const void *decree) {
    return ((const struct px_decree *)decree)->is_decided;
}

static const struct model_field decree_marks[] = {
    FIELD_AS(struct px_decree, promised, .is_durable = true, .grows = true),
    FIELD_AS(struct px_decree, accepted, .is_durable = true, .grows = true),
    FIELD_AS(struct px_decree, command.value, .form = FORM_SIGNED, .is_durable = true),
    FIELD_AS(struct px_decree, command.value, .form = FORM_SIGNED, .is_final = true, .applies = is_decided),
    FIELD_AS(struct px_decree, is_decided, .form = FORM_FLAG, .is_durable = true, .is_final = true),
    {0},
};

const struct model_field px_single_marks[] = {TABLE_FIELD(struct paxos, decrees, decree_marks), {0}};

static bool is_single(const void *params, const void *state, const void *body) {
    (void)state, (void)body;
    return ((const struct px_params *)params)->decrees == PX_DECREES_SINGLE;
}

static bool is_multi(const void *params, const void *state, const void *body) {
    return !is_single(params, state, body);
}

/* A slot that is known to be decided needs no record. */
static bool accepts_open_slot(const void *params, const void *state, const void *body) {
    const struct px_accepted *accepted = body;
    return is_multi(params, state, body) && accepted->count > 0 && !px_is_decided(state, accepted->first);
}

/* A prepare of Multi-Paxos vouches for nothing: a candidate promises its own ballot last, before its first accept. */
static const struct model_vouch vouches[] = {
    {PX_PROMISE, "ballot", LAYOUT_RECORD, "ballot", is_multi},
    {PX_ACCEPT, "ballot", LAYOUT_RECORD, "ballot", is_multi},
    {PX_ACCEPTED, "first", LAYOUT_STATE, "log", accepts_open_slot},
    {PX_PREPARE, "ballot", LAYOUT_LOG, "promised", is_single},
    {PX_PROMISE, "ballot", LAYOUT_LOG, "promised", is_single},
    {PX_ACCEPTED, "ballot", LAYOUT_LOG, "accepted", is_single},
    {0},
};

/* 3: a candidate's phase 1 covers every open slot of its own log, so its first new command gets an unused slot. */
static void after_step(const struct node *node, const void *state) {
    const struct paxos *px = state;
    const uint64_t last = px_last_slot(px);
    if (px->role == PX_LEADER) {
        NODE_LAW(node, LAW_DERIVED, last < px->next,
                 "would give slot %" PRIu64 " to a new command, but its log ends at %" PRIu64, px->next, last);
    }
    const struct px_slot *slot = px->role == PX_CANDIDATE ? px_slot_find(px, last) : NULL;
    if (slot != NULL && last > px->decided && last > px->known_decided) {
        NODE_LAW(node, LAW_DERIVED, slot->ballot != px->ballot && (!px->is_promising || last <= px->reported),
                 "has slot %" PRIu64 " in ballot %" PRIu64 ", which its phase 1 has not found", last, slot->ballot);
    }
}

const struct model_laws px_laws = {
    .vouches = vouches,
    .asserted = 1u << LAW_DERIVED | 1u << LAW_REPLIES | 1u << LAW_ORDER,
    .after_step = after_step,
};
