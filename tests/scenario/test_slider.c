/* Slider positions are round numbers near the current value, within the limits, and formatted as in scenarios. */
#include "sim/scenario/explain/slider.h"
#include "tests/support/check_main.h"

static void expect_steps(const char *kind, const char *value, double low, double high, const char *expected) {
    const struct parameter limits = {.low = low, .high = high};
    struct text steps = {0};
    cJSON *item = cJSON_Parse(value);
    bool has_steps = steps_add(kind, item, &limits, &steps);
    ck_assert_msg(has_steps == (expected != NULL), "%s", value);
    if (expected != NULL) {
        ck_assert_str_eq(steps.bytes, expected);
    }
    text_free(&steps);
    cJSON_Delete(item);
}

START_TEST(every_small_number_of_nodes_is_a_step) {
    expect_steps("count", "5", 0, 0, "[1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 15, 20, 30, 40, 50]");
}
END_TEST

START_TEST(limits_are_kept) {
    expect_steps("duration", "\"20ms\"", 0.01, 0.05, "[\"10ms\", \"15ms\", \"20ms\", \"30ms\", \"40ms\", \"50ms\"]");
    expect_steps("bytes", "\"4KiB\"", 2048, 5120, "[\"2KiB\", \"3KiB\", \"4KiB\", \"5KiB\"]");
}
END_TEST

START_TEST(a_range_moves_as_a_whole) {
    expect_steps("duration range", "[\"150ms\", \"300ms\"]", 0.1, 0.6,
                 "[[\"100ms\", \"200ms\"], [\"150ms\",\"300ms\"], [\"200ms\", \"400ms\"], [\"300ms\", \"600ms\"]]");
}
END_TEST

START_TEST(the_present_value_is_a_step) {
    expect_steps("rate", "\"2.3/s\"", 1, 4, "[\"1/s\", \"1.5/s\", \"2/s\", \"2.3/s\", \"3/s\", \"4/s\"]");
    expect_steps("duration", "\"0.5ms\"", 0.0004, 0.0006, "[\"400us\", \"0.5ms\", \"600us\"]");
    expect_steps("duration", "\"1m30s\"", 80, 100, "[\"80s\", \"1m30s\", \"100s\"]");
}
END_TEST

START_TEST(shares_reach_from_0_to_1) {
    expect_steps("share", "0.97", 0.9, 1, "[0.9, 0.95, 0.97, 0.98, 0.99, 0.995, 0.999, 1]");
    expect_steps("share", "0", 0, 0.01, "[0, 0.001, 0.002, 0.005, 0.01]");
}
END_TEST

START_TEST(what_gives_no_range_has_no_steps) {
    expect_steps("count", "0", 0, 0, NULL);
    expect_steps("duration", "\"0s\"", 0, 0, NULL);
    expect_steps("choice", "\"read_index\"", 0, 0, NULL);
    expect_steps("flag", "true", 0, 0, NULL);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("steps");
    TCase *tests = tcase_create("steps");
    tcase_add_test(tests, every_small_number_of_nodes_is_a_step);
    tcase_add_test(tests, limits_are_kept);
    tcase_add_test(tests, a_range_moves_as_a_whole);
    tcase_add_test(tests, the_present_value_is_a_step);
    tcase_add_test(tests, shares_reach_from_0_to_1);
    tcase_add_test(tests, what_gives_no_range_has_no_steps);
    suite_add_tcase(suite, tests);
    return suite;
}
