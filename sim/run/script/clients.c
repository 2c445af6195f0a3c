#include "sim/run/script/clients.h"

#include "sim/base/number_map.h"
#include "sim/load/scripted.h"

#include <assert.h>

struct scripted_request {
    struct request request;
    uint32_t client; /* from 0 */
    struct operation *operation;
};

struct scripted_session {
    uint64_t sequence, token; /* the greatest ones */
    /* The last messages that the client has received, as parts; and the topic and the group that it asked for. */
    int64_t messages;
    uint64_t topic;
    int64_t group;
};

struct script_clients {
    struct run *run;
    struct scripted_session *sessions; /* by client */
    struct scripted_request *requests;
    uint32_t request_count, request_capacity;
    struct number_map latest; /* by name_of_request: the number of the last such request, from 1 */
    uint64_t calls;
    int64_t last_post; /* the system's number for it, which `retract` needs */
};

/* Both count from 1, and 0 stands for any. */
static uint64_t name_of_request(uint64_t client, uint64_t sequence) {
    return client << 32 | sequence;
}

/* ---- Replies ---- */

/* A node may soon delete the parts that it has sent. */
static int64_t copy_parts(struct cluster *cluster, int64_t number) {
    struct operation_part copy[PARTS_MOST];
    uint32_t count = 0;
    const struct operation_part *parts = cluster_parts(cluster, number, &count);
    for (uint32_t i = 0; i < count; i++) {
        copy[i] = parts[i];
    }
    return count > 0 ? cluster_parts_add(cluster, copy, count) : 0;
}

static void take_scripted_reply(void *context, node_id client, const struct reply *reply) {
    struct script_clients *clients = context;
    const uint64_t number = reply->call >> 32;
    (void)client;
    if (number == 0 || number > clients->request_count) {
        return;
    }
    const struct scripted_request *it = &clients->requests[number - 1];
    struct scripted_session *session = &clients->sessions[it->client];
    if (!load_end_scripted(clients->run->load, it->operation, reply)) {
        return;
    }
    session->token = reply->token > session->token ? reply->token : session->token;
    if (it->request.kind == OP_POST) {
        clients->last_post = reply->value;
    } else if (it->request.kind == OP_RECEIVE && reply->value != 0) {
        session->messages = it->operation->result = copy_parts(clients->run->cluster, reply->value);
        session->topic = it->request.key;
        session->group = it->request.expected;
    }
}

static void keep_scripted_operations(void *context, struct snapshot *snapshot) {
    const struct script_clients *clients = context;
    for (uint32_t i = 0; i < clients->request_count; i++) {
        struct operation *operation = clients->requests[i].operation;
        snapshot_keep(snapshot, operation, load_scripted_bytes(clients->run->load, operation));
    }
}

struct script_clients *script_clients_new(struct run *run) {
    struct arena *arena = world_state(run->world);
    const struct scenario *scenario = run->scenario;
    struct script_clients *clients = arena_alloc(arena, sizeof *clients);
    clients->run = run;
    clients->sessions =
        arena_alloc(arena, (scenario->endpoint_count - scenario->node_count) * sizeof *clients->sessions);
    cluster_on_reply(run->cluster, take_scripted_reply, clients);
    world_on_save(run->world, keep_scripted_operations, clients);
    return clients;
}

/* ---- Parts ---- */

/* The messages that the step acknowledges: all that its client has received last, or the nth of them. */
static const struct operation_part *received_parts(const struct script_clients *clients, const struct script_step *step,
                                                   uint32_t *count) {
    const struct operation_part *parts =
        cluster_parts(clients->run->cluster, clients->sessions[script_client_of(step)].messages, count);
    const uint64_t nth = script_option_or(step, SCRIPT_NTH, 0);
    if (nth == 0) {
        return parts;
    }
    *count = nth <= *count;
    return *count > 0 ? &parts[nth - 1] : NULL;
}

static uint32_t count_acknowledgements(const struct script_step *step) {
    uint32_t count = step->operation == OP_ACKNOWLEDGE;
    for (uint32_t i = 0; i < step->part_count; i++) {
        count += step->parts[i].kind == OP_ACKNOWLEDGE;
    }
    return count;
}

/* Each change writes a value of its own, as those of a workload do. Returns the number of the parts. */
static int64_t add_scripted_parts(const struct script_clients *clients, const struct script_step *step,
                                  uint32_t sequence) {
    struct operation_part parts[PARTS_MOST];
    const int64_t first_value =
        load_scripted_value(clients->run->load, script_client_of(step), OP_WRITE, sequence) * 100;
    uint32_t count = 0, received_count = 0;
    const struct operation_part *received = received_parts(clients, step, &received_count);
    for (; step->operation == OP_ACKNOWLEDGE && count < received_count; count++) {
        parts[count] = received[count];
    }
    for (uint32_t i = 0; i < step->part_count; i++) {
        const struct operation_part *it = &step->parts[i];
        for (uint32_t k = 0; it->kind == OP_ACKNOWLEDGE && k < received_count; k++) {
            parts[count] = received[k];
            parts[count++].kind = OP_ACKNOWLEDGE;
        }
        if (it->kind != OP_ACKNOWLEDGE) {
            const bool is_change = operation_kinds[it->kind].value == VALUE_IS_NEW;
            parts[count++] = (struct operation_part){it->kind, it->key, is_change ? first_value + i : 0, it->expected};
        }
    }
    assert(count > 0 && count <= PARTS_MOST);
    return cluster_parts_add(clients->run->cluster, parts, count);
}

/* ---- Requests ---- */

static struct request request_of_step(const struct script_clients *clients, const struct script_step *step) {
    const struct run *run = clients->run;
    const uint32_t client = script_client_of(step);
    const struct scripted_session *session = &clients->sessions[client];
    struct request request = {.kind = step->operation,
                              .session = load_session_of(run->load, client),
                              .sequence = script_option_or(step, SCRIPT_SEQUENCE, session->sequence + 1),
                              .token = session->token,
                              .endpoint = step->endpoint};
    if (step->operation == OP_TRANSACTION || step->operation == OP_ACKNOWLEDGE) {
        request.value = add_scripted_parts(clients, step, (uint32_t)request.sequence);
    } else {
        request.value = load_scripted_value(run->load, client, step->operation, (uint32_t)request.sequence);
    }
    if (count_acknowledgements(step) > 0) {
        request.key = session->topic;
        request.expected = step->operation == OP_ACKNOWLEDGE ? session->group : 0;
    } else if (step->operation == OP_TRANSACTION) {
        request.key = step->parts[0].key;
    } else if (step->operation == OP_RETRACT) {
        request.expected = clients->last_post;
    }
    request.clock = (sim_time)script_option_or(step, SCRIPT_CLOCK, (uint64_t)world_now(run->world));
    request.key = script_option_or(step, SCRIPT_KEY, request.key);
    request.value = (int64_t)script_option_or(step, SCRIPT_VALUE, (uint64_t)request.value);
    request.expected = (int64_t)script_option_or(step, SCRIPT_EXPECTED, (uint64_t)request.expected);
    request.value_bytes = (uint32_t)script_option_or(step, SCRIPT_BYTES, 0);
    return request;
}

static struct scripted_request *begin_scripted(struct script_clients *clients, const struct script_step *step) {
    struct arena *arena = world_state(clients->run->world);
    const uint32_t client = script_client_of(step);
    struct request request = request_of_step(clients, step);
    struct operation *operation = load_begin_scripted(clients->run->load, client, &request);
    struct scripted_session *session = &clients->sessions[client];
    session->sequence = request.sequence > session->sequence ? request.sequence : session->sequence;
    clients->requests = arena_array_reserve(arena, clients->requests, clients->request_count,
                                            &clients->request_capacity, sizeof *clients->requests);
    clients->requests[clients->request_count++] = (struct scripted_request){request, client, operation};
    const uint64_t names[] = {name_of_request(client + 1, request.sequence), name_of_request(client + 1, 0),
                              name_of_request(0, request.sequence), name_of_request(0, 0)};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        *number_map_add(&clients->latest, arena, names[i]) = clients->request_count;
    }
    return &clients->requests[clients->request_count - 1];
}

/* The number of the last request with the step's client and sequence, as far as it gives them; 0: there is none. */
static uint32_t find_scripted(const struct script_clients *clients, const struct script_step *step) {
    const uint64_t client = script_option_or(step, SCRIPT_CLIENT, step->kind == SCRIPT_RETRY ? 0 : 1);
    return number_map_find(&clients->latest, name_of_request(client, script_option_or(step, SCRIPT_SEQUENCE, 0)));
}

const char *script_clients_obstacle(const struct script_clients *clients, const struct script_step *step) {
    if (step->kind == SCRIPT_RETRY) {
        return find_scripted(clients, step) == 0 ? "no such request was sent" : NULL;
    }
    /* A store would take a second operation with the same numbers for a retry, and a checker would not. */
    if (script_has(step, SCRIPT_SEQUENCE) && find_scripted(clients, step) != 0) {
        return "the client has used that sequence; retry sends a request again";
    }
    const uint32_t acknowledgements = count_acknowledgements(step);
    uint32_t received = 0;
    received_parts(clients, step, &received);
    if (acknowledgements > 0 && received == 0) {
        return "the client has received no such message";
    }
    const bool fits = acknowledgements == 0 || step->part_count + acknowledgements * (received - 1) <= PARTS_MOST;
    return fits ? NULL : "with the received messages, the transaction has too many parts";
}

void script_clients_send(struct script_clients *clients, const struct script_step *step) {
    struct run *run = clients->run;
    struct scripted_request *it;
    if (step->kind == SCRIPT_RETRY) {
        it = &clients->requests[find_scripted(clients, step) - 1];
        load_retry_scripted(run->load, it->operation);
    } else {
        it = begin_scripted(clients, step);
    }
    it->request.call = (uint64_t)(it - clients->requests + 1) << 32 | ++clients->calls;
    it->request.attempt++;
    cluster_request(run->cluster, run->scenario->node_count + it->client, step->node, &it->request);
}
