#include "sim/study/cases/case_seeds.h"

#include "sim/evaluate/seed_sensitivity.h"

#include <math.h>

static constexpr uint32_t most_seeds = 20;
/* Shares of a limit. A latency moves by a few percent between seeds, but a failover can take twice as long. */
static constexpr double near_limit = 0.9;
static constexpr double near_limit_of_loss = 0.5;

static bool is_of_case(const struct case_result *result, const struct scenario_case *which,
                       const struct scenario_case *light) {
    return text_is_same(result->case_name, which->name) || text_is_same(result->case_name, light->name);
}

/* The worst result in its column. */
static const struct case_result *find_worst(const struct case_result *like, const struct case_result *results,
                                            uint32_t count) {
    const struct case_result *worst = like;
    for (const struct case_result *it = results; it < results + count; it++) {
        if (it->expectation == like->expectation && it->part == like->part && case_result_is_worse(it, worst)) {
            worst = it;
        }
    }
    return worst;
}

/* Only systems that requests wait for count. A store of leases is none of them. */
static bool is_serving_leader_lucky(const struct scenario *design) {
    for (uint32_t i = 0; i < design->system_count; i++) {
        bool serves = workloads_call(design->workloads, design->workload_count, i);
        for (const struct system_config *it = design->systems; it < design->systems + design->system_count; it++) {
            serves |= system_uses(it, i) && !it->is_replicated;
        }
        if (serves && seeds_place_leader_of(&design->systems[i])) {
            return true;
        }
    }
    return false;
}

static void need(uint32_t *seeds, uint32_t least) {
    *seeds = least > *seeds ? least : *seeds;
}

struct case_seeds case_seeds_needed(const struct scenario *design, const struct scenario_case *which,
                                    const struct case_result *results, uint32_t count) {
    struct scenario_case light = *which;
    const bool can_be_light = cases_lighten(design, &light), is_leader_lucky = seeds_place_leader(design);
    struct case_result runs = {};
    for (const struct case_result *it = results; it < results + count; it++) {
        runs.has_election |= it->has_election && is_of_case(it, which, &light);
        runs.has_lucky_leader |= it->has_lucky_leader && is_of_case(it, which, &light);
        runs.is_repeated |= it->is_repeated && is_of_case(it, which, &light);
    }
    struct case_seeds seeds = {.full = 1};
    for (const struct case_result *it = results; it < results + count; it++) {
        if (!is_of_case(it, which, &light) || it->own_expectation == RESULT_OF_REST) {
            continue;
        }
        const struct case_result *worst = find_worst(it, results, count);
        if (worst->verdict == VERDICT_VIOLATED || it->bill.text[0] != '\0') {
            continue;
        }
        const bool is_light_enough = can_be_light && !runs.is_repeated;
        if (it->part == PART_RTO) {
            const bool is_narrow = worst == it && it->strain > near_limit_of_loss;
            const bool is_lucky = is_narrow || is_leader_lucky || runs.has_election;
            need(is_light_enough ? &seeds.light : &seeds.full, is_lucky ? CASE_USUAL_SEEDS : 1);
            need(&seeds.light, is_narrow && can_be_light ? most_seeds : 0);
        } else if (it->part == PART_RPO) {
            need(&seeds.full, it->strain > near_limit_of_loss ? CASE_USUAL_SEEDS : 1);
        } else if (which->kind == CASE_LOSS) {
            const bool has_figure = !isnan(it->limit);
            need(&seeds.full, has_figure && (it->strain > near_limit || runs.has_lucky_leader) ? CASE_USUAL_SEEDS : 1);
        } else {
            const bool has_figure = !isnan(it->limit),
                       has_faults = which->kind == CASE_AS_WRITTEN && design->fault_count > 0;
            seeds.tries_leaders |= has_figure && is_serving_leader_lucky(design);
            need(&seeds.full,
                 has_faults || seeds.tries_leaders || (has_figure && it->strain > near_limit) ? CASE_USUAL_SEEDS : 1);
        }
    }
    return seeds;
}
