/* Writes JSON value by value, without building a tree. The writer adds the commas, brackets and line breaks.
 *
 *     struct json_writer json = {.file = stdout};
 *     json_begin_object(&json, NULL);
 *     json_put_seed(&json, "seed", seed);
 *     json_end(&json);
 *
 * Each value takes a key: a name inside an object, and NULL elsewhere. An outermost object or array ends its line, so
 * several in a row are JSON Lines. The text is always valid UTF-8. */
#ifndef SIM_FORMAT_JSON_WRITE_H
#define SIM_FORMAT_JSON_WRITE_H

#include "sim/base/text.h"

#include <stdint.h>
#include <stdio.h>

enum { JSON_WRITER_MOST_DEPTH = 64 };

/* Set `out` or `file`, and leave the rest zero. There is nothing to free once all that was begun has ended. */
struct json_writer {
    struct text *out; /* gets each value at once; its owner may empty it between two calls */
    FILE *file;       /* gets each outermost object or array when it ends */
    /* With `out`: the values are members or items for json_put_part, so commas separate them and no line ends. */
    bool is_part;

    struct text held; /* what `file` has not got yet */
    uint8_t depth, indent;
    struct json_level {
        bool is_object, has_lines, has_values;
    } levels[JSON_WRITER_MOST_DEPTH + 1];
};

void json_begin_object(struct json_writer *json, const char *key);
void json_begin_array(struct json_writer *json, const char *key);
/* The same, with each member or item on a line of its own. */
void json_begin_object_lines(struct json_writer *json, const char *key);
void json_begin_array_lines(struct json_writer *json, const char *key);
void json_end(struct json_writer *json); /* ends the object or array that was begun last */

void json_put_string(struct json_writer *json, const char *key, const char *string); /* NULL: null */
void json_put_format(struct json_writer *json, const char *key, const char *format, ...)
    __attribute__((format(printf, 3, 4))); /* a string */
void json_put_strings(struct json_writer *json, const char *key, const char *const *strings, size_t count);
/* The shortest form that parses back to the same number; null if it is not finite. */
void json_put_number(struct json_writer *json, const char *key, double number);
void json_put_seconds(struct json_writer *json, const char *key, int64_t time_ns);
void json_put_count(struct json_writer *json, const char *key, uint64_t count);
void json_put_integer(struct json_writer *json, const char *key, int64_t integer);
/* A number below 2^53, and a string of digits from there on: most readers of JSON would round such a number. */
void json_put_seed(struct json_writer *json, const char *key, uint64_t seed);
void json_put_bool(struct json_writer *json, const char *key, bool is_true);
void json_put_null(struct json_writer *json, const char *key);

/* Adds text that is JSON already: one value. NULL: null. */
void json_put_raw(struct json_writer *json, const char *key, const char *value);
/* Adds the members or items that a writer with `is_part` wrote. NULL and "" add nothing. */
void json_put_part(struct json_writer *json, const char *part);

#endif
