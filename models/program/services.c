/* Maelstrom's services. Programs call them like nodes, and systems of the scenario implement them. */
#include "models/program/program.h"

#include "sim/process/commands.h"

#include <inttypes.h>
#include <string.h>

const char *const service_names[SERVICE_COUNT] = {"lin-kv", "seq-kv", "lww-kv", "lin-tso"};

/* A cas of a key that may be missing takes up to three requests. */
enum cas_step {
    CAS_COMPARE, /* writes if the key has the expected value */
    CAS_CREATE,  /* creates the key if it is missing */
    CAS_EXPLAIN  /* the cas failed: checks whether the key is missing */
};

enum { ERROR_NOT_SUPPORTED = 10, ERROR_UNAVAILABLE = 11, ERROR_NO_KEY = 20, ERROR_PRECONDITION = 22 };

/* ---- Requests ---- */

static uint64_t key_of(const cJSON *body) {
    return (uint64_t)value_of_json(cJSON_GetObjectItemCaseSensitive(body, "key"));
}

static void call_service(struct program_state *state, struct service_call *call) {
    node_rpc(state->node, call->use, &call->request, call->tag);
}

static void answer(struct program_state *state, const struct service_call *call, const struct text *body) {
    struct text line = {0};
    text_add(&line, "{\"src\":\"%s\",\"dest\":\"n%zu\",\"body\":{%s,\"in_reply_to\":%s}}", service_names[call->use],
             node_index(state->node), body->bytes, word_text(call->id));
    program_give(state, line.bytes, line.length);
    text_free(&line);
}

static void answer_error(struct program_state *state, const struct service_call *call, int code, const char *text) {
    struct text body = {0};
    text_add(&body, "\"type\":\"error\",\"code\":%d,\"text\":\"%s\"", code, text);
    answer(state, call, &body);
    text_free(&body);
}

static bool read_request(const cJSON *body, uint32_t service, struct service_call *call) {
    const char *type = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(body, "type"));
    struct request *request = &call->request;
    request->key = service == SERVICE_LIN_TSO ? 1 : key_of(body);
    if (type == NULL) {
        return false;
    }
    if (service == SERVICE_LIN_TSO) {
        request->kind = OP_INCREMENT;
        request->value = 1;
        return strcmp(type, "ts") == 0;
    }
    if (strcmp(type, "read") == 0) {
        request->kind = OP_READ;
        return true;
    }
    if (strcmp(type, "write") == 0) {
        request->kind = OP_WRITE;
        request->value = value_of_json(cJSON_GetObjectItemCaseSensitive(body, "value"));
        return true;
    }
    request->kind = OP_CAS;
    request->expected = value_of_json(cJSON_GetObjectItemCaseSensitive(body, "from"));
    request->value = value_of_json(cJSON_GetObjectItemCaseSensitive(body, "to"));
    call->may_create = cJSON_IsTrue(cJSON_GetObjectItemCaseSensitive(body, "create_if_not_exists"));
    return strcmp(type, "cas") == 0;
}

void services_request(struct program_state *state, uint32_t service, const cJSON *body) {
    struct service_call *call = node_table_add(state->node, &state->calls, ++state->last_tag, sizeof *call);
    call->use = service;
    call->id = value_of_json(cJSON_GetObjectItemCaseSensitive(body, "msg_id"));
    struct service_call copy = *call;
    if (node_use_info(state->node, service).nodes == 0) {
        node_table_remove(state->node, &state->calls, call);
        program_warn(state, "calls a service that the scenario does not name under \"uses\"");
        answer_error(state, &copy, ERROR_NOT_SUPPORTED, "the scenario has no system for this service");
    } else if (!read_request(body, service, call)) {
        node_table_remove(state->node, &state->calls, call);
        answer_error(state, &copy, ERROR_NOT_SUPPORTED, "the service does not know this type of message");
    } else {
        call_service(state, call);
    }
}

/* ---- Replies ---- */

/* Adds the body of the reply. Returns false if another request is needed first. */
static bool end_cas(struct program_state *state, struct service_call *call, const struct reply *reply,
                    struct text *body) {
    if (call->step == CAS_EXPLAIN) {
        bool is_missing = !reply_has_value(reply);
        text_add(body, "\"type\":\"error\",\"code\":%d,\"text\":\"%s\"", is_missing ? ERROR_NO_KEY : ERROR_PRECONDITION,
                 is_missing ? "the key does not exist" : "the key has another value");
        return true;
    }
    if (reply->value != 0) {
        text_add(body, "\"type\":\"cas_ok\"");
        return true;
    }
    if (call->step == CAS_COMPARE && call->may_create) {
        call->step = CAS_CREATE;
        call->request.expected = 0;
    } else {
        call->step = CAS_EXPLAIN;
        call->request = (struct request){.kind = OP_READ, .key = call->request.key};
    }
    call_service(state, call);
    return false;
}

static bool add_result(struct program_state *state, struct service_call *call, const struct reply *reply,
                       struct text *body) {
    if (call->use == SERVICE_LIN_TSO) {
        text_add(body, "\"type\":\"ts_ok\",\"ts\":%" PRId64, reply->value);
    } else if (call->request.kind == OP_CAS || call->step == CAS_EXPLAIN) {
        return end_cas(state, call, reply, body);
    } else if (call->request.kind == OP_WRITE) {
        text_add(body, "\"type\":\"write_ok\"");
    } else if (!reply_has_value(reply)) {
        text_add(body, "\"type\":\"error\",\"code\":%d,\"text\":\"the key does not exist\"", ERROR_NO_KEY);
    } else {
        text_add(body, "\"type\":\"read_ok\",\"value\":");
        add_json_of_value(body, reply->value);
    }
    return true;
}

void services_reply(struct program_state *state, const struct reply *reply) {
    struct service_call *call = node_table_find(&state->calls, reply->call);
    struct text body = {0};
    /* A request whose outcome is unknown gets no reply: the program has timeouts of its own. */
    bool is_over = reply->status != REPLY_OK || add_result(state, call, reply, &body);
    if (!is_over) {
        return;
    }
    struct service_call copy = *call;
    node_table_remove(state->node, &state->calls, call);
    if (reply->status == REPLY_OK) {
        answer(state, &copy, &body);
    } else if (reply->status == REPLY_FAIL) {
        answer_error(state, &copy, ERROR_UNAVAILABLE, "the service cannot be reached");
    }
    text_free(&body);
}
