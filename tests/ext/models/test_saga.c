/* Orders that involve three systems, in whole runs of small scenarios: every message takes 1 ms, and nothing else
 * takes time. */
#include "tests/support/check_main.h"

#include "models/registry.h"
#include "sim/base/text.h"
#include "sim/scenario/scenario.h"

#include <stdio.h>
#include <string.h>

#include "tests/models/whole_run.h"

#define STORE "{\"model\": \"memory\"}"
#define QUEUE "{\"model\": \"queue\", \"nodes\": 1, \"params\": {\"mirrors\": \"none\"}}"

/* One client orders once a second, 18 times, with a timeout of a second. */
static double measure(const char *params, const char *faults, const char *metric) {
    struct text text = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"30s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": {\"shop\": {\"model\": \"saga\", \"nodes\": 1, \"params\": {%s}, \"uses\": "
        "{\"stock\": \"stock\", \"payment\": \"bank\", \"delivery\": \"vans\", \"events\": \"events\"}}, "
        "\"stock\": " STORE ", \"bank\": " STORE ", \"vans\": " STORE ", \"events\": " QUEUE "}, "
        "\"faults\": [%s], \"workload\": {\"kind\": \"payments\", \"target\": \"shop\", \"clients\": 1, "
        "\"arrivals\": {\"uniform\": \"1/s\"}, \"from\": \"2s\", \"until\": \"20s\", \"deadline\": \"900ms\"}}",
        params, faults);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

/* ---- Cost of an order ---- */

static const struct {
    const char *params;
    double answer, settle;
} costs[] = {
    /* a round trip for each step, and one for the client */
    {"\"refuses\": 0, \"protocol\": \"orchestrated\"", 0.008, 0.006},
    {"\"refuses\": 0, \"protocol\": \"none\"", 0.008, 0.006},
    /* all steps run at once, and the client hears of the decision before the systems do */
    {"\"refuses\": 0, \"protocol\": \"two-phase\"", 0.004, 0.004},
    /* before each step, an event goes to the queue and comes back */
    {"\"refuses\": 0, \"protocol\": \"choreographed\"", 0.014, 0.012},
};

START_TEST(order_takes_the_round_trips_of_its_protocol) {
    const double disk = 1e-6; /* the disk takes some time for the bytes */
    ck_assert_double_eq_tol(measure(costs[_i].params, "", "order.latency.max"), costs[_i].answer, disk);
    ck_assert_double_eq_tol(measure(costs[_i].params, "", "saga.settle.time.max"), costs[_i].settle, disk);
}
END_TEST

/* ---- Orders that cannot succeed ---- */

START_TEST(refused_order_is_taken_back_at_both_systems_before) {
    static const char *const protocols[] = {"\"refuses\": 1, \"protocol\": \"orchestrated\"",
                                            "\"refuses\": 1, \"protocol\": \"choreographed\""};
    ck_assert_double_eq(measure(protocols[_i], "", "saga.steps_back.count"), 36);
    ck_assert_double_eq(measure(protocols[_i], "", "orders.stuck"), 0);
    ck_assert_double_eq(measure(protocols[_i], "", "order.availability"), 1); /* a rejection counts as a reply */
}
END_TEST

#define AWAY "{\"name\": \"away\", \"at\": \"10.5s\", \"for\": \"3s\", \"crash\": \"vans/1\"}"

START_TEST(order_that_takes_too_long_is_given_up) {
    const char *params = "\"refuses\": 0, \"patience\": \"500ms\"";
    /* The order may also have reached the third system. */
    ck_assert_double_eq(measure(params, AWAY, "saga.steps_back.count"), 9);
    ck_assert_double_eq(measure(params, AWAY, "orders.stuck"), 0);
    ck_assert_double_eq_tol(measure(params, AWAY, "order.availability"), 15. / 18, 1e-9);
}
END_TEST

/* Orders that did not reach the stock are cancelled. Each is retried until the stock knows of it. Together, these
 * retries must leave the stock enough time for new orders. */
START_TEST(system_that_was_down_serves_again) {
    static const char *const protocols[] = {"orchestrated", "two-phase", "choreographed"};
    char scenario[1024];
    snprintf(
        scenario, sizeof scenario,
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"120s\", \"warmup\": \"80s\", \"systems\": "
        "{\"shop\": {\"model\": "
        "\"saga\", \"params\": {\"protocol\": \"%s\", \"refuses\": 0}, \"uses\": {\"stock\": \"stock\", \"payment\": "
        "\"bank\", \"events\": \"events\"}}, \"stock\": {\"model\": \"leader\", \"service\": {\"request\": "
        "\"20ms\"}}, \"bank\": {\"model\": \"leader\"}, \"events\": {\"model\": \"queue\"}}, \"workload\": "
        "{\"kind\": \"payments\", \"target\": \"shop\", \"clients\": 20, \"arrivals\": {\"uniform\": \"5/s\"}, "
        "\"until\": \"110s\"}, \"faults\": [{\"at\": \"10s\", \"for\": \"40s\", \"crash\": \"stock\"}]}",
        protocols[_i]);
    ck_assert_double_eq(whole_run(scenario, 1, "order.availability"), 1);
}
END_TEST

/* ---- Any number of steps ---- */

/* Like `measure`, but orders take five steps that the scenario names. */
static double measure_trip(const char *params, const char *metric) {
    struct text text = {0};
    text_add(&text,
             "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"30s\", \"network\": {\"latency\": "
             "\"1ms\"}, \"systems\": {\"agency\": "
             "{\"model\": \"saga\", \"nodes\": 1, \"params\": {%s}, \"uses\": {\"flight\": \"a\", \"hotel\": \"b\", "
             "\"car\": "
             "\"c\", \"insurance\": \"d\", \"invoice\": \"e\", \"events\": \"events\"}}, \"a\": " STORE
             ", \"b\": " STORE ", \"c\": " STORE ", \"d\": " STORE ", \"e\": " STORE ", \"events\": " QUEUE
             "}, \"workload\": {\"kind\": \"payments\", \"target\": \"agency\", \"clients\": 1, \"arrivals\": "
             "{\"uniform\": \"1/s\"}, \"from\": \"2s\", \"until\": \"20s\", \"deadline\": \"900ms\"}}",
             params);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

/* Five round trips of 2 ms, plus 2 ms for the event before each one. Two-phase commit takes two round trips, however
 * many systems there are. */
START_TEST(order_takes_as_many_steps_as_the_scenario_names) {
    const double disk = 1e-6;
    ck_assert_double_eq_tol(measure_trip("\"refuses\": 0", "saga.settle.time.max"), 0.010, disk);
    ck_assert_double_eq_tol(measure_trip("\"refuses\": 0, \"protocol\": \"choreographed\"", "saga.settle.time.max"),
                            0.020, disk);
    ck_assert_double_eq_tol(measure_trip("\"refuses\": 0, \"protocol\": \"two-phase\"", "saga.settle.time.max"), 0.004,
                            disk);
}
END_TEST

/* There are 18 orders. If the fifth step is rejected, four steps are compensated; if the third is rejected, two are. */
START_TEST(rejected_step_compensates_those_before_it) {
    ck_assert_double_eq(measure_trip("\"refuses\": 1", "saga.steps_back.count"), 72);
    ck_assert_double_eq(measure_trip("\"refuses\": 1, \"refused_step\": 3", "saga.steps_back.count"), 36);
    ck_assert_double_eq(measure_trip("\"refuses\": 1, \"refused_step\": 1", "saga.steps_back.count"), 0);
    ck_assert_double_eq(measure_trip("\"refuses\": 1, \"refused_step\": 3", "orders.stuck"), 0);
}
END_TEST

/* ---- Unsuitable systems ---- */

static const struct {
    const char *params, *uses, *problem;
} refusals[] = {
    {"two-phase", "\"stock\": \"stock\", \"payment\": \"bank\"", "it cannot prepare"},
    {"orchestrated", "\"stock\": \"stock\", \"payment\": \"desk\"", "expected a store with transactions"},
    {"choreographed", "\"stock\": \"stock\", \"payment\": \"bank\"", "expected a queue for events"},
    {"choreographed", "\"stock\": \"stock\", \"payment\": \"bank\", \"events\": \"stock\"", "expected a queue"},
    {"orchestrated", "", "needs a system as its \"stock\""},
    {"orchestrated", "\"hotel\": \"stock\", \"car\": \"stock\"", "\"hotel\" and \"car\" are both \"stock\""},
    {"orchestrated", "\"hotel\": \"desk\"", "cannot be used as \"hotel\": expected a store with transactions"},
};

START_TEST(system_that_will_not_do_is_refused_with_the_reason) {
    const struct model_list models = {.models = model_registry, .count = model_registry_count};
    const struct scenario_options options = {.models = &models};
    struct text text = {0}, problems = {0};
    text_add(&text,
             "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"1s\", \"systems\": {\"shop\": {\"model\": "
             "\"saga\", "
             "\"nodes\": 1, \"params\": {\"protocol\": \"%s\"}, \"uses\": {%s}}, \"stock\": " STORE
             ", \"bank\": {\"model\": \"provider\"}, \"desk\": {\"model\": \"station\"}}}",
             refusals[_i].params, refusals[_i].uses);
    struct scenario *scenario = scenario_parse(text.bytes, text.length, "test", &options, &problems);
    ck_assert_ptr_null(scenario);
    ck_assert_msg(strstr(problems.bytes, refusals[_i].problem) != NULL, "%s", problems.bytes);
    text_free(&text);
    text_free(&problems);
}
END_TEST

/* Checks follow each order through 32 systems. */
START_TEST(order_takes_at_most_32_systems) {
    struct text text = {0};
    text_add(&text, "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"1s\", \"systems\": {\"shop\": "
                    "{\"model\": \"saga\", \"uses\": {\"step-0\": "
                    "\"system-0\"");
    for (int i = 1; i < 33; i++) {
        text_add(&text, ", \"step-%d\": \"system-%d\"", i, i);
    }
    text_add(&text, "}}");
    for (int i = 0; i < 33; i++) {
        text_add(&text, ", \"system-%d\": " STORE, i);
    }
    text_add(&text, "}}");
    whole_run_refused(text.bytes, "an order takes 33 systems; expected at most 32");
    text_free(&text);
}
END_TEST

/* The second system loses its data when it crashes. */
START_TEST(check_names_the_steps_as_the_scenario_does) {
    struct check_result result = whole_run_judged(
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"30s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": {\"agency\": "
        "{\"model\": "
        "\"saga\", \"params\": {\"refuses\": 0}, \"uses\": {\"flight\": \"a\", \"hotel\": \"b\"}}, \"a\": " STORE
        ", \"b\": " STORE
        "}, \"workload\": {\"kind\": \"payments\", \"target\": \"agency\", \"until\": \"2s\", \"arrivals\": "
        "{\"uniform\": \"1/s\"}}, \"faults\": [{\"at\": \"5s\", \"for\": \"1s\", \"crash\": \"b\"}], \"expect\": "
        "[{\"check\": "
        "\"no-half-orders\"}]}",
        1, "no-half-orders");
    ck_assert_int_eq(result.verdict, VERDICT_VIOLATED);
    ck_assert_msg(strstr(result.detail, " in a, no hotel in b") != NULL, "%s", result.detail);
}
END_TEST

#define COUNT(array) (int)(sizeof(array) / sizeof *(array))

static Suite *make_suite(void) {
    Suite *suite = suite_create("saga");
    TCase *cases = tcase_create("saga");
    tcase_add_loop_test(cases, order_takes_the_round_trips_of_its_protocol, 0, COUNT(costs));
    tcase_add_loop_test(cases, refused_order_is_taken_back_at_both_systems_before, 0, 2);
    tcase_add_test(cases, order_takes_as_many_steps_as_the_scenario_names);
    tcase_add_test(cases, rejected_step_compensates_those_before_it);
    tcase_add_test(cases, order_that_takes_too_long_is_given_up);
    tcase_add_loop_test(cases, system_that_was_down_serves_again, 0, 3);
    tcase_add_loop_test(cases, system_that_will_not_do_is_refused_with_the_reason, 0, COUNT(refusals));
    tcase_add_test(cases, order_takes_at_most_32_systems);
    tcase_add_test(cases, check_names_the_steps_as_the_scenario_does);
    suite_add_tcase(suite, cases);
    return suite;
}
