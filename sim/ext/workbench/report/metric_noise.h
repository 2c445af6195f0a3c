/* How much a metric of one run may differ from that of another seed, estimated from this run alone.
 *
 * The margin is about two standard errors. Failures and other events count as a Poisson process. A quantile's rank has
 * the binomial error, which the distance to the neighbouring quantile turns into time. Successive requests are not
 * independent, so no margin of a measured time, rate or mean is below 5% of its value. */
#ifndef SIM_EXT_WORKBENCH_REPORT_METRIC_NOISE_H
#define SIM_EXT_WORKBENCH_REPORT_METRIC_NOISE_H

#include "sim/run/run.h"

double metric_noise(const struct run *run, const char *name, const struct window *window, double value);

/* Whether two values differ by more than both their margins explain. */
bool metric_noise_is_exceeded(const double values[2], const double margins[2]);

#endif
