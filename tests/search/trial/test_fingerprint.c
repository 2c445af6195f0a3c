/* Tests when two runs count as the same failure: which violation is compared, and which parts of its text. */
#include "sim/search/trial/fingerprint.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

static struct run_check broken(const char *name, uint32_t system, sim_time at, const char *detail) {
    struct run_check check = {
        .name = name, .label = name, .system = system, .result = {.verdict = VERDICT_VIOLATED, .at = at}};
    snprintf(check.result.detail, sizeof check.result.detail, "%s", detail);
    return check;
}

static void expect_fingerprint(struct run_check *checks, uint32_t count, const char *expected) {
    const struct run run = {.result = &(struct run_result){.checks = checks, .check_count = count}};
    ck_assert_str_eq(fingerprint_of(&run).text, expected);
}

START_TEST(the_invariant_that_broke_first_counts) {
    struct run_check checks[] = {broken("linearizable", UINT32_MAX, 1, "client/1 read 5"),
                                 broken("election-safety", 1, 7, "two"), broken("log-matching", 0, 4, "three"),
                                 broken("agreement", 2, 4, "four"), broken("convergence", UINT32_MAX, 0, "five")};
    expect_fingerprint(checks, 5, "log-matching: three");
    checks[2].result.verdict = VERDICT_INCONCLUSIVE;
    expect_fingerprint(checks, 5, "agreement: four");
    checks[3].result.verdict = VERDICT_HOLDS;
    expect_fingerprint(checks, 5, "election-safety: two");
    checks[1].result.verdict = VERDICT_HOLDS;
    /* Client-visible checks take priority in this order, and their fingerprints omit the counterexample. */
    expect_fingerprint(checks, 5, "linearizable");
    checks[0].result.verdict = VERDICT_HOLDS;
    expect_fingerprint(checks, 5, "convergence");
    expect_fingerprint(checks, 4, "");
}
END_TEST

START_TEST(an_expected_violation_is_no_failure_nor_what_follows_it) {
    struct run_check checks[] = {broken("election-safety", 0, 5, "two"), broken("log-matching", 0, 6, "three"),
                                 broken("agreement", 0, 4, "four")};
    checks[0].violation_expected = true;
    checks[0].weight = WEIGHT_LISTED;
    checks[1].weight = WEIGHT_CONSEQUENCE;
    expect_fingerprint(checks, 2, "");
    expect_fingerprint(checks, 3, "agreement: four");
}
END_TEST

START_TEST(numbers_and_examples_do_not_count) {
    static const char *const details[][2] = {
        {"store/12 (since 1.25 s) leads term 3.", "agreement: store/# (since # s) leads term #."},
        {"v1.2.3 and 4..5", "agreement: v# and #..#"},
        {"a wrong value; such as 7", "agreement: a wrong value"},
        {"a wrong value\nof many", "agreement: a wrong value"},
        {"", "agreement: "}};
    for (size_t i = 0; i < sizeof details / sizeof details[0]; i++) {
        struct run_check check = broken("agreement", 0, 0, details[i][0]);
        expect_fingerprint(&check, 1, details[i][1]);
    }
}
END_TEST

START_TEST(long_words_are_cut) {
    char detail[300], expected[FINGERPRINT_BYTES] = "agreement: ";
    memset(detail, 'x', sizeof detail);
    detail[sizeof detail - 1] = '\0';
    memset(expected + 11, 'x', sizeof expected - 12);
    struct run_check check = broken("agreement", 0, 0, detail);
    expect_fingerprint(&check, 1, expected);
}
END_TEST

/* ---- Expectations ---- */

static const struct expectation available = {
    .kind = EXPECT_METRIC, .subject = "write.availability", .window = "all", .has_low = true, .low = 0.99};
static const struct expectation slow = {
    .kind = EXPECT_METRIC, .subject = "read.availability", .window = "all", .has_high = true, .high = 0.5};
static const struct expectation unreached = {.kind = EXPECT_SOMETIMES, .subject = "two-leaders"};

START_TEST(without_a_check_the_first_bound_that_broke_counts) {
    struct run_expectation judged[] = {{&available, VERDICT_INCONCLUSIVE, .has_value = false},
                                       {&slow, VERDICT_HOLDS, .has_value = true},
                                       {&slow, VERDICT_VIOLATED, .has_value = true},
                                       {&unreached, VERDICT_VIOLATED, .has_value = false}};
    struct run_check check = broken("linearizable", UINT32_MAX, 1, "client/1 read 5");
    struct run_result result = {.expectations = judged, .expectation_count = 4, .checks = &check, .check_count = 0};
    const struct run run = {.result = &result};
    ck_assert_ptr_eq(fingerprint_expectation(&run), &judged[2]);
    ck_assert_str_eq(fingerprint_of(&run).text, "expected read.availability at most 50 %");
    judged[2].verdict = VERDICT_INCONCLUSIVE;
    ck_assert_str_eq(fingerprint_of(&run).text, "expected sometimes two-leaders");
    result.check_count = 1;
    ck_assert_ptr_null(fingerprint_expectation(&run));
    ck_assert_str_eq(fingerprint_of(&run).text, "linearizable");
}
END_TEST

/* ---- Crashes, and text that counts ---- */

START_TEST(a_crash_is_known_by_what_was_being_done) {
    ck_assert_str_eq(fingerprint_of_crash(6, "toy/12 handles timer 3; more").text, "crash: toy/# handles timer #");
    ck_assert_str_eq(fingerprint_of_crash(11, "").text, "crash: signal 11 (Segmentation fault)");
}
END_TEST

START_TEST(its_parts) {
    static const struct {
        struct fingerprint fingerprint;
        const char *name, *title;
        bool is_crash;
    } parts[] = {{{.text = "election-safety: two"}, "election-safety", "election-safety", false},
                 {{.text = "linearizable"}, "linearizable", "linearizable", false},
                 {{.text = "crash: toy: timer"}, "crash", "crash: toy: timer", true},
                 {{.text = "expected a at most 1: no samples"},
                  "expected a at most 1",
                  "expected a at most 1: no samples",
                  false}};
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        const struct fingerprint *it = &parts[i].fingerprint;
        char name[64];
        ck_assert_str_eq(fingerprint_check_name(it, name, sizeof name), parts[i].name);
        ck_assert_int_eq(fingerprint_title(it), (int)strlen(parts[i].title));
        ck_assert_int_eq(fingerprint_is_crash(it), parts[i].is_crash);
        for (size_t k = 0; k < sizeof parts / sizeof parts[0]; k++) {
            ck_assert_int_eq(fingerprint_is_same(it, &parts[k].fingerprint), i == k);
        }
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("fingerprint");
    TCase *tests = tcase_create("fingerprint");
    tcase_add_test(tests, the_invariant_that_broke_first_counts);
    tcase_add_test(tests, an_expected_violation_is_no_failure_nor_what_follows_it);
    tcase_add_test(tests, numbers_and_examples_do_not_count);
    tcase_add_test(tests, long_words_are_cut);
    tcase_add_test(tests, without_a_check_the_first_bound_that_broke_counts);
    tcase_add_test(tests, a_crash_is_known_by_what_was_being_done);
    tcase_add_test(tests, its_parts);
    suite_add_tcase(suite, tests);
    return suite;
}
