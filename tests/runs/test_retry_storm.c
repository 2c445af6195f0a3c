/* Retry storms: retries keep a database overloaded after its fault has ended. Also tests the shop in which such a storm
 * was found, whose normal load can be calculated from its parameters. */
#include "sim/base/extensions.h"
#include "sim/evaluate/evaluate.h"
#include "sim/measure/clients/retry_storm.h"
#include "sim/run/run.h"
#include "tests/runs/toy.h"

#include <math.h>

#include "tests/support/check_main.h"

static struct scenario *scenario;
static struct run *run;

static void execute(const char *text) {
    struct run_options options = {0};
    scenario = scenario_of(text, 1);
    run = evaluate(scenario, &options, &evaluation_of_rows);
}

static void tear_down(void) {
    run_free(run);
    scenario_free(scenario);
}

/* Four cores that take 40 ms per request serve 100 a second. 60 a second keep them 60% busy; with three attempts each,
 * the load becomes 180 a second. */
#define DATABASE(retries, rest)                                                                                        \
    "{'title': 't', 'defaults': 'textbook', 'duration': '60s', 'warmup': '1s', 'network': {'latency': '0.5ms'},"       \
    " 'systems': {'db': {'model': 'station', 'cores': 4, 'service': {'request': '40ms'}, 'queue': {'limit': 200}}},"   \
    " 'workload': {'kind': 'requests', 'clients': 100, 'arrivals': {'uniform': '60/s'}, 'deadline': '3s',"             \
    " 'retries': " retries "}, " rest "}"
#define THREE "{'attempts': 3, 'timeout': '250ms'}"
#define SLOW "'faults': [{'at': '11s', 'for': '10s', 'slow-node': {'of': 'db/1', 'times': 20}}]"

START_TEST(retries_keep_a_database_overloaded) {
    struct retry_storm storm;
    execute(DATABASE(THREE, SLOW));
    ck_assert(measures_retry_storm(run->measures, 0, &storm));
    ck_assert_int_eq(storm.since, 21 * SIM_SECOND);
    ck_assert_int_eq(storm.node, 0);
    ck_assert_double_eq_tol(storm.busy_before, 0.6, 0.005);
    ck_assert_double_eq_tol(storm.busy, 1, 1e-6);
    ck_assert_double_eq_tol(storm.repeats, 3, 0.05); /* the last requests are still open */
}
END_TEST

/* If the cause never ends, there are no retries, or the load is too high anyway, retries are not to blame. */
static const char *const others[] = {
    DATABASE(THREE, "'faults': []"),
    DATABASE("{'attempts': 3, 'timeout': '250ms', 'budget': 0.1}", SLOW),
    DATABASE("{'attempts': 1}", SLOW),
    DATABASE(THREE, "'faults': [{'at': '11s', 'slow-node': {'of': 'db/1', 'times': 20}}]"),
    DATABASE(THREE, "'faults': [{'at': '41s', 'for': '10s', 'slow-node': {'of': 'db/1', 'times': 20}}]"),
    DATABASE(THREE, "'phases': [{'name': 'more', 'at': '11s', 'for': '49s', 'rate': 2}]"),
};

START_TEST(retries_are_not_blamed_for_other_loads) {
    struct retry_storm storm;
    execute(others[_i]);
    ck_assert(!measures_retry_storm(run->measures, 0, &storm));
}
END_TEST

START_TEST(a_peak_of_the_load_is_a_cause_too) {
    struct retry_storm storm;
    execute(DATABASE(THREE, "'phases': [{'name': 'peak', 'at': '11s', 'for': '10s', 'rate': 3}]"));
    ck_assert(measures_retry_storm(run->measures, 0, &storm));
    ck_assert_int_eq(storm.since, 21 * SIM_SECOND);
}
END_TEST

/* ---- The shop ---- */

#define SHOP                                                                                                           \
    "{'title': 't', 'defaults': 'textbook', 'duration': '15s', 'warmup': '5s',"                                        \
    " 'network': {'transport': 'tcp', 'regions': {'names': ['a', 'b'],"                                                \
    "   'round_trip': [['0.3ms', '1.2ms'], ['1.2ms', '0.3ms']]}},"                                                     \
    " 'systems': {"                                                                                                    \
    "  'lb': {'model': 'balancer', 'uses': {'servers': 'nginx'}},"                                                     \
    "  'nginx': {'model': 'balancer', 'nodes': 2, 'placement': ['a', 'b'], 'uses': {'servers': 'app'}},"               \
    "  'app': {'model': 'station', 'nodes': 6, 'placement': ['a', 'b'], 'cores': 2, 'service': {'request': '1ms'},"    \
    "   'uses': {'data': 'data'}},"                                                                                    \
    "  'data': {'model': 'balancer', 'nodes': 2, 'placement': ['a', 'b'], 'params': {'policy': 'route'},"              \
    "   'uses': {'servers': 'postgres', 'reads': 'lookup'}},"                                                          \
    "  'lookup': {'model': 'station', 'nodes': 2, 'placement': ['a', 'b'], 'cores': 1000,"                             \
    "   'params': {'plan': 'on_miss'}, 'uses': {'redis': 'redis', 'postgres': 'postgres'}},"                           \
    "  'redis': {'model': 'cache', 'nodes': 3, 'placement': ['a', 'b', 'b'],"                                          \
    "   'params': {'ttl': '10m', 'negative_ttl': '10m'}, 'service': {'request': '0.05ms'},"                            \
    "   'uses': {'store': 'postgres'}},"                                                                               \
    "  'postgres': {'model': 'leader', 'nodes': 2, 'placement': ['a', 'b'], 'cores': 8,"                               \
    "   'service': {'request': '10ms'}, 'disk': {'sync': '1ms'},"                                                      \
    "   'params': {'replication': 'async', 'failover': 'never'}}},"                                                    \
    " 'workload': {'kind': 'kv', 'target': 'lb', 'clients': 200, 'arrivals': {'poisson': '800/s'},"                    \
    "  'mix': {'read': 0.95, 'write': 0.05}, 'keys': {'zipf': {'count': 20000, 'exponent': 0.99}},"                    \
    "  'deadline': '5s'}}"

static double measured(const char *metric) {
    double value = NAN;
    ck_assert(measures_value(run->measures, metric, measures_find_window(run->measures, "all"), &value));
    return value;
}

/* 760 reads a second. A key that is read `rate` times a second misses once, at its first read. With probability exp(-5
 * rate) - exp(-15 rate), that happens between 5 s and 15 s. All misses and 40 writes a second take 10 ms of one of the
 * 8 cores of the database's leader; its replica is idle. A request takes 1 ms of one of the 12 cores of the
 * application.
 * */
START_TEST(the_loads_of_a_shop_follow_from_its_numbers) {
    double weights = 0, misses = 0;
    for (int key = 1; key <= 20000; key++) {
        weights += pow(key, -0.99);
    }
    for (int key = 1; key <= 20000; key++) {
        double rate = 760 * pow(key, -0.99) / weights;
        misses += exp(-5 * rate) - exp(-15 * rate);
    }
    execute(SHOP);
    ck_assert_double_eq_tol(measured("cache.hit.share.mean"), 1 - misses / 7600, 0.015);
    ck_assert_double_eq_tol(measured("app/queue.utilisation"), 800 * 2 * 0.001 / 12, 0.005);
    ck_assert_double_eq_tol(measured("postgres/queue.utilisation"), (misses / 10 + 40) * 0.01 / 8 / 2, 0.01);
    ck_assert_double_eq(measured("read.availability"), 1);
}
END_TEST

/* The database is the second system, and has two nodes. Each gets 60 requests a second; the first system is idle. */
#define SECOND_SYSTEM                                                                                                  \
    "{'title': 't', 'defaults': 'textbook', 'duration': '60s', 'warmup': '1s', 'network': {'latency': '0.5ms'},"       \
    " 'systems': {'idle': {'model': 'station', 'nodes': 2},"                                                           \
    "  'db': {'model': 'station', 'nodes': 2, 'cores': 4, 'service': {'request': '40ms'}, 'queue': {'limit': 200}}},"  \
    " 'workloads': {'few': {'kind': 'requests', 'target': 'idle', 'arrivals': {'uniform': '1/s'}},"                    \
    "  'many': {'kind': 'requests', 'target': 'db', 'clients': 100, 'arrivals': {'uniform': '120/s'},"                 \
    "  'deadline': '3s', 'retries': " THREE "}},"                                                                      \
    " 'faults': [{'at': '11s', 'for': '10s', 'slow-node': {'of': 'db', 'times': 20}}]}"

START_TEST(a_storm_belongs_to_one_system_and_names_a_node_of_it) {
    struct retry_storm storm;
    execute(SECOND_SYSTEM);
    ck_assert(!measures_retry_storm(run->measures, 0, &storm));
    ck_assert(measures_retry_storm(run->measures, 1, &storm));
    ck_assert_int_eq(storm.node, 2);
    ck_assert_double_eq_tol(storm.busy_before, 0.6, 0.05);
    ck_assert_double_eq_tol(storm.busy, 1, 1e-6);
    ck_assert_double_eq_tol(storm.repeats, 3, 0.05);
}
END_TEST

/* A node is down at the end, although no fault is active. The system then lacks capacity, whatever the clients do. */
START_TEST(retries_are_not_blamed_while_a_node_is_down) {
    struct retry_storm storm;
    execute(SECOND_SYSTEM);
    cluster_crash(run->cluster, 3);
    ck_assert(!measures_retry_storm(run->measures, 1, &storm));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("retry storms");
    TCase *tests = tcase_create("retry storms");
    tcase_add_checked_fixture(tests, NULL, tear_down);
    if (has_extensions) {
        tcase_add_test(tests, retries_keep_a_database_overloaded);
        tcase_add_loop_test(tests, retries_are_not_blamed_for_other_loads, 0, sizeof others / sizeof others[0]);
        tcase_add_test(tests, a_peak_of_the_load_is_a_cause_too);
        tcase_add_test(tests, the_loads_of_a_shop_follow_from_its_numbers);
        tcase_add_test(tests, a_storm_belongs_to_one_system_and_names_a_node_of_it);
        tcase_add_test(tests, retries_are_not_blamed_while_a_node_is_down);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
