/* Pools of connections. A step keeps its connection for all attempts of its calls. Inside a `hold` or a transaction,
 * it uses that step's connection; only a transaction inside another one needs a second. */
#include "models/ext/service/internal.h"

#include "sim/ext/services/design/nesting.h"

#include <assert.h>

static bool is_held(const struct server *server, const struct frame *frame) {
    for (const struct frame *outer = frame; outer != NULL; outer = outer->parent) {
        if (outer->has_connection && outer->step->use == frame->step->use) {
            return outer == frame || frame->step->kind != STEP_TRANSACTION ||
                   design_transaction_of(server->design, frame->step) == NULL;
        }
    }
    return false;
}

static void note_wait(struct server *server, struct frame *frame) {
    uint32_t system = (uint32_t)(server->service->system - server->design->systems);
    sim_time waited = journal_now(server->journal) - frame->asked_at;
    frame->record.pool_wait += waited;
    journal_add_sample(server->journal, SAMPLE_POOL_WAIT, journal_pool(system, frame->step->use), waited);
}

static void hand_over(struct server *server, struct frame *frame) {
    assert(!frame->has_connection);
    note_wait(server, frame);
    frame->has_connection = true;
    frame->connected(server, frame);
}

static void refuse(struct server *server, struct frame *frame) {
    note_wait(server, frame);
    frame->record.got_no_connection = true;
    frame_fail(server, frame);
}

static void give_up(struct server *server, struct frame *frame) {
    struct frame_queue *queue = &server->pools[frame->step->use].waiting;
    struct frame *before = NULL;
    for (struct frame *at = queue->first; at != frame; at = at->next) {
        before = at;
    }
    *(before != NULL ? &before->next : &queue->first) = frame->next;
    queue->last = queue->last == frame ? before : queue->last;
    refuse(server, frame);
}

void pool_connect(struct server *server, struct frame *frame, frame_action *connected) {
    const struct service_pool *config = &server->service->pools[frame->step->use];
    struct connections *pool = &server->pools[frame->step->use];
    if (frame->step->table != DESIGN_NONE && conversation_of(frame) != NULL) {
        conversation_take_turn(server, frame, connected);
        return;
    }
    if (config->size == 0 || is_held(server, frame)) {
        connected(server, frame);
        return;
    }
    frame->connected = connected;
    frame->asked_at = journal_now(server->journal);
    if (pool->used < config->size) {
        assert(pool->waiting.first == NULL); /* no connection is idle while a step waits */
        pool->used++;
        hand_over(server, frame);
        return;
    }
    sim_time deadline = call_deadline(server, frame);
    sim_time left = deadline != 0 ? deadline - node_monotonic(server->node) : SIM_NEVER;
    sim_time patience = config->wait < left ? config->wait : left;
    if (patience <= 0) {
        refuse(server, frame);
        return;
    }
    frames_push(&pool->waiting, frame);
    if (patience != SIM_NEVER) {
        frame_sleep(server, frame, patience, give_up);
    }
}

void pool_disconnect(struct server *server, struct frame *frame) {
    if (frame->has_turn) {
        conversation_end_turn(server, frame);
    }
    if (!frame->has_connection) {
        return;
    }
    struct connections *pool = &server->pools[frame->step->use];
    assert(pool->used > 0);
    struct frame *next = frames_pop(&pool->waiting);
    frame->has_connection = false;
    if (next == NULL) {
        pool->used--;
    } else {
        frame_stop_waiting(server, next);
        hand_over(server, next);
    }
}
