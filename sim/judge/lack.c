#include "sim/judge/lack.h"

#include "sim/check/checks.h"
#include "sim/judge/cut_off_doubt.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/script/scope.h"

enum lack { LACK_NONE, LACK_OF_REQUESTS, LACK_OF_SUCCESSES, LACK_OF_CLIENTS, LACK_OF_CLAIMS, LACK_OF_CHECKS };

#define MORE_REQUESTS "Give the run a longer \"duration\", or look at the workload's \"arrivals\" and \"from\"."

const char lack_of_measured_load[] =
    "nothing was measured, because the clients sent no request after the warm-up. " MORE_REQUESTS;

/* NULL: each one has sent a request. */
static const struct workload_config *find_silent_workload(const struct run *run) {
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        if (!load_has_asked(run->load, i, 0)) {
            return &run->scenario->workloads[i];
        }
    }
    return NULL;
}

bool lack_is_idle_check(const struct run *run, const struct run_check *check) {
    return run->scenario->workload_count == 0 && text_is_same(check->name, "littles-law");
}

/* Some guarantees need no clients, such as that of one leader in a term. Some models serve none. */
static bool needs_clients(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    if (scenario->workload_count > 0 || scenario_has_programs(scenario)) {
        return false;
    }
    for (uint32_t i = 0; i < run->check_count; i++) {
        if (!lack_is_idle_check(run, &run->checks[i])) {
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
bool lack_has_judged_answers(const struct run *run) {
    for (uint32_t i = 0; i < run->check_count; i++) {
        if (judges_answers(run->checks[i].name)) {
            return true;
        }
    }
    for (uint32_t i = 0; i < run->unchecked_count; i++) {
        if (claimed_is_to_clients(run->unchecked[i].name) && judges_answers(run->unchecked[i].name)) {
            return true;
        }
    }
    return false;
}

/* A model that guarantees nothing with its settings is still judged by whether it keeps its writes. */
static const struct workload_config *find_unjudged_workload(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    struct remains remains;
    if (run->options.skips_claims || lack_has_judged_answers(run) ||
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

static enum lack find_lack(const struct run *run) {
    if (run->scenario->script != NULL) { /* its steps are the test, with or without requests */
        return !run->was_stopped && !run->options.skips_claims && script_scope_is_empty(run) ? LACK_OF_CLAIMS
                                                                                             : LACK_NONE;
    }
    if (run->was_stopped || run->verdict == VERDICT_VIOLATED) {
        return LACK_NONE;
    }
    if (find_silent_workload(run) != NULL) {
        return LACK_OF_REQUESTS;
    }
    if (run->scenario->expectation_count > 0) {
        return expects_only_bounds(run->scenario) && find_unjudged_workload(run) != NULL ? LACK_OF_CHECKS : LACK_NONE;
    }
    const struct load_ended ended = load_ended(run->load);
    if (ended.ok == 0 && (ended.fail + ended.unknown > 0 || cut_off_doubt_requests(run).hanging > 0)) {
        return LACK_OF_SUCCESSES;
    }
    if (needs_clients(run)) {
        return LACK_OF_CLIENTS;
    }
    return find_unjudged_workload(run) != NULL ? LACK_OF_CHECKS : LACK_NONE;
}

const char *lack_reason(const struct run *run) {
    static const char *const reasons[] = {[LACK_NONE] = NULL,
                                          [LACK_OF_CLAIMS] = "no check judged the steps",
                                          [LACK_OF_REQUESTS] = "a workload sent no request",
                                          [LACK_OF_SUCCESSES] = "no request succeeded",
                                          [LACK_OF_CLIENTS] = "the scenario has no clients",
                                          [LACK_OF_CHECKS] = "no check judged the answers"};
    return reasons[find_lack(run)];
}

const char *lack_of_run(const struct run *run) {
    switch (run->options.skips_claims ? LACK_NONE : find_lack(run)) {
    case LACK_OF_CLAIMS:
        return script_scope_explain_empty(run);
    case LACK_OF_REQUESTS:
        if (run->scenario->workload_count == 1) {
            return "Nothing was tested, because the clients sent no request. " MORE_REQUESTS;
        }
        return arena_format(world_state(run->world),
                            "The workload \"%s\" was not tested, because it sent no request. %s",
                            find_silent_workload(run)->name, MORE_REQUESTS);
    case LACK_OF_SUCCESSES:
        return "Nothing was tested, because no request succeeded. Look at the load, the timeouts and the faults. If "
               "this is what the scenario should show, say so in \"expect\".";
    case LACK_OF_CLIENTS:
        return "Nothing was tested, because the scenario has no clients. Add a \"workload\", or say in \"expect\" what "
               "the run should show.";
    case LACK_OF_CHECKS:
        return arena_format(world_state(run->world),
                            "No check judged the answers, because nothing is guaranteed about them. Say what should "
                            "hold, such as \"expect\": [{\"check\": \"%s\"}].",
                            find_usual_check(find_unjudged_workload(run))->name);
    default:
        return NULL;
    }
}

bool lack_has_measured_load(const struct run *run) {
    bool has_asked = false;
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        has_asked = has_asked || load_has_asked(run->load, i, run->scenario->warmup);
    }
    return has_asked && find_silent_workload(run) == NULL;
}
