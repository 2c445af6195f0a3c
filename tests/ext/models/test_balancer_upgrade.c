/* Two versions behind a balancer. A message takes 1 ms, and so does serving a request. Requests come every 10 ms for 20
 * s. A server boots in a second, and the upgrade is checked every second starting at 2 s. So all times are known,
 * except for the 1 or 2 ns by which a stage ends late. */
#include "models/registry.h"
#include "tests/models/whole_run.h"

#include <stdio.h>

#include "tests/support/check_main.h"

struct expected {
    const char *about, *params, *bad; /* bad: share of requests that the new version fails */
    const char *more;                 /* faults */
    const char *metric;
    double low, high;
};

#define ROLLING "\"upgrade\": \"rolling\""
#define CANARY "\"upgrade\": \"canary\", \"canary\": 0.1, \"upgrade_watch\": \"4s\""
#define BLUE_GREEN "\"upgrade\": \"blue_green\", \"upgrade_watch\": \"4s\""
#define CHECKED ", \"check_every\": \"100ms\", \"check_fall\": 2, \"upgrade_failures\": 0, \"panic\": 0"
#define OLD_DIE_AT(second) "{\"at\": \"" second "\", \"crash\": \"old\"}"

static const struct expected cases[] = {
    /* Four servers take a second each. At 6 s only the new version runs, and the old servers are no longer needed. */
    {"a good version has replaced the old one at 6 s", ROLLING, "0", OLD_DIE_AT("6.1s"), "request.availability", 1, 1},
    {"but not earlier", ROLLING, "0", OLD_DIE_AT("5.9s"), "request.availability", 0, 0.9999},
    {"there is one additional server, and one that stops", ROLLING, "0", "", "balancer.upgrade.servers.max", 6, 6},
    {"a canary is observed first", CANARY, "0", OLD_DIE_AT("11.1s"), "request.availability", 1, 1},
    {"for the whole time", CANARY, "0", OLD_DIE_AT("10.9s"), "request.availability", 0, 0.9999},
    {"blue-green needs two fleets", BLUE_GREEN, "0", "", "balancer.upgrade.servers.max", 8, 8},
    {"which switch at once", BLUE_GREEN, "0", OLD_DIE_AT("3.1s"), "request.availability", 1, 1},
    {"without failures there is no rollback", BLUE_GREEN, "0", "", "balancer.upgrade.notice.time.count", 0, 0},

    /* If a version fails every request, the next check notices it. The upgrade is rolled back a second later, when the
     * replaced server is back; the other servers kept running. */
    {"a bad version is noticed", ROLLING, "1", "", "balancer.upgrade.notice.time.max", 0.7, 1},
    {"and replaced", ROLLING, "1", "", "balancer.upgrade.repair.time.max", 1, 1.00000001},
    {"at once if the old servers are still running", BLUE_GREEN, "1", "", "balancer.upgrade.repair.time.max", 0, 0},
    {"as with a canary", CANARY, "1", "", "balancer.upgrade.repair.time.max", 0, 0},
    {"all fail for a second", BLUE_GREEN, "1", "", "balancer.upgrade.failures.count", 99, 101},
    {"with a canary, a tenth of them fail", CANARY, "1", "", "balancer.upgrade.failures.count", 1, 22},
    {"the old version stays, even if the new one crashes", BLUE_GREEN, "1", "{\"at\": \"5s\", \"crash\": \"new\"}",
     "balancer.upgrade.failures.count", 99, 101},
    {"some failures are tolerated", BLUE_GREEN ", \"upgrade_failures\": 0.9", "0.5", "",
     "balancer.upgrade.notice.time.count", 0, 0},
    {"failures are ignored", BLUE_GREEN ", \"upgrade_failures\": 0", "1", "", "balancer.upgrade.notice.time.count", 0,
     0},

    /* A connection stays open while its server runs. */
    {"a connection stays until the old fleet stops", BLUE_GREEN ", \"layer\": \"l4\"", "0", "",
     "balancer.connections.count", 2, 2},
    {"and so does a session", BLUE_GREEN ", \"sticky\": true", "0", OLD_DIE_AT("5s"), "request.availability", 0.8, 0.9},
    {"but requests without a session move", BLUE_GREEN, "0", OLD_DIE_AT("5s"), "request.availability", 1, 1},

    /* Two failed checks in a row show that the first new server does not reply, so the second one is never started. */
    {"if the first new server fails its checks, no other one starts", ROLLING CHECKED, "1", "",
     "balancer.upgrade.servers.max", 6, 6},
};

START_TEST(a_version_takes_over_or_goes) {
    const struct expected *it = &cases[_i];
    char scenario[2000];
    snprintf(
        scenario, sizeof scenario,
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"20s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": {"
        "\"front\": {\"model\": \"balancer\", \"uses\": {\"servers\": \"old\", \"next\": \"new\"}, \"params\": "
        "{\"upgrade_at\": \"2s\", \"upgrade_look\": \"1s\", \"warm_up\": \"1s\", \"drain\": \"500ms\", %s}},"
        "\"old\": {\"model\": \"station\", \"nodes\": 4, \"service\": {\"request\": \"1ms\"}},"
        "\"new\": {\"model\": \"station\", \"nodes\": 4, \"service\": {\"request\": \"1ms\"}, \"params\": "
        "{\"fails\": %s}}},"
        "\"workload\": {\"kind\": \"requests\", \"target\": \"front\", \"clients\": 1, \"arrivals\": {\"uniform\": "
        "\"100/s\"}, \"deadline\": \"100ms\"}, \"faults\": [%s]}",
        it->params, it->bad, it->more);
    double value = whole_run(scenario, 1, it->metric);
    ck_assert_msg(value >= it->low && value <= it->high, "%s: %.10g, expected %.10g to %.10g", it->about, value,
                  it->low, it->high);
}
END_TEST

/* A third of both tiers is replaced at the same moment. So 2 * 1/3 * 2/3 of the requests reach a version that does
 * not understand them. The limits are 4 standard deviations of 4000 requests. */
START_TEST(versions_that_do_not_know_each_other_fail_as_often_as_they_meet) {
    static const char *const scenario =
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"40s\", \"systems\": {"
        "\"front\": {\"model\": \"balancer\", \"uses\": {\"servers\": \"old\", \"next\": \"new\"}, \"params\": {%s}},"
        "\"old\": {\"model\": \"station\", \"nodes\": 2, \"uses\": {\"data\": \"data\"}, \"params\": {\"speaks\": 1}},"
        "\"new\": {\"model\": \"station\", \"nodes\": 1, \"uses\": {\"data\": \"data\"}, \"params\": {\"speaks\": 2}},"
        "\"data\": {\"model\": \"balancer\", \"uses\": {\"servers\": \"store\", \"next\": \"new-store\"}, \"params\": "
        "{%s}},"
        "\"store\": {\"model\": \"station\", \"nodes\": 2, \"params\": {\"since\": 1, \"understands\": 1}},"
        "\"new-store\": {\"model\": \"station\", \"nodes\": 1, \"params\": {\"since\": %d, \"understands\": 2}}},"
        "\"workload\": {\"kind\": \"requests\", \"target\": \"front\", \"clients\": 10, \"arrivals\": {\"uniform\": "
        "\"100/s\"}}}";
    static const char *const held =
        "\"upgrade\": \"canary\", \"canary\": 0.3333, \"upgrade_at\": \"0s\", \"warm_up\": \"0s\", \"upgrade_watch\": "
        "\"1h\", \"upgrade_failures\": 0";
    char text[3000];
    snprintf(text, sizeof text, scenario, held, held, 2);
    double served = whole_run(text, 1, "request.availability");
    ck_assert_msg(served > 5.0 / 9 - 0.032 && served < 5.0 / 9 + 0.032, "%g", served);
    snprintf(text, sizeof text, scenario, held, "\"upgrade_at\": \"0s\", \"warm_up\": \"0s\"", 1);
    ck_assert_double_eq_tol(whole_run(text, 1, "request.availability"), 1, 0.001);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("balancer upgrade");
    TCase *tests = tcase_create("upgrade");
    tcase_add_loop_test(tests, a_version_takes_over_or_goes, 0, sizeof cases / sizeof cases[0]);
    tcase_add_test(tests, versions_that_do_not_know_each_other_fail_as_often_as_they_meet);
    suite_add_tcase(suite, tests);
    return suite;
}
