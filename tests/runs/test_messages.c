/* Workloads of messages: what consumers do and when, and that each guarantee is judged by the outcomes of the
 * messages. */
#include "sim/evaluate/evaluate.h"
#include "sim/measure/messages/messages.h"
#include "sim/report/story/story.h"
#include "sim/run/run.h"
#include "tests/runs/toy.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

static struct run *run_with(const char *breaks, const char *more, struct scenario **scenario) {
    char text[1000];
    snprintf(text, sizeof text,
             "{'title': 't', 'defaults': 'textbook', 'duration': '10s', 'network': {'latency': '1ms'},"
             " 'systems': {'queue': {'model': 'toy-queue', 'params': {'breaks': '%s'}}},"
             " 'workload': {'kind': 'queue', 'clients': 2, 'arrivals': {'uniform': '20/s'}, 'until': '8s',"
             " 'keys': {'uniform': {'count': 1}}, 'work': '10ms'%s},"
             " 'expect': [{'check': 'at-least-once'}, {'check': 'at-most-once'}, {'check': 'message-order'},"
             " {'check': 'offsets'}, {'check': 'appended-once'}]}",
             breaks, more);
    *scenario = scenario_of(text, 1);
    return evaluate(*scenario, &(struct run_options){0}, &evaluation_of_rows);
}

static enum verdict verdict_of(const struct run *run, const char *check) {
    for (uint32_t i = 0; i < run->result->check_count; i++) {
        if (strcmp(run->result->checks[i].name, check) == 0) {
            return run->result->checks[i].result.verdict;
        }
    }
    ck_abort_msg("%s was not judged", check);
}

static double value_of(const struct run *run, const char *metric) {
    double value = -1;
    ck_assert_msg(measures_value(run->measures, metric, measures_find_window(run->measures, "all"), &value), "%s",
                  metric);
    return value;
}

static void finish(struct run *run, struct scenario *scenario) {
    run_free(run);
    scenario_free(scenario);
}

static void expect_broken(const char *breaks, const char *broken) {
    static const char *const checks[] = {"at-least-once", "at-most-once", "message-order", "offsets"};
    struct scenario *scenario;
    struct run *run = run_with(breaks, "", &scenario);
    for (int i = 0; i < 4; i++) {
        enum verdict right = strcmp(checks[i], broken) == 0 ? VERDICT_VIOLATED : VERDICT_HOLDS;
        if (right == VERDICT_HOLDS && strcmp(checks[i], "offsets") == 0) {
            right = VERDICT_INCONCLUSIVE; /* the only consumer reads each offset once */
        }
        ck_assert_msg(verdict_of(run, checks[i]) == right, "%s of a queue that %s", checks[i], breaks);
    }
    finish(run, scenario);
}

START_TEST(a_right_queue_is_not_accused) {
    expect_broken("nothing", "none");
}
END_TEST

START_TEST(each_broken_promise_is_found_and_no_other_accused) {
    expect_broken("loses", "at-least-once");
    expect_broken("doubles", "at-most-once");
    expect_broken("invents", "at-most-once");
    expect_broken("swaps", "message-order");
    expect_broken("place", "offsets");
}
END_TEST

/* 16 of 1,600 messages in 80 s are never delivered. The first 4 of these were sent more than a minute before the
 * end. */
START_TEST(messages_that_wait_for_ever_are_found) {
    static const char *const breaks[] = {"nothing", "hides"};
    char text[600];
    snprintf(text, sizeof text,
             "{'title': 't', 'defaults': 'textbook', 'duration': '80s', 'network': {'latency': '1ms'}, 'systems': "
             "{'queue': {'model': "
             "'toy-queue', 'params': {'breaks': '%s'}}}, 'workload': {'kind': 'queue', 'clients': 2, 'work': '1ms',"
             " 'arrivals': {'uniform': '20/s'}}, 'expect': [{'check': 'no-stuck-messages'}]}",
             breaks[_i]);
    struct scenario *scenario = scenario_of(text, 1);
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    ck_assert_int_eq(run->result->checks[0].result.verdict, _i == 0 ? VERDICT_HOLDS : VERDICT_VIOLATED);
    ck_assert_uint_gt(run->result->checks[0].result.looked_at, 380);
    ck_assert(_i == 0 || strstr(run->result->checks[0].result.detail, "; 4 such messages in total") != NULL);
    finish(run, scenario);
}
END_TEST

START_TEST(a_message_that_lies_in_a_log_twice_is_found) {
    struct scenario *scenario;
    struct run *run = run_with("doubles", "", &scenario);
    ck_assert_int_eq(verdict_of(run, "appended-once"), VERDICT_VIOLATED);
    finish(run, scenario);
    run = run_with("nothing", "", &scenario);
    ck_assert_int_eq(verdict_of(run, "appended-once"), VERDICT_HOLDS);
    finish(run, scenario);
}
END_TEST

/* Clients send three messages at a time. Consumers publish a derived message for each, and others receive those. */
static enum verdict judge_transactions(const char *breaks, const char *check) {
    char text[1000];
    snprintf(text, sizeof text,
             "{'title': 't', 'defaults': 'textbook', 'duration': '10s', 'network': {'latency': '1ms'},"
             " 'systems': {'queue': {'model': 'toy-queue', 'params': {'breaks': '%s'}}},"
             " 'workloads': {'orders': {'kind': 'queue', 'arrivals': {'uniform': '10/s'}, 'until': '8s', 'parts': 3,"
             " 'outcome_topic': 2, 'acknowledge': 'with_outcome'},"
             " 'bills': {'kind': 'queue', 'topic': 2, 'clients': 0}},"
             " 'expect': [{'check': 'all-or-none'}, {'check': 'exactly-once'}, {'check': 'at-least-once'}]}",
             breaks);
    struct scenario *scenario = scenario_of(text, 1);
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    enum verdict verdict = verdict_of(run, check);
    finish(run, scenario);
    return verdict;
}

START_TEST(a_right_transaction_is_not_accused) {
    ck_assert_int_eq(judge_transactions("nothing", "all-or-none"), VERDICT_HOLDS);
    ck_assert_int_eq(judge_transactions("nothing", "exactly-once"), VERDICT_HOLDS);
    ck_assert_int_eq(judge_transactions("nothing", "at-least-once"), VERDICT_HOLDS);
}
END_TEST

START_TEST(a_transaction_that_is_torn_or_failed_in_vain_is_found) {
    ck_assert_int_eq(judge_transactions("tears", "all-or-none"), VERDICT_VIOLATED);
    ck_assert_int_eq(judge_transactions("keeps", "all-or-none"), VERDICT_VIOLATED);
}
END_TEST

START_TEST(a_message_with_two_outcomes_is_found) {
    ck_assert_int_eq(judge_transactions("forgets", "exactly-once"), VERDICT_VIOLATED);
    ck_assert_int_eq(judge_transactions("forgets", "all-or-none"), VERDICT_HOLDS);
}
END_TEST

/* Invalid workloads, and why. The third line of each case belongs to the workload. */
static const struct {
    const char *model, *workload, *wrong;
} senseless[] = {
    {"log", "'acknowledge': 'with_outcome'", "needs a topic for the results"},
    {"log", "'outcome_topic': 1", "the results would be consumed again, forever"},
    {"log", "'outcome_topic': 2", "'store' has only 1 topic; expected one of them, or more 'topics' in its 'params'"},
    {"log", "'topic': 2", "'store' has only 1 topic"},
    {"queue", "'outcome_topic': 2, 'consumers': 0", "this workload receives no messages"},
    {"queue", "'outcome_topic': 2, 'acknowledge': 'with_outcome'", "has no operation 'transaction'"},
    {"queue", "'parts': 2", "has no operation 'transaction'"},
    {"toy-queue", "'outcome_topic': 2, 'acknowledge': 'with_outcome', 'batch': 33",
     "a transaction has room for 32 messages and their results"},
};

START_TEST(what_makes_no_sense_is_refused_by_its_reason) {
    char text[600];
    struct text errors = {0};
    struct scenario_options options = {.models = toy_and_registry()};
    snprintf(
        text, sizeof text,
        "{'title': 't', 'defaults': 'textbook', 'duration': '10s', 'systems': {'store': {'model': '%s', 'nodes': 3}},\n"
        "'workload': {'kind': 'log',\n%s}}",
        senseless[_i].model, senseless[_i].workload);
    for (char *at = text; *at != '\0'; at++) {
        *at = *at == '\'' ? '"' : *at;
    }
    ck_assert_ptr_null(scenario_parse(text, strlen(text), "bad.json", &options, &errors));
    for (char *at = errors.bytes; *at != '\0'; at++) {
        *at = *at == '"' ? '\'' : *at;
    }
    ck_assert_msg(strstr(errors.bytes, senseless[_i].wrong) != NULL, "%s", errors.bytes);
    ck_assert_msg(strstr(errors.bytes, "bad.json:3:") != NULL, "%s", errors.bytes);
    text_free(&errors);
}
END_TEST

/* A few crashes get one line each; many crashes share a single line. */
START_TEST(a_story_tells_of_consumers_that_crash) {
    static const char *const lives[] = {"4s", "100ms"}, *const told[] = {
                                                            "consumer/1 crashes and is down for 1 s",
                                                            "consumer/1 crashes: the first of 10 consumer crashes"};
    for (int i = 0; i < 2; i++) {
        char more[80];
        struct scenario *scenario;
        struct story story;
        snprintf(more, sizeof more, ", 'time_to_crash': '%s'", lives[i]);
        struct run *run = run_with("nothing", more, &scenario);
        story_tell(run, &story);
        uint32_t lines = 0;
        for (uint32_t line = 0; line < story.count; line++) {
            lines += strstr(story.lines[line].text, told[i]) != NULL;
        }
        ck_assert_msg(lines == (i == 0 ? 2 : 1), "%s", story.count > 0 ? story.lines[0].text : "nothing");
        finish(run, scenario);
    }
}
END_TEST

/* The latency consists of the send, the delivery to a consumer that polls every millisecond, two hops, and the work. */
START_TEST(a_message_is_handled_once_after_its_way_and_the_work) {
    struct scenario *scenario;
    struct run *run = run_with("nothing", "", &scenario);
    ck_assert_double_eq(value_of(run, "messages.sent"), 160);
    ck_assert_double_eq(value_of(run, "messages.lost"), 0);
    ck_assert_double_eq(value_of(run, "messages.waiting"), 0);
    ck_assert_double_ge(value_of(run, "messages.delivery.p50"), 0.012);
    ck_assert_double_le(value_of(run, "messages.delivery.max"), 0.016);
    ck_assert_double_eq(value_of(run, "handle.latency.max"), 0.01);
    finish(run, scenario);
}
END_TEST

/* Messages pile up while consumers are down. They crash in the middle of a batch, when some of it has been handled. */
START_TEST(a_crash_before_the_acknowledgement_repeats_work_and_one_after_it_loses_work) {
    struct scenario *scenario;
    const char *lives =
        ", 'batch': 20, 'time_to_crash': {'uniform': ['50ms', '150ms']}, 'downtime': '500ms', 'acknowledge': "
        "'%s'";
    char more[200];
    snprintf(more, sizeof more, lives, "after_work");
    struct run *run = run_with("nothing", more, &scenario);
    ck_assert_double_eq(value_of(run, "messages.lost"), 0);
    ck_assert_double_gt(value_of(run, "messages.doubled"), 0);
    finish(run, scenario);
    snprintf(more, sizeof more, lives, "before_work");
    run = run_with("nothing", more, &scenario);
    ck_assert_double_gt(value_of(run, "messages.lost"), 0);
    ck_assert_double_eq(value_of(run, "messages.doubled"), 0);
    finish(run, scenario);
}
END_TEST

START_TEST(a_queue_without_consumers_keeps_its_messages) {
    struct scenario *scenario;
    struct run *run = run_with("nothing", ", 'consumers': 0", &scenario);
    ck_assert_uint_eq(measures_messages(run->measures)->group_count, 0);
    ck_assert_int_eq(verdict_of(run, "at-least-once"), VERDICT_INCONCLUSIVE);
    finish(run, scenario);
}
END_TEST

START_TEST(consumers_that_die_at_once_do_not_stop_time) {
    struct scenario *scenario;
    struct run *run = run_with("nothing", ", 'time_to_crash': {'uniform': ['0s', '0s']}, 'downtime': '0s'", &scenario);
    ck_assert_int_eq(run->ended, 10 * SIM_SECOND);
    finish(run, scenario);
}
END_TEST

static Suite *make_suite(void) {
    TCase *all = tcase_create("messages");
    tcase_add_test(all, a_right_queue_is_not_accused);
    tcase_add_test(all, each_broken_promise_is_found_and_no_other_accused);
    tcase_add_loop_test(all, messages_that_wait_for_ever_are_found, 0, 2);
    tcase_add_test(all, a_message_that_lies_in_a_log_twice_is_found);
    tcase_add_test(all, a_right_transaction_is_not_accused);
    tcase_add_test(all, a_transaction_that_is_torn_or_failed_in_vain_is_found);
    tcase_add_test(all, a_message_with_two_outcomes_is_found);
    tcase_add_loop_test(all, what_makes_no_sense_is_refused_by_its_reason, 0, sizeof senseless / sizeof senseless[0]);
    tcase_add_test(all, a_story_tells_of_consumers_that_crash);
    tcase_add_test(all, a_message_is_handled_once_after_its_way_and_the_work);
    tcase_add_test(all, a_crash_before_the_acknowledgement_repeats_work_and_one_after_it_loses_work);
    tcase_add_test(all, a_queue_without_consumers_keeps_its_messages);
    tcase_add_test(all, consumers_that_die_at_once_do_not_stop_time);
    Suite *suite = suite_create("messages");
    suite_add_tcase(suite, all);
    return suite;
}
