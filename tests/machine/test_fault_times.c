/* When faults begin and end: random times compared with their closed forms, and a separate duration for each node. */
#include "tests/machine/lab.h"

#include <check.h>

#define MS SIM_MILLISECOND
#define SECONDS 1e9

static struct lab lab;
static const struct selector everybody = {.kind = SELECT_ALL, .system = UINT32_MAX};
static const struct selector first = {.kind = SELECT_NODE, .index = 0, .system = UINT32_MAX};
static const struct selector second = {.kind = SELECT_NODE, .index = 1, .system = UINT32_MAX};

static void tear_down(void) {
    lab_free(&lab);
}

static struct fault_config *add_pause(sim_time at, const struct selector *target) {
    struct fault_config *fault = lab_add_fault(&lab, "pause", FAULT_PAUSE, at, SIM_NEVER);
    fault->targets = (struct selector_group){target, 1};
    return fault;
}

static sim_time length_of(uint32_t index) {
    ck_assert_uint_lt(index, cluster_occurrence_count(lab.cluster));
    const struct fault_occurrence *occurrence = cluster_occurrence(lab.cluster, index);
    ck_assert_int_ne(occurrence->end, SIM_NEVER);
    return occurrence->end - occurrence->start;
}

/* Mean and standard deviation in seconds, by their formulas. */
static const struct {
    struct dist dist;
    double mean, deviation;
} shapes[] = {
    {{.kind = DIST_UNIFORM, .a = 1 * SECONDS, .b = 3 * SECONDS}, 2, 0.57735},   /* (b - a) / sqrt(12) */
    {{.kind = DIST_WEIBULL, .a = 1 * SECONDS, .b = 2}, 0.886227, 0.463251},     /* gamma(1.5) */
    {{.kind = DIST_GAMMA, .a = 4, .b = 2 * SECONDS}, 2, 1},                     /* mean / sqrt(shape) */
    {{.kind = DIST_LOGNORMAL, .a = 1 * SECONDS, .b = 0.5}, 1.133148, 0.603901}, /* exp(sigma^2 / 2) */
    {{.kind = DIST_EXPONENTIAL, .a = 1 * SECONDS}, 1, 1},
};

/* Checks that the mean is within five standard errors. This fails by chance for one seed in 1.7 million. */
static void check_mean(double sum, uint32_t count, int shape) {
    double error = shapes[shape].deviation / __builtin_sqrt(count);
    ck_assert_double_eq_tol(sum / count, shapes[shape].mean, 5 * error);
}

START_TEST(gaps_and_lengths_have_the_mean_of_their_distribution) {
    enum { COUNT = 2000 };
    int other = (_i + 1) % (int)(sizeof shapes / sizeof shapes[0]);
    lab_prepare(&lab, 1, 0);
    struct fault_config *fault = add_pause(0, &first);
    fault->schedule = FAULT_EVERY;
    fault->count = COUNT;
    fault->waits_first = true;
    fault->drawn_every = &shapes[_i].dist;
    fault->drawn_length = &shapes[other].dist;
    lab_start(&lab, 1);
    lab_run(&lab, 10 * COUNT * SIM_SECOND);
    ck_assert_uint_eq(cluster_occurrence_count(lab.cluster), COUNT);
    double lengths = 0;
    for (uint32_t i = 0; i < COUNT; i++) {
        lengths += (double)length_of(i) / SECONDS;
    }
    check_mean((double)cluster_occurrence(lab.cluster, COUNT - 1)->start / SECONDS, COUNT, _i);
    check_mean(lengths, COUNT, other);
}
END_TEST

START_TEST(the_first_start_is_the_given_one) {
    const struct dist gap = dist_constant(7 * MS);
    lab_prepare(&lab, 1, 0);
    struct fault_config *fault = add_pause(10 * MS, &first);
    fault->schedule = FAULT_EVERY;
    fault->count = 3;
    fault->drawn_every = &gap;
    lab_start(&lab, 1);
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(cluster_occurrence_count(lab.cluster), 3);
    for (uint32_t i = 0; i < 3; i++) {
        ck_assert_int_eq(cluster_occurrence(lab.cluster, i)->start, 10 * MS + i * 7 * MS);
    }
}
END_TEST

START_TEST(a_drawn_jitter_puts_off_each_start_of_its_grid) {
    const struct dist jitter = dist_constant(3 * MS);
    lab_prepare(&lab, 1, 0);
    struct fault_config *fault = add_pause(10 * MS, &first);
    fault->schedule = FAULT_EVERY;
    fault->every = 20 * MS;
    fault->count = 3;
    fault->drawn_jitter = &jitter;
    lab_start(&lab, 1);
    lab_run(&lab, SIM_SECOND);
    for (uint32_t i = 0; i < 3; i++) {
        ck_assert_int_eq(cluster_occurrence(lab.cluster, i)->start, 13 * MS + i * 20 * MS);
    }
}
END_TEST

/* ---- A separate duration for each node ---- */

static const double lengths_ns[] = {10e6, 20e6, 30e6, 40e6};
static const struct dist one_of_four = {.kind = DIST_EMPIRICAL, .count = 4, .values = lengths_ns};

/* Crashes the targets at 100 ms, and finds out when each node is back. */
static void crash_each(const struct selector *target, uint32_t nodes, uint64_t seed, sim_time *back) {
    lab_prepare(&lab, nodes, 0);
    struct fault_config *fault = lab_add_fault(&lab, "kill", FAULT_CRASH, 100 * MS, SIM_NEVER);
    fault->targets = (struct selector_group){target, 1};
    fault->drawn_length = &one_of_four;
    fault->is_each = true;
    lab_start(&lab, seed);
    lab_run(&lab, 50 * MS);
    lab_forget(&lab);
    lab_run(&lab, SIM_SECOND);
    for (uint32_t i = 0; i < lab.seen_count; i++) {
        if (lab.seen[i].what == SAW_START || lab.seen[i].what == SAW_RECOVER) {
            back[lab.seen[i].node] = lab.seen[i].at;
        }
    }
}

START_TEST(each_node_is_back_after_its_own_time) {
    sim_time back[3] = {0}, alone[3] = {0};
    crash_each(&everybody, 3, 1, back);
    ck_assert_uint_eq(cluster_occurrence_count(lab.cluster), 3);
    for (uint32_t i = 0; i < 3; i++) {
        const struct fault_occurrence *occurrence = cluster_occurrence(lab.cluster, i);
        ck_assert_int_eq(occurrence->start, 100 * MS);
        ck_assert_uint_eq(occurrence->target_count, 1);
        ck_assert_uint_eq(occurrence->targets[0], i);
        ck_assert_uint_eq(occurrence->nodes, 1);
        ck_assert_int_eq(back[i], occurrence->end);
        ck_assert_int_eq(length_of(i) % (10 * MS), 0);
        ck_assert(length_of(i) >= 10 * MS && length_of(i) <= 40 * MS);
    }
    ck_assert(back[0] != back[1] || back[1] != back[2]);
    lab_free(&lab);
    crash_each(&second, 3, 1, alone); /* other targets make no difference */
    ck_assert_uint_eq(cluster_occurrence_count(lab.cluster), 1);
    ck_assert_int_eq(alone[1], back[1]);
}
END_TEST

START_TEST(without_anybody_to_hit_one_occurrence_says_so) {
    static const struct selector nobody = {.kind = SELECT_LEADER, .system = UINT32_MAX};
    sim_time back[2] = {0};
    crash_each(&nobody, 2, 1, back);
    ck_assert_uint_eq(cluster_occurrence_count(lab.cluster), 1);
    ck_assert_uint_eq(cluster_occurrence(lab.cluster, 0)->target_count, 0);
}
END_TEST

/* ---- Redrawn lengths ---- */

/* The redrawn duration must exceed the time that has passed since this occurrence began. Another fault precedes it, so
 * the occurrence does not begin at time 0. */
START_TEST(a_redrawn_length_is_longer_than_the_time_passed) {
    static const struct dist length = {.kind = DIST_UNIFORM, .a = 10e6, .b = 50e6};
    sim_time longest = 0;
    for (uint64_t seed = 1; seed <= 40; seed++) {
        lab_prepare(&lab, 2, 0);
        add_pause(0, &second)->length = 5 * MS;
        add_pause(10 * MS, &first)->drawn_length = &length;
        lab_start(&lab, seed);
        lab_run(&lab, 40 * MS);
        bool goes_on = cluster_occurrence(lab.cluster, 1)->end == SIM_NEVER;
        world_choose_future(lab.world, seed);
        cluster_redraw(lab.cluster);
        lab_run(&lab, SIM_SECOND);
        ck_assert(goes_on == (length_of(1) > 30 * MS));
        ck_assert_int_le(length_of(1), 50 * MS);
        longest = length_of(1) > longest ? length_of(1) : longest;
        lab_free(&lab);
    }
    /* Fails by chance if none of about 20 redrawn durations is in the last quarter. */
    ck_assert_int_gt(longest, 45 * MS);
    lab_prepare(&lab, 1, 0);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("fault times");
    TCase *tcase = tcase_create("fault times");
    tcase_set_timeout(tcase, 60);
    tcase_add_checked_fixture(tcase, NULL, tear_down);
    tcase_add_loop_test(tcase, gaps_and_lengths_have_the_mean_of_their_distribution, 0,
                        sizeof shapes / sizeof shapes[0]);
    tcase_add_test(tcase, the_first_start_is_the_given_one);
    tcase_add_test(tcase, a_drawn_jitter_puts_off_each_start_of_its_grid);
    tcase_add_test(tcase, each_node_is_back_after_its_own_time);
    tcase_add_test(tcase, without_anybody_to_hit_one_occurrence_says_so);
    tcase_add_test(tcase, a_redrawn_length_is_longer_than_the_time_passed);
    suite_add_tcase(suite, tcase);
    return suite;
}

#include "tests/support/check_main.h"
