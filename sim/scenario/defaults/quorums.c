/* The replicas of a key, and the sizes of its quorums. */
#include "sim/scenario/defaults/plan.h"

/* The zones of a region count as one. */
static uint32_t count_regions(const struct fair_facts *facts, const uint32_t *places, uint32_t count) {
    const struct network_config *network = facts->users.network;
    uint32_t regions = 0;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t first = 0;
        while (network_region_of(network, places[first]) != network_region_of(network, places[i])) {
            first++;
        }
        regions += first == i;
    }
    return regions;
}

static uint32_t count_homes(const struct fair_facts *facts) {
    return count_regions(facts, facts->users.homes, facts->users.home_count);
}

/* Whether the nodes are in different zones of one region. */
static bool has_several_zones(const struct fair_facts *facts, const struct fair_plan *plan) {
    bool differ = false;
    for (uint32_t i = 1; i < plan->places.count; i++) {
        differ = differ || plan->places.regions[i] != plan->places.regions[0];
    }
    return differ && count_regions(facts, plan->places.regions, plan->places.count) == 1;
}

/* The replicas if each region has up to `factor`. */
static uint32_t count_with_factor(const struct fair_facts *facts, const struct fair_plan *plan, uint32_t factor) {
    const struct network_config *network = facts->users.network;
    const struct fair_places *places = &plan->places;
    uint32_t nodes[FAIR_MOST_PLACES + 1] = {0}, replicas = 0; /* by the first place of each region */
    for (uint32_t i = 0; i < places->count; i++) {
        uint32_t first = 0;
        while (network_region_of(network, places->regions[first]) != network_region_of(network, places->regions[i])) {
            first++;
        }
        nodes[first] += plan->nodes / places->count + (i < plan->nodes % places->count);
    }
    for (uint32_t i = 0; i < places->count; i++) {
        replicas += nodes[i] < factor ? nodes[i] : factor;
    }
    return replicas;
}

/* For a product that counts replicas in each region; otherwise 0. */
static uint32_t replicas_by_factor(const struct fair_facts *facts, const struct fair_plan *plan, uint32_t most) {
    uint32_t factor = facts->product != NULL ? facts->product->region_replicas : 0;
    if (factor == 0) {
        return 0;
    }
    while (factor > 1 && count_with_factor(facts, plan, factor) > most) {
        factor--;
    }
    return count_with_factor(facts, plan, factor);
}

/* Over several regions, each node has a replica, as each node of a consensus group has a copy.
 * Depends on: the nodes, their regions and those of the clients, and the stated quorums. */
static uint32_t usual_replicas(const struct fair_facts *facts, const struct fair_plan *plan, const char *name) {
    const double high = traits_parameter(facts->traits.model, name)->high;
    const uint32_t most = high > 0 && high < plan->nodes ? (uint32_t)high : plan->nodes;
    const uint32_t by_factor = replicas_by_factor(facts, plan, most);
    if (by_factor > 0) {
        const uint32_t wanted = fair_greater(by_factor, fair_given_count(facts, TRAIT_QUORUM, false));
        return wanted < most ? wanted : most;
    }
    const bool is_spread = count_homes(facts) > 1 || count_regions(facts, plan->places.regions, plan->places.count) > 1;
    const uint32_t least = fair_least_copies(facts, count_homes(facts));
    return (is_spread && most == plan->nodes) || least > most ? most : least;
}

/* Whether the quorums overlap among this many replicas. An open one is a majority. */
static bool do_quorums_overlap(const struct fair_facts *facts, uint32_t replicas) {
    uint32_t sum = 0;
    for (const struct model_trait *it = NULL; (it = traits_next(&facts->traits, TRAIT_QUORUM, it)) != NULL;) {
        const uint32_t given = it->parameter != NULL ? fair_count_of(traits_given(&facts->traits, it->parameter)) : 0;
        sum += given > 0 ? given : replicas / 2 + 1;
    }
    return sum > replicas;
}

/* Quorums that overlap among three replicas are meant to overlap, so further replicas must not keep them apart. */
static uint32_t choose_replicas(const struct fair_facts *facts, const struct fair_plan *plan, const char *name) {
    enum { FEWEST_REPLICAS = 3 };
    uint32_t replicas = usual_replicas(facts, plan, name);
    if (traits_apply(&facts->traits, "read_level=counts write_level=counts scope=global") &&
        do_quorums_overlap(facts, FEWEST_REPLICAS)) {
        while (!do_quorums_overlap(facts, replicas)) {
            replicas--;
        }
    }
    return replicas;
}

/* Whether these are the replicas of a product that puts some into each of its several regions. */
static bool has_factor_in_regions(const struct fair_facts *facts, const struct fair_plan *plan) {
    const struct model_trait *trait = traits_next(&facts->traits, TRAIT_REPLICAS, NULL);
    return replicas_by_factor(facts, plan, plan->nodes) > 0 &&
           count_regions(facts, plan->places.regions, plan->places.count) > 1 &&
           plan->replicas == choose_replicas(facts, plan, trait->parameter);
}

/* The quorums and the spread depend on: the replicas, and the places of the nodes and the clients. */
void fair_decide_quorums(const struct fair_facts *facts, struct fair_plan *plan) {
    const char *name = fair_open_of_kind(facts, TRAIT_REPLICAS), *spread = fair_open_of_kind(facts, TRAIT_SPREAD);
    const uint32_t replicas =
        name != NULL ? choose_replicas(facts, plan, name) : fair_given_count(facts, TRAIT_REPLICAS, false);
    plan->replicas = replicas;
    if (replicas == 0) {
        return;
    }
    if (name != NULL) {
        cJSON_AddNumberToObject(plan->params, name, replicas);
        text_add(fair_next_clause(&plan->own), "%u replica%s", replicas, replicas == 1 ? "" : "s");
    }
    const uint32_t majority = replicas / 2 + 1;
    for (const struct model_trait *it = NULL; (it = traits_next(&facts->traits, TRAIT_QUORUM, it)) != NULL;) {
        if (fair_open_parameter(facts, it) != NULL) {
            cJSON_AddNumberToObject(plan->params, it->parameter, majority);
            text_add(fair_next_clause(&plan->own), "%s = %u", it->parameter, majority);
        }
    }
    const bool has_zones = has_several_zones(facts, plan);
    const bool has_regions = count_homes(facts) > 1 || has_factor_in_regions(facts, plan);
    if (spread != NULL && (has_regions || has_zones) && replicas < plan->nodes) {
        cJSON_AddStringToObject(plan->params, spread, "regions");
        text_add(fair_next_clause(&plan->own), "replicas spread over the %s", has_regions ? "regions" : "zones");
    }
}
