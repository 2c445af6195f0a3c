/* A hunt replaces the faults of its scenario, so it could pass although the scenario fails. So it first runs the
 * scenario as it is written. That run counts as no seed. */
#ifndef SIM_COMMAND_HUNT_AS_WRITTEN_H
#define SIM_COMMAND_HUNT_AS_WRITTEN_H

#include "sim/report/findings/finding_list.h"
#include "sim/scenario/scenario.h"

/* Adds the failures of that run. Those that a hunt does not judge become warnings: missed bounds unless `has_goals`,
 * checks with "only_own_faults", and denied findings that are not about service. */
void as_written_find(const struct scenario *scenario, bool has_goals, struct findings *findings);

#endif
