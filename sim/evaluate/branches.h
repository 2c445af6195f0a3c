/* Evaluates several branches of one run (sim/run/branch.h), which comes from evaluation_begin. */
#ifndef SIM_EVALUATE_BRANCHES_H
#define SIM_EVALUATE_BRANCHES_H

#include "sim/evaluate/evaluate.h"
#include "sim/run/branch.h"

/* Called after each branch is judged, before the next begins. */
typedef void (*branch_teller)(void *context, struct run *run, uint32_t branch);

/* Runs all branches from the run's current moment. `scenarios` has one scenario per branch; NULL means unchanged.
 * An interruption leaves out the rest. Afterwards, the run is the last branch. False with a sentence in `error`, as for
 * run_change. */
bool branches_run(struct run *run, const struct scenario *const *scenarios, uint32_t count, branch_teller tell,
                  void *context, struct text *error);

#endif
