/* The lines that the SDKs of Antithesis write, and that any program may write itself: "Fallback SDK" in the
 * documentation at antithesis.com. Each is a JSON object with one key. Those with other keys are events, and are left
 * out. Any other line makes the run inconclusive. */
#include "models/ext/program/program.h"

#include "sim/base/visible.h"
#include "sim/ext/programs/process/commands/commands.h"
#include "sim/machine/application.h"

#include <ctype.h>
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
    struct member *member = application_member(state->node);
    if (member->unread == NULL) {
        member->unread = mistake;
    }
    struct text note = {0};
    text_add(&note, "the program on %s writes %s:\n  ", node_system_name(state->node), mistake);
    const size_t first = note.length;
    text_add_bytes(&note, line, length < NAME_BYTES ? length : NAME_BYTES);
    visible_make_line(note.bytes + first, note.length - first);
    program_note(note.bytes);
    text_free(&note);
}

/* Python's SDK passes on any value as the condition. */
static bool is_truthy(const cJSON *item) {
    if (cJSON_IsNumber(item)) {
        return item->valuedouble != 0;
    }
    if (cJSON_IsString(item)) {
        return item->valuestring[0] != '\0';
    }
    return cJSON_IsTrue(item) || cJSON_IsRaw(item) || cJSON_GetArraySize(item) > 0; /* raw: a long integer */
}

static size_t match(const char *at, const char *end, const char *word) {
    size_t length = 0;
    while (word[length] != '\0' && at + length < end && tolower((unsigned char)at[length]) == word[length]) {
        length++;
    }
    return word[length] == '\0' ? length : 0;
}

/* The length of a number that JSON lacks, as Python and C++ write it; 0: there is none. */
static size_t match_odd_number(const char *at, const char *end) {
    static const char *const words[] = {"nan", "-nan", "infinity", "-infinity", "inf", "-inf"};
    size_t length = 0;
    for (size_t i = 0; i < sizeof words / sizeof *words && length == 0; i++) {
        length = match(at, end, words[i]);
    }
    return length;
}

enum { ESCAPE_BYTES = 6 }; /* of one UTF-16 unit */

static bool is_surrogate(const char *at, const char *end, const char *second_digits) {
    return end - at >= ESCAPE_BYTES && match(at, end, "\\ud") > 0 && strchr(second_digits, at[3]) != NULL;
}

/* Copies the line as strict JSON: odd numbers become strings, and lone surrogates become question marks. False: more
 * follows the first object, which the parser would silently drop. */
static bool make_strict(const char *at, const char *end, struct text *out) {
    bool is_in_string = false;
    int64_t depth = 0;
    for (size_t length; at < end; at += length) {
        length = is_in_string ? 0 : match_odd_number(at, end);
        if (length > 0) {
            text_add(out, "\"%.*s\"", (int)length, at);
        } else if (is_surrogate(at, end, "89abAB") && is_surrogate(at + ESCAPE_BYTES, end, "cdefCDEF")) {
            length = (size_t)2 * ESCAPE_BYTES;
            text_add_bytes(out, at, length);
        } else if (is_surrogate(at, end, "89abcdefABCDEF")) {
            length = ESCAPE_BYTES;
            text_add(out, "?");
        } else if (!is_in_string && isspace((unsigned char)*at)) {
            length = 1;
        } else if (depth == 0 && out->length > 0) {
            return false;
        } else {
            length = *at == '\\' && at + 1 < end ? 2 : 1;
            is_in_string ^= *at == '"';
            depth += is_in_string ? 0 : (*at == '{') - (*at == '}');
            text_add_bytes(out, at, length);
        }
    }
    return true;
}

/* False: it is no assertion. */
static bool read_kind(const cJSON *json, struct assertion_line *line) {
    const cJSON *type = get(json, "assert_type");
    if (is(type, "reachability")) {
        line->kind = line->must_be_reached ? ASSERTION_REACHABLE : ASSERTION_UNREACHABLE;
        return true;
    }
    line->kind = is(type, "always") ? ASSERTION_ALWAYS : ASSERTION_SOMETIMES;
    return (is(type, "always") || is(type, "sometimes")) && (!line->is_hit || get(json, "condition") != NULL);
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
                                  .is_true = is_truthy(get(json, "condition"))};
    if (!cJSON_IsString(message) || !cJSON_IsBool(get(json, "hit")) || !cJSON_IsBool(get(json, "must_hit")) ||
        !read_kind(json, &line)) {
        return "an assertion that cannot be read; expected \"assert_type\", \"message\", \"condition\", \"hit\" and "
               "\"must_hit\"";
    }
    snprintf(name, sizeof name, "%s", message->valuestring);
    visible_make_line(name, strlen(name));
    char *printed = given != NULL && given->child != NULL ? cJSON_PrintUnformatted(given) : NULL;
    snprintf(details, sizeof details, "%s", printed != NULL ? printed : "");
    cJSON_free(printed);
    return application_assert(state->node, &line) ? NULL
                                                  : "assertions with more than 10,000 names; the rest is left out";
}

static void read_line(struct program_state *state, const char *line, size_t length) {
    struct text strict = {0};
    cJSON *json = make_strict(line, line + length, &strict) && strict.length > 0
                      ? json_of_line(strict.bytes, strict.length)
                      : NULL;
    const char *mistake = NULL;
    if (get(json, "antithesis_assert") != NULL) {
        mistake = take(state, get(json, "antithesis_assert"));
    } else if (is(get(get(json, "antithesis_setup"), "status"), "complete") &&
               program_role(state->node) == PROGRAM_SERVER) {
        application_set_ready(state->node);
    } else if (strict.length > 0 && (!cJSON_IsObject(json) || cJSON_GetArraySize(json) != 1)) {
        mistake = "a line to the file for assertions that is no JSON object with one key, or is longer than 64 MiB";
    }
    if (mistake != NULL) {
        complain(state, mistake, line, length);
    }
    cJSON_Delete(json);
    text_free(&strict);
}

void assertions_follow(struct program_state *state, struct process *process) {
    struct member *member = application_member(state->node);
    const char *line;
    size_t length;
    while ((line = process_read_assertion(process, &length)) != NULL) {
        member->has_written_assertions = true;
        read_line(state, line, length);
    }
    member->has_opened_assertions = process_may_write_assertions(process);
    member->has_partial_assertion = process_has_partial_assertion(process);
    member->has_written_assertions |= member->has_partial_assertion;
}
