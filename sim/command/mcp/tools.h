/* The tools that an assistant can call. Each is one command of this program, with few arguments and a short answer. */
#ifndef SIM_COMMAND_MCP_TOOLS_H
#define SIM_COMMAND_MCP_TOOLS_H

#include "sim/base/text.h"

#include <cjson/cJSON.h>

/* The list of tools, as the protocol's method "tools/list" returns it. */
cJSON *tools_list(void);
/* Adds the answer, or what is wrong with the arguments, to `out`. Returns false on an error. */
bool tools_call(const char *name, const cJSON *arguments, struct text *out);

#endif
