#include "sim/analysis/design_facts.h"

#include "sim/analysis/weak_reads.h"
#include "sim/machine/family.h"
#include "sim/run/checks/assumptions.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/setting.h"
#include "sim/scenario/model_traits.h"
#include "sim/scenario/product/like.h"
#include "sim/scenario/product/product_name.h"

#include <string.h>

bool has_clients_outside(const struct scenario *scenario, uint32_t place) {
    for (uint32_t region = 0; region < scenario->network.region_count; region++) {
        if (region_clients(scenario, region) > 0 && !network_is_within(&scenario->network, region, place)) {
            return true;
        }
    }
    return false;
}

bool system_copies_keys(const struct system_config *system) {
    return system->is_replicated || system->model->has_leader || traits_integer(system, "copies") > 0;
}

uint32_t placed_leader(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    if (traits_apply(&traits, "failover=never")) {
        return 0;
    }
    const struct model_trait *trait = traits_next(&traits, TRAIT_LEADERS, NULL);
    const struct parameter *leaders = trait != NULL ? traits_parameter(system->model, trait->parameter) : NULL;
    const uint32_t *ranks = NULL;
    if (leaders != NULL && leaders->type == PARAM_RANKS) {
        memcpy((void *)&ranks, (const char *)system->params + leaders->offset, sizeof ranks);
    }
    for (uint32_t node = 0; ranks != NULL && node < system->nodes; node++) {
        if (ranks[node] == 0) {
            return node;
        }
    }
    return UINT32_MAX;
}

uint32_t first_leader_of(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    if (placed_leader(system) != UINT32_MAX) {
        return placed_leader(system);
    }
    if (traits_have(&traits, TRAIT_MASTER)) {
        return system->nodes > 1 ? 1 : 0; /* the head of a chain */
    }
    if (traits_have(&traits, TRAIT_LAST_LEADS)) {
        const bool has_rule = system->model->quorum_rule != NULL;
        return (has_rule ? (uint32_t)system->model->quorum_rule(system->params, system->nodes).voters : system->nodes) -
               1;
    }
    const char *family = family_of_model(system->model->name);
    return text_is_same(family, "leader") || text_is_same(family, "vr") ? 0 : UINT32_MAX;
}

/* Flexible Paxos: the two quorums must overlap, so a small one for writes means a large one for elections. */
uint32_t flexible_electing_quorum(const struct system_config *system) {
    const uint32_t phase1 = (uint32_t)traits_integer(system, "phase1_quorum"),
                   phase2 = (uint32_t)traits_integer(system, "phase2_quorum");
    return phase1 > 0 || phase2 == 0 ? phase1 : system->nodes + 1 - phase2;
}

sim_time least_election_timeout(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    const struct model_trait *trait = traits_next(&traits, TRAIT_ELECTION_TIMEOUT, NULL);
    return trait != NULL ? traits_integer(system, trait->parameter) : 0;
}

double slow_disk_factor(const struct scenario *scenario, const struct system_config *system) {
    double factor = 1;
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        if (it->kind == FAULT_SLOW_DISK && fault_slowdown(it, system) > factor) {
            factor = fault_slowdown(it, system);
        }
    }
    return factor;
}

bool needs_known_rates(const struct system_config *system) {
    return traits_apply(&(struct traits){.model = system->model, .params = system->params}, "fanout=rates");
}

bool reads_under_lease(const struct system_config *system) {
    return traits_have(&(struct traits){.model = system->model, .params = system->params}, TRAIT_READS_BY_LEASE);
}

bool orders_by_clocks(const struct system_config *system) {
    return traits_apply(&(struct traits){.model = system->model, .params = system->params},
                        "timestamps=client|coordinator");
}

bool system_claims_fresh_reads(const struct scenario *scenario) {
    return claimed_holds(scenario, "linearizable") || quorums_always_overlap(scenario);
}

bool freshness_needs_clocks(const struct scenario *scenario, const struct system_config *system) {
    bool has_leases = reads_under_lease(system);
    for (uint32_t i = 0; i < system->use_count && system->model->home != NULL; i++) {
        has_leases |=
            system->uses[i].system != UINT32_MAX && reads_under_lease(&scenario->systems[system->uses[i].system]);
    }
    return (has_leases || orders_by_clocks(system)) && system_claims_fresh_reads(scenario);
}

/* A store of quorums claims that sessions read their own writes only if every read meets every write. */
bool quorums_always_overlap(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct system_config *system = &scenario->systems[scenario->workloads[i].target];
        const struct traits traits = {.model = system->model, .params = system->params};
        if (system->model->has_leader || !traits_have(&traits, TRAIT_REPLICAS) ||
            system->model->allows_stale_reads == NULL || weak_reads_are_allowed(scenario, system)) {
            return false;
        }
    }
    return claimed_holds(scenario, "read-your-writes");
}

sim_time system_time_parameter(const struct system_config *system, const char *name) {
    for (const struct parameter *it = system->model->parameters; it != NULL && it->name != NULL; it++) {
        if (strcmp(it->name, name) == 0 && (it->type == PARAM_DURATION || it->type == PARAM_DURATION_RANGE)) {
            return *(const sim_time *)(const void *)((const char *)system->params + it->offset);
        }
    }
    return 0;
}

const struct product *system_product(const struct scenario *scenario, const struct system_config *system, char *name) {
    if (strstr(scenario->designs.written, "\"like\"") == nullptr) {
        return nullptr;
    }
    cJSON *written = cJSON_Parse(scenario->designs.written);
    const cJSON *item = json_get(json_get(written, "systems"), system->name);
    const struct product *product = like_product(item);
    if (product != nullptr && name != nullptr) {
        product_name(json_get(item, "like")->valuestring, name);
    }
    cJSON_Delete(written);
    return product;
}

bool claim_has_condition(const struct scenario *scenario, const struct check *check, uint32_t system,
                         enum claim_condition condition) {
    const struct scenario calm =
        scenario_without_faults(scenario); /* a fault may end the guarantee, but not its condition */
    const bool is_of_freshness =
        check_implies(check_find("linearizable"), check->name) || text_is_same(check->name, "strict-serializable");
    switch (condition) {
    case CONDITION_OF_CLOCKS:
        return is_of_freshness && freshness_needs_clocks(&calm, &scenario->systems[system]);
    case CONDITION_OF_DEPENDENCIES:
        return assumption_of_dependencies_is_broken(scenario, system);
    case CONDITION_OF_CLIENTS:
        return assumption_of_clients_is_broken(scenario, check);
    default:
        return claimed_only_within_region(&calm, system, check->name);
    }
}

bool claim_is_regional(const struct scenario *scenario, const char *check) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (claim_has_condition(scenario, check_find(check), scenario->workloads[i].target, CONDITION_OF_REGION)) {
            return true;
        }
    }
    return false;
}
