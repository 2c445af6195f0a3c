#include "sim/report/goals.h"

#include "sim/base/memory.h"
#include "sim/report/check_words.h"
#include "sim/report/expectation.h"
#include "sim/report/metric_words.h"
#include "sim/report/pacelc_words.h"
#include "sim/report/reasons.h"
#include "sim/scenario/places/region_names.h"
#include "sim/scenario/places/regions.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

bool goal_opposes_direction(const struct expectation *goal) {
    if (goal->kind != EXPECT_METRIC || goal->is_effect || !metric_has_direction(goal->subject)) {
        return false;
    }
    return metric_more_is_better(goal->subject) ? goal->has_high : goal->has_low;
}

bool goal_is_missed(const struct run_expectation *judged) {
    return judged->verdict == VERDICT_VIOLATED && goal_is_wish(judged->expectation);
}

/* Its name is needed only to tell it from others. */
static struct phrase during_fault(const struct scenario *scenario, const struct fault_config *fault) {
    uint32_t alike = 0;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        alike += scenario->faults[i].kind == fault->kind;
    }
    if (alike == 1 && fault->kind == FAULT_PARTITION) {
        return phrase_of(" during the partition");
    }
    return scenario->fault_count == 1 ? phrase_of(" during the fault")
                                      : phrase_of(" during the fault “%s”", fault->name);
}

struct phrase goal_window_words(const struct scenario *scenario, const struct expectation *goal) {
    if (goal->window == NULL && goal->until != 0) {
        return phrase_of(" %s", phrase_span(goal->from, goal->until).text);
    }
    if (goal->is_after_loss) {
        return phrase_of(" after a loss");
    }
    if (goal->window == NULL || strcmp(goal->window, "all") == 0) {
        return phrase_of("%s", "");
    }
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (strcmp(scenario->faults[i].name, goal->window) == 0) {
            return during_fault(scenario, &scenario->faults[i]);
        }
    }
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        if (strcmp(scenario->phases[i].name, goal->window) == 0) {
            return phrase_of(" in the phase “%s”", goal->window);
        }
    }
    struct phrase words;
    return phrase_of(" %s", measures_window_words(goal->window, words.text, sizeof words.text));
}

/* An expected label may be one half only. */
static struct phrase label_words(const char *label) {
    const char *otherwise = strchr(label, 'E');
    struct phrase words = pacelc_label_words(
        "it", phrase_of("P%c/E%c", label[0] == 'P' ? label[1] : '?', otherwise != NULL ? otherwise[1] : '?').text);
    words.text[0] = (char)tolower((unsigned char)words.text[0]);
    return words;
}

struct phrase goal_scope_words(const struct scenario *scenario, const struct expectation *goal) {
    const struct network_config *network = &scenario->network;
    struct phrase words = {""};
    if (goal->is_for_each) {
        words = phrase_of(" in each region");
    } else if (goal->clients != NULL) {
        words = phrase_of(" in %s", region_place(network, region_index(network, goal->clients)));
    }
    if (goal->keys != NULL) {
        const char *owner = goal->scope.keys == SCOPE_HOME_KEYS ? "local" : "other regions'";
        words = goal->scope.keys == SCOPE_KEYS_OF_HOME ? phrase_of("%s for the keys of %s", words.text, goal->keys)
                                                       : phrase_of("%s for %s keys", words.text, owner);
    }
    return words;
}

struct phrase goal_words(const struct scenario *scenario, const struct expectation *goal) {
    if (goal->goal != NULL) {
        return phrase_of("%s", goal->goal);
    }
    switch (goal->kind) {
    case EXPECT_CHECK:
        return (goal->is_violated ? check_broken_words : check_met_words)(scenario, goal->subject, goal->about);
    case EXPECT_METRIC:
        return phrase_of("%s%s%s", metric_goal_words(goal).text, goal_scope_words(scenario, goal).text,
                         goal_window_words(scenario, goal).text);
    case EXPECT_SURVIVE:
        return phrase_of("it survives the loss of any %s", goal->subject);
    case EXPECT_LOAD:
        return phrase_of("the goals hold at a load of %s", goal->subject);
    case EXPECT_STAY:
        return phrase_of("the keys%s%s stay in %s", goal->keys != NULL ? " of " : "",
                         goal->keys != NULL ? goal->keys : "", goal->subject);
    case EXPECT_FAULT:
        return phrase_of("the fault “%s” has %s effect", goal->subject,
                         goal->has_low || goal->equal > 0 ? "an" : "little");
    case EXPECT_PACELC:
        return pacelc_label_parts(goal->subject).has_both ? label_words(goal->subject)
                                                          : phrase_of("it behaves as %s", goal->subject);
    case EXPECT_LINES:
        return phrase_of("the steps have the expected words");
    case EXPECT_SOMETIMES:
        break;
    }
    return phrase_of("some run reaches “%s”", goal->subject);
}

struct phrase goal_reached_words(const struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    if (goal->kind != EXPECT_METRIC || !judged->has_value) {
        return phrase_of("%s", "");
    }
    const struct phrase ends = bounds_words(metric_unit(goal->subject), &judged->bounds);
    if (ends.text[0] != '\0') {
        return ends;
    }
    struct phrase reached = metric_value_words(goal->subject, judged->value);
    if (judged->verdict == VERDICT_VIOLATED && phrase_ends_with(metric_bound_words(goal).text, reached.text)) {
        struct text exact = {0};
        expectation_result(judged, &exact);
        reached = phrase_of("%s", exact.bytes);
        text_free(&exact);
    }
    return reached;
}

static bool names_check(const struct expectation *goal, const struct run_check *check) {
    return goal->kind == EXPECT_CHECK && strcmp(goal->subject, check->name) == 0 &&
           (goal->about != NULL && check->about != NULL ? strcmp(goal->about_text, check->about_text) == 0
                                                        : goal->about == NULL);
}

const struct run_check *goal_violated_check(const struct run *run, const struct expectation *goal) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (run->result->checks[i].result.verdict == VERDICT_VIOLATED && names_check(goal, &run->result->checks[i])) {
            return &run->result->checks[i];
        }
    }
    return NULL;
}

const char *goal_text_of_check(const struct run *run, const struct run_check *check) {
    for (uint32_t i = 0; i < run->scenario->expectation_count; i++) {
        const struct expectation *goal = &run->scenario->expectations[i];
        if (!goal->is_violated && names_check(goal, check)) {
            return goal->goal;
        }
    }
    return NULL;
}

/* An expected violation is shown as the promise that it breaks: a tick beside "a write is lost" would read as praise.
 */
static struct goal_line line_of(const struct run *run, const struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    const struct run_check *violated = goal_violated_check(run, goal);
    struct phrase words = goal_words(run->scenario, goal), reached = goal_reached_words(judged);
    bool is_missed = judged->verdict == VERDICT_VIOLATED || judged->is_gone;
    if (goal->kind == EXPECT_CHECK && goal->is_violated) {
        words = check_met_words(run->scenario, goal->subject, goal->about);
        is_missed = violated != NULL;
    }
    if (violated != NULL) {
        reached = check_missed_words(run, violated, goal_text_of_check(run, violated));
    } else if (goal->needs_case || goal->kind == EXPECT_STAY ||
               (!judged->has_value && (expectation_is_rto(goal) || expectation_is_rpo(goal)))) {
        reached = reason_words(&judged->reason);
    } else if (goal->kind == EXPECT_METRIC && !judged->has_value) {
        reached = phrase_of("nothing to measure");
    } else if (goal->kind == EXPECT_LINES) {
        reached = reason_words(&judged->reason);
    } else if (judged->verdict == VERDICT_INCONCLUSIVE && judged->bounds.low.value == judged->bounds.high.value) {
        reached = phrase_of("this run does not tell");
    }
    const enum goal_state known = is_missed ? GOAL_MISSED : GOAL_MET;
    return (struct goal_line){.index = (uint32_t)(goal - run->scenario->expectations),
                              .words = phrase_capital(words.text, run->scenario),
                              .reached = reached,
                              .state = judged->verdict == VERDICT_INCONCLUSIVE ? GOAL_UNKNOWN : known,
                              .is_wish = goal_is_wish(goal) || goal->kind == EXPECT_CHECK};
}

struct goal_line *goal_lines(const struct run *run, uint32_t *count) {
    struct goal_line *lines =
        memory_new((size_t)run->result->expectation_count + run->result->check_count + 1, sizeof *lines);
    *count = 0;
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        lines[(*count)++] = line_of(run, &run->result->expectations[i]);
    }
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        if (!check->was_asked && run_check_is_unexpected(check)) {
            lines[(*count)++] = (struct goal_line){
                .index = UINT32_MAX,
                .words = phrase_capital(check_met_words(run->scenario, check->name, NULL).text, NULL),
                .reached = check_missed_words(run, check, NULL),
                .state = GOAL_MISSED,
                .is_wish = true};
        }
    }
    return lines;
}

void goals_put(const struct run *run, struct json_writer *json, const char *key) {
    static const char *const states[] = {[GOAL_MET] = "met", [GOAL_MISSED] = "missed", [GOAL_UNKNOWN] = "unknown"};
    uint32_t count;
    struct goal_line *lines = goal_lines(run, &count);
    json_begin_array(json, key);
    for (const struct goal_line *line = lines; line < lines + count; line++) {
        json_begin_object(json, NULL);
        if (line->index != UINT32_MAX) {
            json_put_count(json, "index", line->index);
        } else {
            json_put_null(json, "index");
        }
        json_put_string(json, "words", line->words.text);
        json_put_string(json, "state", states[line->state]);
        json_put_string(json, "reached", line->reached.text);
        json_put_bool(json, "is_wish", line->is_wish);
        json_end(json);
    }
    json_end(json);
    free(lines);
}
