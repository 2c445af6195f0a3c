#include "sim/run/checks/claim_bound.h"

const struct claim_bound *claim_bound_of(const struct model *model, const char *check) {
    for (const struct claim_bound *it = model->claim_bounds; it != NULL && it->check != NULL; it++) {
        if (text_is_same(it->check, check) || text_is_same(it->check, "*")) {
            return it;
        }
    }
    return NULL;
}

/* A partition hits the nodes that have lost their link to at least half of the others. It counts as one node if there
 * is none. */
static uint32_t count_cut_nodes(const struct system_config *system, const uint64_t *cuts) {
    uint32_t count = 0;
    bool cuts_any = false;
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        uint32_t lost = 0;
        for (node_id other = system->first_node; other < system->first_node + system->nodes; other++) {
            lost += (cuts[node] >> other & 1) != 0 || (cuts[other] >> node & 1) != 0;
        }
        count += 2 * lost >= system->nodes;
        cuts_any = cuts_any || lost > 0;
    }
    return count == 0 && cuts_any ? 1 : count;
}

static uint32_t count_hit_nodes(const struct system_config *system, const struct fault_occurrence *fault) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < fault->target_count; i++) {
        count += system_has_node(system, fault->targets[i]);
    }
    return fault->cuts != NULL ? count_cut_nodes(system, fault->cuts) : count;
}

const struct fault_occurrence *claim_bound_find_excess(const struct run *run, uint32_t system, const char *check) {
    const struct system_config *config = &run->scenario->systems[system];
    const struct claim_bound *bound = claim_bound_of(config->model, check);
    sim_time last_end = 0;
    for (uint32_t i = 0; bound != NULL && i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const uint32_t count = count_hit_nodes(config, it);
        if (count == 0 || run->scenario->faults[it->fault].kind == FAULT_RESTART) {
            continue;
        }
        if (count > bound->most_nodes || last_end > it->start - bound->time_apart) {
            return it;
        }
        last_end = it->end;
    }
    return NULL;
}
