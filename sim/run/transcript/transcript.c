#include "sim/run/transcript/transcript.h"

#include "sim/base/memory.h"
#include "sim/base/visible.h"
#include "sim/run/settle.h"
#include "sim/run/transcript/recorder.h"
#include "sim/run/transcript/step_words.h"
#include "sim/run/words/names.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>

struct transcript {
    const struct scenario *scenario;
    struct interval *spans; /* both ends belong to them */
    uint32_t span_count;
    bool *has_node; /* by node; NULL: all */
    uint64_t *keys;
    uint32_t key_count;
    FILE *to;
    struct step_style style;
    int actor_columns;
    struct step_recorder *recorder;
    uint64_t printed;
};

/* ---- Which steps ---- */

static bool read_key(struct transcript *transcript, const char *digits) {
    char *end;
    errno = 0;
    const unsigned long long key = strtoull(digits, &end, 10);
    if (!isdigit((unsigned char)digits[0]) || *end != '\0' || errno != 0) {
        return false;
    }
    transcript->keys = memory_grow(transcript->keys, transcript->key_count, sizeof *transcript->keys);
    transcript->keys[transcript->key_count++] = key;
    return true;
}

/* A node has its name in scenarios, and may have that of its place in reports. */
static bool read_node(struct transcript *transcript, const char *name) {
    const struct scenario *scenario = transcript->scenario;
    for (const struct system_config *it = scenario->systems; it < scenario->systems + scenario->system_count; it++) {
        for (node_id node = it->first_node; node < it->first_node + it->nodes; node++) {
            if (!text_is_same(phrase_of("%s/%u", it->name, node - it->first_node + 1).text, name) &&
                !text_is_same(names_node(scenario, node).text, name)) {
                continue;
            }
            if (transcript->has_node == NULL) {
                transcript->has_node = memory_new(scenario->node_count, sizeof *transcript->has_node);
            }
            transcript->has_node[node] = true;
            return true;
        }
    }
    return false;
}

static bool read_span(const char *text, struct interval *span) {
    const char *dash = strchr(text, '-');
    char problem[200];
    return dash != NULL &&
           units_read_duration(phrase_of("%.*s", (int)(dash - text), text).text, &span->from, problem,
                               sizeof problem) &&
           units_read_duration(dash + 1, &span->until, problem, sizeof problem);
}

/* Returns what is wrong; "": nothing. */
static struct phrase read_choice(struct transcript *transcript, const char *choice) {
    const struct scenario *scenario = transcript->scenario;
    struct interval span;
    if (text_is_same(choice, "all") || read_node(transcript, choice) ||
        (strncmp(choice, "key=", 4) == 0 && read_key(transcript, choice + 4))) {
        return (struct phrase){""};
    }
    if (!read_span(choice, &span)) {
        const struct system_config *first = &scenario->systems[0];
        return strchr(choice, '/') == NULL
                   ? phrase_of("expected " TRANSCRIPT_FORMS)
                   : phrase_of("there is no such node, and %s has %u; expected " TRANSCRIPT_FORMS, first->name,
                               first->nodes);
    }
    if (span.until < span.from) {
        return phrase_of("the span ends before it begins; expected " TRANSCRIPT_FORMS);
    }
    if (span.from > scenario->duration + settle_limit(scenario)) {
        return phrase_of("the run ends at %s; expected " TRANSCRIPT_FORMS, phrase_clock(scenario->duration).text);
    }
    transcript->spans = memory_grow(transcript->spans, transcript->span_count, sizeof span);
    transcript->spans[transcript->span_count++] = span;
    return (struct phrase){""};
}

struct transcript *transcript_new(const struct scenario *scenario, const char *const *choices, FILE *to,
                                  struct text *error) {
    struct transcript *transcript = memory_new(1, sizeof *transcript);
    transcript->scenario = scenario;
    transcript->to = to;
    for (; *choices != NULL; choices++) {
        const struct phrase problem = read_choice(transcript, *choices);
        if (problem.text[0] != '\0') {
            text_add_visible(error, *choices);
            text_add(error, ": %s", problem.text);
            transcript_free(transcript);
            return NULL;
        }
    }
    return transcript;
}

/* A fault concerns all nodes. */
static enum step_detail choose_shown(void *context, const struct run_step *step) {
    const struct transcript *transcript = context;
    bool is_in_span = transcript->span_count == 0;
    for (uint32_t i = 0; i < transcript->span_count; i++) {
        is_in_span = is_in_span || (transcript->spans[i].from <= step->at && step->at <= transcript->spans[i].until);
    }
    const bool is_at_node = transcript->has_node == NULL || step->node == NODE_NONE || transcript->has_node[step->node];
    return is_in_span && is_at_node ? DETAIL_WORDS : DETAIL_NONE;
}

/* ---- Printing ---- */

static void print_step(struct transcript *transcript, const struct run_step *step) {
    struct text actor = {0}, lines = {0};
    step_add_actor(&transcript->style, step->node, &actor);
    step_add_lines(&transcript->style, step, &lines);
    const int padding = transcript->actor_columns - (int)text_width(actor.bytes);
    const int time_columns = fprintf(transcript->to, "%10.6f s", (double)step->at / 1e9);
    fprintf(transcript->to, "  %s%*s  ", actor.bytes, padding > 0 ? padding : 0, "");
    for (const char *line = lines.bytes; *line != '\0'; line = strchr(line, '\n') + 1) {
        const int indent = line == lines.bytes ? 0 : time_columns + transcript->actor_columns + 6;
        fprintf(transcript->to, "%*s%.*s\n", indent, "", (int)strcspn(line, "\n"), line);
    }
    text_free(&actor);
    text_free(&lines);
    transcript->printed++;
}

/* Boots, crashes and faults concern all keys. */
static void take_shown(void *context, struct run_step *step) {
    struct transcript *transcript = context;
    const bool has_key = transcript->key_count == 0 || step->is_on_key || step->kind >= RUN_STEP_BOOT;
    if (has_key && !step_is_idle(step)) {
        print_step(transcript, step);
    }
    run_step_free(step);
}

void transcript_watch(void *context, struct run *run) {
    struct transcript *transcript = context;
    transcript->style = (struct step_style){.run = run, .has_fates = true};
    for (node_id node = 0; node < run->scenario->node_count; node++) {
        const bool is_shown = transcript->has_node == NULL || transcript->has_node[node];
        const int columns = is_shown ? (int)text_width(names_node(run->scenario, node).text) : 0;
        transcript->actor_columns = columns > transcript->actor_columns ? columns : transcript->actor_columns;
    }
    transcript->recorder =
        step_recorder_new(run->cluster, &(struct step_recorder_order){.context = transcript,
                                                                      .choose = choose_shown,
                                                                      .take = take_shown,
                                                                      .keys = transcript->keys,
                                                                      .key_count = transcript->key_count});
}

uint64_t transcript_end(struct transcript *transcript) {
    step_recorder_flush(transcript->recorder);
    return transcript->printed;
}

void transcript_free(struct transcript *transcript) {
    if (transcript == NULL) {
        return;
    }
    if (transcript->recorder != NULL) {
        step_recorder_free(transcript->recorder);
    }
    free(transcript->spans);
    free(transcript->has_node);
    free(transcript->keys);
    free(transcript);
}
