/* Findings about checks and expectations: what is violated, undecided, excused or not checked. */
#include "sim/judge/findings/detectors.h"

#include "sim/base/shell.h"
#include "sim/check/checks.h"
#include "sim/report/check_scope.h"
#include "sim/report/expectation.h"
#include "sim/report/reasons.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/words/names.h"
#include "sim/scenario/results.h"

#include <stdio.h>
#include <string.h>

static struct phrase take_phrase(struct text *text) {
    const struct phrase phrase = phrase_of("%s", text->length > 0 ? text->bytes : "");
    text_free(text);
    return phrase;
}

static enum finding_kind kind_of(enum verdict verdict) {
    return verdict == VERDICT_VIOLATED ? FINDING_VIOLATED : FINDING_UNDECIDED;
}

static void add_about(struct findings *findings, const char *name, struct run_finding finding) {
    snprintf(finding.about, sizeof finding.about, "%s", name);
    findings_add(findings, &finding);
}

/* The first line of a counterexample says what is wrong. */
void detect_open_checks(const struct run *run, struct findings *findings) {
    for (const struct run_check *it = run->result->checks; it < run->result->checks + run->result->check_count; it++) {
        const bool is_open = it->result.verdict == VERDICT_INCONCLUSIVE && !it->is_vacuous &&
                             (it->was_asked || it->is_claim || check_find(it->name)->must_decide);
        if (run_check_is_unexpected(it) || (is_open && result_verdict(run->result) != VERDICT_HOLDS)) {
            const struct check_detail detail = check_detail_with_names(run, it);
            int length = detail.first_line;
            length -= length > 0 && detail.text[length - 1] == ':';
            add_about(findings, it->name,
                      (struct run_finding){.kind = kind_of(it->result.verdict),
                                           .subject = phrase_of("%s", it->label),
                                           .detail = phrase_of("%.*s", length, detail.text)});
        }
    }
}

static bool has_finding_of_check(const struct run *run, const struct run_expectation *judged,
                                 const struct findings *findings) {
    for (const struct run_check *check = run->result->checks; check < run->result->checks + run->result->check_count;
         check++) {
        for (uint32_t i = 0; i < findings->count && text_is_same(check->name, judged->expectation->subject); i++) {
            const struct run_finding *it = &findings->items[i];
            if (it->kind == kind_of(judged->verdict) && strcmp(it->subject.text, check->label) == 0) {
                return true;
            }
        }
    }
    return false;
}

static void add_expectations(const struct run *run, struct findings *findings) {
    for (const struct run_expectation *it = run->result->expectations;
         it < run->result->expectations + run->result->expectation_count; it++) {
        if (it->verdict == VERDICT_HOLDS || it->weight == WEIGHT_DEFERRED ||
            (it->expectation->kind == EXPECT_CHECK && has_finding_of_check(run, it, findings))) {
            continue;
        }
        struct text words = {0}, result = {0};
        expectation_words(it->expectation, &words);
        expectation_result(it, &result);
        const struct expectation *goal = it->expectation;
        const bool demands_zero = (goal->has_high && goal->high == 0) || (goal->has_equal && goal->equal == 0);
        add_about(findings, goal->subject,
                  (struct run_finding){.kind = kind_of(it->verdict),
                                       .subject = take_phrase(&words),
                                       .demands_zero = demands_zero,
                                       .detail = take_phrase(&result)});
    }
}

static bool is_beyond_guarantee(const struct unchecked_claim *claim) {
    return !claim->is_excused && check_scope_is_violated(claim);
}

static void add_name_once(struct text *names, const struct run *run, uint32_t index) {
    for (uint32_t i = 0; i < index; i++) {
        if (is_beyond_guarantee(&run->result->unchecked[i]) &&
            text_is_same(run->result->unchecked[i].name, run->result->unchecked[index].name)) {
            return;
        }
    }
    text_add(names, "%s%s", names->length > 0 ? ", " : "", run->result->unchecked[index].name);
}

static void add_unjudged_claims(const struct run *run, struct findings *findings) {
    struct text excused = {0}, violated = {0};
    check_scope_add_excused(run, &excused);
    for (uint32_t i = 0;
         i < run->result->unchecked_count && !(run->result->validity.reason.code == REASON_OUTLIVES_PRODUCT); i++) {
        if (is_beyond_guarantee(&run->result->unchecked[i])) {
            add_name_once(&violated, run, i);
        }
    }
    findings_add_detail(findings, FINDING_EXCUSED, "", take_phrase(&excused));
    findings_add_detail(findings, FINDING_BEYOND_GUARANTEE, "", take_phrase(&violated));
}

/* A pass says much less about a check that nothing in the design enforces. */
static void add_unclaimed_passes(const struct run *run, struct findings *findings) {
    const struct scenario *scenario = run->scenario;
    struct text names = {0};
    if (scenario->design != NULL || claimed_is_unknown(scenario)) {
        return;
    }
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct expectation *goal = run->result->expectations[i].expectation;
        if (goal->kind == EXPECT_CHECK && !goal->is_violated && run->result->expectations[i].verdict == VERDICT_HOLDS &&
            claimed_is_to_clients(goal->subject) && !claimed_holds(scenario, goal->subject)) {
            text_add(&names, "%s%s", names.length > 0 ? ", " : "", goal->subject);
        }
    }
    if (names.length > 0) {
        findings_add(findings, &(struct run_finding){.kind = FINDING_NOT_GUARANTEED, .subject = take_phrase(&names)});
    }
}

/* A hunt's failure depends on luck. Any other saved failure is in doubt only under other rules. */
static void add_gone_failure(const struct run *run, struct findings *findings) {
    const struct scenario *scenario = run->scenario;
    if (result_verdict(run->result) != VERDICT_HOLDS || scenario->is_changed || run->was_stopped ||
        scenario->origin.has_seed) {
        return;
    }
    struct text detail = {0};
    if (scenario->results != 0 && scenario->results != RESULTS_NUMBER) {
        text_add(&detail, "the rules of Spacelike have changed since. To look for it again: spacelike hunt ");
        shell_path(&detail, scenario->path);
    }
    const bool is_hunted = answer_is_of_hunt(scenario->answer);
    if (is_hunted || detail.length > 0) {
        findings_add(findings, &(struct run_finding){.kind = FINDING_FAILURE_GONE, .detail = take_phrase(&detail)});
    }
}

void detect_verdicts(const struct analysis *analysis, struct findings *findings) {
    const struct run *run = analysis->run;
    detect_open_checks(run, findings);
    add_expectations(run, findings);
    if (run->result->evidence.reason.code != REASON_NONE && !run->options.skips_claims) {
        findings_add(findings, &(struct run_finding){
                                   .kind = FINDING_UNDECIDED,
                                   .subject = phrase_of("%s was tested, because %s",
                                                        load_ended(run->load).ok > 0 ? "not everything" : "nothing",
                                                        reason_words(&run->result->evidence.reason).text)});
    }
    add_unjudged_claims(run, findings);
    add_unclaimed_passes(run, findings);
    add_gone_failure(run, findings);
}
