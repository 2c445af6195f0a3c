/* How many nodes a design has, where they are, and which of them should lead. */
#include "sim/scenario/defaults/plan.h"

/* ---- Nodes ---- */

uint32_t fair_least_copies(const struct fair_facts *facts, uint32_t homes) {
    return fair_greater(
        fair_greater(fair_copies(homes), fair_given_count(facts, TRAIT_MEMBERS, true)),
        fair_greater(fair_given_count(facts, TRAIT_REPLICAS, false), fair_given_count(facts, TRAIT_QUORUM, false)));
}

/* The regions without clients that the design names as witnesses. */
static struct fair_places find_witness_regions(const struct fair_facts *facts) {
    const struct model_trait *trait = traits_next(&facts->traits, TRAIT_WITNESSES, NULL);
    const struct fair_places named =
        fair_read_places(facts->users.network, trait != NULL ? traits_given(&facts->traits, trait->parameter) : NULL);
    struct fair_places remote = {.count = 0};
    for (uint32_t i = 0; i < named.count && facts->users.home_count > 0; i++) {
        if (!fair_has_clients(&facts->users, named.regions[i])) {
            remote.regions[remote.count++] = named.regions[i];
        }
    }
    return remote;
}

/* Witnesses come on top of a node for each region with clients. They are fewer than half, and the sum is odd. */
static uint32_t least_nodes(const struct fair_facts *facts) {
    const uint32_t witnesses = find_witness_regions(facts).count, homes = facts->users.home_count;
    if (witnesses == 0) {
        return fair_least_copies(facts, homes);
    }
    return fair_greater(fair_least_copies(facts, homes), (fair_greater(homes, witnesses + 1) + witnesses) | 1);
}

/* For a product with some replicas in each of several regions, unless the scenario counts nodes or replicas itself. A
 * service is only told its regions. 0: the design is another one. */
static uint32_t count_regional_nodes(const struct fair_facts *facts) {
    const struct product *product = facts->product;
    if (product == NULL || json_get(facts->system, "nodes") != NULL ||
        fair_given_count(facts, TRAIT_REPLICAS, false) > 0 ||
        (json_get(facts->system, "placement") != NULL && !product->is_serverless)) {
        return 0;
    }
    const uint32_t regions = fair_regions_of_system(facts->system, &facts->users).count;
    return regions > 1 ? regions * product->region_replicas : 0;
}

/* Depends on: the placement, or else the number of places with clients, and the stated members, replicas and quorums.
 */
static void decide_nodes(const struct fair_facts *facts, struct fair_plan *plan) {
    const cJSON *placement = json_get(facts->system, "placement"), *said = json_get(facts->whole, "nodes");
    const bool has_master = traits_have(&facts->traits, TRAIT_MASTER);
    const bool is_fixed = facts->traits.model->is_single || json_get(facts->system, "nodes") != NULL ||
                          (facts->product != NULL && facts->product->counting != PRODUCT_COUNTS_AS_MODEL &&
                           facts->product->counting != PRODUCT_COUNTS_VOTERS);
    if (count_regional_nodes(facts) > 0) {
        plan->nodes = count_regional_nodes(facts);
    } else if (cJSON_IsArray(placement) && placement->child != NULL) {
        plan->nodes = (uint32_t)cJSON_GetArraySize(placement);
    } else if (traits_have(&facts->traits, TRAIT_COPIES)) {
        plan->nodes = least_nodes(facts) + has_master;
    } else {
        plan->nodes = placement == NULL ? facts->users.home_count : 1;
    }
    if (!is_fixed && plan->nodes > 1) {
        cJSON_AddNumberToObject(plan->system, "nodes", plan->nodes);
        text_add(&plan->own, "%u nodes", plan->nodes);
        if (placement == NULL && facts->product != NULL && facts->product->group_voters > 0 &&
            plan->nodes > facts->product->group_voters && traits_given(&facts->traits, "voters") == NULL) {
            cJSON_AddNumberToObject(plan->params, "voters", plan->nodes - fair_given_count(facts, TRAIT_MEMBERS, true));
        }
    } else {
        plan->nodes = said != NULL ? fair_count_of(said) : 1;
    }
    plan->copies = plan->nodes - (has_master && plan->nodes > 1);
}

/* Lists every node: a master where the first copy is, and then the copies, the best one at the end that leads. */
static struct fair_places arrange(const struct fair_facts *facts, const struct fair_plan *plan,
                                  struct fair_places best_first) {
    const bool is_reversed = traits_have(&facts->traits, TRAIT_LAST_LEADS);
    if (best_first.count == 1 || plan->nodes > FAIR_MOST_PLACES || (!is_reversed && plan->copies == plan->nodes)) {
        return best_first;
    }
    struct fair_places places = {.regions = {best_first.regions[0]}, .count = plan->nodes - plan->copies};
    for (uint32_t i = 0; i < plan->copies; i++) {
        places.regions[places.count++] =
            best_first.regions[(is_reversed ? plan->copies - 1 - i : i) % best_first.count];
    }
    return places;
}

static struct fair_places place_with_witnesses(const struct fair_facts *facts, const struct fair_plan *plan,
                                               const struct fair_places *witnesses) {
    const uint32_t serving = plan->nodes - witnesses->count;
    const struct fair_places homes = fair_place_nodes(&facts->users, serving, false);
    struct fair_places places = {.count = plan->nodes};
    for (uint32_t i = 0; i < plan->nodes; i++) {
        places.regions[i] = i < serving ? homes.regions[i % homes.count] : witnesses->regions[i - serving];
    }
    return places;
}

/* Depends on: the nodes, the clients of each place, and the witnesses. A tie-breaker also depends on the other places
 * that the scenario names outside its rival designs. */
static void decide_places(const struct fair_facts *facts, struct fair_plan *plan) {
    const struct network_config *network = facts->users.network;
    const cJSON *placement = json_get(facts->system, "placement");
    if (placement != NULL || facts->users.home_count == 0 || plan->nodes == 0) {
        plan->places = fair_read_places(network, placement);
        return;
    }
    const struct fair_places witnesses = find_witness_regions(facts);
    if (count_regional_nodes(facts) > 0) {
        plan->places = fair_regions_of_system(facts->system, &facts->users);
    } else if (witnesses.count > 0 && witnesses.count < plan->nodes && plan->nodes <= FAIR_MOST_PLACES) {
        plan->places = place_with_witnesses(facts, plan, &witnesses);
    } else {
        plan->places = arrange(
            facts, plan, fair_place_nodes(&facts->users, plan->copies, traits_have(&facts->traits, TRAIT_COPIES)));
    }
    cJSON_AddItemToObject(plan->system, "placement", fair_places_value(network, &plan->places));
    text_add(&plan->own, "%s in", plan->own.length > 0 ? "" : "nodes");
    for (uint32_t i = 0; i < plan->places.count; i++) {
        text_add(&plan->own, "%s %s", i > 0 ? "," : "", network->regions[plan->places.regions[i]]);
    }
    for (uint32_t i = 0; i < plan->places.count && witnesses.count == 0; i++) {
        const uint32_t region = plan->places.regions[i];
        if (!fair_has_clients(&facts->users, region) && count_regional_nodes(facts) == 0) {
            text_add(&plan->own, " (%s breaks ties; any place of the scenario without clients can)",
                     network->regions[region]);
            break;
        }
    }
}

/* ---- The leader ---- */

/* The share of the requests for which a leader waits for a majority. */
static double waiting_share(const struct fair_facts *facts) {
    if (!traits_have(&facts->traits, TRAIT_QUORUM)) {
        return 0;
    }
    const bool reads_alone =
        traits_have(&facts->traits, TRAIT_READS_BY_LEASE) && !traits_have(&facts->traits, TRAIT_READS_NEARBY);
    return reads_alone ? facts->write_share : 1;
}

static bool is_witness(const struct fair_facts *facts, const struct fair_plan *plan, uint32_t node) {
    const struct model_trait *trait = traits_next(&facts->traits, TRAIT_WITNESSES, NULL);
    const cJSON *list = trait != NULL ? traits_given(&facts->traits, trait->parameter) : NULL;
    for (const cJSON *it = cJSON_IsArray(list) ? list->child : list; it != NULL; it = it != list ? it->next : NULL) {
        if (reader_names_node(facts->users.network, it, facts->name, node,
                              plan->places.regions[node % plan->places.count])) {
            return true;
        }
    }
    return false;
}

/* The first node in the region that is no witness; the number of nodes if there is none. */
static uint32_t find_candidate(const struct fair_facts *facts, const struct fair_plan *plan, uint32_t region) {
    uint32_t node = 0;
    while (node < plan->nodes &&
           (plan->places.regions[node % plan->places.count] != region || is_witness(facts, plan, node))) {
        node++;
    }
    return node;
}

struct fair_places fair_rank_candidates(const struct fair_facts *facts, const struct fair_plan *plan) {
    const uint32_t voters = fair_given_count(facts, TRAIT_MEMBERS, false);
    const struct fair_places all = fair_rank_leaders(
        &facts->users, &plan->places, voters > 0 && voters < plan->nodes ? voters : plan->nodes, waiting_share(facts));
    struct fair_places ranked = {.count = 0};
    for (uint32_t i = 0; i < all.count; i++) {
        if (find_candidate(facts, plan, all.regions[i]) < plan->nodes) {
            ranked.regions[ranked.count++] = all.regions[i];
        }
    }
    return ranked;
}

/* A product's leader returns only if the product does that by itself.
 * Depends on: the places of the nodes and the clients, the share of writes, and how the leader reads. */
static void decide_leader(const struct fair_facts *facts, struct fair_plan *plan) {
    const struct network_config *network = facts->users.network;
    const struct model_trait *first = traits_next(&facts->traits, TRAIT_FIRST_LEADER, NULL);
    const char *leaders = fair_open_of_kind(facts, TRAIT_LEADERS);
    if (leaders == NULL || (first != NULL && fair_open_parameter(facts, first) == NULL) || plan->places.count == 0 ||
        facts->users.home_count == 0 || plan->nodes == 0) {
        return;
    }
    const struct fair_places candidates = fair_rank_candidates(facts, plan);
    /* To hand over between zones would stop the service once more, and gain nothing. */
    const struct fair_places ranked = fair_regions_of(network, candidates.regions, candidates.count);
    if (ranked.count == 0) {
        return; /* the model will refuse so many witnesses */
    }
    if (facts->product == NULL || facts->product->leader == PRODUCT_LEADER_RETURNS) {
        cJSON_AddItemToObject(plan->params, leaders, fair_places_value(network, &ranked));
        text_add(fair_next_clause(&plan->own), "prefers a leader in %s", network->regions[ranked.regions[0]]);
        for (uint32_t i = 1; i < ranked.count; i++) {
            text_add(&plan->own, ", then %s", network->regions[ranked.regions[i]]);
        }
    }
}

void fair_decide_layout(const struct fair_facts *facts, struct fair_plan *plan) {
    if (json_get(facts->system, "homes") == NULL) { /* that key places the nodes */
        decide_nodes(facts, plan);
        decide_places(facts, plan);
        decide_leader(facts, plan);
    }
}
