/* The findings of a hunt as a whole. Its runs are only judged, so they have no table of service. */
#ifndef SIM_COMMAND_HUNT_HUNT_FINDINGS_H
#define SIM_COMMAND_HUNT_HUNT_FINDINGS_H

#include "sim/report/findings/finding_list.h"
#include "sim/search/hunt/hunt.h"

/* `has_passed`: nothing failed, and the hunt is not inconclusive. */
void hunt_findings(const struct hunt_options *options, const struct hunt_result *result, bool has_passed,
                   struct findings *findings);

/* Whether the hunted design guarantees that it keeps its writes, or is linearizable, and no run has tried that. */
bool hunt_findings_miss_guarantee(const struct hunt_options *options, const struct hunt_result *result);

#endif
