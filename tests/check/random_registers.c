#include "tests/check/random_registers.h"

#include "sim/judge/result.h"
#include "tests/check/stored.h"

#include <string.h>

enum { MOST_KEYS = 4, MOST_CLIENTS = 100 };
enum { READS = 1 << OP_READ, WRITES = 1 << OP_WRITE, SWAPS = 1 << OP_CAS };
enum { INCREMENTS = 1 << OP_INCREMENT, APPENDS = 1 << OP_APPEND };
#define TICK (50 * SIM_MILLISECOND)

struct copy {
    int64_t values[MOST_KEYS];
};

static struct store {
    struct copy log[REGISTERS_MOST + 1]; /* the state after each operation */
    struct client_state {
        struct copy own;
        uint32_t seen, sequence; /* the client's position in the log, and its number of operations so far */
        sim_time busy_until;
    } clients[MOST_CLIENTS];
} store;
static struct operation operations[REGISTERS_MOST];
static struct history history = {.operations = operations};

struct register_shape random_register_shape(struct draw *draw, uint32_t count) {
    static const uint32_t kinds[] = {READS | WRITES,
                                     READS | WRITES,
                                     READS | WRITES,
                                     READS | WRITES | SWAPS,
                                     READS | WRITES | SWAPS,
                                     WRITES | SWAPS,
                                     READS | INCREMENTS,
                                     READS | APPENDS,
                                     READS | WRITES | INCREMENTS,
                                     READS | WRITES | SWAPS | INCREMENTS | APPENDS};
    static const uint32_t info_percents[] = {0, 5, 15, 40};
    struct register_shape shape = {.operations = count};
    shape.keys = one_in(draw, 3) ? 1 : 1 + number_below(draw, MOST_KEYS);
    shape.clients = 2 + number_below(draw, 4);
    shape.store = (enum register_store)number_below(draw, STORE_COUNT);
    shape.kinds = ONE_OF(draw, kinds);
    shape.values = one_in(draw, 2) ? 0 : 2 + number_below(draw, 6);
    shape.overlap = number_below(draw, 5);
    shape.info_percent = ONE_OF(draw, info_percents);
    shape.fail_percent = number_below(draw, 8);
    shape.damages = number_below(draw, 3);
    shape.initial = one_in(draw, 4) ? draw_between(draw, -1, 3) : 0;
    shape.takes_turns = !one_in(draw, 3);
    shape.has_others = one_in(draw, 4);
    shape.has_long_values = one_in(draw, 4);
    return shape;
}

static uint32_t draw_client(struct draw *draw, const struct register_shape *shape, sim_time instant) {
    uint32_t client = number_below(draw, shape->clients);
    while (shape->takes_turns && store.clients[client].busy_until > instant && client + 1 < MOST_CLIENTS) {
        client++;
    }
    return client;
}

static uint8_t draw_kind(struct draw *draw, uint32_t kinds) {
    uint32_t kind;
    do {
        kind = number_below(draw, OP_REQUEST);
    } while ((kinds >> kind & 1) == 0);
    return (uint8_t)kind;
}

static int64_t draw_value(struct draw *draw, const struct register_shape *shape, const struct operation *operation) {
    if (operation->kind == OP_INCREMENT) {
        return shape->values == 0 ? draw_between(draw, 1, 2) : draw_between(draw, -1, 3);
    }
    if (shape->values > 0) {
        return number_below(draw, shape->values);
    }
    if (shape->has_long_values) {
        return one_in(draw, 10) ? 0 : (operation->process + 1) * INT64_C(1000000000) + operation->sequence;
    }
    return (history.count + 1) * 37 % 1511; /* in no order */
}

/* The copy on which the client's operation works. */
static struct copy *find_copy(struct draw *draw, const struct register_shape *shape,
                              const struct operation *operation) {
    struct client_state *client = &store.clients[operation->process];
    uint32_t now = history.count + 1;
    if (shape->store == STORE_GOSSIPING) {
        const struct copy *other = &store.clients[number_below(draw, shape->clients)].own;
        if (one_in(draw, 2)) {
            client->own.values[operation->key] = other->values[operation->key];
        } else if (one_in(draw, 4)) {
            client->own = *other;
        }
        return &client->own;
    }
    store.log[now] = store.log[now - 1];
    bool lags = shape->store == STORE_LAGGING && operation->kind == OP_READ;
    client->seen = lags ? client->seen + number_below(draw, now - client->seen) : now;
    return &store.log[client->seen];
}

static int64_t apply(const struct operation *operation, int64_t *value) {
    if (operation->kind == OP_CAS && *value != operation->expected) {
        return 0;
    }
    *value = operation->kind == OP_READ        ? *value
             : operation->kind == OP_INCREMENT ? (int64_t)((uint64_t)*value + (uint64_t)operation->value)
             : operation->kind == OP_APPEND    ? operation_append(*value, operation->value)
                                               : operation->value;
    return operation->kind == OP_CAS ? 1 : operation->kind == OP_WRITE ? 0 : *value;
}

static struct operation draw_operation(struct draw *draw, const struct register_shape *shape) {
    sim_time instant = (history.count + shape->overlap) * TICK;
    struct operation operation = {.process = draw_client(draw, shape, instant)};
    struct client_state *client = &store.clients[operation.process];
    operation.sequence = ++client->sequence;
    operation.invoked = instant - number_below(draw, shape->overlap + 1) * TICK;
    operation.completed = instant + number_below(draw, shape->overlap + 2) * TICK;
    if (shape->takes_turns && operation.invoked < client->busy_until && client->busy_until <= instant) {
        operation.invoked = client->busy_until;
    }
    client->busy_until = operation.completed;
    operation.key = number_below(draw, shape->keys);
    operation.kind = draw_kind(draw, shape->kinds);
    operation.value = operation.kind == OP_READ ? 0 : draw_value(draw, shape, &operation);

    int64_t *value = &find_copy(draw, shape, &operation)->values[operation.key];
    operation.expected =
        one_in(draw, 2) || history.count == 0 ? *value : operations[number_below(draw, history.count)].value;
    if (shape->store == STORE_SINGLE && history.count > 3 && one_in(draw, 3)) { /* a value that was just replaced */
        operation.expected = store.log[history.count - number_below(draw, 4)].values[operation.key];
    }
    uint32_t luck = number_below(draw, 100);
    if (shape->has_others && one_in(draw, 6)) {
        operation.workload = one_in(draw, 2);
        operation.kind = operation.workload == 1 ? operation.kind : OP_REQUEST;
        operation.outcome = luck < 30 ? OUTCOME_INFO : OUTCOME_OK;
    } else if (luck < shape->fail_percent) {
        operation.outcome = OUTCOME_FAIL;
    } else if (luck < shape->fail_percent + shape->info_percent) {
        operation.outcome = OUTCOME_INFO;
        operation.completed = one_in(draw, 2) ? SIM_NEVER : operation.completed;
        operation.is_expiry = operation.kind == OP_CAS && operation.value == 0 && one_in(draw, 2);
        if (!one_in(draw, 3)) {
            apply(&operation, value);
        }
    } else {
        operation.result = apply(&operation, value);
    }
    return operation;
}

/* Gives an operation the value of a nearby operation. */
static void damage(struct draw *draw) {
    uint32_t at = number_below(draw, history.count);
    struct operation *operation = &operations[at];
    const struct operation *other = &operations[(at + history.count * 8 + 2 - number_below(draw, 8)) % history.count];
    if (operation->outcome != OUTCOME_OK || operation->kind == OP_WRITE) {
        return;
    }
    if (operation->kind == OP_CAS) {
        operation->result = operation->result == 0;
    } else if (other->key == operation->key || one_in(draw, 4)) {
        operation->result = other->kind == OP_WRITE || other->kind == OP_CAS ? other->value : other->result;
    }
}

struct history *random_registers(struct draw *draw, const struct register_shape *shape) {
    for (uint32_t key = 0; key < MOST_KEYS; key++) {
        store.log[0].values[key] = shape->initial;
    }
    for (uint32_t client = 0; client < MOST_CLIENTS; client++) {
        store.clients[client] = (struct client_state){.own = store.log[0]};
    }
    for (history.count = 0; history.count < shape->operations; history.count++) {
        struct operation operation = draw_operation(draw, shape);
        uint32_t at = history.count;
        while (at > 0 && operations[at - 1].invoked > operation.invoked) {
            at--;
        }
        memmove(&operations[at + 1], &operations[at], (history.count - at) * sizeof *operations);
        operations[at] = operation;
    }
    for (uint32_t i = 0; i < shape->damages && history.count > 0; i++) {
        damage(draw);
    }
    for (uint32_t i = 0; i < history.count; i++) { /* key names differ from key numbers, and are not sorted */
        operations[i].key = operations[i].key * 5 % 8;
    }
    return &history;
}
