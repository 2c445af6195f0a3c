/* Game days: which sets of faults are tried, when their faults strike, and which failures are saved. */
#include "sim/search/gameday/gameday.h"
#include "tests/search/trial/brittle.h"

#include <string.h>

#include "tests/support/check_main.h"

/* Two crashes lead to two leaders. The third fault has no effect, because no client sends requests. */
#define THREE                                                                                                          \
    "'faults':[{'name':'one','at':'1s','for':'100ms','crash':'g/2'},{'name':'two','at':'2s','for':'100ms','crash':"    \
    "'g/3'},{'name':'idle','at':'1500ms','for':'10ms','refuse':'g'}]"
#define GROUP(reason)                                                                                                  \
    "{'title':'t','defaults': 'textbook', "                                                                            \
    "'duration':'3s','systems':{'g':{'model':'brittle','nodes':3,'params':{'on':'" reason "'}}},"

struct expected_set {
    uint32_t faults, size, broken;
    bool is_idle, is_open;
};

static uint64_t told;

static void count(uint64_t done, uint64_t runs, uint32_t size) {
    ck_assert_uint_eq(runs, size == 0 ? 2 : 6);
    /* Progress counts up by one, and restarts for each size. */
    ck_assert_uint_eq(done, 1 + (told < 2 ? told : (told - 2) % 6));
    told++;
}

static struct gameday try(const char *text, struct gameday_options options) {
    struct scenario *scenario = brittle_scenario(text);
    options.last = options.last == 0 ? 1 : options.last;
    options.first = options.first == 0 ? 1 : options.first;
    options.jobs = 1;
    struct gameday day = gameday_run(scenario, &options);
    scenario_free(scenario);
    return day;
}

static void expect_sets(const struct gameday *day, const struct expected_set *sets, uint32_t count) {
    ck_assert_uint_eq(day->count, count);
    for (uint32_t i = 0; i < count; i++) {
        const struct gameday_set *found = &day->sets[i];
        ck_assert_uint_eq(found->faults, sets[i].faults);
        ck_assert_uint_eq(found->size, sets[i].size);
        ck_assert_uint_eq(found->broken, sets[i].broken);
        ck_assert_int_eq(found->is_idle, sets[i].is_idle);
        ck_assert_int_eq(found->is_open, sets[i].is_open);
        ck_assert(!found->is_whole);
    }
}

START_TEST(every_set_is_tried_that_holds_no_broken_one) {
    static const struct expected_set sets[] = {{0, 0, 0, false, true}, {1, 1, 0, false, false}, {2, 1, 0, false, true},
                                               {4, 1, 0, true, true},  {3, 2, 2, false, false}, {5, 2, 0, false, false},
                                               {6, 2, 0, false, true}};
    const char text[] = GROUP("crash") THREE ",'expect':[{'fault':'one','touched':{'at_least':1}}]}";
    told = 0;
    struct gameday day =
        try(text, (struct gameday_options){.first = 3, .last = 4, .least = 1, .most = 3, .progress = count});
    expect_sets(&day, sets, 7);
    ck_assert_uint_eq(told, 14);
    ck_assert_uint_eq(day.tried, 2);
    ck_assert_uint_eq(day.sets[4].seed, 3);
    ck_assert_str_eq(day.sets[4].why,
                     "election-safety: g/2 (since 1.120 s) and g/3 (since 1.120 s) are both leader of term 1.");
    ck_assert_uint_eq(day.whole.size, 0);
    gameday_free(&day);
    /* All three faults together contain a set that already fails. */
    day = try(text, (struct gameday_options){.least = 3, .most = 3});
    ck_assert_uint_eq(day.count, 7);
    ck_assert_uint_eq(day.tried, 3);
    gameday_free(&day);
}
END_TEST

START_TEST(four_faults_have_six_pairs) {
    static const uint32_t sets[] = {0, 1, 2, 4, 8, 3, 5, 9, 6, 10, 12};
    struct gameday day = try(GROUP("nothing") "'faults':[{'at':'1s','pause':'g/1'},{'at':'1s','pause':'g/2'},"
                                              "{'at':'1s','pause':'g/3'},{'at':'2s','pause':'g/3'}]}",
                             (struct gameday_options){.most = 2});
    ck_assert_uint_eq(day.count, 11);
    for (uint32_t i = 0; i < day.count; i++) {
        ck_assert_uint_eq(day.sets[i].faults, sets[i]);
    }
    gameday_free(&day);
}
END_TEST

START_TEST(nothing_is_tried_where_the_steady_state_breaks) {
    struct gameday day = try(GROUP("start") THREE "}", (struct gameday_options){.least = 3, .most = 3, .last = 3});
    expect_sets(&day, &(struct expected_set){0, 0, 3, false, false}, 1);
    ck_assert_uint_eq(day.sets[0].seed, 1);
    ck_assert_uint_eq(day.whole.size, 0);
    gameday_free(&day);
}
END_TEST

/* ---- Times of faults ---- */

/* In each case, the third node restarts 20 ms before it would become the second leader. */
static const struct {
    const char *faults;
    const char *why;
} starts[] = {
    /* Faults strike at the earliest start time in the set; random faults have no start time. */
    {"[{'name':'one','at':'700ms','for':'100ms','crash':'g/2'},{'name':'two','at':'600ms','for':'130ms','crash':'g/3'},"
     "{'name':'any','at':'300ms','random':{'mean_gap':'10s','mean_length':'10ms'},'refuse':'g'}]",
     "election-safety: g/2 (since 0.720 s) and g/3 (since 0.750 s) are both leader of term 1."},
    /* Start times in the warm-up are ignored. The faults then strike a tenth of the way into the rest of the run. */
    {"[{'name':'one','at':'200ms','for':'100ms','crash':'g/2'},{'name':'two','at':'100ms','for':'130ms','crash':'g/"
     "3'}]",
     "election-safety: g/2 (since 0.600 s) and g/3 (since 0.630 s) are both leader of term 1."},
    /* A random fault lasts for its mean length. */
    {"[{'name':'one','at':'500ms','for':'100ms','crash':'g/2'},"
     "{'name':'two','random':{'mean_gap':'10s','mean_length':'130ms'},'crash':'g/3'}]",
     "election-safety: g/2 (since 0.620 s) and g/3 (since 0.650 s) are both leader of term 1."},
};

START_TEST(faults_of_a_set_begin_together) {
    struct text text = {0};
    text_add(&text, GROUP("crash") "'warmup':'200ms','faults':%s}", starts[_i].faults);
    struct gameday day = try(text.bytes, (struct gameday_options){.least = 2, .most = 2});
    ck_assert_uint_eq(day.count, _i == 0 ? 7 : 4);
    ck_assert_uint_eq(day.sets[_i == 0 ? 4 : 3].broken, 1);
    ck_assert_str_eq(day.sets[_i == 0 ? 4 : 3].why, starts[_i].why);
    gameday_free(&day);
    text_free(&text);
}
END_TEST

/* Two silences of 60 ms are too long together if one follows the other. */
#define SILENCES                                                                                                       \
    "'faults':[{'name':'one','at':'1s','for':'60ms','partition':{'isolate':'g/2'}},{'name':'two','at':'1060ms','for':" \
    "'60ms','partition':{'isolate':'g/2'}}]"

START_TEST(what_breaks_only_at_its_own_times_does_so_in_a_pair_or_in_the_whole) {
    struct gameday day = try(GROUP("silence") SILENCES "}", (struct gameday_options){.first = 5, .last = 6, .most = 2});
    ck_assert_uint_eq(day.count, 4);
    ck_assert(day.sets[3].broken == 1 && day.sets[3].is_in_turn);
    gameday_free(&day);
    day = try(GROUP("silence") SILENCES "}", (struct gameday_options){.first = 5, .last = 6, .most = 1});
    ck_assert_uint_eq(day.tried, 1);
    ck_assert(day.whole.is_whole && !day.whole.is_idle);
    ck_assert_uint_eq(day.whole.size, 2);
    ck_assert_uint_eq(day.whole.broken, 1);
    ck_assert_uint_eq(day.whole.seed, 5);
    gameday_free(&day);
}
END_TEST

START_TEST(a_violation_that_is_expected_is_looked_for_at_its_own_times) {
    static const struct expected_set sets[] = {
        {0, 0, 0, false, false}, {1, 1, 0, false, false}, {2, 1, 0, false, false}, {3, 2, 1, false, false}};
    struct gameday day =
        try(GROUP("silence") SILENCES ",'expect':[{'check':'election-safety','is':'violated','seeds':'7-9'},"
                                      "{'fault':'one','touched':{'at_least':1000000}}]}",
            (struct gameday_options){.most = 2});
    expect_sets(&day, sets, 4);
    gameday_free(&day);
}
END_TEST

/* Expectations about a fault count in the sets that contain it, whatever their order. */
START_TEST(expectations_count_in_the_sets_that_have_their_faults) {
    static const struct expected_set sets[] = {
        {0, 0, 0, false, true}, {1, 1, 0, false, false}, {2, 1, 2, false, false}, {4, 1, 2, false, false}};
    struct gameday day =
        try(GROUP("nothing") THREE ",'workload':{'kind':'kv','arrivals':{'uniform':'10/s'}},'expect':["
                                   "{'fault':'one','touched':{'at_least':1}},{'fault':'two','touched':{'at_least':5}},"
                                   "{'metric':'read.throughput','window':'idle','at_least':1000}]}",
            (struct gameday_options){.first = 5, .last = 6, .least = 1, .most = 1});
    expect_sets(&day, sets, 4);
    ck_assert_str_eq(day.sets[2].why, "fault \"two\" should affect at least 5 messages, writes or nodes: 1");
    ck_assert_str_eq(day.sets[3].why, "read.throughput during \"idle\" at least 1 k/s: 0/s");
    ck_assert(day.sets[2].seed == 5 && day.sets[3].seed == 5);
    gameday_free(&day);
}
END_TEST

/* Every second run fails. The first run had no expectations. */
START_TEST(a_set_is_open_if_one_of_its_runs_is) {
    struct gameday day =
        try("{'title':'t','defaults': 'textbook', 'duration':'3s','systems':{'g':{'model':'brittle','nodes':3,"
            "'params':{'on':'runs','after':2}}}," THREE "}",
            (struct gameday_options){.first = 8, .last = 9});
    expect_sets(&day, &(struct expected_set){0, 0, 1, false, true}, 1);
    ck_assert_uint_eq(day.sets[0].seed, 9);
    gameday_free(&day);
}
END_TEST

START_TEST(a_run_that_crashes_breaks_its_set) {
    struct gameday day = try(GROUP("abort") THREE "}", (struct gameday_options){.first = 8, .last = 9});
    expect_sets(&day, &(struct expected_set){0, 0, 2, false, false}, 1);
    ck_assert_str_eq(day.sets[0].why, "the run crashed: Aborted");
    ck_assert_uint_eq(day.sets[0].seed, 8);
    gameday_free(&day);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("gameday");
    TCase *tests = tcase_create("gameday");
    tcase_add_test(tests, every_set_is_tried_that_holds_no_broken_one);
    tcase_add_test(tests, four_faults_have_six_pairs);
    tcase_add_test(tests, nothing_is_tried_where_the_steady_state_breaks);
    tcase_add_loop_test(tests, faults_of_a_set_begin_together, 0, sizeof starts / sizeof starts[0]);
    tcase_add_test(tests, what_breaks_only_at_its_own_times_does_so_in_a_pair_or_in_the_whole);
    tcase_add_test(tests, a_violation_that_is_expected_is_looked_for_at_its_own_times);
    tcase_add_test(tests, expectations_count_in_the_sets_that_have_their_faults);
    tcase_add_test(tests, a_set_is_open_if_one_of_its_runs_is);
    tcase_add_test(tests, a_run_that_crashes_breaks_its_set);
    suite_add_tcase(suite, tests);
    return suite;
}
