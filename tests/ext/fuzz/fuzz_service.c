/* Whatever a design contains, reading it ends with a scenario or with error messages; and a scenario that is accepted
 * runs and is judged without a crash.
 *
 * It damages the designs given as arguments, in the same way in every run, and prints TAP. Most rounds replace whole
 * values and keys, so that the text stays JSON and reaches the reader of steps; the others damage bytes. The
 * environment variable FUZZ_ROUNDS sets the number of rounds. */
#include "models/registry.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/run/run.h"
#include "tests/fuzz/mutate.h"
#include "tests/fuzz/rounds.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ROUNDS = 1500, MOST_ITEMS = 4096, MOST_EVENTS = 3000 };

static const char *const words[] = {"[]",
                                    "{}",
                                    "null",
                                    "0",
                                    "-1",
                                    "2",
                                    "1e9",
                                    "0.5",
                                    "[1, 3]",
                                    "\"\"",
                                    "\".\"",
                                    "\"db\"",
                                    "\"db.\"",
                                    "\"db.a\"",
                                    "\"db.box\"",
                                    "\"cache.a\"",
                                    "\"jobs.a\"",
                                    "\"jobs.0\"",
                                    "\"kafka.a\"",
                                    "\"bank\"",
                                    "\"api.all\"",
                                    "\"front.all\"",
                                    "\"all\"",
                                    "\"id\"",
                                    "\"0s\"",
                                    "\"1ms\"",
                                    "\"292y\"",
                                    "\"error\"",
                                    "[{\"return\": \"ok\"}]",
                                    "[[], []]",
                                    NULL};
static const char *const keys[] = {
    "read",     "write",  "append", "delete",   "insert",      "increment",  "lease", "take",     "publish", "call",
    "parallel", "repeat", "batch",  "hold",     "transaction", "background", "do",    "on_error", "key",     "ttl",
    "need",     "of",     "in",     "consumes", "endpoints",   "every",      "db.a",  "jobs.a"};

struct items {
    cJSON *item[MOST_ITEMS], *parent[MOST_ITEMS];
    uint32_t count;
};

static void list_items(cJSON *parent, struct items *items) {
    for (cJSON *child = parent->child; child != NULL && items->count < MOST_ITEMS; child = child->next) {
        items->parent[items->count] = parent;
        items->item[items->count++] = child;
        list_items(child, items);
    }
}

/* Removes a value, renames its key, or replaces it with a word or with a copy of another value. */
static void damage_tree(struct draw *draw, cJSON *tree) {
    static struct items items;
    items.count = 0;
    list_items(tree, &items);
    if (items.count == 0) {
        return;
    }
    uint64_t at = draw_below(draw, items.count), how = draw_below(draw, 5);
    cJSON *item = items.item[at], *parent = items.parent[at];
    const cJSON *other = items.item[draw_below(draw, items.count)];
    for (uint32_t tries = 0; how == 4 && tries < 20 && other->type != item->type; tries++) {
        other = items.item[draw_below(draw, items.count)];
    }
    cJSON *added = how == 0   ? NULL
                   : how == 1 ? cJSON_Duplicate(item, true)
                   : how == 2 ? cJSON_Parse(words[draw_below(draw, sizeof words / sizeof words[0] - 1)])
                              : cJSON_Duplicate(other, true);
    cJSON_DetachItemViaPointer(parent, item);
    if (added != NULL && cJSON_IsObject(parent)) {
        cJSON_AddItemToObject(parent, how == 1 ? keys[draw_below(draw, sizeof keys / sizeof keys[0])] : item->string,
                              added);
    } else if (added != NULL) {
        cJSON_AddItemToArray(parent, added);
    }
    cJSON_Delete(item);
}

/* Returns whether the text is a scenario. */
static bool try_text(const char *text, size_t size) {
    const struct model_list models = {model_registry, model_registry_count};
    struct text errors = {0};
    struct scenario *scenario =
        scenario_parse(text, size, "fuzz.json", &(struct scenario_options){.models = &models}, &errors);
    if ((scenario == NULL) != (errors.length > 0)) {
        fprintf(stderr, "neither a scenario nor a message, or both\n");
        abort();
    }
    if (scenario != NULL && scenario->endpoint_count < 1000) {
        struct run *run = evaluation_begin(scenario, &(struct run_options){.keep = KEEP_STEPS}, &evaluation_of_rows);
        run_advance(run, scenario->duration, MOST_EVENTS);
        evaluation_finish(run);
        for (uint32_t i = 0; i < measures_metric_count(run->measures); i++) {
            double value;
            measures_value(run->measures, measures_metric_name(run->measures, i), measures_window(run->measures, 0),
                           &value);
        }
        run_free(run);
    }
    scenario_free(scenario);
    text_free(&errors);
    return scenario != NULL;
}

static bool try_round(struct draw *draw, const char *seed, size_t size) {
    static char bytes[MUTATE_MOST_BYTES];
    if (draw_below(draw, 5) == 0) {
        memcpy(bytes, seed, size);
        return try_text(bytes, mutate(draw, bytes, size, words));
    }
    cJSON *tree = cJSON_ParseWithLength(seed, size);
    for (uint64_t left = 1 + draw_below(draw, 2); left > 0; left--) {
        damage_tree(draw, tree);
    }
    char *text = cJSON_PrintUnformatted(tree);
    if (getenv("FUZZ_PRINT") != NULL) {
        fprintf(stderr, "%s\n", text);
    }
    bool is_accepted = try_text(text, strlen(text));
    cJSON_free(text);
    cJSON_Delete(tree);
    return is_accepted;
}

int main(int count, char **paths) {
    static char seed[MUTATE_MOST_BYTES];
    uint64_t rounds = rounds_count(ROUNDS);
    printf("1..%d\n", count - 1); /* first, so that a crash shows up as missing cases */
    for (int i = 1; i < count; i++) {
        size_t size = mutate_read(paths[i], seed);
        bool is_valid = try_text(seed, size);
        unsigned long long accepted = 0;
        for (uint64_t round = 0; round < rounds && is_valid; round++) {
            struct draw draw = draw_at(draw_key((uint64_t)i, DRAW_TEST, 0), rounds_first() + round);
            accepted += try_round(&draw, seed, size);
        }
        printf("%s %d - %llu mutations of design %d, of which %llu ran\n", accepted > 0 ? "ok" : "not ok", i,
               (unsigned long long)rounds, i, accepted);
        fflush(stdout);
    }
    return 0;
}
