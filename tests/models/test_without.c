/* A page that works without services that are down: each case is a small scenario and the value of one metric. A
 * page needs an article and recommendations, and one of these services rejects every request. */
#include "sim/base/extensions.h"
#include "tests/models/whole_run.h"

#include <stdio.h>

#include "tests/support/check_main.h"

struct expected {
    const char *about, *params, *refuses, *metric;
    double value;
};

static const struct expected cases[] = {
    {"by default every dependency has to reply", "", "advice", "request.availability", 0},
    {"unless it is not needed", "\"needed\": 1", "advice", "request.availability", 1},
    {"and such pages are counted", "\"needed\": 1", "advice", "station.reduced.share.mean", 1},
    {"needed dependencies still have to reply", "\"needed\": 1", "articles", "request.availability", 0},
    {"also if both are called at the same time", "\"needed\": 1, \"plan\": \"all\"", "articles", "request.availability",
     0},
    {"while the others may fail", "\"needed\": 1, \"plan\": \"all\"", "advice", "request.availability", 1},
};

START_TEST(a_page_does_without) {
    const struct expected *it = &cases[_i];
    char scenario[1024];
    snprintf(scenario, sizeof scenario,
             "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"5s\", \"systems\": {\"pages\": "
             "{\"model\": \"station\", "
             "\"uses\": {\"articles\": \"articles\", \"advice\": \"advice\"}, \"params\": {%s}}, \"articles\": "
             "{\"model\": \"station\"}, \"advice\": {\"model\": \"station\"}}, \"workload\": {\"kind\": \"requests\", "
             "\"target\": \"pages\", \"arrivals\": {\"uniform\": \"10/s\"}}, \"faults\": [{\"at\": \"0s\", \"refuse\": "
             "\"%s\"}]}",
             it->params, it->refuses);
    double value = whole_run(scenario, 1, it->metric);
    ck_assert_msg(value == it->value, "%s: %g", it->about, value);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("without");
    TCase *tests = tcase_create("without");
    tcase_set_timeout(tests, 60);
    if (has_extensions) {
        tcase_add_loop_test(tests, a_page_does_without, 0, sizeof cases / sizeof cases[0]);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
