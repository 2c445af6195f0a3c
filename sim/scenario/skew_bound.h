/* A model may assume that the wall clocks of its nodes stay close together (TRAIT_SKEW_BOUND). */
#ifndef SIM_SCENARIO_SKEW_BOUND_H
#define SIM_SCENARIO_SKEW_BOUND_H

#include "sim/machine/cluster.h"
#include "sim/scenario/scenario.h"

#include <cjson/cJSON.h>

/* If the clocks of the system broke the bound by the time `until`, and the claim of this check names its parameter:
 * the words that excuse a violation, with the fault to blame. They last as long as the run. Otherwise NULL. */
const char *skew_bound_find_excuse(struct cluster *cluster, uint32_t system, const char *check, sim_time until);

/* For a scenario that a hunt has drawn: removes those checks from the array `expect` whose bound its jumps would break
 * if they all hit one node. Laws name no bound, so they stay. Returns whether it has removed any. */
bool skew_bound_drop_checks(const struct scenario *scenario, cJSON *expect);

#endif
