/* Ids and rate limits: what the run reports about them, and that violations are detected. */
#include "sim/base/extensions.h"
#include "sim/evaluate/evaluate.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"
#include "tests/runs/toy.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

static struct scenario *scenario;
static struct run *run;

static void make(const char *params, const char *workload) {
    char text[800];
    snprintf(text, sizeof text,
             "{'title': 't', 'defaults': 'textbook', 'duration': '20s', 'network': {'latency': '1ms'},"
             " 'systems': {'giver': {'model': 'toy-giver', 'params': {%s}}}, 'workload': {%s},"
             " 'expect': [{'check': '%s'}]}",
             params, workload, strstr(workload, "'limit'") != NULL ? "rate-limit" : "unique-ids");
    scenario = scenario_of(text, 1);
    run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
}

static void finish(void) {
    run_free(run);
    scenario_free(scenario);
}

static double value_of(const char *metric) {
    double value = -1;
    ck_assert_msg(measures_value(run->measures, metric, measures_find_window(run->measures, "all"), &value), "%s",
                  metric);
    return value;
}

static const struct check_result *result_of(const char *check) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (strcmp(run->result->checks[i].name, check) == 0) {
            return &run->result->checks[i].result;
        }
    }
    ck_abort_msg("%s was not judged", check);
}

#define IDS "'kind': 'ids', 'clients': 2, 'arrivals': {'uniform': '100/s'}"

START_TEST(ids_are_told_by_order_gaps_size_and_neighbours) {
    static const struct {
        const char *ids;
        double doubled, late, missing, far, bytes;
    } rows[] = {{"counted", 0, 0, 0, 0.01, 8},
                {"doubled", 1, 0, 0, 0.01, 8}, /* 10 is not smaller than the previous 10 */
                {"falling", 0, 0.9995, 0, 0.01, 8},
                {"scattered", 0, 0.99, 1, 0.015, 8},
                {"long", 0, 0, 0, 0.01, 16}};
    char params[40];
    snprintf(params, sizeof params, "'ids': '%s'", rows[_i].ids);
    make(params, IDS);
    ck_assert_double_eq(value_of("ids.doubled"), rows[_i].doubled);
    ck_assert_double_eq_tol(value_of("ids.late.share"), rows[_i].late, 0.011);
    ck_assert_double_eq_tol(value_of("ids.missing.share"), rows[_i].missing, 0.001);
    ck_assert_double_ge(value_of("ids.far.share"), rows[_i].far - 0.001);
    ck_assert_double_eq(value_of("ids.bytes"), rows[_i].bytes);
    const struct check_result *result = result_of("unique-ids");
    ck_assert_int_eq(result->verdict, rows[_i].doubled > 0 ? VERDICT_VIOLATED : VERDICT_HOLDS);
    ck_assert(rows[_i].doubled == 0 || strstr(result->detail, "id 10 was issued to client/") != NULL);
    finish();
}
END_TEST

#define REQUESTS "'kind': 'requests', 'arrivals': {'poisson': '30/s'}, 'limit': {'most': 10, 'per': '%s'}"

/* The limit's window is slightly shorter than the one that the system enforces, because network latency varies. */
START_TEST(a_limit_that_holds_in_any_stretch_is_not_accused) {
    char workload[200];
    snprintf(workload, sizeof workload, REQUESTS, "999ms");
    make("", workload);
    ck_assert_int_eq(result_of("rate-limit")->verdict, VERDICT_HOLDS);
    ck_assert_double_eq(value_of("limit.over.share"), 0);
    ck_assert_double_le(value_of("limit.refused.share"), 0.01);
    ck_assert_double_eq(value_of("limit.burst"), 1);
    finish();
}
END_TEST

/* Ten requests at the end of one window, and ten at the beginning of the next. */
START_TEST(windows_of_the_clock_let_in_up_to_twice_as_many) {
    char workload[200];
    snprintf(workload, sizeof workload, REQUESTS, "1s");
    make("'limit': 'window'", workload);
    const struct check_result *result = result_of("rate-limit");
    ck_assert_int_eq(result->verdict, VERDICT_VIOLATED);
    ck_assert_double_gt(value_of("limit.burst"), 1.3);
    ck_assert_double_le(value_of("limit.burst"), 2);
    finish();
}
END_TEST

static Suite *make_suite(void) {
    TCase *tests = tcase_create("given");
    if (has_extensions) {
        tcase_add_loop_test(tests, ids_are_told_by_order_gaps_size_and_neighbours, 0, 5);
        tcase_add_test(tests, a_limit_that_holds_in_any_stretch_is_not_accused);
        tcase_add_test(tests, windows_of_the_clock_let_in_up_to_twice_as_many);
    }
    Suite *suite = suite_create("ids and limits");
    suite_add_tcase(suite, tests);
    return suite;
}
