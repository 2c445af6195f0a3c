#include "sim/check/progress/stability.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"

#include <stdio.h>
#include <stdlib.h>

/* ---- The faults at one moment ---- */

static bool holds_at(const struct fault_occurrence *occurrence, sim_time at) {
    return occurrence->start <= at && at < occurrence->end;
}

/* Whether the fault cuts nodes off. Rings and bridges are partitions that cut off no node, but give each node a
 * different majority. */
static bool takes_nodes_away(const struct fault_config *fault) {
    bool has_sides = fault->form != PARTITION_RING && fault->form != PARTITION_BRIDGE;
    return has_sides && fault_harms(fault->kind, HARM_DOWN | HARM_PAUSE | HARM_PARTITION) &&
           !fault_harms(fault->kind, HARM_DISK);
}

static bool hits(const struct fault_occurrence *occurrence, node_id node) {
    for (uint32_t i = 0; i < occurrence->target_count; i++) {
        if (occurrence->targets[i] == node) {
            return true;
        }
    }
    return false;
}

/* True if faults affect at most a minority of the system's nodes, and nothing else. */
static bool is_quiet(const struct cluster *cluster, const struct system_config *system, sim_time at) {
    uint32_t ill = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(cluster, i);
        if (holds_at(occurrence, at) && !takes_nodes_away(&cluster_configuration(cluster)->faults[occurrence->fault])) {
            return false;
        }
    }
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        bool is_hit = false;
        for (uint32_t i = 0; i < cluster_occurrence_count(cluster) && !is_hit; i++) {
            const struct fault_occurrence *occurrence = cluster_occurrence(cluster, i);
            is_hit = holds_at(occurrence, at) && hits(occurrence, node);
        }
        ill += is_hit;
    }
    return 2 * ill < system->nodes;
}

/* The times before `end` at which a fault begins or ends, ascending, and then `end`. free() the result. */
static sim_time *list_changes(const struct cluster *cluster, sim_time end) {
    sim_time *changes = memory_new(2 * (size_t)cluster_occurrence_count(cluster) + 1, sizeof *changes);
    size_t count = 0;
    for (uint32_t i = 0; i < cluster_occurrence_count(cluster); i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(cluster, i);
        if (occurrence->start < end) {
            changes[count++] = occurrence->start;
        }
        if (occurrence->end < end) {
            changes[count++] = occurrence->end;
        }
    }
    sort_integers(changes, count);
    changes[count] = end;
    return changes;
}

/* ---- The verdict ---- */

static void judge_stretch(const struct cluster *cluster, const struct election *elections, uint32_t count,
                          sim_time from, sim_time until, struct check_result *result) {
    uint32_t seen = 0;
    result->looked_at++;
    for (uint32_t i = 0; i < count && result->verdict == VERDICT_HOLDS; i++) {
        if (elections[i].at < from + STABILITY_SETTLES || elections[i].at >= until) {
            continue;
        }
        result->looked_at++;
        if (++seen == STABILITY_ELECTIONS) {
            char since[VERDICT_TIME_BYTES], at[VERDICT_TIME_BYTES];
            verdict_violate(result, VIOLATION_LIMIT, elections[i].at);
            verdict_name_node(result, elections[i].leader, elections[i].at);
            snprintf(result->detail, sizeof result->detail,
                     "nothing has changed since %s and a majority is healthy, but leaders keep changing: at %s, %s is "
                     "elected, number %d since then",
                     verdict_time(since, from), verdict_time(at, elections[i].at),
                     cluster_name(cluster, elections[i].leader), STABILITY_ELECTIONS);
        }
    }
}

struct check_result stability_check(const struct cluster *cluster, uint32_t system, const struct election *elections,
                                    uint32_t count) {
    struct check_result result = {.verdict = VERDICT_HOLDS, .at = -1};
    sim_time now = world_now(cluster_world(cluster));
    sim_time *changes = list_changes(cluster, now), from = 0;
    for (const sim_time *until = changes; from < now; from = *until++) {
        if (*until - from > STABILITY_SETTLES && is_quiet(cluster, cluster_system(cluster, system), from)) {
            judge_stretch(cluster, elections, count, from, *until, &result);
        }
    }
    free(changes);
    if (result.looked_at == 0) {
        result.verdict = VERDICT_INCONCLUSIVE;
        snprintf(result.detail, sizeof result.detail, "something changed at least every 2 s");
    }
    return result;
}
