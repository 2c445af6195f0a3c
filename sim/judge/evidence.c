#include "sim/judge/evidence.h"

#include "sim/analysis/analysis.h"
#include "sim/analysis/product_gaps.h"
#include "sim/analysis/weak_reads.h"
#include "sim/judge/measurement.h"
#include "sim/machine/outside.h"
#include "sim/measure/data/stale_ceiling.h"
#include "sim/measure/evidence.h"
#include "sim/measure/metric_name.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/product/product.h"

/* ---- Checks of reads ---- */

static bool is_steady_path(const struct path_config *path) {
    return dist_is_constant(&path->latency) && path->loss == 0;
}

static bool is_steady_network(const struct network_config *network) {
    bool is_steady = is_steady_path(&network->base);
    if (network->region_count > 0 && !dist_is_constant(&network->region_jitter)) {
        return false;
    }
    for (uint32_t i = 0; i < network->link_count; i++) {
        is_steady = is_steady && is_steady_path(&network->links[i].path);
    }
    for (uint32_t i = 0; i < network->message_count; i++) {
        is_steady = is_steady && is_steady_path(&network->messages[i].path);
    }
    return is_steady;
}

static bool is_steady_system(const struct system_config *system) {
    const struct dist *const times[] = {&system->disk_sync,       &system->disk_read,     &system->service,
                                        &system->request_service, &system->reply_service, &system->timer_service,
                                        &system->key_service};
    bool is_steady = true;
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        is_steady = is_steady && dist_is_constant(times[i]);
    }
    for (size_t i = 0; system->type_services != NULL && system->model->messages[i].name != NULL; i++) {
        is_steady = is_steady && dist_is_constant(&system->type_services[i]);
    }
    return is_steady;
}

static bool has_constant_delays(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (!is_steady_system(&scenario->systems[i])) {
            return false;
        }
    }
    return is_steady_network(&scenario->network);
}

static bool has_effective_fault(const struct run *run) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (fault_touched_total(&run->scenario->faults[it->fault], it) > 0) {
            return true;
        }
    }
    return false;
}

/* The design allows stale reads, and the run is too regular to show any. */
static bool hides_stale_reads(const struct run *run, const struct check_question *question) {
    return weak_reads_reach(run, question->system) && has_constant_delays(run->scenario) && !has_effective_fault(run);
}

/* How outdated a read may have been, where writes overlap; 0: the history or a claim shows that it is within the limit.
 */
static sim_time find_possible_age(const struct run *run, const struct check_question *question) {
    const struct scenario *scenario = run->scenario;
    if (question->within == 0 || claimed_holds(scenario, "linearizable") ||
        measurement_claimed_staleness(scenario, scenario->workloads[question->workload].target) <= question->within) {
        return 0;
    }
    const struct window always = {.intervals = &(struct interval){0, SIM_NEVER}, .count = 1};
    const struct stale_ceiling ceiling =
        stale_ceiling_find(run->measures, &always, question->workload, FILTER_ANY, STALE_CEILING_OLDEST);
    return stale_ceiling_is_far(ceiling.least_share, ceiling.most_share) && ceiling.most_age > question->within
               ? ceiling.most_age
               : 0;
}

void evidence_weigh_check(const struct run *run, const struct check_question *question, struct run_check *row) {
    if (row->result.verdict != VERDICT_HOLDS || verdict_chances(&row->result) == 0) {
        return;
    }
    const sim_time age = text_is_same(row->name, "bounded-staleness") ? find_possible_age(run, question) : 0;
    if (age > 0) {
        row->reason = (struct reason){REASON_MAY_BE_OUTDATED, .figures = {(double)age / 1e9}, .unit = UNIT_SECONDS};
    } else if (text_is_same(row->name, "linearizable") && hides_stale_reads(run, question)) {
        row->reason.code = REASON_WEAK_READS;
    } else if (evidence_has_dropped_setting(run) && claimed_is_to_clients(row->name)) {
        row->reason = (struct reason){REASON_SETTING_DROPPED, .names = {run->scenario->dropped}};
    }
    row->result.verdict = row->reason.code == REASON_NONE ? VERDICT_HOLDS : VERDICT_INCONCLUSIVE;
}

/* ---- Expectations ---- */

/* One run says little of a check that nothing in the design enforces, so as a requirement it cannot hold. */
static bool is_unclaimed_requirement(const struct scenario *scenario, const struct expectation *goal) {
    const struct scenario calm = scenario_without_faults(scenario);
    return scenario->is_case && scenario->design == nullptr && claimed_is_to_clients(goal->subject) &&
           !claimed_is_unknown(scenario) && !claimed_or_implied(&calm, goal->subject);
}

/* For a check that should hold. */
static struct reason find_lack(const struct run *run, const struct run_expectation *row) {
    const struct expectation *goal = row->expectation;
    for (const struct open_gap *gap = result_open_gaps(run); gap->harm != nullptr && !goal->is_effect; gap++) {
        const enum verdict doubted = gap->harm->is_benefit ? VERDICT_VIOLATED : VERDICT_HOLDS;
        if (row->verdict == doubted && gaps_can_turn_check(run, *gap, goal->subject)) {
            return (struct reason){REASON_GAP, .names = {gap->harm->gap.text}};
        }
    }
    const bool is_luck = row->verdict == VERDICT_HOLDS && is_unclaimed_requirement(run->scenario, goal);
    return (struct reason){.code = is_luck ? REASON_NOT_GUARANTEED : REASON_NONE};
}

static bool lacks_server_price(const struct scenario *scenario) {
    bool lacks = false;
    for (uint32_t i = 0; i < scenario->system_count && scenario->tariffs != nullptr; i++) {
        lacks |= scenario->tariffs[i].lacks_server_price;
    }
    return lacks;
}

bool evidence_outgrows_group(const struct run *run) {
    if (!run->scenario->is_case || run->analysis == nullptr) {
        return false;
    }
    const struct utilisation *used = &run->analysis->utilisation;
    bool does = false;
    for (const struct resource *it = used->resources; it < used->resources + used->count && it->share >= FULL_SHARE;
         it++) {
        if (it->kind == RESOURCE_LOG && gaps_lacks_groups(run, it->system)) {
            does = true;
        } else if (it->kind != RESOURCE_SYNCS) {
            return false;
        }
    }
    return does;
}

struct run_expectation evidence_weigh_expectation(const struct run *run, struct run_expectation row) {
    if (run->scenario->loses_too_much && row.verdict == VERDICT_VIOLATED) {
        return row_inconclusive((struct run_expectation){.expectation = row.expectation},
                                (struct reason){.code = REASON_LOSES_TOO_MUCH});
    }
    const bool is_metric = row.expectation->kind == EXPECT_METRIC;
    if (is_metric && row.verdict == VERDICT_HOLDS && text_is_same(row.expectation->subject, METRIC_MONTHLY_COST) &&
        lacks_server_price(run->scenario)) {
        return row_inconclusive((struct run_expectation){.expectation = row.expectation},
                                (struct reason){.code = REASON_NO_PRICE_OF_SERVERS});
    }
    if (is_metric && row.verdict == VERDICT_VIOLATED && !metric_is_cost(row.expectation->subject) &&
        evidence_outgrows_group(run)) {
        return row_inconclusive((struct run_expectation){.expectation = row.expectation},
                                (struct reason){REASON_GAP, .names = {PRODUCT_GAP_OF_GROUPS}});
    }
    const bool wants_check = row.expectation->kind == EXPECT_CHECK && !row.expectation->is_violated;
    if (wants_check) {
        const struct reason lack = find_lack(run, &row);
        return lack.code != REASON_NONE ? row_inconclusive(row, lack) : row;
    }
    if (evidence_has_dropped_setting(run) &&
        (row.expectation->kind == EXPECT_METRIC || row.expectation->kind == EXPECT_PACELC)) {
        return row_inconclusive(row, (struct reason){REASON_SETTING_DROPPED, .names = {run->scenario->dropped}});
    }
    /* The rest of a stopped run could have undone any miss, except that of a check that should hold. */
    return run->was_stopped && row.verdict == VERDICT_VIOLATED ? row_inconclusive(row, row.reason) : row;
}

/* ---- The run ---- */

/* A search draws its own settings, and asks only what breaks. */
bool evidence_has_dropped_setting(const struct run *run) {
    return run->scenario->dropped != nullptr && !run_skips_claims(run);
}

/* A server that stays down takes no wrong step. */
static bool outlives_product(struct run *run) {
    bool is_outlived = false;
    for (const struct open_gap *gap = result_open_gaps(run); gap->harm != nullptr; gap++) {
        const sim_time from = gap->harm->stays_down && gap->harm->is_benefit ? gaps_first_outage(run, *gap) : SIM_NEVER;
        is_outlived |= from != SIM_NEVER;
        for (uint32_t i = 0; i < run->result->check_count && from != SIM_NEVER; i++) {
            struct run_check *row = &run->result->checks[i];
            if (row->result.verdict == VERDICT_VIOLATED && row->result.at >= from && !row->violation_expected &&
                text_has_word(gap->harm->turns, row->name)) {
                row->result.verdict = VERDICT_INCONCLUSIVE;
                row->reason = (struct reason){REASON_PRODUCT_IS_SAFER, .names = {gap->harm->gap.text}};
            }
        }
    }
    return is_outlived;
}

static struct reason find_overloaded_server(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    for (const struct server_config *it = scenario->servers; it < scenario->servers + scenario->server_count; it++) {
        double share = 0;
        for (uint32_t i = 0; i < it->node_count && it->node_count > 1; i++) {
            share += cluster_queue(run->cluster, it->nodes[i]).utilisation;
        }
        if (share > 1) {
            return (struct reason){REASON_SERVER_OVERLOADED, .figures = {share},
                                   .names = {cluster_name(run->cluster, it->nodes[0])}};
        }
    }
    return (struct reason){};
}

struct reason evidence_weigh_run(struct run *run) {
    if (outlives_product(run)) {
        return (struct reason){.code = REASON_OUTLIVES_PRODUCT};
    }
    if (evidence_has_dropped_setting(run)) {
        return (struct reason){REASON_SETTING_DROPPED, .names = {run->scenario->dropped}};
    }
    return outside_has_given_up(run->cluster) ? (struct reason){.code = REASON_STOPPED} : find_overloaded_server(run);
}
