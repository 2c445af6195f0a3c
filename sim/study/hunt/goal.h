/* Goals of a hunt: expectations that must hold under any fault schedule, in addition to the models' claims. They are
 * written as in reports ("write.availability in healing at least 90%"), or as in a scenario's "expect". */
#ifndef SIM_STUDY_HUNT_GOAL_H
#define SIM_STUDY_HUNT_GOAL_H

#include "sim/base/text.h"

#include <cjson/cJSON.h>
#include <stdint.h>

/* Reads a goal as a scenario's expectation; free it with cJSON_Delete. On failure, returns NULL with a message. The
 * names in it are checked later, when the scenario is read. */
cJSON *goal_read(const char *words, struct text *error);

/* Adds those expectations of a resolved scenario that also make sense under another fault schedule: bounds on metrics,
 * except in the windows of its own faults and times, labels, and states that must sometimes be reached. Returns how
 * many were left out. */
uint32_t goal_take(const char *scenario, cJSON *goals);

#endif
