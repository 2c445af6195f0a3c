/* A router in front of shards, each of which is a system of its own: the model's definition, the dispatch of events,
 * and shared functions. */
#include "models/ext/shards/shards.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

const struct shards_params *shards_params(const struct node *node) {
    return node_params(node);
}

void shards_measure(struct node *node, uint32_t metric, int64_t value) {
    node_probe(node, PROBE_MEASURE, metric, (uint64_t)value, 0);
}

uint64_t shards_tag(enum shards_job job, uint64_t id) {
    return id * SHARDS_JOBS + job;
}

uint64_t shards_ask(struct node *node, uint32_t shard, const struct request *request, enum shards_job job,
                    uint64_t id) {
    return node_rpc(node, SHARDS_USE_FIRST + shard, request, shards_tag(job, id));
}

sim_time shards_draw_retry(struct node *node) {
    sim_time retry = shards_params(node)->retry;
    return node_monotonic(node) + node_draw(node, SHARDS_STREAM_RETRY, retry / 2, retry);
}

sim_time shards_draw_backoff(struct node *node, uint32_t *times) {
    const uint32_t most_doublings = 8;
    *times += *times < most_doublings;
    return node_monotonic(node) + node_draw(node, SHARDS_STREAM_RETRY, 0, shards_params(node)->retry << *times);
}

void shards_wake_at(struct node *node, struct shards *shards, sim_time at) {
    if (at < shards->wake_at) {
        sim_time now = node_monotonic(node);
        shards->wake_at = at;
        node_arm(node, SHARDS_TIMER_WAKE, at > now ? at - now : 0);
    }
}

void shards_refresh(struct node *node, struct shards *shards) {
    if (!shards->map.is_asked && node_use_info(node, SHARDS_USE_MAP).nodes > 0) {
        struct request question = shards_map_question(node, &shards->map);
        shards->map.is_asked = true;
        node_rpc(node, SHARDS_USE_MAP, &question, shards_tag(SHARDS_JOB_MAP, 0));
    }
}

/* After a write to the map, the router reads before it writes again: another router may have been first. */
void shards_write_map(struct node *node, struct shards *shards) {
    struct operation_part parts[PARTS_MOST];
    uint32_t count = 0;
    for (uint32_t i = 0; i < shards->moves.count && count < PARTS_MOST; i++) {
        const struct shards_move *move = &((const struct shards_move *)shards->moves.entries)[i];
        if (move->step == SHARDS_STEP_ENTER) {
            count = shards_map_add(&shards->map, parts, count, (uint32_t)move->slot, move->target);
        }
    }
    if (count > 0 && !shards->map.is_asked) {
        struct request request = {.kind = OP_TRANSACTION,
                                  .value = node_parts_add(node, parts, count),
                                  .value_bytes = count * (uint32_t)sizeof(int64_t)};
        shards->map.is_asked = true;
        node_rpc(node, SHARDS_USE_MAP, &request, shards_tag(SHARDS_JOB_MAP, 1));
    }
}

/* Fences of moves and transactions are unique. So a fence that is found twice has been in place the whole time. */
void shards_blocked(struct node *node, struct shards *shards, const struct shards_owner *owner, int64_t value) {
    struct shards_fence fence = shards_fence_of(value);
    struct shards_block *block = node_table_add(node, &shards->blocks, owner->slot, sizeof *block);
    sim_time now = node_monotonic(node);
    if (fence.gate != SHARDS_LOCKED) {
        shards_refresh(node, shards);
    }
    if (block->since == 0 || block->fence != value) {
        block->fence = value;
        block->since = block->first = now;
    } else if (now - block->since >= shards_params(node)->patience) { /* the router that works on it may be down */
        block->since = now;
        if (fence.gate == SHARDS_CLOSED && fence.epoch == owner->epoch + 1) {
            shards_take_over(node, shards, owner, fence.with);
        } else if (fence.gate == SHARDS_LOCKED && fence.epoch == owner->epoch) {
            shards_recover_lock(node, shards, owner, value, block->first);
        }
    }
}

/* ---- Handlers ---- */

/* All durable data is in the shards, the map, and the coordinators' logs. A restarted router learns it from there. */
static void start(struct node *node, void *state) {
    struct shards *shards = state;
    const struct shards_params *params = shards_params(node);
    while (shards->shards < SHARDS_MOST && node_use_info(node, SHARDS_USE_FIRST + shards->shards).name != NULL) {
        shards->shards++;
    }
    shards->wake_at = SIM_NEVER;
    shards->load = node_alloc(node, shards->shards * sizeof *shards->load);
    shards->slot_load = node_alloc(node, (size_t)params->slots * sizeof *shards->slot_load);
    shards_map_init(node, &shards->map, shards->shards);
    node_arm(node, SHARDS_TIMER_LOAD, SIM_SECOND);
    if (params->balance != SHARDS_BALANCE_OFF && node_index(node) == 0) {
        node_arm_periodic(node, SHARDS_TIMER_BALANCE, params->balance_every);
    }
    if (params->joins != params->leaves) {
        sim_time left = params->reshard_at - node_monotonic(node);
        node_arm(node, SHARDS_TIMER_RESHARD, left > 0 ? left : 0);
    }
    if (shards_will_move(params)) {
        shards_refresh(node, shards);
    }
}

static void recover(struct node *node, void *state) {
    start(node, state);
    shards_outcomes_recover(node, state);
}

static void on_request(struct node *node, void *state, const struct request *request) {
    if (request->kind == OP_TRANSACTION) {
        shards_transact(node, state, request);
    } else if (shards_is_salted(shards_params(node), request->key)) {
        shards_operate_salted(node, state, request);
    } else {
        shards_operate(node, state, request);
    }
}

static void on_map(struct node *node, struct shards *shards, const struct reply *reply, bool was_written) {
    assert(shards->map.is_asked); /* one request to the map is in flight at a time */
    shards->map.is_asked = false;
    if (was_written) {
        shards_refresh(node, shards);
    } else if (shards_map_learn(node, &shards->map, reply)) {
        shards_operations_wake(node, shards, true);
        shards_moves_entered(node, shards);
        shards_refresh(node, shards);
    } else {
        if (reply->status == REPLY_OK) {
            shards_write_map(node, shards);
        }
        shards->ask_map_at = shards_draw_retry(node);
        shards_wake_at(node, shards, shards->ask_map_at);
    }
}

static void on_reply(struct node *node, void *state, const struct reply *reply) {
    struct shards *shards = state;
    uint64_t id = reply->call / SHARDS_JOBS;
    switch ((enum shards_job)(reply->call % SHARDS_JOBS)) {
    case SHARDS_JOB_MAP:
        on_map(node, shards, reply, id != 0);
        break;
    case SHARDS_JOB_MOVE:
        shards_move_answered(node, shards, id, reply);
        break;
    case SHARDS_JOB_TRANSACTION:
        shards_transaction_answered(node, shards, id, reply);
        break;
    case SHARDS_JOB_RECOVERY:
        shards_lock_recovery_answered(node, shards, id, reply);
        break;
    case SHARDS_JOB_SALTED:
        shards_salted_answered(node, shards, id, reply);
        break;
    default:
        shards_operation_answered(node, shards, id, reply);
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    struct shards *shards = state;
    if (timer == SHARDS_TIMER_LOAD) {
        shards_measure_load(node, shards);
    } else if (timer == SHARDS_TIMER_BALANCE) {
        shards_balance(node, shards);
    } else if (timer == SHARDS_TIMER_RESHARD) {
        shards_reshard(node, shards);
    } else {
        shards->wake_at = SIM_NEVER;
        if ((shards->has_parked || shards->moves.count > 0) && shards->ask_map_at <= node_monotonic(node)) {
            shards_refresh(node, shards);
        }
        shards_operations_wake(node, shards, false);
        shards_moves_wake(node, shards);
        shards_transactions_wake(node, shards);
        shards_lock_recoveries_wake(node, shards);
        /* An earlier wake-up has replaced the one for the map. Without another one, a move would never be recorded. */
        if (shards->wake_at == SIM_NEVER && shards->moves.count > 0 && shards->ask_map_at > node_monotonic(node)) {
            shards_wake_at(node, shards, shards->ask_map_at);
        }
    }
}

static void on_message(struct node *node, void *state, const struct message *message) {
    shards_on_message(node, state, message);
}

static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct shards *shards = state;
    shards->is_cut_due = shards->is_cut_due || (failed && ticket == shards->cut_ticket);
    shards_transactions_synced(node, shards, failed ? ticket : 0);
}

/* For routers in regions, in front of ranges that stay where they are: whose key the stage follows. */
static void mark_home(const struct shards *shards, struct inspector *to) {
    const struct shards_params *params = shards_params(to->self);
    if (params->scheme != SHARDS_RANGE || shards_will_move(params) ||
        node_region(to->self, node_index(to->self)) == UINT32_MAX) {
        return;
    }
    const uint32_t shard = shards_owner_of(&shards->map, shards_slot_of(params, to->key)).shard;
    char text[160];
    snprintf(text, sizeof text, "Key %" PRIu64 " belongs to %s", to->key,
             node_use_info(to->self, SHARDS_USE_FIRST + shard).name);
    to->mark(to, &(struct stage_mark){.kind = STAGE_SENTENCE,
                                      .text = text,
                                      .note = "Every gateway passes requests for it on to that group.",
                                      .has_key = true,
                                      .key = to->key});
}

static void inspect(const void *state, struct inspector *to) {
    const struct shards *shards = state;
    if (to->mark != NULL) {
        mark_home(shards, to);
        return;
    }
    to->number(to, "operations in progress", shards->operations.count);
    to->number(to, "moving slots", shards->moves.count);
    to->number(to, "known moves", shards->map.count);
}

static bool home(const void *state, const void *params, uint64_t key, uint32_t *use, uint64_t *since) {
    const struct shards *shards = state;
    struct shards_owner owner = shards_owner_of(&shards->map, shards_slot_of(params, key));
    *use = SHARDS_USE_FIRST + owner.shard;
    *since = shards->map.count;
    return !shards_is_salted(params, key);
}

/* ---- The table ---- */

static const char *const no_names[] = {NULL};
static const struct message_type messages[] = {
    [SHARDS_MESSAGE_ASK] = {"shards.ask", "What is the outcome of the transaction that has locked this slot?"},
    [SHARDS_MESSAGE_TELL] = {"shards.tell", "The outcome, or that the coordinator never decided."},
    {NULL, NULL},
};
static const char *const timers[] = {"wake", "reshard", "load", "balance", NULL};
static const char *const promises[] = {"locks_reads", "salted", NULL};
static const struct model_metric metrics[] = {
    [SHARDS_METRIC_SLOTS] = {"slots.share", "Share of the slots on each shard that has any, in each second."},
    [SHARDS_METRIC_LOAD] = {"load.share", "Share of a router's operations that each shard gets, in each second."},
    [SHARDS_METRIC_MOVING] = {"moving.share", "Share of the slots that move when shards join or leave."},
    [SHARDS_METRIC_MOVED] = {"moved", "Keys that moved to another shard with their slot."},
    [SHARDS_METRIC_CLOSED] = {"closed.time", "How long a slot was unavailable while it moved."},
    [SHARDS_METRIC_REFUSED] = {"refused", "An operation reached a shard that no longer had the slot."},
    [SHARDS_METRIC_TOUCHED] = {"touched", "Shards that a transaction uses."},
    [SHARDS_METRIC_AGAIN] = {"again", "A transaction found a slot locked or moved, and started again."},
    [SHARDS_METRIC_DOUBT] = {"doubt.time",
                             "How long routers waited for a slot before they unlocked it for a silent transaction."},
    [SHARDS_METRIC_WAITED] = {"waited.time", "Time from when an operation found its slot locked until its reply."},
    [SHARDS_METRIC_DELAYED] =
        {"delayed.share",
         "Share of operations that waited for a slot, among those that arrived while the router was moving slots."},
    [SHARDS_METRIC_RESHARD] = {"reshard.time", "Time from `reshard_at` until all slots were in their new place."},
    [SHARDS_METRIC_ENDED] = {"reshard.ended.time",
                             "Time from the start of the run until all slots were in their new place."},
    [SHARDS_METRIC_RANGES] = {"ranges", "With scheme range, in each second: ranges of slots that are on one shard."},
    [SHARDS_METRIC_PASSED] = {"passed.factor",
                              "With bound: full shards that a slot passes on the ring at the start, on average."},
    {NULL, NULL},
};
static const struct metric_story stories[] = {
    {SHARDS_METRIC_MOVING, "{} of the slots begin to move"},
    {SHARDS_METRIC_CLOSED, "{system} moves {count} slot{s} to another shard"},
    {SHARDS_METRIC_RESHARD, "all slots are in their new place, after {}"},
    {0, NULL},
};
static const struct model_use uses[] = {
    [SHARDS_USE_MAP] = {"map", "the store that records the moves of slots",
                        .operations = 1u << OP_CAS | 1u << OP_TRANSACTION, .is_optional = true},
    [SHARDS_USE_FIRST] = {"*", "a shard", .operations = OPERATIONS_ON_KEYS | 1u << OP_TRANSACTION,
                          .is_passed_on = true},
    {.name = NULL},
};

const struct model shards_model = {
    .abi = SPACELIKE_ABI,
    .name = "shards",
    .summary = "data spread over several systems: by range, hash, ring, rendezvous, jump or directory; slots that move",
    .source = "Karger and others, STOC 1997; Redis Cluster Specification",
    .state_bytes = sizeof(struct shards),
    .params_bytes = sizeof(struct shards_params),
    .parameters = shards_parameters,
    .messages = messages,
    .timers = timers,
    .records = no_names,
    .claims = shards_claims,
    .metrics = metrics,
    .stories = stories,
    .advise = shards_advise,
    .advise_run = shards_advise_run,
    .operations = OPERATIONS_ON_KEYS | 1u << OP_TRANSACTION,
    .check_params = shards_check_params,
    .claim_stands = shards_claim_stands,
    .promises = promises,
    .laws = &shards_laws,
    .start = start,
    .recover = recover,
    .message = on_message,
    .disk_done = on_disk_done,
    .request = on_request,
    .reply = on_reply,
    .timer = on_timer,
    .inspect = inspect,
    .home = home,
    .uses = uses,
    .check_use = shards_check_use,
    .companions = shards_companions,
    .acts_at_client = shards_acts_at_client,
};
