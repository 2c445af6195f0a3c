/* What a hunt adds for a design of services. Its bugs lie in the short time between two steps of a handler, which
 * faults at random times and a mild load rarely meet. So faults wait for steps, the messages of services come late or
 * twice, and requests come in crowds that share a key. */
#include "sim/base/units.h"
#include "sim/ext/services/design/design.h"
#include "sim/format/json.h"
#include "sim/search/hunt/swarm_internal.h"

#include <stdio.h>
#include <string.h>

/* ---- Time for messages to come again ---- */

static sim_time redelivery_of(const struct system_config *system) {
    for (const struct parameter *it = system->model->parameters; it != NULL && it->name != NULL; it++) {
        if (strcmp(it->name, "visibility") == 0 || strcmp(it->name, "session_timeout") == 0) {
            return *(const sim_time *)(const void *)((const char *)system->params + it->offset);
        }
    }
    return 0;
}

/* What a crashed consumer had taken comes again only after a timeout. A run that ends before would hide the repetition.
 */
static void wait_for_consumers(struct swarm *swarm, const struct service_design *design) {
    const sim_time longest = 900 * SIM_SECOND, margin = 5 * SIM_SECOND;
    sim_time needed = margin;
    for (uint32_t i = 0; i < design->table_count; i++) {
        const struct design_table *table = &design->tables[i];
        sim_time wait = table->consumer_count > 0 ? redelivery_of(&design->systems[table->system]) : 0;
        wait = (wait < longest ? wait : longest) + margin;
        needed = wait > needed ? wait : needed;
    }
    if (needed > swarm->quiet_period) {
        swarm->end += needed - swarm->quiet_period;
        swarm->quiet_period = needed;
        json_set_time(swarm->root, "duration", swarm->end);
    }
}

/* ---- Crowds ---- */

static void replace(cJSON *object, const char *key, cJSON *item) {
    cJSON_DeleteItemFromObjectCaseSensitive(object, key);
    cJSON_AddItemToObject(object, key, item);
}

/* The requests of a crowd follow each other within the time of a few steps. */
static cJSON *draw_crowds(struct draw *draw, sim_time from, sim_time until, int64_t size) {
    enum { CROWDS = 40 };
    cJSON *arrivals = cJSON_CreateObject(), *trace = cJSON_AddArrayToObject(arrivals, "trace");
    sim_time period = (until - from) / CROWDS / SIM_MILLISECOND * SIM_MILLISECOND;
    for (int64_t crowd = 0; crowd < CROWDS; crowd++) {
        sim_time at = from + crowd * period, gap = swarm_time(draw, 0.002, 20);
        gap = gap < period / size ? gap : period / size;
        for (int64_t i = 0; i < size; i++) {
            char text[40];
            units_write_duration(text, sizeof text, at);
            cJSON_AddItemToArray(trace, cJSON_CreateString(text));
            at += draw_between(draw, 0, gap / SIM_MICROSECOND) * SIM_MICROSECOND;
        }
    }
    return arrivals;
}

/* Two transfers deadlock only if each one's named key is the other's own key. A derived key has no choice of keys. */
static void crowd_named_keys(struct swarm *swarm, int most) {
    cJSON *system, *named;
    cJSON_ArrayForEach(system, cJSON_GetObjectItemCaseSensitive(swarm->root, "systems")) {
        cJSON_ArrayForEach(named, cJSON_GetObjectItemCaseSensitive(system, "named_keys")) {
            cJSON *choice = named->child;
            const cJSON *count = cJSON_IsObject(choice) ? json_get(choice, "count") : NULL;
            if (count != NULL && cJSON_IsNumber(count) && count->valuedouble > most) {
                cJSON_Delete(cJSON_DetachItemViaPointer(named, choice));
                cJSON_AddNumberToObject(cJSON_AddObjectToObject(named, "uniform"), "count", most);
            }
        }
    }
}

static void crowd_workload(struct swarm *swarm, const struct workload_config *config, cJSON *workload) {
    static const int key_counts[] = {1, 1, 2, 8};
    struct draw draw = swarm_topic(swarm, "crowds");
    int64_t size = draw_between(&draw, 2, 8);
    int key_count = key_counts[draw_below(&draw, 4)];
    cJSON *keys = cJSON_CreateObject();
    cJSON_AddNumberToObject(cJSON_AddObjectToObject(keys, "uniform"), "count", key_count);
    replace(workload, "keys", keys);
    crowd_named_keys(swarm, key_count);
    sim_time stop = swarm->end - swarm->quiet_period, until = config->until < stop ? config->until : stop;
    sim_time from = config->from > SWARM_FAULTS_BEGIN ? config->from : SWARM_FAULTS_BEGIN; /* stores have started */
    if (json_get(swarm->root, "phases") != NULL || from >= until) { /* phases set the rates themselves */
        return;
    }
    cJSON_DeleteItemFromObjectCaseSensitive(workload, "ramp");
    replace(workload, "arrivals", draw_crowds(&draw, from, until, size));
    replace(workload, "clients", cJSON_CreateNumber((double)(4 * size)));
}

/* A bound on a metric, or a label, is about the author's load. */
static bool has_only_checks(const char *goals) {
    cJSON *list = goals != NULL ? cJSON_Parse(goals) : NULL;
    const cJSON *goal;
    bool has = true;
    cJSON_ArrayForEach(goal, list) {
        has = has && json_get(goal, "check") != NULL;
    }
    cJSON_Delete(list);
    return has;
}

static void swarm_prepare_design(struct swarm *swarm, const struct scenario *draft) {
    struct draw draw = swarm_topic(swarm, "design");
    bool has_crowds = swarm_chance(&draw, 0.5) && has_only_checks(swarm->options->goals);
    wait_for_consumers(swarm, draft->design);
    cJSON *several = cJSON_GetObjectItemCaseSensitive(swarm->root, "workloads");
    cJSON *workload = several != NULL ? several->child : cJSON_GetObjectItemCaseSensitive(swarm->root, "workload");
    for (uint32_t i = 0; has_crowds && i < draft->workload_count; i++, workload = workload->next) {
        if (draft->workloads[i].kind == WORKLOAD_API) {
            crowd_workload(swarm, &draft->workloads[i], workload);
        }
    }
}

/* ---- Faults ---- */

/* A crash matters after a step that has changed something. A pause also matters after a read, whose value grows old. */
static bool is_worth_aiming_at(const struct design_step *step, enum fault_kind kind) {
    bool changes = step->kind == STEP_TRANSACTION || step->kind == STEP_CALL ||
                   (step_has_effect(step) && !step->is_in_transaction);
    return changes || (kind == FAULT_PAUSE && step->kind == STEP_READ);
}

/* NULL if the design has no such step. */
static const struct design_step *draw_step(struct draw *draw, const struct service_design *design,
                                           enum fault_kind kind) {
    const struct design_step *chosen = NULL;
    uint64_t count = 0;
    for (uint32_t i = 0; i < design->step_count; i++) {
        if (is_worth_aiming_at(&design->steps[i], kind) && draw_below(draw, ++count) == 0) {
            chosen = &design->steps[i];
        }
    }
    return chosen;
}

static cJSON *add_named(cJSON *faults, const char *name) {
    cJSON *fault = cJSON_CreateObject();
    cJSON_AddStringToObject(fault, "name", name);
    cJSON_AddItemToArray(faults, fault);
    return fault;
}

/* Most nodes are back soon, so that a caller's retry still finds them. */
static void add_aimed(const struct swarm *swarm, const struct service_design *design, const char *name, cJSON *faults) {
    struct draw draw = swarm_topic(swarm, name);
    enum fault_kind kind = swarm_chance(&draw, 0.3) ? FAULT_PAUSE : FAULT_CRASH;
    const struct design_step *step = draw_step(&draw, design, kind);
    if (step == NULL || !swarm_chance(&draw, 0.7)) {
        return;
    }
    const struct handler *handler = &design->handlers[step->handler];
    sim_time length = swarm_time(&draw, 5, kind == FAULT_PAUSE ? 3000 : 1000);
    sim_time gap = length + swarm_time(&draw, 500, 4000);
    int64_t count = (swarm->faults_end - SWARM_FAULTS_BEGIN) / gap;
    struct text after = {0};
    text_add(&after, "%s: %s", handler->name, step->text);
    cJSON *fault = add_named(faults, name);
    json_set_time(fault, "at", SWARM_FAULTS_BEGIN);
    json_set_time(fault, "every", gap);
    cJSON_AddNumberToObject(fault, "count", count > 1 ? (double)count : 1);
    cJSON_AddStringToObject(fault, "after", after.bytes);
    json_set_time(fault, "for", length);
    cJSON_AddStringToObject(fault, fault_kind_name(kind), design->systems[handler->system].name);
    text_free(&after);
}

/* Slows the messages between a service and one of its dependencies, so that one handler overtakes another. Or loses
 * some of the replies, so that requests and messages are repeated. */
static void add_bad_link(const struct swarm *swarm, const struct service_design *design, cJSON *faults) {
    struct draw draw = swarm_topic(swarm, "link");
    const struct handler *handler = &design->handlers[draw_below(&draw, design->handler_count)];
    const struct system_config *service = &design->systems[handler->system];
    if (service->use_count == 0 || !swarm_is_allowed(swarm, FAULT_DEGRADE) || !swarm_chance(&draw, 0.6)) {
        return;
    }
    uint32_t used = service->uses[draw_below(&draw, service->use_count)].system;
    if (used == UINT32_MAX) {
        return;
    }
    cJSON *fault = add_named(faults, "link");
    json_set_time(fault, "at", SWARM_FAULTS_BEGIN);
    json_set_time(fault, "for", (swarm->faults_end - SWARM_FAULTS_BEGIN) / SIM_MILLISECOND * SIM_MILLISECOND);
    cJSON *what = cJSON_AddObjectToObject(fault, fault_kind_name(FAULT_DEGRADE));
    bool is_outward = swarm_chance(&draw, 0.5);
    cJSON_AddStringToObject(what, is_outward ? "from" : "to", service->name);
    cJSON_AddStringToObject(what, is_outward ? "to" : "from", design->systems[used].name);
    cJSON *delay = cJSON_AddObjectToObject(cJSON_AddObjectToObject(what, "delay"), "lognormal");
    json_set_time(delay, "median", swarm_time(&draw, 1, 50));
    cJSON_AddNumberToObject(delay, "sigma", 1.5);
    if (swarm_chance(&draw, 0.4)) {
        cJSON_AddNumberToObject(what, swarm_chance(&draw, 0.5) ? "loss" : "duplicate", 0.1);
    }
}

/* Half of the seeds have no other faults, which would keep most requests from reaching the step. */
static void swarm_draw_design_faults(struct swarm *swarm, const struct service_design *design) {
    struct draw draw = swarm_topic(swarm, "other faults");
    if (swarm_chance(&draw, 0.5)) {
        swarm_draw_faults(swarm);
    } else {
        swarm->profile = swarm_profiles;
        cJSON_AddArrayToObject(swarm->root, "faults");
    }
    cJSON *faults = cJSON_GetObjectItemCaseSensitive(swarm->root, "faults");
    if (design->handler_count > 0) {
        add_aimed(swarm, design, "aimed-1", faults);
        add_aimed(swarm, design, "aimed-2", faults);
        add_bad_link(swarm, design, faults);
    }
}

static bool draw_for_services(struct swarm *swarm, enum drawing_stage stage, const struct scenario *draft,
                              const cJSON *expected) {
    (void)expected;
    if (draft->design != NULL && stage == DRAWING_SCHEDULE) {
        swarm_prepare_design(swarm, draft);
    } else if (draft->design != NULL && stage == DRAWING_FAULTS) {
        swarm_draw_design_faults(swarm, draft->design);
        return true;
    }
    return false;
}

const struct hunt_addition hunts_of_services = {.draw = draw_for_services};
