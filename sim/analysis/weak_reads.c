#include "sim/analysis/weak_reads.h"

#include "sim/base/memory.h"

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

bool weak_reads_are_allowed(const struct scenario *scenario, const struct system_config *system) {
    return system->model->allows_stale_reads != NULL &&
           system->model->allows_stale_reads(system->params, system->nodes, count_regions(scenario, system));
}

bool weak_reads_reach(const struct run *run, uint32_t system) {
    const struct scenario *scenario = run->scenario;
    bool *reached = memory_new(scenario->system_count, sizeof *reached), allows = false;
    cluster_reach(run->cluster, system, reached);
    for (uint32_t i = 0; i < scenario->system_count && !allows; i++) {
        allows = reached[i] && weak_reads_are_allowed(scenario, &scenario->systems[i]);
    }
    free(reached);
    return allows;
}
