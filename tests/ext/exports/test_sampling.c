/* Which traces are kept, what that costs, and how they look with the clocks of several hosts. */
#include "sim/evaluate/evaluate.h"
#include "sim/ext/exports/trace/clocks.h"
#include "sim/ext/exports/trace/sampling_cost.h"
#include "sim/trace/choose.h"
#include "tests/runs/toy.h"

#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

/* A desk that serves a request in 10 ms, and is down for one second in ten. */
#define DESK                                                                                                           \
    "{'title': 't', 'defaults': 'textbook', 'duration': '12s', 'network': {'latency': '1ms'},"                         \
    " 'systems': {'desk': {'model': 'station', 'service': {'request': '10ms'}, 'clock': {'offset': '-5ms'}}},"         \
    " 'workload': {'kind': 'requests', 'clients': 20, 'deadline': '500ms', 'until': '10s',"                            \
    "              'arrivals': {'uniform': '50/s'}},"                                                                  \
    " 'faults': [{'at': '5.005s', 'for': '1s', 'pause': 'desk/1'}]}"

static struct scenario *scenario;
static struct run *run;

static void set_up(void) {
    scenario = scenario_of(DESK, 1);
    run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
}

static void tear_down(void) {
    run_free(run);
    scenario_free(scenario);
}

static struct sampling sampling_of(const char *wish) {
    struct sampling sampling;
    struct text error = {0};
    ck_assert_msg(sampling_read(wish, &sampling, &error), "%s", error.bytes);
    return sampling;
}

START_TEST(a_head_keeps_its_share_and_a_larger_one_keeps_those_too) {
    const struct sampling tenth = sampling_of("head=10%"), half = sampling_of("head=50%"),
                          all = sampling_of("head=100%");
    const uint32_t count = 100000; /* the operations need not exist */
    uint32_t kept = 0;
    for (uint32_t i = 0; i < count; i++) {
        bool is_kept = sampling_keeps(&tenth, run, i % load_history(run->load)->count);
        ck_assert(!is_kept || sampling_keeps(&half, run, i % load_history(run->load)->count));
        ck_assert(sampling_keeps(&all, run, i % load_history(run->load)->count));
        kept += (sampling_id(run, i) & ((UINT64_C(1) << 56) - 1)) >= (UINT64_C(9) << 56) / 10;
    }
    /* The bounds are 4 standard deviations. One seed in 16,000 would fail, and the seed is fixed. */
    ck_assert_uint_gt(kept, count / 10 - 400);
    ck_assert_uint_lt(kept, count / 10 + 400);
}
END_TEST

START_TEST(a_tail_keeps_what_was_slow_or_failed) {
    const struct sampling tail = sampling_of("tail=100ms");
    const struct history *history = load_history(run->load);
    uint32_t failed = 0, slow = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        bool has_failed = operation->outcome != OUTCOME_OK;
        bool is_slow = operation->completed - operation->invoked >= 100 * SIM_MILLISECOND;
        ck_assert_int_eq(sampling_keeps(&tail, run, i), has_failed || is_slow);
        failed += has_failed;
        slow += is_slow && !has_failed;
    }
    ck_assert_uint_gt(failed, 10);
    ck_assert_uint_gt(slow, 10);
}
END_TEST

START_TEST(the_cost_is_that_of_the_spans_kept_one_by_one) {
    const struct sampling samplings[] = {sampling_of("head=20%"), sampling_of("tail=100ms")};
    static const char *const wishes[] = {"head=20%", "tail=100ms"};
    struct sampling_cost costs[3];
    sampling_cost(run, samplings, 2, false, costs);
    for (int i = 0; i < 2; i++) {
        struct choice choice;
        struct text error = {0};
        ck_assert(choose_operations(run, &wishes[i], 1, 10, &choice, &error));
        struct critical_paths paths = critical_paths_of(run, choice.indices, choice.count);
        uint64_t count = 0;
        for (uint32_t path = 0; path < paths.count; path++) {
            struct spans spans = spans_of(run, &paths.items[path]);
            count += spans.count;
            free(spans.items);
        }
        ck_assert_uint_eq(costs[i].traces, choice.count);
        ck_assert_uint_eq(costs[i].spans, count);
        critical_paths_free(&paths);
        free(choice.indices);
    }
    ck_assert_uint_eq(costs[0].sent, costs[0].spans);
    ck_assert_uint_eq(costs[1].sent, costs[2].spans); /* tail sampling needs all spans to be sent */
    ck_assert_uint_eq(costs[1].failure_count, costs[2].failure_count);
    ck_assert_uint_lt(costs[0].failure_count, costs[2].failure_count);
    for (uint32_t i = 0; i < costs[0].failure_count; i++) {
        ck_assert(sampling_keeps(&samplings[0], run, costs[0].failures[i]));
    }
    ck_assert_uint_eq(costs[2].traces, load_history(run->load)->count);
    for (int i = 0; i < 3; i++) {
        free(costs[i].failures);
    }
}
END_TEST

/* The desk's clock is 5 ms slow, and a message takes 1 ms: it arrives 4 ms before it left. */
START_TEST(a_slow_clock_makes_spans_end_before_they_begin) {
    const uint32_t first = 0;
    struct critical_paths paths = critical_paths_of(run, &first, 1);
    struct spans spans = spans_of(run, &paths.items[0]);
    struct impossible impossible = {0};
    sim_time at = load_history(run->load)->operations[0].invoked;
    clocks_count(&spans, &impossible);
    ck_assert_uint_eq(impossible.backwards + impossible.outside, 0);
    clocks_apply(run, &spans);
    clocks_count(&spans, &impossible);
    ck_assert_uint_eq(spans.count, 5); /* request, call, message, service, reply */
    ck_assert_uint_eq(impossible.spans, 10);
    ck_assert_uint_eq(impossible.backwards, 1);
    ck_assert_uint_eq(impossible.outside, 1);
    ck_assert_int_eq(spans.items[2].until, at - 4 * SIM_MILLISECOND);
    ck_assert_int_eq(spans.items[3].from, at - 4 * SIM_MILLISECOND);
    ck_assert_int_eq(spans.items[3].until, at + 6 * SIM_MILLISECOND);
    ck_assert_int_eq(spans.items[4].until, at + 12 * SIM_MILLISECOND);
    free(spans.items);
    critical_paths_free(&paths);
}
END_TEST

START_TEST(values_that_make_no_sense_are_told) {
    static const char *const bad[] = {"head=", "head=0%", "head=101%", "head=-1%", "head=often",
                                      "tail=", "tail=0s", "tail=5",    "tail=-1s"};
    struct sampling sampling;
    struct text error = {0};
    ck_assert(!sampling_read(bad[_i], &sampling, &error));
    ck_assert_msg(strncmp(error.bytes, bad[_i], strlen(bad[_i])) == 0, "%s", error.bytes);
    text_free(&error);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("sampling");
    TCase *tests = tcase_create("sampling");
    tcase_add_checked_fixture(tests, set_up, tear_down);
    tcase_add_test(tests, a_head_keeps_its_share_and_a_larger_one_keeps_those_too);
    tcase_add_test(tests, a_tail_keeps_what_was_slow_or_failed);
    tcase_add_test(tests, the_cost_is_that_of_the_spans_kept_one_by_one);
    tcase_add_test(tests, a_slow_clock_makes_spans_end_before_they_begin);
    tcase_add_loop_test(tests, values_that_make_no_sense_are_told, 0, 9);
    suite_add_tcase(suite, tests);
    return suite;
}
