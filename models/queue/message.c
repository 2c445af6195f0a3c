/* A message's place in its queue: ready, delayed, in flight, or behind an earlier one with the same order key. */
#include "models/queue/queue.h"

#include <assert.h>

struct mq_message *mq_message(const struct mq_node *mq, uint64_t id) {
    return node_table_find(&mq->broker.tables[MQ_MESSAGES], id);
}

/* ---- Order ---- */

/* If messages stay in order, only the first of them is in a list of the queue. The others wait until it is finished. So
 * no later message is delivered while an earlier one is in flight (as in groups of SQS FIFO queues). */
static struct mq_order *order_of(const struct mq_node *mq, const struct mq_message *message) {
    return node_table_find(&mq->broker.tables[MQ_ORDERS], probe_hash(message->queue, message->order));
}

static bool is_ordered(const struct node *node, const struct mq_node *mq, const struct mq_message *message) {
    return mq_params(node)->ordered && message->order != 0 && !mq_is_retaining(mq, mq_queue(mq, message->queue));
}

static bool waits_for_another(struct node *node, struct mq_node *mq, struct mq_message *message) {
    struct mq_order *order = order_of(mq, message);
    if (order == NULL) {
        node_table_add(node, &mq->broker.tables[MQ_ORDERS], probe_hash(message->queue, message->order), sizeof *order);
        return false;
    }
    message->place = MQ_BEHIND;
    mq_queue(mq, message->queue)->behind++;
    mq_list_push(&mq->broker.tables[MQ_MESSAGES], &order->behind, &message->link);
    return true;
}

static void let_next_go(struct node *node, struct mq_node *mq, const struct mq_message *done) {
    struct mq_order *order = order_of(mq, done);
    if (order->behind.first == 0) {
        node_table_remove(node, &mq->broker.tables[MQ_ORDERS], order);
        return;
    }
    struct mq_message *next = mq_message(mq, order->behind.first);
    /* SQS FIFO queues: the messages of a group go out one at a time, in the order in which they were sent. */
    assert(next->place == MQ_BEHIND && next->order == done->order);
    assert(next->link.id > done->link.id);
    mq_take_out(mq, next);
    mq_make_ready(node, mq, next);
}

/* ---- Adding and removing messages ---- */

static struct mq_list *list_of(const struct mq_node *mq, const struct mq_message *message) {
    struct mq_queue *queue = mq_queue(mq, message->queue);
    switch ((enum mq_place)message->place) {
    case MQ_READY:
        return &queue->ready[message->is_urgent];
    case MQ_DELAYED:
        return &queue->delayed;
    case MQ_UNDER_WAY:
        return &queue->under_way;
    case MQ_BEHIND:
        break;
    }
    return &order_of(mq, message)->behind;
}

void mq_take_out(struct mq_node *mq, struct mq_message *message) {
    mq_list_remove(&mq->broker.tables[MQ_MESSAGES], list_of(mq, message), &message->link);
    if (message->place == MQ_BEHIND) {
        assert(mq_queue(mq, message->queue)->behind > 0);
        mq_queue(mq, message->queue)->behind--;
    }
}

void mq_make_ready(struct node *node, struct mq_node *mq, struct mq_message *message) {
    message->place = message->due > mq->broker.time ? MQ_DELAYED : MQ_READY;
    mq_list_insert(&mq->broker.tables[MQ_MESSAGES], list_of(mq, message), &message->link);
    if (message->place == MQ_DELAYED) {
        mq_note_due(node, mq, message->due);
    }
}

static uint64_t kept_name(const struct mq_message *message) {
    return probe_hash(message->home, (uint64_t)message->value);
}

void mq_put(struct node *node, struct mq_node *mq, uint64_t queue, const struct mq_message *given) {
    uint64_t id = ++mq->broker.last_id;
    struct mq_message *message = node_table_add(node, &mq->broker.tables[MQ_MESSAGES], id, sizeof *message);
    assert(message->queue == 0); /* no id is used twice, also after a snapshot */
    *message = *given;
    message->link = (struct mq_link){.id = id};
    message->queue = queue;
    message->home = given->home != 0 ? given->home : queue;
    struct mq_count *kept =
        node_table_add(node, &mq->broker.tables[MQ_KEPT], kept_name(message), sizeof(struct mq_count));
    kept->count++;
    if (!is_ordered(node, mq, message) || !waits_for_another(node, mq, message)) {
        mq_make_ready(node, mq, message);
    }
}

void mq_forget(struct node *node, struct mq_node *mq, uint64_t id) {
    struct mq_message *message = mq_message(mq, id);
    struct mq_count *kept = node_table_find(&mq->broker.tables[MQ_KEPT], kept_name(message));
    if (--kept->count == 0) {
        node_table_remove(node, &mq->broker.tables[MQ_KEPT], kept);
    }
    mq_take_out(mq, message);
    if (message->place == MQ_UNDER_WAY) {
        mq_release_holder(node, mq, message);
    }
    if (message->place != MQ_BEHIND && is_ordered(node, mq, message)) {
        let_next_go(node, mq, message);
    }
    node_table_remove(node, &mq->broker.tables[MQ_MESSAGES], message);
}
