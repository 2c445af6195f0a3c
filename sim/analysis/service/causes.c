#include "sim/analysis/service/causes.h"

#include "sim/analysis/faults.h"
#include "sim/analysis/requests.h"
#include "sim/analysis/service/received.h"
#include "sim/base/memory.h"
#include "sim/check/progress/majority.h"
#include "sim/run/additions.h"
#include "sim/run/checks/claimed.h"
#include "sim/scenario/model_traits.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { TIMEOUTS_A_FAILOVER = 3 }; /* one to notice the loss, one for a split vote, and one for the clients */

/* The occurrences of one period's faults. */
struct strikes {
    const struct run *run;
    const struct fault_occurrence **items;
    uint32_t count;
};

static bool is_hit(const struct strikes *strikes, node_id node, struct interval time) {
    for (uint32_t i = 0; i < strikes->count; i++) {
        const struct fault_occurrence *it = strikes->items[i];
        if (it->start <= time.until && it->end >= time.from && fault_hits_node(it, node)) {
            return true;
        }
    }
    return false;
}

/* ---- Lost data ---- */

/* A balancer, a router or a cache accepts writes too, but passes them on. */
static bool is_store(const struct system_config *system) {
    return (system->model->operations & 1u << OP_WRITE) != 0 && !model_passes_on(system->model);
}

/* Whether it takes data that its targets may have acknowledged. A crash usually drops only what they have not. */
static bool destroys(const struct run *run, const struct fault_occurrence *it, uint32_t system, bool is_in_memory,
                     bool *destroys_all) {
    const enum fault_kind kind = run->scenario->faults[it->fault].kind;
    const bool is_crash = kind == FAULT_CRASH || kind == FAULT_TORN_WRITE;
    *destroys_all = kind == FAULT_LOSE_DISK || kind == FAULT_REPLACE || (is_crash && is_in_memory);
    if (*destroys_all) {
        return true;
    }
    return is_crash && it->disk_writes > 0 && claimed_loses_power(run->scenario, &run->scenario->systems[system]);
}

/* 0: a write waits for a majority or more. A consistency level replaces the parameter "w". */
static int64_t count_awaited_copies(const struct system_config *system) {
    const struct traits traits = {.model = system->model, .params = system->params};
    if (traits_apply(&traits, "write_level=one")) {
        return 1;
    }
    return traits_apply(&traits, "write_level=quorum|local_quorum|each_quorum|all") ? 0 : traits_write_count(system);
}

/* The least time in which an empty node can get its share of "existing_keys", even if its model does not copy them. */
static double least_refill_s(const struct scenario *scenario, const struct system_config *system) {
    const int64_t copies = traits_integer(system, "n");
    const double share = system->existing_share * (copies > 0 ? fmin(1, (double)copies / system->nodes) : 1);
    const double port =
        system->port_bits_per_second > 0 ? system->port_bits_per_second : scenario->network.base.bits_per_second;
    double bits = 0;
    for (uint32_t i = 0; i < system->existing_count; i++) {
        bits += 8 * share * (double)system->existing[i].count * system->existing[i].value_bytes;
    }
    return fmax(port > 0 ? bits / port : 0, system->disk_bits_per_second > 0 ? bits / system->disk_bits_per_second : 0);
}

/* Only those nodes count that are still down when `last` strikes, or cannot have their data again by then. */
static void add_loss_at(const struct strikes *strikes, const struct fault_occurrence *last, uint32_t index,
                        bool is_in_memory, struct period_causes *causes) {
    const struct system_config *system = &strikes->run->scenario->systems[index];
    const double refill_s = least_refill_s(strikes->run->scenario, system);
    uint32_t harmed = 0, emptied = 0;
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        bool is_harmed = false, is_empty = false;
        for (uint32_t i = 0; i < cluster_occurrence_count(strikes->run->cluster); i++) {
            const struct fault_occurrence *it = cluster_occurrence(strikes->run->cluster, i);
            const bool overlaps = it->start == last->start || it->end > last->start;
            const bool is_recent = (double)(last->start - it->start) / SIM_SECOND < refill_s;
            bool destroys_all;
            if (it->start > last->start || !(overlaps || is_recent) || !fault_hits_node(it, node)) {
                continue;
            }
            if (destroys(strikes->run, it, index, is_in_memory, &destroys_all) && (overlaps || destroys_all)) {
                is_harmed = true;
                is_empty = is_empty || destroys_all;
            }
        }
        harmed += is_harmed;
        emptied += is_empty;
    }
    const int64_t majority = (int64_t)majority_rule(system).voters / 2 + 1, w = count_awaited_copies(system);
    causes->loses_all_copies = causes->loses_all_copies || emptied >= system->nodes - system->client_nodes;
    causes->loses_a_quorum = causes->loses_a_quorum || harmed >= (w > 0 && w < majority ? w : majority);
}

static void add_loss(const struct strikes *strikes, uint32_t system, struct period_causes *causes) {
    FOR_ADDITIONS(it, evidence_additions, is_cache) {
        if ((*it)->is_cache(strikes->run, system)) {
            return;
        }
    }
    const bool is_in_memory = received_stays_in_memory(strikes->run, system);
    for (uint32_t i = 0; i < strikes->count; i++) {
        bool destroys_all;
        if (destroys(strikes->run, strikes->items[i], system, is_in_memory, &destroys_all)) {
            add_loss_at(strikes, strikes->items[i], system, is_in_memory, causes);
        }
    }
}

/* A helper that the model can do without, such as a feed's cache, has no data of the clients. */
static bool may_hold_data(const struct system_config *system, uint32_t use) {
    if (system->uses[use].system == UINT32_MAX || system->model->uses == NULL) {
        return false;
    }
    const struct model_use *row = model_use_at(system->model, use);
    return row->is_passed_on || !row->is_optional || text_is_same(row->name, "*");
}

/* Any system but a store keeps its data in the systems that it uses. `is_seen` has a flag for each system. */
static void add_losses(const struct strikes *strikes, uint32_t index, bool *is_seen, struct period_causes *causes) {
    const struct system_config *system = &strikes->run->scenario->systems[index];
    if (is_seen[index]) {
        return;
    }
    is_seen[index] = true;
    if (is_store(system)) {
        add_loss(strikes, index, causes);
        return;
    }
    for (uint32_t i = 0; i < system->use_count; i++) {
        if (may_hold_data(system, i)) {
            add_losses(strikes, system->uses[i].system, is_seen, causes);
        }
    }
}

/* No client calls a service that only consumes messages, but the stores behind it count too. */
static void add_all_losses(const struct strikes *strikes, struct period_causes *causes) {
    const struct scenario *scenario = strikes->run->scenario;
    bool *is_seen = memory_new(scenario->system_count, sizeof *is_seen);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        add_losses(strikes, scenario->workloads[i].target, is_seen, causes);
    }
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        if (!is_store(&scenario->systems[i])) {
            add_losses(strikes, i, is_seen, causes);
        }
    }
    free(is_seen);
}

/* ---- Failovers ---- */

static bool is_short_failover(const struct strikes *strikes, const struct system_config *system) {
    const struct quorum_rule rule = majority_rule(system);
    size_t spared = 0;
    bool is_short = false;
    if (!system_is_led(system)) {
        return false;
    }
    const sim_time timeout = rule.timeout > 0 ? rule.timeout : traits_integer(system, "election_timeout");
    for (uint32_t i = 0; i < strikes->count; i++) {
        const struct fault_occurrence *it = strikes->items[i];
        if (fault_does(strikes->run, it, HARM_DOWN | HARM_PAUSE | HARM_PARTITION) &&
            fault_hits_leader(strikes->run, it)) {
            if (it->end >= strikes->run->ended || (it->end - it->start) / TIMEOUTS_A_FAILOVER > timeout) {
                return false;
            }
            is_short = true;
        }
    }
    for (uint32_t i = 0; i < rule.voters; i++) {
        spared += !is_hit(strikes, system->first_node + i, (struct interval){0, SIM_NEVER});
    }
    return is_short && spared >= rule.size;
}

/* ---- Detours ---- */

static bool is_nearest_hit(const struct strikes *strikes, const struct system_config *system, node_id client,
                           struct interval time) {
    double nearest_hit = (double)INFINITY, nearest = (double)INFINITY;
    for (node_id node = system->first_node; node < system->first_node + system->nodes; node++) {
        const double latency = cluster_mean_latency(strikes->run->cluster, client, node);
        nearest = fmin(nearest, latency);
        if (is_hit(strikes, node, time)) {
            nearest_hit = fmin(nearest_hit, latency);
        }
    }
    return nearest_hit <= nearest;
}

static uint32_t find_detours(const struct strikes *strikes, const struct choice_setting *setting,
                             struct interval time) {
    const struct run *run = strikes->run;
    const struct workload_config *workload = &run->scenario->workloads[0];
    const struct history *history = load_history(run->load);
    uint32_t slow[CHOICE_MOST_REGIONS] = {0}, moved[CHOICE_MOST_REGIONS] = {0}, detours = 0;
    if (workload->policy.route != ROUTE_NEAREST) {
        return 0;
    }
    for (const struct operation *it = history->operations; it < history->operations + history->count; it++) {
        if (it->workload != 0 || it->outcome != OUTCOME_OK || it->invoked < time.from || it->completed > time.until ||
            it->completed - it->invoked <= workload->policy.retries.timeout) {
            continue;
        }
        const node_id client = run->scenario->node_count + it->process;
        const uint32_t column = choice_region_index(setting, run->scenario, cluster_region_of(run->cluster, client));
        if (column < setting->region_count) {
            const struct interval flight = {it->invoked, it->completed};
            slow[column]++;
            moved[column] += !is_hit(strikes, it->served_by, flight) &&
                             is_nearest_hit(strikes, &run->scenario->systems[workload->target], client, flight);
        }
    }
    for (uint32_t column = 0; column < setting->region_count; column++) {
        if (2 * moved[column] > slow[column]) {
            detours |= 1u << column | 1u << choice_foreign_column(setting, column);
        }
    }
    return detours;
}

/* ---- The whole ---- */

struct period_causes causes_find(const struct run *run, const struct choice_setting *setting,
                                 const struct fault_periods *periods, uint32_t index, struct interval time) {
    const struct scenario *scenario = run->scenario;
    const uint32_t count = cluster_occurrence_count(run->cluster);
    struct period_causes causes = {0};
    if (scenario->workload_count == 0) {
        return causes;
    }
    struct strikes strikes = {.run = run, .items = (const struct fault_occurrence **)memory_new(count, sizeof(void *))};
    for (uint32_t i = 0; i < count; i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        if (it->start < run->ended && periods_index(scenario, periods, &scenario->faults[it->fault]) == index) {
            strikes.items[strikes.count++] = it;
        }
    }
    if (setting->nouns[ACCESS_WRITE].text[0] != '\0') {
        add_all_losses(&strikes, &causes);
    }
    causes.is_short_failover = is_short_failover(&strikes, &scenario->systems[scenario->workloads[0].target]);
    causes.detours = run_is_streaming(run) ? 0 : find_detours(&strikes, setting, time);
    free((void *)strikes.items);
    return causes;
}

void causes_pool(struct period_causes *pooled, const struct period_causes *one) {
    pooled->loses_all_copies = pooled->loses_all_copies || one->loses_all_copies;
    pooled->loses_a_quorum = pooled->loses_a_quorum || one->loses_a_quorum;
    pooled->is_short_failover = pooled->is_short_failover || one->is_short_failover;
    pooled->detours |= one->detours;
}
