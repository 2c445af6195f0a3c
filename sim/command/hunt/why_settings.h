/* spacelike why --settings: the timeout or retry setting that causes a failure. */
#ifndef SIM_COMMAND_HUNT_WHY_SETTINGS_H
#define SIM_COMMAND_HUNT_WHY_SETTINGS_H

#include "sim/command/base/command.h"
#include "sim/command/hunt/failing.h"

enum exit_status why_settings(const struct scenario *scenario, const struct failing_order *order, uint32_t jobs,
                              bool json);

/*
 * Suggests `spacelike why --settings` if the scenario has timeout or retry settings. `path` is the scenario's path. If
 * `order` is NULL, the command has no options.
 */
void why_settings_suggest(const struct scenario *scenario, const char *path, const struct failing_order *order);

#endif
