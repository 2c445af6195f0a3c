#include "sim/scenario/loss_case.h"

#include "sim/base/memory.h"
#include "sim/format/json.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/designs.h"

#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>

static constexpr sim_time calm_before_loss = 2 * SIM_SECOND;

static sim_time later(sim_time one, sim_time other) {
    return one > other ? one : other;
}

/* ---- What is lost ---- */

void loss_case_name_node(const struct scenario *scenario, node_id node, char name[static CASE_NAME_BYTES]) {
    const struct system_config *system = scenario_system_of(scenario, node);
    snprintf(name, CASE_NAME_BYTES, "%s/%u", system->name, node - system->first_node + 1);
}

static bool is_lost(const struct scenario *scenario, const struct scenario_case *which, uint32_t server) {
    return scenario->expectations[which->requirement].unit == LOSS_OF_NODE
               ? server == which->lost
               : network_is_within(&scenario->network, scenario->servers[server].zone, which->lost);
}

/* By node. free() it. */
static bool *mark_lost_nodes(const struct scenario *scenario, const struct scenario_case *which) {
    bool *marks = memory_new(scenario->node_count, sizeof *marks);
    for (uint32_t i = 0; i < scenario->server_count; i++) {
        for (uint32_t k = 0; k < scenario->servers[i].node_count; k++) {
            marks[scenario->servers[i].nodes[k]] |= is_lost(scenario, which, i);
        }
    }
    return marks;
}

bool loss_case_loses_too_much(const struct scenario *scenario, const struct scenario_case *which) {
    bool *marks = mark_lost_nodes(scenario, which), does = false;
    for (uint32_t i = 0; i < scenario->server_count; i++) {
        does |= marks[scenario->servers[i].nodes[0]] && !is_lost(scenario, which, i);
    }
    free(marks);
    return does;
}

bool loss_case_takes_clients(const struct scenario *scenario, const struct expectation *survive, uint32_t lost) {
    const struct network_config *network = &scenario->network;
    if (survive->unit == LOSS_OF_NODE || (survive->unit == LOSS_OF_ZONE && network_region_of(network, lost) == lost)) {
        return false;
    }
    bool has_own = false, has_others = false;
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        has_others |= it->client_regions == nullptr && !survive->reconnect.moves;
        for (uint32_t i = 0; i < it->clients && it->client_regions != nullptr; i++) {
            *(network_is_within(network, it->client_regions[i], lost) ? &has_own : &has_others) = true;
        }
    }
    return has_own && has_others;
}

static bool has_local_clients(const struct scenario *scenario) {
    bool has = false;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        has |= scenario->workloads[i].policy.local_only;
    }
    return has;
}

static cJSON *name_lost_nodes(const struct scenario *scenario, const struct scenario_case *which) {
    bool *marks = mark_lost_nodes(scenario, which);
    cJSON *nodes = cJSON_CreateArray();
    for (node_id node = 0; node < scenario->node_count; node++) {
        char name[CASE_NAME_BYTES];
        if (marks[node]) {
            loss_case_name_node(scenario, node, name);
            cJSON_AddItemToArray(nodes, cJSON_CreateString(name));
        }
    }
    free(marks);
    return nodes;
}

/* ---- Times ---- */

/* A point beyond `end` is replaced by the ramp's factor at that time. */
static struct ramp_point ramp_point_within(const struct workload_config *workload, uint32_t index, sim_time end) {
    const struct ramp_point point = workload->ramp[index], before = workload->ramp[index > 0 ? index - 1 : 0];
    if (point.at <= end || index == 0) {
        return (struct ramp_point){point.at <= end ? point.at : 0, point.factor};
    }
    return (struct ramp_point){end, before.factor + (point.factor - before.factor) * (double)(end - before.at) /
                                                        (double)(point.at - before.at)};
}

static sim_time slowest_failover(const struct scenario *scenario) {
    sim_time slowest = 0;
    for (uint32_t i = 0; i < scenario->system_count; i++) {
        slowest = scenario->systems[i].failover > slowest ? scenario->systems[i].failover : slowest;
    }
    return slowest;
}

/* When the load is highest within the duration, if it varies; else 0. */
static sim_time time_of_peak(const struct scenario *scenario) {
    sim_time at = 0;
    double peak = 1;
    for (const struct phase_config *it = scenario->phases; it < scenario->phases + scenario->phase_count; it++) {
        const sim_time length = it->length < scenario->duration - it->at ? it->length : scenario->duration - it->at;
        at = it->rate > peak ? it->at + length / 2 : at;
        peak = it->rate > peak ? it->rate : peak;
    }
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        peak = it->ramp_count > 0 && at == 0 ? 0 : peak; /* a ramp may stay below 1 */
        for (uint32_t i = 0; i < it->ramp_count && (i == 0 || it->ramp[i - 1].at < scenario->duration); i++) {
            const struct ramp_point point = ramp_point_within(it, i, scenario->duration);
            const bool stays =
                point.at < scenario->duration && (i + 1 == it->ramp_count || it->ramp[i + 1].factor == point.factor);
            at = point.factor > peak ? point.at + (stays ? calm_before_loss : 0) : at;
            peak = point.factor > peak ? point.factor : peak;
        }
    }
    return at;
}

/* Leases are renewed about three times in a failover time, and the seeds spread over one such period. Multiples of the
 * golden ratio do that evenly, however many there are. The first election must be over, even after a short warm-up. */
static sim_time moment_of_loss(const struct scenario *scenario, uint64_t seed) {
    const sim_time failover = slowest_failover(scenario);
    sim_time start = later(scenario->warmup, scenario->designs.settled > 0 ? scenario->designs.settled : 2 * failover);
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        start = later(start, scenario->workloads[i].from);
    }
    start = later(start, time_of_peak(scenario) - calm_before_loss);
    const sim_time thousandths = (sim_time)(seed % 1000 * 618 % 1000);
    const sim_time moment = start + calm_before_loss + failover / 3 / 1000 * thousandths;
    return moment - moment % SIM_MILLISECOND;
}

/* A system may stop again after it is back, to hand over. If it is not back in the first two thirds of this time, the
 * judge repeats the run for longer. */
static sim_time watch_of(const struct scenario *scenario, bool takes_clients, sim_time reconnect) {
    sim_time watch = later(30 * SIM_SECOND, 3 * slowest_failover(scenario));
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        const bool asks_lost_nodes = it->policy.avoid_after != SIM_NEVER && !(takes_clients && it->policy.local_only);
        const sim_time wait = later(reconnect, asks_lost_nodes ? it->policy.avoid_after : 0);
        watch = later(watch, (wait + calm_before_loss) / 2 * 3 + LOAD_AFTER_LOSS);
    }
    return watch;
}

static sim_time duration_of_loss(const struct scenario *scenario, sim_time watched_until) {
    sim_time duration = (watched_until / SIM_SECOND + 1) * SIM_SECOND;
    duration = cases_has_varying_load(scenario) ? later(duration, scenario->duration) : duration;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        while (workload_usual_end(&scenario->workloads[i], duration) < watched_until) {
            duration += SIM_SECOND;
        }
    }
    return duration;
}

/* ---- The load ---- */

bool loss_case_can_be_light(const struct scenario *scenario) {
    bool can = !scenario->services.has_consumers;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        can &= workload_can_be_light(&scenario->workloads[i]);
    }
    return can;
}

/* The nodes that are nearest to this place. */
static uint32_t count_nearest(const struct scenario *scenario, const struct system_config *system, uint32_t place) {
    const struct network_config *network = &scenario->network;
    sim_time least = SIM_NEVER;
    uint32_t count = 0;
    for (uint32_t i = 0; i < system->nodes; i++) {
        const bool has_trip =
            place != CONFIG_NO_REGION && system->regions != nullptr && system->regions[i] != CONFIG_NO_REGION;
        const sim_time trip =
            has_trip ? network->round_trip[(size_t)place * network->region_count + system->regions[i]] : 0;
        count = trip < least ? 1 : count + (trip == least);
        least = trip < least ? trip : least;
    }
    return count;
}

/* Clients that keep to one node stand for many users. If they are too few, the loss of some node would meet nobody.
 * All regions get the same factor, because their clients share the rate. */
static void multiply_clients(const struct scenario *scenario, const struct workload_config *workload, cJSON *item) {
    if (workload->policy.route != ROUTE_NEAREST || !workload_has_rate(workload) || workload_has_messages(workload)) {
        return;
    }
    uint32_t factor = 1;
    for (uint32_t from = 0, until = 0; from < workload->clients; from = until) {
        const uint32_t *regions = workload->client_regions;
        while (until < workload->clients && (regions == nullptr || regions[until] == regions[from])) {
            until++;
        }
        const uint32_t nodes = count_nearest(scenario, &scenario->systems[workload->target],
                                             regions != nullptr ? regions[from] : CONFIG_NO_REGION);
        factor = (nodes - 1) / (until - from) + 1 > factor ? (nodes - 1) / (until - from) + 1 : factor;
    }
    cJSON *clients = cJSON_GetObjectItemCaseSensitive(item, "clients");
    if (factor == 1 || (uint64_t)factor * workload->clients > 100'000) {
        return;
    }
    if (!cJSON_IsObject(clients)) {
        cJSON_DeleteItemFromObjectCaseSensitive(item, "clients");
        cJSON_AddNumberToObject(item, "clients", factor * workload->clients);
        return;
    }
    for (cJSON *it = clients->child; it != nullptr; it = it->next) {
        cJSON_SetNumberHelper(it, it->valuedouble * factor);
    }
}

/* The load stays as it was at the end of the scenario. */
static void cut_ramp(const struct workload_config *workload, sim_time duration, cJSON *item) {
    cJSON *ramp =
        cJSON_GetObjectItemCaseSensitive(json_get(item, "ramp") != nullptr ? item : json_get(item, "arrivals"), "ramp");
    uint32_t count = 0;
    while (count < workload->ramp_count && workload->ramp[count].at < duration) {
        count++;
    }
    if (ramp == nullptr || count == workload->ramp_count) {
        return;
    }
    while (cJSON_GetArraySize(ramp) > (int)count) {
        cJSON_DeleteItemFromArray(ramp, (int)count);
    }
    char time[48];
    cJSON *last = cJSON_CreateArray();
    cJSON_AddItemToArray(last, cJSON_CreateString(units_write_duration(time, sizeof time, duration)));
    cJSON_AddItemToArray(last, cJSON_CreateNumber(ramp_point_within(workload, count, duration).factor));
    cJSON_AddItemToArray(ramp, last);
}

static void write_load(const struct scenario *scenario, const struct scenario_case *which, bool moves, cJSON *tree) {
    const struct reconnect_config *reconnect = &scenario->expectations[which->requirement].reconnect;
    const char *real_load = which->is_light ? "never" : loss_case_can_be_light(scenario) ? "briefly" : "always";
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        cJSON *item = derive_workload(tree, i);
        multiply_clients(scenario, &scenario->workloads[i], item);
        cut_ramp(&scenario->workloads[i], scenario->duration, item);
        cJSON_AddStringToObject(cJSON_AddObjectToObject(item, "probes"), "real_load", real_load);
        if (moves && reconnect->is_assumed) {
            cJSON_AddStringToObject(item, "reconnect", "usual");
        } else if (moves) {
            json_set_time(item, "reconnect", reconnect->after);
        }
    }
}

/* ---- Faults ---- */

static cJSON *add_fault(cJSON *faults, const char *name, sim_time at) {
    cJSON *fault = cJSON_CreateObject();
    cJSON_AddItemToArray(faults, fault);
    cJSON_AddStringToObject(fault, "name", name);
    json_set_time(fault, "at", at);
    return fault;
}

static void allow_what_limits_judge(cJSON *tree) {
    static const char *const findings[] = {"writes-lost",   "copies-destroyed", "work-lost",    "outage",
                                           "region-down",   "reads-down",       "writes-down",  "requests-fail",
                                           "requests-hang", "no-recovery",      "backlog-grows"};
    cJSON_DeleteItemFromObjectCaseSensitive(tree, "deny");
    cJSON *allowed = cJSON_GetObjectItemCaseSensitive(tree, "allow");
    allowed = allowed != nullptr ? allowed : cJSON_AddArrayToObject(tree, "allow");
    for (size_t i = 0; i < countof(findings); i++) {
        cJSON_AddItemToArray(allowed, cJSON_CreateString(findings[i]));
    }
}

/* A crash alone would deliver the messages in flight, and a cut alone would let the old leader answer. */
static void write_faults(const struct scenario *scenario, const struct scenario_case *which, bool takes_clients,
                         sim_time moment, cJSON *tree) {
    cJSON *faults = cJSON_AddArrayToObject(tree, "faults"), *nodes = name_lost_nodes(scenario, which);
    cJSON *cut = cJSON_AddObjectToObject(add_fault(faults, "cut", moment), fault_kind_name(FAULT_PARTITION));
    if (takes_clients) {
        cJSON_AddStringToObject(cut, "isolate", scenario->network.regions[which->lost]);
    } else { /* isolated nodes would take the clients of their region along */
        cJSON *link = cJSON_CreateArray();
        cJSON_AddItemToArray(link, cJSON_Duplicate(nodes, true));
        cJSON_AddItemToArray(link, cJSON_CreateString("all"));
        cJSON_AddItemToArray(cJSON_AddArrayToObject(cut, "links"), link);
    }
    if (nodes->child == nullptr) {
        cJSON_Delete(nodes);
        return;
    }
    cJSON *destruction = add_fault(faults, "loss", moment);
    cJSON_AddStringToObject(destruction, "for", "1000h"); /* so they never restart */
    cJSON_AddItemToObject(destruction, fault_kind_name(FAULT_LOSE_DISK), nodes);
}

void loss_case_write(const struct scenario *scenario, const struct scenario_case *which, uint64_t seed, cJSON *tree) {
    const struct expectation *survive = &scenario->expectations[which->requirement];
    const bool takes_clients = loss_case_takes_clients(scenario, survive, which->lost);
    const bool moves =
        (takes_clients || (survive->unit == LOSS_OF_REGION && has_local_clients(scenario))) && survive->reconnect.moves;
    const sim_time moment = moment_of_loss(scenario, seed);
    json_set_time(
        tree, "duration",
        duration_of_loss(scenario, moment + watch_of(scenario, takes_clients, moves ? survive->reconnect.after : 0)));
    derive_set_seed(tree, seed);
    write_load(scenario, which, moves, tree);
    write_faults(scenario, which, takes_clients, moment, tree);
    allow_what_limits_judge(tree);
}
