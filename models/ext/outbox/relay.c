/* The relay reads the outbox, periodically or when the database reports a change, and sends the new rows. If it crashes
 * before it has recorded its progress, it sends some events twice. */
#include "models/ext/outbox/outbox.h"

#include <assert.h>

void outbox_ask_database(struct node *node, struct request question, uint64_t tag) {
    question.deadline = outbox_deadline(node);
    node_rpc(node, OUTBOX_ORDERS, &question, tag);
}

static void read_outbox(struct node *node, const struct outbox *outbox) {
    bool is_told = outbox_params(node)->publish == OUTBOX_CAPTURED;
    outbox_ask_database(node,
                        (struct request){.kind = OP_READ,
                                         .key = OUTBOX_LIST + node_index(node),
                                         .version = is_told ? outbox->version : 0},
                        OUTBOX_TAG_LIST);
}

/* With O01, a message gets its id when it is sent, and not when it is written. */
static void send(struct node *node, int64_t event, uint64_t tag) {
    if (outbox_params(node)->bug == OUTBOX_BUG_O01) {
        sim_time at;
        struct operation_part content = outbox_content(node, event, &at);
        struct request order = {.key = content.key, .value = content.value, .clock = at};
        event = outbox_event(node, &order, node_draw(node, OUTBOX_STREAM_IDS, 1, INT64_MAX));
    }
    struct request message = outbox_message(event);
    message.deadline = outbox_deadline(node);
    outbox_measure(node, OUTBOX_METRIC_SENT, 1);
    node_rpc(node, OUTBOX_EVENTS, &message, tag);
}

void outbox_send(struct node *node, struct outbox *outbox) {
    outbox_batch_go(node, &outbox->sending, send, OUTBOX_TAG_SEND);
}

bool outbox_is_poll_over(const struct node *node, const struct outbox *outbox) {
    const struct outbox_params *params = outbox_params(node);
    return params->publish == OUTBOX_POLLED && params->batches_per_poll > 0 &&
           outbox->batches >= params->batches_per_poll;
}

void outbox_pause(struct node *node, struct outbox *outbox) {
    outbox->batches = 0;
    node_arm_periodic(node, OUTBOX_TIMER_RELAY, outbox_params(node)->interval);
}

/* ---- A relay that has its own rows ---- */

static void publish_new_events(struct node *node, struct outbox *outbox) {
    assert(outbox->knows_sent); /* otherwise it would begin with the first row again */
    const struct outbox_rows rows = {.after = outbox->sent};
    outbox->sent = outbox_fill(node, &outbox->sending, outbox->list, rows, &outbox->greatest);
    if (outbox->sending.count > 0) {
        outbox_send(node, outbox);
    } else if (outbox_params(node)->publish == OUTBOX_CAPTURED) {
        read_outbox(node, outbox);
    } else {
        outbox_pause(node, outbox);
    }
}

static void note_sent(struct node *node, const struct outbox *outbox) {
    assert(outbox_batch_is_done(&outbox->sending)); /* progress is recorded after the queue has the events */
    outbox_ask_database(
        node, (struct request){.kind = OP_WRITE, .key = OUTBOX_SENT + node_index(node), .value = outbox->sent},
        OUTBOX_TAG_NOTED);
}

static void go_on(struct node *node, struct outbox *outbox) {
    if (!outbox->knows_sent) {
        outbox_ask_database(node, (struct request){.kind = OP_READ, .key = OUTBOX_SENT + node_index(node)},
                            OUTBOX_TAG_SENT);
    } else {
        read_outbox(node, outbox);
    }
}

static void on_database(struct node *node, struct outbox *outbox, const struct reply *reply) {
    bool is_noted =
        reply->call == OUTBOX_TAG_NOTED; /* if that write failed, some events are sent again after a crash */
    if (is_noted && !outbox_is_poll_over(node, outbox)) {
        publish_new_events(node, outbox);
    } else if (is_noted || reply->status != REPLY_OK) {
        outbox_pause(node, outbox);
    } else if (reply->call == OUTBOX_TAG_SENT) {
        sim_time at;
        outbox->knows_sent = true;
        outbox->sent = reply->value;
        outbox->greatest = outbox_content(node, reply->value, &at).expected;
        read_outbox(node, outbox);
    } else {
        outbox->list = reply->value;
        outbox->version = reply->version;
        publish_new_events(node, outbox);
    }
}

/* ---- Any relay ---- */

static bool is_shared(const struct node *node) {
    return outbox_params(node)->relays != OUTBOX_PARTITIONED;
}

void outbox_relay(struct node *node, struct outbox *outbox) {
    if (outbox_params(node)->publish < OUTBOX_POLLED) {
        return;
    }
    if (!outbox_batch_is_done(&outbox->sending)) {
        outbox_send(node, outbox);
    } else if (is_shared(node)) {
        outbox_look_for_rows(node);
    } else {
        go_on(node, outbox);
    }
}

void outbox_on_relay(struct node *node, struct outbox *outbox, const struct reply *reply) {
    if (reply->call < OUTBOX_TAG_SEND) {
        (is_shared(node) ? outbox_on_rows : on_database)(node, outbox, reply);
        return;
    }
    if (!outbox_batch_answered(&outbox->sending, reply->call - OUTBOX_TAG_SEND, reply->status == REPLY_OK)) {
        return;
    }
    if (!outbox_batch_is_done(&outbox->sending)) {
        outbox_pause(node, outbox);
        return;
    }
    outbox->batches++;
    if (is_shared(node)) {
        outbox_on_batch(node, outbox);
    } else {
        note_sent(node, outbox);
    }
}
