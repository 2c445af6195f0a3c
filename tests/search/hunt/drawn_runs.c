/* Prints what hunts draw for a model, and everything that a few of these runs report. The script drawn_results compares
 * checksums of it; to see what changed, compare the output of two builds.
 *
 * usage: drawn_runs [MODEL]      without a model, it lists them
 *        drawn_runs MODEL N      only the traces and the models of the first N seeds of a hunt
 *        drawn_runs MODEL N contents     their scenarios, operations and faults, for results/slips/pairs */
#include "models/registry.h"
#include "sim/base/hash.h"
#include "sim/evaluate/evaluate.h"
#include "sim/report/story/story.h"
#include "sim/report/summary/summary.h"
#include "sim/search/hunt/swarm.h"
#include "sim/search/trial/trial.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void add_run(const struct scenario *scenario, struct text *out) {
    const struct summary_host host = {.version = "", .build = "", .is_deterministic = -1};
    const struct run_options options = {
        .keep = KEEP_STEPS, .checks = CHECKS_DEFER_SOMETIMES, .linear_steps = TRIAL_CHECKER_STEPS};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    struct story story;
    story_tell(run, &story);
    text_add(out, "==== run %" PRIu64 ": %s\n", scenario->seed, verdict_name(result_verdict(run->result)));
    summary_json(run, "", &host, out);
    summary_series(run, out);
    for (uint32_t i = 0; i < story.count; i++) {
        text_add(out, "%" PRId64 " %s\n", story.lines[i].at, story.lines[i].text);
    }
    run_free(run);
}

static struct scenario *draw(const struct swarm_options *options, uint64_t seed) {
    struct text errors = {0};
    struct scenario *scenario = swarm_draw(options, seed, &errors);
    if (scenario == NULL) {
        fprintf(stderr, "seed %" PRIu64 ": %s", seed, errors.bytes);
        exit(1);
    }
    text_free(&errors);
    return scenario;
}

/* Draws the seeds from `first` on, and runs the first `runs` of them. */
static void print_hunt(const char *name, const struct swarm_options *options, uint64_t first, uint32_t draws,
                       uint32_t runs) {
    struct text drawn = {0}, results = {0};
    for (uint32_t i = 0; i < draws; i++) {
        struct scenario *scenario = draw(options, first + i);
        text_add(&drawn, "%s\n", scenario->resolved);
        swarm_describe(scenario, &drawn);
        if (i < runs) {
            add_run(scenario, &results);
        }
        scenario_free(scenario);
    }
    printf("==== %s\n%s%s", name, drawn.bytes, runs > 0 ? results.bytes : "");
    text_free(&drawn);
    text_free(&results);
}

/* Some faults depend on the seed alone, so each model gets different seeds. */
static void print_model(const struct model *model, uint64_t first) {
    const struct model_list models = {.models = model_registry, .count = model_registry_count};
    print_hunt("within", &(struct swarm_options){.models = &models, .model = model}, first, 25, 2);
    print_hunt("beyond", &(struct swarm_options){.models = &models, .model = model, .goes_beyond = true}, first + 100,
               8, 1);
    for (const struct boundary *at = model->boundaries; at != NULL && at->check != NULL; at++) {
        print_hunt("boundary", &(struct swarm_options){.models = &models, .model = model, .boundary = at}, first + 200,
                   2, at == model->boundaries);
    }
    struct scenario *given = draw(&(struct swarm_options){.models = &models, .model = model}, first);
    print_hunt("scenario", &(struct swarm_options){.models = &models, .scenario = given->resolved}, first + 300, 4, 0);
    scenario_free(given);
}

static void print_trace(const struct run *run, uint64_t seed) {
    printf("%" PRIu64 " %016" PRIx64, seed, world_hash(run->world));
    for (uint32_t i = 0; i < run->scenario->system_count; i++) {
        printf(" %s", run->scenario->systems[i].model->name);
    }
    printf("\n");
}

/* One line of JSON. A fault is its kind, its start and end in milliseconds, and its nodes as bits. */
static void print_contents(const struct run *run, uint64_t seed) {
    printf("{\"seed\": %" PRIu64 ", \"scenario\": ", seed);
    for (const char *at = run->scenario->resolved; *at != '\0'; at++) {
        putchar(*at == '\n' ? ' ' : *at);
    }
    printf(", \"operations\": [");
    const struct history *history = load_history(run->load);
    bool is_listed[OPERATION_COUNT] = {false};
    for (uint32_t i = 0; i < history->count; i++) {
        const enum operation_kind kind = (enum operation_kind)history->operations[i].kind;
        if (!is_listed[kind]) {
            printf("%s\"%s\"", i > 0 ? ", " : "", operation_name(kind));
        }
        is_listed[kind] = true;
    }
    printf("], \"faults\": [");
    for (uint32_t i = 0, listed = 0; i < cluster_occurrence_count(run->cluster); i++) {
        const struct fault_occurrence *it = cluster_occurrence(run->cluster, i);
        uint64_t nodes = 0;
        for (uint32_t target = 0; target < it->target_count; target++) {
            nodes |= UINT64_C(1) << it->targets[target] % 64;
        }
        if (it->nodes + it->messages_stopped + it->messages_changed + it->disk_writes > 0) {
            printf("%s[\"%s\", %" PRId64 ", %" PRId64 ", %" PRIu64 "]", listed++ > 0 ? ", " : "",
                   fault_kind_name(run->scenario->faults[it->fault].kind), it->start / SIM_MILLISECOND,
                   it->end / SIM_MILLISECOND, nodes);
        }
    }
    printf("]}\n");
}

static void print_runs(const struct model *model, uint64_t seeds, void (*print)(const struct run *run, uint64_t seed)) {
    const struct model_list models = {.models = model_registry, .count = model_registry_count};
    for (uint64_t seed = 1; seed <= seeds; seed++) {
        struct scenario *scenario =
            draw(&(struct swarm_options){.models = &models, .model = model, .starts = swarm_shipped}, seed);
        struct run *run =
            evaluate(scenario, &(struct run_options){.linear_steps = TRIAL_CHECKER_STEPS}, &evaluation_of_rows);
        print(run, seed);
        run_free(run);
        scenario_free(scenario);
    }
}

int main(int count, char **arguments) {
    for (size_t i = 0; i < model_registry_count; i++) {
        const struct model *model = model_registry[i];
        if (count == 1 && model_lacks(model) == NULL && strcmp(model->name, "program") != 0) {
            printf("%s\n", model->name);
        } else if (count > 2 && strcmp(model->name, arguments[1]) == 0) {
            print_runs(model, strtoull(arguments[2], NULL, 10), count > 3 ? print_contents : print_trace);
        } else if (count > 1 && strcmp(model->name, arguments[1]) == 0) {
            print_model(model, hash_text(model->name) % 1000 * 1000 + 1);
        }
    }
    return 0;
}
