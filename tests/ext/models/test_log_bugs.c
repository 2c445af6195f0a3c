/* Rules of the log that fix a known bug: what happens with and without each rule. */
#include "tests/ext/models/log_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

enum { MESSAGES = 10 };

static const struct selector everybody = {.kind = SELECT_ALL};

static void send_all(struct test_cluster *test) {
    for (int64_t message = 1; message <= MESSAGES; message++) {
        log_lab_send_time(test, 0, message);
    }
}

static uint32_t count_left(struct test_cluster *test) {
    uint32_t count;
    log_lab_drain(test, 0, 1, &count);
    log_lab_end(test);
    return count;
}

/* KIP-101: a leader crashes, and so does the next one, right after the third replica has heard of it. That replica
 * has all messages, but does not know that the last one is committed. */
static uint32_t left_after_two_leaders(enum lg_bug bug) {
    struct lg_params params = log_lab_params();
    params.bug = (int32_t)bug;
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    send_all(test);
    cluster_crash(test->cluster, 0);
    int64_t led = cluster_number(test, 1, "partitions led");
    while (cluster_number(test, 1, "partitions led") == led) {
        ck_assert(cluster_step(test, cluster_now(test) + SIM_SECOND));
    }
    ck_assert_uint_eq(cluster_current_leader(test), 1); /* this node is the controller, so it knows first */
    /* The third replica knows its leader, but the leader does not know what the replica has. */
    log_lab_pass(test, 15 * MS);
    cluster_crash(test->cluster, 1);
    cluster_restart(test->cluster, 0);
    log_lab_pass(test, 3 * SIM_SECOND);
    return count_left(test);
}

START_TEST(a_follower_keeps_what_its_next_leader_has) {
    ck_assert_uint_eq(left_after_two_leaders(LG_BUG_NONE), MESSAGES);
    ck_assert_uint_lt(left_after_two_leaders(LG_BUG_K02), MESSAGES);
}
END_TEST

static const struct fault_config mute = {.name = "mute",
                                         .kind = FAULT_DROP_MESSAGES,
                                         .at = 1500 * MS,
                                         .length = SIM_SECOND,
                                         .targets = {&everybody, 1},
                                         .message = "log.fetch",
                                         .probability = 1};

/* KIP-966: for a second, no follower reaches the leader, and all fall out of sync. Then the leader loses power, and
 * with it everything that its operating system had not yet flushed. */
static struct test_cluster *lose_the_last_in_sync(const struct lg_params *params) {
    struct test_cluster *test = cluster_make(&(struct test_options){.model = &lg_model,
                                                                    .params = params,
                                                                    .nodes = LOG_LAB_BROKERS + 1,
                                                                    .latency_ns = LOG_LAB_HOP,
                                                                    .sync_later = 60 * SIM_SECOND,
                                                                    .faults = &mute,
                                                                    .fault_count = 1});
    cluster_begin(test);
    cluster_run_until(test, 500 * MS);
    send_all(test);
    cluster_run_until(test, 2400 * MS);
    cluster_crash(test->cluster, 0);
    cluster_run_until(test, 4 * SIM_SECOND);
    cluster_restart(test->cluster, 0);
    log_lab_pass(test, 3 * SIM_SECOND);
    return test;
}

static uint32_t left_by_the_last_in_sync(bool eligible_replicas) {
    struct lg_params params = log_lab_params();
    params.eligible_replicas = eligible_replicas;
    return count_left(lose_the_last_in_sync(&params));
}

START_TEST(a_node_that_lost_its_memory_does_not_lead) {
    ck_assert_uint_eq(left_by_the_last_in_sync(true), MESSAGES);
    ck_assert_uint_eq(left_by_the_last_in_sync(false), 0);
}
END_TEST

/* KIP-360: the leader has forgotten the producer, whose next messages do not follow those that it has. */
START_TEST(a_producer_starts_again_after_its_messages_are_lost) {
    struct lg_params params = log_lab_params();
    params.eligible_replicas = false;
    struct test_cluster *test = lose_the_last_in_sync(&params);
    ck_assert_int_lt(log_lab_send_time(test, 0, MESSAGES + 1), 200 * MS);
    ck_assert_int_lt(log_lab_send_time(test, 0, MESSAGES + 2), 100 * MS);
    ck_assert_uint_eq(count_left(test), 2);
}
END_TEST

/* A broker that restarts repeatedly changes the metadata image faster than replies arrive, so the replies refer to old
 * images. */
START_TEST(answers_about_old_images_make_no_storm) {
    struct lg_params params = log_lab_params();
    struct test_cluster *test = cluster_make(&(struct test_options){.model = &lg_model,
                                                                    .params = &params,
                                                                    .nodes = LOG_LAB_BROKERS + 1,
                                                                    .latency_ns = 50 * MS,
                                                                    .sync_ns = LOG_LAB_SYNC,
                                                                    .duplicate = 0.8});
    cluster_begin(test);
    for (int i = 1; i <= 40; i++) {
        cluster_run_until(test, SIM_SECOND + i * 100 * MS);
        cluster_crash(test->cluster, 2);
        cluster_restart(test->cluster, 2);
    }
    ck_assert_uint_lt(world_events(test->world), 20000);
    log_lab_end(test);
}
END_TEST

/* For two seconds no message reaches the leader, and the producer gives up on its first message. */
static struct test_cluster *give_up_the_first(struct lg_params *params, sim_time second_at, uint64_t *second) {
    static const struct fault_config deaf = {.name = "deaf",
                                             .kind = FAULT_DROP_MESSAGES,
                                             .at = SIM_SECOND,
                                             .length = 2 * SIM_SECOND,
                                             .targets = {&everybody, 1},
                                             .message = "log.produce",
                                             .probability = 1};
    params->delivery_timeout = 2 * SIM_SECOND;
    params->request_timeout = SIM_SECOND;
    struct test_cluster *test = cluster_make(&(struct test_options){.model = &lg_model,
                                                                    .params = params,
                                                                    .nodes = LOG_LAB_BROKERS + 1,
                                                                    .latency_ns = LOG_LAB_HOP,
                                                                    .sync_ns = LOG_LAB_SYNC,
                                                                    .duplicate = 0.5,
                                                                    .faults = &deaf,
                                                                    .fault_count = 1});
    cluster_begin(test);
    cluster_run_until(test, 1100 * MS);
    uint64_t first = log_lab_send(test, 0, 1, 0);
    cluster_run_until(test, second_at);
    *second = log_lab_send(test, 0, 2, 0);
    cluster_run_until(test, 3150 * MS);
    ck_assert_int_eq(cluster_reply_to(test, first)->reply.status, REPLY_UNKNOWN);
    return test;
}

/* The second message was sent, and may still be appended if the first one arrives after all. Until the producer gives
 * up on it too, it resends the message periodically. It does not resend after each rejection, because a network that
 * duplicates messages would multiply the rejections. */
START_TEST(what_follows_a_missing_message_makes_no_storm) {
    struct lg_params params = log_lab_params();
    uint64_t second;
    struct test_cluster *test = give_up_the_first(&params, 2 * SIM_SECOND, &second);
    uint64_t events = world_events(test->world);
    cluster_run_until(test, 3400 * MS);
    ck_assert_uint_lt(world_events(test->world) - events, 1000);
    cluster_run_until(test, 5 * SIM_SECOND);
    ck_assert_int_eq(cluster_reply_to(test, second)->reply.status, REPLY_UNKNOWN);
    ck_assert_int_lt(log_lab_send_time(test, 0, 3), 100 * MS);
    log_lab_end(test);
}
END_TEST

START_TEST(what_was_not_sent_yet_does_not_wait_for_a_missing_message) {
    struct lg_params params = log_lab_params();
    uint64_t second;
    struct test_cluster *test = give_up_the_first(&params, 2500 * MS, &second);
    log_lab_pass(test, 50 * MS);
    ck_assert_ptr_nonnull(cluster_reply_to(test, second));
    ck_assert_int_eq(cluster_reply_to(test, second)->reply.status, REPLY_OK);
    log_lab_end(test);
}
END_TEST

/* KIP-890: a duplicate of a transaction's write arrives long after the transaction, and before the next one ends. */
static uint32_t count_with_late_copy(enum lg_bug bug) {
    struct lg_params params = log_lab_params();
    params.bug = (int32_t)bug;
    struct fault_config fault = {.name = "echo",
                                 .kind = FAULT_DEGRADE,
                                 .at = 600 * MS,
                                 .length = SIM_SECOND,
                                 .targets = {&everybody, 1},
                                 .to = {&everybody, 1},
                                 .duplicate = 1,
                                 .replay_after = dist_constant(3 * SIM_SECOND)};
    struct test_cluster *test = log_lab_begin(&params, 1, &fault);
    for (int64_t message = 1; message <= 2; message++) {
        cluster_run_until(test, message == 1 ? SIM_SECOND : 5 * SIM_SECOND);
        struct operation_part part = {.kind = OP_SEND, .key = 1, .value = message};
        struct request request = {.kind = OP_TRANSACTION, .session = 1, .sequence = (uint64_t)message};
        request.value = cluster_parts_add(test->cluster, &part, 1);
        cluster_ask(test, 0, LOG_LAB_BROKERS, request);
    }
    log_lab_pass(test, SIM_SECOND);
    return count_left(test);
}

START_TEST(what_comes_late_joins_no_other_transaction) {
    ck_assert_uint_eq(count_with_late_copy(LG_BUG_NONE), 2);
    ck_assert_uint_eq(count_with_late_copy(LG_BUG_K05), 3);
}
END_TEST

/* redpanda-data/redpanda, issue 6018: a transaction's coordinator crashes between its beginning and its end, and the
 * next one does not know which partitions took part. */
static uint32_t count_with_dead_coordinator(enum lg_bug bug) {
    struct lg_params params = log_lab_params();
    params.bug = (int32_t)bug;
    struct fault_config fault = {.name = "lose",
                                 .kind = FAULT_DROP_MESSAGES,
                                 .at = SIM_SECOND,
                                 .length = SIM_SECOND,
                                 .targets = {&everybody, 1},
                                 .message = "log.end",
                                 .probability = 1};
    struct test_cluster *test = log_lab_begin(&params, 1, &fault);
    cluster_run_until(test, 1100 * MS);
    struct operation_part part = {.kind = OP_SEND, .key = 1, .value = 1};
    struct request request = {.kind = OP_TRANSACTION, .session = 1, .sequence = 1};
    request.value = cluster_parts_add(test->cluster, &part, 1);
    uint64_t call = cluster_ask(test, 0, LOG_LAB_BROKERS, request);
    cluster_run_until(test, 1400 * MS);
    cluster_crash(test->cluster, lg_replica(&params, lg_coordinating(&params, probe_hash(2, request.session)), 0));
    log_lab_pass(test, 3 * SIM_SECOND);
    ck_assert_int_eq(cluster_reply_to(test, call)->reply.status, REPLY_OK);
    return count_left(test);
}

START_TEST(a_new_coordinator_knows_what_took_part_in_a_transaction) {
    ck_assert_uint_eq(count_with_dead_coordinator(LG_BUG_NONE), 1);
    ck_assert_uint_eq(count_with_dead_coordinator(LG_BUG_K07), 0);
}
END_TEST

/* Client 0 receives half of the messages, and is paused just before it acknowledges them. Client 1 takes over and reads
 * everything; then client 0 wakes up. Returns how many messages the group gets after that. */
static uint32_t read_again_after_zombie(enum lg_bug bug) {
    struct lg_params params = log_lab_params();
    params.bug = (int32_t)bug;
    const struct selector zombie = {.kind = SELECT_NODE, .index = LOG_LAB_BROKERS};
    struct fault_config fault = {
        .name = "sleep", .kind = FAULT_PAUSE, .at = 2 * SIM_SECOND, .length = 5 * SIM_SECOND, .targets = {&zombie, 1}};
    struct test_cluster *test = log_lab_begin(&params, 2, &fault);
    struct operation_part parts[PARTS_MOST];
    uint32_t count;
    send_all(test);
    ck_assert_uint_eq(log_lab_receive(test, 0, 1, MESSAGES / 2, parts), MESSAGES / 2);
    cluster_run_until(test, 2100 * MS);
    struct request request = {.kind = OP_ACKNOWLEDGE, .session = 1, .sequence = test->calls + 1};
    request.value = cluster_parts_add(test->cluster, parts, MESSAGES / 2);
    uint64_t call = cluster_ask(test, 0, LOG_LAB_BROKERS, request);
    log_lab_pass(test, 2 * SIM_SECOND);
    log_lab_drain(test, 1, 1, &count);
    ck_assert_uint_eq(count, MESSAGES);
    cluster_run_until(test, 8 * SIM_SECOND);
    ck_assert_int_eq(cluster_reply_to(test, call)->reply.status, REPLY_FAIL);
    cluster_crash(test->cluster, LOG_LAB_BROKERS);
    cluster_crash(test->cluster, LOG_LAB_BROKERS + 1);
    cluster_restart(test->cluster, LOG_LAB_BROKERS + 1);
    log_lab_pass(test, 2 * SIM_SECOND);
    log_lab_drain(test, 1, 1, &count);
    log_lab_end(test);
    return count;
}

START_TEST(a_member_of_the_past_turns_no_group_back) {
    ck_assert_uint_eq(read_again_after_zombie(LG_BUG_NONE), 0);
    ck_assert_uint_eq(read_again_after_zombie(LG_BUG_K08), MESSAGES / 2);
}
END_TEST

/* A consumer receives all messages and crashes before it has processed them. */
static uint32_t left_by_dead_consumer(enum lg_bug bug) {
    struct lg_params params = log_lab_params();
    params.bug = (int32_t)bug;
    struct test_cluster *test = log_lab_begin(&params, 1, NULL);
    struct operation_part parts[PARTS_MOST];
    send_all(test);
    ck_assert_uint_eq(log_lab_receive(test, 0, 1, MESSAGES, parts), MESSAGES);
    log_lab_pass(test, 100 * MS);
    cluster_crash(test->cluster, LOG_LAB_BROKERS);
    cluster_restart(test->cluster, LOG_LAB_BROKERS);
    log_lab_pass(test, 2 * SIM_SECOND);
    return count_left(test);
}

START_TEST(unprocessed_messages_are_not_committed) {
    ck_assert_uint_eq(left_by_dead_consumer(LG_BUG_NONE), MESSAGES);
    ck_assert_uint_eq(left_by_dead_consumer(LG_BUG_K06), 0);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("bugs of logs");
    TCase *tests = tcase_create("bugs of logs");
    tcase_add_test(tests, a_follower_keeps_what_its_next_leader_has);
    tcase_add_test(tests, a_node_that_lost_its_memory_does_not_lead);
    tcase_add_test(tests, a_producer_starts_again_after_its_messages_are_lost);
    tcase_add_test(tests, answers_about_old_images_make_no_storm);
    tcase_add_test(tests, what_follows_a_missing_message_makes_no_storm);
    tcase_add_test(tests, what_was_not_sent_yet_does_not_wait_for_a_missing_message);
    tcase_add_test(tests, what_comes_late_joins_no_other_transaction);
    tcase_add_test(tests, a_new_coordinator_knows_what_took_part_in_a_transaction);
    tcase_add_test(tests, a_member_of_the_past_turns_no_group_back);
    tcase_add_test(tests, unprocessed_messages_are_not_committed);
    suite_add_tcase(suite, tests);
    return suite;
}
