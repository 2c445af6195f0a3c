#include "sim/ext/mcp/protocol.h"

#include "sim/format/json.h"
#include "sim/format/json_pull.h"

#include <string.h>

static const char *const versions[] = {"2026-07-28", "2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05"};
enum { VERSION_STATELESS, VERSION_NEWEST_WITH_HANDSHAKE, VERSION_COUNT = sizeof versions / sizeof versions[0] };

#define KEY_VERSION "io.modelcontextprotocol/protocolVersion"
#define KEY_CAPABILITIES "io.modelcontextprotocol/clientCapabilities"

static int find_version(const char *name) {
    int found = 0;
    while (found < VERSION_COUNT && (name == NULL || strcmp(name, versions[found]) != 0)) {
        found++;
    }
    return found;
}

struct received_line {
    const char *text;
    struct json_places places;
};

/* An id or a token as JSON, in the line's arena; NULL: the value is none. A number keeps the client's own digits. */
static const char *id_of(const struct received_line *line, const cJSON *value) {
    if (cJSON_IsNumber(value)) {
        const char *digits = json_text_of(&line->places, line->text, value);
        return arena_format(line->places.arena, "%.*s", (int)strspn(digits, "+-.0123456789eE"), digits);
    }
    if (!cJSON_IsString(value)) {
        return NULL;
    }
    struct text quoted = {0};
    text_add_json(&quoted, value->valuestring);
    const char *id = arena_text(line->places.arena, quoted.bytes);
    text_free(&quoted);
    return id;
}

/* ---- Methods ---- */

static void put_abilities(struct json_writer *json) {
    json_begin_object(json, "capabilities");
    json_begin_object(json, "tools");
    json_end(json);
    json_end(json);
    json_put_string(json, "instructions",
                    "Spacelike simulates distributed systems and checks their guarantees. To judge a design: begin "
                    "with the example tool, write a scenario with the design's numbers, validate it, run it, and hunt "
                    "for failures. State which values were assumed and what was not judged, and quote the command "
                    "that repeats a result.");
}

/* The result is the same for everybody, until the program is replaced. */
static void put_lifetime(struct owed_reply *reply) {
    const uint64_t hour_ms = 3600000;
    if (reply->is_stateless) {
        json_put_count(&reply->json, "ttlMs", hour_ms);
        json_put_string(&reply->json, "cacheScope", "public");
    }
}

static void initialize(struct owed_reply *reply, const cJSON *params) {
    int asked = find_version(cJSON_GetStringValue(json_get(params, "protocolVersion")));
    bool has_handshake = asked != VERSION_STATELESS && asked != VERSION_COUNT;
    struct json_writer *json = reply_begin_result(reply);
    json_put_string(json, "protocolVersion", versions[has_handshake ? asked : VERSION_NEWEST_WITH_HANDSHAKE]);
    reply_put_server(json, "serverInfo");
    put_abilities(json);
    reply_send(reply);
}

static void discover(struct owed_reply *reply) {
    if (!reply->is_stateless) {
        reply_fail(reply, ERROR_PARAMS, "params._meta: expected " KEY_VERSION " with 2026-07-28");
        return;
    }
    struct json_writer *json = reply_begin_result(reply);
    json_put_strings(json, "supportedVersions", versions, VERSION_COUNT);
    put_abilities(json);
    put_lifetime(reply);
    reply_send(reply);
}

static void list_tools(struct owed_reply *reply) {
    tools_put_list(reply_begin_result(reply), "tools");
    put_lifetime(reply);
    reply_send(reply);
}

static void call_tool(struct calls *calls, const struct received_line *line, struct owed_reply *reply,
                      const cJSON *params) {
    const char *name = cJSON_GetStringValue(json_get(params, "name"));
    const cJSON *arguments = json_get(params, "arguments");
    const char *token = id_of(line, json_get(json_get(params, "_meta"), "progressToken"));
    struct text error = {0};
    const struct tool *tool = name != NULL ? tools_find(name, &error) : NULL;
    if (tool == NULL) {
        reply_fail(reply, ERROR_PARAMS, name != NULL ? error.bytes : "expected params with the name of a tool");
    } else if (arguments != NULL && !cJSON_IsNull(arguments) && !cJSON_IsObject(arguments)) {
        reply_fail(reply, ERROR_PARAMS, "arguments: expected an object, with a name for each argument");
    } else {
        calls_add(calls, tool, arguments, token, reply);
    }
    text_free(&error);
}

/* ---- Messages ---- */

/* Notes the version that the request names, if any. If it cannot be served, replies and returns false. */
static bool accept_version(struct owed_reply *reply, const cJSON *meta) {
    const cJSON *named = json_get(meta, KEY_VERSION), *capabilities = json_get(meta, KEY_CAPABILITIES);
    int version = find_version(cJSON_GetStringValue(named));
    if (named == NULL && capabilities == NULL) {
        return true;
    }
    if (cJSON_IsString(named) && version == VERSION_COUNT) {
        struct json_writer *json = reply_begin_error(reply, ERROR_VERSION, "unsupported protocol version");
        json_begin_object(json, "data");
        json_put_strings(json, "supported", versions, VERSION_COUNT);
        json_put_string(json, "requested", named->valuestring);
        json_end(json);
        reply_send(reply);
        return false;
    }
    if (!cJSON_IsString(named) || !cJSON_IsObject(capabilities)) {
        reply_fail(reply, ERROR_PARAMS, "params._meta: expected both " KEY_VERSION " and " KEY_CAPABILITIES);
        return false;
    }
    reply->is_stateless = version == VERSION_STATELESS;
    return true;
}

static void serve(struct calls *calls, const struct received_line *line, struct owed_reply *reply, const char *method,
                  const cJSON *params) {
    if (calls->sender == SENDER_SCRIPT && (reply->is_stateless || strcmp(method, "initialize") == 0)) {
        calls->sender = SENDER_CLIENT;
    }
    if (strcmp(method, "initialize") == 0) {
        initialize(reply, params);
    } else if (strcmp(method, "server/discover") == 0) {
        discover(reply);
    } else if (strcmp(method, "ping") == 0) {
        reply_begin_result(reply);
        reply_send(reply);
    } else if (strcmp(method, "tools/list") == 0) {
        list_tools(reply);
    } else if (strcmp(method, "tools/call") == 0) {
        call_tool(calls, line, reply, params);
    } else {
        reply_fail(reply, ERROR_METHOD,
                   "this server supports only these methods: initialize, server/discover, ping, tools/list and "
                   "tools/call");
    }
}

static void receive(struct calls *calls, const struct received_line *line, const cJSON *message, struct batch *batch) {
    const char *method = cJSON_GetStringValue(json_get(message, "method"));
    const cJSON *params = json_get(message, "params");
    if (method != NULL && json_get(message, "id") == NULL) { /* a notification */
        const char *cancelled = id_of(line, json_get(params, "requestId"));
        if (strcmp(method, "notifications/cancelled") == 0 && cancelled != NULL) {
            calls_cancel(calls, cancelled);
        }
        return;
    }
    if (method == NULL && (json_get(message, "result") != NULL || json_get(message, "error") != NULL)) {
        return; /* a response gets no answer */
    }
    const char *id = id_of(line, json_get(message, "id"));
    struct owed_reply *reply = reply_new(id, batch);
    if (method == NULL || id == NULL) {
        reply_fail(reply, ERROR_REQUEST, "expected a request with a method, and with a string or number as its id");
    } else if (accept_version(reply, json_get(params, "_meta"))) {
        serve(calls, line, reply, method, params);
    }
}

static bool is_id_text(const char *text, size_t length, struct problems *problems) {
    struct json_places places = {.arena = problems->arena, .is_stored = true};
    cJSON *value = json_parse(text, length, 0, &places, problems);
    const bool is_id = cJSON_IsString(value) || cJSON_IsNumber(value);
    cJSON_Delete(value);
    return is_id;
}

/* The id of a line that is refused, as it was written; NULL: none. With it, the client need not wait for its timeout.
 * JSON allows an escaped NUL, which our strings cannot hold, so this reads a copy with another character there. */
static const char *find_id(const char *line, size_t length, struct problems *problems) {
    char *copy = memcpy(arena_alloc(problems->arena, length + 1), line, length + 1), key[8];
    for (char *nul = copy; (nul = strstr(nul, "\\u0000")) != NULL;) {
        nul[strlen("\\u000")] = '1';
    }
    struct json_pull pull = json_pull_of(copy, length);
    const char *id = NULL;
    size_t id_length = 0;
    const bool is_object = json_pull_enter(&pull, '{');
    while (is_object && json_pull_member(&pull, key, sizeof key)) {
        json_pull_peek(&pull);
        const char *begin = pull.at;
        json_pull_skip(&pull);
        if (id == NULL && strcmp(key, "id") == 0) {
            id = begin;
            id_length = (size_t)(pull.at - begin);
        }
    }
    if (id == NULL || pull.problem != NULL || !is_id_text(id, id_length, problems)) {
        return NULL;
    }
    return arena_format(problems->arena, "%.*s", (int)id_length, line + (id - copy));
}

void protocol_receive(struct calls *calls, const char *text, size_t length) {
    struct arena arena;
    arena_init(&arena, "a message", JSON_MOST_STORED_BYTES);
    struct problems problems = {.arena = &arena};
    struct received_line line = {.text = text, .places = {.arena = &arena, .is_stored = true}};
    cJSON *message = json_parse(text, length, problems_add_file(&problems, "message", false), &line.places, &problems);
    if (message == NULL) {
        const char *refusal = arena_format(&arena, "expected a line of JSON; column %u: %s", problems.items[0].column,
                                           problems.items[0].message);
        reply_fail(reply_new(find_id(text, length, &problems), NULL), ERROR_PARSE, refusal);
    } else if (cJSON_IsArray(message) && message->child != NULL) { /* version 2025-03-26 requires batches */
        struct batch *batch = batch_new();
        for (const cJSON *each = message->child; each != NULL; each = each->next) {
            receive(calls, &line, each, batch);
        }
        batch_release(batch);
    } else {
        receive(calls, &line, message, NULL);
    }
    cJSON_Delete(message);
    arena_free_all(&arena);
}
