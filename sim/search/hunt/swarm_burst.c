/* Faults that belong together: bursts within the storm, and the minority outage after it. */
#include "sim/format/json.h"
#include "sim/search/hunt/swarm_internal.h"

#include <stdio.h>

/* Many bugs need a second fault before the system has recovered from the first: a leader is isolated while it hands
 * over, or a node crashes while a snapshot is in flight. Independent faults seldom come that close. A burst is two or
 * three faults that follow each other within the time of an election or less, again and again, mostly at the same
 * target. */
struct burst {
    const char *aim;
    sim_time begins, every, after; /* `after`: start of the next fault, counted from the start of the burst */
    uint32_t number, faults;
    uint64_t first_kind; /* at a boundary */
};

enum { MOST_BURSTS = 2, MOST_FAULTS_OF_A_BURST = 3 };

/* When testing a boundary, cycles through the boundary's fault kinds. */
static enum fault_kind edge_kind(const struct swarm *swarm, uint64_t number) {
    uint64_t at = 0;
    for (uint32_t i = 0;; i = (i + 1) % fault_hunted_count()) {
        if (swarm_is_forced(swarm, fault_hunted(i)) && at++ == number) {
            return fault_hunted(i);
        }
    }
}

/* The first fault is of any kind; the next ones mostly make a node unreachable. */
static enum fault_kind draw_kind(const struct swarm *swarm, struct draw *draw, bool is_first) {
    static const enum fault_kind removals[] = {FAULT_PARTITION, FAULT_PARTITION, FAULT_PARTITION, FAULT_CRASH,
                                               FAULT_CRASH,     FAULT_PAUSE,     FAULT_RESTART};
    enum fault_kind kind = removals[draw_below(draw, sizeof removals / sizeof removals[0])];
    bool is_any = swarm_chance(draw, is_first ? 0.7 : 0.3);
    while (is_any || !swarm_is_allowed(swarm, kind)) {
        kind = fault_hunted((uint32_t)draw_below(draw, fault_hunted_count()));
        is_any = false;
    }
    return kind;
}

static void add_shot(struct swarm *swarm, cJSON *faults, struct burst *burst) {
    char name[64];
    snprintf(name, sizeof name, "volley-%u-%u", burst->number, ++burst->faults);
    struct swarm_plan plan = {
        .swarm = swarm, .draw = swarm_topic(swarm, name), .weight = SWARM_LIGHT, .aim = burst->aim};
    plan.kind = swarm->edge != NULL ? edge_kind(swarm, burst->first_kind + burst->faults)
                                    : draw_kind(swarm, &plan.draw, burst->faults == 1);
    double gap_ms = (double)burst->every / 1e6, scale = swarm->scale;
    double shortest = swarm_is_forced(swarm, plan.kind) ? gap_ms / 4 : gap_ms / 100;
    sim_time length =
        fault_kinds[plan.kind].span == FAULT_INSTANT ? 0 : swarm_time(&plan.draw, shortest + 1, gap_ms * 0.7 + 2);
    int64_t count = (swarm->faults_end - burst->begins - burst->after - length) / burst->every + 1;
    plan.fault = cJSON_CreateObject();
    cJSON_AddStringToObject(plan.fault, "name", name);
    json_set_time(plan.fault, "at", burst->begins + burst->after);
    json_set_time(plan.fault, "every", burst->every);
    cJSON_AddNumberToObject(plan.fault, "count", count > 1 ? (double)count : 1);
    if (length > 0) {
        json_set_time(plan.fault, "for", length);
    }
    swarm_draw_what(&plan);
    cJSON_AddItemToArray(faults, plan.fault);
    burst->after += swarm_chance(&plan.draw, 0.3) ? length : 0; /* sometimes the gap is counted from this fault's end */
    burst->after += swarm_time(&plan.draw, scale, 300 * scale);
}

static void add_burst(struct swarm *swarm, cJSON *faults, uint32_t number) {
    char topic[64], aim[96];
    snprintf(topic, sizeof topic, "volley-%u", number);
    struct draw draw = swarm_topic(swarm, topic);
    if (!swarm_chance(&draw, swarm->edge != NULL ? 0.7 : 0.4)) {
        return;
    }
    struct burst burst = {.number = number, .first_kind = draw_below(&draw, fault_hunted_count())};
    burst.every = swarm_draw_gap(swarm, &draw, swarm_chance(&draw, 0.5) ? SWARM_LIGHT : SWARM_HEAVY);
    burst.begins = SWARM_FAULTS_BEGIN + (sim_time)draw_below(&draw, (uint64_t)burst.every);
    swarm_draw_node(swarm, &draw, aim, sizeof aim);
    double certain = swarm->edge != NULL ? 1 : 0.7;
    burst.aim = !swarm_chance(&draw, certain)                             ? NULL
                : swarm_has_leader(swarm) && swarm_chance(&draw, certain) ? "leader"
                                                                          : aim;
    int64_t most = draw_between(&draw, 2, MOST_FAULTS_OF_A_BURST);
    for (int64_t i = 0; i < most && burst.after < burst.every; i++) {
        add_shot(swarm, faults, &burst);
    }
}

void swarm_draw_bursts(struct swarm *swarm, cJSON *faults) {
    for (uint32_t number = 1; number <= MOST_BURSTS && swarm->allowed != 0; number++) {
        add_burst(swarm, faults, number);
    }
}

/* ---- The end ---- */

/* Clients stop during a fault, so that no later operation hides its damage. */
void swarm_draw_last_fault(struct swarm *swarm, cJSON *faults) {
    struct swarm_plan plan = {
        .swarm = swarm, .draw = swarm_topic(swarm, "last"), .weight = SWARM_LIGHT, .fault = cJSON_CreateObject()};
    sim_time stop = swarm->end - swarm->quiet_period,
             before = swarm_time(&plan.draw, 50 * swarm->scale, 800 * swarm->scale),
             after = swarm_time(&plan.draw, 10 * swarm->scale, 800 * swarm->scale);
    bool is_cut = swarm_is_allowed(swarm, FAULT_PARTITION) && swarm_chance(&plan.draw, 0.5);
    plan.kind = is_cut ? FAULT_PARTITION : draw_kind(swarm, &plan.draw, false);
    plan.aim = swarm_has_leader(swarm) && swarm_chance(&plan.draw, 0.7) ? "leader" : NULL;
    cJSON_AddStringToObject(plan.fault, "name", "last");
    sim_time at = stop > before ? stop - before : 0, most = swarm->faults_end - at, length = before + after;
    json_set_time(plan.fault, "at", at);
    if (fault_kinds[plan.kind].span != FAULT_INSTANT) {
        json_set_time(plan.fault, "for", length < most ? length : most);
    }
    swarm_draw_what(&plan);
    cJSON_AddItemToArray(faults, plan.fault);
}

void swarm_draw_loss(const struct swarm *swarm) {
    char name[96];
    struct draw draw = swarm_topic(swarm, "loss");
    cJSON *fault = cJSON_CreateObject();
    cJSON_AddStringToObject(fault, "name", "loss");
    json_set_time(fault, "at", swarm->faults_end + swarm->minority_outage + swarm_time(&draw, 50, 1000));
    swarm_draw_node(swarm, &draw, name, sizeof name);
    cJSON_AddStringToObject(fault, fault_kind_name(FAULT_CRASH), name);
    cJSON_AddItemToArray(cJSON_GetObjectItemCaseSensitive(swarm->root, "faults"), fault);
}

/* ---- Lulls ---- */

/* One node of each system stays faulty while the others have no faults, if the claims tolerate that. */
void swarm_draw_minority_outage(struct swarm *swarm) {
    cJSON *faults = cJSON_GetObjectItemCaseSensitive(swarm->root, "faults");
    for (uint32_t i = 0; i < swarm->system_count; i++) {
        char name[64], node[96];
        snprintf(name, sizeof name, "lull-%u", i + 1);
        struct draw draw = swarm_topic(swarm, name);
        uint64_t which = draw_below(&draw, 5);
        enum fault_kind kind = which == 0 ? FAULT_CRASH : which == 1 ? FAULT_PAUSE : FAULT_PARTITION;
        if (!swarm_is_allowed(swarm, kind) || (i > 0 && swarm->systems[i].nodes < 3)) {
            continue;
        }
        snprintf(node, sizeof node, "%s/%d", swarm->systems[i].name,
                 (int)draw_between(&draw, 1, swarm->systems[i].nodes));
        cJSON *fault = cJSON_CreateObject();
        cJSON_AddStringToObject(fault, "name", name);
        json_set_time(fault, "at", swarm->faults_end + 50 * SIM_MILLISECOND);
        json_set_time(fault, "for", swarm->minority_outage - 50 * SIM_MILLISECOND);
        if (which < 2) {
            cJSON_AddStringToObject(fault, fault_kind_name(kind), node);
        } else {
            cJSON *partition = cJSON_AddObjectToObject(fault, fault_kind_name(kind));
            cJSON *way = which == 2 ? partition : cJSON_AddObjectToObject(partition, "one-way");
            cJSON_AddStringToObject(way, which == 2 ? "isolate" : which == 3 ? "from" : "to", node);
            if (which > 2) {
                cJSON_AddStringToObject(way, which == 3 ? "to" : "from", swarm->systems[i].name);
            }
        }
        cJSON_AddItemToArray(faults, fault);
    }
}
