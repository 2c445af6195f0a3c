/* Lets the data of a run settle, so that checks of convergence and lost writes see its final state.
 *
 * After the duration, no request and no fault begins. The run continues until clients and faults have been quiet for
 * QUIET_END and the replicas agree, but at most for settle_limit. Metrics still end at the
 * duration, although requests that are open then get their outcomes. */
#ifndef SIM_RUN_SETTLE_H
#define SIM_RUN_SETTLE_H

#include "sim/run/run.h"

#define QUIET_END (3500 * SIM_MILLISECOND) /* the least time without faults at the end of a hunt's runs */
#define QUIET_TIME (600 * SIM_SECOND)      /* what has not happened after this much more time never will */

sim_time settle_quiet_time(const struct scenario *scenario); /* QUIET_TIME, or more for a very slow system */
sim_time settle_limit(const struct scenario *scenario);      /* that of its defaults, or more for a slow system */

/* Does nothing unless the run is exactly at its duration, and has data that those checks understand. */
void settle_run(struct run *run);

#endif
