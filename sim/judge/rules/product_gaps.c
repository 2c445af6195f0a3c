/* An expectation is inconclusive if a harm of the real product, which its model lacks, could turn it. */
#include "sim/judge/rules/rules.h"

#include "sim/analysis/product_gaps.h"
#include "sim/measure/metric_name.h"
#include "sim/measure/time/interval.h"

static const struct open_gap *open_gaps(const struct run *run) {
    if (run->result->gaps == nullptr) {
        run->result->gaps = gaps_list_open(run);
    }
    return run->result->gaps;
}

static bool outages_turn(const struct gap_outages *outages, const struct product_harm *harm,
                         const struct run_expectation *row, double window_s) {
    const struct expectation *limit = row->expectation;
    const struct metric_name name = metric_name_of(limit->subject);
    const double sign = harm->is_benefit ? -1 : 1;
    if (limit->has_low && (name.words & METRIC_AVAILABILITY) != 0) {
        const double lost_s = text_is_same(name.whole, "availability") ? outages->total_s : outages->failing_s;
        return (row->value - sign * lost_s / window_s < limit->low) != (row->value < limit->low);
    }
    if (limit->has_high && (name.words & METRIC_OUTAGE) != 0) {
        const bool only_lengthens = harm->longer > 0 && row->value > 0;
        const double change = (name.words & METRIC_COUNT) != 0   ? (only_lengthens ? 0 : outages->count)
                              : (name.words & METRIC_TOTAL) != 0 ? outages->total_s
                                                                 : outages->longest_s;
        return (row->value + sign * change > limit->high) != (row->value > limit->high);
    }
    if (limit->has_high && expectation_is_rto(limit)) {
        return outages->recovery_s > limit->high;
    }
    const bool is_of_waits = (name.words & (METRIC_LATENCY | METRIC_DELIVERY)) != 0;
    return limit->has_high && is_of_waits && outages->slow_s / window_s > name.tail;
}

/* For a harm that names what it turns. */
static bool is_named_by(const struct run *run, struct open_gap gap, const struct run_expectation *row) {
    const struct expectation *it = row->expectation;
    const struct product_harm *harm = gap.harm;
    const bool is_metric = it->kind == EXPECT_METRIC;
    const bool is_named =
        is_metric ? metric_has_word(it->subject, harm->turns_metrics) : text_has_word(harm->turns, it->subject);
    const bool has_room = harm->longer > 0 && is_metric && metric_unit(it->subject) == UNIT_SECONDS &&
                          row->value + (double)harm->longer / 1e9 <= it->high;
    return is_named && !has_room && !it->is_violated && !it->has_low &&
           (!harm->stays_down || gaps_first_outage(run, gap) != SIM_NEVER);
}

static bool could_turn(const struct run *run, struct open_gap gap, const struct run_expectation *row) {
    const struct expectation *limit = row->expectation;
    const struct product_harm *harm = gap.harm;
    if (harm->turns != nullptr) {
        return is_named_by(run, gap, row);
    }
    const bool stops_reads = harm->longer > 0 || harm->client_wait > 0 || harm->stays_down;
    if (limit->kind != EXPECT_METRIC || (!stops_reads && metric_has_word(limit->subject, METRIC_READ))) {
        return false;
    }
    struct window own;
    struct interval interval;
    const struct window *window = run_expectation_window(run, limit, &own, &interval);
    const double window_s =
        window != nullptr ? (double)window_length_within(window, (struct interval){0, run->ended}) / 1e9 : 0;
    if (window_s == 0) {
        return false;
    }
    const struct gap_outages outages = gaps_measure_outages(run, gap, window, limit->high, row->value);
    return outages_turn(&outages, harm, row, window_s);
}

struct run_expectation gaps_bound_limit(const struct run *run, struct run_expectation row) {
    for (const struct open_gap *gap = open_gaps(run); gap->harm != nullptr && !row.expectation->is_effect; gap++) {
        const enum verdict doubted = gap->harm->is_benefit ? VERDICT_VIOLATED : VERDICT_HOLDS;
        if (row.verdict == doubted && could_turn(run, *gap, &row)) {
            return row_inconclusive(row,
                                    (struct reason){row.has_value ? REASON_GAP_TURNS_VALUE : REASON_GAP_TURNS_VERDICT,
                                                    .names = {gap->harm->gap.text}});
        }
    }
    return row;
}

/* A server that stays down takes no wrong step. */
bool gaps_judge_checks(struct run *run) {
    bool is_outlived = false;
    for (const struct open_gap *gap = open_gaps(run); gap->harm != nullptr; gap++) {
        const sim_time from = gap->harm->stays_down && gap->harm->is_benefit ? gaps_first_outage(run, *gap) : SIM_NEVER;
        is_outlived |= from != SIM_NEVER;
        for (uint32_t i = 0; i < run->result->check_count && from != SIM_NEVER; i++) {
            struct run_check *row = &run->result->checks[i];
            if (row->result.verdict == VERDICT_VIOLATED && row->result.at >= from && !row->violation_expected &&
                text_has_word(gap->harm->turns, row->name)) {
                row->result.verdict = VERDICT_INCONCLUSIVE;
                row->reason = (struct reason){REASON_PRODUCT_IS_SAFER, .names = {gap->harm->gap.text}};
            }
        }
    }
    return is_outlived;
}
