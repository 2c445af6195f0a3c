/* DNS failover: each case is a window of one run, and what clients experience in it. The first of two regions fails at
 * 105 s. Health checks run every 10 s, and each counts as failed when the next one starts, so three failures in a row
 * are known at 140 s. From then on, clients switch when their cached address expires; they cache it for a minute. */
#include "tests/models/whole_run.h"

#include <stdio.h>

#include "tests/support/check_main.h"

struct expected {
    const char *about, *params;
    const char *from, *until; /* limits of the window */
    /* `off` is the tolerance: 3.3 standard deviations over 2000 clients, exceeded by chance once in 1000 times. */
    double served, off;
};

#define FIRST "\"policy\": \"first\""
#define LATE FIRST ", \"late\": 1, \"late_ttl\": \"120s\""

static const struct expected cases[] = {
    {"both regions are up", FIRST, "0s", "105s", 1, 0},
    {"clients fail until the checks have failed", FIRST, "105s", "140s", 0, 0},
    {"then clients switch one by one, as their cached addresses expire", FIRST, "140s", "200s", 0.5, 0.0213},
    {"in the end all have switched", FIRST, "200s", "300s", 1, 0},
    {"on average a client loses 65 s: until the checks fail, and half a time to live", FIRST, "105s", "305s",
     1 - 65 / 200.0, 0.0064},
    {"clients that cache the address for longer switch later", LATE, "140s", "260s", 0.5, 0.0213},
    {"but they do switch", LATE, "260s", "300s", 1, 0},
    {"with two active regions, half of the requests fail", "\"policy\": \"random\"", "105s", "140s", 0.5, 0.037},
    {"a longer time to live costs more", FIRST ", \"ttl\": \"600s\"", "140s", "200s", 0.05, 0.0161},
};

START_TEST(clients_follow_a_name) {
    const struct expected *it = &cases[_i];
    char scenario[1024];
    snprintf(scenario, sizeof scenario,
             "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"310s\", \"warmup\": \"%s\", \"network\": "
             "{\"latency\": "
             "\"1ms\"}, \"systems\": {\"names\": {\"model\": \"balancer\", \"params\": {\"layer\": \"dns\", "
             "\"check_every\": \"10s\", %s}, \"uses\": {\"servers\": \"app\"}}, \"app\": {\"model\": \"station\", "
             "\"nodes\": 2}}, \"workload\": {\"kind\": \"requests\", \"target\": \"names\", \"clients\": 2000, "
             "\"arrivals\": {\"uniform\": \"200/s\"}, \"until\": \"%s\"}, \"faults\": [{\"at\": \"105s\", "
             "\"crash\": \"app/1\"}]}",
             it->from, it->params, it->until);
    double served = whole_run(scenario, 1, "request.availability");
    ck_assert_msg(served >= it->served - it->off && served <= it->served + it->off, "%s: %g", it->about, served);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("names");
    TCase *tests = tcase_create("names");
    tcase_set_timeout(tests, 60);
    tcase_add_loop_test(tests, clients_follow_a_name, 0, sizeof cases / sizeof cases[0]);
    suite_add_tcase(suite, tests);
    return suite;
}
