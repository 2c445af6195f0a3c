/* How replicas of the leaderless store get the writes that they missed: read repair, hints, stand-ins, and hash
 * trees. */
#include "tests/models/quorum_lab.h"

#include "tests/support/check_main.h"

/* Node 2 is down, and misses the write. */
static struct test_cluster *with_a_stale_replica(const struct quorum_params *params) {
    struct test_cluster *test = quorum_cluster(params, &(struct test_options){0});
    quorum_lab_write(test, 0, 0, 7, 70);
    cluster_run_until(test, SIM_SECOND);
    cluster_crash(test->cluster, 2);
    quorum_lab_write(test, 0, 0, 7, 71);
    cluster_run_until(test, 3 * SIM_SECOND);
    cluster_restart(test->cluster, 2);
    cluster_run_until(test, 4 * SIM_SECOND);
    return test;
}

START_TEST(a_read_repairs_as_it_was_told) {
    static const struct {
        int32_t repair;
        /* Read latency at node 2, which reads its own copy at once and another one after a round trip. */
        sim_time took;
        int64_t held_then; /* value at node 2 when the reply arrives; the node repairs its own copy at once */
    } expected[] = {{QUORUM_REPAIR_NONE, 4, 70}, {QUORUM_REPAIR_BACKGROUND, 4, 71}, {QUORUM_REPAIR_BLOCKING, 4, 71}};
    struct quorum_params params = quorum_lab_params();
    params.handoff = QUORUM_HANDOFF_NONE;
    params.read_repair = expected[_i].repair;
    struct test_cluster *test = with_a_stale_replica(&params);
    ck_assert_int_eq(quorum_lab_held(test, 2, 7), 70);
    const struct test_reply *reply = quorum_lab_read(test, 0, 2, 7);
    ck_assert_int_eq(reply->reply.value, 71);
    ck_assert_int_eq(reply->at - 4 * SIM_SECOND, expected[_i].took * SIM_MILLISECOND);
    ck_assert_int_eq(quorum_lab_held(test, 2, 7), expected[_i].held_then);
    cluster_run_until(test, 5 * SIM_SECOND);
    ck_assert_int_eq(quorum_lab_held(test, 2, 7), expected[_i].repair == QUORUM_REPAIR_NONE ? 70 : 71);
    cluster_end(test);
}
END_TEST

START_TEST(write_back_takes_a_second_round_trip_only_where_replicas_differ) {
    struct quorum_params params = quorum_lab_params();
    params.handoff = QUORUM_HANDOFF_NONE;
    params.w = 3; /* all three replicas must have the value that is returned */
    params.r = 1;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    quorum_lab_write(test, 0, 0, 7, 70);
    cluster_run_until(test, SIM_SECOND);
    /* The coordinator's own replica has replied, and the other two must confirm: 1 ms for the request, a round trip,
     * 1 ms for the reply. */
    ck_assert_int_eq(quorum_lab_read(test, 0, 0, 7)->at - SIM_SECOND, 4 * SIM_MILLISECOND);
    cluster_end(test);
}
END_TEST

START_TEST(a_hint_brings_what_a_replica_missed) {
    struct quorum_params params = quorum_lab_params();
    params.handoff = QUORUM_HANDOFF_HINTS;
    struct test_cluster *test = with_a_stale_replica(&params);
    ck_assert_int_eq(quorum_lab_held(test, 2, 7), 71); /* the hint is stored at 2 s, and sent every second */
    ck_assert_int_eq(cluster_number(test, 0, "hints"), 0);
    cluster_end(test);
}
END_TEST

START_TEST(a_hint_is_kept_until_it_has_arrived) {
    static const int32_t bugs[] = {QUORUM_BUG_NONE, QUORUM_BUG_Q06};
    struct quorum_params params = quorum_lab_params();
    params.handoff = QUORUM_HANDOFF_HINTS;
    params.bug = bugs[_i];
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    cluster_crash(test->cluster, 2);
    quorum_lab_write(test, 0, 0, 7, 71);
    cluster_run_until(test, 5 * SIM_SECOND); /* it was sent every second, without success */
    cluster_restart(test->cluster, 2);
    cluster_run_until(test, 7 * SIM_SECOND);
    ck_assert_int_eq(quorum_lab_held(test, 2, 7), bugs[_i] == QUORUM_BUG_NONE ? 71 : 0);
    cluster_end(test);
}
END_TEST

START_TEST(hints_beyond_the_limit_are_dropped_and_counted) {
    struct quorum_params params = quorum_lab_params();
    params.handoff = QUORUM_HANDOFF_HINTS;
    params.hint_limit = 2;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    cluster_crash(test->cluster, 2);
    for (uint64_t key = 0; key < 5; key++) {
        quorum_lab_write(test, 0, 0, key, 70);
    }
    cluster_run_until(test, 5 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, 0, "hints"), 2);
    ck_assert_int_eq(cluster_number(test, 0, "hints dropped"), 3);
    cluster_end(test);
}
END_TEST

START_TEST(a_stand_in_counts_to_a_sloppy_quorum_and_hands_off) {
    struct quorum_params params = quorum_lab_params();
    params.n = params.w = 2;
    params.r = 1;
    params.handoff = QUORUM_HANDOFF_SLOPPY;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    struct quorum_point points[3 * 16];
    struct quorum_ring ring = quorum_ring_make(points, NULL, 3, 16, QUORUM_RING_ALWAYS);
    uint16_t nodes[3];
    quorum_ring_walk(&ring, QUORUM_PLACE_RING, 7, 2, nodes, 3); /* two home replicas, and the stand-in */
    cluster_crash(test->cluster, nodes[1]);
    const struct test_reply *reply = quorum_lab_write(test, 0, nodes[0], 7, 70);
    /* The write takes 1 ms to the coordinator, a timeout of 50 ms, a round trip to the stand-in, and 1 ms back. */
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    ck_assert_int_eq(reply->at, 54 * SIM_MILLISECOND);
    ck_assert_int_eq(cluster_number(test, nodes[2], "hints"), 1);
    cluster_run_until(test, SIM_SECOND / 2);
    cluster_restart(test->cluster, nodes[1]);
    cluster_run_until(test, 3 * SIM_SECOND);
    ck_assert_int_eq(quorum_lab_held(test, nodes[1], 7), 70);
    ck_assert_int_eq(cluster_number(test, nodes[2], "hints"), 0);
    cluster_end(test);
}
END_TEST

/* Each home replica of the key misses one of two writes, and the third node stands in for it. Then both home
 * replicas go down. */
START_TEST(a_stand_in_shows_the_newest_of_its_hints) {
    struct quorum_params params = quorum_lab_params();
    params.n = 2;
    params.r = params.w = 1;
    params.read_repair = QUORUM_REPAIR_NONE;
    params.handoff = QUORUM_HANDOFF_SLOPPY;
    params.hint_interval = 3600 * SIM_SECOND;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){0});
    struct quorum_point points[3 * 16];
    struct quorum_ring ring = quorum_ring_make(points, NULL, 3, 16, QUORUM_RING_ALWAYS);
    uint16_t nodes[3];
    quorum_ring_walk(&ring, QUORUM_PLACE_RING, 7, 2, nodes, 3);
    for (int i = 0; i < 2; i++) {
        node_id away = nodes[i == _i];
        cluster_crash(test->cluster, away);
        quorum_lab_write(test, 0, nodes[2], 7, 70 + i);
        cluster_run_until(test, cluster_now(test) + SIM_SECOND);
        cluster_restart(test->cluster, away);
        quorum_lab_read(test, 0, nodes[2], 7); /* both get requests, and reply again */
        cluster_run_until(test, cluster_now(test) + SIM_SECOND);
    }
    ck_assert_int_eq(cluster_number(test, nodes[2], "hints"), 2);
    cluster_crash(test->cluster, nodes[0]);
    cluster_crash(test->cluster, nodes[1]);
    ck_assert_int_eq(quorum_lab_read(test, 0, nodes[2], 7)->reply.value, 71);
    cluster_end(test);
}
END_TEST

/* The client is its own coordinator, so its write can get lost on the way to the nearest replica as well. That replica
 * then holds hints for the other two until it delivers them. A read there finds no value yet. */
START_TEST(a_replica_of_a_strict_quorum_answers_with_what_it_holds_itself) {
    struct quorum_params params = quorum_lab_params();
    params.coordinator = QUORUM_COORDINATOR_CLIENT;
    params.contact = QUORUM_CONTACT_NEEDED;
    params.handoff = QUORUM_HANDOFF_HINTS;
    params.read_repair = QUORUM_REPAIR_NONE;
    params.r = 1;
    struct fault_config lost = {.name = "lost",
                                .kind = FAULT_DROP_MESSAGES,
                                .schedule = FAULT_ONCE,
                                .length = SIM_SECOND / 2,
                                .message = "quorum.write",
                                .probability = 1};
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){.faults = &lost, .fault_count = 1});
    cluster_run_until(test, SIM_MILLISECOND);
    ck_assert_int_eq(quorum_lab_write(test, 0, 0, 7, 70)->reply.status, REPLY_UNKNOWN);
    ck_assert_int_eq(cluster_number(test, 0, "hints"), 2);
    ck_assert_int_eq(quorum_lab_read(test, 0, 0, 7)->reply.value, 0);
    cluster_end(test);
}
END_TEST

START_TEST(hash_trees_bring_what_a_replica_missed_and_cost_little_when_nothing_differs) {
    struct quorum_params params = quorum_lab_params();
    params.handoff = QUORUM_HANDOFF_NONE;
    params.anti_entropy = SIM_SECOND;
    struct test_cluster *test = with_a_stale_replica(&params);
    cluster_run_until(test, 15 * SIM_SECOND);
    ck_assert_int_eq(quorum_lab_held(test, 2, 7), 71);
    cluster_reset_traffic(test->cluster);
    cluster_run_until(test, 25 * SIM_SECOND);
    struct traffic traffic = cluster_traffic(test->cluster);
    ck_assert_uint_eq(traffic.messages_sent, 30); /* each of three nodes sends one root every second */
    ck_assert_uint_eq(traffic.bytes_sent, 30 * (24 + 10));
    cluster_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("quorum repair");
    TCase *repair = tcase_create("repair");
    tcase_add_loop_test(repair, a_read_repairs_as_it_was_told, 0, 3);
    tcase_add_test(repair, write_back_takes_a_second_round_trip_only_where_replicas_differ);
    tcase_add_test(repair, a_hint_brings_what_a_replica_missed);
    tcase_add_loop_test(repair, a_hint_is_kept_until_it_has_arrived, 0, 2);
    tcase_add_test(repair, hints_beyond_the_limit_are_dropped_and_counted);
    tcase_add_test(repair, a_stand_in_counts_to_a_sloppy_quorum_and_hands_off);
    tcase_add_loop_test(repair, a_stand_in_shows_the_newest_of_its_hints, 0, 2);
    tcase_add_test(repair, a_replica_of_a_strict_quorum_answers_with_what_it_holds_itself);
    tcase_add_test(repair, hash_trees_bring_what_a_replica_missed_and_cost_little_when_nothing_differs);
    suite_add_tcase(suite, repair);
    return suite;
}
