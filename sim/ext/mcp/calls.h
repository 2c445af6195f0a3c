/* The calls of tools that have no reply yet. Each runs in a process group of its own, so the server keeps listening,
 * survives a crash of a model, and can end a call with all its workers. */
#ifndef SIM_COMMAND_MCP_CALLS_H
#define SIM_COMMAND_MCP_CALLS_H

#include "sim/ext/mcp/reply.h"
#include "sim/ext/mcp/tools.h"

#include <cjson/cJSON.h>

#include <poll.h>

enum { CALLS_MOST_RUNNING = 8 };

/* A client waits for each reply, so its calls run side by side, and their time counts from their arrival. The calls of
 * the others run in turn. A script is whatever writes to the input without a handshake or a version. */
enum sender { SENDER_FILE, SENDER_SCRIPT, SENDER_CLIENT };

struct calls {
    double limit_s; /* a call is stopped after this time */
    enum sender sender;
    struct call *first; /* NULL: there is none */
};

/* Takes over `reply`. `arguments` is an object or NULL; `token` asks for notifications of progress, or is NULL. */
void calls_add(struct calls *calls, const struct tool *tool, const cJSON *arguments, const char *token,
               struct owed_reply *reply);

/* Reads what calls have printed, and replies for those that have ended. Starts and stops others when it is time. Never
 * waits for a call to finish. */
void calls_advance(struct calls *calls);
size_t calls_watch(const struct calls *calls, struct pollfd files[CALLS_MOST_RUNNING]); /* returns how many */

void calls_cancel(struct calls *calls, const char *id); /* without a reply; NULL: all */

/* A client closes the input to shut the server down, so its hunts reply soon, with what they have found. The input of
 * the others also ends, but they still want whole results. */
void calls_end_input(struct calls *calls);

#endif
