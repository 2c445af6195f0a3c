#include "sim/run/setting.h"

#include "sim/check/checks.h"
#include "sim/machine/operation.h"
#include "sim/measure/metric_name.h"
#include "sim/run/checks/assumptions.h"
#include "sim/scenario/places/regions.h"

#include <math.h>
#include <string.h>

enum access access_of(enum operation_kind kind) {
    return operation_kinds[kind].reads ? ACCESS_READ : ACCESS_WRITE;
}

double access_share(const struct workload_config *workload, enum access access) {
    double share = 0;
    for (int kind = 0; kind < OPERATION_COUNT; kind++) {
        share += access_of((enum operation_kind)kind) == access ? workload->mix[kind] : 0;
    }
    return share;
}

/* ---- Regions ---- */

static uint32_t find_column(const struct choice_setting *setting, const char *name, bool is_foreign) {
    uint32_t at = 0;
    while (at < setting->region_count &&
           (setting->regions[at].is_foreign != is_foreign || strcmp(setting->regions[at].name.text, name) != 0)) {
        at++;
    }
    return at;
}

static uint32_t find_region(const struct choice_setting *setting, const char *name) {
    return find_column(setting, name, false);
}

/* The designs of one file share their clients, although the clients' city may mean another cloud's region in each. */
static uint32_t find_place(const struct choice_setting *setting, const struct scenario *scenario, uint32_t region) {
    const uint32_t named = find_region(setting, phrase_of("%s", scenario->network.regions[region]).text);
    if (named < setting->region_count || scenario->designs.count < 2) {
        return named;
    }
    const struct phrase place = phrase_of("%s", region_place(&scenario->network, region));
    uint32_t at = 0;
    while (at < setting->region_count && strcmp(setting->regions[at].place.text, place.text) != 0) {
        at++;
    }
    return at;
}

uint32_t choice_region_index(const struct choice_setting *setting, const struct scenario *scenario, uint32_t region) {
    const uint32_t at = region != CONFIG_NO_REGION ? find_place(setting, scenario, region) : setting->region_count;
    return at < setting->region_count ? at : find_region(setting, "");
}

uint32_t choice_foreign_index(const struct choice_setting *setting, const struct scenario *scenario, uint32_t region) {
    return choice_foreign_column(setting, choice_region_index(setting, scenario, region));
}

uint32_t choice_foreign_column(const struct choice_setting *setting, uint32_t own) {
    uint32_t at = own < setting->region_count ? find_column(setting, setting->regions[own].name.text, true) : own;
    if (at == setting->region_count) {
        at = find_column(setting, "", true);
    }
    return at < setting->region_count ? at : own;
}

uint32_t choice_count_homes(const struct choice_setting *setting) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < setting->region_count; i++) {
        count += !setting->regions[i].is_foreign;
    }
    return count;
}

const char *choice_place_noun(const struct choice_setting *setting) {
    uint32_t zones = 0, regions = 0;
    for (const struct choice_region *it = setting->regions; it < setting->regions + setting->region_count; it++) {
        if (!it->is_foreign && it->name.text[0] != '\0') {
            zones += it->is_zone;
            regions += !it->is_zone;
        }
    }
    if (zones == 0) {
        return "region";
    }
    return regions == 0 ? "zone" : "place";
}

struct phrase choice_places(const struct choice_setting *setting, uint32_t columns) {
    enum { MOST_NAMED = 4 };
    columns &= (1u << setting->region_count) - 1;
    uint32_t left = (uint32_t)__builtin_popcount(columns);
    struct phrase list = {""};
    if (left > MOST_NAMED) {
        return phrase_of("%u %ss", left, choice_place_noun(setting));
    }
    for (uint32_t column = 0; column < setting->region_count; column++) {
        if ((columns >> column & 1) != 0) {
            const char *joint = --left == 0 ? " and " : ", ";
            list =
                phrase_of("%s%s%s", list.text, list.text[0] != '\0' ? joint : "", setting->regions[column].place.text);
        }
    }
    return list;
}

struct phrase choice_in_places(const struct choice_setting *setting, uint32_t columns) {
    const uint32_t all = (1u << setting->region_count) - 1;
    return (columns & all) == all ? (struct phrase){""} : phrase_of(" in %s", choice_places(setting, columns).text);
}

uint32_t region_clients(const struct scenario *scenario, uint32_t region) {
    uint32_t count = 0;
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        for (uint32_t i = 0; it->client_regions != NULL && i < it->clients; i++) {
            count += it->client_regions[i] == region;
        }
    }
    return count;
}

static struct choice_region *add_region(struct choice_setting *setting, const struct scenario *scenario,
                                        uint32_t region) {
    const struct network_config *network = &scenario->network;
    struct choice_region added = {.place = phrase_of("other places")};
    if (region != CONFIG_NO_REGION) {
        const uint32_t known = find_place(setting, scenario, region);
        if (known < setting->region_count) {
            return &setting->regions[known];
        }
        if (known < CHOICE_MOST_REGIONS - 1) { /* the last one is kept for all others */
            added = (struct choice_region){.name = phrase_of("%s", network->regions[region]),
                                           .place = phrase_of("%s", region_place(network, region)),
                                           .is_zone = network_region_of(network, region) != region};
        }
    }
    const uint32_t at = find_region(setting, added.name.text);
    if (at == setting->region_count) {
        setting->regions[setting->region_count++] = added;
    }
    return &setting->regions[at];
}

static void add_clients(struct choice_setting *setting, const struct scenario *scenario,
                        const struct workload_config *workload) {
    const uint32_t *regions = workload->client_regions;
    struct choice_region *region = NULL;
    for (uint32_t i = 0; i < workload->clients; i++) {
        if (i == 0 || (regions != NULL && regions[i] != regions[i - 1])) {
            region = add_region(setting, scenario, regions != NULL ? regions[i] : CONFIG_NO_REGION);
        }
        region->clients += setting->scenario_count == 0;
    }
}

/* With too many regions for two columns each, the requests for foreign keys share one. */
static void add_foreign_columns(struct choice_setting *setting) {
    const uint32_t homes = setting->region_count;
    if (choice_count_homes(setting) < homes || homes >= CHOICE_MOST_REGIONS - 1) {
        return;
    }
    if (2 * homes >= CHOICE_MOST_REGIONS) {
        setting->regions[setting->region_count++] =
            (struct choice_region){.place = phrase_of("others' keys"), .is_foreign = true};
        return;
    }
    for (uint32_t i = 0; i < homes; i++) {
        setting->regions[setting->region_count++] =
            (struct choice_region){.name = setting->regions[i].name,
                                   .place = phrase_of("%s (others' keys)", setting->regions[i].place.text),
                                   .is_foreign = true};
    }
}

/* ---- The load ---- */

/* The name of the workload's only kind of operation with this access; NULL: it has several, or none. */
static const char *find_only_operation(const struct workload_config *workload, enum access access) {
    const char *name = NULL;
    for (enum operation_kind kind = 0; kind < OPERATION_COUNT; kind++) {
        if (workload->mix[kind] > 0 && access_of(kind) == access && !operation_kinds[kind].is_of_consumer) {
            if (name != NULL) {
                return NULL;
            }
            name = operation_name(kind);
        }
    }
    return name;
}

static void add_nouns(struct choice_setting *setting, const struct workload_config *workload) {
    static const char *const plain[ACCESS_COUNT] = {"read", "write"}, *const of_feeds[ACCESS_COUNT] = {"load", "post"};
    const enum operation_family family = workload_kinds[workload->kind].family;
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        const char *noun = family == FAMILY_FEEDS ? of_feeds[access] : plain[access];
        bool occurs = access_share(workload, access) > 0;
        if (family == FAMILY_REQUESTS || family == FAMILY_TRANSACTIONS) {
            const enum operation_kind kind = family == FAMILY_REQUESTS ? OP_REQUEST : OP_TRANSACTION;
            noun = operation_name(kind);
            occurs = access == access_of(kind);
        } else if (family != FAMILY_FEEDS && family != FAMILY_REGISTERS &&
                   find_only_operation(workload, access) != NULL) {
            const char *name = find_only_operation(workload, access);
            noun = phrase_ends_with(name, "s") ? noun : name; /* "elements" names no single request */
        }
        const char *before = setting->nouns[access].text;
        if (occurs) {
            setting->nouns[access] =
                phrase_of("%s", before[0] == '\0' || strcmp(before, noun) == 0 ? noun : plain[access]);
        }
    }
}

static struct phrase load_words(const struct choice_setting *setting, const struct scenario *scenario) {
    double rate = 0, reads = 0, foreign = 0;
    bool varies = false;
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        varies = varies || scenario->phases[i].rate != 1;
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        if (workload->arrivals != ARRIVALS_POISSON && workload->arrivals != ARRIVALS_UNIFORM) {
            return phrase_of("%s", workload->arrivals == ARRIVALS_CLOSED
                                       ? "each client waits for its reply"
                                       : "requests at the times that the scenario lists");
        }
        varies = varies || workload->ramp_count > 0;
        rate += workload->rate;
        foreign += workload->rate * workload->keys.foreign;
        reads += workload->rate * access_share(workload, ACCESS_READ);
    }
    const struct phrase amount = phrase_of("%s request%s a second%s", phrase_count(rate).text, rate == 1 ? "" : "s",
                                           varies ? " (varying over time)" : "");
    if (reads <= 0 || setting->nouns[ACCESS_READ].text[0] == '\0') {
        return amount;
    }
    const char *noun = setting->nouns[ACCESS_READ].text;
    const struct phrase words = phrase_of("%s, %s %s%ss", amount.text, phrase_share(reads / rate).text,
                                          strcmp(noun, operation_name(OP_LOAD)) == 0 ? "page " : "", noun);
    if (foreign <= 0) {
        return words;
    }
    return phrase_of("%s, %s for keys that belong to another region", words.text, phrase_share(foreign / rate).text);
}

/* ---- The fault ---- */

const struct fault_config *choice_fault(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == FAULT_PARTITION) {
            return &scenario->faults[i];
        }
    }
    return scenario->fault_count > 0 ? &scenario->faults[0] : NULL;
}

/* What a partition cuts off from all the rest, or what another fault hits. It may have no members. */
static struct selector_group victims_of(const struct fault_config *fault) {
    if (fault->kind != FAULT_PARTITION) {
        return fault_harms(fault->kind, HARM_DOWN) ? fault->targets : (struct selector_group){0};
    }
    if (fault->form == PARTITION_GROUPS && fault->group_count == 2) {
        return fault->groups[fault->groups[1].count <= fault->groups[0].count];
    }
    return fault->form == PARTITION_ISOLATE ? fault->groups[0] : (struct selector_group){0};
}

bool choice_cuts_off(const struct scenario *scenario, uint32_t region) {
    const struct fault_config *fault = choice_fault(scenario);
    if (fault == NULL || fault->kind != FAULT_PARTITION) {
        return false;
    }
    const struct selector_group victims = victims_of(fault);
    for (uint32_t i = 0; i < victims.count; i++) {
        if (victims.members[i].kind == SELECT_REGION && victims.members[i].index == region) {
            return true;
        }
    }
    return false;
}

static struct phrase fault_words(const struct scenario *scenario, const struct fault_config *fault) {
    const struct selector_group victims = victims_of(fault);
    struct phrase names = {""};
    uint32_t named = 0;
    for (; named < victims.count; named++) {
        const struct selector *victim = &victims.members[named];
        if (victim->kind != SELECT_REGION && victim->kind != SELECT_LEADER) {
            break;
        }
        names =
            phrase_of("%s%s%s", names.text, named > 0 ? " and " : "",
                      victim->kind == SELECT_LEADER ? "the leader" : region_place(&scenario->network, victim->index));
    }
    if (named == 0 || named < victims.count) {
        return phrase_of("the fault \"%s\" lasts", fault->name);
    }
    return phrase_of("%s %s %s", names.text, named == 1 ? "is" : "are",
                     fault->kind == FAULT_PARTITION ? "cut off" : "down");
}

static void mark_cut_off(struct choice_setting *setting, const struct scenario *scenario,
                         const struct fault_config *fault) {
    const struct selector_group victims = victims_of(fault);
    setting->fault_there = phrase_of("%s %s", victims.count == 1 ? "it is" : "they are",
                                     fault->kind == FAULT_PARTITION ? "cut off" : "down");
    for (uint32_t i = 0; i < victims.count; i++) {
        if (victims.members[i].kind == SELECT_REGION) {
            const uint32_t column = find_place(setting, scenario, victims.members[i].index);
            for (uint32_t at = 0; at < setting->region_count && column < setting->region_count; at++) {
                setting->regions[at].is_cut_off |=
                    strcmp(setting->regions[at].name.text, setting->regions[column].name.text) == 0;
            }
        }
    }
}

static void add_fault(struct choice_setting *setting, const struct scenario *scenario) {
    const struct fault_config *fault = choice_fault(scenario);
    const struct phrase words = fault != NULL ? fault_words(scenario, fault) : (struct phrase){""};
    const bool has_length = fault != NULL && fault->length != SIM_NEVER && !fault_is_random(fault);
    const double length_s = has_length ? (double)fault->length / 1e9 : 0;
    setting->fault_s = setting->scenario_count == 0 || setting->fault_s == length_s ? length_s : 0;
    if (setting->scenario_count > 0 && strcmp(setting->fault.text, words.text) != 0) {
        setting->fault = phrase_of("each design's own fault lasts");
        for (uint32_t i = 0; i < setting->region_count; i++) {
            setting->regions[i].is_cut_off = false;
        }
    } else if (fault != NULL) {
        setting->fault = words;
        mark_cut_off(setting, scenario, fault);
    }
}

void choice_setting_add(struct choice_setting *setting, const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        add_clients(setting, scenario, &scenario->workloads[i]);
        add_nouns(setting, &scenario->workloads[i]);
    }
    double all = 0, foreign = 0, reads = 0;
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        const double weight = it->rate > 0 ? it->rate : it->clients; /* a closed load has no rate */
        all += weight;
        foreign += weight * it->keys.foreign;
        reads += weight * access_share(it, ACCESS_READ);
    }
    if (all > 0) {
        setting->read_share += (reads / all - setting->read_share) / (setting->scenario_count + 1);
    }
    if (foreign > 0) {
        setting->foreign_share = foreign / all;
        add_foreign_columns(setting);
    }
    const struct phrase load = load_words(setting, scenario);
    setting->load =
        setting->scenario_count == 0 || strcmp(load.text, setting->load.text) == 0 ? load : (struct phrase){""};
    add_fault(setting, scenario);
    setting->scenario_count++;
}

bool choice_meets_conditions(const struct scenario *scenario, const char *check) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (assumption_broken_by(scenario, check_find(check), scenario->workloads[i].target) != ASSUMES_NOTHING) {
            return false;
        }
    }
    return true;
}

bool goal_limits_latency(const struct expectation *goal) {
    return goal->kind == EXPECT_METRIC && goal->has_high && metric_has_word(goal->subject, METRIC_LATENCY);
}

bool goals_limit_latency(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (goal_limits_latency(&scenario->expectations[i])) {
            return true;
        }
    }
    return false;
}

/* The table has medians and p99s. A limit of a higher percentile also limits the next lower of these. */
static void add_latency_goal(struct latency_goals *goals, const struct scenario *scenario,
                             const struct expectation *goal) {
    static const uint64_t kinds[ACCESS_COUNT] = {METRIC_READ, METRIC_WRITE};
    const struct metric_name name = metric_name_of(goal->subject);
    const bool is_tail = (name.last & (METRIC_P99 | METRIC_P999 | METRIC_MAX)) != 0;
    if (goal->until != 0 || (goal->window != NULL && !text_has_word("all normal connected", goal->window)) ||
        (name.owner_length > 0 && scenario->workload_count > 1) ||
        (!is_tail && (name.last & (METRIC_P50 | METRIC_P90)) == 0)) {
        return;
    }
    uint32_t operation = OPERATION_COUNT;
    metric_find(name.own, &operation);
    for (int access = 0; access < ACCESS_COUNT; access++) {
        double *limit_s = is_tail ? &goals->p99_s[access] : &goals->median_s[access];
        if (name.first == kinds[access] || name.first == METRIC_LATENCY ||
            (operation == OP_REQUEST && access == (int)access_of(OP_REQUEST))) {
            *limit_s = *limit_s > 0 ? fmin(*limit_s, goal->high) : goal->high;
        }
    }
}

struct latency_goals latency_goals_of(const struct scenario *scenario) {
    const struct scenario *owner = scenario->goals_from != NULL ? scenario->goals_from : scenario;
    struct latency_goals goals = {{0}, {0}};
    for (uint32_t i = 0; i < owner->expectation_count; i++) {
        const struct expectation *it = &owner->expectations[i];
        if (goal_limits_latency(it) && it->clients == NULL && it->keys == NULL) { /* they are limits of all cells */
            add_latency_goal(&goals, owner, it);
        }
    }
    return goals;
}
