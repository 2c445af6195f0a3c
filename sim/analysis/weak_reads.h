/* Designs whose settings allow stale reads without a fault. A guarantee comes from the design, and a run can only
 * refute it. So a run that sees no stale read does not make such a design consistent. */
#ifndef SIM_ANALYSIS_WEAK_READS_H
#define SIM_ANALYSIS_WEAK_READS_H

#include "sim/run/run.h"

/* Whether the model of the system, or of one that holds its data, says so. */
bool weak_reads_reach(const struct run *run, uint32_t system);
bool weak_reads_are_allowed(const struct scenario *scenario,
                            const struct system_config *system); /* its own model says so */

#endif
