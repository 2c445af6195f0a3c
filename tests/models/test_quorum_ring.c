/* Owners of keys: the ring, the nodes' shares in closed form, and the keys that move. */
#include "tests/models/quorum_lab.h"

#include <math.h>
#include <stdlib.h>

#include "tests/support/check_main.h"

/* A node owns V of nV random points. The coefficient of variation of its share is sqrt((n - 1) / (nV + 1)). */
static double variation_of_shares(uint32_t nodes, uint32_t vnodes) {
    struct quorum_point *points = calloc((size_t)nodes * vnodes, sizeof *points);
    struct quorum_ring ring = quorum_ring_make(points, NULL, nodes, vnodes, QUORUM_RING_ALWAYS);
    double *shares = calloc(nodes, sizeof *shares), sum = 0;
    quorum_ring_shares(&ring, shares);
    for (uint32_t i = 0; i < nodes; i++) {
        sum += (shares[i] * nodes - 1) * (shares[i] * nodes - 1);
    }
    free(shares);
    free(points);
    return sqrt(sum / nodes);
}

/* With this many nodes, one ring is enough to test the closed form, because its mean square averages over all nodes. */
START_TEST(shares_of_the_ring_vary_as_the_closed_form_says) {
    static const uint32_t vnodes[] = {1, 4, 16, 64, 256};
    double n = 2000, v = vnodes[_i], expected = sqrt((n - 1) / (n * v + 1));
    double measured = variation_of_shares((uint32_t)n, vnodes[_i]);
    /* The standard deviation of a squared share is at most sqrt(8) times its mean. The test allows five standard
     * errors, over 2000 nodes. */
    ck_assert_double_eq_tol(measured * measured / (expected * expected), 1, 5 * sqrt(8.0 / n));
}
END_TEST

START_TEST(a_node_that_joins_takes_its_share_and_nothing_else_moves) {
    enum { NODES = 10, VNODES = 256, KEYS = 100000 };
    struct quorum_point *before = calloc((NODES + 1) * VNODES, sizeof *before);
    struct quorum_point *after = calloc((NODES + 1) * VNODES, sizeof *after);
    struct quorum_ring old = quorum_ring_make(before, NULL, NODES, VNODES, QUORUM_RING_ALWAYS);
    struct quorum_ring new = quorum_ring_make(after, NULL, NODES + 1, VNODES, QUORUM_RING_ALWAYS);
    uint32_t moved = 0;
    for (uint64_t key = 0; key < KEYS; key++) {
        uint16_t was, is;
        quorum_ring_walk(&old, QUORUM_PLACE_RING, key, 1, &was, 1);
        quorum_ring_walk(&new, QUORUM_PLACE_RING, key, 1, &is, 1);
        moved += was != is;
        ck_assert(was == is || is == NODES);
    }
    /* 1 / (n + 1) of the keys move, give or take five times the variation of one node's share, which is 6%. */
    ck_assert_double_eq_tol((double)moved / KEYS, 1.0 / (NODES + 1), 5 * 0.06 / (NODES + 1));
    ck_assert_double_eq_tol((double)moved / KEYS, quorum_ring_moved(&old, &new), 0.005); /* five standard deviations */
    free(before);
    free(after);
}
END_TEST

START_TEST(a_ring_of_one_point_is_a_whole_circle) {
    struct quorum_point one, two[2];
    struct quorum_ring alone = quorum_ring_make(&one, NULL, 1, 1, 5), both = quorum_ring_make(two, NULL, 2, 1, 5);
    double shares[2];
    quorum_ring_shares(&alone, shares);
    ck_assert(shares[0] == 1);
    quorum_ring_shares(&both, shares);
    ck_assert_double_eq_tol(shares[0] + shares[1], 1, 1e-12);
    ck_assert_double_eq_tol(quorum_ring_moved(&alone, &both), shares[1], 1e-12);
    ck_assert(quorum_ring_moved(&both, &both) == 0);
}
END_TEST

/* The points of the ring depend on the system's number. The nodes must agree on the home replicas of a key, and report
 * what they own. */
START_TEST(a_drawn_ring_is_one_ring_for_all_nodes) {
    struct quorum_params params = quorum_lab_params();
    params.ring = QUORUM_RING_DRAWN;
    params.n = params.r = params.w = 1;
    struct test_cluster *test = quorum_cluster(&params, &(struct test_options){.nodes = 5});
    for (uint64_t key = 1; key <= 20; key++) {
        quorum_lab_write(test, 0, (node_id)(key % 5), key, (int64_t)key);
        cluster_run_until(test, cluster_now(test) + SIM_SECOND);
        uint32_t holders = 0;
        for (node_id node = 0; node < 5; node++) {
            holders += quorum_lab_held(test, node, key) == (int64_t)key;
        }
        ck_assert_uint_eq(holders, 1);
        ck_assert_int_eq(quorum_lab_read(test, 1, (node_id)((key + 2) % 5), key)->reply.value, (int64_t)key);
    }
    cluster_end(test);
}
END_TEST

START_TEST(replicas_are_different_nodes_and_spread_over_regions) {
    enum { NODES = 9, VNODES = 16 };
    static const uint32_t regions[NODES] = {0, 1, 2, 0, 1, 2, 0, 1, 2};
    struct quorum_point *points = calloc(NODES * VNODES, sizeof *points);
    struct quorum_ring ring = quorum_ring_make(points, regions, NODES, VNODES, QUORUM_RING_ALWAYS);
    for (uint64_t key = 0; key < 1000; key++) {
        uint16_t nodes[NODES];
        uint32_t seen = 0, of_region[3] = {0};
        ck_assert_uint_eq(quorum_ring_walk(&ring, QUORUM_PLACE_REGIONS, key, 6, nodes, NODES), NODES);
        for (uint32_t i = 0; i < NODES; i++) {
            seen |= 1u << nodes[i];
            of_region[regions[nodes[i]]] += i < 6;
        }
        ck_assert_uint_eq(seen, (1u << NODES) - 1);
        ck_assert(of_region[0] == 2 && of_region[1] == 2 && of_region[2] == 2);
    }
    free(points);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("quorum ring");
    TCase *ring = tcase_create("ring");
    tcase_add_loop_test(ring, shares_of_the_ring_vary_as_the_closed_form_says, 0, 5);
    tcase_add_test(ring, a_node_that_joins_takes_its_share_and_nothing_else_moves);
    tcase_add_test(ring, a_ring_of_one_point_is_a_whole_circle);
    tcase_add_test(ring, a_drawn_ring_is_one_ring_for_all_nodes);
    tcase_add_test(ring, replicas_are_different_nodes_and_spread_over_regions);
    suite_add_tcase(suite, ring);
    return suite;
}
