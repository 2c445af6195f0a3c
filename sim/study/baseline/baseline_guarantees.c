/* The guarantees in a baseline: for each system, the checks that its model claims with the scenario's settings, and the
 * kinds of faults under which it does, and what else each relies on. A run may need rare luck to show that one is gone.
 */
#include "sim/study/baseline/baseline_internal.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/weak_reads.h"
#include "sim/base/memory.h"
#include "sim/check/checks.h"
#include "sim/judge/claims.h"
#include "sim/report/check_scope.h"
#include "sim/run/checks/claimed.h"

#include <string.h>

/* `fault` is the only one; NULL: there is none. */
static bool is_claimed_under(const struct scenario *scenario, uint32_t system, const char *check,
                             struct fault_config *fault) {
    struct scenario tried = *scenario;
    tried.faults = fault;
    tried.fault_count = fault != NULL;
    if (!claimed_by(&tried, system, check)) {
        return false;
    }
    /* To lose power with writes that are not synced is like having a disk that lies about syncs. */
    return !claimed_loses_power(&tried, &scenario->systems[system]) ||
           is_claimed_under(scenario, system, check, &(struct fault_config){.kind = FAULT_LYING_SYNC});
}

static const char *const condition_names[CLAIM_CONDITIONS] = {[CONDITION_OF_CLOCKS] = "clocks",
                                                              [CONDITION_OF_DEPENDENCIES] = "dependencies",
                                                              [CONDITION_OF_CLIENTS] = "clients",
                                                              [CONDITION_OF_REGION] = "region"};

/* It is no check, because a deposed leader can still serve an old value. But without it, reads are stale all the time.
 */
#define CAREFUL_READS "reads from a leader or a quorum"

static bool has_careful_reads(const struct scenario *scenario, uint32_t system) {
    const struct system_config *config = &scenario->systems[system];
    return config->model->allows_stale_reads != NULL && !weak_reads_are_allowed(scenario, config);
}

/* ---- Saving ---- */

/* A guarantee about sets means nothing to clients that only read and write. Other systems may ask for anything. */
static bool is_of_use(const struct scenario *scenario, uint32_t system, const struct check *check) {
    bool has_clients = false;
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        if (scenario->workloads[w].target != system) {
            continue;
        }
        if (check_understands(check, &scenario->workloads[w])) {
            return true;
        }
        has_clients = true;
    }
    return !has_clients || scenario_find_check(scenario, check->name) != NULL;
}

static void put_guarantee(struct json_writer *json, const struct scenario *scenario, uint32_t system,
                          const char *check) {
    struct text kinds = {0};
    for (uint32_t i = 0; i < fault_hunted_count(); i++) {
        struct fault_config fault = {.kind = fault_hunted(i)};
        if (is_claimed_under(scenario, system, check, &fault)) {
            text_add(&kinds, "%s%s", kinds.length > 0 ? " " : "", fault_kind_name(fault.kind));
        }
    }
    json_put_string(json, check, kinds.length > 0 ? kinds.bytes : "");
    text_free(&kinds);
}

static void put_conditions(struct json_writer *json, const struct scenario *scenario, uint32_t system,
                           const struct check *check) {
    struct text names = {0};
    for (enum claim_condition it = 0; it < CLAIM_CONDITIONS; it++) {
        if (claim_has_condition(scenario, check, system, it)) {
            text_add(&names, "%s%s", names.length > 0 ? " " : "", condition_names[it]);
        }
    }
    if (names.length > 0) {
        json_put_string(json, check->name, names.bytes);
    }
    text_free(&names);
}

static bool is_saved(const struct scenario *scenario, uint32_t system, const struct check *check) {
    return is_claimed_under(scenario, system, check->name, NULL) && is_of_use(scenario, system, check);
}

void baseline_put_guarantees(struct json_writer *json, const struct scenario *scenario) {
    json_begin_object_lines(json, "guarantees");
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        json_begin_object_lines(json, scenario->systems[i].name);
        for (const struct check *check = checks; check->name != NULL; check++) {
            if (is_saved(scenario, i, check)) {
                put_guarantee(json, scenario, i, check->name);
            }
        }
        if (has_careful_reads(scenario, i) && !is_claimed_under(scenario, i, "linearizable", NULL)) {
            json_put_string(json, CAREFUL_READS, "");
        }
        json_end(json);
    }
    json_end(json);
    json_begin_object_lines(json, "conditions");
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        double ppm;
        json_begin_object(json, scenario->systems[i].name);
        for (const struct check *check = checks; check->name != NULL; check++) {
            if (is_saved(scenario, i, check)) {
                put_conditions(json, scenario, i, check);
            }
        }
        if (claimed_drift_bound(&scenario->systems[i], &ppm)) {
            json_put_number(json, CLAIMED_DRIFT_PARAMETER, ppm);
        }
        json_end(json);
    }
    json_end(json);
}

bool baseline_check_conditions(struct stored_json *stored, const cJSON *scenario) {
    const cJSON *systems = json_get(scenario, "conditions"), *system, *item;
    if (systems != NULL && !cJSON_IsObject(systems)) {
        return stored_json_fail(stored, scenario, systems, "\"conditions\", an object of systems");
    }
    cJSON_ArrayForEach(system, systems) {
        if (!cJSON_IsObject(system)) {
            return stored_json_fail(stored, systems, system, "an object of checks");
        }
        cJSON_ArrayForEach(item, system) {
            const bool is_drift = strcmp(item->string, CLAIMED_DRIFT_PARAMETER) == 0;
            if (is_drift ? !cJSON_IsNumber(item) : !cJSON_IsString(item)) {
                return stored_json_fail(stored, system, item, is_drift ? "a number" : "conditions, such as \"clocks\"");
            }
        }
    }
    return true;
}

/* ---- Comparing ---- */

static bool still_holds(const struct scenario *scenario, uint32_t system, const char *check,
                        struct fault_config *fault) {
    for (const struct check *it = checks; it->name != nullptr; it++) {
        if (check_implies(it, check) && is_claimed_under(scenario, system, it->name, fault)) {
            return true;
        }
    }
    return false;
}

/* `stored` has the conditions of the system; NULL: the baseline is older. "": the check has no further one. */
static struct phrase find_new_condition(const cJSON *stored, const struct scenario *scenario, uint32_t system,
                                        const struct check *check) {
    const char *names = cJSON_GetStringValue(json_get(stored, check->name));
    for (enum claim_condition it = 0; it < CLAIM_CONDITIONS && stored != NULL; it++) {
        const bool had_it = names != NULL && text_has_word(names, condition_names[it]);
        if (!had_it && claim_has_condition(scenario, check, system, it)) {
            return phrase_of("%s", claim_condition_words[it]);
        }
    }
    const double before = cJSON_GetNumberValue(json_get(stored, CLAIMED_DRIFT_PARAMETER));
    double ppm;
    if (claimed_drift_bound(&scenario->systems[system], &ppm) && ppm < before &&
        claim_has_condition(scenario, check, system, CONDITION_OF_CLOCKS)) {
        return phrase_of("clocks drift by at most %s ppm, instead of %s", phrase_count(ppm).text,
                         phrase_count(before).text);
    }
    return (struct phrase){""};
}

static void add_lost(struct baseline_scope *scope, struct baseline_guarantee lost) {
    scope->lost = memory_grow(scope->lost, scope->lost_count, sizeof *scope->lost);
    scope->lost[scope->lost_count++] = lost;
}

static void compare_guarantee(const cJSON *stored, const cJSON *stored_conditions, const struct scenario *scenario,
                              uint32_t system, struct baseline_scope *scope) {
    const struct system_config *config = &scenario->systems[system];
    const struct check *check = check_find(stored->string);
    if (text_is_same(stored->string, CAREFUL_READS) && weak_reads_are_allowed(scenario, config)) {
        add_lost(scope, (struct baseline_guarantee){.system = config->name, .check = CAREFUL_READS});
    }
    if (check == NULL || (check->evidence == CHECK_PROBES && check_claimed_by(config->model, check->name) == NULL)) {
        return; /* another protocol has other rules inside */
    }
    struct baseline_guarantee lost = {.system = config->name, .check = check->name};
    const bool holds_in_calm = still_holds(scenario, system, check->name, NULL);
    for (uint32_t i = 0; i < fault_hunted_count() && holds_in_calm; i++) {
        struct fault_config fault = {.kind = fault_hunted(i)};
        if (text_has_word(stored->valuestring, fault_kind_name(fault.kind)) &&
            !still_holds(scenario, system, check->name, &fault)) {
            lost.kinds |= 1u << fault.kind;
        }
    }
    if (holds_in_calm && lost.kinds == 0) {
        lost.condition = find_new_condition(stored_conditions, scenario, system, check);
    }
    if (!holds_in_calm || lost.kinds != 0 || lost.condition.text[0] != '\0') {
        add_lost(scope, lost);
    }
}

/* A renamed system has kept its place among the others. NULL: the system is new. */
static const cJSON *find_stored_system(const cJSON *systems, const struct scenario *scenario, uint32_t system) {
    const cJSON *named = json_get(systems, scenario->systems[system].name);
    if (named != NULL || cJSON_GetArraySize(systems) != (int)scenario->system_count) {
        return named;
    }
    const cJSON *placed = cJSON_GetArrayItem(systems, (int)system);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (strcmp(scenario->systems[i].name, placed->string) == 0) {
            return NULL;
        }
    }
    return placed;
}

static void compare_some(const cJSON *kept, const struct scenario *scenario, bool are_expected,
                         struct baseline_scope *scope) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const cJSON *stored = find_stored_system(json_get(kept, "guarantees"), scenario, i), *item;
        cJSON_ArrayForEach(item, stored) {
            if ((scenario_find_check(scenario, item->string) != NULL) == are_expected) {
                compare_guarantee(item, json_get(json_get(kept, "conditions"), stored->string), scenario, i, scope);
            }
        }
    }
}

void baseline_compare_guarantees(const cJSON *kept, const struct scenario *scenario, struct baseline_scope *scope) {
    compare_some(kept, scenario, true, scope);
    compare_some(kept, scenario, false, scope);
}
