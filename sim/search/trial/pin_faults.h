/* Pins the faults of a run in its scenario: every fault occurrence becomes a single fault, with its time and targets.
 *
 * A fault that is periodic, random or aimed at a role depends on everything before it, so a small change elsewhere
 * moves it. A single fault at a fixed time on named nodes does not. A fault that waits for a step still does so. */
#ifndef SIM_SEARCH_TRIAL_PIN_FAULTS_H
#define SIM_SEARCH_TRIAL_PIN_FAULTS_H

#include "sim/run/run.h"

#include <cjson/cJSON.h>

/* Runs the scenario in this process, and replaces the "faults" in `root`, its JSON tree, with the faults that occurred
 * up to `until`. With `keeps_chance`, faults that draw random numbers for single messages (degrade, drop-messages) stay
 * unchanged, because their draws depend on their names. `times` is NULL or a cJSON array; it receives the invocation
 * times of workload 0's operations up to `until`. */
void pin_faults(const struct scenario *scenario, cJSON *root, sim_time until, bool keeps_chance, cJSON *times);

#endif
