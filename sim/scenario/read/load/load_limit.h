/* The limits on the requests of a run, and on its length. */
#ifndef SIM_SCENARIO_READ_LOAD_LOAD_LIMIT_H
#define SIM_SCENARIO_READ_LOAD_LOAD_LIMIT_H

#include "sim/scenario/read/reader.h"

/* Call it after the workloads, the phases and the steps. Adds a problem at the duration, or at the arrivals of the
 * largest workload. */
void load_limit_check(struct reader *reader, const cJSON *root);

#endif
