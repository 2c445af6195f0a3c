#include "sim/run/script/review.h"

#include "sim/base/visible.h"
#include "sim/machine/manual/manual.h"
#include "sim/run/crash.h"
#include "sim/run/script/clients.h"
#include "sim/run/script/pattern.h"
#include "sim/run/script/pending.h"
#include "sim/run/script/player.h"
#include "sim/run/script/wording.h"
#include "sim/run/transcript/recorder.h"
#include "sim/run/transcript/step_words.h"
#include "sim/run/words/names.h"

#include <stdio.h>
#include <stdlib.h>

enum { MOST_POSSIBLE = 30, MOST_SKIPPED = 20, MOST_MISWORDED = 20 }; /* that are listed */

struct reviewing {
    struct run *run;
    struct step_recorder *recorder;
    /* What the nodes have done since the last step began. Each of their steps begins with a line "NODE  INPUT", and its
     * other lines begin with a space. */
    struct text steps;
    const char *matched; /* the one among them that an expectation has named last; NULL: none */
    struct wording *wording;
    bool has_transcript, needs_words; /* for all steps; for this one */
    bool skips, was_skipped;
    struct script_review review;
};

/* ---- The transcript ---- */

static enum step_detail choose_words(void *context, const struct run_step *step) {
    const struct reviewing *reviewing = context;
    (void)step;
    return reviewing->needs_words ? DETAIL_WORDS : DETAIL_NONE;
}

/* Words take most of the time, and a model may look at all its keys for them. `next` is the line after the step. */
static void plan_words(struct reviewing *reviewing, const struct script *script, const struct script_step *next) {
    const struct script_step *end = script->steps + script->count;
    while (next < end && next->kind == SCRIPT_SKIP) {
        next++;
    }
    reviewing->needs_words = reviewing->has_transcript || (next < end && next->kind == SCRIPT_EXPECT);
}

static const char *line_after(const char *line) {
    return strchr(line, '\n') + 1;
}

static void add_indented(const char *lines, int indent, struct text *out) {
    for (const char *line = lines; *line != '\0'; line = line_after(line)) {
        text_add(out, "%*s%.*s\n", indent, "", (int)strcspn(line, "\n"), line);
    }
}

static void take_reviewed_step(void *context, struct run_step *step) {
    struct reviewing *reviewing = context;
    const struct step_style style = {.run = reviewing->run};
    const size_t begins = reviewing->steps.length;
    struct text lines = {0};
    step_add_lines(&style, step, &lines);
    step_add_actor(&style, step->node, &reviewing->steps);
    const int indent = (int)text_width(reviewing->steps.bytes + begins) + 4;
    text_add(&reviewing->steps, "  %.*s\n", (int)strcspn(lines.bytes, "\n"), lines.bytes);
    add_indented(line_after(lines.bytes), indent, &reviewing->steps);
    if (!step_is_idle(step)) {
        add_indented(reviewing->steps.bytes + begins, 8, &reviewing->review.transcript);
    }
    text_free(&lines);
    run_step_free(step);
}

static void watch_review(void *context, struct run *run) {
    struct reviewing *reviewing = context;
    const struct step_recorder_order order = {.context = reviewing, .choose = choose_words, .take = take_reviewed_step};
    reviewing->run = run;
    reviewing->recorder = step_recorder_new(run->cluster, &order);
}

static void add_line_and_problem(struct reviewing *reviewing, const struct script_step *step, const char *problem,
                                 struct text *out) {
    struct text line = {0};
    text_add_visible(&line, step->text);
    text_add(out, "%s:%u:1: %s: %s\n", reviewing->run->scenario->path, step->line, line.bytes, problem);
    if (reviewing->review.failure.text[0] == '\0') {
        reviewing->review.failure = phrase_of("line %u: %s: %s", step->line, problem, line.bytes);
    }
    text_free(&line);
}

/* ---- Lines that can never match ---- */

/* False: it has added an error. */
static bool check_wording(struct reviewing *reviewing, const struct script_step *line) {
    const bool is_input = !line->is_denied && !line->is_indented;
    struct text problem = {0};
    text_add(&problem, "no %s of this node can have these words: ", is_input ? "input" : "step");
    const bool is_good = wording_allows(reviewing->wording, line->node, is_input, line->words, &problem);
    if (!is_good) {
        add_line_and_problem(reviewing, line, problem.bytes, &reviewing->review.error);
    }
    text_free(&problem);
    return is_good;
}

/* An expected line is only checked if it is not met. */
static void check_denied_lines(struct reviewing *reviewing, const struct script *script) {
    uint32_t count = 0;
    for (const struct script_step *it = script->steps; it < script->steps + script->count && count < MOST_MISWORDED;
         it++) {
        count += it->kind == SCRIPT_EXPECT && it->is_denied && !check_wording(reviewing, it);
    }
}

/* ---- Expectations ---- */

static const char *step_after(const char *step) {
    do {
        step = line_after(step);
    } while (*step == ' ');
    return step;
}

static const char *input_of_step(const char *step) {
    return strstr(step, "  ");
}

static bool has_words_in_step(const char *step, const char *pattern) {
    for (const char *line = input_of_step(step), *end = step_after(step); line < end; line = line_after(line)) {
        if (pattern_matches(line, pattern)) {
            return true;
        }
    }
    return false;
}

static bool is_step_of(const struct reviewing *reviewing, const char *step, node_id node) {
    const struct phrase start = phrase_of("%s  ", names_node(reviewing->run->scenario, node).text);
    return strncmp(step, start.text, strlen(start.text)) == 0;
}

/* ">" looks only at inputs, and "!" at all lines. NULL: no step of that node has the words. */
static const char *find_expected(const struct reviewing *reviewing, const char *from, const struct script_step *line) {
    for (const char *step = from; *step != '\0'; step = step_after(step)) {
        if (is_step_of(reviewing, step, line->node) &&
            (line->is_denied ? has_words_in_step(step, line->words)
                             : pattern_matches(input_of_step(step), line->words))) {
            return step;
        }
    }
    return NULL;
}

/* Returns what is wrong, or NULL. */
static const char *judge_expected(struct reviewing *reviewing, const struct script_step *line) {
    const char *all = reviewing->steps.length > 0 ? reviewing->steps.bytes : "", *matched = reviewing->matched;
    if (line->is_indented) {
        if (has_words_in_step(matched, line->words) != line->is_denied) {
            return NULL;
        }
        return line->is_denied ? "the step has these words" : "the step lacks these words";
    }
    if (line->is_denied) {
        return find_expected(reviewing, all, line) == NULL ? NULL : "a step of this node has these words";
    }
    const bool is_same_node = matched != NULL && is_step_of(reviewing, matched, line->node);
    reviewing->matched = find_expected(reviewing, is_same_node ? step_after(matched) : all, line);
    return reviewing->matched != NULL ? NULL : "the node takes no such step";
}

static void review_expectation(struct reviewing *reviewing, const struct script_step *line) {
    struct script_review *review = &reviewing->review;
    const char *problem = reviewing->was_skipped ? NULL : judge_expected(reviewing, line);
    review->expectation_count += !reviewing->was_skipped;
    /* One word alone asks which input the node gets, and the failure shows that. */
    const bool is_one_input = !line->is_indented && strpbrk(line->words, " \t") == NULL;
    if (problem != NULL && (is_one_input || check_wording(reviewing, line))) {
        add_line_and_problem(reviewing, line, problem, &review->unmet);
        text_add(&review->unmet, "%s\n", reviewing->steps.length > 0 ? "This happens:" : "No node takes a step.");
        add_indented(reviewing->steps.length > 0 ? reviewing->steps.bytes : "", 2, &review->unmet);
    }
}

/* ---- Steps that are not possible ---- */

static void add_possible_of_kind(const struct run *run, enum script_kind kind, struct text *out) {
    struct pending_items items = {0};
    pending_list(script_player_pending(run->player),
                 &(struct script_step){.kind = kind, .node = NODE_NONE, .from = NODE_NONE}, &items);
    const uint32_t first = items.count > MOST_POSSIBLE ? items.count - MOST_POSSIBLE : 0;
    for (uint32_t i = first; i < items.count; i++) {
        const struct script_step step = pending_step_of(kind, &items, i);
        text_add(out, "  ");
        script_add_step(run->scenario, &step, out);
        if (kind == SCRIPT_DELIVER) {
            text_add(out, "  # ");
            pending_add_words(run, &items.items[i], out);
        }
        text_add(out, "\n");
    }
    if (first > 0) {
        text_add(out, "  and %u older ones\n", first);
    }
    free(items.items);
}

static void add_possible_steps(const struct run *run, struct text *out) {
    struct text steps = {0};
    add_possible_of_kind(run, SCRIPT_DELIVER, &steps);
    add_possible_of_kind(run, SCRIPT_TIMEOUT, &steps);
    add_possible_of_kind(run, SCRIPT_SYNC, &steps);
    for (node_id node = 0; node < run->scenario->node_count; node++) {
        if (manual_can_restart(run->cluster, node)) {
            text_add(&steps, "  %s ", script_kind_word(SCRIPT_RESTART));
            script_add_node(run->scenario, node, &steps);
            text_add(&steps, "\n");
        }
    }
    if (steps.length > 0) {
        text_add(out, "Besides requests and faults, these steps are possible:\n%s", steps.bytes);
    } else {
        text_add(out, "Only requests and faults are possible.\n");
    }
    text_free(&steps);
}

static const char *why_impossible(const struct run *run, const struct script_step *step) {
    switch (step->kind) {
    case SCRIPT_DELIVER:
    case SCRIPT_DROP:
    case SCRIPT_DUPLICATE:
        return "no such message is on its way";
    case SCRIPT_TIMEOUT:
        return "that timer is not armed";
    case SCRIPT_SYNC:
        return "no sync waits at that disk; only one that stalls waits for this step";
    case SCRIPT_RESTART:
        return "that node is not down";
    case SCRIPT_RETRY:
    case SCRIPT_REQUEST:
        return script_clients_obstacle(script_player_clients(run->player), step);
    default:
        return script_is_of_operator(step) ? "that node is down, or is not a leader" : "that node is down";
    }
}

static void note_skipped(struct reviewing *reviewing, const struct script_step *step) {
    struct script_review *review = &reviewing->review;
    reviewing->was_skipped = true;
    text_add(&review->transcript, "        skipped: %s\n", why_impossible(reviewing->run, step));
    if (++review->skipped_count <= MOST_SKIPPED) {
        text_add(&review->skipped, "%s%u", review->skipped_count > 1 ? ", " : "", step->line);
    }
}

static void review_step(struct reviewing *reviewing, const struct script_step *step) {
    struct script_review *review = &reviewing->review;
    text_free(&reviewing->steps);
    reviewing->matched = NULL;
    reviewing->was_skipped = false;
    review->step_count++;
    text_add(&review->transcript, "%4u  ", step->line);
    text_add_visible(&review->transcript, step->text);
    text_add(&review->transcript, "\n");
    const enum step_outcome outcome = script_player_take(reviewing->run->player, step);
    step_recorder_flush(reviewing->recorder);
    if (outcome == STEP_IMPOSSIBLE && reviewing->skips) {
        note_skipped(reviewing, step);
    } else if (outcome == STEP_IMPOSSIBLE) {
        add_line_and_problem(reviewing, step, why_impossible(reviewing->run, step), &review->error);
        add_possible_steps(reviewing->run, &review->error);
    } else if (outcome == STEP_ENDLESS) {
        add_line_and_problem(reviewing, step, "its events do not end; expected smaller steps", &review->error);
    } else if (outcome == STEP_TOO_LATE) {
        add_line_and_problem(reviewing, step, "the run ends before it; expected a line such as \"set duration=10h\"",
                             &review->error);
    }
}

/* ---- The whole ---- */

static void sum_up_skipped(struct script_review *review) {
    struct text numbers = review->skipped;
    const bool is_one = review->skipped_count == 1;
    review->skipped = (struct text){0};
    text_add(&review->skipped, "%u of %u steps %s not possible, and %s skipped: line%s %s%s\n", review->skipped_count,
             review->step_count, is_one ? "was" : "were", is_one ? "was" : "were", is_one ? "" : "s", numbers.bytes,
             review->skipped_count > MOST_SKIPPED ? ", and others" : "");
    text_free(&numbers);
}

static struct script_review review_branch(const struct scenario *scenario, struct script_branch branch,
                                          bool has_transcript) {
    const struct script *script = scenario->script;
    struct reviewing reviewing = {.has_transcript = has_transcript};
    plan_words(&reviewing, script, script->steps);
    struct script_review *review = &reviewing.review;
    const struct run_options options = {
        .checks = CHECKS_NO_CLAIMS, .catches_assertions = true, .watch = watch_review, .watch_context = &reviewing};
    struct run *run = run_prepare(scenario, &options);
    reviewing.wording = wording_new(run);
    check_denied_lines(&reviewing, script);
    script_player_plan_branch(run->player, branch);
    script_player_take(run->player, NULL);
    step_recorder_flush(reviewing.recorder);
    text_free(&review->transcript); /* the boots come before the first line */
    for (const struct script_step *it = script->steps; it < script->steps + script->count; it++) {
        if (review->error.length > 0 || review->unmet.length > 0 || world_is_stopped(run->world)) {
            break;
        }
        if (it->kind == SCRIPT_SKIP) {
            reviewing.skips = true;
        } else if (it->kind == SCRIPT_EXPECT) {
            review_expectation(&reviewing, it);
        } else {
            plan_words(&reviewing, script, it + 1);
            review_step(&reviewing, it);
        }
    }
    if (review->skipped_count > 0) {
        sum_up_skipped(review);
    }
    review->end = world_now(run->world);
    wording_free(reviewing.wording);
    run_free(run);
    step_recorder_free(reviewing.recorder);
    text_free(&reviewing.steps);
    return *review;
}

struct script_review script_review(const struct scenario *scenario) {
    return review_branch(scenario, (struct script_branch){.to = NULL}, false);
}

struct script_review script_review_with_transcript(const struct scenario *scenario) {
    return review_branch(scenario, (struct script_branch){.to = NULL}, true);
}

struct script_review script_review_of_run(const struct run *run) {
    const struct script_branch branch = script_player_branch(run->player);
    const struct script_review review = review_branch(branch.to != NULL ? branch.from : run->scenario, branch, false);
    crash_about(run->cluster);
    return review;
}

void script_review_free(struct script_review *review) {
    text_free(&review->transcript);
    text_free(&review->error);
    text_free(&review->unmet);
    text_free(&review->skipped);
}

void script_fit_duration(struct scenario *scenario, const struct script_review *review) {
    const sim_time fitting = (review->end / SIM_MILLISECOND + 2) * SIM_MILLISECOND;
    scenario->duration = fitting < scenario->duration ? fitting : scenario->duration;
}
