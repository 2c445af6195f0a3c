/* Which transactions wait, which ones are aborted, and what a crash leaves behind. */
#include "tests/ext/models/transactions/lab.h"
#include "tests/support/check_main.h"

static struct tx_lab lab;

static void set_up(void) {
    tx_prepare(&lab);
}

static void tear_down(void) {
    tx_end(&lab);
}

/* When the reply came, in milliseconds after `since`; -1 if there is none. */
static int64_t answered(uint64_t call, sim_time since) {
    const struct test_reply *reply = cluster_reply_to(lab.test, call);
    return reply != NULL ? (reply->at - since) / MS : -1;
}

static enum reply_status status(uint64_t call) {
    const struct test_reply *reply = cluster_reply_to(lab.test, call);
    ck_assert_ptr_nonnull(reply);
    return reply->reply.status;
}

/* The second request comes 3 ms after the first. */
static void ask_both(const char *first, const char *second, uint64_t calls[2]) {
    calls[0] = tx_ask(&lab, 0, first);
    tx_wait(&lab, 3 * MS);
    calls[1] = tx_ask(&lab, 1, second);
    tx_wait(&lab, 200 * MS);
}

/* ---- Locks ---- */

START_TEST(writer_waits_until_the_other_one_has_committed) {
    tx_begin(&lab);
    sim_time since = cluster_now(lab.test);
    uint64_t calls[2];
    ask_both("w1=11", "w1=12", calls);
    ck_assert_int_eq(answered(calls[0], since), 12); /* a message, a step, a message */
    ck_assert_int_eq(answered(calls[1], since), 22);
    ck_assert_int_eq(tx_value(&lab, 1), 12);
}
END_TEST

/* One step less: each transaction writes and commits when its message arrives, and the second never meets the first. */
START_TEST(a_commit_that_is_sent_with_the_last_statement_takes_no_step) {
    lab.params.commit_with_last = true;
    tx_begin(&lab);
    sim_time since = cluster_now(lab.test);
    uint64_t calls[2];
    ask_both("w1=11", "w1=12", calls);
    ck_assert_int_eq(answered(calls[0], since), 1 + 1);
    ck_assert_int_eq(answered(calls[1], since), 3 + 1 + 1);
    since = cluster_now(lab.test);
    uint64_t call = tx_ask(&lab, 0, "r1 w2=21 w1=13");
    tx_wait(&lab, 200 * MS);
    ck_assert_int_eq(answered(call, since), 1 + 2 * 10 + 1);
    ck_assert_int_eq(tx_value(&lab, 1), 13);
}
END_TEST

START_TEST(readers_do_not_wait_for_each_other) {
    tx_begin(&lab);
    sim_time since = cluster_now(lab.test);
    uint64_t calls[2];
    ask_both("r1 -", "r1 -", calls);
    ck_assert_int_eq(answered(calls[1], since), 25);
}
END_TEST

START_TEST(reader_does_not_overtake_a_waiting_writer) {
    tx_begin(&lab);
    sim_time since = cluster_now(lab.test);
    uint64_t calls[2];
    uint64_t reader = tx_ask(&lab, 2, "r1 - -");
    tx_wait(&lab, 3 * MS);
    ask_both("w1=11", "r1", calls);
    ck_assert_int_eq(answered(reader, since), 32);
    ck_assert_int_eq(answered(calls[0], since), 42);
    ck_assert_int_eq(tx_found(&lab, calls[1], 0), 11);
}
END_TEST

START_TEST(a_transaction_that_closes_a_cycle_is_aborted_and_the_others_continue) {
    tx_begin(&lab);
    sim_time since = cluster_now(lab.test);
    uint64_t third = tx_ask(&lab, 2, "w3=1 - w1=31"), calls[2];
    tx_wait(&lab, MS);
    ask_both("w1=11 w2=21", "w2=22 w3=32", calls);
    ck_assert_int_eq(status(third), REPLY_FAIL);
    ck_assert_int_eq(answered(third, since), 22);
    ck_assert(tx_has_committed(&lab, calls[0]) && tx_has_committed(&lab, calls[1]));
    ck_assert_int_eq(tx_value(&lab, 3), 32);
    ck_assert_int_eq(tx_value(&lab, 2), 21);
}
END_TEST

START_TEST(two_transactions_that_read_and_then_write_the_same_key_deadlock) {
    tx_begin(&lab);
    uint64_t calls[2];
    ask_both("r1 w1=11", "r1 w1=12", calls);
    ck_assert_int_eq(status(calls[0]), REPLY_OK);
    ck_assert_int_eq(status(calls[1]), REPLY_FAIL);
}
END_TEST

START_TEST(older_transaction_wounds_a_younger_one_and_never_the_reverse) {
    lab.params.deadlocks = TX_WOUND_WAIT;
    tx_begin(&lab);
    sim_time since = cluster_now(lab.test);
    uint64_t calls[2];
    ask_both("w1=11 w2=21", "w2=22 - -", calls);
    ck_assert_int_eq(status(calls[1]), REPLY_FAIL);
    ck_assert_int_eq(answered(calls[1], since), 12);
    ck_assert_int_eq(answered(calls[0], since), 22);
    ask_both("w1=13", "w1=14", calls);
    ck_assert(tx_has_committed(&lab, calls[0]) && tx_has_committed(&lab, calls[1]));
}
END_TEST

/* ---- Snapshots ---- */

START_TEST(first_updater_wins) {
    lab.params.control = TX_SNAPSHOT;
    lab.params.level = TX_REPEATABLE_READ;
    tx_begin(&lab);
    uint64_t calls[2];
    ask_both("w1=11", "r2 w1=12", calls);
    ck_assert_int_eq(status(calls[1]), REPLY_FAIL);
    ck_assert_int_eq(tx_value(&lab, 1), 11);
}
END_TEST

START_TEST(repeatable_read_of_mysql_loses_an_update) {
    lab.params.control = TX_SNAPSHOT;
    lab.params.level = TX_REPEATABLE_READ;
    lab.params.bug = TX_BUG_T01;
    tx_begin(&lab);
    uint64_t calls[2];
    ask_both("r1 w1=11", "r1 w1=12", calls);
    ck_assert(tx_has_committed(&lab, calls[0]) && tx_has_committed(&lab, calls[1]));
    ck_assert_int_eq(tx_found(&lab, calls[1], 0), 10);
}
END_TEST

/* Fekete, O'Neil and O'Neil, 2004: only the third transaction, which writes nothing, makes a serial order
 * impossible. */
static enum reply_status status_with_a_reader(bool has_reader) {
    lab.params.control = TX_SNAPSHOT;
    tx_begin(&lab);
    uint64_t pivot = tx_ask(&lab, 0, "r1 r2 - - - w1=0");
    tx_wait(&lab, 3 * MS);
    tx_ask(&lab, 1, "w2=25");
    tx_wait(&lab, 20 * MS);
    uint64_t reader = has_reader ? tx_ask(&lab, 2, "r1 r2") : 0;
    tx_wait(&lab, 100 * MS);
    ck_assert(!has_reader || tx_found(&lab, reader, 1) == 25);
    return status(pivot);
}

START_TEST(reader_alone_can_make_snapshots_not_serializable) {
    ck_assert_int_eq(status_with_a_reader(_i == 1), _i == 1 ? REPLY_FAIL : REPLY_OK);
}
END_TEST

/* ---- Optimistic concurrency control and timestamps ---- */

START_TEST(optimist_goes_when_what_he_read_was_replaced) {
    lab.params.control = TX_OPTIMISTIC;
    tx_begin(&lab);
    sim_time since = cluster_now(lab.test);
    uint64_t calls[2];
    ask_both("r1 - w2=21", "w1=12", calls);
    ck_assert_int_eq(status(calls[0]), REPLY_FAIL);
    ck_assert_int_eq(answered(calls[0], since), 32);
    ck_assert_int_eq(status(calls[1]), REPLY_OK);
}
END_TEST

START_TEST(with_timestamps_late_transactions_abort_and_early_ones_wait) {
    lab.params.control = TX_TIMESTAMPS;
    tx_begin(&lab);
    uint64_t calls[2];
    ask_both("- w1=11", "r1 -", calls);
    ck_assert_int_eq(status(calls[0]), REPLY_FAIL);
    ask_both("w1=13 -", "r1", calls);
    ck_assert_int_eq(tx_found(&lab, calls[1], 0), 13);
}
END_TEST

/* ---- Crashes and retries ---- */

static void restart(void) {
    cluster_crash(lab.test->cluster, 0);
    cluster_restart(lab.test->cluster, 0);
    tx_wait(&lab, 10 * MS);
}

START_TEST(what_was_committed_survives_a_crash_and_nothing_else) {
    tx_begin(&lab);
    uint64_t done = tx_ask(&lab, 0, "w1=11 w3=31");
    tx_wait(&lab, 50 * MS);
    tx_ask(&lab, 1, "w1=12 w2=22 -");
    tx_wait(&lab, 15 * MS);
    restart();
    ck_assert(tx_has_committed(&lab, done));
    ck_assert_int_eq(tx_value(&lab, 1), 11);
    ck_assert_int_eq(tx_value(&lab, 2), 20);
    ck_assert_int_eq(tx_value(&lab, 3), 31);
}
END_TEST

START_TEST(log_is_cut_and_all_of_it_survives) {
    static const struct dist no_time = {.kind = DIST_CONSTANT};
    lab.params.step = &no_time;
    tx_begin(&lab);
    struct request count = {.kind = OP_INCREMENT, .session = 1, .key = 7, .value = 1};
    for (int i = 1; i <= 2500; i++) {
        count.sequence = (uint64_t)i;
        count.settled = (uint64_t)i - 1;
        ck_assert_ptr_nonnull(cluster_call(lab.test, 0, 0, count, cluster_now(lab.test) + SIM_SECOND));
    }
    restart();
    ck_assert_int_eq(tx_value(&lab, 7), 2500);
    const struct test_reply *again = cluster_call(lab.test, 0, 0, count, cluster_now(lab.test) + SIM_SECOND);
    ck_assert_int_eq(again->reply.value, 2500); /* the retry gets the same value as the first reply */
    ck_assert_int_eq(tx_value(&lab, 7), 2500);
}
END_TEST

START_TEST(operation_that_is_asked_for_again_is_done_once) {
    tx_begin(&lab);
    struct request count = {.kind = OP_INCREMENT, .session = 1, .sequence = 1, .key = 7, .value = 1};
    cluster_ask(lab.test, 0, 0, count);
    tx_wait(&lab, 5 * MS);
    uint64_t second = cluster_ask(lab.test, 0, 0, count);
    tx_wait(&lab, 100 * MS);
    ck_assert_int_eq(cluster_reply_to(lab.test, second)->reply.value, 1);
    ck_assert_int_eq(tx_value(&lab, 7), 1);
}
END_TEST

START_TEST(last_key_of_a_range_is_found_without_a_transaction) {
    tx_begin(&lab);
    uint64_t call = cluster_ask(lab.test, 0, 0, (struct request){.kind = OP_LOWER, .key = 9});
    tx_wait(&lab, 100 * MS);
    ck_assert_int_eq(cluster_reply_to(lab.test, call)->reply.value, 2);
}
END_TEST

START_TEST(a_call_without_a_free_connection_is_rejected) {
    lab.params.connections = 1;
    tx_begin(&lab);
    uint64_t calls[2];
    ask_both("r1", "r2", calls);
    ck_assert_int_eq(status(calls[0]), REPLY_OK);
    ck_assert_int_eq(status(calls[1]), REPLY_FAIL);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("transactions");
    TCase *cases = tcase_create("transactions");
    tcase_add_checked_fixture(cases, set_up, tear_down);
    tcase_add_test(cases, writer_waits_until_the_other_one_has_committed);
    tcase_add_test(cases, a_commit_that_is_sent_with_the_last_statement_takes_no_step);
    tcase_add_test(cases, readers_do_not_wait_for_each_other);
    tcase_add_test(cases, reader_does_not_overtake_a_waiting_writer);
    tcase_add_test(cases, a_transaction_that_closes_a_cycle_is_aborted_and_the_others_continue);
    tcase_add_test(cases, two_transactions_that_read_and_then_write_the_same_key_deadlock);
    tcase_add_test(cases, older_transaction_wounds_a_younger_one_and_never_the_reverse);
    tcase_add_test(cases, first_updater_wins);
    tcase_add_test(cases, repeatable_read_of_mysql_loses_an_update);
    tcase_add_loop_test(cases, reader_alone_can_make_snapshots_not_serializable, 0, 2);
    tcase_add_test(cases, optimist_goes_when_what_he_read_was_replaced);
    tcase_add_test(cases, with_timestamps_late_transactions_abort_and_early_ones_wait);
    tcase_add_test(cases, what_was_committed_survives_a_crash_and_nothing_else);
    tcase_add_test(cases, log_is_cut_and_all_of_it_survives);
    tcase_add_test(cases, operation_that_is_asked_for_again_is_done_once);
    tcase_add_test(cases, last_key_of_a_range_is_found_without_a_transaction);
    tcase_add_test(cases, a_call_without_a_free_connection_is_rejected);
    suite_add_tcase(suite, cases);
    return suite;
}
