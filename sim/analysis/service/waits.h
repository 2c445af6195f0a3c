/* Which requests were not served during a fault, although they did not fail. A request that begins after the fault and
 * succeeds was served, however late. */
#ifndef SIM_ANALYSIS_SERVICE_WAITS_H
#define SIM_ANALYSIS_SERVICE_WAITS_H

#include "sim/analysis/service/stops.h"

/* Sets `has_waited` and `is_held`, after stops_find. `cuts` are the times of the partitions that heal. */
void waits_mark(struct run_requests *requests, const struct run_stops *stops, const struct intervals *faults,
                const struct intervals *cuts);

#endif
