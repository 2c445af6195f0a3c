/* What a node shows on the stage: its promise, its ballots with their promises and accepts, and its slots. */
#include "models/paxos/single.h"

#include <inttypes.h>
#include <stdio.h>

/* The sentence with the highest rank is shown. */
enum rank { RANK_WAITS, RANK_ASKS, RANK_REFUSED, RANK_LEADS, RANK_BITS = 2 };

/* A ballot belongs to one node (ballot_after), and has its colour. */
static uint64_t colour_of(const struct paxos *px, uint64_t ballot) {
    return ballot == 0 ? 0 : (ballot - 1) % px->peer_count + 1;
}

static void say(struct inspector *to, uint64_t rank, const char *text, const char *note) {
    to->mark(to, &(struct stage_mark){.kind = STAGE_SENTENCE, .text = text, .note = note, .index = rank});
}

static void mark_promise(const struct paxos *px, struct inspector *to, uint64_t promised, const char *note) {
    char text[24];
    snprintf(text, sizeof text, "%" PRIu64, promised);
    to->mark(to, &(struct stage_mark){.kind = STAGE_BADGE,
                                      .text = text,
                                      .note = note,
                                      .legend = "number: highest ballot promised · colour: whose it is",
                                      .colour = colour_of(px, promised)});
}

static void mark_ballot(const struct paxos *px, struct inspector *to, uint64_t ballot, int phase, uint64_t answers,
                        const char *note) {
    const struct px_params *params = px_params(to->self);
    bool is_second = phase == PHASE_ACCEPT;
    to->mark(to, &(struct stage_mark){.kind = STAGE_TALLY,
                                      .text = is_second                ? "accepts"
                                              : phase == PHASE_PREPARE ? "promises"
                                                                       : "answers",
                                      .note = note,
                                      .title = "Ballots",
                                      .legend = "A value is chosen when enough nodes accept it in one ballot.",
                                      .index = ballot,
                                      .whole = is_second ? px_quorum2(params, px->peer_count)
                                                         : px_quorum1(params, px->peer_count),
                                      .members = answers,
                                      .colour = colour_of(px, ballot),
                                      .is_hollow = phase == PHASE_WAITS});
}

/* ---- One decision per key ---- */

static void mark_proposal(const struct paxos *px, struct inspector *to, const struct px_decree *decree,
                          const struct px_proposal *proposal) {
    char text[128], note[96];
    bool is_outbid = decree->highest > proposal->ballot;
    if (is_outbid) {
        snprintf(note, sizeof note, "outbid by %" PRIu64 " · refusals so far: %u", decree->highest, proposal->defeats);
        snprintf(text, sizeof text, "Ballot %" PRIu64 " is outbid: %s has begun ballot %" PRIu64, proposal->ballot,
                 to->name(to, colour_of(px, decree->highest) - 1), decree->highest);
    } else {
        snprintf(note, sizeof note, "refusals so far: %u", proposal->defeats);
        snprintf(text, sizeof text, "%s asks for %s in ballot %" PRIu64, to->name(to, px->self),
                 proposal->phase == PHASE_ACCEPT ? "accepts" : "promises", proposal->ballot);
    }
    mark_ballot(px, to, proposal->ballot, proposal->phase, proposal->answers, note);
    say(to, is_outbid ? RANK_REFUSED : RANK_ASKS, text,
        "A node that has promised a higher ballot refuses a lower one. No node knows of a chosen value yet.");
}

static void mark_decree(const struct paxos *px, struct inspector *to) {
    const struct px_decree *decree = node_table_find(&px->decrees, to->key);
    char text[128], note[96] = "accepted nothing";
    if (decree != NULL && decree->is_decided) {
        snprintf(note, sizeof note, "chosen: %" PRId64, decree->command.value);
        snprintf(text, sizeof text, "Value %" PRId64 " is chosen for key %" PRIu64, decree->command.value, to->key);
        say(to, RANK_LEADS, text, "Enough nodes accepted it in one ballot, so every later ballot must propose it too.");
    } else if (decree != NULL && decree->accepted != 0) {
        snprintf(note, sizeof note, "accepted in ballot %" PRIu64, decree->accepted);
    }
    mark_promise(px, to, decree != NULL ? decree->promised : 0, note);
    for (uint32_t i = 0; i < px->proposal_count && decree != NULL; i++) {
        if (px->proposals[i].request.key == to->key && px->proposals[i].ballot != 0) {
            mark_proposal(px, to, decree, &px->proposals[i]);
        }
    }
}

/* ---- Multi-Paxos ---- */

static void mark_slots(const struct paxos *px, struct inspector *to) {
    for (uint64_t index = to->column; index < to->column + STAGE_MOST_CELLS; index++) {
        const struct px_slot *slot = px_slot_find(px, index);
        if (slot == NULL && index > px->decided) {
            continue;
        }
        char text[24] = "";
        if (slot != NULL) {
            snprintf(text, sizeof text, "%" PRIu64, slot->ballot);
        }
        to->mark(to, &(struct stage_mark){.kind = STAGE_CELL,
                                          .text = text,
                                          .title = "Slots",
                                          .legend = "number: accepted in this ballot · dashed: not known as chosen",
                                          .index = index,
                                          .members = slot != NULL ? slot->hash : 0,
                                          .colour = slot != NULL ? colour_of(px, slot->ballot) : 0,
                                          .is_hollow = index > px->decided && !slot->is_decided});
    }
}

static void mark_role(const struct paxos *px, struct inspector *to) {
    char text[128], note[128];
    if (px->role == PX_LEADER) {
        const struct px_slot *open = px_slot_find(px, px->decided + 1);
        if (open != NULL) {
            snprintf(note, sizeof note, "slot %" PRIu64, px->decided + 1);
            mark_ballot(px, to, px->ballot, PHASE_ACCEPT, open->acceptors, note);
        }
        snprintf(text, sizeof text, "%s leads with ballot %" PRIu64, to->name(to, px->self), px->ballot);
        snprintf(note, sizeof note, "One round of promises serves all slots. Those up to %" PRIu64 " are chosen.",
                 px->decided);
        say(to, px->ballot << RANK_BITS | RANK_LEADS, text, note);
        return;
    }
    to->mark(to, &(struct stage_mark){.kind = STAGE_COUNTDOWN,
                                      .text = "leader",
                                      .legend = "ring: its timeout",
                                      .whole = (uint64_t)px_params(to->self)->leader_timeout[1]});
    if (px->role != PX_CANDIDATE) {
        say(to, RANK_WAITS, "Nobody leads", "The node whose timer runs out first will ask for promises.");
        return;
    }
    uint64_t promises = 0;
    for (uint32_t i = 0; i < px->peer_count; i++) {
        promises |= (uint64_t)px->peers[i].has_promised << i;
    }
    mark_ballot(px, to, px->ballot, PHASE_PREPARE, promises, NULL);
    snprintf(text, sizeof text, "%s asks for promises in ballot %" PRIu64, to->name(to, px->self), px->ballot);
    say(to, RANK_ASKS, text, "It hears no leader. It promises last, once enough others have.");
}

void px_mark_stage(const struct paxos *px, struct inspector *to) {
    if (px_params(to->self)->decrees == PX_DECREES_SINGLE) {
        mark_decree(px, to);
        return;
    }
    mark_promise(px, to, px->promised, px->role == PX_HALTED ? "halted" : NULL);
    mark_slots(px, to);
    mark_role(px, to);
}
