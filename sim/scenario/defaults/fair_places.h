/* Where the nodes and the leader of a design go, if it does not say. The answers follow from the round trips and the
 * clients; the order in which a file names its regions does not matter. */
#ifndef SIM_SCENARIO_DEFAULTS_FAIR_PLACES_H
#define SIM_SCENARIO_DEFAULTS_FAIR_PLACES_H

#include "sim/machine/config.h"

enum { FAIR_MOST_PLACES = 64 };

struct fair_users {
    const struct network_config *network;
    uint32_t homes[FAIR_MOST_PLACES]; /* the regions with clients, the one with the most first */
    uint64_t clients[FAIR_MOST_PLACES];
    uint32_t home_count;
    /* If there are fewer nodes than homes, the first homes get them. With this, nodes then move to other homes for as
     * long as that lowers the clients' mean latency. */
    bool places_by_latency;
};

/* Regions of nodes, in the order of the nodes. If there are more nodes, the list starts again. */
struct fair_places {
    uint32_t regions[FAIR_MOST_PLACES + 1];
    uint32_t count;
};

void fair_users_add(struct fair_users *users, uint32_t region, uint64_t clients);
bool fair_has_clients(const struct fair_users *users, uint32_t region);

/* One for each region with clients, made odd so that a cut leaves a majority, and at least three. */
uint32_t fair_copies(uint32_t homes);

/* Places for `nodes` nodes, the best one for a leader first. With `breaks_ties`, an even number of regions gets the
 * nearest other region too. The users must have a home. */
struct fair_places fair_place_nodes(const struct fair_users *users, uint32_t nodes, bool breaks_ties);

/* The different regions of `nodes` nodes in `places`, by the users' mean latency with a leader there, the lowest first.
 * `waiting_share` is the share of the requests for which the leader waits for a majority. */
struct fair_places fair_rank_leaders(const struct fair_users *users, const struct fair_places *places, uint32_t nodes,
                                     double waiting_share);

/* The index of the first of `nodes` nodes in `places` that is in the region, or else nearest to it. */
uint32_t fair_nearest_node(const struct network_config *network, const struct fair_places *places, uint32_t nodes,
                           uint32_t region);

/* The region without clients that is nearest to `near`; CONFIG_NO_REGION: there is none. */
uint32_t fair_find_tie_breaker(const struct fair_users *users, uint32_t near);
bool fair_has_place(const struct fair_places *places, uint32_t region);

#endif
