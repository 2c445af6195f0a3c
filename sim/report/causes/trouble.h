/* When a run was in trouble: the period in which it missed a bound, or the time at which it violated a check.
 *
 * A bound on a metric belongs to a whole run or window, not to a moment. So the metric is measured again in a hundred
 * slices of that window. The period is the worst group of adjacent slices that miss the goal. If every single slice is
 * within the bound, as can happen with a sum, it is the slice that added most. */
#ifndef SIM_REPORT_CAUSES_TROUBLE_H
#define SIM_REPORT_CAUSES_TROUBLE_H

#include "sim/judge/result.h"
#include "sim/run/run.h"

/* Returns false if no slice has a value. `*first_until` is the end of the period's first slice. */
bool trouble_period(const struct run *run, const struct expectation *goal, struct interval *period,
                    sim_time *first_until);

/* For a check that is judged at the end of the run, this is the time of its counterexample; -1: that has none. */
sim_time trouble_time(const struct run *run, const struct run_check *check);

#endif
