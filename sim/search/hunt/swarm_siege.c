/* Sieges: one fault that lasts for most of the storm. Short faults never outlast the timeouts after which nodes give up
 * on each other, and their restarts hide a node that is stuck. So half of these seeds have no other fault. */
#include "sim/format/json.h"
#include "sim/machine/family.h"
#include "sim/scenario/explain/model_groups.h"
#include "sim/search/hunt/swarm_steps.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

bool swarm_goes_deep(const struct swarm *swarm) {
    return swarm_is_plain(swarm->options) &&
           model_group_of(family_of_model(swarm->options->model->name)) == MODELS_MAIN;
}

/* ---- A partition that leaves no side a majority ---- */

static bool can_be_off(const struct model *model, const struct parameter *parameter) {
    for (const struct model_trait *it = model->traits; it != NULL && it->kind != TRAIT_NONE; it++) {
        if (it->kind == TRAIT_OFF_AT_ZERO && text_is_same(it->parameter, parameter->name)) {
            return true;
        }
    }
    return false;
}

static bool is_usually_off(const struct model *model, const struct parameter *parameter) {
    return can_be_off(model, parameter) && strcmp(parameter->preset, "\"0s\"") == 0;
}

void swarm_fit_to_siege(const struct swarm *swarm, cJSON *params) {
    struct draw draw = swarm_topic(swarm, "parameters of a siege");
    if (!swarm->profile->splits) {
        return;
    }
    for (const struct parameter *it = swarm->options->model->parameters; it->name != NULL; it++) {
        if (can_be_off(swarm->options->model, it) && json_get(params, it->name) != NULL && swarm_chance(&draw, 0.7)) {
            json_set_time(params, it->name,
                          is_usually_off(swarm->options->model, it) ? swarm_time(&draw, 1000, 2000) : 0);
        }
    }
}

/* A dependency keeps its repairs, because the hunted model relies on them. Its clients get a load that meets the siege
 * often enough. */
static void fit_other(const struct swarm *swarm, struct draw *draw) {
    cJSON *systems = cJSON_GetObjectItemCaseSensitive(swarm->root, "systems");
    cJSON *params =
        cJSON_GetObjectItemCaseSensitive(cJSON_GetObjectItemCaseSensitive(systems, swarm->other->name), "params");
    for (const struct parameter *it = swarm->other->model->parameters; it->name != NULL; it++) {
        if (is_usually_off(swarm->other->model, it) && swarm_chance(draw, 0.7)) {
            json_set_time(params, it->name, swarm_time(draw, 1000, 2000));
        }
    }
    cJSON *arrivals = cJSON_CreateObject();
    cJSON_AddStringToObject(arrivals, "poisson", "5/s");
    cJSON *workload = cJSON_GetObjectItemCaseSensitive(swarm->root, "workload");
    cJSON_DeleteItemFromObjectCaseSensitive(workload, "arrivals");
    cJSON_AddItemToObject(workload, "arrivals", arrivals);
}

static cJSON *add_siege(const struct swarm *swarm, cJSON *faults, const char *name, sim_time length) {
    cJSON *fault = cJSON_CreateObject();
    cJSON_AddStringToObject(fault, "name", name);
    json_set_time(fault, "at", swarm->faults_end - length);
    json_set_time(fault, "for", length);
    cJSON_AddItemToArray(faults, fault);
    return fault;
}

static void split(const struct swarm *swarm, const struct swarm_system *system, uint32_t size, struct draw *draw,
                  cJSON *faults) {
    assert(size >= 1 && 2 * size <= system->nodes);
    const uint32_t first = (uint32_t)draw_below(draw, system->nodes);
    const int64_t storm_ms = (swarm->faults_end - SWARM_FAULTS_BEGIN) / SIM_MILLISECOND;
    const sim_time length = draw_between(draw, storm_ms / 2, storm_ms * 9 / 10) * SIM_MILLISECOND;
    cJSON *fault = add_siege(swarm, faults, "no-majority", length), *group = NULL;
    cJSON *groups = cJSON_AddArrayToObject(cJSON_AddObjectToObject(fault, fault_kind_name(FAULT_PARTITION)), "groups");
    for (uint32_t i = 0; i < system->nodes; i++) {
        char name[96];
        snprintf(name, sizeof name, "%s/%u", system->name, (first + i) % system->nodes + 1);
        if (i % size == 0) {
            group = cJSON_CreateArray();
            cJSON_AddItemToArray(groups, group);
        }
        cJSON_AddItemToArray(group, cJSON_CreateString(name));
    }
}

/* ---- Many lost messages, under a load that keeps several writes in flight ---- */

/* Holders of read leases depend on far more messages than a leader's own lease does. */
static bool lends_leases(const struct swarm *swarm) {
    cJSON *holders = swarm_parameter(swarm, "read_leases");
    const bool lends =
        cJSON_GetArraySize(holders) > 0 || (cJSON_IsString(holders) && strcmp(holders->valuestring, "all") == 0);
    cJSON_Delete(holders);
    return lends;
}

static void lose_under_load(struct swarm *swarm, struct draw *draw, cJSON *faults) {
    cJSON *fault = add_siege(swarm, faults, "heavy-loss", swarm->faults_end - SWARM_FAULTS_BEGIN);
    cJSON *what = cJSON_AddObjectToObject(fault, fault_kind_name(FAULT_DEGRADE));
    cJSON_AddStringToObject(what, "from", "all");
    cJSON_AddStringToObject(what, "to", "all");
    cJSON_AddNumberToObject(what, "loss", (double)draw_between(draw, 4, 7) / 20);
    cJSON *workload = cJSON_CreateObject();
    cJSON_AddStringToObject(workload, "kind", "kv");
    cJSON_AddNumberToObject(workload, "clients", 20);
    json_set_time(workload, "until", swarm->faults_end);
    cJSON_AddStringToObject(cJSON_AddObjectToObject(workload, "arrivals"), "poisson", "300/s");
    cJSON *mix = cJSON_AddObjectToObject(workload, "mix");
    cJSON_AddNumberToObject(mix, "read", 0.8);
    cJSON_AddNumberToObject(mix, "write", 0.2);
    cJSON *keys = cJSON_AddObjectToObject(cJSON_AddObjectToObject(workload, "keys"), "uniform");
    cJSON_AddNumberToObject(keys, "count", (double)draw_between(draw, 3, 6));
    cJSON_AddStringToObject(workload, "route", "random");
    json_set_time(workload, "deadline", (sim_time)swarm_round(3e8 * swarm->scale));
    cJSON_ReplaceItemInObjectCaseSensitive(swarm->root, "workload", workload);
    swarm->is_overloaded = swarm->is_rare = true;
    swarm->cuts_for_good = false;
}

/* ---- Choosing ---- */

bool swarm_draw_siege(struct swarm *swarm, cJSON *faults) {
    struct draw draw = swarm_topic(swarm, "siege");
    if (!swarm_goes_deep(swarm) || swarm_tests_extension(swarm) || swarm->profile->draw_load != NULL) {
        return false;
    }
    const struct swarm_system *hunted = &swarm->systems[0];
    if (swarm_is_allowed(swarm, FAULT_PARTITION) && swarm->other != NULL && swarm_chance(&draw, 0.6)) {
        fit_other(swarm, &draw);
        split(swarm, swarm->other, swarm->other->nodes / 2, &draw, faults); /* some keys still have a quorum */
        return swarm_chance(&draw, 0.5);
    }
    if (swarm_is_allowed(swarm, FAULT_PARTITION) && swarm->profile->splits && hunted->nodes > 1) {
        split(swarm, hunted, 1 + (uint32_t)draw_below(&draw, hunted->nodes / 2), &draw, faults);
        return swarm_chance(&draw, 0.5);
    }
    if (swarm_is_allowed(swarm, FAULT_DEGRADE) && swarm->tried == NULL && swarm_reads_by_lease(swarm) &&
        lends_leases(swarm) && swarm->seed % 3 == 0) {
        lose_under_load(swarm, &draw, faults);
        return true;
    }
    return false;
}
