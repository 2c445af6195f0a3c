/* Users of a feed: their actions, and checks that distinguish a correct feed from faulty ones. */
#include "sim/evaluate/evaluate.h"
#include "sim/judge/result.h"
#include "sim/load/feed_sample.h"
#include "sim/run/run.h"
#include "tests/runs/toy.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

static struct run *run_with(const char *wrong, const char *more, struct scenario **scenario) {
    char text[1000];
    snprintf(text, sizeof text,
             "{'title': 't', 'defaults': 'textbook', 'duration': '20s', 'inputs': {'graph': {'users': 50, 'followers': "
             "{'power': {'least': 5}}}},"
             " 'systems': {'feed': {'model': 'toy-feed', 'params': {'wrong': '%s'}}},"
             " 'workload': {'kind': 'feed', 'clients': 3, 'arrivals': {'poisson': '60/s'}%s,"
             " 'mix': {'load': 0.5, 'post': 0.3, 'follow': 0.1, 'unfollow': 0.05, 'retract': 0.05}},"
             " 'expect': [{'check': 'timelines'}]}",
             wrong, more);
    *scenario = scenario_of(text, 1);
    return evaluate(*scenario, &(struct run_options){0}, &evaluation_of_rows);
}

static const struct check_result *result_of(const struct run *run) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (strcmp(run->result->checks[i].name, "timelines") == 0) {
            return &run->result->checks[i].result;
        }
    }
    ck_abort_msg("timelines was not judged");
}

static void finish(struct run *run, struct scenario *scenario) {
    run_free(run);
    scenario_free(scenario);
}

START_TEST(a_right_feed_is_not_accused) {
    struct scenario *scenario;
    struct run *run = run_with("nothing", "", &scenario);
    const struct check_result *result = result_of(run);
    ck_assert_msg(result->verdict == VERDICT_HOLDS, "%s", result->detail);
    ck_assert_uint_gt(result->looked_at, 300);
    finish(run, scenario);
}
END_TEST

/* A page that was loaded a moment later may lack a post. If the post is old, it counts as lost. */
START_TEST(users_may_go_on_until_the_end) {
    static const char *const ends[] = {", 'until': '20s'", ", 'extra_operations': ['18s', '18500ms', '19300ms']"};
    struct scenario *scenario;
    struct run *run = run_with("nothing", ends[_i], &scenario);
    const struct check_result *result = result_of(run);
    ck_assert_msg(result->verdict == VERDICT_HOLDS, "%s", result->detail);
    finish(run, scenario);
    run = run_with("loses", ends[_i], &scenario);
    ck_assert_int_eq(result_of(run)->verdict, VERDICT_VIOLATED);
    finish(run, scenario);
}
END_TEST

START_TEST(each_wrong_feed_is_caught) {
    static const char *const wrongs[][2] = {
        {"loses", "must have arrived"},   {"doubles", "twice"},
        {"turns", "below an older one"},  {"invents", "no user had posted"},
        {"keeps", "which was retracted"}, {"clings", "whose author this user does not follow"}};
    struct scenario *scenario;
    struct run *run = run_with(wrongs[_i][0], "", &scenario);
    const struct check_result *result = result_of(run);
    ck_assert_msg(result->verdict == VERDICT_VIOLATED, "a feed that %s", wrongs[_i][0]);
    ck_assert_msg(strstr(result->detail, wrongs[_i][1]) != NULL, "%s", result->detail);
    finish(run, scenario);
}
END_TEST

static uint32_t count_pages(const struct run *run, enum page_fate page) {
    const struct history *history = load_history(run->load);
    uint32_t count = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        count += history->operations[i].kind == OP_LOAD && history->operations[i].offset == page;
    }
    return count;
}

/* The last actions happen long before the audit, which covers all of the few users. */
START_TEST(all_users_are_audited_when_all_is_quiet) {
    struct scenario *scenario;
    struct run *run = run_with("nothing", ", 'settles': '3s'", &scenario);
    const struct history *history = load_history(run->load);
    ck_assert_uint_eq(count_pages(run, PAGE_AUDITED), 50);
    for (uint32_t i = 0; i < history->count; i++) {
        const struct operation *operation = &history->operations[i];
        bool is_audit = operation->kind == OP_LOAD && operation->offset == PAGE_AUDITED;
        ck_assert_int_ge(operation->invoked, is_audit ? 18 * SIM_SECOND : 0);
        ck_assert(is_audit || operation->invoked < 15 * SIM_SECOND);
    }
    finish(run, scenario);
}
END_TEST

/* Each recorded load stands for ten, so rates stay the same. */
START_TEST(of_many_loads_some_are_written_down) {
    struct scenario *scenario;
    struct run *all = run_with("nothing", "", &scenario);
    double rate, sampled;
    const struct window *window = measures_find_window(all->measures, "all");
    uint32_t pages = count_pages(all, PAGE_KEPT);
    ck_assert(measures_value(all->measures, "load.throughput", window, &rate));
    finish(all, scenario);
    struct run *some = run_with("nothing", ", 'judged': 0.1", &scenario);
    window = measures_find_window(some->measures, "all");
    ck_assert(measures_value(some->measures, "load.throughput", window, &sampled));
    const struct history *history = load_history(some->load);
    uint32_t extra = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        if (history->operations[i].stands_for == FEED_SAMPLE_EXTRA) {
            ck_assert_uint_eq(history->operations[i].key % 10, some->seed % 10);
            extra++;
        }
    }
    ck_assert_uint_gt(extra, 0);
    ck_assert_uint_le(count_pages(some, PAGE_KEPT) - extra, pages / 5);
    ck_assert_uint_eq(count_pages(some, PAGE_AUDITED), 50);
    ck_assert_double_eq_tol(sampled, rate, rate / 2);
    finish(some, scenario);
}
END_TEST

static Suite *make_suite(void) {
    TCase *tests = tcase_create("feed");
    tcase_add_test(tests, a_right_feed_is_not_accused);
    tcase_add_loop_test(tests, users_may_go_on_until_the_end, 0, 2);
    tcase_add_loop_test(tests, each_wrong_feed_is_caught, 0, 6);
    tcase_add_test(tests, all_users_are_audited_when_all_is_quiet);
    tcase_add_test(tests, of_many_loads_some_are_written_down);
    Suite *suite = suite_create("users of a feed");
    suite_add_tcase(suite, tests);
    return suite;
}
