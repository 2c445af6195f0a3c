#include "sim/run/checks/assumptions.h"

#include "sim/run/checks/claimed.h"
#include "sim/scenario/model_traits.h"

#include <assert.h>
#include <math.h>

static bool drifts_too_far(const struct scenario *scenario, const struct system_config *system) {
    double drift = 0, bound;
    for (uint32_t i = 0; system->clock_drifts != NULL && i < system->nodes; i++) {
        drift = fmax(drift, fabs(system->clock_drifts[i]));
    }
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == FAULT_CLOCK_DRIFT) {
            drift = fmax(drift, fabs(scenario->faults[i].ppm));
        }
    }
    return claimed_drift_bound(system, &bound) && drift > bound;
}

/* Whether all systems that it calls, directly or not, claim to keep their data. `depth` ends a cycle of calls. */
static bool has_safe_dependencies(const struct scenario *scenario, const struct system_config *system, uint32_t depth) {
    for (uint32_t i = 0; i < system->use_count && depth < scenario->system_count; i++) {
        const uint32_t index = system->uses[i].system;
        if (index == UINT32_MAX) {
            continue;
        }
        const struct system_config *used = &scenario->systems[index];
        const bool has_data = (used->model->operations & (1u << OP_WRITE | 1u << OP_SEND | 1u << OP_ORDER)) != 0;
        const bool keeps_data = claimed_by(scenario, index, "linearizable") ||
                                claimed_by(scenario, index, "at-least-once") ||
                                claimed_by(scenario, index, "no-double-orders");
        if ((has_data && !keeps_data) || claimed_loses_power(scenario, used) || drifts_too_far(scenario, used) ||
            !has_safe_dependencies(scenario, used, depth + 1)) {
            return false;
        }
    }
    return true;
}

bool assumption_of_dependencies_is_broken(const struct scenario *scenario, uint32_t system) {
    return !has_safe_dependencies(scenario, &scenario->systems[system], 0);
}

bool assumption_of_clients_is_broken(const struct scenario *scenario, const struct check *check) {
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const struct workload_config *it = &scenario->workloads[w];
        const int32_t when = it->consumers.acknowledge;
        if (!workload_has_messages(it)) {
            continue;
        }
        if (check->family == CHECK_MESSAGES && (when == ACKNOWLEDGE_BEFORE_WORK || when == ACKNOWLEDGE_NEVER)) {
            return true;
        }
        if (text_is_same(check->name, "exactly-once") && it->consumers.outcome_topic != 0 &&
            when != ACKNOWLEDGE_WITH_OUTCOME) {
            return true;
        }
        if (assumption_forbids_retries(check) && it->policy.retries.attempts > 1) {
            return true;
        }
    }
    return false;
}

/* Whether the model can read under a lease, but does not with these parameters. */
static bool forgoes_leases(const struct system_config *config) {
    bool has_leases = false;
    for (const struct model_trait *it = config->model->traits; it != NULL && it->kind != TRAIT_NONE; it++) {
        has_leases = has_leases || it->kind == TRAIT_READS_BY_LEASE;
    }
    return has_leases &&
           !traits_have(&(struct traits){.model = config->model, .params = config->params}, TRAIT_READS_BY_LEASE);
}

static bool has_lifetimes(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (scenario->workloads[i].lifetime > 0) {
            return true;
        }
    }
    return false;
}

bool assumption_needs_clocks(const struct scenario *scenario, const struct check *check, uint32_t system) {
    const bool is_about_time = check->is_timely || check->has_time_limit || text_is_same(check->name, "lease-reads");
    if (is_about_time || (check->evidence == CHECK_END && has_lifetimes(scenario))) {
        return true;
    }
    const bool is_about_steps = check->evidence == CHECK_PROBES && (check->is_quiet || check->is_supporting);
    return !is_about_steps && !check_is_of_steps(check) && !forgoes_leases(&scenario->systems[system]);
}

enum assumption assumption_broken_by(const struct scenario *scenario, const struct check *check, uint32_t system) {
    const struct system_config *config = &scenario->systems[system];
    if (assumption_needs_clocks(scenario, check, system) && drifts_too_far(scenario, config)) {
        return ASSUMES_CLOCKS;
    }
    if (claimed_loses_power(scenario, config)) {
        return ASSUMES_DISKS;
    }
    if (assumption_of_dependencies_is_broken(scenario, system)) {
        return ASSUMES_DEPENDENCIES;
    }
    return assumption_of_clients_is_broken(scenario, check) ? ASSUMES_CLIENTS : ASSUMES_NOTHING;
}

/* Such a node can give up on its leader before each reply, and so never catch up. */
static bool times_out_before_reply(const struct scenario *scenario, const struct system_config *system) {
    enum { MOST_NODES = 64 };
    const struct network_config *network = &scenario->network;
    const struct model_trait *trait =
        traits_next(&(struct traits){.model = system->model, .params = system->params}, TRAIT_ELECTION_TIMEOUT, NULL);
    const sim_time timeout = trait != NULL ? traits_integer(system, trait->parameter) : 0;
    const uint32_t nodes = timeout > 0 && system->regions != NULL && system->nodes <= MOST_NODES ? system->nodes : 0;
    for (uint32_t i = 0; i < nodes * nodes; i++) {
        const uint32_t from = system->regions[i / nodes], to = system->regions[i % nodes];
        if (from != CONFIG_NO_REGION && to != CONFIG_NO_REGION &&
            network->round_trip[(size_t)from * network->region_count + to] >= timeout) {
            return true;
        }
    }
    return false;
}

bool assumption_of_replies_is_broken(const struct scenario *scenario, const char *check, uint32_t system) {
    return text_is_same(check, "convergence") && times_out_before_reply(scenario, &scenario->systems[system]);
}

const struct fault_occurrence *run_find_lost_log(const struct run *run, uint32_t system, sim_time until) {
    assert(system < run->scenario->system_count);
    const struct system_config *config = &run->scenario->systems[system];
    for (uint32_t i = 0; config->disk_delay > 0 && i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const enum fault_kind kind = run->scenario->faults[it->fault].kind;
        const bool loses_writes = (kind == FAULT_CRASH || kind == FAULT_TORN_WRITE) && it->disk_writes > 0;
        for (uint32_t k = 0; loses_writes && it->start <= until && k < it->target_count; k++) {
            if (cluster_system_of(run->cluster, it->targets[k]) == system) {
                return it;
            }
        }
    }
    return nullptr;
}

/* ---- Skew ---- */

const char *assumption_skew_parameter(const struct system_config *system, const struct check *check) {
    const struct model_trait *trait =
        traits_next(&(struct traits){.model = system->model, .params = system->params}, TRAIT_SKEW_BOUND, nullptr);
    const bool judges_values = check->family == CHECK_REGISTERS && !check->is_eventual && !check->is_timely;
    return trait != nullptr && judges_values && check_claimed_by(system->model, check->name) != nullptr
               ? trait->parameter
               : nullptr;
}

static sim_time measure_skew(const struct cluster *cluster, const struct system_config *system, sim_time at) {
    sim_time earliest = SIM_NEVER, latest = -SIM_NEVER;
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        const sim_time wall = cluster_wall_at(cluster, node, at);
        earliest = wall < earliest ? wall : earliest;
        latest = wall > latest ? wall : latest;
    }
    return latest - earliest;
}

/* The first fault after whose jump, or at the end of whose drift, the skew has reached the bound. nullptr: none. */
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
    return nullptr;
}

struct broken_skew assumption_find_skew(const struct run *run, uint32_t system, const struct check *check,
                                        sim_time until) {
    const struct system_config *config = &run->scenario->systems[system];
    const char *parameter = assumption_skew_parameter(config, check);
    if (parameter == nullptr) {
        return (struct broken_skew){};
    }
    const sim_time bound = traits_integer(config, parameter);
    const bool was_beyond = measure_skew(run->cluster, config, 0) >= bound;
    const char *fault = was_beyond ? nullptr : find_skewing_fault(run->cluster, config, bound, until);
    const bool is_broken = was_beyond || fault != nullptr || measure_skew(run->cluster, config, until) >= bound;
    return (struct broken_skew){is_broken ? parameter : nullptr, fault};
}

bool assumption_forbids_retries(const struct check *check) {
    return text_has_word("exactly-once appended-once", check->name);
}
