/* Queues with copies on three nodes: what a crash costs, and what it does not affect. */
#include "tests/models/queue_lab.h"
#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = QUEUE_LAB_HOP, sync_time = QUEUE_LAB_SYNC;

static struct mq_params mirrored(void) {
    struct mq_params params = queue_lab_params();
    params.mirrors = MQ_MIRRORS_QUORUM;
    return params;
}

static void fail_over(struct queue_lab *lab) {
    node_id former = lab->broker;
    cluster_crash(lab->test->cluster, former);
    lab->broker = cluster_run_until_other_leader(lab->test, former, cluster_now(lab->test) + 2 * SIM_SECOND);
    ck_assert_uint_ne(lab->broker, NODE_NONE);
    queue_lab_pass(lab, 100 * MS);
}

START_TEST(a_mirrored_message_waits_for_the_disk_of_another_node) {
    struct mq_params params = mirrored();
    struct queue_lab lab = queue_lab_begin(&mq_queue_model, 3, &params);
    sim_time asked = cluster_now(lab.test);
    ck_assert_int_eq(queue_lab_wait(&lab, queue_lab_ask(&lab, 0, OP_SEND, 7, 0))->at, asked + 4 * hop + sync_time);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(any_node_knows_which_one_has_the_queue) {
    struct mq_params params = mirrored();
    struct queue_lab lab = queue_lab_begin(&mq_queue_model, 3, &params);
    node_id leader = lab.broker;
    lab.broker = (leader + 1) % 3;
    const struct test_reply *reply = queue_lab_wait(&lab, queue_lab_ask(&lab, 0, OP_SEND, 7, 0));
    ck_assert_int_eq(reply->reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(reply->reply.hint, leader);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(without_mirrors_each_queue_has_a_node_of_its_own) {
    struct mq_params params = queue_lab_params();
    struct queue_lab lab = queue_lab_begin(&mq_queue_model, 3, &params);
    node_id home = queue_lab_home(&lab, QUEUE_LAB_KEY);
    for (lab.broker = 0; lab.broker < 3; lab.broker++) {
        const struct test_reply *reply = queue_lab_wait(&lab, queue_lab_ask(&lab, 0, OP_SEND, 7, 0));
        ck_assert_int_eq(reply->reply.status, lab.broker == home ? REPLY_OK : REPLY_REDIRECT);
        ck_assert_uint_eq(reply->reply.hint, lab.broker == home ? NODE_NONE : home);
    }
    queue_lab_end(&lab);
}
END_TEST

START_TEST(dead_letters_find_the_node_that_has_their_queue) {
    enum { elsewhere = 97 };
    struct mq_params params = queue_lab_params();
    params.dead_letters = elsewhere;
    params.max_deliveries = 1;
    params.visibility = 100 * MS;
    struct queue_lab lab = queue_lab_begin(&mq_queue_model, 3, &params);
    lab.broker = queue_lab_home(&lab, QUEUE_LAB_KEY);
    node_id there = queue_lab_home(&lab, elsewhere);
    ck_assert_uint_ne(lab.broker, there);
    ck_assert_int_eq(queue_lab_send(&lab, 7, 0), REPLY_OK);
    ck_assert_int_eq(queue_lab_next(&lab, 1, 0), 7);
    queue_lab_pass(&lab, 200 * MS);
    ck_assert_int_eq(cluster_number(lab.test, lab.broker, "messages"), 0);
    struct request dead = {.kind = OP_RECEIVE, .session = 9, .sequence = 1, .key = elsewhere};
    struct operation_part part;
    ck_assert_uint_eq(
        queue_lab_parts(&lab, cluster_call(lab.test, 3, there, dead, cluster_now(lab.test) + SIM_SECOND), &part), 1);
    ck_assert_int_eq(part.value, 7);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(messages_survive_the_leader_and_what_was_under_way_comes_again) {
    struct mq_params params = mirrored();
    struct queue_lab lab = queue_lab_begin(&mq_queue_model, 3, &params);
    struct operation_part parts[PARTS_MOST];
    for (int64_t i = 1; i <= 5; i++) {
        ck_assert_int_eq(queue_lab_send(&lab, i, 0), REPLY_OK);
    }
    ck_assert_uint_eq(queue_lab_receive(&lab, 1, 0, 2, parts), 2);
    ck_assert_int_eq(queue_lab_acknowledge(&lab, 1, parts, 1), REPLY_OK);
    fail_over(&lab);
    ck_assert_int_eq(queue_lab_next(&lab, 2, 0), 3);
    queue_lab_pass(&lab, params.visibility);
    ck_assert_int_eq(queue_lab_next(&lab, 2, 0), 2);
    ck_assert_int_eq(cluster_number(lab.test, lab.broker, "messages"), 4);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(a_retry_at_the_next_leader_is_no_second_message) {
    struct mq_params params = mirrored();
    struct queue_lab lab = queue_lab_begin(&mq_queue_model, 3, &params);
    ck_assert_int_eq(queue_lab_send(&lab, 7, 0), REPLY_OK);
    fail_over(&lab);
    lab.sequences[0]--;
    ck_assert_int_eq(queue_lab_send(&lab, 7, 0), REPLY_OK);
    ck_assert_int_eq(cluster_number(lab.test, lab.broker, "messages"), 1);
    queue_lab_end(&lab);
}
END_TEST

START_TEST(a_node_that_was_away_for_long_gets_a_snapshot) {
    struct mq_params params = mirrored();
    params.snapshot_every = 20;
    struct queue_lab lab = queue_lab_begin(&mq_queue_model, 3, &params);
    node_id away = (lab.broker + 1) % 3;
    struct operation_part part;
    cluster_crash(lab.test->cluster, away);
    for (int64_t i = 1; i <= 40; i++) {
        ck_assert_int_eq(queue_lab_send(&lab, i, 0), REPLY_OK);
        if (i > 3) {
            ck_assert_uint_eq(queue_lab_receive(&lab, 1, 0, 1, &part), 1);
            ck_assert_int_eq(queue_lab_acknowledge(&lab, 1, &part, 1), REPLY_OK);
        }
    }
    ck_assert_int_eq(cluster_number(lab.test, away, "messages"), -1);
    cluster_restart(lab.test->cluster, away);
    queue_lab_pass(&lab, SIM_SECOND);
    ck_assert_int_eq(cluster_number(lab.test, away, "applied"), cluster_number(lab.test, lab.broker, "applied"));
    ck_assert_int_eq(cluster_number(lab.test, away, "messages"), 3);
    ck_assert_int_gt(cluster_number(lab.test, away, "first index"), 1);
    queue_lab_end(&lab);
}
END_TEST

/* Clients' messages can get lost too, so this retries until there is a reply. */
static const struct test_reply *insist(struct test_cluster *test, struct request request) {
    const struct test_reply *reply = NULL;
    for (int i = 0; i < 20 && reply == NULL; i++) {
        reply = cluster_call(test, 2, cluster_current_leader(test), request, cluster_now(test) + 200 * MS);
    }
    ck_assert_ptr_nonnull(reply);
    return reply;
}

/* Crashes, torn writes and partitions for a minute, while messages are sent and handled. The logs must not diverge,
 * and at the end every confirmed message has been delivered or is still there. */
START_TEST(confirmed_messages_survive_random_faults) {
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct mq_params params = mirrored();
        params.snapshot_every = 50;
        struct test_cluster *test =
            cluster_make(&(struct test_options){.model = &mq_queue_model,
                                                .params = &params,
                                                .nodes = 3,
                                                .seed = seed,
                                                .latency = {.kind = DIST_UNIFORM, .a = 1e6, .b = 9e6},
                                                .sync_ns = 2 * MS,
                                                .loss = 0.05,
                                                .duplicate = 0.05});
        enum { MESSAGES = 600 };
        uint64_t calls[MESSAGES], polls[MESSAGES];
        bool is_there[MESSAGES] = {false};
        cluster_begin(test);
        for (uint32_t i = 0; i < MESSAGES; i++) {
            cluster_run_until(test, (sim_time)(i + 10) * 20 * MS);
            node_id victim = (node_id)((seed + i / 60) % 3);
            if (i % 60 == 20) {
                cluster_crash(test->cluster, victim);
            } else if (i % 60 == 40) {
                cluster_restart(test->cluster, victim);
            }
            node_id leader = cluster_current_leader(test);
            leader = leader == NODE_NONE ? 0 : leader;
            struct request send = {.kind = OP_SEND, .session = 1, .sequence = i + 1, .key = 5, .value = (int64_t)i + 1};
            struct request poll = {.kind = OP_RECEIVE, .session = 2, .sequence = i + 1, .key = 5, .value = 1};
            calls[i] = cluster_ask(test, 0, leader, send);
            polls[i] = cluster_ask(test, 1, leader, poll);
        }
        cluster_run_until(test, cluster_now(test) + 2 * SIM_SECOND);
        uint32_t confirmed = 0, count;
        for (uint32_t i = 0; i < MESSAGES; i++) {
            const struct test_reply *reply = cluster_reply_to(test, polls[i]);
            const struct operation_part *parts =
                cluster_parts(test->cluster, reply != NULL ? reply->reply.value : 0, &count);
            if (count > 0) {
                is_there[parts->value - 1] = true;
            }
        }
        ck_assert_uint_ne(cluster_current_leader(test), NODE_NONE);
        for (uint64_t sequence = 1; sequence <= MESSAGES;
             sequence++) { /* the remaining messages go to another consumer */
            struct request poll = {.kind = OP_RECEIVE, .session = 3, .sequence = sequence, .key = 5, .value = 64};
            const struct operation_part *parts = cluster_parts(test->cluster, insist(test, poll)->reply.value, &count);
            if (count == 0) {
                break;
            }
            for (uint32_t i = 0; i < count; i++) {
                is_there[parts[i].value - 1] = true;
            }
        }
        for (uint32_t i = 0; i < MESSAGES; i++) {
            const struct test_reply *reply = cluster_reply_to(test, calls[i]);
            bool is_confirmed = reply != NULL && reply->reply.status == REPLY_OK;
            confirmed += is_confirmed;
            ck_assert_msg(!is_confirmed || is_there[i], "seed %llu: message %u is lost", (unsigned long long)seed,
                          i + 1);
        }
        ck_assert_uint_gt(confirmed, MESSAGES / 2);
        cluster_print_violations(test);
        ck_assert_uint_eq(test->broken, 0);
        cluster_end(test);
    }
}
END_TEST

/* A paused node wakes up, acknowledges the entries that waited for it, and then gets an older snapshot. If it dropped
 * the acknowledged entries for that snapshot, and the leader replied to each rejection at once, the two would exchange
 * messages forever. */
START_TEST(a_node_that_wakes_up_to_late_messages_starts_no_storm) {
    static const char scenario[] =
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"5s\", \"network\": {\"latency\": "
        "{\"lognormal\": {\"median\": \"220us\", "
        "\"sigma\": 0.3}}, \"duplicate\": 0.1}, \"systems\": {\"q\": {\"model\": \"queue\", \"nodes\": 5, \"disk\": "
        "{\"sync\": {\"exponential\": {\"mean\": \"1.4ms\"}}}, \"params\": {\"visibility\": \"17s\", \"length\": 10, "
        "\"election_timeout\": [\"84ms\", \"170ms\"], \"heartbeat\": \"21ms\", \"snapshot_every\": 1}}}, "
        "\"workload\": {\"kind\": \"queue\", \"clients\": 6, \"consumers\": 3, \"batch\": 2, \"work\": \"12ms\", "
        "\"arrivals\": {\"closed\": {\"think\": {\"exponential\": {\"mean\": \"69ms\"}}}}, \"deadline\": \"320ms\"}, "
        "\"faults\": [{\"name\": \"p\", \"at\": \"200ms\", \"every\": \"280ms\", \"count\": 17, \"for\": \"95ms\", "
        "\"pause\": \"q/3\"}, {\"name\": \"cut\", \"at\": \"200ms\", \"every\": \"130ms\", \"jitter\": \"130ms\", "
        "\"for\": "
        "\"60ms\", \"partition\": {\"isolate\": \"minority\"}}]}";
    for (uint64_t seed = 1; seed <= 60; seed++) {
        ck_assert_double_le(whole_run(scenario, seed, "messages_per_op"), 40);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("mirrored queues");
    TCase *tests = tcase_create("mirrored queues");
    tcase_add_test(tests, a_mirrored_message_waits_for_the_disk_of_another_node);
    tcase_add_test(tests, any_node_knows_which_one_has_the_queue);
    tcase_add_test(tests, without_mirrors_each_queue_has_a_node_of_its_own);
    tcase_add_test(tests, dead_letters_find_the_node_that_has_their_queue);
    tcase_add_test(tests, messages_survive_the_leader_and_what_was_under_way_comes_again);
    tcase_add_test(tests, a_retry_at_the_next_leader_is_no_second_message);
    tcase_add_test(tests, a_node_that_was_away_for_long_gets_a_snapshot);
    tcase_add_test(tests, confirmed_messages_survive_random_faults);
    tcase_add_test(tests, a_node_that_wakes_up_to_late_messages_starts_no_storm);
    suite_add_tcase(suite, tests);
    return suite;
}
