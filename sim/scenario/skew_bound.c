/* Compares the skew of a system's wall clocks with the bound that its claims assume. */
#include "sim/scenario/skew_bound.h"

#include "sim/check/checks.h"
#include "sim/scenario/model_traits.h"

#include <math.h>
#include <string.h>

/* The parameter that bounds the skew, if the claim of this check names it. Otherwise NULL. */
static const char *find_bound(const struct system_config *system, const char *check) {
    const struct model_trait *trait =
        traits_next(&(struct traits){.model = system->model, .params = system->params}, TRAIT_SKEW_BOUND, NULL);
    const struct claim *claim = trait != NULL ? check_claimed_by(system->model, check) : NULL;
    const bool is_named = claim != NULL && claim->unless != NULL && strstr(claim->unless, trait->parameter) != NULL;
    return is_named ? trait->parameter : NULL;
}

/* ---- Before a run ---- */

/* If the gaps are drawn, this is the mean. */
static double count_occurrences(const struct fault_config *fault, sim_time duration) {
    if (fault->schedule == FAULT_EVERY && fault->count > 0) {
        return fault->count;
    }
    const sim_time gap = fault->schedule == FAULT_EVERY ? fault->every : fault->mean_gap;
    return gap > 0 ? 1 + (double)duration / (double)gap : 1;
}

static bool may_break_bound(const struct scenario *scenario, const char *check) {
    double jumps = 0;
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        jumps += it->kind == FAULT_CLOCK_JUMP ? fabs((double)it->by) * count_occurrences(it, scenario->duration) : 0;
    }
    for (uint32_t i = 0; i < scenario->system_count && jumps > 0; i++) {
        const char *parameter = find_bound(&scenario->systems[i], check);
        if (parameter != NULL && jumps >= (double)traits_integer(&scenario->systems[i], parameter)) {
            return true;
        }
    }
    return false;
}

bool skew_bound_drop_checks(const struct scenario *scenario, cJSON *expect) {
    const int before = cJSON_GetArraySize(expect);
    for (int i = before; i-- > 0;) {
        const char *check = cJSON_GetStringValue(json_get(cJSON_GetArrayItem(expect, i), "check"));
        if (check != NULL && may_break_bound(scenario, check)) {
            cJSON_DeleteItemFromArray(expect, i);
        }
    }
    return cJSON_GetArraySize(expect) < before;
}

/* ---- After a run ---- */

static sim_time measure_skew(const struct cluster *cluster, const struct system_config *system, sim_time at) {
    sim_time earliest = SIM_NEVER, latest = -SIM_NEVER;
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        const sim_time wall = cluster_wall_at(cluster, node, at);
        earliest = wall < earliest ? wall : earliest;
        latest = wall > latest ? wall : latest;
    }
    return latest - earliest;
}

/* The first fault after whose jump, or at the end of whose drift, the skew has reached the bound. NULL: none. */
static const char *find_skewing_fault(const struct cluster *cluster, const struct system_config *system, sim_time bound,
                                      sim_time until) {
    for (uint32_t i = 0; i < cluster_occurrence_count(cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(cluster, i);
        const struct fault_config *fault = &cluster_configuration(cluster)->faults[it->fault];
        if (it->start >= until || (fault->kind != FAULT_CLOCK_JUMP && fault->kind != FAULT_CLOCK_DRIFT)) {
            continue;
        }
        const sim_time drifted = it->end < until ? it->end : until;
        if (measure_skew(cluster, system, fault->kind == FAULT_CLOCK_JUMP ? it->start + 1 : drifted) >= bound) {
            return fault->name;
        }
    }
    return NULL;
}

const char *skew_bound_find_excuse(struct cluster *cluster, uint32_t system, const char *check, sim_time until) {
    const struct system_config *config = cluster_system(cluster, system);
    const char *parameter = find_bound(config, check);
    if (parameter == NULL) {
        return NULL;
    }
    const sim_time bound = traits_integer(config, parameter);
    const bool was_beyond = measure_skew(cluster, config, 0) >= bound;
    const char *fault = was_beyond ? NULL : find_skewing_fault(cluster, config, bound, until);
    struct arena *arena = world_state(cluster_world(cluster));
    if (fault != NULL) {
        return arena_format(arena, "violated, but after %s the nodes' clocks differ by %s or more", fault, parameter);
    }
    if (was_beyond || measure_skew(cluster, config, until) >= bound) {
        return arena_format(arena, "violated, but the nodes' clocks differ by %s or more", parameter);
    }
    return NULL;
}
