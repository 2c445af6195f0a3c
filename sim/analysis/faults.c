#include "sim/analysis/faults.h"

#include "sim/analysis/requests.h"
#include "sim/machine/fault/fault_kind.h"

bool fault_hits_system(const struct run *run, const struct fault_occurrence *occurrence, uint32_t system) {
    const struct system_config *config = &run->scenario->systems[system];
    for (uint32_t i = 0; i < occurrence->target_count; i++) {
        if (system_has_node(config, occurrence->targets[i])) {
            return true;
        }
    }
    return false;
}

bool fault_does(const struct run *run, const struct fault_occurrence *occurrence, uint32_t harm) {
    return fault_harms(run->scenario->faults[occurrence->fault].kind, harm);
}

bool fault_hits_leader(const struct run *run, const struct fault_occurrence *occurrence) {
    for (uint32_t i = 0; i < run->scenario->system_count && run->ended > 0; i++) {
        if (fault_hits_node(occurrence, leader_at(run, i, occurrence->start - 1))) {
            return true;
        }
    }
    return false;
}

bool occurrence_hits_system(const struct fault_occurrence *occurrence, const struct system_config *system) {
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        if (fault_hits_node(occurrence, node)) {
            return true;
        }
    }
    return false;
}
