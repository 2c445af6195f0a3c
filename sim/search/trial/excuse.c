#include "sim/search/trial/excuse.h"

#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/run/settle.h"
#include "sim/search/trial/quiet_time.h"

#include <assert.h>
#include <stdlib.h>

const struct excuse_words excuse_words[EXCUSE_COUNT] = {
    [EXCUSE_NO_QUORUM] = {"no_quorum", "left no quorum of the voters"},
    [EXCUSE_NOTHING_TO_JUDGE] = {"nothing_to_judge", "left \"majority-serves\" and \"convergence\" undecided"},
    [EXCUSE_TIME] = {"more_time", "needed more time"},
    [EXCUSE_OVERLOAD] = {"overload", "overloaded the leader"},
    [EXCUSE_FRESH_FAILS] = {"fresh_cluster_fails", "would stop a fresh cluster too"},
};

static const struct run_options unjudged = {.checks = CHECKS_NO_CLAIMS, .catches_assertions = true};

/* A leader that decides entries, but never replies, is not overloaded: it has no work left once the clients give up. */
static bool has_backlog(const struct scenario *scenario) {
    struct scenario drained = *scenario;
    struct workload_config *workloads = memory_new(drained.workload_count, sizeof *workloads);
    sim_time given_up = 0;
    for (uint32_t i = 0; i < drained.workload_count; i++) {
        struct workload_config *it = &workloads[i];
        *it = scenario->workloads[i];
        it->until = it->until < scenario->duration ? it->until : scenario->duration;
        const sim_time waits = it->policy.deadline < QUIET_TIME ? it->policy.deadline : QUIET_TIME;
        given_up = it->until + waits > given_up ? it->until + waits : given_up;
    }
    drained.workloads = workloads;
    drained.expectation_count = 0;
    drained.duration = given_up + SIM_SECOND;
    struct run *run = evaluate(&drained, &unjudged, &evaluation_of_rows);
    bool is_busy = false;
    for (uint32_t i = 0; i < drained.system_count; i++) {
        is_busy = is_busy || measures_worked_at(run->measures, i) > given_up;
    }
    run_free(run);
    free(workloads);
    return is_busy;
}

static void read_violation(const struct run *fresh, const struct rerun *, void *is_violated) {
    *(bool *)is_violated = fresh->result->expectations[0].verdict == VERDICT_VIOLATED;
}

static bool fails_when_fresh(const struct scenario *scenario, const struct trial *failed) {
    const int32_t asked = fingerprint_asked_by(&failed->fingerprint, scenario);
    struct scenario plain = *scenario;
    bool is_violated = false;
    assert(asked >= 0); /* a trial judges no claims */
    plain.expectation_count = 0;
    struct run *run = evaluate(&plain, &unjudged, &evaluation_of_rows);
    const struct rerun fresh = {RERUN_FRESH_CLUSTER, .only = &scenario->expectations[asked], .read = read_violation};
    is_violated = run_again(run, &fresh, &is_violated) == RERUN_RAN && is_violated;
    run_free(run);
    return is_violated;
}

/* The excused violation may have hidden another one. */
static struct trial try_without_demands(const struct scenario *scenario, uint64_t checker_steps) {
    struct scenario rest = *scenario;
    struct expectation *kept = memory_new(scenario->expectation_count, sizeof *kept);
    rest.expectations = kept;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        kept[i] = scenario->expectations[i];
        const struct check *check = kept[i].kind == EXPECT_CHECK ? check_find(kept[i].subject) : NULL;
        if (check != NULL && (check->is_timely || check->is_eventual)) {
            kept[i] =
                (struct expectation){.kind = EXPECT_CHECK, .subject = "assertion"}; /* the others keep their places */
        }
    }
    const struct trial trial = trial_of(&rest, checker_steps);
    free(kept);
    return trial;
}

static struct trial try_with_more_time(const struct scenario *scenario, struct trial first, uint64_t checker_steps) {
    first.needs_longer_limit = true;
    struct scenario *longer = quiet_time_scenario(scenario, &first);
    assert(longer != NULL); /* only its times have changed */
    struct trial second = trial_of(longer, checker_steps);
    scenario_free(longer);
    second.is_extended = second.needs_longer_limit = true;
    second.events += first.events;
    return second;
}

static bool has_failed(const struct trial *trial) {
    return trial->fingerprint.text[0] != '\0';
}

static enum excuse find_excuse(const struct scenario *scenario, const struct excuse_options *options,
                               const struct trial *failed) {
    struct scenario *longer = failed->is_extended ? quiet_time_scenario(scenario, failed) : NULL;
    const struct scenario *judged = longer != NULL ? longer : scenario;
    enum excuse excuse = EXCUSE_NONE;
    if (failed->is_overloaded && (options->has_ending || !options->has_own_clients) && has_backlog(judged)) {
        excuse = EXCUSE_OVERLOAD;
    } else if (failed->is_timely && options->has_ending && options->has_own_clients &&
               fails_when_fresh(judged, failed)) {
        excuse = EXCUSE_FRESH_FAILS;
    }
    scenario_free(longer);
    return excuse;
}

struct trial excuse_trial(const struct scenario *scenario, const struct excuse_options *options, enum excuse *excuse) {
    struct trial trial = quiet_time_trial(scenario, options->checker_steps);
    *excuse = EXCUSE_NONE;
    if (options->has_ending && trial.is_unserved && !trial.is_extended) {
        trial = try_with_more_time(scenario, trial, options->checker_steps);
        *excuse = has_failed(&trial) ? EXCUSE_NONE : EXCUSE_TIME;
    }
    if (has_failed(&trial)) {
        *excuse = find_excuse(scenario, options, &trial);
        return *excuse == EXCUSE_NONE ? trial : try_without_demands(scenario, options->checker_steps);
    }
    if (options->has_ending && !trial.has_live_quorum) {
        *excuse = EXCUSE_NO_QUORUM;
    } else if (options->has_ending && !trial.has_judged_end) {
        *excuse = EXCUSE_NOTHING_TO_JUDGE;
    }
    return trial;
}
