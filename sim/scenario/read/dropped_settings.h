/* Operations and settings that a model would drop, although they could change the verdict. */
#ifndef SIM_SCENARIO_READ_DROPPED_SETTINGS_H
#define SIM_SCENARIO_READ_DROPPED_SETTINGS_H

#include "sim/scenario/read/reader.h"

/* Refuses them in an option. A file opens with a warning, and its scenario gets `dropped`. */
void dropped_settings_find(struct reader *reader);

#endif
