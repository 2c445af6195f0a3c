#include "sim/diagnose/curable.h"

#include "sim/analysis/feed_facts.h"
#include "sim/analysis/service/limits.h"
#include "sim/base/memory.h"
#include "sim/load/workload_kind.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/setting.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/like.h"

#include <stdlib.h>
#include <string.h>

static bool is_product(const struct scenario *scenario, const struct system_config *system) {
    cJSON *root = cJSON_Parse(scenario->resolved);
    const bool has_product = like_product(json_get(json_get(root, "systems"), system->name)) != NULL;
    cJSON_Delete(root);
    return has_product;
}

bool curable_scenario(const struct scenario *scenario) {
    if (scenario->workload_count == 0 || scenario->design != NULL || scenario_has_programs(scenario)) {
        return false;
    }
    const struct workload_config *workload = &scenario->workloads[0];
    const struct system_config *target = &scenario->systems[workload->target];
    const enum operation_family family = workload_kinds[workload->kind].family;
    const bool is_store = family == FAMILY_REGISTERS && target->use_count == 0;
    const bool is_broker = family == FAMILY_MESSAGES && target->use_count == 0;
    return (is_store && (target->nodes > 1 || is_product(scenario, target))) || is_broker || system_is_feed(target) ||
           traits_have(&(struct traits){.model = target->model, .params = target->params}, TRAIT_COPIES);
}

static bool is_violation_of(const struct finding *finding, const char *name) {
    return finding->kind == FINDING_VIOLATED && text_is_same(finding->about, name);
}

/* A claim does not know how long a run is. But a retention that outlasts the run deletes nothing. */
static bool is_claimed(const struct scenario *scenario, const char *check) {
    struct scenario lasting = *scenario;
    struct system_config *systems = memory_new(scenario->system_count, sizeof *systems);
    memcpy(systems, scenario->systems, scenario->system_count * sizeof *systems);
    lasting.systems = systems;
    struct system_config *target = &systems[scenario->workload_count > 0 ? scenario->workloads[0].target : 0];
    char *params = NULL;
    if (traits_integer(target, "retention") > scenario->duration) {
        params = memcpy(memory_new(target->model->params_bytes, 1), target->params, target->model->params_bytes);
        memset(params + traits_parameter(target->model, "retention")->offset, 0, sizeof(sim_time));
        target->params = params;
    }
    const bool holds = claimed_or_implied(&lasting, check) && choice_meets_conditions(&lasting, check);
    free(params);
    free(systems);
    return holds;
}

bool curable_is_guaranteed(const struct scenario *scenario, const struct check *check) {
    return is_claimed(scenario, check->name);
}

bool curable_is_expected(const struct scenario *scenario, const struct check *check) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->kind == EXPECT_CHECK && !it->is_violated && text_is_same(it->subject, check->name)) {
            return true;
        }
    }
    return false;
}

bool curable_refutes(const struct finding *finding, const struct check *check) {
    if (check->is_timely) {
        return false;
    }
    if (finding->kind == FINDING_WRITES_LOST || finding->kind == FINDING_WRITES_AT_RISK ||
        is_violation_of(finding, "write.lost")) {
        return text_is_same(check->name, "no-lost-writes");
    }
    if (finding->kind == FINDING_WORK_LOST && finding->form == FOUND_MESSAGES && !finding->is_per_million) {
        return text_is_same(check->name, "at-least-once");
    }
    if (finding->kind == FINDING_STALE_READS || finding->kind == FINDING_CONFLICTING_WRITES ||
        (is_violation_of(finding, "read.stale.share") && finding->demands_zero)) {
        return text_is_same(check->name, "linearizable");
    }
    return is_violation_of(finding, check->name);
}

bool curable_is_unsafe(const struct finding *finding) {
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (curable_refutes(finding, check)) {
            return true;
        }
    }
    return false;
}

static bool has_planted_bug(const struct scenario *scenario) {
    for (const struct system_config *it = scenario->systems; it < scenario->systems + scenario->system_count; it++) {
        if (traits_parameter(it->model, "bug") != NULL &&
            !traits_apply(&(struct traits){.model = it->model, .params = it->params}, "bug=none")) {
            return true;
        }
    }
    return false;
}

const struct check *curable_rule_broken_by(const struct scenario *scenario, const struct finding *finding) {
    const struct check *check = finding->kind == FINDING_VIOLATED ? check_find(finding->about) : nullptr;
    if (check == nullptr) {
        return nullptr;
    }
    /* Overload excuses a claim of progress, but not an expectation. So only the claim shows a bug. */
    const bool may_be_overload = check->is_timely && curable_is_expected(scenario, check);
    return has_planted_bug(scenario) || (!may_be_overload && curable_is_guaranteed(scenario, check)) ? check : nullptr;
}

bool curable_is_beyond_any_design(const struct scenario *scenario, const struct finding *finding) {
    const struct fault_periods periods = periods_find(scenario);
    const bool is_of_side = finding->kind == FINDING_REGION_DOWN || finding->kind == FINDING_WRITES_DOWN ||
                            finding->kind == FINDING_READS_DOWN;
    return is_of_side && finding->period <= periods.count &&
           limits_divides_clients(scenario, &periods, finding->period - 1) &&
           curable_is_guaranteed(scenario, check_find("linearizable"));
}
