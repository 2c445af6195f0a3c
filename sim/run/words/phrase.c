#include "sim/run/words/phrase.h"

#include "sim/format/format_value.h"
#include "sim/scenario/scenario.h"

#include <ctype.h>
#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

struct phrase phrase_of(const char *format, ...) {
    struct phrase phrase;
    va_list arguments;
    va_start(arguments, format);
    int length = vsnprintf(phrase.text, sizeof phrase.text, format, arguments);
    va_end(arguments);
    if (length >= (int)sizeof phrase.text) {
        char *end = phrase.text + sizeof phrase.text - sizeof " ...";
        while (end > phrase.text && *end != ' ') {
            end--;
        }
        memcpy(end, " ...", sizeof " ...");
    }
    return phrase;
}

static bool begins_with_name(const char *text, const char *name) {
    size_t length = strlen(name);
    return length > 0 && strncmp(text, name, length) == 0 && !isalnum((unsigned char)text[length]);
}

struct phrase phrase_capital(const char *text, const struct scenario *names) {
    struct phrase phrase = phrase_of("%s", text);
    bool is_name = text[0] == 'p' && isdigit((unsigned char)text[1]); /* "p99" */
    for (uint32_t i = 0; names != NULL && i < names->system_count; i++) {
        is_name = is_name || begins_with_name(text, names->systems[i].name);
    }
    for (uint32_t i = 0; names != NULL && i < names->services.endpoint_count; i++) {
        is_name = is_name || begins_with_name(text, names->services.endpoints[i]);
    }
    if (!is_name) {
        phrase.text[0] = (char)toupper((unsigned char)text[0]);
    }
    return phrase;
}

struct phrase phrase_count(double count) {
    if (fabs(count) < 100 || fabs(count) >= 1e15 || !isfinite(count)) {
        return phrase_of("%.3g", count);
    }
    const struct phrase digits = phrase_of("%.0f", fabs(count));
    struct phrase phrase = {"-"};
    size_t at = count < 0, length = strlen(digits.text);
    for (size_t i = 0; i < length; i++) {
        if (i > 0 && (length - i) % 3 == 0) {
            phrase.text[at++] = ',';
        }
        phrase.text[at++] = digits.text[i];
    }
    return phrase;
}

struct phrase phrase_share(double share) {
    if (share >= 0.0001 && share <= 0.985) {
        return phrase_of("%.2g%%", share * 100);
    }
    return phrase_value(UNIT_SHARE, share);
}

static struct phrase two_digits(double number, const char *unit) {
    return phrase_of(number >= 9.95 ? "%.0f %s" : "%.2g %s", number, unit);
}

struct phrase phrase_seconds(double seconds) {
    if (seconds >= 180 || seconds < 1e-5) {
        return seconds == 0 ? phrase_of("0 ms") : phrase_value(UNIT_SECONDS, seconds);
    }
    return seconds < 0.9995 ? two_digits(seconds * 1000, "ms") : two_digits(seconds, "s");
}

struct phrase phrase_time(sim_time time) {
    return phrase_seconds((double)time / 1e9);
}

struct phrase phrase_clock(sim_time at) {
    static const struct {
        long long seconds, part_seconds;
        const char *name, *part;
    } units[] = {{86400, 3600, "d", "h"}, {3600, 60, "h", "min"}, {60, 1, "min", "s"}};
    const long long whole = at / SIM_SECOND, tenths = at / (SIM_SECOND / 10) % 10;
    for (size_t i = 0; i < sizeof units / sizeof units[0]; i++) {
        if (whole >= 2 * units[i].seconds) {
            long long rest = whole % units[i].seconds / units[i].part_seconds;
            return phrase_of(rest > 0 ? "%lld %s %lld %s" : "%lld %s", whole / units[i].seconds, units[i].name, rest,
                             units[i].part);
        }
    }
    if (at > 0 && at < SIM_SECOND) {
        return phrase_time(at);
    }
    return phrase_of(tenths > 0 ? "%lld.%lld s" : "%lld s", whole, tenths);
}

struct phrase phrase_span(sim_time from, sim_time until) {
    const struct phrase first = phrase_clock(from), last = phrase_clock(until);
    if (strcmp(first.text, last.text) == 0 && until > from) {
        return phrase_of("for %s at %s", phrase_time(until - from).text, first.text);
    }
    return phrase_of("from %s to %s", first.text, last.text);
}

struct phrase phrase_value(enum unit unit, double value) {
    struct phrase phrase = {""};
    if (unit == UNIT_COUNT || unit == UNIT_RATE) {
        return phrase_of("%s%s", phrase_count(value).text, unit == UNIT_RATE ? "/s" : "");
    }
    format_value(phrase.text, sizeof phrase.text, unit, value);
    return phrase;
}

struct phrase phrase_fill(const char *pattern, const char *value, bool is_one, const char *subject) {
    struct text text = {0};
    for (const char *open; (open = strchr(pattern, '{')) != NULL;) {
        const char *close = strchr(open, '}'), *bar = memchr(open, '|', (size_t)(close - open));
        text_add_bytes(&text, pattern, (size_t)(open - pattern));
        if (bar == NULL) {
            text_add(&text, "%s", open[1] == '*' ? subject : value);
        } else {
            text_add_bytes(&text, is_one ? open + 1 : bar + 1, (size_t)(is_one ? bar - open : close - bar) - 1);
        }
        pattern = close + 1;
    }
    text_add(&text, "%s", pattern);
    const struct phrase phrase = phrase_of("%s", text.bytes != NULL ? text.bytes : "");
    text_free(&text);
    return phrase;
}

bool phrase_ends_with(const char *text, const char *end) {
    return strlen(text) >= strlen(end) && strcmp(text + strlen(text) - strlen(end), end) == 0;
}
