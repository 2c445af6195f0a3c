/* spacelike gameday for a scenario without faults and expectations: whether the system recovers from common faults. */
#ifndef SIM_COMMAND_HUNT_GAMEDAY_RECOVERY_H
#define SIM_COMMAND_HUNT_GAMEDAY_RECOVERY_H

#include "sim/command/base/command.h"
#include "sim/study/hunt/gameday.h"

/* `out`: where to write the scenario of a collapse. If NULL, it goes beside the scenario; with `json`, nowhere. */
enum exit_status gameday_recovery(const struct scenario *scenario, const struct gameday_options *options,
                                  const char *out, bool json);

#endif
