/* What operators would have seen in incidents with known times. */
#include "sim/evaluate/evaluate.h"
#include "sim/ext/exports/detection/telemetry.h"
#include "tests/runs/toy.h"

#include <string.h>

#include "tests/support/check_main.h"

/* Requests come at the given times to a desk that replies after 12 ms. It is scraped every 15 s. */
#define DESK(times, faults)                                                                                            \
    "{'title': 't', 'defaults': 'textbook', 'duration': '60s', 'network': {'latency': '1ms'},"                         \
    " 'systems': {'desk': {'model': 'station', 'service': {'request': '10ms'}}},"                                      \
    " 'workload': {'kind': 'requests', 'deadline': '1s', 'arrivals': {'trace': [" times "]}}, 'faults': [" faults "]}"

static struct telemetry_report look(const char *text) {
    struct scenario *scenario = scenario_of(text, 1);
    struct run *run = evaluation_begin(scenario, &(struct run_options){0}, &evaluation_of_rows);
    struct run_log log;
    log_begin(&log, run);
    struct scrapes scrapes = scrapes_run(run, 15 * SIM_SECOND);
    evaluation_finish(run);
    struct telemetry_report report = telemetry_report_of(run, &scrapes, &log, 100 * SIM_MILLISECOND);
    report.fault = report.fault != NULL ? "it" : NULL; /* the text belongs to the run, which is freed */
    scrapes_free(&scrapes);
    log_free(&log);
    run_free(run);
    scenario_free(scenario);
    return report;
}

/* How long after the fault this signal showed it; SIM_NEVER if it did not. The text must contain `said`. */
static sim_time told(const struct telemetry_report *report, const char *watched, const char *said) {
    for (uint32_t i = 0; i < report->count; i++) {
        const struct telemetry_hint *hint = &report->hints[i];
        if (strcmp(hint->watched, watched) == 0) {
            ck_assert_msg(strstr(hint->said, said) != NULL, "%s", hint->said);
            return hint->at == SIM_NEVER ? SIM_NEVER : hint->at - report->begun;
        }
    }
    ck_abort_msg("nobody watched %s", watched);
    return 0;
}

START_TEST(a_pause_is_told_by_all_each_at_its_time) {
    struct telemetry_report report = look(DESK("'5s', '21s', '50s'", "{'at': '20s', 'for': '20s', 'pause': 'desk/1'}"));
    ck_assert_int_eq(report.begun, 20 * SIM_SECOND);
    ck_assert_int_eq(told(&report, "a machine does not reply", "desk/1"), 10 * SIM_SECOND);
    ck_assert_int_eq(told(&report, "failures over 1%", ""), 10 * SIM_SECOND);
    ck_assert_int_eq(told(&report, "p99 over 100 ms", ""), SIM_NEVER); /* failed requests have no latency */
    ck_assert_int_eq(told(&report, "first line", "request failed, deadline exceeded, desk/1"), 2 * SIM_SECOND);
    ck_assert_int_eq(told(&report, "requests that failed or took 100 ms", "desk/1"), 2 * SIM_SECOND);
}
END_TEST

/* Twenty times slower: a request takes 202 ms. Nothing fails, so the log shows nothing. */
START_TEST(what_is_only_slow_is_told_by_latency_and_traces) {
    struct telemetry_report report =
        look(DESK("'5s', '21s', '22s'", "{'at': '20s', 'for': '5s', 'slow-node': {'of': 'desk/1', 'times': 20}}"));
    ck_assert_int_eq(told(&report, "a machine does not reply", ""), SIM_NEVER);
    ck_assert_int_eq(told(&report, "a machine is over 80% busy", ""), SIM_NEVER);
    ck_assert_int_eq(told(&report, "failures over 1%", ""), SIM_NEVER);
    ck_assert_int_eq(told(&report, "p99 over 100 ms", ""), 10 * SIM_SECOND);
    ck_assert_int_eq(told(&report, "first line", ""), SIM_NEVER);
    ck_assert_int_eq(told(&report, "requests that failed or took 100 ms", "desk/1: request in service, 200 ms"),
                     1202 * SIM_MILLISECOND);
}
END_TEST

START_TEST(a_fault_that_no_request_met_is_not_noticed) {
    struct telemetry_report report =
        look(DESK("'5s', '50s'", "{'at': '20s', 'for': '5s', 'slow-node': {'of': 'desk/1', 'times': 20}}"));
    for (uint32_t i = 0; i < report.count; i++) {
        ck_assert_msg(report.hints[i].at == SIM_NEVER, "%s", report.hints[i].watched);
    }
    ck_assert_ptr_null(look(DESK("'5s'", "")).fault);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("seen");
    TCase *tests = tcase_create("seen");
    tcase_add_test(tests, a_pause_is_told_by_all_each_at_its_time);
    tcase_add_test(tests, what_is_only_slow_is_told_by_latency_and_traces);
    tcase_add_test(tests, a_fault_that_no_request_met_is_not_noticed);
    suite_add_tcase(suite, tests);
    return suite;
}
