/* Verdicts on whole systems: some must be reported, some must not, and some cannot be decided. */
#include "sim/base/extensions.h"
#include "sim/evaluate/evaluate.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"
#include "tests/runs/toy.h"

#include <string.h>

#include "tests/support/check_main.h"

static struct scenario *scenario;
static struct run *run;

static void execute(const char *text) {
    struct run_options options = {0};
    scenario = scenario_of(text, 1);
    run = evaluate(scenario, &options, &evaluation_of_rows);
}

static void tear_down(void) {
    run_free(run);
    scenario_free(scenario);
}

static const struct run_check *row_of(const char *name) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (strcmp(run->result->checks[i].name, name) == 0) {
            return &run->result->checks[i];
        }
    }
    ck_abort_msg("%s was not judged", name);
}

static const struct check_result *result_of(const char *name) {
    return &row_of(name)->result;
}

static void expect(const char *name, enum verdict verdict, const char *words) {
    const struct check_result *result = result_of(name);
    ck_assert_msg(result->verdict == verdict, "%s: %s", verdict_name(result->verdict), result->detail);
    ck_assert_msg(strstr(result->detail, words) != NULL, "%s", result->detail);
    ck_assert(verdict != VERDICT_HOLDS || result->looked_at > 0);
}

/* ---- Data that several workloads share ---- */

#define FEW_KEYS "'arrivals': {'poisson': '100/s'}, 'keys': {'uniform': {'count': 10}}"

START_TEST(workloads_on_the_same_data_are_one_history) {
    execute("{'title': 't', 'defaults': 'textbook', 'duration': '10s', 'systems': {'store': {'model': 'raft', 'nodes': "
            "3}}, 'workloads': {"
            "'a': {'kind': 'kv', 'clients': 5, " FEW_KEYS "}, 'b': {'kind': 'kv', 'clients': 5, " FEW_KEYS "}},"
            " 'expect': [{'check': 'linearizable'}, {'check': 'causal'}, {'check': 'read-your-writes'}]}");
    expect("linearizable", VERDICT_HOLDS, "");
    expect("causal", VERDICT_HOLDS, "");
    expect("read-your-writes", VERDICT_HOLDS, "");
    ck_assert_uint_gt(result_of("linearizable")->looked_at, load_history(run->load)->count / 10 * 9); /* both */
}
END_TEST

#define FRONT(uses, params) "'front': {'model': 'balancer', 'uses': {" uses "}, 'params': {" params "}}"
#define BEHIND(front, other)                                                                                           \
    "{'title': 't', 'defaults': 'textbook', 'duration': '10s', 'systems': {" front                                     \
    ", 'one': {'model': 'raft', 'nodes': 3},"                                                                          \
    " 'two': {'model': 'raft', 'nodes': 3}}, 'workloads': {'a': {'kind': 'kv', 'target': 'front', " FEW_KEYS "},"      \
    " 'b': {'kind': 'kv', 'target': '" other "', " FEW_KEYS "}}, 'expect': [{'check': 'linearizable'}]}"

START_TEST(what_comes_through_a_balancer_is_the_same_history) {
    execute(BEHIND(FRONT("'servers': 'one'", ""), "one"));
    expect("linearizable", VERDICT_HOLDS, "");
    ck_assert_uint_gt(result_of("linearizable")->looked_at, load_history(run->load)->count / 10 * 9); /* both */
    tear_down();
    execute(BEHIND(FRONT("'servers': 'one'", ""), "two"));
    expect("linearizable", VERDICT_HOLDS, "");
    ck_assert_str_eq(run->result->checks[0].label, "linearizable of a");
    ck_assert_str_eq(run->result->checks[1].label, "linearizable of b");
}
END_TEST

START_TEST(data_that_may_be_in_another_system_is_not_judged) {
    execute(BEHIND(FRONT("'servers': 'one', 'high_keys': 'two'", "'high_keys': 5"), "two"));
    expect("linearizable", VERDICT_INCONCLUSIVE, "");
    ck_assert_int_eq(row_of("linearizable")->reason.code, REASON_UNCLEAR_SHARING);
    ck_assert_int_eq(result_verdict(run->result), VERDICT_INCONCLUSIVE);
}
END_TEST

/* ---- The end ---- */

#define ASYNCHRONOUS                                                                                                   \
    "'store': {'model': 'leader', 'nodes': 3, 'disk': {'sync': '1ms'}, 'params': {'replication': 'async'}}"
#define CUT "'faults': [{'at': '5s', 'for': '5s', 'partition': {'groups': [['store/leader'], ['store/followers']]}}]"

START_TEST(writes_lost_behind_a_balancer_are_lost) {
    execute("{'title': 't', 'defaults': 'textbook', 'duration': '20s', 'systems': {'front': {'model': 'balancer', "
            "'uses': {'servers': "
            "'store'}}, " ASYNCHRONOUS
            "}, 'workload': {'kind': 'kv', 'target': 'front', 'until': '15s', 'arrivals': {'poisson': '300/s'},"
            " 'mix': {'write': 1}, 'keys': {'uniform': {'count': 20000}}}, " CUT
            ", 'expect': [{'check': 'no-lost-writes'}]}");
    expect("no-lost-writes", VERDICT_VIOLATED, "The first is the write ");
}
END_TEST

#define REPLACED(duration)                                                                                             \
    "{'title': 't', 'defaults': 'textbook', 'duration': '" duration                                                    \
    "', 'systems': {'db': {'model': 'leader', 'nodes': 3, 'params': {"                                                 \
    "'replication': 'async', 'failover': 'quorum', 'fencing': false}}}, 'workload': {'kind': 'kv', 'target': 'db',"    \
    " 'clients': 10, 'arrivals': {'poisson': '100/s'}, 'mix': {'write': 1}, 'keys': {'uniform': {'count': 100}}},"     \
    " 'faults': [{'name': 'cut', 'at': '10s', 'for': '10s', 'partition': {'groups': [['db/1', 'clients'],"             \
    " ['db/2', 'db/3']]}}], 'expect': [{'check': 'no-lost-writes'}]}"

/* db/1 acknowledged 975 writes while it was isolated, and discarded them afterwards. */
START_TEST(what_was_discarded_is_lost_however_often_the_keys_are_written_again) {
    static const char *const texts[] = {REPLACED("20500ms"), REPLACED("40s")};
    execute(texts[_i]);
    expect("no-lost-writes", VERDICT_VIOLATED, "975 acknowledged writes are lost");
}
END_TEST

static bool peek_nothing(const void *state, uint64_t key, int64_t *value) {
    (void)state, (void)key;
    *value = 0;
    return true;
}

START_TEST(without_a_leader_at_the_end_nobody_can_tell_what_is_lost) {
    struct model leaderless = toy_model;
    leaderless.has_leader = true;
    leaderless.peek = peek_nothing;
    scenario = scenario_of("{'title': 't', 'defaults': 'textbook', 'duration': '5s', 'systems': {'toy': {'model': "
                           "'toy', 'nodes': 3, 'params': "
                           "{'leaders': 1}}}, 'workload': {'kind': 'kv', 'mix': {'write': 1}, 'route': 'random'},"
                           " 'faults': [{'at': '4s', 'crash': 'toy/1'}], 'expect': [{'check': 'no-lost-writes'}]}",
                           1);
    ((struct system_config *)scenario->systems)[0].model = &leaderless;
    run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    expect("no-lost-writes", VERDICT_INCONCLUSIVE, "no leader or live replica");
}
END_TEST

START_TEST(an_acknowledged_increment_that_is_gone_was_not_counted_once) {
    execute("{'title': 't', 'defaults': 'textbook', 'duration': '20s', 'systems': {" ASYNCHRONOUS
            "}, 'workload': {'kind': 'kv', 'clients': 20,"
            " 'until': '15s', 'arrivals': {'poisson': '1000/s'}, 'mix': {'increment': 1}, 'keys': {'uniform': "
            "{'count': 5}},"
            " 'route': 'sticky'}, " CUT ", 'expect': [{'check': 'exactly-once'}]}");
    expect("exactly-once", VERDICT_VIOLATED, "an increment is lost");
}
END_TEST

#define NEW_DISK(until)                                                                                                \
    "{'title': 't', 'defaults': 'textbook', 'duration': '20s', 'systems': {'etcd': {'model': 'raft', 'nodes': 3}}, "   \
    "'workload': {'kind': 'kv',"                                                                                       \
    " 'arrivals': {'poisson': '300/s'}, 'until': '" until "'}, 'faults': [{'at': '8s', 'lose-disk': 'etcd/3'}],"       \
    " 'expect': [{'check': 'convergence'}]}"

START_TEST(an_empty_replica_has_not_converged) {
    execute(NEW_DISK("12s"));
    expect("convergence", VERDICT_VIOLATED, "etcd/3 has nothing");
    tear_down();
    /* The same case while clients continue: the node lacks writes that were acknowledged long ago. */
    execute(NEW_DISK("20s"));
    expect("convergence", VERDICT_VIOLATED, "etcd/3 has nothing");
}
END_TEST

START_TEST(copies_in_flight_are_no_violation) {
    execute("{'title': 't', 'defaults': 'textbook', 'duration': '5s', 'systems': {'store': {'model': 'multileader', "
            "'nodes': 3}}, 'workload': {"
            "'kind': 'kv', 'arrivals': {'poisson': '200/s'}}, 'expect': [{'check': 'convergence'}],"
            " 'faults': [{'at': '4.5s', 'for': '300ms', 'partition': {'isolate': 'store/1'}}]}");
    const struct window *all = measures_find_window(run->measures, "all");
    struct remains at_once = {0};
    ck_assert(measures_divergent(run->measures, 0, &at_once));
    ck_assert_uint_gt(at_once.wrong, 0);
    double divergent = 1;
    ck_assert(measures_value(run->measures, "divergent.keys", all, &divergent));
    ck_assert_double_eq(divergent, 0);
    expect("convergence", VERDICT_HOLDS, "");
}
END_TEST

#define WRITE_BACK(copies, faults)                                                                                     \
    "{'title': 't', 'defaults': 'textbook', 'duration': '10s', 'systems': {'memory': {'model': 'cache', 'nodes': 2, "  \
    "'uses': {'store': 'db'},"                                                                                         \
    " 'params': {'writes': 'back', 'copies': " copies "}}, 'db': {'model': 'raft', 'nodes': 3}}, 'workload': {'kind':" \
    " 'kv', 'target': 'memory', 'clients': 10, 'arrivals': {'poisson': '300/s'}}, 'faults': [" faults "],"             \
    " 'expect': [{'check': 'no-lost-writes'}]}"

START_TEST(what_a_cache_has_not_written_back_yet_is_not_lost) {
    execute(WRITE_BACK("0", ""));
    expect("no-lost-writes", VERDICT_HOLDS, "");
    tear_down();
    execute(WRITE_BACK("0", "{'at': '5s', 'for': '100ms', 'crash': 'memory/1'}"));
    expect("no-lost-writes", VERDICT_VIOLATED, "acknowledged write");
}
END_TEST

START_TEST(a_store_without_requests_after_the_fault_is_not_stuck) {
    execute("{'title': 't', 'defaults': 'textbook', 'duration': '12s', 'systems': {'store': {'model': 'quorum', "
            "'nodes': 3}}, 'workload': {"
            "'kind': 'kv', 'clients': 6, 'until': '5s', 'arrivals': {'poisson': '200/s'}, 'route': 'random'},"
            " 'faults': [{'at': '4900ms', 'for': '200ms', 'crash': 'all'}], 'expect': [{'check': 'progress'}]}");
    expect("progress", VERDICT_INCONCLUSIVE, "clients sent no requests after the last fault");
}
END_TEST

START_TEST(writes_alone_prove_no_consistency) {
    execute("{'title': 't', 'defaults': 'textbook', 'duration': '5s', 'systems': {'store': {'model': 'raft', 'nodes': "
            "3}}, 'workload': {'kind':"
            " 'kv', 'mix': {'write': 1}}, 'expect': [{'check': 'linearizable'}, {'check': 'no-lost-writes'}]}");
    expect("linearizable", VERDICT_INCONCLUSIVE, "");
    ck_assert_int_eq(row_of("linearizable")->reason.code, REASON_NO_CHANCE);
    expect("no-lost-writes", VERDICT_HOLDS, "");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("evidence");
    TCase *tests = tcase_create("evidence");
    tcase_add_checked_fixture(tests, NULL, tear_down);
    tcase_add_test(tests, workloads_on_the_same_data_are_one_history);
    if (has_extensions) {
        tcase_add_test(tests, what_comes_through_a_balancer_is_the_same_history);
        tcase_add_test(tests, data_that_may_be_in_another_system_is_not_judged);
        tcase_add_test(tests, writes_lost_behind_a_balancer_are_lost);
    }
    tcase_add_loop_test(tests, what_was_discarded_is_lost_however_often_the_keys_are_written_again, 0, 2);
    tcase_add_test(tests, without_a_leader_at_the_end_nobody_can_tell_what_is_lost);
    tcase_add_test(tests, an_acknowledged_increment_that_is_gone_was_not_counted_once);
    tcase_add_test(tests, an_empty_replica_has_not_converged);
    if (has_extensions) {
        tcase_add_test(tests, copies_in_flight_are_no_violation);
        tcase_add_test(tests, what_a_cache_has_not_written_back_yet_is_not_lost);
    }
    tcase_add_test(tests, a_store_without_requests_after_the_fault_is_not_stuck);
    tcase_add_test(tests, writes_alone_prove_no_consistency);
    suite_add_tcase(suite, tests);
    return suite;
}
