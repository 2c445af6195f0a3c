#include "sim/analysis/survival/survival.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/survival/calls.h"
#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

/* Limits of the searches. One that reaches its limit gives a lower bound. */
enum {
    MOST_SEARCH_STEPS = 20000,
    MOST_NODES_FOR_ALL_SETS = 10,
    LEAST_SETS_OF_PLACES = 128,
    MOST_SETS_OF_PLACES = 1000
};

#define ANY_TARGET UINT32_MAX

/* ---- Clients ---- */

/* The calls of all clients for one kind of request. Equal ones are listed once. */
struct client_calls {
    struct planned_call *items;
    uint32_t count;
};

static void add_calls(const struct scenario *scenario, const struct workload_config *workload, enum access access,
                      struct client_calls *calls) {
    const size_t nodes = scenario->systems[workload->target].nodes, unplaced = scenario->network.region_count;
    bool *is_listed = memory_new((unplaced + 1) * nodes, sizeof *is_listed); /* by place and first node */
    for (uint32_t client = 0; client < workload->clients; client++) {
        struct planned_call call = {.policy = &workload->policy,
                                    .system = workload->target,
                                    .request = access == ACCESS_READ ? SURVIVAL_READ : SURVIVAL_WRITE,
                                    .place = workload->client_regions != NULL ? workload->client_regions[client]
                                                                              : CONFIG_NO_REGION};
        bool *has_first = &is_listed[(call.place != CONFIG_NO_REGION ? call.place : unplaced) * nodes];
        for (uint32_t left = calls_find_first(scenario, &call, client); left > 0 && !has_first[call.first]; left--) {
            has_first[call.first] = true;
            calls->items = memory_grow(calls->items, calls->count, sizeof *calls->items);
            calls->items[calls->count++] = call;
            call.first++;
        }
    }
    free(is_listed);
}

static bool is_asked(const struct scenario *scenario, enum access access) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (access_share(&scenario->workloads[i], access) > 0) {
            return true;
        }
    }
    return false;
}

/* If no client sends this kind of request, the answer is for the case that all did. */
static struct client_calls list_calls(const struct scenario *scenario, enum access access, uint32_t target) {
    struct client_calls calls = {0};
    const bool are_some = is_asked(scenario, access);
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        if ((target == ANY_TARGET || it->target == target) && (!are_some || access_share(it, access) > 0)) {
            add_calls(scenario, it, access, &calls);
        }
    }
    return calls;
}

/* Collects the plans that a call can reach. Returns whether their models have told them all. */
static bool reach_plans(struct needs *needs, uint32_t system, enum survival_request request, bool *is_reached) {
    const struct system_plan *plan = needs_plan(needs, system, request);
    bool is_told = plan->is_told;
    if (is_reached[plan - needs->plans]) {
        return is_told;
    }
    is_reached[plan - needs->plans] = true;
    for (const struct way *way = plan->ways; way < plan->ways + plan->way_count; way++) {
        for (uint32_t i = 0; i < way->use_count * plan->system->nodes; i++) {
            struct used_system used = way->uses[i % way->use_count];
            const struct use_config *use = needs_use(plan->system, i / way->use_count, &used);
            is_told = reach_plans(needs, use->system, used.request, is_reached) && is_told;
        }
    }
    return is_told;
}

/* How many calls a search can afford. The time of one can grow with the cube of the number of nodes. */
static uint64_t affordable_calls(const struct scenario *scenario) {
    const uint64_t nodes = scenario->node_count, most = 20000, steps = 40000000;
    return steps / (nodes * nodes * nodes) < most ? steps / (nodes * nodes * nodes) : most;
}

/* ---- Places ---- */

struct places {
    uint32_t items[MOST_REGIONS], count;
};

static bool is_in_any(const struct network_config *network, uint32_t place, const uint32_t *lost, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        if (network_is_within(network, place, lost[i])) {
            return true;
        }
    }
    return false;
}

/* Returns the system to blame if the loss of these places is fatal, and otherwise NULL. Users stay if only the one zone
 * of their region is lost. */
static const struct system_config *lose_places(struct needs *needs, const struct client_calls *calls,
                                               const uint32_t *lost, uint32_t count) {
    const struct network_config *network = &needs->scenario->network;
    struct call_outcome outcome = {.blamed = NULL};
    bool has_others = false, is_served = true;
    for (uint32_t i = 0; i < count; i++) {
        needs_lose_place(needs, lost[i]);
    }
    for (uint32_t i = 0; i < calls->count && !has_others; i++) {
        has_others = !is_in_any(network, calls->items[i].place, lost, count);
    }
    for (uint32_t i = 0; i < calls->count && is_served; i++) {
        const uint32_t place = calls->items[i].place;
        const bool stays = needs->loses_zones && network_region_of(network, place) == place;
        if (!has_others || stays || !is_in_any(network, place, lost, count)) {
            is_served = calls_are_served(needs, &calls->items[i], &outcome);
        }
    }
    needs_restore(needs, 0);
    return is_served ? NULL : outcome.blamed;
}

/* Tries all ways to add `more` places to `chosen`, from those at `from` and after. False: one is fatal, or no try is
 * left. */
static bool survives_all_sets(struct needs *needs, const struct client_calls *calls, const struct places *all,
                              struct places *chosen, uint32_t from, uint32_t more, int32_t *tries_left) {
    if (more == 0) {
        return --*tries_left >= 0 && lose_places(needs, calls, chosen->items, chosen->count) == NULL;
    }
    bool survives = true;
    for (uint32_t i = from; i + more <= all->count && survives; i++) {
        chosen->items[chosen->count++] = all->items[i];
        survives = survives_all_sets(needs, calls, all, chosen, i + 1, more - 1, tries_left);
        chosen->count--;
    }
    return survives;
}

/* Puts the places with the most nodes first, because their loss is the likeliest to be fatal. `sizes` gets these
 * numbers. */
static struct places sort_places(struct needs *needs, const struct places *all, uint32_t sizes[MOST_REGIONS]) {
    struct places sorted = {.count = all->count};
    for (uint32_t i = 0; i < all->count; i++) {
        needs_lose_place(needs, all->items[i]);
        uint32_t at = i;
        for (; at > 0 && sizes[at - 1] < needs->lost_count; at--) {
            sizes[at] = sizes[at - 1];
            sorted.items[at] = sorted.items[at - 1];
        }
        sizes[at] = needs->lost_count;
        sorted.items[at] = all->items[i];
        needs_restore(needs, 0);
    }
    return sorted;
}

/* Marks the fatal ones among the places, and counts them. Returns how many places may be lost together. Places that
 * have no more nodes than may be lost anyway need no try. */
static uint32_t judge_places(struct needs *needs, const struct client_calls *calls, const struct places *all,
                             struct survival_limit *limit, uint32_t *fatal_count, bool *is_cut_short) {
    for (uint32_t i = 0; i < all->count; i++) {
        const uint32_t place = all->items[i];
        const bool is_fatal = lose_places(needs, calls, &all->items[i], 1) != NULL;
        assert(place < MOST_REGIONS);
        if (!needs->loses_zones || network_region_of(&needs->scenario->network, place) != place) {
            limit->is_fatal[place] = is_fatal;
        }
        *fatal_count += is_fatal;
    }
    if (*fatal_count > 0 || all->count == 0) {
        return 0;
    }
    uint32_t sizes[MOST_REGIONS];
    const struct places sorted = sort_places(needs, all, sizes);
    struct places chosen = {.count = 0};
    const uint64_t affordable = LEAST_SETS_OF_PLACES + affordable_calls(needs->scenario) / calls->count;
    int32_t tries_left = affordable < MOST_SETS_OF_PLACES ? (int32_t)affordable : MOST_SETS_OF_PLACES;
    uint32_t survived = 1;
    for (uint32_t nodes = sizes[0]; survived < all->count; survived++) {
        nodes += sizes[survived];
        if (nodes > limit->nodes && !survives_all_sets(needs, calls, &sorted, &chosen, 0, survived + 1, &tries_left)) {
            break;
        }
    }
    *is_cut_short = tries_left < 0;
    return survived;
}

/* The places with nodes of the reached systems. A region with nodes outside its zones is among the zones too. */
static void list_places(const struct needs *needs, const bool *is_reached, struct places *zones,
                        struct places *regions) {
    const struct network_config *network = &needs->scenario->network;
    bool is_zone[MOST_REGIONS] = {false}, is_region[MOST_REGIONS] = {false};
    for (uint32_t i = 0; i < needs->scenario->system_count * SURVIVAL_REQUESTS; i++) {
        for (uint32_t node = 0;
             is_reached[i] && node < needs->plans[i].system->nodes - needs->plans[i].system->client_nodes; node++) {
            const uint32_t place = system_zone_of(needs->plans[i].system, node);
            if (place != CONFIG_NO_REGION) {
                is_zone[place] = is_region[network_region_of(network, place)] = true;
            }
        }
    }
    zones->count = regions->count = 0;
    for (uint32_t place = 0; place < network->region_count + network->implied_count; place++) {
        if (is_zone[place]) {
            zones->items[zones->count++] = place;
        }
        if (is_region[place]) {
            regions->items[regions->count++] = place;
        }
    }
}

/* ---- Nodes ---- */

/* Looks for the smallest fatal set. It takes away something that a served call has relied on, until the call fails. */
struct search {
    struct needs *needs;
    const struct planned_call *call;
    struct survival_limit *limit;
    uint32_t least; /* size of the smallest so far */
    uint32_t steps;
    uint64_t calls_left; /* for try_all_sets */
};

/* Loses the fewest nodes that break a need of the way. */
static void break_way(struct needs *needs, const struct server *server) {
    const struct threshold *weakest = NULL;
    uint32_t least_spare = UINT32_MAX;
    for (const struct threshold *it = server->way->needs; it < server->way->needs + server->way->need_count; it++) {
        const uint32_t spare = needs_count_up(needs, server->plan, *it) - it->least;
        if (it->least > 0 && spare < least_spare) {
            weakest = it;
            least_spare = spare;
        }
    }
    const uint32_t until = needs->lost_count + least_spare + 1;
    for (uint32_t i = 0; weakest != NULL && i < weakest->count && needs->lost_count < until; i++) {
        needs_lose(needs, server->plan->members[weakest->first + i]);
    }
}

static void lose_server(struct needs *needs, const struct server *server) {
    const struct system_config *system = server->plan->system;
    needs_lose(needs, system->first_node + server->node);
    for (uint32_t i = 0; i < system->nodes && server->is_replaceable; i++) {
        const bool has_way = server->way->is_at == NULL || server->way->is_at[i];
        if (has_way && needs_place_of(system, i) == needs_place_of(system, server->node)) {
            needs_lose(needs, system->first_node + i);
        }
    }
}

static void keep_fatal_set(struct search *it) {
    it->least = it->needs->lost_count;
    memcpy(it->limit->fatal_nodes, it->needs->lost,
           (it->least < SURVIVAL_MOST_NAMED ? it->least : SURVIVAL_MOST_NAMED) * sizeof *it->needs->lost);
}

static void search_on(struct search *it) {
    struct needs *needs = it->needs;
    const uint32_t before = needs->lost_count;
    struct call_outcome outcome;
    if (before >= it->least || ++it->steps > MOST_SEARCH_STEPS) {
        return;
    }
    if (!calls_are_served(needs, it->call, &outcome)) {
        keep_fatal_set(it);
        return;
    }
    for (uint32_t i = 0; i < 2 * outcome.count && before + 1 < it->least; i++) {
        if (i < outcome.count) {
            break_way(needs, &outcome.servers[i]);
        } else {
            lose_server(needs, &outcome.servers[i - outcome.count]);
        }
        if (needs->lost_count > before) {
            search_on(it);
            needs_restore(needs, before);
        }
    }
}

/* Calls that differ only in their first node, within one place, need equally many nodes. */
static bool is_like_earlier(const struct scenario *scenario, const struct planned_call *call,
                            const struct client_calls *earlier) {
    const struct system_config *system = &scenario->systems[call->system];
    for (const struct planned_call *it = earlier->items; it < earlier->items + earlier->count; it++) {
        if (it->policy == call->policy && it->place == call->place &&
            needs_place_of(system, it->first) == needs_place_of(system, call->first)) {
            return true;
        }
    }
    return false;
}

static int compare_nodes(const void *a, const void *b) {
    return compare_unsigned(*(const node_id *)a, *(const node_id *)b);
}

/* Tries all ways to lose `more` further nodes, from `from` on. */
static void try_all_sets(struct search *it, const struct client_calls *calls, node_id from, uint32_t more) {
    struct needs *needs = it->needs;
    const uint32_t before = needs->lost_count;
    struct call_outcome outcome;
    for (uint32_t i = 0; more == 0 && i < calls->count && before < it->least && it->calls_left > 0; i++) {
        it->calls_left--;
        if (!calls_are_served(needs, &calls->items[i], &outcome)) {
            keep_fatal_set(it);
        }
    }
    for (node_id node = from;
         more > 0 && node < needs->scenario->node_count && before + more < it->least && it->calls_left > 0; node++) {
        if (needs_is_client(needs->scenario, node)) {
            continue;
        }
        needs_lose(needs, node);
        try_all_sets(it, calls, node + 1, more - 1);
        needs_restore(needs, before);
    }
}

/* The search may miss a set of several nodes that a caller tries in turn. For such callers, in a small design, or if
 * the search gives up, all smaller sets are tried. Returns false if nothing is known. */
static bool judge_nodes(struct needs *needs, const struct client_calls *calls, struct survival_limit *limit) {
    const bool is_small = needs->scenario->node_count <= MOST_NODES_FOR_ALL_SETS;
    struct search search = {.needs = needs,
                            .limit = limit,
                            .least = UINT32_MAX,
                            .calls_left = is_small ? UINT64_MAX : affordable_calls(needs->scenario)};
    bool may_miss = is_small;
    struct client_calls searched = {.items = memory_new(calls->count, sizeof *searched.items)};
    for (uint32_t i = 0; i < calls->count; i++) {
        search.call = &calls->items[i];
        may_miss = may_miss || !calls_skip_lost_nodes(needs->scenario, search.call);
        if (!is_like_earlier(needs->scenario, search.call, &searched)) {
            searched.items[searched.count++] = *search.call;
            search_on(&search);
        }
    }
    free(searched.items);
    const bool has_given_up = search.steps > MOST_SEARCH_STEPS;
    if (search.least == 0 || search.least == UINT32_MAX) {
        limit->has_more_nodes = has_given_up;
        return false;
    }
    for (uint32_t size = has_given_up || is_small ? 1 : 2; size < search.least && (may_miss || has_given_up); size++) {
        try_all_sets(&search, calls, 0, size);
        if (search.calls_left == 0 && size < search.least) {
            limit->has_more_nodes = true;
            limit->nodes = size - 1;
            return limit->nodes > 0;
        }
    }
    limit->nodes = search.least - 1;
    qsort(limit->fatal_nodes, search.least < SURVIVAL_MOST_NAMED ? search.least : SURVIVAL_MOST_NAMED,
          sizeof *limit->fatal_nodes, compare_nodes);
    return true;
}

/* ---- Acknowledged writes ---- */

static bool is_at_risk(const struct network_config *network, const struct system_plan *plan, struct threshold risk,
                       const struct survival_limit *writes) {
    const node_id *members = &plan->members[risk.first], first = plan->system->first_node;
    for (uint32_t i = 0; i < 2 * risk.count; i++) {
        const uint32_t zone = system_zone_of(plan->system, members[i / 2] - first);
        const uint32_t place = i % 2 == 0 ? zone : network_region_of(network, zone);
        uint32_t there = 0;
        for (uint32_t k = 0; k < risk.count && place != CONFIG_NO_REGION && !writes->is_fatal[place]; k++) {
            there += network_is_within(network, system_zone_of(plan->system, members[k] - first), place);
        }
        if (there >= risk.least) {
            return true;
        }
    }
    return risk.least <= writes->nodes;
}

static bool can_lose_writes(const struct needs *needs, const struct survival_limit *writes) {
    for (uint32_t system = 0; system < needs->scenario->system_count; system++) {
        const struct system_plan *plan = &needs->plans[system * SURVIVAL_REQUESTS + SURVIVAL_WRITE];
        for (uint32_t i = 0; i < plan->risk_count; i++) {
            if (is_at_risk(&needs->scenario->network, plan, plan->risks[i], writes)) {
                return true;
            }
        }
    }
    return false;
}

/* ---- A design ---- */

static bool is_out_of_reach(struct needs *needs, const struct client_calls *calls, node_id lost) {
    bool are_served = true;
    needs_lose(needs, lost);
    for (const struct planned_call *it = calls->items; it < calls->items + calls->count; it++) {
        const struct planned_call patient = {.system = it->system, .request = it->request, .place = CONFIG_NO_REGION};
        struct call_outcome outcome;
        are_served = are_served && calls_are_served(needs, &patient, &outcome);
    }
    needs_restore(needs, 0);
    return are_served;
}

static void judge_limit(struct needs *needs, const struct client_calls *calls, const struct places *zones,
                        const struct places *regions, struct survival_limit *limit) {
    limit->is_known = judge_nodes(needs, calls, limit);
    if (!limit->is_known) {
        return;
    }
    limit->is_out_of_reach =
        limit->nodes == 0 && !limit->has_more_nodes && is_out_of_reach(needs, calls, limit->fatal_nodes[0]);
    limit->regions = judge_places(needs, calls, regions, limit, &limit->fatal_regions, &limit->has_more_regions);
    needs->loses_zones = true;
    limit->zones = judge_places(needs, calls, zones, limit, &limit->fatal_zones, &limit->has_more_zones);
    needs->loses_zones = false;
}

static void judge_with_any_luck(struct needs *needs, const struct client_calls *calls, const struct places *zones,
                                const struct places *regions, struct survival_limit *limit) {
    struct survival_limit unlucky = *limit;
    needs->can_luck_matter = false;
    judge_limit(needs, calls, zones, regions, limit);
    if (limit->is_known && needs->can_luck_matter) {
        needs->is_unlucky = true;
        judge_limit(needs, calls, zones, regions, &unlucky);
        needs->is_unlucky = false;
        limit->has_tight_deadline = unlucky.nodes < limit->nodes || unlucky.zones < limit->zones ||
                                    unlucky.regions < limit->regions || unlucky.fatal_zones > limit->fatal_zones ||
                                    unlucky.fatal_regions > limit->fatal_regions;
    }
}

bool survival_risks_writes(const struct scenario *scenario, const bool *is_lost) {
    struct needs *needs = needs_new(scenario);
    bool *is_reached = memory_new((size_t)scenario->system_count * SURVIVAL_REQUESTS, sizeof *is_reached);
    const struct client_calls calls = list_calls(scenario, ACCESS_WRITE, ANY_TARGET);
    for (const struct planned_call *it = calls.items; it < calls.items + calls.count; it++) {
        reach_plans(needs, it->system, it->request, is_reached);
    }
    for (node_id node = 0; node < scenario->node_count; node++) {
        if (is_lost[node]) {
            needs_lose(needs, node);
        }
    }
    bool is_at_stake = false;
    for (uint32_t system = 0; system < scenario->system_count; system++) {
        const struct system_plan *plan = &needs->plans[system * SURVIVAL_REQUESTS + SURVIVAL_WRITE];
        for (const struct threshold *it = plan->risks; it < plan->risks + plan->risk_count; it++) {
            is_at_stake |= it->count - needs_count_up(needs, plan, *it) >= it->least;
        }
    }
    free(calls.items);
    free(is_reached);
    needs_free(needs);
    return is_at_stake;
}

struct survival survival_of(const struct scenario *scenario) {
    assert(scenario->network.region_count <= MOST_REGIONS);
    struct survival survival = {.has_zones = false};
    struct needs *needs = needs_new(scenario);
    struct client_calls calls[ACCESS_COUNT];
    const size_t plan_count = (size_t)scenario->system_count * SURVIVAL_REQUESTS;
    bool *is_reached = memory_new(plan_count, sizeof *is_reached);
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        struct survival_limit *limit = &survival.of[access];
        calls[access] = list_calls(scenario, access, ANY_TARGET);
        limit->is_asked = is_asked(scenario, access);
        limit->is_known = calls[access].count > 0;
        memset(is_reached, 0, plan_count * sizeof *is_reached);
        for (const struct planned_call *it = calls[access].items; it < calls[access].items + calls[access].count;
             it++) {
            limit->is_known = reach_plans(needs, it->system, it->request, is_reached) && limit->is_known;
        }
    }
    for (size_t i = 0; i < plan_count; i++) {
        is_reached[i] = needs->plans[i].system != NULL;
    }
    struct places zones, regions;
    list_places(needs, is_reached, &zones, &regions);
    survival.region_count = regions.count;
    survival.has_zones =
        zones.count != regions.count || memcmp(zones.items, regions.items, zones.count * sizeof *zones.items) != 0;
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        if (survival.of[access].is_known) {
            judge_with_any_luck(needs, &calls[access], &zones, &regions, &survival.of[access]);
        }
        free(calls[access].items);
    }
    survival.can_lose_writes = survival.of[ACCESS_WRITE].is_known && can_lose_writes(needs, &survival.of[ACCESS_WRITE]);
    free(is_reached);
    needs_free(needs);
    return survival;
}

static struct single_point describe_point(struct needs *needs, const struct client_calls *reads, uint32_t target,
                                          uint32_t place, const struct system_config *blamed) {
    const struct system_config *system = &needs->scenario->systems[target];
    struct single_point point = {place, blamed, .stops_reads = lose_places(needs, reads, &place, 1) != NULL};
    const struct planned_call patient = {.system = target, .request = SURVIVAL_WRITE, .place = CONFIG_NO_REGION};
    struct call_outcome outcome;
    needs_lose_place(needs, place);
    point.is_out_of_reach = calls_are_served(needs, &patient, &outcome);
    point.stops_all =
        !point.is_out_of_reach && (system->model->has_leader || count_copies(system) % system->nodes == 0);
    return point;
}

uint32_t survival_find_single_points(const struct scenario *scenario, uint32_t target, struct single_point **points) {
    uint32_t count = 0;
    *points = NULL;
    if (scenario->network.region_count == 0 || !is_asked(scenario, ACCESS_WRITE)) {
        return 0;
    }
    struct needs *needs = needs_new(scenario);
    const struct client_calls reads = list_calls(scenario, ACCESS_READ, target);
    const struct client_calls writes = list_calls(scenario, ACCESS_WRITE, target);
    for (uint32_t place = 0; place < scenario->network.region_count; place++) {
        needs_lose_place(needs, place);
        const bool matters = needs->lost_count > 0 && has_clients_outside(scenario, place);
        const struct system_config *blamed = matters ? lose_places(needs, &writes, &place, 1) : NULL;
        if (blamed != NULL) {
            *points = memory_grow(*points, count, sizeof **points);
            (*points)[count++] = describe_point(needs, &reads, target, place, blamed);
        }
        needs_restore(needs, 0);
    }
    free(reads.items);
    free(writes.items);
    needs_free(needs);
    return count;
}
