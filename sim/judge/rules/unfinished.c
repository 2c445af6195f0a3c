/* Limits that hold only because the end of the run cuts a figure off (sim/measure/cut_off.h), or because a closed load
 * hardly asks during an outage. A limit is violated if what is known already breaks it, and then its value is that
 * lower bound. It is inconclusive if what has not ended could break it. */
#include "sim/judge/rules/rules.h"

#include "sim/measure/cut_off.h"
#include "sim/measure/metric_name.h"

#include <math.h>

/* A share of the time of clients. Less can be the wait for a few slow replies. */
static constexpr double much_blocking = 0.05;

static struct reason reason_of(enum reason_code code, const struct cut_off *cut_off) {
    return (struct reason){code, .figures = {(double)cut_off->hanging, cut_off->longest_s, cut_off->worst},
                           .names = {cut_off->reason}};
}

/* ---- Durations ---- */

static struct run_expectation bound_duration(const struct cut_off *cut_off, struct run_expectation row) {
    const struct expectation *limit = row.expectation;
    if (cut_off->reason == nullptr || !limit->has_high || cut_off->worst <= limit->high) {
        return row;
    }
    const bool is_broken = cut_off->best > limit->high;
    if (row.verdict == VERDICT_VIOLATED && (!is_broken || cut_off->best < row.value)) {
        return row;
    }
    row.has_value = true;
    row.value = cut_off->best;
    return is_broken ? row_violated(row, reason_of(REASON_UNFINISHED_BREAKS_LIMIT, cut_off))
                     : row_inconclusive(row, reason_of(REASON_UNFINISHED_MAY_BREAK_LIMIT, cut_off));
}

/* Whether so many more samples, all of them long, could move this statistic of the others without limit. */
static bool can_move(uint64_t statistic, double unended, double ended) {
    if (statistic == METRIC_P50) {
        return unended >= ended;
    }
    if (statistic == METRIC_P99) {
        return 99 * unended >= ended;
    }
    return (statistic & (METRIC_SUM | METRIC_MEAN | METRIC_MAX)) != 0;
}

/* A model reports one of its own times only when that has ended. So only the clients can show that some have not. */
static struct cut_off cut_off_of_model(const struct run *run, const struct window *window,
                                       const struct run_expectation *row) {
    const struct metric_name name = metric_name_of(row->expectation->subject);
    double ended;
    if (!row->has_value || name.before_last != METRIC_TIME || metric_is_known(name.own) ||
        !measures_value(run->measures, metric_with_statistic(name.whole, "count").name, window, &ended)) {
        return (struct cut_off){};
    }
    struct cut_off cut_off = measures_cut_off(run->measures, "nines", window);
    if (!cut_off.is_hidden) {
        cut_off = measures_cut_off(run->measures, "outage.longest", window);
    }
    cut_off.best = row->value;
    cut_off.worst = can_move(name.last, fmax((double)cut_off.hanging, 1), ended) ? (double)INFINITY : row->value;
    return cut_off;
}

/* ---- Availability ---- */

static bool is_too_low(const struct expectation *limit, double share) {
    if (share >= 1) {
        return false;
    }
    const double value = metric_name_of(limit->subject).last == METRIC_NINES ? measures_nines(1 - share) : share;
    return value < (limit->has_low ? limit->low : limit->equal);
}

static struct run_expectation bound_availability(const struct cut_off *cut_off, struct run_expectation row) {
    const struct expectation *limit = row.expectation;
    if (row.verdict != VERDICT_HOLDS || (!limit->has_low && !limit->has_equal)) {
        return row;
    }
    if (cut_off->reason != nullptr && is_too_low(limit, cut_off->worst)) {
        return row_inconclusive(row, reason_of(REASON_UNFINISHED_MAY_FAIL, cut_off));
    }
    if (cut_off->outage_share > 0 && is_too_low(limit, 1 - fmin(cut_off->outage_share, cut_off->blocked_share))) {
        return row_inconclusive(row, (struct reason){REASON_CLOSED_LOAD_OUTAGE, .figures = {cut_off->outage_share}});
    }
    if (metric_is_availability_of_kind(limit->subject) && cut_off->blocked_share > much_blocking &&
        is_too_low(limit, 1 - cut_off->blocked_share)) {
        return row_inconclusive(row, (struct reason){REASON_CLOSED_LOAD_BLOCKED, .figures = {cut_off->blocked_share}});
    }
    return row;
}

struct run_expectation unfinished_bound_limit(const struct run *run, struct run_expectation row) {
    const struct expectation *limit = row.expectation;
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, limit, &own, &interval);
    if (window == nullptr || limit->is_effect) {
        return row;
    }
    struct cut_off cut_off = measures_cut_off_for(run->measures, &limit->scope, limit->subject, window);
    if (metric_unit(limit->subject) != UNIT_SECONDS) {
        return bound_availability(&cut_off, row);
    }
    if (cut_off.reason == nullptr) {
        cut_off = cut_off_of_model(run, window, &row);
    }
    return bound_duration(&cut_off, row);
}
