/* An effect is only gone from a changed scenario if the unchanged scenario has it. Code that shows the expectations of
 * a concluded run first settles that, with one of these functions or with run_confirm_gone_effects. */
#ifndef SIM_JUDGE_UNCHANGED_H
#define SIM_JUDGE_UNCHANGED_H

#include "sim/run/run.h"

/* If an effect seems to be gone, runs the unchanged scenario with the same seed. Returns false if the run's progress
 * function stopped that; those effects are then inconclusive. */
bool unchanged_confirm_effects(struct run *run);

/* For a caller that cannot afford another run: effects that seem to be gone become inconclusive. */
void unchanged_doubt_effects(struct run *run);

#endif
