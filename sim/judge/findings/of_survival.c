/* A run that contradicts what its design is calculated to survive. Only a plain loss of nodes counts, and only one that
 * lasts much longer than a failover. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/survival/survival.h"
#include "sim/check/progress/majority.h"

#include <math.h>

enum { FAILOVERS_IN_LOSS = 4, LEAST_REQUESTS = 10 };

#define UNKNOWN_FAILOVER (30 * SIM_SECOND) /* of a model that states none; Patroni's is that long */
#define HARDLY_ANY 0.01

static sim_time longest_failover(const struct scenario *scenario) {
    sim_time longest = 0;
    for (const struct system_config *it = scenario->systems; it < scenario->systems + scenario->system_count; it++) {
        const sim_time stated = majority_rule(it).timeout, own = stated > 0 ? stated : UNKNOWN_FAILOVER;
        longest = own > longest ? own : longest;
    }
    return longest;
}

/* The period's only fault, if that takes nodes down in a system that is normal until then; otherwise NULL. */
static const struct fault_occurrence *find_loss(const struct run *run, uint32_t period) {
    const struct interval time = run->analysis->cells.periods[period].time;
    const struct fault_occurrence *loss = NULL;
    for (uint32_t i = 1; i < period; i++) {
        if (!isfinite(run->analysis->cells.periods[i].recovery_s)) {
            return NULL;
        }
    }
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const enum fault_kind kind = run->scenario->faults[it->fault].kind;
        if (it->start >= time.until ||
            (it->end <= time.from && !fault_harms(kind, HARM_DISK) && kind != FAULT_REPLACE)) {
            continue;
        }
        if (loss != NULL || kind != FAULT_CRASH || it->end < time.until) {
            return NULL;
        }
        loss = it;
    }
    const double least_s = fmax(OUTAGE_S, FAILOVERS_IN_LOSS * (double)longest_failover(run->scenario) / 1e9);
    return (double)(time.until - time.from) / 1e9 >= least_s ? loss : NULL;
}

static uint32_t place_of(const struct run *run, node_id node) {
    return cluster_region_of(run->cluster, node);
}

static bool is_said_to_be_survived(const struct run *run, const struct fault_occurrence *loss,
                                   const struct survival_limit *limit) {
    bool is_hit[MOST_REGIONS] = {false};
    uint32_t regions = 0;
    if (loss->target_count <= limit->nodes) {
        return true;
    }
    for (uint32_t i = 0; i < loss->target_count; i++) {
        if (place_of(run, loss->targets[i]) == CONFIG_NO_REGION) {
            return false;
        }
        const uint32_t region = network_region_of(&run->scenario->network, place_of(run, loss->targets[i]));
        regions += !is_hit[region];
        is_hit[region] = true;
    }
    return regions <= limit->regions;
}

/* Whether the loss takes all nodes of a place that is said to be fatal. */
static bool is_said_to_be_fatal(const struct run *run, const struct fault_occurrence *loss,
                                const struct survival_limit *limit) {
    const struct network_config *network = &run->scenario->network;
    for (uint32_t place = 0; place < network->region_count; place++) {
        bool is_lost = limit->is_fatal[place];
        for (node_id node = 0; node < run->scenario->node_count && is_lost; node++) {
            is_lost = !network_is_within(network, place_of(run, node), place) || fault_hits_node(loss, node);
        }
        if (is_lost) {
            return true;
        }
    }
    return false;
}

enum contradiction { AGREES, IS_NOT_SERVED, IS_SERVED };

/* AGREES also if the period does not tell. */
static enum contradiction find_contradiction(const struct run *run, const struct fault_occurrence *loss,
                                             const struct survival_limit *limit, uint32_t period, enum access access) {
    const struct cell cell = cells_sum(&run->analysis->cells.periods[period], UINT32_MAX, (int)access);
    const struct cell normal = cells_sum(&run->analysis->cells.periods[NORMAL_PERIOD], UINT32_MAX, (int)access);
    if (!limit->is_known || cell.settled_asked < LEAST_REQUESTS || cell_failed_share(&normal) > MANY_FAILURES) {
        return AGREES;
    }
    if (cell.settled_failed >= (1 - HARDLY_ANY) * cell.settled_asked && is_said_to_be_survived(run, loss, limit)) {
        return IS_NOT_SERVED;
    }
    const bool is_spread = run->scenario->systems[run->scenario->workloads[0].target].model->is_spread;
    if (cell.settled_failed <= HARDLY_ANY * cell.settled_asked && !is_spread && is_said_to_be_fatal(run, loss, limit)) {
        return IS_SERVED;
    }
    return AGREES;
}

void detect_survival(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    const struct fault_periods periods = periods_find(scenario);
    for (uint32_t period = 1; period <= periods.count && scenario->workload_count > 0; period++) {
        const struct fault_occurrence *loss =
            run->analysis->cells.periods[period].has_happened ? find_loss(run, period) : NULL;
        if (loss == NULL) {
            continue;
        }
        const struct survival survival = survival_of(scenario);
        for (int access = ACCESS_COUNT; access-- > 0;) {
            const enum contradiction seen =
                find_contradiction(run, loss, &survival.of[access], period, (enum access)access);
            if (seen != AGREES) {
                finding_add(run,
                            (struct finding){FINDING_SURVIVAL_DIFFERS, seen == IS_SERVED ? FOUND_SURVIVES : FOUND_PLAIN,
                                             .index = period - 1, .requests = access});
                return;
            }
        }
    }
}
