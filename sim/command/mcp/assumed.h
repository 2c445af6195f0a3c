/* Values that a scenario leaves at their defaults. Its author should know what was assumed. */
#ifndef SIM_COMMAND_MCP_ASSUMED_H
#define SIM_COMMAND_MCP_ASSUMED_H

#include "sim/base/text.h"

/* Adds "Assumed: systems.db.params.batch=64, ..." for the file; nothing if it cannot be read. */
void assumed_add(const char *path, struct text *out);

#endif
