/* Whether a fault is to blame for what a sentence tells. Reruns decide that (sim/analysis/blame.h): some without
 * the fault, and one with only the faults that the sentence names. */
#ifndef SIM_DIAGNOSE_BLAME_H
#define SIM_DIAGNOSE_BLAME_H

#include "sim/analysis/blame.h"
#include "sim/diagnose/suspected_cause.h"
#include "sim/judge/result.h"

/* This fault as a suspected cause, with what reruns say about it; SUSPECTED_NONE if the goal is missed in `period`
 * without it too. The run is not streaming. */
struct suspected_cause blame_goal(const struct run *run, const struct fault_occurrence *fault,
                                  const struct expectation *goal, struct interval period);

/* The fault to name for a violated check; SUSPECTED_NONE: none. `likeliest` is tried first, and may be NULL.
 * `*needs_no_fault` says that the check is violated without any fault, too. */
struct suspected_cause blame_check(const struct run *run, const struct run_check *check,
                                   const struct fault_occurrence *likeliest, bool *needs_no_fault);

double run_lost_writes(const struct run *run);
/* Whether the `lost` writes go if the system's clocks agree. `*remaining` is as for blame_test. */
enum blame blame_clocks(const struct run *run, uint32_t system, double lost, double *remaining);

/* The share of all operations that fail if the workload has these retries, in JSON. None do if none has failed by
 * `harmless_at`. False: that could not be tried. */
bool blame_try_retries(const struct run *run, const struct workload_config *workload, const char *retries,
                       sim_time harmless_at, double *failed);

#endif
