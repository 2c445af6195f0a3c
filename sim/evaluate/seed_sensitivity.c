#include "sim/evaluate/seed_sensitivity.h"

#include "sim/analysis/design_facts.h"
#include "sim/analysis/faults.h"
#include "sim/analysis/requests.h"
#include "sim/analysis/service/unserved.h"
#include "sim/base/interrupt.h"
#include "sim/base/memory.h"
#include "sim/check/progress/majority.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/measure/metric_name.h"
#include "sim/run/checks/claimed.h"
#include "sim/run/crash.h"
#include "sim/scenario/derive.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* ---- The leader's place ---- */

static bool has_several_places(const struct system_config *system) {
    for (uint32_t i = 1; system->regions != NULL && i < system->nodes - system->client_nodes; i++) {
        if (system->regions[i] != system->regions[0]) {
            return true;
        }
    }
    return false;
}

static bool elects_first_leader(const struct system_config *system) {
    return system_is_led(system) && first_leader_of(system) == UINT32_MAX;
}

bool seeds_place_leader_of(const struct system_config *system) {
    return elects_first_leader(system) && has_several_places(system);
}

bool seeds_place_leader(const struct scenario *scenario) {
    for (const struct system_config *it = scenario->systems; it < scenario->systems + scenario->system_count; it++) {
        if (seeds_place_leader_of(it)) {
            return true;
        }
    }
    return false;
}

/* By node: a voter in whose place no leader has been elected yet. free() it. */
static bool *list_open_places(const struct scenario *scenario) {
    bool *is_open = memory_new(scenario->node_count, sizeof *is_open);
    for (const struct system_config *it = scenario->systems; it < scenario->systems + scenario->system_count; it++) {
        const size_t voters = seeds_place_leader_of(it) ? majority_rule(it).voters : 0;
        for (size_t i = 0; i < voters; i++) {
            is_open[it->first_node + i] = true;
        }
    }
    return is_open;
}

static bool has_any(const bool *is_open, uint32_t count) {
    return memchr(is_open, 1, count) != NULL;
}

/* Runs the first elections, and closes the places of their winners. False: none of them was open. */
static bool elect_leaders(const struct scenario *scenario, bool *is_open, uint64_t *budget) {
    enum { STEP_EVENTS = 100 };
    const struct run_options options = {
        .keep = KEEP_ONLY_METRICS, .checks = CHECKS_NO_CLAIMS, .catches_assertions = true};
    struct run *run = run_prepare(scenario, &options);
    bool is_new = false;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct system_config *system = &scenario->systems[i];
        if (!has_any(is_open + system->first_node, system->nodes)) {
            continue;
        }
        for (uint64_t events = 1; events > 0 && *budget > 0 && cluster_leader(run->cluster, i) == NODE_NONE;) {
            events = run_advance(run, scenario->duration, STEP_EVENTS);
            *budget -= events < *budget ? events : *budget;
        }
        const node_id leader = cluster_leader(run->cluster, i);
        is_new = is_new || (leader != NODE_NONE && is_open[leader]);
        for (uint32_t k = 0; k < system->nodes && leader != NODE_NONE; k++) {
            is_open[system->first_node + k] &= system->regions[k] != system->regions[leader - system->first_node];
        }
    }
    run_free(run);
    return is_new;
}

struct other_seeds seeds_with_other_leaders(const struct scenario *scenario, uint64_t first_seed, uint32_t count) {
    enum { MOST_ELECTIONS = 100, MOST_EVENTS = 1000000 };
    struct other_seeds found = {.count = 0};
    if (scenario->script != NULL || scenario_has_programs(scenario)) {
        return found;
    }
    bool *is_open = list_open_places(scenario);
    struct scenario next = *scenario;
    uint64_t budget = MOST_EVENTS;
    for (uint32_t i = 0; i < MOST_ELECTIONS && budget > 0 && found.count < MOST_OTHER_SEEDS &&
                         has_any(is_open, scenario->node_count) && !interrupt_is_asked();
         i++) {
        next.seed = first_seed + i;
        if (elect_leaders(&next, is_open, &budget) && i >= count) {
            found.items[found.count++] = next.seed;
        }
    }
    free(is_open);
    return found;
}

/* Whether it can choose the system's leader with one seed, and only followers with another. */
static bool may_choose_leader(const struct scenario *scenario, const struct selector *selector, uint32_t index) {
    const struct system_config *system = &scenario->systems[index];
    switch (selector->kind) {
    case SELECT_NODE:
        return elects_first_leader(system) && scenario_system_of(scenario, selector->index) == system;
    case SELECT_MINORITY:
    case SELECT_MAJORITY:
    case SELECT_RANDOM:
        return selector->system == index || selector->system == UINT32_MAX;
    default: /* a region has all nodes or none, unless they have several places */
        return false;
    }
}

static bool group_may_choose_leader(const struct scenario *scenario, const struct selector_group *group,
                                    uint32_t system) {
    for (uint32_t i = 0; i < group->count; i++) {
        if (may_choose_leader(scenario, &group->members[i], system)) {
            return true;
        }
    }
    return false;
}

static bool may_single_out_leader(const struct scenario *scenario, uint32_t system) {
    bool may = false;
    for (const struct fault_config *it = scenario->faults; it < scenario->faults + scenario->fault_count; it++) {
        may = may || group_may_choose_leader(scenario, &it->targets, system) ||
              group_may_choose_leader(scenario, &it->to, system);
        for (uint32_t i = 0; i < it->group_count; i++) {
            may = may || group_may_choose_leader(scenario, &it->groups[i], system);
        }
    }
    for (uint32_t i = 0; i < scenario->network.link_count; i++) {
        const struct link_config *link = &scenario->network.links[i];
        may = may || may_choose_leader(scenario, &link->from, system) || may_choose_leader(scenario, &link->to, system);
    }
    return may;
}

/* A setting may place the first leader, but an election chooses its successor. */
static bool depends_on_leader(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        const struct system_config *system = &scenario->systems[i];
        if (!system_is_led(system)) {
            continue;
        }
        const bool has_election = elects_first_leader(system) || run_leader_changes(run, i) > 0;
        if ((has_election && has_several_places(system)) || may_single_out_leader(scenario, i)) {
            return true;
        }
    }
    return false;
}

/* An effect, or an expected violation, only demonstrates trouble. If luck removes that, nobody is let down. */
static bool is_requirement(const struct expectation *expectation) {
    return !expectation->is_effect && !expectation->is_violated;
}

/* A guarantee holds wherever the leader is. Hunts look for the rare seeds that break one. */
static bool expects_more_than_guarantees(const struct run *run) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct expectation *it = run->result->expectations[i].expectation;
        const bool is_open_check = it->kind == EXPECT_CHECK && !claimed_or_implied(run->scenario, it->subject);
        if (is_requirement(it) && (it->kind == EXPECT_METRIC || it->kind == EXPECT_PACELC || is_open_check)) {
            return true;
        }
    }
    return run->scenario->denied.count > 0;
}

/* ---- Margins ---- */

/* The values of one bounded metric in the seeds so far. */
struct margin {
    bool is_narrow;
    double least, most;
};

static double room_to_bounds(const struct expectation *goal, double least, double most) {
    const double below = goal->has_low ? least - goal->low : (double)INFINITY;
    const double above = goal->has_high ? goal->high - most : (double)INFINITY;
    return goal->has_equal ? 0 : fmin(below, above);
}

/* Whether twice the value, or half of it, would miss a bound; a tail can also be three times as long. For a share of
 * successes, that is the share of failures. A value of 0 has no margin to measure: what did not happen at all is a
 * matter for hunts. */
static bool is_narrow(const struct run_expectation *judged) {
    const struct expectation *goal = judged->expectation;
    if (goal->kind != EXPECT_METRIC || !judged->has_value || !is_requirement(goal)) {
        return false;
    }
    const bool is_tail =
        (metric_name_of(goal->subject).last & (METRIC_P99 | METRIC_P999 | METRIC_MAX | METRIC_LONGEST)) != 0;
    const double factor = is_tail ? 3 : 2;
    if (metric_unit(goal->subject) == UNIT_SHARE && metric_more_is_better(goal->subject)) {
        const double failed = 1 - judged->value;
        return failed > 0 && room_to_bounds(goal, 1 - factor * failed, 1 - failed / 2) <= 0;
    }
    return judged->value > 0 && room_to_bounds(goal, judged->value / 2, factor * judged->value) <= 0;
}

/* The room must be many times the range of the values, because a queue's figures have a long tail that a few seeds do
 * not show: 30 times after three seeds, and 10 times after five. */
static bool is_safe(const struct margin *margin, const struct expectation *goal, uint64_t seeds) {
    const double ranges = 30;
    return seeds > 2 && room_to_bounds(goal, margin->least, margin->most) >
                            ranges * (margin->most - margin->least) / (double)(seeds - 2);
}

static bool has_open_margin(const struct run *run, const struct margin *margins, uint64_t seeds) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        if (margins[i].is_narrow && !is_safe(&margins[i], run->result->expectations[i].expectation, seeds)) {
            return true;
        }
    }
    return false;
}

static void note_values(const struct run *run, struct margin *margins) {
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        const struct run_expectation *judged = &run->result->expectations[i];
        margins[i].is_narrow = margins[i].is_narrow || is_narrow(judged);
        if (judged->has_value) {
            margins[i].least = fmin(margins[i].least, judged->value);
            margins[i].most = fmax(margins[i].most, judged->value);
        }
    }
}

/* ---- Further seeds ---- */

bool seed_sensitivity_applies(const struct scenario *scenario) {
    const bool is_fixed = scenario->origin.has_seed || scenario->chance.seed != 0 || scenario->script != NULL;
    if (is_fixed || scenario_has_programs(scenario) || scenario->expectation_count + scenario->denied.count == 0) {
        return false;
    }
    cJSON *tree = derive_tree(scenario);
    const bool states_seed = json_get(tree, "seed") != NULL;
    cJSON_Delete(tree);
    return !states_seed;
}

struct attempts {
    const struct run *own;
    void (*announce)(void *context, const struct scenario *scenario);
    void *context;
    struct margin *margins;
};

static void read_seed(const struct run *other, const struct rerun *rerun, void *is_violated) {
    const struct attempts *attempts = rerun->context;
    assert(other->result->expectation_count == attempts->own->result->expectation_count);
    *(bool *)is_violated = result_verdict(other->result) == VERDICT_VIOLATED;
    note_values(other, attempts->margins);
}

/* VERDICT_INCONCLUSIVE: the planner refuses. The findings take much of a run's time, so it has them only if its
 * expectations need them. */
static enum verdict try_seed(const struct attempts *attempts, uint64_t seed) {
    const struct run *own = attempts->own;
    struct scenario next = *own->scenario;
    next.seed = seed;
    if (attempts->announce != nullptr) {
        attempts->announce(attempts->context, &next);
    }
    const struct evaluation_plan plan = {.skips_findings = !limits_need_table(&next) && next.denied.count == 0};
    const struct rerun rerun = {RERUN_OTHER_SEED, .later_seed = seed - own->seed, .plan = &plan, .read = read_seed,
                                .context = attempts};
    bool is_violated = false;
    if (run_again(own, &rerun, &is_violated) != RERUN_RAN) {
        return VERDICT_INCONCLUSIVE;
    }
    return is_violated ? VERDICT_VIOLATED : VERDICT_HOLDS;
}

struct seed_sensitivity seed_sensitivity_try(const struct run *run,
                                             void (*announce)(void *context, const struct scenario *scenario),
                                             void *context) {
    struct seed_sensitivity sensitivity = {run->seed, run->seed, false};
    if (result_verdict(run->result) != VERDICT_HOLDS || !seed_sensitivity_applies(run->scenario)) {
        return sensitivity;
    }
    const bool needs_all = depends_on_leader(run) && expects_more_than_guarantees(run);
    struct margin *margins = memory_new(run->result->expectation_count, sizeof *margins);
    for (uint32_t i = 0; i < run->result->expectation_count; i++) {
        margins[i] = (struct margin){.least = (double)INFINITY, .most = -(double)INFINITY};
    }
    note_values(run, margins);
    struct attempts attempts = {run, announce, context, margins};
    const struct other_seeds others =
        needs_all ? seeds_with_other_leaders(run->scenario, run->seed, 1) : (struct other_seeds){.count = 0};
    uint32_t held = 0; /* of these, which come first */
    for (enum verdict verdict = VERDICT_HOLDS; held < others.count && verdict == VERDICT_HOLDS;) {
        verdict = try_seed(&attempts, others.items[held]);
        sensitivity =
            verdict == VERDICT_VIOLATED ? (struct seed_sensitivity){run->seed, others.items[held], true} : sensitivity;
        held += verdict == VERDICT_HOLDS;
    }
    for (uint32_t seeds = 1, passed = 0;
         seeds < MOST_OTHER_SEEDS && !sensitivity.has_failed && (needs_all || has_open_margin(run, margins, seeds));
         seeds++) {
        const bool is_known = passed < held && others.items[passed] == run->seed + seeds;
        const enum verdict verdict = is_known ? VERDICT_HOLDS : try_seed(&attempts, run->seed + seeds);
        if (verdict == VERDICT_INCONCLUSIVE) {
            break;
        }
        passed += is_known;
        sensitivity = (struct seed_sensitivity){run->seed, run->seed + seeds, verdict == VERDICT_VIOLATED};
    }
    crash_about(run->cluster);
    free(margins);
    return sensitivity;
}
