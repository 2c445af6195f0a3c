#include "sim/search/trial/pin_faults.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/search/trial/trial.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct resolution {
    struct run *run;
    uint32_t endpoints;
    bool *acts;           /* one matrix of links per occurrence, indexed by from * endpoints + to */
    uint32_t occurrences; /* number of occurrences in `acts` */
};

/* ---- Recorded during the run ---- */

static void on_fault(void *context, uint32_t occurrence, bool starts) {
    struct resolution *resolution = context;
    if (!starts) {
        return;
    }
    size_t size = (size_t)resolution->endpoints * resolution->endpoints;
    resolution->acts = memory_resize(resolution->acts, (occurrence + 1) * size, sizeof *resolution->acts);
    resolution->occurrences = occurrence + 1;
    for (node_id from = 0; from < resolution->endpoints; from++) {
        for (node_id to = 0; to < resolution->endpoints; to++) {
            resolution->acts[occurrence * size + from * resolution->endpoints + to] =
                cluster_occurrence_acts(resolution->run->cluster, occurrence, from, to);
        }
    }
}

static const bool *row_of(const struct resolution *resolution, uint32_t occurrence, node_id from) {
    size_t size = (size_t)resolution->endpoints * resolution->endpoints;
    return resolution->acts + occurrence * size + (size_t)from * resolution->endpoints;
}

/* ---- Written as faults ---- */

/* Clients cannot be named as targets, so a partition that cuts off some of them cannot be pinned. */
static bool cuts_clients(const struct resolution *resolution, uint32_t occurrence) {
    uint32_t nodes = resolution->run->scenario->node_count;
    for (node_id from = 0; from < resolution->endpoints; from++) {
        for (node_id to = 0; to < resolution->endpoints; to++) {
            if ((from >= nodes || to >= nodes) && row_of(resolution, occurrence, from)[to]) {
                return true;
            }
        }
    }
    return false;
}

static cJSON *name_of(const struct resolution *resolution, node_id node) {
    return cJSON_CreateString(cluster_name(resolution->run->cluster, node));
}

static bool has_same_row(const struct resolution *resolution, uint32_t occurrence, node_id a, node_id b) {
    uint32_t nodes = resolution->run->scenario->node_count;
    return memcmp(row_of(resolution, occurrence, a), row_of(resolution, occurrence, b), nodes * sizeof(bool)) == 0;
}

static bool is_cut(const struct resolution *resolution, uint32_t occurrence, node_id from) {
    uint32_t nodes = resolution->run->scenario->node_count;
    return memchr(row_of(resolution, occurrence, from), 1, nodes * sizeof(bool)) != NULL;
}

/* Nodes that lose the same links form a group. Returns whether each group is cut off from all other groups, so that the
 * fault is a single partition into groups. */
static bool is_grouped(const struct resolution *resolution, uint32_t occurrence) {
    uint32_t nodes = resolution->run->scenario->node_count;
    for (node_id a = 0; a < nodes; a++) {
        for (node_id b = 0; b < nodes; b++) {
            bool are_both = is_cut(resolution, occurrence, a) && is_cut(resolution, occurrence, b);
            bool is_apart = are_both && !has_same_row(resolution, occurrence, a, b);
            if (row_of(resolution, occurrence, a)[b] != is_apart) {
                return false;
            }
        }
    }
    return true;
}

static cJSON *group_of(const struct resolution *resolution, uint32_t occurrence, node_id like) {
    cJSON *group = cJSON_CreateArray();
    for (node_id node = 0; node < resolution->run->scenario->node_count; node++) {
        if (has_same_row(resolution, occurrence, like, node)) {
            cJSON_AddItemToArray(group, name_of(resolution, node));
        }
    }
    return group;
}

static bool is_first_of_group(const struct resolution *resolution, uint32_t occurrence, node_id node) {
    for (node_id before = 0; before < node; before++) {
        if (has_same_row(resolution, occurrence, before, node)) {
            return false;
        }
    }
    return is_cut(resolution, occurrence, node);
}

static cJSON *nodes_reached(const struct resolution *resolution, uint32_t occurrence, node_id from) {
    cJSON *reached = cJSON_CreateArray();
    for (node_id to = 0; to < resolution->run->scenario->node_count; to++) {
        if (row_of(resolution, occurrence, from)[to]) {
            cJSON_AddItemToArray(reached, name_of(resolution, to));
        }
    }
    return reached;
}

static cJSON *when(const struct resolution *resolution, uint32_t index, uint32_t part) {
    const struct fault_occurrence *occurrence = cluster_occurrence(resolution->run->cluster, index);
    const struct fault_config *config = &resolution->run->scenario->faults[occurrence->fault];
    const char *name = config->name;
    uint32_t number = 1;
    for (uint32_t i = 0; i < index; i++) {
        number += cluster_occurrence(resolution->run->cluster, i)->fault == occurrence->fault;
    }
    char text[160];
    cJSON *fault = cJSON_CreateObject();
    /* The first occurrence keeps the fault's name, and thus its random draws for single messages. */
    snprintf(text, sizeof text, number == 1 ? "%s" : "%s.%u", name, number);
    size_t length = strlen(text);
    if (part > 0) {
        snprintf(text + length, sizeof text - length, "_%u", part);
    }
    cJSON_AddStringToObject(fault, "name", text);
    json_set_time(fault, "at", occurrence->due);
    if (config->after_text != NULL) {
        cJSON_AddStringToObject(fault, "after", config->after_text);
    }
    bool is_instant = occurrence->end == occurrence->start;
    if (!is_instant && occurrence->end < resolution->run->ended) {
        json_set_time(fault, "for", occurrence->end - occurrence->start);
    }
    return fault;
}

static void write_partition(const struct resolution *resolution, uint32_t index, cJSON *faults) {
    uint32_t nodes = resolution->run->scenario->node_count, parts = 0;
    if (is_grouped(resolution, index)) {
        cJSON *groups = cJSON_CreateArray();
        for (node_id node = 0; node < nodes; node++) {
            if (is_first_of_group(resolution, index, node)) {
                cJSON_AddItemToArray(groups, group_of(resolution, index, node));
            }
        }
        if (cJSON_GetArraySize(groups) >= 2) {
            cJSON *fault = when(resolution, index, 0);
            cJSON_AddItemToObject(cJSON_AddObjectToObject(fault, fault_kind_name(FAULT_PARTITION)), "groups", groups);
            cJSON_AddItemToArray(faults, fault);
        } else {
            cJSON_Delete(groups); /* the partition cut nothing */
        }
        return;
    }
    for (node_id node = 0; node < nodes; node++) {
        if (is_first_of_group(resolution, index, node)) {
            cJSON *fault = when(resolution, index, parts++);
            cJSON *one_way =
                cJSON_AddObjectToObject(cJSON_AddObjectToObject(fault, fault_kind_name(FAULT_PARTITION)), "one-way");
            cJSON_AddItemToObject(one_way, "from", group_of(resolution, index, node));
            cJSON_AddItemToObject(one_way, "to", nodes_reached(resolution, index, node));
            cJSON_AddItemToArray(faults, fault);
        }
    }
}

static cJSON *targets_of(const struct resolution *resolution, uint32_t index) {
    const struct fault_occurrence *occurrence = cluster_occurrence(resolution->run->cluster, index);
    cJSON *targets = cJSON_CreateArray();
    for (uint32_t i = 0; i < occurrence->target_count; i++) {
        cJSON_AddItemToArray(targets, name_of(resolution, occurrence->targets[i]));
    }
    return targets;
}

/* Replaces the ends "from" and "to", if the fault has them, by the nodes that it struck. */
static void put_ends(const struct resolution *resolution, uint32_t index, cJSON *what, cJSON *targets) {
    const struct fault_occurrence *occurrence = cluster_occurrence(resolution->run->cluster, index);
    if (occurrence->target_count > 0 && json_get(what, "from") != NULL) {
        cJSON_ReplaceItemInObjectCaseSensitive(what, "from", cJSON_Duplicate(targets, true));
    }
    if (occurrence->target_count > 0 && json_get(what, "to") != NULL) {
        cJSON_ReplaceItemInObjectCaseSensitive(what, "to", nodes_reached(resolution, index, occurrence->targets[0]));
    }
}

static void write_other(const struct resolution *resolution, uint32_t index, enum fault_kind kind, const cJSON *given,
                        cJSON *faults) {
    const char *key = fault_kind_name(kind);
    const cJSON *what = json_get(given, key);
    cJSON *fault = when(resolution, index, 0), *targets = targets_of(resolution, index);
    bool is_hit = cJSON_GetArraySize(targets) > 0;
    if (fault_kinds[kind].acts_on == FAULT_ON_LINKS && fault_kinds[kind].arguments != NULL) {
        cJSON *copy = cJSON_Duplicate(what, true);
        is_hit = is_hit || json_get(copy, "from") == NULL;
        put_ends(resolution, index, copy, targets);
        cJSON_Delete(targets);
        cJSON_AddItemToObject(fault, key, copy);
    } else if (json_get(what, "of") != NULL && json_get(what, "random") == NULL) { /* else `what` itself is a target */
        cJSON *copy = cJSON_Duplicate(what, true);
        cJSON_ReplaceItemInObjectCaseSensitive(copy, "of", targets);
        cJSON_AddItemToObject(fault, key, copy);
    } else {
        cJSON_AddItemToObject(fault, key, targets);
    }
    if (is_hit) {
        cJSON_AddItemToArray(faults, fault);
    } else {
        cJSON_Delete(fault); /* it had no target */
    }
}

static void write_faults(const struct resolution *resolution, cJSON *root, sim_time until, bool keeps_chance) {
    cJSON *given = cJSON_DetachItemFromObjectCaseSensitive(root, "faults");
    cJSON *faults = cJSON_AddArrayToObject(root, "faults");
    const struct run *run = resolution->run;
    for (uint32_t i = 0; i < run->scenario->fault_count && keeps_chance; i++) {
        enum fault_kind kind = run->scenario->faults[i].kind;
        if (fault_harms(kind, HARM_CHANCE)) {
            cJSON_AddItemToArray(faults, cJSON_Duplicate(cJSON_GetArrayItem(given, (int)i), true));
        }
    }
    for (uint32_t i = 0; i < resolution->occurrences; i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(run->cluster, i);
        enum fault_kind kind = run->scenario->faults[occurrence->fault].kind;
        const cJSON *item = cJSON_GetArrayItem(given, (int)occurrence->fault);
        bool is_chance = fault_harms(kind, HARM_CHANCE);
        /* A crash or pause of a node that is already down counts as having no effect, but may keep it down for
         * longer. */
        bool had_effect = fault_harms(kind, HARM_DOWN | HARM_PAUSE) ||
                          fault_touched_total(&run->scenario->faults[occurrence->fault], occurrence) > 0;
        if (occurrence->start > until || !had_effect || (is_chance && keeps_chance)) {
            continue;
        }
        if (kind == FAULT_PARTITION && cuts_clients(resolution, i)) {
            cJSON *fault = when(resolution, i, 0);
            const char *key = fault_kind_name(kind);
            cJSON_AddItemToObject(fault, key, cJSON_Duplicate(json_get(item, key), true));
            cJSON_AddItemToArray(faults, fault);
        } else if (kind == FAULT_PARTITION) {
            write_partition(resolution, i, faults);
        } else {
            write_other(resolution, i, kind, item, faults);
        }
    }
    cJSON_Delete(given);
}

static void write_times(const struct run *run, sim_time until, cJSON *times) {
    const struct history *history = load_history(run->load);
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        if (operation->workload == 0 && operation->invoked <= until) {
            char text[40];
            units_write_duration(text, sizeof text, operation->invoked);
            cJSON_AddItemToArray(times, cJSON_CreateString(text));
        }
    }
}

void pin_faults(const struct scenario *scenario, cJSON *root, sim_time until, bool keeps_chance, cJSON *times) {
    struct run_options options = {.checks = CHECKS_NO_CLAIMS, .catches_assertions = true, .linear_steps = 1};
    struct resolution resolution = {.run = evaluation_begin(scenario, &options, &evaluation_of_rows),
                                    .endpoints = scenario->endpoint_count};
    struct run *run = resolution.run;
    cluster_observe(run->cluster, (struct cluster_observer){.context = &resolution, .fault = on_fault});
    sim_time end = trial_reaches_end(scenario) ? scenario->duration : until;
    while (world_now(run->world) < end) {
        run_advance(run, end, UINT64_MAX);
    }
    run->ended = world_now(run->world);
    load_finish(run->load);
    write_faults(&resolution, root, until, keeps_chance);
    if (times != NULL) {
        write_times(run, until, times);
    }
    run_free(run);
    free(resolution.acts);
}
