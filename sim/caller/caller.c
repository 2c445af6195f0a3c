#include "sim/caller/caller.h"

#include "sim/base/hash.h"
#include "sim/caller/down_nodes.h"
#include "sim/caller/replica_route.h"
#include "sim/machine/inspect/limit_hits.h"
#include "sim/machine/operation.h"

#include <assert.h>

/* Client events keep these numbers, because stored traces depend on them. */
enum { EVENT_DEADLINE = 17, EVENT_ATTEMPT };
enum { SLOT_BITS = 24, NUMBER_BITS = 8 };

struct calls {
    struct cluster *cluster;
    struct world *world;
    struct arena *arena;
    struct call **pool; /* calls never move in memory, because they contain timers */
    uint32_t pool_count, pool_capacity;
    uint32_t *free_slots;
    uint32_t free_count, free_capacity;
    bool may_duplicate;
    uint64_t late_successes;
    node_id *first_leaders; /* by system: the leader that callers know when they start; NODE_NONE: none so far */
};

static void find_routes(struct caller *caller, const struct cluster *cluster, uint32_t system, uint32_t index) {
    route_init(&caller->route, cluster, caller->policy, system, caller->endpoint, index);
    if (caller->policy->writes_to_leader) {
        struct call_policy of_writes = *caller->policy;
        of_writes.route = ROUTE_LEADER;
        caller->write_route = arena_alloc(world_state(cluster_world(cluster)), sizeof *caller->write_route);
        route_init(caller->write_route, cluster, &of_writes, system, caller->endpoint, index);
    }
    down_nodes_init(caller, cluster);
}

void caller_init(struct caller *caller, const struct cluster *cluster, const struct call_policy *policy,
                 uint32_t system, node_id endpoint, uint32_t index) {
    uint64_t name = hash_text(cluster_name(cluster, endpoint));
    uint64_t seed = world_seed(cluster_world(cluster));
    caller->policy = policy;
    caller->endpoint = endpoint;
    caller->oldest = caller->newest = caller->oldest_named = UINT32_MAX;
    caller->route_key = draw_key(seed, DRAW_ROUTE, name);
    caller->backoff_key = draw_key(seed, DRAW_BACKOFF, name);
    find_routes(caller, cluster, system, index);
}

void caller_move(struct calls *calls, struct caller *caller, const struct caller *host) {
    for (uint32_t slot = caller->oldest; slot != UINT32_MAX; slot = calls->pool[slot]->next) {
        call_end_soon(calls, slot);
    }
    caller->endpoint = host->endpoint;
    find_routes(caller, calls->cluster, cluster_system_of(calls->cluster, caller->route.first), caller->route.turn);
    if (caller->policy == host->policy && caller->route.first == host->route.first) {
        caller->route = host->route;
        caller->write_route = host->write_route;
        caller->avoided_until = host->avoided_until;
        caller->silent_since = host->silent_since;
    }
}

/* A transaction is routed by the key of its first part. */
static uint64_t routed_key(const struct calls *calls, const struct call *call) {
    bool has_parts = call->request.kind == OP_TRANSACTION && call->route->kind == ROUTE_KEY;
    uint32_t count = 0;
    const struct operation_part *parts = has_parts ? cluster_parts(calls->cluster, call->request.value, &count) : NULL;
    return count > 0 ? parts[0].key : call->request.key;
}

/* ---- Slots ---- */

uint32_t call_take(struct calls *calls, struct caller *caller) {
    uint32_t slot;
    if (calls->free_count > 0) {
        slot = calls->free_slots[--calls->free_count];
    } else {
        calls->pool = arena_array_reserve(calls->arena, calls->pool, calls->pool_count, &calls->pool_capacity,
                                          sizeof *calls->pool);
        calls->free_slots = arena_array_reserve(calls->arena, calls->free_slots, calls->pool_count,
                                                &calls->free_capacity, sizeof *calls->free_slots);
        slot = calls->pool_count++;
        assert(slot < 1u << SLOT_BITS);
        calls->pool[slot] = arena_alloc(calls->arena, sizeof **calls->pool);
        timer_init(&calls->pool[slot]->deadline, EVENT_DEADLINE, NODE_NONE, 0, slot);
        timer_init(&calls->pool[slot]->attempt, EVENT_ATTEMPT, NODE_NONE, 0, slot);
    }
    struct call *call = calls->pool[slot];
    call->caller = caller;
    call->deadline.node = call->attempt.node = caller->owner->wake != NULL ? caller->endpoint : NODE_NONE;
    return slot;
}

static void link_call(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    struct caller *caller = call->caller;
    call->next = UINT32_MAX;
    call->previous = caller->newest;
    if (caller->newest != UINT32_MAX) {
        calls->pool[caller->newest]->next = slot;
    } else {
        caller->oldest = slot;
    }
    caller->newest = slot;
    if (call->is_named && caller->oldest_named == UINT32_MAX) {
        caller->oldest_named = slot;
    }
}

static void unlink_call(struct calls *calls, const struct call *call) {
    struct caller *caller = call->caller;
    if (call->is_named && calls->pool[caller->oldest_named] == call) {
        do {
            caller->oldest_named = calls->pool[caller->oldest_named]->next;
        } while (caller->oldest_named != UINT32_MAX && !calls->pool[caller->oldest_named]->is_named);
    }
    if (call->previous != UINT32_MAX) {
        calls->pool[call->previous]->next = call->next;
    } else {
        caller->oldest = call->next;
    }
    if (call->next != UINT32_MAX) {
        calls->pool[call->next]->previous = call->previous;
    } else {
        caller->newest = call->previous;
    }
}

static void release_slot(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    if (call_is_open(call)) {
        unlink_call(calls, call);
    }
    call->state = CALL_FREE;
    timer_cancel(&call->deadline);
    timer_cancel(&call->attempt);
    calls->free_slots[calls->free_count++] = slot;
}

/* ---- Names ---- */

static uint64_t attempt_name(const struct call *call, uint32_t slot, uint32_t number) {
    return (uint64_t)call->index << 32 | (uint64_t)(number & 0xff) << SLOT_BITS | slot;
}

uint64_t call_name(const struct calls *calls, uint32_t slot) {
    return attempt_name(calls->pool[slot], slot, calls->pool[slot]->number);
}

/* A call that took long has left the cache. Fetching all its lines at once lets the waits overlap. */
static void fetch_call(const struct calls *calls, uint64_t name) {
    uint32_t slot = (uint32_t)(name & ((1u << SLOT_BITS) - 1));
    for (size_t at = 0; slot < calls->pool_count && at < sizeof(struct call); at += 64) {
        __builtin_prefetch((const char *)calls->pool[slot] + at);
    }
}

uint32_t call_find(const struct calls *calls, node_id endpoint, uint64_t name) {
    uint32_t slot = (uint32_t)(name & ((1u << SLOT_BITS) - 1));
    const struct call *call = slot < calls->pool_count ? calls->pool[slot] : NULL;
    bool is_it = call != NULL && call_is_open(call) && call->index == (uint32_t)(name >> 32) &&
                 call->caller->endpoint == endpoint;
    return is_it ? slot : UINT32_MAX;
}

/* ---- Attempts ---- */

static void cancel_attempt(struct calls *calls, const struct call *call, uint32_t slot, node_id asked,
                           uint32_t number) {
    if (call->caller->policy->cancels && asked != NODE_NONE) {
        cluster_cancel(calls->cluster, call->caller->endpoint, asked, attempt_name(call, slot, number));
    }
}

static void rename_attempt(const struct calls *calls, const struct call *call, struct request *request) {
    const struct effect_hooks *hooks = cluster_effect_hooks(calls->cluster);
    if (!call->may_be_done) {
        return; /* no earlier attempt has acted */
    }
    request->session = hash_add(request->session, call->attempts) | UINT64_C(1) << 63;
    if (request->effect != 0 && hooks->sent != NULL) {
        hooks->sent(hooks->context, request);
    }
}

static void send_attempt(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    struct caller *caller = call->caller;
    const struct call_policy *policy = caller->policy;
    sim_time now = world_now(calls->world);
    call->number++;
    call->attempts++;
    call->sent = now;
    call->state = CALL_ASKING;
    cluster_set_route(calls->cluster, caller->endpoint, call->asked);
    if (call->is_named && call->attempts == 1) {
        call->request.token = caller->token;
    }
    struct request *request = cluster_begin_request(calls->cluster, caller->endpoint, &call->request);
    request->call = call_name(calls, slot);
    request->is_asked = true;
    request->attempt = call->attempts;
    if (call->is_named) {
        request->settled = calls->pool[caller->oldest_named]->request.sequence - 1;
    }
    if (call->attempts > 1 && call->is_named && request->acts_again) {
        rename_attempt(calls, call, request);
    }
    bool tells_deadline = timer_is_armed(&call->deadline) && !call->caller->policy->hides_deadline;
    /* A search or a script may let the deadline pass before its timer fires. */
    const sim_time left = call->deadline.deadline > now ? call->deadline.deadline - now : 1;
    request->deadline = tells_deadline ? left : 0;
    sim_time wait = policy->retries.timeout > 0 ? policy->retries.timeout : SIM_NEVER;
    wait = policy->hedge > 0 && !call->is_hedged && policy->hedge < wait ? policy->hedge : wait;
    if (wait != SIM_NEVER) {
        timer_arm(calls->world, &call->attempt, now + wait);
    } else {
        timer_cancel(&call->attempt);
    }
    if (caller->owner->sent != NULL) {
        caller->owner->sent(caller->owner->context, call);
    }
    cluster_send_request(calls->cluster, call->asked, request);
}

static void join_queue(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    struct limits *limits = call->caller->limits;
    call->state = CALL_QUEUED;
    call->wait = cluster_wait_begins(calls->cluster, WAIT_CONNECTION);
    timer_cancel(&call->attempt);
    call->next_waiting = UINT32_MAX;
    call->previous_waiting = limits->last_waiting;
    if (limits->last_waiting != UINT32_MAX) {
        calls->pool[limits->last_waiting]->next_waiting = slot;
    } else {
        limits->first_waiting = slot;
    }
    limits->last_waiting = slot;
}

static void leave_queue(struct calls *calls, const struct call *call) {
    struct limits *limits = call->caller->limits;
    if (call->previous_waiting != UINT32_MAX) {
        calls->pool[call->previous_waiting]->next_waiting = call->next_waiting;
    } else {
        limits->first_waiting = call->next_waiting;
    }
    if (call->next_waiting != UINT32_MAX) {
        calls->pool[call->next_waiting]->previous_waiting = call->previous_waiting;
    } else {
        limits->last_waiting = call->previous_waiting;
    }
}

/* Sends the request as soon as a connection is free, if the breaker allows it. */
static void begin_try(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    struct limits *limits = call->caller->limits;
    const struct call_policy *policy = call->caller->policy;
    call->is_hedged = false;
    call->asked_before = NODE_NONE;
    if (!limits_may_ask(limits, policy, world_now(calls->world), &call->is_probe)) {
        call->state = CALL_REFUSED;
        call->reason = REASON_BREAKER;
        timer_arm(calls->world, &call->attempt, world_now(calls->world));
    } else if (policy->pool > 0 && limits->under_way >= policy->pool) {
        join_queue(calls, slot);
    } else {
        limits->under_way++;
        send_attempt(calls, slot);
    }
}

static bool is_late(const struct calls *calls, const struct call *call) {
    return call->has_deadline && call->deadline.deadline <= world_now(calls->world);
}

/* Ends an attempt: the breaker records the outcome, and the connection passes to the call that has waited longest. */
static void end_try(struct calls *calls, struct call *call, bool has_failed) {
    struct limits *limits = call->caller->limits;
    const struct call_policy *policy = call->caller->policy;
    if (call->state == CALL_QUEUED) {
        leave_queue(calls, call);
    }
    if (call->state == CALL_ASKING || call->is_probe) {
        limits_note_outcome(limits, policy, world_now(calls->world), has_failed, call->is_probe);
        call->is_probe = false;
    }
    if (call->state != CALL_ASKING) {
        return;
    }
    limits->under_way--;
    uint32_t next = limits->first_waiting;
    while (next != UINT32_MAX && is_late(calls, calls->pool[next])) { /* skips calls that end at this same instant */
        next = calls->pool[next]->next_waiting;
    }
    if (next != UINT32_MAX) {
        leave_queue(calls, calls->pool[next]);
        limits->under_way++;
        cluster_wait_ends(calls->cluster, WAIT_CONNECTION, calls->pool[next]->wait);
        send_attempt(calls, next);
        cluster_wait_ends(calls->cluster, WAIT_CONNECTION, 0);
    }
}

/* ---- The end of a call ---- */

static void finish(struct calls *calls, uint32_t slot, const struct reply *reply) {
    struct call *call = calls->pool[slot];
    const struct call_owner *owner = call->caller->owner;
    release_slot(calls, slot);
    owner->ended(owner->context, call, reply);
}

static void finish_without(struct calls *calls, uint32_t slot, bool is_overdue) {
    const struct call *call = calls->pool[slot];
    bool is_open = call->may_be_done || (calls->may_duplicate && call->attempts > 0);
    struct reply reply = {.from = NODE_NONE,
                          .status = is_open ? REPLY_UNKNOWN : REPLY_FAIL,
                          .hint = NODE_NONE,
                          .is_disconnected = call->is_disconnected,
                          .is_overdue = is_overdue,
                          .reason = call->reason};
    finish(calls, slot, &reply);
}

static void report_limit(const struct calls *calls, const struct caller *caller, const char *key, const char *what,
                         int64_t allowed) {
    const uint32_t system = cluster_system_of(calls->cluster, caller->route.first);
    client_hit_limit(calls->cluster, caller->endpoint, system, key, what, allowed);
}

static void note_failed(struct call *call, node_id node) {
    call->failed = call->failed == NODE_NONE ? node : call->failed;
}

/* Whether the call changes data, and so needs more than a leader that can serve reads. */
static bool changes(const struct call *call) {
    const struct request *request = &call->request;
    return !operation_kinds[request->kind].reads && (request->kind != OP_TRANSACTION || request->expected == 0);
}

bool call_is_overtaken(const struct call *call, sim_time since) {
    return call->state == CALL_ASKING && route_has_succeeded(call->route, call->asked, changes(call), since);
}

/* Whether a missing reply counts against the node. It does if the node had time to reply, and served no other call in
 * the second half of that time. The first half is ignored: the node may have served other calls just before it
 * crashed. */
static bool discredits(const struct calls *calls, const struct call *call) {
    sim_time waited = world_now(calls->world) - call->sent;
    return waited >= call->route->fastest && !call_is_overtaken(call, call->sent + waited / 2);
}

static void note_unanswered(struct calls *calls, const struct call *call, bool is_refused) {
    route_unanswered(call->route, calls->arena, routed_key(calls, call), call->asked, call->tried);
    down_nodes_suspect(call, calls->cluster, is_refused);
}

/* Gives up the attempts that have no reply yet. */
static void abandon_attempts(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    if (call->state == CALL_ASKING) {
        call->reason = REASON_TIMEOUT;
        call->may_be_done = true;
        note_failed(call, call->asked_before != NODE_NONE ? call->asked_before : call->asked);
        if (discredits(calls, call)) {
            note_unanswered(calls, call, false);
        }
        cancel_attempt(calls, call, slot, call->asked, call->number);
        cancel_attempt(calls, call, slot, call->asked_before, call->number - 1);
    }
}

void call_drop(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    if (call->state == CALL_ASKING) {
        cancel_attempt(calls, call, slot, call->asked, call->number);
        cancel_attempt(calls, call, slot, call->asked_before, call->number - 1);
    }
    end_try(calls, call, false);
    release_slot(calls, slot);
}

void call_forget(struct calls *calls, uint32_t slot) {
    release_slot(calls, slot);
}

void call_end_soon(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    call->has_deadline = true;
    call->has_own_deadline = false;
    timer_arm(calls->world, &call->deadline, world_now(calls->world));
}

static void give_up(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    bool is_overdue = call->failed == NODE_NONE && !call->has_own_deadline;
    report_limit(calls, call->caller, "deadline", "a request", call->caller->policy->deadline);
    abandon_attempts(calls, slot);
    end_try(calls, call, true);
    finish_without(calls, slot, is_overdue);
}

/* ---- Retries ---- */

static sim_time draw_backoff(const struct calls *calls, struct caller *caller, uint32_t tries) {
    const struct retries_config *retries = &caller->policy->retries;
    struct draw draw = draw_at(world_key(calls->world, caller->backoff_key), caller->backoffs++);
    double backoff = (double)dist_draw(&retries->backoff, &draw);
    for (uint32_t i = 1; i < tries && backoff < 1e15; i++) {
        backoff *= retries->multiplier;
    }
    sim_time wait = backoff < 1e15 ? (sim_time)backoff : (sim_time)1e15;
    return retries->full_jitter ? draw_between(&draw, 0, wait) : wait;
}

/* A route that learns leaves a silent node by itself. */
static bool is_marked(const struct call *call, node_id node) {
    return !route_learns(call->route->kind) && down_nodes_has(call->caller, node);
}

static bool is_avoided(const struct calls *calls, const struct call *call, node_id node) {
    return !route_learns(call->route->kind) &&
           (down_nodes_has(call->caller, node) || down_nodes_is_remote(call->caller, calls->cluster, node));
}

/* The node for a retry or a hedge. It is marked as down only if all nodes are that the caller may use. */
static node_id node_after(const struct calls *calls, struct call *call) {
    struct caller *caller = call->caller;
    const node_id asked = call->asked;
    down_nodes_reconnect(caller, calls->cluster);
    if (call->route->kind == ROUTE_REPLICA) {
        const node_id replica = replica_route_after(caller, calls->cluster, call->request.key, asked);
        if (replica != NODE_NONE) {
            return replica;
        }
    }
    if (is_marked(call, asked)) {
        const node_id other = down_nodes_replace(caller, calls->cluster, asked);
        return other != asked || caller->only_region != CONFIG_NO_REGION
                   ? other
                   : route_again(call->route, asked, &call->tried);
    }
    /* By distance, it first passes the nodes that it has not tried, and then all. */
    const uint32_t most = (call->route->distances != NULL ? 2 : 1) * call->route->count;
    node_id next = route_again(call->route, asked, &call->tried);
    for (uint32_t i = 1; i < most && is_avoided(calls, call, next); i++) {
        next = route_again(call->route, next, &call->tried);
    }
    return next;
}

/* The node has run the transaction, so it is the right one, and another node would only lead back to it. */
static bool is_aborted(const struct call *call) {
    return call->reason == REASON_CONFLICT || call->reason == REASON_DEADLOCK || call->reason == REASON_LOCKED;
}

/* Handles an attempt that failed without a result. */
static void try_again(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    struct caller *caller = call->caller;
    end_try(calls, call, true);
    if (call->tries >= caller->policy->retries.attempts) {
        report_limit(calls, caller, "retries.attempts", "a request", caller->policy->retries.attempts);
    }
    if (call->tries >= caller->policy->retries.attempts || !limits_take_retry(caller->limits, caller->policy)) {
        finish_without(calls, slot, false);
        return;
    }
    sim_time wait = draw_backoff(calls, caller, call->tries);
    call->tries++;
    call->hops = 0;
    call->had_hint = false;
    call->state = CALL_WAITING;
    const bool may_be_lost =
        caller->policy->retries.nearest_again && call->reason == REASON_TIMEOUT && !down_nodes_has(caller, call->asked);
    if (!is_aborted(call) && (!may_be_lost || !route_forgives_nearest(call->route, call->asked))) {
        call->asked = node_after(calls, call);
    }
    timer_arm(calls->world, &call->attempt, world_now(calls->world) + wait);
}

/* Sends the request to a second node; the first may still reply. */
static void hedge(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    const struct call_policy *policy = call->caller->policy;
    call->is_hedged = true;
    if (call->route->count > 1 && limits_take_retry(call->caller->limits, policy)) {
        call->may_be_done = true;
        call->asked_before = call->asked;
        call->asked = node_after(calls, call);
        send_attempt(calls, slot);
    } else if (policy->retries.timeout != SIM_NEVER && policy->retries.timeout > policy->hedge) {
        timer_arm(calls->world, &call->attempt, world_now(calls->world) + policy->retries.timeout - policy->hedge);
    }
}

/* ---- Timers ---- */

static void attempt_ran_out(struct calls *calls, uint32_t slot) {
    struct call *call = calls->pool[slot];
    const struct call_policy *policy = call->caller->policy;
    if (call->state == CALL_WAITING) {
        begin_try(calls, slot);
    } else if (call->state == CALL_REFUSED) {
        finish_without(calls, slot, false);
    } else if (policy->hedge > 0 && !call->is_hedged && policy->hedge < policy->retries.timeout) {
        hedge(calls, slot);
    } else {
        report_limit(calls, call->caller, "retries.timeout", "an attempt", policy->retries.timeout);
        abandon_attempts(calls, slot);
        try_again(calls, slot);
    }
}

static void on_timer(void *context, const struct event *event) {
    struct calls *calls = context;
    uint32_t slot = (uint32_t)event->word;
    struct call *call = calls->pool[slot];
    const struct call_owner *owner = call->caller->owner;
    if (call->state == CALL_PLANNED) {
        owner->due(owner->context, slot);
    } else if (owner->wake != NULL) {
        owner->wake(owner->context, call->caller->endpoint, call_name(calls, slot));
    } else if (event->kind == EVENT_DEADLINE) {
        give_up(calls, slot);
    } else {
        attempt_ran_out(calls, slot);
    }
}

/* By now both timers may have expired, or a reply may have arrived and started the next attempt. */
void call_act(struct calls *calls, node_id endpoint, uint64_t name) {
    uint32_t slot = call_find(calls, endpoint, name);
    if (slot == UINT32_MAX) {
        return;
    }
    const struct call *call = calls->pool[slot];
    if (call->has_deadline && !timer_is_armed(&call->deadline)) {
        give_up(calls, slot);
    } else if (call_name(calls, slot) == name && !timer_is_armed(&call->attempt) && call->state != CALL_QUEUED) {
        attempt_ran_out(calls, slot);
    }
}

/* ---- Replies ---- */

/* Hints are often stale for a moment. If they stay so, they can lead in a circle, away from the leader. So a caller
 * that they have misled in many attempts asks each node in turn, in the second round of an attempt. */
static void follow_redirect(struct calls *calls, uint32_t slot, const struct reply *reply) {
    struct call *call = calls->pool[slot];
    enum { MOST_CIRCLES = 10 };
    const bool is_misled = call->had_hint && call->route->circles >= MOST_CIRCLES;
    const node_id hint = is_misled && call->hops >= call->route->count ? NODE_NONE : reply->hint;
    call->had_hint = call->had_hint || (hint != NODE_NONE && call->hops < call->route->count);
    /* Otherwise even a planned handover would cost a timeout. Only the first attempt may miss a node that is back. */
    const bool skips_gone =
        call->caller->policy->knows_leader && call->tries == 1 && call->caller->policy->retries.attempts > 1;
    node_id next = route_redirect(call->route, call->asked, hint, skips_gone, &call->tried);
    if (next == NODE_NONE || ++call->hops > 2 * call->route->count) {
        call->route->circles += call->had_hint && !is_misled;
        call->reason = REASON_NO_LEADER;
        try_again(calls, slot);
        return;
    }
    call->asked = next;
    send_attempt(calls, slot);
}

static void succeed(struct calls *calls, uint32_t slot, const struct reply *reply) {
    struct call *call = calls->pool[slot];
    struct caller *caller = call->caller;
    caller->token = reply->token > caller->token ? reply->token : caller->token;
    node_id by = reply->ask > 0 && route_learns(call->route->kind) ? reply->ask - 1 : reply->from;
    route_served(call->route, calls->arena, routed_key(calls, call), by);
    sim_time took = world_now(calls->world) - call->sent;
    bool is_of_last = reply->call == call_name(calls, slot); /* `sent` is the time of the last request */
    if (is_of_last && (call->route->fastest == 0 || took < call->route->fastest)) {
        call->route->fastest = took;
    }
    if (caller->oldest != caller->newest) { /* the success matters only if other open calls can still time out */
        route_note_success(call->route, calls->arena, by, changes(call), world_now(calls->world));
    }
    if (call->state == CALL_ASKING && call->is_hedged && call->asked_before != NODE_NONE) {
        bool is_first = reply->call != call_name(calls, slot);
        cancel_attempt(calls, call, slot, is_first ? call->asked : call->asked_before, call->number - !is_first);
    }
    if (call->tries > 1 && call->failed != NODE_NONE) {
        client_note_retry(calls->cluster, caller->endpoint, call->failed, !changes(call));
    }
    end_try(calls, call, false);
    finish(calls, slot, reply);
}

/* The id of the other request of a hedged attempt; 0: there is none. */
static uint64_t hedged_name(const struct call *call, uint32_t slot) {
    bool has_two = call->state == CALL_ASKING && call->asked_before != NODE_NONE;
    return has_two ? attempt_name(call, slot, call->number - 1) : 0;
}

/* A caller that cancels attempts has closed their connections, so it ignores late replies. Other callers do as their
 * policy says. */
void call_answered(struct calls *calls, node_id endpoint, const struct reply *reply) {
    fetch_call(calls, reply->call);
    uint32_t slot = call_find(calls, endpoint, reply->call);
    if (slot == UINT32_MAX) {
        calls->late_successes += reply->status == REPLY_OK;
        return; /* the call has ended meanwhile */
    }
    struct call *call = calls->pool[slot];
    down_nodes_note_reply(call->caller, reply->from);
    bool is_current = call->state == CALL_ASKING && call_name(calls, slot) == reply->call;
    const struct call_policy *policy = call->caller->policy;
    bool is_given_up =
        !is_current && (policy->cancels || policy->ignores_late_replies) && reply->call != hedged_name(call, slot);
    if (reply->status == REPLY_OK && !is_given_up) {
        succeed(calls, slot, reply);
    } else if (!is_current) {
        calls->late_successes += reply->status == REPLY_OK;
        call->may_be_done = call->may_be_done || reply->status == REPLY_UNKNOWN || reply->status == REPLY_OK;
    } else if (reply->status == REPLY_REDIRECT) {
        follow_redirect(calls, slot, reply);
    } else {
        call->may_be_done = call->may_be_done || reply->status == REPLY_UNKNOWN;
        call->is_disconnected = reply->is_disconnected;
        call->reason = reply->is_disconnected ? REASON_DOWN : reply->reason;
        note_failed(call, call->asked);
        /* A failure may mean that another node now serves the key. */
        bool is_by_key = call->route->kind == ROUTE_KEY;
        if (reply->is_disconnected || (is_by_key && reply->status == REPLY_FAIL)) {
            note_unanswered(calls, call, reply->is_disconnected);
        }
        try_again(calls, slot);
    }
}

uint64_t calls_late_successes(const struct calls *calls) {
    return calls->late_successes;
}

static void on_client_reply(void *context, node_id client, const struct reply *reply) {
    call_answered(context, client, reply);
}

/* ---- The beginning ---- */

void call_plan(struct calls *calls, uint32_t slot, sim_time at) {
    struct call *call = calls->pool[slot];
    call->state = CALL_PLANNED;
    timer_arm(calls->world, &call->attempt, at);
}

/* A caller that is idle at first has still connected at the start. So it knows the leader, but not what a fault has
 * changed since. */
static void learn_first_leader(const struct calls *calls, struct route *route) {
    if (route->kind != ROUTE_LEADER || route->library != NODE_NONE) {
        return;
    }
    const uint32_t system = cluster_system_of(calls->cluster, route->first);
    const node_id leader = cluster_leader(calls->cluster, system);
    node_id *known = &calls->first_leaders[system];
    if (leader != NODE_NONE && (*known == NODE_NONE || cluster_occurrence_count(calls->cluster) == 0)) {
        *known = leader;
    }
    if (*known != NODE_NONE) {
        route->preferred = *known;
    }
}

static node_id choose_first_node(const struct calls *calls, const struct call *call) {
    struct caller *caller = call->caller;
    const uint64_t key = routed_key(calls, call), chance = world_key(calls->world, caller->route_key);
    const uint64_t number = caller->route_draws++;
    if (number == 0 && caller->policy->knows_leader) {
        learn_first_leader(calls, caller->write_route != NULL ? caller->write_route : &caller->route);
    }
    down_nodes_reconnect(caller, calls->cluster);
    if (call->route->kind == ROUTE_REPLICA) {
        const node_id replica = replica_route_first(caller, calls->cluster, key, draw_at(chance, number));
        if (replica != NODE_NONE) {
            return replica;
        }
    }
    route_return_to_library(call->route, calls->cluster);
    node_id node = route_first(call->route, key, chance, number);
    if (caller->policy->writes_near > 0 && changes(call)) {
        const node_id store = cluster_system(calls->cluster, caller->policy->writes_near - 1)->first_node;
        node = route_nearest_to(call->route, calls->cluster, store);
    }
    return is_avoided(calls, call, node) ? down_nodes_replace(caller, calls->cluster, node) : node;
}

static void open_call(struct calls *calls, uint32_t slot, sim_time deadline, node_id first) {
    struct call *call = calls->pool[slot];
    struct caller *caller = call->caller;
    call->route = caller->write_route != NULL && changes(call) ? caller->write_route : &caller->route;
    call->tries = 1;
    call->tried = 0;
    call->hops = call->attempts = 0;
    call->had_hint = false;
    call->may_be_done = call->is_probe = call->is_disconnected = false;
    call->failed = NODE_NONE;
    call->reason = REASON_TIMEOUT;
    call->asked = first != NODE_NONE ? first : choose_first_node(calls, call);
    link_call(calls, slot);
    limits_note_call(caller->limits, caller->policy);
    call->has_deadline = deadline != SIM_NEVER;
    if (call->has_deadline) {
        timer_arm(calls->world, &call->deadline, deadline);
    }
}

void call_begin(struct calls *calls, uint32_t slot, sim_time deadline, node_id first) {
    open_call(calls, slot, deadline, first);
    begin_try(calls, slot);
}

void call_begin_after(struct calls *calls, uint32_t slot, sim_time deadline, sim_time wait) {
    struct call *call = calls->pool[slot];
    assert(deadline != SIM_NEVER || wait != SIM_NEVER);
    open_call(calls, slot, deadline, NODE_NONE);
    call->state = CALL_WAITING;
    call->asked_before = NODE_NONE;
    if (wait != SIM_NEVER) {
        timer_arm(calls->world, &call->attempt, world_now(calls->world) + wait);
    }
}

/* ---- All calls ---- */

static bool may_duplicate(const struct cluster_config *config) {
    const struct network_config *network = config->network;
    bool may = network->base.duplicate > 0;
    for (uint32_t i = 0; i < network->link_count; i++) {
        may = may || network->links[i].path.duplicate > 0;
    }
    for (uint32_t i = 0; i < network->message_count; i++) {
        may = may || network->messages[i].path.duplicate > 0;
    }
    for (uint32_t i = 0; i < config->fault_count; i++) {
        may = may || config->faults[i].duplicate > 0;
    }
    return may;
}

void calls_change(struct calls *calls) {
    calls->may_duplicate = calls->may_duplicate || may_duplicate(cluster_configuration(calls->cluster));
}

struct calls *calls_new(struct cluster *cluster) {
    struct world *world = cluster_world(cluster);
    struct calls *calls = arena_alloc(world_state(world), sizeof *calls);
    calls->cluster = cluster;
    calls->world = world;
    calls->arena = world_state(world);
    const uint32_t systems = cluster_configuration(cluster)->system_count;
    calls->first_leaders = arena_alloc(calls->arena, systems * sizeof *calls->first_leaders);
    for (uint32_t i = 0; i < systems; i++) {
        calls->first_leaders[i] = NODE_NONE;
    }
    calls_change(calls);
    cluster_on_reply(cluster, on_client_reply, calls);
    world_on(world, EVENT_DEADLINE, on_timer, calls);
    world_on(world, EVENT_ATTEMPT, on_timer, calls);
    cluster_name_kind(cluster, EVENT_DEADLINE, "abandons a request at its deadline");
    cluster_name_kind(cluster, EVENT_ATTEMPT, "ends an attempt, or starts the next one");
    return calls;
}

struct cluster *calls_cluster(const struct calls *calls) {
    return calls->cluster;
}

uint32_t calls_count(const struct calls *calls) {
    return calls->pool_count;
}

struct call *calls_at(const struct calls *calls, uint32_t slot) {
    return calls->pool[slot];
}
