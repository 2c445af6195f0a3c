/* Short texts for people, returned by value: numbers, and patterns that they fill. */
#ifndef SIM_RUN_WORDS_PHRASE_H
#define SIM_RUN_WORDS_PHRASE_H

#include "sim/base/units.h"
#include "sim/spacelike.h"

/* A text that does not fit ends with "...", after a whole word. */
struct phrase {
    char text[400];
};

struct phrase phrase_of(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Begins with a capital, unless the first word may be a name from the scenario: `names` is NULL or that scenario. */
struct scenario;
struct phrase phrase_capital(const char *text, const struct scenario *names);

struct phrase phrase_count(double count);                 /* "1,480", "2.5" */
struct phrase phrase_share(double share);                 /* "82%", "0.31%", "99.95%" */
struct phrase phrase_seconds(double seconds);             /* "0.25 ms", "6.1 ms", "183 ms", "1.4 s", "5 min" */
struct phrase phrase_time(sim_time time);                 /* likewise */
struct phrase phrase_clock(sim_time at);                  /* a time in a run: "0 s", "20.2 s", "2 min 10 s" */
struct phrase phrase_span(sim_time from, sim_time until); /* "from 10 s to 20 s"; if short, "for 10 ms at 30 s" */
struct phrase phrase_value(enum unit unit, double value); /* with three digits, so that it can stand beside a bound */

/* In `pattern`, "{}" becomes `value`, "{*}" becomes `subject`, and "{is|are}" becomes one of its two parts. */
struct phrase phrase_fill(const char *pattern, const char *value, bool is_one, const char *subject);

bool phrase_ends_with(const char *text, const char *end);

#endif
