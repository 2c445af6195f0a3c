/* Which seeds a hunt tries, in which processes, and what it counts. The drawn scenarios do not matter here. */
#include "sim/format/json.h"
#include "sim/search/hunt/hunt.h"
#include "tests/search/trial/brittle.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

/* Hunts with short runs of a group that fails for a known reason. `written` gets the scenario of the first finding or,
 * if there is none, the goals in words; it may be NULL. */
static struct hunt_result *hunt_for(const char *goals, const char *params, struct hunt_options options,
                                    struct text *written) {
    struct hunt_result *result = malloc(sizeof *result);
    char text[400];
    snprintf(text, sizeof text,
             "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"100ms\", \"systems\": {\"g\": {\"model\": "
             "\"brittle\", \"nodes\": 2, "
             "\"params\": {%s}}}}",
             params);
    const struct swarm_options swarm = {
        .models = &brittle_models, .scenario = text, .scenario_path = "hunt.json", .goals = goals};
    options.swarm = &swarm;
    options.jobs = 1;
    hunt_run(&options, result);
    free(result->doubts);
    for (uint32_t i = 0; written != NULL && result->finding_count == 0 && i < result->goal_count; i++) {
        hunt_goal_words(&options, result, i, written);
        text_add(written, "\n");
    }
    if (written != NULL && result->finding_count > 0) {
        hunt_scenario(&options, &result->findings[0], written);
    }
    return result;
}

static struct hunt_result *hunt(const char *params, struct hunt_options options) {
    return hunt_for(NULL, params, options, NULL);
}

static void expect_finding(const struct hunt_result *result, uint64_t runs, uint64_t seeds, uint64_t seed) {
    ck_assert_uint_eq(result->totals.runs, runs);
    ck_assert_uint_eq(result->totals.failed, seeds);
    ck_assert_uint_eq(result->finding_count, 1);
    ck_assert_uint_eq(result->totals.findings, 1);
    ck_assert_uint_eq(result->findings[0].seeds, seeds);
    ck_assert_uint_eq(result->findings[0].seed, seed);
}

/* The sixteenth run of every process fails, which shows how many runs a process makes. */
START_TEST(a_process_takes_sixteen_seeds_or_a_quarter) {
    struct hunt_result *result = hunt("\"on\": \"runs\", \"after\": 16",
                                      (struct hunt_options){.seed_first = 1, .seed_last = 40, .finds_all = true});
    expect_finding(result, 40, 2, 16); /* the processes run seeds 1 to 16, 17 to 32, and the rest */
    free(result);
    result = hunt("\"on\": \"runs\", \"after\": 20",
                  (struct hunt_options){.seed_first = 1, .seed_last = 80, .finds_all = true});
    expect_finding(result, 80, 4, 20);
    free(result);
}
END_TEST

START_TEST(a_hunt_ends_with_the_lowest_seed_that_fails) {
    struct hunt_result *result =
        hunt("\"on\": \"runs\", \"after\": 3", (struct hunt_options){.seed_first = 11, .seed_last = 60});
    expect_finding(result, 3, 1, 13);
    free(result);
}
END_TEST

/* A new process continues after the seed that crashed the last one. */
START_TEST(a_seed_that_crashes_loses_no_other) {
    struct hunt_result *result = hunt("\"on\": \"abort\", \"after\": 3",
                                      (struct hunt_options){.seed_first = 1, .seed_last = 20, .finds_all = true});
    /* Seeds 3, 6, 9, 12 and 15 fail; then 18, because the second process begins with 17. */
    expect_finding(result, 20, 6, 3);
    ck_assert(fingerprint_is_crash(&result->findings[0].trial.fingerprint));
    free(result);
}
END_TEST

START_TEST(the_last_seed_there_is_ends_a_hunt) {
    struct hunt_result *result =
        hunt("\"on\": \"runs\", \"after\": 3",
             (struct hunt_options){.seed_first = UINT64_MAX - 2, .seed_last = UINT64_MAX, .finds_all = true});
    expect_finding(result, 3, 1, UINT64_MAX);
    free(result);
}
END_TEST

static bool stop_after_five(void *context, const struct hunt_progress *progress) {
    uint64_t *calls = context;
    *calls += progress->runs > *calls; /* the callback also runs before any run has finished */
    ck_assert_uint_eq(progress->runs, *calls);
    return *calls < 5;
}

START_TEST(a_hunt_stops_when_it_is_told_to) {
    uint64_t calls = 0;
    struct hunt_result *result =
        hunt("", (struct hunt_options){
                     .seed_first = 1, .seed_last = 40, .progress = stop_after_five, .progress_context = &calls});
    ck_assert_uint_eq(result->totals.runs, 5);
    ck_assert_uint_eq(result->finding_count, 0);
    free(result);
}
END_TEST

/* A failure at the start needs no fault, whichever faults were drawn. */
START_TEST(a_finding_is_written_with_what_it_needs) {
    struct text written = {0};
    struct hunt_result *result = hunt_for("[{\"sometimes\": \"fault\"}]", "\"on\": \"start\"",
                                          (struct hunt_options){.seed_first = 7, .seed_last = 9}, &written);
    cJSON *root = cJSON_Parse(written.bytes);
    ck_assert_str_eq(root->child->next->string, "title");
    ck_assert_str_eq(root->child->next->next->string, "answer");
    char *title = brittle_line(json_get(root, "title")), *answer = brittle_line(json_get(root, "answer")),
         *expect = brittle_line(json_get(root, "expect")), *faults = brittle_line(json_get(root, "faults"));
    ck_assert_str_eq(title, "'election-safety is violated: t'");
    ck_assert_str_eq(
        answer, "'Found by a hunt with seed 7 (profile mixed): g/1 (since 0.000 s) and g/2 (since 0.000 s) are both "
                "leader of term 1.'");
    ck_assert_str_eq(expect, "[{'check':'election-safety'}]");
    ck_assert_str_eq(faults, "[]");
    ck_assert(result->findings[0].wall_s >= 0 && result->findings[0].wall_s <= result->totals.wall_s);
    free(title);
    free(answer);
    free(expect);
    free(faults);
    cJSON_Delete(root);
    text_free(&written);
    free(result);
}
END_TEST

START_TEST(goals_are_counted_each_for_itself) {
    struct text words = {0};
    struct hunt_result *result = hunt_for("[{\"metric\": \"write.availability\", \"at_least\": 0.5},"
                                          "{\"sometimes\": \"fault\"}]",
                                          "", (struct hunt_options){.seed_first = 1, .seed_last = 20}, &words);
    ck_assert_str_eq(words.bytes, "write.availability at least 50 %\nsometimes fault\n");
    ck_assert_uint_eq(result->goal_count, 2);
    ck_assert(!result->goals[0].is_state && result->goals[1].is_state);
    ck_assert_uint_eq(result->goals[0].runs, 0); /* nobody writes */
    ck_assert_uint_gt(result->goals[1].runs, 0);
    ck_assert(hunt_has_open_goal(result));
    ck_assert_ptr_null(hunt_lack(result)); /* faults touched something */
    text_free(&words);
    free(result);
}
END_TEST

/* The hunt needs five clean seeds, and none can be judged. So five more are tried. */
START_TEST(twice_as_many_seeds_are_enough) {
    struct hunt_result *result = hunt_for("[{\"metric\": \"write.availability\", \"at_least\": 0.5}]", "",
                                          (struct hunt_options){.seed_first = 1, .seed_last = 5, .clean = 5}, NULL);
    ck_assert_uint_eq(result->totals.runs, 10);
    ck_assert_uint_eq(hunt_clean(result), 0);
    free(result);
    result = hunt("", (struct hunt_options){.seed_first = 1, .seed_last = 3, .clean = 5});
    ck_assert_uint_eq(hunt_clean(result), 5);
    ck_assert_uint_eq(result->totals.runs, 5);
    free(result);
}
END_TEST

/* ---- Sums ---- */

START_TEST(a_run_is_clean_if_all_was_judged) {
    struct hunt_result *result = calloc(1, sizeof *result);
    result->totals = (struct hunt_progress){.runs = 100, .failed = 1, .inconclusive = 10, .idle = 20};
    ck_assert_uint_eq(hunt_clean(result), 69);
    ck_assert(!hunt_has_open_goal(result));
    result->goal_count = 3;
    result->goals[0] = (struct hunt_goal){.runs = 70};
    result->goals[1] = (struct hunt_goal){.runs = 40};
    result->goals[2] = (struct hunt_goal){.runs = 2, .is_state = true}; /* a state that must be reached in some runs */
    ck_assert_uint_eq(hunt_clean(result), 40);
    ck_assert(!hunt_has_open_goal(result));
    result->goals[2].runs = 0;
    ck_assert(hunt_has_open_goal(result));
    free(result);
}
END_TEST

/* Otherwise a model that loops would stop the hunt, or the runs of a process would use up one limit together. */
START_TEST(each_run_has_its_own_time_limit) {
    struct hunt_result *result =
        hunt("\"on\": \"unwatched\"", (struct hunt_options){.seed_first = 1, .seed_last = 5, .finds_all = true});
    ck_assert_uint_eq(result->totals.runs, 5);
    ck_assert_uint_eq(result->totals.failed, 0);
    free(result);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("hunt");
    TCase *tests = tcase_create("hunt");
    tcase_add_checked_fixture(tests, let_workers_end, NULL);
    tcase_add_test(tests, a_process_takes_sixteen_seeds_or_a_quarter);
    tcase_add_test(tests, a_hunt_ends_with_the_lowest_seed_that_fails);
    tcase_add_test(tests, a_seed_that_crashes_loses_no_other);
    tcase_add_test(tests, the_last_seed_there_is_ends_a_hunt);
    tcase_add_test(tests, a_hunt_stops_when_it_is_told_to);
    tcase_add_test(tests, a_finding_is_written_with_what_it_needs);
    tcase_add_test(tests, goals_are_counted_each_for_itself);
    tcase_add_test(tests, twice_as_many_seeds_are_enough);
    tcase_add_test(tests, a_run_is_clean_if_all_was_judged);
    tcase_add_test(tests, each_run_has_its_own_time_limit);
    suite_add_tcase(suite, tests);
    return suite;
}
