/* Expectations in words, worded the same everywhere: on the terminal, on pages, in the tables of a sweep. */
#ifndef SIM_REPORT_EXPECTATION_H
#define SIM_REPORT_EXPECTATION_H

#include "sim/judge/result.h"
#include "sim/run/run.h"

/* "write.availability in cut at least 90%" */
void expectation_words(const struct expectation *expectation, struct text *out);

/* Like expectation_words, but writes the name that stored sweeps and hunts use. It keeps the spelling of
 * released versions, with a space before each percent sign. */
void expectation_name(const struct expectation *expectation, struct text *out);

/* The result alone: "98.8%"; nothing if there is none. */
void expectation_result(const struct run_expectation *judged, struct text *out);

/* The expectation and its result: "write.availability in cut at least 90%: 98.8%" */
void expectation_outcome(const struct run_expectation *judged, struct text *out);

/* For a bound that a changed scenario misses. */
extern const char expectation_effect_hint[];

#endif
