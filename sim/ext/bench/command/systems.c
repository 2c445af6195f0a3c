/* Models with clients: the cost of an operation, from its invocation to its entry in the history. */
#include "sim/ext/bench/command/bench.h"

enum { REPETITIONS = 3 };

struct scenario *bench_raft_scenario(const char *arrivals) {
    static const char text[] =
        "{\"title\": \"bench\", \"defaults\": \"textbook\", \"machine\": \"ideal\", \"duration\": \"30s\","
        " \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 5, \"disk\": {\"sync\": \"0.1ms\"}}},"
        " \"workload\": {\"kind\": \"kv\", \"target\": \"store\", \"clients\": 20,"
        "  \"arrivals\": {\"poisson\": \"2000/s\"}, \"mix\": {\"read\": 0.5, \"write\": 0.5}}}";
    char set[64];
    snprintf(set, sizeof set, "workload.arrivals.poisson=%s", arrivals);
    return bench_scenario(text, built_in_models(), set);
}

static const char station_text[] =
    "{\"title\": \"bench\", \"defaults\": \"textbook\", \"machine\": \"ideal\", \"duration\": \"5000s\", \"network\": "
    "{\"latency\": \"0ms\"},"
    " \"systems\": {\"desk\": {\"model\": \"station\", \"nodes\": 1, \"cores\": 1,"
    "  \"service\": {\"default\": \"0ms\", \"request\": {\"exponential\": {\"mean\": \"10ms\"}}},"
    "  \"queue\": {\"limit\": 1000000}}},"
    " \"workload\": {\"kind\": \"requests\", \"target\": \"desk\", \"clients\": 10, \"arrivals\": {\"poisson\": "
    "\"80/s\"},"
    "  \"deadline\": \"100s\"}}";

static const char quorum_text[] =
    "{\"title\": \"bench\", \"defaults\": \"textbook\", \"machine\": \"ideal\", \"duration\": \"100s\","
    " \"systems\": {\"store\": {\"model\": \"quorum\", \"nodes\": 5, \"disk\": {\"sync\": \"0.1ms\"}}},"
    " \"workload\": {\"kind\": \"kv\", \"target\": \"store\", \"clients\": 20,"
    "  \"arrivals\": {\"poisson\": \"2000/s\"}, \"mix\": {\"read\": 0.5, \"write\": 0.5}}}";

static const char restart_text[] =
    "{\"title\": \"bench\", \"defaults\": \"textbook\", \"machine\": \"ideal\", \"duration\": \"100s\","
    " \"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 3, \"disk\": {\"sync\": \"0.1ms\"}}},"
    " \"workload\": {\"kind\": \"kv\", \"target\": \"store\", \"clients\": 20, \"until\": \"50s\","
    "  \"arrivals\": {\"poisson\": \"2000/s\"}, \"mix\": {\"write\": 1}}}";

static double count_writes(const struct history *history) {
    double count = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        count += history->operations[i].kind == OP_WRITE && history->operations[i].outcome == OUTCOME_OK;
    }
    return count;
}

/* Times the whole run except for its final checks; `writes` may be NULL. */
static struct bench_sample run_scenario(const struct scenario *scenario, bool is_quick, double *writes) {
    double start = bench_seconds();
    struct run *run = run_prepare(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS});
    run_advance(run, is_quick ? scenario->duration / 20 : scenario->duration, UINT64_MAX);
    struct bench_sample sample = {bench_seconds() - start, (double)world_events(run->world),
                                  (double)world_now(run->world) / 1e9, (double)load_history(run->load)->count};
    if (writes != NULL) {
        *writes = count_writes(load_history(run->load));
    }
    run_free(run);
    return sample;
}

static struct bench_sample run_raft(bool is_quick) {
    struct scenario *scenario = bench_raft_scenario("2000/s");
    struct bench_sample sample = run_scenario(scenario, is_quick, NULL);
    scenario_free(scenario);
    return sample;
}

static struct bench_sample fastest_run(const struct scenario *scenario, bool is_quick, double *writes) {
    struct bench_sample best = run_scenario(scenario, is_quick, writes);
    for (int i = 1; i < REPETITIONS; i++) {
        struct bench_sample sample = run_scenario(scenario, is_quick, writes);
        best = sample.seconds < best.seconds ? sample : best;
    }
    return best;
}

static void measure_raft(struct bench *bench) {
    struct bench_sample best = bench_repeat(bench, "raft", run_raft);
    bench_say(bench, "raft       2000 operations/s  %6.0f simulated seconds per second, %.0f ns per event\n",
              best.simulated_s / best.seconds, best.seconds * 1e9 / best.events);
    struct scenario *scenario = bench_raft_scenario("500/s");
    double writes;
    best = fastest_run(scenario, bench->quick, &writes);
    scenario_free(scenario);
    cJSON *group = json_object_at(bench->figures, "raft_500");
    bench_add(group, "simulated_s_per_s", 1, best.simulated_s / best.seconds);
    bench_add(group, "ns_per_commit", 0, best.seconds * 1e9 / writes);
    bench_say(bench, "raft        500 operations/s  %6.0f simulated seconds per second, %.0f ns per committed write\n",
              best.simulated_s / best.seconds, best.seconds * 1e9 / writes);
}

static void measure_operations(struct bench *bench, const char *name, const char *text) {
    struct scenario *scenario = bench_scenario(text, built_in_models(), NULL);
    struct bench_sample best = fastest_run(scenario, bench->quick, NULL);
    scenario_free(scenario);
    bench_add(json_object_at(bench->figures, name), "ns_per_operation", 0, best.seconds * 1e9 / best.operations);
    bench_say(bench, "%-16s %6.0f ns per operation\n", name, best.seconds * 1e9 / best.operations);
}

static void measure_judging(struct bench *bench) {
    struct scenario *scenario = bench_scenario(quorum_text, built_in_models(), NULL);
    struct run *run = run_prepare(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS});
    run_advance(run, scenario->duration / (bench->quick ? 10 : 1), UINT64_MAX);
    double best = 0;
    for (int i = 0; i < REPETITIONS; i++) {
        double start = bench_seconds();
        linear_check(load_history(run->load), UINT16_MAX, &(struct linear_options){0}, NULL);
        double seconds = bench_seconds() - start;
        best = i == 0 || seconds < best ? seconds : best;
    }
    double ns = best * 1e9 / load_history(run->load)->count;
    run_free(run);
    scenario_free(scenario);
    bench_add(json_object_at(bench->figures, "linearizability"), "ns_per_operation", 0, ns);
    bench_say(bench, "linearizability  %6.0f ns per operation checked\n", ns);
}

/* The clients have stopped, so the two seconds after a restart hold little else. */
static void measure_restart(struct bench *bench) {
    struct scenario *scenario =
        bench_scenario(restart_text, built_in_models(), bench->quick ? "workload.until=5s" : NULL);
    struct run *run = run_prepare(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS});
    run_advance(run, scenario->duration * 3 / 5, UINT64_MAX);
    double best = 0;
    for (int i = 0; i < REPETITIONS; i++) {
        node_id follower = cluster_leader(run->cluster, 0) == 0 ? 1 : 0;
        cluster_crash(run->cluster, follower);
        double start = bench_seconds();
        cluster_restart(run->cluster, follower);
        run_advance(run, world_now(run->world) + 2 * SIM_SECOND, UINT64_MAX);
        double seconds = bench_seconds() - start;
        best = i == 0 || seconds < best ? seconds : best;
    }
    double ns = best * 1e9 / count_writes(load_history(run->load));
    run_free(run);
    scenario_free(scenario);
    bench_add(json_object_at(bench->figures, "restart"), "ns_per_entry", 0, ns);
    bench_say(bench, "restart          %6.0f ns per recovered entry\n", ns);
}

void bench_systems(struct bench *bench) {
    measure_raft(bench);
    measure_operations(bench, "station", station_text);
    measure_operations(bench, "quorum", quorum_text);
    measure_judging(bench);
    measure_restart(bench);
}
