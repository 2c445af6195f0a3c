#include "sim/ext/mcp/reply.h"

#include "sim/base/memory.h"
#include "sim/spacelike.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct batch {
    struct text replies;
    size_t holders;
};

/* Bypasses stdout, whose guard for terminals and logs would change the text. If nobody reads any more, the server's
 * loop notices that. */
static void write_line(const struct text *line) {
    for (size_t done = 0; done < line->length;) {
        ssize_t written = write(STDOUT_FILENO, line->bytes + done, line->length - done);
        if (written < 0 && errno == EAGAIN) {
            poll(&(struct pollfd){.fd = STDOUT_FILENO, .events = POLLOUT}, 1, -1);
        } else if (written < 0 && errno != EINTR) {
            return;
        }
        done += written > 0 ? (size_t)written : 0;
    }
}

struct batch *batch_new(void) {
    struct batch *batch = memory_new(1, sizeof *batch);
    batch->holders = 1;
    return batch;
}

void batch_release(struct batch *batch) {
    if (--batch->holders > 0) {
        return;
    }
    if (batch->replies.length > 0) {
        text_add(&batch->replies, "]\n");
        write_line(&batch->replies);
    }
    text_free(&batch->replies);
    free(batch);
}

struct owed_reply *reply_new(const char *id, struct batch *batch) {
    struct owed_reply *reply = memory_new(1, sizeof *reply);
    if (id != NULL) {
        text_add(&reply->id, "%s", id);
    }
    if (batch != NULL) {
        batch->holders++;
    }
    reply->batch = batch;
    reply->json.out = &reply->line;
    json_begin_object(&reply->json, NULL);
    json_put_string(&reply->json, "jsonrpc", "2.0");
    json_put_raw(&reply->json, "id", reply->id.bytes);
    return reply;
}

bool reply_is_for(const struct owed_reply *reply, const char *id) {
    return strcmp(reply->id.bytes, id) == 0;
}

void reply_put_server(struct json_writer *json, const char *key) {
    json_begin_object(json, key);
    json_put_string(json, "name", "spacelike");
    json_put_string(json, "version", SPACELIKE_VERSION);
    json_end(json);
}

struct json_writer *reply_begin_result(struct owed_reply *reply) {
    struct json_writer *json = &reply->json;
    json_begin_object(json, "result");
    if (reply->is_stateless) {
        json_put_string(json, "resultType", "complete");
        json_begin_object(json, "_meta");
        reply_put_server(json, "io.modelcontextprotocol/serverInfo");
        json_end(json);
    }
    return json;
}

struct json_writer *reply_begin_error(struct owed_reply *reply, enum reply_error code, const char *message) {
    json_begin_object(&reply->json, "error");
    json_put_integer(&reply->json, "code", code);
    json_put_string(&reply->json, "message", message);
    return &reply->json;
}

void reply_send(struct owed_reply *reply) {
    json_end(&reply->json);
    json_end(&reply->json);
    if (reply->batch != NULL) {
        struct text *replies = &reply->batch->replies;
        text_add(replies, "%s", replies->length == 0 ? "[" : ",");
        text_add_bytes(replies, reply->line.bytes, reply->line.length - strlen("\n"));
    } else {
        write_line(&reply->line);
    }
    reply_drop(reply);
}

void reply_fail(struct owed_reply *reply, enum reply_error code, const char *message) {
    reply_begin_error(reply, code, message);
    reply_send(reply);
}

void reply_drop(struct owed_reply *reply) {
    if (reply->batch != NULL) {
        batch_release(reply->batch);
    }
    text_free(&reply->id);
    text_free(&reply->line);
    free(reply);
}

void reply_progress(const char *token, uint64_t seconds) {
    struct text line = {0};
    struct json_writer json = {.out = &line};
    json_begin_object(&json, NULL);
    json_put_string(&json, "jsonrpc", "2.0");
    json_put_string(&json, "method", "notifications/progress");
    json_begin_object(&json, "params");
    json_put_raw(&json, "progressToken", token);
    json_put_count(&json, "progress", seconds);
    json_put_format(&json, "message", "working for %" PRIu64 " s", seconds);
    json_end(&json);
    json_end(&json);
    write_line(&line);
    text_free(&line);
}
