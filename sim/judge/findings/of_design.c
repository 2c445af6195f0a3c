/* Findings that follow from the settings of the systems: what they depend on, and what their models point out. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/feed_facts.h"
#include "sim/analysis/leaders.h"
#include "sim/analysis/product_gaps.h"
#include "sim/analysis/requests.h"
#include "sim/analysis/survival/survival.h"
#include "sim/base/hash.h"
#include "sim/check/trait_values.h"
#include "sim/scenario/places/regions.h"

#include <stdlib.h>
#include <string.h>

enum { MOST_VOTERS = 64, MOST_MOMENTS = 64 }; /* limits of the search for the longest round trip */

/* ---- Elections ---- */

static sim_time best_round_trip(const struct run *run, const struct system_config *system, sim_time at) {
    sim_time best = SIM_NEVER;
    for (uint32_t i = 0; i < system->nodes; i++) {
        const sim_time trip = quorum_round_trip(run, system, system->first_node + i, at);
        best = trip < best ? trip : best;
    }
    return best;
}

static void keep_longer(sim_time *longest, sim_time trip) {
    if (trip != SIM_NEVER && trip > *longest) {
        *longest = trip;
    }
}

/* The longest round trip to a quorum. It looks at each leader, and at the best candidate whenever a fault begins. */
static sim_time longest_round_trip(const struct run *run, const struct system_config *system) {
    sim_time longest = 0;
    keep_longer(&longest, best_round_trip(run, system, 0));
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster) && i < MOST_MOMENTS; i++) {
        keep_longer(&longest, best_round_trip(run, system, cluster_occurrence(run->cluster, i)->start));
    }
    for (uint32_t i = 0; i < measures_leadership_count(run->measures) && i < MOST_MOMENTS; i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        if (system_has_node(system, it->leader)) {
            keep_longer(&longest, quorum_round_trip(run, system, it->leader, it->from));
        }
    }
    return longest;
}

const char *const election_timeouts[] = {"election_timeout", "leader_timeout", "view_timeout",
                                         "failover_timeout", "sync_limit",     nullptr};

static void add_election_timeout(const struct run *run, uint32_t index) {
    const struct system_config *system = &run->scenario->systems[index];
    for (uint32_t i = 0; election_timeouts[i] != nullptr && system_is_led(system) && system->nodes <= MOST_VOTERS;
         i++) {
        const sim_time timeout = system_time_parameter(system, election_timeouts[i]);
        const sim_time trip = timeout > 0 ? longest_round_trip(run, system) : 0;
        if (trip > timeout) {
            finding_add(run,
                        (struct finding){.kind = FINDING_SHORT_TIMEOUT, .index = index, .figure = i, .time = trip});
            return;
        }
    }
}

bool election_needs_region(const struct system_config *system, uint32_t region) {
    uint32_t there = 0;
    for (uint32_t i = 0; i < system->nodes && system->regions != nullptr; i++) {
        there += system->regions[i] == region;
    }
    return there > 0 && there < system->nodes && system->nodes - there < flexible_electing_quorum(system);
}

static void add_election_quorum(const struct run *run, uint32_t index) {
    for (uint32_t region = 0; region < run->scenario->network.region_count; region++) {
        if (election_needs_region(&run->scenario->systems[index], region)) {
            finding_add(run, (struct finding){.kind = FINDING_CANNOT_ELECT, .index = index});
            return;
        }
    }
}

/* ---- What clients depend on ---- */

static void add_single_points(const struct run *run, uint32_t target) {
    const struct scenario *scenario = run->scenario;
    const struct system_config *system = &scenario->systems[target];
    const bool is_store = system->model->home == nullptr && (system->model->operations & 1u << OP_WRITE) != 0;
    struct single_point *points = nullptr;
    const uint32_t count =
        is_store || system_is_feed(system) ? survival_find_single_points(scenario, target, &points) : 0;
    if (count > 0 && is_store) {
        uint64_t hash = hash_mix(points->stops_all);
        for (uint32_t i = 0; i < count; i++) {
            hash = hash_add(hash, points[i].place);
        }
        finding_add(run, (struct finding){.kind = FINDING_SINGLE_POINT, .index = target, .places = hash});
    }
    for (uint32_t i = 0; i < count && !is_store; i++) {
        finding_add(
            run, (struct finding){FINDING_SINGLE_POINT, points[i].stops_reads ? FOUND_FEED_STOPS : FOUND_POSTS_STOP,
                                  .index = (uint32_t)(points[i].system - scenario->systems), .figure = points[i].place,
                                  .places = hash_add(points[i].stops_reads, points[i].place)});
    }
    free(points);
}

static void add_clocks(const struct run *run, const struct system_config *target) {
    const bool has_bound = trait_staleness_bound(run->scenario->systems, target) > 0;
    if (has_bound || freshness_needs_clocks(run->scenario, target)) {
        finding_add(run, (struct finding){.kind = FINDING_NEEDS_GOOD_CLOCKS,
                                          .form = has_bound ? FOUND_STALENESS_BOUND : FOUND_PLAIN});
    }
}

/* ---- What models point out ---- */

static uint32_t count_open_uses(const struct system_config *system) {
    uint32_t declared = 0;
    const struct model_use *uses = system->model->uses;
    while (uses != NULL && uses[declared].name != NULL && strcmp(uses[declared].name, "*") != 0) {
        declared++;
    }
    return system->use_count - declared;
}

static uint32_t find_given(const struct system_config *system) {
    uint32_t given = 0;
    for (uint32_t i = 0; i < system->use_count && i < 32; i++) {
        given |= system->uses[i].system != UINT32_MAX ? 1u << i : 0;
    }
    return given;
}

static bool has_constant_step(const struct system_config *system) {
    const struct model *model = system->model;
    for (const struct parameter *it = model->parameters; it != NULL && it->name != NULL; it++) {
        if (it->type == PARAM_DISTRIBUTION &&
            (strcmp(it->name, "step") == 0 || strcmp(it->name, "statement_time") == 0)) {
            const struct dist *step =
                *(const struct dist *const *)(const void *)((const char *)system->params + it->offset);
            return dist_is_constant(step) && step->a > 0;
        }
    }
    return false;
}

/* Whether nothing random ever separates the clients of a system. */
static bool is_in_lockstep(const struct scenario *scenario, uint32_t system) {
    bool has_loop = false;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const struct workload_config *workload = &scenario->workloads[i];
        has_loop = has_loop || (workload->target == system && workload->clients > 1 &&
                                workload->arrivals == ARRIVALS_CLOSED && dist_is_constant(&workload->think));
    }
    return has_loop && has_constant_step(&scenario->systems[system]) &&
           dist_is_constant(&scenario->network.base.latency);
}

const char *model_advice(const struct scenario *scenario, uint32_t system, bool is_of_run) {
    const struct system_config *config = &scenario->systems[system];
    const struct model *model = config->model;
    if (!is_of_run) {
        return model->advise != nullptr ? model->advise(config->params, config->nodes) : nullptr;
    }
    const struct run_plan plan = {
        .duration = scenario->duration, .uses = count_open_uses(config), .given = find_given(config)};
    return model->advise_run != nullptr ? model->advise_run(config->params, &plan) : nullptr;
}

static void add_advice(const struct run *run, uint32_t system) {
    if (model_advice(run->scenario, system, false) != nullptr) {
        finding_add(run, (struct finding){FINDING_ADVICE, FOUND_MODEL_ADVICE, .index = system});
    }
    if (model_advice(run->scenario, system, true) != nullptr) {
        finding_add(run, (struct finding){FINDING_ADVICE, FOUND_RUN_ADVICE, .index = system});
    }
    if (is_in_lockstep(run->scenario, system)) {
        finding_add(run, (struct finding){FINDING_ADVICE, FOUND_LOCKSTEP, .index = system});
    }
}

static void add_large_values(const struct run *run, const struct workload_config *workload) {
    const struct system_config *system = &run->scenario->systems[workload->target];
    if (system->value_limit_bytes > 0 && workload->value_bytes > system->value_limit_bytes) {
        finding_add(run, (struct finding){FINDING_ADVICE, FOUND_LARGE_VALUES, .index = workload->target,
                                          .figure = workload->value_bytes});
    }
}

void detect_design(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        add_election_timeout(run, i);
        add_election_quorum(run, i);
        add_advice(run, i);
        if (gaps_visit_met(run, i, nullptr, nullptr) > 0) {
            finding_add(run, (struct finding){.kind = FINDING_PRODUCT_DIFFERS, .index = i});
        }
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        add_large_values(run, &scenario->workloads[i]);
        add_single_points(run, scenario->workloads[i].target);
        add_clocks(run, &scenario->systems[scenario->workloads[i].target]);
    }
}
