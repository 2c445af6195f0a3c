/* Compares the sort by integer keys with qsort. */
#include "sim/base/compare.h"
#include "sim/base/draw.h"
#include "sim/base/sort.h"

#include "tests/support/check_main.h"

#include <stdlib.h>
#include <string.h>

enum { MOST = 5000 };

/* Equal keys keep their order, which `what` records. */
static int compare(const void *left, const void *right) {
    const struct sort_entry *a = left, *b = right;
    if (a->key != b->key) {
        return a->key < b->key ? -1 : 1;
    }
    return (a->what > b->what) - (a->what < b->what);
}

static void agrees_with_qsort(struct draw *draw, uint32_t count, uint64_t mask) {
    static struct sort_entry entries[MOST], spare[MOST], expected[MOST];
    for (uint32_t i = 0; i < count; i++) {
        entries[i] = expected[i] = (struct sort_entry){draw_u64(draw) & mask, i};
    }
    sort_entries(entries, spare, count);
    qsort(expected, count, sizeof *expected, compare);
    for (uint32_t i = 0; i < count; i++) {
        ck_assert_uint_eq(entries[i].key, expected[i].key);
        ck_assert_uint_eq(entries[i].what, expected[i].what);
    }
}

START_TEST(any_numbers_are_sorted_and_equal_ones_keep_their_order) {
    static const uint64_t masks[] = {0,      1,          0x7,         0xff,       0xff00,
                                     0xfff0, 0xffffffff, 0xff00ff00u, UINT64_MAX, 0xffull << 56};
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 0), 0);
    for (size_t m = 0; m < sizeof masks / sizeof masks[0]; m++) {
        for (uint32_t count = 0; count < 120; count++) {
            agrees_with_qsort(&draw, count, masks[m]);
        }
        agrees_with_qsort(&draw, MOST, masks[m]);
    }
}
END_TEST

START_TEST(signed_numbers_ascend_by_their_keys) {
    static const int64_t ascending[] = {INT64_MIN, INT64_MIN + 1, -1000, -1, 0, 1, 1000, INT64_MAX};
    for (size_t i = 1; i < sizeof ascending / sizeof ascending[0]; i++) {
        ck_assert_uint_lt(sort_key_of(ascending[i - 1]), sort_key_of(ascending[i]));
    }
}
END_TEST

START_TEST(few_and_many_numbers_ascend) {
    int64_t numbers[] = {5, INT64_MIN, 5, -1, INT64_MAX, 0};
    static const int64_t ascending[] = {INT64_MIN, -1, 0, 5, 5, INT64_MAX};
    sort_integers(numbers, 6);
    ck_assert_mem_eq(numbers, ascending, sizeof ascending);
    sort_integers(NULL, 0);
    enum { MANY = 1001 };
    int64_t many[MANY];
    for (int64_t i = 0; i < MANY; i++) {
        many[i] = (i * 400 % MANY - MANY / 2) * 1000003; /* 400 and MANY share no factor, so each value occurs once */
    }
    sort_integers(many, MANY);
    for (int64_t i = 0; i < MANY; i++) {
        ck_assert_int_eq(many[i], (i - MANY / 2) * 1000003);
    }
}
END_TEST

/* Even times, a few far from a crowd, crowds within crowds, many equal ones, and the whole range. */
START_TEST(integers_of_any_spread_are_sorted_as_by_qsort) {
    static int64_t numbers[MOST], expected[MOST];
    struct draw draw = draw_at(1, (uint64_t)_i);
    const size_t count = _i < 5 ? MOST : 30 + (size_t)_i;
    for (size_t i = 0; i < count; i++) {
        const int64_t any = (int64_t)draw_u64(&draw);
        const int64_t kinds[] = {1000 * (int64_t)i + any % 5000, i % 500 == 0 ? any : any % 1000,
                                 any / (INT64_C(1) << draw_below(&draw, 63)), any % 3, any};
        numbers[i] = expected[i] = kinds[_i % 5];
    }
    qsort(expected, count, sizeof *expected, compare_int64s);
    sort_integers(numbers, count);
    ck_assert_int_eq(memcmp(numbers, expected, count * sizeof *numbers), 0);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("sort");
    TCase *tests = tcase_create("sort");
    tcase_add_test(tests, any_numbers_are_sorted_and_equal_ones_keep_their_order);
    tcase_add_test(tests, signed_numbers_ascend_by_their_keys);
    tcase_add_test(tests, few_and_many_numbers_ascend);
    tcase_add_loop_test(tests, integers_of_any_spread_are_sorted_as_by_qsort, 0, 30);
    suite_add_tcase(suite, tests);
    return suite;
}
