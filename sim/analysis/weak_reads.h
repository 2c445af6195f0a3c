/* Designs whose settings allow stale reads without a fault. A guarantee comes from the design, and a run can only
 * refute it. So a run that sees no stale read does not make such a design consistent. */
#ifndef SIM_ANALYSIS_WEAK_READS_H
#define SIM_ANALYSIS_WEAK_READS_H

#include "sim/run/run.h"

/* Whether the model of the system, or of one that holds its data, says so. */
bool lax_allows_stale_reads(const struct run *run, uint32_t system);
bool lax_is_system(const struct scenario *scenario, const struct system_config *system); /* its own model says so */

/* For a result of linearizable that holds. It becomes inconclusive if the design allows stale reads, all delays are
 * constant, and no fault had an effect. */
void lax_doubt_check(const struct run *run, uint32_t system, struct check_result *result);

#endif
