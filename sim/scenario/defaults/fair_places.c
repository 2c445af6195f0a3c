#include "sim/scenario/defaults/fair_places.h"

#include "sim/scenario/places/region_names.h"

#include <assert.h>
#include <math.h>
#include <string.h>

enum { LEAST_COPIES = 3 };

static double round_trip(const struct network_config *network, uint32_t from, uint32_t to) {
    return (double)network->round_trip[(size_t)from * network->region_count + to];
}

/* In a tie the names decide, because their order in the file must not. */
static bool comes_first(const struct fair_users *users, double cost, uint32_t region, double other_cost,
                        uint32_t other) {
    const struct network_config *network = users->network;
    if (cost != other_cost) {
        return cost < other_cost;
    }
    return regions_compare(network, region, other) < 0;
}

void fair_users_add(struct fair_users *users, uint32_t region, uint64_t clients) {
    if (clients == 0 || users->home_count == FAIR_MOST_PLACES) {
        return;
    }
    uint32_t at = users->home_count++;
    for (;
         at > 0 && comes_first(users, -(double)clients, region, -(double)users->clients[at - 1], users->homes[at - 1]);
         at--) {
        users->clients[at] = users->clients[at - 1];
        users->homes[at] = users->homes[at - 1];
    }
    users->clients[at] = clients;
    users->homes[at] = region;
}

uint32_t fair_copies(uint32_t homes) {
    const uint32_t odd = homes == FAIR_MOST_PLACES ? homes - 1 : homes | 1;
    return odd > LEAST_COPIES ? odd : LEAST_COPIES;
}

static double mean_round_trip(const struct fair_users *users, uint32_t region) {
    double sum = 0, clients = 0;
    for (uint32_t i = 0; i < users->home_count; i++) {
        sum += (double)users->clients[i] * round_trip(users->network, users->homes[i], region);
        clients += (double)users->clients[i];
    }
    return sum / clients;
}

/* The shortest round trip from the region within which a majority of the nodes lies. */
static double majority_round_trip(const struct network_config *network, const struct fair_places *places,
                                  uint32_t nodes, uint32_t region) {
    double best = 0;
    bool is_found = false;
    for (uint32_t i = 0; i < places->count; i++) {
        const double trip = round_trip(network, region, places->regions[i]);
        uint32_t within = 0;
        for (uint32_t other = 0; other < places->count; other++) {
            const uint32_t there = nodes / places->count + (other < nodes % places->count);
            within += round_trip(network, region, places->regions[other]) <= trip ? there : 0;
        }
        if (2 * within > nodes && (!is_found || trip < best)) {
            best = trip;
            is_found = true;
        }
    }
    return best;
}

struct fair_places fair_rank_leaders(const struct fair_users *users, const struct fair_places *places, uint32_t nodes,
                                     double waiting_share) {
    struct fair_places ranked = {.count = 0};
    double costs[FAIR_MOST_PLACES + 1];
    for (uint32_t i = 0; i < places->count && i < nodes; i++) {
        const uint32_t region = places->regions[i];
        uint32_t at = 0;
        while (at < ranked.count && ranked.regions[at] != region) {
            at++;
        }
        if (at < ranked.count) {
            continue;
        }
        const double cost =
            mean_round_trip(users, region) + waiting_share * majority_round_trip(users->network, places, nodes, region);
        for (ranked.count++; at > 0 && comes_first(users, cost, region, costs[at - 1], ranked.regions[at - 1]); at--) {
            costs[at] = costs[at - 1];
            ranked.regions[at] = ranked.regions[at - 1];
        }
        costs[at] = cost;
        ranked.regions[at] = region;
    }
    return ranked;
}

/* If all clients are in zones of one region, another of its zones will do. */
bool fair_has_clients(const struct fair_users *users, uint32_t region) {
    const struct network_config *network = users->network;
    bool is_near = false, is_spread = false;
    for (uint32_t i = 0; i < users->home_count; i++) {
        const uint32_t home = users->homes[i];
        if (network_is_within(network, home, region)) {
            return true;
        }
        is_near = is_near || network_region_of(network, home) == network_region_of(network, region);
        is_spread = is_spread || network_region_of(network, home) != network_region_of(network, users->homes[0]);
    }
    return is_near && is_spread;
}

uint32_t fair_find_tie_breaker(const struct fair_users *users, uint32_t near) {
    const struct network_config *network = users->network;
    uint32_t best = CONFIG_NO_REGION;
    for (uint32_t region = 0; region < network->region_count; region++) {
        if (!fair_has_clients(users, region) &&
            (best == CONFIG_NO_REGION ||
             comes_first(users, round_trip(network, near, region), region, round_trip(network, near, best), best))) {
            best = region;
        }
    }
    return best;
}

/* Summed over the clients: a request that the nearest node answers alone, and one that needs a majority. */
static double cost_of_places(const struct fair_users *users, const struct fair_places *places) {
    double to_majority[FAIR_MOST_PLACES + 1], sum = 0;
    for (uint32_t i = 0; i < places->count; i++) {
        to_majority[i] = majority_round_trip(users->network, places, places->count, places->regions[i]);
    }
    for (uint32_t home = 0; home < users->home_count; home++) {
        double alone = (double)INFINITY, agreed = (double)INFINITY;
        for (uint32_t i = 0; i < places->count; i++) {
            const double trip = round_trip(users->network, users->homes[home], places->regions[i]);
            alone = fmin(alone, trip);
            agreed = fmin(agreed, trip + to_majority[i]);
        }
        sum += (double)users->clients[home] * (alone + agreed);
    }
    return sum;
}

bool fair_has_place(const struct fair_places *places, uint32_t region) {
    for (uint32_t i = 0; i < places->count; i++) {
        if (places->regions[i] == region) {
            return true;
        }
    }
    return false;
}

/* Moves the one node to a region with clients that lowers the cost most. False: no such move lowers it. */
static bool move_a_node(const struct fair_users *users, struct fair_places *places) {
    const struct fair_places before = *places;
    double least = cost_of_places(users, &before);
    bool has_moved = false;
    for (uint32_t home = 0; home < users->home_count; home++) {
        for (uint32_t i = 0; i < before.count && !fair_has_place(&before, users->homes[home]); i++) {
            struct fair_places tried = before;
            tried.regions[i] = users->homes[home];
            const double cost = cost_of_places(users, &tried);
            if (cost < least) {
                least = cost;
                *places = tried;
                has_moved = true;
            }
        }
    }
    return has_moved;
}

struct fair_places fair_place_nodes(const struct fair_users *users, uint32_t nodes, bool breaks_ties) {
    assert(users->home_count > 0 && nodes > 0);
    struct fair_places places = {.count = users->home_count < nodes ? users->home_count : nodes};
    memcpy(places.regions, users->homes, places.count * sizeof *places.regions);
    for (bool may_move = users->places_by_latency && nodes < users->home_count; may_move;) {
        may_move = move_a_node(users, &places);
    }
    places = fair_rank_leaders(users, &places, places.count, 0);
    const uint32_t tie_breaker = fair_find_tie_breaker(users, places.regions[0]);
    if (breaks_ties && places.count % 2 == 0 && places.count < nodes && tie_breaker != CONFIG_NO_REGION) {
        places.regions[places.count++] = tie_breaker;
    }
    /* Further nodes go to the first regions, so another order would change the majorities that it was chosen for. */
    return nodes % places.count == 0 ? fair_rank_leaders(users, &places, nodes, 1) : places;
}

uint32_t fair_nearest_node(const struct network_config *network, const struct fair_places *places, uint32_t nodes,
                           uint32_t region) {
    uint32_t best = 0;
    for (uint32_t i = 0; i < places->count && i < nodes; i++) {
        if (places->regions[i] == region) {
            return i;
        }
        if (round_trip(network, region, places->regions[i]) < round_trip(network, region, places->regions[best])) {
            best = i;
        }
    }
    return best;
}
