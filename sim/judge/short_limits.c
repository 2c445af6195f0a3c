#include "sim/judge/short_limits.h"

#include "sim/measure/metric.h"
#include "sim/run/run.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

static bool is_total(const struct expectation *goal) {
    return phrase_ends_with(goal->subject, "outage.total");
}

static bool is_short_limit(const struct scenario *scenario, const struct expectation *goal) {
    if (goal->kind != EXPECT_METRIC || goal->is_effect || !goal->has_high) {
        return false;
    }
    const bool is_of_outages = is_total(goal) || phrase_ends_with(goal->subject, "outage.longest");
    return is_of_outages && goal->high < (double)scenario->outage_after / 1e9;
}

bool short_limits_exist(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (is_short_limit(scenario, &scenario->expectations[i])) {
            return true;
        }
    }
    return false;
}

/* An index of a period's outages. */
static int kind_of(const struct expectation *goal) {
    const char *slash = strrchr(goal->subject, '/'), *name = slash != NULL ? slash + 1 : goal->subject;
    uint32_t operation = OP_READ;
    if (strncmp(name, "outage.", strlen("outage.")) == 0) {
        return OUTAGE_OF_ALL;
    }
    metric_find(name, &operation);
    return (int)access_of((enum operation_kind)operation);
}

/* The part of a stop that lies in the window. */
static double length_within(const struct outage *stop, const struct window *window) {
    double length_s = 0;
    for (const struct interval *it = window->intervals; it < window->intervals + window->count; it++) {
        const double from_s = fmax(stop->from_s, (double)it->from / 1e9);
        const double until_s = fmin(stop->from_s + stop->length_s, (double)it->until / 1e9);
        length_s += fmax(until_s - from_s, 0);
    }
    return length_s;
}

/* As in the metric, an outage lasts while any kind of request has one. */
static struct outage join_stops(const struct period_cells *cells, struct outage stop) {
    for (const struct outage *other = cells->outages; other < cells->outages + ACCESS_COUNT; other++) {
        const double until_s = stop.from_s + stop.length_s, other_until_s = other->from_s + other->length_s;
        if (other->length_s > 0 && other->from_s <= until_s && stop.from_s <= other_until_s) {
            stop.from_s = fmin(stop.from_s, other->from_s);
            stop.length_s = fmax(until_s, other_until_s) - stop.from_s;
        }
    }
    return stop;
}

static double measure(const struct run *run, const struct run_cells *cells, const struct expectation *goal) {
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, goal, &own, &interval);
    assert(window != NULL); /* the limit holds by its metric */
    double value_s = 0;
    for (const struct period_cells *it = cells->periods; it < cells->periods + cells->period_count; it++) {
        double length_s = length_within(&it->outages[kind_of(goal)], window);
        for (int access = 0; access < ACCESS_COUNT && kind_of(goal) == OUTAGE_OF_ALL; access++) {
            const struct outage joined = join_stops(it, it->outages[access]);
            length_s = fmax(length_s, length_within(&joined, window));
        }
        value_s = is_total(goal) ? value_s + length_s : fmax(value_s, length_s);
    }
    return value_s;
}

static void judge(struct run *run, const struct run_cells *cells, struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    const struct phrase floor = phrase_seconds((double)run->scenario->outage_after / 1e9);
    const bool is_of_one_workload = strchr(goal->subject, '/') != NULL && run->scenario->workload_count > 1;
    if (is_of_one_workload) { /* the table pools the workloads */
        judged->verdict = VERDICT_INCONCLUSIVE;
        judged->has_value = false;
        run->verdict = run->verdict == VERDICT_HOLDS ? VERDICT_INCONCLUSIVE : run->verdict;
        snprintf(judged->detail, sizeof judged->detail,
                 "the metric leaves out stops below %.20s; set \"outage_after\" to the limit, or less", floor.text);
        return;
    }
    judged->value = fmax(judged->value, measure(run, cells, goal));
    if (judged->value > goal->high) {
        judged->verdict = run->verdict = VERDICT_VIOLATED;
        snprintf(judged->detail, sizeof judged->detail, "a stop; the metric leaves out those below %.20s", floor.text);
    }
}

void short_limits_judge(struct run *run, const struct run_cells *cells) {
    for (struct run_expectation *it = run->expectations; it < run->expectations + run->expectation_count; it++) {
        if (it->verdict == VERDICT_HOLDS && is_short_limit(run->scenario, it->expectation)) {
            judge(run, cells, it);
        }
    }
}
