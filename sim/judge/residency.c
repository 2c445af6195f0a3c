#include "sim/judge/residency.h"

#include "sim/base/memory.h"
#include "sim/scenario/places/regions.h"

#include <stdlib.h>

enum { SAMPLED_KEYS = 1024 };

/* Marks the systems that get the keys. The core cannot tell which of a service's or a feed's dependencies get them, so
 * all of them count. */
static void mark_systems(const struct run *run, const struct workload_config *workload,
                         const struct request_scope *scope, bool *marks) {
    const struct keys_config *keys = &workload->keys;
    const bool is_of_home = scope->keys == SCOPE_KEYS_OF_HOME && keys->kind == KEYS_HOMES;
    const uint64_t count = is_of_home ? keys->count / keys->home_count : keys->count;
    const uint64_t first = keys->first + (is_of_home ? scope->home * count : 0);
    const uint32_t systems = run->scenario->system_count;
    bool *reached = memory_new(systems, sizeof *reached);
    const bool passes_keys = workload_kinds[workload->kind].family == FAMILY_REGISTERS;
    (passes_keys ? cluster_reach : cluster_depend)(run->cluster, workload->target, reached);

    /* Of the systems behind a router, only those count to which it sends one of the keys. */
    const uint32_t router = cluster_keeper(run->cluster, workload->target);
    bool *behind = memory_new(systems, sizeof *behind), *chosen = memory_new(systems, sizeof *chosen);
    bool is_routed = is_of_home && run->scenario->systems[router].model->home != NULL;
    for (uint64_t i = 0; i <= SAMPLED_KEYS && is_routed; i++) {
        const uint32_t home = cluster_home(run->cluster, router, first + (count - 1) * i / SAMPLED_KEYS);
        is_routed = home != UINT32_MAX;
        if (is_routed) {
            chosen[home] = true;
        }
    }
    cluster_reach(run->cluster, router, behind);
    for (uint32_t i = 0; i < systems; i++) {
        const struct system_config *system = &run->scenario->systems[i];
        const bool is_gateway = system->use_count > 0 && system->model->peek == NULL && system->model->holds == NULL;
        const bool is_passed_over = is_routed && behind[i] && !chosen[i];
        marks[i] |= reached[i] && !is_gateway && !is_passed_over;
    }
    free(chosen);
    free(behind);
    free(reached);
}

struct run_expectation residency_judge(const struct run *run, struct run_expectation row) {
    const struct scenario *scenario = run->scenario;
    const struct network_config *network = &scenario->network;
    bool *stores = memory_new(scenario->system_count, sizeof *stores);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        mark_systems(run, &scenario->workloads[i], &row.expectation->scope, stores);
    }
    bool *is_named = memory_new(network->region_count, sizeof *is_named), has_allowed = false;
    const char **others = arena_alloc(world_state(run->world), (network->region_count + 1) * sizeof *others);
    uint32_t count = 0;
    for (const struct server_config *it = scenario->servers; it < scenario->servers + scenario->server_count; it++) {
        bool has_keys = false;
        for (uint32_t i = 0; i < it->node_count; i++) {
            has_keys |= stores[systems_find_node(scenario->systems, it->nodes[i])];
        }
        const uint32_t region = network_region_of(network, it->zone);
        const bool is_allowed = row.expectation->allowed_places[it->zone < network->region_count ? it->zone : region];
        has_allowed |= has_keys && is_allowed;
        if (has_keys && !is_allowed && !is_named[region]) {
            is_named[region] = true;
            others[count++] = region_place(network, region);
        }
    }
    free(is_named);
    free(stores);
    if (count > 0) {
        return row_violated(row, (struct reason){has_allowed ? REASON_ALSO_STORED_ELSEWHERE : REASON_STORED_ELSEWHERE,
                                                 .places = others});
    }
    return has_allowed ? row : row_inconclusive(row, (struct reason){.code = REASON_STORED_NOWHERE});
}
