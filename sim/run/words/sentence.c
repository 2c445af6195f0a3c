#include "sim/run/words/sentence.h"

#include "sim/run/handler_times.h"
#include "sim/run/words/cause.h"
#include "sim/run/words/check_words.h"
#include "sim/run/words/fault_words.h"
#include "sim/run/words/goals.h"
#include "sim/run/words/lock_words.h"
#include "sim/run/words/metric_words.h"
#include "sim/run/words/model_story.h"
#include "sim/run/words/trouble.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static const double many_failures = 0.01, few_failures = 0.001; /* shares of the requests */

struct teller {
    const struct run *run;
    const struct sentence_notes *notes;
    const struct course *course;
    bool is_brief; /* the run may have dropped its operations */
    struct sentence sentence;
};

/* ---- The occasion ---- */

/* The fault that began last before `at`, unless it has been over for a tenth of the run. If one hit a leader shortly
 * before that, it is the likelier cause. */
static const struct fault_occurrence *fault_before(const struct run *run, sim_time at) {
    const sim_time tenth = run->scenario->duration / 10;
    const struct fault_occurrence *last = NULL;
    for (uint32_t i = cluster_occurrence_count(run->cluster); i-- > 0;) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (last != NULL && it->start < last->start - tenth / 3) {
            break;
        }
        if (it->start <= at && it->end >= at - tenth &&
            fault_touched_total(&run->scenario->faults[it->fault], it) > 0) {
            if (fault_hits_leader(run, it)) {
                return it;
            }
            last = last != NULL ? last : it;
        }
    }
    return last;
}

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

static struct phrase when(const struct run *run, const struct fault_occurrence *fault) {
    return fault != NULL ? phrase_of(" when %s", fault_event_words(run, fault).text) : phrase_of("%s", "");
}

static struct phrase load_words(const struct course *course) {
    return phrase_fill(" at {} {request|requests} a second", phrase_count(course->rate).text, course->rate == 1, "");
}

/* Requests that began shortly before a fault are the first to suffer. Trouble that lasts for most of the run, or began
 * long before the fault, is due to the load. */
static struct phrase occasion_of(const struct teller *teller, struct interval period) {
    const struct run *run = teller->run;
    const sim_time duration = run->scenario->duration, reach = duration / 50;
    const struct fault_occurrence *fault = fault_before(run, period.from + reach);
    const bool was_there =
        fault != NULL && period.from <= teller->course->active.from + reach && period.from < fault->start - reach / 2;
    if (period.from < teller->course->started && period.until < teller->course->started + 2 * SIM_SECOND) {
        return phrase_of(" when the system starts");
    }
    if (fault != NULL && !was_there) {
        return when(run, fault);
    }
    for (uint32_t i = 0; i < run->scenario->phase_count; i++) {
        const struct phase_config *phase = &run->scenario->phases[i];
        if (phase->rate > 1 && phase->at <= period.from + reach && period.from < phase->at + phase->length) {
            return phrase_of(" when the load rises to %s times the usual", phrase_count(phase->rate).text);
        }
    }
    const bool is_long = period.until - period.from > (teller->course->active.until - teller->course->active.from) / 2;
    return teller->course->rate > 0 && (is_long || cluster_occurrence_count(run->cluster) == 0)
               ? load_words(teller->course)
               : phrase_of(", mostly around %s", phrase_clock(period.from).text);
}

/* ---- The cause ---- */

static struct phrase cause_in_notes(const struct teller *teller, struct interval period, bool needs_reason) {
    if (teller->notes == NULL) {
        return phrase_of("%s", "");
    }
    return teller->notes->find_cause(teller->notes->context, teller->run, period, needs_reason);
}

/* The first time without a leader that overlaps with the period. */
static struct phrase cause_in_elections(const struct run *run, struct interval period) {
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *next = measures_leadership(run->measures, i);
        const uint32_t system = cluster_system_of(run->cluster, next->leader);
        const struct fault_occurrence *fault = fault_before(run, next->from);
        if (fault == NULL || next->from < period.from || fault->start > period.until) {
            continue;
        }
        const node_id old = leader_at(run, system, fault->start - 1);
        if (old != NODE_NONE && old != next->leader && fault_hits_node(fault, old)) {
            return phrase_of("%s takes over after %s.", cluster_name(run->cluster, next->leader),
                             phrase_time(next->from - fault->start).text);
        }
    }
    return phrase_of("%s", "");
}

/* What a model reported last before the end of the period, and not long before its beginning. What goes on for long is
 * routine. */
static struct phrase cause_in_models(const struct run *run, struct interval period) {
    uint32_t count;
    struct story_line *lines = model_story(run, &count);
    const struct story_line *last = NULL;
    for (uint32_t i = 0; i < count; i++) {
        if (lines[i].at <= period.until && lines[i].at >= period.from - run->scenario->duration / 20 &&
            lines[i].at > run->scenario->warmup && strstr(lines[i].text, ", until ") == NULL &&
            (last == NULL || lines[i].at > last->at)) {
            last = &lines[i];
        }
    }
    const struct phrase words =
        last != NULL ? phrase_of("At %s, %s.", phrase_clock(last->at).text, last->text) : phrase_of("%s", "");
    free(lines);
    return words;
}

static struct phrase cause_in_steps(const struct run *run) {
    struct design_times times = design_times_of(run);
    const struct handler_times *slowest = NULL;
    struct phrase words = {""};
    for (uint32_t i = 0; i < times.count; i++) {
        const struct handler_times *it = &times.handlers[i];
        slowest = it->handler->endpoint != 0 && (slowest == NULL || it->slow_s > slowest->slow_s) ? it : slowest;
    }
    for (uint32_t i = 0; slowest != NULL && i < slowest->part_count; i++) {
        const struct time_part *part = &slowest->parts[i];
        if (part->kind != TIME_OUTSIDE && part->slow_s > slowest->slow_s / 2) {
            const struct phrase what =
                part->kind == TIME_THREAD ? phrase_of("waiting for a thread")
                : part->kind == TIME_POOL
                    ? phrase_of("waiting for a connection to %s", part->step->text + strcspn(part->step->text, " ") + 1)
                    : phrase_of("in the step “%s”", part->step->text);
            words =
                phrase_of("The slowest %s requests spend %s of their time %s.", slowest->handler->name,
                          part->slow_s > 0.985 * slowest->slow_s ? "nearly all"
                                                                 : phrase_share(part->slow_s / slowest->slow_s).text,
                          what.text);
        }
    }
    design_times_free(&times);
    return words;
}

static void explain(struct teller *teller, struct interval period, bool is_about_time) {
    struct sentence *it = &teller->sentence;
    it->period = period;
    it->rest = occasion_of(teller, period);
    if (strncmp(it->rest.text, " at ", strlen(" at ")) == 0 && period.from < first_fault(teller->run)) {
        period.until =
            period.until < first_fault(teller->run) ? period.until : first_fault(teller->run); /* the load alone */
    }
    it->cause = cause_in_elections(teller->run, period);
    it->cause = it->cause.text[0] != '\0' ? it->cause : lock_cause_words(teller->run, period, is_about_time);
    it->cause = it->cause.text[0] != '\0' ? it->cause : cause_in_notes(teller, period, true);
    it->cause = it->cause.text[0] != '\0' || !is_about_time ? it->cause : cause_in_steps(teller->run);
    it->cause = it->cause.text[0] != '\0' ? it->cause : cause_in_notes(teller, period, false);
    it->cause = it->cause.text[0] != '\0' ? it->cause : cause_in_models(teller->run, period);
}

/* ---- Goals that broke ---- */

/* What the user asked for comes before a guarantee of a model, and both before what the scenario is meant to show. */
static const struct run_check *broken_check(const struct run *run, bool is_expected) {
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        const struct expectation *goal = run->expectations[i].expectation;
        const struct run_check *check = goal->is_violated == is_expected ? goal_violated_check(run, goal) : NULL;
        if (check != NULL && (is_expected || run_check_is_unexpected(run, check))) {
            return check;
        }
    }
    return is_expected ? NULL : run_first_failure(run);
}

/* A checker that searches the whole history for an order names some example, which need not be the earliest. */
static const char *moment_words(const struct run *run, const struct check_result *result, bool is_loss) {
    if (is_loss) {
        return "The first loss dates from";
    }
    bool is_any_example = result->kind == VIOLATION_ORDER && result->at >= run->ended;
    return is_any_example ? "One example is at" : "It first happens at";
}

static bool tell_check(struct teller *teller, const struct run_check *check) {
    if (check == NULL) {
        return false;
    }
    const struct run *run = teller->run;
    struct sentence *it = &teller->sentence;
    struct cause cause = cause_of_check(run, check);
    const bool is_loss = strcmp(check->name, "no-lost-writes") == 0 || strcmp(check->name, "at-least-once") == 0;
    if (check->about == NULL) {
        const sim_time at = cause.at = trouble_time(run, check);

        cause.fault = fault_before(run, at >= 0 ? at : run->ended);
        if (is_loss && (cause.fault == NULL || cause.fault->end < at)) { /* its time is that of the write */
            cause.fault = fault_after(run, at, HARM_DOWN | HARM_PAUSE | HARM_PARTITION | HARM_DISK);
        }
    }
    *it = (struct sentence){.lead = check_missed_words(run, check, goal_text_of_check(run, check)),
                            .rest = when(run, cause.fault),
                            .cause = cause.words,
                            .tone = TONE_BAD,
                            .check = check,
                            .period = {cause.at >= 0 ? cause.at : 0, cause.at + 1}};
    if (cause.fault == NULL && cluster_occurrence_count(run->cluster) == 0) {
        uint32_t crashes;
        load_absences(run->load, &crashes);
        it->rest = phrase_of(crashes > 0 ? " when consumers crash" : ", even without a fault");
    }
    if (it->cause.text[0] == '\0' && cause.at >= 0) {
        it->cause = cause.fault != NULL
                        ? cause_in_elections(run, (struct interval){cause.fault->start, cause.fault->start})
                        : it->cause;
        it->cause = it->cause.text[0] != '\0' ? it->cause : cause_in_models(run, it->period);
        it->cause = phrase_of("%s%s%s %s.", it->cause.text, it->cause.text[0] != '\0' ? " " : "",
                              moment_words(run, &check->result, is_loss), phrase_clock(cause.at).text);
    }
    return true;
}

static void tell_metric(struct teller *teller, const struct run_expectation *judged) {
    const struct run *run = teller->run;
    const struct expectation *goal = judged->expectation;
    struct sentence *it = &teller->sentence;
    struct interval period;
    sim_time first_until;
    const bool is_time = strncmp(metric_of_requests(goal->subject), "latency", strlen("latency")) == 0;
    it->is_about_failures = strcmp(metric_of_requests(goal->subject), "availability") == 0;
    it->lead = metric_result_words(goal, judged->value, goal_reached_words(judged).text);
    if (teller->is_brief) { /* without the period, it is unknown whether a fault is to blame */
        it->rest = goal_window_words(run->scenario, goal);
        return;
    }
    if (strstr(goal->subject, "outage") != NULL || strcmp(goal->subject, "availability") == 0) {
        period = course_worst(teller->course, COURSE_FAILURES, run->scenario->warmup);
    } else if (!goal_is_missed(judged) || !trouble_period(run, goal, &period, &first_until)) {
        period = (struct interval){0};
    }
    if (period.until > period.from) {
        explain(teller, period, is_time);
    }
    if (strncmp(it->rest.text, " when", 5) != 0 && goal_window_words(run->scenario, goal).text[0] != '\0') {
        it->rest = goal_window_words(run->scenario, goal);
    } else if (it->rest.text[0] == '\0' && cluster_occurrence_count(run->cluster) == 1) {
        it->rest = when(run, cluster_occurrence(run->cluster, 0));
    } else if (it->rest.text[0] == '\0' && teller->course->rate > 0) {
        it->rest = load_words(teller->course);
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
    for (uint32_t i = 0; i < teller->run->expectation_count; i++) {
        const struct run_expectation *it = &teller->run->expectations[i];
        if (it->expectation->kind == EXPECT_METRIC && goal_is_missed(it)) {
            tell_metric(teller, it);
            teller->sentence.tone = TONE_BAD;
            return true;
        }
    }
    return false;
}

/* ---- What is worst for users ---- */

/* In a design, and in the author's own words, expectations are what the user is after. Elsewhere they are rather tests
 * of a scenario that asks a question. */
static bool is_about_goals(const struct scenario *scenario) {
    bool is = scenario->question == NULL || scenario->design != NULL;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        is = is || scenario->expectations[i].goal != NULL;
    }
    return is;
}

/* Whether a goal that is met allows for such trouble: it bounds a metric of this sort, and not only before the trouble.
 */
static bool is_allowed(const struct run *run, const char *sort, struct interval period) {
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        const struct expectation *goal = run->expectations[i].expectation;
        struct window own;
        struct interval interval;
        if (goal->kind != EXPECT_METRIC || !goal_is_wish(goal) || !is_about_goals(run->scenario) ||
            !run->expectations[i].has_value || strstr(goal->subject, sort) == NULL) {
            continue;
        }
        const struct window *window = run_expectation_window(run, goal, &own, &interval);
        if (window != NULL && window->count > 0 && window->intervals[window->count - 1].until > period.from) {
            return true;
        }
    }
    return false;
}

static bool tell_failures(struct teller *teller, double least) {
    const struct course *course = teller->course;
    const double share = (double)course->failed / fmax((double)(course->ok + course->failed), 1);
    const struct interval period = course_worst(course, COURSE_FAILURES, teller->run->scenario->warmup);
    if (course->failed == course->failed_at_start || share < least || is_allowed(teller->run, "availability", period) ||
        is_allowed(teller->run, "outage", period)) {
        return false;
    }
    explain(teller, period, false);
    teller->sentence.lead =
        share >= few_failures
            ? phrase_of("%s of the requests fail", share < 1 ? phrase_share(share).text : "all")
            : phrase_fill("{} of {*} requests {fails|fail}", phrase_count((double)course->failed).text,
                          course->failed == 1, phrase_count((double)(course->ok + course->failed)).text);
    teller->sentence.tone = share >= few_failures ? TONE_BAD : TONE_PLAIN;
    teller->sentence.is_about_failures = true;
    return true;
}

static bool tell_slowness(struct teller *teller) {
    const struct course *course = teller->course;
    const struct interval period = course_worst(course, COURSE_SLOWNESS, teller->run->scenario->warmup);
    if (!course_is_slow(course, course->p99_s) || is_allowed(teller->run, "latency.p9", period)) {
        return false;
    }
    const bool is_half = course_is_slow(course, course->p50_s);
    explain(teller, period, true);
    uint32_t slow_before = 0; /* slices that were slow long before any fault */
    for (uint32_t i = course_slice_at(course, course->started) + 1;
         i < COURSE_SLICES && course_time(course, i + 1) + (sim_time)(course->p99_s * 1e9) < first_fault(teller->run);
         i++) {
        slow_before +=
            course_time(course, i) >= teller->run->scenario->warmup && course_is_slow(course, course->slices[i].p99_s);
    }
    teller->sentence.rest = slow_before >= 2 && strstr(teller->sentence.rest.text, " when the load") == NULL
                                ? load_words(course)
                                : teller->sentence.rest;
    teller->sentence.lead = phrase_of("%s of the requests take over %s", is_half ? "half" : "1%",
                                      phrase_seconds(is_half ? course->p50_s : course->p99_s).text);
    teller->sentence.tone = TONE_BAD;
    return true;
}

/* The last fault that never ended, and that began before messages piled up; NULL: none. */
static const struct fault_occurrence *fault_behind_backlog(const struct run *run, const struct course *course) {
    for (uint32_t i = cluster_occurrence_count(run->cluster); i-- > 0;) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start > 0 && it->end >= run->ended && fault_touched_total(&run->scenario->faults[it->fault], it) > 0 &&
            course_piled_up(course, it->start) == 0) {
            return it;
        }
    }
    return NULL;
}

/* A backlog that has gone by the end is what a queue is for. */
static bool tell_backlog(struct teller *teller) {
    const struct course *course = teller->course;
    const double left = course_piled_up(course, course->duration);
    const struct interval period = course_worst(course, COURSE_BACKLOG, 0);
    if (left == 0 || is_allowed(teller->run, "delay", period) || is_allowed(teller->run, "backlog", period)) {
        return false;
    }
    const struct fault_occurrence *fault = fault_behind_backlog(teller->run, course);
    if (fault != NULL) {
        explain(teller, (struct interval){fault->start, teller->run->ended}, false);
        teller->sentence.rest = when(teller->run, fault);
    } else {
        explain(teller, period, false);
    }
    teller->sentence.lead = phrase_of("%s messages pile up", phrase_count(left).text);
    teller->sentence.tone = TONE_BAD;
    return true;
}

/* ---- Nothing is wrong ---- */

static bool tell_effect(struct teller *teller) {
    for (uint32_t i = 0; i < teller->run->expectation_count; i++) {
        const struct run_expectation *it = &teller->run->expectations[i];
        if (it->expectation->kind == EXPECT_METRIC && !goal_is_wish(it->expectation) && it->has_value && !it->is_gone &&
            it->verdict == VERDICT_HOLDS) {
            tell_metric(teller, it);
            return true;
        }
    }
    return false;
}

static struct phrase service_words(const struct course *course) {
    const double all = (double)(course->ok + course->failed);
    const struct phrase speed = phrase_of("99%% take at most %s", phrase_seconds(course->p99_s).text);
    if (course->ok == 0) {
        return phrase_of("%s", "");
    }
    if (course->failed == 0) {
        return phrase_of("All %s requests succeed, and %s.", phrase_count(all).text, speed.text);
    }
    return course->failed == course->failed_at_start
               ? phrase_of("Requests fail only until the first leader is elected, after %s. Of the others, %s.",
                           phrase_time(course->started).text, speed.text)
               : phrase_of("%s of the requests succeed. Of those, %s.", phrase_share((double)course->ok / all).text,
                           speed.text);
}

/* "all 3 goals are met"; "" if there is none. `open` gets the number of those that the run does not tell about. */
static struct phrase goals_met_words(const struct run *run, uint32_t *open) {
    uint32_t wishes = 0;
    *open = 0;
    for (uint32_t i = 0; i < run->expectation_count; i++) {
        const struct run_expectation *judged = &run->expectations[i];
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

/* Goals that are met are the news, but what they leave out keeps the sentence from being good. */
static void put_goals_first(struct teller *teller) {
    struct sentence *it = &teller->sentence;
    uint32_t open;
    const struct phrase met = goals_met_words(teller->run, &open);
    if (met.text[0] != '\0' && open == 0 && teller->run->verdict == VERDICT_HOLDS &&
        is_about_goals(teller->run->scenario)) {
        it->rest = phrase_of(", but %s%s", it->lead.text, it->rest.text);
        it->lead = met;
        it->tone = TONE_PLAIN;
    }
}

static void tell_success(struct teller *teller) {
    const struct run *run = teller->run;
    const struct course *course = teller->course;
    const uint32_t faults = cluster_occurrence_count(run->cluster);
    struct sentence *it = &teller->sentence;
    uint32_t open;
    it->lead = goals_met_words(run, &open);
    it->tone = open == 0 && run->verdict == VERDICT_HOLDS && (it->lead.text[0] != '\0' || course->ok > 0) ? TONE_GOOD
                                                                                                          : TONE_PLAIN;
    it->cause = service_words(course);
    it->rest = faults == 1        ? phrase_of(", even%s", when(run, cluster_occurrence(run->cluster, 0)).text)
               : faults > 1       ? phrase_of(", even with %s faults", phrase_count(faults).text)
               : course->rate > 0 ? load_words(course)
                                  : phrase_of("%s", "");
    if (open > 0) {
        it->lead = phrase_of("no goal is missed");
        it->rest =
            phrase_fill(", but this run does not tell about {} {goal|goals}", phrase_count(open).text, open == 1, "");
    } else if (it->lead.text[0] == '\0' && course->ok > 0) {
        it->lead =
            phrase_of(course->failed == 0 ? "every request succeeds" : "once it has started, every request succeeds");
        it->cause = course->failed == 0 ? phrase_of("99%% of them take at most %s.", phrase_seconds(course->p99_s).text)
                                        : it->cause;
    } else if (it->lead.text[0] == '\0') {
        it->lead = phrase_of(run->scenario->workload_count > 0 ? "no request ends in this run" : "nothing breaks");
    }
}

static bool tell_broken_goal(struct teller *teller) {
    return tell_check(teller, broken_check(teller->run, false)) || tell_missed_metric(teller) ||
           tell_check(teller, broken_check(teller->run, true));
}

bool sentence_of_goals(const struct run *run, struct sentence *sentence) {
    const struct course nothing = {.duration = run->scenario->duration};
    struct teller teller = {.run = run, .course = &nothing, .is_brief = true};
    const bool is_told = tell_broken_goal(&teller);
    *sentence = teller.sentence;
    sentence->lead = phrase_capital(sentence->lead.text, run->scenario);
    return is_told;
}

struct sentence sentence_of(const struct run *run, const struct course *course, const struct sentence_notes *notes) {
    struct teller teller = {.run = run, .notes = notes, .course = course};
    if (!tell_broken_goal(&teller)) {
        /* Messages that pile up for good are worse than a few slow requests. */
        const bool is_all_slow = course_is_slow(course, course->p50_s);
        if (tell_failures(&teller, many_failures) || (is_all_slow && tell_slowness(&teller)) || tell_backlog(&teller) ||
            tell_slowness(&teller)) {
            put_goals_first(&teller);
        } else if (!tell_effect(&teller)) {
            if (tell_failures(&teller, 0)) {
                put_goals_first(&teller);
            } else {
                tell_success(&teller);
            }
        }
    }
    teller.sentence.lead = phrase_capital(teller.sentence.lead.text, run->scenario);
    return teller.sentence;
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
