/* Backpressure: a sender waits until there is room for its message, in the queue or in each group of the topic.
 *
 * Only the leader knows the waiting senders: their messages are not in the log yet. */
#include "models/queue/queue.h"

/* Counts the messages for this queue or topic that are in the log but not in the queue yet. They take up room too. */
static uint64_t entering(const struct mq_node *mq, uint64_t key) {
    const struct mq_count *count = node_table_find(&mq->entering, key);
    return count != NULL ? count->count : 0;
}

void mq_note_entering(struct node *node, struct mq_node *mq, uint64_t key) {
    if (mq_params(node)->full == MQ_FULL_WAIT) {
        struct mq_count *count = node_table_add(node, &mq->entering, key, sizeof *count);
        count->count++;
    }
}

void mq_note_entered(struct node *node, struct mq_node *mq, uint64_t key) {
    struct mq_count *count = node_table_find(&mq->entering, key);
    if (count != NULL && --count->count == 0) {
        node_table_remove(node, &mq->entering, count);
    }
}

/* The messages of earlier senders that are still in the log count towards the length limit. */
bool mq_must_wait(const struct node *node, const struct mq_node *mq, uint64_t key) {
    const struct mq_params *params = mq_params(node);
    return params->full == MQ_FULL_WAIT && mq_longest(mq, key) + entering(mq, key) >= (uint64_t)params->length;
}

void mq_press_back(struct node *node, struct mq_node *mq, const struct request *request) {
    for (uint32_t i = 0; i < mq->sender_count; i++) {
        struct request *waiting = &mq->senders[i];
        if (waiting->session == request->session && waiting->sequence == request->sequence) {
            *waiting = *request;
            return;
        }
    }
    if (mq->sender_count == mq->sender_capacity) {
        mq->sender_capacity = mq->sender_capacity == 0 ? 64 : 2 * mq->sender_capacity;
        mq->senders = node_resize(node, mq->senders, mq->sender_capacity * sizeof *mq->senders);
    }
    mq->senders[mq->sender_count++] = *request;
}

/* Admits senders in the order of arrival; those that have timed out are already gone. */
void mq_let_in(struct node *node, struct mq_node *mq) {
    uint32_t count = mq->sender_count, kept = 0;
    for (uint32_t i = 0; i < count; i++) {
        struct request request = mq->senders[i];
        if (request.deadline != 0 && request.deadline <= node_monotonic(node)) {
            continue;
        }
        if (mq_must_wait(node, mq, request.key)) {
            mq->senders[kept++] = request;
        } else {
            mq_take_in(node, mq, &request);
        }
    }
    mq->sender_count = kept;
}

void mq_release_senders(struct node *node, struct mq_node *mq) {
    for (uint32_t i = 0; i < mq->sender_count; i++) {
        node_reply(node, &mq->senders[i], (struct reply){.status = REPLY_REDIRECT, .hint = mq->leader});
    }
    mq->sender_count = 0;
    node_table_clear(node, &mq->entering);
}
