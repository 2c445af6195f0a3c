#include "sim/format/json_pull.h"

#include <cjson/cJSON.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct json_pull json_pull_of(const char *text, size_t length) {
    return (struct json_pull){.at = text, .end = text + length};
}

bool json_pull_fail(struct json_pull *pull, const char *problem) {
    if (pull->problem == NULL) {
        pull->problem = problem;
        pull->problem_at = pull->at;
    }
    pull->at = pull->end;
    return false;
}

char json_pull_peek(struct json_pull *pull) {
    while (pull->at < pull->end && (*pull->at == ' ' || *pull->at == '\n' || *pull->at == '\r' || *pull->at == '\t')) {
        pull->at++;
    }
    return pull->at < pull->end ? *pull->at : '\0';
}

bool json_pull_more(struct json_pull *pull) {
    pull->needs_comma = false;
    return json_pull_peek(pull) != '\0' && pull->problem == NULL;
}

/* ---- Strings ---- */

enum { UNIT_BYTES = 6 }; /* of an escape with four hexadecimal digits */

static bool is_unit(const char *at, const char *end) {
    bool is_it = end - at >= UNIT_BYTES && at[0] == '\\' && at[1] == 'u';
    for (int i = 2; i < UNIT_BYTES && is_it; i++) {
        is_it = isxdigit((unsigned char)at[i]) != 0;
    }
    return is_it;
}

static struct json_escape decode(const char *at, size_t length) {
    char quoted[2 * UNIT_BYTES + 3];
    struct json_escape escape = {0};
    snprintf(quoted, sizeof quoted, "\"%.*s\"", (int)length, at);
    cJSON *string = cJSON_Parse(quoted);
    if (string != NULL) {
        escape.taken = length;
        escape.length = string->valuestring[0] != '\0' ? strlen(string->valuestring) : 1;
        memcpy(escape.bytes, string->valuestring, escape.length);
    }
    cJSON_Delete(string);
    return escape;
}

struct json_escape json_decode_escape(const char *backslash, const char *end) {
    if (!is_unit(backslash, end)) {
        return end - backslash >= 2 ? decode(backslash, 2) : (struct json_escape){0};
    }
    struct json_escape escape = decode(backslash, UNIT_BYTES);
    if (escape.taken == 0 && is_unit(backslash + UNIT_BYTES, end)) {
        escape = decode(backslash, (size_t)2 * UNIT_BYTES);
    }
    if (escape.taken == 0) {
        escape.taken = escape.length = UNIT_BYTES;
        memcpy(escape.bytes, backslash, UNIT_BYTES);
    }
    return escape;
}

struct output {
    char *text;
    size_t size, length;
};

static void put(struct output *to, uint32_t byte) {
    if (to->length + 1 < to->size) {
        to->text[to->length++] = (char)(unsigned char)byte;
    }
}

/* Returns how many bytes the escape has; 0: it is none. */
static size_t read_escape(const struct json_pull *pull, struct output *to) {
    const struct json_escape escape = json_decode_escape(pull->at, pull->end);
    for (size_t i = 0; i < escape.length; i++) {
        put(to, (unsigned char)escape.bytes[i]);
    }
    return escape.taken;
}

static bool read_string(struct json_pull *pull, char *text, size_t size) {
    struct output to = {.text = text, .size = size};
    pull->at++;
    while (pull->at < pull->end && *pull->at != '"') {
        size_t taken = 1;
        if (*pull->at == '\\') {
            taken = read_escape(pull, &to);
        } else {
            put(&to, (unsigned char)*pull->at);
        }
        if (taken == 0) {
            return json_pull_fail(pull, "expected an escape such as \\n or \\u00e9");
        }
        pull->at += taken;
    }
    if (size > 0) {
        text[to.length] = '\0';
    }
    if (pull->at >= pull->end) {
        return json_pull_fail(pull, "the file ends within a string; expected \"");
    }
    pull->at++;
    pull->needs_comma = true;
    return true;
}

/* ---- Values ---- */

static bool is_literal(char character) {
    return character == '-' || character == '+' || character == '.' || (character >= '0' && character <= '9') ||
           (character >= 'a' && character <= 'z') || (character >= 'A' && character <= 'Z');
}

static bool read_literal(struct json_pull *pull, char *text, size_t size) {
    struct output to = {.text = text, .size = size};
    const char *begin = pull->at;
    for (; pull->at < pull->end && is_literal(*pull->at); pull->at++) {
        put(&to, (unsigned char)*pull->at);
    }
    if (size > 0) {
        text[to.length] = '\0';
    }
    pull->needs_comma = true;
    return pull->at > begin || json_pull_fail(pull, "expected a value");
}

bool json_pull_enter(struct json_pull *pull, char open) {
    if (json_pull_peek(pull) != open) {
        json_pull_skip(pull);
        return false;
    }
    pull->at++;
    pull->needs_comma = false;
    return true;
}

/* Returns false after the last member or element, which is followed by `close`. */
static bool has_next(struct json_pull *pull, char close) {
    char next = json_pull_peek(pull);
    if (next == close) {
        pull->at++;
        pull->needs_comma = true;
        return false;
    }
    if (pull->needs_comma && next != ',') {
        return json_pull_fail(pull, next == '\0'   ? "the file ends too early; expected the rest of an object or array"
                                    : close == '}' ? "expected , or }"
                                                   : "expected , or ]");
    }
    pull->at += pull->needs_comma;
    return json_pull_peek(pull) != '\0' ||
           json_pull_fail(pull, "the file ends too early; expected the rest of an object or array");
}

bool json_pull_member(struct json_pull *pull, char *key, size_t size) {
    if (!has_next(pull, '}')) {
        return false;
    }
    if (*pull->at != '"') {
        return json_pull_fail(pull, "expected a key in quotes");
    }
    if (!read_string(pull, key, size)) {
        return false;
    }
    if (json_pull_peek(pull) != ':') {
        return json_pull_fail(pull, "expected : after the key");
    }
    pull->at++;
    return true;
}

bool json_pull_element(struct json_pull *pull) {
    return has_next(pull, ']');
}

bool json_pull_text(struct json_pull *pull, char *text, size_t size) {
    char next = json_pull_peek(pull);
    text[0] = '\0';
    if (next == '"') {
        return read_string(pull, text, size);
    }
    if (next == '{' || next == '[') {
        json_pull_skip(pull);
    } else {
        read_literal(pull, text, size);
    }
    return false;
}

bool json_pull_number(struct json_pull *pull, double *number) {
    char text[64], *end;
    json_pull_text(pull, text, sizeof text);
    double read = strtod(text, &end);
    if (end == text || *end != '\0' || !(read - read == 0)) {
        return false;
    }
    *number = read;
    return true;
}

bool json_pull_integer(struct json_pull *pull, int64_t *number) {
    char text[64], *end;
    json_pull_text(pull, text, sizeof text);
    size_t digits = strspn(text + (*text == '-'), "0123456789");
    if (digits == 0 || digits > 19) {
        return false;
    }
    if (strpbrk(text, "eE") != NULL) { /* as programs write large numbers that they hold as doubles */
        double read = strtod(text, &end);
        if (*end != '\0' || !(read > -9e18 && read < 9e18)) {
            return false;
        }
        *number = (int64_t)read;
        return true;
    }
    *number = strtoll(text, &end, 10); /* for a fraction, its integer part */
    return true;
}

void json_pull_skip(struct json_pull *pull) {
    uint32_t depth = 0;
    do {
        char next = json_pull_peek(pull);
        if (next == '"') {
            read_string(pull, NULL, 0);
        } else if (next == '{' || next == '[') {
            depth++;
            pull->at++;
        } else if (depth > 0 && (next == '}' || next == ']')) {
            depth--;
            pull->at++;
        } else if (depth > 0 && (next == ',' || next == ':')) {
            pull->at++;
        } else if (next == '\0') {
            json_pull_fail(pull, "the file ends too early; expected a value");
        } else {
            read_literal(pull, NULL, 0);
        }
    } while (depth > 0 && pull->problem == NULL);
    pull->needs_comma = true;
}
