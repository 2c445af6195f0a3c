/* Transactions. Some read lists and append to them. Elle finds the most anomalies with this workload (Kingsbury and
 * Alvaro, VLDB 2020), because a list shows the order of all appends before the read. Others read and write rows, and
 * scan ranges of them, so that rows may appear during a scan. Still others send messages. */
#include "sim/load/internal.h"

/* After MOST_APPENDS appends to a list, a new key replaces it, because each read returns the whole list. All rows are
 * replaced at once, after an average of MOST_WRITES writes per row. So there are always rows that do not exist yet, and
 * may appear while a transaction looks for them. */
enum { MOST_APPENDS = 32, MOST_WRITES = 2 };

/* Each workload has its own keys for lists or rows, so that it can be checked by itself: they start at one billion, two
 * billion, and so on. */
static const uint64_t keys_apart = 1000000000;

/* ---- Lists and rows ---- */

static bool is_among(uint64_t place, const uint64_t *places, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        if (places[i] == place) {
            return true;
        }
    }
    return false;
}

/* Draws a key position that differs from the `count` earlier ones. If nearly all draws hit the same few keys, it takes
 * the next free position. */
static uint64_t choose_other_place(const struct workload_config *workload, struct workload_state *state,
                                   struct draw *draw, bool is_change, const uint64_t *places, uint32_t count) {
    enum { MOST_DRAWS = 100 };
    uint64_t place = keys_choose(&state->keys, draw, is_change);
    for (uint32_t i = 0; i < MOST_DRAWS && is_among(place, places, count); i++) {
        place = keys_choose(&state->keys, draw, is_change);
    }
    while (is_among(place, places, count)) {
        place = (place + 1) % workload->keys.count;
    }
    return place;
}

static uint64_t key_at(const struct workload_config *workload, struct workload_state *state, uint64_t place,
                       bool is_change) {
    bool has_lists = workload->kind == WORKLOAD_APPEND;
    /* With the distribution "latest", each append starts a new list. So no list grows long, and `place` can exceed the
     * number of keys. */
    if (workload->has_lasting_keys || (has_lists && workload->keys.kind == KEYS_LATEST)) {
        return place;
    }
    uint32_t *changes = &state->changes[has_lists ? place : 0];
    const uint64_t usual = has_lists ? MOST_APPENDS : MOST_WRITES;
    const uint64_t most = workload->writes_per_key != 0 ? workload->writes_per_key : usual;
    uint64_t key = place + *changes / (has_lists ? most : most * workload->keys.count) * workload->keys.count;
    *changes += is_change;
    return key;
}

/* Finds the last row in the range between two keys. */
static struct operation_part look_up(uint64_t one, uint64_t other) {
    return (struct operation_part){
        .kind = OP_LOWER, .key = (one > other ? one : other) + 1, .expected = (int64_t)(one < other ? one : other) - 1};
}

void load_plan_transaction(struct load *load, struct client *client, struct draw *draw, struct plan *plan) {
    const struct workload_config *workload = load_workload_of(load, client);
    struct workload_state *state = &load->states[client->workload];
    struct operation_part parts[PARTS_MOST] = {0};
    uint64_t places[PARTS_MOST];
    uint32_t least = workload->least_parts;
    uint32_t count = least + (uint32_t)(draw_unit(draw) * (workload->parts - least + 1));
    uint32_t index = (uint32_t)(client - load->clients);
    count = count < workload->parts ? count : workload->parts;
    plan->kind = OP_TRANSACTION;
    for (uint32_t i = 0; i < count; i++) {
        enum operation_kind kind = load_choose_kind(workload, draw);
        bool is_change = kind == OP_APPEND || kind == OP_WRITE;
        uint64_t first = keys_apart * (client->workload + 1);
        places[i] = choose_other_place(workload, state, draw, is_change, places, workload->has_distinct_keys ? i : 0);
        parts[i] = (struct operation_part){.kind = kind, .key = first + key_at(workload, state, places[i], is_change)};
        if (kind == OP_LOWER) {
            uint64_t end = keys_choose(&state->keys, draw, false);
            parts[i] = look_up(parts[i].key, first + key_at(workload, state, end, false));
        } else if (is_change) { /* client 3's operation 12 writes 300000001200 first, then 300000001201 */
            parts[i].value = load_value(load, index, client->sequence + 1) * 100 + i;
            plan->appends++;
        }
    }
    plan->key = parts[0].key;
    plan->parts = cluster_parts_add(load->cluster, parts, count);
}

/* ---- Messages ---- */

int64_t load_next_message(struct load *load, struct client *client) {
    return load_value(load, (uint32_t)(client - load->clients), ++client->sequence);
}

void load_plan_messages(struct load *load, struct client *client, struct draw *draw, struct plan *plan) {
    const struct workload_config *workload = load_workload_of(load, client);
    struct operation_part parts[PARTS_MOST];
    if (workload->parts == 0) {
        plan->kind = OP_SEND;
        plan->key = workload->topic;
        plan->expected = (int64_t)load_draw_key(load, client, draw, true) + 1;
        return;
    }
    for (uint32_t i = 0; i < workload->parts; i++) {
        uint64_t key = load_draw_key(load, client, draw, true) + 1;
        parts[i] = (struct operation_part){.kind = OP_SEND,
                                           .key = workload->topic,
                                           .value = load_next_message(load, client),
                                           .expected = (int64_t)key};
    }
    *plan = (struct plan){.kind = OP_TRANSACTION,
                          .key = workload->topic,
                          .parts = cluster_parts_add(load->cluster, parts, workload->parts),
                          .appends = workload->parts};
}

void load_note_messages(struct load *load, const struct operation *transaction) {
    uint32_t count = 0;
    const struct operation_part *parts = cluster_parts(load->cluster, transaction->value, &count);
    struct operation message = *transaction;
    message.kind = OP_SEND;
    for (uint32_t i = 0; i < count; i++) {
        if (parts[i].kind == OP_SEND) {
            message.key = parts[i].key;
            message.value = parts[i].value;
            message.expected = parts[i].expected;
            history_add(&load->history, message);
        }
    }
}

uint32_t load_count_messages(const struct load *load, const struct operation *transaction) {
    uint32_t count = 0, messages = 0;
    const struct operation_part *parts = cluster_parts(load->cluster, transaction->value, &count);
    for (uint32_t i = 0; i < count; i++) {
        messages += parts[i].kind == OP_SEND;
    }
    return messages;
}

void load_end_messages(struct load *load, uint32_t transaction) {
    struct operation *ended = load_operation(load, transaction);
    uint32_t count = load_count_messages(load, ended);
    for (struct operation *message = ended + 1; count-- > 0; message++) {
        message->outcome = ended->outcome;
        message->completed = ended->completed;
        message->served_by = ended->served_by;
        message->attempts = ended->attempts;
    }
}
