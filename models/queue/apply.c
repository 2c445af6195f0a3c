/* Applies the log's entries in order, in the same way on each copy. */
#include "models/queue/queue.h"

#include <assert.h>

uint64_t mq_entry_hash(const struct mq_entry *entry) {
    const uint64_t words[] = {entry->session,
                              entry->sequence,
                              entry->settled,
                              entry->key,
                              entry->home,
                              (uint64_t)entry->time,
                              (uint64_t)entry->until,
                              (uint64_t)entry->value,
                              (uint64_t)entry->expected,
                              (uint64_t)entry->value_bytes << 32 | entry->kind};
    uint64_t hash = 0;
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        hash = probe_hash(hash, words[i]);
    }
    return hash;
}

/* ---- Deduplicating operations ---- */

bool mq_recall(const struct mq_node *mq, const struct mq_entry *entry, struct reply *reply) {
    struct request operation = {.session = entry->session, .sequence = entry->sequence};
    return stored_state_recall(&mq->broker.clients, &operation, reply);
}

void mq_remember(struct node *node, struct mq_node *mq, uint64_t session, uint64_t sequence, int64_t result) {
    if (sequence == 0) {
        return;
    }
    struct client_session *client =
        node_table_add(node, &mq->broker.clients.sessions, session, sizeof(struct client_session));
    if (sequence > client->settled) {
        session_keep(node, client, sequence, result);
    }
}

/* ---- A new leader ---- */

/* Consumers that were waiting at the former leader have to poll again. */
static void begin(struct node *node, struct mq_node *mq) {
    const struct node_table *queues = &mq->broker.tables[MQ_QUEUES];
    for (uint32_t i = 0; i < queues->count; i++) {
        const struct mq_queue *queue = &((const struct mq_queue *)queues->entries)[i];
        while (queue->polls.first != 0) {
            mq_drop_poll(node, mq, queue->id, queue->polls.first);
        }
    }
    mq_drop_volatile(node, mq);
    mq_tick(node, mq);
}

/* ---- Applying entries ---- */

static void apply(struct node *node, struct mq_node *mq, uint64_t index, const struct mq_entry *entry) {
    mq->broker.time = entry->time > mq->broker.time ? entry->time : mq->broker.time;
    switch ((enum mq_kind)entry->kind) {
    case MQ_SEND:
        mq_note_entered(node, mq, entry->key);
        mq_publish(node, mq, index, entry);
        break;
    case MQ_RECEIVE:
        mq_receive(node, mq, index, entry);
        break;
    case MQ_ACKNOWLEDGE:
        mq_acknowledge(node, mq, index, entry);
        break;
    case MQ_TICK:
        mq_tick(node, mq);
        break;
    case MQ_CLOSED:
        mq_dismiss(node, mq, entry->session);
        break;
    case MQ_BEGIN:
        begin(node, mq);
        break;
    }
    struct client_session *client = node_table_find(&mq->broker.clients.sessions, entry->session);
    if (client != NULL && entry->sequence != 0) {
        session_settle(client, entry->settled);
    }
}

void mq_apply(struct node *node, struct mq_node *mq) {
    assert(mq->committed <= mq_last(mq)); /* Raft figure 2: min(leaderCommit, index of last new entry) */
    while (mq->applied < mq->committed) {
        uint64_t index = ++mq->applied;
        struct mq_entry entry = *mq_entry_at(mq, index);
        uint64_t hash = mq_entry_hash(&entry);
        mq->chain = probe_hash(probe_hash(mq->chain, entry.term), hash);
        if (!mq->is_alone) {
            node_probe(node, PROBE_APPLY, index, 0, hash);
        }
        apply(node, mq, index, &entry);
        mq_take_snapshot(node, mq);
    }
    if (mq->sender_count > 0) {
        node_arm(node, MQ_TIMER_ROOM, 0);
    }
}
