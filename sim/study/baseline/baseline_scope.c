#include "sim/study/baseline/baseline_scope.h"

#include "sim/base/hash.h"
#include "sim/base/memory.h"
#include "sim/study/baseline/baseline_internal.h"
#include "sim/study/sweep/record.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define PHASE "phase" /* in place of the kind of a fault */

/* ---- Today's scenario ---- */

/* A fault or a phase. Each has a window with its name. */
struct episode {
    const char *name, *kind;
    int64_t at_ms;
    struct phrase settings;        /* their hash; "": an older baseline lacks it */
    const struct episode *partner; /* the same one on the other side; NULL: none */
};

struct episodes {
    struct episode *items;
    uint32_t count;
};

static void add_episode(struct episodes *list, const char *name, const char *kind, int64_t at_ms,
                        struct phrase settings) {
    list->items = memory_grow(list->items, list->count, sizeof *list->items);
    list->items[list->count++] = (struct episode){.name = name, .kind = kind, .at_ms = at_ms, .settings = settings};
}

/* The name and the order of the keys change nothing. */
static uint64_t hash_settings(const cJSON *item) {
    uint64_t hash = 0;
    if (!cJSON_IsObject(item) && !cJSON_IsArray(item)) {
        char *text = cJSON_PrintUnformatted(item);
        hash = hash_text(text != NULL ? text : "");
        cJSON_free(text);
    }
    for (const cJSON *it = item != NULL ? item->child : NULL; it != NULL; it = it->next) {
        if (cJSON_IsArray(item)) {
            hash = hash_add(hash, hash_settings(it));
        } else if (strcmp(it->string, "name") != 0) {
            hash += hash_add(hash_text(it->string), hash_settings(it));
        }
    }
    return hash;
}

static struct phrase settings_of(const cJSON *root, const char *key, uint32_t index) {
    return phrase_of("%016" PRIx64, hash_settings(cJSON_GetArrayItem(json_get(root, key), (int)index)));
}

/* What begins after the end of the run tests nothing. */
static struct episodes list_episodes(const struct scenario *scenario) {
    struct episodes list = {0};
    cJSON *root = cJSON_Parse(scenario->resolved);
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fault_config *it = &scenario->faults[i];
        if (it->at < scenario->duration) {
            add_episode(&list, it->name, fault_kind_name(it->kind), it->at / SIM_MILLISECOND,
                        settings_of(root, "faults", i));
        }
    }
    for (uint32_t i = 0; i < scenario->phase_count; i++) {
        const struct phase_config *it = &scenario->phases[i];
        if (it->at < scenario->duration) {
            add_episode(&list, it->name, PHASE, it->at / SIM_MILLISECOND, settings_of(root, "phases", i));
        }
    }
    cJSON_Delete(root);
    return list;
}

static bool has_clients_in(const struct scenario *scenario, const char *name) {
    for (uint32_t w = 0; w < scenario->workload_count; w++) {
        const struct workload_config *workload = &scenario->workloads[w];
        for (uint32_t i = 0; workload->client_regions != NULL && i < workload->clients; i++) {
            const uint32_t region = workload->client_regions[i];
            if (region != CONFIG_NO_REGION && strcmp(scenario->network.regions[region], name) == 0) {
                return true;
            }
        }
    }
    return false;
}

void baseline_put_scope(struct json_writer *json, const struct scenario *scenario) {
    const struct episodes episodes = list_episodes(scenario);
    json_begin_array(json, "faults");
    for (uint32_t i = 0; i < episodes.count; i++) {
        json_begin_object(json, NULL);
        json_put_string(json, "name", episodes.items[i].name);
        json_put_string(json, "kind", episodes.items[i].kind);
        json_put_count(json, "at_ms", (uint64_t)episodes.items[i].at_ms);
        json_put_string(json, "settings", episodes.items[i].settings.text);
        json_end(json);
    }
    json_end(json);
    free(episodes.items);
    json_begin_array(json, "regions");
    for (uint32_t i = 0; i < scenario->network.region_count; i++) {
        if (has_clients_in(scenario, scenario->network.regions[i])) {
            json_put_string(json, NULL, scenario->network.regions[i]);
        }
    }
    json_end(json);
    baseline_put_guarantees(json, scenario);
    baseline_put_survival(json, scenario);
    baseline_put_expectations(json, scenario);
}

/* ---- Comparing ---- */

static void add_dropped(struct baseline_scope *scope, const char *what, const char *name) {
    for (uint32_t i = 0; i < scope->dropped_count; i++) {
        if (strcmp(scope->dropped[i].what, what) == 0 && strcmp(scope->dropped[i].name, name) == 0) {
            return;
        }
    }
    scope->dropped = memory_grow(scope->dropped, scope->dropped_count, sizeof *scope->dropped);
    scope->dropped[scope->dropped_count++] = (struct baseline_part){what, name};
}

static void pair_episodes(const struct episodes *old, const struct episodes *new, bool by_time, bool by_name) {
    for (uint32_t i = 0; i < old->count; i++) {
        struct episode *one = &old->items[i];
        for (uint32_t k = 0; k < new->count && one->partner == NULL; k++) {
            struct episode *other = &new->items[k];
            const bool differs =
                (by_time && one->at_ms != other->at_ms) || (by_name && strcmp(one->name, other->name) != 0);
            if (other->partner == NULL && strcmp(one->kind, other->kind) == 0 && !differs) {
                one->partner = other;
                other->partner = one;
            }
        }
    }
}

static bool has_changed(const struct episode *old) {
    return old->at_ms != old->partner->at_ms ||
           (old->settings.text[0] != '\0' && strcmp(old->settings.text, old->partner->settings.text) != 0);
}

/* A fault may have another name or another time. The time counts first, because names such as crash-2 shift when an
 * earlier fault is deleted. */
static void compare_episodes(const cJSON *stored, const struct episodes *new, struct baseline_scope *scope) {
    struct episodes old = {0};
    const cJSON *item;
    cJSON_ArrayForEach(item, stored) {
        const char *settings = cJSON_GetStringValue(json_get(item, "settings"));
        add_episode(&old, json_get(item, "name")->valuestring, json_get(item, "kind")->valuestring,
                    (int64_t)json_get(item, "at_ms")->valuedouble, phrase_of("%s", settings != NULL ? settings : ""));
    }
    pair_episodes(&old, new, true, true);
    pair_episodes(&old, new, true, false);
    pair_episodes(&old, new, false, true);
    for (uint32_t i = 0; i < old.count; i++) {
        const struct episode *it = &old.items[i];
        const char *name = it->partner != NULL ? it->partner->name : NULL;
        if (name == NULL) {
            add_dropped(scope, strcmp(it->kind, PHASE) == 0 ? PHASE : "fault", it->name);
            scope->has_other_periods = true;
        }
        if (name != NULL && scope->changed_fault == NULL && has_changed(it)) {
            scope->changed_fault = name;
        }
        if (name == NULL || strcmp(name, it->name) != 0) {
            scope->renamed = memory_grow(scope->renamed, scope->renamed_count, sizeof *scope->renamed);
            scope->renamed[scope->renamed_count++] = (struct baseline_renaming){it->name, name};
        }
    }
    free(old.items);
}

static bool is_window_of_episode(const char *window) {
    return !text_has_word("all " WINDOW_NORMAL " " RESTATING_WINDOWS, window) && !record_is_of_table(window) &&
           strcmp(window, WINDOW_NORMAL " operation") != 0 && strcmp(window, RECORD_UNCOVERED) != 0 &&
           strstr(window, RECORD_FROM_REGION) == NULL;
}

/* For a baseline that has only its windows to tell what it has compared. */
static void compare_window(const char *window, const struct scenario *scenario, const struct episodes *new,
                           struct baseline_scope *scope) {
    static const char of_region[] = "all" RECORD_FROM_REGION;
    if (strncmp(window, of_region, strlen(of_region)) == 0 && !has_clients_in(scenario, window + strlen(of_region))) {
        add_dropped(scope, "region", window + strlen(of_region));
    }
    for (uint32_t i = 0; i < new->count; i++) {
        if (strcmp(new->items[i].name, window) == 0) {
            return;
        }
    }
    if (is_window_of_episode(window)) {
        add_dropped(scope, "fault or phase", window);
    }
}

struct baseline_scope baseline_compare_scope(const struct baseline *baseline, struct store *store,
                                             const struct scenario *scenario) {
    const cJSON *kept = baseline_find_kept(baseline, store), *item, *window;
    struct baseline_scope scope = {.is_stored = json_get(kept, "guarantees") != NULL};
    if (kept == NULL) {
        return scope;
    }
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        scope.is_light |= workload_is_light(&scenario->workloads[i]);
    }
    const bool is_changed = scope.is_changed = baseline_is_changed(baseline, kept, store, scenario);
    baseline_compare_guarantees(kept, scenario, &scope);
    baseline_compare_survival(kept, scenario, &scope);
    const struct episodes episodes = list_episodes(scenario);
    if (is_changed && scope.is_stored) {
        compare_episodes(json_get(kept, "faults"), &episodes, &scope);
        cJSON_ArrayForEach(item, json_get(kept, "regions")) {
            if (!has_clients_in(scenario, item->valuestring)) {
                add_dropped(&scope, "region", item->valuestring);
            }
        }
    } else if (is_changed) {
        cJSON_ArrayForEach(item, json_get(kept, "metrics")) {
            cJSON_ArrayForEach(window, item) {
                compare_window(window->string, scenario, &episodes, &scope);
            }
        }
    }
    free(episodes.items);
    baseline_compare_expectations(kept, scenario, &scope);
    assert(scope.is_stored || scope.lost_count + scope.renamed_count == 0); /* so an older one keeps its verdict */
    return scope;
}

void baseline_free_scope(struct baseline_scope *scope) {
    free(scope->lost);
    free(scope->dropped);
    free(scope->renamed);
    free((void *)scope->weakened);
    *scope = (struct baseline_scope){0};
}

struct phrase baseline_find_window(const struct baseline_scope *scope, const char *window) {
    if (scope->has_other_periods && record_is_of_table(window)) {
        return (struct phrase){""};
    }
    for (uint32_t i = 0; i < scope->renamed_count; i++) {
        const struct baseline_renaming *it = &scope->renamed[i];
        if (strncmp(window, it->was, strlen(it->was)) != 0) {
            continue;
        }
        const char *rest = window + strlen(it->was);
        if (*rest != '\0' && strncmp(rest, RECORD_FROM_REGION, strlen(RECORD_FROM_REGION)) != 0) {
            continue;
        }
        return it->is != NULL ? phrase_of("%s%s", it->is, rest) : phrase_of("%s", "");
    }
    return phrase_of("%s", window);
}
