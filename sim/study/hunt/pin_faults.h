/* Writes the faults of a run into its scenario: every fault occurrence becomes a single fault, with its time and
 * targets.
 *
 * A fault that is periodic, random or aimed at a role depends on everything before it, so a small change elsewhere
 * moves it. A single fault at a fixed time on named nodes does not. */
#ifndef SIM_STUDY_HUNT_PIN_FAULTS_H
#define SIM_STUDY_HUNT_PIN_FAULTS_H

#include "sim/study/run/run.h"

#include <cjson/cJSON.h>

/* Runs the scenario in this process, and replaces the "faults" of `root`, the tree of its text, with those that
 * occurred up to `until`. With `keeps_chance`, faults that draw for single messages (degrade, drop-messages) stay as
 * they are, because their draws depend on their names. `times` (NULL, or an array of the tree's library) gets the times
 * at which operations of workload 0 were invoked up to then. */
void pin_faults(const struct scenario *scenario, cJSON *root, sim_time until, bool keeps_chance, cJSON *times);

#endif
