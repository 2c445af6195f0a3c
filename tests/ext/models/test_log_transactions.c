/* Transactions of the log. Every message takes 10 ms, every sync 3 ms. */
#include "tests/ext/models/log_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = LOG_LAB_HOP, sync_time = LOG_LAB_SYNC;

enum { TOPICS = 2 };

static struct lg_params two_topics(void) {
    struct lg_params params = log_lab_params();
    params.topics = TOPICS;
    return params;
}

static uint64_t transact(struct test_cluster *test, uint32_t client, const struct operation_part *parts,
                         uint32_t count) {
    struct request request = {
        .kind = OP_TRANSACTION, .session = client + 1, .sequence = test->calls + 1, .deadline = 5 * SIM_SECOND};
    request.value = cluster_parts_add(test->cluster, parts, count);
    return cluster_ask(test, client, LOG_LAB_BROKERS + client, request);
}

static struct operation_part sent(uint64_t topic, int64_t message) {
    return (struct operation_part){.kind = OP_SEND, .key = topic, .value = message};
}

/* The coordinator logs the beginning, the partition gets the messages, and the coordinator logs the commit. Each
 * entry is committed by a round trip to the followers. */
START_TEST(a_transaction_takes_three_rounds) {
    struct lg_params params = two_topics();
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    const struct operation_part parts[] = {sent(1, 1), sent(1, 2), sent(1, 3)};
    sim_time from = cluster_now(test);
    uint64_t call = transact(test, 0, parts, 3);
    log_lab_pass(test, SIM_SECOND);
    const struct test_reply *reply = cluster_reply_to(test, call);
    ck_assert_ptr_nonnull(reply);
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    ck_assert_int_eq(reply->at - from, 3 * (4 * hop + sync_time));
    uint32_t count;
    ck_assert_int_eq(log_lab_drain(test, 0, 1, &count), 6);
    ck_assert_uint_eq(count, 3);
    log_lab_end(test);
}
END_TEST

/* The crashed broker leads the partition, is the coordinator, or neither. The client waits for it only once. */
START_TEST(a_dead_broker_costs_a_transaction_one_timeout) {
    struct lg_params params = two_topics();
    params.request_timeout = SIM_SECOND;
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    const struct operation_part part = sent(1, 1);
    cluster_crash(test->cluster, (node_id)_i);
    sim_time from = cluster_now(test);
    uint64_t call = transact(test, 0, &part, 1);
    log_lab_pass(test, 5 * SIM_SECOND);
    const struct test_reply *reply = cluster_reply_to(test, call);
    ck_assert_ptr_nonnull(reply);
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    ck_assert_int_lt(reply->at - from, 2 * params.request_timeout);
    log_lab_end(test);
}
END_TEST

/* Client 0 receives messages of topic 1 and sends one of topic 2 for each, in one transaction. With `dies`, it
 * crashes before the end. */
static void work_on(struct test_cluster *test, bool dies) {
    struct operation_part parts[PARTS_MOST], work[PARTS_MOST];
    uint32_t count = log_lab_receive(test, 0, 1, 5, parts);
    for (uint32_t i = 0; i < count; i++) {
        work[2 * i] = sent(2, parts[i].value + 100);
        work[2 * i + 1] = parts[i];
        work[2 * i + 1].kind = OP_ACKNOWLEDGE;
    }
    transact(test, 0, work, 2 * count);
    log_lab_pass(test, dies ? 80 * MS : 300 * MS);
}

/* Another client reads topic 2. */
static uint32_t count_results(struct test_cluster *test, int64_t *sum) {
    struct operation_part parts[PARTS_MOST];
    struct request request = log_lab_operation(test, 1, OP_RECEIVE);
    request.key = 2;
    request.value = PARTS_MOST;
    request.expected = 7;
    request.deadline = SIM_SECOND;
    const struct test_reply *reply =
        cluster_call(test, 1, LOG_LAB_BROKERS + 1, request, cluster_now(test) + 2 * SIM_SECOND);
    uint32_t count = 0;
    const struct operation_part *found = cluster_parts(test->cluster, reply->reply.value, &count);
    *sum = 0;
    for (uint32_t i = 0; i < count; i++) {
        parts[i] = found[i];
        *sum += parts[i].value;
    }
    if (count > 0) {
        ck_assert_int_eq(log_lab_acknowledge(test, 1, parts, count), REPLY_OK);
    }
    return count;
}

START_TEST(work_is_done_once_though_its_application_dies) {
    struct lg_params params = two_topics();
    struct test_cluster *test = log_lab_begin(&params, 3, NULL);
    for (int64_t message = 1; message <= 10; message++) {
        log_lab_send(test, 2, message, 0);
    }
    log_lab_pass(test, 100 * MS);
    work_on(test, false);
    work_on(test, true);
    cluster_crash(test->cluster, LOG_LAB_BROKERS); /* the messages are written, but the transaction is undecided */
    int64_t sum;
    ck_assert_uint_eq(count_results(test, &sum), 5);
    ck_assert_int_eq(sum, 515);
    cluster_restart(test->cluster, LOG_LAB_BROKERS);
    log_lab_pass(test, 4 * SIM_SECOND);
    work_on(test, false);
    ck_assert_uint_eq(count_results(test, &sum), 5);
    ck_assert_int_eq(sum, 540);
    log_lab_end(test);
}
END_TEST

/* The messages stay hidden until the coordinator aborts the transaction, after transaction_timeout. */
START_TEST(an_open_transaction_hides_what_follows_it) {
    struct lg_params params = two_topics();
    struct test_cluster *test = log_lab_begin(&params, 2, NULL);
    const struct operation_part part = sent(1, 1);
    transact(test, 0, &part, 1);
    log_lab_pass(test, 80 * MS);
    cluster_crash(test->cluster, LOG_LAB_BROKERS);
    log_lab_send_time(test, 1, 2);
    struct operation_part parts[PARTS_MOST];
    ck_assert_uint_eq(log_lab_receive(test, 1, 1, 1, parts), 0);
    log_lab_pass(test, SIM_SECOND);
    ck_assert_uint_eq(log_lab_receive(test, 1, 1, 1, parts), 1);
    ck_assert_int_eq(parts[0].value, 2);
    log_lab_end(test);
}
END_TEST

/* The client retries through another application before the beginning is committed, so the coordinator aborts the first
 * attempt. The followers fetch that decision one round after the beginning. A marker that did not wait for it would
 * abort messages that the next coordinator, which may lack the decision, could still commit. */
START_TEST(markers_wait_until_the_decision_is_committed) {
    struct lg_params params = two_topics();
    struct test_cluster *test = log_lab_begin(&params, 2, NULL);
    const struct operation_part part = sent(1, 7);
    struct request request = {.kind = OP_TRANSACTION, .session = 1, .sequence = 1, .deadline = 5 * SIM_SECOND};
    request.value = cluster_parts_add(test->cluster, &part, 1);
    cluster_ask(test, 0, LOG_LAB_BROKERS, request);
    log_lab_pass(test, MS);
    uint64_t retry = cluster_ask(test, 1, LOG_LAB_BROKERS + 1, request);
    log_lab_pass(test, SIM_SECOND);
    ck_assert_ptr_nonnull(cluster_reply_to(test, retry));
    ck_assert_int_eq(cluster_reply_to(test, retry)->reply.status, REPLY_OK);
    uint32_t count;
    ck_assert_int_eq(log_lab_drain(test, 0, 1, &count), 7);
    ck_assert_uint_eq(count, 1);
    log_lab_end(test);
}
END_TEST

static struct fault_config dropping(const char *message, sim_time length) {
    return (struct fault_config){
        .name = "drop", .kind = FAULT_DROP_MESSAGES, .length = length, .message = message, .probability = 1};
}

/* Client 0 has 100 ms. Its application notices that after request_timeout at the latest. */
static enum reply_status transact_in_vain(struct test_cluster *test, const struct operation_part *parts,
                                          uint32_t count) {
    struct request request = log_lab_operation(test, 0, OP_TRANSACTION);
    request.value = cluster_parts_add(test->cluster, parts, count);
    request.deadline = 100 * MS;
    const struct test_reply *reply = cluster_call(test, 0, LOG_LAB_BROKERS, request, cluster_now(test) + 201 * MS);
    ck_assert_ptr_nonnull(reply);
    return reply->reply.status;
}

/* KIP-98: a producer that gives up aborts. Readers need not wait for transaction_timeout, which ends after 2.5 s. */
START_TEST(a_transaction_that_runs_out_of_time_is_aborted) {
    struct lg_params params = two_topics();
    const struct fault_config drop = dropping("log.produce-reply", 800 * MS);
    struct test_cluster *test = log_lab_begin(&params, 2, &drop);
    const struct operation_part part = sent(1, 1);
    ck_assert_int_eq(transact_in_vain(test, &part, 1), REPLY_FAIL);
    cluster_run_until(test, 800 * MS);
    log_lab_send_time(test, 1, 2);
    struct operation_part parts[PARTS_MOST];
    ck_assert_uint_eq(log_lab_receive(test, 1, 1, 1, parts), 1);
    ck_assert_int_eq(parts[0].value, 2);
    log_lab_end(test);
}
END_TEST

/* A transaction acknowledges the first of two messages. The request to commit is lost, or its reply. Only the group's
 * offset tells which message comes next. */
START_TEST(after_an_unknown_outcome_a_consumer_goes_on_from_the_committed_offset) {
    bool is_committed = _i == 1;
    struct lg_params params = two_topics();
    const struct fault_config drop = dropping(is_committed ? "log.end-reply" : "log.end", 60 * SIM_SECOND);
    struct test_cluster *test = log_lab_begin(&params, 2, &drop);
    log_lab_send_time(test, 1, 1);
    log_lab_send_time(test, 1, 2);
    struct operation_part parts[PARTS_MOST];
    ck_assert_uint_eq(log_lab_receive(test, 0, 1, 1, parts), 1);
    parts[0].kind = OP_ACKNOWLEDGE;
    parts[1] = sent(2, 101);
    ck_assert_int_eq(transact_in_vain(test, parts, 2), REPLY_UNKNOWN);
    log_lab_pass(test, params.transaction_timeout + SIM_SECOND);
    ck_assert_uint_eq(log_lab_receive(test, 0, 1, 1, parts), 1);
    ck_assert_int_eq(parts[0].value, is_committed ? 2 : 1);
    log_lab_end(test);
}
END_TEST

/* The client has not got the reply, and asks again with the same number. */
START_TEST(a_repeated_poll_gets_the_same_messages) {
    struct lg_params params = two_topics();
    struct test_cluster *test = log_lab_begin(&params, 2, NULL);
    log_lab_send_time(test, 1, 1);
    log_lab_send_time(test, 1, 2);
    struct request poll = log_lab_operation(test, 0, OP_RECEIVE);
    poll.value = poll.expected = 1; /* one message, for group 1 */
    poll.deadline = SIM_SECOND;
    for (int attempt = 0; attempt < 2; attempt++) {
        const struct test_reply *reply = cluster_call(test, 0, LOG_LAB_BROKERS, poll, cluster_now(test) + SIM_SECOND);
        ck_assert_ptr_nonnull(reply);
        uint32_t count = 0;
        const struct operation_part *parts = cluster_parts(test->cluster, reply->reply.value, &count);
        ck_assert_uint_eq(count, 1);
        ck_assert_int_eq(parts[0].value, 1);
    }
    log_lab_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("transactions of a log");
    TCase *tests = tcase_create("transactions of a log");
    tcase_add_test(tests, a_transaction_takes_three_rounds);
    tcase_add_loop_test(tests, a_dead_broker_costs_a_transaction_one_timeout, 0, LOG_LAB_BROKERS);
    tcase_add_test(tests, work_is_done_once_though_its_application_dies);
    tcase_add_test(tests, an_open_transaction_hides_what_follows_it);
    tcase_add_test(tests, markers_wait_until_the_decision_is_committed);
    tcase_add_test(tests, a_transaction_that_runs_out_of_time_is_aborted);
    tcase_add_loop_test(tests, after_an_unknown_outcome_a_consumer_goes_on_from_the_committed_offset, 0, 2);
    tcase_add_test(tests, a_repeated_poll_gets_the_same_messages);
    suite_add_tcase(suite, tests);
    return suite;
}
