#include "sim/judge/expectations.h"

#include "sim/analysis/service/unserved.h"
#include "sim/judge/aftermath.h"
#include "sim/judge/checks.h"
#include "sim/judge/durability.h"
#include "sim/judge/effects.h"
#include "sim/judge/evidence.h"
#include "sim/judge/measurement.h"
#include "sim/judge/pacelc.h"
#include "sim/judge/residency.h"
#include "sim/measure/clients/loss.h"
#include "sim/measure/cut_off.h"
#include "sim/measure/metric_name.h"
#include "sim/run/script/review.h"

#include <math.h>

/* The cores of nodes without service times are never busy, so their metrics are 0 whatever happens. */
static bool lacks_inputs(const struct run *run, const char *name) {
    const bool is_of_cores = metric_is(name, "queue.length.mean") || metric_is(name, "queue.number.mean") ||
                             metric_is(name, "queue.utilisation");
    double inputs;
    return is_of_cores &&
           measures_value(run->measures, metric_sibling(name, "queue.inputs").name,
                          measures_find_window(run->measures, "all"), &inputs) &&
           inputs == 0;
}

static bool lacks_prices(const struct scenario *scenario) {
    bool lacks = false;
    for (uint32_t i = 0; i < scenario->system_count && scenario->tariffs != nullptr; i++) {
        lacks |= scenario->tariffs[i].lacks_prices;
    }
    return lacks;
}

static struct run_expectation judge_metric(const struct run *run, struct run_expectation row) {
    const struct expectation *limit = row.expectation;
    if (limit->is_vacuous) {
        return row_inconclusive(row, (struct reason){.code = REASON_TABLE_NEVER_CHANGES});
    }
    if (metric_is_cost(limit->subject) && lacks_prices(run->scenario)) {
        return row_inconclusive(row, (struct reason){.code = REASON_NO_PRICE_OF_REQUESTS});
    }
    const bool has_loss = limit->is_after_loss && loss_moment(run->measures) != SIM_NEVER;
    if (limit->is_after_loss && (!has_loss || aftermath_awaits_analysis(run))) {
        return row_inconclusive(row, (struct reason){.code = REASON_NO_FAULT});
    }
    const struct measurement figure = has_loss && run_is_whole(run)
                                          ? aftermath_of(run)->figures[limit - run->scenario->expectations]
                                          : measurement_of_limit(run, limit, WIDEN_ALL);
    if (figure.value == 0 && lacks_inputs(run, limit->subject)) {
        return row_inconclusive(row, (struct reason){.code = REASON_NO_INPUTS});
    }
    row = figure.is_known ? row_of_figure(limit, figure.value, figure.bounds)
                          : row_inconclusive(row, (struct reason){.code = REASON_NO_SAMPLES});
    row.clients = figure.clients;
    return row;
}

static struct run_expectation judge_fault(const struct run *run, struct run_expectation row) {
    uint64_t touched = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        const struct fault_config *fault = &run->scenario->faults[occurrence->fault];
        if (text_is_same(fault->name, row.expectation->subject)) {
            touched += fault_touched_total(fault, occurrence);
        }
    }
    return row_of_figure(row.expectation, (double)touched, bounds_exactly((double)touched));
}

/* The check may have a row for each of several systems or workloads. It is violated if one of them is. One that had
 * nothing to judge does not count as holding. */
static struct run_expectation judge_check(const struct run *run, struct run_expectation row) {
    const struct expectation *expectation = row.expectation;
    const struct run_check *open = nullptr;
    bool is_violated = false;
    uint64_t looked_at = 0;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        if (run_check_is_for(check, expectation)) {
            is_violated = is_violated || check->result.verdict == VERDICT_VIOLATED;
            open = open == nullptr && check->result.verdict == VERDICT_INCONCLUSIVE ? check : open;
            looked_at += check->result.looked_at;
        }
    }
    if (!is_violated && open != nullptr) {
        const bool had_chance = verdict_chances(&open->result) > 0;
        return row_inconclusive(row,
                                had_chance ? (struct reason){.code = REASON_NO_VERDICT} : run_check_reason(run, open));
    }
    if (!is_violated && looked_at == 0) {
        return row_inconclusive(row, reason_without_chance(expectation->subject, expectation->about));
    }
    row.verdict = is_violated == expectation->is_violated ? VERDICT_HOLDS : VERDICT_VIOLATED;
    return row;
}

/* A run that does not reach the state is not a failure, because another seed may reach it. */
static struct run_expectation judge_sometimes(const struct run *run, struct run_expectation row) {
    struct state_pair pair;
    const char *at;
    const struct states_reached reached = states_reached(run->states);
    states_read(row.expectation->subject, &pair, &at);
    row.weight = (run->options.checks & CHECKS_DEFER_SOMETIMES) != 0 ? WEIGHT_DEFERRED : WEIGHT_COUNTS;
    return states_has(&reached, pair) ? row : row_inconclusive(row, (struct reason){.code = REASON_STATE_NOT_REACHED});
}

static struct run_expectation judge_lines(const struct run *run, struct run_expectation row) {
    if (run->was_stopped) {
        return row_inconclusive(row, (struct reason){.code = REASON_STOPPED});
    }
    [[gnu::cleanup(script_review_free)]] struct script_review review = script_review_of_run(run);
    if (review.failure.text[0] != '\0') {
        const char *failure = arena_text(world_state(run->world), review.failure.text);
        return row_violated(row, (struct reason){REASON_QUOTED, .names = {failure}});
    }
    row.reason = (struct reason){REASON_LINES_MET, .figures = {review.expectation_count}};
    return row;
}

static struct run_expectation judge_by_kind(const struct run *run, const struct expectation *expectation) {
    const struct run_expectation row = {.expectation = expectation};
    switch (expectation->kind) {
    case EXPECT_CHECK:
        return judge_check(run, row);
    case EXPECT_METRIC:
        return expectation_is_rto(expectation) || expectation_is_rpo(expectation) ? durability_judge(run, row)
                                                                                  : judge_metric(run, row);
    case EXPECT_PACELC:
        return pacelc_judge_expectation(run, row);
    case EXPECT_SOMETIMES:
        return judge_sometimes(run, row);
    case EXPECT_STAY:
        return residency_judge(run, row);
    case EXPECT_LINES:
        return judge_lines(run, row);
    default:
        return judge_fault(run, row);
    }
}

enum verdict expectation_verdict_in(const struct run *run, const struct expectation *expectation) {
    return judge_by_kind(run, expectation).verdict;
}

static struct run_expectation judge_expectation(const struct run *run, const struct expectation *it) {
    const struct run_expectation row =
        it->needs_case ? (struct run_expectation){it, VERDICT_INCONCLUSIVE, .reason.code = REASON_NEEDS_CASE}
                       : durability_demand_design(run, judge_by_kind(run, it));
    return effects_let_go(run, evidence_weigh_expectation(run, row));
}

void expectations_judge(struct run *run) {
    const struct scenario *scenario = run->scenario;
    struct run_result *result = run->result;
    result->expectations =
        arena_alloc(world_state(run->world), scenario->expectation_count * sizeof *result->expectations);
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].seed_last == 0) { /* one run cannot judge what is about many seeds */
            result->expectations[result->expectation_count++] = judge_expectation(run, &scenario->expectations[i]);
        }
    }
}

void expectations_judge_by_table(struct run *run) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        struct run_expectation *row = &run->result->expectations[i];
        const struct expectation *limit = row->expectation;
        const bool has_waited = aftermath_needs_analysis(run->scenario) &&
                                (expectation_is_rto(limit) || expectation_is_rpo(limit) || limit->is_after_loss);
        const bool is_beyond_model = limit->kind == EXPECT_METRIC && evidence_outgrows_group(run);
        if (has_waited || is_beyond_model || limit_is_on_short_outages(run->scenario, limit) ||
            limit_is_on_uptime(limit)) {
            *row = judge_expectation(run, limit);
        }
        if (expectation_is_rpo(limit)) {
            *row = durability_judge_by_table(run, *row);
        }
    }
}
