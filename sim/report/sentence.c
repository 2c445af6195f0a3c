#include "sim/report/sentence.h"

#include "sim/diagnose/blame.h"
#include "sim/measure/metric_name.h"
#include "sim/report/additions.h"
#include "sim/report/causes/period_cause.h"
#include "sim/report/causes/suspected_cause_words.h"
#include "sim/report/causes/trouble.h"
#include "sim/report/check_words.h"
#include "sim/report/design/fault_words.h"
#include "sim/report/goals.h"
#include "sim/report/metric_words.h"
#include "sim/report/reasons.h"

#include <stdlib.h>
#include <string.h>

struct teller {
    const struct run *run;
    const struct sentence_source *source; /* NULL: the run may have dropped its operations */
    struct sentence sentence;
};

/* ---- The suspected cause ---- */

static const struct fault_occurrence *fault_after(const struct run *run, sim_time at, uint32_t harm) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start > at && fault_does(run, it, harm)) {
            return it;
        }
    }
    return NULL;
}

static sim_time first_fault(const struct run *run) {
    return cluster_occurrence_count(run->cluster) > 0 ? cluster_occurrence(run->cluster, 0)->start : SIM_NEVER;
}

static void set_suspected_cause(struct teller *teller, struct suspected_cause suspected_cause) {
    teller->sentence.suspected_cause = suspected_cause;
    teller->sentence.rest = suspected_cause_words(teller->run, suspected_cause, teller->sentence.is_overall);
}

/* ---- The cause ---- */

static struct phrase cause_in_notes(const struct sentence_source *source, struct interval period, bool needs_reason) {
    if (source->notes == NULL) {
        return phrase_of("%s", "");
    }
    return source->notes->find_cause(source->notes->context, source->run, period, needs_reason);
}

/* Only what explains the trouble, and not what merely goes with it. */
static struct phrase find_reason(const struct sentence_source *source, struct interval period, bool is_about_time,
                                 bool is_about_failures) {
    struct cause_question question = {CAUSE_OF_TROUBLE, NULL, period, is_about_time, is_about_failures};
    struct phrase reason = period_cause_in_elections(source->run, period);
    if (reason.text[0] == '\0') {
        reason = cause_added(source->run, question).words;
    }
    if (reason.text[0] != '\0') {
        return reason;
    }
    reason = cause_in_notes(source, period, true);
    question.kind = CAUSE_IN_CACHES;
    const struct phrase cache = is_about_time ? cause_added(source->run, question).words : phrase_of("%s", "");
    if (cache.text[0] == '\0') {
        return reason;
    }
    return reason.text[0] != '\0' ? phrase_of("%s Meanwhile: %s", cache.text, reason.text) : cache;
}

struct phrase sentence_find_cause(const struct sentence_source *source, struct interval period, bool is_about_time,
                                  bool is_about_failures) {
    struct phrase cause = find_reason(source, period, is_about_time, is_about_failures);
    if (cause.text[0] == '\0' && is_about_time) {
        cause = cause_added(source->run, (struct cause_question){.kind = CAUSE_IN_STEPS}).words;
    }
    cause = cause.text[0] != '\0' ? cause : cause_in_notes(source, period, false);
    return cause.text[0] != '\0' ? cause : period_cause_in_models(source->run, period);
}

static void explain(struct teller *teller, const struct expectation *goal, struct interval period, bool is_about_time) {
    struct sentence *it = &teller->sentence;
    struct suspected_cause suspected_cause = suspected_cause_of(teller->run, teller->source->series, period);
    if (suspected_cause.kind == SUSPECTED_FAULT) {
        suspected_cause = blame_goal(teller->run, suspected_cause.fault, goal, period);
        suspected_cause =
            suspected_cause.fault != NULL ? suspected_cause : suspected_cause_of_load(teller->source->series);
    }
    set_suspected_cause(teller, suspected_cause);
    it->period = period;
    if (it->suspected_cause.kind == SUSPECTED_LOAD && period.from < first_fault(teller->run)) {
        period.until =
            period.until < first_fault(teller->run) ? period.until : first_fault(teller->run); /* the load alone */
    }
    it->cause = sentence_find_cause(teller->source, period, is_about_time, it->is_about_failures);
}

/* ---- Goals that broke ---- */

static const struct run_check *broken_check(const struct run *run, bool is_expected) {
    const struct run_check *check = run_explained_violation(run);
    return check != NULL && run_check_is_unexpected(check) != is_expected ? check : NULL;
}

/* A checker that searches the whole history for an order names some example, which need not be the earliest. */
static const char *moment_words(const struct check_result *result, bool is_loss) {
    if (is_loss) {
        return "The first loss dates from";
    }
    return result->kind == VIOLATION_ORDER ? "One example is at" : "It first happens at";
}

static bool tell_check(struct teller *teller, const struct run_check *check) {
    if (check == NULL) {
        return false;
    }
    const struct run *run = teller->run;
    struct sentence *it = &teller->sentence;
    struct cause cause = cause_added(run, (struct cause_question){.kind = CAUSE_OF_CHECK, .check = check});
    const bool is_loss = strcmp(check->name, "no-lost-writes") == 0 || strcmp(check->name, "at-least-once") == 0;
    if (check->about == NULL) {
        const sim_time at = cause.at = trouble_time(run, check);

        cause.fault = suspected_cause_fault_before(run, at >= 0 ? at : run->ended);
        if (is_loss && (cause.fault == NULL || cause.fault->end < at)) { /* its time is that of the write */
            cause.fault = fault_after(run, at, HARM_DOWN | HARM_PAUSE | HARM_PARTITION | HARM_DISK);
        }
    }
    bool needs_no_fault = cluster_occurrence_count(run->cluster) == 0;
    struct suspected_cause suspected_cause = suspected_cause_of_fault(NULL);
    if (!needs_no_fault) {
        suspected_cause = blame_check(teller->run, check, cause.fault, &needs_no_fault);
    }
    cause.fault = suspected_cause.fault;
    *it = (struct sentence){.lead = check_missed_words(run, check, goal_text_of_check(run, check)),
                            .rest = suspected_cause_words(run, suspected_cause, false),
                            .suspected_cause = suspected_cause,
                            .cause = cause.words,
                            .tone = TONE_BAD,
                            .check = check,
                            .period = {cause.at >= 0 ? cause.at : 0, cause.at + 1}};
    if (needs_no_fault) {
        uint32_t crashes;
        load_absences(run->load, &crashes);
        it->rest = phrase_of(crashes > 0 ? " when consumers crash" : ", even without a fault");
    }
    if (it->cause.text[0] == '\0' && cause.at >= 0) {
        it->cause = cause.fault != NULL
                        ? period_cause_in_elections(run, (struct interval){cause.fault->start, cause.fault->start})
                        : it->cause;
        it->cause = it->cause.text[0] != '\0' ? it->cause : period_cause_in_models(run, it->period);
        it->cause = phrase_of("%s%s%s %s.", it->cause.text, it->cause.text[0] != '\0' ? " " : "",
                              moment_words(&check->result, is_loss), phrase_clock(cause.at).text);
    }
    return true;
}

/* Whether a longer window dilutes the metric. It does not dilute a count of losses, or a maximum. */
static bool is_average(const char *metric) {
    const uint64_t diluted = METRIC_MEAN | METRIC_P50 | METRIC_P90 | METRIC_P99 | METRIC_P999;
    return (metric_name_of(metric).last & diluted) != 0 || metric_unit(metric) == UNIT_SHARE ||
           metric_unit(metric) == UNIT_RATE;
}

static bool is_window_of(const struct run *run, const struct expectation *goal, const struct fault_occurrence *fault) {
    if (fault == NULL || goal->window == NULL) {
        return false;
    }
    const struct fault_config *config = &run->scenario->faults[fault->fault];
    return config->schedule == FAULT_ONCE && strcmp(config->name, goal->window) == 0;
}

static void tell_metric(struct teller *teller, const struct run_expectation *judged) {
    const struct run *run = teller->run;
    const struct expectation *goal = judged->expectation;
    struct sentence *it = &teller->sentence;
    struct interval period;
    sim_time first_until;
    const bool is_time = metric_name_of(metric_of_requests(goal->subject)).first == METRIC_LATENCY;
    it->is_about_failures = strcmp(metric_of_requests(goal->subject), "availability") == 0;
    if (expectation_is_rto(goal) || expectation_is_rpo(goal)) {
        it->lead = phrase_of("after the loss, %s", reason_words(&judged->reason).text);
        return;
    }
    if (!judged->has_value) {
        it->lead = phrase_of("the %s has no value: %s", metric_label_words(goal->subject).text,
                             reason_words(&judged->reason).text);
        return;
    }
    it->lead = phrase_of("%s%s", metric_result_words(goal, judged->value, goal_reached_words(judged).text).text,
                         goal_scope_words(run->scenario, goal).text);
    if (teller->source == NULL) { /* without the period, it is unknown whether a fault is to blame */
        it->rest = goal_window_words(run->scenario, goal);
        return;
    }
    const struct phrase window = goal_window_words(run->scenario, goal);
    it->is_overall = window.text[0] == '\0' && is_average(goal->subject);
    const bool is_of_outage =
        metric_has_word(goal->subject, METRIC_OUTAGE) || strcmp(goal->subject, "availability") == 0;
    if (is_of_outage) {
        period = teller->source->longest_stop;
    } else if (!goal_is_missed(judged) || !trouble_period(run, goal, &period, &first_until)) {
        period = (struct interval){0};
    }
    if (period.until > period.from) {
        explain(teller, goal, period, is_time);
    }
    it->is_of_fault = is_window_of(run, goal, it->suspected_cause.fault);
    if (window.text[0] != '\0' && !it->is_of_fault) {
        it->suspected_cause = suspected_cause_of_fault(NULL);
        it->rest = window;
    } else if (it->suspected_cause.kind == SUSPECTED_NONE && cluster_occurrence_count(run->cluster) == 1) {
        const struct fault_occurrence *only = cluster_occurrence(run->cluster, 0);
        it->suspected_cause = suspected_cause_of_fault(only);
        it->rest = phrase_of(" in a run in which %s", fault_event_words(run, only).text);
        if (!it->is_overall) {
            set_suspected_cause(teller, blame_goal(teller->run, only, goal, (struct interval){0, run->ended}));
        }
    } else if (it->suspected_cause.kind == SUSPECTED_NONE) {
        set_suspected_cause(teller, suspected_cause_of_load(teller->source->series));
    }
    if (it->cause.text[0] == '\0' && goal->goal == NULL) {
        it->cause = metric_meaning_words(run->scenario, goal->subject);
    }
    if (it->cause.text[0] == '\0' && period.until > period.from &&
        period.until - period.from < run->scenario->duration / 4) {
        it->cause = phrase_of("It is worst around %s.", phrase_clock(period.from / 2 + period.until / 2).text);
    }
}

static bool tell_missed_metric(struct teller *teller) {
    for (uint32_t i = 0; i < teller->run->result->expectation_count; i++) {
        const struct run_expectation *it = &teller->run->result->expectations[i];
        if (it->expectation->kind == EXPECT_METRIC && goal_is_missed(it)) {
            tell_metric(teller, it);
            teller->sentence.tone = TONE_BAD;
            return true;
        }
    }
    return false;
}

/* ---- What a scenario is meant to show ---- */

static bool tell_effect(struct teller *teller) {
    for (uint32_t i = 0; i < teller->run->result->expectation_count; i++) {
        const struct run_expectation *it = &teller->run->result->expectations[i];
        if (it->expectation->kind == EXPECT_METRIC && !goal_is_wish(it->expectation) && it->has_value && !it->is_gone &&
            it->verdict == VERDICT_HOLDS) {
            tell_metric(teller, it);
            return true;
        }
    }
    return false;
}

/* ---- Nothing is wrong ---- */

static struct phrase service_words(const struct time_series *series) {
    const double all = (double)(series->ok + series->failed);
    const struct phrase speed = phrase_of("99%% take at most %s", phrase_seconds(series->p99_s).text);
    if (series->ok == 0) {
        return phrase_of("%s", "");
    }
    if (series->rejected > 0) {
        return phrase_of(
            "Of %s requests, %s and %s; %s.", phrase_count(all).text,
            phrase_fill("{} {succeeds|succeed}", phrase_count((double)(series->ok - series->rejected)).text,
                        series->ok - series->rejected == 1, "")
                .text,
            phrase_fill("{} {is|are} rejected", phrase_count((double)series->rejected).text, series->rejected == 1, "")
                .text,
            speed.text);
    }
    if (series->failed == 0) {
        return phrase_of("All %s requests succeed, and %s.", phrase_count(all).text, speed.text);
    }
    return series->failed == series->failed_at_start
               ? phrase_of("Requests fail only until the first leader is elected, after %s. Of the others, %s.",
                           phrase_time(series->started).text, speed.text)
               : phrase_of("%s of the requests succeed. Of those, %s.", phrase_share((double)series->ok / all).text,
                           speed.text);
}

/* "all 3 goals are met"; "" if there is none. `open` gets the number of those that the run does not tell about. */
static struct phrase goals_met_words(const struct run *run, uint32_t *open) {
    uint32_t wishes = 0;
    *open = 0;
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        const bool counts = goal_is_wish(judged->expectation) || judged->expectation->kind == EXPECT_CHECK;
        wishes += counts;
        *open += counts && judged->verdict == VERDICT_INCONCLUSIVE;
    }
    if (wishes == 0) {
        return phrase_of("%s", "");
    }
    return phrase_of(wishes == 1   ? "the goal is met"
                     : wishes == 2 ? "both goals are met"
                                   : "all %u goals are met",
                     wishes);
}

/* In a design, and in the author's own words, expectations are what the user is after. Elsewhere they are rather tests
 * of a scenario that asks a question. */
static bool is_about_goals(const struct scenario *scenario) {
    bool is = scenario->question == NULL || scenario->design != NULL;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        is = is || scenario->expectations[i].goal != NULL;
    }
    return is;
}

void sentence_put_goals_first(const struct run *run, struct sentence *it) {
    uint32_t open;
    const struct phrase met = goals_met_words(run, &open);
    if (met.text[0] != '\0' && open == 0 && result_verdict(run->result) == VERDICT_HOLDS &&
        is_about_goals(run->scenario)) {
        it->rest = phrase_of(", but %s%s", it->lead.text, it->rest.text);
        it->lead = met;
        it->tone = TONE_PLAIN;
    }
}

static void tell_success(const struct run *run, const struct time_series *series, struct sentence *it) {
    const uint32_t faults = cluster_occurrence_count(run->cluster);
    uint32_t open;
    it->lead = goals_met_words(run, &open);
    it->tone = open == 0 && result_verdict(run->result) == VERDICT_HOLDS && (it->lead.text[0] != '\0' || series->ok > 0)
                   ? TONE_GOOD
                   : TONE_PLAIN;
    it->cause = service_words(series);
    if (faults == 0) {
        it->suspected_cause = suspected_cause_of_load(series);
        it->rest = suspected_cause_words(run, it->suspected_cause, false);
    } else if (faults == 1) {
        it->rest = phrase_of(", even when %s", fault_event_words(run, cluster_occurrence(run->cluster, 0)).text);
    } else {
        it->rest = phrase_of(", even with %s faults", phrase_count(faults).text);
    }
    if (series->ok > 0 && series->rejected == series->ok) {
        it->lead = phrase_of(series->failed == 0 ? "every request is rejected" : "no request succeeds");
        it->rest = phrase_fill(open > 0 ? ", so this run does not tell about {} {goal|goals}" : "",
                               phrase_count(open).text, open == 1, "");
        it->suspected_cause = suspected_cause_of_fault(NULL);
        it->cause = cause_added(run, (struct cause_question){.kind = CAUSE_OF_REJECTIONS}).words;
        it->tone = TONE_PLAIN;
    } else if (open > 0) {
        it->lead = phrase_of("no goal is missed");
        it->rest =
            phrase_fill(", but this run does not tell about {} {goal|goals}", phrase_count(open).text, open == 1, "");
    } else if (it->lead.text[0] == '\0' && series->rejected > 0) {
        it->lead = phrase_of("%severy request gets an answer", series->failed == 0 ? "" : "once it has started, ");
    } else if (it->lead.text[0] == '\0' && series->ok > 0) {
        it->lead =
            phrase_of(series->failed == 0 ? "every request succeeds" : "once it has started, every request succeeds");
        it->cause = series->failed == 0 ? phrase_of("99%% of them take at most %s.", phrase_seconds(series->p99_s).text)
                                        : it->cause;
    } else if (it->lead.text[0] == '\0') {
        it->lead = phrase_of(run->scenario->workload_count > 0 ? "no request ends in this run" : "nothing breaks");
    }
}

/* ---- The whole ---- */

static bool tell_broken_goal(struct teller *teller) {
    return tell_check(teller, broken_check(teller->run, false)) || tell_missed_metric(teller) ||
           tell_check(teller, broken_check(teller->run, true));
}

bool sentence_of_goals(const struct run *run, struct sentence *sentence) {
    struct teller teller = {.run = run};
    const bool is_told = tell_broken_goal(&teller);
    *sentence = teller.sentence;
    sentence->lead = phrase_capital(sentence->lead.text, run->scenario);
    return is_told;
}

bool sentence_of_broken_goal(const struct sentence_source *source, struct sentence *sentence) {
    struct teller teller = {.run = source->run, .source = source};
    const bool is_told = tell_broken_goal(&teller);
    *sentence = teller.sentence;
    return is_told;
}

bool sentence_of_effect(const struct sentence_source *source, struct sentence *sentence) {
    struct teller teller = {.run = source->run, .source = source};
    const bool is_told = tell_effect(&teller);
    *sentence = teller.sentence;
    return is_told;
}

struct sentence sentence_of_success(const struct sentence_source *source) {
    struct sentence sentence = {.tone = TONE_PLAIN};
    tell_success(source->run, source->series, &sentence);
    FOR_ADDITIONS(addition, wording_additions, add_to_sentence) {
        (*addition)->add_to_sentence(source->run, &sentence);
    }
    return sentence;
}

void sentence_add(const struct sentence *sentence, struct text *out) {
    text_add(out, "%s%s.", sentence->lead.text, sentence->rest.text);
    if (sentence->cause.text[0] != '\0') {
        text_add(out, " %s", sentence->cause.text);
    }
}

void sentence_put(const struct sentence *sentence, struct json_writer *json) {
    static const char *const tones[] = {[TONE_PLAIN] = "plain", [TONE_GOOD] = "good", [TONE_BAD] = "bad"};
    json_put_string(json, "lead", sentence->lead.text);
    json_put_string(json, "rest", sentence->rest.text);
    json_put_string(json, "tone", tones[sentence->tone]);
    json_put_string(json, "cause", sentence->cause.text);
}
