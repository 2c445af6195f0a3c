/* libraft, step by step: every message takes 10 ms, every sync 3 ms. If the build lacks the library, there is
 * nothing to test. */
#include "models/ext/libraft/model.h"
#include "models/ext/libraft/parameters.h"
#include "models/registry.h"
#include "sim/engine/snapshot.h"
#include "tests/models/cluster.h"
#include "tests/support/check_main.h"

#include <stdio.h>

#define MS SIM_MILLISECOND
static const sim_time hop = 10 * MS, sync_time = 3 * MS;

static struct lr_params defaults(void) {
    return (struct lr_params){.election_timeout = 150 * MS,
                              .heartbeat = 50 * MS,
                              .pre_vote = true,
                              .reads = LR_READS_BARRIER,
                              .snapshot_trailing = 10,
                              .snapshot_timeout = SIM_SECOND,
                              .catch_up_rounds = 10,
                              .catch_up_round = 5 * SIM_SECOND};
}

static struct test_cluster *begin_with(const struct lr_params *params, uint32_t nodes,
                                       const struct fault_config *faults, uint32_t fault_count) {
    struct test_cluster *test = cluster_make(&(struct test_options){.model = &lr_model,
                                                                    .params = params,
                                                                    .nodes = nodes,
                                                                    .latency_ns = hop,
                                                                    .sync_ns = sync_time,
                                                                    .faults = faults,
                                                                    .fault_count = fault_count});
    cluster_begin(test);
    ck_assert_uint_ne(cluster_run_until_leader(test, 2 * SIM_SECOND), NODE_NONE);
    cluster_run_until(test, 2 * SIM_SECOND);
    return test;
}

static struct test_cluster *begin(const struct lr_params *params, uint32_t nodes) {
    return begin_with(params, nodes, NULL, 0);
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

/* A write goes to the leader and on to the followers, which sync it. The replies take the same path back. */
START_TEST(a_write_takes_one_round_and_one_sync) {
    struct lr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    ck_assert_int_eq(ask(test, cluster_current_leader(test), operation(OP_INCREMENT, 1, 1), 1), 4 * hop + sync_time);
    end(test);
}
END_TEST

START_TEST(a_retry_is_done_once) {
    struct lr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    node_id leader = cluster_current_leader(test);
    ask(test, leader, operation(OP_INCREMENT, 1, 1), 1);
    ask(test, leader, operation(OP_INCREMENT, 1, 1), 1);
    ask(test, leader, operation(OP_INCREMENT, 1, 2), 2);
    end(test);
}
END_TEST

START_TEST(both_ways_of_reading_see_the_last_write) {
    for (int32_t reads = LR_READS_LOG; reads <= LR_READS_BARRIER; reads++) {
        struct lr_params params = defaults();
        params.reads = reads;
        struct test_cluster *test = begin(&params, 3);
        node_id leader = cluster_current_leader(test);
        ask(test, leader, operation(OP_WRITE, 8, 1), 8);
        ck_assert_int_eq(ask(test, leader, operation(OP_READ, 0, 0), 8), 4 * hop + sync_time);
        end(test);
    }
}
END_TEST

START_TEST(a_follower_names_the_leader) {
    struct lr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    node_id leader = cluster_current_leader(test);
    const struct test_reply *answer =
        cluster_call(test, 0, (leader + 1) % 3, operation(OP_WRITE, 1, 1), 3 * SIM_SECOND);
    ck_assert_ptr_nonnull(answer);
    ck_assert_int_eq(answer->reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(answer->reply.hint, leader);
    end(test);
}
END_TEST

START_TEST(a_successor_has_what_was_acknowledged) {
    struct lr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    node_id first = cluster_current_leader(test);
    ask(test, first, operation(OP_WRITE, 8, 1), 8);
    cluster_crash(test->cluster, first);
    node_id second = cluster_run_until_other_leader(test, first, cluster_now(test) + 2 * SIM_SECOND);
    ck_assert_uint_ne(second, NODE_NONE);
    ask(test, second, operation(OP_READ, 0, 0), 8);
    cluster_restart(test->cluster, first);
    cluster_run_until(test, cluster_now(test) + SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, first, "applied index"), cluster_number(test, second, "applied index"));
    end(test);
}
END_TEST

START_TEST(all_that_restart_together_have_their_log) {
    struct lr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    ask(test, cluster_current_leader(test), operation(OP_WRITE, 8, 1), 8);
    for (node_id node = 0; node < 3; node++) {
        cluster_crash(test->cluster, node);
    }
    for (node_id node = 0; node < 3; node++) {
        cluster_restart(test->cluster, node);
    }
    node_id leader = cluster_run_until_leader(test, cluster_now(test) + 2 * SIM_SECOND);
    ck_assert_uint_ne(leader, NODE_NONE);
    ask(test, leader, operation(OP_READ, 0, 0), 8);
    end(test);
}
END_TEST

START_TEST(a_lagging_node_gets_a_snapshot) {
    struct lr_params params = defaults();
    params.snapshot_every = 20;
    struct test_cluster *test = begin(&params, 3);
    node_id leader = cluster_current_leader(test), absent = (leader + 1) % 3;
    cluster_crash(test->cluster, absent);
    for (int64_t i = 1; i <= 100; i++) {
        ask(test, leader, operation(OP_INCREMENT, 1, (uint64_t)i), i);
    }
    ck_assert_int_gt(cluster_number(test, leader, "first index"), 50);
    cluster_restart(test->cluster, absent);
    cluster_run_until(test, cluster_now(test) + 2 * SIM_SECOND);
    ck_assert_int_ge(cluster_number(test, absent, "snapshot index"), 80);
    ck_assert_int_eq(cluster_number(test, absent, "applied index"), cluster_number(test, leader, "applied index"));
    end(test);
}
END_TEST

/* An operator's request about one node, made after a quiet period. */
static struct fault_config asked(enum fault_kind kind, const struct selector *node) {
    return (struct fault_config){
        .name = "asked", .kind = kind, .at = 2 * SIM_SECOND, .length = 2 * SIM_SECOND, .targets = {node, 1}};
}

START_TEST(a_new_member_catches_up_and_votes) {
    struct lr_params params = defaults();
    params.voters = 3;
    struct selector fourth = {.kind = SELECT_NODE, .index = 3};
    struct fault_config add = asked(FAULT_MEMBER_ADD, &fourth);
    struct test_cluster *test = begin_with(&params, 4, &add, 1);
    node_id leader = cluster_current_leader(test);
    ask(test, leader, operation(OP_WRITE, 8, 1), 8);
    cluster_run_until(test, 4 * SIM_SECOND);
    int64_t value = 0;
    ck_assert_int_eq(cluster_number(test, 3, "servers"), 4);
    ck_assert(cluster_peek(test->cluster, 3, 5, &value));
    ck_assert_int_eq(value, 8);
    cluster_crash(test->cluster, leader);
    cluster_crash(test->cluster, (leader + 1) % 3);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, leader, 6 * SIM_SECOND), NODE_NONE); /* two of four */
    end(test);
}
END_TEST

START_TEST(a_leader_hands_over) {
    struct lr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    node_id successor = (cluster_current_leader(test) + 1) % 3;
    end(test);
    struct selector chosen = {.kind = SELECT_NODE, .index = successor};
    struct fault_config transfer = asked(FAULT_TRANSFER_LEADER, &chosen);
    test = begin_with(&params, 3, &transfer, 1);
    cluster_run_until(test, 2 * SIM_SECOND + 100 * MS); /* earlier than any timeout */
    ck_assert_uint_eq(cluster_current_leader(test), successor);
    end(test);
}
END_TEST

/* All state of the library is in the world, including pointers. */
START_TEST(a_world_that_goes_back_goes_on_as_before) {
    struct lr_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    node_id leader = cluster_current_leader(test);
    struct snapshot *now = world_save(test->world, NULL);
    struct test_cluster notes = *test; /* the test's own records, which are outside the world */
    uint64_t hashes[2];
    for (int i = 0; i < 2; i++) {
        cluster_ask(test, 0, leader, operation(OP_WRITE, 8, 1));
        cluster_crash(test->cluster, (leader + 1) % 3);
        cluster_run_until(test, 5 * SIM_SECOND);
        hashes[i] = world_hash(test->world);
        world_restore(test->world, now);
        *test = notes;
    }
    ck_assert_uint_eq(hashes[0], hashes[1]);
    snapshot_free(now);
    end(test);
}
END_TEST

START_TEST(what_the_library_would_not_survive_is_refused) {
    struct lr_params params = defaults();
    ck_assert_ptr_null(lr_check_params(&params, 3));
    ck_assert_ptr_nonnull(lr_check_params(&params, 1)); /* one voter */
    params.heartbeat = params.election_timeout;
    ck_assert_ptr_nonnull(lr_check_params(&params, 3));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("libraft");
    TCase *tests = tcase_create("libraft");
    if (model_lacks(&lr_model) != NULL) {
        printf("1..0 # SKIP %s\n", model_lacks(&lr_model));
        exit(0);
    }
    tcase_add_test(tests, a_write_takes_one_round_and_one_sync);
    tcase_add_test(tests, a_retry_is_done_once);
    tcase_add_test(tests, both_ways_of_reading_see_the_last_write);
    tcase_add_test(tests, a_follower_names_the_leader);
    tcase_add_test(tests, a_successor_has_what_was_acknowledged);
    tcase_add_test(tests, all_that_restart_together_have_their_log);
    tcase_add_test(tests, a_lagging_node_gets_a_snapshot);
    tcase_add_test(tests, a_new_member_catches_up_and_votes);
    tcase_add_test(tests, a_leader_hands_over);
    tcase_add_test(tests, a_world_that_goes_back_goes_on_as_before);
    tcase_add_test(tests, what_the_library_would_not_survive_is_refused);
    suite_add_tcase(suite, tests);
    return suite;
}
