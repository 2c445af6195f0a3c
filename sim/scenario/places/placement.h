/* A "placement" with counts, such as {"us-east-1": 2, "eu-west-1": 1}, stands for a list with a region for each node.
 */
#ifndef SIM_SCENARIO_PLACEMENT_H
#define SIM_SCENARIO_PLACEMENT_H

#include "sim/format/json.h"

/* Replaces the counts by that list, and adds "nodes" if the system lacks it. If they are wrong, it changes nothing,
 * returns the item at fault, and adds the reason to `refusal` unless that is NULL. `system` may be NULL. */
const cJSON *placement_write_out(const cJSON *root, cJSON *system, struct text *refusal);

/* Removes the places of a list that get no node, because "nodes" is smaller. */
void placement_trim(cJSON *system);

#endif
