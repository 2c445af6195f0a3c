#include "sim/machine/manual/manual.h"

#include "sim/machine/internal.h"

#include <assert.h>

/* With a flag, a delivery has begun already, and waits for the receiver's port. */
bool manual_is_between_nodes(const struct cluster *cluster, const struct event *event) {
    node_id from = NODE_NONE;
    return event->kind == EVENT_DELIVER && event->flags == 0 && cluster_event_is_delivery(event, &from) &&
           from < cluster->node_count && event->node < cluster->node_count && from != event->node;
}

const char *manual_packet_type(const struct cluster *cluster, const struct packet *packet) {
    const char *name = cluster->type_names[packet->type], *dot = strchr(name, '.');
    return dot != NULL ? dot + 1 : name;
}

void manual_drop_message(struct cluster *cluster, const struct event *event, uint64_t place) {
    assert(manual_is_between_nodes(cluster, event));
    const struct event dropped = *event;
    world_drop(cluster->world, place);
    net_drop(cluster, dropped.node, dropped.payload);
}

/* Finds the place of the event that was scheduled last, whatever the order of ties is. */
struct place_search {
    const void *payload;
    node_id node;
    uint16_t small;
    uint8_t kind;
    sim_time at;
    uint64_t place;
};

static void find_place(void *context, sim_time at, uint64_t place, const struct event *event) {
    struct place_search *search = context;
    if (at == search->at && event->kind == search->kind && event->node == search->node &&
        event->small == search->small && event->payload == search->payload) {
        search->place = place;
    }
}

static void execute_now(struct world *world, const struct event *event) {
    struct place_search search = {event->payload, event->node, event->small, event->kind, world_now(world), UINT64_MAX};
    world_each_queued(world, find_place, &search);
    assert(search.place != UINT64_MAX);
    world_execute(world, search.place);
}

void manual_deliver_copy(struct cluster *cluster, const struct event *event) {
    assert(manual_is_between_nodes(cluster, event));
    const struct event copy = *event;
    struct packet *packet = copy.payload;
    packet->references++;
    cluster->traffic[packet->system].messages_duplicated++;
    world_schedule(cluster->world, world_now(cluster->world), copy);
    execute_now(cluster->world, &copy);
}

uint32_t manual_count_entries(const struct cluster *cluster, const struct event *event) {
    return event->kind == EVENT_TIMER ? timed_table_count_armed(cluster_node(cluster, event->node), event->small) : 0;
}

struct timer_entry manual_entry(const struct cluster *cluster, const struct event *event, uint32_t index) {
    const struct node *node = cluster_node(cluster, event->node);
    const struct entry_due *due = timed_table_armed(node, event->small, index);
    const sim_time now = node_monotonic(node), left = due->at > now ? due->at - now : 0;
    return (struct timer_entry){due->key, due->armed, time_add(world_now(cluster->world), node_true_delay(node, left))};
}

void manual_fire_entry(struct cluster *cluster, const struct event *event, uint64_t key) {
    const struct event timer = *event;
    uint32_t index = 0;
    while (manual_entry(cluster, &timer, index).key != key) {
        index++;
    }
    world_pass_time(cluster->world, manual_entry(cluster, &timer, index).at);
    timed_table_single_out(cluster_node(cluster, timer.node), timer.small, key);
    execute_now(cluster->world, &timer);
}

void manual_harm(struct cluster *cluster, node_id id, enum outside_harm harm, uint64_t draw) {
    struct node *node = cluster_node(cluster, id);
    assert(harm <= OUTSIDE_WIPE && (node->is_up || harm == OUTSIDE_WIPE));
    if (harm == OUTSIDE_KILL) {
        node_kill(node);
        return;
    }
    if (harm == OUTSIDE_TORN) {
        disk_tear(node, draw);
    }
    outside_tell_harm(node, harm, draw, 0);
    if (node->is_up) {
        node_crash(node);
    }
    if (harm == OUTSIDE_WIPE) {
        node_lose_power(node);
        disk_empty(node);
    }
}

bool manual_can_restart(const struct cluster *cluster, node_id id) {
    return !node_is_alive(cluster_node(cluster, id));
}

void manual_stop(struct cluster *cluster, node_id id) {
    assert(cluster_is_up(cluster, id));
    node_ask_to_stop(cluster_node(cluster, id));
}

bool manual_can_ask(const struct cluster *cluster, node_id id) {
    const struct node *node = cluster_node(cluster, id);
    uint64_t term;
    return node->is_up && (!node->system->model->has_leader || cluster_role(cluster, id, &term) == ROLE_LEADER);
}

void manual_ask(struct cluster *cluster, node_id id, enum admin_kind kind, uint64_t targets) {
    assert(manual_can_ask(cluster, id) && targets != 0);
    struct node *node = cluster_node(cluster, id);
    node_id nodes[MANUAL_MOST_TARGETS];
    struct admin_request request = {.kind = kind, .targets = nodes};
    for (uint64_t left = targets; left != 0; left &= left - 1) {
        nodes[request.target_count++] = node->system->first_node + (node_id)__builtin_ctzll(left);
    }
    node_admin(node, &request);
}
