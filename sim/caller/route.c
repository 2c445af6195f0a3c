#include "sim/caller/route.h"

#include <assert.h>

static node_id next_node(const struct route *route, node_id node) {
    return route->first + (node - route->first + 1) % route->count;
}

static uint64_t bit_in(const struct route *route, node_id node) {
    const uint32_t index = node - route->first;
    return index < route->count && index < BY_DISTANCE_MOST_NODES ? UINT64_C(1) << index : 0;
}

static uint64_t bit_of(const struct route *route, node_id node) {
    return route->distances != NULL ? bit_in(route, node) : 0;
}

static bool are_all(const struct route *route, uint64_t nodes) {
    return (uint32_t)__builtin_popcountll(nodes) == route->count;
}

/* The caller's own region has the lowest ranks. Otherwise a node ranks by the tries in its region, and then in its
 * zone. */
static uint32_t rank_of(const struct route *route, node_id node, uint64_t tried) {
    const struct network_config *network = cluster_configuration(route->distances)->network;
    const uint32_t zone = cluster_region_of(route->distances, node), region = network_region_of(network, zone);
    uint32_t in_zone = 0, in_region = 0;
    for (uint64_t left = tried; left != 0; left &= left - 1) {
        const uint32_t other = cluster_region_of(route->distances, route->first + (node_id)__builtin_ctzll(left));
        in_zone += other == zone;
        in_region += network_region_of(network, other) == region;
    }
    if (region == network_region_of(network, cluster_region_of(route->distances, route->endpoint))) {
        return in_zone;
    }
    return (1 + in_region) * BY_DISTANCE_MOST_NODES + in_zone;
}

/* The node to try after `asked`. By distance, it is the nearest untried one of the lowest rank. */
static node_id next_to_try(const struct route *route, node_id asked, uint64_t *tried) {
    if (route->distances == NULL) {
        return next_node(route, asked);
    }
    *tried |= bit_of(route, asked);
    if (are_all(route, *tried)) {
        *tried = bit_of(route, asked);
    }
    node_id best = asked;
    uint32_t best_rank = UINT32_MAX;
    double best_latency = 0;
    for (uint32_t i = 0; i < route->count; i++) {
        const node_id node = route->first + (route->turn + i) % route->count;
        if ((*tried & bit_of(route, node)) != 0) {
            continue;
        }
        const uint32_t rank = rank_of(route, node, *tried);
        const double latency = cluster_mean_latency(route->distances, route->endpoint, node);
        if (rank < best_rank || (rank == best_rank && latency < best_latency)) {
            best = node;
            best_rank = rank;
            best_latency = latency;
        }
    }
    assert(best != asked || route->count == 1);
    return best;
}

/* Whether the nodes know which of them has what, so that any node can serve a key or redirect its caller. Other nodes,
 * such as stations, would answer for a key that is not theirs. */
static bool shares_keys(const struct model *model) {
    return model->is_spread || model->has_leader || model->peek != NULL || model->holds != NULL;
}

static bool takes_time_to_serve(const struct system_config *config) {
    return dist_mean(&config->service) > 0 || config->has_request_service || config->has_key_service ||
           config->has_costs;
}

/* The first of several equally near nodes would also get the callers whose numbers belong to farther nodes, and could
 * be overloaded while the others are idle. So the callers take turns among the nodes at this latency. */
static node_id take_turn(const struct route *route, const struct cluster *cluster, node_id endpoint, double latency,
                         uint32_t index) {
    uint32_t ties = 0;
    for (node_id node = route->first; node < route->first + route->count; node++) {
        ties += cluster_mean_latency(cluster, endpoint, node) <= latency;
    }
    assert(ties > 0);
    uint32_t turn = index % ties;
    node_id node = route->first;
    while (cluster_mean_latency(cluster, endpoint, node) > latency || turn-- > 0) {
        node++;
    }
    return node;
}

node_id route_nearest_to(const struct route *route, const struct cluster *cluster, node_id other) {
    double least = cluster_mean_latency(cluster, other, route->first);
    for (node_id node = route->first + 1; node < route->first + route->count; node++) {
        const double latency = cluster_mean_latency(cluster, other, node);
        least = latency < least ? latency : least;
    }
    return take_turn(route, cluster, other, least, route->turn);
}

/* The one of the system's `client_nodes` that is in the client's region. */
static node_id find_client_node(const struct cluster *cluster, const struct system_config *config, node_id client) {
    const node_id end = config->first_node + config->nodes;
    node_id node = end - config->client_nodes;
    while (node + 1 < end && cluster_region_of(cluster, node) != cluster_region_of(cluster, client)) {
        node++;
    }
    return node;
}

void route_init(struct route *route, const struct cluster *cluster, const struct call_policy *policy, uint32_t system,
                node_id endpoint, uint32_t index) {
    const struct system_config *config = cluster_system(cluster, system);
    const enum route_kind kind = policy->route;
    *route = (struct route){
        .kind = kind, .first = config->first_node, .count = config->nodes, .turn = index, .silent = NODE_NONE};
    route->preferred = route->first + index % route->count;
    route->endpoint = endpoint;
    route->distances = policy->by_distance && route->count <= BY_DISTANCE_MOST_NODES ? cluster : NULL;
    route->is_pinned = kind == ROUTE_KEY && !shares_keys(config->model);
    if (config->client_nodes > 0 && endpoint >= cluster_node_count(cluster)) {
        route->library = route->preferred = find_client_node(cluster, config, endpoint);
        return;
    }
    const bool is_library = config->model->acts_at_client != NULL && config->model->acts_at_client(config->params) &&
                            kind == ROUTE_LEADER && cluster_region_of(cluster, endpoint) != CONFIG_NO_REGION;
    if (kind == ROUTE_NEAREST || is_library) {
        double best = cluster_mean_latency(cluster, endpoint, route->preferred);
        for (uint32_t i = 1; i < route->count; i++) {
            node_id node = route->first + (index + i) % route->count;
            double latency = cluster_mean_latency(cluster, endpoint, node);
            if (latency < best) {
                best = latency;
                route->preferred = node;
            }
        }
        if (policy->takes_turns || takes_time_to_serve(config) || route->distances != NULL) {
            route->preferred = take_turn(route, cluster, endpoint, best, index);
        }
    }
    route->library = is_library ? route->preferred : NODE_NONE;
}

void route_return_to_library(struct route *route, const struct cluster *cluster) {
    if (route->library != NODE_NONE && cluster_is_up(cluster, route->library)) {
        route->preferred = route->library;
    }
}

/* ---- Routes by key: the caller's map of which node serves which keys ---- */

static node_id server_of(const struct route *route, uint64_t key) {
    size_t place = node_place(key, route->count);
    return route->servers != NULL ? route->servers[place] : route->first + (node_id)place;
}

static void learn_server(struct route *route, struct arena *arena, uint64_t key, node_id server) {
    if (server_of(route, key) == server) {
        return;
    }
    if (route->servers == NULL) {
        route->servers = arena_alloc(arena, route->count * sizeof *route->servers);
        for (uint32_t i = 0; i < route->count; i++) {
            route->servers[i] = route->first + i;
        }
    }
    route->servers[node_place(key, route->count)] = server;
}

/* ---- Routes ---- */

static node_id draw_node(const struct route *route, uint64_t chance, uint64_t number) {
    struct draw draw = draw_at(chance, number);
    return route->first + (node_id)draw_below(&draw, route->count);
}

node_id route_first(struct route *route, uint64_t key, uint64_t chance, uint64_t number) {
    switch (route->kind) {
    case ROUTE_RANDOM:
    case ROUTE_REPLICA: /* if no replica can be asked (replica_route.h) */
        return route->count == 1 ? route->first : draw_node(route, chance, number);
    case ROUTE_KEY:
        return server_of(route, key);
    case ROUTE_ROUND_ROBIN:
        return route->first + route->turn++ % route->count;
    default:
        return route->preferred;
    }
}

node_id route_again(const struct route *route, node_id asked, uint64_t *tried) {
    *tried |= bit_of(route, asked);
    if (route->kind == ROUTE_LEADER && route->preferred != asked) {
        return route->preferred;
    }
    return route->is_pinned ? asked : next_to_try(route, asked, tried);
}

bool route_forgives_nearest(struct route *route, node_id asked) {
    if (route->kind != ROUTE_NEAREST || asked != route->preferred || route->silent == asked) {
        return false;
    }
    route->silent = asked;
    return true;
}

node_id route_redirect(struct route *route, node_id asked, node_id hint, bool skips_gone, uint64_t *tried) {
    *tried |= bit_of(route, asked);
    bool is_known = hint >= route->first && hint < route->first + route->count && hint != asked;
    node_id next = is_known ? hint : next_to_try(route, asked, tried);
    for (uint32_t i = 0; i < route->count && !is_known && skips_gone && (route->gone_nodes & bit_in(route, next)) != 0;
         i++) {
        next = next_to_try(route, next, tried);
    }
    if (route->kind == ROUTE_LEADER) {
        route->preferred = next;
    }
    if (route->library == asked && is_known) {
        route->library = next;
    }
    return next;
}

void route_served(struct route *route, struct arena *arena, uint64_t key, node_id by) {
    route->circles = 0;
    if (route->kind == ROUTE_LEADER) {
        route->preferred = by;
        route->gone_nodes = (route->gone_nodes | bit_in(route, route->silent)) & ~bit_in(route, by);
        route->silent_nodes = 0;
        route->silent = NODE_NONE;
    } else if (route->kind == ROUTE_KEY) {
        learn_server(route, arena, key, by);
    } else if (by == route->silent) {
        route->silent = NODE_NONE;
    }
}

/* The followers of a leader that is cut off with a minority keep redirecting to it. So if the same node is silent
 * again, the caller goes one node further, until it has tried more nodes than such a minority has. */
static void leave_silent(struct route *route, node_id asked, uint64_t tried) {
    const bool goes_further = route->silent == asked && route->skipped + 1 < route->count / 2;
    route->skipped = goes_further ? route->skipped + 1 : 0;
    route->silent = asked;
    route->silent_nodes |= bit_of(route, asked);
    if (are_all(route, route->silent_nodes)) {
        route->silent_nodes = bit_of(route, asked);
    }
    tried = are_all(route, tried | route->silent_nodes) ? route->silent_nodes : tried | route->silent_nodes;
    for (uint32_t i = 0; i <= route->skipped; i++) {
        route->preferred = next_to_try(route, route->preferred, &tried);
    }
}

void route_unanswered(struct route *route, struct arena *arena, uint64_t key, node_id asked, uint64_t tried) {
    if (route->kind == ROUTE_LEADER && route->preferred == asked) {
        leave_silent(route, asked, tried);
    } else if (route->kind == ROUTE_KEY && !route->is_pinned && server_of(route, key) == asked) {
        /* The next node redirects if it does not serve the key. */
        learn_server(route, arena, key, next_node(route, asked));
    }
}

void route_note_success(struct route *route, struct arena *arena, node_id by, bool changes, sim_time now) {
    if (!route_learns(route->kind) || by < route->first || by >= route->first + route->count) {
        return;
    }
    if (route->successes == NULL) {
        route->successes = arena_alloc(arena, route->count * sizeof *route->successes);
    }
    struct last_success *last = &route->successes[by - route->first];
    last->any = now;
    last->change = changes ? now : last->change;
}

bool route_has_succeeded(const struct route *route, node_id node, bool changes, sim_time since) {
    if (route->successes == NULL) {
        return false;
    }
    const struct last_success *last = &route->successes[node - route->first];
    return (changes ? last->change : last->any) > since;
}
