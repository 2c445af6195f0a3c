/* A queue on one node, step by step: which consumer gets which message, when, and what happens to unacknowledged
 * ones. */
#include "tests/models/queue_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = QUEUE_LAB_HOP, sync_time = QUEUE_LAB_SYNC;

static struct queue_lab begin(const struct mq_params *params) {
    return queue_lab_begin(&mq_queue_model, 1, params);
}

static sim_time time_of_send(enum mq_confirm confirm) {
    struct mq_params params = queue_lab_params();
    params.confirm = (int32_t)confirm;
    struct queue_lab lab = begin(&params);
    sim_time asked = cluster_now(lab.test);
    sim_time took = queue_lab_wait(&lab, queue_lab_ask(&lab, 0, OP_SEND, 7, 0))->at - asked;
    queue_lab_end(&lab);
    return took;
}

START_TEST(a_confirmation_waits_for_the_disk) {
    ck_assert_int_eq(time_of_send(MQ_CONFIRM_DURABLE), 2 * hop + sync_time);
}
END_TEST

START_TEST(without_confirmation_a_sender_waits_for_the_broker_alone) {
    ck_assert_int_eq(time_of_send(MQ_CONFIRM_RECEIVED), 2 * hop);
}
END_TEST

START_TEST(what_was_confirmed_survives_a_crash_and_what_was_only_received_does_not) {
    for (int32_t confirm = MQ_CONFIRM_RECEIVED; confirm <= MQ_CONFIRM_DURABLE; confirm++) {
        struct mq_params params = queue_lab_params();
        params.confirm = confirm;
        struct queue_lab lab = begin(&params);
        ck_assert_int_eq(queue_lab_send(&lab, 7, 0), REPLY_OK);
        /* The reply took one hop, so this crash comes right after it was sent. */
        cluster_run_until(lab.test, cluster_now(lab.test) + 100 * MS);
        uint64_t call = queue_lab_ask(&lab, 0, OP_SEND, 8, 0);
        cluster_run_until(lab.test, cluster_now(lab.test) + hop + (confirm == MQ_CONFIRM_DURABLE ? sync_time : 0));
        cluster_crash(lab.test->cluster, 0);
        ck_assert_int_eq(queue_lab_wait(&lab, call)->reply.status, REPLY_OK);
        cluster_restart(lab.test->cluster, 0);
        ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 7);
        ck_assert_int_eq(queue_lab_next(&lab, 1, 0), confirm == MQ_CONFIRM_DURABLE ? 8 : 0);
        queue_lab_end(&lab);
    }
}
END_TEST

START_TEST(a_waiting_consumer_gets_a_message_at_once) {
    struct mq_params params = queue_lab_params();
    struct queue_lab lab = begin(&params);
    uint64_t poll = queue_lab_ask(&lab, 1, OP_RECEIVE, 10, 0);
    queue_lab_pass(&lab, 50 * MS);
    sim_time sent = cluster_now(lab.test);
    queue_lab_ask(&lab, 0, OP_SEND, 7, 0);
    struct operation_part parts[PARTS_MOST];
    const struct test_reply *reply = queue_lab_wait(&lab, poll);
    ck_assert_int_eq(reply->at, sent + 2 * hop);
    ck_assert_uint_eq(queue_lab_parts(&lab, reply, parts), 1);
    ck_assert_int_eq(parts[0].value, 7);
    ck_assert_uint_eq(parts[0].key, QUEUE_LAB_KEY);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(a_client_that_waits_in_vain_is_told) {
    struct mq_params params = queue_lab_params();
    struct queue_lab lab = begin(&params);
    sim_time asked = cluster_now(lab.test);
    const struct test_reply *reply = queue_lab_wait(&lab, queue_lab_ask(&lab, 1, OP_RECEIVE, 1, 0));
    ck_assert_int_eq(reply->at, asked + 2 * hop + params.poll);
    ck_assert_int_eq(reply->reply.value, 0);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(consumers_share_the_messages) {
    struct mq_params params = queue_lab_params();
    struct queue_lab lab = begin(&params);
    uint64_t first = queue_lab_ask(&lab, 1, OP_RECEIVE, 1, 0);
    queue_lab_pass(&lab, 5 * MS);
    uint64_t second = queue_lab_ask(&lab, 2, OP_RECEIVE, 1, 0);
    queue_lab_pass(&lab, 5 * MS);
    queue_lab_send(&lab, 7, 0);
    queue_lab_send(&lab, 8, 0);
    struct operation_part part;
    ck_assert_uint_eq(queue_lab_parts(&lab, queue_lab_wait(&lab, first), &part), 1);
    ck_assert_int_eq(part.value, 7);
    ck_assert_uint_eq(queue_lab_parts(&lab, queue_lab_wait(&lab, second), &part), 1);
    ck_assert_int_eq(part.value, 8);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(a_message_is_delivered_again_unless_it_is_acknowledged) {
    struct mq_params params = queue_lab_params();
    struct queue_lab lab = begin(&params);
    queue_lab_send(&lab, 7, 0);
    queue_lab_send(&lab, 8, 0);
    struct operation_part parts[PARTS_MOST];
    ck_assert_uint_eq(queue_lab_receive(&lab, 1, 0, 10, parts), 2);
    sim_time delivered = cluster_now(lab.test) - hop;
    ck_assert_int_eq(queue_lab_acknowledge(&lab, 1, &parts[0], 1), REPLY_OK);
    ck_assert_int_eq(queue_lab_next(&lab, 2, 0), 0);
    cluster_run_until(lab.test, delivered + params.visibility - 50 * MS);
    uint64_t poll = queue_lab_ask(&lab, 2, OP_RECEIVE, 10, 0);
    struct operation_part again;
    ck_assert_uint_eq(queue_lab_parts(&lab, queue_lab_wait(&lab, poll), &again), 1);
    ck_assert_int_eq(cluster_now(lab.test), delivered + params.visibility + hop);
    ck_assert_int_eq(again.value, 8);
    ck_assert_int_ne(again.expected, parts[1].expected);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(a_late_acknowledgement_counts_until_somebody_else_has_the_message) {
    struct mq_params params = queue_lab_params();
    struct queue_lab lab = begin(&params);
    struct operation_part parts[2], other;
    queue_lab_send(&lab, 7, 0);
    queue_lab_send(&lab, 8, 0);
    ck_assert_uint_eq(queue_lab_receive(&lab, 1, 0, 2, parts), 2);
    queue_lab_pass(&lab, params.visibility + 100 * MS);
    ck_assert_uint_eq(queue_lab_receive(&lab, 2, 0, 1, &other), 1);
    ck_assert_int_eq(other.value, 7);
    ck_assert_int_eq(queue_lab_acknowledge(&lab, 1, &parts[0], 1), REPLY_FAIL);
    ck_assert_int_eq(queue_lab_acknowledge(&lab, 1, &parts[1], 1), REPLY_OK);
    ck_assert_int_eq(queue_lab_next(&lab, 3, 0), 0);
    ck_assert_int_eq(cluster_number(lab.test, 0, "messages"), 1);
    queue_lab_end(&lab);
}
END_TEST

/* Consumer 1 acknowledges a message that the queue has since given to consumer 2, which may hold only one message at a
 * time. */
START_TEST(a_late_acknowledgement_is_rejected_ignored_or_accepted) {
    static const struct {
        enum reply_status answer;
        int64_t next, left; /* the next message that consumer 2 gets, and the number left on the broker */
    } expected[] = {[MQ_LATE_REJECT] = {REPLY_FAIL, 0, 2},
                    [MQ_LATE_IGNORE] = {REPLY_OK, 0, 2},
                    [MQ_LATE_ACCEPT] = {REPLY_OK, 8, 1}};
    struct mq_params params = queue_lab_params();
    params.late_ack = _i;
    params.prefetch = 1;
    struct queue_lab lab = begin(&params);
    struct operation_part first, second;
    queue_lab_send(&lab, 7, 0);
    ck_assert_uint_eq(queue_lab_receive(&lab, 1, 0, 1, &first), 1);
    queue_lab_pass(&lab, params.visibility);
    ck_assert_uint_eq(queue_lab_receive(&lab, 2, 0, 1, &second), 1);
    queue_lab_send(&lab, 8, 0);
    ck_assert_int_eq(queue_lab_acknowledge(&lab, 1, &first, 1), expected[_i].answer);
    ck_assert_int_eq(cluster_number(lab.test, 0, "messages"), expected[_i].left);
    ck_assert_int_eq(queue_lab_next(&lab, 2, 0), expected[_i].next);
    ck_assert_int_eq(queue_lab_acknowledge(&lab, 2, &second, 1), REPLY_OK);
    ck_assert_int_eq(cluster_number(lab.test, 0, "messages"), 1);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(a_consumer_holds_no_more_than_its_prefetch) {
    struct mq_params params = queue_lab_params();
    params.prefetch = 2;
    struct queue_lab lab = begin(&params);
    struct operation_part parts[PARTS_MOST];
    for (int64_t i = 1; i <= 5; i++) {
        queue_lab_send(&lab, i, 0);
    }
    ck_assert_uint_eq(queue_lab_receive(&lab, 1, 0, 10, parts), 2);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 0);
    ck_assert_int_eq(queue_lab_next(&lab, 2, 0), 3);
    ck_assert_int_eq(queue_lab_acknowledge(&lab, 1, parts, 1), REPLY_OK);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 4);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(a_message_that_nobody_can_handle_becomes_a_dead_letter) {
    struct mq_params params = queue_lab_params();
    params.max_deliveries = 3;
    struct queue_lab lab = begin(&params);
    queue_lab_send(&lab, 7, 0);
    for (int i = 0; i < 3; i++) {
        ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 7);
        queue_lab_pass(&lab, params.visibility);
    }
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 0);
    struct request dead = {.kind = OP_RECEIVE, .session = 9, .sequence = 1, .key = QUEUE_LAB_DEAD};
    const struct test_reply *reply = cluster_call(lab.test, 3, 0, dead, cluster_now(lab.test) + SIM_SECOND);
    struct operation_part part;
    ck_assert_uint_eq(queue_lab_parts(&lab, reply, &part), 1);
    ck_assert_int_eq(part.value, 7);
    ck_assert_uint_eq(part.key, QUEUE_LAB_DEAD);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(of_one_order_one_message_is_under_way) {
    struct mq_params params = queue_lab_params();
    params.ordered = true;
    struct queue_lab lab = begin(&params);
    struct operation_part parts[PARTS_MOST], next;
    queue_lab_send(&lab, 11, 1);
    queue_lab_send(&lab, 12, 1);
    queue_lab_send(&lab, 21, 2);
    queue_lab_send(&lab, 5, 0);
    queue_lab_send(&lab, 6, 0);
    ck_assert_uint_eq(queue_lab_receive(&lab, 1, 0, 10, parts), 4);
    const int64_t expected[] = {11, 21, 5, 6};
    for (uint32_t i = 0; i < 4; i++) {
        ck_assert_int_eq(parts[i].value, expected[i]);
    }
    ck_assert_int_eq(queue_lab_next(&lab, 2, 0), 0);
    queue_lab_pass(&lab, params.visibility);
    ck_assert_uint_eq(queue_lab_receive(&lab, 2, 0, 1, &next), 1);
    ck_assert_int_eq(next.value, 11);
    ck_assert_int_eq(queue_lab_acknowledge(&lab, 2, &next, 1), REPLY_OK);
    ck_assert_int_eq(queue_lab_next(&lab, 2, 0), 12);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(a_delayed_message_is_not_delivered_before_its_time) {
    struct mq_params params = queue_lab_params();
    params.delay = 50 * MS;
    struct queue_lab lab = begin(&params);
    uint64_t poll = queue_lab_ask(&lab, 1, OP_RECEIVE, 1, 0);
    queue_lab_pass(&lab, hop);
    sim_time sent = cluster_now(lab.test);
    queue_lab_ask(&lab, 0, OP_SEND, 7, 0);
    ck_assert_int_eq(queue_lab_wait(&lab, poll)->at, sent + 2 * hop + params.delay);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(urgent_messages_overtake_the_others) {
    struct mq_params params = queue_lab_params();
    params.urgent = 0.5;
    struct queue_lab lab = begin(&params);
    struct operation_part parts[PARTS_MOST];
    for (int64_t i = 1; i <= 20; i++) {
        queue_lab_send(&lab, i, 0);
    }
    ck_assert_uint_eq(queue_lab_receive(&lab, 1, 0, 20, parts), 20);
    uint32_t descents = 0;
    for (uint32_t i = 1; i < 20; i++) {
        descents += parts[i].value < parts[i - 1].value;
    }
    ck_assert_uint_eq(descents, 1); /* first all urgent messages in order, then the others */
    queue_lab_end(&lab);
}
END_TEST

/* A message's hash picks one of a million shares. Not even the lowest is urgent. */
START_TEST(without_an_urgent_share_no_message_overtakes) {
    struct mq_params params = queue_lab_params();
    struct queue_lab lab = begin(&params);
    int64_t lowest = 2;
    while (probe_hash(0, (uint64_t)lowest) % 1000000 != 0) {
        lowest++;
    }
    queue_lab_send(&lab, 1, 0);
    queue_lab_send(&lab, lowest, 0);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 1);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(past_its_length_a_queue_refuses_drops_or_buries) {
    static const int32_t ways[] = {MQ_FULL_REFUSE, MQ_FULL_DROP, MQ_FULL_DEAD_LETTER};
    for (uint32_t i = 0; i < 3; i++) {
        int32_t full = ways[i];
        struct mq_params params = queue_lab_params();
        params.length = 2;
        params.full = full;
        struct queue_lab lab = begin(&params);
        queue_lab_send(&lab, 1, 0);
        queue_lab_send(&lab, 2, 0);
        ck_assert_int_eq(queue_lab_send(&lab, 3, 0), full == MQ_FULL_REFUSE ? REPLY_FAIL : REPLY_OK);
        ck_assert_int_eq(cluster_number(lab.test, 0, "messages"), full == MQ_FULL_DEAD_LETTER ? 3 : 2);
        ck_assert_int_eq(queue_lab_next(&lab, 1, 0), full == MQ_FULL_REFUSE ? 1 : 2);
        queue_lab_end(&lab);
    }
}
END_TEST

START_TEST(a_sender_waits_for_room_and_the_oldest_goes_first) {
    struct mq_params params = queue_lab_params();
    params.length = 2;
    params.full = MQ_FULL_WAIT;
    struct queue_lab lab = begin(&params);
    queue_lab_send(&lab, 1, 0);
    queue_lab_send(&lab, 2, 0);
    uint64_t third = queue_lab_ask(&lab, 0, OP_SEND, 3, 0), fourth = queue_lab_ask(&lab, 0, OP_SEND, 4, 0);
    queue_lab_pass(&lab, 100 * MS);
    ck_assert_ptr_null(cluster_reply_to(lab.test, third));
    ck_assert_int_eq(cluster_number(lab.test, 0, "waiting senders"), 2);
    sim_time asked = cluster_now(lab.test);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 1);
    /* The delivery that makes room has to reach the disk first. */
    ck_assert_int_eq(queue_lab_wait(&lab, third)->at, asked + 2 * hop + 2 * sync_time);
    ck_assert_ptr_null(cluster_reply_to(lab.test, fourth));
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 2);
    ck_assert_int_eq(queue_lab_wait(&lab, fourth)->reply.status, REPLY_OK);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 3);
    queue_lab_end(&lab);
}
END_TEST

static uint32_t copies_after_a_retry(bool once_only) {
    struct mq_params params = queue_lab_params();
    params.once_only = once_only;
    struct queue_lab lab = begin(&params);
    queue_lab_send(&lab, 7, 0);
    lab.sequences[0]--;
    queue_lab_send(&lab, 7, 0);
    uint32_t copies = (uint32_t)cluster_number(lab.test, 0, "messages");
    queue_lab_end(&lab);
    return copies;
}

START_TEST(a_retry_is_a_second_message_unless_senders_are_recognised) {
    ck_assert_uint_eq(copies_after_a_retry(true), 1);
    ck_assert_uint_eq(copies_after_a_retry(false), 2);
}
END_TEST

START_TEST(a_consumer_that_retries_gets_the_same_messages) {
    struct mq_params params = queue_lab_params();
    struct queue_lab lab = begin(&params);
    queue_lab_send(&lab, 7, 0);
    queue_lab_send(&lab, 8, 0);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 7);
    lab.sequences[1]--;
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 7);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 8);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(what_was_acknowledged_leaves_the_disk) {
    struct mq_params params = queue_lab_params();
    params.snapshot_every = 20;
    struct queue_lab lab = begin(&params);
    struct operation_part part;
    for (int64_t i = 1; i <= 30; i++) {
        queue_lab_send(&lab, i, 0);
        if (i % 10 != 0) {
            ck_assert_uint_eq(queue_lab_receive(&lab, 1, 0, 1, &part), 1);
            ck_assert_int_eq(queue_lab_acknowledge(&lab, 1, &part, 1), REPLY_OK);
        }
    }
    ck_assert_int_gt(cluster_number(lab.test, 0, "first index"), 20);
    cluster_crash(lab.test->cluster, 0);
    cluster_restart(lab.test->cluster, 0);
    queue_lab_pass(&lab, 100 * MS);
    ck_assert_int_eq(cluster_number(lab.test, 0, "messages"), 3);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 28);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 29);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 30);
    queue_lab_end(&lab);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("queue");
    TCase *tests = tcase_create("queue");
    tcase_add_test(tests, a_confirmation_waits_for_the_disk);
    tcase_add_test(tests, without_confirmation_a_sender_waits_for_the_broker_alone);
    tcase_add_test(tests, what_was_confirmed_survives_a_crash_and_what_was_only_received_does_not);
    tcase_add_test(tests, a_waiting_consumer_gets_a_message_at_once);
    tcase_add_test(tests, a_client_that_waits_in_vain_is_told);
    tcase_add_test(tests, consumers_share_the_messages);
    tcase_add_test(tests, a_message_is_delivered_again_unless_it_is_acknowledged);
    tcase_add_test(tests, a_late_acknowledgement_counts_until_somebody_else_has_the_message);
    tcase_add_loop_test(tests, a_late_acknowledgement_is_rejected_ignored_or_accepted, MQ_LATE_REJECT,
                        MQ_LATE_ACCEPT + 1);
    tcase_add_test(tests, a_consumer_holds_no_more_than_its_prefetch);
    tcase_add_test(tests, a_message_that_nobody_can_handle_becomes_a_dead_letter);
    tcase_add_test(tests, of_one_order_one_message_is_under_way);
    tcase_add_test(tests, a_delayed_message_is_not_delivered_before_its_time);
    tcase_add_test(tests, urgent_messages_overtake_the_others);
    tcase_add_test(tests, without_an_urgent_share_no_message_overtakes);
    tcase_add_test(tests, past_its_length_a_queue_refuses_drops_or_buries);
    tcase_add_test(tests, a_sender_waits_for_room_and_the_oldest_goes_first);
    tcase_add_test(tests, a_retry_is_a_second_message_unless_senders_are_recognised);
    tcase_add_test(tests, a_consumer_that_retries_gets_the_same_messages);
    tcase_add_test(tests, what_was_acknowledged_leaves_the_disk);
    suite_add_tcase(suite, tests);
    return suite;
}
