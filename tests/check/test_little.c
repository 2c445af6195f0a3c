/* Little's law fails only if the simulator has a bug. So this test is linked with --wrap, and fakes the sums. */
#include "sim/check/little.h"
#include "tests/check/ended.h"

#include "tests/support/check_main.h"

static struct queue_balance balances[ENDED_MOST_NODES];

struct queue_balance __wrap_cluster_queue_balance(const struct cluster *cluster, node_id node);
struct queue_balance __wrap_cluster_queue_balance(const struct cluster *cluster, node_id node) {
    (void)cluster;
    return balances[node];
}

static void expect(enum verdict verdict, sim_time at, const char *detail) {
    struct check_result result = little_check(ended.cluster);
    ck_assert_str_eq(result.detail, detail);
    ck_assert(result.verdict == verdict && result.at == at);
    ck_assert_uint_eq(result.looked_at, 1 + 2 + 3 + 4 + 5 + 6);
}

START_TEST(the_first_queue_whose_sums_differ_is_named) {
    ended_begin(NULL);
    ended_finish();
    for (node_id node = 0; node < ENDED_MOST_NODES; node++) {
        balances[node] = (struct queue_balance){node + 1, true, 1, 1, 3, 3};
    }
    expect(VERDICT_HOLDS, -1, "");
    balances[4] = (struct queue_balance){5, false, 1, 1, 3, 4};
    expect(VERDICT_VIOLATED, ENDED_S * SIM_SECOND,
           "shop/2: the number of inputs at its cores, added up over the run, is 3 s, but the sum of their times there "
           "is 4 s");
    balances[2] = (struct queue_balance){3, false, 1, 2, 3, 4};
    expect(VERDICT_VIOLATED, ENDED_S * SIM_SECOND,
           "mail/3: the number of inputs waiting, added up over the run, is 1 s, but the sum of their times there is "
           "2 s");
    ended_free();
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("little");
    TCase *tests = tcase_create("little");
    tcase_add_test(tests, the_first_queue_whose_sums_differ_is_named);
    suite_add_tcase(suite, tests);
    return suite;
}
