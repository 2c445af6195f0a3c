/* Translates client operations into messages of Maelstrom's workloads, and replies into results:
 *
 *   echo          echo                  read, write, cas   lin-kv
 *   id            unique-ids            transactions       txn-list-append, txn-rw-register
 *   add, sum      g-counter, pn-counter put, elements      broadcast, g-set
 *   send, receive, acknowledge          kafka */
#include "models/ext/program/program.h"

#include "sim/base/sort.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* How long a consumer waits before it asks for messages again. */
static const sim_time poll_interval = 50 * SIM_MILLISECOND;

bool client_number(const char *name, uint32_t *number) {
    char *end;
    *number = name[0] == 'c' ? (uint32_t)strtoul(name + 1, &end, 10) : 0;
    return name[0] == 'c' && name[1] != '\0' && *end == '\0';
}

/* ---- Requests ---- */

static void add_transaction(struct text *line, const struct program_state *state, int64_t number) {
    uint32_t count;
    const struct operation_part *parts = node_parts(state->node, number, &count);
    text_add(line, "\"type\":\"txn\",\"txn\":[");
    for (uint32_t i = 0; i < count; i++) {
        text_add(line, "%s", i > 0 ? "," : "");
        if (parts[i].kind == OP_READ) {
            text_add(line, "[\"r\",%" PRIu64 ",null]", parts[i].key);
        } else {
            text_add(line, "[\"%s\",%" PRIu64 ",%" PRId64 "]", parts[i].kind == OP_APPEND ? "append" : "w",
                     parts[i].key, parts[i].value);
        }
    }
    text_add(line, "]");
}

/* A new consumer first asks for the committed offset. */
static void add_receive(struct text *line, const struct open_request *open) {
    if (open->ask == ASK_COMMITTED) {
        text_add(line, "\"type\":\"list_committed_offsets\",\"keys\":[\"%" PRIu64 "\"]", open->request.key);
    } else {
        text_add(line, "\"type\":\"poll\",\"offsets\":{\"%" PRIu64 "\":%" PRId64 "}", open->request.key, open->offset);
    }
}

/* A message's id is its offset plus 1. */
static void add_acknowledge(struct text *line, const struct program_state *state, const struct request *request) {
    uint32_t count;
    const struct operation_part *parts = node_parts(state->node, request->value, &count);
    int64_t last = 0;
    for (uint32_t i = 0; i < count; i++) {
        last = parts[i].expected > last ? parts[i].expected : last;
    }
    text_add(line, "\"type\":\"commit_offsets\",\"offsets\":{\"%" PRIu64 "\":%" PRId64 "}", request->key, last - 1);
}

static void add_body(struct text *line, const struct program_state *state, const struct open_request *open) {
    const struct request *request = &open->request;
    bool is_broadcast = open->ask == ASK_BROADCAST;
    switch (request->kind) {
    case OP_ECHO:
        text_add(line, "\"type\":\"echo\",\"echo\":\"message %" PRId64 "\"", request->value);
        break;
    case OP_ID:
        text_add(line, "\"type\":\"generate\"");
        break;
    case OP_ADD:
        text_add(line, "\"type\":\"add\",\"delta\":%" PRId64, request->value);
        break;
    case OP_PUT:
        text_add(line, "\"type\":\"%s\",\"%s\":%" PRId64, is_broadcast ? "broadcast" : "add",
                 is_broadcast ? "message" : "element", request->value);
        break;
    case OP_SUM:
    case OP_ELEMENTS:
        text_add(line, "\"type\":\"read\"");
        break;
    case OP_READ:
        text_add(line, "\"type\":\"read\",\"key\":%" PRIu64, request->key);
        break;
    case OP_WRITE:
        text_add(line, "\"type\":\"write\",\"key\":%" PRIu64 ",\"value\":%" PRId64, request->key, request->value);
        break;
    case OP_CAS:
        text_add(line, "\"type\":\"cas\",\"key\":%" PRIu64 ",\"from\":%" PRId64 ",\"to\":%" PRId64, request->key,
                 request->expected, request->value);
        break;
    case OP_TRANSACTION:
        add_transaction(line, state, request->value);
        break;
    case OP_SEND:
        text_add(line, "\"type\":\"send\",\"key\":\"%" PRIu64 "\",\"msg\":%" PRId64, request->key, request->value);
        break;
    case OP_RECEIVE:
        add_receive(line, open);
        break;
    default:
        add_acknowledge(line, state, request);
        break;
    }
}

static enum program_ask ask_of(const struct program_state *state, enum operation_kind kind, int64_t offset) {
    const struct program_params *params = node_params(state->node);
    switch (kind) {
    case OP_ECHO:
        return ASK_ECHO;
    case OP_ID:
        return ASK_GENERATE;
    case OP_ADD:
        return ASK_ADD;
    case OP_PUT:
        return params->sets == SETS_BROADCAST ? ASK_BROADCAST : ASK_ADD;
    case OP_SUM:
        return ASK_SUM;
    case OP_ELEMENTS:
        return params->sets == SETS_BROADCAST ? ASK_MESSAGES : ASK_ELEMENTS;
    case OP_READ:
        return ASK_READ;
    case OP_WRITE:
        return ASK_WRITE;
    case OP_CAS:
        return ASK_CAS;
    case OP_TRANSACTION:
        return ASK_TXN;
    case OP_SEND:
        return ASK_SEND;
    case OP_RECEIVE:
        return offset < 0 ? ASK_COMMITTED : ASK_POLL;
    default:
        return ASK_COMMIT;
    }
}

/* Sends the request to the program, with a new number each time. `offset` is for consumers. */
static void ask(struct program_state *state, const struct request *request, int64_t offset) {
    uint64_t id = ++state->last_id * node_count(state->node) + node_index(state->node);
    struct open_request *open = node_table_add(state->node, &state->requests, id, sizeof *open);
    open->request = *request;
    open->ask = ask_of(state, request->kind, offset);
    open->offset = offset;
    state->has_been_asked = true;
    struct text line = {0};
    text_add(&line, "{\"src\":\"c%u\",\"dest\":\"n%zu\",\"body\":{", request->from, node_index(state->node));
    add_body(&line, state, open);
    text_add(&line, ",\"msg_id\":%" PRIu64 "}}", id);
    program_give(state, line.bytes, line.length);
    text_free(&line);
}

/* The protocol cannot express a write or a comparison with the empty value, nor an append outside a transaction. */
static bool is_inexpressible(const struct request *request) {
    return request->kind == OP_APPEND || (request->kind == OP_WRITE && request->value == 0) ||
           (request->kind == OP_CAS && (request->value == 0 || request->expected == 0));
}

void clients_request(struct program_state *state, const struct request *request) {
    if (is_inexpressible(request)) {
        node_reply(state->node, request,
                   (struct reply){.status = REPLY_FAIL, .hint = NODE_NONE, .reason = REASON_NOT_SENT});
    } else {
        ask(state, request, (int64_t)request->token - 1);
    }
}

/* ---- Replies ---- */

/* Converts an array to a list, which is sorted if it represents a set. */
static int64_t list_of(const struct program_state *state, const cJSON *array, bool is_sorted) {
    size_t count = (size_t)cJSON_GetArraySize(array), at = 0;
    int64_t *elements = node_alloc(state->node, (count + 1) * sizeof *elements), list = 0;
    const cJSON *child;
    cJSON_ArrayForEach(child, array) {
        elements[at++] = value_of_json(child);
    }
    if (is_sorted) {
        sort_integers(elements, count);
    }
    for (size_t i = 0; i < count; i++) {
        list = node_list_append(state->node, list, elements[i]);
    }
    node_free(state->node, elements);
    return list;
}

/* Many programs keep registers in a table that returns 0 for missing keys. Clients never write 0, so 0 means empty. */
static int64_t value_of_register(const cJSON *json) {
    int64_t number;
    return json_integer(json, &number) && number == 0 ? 0 : value_of_json(json);
}

static int64_t result_of_transaction(const struct program_state *state, const struct request *request,
                                     const cJSON *body) {
    uint32_t count;
    const struct operation_part *asked = node_parts(state->node, request->value, &count);
    const cJSON *done = cJSON_GetObjectItemCaseSensitive(body, "txn");
    struct operation_part parts[PARTS_MOST];
    for (uint32_t i = 0; i < count; i++) {
        const cJSON *value = cJSON_GetArrayItem(cJSON_GetArrayItem(done, (int)i), 2);
        parts[i] = asked[i];
        if (parts[i].kind == OP_READ) {
            parts[i].value = cJSON_IsArray(value) ? list_of(state, value, false) : value_of_register(value);
        }
    }
    return node_parts_add(state->node, parts, count);
}

/* Any JSON can be an id. */
static int64_t result_of_generate(const struct program_state *state, const cJSON *body) {
    struct operation_part part = {.kind = OP_ID, .value = value_of_json(cJSON_GetObjectItemCaseSensitive(body, "id"))};
    return node_parts_add(state->node, &part, 1);
}

static int64_t echo_of(const cJSON *body) {
    const char *text = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(body, "echo"));
    char *end = NULL;
    int64_t number = text != NULL && strncmp(text, "message ", 8) == 0 ? strtoll(text + 8, &end, 10) : 0;
    return end != NULL && *end == '\0' ? number : 0; /* every letter counts */
}

static int64_t result_of(const struct program_state *state, const struct open_request *open, const cJSON *body) {
    const struct request *request = &open->request;
    const cJSON *value = cJSON_GetObjectItemCaseSensitive(body, open->ask == ASK_MESSAGES ? "messages" : "value");
    int64_t number = 0;
    switch (request->kind) {
    case OP_ECHO:
        return echo_of(body);
    case OP_ID:
        return result_of_generate(state, body);
    case OP_SUM:
        json_integer(value, &number);
        return number;
    case OP_ELEMENTS:
        return list_of(state, value, true);
    case OP_READ:
        return value_of_json(value);
    case OP_CAS:
        return 1;
    case OP_TRANSACTION:
        return result_of_transaction(state, request, body);
    case OP_SEND:
        json_integer(cJSON_GetObjectItemCaseSensitive(body, "offset"), &number);
        return number + 1;
    default:
        return 0;
    }
}

/* ---- Consumers ---- */

/* A consumer carries its position in its token, which is the next offset plus 1. So a reply that the network loses
 * does not advance the position, and any node can continue from it. */

static const cJSON *of_topic(const cJSON *body, const char *field, const struct request *request) {
    char topic[24];
    snprintf(topic, sizeof topic, "%" PRIu64, request->key);
    return cJSON_GetObjectItemCaseSensitive(cJSON_GetObjectItemCaseSensitive(body, field), topic);
}

/* Puts the polled messages, if any, into the reply. Returns false if their offsets go back. */
static bool take_messages(const struct program_state *state, const struct open_request *open, const cJSON *body,
                          struct reply *reply) {
    const struct request *request = &open->request;
    const cJSON *found = of_topic(body, "msgs", request), *pair;
    struct operation_part parts[PARTS_MOST];
    uint32_t count = 0, most = request->value > 0 && request->value < PARTS_MOST ? (uint32_t)request->value : 1;
    int64_t least = request->token != 0 ? open->offset : 0; /* Maelstrom lets a new consumer begin anywhere */
    cJSON_ArrayForEach(pair, found) {
        int64_t offset;
        json_integer(pair->child, &offset);
        if (offset < least) {
            return false;
        }
        least = offset + 1;
        if (count < most) {
            parts[count++] = (struct operation_part){.kind = OP_SEND,
                                                     .key = request->key,
                                                     .value = value_of_json(pair->child->next),
                                                     .expected = offset + 1};
            reply->token = (uint64_t)offset + 2;
        }
    }
    reply->value = count > 0 ? node_parts_add(state->node, parts, count) : 0;
    return true;
}

/* Returns false if the consumer has to keep waiting. */
static bool receive(struct program_state *state, const struct open_request *open, const cJSON *body,
                    struct reply *reply) {
    struct request request = open->request;
    if (open->ask == ASK_COMMITTED) {
        /* Like Maelstrom's, the consumer polls from this very offset: programs may name the last processed message, or
         * the next one. */
        int64_t offset;
        json_integer(of_topic(body, "offsets", &request), &offset);
        ask(state, &request, offset > 0 ? offset : 0);
        return false;
    }
    if (!take_messages(state, open, body, reply)) {
        protocol_reject(state, "offsets in \"poll_ok\" that increase, from the requested one on");
        return false;
    }
    if (reply->value != 0 ||
        (request.deadline != 0 && node_monotonic(state->node) + poll_interval >= request.deadline)) {
        return true;
    }
    struct waiting_consumer *waiting = node_table_add(state->node, &state->waiting, ++state->last_tag, sizeof *waiting);
    waiting->request = request;
    waiting->offset = open->offset;
    if (!node_is_armed(state->node, PROGRAM_POLL)) {
        node_arm(state->node, PROGRAM_POLL, poll_interval);
    }
    return false;
}

void clients_poll(struct program_state *state) {
    for (uint32_t left = state->waiting.count; left > 0; left--) {
        struct waiting_consumer waiting = *(struct waiting_consumer *)state->waiting.entries;
        node_table_remove(state->node, &state->waiting, state->waiting.entries);
        ask(state, &waiting.request, waiting.offset);
    }
}

/* ---- All replies ---- */

static struct reply reply_to_error(const struct request *request, const cJSON *body) {
    int64_t code;
    json_integer(cJSON_GetObjectItemCaseSensitive(body, "code"), &code);
    if (request->kind == OP_CAS && (code == ERROR_NO_KEY || code == ERROR_PRECONDITION)) {
        return (struct reply){.status = REPLY_OK, .value = 0}; /* the comparison found a different value */
    }
    if (request->kind == OP_READ && code == ERROR_NO_KEY) {
        return (struct reply){.status = REPLY_OK, .value = 0, .is_unwritten = true};
    }
    return (struct reply){.status = protocol_is_definite(code) ? REPLY_FAIL : REPLY_UNKNOWN,
                          .hint = NODE_NONE,
                          .reason = code == ERROR_CONFLICT ? REASON_CONFLICT : REASON_UNTOLD};
}

static bool is_well_formed(struct program_state *state, const struct open_request *open, const cJSON *body) {
    uint32_t steps = 0;
    if (!protocol_accepts(state, (enum program_ask)open->ask, body)) {
        return false;
    }
    if (open->ask == ASK_TXN && node_parts(state->node, open->request.value, &steps) != NULL &&
        (uint32_t)cJSON_GetArraySize(cJSON_GetObjectItemCaseSensitive(body, "txn")) != steps) {
        protocol_reject(state, "as many operations in \"txn_ok\" as in the request");
        return false;
    }
    return true;
}

void clients_reply(struct program_state *state, uint32_t client, const cJSON *body) {
    int64_t id;
    const char *type = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(body, "type"));
    if (!json_integer(cJSON_GetObjectItemCaseSensitive(body, "in_reply_to"), &id)) {
        program_warn(
            state,
            "sends a client a message without a number in \"in_reply_to\"; expected the request's \"msg_id\" there");
        return;
    }
    if (client == 0 && state->stage != STAGE_READY) {
        startup_reply(state, id, body);
        return;
    }
    struct open_request *found = node_table_find(&state->requests, (uint64_t)id);
    if (found == NULL) {
        const bool is_own = (uint64_t)id % node_count(state->node) == node_index(state->node);
        if (client != 0 && !is_own && !state->may_repeat) {
            program_warn(state,
                         "replies to a request that another node received, so the reply is lost; expected that "
                         "the request is forwarded with its \"src\" and \"msg_id\", or that the other node replies");
        }
        return; /* otherwise it is a duplicate */
    }
    if (found->request.from != client) {
        program_warn(
            state,
            "sends a reply to another client than the one that asked; expected the request's \"src\" in \"dest\"");
        return;
    }
    struct open_request open = *found;
    struct reply reply = {.status = REPLY_OK, .hint = NODE_NONE};
    node_table_remove(state->node, &state->requests, found);
    if (type != NULL && strcmp(type, "error") == 0) {
        reply = reply_to_error(&open.request, body);
    } else if (!is_well_formed(state, &open, body)) {
        return;
    } else if (open.request.kind != OP_RECEIVE) {
        reply.value = result_of(state, &open, body);
        reply.is_unwritten = open.request.kind == OP_READ && reply.value == 0;
        const struct program_params *params = node_params(state->node);
        if (params->takes_operations && open.request.kind == OP_READ && reply.value != 0) {
            reply.value_bytes = open.request.value_bytes; /* the value passes the server's port */
        }
    } else if (!receive(state, &open, body, &reply)) {
        return;
    }
    node_reply(state->node, &open.request, reply);
}
