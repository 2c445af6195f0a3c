#include "sim/run/lagging_nodes.h"

#include "sim/base/memory.h"

#include <stdlib.h>

struct place {
    uint64_t reached; /* highest index that it knows to be committed */
    sim_time since;   /* when another node got past that index; SIM_NEVER: none has */
    bool has_begun;   /* it has seen a committed entry; false for a node that was never a member */
};

static void forget(struct place *place, uint64_t first, sim_time at) {
    place->reached = 0;
    place->since = first > 0 ? at : SIM_NEVER;
}

/* Returns the highest index that any node of the system has reached. */
static uint64_t advance(struct place *places, const struct system_config *system, const struct probe *probe,
                        uint64_t first) {
    struct place *place = &places[probe->node];
    if (probe->a <= place->reached) {
        return first;
    }
    place->reached = probe->a;
    place->has_begun = true;
    place->since = probe->a < first ? probe->at : SIM_NEVER;
    if (probe->a <= first) {
        return first;
    }
    for (node_id id = system->first_node; id < system->first_node + system->nodes; id++) {
        if (places[id].since == SIM_NEVER && places[id].reached < probe->a) {
            places[id].since = probe->at;
        }
    }
    return probe->a;
}

static void follow_logs(const struct run *run, struct place *places) {
    uint64_t *firsts = memory_new(run->cluster_config.system_count, sizeof *firsts);
    struct probe_reader reader = probes_read(&run->probes, cluster_node_count(run->cluster));
    for (struct probe probe; probes_skim(&reader, &probe);) {
        uint32_t system = cluster_system_of(run->cluster, probe.node);
        if (probe.kind == PROBE_LOG_RESET) {
            forget(&places[probe.node], firsts[system], probe.at);
        } else if (probe.kind == PROBE_COMMIT || probe.kind == PROBE_APPLY || probe.kind == PROBE_SNAPSHOT) {
            firsts[system] = advance(places, cluster_system(run->cluster, system), &probe, firsts[system]);
        }
    }
    probes_end(&reader);
    free(firsts);
}

/* True if the operator's last request about this node was to remove it. */
static bool is_removed(const struct run *run, node_id node) {
    bool is_out = false;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        const struct fault_description *kind = &fault_kinds[run->scenario->faults[occurrence->fault].kind];
        for (uint32_t t = 0; kind->acts_on == FAULT_ON_MEMBERS && t < occurrence->target_count; t++) {
            is_out = occurrence->targets[t] == node ? kind->request == ADMIN_MEMBER_REMOVE : is_out;
        }
    }
    return is_out;
}

static bool could_catch_up(const struct run *run, node_id node) {
    node_id leader = cluster_leader(run->cluster, cluster_system_of(run->cluster, node));
    bool is_cut = leader != NODE_NONE &&
                  (cluster_is_cut(run->cluster, leader, node) || cluster_is_cut(run->cluster, node, leader));
    return cluster_is_up(run->cluster, node) && !cluster_is_paused(run->cluster, node) && !is_cut &&
           !is_removed(run, node);
}

sim_time *lagging_since(const struct run *run) {
    const sim_time some_seconds = 5 * SIM_SECOND;
    uint32_t count = cluster_node_count(run->cluster);
    struct place *places = memory_new(count, sizeof *places);
    sim_time *since = memory_new(count, sizeof *since);
    for (node_id id = 0; id < count; id++) {
        places[id].since = SIM_NEVER;
    }
    follow_logs(run, places);
    for (node_id id = 0; id < count; id++) {
        bool is_behind = places[id].has_begun && places[id].since != SIM_NEVER &&
                         run->ended - places[id].since >= some_seconds && could_catch_up(run, id);
        since[id] = is_behind ? places[id].since : SIM_NEVER;
    }
    free(places);
    return since;
}
