/* Reads JSON piece by piece, without building a tree. It is for files from other programs, whose tree might not fit
 * into memory.
 *
 * The caller enters objects and arrays, and reads or skips exactly one value for each member and element:
 *
 *     if (json_pull_enter(pull, '{')) {
 *         while (json_pull_member(pull, key, sizeof key)) {
 *             json_pull_skip(pull);
 *         }
 *     }
 *
 * After the first error in the text, `problem` says what was expected, and everything else returns false, so loops
 * end. */
#ifndef SIM_FORMAT_JSON_PULL_H
#define SIM_FORMAT_JSON_PULL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct json_pull {
    const char *at, *end;
    const char *problem;    /* "expected a comma"; NULL: none */
    const char *problem_at; /* position of the problem */
    bool needs_comma;       /* a comma must precede the next member or element */
};

/* One decoded escape of a string. Half of a surrogate pair is no character, so it stays as it was written. */
struct json_escape {
    size_t taken; /* bytes of the text; 0: it is no escape */
    size_t length;
    char bytes[6];
};

struct json_escape json_decode_escape(const char *backslash, const char *end);

struct json_pull json_pull_of(const char *text, size_t length);

/* Whether another value follows: for files with an object on each line. */
bool json_pull_more(struct json_pull *pull);

/* The first character of the next value; 0 at the end. */
char json_pull_peek(struct json_pull *pull);

/* True if the value is an object ('{') or an array ('['); its first member or element comes next. Otherwise skips the
 * value and returns false. */
bool json_pull_enter(struct json_pull *pull, char open);

/* The next member's key, truncated to `size` bytes including the NUL; false after the last member. */
bool json_pull_member(struct json_pull *pull, char *key, size_t size);
bool json_pull_element(struct json_pull *pull);

/* The text of a string, number, true or false, truncated to `size` bytes including the NUL. For other values it is
 * empty. Returns whether it was a string. */
bool json_pull_text(struct json_pull *pull, char *text, size_t size);

/* Reads a number, or a string that contains one ("12"), which is how programs write 64-bit integers. False if it is
 * neither. */
bool json_pull_number(struct json_pull *pull, double *number);
bool json_pull_integer(struct json_pull *pull, int64_t *number);

void json_pull_skip(struct json_pull *pull);

/* Stops reading, with this problem unless there already is one. Returns false. */
bool json_pull_fail(struct json_pull *pull, const char *problem);

#endif
