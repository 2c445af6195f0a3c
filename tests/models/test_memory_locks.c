/* Features of an in-memory store that locks rely on: fencing tokens, clocks that jump, and restarts that wait. */
#include "tests/models/memory_lab.h"
#include "tests/support/check_main.h"

static struct memory_lab lab;

static void set_up(void) {
    memory_prepare(&lab);
}

static void tear_down(void) {
    memory_end(&lab);
}

/* ---- Fencing ---- */

static enum reply_status come_with(uint64_t fence, enum operation_kind kind) {
    struct request request = {.kind = kind, .key = memory_key(0, 0), .value = (int64_t)fence, .fence = fence};
    return memory_ask(&lab, 0, request, 2 * MS).status;
}

START_TEST(lower_token_than_another_one_brought_is_refused) {
    memory_begin(&lab);
    ck_assert_int_eq(come_with(33, OP_WRITE), REPLY_OK);
    ck_assert_int_eq(come_with(34, OP_READ), REPLY_OK);
    ck_assert_int_eq(come_with(33, OP_WRITE), REPLY_FAIL);
    ck_assert_int_eq(come_with(33, OP_READ), REPLY_FAIL);
    ck_assert_int_eq(memory_get(&lab, 0, memory_key(0, 0)), 33);
    ck_assert_int_eq(come_with(34, OP_WRITE), REPLY_OK);
    ck_assert_int_eq(memory_get(&lab, 0, memory_key(0, 0)), 34);
}
END_TEST

START_TEST(tokens_count_for_their_key_and_only_where_there_are_some) {
    memory_begin(&lab);
    ck_assert_int_eq(come_with(34, OP_WRITE), REPLY_OK);
    memory_put(&lab, 0, OP_WRITE, memory_key(0, 0), 7);
    struct request other = {.kind = OP_WRITE, .key = memory_key(0, 1), .value = 8, .fence = 1};
    ck_assert_int_eq(memory_ask(&lab, 0, other, 2 * MS).status, REPLY_OK);
}
END_TEST

START_TEST(write_that_was_done_is_acknowledged_again_whatever_came_since) {
    lab.params.remember = true;
    memory_begin(&lab);
    struct request write = {
        .kind = OP_WRITE, .session = 5, .sequence = 1, .key = memory_key(0, 0), .value = 7, .fence = 33};
    ck_assert_int_eq(memory_ask(&lab, 0, write, 2 * MS).status, REPLY_OK);
    ck_assert_int_eq(come_with(34, OP_WRITE), REPLY_OK);
    ck_assert_int_eq(memory_ask(&lab, 0, write, 2 * MS).status, REPLY_OK);
    ck_assert_int_eq(memory_get(&lab, 0, memory_key(0, 0)), 34);
}
END_TEST

static void restart(void) {
    cluster_crash(lab.test->cluster, 0);
    cluster_restart(lab.test->cluster, 0);
    cluster_run_until(lab.test, cluster_now(lab.test) + 10 * MS);
}

START_TEST(tokens_are_on_the_disk_with_the_values) {
    lab.params.persist = MEMORY_ALWAYS;
    memory_begin(&lab);
    ck_assert_int_eq(come_with(34, OP_READ), REPLY_OK);
    restart();
    ck_assert_int_eq(come_with(33, OP_WRITE), REPLY_FAIL);
}
END_TEST

/* ---- Expiry ---- */

static int64_t value_after_jump(int32_t clock) {
    static const struct selector first = {.kind = SELECT_NODE, .index = 0};
    static const struct fault_config jump = {.name = "jump",
                                             .kind = FAULT_CLOCK_JUMP,
                                             .at = 500 * MS,
                                             .length = SIM_NEVER,
                                             .targets = {.members = &first, .count = 1},
                                             .by = 11 * SIM_SECOND};
    uint64_t key = memory_key(0, 0);
    lab.params.clock = clock;
    lab.options.faults = &jump;
    lab.options.fault_count = 1;
    memory_begin(&lab);
    memory_ask(&lab, 0, (struct request){.kind = OP_WRITE, .key = key, .value = 7, .lifetime = 10 * SIM_SECOND},
               2 * MS);
    ck_assert_int_eq(memory_get(&lab, 0, key), 7);
    cluster_run_until(lab.test, SIM_SECOND);
    return memory_get(&lab, 0, key);
}

START_TEST(key_expires_early_when_the_wall_clock_jumps_ahead) {
    ck_assert_int_eq(value_after_jump(MEMORY_WALL), 0);
}
END_TEST

START_TEST(monotonic_clock_does_not_jump) {
    ck_assert_int_eq(value_after_jump(MEMORY_MONOTONIC), 7);
}
END_TEST

START_TEST(node_that_restarts_refuses_everybody_for_a_while) {
    lab.params.restart_delay = SIM_SECOND;
    memory_begin(&lab);
    memory_put(&lab, 0, OP_WRITE, memory_key(0, 0), 7); /* the first boot is not a restart */
    restart();
    struct request read = {.kind = OP_READ, .key = memory_key(0, 0)};
    ck_assert_int_eq(memory_ask(&lab, 0, read, 2 * MS).status, REPLY_FAIL);
    cluster_run_until(lab.test, cluster_now(lab.test) + SIM_SECOND);
    ck_assert_int_eq(memory_get(&lab, 0, memory_key(0, 0)), 0);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("memory for locks");
    TCase *cases = tcase_create("memory for locks");
    tcase_add_checked_fixture(cases, set_up, tear_down);
    tcase_add_test(cases, lower_token_than_another_one_brought_is_refused);
    tcase_add_test(cases, tokens_count_for_their_key_and_only_where_there_are_some);
    tcase_add_test(cases, write_that_was_done_is_acknowledged_again_whatever_came_since);
    tcase_add_test(cases, tokens_are_on_the_disk_with_the_values);
    tcase_add_test(cases, key_expires_early_when_the_wall_clock_jumps_ahead);
    tcase_add_test(cases, monotonic_clock_does_not_jump);
    tcase_add_test(cases, node_that_restarts_refuses_everybody_for_a_while);
    suite_add_tcase(suite, cases);
    return suite;
}
