/* States reached by a run that a test may want to see: states of nodes, faults, and faults during other faults. */
#include "sim/base/extensions.h"
#include "sim/measure/systems/states.h"

#include "sim/evaluate/evaluate.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"
#include "tests/runs/toy.h"

#include <stdio.h>

#include "tests/support/check_main.h"

static enum verdict verdict_of(const char *text, bool is_one_of_many) {
    struct scenario *scenario = scenario_of(text, 1);
    struct run_options options = {.checks = is_one_of_many ? CHECKS_DEFER_SOMETIMES : 0};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    enum verdict verdict = result_verdict(run->result);
    run_free(run);
    scenario_free(scenario);
    return verdict;
}

#define TOY(params, faults, state)                                                                                     \
    "{'title': 't', 'defaults': 'textbook', 'duration': '10s', 'systems': {'toy': {'model': 'toy', 'nodes': 3, "       \
    "'params': {" params "}}},"                                                                                        \
    " 'faults': [" faults "], 'expect': [{'sometimes': '" state "'}]}"
#define REACHES(params, faults, state) ck_assert_int_eq(verdict_of(TOY(params, faults, state), false), VERDICT_HOLDS)
#define MISSES(params, faults, state)                                                                                  \
    ck_assert_int_eq(verdict_of(TOY(params, faults, state), false), VERDICT_INCONCLUSIVE)

#define LEADER "'leaders': 1, 'lead_at': '1s'"
#define CRASH(node, at, length) "{'at': '" at "', 'for': '" length "', 'crash': 'toy/" node "'}"

/* ---- Nodes ---- */

START_TEST(a_state_that_nodes_get_into_is_reached_and_another_is_not) {
    REACHES(LEADER, "", "leader-elected");
    MISSES(LEADER, "", "leader-changed");
    MISSES(LEADER, "", "no-leader");
    MISSES("'leaders': 0", "", "leader-elected");
}
END_TEST

START_TEST(a_system_without_a_leader_is_one_that_had_one) {
    REACHES(LEADER, CRASH("1", "5s", "1s"), "no-leader");
    REACHES(LEADER, CRASH("1", "5s", "1s"), "no-leader while node-down");
    MISSES(LEADER, CRASH("2", "5s", "1s"), "no-leader");
    MISSES(LEADER, CRASH("1", "500ms", "100ms"), "no-leader");
}
END_TEST

START_TEST(a_run_of_many_leaves_it_to_the_others) {
    ck_assert_int_eq(verdict_of(TOY(LEADER, "", "no-leader"), true), VERDICT_HOLDS);
}
END_TEST

/* ---- Faults ---- */

START_TEST(a_fault_during_another_is_one_that_began_later) {
    REACHES(LEADER, CRASH("2", "2s", "2s") "," CRASH("3", "3s", "2s"), "crash while crash");
    REACHES(LEADER, CRASH("2", "2s", "2s") "," CRASH("3", "3s", "2s"), "crash while fault");
    MISSES(LEADER, CRASH("2", "2s", "1s") "," CRASH("3", "5s", "1s"), "crash while crash");
    MISSES(LEADER, CRASH("2", "2s", "1s"), "crash while fault");
    REACHES(LEADER, "{'at': '2s', 'for': '2s', 'pause': 'toy/3'}," CRASH("2", "3s", "2s"), "crash while pause");
    MISSES(LEADER, "{'at': '2s', 'for': '2s', 'pause': 'toy/3'}," CRASH("2", "3s", "2s"), "pause while crash");
}
END_TEST

START_TEST(a_fault_that_touches_nothing_is_not_reached) {
    REACHES("'impure': 'bytes'", "{'at': '2s', 'for': '2s', 'partition': {'isolate': 'toy/1'}}", "partition");
    MISSES("'impure': 'bytes'", "{'at': '2s', 'for': '2s', 'partition': {'isolate': 'toy/3'}}", "partition");
    MISSES("'impure': 'bytes'", "{'at': '2s', 'for': '2s', 'partition': {'isolate': 'toy/3'}}", "fault");
}
END_TEST

START_TEST(a_node_recovers_after_its_crash_and_not_during_it) {
    REACHES(LEADER, CRASH("2", "2s", "1s"), "recovery");
    MISSES(LEADER, CRASH("2", "2s", "1s"), "recovery while crash");
    MISSES(LEADER, CRASH("2", "2s", "1s"), "recovery while fault");
    REACHES(LEADER, CRASH("2", "2s", "1s") "," CRASH("3", "1s", "5s"), "recovery while crash");
}
END_TEST

/* ---- Logs and queues ---- */

#define STORE(crash)                                                                                                   \
    "{'title': 't', 'defaults': 'textbook', 'duration': '10s', 'systems': {'store': {'model': 'raft', 'nodes': 3, "    \
    "'params':"                                                                                                        \
    " {'snapshot_every': 50}}}, 'workload': {'kind': 'kv', 'arrivals': {'uniform': '200/s'}, 'mix': {'write': 1}},"    \
    " 'faults': [" crash "], 'expect': [{'sometimes': '%s'}]}"

static enum verdict verdict_of_store(const char *pattern, const char *state) {
    char text[1024];
    snprintf(text, sizeof text, pattern, state);
    return verdict_of(text, false);
}

START_TEST(a_node_that_was_down_for_long_installs_a_snapshot) {
    static const char *const away = STORE("{'at': '2s', 'for': '5s', 'crash': 'store/1'}"), *const at_home = STORE("");
    ck_assert_int_eq(verdict_of_store(away, "snapshot-installed"), VERDICT_HOLDS);
    ck_assert_int_eq(verdict_of_store(at_home, "snapshot-installed"), VERDICT_INCONCLUSIVE);
    ck_assert_int_eq(verdict_of_store(at_home, "snapshot-taken"), VERDICT_HOLDS);
}
END_TEST

#define DESK(limit)                                                                                                    \
    "{'title': 't', 'defaults': 'textbook', 'duration': '5s', 'systems': {'desk': {'model': 'station', 'service': "    \
    "{'request': '20ms'},"                                                                                             \
    " 'queue': {'limit': " limit "}}}, 'workload': {'kind': 'requests', 'clients': 50, 'arrivals': {'uniform':"        \
    " '100/s'}}, 'expect': [{'sometimes': 'queue-full'}]}"

START_TEST(a_queue_is_full_when_it_is_short) {
    ck_assert_int_eq(verdict_of(DESK("5"), false), VERDICT_HOLDS);
    ck_assert_int_eq(verdict_of(DESK("100000"), false), VERDICT_INCONCLUSIVE);
}
END_TEST

/* ---- Words ---- */

START_TEST(words_name_a_state_or_two) {
    struct state_pair pair;
    const char *at;
    ck_assert_int_eq(states_read("crash while partition", &pair, &at), STATES_GOOD);
    ck_assert_str_eq(states_name(pair.state), "crash");
    ck_assert_str_eq(states_name(pair.during), "partition");
    ck_assert_int_eq(states_read("crsh while partition", &pair, &at), STATES_BAD_STATE);
    ck_assert_int_eq(states_read("crash while vote", &pair, &at), STATES_BAD_DURING);
    ck_assert_str_eq(at, "vote");
    ck_assert_int_eq(states_read("", &pair, &at), STATES_BAD_STATE);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("states");
    TCase *tests = tcase_create("states");
    tcase_add_test(tests, a_state_that_nodes_get_into_is_reached_and_another_is_not);
    tcase_add_test(tests, a_system_without_a_leader_is_one_that_had_one);
    tcase_add_test(tests, a_run_of_many_leaves_it_to_the_others);
    tcase_add_test(tests, a_fault_during_another_is_one_that_began_later);
    tcase_add_test(tests, a_fault_that_touches_nothing_is_not_reached);
    tcase_add_test(tests, a_node_recovers_after_its_crash_and_not_during_it);
    tcase_add_test(tests, a_node_that_was_down_for_long_installs_a_snapshot);
    if (has_extensions) {
        tcase_add_test(tests, a_queue_is_full_when_it_is_short);
    }
    tcase_add_test(tests, words_name_a_state_or_two);
    suite_add_tcase(suite, tests);
    return suite;
}
