#include "tests/check/random_messages.h"

#include "sim/base/draw.h"
#include "tests/check/ended.h"

#include <string.h>

#define MS SIM_MILLISECOND
enum { TOPICS = 2, GROUPS = 2, SENDERS = 2, STEPS = 30 };

static uint32_t sent_count[ENDED_SYSTEMS];

/* No two operations complete at the same time. */
static sim_time time_of(struct draw *draw, sim_time invoked) {
    return invoked + draw_between(draw, 0, 3) * 100 * MS + (ended.history.count + 1) * MS;
}

/* Returns 0 three times in four, otherwise 1. */
static uint32_t draw_second(struct draw *draw) {
    return draw_below(draw, 4) == 0;
}

static void send_some(struct draw *draw, uint32_t system, sim_time now) {
    uint32_t client = system * ENDED_CLIENTS + draw_second(draw);
    enum outcome outcome = draw_below(draw, 5) > 1 ? OUTCOME_OK : draw_below(draw, 2) ? OUTCOME_INFO : OUTCOME_FAIL;
    sim_time completed = outcome == OUTCOME_INFO && draw_below(draw, 2) ? SIM_NEVER : time_of(draw, now);
    uint64_t parts = draw_below(draw, 3) == 0 ? 1 + draw_below(draw, 3) : 0;
    if (parts > 0) {
        ended_add(client, OP_TRANSACTION, outcome, now, completed);
    }
    for (uint64_t i = 0; i < (parts > 0 ? parts : 1); i++) {
        struct operation *sent = ended_add(client, OP_SEND, outcome, now, completed);
        sent->key = 1 + draw_second(draw);
        sent->expected = 7 + draw_second(draw);
        sent->value = ++sent_count[system];
        sent->result = draw_between(draw, 0, 3); /* a single place, not one for each part */
    }
}

/* Draws the messages that a consumer got, and where they were stored. */
static int64_t draw_places(struct draw *draw, uint64_t topic) {
    struct operation_part parts[3];
    uint32_t count = (uint32_t)draw_below(draw, 4);
    int64_t place = draw_between(draw, 0, 2); /* 0: the system does not report places */
    for (uint32_t i = 0; i < count; i++) {
        bool is_moved = draw_below(draw, 20) == 0;
        parts[i] = (struct operation_part){
            .kind = OP_SEND, .key = topic, .value = 10 + place + i + is_moved, .expected = place == 0 ? 0 : place + i};
    }
    return count > 0 ? cluster_parts_add(ended.cluster, parts, count) : 0;
}

/* Draws a message, usually one that the consumer's group has not seen. Returns 0 if there is none. */
static int64_t draw_message(struct draw *draw, uint32_t system, const struct operation *consumer) {
    int64_t message = 0;
    if (draw_below(draw, 20) == 0) {
        return draw_between(draw, 1, sent_count[system] + 1);
    }
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *other = &ended.history.operations[i];
        if (other->workload != system || other->key != consumer->key) {
            continue;
        }
        if (other->kind == OP_SEND && other->outcome != OUTCOME_FAIL && draw_below(draw, 2) == 0) {
            message = other->value;
        } else if (other->kind == OP_HANDLE && other->outcome == OUTCOME_OK && other->value == message &&
                   draw_below(draw, 8) > 0) {
            message = 0;
        }
    }
    return message;
}

/* Each consumer has one topic and group, and polls first. */
static void consume(struct draw *draw, uint32_t system, sim_time now, struct operation *consumers) {
    uint32_t which = SENDERS + (uint32_t)draw_below(draw, ENDED_CLIENTS - SENDERS);
    struct operation *consumer = &consumers[which];
    int64_t message = consumer->kind == OP_RECEIVE ? draw_message(draw, system, consumer) : 0;
    uint64_t luck = draw_below(draw, 8);
    enum outcome outcome = luck < 5 ? OUTCOME_OK : luck < 7 ? OUTCOME_INFO : OUTCOME_FAIL;
    sim_time completed = outcome == OUTCOME_INFO && draw_below(draw, 2) ? SIM_NEVER : time_of(draw, now);
    if (consumer->kind != OP_RECEIVE) {
        consumer->kind = OP_RECEIVE;
        consumer->key = 1 + draw_second(draw);
        consumer->expected = 1 + draw_second(draw);
    }
    struct operation *done =
        ended_add(system * ENDED_CLIENTS + which, message > 0 ? OP_HANDLE : OP_RECEIVE, outcome, now, completed);
    done->key = consumer->key;
    done->expected = consumer->expected;
    done->value = message;
    done->result = message > 0 ? 0 : draw_places(draw, consumer->key);
}

void random_messages(uint64_t round) {
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 5), round);
    struct operation consumers[ENDED_SYSTEMS][ENDED_CLIENTS] = {0};
    ended_clear();
    memset(sent_count, 0, sizeof sent_count);
    for (uint64_t step = draw_below(&draw, STEPS); step > 0; step--) {
        sim_time now = (sim_time)(STEPS - step) * 100 * MS;
        uint32_t system = (round + draw_second(&draw)) % ENDED_SYSTEMS;
        if (draw_below(&draw, 5) < 2) {
            send_some(&draw, system, now);
        } else {
            consume(&draw, system, now, consumers[system]);
        }
    }
    for (uint32_t i = 0; i < 3; i++) {
        uint64_t node = draw_below(&draw, (uint64_t)ENDED_SYSTEMS * ENDED_NODES);
        uint64_t topic = 1 + draw_below(&draw, TOPICS), group = 1 + draw_below(&draw, GROUPS);
        ended.messages[node][topic][group] |= draw_u64(&draw);
    }
    ended_judge();
}
