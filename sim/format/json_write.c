#include "sim/format/json_write.h"

#include "sim/base/memory.h"

#include <assert.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

static struct text *text_of(struct json_writer *json) {
    assert((json->out == NULL) != (json->file == NULL));
    return json->out != NULL ? json->out : &json->held;
}

static void add(struct text *out, const char *string) {
    text_add_bytes(out, string, strlen(string));
}

static void add_line(struct json_writer *json) {
    struct text *out = text_of(json);
    add(out, "\n");
    for (uint8_t i = 0; i < json->indent; i++) {
        add(out, "  ");
    }
}

static void add_digits(struct text *out, uint64_t number) {
    char digits[20];
    size_t at = sizeof digits;
    do {
        digits[--at] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    text_add_bytes(out, digits + at, sizeof digits - at);
}

static struct text *separate(struct json_writer *json) {
    struct json_level *level = &json->levels[json->depth];
    struct text *out = text_of(json);
    if (level->has_values && (json->depth > 0 || json->is_part)) {
        add(out, level->has_lines ? "," : ", ");
    }
    if (level->has_lines) {
        add_line(json);
    }
    level->has_values = true;
    return out;
}

/* Adds all that stands before a value, and returns the text that the value goes into. */
static struct text *begin_value(struct json_writer *json, const char *key) {
    assert((key != NULL) == json->levels[json->depth].is_object || (json->depth == 0 && json->is_part));
    struct text *out = separate(json);
    if (key != NULL) {
        text_add_json(out, key);
        add(out, ": ");
    }
    return out;
}

static void begin(struct json_writer *json, const char *key, struct json_level level) {
    assert(json->depth < JSON_WRITER_MOST_DEPTH);
    add(begin_value(json, key), level.is_object ? "{" : "[");
    json->levels[++json->depth] = level;
    json->indent += level.has_lines;
}

void json_begin_object(struct json_writer *json, const char *key) {
    begin(json, key, (struct json_level){.is_object = true});
}

void json_begin_array(struct json_writer *json, const char *key) {
    begin(json, key, (struct json_level){0});
}

void json_begin_object_lines(struct json_writer *json, const char *key) {
    begin(json, key, (struct json_level){.is_object = true, .has_lines = true});
}

void json_begin_array_lines(struct json_writer *json, const char *key) {
    begin(json, key, (struct json_level){.has_lines = true});
}

void json_end(struct json_writer *json) {
    assert(json->depth > 0);
    struct json_level level = json->levels[json->depth--];
    struct text *out = text_of(json);
    json->indent -= level.has_lines;
    if (level.has_lines && level.has_values) {
        add_line(json);
    }
    add(out, level.is_object ? "}" : "]");
    if (json->depth > 0 || json->is_part) {
        return;
    }
    add(out, "\n");
    if (json->file != NULL) {
        fwrite(out->bytes, 1, out->length, json->file);
        text_free(out);
    }
}

void json_put_string(struct json_writer *json, const char *key, const char *string) {
    if (string == NULL) {
        json_put_null(json, key);
    } else {
        text_add_json(begin_value(json, key), string);
    }
}

void json_put_format(struct json_writer *json, const char *key, const char *format, ...) {
    assert(format != NULL); /* gcc with the undefined behaviour sanitizer assumes that it may be NULL */
    char small[128], *large = NULL;
    va_list arguments;
    va_start(arguments, format);
    int length = vsnprintf(small, sizeof small, format, arguments);
    va_end(arguments);
    assert(length >= 0);
    if ((size_t)length >= sizeof small) {
        large = memory_new((size_t)length + 1, 1);
        va_start(arguments, format);
        vsnprintf(large, (size_t)length + 1, format, arguments);
        va_end(arguments);
    }
    json_put_string(json, key, large != NULL ? large : small);
    free(large);
}

void json_put_strings(struct json_writer *json, const char *key, const char *const *strings, size_t count) {
    json_begin_array(json, key);
    for (size_t i = 0; i < count; i++) {
        json_put_string(json, NULL, strings[i]);
    }
    json_end(json);
}

void json_put_number(struct json_writer *json, const char *key, double number) {
    text_add_json_number(begin_value(json, key), number);
}

void json_put_seconds(struct json_writer *json, const char *key, int64_t time_ns) {
    json_put_number(json, key, (double)time_ns / 1e9);
}

void json_put_count(struct json_writer *json, const char *key, uint64_t count) {
    add_digits(begin_value(json, key), count);
}

void json_put_integer(struct json_writer *json, const char *key, int64_t integer) {
    struct text *out = begin_value(json, key);
    add(out, integer < 0 ? "-" : "");
    add_digits(out, integer < 0 ? 0 - (uint64_t)integer : (uint64_t)integer);
}

void json_put_seed(struct json_writer *json, const char *key, uint64_t seed) {
    const char *quote = seed < UINT64_C(1) << 53 ? "" : "\"";
    struct text *out = begin_value(json, key);
    add(out, quote);
    add_digits(out, seed);
    add(out, quote);
}

void json_put_bool(struct json_writer *json, const char *key, bool is_true) {
    json_put_raw(json, key, is_true ? "true" : "false");
}

void json_put_null(struct json_writer *json, const char *key) {
    json_put_raw(json, key, "null");
}

void json_put_raw(struct json_writer *json, const char *key, const char *value) {
    add(begin_value(json, key), value != NULL ? value : "null");
}

void json_put_part(struct json_writer *json, const char *part) {
    if (part != NULL && part[0] != '\0') {
        add(separate(json), part);
    }
}
