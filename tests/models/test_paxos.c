/* The replicated log of Paxos: every message takes 10 ms, every sync 3 ms. */
#include "models/paxos/paxos.h"
#include "tests/models/cluster.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = 10 * MS, sync_time = 3 * MS;

static struct px_params defaults(void) {
    return (struct px_params){.leader_timeout = {150 * MS, 300 * MS},
                              .heartbeat = 50 * MS,
                              .backoff = 20 * MS,
                              .first_leader = 1,
                              .lease = true,
                              .max_clock_drift_ppm = 500,
                              .batch = 64,
                              .pipeline = 16,
                              .snapshot_trailing = 10};
}

/* Runs until the first node leads, and all nodes know it. */
static struct test_cluster *begin(const struct px_params *params, uint32_t nodes) {
    struct test_cluster *test = cluster_make(&(struct test_options){
        .model = &px_model, .params = params, .nodes = nodes, .latency_ns = hop, .sync_ns = sync_time});
    cluster_begin(test);
    ck_assert_uint_eq(cluster_run_until_leader(test, SIM_SECOND), 0);
    cluster_run_until(test, 500 * MS);
    return test;
}

static void end(struct test_cluster *test) {
    cluster_print_violations(test);
    ck_assert_uint_eq(test->broken, 0);
    cluster_end(test);
}

static struct request operation(enum operation_kind kind, int64_t value, uint64_t sequence) {
    return (struct request){
        .kind = kind, .session = 1, .sequence = sequence, .settled = sequence - 1, .key = 5, .value = value};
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

static sim_time write_one(struct test_cluster *test, node_id to, int64_t value, uint64_t sequence) {
    return ask(test, to, operation(OP_INCREMENT, 1, sequence), value);
}

/* A write goes to the leader and on to the followers, which sync it. The replies take the same path back. */
START_TEST(a_write_takes_one_round_and_one_sync) {
    struct px_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    ck_assert_int_eq(write_one(test, 0, 1, 1), 4 * hop + sync_time);
    end(test);
}
END_TEST

/* A follower that hears of a decision at once applies it when the client gets its reply; otherwise it waits for the
 * next heartbeat. The announcement costs one message to each of the two followers, without a reply. */
START_TEST(a_decision_that_is_announced_needs_no_heartbeat) {
    uint64_t sent[2];
    for (int i = 0; i < 2; i++) {
        struct px_params params = defaults();
        params.announce_decisions = i == 1;
        params.heartbeat = 120 * MS;
        struct test_cluster *test = begin(&params, 3);
        uint32_t before = cluster_count_probes(test, PROBE_APPLY, 1);
        uint64_t sent_before = cluster_traffic(test->cluster).messages_sent;
        ck_assert_int_eq(write_one(test, 0, 1, 1), 4 * hop + sync_time);
        cluster_run_until(test, cluster_now(test)); /* the rest of this instant */
        ck_assert_uint_eq(cluster_count_probes(test, PROBE_APPLY, 1) - before, params.announce_decisions);
        sent[i] = cluster_traffic(test->cluster).messages_sent - sent_before;
        cluster_run_until(test, cluster_now(test) + params.heartbeat + hop);
        ck_assert_uint_eq(cluster_count_probes(test, PROBE_APPLY, 1) - before, 1);
        end(test);
    }
    ck_assert_uint_eq(sent[1], sent[0] + 2);
}
END_TEST

START_TEST(a_retry_is_done_once) {
    struct px_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    write_one(test, 0, 1, 1);
    write_one(test, 0, 1, 1);
    write_one(test, 0, 2, 2);
    end(test);
}
END_TEST

START_TEST(a_successor_decides_what_was_only_accepted) {
    struct px_params params = defaults();
    struct test_cluster *test = begin(&params, 3);
    sim_time asked = cluster_now(test);
    cluster_ask(test, 0, 0, operation(OP_WRITE, 8, 1));
    /* The other nodes have the value, but the leader does not know that yet. */
    cluster_run_until(test, asked + 2 * hop + sync_time + MS);
    cluster_crash(test->cluster, 0);
    node_id leader = cluster_run_until_other_leader(test, 0, 5 * SIM_SECOND);
    ck_assert_uint_ne(leader, NODE_NONE);
    ask(test, leader, operation(OP_READ, 0, 0), 8);
    end(test);
}
END_TEST

START_TEST(a_lagging_node_gets_a_snapshot) {
    struct px_params params = defaults();
    params.snapshot_every = 20;
    struct test_cluster *test = begin(&params, 3);
    cluster_crash(test->cluster, 2);
    for (int64_t i = 1; i <= 100; i++) {
        write_one(test, 0, i, (uint64_t)i);
    }
    ck_assert_int_gt(cluster_number(test, 0, "first slot"), 50);
    cluster_restart(test->cluster, 2);
    cluster_run_until(test, cluster_now(test) + SIM_SECOND);
    write_one(test, 0, 101, 101);
    cluster_run_until(test, cluster_now(test) + SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, 2, "applied"), 101);
    ck_assert_int_ge(cluster_number(test, 2, "snapshot"), 80);
    end(test);
}
END_TEST

/* The second node fetches a slot, becomes leader, and is cut off with a write in slot 2. The first node decides another
 * write there. Then a late copy of the fetch brings that decision to the second node, as commands or as a snapshot. */
START_TEST(a_deposed_leader_does_not_take_a_fetched_decision_for_its_own) {
    static const struct selector first = {.kind = SELECT_NODE, .index = 0}, second = {.kind = SELECT_NODE, .index = 1};
    const struct selector_group one = {&first, 1}, two = {&second, 1};
    const struct fault_config faults[] = {
        {.name = "lag",
         .kind = FAULT_PARTITION,
         .form = PARTITION_ISOLATE,
         .at = 1000 * MS,
         .length = 100 * MS,
         .groups = &two,
         .group_count = 1},
        {.name = "copy",
         .kind = FAULT_DEGRADE,
         .at = 1100 * MS,
         .length = 200 * MS,
         .targets = two,
         .to = one,
         .duplicate = 1,
         .replay_after = dist_constant(SIM_SECOND)},
        {.name = "lead",
         .kind = FAULT_FIRE_TIMER,
         .at = 1500 * MS,
         .length = 10 * MS,
         .targets = two,
         .timer = "leader"},
        {.name = "cut",
         .kind = FAULT_PARTITION,
         .form = PARTITION_ISOLATE,
         .at = 1700 * MS,
         .length = 300 * MS,
         .groups = &two,
         .group_count = 1},
        {.name = "depose",
         .kind = FAULT_FIRE_TIMER,
         .at = 1800 * MS,
         .length = 10 * MS,
         .targets = one,
         .timer = "leader"},
        {.name = "quiet",
         .kind = FAULT_DROP_MESSAGES,
         .at = 1980 * MS,
         .length = 500 * MS,
         .message = "paxos.accept",
         .probability = 1},
    };
    struct px_params params = defaults();
    params.leader_timeout[0] = params.leader_timeout[1] = 2 * SIM_SECOND;
    params.lease = false;
    params.snapshot_every = 3 * _i;
    params.snapshot_trailing = 0;
    struct test_cluster *test = cluster_make(&(struct test_options){.model = &px_model,
                                                                    .params = &params,
                                                                    .latency_ns = hop,
                                                                    .sync_ns = sync_time,
                                                                    .faults = faults,
                                                                    .fault_count = sizeof faults / sizeof faults[0]});
    cluster_begin(test);
    cluster_run_until(test, 1000 * MS);
    write_one(test, 0, 1, 1);
    cluster_run_until(test, 1700 * MS);
    ck_assert_uint_eq(cluster_current_leader(test), 1);
    uint64_t lost = cluster_ask(test, 1, 1, (struct request){.kind = OP_WRITE, .key = 6, .value = 9});
    cluster_run_until(test, 1870 * MS);
    write_one(test, 0, 2, 2);
    write_one(test, 0, 3, 3);
    cluster_run_until(test, 2400 * MS);
    uint64_t late = cluster_ask(test, 1, 1, (struct request){.kind = OP_WRITE, .key = 7, .value = 9});
    cluster_run_until(test, 3 * SIM_SECOND);
    ck_assert_int_eq(cluster_reply_to(test, lost)->reply.status, REPLY_UNKNOWN);
    ck_assert_int_ne(cluster_reply_to(test, late)->reply.status, REPLY_OK);
    end(test);
}
END_TEST

START_TEST(a_lease_saves_a_read_its_round) {
    struct px_params params = defaults();
    params.reads = PX_READS_LEASE;
    struct test_cluster *test = begin(&params, 3);
    write_one(test, 0, 1, 1);
    ck_assert_int_eq(ask(test, 0, operation(OP_READ, 0, 0), 1), 2 * hop);
    end(test);
}
END_TEST

START_TEST(any_node_reads_with_a_quorum) {
    struct px_params params = defaults();
    params.reads = PX_READS_QUORUM;
    struct test_cluster *test = begin(&params, 5);
    write_one(test, 0, 1, 1);
    for (node_id node = 1; node < 5; node++) {
        ck_assert_int_le(ask(test, node, operation(OP_READ, 0, 0), 1), 4 * hop);
    }
    end(test);
}
END_TEST

/* A write needs two of five nodes to accept it: the leader and the nearest node. So an election needs four promises,
 * and with two nodes down there can be no leader. */
START_TEST(small_quorums_for_writes_take_large_ones_for_leaders) {
    struct px_params params = defaults();
    params.phase2_quorum = 2;
    struct test_cluster *test = begin(&params, 5);
    cluster_crash(test->cluster, 2);
    cluster_crash(test->cluster, 3);
    cluster_crash(test->cluster, 4);
    write_one(test, 0, 1, 1);
    cluster_restart(test->cluster, 4);
    cluster_crash(test->cluster, 0);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, 0, cluster_now(test) + 5 * SIM_SECOND), NODE_NONE);
    cluster_restart(test->cluster, 2);
    cluster_restart(test->cluster, 3);
    node_id leader = cluster_run_until_other_leader(test, 0, cluster_now(test) + 5 * SIM_SECOND);
    ck_assert_uint_ne(leader, NODE_NONE);
    ask(test, leader, operation(OP_READ, 0, 0), 1);
    end(test);
}
END_TEST

START_TEST(quorums_that_need_not_meet_are_refused) {
    struct px_params params = defaults();
    params.phase1_quorum = 3;
    params.phase2_quorum = 2;
    ck_assert_ptr_nonnull(px_check_params(&params, 5));
    params.phase1_quorum = 4;
    ck_assert_ptr_null(px_check_params(&params, 5));
    params.phase1_quorum = 0;
    ck_assert_uint_eq(px_quorum1(&params, 5), 4);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("paxos");
    TCase *tests = tcase_create("paxos");
    tcase_add_test(tests, a_write_takes_one_round_and_one_sync);
    tcase_add_test(tests, a_decision_that_is_announced_needs_no_heartbeat);
    tcase_add_test(tests, a_retry_is_done_once);
    tcase_add_test(tests, a_successor_decides_what_was_only_accepted);
    tcase_add_test(tests, a_lagging_node_gets_a_snapshot);
    tcase_add_loop_test(tests, a_deposed_leader_does_not_take_a_fetched_decision_for_its_own, 0, 2);
    tcase_add_test(tests, a_lease_saves_a_read_its_round);
    tcase_add_test(tests, any_node_reads_with_a_quorum);
    tcase_add_test(tests, small_quorums_for_writes_take_large_ones_for_leaders);
    tcase_add_test(tests, quorums_that_need_not_meet_are_refused);
    suite_add_tcase(suite, tests);
    return suite;
}
