/* The receiver of an event ships the order, and records that in its own database. A queue delivers some events twice,
 * so the inbox records which events have already arrived. */
#include "models/ext/outbox/outbox.h"

#include <assert.h>
#include <string.h>

#define PAUSE (100 * SIM_MILLISECOND) /* wait after a failure */

static void ship(struct node *node, int64_t event, uint64_t tag) {
    sim_time at;
    struct operation_part content = outbox_content(node, event, &at);
    struct request question = {.kind = OP_INCREMENT,
                               .key = OUTBOX_SHIPMENTS + content.key,
                               .value = content.value,
                               .value_bytes = 64,
                               .deadline = outbox_deadline(node)};
    if (outbox_params(node)->inbox) {
        const struct operation_part parts[] = {
            {.kind = OP_CAS, .key = OUTBOX_INBOX + (uint64_t)event, .value = 1},
            {.kind = OP_INCREMENT, .key = question.key, .value = question.value},
        };
        question.kind = OP_TRANSACTION;
        question.value = node_parts_add(node, parts, 2);
    }
    node_rpc(node, OUTBOX_SHIPPED, &question, tag);
}

static void acknowledge(struct node *node, const struct outbox *outbox) {
    struct request question = {
        .kind = OP_ACKNOWLEDGE, .key = OUTBOX_TOPIC, .value = outbox->received, .deadline = outbox_deadline(node)};
    node_rpc(node, OUTBOX_EVENTS, &question, OUTBOX_TAG_DONE);
}

/* Ships what was received, and then acknowledges it. */
void outbox_receive(struct node *node, struct outbox *outbox) {
    if (outbox->received != 0) {
        if (outbox_batch_is_done(&outbox->shipping)) {
            acknowledge(node, outbox);
        } else {
            outbox_batch_go(node, &outbox->shipping, ship, OUTBOX_TAG_SHIP);
        }
        return;
    }
    struct request question = {.kind = OP_RECEIVE,
                               .key = OUTBOX_TOPIC,
                               .value = outbox_params(node)->receive_batch,
                               .deadline = outbox_deadline(node)};
    node_rpc(node, OUTBOX_EVENTS, &question, OUTBOX_TAG_RECEIVED);
}

/* Messages that are not order events are skipped. */
static void unpack_events(struct node *node, struct outbox *outbox, int64_t received) {
    assert(outbox->received == 0); /* one batch at a time */
    uint32_t count;
    const struct operation_part *parts = node_parts(node, received, &count);
    memset(&outbox->shipping, 0, sizeof outbox->shipping);
    for (uint32_t i = 0; i < count; i++) {
        sim_time at;
        if (outbox_content(node, parts[i].value, &at).key != 0) {
            outbox->shipping.events[outbox->shipping.count++] = parts[i].value;
        }
    }
    outbox->received = count > 0 ? received : 0;
    outbox_receive(node, outbox);
}

/* An event that is already in the inbox changes nothing. */
static void measure(struct node *node, int64_t event, bool is_new) {
    outbox_measure(node, OUTBOX_METRIC_KNOWN, !is_new);
    if (is_new) {
        outbox_measure(node, OUTBOX_METRIC_DELIVERY, outbox_age(node, event));
    }
}

void outbox_on_receive(struct node *node, struct outbox *outbox, const struct reply *reply) {
    bool is_done = reply->status == REPLY_OK;
    if (reply->call >= OUTBOX_TAG_SHIP) {
        uint64_t index = reply->call - OUTBOX_TAG_SHIP;
        if (is_done) {
            measure(node, outbox->shipping.events[index], reply->value != 0);
        }
        if (!outbox_batch_answered(&outbox->shipping, index, is_done)) {
            return;
        }
        if (outbox_batch_is_done(&outbox->shipping)) {
            outbox_receive(node, outbox);
        } else {
            node_arm(node, OUTBOX_TIMER_RECEIVE, PAUSE);
        }
    } else if (reply->call == OUTBOX_TAG_DONE) { /* if it failed, the queue redelivers the events */
        /* Events are acknowledged only after they are shipped. */
        assert(outbox_batch_is_done(&outbox->shipping));
        outbox->received = 0;
        outbox_receive(node, outbox);
    } else if (is_done) {
        unpack_events(node, outbox, reply->value);
    } else {
        node_arm(node, OUTBOX_TIMER_RECEIVE, PAUSE);
    }
}
