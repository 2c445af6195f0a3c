#include "sim/ext/capacity/study/curve.h"

#include "sim/analysis/feed_facts.h"
#include "sim/analysis/load/load_dial.h"
#include "sim/base/memory.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* Shares of the capacity. They are closer where the curve bends. */
static const double shares[CURVE_MOST_POINTS] = {0.1, 0.25, 0.4, 0.55, 0.7, 0.8, 0.88, 0.95, 1, 1.05, 1.12, 1.25};

static double most_failed(const struct scenario *scenario) {
    double most = 0;
    for (const struct expectation *it = scenario->expectations;
         it < scenario->expectations + scenario->expectation_count; it++) {
        const bool is_of_run = it->until == 0 && (it->window == NULL || strcmp(it->window, "all") == 0);
        if (it->kind == EXPECT_METRIC && it->has_low && !it->is_effect && is_of_run &&
            phrase_ends_with(it->subject, "availability")) {
            most = most > 0 ? fmin(most, 1 - it->low) : 1 - it->low;
        }
    }
    return most;
}

/* Returns a bit for each kind of request that is timed. */
static uint32_t describe(const struct scenario *scenario, struct load_curve *curve) {
    const struct latency_goals goals = latency_goals_of(scenario);
    struct choice_setting *setting = memory_new(1, sizeof *setting);
    uint32_t kinds = 0, limited = 0;
    choice_setting_add(setting, scenario);
    for (int access = ACCESS_COUNT; access-- > 0;) {
        const bool occurs = setting->nouns[access].text[0] != '\0';
        kinds |= (uint32_t)occurs << access;
        if (occurs && goals.median_s[access] + goals.p99_s[access] > 0) {
            const bool is_same =
                goals.median_s[access] == curve->most_median_s && goals.p99_s[access] == curve->most_p99_s;
            limited = (is_same ? limited : 0) | 1u << access;
            curve->most_median_s = goals.median_s[access];
            curve->most_p99_s = goals.p99_s[access];
        }
    }
    kinds = limited != 0 ? limited : kinds;
    curve->timed = phrase_of("%ss", setting->nouns[kinds == 1u << ACCESS_WRITE ? ACCESS_WRITE : ACCESS_READ].text);
    if (__builtin_popcount(kinds) > 1) {
        curve->timed =
            phrase_of("%s or %ss, whichever is slower", curve->timed.text, setting->nouns[ACCESS_WRITE].text);
    }
    const struct system_config *target = &scenario->systems[scenario->workloads[0].target];
    curve->fanout = system_is_feed(target) ? feed_fanout(target) : "";
    curve->has_regions = setting->region_count > 1;
    curve->most_failed = most_failed(scenario);
    free(setting);
    return kinds;
}

static struct curve_point point_of(const struct run_cells *cells, uint32_t kinds, double load) {
    struct curve_point point = {load, (double)NAN, (double)NAN, 0};
    for (uint32_t i = 0; i < CHOICE_MOST_REGIONS * ACCESS_COUNT; i++) {
        const struct cell *cell = &cells->periods[NORMAL_PERIOD].cells[i / ACCESS_COUNT][i % ACCESS_COUNT];
        if ((kinds >> i % ACCESS_COUNT & 1) != 0) {
            point.median_s = fmax(point.median_s, cell->median_s);
            point.p99_s = fmax(point.p99_s, cell->p99_s);
        }
    }
    point.median_s = isfinite(point.median_s) ? point.median_s : (double)NAN;
    point.p99_s = isfinite(point.p99_s) ? point.p99_s : (double)NAN;
    for (uint32_t i = 0; i < cells->period_count; i++) {
        const struct cell total = cells_total(&cells->periods[i]);
        point.failed = fmax(point.failed, cell_failed_share(&total));
    }
    return point;
}

struct load_shares {
    const double *items;
    uint32_t count;
};

static bool measure_at(const struct scenario *scenario, const struct model_list *models,
                       const struct capacity *capacity, struct load_shares loads, struct load_curve *curve,
                       struct text *errors) {
    const struct scenario *tried = capacity->brief != NULL ? capacity->brief : scenario;
    const struct load_dial dial = load_dial_of(tried);
    /* If no load holds, the scenario's own shows why. */
    const double middle = capacity->outcome == CAPACITY_NONE ? capacity->own : capacity->load;
    struct run_report *report = memory_new(1, sizeof *report);
    bool is_good = true;
    *curve = (struct load_curve){
        .counts_clients = capacity->counts_clients, .outcome = capacity->outcome, .capacity = capacity->load};
    const uint32_t kinds = describe(scenario, curve);
    for (uint32_t i = 0; i < loads.count && is_good; i++) {
        const double load = load_dial_round(&dial, middle * loads.items[i]);
        if (curve->count == 0 || load > curve->points[curve->count - 1].load) {
            is_good = capacity_report(tried, models, load, capacity->seed, report, errors);
            curve->points[curve->count] = point_of(&report->cells, kinds, load);
            curve->count += is_good;
        }
    }
    free(report);
    return is_good;
}

bool curve_measure(const struct scenario *scenario, const struct model_list *models, const struct capacity *capacity,
                   struct load_curve *curve, struct text *errors) {
    return measure_at(scenario, models, capacity, (struct load_shares){shares, CURVE_MOST_POINTS}, curve, errors);
}

bool curve_measure_near_limit(const struct scenario *scenario, const struct model_list *models,
                              const struct capacity *capacity, struct load_curve *curve, struct text *errors) {
    static const double near_limit = CURVE_NEAR_LIMIT;
    return measure_at(scenario, models, capacity, (struct load_shares){&near_limit, 1}, curve, errors);
}

void curve_take_range(struct load_curve *curve, const struct capacity_range *range) {
    if (range->low == 0) {
        curve->outcome = CAPACITY_NONE;
    } else if (range->has_fits) {
        curve->low = range->low;
        curve->high = range->is_open ? (double)INFINITY : range->high;
    }
}
