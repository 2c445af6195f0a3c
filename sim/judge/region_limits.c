#include "sim/judge/region_limits.h"

#include "sim/measure/metric.h"
#include "sim/measure/time/interval.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

/* Without the name of a workload or a system. */
static const char *own_name(const struct expectation *goal) {
    const char *slash = strrchr(goal->subject, '/');
    return slash != NULL ? slash + 1 : goal->subject;
}

bool region_limits_is_about_time(const struct expectation *goal) {
    return goal->kind == EXPECT_METRIC && !goal->is_effect && goal->has_low &&
           text_is_same(own_name(goal), "availability");
}

bool region_limits_exist(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (region_limits_is_about_time(&scenario->expectations[i])) {
            return true;
        }
    }
    return false;
}

static double share_of_window(const struct window *window, struct interval time) {
    const sim_time shared = window_length_within(window, time);
    return shared > 0 ? (double)shared / (double)window_length(window) : 0;
}

double region_limits_served_time(const struct run *run, const struct run_cells *cells, const struct expectation *goal,
                                 uint32_t column) {
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, goal, &own, &interval);
    uint32_t operation = OP_READ;
    metric_find(own_name(goal), &operation);
    const bool is_of_all = text_is_same(own_name(goal), "availability");
    const int kind = is_of_all ? OUTAGE_OF_ALL : (int)access_of((enum operation_kind)operation);
    double served = 1;
    for (uint32_t i = NORMAL_PERIOD + 1; i < cells->period_count; i++) {
        const struct period_cells *period = &cells->periods[i];
        bool is_cut_off = false;
        for (int access = 0; access < ACCESS_COUNT; access++) {
            is_cut_off |= (is_of_all || access == kind) && period->cells[column][access].is_cut_off;
        }
        if (is_cut_off) {
            const struct cell cell = cells_sum(period, 1u << column, kind);
            served -= share_of_window(window, period->time) * cell_failed_share(&cell);
        }
    }
    return served;
}

/* Whether the goal is about clients in this column. */
static bool counts_column(const struct run *run, const struct choice_setting *setting, const struct expectation *goal,
                          uint32_t column) {
    const struct scenario *scenario = run->scenario;
    const int length = (int)(own_name(goal) - goal->subject);
    const struct phrase owner = phrase_of("%.*s", length > 0 ? length - 1 : 0, goal->subject);
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        const bool is_named = length == 0 || text_is_same(it->name, owner.text) ||
                              text_is_same(scenario->systems[it->target].name, owner.text);
        for (uint32_t i = 0; is_named && it->client_regions != NULL && i < it->clients; i++) {
            if (choice_region_index(setting, scenario, it->client_regions[i]) == column) {
                return true;
            }
        }
    }
    return false;
}

static void judge(struct run *run, const struct choice_setting *setting, const struct run_cells *cells,
                  struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    for (uint32_t column = 0; column < setting->region_count; column++) {
        const struct cell normal = cells_sum(&cells->periods[NORMAL_PERIOD], 1u << column, OUTAGE_OF_ALL);
        double served = region_limits_served_time(run, cells, goal, column);
        if (cell_failed_share(&normal) >= NOT_SERVED_SHARE) {
            served = fmin(served, 1 - cell_failed_share(&normal));
        }
        if (served < goal->low && counts_column(run, setting, goal, column)) {
            judged->verdict = VERDICT_INCONCLUSIVE;
            run->verdict = run->verdict == VERDICT_HOLDS ? VERDICT_INCONCLUSIVE : run->verdict;
            snprintf(judged->detail, sizeof judged->detail,
                     "the time in which any region is served, but %.40s is served for %.12s of it. To count requests, "
                     "limit the metric \"nines\", or \"%.20s.availability\"",
                     setting->regions[column].place.text, phrase_share(fmax(served, 0)).text,
                     setting->nouns[setting->nouns[ACCESS_WRITE].text[0] != '\0' ? ACCESS_WRITE : ACCESS_READ].text);
            return;
        }
    }
}

/* No time is an outage while some requests succeed, however many of the others fail. */
static void judge_failures(struct run *run, struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    struct window own;
    struct interval interval;
    const struct phrase name = phrase_of("%.*snines", (int)(own_name(goal) - goal->subject), goal->subject);
    double nines;
    if (!measures_value(run->measures, name.text, run_expectation_window(run, goal, &own, &interval), &nines)) {
        return;
    }
    const double served = 1 - pow(10, -nines);
    if (served < goal->low && served < judged->value - MANY_FAILURES) {
        judged->verdict = VERDICT_INCONCLUSIVE;
        run->verdict = run->verdict == VERDICT_HOLDS ? VERDICT_INCONCLUSIVE : run->verdict;
        snprintf(judged->detail, sizeof judged->detail,
                 "the time in which some requests succeed, but %.12s of them fail. To count requests, limit the metric "
                 "\"nines\"",
                 phrase_share(1 - served).text);
    }
}

void region_limits_judge(struct run *run, const struct choice_setting *setting, const struct run_cells *cells) {
    for (struct run_expectation *it = run->expectations; it < run->expectations + run->expectation_count; it++) {
        if (it->verdict == VERDICT_HOLDS && region_limits_is_about_time(it->expectation) && setting->region_count > 1) {
            judge(run, setting, cells, it);
        }
        if (it->verdict == VERDICT_HOLDS && it->has_value && region_limits_is_about_time(it->expectation)) {
            judge_failures(run, it);
        }
    }
}
