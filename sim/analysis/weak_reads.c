#include "sim/analysis/weak_reads.h"

#include "sim/base/memory.h"

#include <stdio.h>
#include <stdlib.h>

static size_t count_regions(const struct scenario *scenario, const struct system_config *system) {
    bool *is_used = memory_new(scenario->network.region_count + (size_t)1, sizeof *is_used);
    size_t count = 0;
    for (uint32_t i = 0; system->regions != NULL && i < system->nodes; i++) {
        const uint32_t region = network_region_of(&scenario->network, system->regions[i]);
        if (region != CONFIG_NO_REGION && !is_used[region]) {
            is_used[region] = true;
            count++;
        }
    }
    free(is_used);
    return count > 0 ? count : 1;
}

bool lax_is_system(const struct scenario *scenario, const struct system_config *system) {
    return system->model->allows_stale_reads != NULL &&
           system->model->allows_stale_reads(system->params, system->nodes, count_regions(scenario, system));
}

bool lax_allows_stale_reads(const struct run *run, uint32_t system) {
    const struct scenario *scenario = run->scenario;
    bool *reached = memory_new(scenario->system_count, sizeof *reached), allows = false;
    cluster_reach(run->cluster, system, reached);
    for (uint32_t i = 0; i < scenario->system_count && !allows; i++) {
        allows = reached[i] && lax_is_system(scenario, &scenario->systems[i]);
    }
    free(reached);
    return allows;
}

static bool is_steady_path(const struct path_config *path) {
    return dist_is_constant(&path->latency) && path->loss == 0;
}

static bool is_steady_network(const struct network_config *network) {
    bool is_steady = is_steady_path(&network->base);
    if (network->region_count > 0 && !dist_is_constant(&network->region_jitter)) {
        return false;
    }
    for (uint32_t i = 0; i < network->link_count; i++) {
        is_steady = is_steady && is_steady_path(&network->links[i].path);
    }
    for (uint32_t i = 0; i < network->message_count; i++) {
        is_steady = is_steady && is_steady_path(&network->messages[i].path);
    }
    return is_steady;
}

static bool is_steady_system(const struct system_config *system) {
    const struct dist *const times[] = {&system->disk_sync,       &system->disk_read,     &system->service,
                                        &system->request_service, &system->reply_service, &system->timer_service,
                                        &system->key_service};
    bool is_steady = true;
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        is_steady = is_steady && dist_is_constant(times[i]);
    }
    for (size_t i = 0; system->type_services != NULL && system->model->messages[i].name != NULL; i++) {
        is_steady = is_steady && dist_is_constant(&system->type_services[i]);
    }
    return is_steady;
}

static bool has_constant_delays(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (!is_steady_system(&scenario->systems[i])) {
            return false;
        }
    }
    return is_steady_network(&scenario->network);
}

static bool has_effective_fault(const struct run *run) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (fault_touched_total(&run->scenario->faults[it->fault], it) > 0) {
            return true;
        }
    }
    return false;
}

void lax_doubt_check(const struct run *run, uint32_t system, struct check_result *result) {
    if (lax_allows_stale_reads(run, system) && has_constant_delays(run->scenario) && !has_effective_fault(run)) {
        result->verdict = VERDICT_INCONCLUSIVE;
        snprintf(result->detail, sizeof result->detail,
                 "the settings allow stale reads, and constant delays can hide them: add a fault or a \"jitter\"");
    }
}
