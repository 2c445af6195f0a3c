/* Files of variables: .env, and those under "env_file".
 *
 * Source: the Compose Specification, "Env_file format", and what "docker compose config" makes of such files. */
#include "sim/ext/learn/manifests/reading.h"
#include "sim/format/file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MOST_FILE_BYTES = 1 << 20 };

struct env_reading {
    struct reading_state *state;
    const char *at;
    uint32_t line;
};

/* Reads what follows a backslash in double quotes. A dollar sign is doubled, because variables are replaced later. */
static void read_escape(struct env_reading *reading, struct text *value) {
    static const char letters[] = "abfnrtv\\", meanings[] = "\a\b\f\n\r\t\v\\";
    const char *at = reading->at++, *letter = strchr(letters, *at);
    if (letter != NULL) {
        text_add_bytes(value, &meanings[letter - letters], 1);
    } else if (*at == '$') {
        text_add(value, "$$");
    } else if (*at == '0' && strspn(at, "01234567") >= 4) {
        text_add(value, "%c", (at[1] - '0') * 64 + (at[2] - '0') * 8 + at[3] - '0');
        reading->at += 3;
    } else {
        text_add(value, "\\%c", *at);
    }
}

/* False: the quote is not closed. */
static bool read_quoted(struct env_reading *reading, struct text *value) {
    const char quote = *reading->at++;
    while (*reading->at != quote && *reading->at != '\0') {
        const char *at = reading->at++;
        reading->line += *at == '\n';
        if (at[0] != '\\' || at[1] == '\0') {
            text_add_bytes(value, at, 1);
        } else if (at[1] == quote) {
            text_add_bytes(value, reading->at++, 1);
        } else if (quote == '"') {
            read_escape(reading, value);
        } else {
            text_add(value, "\\%c", *reading->at++);
        }
    }
    return *reading->at != '\0' && *reading->at++ == quote;
}

static void read_bare(struct env_reading *reading, bool is_raw, struct text *value) {
    const char *at = reading->at, *end = at;
    reading->at += strcspn(at, "\n");
    while (end < reading->at && (is_raw || strncmp(end, " #", 2) != 0)) {
        end++;
    }
    while (end > at && strchr(is_raw ? "\r" : " \t\r", end[-1]) != NULL) {
        end--;
    }
    text_add_bytes(value, at, (size_t)(end - at));
}

static const char *read_value(struct env_reading *reading, bool is_raw, struct yaml_value *scalar,
                              const struct keyed *place) {
    struct text value = {0};
    reading->at += is_raw ? 0 : strspn(reading->at, " \t");
    const char first = *reading->at;
    text_add(&value, "%s", "");
    if (is_raw || (first != '"' && first != '\'')) {
        read_bare(reading, is_raw, &value);
    } else if (!read_quoted(reading, &value)) {
        reading_fail(reading->state, place, "the quotation mark is not closed; expected another %c", first);
    }
    scalar->text = arena_text(&reading->state->manifests->arena, value.bytes);
    text_free(&value);
    return is_raw || first == '\'' ? scalar->text : variables_replace(reading->state, place, scalar->text, false);
}

/* A name alone takes the value of that variable. */
static void read_variable(struct env_reading *reading, const char *path, bool is_raw) {
    struct reading_state *state = reading->state;
    const char *at = reading->at;
    if (strncmp(at, "export", 6) == 0 && strspn(at + 6, " \t") > 0) {
        at += 6 + strspn(at + 6, " \t");
    }
    const size_t length = strcspn(at, "=: \t\r\n");
    const char *name = arena_format(&state->manifests->arena, "%.*s", (int)length, at), *value = NULL;
    struct yaml_value scalar = {.file = path, .line = reading->line, .column = 1, .shape = SHAPE_SCALAR};
    struct keyed place = {.value = &scalar};
    snprintf(place.path, sizeof place.path, "%.100s", name);
    reading->at = at + length + strspn(at + length, " \t\r");
    if (length > 0 && (*reading->at == '=' || *reading->at == ':')) {
        reading->at++;
        value = read_value(reading, is_raw, &scalar, &place);
    } else if (*reading->at == '\n' || *reading->at == '\0') {
        value = variables_get(state, name);
    } else {
        reading_note(state, "Line %u of %.200s is left out, because it is not NAME=value.", reading->line, path);
        reading->at += strcspn(reading->at, "\n");
    }
    if (reading_spend(state, &place, 1) && value != NULL) {
        reading_put(state, &place, &state->scope->variables, name, value);
    }
}

bool env_file_read(struct reading_state *state, struct variable_file file) {
    struct variable_files *files = &state->scope->files;
    const char *problem = NULL;
    size_t length = 0;
    files->items = arena_array_reserve(&state->manifests->arena, files->items, files->count, &files->capacity,
                                       sizeof *files->items);
    files->items[files->count++] = file;
    char *text = file_read(file.path, MOST_FILE_BYTES, &length, &problem);
    if (text == NULL) {
        return false;
    }
    state->reads_variable_file = true;
    for (struct env_reading reading = {state, text, 1}; *reading.at != '\0' && !state->has_failed;) {
        if (strchr(" \t\r\n", *reading.at) != NULL) {
            reading.line += *reading.at++ == '\n';
        } else if (*reading.at == '#') {
            reading.at += strcspn(reading.at, "\n");
        } else {
            read_variable(&reading, file.path, file.is_raw);
        }
    }
    state->reads_variable_file = false;
    state->steps += length;
    free(text);
    return true;
}
