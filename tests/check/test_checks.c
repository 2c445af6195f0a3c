/* Tests that every row in the table of checks is complete and can be found by its name. Also tests the exact text of
 * some verdicts. */
#include "sim/check/checks.h"
#include "sim/check/progress/progress.h"
#include "sim/check/progress/stability.h"
#include "tests/check/histories.h"
#include "tests/machine/lab.h"
#ifndef CORE_ALONE
#include "sim/ext/models/check/isolation.h"
#endif

#include <string.h>

#include "tests/support/check_main.h"

START_TEST(implications_are_followed_to_their_end_and_not_back) {
    ck_assert(check_implies(check_find("linearizable"), "read-your-writes"));
    ck_assert(check_implies(check_find("linearizable"), "causal"));
    ck_assert(!check_implies(check_find("sequential"), "read-your-writes")); /* "older" means real time there */
    for (const struct check *one = checks; one->name != nullptr; one++) {
        for (const struct check *other = checks; other < one; other++) {
            ck_assert(!check_implies(one, other->name) || !check_implies(other, one->name));
        }
    }
}
END_TEST

START_TEST(every_row_is_whole) {
    for (const struct check *check = checks; check->name != NULL; check++) {
        ck_assert_msg(check->judge != NULL || check->about != CHECK_ABOUT_NOTHING, "%s cannot be judged", check->name);
        ck_assert_msg(strlen(check->meaning) > 20, "%s says too little", check->name);
        bool is_of_data = check->owner == CHECK_OF_DATA || check->family == CHECK_TRANSACTIONS;
        ck_assert_msg(is_of_data || check->evidence != CHECK_HISTORY, "%s uses a history, but no data", check->name);
        ck_assert_msg(check->counts != NULL, "%s does not say what it counts", check->name);
    }
}
END_TEST

START_TEST(names_are_unique) {
    for (const struct check *check = checks; check->name != NULL; check++) {
        ck_assert_msg(check_find(check->name) == check, "%s stands twice", check->name);
    }
    ck_assert_ptr_null(check_find("nonsense"));
}
END_TEST

/* A row that is listed together with the previous one has the same owners and the same place in reports. */
START_TEST(rows_that_are_listed_in_turn_go_together) {
    ck_assert(!checks[0].is_with_previous);
    for (const struct check *check = checks + 1; check->name != NULL; check++) {
        if (check->is_with_previous) {
            ck_assert_int_eq(check->owner, check[-1].owner);
            ck_assert_int_eq(check->evidence, check[-1].evidence);
            ck_assert(!check->is_always && !check[-1].is_always);
        }
    }
}
END_TEST

START_TEST(every_variant_has_a_row) {
    for (int i = 0; i < INVARIANT_COUNT; i++) {
        ck_assert_ptr_nonnull(check_find(invariant_name((enum invariant_kind)i)));
    }
    for (int i = 0; i < CONSISTENCY_MODEL_COUNT; i++) {
        ck_assert_ptr_nonnull(check_find(consistency_model_name((enum consistency_model)i)));
    }
    for (int i = 0; i < SESSION_GUARANTEE_COUNT; i++) {
        ck_assert_ptr_nonnull(check_find(session_guarantee_name((enum session_guarantee)i)));
    }
    ck_assert_str_eq(invariant_name(INVARIANT_LOG_MATCHING), "log-matching");
    ck_assert_str_eq(consistency_model_name(CONSISTENCY_CAUSAL_MEMORY), "causal-memory");
    ck_assert_str_eq(session_guarantee_name(SESSION_MONOTONIC_WRITES), "monotonic-writes");
}
END_TEST

/* ---- Words --------------------------------------------------------------------------------------------------------
 */

static struct lab lab;
static struct arena arena;
static struct history history;

static node_id known_leader = NODE_NONE;

static void inspect(const void *state, struct inspector *to) {
    (void)state;
    to->text(to, "role", "follower");
    to->number(to, "dirt", 4);
    to->number(to, "term", 3);
    to->node(to, "leader", known_leader);
    to->number(to, "commit index", 12);
    to->number(to, "view", 5); /* one too many */
}

static void open_cluster(uint32_t nodes) {
    histories_open(&arena, &history);
    lab_prepare(&lab, nodes, 2);
}

static void close_cluster(void) {
    lab_free(&lab);
    arena_free_all(&arena);
}

static void ask(int at_ms, int completed_ms, enum outcome outcome) {
    history_add(&history, (struct operation){.invoked = at_ms * SIM_MILLISECOND,
                                             .completed = completed_ms * SIM_MILLISECOND,
                                             .kind = OP_WRITE,
                                             .outcome = (uint8_t)outcome});
}

static struct check_result judge_progress(void) {
    return progress_check(&(struct progress_question){.cluster = lab.cluster, .history = &history});
}

START_TEST(progress_names_the_stuck_part) {
    struct model telling = toy_model;
    telling.inspect = inspect;
    telling.has_leader = true;
    open_cluster(3);
    lab.systems[0].model = &telling;
    static const struct selector first = {.kind = SELECT_NODE, .index = 0, .system = UINT32_MAX};
    lab_add_fault(&lab, "stop", FAULT_PAUSE, SIM_SECOND, SIM_SECOND)->targets = (struct selector_group){&first, 1};
    lab_start(&lab, 1);
    lab_run(&lab, 3 * SIM_SECOND);
    cluster_crash(lab.cluster, 1);
    lab_run(&lab, 20 * SIM_SECOND);
    ask(500, 1500, OUTCOME_OK); /* before the end of the fault */
    for (int i = 0; i < 4; i++) {
        ask(2000 + i, 5000, OUTCOME_INFO);
    }
    ck_assert_str_eq(judge_progress().detail, "clients sent too few requests after the last fault");
    ask(12000, 14000, OUTCOME_FAIL);
    struct check_result result = judge_progress();
    ck_assert_int_eq(result.verdict, VERDICT_VIOLATED);
    ck_assert_int_eq(result.at, 12 * SIM_SECOND);
    ck_assert_uint_eq(result.looked_at, 5);
    ck_assert_str_eq(
        result.detail,
        "no operation succeeded within 10.000 s after the last fault ended at 2.000 s, although clients sent "
        "5; there is no leader\n"
        "toy/1: role follower, term 3, leader nobody, commit index 12, view 5\n"
        "toy/2: down\n"
        "toy/3: role follower, term 3, leader nobody, commit index 12, view 5");
    known_leader = 1;
    ck_assert_ptr_nonnull(
        strstr(judge_progress().detail, "\ntoy/3: role follower, term 3, leader toy/2, commit index 12"));
    ask(12001, 14000, OUTCOME_OK); /* too late */
    ck_assert_ptr_nonnull(strstr(judge_progress().detail, "sent 5; the first success came at 14.000 s"));
    ask(11000, 12000, OUTCOME_OK);
    ck_assert_int_eq(judge_progress().verdict, VERDICT_HOLDS);
    close_cluster();
}
END_TEST

static enum verdict judge_progress_of_work(int worked_ms) {
    struct progress_question question = {
        .cluster = lab.cluster, .history = &history, .worked_at = worked_ms * SIM_MILLISECOND};
    return progress_check(&question).verdict;
}

/* Without faults, the bound ends at 10 s. */
START_TEST(a_backlog_excuses_only_a_system_whose_clients_have_stopped) {
    open_cluster(3);
    lab_start(&lab, 1);
    lab_run(&lab, 20 * SIM_SECOND);
    for (int at_ms = 4000; at_ms <= 8000; at_ms += 1000) {
        ask(at_ms, at_ms + 500, OUTCOME_INFO);
    }
    ck_assert_int_eq(judge_progress_of_work(8000), VERDICT_VIOLATED);
    ck_assert_int_eq(judge_progress_of_work(8001), VERDICT_INCONCLUSIVE);
    ask(8001, 8500, OUTCOME_INFO);
    ck_assert_int_eq(judge_progress_of_work(20000), VERDICT_VIOLATED);
    close_cluster();
}
END_TEST

/* Two of seven periods do not count: in one a majority is down, in the other a different kind of fault is active. */
START_TEST(leaders_are_judged_while_a_majority_is_well) {
    static const struct selector nodes[] = {{.kind = SELECT_NODE, .index = 0, .system = UINT32_MAX},
                                            {.kind = SELECT_NODE, .index = 1, .system = UINT32_MAX}};
    open_cluster(3);
    lab_add_fault(&lab, "one", FAULT_CRASH, 5 * SIM_SECOND, 5 * SIM_SECOND)->targets =
        (struct selector_group){nodes, 1};
    lab_add_fault(&lab, "two", FAULT_CRASH, 15 * SIM_SECOND, 5 * SIM_SECOND)->targets =
        (struct selector_group){nodes, 2};
    lab_add_fault(&lab, "drift", FAULT_CLOCK_DRIFT, 25 * SIM_SECOND, 5 * SIM_SECOND)->targets =
        (struct selector_group){nodes, 1};
    lab_start(&lab, 1);
    lab_run(&lab, 35 * SIM_SECOND);
    struct check_result result = stability_check(lab.cluster, 0, NULL, 0);
    ck_assert_int_eq(result.verdict, VERDICT_HOLDS);
    ck_assert_uint_eq(result.looked_at, 5);
    close_cluster();
}
END_TEST

/* One of three nodes is down from 2 s to 12 s. From 14 s on, leadership must be stable. */
START_TEST(leaders_that_keep_changing_while_a_majority_is_well) {
    static const struct selector first = {.kind = SELECT_NODE, .index = 0, .system = UINT32_MAX};
    struct election elections[STABILITY_ELECTIONS + 2];
    open_cluster(3);
    lab_add_fault(&lab, "away", FAULT_CRASH, 2 * SIM_SECOND, 10 * SIM_SECOND)->targets =
        (struct selector_group){&first, 1};
    lab_start(&lab, 1);
    lab_run(&lab, 13 * SIM_SECOND);
    for (int i = 0; i < STABILITY_ELECTIONS + 2; i++) { /* the first election is too early to count */
        elections[i] =
            (struct election){.at = 2 * SIM_SECOND + STABILITY_SETTLES + (i - 1) * 100 * SIM_MILLISECOND, .leader = 2};
    }
    struct check_result result = stability_check(lab.cluster, 0, elections, STABILITY_ELECTIONS);
    ck_assert_int_eq(result.verdict, VERDICT_HOLDS);
    result = stability_check(lab.cluster, 0, elections, STABILITY_ELECTIONS + 2);
    ck_assert_int_eq(result.verdict, VERDICT_VIOLATED);
    ck_assert_int_eq(result.at, elections[STABILITY_ELECTIONS].at);
    ck_assert_str_eq(result.detail, "nothing has changed since 2.000 s and a majority is healthy, but leaders keep "
                                    "changing: at 4.200 s, toy/3 is elected, number 3 since then");
    close_cluster();
}
END_TEST

/* Adds transactions with one part each, and their results. */
static void transact(uint32_t client, int at, const struct operation_part *asked, const struct operation_part *done,
                     uint32_t count) {
    history_add(&history, (struct operation){.process = client,
                                             .invoked = at * SIM_MILLISECOND,
                                             .completed = (at + 1) * SIM_MILLISECOND,
                                             .kind = OP_TRANSACTION,
                                             .value = cluster_parts_add(lab.cluster, asked, count),
                                             .result = done != NULL ? cluster_parts_add(lab.cluster, done, count) : 0,
                                             .outcome = done != NULL ? OUTCOME_OK : OUTCOME_FAIL});
}

#ifndef CORE_ALONE
START_TEST(levels_of_isolation_imply_what_they_include) {
    for (enum judge_level one = 0; one < LEVEL_COUNT; one++) {
        const struct check *check = check_find(judge_level_names[one]);
        for (enum judge_level other = 0; check != nullptr && other < LEVEL_COUNT; other++) {
            const char *name = judge_level_names[other];
            ck_assert_msg(check_find(name) == nullptr || check_implies(check, name) == level_includes(one, other),
                          "%s, %s", check->name, name);
        }
    }
    ck_assert(!check_implies(check_find("strict-serializable"), "linearizable"));
}
END_TEST

START_TEST(isolation_explains_one_anomaly_and_names_the_others) {
    open_cluster(1);
    lab_start(&lab, 1);
    const struct operation_part writes[] = {{OP_WRITE, 1, 5, 0}, {OP_WRITE, 1, 6, 0}}, fails = {OP_WRITE, 2, 7, 0};
    const struct operation_part reads[] = {{OP_READ, 1, 0, 0}, {OP_READ, 2, 0, 0}, {OP_READ, 2, 0, 0}};
    const struct operation_part found[] = {{OP_READ, 1, 5, 0}, {OP_READ, 2, 7, 0}, {OP_READ, 2, 0, 0}};
    struct check_result nothing = isolation_check(lab.cluster, &history, 0, LEVEL_SERIALIZABLE);
    ck_assert_int_eq(nothing.verdict, VERDICT_INCONCLUSIVE);
    ck_assert_str_eq(nothing.detail, "there were no transactions");
    transact(0, 10, writes, writes, 2);
    transact(0, 20, &fails, NULL, 1);
    transact(1, 30, reads, found, 3);
    struct check_result result = isolation_check(lab.cluster, &history, 0, LEVEL_SERIALIZABLE);
    ck_assert_int_eq(result.verdict, VERDICT_VIOLATED);
    ck_assert_str_eq(result.detail, "G1b happened 1 time; read-committed forbids it: a transaction read a value that "
                                    "another one wrote and then changed again (intermediate read).\n"
                                    "So did G1a (1), internal (1).\n"
                                    "line 5: process 1 txn [[:r 1 5] [:r 2 7] [:r 2 nil]]\n"
                                    "read a value that this transaction later overwrote:\n"
                                    "line 1: process 0 txn [[:w 1 5] [:w 1 6]]\n");
    ck_assert_uint_eq(result.event_count, 2);
    ck_assert(result.events[0].is_client && result.events[0].who == 1 && result.events[0].at == 31 * SIM_MILLISECOND);
    ck_assert(result.events[1].is_client && result.events[1].who == 0 && result.events[1].at == 11 * SIM_MILLISECOND);
    ck_assert(result.key_count == 1 && result.keys[0] == 1);
    close_cluster();
}
END_TEST

START_TEST(a_write_skew_names_both_transactions_and_both_keys) {
    open_cluster(1);
    lab_start(&lab, 1);
    const struct operation_part other = {OP_WRITE, 9, 1, 0};
    const struct operation_part one[] = {{OP_READ, 3, 0, 0}, {OP_WRITE, 4, 5, 0}, {OP_READ, 8, 0, 0}};
    const struct operation_part two[] = {{OP_READ, 4, 0, 0}, {OP_WRITE, 3, 6, 0}};
    transact(2, 30, two, two, 2);
    transact(0, 10, &other, &other, 1);
    transact(1, 20, one, one, 3);
    struct check_result result = isolation_check(lab.cluster, &history, 0, LEVEL_SERIALIZABLE);
    ck_assert_uint_eq(result.event_count, 2);
    ck_assert(result.events[0].who == 2 && result.events[0].at == 31 * SIM_MILLISECOND);
    ck_assert(result.events[1].who == 1 && result.events[1].at == 21 * SIM_MILLISECOND);
    ck_assert(result.key_count == 2 && result.keys[0] * result.keys[1] == 3 * 4);
    close_cluster();
}
END_TEST
#endif

static Suite *make_suite(void) {
    Suite *suite = suite_create("checks");
    TCase *tests = tcase_create("checks");
    tcase_add_test(tests, every_row_is_whole);
    tcase_add_test(tests, names_are_unique);
    tcase_add_test(tests, implications_are_followed_to_their_end_and_not_back);
    tcase_add_test(tests, rows_that_are_listed_in_turn_go_together);
    tcase_add_test(tests, every_variant_has_a_row);
    tcase_add_test(tests, progress_names_the_stuck_part);
    tcase_add_test(tests, a_backlog_excuses_only_a_system_whose_clients_have_stopped);
    tcase_add_test(tests, leaders_are_judged_while_a_majority_is_well);
    tcase_add_test(tests, leaders_that_keep_changing_while_a_majority_is_well);
#ifndef CORE_ALONE
    tcase_add_test(tests, levels_of_isolation_imply_what_they_include);
    tcase_add_test(tests, isolation_explains_one_anomaly_and_names_the_others);
    tcase_add_test(tests, a_write_skew_names_both_transactions_and_both_keys);
#endif
    suite_add_tcase(suite, tests);
    return suite;
}
