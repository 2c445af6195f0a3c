/* Replication and acknowledgement in the log: every message takes 10 ms, every sync 3 ms. */
#include "tests/ext/models/log_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = LOG_LAB_HOP, sync_time = LOG_LAB_SYNC;

/* A message goes to the leader, and on to the followers, whose fetches are waiting. Their next fetches acknowledge it.
 * The leader's own sync happens during that time. */
START_TEST(acks_all_takes_a_round_to_the_followers) {
    struct lg_params params = log_lab_params();
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    ck_assert_int_eq(log_lab_send_time(test, 0, 7), 4 * hop + sync_time);
    log_lab_end(test);
}
END_TEST

START_TEST(acks_leader_takes_one_sync) {
    struct lg_params params = log_lab_params();
    params.acks = LG_ACKS_LEADER;
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    ck_assert_int_eq(log_lab_send_time(test, 0, 7), 2 * hop + sync_time);
    log_lab_end(test);
}
END_TEST

START_TEST(acks_none_takes_no_time) {
    struct lg_params params = log_lab_params();
    params.acks = LG_ACKS_NONE;
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    ck_assert_int_eq(log_lab_send_time(test, 0, 7), 0);
    log_lab_end(test);
}
END_TEST

/* Sends the messages 1 to `count`, all at the same time. */
static void send_many(struct test_cluster *test, int64_t count) {
    for (int64_t message = 1; message <= count; message++) {
        log_lab_send(test, 0, message, 0);
    }
}

static void expect_all(struct test_cluster *test, int64_t messages) {
    uint32_t count = 0;
    ck_assert_int_eq(log_lab_drain(test, 0, 1, &count), messages * (messages + 1) / 2);
    ck_assert_int_eq(count, messages);
}

START_TEST(a_group_gets_every_message_once) {
    struct lg_params params = log_lab_params();
    params.partitions = 6;
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    send_many(test, 1000);
    expect_all(test, 1000);
    log_lab_end(test);
}
END_TEST

START_TEST(the_next_leader_has_what_was_acknowledged) {
    struct lg_params params = log_lab_params();
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    send_many(test, 100);
    log_lab_pass(test, 25 * MS); /* in flight to the followers */
    cluster_crash(test->cluster, 0);
    sim_time took = log_lab_send_time(test, 0, 101);
    ck_assert_int_gt(took, params.broker_timeout);
    ck_assert_int_lt(took, SIM_SECOND);
    expect_all(test, 101);
    log_lab_end(test);
}
END_TEST

/* The leader is partitioned from the other brokers, but not from producers. It accepts messages until it hears of
 * another leader, and then drops them. */
START_TEST(acks_leader_loses_what_only_a_deposed_leader_had) {
    struct lg_params params = log_lab_params();
    struct log_lab_cut cut;
    params.acks = LG_ACKS_LEADER;
    struct test_cluster *test = log_lab_begin(&params, 1, log_lab_cut(&cut, 1, SIM_SECOND));
    cluster_run_until(test, 1100 * MS);
    for (int64_t message = 1; message <= 5; message++) {
        ck_assert_int_eq(log_lab_send_time(test, 0, message), 2 * hop + sync_time);
    }
    cluster_run_until(test, 3 * SIM_SECOND);
    uint32_t count = 0;
    log_lab_drain(test, 0, 1, &count);
    ck_assert_uint_eq(count, 0);
    log_lab_end(test);
}
END_TEST

START_TEST(acks_all_waits_for_the_next_leader) {
    struct lg_params params = log_lab_params();
    struct log_lab_cut cut;
    struct test_cluster *test = log_lab_begin(&params, 1, log_lab_cut(&cut, 1, SIM_SECOND));
    cluster_run_until(test, 1100 * MS);
    ck_assert_int_gt(log_lab_send_time(test, 0, 1), params.broker_timeout - 100 * MS);
    ck_assert_int_lt(cluster_now(test), 2 * SIM_SECOND);
    expect_all(test, 1);
    log_lab_end(test);
}
END_TEST

START_TEST(too_few_replicas_take_no_message) {
    struct lg_params params = log_lab_params();
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    cluster_crash(test->cluster, 1);
    ck_assert_int_lt(log_lab_send_time(test, 0, 1), SIM_SECOND); /* two of three are enough */
    cluster_crash(test->cluster, 2);
    uint64_t call = log_lab_send(test, 0, 2, 0);
    log_lab_pass(test, 3 * SIM_SECOND);
    ck_assert_ptr_null(cluster_reply_to(test, call));
    cluster_restart(test->cluster, 1);
    log_lab_pass(test, 2 * SIM_SECOND);
    ck_assert_int_eq(cluster_reply_to(test, call)->reply.status, REPLY_OK);
    expect_all(test, 2);
    log_lab_end(test);
}
END_TEST

/* The producer learns of the next leader from the other brokers, and does not wait for the crashed one again. */
START_TEST(a_dead_leader_costs_a_producer_one_timeout) {
    for (int64_t seconds = 1; seconds <= 5; seconds += 2) {
        struct lg_params params = log_lab_params();
        params.request_timeout = seconds * SIM_SECOND;
        struct test_cluster *test = log_lab_begin(&params, 1, NULL);
        cluster_crash(test->cluster, 0);
        sim_time took = log_lab_send_time(test, 0, 1);
        ck_assert_int_ge(took, params.request_timeout);
        ck_assert_int_lt(took, params.request_timeout + 10 * hop);
        log_lab_end(test);
    }
}
END_TEST

/* In each of 200 rounds, a byte changes in every broker's image. Then all brokers restart. */
START_TEST(brokers_ignore_garbled_images) {
    static const struct selector brokers[] = {
        {.kind = SELECT_NODE, .index = 0}, {.kind = SELECT_NODE, .index = 1}, {.kind = SELECT_NODE, .index = 2}};
    const struct fault_config garble = {.name = "garble",
                                        .kind = FAULT_CORRUPT_DISK,
                                        .schedule = FAULT_EVERY,
                                        .at = 600 * MS,
                                        .every = MS,
                                        .count = 200,
                                        .records = 2,
                                        .targets = {brokers, LOG_LAB_BROKERS}};
    struct lg_params params = log_lab_params();
    struct test_cluster *test = log_lab_begin(&params, 1, &garble);
    log_lab_pass(test, 500 * MS);
    for (node_id broker = 0; broker < LOG_LAB_BROKERS; broker++) {
        cluster_crash(test->cluster, broker);
        cluster_restart(test->cluster, broker);
    }
    log_lab_pass(test, 3 * SIM_SECOND);
    log_lab_send_time(test, 0, 7);
    uint32_t count;
    ck_assert_int_eq(log_lab_drain(test, 0, 1, &count), 7);
    log_lab_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("log");
    TCase *tests = tcase_create("log");
    tcase_add_test(tests, acks_all_takes_a_round_to_the_followers);
    tcase_add_test(tests, acks_leader_takes_one_sync);
    tcase_add_test(tests, acks_none_takes_no_time);
    tcase_add_test(tests, a_group_gets_every_message_once);
    tcase_add_test(tests, the_next_leader_has_what_was_acknowledged);
    tcase_add_test(tests, acks_leader_loses_what_only_a_deposed_leader_had);
    tcase_add_test(tests, acks_all_waits_for_the_next_leader);
    tcase_add_test(tests, too_few_replicas_take_no_message);
    tcase_add_test(tests, a_dead_leader_costs_a_producer_one_timeout);
    tcase_add_test(tests, brokers_ignore_garbled_images);
    suite_add_tcase(suite, tests);
    return suite;
}
