/* Paxos for one value per key: concurrent proposers, late proposers, and readers. */
#include "models/paxos/paxos.h"
#include "tests/models/cluster.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

static struct test_cluster *begin(const struct px_params *params) {
    struct test_cluster *test = cluster_make(
        &(struct test_options){.model = &px_model, .params = params, .nodes = 3, .latency_ns = 10 * MS, .sync_ns = MS});
    cluster_begin(test);
    return test;
}

static struct px_params defaults(void) {
    return (struct px_params){.decrees = PX_DECREES_SINGLE,
                              .leader_timeout = {150 * MS, 300 * MS},
                              .heartbeat = 50 * MS,
                              .backoff = 20 * MS,
                              .batch = 1,
                              .pipeline = 1};
}

static struct request write_of(uint64_t session) {
    return (struct request){.kind = OP_WRITE, .session = session, .sequence = 1, .key = 5, .value = (int64_t)session};
}

static struct reply call(struct test_cluster *test, node_id to, struct request request) {
    const struct test_reply *answer = cluster_call(test, 0, to, request, cluster_now(test) + 5 * SIM_SECOND);
    ck_assert_ptr_nonnull(answer);
    return answer->reply;
}

START_TEST(the_first_value_stays) {
    struct px_params params = defaults();
    struct test_cluster *test = begin(&params);
    ck_assert_int_eq(call(test, 0, write_of(7)).status, REPLY_OK);
    ck_assert_int_eq(call(test, 1, write_of(8)).status, REPLY_FAIL);
    ck_assert_int_eq(call(test, 2, write_of(7)).status, REPLY_OK); /* a retry */
    ck_assert_int_eq(call(test, 2, (struct request){.kind = OP_READ, .key = 5}).value, 7);
    ck_assert_uint_eq(test->broken, 0);
    cluster_end(test);
}
END_TEST

START_TEST(one_of_two_duelling_proposers_wins) {
    struct px_params params = defaults();
    struct test_cluster *test = begin(&params);
    uint64_t first = cluster_ask(test, 0, 0, write_of(7)), second = cluster_ask(test, 1, 1, write_of(8));
    cluster_run_until(test, 5 * SIM_SECOND);
    ck_assert_ptr_nonnull(cluster_reply_to(test, first));
    ck_assert_ptr_nonnull(cluster_reply_to(test, second));
    bool first_won = cluster_reply_to(test, first)->reply.status == REPLY_OK;
    bool second_won = cluster_reply_to(test, second)->reply.status == REPLY_OK;
    ck_assert_int_ne(first_won, second_won);
    ck_assert_int_eq(call(test, 2, (struct request){.kind = OP_READ, .key = 5}).value, first_won ? 7 : 8);
    ck_assert_uint_eq(test->broken, 0);
    cluster_end(test);
}
END_TEST

START_TEST(what_was_decided_outlives_all_crashes) {
    struct px_params params = defaults();
    struct test_cluster *test = begin(&params);
    ck_assert_int_eq(call(test, 0, write_of(7)).status, REPLY_OK);
    for (node_id node = 0; node < 3; node++) {
        cluster_crash(test->cluster, node);
        cluster_restart(test->cluster, node);
    }
    ck_assert_int_eq(call(test, 1, (struct request){.kind = OP_READ, .key = 5}).value, 7);
    ck_assert_int_eq(call(test, 1, (struct request){.kind = OP_READ, .key = 6}).value, 0);
    ck_assert_uint_eq(test->broken, 0);
    cluster_end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("paxos for one value");
    TCase *tests = tcase_create("paxos for one value");
    tcase_add_test(tests, the_first_value_stays);
    tcase_add_test(tests, one_of_two_duelling_proposers_wins);
    tcase_add_test(tests, what_was_decided_outlives_all_crashes);
    suite_add_tcase(suite, tests);
    return suite;
}
