/* Which requests were not served during a fault, although they did not fail. A request that begins after the fault and
 * succeeds was served, however late.
 *
 * A request waits if it is in flight during the fault, and during a stop of 3 s or more. It also waits if a partition
 * holds it up until it heals: none of its cell has succeeded in the partition's second half, or it takes 20% longer
 * than those, and longer than one attempt may. A hold of less than 3 s is shown, but causes no finding. */
#ifndef SIM_ANALYSIS_SERVICE_WAITS_H
#define SIM_ANALYSIS_SERVICE_WAITS_H

#include "sim/analysis/service/stops.h"

/* Sets `has_waited` and `is_held`, after stops_find. `cuts` are the times of the partitions that heal. */
void waits_mark(struct run_requests *requests, const struct run_stops *stops, const struct intervals *faults,
                const struct intervals *cuts);

#endif
