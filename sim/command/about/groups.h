/* All commands, grouped by purpose, with the most useful first. */
#ifndef SIM_COMMAND_ABOUT_GROUPS_H
#define SIM_COMMAND_ABOUT_GROUPS_H

#include "sim/command/base/command.h"

enum { COMMANDS_IN_A_GROUP = 11, COMMAND_GROUPS = 5 };

struct command_group {
    const char *title;
    const struct command *commands[COMMANDS_IN_A_GROUP]; /* ends with NULL */
};
extern const struct command_group command_groups[COMMAND_GROUPS];

const struct command *find_command(const char *name); /* NULL: there is none */

#endif
