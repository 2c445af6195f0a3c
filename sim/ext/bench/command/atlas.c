/* The atlas of partitions: what a shape costs there, and as a scenario of its own. The latter leaves out what `run`
 * adds: the start of a process, the models' claims, and the report. */
#include "sim/ext/bench/command/bench.h"

#include "sim/evaluate/evaluate.h"
#include "sim/search/gameday/atlas.h"

#include <assert.h>

enum { QUICK_SHAPES = 3 };

static void bench_design(struct bench *bench, const char *set) {
    struct scenario *scenario = bench_read(results_folder(), "partitions/five.json", &set, 1);
    struct atlas atlas = {.seeds = 1};
    struct text error = {0};
    const double start = bench_seconds();
    atlas_add_design(&atlas, scenario, &error);
    assert(error.length == 0);
    struct atlas_design *design = &atlas.designs[0];
    const uint32_t count = bench->quick ? QUICK_SHAPES : design->count;
    for (uint32_t i = 0; i < count; i++) {
        cut_try(&design->plan, &design->shapes[i], (struct cut_variant){scenario->seed, CUT_NOBODY});
    }
    const double middle = bench_seconds();
    for (uint32_t i = 0; i < count; i++) {
        struct text text = {0};
        atlas_add_scenario(design, i, &text);
        struct scenario *alone = bench_scenario(text.bytes, built_in_models(), NULL);
        run_free(evaluate(alone, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows));
        scenario_free(alone);
        text_free(&text);
    }
    const double shapes_per_s = count / (middle - start), alone_per_s = count / (bench_seconds() - middle);
    const char *name = design->plan.system->model->name;
    cJSON *group = json_object_at(json_object_at(bench->figures, "atlas"), name);
    bench_add(group, "runs_per_s", 1, shapes_per_s);
    bench_add(group, "alone_per_s", 1, alone_per_s);
    bench_say(bench, "atlas %-19s %6.0f shapes per second, %.1f times as many as alone\n", name, shapes_per_s,
              shapes_per_s / alone_per_s);
    atlas_free(&atlas);
    scenario_free(scenario);
}

void bench_atlas(struct bench *bench) {
    bench_design(bench, "design=Raft");
    bench_design(bench, "design=Zab");
}
