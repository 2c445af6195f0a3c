/* Limits on staleness that hold only because the metrics are lower bounds (sim/measure/data/stale_ceiling.h), or
 * because the run is too regular. A model's claims count where the history cannot decide: linearizability, or a bound
 * on staleness within the limit. */
#include "sim/judge/rules/rules.h"

#include "sim/analysis/weak_reads.h"
#include "sim/check/trait_values.h"
#include "sim/measure/data/stale_ceiling.h"
#include "sim/measure/evidence.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/model_traits.h"

#include <string.h>

/* ---- Writes that overlap ---- */

/* 0: none. A single leader's bounded reads make no claim that a check judges, but they have a bound too. */
static sim_time own_bound(const struct scenario *scenario, uint32_t index) {
    const struct system_config *system = &scenario->systems[index];
    const struct parameter *parameter = traits_parameter(system->model, "staleness_bound");
    if (parameter != NULL && parameter->type == PARAM_DURATION &&
        traits_apply(&(struct traits){.model = system->model, .params = system->params}, "reads=bounded")) {
        sim_time bound;
        memcpy(&bound, (const char *)system->params + parameter->offset, sizeof bound);
        return bound;
    }
    return claimed_by(scenario, index, "bounded-staleness") ? trait_staleness_bound(scenario->systems, system) : 0;
}

static bool claims_age(const struct scenario *scenario, uint32_t system, double limit_s) {
    const sim_time bound = own_bound(scenario, system);
    return bound > 0 && (double)bound / 1e9 <= limit_s;
}

static bool all_claim_age(const struct scenario *scenario, double limit_s) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        if (!claims_age(scenario, scenario->workloads[i].target, limit_s)) {
            return false;
        }
    }
    return true;
}

struct run_expectation staleness_bound_limit(const struct run *run, struct run_expectation row) {
    const struct expectation *limit = row.expectation;
    struct window own;
    struct interval interval;
    double most;
    if (row.verdict != VERDICT_HOLDS || !limit->has_high ||
        !stale_ceiling_of_metric(run->measures, limit->subject, run_expectation_window(run, limit, &own, &interval),
                                 &most) ||
        most <= limit->high || claimed_holds(run->scenario, "linearizable")) {
        return row;
    }
    const enum unit unit = metric_unit(limit->subject);
    if (unit == UNIT_SECONDS && all_claim_age(run->scenario, limit->high)) {
        return row;
    }
    return row_inconclusive(row, (struct reason){REASON_STALENESS_UNKNOWN, .figures = {most}, .unit = unit});
}

void staleness_bound_check(const struct run *run, const struct check_question *question, struct run_check *row) {
    const struct scenario *scenario = run->scenario;
    if (question->within == 0 || row->result.verdict != VERDICT_HOLDS || claimed_holds(scenario, "linearizable") ||
        claims_age(scenario, scenario->workloads[question->workload].target, (double)question->within / 1e9)) {
        return;
    }
    const struct window always = {.intervals = &(struct interval){0, SIM_NEVER}, .count = 1};
    const struct stale_ceiling ceiling =
        stale_ceiling_find(run->measures, &always, question->workload, FILTER_ANY, STALE_CEILING_OLDEST);
    if (stale_ceiling_is_far(ceiling.least_share, ceiling.most_share) && ceiling.most_age > question->within) {
        row->result.verdict = VERDICT_INCONCLUSIVE;
        row->reason =
            (struct reason){REASON_MAY_BE_OUTDATED, .figures = {(double)ceiling.most_age / 1e9}, .unit = UNIT_SECONDS};
    }
}

/* ---- Runs that are too regular ---- */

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

void staleness_demand_chance(const struct run *run, const struct check_question *question, struct run_check *row) {
    const bool has_passed = row->result.verdict == VERDICT_HOLDS && verdict_chances(&row->result) > 0;
    if (has_passed && weak_reads_reach(run, question->system) && has_constant_delays(run->scenario) &&
        !has_effective_fault(run)) {
        row->result.verdict = VERDICT_INCONCLUSIVE;
        row->reason.code = REASON_WEAK_READS;
    }
}
