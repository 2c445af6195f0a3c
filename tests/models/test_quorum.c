/* The leaderless store with a fixed latency of 1 ms: exact times, and the effect of each parameter. */
#include "tests/models/quorum_lab.h"

#include "tests/support/check_main.h"

START_TEST(a_write_is_done_when_w_replicas_have_it_on_disk) {
    /* By w: a hop from the client, 1 ms on the coordinator's disk, and a hop back. Other replicas add a round trip. */
    static const sim_time expected_ms[] = {0, 3, 5, 5};
    struct quorum_params params = quorum_lab_params();
    params.w = _i;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){.sync_ns = SIM_MILLISECOND});
    const struct test_reply *reply = quorum_lab_write(test, 0, 0, 7, 70);
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    ck_assert_int_eq(reply->at, expected_ms[_i] * SIM_MILLISECOND);
    cluster_end(test);
}
END_TEST

START_TEST(a_read_waits_for_r_replicas) {
    static const sim_time expected_ms[] = {0, 2, 4, 4};
    struct quorum_params params = quorum_lab_params();
    params.r = _i;
    params.read_repair = QUORUM_REPAIR_NONE;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    quorum_lab_write(test, 0, 0, 7, 70);
    cluster_run_until(test, SIM_SECOND);
    const struct test_reply *reply = quorum_lab_read(test, 1, 0, 7);
    ck_assert_int_eq(reply->reply.value, 70);
    ck_assert_int_eq(reply->at - SIM_SECOND, expected_ms[_i] * SIM_MILLISECOND);
    cluster_end(test);
}
END_TEST

START_TEST(a_client_that_coordinates_is_one_round_trip_from_every_replica) {
    struct quorum_params params = quorum_lab_params();
    params.coordinator = QUORUM_COORDINATOR_CLIENT;
    params.r = params.w = _i;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    ck_assert_int_eq(quorum_lab_write(test, 0, 0, 7, 70)->at, 2 * SIM_MILLISECOND);
    cluster_run_until(test, SIM_SECOND);
    ck_assert_int_eq(quorum_lab_read(test, 0, 1, 7)->at - SIM_SECOND, 2 * SIM_MILLISECOND);
    cluster_end(test);
}
END_TEST

START_TEST(an_acknowledged_write_survives_the_crash_of_all_nodes) {
    struct quorum_params params = quorum_lab_params();
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){.sync_ns = SIM_MILLISECOND});
    quorum_lab_write(test, 0, 0, 7, 70);
    for (node_id node = 0; node < 3; node++) {
        cluster_crash(test->cluster, node);
    }
    for (node_id node = 0; node < 3; node++) {
        cluster_restart(test->cluster, node);
    }
    ck_assert_int_eq(quorum_lab_read(test, 0, 1, 7)->reply.value, 70);
    cluster_end(test);
}
END_TEST

START_TEST(a_late_answer_is_replaced_by_another_replica) {
    struct quorum_params params = quorum_lab_params();
    params.contact = QUORUM_CONTACT_NEEDED;
    params.read_repair = QUORUM_REPAIR_NONE;
    params.handoff = QUORUM_HANDOFF_NONE;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    quorum_lab_write(test, 0, 0, 7, 70);
    cluster_run_until(test, SIM_SECOND);
    uint32_t late = 0;
    cluster_crash(test->cluster, 1);
    for (int i = 0; i < 6; i++) {
        sim_time asked = cluster_now(test);
        const struct test_reply *reply = quorum_lab_read(test, 0, 0, 7);
        sim_time took = reply->at - asked;
        ck_assert_int_eq(reply->reply.value, 70);
        /* The request takes a round trip to node 2, possibly after a timeout of 20 ms at node 1. After that, node 1 is
         * tried last. */
        ck_assert(took == 4 * SIM_MILLISECOND || took == 24 * SIM_MILLISECOND);
        late += took == 24 * SIM_MILLISECOND;
    }
    ck_assert_uint_eq(late, 1);
    cluster_end(test);
}
END_TEST

START_TEST(a_coordinator_gives_up_after_its_timeout) {
    struct quorum_params params = quorum_lab_params();
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    cluster_crash(test->cluster, 1);
    cluster_crash(test->cluster, 2);
    const struct test_reply *write = quorum_lab_write(test, 0, 0, 7, 70);
    ck_assert_int_eq(write->reply.status, REPLY_UNKNOWN);
    ck_assert_int_eq(write->at, 1002 * SIM_MILLISECOND);
    ck_assert_int_eq(quorum_lab_read(test, 0, 0, 7)->reply.status, REPLY_FAIL);
    cluster_end(test);
}
END_TEST

START_TEST(the_log_is_compacted_and_loses_nothing) {
    struct quorum_params params = quorum_lab_params();
    params.n = params.r = params.w = 1;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){.nodes = 1});
    for (int i = 1; i <= 10000; i++) {
        quorum_lab_write(test, 0, 0, (uint64_t)i % 10, i);
    }
    ck_assert_int_lt(cluster_number(test, 0, "log records"), 5000);
    cluster_crash(test->cluster, 0);
    cluster_restart(test->cluster, 0);
    for (int key = 0; key < 10; key++) {
        ck_assert_int_eq(quorum_lab_held(test, 0, (uint64_t)key), key == 0 ? 10000 : 9990 + key);
    }
    cluster_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("quorum");
    TCase *plain = tcase_create("plain");
    tcase_add_loop_test(plain, a_write_is_done_when_w_replicas_have_it_on_disk, 1, 4);
    tcase_add_loop_test(plain, a_read_waits_for_r_replicas, 1, 4);
    tcase_add_loop_test(plain, a_client_that_coordinates_is_one_round_trip_from_every_replica, 1, 4);
    tcase_add_test(plain, an_acknowledged_write_survives_the_crash_of_all_nodes);
    suite_add_tcase(suite, plain);
    TCase *time = tcase_create("time");
    tcase_add_test(time, a_late_answer_is_replaced_by_another_replica);
    tcase_add_test(time, a_coordinator_gives_up_after_its_timeout);
    tcase_add_test(time, the_log_is_compacted_and_loses_nothing);
    suite_add_tcase(suite, time);
    return suite;
}
