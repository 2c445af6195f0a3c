/* A single leader, step by step: small clusters with fixed latency, so that every time is known in advance. */
#include "tests/models/leader_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = LEADER_LAB_HOP, sync_time = LEADER_LAB_SYNC;

/* ---- What a write waits for ---- */

static sim_time time_of_write(enum leader_replication replication, enum leader_bug bug) {
    struct leader_params params = leader_lab_params(replication);
    params.bug = (int32_t)bug;
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    node_id leader = leader_lab_begin(test);
    sim_time took = leader_lab_time(test, leader, leader_lab_operation(OP_WRITE, 7, 1));
    leader_lab_end(test);
    return took;
}

START_TEST(an_asynchronous_write_waits_for_the_leaders_disk) {
    ck_assert_int_eq(time_of_write(LEADER_ASYNC, LEADER_BUG_NONE), 2 * hop + sync_time);
}
END_TEST

START_TEST(a_semi_synchronous_write_waits_for_a_follower_and_its_disk) {
    ck_assert_int_eq(time_of_write(LEADER_SEMI_SYNC, LEADER_BUG_NONE), 4 * hop + sync_time);
}
END_TEST

START_TEST(with_s01_it_waits_for_no_follower) {
    ck_assert_int_eq(time_of_write(LEADER_SEMI_SYNC, LEADER_BUG_S01), 2 * hop + sync_time);
}
END_TEST

START_TEST(a_synchronous_write_waits_for_the_slowest_follower) {
    struct leader_params params = leader_lab_params(LEADER_SYNC);
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    node_id leader = leader_lab_begin(test);
    cluster_crash(test->cluster, 2);
    uint64_t call = cluster_ask(test, 0, leader, leader_lab_operation(OP_WRITE, 7, 1));
    cluster_run_until(test, 900 * MS);
    ck_assert_ptr_null(cluster_reply_to(test, call));
    cluster_restart(test->cluster, 2);
    cluster_run_until(test, 1100 * MS);
    ck_assert_ptr_nonnull(cluster_reply_to(test, call));
    leader_lab_end(test);
}
END_TEST

START_TEST(reads_at_the_leader_take_one_round_trip) {
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    node_id leader = leader_lab_begin(test);
    leader_lab_time(test, leader, leader_lab_operation(OP_WRITE, 7, 1));
    ck_assert_int_eq(leader_lab_time(test, leader, leader_lab_operation(OP_READ, 0, 2)), 2 * hop);
    const struct test_reply *reply = leader_lab_ask(test, 1, leader_lab_operation(OP_READ, 0, 3));
    ck_assert_int_eq(reply->reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(reply->reply.hint, leader);
    leader_lab_end(test);
}
END_TEST

START_TEST(a_retry_gets_the_first_answer) {
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    node_id leader = leader_lab_begin(test);
    ck_assert_int_eq(leader_lab_ask(test, leader, leader_lab_operation(OP_INCREMENT, 1, 1))->reply.value, 1);
    struct request retry = leader_lab_operation(OP_INCREMENT, 1, 1);
    retry.settled = 0;
    ck_assert_int_eq(leader_lab_ask(test, leader, retry)->reply.value, 1);
    ck_assert_int_eq(leader_lab_ask(test, leader, leader_lab_operation(OP_INCREMENT, 1, 2))->reply.value, 2);
    leader_lab_end(test);
}
END_TEST

START_TEST(a_retry_replaces_its_own_attempt_in_a_backlog) {
    enum { WRITES = 100 };
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    const node_id leader = leader_lab_begin(test);
    for (uint64_t before = 0; before <= WRITES; before += WRITES) {
        uint64_t calls[2 * WRITES];
        for (uint64_t i = 0; i < 2 * WRITES; i++) {
            struct request request = leader_lab_operation(OP_INCREMENT, 1, before + i % WRITES + 1);
            request.settled = 0;
            calls[i] = cluster_ask(test, 0, leader, request);
        }
        cluster_run_until(test, cluster_now(test) + SIM_SECOND);
        for (uint64_t i = 0; i < WRITES; i++) {
            ck_assert_ptr_null(cluster_reply_to(test, calls[i]));
            ck_assert_int_eq(cluster_reply_to(test, calls[WRITES + i])->reply.value, (int64_t)(before + i + 1));
        }
    }
    leader_lab_end(test);
}
END_TEST

/* ---- Failover ---- */

/* An election takes four steps: the candidate syncs its epoch, it sends the vote request, the voter syncs its vote, and
 * the voter replies. */
START_TEST(a_successor_is_elected_when_the_leader_is_gone) {
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    node_id leader = leader_lab_begin(test);
    leader_lab_time(test, leader, leader_lab_operation(OP_WRITE, 7, 1));
    cluster_crash(test->cluster, leader);
    sim_time crashed = cluster_now(test);
    const struct probe *vote = cluster_run_until_probe(test, PROBE_VOTE, crashed + SIM_SECOND);
    ck_assert_ptr_nonnull(vote);
    sim_time stood_at = vote->at;
    node_id candidate = vote->node;
    ck_assert_int_ge(stood_at - crashed, 300 * MS - 50 * MS);
    ck_assert_int_le(stood_at - crashed, 600 * MS + 2 * hop);
    ck_assert_uint_eq(cluster_run_until_leader(test, crashed + SIM_SECOND), candidate);
    ck_assert_int_eq(cluster_now(test), stood_at + 2 * hop + 2 * sync_time);
    cluster_run_until(test, cluster_now(test) + 100 * MS);
    ck_assert_int_eq(leader_lab_ask(test, candidate, leader_lab_operation(OP_READ, 0, 2))->reply.value, 7);
    leader_lab_end(test);
}
END_TEST

START_TEST(a_cut_off_leader_stops_before_its_successor_begins) {
    struct leader_lab_cut isolation;
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    struct test_cluster *test = leader_lab_make(3, &params, leader_lab_isolate(&isolation));
    node_id leader = leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND + 300 * MS);
    const struct test_reply *reply = leader_lab_ask(test, leader, leader_lab_operation(OP_READ, 0, 1));
    ck_assert_int_eq(reply->reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(reply->reply.hint, NODE_NONE);
    ck_assert_uint_ne(cluster_run_until_other_leader(test, leader, 2 * SIM_SECOND), NODE_NONE);
    leader_lab_end(test);
}
END_TEST

START_TEST(without_a_fence_it_goes_on_answering) {
    struct leader_lab_cut isolation;
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    params.fencing = false;
    struct test_cluster *test = leader_lab_make(3, &params, leader_lab_isolate(&isolation));
    node_id leader = leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND + 900 * MS);
    ck_assert_uint_ne(cluster_current_leader(test), leader);
    ck_assert_int_eq(leader_lab_ask(test, leader, leader_lab_operation(OP_READ, 0, 1))->reply.status, REPLY_OK);
    leader_lab_end(test);
}
END_TEST

START_TEST(a_former_leader_gives_up_its_divergent_tail_and_says_how_much) {
    struct leader_lab_cut isolation;
    struct leader_params params = leader_lab_params(LEADER_ASYNC);
    params.fencing = false;
    struct test_cluster *test = leader_lab_make(3, &params, leader_lab_isolate(&isolation));
    node_id leader = leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND + 10 * MS);
    for (uint64_t i = 1; i <= 5; i++) {
        ck_assert_int_eq(leader_lab_ask(test, leader, leader_lab_operation(OP_WRITE, (int64_t)i, i))->reply.status,
                         REPLY_OK);
    }
    int64_t value = 0;
    ck_assert(cluster_peek(test->cluster, leader, 5, &value));
    ck_assert_int_eq(value, 5);
    cluster_run_until(test, 3 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, leader, "truncated entries"), 5);
    ck_assert(cluster_peek(test->cluster, leader, 5, &value));
    ck_assert_int_eq(value, 0); /* its state is now that of the new leader */
    ck_assert_int_eq(cluster_number(test, leader, "last index"), cluster_number(test, 1, "last index"));
    leader_lab_end(test);
}
END_TEST

/* The former leader's tail has the same epoch as the entries that it shares with the new leader, so its hint points to
 * an index before the part that is known to match. If the message with the first conflicting entry is lost, that hint
 * is the reply to the next one. */
START_TEST(a_former_leader_catches_up_entry_by_entry_though_messages_are_lost) {
    struct leader_lab_cut isolation;
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    params.batch = 1;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct test_cluster *test = cluster_make(&(struct test_options){.model = &leader_model,
                                                                        .params = &params,
                                                                        .seed = seed,
                                                                        .loss = 0.2,
                                                                        .latency_ns = hop,
                                                                        .sync_ns = sync_time,
                                                                        .faults = leader_lab_isolate(&isolation),
                                                                        .fault_count = 1});
        cluster_begin(test);
        for (uint64_t i = 1; i <= 20; i++) {
            cluster_run_until(test, (i <= 10 ? 500 : 1000) * MS + (sim_time)i * MS);
            cluster_ask(test, 0, 0, leader_lab_operation(OP_WRITE, (int64_t)i, i));
        }
        cluster_run_until(test, 6 * SIM_SECOND);
        node_id leader = cluster_current_leader(test);
        ck_assert_uint_ne(leader, NODE_NONE);
        for (node_id node = 0; node < 3; node++) {
            ck_assert_int_eq(cluster_number(test, node, "last index"), cluster_number(test, leader, "last index"));
        }
        leader_lab_end(test);
    }
}
END_TEST

START_TEST(a_network_that_doubles_messages_does_not_make_more_of_them_while_a_node_is_behind) {
    struct leader_lab_cut isolation;
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    params.batch = 1;
    struct test_cluster *test =
        cluster_make(&(struct test_options){.model = &leader_model,
                                            .params = &params,
                                            .duplicate = 0.3,
                                            .latency = {.kind = DIST_UNIFORM, .a = 1e6, .b = 19e6},
                                            .sync_ns = sync_time,
                                            .faults = leader_lab_isolate(&isolation),
                                            .fault_count = 1});
    leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND + 900 * MS);
    node_id leader = cluster_current_leader(test);
    for (uint64_t i = 1; i <= 200; i++) {
        cluster_ask(test, 0, leader, leader_lab_operation(OP_WRITE, (int64_t)i, i));
    }
    cluster_run_until(test, 2 * SIM_SECOND);
    uint64_t before = cluster_traffic(test->cluster).messages_sent;
    for (uint64_t i = 201; i <= 400; i++) {
        cluster_ask(test, 0, leader, leader_lab_operation(OP_WRITE, (int64_t)i, i));
        cluster_run_until(test, cluster_now(test) + 10 * MS);
    }
    cluster_run_until(test, 6 * SIM_SECOND);
    /* The limit allows for each entry and its reply for two followers, a third more for duplicates, heartbeats, and
     * some retransmissions. */
    ck_assert_uint_lt(cluster_traffic(test->cluster).messages_sent - before, 8000);
    leader_lab_end(test);
}
END_TEST

START_TEST(a_lone_detector_promotes_without_asking_in_an_epoch_of_its_own) {
    struct leader_lab_cut isolation;
    struct leader_params params = leader_lab_params(LEADER_ASYNC);
    params.failover = LEADER_DETECTOR;
    params.fencing = false;
    struct test_cluster *test = leader_lab_make(2, &params, leader_lab_isolate(&isolation));
    node_id leader = leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND + 900 * MS);
    uint64_t terms[2] = {cluster_term(test, 0), cluster_term(test, 1)};
    ck_assert_uint_eq(cluster_current_leader(test), 1);
    ck_assert_uint_gt(terms[1], terms[0]);
    ck_assert_uint_eq(terms[1] % 2, 1);
    /* Now there are two leaders. */
    ck_assert_int_eq(leader_lab_ask(test, leader, leader_lab_operation(OP_WRITE, 1, 1))->reply.status, REPLY_OK);
    cluster_run_until(test, 3 * SIM_SECOND);
    ck_assert_uint_eq(cluster_current_leader(test), 1);
    ck_assert_int_eq(cluster_number(test, leader, "truncated entries"), 1);
    leader_lab_end(test);
}
END_TEST

START_TEST(what_was_acknowledged_survives_a_power_cut) {
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    node_id leader = leader_lab_begin(test);
    leader_lab_time(test, leader, leader_lab_operation(OP_WRITE, 7, 1));
    for (node_id node = 0; node < 3; node++) {
        cluster_crash(test->cluster, node);
    }
    for (node_id node = 0; node < 3; node++) {
        cluster_restart(test->cluster, node);
    }
    leader = cluster_run_until_leader(test, cluster_now(test) + 2 * SIM_SECOND);
    ck_assert_uint_ne(leader, NODE_NONE);
    cluster_run_until(test, cluster_now(test) + 200 * MS);
    ck_assert_int_eq(leader_lab_ask(test, leader, leader_lab_operation(OP_READ, 0, 2))->reply.value, 7);
    ck_assert_uint_eq(cluster_term(test, leader), 2);
    leader_lab_end(test);
}
END_TEST

/* ---- Reads at followers ---- */

static const struct selector follower = {.kind = SELECT_NODE, .index = 1};
static const struct selector_group follower_alone = {&follower, 1};
static const struct fault_config follower_is_cut_off = {.name = "cut",
                                                        .kind = FAULT_PARTITION,
                                                        .form = PARTITION_ISOLATE,
                                                        .at = SIM_SECOND,
                                                        .length = 100 * MS,
                                                        .groups = &follower_alone,
                                                        .group_count = 1};

START_TEST(a_token_sends_a_read_on_that_comes_too_early) {
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    params.reads = LEADER_READS_SESSION;
    struct test_cluster *test = leader_lab_make(3, &params, &follower_is_cut_off);
    node_id leader = leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND);
    uint64_t token = leader_lab_ask(test, leader, leader_lab_operation(OP_WRITE, 7, 1))->reply.token;
    ck_assert_uint_eq(token, 2); /* index 1 started the epoch */
    struct request read = leader_lab_operation(OP_READ, 0, 2);
    read.token = token;
    ck_assert_int_eq(leader_lab_ask(test, 1, read)->reply.status, REPLY_REDIRECT);
    read.token = token - 1;
    ck_assert_int_eq(leader_lab_ask(test, 1, read)->reply.value, 0);
    cluster_run_until(test, SIM_SECOND + 300 * MS);
    read.token = token;
    const struct test_reply *reply = leader_lab_ask(test, 1, read);
    ck_assert_int_eq(reply->reply.value, 7);
    ck_assert_uint_eq(reply->reply.token, token);
    leader_lab_end(test);
}
END_TEST

/* The leader does not know of its successor, but the client's token reveals it. */
START_TEST(a_former_leader_without_a_fence_answers_no_session_that_has_seen_more) {
    struct leader_lab_cut isolation;
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    params.reads = LEADER_READS_SESSION;
    params.fencing = false;
    struct test_cluster *test = leader_lab_make(3, &params, leader_lab_isolate(&isolation));
    node_id leader = leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND + 800 * MS);
    node_id successor = cluster_number(test, 1, "leader") == 1 ? 1 : 2;
    const struct test_reply *written = leader_lab_ask(test, successor, leader_lab_operation(OP_WRITE, 7, 1));
    ck_assert_int_eq(written->reply.status, REPLY_OK);
    struct request read = leader_lab_operation(OP_READ, 0, 2);
    /* This client has not seen any write yet. */
    ck_assert_int_eq(leader_lab_ask(test, leader, read)->reply.status, REPLY_OK);
    read.token = written->reply.token;
    ck_assert_int_eq(leader_lab_ask(test, leader, read)->reply.status, REPLY_FAIL);
    leader_lab_end(test);
}
END_TEST

START_TEST(a_follower_knows_how_old_its_state_may_be) {
    struct leader_lab_cut isolation;
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    params.reads = LEADER_READS_BOUNDED;
    struct test_cluster *test = leader_lab_make(3, &params, leader_lab_isolate(&isolation));
    node_id leader = leader_lab_begin(test);
    leader_lab_time(test, leader, leader_lab_operation(OP_WRITE, 7, 1));
    cluster_run_until(test, SIM_SECOND - hop);
    ck_assert_int_eq(leader_lab_ask(test, 1, leader_lab_operation(OP_READ, 0, 2))->reply.value, 7);
    cluster_run_until(test, SIM_SECOND + params.staleness_bound);
    ck_assert_int_eq(leader_lab_ask(test, 1, leader_lab_operation(OP_READ, 0, 3))->reply.status, REPLY_REDIRECT);
    leader_lab_end(test);
}
END_TEST

/* ---- Claims ---- */

START_TEST(what_is_acknowledged_is_safe_if_a_majority_cannot_miss_it) {
    static const struct {
        enum leader_replication replication;
        int64_t copies;
        enum leader_failover failover;
        size_t nodes;
        bool is_safe;
    } cases[] = {
        {LEADER_ASYNC, 1, LEADER_NEVER, 3, true},      {LEADER_ASYNC, 1, LEADER_QUORUM, 3, false},
        {LEADER_SEMI_SYNC, 1, LEADER_QUORUM, 3, true}, {LEADER_SEMI_SYNC, 1, LEADER_QUORUM, 5, false},
        {LEADER_SEMI_SYNC, 2, LEADER_QUORUM, 5, true}, {LEADER_SEMI_SYNC, 1, LEADER_QUORUM, 4, true},
        {LEADER_SYNC, 1, LEADER_QUORUM, 7, true},      {LEADER_SYNC, 1, LEADER_DETECTOR, 3, true},
        {LEADER_SEMI_SYNC, 0, LEADER_QUORUM, 5, true}, {LEADER_SEMI_SYNC, 2, LEADER_DETECTOR, 3, true},
        {LEADER_ASYNC, 1, LEADER_QUORUM, 2, true},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct leader_params params = leader_lab_params(cases[i].replication);
        params.copies = cases[i].copies;
        params.failover = (int32_t)cases[i].failover;
        ck_assert_msg(leader_is_safe(&params, cases[i].nodes) == cases[i].is_safe, "case %zu", i);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("leader");
    TCase *writes = tcase_create("writes");
    tcase_add_test(writes, an_asynchronous_write_waits_for_the_leaders_disk);
    tcase_add_test(writes, a_semi_synchronous_write_waits_for_a_follower_and_its_disk);
    tcase_add_test(writes, with_s01_it_waits_for_no_follower);
    tcase_add_test(writes, a_synchronous_write_waits_for_the_slowest_follower);
    tcase_add_test(writes, reads_at_the_leader_take_one_round_trip);
    tcase_add_test(writes, a_retry_gets_the_first_answer);
    tcase_add_test(writes, a_retry_replaces_its_own_attempt_in_a_backlog);
    suite_add_tcase(suite, writes);
    TCase *failover = tcase_create("failover");
    tcase_add_test(failover, a_successor_is_elected_when_the_leader_is_gone);
    tcase_add_test(failover, a_cut_off_leader_stops_before_its_successor_begins);
    tcase_add_test(failover, without_a_fence_it_goes_on_answering);
    tcase_add_test(failover, a_former_leader_gives_up_its_divergent_tail_and_says_how_much);
    tcase_add_test(failover, a_former_leader_catches_up_entry_by_entry_though_messages_are_lost);
    tcase_add_test(failover, a_network_that_doubles_messages_does_not_make_more_of_them_while_a_node_is_behind);
    tcase_add_test(failover, a_lone_detector_promotes_without_asking_in_an_epoch_of_its_own);
    tcase_add_test(failover, what_was_acknowledged_survives_a_power_cut);
    suite_add_tcase(suite, failover);
    TCase *reads = tcase_create("reads");
    tcase_add_test(reads, a_token_sends_a_read_on_that_comes_too_early);
    tcase_add_test(reads, a_former_leader_without_a_fence_answers_no_session_that_has_seen_more);
    tcase_add_test(reads, a_follower_knows_how_old_its_state_may_be);
    suite_add_tcase(suite, reads);
    TCase *claims = tcase_create("claims");
    tcase_add_test(claims, what_is_acknowledged_is_safe_if_a_majority_cannot_miss_it);
    suite_add_tcase(suite, claims);
    return suite;
}
