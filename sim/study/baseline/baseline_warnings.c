/* The warnings of a baseline. It stores only their kinds, because another release may word them differently. It also
 * lists the kinds that its release knew, so that a new kind is not taken for a change. */
#include "sim/study/baseline/baseline_internal.h"

#include <string.h>

enum { LEAST_SEEDS = 20 }; /* with fewer, a warning that only some runs have is too often in most of them */

void baseline_put_known_warnings(struct json_writer *json) {
    json_begin_array(json, "known_warnings");
    for (int kind = 0; kind < FINDING_KINDS; kind++) {
        json_put_string(json, NULL, finding_kinds[kind].name);
    }
    json_end(json);
}

/* The most runs that have one warning of this kind. A failure counts too. */
static uint64_t count_runs(const struct findings *pool, int kind) {
    uint64_t runs = 0;
    for (const struct run_finding *it = pool->items; it < pool->items + pool->count; it++) {
        if ((int)it->fact.kind == kind && it->fact.level != FINDING_NOTE && it->runs > runs) {
            runs = it->runs;
        }
    }
    return runs;
}

void baseline_put_warnings(struct json_writer *json, const struct findings *pool) {
    json_begin_array(json, "warnings");
    for (int kind = 0; kind < FINDING_KINDS; kind++) {
        if (count_runs(pool, kind) > 0) {
            json_put_string(json, NULL, finding_kinds[kind].name);
        }
    }
    json_end(json);
}

static bool has_name(const cJSON *names, const char *name) {
    const cJSON *item;
    cJSON_ArrayForEach(item, names) {
        if (strcmp(item->valuestring, name) == 0) {
            return true;
        }
    }
    return false;
}

void baseline_compare_warnings(const struct baseline *baseline, const cJSON *kept, const struct findings *pool,
                               struct baseline_result *result) {
    const cJSON *known = json_get(baseline->stored.tree, "known_warnings"), *had = json_get(kept, "warnings");
    for (int kind = 0; kind < FINDING_KINDS && had != NULL; kind++) {
        const char *name = finding_kinds[kind].name;
        const uint64_t runs = count_runs(pool, kind);
        const bool is_verdict = kind == FINDING_VIOLATED || kind == FINDING_UNDECIDED; /* `test` judges those */
        if (is_verdict || 2 * runs <= pool->runs || !has_name(known, name) || has_name(had, name)) {
            continue;
        }
        if (pool->runs >= LEAST_SEEDS) {
            baseline_add_finding(result, BASELINE_WARNED, name, "all", 0, (double)runs / (double)pool->runs);
        } else if (result->wanted < LEAST_SEEDS) {
            result->wanted = LEAST_SEEDS;
        }
    }
}
