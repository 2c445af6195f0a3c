#include "viz/board/finding.h"

#include "sim/base/memory.h"
#include "sim/format/json.h"
#include "sim/scenario/edit/edit.h"
#include "sim/search/weak_spot/weak_spot.h"
#include "viz/board/note.h"

#include <stdlib.h>
#include <string.h>

static struct scenario *read_text(const struct search_order *order, const char *text) {
    struct text errors = {0};
    struct scenario *scenario =
        scenario_parse(text, strlen(text), order->path, &(struct scenario_options){.models = order->models}, &errors);
    text_free(&errors);
    return scenario;
}

struct scenario *finding_begin(const struct search_order *order, struct json_writer *json) {
    struct scenario *scenario = read_text(order, order->text);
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
    struct scenario *scenario = read_text(order, text.bytes);
    text_free(&text);
    return scenario;
}

static char *bake(const struct search_order *order, cJSON *sets, const cJSON *faults) {
    struct text edit = {0}, answer = {0};
    cJSON *wanted = cJSON_CreateObject();
    cJSON_AddStringToObject(wanted, "do", "bake");
    cJSON_AddItemToObject(wanted, "sets", sets);
    cJSON_AddItemToObject(wanted, "faults", faults != NULL ? cJSON_Duplicate(faults, true) : cJSON_CreateArray());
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

char *finding_play(const struct search_order *order, cJSON *sets, const cJSON *faults, struct sentence *sentence) {
    char *text = bake(order, sets, faults);
    struct scenario *scenario = text != NULL ? read_text(order, text) : NULL;
    if (scenario != NULL) {
        struct readings readings;
        struct run *run = run_prepare(scenario, &(struct run_options){.keep_probes = true});
        readings_take(&readings, run);
        run_conclude(run);
        const struct course course = course_of(run);
        *sentence = sentence_with_notes(run, &readings, &course);
        sentence->check = NULL;
        readings_free(&readings);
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

static void put_nothing(const struct weak_spot *spot, struct json_writer *json) {
    const struct sentence told = {
        .lead = phrase_of(spot->has_own_weakness ? "No further weak spot was found" : "No weak spot was found"),
        .rest = phrase_of(" in %u runs with faults", spot->tries),
        .cause = phrase_of("That is no proof: a hunt on the command line tries thousands.")};
    finding_put(&told, NULL, json);
}

void search_weak_spot(const struct search_order *order, struct json_writer *json) {
    struct scenario *scenario = finding_begin(order, json);
    if (scenario == NULL) {
        return;
    }
    const struct weak_spot_order asked = {order->models, order->progress, order->context};
    const struct weak_spot spot = weak_spot_find(scenario, &asked);
    struct sentence shown = {0};
    char *text = spot.faults != NULL ? finding_play(order, spot.sets, spot.faults, &shown) : NULL;
    if (text != NULL) {
        finding_put(&shown, text, json);
    } else if (spot.is_stopped) {
        finding_put_error("The search ended early.", json);
    } else if (spot.faults == NULL) {
        put_nothing(&spot, json);
    } else {
        finding_put_error("A goal broke, but the faults do not fit into this text.", json);
    }
    free(text);
    cJSON_Delete(spot.faults);
    scenario_free(scenario);
}
