/* Tests how changes in metrics are distinguished from chance. tests/study/sweep/baseline_rates measures how often that
 * goes wrong. */
#include "sim/study/baseline/baseline_judge.h"

#include "sim/statistics/statistics.h"
#include "tests/support/check_main.h"

#include <math.h>

/* Compares with all orders of three and four values. */
START_TEST(the_chance_of_ranks_is_that_of_all_orders) {
    uint32_t orders = 0, at_most[13] = {0};
    /* bits: positions of the smaller sample; the larger sample has the rest. */
    for (uint32_t few = 0; few < 1u << 7; few++) {
        if (__builtin_popcount(few) != 3) {
            continue;
        }
        uint32_t misplaced = 0;
        for (uint32_t a = 0; a < 7; a++) {
            for (uint32_t b = 0; b < a; b++) {
                misplaced += (few >> a & 1) == 1 && (few >> b & 1) == 0;
            }
        }
        orders++;
        for (uint32_t most = misplaced; most <= 12; most++) {
            at_most[most]++;
        }
    }
    for (uint32_t most = 0; most <= 12; most++) {
        ck_assert_double_eq_tol(statistics_rank_chance(3, 4, most), (double)at_most[most] / orders, 1e-12);
    }
    ck_assert_double_eq_tol(statistics_rank_chance(5, 43, 0), 1.0 / 1712304, 1e-15); /* 48 over 5 */
}
END_TEST

static double old_items[] = {10, 11, 12, 13, 14}, new_items[BASELINE_MOST_SEEDS];

/* Values that start at `first` and are `step` apart. */
static enum baseline_verdict judge(double first, double step, size_t seeds, double limit, size_t *wanted) {
    struct baseline_values old = {old_items, 5, 5}, new = {new_items, seeds, seeds};
    for (size_t i = 0; i < seeds; i++) {
        new_items[i] = first + step * (double)i;
    }
    return baseline_judge(&old, &new, limit, 1e-5, wanted);
}

START_TEST(a_metric_that_moved_beyond_its_band_needs_more_seeds) {
    size_t wanted = 0;
    ck_assert_int_eq(judge(15, 0.1, 5, 4, &wanted), BASELINE_SAME); /* 15.2 instead of 12 */
    ck_assert_int_eq(judge(15, 0.1, 5, 3, &wanted), BASELINE_UNKNOWN);
    ck_assert_uint_eq(wanted, 15);
    ck_assert_int_eq(judge(15, 0.1, 15, 3, &wanted), BASELINE_UNKNOWN);
    ck_assert(wanted > 15 && statistics_rank_chance(5, wanted, 0) <= 2.5e-6);
    ck_assert_int_eq(judge(15, 0.1, wanted, 3, &wanted), BASELINE_MOVED);
}
END_TEST

START_TEST(values_that_mix_are_undecided) {
    size_t wanted = 0;
    ck_assert_int_eq(judge(9, 3, 5, 1, &wanted), BASELINE_UNCLEAR); /* 9 to 21 */
    ck_assert_int_eq(judge(9, 1, 60, 1, &wanted), BASELINE_UNCLEAR);
}
END_TEST

START_TEST(nothing_is_judged_from_a_single_value) {
    struct baseline_values one = {old_items, 1, 5}, many = {new_items, 60, 60};
    size_t wanted = 0;
    judge(100, 1, 60, 1, &wanted);
    ck_assert_int_eq(baseline_judge(&one, &many, 1, 1e-5, &wanted), BASELINE_SAME);
    ck_assert(!baseline_can_judge(1, 0.5) && !baseline_can_judge(2, 1e-5) && baseline_can_judge(3, 1e-5));
}
END_TEST

START_TEST(only_what_all_runs_had_can_be_lost) {
    struct baseline_values all = {old_items, 5, 5}, some = {old_items, 3, 5}, few = {new_items, 0, 5},
                           none = {new_items, 0, BASELINE_MOST_SEEDS};
    size_t wanted = 0;
    ck_assert_int_eq(baseline_judge(&some, &none, 1, 1e-5, &wanted), BASELINE_SAME);
    ck_assert_int_eq(baseline_judge(&all, &few, 1, 1e-5, &wanted), BASELINE_UNKNOWN);
    ck_assert_int_eq(baseline_judge(&all, &none, 1, 1e-5, &wanted), BASELINE_LOST);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("baseline_judge");
    TCase *tests = tcase_create("metrics");
    tcase_add_test(tests, the_chance_of_ranks_is_that_of_all_orders);
    tcase_add_test(tests, a_metric_that_moved_beyond_its_band_needs_more_seeds);
    tcase_add_test(tests, values_that_mix_are_undecided);
    tcase_add_test(tests, nothing_is_judged_from_a_single_value);
    tcase_add_test(tests, only_what_all_runs_had_can_be_lost);
    suite_add_tcase(suite, tests);
    return suite;
}
