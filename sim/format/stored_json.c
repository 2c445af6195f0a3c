#include "sim/format/stored_json.h"

#include "sim/format/file.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ARENA_BYTES range_affordable(UINT64_C(1) << 30)

bool stored_json_is_good(struct stored_json *stored, struct text *error) {
    bool is_good = stored->problems.count == 0;
    problems_print(&stored->problems, error);
    stored->problems.kept = stored->problems.count = 0;
    return is_good;
}

static bool parse(struct stored_json *stored, const char *name, struct text *error) {
    arena_init(&stored->arena, "reading results", ARENA_BYTES);
    stored->problems.arena = stored->places.arena = &stored->arena;
    stored->places.is_stored = true;
    uint32_t file = problems_add_file(&stored->problems, name, false);
    stored->tree = json_parse(stored->text.bytes, stored->text.length, file, &stored->places, &stored->problems);
    return stored_json_is_good(stored, error);
}

bool stored_json_parse(struct stored_json *stored, const char *name, const char *text, size_t length,
                       struct text *error) {
    *stored = (struct stored_json){.tree = NULL};
    text_add_bytes(&stored->text, text, length);
    return parse(stored, name, error);
}

bool stored_json_read(struct stored_json *stored, const char *path, const char *expected, struct text *error) {
    *stored = (struct stored_json){.tree = NULL};
    const char *problem;
    stored->text.bytes = file_read(path, JSON_MOST_STORED_BYTES, &stored->text.length, &problem);
    if (stored->text.bytes == NULL) {
        stored->text.length = 0;
        text_add(error, "cannot read %s: %s; expected %s\n", path, problem, expected);
        return false;
    }
    stored->text.capacity = stored->text.length + 1;
    return parse(stored, path, error);
}

void stored_json_free(struct stored_json *stored) {
    cJSON_Delete(stored->tree);
    text_free(&stored->text);
    arena_free_all(&stored->arena);
    *stored = (struct stored_json){.tree = NULL};
}

bool stored_json_fail(struct stored_json *stored, const cJSON *parent, const cJSON *item, const char *expected) {
    char shown[80];
    struct json_place place = json_place_of(&stored->places, item != NULL ? item : parent);
    problems_add(&stored->problems, place.file, place.line, place.column, "found %s; expected %s",
                 item != NULL ? json_show(item, shown, sizeof shown) : "something else", expected);
    return false;
}

bool stored_json_check_format(struct stored_json *stored, const cJSON *object, const char *key, const char *kind,
                              uint32_t newest) {
    const cJSON *item = json_get(object, key);
    uint64_t format = 1;
    char expected[160];
    if (item != NULL && (!stored_json_whole(stored, item, &format) || format == 0)) {
        snprintf(expected, sizeof expected, "the format of the %s, a whole number of at least 1", kind);
        return stored_json_fail(stored, object, item, expected);
    }
    if (format > newest) {
        snprintf(expected, sizeof expected,
                 "a %s of format %u or older; read this one with the newer Spacelike that wrote it", kind, newest);
        return stored_json_fail(stored, object, item, expected);
    }
    return true;
}

bool stored_json_whole(const struct stored_json *stored, const cJSON *item, uint64_t *to) {
    char *end;
    if (!cJSON_IsNumber(item) || item->valuedouble < 0) {
        return false;
    }
    const char *text = json_text_of(&stored->places, stored->text.bytes, item);
    errno = 0;
    *to = strtoull(text, &end, 10);
    if (strchr(".eE", *end) != NULL && *end != '\0') { /* 1e3 is a whole number, too */
        *to = item->valuedouble <= (double)(1ull << 53) ? (uint64_t)item->valuedouble : 0;
        return (double)*to == item->valuedouble;
    }
    return errno == 0;
}
