/* Claims that bound their faults (struct claim_bound). */
#ifndef SIM_RUN_CHECKS_CLAIM_BOUND_H
#define SIM_RUN_CHECKS_CLAIM_BOUND_H

#include "sim/run/run.h"

const struct claim_bound *claim_bound_of(const struct model *model, const char *check); /* NULL: it has none */

/* The first fault of the run that hits too many nodes of the system, or comes too soon after the start or another fault
 * that has hit it. NULL: there is none, or the claim has no bound. */
const struct fault_occurrence *claim_bound_find_excess(const struct run *run, uint32_t system, const char *check);

#endif
