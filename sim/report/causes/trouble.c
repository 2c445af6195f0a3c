#include "sim/report/causes/trouble.h"

#include <assert.h>
#include <math.h>

enum { SLICES = 100 };

struct slice {
    struct interval interval;
    bool has_value;
    double value;
};

/* How far a value is beyond its bound, as a fraction of the bound, so that slices can be added. */
static double excess(const struct expectation *goal, double value) {
    double bound = goal->has_equal ? goal->equal : goal->has_low && !(value >= goal->low) ? goal->low : goal->high;
    return fabs(value - bound) / fmax(fabs(bound), 1e-9);
}

/* Cuts the window into slices of equal length, but none across a gap. */
static uint32_t cut(const struct run *run, const struct expectation *goal, struct slice *slices) {
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, goal, &own, &interval);
    sim_time total = 0;
    uint32_t count = 0;
    for (uint32_t i = 0; window != NULL && i < window->count; i++) {
        total += window->intervals[i].until - window->intervals[i].from;
    }
    sim_time unit = total >= SLICES * SIM_MILLISECOND ? SIM_MILLISECOND : 1; /* times that are easy to read */
    sim_time length = (total / SLICES + unit) / unit * unit;
    for (uint32_t i = 0; window != NULL && i < window->count; i++) {
        for (sim_time at = window->intervals[i].from; at < window->intervals[i].until && count < 2 * SLICES;
             at += length) {
            sim_time until = at + length < window->intervals[i].until ? at + length : window->intervals[i].until;
            slices[count++] = (struct slice){.interval = {at, until}};
        }
    }
    return count;
}

/* Finds the first and last slice of the worst period. Returns false if no slice has a value. */
static bool find_stretch(const struct expectation *goal, const struct slice *slices, uint32_t count, uint32_t *first,
                         uint32_t *last) {
    double worst = 0, sum = 0;
    uint32_t start = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (!slices[i].has_value) {
            continue; /* nothing was served in this slice, so the current period continues */
        }
        if (expectation_allows(goal, slices[i].value)) {
            sum = 0;
            continue;
        }
        start = sum > 0 ? start : i;
        sum += excess(goal, slices[i].value) + 1e-12;
        if (sum > worst) {
            worst = sum;
            *first = start;
            *last = i;
        }
    }
    /* The metric is a sum: each single slice is within the bound. */
    for (uint32_t i = 0; i < count && worst <= 0; i++) {
        bool is_most = slices[i].has_value &&
                       (!slices[*first].has_value || (goal->has_high ? slices[i].value > slices[*first].value
                                                                     : slices[i].value < slices[*first].value));
        *first = *last = is_most ? i : *first;
    }
    return count > 0 && slices[*first].has_value;
}

bool trouble_period(const struct run *run, const struct expectation *goal, struct interval *period,
                    sim_time *first_until) {
    assert(!run_is_streaming(run));
    struct slice slices[2 * SLICES];
    uint32_t count = cut(run, goal, slices), first = 0, last = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct window window = {.name = NULL, .intervals = &slices[i].interval, .count = 1};
        slices[i].has_value = measures_value_for(run->measures, &goal->scope, goal->subject, &window, &slices[i].value);
    }
    if (!find_stretch(goal, slices, count, &first, &last)) {
        return false;
    }
    *period = (struct interval){slices[first].interval.from, slices[last].interval.until};
    *first_until = slices[first].interval.until;
    return true;
}

sim_time trouble_time(const struct run *run, const struct run_check *check) {
    const struct check_result *result = &check->result;
    if (result->at < run->ended) {
        return result->at;
    }
    if (result->event_count > 0 && result->events[0].at < run->ended) {
        return result->events[0].at;
    }
    return -1;
}
