/* The log under random faults: brokers crash one after another while the network loses and duplicates messages. */
#include "tests/ext/models/log_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

enum { MESSAGES = 2000, PARTITIONS = 4, KEYS = 7 };

struct sent {
    uint64_t calls[MESSAGES + 1];
};

/* One message every 5 ms. A broker crashes every 300 ms, and is back 500 ms later. */
static void send_in_storm(struct test_cluster *test, struct sent *sent, uint64_t seed) {
    for (int64_t message = 1; message <= MESSAGES; message++) {
        sent->calls[message] = log_lab_send(test, 0, message, 1 + (uint64_t)message % KEYS);
        log_lab_pass(test, 5 * MS);
        node_id broker = (node_id)(probe_hash(seed, (uint64_t)message / 160) % LOG_LAB_BROKERS);
        if (message % 160 == 60 && cluster_is_up(test->cluster, broker)) {
            cluster_crash(test->cluster, broker);
        } else if (message % 160 == 159 && !cluster_is_up(test->cluster, broker)) {
            cluster_restart(test->cluster, broker);
        }
    }
    for (node_id broker = 0; broker < LOG_LAB_BROKERS; broker++) {
        if (!cluster_is_up(test->cluster, broker)) {
            cluster_restart(test->cluster, broker);
        }
    }
    log_lab_pass(test, 15 * SIM_SECOND);
}

static struct test_cluster *make(const struct lg_params *params, uint64_t seed) {
    struct test_cluster *test =
        cluster_make(&(struct test_options){.model = &lg_model,
                                            .params = params,
                                            .seed = seed,
                                            .nodes = LOG_LAB_BROKERS + 1,
                                            .latency = {.kind = DIST_EXPONENTIAL, .a = 3.0 * MS},
                                            .sync = {.kind = DIST_EXPONENTIAL, .a = 2.0 * MS},
                                            .loss = 0.02,
                                            .duplicate = 0.05});
    cluster_begin(test);
    return test;
}

struct outcome {
    /* `denied` counts messages that were read although the producer was told that they failed. */
    uint32_t acknowledged, lost, doubled, disordered, denied;
};

static void read_all(struct test_cluster *test, int64_t *offsets, struct outcome *outcome) {
    struct operation_part parts[PARTS_MOST];
    uint64_t last[KEYS] = {0};
    uint32_t count;
    while ((count = log_lab_receive(test, 0, 1, PARTS_MOST, parts)) > 0) {
        for (uint32_t i = 0; i < count; i++) {
            uint64_t message = (uint64_t)parts[i].value;
            /* A consumer that lost its position reads the same message again, at the same offset. */
            if (offsets[message] != 0) {
                outcome->doubled += parts[i].expected != offsets[message];
                continue;
            }
            outcome->disordered += message < last[message % KEYS];
            last[message % KEYS] = message;
            offsets[message] = parts[i].expected;
        }
    }
}

static struct outcome run_random_faults(enum lg_bug bug, uint64_t seed) {
    struct lg_params params = log_lab_params();
    static struct sent sent;
    int64_t offsets[MESSAGES + 1] = {0}; /* offset of each message, plus 1; 0: not read */
    struct outcome outcome = {0};
    params.partitions = PARTITIONS;
    params.bug = (int32_t)bug;
    struct test_cluster *test = make(&params, seed);
    send_in_storm(test, &sent, seed);
    read_all(test, offsets, &outcome);
    for (uint32_t message = 1; message <= MESSAGES; message++) {
        const struct test_reply *reply = cluster_reply_to(test, sent.calls[message]);
        ck_assert_ptr_nonnull(reply);
        outcome.acknowledged += reply->reply.status == REPLY_OK;
        outcome.lost += reply->reply.status == REPLY_OK && offsets[message] == 0;
        outcome.denied += reply->reply.status == REPLY_FAIL && offsets[message] != 0;
    }
    log_lab_end(test);
    return outcome;
}

START_TEST(what_was_acknowledged_comes_once_and_in_order) {
    struct outcome outcome = run_random_faults(LG_BUG_NONE, (uint64_t)_i);
    ck_assert_uint_gt(outcome.acknowledged, MESSAGES * 9 / 10);
    ck_assert_uint_eq(outcome.lost, 0);
    ck_assert_uint_eq(outcome.doubled, 0);
    ck_assert_uint_eq(outcome.disordered, 0);
    ck_assert_uint_eq(outcome.denied, 0);
}
END_TEST

START_TEST(new_numbers_for_old_messages_double_them) {
    uint32_t doubled = 0;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        doubled += run_random_faults(LG_BUG_K04, seed).doubled;
    }
    ck_assert_uint_gt(doubled, 0);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("log under random faults");
    TCase *tests = tcase_create("log under random faults");
    tcase_add_loop_test(tests, what_was_acknowledged_comes_once_and_in_order, 1, 21);
    tcase_add_test(tests, new_numbers_for_old_messages_double_them);
    suite_add_tcase(suite, tests);
    return suite;
}
