/* Findings that follow from the settings of the systems: what they depend on, and what their models point out. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/feed_facts.h"
#include "sim/analysis/survival/survival.h"
#include "sim/check/trait_values.h"
#include "sim/report/fault_words.h"
#include "sim/report/product_gaps.h"
#include "sim/report/story/quorum_events.h"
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

static void add_election_timeout(struct findings *findings, const struct run *run, const struct system_config *system) {
    static const char *const names[] = {"election_timeout", "leader_timeout", "view_timeout", "failover_timeout",
                                        "sync_limit"};
    for (size_t i = 0; i < sizeof names / sizeof names[0] && system_is_led(system) && system->nodes <= MOST_VOTERS;
         i++) {
        const sim_time timeout = system_time_parameter(system, names[i]);
        const sim_time trip = timeout > 0 ? longest_round_trip(run, system) : 0;
        if (trip > timeout) {
            findings_add_detail(findings, FINDING_SHORT_TIMEOUT, system->name,
                                phrase_of("%s: %s can be as short as %s, but a round trip to a majority takes up to %s",
                                          system->name, names[i], phrase_time(timeout).text, phrase_time(trip).text));
        }
    }
}

static void add_election_quorum(struct findings *findings, const struct scenario *scenario,
                                const struct system_config *system) {
    const uint32_t needed = flexible_electing_quorum(system);
    struct phrase names = {""};
    for (uint32_t region = 0; region < scenario->network.region_count && system->regions != NULL; region++) {
        uint32_t there = 0;
        for (uint32_t i = 0; i < system->nodes; i++) {
            there += system->regions[i] == region;
        }
        if (there > 0 && there < system->nodes && system->nodes - there < needed) {
            names = phrase_of("%s%s%s", names.text, names.text[0] != '\0' ? " or " : "",
                              region_place(&scenario->network, region));
        }
    }
    if (names.text[0] != '\0') {
        findings_add_detail(findings, FINDING_CANNOT_ELECT, system->name,
                            phrase_of("an election needs %u of %u nodes, so no leader is elected if %s is lost", needed,
                                      system->nodes, names.text));
    }
}

/* ---- What clients depend on ---- */

static struct phrase clock_words(const struct scenario *scenario, const struct system_config *system) {
    if (trait_staleness_bound(scenario->systems, system) > 0) {
        return phrase_of("the bound on staleness holds only if clocks are accurate");
    }
    return phrase_of("%s", freshness_needs_clocks(scenario, system) ? "inaccurate clocks can make reads stale" : "");
}

static void add_points_of_feed(struct findings *findings, const struct scenario *scenario,
                               const struct single_point *points, uint32_t count) {
    for (const struct single_point *it = points; it < points + count; it++) {
        const struct phrase subject = phrase_of("all %s depend on %s", it->stops_reads ? "clients" : "posts",
                                                region_place(&scenario->network, it->place));
        findings_add_detail(findings, FINDING_SINGLE_POINT, subject.text,
                            phrase_of("\"%s\" cannot work without its nodes there", it->system->name));
    }
}

static void add_points_of_store(struct findings *findings, const struct scenario *scenario,
                                const struct single_point *points, uint32_t count) {
    const struct phrase names = survival_name_points(scenario, points, count);
    const struct phrase subject = phrase_of("%swrites stop if %s is lost", points->stops_all ? "all " : "", names.text);
    findings_add_detail(
        findings, FINDING_SINGLE_POINT, subject.text,
        points->is_out_of_reach
            ? phrase_of("the routes and retries of the callers reach no other node of %s that can serve",
                        points->system->name)
            : phrase_of("\"%s\" would have too few nodes left", points->system->name));
}

static void add_single_points(struct findings *findings, const struct scenario *scenario, uint32_t target) {
    const struct system_config *system = &scenario->systems[target];
    const bool is_store = system->model->home == NULL && (system->model->operations & 1u << OP_WRITE) != 0;
    struct single_point *points = NULL;
    const uint32_t count =
        is_store || system_is_feed(system) ? survival_find_single_points(scenario, target, &points) : 0;
    if (count > 0 && is_store) {
        add_points_of_store(findings, scenario, points, count);
    } else if (count > 0) {
        add_points_of_feed(findings, scenario, points, count);
    }
    free(points);
}

static void add_clocks(struct findings *findings, const struct scenario *scenario, const struct system_config *target) {
    const struct phrase clocks = clock_words(scenario, target);
    findings_add_detail(findings, FINDING_NEEDS_GOOD_CLOCKS, clocks.text, clocks);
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

static void add_advice(struct findings *findings, const struct system_config *system, const char *advice) {
    if (advice != NULL) {
        const int length = (int)strlen(advice) - phrase_ends_with(advice, ".");
        const struct phrase words = phrase_of("%s: %.*s", system->name, length, advice);
        findings_add_detail(findings, FINDING_ADVICE, words.text, words);
    }
}

static void add_model_advice(struct findings *findings, const struct scenario *scenario, uint32_t index) {
    const struct system_config *system = &scenario->systems[index];
    const struct model *model = system->model;
    const struct run_plan plan = {
        .duration = scenario->duration, .uses = count_open_uses(system), .given = find_given(system)};
    add_advice(findings, system, model->advise != NULL ? model->advise(system->params, system->nodes) : NULL);
    add_advice(findings, system, model->advise_run != NULL ? model->advise_run(system->params, &plan) : NULL);
    if (is_in_lockstep(scenario, index)) {
        add_advice(findings, system,
                   "with constant times, the clients run in lockstep, which hides conflicts. Give the statements' time "
                   "a range, such as [\"19ms\", \"21ms\"]");
    }
}

static void add_large_values(struct findings *findings, const struct scenario *scenario,
                             const struct workload_config *workload) {
    const struct system_config *system = &scenario->systems[workload->target];
    char size[48], limit[48];
    if (system->value_limit_bytes > 0 && workload->value_bytes > system->value_limit_bytes) {
        add_advice(findings, system,
                   phrase_of("it rejects each write, because a value has %s, and queue.value_limit allows %s",
                             units_print_bytes(size, sizeof size, (double)workload->value_bytes),
                             units_print_bytes(limit, sizeof limit, (double)system->value_limit_bytes))
                       .text);
    }
}

/* Systems of one product often meet the same gaps, so the gaps themselves are the subject. */
static void add_product_gaps(struct findings *findings, const struct run *run, uint32_t system) {
    struct phrase gaps;
    for (uint32_t part = 0; (gaps = product_gaps_words(run, system, part)).text[0] != '\0'; part++) {
        findings_add_detail(findings, FINDING_PRODUCT_DIFFERS, gaps.text, phrase_of("n%s", gaps.text + 1));
    }
}

void detect_design(const struct analysis *analysis, struct findings *findings) {
    const struct run *run = analysis->run;
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        add_election_timeout(findings, run, &scenario->systems[i]);
        add_election_quorum(findings, scenario, &scenario->systems[i]);
        add_model_advice(findings, scenario, i);
        add_product_gaps(findings, run, i);
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        add_large_values(findings, scenario, &scenario->workloads[i]);
        add_single_points(findings, scenario, scenario->workloads[i].target);
        add_clocks(findings, scenario, &scenario->systems[scenario->workloads[i].target]);
    }
}
