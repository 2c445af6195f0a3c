#include "sim/analysis/service/received.h"

#include "sim/caller/node_calls.h"

#include <assert.h>

struct received received_by(const struct run *run, uint32_t system) {
    const struct scenario *scenario = run->scenario;
    struct received sum = {0};
    assert(system < scenario->system_count);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].target == system) {
            const struct workload_counts counts = measures_workload(run->measures, i);
            sum.calls += counts.count;
            sum.changes += counts.changes;
            sum.successes += counts.ok;
        }
    }
    for (uint32_t caller = 0; caller < scenario->system_count; caller++) {
        const struct system_config *config = &scenario->systems[caller];
        for (uint32_t i = 0; i < config->use_count; i++) {
            if (config->uses[i].policy != NULL && config->uses[i].system == system) {
                const struct node_call_counts counts = node_calls_counts(run->cluster, caller, i);
                sum.calls += counts.calls;
                sum.changes += counts.changes;
                sum.successes += counts.calls - counts.failed - counts.unknown;
            }
        }
    }
    return sum;
}

bool received_stays_in_memory(const struct run *run, uint32_t system) {
    if (cluster_traffic_of_systems(run->cluster)[system].disk_writes > 0) {
        return false;
    }
    const struct received received = received_by(run, system);
    return received.changes > 0 && received.successes > 0;
}
