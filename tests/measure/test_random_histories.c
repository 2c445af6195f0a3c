/* Metrics of random histories of two workloads on two systems, each counted again in the simplest way. */
#include "sim/base/draw.h"
#include "sim/measure/clients/operations.h"
#include "sim/measure/clients/outage.h"
#include "sim/measure/data/lost.h"
#include "tests/measure/made.h"
#ifndef CORE_ALONE
#include "sim/ext/models/measure/admitted_requests.h"
#include "tests/support/amount.h"
#endif

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
enum { ROUNDS = 30, OPERATIONS = 120, ENDED = 500 /* ms */, WORKLOADS = 2 };

static struct made made;
static struct workload_config workloads[WORKLOADS];

/* The first workload calls the second system, and the second workload calls the first system. */
static void begin(void) {
    made_begin(&made, 0, ENDED);
    workloads[0] = (struct workload_config){.name = "a", .target = 1, .policy.deadline = 30 * MS};
    workloads[1] = (struct workload_config){.name = "b", .target = 0, .policy.deadline = SIM_SECOND};
    made.config.workloads = workloads;
    made.config.workload_count = WORKLOADS;
}

static const struct operation *at(uint32_t index) {
    return &made.history.operations[index];
}

/* Adds operations that start up to 7 ms apart, and take up to 60 ms. */
static void add_operations(struct draw *draw, const enum operation_kind *kinds, uint32_t kind_count) {
    int64_t now = 0;
    for (int i = 0; i < OPERATIONS; i++) {
        now += draw_between(draw, 0, 7);
        int64_t length = draw_between(draw, 0, draw_below(draw, 4) == 0 ? 60 : 5);
        uint64_t fate = draw_below(draw, 10);
        enum outcome outcome = fate < 6 ? OUTCOME_OK : fate < 8 ? OUTCOME_FAIL : OUTCOME_INFO;
        uint32_t index = made_add(&made, kinds[draw_below(draw, kind_count)], outcome, now,
                                  fate == 9 ? OPEN : now + length, draw_below(draw, 3), i + 1);
        made_operation(&made, index)->workload = (uint16_t)draw_below(draw, WORKLOADS);
        made_operation(&made, index)->stands_for = (uint16_t)draw_below(draw, 4);
    }
}

/* ---- Operations ---- */

static const struct scope {
    uint32_t kind, workload, system;
} scopes[] = {{FILTER_ANY, FILTER_ANY, FILTER_ANY}, {OP_READ, FILTER_ANY, FILTER_ANY}, {FILTER_ANY, 0, FILTER_ANY},
              {FILTER_ANY, FILTER_ANY, 0},          {OP_WRITE, 1, FILTER_ANY},         {OP_RECEIVE, FILTER_ANY, 1},
              {OP_CAS, FILTER_ANY, FILTER_ANY}};

static bool is_taken(const struct operation *it, const struct scope *scope) {
    /* Each workload calls the other one's system. */
    return (scope->kind == FILTER_ANY ? it->kind != OP_RECEIVE : it->kind == scope->kind) &&
           (scope->workload == FILTER_ANY || it->workload == scope->workload) &&
           (scope->system == FILTER_ANY || it->workload != scope->system);
}

static bool is_within(sim_time time, const struct window *window) {
    for (uint32_t i = 0; i < window->count; i++) {
        if (window->intervals[i].from <= time && time < window->intervals[i].until) {
            return true;
        }
    }
    return false;
}

/* Number of successes that took no longer than this. */
static uint32_t count_faster(const struct scope *scope, const struct window *window, sim_time latency) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < made.history.count; i++) {
        count += is_taken(at(i), scope) && is_within(at(i)->invoked, window) && at(i)->outcome == OUTCOME_OK &&
                 at(i)->completed - at(i)->invoked <= latency;
    }
    return count;
}

static void expect_quantiles(const struct tally_choice *choice, const struct scope *scope, double sum) {
    static const uint32_t permilles[] = {1, 500, 900, 990, 999, 1000};
    uint32_t all = count_faster(scope, choice->window, SIM_NEVER);
    double mean, value;
    ck_assert_uint_eq(tally_count(choice).ok, all);
    ck_assert(tally_statistic(choice, 1001, &mean) == (all > 0));
    ck_assert_double_eq_tol(mean, all > 0 ? sum / all : 0, 1e-3);
    for (size_t i = 0; i < sizeof permilles / sizeof permilles[0]; i++) {
        if (tally_statistic(choice, permilles[i], &value)) { /* the smallest latency that covers enough successes */
            ck_assert_uint_ge(1000 * count_faster(scope, choice->window, (sim_time)value), permilles[i] * all);
            ck_assert_uint_lt(1000 * count_faster(scope, choice->window, (sim_time)value - 1), permilles[i] * all);
        }
    }
}

static void expect_operations(const struct filter *filter, const struct scope *scope) {
    double asked = 0, served = 0, ok = 0, sum = 0, share;
    bool occurs = false;
    for (uint32_t i = 0; i < made.history.count; i++) {
        const struct operation *it = at(i);
        double weight = it->stands_for > 0 ? it->stands_for : 1;
        sim_time deadline = it->invoked + (it->workload == 0 ? 30 * MS : SIM_SECOND);
        occurs = occurs || is_taken(it, scope);
        if (is_taken(it, scope) && is_within(it->invoked, filter->window)) {
            asked += it->completed != SIM_NEVER || deadline <= ENDED * MS ? weight : 0;
            served += it->outcome == OUTCOME_OK && it->completed <= deadline ? weight : 0;
            ok += it->outcome == OUTCOME_OK ? weight : 0;
            sum += it->outcome == OUTCOME_OK ? (double)(it->completed - it->invoked) : 0;
        }
    }
    struct tally_choice choice = made_choice(filter, SIM_SECOND), ever = choice;
    ever.window = NULL;
    ck_assert_int_eq(tally_count(&ever).count > 0, occurs);
    ck_assert_uint_eq(tally_count(&choice).done, (uint32_t)ok);
    ck_assert(operations_availability(&choice, &share) == (asked > 0));
    ck_assert_double_eq_tol(share, asked > 0 ? served / asked : 0, 1e-12);
    expect_quantiles(&choice, scope, sum);
    tally_free(choice.tally);
}

/* ---- Outages ---- */

/* The first time at or after `time` at which a client waits. */
static sim_time waits_from(const struct scope *scope, sim_time time) {
    sim_time first = SIM_NEVER;
    for (uint32_t i = 0; i < made.history.count; i++) {
        if (is_taken(at(i), scope) && at(i)->completed > time) {
            sim_time from = at(i)->invoked > time ? at(i)->invoked : time;
            first = from < first ? from : first;
        }
    }
    for (uint32_t i = 0; i < made.history.count; i++) { /* operations that took no time */
        first = is_taken(at(i), scope) && at(i)->invoked > time && at(i)->invoked < first ? at(i)->invoked : first;
    }
    return first;
}

static sim_time next_success(const struct scope *scope, sim_time time, sim_time until) {
    sim_time next = until;
    for (uint32_t i = 0; i < made.history.count; i++) {
        bool is_one = is_taken(at(i), scope) && at(i)->outcome == OUTCOME_OK && at(i)->completed > time;
        next = is_one && at(i)->completed < next ? at(i)->completed : next;
    }
    return next;
}

/* The latest completion time of the operations invoked before `until`; -1 if there are none. */
static sim_time waits_until(const struct scope *scope, sim_time until) {
    sim_time last = -1;
    for (uint32_t i = 0; i < made.history.count; i++) {
        if (is_taken(at(i), scope) && at(i)->invoked < until) {
            last = at(i)->completed > last ? at(i)->completed : last;
        }
    }
    return last < 0 || last >= until ? until : last;
}

static bool asks_within(const struct scope *scope, sim_time from, sim_time until) {
    for (uint32_t i = 0; i < made.history.count; i++) {
        if (is_taken(at(i), scope) && at(i)->invoked >= from && at(i)->invoked < until) {
            return true;
        }
    }
    return false;
}

/* Where the gap between `from` and the success at `next` ends. That is earlier if the success soon follows a pause. */
static sim_time gap_end(const struct scope *scope, sim_time from, sim_time next, sim_time after) {
    sim_time last_asked = -1, resumed = SIM_NEVER;
    for (uint32_t i = 0; i < made.history.count; i++) {
        const sim_time asked = at(i)->invoked, idle_since = waits_until(scope, asked);
        if (is_taken(at(i), scope) && asked > from && asked <= next && next - asked < after && idle_since >= 0 &&
            asked - idle_since >= after && asked < resumed) {
            resumed = asked;
        }
    }
    if (resumed == SIM_NEVER) {
        return next;
    }
    for (uint32_t i = 0; i < made.history.count; i++) {
        if (is_taken(at(i), scope) && at(i)->invoked < resumed && at(i)->invoked > last_asked) {
            last_asked = at(i)->invoked;
        }
    }
    return last_asked - from < after / 10 ? from : waits_until(scope, resumed);
}

static bool list_outages(const struct filter *filter, const struct scope *scope, sim_time after,
                         struct intervals *list) {
    bool was_asked = false;
    for (uint32_t i = 0; i < filter->window->count; i++) {
        sim_time from = filter->window->intervals[i].from, until = filter->window->intervals[i].until, next;
        was_asked = was_asked || waits_from(scope, from) < until;
        for (bool is_first = true; from < until; from = next, is_first = false) {
            sim_time waiting = waits_from(scope, from), end;
            next = next_success(scope, from, until);
            end = next < until ? gap_end(scope, from, next, after) : waits_until(scope, until);
            if ((next == until && !is_first && !asks_within(scope, from, until)) || end - waiting < after) {
                continue;
            }
            intervals_add(list, is_first || waiting - from >= after ? waiting : from, end);
        }
    }
    return was_asked;
}

/* Grows the outage until no other overlaps it. */
static struct interval widen(const struct intervals *list, struct interval whole) {
    for (uint32_t i = 0; i < list->count * list->count; i++) {
        const struct interval *it = &list->items[i % list->count];
        if (it->from < whole.until && whole.from < it->until) {
            whole.from = it->from < whole.from ? it->from : whole.from;
            whole.until = it->until > whole.until ? it->until : whole.until;
        }
    }
    return whole;
}

static void expect_outages(const struct filter *filter, const struct scope *scope, sim_time after) {
    struct outages wanted = {0}, found;
    struct intervals list = {0};
    const bool was_asked = list_outages(filter, scope, after, &list);
    if (scope->kind == FILTER_ANY) {
        list_outages(filter, &(struct scope){OP_READ, scope->workload, scope->system}, after, &list);
        list_outages(filter, &(struct scope){OP_WRITE, scope->workload, scope->system}, after, &list);
    }
    for (uint32_t i = 0; i < list.count; i++) {
        const struct interval whole = widen(&list, list.items[i]);
        bool is_new = true;
        for (uint32_t k = 0; k < i; k++) {
            is_new = is_new && (list.items[k].until <= whole.from || list.items[k].from >= whole.until);
        }
        const sim_time length = is_new ? whole.until - whole.from : 0;
        wanted.count += is_new;
        wanted.total += length;
        wanted.longest = length > wanted.longest ? length : wanted.longest;
    }
    intervals_free(&list);
    struct tally_choice choice = made_choice(filter, after), all = choice;
    all.window = &made.all;
    tally_outages(&all, &found); /* this must not change the results of the next window */
    ck_assert_int_eq(tally_outages(&choice, &found), was_asked);
    ck_assert_uint_eq(found.count, wanted.count);
    ck_assert_int_eq(found.total, wanted.total);
    ck_assert_int_eq(found.longest, wanted.longest);
    tally_free(choice.tally);
}

START_TEST(operations_and_outages_are_counted) {
    static const enum operation_kind kinds[] = {OP_READ, OP_READ, OP_WRITE, OP_RECEIVE};
    struct draw draw = draw_at(draw_key(3, DRAW_TEST, 1), 0);
    for (uint32_t round = 0; round < amount_of_rounds(ROUNDS); round++) {
        begin();
        add_operations(&draw, kinds, 4);
        int64_t first = draw_between(&draw, 1, 100), second = first + draw_between(&draw, 1, 100),
                third = second + draw_between(&draw, 1, 100);
        /* In the other rounds, the last part of the run has no requests. */
        int64_t last = round % 3 == 0 ? ENDED + 400 : third + 100;
        struct interval parts[] = {{first * MS, second * MS}, {(last - 100) * MS, last * MS}};
        const struct window some = {"some", parts, 2}, *const windows[] = {&made.all, &some};
        for (size_t i = 0; i < 2 * sizeof scopes / sizeof scopes[0]; i++) {
            const struct scope *scope = &scopes[i / 2];
            struct filter filter = {&made.evidence, windows[i % 2], scope->kind, scope->workload, scope->system};
            expect_operations(&filter, scope);
            expect_outages(&filter, scope, draw_between(&draw, 1, 30) * MS);
        }
        made_end(&made);
    }
}
END_TEST

/* ---- Rate limits ---- */

/* Number of requests that lie completely within the limit's period before the end of this request. Ties are broken by
 * the order in the history. */
static uint32_t count_within(uint32_t last, sim_time per) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < made.history.count; i++) {
        bool is_before =
            at(i)->completed < at(last)->completed || (at(i)->completed == at(last)->completed && i <= last);
        count += at(i)->key == at(last)->key && at(i)->outcome == OUTCOME_OK && is_before &&
                 at(i)->completed - at(i)->invoked < per && at(i)->invoked > at(last)->completed - per;
    }
    return count;
}

static uint32_t count_let_in_before(uint32_t last, sim_time per) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < last; i++) {
        count +=
            at(i)->key == at(last)->key && at(i)->outcome == OUTCOME_OK && at(i)->invoked > at(last)->invoked - per;
    }
    return count;
}

#ifndef CORE_ALONE
START_TEST(each_user_has_a_limit) {
    static const enum operation_kind kinds[] = {OP_REQUEST};
    struct draw draw = draw_at(draw_key(4, DRAW_TEST, 1), 0);
    for (uint32_t round = 0; round < amount_of_rounds(ROUNDS); round++) {
        begin();
        add_operations(&draw, kinds, 1);
        const struct limit_config limit = {(uint32_t)draw_between(&draw, 1, 6), draw_between(&draw, 10, 50) * MS};
        struct admitted_requests wanted = {.asked = made.history.count};
        uint32_t first = UINT32_MAX;
        for (uint32_t i = 0; i < made.history.count; i++) {
            bool is_in = at(i)->outcome == OUTCOME_OK, is_short = at(i)->completed - at(i)->invoked < limit.per;
            uint32_t within = is_in && is_short ? count_within(i, limit.per) : 0;
            wanted.let_in += is_in;
            wanted.refused += at(i)->outcome == OUTCOME_FAIL && count_let_in_before(i, limit.per) < limit.most;
            wanted.over += within > limit.most;
            wanted.most = within > wanted.most ? within : wanted.most;
            bool is_first = first == UINT32_MAX || at(i)->key < at(first)->key ||
                            (at(i)->key == at(first)->key && at(i)->completed < at(first)->completed);
            first = within > limit.most && is_first ? i : first;
        }
        struct filter filter = made_filter(&made);
        struct admitted_requests found = admitted_requests_count(&limit, &filter);
        ck_assert_uint_eq(found.asked, wanted.asked);
        ck_assert_uint_eq(found.let_in, wanted.let_in);
        ck_assert_uint_eq(found.refused, wanted.refused);
        ck_assert_uint_eq(found.over, wanted.over);
        ck_assert_uint_eq(found.most, wanted.most);
        ck_assert(found.over == 0 || found.first == first);
        made_end(&made);
    }
}
END_TEST
#endif

static Suite *make_suite(void) {
    Suite *suite = suite_create("random histories");
    TCase *tests = tcase_create("counted");
    tcase_add_test(tests, operations_and_outages_are_counted);
#ifndef CORE_ALONE
    tcase_add_test(tests, each_user_has_a_limit);
#endif
    suite_add_tcase(suite, tests);
    return suite;
}
