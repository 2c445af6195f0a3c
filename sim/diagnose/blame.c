#include "sim/diagnose/blame.h"

#include "sim/analysis/faults.h"
#include "sim/analysis/requests.h"
#include "sim/base/memory.h"
#include "sim/scenario/derive.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

/* Something that went wrong: its amount in the run, and a RERUN_SCENARIO that measures it in another. */
struct symptom_test {
    double amount;
    struct rerun rerun;
};

static bool appears_in(const struct run *run, const struct scenario *scenario, struct symptom_test symptom) {
    double amount = 0;
    symptom.rerun.scenario = scenario;
    return run_again(run, &symptom.rerun, &amount) == RERUN_RAN && amount > 0;
}

static enum blame try_without(const struct run *run, uint32_t fault, struct symptom_test symptom, double *remaining) {
    struct scenario *without = derive_without_fault(run->scenario, fault);
    symptom.rerun.scenario = without;
    const enum blame blame = blame_test(run, symptom.rerun, symptom.amount, remaining);
    scenario_free(without);
    return blame;
}

/* That a fault is needed does not make it enough. So "when" needs a run that has only the named faults. */
static struct suspected_cause confirm(const struct run *run, struct suspected_cause suspected_cause,
                                      struct symptom_test symptom) {
    const struct scenario *scenario = run->scenario;
    if (suspected_cause.fault == NULL || suspected_cause.is_unproven ||
        scenario->fault_count == 1u + (suspected_cause.also != NULL)) {
        return suspected_cause;
    }
    bool *keeps = memory_new(scenario->fault_count, sizeof *keeps);
    keeps[suspected_cause.fault->fault] = true;
    if (suspected_cause.also != NULL) {
        keeps[suspected_cause.also->fault] = true;
    }
    struct scenario *only = derive_with_faults(scenario, keeps);
    if (!appears_in(run, only, symptom)) {
        suspected_cause.is_unproven = true;
        suspected_cause.also = NULL;
    }
    scenario_free(only);
    free(keeps);
    return suspected_cause;
}

/* ---- Missed goals ---- */

struct missed_goal {
    const struct expectation *goal;
    struct interval period;
};

/* How far the goal's metric is beyond its bound. */
static double excess_in(const struct run *run, const struct expectation *goal, struct interval period) {
    const struct window window = {.intervals = &period, .count = 1};
    double value;
    if (!measures_value_for(run->measures, &goal->scope, goal->subject, &window, &value)) {
        return 0;
    }
    if (!goal_is_wish(goal)) { /* the scenario is meant to show this value */
        return expectation_allows(goal, value);
    }
    if (expectation_allows(goal, value)) {
        return 0;
    }
    if (goal->has_equal) {
        return fabs(value - goal->equal);
    }
    return goal->has_low && value < goal->low ? goal->low - value : value - goal->high;
}

static void read_miss(const struct run *run, const struct rerun *rerun, void *amount) {
    const struct missed_goal *missed = rerun->context;
    *(double *)amount = excess_in(run, missed->goal, missed->period);
}

struct suspected_cause blame_goal(const struct run *run, const struct fault_occurrence *fault,
                                  const struct expectation *goal, struct interval period) {
    assert(fault != NULL && !run_is_streaming(run));
    struct missed_goal missed = {goal, period};
    if (fault_is_random(&run->scenario->faults[fault->fault])) { /* other seeds have it at other times */
        missed.period = (struct interval){0, run->ended};
    }
    /* Some metrics are only counted if an expectation names them. */
    const struct expectation counted = {.kind = EXPECT_METRIC, .subject = goal->subject, .scope = goal->scope};
    const struct symptom_test symptom = {
        excess_in(run, goal, missed.period),
        {RERUN_SCENARIO, .only = &counted, .needs_operations = true, .read = read_miss, .context = &missed}};
    double remaining = 0;
    const enum blame blame = try_without(run, fault->fault, symptom, &remaining);
    struct suspected_cause suspected_cause = suspected_cause_of_fault(blame == BLAME_INNOCENT ? NULL : fault);
    suspected_cause.is_unproven = blame == BLAME_UNPROVEN;
    return confirm(run, suspected_cause, symptom);
}

/* ---- Violated checks ---- */

static void read_violation(const struct run *run, const struct rerun *, void *amount) {
    assert(run->result->expectation_count == 1);
    *(double *)amount = run->result->expectations[0].verdict == VERDICT_VIOLATED;
}

static struct expectation expectation_of(const struct scenario *scenario, const struct run_check *check) {
    struct expectation expectation = {
        .kind = EXPECT_CHECK, .subject = check->name, .about = check->about, .about_text = check->about_text};
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].within > 0 && text_is_same(scenario->expectations[i].subject, check->name)) {
            expectation.within = scenario->expectations[i].within;
        }
    }
    return expectation;
}

/* The latest occurrence before the violation whose fault has not been tried; NULL: none. */
static const struct fault_occurrence *next_suspect(const struct run *run, const struct run_check *check,
                                                   const bool *is_tried) {
    for (uint32_t i = cluster_occurrence_count(run->cluster); i-- > 0;) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const bool is_before = check->result.at < 0 || it->start <= check->result.at;
        if (is_before && !is_tried[it->fault] && fault_touched_total(&run->scenario->faults[it->fault], it) > 0) {
            return it;
        }
    }
    return NULL;
}

static bool is_violated_without_faults(const struct run *run, struct symptom_test symptom) {
    struct scenario *calm = derive_without_faults(run->scenario);
    const bool is_violated = appears_in(run, calm, symptom);
    scenario_free(calm);
    return is_violated;
}

struct suspected_cause blame_check(const struct run *run, const struct run_check *check,
                                   const struct fault_occurrence *likeliest, bool *needs_no_fault) {
    const struct expectation expectation = expectation_of(run->scenario, check);
    const struct symptom_test symptom = {1, {RERUN_SCENARIO, .only = &expectation, .read = read_violation}};
    bool *is_tried = memory_new(run->scenario->fault_count, sizeof *is_tried);
    struct suspected_cause found = suspected_cause_of_fault(NULL);
    bool is_proven = false;
    const struct fault_occurrence *suspect = likeliest != NULL ? likeliest : next_suspect(run, check, is_tried);
    for (; suspect != NULL && !is_proven; suspect = next_suspect(run, check, is_tried)) {
        double remaining;
        const enum blame blame = try_without(run, suspect->fault, symptom, &remaining);
        is_tried[suspect->fault] = true;
        is_proven = blame == BLAME_GUILTY;
        if (is_proven || (blame == BLAME_UNPROVEN && found.fault == NULL)) {
            found = suspected_cause_of_fault(suspect);
            found.is_unproven = !is_proven;
        }
    }
    for (; suspect != NULL && found.also == NULL; suspect = next_suspect(run, check, is_tried)) {
        double remaining;
        is_tried[suspect->fault] = true;
        found.also = try_without(run, suspect->fault, symptom, &remaining) == BLAME_GUILTY ? suspect : NULL;
    }
    free(is_tried);
    *needs_no_fault = found.fault == NULL && is_violated_without_faults(run, symptom);
    return confirm(run, found, symptom);
}

/* ---- Clocks ---- */

double run_lost_writes(const struct run *run) {
    double lost = 0;
    return measures_value(run->measures, "write.lost", measures_find_window(run->measures, "all"), &lost) ? lost : 0;
}

static void read_lost_writes(const struct run *run, const struct rerun *, void *lost) {
    *(double *)lost = run_lost_writes(run);
}

enum blame blame_clocks(const struct run *run, uint32_t system, double lost, double *remaining) {
    const struct scenario *scenario = run->scenario;
    bool *keeps = memory_new(scenario->fault_count, sizeof *keeps);
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        keeps[i] = scenario->faults[i].kind != FAULT_CLOCK_JUMP && scenario->faults[i].kind != FAULT_CLOCK_DRIFT;
    }
    struct scenario *equal = derive_with_faults(scenario, keeps);
    struct system_config *systems = arena_alloc(&equal->arena, scenario->system_count * sizeof *systems);
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        systems[i] = scenario->systems[i];
    }
    systems[system].clock_offsets = NULL;
    systems[system].clock_drifts = NULL;
    equal->systems = systems;
    const struct rerun rerun = {RERUN_SCENARIO, .scenario = equal, .read = read_lost_writes};
    const enum blame blame = blame_test(run, rerun, lost, remaining);
    scenario_free(equal);
    free(keeps);
    return blame;
}

/* ---- Retries ---- */

static void read_failed_share(const struct run *run, const struct rerun *, void *share) {
    *(double *)share = requests_failed_or_hanging_share(run);
}

bool blame_try_retries(const struct run *run, const struct workload_config *workload, const char *retries,
                       sim_time harmless_at, double *failed) {
    char *setting = memory_format("%s%s.retries=%s", workload->name[0] != '\0' ? "workloads." : "workload",
                                  workload->name, retries);
    struct scenario *retrying = derive_with_settings(run->scenario, (const char *[]){setting}, 1, nullptr);
    const struct rerun rerun = {RERUN_SCENARIO, .scenario = retrying, .harmless_at = harmless_at,
                                .read = read_failed_share};
    *failed = 0;
    const bool is_tried = retrying != nullptr && run_again(run, &rerun, failed) == RERUN_RAN;
    scenario_free(retrying);
    free(setting);
    return is_tried;
}
