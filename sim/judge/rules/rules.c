#include "sim/judge/rules/rules.h"

#include <math.h>
#include <stdcountof.h>

struct run_expectation row_inconclusive(struct run_expectation row, struct reason reason) {
    row.verdict = VERDICT_INCONCLUSIVE;
    row.reason = reason;
    return row;
}

struct run_expectation row_violated(struct run_expectation row, struct reason reason) {
    row.verdict = VERDICT_VIOLATED;
    row.reason = reason;
    return row;
}

struct run_expectation row_endless(struct run_expectation row, struct reason reason) {
    row.verdict = expectation_allows(row.expectation, (double)INFINITY) ? VERDICT_HOLDS : VERDICT_VIOLATED;
    row.reason = reason;
    return row;
}

/* The rest of a stopped run could have undone any miss, except that of a check that should hold. */
static struct run_expectation doubt_stopped_run(const struct run *run, struct run_expectation row) {
    const bool is_broken_for_good = row.expectation->kind == EXPECT_CHECK && !row.expectation->is_violated;
    const bool is_open = run->was_stopped && row.verdict == VERDICT_VIOLATED && !is_broken_for_good;
    return is_open ? row_inconclusive(row, row.reason) : row;
}

static bool limits_time(const struct scenario *, const struct expectation *limit) {
    return outages_limits_time(limit);
}

/* Most rules revise only a row that holds, so the first one that doubts a row gives its reason. */
static const struct {
    limit_rule *revise;
    bool is_for_metrics; /* only for limits whose value is that of a metric in this run */
    /* For a rule of RULES_OF_ANALYSIS: whether it may revise the row of this expectation. */
    bool (*needs_analysis)(const struct scenario *scenario, const struct expectation *expectation);
} limit_rules[] = {
    {staleness_bound_limit, true, nullptr},
    {hidden_loss_bound_limit, true, nullptr},
    {unfinished_bound_limit, true, nullptr},
    {doubt_stopped_run, false, nullptr},
    {effects_let_go, false, nullptr},
    {gaps_bound_limit, false, nullptr},
    {outages_bound_short, true, outages_is_short_limit},
    {outages_bound_regions, true, limits_time},
    {outages_bound_failures, true, limits_time},
    {guarantees_demand_copies, false, guarantees_apply_to},
    {guarantees_demand_claim, false, guarantees_apply_to},
    {guarantees_demand_durability, false, guarantees_apply_to},
};

static const struct {
    check_rule *revise;
    const char *check;
} check_rules[] = {
    {staleness_bound_check, "bounded-staleness"},
    {staleness_demand_chance, "linearizable"},
    {hidden_loss_check, "no-lost-writes"},
};

static bool is_of_metric(const struct run_expectation *row) {
    const struct expectation *limit = row->expectation;
    return limit->kind == EXPECT_METRIC && !limit->needs_case && !expectation_is_rto(limit) &&
           !expectation_is_rpo(limit) && row->reason.code != REASON_FAILURES_ARE_SLOWER;
}

struct run_expectation rules_apply(const struct run *run, enum rule_set set, struct run_expectation row) {
    for (size_t i = 0; i < countof(limit_rules); i++) {
        const enum rule_set own = limit_rules[i].needs_analysis != nullptr ? RULES_OF_ANALYSIS : RULES_OF_RUN;
        if (own == set && (!limit_rules[i].is_for_metrics || is_of_metric(&row))) {
            row = limit_rules[i].revise(run, row);
        }
    }
    return row;
}

void rules_apply_to_check(const struct run *run, const struct check_question *question, struct run_check *row) {
    for (size_t i = 0; i < countof(check_rules); i++) {
        if (text_is_same(check_rules[i].check, row->name)) {
            check_rules[i].revise(run, question, row);
        }
    }
}

bool rules_need_analysis(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        for (size_t k = 0; k < countof(limit_rules); k++) {
            if (limit_rules[k].needs_analysis != nullptr &&
                limit_rules[k].needs_analysis(scenario, &scenario->expectations[i])) {
                return true;
            }
        }
    }
    return false;
}
