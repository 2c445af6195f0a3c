#include "sim/search/gameday/cut_trial.h"

#include "sim/analysis/service/table.h"
#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/check/progress/majority.h"
#include "sim/check/progress/progress.h"
#include "sim/check/progress/stability.h"
#include "sim/evaluate/evaluate.h"
#include "sim/judge/result.h"
#include "sim/measure/evidence.h"
#include "sim/report/reasons.h"
#include "sim/run/branch.h"
#include "sim/run/words/names.h"
#include "sim/search/gameday/cut_clients.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { STEPS_A_CALM = 10, SLOWER_TIMES = 2 };
static const double least_share = 0.9; /* of the steady share of operations that succeed */

/* ---- Quorums ---- */

static uint64_t voters_of(const struct cut_plan *plan) {
    uint64_t voters = 0;
    for (uint32_t i = 0; i < plan->space.nodes; i++) {
        voters |= (uint64_t)(plan->members[i] < plan->rule.voters) << i;
    }
    return voters;
}

bool cut_has_hub(const struct cut_plan *plan, const struct shape *shape) {
    const uint64_t voters = voters_of(plan);
    for (uint32_t hub = 0; hub < plan->space.nodes; hub++) {
        size_t reached = 0;
        for (uint32_t other = 0; other < plan->space.nodes; other++) {
            reached += (voters >> other & 1) != 0 && !shape_parts(shape, hub, other);
        }
        if ((voters >> hub & 1) != 0 && reached >= plan->rule.size) {
            return true;
        }
    }
    return false;
}

uint64_t cut_connected_quorum(const struct cut_plan *plan, const struct shape *shape) {
    uint64_t cuts[SHAPE_MOST_NODES];
    for (uint32_t i = 0; i < SHAPE_MOST_NODES; i++) {
        cuts[i] = shape->cuts[i];
    }
    return majority_find_connected(cuts, voters_of(plan), plan->rule.size);
}

/* ---- Watching ---- */

bool cut_counts(const struct cut_plan *plan, const struct operation *operation) {
    return plan->is_client[operation->workload] && evidence_is_asked(operation->kind) &&
           !(plan->has_writes && operation_kinds[operation->kind].reads);
}

/* Counts the operations that began in this time. */
struct cut_service cut_measure(const struct cut_plan *plan, const struct run *run, sim_time from, sim_time until) {
    const struct history *history = load_history(run->load);
    struct cut_service service = {0};
    for (uint32_t i = history->count; i > 0 && history->operations[i - 1].invoked >= from; i--) {
        const struct operation *it = &history->operations[i - 1];
        if (it->invoked > until || !cut_counts(plan, it)) {
            continue;
        }
        if (measures_is_served(run->measures, it)) {
            service.served++;
            service.latency_ns += (double)(it->completed - it->invoked);
            if (it->completed - it->invoked > service.longest) {
                service.longest = it->completed - it->invoked;
            }
        } else if (it->completed != SIM_NEVER) {
            service.failed++;
        } else {
            service.open++;
        }
    }
    return service;
}

sim_time cut_last_change(const struct cut_plan *plan, const struct run *run, sim_time since, uint32_t *elections) {
    sim_time last = since;
    *elections = 0;
    for (uint32_t i = 0; i < measures_leadership_count(run->measures); i++) {
        const struct leadership *it = measures_leadership(run->measures, i);
        const sim_time changed = it->until != SIM_NEVER ? it->until : it->from;
        if (system_has_node(plan->system, it->leader)) {
            *elections += it->from > since;
            last = changed > last ? changed : last;
        }
    }
    return last;
}

struct watch {
    const struct shape *shape;
    struct cut_clients clients;
    bool has_hub;
    uint32_t first_open; /* all earlier operations had ended at `seen_until` */
    sim_time seen_until, last_success, outage;
};

static void follow_successes(const struct cut_plan *plan, struct watch *watch) {
    const struct history *history = load_history(plan->run->load);
    sim_time *times = memory_new((size_t)(history->count - watch->first_open) + 1, sizeof *times);
    size_t count = 0;
    for (uint32_t i = watch->first_open; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        watch->first_open += i == watch->first_open && it->completed != SIM_NEVER;
        if (measures_is_served(plan->run->measures, it) && it->completed > watch->seen_until && cut_counts(plan, it)) {
            times[count++] = it->completed;
        }
    }
    sort_integers(times, count);
    times[count] = watch->seen_until = world_now(plan->run->world);
    for (size_t i = 0; i <= count; i++) {
        if (times[i] - watch->last_success > watch->outage) {
            watch->outage = times[i] - watch->last_success;
        }
        if (i < count) {
            watch->last_success = times[i];
        }
    }
    free(times);
}

/* The latest operations have had no time to succeed. */
static bool is_as_before(const struct cut_plan *plan) {
    const sim_time until = world_now(plan->run->world) - SLOWER_TIMES * plan->steady.longest;
    const struct cut_service now = cut_measure(plan, plan->run, until - plan->calm / 2, until), steady = plan->steady;
    return now.served > 0 &&
           (double)now.served / (now.served + now.failed + now.open) >=
               least_share * steady.served / (steady.served + steady.failed) &&
           now.latency_ns / now.served <= SLOWER_TIMES * steady.latency_ns / steady.served;
}

/* How the clients fared whose operations began after some time. */
struct regional_service {
    uint16_t served, failed;  /* a bit for each region of the watch's `clients` */
    uint32_t failed_in_reach; /* operations of clients that reach all nodes that can serve */
};

static struct regional_service measure_regions(const struct cut_plan *plan, const struct watch *watch, sim_time from) {
    const struct history *history = load_history(plan->run->load);
    struct regional_service service = {0};
    for (uint32_t i = history->count; watch->clients.count > 0 && i > 0 && history->operations[i - 1].invoked >= from;
         i--) {
        const struct operation *it = &history->operations[i - 1];
        if (!cut_counts(plan, it) || it->completed == SIM_NEVER) {
            continue;
        }
        const uint32_t region = cluster_region_of(plan->run->cluster, plan->scenario->node_count + it->process);
        uint16_t *regions = measures_is_served(plan->run->measures, it) ? &service.served : &service.failed;
        for (uint32_t k = 0; k < watch->clients.count; k++) {
            *regions |= (uint16_t)((uint32_t)(watch->clients.regions[k].region == region) << k);
        }
        service.failed_in_reach += !measures_is_served(plan->run->measures, it) &&
                                   cut_clients_reach(plan, watch->shape, &watch->clients, region);
    }
    return service;
}

/* Nothing has succeeded within the limit. That is not the system's fault if only clients that are cut off have tried.
 */
static enum cut_outcome judge_silence(const struct cut_plan *plan, const struct watch *watch,
                                      struct cut_result *result) {
    const uint32_t system = (uint32_t)(plan->system - plan->scenario->systems);
    const struct regional_service service = measure_regions(plan, watch, watch->seen_until - plan->limit);
    const bool lacks_leader = plan->has_leader && cluster_leader(plan->run->cluster, system) == NODE_NONE;
    result->unserved = (uint16_t)(service.failed & ~service.served);
    if (result->unserved == 0 || lacks_leader || service.failed_in_reach >= PROGRESS_LEAST_ASKED) {
        return CUT_STOPS;
    }
    return CUT_UNSERVED;
}

/* The cluster has settled, or the cut is over. */
static enum cut_outcome judge_lasting(const struct cut_plan *plan, const struct watch *watch, bool may_serve,
                                      struct cut_result *result) {
    const sim_time latest = watch->seen_until - plan->limit;
    const struct regional_service service = measure_regions(plan, watch, latest > plan->cut_at ? latest : plan->cut_at);
    result->unserved = (uint16_t)(service.failed & ~service.served);
    if (result->unserved != 0) {
        return CUT_UNSERVED;
    }
    return may_serve ? CUT_SERVES : CUT_SLOWER;
}

/* CUT_OUTCOME_COUNT: it is not clear yet. Clients get the first half of a calm time to find a new leader. */
static enum cut_outcome judge_so_far(const struct cut_plan *plan, const struct watch *watch,
                                     struct cut_result *result) {
    const uint32_t *elections = &result->elections;
    const sim_time now = watch->seen_until, lasted = now - plan->cut_at, silence = now - watch->last_success;
    const sim_time unchanged = now - cut_last_change(plan, plan->run, plan->cut_at, &result->elections);
    if (!watch->has_hub && (silence >= plan->calm || watch->outage > plan->limit)) {
        return CUT_NO_QUORUM;
    }
    if (watch->outage > plan->limit) {
        return judge_silence(plan, watch, result);
    }
    const bool is_over = lasted + plan->calm / STEPS_A_CALM > plan->length;
    if (silence >= plan->calm / 2 && !is_over) {
        return CUT_OUTCOME_COUNT;
    }
    const bool may_serve = unchanged >= plan->calm && is_as_before(plan) &&
                           (*elections < STABILITY_ELECTIONS || unchanged >= 2 * plan->calm);
    if (may_serve && measure_regions(plan, watch, now - unchanged).served + 1u == 1u << watch->clients.count) {
        return CUT_SERVES;
    }
    if (unchanged >= plan->calm && unchanged >= plan->limit) {
        return judge_lasting(plan, watch, may_serve, result);
    }
    uint32_t late;
    cut_last_change(plan, plan->run, plan->cut_at + plan->limit, &late);
    if (late >= STABILITY_ELECTIONS || (is_over && *elections >= STABILITY_ELECTIONS)) {
        return CUT_FLAPS;
    }
    return is_over ? judge_lasting(plan, watch, may_serve, result) : CUT_OUTCOME_COUNT;
}

/* Stops just before a round time, at which the cut can heal before anything else happens, as it does in a scenario. */
static void watch_cut(const struct cut_plan *plan, const struct shape *shape, struct cut_result *result) {
    struct watch watch = {.shape = shape,
                          .clients = cut_clients_of(plan, shape),
                          .has_hub = cut_has_hub(plan, shape),
                          .seen_until = plan->cut_at,
                          .last_success = plan->cut_at};
    result->healed_at = plan->cut_at;
    do {
        result->healed_at += plan->calm / STEPS_A_CALM;
        run_until(plan->run, result->healed_at - 1);
        follow_successes(plan, &watch);
        result->outcome = judge_so_far(plan, &watch, result);
    } while (result->outcome == CUT_OUTCOME_COUNT && !world_is_stopped(plan->run->world));
    const node_id leader = cluster_leader(plan->run->cluster, (uint32_t)(plan->system - plan->scenario->systems));
    for (uint32_t i = 0; i < plan->space.nodes; i++) {
        if (plan->system->first_node + plan->members[i] == leader) {
            result->leader = (uint8_t)i;
        }
    }
}

/* Goes on until the healed cluster has served for about one timeout under one leader. */
static void heal(const struct cut_plan *plan, struct cut_result *result) {
    struct run *run = plan->run;
    const sim_time step = plan->calm / STEPS_A_CALM, settles = 3 * step;
    uint32_t elections;
    cluster_end_occurrence(run->cluster, cluster_occurrence_count(run->cluster) - 1, result->healed_at);
    for (result->ended_at = result->healed_at + settles;; result->ended_at += step) {
        const sim_time since = result->ended_at - settles;
        run_until(run, result->ended_at);
        if (result->ended_at >= result->healed_at + plan->limit ||
            (cut_last_change(plan, run, since, &elections) == since &&
             cut_measure(plan, run, result->ended_at - step - plan->steady.longest, SIM_NEVER).served > 0)) {
            return;
        }
    }
}

static void check_safety(struct run *run, struct cut_result *result) {
    evaluation_finish(run);
    const struct run_check *failure = run_first_failure(run);
    if (failure != NULL) {
        const struct check_detail detail = check_detail_with_names(run, failure);
        const int length =
            snprintf(result->broken, sizeof result->broken, "%s: %.*s", failure->label, detail.first_line, detail.text);
        if (length >= (int)sizeof result->broken) { /* half a value would be a wrong value */
            *strrchr(result->broken, strchr(result->broken, ';') != NULL ? ';' : ' ') = '\0';
        }
    }
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        result->is_open |= run->result->checks[i].result.verdict == VERDICT_INCONCLUSIVE &&
                           run->result->checks[i].result.looked_at > 0;
    }
}

/* The run is concluded. */
static sim_time find_stop(const struct cut_plan *plan) {
    struct choice_setting *setting = memory_new(1, sizeof *setting);
    struct run_cells *cells = memory_new(1, sizeof *cells);
    double longest_s = 0;
    choice_setting_add(setting, plan->run->scenario);
    cells_of_finished(plan->run, setting, cells, NULL);
    for (uint32_t i = 1; i < cells->period_count; i++) {
        longest_s =
            fmax(longest_s, cells->periods[i].outages[plan->has_writes ? ACCESS_WRITE : OUTAGE_OF_ALL].length_s);
    }
    free(cells);
    free(setting);
    return (sim_time)round(longest_s * 1e9);
}

static void note_course(const struct cut_plan *plan, struct cut_result *result) {
    const struct history *history = load_history(plan->run->load);
    const sim_time from = plan->saved_at, width = (result->ended_at - from) / CUT_SLOTS + 1;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *it = &history->operations[i];
        if (measures_is_served(plan->run->measures, it) && it->completed >= from && cut_counts(plan, it)) {
            result->served |= UINT64_C(1) << (it->completed - from) / width;
        }
    }
    for (uint32_t i = 0; i < measures_leadership_count(plan->run->measures); i++) {
        const struct leadership *it = measures_leadership(plan->run->measures, i);
        const uint32_t member = it->leader - plan->system->first_node;
        for (sim_time slot = 0; slot < CUT_SLOTS && member < plan->system->nodes; slot++) {
            if (it->from <= from + slot * width && from + slot * width < it->until) {
                result->leaders[slot] = (uint8_t)(member + 1);
            }
        }
    }
}

/* ---- A trial ---- */

struct link_ends {
    struct selector nodes[2 * SHAPE_MOST_LINKS];
    struct selector_group groups[2 * (SHAPE_MOST_LINKS + 2 * SHAPE_MOST_NODES)];
    struct selector regions[SHAPE_MOST_NODES], far_nodes[2 * SHAPE_MOST_NODES][SHAPE_MOST_NODES];
};

/* The run refers to it until the next trial. */
struct cut_branch {
    struct scenario scenario;
    struct fault_config faults[2];
    struct link_ends ends[2];
};

static void add_fault(const struct cut_plan *plan, const struct shape *shape, struct fault_config fault) {
    struct cut_branch *branch = plan->branch;
    struct link_ends *ends = &branch->ends[branch->scenario.fault_count];
    struct shape_link links[SHAPE_MOST_LINKS];
    fault.kind = FAULT_PARTITION;
    fault.form = PARTITION_LINKS;
    fault.groups = ends->groups;
    fault.group_count = 2 * shape_links(shape, links);
    for (uint32_t i = 0; i < fault.group_count; i++) {
        const struct shape_link *link = &links[i / 2];
        ends->nodes[i] = (struct selector){
            .kind = SELECT_NODE, .index = plan->system->first_node + plan->members[i % 2 == 0 ? link->from : link->to]};
        ends->groups[i] = (struct selector_group){&ends->nodes[i], 1};
        fault.both_ways |= (uint64_t)link->is_both << (i / 2);
    }
    branch->faults[branch->scenario.fault_count++] = fault;
}

static struct selector_group select_nodes(const struct cut_plan *plan, uint32_t positions, struct selector *room) {
    struct selector_group group = {room, 0};
    for (uint32_t position = 0; position < plan->space.nodes; position++) {
        if ((positions >> position & 1) != 0) {
            room[group.count++] =
                (struct selector){.kind = SELECT_NODE, .index = plan->system->first_node + plan->members[position]};
        }
    }
    return group;
}

/* Adds the links of clients to the fault that was added last. */
static void add_client_links(const struct cut_plan *plan, const struct shape *shape) {
    struct fault_config *fault = &plan->branch->faults[plan->branch->scenario.fault_count - 1];
    struct link_ends *ends = &plan->branch->ends[plan->branch->scenario.fault_count - 1];
    const struct cut_clients clients = cut_clients_of(plan, shape);
    for (size_t i = 0; i < clients.count; i++) {
        const struct cut_region *cut = &clients.regions[i];
        ends->regions[i] = (struct selector){.kind = SELECT_REGION, .index = cut->region};
        const struct selector_group region = {&ends->regions[i], 1};
        if (cut->to != 0) {
            ends->groups[fault->group_count++] = region;
            ends->groups[fault->group_count++] = select_nodes(plan, cut->to, ends->far_nodes[2 * i]);
        }
        if (cut->from != 0) {
            ends->groups[fault->group_count++] = select_nodes(plan, cut->from, ends->far_nodes[2 * i + 1]);
            ends->groups[fault->group_count++] = region;
        }
    }
}

static void rewind_run(struct cut_plan *plan) {
    if (plan->run != NULL) {
        run_restore(plan->run, plan->start);
        return;
    }
    plan->branch = memory_new(1, sizeof *plan->branch);
    plan->run =
        evaluation_begin(plan->scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    run_until(plan->run, plan->saved_at);
    if (!scenario_has_programs(plan->scenario)) {
        plan->start = run_save(plan->run, NULL);
    }
}

void cut_plan_rest(struct cut_plan *plan) {
    snapshot_free(plan->start);
    run_free(plan->run);
    free(plan->branch);
    plan->start = NULL;
    plan->run = NULL;
    plan->branch = NULL;
}

static void branch_off(const struct cut_plan *plan, const struct shape *shape, struct cut_variant variant) {
    struct scenario *scenario = &plan->branch->scenario;
    *scenario = *plan->scenario;
    scenario->faults = plan->branch->faults;
    if (variant.seed != scenario->seed) {
        scenario->chance = (struct chance_config){plan->saved_at, variant.seed};
    }
    if (variant.behind != CUT_NOBODY) {
        const struct shape alone = shape_isolating(plan->space.nodes, variant.behind);
        add_fault(plan, &alone,
                  (struct fault_config){.name = "lag", .at = plan->lag_at, .length = plan->cut_at - plan->lag_at});
    }
    add_fault(plan, shape, (struct fault_config){.name = "cut", .at = plan->cut_at, .length = SIM_NEVER});
    add_client_links(plan, shape);
    struct text error = {0};
    run_change(plan->run, scenario, &error);
    assert(error.length == 0);
}

static struct cut_result follow_branch(const struct cut_plan *plan, const struct shape *shape,
                                       struct cut_variant variant) {
    struct cut_result result = {.variant = variant, .cut_at = plan->cut_at, .leader = CUT_NOBODY};
    branch_off(plan, shape, variant);
    watch_cut(plan, shape, &result);
    if (world_is_stopped(plan->run->world)) {
        result.outcome = CUT_STOPS;
        snprintf(result.broken, sizeof result.broken, "the run could not go on");
    } else {
        heal(plan, &result);
        note_course(plan, &result);
    }
    check_safety(plan->run, &result);
    result.outage = find_stop(plan);
    return result;
}

struct cut_result cut_try(struct cut_plan *plan, const struct shape *shape, struct cut_variant variant) {
    rewind_run(plan);
    struct cut_plan delayed = *plan;
    delayed.lag_at += cut_delay(plan, variant.seed);
    delayed.cut_at += cut_delay(plan, variant.seed);
    const struct cut_result result = follow_branch(&delayed, shape, variant);
    if (plan->start == NULL) {
        cut_plan_rest(plan);
    }
    return result;
}
