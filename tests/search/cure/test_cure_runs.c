/* The limit on the runs of a search for a cure. A write takes a fixed number of events, so they follow the rate. */
#include "models/registry.h"
#include "sim/base/memory.h"
#include "sim/search/cure/cure_runs.h"

#include "tests/support/check_main.h"

#include <stdlib.h>
#include <string.h>

static const char text[] = "{\"defaults\": \"textbook\", \"duration\": \"10s\", \"systems\": {\"store\": {\"model\": "
                           "\"quorum\", \"nodes\": 3}},"
                           " \"workload\": {\"kind\": \"kv\", \"clients\": 10, \"mix\": {\"write\": 1},"
                           " \"arrivals\": {\"uniform\": \"100/s\"}}}";

START_TEST(a_run_with_twenty_times_the_events_is_given_up) {
    static const char *const rates[] = {"workload.arrivals.uniform=1800/s", "workload.arrivals.uniform=6000/s"};
    const struct model_list models = {.models = model_registry, .count = model_registry_count};
    const struct scenario_options options = {.models = &models, .keeps_origin = true};
    struct scenario *scenario = scenario_parse(text, strlen(text), "test", &options, NULL);
    struct cure_search *search = memory_new(1, sizeof *search);
    struct cure_run *runs = memory_new(2, sizeof *runs);
    search->jobs = 1;
    cure_search_begin(search, scenario);
    const uint64_t own = search->events;
    for (int i = 0; i < 2; i++) {
        runs[i] = (struct cure_run){.more = &rates[i], .more_count = 1, .seed = 1};
    }
    cure_runs_do(search, runs, 2);
    ck_assert(runs[0].result.exists);
    ck_assert_uint_gt(runs[0].result.events, 15 * own);
    ck_assert(!runs[1].result.exists);
    ck_assert_uint_gt(runs[1].result.events, 20 * own);
    ck_assert_uint_lt(runs[1].result.events, 21 * own);
    cure_search_free(search);
    free(search);
    free(runs);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("cure_runs");
    TCase *tests = tcase_create("cure_runs");
    tcase_add_test(tests, a_run_with_twenty_times_the_events_is_given_up);
    suite_add_tcase(suite, tests);
    return suite;
}
