/* What a Raft store offers in addition to reads and writes: versions, expiring keys, watches, and transactions. A hop
 * takes 10 ms and a sync 3 ms, so a write gets its reply after 43 ms, and takes effect after 33 ms. */
#include "tests/models/raft_plan.h"
#include "tests/support/check_main.h"

enum { KEY = 7 };

static const sim_time hop = 10 * SIM_MILLISECOND, effect = 33 * SIM_MILLISECOND;

/* Sends a request to the leader, which must reply `ok` within two seconds. */
static struct reply ask(struct test_cluster *test, struct request request) {
    const struct test_reply *reply =
        cluster_call(test, 0, cluster_current_leader(test), request, cluster_now(test) + 2 * SIM_SECOND);
    ck_assert_ptr_nonnull(reply);
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    return reply->reply;
}

static struct request operation(enum operation_kind kind, int64_t value, int64_t expected) {
    static uint64_t sequence;
    sequence++;
    return (struct request){
        .kind = kind, .session = 1, .sequence = sequence, .key = KEY, .value = value, .expected = expected};
}

static int64_t read(struct test_cluster *test) {
    return ask(test, operation(OP_READ, 0, 0)).value;
}

static void write_for(struct test_cluster *test, int64_t value, sim_time lifetime) {
    struct request write = operation(OP_WRITE, value, 0);
    write.lifetime = lifetime;
    ask(test, write);
}

START_TEST(value_that_came_back_has_another_version) {
    struct plan plan = plan_of(3);
    struct test_cluster *test = plan_begin(&plan);
    ck_assert_uint_eq(ask(test, operation(OP_READ, 0, 0)).version, 1);
    ck_assert_uint_eq(ask(test, operation(OP_WRITE, 5, 0)).version, 2);
    ask(test, operation(OP_WRITE, 6, 0));
    ask(test, operation(OP_WRITE, 5, 0));
    struct request by_version = operation(OP_CAS, 8, 5);
    by_version.version = 2;
    ck_assert_int_eq(ask(test, by_version).value, 0);
    ck_assert_int_eq(ask(test, operation(OP_CAS, 8, 5)).value, 1);
    by_version = operation(OP_CAS, 9, 0);
    by_version.version = 5;
    ck_assert_int_eq(ask(test, by_version).value, 1);
    ck_assert_int_eq(read(test), 9);
    plan_end(test);
}
END_TEST

START_TEST(key_expires_after_its_lifetime_and_not_before) {
    struct plan plan = plan_of(3);
    plan.params.max_clock_drift_ppm = 0;
    struct test_cluster *test = plan_begin(&plan);
    sim_time asked = cluster_now(test);
    write_for(test, 5, SIM_SECOND);
    /* Then the key expires through an ordinary operation, which the leader itself starts. */
    sim_time gone = asked + effect + SIM_SECOND + effect - hop;
    int64_t value = 0;
    cluster_run_until(test, gone - 1);
    ck_assert(cluster_peek(test->cluster, cluster_current_leader(test), KEY, &value));
    ck_assert_int_eq(value, 5);
    cluster_run_until(test, gone);
    ck_assert(cluster_peek(test->cluster, cluster_current_leader(test), KEY, &value));
    ck_assert_int_eq(value, 0);
    plan_end(test);
}
END_TEST

START_TEST(key_that_is_renewed_stays_and_one_that_is_counted_on_does_not) {
    struct plan plan = plan_of(3);
    struct test_cluster *test = plan_begin(&plan);
    write_for(test, 5, SIM_SECOND);
    for (int i = 0; i < 5; i++) {
        cluster_run_until(test, cluster_now(test) + SIM_SECOND / 2);
        struct request renewal = operation(OP_CAS, 5, 5);
        renewal.lifetime = SIM_SECOND;
        ck_assert_int_eq(ask(test, renewal).value, 1);
    }
    ck_assert_int_eq(read(test), 5);
    for (int i = 1; i <= 5; i++) { /* these increments come within a second of the last renewal */
        ck_assert_int_eq(ask(test, operation(OP_INCREMENT, 1, 0)).value, 5 + i);
    }
    cluster_run_until(test, cluster_now(test) + SIM_SECOND);
    ck_assert_int_eq(read(test), 0);
    plan_end(test);
}
END_TEST

START_TEST(successor_gives_keys_their_whole_time_again) {
    struct plan plan = plan_of(3);
    node_id leader = plan_leader(&plan);
    plan_add(&plan, "kill", FAULT_CRASH, plan_asked + 1900 * SIM_MILLISECOND, 10 * SIM_SECOND, the_node(leader));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked);
    write_for(test, 5, 2 * SIM_SECOND);
    node_id next = cluster_run_until_other_leader(test, leader, plan_asked + 5 * SIM_SECOND);
    ck_assert_uint_ne(next, NODE_NONE);
    sim_time elected = cluster_now(test);
    cluster_run_until(test, elected + 1900 * SIM_MILLISECOND);
    ck_assert_int_eq(read(test), 5);
    cluster_run_until(test, elected + 2200 * SIM_MILLISECOND);
    ck_assert_int_eq(read(test), 0);
    plan_end(test);
}
END_TEST

START_TEST(snapshot_keeps_versions_and_lifetimes) {
    struct plan plan = plan_of(3);
    plan.params.snapshot_every = 5;
    plan.params.snapshot_trailing = 0;
    node_id follower = plan_follower(&plan);
    plan_add(&plan, "kill", FAULT_CRASH, plan_asked + SIM_SECOND, SIM_SECOND, the_node(follower));
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked);
    write_for(test, 5, 10 * SIM_SECOND);
    for (int i = 0; i < 20; i++) {
        struct request other = operation(OP_WRITE, 1, 0);
        other.key = (uint64_t)KEY + 1;
        ask(test, other);
    }
    cluster_run_until(test, plan_asked + 3 * SIM_SECOND); /* by then, the invariants have compared the states */
    ck_assert_int_gt(cluster_number(test, follower, "snapshot index"), 0);
    ck_assert_uint_eq(ask(test, operation(OP_READ, 0, 0)).version, 2);
    cluster_run_until(test, plan_asked + 11 * SIM_SECOND);
    ck_assert_int_eq(read(test), 0);
    plan_end(test);
}
END_TEST

START_TEST(watch_is_answered_when_its_key_changes) {
    struct plan plan = plan_of(3);
    struct test_cluster *test = plan_begin(&plan);
    uint32_t version = ask(test, operation(OP_WRITE, 5, 0)).version;
    struct request watch = operation(OP_READ, 0, 0);
    watch.version = version;
    node_id leader = cluster_current_leader(test);
    uint64_t call = cluster_ask(test, 1, leader, watch);
    cluster_run_until(test, cluster_now(test) + SIM_SECOND);
    ck_assert_ptr_null(cluster_reply_to(test, call));
    struct request refused = operation(OP_CAS, 8, 1); /* changes nothing */
    ask(test, refused);
    ck_assert_ptr_null(cluster_reply_to(test, call));
    sim_time asked = cluster_now(test);
    ask(test, operation(OP_WRITE, 6, 0));
    const struct test_reply *told = cluster_reply_to(test, call);
    ck_assert_ptr_nonnull(told);
    ck_assert_int_eq(told->reply.value, 6);
    ck_assert_uint_eq(told->reply.version, version + 1);
    ck_assert_int_eq(told->at, asked + effect + hop);
    watch.version = version; /* the version is outdated, so the watch returns at once */
    ck_assert_int_eq(ask(test, watch).value, 6);
    plan_end(test);
}
END_TEST

START_TEST(watch_at_a_leader_that_steps_down_must_go_elsewhere) {
    struct plan plan = plan_of(3);
    node_id leader = plan_leader(&plan);
    struct fault_config *cut =
        plan_add(&plan, "cut", FAULT_PARTITION, plan_asked + SIM_SECOND, SIM_SECOND, the_node(leader));
    cut->form = PARTITION_ISOLATE;
    cut->groups = plan.groups;
    cut->group_count = 1;
    struct test_cluster *test = plan_begin(&plan);
    cluster_run_until(test, plan_asked);
    struct request watch = operation(OP_READ, 0, 0);
    watch.version = 1;
    uint64_t call = cluster_ask(test, 1, leader, watch);
    cluster_run_until(test, plan_asked + 2 * SIM_SECOND);
    ck_assert_ptr_nonnull(cluster_reply_to(test, call));
    ck_assert_int_eq(cluster_reply_to(test, call)->reply.status, REPLY_REDIRECT);
    plan_end(test);
}
END_TEST

START_TEST(transaction_is_done_whole_or_not_at_all) {
    struct plan plan = plan_of(3);
    struct test_cluster *test = plan_begin(&plan);
    struct operation_part parts[] = {{OP_CAS, 1, 10, 0}, {OP_READ, 1, 0, 0}, {OP_INCREMENT, 2, 3, 0}};
    struct request transaction = operation(OP_TRANSACTION, cluster_parts_add(test->cluster, parts, 3), 0);
    uint32_t count;
    const struct operation_part *done = cluster_parts(test->cluster, ask(test, transaction).value, &count);
    ck_assert_uint_eq(count, 3);
    ck_assert_int_eq(done[1].value, 10);
    struct request again = operation(OP_TRANSACTION, transaction.value, 0);
    ck_assert_int_eq(ask(test, again).value, 0); /* the first key holds 10 */
    struct request counter = operation(OP_READ, 0, 0);
    counter.key = 2;
    ck_assert_int_eq(ask(test, counter).value, 3);
    ck_assert_int_eq(cluster_parts_add(test->cluster, parts, 3), transaction.value);
    ck_assert_int_eq(cluster_parts_add(test->cluster, parts, 0), 0);
    ck_assert_ptr_null(cluster_parts(test->cluster, 99, &count));
    plan_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("raft keep");
    TCase *cases = tcase_create("keep");
    tcase_add_test(cases, value_that_came_back_has_another_version);
    tcase_add_test(cases, key_expires_after_its_lifetime_and_not_before);
    tcase_add_test(cases, key_that_is_renewed_stays_and_one_that_is_counted_on_does_not);
    tcase_add_test(cases, successor_gives_keys_their_whole_time_again);
    tcase_add_test(cases, snapshot_keeps_versions_and_lifetimes);
    tcase_add_test(cases, watch_is_answered_when_its_key_changes);
    tcase_add_test(cases, watch_at_a_leader_that_steps_down_must_go_elsewhere);
    tcase_add_test(cases, transaction_is_done_whole_or_not_at_all);
    suite_add_tcase(suite, cases);
    return suite;
}
