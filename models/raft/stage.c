/* What a node shows on the stage: its term, its election timer, its votes, and its log. */
#include "models/raft/raft.h"

#include <inttypes.h>
#include <stdio.h>

/* The sentence with the highest rank is shown. Among equals, the highest term wins. */
enum rank { RANK_WAITS = 1, RANK_ASKS, RANK_LEADS, RANK_BITS = 2 };

static void mark_log(const struct raft *raft, struct inspector *to) {
    uint64_t last = rf_last_index(raft);
    for (uint64_t index = to->column; index <= last && index < to->column + STAGE_MOST_CELLS; index++) {
        uint64_t term = rf_term_at(raft, index);
        char text[24] = "";
        if (term != 0) {
            snprintf(text, sizeof text, "%" PRIu64, term);
        }
        to->mark(
            to, &(struct stage_mark){.kind = STAGE_CELL,
                                     .text = text,
                                     .title = "Logs",
                                     .legend = "number: the entry's term · dashed: not committed · grey: in a snapshot",
                                     .index = index,
                                     .members = term,
                                     .colour = term,
                                     .is_hollow = index > raft->commit_index});
    }
}

static void mark_election(const struct raft *raft, struct inspector *to) {
    bool is_trial = raft->role == RF_PRE_CANDIDATE;
    uint64_t term = raft->ballot.term + is_trial;
    int needed = __builtin_popcountll(raft->members.voters) / 2 + 1;
    char text[128], note[128];
    to->mark(to, &(struct stage_mark){.kind = STAGE_TALLY,
                                      .text = is_trial ? "pre-votes" : "votes",
                                      .title = "Elections",
                                      .index = term,
                                      .whole = (uint64_t)needed,
                                      .members = raft->ballot.granted,
                                      .colour = term,
                                      .is_hollow = is_trial});
    snprintf(text, sizeof text, "%s asks for %s for term %" PRIu64, to->name(to, raft->self),
             is_trial ? "pre-votes" : "votes", term);
    snprintf(note, sizeof note, "It hears no leader. It has %d of the %d that it needs.",
             __builtin_popcountll(raft->ballot.granted), needed);
    to->mark(to, &(struct stage_mark){.kind = STAGE_SENTENCE,
                                      .text = text,
                                      .note = note,
                                      .index = raft->ballot.term << RANK_BITS | RANK_ASKS});
}

static void mark_leader(const struct raft *raft, struct inspector *to) {
    uint64_t open = rf_last_index(raft) - raft->commit_index;
    char text[128], note[128];
    snprintf(text, sizeof text, "%s leads term %" PRIu64, to->name(to, raft->self), raft->ballot.term);
    snprintf(note, sizeof note,
             "Its log is committed up to entry %" PRIu64 ". Entries that wait for a majority: %" PRIu64 ".",
             raft->commit_index, open);
    to->mark(to, &(struct stage_mark){.kind = STAGE_SENTENCE,
                                      .text = text,
                                      .note = note,
                                      .index = raft->ballot.term << RANK_BITS | RANK_LEADS});
}

void rf_mark_stage(const struct raft *raft, struct inspector *to) {
    char term[24], note[96] = "";
    snprintf(term, sizeof term, "%" PRIu64, raft->ballot.term);
    if (raft->role == RF_HALTED) {
        snprintf(note, sizeof note, "halted");
    } else if (raft->ballot.voted_for != NODE_NONE && raft->role != RF_LEADER) {
        snprintf(note, sizeof note, "voted for %s", to->name(to, node_peer_index(to->self, raft->ballot.voted_for)));
    }
    to->mark(to, &(struct stage_mark){.kind = STAGE_BADGE,
                                      .text = term,
                                      .note = note,
                                      .legend = "number: term",
                                      .colour = raft->ballot.term,
                                      .is_hollow = raft->role != RF_LEADER});
    mark_log(raft, to);
    if (raft->role == RF_LEADER) {
        mark_leader(raft, to);
        return;
    }
    to->mark(to, &(struct stage_mark){.kind = STAGE_COUNTDOWN,
                                      .text = "election",
                                      .legend = "grey ring: time left until its election timeout",
                                      .whole = (uint64_t)rf_params(to->self)->election_timeout[1]});
    if (raft->role == RF_CANDIDATE || raft->role == RF_PRE_CANDIDATE) {
        mark_election(raft, to);
        return;
    }
    to->mark(to, &(struct stage_mark){.kind = STAGE_SENTENCE,
                                      .text = "Nobody leads the newest term",
                                      .note = "The node whose timer runs out first will ask for votes.",
                                      .index = raft->ballot.term << RANK_BITS | RANK_WAITS});
}
