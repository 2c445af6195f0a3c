#include "sim/judge/findings/levels.h"

#include "sim/analysis/service/cells.h"
#include "sim/check/progress/progress.h"
#include "sim/judge/evidence.h"
#include "sim/measure/metric_name.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>

/* ---- What a scenario expects ---- */

/* A bound expects trouble if a perfect run would miss it. Any bound on a loss says how much is acceptable. */
static bool expects_trouble(const struct expectation *goal) {
    if (goal->has_equal || metric_name_of(goal->subject).last == METRIC_LOST) {
        return !expectation_allows(goal, metric_more_is_better(goal->subject) ? 1 : 0) ||
               (goal->has_high && goal->high > 0);
    }
    return metric_more_is_better(goal->subject) ? goal->has_high : goal->has_low;
}

static bool is_expected(const struct scenario *scenario, enum finding_kind kind) {
    const struct finding_description *row = &finding_kinds[kind];
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *goal = &scenario->expectations[i];
        if (goal->kind == EXPECT_CHECK && goal->is_violated && text_has_word(row->expected_by, goal->subject)) {
            return true;
        }
        if (goal->kind == EXPECT_METRIC && metric_has_word(goal->subject, row->expected_by_metrics) &&
            expects_trouble(goal)) {
            return true;
        }
    }
    return false;
}

/* ---- Failures ---- */

static bool had_time_to_recover(const struct run *run) {
    sim_time healed;
    return progress_is_healed(run->cluster, &healed) && run->ended - healed > run_progress_limit(run->scenario);
}

static bool is_serious(const struct run *run, const struct finding *finding) {
    switch (finding->kind) {
    case FINDING_FAILS_WITHOUT_FAULT:
        return !finding_is_slight(finding);
    case FINDING_NO_RECOVERY:
        return finding->value > 0;
    case FINDING_REQUESTS_HANG:
        return had_time_to_recover(run);
    default:
        return true;
    }
}

static bool fails_unexpected(const struct run *run, const struct finding *finding) {
    const char *expected_by = finding_kinds[finding->kind].expected_by;
    return expected_by != NULL && !run->was_stopped && !evidence_has_dropped_setting(run) && is_serious(run, finding) &&
           !is_expected(run->scenario, finding->kind);
}

/* ---- "allow" and "deny" ---- */

/* Whether the finding is a worse form of this kind. */
static bool is_worse_form(const struct finding *finding, enum finding_kind of) {
    const enum finding_kind kind = finding->kind;
    switch (of) {
    case FINDING_WRITES_AT_RISK:
        return kind == FINDING_WRITES_LOST || kind == FINDING_COPIES_DESTROYED;
    case FINDING_WRITES_LOST:
        return kind == FINDING_COPIES_DESTROYED;
    case FINDING_PAUSE:
        return kind == FINDING_OUTAGE;
    case FINDING_READS_DOWN:
        return (finding->unserved >> ACCESS_READ & 1) != 0;
    case FINDING_WRITES_DOWN:
        return (finding->unserved >> ACCESS_WRITE & 1) != 0;
    case FINDING_REGION_DOWN:
    case FINDING_SLOW:
        return finding->unserved != 0;
    case FINDING_REQUESTS_FAIL:
        return finding->unserved != 0 || kind == FINDING_NO_RECOVERY || kind == FINDING_CLIENTS_WAIT ||
               (kind == FINDING_FAILS_WITHOUT_FAULT && finding->value > MANY_FAILURES);
    case FINDING_CLIENTS_WAIT:
        return kind == FINDING_REQUESTS_FAIL || is_worse_form(finding, FINDING_REQUESTS_FAIL);
    case FINDING_STAYS_DEGRADED:
        return kind == FINDING_NO_RECOVERY;
    default:
        return false;
    }
}

static bool is_allowed(const struct scenario *scenario, enum finding_kind kind) {
    return finding_list_has(&scenario->allowed, kind) ||
           (kind == FINDING_CLIENTS_WAIT && finding_list_has(&scenario->allowed, FINDING_REQUESTS_FAIL));
}

bool levels_tolerate(const struct scenario *scenario, enum finding_kind kind) {
    const char *expected_by = finding_kinds[kind].expected_by;
    return is_allowed(scenario, kind) || (expected_by != NULL && is_expected(scenario, kind));
}

bool scenario_has_only_caches(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct system_config *target = &scenario->systems[scenario->workloads[i].target];
        const struct traits traits = {.model = target->model, .params = target->params};
        if (!traits_apply(&traits, "evict=random|lru") || traits_integer(target, "most_keys") <= 0) {
            return false;
        }
    }
    return scenario->workload_count > 0;
}

bool levels_fail_on(const struct scenario *scenario, enum finding_kind loss) {
    assert(finding_kinds[loss].expected_by != nullptr);
    return !levels_tolerate(scenario, loss) && !(loss == FINDING_WRITES_LOST && scenario_has_only_caches(scenario));
}

static bool is_denied(const struct scenario *scenario, const struct finding *finding) {
    for (uint32_t i = 0; i < scenario->denied.count; i++) {
        if (is_worse_form(finding, (enum finding_kind)scenario->denied.kinds[i])) {
            return true;
        }
    }
    return finding_list_has(&scenario->denied, finding->kind);
}

/* ---- The whole ---- */

static enum finding_level level_in_run(const struct finding *finding, const struct run *run) {
    const struct scenario *scenario = run->scenario;
    if (finding->is_only_in_control || is_allowed(scenario, finding->kind) ||
        ((finding->is_avoided || finding->form == FOUND_WORKED_OFF) && !is_denied(scenario, finding))) {
        return FINDING_NOTE;
    }
    if (is_denied(scenario, finding) || (fails_unexpected(run, finding) && !run_is_compared(run))) {
        const bool is_overload = finding->kind == FINDING_BACKLOG_GROWS || finding->kind == FINDING_FAILS_WITHOUT_FAULT;
        return is_overload && evidence_outgrows_group(run) ? FINDING_DOUBT : FINDING_FAILURE;
    }
    const bool is_one_failover = finding->kind == FINDING_NEEDLESS_FAILOVER && finding->value == 1;
    return is_one_failover ? FINDING_NOTE : finding_kinds[finding->kind].level;
}

void finding_set_level(struct finding *finding, const struct run *run) {
    const enum finding_level usual = finding->is_off_topic ? FINDING_WARNING : finding_kinds[finding->kind].level;
    finding->level = run != nullptr ? level_in_run(finding, run) : usual;
    /* In a comparison it is the price of this design, and others may remain. */
    finding->fails_alone = run != nullptr && finding->level == FINDING_WARNING && fails_unexpected(run, finding);
}
