/* Tallies of many operations: rounded quantiles against a sort, outages that were planted, and memory. */
#include "sim/base/compare.h"
#include "sim/base/draw.h"
#include "sim/measure/tally.h"
#include "tests/support/amount.h"

#include <math.h>
#include <stdlib.h>

#include "tests/support/check_main.h"

enum { MOST_EXACT = 20000 };

static const struct tally_subject waits = {.source = TALLY_POOL_WAITS};

/* Values of all sizes from 0 to 2^62, or of 1 to 2 ms. The window has the middle third of them. */
START_TEST(quantiles_are_exact_up_to_the_limit_and_within_a_thousandth_beyond) {
    uint32_t count = (uint32_t[]){MOST_EXACT, MOST_EXACT + 1, 9 * MOST_EXACT}[_i / 2], chosen = 0;
    struct draw draw = draw_at(draw_key(5, DRAW_TEST, 1), 0);
    struct tally *tally = tally_new(MOST_EXACT, SIM_SECOND);
    int64_t *values = calloc(count, sizeof *values);
    const struct interval middle = {count / 3, 2 * count / 3};
    tally_add_border(tally, middle.from);
    tally_add_border(tally, middle.from + 100);
    tally_add_border(tally, middle.until);
    for (uint32_t i = 0; i < count; i++) {
        int64_t value = _i % 2 == 0 ? (int64_t)draw_below(&draw, UINT64_C(2) << draw_below(&draw, 62))
                                    : draw_between(&draw, SIM_MILLISECOND, 2 * SIM_MILLISECOND);
        tally_add_value(tally, waits, i, value);
        values[chosen] = value;
        chosen += i >= middle.from && i < middle.until;
    }
    qsort(values, chosen, sizeof *values, compare_int64s);
    const struct window window = {NULL, &middle, 1};
    const struct tally_choice choice = {.tally = tally, .window = &window, .source = TALLY_POOL_WAITS};
    uint32_t inexact = 0;
    for (uint32_t permille = 1; permille <= 1000; permille++) {
        const uint64_t rank = ((uint64_t)chosen * permille + 999) / 1000;
        double found, wanted = (double)values[rank - 1];
        ck_assert(tally_statistic(&choice, permille, &found));
        ck_assert_double_le(fabs(found - wanted), permille < 1000 ? wanted / 1000 : 0);
        inexact += found != wanted;
    }
    ck_assert_int_eq(inexact > 0, count > MOST_EXACT);
    free(values);
    tally_free(tally);
}
END_TEST

static const struct measures_config config;
static const struct evidence evidence = {.config = &config};

/* A read and a write every millisecond, which take up to 10 ms. Reads fail from 20 s to 25 s, writes from 23 s to 30 s.
 * In the 20 ms around these times, operations take exactly 1 ms. */
static struct tally *tally_of_seconds(int64_t seconds) {
    static const int64_t failing[][2] = {{20000, 25000}, {23000, 30000}};
    struct draw draw = draw_at(draw_key(6, DRAW_TEST, 1), 0);
    struct tally *tally = tally_new(MOST_EXACT, SIM_SECOND);
    for (int64_t ms = 0; ms < 1000 * seconds; ms++) {
        for (int i = 0; i < 2; i++) {
            bool is_near = llabs(ms - failing[i][0]) < 20 || llabs(ms - failing[i][1]) < 20;
            struct operation it = {.invoked = ms * SIM_MILLISECOND,
                                   .kind = i == 0 ? OP_READ : OP_WRITE,
                                   .outcome = ms >= failing[i][0] && ms < failing[i][1] ? OUTCOME_FAIL : OUTCOME_OK};
            it.completed = it.invoked + draw_between(&draw, 1000, is_near ? 1000 : 10000) * SIM_MICROSECOND;
            tally_add_operation(tally, (struct tally_subject){.kind = it.kind}, &evidence, &it, false);
        }
    }
    return tally;
}

START_TEST(outages_survive_when_calm_times_are_forgotten) {
    static const int64_t wanted[][2] = {{OP_READ, 5001}, {OP_WRITE, 7001}, {FILTER_ANY, 10001}};
    struct tally *tally = tally_of_seconds(60);
    const struct window all = {NULL, &(struct interval){0, SIM_NEVER}, 1};
    const struct filter filter = {&evidence, &all, (uint32_t)wanted[_i][0], FILTER_ANY, FILTER_ANY};
    struct outages outages;
    ck_assert(tally_outages(&(struct tally_choice){.tally = tally, .window = &all, .filter = &filter}, &outages));
    ck_assert_uint_eq(outages.count, 1);
    ck_assert_int_eq(outages.total, wanted[_i][1] * SIM_MILLISECOND);
    tally_free(tally);
}
END_TEST

START_TEST(memory_does_not_grow_with_the_length) {
    struct tally *brief = tally_of_seconds(60), *lasting = tally_of_seconds(600);
    ck_assert_uint_le(tally_bytes(lasting), tally_bytes(brief));
    tally_free(brief);
    tally_free(lasting);
}
END_TEST

/* 3 from 10 to 30, 7 for no time, then 1 forever. */
START_TEST(a_level_is_divided_at_borders) {
    const struct tally_subject backlog = {.source = TALLY_BACKLOGS};
    struct tally *tally = tally_new(MOST_EXACT, SIM_SECOND);
    const struct window window = {NULL, &(struct interval){20, 50}, 1};
    tally_add_border(tally, 20);
    tally_set_level(tally, backlog, 10, 3);
    tally_set_level(tally, backlog, 30, 7);
    tally_set_level(tally, backlog, 30, 1);
    tally_add_border(tally, 25); /* too late */
    tally_add_border(tally, 50);
    ck_assert(tally_fits(tally, &window) && !tally_fits(tally, &(struct window){NULL, &(struct interval){25, 50}, 1}));
    double area;
    int64_t greatest;
    tally_level(&(struct tally_choice){.tally = tally, .window = &window, .source = TALLY_BACKLOGS}, &area, &greatest);
    ck_assert_double_eq(area, 3 * 10 + 1 * 20);
    ck_assert_int_eq(greatest, 3);
    tally_free(tally);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("measure tally");
    TCase *tests = tcase_create("tally");
    tcase_set_timeout(tests, 60);
    tcase_add_loop_test(tests, quantiles_are_exact_up_to_the_limit_and_within_a_thousandth_beyond, 0, 6);
    tcase_add_loop_test(tests, outages_survive_when_calm_times_are_forgotten, 0, 3);
    tcase_add_test(tests, a_level_is_divided_at_borders);
    if (!amount_is_few()) {
        tcase_add_test(tests, memory_does_not_grow_with_the_length);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
