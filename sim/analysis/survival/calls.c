#include "sim/analysis/survival/calls.h"

#include "sim/analysis/design_facts.h"
#include "sim/base/memory.h"
#include "sim/caller/route.h"
#include "sim/check/progress/majority.h"
#include "sim/check/trait_values.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/places/regions.h"

#include <stdlib.h>

enum { MOST_DEPTH = 8 }; /* of dependencies; it ends a circle of them */

static bool is_served(struct needs *needs, const struct planned_call *call, uint32_t depth,
                      struct call_outcome *outcome);

/* ---- Routes ---- */

static sim_time distance_to(const struct scenario *scenario, const struct planned_call *call, uint32_t node) {
    const struct network_config *network = &scenario->network;
    const uint32_t place = needs_place_of(&scenario->systems[call->system], node);
    if (place == CONFIG_NO_REGION || call->place == CONFIG_NO_REGION) {
        return 0;
    }
    return network->round_trip[(size_t)call->place * network->region_count + place];
}

static uint32_t region_of(const struct scenario *scenario, const struct planned_call *call, uint32_t node) {
    return network_region_of(&scenario->network, needs_place_of(&scenario->systems[call->system], node));
}

/* Callers take turns among equally near nodes. */
static uint32_t find_nearest(const struct scenario *scenario, const struct planned_call *call, uint32_t index) {
    const uint32_t nodes = scenario->systems[call->system].nodes;
    sim_time least = SIM_NEVER;
    uint32_t ties = 0, node = 0;
    for (uint32_t i = 0; i < nodes; i++) {
        const sim_time distance = distance_to(scenario, call, i);
        ties = distance < least ? 1 : ties + (distance == least);
        least = distance < least ? distance : least;
    }
    for (uint32_t turn = ties > 0 ? index % ties : 0; distance_to(scenario, call, node) > least || turn > 0; node++) {
        turn -= distance_to(scenario, call, node) == least;
    }
    return node;
}

/* As in route_init: where nodes take no time, a caller keeps the first of the nearest from its own number on. */
static uint32_t find_preferred(const struct scenario *scenario, const struct planned_call *call, uint32_t index) {
    const struct system_config *system = &scenario->systems[call->system];
    const bool takes_time =
        dist_mean(&system->service) > 0 || system->has_request_service || system->has_key_service || system->has_costs;
    uint32_t node = find_nearest(scenario, call, index);
    if (takes_time || call->policy->takes_turns ||
        (call->policy->by_distance && system->nodes <= BY_DISTANCE_MOST_NODES)) {
        return node;
    }
    const sim_time least = distance_to(scenario, call, node);
    for (node = index % system->nodes; distance_to(scenario, call, node) > least;) {
        node = (node + 1) % system->nodes;
    }
    return node;
}

/* Nodes that do not know of each other cannot stand in for the one that a key is routed to. */
static bool is_pinned(const struct scenario *scenario, const struct planned_call *call) {
    const struct model *model = scenario->systems[call->system].model;
    const bool shares_keys = model->is_spread || model->has_leader || model->peek != NULL || model->holds != NULL;
    return call->policy->route == ROUTE_KEY && !shares_keys;
}

bool calls_learn(const struct scenario *scenario, const struct planned_call *call) {
    return call->policy == NULL || scenario->systems[call->system].client_nodes > 0 ||
           (call->policy->writes_to_leader && call->request == SURVIVAL_WRITE) ||
           (route_learns(call->policy->route) && !is_pinned(scenario, call));
}

uint32_t calls_find_first(const struct scenario *scenario, struct planned_call *call, uint32_t index) {
    const uint32_t nodes = scenario->systems[call->system].nodes;
    call->first = 0;
    if (calls_learn(scenario, call)) {
        return 1;
    }
    if (call->policy->writes_near > 0 && call->request == SURVIVAL_WRITE) {
        struct planned_call store = *call;
        store.place = needs_place_of(&scenario->systems[call->policy->writes_near - 1], 0);
        call->first = find_nearest(scenario, &store, index);
        return 1;
    }
    if (call->policy->route == ROUTE_NEAREST || call->policy->route == ROUTE_STICKY) {
        call->first = call->policy->route == ROUTE_NEAREST ? find_preferred(scenario, call, index) : index % nodes;
        return 1;
    }
    return nodes;
}

static bool avoids_lost_nodes(const struct call_policy *policy) {
    return policy->route != ROUTE_KEY && policy->avoid_down > 0 && policy->avoid_after != SIM_NEVER;
}

bool calls_skip_lost_nodes(const struct scenario *scenario, const struct planned_call *call) {
    return calls_learn(scenario, call) || avoids_lost_nodes(call->policy);
}

/* ---- One node ---- */

static bool has_dependencies(struct needs *needs, const struct server *server, uint32_t depth,
                             struct call_outcome *outcome) {
    const struct system_config *system = server->plan->system;
    for (uint32_t i = 0; i < server->way->use_count && depth < MOST_DEPTH; i++) {
        struct used_system used = server->way->uses[i];
        const struct use_config *use = needs_use(system, server->node, &used);
        struct planned_call call = {use->policy, use->system, used.request, needs_place_of(system, server->node), 0};
        for (uint32_t left = calls_find_first(needs->scenario, &call, server->node); left > 0; left--, call.first++) {
            if (!is_served(needs, &call, depth + 1, outcome)) {
                return false;
            }
        }
    }
    return true;
}

static bool does_serve(struct needs *needs, struct system_plan *plan, struct server server, uint32_t depth,
                       struct call_outcome *outcome) {
    const uint32_t before = outcome->count;
    if (needs->is_lost[plan->system->first_node + server.node]) {
        return false;
    }
    for (struct way *way = plan->ways; way < plan->ways + plan->way_count; way++) {
        if ((way->is_at != NULL && !way->is_at[server.node]) || !needs_has_nodes(needs, plan, way)) {
            continue;
        }
        server.way = way;
        if (outcome->count < MOST_SERVERS) {
            outcome->servers[outcome->count++] = server;
        }
        if (has_dependencies(needs, &server, depth, outcome)) {
            return true;
        }
        outcome->count = before;
    }
    return false;
}

/* ---- The attempts of a call ---- */

struct attempts {
    const struct needs *needs;
    const struct planned_call *call;
    const struct system_config *system;
    bool avoids_lost;
    uint32_t only_region; /* CONFIG_NO_REGION: it may use all */
    bool *is_tried;
};

static bool may_ask(const struct attempts *it, uint32_t node) {
    const bool is_remote =
        it->only_region != CONFIG_NO_REGION && region_of(it->needs->scenario, it->call, node) != it->only_region;
    const bool is_avoided = it->avoids_lost && it->needs->is_lost[it->system->first_node + node];
    return !it->is_tried[node] && !is_remote && !is_avoided;
}

/* As in route.c: the caller's own region comes first, and then the regions and zones with the fewest tries. */
static uint32_t rank_of(const struct attempts *it, uint32_t node) {
    const struct scenario *scenario = it->needs->scenario;
    const uint32_t region = region_of(scenario, it->call, node);
    uint32_t in_zone = 0, in_region = 0;
    for (uint32_t other = 0; other < it->system->nodes; other++) {
        in_zone += it->is_tried[other] && needs_place_of(it->system, other) == needs_place_of(it->system, node);
        in_region += it->is_tried[other] && region_of(scenario, it->call, other) == region;
    }
    const bool is_own = region == network_region_of(&scenario->network, it->call->place);
    return is_own ? in_zone : (1 + in_region) * BY_DISTANCE_MOST_NODES + in_zone;
}

static bool is_arbiter(const struct system_config *system, uint32_t node) {
    return node >= system->nodes - (uint32_t)traits_integer(system, "arbiters");
}

/* Returns the number of nodes if none is left. Some caller takes an arbiter if it is as near as any other node. */
static uint32_t find_next(const struct attempts *it, uint32_t after, bool is_first) {
    const struct call_policy *policy = it->call->policy;
    const uint32_t nodes = it->system->nodes;
    const bool by_rank = !is_first && policy->by_distance && nodes <= BY_DISTANCE_MOST_NODES;
    const bool by_latency = by_rank || (is_first && policy->route == ROUTE_NEAREST);
    uint32_t best = nodes, best_rank = UINT32_MAX;
    sim_time best_distance = 0;
    for (uint32_t i = 1; i <= nodes && (by_latency || best == nodes); i++) {
        const uint32_t node = (after + i) % nodes;
        if (!may_ask(it, node)) {
            continue;
        }
        const uint32_t rank = by_rank ? rank_of(it, node) : 0;
        const sim_time distance = distance_to(it->needs->scenario, it->call, node);
        const bool is_nearer = distance < best_distance || (distance == best_distance && is_arbiter(it->system, node));
        if (rank < best_rank || (rank == best_rank && is_nearer)) {
            best = node;
            best_rank = rank;
            best_distance = distance;
        }
    }
    return best;
}

/* The time until a caller goes on. A node that is up fails at its own timeout, or at once if it knows what is down. */
static sim_time time_to_fail(const struct attempts *it, uint32_t node) {
    const struct call_policy *policy = it->call->policy;
    const struct traits traits = {.model = it->system->model, .params = it->system->params};
    const struct model_trait *own = traits_next(&traits, TRAIT_TIMEOUT, NULL);
    const sim_time timeout = policy->retries.timeout > 0 ? policy->retries.timeout : SIM_NEVER;
    if (own == NULL || it->needs->is_lost[it->system->first_node + node]) {
        return timeout;
    }
    const sim_time limit =
        traits_integer(it->system, "down_after") > 0 ? 0 : traits_integer(it->system, own->parameter);
    return limit < timeout ? limit : timeout;
}

static sim_time distance_between(const struct attempts *it, uint32_t from, uint32_t to) {
    const struct planned_call call = {.system = it->call->system, .place = needs_place_of(it->system, from)};
    return distance_to(it->needs->scenario, &call, to);
}

/* The round trip in which a leader reaches a majority; 0: it cannot. */
static sim_time time_to_commit(const struct attempts *it, uint32_t leader) {
    const struct quorum_rule rule = majority_rule(it->system);
    const bool *is_lost = &it->needs->is_lost[it->system->first_node];
    sim_time least = SIM_NEVER;
    for (uint32_t last = 0; last < rule.voters; last++) {
        const sim_time time = distance_between(it, leader, last);
        size_t reached = 0;
        for (uint32_t i = 0; i < rule.voters && time < least; i++) {
            reached += !is_lost[i] && distance_between(it, leader, i) <= time;
        }
        least = reached >= rule.size ? time : least;
    }
    return least != SIM_NEVER ? least : 0;
}

/* The time that a request takes through this node, if the least or the most favourable node leads. */
static sim_time time_through_leader(const struct attempts *it, uint32_t node, bool is_far) {
    const struct scenario *scenario = it->needs->scenario;
    const bool *is_lost = &it->needs->is_lost[it->system->first_node];
    const struct traits traits = {.model = it->system->model, .params = it->system->params};
    const bool forwards = traits_apply(&traits, "forwards=true");
    /* A read that is confirmed in a batch may first wait for the batch before it. */
    const bool is_batched = it->call->request == SURVIVAL_READ && traits_apply(&traits, "reads=read_index");
    const uint32_t placed = placed_leader(it->system);
    sim_time longest = 0, shortest = SIM_NEVER;
    for (uint32_t leader = 0; leader < majority_rule(it->system).voters; leader++) {
        if (!is_lost[leader] && (placed == UINT32_MAX || is_lost[placed] || leader == placed)) {
            const sim_time way =
                forwards ? distance_between(it, node, leader) : distance_to(scenario, it->call, leader);
            const sim_time time = (leader != node ? way : 0) + time_to_commit(it, leader);
            longest = time > longest ? time : longest;
            shortest = time < shortest ? time : shortest;
        }
    }
    const sim_time time = is_far || shortest == SIM_NEVER ? longest : shortest;
    return distance_to(scenario, it->call, node) + (is_batched ? 2 * time : time);
}

/* Attempts at lost nodes can leave too little time for the one that finds a majority. */
static bool comes_too_late(const struct attempts *it, const struct server *server, sim_time time_left) {
    const bool asks_majority =
        it->system->model->has_leader && it->system->model->quorum_rule != NULL && server->way->is_at == NULL;
    return asks_majority && time_left < it->call->policy->deadline &&
           time_through_leader(it, server->node, it->needs->is_unlucky) + 2 * REGION_ROUND_TRIP >= time_left;
}

/* Whether a node that is up, but cannot serve the call, gets all further attempts too. An arbiter keeps redirecting to
 * the leader that is lost, and so does the nearest node if it is a witness. And a caller forgives its nearest node a
 * timeout whenever that has served another request. */
static bool keeps_caller(struct needs *needs, const struct attempts *it, uint32_t node) {
    const struct call_policy *policy = it->call->policy;
    if (it->system->model->has_leader) {
        const bool is_witness = node < 64 && (trait_nodes(it->system, TRAIT_WITNESSES) >> node & 1) != 0;
        return is_arbiter(it->system, node) || (policy->route == ROUTE_NEAREST && is_witness);
    }
    if (!policy->retries.nearest_again || policy->route != ROUTE_NEAREST || node != it->call->first ||
        time_to_fail(it, node) < policy->retries.timeout) {
        return false;
    }
    const enum survival_request other = it->call->request == SURVIVAL_WRITE ? SURVIVAL_READ : SURVIVAL_WRITE;
    struct system_plan *plan = needs_plan(needs, it->call->system, other);
    struct call_outcome unused = {.count = 0};
    return count_copies(it->system) % it->system->nodes != 0 ||
           does_serve(needs, plan, (struct server){.plan = plan, .node = node}, MOST_DEPTH - 1, &unused);
}

/* A budget for retries is soon spent if every call needs one. A hedge asks a second node within each attempt. */
static bool try_nodes(struct needs *needs, struct system_plan *plan, const struct attempts *it, uint32_t depth,
                      struct call_outcome *outcome) {
    const struct call_policy *policy = it->call->policy;
    const bool may_retry =
        (policy->retries.budget == 0 || policy->retries.budget >= 1) && !is_pinned(needs->scenario, it->call);
    const bool hedges = may_retry && policy->hedge > 0 && policy->hedge < policy->retries.timeout;
    uint32_t left = may_retry ? policy->retries.attempts : 1;
    uint32_t node = may_ask(it, it->call->first) ? it->call->first : find_next(it, it->call->first, true);
    sim_time time_left = policy->deadline;
    /* With jitter, two backoffs take more than 85% of their longest time in 5% of the calls. */
    const double jittered = needs->is_unlucky ? 0.85 : 0.5;
    double backoff = dist_mean(&policy->retries.backoff) * (policy->retries.full_jitter ? jittered : 1);
    for (bool is_hedge = false; node < it->system->nodes; node = find_next(it, node, false)) {
        const uint32_t place = outcome->count;
        if (does_serve(needs, plan, (struct server){plan, NULL, node, it->avoids_lost}, depth, outcome)) {
            const bool ends_early = left == 1 && time_left < policy->deadline && policy->retries.timeout > 0 &&
                                    policy->retries.timeout < time_left;
            return place == MOST_SERVERS ||
                   !comes_too_late(it, &outcome->servers[place], ends_early ? policy->retries.timeout : time_left);
        }
        it->is_tried[node] = true;
        const bool is_up = !needs->is_lost[it->system->first_node + node];
        if (is_up && keeps_caller(needs, it, node)) {
            return false;
        }
        if (is_up && it->system->model->has_leader) {
            continue; /* it redirects, which costs no attempt */
        }
        is_hedge = hedges && !is_hedge;
        const sim_time spent = is_hedge ? policy->hedge : time_to_fail(it, node);
        left -= !is_hedge;
        if (left == 0 || spent >= time_left) {
            return false;
        }
        time_left -= spent;
        if (!is_hedge && it->system->model->has_leader) {
            time_left -= backoff < (double)time_left ? (sim_time)backoff : time_left - 1;
            backoff *= policy->retries.multiplier;
        }
        needs->can_luck_matter |= it->system->model->has_leader;
    }
    return false;
}

static bool is_served_by_route(struct needs *needs, struct system_plan *plan, const struct planned_call *call,
                               uint32_t depth, struct call_outcome *outcome) {
    const struct scenario *scenario = needs->scenario;
    const struct call_policy *policy = call->policy;
    const bool is_by_key = policy->route == ROUTE_KEY;
    struct attempts it = {.needs = needs,
                          .call = call,
                          .system = plan->system,
                          .avoids_lost = avoids_lost_nodes(policy),
                          .only_region = CONFIG_NO_REGION,
                          .is_tried = memory_new(plan->system->nodes, sizeof *it.is_tried)};
    if (policy->local_only && !is_by_key && call->place != CONFIG_NO_REGION) {
        it.only_region = region_of(scenario, call, find_nearest(scenario, call, 0));
    }
    const bool is_good = try_nodes(needs, plan, &it, depth, outcome);
    free(it.is_tried);
    return is_good;
}

static bool is_served(struct needs *needs, const struct planned_call *call, uint32_t depth,
                      struct call_outcome *outcome) {
    struct system_plan *plan = needs_plan(needs, call->system, call->request);
    bool is_good = false;
    if (!plan->is_told || calls_learn(needs->scenario, call)) {
        const uint32_t servers = plan->system->nodes - plan->system->client_nodes;
        const bool asks_library = plan->is_told && plan->system->client_nodes > 0;
        const uint32_t end = asks_library ? plan->system->nodes : servers;
        for (uint32_t node = asks_library ? servers : 0; node < end && !is_good; node++) {
            is_good = does_serve(needs, plan, (struct server){plan, NULL, node, true}, depth, outcome);
        }
    } else {
        is_good = is_served_by_route(needs, plan, call, depth, outcome);
    }
    if (!is_good && outcome->blamed == NULL) {
        outcome->blamed = plan->system;
    }
    return is_good;
}

bool calls_are_served(struct needs *needs, const struct planned_call *call, struct call_outcome *outcome) {
    outcome->count = 0;
    outcome->blamed = NULL;
    return is_served(needs, call, 0, outcome);
}
