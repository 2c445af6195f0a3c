/* Topics, step by step: every group gets every message, and a slow group may affect the others. */
#include "tests/models/queue_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

static struct queue_lab begin(const struct mq_params *params) {
    return queue_lab_begin(&mq_pubsub_model, 1, params);
}

START_TEST(every_group_gets_every_message_and_its_consumers_share_them) {
    struct mq_params params = queue_lab_params();
    struct queue_lab lab = begin(&params);
    for (uint64_t group = 1; group <= 3; group++) {
        ck_assert_int_eq(queue_lab_next(&lab, 1, group), 0);
    }
    queue_lab_send(&lab, 7, 0);
    queue_lab_send(&lab, 8, 0);
    for (uint64_t group = 1; group <= 3; group++) {
        ck_assert_int_eq(queue_lab_next(&lab, 1, group), 7);
        ck_assert_int_eq(queue_lab_next(&lab, 2, group), 8);
        ck_assert_int_eq(queue_lab_next(&lab, 3, group), 0);
    }
    queue_lab_end(&lab);
}
END_TEST

START_TEST(a_group_that_comes_late_begins_with_what_the_topic_retains) {
    struct mq_params params = queue_lab_params();
    params.retained = 2;
    struct queue_lab lab = begin(&params);
    for (int64_t i = 1; i <= 5; i++) {
        queue_lab_send(&lab, i, 0);
    }
    ck_assert_int_eq(queue_lab_next(&lab, 1, 1), 4);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 1), 5);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 1), 0);
    queue_lab_end(&lab);
}
END_TEST

/* One of two groups never receives. Returns how many of ten messages the other group gets. */
static uint32_t messages_beside_a_slow_group(enum mq_full full, uint32_t *refused) {
    struct mq_params params = queue_lab_params();
    params.length = 3;
    params.full = (int32_t)full;
    params.dead_letters = 0;
    struct queue_lab lab = begin(&params);
    queue_lab_next(&lab, 1, 1);
    queue_lab_next(&lab, 2, 2);
    uint32_t received = 0;
    for (int64_t i = 1; i <= 10; i++) {
        *refused += queue_lab_send(&lab, i, 0) == REPLY_FAIL;
        received += queue_lab_next(&lab, 1, 1) == i;
    }
    ck_assert_int_eq(queue_lab_next(&lab, 2, 2), full == MQ_FULL_REFUSE ? 1 : 8);
    queue_lab_end(&lab);
    return received;
}

START_TEST(a_slow_group_loses_messages_or_stops_the_publisher_for_all) {
    uint32_t refused = 0;
    ck_assert_uint_eq(messages_beside_a_slow_group(MQ_FULL_DROP, &refused), 10);
    ck_assert_uint_eq(refused, 0);
    ck_assert_uint_eq(messages_beside_a_slow_group(MQ_FULL_REFUSE, &refused), 3);
    ck_assert_uint_eq(refused, 7);
}
END_TEST

START_TEST(a_volatile_group_misses_what_is_sent_while_it_is_gone) {
    for (int32_t subscribers = MQ_DURABLE; subscribers <= MQ_VOLATILE; subscribers++) {
        struct mq_params params = queue_lab_params();
        params.subscribers = subscribers;
        params.retained = 0;
        struct queue_lab lab = begin(&params);
        ck_assert_int_eq(queue_lab_next(&lab, 1, 1), 0);
        queue_lab_send(&lab, 7, 0);
        ck_assert_int_eq(queue_lab_next(&lab, 1, 1), 7);
        queue_lab_pass(&lab, params.absence + 500 * MS);
        queue_lab_send(&lab, 8, 0);
        struct operation_part parts[PARTS_MOST];
        ck_assert_uint_eq(queue_lab_receive(&lab, 1, 1, 10, parts), subscribers == MQ_DURABLE ? 2 : 0);
        queue_lab_end(&lab);
    }
}
END_TEST

START_TEST(at_most_once_a_message_is_gone_when_it_is_delivered) {
    struct mq_params params = queue_lab_params();
    params.delivery = MQ_AT_MOST_ONCE;
    struct queue_lab lab = begin(&params);
    queue_lab_next(&lab, 1, 1);
    queue_lab_send(&lab, 7, 0);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 1), 7);
    queue_lab_pass(&lab, 2 * params.visibility);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 1), 0);
    cluster_crash(lab.test->cluster, 0);
    cluster_restart(lab.test->cluster, 0);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 1), 0);
    queue_lab_end(&lab);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("pubsub");
    TCase *tests = tcase_create("pubsub");
    tcase_add_test(tests, every_group_gets_every_message_and_its_consumers_share_them);
    tcase_add_test(tests, a_group_that_comes_late_begins_with_what_the_topic_retains);
    tcase_add_test(tests, a_slow_group_loses_messages_or_stops_the_publisher_for_all);
    tcase_add_test(tests, a_volatile_group_misses_what_is_sent_while_it_is_gone);
    tcase_add_test(tests, at_most_once_a_message_is_gone_when_it_is_delivered);
    suite_add_tcase(suite, tests);
    return suite;
}
