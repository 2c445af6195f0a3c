/* What one run tells a hunt: whether and how it failed, and which of its goals were judged. Each figure is worked out
 * by hand. */
#include "sim/search/trial/quiet_time.h"
#include "sim/search/trial/trial.h"
#include "tests/search/trial/brittle.h"

#include <string.h>

#include "tests/support/check_main.h"

/* Clients read every 100 ms, and a reply takes 2 ms. */
#define GROUP(on, expected)                                                                                            \
    "{'title':'t','defaults': 'textbook', 'duration':'3s','seed':7,'network':{'latency':'1ms'},"                       \
    "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'" on "'}}},"                                          \
    "'faults':[{'at':'1s','for':'500ms','pause':'g/2'}],"                                                              \
    "'workload':{'kind':'kv','mix':{'read':1},'until':'900ms','arrivals':{'uniform':'10/s'}},'expect':[" expected "]}"

static struct trial try(const char *text) {
    struct scenario *scenario = brittle_scenario(text);
    struct trial trial = trial_of(scenario, 0);
    scenario_free(scenario);
    ck_assert(trial.is_readable && !trial.is_inconclusive && trial.is_judged);
    ck_assert(trial.seed == 7 && trial.runs == 1);
    return trial;
}

START_TEST(a_run_that_holds_says_how_it_ended) {
    struct trial trial = try(GROUP("nothing", "{'metric':'read.latency.max','at_most':'2ms'}"));
    ck_assert_str_eq(trial.fingerprint.text, "");
    ck_assert_str_eq(trial.detail, "");
    ck_assert(trial.expectation == -1 && trial.failed_at == -1 && trial.goals_judged == 1);
}
END_TEST

START_TEST(a_broken_bound_says_what_was_found) {
    struct trial trial = try(GROUP("nothing", "{'metric':'read.availability','at_least':'99%'},"
                                              "{'metric':'read.latency.max','at_most':'1ms'}"));
    ck_assert_str_eq(trial.detail, "found 2 ms");
    ck_assert_int_eq(trial.expectation, 1);
    ck_assert_int_eq(trial.failed_at, -1);
    ck_assert_uint_eq(trial.goals_judged, 3);
    ck_assert_int_eq(trial.ended, 3 * SIM_SECOND);
    ck_assert_int_eq(trial.calm, 1500 * SIM_MILLISECOND);
}
END_TEST

START_TEST(a_bound_without_samples_is_not_judged) {
    struct trial trial = try(GROUP("nothing", "{'metric':'read.latency.max','at_most':'2ms'},"
                                              "{'metric':'write.latency.max','at_most':'2ms'}"));
    ck_assert_str_eq(trial.fingerprint.text, "");
    ck_assert_int_eq(trial.expectation, -1);
    ck_assert_uint_eq(trial.goals_judged, 2);
}
END_TEST

START_TEST(a_broken_check_comes_before_a_broken_bound) {
    struct trial trial = try(GROUP("start", "{'metric':'read.latency.max','at_most':'1ms'}"));
    ck_assert_int_eq(trial.failed_at, 0);
    ck_assert_int_eq(trial.expectation, -1);
    ck_assert_ptr_nonnull(strstr(trial.detail, "are both leader of term 1"));
    ck_assert_ptr_null(strchr(trial.detail, '\n'));
}
END_TEST

START_TEST(a_run_in_another_process_has_a_time_limit) {
    struct scenario *scenario = brittle_scenario(GROUP("unwatched", ""));
    const struct trial_order order = {.models = &brittle_models, .more = 2};
    struct trial one = trial_of_scenario(scenario, false);
    struct trial last = trial_run_seeds(scenario->resolved, strlen(scenario->resolved), &order);
    ck_assert(one.is_readable && one.runs == 1 && one.seed == 7);
    ck_assert_str_eq(one.fingerprint.text, "");
    ck_assert(last.is_readable && last.runs == 3 && last.seed == 2);
    ck_assert_str_eq(last.fingerprint.text, "");
    ck_assert(trial_reaches_end(scenario));
    scenario_free(scenario);
}
END_TEST

/* More workers than runs too. Every seed fails in the first scenario, and none in the second. */
START_TEST(workers_that_share_the_seeds_give_the_same_run) {
    struct scenario *failing = brittle_scenario(GROUP("start", "")), *sound = brittle_scenario(GROUP("nothing", ""));
    const struct trial_order order = {.models = &brittle_models, .more = 4, .workers = (uint32_t)_i};
    struct trial first = trial_run_seeds(failing->resolved, strlen(failing->resolved), &order);
    struct trial last = trial_run_seeds(sound->resolved, strlen(sound->resolved), &order);
    ck_assert(first.fingerprint.text[0] != '\0' && first.runs == 1 && first.seed == 7);
    ck_assert(last.fingerprint.text[0] == '\0' && last.runs == 5 && last.seed == 4);
    scenario_free(failing);
    scenario_free(sound);
}
END_TEST

/* A storm that went on too would keep the leader overloaded for the added time. */
START_TEST(only_the_clients_that_ask_last_get_more_time) {
    struct scenario *scenario = brittle_scenario(
        "{'title':'t','duration':'3s','systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'nothing'}}},"
        "'workloads':{'patient':{'kind':'kv','until':'3s','arrivals':{'uniform':'10/s'}},"
        "'storm':{'kind':'kv','until':'1s','arrivals':{'uniform':'100/s'}}}}");
    struct scenario *longer = quiet_time_scenario(scenario, &(struct trial){.needs_longer_limit = true});
    ck_assert_int_gt(longer->duration, scenario->duration);
    ck_assert_int_eq(longer->workloads[0].until, longer->duration);
    ck_assert_int_eq(longer->workloads[1].until, SIM_SECOND);
    scenario_free(longer);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("trial");
    TCase *tests = tcase_create("trial");
    tcase_add_test(tests, a_run_that_holds_says_how_it_ended);
    tcase_add_test(tests, a_broken_bound_says_what_was_found);
    tcase_add_test(tests, a_bound_without_samples_is_not_judged);
    tcase_add_test(tests, a_broken_check_comes_before_a_broken_bound);
    tcase_add_test(tests, a_run_in_another_process_has_a_time_limit);
    tcase_add_test(tests, only_the_clients_that_ask_last_get_more_time);
    tcase_add_loop_test(tests, workers_that_share_the_seeds_give_the_same_run, 0, 8);
    suite_add_tcase(suite, tests);
    return suite;
}
