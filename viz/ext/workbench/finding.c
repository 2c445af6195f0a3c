#include "viz/ext/workbench/finding.h"

#include "sim/analysis/service/table.h"
#include "sim/base/memory.h"
#include "sim/ext/workbench/scenario/edit.h"
#include "sim/format/json.h"
#include "sim/report/causes/suspected_cause_words.h"
#include "viz/board/note.h"

#include <stdlib.h>
#include <string.h>

struct scenario *finding_read_text(const struct search_order *order, const char *text) {
    struct text errors = {0};
    struct scenario *scenario =
        scenario_parse(text, strlen(text), order->path, &(struct scenario_options){.models = order->models}, &errors);
    text_free(&errors);
    return scenario;
}

struct scenario *finding_begin(const struct search_order *order, struct json_writer *json) {
    struct scenario *scenario = finding_read_text(order, order->text);
    if (scenario == NULL) {
        finding_put_error("The scenario has errors. Mend them first.", json);
    } else if (scenario_has_programs(scenario)) {
        finding_put_error("For your own programs, use the commands hunt and capacity.", json);
        scenario_free(scenario);
        return NULL;
    }
    return scenario;
}

bool finding_goes_on(const struct search_order *order, double share, const char *words) {
    return order->progress == NULL || order->progress(order->context, share, words);
}

struct scenario *finding_read(const struct search_order *order, const cJSON *tree) {
    struct text text = {0};
    json_print(tree, &text);
    struct scenario *scenario = finding_read_text(order, text.bytes);
    text_free(&text);
    return scenario;
}

char *finding_bake(const struct search_order *order, struct finding_change change) {
    struct text edit = {0}, answer = {0};
    cJSON *wanted = cJSON_CreateObject();
    cJSON_AddStringToObject(wanted, "do", "bake");
    cJSON_AddItemToObject(wanted, "sets", change.sets);
    cJSON_AddItemToObject(wanted, "faults", cJSON_Duplicate(change.faults, true));
    cJSON_AddItemToObject(wanted, "goals", cJSON_Duplicate(change.goals, true));
    json_print(wanted, &edit);
    edit_apply(order->path, order->text, edit.bytes, order->models, &(struct json_writer){.out = &answer});
    cJSON *edited = cJSON_Parse(answer.bytes);
    char *text = cJSON_IsString(json_get(edited, "text")) ? memory_text(json_get(edited, "text")->valuestring) : NULL;
    cJSON_Delete(edited);
    cJSON_Delete(wanted);
    text_free(&edit);
    text_free(&answer);
    return text;
}

/* The bound was kept without the fault that was added, whichever other one lies nearer to the trouble. */
static void blame_last_fault(const struct run *run, struct sentence *sentence) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->fault == run->scenario->fault_count - 1 && sentence->tone == TONE_BAD) {
            sentence->suspected_cause = suspected_cause_of_fault(it);
            sentence->rest = suspected_cause_words(run, sentence->suspected_cause, sentence->is_overall);
            return;
        }
    }
}

char *finding_play(const struct search_order *order, struct finding_change change, struct sentence *sentence) {
    char *text = finding_bake(order, change);
    struct scenario *scenario = text != NULL ? finding_read_text(order, text) : NULL;
    if (scenario != NULL) {
        struct readings readings;
        struct run_report *report = memory_new(1, sizeof *report);
        struct run *run = evaluation_begin(scenario, &(struct run_options){.keep = KEEP_STEPS}, NULL);
        readings_take(&readings, run);
        evaluation_finish(run);
        run_report_take(run, NULL, report);
        const struct time_series course = table_time_series(run);
        *sentence = sentence_with_notes(run, report, &readings, &course);
        if (sentence->check == NULL && !sentence->is_of_fault && cJSON_GetArraySize(change.faults) == 1) {
            blame_last_fault(run, sentence);
        }
        sentence->check = NULL;
        sentence->suspected_cause.fault = NULL;
        readings_free(&readings);
        free(report);
        run_free(run);
        scenario_free(scenario);
    }
    return text;
}

void finding_put(const struct sentence *sentence, const char *text, struct json_writer *json) {
    struct text words = {0};
    sentence_add(sentence, &words);
    json_begin_object(json, NULL);
    sentence_put(sentence, json);
    json_put_string(json, "words", words.bytes);
    json_put_string(json, "text", text);
    json_end(json);
    text_free(&words);
}

void finding_put_error(const char *words, struct json_writer *json) {
    json_begin_object(json, NULL);
    json_put_string(json, "error", words);
    json_end(json);
}
