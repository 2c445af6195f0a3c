/* Leaderless stores with more than 64 nodes, so that a set of nodes does not fit into a word: nodes beyond 64 crash,
 * join, leave, get hints, and count in version clocks. */
#include "tests/models/quorum_lab.h"

#include <stdlib.h>

#include "tests/support/check_main.h"

enum { NODES = 300, VNODES = 16 };

/* Finds a key whose home replicas are all beyond node 64, and stores their indices in `homes`. */
static uint64_t find_distant_key(uint32_t nodes, uint16_t homes[3]) {
    struct quorum_point *points = calloc((size_t)nodes * VNODES, sizeof *points);
    struct quorum_ring ring = quorum_ring_make(points, NULL, nodes, VNODES, QUORUM_RING_ALWAYS);
    uint64_t key = 0;
    do {
        quorum_ring_walk(&ring, QUORUM_PLACE_RING, ++key, 3, homes, 3);
    } while (homes[0] < 64 || homes[1] < 64 || homes[2] < 64);
    free(points);
    return key;
}

static uint32_t count_holders(const struct test_cluster *test, uint32_t nodes, uint64_t key, int64_t value) {
    uint32_t holders = 0;
    for (node_id node = 0; node < nodes; node++) {
        holders += quorum_lab_held(test, node, key) == value;
    }
    return holders;
}

START_TEST(a_set_knows_its_members_on_both_sides_of_a_word) {
    static const uint32_t members[] = {0, 63, 64, 300, 1023};
    struct node_set set = {0}, others = {0};
    for (uint32_t i = 0; i < 5; i++) {
        node_set_add(&set, members[i]);
    }
    uint32_t at = 0;
    for (uint32_t i = 0; i < 5; i++, at++) {
        at = node_set_next(&set, at);
        ck_assert_uint_eq(at, members[i]);
    }
    ck_assert_uint_eq(node_set_next(&set, at), NODE_SET_MOST);
    node_set_add(&others, 64);
    node_set_add(&others, 65);
    struct node_set both = node_set_union(&set, &others), left = node_set_without(&both, &others);
    ck_assert_uint_eq(node_set_count(&both), 6);
    ck_assert(!node_set_has(&left, 64) && node_set_has(&left, 300));
    node_set_remove(&set, 64);
    ck_assert(node_set_equal(&left, &set));
}
END_TEST

START_TEST(a_large_ring_serves_while_a_replica_is_down_and_hands_it_what_it_missed) {
    struct quorum_params params = quorum_lab_params();
    params.handoff = QUORUM_HANDOFF_HINTS;
    uint16_t homes[3];
    uint64_t key = find_distant_key(NODES, homes);
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){.nodes = NODES});
    ck_assert_int_eq(quorum_lab_write(test, 0, 5, key, 70)->reply.status, REPLY_OK);
    cluster_run_until(test, SIM_SECOND);
    ck_assert_uint_eq(count_holders(test, NODES, key, 70), 3);
    cluster_crash(test->cluster, homes[1]);
    ck_assert_int_eq(quorum_lab_write(test, 0, 5, key, 71)->reply.status, REPLY_OK);
    ck_assert_int_eq(quorum_lab_read(test, 1, 299, key)->reply.value, 71);
    cluster_run_until(test, 2500 * SIM_MILLISECOND); /* the coordinator gives up after a second */
    ck_assert_int_eq(cluster_number(test, 5, "suspected nodes"), 1);
    ck_assert_int_eq(cluster_number(test, 5, "hints"), 1);
    cluster_restart(test->cluster, homes[1]);
    cluster_run_until(test, 4 * SIM_SECOND);
    ck_assert_int_eq(quorum_lab_held(test, homes[1], key), 71);
    ck_assert_int_eq(cluster_number(test, 5, "suspected nodes"), 0);
    ck_assert_int_eq(cluster_number(test, 5, "hints"), 0);
    ck_assert_uint_eq(count_holders(test, NODES, key, 71), 3);
    cluster_end(test);
}
END_TEST

/* Two clients write without reading first. The version clocks count both replicas beyond node 64. */
START_TEST(siblings_of_distant_nodes_are_kept_until_a_write_has_seen_them) {
    struct quorum_params params = quorum_lab_params();
    params.versions = QUORUM_SIBLINGS;
    uint16_t homes[3];
    uint64_t key = find_distant_key(NODES, homes);
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){.nodes = NODES});
    struct request first = {.kind = OP_WRITE, .key = key, .value = 71, .session = 1, .sequence = 1};
    struct request second = {.kind = OP_WRITE, .key = key, .value = 72, .session = 2, .sequence = 1, .clock = 1};
    cluster_ask(test, 0, homes[0], first);
    cluster_ask(test, 1, homes[1], second);
    cluster_run_until(test, SIM_SECOND);
    int64_t values[4];
    for (int i = 0; i < 3; i++) {
        ck_assert_uint_eq(cluster_siblings(test->cluster, homes[i], key, values, 4), 2);
    }
    ck_assert_int_eq(quorum_lab_write(test, 2, homes[2], key, 73)->reply.status, REPLY_OK);
    cluster_run_until(test, 2 * SIM_SECOND);
    for (int i = 0; i < 3; i++) {
        ck_assert_uint_eq(cluster_siblings(test->cluster, homes[i], key, values, 4), 1);
        ck_assert_int_eq(values[0], 73);
    }
    cluster_end(test);
}
END_TEST

/* Only a home replica and one other node are up. That node is a second home replica, or has an index 64 less than one,
 * so that the bits of a cell would confuse the two. */
START_TEST(hash_trees_compare_only_what_both_nodes_hold) {
    enum { FEWER = 130 };
    struct quorum_params params = quorum_lab_params();
    params.handoff = QUORUM_HANDOFF_NONE;
    params.anti_entropy = 50 * SIM_MILLISECOND;
    uint16_t homes[3];
    uint64_t key = find_distant_key(FEWER, homes);
    node_id other = _i == 0 ? homes[1] : homes[1] - 64u;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){.nodes = FEWER});
    for (node_id node = 0; node < FEWER; node++) {
        if (node != homes[0] && node != homes[2]) {
            cluster_crash(test->cluster, node);
        }
    }
    ck_assert_int_eq(quorum_lab_write(test, 0, homes[0], key, 71)->reply.status, REPLY_OK);
    cluster_crash(test->cluster, homes[2]);
    cluster_restart(test->cluster, other);
    cluster_run_until(test, 60 * SIM_SECOND); /* each node picks the other one about ten times */
    ck_assert_int_eq(quorum_lab_held(test, other, key), _i == 0 ? 71 : -1);
    cluster_end(test);
}
END_TEST

/* ---- Members ---- */

enum { TOWN = 100, KEYS = 50 };

/* An operator's request about node `key`: session 1 adds the node, session 2 removes it. */
static void ask_or_operate(struct node *node, void *state, const struct request *request) {
    if (request->kind != OP_REQUEST) {
        quorum_model.request(node, state, request);
        return;
    }
    node_id target = node_peer(node, request->key);
    struct admin_request order = {request->session == 1 ? ADMIN_MEMBER_ADD : ADMIN_MEMBER_REMOVE, &target, 1};
    node_reply(node, request, (struct reply){.value = quorum_model.admin(node, state, &order)});
}

static void change_members(struct test_cluster *test, uint64_t session, uint64_t target, int64_t members) {
    struct request order = {.kind = OP_REQUEST, .session = session, .key = target};
    ck_assert_int_eq(cluster_call(test, 7, 0, order, cluster_now(test) + SIM_SECOND)->reply.value, ADMIN_ACCEPTED);
    cluster_run_until(test, cluster_now(test) + 2 * SIM_SECOND);
    ck_assert_int_eq(cluster_call(test, 7, 0, order, cluster_now(test) + SIM_SECOND)->reply.value, ADMIN_DONE);
    ck_assert_int_eq(cluster_number(test, 99, "ring members"), members);
    for (uint64_t key = 1; key <= KEYS; key++) {
        ck_assert_uint_eq(count_holders(test, TOWN, key, (int64_t)key), 3);
        ck_assert_int_eq(quorum_lab_read(test, 0, 70, key)->reply.value, (int64_t)key);
    }
}

START_TEST(distant_nodes_join_and_leave) {
    struct quorum_params params = quorum_lab_params();
    struct model model = quorum_model;
    params.members = TOWN - 1;
    params.vnodes = 4;
    params.read_repair = QUORUM_REPAIR_NONE;
    params.handoff = QUORUM_HANDOFF_NONE;
    model.request = ask_or_operate;
    struct test_cluster *test = cluster_make(&(struct test_options){.model = &model, .params = &params, .nodes = TOWN});
    cluster_begin(test);
    const struct test_reply *sent_away = quorum_lab_read(test, 0, 99, 1);
    ck_assert_int_eq(sent_away->reply.status, REPLY_REDIRECT);
    for (uint64_t key = 1; key <= KEYS; key++) {
        ck_assert_int_eq(quorum_lab_write(test, 0, 70, key, (int64_t)key)->reply.status, REPLY_OK);
    }
    change_members(test, 1, 99, 100);
    ck_assert_int_eq(quorum_lab_read(test, 0, 99, 1)->reply.value, 1);
    change_members(test, 2, 80, 99);
    ck_assert_int_eq(cluster_number(test, 80, "keys"), 0);
    ck_assert_int_eq(quorum_lab_read(test, 0, 80, 1)->reply.status, REPLY_REDIRECT);
    cluster_end(test);
}
END_TEST

START_TEST(rings_end_at_1024_nodes) {
    struct quorum_params params = quorum_lab_params();
    ck_assert_ptr_null(quorum_check_params(&params, 1024));
    ck_assert_str_eq(quorum_check_params(&params, 1025), "nodes: found {nodes}; expected at most 1024");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("quorum large");
    TCase *large = tcase_create("large");
    tcase_add_test(large, a_set_knows_its_members_on_both_sides_of_a_word);
    tcase_add_test(large, a_large_ring_serves_while_a_replica_is_down_and_hands_it_what_it_missed);
    tcase_add_test(large, siblings_of_distant_nodes_are_kept_until_a_write_has_seen_them);
    tcase_add_loop_test(large, hash_trees_compare_only_what_both_nodes_hold, 0, 2);
    tcase_add_test(large, distant_nodes_join_and_leave);
    tcase_add_test(large, rings_end_at_1024_nodes);
    suite_add_tcase(suite, large);
    return suite;
}
