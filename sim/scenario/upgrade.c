#include "sim/scenario/upgrade.h"

#include "sim/format/json_rewrite.h"
#include "sim/scenario/designs.h"
#include "sim/scenario/results.h"

#include <string.h>

enum { LAST_UNNUMBERED_RESULTS = 5, LAST_LINK_WITH_VERSIONS = 2 };

/* ---- Names ---- */

static const struct {
    const char *type, *old, *name;
} renamed_keys[] = {{"scenario", "chance", "reseed"},
                    {"workload", "besides", "extra_operations"},
                    {"workload", "lives", "time_to_crash"},
                    {"workload", "absence", "downtime"}};
enum { RENAMED_KEYS = sizeof renamed_keys / sizeof renamed_keys[0] };

static const char deleted_findings[] =
    "successes-only closed-loop stale-bound few-requests no-twin normal-unknown idle-celebrities spared-clients "
    "spared-leader estimated-rtt bulk-under-loss too-large late-fault misleading-limit "
    "no-version version-differs light-copy uncopied-data unplaced-clients quorums-apart reordering chance-leader "
    "nodes-as-replicas keys-lose-majority";

const char *upgrade_key(const char *type, const char *key, size_t length) {
    for (size_t i = 0; i < RENAMED_KEYS; i++) {
        const char *old = renamed_keys[i].old;
        if (strlen(old) == length && strncmp(old, key, length) == 0 && text_is_same(renamed_keys[i].type, type)) {
            return renamed_keys[i].name;
        }
    }
    return NULL;
}

const char *upgrade_old_key(const char *type, const char *name) {
    for (size_t i = 0; i < RENAMED_KEYS; i++) {
        if (text_is_same(renamed_keys[i].name, name) && text_is_same(renamed_keys[i].type, type)) {
            return renamed_keys[i].old;
        }
    }
    return NULL;
}

static void drop_deleted_findings(cJSON *list) {
    for (cJSON *name = cJSON_IsArray(list) ? list->child : NULL, *next; name != NULL; name = next) {
        next = name->next;
        if (cJSON_IsString(name) && text_has_word(deleted_findings, name->valuestring)) {
            cJSON_Delete(cJSON_DetachItemViaPointer(list, name));
        }
    }
}

/* ---- Versions ---- */

static void refuse(struct source *source, const cJSON *item, const char *expected) {
    const struct json_place place = json_place_of(&source->places, item);
    char shown[80];
    problems_add(&source->problems, place.file, place.line, place.column, "%s: found %s; expected %s", item->string,
                 json_show(item, shown, sizeof shown), expected);
}

/* NULL: it is no version. */
static cJSON *defaults_of_version(const cJSON *version) {
    const double number = cJSON_GetNumberValue(version);
    if (number == 1 || number == 2) {
        return cJSON_CreateString(number == 1 ? DEFAULTS_TEXTBOOK : DEFAULTS_USUAL);
    }
    return cJSON_IsNull(version) ? cJSON_CreateNull() : NULL;
}

static void replace_version(struct source *source, cJSON *tree) {
    cJSON *version = cJSON_DetachItemFromObjectCaseSensitive(tree, "version");
    cJSON *defaults = defaults_of_version(version);
    if (defaults != NULL) {
        defaults->valueint = version->valueint; /* its place */
        cJSON_DeleteItemFromObjectCaseSensitive(tree, "defaults");
        cJSON_AddItemToObject(tree, "defaults", defaults);
    } else if (version != NULL) {
        refuse(source, version, "1 or 2; if a newer Spacelike wrote this file, read it with that one");
    }
    cJSON_Delete(version);
}

/* Only a saved failure has a use for the number. */
static void replace_revision(cJSON *tree) {
    cJSON *revision = cJSON_DetachItemFromObjectCaseSensitive(tree, "revision");
    if (cJSON_IsNumber(revision) && json_get(tree, "seed") != NULL && json_get(tree, "results") == NULL) {
        cJSON_AddItemToObject(tree, "results", revision);
    } else {
        cJSON_Delete(revision);
    }
}

void upgrade_scenario(struct source *source, cJSON *tree) {
    replace_version(source, tree);
    replace_revision(tree);
    drop_deleted_findings(cJSON_GetObjectItemCaseSensitive(tree, "allow"));
    drop_deleted_findings(cJSON_GetObjectItemCaseSensitive(tree, "deny"));
}

static bool chooses_defaults(const cJSON *tree) {
    return json_get(tree, "defaults") != NULL || json_get(tree, "version") != NULL || json_get(tree, "extends") != NULL;
}

void upgrade_inner_scenario(cJSON *tree) {
    if (cJSON_IsObject(tree) && json_get(tree, "defaults") == NULL) {
        cJSON *defaults = defaults_of_version(json_get(tree, "version"));
        designs_add(tree, "defaults", defaults != NULL ? defaults : cJSON_CreateString(DEFAULTS_TEXTBOOK));
        cJSON_DeleteItemFromObjectCaseSensitive(tree, "version");
    }
}

/* ---- Files that Spacelike wrote ---- */

static bool has_checksum(const cJSON *tree) {
    return json_get(json_get(tree, "let"), "checksum_as_written") != NULL;
}

/* `shrink` stated the seed and the faults, and kept only the expectation that fails. It named its result
 * NAME.small.json, or with --out added a checksum. The shapes of a game day have one too, but need not fail. */
static bool is_old_failure(const cJSON *tree, const char *name) {
    if (answer_is_of_hunt(cJSON_GetStringValue(json_get(tree, "answer")))) {
        return true;
    }
    const cJSON *expect = json_get(tree, "expect");
    const bool is_one_run = json_get(tree, "seed") != NULL && json_get(tree, "faults") != NULL;
    if (!is_one_run || expect == NULL || cJSON_GetArraySize(expect) > 1) {
        return false;
    }
    const bool has_small_name = strstr(name, ".small.json") != NULL || strstr(name, ".small-") != NULL;
    return has_small_name || (has_checksum(tree) && strstr(name, "shape-") == NULL);
}

void upgrade_file(struct source *source, cJSON *tree, const char *path) {
    const char *slash = strrchr(path, '/'), *name = slash != NULL ? slash + 1 : path;
    const cJSON *version = json_get(tree, "version");
    if (json_get(tree, "defaults") != NULL && version != NULL) {
        refuse(source, version, "no \"version\" beside \"defaults\", which has taken its place");
    }
    if (json_get(tree, "defaults") == NULL && json_get(tree, "revision") == NULL && is_old_failure(tree, name)) {
        designs_add(tree, "revision", cJSON_CreateNumber(LAST_UNNUMBERED_RESULTS));
    }
    const bool is_written =
        json_get(tree, "revision") != NULL || has_checksum(tree) || text_is_same(name, "run.scenario");
    if (is_written && !chooses_defaults(tree)) {
        upgrade_inner_scenario(tree);
    }
    if (!cJSON_IsString(version)) { /* otherwise it may be a name of "let" */
        upgrade_scenario(source, tree);
    }
}

/* ---- Links and baselines ---- */

void upgrade_link_text(uint64_t link_version, const char *text, struct text *out) {
    struct source source;
    source_init(&source);
    const uint32_t file = problems_add_file(&source.problems, "link", false);
    source.tree = json_parse(text, strlen(text), file, &source.places, &source.problems);
    if (link_version <= LAST_LINK_WITH_VERSIONS && cJSON_IsObject(source.tree) && !chooses_defaults(source.tree)) {
        cJSON *changed = cJSON_Duplicate(source.tree, true);
        designs_put(changed, "defaults", cJSON_CreateString(DEFAULTS_TEXTBOOK));
        json_rewrite(text, source.tree, changed, out);
        cJSON_Delete(changed);
    } else {
        text_add_bytes(out, text, strlen(text));
    }
    source_free(&source);
}

uint32_t upgrade_results_of(const cJSON *baseline) {
    const cJSON *stated = json_get(baseline, "results");
    const double number = cJSON_GetNumberValue(stated != NULL ? stated : json_get(baseline, "design_defaults"));
    return number >= 1 && number <= UINT32_MAX ? (uint32_t)number : 0;
}
