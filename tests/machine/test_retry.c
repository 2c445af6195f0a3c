/* A node retries failed items in the order of their failures, a few at a time, and less often while everything
 * fails. */
#include "tests/support/check_main.h"

#include "tests/machine/lab.h"

#define MS SIM_MILLISECOND

static struct lab lab;
static struct retry_queue queue;

static void set_up(void) {
    lab_prepare(&lab, 1, 0);
    lab_start(&lab, 1);
    queue = (struct retry_queue){0};
    for (uint64_t id = 1; id <= 20; id++) {
        retry_add(lab.nodes[0], &queue, id, 100 * MS);
    }
}

static void tear_down(void) {
    lab_free(&lab);
}

/* Checks that exactly the items from `first` to `last` are due at this time. */
static void check_taken(sim_time at, uint64_t first, uint64_t last) {
    uint64_t id;
    lab_run(&lab, at);
    ck_assert_int_eq(node_monotonic(lab.nodes[0]), at);
    for (uint64_t expected = first; expected <= last; expected++) {
        ck_assert(retry_take(lab.nodes[0], &queue, &id));
        ck_assert_uint_eq(id, expected);
    }
    ck_assert(!retry_take(lab.nodes[0], &queue, &id));
}

static void end(uint32_t count, bool has_succeeded) {
    for (uint32_t i = 0; i < count; i++) {
        retry_end(lab.nodes[0], &queue, has_succeeded);
    }
}

START_TEST(four_are_in_flight_as_long_as_they_succeed) {
    ck_assert_int_eq(retry_next(&queue), 100 * MS);
    check_taken(99 * MS, 1, 0);
    check_taken(100 * MS, 1, 4);
    ck_assert_int_eq(retry_next(&queue), SIM_NEVER);
    end(1, true);
    check_taken(100 * MS, 5, 5);
    end(4, true);
    check_taken(101 * MS, 6, 9);
}
END_TEST

START_TEST(after_failures_one_is_tried_alone_and_waits_longer) {
    check_taken(100 * MS, 1, 4);
    end(1, false);
    ck_assert_int_eq(retry_next(&queue), SIM_NEVER); /* three are still in flight */
    end(3, false);
    ck_assert_int_eq(retry_next(&queue), 300 * MS); /* 200 ms after the first failure; 1.6 s after the next one */
    check_taken(300 * MS, 5, 5);
    end(1, false);
    ck_assert_int_eq(retry_next(&queue), 2300 * MS); /* never longer than 2 s */
    check_taken(2300 * MS, 6, 6);
    end(1, true);
    check_taken(2300 * MS, 7, 8);
    end(1, true);
    check_taken(2300 * MS, 9, 10);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("retry");
    TCase *tcase = tcase_create("retry");
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    tcase_add_test(tcase, four_are_in_flight_as_long_as_they_succeed);
    tcase_add_test(tcase, after_failures_one_is_tried_alone_and_waits_longer);
    suite_add_tcase(suite, tcase);
    return suite;
}
