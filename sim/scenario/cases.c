#include "sim/scenario/cases.h"

#include "sim/base/memory.h"
#include "sim/format/json.h"
#include "sim/measure/clients/loss.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/loss_case.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- What a scenario has ---- */

const char *cases_named_by(const char *setting) {
    const size_t length = strlen(CASE_SETTING);
    return strncmp(setting, CASE_SETTING, length) == 0 ? setting + length : NULL;
}

const char *cases_chosen(const char *const *sets, uint32_t count) {
    const char *name = NULL;
    for (uint32_t i = count; i > 0 && name == NULL; i--) {
        name = cases_named_by(sets[i - 1]);
    }
    return name;
}

bool cases_are_needed(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].needs_case) {
            return true;
        }
    }
    return false;
}

static bool is_of_healthy_run(const struct expectation *it) {
    return it->kind == EXPECT_STAY || (it->kind == EXPECT_METRIC && text_is_same(it->subject, METRIC_MONTHLY_COST));
}

bool cases_has_requirements(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].needs_case || is_of_healthy_run(&scenario->expectations[i])) {
            return true;
        }
    }
    return false;
}

bool cases_has_varying_load(const struct scenario *scenario) {
    bool has = false;
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        has = has || scenario->phases[i].rate != 1;
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        has = has || scenario->workloads[i].ramp_count > 0;
    }
    return has;
}

bool cases_has_experiment(const struct scenario *scenario) {
    return scenario->fault_count + scenario->phase_count > 0 || cases_has_varying_load(scenario);
}

static bool is_always_meant(const struct expectation *it) {
    const bool has_window = it->window != NULL ? !text_has_word("all normal connected", it->window) : it->until != 0;
    return !has_window && !it->is_effect && !it->is_violated && !it->is_for_own_faults && it->seed_last == 0;
}

bool cases_bounds_service(const struct expectation *it) {
    return it->kind == EXPECT_METRIC && is_always_meant(it) && !metric_is_cost(it->subject) &&
           !text_has_word(METRIC_RTO " " METRIC_RPO, it->subject);
}

bool cases_keep_check(const char *check) {
    return text_has_word("linearizable read-your-writes monotonic-reads monotonic-writes writes-follow-reads", check);
}

/* ---- The list ---- */

struct case_list {
    struct scenario_case *items;
    uint32_t count, capacity;
};

static void add_case(struct case_list *list, struct scenario_case added, const char *prefix, const char *name,
                     const char *suffix) {
    snprintf(added.name, sizeof added.name, "%s%s%s", prefix, name, suffix);
    for (uint32_t i = 0; i < list->count; i++) {
        if (text_is_same(list->items[i].name, added.name)) {
            return;
        }
    }
    list->items = memory_reserve(list->items, list->count, &list->capacity, sizeof *list->items);
    list->items[list->count++] = added;
}

static void add_loss(const struct scenario *scenario, uint32_t requirement, uint32_t lost, struct case_list *list) {
    const enum loss_unit unit = scenario->expectations[requirement].unit;
    const struct scenario_case loss = {.kind = CASE_LOSS, .requirement = requirement, .lost = lost};
    char name[CASE_NAME_BYTES];
    if (unit == LOSS_OF_NODE) {
        loss_case_name_node(scenario, scenario->servers[lost].nodes[0], name);
    }
    /* The nodes of a region that are in none of its zones count as one zone. */
    const bool lacks_zone = unit == LOSS_OF_ZONE && network_region_of(&scenario->network, lost) == lost;
    add_case(list, loss, CASE_LOSS_PREFIX, unit == LOSS_OF_NODE ? name : scenario->network.regions[lost],
             lacks_zone ? "-zone" : "");
}

static void add_losses(const struct scenario *scenario, uint32_t requirement, struct case_list *list) {
    const struct expectation *survive = &scenario->expectations[requirement];
    const struct network_config *network = &scenario->network;
    for (uint32_t i = 0; i < scenario->server_count; i++) {
        const uint32_t zone = scenario->servers[i].zone;
        add_loss(scenario, requirement,
                 survive->unit == LOSS_OF_NODE   ? i
                 : survive->unit == LOSS_OF_ZONE ? zone
                                                 : network_region_of(network, zone),
                 list);
    }
    for (uint32_t place = 0; place < network->region_count && survive->reconnect.moves; place++) {
        const bool is_of_unit = (network_region_of(network, place) == place) == (survive->unit == LOSS_OF_REGION);
        if (is_of_unit && loss_case_takes_clients(scenario, survive, place)) {
            add_loss(scenario, requirement, place, list);
        }
    }
}

static struct case_list list_cases(const struct scenario *scenario, bool with_idle) {
    struct case_list list = {0};
    const bool has_experiment = cases_has_experiment(scenario);
    bool needs_healthy = !has_experiment;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        needs_healthy |= is_of_healthy_run(&scenario->expectations[i]);
    }
    if (has_experiment || with_idle) {
        add_case(&list, (struct scenario_case){.kind = CASE_AS_WRITTEN}, "", CASE_OWN_RUN, "");
    }
    if (needs_healthy || with_idle) {
        add_case(&list, (struct scenario_case){.kind = CASE_HEALTHY}, "", "healthy", "");
    }
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->kind == EXPECT_SURVIVE) {
            add_losses(scenario, i, &list);
        } else if (it->kind == EXPECT_LOAD) {
            add_case(&list, (struct scenario_case){.kind = CASE_LOAD, .requirement = i}, "load-", it->subject, "");
        }
    }
    return list;
}

struct scenario_case *cases_list(const struct scenario *scenario, uint32_t *count) {
    const struct case_list list = list_cases(scenario, false);
    assert(list.count > 0);
    *count = list.count;
    return list.items;
}

bool cases_lighten(const struct scenario *scenario, struct scenario_case *which) {
    if (which->kind != CASE_LOSS || which->is_light || !loss_case_can_be_light(scenario) ||
        strlen(which->name) + sizeof CASE_LIGHT_SUFFIX > sizeof which->name) {
        return false;
    }
    memcpy(which->name + strlen(which->name), CASE_LIGHT_SUFFIX, sizeof CASE_LIGHT_SUFFIX);
    which->is_light = true;
    return true;
}

/* A stored baseline may name all zones of a region as one. */
bool cases_find(const struct scenario *scenario, const char *name, struct scenario_case *found) {
    struct case_list list = list_cases(scenario, true);
    for (uint32_t i = 0, listed = list.count; i < listed; i++) {
        const struct scenario_case it = list.items[i];
        if (it.kind == CASE_LOSS && scenario->expectations[it.requirement].unit == LOSS_OF_ZONE) {
            add_loss(scenario, it.requirement, network_region_of(&scenario->network, it.lost), &list);
        }
    }
    bool is_found = false;
    for (uint32_t i = 0; i < list.count && !is_found; i++) {
        *found = list.items[i];
        is_found =
            text_is_same(found->name, name) || (cases_lighten(scenario, found) && text_is_same(found->name, name));
    }
    free(list.items);
    return is_found;
}

/* ---- Expectations ---- */

static bool holds_after_loss(const struct expectation *it) {
    return it->is_after_loss || (it->kind == EXPECT_CHECK && is_always_meant(it) && cases_keep_check(it->subject));
}

/* How many of the case's expectations come from this one. */
static uint32_t count_heirs(const struct scenario *scenario, const struct scenario_case *which, uint32_t index) {
    const struct expectation *it = &scenario->expectations[index];
    if (which->kind == CASE_LOSS) {
        return index == which->requirement ? 1u + (it->rpo != SIM_NEVER && !which->is_light)
                                           : holds_after_loss(it) && !which->is_light;
    }
    if (which->kind == CASE_LOAD) {
        return cases_bounds_service(it);
    }
    return which->kind == CASE_HEALTHY && cases_has_experiment(scenario) ? is_of_healthy_run(it) : !it->needs_case;
}

uint32_t cases_origin_of(const struct scenario *scenario, const struct scenario_case *which, uint32_t own) {
    uint32_t index = 0;
    for (uint32_t heirs = count_heirs(scenario, which, 0); heirs <= own; heirs += count_heirs(scenario, which, index)) {
        index++;
        assert(index < scenario->expectation_count);
    }
    return index;
}

static void add_limit(cJSON *expect, const char *metric, sim_time limit) {
    cJSON *added = cJSON_CreateObject();
    cJSON_AddStringToObject(added, "metric", metric);
    json_set_time(added, "at_most", limit);
    cJSON_AddItemToArray(expect, added);
}

static void keep_expectations(const struct scenario *scenario, const struct scenario_case *which, cJSON *tree) {
    cJSON *written = cJSON_DetachItemFromObjectCaseSensitive(tree, "expect");
    cJSON *kept = cJSON_AddArrayToObject(tree, "expect");
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        const uint32_t heirs = count_heirs(scenario, which, i);
        if (heirs > 0 && it->kind != EXPECT_SURVIVE) {
            cJSON_AddItemToArray(kept, cJSON_Duplicate(cJSON_GetArrayItem(written, (int)i), true));
        } else if (heirs > 0) {
            add_limit(kept, METRIC_RTO, it->rto);
        }
        if (heirs > 1) {
            add_limit(kept, METRIC_RPO, it->rpo);
        }
    }
    cJSON_Delete(written);
}

/* ---- Load ---- */

static void set_rate(cJSON *item, const struct workload_config *workload, double rate) {
    assert(workload_has_rate(workload));
    char text[64];
    snprintf(text, sizeof text, rate == (double)(uint64_t)rate ? "%.0f/s" : "%.9f/s", rate);
    cJSON_ReplaceItemInObjectCaseSensitive(cJSON_GetObjectItemCaseSensitive(item, "arrivals"),
                                           workload->arrivals == ARRIVALS_POISSON ? "poisson" : "uniform",
                                           cJSON_CreateString(text));
}

bool cases_replace_machine(const struct scenario *scenario) {
    return scenario->machine.is_assumed;
}

static void raise_load(const struct scenario *scenario, double factor, cJSON *tree) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        set_rate(derive_workload(tree, i), &scenario->workloads[i], factor * scenario->workloads[i].rate);
    }
    if (cases_replace_machine(scenario)) {
        cJSON_DeleteItemFromObjectCaseSensitive(tree, "machine");
        cJSON_AddStringToObject(tree, "machine", "typical");
    }
}

/* ---- Deriving ---- */

static const char *copy_text(struct scenario *owner, const char *text) {
    return text != NULL ? arena_text(&owner->arena, text) : NULL;
}

/* A case is still one of the file's designs. */
static void inherit(struct scenario *derived, const struct scenario *parent) {
    struct named_designs *designs = &derived->designs;
    const char **names = (const char **)arena_alloc(&derived->arena, parent->designs.count * sizeof *names);
    for (uint32_t i = 0; i < parent->designs.count; i++) {
        names[i] = copy_text(derived, parent->designs.names[i]);
    }
    designs->names = names;
    designs->count = parent->designs.count;
    designs->chosen = parent->designs.chosen;
    designs->written = copy_text(derived, parent->designs.written);
    designs->settled = parent->designs.settled;
    derived->is_changed = parent->is_changed;
    derived->is_case = true;
    derived->written_hash = parent->written_hash;
    derived->warnings = copy_text(derived, parent->warnings);
    const struct expectation *placed = derived->expectations;
    scenario_inherit_origin(derived, parent);
    derived->expectations = placed;
}

static void place_expectations(struct scenario *derived, const struct scenario *parent,
                               const struct scenario_case *which) {
    struct expectation *placed = arena_alloc(&derived->arena, derived->expectation_count * sizeof *placed);
    for (uint32_t i = 0; i < derived->expectation_count; i++) {
        const struct expectation *origin = &parent->expectations[cases_origin_of(parent, which, i)];
        placed[i] = derived->expectations[i];
        placed[i].line = origin->line;
        placed[i].column = origin->column;
    }
    derived->expectations = placed;
}

static void copy_member(const cJSON *from, const char *key, cJSON *to) {
    if (json_get(from, key) != NULL) {
        cJSON_AddItemToObject(to, key, cJSON_Duplicate(json_get(from, key), true));
    }
}

/* The peaks are part of today's load, which a requirement multiplies, prices, or meets with a loss. */
static void keep_peaks(const struct scenario *scenario, cJSON *tree) {
    cJSON *written = derive_tree(scenario);
    copy_member(written, "phases", tree);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const cJSON *from = derive_workload(written, i);
        cJSON *to = derive_workload(tree, i);
        copy_member(from, "ramp", to);
        copy_member(json_get(from, "arrivals"), "ramp", cJSON_GetObjectItemCaseSensitive(to, "arrivals"));
    }
    cJSON_Delete(written);
}

/* Among many keys, no client would read its own writes. */
static void read_back(const struct scenario *scenario, const struct scenario_case *which, cJSON *tree) {
    bool has_sessions = false;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        has_sessions |=
            it->kind == EXPECT_CHECK && count_heirs(scenario, which, i) > 0 && cases_keep_check(it->subject);
    }
    for (uint32_t i = 0; i < scenario->workload_count && has_sessions; i++) {
        if (scenario->workloads[i].kind == WORKLOAD_KV) {
            cJSON *probes = designs_object_at(derive_workload(tree, i), "probes");
            cJSON_DeleteItemFromObjectCaseSensitive(probes, "read_back");
            cJSON_AddTrueToObject(probes, "read_back");
        }
    }
}

static bool states_rate(const struct scenario *scenario, const struct scenario_case *which) {
    return which->kind == CASE_LOAD && scenario->expectations[which->requirement].is_rate;
}

static cJSON *make_tree(const struct scenario *scenario, const struct scenario_case *which, uint64_t seed) {
    cJSON *tree = derive_tree(scenario);
    keep_expectations(scenario, which, tree);
    if (which->kind != CASE_AS_WRITTEN && (which->kind != CASE_HEALTHY || cases_has_experiment(scenario))) {
        derive_drop(tree, KEY_EXPERIMENT & ~KEY_EXPECTATIONS);
        if (cases_has_varying_load(scenario) && !states_rate(scenario, which)) {
            keep_peaks(scenario, tree);
        }
        char *title = memory_format("%s · %s", scenario->title, which->name);
        derive_set_title(tree, title);
        free(title);
    }
    if (which->kind == CASE_LOAD) {
        raise_load(scenario, scenario->expectations[which->requirement].factor, tree);
    } else if (which->kind == CASE_LOSS) {
        loss_case_write(scenario, which, seed, tree);
    }
    if (which->kind != CASE_AS_WRITTEN) {
        read_back(scenario, which, tree);
    }
    return tree;
}

static struct scenario *read_case(const struct scenario *scenario, const struct scenario_case *which, uint64_t seed,
                                  const char *const *sets, uint32_t set_count, struct text *errors) {
    cJSON *tree = make_tree(scenario, which, seed);
    struct scenario *derived = derive_read(scenario, tree, errors);
    cJSON_Delete(tree);
    if (derived == NULL) {
        return NULL;
    }
    assert(!cases_are_needed(derived));
    place_expectations(derived, scenario, which);
    if (set_count > 0) {
        struct scenario *unchanged = derived;
        derived = derive_with_settings(unchanged, sets, set_count, errors);
        scenario_free(unchanged);
    }
    if (derived != NULL) {
        inherit(derived, scenario);
        derived->seed = seed;
        derived->loses_too_much = which->kind == CASE_LOSS && loss_case_loses_too_much(scenario, which);
    }
    return derived;
}

struct scenario *cases_derive(const struct scenario *scenario, const struct scenario_case *which, uint64_t seed,
                              struct text *errors) {
    return read_case(scenario, which, seed, NULL, 0, errors);
}

bool cases_take_setting(const struct scenario_options *options, uint32_t index) {
    const char *set = options->sets[index];
    return cases_chosen(options->sets, index) != NULL &&
           (derive_drops_setting(set, KEY_EXPERIMENT) || strncmp(set, "duration=", strlen("duration=")) == 0);
}

struct scenario *cases_choose(struct scenario *scenario, const struct scenario_options *options, struct text *errors) {
    const char *name = cases_chosen(options->sets, options->set_count);
    const char **sets = (const char **)memory_new(options->set_count, sizeof *sets);
    uint32_t set_count = 0;
    for (uint32_t i = 0; i < options->set_count; i++) {
        if (cases_take_setting(options, i)) {
            sets[set_count++] = options->sets[i];
        }
    }
    const struct case_list list = list_cases(scenario, true);
    struct scenario_case which;
    struct scenario *chosen = NULL;
    if (scenario->script != NULL && errors != NULL) {
        text_add(errors, "%s: a script has no cases; expected no --case\n", scenario->path);
    } else if (scenario->script == NULL && cases_find(scenario, name, &which)) {
        chosen = read_case(scenario, &which, scenario->seed, sets, set_count, errors);
    } else if (errors != NULL) {
        text_add(errors, "%s: --case %.100s: there is no such case; expected one of", scenario->path, name);
        for (uint32_t i = 0; i < list.count; i++) {
            text_add(errors, "%s %s", i > 0 ? "," : "", list.items[i].name);
        }
        text_add(errors, "\n");
    }
    free((void *)sets);
    free(list.items);
    scenario_free(scenario);
    return chosen;
}

void cases_leave_out(struct scenario *scenario) {
    struct expectation *kept = arena_alloc(&scenario->arena, scenario->expectation_count * sizeof *kept);
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (!scenario->expectations[i].needs_case) {
            kept[count++] = scenario->expectations[i];
        }
    }
    scenario->expectations = kept;
    scenario->expectation_count = count;
}
