/* Consumer groups: which consumer gets which partitions, and which messages are read twice. Every message takes 10
 * ms, every sync 3 ms. */
#include "tests/ext/models/log_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

enum { MESSAGES = 60, PARTITIONS = 6 };

/* Starts a cluster with messages 1 to 60, which have different keys and are spread over six partitions. */
static struct test_cluster *begin(struct lg_params *params, uint32_t applications) {
    params->partitions = PARTITIONS;
    struct test_cluster *test = log_lab_begin(params, applications, NULL);
    for (int64_t message = 1; message <= MESSAGES; message++) {
        log_lab_send(test, 0, message, (uint64_t)message);
    }
    log_lab_pass(test, 200 * MS);
    return test;
}

/* Two clients receive alternately, a second apart, until both are members. */
static void join_both(struct test_cluster *test) {
    struct operation_part parts[PARTS_MOST];
    for (uint32_t i = 0; i < 6; i++) {
        log_lab_receive(test, i % 2, 1, 1, parts);
        log_lab_pass(test, 500 * MS);
    }
}

static int64_t owned_by(const struct test_cluster *test, uint32_t client) {
    return cluster_number(test, LOG_LAB_BROKERS + client, "partitions of consumers");
}

START_TEST(members_share_the_partitions) {
    struct lg_params params = log_lab_params();
    struct test_cluster *test = begin(&params, 2);
    join_both(test);
    ck_assert_int_eq(owned_by(test, 0), PARTITIONS / 2);
    ck_assert_int_eq(owned_by(test, 1), PARTITIONS / 2);
    log_lab_end(test);
}
END_TEST

/* Number of messages that some broker still has for the group. */
static uint32_t count_held(const struct test_cluster *test, uint64_t group) {
    uint32_t held = 0;
    for (int64_t message = 1; message <= MESSAGES; message++) {
        bool is_held = false, is_known;
        for (node_id broker = 0; broker < LOG_LAB_BROKERS; broker++) {
            is_held = is_held || cluster_holds(test->cluster, broker, 1, group, message, &is_known);
        }
        held += is_held;
    }
    return held;
}

/* Each group has all partitions, all messages, and its own position in them. */
START_TEST(groups_do_not_share_messages) {
    struct lg_params params = log_lab_params();
    struct operation_part parts[PARTS_MOST];
    struct test_cluster *test = begin(&params, 2);
    uint32_t first, second;
    ck_assert(lg_model.has_groups);
    ck_assert_uint_eq(log_lab_receive(test, 1, 2, 1, parts), 1);
    log_lab_drain(test, 0, 1, &first);
    ck_assert_uint_eq(first, MESSAGES);
    ck_assert_int_eq(owned_by(test, 0), PARTITIONS);
    ck_assert_int_eq(owned_by(test, 1), PARTITIONS);
    ck_assert_uint_eq(count_held(test, 1), 0);
    ck_assert_uint_eq(count_held(test, 2), MESSAGES);
    ck_assert_int_eq(log_lab_acknowledge(test, 1, parts, 1), REPLY_OK);
    ck_assert_uint_eq(count_held(test, 2), MESSAGES - 1);
    log_lab_drain(test, 1, 2, &second);
    ck_assert_uint_eq(second, MESSAGES - 1);
    ck_assert_uint_eq(count_held(test, 2), 0);
    log_lab_end(test);
}
END_TEST

/* The consumer has acknowledged ten messages, and holds ten more. */
START_TEST(what_a_dead_consumer_did_not_acknowledge_comes_again) {
    struct lg_params params = log_lab_params();
    struct operation_part parts[PARTS_MOST];
    struct test_cluster *test = begin(&params, 2);
    ck_assert_uint_eq(log_lab_receive(test, 0, 1, 10, parts), 10);
    ck_assert_int_eq(log_lab_acknowledge(test, 0, parts, 10), REPLY_OK);
    ck_assert_uint_eq(log_lab_receive(test, 0, 1, 10, parts), 10);
    cluster_crash(test->cluster, LOG_LAB_BROKERS);
    log_lab_pass(test, 2 * SIM_SECOND);
    uint32_t count;
    log_lab_drain(test, 1, 1, &count);
    ck_assert_uint_eq(count, MESSAGES - 10);
    log_lab_end(test);
}
END_TEST

START_TEST(how_far_a_group_is_survives_its_coordinator) {
    struct lg_params params = log_lab_params();
    struct test_cluster *test = begin(&params, 1);
    uint32_t count;
    log_lab_drain(test, 0, 1, &count);
    node_id coordinator = (lg_coordinating(&params, 1) - PARTITIONS) % LOG_LAB_BROKERS;
    ck_assert_int_eq(cluster_number(test, coordinator, "groups"), 1);
    cluster_crash(test->cluster, coordinator);
    log_lab_pass(test, 2 * SIM_SECOND);
    log_lab_drain(test, 0, 1, &count);
    ck_assert_uint_eq(count, 0);
    log_lab_end(test);
}
END_TEST

START_TEST(a_dead_coordinator_costs_a_newcomer_one_timeout) {
    struct lg_params params = log_lab_params();
    struct operation_part part;
    params.request_timeout = SIM_SECOND;
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    uint64_t group = 1;
    /* Finds a group that the last broker coordinates; the first broker leads the topic. */
    while (lg_coordinating(&params, group) != 2) {
        group++;
    }
    log_lab_send_time(test, 0, 1);
    cluster_crash(test->cluster, 2);
    sim_time from = cluster_now(test);
    while (log_lab_receive(test, 0, group, 1, &part) == 0) {
    }
    ck_assert_int_lt(cluster_now(test) - from, 2 * params.request_timeout);
    log_lab_end(test);
}
END_TEST

/* While the member was silent, the group assigned its partitions to other members. */
START_TEST(a_member_that_was_replaced_cannot_acknowledge) {
    struct lg_params params = log_lab_params();
    params.poll_interval = SIM_SECOND;
    struct operation_part parts[PARTS_MOST], others[PARTS_MOST];
    struct test_cluster *test = begin(&params, 2);
    ck_assert_uint_eq(log_lab_receive(test, 0, 1, 10, parts), 10);
    log_lab_pass(test, 2 * SIM_SECOND);
    ck_assert_uint_eq(log_lab_receive(test, 1, 1, 10, others), 10);
    ck_assert_int_eq(log_lab_acknowledge(test, 0, parts, 10), REPLY_FAIL);
    log_lab_end(test);
}
END_TEST

/* Client 0 is processing a message when client 1 arrives, and needs two seconds for it. */
static sim_time wait_of_newcomer(enum lg_rebalance rebalance, uint32_t *got_by_others) {
    struct lg_params params = log_lab_params();
    params.rebalance = (int32_t)rebalance;
    struct operation_part parts[PARTS_MOST];
    struct test_cluster *test = begin(&params, 3);
    for (uint32_t i = 0; i < 8; i++) { /* two members, after the rebalance */
        log_lab_receive(test, i % 2, 1, 1, parts);
        log_lab_pass(test, 300 * MS);
    }
    struct request poll = {.kind = OP_RECEIVE, .key = 1, .session = 3, .sequence = 1, .value = 1, .expected = 1};
    poll.deadline = 5 * SIM_SECOND;
    sim_time from = cluster_now(test);
    uint64_t call = cluster_ask(test, 2, LOG_LAB_BROKERS + 2, poll);
    log_lab_pass(test, 300 * MS); /* the other brokers know of it */
    *got_by_others = log_lab_receive(test, 1, 1, 1, parts);
    log_lab_pass(test, from + 2 * SIM_SECOND - cluster_now(test));
    log_lab_receive(test, 0, 1, 1, parts);
    log_lab_receive(test, 1, 1, 1, parts);
    log_lab_pass(test, SIM_SECOND);
    const struct test_reply *reply = cluster_reply_to(test, call);
    sim_time took = reply != NULL ? reply->at - from : SIM_NEVER;
    log_lab_end(test);
    return took;
}

START_TEST(a_slow_member_holds_up_an_eager_group) {
    uint32_t got = 0;
    ck_assert_int_ge(wait_of_newcomer(LG_EAGER, &got), 2 * SIM_SECOND);
    ck_assert_uint_eq(got, 0);
}
END_TEST

START_TEST(a_cooperative_group_goes_on_meanwhile) {
    uint32_t got = 0;
    ck_assert_int_ge(wait_of_newcomer(LG_COOPERATIVE, &got), 2 * SIM_SECOND);
    ck_assert_uint_eq(got, 1);
}
END_TEST

static int64_t receive_one(struct test_cluster *test) {
    struct operation_part part;
    ck_assert_uint_eq(log_lab_receive(test, 0, 1, 1, &part), 1);
    return part.value;
}

/* Another application replied first, or the client had given up. So its next request does not carry the token. */
START_TEST(what_a_client_has_not_seen_comes_again) {
    struct lg_params params = log_lab_params();
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    for (int64_t message = 1; message <= 3; message++) {
        log_lab_send_time(test, 0, message);
    }
    ck_assert_int_eq(receive_one(test), 1);
    struct request request = log_lab_operation(test, 0, OP_RECEIVE);
    ck_assert_int_eq(receive_one(test), 2);
    request.sequence = test->calls + 1;
    request.expected = 1;
    const struct test_reply *reply =
        cluster_call(test, 0, LOG_LAB_BROKERS, request, cluster_now(test) + 2 * SIM_SECOND);
    ck_assert_ptr_nonnull(reply);
    uint32_t count = 0;
    const struct operation_part *again = cluster_parts(test->cluster, reply->reply.value, &count);
    ck_assert_uint_eq(count, 1);
    ck_assert_int_eq(again->value, 2);
    ck_assert_int_eq(receive_one(test), 3);
    log_lab_end(test);
}
END_TEST

/* Client 0 calls a second application before the first one has its partitions. So both consumers join in the same
 * generation, and both deliver message 1. */
START_TEST(a_client_that_moves_acknowledges_through_one_application) {
    struct lg_params params = log_lab_params();
    struct test_cluster *test = log_lab_begin(&params, 2, NULL);
    log_lab_send_time(test, 0, 1);
    uint32_t acknowledged = 0;
    uint64_t calls[2];
    for (node_id application = 0; application < 2; application++) {
        struct request poll = log_lab_operation(test, 0, OP_RECEIVE);
        poll.value = poll.expected = 1;
        poll.deadline = SIM_SECOND;
        calls[application] = cluster_ask(test, 0, LOG_LAB_BROKERS + application, poll);
        log_lab_pass(test, LOG_LAB_HOP);
    }
    log_lab_pass(test, 500 * MS);
    for (node_id application = 0; application < 2; application++) {
        const struct test_reply *polled = cluster_reply_to(test, calls[application]);
        ck_assert_ptr_nonnull(polled);
        struct request request = log_lab_operation(test, 0, OP_ACKNOWLEDGE);
        request.value = polled->reply.value;
        const struct test_reply *reply =
            cluster_call(test, 0, LOG_LAB_BROKERS + application, request, cluster_now(test) + SIM_SECOND);
        ck_assert_ptr_nonnull(reply);
        acknowledged += reply->reply.status == REPLY_OK;
    }
    ck_assert_uint_eq(acknowledged, 1);
    log_lab_end(test);
}
END_TEST

static uint32_t receive_through(struct test_cluster *test, node_id application, uint32_t most,
                                struct operation_part *parts) {
    struct request poll = log_lab_operation(test, 0, OP_RECEIVE);
    poll.value = most;
    poll.expected = 1;
    poll.token = 0; /* the client has not seen this application's last reply */
    poll.deadline = SIM_SECOND;
    const struct test_reply *reply =
        cluster_call(test, 0, LOG_LAB_BROKERS + application, poll, cluster_now(test) + 2 * SIM_SECOND);
    ck_assert_ptr_nonnull(reply);
    uint32_t count = 0;
    const struct operation_part *found = cluster_parts(test->cluster, reply->reply.value, &count);
    for (uint32_t i = 0; i < count; i++) {
        parts[i] = found[i];
    }
    return count;
}

/* Client 0 has all three messages when its group rebalances, because of a member that then crashes. It acknowledges
 * message 1 through a second application, and returns to the first, which delivers all three while it rejoins. Then the
 * coordinator tells it to continue after message 1, but it already waits for what follows message 3. */
START_TEST(a_late_reply_does_not_make_a_consumer_skip_messages) {
    struct lg_params params = log_lab_params();
    params.rebalance = LG_COOPERATIVE;
    params.session_timeout = 10 * SIM_SECOND; /* heartbeats 2.5 s apart */
    params.rebalance_timeout = params.poll_interval = 100 * SIM_SECOND;
    struct operation_part parts[PARTS_MOST];
    struct test_cluster *test = log_lab_begin(&params, 3, NULL);
    for (int64_t message = 1; message <= 3; message++) {
        log_lab_send_time(test, 0, message);
    }
    ck_assert_uint_eq(receive_through(test, 0, 3, parts), 3);
    sim_time joined = cluster_now(test);
    log_lab_receive(test, 2, 1, 1, parts);
    log_lab_pass(test, 2 * SIM_SECOND);
    cluster_crash(test->cluster, LOG_LAB_BROKERS + 2);
    log_lab_pass(test, joined + 17600 * MS - cluster_now(test));
    ck_assert_uint_eq(receive_through(test, 1, 1, parts), 1);
    struct request request = log_lab_operation(test, 0, OP_ACKNOWLEDGE);
    request.value = cluster_parts_add(test->cluster, parts, 1);
    const struct test_reply *reply =
        cluster_call(test, 0, LOG_LAB_BROKERS + 1, request, cluster_now(test) + SIM_SECOND);
    ck_assert_ptr_nonnull(reply);
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    ck_assert_uint_eq(receive_through(test, 0, 3, parts), 3);
    log_lab_pass(test, SIM_SECOND);
    ck_assert_uint_eq(receive_through(test, 0, 3, parts), 2);
    ck_assert_int_eq(parts[0].value, 2);
    log_lab_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("groups of a log");
    TCase *tests = tcase_create("groups of a log");
    tcase_add_test(tests, members_share_the_partitions);
    tcase_add_test(tests, groups_do_not_share_messages);
    tcase_add_test(tests, what_a_dead_consumer_did_not_acknowledge_comes_again);
    tcase_add_test(tests, how_far_a_group_is_survives_its_coordinator);
    tcase_add_test(tests, a_dead_coordinator_costs_a_newcomer_one_timeout);
    tcase_add_test(tests, a_member_that_was_replaced_cannot_acknowledge);
    tcase_add_test(tests, a_slow_member_holds_up_an_eager_group);
    tcase_add_test(tests, a_cooperative_group_goes_on_meanwhile);
    tcase_add_test(tests, what_a_client_has_not_seen_comes_again);
    tcase_add_test(tests, a_client_that_moves_acknowledges_through_one_application);
    tcase_add_test(tests, a_late_reply_does_not_make_a_consumer_skip_messages);
    suite_add_tcase(suite, tests);
    return suite;
}
