/* The positions of a slider for a quantity. */
#ifndef SIM_SCENARIO_EXPLAIN_SLIDER_H
#define SIM_SCENARIO_EXPLAIN_SLIDER_H

#include "sim/base/text.h"
#include "sim/spacelike.h"

#include <cjson/cJSON.h>

/* Adds an array of round values in ascending order, in the scenario language: 5, "20ms", ["150ms", "300ms"], "500/s".
 * They go from a tenth of `value` to ten times it; shares go from 0 to 1. `value` itself is among them, as it is
 * written. `kind` is one of the kinds in controls.h. The values stay within `limits`, which may be NULL. If `value` is
 * not a quantity above 0, there is no range, so the function adds nothing and returns false. */
bool steps_add(const char *kind, const cJSON *value, const struct parameter *limits, struct text *out);

#endif
