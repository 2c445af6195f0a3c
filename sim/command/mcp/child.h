/* Runs another copy of this program with different arguments, and collects its output. */
#ifndef SIM_COMMAND_MCP_CHILD_H
#define SIM_COMMAND_MCP_CHILD_H

#include "sim/command/base/command.h"

/* Returns the exit status, or -1 with a sentence in `out` if it cannot be run or takes longer than `seconds`.
 * `arguments` ends with NULL, and does not include the program's name. `out` gets both stdout and stderr. */
int child_run(const char *const *arguments, uint32_t seconds, struct text *out);

#endif
