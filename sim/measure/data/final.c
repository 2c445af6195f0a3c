/* The data that a cluster's live nodes hold at the end of a run. */
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/machine/halted.h"
#include "sim/measure/internal.h"

#include <stdlib.h>

/* A leader may be slow to apply what it has committed, while a follower has applied and acknowledged it. */
static node_id furthest_of(const struct measures *measures, uint32_t system, node_id leader) {
    const struct recorder *recorder = measures->recorder;
    const struct system_config *config = cluster_system(measures->cluster, system);
    node_id furthest = leader;
    for (node_id node = config->first_node; node < config->first_node + config->nodes; node++) {
        const uint64_t applied = recorder->applied[node];
        if (applied > recorder->applied[furthest] && applied <= recorder->committed[leader] &&
            recorder->applies[leader] && cluster_is_live(measures->cluster, node) &&
            cluster_is_member(measures->cluster, node)) {
            furthest = node;
        }
    }
    return furthest;
}

/* The only node whose values count: a leader that has committed in its term. Before that, it may not have applied all
 * writes that its predecessor acknowledged. In systems that publish no commits, every leader counts. */
static node_id authority_of(const struct measures *measures, uint32_t system) {
    const struct recorder *recorder = measures->recorder;
    node_id leader = cluster_serving_leader(measures->cluster, system);
    if (leader == NODE_NONE || recorder->open[leader] == 0) {
        return leader;
    }
    const struct tenure *tenure = &recorder->tenures[recorder->open[leader] - 1];
    return tenure->first_commit != SIM_NEVER || !recorder->commits[system] ? furthest_of(measures, system, leader)
                                                                           : NODE_NONE;
}

/* With some parameters, a model that can have a leader works without one. */
static bool has_had_leader(const struct recorder *recorder, uint32_t system) {
    for (uint32_t i = 0; i < recorder->tenure_count; i++) {
        if (recorder->tenures[i].system == system) {
            return true;
        }
    }
    return false;
}

enum { MOST_SIBLINGS = 16 }; /* maximum number of values of a key at one node */

static uint32_t values_of_node(const struct measures *measures, node_id node, uint64_t key, bool with_siblings,
                               int64_t *values) {
    return with_siblings ? (uint32_t)cluster_siblings(measures->cluster, node, key, values, MOST_SIBLINGS)
                         : cluster_peek(measures->cluster, node, key, values);
}

/* Values that a system in front of this one, such as a write-back cache, has not forwarded yet. They take precedence
 * over this system's values. */
static uint32_t values_above(const struct measures *measures, uint32_t system, uint64_t key, int64_t *values) {
    const struct cluster_config *all = cluster_configuration(measures->cluster);
    uint32_t count = 0;
    for (uint32_t above = 0; above < all->system_count; above++) {
        const struct system_config *config = &all->systems[above];
        bool passes =
            above != system && config->model->peek != NULL && cluster_keeper(measures->cluster, above) == system;
        for (uint32_t i = 0; passes && i < config->nodes; i++) {
            count += cluster_peek(measures->cluster, config->first_node + i, key, &values[count]);
        }
    }
    return count;
}

static bool has_no_disk(const struct cluster *cluster, node_id node) {
    for (uint32_t i = 0; i < cluster_occurrence_count(cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(cluster, i);
        if (it->end == SIM_NEVER && cluster_configuration(cluster)->faults[it->fault].kind == FAULT_LOSE_DISK &&
            fault_hits_node(it, node)) {
            return !cluster_is_up(cluster, node);
        }
    }
    return false;
}

/* The values at the system's live nodes. A node without a value for the key does not count: it may not be a replica of
 * it. */
static uint32_t values_of_replicas(const struct measures *measures, uint32_t system, uint64_t key, bool with_siblings,
                                   int64_t *values) {
    const struct system_config *config = cluster_system(measures->cluster, system);
    uint32_t count = 0, alive = 0;
    bool is_empty = true;
    for (node_id node = config->first_node; node < config->first_node + config->nodes; node++) {
        bool is_up = cluster_is_live(measures->cluster, node);
        alive += is_up;
        if (is_up && cluster_is_member(measures->cluster, node)) {
            count += values_of_node(measures, node, key, with_siblings, &values[count]);
        }
    }
    for (uint32_t i = 0; i < count; i++) {
        is_empty = is_empty && values[i] == 0;
    }
    if (count == 0 && alive == config->nodes) {
        values[count++] = 0;
    }
    /* A value that no live node has may be on the disk of a node that is down. */
    for (node_id node = config->first_node; node < config->first_node + config->nodes && with_siblings && is_empty;
         node++) {
        if (!cluster_is_live(measures->cluster, node) && !has_no_disk(measures->cluster, node)) {
            return 0;
        }
    }
    if (count == 0 && with_siblings && alive > 0) { /* no disk is left that could have it */
        values[count++] = 0;
    }
    return count;
}

/* Without a quorum, live nodes may have accepted a write that they cannot apply. Where each key has its own replicas,
 * nodes apply writes at once, and only a halted one hides what it has. */
static bool lacks_quorum(const struct cluster *cluster, uint32_t system) {
    const struct system_config *config = cluster_system(cluster, system);
    if (config->model->quorum_rule == NULL) {
        return false;
    }
    const struct quorum_rule rule = config->model->quorum_rule(config->params, config->nodes);
    size_t able = 0;
    for (node_id node = config->first_node; node < config->first_node + rule.voters; node++) {
        able += cluster_is_live(cluster, node) || (config->model->replicas != NULL && !cluster_is_up(cluster, node));
    }
    return able < (rule.size > 0 ? rule.size : rule.voters / 2 + 1);
}

static uint32_t values_of(const void *context, uint32_t asked, uint64_t key, bool authority, int64_t *values) {
    const struct measures *measures = context;
    uint32_t system = cluster_home(measures->cluster, asked, key);
    if (system == UINT32_MAX || cluster_system(measures->cluster, system)->model->peek == NULL) {
        return 0;
    }
    node_id leader = authority ? authority_of(measures, system) : NODE_NONE;
    uint32_t above = authority ? values_above(measures, system, key, values) : 0;
    if (above > 0) {
        return above;
    }
    /* Without a leader that has committed in its own term, the final value is unknown: the nodes may lag far behind the
     * last acknowledged write. */
    if (authority && leader == NODE_NONE && cluster_system(measures->cluster, system)->model->has_leader &&
        has_had_leader(measures->recorder, system)) {
        return 0;
    }
    if (leader != NODE_NONE) {
        values[0] = 0;
        cluster_peek(measures->cluster, leader, key, &values[0]);
        return 1;
    }
    if (authority && lacks_quorum(measures->cluster, system)) {
        return 0;
    }
    return values_of_replicas(measures, system, key, authority, values);
}

/* Works only for operations that clients sent directly to this system: operations that another system forwards carry
 * that system's ids. */
static bool is_discarded(const void *context, uint32_t system, const struct operation *write) {
    const struct measures *measures = context;
    bool is_known = cluster_system(measures->cluster, system)->model->writes != NULL &&
                    evidence_system_of(&measures->evidence, write->workload) == system;
    return is_known && !held_writes_has(lazy_held_writes(measures, system), measures->load, write);
}

struct finals final_values(const struct measures *measures) {
    return (struct finals){measures, cluster_node_count(measures->cluster) * MOST_SIBLINGS + 1, values_of, is_discarded,
                           measures->cluster};
}

/* ---- For checks of the final state ---- */

static struct filter everything(const struct measures *measures) {
    return (struct filter){&measures->evidence, measures_find_window(measures, "all"), FILTER_ANY, FILTER_ANY,
                           FILTER_ANY};
}

static sim_time time_settling(const struct measures *measures) {
    return world_now(cluster_world(measures->cluster)) - cluster_measured_until(measures->cluster);
}

bool measures_lost(const struct measures *measures, struct remains *remains) {
    struct finals finals = final_values(measures);
    struct filter filter = everything(measures);
    return lost_writes(&filter, lazy_key_histories(measures), &finals, remains);
}

bool measures_divergent(const struct measures *measures, sim_time patience, struct remains *remains) {
    struct finals finals = final_values(measures);
    struct filter filter = everything(measures);
    return lost_divergent_keys(&filter, lazy_key_histories(measures), &finals, patience - time_settling(measures),
                               remains);
}

static bool is_key_settled(const struct measures *measures, uint32_t keeper, uint64_t key, int64_t *values) {
    const uint32_t count = values_of(measures, keeper, key, false, values);
    for (uint32_t i = 1; i < count; i++) {
        if (values[i] != values[0]) {
            return false;
        }
    }
    return count == 0 || values_of(measures, keeper, key, true, values) > 0;
}

bool measures_are_settled(const struct measures *measures) {
    struct history changes = window_edges_changes(measures->load);
    int64_t *values = memory_new(final_values(measures).most, sizeof *values);
    bool are_settled = true;
    struct sort_entry *by_key = memory_new(2 * (size_t)changes.count, sizeof *by_key);
    for (uint32_t i = 0; i < changes.count; i++) {
        by_key[i] = (struct sort_entry){changes.operations[i].key, changes.operations[i].workload};
    }
    sort_entries(by_key, by_key + changes.count, changes.count);
    for (uint32_t i = 0; i < changes.count && are_settled; i++) {
        const uint32_t keeper = evidence_keeper_of(&measures->evidence, (uint32_t)by_key[i].what);
        by_key[i].what = keeper;
        if (i == 0 || by_key[i - 1].key != by_key[i].key || by_key[i - 1].what != keeper) {
            are_settled = is_key_settled(measures, keeper, by_key[i].key, values);
        }
    }
    free(by_key);
    free(values);
    free(changes.operations);
    return are_settled;
}

bool measures_shortest_latency(const struct measures *measures, double *seconds) {
    const bool has_any = tally_statistic(
        &(struct tally_choice){.tally = lazy_tally(measures, nullptr), .source = TALLY_CLIENTS}, 1, seconds);
    *seconds /= 1e9;
    return has_any;
}

sim_time measures_worked_at(const struct measures *measures, uint32_t system) {
    const struct recorder *recorder = measures->recorder;
    return recorder->publishes[system] ? recorder->reached_at[system] : recorder->decided_at[system];
}

bool measures_has_backlog(const struct measures *measures, uint32_t system, sim_time patience) {
    struct tally_choice all = {.tally = lazy_tally(measures, NULL), .source = TALLY_CLIENTS};
    struct tally_counts counts = tally_count(&all);
    sim_time since = measures->evidence.ended + time_settling(measures) - patience;
    return (counts.count == 0 || counts.last_invoked <= since) && measures->recorder->reached_at[system] > since;
}

bool measures_outlived(const struct measures *measures, sim_time since, sim_time patience, struct remains *remains) {
    struct finals finals = final_values(measures);
    struct filter filter = everything(measures);
    return lost_outlived_keys(&filter, lazy_key_histories(measures), &finals, since, measures->recorder->reached_at,
                              patience, remains);
}

int64_t *measures_final_values(const struct measures *measures, uint32_t system, uint64_t key, uint32_t *count) {
    int64_t *values = memory_new(final_values(measures).most, sizeof *values);
    *count = values_of(measures, system, key, true, values);
    return values;
}

bool measures_lacks_message(const struct measures *measures, uint32_t system, uint64_t topic, uint64_t group,
                            int64_t message) {
    bool is_known;
    return !lazy_is_held(measures->cluster, system, topic, group, message, &is_known) && is_known;
}

bool measures_counter(const struct measures *measures, uint32_t system, uint64_t key, int64_t *value) {
    uint32_t count;
    int64_t *values = measures_final_values(measures, system, key, &count);
    for (uint32_t i = 0; i < count; i++) {
        *value = i == 0 || values[i] > *value ? values[i] : *value;
    }
    free(values);
    return count > 0;
}
