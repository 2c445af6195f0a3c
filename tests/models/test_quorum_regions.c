/* The leaderless store over regions with fixed round trips: which replicas each consistency level waits for, how
 * often a write crosses the ocean, and that distant nodes do not count as down. */
#include "models/registry.h"
#include "sim/evaluate/evaluate.h"
#include "sim/run/run.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

static double value_of(const struct run *run, const char *metric) {
    double value = NAN;
    measures_value(run->measures, metric, measures_find_window(run->measures, "all"), &value);
    return value;
}

/* Two regions have three nodes each. The round trip is 40 ms between regions, and 1 ms within one. Clients are in the
 * first region. Every node has every key. */
static struct run *run_with(int n, const char *params, const char *faults, struct scenario **scenario) {
    struct text text = {0}, errors = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"10s\", \"warmup\": \"2s\", \"network\": "
        "{\"regions\": "
        "{\"names\": [\"east\", \"west\"], \"round_trip\": [[\"1ms\", \"40ms\"], [\"40ms\", \"1ms\"]]}},"
        " \"systems\": {\"store\": {\"model\": \"quorum\", \"nodes\": 6, \"placement\": [\"east\", \"west\"],"
        " \"disk\": {\"throughput\": \"1000000GB/s\"}, \"params\": {\"n\": %d, \"placement\": \"regions\", "
        "\"anti_entropy\": \"0s\", \"read_repair\": \"none\", "
        "%s}}},"
        " \"workload\": {\"kind\": \"kv\", \"target\": \"store\", \"clients\": {\"east\": 2}, \"route\": \"nearest\","
        " \"arrivals\": {\"uniform\": \"20/s\"}, \"keys\": {\"sequential\": {\"count\": 1000}},"
        " \"value_size\": \"10000B\", \"deadline\": \"1s\"}, \"faults\": %s}",
        n, params, faults);
    struct model_list list = {model_registry, model_registry_count};
    struct scenario_options reading = {.models = &list};
    *scenario = scenario_parse(text.bytes, text.length, "test.json", &reading, &errors);
    ck_assert_msg(*scenario != NULL, "%s", errors.bytes);
    struct run_options options = {0};
    struct run *run = evaluate(*scenario, &options, &evaluation_of_rows);
    text_free(&text);
    text_free(&errors);
    return run;
}

/* Times are in units of half a millisecond. The coordinator is a replica, half a millisecond from its client. It
 * forwards a write to the other region, where a second replica replies half a millisecond after the first. Reads are
 * not forwarded. */
static const struct {
    const char *level;
    int write, read;
} levels[] = {{"one", 2, 2}, {"local_quorum", 4, 4}, {"quorum", 82, 82}, {"each_quorum", 83, 82}, {"all", 83, 82}};

START_TEST(a_level_waits_for_the_replicas_that_it_names) {
    char params[96];
    snprintf(params, sizeof params, "\"read_level\": \"%s\", \"write_level\": \"%s\"", levels[_i].level,
             levels[_i].level);
    struct scenario *scenario;
    struct run *run = run_with(6, params, "[]", &scenario);
    ck_assert_double_eq_tol(value_of(run, "write.latency.max"), levels[_i].write * 0.0005, 1e-9);
    ck_assert_double_eq_tol(value_of(run, "read.latency.max"), levels[_i].read * 0.0005, 1e-9);
    ck_assert_double_eq_tol(value_of(run, "read.latency.p50"), levels[_i].read * 0.0005, 1e-9);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

/* A read that contacts only as many replicas as its level needs still finds all writes. */
START_TEST(a_level_asks_no_more_than_it_needs) {
    static const double messages[] = {
        2, 4, 8, 8, 12}; /* messages per read: two with the client, and two for each replica except the coordinator */
    char params[96];
    snprintf(params, sizeof params, "\"contact\": \"needed\", \"speculate_after\": \"1s\", \"read_level\": \"%s\"",
             levels[_i].level);
    struct scenario *scenario;
    struct run *run = run_with(6, params, "[]", &scenario);
    double writes = 12; /* writes go to all replicas */
    ck_assert_double_eq_tol(value_of(run, "messages_per_op"), (messages[_i] + writes) / 2, 0.5);
    ck_assert_double_eq_tol(value_of(run, "read.latency.max"), levels[_i].read * 0.0005, 1e-9);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

START_TEST(each_quorum_needs_every_region_and_local_quorum_its_own) {
    static const struct {
        const char *params;
        double available;
    } expected[] = {{"\"write_level\": \"each_quorum\", \"read_level\": \"each_quorum\"", 0},
                    {"\"write_level\": \"quorum\", \"read_level\": \"quorum\"", 0},
                    {"\"write_level\": \"local_quorum\", \"read_level\": \"local_quorum\"", 1}};
    struct scenario *scenario;
    struct run *run = run_with(6, expected[_i].params,
                               "[{\"at\": \"1s\", \"partition\": {\"groups\": [[\"east\"], [\"west\"]]}}]", &scenario);
    ck_assert(value_of(run, "write.availability") == expected[_i].available);
    ck_assert(value_of(run, "read.availability") == expected[_i].available);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

START_TEST(a_write_crosses_once_a_region_and_is_forwarded_there) {
    struct scenario *scenario;
    struct run *run =
        run_with(6, "\"read_level\": \"one\", \"contact\": \"needed\", \"r\": 1, \"w\": 6", "[]", &scenario);
    struct run *direct;
    struct scenario *other;
    direct = run_with(6, "\"read_level\": \"one\", \"contact\": \"needed\", \"r\": 1, \"w\": 6, \"forwarding\": false",
                      "[]", &other);
    /* The bytes are a header, a version and value, two node names, and three acknowledgements. Reads stay in their
     * region. */
    double crossing = 24 + 8 + 24 + 10000, share = value_of(run, "cross_region_bytes_per_op") / (crossing + 16 + 72);
    ck_assert_double_eq_tol(value_of(direct, "cross_region_bytes_per_op") / (3 * crossing + 72), share, 1e-9);
    ck_assert_double_eq_tol(share, 0.5, 0.1); /* half of the operations are writes */
    run_free(run);
    run_free(direct);
    scenario_free(scenario);
    scenario_free(other);
}
END_TEST

/* Three of six nodes, in both regions, hold each key. All of them reply, though some only after the timeout of 10
 * ms. */
START_TEST(nobody_stands_in_for_a_replica_that_is_only_far_away) {
    struct scenario *scenario;
    struct run *run =
        run_with(3, "\"w\": 1, \"r\": 1, \"handoff\": \"sloppy\", \"handoff_after\": \"10ms\"", "[]", &scenario);
    ck_assert(value_of(run, "messages_per_op") <= 8); /* two with the client, and two for each replica */
    run_free(run);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("quorum regions");
    TCase *regions = tcase_create("regions");
    tcase_add_loop_test(regions, a_level_waits_for_the_replicas_that_it_names, 0, 5);
    tcase_add_loop_test(regions, a_level_asks_no_more_than_it_needs, 0, 5);
    tcase_add_loop_test(regions, each_quorum_needs_every_region_and_local_quorum_its_own, 0, 3);
    tcase_add_test(regions, a_write_crosses_once_a_region_and_is_forwarded_there);
    tcase_add_test(regions, nobody_stands_in_for_a_replica_that_is_only_far_away);
    suite_add_tcase(suite, regions);
    return suite;
}
