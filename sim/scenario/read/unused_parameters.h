/* Finds parameters that have no effect with the other parameters of their system. */
#ifndef SIM_SCENARIO_READ_UNUSED_PARAMETERS_H
#define SIM_SCENARIO_READ_UNUSED_PARAMETERS_H

#include "sim/scenario/read/reader.h"

/* The condition in the parameter's description, as `*length` bytes such as "l4 or tls", if the system does not meet it
 * and `given` is not the default. Otherwise NULL. */
const char *unused_parameter_condition(const struct system_config *system, const struct parameter *parameter,
                                       const cJSON *given, int *length);

#endif
