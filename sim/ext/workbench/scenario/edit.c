#include "sim/ext/workbench/scenario/edit.h"

#include "sim/ext/workbench/scenario/actions.h"
#include "sim/format/json_rewrite.h"
#include "sim/scenario/setting.h"

#include <string.h>

/* The users begin once a queue or a log has chosen its leader. The run outlasts Kafka's session timeout of 45 s. */
const char edit_empty_design[] =
    "{\n"
    "  \"title\": \"My design\",\n"
    "  \"defaults\": \"textbook\",\n"
    "  \"duration\": \"2min\", \"warmup\": \"10s\",\n"
    "  \"systems\": {\n"
    "    \"api\": {\"model\": \"service\", \"nodes\": 2, \"cores\": 2, \"endpoints\": {\n"
    "      \"action\": [\n"
    "        {\"compute\": \"1ms\"}\n"
    "      ]\n"
    "    }}\n"
    "  },\n"
    "  \"workload\": {\n"
    "    \"kind\": \"api\", \"target\": \"api\", \"clients\": 100, \"arrivals\": {\"poisson\": \"100/s\"}, \"from\": "
    "\"10s\",\n"
    "    \"keys\": {\"zipf\": {\"count\": 10000, \"exponent\": 0.99}} // a few keys are popular\n"
    "  }\n"
    "}\n";

struct edit_kind {
    const char *name;
    bool (*make)(struct sketch *sketch, const cJSON *edit);
    const char *kept; /* the lists that mend_text must not shorten */
    bool changes_design;
};

static const struct edit_kind kinds[] = {
    {"set", edit_set, NULL, false},
    {"bake", edit_bake, "faults expect network.links pods", false},
    {"remove", edit_remove, "", true},
    {"add-goal", edit_add_goal, "expect", false},
    {"add-fault", edit_add_fault, "faults", false},
    {"place", edit_place, "", false},
    {"add-box", edit_add_box, "", true},
    {"remove-box", edit_remove_box, "", true},
    {"connect", edit_connect, "", true},
    {"disconnect", edit_disconnect, "", true},
    {"put", edit_put_between, "", true},
    {"add-endpoint", edit_add_endpoint, "", true},
    {"remove-handler", edit_remove_handler, "", true},
    {"add-timer", edit_add_timer, "", true},
    {"add-step", edit_add_step, "", true},
    {"change-step", edit_change_step, "", true},
    {"only-once", edit_only_once, "", true},
    {"rest-later", edit_rest_later, "", true},
    {"outbox", edit_outbox, "", true},
};

static const struct edit_kind *find_kind(const char *name) {
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (text_is(kinds[i].name, name)) {
            return &kinds[i];
        }
    }
    return NULL;
}

/* A guess is settled once its setting has another value, and a written answer is about the run as it was. */
static void remove_outdated(struct sketch *sketch, cJSON *before, const char *setting) {
    const cJSON *old = tree_element(before, "guesses");
    for (cJSON *guess = tree_element(sketch->tree, "guesses"), *next; guess != NULL && old != NULL;
         guess = next, old = old->next) {
        next = guess->next;
        if (!json_is_same(setting_find(before, tree_text(old, "setting"), NULL),
                          setting_find(sketch->tree, tree_text(guess, "setting"), NULL))) {
            tree_remove(sketch, tree_member(sketch->tree, "guesses"), guess);
            tree_remove_if_empty(sketch, sketch->tree, "guesses");
        }
    }
    static const char *const notes = "title question answer expect";
    bool is_changed = false;
    for (int side = 0; side < 2; side++) {
        for (const cJSON *item = (side == 0 ? before : sketch->tree)->child; item != NULL; item = item->next) {
            is_changed =
                is_changed || (!text_has_word(notes, item->string) &&
                               !json_is_same(item, tree_member(side == 0 ? sketch->tree : before, item->string)));
        }
    }
    if (is_changed && !text_is(setting, "answer")) {
        tree_remove_key(sketch, sketch->tree, "answer");
    }
}

static bool has_problem(const struct sketch_problems *problems, const struct sketch_problem *problem) {
    for (uint32_t i = 0; i < problems->count; i++) {
        if (text_is(problems->items[i].setting, problem->setting) &&
            text_is(problems->items[i].words, problem->words)) {
            return true;
        }
    }
    return false;
}

/* A text with errors takes only new values, so that people can mend it at its fields. */
static const char *make(struct sketch *sketch, const struct edit_kind *kind, const cJSON *edit) {
    struct sketch_problems old, errors;
    struct scenario *scenario = sketch_check(sketch, sketch->text, &old);
    const char *setting = tree_text(edit, "setting");
    bool is_valid = scenario != NULL, sets = kind->make == edit_set || kind->make == edit_bake;
    bool is_whole_part = text_after(setting, NAME_SETTING) != NULL || text_after(setting, VERB_SETTING) != NULL;
    scenario_free(scenario);
    if (!is_valid && (!sets || sketch->tree == NULL || is_whole_part)) {
        sketch->setting = old.items[0].setting;
        sketch_refuse(sketch, "First mend the text, in line %u: %s", old.items[0].line, old.items[0].words);
        return NULL;
    }
    if (!sets && find_odd_use(sketch) != NULL) {
        sketch_refuse(sketch, "First give \"%.100s\" in \"uses\" a name of letters, digits, - and _.",
                      find_odd_use(sketch));
        return NULL;
    }
    cJSON *before = tree_insert(sketch->removed, NULL, cJSON_Duplicate(sketch->tree, true));
    sketch->is_valid = is_valid;
    if (!kind->make(sketch, edit)) {
        return NULL;
    }
    if (kind->changes_design) {
        mend_design(sketch);
    }
    remove_outdated(sketch, before, setting);
    const char *kept =
        kind->kept != NULL ? kind->kept : sketch_format(sketch, "%.*s", (int)strcspn(setting, "."), setting);
    const char *text =
        mend_text(sketch, is_valid ? kept : "faults expect network.links guesses pods challenge", &errors);
    for (uint32_t i = 0; i < errors.count; i++) {
        if (is_valid ||
            (!has_problem(&old, &errors.items[i]) && text_after(errors.items[i].setting, setting) != NULL)) {
            sketch->setting = sketch->setting != NULL ? sketch->setting : errors.items[i].setting;
            sketch_refuse(sketch, "%s%s", sets ? "" : "That would not work. ", errors.items[i].words);
            return NULL;
        }
    }
    return text;
}

/* NULL: there is none, or it is gone. */
static const char *path_of_step(struct sketch *sketch) {
    const struct parts parts = parts_of(sketch);
    for (uint32_t i = 0; i < parts.step_count; i++) {
        if (parts.steps[i]->item == sketch->step) {
            return parts.steps[i]->path;
        }
    }
    return NULL;
}

static void put_question(const struct sketch *sketch, struct json_writer *json) {
    struct text answers = {0};
    json_print(sketch->answers, &answers);
    json_put_string(json, "question", sketch->question);
    json_put_raw(json, "answers", answers.bytes);
    text_free(&answers);
}

void edit_apply(const char *path, const char *text, const char *edit, const struct model_list *models,
                struct json_writer *json) {
    struct sketch sketch;
    sketch_open(&sketch, path, text, models);
    struct json_places places = {.arena = sketch.arena};
    cJSON *wanted = json_parse(edit, strlen(edit), 0, &places, &(struct problems){.arena = sketch.arena});
    const struct edit_kind *kind = find_kind(tree_text(wanted, "do"));
    const char *changed = kind != NULL ? make(&sketch, kind, wanted) : NULL;
    json_begin_object(json, NULL);
    if (changed != NULL) {
        json_put_string(json, "text", changed);
        json_put_format(json, "said", "%s%s%s", sketch.said != NULL ? sketch.said : "Nothing changed",
                        *sketch.also != '\0' ? ". Also removed what depended on it: " : "", sketch.also);
        json_put_string(json, "select", sketch.select);
        json_put_string(json, "step", path_of_step(&sketch));
        if (sketch.question != NULL) {
            put_question(&sketch, json);
        }
    } else {
        json_put_string(json, "error", kind != NULL ? sketch.error : "There is no such edit.");
        json_put_string(json, "setting", sketch.setting);
    }
    json_end(json);
    cJSON_Delete(wanted);
    sketch_close(&sketch);
}
