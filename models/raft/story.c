/* What a node tells the story of a run: its part in elections, why it steps down, and what it discards. */
#include "models/raft/raft.h"

#include "models/raft/products/products.h"
#include "models/raft/views.h"

#include <inttypes.h>

static uint64_t bit_of(const struct node *node, node_id peer) {
    return UINT64_C(1) << node_peer_index(node, peer);
}

static uint64_t other_voters(const struct raft *raft) {
    return (raft->members.voters | raft->members.outgoing) & ~(UINT64_C(1) << raft->self);
}

static uint32_t majority_of(const struct raft *raft) {
    return (uint32_t)__builtin_popcountll(raft->members.voters) / 2 + 1;
}

static struct deed campaign_of(const struct raft *raft, uint32_t type) {
    return (struct deed){.kind = DEED_CAMPAIGN,
                         .round = raft->ballot.term + 1,
                         .needed = majority_of(raft),
                         .legs = {{.type = type, .to = other_voters(raft)}}};
}

void rf_tell_timeout(const struct node *node, const struct raft *raft) {
    struct deed deed = campaign_of(raft, rf_pre_votes(node) ? RF_PRE_VOTE : RF_VOTE);
    const char *why = "its timer has run out, and it knows no leader";
    if (raft->role != RF_FOLLOWER) {
        why = "its last attempt elected no leader";
    } else if (raft->leader != NODE_NONE && raft->leader != node_self(node)) {
        why = "it has not heard from {others} for {time}";
        deed.others = bit_of(node, raft->leader);
        deed.time = node_monotonic(node) - raft->leader_heard_at;
    }
    node_narrate(node, &deed, "%s for term %" PRIu64 ", because %s",
                 rf_pre_votes(node) ? "asks for pre-votes" : "starts an election", deed.round, why);
}

void rf_tell_take_over(const struct node *node, const struct raft *raft) {
    const struct deed deed = campaign_of(raft, RF_VOTE);
    node_narrate(node, &deed, "starts an election for term %" PRIu64 ", because {sender} hands over to it", deed.round);
}

void rf_tell_vote(const struct node *node, const struct raft *raft, const struct message *asked, bool is_granted) {
    const struct rf_vote *vote = asked->body;
    const char *why = "its vote is free, and its own log is not newer";
    uint64_t rival = 0;
    if (!is_granted && vote->term < raft->ballot.term) {
        why = "it is in a later term";
    } else if (!is_granted && raft->ballot.voted_for != NODE_NONE && raft->ballot.voted_for != asked->from) {
        why = raft->ballot.voted_for == node_self(node) ? "it has voted for itself" : "it has voted for another";
        rival = bit_of(node, raft->ballot.voted_for);
    } else if (!is_granted) {
        why = "its own log is newer";
    } else if (!ballot_is_up_to_date(vote->last_term, vote->last_index, rf_last_term(raft), rf_last_index(raft))) {
        why = NULL;
    }
    const struct deed deed = {.kind = DEED_ANSWER,
                              .round = vote->term,
                              .others = rival,
                              .is_trouble = !is_granted,
                              .legs = {{.type = RF_VOTE_REPLY, .to = bit_of(node, asked->from)}}};
    node_narrate(node, &deed, "%s {sender} in term %" PRIu64 "%s%s", is_granted ? "votes for" : "refuses to vote for",
                 vote->term, why != NULL ? ", because " : "", why != NULL ? why : "");
}

void rf_tell_victory(const struct node *node, const struct raft *raft) {
    const uint64_t voters = raft->ballot.granted & ~(UINT64_C(1) << raft->self);
    const struct deed deed = {.kind = DEED_VICTORY,
                              .round = raft->ballot.term,
                              .others = voters,
                              .legs = {{.type = RF_VOTE, .to = voters}, {.type = RF_VOTE_REPLY, .from = voters}}};
    const char *why = (voters & (voters - 1)) != 0 ? "{others} vote for it" : "{others} votes for it";
    node_narrate(node, &deed, "is elected leader of term %" PRIu64 ", because %s", deed.round,
                 voters != 0 ? why : "it needs no other vote");
}

void rf_tell_step_down(const struct node *node, const struct raft *raft, const char *why) {
    const struct deed deed = {
        .kind = DEED_STEP_DOWN, .round = raft->ballot.term, .time = rf_step_down_after(rf_params(node))};
    node_narrate(node, &deed, "steps down, because %s", why);
}

void rf_tell_later_term(const struct node *node, const struct raft *raft, uint64_t term) {
    node_narrate(node, &(struct deed){.kind = DEED_STEP_DOWN, .round = raft->ballot.term},
                 "steps down, because {sender} tells it of term %" PRIu64, term);
}

void rf_tell_hand_over(const struct node *node, const struct raft *raft, bool is_preferred) {
    struct deed deed = {.kind = DEED_HAND_OVER, .round = raft->ballot.term, .others = UINT64_C(1) << raft->successor};
    const char *why = raft->is_stopping ? "it is asked to stop" : "an operator asks for that";
    if (is_preferred) {
        why = "the design prefers a leader there";
        deed.legs[0] = (struct deed_leg){.type = RF_BID, .from = deed.others};
    }
    node_narrate(node, &deed, "hands over to {others}, because %s", why);
}

void rf_tell_overwrite(const struct node *node, const struct raft *raft, uint64_t index) {
    const struct deed deed = {
        .kind = DEED_DISCARD, .round = raft->ballot.term, .count = rf_last_index(raft) + 1 - index};
    node_narrate(node, &deed, "discards {count} %s, because the log of the leader {sender} differs",
                 deed.count == 1 ? "entry" : "entries");
}
