/* The messages of the Model Context Protocol (modelcontextprotocol.io/specification). Up to version 2025-11-25, a
 * client begins with "initialize". Since 2026-07-28, each request names its version. The server accepts both at any
 * time. */
#ifndef SIM_COMMAND_MCP_PROTOCOL_H
#define SIM_COMMAND_MCP_PROTOCOL_H

#include "sim/ext/mcp/calls.h"

/* Replies to one line of input, or adds it to `calls`. */
void protocol_receive(struct calls *calls, const char *text, size_t length);

#endif
