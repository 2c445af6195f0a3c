/* The rule of Kubernetes, through a balancer. A request takes 10 ms of a server's only core, and arrivals are even, so
 * 100 requests a second keep one core busy. The autoscaler decides every second; a server starts in 200 ms. */
#include "sim/base/text.h"
#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

struct expected {
    const char *about, *params, *arrivals;
    const char *from, *until; /* the time that is measured */
    double least, most;       /* servers in service */
};

#define STEADY(rate) "\"uniform\": \"" rate "/s\""
#define DROPS STEADY("140") ", \"ramp\": [[\"10s\", 1], [\"10.001s\", 0.25]]"
#define QUARTER "\"cpu\": \"25%\", \"least\": "
#define HALF "\"cpu\": \"50%\", \"least\": "

static const struct expected cases[] = {
    {"2.8 cores at 50% need 6 servers", HALF "4", STEADY("280"), "3s", "9s", 6, 6},
    {"54% is within the tolerance", HALF "4", STEADY("216"), "1ms", "9s", 4, 4},
    {"56% is not", HALF "4", STEADY("224"), "3s", "9s", 5, 5},
    {"one server grows to at most four", "\"cpu\": 0.1, \"least\": 1", STEADY("90"), "1.1s", "1.9s", 4, 4},
    {"five at most double", "\"cpu\": 0.05, \"least\": 5", STEADY("90"), "1.1s", "1.9s", 10, 10},
    {"the window keeps the servers", QUARTER "2, \"scale_down_after\": \"5s\"", DROPS, "9s", "14.9s", 6, 6},
    {"then all that are spare stop at once", QUARTER "2, \"scale_down_after\": \"5s\"", DROPS, "15.1s", "20s", 2, 2},
    {"the usual window is five minutes", QUARTER "4", DROPS, "9s", "309s", 6, 6},
    {"and ends at the least", QUARTER "4", DROPS, "311s", "315s", 4, 4},
    {"the target that needs more counts", HALF "4, \"load\": 0.3", STEADY("280"), "5s", "9s", 10, 10},
    {"a window applies to load, too", "\"load\": 0.25, \"least\": 2, \"scale_down_after\": \"5s\"", DROPS, "15.1s",
     "20s", 2, 2},
};

static double count_servers(const struct expected *expected, const char *warm_up, const char *metric) {
    struct text text = {0};
    text_add(
        &text,
        "{\"title\": \"t\", \"warmup\": \"%s\", \"defaults\": \"textbook\", \"duration\": \"%s\", \"network\": "
        "{\"latency\": \"1us\"}, "
        "\"systems\": {\"front\": {\"model\": \"balancer\", \"uses\": {\"servers\": \"web\"}, \"params\": "
        "{\"policy\": \"round_robin\", \"scale_every\": \"1s\", \"warm_up\": \"%s\", \"drain\": \"0s\", %s}}, "
        "\"web\": {\"model\": \"station\", \"nodes\": 30, \"service\": {\"request\": \"10ms\"}}}, "
        "\"workload\": {\"kind\": \"requests\", \"target\": \"front\", \"deadline\": \"10s\", \"arrivals\": {%s}}}",
        expected->from, expected->until, warm_up, expected->params, expected->arrivals);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

START_TEST(servers_follow_the_documented_rule) {
    const struct expected *expected = &cases[_i];
    double least = count_servers(expected, "200ms", "balancer.servers.min");
    double most = count_servers(expected, "200ms", "balancer.servers.max");
    ck_assert_msg(least == expected->least && most == expected->most, "%s: %g to %g", expected->about, least, most);
}
END_TEST

/* Four servers stay 70% busy while the others start. Without counting those, each decision would add more. */
START_TEST(starting_servers_count_as_idle) {
    const struct expected expected = {.params = HALF "4", .arrivals = STEADY("280"), .from = "1ms", .until = "20s"};
    ck_assert_double_eq(count_servers(&expected, "8s", "balancer.servers.max"), 6);
}
END_TEST

/* Of six servers, one is down and five share 0.14 cores. If the sixth is busy, 1.14 cores at 25% need five. */
START_TEST(a_server_that_is_down_counts_as_busy) {
    const char *scenario =
        "{\"title\": \"t\", \"warmup\": \"11s\", \"defaults\": \"textbook\", \"duration\": \"20s\", \"network\": "
        "{\"latency\": \"1us\"}, "
        "\"systems\": {\"front\": {\"model\": \"balancer\", \"uses\": {\"servers\": \"web\"}, \"params\": "
        "{\"policy\": \"round_robin\", \"scale_every\": \"1s\", \"warm_up\": \"200ms\", \"drain\": \"0s\", " QUARTER
        "2, \"scale_down_after\": \"2s\"}}, "
        "\"web\": {\"model\": \"station\", \"nodes\": 6, \"service\": {\"request\": \"10ms\"}}}, "
        "\"workload\": {\"kind\": \"requests\", \"target\": \"front\", \"arrivals\": {\"uniform\": \"140/s\", "
        "\"ramp\": [[\"10s\", 1], [\"10.001s\", 0.1]]}}, \"faults\": [{\"at\": \"8s\", \"crash\": \"web/1\"}]}";
    ck_assert_double_eq(whole_run(scenario, 1, "balancer.servers.min"), 5);
}
END_TEST

START_TEST(a_window_needs_a_target) {
    whole_run_refused("{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"1s\", \"systems\": {\"front\": "
                      "{\"model\": \"balancer\", "
                      "\"params\": {\"scale_down_after\": \"1s\"}}}}",
                      "expected cpu or load");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("autoscaler");
    TCase *tests = tcase_create("autoscaler");
    tcase_add_loop_test(tests, servers_follow_the_documented_rule, 0, sizeof cases / sizeof cases[0]);
    tcase_add_test(tests, starting_servers_count_as_idle);
    tcase_add_test(tests, a_server_that_is_down_counts_as_busy);
    tcase_add_test(tests, a_window_needs_a_target);
    suite_add_tcase(suite, tests);
    return suite;
}
