/* Client requests: any node redirects them to the one that has the queue. Every operation goes through the log. */
#include "models/queue/queue.h"

#include <assert.h>

node_id mq_home(const struct node *node, uint64_t key) {
    return node_peer(node, probe_hash(0, key) % node_count(node));
}

static struct mq_entry entry_of(const struct node *node, const struct mq_node *mq, const struct request *request) {
    struct mq_entry entry = {.session = request->session,
                             .sequence = request->sequence,
                             .settled = request->settled,
                             .key = request->key,
                             .value = request->value,
                             .expected = request->expected,
                             .value_bytes = request->value_bytes};
    if (request->kind == OP_SEND) {
        entry.kind = MQ_SEND;
    } else if (request->kind == OP_ACKNOWLEDGE) {
        uint32_t count;
        node_parts(node, request->value, &count);
        entry.kind = MQ_ACKNOWLEDGE;
        entry.value_bytes = count * MQ_PART_BYTES;
    } else {
        /* A tenth of the time is reserved for the reply, and for any waiting at this node. */
        sim_time most = mq_params(node)->poll, left = request->deadline - node_monotonic(node);
        sim_time wait = request->deadline != 0 && left / 10 * 9 < most ? left / 10 * 9 : most;
        entry.kind = MQ_RECEIVE;
        entry.until = mq_time(node, mq) + wait;
    }
    return entry;
}

void mq_on_request(struct node *node, struct mq_node *mq, const struct request *request) {
    node_id home = mq->is_alone ? mq_home(node, request->key) : mq->leader;
    if (home != node_self(node) || mq->role != MQ_LEADER) {
        node_reply(node, request, (struct reply){.status = REPLY_REDIRECT, .hint = home});
        return;
    }
    if (mq->waiters.count + mq->sender_count >= MQ_MOST_WAITING) {
        node_reply(node, request, (struct reply){.status = REPLY_FAIL, .hint = NODE_NONE});
    } else if (request->kind == OP_SEND && mq_must_wait(node, mq, request->key)) {
        mq_press_back(node, mq, request);
    } else {
        mq_take_in(node, mq, request);
    }
}

void mq_take_in(struct node *node, struct mq_node *mq, const struct request *request) {
    assert(request->kind != OP_SEND || !mq_must_wait(node, mq, request->key));
    struct mq_entry entry = entry_of(node, mq, request);
    if (request->kind == OP_SEND && mq_params(node)->confirm == MQ_CONFIRM_RECEIVED) {
        node_reply(node, request, (struct reply){.status = REPLY_OK, .hint = NODE_NONE});
    } else {
        struct mq_waiter *waiter = node_table_add(node, &mq->waiters, mq_last(mq) + 1, sizeof *waiter);
        waiter->request = *request;
    }
    if (request->kind == OP_SEND) {
        mq_note_entering(node, mq, request->key);
    }
    if (request->kind == OP_RECEIVE) {
        mq_note_consumer(node, mq, request);
    }
    mq_propose(node, mq, &entry);
}

/* Without mirrors, an entry is applied before it is on disk. A client that hears that its operation is done must be
 * able to rely on it, so that reply waits for the disk. A delivery need not wait, because it may be repeated anyway. */
void mq_answer(struct node *node, struct mq_node *mq, uint64_t index, struct reply reply) {
    struct mq_waiter *waiter = node_table_find(&mq->waiters, index);
    if (waiter == NULL) {
        return;
    }
    bool may_come_again = waiter->request.kind == OP_RECEIVE && mq_params(node)->delivery == MQ_AT_LEAST_ONCE;
    bool is_promise = mq->is_alone && !may_come_again;
    disk_ticket ticket = is_promise ? durable_log_ticket(&mq->log, mq->applied) : 0;
    assert(mq->role == MQ_LEADER && index <= mq->committed);
    /* RabbitMQ, publisher confirms: without mirrors, a confirmation waits for the entry that was just written. */
    assert(!mq->is_alone || waiter->request.kind == OP_RECEIVE || ticket == node_disk_last(node));
    node_reply_after(node, ticket, &waiter->request, reply);
    node_table_remove(node, &mq->waiters, waiter);
}

void mq_forget_client(struct node *node, struct mq_node *mq, uint64_t index) {
    struct mq_waiter *waiter = node_table_find(&mq->waiters, index);
    if (waiter != NULL) {
        node_table_remove(node, &mq->waiters, waiter);
    }
}

/* A waiting consumer can poll another node. For all other operations, the next leader knows the outcome. */
void mq_release_clients(struct node *node, struct mq_node *mq) {
    for (uint32_t i = 0; i < mq->waiters.count; i++) {
        const struct request *request = &((const struct mq_waiter *)mq->waiters.entries)[i].request;
        enum reply_status status = request->kind == OP_RECEIVE ? REPLY_REDIRECT : REPLY_UNKNOWN;
        node_reply(node, request, (struct reply){.status = status, .hint = mq->leader});
    }
    node_table_clear(node, &mq->waiters);
    mq_release_senders(node, mq);
}
