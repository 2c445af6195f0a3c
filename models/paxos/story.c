/* What a node tells the story of a run: its part in both phases, and why it steps down. Phase 1 of Multi-Paxos is an
 * election. All else is a step of a followed slot, or of a followed key if each key has its own decree. */
#include "models/paxos/single.h"

#include <inttypes.h>
#include <stdio.h>

static bool is_single(const struct node *node) {
    return px_params(node)->decrees == PX_DECREES_SINGLE;
}

static uint64_t own_bit(const struct paxos *px) {
    return UINT64_C(1) << px->self;
}

static uint64_t other_nodes(const struct paxos *px) {
    return (UINT64_MAX >> (64 - px->peer_count)) & ~own_bit(px);
}

static uint64_t bit_of(const struct node *node, node_id peer) {
    return UINT64_C(1) << node_peer_index(node, peer);
}

static const char *item_noun(const struct node *node) {
    return is_single(node) ? "key" : "slot";
}

static struct deed step_of(const struct node *node, enum deed_kind kind, uint64_t item, uint64_t ballot,
                           const struct px_command *command) {
    struct deed deed = {.kind = kind, .round = ballot, .item = item, .is_key = is_single(node)};
    if (command != NULL) {
        px_name_value(command->session, command->sequence, deed.value);
    }
    return deed;
}

/* ---- The leader of Multi-Paxos ---- */

void px_tell_campaign(const struct node *node, const struct paxos *px, const char *why) {
    const uint32_t needed = px_quorum1(px_params(node), px->peer_count);
    const struct deed deed = {.kind = DEED_CAMPAIGN,
                              .round = px_next_ballot(node, px),
                              .needed = needed,
                              .time = node_monotonic(node) - px->leader_heard_at,
                              .legs = {{.type = PX_PREPARE, .to = needed > 1 ? other_nodes(px) : 0}}};
    node_narrate(node, &deed, "asks for promises in ballot %" PRIu64 " (phase 1), because %s", deed.round, why);
}

void px_tell_timeout(const struct node *node, const struct paxos *px) {
    if (px->role == PX_CANDIDATE) {
        px_tell_campaign(node, px, "its last attempt got too few");
    } else if (px->leader != NODE_NONE && px->has_heard_leader && px->leader != node_self(node)) {
        px_tell_campaign(node, px, "it has heard from no leader for {time}");
    } else {
        px_tell_campaign(node, px, "its timer has run out, and it knows no leader");
    }
}

void px_tell_refused(const struct node *node, const struct paxos *px, uint64_t rival, bool retries) {
    char why[96];
    snprintf(why, sizeof why, "{sender} refuses ballot %" PRIu64 " in favour of ballot %" PRIu64, px->ballot, rival);
    if (retries) {
        px_tell_campaign(node, px, why);
    } else {
        px_tell_step_down(node, px, why);
    }
}

void px_tell_victory(const struct node *node, const struct paxos *px) {
    struct deed deed = {.kind = DEED_VICTORY, .round = px->ballot, .others = px_promisers(px) | own_bit(px)};
    deed.legs[0] = (struct deed_leg){.type = PX_PROMISE, .from = px_promisers(px)};
    node_narrate(node, &deed,
                 "is elected leader of ballot %" PRIu64 ", because %d of %u nodes have promised it (phase 1): {others}",
                 px->ballot, __builtin_popcountll(deed.others), px->peer_count);
}

void px_tell_step_down(const struct node *node, const struct paxos *px, const char *why) {
    if (px->role == PX_LEADER) {
        const struct deed deed = {
            .kind = DEED_STEP_DOWN, .round = px->ballot, .time = px_params(node)->leader_timeout[1]};
        node_narrate(node, &deed, "steps down, because %s", why);
    }
}

void px_tell_hand_over(const struct node *node, const struct paxos *px) {
    const uint64_t successor = bit_of(node, px->successor);
    const struct deed deed = {.kind = DEED_HAND_OVER,
                              .round = px->ballot,
                              .others = successor,
                              .legs = {{.type = PX_BID, .from = successor}}};
    node_narrate(node, &deed, "hands over to {others}, because the design prefers a leader there");
}

/* ---- The proposer ---- */

void px_tell_prepare(const struct node *node, const struct paxos *px, const struct px_proposal *proposal) {
    const struct request *request = &proposal->request;
    if (!node_follow(node, request->key, request, 0)) {
        return;
    }
    struct deed deed = step_of(node, DEED_STEP, request->key, proposal->ballot, NULL);
    char why[64] = "a client asks to read it", name[PX_NAME_BYTES];
    if (proposal->defeats > 0) {
        snprintf(why, sizeof why, "a ballot of its own was refused");
    } else if (request->kind == OP_WRITE) {
        snprintf(why, sizeof why, "a client asks to write %s",
                 px_name_value(request->session, request->sequence, name));
    }
    deed.legs[0] = (struct deed_leg){.type = PX_PREPARE, .to = other_nodes(px)};
    node_narrate(node, &deed, "asks for promises for key %" PRIu64 " in ballot %" PRIu64 " (phase 1), because %s",
                 request->key, proposal->ballot, why);
}

void px_tell_proposal(const struct node *node, const struct paxos *px, const struct px_told_proposal *it) {
    const bool is_followed = node_follows(node, it->item);
    if (!is_followed && !it->is_first) {
        return;
    }
    struct deed deed = step_of(node, is_followed ? DEED_PROPOSAL : DEED_RECOVERY, it->item, it->ballot, it->command);
    char why[96] = "a client asks for it";
    if (it->reported != 0) {
        snprintf(why, sizeof why, "a promise reports it as accepted in ballot %" PRIu64, it->reported);
    } else if (it->command->session == 0) {
        snprintf(why, sizeof why, "no promise reports a value for it");
    } else if (is_single(node)) {
        snprintf(why, sizeof why, "{others} %s promised, and reported no value",
                 (it->promised & (it->promised - 1)) != 0 ? "have" : "has");
    }
    char own[PX_NAME_BYTES] = "";
    if (it->wish != NULL && it->wish->kind == OP_WRITE &&
        (it->wish->session != it->command->session || it->wish->sequence != it->command->sequence)) {
        px_name_value(it->wish->session, it->wish->sequence, own);
    }
    deed.count = it->reported;
    deed.others = it->promised;
    deed.is_trouble = it->reported != 0;
    deed.legs[0] = (struct deed_leg){.type = PX_PROMISE, .from = it->promised & ~own_bit(px)};
    deed.legs[1] = (struct deed_leg){.type = PX_ACCEPT, .to = other_nodes(px)};
    node_narrate(node, &deed, "proposes %s%s%s for %s %" PRIu64 " in ballot %" PRIu64 " (phase 2), because %s",
                 deed.value, own[0] != '\0' ? " instead of its own " : "", own, item_noun(node), it->item, it->ballot,
                 why);
}

void px_tell_choice(const struct node *node, const struct paxos *px, uint64_t item, uint64_t ballot,
                    const struct px_command *command, uint64_t acceptors) {
    if (node_follows(node, item)) {
        struct deed deed = step_of(node, DEED_CHOICE, item, ballot, command);
        deed.others = acceptors;
        deed.legs[0] = (struct deed_leg){.type = PX_ACCEPTED, .from = acceptors & ~own_bit(px)};
        node_narrate(node, &deed,
                     "learns that %s is chosen for %s %" PRIu64 ", because %d of %u nodes have accepted it in ballot "
                     "%" PRIu64 " (phase 2): {others}",
                     deed.value, item_noun(node), item, __builtin_popcountll(acceptors), px->peer_count, ballot);
    }
}

/* ---- The acceptor ---- */

static struct deed answer_of(const struct node *node, const struct message *asked, uint32_t type, uint64_t item,
                             uint64_t ballot) {
    const bool is_of_election = !is_single(node) && asked->type == PX_PREPARE;
    struct deed deed = step_of(node, is_of_election ? DEED_ANSWER : DEED_STEP, item, ballot, NULL);
    deed.legs[0] = (struct deed_leg){.type = type, .to = bit_of(node, asked->from)};
    return deed;
}

void px_tell_promise(const struct node *node, const struct message *asked, uint64_t key, uint64_t ballot) {
    const struct deed deed = answer_of(node, asked, PX_PROMISE, key, ballot);
    if (asked->from != node_self(node)) {
        node_narrate(node, &deed,
                     "promises ballot %" PRIu64 " to {sender} (phase 1), because it has promised no higher one",
                     ballot);
    }
}

void px_tell_report(const struct node *node, node_id to, uint64_t ballot, const struct px_report *report) {
    if (node_follows(node, report->slot)) {
        struct deed deed = step_of(node, DEED_REPORT, report->slot, ballot, &report->command);
        deed.count = report->ballot;
        deed.legs[0] = (struct deed_leg){.type = PX_PROMISE, .to = to != node_self(node) ? bit_of(node, to) : 0};
        node_narrate(node, &deed,
                     "promises ballot %" PRIu64 " (phase 1), and reports that it has accepted %s for %s %" PRIu64
                     " in ballot %" PRIu64,
                     ballot, deed.value, item_noun(node), report->slot, report->ballot);
    }
}

void px_tell_refusal(const struct node *node, const struct message *asked, uint64_t key, uint64_t ballot,
                     uint64_t rival) {
    struct deed deed = answer_of(node, asked, PX_REFUSAL, key, ballot);
    deed.is_trouble = true;
    node_narrate(node, &deed, "refuses ballot %" PRIu64 " of {sender} (phase %d), because it has %s ballot %" PRIu64,
                 ballot, asked->type == PX_PREPARE ? 1 : 2, is_single(node) ? "promised" : "moved on to", rival);
}

void px_tell_acceptance(const struct node *node, node_id proposer, uint64_t item, uint64_t ballot,
                        const struct px_command *command, uint64_t promised) {
    if (node_follows(node, item)) {
        const bool is_own = proposer == node_self(node);
        struct deed deed = step_of(node, DEED_STEP, item, ballot, command);
        deed.legs[0] = (struct deed_leg){.type = PX_ACCEPTED, .to = is_own ? 0 : bit_of(node, proposer)};
        deed.needed = px_quorum2(px_params(node), (uint32_t)node_count(node));
        node_narrate(node, &deed, "accepts %s%s for %s %" PRIu64 " in ballot %" PRIu64 " (phase 2)%s", deed.value,
                     is_own ? "" : " of {sender}", item_noun(node), item, ballot,
                     promised <= ballot ? ", because it has promised no higher one" : "");
    }
}
