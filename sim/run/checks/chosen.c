#include "sim/run/checks/chosen.h"

#include "sim/check/progress/changes.h"
#include "sim/load/judged.h"
#include "sim/run/checks/assumptions.h"
#include "sim/run/checks/claim_bound.h"
#include "sim/run/checks/claimed.h"

/* ---- What the scenario names ---- */

bool expectation_is_deferred(const struct run *run, const struct expectation *expectation) {
    return (run->options.checks & CHECKS_DEFER_OWN_SEEDS) != 0 && expectation->seed_last != 0 &&
           !expectation->is_violated;
}

static bool is_named(const struct run *run, const char *name, bool only_as_violated) {
    for (uint32_t i = 0; i < run->scenario->expectation_count; i++) {
        const struct expectation *it = &run->scenario->expectations[i];
        const bool names_it = it->kind == EXPECT_CHECK && it->about == nullptr && text_is_same(it->subject, name);
        if (names_it && !expectation_is_deferred(run, it) && (it->is_violated || !only_as_violated)) {
            return true;
        }
    }
    return false;
}

bool check_is_asked(const struct run *run, const char *name) {
    return is_named(run, name, false);
}

bool check_is_expected_to_break(const struct run *run, const char *name) {
    return is_named(run, name, true);
}

/* ---- What the models claim ---- */

bool claims_fit_script(const struct scenario *scenario, const struct check *check) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (claim_bound_of(scenario->systems[i].model, check->name) != NULL) {
            return false; /* it rests on times */
        }
    }
    return !check->is_timely && !check->is_eventual && !check->has_time_limit && check->evidence != CHECK_END;
}

/* After an expected violation, no claim can hold. What a user's program promises, only the user knows. */
bool claims_are_open(const struct run *run, const struct check *check) {
    const struct scenario *scenario = run->scenario;
    if (run_skips_claims(run) || check->is_always || check->needs == CHECK_NEEDS_ENDING ||
        scenario_has_programs(scenario)) {
        return false;
    }
    if (scenario->script != NULL && !claims_fit_script(scenario, check)) {
        return false;
    }
    if (changes_are_needed_by(check) && !changes_are_among(scenario->faults, scenario->fault_count)) {
        return false;
    }
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->is_violated ||
            (it->kind == EXPECT_CHECK && it->about == NULL && text_is_same(it->subject, check->name))) {
            return false;
        }
    }
    return true;
}

bool claims_may_judge(const struct run *run, const struct check *check) {
    const struct scenario *scenario = run->scenario;
    if (!claims_are_open(run, check)) {
        return false;
    }
    const struct scenario calm = scenario_without_faults(scenario);
    if (check->owner == CHECK_OF_SYSTEM) {
        return claimed_holds(&calm, check->name);
    }
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const struct workload_config *it = &scenario->workloads[w];
        if (check_understands(check, it) && claimed_by(&calm, it->target, check->name)) {
            return true;
        }
    }
    return false;
}

bool claims_are_sampled(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (workload_is_sampled(&scenario->workloads[i])) {
            return true;
        }
    }
    return false;
}

/* ---- Both ---- */

static bool is_judged(const struct run *run, const struct check *check) {
    return check->is_always || check_is_asked(run, check->name) || claims_may_judge(run, check);
}

bool run_judges_check(const struct run *run, const char *name) {
    return is_judged(run, check_find(name));
}

bool run_fails_by_invariants(const struct run *run, uint32_t system, uint32_t broken) {
    if (run_find_lost_log(run, system, world_now(run->world)) == nullptr) {
        return (broken & run_judged_invariants(run)) != 0;
    }
    for (const struct check *check = checks; check->name != NULL; check++) {
        if (check->evidence == CHECK_PROBES && (broken >> check->variant & 1) != 0 &&
            check_is_asked(run, check->name)) {
            return true;
        }
    }
    return false;
}

uint32_t run_judged_invariants(const struct run *run) {
    uint32_t judged = 0;
    for (const struct check *check = checks; check->name != NULL; check++) {
        judged |= check->evidence == CHECK_PROBES && is_judged(run, check) ? 1u << check->variant : 0;
    }
    return judged;
}

/* A run with a partition, or with an expected label, gets its consistency levels. */
enum operations_needed run_operations_needed(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    bool needs_reads = false, needs_all = false;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        const struct check *check = expectation->kind == EXPECT_CHECK ? check_find(expectation->subject) : NULL;
        needs_reads = needs_reads || expectation->kind == EXPECT_PACELC || (check != NULL && !check->ignores_reads);
        needs_all = needs_all || (check != NULL && check->needs_all_keys) || expectation_is_rto(expectation) ||
                    expectation->is_after_loss;
    }
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        needs_reads = needs_reads || fault_harms(scenario->faults[i].kind, HARM_PARTITION);
    }
    for (const struct check *check = checks; check->name != NULL; check++) {
        const bool may_forget = check->needs_all_keys && scenario->fault_count == 0 && !claims_are_sampled(scenario);
        if (claims_may_judge(run, check) && !may_forget) { /* see sim/judge/claims.h */
            needs_reads = needs_reads || !check->ignores_reads;
            needs_all = needs_all || (check->needs_all_keys && !claims_are_sampled(scenario));
        }
    }
    return needs_all ? NEEDS_ALL : needs_reads ? NEEDS_READS : NEEDS_WRITES;
}

const char *check_label(const struct run *run, const char *name, const char *about, const char *assertion,
                        const char *owner) {
    struct arena *arena = world_state(run->world);
    if (about != nullptr) {
        return arena_format(arena, "%s %s", name, about);
    }
    if (assertion != nullptr) {
        return arena_format(arena, "%s \"%s\"", name, assertion);
    }
    return owner != nullptr ? arena_format(arena, "%s of %s", name, owner) : name;
}
