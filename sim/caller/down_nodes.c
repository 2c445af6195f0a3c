#include "sim/caller/down_nodes.h"

#include <assert.h>
#include <float.h>

static bool can_connect(const struct caller *caller, const struct cluster *cluster, node_id node) {
    return cluster_is_up(cluster, node) && !cluster_is_paused(cluster, node) &&
           cluster_can_talk(cluster, caller->endpoint, node);
}

bool down_nodes_has(const struct caller *caller, node_id node) {
    const uint32_t index = node - caller->route.first;
    return caller->avoided_until != NULL && index < caller->route.count && caller->avoided_until[index] != 0;
}

static uint32_t region_of(const struct cluster *cluster, node_id node) {
    return network_region_of(cluster_configuration(cluster)->network, cluster_region_of(cluster, node));
}

/* CONFIG_NO_REGION: no such node is left. */
static uint32_t find_nearest_region(const struct caller *caller, const struct cluster *cluster, bool must_be_up) {
    const struct route *route = &caller->route;
    node_id nearest = NODE_NONE;
    for (node_id node = route->first; node < route->first + route->count; node++) {
        if ((!must_be_up || cluster_is_up(cluster, node)) &&
            (nearest == NODE_NONE || cluster_mean_latency(cluster, caller->endpoint, node) <
                                         cluster_mean_latency(cluster, caller->endpoint, nearest))) {
            nearest = node;
        }
    }
    return nearest != NODE_NONE ? region_of(cluster, nearest) : CONFIG_NO_REGION;
}

void down_nodes_init(struct caller *caller, const struct cluster *cluster) {
    const bool stays = caller->policy->local_only && !route_learns(caller->route.kind) &&
                       cluster_region_of(cluster, caller->endpoint) != CONFIG_NO_REGION;
    caller->avoided_until = caller->silent_since = NULL;
    caller->only_region = stays ? find_nearest_region(caller, cluster, false) : CONFIG_NO_REGION;
}

void down_nodes_leave_dead_region(struct caller *caller, const struct cluster *cluster) {
    const uint32_t nearest =
        caller->only_region != CONFIG_NO_REGION ? find_nearest_region(caller, cluster, true) : CONFIG_NO_REGION;
    caller->only_region = nearest != CONFIG_NO_REGION ? nearest : caller->only_region;
}

bool down_nodes_is_remote(const struct caller *caller, const struct cluster *cluster, node_id node) {
    return caller->only_region != CONFIG_NO_REGION && region_of(cluster, node) != caller->only_region;
}

/* Notes that the call's node is silent, and returns for how long it has been. */
static sim_time note_silence(const struct call *call, struct world *world) {
    struct caller *caller = call->caller;
    if (caller->silent_since == NULL) {
        caller->silent_since = arena_alloc(world_state(world), caller->route.count * sizeof *caller->silent_since);
    }
    sim_time *since = &caller->silent_since[call->asked - caller->route.first];
    if (*since == 0) {
        *since = call->sent + 1;
    }
    assert(*since - 1 <= world_now(world));
    return world_now(world) - (*since - 1);
}

void down_nodes_note_reply(struct caller *caller, node_id node) {
    if (caller->silent_since != NULL && node - caller->route.first < caller->route.count) {
        caller->silent_since[node - caller->route.first] = 0;
    }
}

void down_nodes_suspect(const struct call *call, const struct cluster *cluster, bool is_refused) {
    struct caller *caller = call->caller;
    const struct call_policy *policy = caller->policy;
    const struct route *route = call->route;
    const node_id node = call->asked;
    if (policy->avoid_down == 0 || route_learns(route->kind) || node - route->first >= route->count) {
        return;
    }
    if (down_nodes_has(caller, node) || can_connect(caller, cluster, node)) {
        return;
    }
    struct world *world = cluster_world(cluster);
    if (policy->avoid_after > 0 && !is_refused && note_silence(call, world) < policy->avoid_after) {
        return;
    }
    if (caller->avoided_until == NULL) {
        caller->avoided_until = arena_alloc(world_state(world), route->count * sizeof *caller->avoided_until);
    }
    caller->avoided_until[node - route->first] = world_now(world) + policy->avoid_down;
    down_nodes_note_reply(caller, node); /* its next silence counts from 0 */
    /* Otherwise a request could spend all its attempts on the nodes of one lost region. */
    for (uint32_t i = 0; i < route->count && policy->avoid_after == 0; i++) {
        if (caller->avoided_until[i] == 0 && !can_connect(caller, cluster, route->first + i)) {
            caller->avoided_until[i] = world_now(world) + policy->avoid_down;
        }
    }
}

void down_nodes_reconnect(struct caller *caller, const struct cluster *cluster) {
    for (uint32_t i = 0; caller->avoided_until != NULL && i < caller->route.count; i++) {
        const sim_time now = world_now(cluster_world(cluster));
        if (caller->avoided_until[i] != 0 && caller->avoided_until[i] <= now) {
            const bool is_back = can_connect(caller, cluster, caller->route.first + i);
            caller->avoided_until[i] = is_back ? 0 : now + caller->policy->avoid_down;
        }
    }
}

/* Only the route "nearest" prefers one node to another. */
static double cost_of(const struct caller *caller, const struct cluster *cluster, node_id node) {
    if (down_nodes_is_remote(caller, cluster, node)) {
        return DBL_MAX;
    }
    if (down_nodes_has(caller, node)) {
        return caller->only_region != CONFIG_NO_REGION ? DBL_MAX / 2 : DBL_MAX;
    }
    return caller->route.kind == ROUTE_NEAREST ? cluster_mean_latency(cluster, caller->endpoint, node) : 0;
}

node_id down_nodes_replace(struct caller *caller, const struct cluster *cluster, node_id avoided) {
    const struct route *route = &caller->route;
    assert(down_nodes_has(caller, avoided) || down_nodes_is_remote(caller, cluster, avoided));
    double least = DBL_MAX;
    uint32_t ties = 0;
    for (node_id node = route->first; node < route->first + route->count; node++) {
        const double cost = cost_of(caller, cluster, node);
        if (cost < least) {
            least = cost;
            ties = 0;
        }
        ties += cost <= least;
    }
    if (least == DBL_MAX) {
        return avoided;
    }
    /* Equal nodes share the load: by caller if a caller keeps to one node, and otherwise by request. */
    const bool keeps_to_one = route->kind == ROUTE_NEAREST || route->kind == ROUTE_STICKY;
    assert(ties > 0);
    uint32_t turn = (keeps_to_one ? route->turn : caller->replacements++) % ties;
    node_id node = route->first;
    while (cost_of(caller, cluster, node) > least || turn-- > 0) {
        node++;
    }
    return node;
}
