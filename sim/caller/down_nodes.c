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

void down_nodes_suspect(struct caller *caller, const struct cluster *cluster, node_id node) {
    const struct route *route = &caller->route;
    if (caller->policy->avoid_down == 0 || route_learns(route->kind) || node - route->first >= route->count) {
        return;
    }
    if (down_nodes_has(caller, node) || can_connect(caller, cluster, node)) {
        return;
    }
    struct world *world = cluster_world(cluster);
    if (caller->avoided_until == NULL) {
        caller->avoided_until = arena_alloc(world_state(world), route->count * sizeof *caller->avoided_until);
    }
    /* Otherwise a request could spend all its attempts on the nodes of one lost region. */
    for (uint32_t i = 0; i < route->count; i++) {
        if (caller->avoided_until[i] == 0 && !can_connect(caller, cluster, route->first + i)) {
            caller->avoided_until[i] = world_now(world) + caller->policy->avoid_down;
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
    if (down_nodes_has(caller, node)) {
        return DBL_MAX;
    }
    return caller->route.kind == ROUTE_NEAREST ? cluster_mean_latency(cluster, caller->endpoint, node) : 0;
}

node_id down_nodes_replace(struct caller *caller, const struct cluster *cluster, node_id marked) {
    const struct route *route = &caller->route;
    assert(down_nodes_has(caller, marked));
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
        return marked;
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
