/* Raft in everyday operation: slow ports, disks that hang, replaced machines, and learners. */
#include "tests/models/raft_plan.h"
#include "tests/support/check_main.h"

/* 1 MiB takes 8.4 ms at 1 Gbit/s. With 15 servers the seventh copy completes the majority, and the last one leaves
 * after 117 ms: several heartbeats overtake it on the way. */
START_TEST(copies_that_wait_for_the_port_are_not_repeated) {
    struct plan plan = plan_of(15);
    struct test_cluster *test = plan_begin(&plan);
    test->network.base.bits_per_second = 1e9;
    node_id leader = cluster_current_leader(test);
    struct request write = write_of(7, 1);
    write.value_bytes = 1 << 20;
    uint64_t before = cluster_traffic(test->cluster).bytes_sent;
    const struct test_reply *reply = cluster_call(test, 0, leader, write, 3 * SIM_SECOND);
    ck_assert_ptr_nonnull(reply);
    cluster_run_until(test, 3 * SIM_SECOND);
    uint64_t copies = (cluster_traffic(test->cluster).bytes_sent - before) >> 20;
    ck_assert_uint_eq(copies, 15); /* one from the client, 14 to the followers */
    plan_end(test);
}
END_TEST

START_TEST(leader_that_writes_first_commits_nothing_while_its_disk_hangs) {
    for (int writes_first = 0; writes_first < 2; writes_first++) {
        struct plan plan = plan_of(3);
        plan.params.writes_first = writes_first;
        node_id leader = plan_leader(&plan);
        plan_add(&plan, "hang", FAULT_STALL_DISK, plan_asked, SIM_SECOND, the_node(leader));
        struct test_cluster *test = plan_begin(&plan);
        cluster_run_until(test, plan_asked + SIM_MILLISECOND);
        uint64_t call = cluster_ask(test, 0, leader, write_of(7, 1));
        cluster_run_until(test, plan_asked + SIM_SECOND - SIM_MILLISECOND);
        ck_assert_int_eq(cluster_reply_to(test, call) == NULL, writes_first);
        ck_assert_uint_eq(cluster_current_leader(test), leader);
        cluster_run_until(test, 3 * SIM_SECOND);
        ck_assert_int_eq(cluster_reply_to(test, call)->reply.status, REPLY_OK);
        plan_end(test);
    }
}
END_TEST

START_TEST(leader_whose_heartbeats_wait_is_replaced_while_its_disk_hangs) {
    for (int waits = 0; waits < 2; waits++) {
        struct plan plan = plan_of(3);
        plan.params.heartbeats_wait = waits;
        node_id leader = plan_leader(&plan);
        plan_add(&plan, "hang", FAULT_STALL_DISK, plan_asked, SIM_SECOND, the_node(leader));
        struct test_cluster *test = plan_begin(&plan);
        cluster_run_until(test, plan_asked + SIM_MILLISECOND);
        cluster_ask(test, 0, leader, write_of(7, 1));
        cluster_run_until(test, plan_asked + SIM_SECOND - SIM_MILLISECOND);
        ck_assert_uint_ne(cluster_current_leader(test), NODE_NONE);
        ck_assert_int_eq(cluster_current_leader(test) != leader, waits);
        plan_end(test);
    }
}
END_TEST

/* Messages leave together, and so their replies overtake each other. The new server reports that it lacks entries,
 * although the leader knows by then that it has them. Nothing waits for the next heartbeat. */
START_TEST(newcomer_catches_up_though_messages_overtake_each_other) {
    for (uint64_t seed = 1; seed <= 30; seed++) {
        struct plan plan = plan_of(2);
        plan.params.voters = 1;
        plan.params.batch = 8;
        plan.params.heartbeat = SIM_SECOND;
        plan.params.election_timeout[0] = plan.params.election_timeout[1] = 2 * SIM_SECOND;
        sim_time asked = 4 * SIM_SECOND;
        plan_add(&plan, "add", FAULT_MEMBER_ADD, asked, SIM_SECOND, the_node(1));
        struct test_cluster *test =
            cluster_make(&(struct test_options){.model = &rf_model,
                                                .params = &plan.params,
                                                .seed = seed,
                                                .nodes = plan.nodes,
                                                .latency = {.kind = DIST_UNIFORM, .a = 4e6, .b = 6e6},
                                                .faults = plan.faults,
                                                .fault_count = plan.fault_count});
        cluster_begin(test);
        ck_assert_uint_eq(cluster_run_until_leader(test, asked), 0);
        for (int64_t value = 1; value <= 12; value++) {
            struct request write = write_of(7, value);
            write.sequence = (uint64_t)value;
            ck_assert_ptr_nonnull(cluster_call(test, 0, 0, write, asked));
        }
        cluster_run_until(test, asked + 100 * SIM_MILLISECOND);
        ck_assert_int_eq(cluster_number(test, 0, "voters"), 3);
        plan_end(test);
    }
}
END_TEST

START_TEST(replaced_machine_catches_up) {
    struct plan plan = plan_of(3);
    node_id lost = plan_follower(&plan);
    plan_add(&plan, "replace", FAULT_REPLACE, plan_asked, SIM_SECOND, the_node(lost));
    struct test_cluster *test = plan_begin(&plan);
    ck_assert_ptr_nonnull(cluster_call(test, 0, cluster_current_leader(test), write_of(7, 5), plan_asked));
    cluster_run_until(test, 4 * SIM_SECOND);
    int64_t value = 0;
    ck_assert(cluster_peek(test->cluster, lost, 7, &value));
    ck_assert_int_eq(value, 5);
    ck_assert_int_eq(cluster_number(test, cluster_current_leader(test), "voters"), 7);
    ck_assert_uint_eq(cluster_occurrence(test->cluster, 0)->nodes, 1);
    plan_end(test);
}
END_TEST

/* Both replacements wait for the removal, and only one of them can boot the new machine. */
START_TEST(machine_that_is_replaced_twice_boots_once) {
    struct plan plan = plan_of(3);
    node_id lost = plan_follower(&plan);
    plan_add(&plan, "replace", FAULT_REPLACE, plan_asked, SIM_SECOND, the_node(lost));
    plan_add(&plan, "again", FAULT_REPLACE, plan_asked + SIM_MILLISECOND, SIM_SECOND, the_node(lost));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked + 10 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, lost, "commit index"),
                     cluster_number(test, cluster_current_leader(test), "commit index"));
    plan_end(test);
}
END_TEST

START_TEST(silent_server_counts_at_once_if_it_is_told_so) {
    for (int joining = RF_JOIN_CAUGHT_UP; joining <= RF_JOIN_AT_ONCE; joining++) {
        struct plan plan = plan_of(2);
        plan.params.voters = 1;
        plan.params.joining = joining;
        plan_add(&plan, "dead", FAULT_CRASH, SIM_MILLISECOND, SIM_NEVER, the_node(1));
        plan_add(&plan, "add", FAULT_MEMBER_ADD, plan_asked, SIM_SECOND, the_node(1));
        struct test_cluster *test = plan_begin(&plan);
        cluster_run_until(test, plan_asked + SIM_MILLISECOND);
        uint64_t call = cluster_ask(test, 0, 0, write_of(7, 1));
        cluster_run_until(test, 3 * SIM_SECOND);
        const struct test_reply *reply = cluster_reply_to(test, call);
        bool is_written = reply != NULL && reply->reply.status == REPLY_OK;
        ck_assert_int_eq(is_written, joining == RF_JOIN_CAUGHT_UP);
        ck_assert_uint_eq(cluster_occurrence(test->cluster, 1)->nodes, joining == RF_JOIN_AT_ONCE);
        plan_end(test);
    }
}
END_TEST

/* The read takes a request to the leader, the leader's round trip to the others, and the reply. */
START_TEST(follower_answers_a_read_after_two_round_trips) {
    struct plan plan = plan_of(3);
    plan.params.follower_reads = true;
    node_id follower = plan_follower(&plan);
    struct test_cluster *test = plan_begin(&plan);
    sim_time asked = cluster_now(test);
    const struct test_reply *reply =
        cluster_call(test, 0, follower, (struct request){.kind = OP_READ, .key = 7}, 2 * SIM_SECOND);
    ck_assert_ptr_nonnull(reply);
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    ck_assert_int_eq(reply->at, asked + 6 * plan_latency);
    plan_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("raft operators");
    TCase *cases = tcase_create("operators");
    tcase_add_test(cases, copies_that_wait_for_the_port_are_not_repeated);
    tcase_add_test(cases, leader_whose_heartbeats_wait_is_replaced_while_its_disk_hangs);
    tcase_add_test(cases, leader_that_writes_first_commits_nothing_while_its_disk_hangs);
    tcase_add_test(cases, newcomer_catches_up_though_messages_overtake_each_other);
    tcase_add_test(cases, replaced_machine_catches_up);
    tcase_add_test(cases, machine_that_is_replaced_twice_boots_once);
    tcase_add_test(cases, silent_server_counts_at_once_if_it_is_told_so);
    tcase_add_test(cases, follower_answers_a_read_after_two_round_trips);
    suite_add_tcase(suite, cases);
    return suite;
}
