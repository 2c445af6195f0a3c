/* What the clients of a finished run have got, as a whole. All of it also works for a streaming run. */
#ifndef SIM_ANALYSIS_REQUESTS_H
#define SIM_ANALYSIS_REQUESTS_H

#include "sim/measure/cut_off.h"
#include "sim/run/run.h"

/* Returns system number `index` among those that clients call, or UINT32_MAX if there are no more. */
uint32_t run_called_system(const struct run *run, uint32_t index);
bool run_has_partition(const struct run *run); /* one has taken place */
/* Whether one of several nodes leads the whole system. In a log, each partition has a leader of its own. */
bool system_is_led(const struct system_config *system);
/* The node that leads the system at this time, in the highest term; NODE_NONE: none. */
node_id leader_at(const struct run *run, uint32_t system, sim_time at);
uint32_t run_leader_changes(const struct run *run, uint32_t system); /* the elections after its first one */

struct cut_off requests_unfinished(const struct run *run); /* what the end of the run hides from its availability */
double requests_failed_share(const struct run *run);       /* of those that have ended */
double requests_failed_or_hanging_share(const struct run *run);

/* The most that the share of stale reads may be, if writes overlap (sim/measure/data/stale_ceiling.h). 0 if the metric
 * can be taken as it is. `system` may be FILTER_ANY. */
double requests_most_stale_share(const struct run *run, const struct window *window, uint32_t system);

#endif
