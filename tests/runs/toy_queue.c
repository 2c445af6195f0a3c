#include "tests/runs/toy_queue.h"

enum breaks { BREAKS_NOTHING, LOSES, DOUBLES, SWAPS, INVENTS, MISPLACES, TEARS, KEEPS, FORGETS, HIDES };

struct queue_params {
    int32_t breaks;
};

struct entry {
    uint64_t topic;
    int64_t message;
    sim_time given_at;
    bool is_given, is_done;
};

struct queue_state {
    struct entry *entries;
    uint32_t count, capacity, transactions;
};

static void add(struct node *node, struct queue_state *queue, uint64_t topic, int64_t message) {
    if (queue->count == queue->capacity) {
        queue->capacity = queue->capacity == 0 ? 64 : queue->capacity * 2;
        queue->entries = node_resize(node, queue->entries, queue->capacity * sizeof *queue->entries);
    }
    queue->entries[queue->count++] = (struct entry){.topic = topic, .message = message};
}

static void on_send(struct node *node, struct queue_state *queue, uint64_t topic, int64_t message, enum breaks breaks) {
    bool is_tenth = queue->count % 10 == 9;
    add(node, queue, topic, message);
    if (is_tenth && breaks == DOUBLES) {
        add(node, queue, topic, message);
    } else if (is_tenth && breaks == LOSES) {
        queue->entries[queue->count - 1].is_done = true;
    } else if (is_tenth && breaks == INVENTS) {
        add(node, queue, topic, 7);
    }
}

/* Whether a message is held back. SWAPS holds every tenth message until the second one after it is delivered; HIDES
 * holds one in a hundred forever. */
static bool is_held_back(const struct queue_state *queue, uint32_t number, enum breaks breaks) {
    if (breaks == HIDES) {
        return number % 100 == 9;
    }
    return breaks == SWAPS && number % 10 == 9 && (number + 2 >= queue->count || !queue->entries[number + 2].is_given);
}

static int64_t on_receive(struct node *node, struct queue_state *queue, const struct request *asked,
                          enum breaks breaks) {
    struct operation_part parts[PARTS_MOST];
    sim_time now = node_monotonic(node);
    uint32_t count = 0;
    for (uint32_t i = 0; i < queue->count && count < asked->value; i++) {
        struct entry *entry = &queue->entries[i];
        if (entry->topic == asked->key && !entry->is_done && !is_held_back(queue, i, breaks) &&
            (!entry->is_given || now - entry->given_at > 300 * SIM_MILLISECOND)) {
            int64_t place = breaks == MISPLACES && i > 0 && i % 10 == 0 ? i : i + 1;
            entry->is_given = true;
            entry->given_at = now;
            parts[count++] = (struct operation_part){OP_SEND, asked->key, entry->message, place};
        }
    }
    return node_parts_add(node, parts, count);
}

static void finish(struct queue_state *queue, int64_t message) {
    struct entry *entry = queue->entries;
    while (entry->message != message || !entry->is_given || entry->is_done) {
        entry++;
    }
    entry->is_done = true;
}

static void on_acknowledge(const struct node *node, struct queue_state *queue, int64_t number) {
    uint32_t count;
    const struct operation_part *parts = node_parts(node, number, &count);
    for (uint32_t i = 0; i < count; i++) {
        finish(queue, parts[i].value);
    }
}

/* If the parameter selects a transaction bug, it affects every fifth transaction. */
static enum reply_status on_transaction(struct node *node, struct queue_state *queue, int64_t number,
                                        enum breaks breaks) {
    uint32_t count;
    const struct operation_part *parts = node_parts(node, number, &count);
    bool is_fifth = ++queue->transactions % 5 == 0;
    for (uint32_t i = 0; i < count; i++) {
        if (parts[i].kind == OP_SEND && !(is_fifth && breaks == TEARS && i + 1 == count)) {
            add(node, queue, parts[i].key, parts[i].value);
        } else if (parts[i].kind == OP_ACKNOWLEDGE && !(is_fifth && breaks == FORGETS)) {
            finish(queue, parts[i].value);
        }
    }
    return is_fifth && breaks == KEEPS ? REPLY_FAIL : REPLY_OK;
}

static void request(struct node *node, void *state, const struct request *asked) {
    enum breaks breaks = (enum breaks)((const struct queue_params *)node_params(node))->breaks;
    struct reply reply = {.status = REPLY_OK, .hint = NODE_NONE};
    if (asked->kind == OP_SEND) {
        on_send(node, state, asked->key, asked->value, breaks);
    } else if (asked->kind == OP_RECEIVE) {
        reply.value = on_receive(node, state, asked, breaks);
    } else if (asked->kind == OP_TRANSACTION) {
        reply.status = on_transaction(node, state, asked->value, breaks);
    } else {
        on_acknowledge(node, state, asked->value);
    }
    node_reply(node, asked, reply);
}

static void start(struct node *node, void *state) {
    (void)node, (void)state;
}

static bool holds(const void *state, uint64_t key, uint64_t group, int64_t message) {
    const struct queue_state *queue = state;
    (void)group;
    for (uint32_t i = 0; i < queue->count; i++) {
        if (queue->entries[i].topic == key && queue->entries[i].message == message && !queue->entries[i].is_done) {
            return true;
        }
    }
    return false;
}

static const char *const breaks_names[] = {"nothing", "loses", "doubles", "swaps", "invents", "place",
                                           "tears",   "keeps", "forgets", "hides", NULL};
static const struct parameter parameters[] = {{"breaks", PARAM_CHOICE, offsetof(struct queue_params, breaks),
                                               "\"nothing\"", 0, 0, breaks_names, breaks_names, "what"},
                                              {.name = NULL}};
static const struct message_type messages[] = {{NULL, NULL}};
static const char *const no_names[] = {NULL};
static const struct claim claims[] = {{NULL, NULL, NULL}};

const struct model toy_queue_model = {
    .abi = SPACELIKE_ABI,
    .name = "toy-queue",
    .summary = "a queue that violates the guarantee it is told to violate",
    .source = "none",
    .state_bytes = sizeof(struct queue_state),
    .params_bytes = sizeof(struct queue_params),
    .parameters = parameters,
    .messages = messages,
    .timers = no_names,
    .records = no_names,
    .claims = claims,
    .operations = 1u << OP_SEND | 1u << OP_RECEIVE | 1u << OP_ACKNOWLEDGE | 1u << OP_TRANSACTION,
    .start = start,
    .request = request,
    .holds = holds,
};
