#include "sim/analysis/survival/needs.h"

#include "sim/base/memory.h"
#include "sim/check/progress/majority.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>
#include <stdlib.h>

uint32_t needs_place_of(const struct system_config *system, uint32_t node) {
    return system->regions != NULL ? system->regions[node] : CONFIG_NO_REGION;
}

/* ---- Collecting a plan ---- */

struct collector {
    struct survival_plan calls; /* first, so that a call finds the rest */
    struct system_plan *plan;
    void **blocks;
    uint32_t block_count;
};

static struct system_plan *plan_of(struct survival_plan *calls) {
    return ((struct collector *)calls)->plan;
}

static struct way *last_way(struct survival_plan *calls) {
    struct system_plan *plan = plan_of(calls);
    assert(plan->way_count > 0); /* needs follow their way */
    return &plan->ways[plan->way_count - 1];
}

/* NULL stands for the first nodes. */
static struct threshold add_members(struct system_plan *plan, const uint32_t *nodes, uint32_t count, uint32_t least) {
    const struct threshold threshold = {plan->member_count, count, least};
    for (uint32_t i = 0; i < count; i++) {
        const uint32_t node = nodes != NULL ? nodes[i] : i;
        assert(node < plan->system->nodes);
        plan->members = memory_grow(plan->members, plan->member_count, sizeof *plan->members);
        plan->members[plan->member_count++] = plan->system->first_node + node;
    }
    return threshold;
}

static void add_way(struct survival_plan *calls, const uint32_t *nodes, uint32_t count) {
    struct system_plan *plan = plan_of(calls);
    struct way way = {.is_at = nodes != NULL ? memory_new(calls->nodes, sizeof *way.is_at) : NULL};
    for (uint32_t i = 0; nodes != NULL && i < count; i++) {
        assert(nodes[i] < calls->nodes);
        way.is_at[nodes[i]] = true;
    }
    plan->ways = memory_grow(plan->ways, plan->way_count, sizeof *plan->ways);
    plan->ways[plan->way_count++] = way;
}

static void need_nodes(struct survival_plan *calls, const uint32_t *nodes, uint32_t count, uint32_t least) {
    struct way *way = last_way(calls);
    way->needs = memory_grow(way->needs, way->need_count, sizeof *way->needs);
    way->needs[way->need_count++] = add_members(plan_of(calls), nodes, count, least);
}

static void need_use(struct survival_plan *calls, uint32_t use, enum survival_request request) {
    const struct system_config *system = plan_of(calls)->system;
    struct way *way = last_way(calls);
    if (use < system->use_count && system->uses[use].system != UINT32_MAX) {
        way->uses = memory_grow(way->uses, way->use_count, sizeof *way->uses);
        way->uses[way->use_count++] = (struct used_system){use, request};
    }
}

static void add_risk(struct survival_plan *calls, const uint32_t *nodes, uint32_t count, uint32_t least) {
    struct system_plan *plan = plan_of(calls);
    plan->risks = memory_grow(plan->risks, plan->risk_count, sizeof *plan->risks);
    plan->risks[plan->risk_count++] = add_members(plan, nodes, count, least);
}

static void *alloc(struct survival_plan *calls, size_t bytes) {
    struct collector *collector = (struct collector *)calls;
    collector->blocks = (void **)memory_grow((void *)collector->blocks, collector->block_count, sizeof(void *));
    collector->blocks[collector->block_count] = memory_new(bytes, 1);
    return collector->blocks[collector->block_count++];
}

static void clear_plan(struct system_plan *plan) {
    for (uint32_t i = 0; i < plan->way_count; i++) {
        free(plan->ways[i].is_at);
        free(plan->ways[i].needs);
        free(plan->ways[i].uses);
    }
    free(plan->ways);
    free(plan->risks);
    free(plan->members);
    *plan = (struct system_plan){.system = plan->system};
}

/* Any system needs one of its nodes. Writes need a majority if the model says so, or if it must elect a successor for
 * its first node. */
static void add_best_case(struct survival_plan *calls) {
    const struct system_config *system = plan_of(calls)->system;
    const struct quorum_rule rule = majority_rule(system);
    const bool has_rule = system->model->quorum_rule != NULL;
    const bool elects = traits_have(&(struct traits){.model = system->model, .params = system->params}, TRAIT_LEADERS);
    add_way(calls, NULL, 0);
    if (calls->request != SURVIVAL_WRITE || rule.size != rule.voters / 2 + 1 || (!has_rule && !elects)) {
        return;
    }
    need_nodes(calls, NULL, (uint32_t)rule.voters, rule.voters > 0 ? (uint32_t)rule.size : 0);
    if (!has_rule) {
        add_way(calls, NULL, 0);
        need_nodes(calls, NULL, 1, 1);
    }
}

static void collect_plan(const struct scenario *scenario, enum survival_request request, struct system_plan *plan) {
    const struct system_config *system = plan->system;
    uint32_t *regions = memory_new(system->nodes, sizeof *regions), *zones = memory_new(system->nodes, sizeof *zones);
    for (uint32_t i = 0; i < system->nodes; i++) {
        zones[i] = system_zone_of(system, i);
        regions[i] = network_region_of(&scenario->network, zones[i]);
    }
    struct collector collector = {
        .calls = {request, system->nodes, regions, add_way, need_nodes, need_use, add_risk, alloc, zones},
        .plan = plan};
    if (system->model->plan_survival != NULL && system->model->plan_survival(system->params, &collector.calls)) {
        plan->is_told = true;
    } else {
        clear_plan(plan);
        add_best_case(&collector.calls);
        plan->is_told = system->nodes == 1 && system->use_count == 0;
    }
    for (uint32_t i = 0; i < collector.block_count; i++) {
        free(collector.blocks[i]);
    }
    free((void *)collector.blocks);
    free(regions);
    free(zones);
}

/* ---- All plans ---- */

struct needs *needs_new(const struct scenario *scenario) {
    struct needs *needs = memory_new(1, sizeof *needs);
    needs->scenario = scenario;
    needs->plans = memory_new((size_t)scenario->system_count * SURVIVAL_REQUESTS, sizeof *needs->plans);
    needs->is_lost = memory_new(scenario->node_count, sizeof *needs->is_lost);
    needs->lost = memory_new(scenario->node_count, sizeof *needs->lost);
    needs->loss = 1;
    return needs;
}

void needs_free(struct needs *needs) {
    for (uint32_t i = 0; i < needs->scenario->system_count * SURVIVAL_REQUESTS; i++) {
        clear_plan(&needs->plans[i]);
    }
    free(needs->plans);
    free(needs->is_lost);
    free(needs->lost);
    free(needs);
}

struct system_plan *needs_plan(struct needs *needs, uint32_t system, enum survival_request request) {
    assert(system < needs->scenario->system_count);
    struct system_plan *plan = &needs->plans[system * SURVIVAL_REQUESTS + request];
    if (plan->system == NULL) {
        plan->system = &needs->scenario->systems[system];
        collect_plan(needs->scenario, request, plan);
    }
    return plan;
}

const struct use_config *needs_use(const struct system_config *system, uint32_t node, struct used_system *used) {
    const struct use_config *use = &system->uses[used->use];
    if (use->by_node != NULL) {
        use = &system->uses[use->by_node[node]];
    }
    if (used->request == SURVIVAL_BATCH && use->asks_followers) {
        used->request = SURVIVAL_READ;
    }
    return use;
}

/* ---- Losses ---- */

bool needs_is_client(const struct scenario *scenario, node_id node) {
    if (node >= scenario->node_count) {
        return true;
    }
    const struct system_config *system = scenario_system_of(scenario, node);
    return node >= system->first_node + system->nodes - system->client_nodes;
}

void needs_lose(struct needs *needs, node_id node) {
    if (!needs->is_lost[node] && !needs_is_client(needs->scenario, node)) {
        needs->is_lost[node] = true;
        needs->lost[needs->lost_count++] = node;
        needs->loss++;
    }
}

void needs_lose_place(struct needs *needs, uint32_t place) {
    const struct scenario *scenario = needs->scenario;
    for (const struct server_config *it = scenario->servers; it < scenario->servers + scenario->server_count; it++) {
        for (uint32_t i = 0; i < it->node_count && network_is_within(&scenario->network, it->zone, place); i++) {
            needs_lose(needs, it->nodes[i]);
        }
    }
}

void needs_restore(struct needs *needs, uint32_t lost_count) {
    assert(lost_count <= needs->lost_count);
    while (needs->lost_count > lost_count) {
        needs->is_lost[needs->lost[--needs->lost_count]] = false;
    }
    needs->loss++;
}

uint32_t needs_count_up(const struct needs *needs, const struct system_plan *plan, struct threshold threshold) {
    uint32_t up = 0;
    for (uint32_t i = 0; i < threshold.count; i++) {
        up += !needs->is_lost[plan->members[threshold.first + i]];
    }
    return up;
}

bool needs_has_nodes(const struct needs *needs, const struct system_plan *plan, struct way *way) {
    if (way->judged_loss != needs->loss) {
        way->judged_loss = needs->loss;
        way->has_nodes = true;
        for (uint32_t i = 0; i < way->need_count && way->has_nodes; i++) {
            way->has_nodes = needs_count_up(needs, plan, way->needs[i]) >= way->needs[i].least;
        }
    }
    return way->has_nodes;
}
