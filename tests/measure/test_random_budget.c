/* The error budget of random runs. The test calculates each figure again, reply by reply. */
#include "sim/base/draw.h"
#include "sim/measure/clients/budget.h"
#include "tests/measure/made.h"

#include "tests/support/check_main.h"

#define S SIM_SECOND
enum { ROUNDS = 20, ANSWERS = 1000, FAULTS = 3, PERIOD = 720 /* PERIOD in s; alerts look back 1, 6, 72 s */ };
static double may_fail; /* exact in binary */

static struct made made;
static struct fault_occurrence occurrences[10];
static uint32_t order[ANSWERS], count; /* replies that count, by completion time */

static const struct operation *answer(uint32_t place) {
    return &made.history.operations[order[place]];
}

static bool is_bad(uint32_t place) {
    return answer(place)->outcome != OUTCOME_OK || answer(place)->completed - answer(place)->invoked > S / 2;
}

/* In some periods, half of the replies are errors. The first 20 s and unfinished operations do not count. */
static void make_run(struct draw *draw) {
    static const struct fault_config faults[FAULTS];
    int64_t now = 0;
    bool is_trouble = false;
    made_begin(&made, 20000, 1600000);
    made.workload.objective = (struct objective_config){.share = 1 - may_fail, .period = PERIOD * S, .within = S / 2};
    made.config.faults = faults;
    made.config.fault_count = FAULTS;
    made.config.outage_after = 3 * S;
    for (int i = 0; i < ANSWERS; i++) {
        bool is_rare = may_fail == 0.5 && i >= ANSWERS - 20; /* pairs of replies, a third of them errors */
        now += is_rare                     ? (i % 2 == 0 ? 80000 : 3000)
               : draw_below(draw, 10) == 0 ? draw_between(draw, 0, 5000)
                                           : draw_between(draw, 0, 1000);
        is_trouble = draw_below(draw, is_trouble ? 15 : 200) == 0 ? !is_trouble : is_trouble;
        bool fails = is_rare ? i / 2 % 3 == 0 : draw_below(draw, 40) == 0 || (is_trouble && draw_below(draw, 2) == 0);
        int64_t length = draw_between(draw, 1, fails ? 800 : 500);
        made_add(&made, OP_READ, fails && length <= 500 ? OUTCOME_FAIL : OUTCOME_OK, now,
                 draw_below(draw, 50) == 0 ? OPEN : now + length, 1, 0);
    }
    for (uint32_t i = 0; i < 10; i++) {
        sim_time start = draw_between(draw, 0, 40) * 30 * S; /* some end together */
        occurrences[i] = (struct fault_occurrence){.fault = (uint32_t)draw_below(draw, FAULTS),
                                                   .start = start,
                                                   .end = start + draw_between(draw, 1, 3) * 30 * S};
    }
    made.evidence.occurrences = occurrences;
    made.evidence.occurrence_count = 10;
}

static void sort_answers(void) {
    count = 0;
    for (uint32_t i = 0; i < made.history.count; i++) {
        if (made.history.operations[i].invoked >= 20 * S && made.history.operations[i].completed != SIM_NEVER) {
            uint32_t place = count++;
            for (; place > 0 && answer(place - 1)->completed > made.history.operations[i].completed; place--) {
                order[place] = order[place - 1];
            }
            order[place] = i;
        }
    }
}

/* ---- Periods: two complete ones, and 140 s ---- */

static void expect_periods(const struct budget *budget) {
    uint32_t all_bad = 0, point = 0;
    double worst = 1;
    ck_assert_uint_eq(budget->period_count, 3);
    for (int p = 0; p < 3; p++) {
        sim_time from = (20 + p * PERIOD) * S, until = p == 2 ? SIM_NEVER : from + PERIOD * S;
        double asked = 0, bad = 0, left = 1;
        for (uint32_t i = 0; i < count; i++) {
            asked += answer(i)->completed >= from && answer(i)->completed < until;
        }
        double whole = may_fail * asked * (p == 2 ? PERIOD / 140.0 : 1);
        ck_assert(budget->points[point].at == from && budget->points[point].left == 1);
        point++;
        for (uint32_t i = 0; i < count; i++) {
            if (answer(i)->completed >= from && answer(i)->completed < until && is_bad(i)) {
                left = 1 - ++bad / whole;
                ck_assert_int_eq(budget->points[point].at, answer(i)->completed);
                ck_assert_double_eq_tol(budget->points[point++].left, left, 1e-9);
            }
        }
        ck_assert_double_eq_tol(budget->period_left[p], left, 1e-9);
        worst = left < worst ? left : worst;
        all_bad += (uint32_t)bad;
    }
    ck_assert_uint_eq(budget->point_count, point);
    ck_assert_uint_eq(budget->asked, count);
    ck_assert_uint_eq(budget->bad, all_bad);
    ck_assert_double_eq_tol(budget->left, worst, 1e-9);
}

/* ---- Incidents ---- */

/* Errors belong to the same incident if they are close enough to each other. */
static sim_time find_gap(void) {
    sim_time usual = 1580 * S / (count / 10 + 1);
    return usual > 3 * S ? usual : 3 * S;
}

static void expect_incidents(const struct budget *budget) {
    double whole = may_fail * count * PERIOD / 1580;
    uint32_t found = 0, bad = 0;
    sim_time first = 0, last = -1;
    for (uint32_t i = 0; i <= count; i++) {
        if (i < count && !is_bad(i)) {
            continue;
        }
        if (bad > 0 && (i == count || answer(i)->completed - last > find_gap())) {
            if (bad / whole >= 0.01) {
                const struct budget_incident *incident = &budget->incidents[found++];
                ck_assert(incident->from == first && incident->until == last);
                ck_assert_double_eq_tol(incident->spent, bad / whole, 1e-9);
            }
            bad = 0;
        }
        if (i < count) {
            last = answer(i)->completed;
            first = bad++ == 0 ? last : first;
        }
    }
    ck_assert_uint_eq(budget->incident_count, found);
}

/* ---- Alarms ---- */

/* Whether, in the window that ends with this reply, the budget burns at least `factor` times too fast. */
static bool burns(uint32_t last, sim_time length, double factor) {
    double all = 0, bad = 0;
    for (uint32_t i = 0; i <= last; i++) {
        if (answer(i)->completed > answer(last)->completed - length) {
            all++;
            bad += is_bad(i);
        }
    }
    sim_time known = answer(last)->completed - 20 * S;
    all *= known < length ? (double)length / (double)known : 1;
    return bad >= 2 && bad > factor * may_fail * all;
}

static const struct budget_alarm *find_alarm(const struct budget *budget, uint32_t kind, sim_time from) {
    for (uint32_t i = 0; i < budget->alarm_count; i++) {
        if (budget->alarms[i].kind == kind && budget->alarms[i].from == from) {
            return &budget->alarms[i];
        }
    }
    return NULL;
}

static void expect_alarms(const struct budget *budget) {
    static const double factors[] = {14.4, 6, 1};
    static const sim_time lengths[] = {S, 6 * S, 72 * S};
    uint32_t found = 0;
    for (uint32_t kind = 0; kind < BUDGET_ALARMS; kind++) {
        const struct budget_alarm *alarm = NULL;
        sim_time last = 0;
        for (uint32_t i = 0; i <= count; i++) {
            bool rings =
                i < count && burns(i, lengths[kind], factors[kind]) && burns(i, lengths[kind] / 12, factors[kind]);
            if (rings && alarm == NULL) {
                alarm = find_alarm(budget, kind, answer(i)->completed);
                ck_assert_ptr_nonnull(alarm);
                ck_assert_int_eq(alarm->window, lengths[kind]);
                found++;
            } else if (!rings && alarm != NULL) {
                ck_assert_int_eq(alarm->until, last);
                alarm = NULL;
            }
            last = i < count ? answer(i)->completed : last;
        }
    }
    ck_assert_uint_eq(budget->alarm_count, found);
    for (uint32_t i = 1; i < found; i++) {
        ck_assert(budget->alarms[i - 1].from <= budget->alarms[i].from);
    }
}

/* An alert covers the incidents within its long window. */
static void expect_notice(const struct budget *budget) {
    for (uint32_t a = 0; a < budget->alarm_count; a++) {
        const struct budget_alarm *alarm = &budget->alarms[a];
        bool is_false = true;
        for (uint32_t i = 0; i < budget->incident_count; i++) {
            const struct budget_incident *incident = &budget->incidents[i];
            is_false = is_false && !(incident->from <= alarm->until && incident->until > alarm->from - alarm->window);
        }
        ck_assert_int_eq(alarm->is_false, is_false);
    }
    for (uint32_t i = 0; i < budget->incident_count; i++) {
        const struct budget_incident *incident = &budget->incidents[i];
        sim_time first = SIM_NEVER;
        for (uint32_t a = 0; a < budget->alarm_count; a++) {
            const struct budget_alarm *alarm = &budget->alarms[a];
            sim_time heard = alarm->from > incident->from ? alarm->from : incident->from;
            bool is_for_it = incident->from <= alarm->until && incident->until > alarm->from - alarm->window;
            first = is_for_it && heard < first ? heard : first;
        }
        ck_assert_int_eq(incident->noticed, first);
    }
}

/* ---- Causes ---- */

static void expect_causes(const struct budget *budget) {
    double parts[FAULTS + 1] = {0}, bad = 0;
    sim_time since = 0, last = -1000 * S;
    for (uint32_t i = 0; i < count; i++) {
        if (!is_bad(i)) {
            continue;
        }
        const struct operation *it = answer(i);
        double held = 0;
        uint32_t latest = UINT32_MAX;
        since = it->completed - last > find_gap() ? it->invoked - find_gap() : since;
        last = it->completed;
        bad++;
        for (uint32_t k = 0; k < 10; k++) {
            held += occurrences[k].start <= it->completed && occurrences[k].end >= it->invoked;
            bool is_over = occurrences[k].end < it->invoked && occurrences[k].end >= since;
            latest = is_over && (latest == UINT32_MAX || occurrences[k].end >= occurrences[latest].end) ? k : latest;
        }
        for (uint32_t k = 0; k < 10 && held > 0; k++) {
            bool holds = occurrences[k].start <= it->completed && occurrences[k].end >= it->invoked;
            parts[occurrences[k].fault] += holds ? 1 / held : 0;
        }
        parts[latest == UINT32_MAX ? FAULTS : occurrences[latest].fault] += held == 0;
    }
    for (int i = 0; i <= FAULTS; i++) {
        ck_assert_double_eq_tol(budget->spent_by[i], parts[i] / bad, 1e-9);
    }
}

START_TEST(every_figure_follows_from_the_answers) {
    struct draw draw = draw_at(draw_key(6, DRAW_TEST, 1), 0);
    uint32_t alarms = 0, false_ones = 0, incidents = 0;
    for (int round = 0; round < ROUNDS; round++) {
        may_fail = round % 2 == 0 ? 0.125 : 0.5; /* in the second case, two errors are too few for an incident */
        make_run(&draw);
        sort_answers();
        struct budget budget = budget_measure(&made.evidence, 0);
        expect_periods(&budget);
        expect_incidents(&budget);
        expect_alarms(&budget);
        expect_notice(&budget);
        expect_causes(&budget);
        for (uint32_t i = 0; i < budget.alarm_count; i++) {
            false_ones += budget.alarms[i].is_false;
        }
        alarms += budget.alarm_count;
        incidents += budget.incident_count;
        budget_free(&budget);
        made_end(&made);
    }
    ck_assert_msg(alarms > 20 && false_ones > 0 && incidents > 20, "%u alarms, %u false, and %u incidents", alarms,
                  false_ones, incidents);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("random budget");
    TCase *tests = tcase_create("budget");
    tcase_add_test(tests, every_figure_follows_from_the_answers);
    suite_add_tcase(suite, tests);
    return suite;
}
