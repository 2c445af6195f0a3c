/* The words of the findings about checks and expectations. */
#include "sim/report/findings/tell.h"

#include "sim/base/shell.h"
#include "sim/judge/findings/detectors.h"
#include "sim/report/check_scope.h"
#include "sim/report/expectation.h"
#include "sim/report/reasons.h"
#include "sim/scenario/results.h"

static struct phrase take_phrase(struct text *text) {
    const struct phrase phrase = phrase_of("%s", text->length > 0 ? text->bytes : "");
    text_free(text);
    return phrase;
}

/* The first line of a counterexample says what is wrong. */
static void tell_check(const struct run *run, struct run_finding *finding) {
    const struct run_check *check = &run->result->checks[finding->fact.index];
    const struct check_detail detail = check_detail_with_names(run, check);
    const int length = detail.first_line - (detail.first_line > 0 && detail.text[detail.first_line - 1] == ':');
    finding->subject = phrase_of("%s", check->label);
    finding->detail = phrase_of("%.*s", length, detail.text);
}

static void tell_expectation(const struct run *run, struct run_finding *finding) {
    const struct run_expectation *row = &run->result->expectations[finding->fact.index];
    struct text words = {}, result = {};
    expectation_words(row->expectation, &words);
    expectation_result(row, &result);
    finding->subject = take_phrase(&words);
    finding->detail = take_phrase(&result);
}

void tell_row(const struct run *run, struct run_finding *finding) {
    switch (finding->fact.form) {
    case FOUND_CHECK:
        tell_check(run, finding);
        break;
    case FOUND_EXPECTATION:
        tell_expectation(run, finding);
        break;
    case FOUND_BACKLOG_MAY_SETTLE:
        tell_backlog(run, finding);
        break;
    case FOUND_OUTAGE_UNTRIED:
        tell_untried_outage(run, finding);
        break;
    case FOUND_NO_NORMAL_TIME:
        tell_missing_normal(run, finding);
        break;
    case FOUND_LOSS_NOT_REPEATED:
        finding->subject = phrase_of("whether writes are lost");
        finding->detail = reason_words(&(struct reason){.code = REASON_LOSS_NOT_REPEATED});
        break;
    case FOUND_SETTING_DROPPED:
        finding->subject = reason_words(&(struct reason){REASON_SETTING_DROPPED, .names = {run->scenario->dropped}});
        break;
    case FOUND_NO_CELEBRITY:
        finding->subject = phrase_of("the largest fan-out");
        finding->detail = phrase_of("no celebrity has posted. Run for longer, or let popular users post more, with "
                                    "\"posters\": {\"zipf\": {\"exponent\": 1}} in the workload");
        break;
    default:
        finding->subject =
            phrase_of("%s was tested, because %s", load_ended(run->load).ok > 0 ? "not everything" : "nothing",
                      reason_words(&run->result->evidence.reason).text);
    }
}

void tell_excused(const struct run *run, struct run_finding *finding) {
    struct text claims = {};
    check_scope_add_excused(run, &claims);
    finding->detail = take_phrase(&claims);
}

/* Whether it is the first claim of its name that is violated under a fault which it does not cover. */
static bool is_first_beyond(const struct run_result *result, uint32_t index) {
    for (uint32_t i = 0; i <= index; i++) {
        if (result->unchecked[i].reason.code == REASON_VIOLATED_BEYOND_CLAIM &&
            text_is_same(result->unchecked[i].name, result->unchecked[index].name)) {
            return i == index;
        }
    }
    return false;
}

void tell_beyond_guarantee(const struct run *run, struct run_finding *finding) {
    struct text names = {};
    for (uint32_t i = 0; i < run->result->unchecked_count; i++) {
        if (is_first_beyond(run->result, i)) {
            text_add(&names, "%s%s", names.length > 0 ? ", " : "", run->result->unchecked[i].name);
        }
    }
    finding->detail = take_phrase(&names);
}

void tell_not_guaranteed(const struct run *run, struct run_finding *finding) {
    struct text names = {};
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *row = &run->result->expectations[i];
        if (expectation_holds_unclaimed(run, row)) {
            text_add(&names, "%s%s", names.length > 0 ? ", " : "", row->expectation->subject);
        }
    }
    finding->subject = take_phrase(&names);
}

void tell_failure_gone(const struct run *run, struct run_finding *finding) {
    struct text detail = {};
    if (run->scenario->results != 0 && run->scenario->results != RESULTS_NUMBER) {
        text_add(&detail, "the rules of Spacelike have changed since. To look for it again: spacelike hunt ");
        shell_path(&detail, run->scenario->path);
    }
    finding->detail = take_phrase(&detail);
}
