/* Looks for the step behind a harm, by repeating the run. The run itself and its verdict stay as they are. */
#ifndef VIZ_RUN_BLAME_H
#define VIZ_RUN_BLAME_H

#include "sim/check/invariant/illegal_step.h"
#include "sim/run/run.h"

/* Judges the rules about steps until `harm`, whether the scenario lists them or not. The first broken rule counts,
 * because others may break as a result. Its last breach is the nearest to the harm. False: none is broken. */
bool blame_find_step(const struct run *run, sim_time harm, struct illegal_step *step);

/* Finds the first of these operations that a node acknowledges while its entry is in the node's log, but committed
 * nowhere. They are successful, and ordered by completion. NULL: there is none. */
const struct operation *blame_find_early_reply(const struct run *run, const struct operation *const *operations,
                                               uint32_t count, struct illegal_step *step);

/* Whether a run without faults gives these operations the same times and results until `at`. */
bool blame_spares_faults(const struct run *run, const struct operation *const *operations, uint32_t count, sim_time at);

#endif
