#include "sim/format/format_value.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Replaces "us", the spelling in scenarios, with "µs". */
static void prettify(char *text, size_t size) {
    size_t length = strlen(text);
    if (length > 3 && length + 2 <= size && strcmp(text + length - 3, " us") == 0) {
        memcpy(text + length - 3, " µs", sizeof " µs");
    }
}

char *format_measured_value(char *text, size_t size, enum unit unit, double value) {
    units_print(text, size, unit, value);
    prettify(text, size);
    return text;
}

char *format_value(char *text, size_t size, enum unit unit, double value) {
    if (unit == UNIT_SECONDS && fabs(value) >= 180 && isfinite(value)) { /* "2.5 min", "5 h", "30 d" */
        double one = fabs(value) >= 259200 ? 86400 : fabs(value) >= 10800 ? 3600 : 60;
        snprintf(text, size, "%.3g %s", value / one, one == 60 ? "min" : one == 3600 ? "h" : "d");
        return text;
    }
    return format_measured_value(text, size, unit, value);
}

bool parse_value(const char *text, enum unit *unit, double *value) {
    char bare[64], error[160];
    size_t length = strlen(text);
    bool is_quoted = length >= 2 && text[0] == '"' && text[length - 1] == '"';
    if (length == 0 || length >= sizeof bare) {
        return false;
    }
    snprintf(bare, sizeof bare, "%.*s", (int)(is_quoted ? length - 2 : length), text + (is_quoted ? 1 : 0));
    char *end;
    *value = strtod(bare, &end);
    *unit = UNIT_COUNT;
    if (end != bare && *end == '\0' && isfinite(*value)) {
        return true;
    }
    int64_t whole;
    if (units_read_duration(bare, &whole, error, sizeof error)) {
        *unit = UNIT_SECONDS;
        *value = (double)whole / 1e9;
        return true;
    }
    if (units_read_rate(bare, value, error, sizeof error)) {
        *unit = UNIT_RATE;
        return true;
    }
    if (units_read_bytes(bare, &whole, error, sizeof error)) {
        *unit = UNIT_BYTES;
        *value = (double)whole;
        return true;
    }
    return false;
}
