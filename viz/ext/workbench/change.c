#include "viz/ext/workbench/change.h"

#include "sim/analysis/service/periods.h"
#include "sim/base/memory.h"
#include "sim/ext/workbench/report/metric_noise.h"
#include "sim/report/check_words.h"
#include "sim/report/goals.h"
#include "sim/report/metric_words.h"
#include "sim/report/period_words.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_ROWS = 60, MOST_MOVED = 6 };

/* ---- What is kept of a run ---- */

static const struct outcome_row *find_row(const struct run_outcome *outcome, const char *key) {
    for (uint32_t i = 0; i < outcome->count; i++) {
        if (strcmp(outcome->rows[i].key.text, key) == 0) {
            return &outcome->rows[i];
        }
    }
    return NULL;
}

static void add_row(struct run_outcome *outcome, const struct outcome_row *row) {
    if (outcome->count < MOST_ROWS && find_row(outcome, row->key.text) == NULL) {
        outcome->rows = memory_grow(outcome->rows, outcome->count, sizeof *outcome->rows);
        outcome->rows[outcome->count++] = *row;
    }
}

static void add_check(struct run_outcome *outcome, const struct run *run, const struct run_check *check) {
    const bool is_missed = check->result.verdict == VERDICT_VIOLATED;
    const char *goal = goal_text_of_check(run, check);
    const struct phrase words =
        goal != NULL ? phrase_of("%s", goal) : check_met_words(run->scenario, check->name, check->about);
    const double count = is_missed ? (double)check->result.count : 0;
    if (check->result.verdict != VERDICT_INCONCLUSIVE) {
        add_row(outcome,
                &(struct outcome_row){
                    .key = phrase_of("%s", check->label),
                    .label = phrase_capital(words.text, run->scenario),
                    .shown = count > 0 ? phrase_fill("missed {} {time|times}", phrase_count(count).text, count == 1, "")
                                       : phrase_of(is_missed ? "missed" : "met"),
                    .value = is_missed ? fmax(count, 1) : 0,
                    .margin = 2 * sqrt(count),
                    .better = BETTER_LESS,
                    .is_check = true,
                    .is_goal = check->was_asked || is_missed,
                    .is_missed = is_missed});
    }
}

/* `judged` is NULL, or the goal about this metric. */
static void add_metric(struct run_outcome *outcome, const struct run *run, const char *name,
                       const struct run_expectation *judged) {
    struct window own;
    struct interval interval;
    double value;
    const struct window *window = judged != NULL ? run_expectation_window(run, judged->expectation, &own, &interval)
                                                 : measures_find_window(run->measures, "all");
    if (window == NULL || !measures_value(run->measures, name, window, &value)) {
        return;
    }
    const struct phrase when =
        judged != NULL ? goal_window_words(run->scenario, judged->expectation) : phrase_of("%s", "");
    add_row(outcome,
            &(struct outcome_row){.key = phrase_of("%s%s", name, when.text),
                                  .label = phrase_capital(
                                      phrase_of("%s%s", metric_label_words(name).text, when.text).text, run->scenario),
                                  .shown = metric_value_words(name, value),
                                  .value = value,
                                  .margin = metric_noise(run, name, window, value),
                                  .better = !metric_has_direction(name)   ? BETTER_NEITHER
                                            : metric_more_is_better(name) ? BETTER_MORE
                                                                          : BETTER_LESS,
                                  .is_goal = judged != NULL,
                                  .is_missed = judged != NULL && goal_is_missed(judged)});
}

/* With a prefix, most metrics only repeat the one without. */
static bool matters_to_users(const char *name) {
    static const char *const others[] = {
        "/effect.delay.p99", "/effect.lost",     "/effect.repeated",      "/backlog.max",  ".rejected.share",
        "messages.lost",     "messages.doubled", "messages.delivery.p99", "cost.per_hour", "election.time.max"};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        if (strchr("/.", others[i][0]) != NULL ? phrase_ends_with(name, others[i]) : strcmp(name, others[i]) == 0) {
            return true;
        }
    }
    return strchr(name, '/') == NULL && metric_importance(name) == METRIC_OF_CLIENTS;
}

/* In a design, the metrics of endpoints and tables say it better, and a goal about a table says what these counts do.
 */
static bool is_said_otherwise(const struct scenario *scenario, const char *name) {
    bool has_goal = false;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        has_goal = has_goal || scenario->expectations[i].about != NULL;
    }
    return scenario->design != NULL &&
           (strncmp(name, "request.", strlen("request.")) == 0 ||
            strncmp(name, "messages.", strlen("messages.")) == 0 ||
            (has_goal && (phrase_ends_with(name, "/effect.lost") || phrase_ends_with(name, "/effect.repeated"))));
}

/* A stop hardly moves a figure of the whole run. Its length depends on timers, which chance may well halve. */
static void add_stops(struct run_outcome *outcome, const struct run *run, const struct run_cells *cells) {
    const struct fault_periods periods = periods_find(run->scenario);
    for (uint32_t i = 0; i < periods.count && 1 + i < cells->period_count; i++) {
        const struct outage *stop = &cells->periods[1 + i].stop;
        if (stop->length_s > 0 && !stop->is_unsure) {
            const struct phrase during = periods_describe(run->scenario, &periods, i).during;
            add_row(outcome,
                    &(struct outcome_row){.key = phrase_of("stop at %.3f", (double)periods.items[i].from / 1e9),
                                          .label = phrase_of("The stop %s", during.text),
                                          .shown = phrase_seconds(stop->length_s),
                                          .value = stop->length_s,
                                          .margin = stop->length_s / 2,
                                          .better = BETTER_LESS,
                                          .is_stop = true});
        }
    }
}

struct run_outcome *run_outcome_of(const struct run *run, const struct run_cells *cells,
                                   const struct time_series *course) {
    struct run_outcome *outcome = memory_new(1, sizeof *outcome);
    outcome->trace_hash = run->trace_hash;
    outcome->course = *course;
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        add_check(outcome, run, &run->result->checks[i]);
    }
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        if (run->result->expectations[i].expectation->kind == EXPECT_METRIC) {
            add_metric(outcome, run, run->result->expectations[i].expectation->subject, &run->result->expectations[i]);
        }
    }
    add_stops(outcome, run, cells);
    for (uint32_t i = 0; i < measures_metric_count(run->measures); i++) {
        const char *name = measures_metric_name(run->measures, i);
        if (matters_to_users(name) && !is_said_otherwise(run->scenario, name)) {
            add_metric(outcome, run, name, NULL);
        }
    }
    return outcome;
}

void run_outcome_free(struct run_outcome *outcome) {
    if (outcome != NULL) {
        free(outcome->rows);
        free(outcome);
    }
}

/* ---- Two runs ---- */

struct pair {
    const struct outcome_row *before, *now;
    bool is_result; /* chance does not explain it */
    double weight;  /* 0: it is not shown */
};

/* First come goals that flipped, then the results, each by how much it moved, and then goals that chance may have
 * flipped. */
static struct pair pair_of(const struct outcome_row *before, const struct outcome_row *now) {
    struct pair pair = {.before = before, .now = now};
    if (before != NULL) {
        const double values[] = {before->value, now->value}, margins[] = {before->margin, now->margin};
        const bool has_flipped = before->is_missed != now->is_missed && before->value != now->value;
        pair.is_result = strcmp(before->shown.text, now->shown.text) != 0 && metric_noise_is_exceeded(values, margins);
        const double size = fabs(values[1] - values[0]) / fmax(fmax(fabs(values[0]), fabs(values[1])), 1e-12);
        pair.weight = pair.is_result ? 2 + size + (has_flipped ? 4 : now->is_goal ? 2 : 0) : has_flipped ? 1 : 0;
    }
    return pair;
}

static const char *tone_of(const struct pair *pair) {
    if (!pair->is_result || pair->now->better == BETTER_NEITHER) {
        return "plain";
    }
    return (pair->now->better == BETTER_MORE) == (pair->now->value > pair->before->value) ? "better" : "worse";
}

/* A stop within its margin is only a slow request or two. */
static const struct outcome_row no_stop = {.shown = {"none"}, .margin = 0.1, .better = BETTER_LESS};

/* The rows of the new run come first, and then the stops that only the old one has. */
static struct pair pair_at(const struct run_outcome *before, const struct run_outcome *now, uint32_t index) {
    if (index < now->count) {
        const struct outcome_row *old = find_row(before, now->rows[index].key.text);
        return pair_of(old == NULL && now->rows[index].is_stop ? &no_stop : old, &now->rows[index]);
    }
    const struct outcome_row *old = &before->rows[index - now->count];
    return pair_of(old->is_stop && find_row(now, old->key.text) == NULL ? old : NULL, &no_stop);
}

static const char *label_of(const struct pair *pair) {
    return pair->now != &no_stop ? pair->now->label.text : pair->before->label.text;
}

static uint32_t choose_pairs(const struct run_outcome *before, const struct run_outcome *now, struct pair *chosen) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < now->count + before->count; i++) {
        const struct pair pair = pair_at(before, now, i);
        uint32_t at = count;
        while (at > 0 && chosen[at - 1].weight < pair.weight) {
            at--;
        }
        if (pair.weight > 0 && at < MOST_MOVED) {
            count += count < MOST_MOVED;
            memmove(&chosen[at + 1], &chosen[at], (count - 1 - at) * sizeof pair);
            chosen[at] = pair;
        }
    }
    return count;
}

/* A check that has just broken is left to the run's sentence. */
static struct phrase change_words(const struct pair *pairs, uint32_t count, const struct pair **told) {
    for (*told = pairs; *told < pairs + count && (*told)->is_result; ++*told) {
        const struct outcome_row *before = (*told)->before, *now = (*told)->now;
        if (!now->is_check || before->is_missed == now->is_missed) {
            return phrase_of("%s: %s, instead of %s.", label_of(*told), now->shown.text, before->shown.text);
        }
        if (before->is_missed) {
            return phrase_of("Before the change, “%s” was %s.", now->label.text, before->shown.text);
        }
    }
    *told = NULL;
    return phrase_of("%s", "");
}

void change_put(const struct run_outcome *before, const struct run_outcome *now, struct json_writer *json,
                const char *key) {
    struct pair pairs[MOST_MOVED];
    const uint32_t count = choose_pairs(before, now, pairs);
    const struct pair *told;
    const struct phrase words = change_words(pairs, count, &told);
    const bool has_result = count > 0 && pairs[0].is_result;
    json_begin_object(json, key);
    json_put_string(json, "words",
                    has_result                              ? words.text
                    : before->trace_hash == now->trace_hash ? "The run is the same as before."
                                                            : "For users, nothing changed by more than chance.");
    json_put_string(json, "tone", told != NULL ? tone_of(told) : "plain");
    json_begin_array(json, "moved");
    for (const struct pair *pair = pairs; pair < pairs + count; pair++) {
        json_begin_object(json, NULL);
        json_put_string(json, "label", label_of(pair));
        json_put_string(json, "before", pair->before->shown.text);
        json_put_string(json, "after", pair->now->shown.text);
        json_put_string(json, "tone", tone_of(pair));
        json_end(json);
    }
    json_end(json);
    json_end(json);
}
