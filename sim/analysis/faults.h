/* What the faults of a run have hit. */
#ifndef SIM_ANALYSIS_FAULTS_H
#define SIM_ANALYSIS_FAULTS_H

#include "sim/run/run.h"

bool fault_hits_system(const struct run *run, const struct fault_occurrence *occurrence, uint32_t system);

bool fault_does(const struct run *run, const struct fault_occurrence *occurrence, uint32_t harm); /* enum fault_harm */

bool fault_hits_leader(const struct run *run,
                       const struct fault_occurrence *occurrence); /* false while the run goes on */

bool occurrence_hits_system(const struct fault_occurrence *occurrence, const struct system_config *system);

#endif
