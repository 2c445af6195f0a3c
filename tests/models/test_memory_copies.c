/* Replicas of an in-memory store. The keys belong to node 0, and node 1 has the first copy. Nodes send heartbeats every
 * 100 ms, and are considered down after 400 ms of silence. */
#include "tests/models/memory_lab.h"
#include "tests/support/check_main.h"

static struct memory_lab lab;
static uint64_t key;

static void set_up(void) {
    memory_prepare(&lab);
    lab.params.copies = 1;
    key = memory_key(0, 0);
}

static void tear_down(void) {
    memory_end(&lab);
}

/* From 200 ms on, the node's messages do not reach the others. */
static void cut_off(node_id node, sim_time length) {
    static struct selector target;
    static struct selector_group group;
    static struct fault_config cut;
    target = (struct selector){.kind = SELECT_NODE, .index = node};
    group = (struct selector_group){&target, 1};
    cut = (struct fault_config){.name = "cut",
                                .kind = FAULT_PARTITION,
                                .form = PARTITION_ISOLATE,
                                .at = 200 * MS,
                                .length = length,
                                .groups = &group,
                                .group_count = 1};
    lab.options.faults = &cut;
    lab.options.fault_count = 1;
}

static uint32_t count_measured(uint64_t metric, sim_time since) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < lab.test->probe_count; i++) {
        const struct probe *probe = &lab.test->probes[i];
        count += probe->kind == PROBE_MEASURE && probe->a == metric && probe->at >= since;
    }
    return count;
}

/* ---- Waiting ---- */

START_TEST(write_is_answered_before_its_copy_has_it) {
    memory_begin(&lab);
    memory_put(&lab, 0, OP_WRITE, key, 7);
}
END_TEST

START_TEST(write_waits_for_its_copy) {
    lab.params.wait = 1;
    memory_begin(&lab);
    memory_ask(&lab, 0, (struct request){.kind = OP_WRITE, .key = key, .value = 7}, 4 * MS);
    cluster_crash(lab.test->cluster, 1);
    uint64_t call = cluster_ask(lab.test, 0, 0, (struct request){.kind = OP_WRITE, .key = key, .value = 8});
    cluster_run_until(lab.test, SIM_SECOND);
    ck_assert_ptr_null(cluster_reply_to(lab.test, call));
    ck_assert_int_eq(memory_get(&lab, 0, key), 8); /* all other nodes see it */
    cluster_restart(lab.test->cluster, 1);
    cluster_run_until(lab.test, 1500 * MS);
    ck_assert_ptr_nonnull(cluster_reply_to(lab.test, call));
    ck_assert_int_eq(cluster_reply_to(lab.test, call)->reply.status, REPLY_OK);
}
END_TEST

/* ---- Failover ---- */

START_TEST(copy_takes_over_and_the_former_primary_follows) {
    memory_begin(&lab);
    memory_put(&lab, 0, OP_WRITE, key, 7);
    cluster_run_until(lab.test, 110 * MS);
    cluster_crash(lab.test->cluster, 0);
    /* The primary's last heartbeat arrived at 101 ms. It is considered down at 600 ms, and a copy waits for 100 ms at
     * most before it asks for votes. */
    cluster_run_until(lab.test, 500 * MS);
    ck_assert_int_eq(cluster_number(lab.test, 1, "shards served"), 1);
    cluster_run_until(lab.test, 710 * MS);
    ck_assert_int_eq(cluster_number(lab.test, 1, "shards served"), 2);
    ck_assert_int_eq(memory_get(&lab, 1, key), 7);
    memory_put(&lab, 1, OP_WRITE, key, 8);
    cluster_restart(lab.test->cluster, 0);
    cluster_run_until(lab.test, SIM_SECOND);
    struct reply reply = memory_ask(&lab, 0, (struct request){.kind = OP_READ, .key = key}, 2 * MS);
    ck_assert_int_eq(reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(reply.hint, 1);
    cluster_crash(lab.test->cluster, 1); /* node 0 takes over again, with the writes it has received */
    cluster_run_until(lab.test, 2 * SIM_SECOND);
    ck_assert_int_eq(memory_get(&lab, 0, key), 8);
}
END_TEST

START_TEST(node_without_a_majority_serves_no_client_and_takes_nothing_over) {
    memory_begin(&lab);
    cluster_crash(lab.test->cluster, 0);
    cluster_crash(lab.test->cluster, 2);
    cluster_run_until(lab.test, 2 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(lab.test, 1, "shards served"), 1);
    struct request own = {.kind = OP_READ, .key = memory_key(1, 0)};
    ck_assert_int_eq(memory_ask(&lab, 1, own, 2 * MS).status, REPLY_FAIL);
}
END_TEST

START_TEST(primary_that_restarts_before_it_is_missed_empties_its_copy) {
    memory_begin(&lab);
    memory_put(&lab, 0, OP_WRITE, key, 7);
    cluster_crash(lab.test->cluster, 0);
    cluster_restart(lab.test->cluster, 0);
    cluster_run_until(lab.test, 500 * MS);
    ck_assert_int_eq(memory_get(&lab, 0, key), 0);
    cluster_crash(lab.test->cluster, 0);
    cluster_run_until(lab.test, 2 * SIM_SECOND);
    ck_assert_int_eq(memory_get(&lab, 1, key), 0);
}
END_TEST

/* ---- Losses ---- */

/* A tenth of all messages is lost, and a tenth is duplicated. Increments have to arrive once and in order. */
START_TEST(copy_has_all_that_was_lost_on_the_way) {
    lab.options.loss = lab.options.duplicate = 0.1;
    lab.options.latency = (struct dist){.kind = DIST_EXPONENTIAL, .a = MS};
    lab.params.remember = true;
    memory_begin(&lab);
    for (uint64_t i = 1; i <= 500; i++) {
        struct request append = {.kind = OP_APPEND, .session = 1, .sequence = i, .key = key, .value = (int64_t)i};
        while (cluster_call(lab.test, 0, 0, append, cluster_now(lab.test) + 20 * MS) == NULL) {
        }
    }
    int64_t list = 0, value;
    for (int64_t i = 1; i <= 500; i++) {
        list = operation_append(list, i);
    }
    cluster_run_until(lab.test, cluster_now(lab.test) + 2 * SIM_SECOND);
    cluster_crash(lab.test->cluster, 0);
    cluster_run_until(lab.test, cluster_now(lab.test) + 3 * SIM_SECOND);
    ck_assert(cluster_peek(lab.test->cluster, 1, key, &value));
    ck_assert_int_eq(value, list);
}
END_TEST

static void count_while_the_copy_is_cut_off(int64_t changes) {
    cut_off(1, 300 * MS);
    memory_begin(&lab);
    cluster_run_until(lab.test, 210 * MS);
    for (int64_t i = 0; i < changes; i++) {
        memory_put(&lab, 0, OP_INCREMENT, key, 1);
    }
    cluster_run_until(lab.test, SIM_SECOND);
    cluster_crash(lab.test->cluster, 0);
    cluster_run_until(lab.test, 2 * SIM_SECOND);
    ck_assert_int_eq(memory_get(&lab, 1, key), changes);
}

START_TEST(copy_gets_the_changes_that_it_missed) {
    count_while_the_copy_is_cut_off(10);
    ck_assert_uint_eq(count_measured(MEMORY_METRIC_IMAGES, 200 * MS), 0);
}
END_TEST

START_TEST(copy_that_missed_more_than_the_backlog_gets_everything) {
    lab.params.backlog = 64;
    count_while_the_copy_is_cut_off(100);
    ck_assert_uint_eq(count_measured(MEMORY_METRIC_IMAGES, 200 * MS), 1);
}
END_TEST

/* Node 2 misses the first changes, and node 1 misses 61 to 65. So change 66 takes the place of change 2 in node 1's
 * backlog, which still has change 1. When node 1 has taken over, node 2 cannot catch up from that backlog. */
START_TEST(backlog_with_a_gap_is_not_used_for_catching_up) {
    static struct fault_config cuts[2];
    static const struct selector second = {.kind = SELECT_NODE, .index = 1};
    static const struct selector_group group = {&second, 1};
    cut_off(2, 20 * MS);
    cuts[0] = cuts[1] = lab.options.faults[0];
    cuts[1].name = "short cut";
    cuts[1].at = 335 * MS;
    cuts[1].length = 20 * MS;
    cuts[1].groups = &group;
    lab.options.faults = cuts;
    lab.options.fault_count = 2;
    lab.params.copies = 2;
    lab.params.backlog = 64;
    memory_begin(&lab);
    for (int64_t change = 1; change <= 66; change++) {
        sim_time not_before = (change <= 60 ? 210 : change <= 65 ? 340 : 360) * MS;
        cluster_run_until(lab.test, not_before > cluster_now(lab.test) ? not_before : cluster_now(lab.test));
        memory_put(&lab, 0, OP_INCREMENT, key, 1);
    }
    cluster_run_until(lab.test, 370 * MS);
    cluster_crash(lab.test->cluster, 0);
    cluster_run_until(lab.test, 2 * SIM_SECOND);
    ck_assert_int_eq(memory_get(&lab, 1, key), 60);
    ck_assert_uint_eq(count_measured(MEMORY_METRIC_IMAGES, 370 * MS), 1);
}
END_TEST

/* Both nodes write once after their common past. The former primary must not mistake its own write for that of the
 * new one. */
START_TEST(former_primary_gives_up_what_its_successor_has_not) {
    cut_off(0, SIM_SECOND);
    memory_begin(&lab);
    memory_put(&lab, 0, OP_WRITE, key, 7);
    cluster_run_until(lab.test, 210 * MS);
    memory_put(&lab, 0, OP_WRITE, key, 8);
    cluster_run_until(lab.test, 900 * MS);
    ck_assert_int_eq(memory_get(&lab, 1, key), 7);
    memory_put(&lab, 1, OP_INCREMENT, key, 2);
    struct request late = {.kind = OP_READ, .key = key};
    ck_assert_int_eq(memory_ask(&lab, 0, late, 2 * MS).status, REPLY_FAIL); /* it reaches no majority */
    cluster_run_until(lab.test, 2 * SIM_SECOND);
    ck_assert_uint_eq(count_measured(MEMORY_METRIC_LOST, 0), 1);
    ck_assert_int_eq(memory_ask(&lab, 0, late, 2 * MS).status, REPLY_REDIRECT);
    cluster_crash(lab.test->cluster, 1);
    cluster_run_until(lab.test, 3 * SIM_SECOND);
    ck_assert_int_eq(memory_get(&lab, 0, key), 9);
}
END_TEST

/* After a takeover, node 2 has the primaries on its disk. Fifty times, a byte of that record changes. */
START_TEST(primaries_that_a_garbled_disk_names_are_ignored) {
    static const struct selector third = {.kind = SELECT_NODE, .index = 2};
    static const struct fault_config garble = {.name = "garble",
                                               .kind = FAULT_CORRUPT_DISK,
                                               .schedule = FAULT_EVERY,
                                               .at = SIM_SECOND,
                                               .every = MS,
                                               .count = 50,
                                               .records = 1,
                                               .targets = {&third, 1}};
    lab.options.faults = &garble;
    lab.options.fault_count = 1;
    memory_begin(&lab);
    cluster_crash(lab.test->cluster, 0);
    cluster_run_until(lab.test, 1100 * MS);
    cluster_crash(lab.test->cluster, 2);
    cluster_restart(lab.test->cluster, 2);
    cluster_run_until(lab.test, 1500 * MS);
    struct reply reply = memory_ask(&lab, 2, (struct request){.kind = OP_READ, .key = key}, 2 * MS);
    ck_assert_int_eq(reply.status, REPLY_REDIRECT);
    ck_assert_uint_eq(reply.hint, 1);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("memory copies");
    TCase *cases = tcase_create("memory copies");
    tcase_add_checked_fixture(cases, set_up, tear_down);
    tcase_add_test(cases, write_is_answered_before_its_copy_has_it);
    tcase_add_test(cases, write_waits_for_its_copy);
    tcase_add_test(cases, copy_takes_over_and_the_former_primary_follows);
    tcase_add_test(cases, node_without_a_majority_serves_no_client_and_takes_nothing_over);
    tcase_add_test(cases, primary_that_restarts_before_it_is_missed_empties_its_copy);
    tcase_add_test(cases, copy_has_all_that_was_lost_on_the_way);
    tcase_add_test(cases, copy_gets_the_changes_that_it_missed);
    tcase_add_test(cases, copy_that_missed_more_than_the_backlog_gets_everything);
    tcase_add_test(cases, backlog_with_a_gap_is_not_used_for_catching_up);
    tcase_add_test(cases, former_primary_gives_up_what_its_successor_has_not);
    tcase_add_test(cases, primaries_that_a_garbled_disk_names_are_ignored);
    suite_add_tcase(suite, cases);
    return suite;
}
