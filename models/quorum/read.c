/* A read at its coordinator: it asks r replicas, and returns the newest of their versions. */
#include "models/quorum/ring_probes.h"

#include <assert.h>
#include <string.h>

/* The shortest round trip so far to a replica in the region of this node; 0: one has not replied yet, and is worth a
 * try. */
static sim_time distance_of(const struct node *node, const struct quorum *quorum,
                            const struct quorum_operation *operation, uint32_t index) {
    sim_time least = quorum->round_trips[index];
    for (uint32_t i = 0; i < operation->home_count; i++) {
        const uint32_t other = operation->targets[i];
        if (node_region(node, other) == node_region(node, index) && quorum->round_trips[other] < least) {
            least = quorum->round_trips[other];
        }
    }
    return least;
}

/* Ranks the replicas for a read. It prefers those that count towards the quorum, are not suspected, and are near. Those
 * of one region take turns. */
static uint64_t rank_of(const struct node *node, const struct quorum *quorum, const struct quorum_operation *operation,
                        uint32_t target) {
    uint32_t index = operation->targets[target];
    bool is_asked_for = quorum_would_count(operation, operation->asked, target);
    bool is_waited_for = quorum_would_count(operation, operation->answered, target);
    bool is_suspected = node_set_has(&quorum->suspected, index);
    bool is_near = node_region(node, index) == node_region(node, quorum->self);
    uint32_t turn = (target + (uint32_t)(operation->sequence % operation->home_count)) % operation->home_count;
    const uint64_t need = is_asked_for ? 0 : is_waited_for ? 1 : 2;
    const uint64_t distance =
        is_near ? index != quorum->self : 2 + (uint64_t)distance_of(node, quorum, operation, index);
    return need << 62 | (uint64_t)is_suspected << 61 | distance << 6 | turn;
}

/* `expects_value`: another replica has sent its value, or is about to. */
static bool ask_next(struct node *node, struct quorum *quorum, struct quorum_operation *operation, bool expects_value) {
    uint32_t best = operation->home_count;
    uint64_t best_rank = UINT64_MAX;
    for (uint32_t i = 0; i < operation->home_count; i++) {
        const bool may_ask = (operation->read_homes & ~operation->asked & 1u << i) != 0;
        const uint64_t rank = may_ask ? rank_of(node, quorum, operation, i) : UINT64_MAX;
        if (rank < best_rank) {
            best = i;
            best_rank = rank;
        }
    }
    if (best < operation->home_count) {
        if (quorum_params(node)->digests && operation->phase == QUORUM_READING && expects_value) {
            operation->digests_due |= 1u << best;
        }
        quorum_send_read(node, quorum, operation, best);
    }
    return best < operation->home_count;
}

void quorum_start_read(struct node *node, struct quorum *quorum, struct quorum_operation *operation,
                       enum quorum_phase phase) {
    const struct quorum_params *params = quorum_params(node);
    operation->phase = phase;
    operation->asked_at = node_monotonic(node);
    quorum_need(node, quorum, operation, QUORUM_TO_READ);
    quorum_mark_replies(node, operation);
    if (params->contact != QUORUM_CONTACT_NEEDED) {
        uint32_t homes =
            params->contact == QUORUM_CONTACT_DRAWN ? quorum_draw_homes(node, operation) : operation->read_homes;
        for (uint32_t i = 0; i < operation->home_count; i++) {
            if ((homes & 1u << i) != 0) {
                quorum_send_read(node, quorum, operation, i);
            }
        }
    } else {
        while (!quorum_is_enough(operation, operation->asked) &&
               ask_next(node, quorum, operation, operation->asked != 0)) {
        }
        if (params->speculate_after > 0) {
            quorum_wait(node, quorum, operation, QUORUM_TIMER_SPECULATE, params->speculate_after);
        }
    }
    assert((operation->asked & ~operation->read_homes) == 0); /* a new owner may not have the key yet */
    assert(operation->asked == operation->read_homes || quorum_is_enough(operation, operation->asked));
    if (quorum_is_sloppy(node, operation)) {
        quorum_ask_stand_ins(node, quorum, operation, quorum_suspects(quorum, operation));
        quorum_wait(node, quorum, operation, QUORUM_TIMER_HANDOFF, params->handoff_after);
    }
}

/* Dean and Barroso, The Tail at Scale, 2013: a second replica is asked when the first is late. */
void quorum_speculate(struct node *node, struct quorum *quorum, struct quorum_operation *operation) {
    bool is_reading = operation->phase == QUORUM_READING || operation->phase == QUORUM_QUERYING;
    if (operation->is_answered || !is_reading) {
        return;
    }
    quorum_suspect_silent(node, quorum, operation);
    if (ask_next(node, quorum, operation, operation->answered != 0)) {
        quorum_wait(node, quorum, operation, QUORUM_TIMER_SPECULATE, quorum_params(node)->speculate_after);
    }
}

/* An application sees the sibling with the latest timestamp. */
void quorum_answer_read(struct node *node, struct quorum_operation *operation) {
    assert(!operation->is_answered);
    assert(!quorum_is_write(&operation->request)); /* the query before a write is not its result */
    /* Dynamo 4.5: a read succeeds when r nodes have replied. */
    quorum_assert_sound(node, operation->phase == QUORUM_REPAIRING ||
                                  __builtin_popcount(operation->answered) >=
                                      quorum_least_replies(quorum_params(node), QUORUM_TO_READ));
    const struct quorum_version *newest = quorum_newest(operation->data);
    struct reply reply = {.status = REPLY_OK, .hint = NODE_NONE};
    if (newest != NULL) {
        reply.value = newest->value;
        reply.value_bytes = quorum_value_bytes(operation->data);
    } else {
        reply.value_bytes = quorum_initial_bytes(node, operation->request.key);
    }
    quorum_tell_reply(node, operation);
    operation->is_answered = true;
    node_reply(node, &operation->request, reply);
}

static void merge_answer(struct node *node, struct quorum *quorum, struct quorum_operation *operation,
                         const struct quorum_data *data) {
    if (data != NULL && operation->data == NULL) {
        operation->data = quorum_copy(node, data);
    } else if (data != NULL) {
        quorum_combine(node, quorum, operation->data, data);
        quorum_set_data(node, operation, quorum->scratch);
    }
    /* Dynamo 4.5: a read returns the newest version that any replica has shown. */
    assert(data == NULL || data->actors > 0 || quorum_is_set(data) ||
           !quorum_is_newer(data->versions, operation->data->versions));
}

static void count_answer(const struct node *node, struct quorum_operation *operation, uint32_t target,
                         uint64_t digest) {
    const uint32_t answers = quorum_speaks_for(operation, target) & ~operation->answered;
    operation->answered |= answers;
    quorum_mark_replies(node, operation);
    for (uint32_t left = answers | 1u << target; left != 0; left &= left - 1) {
        operation->digests[__builtin_ctz(left)] = digest;
    }
}

/* A digest of the value that the coordinator has is as good as that value (Cassandra, DigestResolver.java). */
static void compare_digests(struct node *node, struct quorum *quorum, struct quorum_operation *operation) {
    assert(operation->answered != 0); /* the first answer has a value */
    for (uint32_t left = operation->digests_held & ~operation->answered; left != 0; left &= left - 1) {
        const uint32_t target = (uint32_t)__builtin_ctz(left);
        if (operation->digests[target] == quorum_digest(operation->data)) {
            count_answer(node, operation, target, operation->digests[target]);
        } else {
            node_reached(node, "a digest differs");
            quorum_ask_replica(node, quorum, operation, target);
        }
    }
    operation->digests_held = 0;
}

void quorum_on_read_reply(struct node *node, struct quorum *quorum, const struct message *message) {
    const struct quorum_write *reply = message->body;
    quorum_learn_distance(node, quorum, message);
    struct quorum_operation *operation = quorum_operation_of(quorum, &reply->name);
    if (operation == NULL || (operation->phase != QUORUM_READING && operation->phase != QUORUM_QUERYING)) {
        return;
    }
    uint32_t target = quorum_replier(node, operation, message, reply->data.key);
    if (target == operation->target_count || (operation->answered & 1u << target) != 0) {
        return;
    }
    if (reply->name.is_digest == 0) {
        const struct quorum_data *data = reply->name.has_data != 0 ? &reply->data : NULL;
        const bool repairs = quorum_params(node)->read_repair != QUORUM_REPAIR_NONE;
        count_answer(node, operation, target, repairs ? quorum_digest(data) : 0);
        merge_answer(node, quorum, operation, data);
    } else if ((operation->digests_due >> target & 1) != 0) { /* otherwise, it is a duplicate */
        operation->digests_due &= ~(1u << target);
        operation->digests_held |= 1u << target;
        operation->digests[target] = reply->digest;
    }
    if (operation->answered == 0) {
        return;
    }
    compare_digests(node, quorum, operation);
    if (operation->is_answered) {
        if ((operation->asked & ~operation->answered) == 0) {
            quorum_repair_in_background(node, quorum, operation);
            quorum_end(node, quorum, operation);
        }
    } else if (quorum_has_quorum(operation) && operation->phase == QUORUM_QUERYING) {
        quorum_start_write(node, quorum, operation);
    } else if (quorum_has_quorum(operation)) {
        quorum_read_has_quorum(node, quorum, operation);
    } else {
        quorum_probe_wait(node, operation, QUORUM_TO_READ, operation->answered);
    }
}
