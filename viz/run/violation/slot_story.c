#include "viz/run/violation/slot_story.h"

#include "sim/evaluate/evaluate.h"
#include "sim/report/story/deed_story.h"
#include "sim/run/words/names.h"
#include "viz/run/violation/blame.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

enum { MOST_TOLD = 5 };

struct slot {
    const struct run *run;
    const struct told_deed *deeds;
    uint32_t count;
};

static struct phrase slot_words(const struct deed *deed) {
    return phrase_of("%s %" PRIu64, deed->is_key ? "key" : "slot", deed->item);
}

static struct phrase named(const struct run *run, struct phrase words) {
    names_replace(run, words.text, sizeof words.text);
    return words;
}

static const struct told_deed *find_proposal(const struct slot *slot, node_id node, sim_time at) {
    for (const struct told_deed *it = slot->deeds; it < slot->deeds + slot->count; it++) {
        if (it->deed.kind == DEED_PROPOSAL && it->node == node && it->at == at) {
            return it;
        }
    }
    return NULL;
}

static uint64_t bit_of(const struct slot *slot, node_id node) {
    return UINT64_C(1) << (node - scenario_system_of(slot->run->scenario, node)->first_node);
}

/* Among the promises that the proposer has counted, the report of the highest ballot; NULL: none reports a value. */
static const struct told_deed *highest_report(const struct slot *slot, const struct told_deed *proposal,
                                              uint64_t *reporters) {
    const struct told_deed *highest = NULL;
    for (const struct told_deed *it = slot->deeds; it < proposal; it++) {
        if (it->deed.kind != DEED_REPORT || it->deed.round != proposal->deed.round ||
            (proposal->deed.others & bit_of(slot, it->node)) == 0) {
            continue;
        }
        if (highest == NULL || it->deed.count > highest->deed.count) {
            highest = it;
            *reporters = 0;
        }
        if (it->deed.count == highest->deed.count && strcmp(it->deed.value, highest->deed.value) == 0) {
            *reporters |= bit_of(slot, it->node);
        }
    }
    return highest;
}

/* The last choice of another value before the proposal; or else the proposal of one in the highest lower ballot. */
static const struct told_deed *find_rival(const struct slot *slot, const struct told_deed *proposal) {
    const struct told_deed *rival = NULL;
    for (const struct told_deed *it = slot->deeds; it < proposal; it++) {
        const bool is_higher = rival == NULL || (rival->deed.kind != DEED_CHOICE && it->deed.round > rival->deed.round);
        if (strcmp(it->deed.value, proposal->deed.value) != 0 && it->deed.round <= proposal->deed.round &&
            (it->deed.kind == DEED_CHOICE || (it->deed.kind == DEED_PROPOSAL && is_higher))) {
            rival = it;
        }
    }
    return rival;
}

/* False: no other value is known. */
static bool tell_wrong_value(const struct slot *slot, const struct told_deed *proposal, struct counterexample *it) {
    const struct run *run = slot->run;
    const struct deed *wrong = &proposal->deed;
    uint64_t reporters = 0;
    const struct told_deed *report = highest_report(slot, proposal, &reporters), *rival = find_rival(slot, proposal);
    const struct phrase origin =
        wrong->count != 0 ? phrase_of(" (ballot %" PRIu64 ")", wrong->count) : phrase_of("%s", "");
    const struct phrase deed =
        phrase_of("%s proposes %s%s for %s in ballot %" PRIu64, cluster_name(run->cluster, it->node), wrong->value,
                  origin.text, slot_words(wrong).text, wrong->round);
    if (report != NULL && report->deed.count > wrong->count && strcmp(report->deed.value, wrong->value) != 0) {
        it->headline =
            named(run, phrase_of("%s, although %s reported %s (ballot %" PRIu64 ")", deed.text,
                                 deed_members(run, it->node, reporters).text, report->deed.value, report->deed.count));
        it->culprit = it->node;
        it->states[0] = phrase_of("It must propose %s, which has the highest ballot", report->deed.value);
        it->state_count = 1;
    } else if (rival != NULL) {
        it->headline =
            named(run, phrase_of("%s, although %s was %s in ballot %" PRIu64, deed.text, rival->deed.value,
                                 rival->deed.kind == DEED_CHOICE ? "chosen" : "proposed", rival->deed.round));
        it->states[0] = report != NULL ? phrase_of("The highest report that it has counted: %s (ballot %" PRIu64 ")",
                                                   report->deed.value, report->deed.count)
                                       : phrase_of("No promise of another node has reported a value to it");
        it->state_count = 1;
    } else {
        return false;
    }
    it->step = deed_line(run, proposal);
    it->step.leg_count = it->step.leg_count > 0 && it->step.legs[0].to == bit_of(slot, it->node);
    it->step.legs[0].from = it->culprit == it->node && (reporters & ~bit_of(slot, it->node)) != 0
                                ? reporters & ~bit_of(slot, it->node)
                                : it->step.legs[0].from;
    return true;
}

static bool has_accepted(const struct slot *slot, const struct told_deed *report) {
    for (const struct told_deed *it = slot->deeds; it < report; it++) {
        if (it->deed.kind == DEED_STEP && it->deed.needed > 0 && it->deed.round == report->deed.count &&
            strcmp(it->deed.value, report->deed.value) == 0) {
            return true;
        }
    }
    return false;
}

/* A node that has learned a value may report it under any ballot. */
static bool is_learned(const struct slot *slot, const struct told_deed *report) {
    for (const struct told_deed *it = slot->deeds; it < report; it++) {
        if (it->deed.kind == DEED_CHOICE && strcmp(it->deed.value, report->deed.value) == 0) {
            return true;
        }
    }
    return false;
}

/* The proposer has done right, but the report that it has followed is false. */
static void find_false_report(const struct slot *slot, const struct told_deed *proposal, struct illegal_step *step) {
    static const struct step_rule rule = {
        .source = "Lamport 2.2", .words = "a promise reports the ballot in which the node has accepted the value"};
    uint64_t reporters = 0;
    const struct told_deed *report = highest_report(slot, proposal, &reporters);
    if (report == NULL || has_accepted(slot, report) || is_learned(slot, report)) {
        return;
    }
    const struct deed *deed = &report->deed;
    blame_set_step(step, &rule, report->node, report->at,
                   phrase_of("%s reports that it has accepted %s for %s in ballot %" PRIu64 ", although it has not",
                             cluster_name(slot->run->cluster, report->node), deed->value, slot_words(deed).text,
                             deed->count));
    blame_add_fact(step, -1, phrase_of("No node has accepted %s in ballot %" PRIu64, deed->value, deed->count));
    step->evidence = (struct step_evidence){.entries = {{NODE_NONE, deed->item}}, .entry_count = 1};
}

static struct phrase tell_choices(const struct slot *slot) {
    const struct told_deed *first = NULL;
    for (const struct told_deed *it = slot->deeds; it < slot->deeds + slot->count; it++) {
        if (it->deed.kind == DEED_CHOICE && first != NULL && strcmp(it->deed.value, first->deed.value) != 0) {
            return phrase_of("%s is decided twice: %s, then %s", slot_words(&it->deed).text, first->deed.value,
                             it->deed.value);
        }
        first = first == NULL && it->deed.kind == DEED_CHOICE ? it : first;
    }
    return (struct phrase){""};
}

/* The latest ones are kept. Of the reports for the wrong proposal, one stands for all. */
static void add_lines(const struct slot *slot, const struct told_deed *wrong, struct counterexample *it) {
    uint64_t reporters = 0;
    const struct told_deed *report = wrong != NULL ? highest_report(slot, wrong, &reporters) : NULL;
    for (uint32_t i = slot->count, told = 0; i-- > 0 && told < MOST_TOLD;) {
        const struct told_deed *deed = &slot->deeds[i];
        if (deed != wrong && (deed->deed.kind == DEED_PROPOSAL || deed->deed.kind == DEED_CHOICE || deed == report)) {
            struct story_line line = deed_line(slot->run, deed);
            names_replace(slot->run, line.text, sizeof line.text);
            story_insert(&it->story, &line);
            told++;
        }
    }
}

struct phrase slot_story_tell(const struct run *run, uint64_t number, sim_time until, struct counterexample *it,
                              struct illegal_step *earlier) {
    assert(run->scenario->system_count == 1);
    struct run_options options = blame_options(run);
    options.keep |= KEEP_LOGS;
    struct run *again = evaluation_begin(run->scenario, &options, &evaluation_of_rows);
    struct slot slot = {.run = run};
    deeds_follow(again->cluster, 0, number);
    run_advance(again, until, UINT64_MAX);
    slot.deeds = deeds_told(again->cluster, &slot.count);
    const struct told_deed *wrong = it->is_of_step ? find_proposal(&slot, it->node, it->at) : NULL;
    if (wrong != NULL && it->evidence.entry_count > 0 && tell_wrong_value(&slot, wrong, it)) {
        it->story.count = 0; /* the checker's facts say the same, without the values */
        find_false_report(&slot, wrong, earlier);
    } else {
        wrong = NULL;
    }
    add_lines(&slot, wrong, it);
    const struct phrase harm = tell_choices(&slot);
    run_free(again);
    return harm;
}
