/* spacelike mcp: a Model Context Protocol server on standard input and output, for assistants. Each line is a message
 * of JSON-RPC 2.0. Source: modelcontextprotocol.io, specification 2025-06-18. */
#include "sim/command/mcp/tools.h"

#include "sim/command/base/command.h"

#include <stdlib.h>
#include <string.h>

static const char version[] = "2025-06-18";

enum { ERROR_PARSE = -32700, ERROR_REQUEST = -32600, ERROR_METHOD = -32601, ERROR_PARAMS = -32602 };

/* ---- Answers ---- */

/* Takes ownership of `result`. */
static void respond(const cJSON *id, const char *kind, cJSON *result) {
    cJSON *message = cJSON_CreateObject();
    cJSON_AddStringToObject(message, "jsonrpc", "2.0");
    cJSON_AddItemToObject(message, "id", id != NULL ? cJSON_Duplicate(id, true) : cJSON_CreateNull());
    cJSON_AddItemToObject(message, kind, result);
    char *line = cJSON_PrintUnformatted(message);
    printf("%s\n", line);
    fflush(stdout);
    cJSON_free(line);
    cJSON_Delete(message);
}

static void fail(const cJSON *id, int code, const char *text) {
    cJSON *error = cJSON_CreateObject();
    cJSON_AddNumberToObject(error, "code", code);
    cJSON_AddStringToObject(error, "message", text);
    respond(id, "error", error);
}

/* ---- Methods ---- */

static void initialize(const cJSON *id, const cJSON *params) {
    const char *asked = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(params, "protocolVersion"));
    cJSON *result = cJSON_CreateObject();
    /* The tools have been the same since the protocol's first version. */
    cJSON_AddStringToObject(result, "protocolVersion", asked != NULL && strcmp(asked, version) < 0 ? asked : version);
    cJSON_AddObjectToObject(cJSON_AddObjectToObject(result, "capabilities"), "tools");
    cJSON *server = cJSON_AddObjectToObject(result, "serverInfo");
    cJSON_AddStringToObject(server, "name", "spacelike");
    cJSON_AddStringToObject(server, "version", SPACELIKE_VERSION);
    cJSON_AddStringToObject(result, "instructions",
                            "Spacelike simulates distributed systems and checks their guarantees. To judge a design: "
                            "begin with the example tool, write a scenario with the design's numbers, validate it, run "
                            "it, and hunt for failures. State which "
                            "values were assumed, and quote the command that repeats a result.");
    respond(id, "result", result);
}

static void call_tool(const cJSON *id, const cJSON *params) {
    const char *name = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(params, "name"));
    struct text answer = {0};
    if (name == NULL) {
        fail(id, ERROR_PARAMS, "expected params with the name of a tool");
        return;
    }
    bool is_good = tools_call(name, cJSON_GetObjectItemCaseSensitive(params, "arguments"), &answer);
    cJSON *result = cJSON_CreateObject(), *content = cJSON_AddArrayToObject(result, "content");
    cJSON *part = cJSON_CreateObject();
    cJSON_AddStringToObject(part, "type", "text");
    cJSON_AddStringToObject(part, "text", answer.bytes != NULL ? answer.bytes : "");
    cJSON_AddItemToArray(content, part);
    cJSON_AddBoolToObject(result, "isError", !is_good);
    respond(id, "result", result);
    text_free(&answer);
}

static void list_tools(const cJSON *id) {
    cJSON *result = cJSON_CreateObject();
    cJSON_AddItemToObject(result, "tools", tools_list());
    respond(id, "result", result);
}

static void handle(const cJSON *message) {
    const char *method = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(message, "method"));
    const cJSON *id = cJSON_GetObjectItemCaseSensitive(message, "id");
    const cJSON *params = cJSON_GetObjectItemCaseSensitive(message, "params");
    if (method == NULL) {
        fail(id, ERROR_REQUEST, "expected a request with a method");
    } else if (id == NULL) {
        return; /* a notification */
    } else if (strcmp(method, "initialize") == 0) {
        initialize(id, params);
    } else if (strcmp(method, "ping") == 0) {
        respond(id, "result", cJSON_CreateObject());
    } else if (strcmp(method, "tools/list") == 0) {
        list_tools(id);
    } else if (strcmp(method, "tools/call") == 0) {
        call_tool(id, params);
    } else {
        fail(id, ERROR_METHOD, "this server supports only these methods: initialize, ping, tools/list and tools/call");
    }
}

static enum exit_status run_mcp(const struct invocation *unused) {
    (void)unused;
    char *line = NULL;
    size_t room = 0;
    ssize_t length;
    while ((length = getline(&line, &room, stdin)) > 0) {
        if (strspn(line, " \t\r\n") == (size_t)length) {
            continue;
        }
        cJSON *message = cJSON_ParseWithLength(line, (size_t)length);
        if (message != NULL) {
            handle(message);
        } else {
            fail(NULL, ERROR_PARSE, "expected a line of JSON");
        }
        cJSON_Delete(message);
    }
    free(line);
    return EXIT_HELD;
}

const struct command command_mcp = {
    .name = "mcp",
    .group = COMMANDS_OTHERS,
    .arguments = "",
    .summary = "let an assistant simulate designs (Model Context Protocol)",
    .about = "A server for assistants that speak the Model Context Protocol over standard\n"
             "input and output. It offers these tools: models, explain, example, validate,\n"
             "run, compare, hunt, why and check_history. Each reply lists the values that were\n"
             "assumed, and ends with the command that repeats the result. Scenarios that the\n"
             "assistant writes go to the folder spacelike-scenarios.\n"
             "\n"
             "Most assistants are configured with a name and a command:\n"
             "  {\"mcpServers\": {\"spacelike\": {\"command\": \"spacelike\", \"args\": [\"mcp\"]}}}\n",
    .run = run_mcp,
};
