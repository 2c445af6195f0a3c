/* The question of a scenario on a page: which values users can change, and what effect a change has. */
#include "viz/ext/workbench/question.h"
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/check/checks.h"
#include "sim/ext/programs/report/notes.h"
#include "sim/report/answer.h"
#include "sim/report/metric_words.h"
#include "sim/report/reasons.h"
#include "sim/run/words/names.h"
#include "sim/scenario/explain/controls.h"
#include "sim/search/why/turning_point.h"
#include "viz/charts/charts.h"
#include "viz/ext/web/page.h"
#include "viz/ext/web/window.h"
#include "viz/report/html_page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { VALUE_BYTES = 32 };

static struct text reply; /* the text last returned to the script */

static void add_words(struct json_writer *json, const char *key, const char *words) {
    json_put_string(json, key, words != NULL ? words : "");
}

/* Writes the number that the question asks for, and how to write a guess of it. */
static void add_subject(struct json_writer *json, const struct run *run, const char *earlier) {
    struct asked_number asked;
    if (!question_asks_for(run, earlier, &asked)) {
        json_put_null(json, "guess");
        return;
    }
    json_begin_object(json, "guess");
    json_put_string(json, "form", metric_value_form(asked.metric.text));
    json_put_string(json, "figure", asked.figure.text);
    json_put_string(json, "label", asked.label.text);
    json_put_string(json, "value", metric_value_words(asked.metric.text, asked.value).text);
    json_end(json);
}

/* Writes each check with its result: the counterexample, or how much was checked. */
static void add_checks(struct json_writer *json, const struct run *run) {
    json_begin_array(json, "checks");
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        const struct run_check *check = &run->result->checks[i];
        char counted[VALUE_BYTES], words[VALUE_BYTES + 80];
        units_print_count(counted, sizeof counted, (double)check->result.looked_at);
        snprintf(words, sizeof words, "%s %s checked", counted, check_find(check->name)->counts);
        json_begin_object(json, NULL);
        add_words(json, "label", check->label);
        add_words(json, "words",
                  check_detail(run, check).text[0] != '\0' ? check_detail_with_names(run, check).text : words);
        json_put_string(json, "verdict", verdict_name(check->result.verdict));
        json_end(json);
    }
    json_end(json);
}

/* Whether nodes run the visitor's own program. */
static bool has_program(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (strcmp(scenario->systems[i].model->name, "program") == 0) {
            return true;
        }
    }
    return false;
}

/* The description of the displayed scenario. `earlier` is as for question_asks_for. */
PAGE_CALLS(describe) const char *describe(const char *earlier) {
    const struct loaded_run *loaded = window_loaded_run();
    struct json_writer *json = &(struct json_writer){.out = &reply};
    text_free(&reply);
    json_begin_object(json, NULL);
    add_words(json, "title", loaded->scenario->title);
    add_words(json, "question", loaded->scenario->question);
    struct text answer = {0};
    add_words(json, "answer", answer_of_run(loaded->run, &answer));
    text_free(&answer);
    add_words(json, "notes", program_notes_of(window_loaded_run()->run));
    add_subject(json, loaded->run, earlier);
    json_put_bool(json, "hasProgram", has_program(loaded->scenario));
    const uint32_t staged = stage_main_system(loaded->run);
    add_words(json, "stage", staged != UINT32_MAX ? loaded->scenario->systems[staged].name : NULL);
    json_put_bool(json, "hasFailure", turning_has_failure(loaded->run));
    add_checks(json, loaded->run);
    json_end(json);
    return reply.bytes;
}

/* The controls of a scenario's text; "" if it has errors. */
PAGE_CALLS(controls) const char *controls(const char *path, const char *text) {
    struct scenario *scenario = window_read(path, text, (char[]){""}, "");
    text_free(&reply);
    text_add(&reply, "%s", "");
    if (scenario != NULL) {
        scenario_controls(scenario, window_models(), NULL, &(struct json_writer){.out = &reply});
    }
    scenario_free(scenario);
    return reply.bytes;
}

/* ---- Before and after ---- */

/*
 * Runs the scenario from before the last change, and draws the seconds in which the displayed run differs from it.
 * Returns "" if clients noticed no difference.
 */
PAGE_CALLS(draw_difference)
const char *draw_difference(const char *path, const char *text, char *sets, const char *seed, double width) {
    struct scenario *scenario = window_read(path, text, sets, seed);
    text_free(&reply);
    text_add(&reply, "%s", "");
    if (scenario == NULL) {
        return reply.bytes;
    }
    struct run *before = evaluate(scenario, &(struct run_options){.keep = KEEP_STEPS}, &evaluation_of_rows);
    struct facts *facts = facts_of_run(before);
    const struct facts *const runs[] = {facts, window_loaded_run()->facts};
    double height = before_after_height(runs);
    if (height > 0) {
        struct canvas *canvas = page_canvas(width, height, "Successful operations before and after the change");
        before_after_draw(canvas, (struct rect){0, 0, width, height}, runs);
        page_picture(&reply, canvas);
    }
    facts_free(facts);
    run_free(before);
    scenario_free(scenario);
    return reply.bytes;
}
