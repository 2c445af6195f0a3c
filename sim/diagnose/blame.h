/* Whether a fault is to blame for what a sentence tells. Retrials decide that (sim/judge/retrial.h): some without
 * the fault, and one with only the faults that the sentence names. */
#ifndef SIM_DIAGNOSE_BLAME_H
#define SIM_DIAGNOSE_BLAME_H

#include "sim/judge/retrial.h"
#include "sim/report/causes/suspected_cause.h"

/* The occasion of this fault, with what retrials say about it; OCCASION_NONE if the goal is missed in `period` without
 * it too. The run is not lean. */
struct occasion blame_goal(const struct run *run, const struct fault_occurrence *fault, const struct expectation *goal,
                           struct interval period);

/* The fault to name for a violated check; OCCASION_NONE: none. `likeliest` is tried first, and may be NULL.
 * `*needs_no_fault` says that the check is violated without any fault, too. */
struct occasion blame_check(const struct run *run, const struct run_check *check,
                            const struct fault_occurrence *likeliest, bool *needs_no_fault);

#endif
