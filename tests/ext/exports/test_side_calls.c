/* Parallel calls beside the critical path, with fixed times: each message takes 1 ms. */
#include "sim/evaluate/evaluate.h"
#include "sim/trace/spans.h"
#include "tests/runs/toy.h"

#include <stdlib.h>

#include "tests/support/check_main.h"

struct listing {
    const struct run *run;
    struct text text;
};

/* A line for each call between systems, with its times in ms and its parent. */
static void add_calls(void *context, const struct critical_path *path) {
    struct listing *listing = context;
    struct spans spans = spans_of(listing->run, path);
    sim_time begin = spans.items[0].from;
    for (uint32_t i = 1; i < spans.count; i++) {
        const struct span *span = &spans.items[i];
        if (span->part == PART_COUNT && span->depth > 1) {
            text_add(&listing->text, "%s%s %s %g-%g in \"%s\"\n", span->side_call > 0 ? "side: " : "", span->place,
                     span->name, (double)(span->from - begin) / 1e6, (double)(span->until - begin) / 1e6,
                     spans.items[span->parent].name);
        }
    }
    free(spans.items);
}

static void assert_calls(const char *text, uint32_t index, bool with_side_calls, const char *expected) {
    struct scenario *scenario = scenario_of(text, 1);
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    struct listing listing = {.run = run};
    critical_paths_each(run, &index, 1, with_side_calls, add_calls, &listing);
    ck_assert_str_eq(listing.text.bytes, expected);
    text_free(&listing.text);
    run_free(run);
    scenario_free(scenario);
}

#define SHOP(network, params, systems)                                                                                 \
    "{'title': 't', 'defaults': 'textbook', 'duration': '2s', 'network': {'latency': '1ms'" network "}, 'systems': {"  \
    " 'app': {'model': 'station', 'params': {" params "}, 'uses': {'quick': 'quick', 'slow': 'slow'}},"                \
    " 'slow': {'model': 'station', 'cores': 2, 'service': {'request': '30ms'}}," systems "},"                          \
    " 'workload': {'kind': 'requests', 'target': 'app', 'clients': 2, 'deadline': '1s',"                               \
    "              'arrivals': {'trace': ['1s', '1.002s']}}}"
#define QUICK " 'quick': {'model': 'station', 'service': {'request': '5ms'}}"
#define SLOW_CALL "app/1 asks slow/1 1-33 in \"asks app/1\"\n"

START_TEST(only_the_slowest_call_is_on_the_critical_path) {
    assert_calls(SHOP("", "'plan': 'all'", QUICK), 0, false, SLOW_CALL);
}
END_TEST

/* The second operation begins 2 ms later, and waits 3 ms for the core. */
START_TEST(operations_that_overlap_keep_their_own_calls) {
    assert_calls(SHOP("", "'plan': 'all'", QUICK), 0, true,
                 SLOW_CALL "side: app/1 asks quick/1 1-8 in \"asks app/1\"\n");
    assert_calls(SHOP("", "'plan': 'all'", QUICK), 1, true,
                 SLOW_CALL "side: app/1 asks quick/1 1-11 in \"asks app/1\"\n");
}
END_TEST

START_TEST(calls_in_turn_are_all_critical) {
    assert_calls(SHOP("", "'plan': 'in_turn'", QUICK), 0, true,
                 "app/1 asks quick/1 1-8 in \"asks app/1\"\napp/1 asks slow/1 8-40 in \"asks app/1\"\n");
}
END_TEST

START_TEST(calls_after_a_timer_count) {
    assert_calls(SHOP("", "'plan': 'all', 'waits': '4ms'", QUICK), 0, true,
                 "app/1 asks slow/1 5-37 in \"asks app/1\"\nside: app/1 asks quick/1 5-12 in \"asks app/1\"\n");
}
END_TEST

START_TEST(calls_over_tcp_count) {
    assert_calls(SHOP(", 'transport': 'tcp'", "'plan': 'all'", QUICK), 0, true,
                 SLOW_CALL "side: app/1 asks quick/1 1-8 in \"asks app/1\"\n");
}
END_TEST

START_TEST(a_side_call_has_side_calls_of_its_own) {
    assert_calls(SHOP("", "'plan': 'all'",
                      " 'quick': {'model': 'station', 'params': {'plan': 'all'}, 'uses': {'a': 'a', 'b': 'b'}},"
                      " 'a': {'model': 'station', 'service': {'request': '1ms'}},"
                      " 'b': {'model': 'station', 'service': {'request': '2ms'}}"),
                 0, true,
                 SLOW_CALL "side: app/1 asks quick/1 1-7 in \"asks app/1\"\n"
                           "side: quick/1 asks b/1 2-6 in \"asks quick/1\"\n"
                           "side: quick/1 asks a/1 2-5 in \"asks quick/1\"\n");
}
END_TEST

START_TEST(a_call_that_outlasts_the_operation_is_left_out) {
    assert_calls(SHOP("", "'plan': 'any'", QUICK), 0, true, "app/1 asks quick/1 1-8 in \"asks app/1\"\n");
}
END_TEST

/* The first attempt times out after 20 ms. Its reply arrives at 33 ms, when the operation is already at its next call.
 */
START_TEST(an_attempt_with_a_late_reply_is_shown_once) {
    assert_calls("{'title': 't', 'defaults': 'textbook', 'duration': '2s', 'network': {'latency': '1ms'}, 'systems': {"
                 " 'app': {'model': 'station', 'uses': {'db': {'system': 'db', 'route': 'round-robin', 'retries':"
                 "     {'attempts': 2, 'timeout': '20ms', 'backoff': '1ms', 'jitter': 'none'}}, 'mail': 'mail'}},"
                 " 'db': {'model': 'station', 'nodes': 2, 'service': {'request': '3ms'}},"
                 " 'mail': {'model': 'station', 'service': {'request': '50ms'}}},"
                 " 'faults': [{'at': '0.5s', 'slow-node': {'of': 'db/1', 'times': 10}}],"
                 " 'workload': {'kind': 'requests', 'target': 'app', 'deadline': '1s', 'arrivals': {'trace': ['1s']}}}",
                 0, true,
                 "app/1 asks db/1 1-21 in \"asks app/1\"\napp/1 asks db/2 22-27 in \"asks app/1\"\n"
                 "app/1 asks mail/1 27-79 in \"asks app/1\"\n");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("side calls");
    TCase *cases = tcase_create("side calls");
    tcase_add_test(cases, only_the_slowest_call_is_on_the_critical_path);
    tcase_add_test(cases, operations_that_overlap_keep_their_own_calls);
    tcase_add_test(cases, calls_in_turn_are_all_critical);
    tcase_add_test(cases, calls_after_a_timer_count);
    tcase_add_test(cases, calls_over_tcp_count);
    tcase_add_test(cases, a_side_call_has_side_calls_of_its_own);
    tcase_add_test(cases, a_call_that_outlasts_the_operation_is_left_out);
    tcase_add_test(cases, an_attempt_with_a_late_reply_is_shown_once);
    suite_add_tcase(suite, cases);
    return suite;
}
