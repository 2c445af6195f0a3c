/* Branches: a run reaches a moment once, and continues from there in several ways, one after the other.
 *
 * Each branch begins with exactly the same state and randomness: draws are addressed, so a message that is sent in two
 * branches takes the same time in both. run_choose_future gives a branch different randomness. */
#ifndef SIM_RUN_BRANCH_H
#define SIM_RUN_BRANCH_H

#include "sim/run/run.h"

/* Gives the run different randomness from now on, chosen by `number`, from 1. Call it between two calls of run_advance
 * and before the run is finished. Random events that are already scheduled are drawn again, given the time that has
 * passed. */
void run_choose_future(struct run *run, uint64_t number);

/* Continues the run with `scenario`: the run's own scenario, read again with changes from this moment on
 * (scenario_options.changes). Call it between two calls of run_advance and before the run is finished. Both scenarios
 * must outlive the run. If they differ in something that cannot change, returns false with a sentence in `error`, and
 * changes nothing. */
bool run_change(struct run *run, const struct scenario *scenario, struct text *error);

#endif
