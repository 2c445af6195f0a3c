/* Processes and their machines: how they boot, crash and pause. This file also tracks the callers that wait for a
 * node's reply, and notifies them if no reply will come.
 *
 * When a process crashes but its machine stays up, the operating system closes its connections. Each request without a
 * reply is reset, which leaves its outcome unknown; each later request is refused, so it was certainly not done. Nodes
 * that it has talked to get a notice, if their model wants one. A machine without power sends nothing, so its callers
 * time out. */
#include "sim/base/hash.h"
#include "sim/machine/inspect/deeds.h"
#include "sim/machine/internal.h"
#include "sim/machine/operation.h"

#include <assert.h>
#include <string.h>

/* ---- Requests without a reply ---- */

struct open_call {
    uint64_t call;
    sim_time since;
    node_id from, at;
    uint32_t next; /* number of the next entry in its bucket, plus 1; 0: none */
    bool is_asked; /* as in the request */
};

/* No caller waits longer than this. Older calls are removed whenever the number of calls has doubled since the last
 * removal. */
static const sim_time longest_wait = 300 * SIM_SECOND;
enum { FEW_CALLS = 1024 };

/* Few buckets are in use, so that a processor can predict that a search ends at once. */
enum { BUCKETS_PER_CALL = 8, LEAST_ROOM = 128 };

static uint32_t *bucket_of(const struct open_calls *calls, node_id from, uint64_t call) {
    uint64_t hash = (call + ((uint64_t)from << 16)) * DRAW_GOLDEN >> 32;
    return &calls->buckets[hash * calls->bucket_count >> 32];
}

/* The link that holds the call's number plus 1, or the 0 that ends its bucket. */
static uint32_t *link_to(const struct open_calls *calls, node_id from, uint64_t call) {
    uint32_t *link = bucket_of(calls, from, call);
    while (*link != 0 && (calls->entries[*link - 1].call != call || calls->entries[*link - 1].from != from)) {
        link = &calls->entries[*link - 1].next;
    }
    return link;
}

static void remove_call(struct open_calls *calls, uint32_t *link) {
    uint32_t number = *link - 1, last = --calls->count;
    const struct open_call *moved = &calls->entries[last];
    *link = calls->entries[number].next;
    if (number != last) {
        *link_to(calls, moved->from, moved->call) = number + 1;
        calls->entries[number] = *moved;
    }
}

/* The buckets also become fewer after a burst, so that those in use stay in the cache. */
static bool has_fitting_buckets(const struct open_calls *calls) {
    uint32_t room = calls->bucket_count / BUCKETS_PER_CALL;
    return calls->count < room && (room <= LEAST_ROOM || calls->count >= room / 16);
}

static SELDOM void fit_buckets(struct cluster *cluster) {
    struct open_calls *calls = &cluster->calls;
    uint32_t room = calls->bucket_count / BUCKETS_PER_CALL;
    room = room == 0 ? 8 : calls->count >= room ? 2 * room : room / 4;
    calls->entries =
        arena_array_reserve(cluster->arena, calls->entries, room - 1, &calls->capacity, sizeof *calls->entries);
    arena_free(cluster->arena, calls->buckets, calls->bucket_count * sizeof *calls->buckets);
    calls->bucket_count = room * BUCKETS_PER_CALL;
    calls->buckets = arena_alloc(cluster->arena, calls->bucket_count * sizeof *calls->buckets);
    for (uint32_t i = 0; i < calls->count; i++) {
        uint32_t *bucket = bucket_of(calls, calls->entries[i].from, calls->entries[i].call);
        calls->entries[i].next = *bucket;
        *bucket = i + 1;
    }
}

static SELDOM void forget_old(struct cluster *cluster) {
    struct open_calls *calls = &cluster->calls;
    sim_time now = world_now(cluster->world);
    for (uint32_t i = calls->count; i-- > 0;) { /* the last call moves into a removed call's slot */
        const struct open_call *open = &calls->entries[i];
        if (now - open->since > longest_wait) {
            remove_call(calls, link_to(calls, open->from, open->call));
        }
    }
    calls->most = calls->count < FEW_CALLS ? 2 * FEW_CALLS : 2 * calls->count;
}

struct request *cluster_begin_request(struct cluster *cluster, node_id client, const struct request *request) {
    struct request *begun = (void *)packet_new(cluster, client, TYPE_REQUEST, 0, request, sizeof *request)->body;
    begun->from = client;
    return begun;
}

void cluster_send_request(struct cluster *cluster, node_id to, struct request *begun) {
    struct packet *packet = (void *)((char *)begun - offsetof(struct packet, body));
    packet->encoded_bytes = net_request_bytes(begun);
    if (begun->attempt <= 1 && to < cluster->node_count) {
        struct traffic *traffic = &cluster->traffic[cluster->nodes[to].system_index];
        ++*(operation_kinds[begun->kind].reads ? &traffic->reads : &traffic->writes);
    }
    if (cluster->calls.bucket_count > 0) { /* for process_accept */
        __builtin_prefetch(bucket_of(&cluster->calls, packet->from, begun->call));
    }
    net_send(cluster, to, packet);
}

void process_accept(struct node *node, const struct packet *request) {
    struct cluster *cluster = node->cluster;
    struct open_calls *calls = &cluster->calls;
    if (calls->count >= calls->most) {
        forget_old(cluster);
    }
    if (!has_fitting_buckets(calls)) {
        fit_buckets(cluster);
    }
    const struct request *asked = (const struct request *)(const void *)request->body;
    uint32_t *link = link_to(calls, request->from, asked->call);
    if (*link == 0) {
        calls->entries[calls->count].next = 0;
        *link = ++calls->count;
    }
    struct open_call *open = &calls->entries[*link - 1];
    open->call = asked->call;
    open->since = world_now(cluster->world);
    open->from = request->from;
    open->at = node->id;
    open->is_asked = asked->is_asked;
    net_fetch_link(cluster, node->id, request->from); /* for the reply */
}

/* The reply may come from another node: in chain replication, the head gets the request and the tail replies. */
void process_send(struct node *node, node_id to, struct packet *packet) {
    struct open_calls *calls = &node->cluster->calls;
    if (packet->type == TYPE_REPLY && calls->count > 0) {
        uint32_t *link = link_to(calls, to, ((const struct reply *)(const void *)packet->body)->call);
        if (*link != 0) {
            remove_call(calls, link);
        }
    }
    net_send(node->cluster, to, packet);
}

/* Replies on behalf of the process. `reply` must have the request's `call` and `is_asked`. */
static void reply_for_process(struct node *node, node_id to, struct reply reply) {
    reply.from = node->id;
    reply.hint = NODE_NONE;
    net_send(node->cluster, to,
             packet_new(node->cluster, node->id, TYPE_REPLY, net_reply_bytes(&reply), &reply, sizeof reply));
}

/* A client in a region has not failed with the node that runs its library, and needs no timeout to go on without it. */
static bool notices_failure(const struct node *node, node_id client) {
    return node->cluster->regions[client] != CONFIG_NO_REGION && net_runs_in_client(node->cluster, node->id, client);
}

static void forget_calls(struct node *node, bool tells) {
    struct open_calls *calls = &node->cluster->calls;
    for (uint32_t i = calls->count; i-- > 0;) {
        struct open_call open = calls->entries[i];
        if (open.at == node->id) {
            remove_call(calls, link_to(calls, open.from, open.call));
            if (tells || notices_failure(node, open.from)) {
                reply_for_process(node, open.from,
                                  (struct reply){.status = REPLY_UNKNOWN,
                                                 .call = open.call,
                                                 .is_asked = open.is_asked,
                                                 .is_disconnected = true});
            }
        }
    }
}

static void refuse(struct node *node, const struct packet *packet, bool is_disconnected) {
    const struct request *request = (const struct request *)(const void *)packet->body;
    reply_for_process(node, packet->from,
                      (struct reply){.status = REPLY_FAIL,
                                     .call = request->call,
                                     .is_asked = request->is_asked,
                                     .is_disconnected = is_disconnected});
}

void process_refuse(struct node *node, const struct packet *packet) {
    bool is_answered = packet->type == TYPE_REQUEST || node->cluster->outside != NULL;
    bool is_silent = node->is_dark && !notices_failure(node, packet->from);
    if (node->is_up || is_silent || !is_answered || cluster_is_cut(node->cluster, packet->from, node->id)) {
        return;
    }
    if (packet->type == TYPE_REQUEST) {
        refuse(node, packet, true);
    } else {
        outside_tell_refusal(node, packet);
    }
}

bool process_intercepts(struct node *node, const struct packet *request) {
    const struct request *asked = (const struct request *)(const void *)request->body;
    if (node->is_draining || (node->is_leaving && asked->is_ping)) {
        refuse(node, request, true);
        return true;
    }
    if (asked->only_connects) {
        reply_for_process(node, request->from,
                          (struct reply){.status = REPLY_OK, .call = asked->call, .is_asked = asked->is_asked});
        return true;
    }
    if (node->refusals == 0 || node->pauses > 0) {
        return false;
    }
    faults_count_refusal(node->cluster, node->id);
    refuse(node, request, false);
    return true;
}

bool process_has_open_calls(const struct node *node) {
    const struct open_calls *calls = &node->cluster->calls;
    for (uint32_t i = 0; i < calls->count; i++) {
        if (calls->entries[i].at == node->id) {
            return true;
        }
    }
    return false;
}

/* ---- Closed connections ---- */

static bool notices_closed(const struct system_config *system) {
    const struct model *model = system->model;
    return model->closed != NULL && (model->notices_closed == NULL || model->notices_closed(system->params));
}

static bool is_dependency(const struct cluster *cluster, node_id endpoint, uint32_t system) {
    return endpoint < cluster_node_count(cluster) && system_uses(cluster->nodes[endpoint].system, system);
}

/* `origin` is the endpoint whose process has ended, plus 1, if `from` only passes the notice on; otherwise 0. */
static void send_notices(struct cluster *cluster, node_id from, uint64_t origin) {
    enum { NOTICE_BYTES = 32 };
    const struct system_config *systems = cluster->config->systems;
    for (uint32_t s = 0; s < cluster->config->system_count; s++) {
        bool is_told = origin == 0 && notices_closed(&systems[s]);
        if (!is_told && is_dependency(cluster, from, s)) {
            is_told = notices_closed(&systems[cluster_keeper(cluster, s)]);
        }
        for (node_id to = systems[s].first_node; is_told && to < systems[s].first_node + systems[s].nodes; to++) {
            if (to != from && net_has_link(cluster, from, to)) {
                net_send(cluster, to,
                         packet_new(cluster, from, cluster->closed_type, NOTICE_BYTES, &origin, sizeof origin));
            }
        }
    }
}

void process_close_connections(struct cluster *cluster, node_id endpoint) {
    send_notices(cluster, endpoint, 0);
}

/* A proxy closes its connection to the server when its client has closed the one to the proxy. */
void process_on_closed(struct node *node, const struct packet *notice) {
    uint64_t origin = *(const uint64_t *)(const void *)notice->body;
    node_id peer = origin != 0 ? (node_id)(origin - 1) : notice->from;
    if (notices_closed(node->system)) {
        node->system->model->closed(node, node->state, peer);
    } else {
        send_notices(node->cluster, node->id, (uint64_t)peer + 1);
    }
}

/* ---- Life ---- */

bool node_is_alive(const struct node *node) {
    return node->is_up || (node->disk != NULL && timer_is_armed(&node->disk->booting));
}

sim_time cluster_boot_began(const struct cluster *cluster, node_id id) {
    const struct disk *disk = cluster->nodes[id].disk;
    return disk != NULL ? disk->boot_began : world_now(cluster->world);
}

static void start_process(struct node *node) {
    struct cluster *cluster = node->cluster;
    checkpoint_take(node); /* a recovery ends with one */
    node->is_up = true;
    node->role = ROLE_NONE;
    node->term = 0;
    bool is_restart = node->boots++ > 0;
    if (is_restart) {
        deeds_note_restart(node);
    }
    node->state = arena_alloc(cluster->arena, node->system->model->state_bytes);
    for (uint32_t i = 0; i < cluster->observer_count; i++) {
        if (cluster->observers[i].booted != NULL) {
            cluster->observers[i].booted(cluster->observers[i].context, node->id, is_restart);
        }
    }
    if (cluster->call_hooks.booted != NULL) {
        cluster->call_hooks.booted(cluster->call_hooks.context, node->id);
    }
    const struct model *model = node->system->model;
    /* A machine with an empty disk looks like one that never ran. */
    bool is_fresh = !is_restart || (node->disk != NULL && node->disk->is_lost);
    if (is_fresh && is_restart && !node->is_newcomer && cluster->laws != NULL) {
        laws_excuse(node);
    }
    bool joins = is_fresh && node->is_newcomer && model->join != NULL;
    void (*boot)(struct node *, void *) = joins                                ? model->join
                                          : is_fresh || model->recover == NULL ? model->start
                                                                               : model->recover;
    if (boot != NULL) {
        step_begin(node, joins ? "join" : !is_restart ? "start" : is_fresh ? "empty" : "recover", NULL, NULL);
        node_enter(node, joins ? "join" : boot == model->start ? "start" : "recover", NULL);
        boot(node, node->state);
        if (cluster->laws != NULL) {
            laws_note_restart(node, is_fresh);
        }
        node_leave(node);
        step_end(node);
        disk_kick(node);
    }
}

void node_go_on_booting(struct node *node) {
    const sim_time next = restore_go_on(node);
    if (next != SIM_NEVER) {
        timer_arm(node->cluster->world, &node->disk->booting, next);
    } else {
        long_boot_note_end(node);
        start_process(node);
    }
}

void node_boot(struct node *node) {
    struct world *world = node->cluster->world;
    assert(!node_is_alive(node));
    node->is_dark = false;
    const sim_time reading = checkpoint_reading_time(node);
    if (node->disk != NULL) {
        node->disk->boot_began = world_now(world);
        node->disk->boot_bytes = checkpoint_reading_bytes(node);
    }
    if (reading > 0) {
        timer_arm(world, &node->disk->booting, time_add(world_now(world), reading));
    } else {
        node_go_on_booting(node);
    }
}

/* Ends the process: its memory is lost, with all data that it had not passed to the operating system. */
static uint32_t end_process(struct node *node) {
    struct cluster *cluster = node->cluster;
    assert(node->is_up);
    if (cluster->laws != NULL) {
        laws_end_process(node);
    }
    restore_note_share(node);
    checkpoint_note_time(node);
    node->is_up = node->is_draining = node->is_leaving = false;
    node->role = ROLE_NONE;
    cores_clear(node);
    copies_forget(node);
    uint32_t lost_writes = disk_crash(node);
    for (uint32_t i = 0; i < node->timer_count; i++) {
        timer_cancel(&node->timers[i].timer);
        node->timers[i].generation++;
    }
    while (node->memory != NULL) {
        struct memory_block *block = node->memory;
        node->memory = block->next;
        arena_free(cluster->arena, block, block->bytes);
    }
    arena_free(cluster->arena, node->state, node->system->model->state_bytes);
    node->state = NULL;
    for (uint32_t i = 0; i < cluster->observer_count; i++) {
        if (cluster->observers[i].crashed != NULL) {
            cluster->observers[i].crashed(cluster->observers[i].context, node->id);
        }
    }
    if (cluster->own_invariants != NULL && cluster->step_depth == 0) {
        own_invariants_judge_crash(node);
    }
    return lost_writes;
}

static void stop_booting(struct node *node) {
    if (node->disk != NULL && timer_is_armed(&node->disk->booting)) {
        long_boot_note_end(node);
        timer_cancel(&node->disk->booting);
        restore_give_up(node);
    }
}

void node_lose_power(struct node *node) {
    stop_booting(node);
    if (!node->is_dark) {
        node->is_dark = true;
        port_lose_power(node->cluster, node->id);
    }
}

uint32_t node_crash(struct node *node) {
    forget_calls(node, false);
    uint32_t lost_writes = end_process(node);
    node_lose_power(node);
    return lost_writes;
}

/* A model may keep writes in memory that the real program hands to the operating system without a sync. It writes them
 * when its timer "page_cache" fires. */
static void flush_page_cache(struct node *node) {
    const struct model *model = node->system->model;
    for (uint32_t i = 0; model->timers != NULL && model->timers[i] != NULL; i++) {
        if (strcmp(model->timers[i], "page_cache") == 0) {
            step_begin(node, "timer", model->timers[i], NULL);
            model->timer(node, node->state, i);
            step_end(node);
        }
    }
}

/* The operating system writes its cached data to disk, and sends the messages that it was given. A real machine that
 * lost power moments later would lose some of that data; this is not modelled. */
void node_kill(struct node *node) {
    stop_booting(node);
    if (node->is_up) {
        outside_tell_harm(node, OUTSIDE_KILL, 0, 0);
        flush_page_cache(node);
        disk_make_durable(node, node_disk_last(node));
        forget_calls(node, true);
        end_process(node);
        process_close_connections(node->cluster, node->id);
    }
}

static void tell_pause(const struct node *node, bool begins) {
    const struct cluster *cluster = node->cluster;
    for (uint32_t i = 0; i < cluster->observer_count; i++) {
        if (cluster->observers[i].paused != NULL) {
            cluster->observers[i].paused(cluster->observers[i].context, node->id, begins);
        }
    }
}

void node_pause(struct node *node) {
    if (node->pauses++ == 0) {
        tell_pause(node, true);
        cores_pause(node);
        outside_tell_alarm(node);
    }
}

void node_resume(struct node *node) {
    if (--node->pauses == 0) {
        tell_pause(node, false);
        disk_release_held(node);
        cores_resume(node);
    }
}
