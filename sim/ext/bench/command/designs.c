/* Whole designs: the cost of a request, with its metrics and checks, as `spacelike run` computes them. */
#include "sim/evaluate/evaluate.h"
#include "sim/ext/bench/command/bench.h"

enum { REPETITIONS = 3, MOST_SETS = 4 };

static const struct design_case {
    const char *name, *title;
    const char *(*folder)(void);
    const char *file;
    const char *sets[MOST_SETS], *quick_sets[MOST_SETS]; /* as for --set; the second come after the first */
} cases[] = {
    {"web_shop",
     "web shop, 3000/s",
     scenario_folder,
     "new/web-shop.jsonc",
     {"workload.arrivals.poisson=3000/s"},
     {"duration=5s", "warmup=1s", "faults=[]"}},
    {"url_shortener",
     "URL shortener, 1000/s",
     results_folder,
     "speed/url-shortener.jsonc",
     {"workload.arrivals.poisson=1000/s", "systems.api.nodes=3", "systems.counter.nodes=2",
      "systems.kafka.params.partitions=6"},
     {"workload.until=10s", "duration=11s"}},
    {"url_shortener_large",
     "URL shortener, 100,000/s",
     results_folder,
     "speed/url-shortener.jsonc",
     {"workload.until=10s", "duration=11s"},
     {"workload.until=5.1s", "duration=5.5s"}},
};

static struct scenario *read_case(const struct design_case *design, bool is_quick) {
    const char *sets[2 * MOST_SETS];
    uint32_t count = 0;
    for (uint32_t i = 0; i < MOST_SETS && design->sets[i] != NULL; i++) {
        sets[count++] = design->sets[i];
    }
    for (uint32_t i = 0; is_quick && i < MOST_SETS && design->quick_sets[i] != NULL; i++) {
        sets[count++] = design->quick_sets[i];
    }
    return bench_read(design->folder(), design->file, sets, count);
}

static struct bench_sample run_design(const struct scenario *scenario) {
    double start = bench_seconds();
    struct run *run =
        evaluate(scenario, &(struct run_options){.keep = KEEP_STEPS | KEEP_ONLY_METRICS, .checks = CHECKS_NO_CLAIMS},
                 &evaluation_of_rows);
    struct load_ended ended = load_ended(run->load);
    struct bench_sample sample = {.seconds = bench_seconds() - start,
                                  .events = (double)run->events,
                                  .operations = (double)(ended.ok + ended.fail + ended.unknown)};
    run_free(run);
    return sample;
}

void bench_designs(struct bench *bench) {
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct scenario *scenario = read_case(&cases[i], bench->quick);
        struct bench_sample best = run_design(scenario);
        for (int k = 1; k < REPETITIONS && !bench->quick; k++) {
            struct bench_sample sample = run_design(scenario);
            best = sample.seconds < best.seconds ? sample : best;
        }
        scenario_free(scenario);
        double ns = best.seconds * 1e9;
        cJSON *group = json_object_at(bench->figures, cases[i].name);
        bench_add(group, "ns_per_request", 0, ns / best.operations);
        bench_add(group, "ns_per_event", 0, ns / best.events);
        bench_say(bench, "%-25s %6.0f ns per request, %.0f ns per event\n", cases[i].title, ns / best.operations,
                  ns / best.events);
    }
}
