#include "sim/judge/result.h"

#include "sim/analysis/product_gaps.h"
#include "sim/check/checks.h"
#include "sim/judge/findings/finding.h"

#include <math.h>

/* ---- Rows ---- */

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

struct run_expectation row_of_figure(const struct expectation *limit, double value, struct bounds bounds) {
    struct run_expectation row = {limit, bounds_verdict(&bounds, limit), .has_value = isfinite(value),
                                  .bounds = bounds};
    row.value = row.has_value ? value : 0;
    if (row.verdict != VERDICT_HOLDS || !row.has_value) {
        row.reason = bounds_reason(&bounds, value, limit);
    }
    return row;
}

const struct open_gap *result_open_gaps(const struct run *run) {
    if (run->result->gaps == nullptr) {
        run->result->gaps = gaps_list_open(run);
    }
    return run->result->gaps;
}

/* ---- The verdict ---- */

static enum verdict combine(enum verdict so_far, enum verdict row, enum row_weight weight) {
    static const int ranks[] = {[VERDICT_HOLDS] = 0, [VERDICT_INCONCLUSIVE] = 1, [VERDICT_VIOLATED] = 2};
    return weight == WEIGHT_COUNTS && ranks[row] > ranks[so_far] ? row : so_far;
}

static enum verdict combine_condition(enum verdict so_far, const struct run_condition *condition) {
    return combine(so_far, condition->reason.code == REASON_NONE ? VERDICT_HOLDS : VERDICT_INCONCLUSIVE,
                   condition->weight);
}

enum verdict result_verdict(const struct run_result *result) {
    static const enum verdict of_level[FINDING_LEVELS] = {[FINDING_FAILURE] = VERDICT_VIOLATED,
                                                          [FINDING_DOUBT] = VERDICT_INCONCLUSIVE,
                                                          [FINDING_WARNING] = VERDICT_HOLDS,
                                                          [FINDING_NOTE] = VERDICT_HOLDS};
    enum verdict verdict = combine_condition(combine_condition(VERDICT_HOLDS, &result->validity), &result->evidence);
    for (uint32_t i = 0; i < result->check_count; i++) {
        verdict = combine(verdict, result->checks[i].result.verdict, result->checks[i].weight);
    }
    for (uint32_t i = 0; i < result->expectation_count; i++) {
        verdict = combine(verdict, result->expectations[i].verdict, result->expectations[i].weight);
    }
    for (uint32_t i = 0; i < result->finding_count; i++) {
        verdict = combine(verdict, of_level[result->findings[i].level], WEIGHT_COUNTS);
    }
    return verdict;
}

const struct finding *result_find(const struct run_result *result, enum finding_kind kind) {
    for (uint32_t i = 0; i < result->finding_count; i++) {
        if (result->findings[i].kind == kind) {
            return &result->findings[i];
        }
    }
    return nullptr;
}

bool result_has_reason(const struct run_result *result, enum reason_code code) {
    for (uint32_t i = 0; i < result->expectation_count; i++) {
        if (result->expectations[i].reason.code == code) {
            return true;
        }
    }
    return false;
}

const struct reason *result_missing_evidence(const struct run_result *result) {
    const bool lacks_it = result->evidence.reason.code != REASON_NONE && result_verdict(result) != VERDICT_VIOLATED;
    return lacks_it ? &result->evidence.reason : nullptr;
}

/* ---- Violated checks ---- */

bool run_check_is_unexpected(const struct run_check *check) {
    return check->result.verdict == VERDICT_VIOLATED && check->weight == WEIGHT_COUNTS;
}

bool run_check_is_step(const struct run_check *check) {
    return check_is_of_steps(check_find(check->name));
}

const char *run_check_owner(const struct run *run, const struct run_check *check) {
    const struct scenario *scenario = run->scenario;
    uint32_t system = check->data != UINT32_MAX ? check->data : check->system;
    if (system != UINT32_MAX) {
        return scenario->system_count > 1 ? scenario->systems[system].name : NULL;
    }
    return check->workload != UINT16_MAX && scenario->workload_count > 1 ? scenario->workloads[check->workload].name
                                                                         : NULL;
}

/* Invariants come first, then what the scenario expects, then other claims. Within a rank, checks keep the order of
 * reports, in which linearizability is first. */
static int rank_of(const struct run_check *check) {
    if (check->is_claim) {
        return 2;
    }
    return check->system != UINT32_MAX ? 0 : 1;
}

const struct run_check *run_first_failure(const struct run *run) {
    const struct run_check *found = NULL;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        if (!run_check_is_unexpected(check)) {
            continue;
        }
        bool is_first = found == NULL || rank_of(check) < rank_of(found) ||
                        (rank_of(check) == 0 && rank_of(found) == 0 && check->result.at < found->result.at);
        found = is_first ? check : found;
    }
    return found;
}

/* At the same moment, a step says more than the harm that it does. */
static bool comes_before(const struct run *run, const struct run_check *one, const struct run_check *other) {
    const sim_time at = one->result.at >= 0 ? one->result.at : run->ended;
    const sim_time other_at = other->result.at >= 0 ? other->result.at : run->ended;
    if (at != other_at) {
        return at < other_at;
    }
    return run_check_is_step(one) && !run_check_is_step(other);
}

const struct run_check *run_explained_violation(const struct run *run) {
    const struct run_check *failure = run_first_failure(run), *first = NULL;
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        bool counts = it->result.verdict == VERDICT_VIOLATED;
        if (failure != NULL) {
            counts = it->system != UINT32_MAX && run_check_is_unexpected(it);
        }
        if (counts && (first == NULL || comes_before(run, it, first))) {
            first = it;
        }
    }
    return first != NULL ? first : failure;
}
