/* What ZooKeeper offers to clients on top of Zab: reads anywhere, sessions, ephemeral and sequential keys, watches.
 * Every message takes 10 ms, every sync 3 ms; server 2 leads. */
#include "models/ext/zab/zab.h"
#include "tests/models/cluster.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
static const sim_time hop = 10 * MS, sync_time = 3 * MS;

static struct test_cluster *begin(enum zb_reads reads) {
    static struct zb_params params;
    params = (struct zb_params){.ping = 50 * MS,
                                .sync_limit = 200 * MS,
                                .init_limit = SIM_SECOND,
                                .vote_wait = 50 * MS,
                                .reads = (int32_t)reads,
                                .snapshot_every = 5};
    struct test_cluster *test = cluster_make(&(struct test_options){
        .model = &zb_model, .params = &params, .nodes = 3, .latency_ns = hop, .sync_ns = sync_time});
    cluster_begin(test);
    ck_assert_uint_eq(cluster_run_until_leader(test, SIM_SECOND), 2);
    cluster_run_until(test, 500 * MS);
    return test;
}

static void end(struct test_cluster *test) {
    cluster_print_violations(test);
    ck_assert_uint_eq(test->broken, 0);
    cluster_end(test);
}

static void wait(struct test_cluster *test, sim_time time) {
    cluster_run_until(test, cluster_now(test) + time);
}

/* An operation of session `client`, with the next sequence number. */
static struct request operation(struct test_cluster *test, uint32_t client, enum operation_kind kind, uint64_t key,
                                int64_t value) {
    return (struct request){.kind = kind,
                            .session = client + 1,
                            .sequence = kind == OP_READ || kind == OP_LOWER ? 0 : test->calls + 1,
                            .key = key,
                            .value = value};
}

static struct test_reply call(struct test_cluster *test, uint32_t client, node_id to, struct request request) {
    const struct test_reply *answer = cluster_call(test, client, to, request, cluster_now(test) + 2 * SIM_SECOND);
    ck_assert_ptr_nonnull(answer);
    return *answer;
}

static int64_t read_at(struct test_cluster *test, node_id to, uint64_t key) {
    return call(test, 7, to, operation(test, 7, OP_READ, key, 0)).reply.value;
}

/* ---- Reads ---- */

/* The leader has applied the write, and its message to the other server is in flight. */
START_TEST(a_local_read_may_be_stale) {
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    call(test, 0, 2, operation(test, 0, OP_WRITE, 5, 8));
    cluster_ask(test, 0, 2, operation(test, 0, OP_WRITE, 5, 9));
    wait(test, 3 * hop + sync_time - 2 * MS); /* the write commits in 2 ms, and the read arrives in 10 ms */
    uint64_t read = cluster_ask(test, 1, 0, operation(test, 1, OP_READ, 5, 0));
    wait(test, 2 * hop);
    ck_assert_int_eq(cluster_reply_to(test, read)->reply.value, 8);
    ck_assert_int_eq(read_at(test, 0, 5), 9);
    end(test);
}
END_TEST

/* The token of the client's own write shows that this server is lagging. The leader has applied everything that any
 * client has seen. */
START_TEST(a_client_that_has_seen_more_than_a_server_is_redirected_to_the_leader) {
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    struct test_reply written = call(test, 0, 2, operation(test, 0, OP_WRITE, 5, 8));
    struct request read = operation(test, 0, OP_READ, 5, 0);
    read.token = written.reply.token + 1;
    wait(test, 50 * MS);
    struct test_reply answer = call(test, 0, 0, read);
    ck_assert_int_eq(answer.reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(answer.reply.hint, 2);
    read.token = written.reply.token;
    ck_assert_int_eq(call(test, 0, 0, read).reply.value, 8);
    end(test);
}
END_TEST

START_TEST(a_sync_costs_a_read_the_way_to_the_leader) {
    struct test_cluster *test = begin(ZB_READS_SYNC);
    sim_time from = cluster_now(test);
    ck_assert_int_eq(call(test, 0, 0, operation(test, 0, OP_READ, 5, 0)).at - from, 4 * hop);
    from = cluster_now(test);
    ck_assert_int_eq(call(test, 0, 2, operation(test, 0, OP_READ, 5, 0)).at - from, 2 * hop);
    end(test);
}
END_TEST

START_TEST(a_sync_waits_for_what_is_proposed) {
    struct test_cluster *test = begin(ZB_READS_SYNC);
    cluster_ask(test, 0, 2, operation(test, 0, OP_WRITE, 5, 8));
    wait(test, MS);
    ck_assert_int_eq(read_at(test, 0, 5), 8);
    end(test);
}
END_TEST

START_TEST(a_read_through_the_log_takes_as_long_as_a_write) {
    struct test_cluster *test = begin(ZB_READS_LOG);
    sim_time from = cluster_now(test);
    ck_assert_int_eq(call(test, 0, 0, operation(test, 0, OP_READ, 5, 0)).at - from, 6 * hop + sync_time);
    end(test);
}
END_TEST

/* ---- Sessions ---- */

static struct request ephemeral(struct test_cluster *test, uint32_t client, uint64_t key, sim_time lifetime) {
    struct request request = operation(test, client, OP_WRITE, key, 8);
    request.lifetime = lifetime;
    return request;
}

START_TEST(an_ephemeral_key_vanishes_with_its_session) {
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    call(test, 0, 0, ephemeral(test, 0, 5, 300 * MS));
    wait(test, 290 * MS);
    ck_assert_int_eq(read_at(test, 1, 5), 8);
    wait(test, 250 * MS);
    ck_assert_int_eq(read_at(test, 1, 5), 0);
    ck_assert_int_eq(cluster_number(test, 1, "sessions"), 0);
    end(test);
}
END_TEST

START_TEST(any_request_at_any_server_keeps_a_session_alive) {
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    call(test, 0, 0, ephemeral(test, 0, 5, 300 * MS));
    for (node_id i = 0; i < 12; i++) {
        wait(test, 200 * MS);
        call(test, 0, i % 3, operation(test, 0, OP_REQUEST, 0, 0));
    }
    ck_assert_int_eq(read_at(test, 1, 5), 8);
    end(test);
}
END_TEST

START_TEST(a_new_leader_gives_sessions_their_whole_time) {
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    call(test, 0, 0, ephemeral(test, 0, 5, 500 * MS));
    wait(test, 400 * MS);
    cluster_crash(test->cluster, 2);
    ck_assert_uint_eq(cluster_run_until_other_leader(test, 2, cluster_now(test) + 2 * SIM_SECOND), 1);
    wait(test, 450 * MS);
    ck_assert_int_eq(read_at(test, 1, 5), 8);
    wait(test, 300 * MS);
    ck_assert_int_eq(read_at(test, 1, 5), 0);
    end(test);
}
END_TEST

START_TEST(what_another_has_written_since_stays) {
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    call(test, 0, 0, ephemeral(test, 0, 5, 300 * MS));
    call(test, 0, 0, ephemeral(test, 0, 6, 300 * MS));
    call(test, 1, 0, operation(test, 1, OP_WRITE, 5, 9));
    wait(test, SIM_SECOND);
    ck_assert_int_eq(read_at(test, 1, 5), 9);
    ck_assert_int_eq(read_at(test, 1, 6), 0);
    end(test);
}
END_TEST

/* Snapshots are taken after every fifth transaction. */
START_TEST(sessions_survive_in_snapshots) {
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    for (uint64_t key = 1; key <= 5; key++) {
        call(test, 0, 0, ephemeral(test, 0, key, 2 * SIM_SECOND));
    }
    wait(test, 50 * MS);
    for (node_id node = 0; node < 3; node++) {
        cluster_crash(test->cluster, node);
        cluster_restart(test->cluster, node);
    }
    ck_assert_int_ge(cluster_number(test, 0, "snapshot"), 3); /* after 3 to 5 transactions, so it has the key 3 */
    ck_assert_int_eq(cluster_number(test, 0, "sessions"), 1);
    wait(test, SIM_SECOND);
    ck_assert_int_eq(read_at(test, 1, 3), 8);
    wait(test, 2 * SIM_SECOND);
    ck_assert_int_eq(read_at(test, 1, 3), 0);
    end(test);
}
END_TEST

/* ---- Watches ---- */

START_TEST(a_watch_tells_of_a_change_once_its_server_has_it) {
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    call(test, 0, 0, operation(test, 0, OP_WRITE, 5, 8));
    struct test_reply seen = call(test, 1, 1, operation(test, 1, OP_READ, 5, 0));
    struct request watch = operation(test, 1, OP_READ, 5, 0);
    watch.version = seen.reply.version;
    uint64_t watched = cluster_ask(test, 1, 1, watch);
    wait(test, SIM_SECOND);
    ck_assert_ptr_null(cluster_reply_to(test, watched));
    sim_time from = cluster_now(test);
    call(test, 0, 2, operation(test, 0, OP_WRITE, 5, 9));
    wait(test, 2 * hop);
    const struct test_reply *told = cluster_reply_to(test, watched);
    ck_assert_ptr_nonnull(told);
    ck_assert_int_eq(told->reply.value, 9);
    ck_assert_int_eq(told->at - from, 5 * hop + sync_time);
    end(test);
}
END_TEST

/* ---- Sequential keys ---- */

/* ZooKeeper's lock: each client has a number and watches the next lower one (ATC 2010, section 2.4). */
START_TEST(a_lock_goes_from_one_to_the_next) {
    enum { LOCK = 1000 };
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    int64_t places[3];
    for (uint32_t i = 0; i < 3; i++) {
        struct request insert = operation(test, i, OP_INSERT, LOCK, 70 + i);
        insert.lifetime = 400 * MS;
        places[i] = call(test, i, i, insert).reply.value;
        ck_assert_int_eq(places[i], LOCK + 1 + i);
    }
    struct request below = operation(test, 2, OP_LOWER, LOCK + 3, 0);
    below.expected = LOCK;
    ck_assert_int_eq(call(test, 2, 0, below).reply.value, LOCK + 2);
    for (int i = 0; i < 6; i++) { /* only the third client is alive */
        wait(test, 150 * MS);
        call(test, 2, 1, operation(test, 2, OP_REQUEST, 0, 0));
    }
    ck_assert_int_eq(call(test, 2, 0, below).reply.value, 0);
    ck_assert_int_eq(call(test, 0, 0, operation(test, 0, OP_INSERT, LOCK, 9)).reply.value, LOCK + 4);
    end(test);
}
END_TEST

/* Writes keys that are close together and far apart, and deletes every third one. Then queries each key, and the number
 * above it. */
START_TEST(the_neighbour_below_is_the_next_that_holds_something) {
    static const uint64_t keys[] = {1,
                                    2,
                                    63,
                                    64,
                                    65,
                                    4095,
                                    4096,
                                    4097,
                                    70000,
                                    1ull << 36,
                                    5ull << 36,
                                    1ull << 62,
                                    1ull << 63,
                                    (1ull << 63) + 1,
                                    1 + (1ull << 36)};
    enum { COUNT = sizeof keys / sizeof keys[0] };
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    for (uint32_t i = 0; i < COUNT; i++) {
        call(test, 0, 2, operation(test, 0, OP_WRITE, keys[i], 8));
    }
    for (uint32_t i = 0; i < COUNT; i += 3) {
        call(test, 0, 2, operation(test, 0, OP_WRITE, keys[i], 0));
    }
    for (uint32_t i = 0; i < 2 * COUNT; i++) {
        uint64_t below = keys[i / 2] + i % 2, expected = 0;
        for (uint32_t k = 0; k < COUNT; k++) {
            bool is_nearer = k % 3 != 0 && keys[k] < below && keys[k] > expected;
            expected = is_nearer ? keys[k] : expected;
        }
        struct request lower = operation(test, 0, OP_LOWER, below, 0);
        ck_assert_uint_eq((uint64_t)call(test, 0, 2, lower).reply.value, expected);
        lower.expected = (int64_t)expected;
        ck_assert_int_eq(call(test, 0, 2, lower).reply.value, 0);
    }
    end(test);
}
END_TEST

START_TEST(a_repeated_insert_makes_one_key) {
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    struct request insert = operation(test, 0, OP_INSERT, 100, 8);
    ck_assert_int_eq(call(test, 0, 0, insert).reply.value, 101);
    ck_assert_int_eq(call(test, 0, 1, insert).reply.value, 101);
    ck_assert_int_eq(read_at(test, 1, 102), 0);
    end(test);
}
END_TEST

START_TEST(numbers_go_on_after_snapshots) {
    struct test_cluster *test = begin(ZB_READS_LOCAL);
    for (int64_t i = 1; i <= 12; i++) {
        ck_assert_int_eq(call(test, 0, 0, operation(test, 0, OP_INSERT, 100, 8)).reply.value, 100 + i);
    }
    for (node_id node = 0; node < 3; node++) {
        cluster_crash(test->cluster, node);
        cluster_restart(test->cluster, node);
    }
    wait(test, SIM_SECOND);
    ck_assert_int_eq(call(test, 0, 0, operation(test, 0, OP_INSERT, 100, 8)).reply.value, 113);
    struct request below = operation(test, 0, OP_LOWER, 113, 0);
    ck_assert_int_eq(call(test, 0, 0, below).reply.value, 112);
    end(test);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("clients of zab");
    TCase *tests = tcase_create("clients of zab");
    tcase_add_test(tests, a_local_read_may_be_stale);
    tcase_add_test(tests, a_client_that_has_seen_more_than_a_server_is_redirected_to_the_leader);
    tcase_add_test(tests, a_sync_costs_a_read_the_way_to_the_leader);
    tcase_add_test(tests, a_sync_waits_for_what_is_proposed);
    tcase_add_test(tests, a_read_through_the_log_takes_as_long_as_a_write);
    tcase_add_test(tests, an_ephemeral_key_vanishes_with_its_session);
    tcase_add_test(tests, any_request_at_any_server_keeps_a_session_alive);
    tcase_add_test(tests, a_new_leader_gives_sessions_their_whole_time);
    tcase_add_test(tests, what_another_has_written_since_stays);
    tcase_add_test(tests, sessions_survive_in_snapshots);
    tcase_add_test(tests, a_watch_tells_of_a_change_once_its_server_has_it);
    tcase_add_test(tests, a_lock_goes_from_one_to_the_next);
    tcase_add_test(tests, the_neighbour_below_is_the_next_that_holds_something);
    tcase_add_test(tests, a_repeated_insert_makes_one_key);
    tcase_add_test(tests, numbers_go_on_after_snapshots);
    suite_add_tcase(suite, tests);
    return suite;
}
