/* Zab: every message takes 10 ms, every sync 3 ms. */
#include "models/ext/zab/zab.h"
#include "tests/models/cluster.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = 10 * MS, sync_time = 3 * MS;

static struct zb_params defaults(void) {
    return (struct zb_params){.ping = 50 * MS,
                              .sync_limit = 200 * MS,
                              .init_limit = SIM_SECOND,
                              .vote_wait = 50 * MS,
                              .max_clock_drift_ppm = 500,
                              .snapshot_trailing = 10};
}

/* Runs until one server leads, and all of them serve. If histories are equal, the server with the highest number
 * wins. */
static struct test_cluster *begin(const struct zb_params *params, uint32_t nodes) {
    struct test_cluster *test = cluster_make(&(struct test_options){
        .model = &zb_model, .params = params, .nodes = nodes, .latency_ns = hop, .sync_ns = sync_time});
    cluster_begin(test);
    ck_assert_uint_eq(cluster_run_until_leader(test, SIM_SECOND), nodes - (uint32_t)params->observers - 1);
    cluster_run_until(test, 500 * MS);
    return test;
}

static void end(struct test_cluster *test) {
    cluster_print_violations(test);
    ck_assert_uint_eq(test->broken, 0);
    cluster_end(test);
}

static struct request operation(enum operation_kind kind, int64_t value, uint64_t sequence) {
    return (struct request){.kind = kind,
                            .session = 1,
                            .sequence = sequence,
                            .settled = sequence > 0 ? sequence - 1 : 0,
                            .key = 5,
                            .value = value};
}

/* Sends a request, expects `ok`, and returns how long the reply took. */
static sim_time ask(struct test_cluster *test, node_id to, struct request request, int64_t result) {
    sim_time from = cluster_now(test);
    const struct test_reply *answer = cluster_call(test, 0, to, request, from + 2 * SIM_SECOND);
    ck_assert_ptr_nonnull(answer);
    ck_assert_int_eq(answer->reply.status, REPLY_OK);
    ck_assert_int_eq(answer->reply.value, result);
    return answer->at - from;
}

/* ---- Elections ---- */

/* Votes, and the votes that these change, take two hops. The votes are final if no better vote arrives for 50 ms.
 * Meanwhile the others have sent FOLLOWERINFO. LEADERINFO and ACKEPOCH take two hops and a sync, the leader's own
 * promise takes a sync, and NEWLEADER and its ACK take two hops and a sync. */
START_TEST(the_first_leader_is_established_step_by_step) {
    struct zb_params params = defaults();
    struct test_cluster *test = cluster_make(&(struct test_options){
        .model = &zb_model, .params = &params, .nodes = 3, .latency_ns = hop, .sync_ns = sync_time});
    cluster_begin(test);
    ck_assert_uint_eq(cluster_run_until_leader(test, SIM_SECOND), 2);
    ck_assert_int_eq(cluster_now(test), 6 * hop + 50 * MS + 3 * sync_time);
    end(test);
}
END_TEST

START_TEST(the_server_with_the_most_recent_history_leads) {
    struct zb_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    cluster_crash(test->cluster, 1);
    ask(test, 2, operation(OP_WRITE, 7, 1), 7);
    cluster_run_until(test, cluster_now(test) + 100 * MS);
    cluster_crash(test->cluster, 2);
    cluster_restart(test->cluster, 1);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, 2, cluster_now(test) + 2 * SIM_SECOND), 0);
    ask(test, 1, operation(OP_READ, 0, 0), 7);
    end(test);
}
END_TEST

START_TEST(a_restarted_server_joins_the_present_leader) {
    struct zb_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    uint64_t epoch = cluster_term(test, 2);
    cluster_crash(test->cluster, 0);
    ask(test, 2, operation(OP_WRITE, 7, 1), 7);
    cluster_restart(test->cluster, 0);
    cluster_run_until(test, cluster_now(test) + 300 * MS);
    ck_assert_uint_eq(cluster_current_leader(test), 2);
    ck_assert_uint_eq(cluster_term(test, 2), epoch);
    ask(test, 0, operation(OP_READ, 0, 0), 7);
    end(test);
}
END_TEST

START_TEST(a_minority_serves_nobody) {
    struct zb_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    cluster_crash(test->cluster, 0);
    cluster_crash(test->cluster, 1);
    cluster_run_until(test, cluster_now(test) + 400 * MS);
    const struct test_reply *answer =
        cluster_call(test, 0, 2, operation(OP_READ, 0, 0), cluster_now(test) + SIM_SECOND);
    ck_assert_int_eq(answer->reply.status, REPLY_REDIRECT);
    end(test);
}
END_TEST

/* ---- Broadcast ---- */

/* A write goes to the leader and on to the followers, which sync it. The replies take the same path back. */
START_TEST(a_write_at_the_leader_takes_one_round_and_one_sync) {
    struct zb_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    ck_assert_int_eq(ask(test, 2, operation(OP_WRITE, 7, 1), 7), 4 * hop + sync_time);
    end(test);
}
END_TEST

/* The follower forwards the write to the leader, and later hears of the commit. That adds two hops. */
START_TEST(a_write_at_a_follower_takes_two_hops_more) {
    struct zb_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    ck_assert_int_eq(ask(test, 0, operation(OP_WRITE, 7, 1), 7), 6 * hop + sync_time);
    end(test);
}
END_TEST

START_TEST(a_retry_at_another_server_is_done_once) {
    struct zb_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    ask(test, 0, operation(OP_INCREMENT, 1, 1), 1);
    ask(test, 1, operation(OP_INCREMENT, 1, 1), 1);
    ask(test, 2, operation(OP_INCREMENT, 1, 2), 2);
    end(test);
}
END_TEST

START_TEST(a_leader_replaces_what_was_proposed_but_not_committed) {
    struct zb_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    ask(test, 2, operation(OP_WRITE, 7, 1), 7);
    cluster_crash(test->cluster, 0);
    cluster_crash(test->cluster, 1);
    cluster_ask(test, 0, 2, operation(OP_WRITE, 8, 2));
    cluster_run_until(test, cluster_now(test) + 50 * MS);
    ck_assert_int_eq(cluster_number(test, 2, "last index"), 2);
    cluster_crash(test->cluster, 2);
    cluster_restart(test->cluster, 0);
    cluster_restart(test->cluster, 1);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, 2, cluster_now(test) + 2 * SIM_SECOND), 1);
    ask(test, 0, operation(OP_WRITE, 9, 3), 9);
    cluster_restart(test->cluster, 2);
    cluster_run_until(test, cluster_now(test) + 500 * MS);
    ck_assert_uint_eq(cluster_count_probes(test, PROBE_TRUNCATE, 2), 1);
    ask(test, 2, operation(OP_READ, 0, 0), 9);
    end(test);
}
END_TEST

START_TEST(a_lagging_node_gets_a_snapshot) {
    struct zb_params params = defaults();
    params.snapshot_every = 20;
    struct test_cluster *test = begin(&params, 3);
    cluster_crash(test->cluster, 0);
    for (int64_t i = 1; i <= 50; i++) {
        ask(test, 2, operation(OP_INCREMENT, 1, (uint64_t)i), i);
    }
    ck_assert_int_gt(cluster_number(test, 2, "snapshot"), 50 - params.snapshot_every);
    ck_assert_int_eq(cluster_number(test, 2, "first index"),
                     cluster_number(test, 2, "snapshot") - params.snapshot_trailing + 1);
    cluster_restart(test->cluster, 0);
    cluster_run_until(test, cluster_now(test) + 500 * MS);
    ck_assert_int_eq(cluster_number(test, 0, "snapshot"), 50);
    ask(test, 0, operation(OP_READ, 0, 0), 50);
    cluster_crash(test->cluster, 0); /* it is also on the disk */
    cluster_restart(test->cluster, 0);
    ck_assert_int_eq(cluster_number(test, 0, "applied"), 50);
    cluster_run_until(test, cluster_now(test) + 500 * MS);
    ask(test, 0, operation(OP_INCREMENT, 1, 51), 51);
    end(test);
}
END_TEST

/* 10% of the messages are lost, 10% are duplicated, and messages are reordered. The streams between servers hide
 * that. */
START_TEST(a_bad_network_only_makes_it_slower) {
    struct zb_params params = defaults();
    struct test_cluster *test =
        cluster_make(&(struct test_options){.model = &zb_model,
                                            .params = &params,
                                            .latency = {.kind = DIST_UNIFORM, .a = 1e6, .b = 2e7},
                                            .loss = 0.1,
                                            .duplicate = 0.1,
                                            .sync_ns = sync_time});
    cluster_begin(test);
    cluster_run_until(test, 20 * SIM_SECOND);
    for (uint64_t i = 1; i <= 500; i++) {
        cluster_ask(test, 0, (node_id)(i % 3), operation(OP_INCREMENT, 1, i));
        cluster_run_until(test, cluster_now(test) + 5 * MS);
    }
    cluster_run_until(test, cluster_now(test) + 2 * SIM_SECOND);
    ck_assert_int_gt(cluster_number(test, 0, "applied"), 300);
    ck_assert_int_eq(cluster_number(test, 0, "applied"), cluster_number(test, 1, "applied"));
    ck_assert_int_eq(cluster_number(test, 0, "applied"), cluster_number(test, 2, "applied"));
    end(test);
}
END_TEST

START_TEST(observers_read_and_do_not_vote) {
    struct zb_params params = defaults();
    params.observers = 2;
    struct test_cluster *test = begin(&params, 5);
    ck_assert_int_eq(ask(test, 4, operation(OP_WRITE, 7, 1), 7), 6 * hop + sync_time);
    ck_assert_int_eq(ask(test, 3, operation(OP_READ, 0, 0), 7), 2 * hop);
    cluster_crash(test->cluster, 0);
    cluster_crash(test->cluster, 1); /* a majority of all servers is up, but not of the voters */
    cluster_run_until(test, cluster_now(test) + SIM_SECOND);
    ck_assert_uint_eq(cluster_current_leader(test), NODE_NONE);
    cluster_restart(test->cluster, 0);
    ck_assert_uint_eq(cluster_run_until_leader(test, cluster_now(test) + 2 * SIM_SECOND), 2);
    cluster_run_until(test, cluster_now(test) + 500 * MS);
    ask(test, 4, operation(OP_READ, 0, 0), 7);
    end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("zab");
    TCase *tests = tcase_create("zab");
    tcase_add_test(tests, the_first_leader_is_established_step_by_step);
    tcase_add_test(tests, the_server_with_the_most_recent_history_leads);
    tcase_add_test(tests, a_restarted_server_joins_the_present_leader);
    tcase_add_test(tests, a_minority_serves_nobody);
    tcase_add_test(tests, a_write_at_the_leader_takes_one_round_and_one_sync);
    tcase_add_test(tests, a_write_at_a_follower_takes_two_hops_more);
    tcase_add_test(tests, a_retry_at_another_server_is_done_once);
    tcase_add_test(tests, a_leader_replaces_what_was_proposed_but_not_committed);
    tcase_add_test(tests, a_lagging_node_gets_a_snapshot);
    tcase_add_test(tests, a_bad_network_only_makes_it_slower);
    tcase_add_test(tests, observers_read_and_do_not_vote);
    suite_add_tcase(suite, tests);
    return suite;
}
