/* Log shipping of a single leader: when followers have its entries, and what it sends again. */
#include "tests/models/leader_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = LEADER_LAB_HOP, sync_time = LEADER_LAB_SYNC;

/* ---- When followers apply ---- */

/* How long after a client's write a follower shows it. */
static sim_time time_to_follower(enum leader_replication replication) {
    struct leader_params params = leader_lab_params(replication);
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    node_id leader = leader_lab_begin(test);
    sim_time asked = cluster_now(test);
    int64_t value = 0;
    cluster_ask(test, 0, leader, leader_lab_operation(OP_WRITE, 7, 1));
    while (cluster_peek(test->cluster, 1, 5, &value) && value == 0) {
        ck_assert(cluster_step(test, asked + SIM_SECOND));
    }
    ck_assert_int_eq(value, 7);
    sim_time took = cluster_now(test) - asked;
    leader_lab_end(test);
    return took;
}

START_TEST(a_follower_applies_an_asynchronous_write_when_it_arrives) {
    ck_assert_int_eq(time_to_follower(LEADER_ASYNC), hop + sync_time + hop);
}
END_TEST

/* The leader first waits for the followers' acknowledgements, and then announces the commit at once. */
START_TEST(a_follower_applies_a_semi_synchronous_write_when_it_hears_that_it_is_committed) {
    ck_assert_int_eq(time_to_follower(LEADER_SEMI_SYNC), hop + 2 * hop + sync_time + hop);
}
END_TEST

/* ---- Retransmission ---- */

enum { LONG = 1 << 20, WRITES = 20 };

static struct test_cluster *write_long_values(const struct leader_params *params, const struct fault_config *fault) {
    struct test_cluster *test = leader_lab_make(3, params, fault);
    test->network.base.bits_per_second = 1e8; /* a value takes 84 ms, more than a heartbeat */
    leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND);
    for (uint64_t i = 1; i <= WRITES; i++) {
        struct request request = leader_lab_operation(OP_WRITE, (int64_t)i, i);
        request.session = i;
        request.sequence = 1;
        request.settled = 0;
        request.value_bytes = i % 4 == 0 ? 0 : LONG; /* short messages overtake long ones */
        cluster_ask(test, (uint32_t)i % TEST_CLIENTS, 0, request);
    }
    cluster_run_until(test, 8 * SIM_SECOND);
    for (uint64_t i = 1; i <= WRITES; i++) {
        const struct test_reply *reply = cluster_reply_to(test, i);
        ck_assert_ptr_nonnull(reply);
        ck_assert_int_eq(reply->reply.status, REPLY_OK);
    }
    ck_assert_int_eq(cluster_number(test, 1, "applied index"), cluster_number(test, 0, "last index"));
    ck_assert_int_eq(cluster_number(test, 2, "applied index"), cluster_number(test, 0, "last index"));
    return test;
}

/* Each long value crosses the network once from the client and once to each follower, and the link is busy for 50
 * heartbeats. Until the first reply, the leader does not know how long they take, so it sends a few twice. */
START_TEST(what_is_under_way_is_not_sent_again_because_its_answer_is_late) {
    for (enum leader_replication replication = LEADER_ASYNC; replication <= LEADER_SYNC; replication++) {
        struct leader_params params = leader_lab_params(replication);
        struct test_cluster *test = write_long_values(&params, NULL);
        ck_assert_uint_lt(cluster_traffic(test->cluster).bytes_sent, (uint64_t)LONG * (3 * WRITES * 3 / 4 + 6));
        leader_lab_end(test);
    }
}
END_TEST

static const struct selector follower = {.kind = SELECT_NODE, .index = 2};
static const struct selector_group follower_alone = {&follower, 1};
static const struct fault_config follower_is_cut_off = {.name = "cut",
                                                        .kind = FAULT_PARTITION,
                                                        .form = PARTITION_ISOLATE,
                                                        .at = SIM_SECOND + 100 * MS,
                                                        .length = SIM_SECOND,
                                                        .groups = &follower_alone,
                                                        .group_count = 1};

START_TEST(what_got_lost_is_sent_again) {
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    leader_lab_end(write_long_values(&params, &follower_is_cut_off));
}
END_TEST

/* ---- Missing copies ---- */

START_TEST(a_semi_synchronous_leader_may_fall_back_and_returns) {
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    params.fencing = false;
    params.semi_sync_timeout = 700 * MS;
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    node_id leader = leader_lab_begin(test);
    ck_assert_int_eq(leader_lab_time(test, leader, leader_lab_operation(OP_WRITE, 1, 1)), 4 * hop + sync_time);
    cluster_crash(test->cluster, 1);
    cluster_crash(test->cluster, 2);
    ck_assert_int_eq(leader_lab_time(test, leader, leader_lab_operation(OP_WRITE, 2, 2)), 2 * hop + 700 * MS);
    ck_assert_int_eq(leader_lab_time(test, leader, leader_lab_operation(OP_WRITE, 3, 3)), 2 * hop + sync_time);
    ck_assert_int_eq(cluster_number(test, leader, "waits for copies"), 0);
    cluster_restart(test->cluster, 1);
    cluster_run_until(test, cluster_now(test) + 200 * MS);
    ck_assert_int_eq(cluster_number(test, leader, "waits for copies"), 1);
    ck_assert_int_eq(leader_lab_time(test, leader, leader_lab_operation(OP_WRITE, 4, 4)), 4 * hop + sync_time);
    leader_lab_end(test);
}
END_TEST

START_TEST(a_leader_that_may_stop_waiting_guarantees_no_copy) {
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    ck_assert(leader_is_safe(&params, 3));
    params.semi_sync_timeout = SIM_SECOND;
    ck_assert(!leader_is_safe(&params, 3));
    params.failover = LEADER_NEVER;
    ck_assert(leader_is_safe(&params, 3));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("leader_shipping");
    TCase *tests = tcase_create("shipping");
    tcase_add_test(tests, a_follower_applies_an_asynchronous_write_when_it_arrives);
    tcase_add_test(tests, a_follower_applies_a_semi_synchronous_write_when_it_hears_that_it_is_committed);
    tcase_add_test(tests, what_is_under_way_is_not_sent_again_because_its_answer_is_late);
    tcase_add_test(tests, what_got_lost_is_sent_again);
    tcase_add_test(tests, a_semi_synchronous_leader_may_fall_back_and_returns);
    tcase_add_test(tests, a_leader_that_may_stop_waiting_guarantees_no_copy);
    suite_add_tcase(suite, tests);
    return suite;
}
