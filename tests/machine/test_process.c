/* Crashed processes on machines that stay up, machines that lose power, and nodes that reject requests: what callers
 * learn, and when. A message takes 1 ms in each direction. */
#include "tests/machine/lab.h"

#include <check.h>

#define MS SIM_MILLISECOND

static struct lab lab;
static const struct selector first = {.kind = SELECT_NODE, .index = 0, .system = UINT32_MAX};

enum { CLIENT = 2, OTHER = 3 }; /* endpoints after the two nodes */

static void set_up(void) {
    lab_prepare(&lab, 2, 2);
    lab.systems[0].disk_sync = dist_constant(5 * MS);
    lab.answers = false;
}

static void tear_down(void) {
    lab_free(&lab);
}

static struct fault_config *at_first(const char *name, enum fault_kind kind, sim_time at, sim_time length) {
    struct fault_config *fault = lab_add_fault(&lab, name, kind, at, length);
    fault->targets = (struct selector_group){&first, 1};
    return fault;
}

START_TEST(a_dead_process_resets_what_is_open_and_refuses_what_comes) {
    at_first("kill", FAULT_KILL_PROCESS, 10 * MS, 20 * MS);
    lab_start(&lab, 1);
    lab_ask(&lab, 0, 0, 7);
    /* Nodes learn of the crash in the same way as clients. */
    node_send_request(lab.nodes[1], 0, (struct request){.kind = OP_REQUEST, .call = 7});
    lab_run(&lab, 20 * MS);
    ck_assert(!cluster_is_up(lab.cluster, 0));
    ck_assert_int_eq(lab_when(&lab, SAW_REPLY, CLIENT, REPLY_UNKNOWN), 11 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_REPLY_OF_CALL, 1, REPLY_UNKNOWN), 11 * MS);
    lab_ask(&lab, 1, 0, 8);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_REPLY, OTHER, REPLY_FAIL), 22 * MS);
    ck_assert_uint_eq(lab_count(&lab, SAW_REPLY, UINT32_MAX), 2);
    ck_assert_int_eq(lab_when(&lab, SAW_RECOVER, 0, 0), 30 * MS);
    ck_assert_uint_eq(cluster_occurrence(lab.cluster, 0)->nodes, 1);
}
END_TEST

START_TEST(a_request_that_has_its_answer_is_not_reset) {
    at_first("kill", FAULT_KILL_PROCESS, 10 * MS, 20 * MS);
    lab.answers = true;
    lab_start(&lab, 1);
    lab_ask(&lab, 0, 0, 7);
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(lab_count(&lab, SAW_REPLY, CLIENT), 1);
    ck_assert_int_eq(lab_when(&lab, SAW_REPLY, CLIENT, REPLY_OK), 2 * MS);
}
END_TEST

START_TEST(a_machine_without_power_says_nothing) {
    at_first("crash", FAULT_CRASH, 10 * MS, 20 * MS);
    lab_start(&lab, 1);
    lab_ask(&lab, 0, 0, 7);
    lab_run(&lab, 15 * MS);
    lab_ask(&lab, 1, 0, 8);
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(lab_count(&lab, SAW_REPLY, UINT32_MAX), 0);
}
END_TEST

/* The operating system already holds the write and the message. The reply that waits for the sync is still in the
 * process. */
START_TEST(what_the_operating_system_holds_outlives_the_process) {
    lab.network.base.bits_per_second = 8e6; /* 1000 B take 1 ms */
    at_first("kill", FAULT_KILL_PROCESS, 10 * MS, 20 * MS);
    lab_start(&lab, 1);
    lab_run(&lab, 9 * MS);
    lab_tell(&lab, 0, TASK_APPEND_SEND, 11, 1);
    lab_ping(&lab, 0, 1, 5, 4000);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_RECOVER, 0, 1), 30 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 5), 14 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 11), -1);
    ck_assert_uint_eq(cluster_occurrence(lab.cluster, 0)->disk_writes, 0);
}
END_TEST

/* The process is down from 10 to 50 ms, and the machine has no power from 20 to 30 ms. */
START_TEST(a_machine_whose_power_is_back_refuses_for_its_dead_process) {
    at_first("kill", FAULT_KILL_PROCESS, 10 * MS, 40 * MS);
    at_first("crash", FAULT_CRASH, 20 * MS, 10 * MS);
    lab_start(&lab, 1);
    lab_run(&lab, 25 * MS);
    lab_ask(&lab, 0, 0, 7);
    lab_run(&lab, 35 * MS);
    ck_assert_uint_eq(lab_count(&lab, SAW_REPLY, UINT32_MAX), 0);
    lab_ask(&lab, 1, 0, 8);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_REPLY, OTHER, REPLY_FAIL), 37 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_RECOVER, 0, 0), 50 * MS);
    ck_assert_uint_eq(cluster_occurrence(lab.cluster, 1)->nodes, 0);
}
END_TEST

START_TEST(a_node_that_refuses_answers_before_its_queue_and_talks_to_others) {
    lab.systems[0].service = dist_constant(4 * MS);
    lab.answers = true;
    at_first("sick", FAULT_REFUSE, 10 * MS, 20 * MS);
    lab_start(&lab, 1);
    lab_run(&lab, 12 * MS);
    lab_ping(&lab, 1, 0, 5, 10);
    lab_ask(&lab, 0, 0, 7);
    lab_run(&lab, 30 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_REPLY, CLIENT, REPLY_FAIL), 14 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 0, 5), 17 * MS);
    lab_ask(&lab, 0, 0, 8);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_REPLY, CLIENT, REPLY_OK), 36 * MS);
    ck_assert_uint_eq(cluster_occurrence(lab.cluster, 0)->messages_stopped, 1);
}
END_TEST

/* ---- Restarts ---- */

/* The node reads two records of 8 B, one of which represents another 1,000,000 B. At 100 MB/s that takes 10.00016
 * ms. */
START_TEST(a_restart_reads_what_is_on_the_disk) {
    lab.systems[0].disk_bits_per_second = 8e8;
    at_first("crash", FAULT_CRASH, 100 * MS, 10 * MS);
    at_first("again", FAULT_CRASH, 115 * MS, 10 * MS); /* crashes while it reads, so it starts again */
    lab_start(&lab, 1);
    node_disk_extra(lab.nodes[0], 1000000);
    lab_tell(&lab, 0, TASK_APPEND, 1, 0);
    lab_tell(&lab, 0, TASK_PUT, 2, 0);
    lab_run(&lab, 112 * MS);
    ck_assert(!cluster_is_up(lab.cluster, 0));
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(lab_count(&lab, SAW_RECOVER, 0), 1);
    ck_assert_int_eq(lab_when(&lab, SAW_RECOVER, 0, 1), 125 * MS + 10000160);
    ck_assert_uint_eq(cluster_occurrence(lab.cluster, 1)->nodes, 1);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("process");
    TCase *tcase = tcase_create("process");
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    tcase_add_test(tcase, a_dead_process_resets_what_is_open_and_refuses_what_comes);
    tcase_add_test(tcase, a_request_that_has_its_answer_is_not_reset);
    tcase_add_test(tcase, a_machine_without_power_says_nothing);
    tcase_add_test(tcase, what_the_operating_system_holds_outlives_the_process);
    tcase_add_test(tcase, a_machine_whose_power_is_back_refuses_for_its_dead_process);
    tcase_add_test(tcase, a_node_that_refuses_answers_before_its_queue_and_talks_to_others);
    tcase_add_test(tcase, a_restart_reads_what_is_on_the_disk);
    suite_add_tcase(suite, tcase);
    return suite;
}

#include "tests/support/check_main.h"
