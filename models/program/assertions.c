/* The lines that the SDKs of Antithesis write, and that any program may write itself: "Fallback SDK" in the
 * documentation at antithesis.com. Each is a JSON object with one key. Those with other keys are left out. */
#include "models/program/program.h"

#include "sim/base/visible.h"
#include "sim/machine/application.h"
#include "sim/process/commands.h"

#include <stdio.h>
#include <string.h>

enum { NAME_BYTES = 200, DETAILS_BYTES = 1000 };

static const cJSON *get(const cJSON *object, const char *key) {
    return cJSON_GetObjectItemCaseSensitive(object, key);
}

static bool is(const cJSON *item, const char *text) {
    return cJSON_IsString(item) && strcmp(item->valuestring, text) == 0;
}

static void complain(const struct program_state *state, const char *mistake, const char *line, size_t length) {
    struct text note = {0};
    text_add(&note, "the program on %s writes %s:\n  ", node_system_name(state->node), mistake);
    const size_t first = note.length;
    text_add_bytes(&note, line, length < NAME_BYTES ? length : NAME_BYTES);
    visible_make_plain(note.bytes + first, note.length - first);
    program_note(note.bytes);
    text_free(&note);
}

/* False: it is no assertion. */
static bool read_kind(const cJSON *json, struct assertion_line *line) {
    const cJSON *type = get(json, "assert_type");
    if (is(type, "reachability")) {
        line->kind = line->must_be_reached ? ASSERTION_REACHABLE : ASSERTION_UNREACHABLE;
        return true;
    }
    line->kind = is(type, "always") ? ASSERTION_ALWAYS : ASSERTION_SOMETIMES;
    return (is(type, "always") || is(type, "sometimes")) && (!line->is_hit || cJSON_IsBool(get(json, "condition")));
}

/* Returns the mistake; NULL: none. */
static const char *take(struct program_state *state, const cJSON *json) {
    const cJSON *message = cJSON_IsString(get(json, "message")) ? get(json, "message") : get(json, "id");
    const cJSON *given = get(json, "details");
    char name[NAME_BYTES], details[DETAILS_BYTES] = "";
    struct assertion_line line = {.name = name,
                                  .details = details,
                                  .must_be_reached = cJSON_IsTrue(get(json, "must_hit")),
                                  .is_hit = cJSON_IsTrue(get(json, "hit")),
                                  .is_true = cJSON_IsTrue(get(json, "condition"))};
    if (!cJSON_IsString(message) || !cJSON_IsBool(get(json, "hit")) || !cJSON_IsBool(get(json, "must_hit")) ||
        !read_kind(json, &line)) {
        return "an assertion that cannot be read; expected \"assert_type\", \"message\", \"condition\", \"hit\" and "
               "\"must_hit\"";
    }
    snprintf(name, sizeof name, "%s", message->valuestring);
    visible_make_plain(name, strlen(name));
    char *printed = given != NULL && given->child != NULL ? cJSON_PrintUnformatted(given) : NULL;
    snprintf(details, sizeof details, "%s", printed != NULL ? printed : "");
    cJSON_free(printed);
    return application_assert(state->node, &line) ? NULL
                                                  : "assertions with more than 10,000 names; the rest is left out";
}

void assertions_read(struct program_state *state, const char *line, size_t length) {
    cJSON *json = json_of_line(line, length);
    const char *mistake = NULL;
    if (get(json, "antithesis_assert") != NULL) {
        mistake = take(state, get(json, "antithesis_assert"));
    } else if (is(get(get(json, "antithesis_setup"), "status"), "complete") &&
               program_role(state->node) == PROGRAM_SERVER) {
        application_set_ready(state->node);
    } else if (!cJSON_IsObject(json) && length > 0) {
        mistake = "a line to the file for assertions that is no JSON object, or is longer than 64 KiB";
    }
    if (mistake != NULL) {
        complain(state, mistake, line, length);
    }
    cJSON_Delete(json);
}
