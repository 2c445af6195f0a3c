/* The cluster as a whole: building it, booting it, and inspecting it. */
#include "sim/base/hash.h"
#include "sim/machine/internal.h"
#include "sim/machine/operation.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

/* ---- Events ---- */

static void on_deliver(void *context, const struct event *event) {
    net_deliver(context, event);
}

static void on_leave(void *context, const struct event *event) {
    net_leave(context, event);
}

static void on_segment(void *context, const struct event *event) {
    tcp_arrive(context, event);
}

static void on_resend(void *context, const struct event *event) {
    tcp_resend(context, event);
}

static void on_timer(void *context, const struct event *event) {
    struct cluster *cluster = context;
    node_timer_fired(&cluster->nodes[event->node], event->small);
}

static void on_served(void *context, const struct event *event) {
    struct cluster *cluster = context;
    core_served(&cluster->nodes[event->node], (uint32_t)event->word);
}

static void on_synced(void *context, const struct event *event) {
    struct cluster *cluster = context;
    struct node *node = &cluster->nodes[event->node];
    if (event->small == node->disk->flush.small) {
        disk_cache_flush(node);
    } else {
        disk_synced(node);
    }
}

static void on_read(void *context, const struct event *event) {
    struct cluster *cluster = context;
    disk_read_done(&cluster->nodes[event->node]);
}

static void on_restart(void *context, const struct event *event) {
    process_restart(context, event);
}

static void on_alarm(void *context, const struct event *event) {
    outside_tell_alarm(cluster_node(context, event->node));
}

static void on_booted(void *context, const struct event *event) {
    struct cluster *cluster = context;
    node_go_on_booting(&cluster->nodes[event->node]);
}

static void on_fault_start(void *context, const struct event *event) {
    fault_begin(context, event);
}

static void on_fault_end(void *context, const struct event *event) {
    fault_finish(context, event);
}

static void on_fault_ask(void *context, const struct event *event) {
    admin_ask_again(context, event);
}

enum { LINKS_FETCHED = 4 }; /* with more links, most prefetches would be wasted */

static void fetch(void *context, uint32_t id, bool is_near) {
    const struct cluster *cluster = context;
    if (id < cluster->node_count) {
        const struct node *node = &cluster->nodes[id];
        const struct sender *sender = &cluster->net.senders[id];
        if (is_near) {
            __builtin_prefetch(node->state);
            __builtin_prefetch(node->timers);
            for (uint32_t i = 0; i < sender->places && i < LINKS_FETCHED; i++) {
                __builtin_prefetch(&sender->links[i]);
            }
        } else {
            __builtin_prefetch(node);
            __builtin_prefetch(sender);
        }
    }
}

/* ---- Building ---- */

static void name_endpoints(struct cluster *cluster) {
    const struct cluster_config *config = cluster->config;
    struct arena *inputs = world_inputs(cluster->world);
    cluster->names = arena_alloc(inputs, cluster->endpoint_count * sizeof *cluster->names);
    cluster->name_hashes = arena_alloc(inputs, cluster->endpoint_count * sizeof *cluster->name_hashes);
    cluster->regions = arena_alloc(inputs, cluster->endpoint_count * sizeof *cluster->regions);
    node_id id = 0;
    for (uint32_t s = 0; s < config->system_count; s++) {
        const struct system_config *system = &config->systems[s];
        for (uint32_t i = 0; i < system->nodes; i++, id++) {
            cluster->names[id] = arena_format(inputs, "%s/%u", system->name, i + 1);
            cluster->regions[id] = system->regions != NULL ? system->regions[i] : CONFIG_NO_REGION;
        }
    }
    for (uint32_t i = 0; i < config->client_count; i++, id++) {
        cluster->names[id] = config->client_names[i];
        cluster->regions[id] = config->client_regions != NULL ? config->client_regions[i] : CONFIG_NO_REGION;
    }
    for (id = 0; id < cluster->endpoint_count; id++) {
        cluster->name_hashes[id] = hash_text(cluster->names[id]);
    }
}

static uint32_t count_types(const struct model *model) {
    uint32_t count = 0;
    while (model->messages != NULL && model->messages[count].name != NULL) {
        count++;
    }
    return count;
}

/* Each system has its own message types, even if systems share a model: a message never leaves its system. */
static void number_types(struct cluster *cluster) {
    const struct cluster_config *config = cluster->config;
    cluster->type_count = TYPE_FIRST_OF_MODELS;
    for (uint32_t s = 0; s < config->system_count; s++) {
        cluster->type_count += count_types(config->systems[s].model);
    }
    cluster->cancel_type = cluster->type_count++;
    cluster->closed_type = cluster->type_count++;
    cluster->restore_type = cluster->type_count++;
    cluster->type_names = arena_alloc(world_inputs(cluster->world), cluster->type_count * sizeof *cluster->type_names);
    cluster->type_names[TYPE_REQUEST] = "request";
    cluster->type_names[TYPE_REPLY] = "reply";
    cluster->type_names[cluster->cancel_type] = "cancel";
    cluster->type_names[cluster->closed_type] = "closed";
    cluster->type_names[cluster->restore_type] = "restore";
    uint32_t type = TYPE_FIRST_OF_MODELS;
    for (uint32_t s = 0; s < config->system_count; s++) {
        for (uint32_t i = 0; i < count_types(config->systems[s].model); i++) {
            cluster->type_names[type++] = config->systems[s].model->messages[i].name;
        }
    }
}

struct cluster *cluster_new(struct world *world, const struct cluster_config *config) {
    struct arena *arena = world_state(world);
    struct cluster *cluster = arena_alloc(arena, sizeof *cluster);
    cluster->world = world;
    cluster->arena = arena;
    cluster->config = config;
    cluster->node_count = config->node_count;
    cluster->endpoint_count = config->node_count + config->client_count;
    name_endpoints(cluster);
    number_types(cluster);
    cluster->has_client_crashed = arena_alloc(arena, config->client_count * sizeof *cluster->has_client_crashed);
    cluster->routes = arena_alloc(arena, config->client_count * sizeof *cluster->routes);
    for (uint32_t i = 0; i < config->client_count; i++) {
        cluster->routes[i] = NODE_NONE;
    }
    cluster->nodes = arena_alloc(arena, cluster->node_count * sizeof *cluster->nodes);
    node_id id = 0;
    uint32_t first_type = TYPE_FIRST_OF_MODELS;
    for (uint32_t s = 0; s < config->system_count; s++) {
        for (uint32_t i = 0; i < config->systems[s].nodes; i++, id++) {
            node_init(cluster, &cluster->nodes[id], id, s, first_type);
            cluster->nodes[id].type_count = (uint16_t)count_types(config->systems[s].model);
        }
        first_type += count_types(config->systems[s].model);
    }
    cluster->traffic = arena_alloc(arena, config->system_count * sizeof *cluster->traffic);
    cluster->has_had_leader = arena_alloc(arena, config->system_count * sizeof *cluster->has_had_leader);
    cluster->messages_cut = arena_alloc(arena, config->system_count * sizeof *cluster->messages_cut);
    cluster->acts_at_client = arena_alloc(arena, config->system_count * sizeof *cluster->acts_at_client);
    for (uint32_t s = 0; s < config->system_count; s++) {
        const struct system_config *system = &config->systems[s];
        cluster->acts_at_client[s] =
            system->model->acts_at_client != NULL && system->model->acts_at_client(system->params);
        cluster->any_acts_at_client = cluster->any_acts_at_client || cluster->acts_at_client[s];
    }
    cluster->ports = arena_alloc(arena, cluster->endpoint_count * sizeof *cluster->ports);
    cluster->net.senders = arena_alloc(arena, cluster->endpoint_count * sizeof *cluster->net.senders);
    cluster->net.loss_key = draw_purpose_key(world_seed(world), DRAW_LOSS);
    cluster->net.duplicate_key = draw_purpose_key(world_seed(world), DRAW_DUPLICATE);
    paths_init(cluster);
    faults_init(cluster);
    own_invariants_init(cluster);
    world_on(world, EVENT_DELIVER, on_deliver, cluster);
    world_on(world, EVENT_TIMER, on_timer, cluster);
    world_on_fetch(world, fetch, cluster);
    world_on(world, EVENT_SERVED, on_served, cluster);
    world_on(world, EVENT_SYNCED, on_synced, cluster);
    world_on(world, EVENT_FAULT_START, on_fault_start, cluster);
    world_on(world, EVENT_FAULT_END, on_fault_end, cluster);
    world_on(world, EVENT_FAULT_ASK, on_fault_ask, cluster);
    world_on(world, EVENT_LEAVE, on_leave, cluster);
    world_on(world, EVENT_BOOTED, on_booted, cluster);
    world_on(world, EVENT_SEGMENT, on_segment, cluster);
    world_on(world, EVENT_RESEND, on_resend, cluster);
    world_on(world, EVENT_READ, on_read, cluster);
    world_on(world, EVENT_RESTART, on_restart, cluster);
    world_on(world, EVENT_ALARM, on_alarm, cluster);
    world_on(world, EVENT_COPY, copy_on_event, cluster);
    return cluster;
}

void cluster_release(const struct cluster *cluster) {
    for (uint32_t i = 0; cluster->lasting != NULL && i < cluster->node_count; i++) {
        const struct model *model = cluster->nodes[i].system->model;
        void *lasting = cluster->lasting[(size_t)i * NODE_LASTING];
        if (lasting != NULL && model->release != NULL) {
            model->release(lasting);
        }
    }
}

void cluster_observe(struct cluster *cluster, struct cluster_observer observer) {
    assert(cluster->observer_count < sizeof cluster->observers / sizeof cluster->observers[0]);
    cluster->observers[cluster->observer_count++] = observer;
    cluster->has_message_observer =
        cluster->has_message_observer || observer.sent != NULL || observer.delivered != NULL || observer.lost != NULL;
}

void cluster_stop_probing(struct cluster *cluster, const void *context) {
    for (uint32_t i = 0; i < cluster->observer_count; i++) {
        if (cluster->observers[i].context == context) {
            cluster->observers[i].probe = NULL;
            cluster->observers[i].wants_steps = false;
        }
    }
}

void cluster_start(struct cluster *cluster) {
    faults_start(cluster);
    for (node_id id = 0; id < cluster->node_count; id++) {
        node_boot(&cluster->nodes[id]);
    }
}

void cluster_change(struct cluster *cluster, const struct cluster_config *config) {
    uint32_t fault_count = cluster->config->fault_count;
    assert(config->node_count == cluster->node_count && config->system_count == cluster->config->system_count &&
           config->node_count + config->client_count == cluster->endpoint_count && config->fault_count >= fault_count);
    cluster->config = config;
    for (node_id id = 0; id < cluster->node_count; id++) {
        struct node *node = &cluster->nodes[id];
        node->system = &config->systems[node->system_index];
        cores_init(node);
    }
    net_change(cluster);
    faults_add(cluster, fault_count);
}

void cluster_redraw(struct cluster *cluster) {
    if (!cluster->are_faults_cancelled) {
        faults_redraw(cluster);
    }
    net_redraw(cluster);
}

/* ---- Inspection ---- */

struct world *cluster_world(const struct cluster *cluster) {
    return cluster->world;
}

const char *cluster_name(const struct cluster *cluster, node_id endpoint) {
    return endpoint < cluster->endpoint_count ? cluster->names[endpoint] : "nobody";
}

const char *cluster_role_name(uint64_t role) {
    static const char *const names[ROLE_COUNT] = {"", "follower", "candidate", "leader", "learner"};
    return role < ROLE_COUNT ? names[role] : "";
}

uint32_t cluster_node_count(const struct cluster *cluster) {
    return cluster->node_count;
}

uint32_t cluster_system_of(const struct cluster *cluster, node_id node) {
    return cluster->nodes[node].system_index;
}

uint32_t cluster_region_of(const struct cluster *cluster, node_id endpoint) {
    return cluster->regions[endpoint];
}

const struct cluster_config *cluster_configuration(const struct cluster *cluster) {
    return cluster->config;
}

const struct system_config *cluster_system(const struct cluster *cluster, uint32_t system) {
    return &cluster->config->systems[system];
}

const struct model_use *model_use_at(const struct model *model, uint32_t use) {
    uint32_t row = 0;
    while (row < use && model->uses[row + 1].name != NULL) {
        row++;
    }
    return &model->uses[row];
}

bool model_passes_on(const struct model *model) {
    for (const struct model_use *use = model->uses; use != NULL && use->name != NULL; use++) {
        if (use->is_passed_on) {
            return true;
        }
    }
    return false;
}

uint32_t cluster_keeper(const struct cluster *cluster, uint32_t system) {
    for (uint32_t hops = 0; hops < cluster->config->system_count; hops++) {
        const struct system_config *config = &cluster->config->systems[system];
        uint32_t next = UINT32_MAX, count = 0;
        for (uint32_t i = 0; config->model->uses != NULL && i < config->use_count; i++) {
            if (config->uses[i].system != UINT32_MAX && model_use_at(config->model, i)->is_passed_on) {
                next = config->uses[i].system;
                count++;
            }
        }
        if (count != 1) {
            break;
        }
        system = next;
    }
    return system;
}

uint32_t cluster_home(const struct cluster *cluster, uint32_t system, uint64_t key) {
    system = cluster_keeper(cluster, system);
    const struct system_config *config = &cluster->config->systems[system];
    if (config->model->home == NULL) {
        return system;
    }
    uint32_t home = UINT32_MAX;
    uint64_t newest = 0;
    for (node_id id = config->first_node; id < config->first_node + config->nodes; id++) {
        const struct node *node = &cluster->nodes[id];
        uint64_t since;
        uint32_t use;
        if (node->is_up && config->model->home(node->state, config->params, key, &use, &since) &&
            (home == UINT32_MAX || since > newest)) {
            home = config->uses[use].system;
            newest = since;
        }
    }
    return home == UINT32_MAX ? home : cluster_home(cluster, home, key); /* dependencies have no cycles */
}

/* Follows the dependencies of the system, or only the dependencies to which it forwards operations. */
static void follow_uses(const struct cluster *cluster, uint32_t system, bool only_passed_on, bool *reached) {
    uint32_t count = cluster->config->system_count;
    memset(reached, 0, count * sizeof *reached);
    reached[system] = true;
    for (bool is_new = true; is_new;) {
        is_new = false;
        for (uint32_t from = 0; from < count; from++) {
            const struct system_config *config = &cluster->config->systems[from];
            for (uint32_t i = 0; reached[from] && config->model->uses != NULL && i < config->use_count; i++) {
                uint32_t to = config->uses[i].system;
                if (to != UINT32_MAX && !reached[to] &&
                    (!only_passed_on || model_use_at(config->model, i)->is_passed_on)) {
                    reached[to] = is_new = true;
                }
            }
        }
    }
}

void cluster_reach(const struct cluster *cluster, uint32_t system, bool *reached) {
    follow_uses(cluster, system, true, reached);
}

void cluster_depend(const struct cluster *cluster, uint32_t system, bool *needed) {
    follow_uses(cluster, system, false, needed);
}

bool cluster_is_up(const struct cluster *cluster, node_id node) {
    return cluster->nodes[node].is_up;
}

bool cluster_is_paused(const struct cluster *cluster, node_id node) {
    return cluster->nodes[node].pauses > 0;
}

enum node_role cluster_role(const struct cluster *cluster, node_id node, uint64_t *term) {
    *term = cluster->nodes[node].term;
    return cluster->nodes[node].role;
}

node_id cluster_leader(const struct cluster *cluster, uint32_t system) {
    const struct system_config *config = &cluster->config->systems[system];
    node_id leader = NODE_NONE;
    for (node_id id = config->first_node; id < config->first_node + config->nodes; id++) {
        const struct node *node = &cluster->nodes[id];
        if (node->is_up && node->role == ROLE_LEADER &&
            (leader == NODE_NONE || node->term > cluster->nodes[leader].term)) {
            leader = id;
        }
    }
    return leader;
}

static bool has_caller(const struct cluster *cluster, const struct system_config *system, node_id node) {
    for (node_id other = cluster->config->node_count + cluster->config->client_count; other-- > 0;) {
        if (!system_has_node(system, other) && cluster_can_talk(cluster, other, node)) {
            return true;
        }
    }
    return false;
}

node_id cluster_serving_leader(const struct cluster *cluster, uint32_t system) {
    const struct system_config *config = &cluster->config->systems[system];
    const node_id newest = cluster_leader(cluster, system);
    node_id leader = NODE_NONE;
    if (newest == NODE_NONE || cluster->nodes[newest].has_served_in_term) {
        return newest;
    }
    for (node_id id = config->first_node; id < config->first_node + config->nodes; id++) {
        const struct node *node = &cluster->nodes[id];
        if (node->is_up && node->role == ROLE_LEADER && node->has_served_in_term && has_caller(cluster, config, id) &&
            (leader == NODE_NONE || node->term > cluster->nodes[leader].term)) {
            leader = id;
        }
    }
    return leader != NODE_NONE ? leader : newest;
}

bool cluster_awaits_first_leader(const struct cluster *cluster, uint32_t system) {
    assert(system < cluster->config->system_count);
    return cluster->config->systems[system].is_awaited && !cluster->has_had_leader[system];
}

const char *cluster_print_members(const struct cluster *cluster, node_id node, uint64_t bits, char *text, size_t size) {
    const struct system_config *system = &cluster->config->systems[cluster_system_of(cluster, node)];
    size_t used = 0;
    snprintf(text, size, "nobody");
    for (uint32_t i = 0; i < system->nodes && i < 64 && used < size; i++) {
        if (bits >> i & 1) {
            const char *name = cluster_name(cluster, system->first_node + i);
            const char *slash = strrchr(name, '/');
            used += (size_t)snprintf(text + used, size - used, "%s%s", used > 0 ? ", " : "",
                                     used > 0 && slash != NULL ? slash + 1 : name);
        }
    }
    return text;
}

void cluster_inspect(const struct cluster *cluster, node_id id, struct inspector *to) {
    const struct node *node = &cluster->nodes[id];
    if (node->is_up && node->system->model->inspect != NULL) {
        node_enter(node, "inspect", NULL);
        to->self = node;
        node->system->model->inspect(node->state, to);
        node_leave(node);
    } else if (node->is_up) {
        to->self = node;
        state_fields_inspect(node, to);
    }
}

void cluster_watch_stage(struct cluster *cluster, struct inspector *stage) {
    cluster->stage = stage;
}

struct inspector *node_stage(const struct node *node) {
    struct inspector *stage = node->cluster->stage;
    if (stage != NULL) {
        stage->self = node;
    }
    return stage;
}

bool cluster_peek(const struct cluster *cluster, node_id id, uint64_t key, int64_t *value) {
    const struct node *node = &cluster->nodes[id];
    if (!node->is_up || node->system->model->peek == NULL) {
        return false;
    }
    node_enter(node, "peek", NULL);
    bool is_held = node->system->model->peek(node->state, key, value);
    node_leave(node);
    return is_held;
}

size_t cluster_replicas(const struct cluster *cluster, node_id first, uint64_t key, uint32_t *indices, size_t room) {
    const struct system_config *system = cluster->nodes[first].system;
    assert(first == system->first_node && system->model->replicas != NULL);
    for (const struct node *node = &cluster->nodes[first]; node < &cluster->nodes[first + system->nodes]; node++) {
        if (node->is_up) {
            node_enter(node, "replicas", NULL);
            const size_t count = system->model->replicas(node->state, key, indices, room);
            node_leave(node);
            return count;
        }
    }
    return 0;
}

bool cluster_holds(const struct cluster *cluster, node_id id, uint64_t topic, uint64_t group, int64_t message,
                   bool *is_known) {
    const struct node *node = &cluster->nodes[id];
    *is_known = node->is_up && node->system->model->holds != NULL;
    if (!*is_known) {
        return false;
    }
    node_enter(node, "holds", NULL);
    bool is_held = node->system->model->holds(node->state, topic, group, message);
    node_leave(node);
    /* After a restart, a replica applies its log only when a leader has said how much of it is committed. */
    bool awaits_leader = node->role == ROLE_FOLLOWER || node->role == ROLE_CANDIDATE;
    *is_known = is_held || !awaits_leader || cluster_leader(cluster, node->system_index) != NODE_NONE;
    return is_held;
}

bool cluster_is_member(const struct cluster *cluster, node_id id) {
    const struct system_config *system = cluster->nodes[id].system;
    if (system->model->member == NULL) {
        return true;
    }
    node_id leader = cluster_leader(cluster, cluster_system_of(cluster, id)); /* scans all nodes */
    return leader == NODE_NONE ||
           system->model->member(cluster->nodes[leader].state, id - system->first_node) != ROLE_NONE;
}

void cluster_writes(const struct cluster *cluster, node_id id, cluster_write_handler tell, void *context) {
    const struct node *node = &cluster->nodes[id];
    if (node->is_up && node->system->model->writes != NULL) {
        node_enter(node, "writes", NULL);
        node->system->model->writes(node->state, tell, context);
        node_leave(node);
    }
}

size_t cluster_siblings(const struct cluster *cluster, node_id id, uint64_t key, int64_t *values, size_t room) {
    const struct node *node = &cluster->nodes[id];
    if (node->is_up && node->system->model->siblings != NULL) {
        return node->system->model->siblings(node->state, key, values, room);
    }
    return room > 0 && cluster_peek(cluster, id, key, values);
}

bool cluster_is_cut(const struct cluster *cluster, node_id from, node_id to) {
    for (uint32_t i = 0; from != to && i < cluster->active_count; i++) {
        const struct active_fault *active = &cluster->active[i];
        const struct fault_description *kind = &fault_kinds[active->config->kind];
        if ((kind->harm & HARM_PARTITION) != 0 && kind->touches(active, from, to)) {
            return true;
        }
    }
    return false;
}

bool cluster_can_talk(const struct cluster *cluster, node_id a, node_id b) {
    return !cluster_is_cut(cluster, a, b) && !cluster_is_cut(cluster, b, a);
}

/* ---- Clients ---- */

void cluster_on_reply(struct cluster *cluster, cluster_client_handler handler, void *context) {
    cluster->on_reply = handler;
    cluster->on_reply_context = context;
}

void cluster_request(struct cluster *cluster, node_id client, node_id to, const struct request *request) {
    cluster_send_request(cluster, to, cluster_begin_request(cluster, client, request));
}

void cluster_set_route(struct cluster *cluster, node_id client, node_id node) {
    if (client >= cluster->node_count) {
        cluster->routes[client - cluster->node_count] = node;
    }
}

void cluster_set_client_crashed(struct cluster *cluster, node_id client, bool has_crashed) {
    cluster->has_client_crashed[client - cluster->node_count] = has_crashed;
    if (has_crashed) {
        process_close_connections(cluster, client);
    }
}

void cluster_cancel(struct cluster *cluster, node_id from, node_id to, uint64_t call) {
    net_send(cluster, to, packet_new(cluster, from, cluster->cancel_type, 32, &call, sizeof call));
}

/* ---- Nodes as callers ---- */

void cluster_set_call_hooks(struct cluster *cluster, struct call_hooks call_hooks) {
    cluster->call_hooks = call_hooks;
}

const struct call_hooks *cluster_call_hooks(const struct cluster *cluster) {
    return &cluster->call_hooks;
}

void cluster_set_effect_hooks(struct cluster *cluster, struct effect_hooks effect_hooks) {
    cluster->effect_hooks = effect_hooks;
}

const struct effect_hooks *cluster_effect_hooks(const struct cluster *cluster) {
    return &cluster->effect_hooks;
}

struct cluster *cluster_of(const struct node *node) {
    return node->cluster;
}

void cluster_wake(struct cluster *cluster, node_id id, uint64_t word) {
    if (cluster->nodes[id].is_up) {
        core_submit(&cluster->nodes[id], (struct input){.kind = INPUT_CALL, .word = word});
    }
}

uint32_t cluster_boots(const struct cluster *cluster, node_id node) {
    return cluster->nodes[node].boots;
}

/* ---- Direct faults ---- */

void cluster_crash(struct cluster *cluster, node_id node) {
    outside_tell_harm(&cluster->nodes[node], OUTSIDE_POWER, cluster->nodes[node].boots, 0);
    node_crash(&cluster->nodes[node]);
}

void cluster_restart(struct cluster *cluster, node_id node) {
    node_boot(&cluster->nodes[node]);
}

/* ---- Records of the run ---- */

uint32_t cluster_occurrence_count(const struct cluster *cluster) {
    return cluster->occurrence_count;
}

const struct fault_occurrence *cluster_occurrence(const struct cluster *cluster, uint32_t index) {
    return &cluster->occurrences[index];
}

bool fault_hits_node(const struct fault_occurrence *occurrence, node_id node) {
    for (uint32_t i = 0; i < occurrence->target_count; i++) {
        if (occurrence->targets[i] == node) {
            return true;
        }
    }
    return false;
}

struct traffic cluster_traffic(const struct cluster *cluster) {
    struct traffic sum = {0};
    for (uint32_t i = 0; i < cluster->config->system_count; i++) {
        const struct traffic *part = &cluster_traffic_of_systems(cluster)[i];
        sum.messages_sent += part->messages_sent;
        sum.messages_delivered += part->messages_delivered;
        sum.messages_lost += part->messages_lost;
        sum.messages_duplicated += part->messages_duplicated;
        sum.bytes_sent += part->bytes_sent;
        sum.cross_region_bytes += part->cross_region_bytes;
        sum.disk_writes += part->disk_writes;
        sum.disk_bytes += part->disk_bytes;
        sum.disk_syncs += part->disk_syncs;
        sum.queue_drops += part->queue_drops;
    }
    return sum;
}

const struct traffic *cluster_traffic_of_systems(const struct cluster *cluster) {
    return cluster->measured_traffic != NULL ? cluster->measured_traffic : cluster->traffic;
}

void cluster_begin_settling(struct cluster *cluster) {
    assert(cluster->measured_traffic == NULL);
    const size_t bytes = cluster->config->system_count * sizeof *cluster->traffic;
    cluster->measured_traffic = memcpy(arena_alloc(cluster->arena, bytes), cluster->traffic, bytes);
    struct queue_measures *queues = arena_alloc(cluster->arena, cluster->node_count * sizeof *queues);
    for (node_id id = 0; id < cluster->node_count; id++) {
        queues[id] = cluster_queue(cluster, id);
    }
    cluster->measured_queues = queues;
    cluster->measured_until = world_now(cluster->world);
}

sim_time cluster_measured_until(const struct cluster *cluster) {
    return cluster->measured_traffic != NULL ? cluster->measured_until : world_now(cluster->world);
}

uint64_t cluster_messages_cut(const struct cluster *cluster, uint32_t system) {
    return cluster->messages_cut[system];
}

void cluster_reset_traffic(struct cluster *cluster) {
    memset(cluster->traffic, 0, cluster->config->system_count * sizeof *cluster->traffic);
    for (node_id id = 0; id < cluster->node_count; id++) {
        cores_reset_measures(&cluster->nodes[id]);
    }
}

bool cluster_event_is_delivery(const struct event *event, node_id *from) {
    *from = event->kind == EVENT_DELIVER ? (node_id)(event->word >> 32) : NODE_NONE;
    return event->kind == EVENT_DELIVER;
}

bool cluster_event_is_own(const struct event *event) {
    return event->kind >= EVENT_DELIVER && event->kind <= EVENT_COPY;
}

void cluster_name_kind(struct cluster *cluster, uint8_t kind, const char *what) {
    cluster->kind_names[kind] = what;
}

void cluster_describe(const struct cluster *cluster, sim_time at, const struct event *event, char *text, size_t size) {
    double seconds = (double)at / 1e9;
    const char *node = cluster_name(cluster, event->node);
    char asked[64] = "";
    switch (event->kind) {
    case EVENT_DELIVER:
        if (event->small == TYPE_REQUEST && event->payload != NULL) {
            const struct packet *packet = event->payload;
            const struct request *request = (const struct request *)(const void *)packet->body;
            operation_print(request->kind, request->key, asked, sizeof asked);
        }
        snprintf(text, size, "%.9f s  deliver %s %s -> %s (%u B)%s%s", seconds, cluster->type_names[event->small],
                 cluster_name(cluster, (node_id)(event->word >> 32)), node, (unsigned)event->word,
                 asked[0] != '\0' ? ": " : "", asked);
        break;
    case EVENT_LEAVE:
        snprintf(text, size, "%.9f s  %s has left %s for %s", seconds, cluster->type_names[event->small],
                 cluster_name(cluster, (node_id)(event->word >> 32)), node);
        break;
    case EVENT_SEGMENT:
        snprintf(text, size, "%.9f s  %s from %s has reached %s", seconds, cluster->type_names[event->small],
                 cluster_name(cluster, (node_id)(event->word >> 32)), node);
        break;
    case EVENT_COPY:
        snprintf(text, size, "%.9f s  %s copies data to %s", seconds,
                 cluster_name(cluster, (node_id)(event->word >> 32)), node);
        break;
    case EVENT_RESEND:
        snprintf(text, size, "%.9f s  %s resends lost data to %s", seconds,
                 cluster_name(cluster, (node_id)(event->word >> 32)), node);
        break;
    case EVENT_TIMER:
        snprintf(text, size, "%.9f s  timer %s fires at %s", seconds,
                 cluster->nodes[event->node].system->model->timers[event->small], node);
        break;
    case EVENT_SERVED:
        snprintf(text, size, "%.9f s  core %u of %s is done", seconds, (unsigned)event->word + 1, node);
        break;
    case EVENT_SYNCED:
        snprintf(text, size, "%.9f s  disk of %s %s", seconds, node,
                 event->small == cluster->nodes[event->node].disk->flush.small ? "syncs delayed writes" : "is synced");
        break;
    case EVENT_READ:
        snprintf(text, size, "%.9f s  disk of %s has read", seconds, node);
        break;
    case EVENT_BOOTED:
        snprintf(text, size, "%.9f s  %s %s", seconds, node,
                 cluster->nodes[event->node].disk->existing.state == EXISTING_LACKING ? "waits for its data"
                                                                                      : "has read its disk");
        break;
    case EVENT_RESTART:
        snprintf(text, size, "%.9f s  %s is killed, or starts again", seconds, node);
        break;
    case EVENT_ALARM:
        snprintf(text, size, "%.9f s  a timer of the sockets fires at %s", seconds, node);
        break;
    case EVENT_FAULT_START:
        snprintf(text, size, "%.9f s  fault %s begins", seconds, cluster->config->faults[(uint32_t)event->word].name);
        break;
    case EVENT_FAULT_ASK:
        snprintf(text, size, "%.9f s  fault %s repeats its request", seconds,
                 cluster->config->faults[cluster->occurrences[event->word].fault].name);
        break;
    case EVENT_FAULT_END:
        snprintf(text, size, "%.9f s  fault %s ends", seconds,
                 cluster->config->faults[cluster->occurrences[event->word].fault].name);
        break;
    default:
        snprintf(text, size, "%.9f s  %s %s", seconds, event->node == NODE_NONE ? "a client" : node,
                 cluster->kind_names[event->kind] != NULL ? cluster->kind_names[event->kind] : "acts");
        break;
    }
}
