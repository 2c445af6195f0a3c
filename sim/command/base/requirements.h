/* Scenarios that are valid, but cannot run here. Commands that go through whole folders skip them. */
#ifndef SIM_COMMAND_BASE_REQUIREMENTS_H
#define SIM_COMMAND_BASE_REQUIREMENTS_H

#include "sim/base/text.h"

/* Returns what a scenario needs, given the errors from reading it: the user's program, or a library that this build
 * lacks. Returns NULL if the errors name neither. */
const char *lack_in_errors(const struct text *errors);

#endif
