/* The faults for a scenario with real servers. They take seconds to start and to fail over, and a run is expensive. So
 * the scenario keeps its duration, and a seed has one main fault and up to two others. Consecutive seeds take turns at
 * the main faults, so that a hunt of a few seeds has tried them all. */
#include "sim/base/units.h"
#include "sim/process/commands.h"
#include "sim/scenario/real_server.h"
#include "sim/search/hunt/swarm_internal.h"

#include <stdio.h>

#define STEP (10 * SIM_MILLISECOND) /* all drawn times are multiples of it */

enum fault_aim {
    AIM_ALL,         /* all nodes of the system */
    AIM_ONE,         /* one server; usually the leader, if the programs name it */
    AIM_WITH_CLIENT, /* partitions only: one server and one client stay together */
    AIM_RACK,        /* partitions only: the nodes with one number in all systems stay together */
    AIM_FROM_PEERS,  /* partitions only: one server loses the other servers, but all clients reach it */
    AIM_ONE_WAY,     /* partitions only: one server cannot send to its peers, or cannot hear them */
};

struct strike {
    enum fault_kind kind;
    enum fault_aim aim;
    bool is_long; /* long enough for a failover */
};

/* The first ALONE_STRIKES also suit a server without peers. */
enum { ALONE_STRIKES = 7 };
static const struct strike strikes[] = {
    {FAULT_CRASH, AIM_ALL, false},       {FAULT_TORN_WRITE, AIM_ALL, false},       {FAULT_KILL_PROCESS, AIM_ALL, false},
    {FAULT_PAUSE, AIM_ONE, true},        {FAULT_STALL_DISK, AIM_ONE, true},        {FAULT_DEGRADE, AIM_ALL, true},
    {FAULT_PARTITION, AIM_ONE, true},    {FAULT_PARTITION, AIM_WITH_CLIENT, true}, {FAULT_PARTITION, AIM_RACK, true},
    {FAULT_CRASH, AIM_ONE, true},        {FAULT_PARTITION, AIM_FROM_PEERS, true},  {FAULT_TORN_WRITE, AIM_ONE, false},
    {FAULT_KILL_PROCESS, AIM_ONE, true}, {FAULT_PARTITION, AIM_ONE_WAY, true},
};

/* A correct server need not survive these. */
static const struct strike strikes_beyond[] = {
    {FAULT_LYING_SYNC, AIM_ONE, true}, {FAULT_FULL_DISK, AIM_ONE, true}, {FAULT_LOSE_DISK, AIM_ONE, false}};

struct schedule {
    const struct swarm *swarm;
    const struct scenario *draft;
    struct draw draw;
    cJSON *faults;
    sim_time begin, span;               /* all faults lie within this time */
    const struct system_config *system; /* of the fault that is being drawn */
};

bool swarm_has_servers(const struct swarm *swarm) {
    return real_server_count(swarm->root) > 0;
}

/* ---- Targets ---- */

static bool is_server(const struct schedule *schedule, const struct system_config *system) {
    return real_server_is(json_get(json_get(schedule->swarm->root, "systems"), system->name));
}

/* The servers with this number among the scenario's systems of servers. */
static const struct system_config *find_servers(const struct schedule *schedule, uint64_t number) {
    const struct system_config *system = schedule->draft->systems;
    while (!is_server(schedule, system) || number-- > 0) {
        system++;
    }
    return system;
}

/* Whether the system's own log, or a client, says who leads it. A client speaks of the first system of servers. */
static bool has_named_leader(const struct schedule *schedule) {
    const struct scenario *draft = schedule->draft;
    bool is_first = schedule->system == find_servers(schedule, 0);
    for (const struct system_config *it = draft->systems; it < draft->systems + draft->system_count; it++) {
        const struct command_line *command = commands_of(it->name);
        if (command != NULL && command->settings.leader != NULL &&
            (it == schedule->system || (is_first && !is_server(schedule, it)))) {
            return true;
        }
    }
    return false;
}

static cJSON *node_of(const struct system_config *system, uint64_t index) {
    char name[96];
    snprintf(name, sizeof name, "%s/%u", system->name, (unsigned)index + 1);
    return cJSON_CreateString(name);
}

static cJSON *draw_one(struct schedule *schedule) {
    char name[96];
    snprintf(name, sizeof name, "%s/leader", schedule->system->name);
    uint64_t index = draw_below(&schedule->draw, schedule->system->nodes);
    return swarm_chance(&schedule->draw, 0.75) && has_named_leader(schedule) ? cJSON_CreateString(name)
                                                                             : node_of(schedule->system, index);
}

/* A node that is in both groups belongs to the first. */
static cJSON *draw_groups(struct schedule *schedule, enum fault_aim aim) {
    const struct scenario *draft = schedule->draft;
    cJSON *groups = cJSON_CreateArray(), *few = cJSON_CreateArray(), *rest = cJSON_CreateArray();
    uint64_t rack = draw_below(&schedule->draw, schedule->system->nodes);
    if (aim != AIM_RACK) {
        cJSON_AddItemToArray(few, draw_one(schedule));
    }
    for (const struct system_config *it = draft->systems; it < draft->systems + draft->system_count; it++) {
        bool stays = aim == AIM_RACK || (aim == AIM_WITH_CLIENT && !is_server(schedule, it));
        if (stays && it->nodes > 0) {
            cJSON_AddItemToArray(few, node_of(it, rack % it->nodes));
        }
        if (aim != AIM_FROM_PEERS || is_server(schedule, it)) {
            cJSON_AddItemToArray(rest, cJSON_CreateString(it->name));
        }
    }
    cJSON_AddItemToArray(groups, few);
    cJSON_AddItemToArray(groups, rest);
    return groups;
}

static cJSON *draw_partition(struct schedule *schedule, enum fault_aim aim) {
    cJSON *partition = cJSON_CreateObject();
    if (aim == AIM_ONE) {
        cJSON_AddItemToObject(partition, "isolate", draw_one(schedule));
    } else if (aim == AIM_ONE_WAY) {
        cJSON *way = cJSON_AddObjectToObject(partition, "one-way");
        bool is_mute = swarm_chance(&schedule->draw, 0.5);
        cJSON_AddItemToObject(way, is_mute ? "from" : "to", draw_one(schedule));
        cJSON_AddStringToObject(way, is_mute ? "to" : "from", schedule->system->name);
    } else {
        cJSON_AddItemToObject(partition, "groups", draw_groups(schedule, aim));
    }
    return partition;
}

static cJSON *draw_argument(struct schedule *schedule, const struct strike *strike) {
    if (strike->kind == FAULT_PARTITION) {
        return draw_partition(schedule, strike->aim);
    }
    cJSON *target = strike->aim == AIM_ALL ? cJSON_CreateString(schedule->system->name) : draw_one(schedule);
    if (strike->kind != FAULT_DEGRADE) {
        return target;
    }
    cJSON *degrade = cJSON_CreateObject();
    cJSON_AddItemToObject(degrade, "from", target);
    cJSON_AddNumberToObject(degrade, "loss", (double)draw_between(&schedule->draw, 5, 40) / 100);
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

/* Returns the fault's start. The main fault comes early, so that the clients have time to see what it did. */
static sim_time add_fault(struct schedule *schedule, const struct strike *strike, bool is_main) {
    int64_t steps = schedule->span / STEP + 1, longest = strike->is_long ? steps : steps / 5 + 1;
    int64_t length = draw_between(&schedule->draw, longest / (is_main ? 2 : 5) + 1, longest);
    int64_t latest = (steps - length) / (is_main ? 2 : 1);
    sim_time start = schedule->begin + draw_between(&schedule->draw, 0, latest) * STEP;
    cJSON *fault = cJSON_CreateObject();
    json_set_time(fault, "at", start);
    json_set_time(fault, "for", length * STEP);
    cJSON_AddItemToObject(fault, fault_kind_name(strike->kind), draw_argument(schedule, strike));
    cJSON_AddItemToArray(schedule->faults, fault);
    return start;
}

static size_t count_strikes(const struct system_config *system) {
    return system->nodes > 1 ? sizeof strikes / sizeof strikes[0] : ALONE_STRIKES;
}

/* Every other round has a power failure of all nodes, or a server that is cut off with clients: these two find most. */
static const struct strike *main_strike(const struct schedule *schedule, uint64_t round) {
    static const struct strike usual[] = {{FAULT_CRASH, AIM_ALL, false},
                                          {FAULT_PARTITION, AIM_WITH_CLIENT, true},
                                          {FAULT_CRASH, AIM_ALL, false},
                                          {FAULT_PARTITION, AIM_FROM_PEERS, true}};
    uint64_t turn = round / 2;
    return round % 2 == 0 ? &strikes[turn % count_strikes(schedule->system)]
                          : &usual[schedule->system->nodes > 1 ? turn % 4 : 0];
}

/* Multiplies the load until `end`, so that operations overlap, and a fault strikes while many are in flight. */
static void add_rush(struct schedule *schedule, sim_time end) {
    const sim_time length = 600 * SIM_MILLISECOND;
    cJSON *workload = cJSON_GetObjectItemCaseSensitive(schedule->swarm->root, "workload");
    const cJSON *arrivals = json_get(workload, "arrivals");
    bool has_rate = json_get(arrivals, "poisson") != NULL || json_get(arrivals, "uniform") != NULL;
    if (!has_rate || json_get(arrivals, "ramp") != NULL || json_get(workload, "ramp") != NULL || end < length + STEP) {
        return;
    }
    const sim_time times[] = {end - length - STEP, end - length, end, end + STEP};
    int64_t factor = draw_between(&schedule->draw, 3, 8);
    cJSON *ramp = cJSON_AddArrayToObject(workload, "ramp");
    for (int i = 0; i < 4; i++) {
        char text[40];
        cJSON *point = cJSON_CreateArray();
        units_write_duration(text, sizeof text, times[i]);
        cJSON_AddItemToArray(point, cJSON_CreateString(text));
        cJSON_AddItemToArray(point, cJSON_CreateNumber(i == 1 || i == 2 ? (double)factor : 1));
        cJSON_AddItemToArray(ramp, point);
    }
}

static void add_side_fault(struct schedule *schedule) {
    const size_t beyond = sizeof strikes_beyond / sizeof strikes_beyond[0];
    schedule->system = find_servers(schedule, draw_below(&schedule->draw, real_server_count(schedule->swarm->root)));
    bool is_beyond = schedule->swarm->options->goes_beyond && swarm_chance(&schedule->draw, 0.5);
    add_fault(schedule,
              is_beyond ? &strikes_beyond[draw_below(&schedule->draw, beyond)]
                        : &strikes[draw_below(&schedule->draw, count_strikes(schedule->system))],
              false);
}

void swarm_draw_server_faults(struct swarm *swarm, const struct scenario *draft) {
    cJSON *own = cJSON_DetachItemFromObjectCaseSensitive(swarm->root, "faults");
    struct schedule schedule = {.swarm = swarm,
                                .draft = draft,
                                .draw = swarm_topic(swarm, "servers"),
                                .faults = cJSON_AddArrayToObject(swarm->root, "faults"),
                                .begin = ready_at(swarm, own)};
    cJSON_Delete(own);
    int64_t end = draft->duration;
    json_read_time(json_get(json_get(swarm->root, "workload"), "until"), &end);
    schedule.begin = schedule.begin < draft->duration ? schedule.begin : draft->duration / 3;
    end = end > schedule.begin && end < draft->duration ? end : draft->duration;
    schedule.span = (end - schedule.begin) / 3 * 2;          /* the rest is for recovery */
    const uint64_t systems = real_server_count(swarm->root); /* in each round of seeds, each has its turn */
    schedule.system = find_servers(&schedule, (swarm->seed - 1) % systems);
    sim_time start = add_fault(&schedule, main_strike(&schedule, (swarm->seed - 1) / systems + 1), true);
    if (swarm_chance(&schedule.draw, 0.6)) {
        add_rush(&schedule, start);
    }
    for (int64_t left = draw_between(&schedule.draw, swarm->options->goes_beyond, 2); left > 0; left--) {
        add_side_fault(&schedule);
    }
}
