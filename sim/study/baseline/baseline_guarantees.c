/* The guarantees in a baseline: for each system, the checks that its model claims with the scenario's settings, and the
 * kinds of faults under which it does. A run may need rare luck to show that one is gone. */
#include "sim/study/baseline/baseline_internal.h"

#include "sim/base/memory.h"
#include "sim/check/checks.h"
#include "sim/run/claimed.h"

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

static bool is_expected(const struct scenario *scenario, const char *check) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].kind == EXPECT_CHECK && strcmp(scenario->expectations[i].subject, check) == 0) {
            return true;
        }
    }
    return false;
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
    return !has_clients || is_expected(scenario, check->name);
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

void baseline_put_guarantees(struct json_writer *json, const struct scenario *scenario) {
    json_begin_object_lines(json, "guarantees");
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        json_begin_object_lines(json, scenario->systems[i].name);
        for (const struct check *check = checks; check->name != NULL; check++) {
            if (is_claimed_under(scenario, i, check->name, NULL) && is_of_use(scenario, i, check)) {
                put_guarantee(json, scenario, i, check->name);
            }
        }
        json_end(json);
    }
    json_end(json);
}

/* ---- Comparing ---- */

static bool still_holds(const struct scenario *scenario, uint32_t system, const char *check,
                        struct fault_config *fault) {
    static const char weaker[] =
        "bounded-staleness read-your-writes monotonic-reads monotonic-writes writes-follow-reads";
    return is_claimed_under(scenario, system, check, fault) ||
           (text_has_word(weaker, check) && is_claimed_under(scenario, system, "linearizable", fault));
}

static void compare_guarantee(const cJSON *stored, const struct scenario *scenario, uint32_t system,
                              struct baseline_scope *scope) {
    const struct system_config *config = &scenario->systems[system];
    const struct check *check = check_find(stored->string);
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
    if (!holds_in_calm || lost.kinds != 0) {
        scope->lost = memory_grow(scope->lost, scope->lost_count, sizeof *scope->lost);
        scope->lost[scope->lost_count++] = lost;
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

static void compare_some(const cJSON *systems, const struct scenario *scenario, bool are_expected,
                         struct baseline_scope *scope) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const cJSON *stored = find_stored_system(systems, scenario, i), *item;
        cJSON_ArrayForEach(item, stored) {
            if (is_expected(scenario, item->string) == are_expected) {
                compare_guarantee(item, scenario, i, scope);
            }
        }
    }
}

void baseline_compare_guarantees(const cJSON *kept, const struct scenario *scenario, struct baseline_scope *scope) {
    compare_some(json_get(kept, "guarantees"), scenario, true, scope);
    compare_some(json_get(kept, "guarantees"), scenario, false, scope);
}
