/* Closed forms, compared with published figures and with each other. */
#include "sim/ext/reproductions/statistics/theory.h"
#include "tests/support/amount.h"

#include <math.h>

#include "tests/support/check_main.h"

static double value_of(const char *name, const double *arguments) {
    const struct theory *theory = theory_find(name);
    ck_assert_msg(theory != NULL, "%s", name);
    return theory->value(arguments);
}

static const struct {
    const char *name;
    double arguments[THEORY_MOST_ARGUMENTS], expected, tolerance;
} known[] = {
    {"mm1_response", {80, 100}, 0.05, 1e-12},
    {"mm1_number", {80, 100}, 4, 1e-12},
    {"mm1_quantile", {80, 100, 0.5}, 0.0346574, 1e-7},
    {"mg1_wait", {80, 0.01, 1}, 0.04, 1e-12}, /* M/M/1 */
    {"mg1_wait", {80, 0.01, 0}, 0.02, 1e-12}, /* M/D/1: half of it */
    /* Erlang's tables: 8 erlang offered to 10 servers: B = 0.1217, C = 0.4092. */
    {"mmck_success", {80, 10, 10, 0}, 1 - 0.1217, 5e-5},
    {"mmc_wait", {80, 10, 10}, 0.4092 / 20, 5e-6},
    {"mmc_response", {80, 100, 1}, 0.05, 1e-12}, /* one server: M/M/1 */
    {"mmck_success", {80, 100, 1, 1}, 1 - 0.64 / (1 + 0.8 + 0.64), 1e-12},
    {"round_robin_response", {90, 100, 1}, 0.1, 1e-9}, /* one server: M/M/1 */
    {"round_robin_response", {1800, 100, 20}, 0.0542, 5e-5},
    {"fork_join_two", {80, 100}, 0.07, 1e-12},
    /* Mitzenmacher 2001, table 1: 2.6141 services at load 0.9 with two choices, 2.0279 with three. */
    {"power_of_d_limit", {0.9, 1, 2}, 2.6141, 5e-5},
    {"power_of_d_limit", {0.9, 1, 3}, 2.0279, 5e-5},
    {"power_of_d_limit", {0.9, 1, 1}, 10, 1e-9}, /* M/M/1 */
    /* Tene: 10,000 requests of 1 ms and one of 100 s have a mean of 10.9 ms in a truncated closed loop; the true
     * mean is about 25 s. */
    {"stall_closed_loop", {100, 0.001, 100, 100}, 0.0109990, 1e-7},
    {"stall_open_loop", {100, 0.001, 100, 100}, 25.001, 1e-9},
    /* Without a slow server, both are ln(100)/150, as for M/M/1; otherwise the slow one gets a tenth of the
     * requests. */
    {"mixed_quantile", {50, 200, 1, 0.1, 0.99}, 0.0307011, 1e-7},
    {"averaged_quantile", {50, 200, 1, 0.1, 0.99}, 0.0307011, 1e-7},
    {"averaged_quantile", {50, 200, 3, 0.1, 0.99}, 0.0552620, 1e-7},
    {"mixed_quantile", {50, 200, 3, 0.1, 0.99}, 0.1381551, 1e-7},
    {"burn_rate_alarm", {3600, 14.4, 0.999, 1}, 51.84, 1e-9},
    {"retries_safe", {33, 100, 3}, 1, 0},
    {"retries_safe", {34, 100, 3}, 0, 0},
    {"executions", {1, 0.05, 3}, 1.0517, 1e-4},
    {"executions", {1000, 0, 3}, 1000, 1e-9},
    {"executions_known", {1000, 0.1, 3}, 999, 1e-9},
    {"dual_write_losses", {60, 0.01, 60}, 10000, 1e-9},
    {"ttl_queries", {1000, 500, 4, 0, 3}, 500, 1e-9},      /* two hits follow each miss: a third of 1500 reads */
    {"ttl_queries", {1, 1000, 8, 1, 100}, 10010, 1e-6},    /* ten cycles of 8 + 1 + 1 s, with 1001 queries each */
    {"ttl_queries_locked", {2, 4, 3, 0.5, 100}, 50, 1e-9}, /* cycles of 0.5 + 0.5 + 3 s, for two keys */
    {"all_fast", {0.01, 100}, 0.366, 5e-4},                /* Dean and Barroso 2013: 63% are too slow */
    /* Ongaro 2014, 9.2: 0.06%, 5.2%, 18.1%. */
    {"split_vote", {5, 4, 0.01}, 0.0006, 5e-5},
    {"split_vote", {5, 4, 0.1}, 0.052, 5e-4},
    {"split_vote", {5, 4, 0.2}, 0.181, 5e-4},
    {"split_vote", {5, 2, 0.2}, 1, 1e-12},                       /* two can never win */
    {"split_vote", {3, 2, 0.2}, 0.36, 1e-12},                    /* the second candidate starts within 0.2: 1 - 0.8^2 */
    {"wilson_coverage", {2, 0.7, 0.95}, 0.91, 1e-12},            /* with no success, the interval ends at 66% */
    {"quantile_coverage", {10, 0.5, 0.95}, 0.978515625, 1e-9},   /* from the 2nd to the 9th: 1 - 22/1024 */
    {"btree_write_amplification", {100000, 1, 33, 0}, 33, 1e-3}, /* two rows almost never share a page */
    {"btree_write_amplification", {2, 1, 33, 1}, 33 / (2 * 0.69314718) + 1, 1e-6},
    /* With one level, a merge rewrites the new rows, and all existing ones. */
    {"levelled_write_amplification", {4, 100000, 30000, 0}, 130000 / 35667.494, 1e-6},
    /* With two levels: after k flushes, a share of 1 - 0.8^k of the rows has been written. The first level holds them
     * up to k = 7. */
    {"levelled_write_amplification", {4, 100000, 20000, 0}, 623886.08 / 178514.841, 1e-6},
    {"majority", {3, 0.99}, 0.999702, 5e-7},
    {"deadlocks",
     {10, 0.1, 2, 10, 12},
     1.2,
     1e-12}, /* two keys: if two transactions start within 2 steps, 1 in 2 keys^2 deadlocks */
    {"deadlocks_by_gray", {10, 0.1, 2, 10, 1}, 0.8, 1e-12},
    {"quorum_misses", {3, 1, 1, 1}, 2.0 / 3, 1e-12},
    {"quorum_misses", {5, 2, 2, 2}, 0.09, 1e-12},
    {"quorum_misses", {3, 2, 2, 1}, 0, 1e-12},
    {"majority", {5, 0.99}, 0.99999015, 5e-9},
    {"swim_first_detection", {10}, 1.530, 5e-4},
    {"swim_first_detection", {1000}, 1.582, 5e-4}, /* e/(e - 1) is 1.58198 */
    {"swim_first_detection", {2}, 1, 1e-12},
    {"ring_variation",
     {2, 1},
     0.57735027,
     1e-8}, /* a uniform share: its standard deviation sqrt(1/12) over its mean 1/2 */
    {"ring_variation", {10, 16}, 0.23643312, 1e-8},
    {"ring_key_variation", {2, 1, 1}, 1, 1e-12},         /* one key: one node has everything */
    {"ring_key_variation", {2, 1, 2}, 0.81649658, 1e-8}, /* both on one node with probability 2/3 */
    {"ring_moved", {10}, 1.0 / 11, 1e-12},
    {"lru_hits", {100, 0, 25}, 0.25, 1e-9},    /* equally popular keys: hit ratio = share that fits */
    {"lru_hits", {2, 1, 1}, 0.53934466, 1e-8}, /* exp(-T/3) is the golden ratio minus 1 */
    {"lru_hits", {10, 0.8, 10}, 1, 1e-12},
};

START_TEST(closed_forms_give_known_figures) {
    double value = value_of(known[_i].name, known[_i].arguments);
    ck_assert_msg(fabs(value - known[_i].expected) <= known[_i].tolerance, "%s: %.12g, not %.12g", known[_i].name,
                  value, known[_i].expected);
}
END_TEST

START_TEST(a_queue_that_grows_for_ever_has_no_mean) {
    ck_assert(isnan(value_of("mm1_response", (const double[]){100, 100, 0, 0})));
    ck_assert(isnan(value_of("mg1_wait", (const double[]){100, 0.02, 1, 0})));
    ck_assert(isnan(value_of("mmc_wait", (const double[]){100, 10, 10, 0})));
    ck_assert(isnan(value_of("round_robin_response", (const double[]){200, 100, 2, 0})));
    ck_assert(isnan(value_of("power_of_d_limit", (const double[]){1, 1, 2, 0})));
}
END_TEST

START_TEST(every_form_has_a_formula_and_a_source) {
    for (const struct theory *theory = theories; theory->name != NULL; theory++) {
        ck_assert_ptr_eq(theory_find(theory->name), theory);
        ck_assert(theory->formula != NULL && theory->source != NULL && theory->arguments[0] != NULL);
    }
    ck_assert_ptr_null(theory_find("mm2"));
}
END_TEST

/* Tries both ends of every argument's range, and a point between them. No form may loop forever or get an error from
 * a library. Several upper ends at once take long, so they need TEST_ALL. */
START_TEST(every_form_answers_within_its_ranges) {
    const struct theory *theory = &theories[_i];
    const uint32_t most_upper_ends = amount_is_all() ? THEORY_MOST_ARGUMENTS : amount_is_few() ? 0 : 1;
    uint32_t count = 0, combinations = 1;
    for (; theory->arguments[count] != NULL; count++) {
        ck_assert_msg(theory_range(theory->arguments[count]) != NULL, "%s", theory->arguments[count]);
        combinations *= 3;
    }
    for (uint32_t c = 0; c < combinations; c++) {
        double arguments[THEORY_MOST_ARGUMENTS] = {0};
        uint32_t upper_ends = 0;
        for (uint32_t i = 0, rest = c; i < count; i++, rest /= 3) {
            const struct theory_range *range = theory_range(theory->arguments[i]);
            double between = range->is_whole ? range->low + 2 : range->low + (range->high - range->low) / 3;
            arguments[i] = rest % 3 == 0 ? range->low : rest % 3 == 1 ? between : range->high;
            ck_assert(theory_is_within(range, arguments[i]));
            upper_ends += rest % 3 == 2;
        }
        if (upper_ends > most_upper_ends) {
            continue;
        }
        double value = theory->value(arguments);
        ck_assert_msg(isnan(value) || value >= 0, "%s(%g, %g, %g, %g) = %g", theory->name, arguments[0], arguments[1],
                      arguments[2], arguments[3], value);
    }
}
END_TEST

START_TEST(what_is_outside_of_a_range_is_not_within) {
    char words[100];
    ck_assert(!theory_is_within(theory_range("availability"), 99.9));
    ck_assert(!theory_is_within(theory_range("servers"), 2.5));
    ck_assert(!theory_is_within(theory_range("servers"), -3));
    ck_assert(!theory_is_within(theory_range("load"), NAN));
    ck_assert_str_eq(theory_range_words(theory_range("trials"), words, sizeof words), "a whole number from 1 to 10000");
}
END_TEST

static Suite *make_suite(void) {
    int forms = 0;
    while (theories[forms].name != NULL) {
        forms++;
    }
    Suite *suite = suite_create("theory");
    TCase *tests = tcase_create("theory");
    tcase_add_loop_test(tests, closed_forms_give_known_figures, 0, sizeof known / sizeof known[0]);
    tcase_add_test(tests, a_queue_that_grows_for_ever_has_no_mean);
    tcase_add_test(tests, every_form_has_a_formula_and_a_source);
    tcase_add_loop_test(tests, every_form_answers_within_its_ranges, 0, forms);
    tcase_add_test(tests, what_is_outside_of_a_range_is_not_within);
    suite_add_tcase(suite, tests);
    return suite;
}
