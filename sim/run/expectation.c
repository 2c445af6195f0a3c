/* What the scenario expects of a run, in the run's own windows and times. */
#include "sim/run/run.h"

#include "sim/check/progress/progress.h"
#include "sim/measure/clients/loss.h"

const struct window *run_expectation_window(const struct run *run, const struct expectation *expectation,
                                            struct window *own, struct interval *interval) {
    *interval = expectation_own_interval(run->scenario, expectation);
    if (interval->until != 0) {
        *own = (struct window){.name = "own", .intervals = interval, .count = 1};
        return own;
    }
    return measures_find_window(run->measures, expectation->window != NULL ? expectation->window : "all");
}

bool expectation_allows(const struct expectation *expectation, double value) {
    return (!expectation->has_low || value >= expectation->low) &&
           (!expectation->has_high || value <= expectation->high) &&
           (!expectation->has_equal || value == expectation->equal);
}

sim_time run_failover_time(const struct scenario *scenario) {
    return progress_failover(scenario->systems, scenario->system_count);
}

sim_time run_progress_limit(const struct scenario *scenario) {
    return progress_limit(run_failover_time(scenario));
}

bool expectation_is_rto(const struct expectation *expectation) {
    return expectation->kind == EXPECT_METRIC && text_is_same(expectation->subject, METRIC_RTO);
}

bool expectation_is_rpo(const struct expectation *expectation) {
    return expectation->kind == EXPECT_METRIC && text_is_same(expectation->subject, METRIC_RPO);
}

bool goal_is_wish(const struct expectation *goal) {
    if (goal->is_effect || goal->is_violated || (goal->kind != EXPECT_CHECK && goal->kind != EXPECT_METRIC)) {
        return false;
    }
    if (goal->kind == EXPECT_CHECK || goal->goal != NULL || !goal->has_equal || !metric_has_direction(goal->subject)) {
        return true;
    }
    return metric_more_is_better(goal->subject) || goal->equal == 0;
}
