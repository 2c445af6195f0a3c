/* Findings about checks and expectations: what is violated, undecided, excused or not checked. */
#include "sim/judge/findings/detectors.h"

#include "sim/check/checks.h"
#include "sim/judge/evidence.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/results.h"

#include <stdio.h>

static struct finding finding_of_row(enum finding_form form, uint32_t index, enum verdict verdict, const char *name) {
    struct finding finding = {verdict == VERDICT_VIOLATED ? FINDING_VIOLATED : FINDING_UNDECIDED, form, .index = index};
    snprintf(finding.about, sizeof finding.about, "%s", name);
    return finding;
}

/* ---- Checks ---- */

static bool is_open(const struct run_check *check) {
    return check->result.verdict == VERDICT_INCONCLUSIVE && !check->is_vacuous &&
           (check->was_asked || check->weight == WEIGHT_COUNTS);
}

static void add_checks(const struct run *run, bool (*is_chosen)(const struct run_check *check)) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *it = &run->result->checks[i];
        if (is_chosen(it)) {
            finding_add(run, finding_of_row(FOUND_CHECK, i, it->result.verdict, it->name));
        }
    }
}

void detect_open_checks(const struct run *run) {
    if (result_verdict(run->result) != VERDICT_HOLDS) {
        add_checks(run, is_open);
    }
}

/* ---- Expectations ---- */

static bool has_finding_of_check(const struct run_result *result, const struct run_expectation *row) {
    for (uint32_t i = 0; i < result->check_count && row->expectation->kind == EXPECT_CHECK; i++) {
        const struct run_check *check = &result->checks[i];
        if (text_is_same(check->name, row->expectation->subject) &&
            (row->verdict == VERDICT_VIOLATED ? run_check_is_unexpected(check) : is_open(check))) {
            return true;
        }
    }
    return false;
}

static void add_expectations(const struct run *run) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *row = &run->result->expectations[i];
        const struct expectation *it = row->expectation;
        if (row->verdict != VERDICT_HOLDS && row->weight == WEIGHT_COUNTS && !has_finding_of_check(run->result, row)) {
            struct finding finding = finding_of_row(FOUND_EXPECTATION, i, row->verdict, it->subject);
            finding.demands_zero = (it->has_high && it->high == 0) || (it->has_equal && it->equal == 0);
            finding_add(run, finding);
        }
    }
}

bool expectation_holds_unclaimed(const struct run *run, const struct run_expectation *row) {
    const struct scenario *scenario = run->scenario;
    const struct expectation *it = row->expectation;
    return it->kind == EXPECT_CHECK && !it->is_violated && row->verdict == VERDICT_HOLDS &&
           scenario->design == nullptr && !claimed_is_unknown(scenario) && claimed_is_to_clients(it->subject) &&
           !claimed_or_implied(scenario, it->subject);
}

/* A pass says much less about a check that nothing in the design enforces. */
static void add_unclaimed_passes(const struct run *run) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        if (expectation_holds_unclaimed(run, &run->result->expectations[i])) {
            finding_add(run, (struct finding){.kind = FINDING_NOT_GUARANTEED});
            return;
        }
    }
}

/* ---- The rest ---- */

static void add_unjudged_claims(const struct run *run) {
    const struct run_result *result = run->result;
    bool has_excused = false, has_uncovered = false;
    for (uint32_t i = 0; i < result->unchecked_count; i++) {
        has_excused |= result->unchecked[i].is_excused;
        has_uncovered |= result->unchecked[i].reason.code == REASON_VIOLATED_BEYOND_CLAIM;
    }
    if (has_excused) {
        finding_add(run, (struct finding){.kind = FINDING_EXCUSED});
    }
    if (has_uncovered && result->validity.reason.code != REASON_OUTLIVES_PRODUCT) {
        finding_add(run, (struct finding){.kind = FINDING_BEYOND_GUARANTEE});
    }
}

/* A hunt's failure depends on luck. Any other saved failure is in doubt only under other rules. */
static bool is_failure_gone(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    const bool has_other_rules = scenario->results != 0 && scenario->results != RESULTS_NUMBER;
    return result_verdict(run->result) == VERDICT_HOLDS && !scenario->is_changed && !run->was_stopped &&
           !scenario->origin.has_seed && (has_other_rules || answer_is_of_hunt(scenario->answer));
}

void detect_verdicts(const struct run *run) {
    if (is_failure_gone(run)) {
        finding_add(run, (struct finding){.kind = FINDING_FAILURE_GONE});
    }
    add_checks(run, run_check_is_unexpected);
    add_expectations(run);
    if (run->result->evidence.reason.code != REASON_NONE && !run_skips_claims(run)) {
        finding_add(run, (struct finding){.kind = FINDING_UNDECIDED, .form = FOUND_NO_EVIDENCE});
    }
    if (evidence_has_dropped_setting(run)) {
        finding_add(run, (struct finding){.kind = FINDING_UNDECIDED, .form = FOUND_SETTING_DROPPED});
    }
    add_unjudged_claims(run);
    add_unclaimed_passes(run);
}
