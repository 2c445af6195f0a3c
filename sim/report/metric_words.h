/* Metrics in words for people. Names with dots never appear. */
#ifndef SIM_REPORT_METRIC_WORDS_H
#define SIM_REPORT_METRIC_WORDS_H

#include "sim/judge/measurement.h"
#include "sim/measure/measure.h"
#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

struct phrase metric_label_words(const char *name);               /* "successful writes", "largest stampede" */
struct phrase metric_value_words(const char *name, double value); /* "1.25 s" */

/* How to write a value of this metric: "a duration such as 2s", for prompts and messages. */
const char *metric_value_form(const char *metric);

/* What a goal's value means, as a clause: "1% of the reads take over 1.25 s". `shown` is the value in words. If the
 * author has worded the goal with "at most" or "at least", the value takes the place of that bound. */
struct phrase metric_result_words(const struct expectation *goal, double value, const char *shown);
/* What an expectation about a metric asks for, without its window: "99% of the reads take at most 20 ms". */
struct phrase metric_goal_words(const struct expectation *goal);
struct phrase metric_bound_words(const struct expectation *goal); /* "at most 20 ms" */

/* The sentence with which a model explains a metric of its own; "" for other metrics. */
struct phrase metric_meaning_words(const struct scenario *scenario, const char *name);

/* The row's name for a metric of a kind of operation or of an endpoint, such as "latency.p99"; otherwise "". */
const char *metric_of_requests(const char *name);

/* "at least 8 s" or "68% to 100%"; "": both ends look alike. */
struct phrase bounds_words(enum unit unit, const struct bounds *bounds);
/* Prints a value of a metric as metric_print does, or both its ends, or "3% fail" for a latency that failures reach.
 * False, and "-", if there is none of these. */
bool metric_print_bounded(char *text, size_t size, const struct run *run, const char *metric,
                          const struct window *window);

#endif
