/* The effects of an operation: values, watches and expiry. A primary also passes them on to its replicas and its
 * disk. */
#include "models/memory/memory.h"

#include <assert.h>
#include <string.h>

/* ---- Expiry: decided by the primary, which tells its replicas which keys are gone ---- */

static void arm_expiry(struct node *node, struct memory_node *mem, sim_time wait) {
    sim_time at = wait == SIM_NEVER ? SIM_NEVER : node_monotonic(node) + wait;
    if (at < mem->expires_at || (wait != SIM_NEVER && !node_is_armed(node, MEMORY_TIMER_EXPIRY))) {
        mem->expires_at = at;
        node_arm(node, MEMORY_TIMER_EXPIRY, wait);
    }
}

void memory_begin_expiry(struct node *node, struct memory_node *mem, struct memory_shard *shard) {
    arm_expiry(node, mem,
               stored_schedule_expiries(node, &shard->expiries, &shard->state.values,
                                        memory_params(node)->max_clock_drift_ppm));
}

void memory_expire(struct node *node, struct memory_node *mem) {
    sim_time next = SIM_NEVER;
    for (uint32_t i = 0; i < mem->held; i++) {
        struct memory_shard *shard = &mem->shards[i];
        struct request operation;
        sim_time wait = SIM_NEVER;
        while (stored_expire(node, &shard->expiries, &shard->state.values, &operation, &wait)) {
            memory_do(node, mem, shard, &operation);
            mem->expired++;
        }
        next = wait < next ? wait : next;
    }
    mem->expires_at = SIM_NEVER;
    arm_expiry(node, mem, next);
}

/* Redis uses the wall clock: if that jumps, keys expire early or late. */
void memory_follow_clock(struct node *node, struct memory_node *mem) {
    sim_time ahead = node_wall(node) - node_monotonic(node), jump = ahead - mem->wall_ahead;
    mem->wall_ahead = ahead;
    if (jump != 0 && memory_params(node)->clock == MEMORY_WALL) {
        for (uint32_t i = 0; i < mem->held; i++) {
            stored_jump(&mem->shards[i].expiries, jump);
        }
        memory_expire(node, mem);
    }
}

/* ---- Changes ---- */

/* Replicas and restarted nodes need the parts later, so temporary ones are copied. */
static int64_t lasting_value(struct node *node, const struct request *operation) {
    if (operation->kind != OP_TRANSACTION) {
        return operation->value;
    }
    uint32_t count;
    const struct operation_part *parts = node_parts(node, operation->value, &count);
    struct operation_part copied[PARTS_MOST];
    memcpy(copied, parts, count * sizeof *parts);
    return node_parts_add(node, copied, count);
}

void memory_redo(struct node *node, struct memory_shard *shard, const struct memory_change *change) {
    struct request operation = {.kind = (enum operation_kind)change->kind,
                                .session = change->session,
                                .sequence = change->sequence,
                                .settled = change->settled,
                                .key = change->key,
                                .value = change->value,
                                .expected = change->expected,
                                .value_bytes = change->value_bytes,
                                .version = change->version,
                                .lifetime = change->lifetime};
    memory_change_values(node, shard, &operation);
}

static void record_change(struct node *node, struct memory_node *mem, struct memory_shard *shard,
                          const struct request *operation) {
    const struct memory_params *params = memory_params(node);
    if (mem->config == NULL && params->persist == MEMORY_NEVER) {
        return;
    }
    struct memory_change change = {.offset = ++shard->offset,
                                   .key = operation->key,
                                   .value = lasting_value(node, operation),
                                   .expected = operation->expected,
                                   .session = operation->session,
                                   .sequence = operation->sequence,
                                   .settled = operation->settled,
                                   .lifetime = operation->lifetime,
                                   .value_bytes = operation->value_bytes,
                                   .version = operation->version,
                                   .kind = (uint16_t)operation->kind,
                                   .home = (uint16_t)shard->home};
    assert(memory_serves(mem, shard)); /* only a primary extends the history; a replica does not even expire keys */
    if (params->persist != MEMORY_NEVER) {
        memory_write_change(node, mem, &change);
    }
    if (mem->config != NULL) {
        memory_backlog_put(node, &shard->backlog, &change, shard->offset);
        memory_feed_copies(node, mem, shard);
    }
    assert(params->persist != MEMORY_ALWAYS || mem->unwritten_count == 0); /* Redis: appendfsync always */
}

/* ---- Operations ---- */

static void on_change(struct node *node, struct memory_node *mem, struct memory_shard *shard, uint64_t key,
                      sim_time lifetime) {
    if (shard->watches.count > 0) {
        stored_notify(node, &shard->watches, &shard->state.values, key, 0);
    }
    if (lifetime > 0) {
        arm_expiry(node, mem,
                   stored_schedule_expiry(node, &shard->expiries, &shard->state.values, key,
                                          memory_params(node)->max_clock_drift_ppm));
    }
}

static void tell_of_parts(struct node *node, struct memory_node *mem, struct memory_shard *shard,
                          const struct request *operation) {
    uint32_t count;
    const struct operation_part *parts = node_parts(node, operation->value, &count);
    for (uint32_t i = 0; i < count; i++) {
        on_change(node, mem, shard, parts[i].key, operation->lifetime);
    }
}

/* Without `remember`, clients are not identified: a repeated operation counts as a new one. */
struct reply memory_do(struct node *node, struct memory_node *mem, struct memory_shard *shard,
                       const struct request *request) {
    struct request operation = *request;
    struct reply reply;
    if (!memory_params(node)->remember) {
        operation.session = operation.sequence = operation.settled = 0;
    } else if (stored_state_recall(&shard->state, request, &reply)) {
        return reply;
    }
    if (!memory_lets_pass(node, mem, shard, request)) {
        return (struct reply){.status = REPLY_FAIL, .hint = NODE_NONE};
    }
    reply = memory_change_values(node, shard, &operation);
    if (operation.kind != OP_TRANSACTION) {
        on_change(node, mem, shard, operation.key, operation.lifetime);
    } else if (shard->watches.count > 0 || operation.lifetime > 0) {
        tell_of_parts(node, mem, shard, &operation);
    }
    bool is_void = reply.value == 0 && (operation.kind == OP_CAS || operation.kind == OP_TRANSACTION);
    if (!is_void || operation.sequence != 0) {
        record_change(node, mem, shard, &operation);
    }
    return reply;
}
