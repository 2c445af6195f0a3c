#include "sim/run/script/shown.h"

#include "sim/base/memory.h"
#include "sim/run/script/pattern.h"
#include "sim/run/script/player.h"
#include "sim/run/transcript/node_facts.h"
#include "sim/run/transcript/recorder.h"

#include <ctype.h>
#include <stdlib.h>

struct gathering {
    const struct system_config *system;
    struct cluster *cluster;
    struct step_recorder *recorder;
    struct shown_words words;
};

static void add_once(struct shown_list *list, const char *text) {
    for (uint32_t i = 0; i < list->count; i++) {
        if (text_is_same(list->texts[i], text)) {
            return;
        }
    }
    list->texts = memory_reserve(list->texts, list->count + 1, &list->capacity, sizeof *list->texts);
    list->texts[list->count++] = memory_text(text);
    list->texts[list->count] = NULL;
}

/* The grammar knows numbers and sets of nodes anyway, and all facts of a model without `inspect`. */
static void gather_facts(struct gathering *gathering, node_id node) {
    struct node_facts facts = {0};
    if (gathering->system->model->inspect == NULL) {
        return;
    }
    node_facts_add_general(&facts, gathering->cluster, node);
    for (size_t at = 0; at < facts.lines.length; at += strlen(facts.lines.bytes + at) + 1) {
        const char *text = facts.lines.bytes + at, *digits = text + (text[0] == '-');
        const bool is_number = digits[0] != '\0' && digits[strspn(digits, "0123456789")] == '\0';
        if (text[0] != '\0' && text[0] != '{' && !is_number) {
            add_once(&gathering->words.facts, text);
        }
    }
    text_free(&facts.lines);
}

static void gather_note(struct gathering *gathering, const char *line) {
    struct text tokens = {0}, general = {0};
    char *rest = NULL;
    pattern_add_tokens(line, &tokens);
    for (const char *it = strtok_r(tokens.bytes, " ", &rest); it != NULL; it = strtok_r(NULL, " ", &rest)) {
        text_add(&general, " %s", isdigit((unsigned char)it[0]) ? "0" : strchr(it, '/') != NULL ? "nobody" : it);
    }
    if (general.length > 0) {
        add_once(&gathering->words.notes, general.bytes);
    }
    text_free(&tokens);
    text_free(&general);
}

/* The state before a step is that after the node's previous one. */
static enum step_detail begin_gathered_step(void *context, const struct run_step *step) {
    struct gathering *gathering = context;
    if (!system_has_node(gathering->system, step->node)) {
        return DETAIL_NONE;
    }
    if (step->kind < RUN_STEP_BOOT) {
        gather_facts(gathering, step->node);
    }
    return DETAIL_WORDS;
}

static void take_gathered_step(void *context, struct run_step *step) {
    for (const char *line = step->notes.bytes; line != NULL && *line != '\0'; line = strchr(line, '\n') + 1) {
        gather_note(context, line);
    }
    run_step_free(step);
}

static void watch_gathering(void *context, struct run *run) {
    struct gathering *gathering = context;
    const struct step_recorder_order order = {
        .context = gathering, .choose = begin_gathered_step, .take = take_gathered_step};
    gathering->cluster = run->cluster;
    gathering->recorder = step_recorder_new(run->cluster, &order);
}

/* False: the script cannot go on. */
static bool play_and_gather(struct gathering *gathering, struct run *run, const struct script_step *step) {
    const enum step_outcome outcome = script_player_take(run->player, step);
    step_recorder_flush(gathering->recorder);
    for (uint32_t i = 0; i < gathering->system->nodes; i++) {
        gather_facts(gathering, gathering->system->first_node + i);
    }
    return outcome <= STEP_IMPOSSIBLE && !world_is_stopped(run->world);
}

struct shown_words shown_words_gather(const struct scenario *scenario, const struct system_config *system) {
    const struct script *script = scenario->script;
    struct gathering gathering = {.system = system};
    const struct run_options options = {
        .checks = CHECKS_NO_CLAIMS, .catches_assertions = true, .watch = watch_gathering, .watch_context = &gathering};
    struct run *run = run_prepare(scenario, &options);
    bool goes_on = play_and_gather(&gathering, run, NULL);
    for (const struct script_step *it = script->steps; goes_on && it < script->steps + script->count; it++) {
        if (it->kind != SCRIPT_SKIP && it->kind != SCRIPT_EXPECT) {
            goes_on = play_and_gather(&gathering, run, it);
        }
    }
    run_free(run);
    step_recorder_free(gathering.recorder);
    return gathering.words;
}

static void free_list(struct shown_list *list) {
    for (uint32_t i = 0; i < list->count; i++) {
        free(list->texts[i]);
    }
    free(list->texts);
}

void shown_words_free(struct shown_words *words) {
    free_list(&words->facts);
    free_list(&words->notes);
    *words = (struct shown_words){0};
}
