#include "sim/report/period_words.h"

#include "sim/report/design/fault_words.h"
#include "sim/run/words/names.h"
#include "sim/scenario/places/regions.h"

#include <assert.h>
#include <string.h>

static struct phrase place_of_node(const struct scenario *scenario, node_id node) {
    const struct system_config *system = scenario_system_of(scenario, node);
    const uint32_t place = system->regions != NULL ? system->regions[node - system->first_node] : CONFIG_NO_REGION;
    if (place == CONFIG_NO_REGION) {
        return names_target(scenario, node);
    }
    return phrase_of("a node in %s", region_place(&scenario->network, place));
}

/* "": the selector has no short name. */
static struct phrase selector_name(const struct scenario *scenario, const struct selector *selector, bool by_places,
                                   bool *is_one) {
    *is_one = selector->kind != SELECT_FOLLOWERS && selector->kind != SELECT_ALL;
    switch (selector->kind) {
    case SELECT_REGION:
        return phrase_of("%s", region_place(&scenario->network, selector->index));
    case SELECT_NODE:
        return by_places ? place_of_node(scenario, selector->index) : names_target(scenario, selector->index);
    case SELECT_SYSTEM:
        return phrase_of("%s", scenario->systems[selector->index].name);
    case SELECT_LEADER:
        return phrase_of("the leader");
    case SELECT_FOLLOWERS:
        *is_one = selector->index == 1;
        return phrase_of("%s", *is_one ? "a follower" : "the followers");
    case SELECT_MINORITY:
        return phrase_of("a minority");
    case SELECT_MAJORITY:
        return phrase_of("a majority");
    case SELECT_ALL:
        return phrase_of("all nodes");
    default:
        return (struct phrase){""};
    }
}

/* Beside another group, "all" stands for the rest, which is the larger side. */
static uint32_t weigh_group(const struct selector_group *group) {
    for (uint32_t i = 0; i < group->count; i++) {
        if (group->members[i].kind == SELECT_ALL) {
            return UINT32_MAX;
        }
    }
    return group->count;
}

/* What a partition cuts off from all the rest, or what another fault hits. It may have no members. */
static struct selector_group victims_of(const struct fault_config *fault) {
    if (fault->kind != FAULT_PARTITION) {
        return fault_kinds[fault->kind].acts_on == FAULT_ON_LINKS ? (struct selector_group){0} : fault->targets;
    }
    if (fault->form == PARTITION_GROUPS && fault->group_count == 2) {
        return fault->groups[weigh_group(&fault->groups[1]) <= weigh_group(&fault->groups[0])];
    }
    return fault->form == PARTITION_ISOLATE ? fault->groups[0] : (struct selector_group){0};
}

static bool names_region(const struct selector_group *group, uint32_t region) {
    for (uint32_t i = 0; i < group->count; i++) {
        if (group->members[i].kind != SELECT_REGION || group->members[i].index == region) {
            return true; /* another kind of selector may cover it */
        }
    }
    return false;
}

/* " from Virginia", if a partition of two groups of regions leaves a region that reaches both; otherwise "". */
static struct phrase other_side_words(const struct scenario *scenario, const struct fault_config *fault) {
    const struct network_config *network = &scenario->network;
    if (fault->kind != FAULT_PARTITION || fault->form != PARTITION_GROUPS || fault->group_count != 2) {
        return (struct phrase){""};
    }
    bool has_bridge = false;
    for (uint32_t place = 0; place < network->region_count; place++) {
        const uint32_t region = network_region_of(network, place);
        bool is_named = false;
        for (uint32_t other = 0; other < network->region_count; other++) {
            is_named = is_named || (network_region_of(network, other) == region &&
                                    (names_region(&fault->groups[0], other) || names_region(&fault->groups[1], other)));
        }
        has_bridge = has_bridge || !is_named;
    }
    const struct selector_group *others = &fault->groups[fault->groups[1].count > fault->groups[0].count];
    if (!has_bridge) {
        return (struct phrase){""};
    }
    return others->count == 1 ? phrase_of(" from %s", region_place(network, others->members[0].index))
                              : phrase_of(" from %u regions", others->count);
}

/* "Tokyo is cut off"; the fault's name if its targets have none. */
static struct phrase fault_words(const struct scenario *scenario, const struct fault_config *fault, bool by_places) {
    enum { MOST_NAMED = 3 };
    const struct fault_description *kind = &fault_kinds[fault->kind];
    const struct selector_group victims = victims_of(fault);
    struct phrase names = {""};
    bool is_one = false, has_names = victims.count > 0 && victims.count <= MOST_NAMED;
    for (uint32_t i = 0; i < victims.count && has_names; i++) {
        const struct phrase name = selector_name(scenario, &victims.members[i], by_places, &is_one);
        names = phrase_of("%s%s%s", names.text, i > 0 ? " and " : "", name.text);
        has_names = name.text[0] != '\0';
    }
    if (fault_spared_messages(fault) == (SPARES_FROM_CLIENTS | SPARES_TO_CLIENTS)) {
        return phrase_of("\"%s\" %s messages between nodes", fault->name,
                         fault->loss > 0 ? "loses some" : "disturbs the");
    }
    if (!has_names) {
        return phrase_of("the fault \"%s\" %s", fault->name, periods_takes_no_time(fault) ? "strikes" : "lasts");
    }
    const bool is_event = kind->state == NULL || periods_takes_no_time(fault) || periods_outlasts(fault);
    const char *pattern = is_event ? kind->event : kind->state;
    return phrase_of("%s%s", phrase_fill(pattern, names.text, is_one && victims.count == 1, "").text,
                     other_side_words(scenario, fault).text);
}

static bool has_fixed_time(const struct fault_config *fault) {
    return (fault->schedule == FAULT_ONCE || fault->count == 1) && !fault_is_random(fault) &&
           !periods_waits_for_trigger(fault);
}

/* Only faults that are sure to overlap are joined by a plain "and". */
static struct phrase pair_words(const struct scenario *scenario, const struct fault_config *one,
                                const struct fault_config *other, bool by_places) {
    const struct fault_config *first = other->at < one->at ? other : one, *second = first == one ? other : one;
    const bool is_constant = has_fixed_time(first) && periods_latest_end(scenario, first) >= scenario->duration;
    const char *joint = " and ";
    if (first->at < second->at && periods_latest_end(scenario, first) <= second->at) {
        joint = ", and then ";
    } else if (!is_constant && (!has_fixed_time(first) || !has_fixed_time(second))) {
        joint = " or ";
    }
    return phrase_of("%s%s%s", fault_words(scenario, first, by_places).text, joint,
                     fault_words(scenario, second, by_places).text);
}

static struct phrase phase_name(const struct scenario *scenario, const struct fault_period *period) {
    const struct phase_config *first = periods_phase_after(scenario, period->from - 1);
    assert(first != NULL);
    const bool has_more = periods_time_of_phase(scenario, first).until < period->until;
    return phrase_of("the phase \"%s\"%s", first->name, has_more ? " and later ones" : "");
}

static struct period_words describe_phase(const struct scenario *scenario, const struct fault_period *period) {
    return (struct period_words){.during = phrase_of("during %s", phase_name(scenario, period).text),
                                 .span = phrase_span(period->from, period->until),
                                 .from_s = (double)period->from / 1e9,
                                 .length_s = (double)(period->until - period->from) / 1e9,
                                 .is_phase = true};
}

static struct period_words describe(const struct scenario *scenario, const struct fault_periods *periods,
                                    uint32_t index, bool by_places) {
    enum { MOST_NAMED = 2 };
    const struct fault_period *period = &periods->items[index];
    if (index >= periods->count) {
        return describe_phase(scenario, period);
    }
    struct phrase words = {""};
    const struct fault_config *named = NULL;
    uint32_t count = 0, fault_count = 0; /* of different descriptions, and of all */
    sim_time late = 0;
    bool repeats = false, erases = false, lies = false, crashes = false, spares = false;
    bool is_exact = true; /* all its faults last from its start to its end */
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        if (!periods_is_part_of(scenario, periods, index, it)) {
            continue;
        }
        const struct phrase own = fault_words(scenario, it, by_places);
        fault_count++;
        is_exact = is_exact && !fault_is_random(it);
        if (strstr(words.text, own.text) == NULL && count++ < MOST_NAMED) {
            words = named != NULL ? pair_words(scenario, named, it, by_places) : own;
            named = it;
        }
        if (it->at > late && periods_is_late(scenario, it)) {
            late = it->at;
        }
        repeats = repeats || (it->schedule != FAULT_ONCE && it->count != 1);
        is_exact = is_exact && it->jitter == 0 && !periods_waits_for_trigger(it) && it->at == period->from &&
                   periods_latest_end(scenario, it) >= period->until - 1;
        erases = erases || it->kind == FAULT_LOSE_DISK || it->kind == FAULT_CORRUPT_DISK || it->kind == FAULT_REPLACE;
        spares = spares || fault_spared_messages(it) != 0;
        lies = lies || it->kind == FAULT_LYING_SYNC;
        crashes = crashes || it->kind == FAULT_CRASH || it->kind == FAULT_TORN_WRITE;
    }
    const sim_time length_us = (period->until - period->from) / SIM_MICROSECOND; /* an instant has added 1 ns */
    const bool is_instant = period->until - period->from == 1;
    const bool is_sequel = count == 1 && named != NULL && periods_outlasts(named);
    struct phrase more = {""};
    if (count > MOST_NAMED) {
        more = phrase_of(", with %u more", count - MOST_NAMED);
    } else if (count == 1 && fault_count > 1) {
        more = phrase_of(", %u times", fault_count);
    }
    const struct phrase during = phrase_of("%s %s%s%s", is_instant || is_sequel ? "when" : "while", words.text,
                                           more.text, repeats ? ", repeatedly" : "");
    const bool has_span = is_exact && !is_instant && !is_sequel && !repeats, ends = period->until < scenario->duration;
    struct phrase span = during;
    if (has_span && ends) {
        span = phrase_span(period->from, period->until);
    } else if (has_span) {
        span = phrase_of("from %s on", phrase_clock(period->from).text);
    }
    return (struct period_words){.during = during,
                                 .span = span,
                                 .from_s = (double)period->from / 1e9,
                                 .length_s = has_span && ends ? (double)length_us / 1e6 : 0,
                                 .late_s = (double)late / 1e9,
                                 .has_stretches = periods_has_stretches(scenario, periods, index),
                                 .harms_disks = erases || (lies && crashes),
                                 .spares_clients = spares};
}

struct period_words periods_describe(const struct scenario *scenario, const struct fault_periods *periods,
                                     uint32_t index) {
    return describe(scenario, periods, index, false);
}

struct phrase periods_during_by_places(const struct scenario *scenario, const struct fault_periods *periods,
                                       uint32_t index) {
    return describe(scenario, periods, index, true).during;
}

bool period_shows_worst(const struct period_words *words) {
    return words->has_stretches && strcmp(words->span.text, words->during.text) == 0;
}

struct phrase periods_after_words(const struct scenario *scenario, const struct fault_periods *periods, uint32_t index,
                                  sim_time at) {
    if (index >= periods->count) {
        return phrase_of("after %s", phase_name(scenario, &periods->items[index]).text);
    }
    sim_time last = periods->items[index].from;
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        if (periods_index(scenario, periods, it) != index || it->kind == FAULT_RESTART) {
            continue;
        }
        if (!has_fixed_time(it)) {
            return periods_describe(scenario, periods, index).during;
        }
        if (it->at <= at && it->at > last) {
            last = it->at;
        }
    }
    return phrase_of("after the fault at %s", phrase_clock(last).text);
}
