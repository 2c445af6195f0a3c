/* spacelike new program SCENARIO: a folder that runs a product's model and its real server side by side. */
#ifndef SIM_EXT_PROGRAMS_COMMAND_NEW_COMPARISON_H
#define SIM_EXT_PROGRAMS_COMMAND_NEW_COMPARISON_H

#include "sim/command/base/command.h"

/* `folder`: NULL means NAME-real, for NAME.json. Never replaces a file that the user has written or changed. */
enum exit_status new_comparison(const char *command, const char *path, const char *folder);

#endif
