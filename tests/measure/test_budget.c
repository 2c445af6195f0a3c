/* Error budgets: what is left, which faults used it up, and when alerts fire. */
#include "sim/measure/clients/budget.h"
#include "tests/measure/made.h"

#include "tests/support/check_main.h"

enum { HOUR = 3600, DAY = 24 * HOUR };

/* Adds one operation every `gap_s`, each taking 10 ms. Those invoked from `from` until `until` fail. */
static void add_steady(struct made *made, int64_t gap_s, int64_t ended_s, int64_t from, int64_t until) {
    for (int64_t at = 0; at < ended_s; at += gap_s) {
        bool fails = at >= from && at < until;
        made_add(made, OP_READ, fails ? OUTCOME_FAIL : OUTCOME_OK, at * 1000, at * 1000 + 10, 1, 0);
    }
}

static void begin(struct made *made, int64_t ended_s) {
    made_begin(made, 0, ended_s * 1000);
    made->workload.objective = (struct objective_config){.share = 0.999, .period = 30 * DAY * SIM_SECOND};
}

START_TEST(a_budget_that_nothing_took_is_whole) {
    struct made made;
    begin(&made, 2 * HOUR);
    add_steady(&made, 1, 2 * HOUR, 0, 0);
    struct budget budget = budget_measure(&made.evidence, 0);
    ck_assert_uint_eq(budget.asked, 2 * HOUR);
    ck_assert_double_eq(budget.left, 1);
    ck_assert_uint_eq(budget.incident_count + budget.alarm_count, 0);
    budget_free(&budget);
    made_end(&made);
}
END_TEST

/* The alert fires after window * factor * (1 - share) / share of errors: 3600 s * 14.4 * 0.001. */
START_TEST(a_full_outage_rings_after_52_seconds) {
    struct made made;
    begin(&made, 3 * HOUR);
    add_steady(&made, 1, 3 * HOUR, 2 * HOUR, 2 * HOUR + 300);
    struct budget budget = budget_measure(&made.evidence, 0);
    ck_assert_uint_eq(budget.incident_count, 1);
    ck_assert_double_eq_tol((double)(budget.incidents[0].noticed - budget.incidents[0].from) / 1e9, 51.84, 1);
    ck_assert_double_eq_tol(budget.incidents[0].spent, 300.0 / (30 * DAY * 0.001), 1e-9);
    ck_assert_double_eq_tol(budget.left, 1 - 300.0 / (30 * DAY * 0.001), 1e-9);
    ck_assert(!budget.alarms[0].is_false);
    ck_assert_int_eq(budget.alarms[0].window, HOUR * SIM_SECOND);
    budget_free(&budget);
    made_end(&made);
}
END_TEST

/* Errors belong to one incident if the gap between them is less than an alert's short window, 5 min. */
START_TEST(errors_within_five_minutes_are_one_incident) {
    for (int64_t calm_s = 290; calm_s <= 310; calm_s += 20) {
        struct made made;
        begin(&made, 3 * HOUR);
        int64_t until = 2 * HOUR + 60, again = until + calm_s;
        for (int64_t at = 0; at < 3 * HOUR; at++) {
            bool fails = (at >= 2 * HOUR && at < until) || (at >= again && at < again + 60);
            made_add(&made, OP_READ, fails ? OUTCOME_FAIL : OUTCOME_OK, at * 1000, at * 1000 + 10, 1, 0);
        }
        struct budget budget = budget_measure(&made.evidence, 0);
        ck_assert_uint_eq(budget.incident_count, calm_s < 300 ? 1 : 2);
        ck_assert_int_eq(budget.incidents[budget.incident_count - 1].until,
                         (again + 59) * SIM_SECOND + 10 * SIM_MILLISECOND);
        budget_free(&budget);
        made_end(&made);
    }
}
END_TEST

START_TEST(a_short_outage_takes_its_part_without_an_alarm) {
    struct made made;
    begin(&made, 4 * DAY);
    add_steady(&made, 10, 4 * DAY, 3 * DAY + 6 * HOUR, 3 * DAY + 6 * HOUR + 40);
    struct budget budget = budget_measure(&made.evidence, 0);
    ck_assert_uint_eq(budget.incident_count, 1);
    ck_assert(budget.incidents[0].noticed == SIM_NEVER);
    ck_assert_uint_eq(budget.alarm_count, 0);
    budget_free(&budget);
    made_end(&made);
}
END_TEST

/* At night there is one request every ten minutes. Two failures are most of an hour's requests, but hardly any of a
 * month's. */
START_TEST(few_requests_ring_false_alarms) {
    struct made made;
    begin(&made, 2 * DAY);
    add_steady(&made, 1, DAY, 0, 0);
    for (int64_t at = DAY + 2 * HOUR; at < DAY + 4 * HOUR; at += 120) {
        bool fails = at >= DAY + 3 * HOUR && at < DAY + 3 * HOUR + 240;
        made_add(&made, OP_READ, fails ? OUTCOME_FAIL : OUTCOME_OK, at * 1000, at * 1000 + 10, 1, 0);
    }
    struct budget budget = budget_measure(&made.evidence, 0);
    ck_assert_uint_eq(budget.incident_count, 0);
    ck_assert_uint_gt(budget.alarm_count, 0);
    ck_assert(budget.alarms[0].is_false);
    budget_free(&budget);
    made_end(&made);
}
END_TEST

START_TEST(each_period_has_a_budget_of_its_own) {
    struct made made;
    begin(&made, 75 * DAY);
    add_steady(&made, 60, 75 * DAY, 40 * DAY, 40 * DAY + 2 * HOUR);
    struct budget budget = budget_measure(&made.evidence, 0);
    ck_assert_uint_eq(budget.period_count, 3);
    ck_assert_double_eq(budget.period_left[0], 1);
    ck_assert_double_eq_tol(budget.period_left[1], 1 - 2.0 / (30 * 24 * 0.001), 1e-9);
    ck_assert_double_eq(budget.period_left[2], 1);
    ck_assert_double_eq(budget.left, budget.period_left[1]);
    budget_free(&budget);
    made_end(&made);
}
END_TEST

START_TEST(what_is_too_late_is_bad) {
    struct made made;
    begin(&made, HOUR);
    made.workload.objective.within = 100 * SIM_MILLISECOND;
    made_add(&made, OP_READ, OUTCOME_OK, 0, 100, 1, 0);
    made_add(&made, OP_READ, OUTCOME_OK, 1000, 1101, 1, 0);
    struct budget budget = budget_measure(&made.evidence, 0);
    ck_assert_uint_eq(budget.asked, 2);
    ck_assert_uint_eq(budget.bad, 1);
    budget_free(&budget);
    made_end(&made);
}
END_TEST

/* One of the four errors came during a single fault, one during both, one shortly after them, and one hours later. */
START_TEST(bad_answers_count_for_the_faults_that_held) {
    static const struct fault_config faults[2];
    static const int64_t bad_s[] = {105, 115, 130, 9000};
    const struct fault_occurrence occurrences[] = {{.fault = 0, .start = 100 * SIM_SECOND, .end = 120 * SIM_SECOND},
                                                   {.fault = 1, .start = 110 * SIM_SECOND, .end = 125 * SIM_SECOND},
                                                   {.fault = 0, .start = 121 * SIM_SECOND, .end = 122 * SIM_SECOND}};
    struct made made;
    begin(&made, 3 * HOUR);
    made.config.faults = faults;
    made.config.fault_count = 2;
    made.evidence.occurrences = occurrences;
    made.evidence.occurrence_count = 3;
    for (int64_t at = 0, next = 0; at < 3 * HOUR; at++) {
        bool fails = next < 4 && at == bad_s[next];
        next += fails;
        made_add(&made, OP_READ, fails ? OUTCOME_FAIL : OUTCOME_OK, at * 1000, at * 1000 + 10, 1, 0);
    }
    struct budget budget = budget_measure(&made.evidence, 0);
    ck_assert_double_eq_tol(budget.spent_by[0], 1.5 / 4, 1e-9);
    ck_assert_double_eq_tol(budget.spent_by[1], 1.5 / 4, 1e-9);
    ck_assert_double_eq_tol(budget.spent_by[2], 1.0 / 4, 1e-9);
    budget_free(&budget);
    made_end(&made);
}
END_TEST

/* The windows that Google's SRE Workbook gives for a month: 1 h and 5 min, 6 h and 30 min, 3 days and 6 h. */
START_TEST(alarms_look_back_for_a_long_and_a_short_time) {
    static const sim_time seconds[BUDGET_ALARMS][2] = {{HOUR, 300}, {6 * HOUR, 1800}, {3 * (sim_time)DAY, 6 * HOUR}};
    struct objective_config objective = {.share = 0.999, .period = 30 * DAY * SIM_SECOND};
    for (uint32_t i = 0; i < BUDGET_ALARMS; i++) {
        ck_assert_int_eq(budget_window(&objective, i, false), seconds[i][0] * SIM_SECOND);
        ck_assert_int_eq(budget_window(&objective, i, true), seconds[i][1] * SIM_SECOND);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("budget");
    TCase *tests = tcase_create("budget");
    tcase_add_test(tests, a_budget_that_nothing_took_is_whole);
    tcase_add_test(tests, a_full_outage_rings_after_52_seconds);
    tcase_add_test(tests, errors_within_five_minutes_are_one_incident);
    tcase_add_test(tests, a_short_outage_takes_its_part_without_an_alarm);
    tcase_add_test(tests, few_requests_ring_false_alarms);
    tcase_add_test(tests, each_period_has_a_budget_of_its_own);
    tcase_add_test(tests, what_is_too_late_is_bad);
    tcase_add_test(tests, bad_answers_count_for_the_faults_that_held);
    tcase_add_test(tests, alarms_look_back_for_a_long_and_a_short_time);
    suite_add_tcase(suite, tests);
    return suite;
}
