/* Operations: each is one entry of the history and one call of a client (sim/caller). */
#include "sim/load/internal.h"
#include "sim/load/processor_use.h"

#include "sim/base/hash.h"

/* ---- The beginning ---- */

static const struct workload_description *kind_of(const struct load *load, uint32_t client) {
    return &workload_kinds[load_workload_of(load, &load->clients[client])->kind];
}

/* Every written value is unique: client 3's operation 12 writes 3000000012. */
int64_t load_value(const struct load *load, uint32_t client, uint32_t sequence) {
    uint32_t target = load_workload_of(load, &load->clients[client])->target;
    bool is_small = cluster_system(load->cluster, target)->model->has_small_values;
    return is_small ? (int64_t)(sequence - 1) * load->client_count + client + 1
                    : (int64_t)(client + 1) * 1000000000 + sequence;
}

static int64_t value_of(const struct load *load, const struct plan *plan, uint32_t index, uint32_t sequence) {
    enum operation_value value = operation_kinds[plan->kind].value;
    return value == VALUE_IS_PLANNED ? plan->parts
           : value == VALUE_IS_1     ? 1
           : value == VALUE_IS_0     ? 0
           : plan->deletes           ? 0
           : plan->renews            ? plan->expected
                                     : load_value(load, index, sequence);
}

static struct operation new_operation(struct load *load, uint32_t index, const struct plan *plan) {
    struct client *client = &load->clients[index];
    uint32_t sequence = ++client->sequence;
    if (plan->is_audit && plan->kind == OP_LOAD) {
        processor_use_note_audit(load);
    }
    return (struct operation){
        .invoked = world_now(load->world),
        .completed = SIM_NEVER,
        .key = plan->key,
        .value = value_of(load, plan, index, sequence),
        .expected = plan->expected,
        .process = index,
        .sequence = sequence,
        .served_by = NODE_NONE,
        .kind = (uint8_t)plan->kind,
        .outcome = OUTCOME_INFO,
        .workload = (uint16_t)client->workload,
        .offset = plan->kind == OP_READ      ? plan->offset
                  : plan->kind == OP_RECEIVE ? (uint16_t)(load_session_of(load, index) >> 32)
                  : plan->is_audit           ? PAGE_AUDITED
                                             : plan->endpoint,
        .is_by_version = plan->version != 0,
        .replies_before =
            (load->last_reply == world_now(load->world) ? load->instant_replies : 0) & OPERATION_MOST_TIES,
    };
}

/* The size of the values that the operation writes. */
static uint32_t value_bytes(const struct workload_config *workload, const struct plan *plan) {
    uint64_t values = plan->kind == OP_TRANSACTION ? plan->appends : !plan->deletes;
    uint64_t bytes = operation_kinds[plan->kind].is_sized ? values * workload->value_bytes : 0;
    return bytes < UINT32_MAX ? (uint32_t)bytes : UINT32_MAX;
}

/* Marks the index of an operation that the history does not keep; such an index only serves to distinguish calls. */
enum { UNWRITTEN = 1u << 31 };

static uint32_t write_down(struct load *load, uint32_t client, struct operation operation) {
    const struct workload_description *kind = kind_of(load, client);
    struct workload_state *state = &load->states[load->clients[client].workload];
    state->has_asked = true;
    state->last_asked = operation.invoked;
    if (kind->keeps != NULL && !kind->keeps(load, &load->clients[client], &operation)) {
        return UNWRITTEN | operation.sequence;
    }
    return load->released + history_add(&load->history, operation);
}

/* Invokes the operation that is planned in a slot. */
static void begin(struct load *load, uint32_t slot) {
    struct call *call = calls_at(load->calls, slot);
    struct invocation *invocation = &load->invocations[slot];
    uint32_t client = load_client_of(load, call->caller);
    const struct workload_config *workload = load_workload_of(load, &load->clients[client]);
    const struct operation added = new_operation(load, client, &invocation->plan), *operation = &added;
    invocation->index = write_down(load, client, added);
    invocation->is_above_quota = workload->limit.most > 0 && added.kind == OP_REQUEST &&
                                 quota_add(&load->states[load->clients[client].workload].quota, load->arena,
                                           &workload->limit, (struct quota_use){added.invoked, added.key});
    if (added.kind == OP_TRANSACTION) {
        load_note_messages(load, &added);
    }
    call->index = invocation->index;
    call->is_named = true;
    call->invoked = operation->invoked;
    call->request = (struct request){
        .kind = (enum operation_kind)operation->kind,
        .session = load_session_of(load, client),
        .sequence = operation->sequence,
        .clock = cluster_wall(load->cluster, load->first_client + client),
        .began = world_now(cluster_world(load->cluster)),
        .key = operation->key,
        .value = operation->value,
        .expected = operation->expected,
        .value_bytes = value_bytes(workload, &invocation->plan),
        .version = invocation->plan.version,
        .lifetime = (operation->kind == OP_WRITE && operation->value != 0) || operation->kind == OP_CAS
                        ? workload->lifetime
                        : 0,
    };
    if (invocation->plan.endpoint != 0) {
        call->request.endpoint = invocation->plan.endpoint;
        call->request.id = HISTORY_FIRST_ID + invocation->index;
        call->request.value = (int64_t)call->request.id;
        load_note_request(load, invocation->index, operation->key);
    }
    const sim_time deadline = world_now(load->world) + workload->policy.deadline;
    const sim_time cut_off_until = workload->reconnect.moves ? load_follow_loss(load, &load->clients[client]) : 0;
    if (cut_off_until > 0) {
        call_begin_after(load->calls, slot, deadline < cut_off_until ? deadline : cut_off_until, SIM_NEVER);
    } else if (load->clients[client].detour > 0) {
        call_begin_after(load->calls, slot, deadline, load->clients[client].detour);
    } else {
        call_begin(load->calls, slot, deadline, invocation->plan.first > 0 ? invocation->plan.first - 1 : NODE_NONE);
    }
}

static uint32_t take_slot(struct load *load, uint32_t client, const struct plan *plan) {
    uint32_t slot = call_take(load->calls, &load->clients[client].caller);
    while (slot >= load->invocation_capacity) {
        load->invocations = arena_array_reserve(load->arena, load->invocations, slot, &load->invocation_capacity,
                                                sizeof *load->invocations);
    }
    load->invocations[slot].plan = *plan;
    return slot;
}

void load_invoke(struct load *load, uint32_t client, const struct plan *plan) {
    begin(load, take_slot(load, client, plan));
}

void load_plan(struct load *load, uint32_t client, const struct plan *plan, sim_time at) {
    call_plan(load->calls, take_slot(load, client, plan), at);
}

void load_on_due(void *context, uint32_t slot) {
    begin(context, slot);
}

/* ---- The end ---- */

struct operation *load_operation(const struct load *load, uint32_t index) {
    return (index & UNWRITTEN) == 0 ? &load->history.operations[index - load->released] : NULL;
}

/* Plans the operation that follows the one that just ended, if there is one. */
static bool follow_up(struct load *load, uint32_t client, const struct plan *done, const struct operation *operation) {
    const struct workload_config *workload = load_workload_of(load, &load->clients[client]);
    const struct workload_description *kind = kind_of(load, client);
    struct plan plan = {.key = operation->key, .is_probe = done->is_probe};
    sim_time wait = 0;
    if (kind->follow_up == NULL || operation->outcome != OUTCOME_OK ||
        !kind->follow_up(workload, done, operation, &plan, &wait)) {
        return false;
    }
    sim_time at = world_now(load->world) + wait;
    if (at >= load->config->duration || (workload->until != SIM_NEVER && at >= workload->until)) {
        return false;
    }
    load_plan(load, client, &plan, at);
    return true;
}

static sim_time think(struct load *load, struct client *client, const struct operation *operation) {
    const struct workload_config *workload = load_workload_of(load, client);
    struct draw draw = draw_at(world_key(load->world, client->arrival_key), client->arrivals++);
    sim_time wait = dist_draw(&workload->think, &draw);
    /* After an instant reply or a rejection, a client waits briefly, or it would act forever at one instant. */
    sim_time least = operation->outcome != OUTCOME_OK ? SIM_MILLISECOND : SIM_MICROSECOND;
    return operation->completed == operation->invoked && wait < least ? least : wait;
}

uint16_t load_attempts(const struct call *call) {
    return call->attempts < UINT16_MAX ? (uint16_t)call->attempts : UINT16_MAX;
}

void load_on_failure(struct load *load, load_failure_handler handler, void *context) {
    load->on_failure = handler;
    load->on_failure_context = context;
}

static bool is_abort(const struct reply *reply) {
    const enum reply_reason reason = (enum reply_reason)reply->reason;
    return reason == REASON_CONFLICT || reason == REASON_DEADLOCK || reason == REASON_LOCKED;
}

static void note_end(const struct load *load, struct workload_state *state, const struct operation *operation) {
    state->last_ended = operation->completed;
    if (operation->completed <= load->config->duration && operation->invoked >= state->last_counted) {
        state->last_counted = operation->invoked + 1;
    }
}

static void number_reply(struct load *load, struct operation *operation) {
    if (load->last_reply != operation->completed) {
        load->last_reply = operation->completed;
        load->instant_replies = 0;
    }
    if (load->instant_replies < OPERATION_MOST_TIES) {
        operation->reply_number = ++load->instant_replies & OPERATION_MOST_TIES;
    }
}

void load_on_end(void *context, const struct call *call, const struct reply *reply) {
    struct load *load = context;
    uint32_t index = load_client_of(load, call->caller);
    struct client *client = &load->clients[index];
    struct invocation invocation = load->invocations[call->attempt.word];
    struct operation unwritten = {.invoked = call->invoked,
                                  .kind = (uint8_t)call->request.kind,
                                  .key = call->request.key,
                                  .value = call->request.value};
    struct operation *operation = load_operation(load, invocation.index);
    operation = operation != NULL ? operation : &unwritten;
    enum outcome outcome = reply->status == REPLY_OK     ? OUTCOME_OK
                           : reply->status == REPLY_FAIL ? OUTCOME_FAIL
                                                         : OUTCOME_INFO;
    const bool is_refused = outcome == OUTCOME_FAIL && reply->reason == REASON_RATE_LIMIT && invocation.is_above_quota;
    const bool is_not_sent = outcome == OUTCOME_FAIL && reply->reason == REASON_NOT_SENT;
    load->ended.ok += outcome == OUTCOME_OK;
    load->ended.fail += outcome == OUTCOME_FAIL && !is_refused && !is_not_sent;
    load->ended.aborted += outcome == OUTCOME_FAIL && is_abort(reply);
    load->ended.unknown += outcome == OUTCOME_INFO;
    if (outcome != OUTCOME_OK && cluster_occurrence_count(load->cluster) == 0) {
        load->ended.calm_failures = load->ended.fail + load->ended.unknown;
        load->ended.calm_aborted = load->ended.aborted;
    }
    operation->outcome = (uint8_t)outcome;
    operation->attempts = load_attempts(call);
    operation->result = reply->value;
    operation->expected = reply->is_rejected || is_refused ? 1 : operation->expected;
    operation->offset = is_not_sent ? OPERATION_NOT_SENT : operation->offset;
    if (operation->kind == OP_TRANSACTION && outcome == OUTCOME_FAIL && is_abort(reply)) {
        operation->offset = OPERATION_ABORTED;
    }
    operation->served_by = reply->from;
    operation->completed = world_now(load->world);
    if (outcome != OUTCOME_OK && !is_not_sent && load->on_failure != NULL) {
        load->on_failure(load->on_failure_context, call, reply);
    }
    if (operation->kind == OP_TRANSACTION) {
        load_end_messages(load, invocation.index);
    }
    world_fold(load->world, hash_add((uint64_t)invocation.index << 2 | (uint64_t)outcome, (uint64_t)reply->value));
    note_end(load, &load->states[client->workload], operation);
    if (outcome == OUTCOME_OK) {
        number_reply(load, operation);
        load_remember(client, operation, reply->version);
        if (kind_of(load, index)->succeeded != NULL) {
            kind_of(load, index)->succeeded(load, client, operation);
        }
    }
    if (client->consumer != NULL) {
        load_consumer_answered(load, index, invocation.index);
        return;
    }
    load_repeat_missed_read(load, index, &invocation.plan, operation);
    const struct workload_config *workload = load_workload_of(load, client);
    if (workload->probes.reads_back) {
        load_note_own_key(load, client, operation);
    }
    const bool is_free = workload->probes.are_sent ? !invocation.plan.is_probe : client->caller.oldest == UINT32_MAX;
    if (!follow_up(load, index, &invocation.plan, operation) && workload->arrivals == ARRIVALS_CLOSED && is_free) {
        load_arrange_arrival(load, index, think(load, client, operation));
    }
}
