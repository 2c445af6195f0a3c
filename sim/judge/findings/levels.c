/* The level of a finding in one scenario. Its row gives the usual one. Some findings fail a scenario that
 * does not expect them, and the scenario's "allow" and "deny" have the last word. */
#include "sim/judge/findings/detectors.h"

#include "sim/check/progress/progress.h"
#include "sim/measure/metric_name.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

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

static bool is_serious(const struct run *run, const struct run_finding *finding) {
    switch (finding->kind) {
    case FINDING_FAILS_WITHOUT_FAULT:
        return !finding_is_slight(finding);
    case FINDING_NO_RECOVERY:
        return finding->most > 0;
    case FINDING_REQUESTS_HANG:
        return had_time_to_recover(run);
    default:
        return true;
    }
}

static bool fails_unexpected(const struct run *run, const struct run_finding *finding) {
    const char *expected_by = finding_kinds[finding->kind].expected_by;
    return expected_by != NULL && !run->was_stopped && is_serious(run, finding) &&
           !is_expected(run->scenario, finding->kind);
}

/* ---- "allow" and "deny" ---- */

/* Whether the finding is a worse form of this kind. */
static bool is_worse_form(const struct run_finding *finding, enum finding_kind of) {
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
               (kind == FINDING_FAILS_WITHOUT_FAULT && finding->most > MANY_FAILURES);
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

bool levels_accept(const struct scenario *scenario, enum finding_kind kind) {
    assert(finding_kinds[kind].expected_by != NULL);
    return is_allowed(scenario, kind) || is_expected(scenario, kind);
}

static bool is_denied(const struct scenario *scenario, const struct run_finding *finding) {
    for (uint32_t i = 0; i < scenario->denied.count; i++) {
        if (is_worse_form(finding, (enum finding_kind)scenario->denied.kinds[i])) {
            return true;
        }
    }
    return finding_list_has(&scenario->denied, finding->kind);
}

/* ---- The whole ---- */

static int compare_findings(const void *a, const void *b) {
    return finding_compare(a, b);
}

void levels_apply(const struct run *run, struct findings *findings) {
    const struct scenario *scenario = run->scenario;
    for (struct run_finding *it = findings->items; it < findings->items + findings->count; it++) {
        if (it->is_only_in_twin || is_allowed(scenario, it->kind) || (it->is_avoided && !is_denied(scenario, it))) {
            it->level = FINDING_NOTE;
        } else if (is_denied(scenario, it) || (fails_unexpected(run, it) && !run->options.is_compared)) {
            it->level = FINDING_FAILURE;
        } else if (it->kind == FINDING_NEEDLESS_FAILOVER && it->most == 1) {
            it->level = FINDING_NOTE;
        } else if (fails_unexpected(run, it)) { /* it is the price of this design, and others may remain */
            it->fails_alone = true;
        }
    }
    qsort(findings->items, findings->count, sizeof findings->items[0], compare_findings);
}
