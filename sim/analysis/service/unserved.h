/* What the table of service shows, and a metric leaves out. The metrics of outages leave out each one that is shorter
 * than "outage_after". The metric "availability" counts the time in which any request succeeds, so other regions can
 * hide one that is not served. */
#ifndef SIM_ANALYSIS_SERVICE_UNSERVED_H
#define SIM_ANALYSIS_SERVICE_UNSERVED_H

#include "sim/run/run.h"

bool limit_is_on_short_outages(const struct scenario *scenario, const struct expectation *limit);
bool limit_is_on_uptime(const struct expectation *limit); /* it is a lower bound on the metric "availability" */
bool limits_need_table(const struct scenario *scenario);  /* one of them is of these kinds, or on an RPO */

/* The rest needs the run's analysis. This is the limit's metric of outages, with the short ones, in seconds. */
double unserved_measure_outages(const struct run *run, const struct expectation *limit);
/* The share of the window in which the region in this column gets its requests served, or most of them. The limit is
 * on "availability", or on that of one kind of request. */
double unserved_measure_uptime(const struct run *run, const struct expectation *limit, uint32_t column);
/* The column in which that share is least, among those of the limit's clients; UINT32_MAX: the run has only one. */
uint32_t unserved_find_worst_region(const struct run *run, const struct expectation *limit, double *share);

#endif
