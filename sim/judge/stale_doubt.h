/* Limits on staleness that hold only because the metrics are lower bounds (sim/measure/data/stale_ceiling.h). A model's
 * claims count where the history cannot decide: linearizability, or a bound on staleness within the limit. */
#ifndef SIM_JUDGE_STALE_DOUBT_H
#define SIM_JUDGE_STALE_DOUBT_H

#include "sim/run/run.h"

/* The most that the share of stale reads may be. 0 if the metric can be taken as it is. `system` may be FILTER_ANY. */
double stale_doubt_share(const struct run *run, const struct window *window, uint32_t system);

/* These take a verdict that holds, and make it inconclusive, with the reason, if it is in such doubt. */
void stale_doubt_metric(const struct run *run, const struct window *window, struct run_expectation *judged);
void stale_doubt_check(const struct run *run, uint16_t workload, sim_time within, struct check_result *result);

#endif
