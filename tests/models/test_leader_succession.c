/* Changes of leader: which node serves in between, how stale replies may be, and planned switches. */
#include "tests/models/leader_lab.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = LEADER_LAB_HOP, sync_time = LEADER_LAB_SYNC;

static const struct selector nodes[] = {{.kind = SELECT_NODE, .index = 0},
                                        {.kind = SELECT_NODE, .index = 1},
                                        {.kind = SELECT_NODE, .index = 2},
                                        {.kind = SELECT_NODE, .index = 3},
                                        {.kind = SELECT_NODE, .index = 4}};

/* ---- The former leader and its successor ---- */

static const struct selector_group first_and_second[] = {{&nodes[0], 1}, {&nodes[1], 1}};
static const struct fault_config two_do_not_hear_each_other = {.name = "cut",
                                                               .kind = FAULT_PARTITION,
                                                               .form = PARTITION_GROUPS,
                                                               .at = SIM_SECOND,
                                                               .length = 5 * SIM_SECOND,
                                                               .groups = first_and_second,
                                                               .group_count = 2};

/* The third node can reach both leaders, so a majority replies to the former leader until the new one has promoted
 * itself. */
START_TEST(a_successor_that_promotes_itself_waits_until_its_predecessor_has_stopped) {
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    params.failover = LEADER_DETECTOR;
    struct test_cluster *test = leader_lab_make(3, &params, &two_do_not_hear_each_other);
    leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND);
    while (cluster_number(test, 1, "leader") != 1) {
        cluster_ask(test, 0, 0, leader_lab_operation(OP_READ, 0, 1));
        cluster_run_until(test, cluster_now(test) + MS);
    }
    sim_time promoted_at = cluster_now(test), last = 0, first = SIM_NEVER;
    while (cluster_now(test) < promoted_at + 500 * MS) {
        cluster_ask(test, 0, 0, leader_lab_operation(OP_READ, 0, 1));
        cluster_ask(test, 1, 1, leader_lab_operation(OP_READ, 0, 1));
        cluster_run_until(test, cluster_now(test) + MS);
    }
    for (uint32_t i = 0; i < test->reply_count; i++) {
        const struct test_reply *reply = &test->replies[i];
        if (reply->reply.status == REPLY_OK && reply->reply.from == 0) {
            last = reply->at;
        } else if (reply->reply.status == REPLY_OK && first == SIM_NEVER) {
            first = reply->at;
        }
    }
    ck_assert_int_gt(last, promoted_at);
    ck_assert_int_ne(first, SIM_NEVER);
    ck_assert_int_ge(first - last, 200 * MS);
    leader_lab_end(test);
}
END_TEST

static sim_time time_of_successor(double failure) {
    struct leader_params params = leader_lab_params(LEADER_ASYNC);
    params.failover = LEADER_DETECTOR;
    params.failover_failure = failure;
    params.failover_repair = 20 * SIM_SECOND;
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    node_id leader = leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND);
    cluster_crash(test->cluster, leader);
    ck_assert_uint_ne(cluster_run_until_other_leader(test, leader, 60 * SIM_SECOND), NODE_NONE);
    sim_time at = cluster_now(test);
    leader_lab_end(test);
    return at;
}

START_TEST(a_failover_that_fails_takes_as_long_as_its_repair) {
    ck_assert_int_eq(time_of_successor(1), time_of_successor(0) + 20 * SIM_SECOND);
}
END_TEST

/* A write needs copies on all nodes, so the isolated leader cannot acknowledge any. It has no lease. */
START_TEST(where_any_node_may_read_so_may_a_leader_that_is_left_alone) {
    struct leader_params params = leader_lab_params(LEADER_SYNC);
    params.failover = LEADER_DETECTOR;
    params.reads = LEADER_READS_ANY;
    struct test_cluster *test = leader_lab_make(3, &params, NULL);
    node_id leader = leader_lab_begin(test);
    leader_lab_ask(test, leader, leader_lab_operation(OP_WRITE, 7, 1));
    cluster_run_until(test, SIM_SECOND);
    cluster_crash(test->cluster, 0);
    cluster_crash(test->cluster, 1);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, leader, 10 * SIM_SECOND), 2);
    const struct test_reply *answer = leader_lab_ask(test, 2, leader_lab_operation(OP_READ, 0, 2));
    ck_assert_int_eq(answer->reply.status, REPLY_OK);
    ck_assert_int_eq(answer->reply.value, 7);
    leader_lab_end(test);
}
END_TEST

static const struct selector_group minority = {nodes, 2};
static const struct fault_config minority_is_cut_off = {.name = "cut",
                                                        .kind = FAULT_PARTITION,
                                                        .form = PARTITION_ISOLATE,
                                                        .at = SIM_SECOND,
                                                        .length = 5 * SIM_SECOND,
                                                        .groups = &minority,
                                                        .group_count = 1};

/* An unfenced leader does not hear of the new one, and keeps telling its last follower that it is up to date. */
START_TEST(what_is_left_of_a_former_leader_answers_nothing_that_is_older_than_the_bound) {
    struct leader_params params = leader_lab_params(LEADER_SEMI_SYNC);
    params.copies = 2;
    params.fencing = false;
    params.reads = LEADER_READS_BOUNDED;
    struct test_cluster *test = leader_lab_make(5, &params, &minority_is_cut_off);
    leader_lab_begin(test);
    cluster_run_until(test, SIM_SECOND);
    ck_assert_int_eq(leader_lab_ask(test, 0, leader_lab_operation(OP_READ, 0, 1))->reply.status, REPLY_OK);
    ck_assert_int_eq(leader_lab_ask(test, 1, leader_lab_operation(OP_READ, 0, 2))->reply.status, REPLY_OK);
    cluster_run_until(test, SIM_SECOND + params.failover_timeout[0] + params.staleness_bound);
    ck_assert_int_eq(cluster_number(test, 0, "epoch"), 1);
    ck_assert_int_eq(leader_lab_ask(test, 0, leader_lab_operation(OP_READ, 0, 3))->reply.status, REPLY_REDIRECT);
    ck_assert_int_eq(leader_lab_ask(test, 1, leader_lab_operation(OP_READ, 0, 4))->reply.status, REPLY_REDIRECT);
    leader_lab_end(test);
}
END_TEST

/* ---- Planned switches ---- */

static const struct fault_config to_the_second = {
    .name = "switch", .kind = FAULT_TRANSFER_LEADER, .at = SIM_SECOND, .length = SIM_SECOND, .targets = {&nodes[1], 1}};

/* The write sent at 980 ms reaches the leader at 990 and the successor at 1000. It is on the successor's disk at 1003
 * and acknowledged at 1013. Then come one message to the successor, the sync of its epoch, a vote request, the sync of
 * the vote, and the reply. */
START_TEST(a_successor_has_everything_before_it_leads) {
    struct leader_params params = leader_lab_params(LEADER_ASYNC);
    struct test_cluster *test = leader_lab_make(3, &params, &to_the_second);
    node_id leader = leader_lab_begin(test);
    cluster_run_until(test, 980 * MS);
    uint64_t before = cluster_ask(test, 0, leader, leader_lab_operation(OP_WRITE, 7, 1));
    cluster_run_until(test, 992 * MS);
    uint64_t after = cluster_ask(test, 1, leader, leader_lab_operation(OP_WRITE, 8, 2));
    ck_assert_uint_eq(cluster_run_until_other_leader(test, leader, 2 * SIM_SECOND), 1);
    ck_assert_int_eq(cluster_now(test), (990 + 3 + 10 + 3 + 10) * MS + hop + 2 * hop + 2 * sync_time);
    ck_assert_int_eq(cluster_reply_to(test, before)->reply.status, REPLY_OK);
    ck_assert_int_eq(cluster_reply_to(test, after)->reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(cluster_reply_to(test, after)->reply.hint, 1);
    cluster_run_until(test, 2 * SIM_SECOND);
    ck_assert_int_eq(leader_lab_ask(test, 1, leader_lab_operation(OP_READ, 0, 3))->reply.value, 7);
    ck_assert_int_eq(cluster_number(test, leader, "truncated entries"), 0);
    leader_lab_end(test);
}
END_TEST

/* An unfenced leader continues until it gets a vote request, here at 1023 ms. The write is on its disk at 1018, and
 * reaches the others at 1028. */
START_TEST(a_successor_that_leads_at_once_lacks_what_was_not_shipped) {
    struct leader_params params = leader_lab_params(LEADER_ASYNC);
    params.fencing = false;
    params.planned_switch = LEADER_SWITCH_AT_ONCE;
    struct test_cluster *test = leader_lab_make(3, &params, &to_the_second);
    node_id leader = leader_lab_begin(test);
    cluster_run_until(test, 1005 * MS);
    uint64_t call = cluster_ask(test, 0, leader, leader_lab_operation(OP_WRITE, 7, 1));
    cluster_run_until(test, 2 * SIM_SECOND);
    ck_assert_int_eq(cluster_reply_to(test, call)->reply.status, REPLY_OK);
    node_id successor = cluster_current_leader(test);
    ck_assert_uint_ne(successor, leader);
    ck_assert_int_eq(leader_lab_ask(test, successor, leader_lab_operation(OP_READ, 0, 2))->reply.value, 0);
    ck_assert_int_eq(cluster_number(test, leader, "truncated entries"), 1);
    leader_lab_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("leader_succession");
    TCase *tests = tcase_create("succession");
    tcase_add_test(tests, a_successor_that_promotes_itself_waits_until_its_predecessor_has_stopped);
    tcase_add_test(tests, a_failover_that_fails_takes_as_long_as_its_repair);
    tcase_add_test(tests, where_any_node_may_read_so_may_a_leader_that_is_left_alone);
    tcase_add_test(tests, what_is_left_of_a_former_leader_answers_nothing_that_is_older_than_the_bound);
    tcase_add_test(tests, a_successor_has_everything_before_it_leads);
    tcase_add_test(tests, a_successor_that_leads_at_once_lacks_what_was_not_shipped);
    suite_add_tcase(suite, tests);
    return suite;
}
