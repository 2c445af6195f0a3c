#include "sim/run/checks/final_invariants.h"

#include "sim/base/memory.h"
#include "sim/machine/inspect/own_invariants.h"
#include "sim/run/settle.h"

#include <stdlib.h>

static bool has_final_invariant(const struct model *model) {
    for (const struct model_invariant *it = model->invariants; it != NULL && it->name != NULL; it++) {
        if (it->runs_at_end) {
            return true;
        }
    }
    return false;
}

static bool has_settled_after_faults(const struct run *run) {
    const sim_time now = world_now(run->world);
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if ((it->end != SIM_NEVER ? it->end : it->start) > now - QUIET_END) {
            return false;
        }
    }
    return run->player == NULL && !run->was_stopped && !world_is_stopped(run->world) && now >= run->scenario->duration;
}

/* The node that is cut off from most of the others that are not harmed; NODE_NONE: they can all talk. */
static node_id find_most_cut(const struct run *run, const struct system_config *system, const bool *is_harmed) {
    node_id found = NODE_NONE;
    uint32_t most = 0;
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        uint32_t cuts = 0;
        for (node_id other = system->first_node; !is_harmed[node] && other < system->first_node + system->nodes;
             other++) {
            cuts += !is_harmed[other] && !cluster_can_talk(run->cluster, node, other);
        }
        found = cuts > most ? node : found;
        most = cuts > most ? cuts : most;
    }
    return found;
}

static void mark_harmed_nodes(const struct run *run, bool *is_harmed) {
    bool has_partition = false;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const bool is_partition = run->scenario->faults[it->fault].kind == FAULT_PARTITION;
        has_partition = has_partition || (is_partition && it->end == SIM_NEVER);
        for (node_id node = 0; it->end == SIM_NEVER && !is_partition && node < run->scenario->node_count; node++) {
            is_harmed[node] = is_harmed[node] || fault_hits_node(it, node);
        }
    }
    for (uint32_t s = 0; has_partition && s < run->scenario->system_count; s++) {
        const struct system_config *system = &run->scenario->systems[s];
        for (node_id cut = find_most_cut(run, system, is_harmed); cut != NODE_NONE;
             cut = find_most_cut(run, system, is_harmed)) {
            is_harmed[cut] = true;
        }
    }
}

void final_invariants_judge(struct run *run) {
    bool has_any = false;
    for (uint32_t s = 0; s < run->scenario->system_count; s++) {
        has_any = has_any || has_final_invariant(run->scenario->systems[s].model);
    }
    if (has_any && has_settled_after_faults(run)) {
        bool *is_harmed = memory_new(run->scenario->node_count, sizeof *is_harmed);
        mark_harmed_nodes(run, is_harmed);
        cluster_judge_own_at_end(run->cluster, is_harmed);
        free(is_harmed);
    }
}
