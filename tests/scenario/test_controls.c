/* The settings that a page offers: every control of a small scenario, and that each one can be set. */
#include "sim/scenario/explain/controls.h"
#include "tests/scenario/fake_model.h"
#include "tests/support/check_main.h"

#include <string.h>

static const char text[] = "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": "
                           "\"9s\", \"network\": {\"latency\": "
                           "\"2ms\"}, \"systems\": {\"store\": "
                           "{\"model\": \"fake\", \"nodes\": 3, \"params\": {\"count\": 4}}}, \"workload\": {\"kind\": "
                           "\"kv\", \"clients\": 5, "
                           "\"arrivals\": {\"poisson\": \"50/s\"}}, \"faults\": [{\"name\": \"kill\", \"crash\": "
                           "\"store/1\", \"at\": \"4s\"}]}";

START_TEST(what_the_scenario_sets_comes_first) {
    const struct scenario_options options = {.models = &fake_models};
    struct text errors = {0}, controls = {0};
    struct scenario *scenario = scenario_parse(text, strlen(text), "t.json", &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    scenario_controls(scenario, &fake_models, NULL, &(struct json_writer){.out = &controls, .is_part = true});
    static const char first[] = "[{\"path\": \"systems.store.nodes\", \"group\": \"store\", \"label\": \"nodes\", "
                                "\"kind\": \"count\", \"value\": "
                                "3, \"is_set\": true, \"steps\": [1, 2, 3, ";
    static const char *const others[] = {
        "{\"path\": \"workload.arrivals.poisson\", \"group\": \"clients\", \"label\": \"operations\", \"kind\": "
        "\"rate\", \"value\": \"50/s\", \"is_set\": true, \"steps\": [\"5/s\", ",
        "{\"path\": \"workload.clients\", \"group\": \"clients\", \"label\": \"clients\", \"kind\": \"count\", "
        "\"value\": "
        "5, \"is_set\": true, \"steps\": [1, ",
        "{\"path\": \"network.latency\", \"group\": \"network\", \"label\": \"latency\", \"kind\": \"duration\", "
        "\"value\": \"2ms\", \"is_set\": true, \"steps\": [\"200us\", ",
        "{\"path\": \"faults.0\", \"group\": \"faults\", \"label\": \"4s: kill\", \"kind\": \"fault\", \"value\": "
        "true, "
        "\"is_set\": true}"};
    const char *at = controls.bytes;
    ck_assert_msg(strncmp(at, first, strlen(first)) == 0, "%s", at);
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        const char *next = strstr(at, others[i]);
        ck_assert_msg(next != NULL, "no %s in %s", others[i], at);
        at = next;
    }
    text_free(&errors);
    text_free(&controls);
    scenario_free(scenario);
}
END_TEST

START_TEST(a_distribution_is_scaled_by_its_duration) {
    static const char distributed[] =
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"9s\", \"network\": {\"latency\": "
        "{\"lognormal\": {\"sigma\": 0.3, "
        "\"median\": \"2ms\"}}}, \"systems\": {\"store\": {\"model\": \"fake\", \"nodes\": 3}}, \"workload\": "
        "{\"kind\": \"kv\"}}";
    const struct scenario_options options = {.models = &fake_models};
    struct text errors = {0}, controls = {0};
    struct scenario *scenario = scenario_parse(distributed, strlen(distributed), "t.json", &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    scenario_controls(scenario, &fake_models, NULL, &(struct json_writer){.out = &controls, .is_part = true});
    ck_assert_msg(strstr(controls.bytes, "{\"path\": \"network.latency.lognormal.median\", \"group\": \"network\", "
                                         "\"label\": \"latency\", \"kind\": \"duration\", \"value\": \"2ms\"") != NULL,
                  "%s", controls.bytes);
    text_free(&errors);
    text_free(&controls);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("controls");
    TCase *tests = tcase_create("controls");
    tcase_add_test(tests, what_the_scenario_sets_comes_first);
    tcase_add_test(tests, a_distribution_is_scaled_by_its_duration);
    suite_add_tcase(suite, tests);
    return suite;
}
