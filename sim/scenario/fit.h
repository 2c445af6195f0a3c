/* The distribution of measured durations, in the scenario language: a named one if it fits, else the measured values
 * themselves. */
#ifndef SIM_SCENARIO_FIT_H
#define SIM_SCENARIO_FIT_H

#include "sim/base/dist.h"
#include "sim/base/text.h"

#include <stdint.h>

/* The quantile `share` of `count` ascending values, at least one. */
int64_t fit_quantile(const int64_t *values, uint32_t count, double share);

/* Writes a distribution of `count` ascending durations in nanoseconds, at least one: {"exponential": {"mean": "5ms"}}.
 * A named one is chosen only if its quantiles match those of the values, within 3% plus three times the sampling error.
 * Otherwise the result lists up to a few hundred values. */
void fit_write(const int64_t *values, uint32_t count, struct text *out);

/* Replaces many ascending values by at most `most`, each the mean of an equal number of them. Returns the new count. */
uint32_t fit_reduce(int64_t *values, uint32_t count, uint32_t most);

#endif
