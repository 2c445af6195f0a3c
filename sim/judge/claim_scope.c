#include "sim/judge/claim_scope.h"

#include "sim/base/memory.h"
#include "sim/run/checks/assumptions.h"
#include "sim/run/checks/chosen.h"
#include "sim/run/checks/claim_bound.h"
#include "sim/run/checks/claimed.h"

#include <assert.h>
#include <stdlib.h>

static bool is_judged_with(const struct run *run, const struct check *check, uint32_t owner, uint32_t workload) {
    if (check->owner == CHECK_OF_WORKLOAD) {
        return workload == owner;
    }
    if (check->owner == CHECK_OF_DATA) {
        return run->data.first[workload] == owner;
    }
    return check_understands(check, &run->scenario->workloads[workload]);
}

typedef bool claim_test(const struct scenario *scenario, const struct check *check, uint32_t system);

static bool is_claimed(const struct scenario *scenario, const struct check *check, uint32_t system) {
    return claimed_by(scenario, system, check->name);
}

static bool is_binding(const struct scenario *scenario, const struct check *check, uint32_t system) {
    return is_claimed(scenario, check, system) && assumption_broken_by(scenario, check, system) == ASSUMES_NOTHING;
}

/* A fault that hits only nodes of other systems, or nothing, ends no claim. */
static bool reaches(const struct run *run, const struct fault_occurrence *it, const bool *is_needed) {
    const struct fault_config *fault = &run->scenario->faults[it->fault];
    bool is_hit = it->client_count > 0 || fault_kinds[fault->kind].acts_on == FAULT_ON_LINKS;
    for (uint32_t i = 0; i < it->target_count; i++) {
        is_hit |=
            it->targets[i] >= run->scenario->node_count || is_needed[cluster_system_of(run->cluster, it->targets[i])];
    }
    return is_hit;
}

/* The first occurrence with which the faults that have begun fail the test. NULL: none, or it fails without faults. */
static const struct fault_occurrence *find_first_beyond(const struct run *run, const struct check *check,
                                                        uint32_t system, claim_test *test) {
    const struct scenario *scenario = run->scenario;
    struct scenario so_far = scenario_without_faults(scenario);
    if (test(scenario, check, system) || !test(&so_far, check, system)) {
        return NULL;
    }
    struct fault_config *begun = memory_new(scenario->fault_count, sizeof *begun);
    bool *has_begun = memory_new(scenario->fault_count, sizeof *has_begun);
    bool *is_needed = memory_new(scenario->system_count, sizeof *is_needed);
    const struct fault_occurrence *found = NULL;
    cluster_depend(run->cluster, system, is_needed);
    for (uint32_t i = 0; check->owner != CHECK_OF_SYSTEM && i < scenario->workload_count; i++) {
        if (check->owner == CHECK_OF_RUN ||
            claimed_maker(scenario, scenario->workloads[i].target, check->name) == system) {
            cluster_depend(run->cluster, scenario->workloads[i].target, is_needed);
        }
    }
    so_far.faults = begun;
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster) && found == NULL; i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        assert(it->fault < scenario->fault_count);
        if (!has_begun[it->fault] && reaches(run, it, is_needed)) {
            has_begun[it->fault] = true;
            begun[so_far.fault_count++] = scenario->faults[it->fault];
            found = test(&so_far, check, system) ? NULL : it;
        }
    }
    free(begun);
    free(has_begun);
    free(is_needed);
    return found;
}

const struct fault_occurrence *claim_find_uncovered(const struct run *run, const struct check *check, uint32_t system) {
    const struct fault_occurrence *beyond = find_first_beyond(run, check, system, is_claimed);
    const struct fault_occurrence *excess = claim_bound_find_excess(run, system, check->name);
    return excess != NULL && (beyond == NULL || excess->start < beyond->start) ? excess : beyond;
}

static sim_time end_of_claim(const struct run *run, const struct check *check, uint32_t system) {
    const struct fault_occurrence *uncovered = claim_find_uncovered(run, check, system);
    return uncovered != NULL ? uncovered->start : SIM_NEVER;
}

uint32_t claim_find_system(const struct run *run, const struct check *check, uint32_t owner) {
    if (!claims_are_open(run, check)) {
        return UINT32_MAX;
    }
    const struct scenario calm = scenario_without_faults(run->scenario);
    if (check->owner == CHECK_OF_SYSTEM) {
        return is_claimed(&calm, check, owner) ? owner : UINT32_MAX;
    }
    uint32_t system = UINT32_MAX;
    for (uint32_t w = 0; w < calm.workload_count; w++) {
        if (!is_judged_with(run, check, owner, w)) {
            continue;
        }
        const uint32_t maker = claimed_maker(&calm, calm.workloads[w].target, check->name);
        if (!is_claimed(&calm, check, maker)) {
            return UINT32_MAX;
        }
        if (system == UINT32_MAX || end_of_claim(run, check, maker) <= end_of_claim(run, check, system)) {
            system = maker;
        }
    }
    return system == UINT32_MAX || claimed_is_bypassed(&calm, check->name) ? UINT32_MAX : system;
}

const struct fault_occurrence *claim_find_end(const struct run *run, const struct check *check, uint32_t system) {
    return find_first_beyond(run, check, system, is_binding);
}
