/* What a log deletes, and what it still knows after a restart. */
#include "tests/ext/models/log_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

enum { KEYS = 10 };

static void send_range(struct test_cluster *test, int64_t first, int64_t last) {
    for (int64_t message = first; message <= last; message++) {
        log_lab_send(test, 0, message, 1 + (uint64_t)message % KEYS);
    }
    log_lab_pass(test, 200 * MS);
}

static void restart_brokers(struct test_cluster *test) {
    for (node_id broker = 0; broker < LOG_LAB_BROKERS; broker++) {
        cluster_crash(test->cluster, broker);
    }
    for (node_id broker = 0; broker < LOG_LAB_BROKERS; broker++) {
        cluster_restart(test->cluster, broker);
    }
    log_lab_pass(test, 2 * SIM_SECOND);
}

/* The sum of the newest message of each key, after messages 1 to `last`. */
static int64_t sum_of_newest(int64_t last) {
    return KEYS * last - KEYS * (KEYS - 1) / 2;
}

START_TEST(a_compacted_topic_has_the_newest_message_of_each_key) {
    struct lg_params params = log_lab_params();
    uint32_t count;
    params.compaction = true;
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    send_range(test, 1, 500);
    log_lab_pass(test, 2 * SIM_SECOND);
    ck_assert_int_eq(log_lab_drain(test, 0, 1, &count), sum_of_newest(500));
    ck_assert_uint_eq(count, KEYS);
    restart_brokers(test);
    ck_assert_int_eq(log_lab_drain(test, 0, 2, &count), sum_of_newest(500));
    send_range(test, 501, 505);
    log_lab_drain(test, 0, 2, &count);
    ck_assert_uint_eq(count, 5);
    restart_brokers(test);
    ck_assert_int_eq(log_lab_drain(test, 0, 3, &count), sum_of_newest(500) + 501 + 502 + 503 + 504 + 505);
    log_lab_end(test);
}
END_TEST

START_TEST(a_slow_group_misses_what_is_too_old) {
    struct lg_params params = log_lab_params();
    uint32_t count;
    params.retention = 3 * SIM_SECOND;
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    send_range(test, 1, 100);
    log_lab_pass(test, 2 * SIM_SECOND);
    send_range(test, 101, 200);
    log_lab_pass(test, 2 * SIM_SECOND);
    for (node_id broker = 0; broker < LOG_LAB_BROKERS; broker++) {
        ck_assert_int_eq(cluster_number(test, broker, "records"), 100);
    }
    restart_brokers(test);
    log_lab_drain(test, 0, 1, &count);
    ck_assert_uint_eq(count, 0); /* they have expired in the meantime */
    send_range(test, 201, 210);
    ck_assert_int_eq(log_lab_drain(test, 0, 1, &count), 2055);
    log_lab_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("cleaning of a log");
    TCase *tests = tcase_create("cleaning of a log");
    tcase_add_test(tests, a_compacted_topic_has_the_newest_message_of_each_key);
    tcase_add_test(tests, a_slow_group_misses_what_is_too_old);
    suite_add_tcase(suite, tests);
    return suite;
}
