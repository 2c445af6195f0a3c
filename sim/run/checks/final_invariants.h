/* The invariants that a model marks with `runs_at_end`. */
#ifndef SIM_RUN_CHECKS_FINAL_INVARIANTS_H
#define SIM_RUN_CHECKS_FINAL_INVARIANTS_H

#include "sim/run/run.h"

/* Call it after the last event. It runs them if the run has reached its end, and no fault has begun or ended in its
 * last 3.5 s. */
void final_invariants_judge(struct run *run);

#endif
