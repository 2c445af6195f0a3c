/* The clients of all workloads, and when they act. */
#include "sim/load/internal.h"

#include "sim/base/hash.h"
#include "sim/load/arrivals.h"
#include "sim/machine/application.h"

#include <assert.h>
#include <float.h>

/* ---- Arrivals ---- */

void load_arrange_arrival(struct load *load, uint32_t index, sim_time after) {
    struct client *client = &load->clients[index];
    const struct workload_config *workload = load_workload_of(load, client);
    sim_time at = world_now(load->world) + after;
    const sim_time until = workload->until, real = load_next_real(workload, at);
    if (real != at && real != SIM_NEVER) { /* a closed loop goes on as it began */
        struct draw draw = draw_at(world_key(load->world, client->arrival_key), client->arrivals++);
        load_arrange_arrival(
            load, index, real + draw_between(&draw, 0, (sim_time)dist_mean(&workload->think)) - world_now(load->world));
        return;
    }
    at = real;
    if (at < load->config->duration && (until == SIM_NEVER || at < until)) {
        timer_arm(load->world, &client->arrival, at);
    }
}

static void arrange_next(struct load *load, uint32_t index, sim_time before) {
    struct client *client = &load->clients[index];
    const struct workload_config *workload = load_workload_of(load, client);
    sim_time at = arrivals_next(&load->states[client->workload].arrivals,
                                index - (uint32_t)(workload->first_client - load->first_client), before,
                                world_key(load->world, client->arrival_key), &client->arrivals);
    const sim_time real = load_next_real(workload, at);
    if (real != at) {
        client->arrivals = workload->arrivals == ARRIVALS_UNIFORM ? 0 : client->arrivals; /* they are staggered again */
        if (real != SIM_NEVER) {
            arrange_next(load, index, real);
        }
        return;
    }
    if (at != SIM_NEVER) { /* a recorded time has passed if the arrival before it was held back */
        load_arrange_arrival(load, index, at > world_now(load->world) ? at - world_now(load->world) : 0);
    }
}

#define READY_POLL (10 * SIM_MILLISECOND) /* for clients that have no arrival times of their own */

static bool has_started(struct load *load, const struct client *client) {
    struct workload_state *state = &load->states[client->workload];
    if (state->has_started || world_now(load->world) >= load_workload_of(load, client)->ready_by) {
        return true;
    }
    const struct cluster_config *config = cluster_configuration(load->cluster);
    for (uint32_t i = 0; i < config->system_count; i++) {
        if (cluster_awaits_first_leader(load->cluster, i)) {
            load->waited_until = world_now(load->world);
            return false;
        }
    }
    state->has_started = true;
    return true;
}

/* Drops an arrival with the draw of its operation. So later requests are the same for designs that are ready at
 * different times. */
static void skip_arrival(struct load *load, uint32_t index) {
    struct client *client = &load->clients[index];
    if (load_workload_of(load, client)->arrivals == ARRIVALS_CLOSED) {
        load_arrange_arrival(load, index, READY_POLL);
    } else {
        client->draws++;
    }
}

static void on_arrival(void *context, const struct event *event) {
    struct load *load = context;
    uint32_t index = (uint32_t)event->word;
    struct client *client = &load->clients[index];
    if (event->flags == IS_PROBE) {
        const struct plan probe = load_probe_due(load, event);
        if (!application_is_starting(load->cluster) && has_started(load, client)) {
            const struct plan plan = load_new_plan(load, client, probe);
            load_invoke(load, index, &plan);
        }
        return;
    }
    if (application_is_starting(load->cluster)) {
        if (event->flags != IS_BESIDES) {
            load_arrange_arrival(load, index, APPLICATION_RETRY);
        }
        return;
    }
    if (client->consumer != NULL) {
        load_consumer_go_on(load, index);
        return;
    }
    if (load_workload_of(load, client)->arrivals != ARRIVALS_CLOSED && event->flags != IS_BESIDES) {
        arrange_next(load, index, world_now(load->world));
    }
    if (event->flags != IS_BESIDES && !has_started(load, client)) {
        skip_arrival(load, index);
        return;
    }
    const struct workload_config *workload = load_workload_of(load, client);
    uint32_t aimed = (uint32_t)(event->word >> AIM_SHIFT);
    struct plan plan;
    if (aimed > 0 && aimed <= workload->besides_count && workload->aims != NULL && workload->aims[aimed - 1].is_set) {
        const struct aim *aim = &workload->aims[aimed - 1];
        plan = (struct plan){
            .kind = aim->kind, .key = aim->key, .first = aim->through != NODE_NONE ? aim->through + 1 : 0};
        plan.parts = aim->kind == OP_LOAD ? workload->feed.page : 0;
    } else {
        plan = load_new_plan(load, client, (struct plan){});
    }
    load_invoke(load, index, &plan);
}

/* ---- Saving ---- */

/* The open operation of the call in a slot; NULL if there is none, or the call is not a client's. */
static struct operation *open_operation(const struct load *load, uint32_t slot) {
    const struct call *call = calls_at(load->calls, slot);
    bool is_ours = call_is_open(call) && call->caller->owner == &load->owner;
    return is_ours ? load_operation(load, load->invocations[slot].index) : NULL;
}

void load_give_up(const struct load *load, uint32_t slot) {
    struct operation *operation = open_operation(load, slot);
    if (operation != NULL) {
        operation->completed = world_now(load->world);
    }
}

/* Saves open operations, because they change when they end. */
static void keep_open_operations(void *context, struct snapshot *snapshot) {
    const struct load *load = context;
    for (uint32_t i = 0; i < calls_count(load->calls); i++) {
        struct operation *operation = open_operation(load, i);
        if (operation != NULL) {
            uint32_t messages = operation->kind == OP_TRANSACTION ? load_count_messages(load, operation) : 0;
            snapshot_keep(snapshot, operation, (1 + messages) * sizeof *operation);
        }
    }
    for (uint32_t i = 0; i < load->client_count; i++) {
        if (load->clients[i].consumer != NULL) {
            load_consumer_save(load, i, snapshot);
        }
    }
}

/* ---- Building ---- */

static bool is_one_by_one(const struct load *load, uint32_t index) {
    const struct workload_config *workload = load_workload_of(load, &load->clients[index]);
    return workload_has_messages(workload) && workload->parts > 0 && load->clients[index].consumer == NULL;
}

static void set_policy(struct load *load, uint32_t index) {
    struct client *client = &load->clients[index];
    struct call_policy *one_by_one = &load->states[client->workload].one_by_one;
    *one_by_one = load_workload_of(load, client)->policy;
    one_by_one->pool = 1;
    client->caller.policy = is_one_by_one(load, index) ? one_by_one : &load_workload_of(load, client)->policy;
}

static void init_client(struct load *load, uint32_t index, uint32_t workload_index) {
    struct client *client = &load->clients[index];
    const struct workload_config *workload = &load->config->workloads[workload_index];
    node_id endpoint = load->first_client + index;
    uint64_t name = hash_text(cluster_name(load->cluster, endpoint));
    uint64_t seed = world_seed(load->world);
    client->workload = workload_index;
    client->arrival_key = draw_key(seed, DRAW_ARRIVAL, name);
    client->operation_key = draw_key(seed, DRAW_OPERATION, name);
    timer_init(&client->arrival, EVENT_ARRIVAL, endpoint, 0, index);
    if (workload->compare == COMPARED_BY_VERSION) {
        client->versions = arena_alloc(load->arena, SEEN_KEYS * sizeof *client->versions);
    }
    client->caller = (struct caller){.owner = &load->owner, .limits = &load->states[workload_index].limits};
    caller_init(&client->caller, load->cluster, &workload->policy, workload->target, endpoint,
                endpoint - workload->first_client);
    if (endpoint - workload->first_client >= workload->clients) {
        load_consumer_init(load, index, endpoint - workload->first_client - workload->clients);
    }
    if (is_one_by_one(load, index)) {
        client->caller.limits = arena_alloc(load->arena, sizeof *client->caller.limits);
        limits_init(client->caller.limits, load->arena, &workload->policy);
    }
    set_policy(load, index);
}

bool load_is_arrival(const struct event *event) {
    return event->kind == EVENT_ARRIVAL;
}

struct load *load_new(struct calls *calls, const struct load_config *config) {
    struct cluster *cluster = calls_cluster(calls);
    struct world *world = cluster_world(cluster);
    struct arena *arena = world_state(world);
    struct load *load = arena_alloc(arena, sizeof *load);
    load->cluster = cluster;
    load->world = world;
    load->arena = arena;
    load->config = config;
    load->history.arena = world_stream(world, "the history of a run");
    load_judged_init(load);
    world_on_save(world, keep_open_operations, load);
    load->calls = calls;
    load->owner = (struct call_owner){.context = load, .due = load_on_due, .ended = load_on_end};
    load->first_client = cluster_node_count(cluster);
    for (uint32_t i = 0; i < config->workload_count; i++) {
        load->client_count += workload_endpoints(&config->workloads[i]);
    }
    load->clients = arena_alloc(arena, load->client_count * sizeof *load->clients);
    load->states = arena_alloc(arena, config->workload_count * sizeof *load->states);
    uint32_t index = 0;
    for (uint32_t i = 0; i < config->workload_count; i++) {
        load->states[i].arrivals = arrivals_prepare(arena, &config->workloads[i], config);
        keys_init(&load->states[i].keys, &config->workloads[i].keys);
        limits_init(&load->states[i].limits, arena, &config->workloads[i].policy);
        if (workload_has_transactions(&config->workloads[i])) {
            load->states[i].changes = arena_alloc(arena, config->workloads[i].keys.count * sizeof(uint32_t));
        }
        if (workload_kinds[config->workloads[i].kind].init != NULL) {
            workload_kinds[config->workloads[i].kind].init(load, i);
        }
        for (uint32_t k = 0; k < workload_endpoints(&config->workloads[i]); k++) {
            init_client(load, index++, i);
        }
    }
    world_on(world, EVENT_ARRIVAL, on_arrival, load);
    world_on(world, EVENT_CONSUMER_CRASH, load_consumer_on_crash, load);
    cluster_name_kind(cluster, EVENT_ARRIVAL, "starts the next operation or message");
    cluster_name_kind(cluster, EVENT_CONSUMER_CRASH, "crashes");
    return load;
}

static void arrange_besides(struct load *load, const struct workload_config *workload) {
    for (uint32_t i = 0; i < workload->besides_count; i++) {
        bool is_aimed = workload->aims != NULL && workload->aims[i].is_set;
        node_id client = workload->first_client + (is_aimed ? workload->aims[i].client : i % workload->clients);
        uint64_t word = (uint64_t)(is_aimed ? i + 1 : 0) << AIM_SHIFT | (client - load->first_client);
        world_schedule(load->world, workload->besides[i],
                       (struct event){.kind = EVENT_ARRIVAL, .flags = IS_BESIDES, .node = client, .word = word});
    }
}

void load_start(struct load *load) {
    for (uint32_t i = 0; i < load->client_count; i++) {
        struct client *client = &load->clients[i];
        const struct workload_config *workload = load_workload_of(load, client);
        if (client->consumer != NULL) {
            load_consumer_start(load, i);
        } else if (workload->arrivals == ARRIVALS_CLOSED) {
            struct draw draw = draw_at(world_key(load->world, client->arrival_key), client->arrivals++);
            load_arrange_arrival(load, i, workload->from + dist_draw(&workload->think, &draw));
        } else {
            arrange_next(load, i, workload->from);
        }
    }
    for (uint32_t i = 0; i < load->config->workload_count; i++) {
        const struct workload_description *kind = &workload_kinds[load->config->workloads[i].kind];
        if (kind->start != NULL) {
            kind->start(load, i);
        }
        arrange_besides(load, &load->config->workloads[i]);
        load_probes_start(load, i);
    }
}

static bool arrives_alike(const struct workload_config *a, const struct workload_config *b) {
    bool is_same = a->arrivals == b->arrivals && a->rate == b->rate && a->ramp_count == b->ramp_count &&
                   a->trace_count == b->trace_count;
    for (uint32_t i = 0; is_same && i < a->ramp_count; i++) {
        is_same = a->ramp[i].at == b->ramp[i].at && a->ramp[i].factor == b->ramp[i].factor;
    }
    for (uint32_t i = 0; is_same && i < a->trace_count; i++) {
        is_same = a->trace[i] == b->trace[i];
    }
    return is_same;
}

/* Schedules the next arrival according to the new configuration. */
static void reschedule(struct load *load, uint32_t index) {
    struct client *client = &load->clients[index];
    const struct workload_config *workload = load_workload_of(load, client);
    sim_time now = world_now(load->world);
    timer_cancel(&client->arrival);
    if (workload->arrivals == ARRIVALS_TRACE) { /* skip arrivals that have passed */
        client->arrivals = 0;
        uint32_t offset = index - (uint32_t)(workload->first_client - load->first_client);
        while (offset + client->arrivals * workload->clients < workload->trace_count &&
               workload->trace[offset + client->arrivals * workload->clients] <= now) {
            client->arrivals++;
        }
    }
    sim_time begins = now > workload->from ? now : workload->from;
    if (workload->arrivals != ARRIVALS_CLOSED) {
        arrange_next(load, index, begins);
    } else if (client->caller.oldest == UINT32_MAX) { /* otherwise the next operation starts when the open one ends */
        struct draw draw = draw_at(world_key(load->world, client->arrival_key), client->arrivals++);
        load_arrange_arrival(load, index, begins - now + dist_draw(&workload->think, &draw));
    }
}

void load_change(struct load *load, const struct load_config *config) {
    const struct load_config *before = load->config;
    load->config = config;
    calls_change(load->calls);
    for (uint32_t i = 0; i < config->workload_count; i++) {
        load->states[i].arrivals = arrivals_prepare(world_state(load->world), &config->workloads[i], config);
    }
    for (uint32_t i = 0; i < load->client_count; i++) {
        uint32_t workload = load->clients[i].workload;
        set_policy(load, i);
        if (load->clients[i].consumer == NULL &&
            !arrives_alike(&before->workloads[workload], &config->workloads[workload])) {
            reschedule(load, i);
        }
    }
}

void load_redraw(struct load *load) {
    for (uint32_t i = 0; i < load->client_count; i++) {
        const struct workload_config *workload = load_workload_of(load, &load->clients[i]);
        bool is_random = workload->arrivals == ARRIVALS_POISSON ||
                         (workload->arrivals == ARRIVALS_CLOSED && workload->think.kind == DIST_EXPONENTIAL);
        if (load->clients[i].consumer != NULL) {
            load_consumer_redraw(load, i);
        } else if (is_random) {
            reschedule(load, i);
        }
    }
}

void load_finish(struct load *load) {
    for (uint32_t i = 0; i < calls_count(load->calls); i++) {
        struct operation *operation = open_operation(load, i);
        if (operation != NULL) {
            operation->attempts = load_attempts(calls_at(load->calls, i));
            if (operation->kind == OP_TRANSACTION) {
                load_end_messages(load, load->invocations[i].index);
            }
        }
    }
}

double load_peak_over(const struct load *load, sim_time at) {
    double most = 1;
    for (uint32_t i = 0; i < load->config->workload_count; i++) {
        const struct arrivals *arrivals = &load->states[i].arrivals;
        const double factor = arrivals_factor(arrivals, at);
        const double own = factor > 0 ? arrivals->most / factor : DBL_MAX;
        most = own > most ? own : most;
    }
    return most;
}

bool load_has_asked(const struct load *load, uint32_t workload, sim_time since) {
    return load->states[workload].has_asked && load->states[workload].last_asked >= since;
}

bool load_has_met(const struct load *load, sim_time since) {
    for (uint32_t i = 0; i < load->config->workload_count; i++) {
        if (load_has_asked(load, i, since) || load->states[i].last_ended > since) {
            return true;
        }
    }
    for (uint32_t slot = 0; slot < calls_count(load->calls); slot++) {
        if (open_operation(load, slot) != NULL) {
            return true;
        }
    }
    return false;
}

bool load_is_cut_short(const struct load *load, sim_time since) {
    for (uint32_t i = 0; i < load->config->workload_count; i++) {
        if (load->states[i].last_counted > since) {
            return false;
        }
    }
    return load_has_met(load, load->config->duration);
}

sim_time load_waited_until(const struct load *load) {
    return load->waited_until;
}

struct load_ended load_ended(const struct load *load) {
    return load->ended;
}

double load_calm_aborted_part(const struct load *load) {
    const struct load_ended *ended = &load->ended;
    if (ended->calm_failures > 0) {
        return (double)ended->calm_aborted / (double)ended->calm_failures;
    }
    return ended->aborted > 0 ? (double)ended->aborted / (double)(ended->fail + ended->unknown) : 0;
}

uint32_t load_under_way(const struct load *load, uint32_t *asked) {
    uint32_t count = 0;
    for (uint32_t slot = 0; slot < calls_count(load->calls); slot++) {
        const struct call *call = calls_at(load->calls, slot);
        if (call_is_open(call) && call->caller->owner == &load->owner) {
            count++;
            if (call->state == CALL_ASKING && call->asked < load->first_client) {
                asked[call->asked]++;
            }
        }
    }
    return count;
}

double load_waited_s(const struct load *load) {
    double sum_s = 0;
    for (uint32_t slot = 0; slot < calls_count(load->calls); slot++) {
        const struct call *call = calls_at(load->calls, slot);
        if (call_is_open(call) && call->caller->owner == &load->owner) {
            sum_s += (double)(world_now(load->world) - call->invoked) / 1e9;
        }
    }
    return sum_s;
}

uint64_t load_digest(const struct load *load, bool may_begin) {
    uint64_t sum = 0;
    for (uint32_t i = 0; may_begin && i < load->history.count; i++) {
        const struct operation *it = &load->history.operations[i];
        uint64_t hash = hash_add(hash_add(hash_mix(it->process), it->kind), it->key);
        sum += hash_add(hash_add(hash, it->outcome), (uint64_t)it->result);
    }
    for (uint32_t i = 0; i < load->client_count; i++) {
        const struct caller *caller = &load->clients[i].caller;
        bool counts = may_begin || caller->oldest != UINT32_MAX;
        sum += counts ? hash_add(hash_mix(i), caller_digest(load->calls, caller)) : 0;
    }
    return sum;
}

const struct history *load_history(const struct load *load) {
    return load->released > 0 ? &load->judged : &load->history;
}

const struct absence *load_absences(const struct load *load, uint32_t *count) {
    *count = load->absence_count;
    return load->absences;
}
