/* JSON that Spacelike wrote and reads again: baselines, summaries of runs, comparisons.
 *
 * Problems in such a file are reported with file, line and column, as for a scenario. Each kind has the version of its
 * format, so that a file in a newer format is rejected rather than misread. */
#ifndef SIM_FORMAT_STORED_JSON_H
#define SIM_FORMAT_STORED_JSON_H

#include "sim/format/json.h"

struct stored_json {
    struct arena arena;
    struct problems problems;
    struct json_places places;
    struct text text;
    cJSON *tree;
};

/* On failure, each function returns false with messages in `error`; free the result in either case. Messages refer to
 * the text as `name`. If a file cannot be read, the message gives `expected` as what was expected. */
bool stored_json_read(struct stored_json *stored, const char *path, const char *expected, struct text *error);
bool stored_json_parse(struct stored_json *stored, const char *name, const char *text, size_t length,
                       struct text *error);
void stored_json_free(struct stored_json *stored);

/* Adds "found ...; expected ..." at `item`, or at `parent` if `item` is NULL; returns false. */
bool stored_json_fail(struct stored_json *stored, const cJSON *parent, const cJSON *item, const char *expected);

/* False if the number at `key` of `object` is above `newest`, with a message that names the kind ("baseline"). Without
 * the key, the format is 1. */
bool stored_json_check_format(struct stored_json *stored, const cJSON *object, const char *key, const char *kind,
                              uint32_t newest);

/* Reads a whole number from 0 to 2^64 - 1 exactly, although cJSON keeps only 53 bits. Returns false if the value is
 * anything else. */
bool stored_json_whole(const struct stored_json *stored, const cJSON *item, uint64_t *to);

/* Moves the problems found to `error`; returns true if there were none. */
bool stored_json_is_good(struct stored_json *stored, struct text *error);

#endif
