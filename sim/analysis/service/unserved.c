#include "sim/analysis/service/unserved.h"

#include "sim/analysis/analysis.h"
#include "sim/measure/metric_name.h"
#include "sim/measure/time/interval.h"
#include <assert.h>
#include <math.h>

/* The requests that the metric is about, as an index of a period's outages. */
static int kind_of(const struct expectation *limit) {
    const struct metric_name name = metric_name_of(limit->subject);
    uint32_t operation = OP_READ;
    metric_find(name.own, &operation);
    const bool is_of_all = name.first == METRIC_OUTAGE || name.first == METRIC_AVAILABILITY;
    return is_of_all ? OUTAGE_OF_ALL : (int)access_of((enum operation_kind)operation);
}

bool limit_is_on_short_outages(const struct scenario *scenario, const struct expectation *limit) {
    return limit->kind == EXPECT_METRIC && !limit->is_effect && limit->has_high &&
           limit->high < (double)scenario->outage_after / 1e9 &&
           metric_ends_with(limit->subject, METRIC_OUTAGE, METRIC_TOTAL | METRIC_LONGEST);
}

bool limit_is_on_uptime(const struct expectation *limit) {
    return limit->kind == EXPECT_METRIC && !limit->is_effect && limit->has_low &&
           metric_is(limit->subject, "availability");
}

bool limits_need_table(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (limit_is_on_short_outages(scenario, it) || limit_is_on_uptime(it) || expectation_is_rpo(it) ||
            expectation_is_rto(it)) {
            return true;
        }
    }
    return false;
}

/* ---- Short outages ---- */

/* The part of an outage that lies in the window. */
static double length_within(const struct outage *outage, const struct window *window) {
    double length_s = 0;
    for (const struct interval *it = window->intervals; it < window->intervals + window->count; it++) {
        const double from_s = fmax(outage->from_s, (double)it->from / 1e9);
        const double until_s = fmin(outage->from_s + outage->length_s, (double)it->until / 1e9);
        length_s += fmax(until_s - from_s, 0);
    }
    return length_s;
}

/* As in the metric, an outage lasts while any kind of request has one. */
static struct outage join_outages(const struct period_cells *cells, struct outage outage) {
    for (const struct outage *other = cells->outages; other < cells->outages + ACCESS_COUNT; other++) {
        const double until_s = outage.from_s + outage.length_s, other_until_s = other->from_s + other->length_s;
        if (other->length_s > 0 && other->from_s <= until_s && outage.from_s <= other_until_s) {
            outage.from_s = fmin(outage.from_s, other->from_s);
            outage.length_s = fmax(until_s, other_until_s) - outage.from_s;
        }
    }
    return outage;
}

double unserved_measure_outages(const struct run *run, const struct expectation *limit) {
    const struct run_cells *cells = &run->analysis->cells;
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, limit, &own, &interval);
    assert(window != nullptr);
    const int kind = kind_of(limit);
    const bool is_total = metric_name_of(limit->subject).last == METRIC_TOTAL;
    double value_s = 0;
    for (const struct period_cells *it = cells->periods; it < cells->periods + cells->period_count; it++) {
        double length_s = length_within(&it->outages[kind], window);
        for (int access = 0; access < ACCESS_COUNT && kind == OUTAGE_OF_ALL; access++) {
            const struct outage joined = join_outages(it, it->outages[access]);
            length_s = fmax(length_s, length_within(&joined, window));
        }
        value_s = is_total ? value_s + length_s : fmax(value_s, length_s);
    }
    return value_s;
}

/* ---- Regions ---- */

static double share_of_window(const struct window *window, struct interval time) {
    const sim_time shared = window_length_within(window, time);
    return shared > 0 ? (double)shared / (double)window_length(window) : 0;
}

double unserved_measure_uptime(const struct run *run, const struct expectation *limit, uint32_t column) {
    const struct run_cells *cells = &run->analysis->cells;
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, limit, &own, &interval);
    const int kind = kind_of(limit);
    double served = 1;
    for (uint32_t i = NORMAL_PERIOD + 1; i < cells->period_count; i++) {
        const struct period_cells *period = &cells->periods[i];
        bool is_cut_off = false;
        for (int access = 0; access < ACCESS_COUNT; access++) {
            is_cut_off |= (kind == OUTAGE_OF_ALL || access == kind) && period->cells[column][access].is_cut_off;
        }
        if (is_cut_off) {
            const struct cell cell = cells_sum(period, 1u << column, kind);
            served -= share_of_window(window, period->time) * cell_failed_share(&cell);
        }
    }
    return served;
}

/* Whether the limit is about clients in this column. */
static bool counts_column(const struct run *run, const struct expectation *limit, uint32_t column) {
    const struct scenario *scenario = run->scenario;
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        const bool is_named = !metric_has_owner(limit->subject) || metric_is_owned_by(limit->subject, it->name) ||
                              metric_is_owned_by(limit->subject, scenario->systems[it->target].name);
        for (uint32_t i = 0; is_named && it->client_regions != nullptr && i < it->clients; i++) {
            if (choice_region_index(&run->analysis->setting, scenario, it->client_regions[i]) == column) {
                return true;
            }
        }
    }
    return false;
}

uint32_t unserved_find_worst_region(const struct run *run, const struct expectation *limit, double *share) {
    const struct analysis *analysis = run->analysis;
    uint32_t worst = UINT32_MAX;
    for (uint32_t column = 0; column < analysis->setting.region_count && analysis->setting.region_count > 1; column++) {
        const struct cell normal = cells_sum(&analysis->cells.periods[NORMAL_PERIOD], 1u << column, OUTAGE_OF_ALL);
        double served = fmax(unserved_measure_uptime(run, limit, column), 0);
        if (cell_failed_share(&normal) >= NOT_SERVED_SHARE) {
            served = fmin(served, 1 - cell_failed_share(&normal));
        }
        if (counts_column(run, limit, column) && (worst == UINT32_MAX || served < *share)) {
            worst = column;
            *share = served;
        }
    }
    return worst;
}
