/* Storage services and CRDTs: what each of them guarantees, what it does not, and how a broken one is found. */
#include "tests/models/whole_run.h"

#include "tests/support/check_main.h"

#define FAULTS                                                                                                         \
    "\"faults\": [{\"at\": \"3s\", \"for\": \"2s\", \"partition\": {\"isolate\": \"store/2\"}},"                       \
    " {\"at\": \"6s\", \"for\": \"500ms\", \"every\": \"1500ms\", \"count\": 4, \"crash\": {\"random\": 1}}]"
#define SCENARIO(model, params, workload, check)                                                                       \
    "{\"title\": \"service\", \"defaults\": \"textbook\", \"duration\": \"30s\", \"network\": {\"latency\": "          \
    "\"2ms\"}, \"systems\": {\"store\": "                                                                              \
    "{\"model\": \"" model "\", \"nodes\": 3, \"params\": " params ", \"disk\": {\"sync\": \"5ms\"}}},"                \
    " \"workload\": {\"clients\": 6, \"arrivals\": {\"poisson\": \"60/s\"}, \"route\": \"random\", \"until\": "        \
    "\"15s\","                                                                                                         \
    " \"retries\": {\"attempts\": 4, \"timeout\": \"200ms\"}, " workload "}, " FAULTS                                  \
    ", \"expect\": [{\"check\": \"" check "\"}]}"
#define KV                                                                                                             \
    "\"kind\": \"kv\", \"keys\": {\"uniform\": {\"count\": 4}}, \"mix\": {\"read\": 0.6, \"write\": 0.3, \"cas\": "    \
    "0.1}"

static void expect(const char *scenario, const char *check, enum verdict verdict) {
    struct check_result result = whole_run_judged(scenario, 1, check);
    ck_assert_msg(result.verdict == verdict, "%s is %s: %s", check, verdict_name(result.verdict), result.detail);
    ck_assert(verdict != VERDICT_HOLDS || result.looked_at > 0);
}

#define EXPECT(model, params, workload, check, verdict) expect(SCENARIO(model, params, workload, check), check, verdict)

START_TEST(services_keep_what_their_names_say) {
    EXPECT("maelstrom", "{\"kind\": \"lin-kv\"}", KV, "linearizable", VERDICT_HOLDS);
    EXPECT("maelstrom", "{\"kind\": \"lin-tso\"}", "\"kind\": \"ids\"", "unique-ids", VERDICT_HOLDS);
    EXPECT("maelstrom", "{\"kind\": \"seq-kv\"}", KV, "sequential", VERDICT_HOLDS);
    EXPECT("maelstrom", "{\"kind\": \"seq-kv\"}", KV, "convergence", VERDICT_HOLDS);
    EXPECT("maelstrom", "{\"kind\": \"lww-kv\"}", KV, "convergence", VERDICT_HOLDS);
    EXPECT("maelstrom", "{\"kind\": \"lww-kv\"}", "\"kind\": \"ids\"", "unique-ids", VERDICT_HOLDS);
}
END_TEST

START_TEST(weak_services_return_old_values) {
    EXPECT("maelstrom", "{\"kind\": \"seq-kv\"}", KV, "linearizable", VERDICT_VIOLATED);
    EXPECT("maelstrom", "{\"kind\": \"lww-kv\"}", KV, "sequential", VERDICT_VIOLATED);
}
END_TEST

/* Timestamps grow: a client never gets a number below one that was issued before its request. */
START_TEST(a_timestamp_oracle_only_counts_up) {
    ck_assert_double_eq(whole_run(SCENARIO("maelstrom", "{\"kind\": \"lin-tso\"}", "\"kind\": \"ids\"", "unique-ids"),
                                  1, "ids.late.share"),
                        0);
    ck_assert_double_gt(whole_run(SCENARIO("maelstrom", "{\"kind\": \"lww-kv\"}", "\"kind\": \"ids\"", "unique-ids"), 1,
                                  "ids.late.share"),
                        0);
}
END_TEST

/* One write of 200 ms is in progress when the node crashes. */
#define CRASHED(bug)                                                                                                   \
    "{\"title\": \"crash\", \"defaults\": \"textbook\", \"duration\": \"10s\", \"systems\": {\"store\": {\"model\": "  \
    "\"maelstrom\", "                                                                                                  \
    "\"nodes\": 1, \"params\": {\"bug\": \"" bug                                                                       \
    "\"}, \"disk\": {\"sync\": \"200ms\"}}}, \"workload\": {\"kind\": \"kv\", \"arrivals\": "                          \
    "{\"uniform\": \"10/s\"}}, \"faults\": [{\"at\": \"5s\", \"for\": \"1s\", \"crash\": \"store/1\"}], "              \
    "\"expect\": [{\"check\": \"no-lost-writes\"}]}"

START_TEST(broken_services_are_found) {
    expect(CRASHED("none"), "no-lost-writes", VERDICT_HOLDS);
    expect(CRASHED("S01"), "no-lost-writes", VERDICT_VIOLATED);
    EXPECT("maelstrom", "{\"kind\": \"seq-kv\", \"bug\": \"S02\"}", KV, "sequential", VERDICT_VIOLATED);
    EXPECT("maelstrom", "{\"kind\": \"lww-kv\", \"bug\": \"S03\"}", KV, "convergence", VERDICT_VIOLATED);
}
END_TEST

#define COUNTER "\"kind\": \"counter\", \"negative\": 0.3"

START_TEST(crdts_converge) {
    EXPECT("crdt", "{}", "\"kind\": \"set\"", "set-complete", VERDICT_HOLDS);
    EXPECT("crdt", "{}", COUNTER, "counter-converges", VERDICT_HOLDS);
    EXPECT("crdt", "{}", "\"kind\": \"echo\"", "echoes", VERDICT_HOLDS);
}
END_TEST

START_TEST(broken_crdts_are_found) {
    EXPECT("crdt", "{\"bug\": \"C01\"}", COUNTER, "counter-converges", VERDICT_VIOLATED);
    EXPECT("crdt", "{\"bug\": \"C02\"}", "\"kind\": \"set\"", "set-complete", VERDICT_VIOLATED);
    EXPECT("crdt", "{\"bug\": \"C03\"}", "\"kind\": \"echo\"", "echoes", VERDICT_VIOLATED);
}
END_TEST

/* The node restarts while its disk is full, and cannot remove the torn record yet. Later changes must not be appended
 * after it, because the next restart would not find them. */
START_TEST(a_torn_record_on_a_full_disk_hides_nothing) {
    expect(
        "{\"title\": \"torn\", \"defaults\": \"textbook\", \"duration\": \"20s\", \"systems\": {\"store\": {\"model\": "
        "\"crdt\", \"nodes\": 2, "
        "\"disk\": {\"sync\": \"50ms\"}}}, \"workload\": {\"kind\": \"set\", \"clients\": 4, \"arrivals\": "
        "{\"poisson\": "
        "\"100/s\"}, \"route\": \"random\", \"until\": \"5s\"}, \"faults\": [{\"at\": \"1s\", \"for\": \"500ms\", "
        "\"torn-write\": \"store/2\"}, {\"at\": \"1400ms\", \"for\": \"300ms\", \"full-disk\": \"store/2\"}, "
        "{\"at\": \"3s\", \"for\": \"500ms\", \"crash\": \"store/2\"}], \"expect\": [{\"check\": \"set-complete\"}]}",
        "set-complete", VERDICT_HOLDS);
}
END_TEST

/* During the partition, which lasts 2 s, one side lacks what the other one accepts. */
START_TEST(elements_become_visible_after_the_partition) {
    const char *scenario = SCENARIO("crdt", "{}", "\"kind\": \"set\"", "set-complete");
    ck_assert_double_gt(whole_run(scenario, 1, "sets.visible.max"), 1.5);
    ck_assert_double_lt(whole_run(scenario, 1, "sets.visible.max"), 2.5);
    ck_assert_double_gt(whole_run(scenario, 1, "sets.stale"), 10);
    ck_assert_double_lt(whole_run(scenario, 1, "sets.stale.share"), 1);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("service");
    TCase *tests = tcase_create("service");
    tcase_add_test(tests, services_keep_what_their_names_say);
    tcase_add_test(tests, weak_services_return_old_values);
    tcase_add_test(tests, a_timestamp_oracle_only_counts_up);
    tcase_add_test(tests, broken_services_are_found);
    tcase_add_test(tests, crdts_converge);
    tcase_add_test(tests, broken_crdts_are_found);
    tcase_add_test(tests, a_torn_record_on_a_full_disk_hides_nothing);
    tcase_add_test(tests, elements_become_visible_after_the_partition);
    suite_add_tcase(suite, tests);
    return suite;
}
