/* Goals of a hunt: expectations that must hold under any fault schedule, in addition to the models' claims. They are
 * written as in reports ("write.availability in healing at least 90%"), or as in a scenario's "expect". */
#ifndef SIM_SEARCH_HUNT_GOAL_H
#define SIM_SEARCH_HUNT_GOAL_H

#include "sim/base/text.h"

#include <cjson/cJSON.h>
#include <stdint.h>

/* Reads a goal as a scenario's expectation; free it with cJSON_Delete. On failure, returns NULL with a message. The
 * names in it are checked later, when the scenario is read. */
cJSON *goal_read(const char *words, struct text *error);

/* Adds the expectations of a resolved scenario that also make sense under another fault schedule: labels, states that
 * must sometimes be reached, and bounds on metrics (unless their window depends on the scenario's own faults or times).
 * Returns how many were left out. */
uint32_t goal_take(const char *scenario, cJSON *goals);
bool goal_can_take(const char *scenario, uint32_t expectation); /* whether goal_take adds the one with this index */

#endif
