/* Branches: a run reaches a moment once, and continues from there in several ways, one after the other.
 *
 * Each branch begins with exactly the same state and randomness: draws are addressed, so a message that is sent in two
 * branches takes the same time in both. run_choose_future gives a branch different randomness. */
#ifndef SIM_RUN_BRANCH_H
#define SIM_RUN_BRANCH_H

#include "sim/run/run.h"

/* Gives the run different randomness from now on, chosen by `number`, from 1. Call it between two calls of run_advance
 * and before the conclusion. Random events that are already scheduled are drawn again, given the time that has
 * passed. */
void run_choose_future(struct run *run, uint64_t number);

/* Continues the run with `scenario`: the run's own scenario, read again with changes from this moment on
 * (scenario_options.changes). Call it between two calls of run_advance and before the conclusion. Both scenarios must
 * outlive the run. If they differ in something that cannot change, returns false with a sentence in `error`, and
 * changes nothing. */
bool run_change(struct run *run, const struct scenario *scenario, struct text *error);

/* Called after each branch is concluded, before the next begins. */
typedef void (*branch_teller)(void *context, struct run *run, uint32_t branch);

/* Runs all branches from the run's current moment. `scenarios` has one scenario per branch; NULL means unchanged.
 * An interruption leaves out the rest. Afterwards, the run is the last branch. False with a sentence in `error`, as for
 * run_change. */
bool branches_run(struct run *run, const struct scenario *const *scenarios, uint32_t count, branch_teller tell,
                  void *context, struct text *error);

#endif
