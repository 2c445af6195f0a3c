#include "sim/diagnose/blame.h"

#include "sim/base/memory.h"
#include "sim/report/goals.h"
#include "sim/scenario/derive.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

static enum blame try_without(const struct run *run, uint32_t fault, const struct run_symptom *symptom,
                              double *remaining) {
    struct scenario *without = derive_without_fault(run->scenario, fault);
    const enum blame blame = retrial_blame(run, without, symptom, remaining);
    scenario_free(without);
    return blame;
}

/* That a fault is needed does not make it enough. So "when" needs a run that has only the named faults. */
static struct occasion confirm(const struct run *run, struct occasion occasion, const struct run_symptom *symptom) {
    const struct scenario *scenario = run->scenario;
    if (occasion.fault == NULL || occasion.is_unproven || scenario->fault_count == 1u + (occasion.also != NULL)) {
        return occasion;
    }
    bool *keeps = memory_new(scenario->fault_count, sizeof *keeps);
    keeps[occasion.fault->fault] = true;
    if (occasion.also != NULL) {
        keeps[occasion.also->fault] = true;
    }
    struct scenario *only = derive_with_faults(scenario, keeps);
    double amount = 0;
    if (!retrial_measure(run, only, run->seed, symptom, &amount) || amount <= 0) {
        occasion.is_unproven = true;
        occasion.also = NULL;
    }
    scenario_free(only);
    free(keeps);
    return occasion;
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

static double measure_miss(const struct run_symptom *symptom, const struct run *run) {
    const struct missed_goal *missed = symptom->context;
    return excess_in(run, missed->goal, missed->period);
}

struct occasion blame_goal(const struct run *run, const struct fault_occurrence *fault, const struct expectation *goal,
                           struct interval period) {
    assert(fault != NULL && !run->options.is_lean);
    struct missed_goal missed = {goal, period};
    if (fault_is_random(&run->scenario->faults[fault->fault])) { /* other seeds have it at other times */
        missed.period = (struct interval){0, run->ended};
    }
    /* Some metrics are only counted if an expectation names them. */
    const struct expectation counted = {.kind = EXPECT_METRIC, .subject = goal->subject, .scope = goal->scope};
    struct run_symptom symptom = {
        .measure = measure_miss, .context = &missed, .expectation = &counted, .needs_operations = true};
    symptom.amount = measure_miss(&symptom, run);
    double remaining = 0;
    const enum blame blame = try_without(run, fault->fault, &symptom, &remaining);
    struct occasion occasion = occasion_of_fault(blame == BLAME_INNOCENT ? NULL : fault);
    occasion.is_unproven = blame == BLAME_UNPROVEN;
    return confirm(run, occasion, &symptom);
}

/* ---- Violated checks ---- */

static double measure_violation(const struct run_symptom *symptom, const struct run *run) {
    (void)symptom;
    assert(run->expectation_count == 1);
    return run->expectations[0].verdict == VERDICT_VIOLATED;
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

static bool is_violated_without_faults(const struct run *run, const struct run_symptom *symptom) {
    struct scenario *calm = derive_without_faults(run->scenario);
    double amount = 0;
    const bool is_violated = retrial_measure(run, calm, run->seed, symptom, &amount) && amount > 0;
    scenario_free(calm);
    return is_violated;
}

struct occasion blame_check(const struct run *run, const struct run_check *check,
                            const struct fault_occurrence *likeliest, bool *needs_no_fault) {
    const struct expectation expectation = expectation_of(run->scenario, check);
    const struct run_symptom symptom = {.measure = measure_violation, .amount = 1, .expectation = &expectation};
    bool *is_tried = memory_new(run->scenario->fault_count, sizeof *is_tried);
    struct occasion found = occasion_of_fault(NULL);
    bool is_proven = false;
    const struct fault_occurrence *suspect = likeliest != NULL ? likeliest : next_suspect(run, check, is_tried);
    for (; suspect != NULL && !is_proven; suspect = next_suspect(run, check, is_tried)) {
        double remaining;
        const enum blame blame = try_without(run, suspect->fault, &symptom, &remaining);
        is_tried[suspect->fault] = true;
        is_proven = blame == BLAME_GUILTY;
        if (is_proven || (blame == BLAME_UNPROVEN && found.fault == NULL)) {
            found = occasion_of_fault(suspect);
            found.is_unproven = !is_proven;
        }
    }
    for (; suspect != NULL && found.also == NULL; suspect = next_suspect(run, check, is_tried)) {
        double remaining;
        is_tried[suspect->fault] = true;
        found.also = try_without(run, suspect->fault, &symptom, &remaining) == BLAME_GUILTY ? suspect : NULL;
    }
    free(is_tried);
    *needs_no_fault = found.fault == NULL && is_violated_without_faults(run, &symptom);
    return confirm(run, found, &symptom);
}
