/*
 * spacelike gameday for a scenario with neither faults nor expectations: tests whether the system recovers from common
 * faults.
 */
#ifndef SIM_COMMAND_HUNT_GAMEDAY_RECOVERY_H
#define SIM_COMMAND_HUNT_GAMEDAY_RECOVERY_H

#include "sim/command/base/command.h"
#include "sim/search/gameday/gameday.h"

/*
 * `out`: where to write the scenario of a collapse. If it is NULL, the file goes beside the scenario, or is not written
 * with `json`.
 */
enum exit_status gameday_recovery(const struct scenario *scenario, const struct gameday_options *options,
                                  const char *out, bool json);

#endif
