/* Nodes that lag permanently: they run, but their logs do not grow while the others' do. */
#ifndef SIM_ANALYSIS_LAGGING_NODES_H
#define SIM_ANALYSIS_LAGGING_NODES_H

#include "sim/run/run.h"

/* Returns, for each node, the time since which it has lagged behind the most advanced node of its system, up to the end
 * of the run. The time is SIM_NEVER if the node does not lag, or has lagged for only a few seconds. Nodes that are
 * down, paused or isolated at the end are left out, because the story already gives the reason; so are non-members.
 * Requires kept probes. Free the result. */
sim_time *lagging_since(const struct run *run);

#endif
