/* Which claims of its models a script is judged by. A step may take it beyond a claim, as a fault does a scenario. */
#ifndef SIM_RUN_SCRIPT_SCOPE_H
#define SIM_RUN_SCRIPT_SCOPE_H

#include "sim/check/checks.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/script/script.h"

/* The step with which the scenario's script leaves the claim; NULL: the claim bears all steps. */
const struct script_step *script_find_unclaimed_step(const struct scenario *scenario, const struct check *check);

#endif
