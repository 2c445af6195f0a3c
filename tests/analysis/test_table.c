/* Tables of small histories, worked out by hand. Each region sends a write every 100 ms, from 0 s to 19.9 s, and in the
 * twin it takes 10 ms. Times are in milliseconds. */
#include "sim/analysis/service/faults.h"
#include "sim/analysis/service/normal.h"
#include "tests/support/check_main.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define MS SIM_MILLISECOND

enum { HERE, THERE, REGIONS, END = 20000, STEP = 100, USUAL = 10 };

static struct run_requests own, control;
static struct period_cells periods[MOST_PERIODS];
static const struct period_cells *const fault = &periods[1];

static void add_writes(struct run_requests *requests, int step) {
    for (uint32_t region = 0; region < REGIONS; region++) {
        for (sim_time at = 0; at < END; at += step) {
            request_list_add(
                &requests->of[region][ACCESS_WRITE],
                &(struct noted_request){.invoked = at * MS, .completed = (at + USUAL) * MS, .count = 1, .weight = 1});
        }
    }
}

static void begin(int step) {
    requests_free(&own);
    requests_free(&control);
    memset(periods, 0, sizeof periods);
    add_writes(&own, step);
    add_writes(&control, step);
}

/* The writes that begin in this time end at `end`; if that is negative, they end so long after they began. */
static void change(struct run_requests *requests, uint32_t region, struct interval time, sim_time end, bool fails) {
    struct request_list *list = &requests->of[region][ACCESS_WRITE], changed = {0};
    for (uint32_t i = 0; i < list->count; i++) {
        struct noted_request it = list->items[i];
        if (it.invoked >= time.from * MS && it.invoked < time.until * MS) {
            it.completed = end < 0 ? it.invoked - end * MS : end * MS;
            it.has_failed = fails;
        }
        request_list_add(&changed, &it);
    }
    free(list->items);
    *list = changed;
}

static void change_all(struct run_requests *requests, struct interval time, sim_time end, bool fails) {
    change(requests, HERE, time, end, fails);
    change(requests, THERE, time, end, fails);
}

static void measure_fault(sim_time from, sim_time until, bool is_cut) {
    struct interval stretch = {from * MS, until * MS};
    const struct fault_comparison comparison = {
        &own, &control, true, 0, 10000 * MS, {.items = &stretch, .count = is_cut}, NULL, 0};
    normal_measure(&control, &(struct fault_periods){.end = END * MS}, (struct interval){0, END * MS}, periods);
    faults_measure(&comparison, &(struct fault_times){&stretch, 1, END * MS}, 1, periods);
}

static void measure(sim_time from, sim_time until) {
    measure_fault(from, until, false);
}

static void expect_seconds(double found, double expected) {
    ck_assert_double_eq_tol(found, expected, 1e-6);
}

START_TEST(a_run_like_its_control_has_no_stop) {
    begin(STEP);
    measure(5000, 10000);
    ck_assert_double_eq(fault->cells[HERE][ACCESS_WRITE].asked, 50);
    ck_assert_double_eq(cells_total(fault).failed, 0);
    ck_assert_double_eq(fault->stop.length_s, 0);
    ck_assert_double_eq(fault->recovery_s, 0);
}
END_TEST

/* The write of 5 s is due at 5.01 s. 20 of the 50 writes are late, so the median is as usual. */
START_TEST(a_stop_begins_when_a_request_is_due) {
    begin(STEP);
    change_all(&own, (struct interval){5000, 7000}, 7000, false);
    measure(5000, 10000);
    const struct cell *cell = &fault->cells[HERE][ACCESS_WRITE];
    expect_seconds(fault->stop.from_s, 5.01);
    expect_seconds(fault->stop.length_s, 1.99);
    expect_seconds(fault->outages[OUTAGE_OF_ALL].length_s, 1.99);
    ck_assert_double_eq(fault->outages[ACCESS_READ].length_s, 0);
    ck_assert_double_eq(cell->failed, 0);
    expect_seconds(cell->median_s, 0.01);
    expect_seconds(cell->p99_s, 2);
}
END_TEST

/* 10 writes begin in the fault, and 30 after it. All 40 end at 9 s, but the 30 were served. */
START_TEST(a_stop_is_measured_to_its_end_and_a_long_one_makes_requests_wait) {
    begin(STEP);
    change_all(&own, (struct interval){5000, 9000}, 9000, false);
    measure(5000, 6000);
    const struct cell *cell = &fault->cells[THERE][ACCESS_WRITE];
    expect_seconds(fault->stop.length_s, 3.99);
    ck_assert_double_eq(cell->asked, 10);
    ck_assert_double_eq(cell->waited, 10);
    ck_assert_double_eq(cell->in_outage, 10);
    ck_assert(isinf(cell->median_s));
    expect_seconds(fault->recovery_s, 2.9);
}
END_TEST

/* The other region fails over in 1 s. Without the exception, the stop would be the whole fault. The write of 10 s
 * begins after the fault, so it is served. */
START_TEST(a_region_that_is_cut_off_does_not_hide_the_failover) {
    begin(STEP);
    change(&own, THERE, (struct interval){5000, 10000}, -500, true);
    change(&own, HERE, (struct interval){5000, 6000}, 6000, false);
    measure(5000, 10000);
    ck_assert(fault->cells[THERE][ACCESS_WRITE].is_cut_off);
    ck_assert_double_eq(fault->cells[THERE][ACCESS_WRITE].failed, 50);
    expect_seconds(fault->stop.length_s, 0.99);
}
END_TEST

/* The write of 9.9 s succeeds only at 10.7 s. So it is overdue in the gaps between the successes after the fault. */
START_TEST(the_last_retries_of_a_region_that_is_cut_off_are_no_stop) {
    begin(STEP);
    change(&own, THERE, (struct interval){5000, 9900}, -500, true);
    change(&own, THERE, (struct interval){9900, 10000}, 10700, false);
    change(&own, THERE, (struct interval){10100, 10300}, -150, false);
    measure(5000, 10000);
    ck_assert_double_eq(fault->stop.length_s, 0);
}
END_TEST

START_TEST(a_short_partition_does_not_serve_what_it_holds_up) {
    begin(STEP);
    change(&own, THERE, (struct interval){5000, 7200}, 7200, false);
    measure_fault(5000, 7000, true);
    const struct cell *cell = &fault->cells[THERE][ACCESS_WRITE];
    ck_assert_double_eq(cell->asked, 20);
    ck_assert_double_eq(cell->held, 20);
    ck_assert_int_eq(cell->unserved.first, 5000 * MS);
    ck_assert_int_eq(cell->unserved.last, 6900 * MS);
}
END_TEST

START_TEST(a_detour_is_no_wait_for_the_heal) {
    begin(STEP);
    change(&own, THERE, (struct interval){5000, 10000}, -750, false);
    for (uint32_t i = 50; i < 100; i++) {
        own.of[THERE][ACCESS_WRITE].items[i].has_timed_out = true;
    }
    measure_fault(5000, 10000, true);
    ck_assert_double_eq(cells_total(fault).failed, 0);
}
END_TEST

/* 80% of its writes fail, but it is served again before the fault ends. Its last failure is at 8.95 s. */
START_TEST(a_region_that_comes_back_has_its_stop) {
    begin(STEP);
    change(&own, THERE, (struct interval){5000, 9000}, -50, true);
    measure(5000, 10000);
    ck_assert(!fault->cells[THERE][ACCESS_WRITE].is_cut_off);
    expect_seconds(fault->stop.length_s, 3.94);
    ck_assert_double_lt(fault->outages[OUTAGE_OF_ALL].length_s, 0.1);
}
END_TEST

START_TEST(a_stop_without_an_end_is_open) {
    begin(STEP);
    change_all(&own, (struct interval){15000, END}, -50, true);
    measure(15000, SIM_NEVER / MS);
    ck_assert(fault->stop.is_open);
    expect_seconds(fault->stop.length_s, 4.94);
    ck_assert(isnan(fault->recovery_s));
}
END_TEST

/* One write every 4 s. That of 4 s is overdue until it fails at 4.5 s, and that of 8 s for 90 ms. */
START_TEST(idle_time_is_no_stop) {
    begin(4000);
    change_all(&own, (struct interval){4000, 5000}, -500, true);
    change_all(&own, (struct interval){8000, 9000}, -100, false);
    measure(3000, 10000);
    expect_seconds(fault->stop.length_s, 0.49 + 0.09);
}
END_TEST

START_TEST(a_system_that_is_always_slow_has_no_stop) {
    begin(4000);
    change_all(&own, (struct interval){0, END}, -3500, false);
    change_all(&control, (struct interval){0, END}, -3500, false);
    measure(3000, 10000);
    ck_assert_double_eq(fault->stop.length_s, 0);
    expect_seconds(fault->cells[HERE][ACCESS_WRITE].median_s, 3.5);
}
END_TEST

/* 40 of the 200 writes fail in both runs, and 10 of them begin in the fault. */
START_TEST(what_fails_in_the_control_does_not_count_against_the_fault) {
    begin(STEP);
    change_all(&own, (struct interval){9000, 13000}, -50, true);
    change_all(&control, (struct interval){9000, 13000}, -50, true);
    measure(5000, 10000);
    const struct cell *cell = &fault->cells[HERE][ACCESS_WRITE];
    ck_assert_double_eq(cell->failed, 10);
    ck_assert_double_eq(cell->failed_in_control, 10);
    ck_assert_double_eq(fault->stop.length_s, 0);
    ck_assert_double_eq(fault->recovery_s, 0);
    expect_seconds(normal_count_failures(&control, (struct interval){0, END * MS}, 0).share, 0.2);
}
END_TEST

/* The writes of 4.8 s and 4.9 s are in flight when the fault begins, and 5 more fail after it. */
START_TEST(failures_around_a_fault_belong_to_it) {
    begin(STEP);
    change(&own, HERE, (struct interval){4800, 5000}, -300, true);
    change(&own, HERE, (struct interval){10000, 10500}, -50, true);
    measure(5000, 10000);
    ck_assert_double_eq(fault->cells[HERE][ACCESS_WRITE].asked, 57);
    ck_assert_double_eq(fault->cells[HERE][ACCESS_WRITE].failed, 7);
    expect_seconds(fault->recovery_s, 0.4);
}
END_TEST

/* The writes of 11.8 s and 11.9 s are in flight when the second fault begins. The first fault has left them slow. */
START_TEST(a_request_in_flight_at_the_next_fault_belongs_to_that_one) {
    struct interval first = {5000 * MS, 10000 * MS}, second = {12000 * MS, 14000 * MS};
    const struct fault_times times[] = {{&first, 1, 12000 * MS}, {&second, 1, END * MS}};
    begin(STEP);
    change(&own, HERE, (struct interval){10000, 11800}, -50, false);
    change(&own, HERE, (struct interval){11800, 12000}, -300, true);
    normal_measure(&control, &(struct fault_periods){.end = END * MS}, (struct interval){0, END * MS}, periods);
    faults_measure(&(struct fault_comparison){&own, &control, true, 0, 10000 * MS, {0}, NULL, 0}, times, 2, periods);
    ck_assert(isinf(periods[1].recovery_s));
    ck_assert_double_eq(periods[1].cells[HERE][ACCESS_WRITE].failed, 0);
    ck_assert_double_eq(periods[2].cells[HERE][ACCESS_WRITE].failed, 2);
    ck_assert_double_eq(periods[2].cells[HERE][ACCESS_WRITE].asked, 22);
}
END_TEST

/* The surge lasts from 10 s to 12 s, and writes stay slow for 1 s more. That leaves 170 normal ones. */
START_TEST(a_phase_and_its_recovery_are_not_normal) {
    const struct fault_periods plan = {.items = {{10000 * MS, 12000 * MS}}, .phase_count = 1, .end = END * MS};
    begin(STEP);
    change_all(&control, (struct interval){10000, 13000}, -80, false);
    normal_measure(&control, &plan, (struct interval){0, END * MS}, periods);
    ck_assert_double_eq(periods[NORMAL_PERIOD].cells[HERE][ACCESS_WRITE].asked, 170);
    expect_seconds(periods[NORMAL_PERIOD].cells[HERE][ACCESS_WRITE].p99_s, 0.01);
    ck_assert_double_eq(periods[1].cells[HERE][ACCESS_WRITE].asked, 20);
    expect_seconds(periods[1].cells[HERE][ACCESS_WRITE].median_s, 0.08);
    expect_seconds(periods[1].recovery_s, 0.9);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("table");
    TCase *tests = tcase_create("by hand");
    tcase_add_test(tests, a_run_like_its_control_has_no_stop);
    tcase_add_test(tests, a_stop_begins_when_a_request_is_due);
    tcase_add_test(tests, a_stop_is_measured_to_its_end_and_a_long_one_makes_requests_wait);
    tcase_add_test(tests, a_region_that_is_cut_off_does_not_hide_the_failover);
    tcase_add_test(tests, the_last_retries_of_a_region_that_is_cut_off_are_no_stop);
    tcase_add_test(tests, a_short_partition_does_not_serve_what_it_holds_up);
    tcase_add_test(tests, a_detour_is_no_wait_for_the_heal);
    tcase_add_test(tests, a_region_that_comes_back_has_its_stop);
    tcase_add_test(tests, a_stop_without_an_end_is_open);
    tcase_add_test(tests, idle_time_is_no_stop);
    tcase_add_test(tests, a_system_that_is_always_slow_has_no_stop);
    tcase_add_test(tests, what_fails_in_the_control_does_not_count_against_the_fault);
    tcase_add_test(tests, failures_around_a_fault_belong_to_it);
    tcase_add_test(tests, a_request_in_flight_at_the_next_fault_belongs_to_that_one);
    tcase_add_test(tests, a_phase_and_its_recovery_are_not_normal);
    suite_add_tcase(suite, tests);
    return suite;
}
