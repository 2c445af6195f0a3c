#include "sim/report/design/fault_words.h"

#include "sim/analysis/requests.h"
#include "sim/machine/disk/long_boot.h"
#include "sim/report/design/link_words.h"
#include "sim/run/words/names.h"
#include "sim/scenario/places/regions.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

struct phrase node_words(const struct run *run, node_id node) {
    if (node >= run->scenario->node_count) {
        return phrase_of("the client");
    }
    const struct system_config *system = &run->scenario->systems[cluster_system_of(run->cluster, node)];
    if (system->nodes == 1 && !names_by_place(run->scenario, node)) {
        return phrase_of("%s", system->name);
    }
    return names_node(run->scenario, node);
}

/* NULL: the fault names anything but one region. */
static const char *region_of_fault(const struct scenario *scenario, const struct fault_config *fault, bool *is_zone) {
    const bool isolates = fault->kind == FAULT_PARTITION && fault->form == PARTITION_ISOLATE;
    const struct selector_group *group = isolates ? &fault->groups[0] : &fault->targets;
    if (group->count != 1 || group->members[0].kind != SELECT_REGION) {
        return NULL;
    }
    *is_zone = network_region_of(&scenario->network, group->members[0].index) != group->members[0].index;
    return region_place(&scenario->network, group->members[0].index);
}

/* Clients come last among the targets, and are not named. */
static struct phrase name_targets(const struct run *run, const struct fault_occurrence *occurrence, bool names_role,
                                  bool *is_one) {
    uint32_t count = 0;
    while (count < occurrence->target_count && occurrence->targets[count] < run->scenario->node_count) {
        count++;
    }
    bool is_zone = false;
    const char *region = region_of_fault(run->scenario, &run->scenario->faults[occurrence->fault], &is_zone);
    *is_one = count == 1 || region != NULL;
    if (region != NULL && count != 1) {
        return phrase_of("the %s %s", is_zone ? "zone" : "region", region);
    }
    if (count == 0 && occurrence->client_count > 0) {
        return phrase_of("clients");
    }
    if (count == 0) {
        return phrase_of(occurrence->target_count > 0 ? "the clients" : "some nodes");
    }
    const node_id first = occurrence->targets[0], last = occurrence->targets[count - 1];
    const uint32_t index = cluster_system_of(run->cluster, first);
    const struct system_config *system = &run->scenario->systems[index];
    if (count == 1) {
        bool is_leader = names_role && run->ended > 0 && leader_at(run, index, occurrence->start - 1) == first;
        if (is_leader) {
            return phrase_of("the leader %s", node_words(run, first).text);
        }
        const bool may_seem_a_region = region == NULL && names_by_place(run->scenario, first);
        return may_seem_a_region ? names_target(run->scenario, first) : node_words(run, first);
    }
    if (cluster_system_of(run->cluster, last) == index && (count == system->nodes || count > 2)) {
        return count == system->nodes
                   ? phrase_of("%s%s", fault_does(run, occurrence, HARM_CHANCE) ? "" : "all nodes of ", system->name)
                   : phrase_of("%u nodes of %s", count, system->name);
    }
    return count == 2 ? phrase_of("%s and %s", node_words(run, first).text, node_words(run, last).text)
                      : phrase_of("%u nodes", count);
}

static const char *pattern_of(const struct fault_config *fault, const struct fault_occurrence *occurrence,
                              bool is_state) {
    const struct fault_description *kind = &fault_kinds[fault->kind];
    assert(kind->event != NULL);
    if (fault->kind == FAULT_PARTITION && fault->form == PARTITION_ONE_WAY) {
        return occurrence->is_deaf ? "messages to {} get lost" : "messages from {} get lost";
    }
    if (fault->kind == FAULT_PARTITION &&
        (fault->form == PARTITION_RING || fault->form == PARTITION_BRIDGE || fault->form == PARTITION_LINKS)) {
        return "some nodes cannot reach each other";
    }
    return is_state && kind->state != NULL ? kind->state : kind->event;
}

static struct phrase words_of(const struct run *run, const struct fault_occurrence *occurrence, bool is_state) {
    const struct fault_config *fault = &run->scenario->faults[occurrence->fault];
    bool is_one;
    if (links_are_partial(run, occurrence)) {
        enum { HEADLINE_BYTES = 56 };
        const struct phrase links = link_words(run, occurrence, HEADLINE_BYTES, &is_one);
        return phrase_fill("{} {is|are} cut", links.text, is_one, "");
    }
    const struct phrase targets =
        name_targets(run, occurrence, !is_state && !fault_does(run, occurrence, HARM_CHANCE), &is_one);
    return phrase_fill(pattern_of(fault, occurrence, is_state), targets.text, is_one,
                       fault->loss > 0        ? "get lost"
                       : fault->duplicate > 0 ? "come twice"
                                              : "come late");
}

struct phrase fault_event_words(const struct run *run, const struct fault_occurrence *occurrence) {
    return words_of(run, occurrence, false);
}

struct phrase fault_state_words(const struct run *run, const struct fault_occurrence *occurrence) {
    return words_of(run, occurrence, true);
}

/* Whether a restart has taken the node out of this fault before that time. */
static bool is_restarted(const struct run *run, const struct fault_occurrence *down, node_id node, sim_time before) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (run->scenario->faults[it->fault].kind == FAULT_RESTART && it->nodes > 0 && it > down &&
            it->start < before && fault_hits_node(it, node)) {
            return true;
        }
    }
    return false;
}

/* Whether a fault does this harm right after that time, to the node, or with NODE_NONE to any. */
static bool harm_goes_on(const struct run *run, uint32_t harm, node_id node, sim_time at) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start <= at && at < it->end && fault_does(run, it, harm) &&
            (node == NODE_NONE || fault_hits_node(it, node)) &&
            !(harm == HARM_DOWN && is_restarted(run, it, node, at + 1))) {
            return true;
        }
    }
    return false;
}

static bool never_starts(const struct run *run, node_id node, sim_time began) {
    uint32_t count;
    struct long_boot *boots = cluster_long_boots(run->cluster, &count);
    bool is_found = false;
    for (uint32_t i = 0; i < count; i++) {
        is_found = is_found || (boots[i].node == node && boots[i].began == began && boots[i].ended == SIM_NEVER);
    }
    free(boots);
    return is_found;
}

enum node_fate {
    NODE_IS_BACK,
    NODE_RESUMES,
    NODE_STARTS,
    NODE_WAS_BACK,
    NODE_STAYS_DOWN,
    NODE_STAYS_PAUSED,
    NODE_FATES
};

static enum node_fate fate_at_end(const struct run *run, const struct fault_occurrence *ended, node_id node) {
    if (harm_goes_on(run, HARM_DOWN, node, ended->end)) {
        return NODE_STAYS_DOWN;
    }
    if (harm_goes_on(run, HARM_PAUSE, node, ended->end)) {
        return NODE_STAYS_PAUSED;
    }
    if (!fault_does(run, ended, HARM_DOWN)) {
        return NODE_RESUMES;
    }
    if (is_restarted(run, ended, node, ended->end)) {
        return NODE_WAS_BACK;
    }
    return never_starts(run, node, ended->end) ? NODE_STARTS : NODE_IS_BACK;
}

/* "store/1 is back; a fault ends, but another keeps store/2 down" */
static struct phrase return_words(const struct run *run, const struct fault_occurrence *ended) {
    static const char *const patterns[NODE_FATES] = {[NODE_IS_BACK] = "{} {is|are} back",
                                                     [NODE_RESUMES] = "{} {resumes|resume}",
                                                     [NODE_STARTS] = "{} {begins|begin} to start",
                                                     [NODE_WAS_BACK] =
                                                         "a fault ends, but {} {was|were} restarted earlier",
                                                     [NODE_STAYS_DOWN] = "a fault ends, but another keeps {} down",
                                                     [NODE_STAYS_PAUSED] = "a fault ends, but another keeps {} paused"};
    uint32_t counts[NODE_FATES] = {0}, nodes = 0;
    node_id firsts[NODE_FATES] = {0};
    enum node_fate fate = fault_does(run, ended, HARM_DOWN) ? NODE_IS_BACK : NODE_RESUMES;
    for (; nodes < ended->target_count && ended->targets[nodes] < run->scenario->node_count; nodes++) {
        fate = fate_at_end(run, ended, ended->targets[nodes]);
        firsts[fate] = counts[fate]++ == 0 ? ended->targets[nodes] : firsts[fate];
    }
    if (counts[fate] == nodes) {
        bool is_one;
        const struct phrase targets = name_targets(run, ended, false, &is_one);
        return phrase_fill(patterns[fate], targets.text, is_one, "");
    }
    struct phrase words = {""};
    for (int i = 0; i < NODE_FATES; i++) {
        const struct phrase who = counts[i] == 1 ? node_words(run, firsts[i]) : phrase_of("%u nodes", counts[i]);
        if (counts[i] > 0) {
            words = phrase_of("%s%s%s", words.text, words.text[0] != '\0' ? "; " : "",
                              phrase_fill(patterns[i], who.text, counts[i] == 1, "").text);
        }
    }
    return words;
}

struct phrase fault_end_words(const struct run *run, const struct fault_occurrence *occurrence) {
    if (fault_does(run, occurrence, HARM_DOWN | HARM_PAUSE)) {
        return return_words(run, occurrence);
    }
    if (fault_does(run, occurrence, HARM_PARTITION)) {
        const bool is_last = !harm_goes_on(run, HARM_PARTITION, NODE_NONE, occurrence->end);
        return phrase_of("%s heals", is_last ? "the partition" : "one of the partitions");
    }
    return phrase_of("the fault ends (%s)", fault_state_words(run, occurrence).text);
}

static bool is_only(const struct selector_group *group, enum selector_kind kind) {
    for (uint32_t i = 0; i < group->count; i++) {
        if (group->members[i].kind != kind) {
            return false;
        }
    }
    return group->count > 0;
}

uint32_t fault_spared_messages(const struct fault_config *fault) {
    uint32_t spared = 0;
    if (fault->kind != FAULT_DEGRADE) {
        return 0;
    }
    const bool is_from_all = is_only(&fault->targets, SELECT_ALL), is_to_all = is_only(&fault->to, SELECT_ALL);
    if (is_from_all && (is_to_all || is_only(&fault->to, SELECT_REGION))) {
        spared |= SPARES_FROM_CLIENTS;
    }
    if (is_to_all && (is_from_all || is_only(&fault->targets, SELECT_REGION))) {
        spared |= SPARES_TO_CLIENTS;
    }
    return spared;
}
