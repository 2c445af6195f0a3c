/* When a request to services began: an operation of a client, or a tick. */
#ifndef SIM_EXT_SERVICES_MEASURE_REQUEST_START_H
#define SIM_EXT_SERVICES_MEASURE_REQUEST_START_H

#include "sim/measure/measure.h"

sim_time requests_start(const struct measures *measures, uint64_t id); /* SIM_NEVER: unknown */

#endif
