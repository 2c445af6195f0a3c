#include "sim/analysis/lagging_nodes.h"

#include "sim/base/memory.h"

/* True if the operator's last request about this node was to remove it. */
static bool is_removed(const struct run *run, node_id node) {
    bool is_out = false;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        const struct fault_description *kind = &fault_kinds[run->scenario->faults[occurrence->fault].kind];
        if (kind->acts_on == FAULT_ON_MEMBERS && fault_hits_node(occurrence, node)) {
            is_out = kind->request == ADMIN_MEMBER_REMOVE;
        }
    }
    return is_out;
}

static bool is_long_behind(const struct run *run, node_id node) {
    const sim_time some_seconds = 5 * SIM_SECOND;
    const struct log_place *place = run->logs.places != NULL ? &run->logs.places[node] : NULL;
    return place != NULL && place->has_begun && place->since != SIM_NEVER && run->ended - place->since >= some_seconds;
}

/* A leader that stays behind has lost what was committed, and nobody can catch up with that. */
static bool could_catch_up(const struct run *run, node_id node) {
    node_id leader = cluster_leader(run->cluster, cluster_system_of(run->cluster, node));
    bool lacks_source =
        leader != NODE_NONE && (!cluster_can_talk(run->cluster, leader, node) || is_long_behind(run, leader));
    return cluster_is_up(run->cluster, node) && !cluster_is_paused(run->cluster, node) && !lacks_source &&
           !is_removed(run, node);
}

sim_time *lagging_since(const struct run *run) {
    uint32_t count = cluster_node_count(run->cluster);
    sim_time *since = memory_new(count, sizeof *since);
    for (node_id id = 0; id < count; id++) {
        since[id] = is_long_behind(run, id) && could_catch_up(run, id) ? run->logs.places[id].since : SIM_NEVER;
    }
    return since;
}
