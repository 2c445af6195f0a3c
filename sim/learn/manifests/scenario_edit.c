#include "sim/learn/manifests/scenario_edit.h"

#include "sim/base/memory.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { COMMENT_COLUMNS = 120 };

void scenario_edit_begin(struct scenario_edit *edit, const char *text) {
    uint32_t count = 0;
    *edit = (struct scenario_edit){.text = text};
    source_init(&edit->source);
    uint32_t file = problems_add_file(&edit->source.problems, "the scenario", false);
    edit->source.tree = json_parse(text, strlen(text), file, &edit->source.places, &edit->source.problems);
    for (const char *line = text; line != NULL; line = strchr(line, '\n')) {
        line += count > 0;
        edit->lines = memory_grow(edit->lines, count, sizeof *edit->lines);
        edit->lines[count++] = (size_t)(line - text);
    }
}

static void add_change(struct scenario_edit *edit, size_t at, size_t removed, const char *added) {
    edit->changes = memory_grow(edit->changes, edit->count, sizeof *edit->changes);
    edit->changes[edit->count] = (struct text_change){at, removed, edit->count, memory_text(added)};
    edit->count++;
}

/* Columns count characters, not bytes. */
static size_t offset_of(const struct scenario_edit *edit, const cJSON *item) {
    struct json_place place = json_place_of(&edit->source.places, item);
    size_t at = edit->lines[place.line - 1];
    for (uint32_t column = 1; column < place.column; column++) {
        do {
            at++;
        } while (((unsigned char)edit->text[at] & 0xc0) == 0x80);
    }
    return at;
}

static size_t scalar_length(const char *at) {
    return *at == '"' ? 2 + strcspn(at + 1, "\"") : strcspn(at, ",}] \n");
}

void scenario_edit_prepend(struct scenario_edit *edit, const cJSON *container, const char *text) {
    add_change(edit, offset_of(edit, container) + 1, 0, text);
}

void scenario_edit_set(struct scenario_edit *edit, const cJSON *object, const char *key, const char *format, ...) {
    const cJSON *old = json_get(object, key);
    char value[600];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(value, sizeof value, format, arguments);
    va_end(arguments);
    if (old != NULL) {
        size_t at = offset_of(edit, old);
        add_change(edit, at, scalar_length(edit->text + at), value);
        return;
    }
    /* Insert after the first member if that is a simple value, because it says what the object is. */
    const cJSON *first = object->child;
    if (cJSON_IsString(first)) {
        size_t at = offset_of(edit, first);
        add_change(edit, at + scalar_length(edit->text + at), 0,
                   arena_format(&edit->source.arena, ", \"%s\": %s", key, value));
    } else {
        scenario_edit_prepend(edit, object, arena_format(&edit->source.arena, "\"%s\": %s, ", key, value));
    }
}

void scenario_edit_drop_comment(struct scenario_edit *edit, const cJSON *member) {
    size_t at = offset_of(edit, member);
    at += scalar_length(edit->text + at);
    if (strncmp(edit->text + at, ", //", 4) == 0) {
        add_change(edit, at + 1, strcspn(edit->text + at + 1, "\n"), "");
    }
}

void scenario_edit_add_lines(struct scenario_edit *edit, const cJSON *member, const char *lines) {
    add_change(edit, edit->lines[json_place_of(&edit->source.places, member).key_line - 1], 0, lines);
}

void scenario_edit_append(struct scenario_edit *edit, const char *lines) {
    size_t end = (size_t)(strrchr(edit->text, '}') - edit->text), last = end - 1;
    while (edit->text[last] == '\n' || edit->text[last] == ' ') {
        last--;
    }
    add_change(edit, last + 1, 0, edit->text[last] == ',' ? "" : ",");
    add_change(edit, end, 0, lines);
}

static int compare_changes(const void *a, const void *b) {
    const struct text_change *one = a, *other = b;
    return one->at != other->at ? (one->at > other->at) - (one->at < other->at)
                                : (one->order > other->order) - (one->order < other->order);
}

void scenario_edit_end(struct scenario_edit *edit, struct text *out) {
    size_t done = 0;
    if (edit->count > 1) {
        qsort(edit->changes, edit->count, sizeof *edit->changes, compare_changes);
    }
    for (uint32_t i = 0; i < edit->count; i++) {
        const struct text_change *change = &edit->changes[i];
        if (change->at >= done) {
            text_add_bytes(out, edit->text + done, change->at - done);
            text_add(out, "%s", change->added);
            done = change->at + change->removed;
        }
        free(change->added);
    }
    text_add(out, "%s", edit->text + done);
    free(edit->changes);
    free(edit->lines);
    source_free(&edit->source);
}

/* Names of files and variables may contain any bytes, but a scenario may not. */
static void add_printable(struct text *out, const char *bytes, size_t length) {
    size_t bad;
    bool is_utf8 = text_is_utf8(bytes, length, &bad);
    for (size_t i = 0; i < length; i++) {
        unsigned char byte = (unsigned char)bytes[i];
        text_add_bytes(out, byte < ' ' || (byte > '~' && !is_utf8) ? "?" : bytes + i, 1);
    }
}

void scenario_edit_comment(struct text *out, const char *first, const char *further, const char *sentences) {
    const char *prefix = first;
    for (const char *at = sentences; at != NULL && *at != '\0';) {
        size_t length = strcspn(at, "\n"), cut = COMMENT_COLUMNS - strlen(prefix);
        while (length > cut && cut > 0 && at[cut] != ' ') {
            cut--;
        }
        length = length > cut && cut > 0 ? cut : length;
        text_add(out, "%s", prefix);
        add_printable(out, at, length);
        text_add(out, "\n");
        prefix = at[length] == ' ' ? further : first;
        at += length + (at[length] != '\0');
    }
}
