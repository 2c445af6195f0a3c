#include "sim/report/story/deed_story.h"

#include "sim/base/memory.h"
#include "sim/run/words/phrase.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_NAMED = 4, FEW_FAILURES = 3 };

#define NO_DEED UINT32_MAX

struct teller {
    const struct run *run;
    const struct told_deed *deeds;
    uint32_t deed_count;
    bool *is_told; /* by deed: it is part of a line */
    struct story_line *lines;
    uint32_t count;
};

static const struct system_config *system_of(const struct run *run, node_id node) {
    return scenario_system_of(run->scenario, node);
}

static uint64_t bit_of(const struct run *run, node_id node) {
    const uint32_t index = node - system_of(run, node)->first_node;
    assert(index < DEEDS_MOST_NODES);
    return UINT64_C(1) << index;
}

static bool are_peers(const struct run *run, node_id one, node_id other) {
    return other < run->scenario->node_count && system_of(run, one) == system_of(run, other);
}

/* ---- One deed ---- */

struct phrase deed_members(const struct run *run, node_id node, uint64_t members) {
    const struct system_config *system = system_of(run, node);
    members &= system->nodes < DEEDS_MOST_NODES ? (UINT64_C(1) << system->nodes) - 1 : UINT64_MAX;
    const int count = __builtin_popcountll(members), named = count <= MOST_NAMED ? count : MOST_NAMED - 1;
    struct phrase list = {""};
    for (int i = 0; i < named; i++, members &= members - 1) {
        const char *joint = i + 1 == count ? " and " : ", ";
        list = phrase_of("%s%s%s", list.text, i == 0 ? "" : joint,
                         cluster_name(run->cluster, system->first_node + (node_id)__builtin_ctzll(members)));
    }
    if (count == 0) {
        return phrase_of("no node");
    }
    return named < count ? phrase_of("%s and %d more", list.text, count - named) : list;
}

static void set_text(struct story_line *line, struct phrase text) {
    snprintf(line->text, sizeof line->text, "%.*s", (int)sizeof line->text - 1, text.text);
}

static void add_leg(struct story_line *line, struct story_leg leg) {
    if (line->leg_count < STORY_LEGS && leg.from != 0 && leg.to != 0 && leg.from != leg.to) {
        line->legs[line->leg_count++] = leg;
    }
}

static void add_trigger(const struct run *run, const struct told_deed *told, struct story_line *line) {
    if (are_peers(run, told->node, told->trigger.sender)) {
        add_leg(line, (struct story_leg){told->trigger.name, system_of(run, told->node)->first_node,
                                         bit_of(run, told->trigger.sender), bit_of(run, told->node), false});
    }
}

static void add_legs(const struct run *run, const struct told_deed *told, struct story_line *line) {
    const struct system_config *system = system_of(run, told->node);
    const uint64_t own = bit_of(run, told->node), all = UINT64_MAX >> (DEEDS_MOST_NODES - system->nodes);
    if (strstr(told->words, "{sender}") != NULL) {
        add_trigger(run, told, line);
    }
    const struct deed_leg *legs = told->deed.legs;
    for (int i = 0; i < DEED_LEGS; i++) {
        const bool is_answered = i + 1 < DEED_LEGS && legs[i + 1].from != 0;
        if (legs[i].from != 0) {
            add_leg(line, (struct story_leg){system->model->messages[legs[i].type].name, system->first_node,
                                             legs[i].from & all, own, false});
        } else if (legs[i].to != 0) {
            add_leg(line, (struct story_leg){system->model->messages[legs[i].type].name, system->first_node, own,
                                             legs[i].to & all, !is_answered});
        }
    }
}

static struct phrase fill_in(const struct run *run, const struct told_deed *told) {
    const node_id sender = told->trigger.sender;
    const struct {
        const char *gap;
        struct phrase words;
    } gaps[] = {
        {"{others}", deed_members(run, told->node, told->deed.others)},
        {"{sender}", phrase_of("%s", sender != NODE_NONE ? cluster_name(run->cluster, sender) : "another node")},
        {"{time}", phrase_time(told->deed.time > 0 ? told->deed.time : 0)},
        {"{count}", phrase_count((double)told->deed.count)}};
    struct phrase text = phrase_of("%s", told->words);
    for (size_t i = 0; i < sizeof gaps / sizeof gaps[0]; i++) {
        const char *at = strstr(text.text, gaps[i].gap);
        if (at != NULL) {
            text =
                phrase_of("%.*s%s%s", (int)(at - text.text), text.text, gaps[i].words.text, at + strlen(gaps[i].gap));
        }
    }
    return text;
}

struct story_line deed_line(const struct run *run, const struct told_deed *told) {
    assert(told->words != NULL);
    struct story_line line = {.at = told->at, .has_key = told->deed.is_key, .key = told->deed.item};
    set_text(&line, phrase_of("%s %s", cluster_name(run->cluster, told->node), fill_in(run, told).text));
    add_legs(run, told, &line);
    return line;
}

static struct story_line *add_line(struct teller *teller, struct story_line line) {
    teller->lines = memory_grow(teller->lines, teller->count, sizeof *teller->lines);
    teller->lines[teller->count] = line;
    return &teller->lines[teller->count++];
}

static struct story_line *add_deed(struct teller *teller, uint32_t index, enum story_rank rank) {
    struct story_line *line = add_line(teller, deed_line(teller->run, &teller->deeds[index]));
    line->rank = rank;
    line->order = 1 + index;
    teller->is_told[index] = true;
    return line;
}

/* The next deed with words of one of these kinds, which have a bit each, in the same system. */
static uint32_t find_next(const struct teller *teller, uint32_t index, uint32_t kinds) {
    for (uint32_t i = index + 1; i < teller->deed_count; i++) {
        const struct told_deed *it = &teller->deeds[i];
        if ((kinds >> it->deed.kind & 1) != 0 && it->words != NULL &&
            are_peers(teller->run, teller->deeds[index].node, it->node)) {
            return i;
        }
    }
    return NO_DEED;
}

/* Whether it has this kind, and still needs a line. A single node elects nobody. */
static bool is_open(const struct teller *teller, uint32_t index, enum deed_kind kind) {
    const struct told_deed *it = &teller->deeds[index];
    return it->deed.kind == kind && it->words != NULL && !teller->is_told[index] &&
           system_of(teller->run, it->node)->nodes > 1;
}

/* ---- Leaders ---- */

static bool is_hit_at(const struct run *run, node_id node, sim_time at) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        if (occurrence->start == at && fault_hits_node(occurrence, node)) {
            return true;
        }
    }
    return false;
}

static bool is_calm_at(const struct run *run, sim_time at) {
    return cluster_occurrence_count(run->cluster) == 0 || cluster_occurrence(run->cluster, 0)->start > at;
}

/* The start of a design has more to tell than the first elections of its stores. */
static bool is_in_start_of_design(const struct run *run, sim_time at) {
    return run->scenario->design != NULL && at < run->scenario->warmup && is_calm_at(run, at);
}

static bool has_had_leader(const struct run *run, node_id node, sim_time before) {
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (it->from >= before || are_peers(run, node, it->leader)) {
            return it->from < before;
        }
    }
    return false;
}

/* Then the line of its successor tells of the change. */
static bool is_replaced_soon(const struct run *run, uint32_t index) {
    const struct leadership *old = measures_leadership(run->measures, index);
    for (uint32_t i = index + 1; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *next = measures_leadership(run->measures, i);
        if (are_peers(run, old->leader, next->leader)) {
            return next->from <= old->until + SIM_SECOND;
        }
    }
    return false;
}

/* What is recorded of the start or the end of a leadership. */
struct change {
    bool has_words;
    const struct told_deed *probed; /* or NULL */
};

static struct change find_change(const struct teller *teller, const struct leadership *led, bool begins) {
    const sim_time at = begins ? led->from : led->until;
    struct change change = {0};
    for (const struct told_deed *it = teller->deeds; it < teller->deeds + teller->deed_count && it->at <= at; it++) {
        if (it->node != led->leader || it->deed.kind == DEED_RECOVERY) {
            continue;
        }
        if (it->words == NULL) {
            change.probed = it->at == at && (it->deed.kind == DEED_VICTORY) == begins ? it : change.probed;
        } else if (begins) { /* a leader of Paxos may have to catch up before it serves */
            change.has_words |= it->deed.kind == DEED_VICTORY && it->deed.round == led->term;
        } else {
            change.has_words |= it->at == at && (it->deed.kind == DEED_STEP_DOWN || it->deed.kind == DEED_CAMPAIGN);
        }
    }
    return change;
}

/* A real program reports its role some time after the step that has changed it. */
static struct story_line *add_probed(struct teller *teller, sim_time at, struct phrase deed,
                                     const struct told_deed *probed) {
    const struct run *run = teller->run;
    struct story_line *line = add_line(teller, (struct story_line){.at = at, .order = 1});
    if (probed == NULL || probed->trigger.name == NULL || system_of(run, probed->node)->model->inspect == NULL) {
        set_text(line, deed);
    } else if (probed->trigger.sender == NODE_NONE) {
        set_text(line, phrase_of("%s, when its timer \"%s\" fires", deed.text, probed->trigger.name));
    } else {
        set_text(line, phrase_of("%s, when it gets \"%s\" from %s", deed.text, probed->trigger.name,
                                 cluster_name(run->cluster, probed->trigger.sender)));
        add_trigger(run, probed, line);
    }
    return line;
}

static void add_probed_leaders(struct teller *teller) {
    const struct run *run = teller->run;
    const sim_time recorded = teller->deed_count > 0 ? teller->deeds[teller->deed_count - 1].at : -1;
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *led = measures_leadership(run->measures, i);
        if (system_of(run, led->leader)->nodes == 1) {
            continue;
        }
        const char *name = cluster_name(run->cluster, led->leader);
        const bool is_first = !has_had_leader(run, led->leader, led->from);
        const struct change start = led->from <= recorded ? find_change(teller, led, true) : (struct change){0};
        if (!start.has_words && !(is_first && is_in_start_of_design(run, led->from))) {
            const struct phrase deed = phrase_of("%s is elected leader of %s %" PRIu64, name,
                                                 story_round_name(run->scenario, led->leader), led->term);
            add_probed(teller, led->from, deed, start.probed)->rank = is_first ? STORY_ROUTINE : STORY_EVENT;
        }
        const struct change end = led->until <= recorded ? find_change(teller, led, false) : (struct change){0};
        /* The line of a fault says already that it has hit the leader. */
        if (led->until < run->ended && !end.has_words && !is_hit_at(run, led->leader, led->until)) {
            add_probed(teller, led->until, phrase_of("%s is no longer leader", name), end.probed)->rank =
                is_replaced_soon(run, i) ? STORY_ROUTINE : STORY_EVENT;
        }
    }
}

/* One line tells of the decision, the successor's campaign, and the end of the old leadership. */
static void add_hand_over(struct teller *teller, uint32_t index) {
    const uint32_t kinds = 1u << DEED_CAMPAIGN | 1u << DEED_VICTORY | 1u << DEED_HAND_OVER;
    const struct told_deed *decision = &teller->deeds[index], *campaign = NULL;
    uint32_t at = find_next(teller, index, kinds);
    for (; at != NO_DEED && teller->deeds[at].deed.kind == DEED_CAMPAIGN; at = find_next(teller, at, kinds)) {
        if (bit_of(teller->run, teller->deeds[at].node) == decision->deed.others) {
            campaign = &teller->deeds[at];
            break;
        }
    }
    if (campaign == NULL || campaign->trigger.sender != decision->node) {
        return;
    }
    struct story_line *line = add_deed(teller, index, STORY_EVENT);
    line->at = campaign->at;
    line->order = 1 + at;
    add_legs(teller->run, campaign, line);
    teller->is_told[at] = true;
    const uint32_t end = find_next(teller, index, 1u << DEED_STEP_DOWN | 1u << DEED_VICTORY);
    if (end != NO_DEED && teller->deeds[end].deed.kind == DEED_STEP_DOWN && teller->deeds[end].node == decision->node) {
        teller->is_told[end] = true;
    }
}

static void add_leaders(struct teller *teller) {
    for (uint32_t i = 0; i < teller->deed_count; i++) {
        const struct told_deed *it = &teller->deeds[i];
        if (is_open(teller, i, DEED_HAND_OVER)) {
            add_hand_over(teller, i);
        } else if (is_open(teller, i, DEED_STEP_DOWN)) {
            add_deed(teller, i, STORY_EVENT);
        } else if (is_open(teller, i, DEED_VICTORY) && has_had_leader(teller->run, it->node, it->at)) {
            add_deed(teller, i, STORY_EVENT);
        } else if (is_open(teller, i, DEED_VICTORY) && !is_in_start_of_design(teller->run, it->at)) {
            add_deed(teller, i, STORY_ROUTINE);
        }
    }
    add_probed_leaders(teller);
}

/* ---- Campaigns ---- */

static bool is_won(const struct teller *teller, uint32_t index) {
    const uint32_t kinds = 1u << DEED_CAMPAIGN | 1u << DEED_VICTORY;
    const struct told_deed *campaign = &teller->deeds[index];
    for (uint32_t i = find_next(teller, index, kinds); i != NO_DEED; i = find_next(teller, i, kinds)) {
        const struct told_deed *it = &teller->deeds[i];
        if (it->node == campaign->node) {
            return it->deed.kind == DEED_VICTORY && it->deed.round == campaign->deed.round;
        }
    }
    return false;
}

static bool is_hopeless(const struct told_deed *campaign) {
    return (uint32_t)__builtin_popcountll(campaign->reach) < campaign->deed.needed;
}

/* The time around `at` in which no fault begins or ends. */
static struct interval steady_time(const struct run *run, sim_time at) {
    struct interval time = {0, run->ended};
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const sim_time changes[] = {it->start, it->end};
        for (size_t k = 0; k < sizeof changes / sizeof changes[0]; k++) {
            time.from = changes[k] <= at && changes[k] > time.from ? changes[k] : time.from;
            time.until = changes[k] > at && changes[k] < time.until ? changes[k] : time.until;
        }
    }
    return time;
}

struct failures {
    uint64_t nodes, lowest, highest;
    uint32_t count;
};

/* The lost campaigns from this one on, up to `until`, that are like it. With `takes`, they count as told. */
static struct failures find_failures(struct teller *teller, uint32_t index, sim_time until, bool takes) {
    const struct told_deed *first = &teller->deeds[index];
    struct failures found = {.lowest = UINT64_MAX};
    for (uint32_t i = index; i != NO_DEED && teller->deeds[i].at <= until;
         i = find_next(teller, i, 1u << DEED_CAMPAIGN)) {
        const struct told_deed *it = &teller->deeds[i];
        const bool is_alike =
            is_hopeless(first) ? it->reach == first->reach && it->deed.needed == first->deed.needed : !is_hopeless(it);
        if (!teller->is_told[i] && is_alike && !is_won(teller, i)) {
            found.nodes |= bit_of(teller->run, it->node);
            found.lowest = it->deed.round < found.lowest ? it->deed.round : found.lowest;
            found.highest = it->deed.round > found.highest ? it->deed.round : found.highest;
            found.count++;
            teller->is_told[i] = takes;
        }
    }
    return found;
}

/* "store/1 and store/2 try ballots 4 to 33 in vain" */
static struct phrase failure_words(const struct run *run, node_id node, struct failures it) {
    assert(it.count > 0 && it.lowest <= it.highest);
    const char *noun = story_round_name(run->scenario, node);
    const struct phrase rounds = it.lowest == it.highest
                                     ? phrase_of("%s %" PRIu64, noun, it.lowest)
                                     : phrase_of("%ss %" PRIu64 " to %" PRIu64, noun, it.lowest, it.highest);
    return phrase_of("%s %s %s in vain", deed_members(run, node, it.nodes).text,
                     __builtin_popcountll(it.nodes) == 1 ? "tries" : "try", rounds.text);
}

/* If other nodes elect a leader meanwhile, that is the news. */
static void add_hopeless(struct teller *teller, uint32_t index) {
    const struct told_deed *first = &teller->deeds[index];
    const struct interval steady = steady_time(teller->run, first->at);
    const sim_time until = steady.until;
    const struct failures failures = find_failures(teller, index, until, true);
    bool has_winner = false;
    for (uint32_t i = 0; i < teller->deed_count && teller->deeds[i].at < until; i++) {
        const struct told_deed *it = &teller->deeds[i];
        has_winner = has_winner || (it->deed.kind == DEED_VICTORY && are_peers(teller->run, first->node, it->node) &&
                                    it->at >= steady.from);
    }
    const bool is_one = __builtin_popcountll(failures.nodes) == 1;
    struct story_line *line = add_deed(teller, index, has_winner ? STORY_STEP : STORY_EVENT);
    line->until = has_winner ? 0 : until;
    set_text(line,
             phrase_of("%s, because %s only %d of %u nodes, and %s %u",
                       failure_words(teller->run, first->node, failures).text, is_one ? "it reaches" : "they reach",
                       __builtin_popcountll(first->reach), system_of(teller->run, first->node)->nodes,
                       is_one ? "needs" : "need", first->deed.needed));
}

static bool is_round_won(const struct run *run, node_id node, uint64_t round) {
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (it->term == round && are_peers(run, node, it->leader)) {
            return true;
        }
    }
    return false;
}

/* A refusal by a node that has given its vote to the candidate in `others`. */
static bool is_vote_taken(const struct teller *teller, const struct told_deed *it) {
    return it->deed.is_trouble && it->deed.others != 0 && are_peers(teller->run, it->node, it->trigger.sender);
}

/* The first such refusal in these lost rounds. */
static uint32_t find_split_vote(const struct teller *teller, uint32_t index, sim_time until, struct failures lost) {
    for (uint32_t i = find_next(teller, index, 1u << DEED_ANSWER); i != NO_DEED && teller->deeds[i].at <= until;
         i = find_next(teller, i, 1u << DEED_ANSWER)) {
        const struct told_deed *it = &teller->deeds[i];
        if (is_vote_taken(teller, it) && it->deed.round >= lost.lowest && it->deed.round <= lost.highest &&
            !is_round_won(teller->run, it->node, it->deed.round)) {
            return i;
        }
    }
    return NO_DEED;
}

static struct phrase split_vote_words(const struct teller *teller, uint32_t split, struct failures failures) {
    const struct told_deed *first = &teller->deeds[split];
    const char *noun = story_round_name(teller->run->scenario, first->node);
    uint64_t rivals = 0;
    for (uint32_t i = split; i != NO_DEED; i = find_next(teller, i, 1u << DEED_ANSWER)) {
        const struct told_deed *it = &teller->deeds[i];
        if (it->deed.round == first->deed.round && is_vote_taken(teller, it)) {
            rivals |= it->deed.others | bit_of(teller->run, it->trigger.sender);
        }
    }
    return phrase_of("a split vote: %s are candidates in %s %" PRIu64
                     ", and none wins; in all, %u attempts to get elected fail, up to %s %" PRIu64,
                     deed_members(teller->run, first->node, rivals).text, noun, first->deed.round, failures.count, noun,
                     failures.highest);
}

/* After many failures, even the first win of a run is news, but the winner's last try is not. */
static void stress_victory(struct teller *teller, uint32_t index, uint32_t victory) {
    for (struct story_line *line = teller->lines; line < teller->lines + teller->count; line++) {
        line->rank = line->order == 1 + victory ? STORY_EVENT : line->rank;
    }
    for (uint32_t i = index; i < victory; i = find_next(teller, i, 1u << DEED_CAMPAIGN)) {
        if (!teller->is_told[i] && teller->deeds[i].node == teller->deeds[victory].node && is_won(teller, i)) {
            add_deed(teller, i, STORY_STEP);
        }
    }
}

static void add_campaign(struct teller *teller, uint32_t index) {
    const struct told_deed *it = &teller->deeds[index];
    if (is_won(teller, index)) {
        add_deed(teller, index, has_had_leader(teller->run, it->node, it->at) ? STORY_EVENT : STORY_STEP);
        return;
    }
    if (is_hopeless(it)) {
        add_hopeless(teller, index);
        return;
    }
    const uint32_t victory = find_next(teller, index, 1u << DEED_VICTORY);
    const sim_time until = victory != NO_DEED ? teller->deeds[victory].at : teller->run->ended;
    if (find_failures(teller, index, until, false).count <= FEW_FAILURES) {
        add_deed(teller, index, it->trigger.sender != NODE_NONE ? STORY_EVENT : STORY_STEP);
        return;
    }
    const struct failures failures = find_failures(teller, index, until, true);
    const uint32_t split = find_split_vote(teller, index, until, failures);
    if (split != NO_DEED) {
        set_text(add_deed(teller, split, STORY_EVENT), split_vote_words(teller, split, failures));
    } else {
        set_text(add_deed(teller, index, STORY_EVENT),
                 phrase_of("%s, %u times in all", failure_words(teller->run, it->node, failures).text, failures.count));
    }
    if (victory != NO_DEED) {
        stress_victory(teller, index, victory);
    }
}

/* ---- Repeated deeds ---- */

static bool is_alike(const struct told_deed *one, const struct told_deed *other) {
    return one->format == other->format && one->deed.round == other->deed.round && one->deed.item == other->deed.item &&
           one->deed.is_trouble == other->deed.is_trouble &&
           (one->deed.kind != DEED_ANSWER || one->trigger.sender == other->trigger.sender);
}

/* The first node stands for all that do the same in that round. Returns the others. */
static uint64_t take_alike(struct teller *teller, uint32_t index) {
    const struct told_deed *first = &teller->deeds[index];
    const uint32_t kinds = 1u << first->deed.kind;
    uint64_t nodes = 0;
    for (uint32_t i = find_next(teller, index, kinds); i != NO_DEED; i = find_next(teller, i, kinds)) {
        if (is_alike(first, &teller->deeds[i])) {
            teller->is_told[i] = true;
            nodes |= bit_of(teller->run, teller->deeds[i].node);
        }
    }
    return nodes & ~bit_of(teller->run, first->node);
}

static void add_elections(struct teller *teller) {
    uint32_t details = 0;
    for (uint32_t i = 0; i < teller->deed_count; i++) {
        const struct told_deed *it = &teller->deeds[i];
        if (is_in_start_of_design(teller->run, it->at)) {
            continue;
        }
        if (is_open(teller, i, DEED_CAMPAIGN)) {
            add_campaign(teller, i);
        } else if (is_open(teller, i, DEED_RECOVERY)) {
            add_deed(teller, i, STORY_STEP);
        } else if (is_open(teller, i, DEED_ANSWER) && details++ <= STORY_LINES) { /* with more, none stays anyway */
            take_alike(teller, i);
            add_deed(teller, i, STORY_DETAIL);
        } else if (is_open(teller, i, DEED_DISCARD)) {
            const uint64_t others = take_alike(teller, i);
            struct story_line *line = add_deed(teller, i, STORY_EVENT);
            if (others != 0) {
                set_text(line, phrase_of("%s; %s will discard some too", line->text,
                                         deed_members(teller->run, it->node, others).text));
            }
        }
    }
}

/* ---- The steps of one item ---- */

static bool is_step(const struct told_deed *it) {
    return it->deed.kind >= DEED_STEP;
}

static bool has_same_item(const struct teller *teller, const struct told_deed *one, const struct told_deed *other) {
    return is_step(other) && one->deed.item == other->deed.item && are_peers(teller->run, one->node, other->node);
}

/* The user's newest request; or else the item with the most trouble, or the largest one. The first step of an item has
 * its size as `count`. An ordinary item is only worth telling of if no fault happens. */
static uint32_t choose_item(const struct teller *teller) {
    uint32_t best = NO_DEED, best_troubles = 0;
    bool *is_seen = memory_new(teller->deed_count + (size_t)1, sizeof *is_seen);
    for (uint32_t i = 0; i < teller->deed_count; i++) {
        const struct told_deed *it = &teller->deeds[i];
        if (!is_step(it) || is_seen[i]) {
            continue;
        }
        uint32_t troubles = 0;
        for (uint32_t k = i; k < teller->deed_count; k++) {
            if (has_same_item(teller, it, &teller->deeds[k])) {
                is_seen[k] = true;
                troubles += teller->deeds[k].deed.is_trouble;
            }
        }
        const struct told_deed *rival = best != NO_DEED ? &teller->deeds[best] : NULL;
        const bool is_ordinary = troubles == 0 && it->deed.count == 0;
        bool is_better = !is_ordinary || is_calm_at(teller->run, teller->run->ended);
        if (rival != NULL) {
            is_better = !rival->is_asked_for &&
                        (troubles != best_troubles ? troubles > best_troubles : it->deed.count > rival->deed.count);
        }
        if (is_better || it->is_asked_for) {
            best = i;
            best_troubles = troubles;
        }
    }
    free(is_seen);
    return best;
}

/* If `needed` nodes take this step in one round, their value is chosen. */
static bool is_acceptance(const struct told_deed *it) {
    return it->deed.kind == DEED_STEP && it->deed.needed > 0;
}

static bool is_hit_during(const struct run *run, node_id node, struct interval time) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start >= time.from && it->start <= time.until && fault_hits_node(it, node)) {
            return true;
        }
    }
    return false;
}

/* The nodes that have accepted the same as this deed by then. A fault before `until` may erase an acceptance. */
static uint64_t find_acceptors(const struct teller *teller, uint32_t first, uint32_t index, sim_time until) {
    const struct told_deed *last = &teller->deeds[index];
    uint64_t nodes = 0;
    for (const struct told_deed *it = &teller->deeds[first]; it <= last; it++) {
        if (is_acceptance(it) && has_same_item(teller, last, it) && it->deed.round == last->deed.round &&
            strcmp(it->deed.value, last->deed.value) == 0 &&
            !is_hit_during(teller->run, it->node, (struct interval){it->at, until})) {
            nodes |= bit_of(teller->run, it->node);
        }
    }
    return nodes;
}

/* A value is chosen before any node learns of it. If the proposer of that round never does, this is the news. */
static void add_choice(struct teller *teller, uint32_t first) {
    const struct run *run = teller->run;
    uint32_t end = first;
    while (end < teller->deed_count && (teller->deeds[end].deed.kind != DEED_CHOICE ||
                                        !has_same_item(teller, &teller->deeds[first], &teller->deeds[end]))) {
        end++;
    }
    const struct told_deed *learned = end < teller->deed_count ? &teller->deeds[end] : NULL;
    for (uint32_t i = first; i < end; i++) {
        const struct told_deed *it = &teller->deeds[i];
        if (!is_acceptance(it) || !has_same_item(teller, &teller->deeds[first], it)) {
            continue;
        }
        const uint64_t nodes = find_acceptors(teller, first, i, learned != NULL ? learned->at : run->ended);
        if ((uint32_t)__builtin_popcountll(nodes) >= it->deed.needed) {
            const bool is_news = learned == NULL || learned->deed.round != it->deed.round;
            take_alike(teller, i);
            set_text(add_deed(teller, i, is_news || it->is_asked_for ? STORY_EVENT : STORY_STEP),
                     phrase_of("%s is chosen for %s %" PRIu64 ", because %d of %u nodes have accepted it in %s %" PRIu64
                               " (phase 2): %s",
                               it->deed.value, it->deed.is_key ? "key" : "slot", it->deed.item,
                               __builtin_popcountll(nodes), system_of(run, it->node)->nodes,
                               story_round_name(run->scenario, it->node), it->deed.round,
                               deed_members(run, it->node, nodes).text));
            return;
        }
    }
}

static bool differ_only_in_numbers(const char *one, const char *other) {
    static const char digits[] = "0123456789";
    for (;; one++, other++) {
        one += strspn(one, digits);
        other += strspn(other, digits);
        if (*one != *other || *one == '\0') {
            return *one == *other;
        }
    }
}

/* Later rounds repeat the steps of earlier ones, and those teach nothing new. */
static bool is_repeat(const struct teller *teller, uint32_t first, const struct told_deed *step) {
    for (const struct told_deed *it = &teller->deeds[first]; it < step; it++) {
        if (it->deed.kind != step->deed.kind || it->deed.round == step->deed.round ||
            !has_same_item(teller, step, it)) {
            continue;
        }
        if (it->deed.kind == DEED_PROPOSAL
                ? it->node == step->node && text_is_same(it->deed.value, step->deed.value)
                : it->trigger.name == step->trigger.name && differ_only_in_numbers(it->words, step->words)) {
            return true;
        }
    }
    return false;
}

/* Whether a proposer adopts the reported value, in a step that is no repeat. */
static bool is_adopted(const struct teller *teller, uint32_t first, const struct told_deed *report) {
    for (const struct told_deed *it = report; it < teller->deeds + teller->deed_count; it++) {
        if (it->deed.kind == DEED_PROPOSAL && it->deed.round == report->deed.round &&
            has_same_item(teller, report, it)) {
            return it->deed.count == report->deed.count && (it->deed.others & bit_of(teller->run, report->node)) != 0 &&
                   !is_repeat(teller, first, it);
        }
    }
    return false;
}

static enum story_rank rank_of_step(const struct teller *teller, uint32_t first, const struct told_deed *it) {
    if (it->deed.kind == DEED_REPORT ? !is_adopted(teller, first, it) : is_repeat(teller, first, it)) {
        return STORY_DETAIL;
    }
    if (it->is_asked_for) {
        return STORY_EVENT;
    }
    return is_acceptance(it) ? STORY_DETAIL : STORY_STEP;
}

static void add_steps(struct teller *teller) {
    const uint32_t first = teller->run->scenario->design == NULL ? choose_item(teller) : NO_DEED;
    if (first != NO_DEED) {
        add_choice(teller, first);
    }
    for (uint32_t i = first; i < teller->deed_count; i++) {
        const struct told_deed *it = &teller->deeds[i];
        const bool accepts_own = is_acceptance(it) && it->deed.legs[0].to == 0;
        if (!accepts_own && !teller->is_told[i] && has_same_item(teller, &teller->deeds[first], it)) {
            const enum story_rank rank = rank_of_step(teller, first, it);
            if (it->deed.kind != DEED_REPORT || rank != STORY_DETAIL) { /* a later report may be the one that counts */
                take_alike(teller, i);
            }
            add_deed(teller, i, rank);
        }
    }
}

/* ---- The whole ---- */

enum extent { OF_LEADERS, OF_ELECTIONS, OF_ALL };

static struct story_line *tell(const struct run *run, enum extent extent, uint32_t *count) {
    struct teller teller = {.run = run};
    teller.deeds = deeds_told(run->cluster, &teller.deed_count);
    while (extent != OF_LEADERS && teller.deed_count > 0 && teller.deeds[teller.deed_count - 1].at > run->ended) {
        teller.deed_count--; /* the system goes on for the checks of its final state */
    }
    teller.is_told = memory_new(teller.deed_count + (size_t)1, sizeof *teller.is_told);
    add_leaders(&teller);
    if (extent >= OF_ELECTIONS) {
        add_elections(&teller);
    }
    if (extent == OF_ALL) {
        add_steps(&teller);
    }
    free(teller.is_told);
    *count = teller.count;
    return teller.lines;
}

struct story_line *deed_story(const struct run *run, uint32_t *count) {
    return tell(run, OF_ALL, count);
}

struct story_line *deed_story_of_elections(const struct run *run, uint32_t *count) {
    return tell(run, OF_ELECTIONS, count);
}

struct story_line *deed_story_of_leaders(const struct run *run, uint32_t *count) {
    return tell(run, OF_LEADERS, count);
}
