#include "sim/report/story/steps_words.h"

#include "sim/format/describe.h"
#include "sim/report/story/story.h"
#include "sim/run/transcript/step_words.h"

#include <inttypes.h>

struct phrase causes_heading(const struct run *run, const struct causes *causes) {
    const struct phrase topic = causes_topic_words(run, causes);
    return phrase_of("What led to it%s%s", topic.text[0] != '\0' ? ", for " : "", topic.text);
}

void causes_add_step(const struct run *run, const struct run_step *step, struct text *out) {
    struct text lines = {0};
    step_add_lines(&(struct step_style){.run = run, .is_brief = true}, step, &lines);
    const char *line = lines.bytes;
    text_add(out, "%s%.*s%s", step->from != NODE_NONE ? "gets " : "", (int)strcspn(line, "\n"), line,
             step->kind == RUN_STEP_TIMER ? " fires" : "");
    while (*(line = strchr(line, '\n') + 1) != '\0') {
        text_add(out, "; %.*s", (int)strcspn(line, "\n"), line);
    }
    text_free(&lines);
}

struct phrase causes_retry_words(const struct causes *causes) {
    if (causes->repeats < 2) {
        return (struct phrase){""};
    }
    return phrase_of("%u attempts of one write have reached a node, so a retry may have been applied twice",
                     causes->repeats);
}

static void add_wrapped(const char *text, size_t indent, size_t columns, struct text *out) {
    const size_t least = 30;
    for (bool is_first = true; *text != '\0'; is_first = false) {
        const size_t used = indent + (is_first ? 0 : 2);
        const size_t length = describe_line_bytes(text, columns > used + least ? columns - used : least);
        text_add(out, "%*s%.*s\n", is_first ? 0 : (int)used, "", (int)length, text);
        text += length + (text[length] == ' ');
    }
}

static void add_steps(const struct run *run, const struct causes *causes, size_t columns, struct text *out) {
    const struct step_style style = {.run = run};
    struct text actors[CAUSES_MOST] = {{0}};
    int widest = 0;
    for (uint32_t i = 0; i < causes->count; i++) {
        step_add_actor(&style, causes->steps[i]->node, &actors[i]);
        widest = (int)text_width(actors[i].bytes) > widest ? (int)text_width(actors[i].bytes) : widest;
    }
    for (uint32_t i = 0; i < causes->count; i++) {
        const struct run_step *step = causes->steps[i];
        struct text words = {0};
        char at[32];
        causes_add_step(run, step, &words);
        text_add(out, "  %10s  %s%*s  ", units_print_moment(at, sizeof at, step->at), actors[i].bytes,
                 widest - (int)text_width(actors[i].bytes), "");
        add_wrapped(words.bytes, (size_t)widest + 16, columns, out);
        if (step->number == causes->here) {
            out->length--; /* the line break */
            text_add(out, "  ← here\n");
        }
        text_free(&words);
        text_free(&actors[i]);
    }
}

void causes_add_lines(const struct run *run, const struct causes *causes, const char *replay, size_t columns,
                      struct text *out) {
    if (causes->count == 0) {
        text_add(out, "  The run is too long to repeat for its steps. `shrink` makes it shorter.\n");
        return;
    }
    add_steps(run, causes, columns, out);
    if (causes->repeats >= 2) {
        text_add(out, "  %s.\n", causes_retry_words(causes).text);
    }
    if (causes->left_out > 0) {
        text_add(out, "  (%s more step%s left out)\n", phrase_count((double)causes->left_out).text,
                 causes->left_out == 1 ? " is" : "s are");
    }
    text_add(out, "  all steps: %s --transcript %s\n", replay, causes_transcript_choice(causes).text);
}

struct phrase causes_topic_words(const struct run *run, const struct causes *causes) {
    const struct topic *topic = &causes->topic;
    if (topic->has_key) {
        return phrase_of("%s %" PRIu64, measures_has_kind(run->measures, OP_LOAD) ? "user" : "key", topic->key);
    }
    if (topic->has_slot) {
        return phrase_of("slot %" PRIu64, topic->slot);
    }
    if (topic->has_term && causes->count > 0) {
        return phrase_of("%s %" PRIu64, story_round_name(run->scenario, causes->steps[0]->node), topic->term);
    }
    return (struct phrase){""};
}

struct phrase causes_transcript_choice(const struct causes *causes) {
    if (causes->topic.has_key) {
        return phrase_of("key=%" PRIu64, causes->topic.key);
    }
    assert(causes->count > 0);
    const sim_time from = causes->steps[0]->at / SIM_MILLISECOND;
    const sim_time until = causes->steps[causes->count - 1]->at / SIM_MILLISECOND + 1;
    return phrase_of("%" PRId64 ".%03" PRId64 "s-%" PRId64 ".%03" PRId64 "s", from / 1000, from % 1000, until / 1000,
                     until % 1000);
}
