/* PACELC labels of whole runs: Raft over two partitioned regions, with clients in both. */
#include "sim/evaluate/evaluate.h"
#include "sim/judge/pacelc.h"
#include "sim/report/summary/pacelc_json.h"
#include "sim/study/sweep/record.h"
#include "tests/runs/toy.h"

#include <string.h>

#include "tests/support/check_main.h"

static struct scenario *scenario;
static struct run *run;

#define RAFT(clients, partition, expect) STORE("'model': 'raft'", clients, partition, expect)
#define STORE(model, clients, partition, expect)                                                                       \
    "{'title': 't', 'defaults': 'textbook', 'duration': '16s', 'warmup': '1s', 'network': {'regions': {'names': "      \
    "['a', 'b'],"                                                                                                      \
    " 'round_trip': [['1ms', '20ms'], ['20ms', '1ms']]}},"                                                             \
    " 'systems': {'store': {" model ", 'nodes': 3, 'placement': ['a', 'a', 'b']}},"                                    \
    " 'workload': {'kind': 'kv', 'target': 'store', 'clients': " clients ", 'arrivals': {'poisson': '200/s'},"         \
    " 'mix': {'read': 0.5, 'write': 0.5}, 'keys': {'uniform': {'count': 20}}, 'deadline': '1s', 'route': 'leader'},"   \
    " 'faults': [{'name': 'cut', 'at': '5s', 'for': '5s', 'partition': " partition "}],"                               \
    " 'expect': [" expect "]}"
#define IN_BOTH "{'a': 4, 'b': 4}"
#define IN_ONE "{'a': 8}"
#define REGIONS "{'groups': [['a'], ['b']]}"

static void execute(const char *text) {
    struct run_options options = {0};
    scenario = scenario_of(text, 1);
    run = evaluate(scenario, &options, &evaluation_of_rows);
}

static void tear_down(void) {
    run_free(run);
    scenario_free(scenario);
}

START_TEST(raft_gives_up_availability_and_latency) {
    execute(RAFT(IN_BOTH, REGIONS, "{'pacelc': 'PC/EC'}, {'pacelc': 'PC'}, {'pacelc': 'EC'}"));
    ck_assert_int_eq(result_verdict(run->result), VERDICT_HOLDS);
    const struct pacelc *pacelc = pacelc_of_run(run, 0);
    ck_assert_str_eq(pacelc->verdict.label, "PC/EC");
    ck_assert_uint_eq(pacelc->worst.sides_judged, 2);
    ck_assert_uint_eq(measures_side_count(run->measures), 2);
    ck_assert_uint_eq(measures_side(run->measures, 1)->node_count, 1);
    ck_assert_uint_eq(measures_side(run->measures, 1)->served[OP_WRITE], 0);
    ck_assert_ptr_eq(pacelc_of_run(run, 0), pacelc);
}
END_TEST

START_TEST(another_label_is_violated_with_the_reason) {
    execute(RAFT(IN_BOTH, REGIONS, "{'pacelc': 'PA/EC'}"));
    ck_assert_int_eq(result_verdict(run->result), VERDICT_VIOLATED);
    const struct reason *reason = &run->result->expectations[0].reason;
    ck_assert_int_eq(reason->code, REASON_OTHER_LABEL);
    ck_assert_str_eq(reason->names[0], "PC/EC");
    ck_assert_ptr_nonnull(strstr(reason->names[1], "not every side serves its requests (at worst 0%)"));
}
END_TEST

START_TEST(a_linearizable_design_cannot_serve_a_side_that_no_request_reaches) {
    execute(RAFT(IN_ONE, REGIONS, "{'pacelc': 'PC/EC'}"));
    ck_assert_int_eq(result_verdict(run->result), VERDICT_HOLDS);
    ck_assert_uint_eq(measures_side(run->measures, 1)->asked[OP_WRITE], 0);
}
END_TEST

START_TEST(a_side_that_no_request_reaches_decides_nothing) {
    execute(STORE("'model': 'leader', 'params': {'replication': 'async', 'failover': 'never', 'reads': 'any'}", IN_ONE,
                  REGIONS, "{'pacelc': 'PC'}"));
    ck_assert_int_eq(result_verdict(run->result), VERDICT_INCONCLUSIVE);
    ck_assert_mem_eq(pacelc_of_run(run, 0)->verdict.label, "P?", 2);
    ck_assert_uint_eq(measures_side(run->measures, 1)->asked[OP_READ], 0);
}
END_TEST

START_TEST(an_isolated_leader_is_judged_by_the_requests_that_reach_it) {
    execute(RAFT("8", "{'isolate': 'leader'}", "{'pacelc': 'PC/EC'}"));
    ck_assert_int_eq(result_verdict(run->result), VERDICT_HOLDS);
    ck_assert(measures_side(run->measures, pacelc_of_run(run, 0)->worst.side)->is_by_attempts);
}
END_TEST

START_TEST(traffic_is_counted_by_window) {
    execute(RAFT(IN_BOTH, REGIONS, ""));
    static const char *const windows[] = {"partition", "healing", "connected"};
    double all, sum = 0, part;
    ck_assert(measures_value(run->measures, "cross_region_bytes", measures_find_window(run->measures, "all"), &all));
    for (int i = 0; i < 3; i++) {
        const struct window *window = measures_find_window(run->measures, windows[i]);
        ck_assert(measures_value(run->measures, "cross_region_bytes", window, &part));
        sum += part;
    }
    ck_assert(sum == all);
    ck_assert(measures_value(run->measures, "messages_per_op", measures_find_window(run->measures, "cut"), &part));
    ck_assert(part > 1);
}
END_TEST

START_TEST(the_summary_and_the_record_bear_the_label) {
    execute(RAFT(IN_BOTH, REGIONS, ""));
    struct text json = {0}, text = {0};
    struct record record;
    pacelc_json(run, &(struct json_writer){.out = &json, .is_part = true});
    ck_assert_ptr_nonnull(strstr(json.bytes, "\"label\": \"PC/EC\""));
    ck_assert_ptr_nonnull(strstr(json.bytes, "\"level\": \"linearizable\""));
    point_write(run, 0, NULL, NULL, &text);
    ck_assert(point_read(text.bytes, text.length, &record));
    bool is_found = false;
    for (uint32_t i = 0; i < record.check_count; i++) {
        is_found = is_found ||
                   (strcmp(record.checks[i].kind, "pacelc") == 0 && strcmp(record.checks[i].name, "store: PC/EC") == 0);
    }
    ck_assert(is_found);
    ck_assert(record_value(&record, "side.availability", "partition") == 0);
    record_free(&record);
    text_free(&json);
    text_free(&text);
}
END_TEST

#define STORES(systems, workloads)                                                                                     \
    "{'title': 't', 'defaults': 'textbook', 'duration': '6s', 'systems': {'cp': {'model': 'raft', 'nodes': 3}" systems \
    "},"                                                                                                               \
    " 'workloads': {'c': {'kind': 'kv', 'target': 'cp', 'clients': 4, 'arrivals': {'poisson': '50/s'}}" workloads "}," \
    " 'faults': [{'at': '2s', 'for': '2s', 'partition': 'halves'}]}"

START_TEST(another_system_and_its_clients_change_no_number_of_the_first_one) {
    struct text alone = {0}, both = {0};
    execute(STORES("", ""));
    pacelc_json(run, &(struct json_writer){.out = &alone, .is_part = true});
    tear_down();
    execute(STORES(", 'ap': {'model': 'quorum', 'nodes': 3, 'params': {'n': 3, 'r': 1, 'w': 1}}",
                   ", 'd': {'kind': 'kv', 'target': 'ap', 'clients': 4, 'arrivals': {'poisson': '50/s'}}"));
    pacelc_json(run, &(struct json_writer){.out = &both, .is_part = true});
    alone.bytes[alone.length - strlen("\n}")] = '\0';
    both.bytes[strlen(alone.bytes)] = '\0';
    ck_assert_str_eq(both.bytes, alone.bytes);
    text_free(&alone);
    text_free(&both);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("pacelc");
    TCase *runs = tcase_create("runs");
    tcase_add_checked_fixture(runs, NULL, tear_down);
    tcase_add_test(runs, raft_gives_up_availability_and_latency);
    tcase_add_test(runs, another_label_is_violated_with_the_reason);
    tcase_add_test(runs, a_linearizable_design_cannot_serve_a_side_that_no_request_reaches);
    tcase_add_test(runs, a_side_that_no_request_reaches_decides_nothing);
    tcase_add_test(runs, an_isolated_leader_is_judged_by_the_requests_that_reach_it);
    tcase_add_test(runs, traffic_is_counted_by_window);
    tcase_add_test(runs, the_summary_and_the_record_bear_the_label);
    tcase_add_test(runs, another_system_and_its_clients_change_no_number_of_the_first_one);
    suite_add_tcase(suite, runs);
    return suite;
}
