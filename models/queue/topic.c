/* Queues, and the groups of subscribers of a topic.
 *
 * Consumers compete for the messages of a queue, which has no groups. A topic has a queue for each group, and its
 * messages go to all of them; so a topic is a chain of queues. The head of the chain holds the messages that the
 * topic retains for future groups. */
#include "models/queue/queue.h"

#include <assert.h>

enum { RETAINED = UINT32_MAX }; /* the group at the head of a chain */

uint64_t mq_queue_id(uint64_t key, uint64_t group) {
    return probe_hash(probe_hash(0, key), group);
}

struct mq_queue *mq_queue(const struct mq_node *mq, uint64_t id) {
    return node_table_find(&mq->broker.tables[MQ_QUEUES], id);
}

uint64_t mq_waiting(const struct mq_queue *queue) {
    return queue->ready[0].count + queue->ready[1].count + queue->delayed.count + queue->behind;
}

bool mq_is_retaining(const struct mq_node *mq, const struct mq_queue *queue) {
    return mq->has_groups && queue->group == RETAINED;
}

struct mq_queue *mq_open(struct node *node, struct mq_node *mq, uint64_t key, uint64_t group) {
    uint64_t id = mq_queue_id(key, mq->has_groups ? group : 0);
    struct mq_queue *queue = mq_queue(mq, id);
    if (queue != NULL) {
        return queue;
    }
    if (mq->has_groups && group != RETAINED) {
        mq_open(node, mq, key, RETAINED);
    }
    queue = node_table_add(node, &mq->broker.tables[MQ_QUEUES], id, sizeof *queue);
    queue->key = key;
    queue->group = mq->has_groups ? group : 0;
    queue->seen_at = mq->broker.time;
    if (mq->has_groups && group != RETAINED) {
        struct mq_queue *head = mq_queue(mq, mq_queue_id(key, RETAINED));
        queue->next = head->next;
        head->next = id;
    }
    return queue;
}

uint64_t mq_first_target(struct node *node, struct mq_node *mq, uint64_t key) {
    return mq->has_groups ? mq_open(node, mq, key, RETAINED)->next : mq_open(node, mq, key, 0)->id;
}

uint64_t mq_longest(const struct mq_node *mq, uint64_t key) {
    const struct mq_queue *queue = mq_queue(mq, mq_queue_id(key, mq->has_groups ? RETAINED : 0));
    uint64_t longest = 0;
    for (; queue != NULL; queue = queue->next != 0 ? mq_queue(mq, queue->next) : NULL) {
        uint64_t length = mq_is_retaining(mq, queue) ? 0 : mq_waiting(queue);
        longest = length > longest ? length : longest;
    }
    return longest;
}

/* ---- New groups ---- */

void mq_retain(struct node *node, struct mq_node *mq, const struct mq_message *message, uint64_t key) {
    const struct mq_params *params = mq_params(node);
    uint64_t most = (uint64_t)params->retained, id = mq_queue_id(key, RETAINED);
    if (!mq->has_groups || most == 0 || params->subscribers == MQ_VOLATILE) {
        return;
    }
    while (mq_queue(mq, id)->ready[0].count >= most) {
        mq_forget(node, mq, mq_queue(mq, id)->ready[0].first);
    }
    struct mq_message copy = *message;
    copy.due = 0;
    copy.is_urgent = false;
    mq_put(node, mq, id, &copy);
    assert(mq_queue(mq, id)->ready[0].count <= most);
}

/* A new group begins with the messages that its topic retains. */
uint64_t mq_subscribe(struct node *node, struct mq_node *mq, uint64_t key, uint64_t group) {
    uint64_t id = mq_queue_id(key, mq->has_groups ? group : 0);
    if (mq_queue(mq, id) == NULL) {
        mq_open(node, mq, key, group);
        uint64_t at = mq->has_groups ? mq_queue(mq, mq_queue_id(key, RETAINED))->ready[0].first : 0;
        while (at != 0) {
            struct mq_message message = *mq_message(mq, at);
            at = message.link.after;
            message.home = 0;
            mq_put(node, mq, id, &message);
        }
    }
    struct mq_queue *queue = mq_queue(mq, id);
    queue->seen_at = mq->broker.time;
    return id;
}

/* ---- Removing volatile groups ---- */

static void close_group(struct node *node, struct mq_node *mq, uint64_t id) {
    struct mq_queue *queue = mq_queue(mq, id);
    struct mq_list *lists[] = {&queue->ready[0], &queue->ready[1], &queue->delayed, &queue->under_way};
    for (uint32_t i = 0; i < sizeof lists / sizeof lists[0];) {
        if (lists[i]->first != 0) {
            mq_forget(node, mq, lists[i]->first);
            i = 0; /* start again, since the next message with its order key may be in any list */
        } else {
            i++;
        }
    }
    assert(mq_waiting(queue) == 0);  /* including those that were behind others */
    assert(queue->polls.count == 0); /* a group with a waiting consumer is not absent */
    struct mq_queue *before = mq_queue(mq, mq_queue_id(queue->key, RETAINED));
    while (before->next != id) {
        before = mq_queue(mq, before->next);
    }
    before->next = queue->next;
    node_table_remove(node, &mq->broker.tables[MQ_QUEUES], queue);
}

void mq_drop_absent(struct node *node, struct mq_node *mq, uint64_t key) {
    const struct mq_params *params = mq_params(node);
    uint64_t id = mq->has_groups && params->subscribers == MQ_VOLATILE ? mq_first_target(node, mq, key) : 0;
    while (id != 0) {
        const struct mq_queue *queue = mq_queue(mq, id);
        uint64_t next = queue->next;
        if (queue->polls.count == 0 && mq->broker.time - queue->seen_at > params->absence) {
            close_group(node, mq, id);
        }
        id = next;
    }
}

/* Drops volatile groups, whose connections end with the leader that served them. */
void mq_drop_volatile(struct node *node, struct mq_node *mq) {
    const struct node_table *queues = &mq->broker.tables[MQ_QUEUES];
    if (!mq->has_groups || mq_params(node)->subscribers != MQ_VOLATILE) {
        return;
    }
    for (uint32_t i = 0; i < queues->count;) {
        const struct mq_queue *queue = &((const struct mq_queue *)queues->entries)[i];
        if (mq_is_retaining(mq, queue)) {
            i++;
        } else {
            close_group(node, mq, queue->id); /* another queue takes its place in the table */
        }
    }
}

/* ---- Messages that can still be received ---- */

/* For a group that does not exist yet, checks the retained messages that it would start with. */
bool mq_holds(const void *state, uint64_t key, uint64_t group, int64_t message) {
    const struct mq_node *mq = state;
    uint64_t id = mq_queue_id(key, mq->has_groups ? group : 0);
    if (mq->has_groups && mq_queue(mq, id) == NULL) {
        id = mq_queue_id(key, RETAINED);
    }
    return node_table_find(&mq->broker.tables[MQ_KEPT], probe_hash(id, (uint64_t)message)) != NULL;
}
