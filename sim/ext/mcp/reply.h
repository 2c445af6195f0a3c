/* What the server writes: one message of JSON-RPC 2.0 on each line of standard output. */
#ifndef SIM_COMMAND_MCP_REPLY_H
#define SIM_COMMAND_MCP_REPLY_H

#include "sim/format/json_write.h"

enum reply_error {
    ERROR_PARSE = -32700,
    ERROR_REQUEST = -32600,
    ERROR_METHOD = -32601,
    ERROR_PARAMS = -32602,
    ERROR_VERSION = -32022
};

/* Requests that came in one array. Their replies are sent together, once all are there. */
struct batch;
struct batch *batch_new(void);
void batch_release(struct batch *batch); /* no more requests will join it */

/* A reply that is owed. Each ends with reply_send, reply_fail or reply_drop, which free it. */
struct owed_reply {
    struct json_writer json;
    struct text id;    /* as JSON */
    bool is_stateless; /* the request is of version 2026-07-28 */
    /* The rest is for reply.c. */
    struct text line;
    struct batch *batch;
};

struct owed_reply *reply_new(const char *id, struct batch *batch); /* `id` is JSON; both may be NULL */
bool reply_is_for(const struct owed_reply *reply, const char *id);

/* Begin the object "result" or "error". The caller adds its members, and calls reply_send. */
struct json_writer *reply_begin_result(struct owed_reply *reply);
struct json_writer *reply_begin_error(struct owed_reply *reply, enum reply_error code, const char *message);
void reply_send(struct owed_reply *reply);

void reply_fail(struct owed_reply *reply, enum reply_error code, const char *message);
void reply_drop(struct owed_reply *reply);

void reply_put_server(struct json_writer *json, const char *key); /* the server's name and version */
void reply_progress(const char *token, uint64_t seconds);         /* `token` is JSON */

#endif
