#include "sim/search/hunt/bounded/bounded_faults.h"

#include "sim/format/json.h"
#include "sim/run/checks/claim_bound.h"
#include "sim/scenario/derive.h"

#include <stdio.h>

enum { MOST_BOUNDED_FAULTS = 200 };

/* The strictest of all bounds; most_nodes is UINT32_MAX if there is none. */
static struct claim_bound find_strictest_bound(const struct scenario *draft, bool *has_free_claim) {
    struct claim_bound strictest = {.most_nodes = UINT32_MAX};
    for (uint32_t s = 0; s < draft->system_count; s++) {
        const struct model *model = draft->systems[s].model;
        for (const struct claim *it = model->claims; it != NULL && it->check != NULL; it++) {
            const struct claim_bound *bound = claim_bound_of(model, it->check);
            *has_free_claim = *has_free_claim || bound == NULL;
            if (bound != NULL && bound->most_nodes < strictest.most_nodes) {
                strictest.most_nodes = bound->most_nodes;
            }
            if (bound != NULL && bound->time_apart > strictest.time_apart) {
                strictest.time_apart = bound->time_apart;
            }
            strictest.check = bound != NULL ? bound->check : strictest.check;
        }
    }
    return strictest;
}

/* Makes room for three faults, and lets the clients go on meanwhile. */
static void lengthen_bounded_run(struct swarm *swarm, sim_time time_apart) {
    const sim_time more = 3 * (time_apart + SIM_SECOND) - swarm->faults_end;
    for (uint32_t i = 0; more > 0 && derive_workload(swarm->root, i) != NULL; i++) {
        sim_time until = 0;
        if (json_read_time(json_get(derive_workload(swarm->root, i), "until"), &until) && until >= swarm->faults_end) {
            json_set_time(derive_workload(swarm->root, i), "until", until + more);
        }
    }
    if (more > 0) {
        swarm->faults_end += more;
        swarm->end += more;
        json_set_time(swarm->root, "duration", swarm->end);
    }
}

void bounded_faults_choose(struct swarm *swarm, const struct scenario *draft) {
    bool has_free_claim = false;
    struct draw draw = swarm_topic(swarm, "bounded faults");
    const struct claim_bound bound = find_strictest_bound(draft, &has_free_claim);
    swarm->is_bounded = bound.check != NULL && !swarm->options->goes_beyond;
    if (swarm->is_bounded && has_free_claim) {
        swarm->is_bounded = swarm->wanted != NULL
                                ? claim_bound_of(draft->systems[0].model, swarm->wanted->check) != NULL
                                : swarm_chance(&draw, 0.5);
    }
    if (swarm->is_bounded) { /* these would harm nodes for good, or for long */
        swarm->profile = swarm->profile->ending != ENDING_NONE ? swarm_profiles : swarm->profile;
        swarm->cuts_for_good = swarm->loses_node = false;
        swarm->minority_outage = 0;
        lengthen_bounded_run(swarm, bound.time_apart);
    }
}

bool bounded_faults_allow(const struct swarm *swarm, const char *check) {
    for (uint32_t i = 0; i < swarm->system_count && !swarm->is_bounded && !swarm->options->goes_beyond; i++) {
        if (swarm->systems[i].model != NULL && claim_bound_of(swarm->systems[i].model, check) != NULL) {
            return false;
        }
    }
    return true;
}

/* Neighbours, because they often stand in for each other. Otherwise, any nodes. */
static cJSON *draw_bounded_targets(struct draw *draw, const struct system_config *system, uint32_t most) {
    const uint32_t count = (uint32_t)draw_between(draw, 1, most < system->nodes ? most : system->nodes);
    const uint32_t stride = swarm_chance(draw, 0.5) ? 1 : (uint32_t)draw_between(draw, 1, system->nodes / count);
    const uint32_t first = (uint32_t)draw_below(draw, system->nodes);
    cJSON *targets = cJSON_CreateArray();
    for (uint32_t i = 0; i < count; i++) {
        cJSON_AddItemToArray(targets, swarm_name_member(system, (first + i * stride) % system->nodes));
    }
    return targets;
}

void bounded_faults_draw(struct swarm *swarm, const struct scenario *draft) {
    static const enum fault_kind simple[] = {FAULT_CRASH,     FAULT_KILL_PROCESS, FAULT_TORN_WRITE, FAULT_LOSE_DISK,
                                             FAULT_PARTITION, FAULT_PAUSE,        FAULT_STALL_DISK};
    enum fault_kind kinds[sizeof simple / sizeof simple[0]];
    uint32_t kind_count = 0;
    for (size_t i = 0; i < sizeof simple / sizeof simple[0]; i++) {
        kinds[kind_count] = simple[i];
        kind_count += swarm_is_allowed(swarm, simple[i]);
    }
    bool has_free_claim = false;
    const struct claim_bound bound = find_strictest_bound(draft, &has_free_claim);
    struct draw draw = swarm_topic(swarm, "bounded schedule");
    derive_drop(swarm->root, KEY_FAULTS);
    cJSON_AddArrayToObject(swarm->root, "faults");
    if (swarm->options->model != NULL) { /* a drawn loss would hit all nodes, all the time */
        cJSON_DeleteItemFromObjectCaseSensitive(cJSON_GetObjectItemCaseSensitive(swarm->root, "network"), "loss");
    }
    sim_time at = SWARM_FAULTS_BEGIN + bound.time_apart + swarm_time(&draw, 1, 1000);
    for (uint32_t number = 1; kind_count > 0 && at < swarm->faults_end && number <= MOST_BOUNDED_FAULTS; number++) {
        const struct system_config *system = &draft->systems[draw_below(&draw, draft->system_count)];
        const enum fault_kind kind = kinds[draw_below(&draw, kind_count)];
        const sim_time drawn = swarm_time(&draw, swarm->scale, 2000 * swarm->scale);
        const sim_time length = drawn < swarm->faults_end - at ? drawn : swarm->faults_end - at;
        char name[32];
        snprintf(name, sizeof name, "bounded-%u", number);
        cJSON *targets = draw_bounded_targets(&draw, system, bound.most_nodes);
        if (kind == FAULT_PARTITION) {
            cJSON_AddItemToObject(derive_add_cut(swarm->root, name, at, length), "isolate", targets);
        } else {
            cJSON_AddItemToObject(derive_add_fault(swarm->root, name, at, length), fault_kind_name(kind), targets);
        }
        at += length + bound.time_apart + swarm_time(&draw, 0.01, 500);
    }
}
