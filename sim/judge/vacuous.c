#include "sim/judge/vacuous.h"

#include "sim/analysis/requests.h"
#include "sim/check/checks.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/script/scope.h"

/* NULL: each one has sent a request. */
static const struct workload_config *find_silent_workload(const struct run *run) {
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        if (!load_has_asked(run->load, i, 0)) {
            return &run->scenario->workloads[i];
        }
    }
    return NULL;
}

bool vacuous_is_idle_check(const struct run *run, const struct run_check *check) {
    return run->scenario->workload_count == 0 && text_is_same(check->name, "littles-law");
}

/* Some guarantees need no clients, such as that of one leader in a term. Some models serve none. */
static bool needs_clients(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    if (scenario->workload_count > 0 || scenario_has_programs(scenario)) {
        return false;
    }
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (!vacuous_is_idle_check(run, &run->result->checks[i])) {
            return false;
        }
    }
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (scenario->systems[i].model->operations == 0) {
            return false;
        }
    }
    return true;
}

/* A check that says most about the workload's answers; NULL: none understands it. */
static const struct check *find_usual_check(const struct workload_config *workload) {
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (check->family != CHECK_ANY_OPERATION && check->judge != NULL && check_understands(check, workload)) {
            return check;
        }
    }
    return NULL;
}

static bool judges_answers(const char *name) {
    const struct check *check = check_find(name);
    return check->must_decide || (claimed_is_to_clients(name) && !check->is_timely);
}

/* What a store guarantees is tried, even if this run cannot decide it. */
bool vacuous_has_judged_answers(const struct run_result *result) {
    for (uint32_t i = 0; i < result->check_count; i++) {
        if (judges_answers(result->checks[i].name)) {
            return true;
        }
    }
    for (uint32_t i = 0; i < result->unchecked_count; i++) {
        if (claimed_is_to_clients(result->unchecked[i].name) && judges_answers(result->unchecked[i].name)) {
            return true;
        }
    }
    return false;
}

/* A model that guarantees nothing with its settings is still judged by whether it keeps its writes. */
static const struct workload_config *find_unjudged_workload(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    struct remains remains;
    if (run_skips_claims(run) || vacuous_has_judged_answers(run->result) ||
        (measures_lost(run->measures, &remains) && remains.judged > 0 && !claimed_is_unknown(scenario))) {
        return NULL;
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *it = &scenario->workloads[i];
        const bool is_store = scenario->systems[it->target].model->peek != NULL;
        if ((is_store || scenario_has_programs(scenario)) && find_usual_check(it) != NULL) {
            return it;
        }
    }
    return NULL;
}

/* A bound says how fast or how often a system answers, but not whether it is right. */
static bool expects_only_bounds(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].kind != EXPECT_METRIC) {
            return false;
        }
    }
    return true;
}

/* A claim counts even if it had no chance to fail: the script of a bug that is mended may end before any reply. */
static bool judges_no_step(const struct run *run) {
    for (uint32_t i = 0; i < run->result->unchecked_count; i++) {
        if (script_find_unclaimed_step(run->scenario, check_find(run->result->unchecked[i].name)) == nullptr) {
            return false;
        }
    }
    return run->scenario->expectation_count == 0 && run->result->check_count == 0;
}

static struct reason find_unjudged_answers(const struct run *run) {
    const struct workload_config *unjudged = find_unjudged_workload(run);
    return unjudged != nullptr ? (struct reason){REASON_ANSWERS_UNJUDGED, .names = {find_usual_check(unjudged)->name}}
                               : (struct reason){};
}

struct reason vacuous_find_reason(const struct run *run, enum verdict of_rows) {
    const struct scenario *scenario = run->scenario;
    if (run->was_stopped || of_rows == VERDICT_VIOLATED) {
        return (struct reason){};
    }
    if (scenario->script != nullptr) { /* its steps are the test, with or without requests */
        return (struct reason){.code =
                                   !run_skips_claims(run) && judges_no_step(run) ? REASON_STEPS_UNJUDGED : REASON_NONE};
    }
    const struct workload_config *silent = find_silent_workload(run);
    if (silent != nullptr) {
        return (struct reason){REASON_SILENT_WORKLOAD, .names = {silent->name}};
    }
    if (scenario->expectation_count > 0) {
        return expects_only_bounds(scenario) ? find_unjudged_answers(run) : (struct reason){};
    }
    const struct load_ended ended = load_ended(run->load);
    if (ended.ok == 0 && (ended.fail + ended.unknown > 0 || requests_unfinished(run).hanging > 0)) {
        return (struct reason){.code = REASON_NO_SUCCESS};
    }
    return needs_clients(run) ? (struct reason){.code = REASON_NO_WORKLOAD} : find_unjudged_answers(run);
}

bool vacuous_has_measured_load(const struct run *run) {
    bool has_asked = false;
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        has_asked = has_asked || load_has_asked(run->load, i, run->scenario->warmup);
    }
    return has_asked && find_silent_workload(run) == NULL;
}
