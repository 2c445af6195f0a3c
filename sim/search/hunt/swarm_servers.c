/* The faults for a scenario with real servers. They take seconds to start and to fail over, and a run is expensive. So
 * a seed has a few long faults, and the scenario keeps its duration. */
#include "sim/scenario/real_server.h"
#include "sim/search/hunt/swarm_internal.h"

#include <stdio.h>

static uint64_t count_servers(const struct swarm *swarm) {
    const cJSON *system;
    uint64_t count = 0;
    cJSON_ArrayForEach(system, json_get(swarm->root, "systems")) {
        count += real_server_is(system);
    }
    return count;
}

bool swarm_has_servers(const struct swarm *swarm) {
    return count_servers(swarm) > 0;
}

/* ---- Targets ---- */

static const struct system_config *draw_system(const struct swarm *swarm, const struct scenario *draft,
                                               struct draw *draw) {
    uint64_t left = draw_below(draw, count_servers(swarm));
    const struct system_config *system = draft->systems;
    while (!real_server_is(json_get(json_get(swarm->root, "systems"), system->name)) || left-- > 0) {
        system++;
    }
    return system;
}

static cJSON *node_of(const struct system_config *system, uint64_t index) {
    char name[96];
    snprintf(name, sizeof name, "%s/%u", system->name, (unsigned)index + 1);
    return cJSON_CreateString(name);
}

/* One server, or all of its system. Each server is the leader in some seeds. */
static cJSON *draw_target(const struct system_config *system, struct draw *draw, double share_of_all) {
    return swarm_chance(draw, share_of_all) ? cJSON_CreateString(system->name)
                                            : node_of(system, draw_below(draw, system->nodes));
}

/* Cuts off the nodes with one number in all systems, so that a server keeps a client, as if they shared a rack. */
static cJSON *draw_partition(const struct scenario *draft, const struct system_config *system, struct draw *draw) {
    cJSON *partition = cJSON_CreateObject();
    uint64_t index = draw_below(draw, system->nodes);
    if (system->nodes == 1 || swarm_chance(draw, 0.3)) {
        cJSON_AddItemToObject(partition, "isolate", node_of(system, index));
        return partition;
    }
    cJSON *groups = cJSON_AddArrayToObject(partition, "groups"), *sides[] = {cJSON_CreateArray(), cJSON_CreateArray()};
    for (const struct system_config *it = draft->systems; it < draft->systems + draft->system_count; it++) {
        for (uint64_t i = 0; i < it->nodes; i++) {
            cJSON_AddItemToArray(sides[i != index], node_of(it, i));
        }
    }
    cJSON_AddItemToArray(groups, sides[0]);
    cJSON_AddItemToArray(groups, sides[1]);
    return partition;
}

static cJSON *draw_argument(const struct scenario *draft, const struct system_config *system, enum fault_kind kind,
                            struct draw *draw) {
    if (kind == FAULT_PARTITION) {
        return draw_partition(draft, system, draw);
    }
    if (kind != FAULT_DEGRADE) {
        return draw_target(system, draw, fault_harms(kind, HARM_DOWN) && kind != FAULT_LOSE_DISK ? 0.5 : 0);
    }
    cJSON *degrade = cJSON_CreateObject();
    cJSON_AddItemToObject(degrade, "from", draw_target(system, draw, 0.5));
    cJSON_AddNumberToObject(degrade, "loss", (double)draw_between(draw, 5, 40) / 100);
    return degrade;
}

/* ---- The schedule ---- */

/* The scenario's own first fault says when its servers are ready. Without one, the start of its workload does. */
static sim_time ready_at(const struct swarm *swarm, const cJSON *own_faults) {
    const cJSON *fault;
    int64_t first = SIM_NEVER, from = 0;
    cJSON_ArrayForEach(fault, own_faults) {
        int64_t at = SIM_NEVER;
        json_read_time(json_get(fault, "at"), &at);
        first = at < first ? at : first;
    }
    json_read_time(json_get(json_get(swarm->root, "workload"), "from"), &from);
    return first != SIM_NEVER ? first : from + SIM_SECOND;
}

void swarm_draw_server_faults(struct swarm *swarm, const struct scenario *draft) {
    /* A correct server survives all but the last BEYOND. A kind that is listed twice is drawn twice as often. */
    static const enum fault_kind kinds[] = {FAULT_PARTITION,  FAULT_PARTITION,  FAULT_PARTITION,    FAULT_CRASH,
                                            FAULT_CRASH,      FAULT_TORN_WRITE, FAULT_KILL_PROCESS, FAULT_PAUSE,
                                            FAULT_STALL_DISK, FAULT_DEGRADE,    FAULT_LYING_SYNC,   FAULT_FULL_DISK,
                                            FAULT_LOSE_DISK};
    enum { BEYOND = 3, MOST_FAULTS = 4 };
    const sim_time step = 10 * SIM_MILLISECOND;
    struct draw draw = swarm_topic(swarm, "servers");
    cJSON *own = cJSON_DetachItemFromObjectCaseSensitive(swarm->root, "faults");
    cJSON *faults = cJSON_AddArrayToObject(swarm->root, "faults");
    sim_time begin = ready_at(swarm, own);
    begin = begin < draft->duration ? begin : draft->duration / 3;
    sim_time span = (draft->duration - begin) / 3 * 2; /* the rest is for recovery */
    size_t kind_count = sizeof kinds / sizeof kinds[0] - (swarm->options->goes_beyond ? 0 : BEYOND);
    for (int64_t left = draw_between(&draw, 1, MOST_FAULTS); left > 0; left--) {
        enum fault_kind kind = kinds[draw_below(&draw, kind_count)];
        int64_t steps = span / step + 1, longest = fault_harms(kind, HARM_DOWN) ? steps / 4 + 1 : steps;
        int64_t length = draw_between(&draw, longest / 5 + 1, longest), start = draw_between(&draw, 0, steps - length);
        cJSON *fault = cJSON_CreateObject();
        json_set_time(fault, "at", begin + start * step);
        json_set_time(fault, "for", length * step);
        cJSON_AddItemToObject(fault, fault_kind_name(kind),
                              draw_argument(draft, draw_system(swarm, draft, &draw), kind, &draw));
        cJSON_AddItemToArray(faults, fault);
    }
    cJSON_Delete(own);
}
