#include "sim/study/sweep/compare.h"

#include <math.h>
#include <string.h>

#include "tests/support/check_main.h"

static struct store *store;
static struct text error;

static void set_up(void) {
    error = (struct text){0};
    store = store_open(":memory:", &error);
    ck_assert_msg(store != NULL, "%s", error.bytes);
}

static void tear_down(void) {
    store_close(store);
    text_free(&error);
}

/* Adds a run with a latency and an availability; NaN means that there is none. */
static void put(uint64_t point, uint64_t seed, double latency, double availability) {
    struct record_metric metrics[] = {{"read.latency.p99", "all", .value = latency},
                                      {"read.availability", "all", .value = availability}};
    struct record record = {
        .point = point, .seed = seed, .verdict = "holds", .detail = "", .metrics = metrics, .metric_count = 2};
    ck_assert_msg(store_put(store, &record, &error), "%s", error.bytes);
}

START_TEST(differences_are_taken_seed_by_seed) {
    /* Randomness affects both designs in the same way, and by much more than they differ. */
    static const double luck[] = {5, 40, 12, 33};
    for (uint64_t seed = 1; seed <= 4; seed++) {
        put(0, seed, luck[seed - 1], 1);
        put(1, seed, luck[seed - 1] + 1 + 0.01 * (double)seed, 1);
    }
    put(0, 9, 1000, 1); /* without a partner */
    put(1, 10, NAN, 1);
    struct design designs[] = {{store, 0, false}, {store, 1, false}};
    struct compared results[2];
    ck_assert(compare_metric(designs, 2, "read.latency.p99", "all", COMPARE_LEVEL, results, &error));
    ck_assert_uint_eq(results[0].runs, 5);
    ck_assert_uint_eq(results[1].runs, 4);
    ck_assert_uint_eq(results[1].pairs, 4);
    ck_assert_double_eq_tol(results[1].difference.value, 1.025, 1e-9);
    ck_assert_double_lt(results[1].difference.high - results[1].difference.low, 0.05);
    ck_assert(results[1].is_different && !results[0].is_different);
}
END_TEST

START_TEST(no_values_are_no_difference) {
    put(0, 1, 1, 1);
    put(1, 1, NAN, 1);
    struct design designs[] = {{store, 0, false}, {store, 1, false}};
    struct compared results[2];
    ck_assert(compare_metric(designs, 2, "read.latency.p99", "all", COMPARE_LEVEL, results, &error));
    ck_assert(results[1].runs == 0 && results[1].pairs == 0 && !results[1].is_different);
    ck_assert(compare_metric(designs, 2, "read.latency.p99", "partition", COMPARE_LEVEL, results, &error));
    ck_assert(results[0].runs == 0);
}
END_TEST

START_TEST(the_front_has_the_points_that_no_other_beats) {
    /* Design 1 is slower and more available than 0; 2 is slower than 1 and no more available; 3 is 0 with noise. */
    for (uint64_t seed = 1; seed <= 8; seed++) {
        double luck = 0.001 * (double)(seed * 7 % 5);
        put(0, seed, 1 + luck, 0.90);
        put(1, seed, 2 + luck, 0.99);
        put(2, seed, 3 + luck, 0.99);
        put(3, seed, 1 + luck + (seed % 2 == 0 ? 0.1 : -0.1), 0.90);
    }
    struct design designs[] = {{store, 0, false}, {store, 1, false}, {store, 2, false}, {store, 3, false}};
    static const char *const objectives[] = {"read.latency.p99", "read.availability", "read.stale.share"};
    int32_t beaten_by[4];
    ck_assert(compare_front(designs, 4, objectives, 3, "all", COMPARE_LEVEL, beaten_by, &error));
    ck_assert_int_eq(beaten_by[0], COMPARE_ON_FRONT);
    ck_assert_int_eq(beaten_by[1], COMPARE_ON_FRONT);
    ck_assert_int_eq(beaten_by[2], 1);
    ck_assert_int_eq(beaten_by[3], COMPARE_ON_FRONT);
}
END_TEST

START_TEST(a_faster_design_that_fails_does_not_beat_its_repair) {
    for (uint64_t seed = 1; seed <= 4; seed++) {
        struct record_metric fast = {"read.latency.p99", "all", .value = 1};
        struct record broken = {.seed = seed, .verdict = "violated", .detail = "", .metrics = &fast, .metric_count = 1};
        ck_assert(store_put(store, &broken, &error));
        put(1, seed, 5 + 0.01 * (double)seed, 1);
    }
    struct design designs[] = {{store, 0, false}, {store, 1, false}};
    const char *const objectives[] = {"read.latency.p99"};
    int32_t beaten_by[2];
    ck_assert(compare_front(designs, 2, objectives, 1, "all", COMPARE_LEVEL, beaten_by, &error));
    ck_assert_int_eq(beaten_by[0], COMPARE_ON_FRONT);
    ck_assert_int_eq(beaten_by[1], COMPARE_ON_FRONT);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("compare");
    TCase *tests = tcase_create("compare");
    tcase_add_checked_fixture(tests, set_up, tear_down);
    tcase_add_test(tests, differences_are_taken_seed_by_seed);
    tcase_add_test(tests, no_values_are_no_difference);
    tcase_add_test(tests, the_front_has_the_points_that_no_other_beats);
    tcase_add_test(tests, a_faster_design_that_fails_does_not_beat_its_repair);
    suite_add_tcase(suite, tests);
    return suite;
}
