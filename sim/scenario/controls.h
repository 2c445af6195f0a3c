/* The settings that a reader of a scenario may want to change, which a page shows as sliders, choices and switches.
 * Each change is a setting in the form of `--set`. */
#ifndef SIM_SCENARIO_CONTROLS_H
#define SIM_SCENARIO_CONTROLS_H

#include "sim/scenario/scenario.h"

/* Adds an array of objects, the ones that matter most first:
 *
 *   path    "systems.store.params.election_timeout"
 *   group   "store", "network", "clients", "faults"
 *   label   "election timeout"
 *   kind    "count", "real", "share", "duration", "duration range", "bytes", "rate", "flag", "choice", "fault"
 *   value   as the scenario has it now, defaults included
 *   is_set  the scenario sets it; if not, it has its default
 *   meaning a sentence; low, high, choices: what is allowed, if it is limited
 *   steps   of a quantity: the positions of a slider (steps.h) */
void scenario_controls(const struct scenario *scenario, const struct model_list *models, struct text *out);

#endif
