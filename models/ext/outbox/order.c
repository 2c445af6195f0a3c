/* The service writes an order to its database and announces it with an event: in two writes, one after the other, or in
 * one transaction with the outbox. */
#include "models/ext/outbox/outbox.h"

#include <assert.h>

enum step { NUMBER, WRITE, SEND };

/* All events of an order share a stopwatch. */
static uint64_t stopwatch_of(uint64_t key, int64_t value, sim_time at) {
    return probe_hash(probe_hash(probe_hash(0, key), (uint64_t)value), (uint64_t)at);
}

sim_time outbox_age(const struct node *node, int64_t event) {
    sim_time at;
    const struct operation_part content = outbox_content(node, event, &at);
    return node_read_stopwatch(node, stopwatch_of(content.key, content.value, at));
}

int64_t outbox_event(struct node *node, const struct request *order, int64_t id) {
    node_start_stopwatch(node, stopwatch_of(order->key, order->value, order->clock), order);
    const struct operation_part parts[] = {
        {.kind = OP_ORDER, .key = order->key, .value = order->value, .expected = id},
        {.kind = OP_REQUEST, .value = order->clock},
    };
    return node_parts_add(node, parts, 2);
}

struct operation_part outbox_content(const struct node *node, int64_t event, sim_time *at) {
    uint32_t count;
    const struct operation_part *parts = node_parts(node, event, &count);
    *at = count > 1 ? parts[1].value : 0;
    return count > 1 ? parts[0] : (struct operation_part){.kind = OP_ORDER};
}

struct request outbox_message(int64_t event) {
    return (struct request){.kind = OP_SEND, .key = OUTBOX_TOPIC, .value = event, .value_bytes = 64};
}

static bool has_outbox(const struct node *node) {
    return outbox_params(node)->publish >= OUTBOX_POLLED;
}

/* The order's row is unique: a second attempt finds it. */
static struct request insertion(struct node *node, const struct request *order, int64_t id) {
    struct request question = {.key = order->key, .value_bytes = order->value_bytes};
    if (!has_outbox(node)) {
        question.kind = OP_CAS;
        question.value = order->value;
        return question;
    }
    const struct operation_part parts[] = {
        {.kind = OP_CAS, .key = order->key, .value = order->value},
        {.kind = OP_APPEND, .key = OUTBOX_LIST + node_index(node), .value = outbox_event(node, order, id)},
    };
    question.kind = OP_TRANSACTION;
    question.value = node_parts_add(node, parts, 2);
    question.value_bytes *= 2;
    return question;
}

static void go(struct node *node, struct outbox_order *order, enum step step, int64_t id) {
    struct request question = {.kind = OP_INCREMENT, .key = OUTBOX_IDS + node_index(node), .value = 1};
    assert(step != SEND || !has_outbox(node)); /* with an outbox, only relays send events */
    order->step = step;
    if (step != NUMBER) {
        question = step == WRITE ? insertion(node, &order->request, id)
                                 : outbox_message(outbox_event(node, &order->request, 0));
    }
    question.deadline = outbox_deadline(node);
    node_rpc(node, step == SEND ? OUTBOX_EVENTS : OUTBOX_ORDERS, &question, order->id);
}

void outbox_begin(struct node *node, struct outbox *outbox, const struct request *request) {
    const struct outbox_params *params = outbox_params(node);
    if (request->value <= 0) { /* a shipment cannot be cancelled */
        node_reply(node, request, (struct reply){.status = REPLY_FAIL, .hint = NODE_NONE});
        return;
    }
    struct outbox_order *order = node_table_add(node, &outbox->orders, OUTBOX_TAGS + outbox->last_id++, sizeof *order);
    order->request = *request;
    /* A row gets its number when it is inserted, and becomes visible when its transaction commits. */
    bool is_numbered = has_outbox(node) && params->bug == OUTBOX_BUG_O02;
    go(node, order, params->publish == OUTBOX_EVENT_FIRST ? SEND : is_numbered ? NUMBER : WRITE, 0);
}

void outbox_on_order(struct node *node, struct outbox *outbox, struct outbox_order *order, const struct reply *reply) {
    bool sends_first = outbox_params(node)->publish == OUTBOX_EVENT_FIRST;
    bool is_new = order->step != WRITE || reply->value != 0;
    if (reply->status == REPLY_OK && order->step == NUMBER) {
        go(node, order, WRITE, reply->value);
    } else if (reply->status == REPLY_OK && !has_outbox(node) && is_new &&
               order->step == (sends_first ? SEND : WRITE)) {
        go(node, order, sends_first ? WRITE : SEND, 0);
    } else {
        enum reply_status status = reply->status == REPLY_OK ? REPLY_OK : REPLY_UNKNOWN;
        node_reply(node, &order->request, (struct reply){.status = status, .value = 1, .hint = NODE_NONE});
        node_table_remove(node, &outbox->orders, order);
    }
}
