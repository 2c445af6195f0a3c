/* The state of a run: the time to save and restore it, and the memory for each of its parts. */
#include "sim/ext/bench/command/bench.h"

#include "sim/base/compare.h"
#include "sim/base/units.h"

#include <stdlib.h>

/* ---- Snapshots: five nodes of Raft in the middle of a run ---- */

enum { SNAPSHOTS = 21 };
#define SNAPSHOT_AT (12500 * SIM_MILLISECOND)

static double median_of(double *seconds) {
    qsort(seconds, SNAPSHOTS, sizeof *seconds, compare_doubles);
    return seconds[SNAPSHOTS / 2];
}

void bench_snapshots(struct bench *bench) {
    struct scenario *scenario = bench_raft_scenario("500/s");
    struct run *run = run_prepare(scenario, &(struct run_options){.keep = KEEP_STEPS, .checks = CHECKS_NO_CLAIMS});
    run_advance(run, SNAPSHOT_AT, UINT64_MAX);
    struct snapshot *first = run_save(run, NULL);
    double save[SNAPSHOTS], like[SNAPSHOTS], restore[SNAPSHOTS];
    for (int i = 0; i < SNAPSHOTS; i++) {
        double start = bench_seconds();
        struct snapshot *whole = run_save(run, NULL);
        save[i] = bench_seconds() - start;
        snapshot_free(whole);
        start = bench_seconds();
        struct snapshot *shared = run_save(run, first);
        like[i] = bench_seconds() - start;
        snapshot_free(shared);
        start = bench_seconds();
        run_restore(run, first);
        restore[i] = bench_seconds() - start;
    }
    double bytes = (double)snapshot_bytes(first);
    cJSON *group = json_object_at(bench->figures, "snapshot");
    bench_add(group, "bytes", 0, bytes);
    bench_add(group, "save_s", 6, median_of(save));
    bench_add(group, "save_shared_s", 6, median_of(like));
    bench_add(group, "restore_s", 6, median_of(restore));
    char size[32];
    bench_say(bench,
              "snapshot         %s: saved in %.2f ms, after a similar snapshot in %.2f ms, restored in %.2f ms\n",
              units_print_bytes(size, sizeof size, bytes), median_of(save) * 1e3, median_of(like) * 1e3,
              median_of(restore) * 1e3);
    run_free(run);
    scenario_free(scenario);
}

/* ---- Bytes per item: the memory of a run with many items, minus that of a run with few ---- */

struct content {
    unsigned nodes, clients;
};

static double bytes_of(struct content content) {
    char text[400];
    snprintf(text, sizeof text,
             "{\"title\": \"bench\", \"defaults\": \"textbook\", \"machine\": \"ideal\", \"duration\": \"1s\","
             " \"systems\": {\"desk\": {\"model\": \"station\", \"nodes\": %u}},"
             " \"workload\": {\"kind\": \"requests\", \"target\": \"desk\", \"clients\": %u,"
             "  \"arrivals\": {\"poisson\": \"1/s\"}}}",
             content.nodes, content.clients);
    struct scenario *scenario = bench_scenario(text, built_in_models(), NULL);
    struct run *run = run_prepare(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS});
    double bytes = (double)(world_state(run->world)->used + world_inputs(run->world)->used);
    run_free(run);
    scenario_free(scenario);
    return bytes;
}

void bench_memory(struct bench *bench) {
    enum { FEW = 1 << 10, MANY = 1 << 16 };
    double least = bytes_of((struct content){FEW, FEW});
    double node = (bytes_of((struct content){MANY, FEW}) - least) / (MANY - FEW);
    double client = (bytes_of((struct content){FEW, MANY}) - least) / (MANY - FEW);
    cJSON *group = json_object_at(bench->figures, "memory");
    bench_add(group, "bytes_per_node", 0, node);
    bench_add(group, "bytes_per_client", 0, client);
    bench_add(group, "bytes_per_operation", 0, sizeof(struct operation));
    bench_say(
        bench,
        "memory           %.0f B per idle node of station, %.0f B per client, %zu B per operation in the history\n",
        node, client, sizeof(struct operation));
}
