/* Raft's membership changes and leadership transfers as operators make them, step by step: plan_latency is fixed, so
 * that every time is known in advance. test_raft_random_faults.c tests such changes under random faults. */
#include "tests/models/raft_plan.h"
#include "tests/support/check_main.h"

/* One round: a message to the followers, their sync, and their reply. */
static const sim_time round_time = 2 * plan_latency + plan_sync;

/* ---- One server at a time ---- */

START_TEST(removal_of_a_follower_takes_one_round) {
    struct plan plan = plan_of(5);
    node_id leader = plan_leader(&plan), gone = plan_follower(&plan);
    plan_add(&plan, "remove", FAULT_MEMBER_REMOVE, plan_asked, SIM_SECOND, the_node(gone));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked + 500 * SIM_MILLISECOND);
    ck_assert_int_eq(committed_at(test, leader, 2), plan_asked + round_time);
    for (node_id node = 0; node < 5; node++) {
        bool is_left = node != gone;
        ck_assert_int_eq(cluster_number(test, node, "voters"), is_left ? all_but(5, gone) : all_but(6, 5));
    }
    plan_end(test);
}
END_TEST

/* After the sync of the leader's term, joining takes three round trips. In the first, the new server reports that its
 * log is empty. In the second, an empty message finds where the logs match. The third carries the entries. */
static const sim_time joining_time = 2 * plan_latency + plan_sync + 2 * plan_latency + round_time;

START_TEST(server_catches_up_before_it_gets_a_vote) {
    struct plan plan = plan_of(5);
    plan.params.voters = 4;
    node_id leader = plan_leader(&plan);
    plan_add(&plan, "add", FAULT_MEMBER_ADD, plan_asked, SIM_SECOND, the_node(4));
    struct test_cluster *test = plan_begin(&plan);
    ck_assert_int_eq(cluster_number(test, 4, "last index"), 0);
    cluster_run_until(test, plan_asked + joining_time - 1);
    ck_assert_int_eq(cluster_number(test, leader, "voters"), 15);
    cluster_run_until(test, plan_asked + 500 * SIM_MILLISECOND);
    ck_assert_int_eq(committed_at(test, leader, 2), plan_asked + joining_time + round_time);
    ck_assert_int_eq(cluster_number(test, 4, "voters"), 31);
    ck_assert_int_ge(took_role_at(test, 4, ROLE_FOLLOWER, plan_asked), 0);
    plan_end(test);
}
END_TEST

/* Dissertation 4.2.1: if an unresponsive server got a vote, it would delay every commit. */
START_TEST(server_that_does_not_answer_gets_no_vote) {
    struct plan plan = plan_of(5);
    plan.params.voters = 4;
    node_id leader = plan_leader(&plan);
    plan_add(&plan, "dead", FAULT_CRASH, 900 * SIM_MILLISECOND, SIM_NEVER, the_node(4));
    plan_add(&plan, "add", FAULT_MEMBER_ADD, plan_asked, SIM_SECOND, the_node(4));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, 6 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, leader, "voters"), 15);
    ck_assert_int_eq(cluster_number(test, leader, "last index"), 1);
    const struct test_reply *reply = cluster_call(test, 0, leader, write_of(7, 1), 7 * SIM_SECOND);
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    plan_end(test);
}
END_TEST

START_TEST(two_servers_are_added_one_after_the_other) {
    struct plan plan = plan_of(5);
    plan.params.voters = 3;
    node_id leader = plan_leader(&plan);
    plan_add(&plan, "add", FAULT_MEMBER_ADD, plan_asked, 2 * SIM_SECOND, the_node(3));
    plan_add_target(&plan, 4);
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, 3 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, leader, "voters"), 31);
    ck_assert_int_eq(cluster_number(test, leader, "last index"), 3); /* the no-op and two changes */
    plan_end(test);
}
END_TEST

/* Dissertation 4.2.2: the leader steps down when its successors have the entry that removes it, and one of them takes
 * over. */
START_TEST(leader_that_is_removed_steps_down_when_that_is_committed) {
    struct plan plan = plan_of(4);
    node_id leader = plan_leader(&plan);
    plan_add(&plan, "remove", FAULT_MEMBER_REMOVE, plan_asked, 3 * SIM_SECOND, the_node(leader));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, 3 * SIM_SECOND);
    ck_assert_int_eq(took_role_at(test, leader, ROLE_LEARNER, plan_asked + 1), plan_asked + round_time);
    ck_assert_uint_ne(cluster_current_leader(test), leader);
    ck_assert_uint_ne(cluster_current_leader(test), NODE_NONE);
    /* Its only vote was for itself, in the first election. */
    ck_assert_uint_eq(cluster_count_probes(test, PROBE_VOTE, leader), 1);
    plan_end(test);
}
END_TEST

/* Dissertation 4.2.2: only new members count for the majority. The removed leader and one other server
 * have the entry; two more do not. */
START_TEST(leader_that_is_removed_does_not_count_itself) {
    struct plan plan = plan_of(4);
    node_id leader = plan_leader(&plan);
    for (uint32_t i = 1; i <= 2; i++) {
        plan_add(&plan, i == 1 ? "down" : "down too", FAULT_CRASH, plan_asked - 1, 2 * SIM_SECOND,
                 the_node((leader + i) % 4));
    }
    plan_add(&plan, "remove", FAULT_MEMBER_REMOVE, plan_asked, 50 * SIM_MILLISECOND, the_node(leader));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked + 100 * SIM_MILLISECOND);
    ck_assert_int_eq(cluster_number(test, (leader + 3) % 4, "last index"), 2);
    ck_assert_int_eq(committed_at(test, leader, 2), -1);
    cluster_run_until(test, 5 * SIM_SECOND);
    plan_end(test);
}
END_TEST

/* R24: the latest membership entry in the log applies, committed or not, even after a restart. */
START_TEST(membership_survives_a_restart) {
    struct plan plan = plan_of(5);
    node_id leader = plan_leader(&plan), gone = plan_follower(&plan), witness = (gone + 1) % 5;
    plan_add(&plan, "remove", FAULT_MEMBER_REMOVE, plan_asked, SIM_SECOND, the_node(gone));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked + plan_latency + plan_sync);
    ck_assert_int_eq(committed_at(test, leader, 2), -1);
    cluster_crash(test->cluster, witness);
    cluster_restart(test->cluster, witness);
    ck_assert_int_eq(cluster_number(test, witness, "voters"), all_but(5, gone));
    cluster_run_until(test, 3 * SIM_SECOND);
    plan_end(test);
}
END_TEST

/* ---- Joint consensus ---- */

START_TEST(joint_consensus_takes_two_rounds) {
    struct plan plan = plan_of(5);
    plan.params.membership = RF_JOINT;
    node_id leader = plan_leader(&plan), gone = plan_follower(&plan);
    plan_add(&plan, "remove", FAULT_MEMBER_REMOVE, plan_asked, SIM_SECOND, the_node(gone));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked + round_time - 1);
    ck_assert_int_eq(cluster_number(test, leader, "outgoing voters"), 31);
    cluster_run_until(test, plan_asked + 500 * SIM_MILLISECOND);
    ck_assert_int_eq(committed_at(test, leader, 2), plan_asked + round_time);
    ck_assert_int_eq(committed_at(test, leader, 3), plan_asked + 2 * round_time);
    ck_assert_int_eq(cluster_number(test, leader, "outgoing voters"), 0);
    ck_assert_int_eq(cluster_number(test, leader, "voters"), all_but(5, gone));
    plan_end(test);
}
END_TEST

/* Raft 6: the change goes on when the joint entry is committed, and not when an earlier write is. */
START_TEST(commit_of_an_earlier_entry_does_not_end_joint_consensus) {
    struct plan plan = plan_of(5);
    plan.params.membership = RF_JOINT;
    node_id leader = plan_leader(&plan);
    plan_add(&plan, "remove", FAULT_MEMBER_REMOVE, plan_asked, SIM_SECOND, the_node(plan_follower(&plan)));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked - 2 * plan_latency);
    cluster_ask(test, 0, leader, write_of(7, 1));
    cluster_run_until(test, plan_asked + round_time - 1);
    ck_assert_int_eq(committed_at(test, leader, 2), plan_asked - plan_latency + round_time);
    ck_assert_int_eq(cluster_number(test, leader, "last index"), 3);
    ck_assert_int_eq(cluster_number(test, leader, "outgoing voters"), 31);
    plan_end(test);
}
END_TEST

/* A majority of the old voters is down. The new voters are all up, but must not decide alone. With bug R22, they do. */
static sim_time joint_commit(enum rf_bug bug) {
    struct plan plan = plan_of(6);
    plan.params.voters = 3;
    plan.params.membership = RF_JOINT;
    plan.params.check_quorum = false;
    plan.params.bug = (int32_t)bug;
    node_id leader = plan_leader(&plan);
    plan_add(&plan, "add", FAULT_MEMBER_ADD, plan_asked, SIM_SECOND, the_node(3));
    plan_add_target(&plan, 4);
    plan_add_target(&plan, 5);
    for (uint32_t i = 1; i <= 2; i++) {
        plan_add(&plan, i == 1 ? "down" : "down too", FAULT_CRASH, plan_asked + joining_time - 1, SIM_SECOND,
                 the_node((leader + i) % 3));
    }
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked + 500 * SIM_MILLISECOND);
    ck_assert_int_ge(cluster_number(test, leader, "last index"), 2);
    sim_time committed = committed_at(test, leader, 2);
    cluster_end(test);
    return committed;
}

START_TEST(joint_consensus_needs_majorities_of_old_and_new) {
    ck_assert_int_eq(joint_commit(RF_BUG_NONE), -1);
    ck_assert_int_eq(joint_commit(RF_BUG_R22), plan_asked + joining_time + round_time);
}
END_TEST

/* The next leader has the joint entry in its log, and completes the change. */
START_TEST(next_leader_leaves_joint_consensus) {
    struct plan plan = plan_of(5);
    plan.params.membership = RF_JOINT;
    node_id leader = plan_leader(&plan), gone = plan_follower(&plan);
    plan_add(&plan, "remove", FAULT_MEMBER_REMOVE, plan_asked, 10 * SIM_MILLISECOND, the_node(gone));
    plan_add(&plan, "kill", FAULT_CRASH, plan_asked + plan_latency + plan_sync + 1, SIM_NEVER, the_node(leader));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, 4 * SIM_SECOND);
    node_id next = cluster_current_leader(test);
    ck_assert_uint_ne(next, NODE_NONE);
    ck_assert_uint_ne(next, leader);
    ck_assert_int_eq(cluster_number(test, next, "voters"), all_but(5, gone));
    ck_assert_int_eq(cluster_number(test, next, "outgoing voters"), 0);
    plan_end(test);
}
END_TEST

/* ---- Learners and disruptive servers ---- */

START_TEST(learner_gets_the_log_and_has_no_say) {
    struct plan plan = plan_of(4);
    plan.params.voters = 3;
    plan.params.learners = 1;
    plan.params.check_quorum = false;
    node_id leader = plan_leader(&plan);
    struct test_cluster *test = plan_begin(&plan);
    ck_assert_int_eq(cluster_number(test, 3, "applied index"), 1);
    ck_assert_int_ge(took_role_at(test, 3, ROLE_LEARNER, 0), 0);

    /* With both other voters down, an entry is on two nodes of four, and not committed. */
    cluster_crash(test->cluster, (leader + 1) % 3);
    cluster_crash(test->cluster, (leader + 2) % 3);
    uint64_t call = cluster_ask(test, 0, leader, write_of(7, 1));
    cluster_run_until(test, 2 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, 3, "last index"), 2);
    ck_assert_ptr_null(cluster_reply_to(test, call));

    cluster_crash(test->cluster, leader);
    cluster_run_until(test, 5 * SIM_SECOND);
    ck_assert_uint_eq(cluster_current_leader(test), NODE_NONE);
    ck_assert_uint_eq(cluster_count_probes(test, PROBE_VOTE, 3), 0);
    plan_end(test);
}
END_TEST

/* A removed server no longer hears from a leader, and does not know why (dissertation 4.2.3). */
static uint32_t elections_after_a_removal(bool check_quorum, bool pre_vote) {
    struct plan plan = plan_of(4);
    plan.params.pre_vote = pre_vote;
    plan.params.check_quorum = check_quorum;
    node_id gone = plan_follower(&plan);
    plan_add(&plan, "remove", FAULT_MEMBER_REMOVE, plan_asked, SIM_SECOND, the_node(gone));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, 5 * SIM_SECOND);
    uint32_t elections = count_elections(test, plan_asked);
    plan_end(test);
    return elections;
}

START_TEST(removed_server_does_not_disturb_the_others) {
    ck_assert_uint_eq(elections_after_a_removal(true, true), 0);
    ck_assert_uint_eq(elections_after_a_removal(true, false), 0);
    ck_assert_uint_eq(elections_after_a_removal(false, true), 0);
    ck_assert_uint_gt(elections_after_a_removal(false, false), 5);
}
END_TEST

/* ---- Leadership transfer ---- */

/* A transfer takes TimeoutNow, the sync of the successor's own vote, and the round for the others' votes. */
static const sim_time transfer_time = plan_latency + plan_sync + plan_latency + plan_sync + plan_latency;

START_TEST(transfer_takes_three_messages_and_two_syncs) {
    struct plan plan = plan_of(3);
    node_id successor = plan_follower(&plan);
    plan_add(&plan, "hand-over", FAULT_TRANSFER_LEADER, plan_asked, SIM_SECOND, the_node(successor));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, 2 * SIM_SECOND);
    ck_assert_int_eq(took_role_at(test, successor, ROLE_LEADER, plan_asked), plan_asked + transfer_time);
    ck_assert_uint_eq(count_elections(test, plan_asked), 1);
    plan_end(test);
}
END_TEST

/* The successor first has to get all earlier writes of the leader. Later requests are sent to the successor. */
START_TEST(transfer_waits_until_the_successor_has_all) {
    struct plan plan = plan_of(3);
    node_id leader = plan_leader(&plan), successor = plan_follower(&plan);
    plan_add(&plan, "hand-over", FAULT_TRANSFER_LEADER, plan_asked, SIM_SECOND, the_node(successor));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked - plan_latency - SIM_MILLISECOND);
    uint64_t before = cluster_ask(test, 0, leader, write_of(7, 1));
    cluster_run_until(test, plan_asked);
    uint64_t after = cluster_ask(test, 1, leader, write_of(8, 1));
    cluster_run_until(test, 2 * SIM_SECOND);
    ck_assert_int_eq(took_role_at(test, successor, ROLE_LEADER, plan_asked),
                     plan_asked - SIM_MILLISECOND + round_time + transfer_time);
    ck_assert_int_eq(cluster_reply_to(test, before)->reply.status, REPLY_OK);
    ck_assert_int_eq(cluster_reply_to(test, after)->reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(cluster_reply_to(test, after)->reply.hint, successor);
    plan_end(test);
}
END_TEST

/* Dissertation 3.10: after an election timeout, the leader resumes. */
START_TEST(transfer_to_a_dead_server_is_given_up) {
    struct plan plan = plan_of(3);
    node_id leader = plan_leader(&plan), successor = plan_follower(&plan);
    plan_add(&plan, "dead", FAULT_CRASH, plan_asked - SIM_MILLISECOND / 2, SIM_NEVER, the_node(successor));
    plan_add(&plan, "hand-over", FAULT_TRANSFER_LEADER, plan_asked, 10 * SIM_MILLISECOND, the_node(successor));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked);
    uint64_t early = cluster_ask(test, 0, leader, write_of(7, 1));
    cluster_run_until(test, plan_asked + plan.params.election_timeout[0] - plan_latency);
    uint64_t late = cluster_ask(test, 1, leader, write_of(8, 1));
    cluster_run_until(test, 2 * SIM_SECOND);
    ck_assert_int_eq(cluster_reply_to(test, early)->reply.status, REPLY_REDIRECT);
    ck_assert_int_eq(cluster_reply_to(test, late)->reply.status, REPLY_OK);
    ck_assert_uint_eq(cluster_current_leader(test), leader);
    plan_end(test);
}
END_TEST

/* ---- Reads and replies that a broken rule makes wrong ---- */

/* A leader is isolated from the others. Their clocks keep running while its own wall clock is set back, but its lease
 * must end all the same. R14 measures the lease by the wall clock. */
static int64_t read_after_a_clock_jump(enum rf_bug bug) {
    struct plan plan = plan_of(3);
    plan.params.reads = RF_READS_LEASE;
    plan.params.bug = (int32_t)bug;
    node_id former = plan_leader(&plan);
    struct fault_config *cut = plan_add(&plan, "cut", FAULT_PARTITION, plan_asked, 3 * SIM_SECOND, the_leader);
    cut->form = PARTITION_ISOLATE;
    cut->groups = &plan.groups[0];
    cut->group_count = 1;
    plan_add(&plan, "jump", FAULT_CLOCK_JUMP, plan_asked, SIM_NEVER, the_node(former))->by = -400 * SIM_MILLISECOND;
    plan_add(&plan, "slow", FAULT_CLOCK_DRIFT, plan_asked, SIM_SECOND, the_node(former))->ppm =
        -400;                                      /* within bounds */
    plan.params.heartbeat = 149 * SIM_MILLISECOND; /* so that the lease ends before the check of the quorum */
    struct test_cluster *test = plan_begin(&plan);
    node_id next = cluster_run_until_other_leader(test, former, 2 * SIM_SECOND);
    ck_assert_uint_ne(next, NODE_NONE);
    uint64_t read = cluster_ask(test, 1, former, (struct request){.kind = OP_READ, .session = 9, .sequence = 1});
    cluster_run_until(test, 3 * SIM_SECOND);
    int64_t status = cluster_reply_to(test, read) != NULL ? (int64_t)cluster_reply_to(test, read)->reply.status : -1;
    cluster_end(test);
    return status;
}

START_TEST(lease_does_not_follow_the_wall_clock) {
    ck_assert_int_ne(read_after_a_clock_jump(RF_BUG_NONE), REPLY_OK);
    ck_assert_int_eq(read_after_a_clock_jump(RF_BUG_R14), REPLY_OK);
}
END_TEST

/* A leader asks another node to take over, and is isolated once that request has arrived. That election does not wait
 * for the followers' lease promises, so the lease must be void. With R15, the leader still uses it for reads. */
static int64_t read_after_asking_for_another_leader(enum rf_bug bug) {
    struct plan plan = plan_of(3);
    plan.params.reads = RF_READS_LEASE;
    plan.params.bug = (int32_t)bug;
    node_id former = plan_leader(&plan), successor = plan_follower(&plan);
    struct fault_config *cut =
        plan_add(&plan, "cut", FAULT_PARTITION, plan_asked + plan_latency + 1, SIM_SECOND, the_node(former));
    cut->form = PARTITION_ISOLATE;
    cut->groups = &plan.groups[0];
    cut->group_count = 1;
    plan_add(&plan, "hand-over", FAULT_TRANSFER_LEADER, plan_asked, SIM_SECOND, the_node(successor));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked + transfer_time);
    ck_assert_uint_eq(cluster_current_leader(test), successor);
    uint64_t read = cluster_ask(test, 1, former, (struct request){.kind = OP_READ, .session = 9, .sequence = 1});
    cluster_run_until(test, 3 * SIM_SECOND);
    int64_t status = cluster_reply_to(test, read) != NULL ? (int64_t)cluster_reply_to(test, read)->reply.status : -1;
    cluster_end(test);
    return status;
}

START_TEST(lease_ends_with_the_request_for_another_leader) {
    ck_assert_int_ne(read_after_asking_for_another_leader(RF_BUG_NONE), REPLY_OK);
    ck_assert_int_eq(read_after_asking_for_another_leader(RF_BUG_R15), REPLY_OK);
}
END_TEST

/* One follower receives no messages, but its own messages arrive. Without pre-vote and check-quorum (R21), it deposes
 * every leader. */
static uint32_t elections_with_a_deaf_server(enum rf_bug bug) {
    struct plan plan = plan_of(3);
    plan.params.bug = (int32_t)bug;
    node_id deaf = plan_follower(&plan);
    struct fault_config *cut = plan_add(&plan, "deaf", FAULT_PARTITION, plan_asked, 5 * SIM_SECOND, the_node(deaf));
    plan.selectors[1][0] = the_node((deaf + 1) % 3);
    plan.selectors[1][1] = the_node((deaf + 2) % 3);
    struct selector_group ends[] = {{plan.selectors[1], 2}, plan.groups[0]};
    cut->form = PARTITION_ONE_WAY;
    cut->groups = ends;
    cut->group_count = 2;
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, 6 * SIM_SECOND);
    uint32_t elections = count_elections(test, plan_asked);
    plan_end(test);
    return elections;
}

START_TEST(deaf_server_does_not_depose_leaders) {
    ck_assert_uint_eq(elections_with_a_deaf_server(RF_BUG_NONE), 0);
    ck_assert_uint_gt(elections_with_a_deaf_server(RF_BUG_R21), 5);
}
END_TEST

/* The leader has an entry that no other node has, and learns of a later term. With R18, it tells its client that the
 * write succeeded. */
static enum reply_status answer_of_a_deposed_leader(enum rf_bug bug) {
    struct plan plan = plan_of(3);
    plan.params.bug = (int32_t)bug;
    node_id leader = plan_leader(&plan);
    struct fault_config *cut = plan_add(&plan, "cut", FAULT_PARTITION, plan_asked, SIM_SECOND, the_leader);
    cut->form = PARTITION_ISOLATE;
    cut->groups = &plan.groups[0];
    cut->group_count = 1;
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked);
    uint64_t call = cluster_ask(test, 0, leader, write_of(7, 1));
    cluster_run_until(test, 3 * SIM_SECOND);
    ck_assert_ptr_nonnull(cluster_reply_to(test, call));
    enum reply_status status = cluster_reply_to(test, call)->reply.status;
    cluster_end(test);
    return status;
}

START_TEST(deposed_leader_does_not_promise_what_may_be_lost) {
    ck_assert_int_eq(answer_of_a_deposed_leader(RF_BUG_NONE), REPLY_UNKNOWN);
    ck_assert_int_eq(answer_of_a_deposed_leader(RF_BUG_R18), REPLY_OK);
}
END_TEST

static void add_cases(Suite *suite, const char *name, const TTest *const *tests) {
    TCase *cases = tcase_create(name);
    for (; *tests != NULL; tests++) {
        tcase_add_test(cases, *tests);
    }
    suite_add_tcase(suite, cases);
}

static Suite *make_suite(void) {
    Suite *suite = suite_create("raft changes");
    add_cases(
        suite, "one server at a time",
        (const TTest *const[]){removal_of_a_follower_takes_one_round, server_catches_up_before_it_gets_a_vote,
                               server_that_does_not_answer_gets_no_vote, two_servers_are_added_one_after_the_other,
                               leader_that_is_removed_steps_down_when_that_is_committed,
                               leader_that_is_removed_does_not_count_itself, membership_survives_a_restart, NULL});
    add_cases(suite, "joint consensus",
              (const TTest *const[]){joint_consensus_takes_two_rounds, joint_consensus_needs_majorities_of_old_and_new,
                                     commit_of_an_earlier_entry_does_not_end_joint_consensus,
                                     next_leader_leaves_joint_consensus, NULL});
    add_cases(
        suite, "learners and disruptive servers",
        (const TTest *const[]){learner_gets_the_log_and_has_no_say, removed_server_does_not_disturb_the_others, NULL});
    add_cases(suite, "transfer",
              (const TTest *const[]){transfer_takes_three_messages_and_two_syncs,
                                     transfer_waits_until_the_successor_has_all, transfer_to_a_dead_server_is_given_up,
                                     NULL});
    add_cases(suite, "broken rules",
              (const TTest *const[]){
                  lease_does_not_follow_the_wall_clock, lease_ends_with_the_request_for_another_leader,
                  deaf_server_does_not_depose_leaders, deposed_leader_does_not_promise_what_may_be_lost, NULL});
    return suite;
}
