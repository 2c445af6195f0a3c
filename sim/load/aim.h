/* Which operations a scenario may spell out (struct aim). */
#ifndef SIM_LOAD_AIM_H
#define SIM_LOAD_AIM_H

#include "sim/load/config.h"

/* An operation outside the mix could mean something else to the workload's checks. A read is harmless beside writes. */
bool workload_can_aim(const struct workload_config *workload, enum operation_kind kind);

#endif
