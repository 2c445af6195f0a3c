#include "sim/search/gameday/used_systems.h"

#include "sim/caller/node_calls.h"
#include "sim/run/additions.h"

#include <string.h>

/* A model may reach the dependencies that it declares by messages of its own, which are not counted as calls. */
static void mark(const struct scenario *scenario, uint32_t index, bool *is_used) {
    const struct system_config *system = &scenario->systems[index];
    const struct model_use *declared = system->model->uses;
    if (is_used[index]) {
        return;
    }
    is_used[index] = true;
    for (uint32_t i = 0; declared != NULL && declared[i].name != NULL && strcmp(declared[i].name, "*") != 0; i++) {
        if (system->uses[i].system != UINT32_MAX) {
            mark(scenario, system->uses[i].system, is_used);
        }
    }
}

void used_systems_mark(const struct run *run, bool *is_used) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        mark(scenario, scenario->workloads[i].target, is_used);
    }
    for (uint32_t s = 0; s < scenario->system_count; s++) {
        const struct system_config *system = &scenario->systems[s];
        FOR_ADDITIONS(it, evidence_additions, has_worked) {
            if ((*it)->has_worked(run, s)) {
                mark(scenario, s, is_used);
            }
        }
        for (uint32_t i = 0; i < system->use_count; i++) {
            if (system->uses[i].system != UINT32_MAX && node_calls_counts(run->cluster, s, i).attempts > 0) {
                mark(scenario, system->uses[i].system, is_used);
            }
        }
    }
}
