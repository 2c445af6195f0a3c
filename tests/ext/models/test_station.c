/* Workers, connections, paths and failures of a station: each case is a small scenario and the value of one metric.
 * The network takes no time. The station "front" may call "a", which takes 1 ms, and "b", which takes 10 ms. */
#include "tests/models/whole_run.h"

#include <math.h>
#include <stdio.h>

#include "tests/support/check_main.h"

struct expected {
    const char *about, *front, *load, *metric;
    double value, off;
};

#define FOUR_WAITING "\"clients\": 4, \"arrivals\": {\"closed\": {}}"
#define STEADY "\"clients\": 10, \"arrivals\": {\"uniform\": \"1000/s\"}"
#define RETRYING STEADY ", \"retries\": {\"attempts\": 2, \"backoff\": \"5ms\", \"jitter\": \"none\"}"
#define PATHS                                                                                                          \
    "\"params\": {\"shares\": \"paths\"}, \"uses\": {\"x:a\": {\"system\": \"a\", \"share\": 0.6}, "                   \
    "\"x:b\": {\"system\": \"b\", \"share\": 0.6}, \"y:a\": {\"system\": \"a\", \"share\": 0.4, \"count\": 3}}"

/* Shares come from 2,000 requests: 0.04 is at least 3.5 standard errors. */
static const struct expected cases[] = {
    {"four requests wait side by side", "\"params\": {\"waits\": \"5ms\"}", FOUR_WAITING, "request.latency.p50", 0.005,
     0},
    {"two workers take two turns", "\"params\": {\"waits\": \"5ms\", \"workers\": 2}", FOUR_WAITING,
     "request.latency.p50", 0.01, 0},
    {"a worker is busy during calls", "\"params\": {\"waits\": \"5ms\", \"workers\": 1}, \"uses\": {\"a\": \"a\"}",
     FOUR_WAITING, "request.latency.p50", 0.024, 0},
    {"the first request connects", "\"params\": {\"waits\": \"1ms\", \"connects\": \"7ms\"}", STEADY,
     "request.latency.max", 0.008, 0},
    {"later ones do not", "\"params\": {\"waits\": \"1ms\", \"connects\": \"7ms\"}", STEADY, "request.latency.p99",
     0.001, 0},
    {"the calls of a path come together", PATHS, STEADY, "request.latency.p50", 0.011, 0},
    {"and never with those of another", PATHS, STEADY, "request.latency.max", 0.011, 0},
    {"which gets its share", PATHS, STEADY, "request.latency.mean", 0.6 * 0.011 + 0.4 * 0.003, 0.04 * 0.008},
    {"ignored requests time out", "\"params\": {\"ignores\": 0.25}", STEADY ", \"deadline\": \"1ms\"",
     "request.availability", 0.75, 0.04},
    {"a retry has a new chance", "\"params\": {\"fails\": 0.5}", RETRYING, "request.availability", 0.75, 0.04},
    {"unless its operation is affected", "\"params\": {\"fails\": 1, \"affected\": 0.5}", RETRYING,
     "request.availability", 0.5, 0.04},
    {"which half of them no longer are after half of the time",
     "\"params\": {\"fails\": 1, \"affected\": 0.5, \"affected_for\": \"10ms\"}", RETRYING, "request.availability",
     0.5 + 0.5 * 0.5 * 0.5, 0.04},
    {"an early failure makes no call", "\"params\": {\"fails\": 0.6}, \"uses\": {\"b\": \"b\"}", RETRYING,
     "request.latency.p50", 0.015, 0},
    {"a late one does", "\"params\": {\"fails\": 0.6, \"fails_late\": true}, \"uses\": {\"b\": \"b\"}", RETRYING,
     "request.latency.p50", 0.025, 0},
};

START_TEST(a_station_takes_its_time) {
    const struct expected *it = &cases[_i];
    char scenario[1024];
    snprintf(
        scenario, sizeof scenario,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"2s\", \"network\": {\"latency\": \"0ms\"}, "
        "\"systems\": {\"front\": {\"model\": \"station\", %s}, "
        "\"a\": {\"model\": \"station\", \"params\": {\"waits\": \"1ms\"}}, "
        "\"b\": {\"model\": \"station\", \"params\": {\"waits\": \"10ms\"}}}, "
        "\"workload\": {\"kind\": \"requests\", \"target\": \"front\", %s}}",
        it->front, it->load);
    double value = whole_run(scenario, 1, it->metric);
    ck_assert_msg(fabs(value - it->value) <= it->off + 1e-12, "%s: %g", it->about, value);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("station");
    TCase *tests = tcase_create("station");
    tcase_set_timeout(tests, 60);
    tcase_add_loop_test(tests, a_station_takes_its_time, 0, sizeof cases / sizeof cases[0]);
    suite_add_tcase(suite, tests);
    return suite;
}
