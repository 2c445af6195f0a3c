/* Findings about the scenario itself: settings that are easy to overlook, and faults that prove nothing. */
#include "sim/judge/findings/detectors.h"

#include "sim/analysis/faults.h"
#include "sim/analysis/requests.h"
#include "sim/analysis/service/periods.h"
#include "sim/analysis/time_series.h"
#include "sim/base/memory.h"
#include "sim/caller/route.h"
#include "sim/machine/disk/copy.h"
#include "sim/measure/metric_name.h"
#include "sim/scenario/places/regions.h"

#include <stdlib.h>

/* ---- Clients ---- */

static void add_start(const struct run *run) {
    if (cells_total(&run->analysis->cells.periods[NORMAL_PERIOD]).failed > 0 &&
        run->analysis->cells.without_faults.share == 0) {
        finding_add(run, (struct finding){.kind = FINDING_START_UP, .time = time_series_started(run)});
    }
}

/* ---- Faults ---- */

/* Of several occurrences, the one that comes last in this list counts. */
enum fault_fate { FATE_NOT_BEGUN, FATE_IDLE, FATE_AFTER_LOAD, FATE_LATE, FATE_AVOIDED, FATE_TOUCHED, FATE_UNFINISHED };

/* Whether a target still gets its data at the end of the run. */
static bool is_copied_to(const struct run *run, const struct fault_occurrence *occurrence) {
    uint32_t count = 0;
    const struct copy_record *copies = cluster_copies(run->cluster, &count);
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t k = 0; k < occurrence->target_count; k++) {
            if (copies[i].to == occurrence->targets[k] && copies[i].ended == SIM_NEVER) {
                return true;
            }
        }
    }
    return false;
}

static bool names_only_places(const struct fault_config *fault) {
    const struct selector_group *group = fault->group_count > 0 ? &fault->groups[0] : &fault->targets;
    for (uint32_t i = 0; i < group->count; i++) {
        if (group->members[i].kind != SELECT_REGION) {
            return false;
        }
    }
    return group->count > 0;
}

/* To have no node in a place that fails is a merit of one design among others. */
static bool misses_design(const struct run *run, const struct fault_occurrence *occurrence) {
    const struct scenario *scenario = run->scenario;
    const bool has_rivals = run_is_compared(run) || scenario->designs.count > 0 || scenario->goals_from != NULL;
    return has_rivals && occurrence->target_count == 0 && names_only_places(&scenario->faults[occurrence->fault]);
}

/* A scenario may choose its leader in this way, and the seed may have chosen the same one. */
static bool hands_over_to_leader(const struct run *run, const struct fault_occurrence *occurrence) {
    const bool hands_over = run->scenario->faults[occurrence->fault].kind == FAULT_TRANSFER_LEADER;
    for (uint32_t i = 0; hands_over && i < occurrence->target_count; i++) {
        const node_id node = occurrence->targets[i];
        if (leader_at(run, cluster_system_of(run->cluster, node), occurrence->start) == node) {
            return true;
        }
    }
    return false;
}

/* Nodes that need no messages from each other have still been tested by a partition. */
static bool cuts_nodes_apart(const struct run *run, const struct fault_occurrence *occurrence) {
    for (node_id node = 0; occurrence->cuts != NULL && node < run->scenario->node_count; node++) {
        if (occurrence->cuts[node] != 0) {
            return run->scenario->workload_count == 0 || load_has_met(run->load, occurrence->start);
        }
    }
    return false;
}

/* A fault after the load still tests the data, and a scenario may ask for just that. */
static bool asks_only_about_data(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        const bool is_of_service =
            it->kind == EXPECT_METRIC &&
            metric_has_word(it->subject, METRIC_AVAILABILITY | METRIC_NINES | METRIC_OUTAGE | METRIC_LATENCY |
                                             METRIC_THROUGHPUT | METRIC_MTTR | METRIC_MTBF);
        if (is_of_service) {
            return false;
        }
    }
    return scenario->expectation_count > 0;
}

/* A system that writes, but waits for no sync, has withstood a slow disk. */
static bool is_hidden_by_cache(const struct run *run, const struct fault_occurrence *occurrence) {
    const enum fault_kind kind = run->scenario->faults[occurrence->fault].kind;
    if ((kind != FAULT_STALL_DISK && kind != FAULT_SLOW_DISK) || occurrence->target_count == 0) {
        return false;
    }
    const uint32_t system = cluster_system_of(run->cluster, occurrence->targets[0]);
    return run->scenario->systems[system].disk_delay > 0 &&
           cluster_traffic_of_systems(run->cluster)[system].disk_writes > 0;
}

static enum fault_fate fate_of(const struct run *run, const struct fault_occurrence *occurrence) {
    const struct scenario *scenario = run->scenario;
    const struct fault_config *fault = &scenario->faults[occurrence->fault];
    const bool has_begun =
        fault->kind == FAULT_REPLACE || (fault->kind == FAULT_MEMBER_ADD && is_copied_to(run, occurrence));
    if (has_begun && occurrence->nodes < occurrence->target_count) {
        return FATE_UNFINISHED;
    }
    if (fault_touched_total(fault, occurrence) == 0 && misses_design(run, occurrence)) {
        return FATE_AVOIDED;
    }
    if (fault_touched_total(fault, occurrence) == 0) {
        const bool is_borne = hands_over_to_leader(run, occurrence) || cuts_nodes_apart(run, occurrence) ||
                              is_hidden_by_cache(run, occurrence);
        return is_borne ? FATE_TOUCHED : FATE_IDLE;
    }
    if (scenario->workload_count == 0 || scenario->script != NULL || asks_only_about_data(scenario)) {
        return FATE_TOUCHED;
    }
    if (!load_has_met(run->load, occurrence->start)) {
        return FATE_AFTER_LOAD;
    }
    return periods_is_late(scenario, fault) && load_is_cut_short(run->load, occurrence->start) ? FATE_LATE
                                                                                               : FATE_TOUCHED;
}

static enum finding_form form_of(enum fault_fate fate) {
    static const enum finding_form forms[FATE_TOUCHED] = {
        [FATE_NOT_BEGUN] = FOUND_NOT_BEGUN, [FATE_AFTER_LOAD] = FOUND_AFTER_LOAD, [FATE_LATE] = FOUND_TOO_LATE};
    return forms[fate];
}

/* The scenario then says itself what the fault should touch, which may be nothing. */
static bool is_expected_fault(const struct scenario *scenario, const struct fault_config *fault) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (it->kind == EXPECT_FAULT && text_is_same(it->subject, fault->name)) {
            return true;
        }
    }
    return false;
}

/* Nobody has chosen the times of a random fault, nor the faults that a hunt has saved. */
static void add_idle_faults(const struct run *run) {
    enum { MOST_NAMED = 3 };
    const struct scenario *scenario = run->scenario;
    uint8_t *fates = memory_new(scenario->fault_count, sizeof *fates);
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const enum fault_fate fate = fates[it->fault] != FATE_UNFINISHED ? fate_of(run, it) : FATE_UNFINISHED;
        fates[it->fault] = fate > fates[it->fault] ? (uint8_t)fate : fates[it->fault];
    }
    for (uint32_t i = 0, idle = 0, unfinished = 0; i < scenario->fault_count; i++) {
        const struct fault_config *fault = &scenario->faults[i];
        const bool must_hit = !fault_is_random(fault) && scenario->results == 0 && !run->was_stopped &&
                              !(fates[i] <= FATE_IDLE && is_expected_fault(scenario, fault));
        if (fates[i] == FATE_UNFINISHED && unfinished++ < MOST_NAMED) {
            finding_add(run, (struct finding){.kind = FINDING_UNFINISHED_FAULT, .index = i});
        } else if (fates[i] < FATE_TOUCHED && must_hit && idle++ < MOST_NAMED) {
            const bool is_avoided =
                fates[i] == FATE_AVOIDED && !finding_list_has(&scenario->allowed, FINDING_IDLE_FAULT);
            finding_add(run, (struct finding){FINDING_IDLE_FAULT, form_of((enum fault_fate)fates[i]), .index = i,
                                              .is_avoided = is_avoided});
        }
    }
    free(fates);
}

/* ---- Defaults that decide a result ---- */

static bool loses_node_of(const struct run *run, const struct system_config *system) {
    for (uint32_t i = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        const bool cuts = run->scenario->faults[it->fault].kind == FAULT_PARTITION;
        if (cuts || (fault_does(run, it, HARM_DOWN | HARM_PAUSE) && occurrence_hits_system(it, system))) {
            return true;
        }
    }
    return false;
}

/* The clients of one library learn together. */
static void add_idle_clients(const struct run *run, const struct workload_config *workload) {
    const struct system_config *target = &run->scenario->systems[workload->target];
    const bool has_rate = workload->arrivals == ARRIVALS_POISSON || workload->arrivals == ARRIVALS_UNIFORM;
    const bool learns = route_learns(workload->policy.route) || workload->policy.avoid_down > 0;
    if (!run->scenario->defaults.starts_clients || !has_rate || !learns || target->client_nodes > 0) {
        return;
    }
    const bool is_idle = workload->clients > 1 && workload->rate > 0 && workload->rate <= workload->clients;
    if (is_idle && target->nodes > 1 && loses_node_of(run, target)) {
        finding_add(run, (struct finding){.kind = FINDING_IDLE_CLIENTS,
                                          .index = (uint32_t)(workload - run->scenario->workloads)});
    }
}

static uint32_t count_nearest_nodes(const struct network_config *network, const struct system_config *system,
                                    uint32_t region) {
    sim_time least = SIM_NEVER;
    uint32_t ties = 0;
    for (uint32_t node = 0; node < system->nodes; node++) {
        const bool is_placed =
            region != CONFIG_NO_REGION && system->regions != NULL && system->regions[node] != CONFIG_NO_REGION;
        const sim_time trip =
            is_placed ? network->round_trip[(size_t)region * network->region_count + system->regions[node]] : 0;
        if (trip < least) {
            least = trip;
            ties = 0;
        }
        ties += trip == least;
    }
    return ties;
}

/* Equally near nodes only differ if one of them leads, or is lost. With two clients for each, no share is far off. */
static void add_few_clients(const struct run *run, const struct workload_config *workload) {
    const struct network_config *network = &run->scenario->network;
    const struct system_config *target = &run->scenario->systems[workload->target];
    if (!workload->policy.takes_turns || workload->policy.route != ROUTE_NEAREST ||
        !(target->model->has_leader || loses_node_of(run, target))) {
        return;
    }
    const uint32_t *regions = workload->client_regions;
    for (uint32_t first = 0, next = 0; first < workload->clients; first = next) {
        while (next < workload->clients && (regions == NULL || regions[next] == regions[first])) {
            next++;
        }
        const uint32_t region = regions != NULL ? regions[first] : CONFIG_NO_REGION;
        const uint32_t clients = next - first, nodes = count_nearest_nodes(network, target, region);
        if (clients != nodes && clients < 2 * nodes && nodes > 1) {
            finding_add(run, (struct finding){.kind = FINDING_FEW_CLIENTS,
                                              .index = (uint32_t)(workload - run->scenario->workloads),
                                              .crowd = {clients, nodes, region}});
            return;
        }
    }
}

void detect_scenario(const struct run *run) {
    const struct scenario *scenario = run->scenario;
    add_start(run);
    add_idle_faults(run);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        add_idle_clients(run, &scenario->workloads[i]);
        add_few_clients(run, &scenario->workloads[i]);
    }
}
