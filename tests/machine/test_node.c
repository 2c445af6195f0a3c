/* Nodes: crashes and what survives them, pauses, clocks, cores and their queues, memory. */
#include "tests/machine/lab.h"

#include <check.h>
#include <math.h>
#include <signal.h>
#include <string.h>

#define MS SIM_MILLISECOND

static struct lab lab;
static struct selector selectors[4];

static void tear_down(void) {
    lab_free(&lab);
}

static struct selector_group one_node(node_id id) {
    selectors[0] = (struct selector){.kind = SELECT_NODE, .index = id, .system = UINT32_MAX};
    return (struct selector_group){.members = selectors, .count = 1};
}

/* ---- Messages and timers at exact times ---- */

START_TEST(a_message_arrives_after_the_latency) {
    lab_prepare(&lab, 2, 1);
    lab_start(&lab, 1);
    ck_assert_uint_eq(lab_count(&lab, SAW_START, UINT32_MAX), 2);
    lab_run(&lab, 5 * MS);
    lab_ping(&lab, 0, 1, 7, 100);
    lab_ping(&lab, 0, 0, 8, 100); /* a message to the node itself does not use the network */
    lab_ask(&lab, 0, 1, 9);
    lab_run(&lab, 20 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 7), 6 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 0, 8), 5 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_REQUEST, 1, 9), 6 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_REPLY, 2, REPLY_OK), 7 * MS);
}
END_TEST

START_TEST(traffic_balances_and_leaves_out_messages_to_oneself) {
    lab_prepare(&lab, 3, 1);
    lab.network.base.duplicate = 0.2;
    lab.network.base.loss = 0.1;
    lab_start(&lab, 1);
    for (uint64_t i = 0; i < 1000; i++) {
        lab_ping(&lab, 0, 1 + (node_id)(i % 2), i, 10);
        lab_ping(&lab, 2, 2, i, 10);
    }
    lab_run(&lab, SIM_SECOND);
    struct traffic traffic = cluster_traffic(lab.cluster);
    ck_assert_uint_eq(traffic.messages_sent, 1000);
    ck_assert_uint_eq(traffic.bytes_sent, 10000);
    ck_assert_uint_gt(traffic.messages_lost, 0);
    ck_assert_uint_eq(traffic.messages_sent + traffic.messages_duplicated,
                      traffic.messages_delivered + traffic.messages_lost);
}
END_TEST

START_TEST(a_timer_fires_once_at_its_last_deadline) {
    lab_prepare(&lab, 1, 0);
    lab_start(&lab, 1);
    node_arm(lab.nodes[0], TOY_A, 10 * MS);
    node_arm(lab.nodes[0], TOY_B, 4 * MS);
    lab_run(&lab, 3 * MS);
    node_arm(lab.nodes[0], TOY_A, 20 * MS);
    ck_assert(node_is_armed(lab.nodes[0], TOY_A));
    node_cancel(lab.nodes[0], TOY_B);
    ck_assert(!node_is_armed(lab.nodes[0], TOY_B));
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(lab_count(&lab, SAW_TIMER, 0), 1);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 0, TOY_A), 23 * MS);
}
END_TEST

/* ---- Crashes ---- */

START_TEST(a_crash_loses_memory_timers_and_unsynced_writes) {
    lab_prepare(&lab, 2, 0);
    lab.systems[0].disk_sync = dist_constant(5 * MS);
    lab_start(&lab, 1);
    lab_tell(&lab, 0, TASK_COUNT_UP, 3, 0);
    lab_tell(&lab, 0, TASK_APPEND, 11, 0);
    lab_run(&lab, 6 * MS);
    ck_assert_uint_eq(lab_counter(&lab, 0), 3);
    lab_tell(&lab, 0, TASK_APPEND_SEND, 12, 1);
    lab_tell(&lab, 0, TASK_PUT, 13, 0);
    node_arm(lab.nodes[0], TOY_A, 50 * MS);
    lab_run(&lab, 8 * MS);
    lab_ping(&lab, 1, 0, 5, 10);
    cluster_crash(lab.cluster, 0);
    ck_assert(!cluster_is_up(lab.cluster, 0));
    lab_run(&lab, 30 * MS);
    cluster_restart(lab.cluster, 0);
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(lab_counter(&lab, 0), 0);
    ck_assert_int_eq(lab_when(&lab, SAW_RECOVER, 0, 1), 30 * MS); /* one record survived */
    size_t bytes = 0;
    uint64_t record = 0;
    memcpy(&record, node_log_read(lab.nodes[0], 0, &bytes), sizeof record);
    ck_assert_uint_eq(record, 11);
    ck_assert_ptr_null(node_record_get(lab.nodes[0], 0, &bytes));
    ck_assert_uint_eq(lab_count(&lab, SAW_TIMER, 0), 0);
    /* Messages to the crashed node are lost, and so are those that waited for its disk. */
    ck_assert_uint_eq(lab_count(&lab, SAW_PING, UINT32_MAX), 0);
    lab_tell(&lab, 0, TASK_APPEND_SEND, 14, 1); /* the disk works again */
    lab_run(&lab, 2 * SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 14), SIM_SECOND + 6 * MS);
}
END_TEST

START_TEST(a_node_is_down_while_any_crash_holds_it) {
    lab_prepare(&lab, 2, 0);
    struct selector first = {.kind = SELECT_NODE, .index = 0, .system = UINT32_MAX};
    lab_add_fault(&lab, "a", FAULT_CRASH, 10 * MS, 10 * MS)->targets = (struct selector_group){&first, 1};
    lab_add_fault(&lab, "b", FAULT_CRASH, 15 * MS, 15 * MS)->targets = (struct selector_group){&first, 1};
    lab_start(&lab, 1);
    lab_run(&lab, 19 * MS);
    ck_assert(!cluster_is_up(lab.cluster, 0));
    lab_run(&lab, 25 * MS);
    ck_assert(!cluster_is_up(lab.cluster, 0));
    lab_run(&lab, 31 * MS);
    ck_assert(cluster_is_up(lab.cluster, 0));
    ck_assert_int_eq(lab_when(&lab, SAW_RECOVER, 0, 0), 30 * MS);
}
END_TEST

START_TEST(a_restart_ends_the_crashes_that_hold_a_node) {
    lab_prepare(&lab, 2, 0);
    struct selector first = {.kind = SELECT_NODE, .index = 0, .system = UINT32_MAX};
    struct selector_group group = {&first, 1};
    lab_add_fault(&lab, "endless", FAULT_CRASH, 10 * MS, SIM_NEVER)->targets = group;
    lab_add_fault(&lab, "up", FAULT_RESTART, 20 * MS, SIM_NEVER)->targets = group;
    lab_add_fault(&lab, "short", FAULT_CRASH, 30 * MS, 5 * MS)->targets = group;
    lab_start(&lab, 1);
    lab_run(&lab, 25 * MS);
    ck_assert(cluster_is_up(lab.cluster, 0));
    lab_run(&lab, 33 * MS);
    ck_assert(!cluster_is_up(lab.cluster, 0));
    lab_run(&lab, 36 * MS);
    ck_assert(cluster_is_up(lab.cluster, 0));
    for (uint32_t i = 0; i < 3; i++) {
        ck_assert_uint_eq(cluster_occurrence(lab.cluster, i)->nodes, 1);
    }
}
END_TEST

/* ---- Pauses ---- */

START_TEST(a_pause_holds_messages_and_timers) {
    lab_prepare(&lab, 2, 0);
    lab_add_fault(&lab, "gc", FAULT_PAUSE, 10 * MS, 30 * MS)->targets = one_node(1);
    lab_start(&lab, 1);
    node_arm(lab.nodes[1], TOY_A, 20 * MS);
    node_arm(lab.nodes[1], TOY_B, 50 * MS);
    lab_run(&lab, 12 * MS);
    ck_assert(cluster_is_paused(lab.cluster, 1));
    lab_ping(&lab, 0, 1, 1, 10);
    lab_run(&lab, 15 * MS);
    lab_ping(&lab, 0, 1, 2, 10);
    lab_run(&lab, 39 * MS);
    ck_assert_uint_eq(lab_count(&lab, SAW_PING, 1) + lab_count(&lab, SAW_TIMER, 1), 0);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 1), 40 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 2), 40 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 1, TOY_A), 40 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 1, TOY_B), 50 * MS);
    ck_assert_uint_eq(cluster_occurrence(lab.cluster, 0)->nodes, 1);
}
END_TEST

/* A message from early in the pause cannot delay a timer that expired later in the pause. */
START_TEST(timers_that_ran_out_in_a_pause_come_before_its_messages) {
    lab_prepare(&lab, 2, 0);
    lab_add_fault(&lab, "gc", FAULT_PAUSE, 10 * MS, 30 * MS)->targets = one_node(1);
    lab_start(&lab, 1);
    node_arm(lab.nodes[1], TOY_B, 25 * MS);
    node_arm(lab.nodes[1], TOY_A, 30 * MS);
    for (uint64_t i = 1; i <= 20; i++) {
        lab_run(&lab, (12 + (sim_time)i) * MS);
        lab_ping(&lab, 0, 1, i, 10);
    }
    lab_forget(&lab);
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(lab.seen_count, 22);
    ck_assert(lab.seen[0].what == SAW_TIMER && lab.seen[0].value == TOY_B);
    ck_assert(lab.seen[1].what == SAW_TIMER && lab.seen[1].value == TOY_A);
    for (uint64_t i = 1; i <= 20; i++) {
        ck_assert(lab.seen[1 + i].what == SAW_PING && lab.seen[1 + i].value == i);
        ck_assert_int_eq(lab.seen[1 + i].at, 40 * MS);
    }
}
END_TEST

/* Inputs that waited during a pause are handled before those that arrive at the very end of it. */
START_TEST(nothing_overtakes_what_waited_through_a_pause) {
    lab_prepare(&lab, 2, 0);
    lab_add_fault(&lab, "gc", FAULT_PAUSE, 10 * MS, 30 * MS)->targets = one_node(1);
    lab_start(&lab, 1);
    lab_run(&lab, 20 * MS);
    lab_ping(&lab, 0, 1, 1, 10);
    lab_run(&lab, 39 * MS);
    lab_ping(&lab, 0, 1, 2, 10); /* arrives at 40 ms, when the pause ends */
    lab_ping(&lab, 0, 1, 3, 10);
    lab_run(&lab, SIM_SECOND);
    uint64_t expected = 1;
    for (uint32_t i = 0; i < lab.seen_count; i++) {
        if (lab.seen[i].what == SAW_PING) {
            ck_assert_uint_eq(lab.seen[i].value, expected++);
            ck_assert_int_eq(lab.seen[i].at, 40 * MS);
        }
    }
    ck_assert_uint_eq(expected, 4);
}
END_TEST

START_TEST(a_pause_stretches_a_service_and_holds_what_waits_for_the_disk) {
    lab_prepare(&lab, 2, 0);
    lab.systems[0].service = dist_constant(4 * MS);
    lab.systems[0].disk_sync = dist_constant(2 * MS);
    lab_add_fault(&lab, "gc", FAULT_PAUSE, 5 * MS, 20 * MS)->targets = one_node(1);
    lab_start(&lab, 1);
    lab_tell(&lab, 1, TASK_APPEND_SEND, 9, 0); /* served at 4 ms, and durable at 6 ms, during the pause */
    lab_run(&lab, MS + MS / 2);
    /* Arrives at 2.5 ms; its service starts at 4 ms and has run for 1 ms when the pause begins. */
    lab_ping(&lab, 0, 1, 1, 10);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 1), 28 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 0, 9), 25 * MS + MS + 4 * MS);
}
END_TEST

/* ---- Clocks ---- */

START_TEST(drift_moves_clocks_and_timers_exactly) {
    static const double drifts[3] = {0, 100000, -100000}; /* ppm: 10% fast, 10% slow */
    lab_prepare(&lab, 3, 0);
    lab.systems[0].clock_drifts = drifts;
    lab_start(&lab, 1);
    for (node_id id = 0; id < 3; id++) {
        node_arm(lab.nodes[id], TOY_A, 99 * MS);
    }
    lab_run(&lab, 50 * MS);
    ck_assert_int_eq(node_monotonic(lab.nodes[0]), 50 * MS);
    ck_assert_int_eq(node_monotonic(lab.nodes[1]), 55 * MS);
    ck_assert_int_eq(node_monotonic(lab.nodes[2]), 45 * MS);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 0, TOY_A), 99 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 1, TOY_A), 90 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 2, TOY_A), 110 * MS);
    lab_run(&lab, 200 * SIM_SECOND); /* the product of time and rate has more than 63 bits */
    ck_assert_int_eq(node_monotonic(lab.nodes[1]), 220 * SIM_SECOND);
    ck_assert_int_eq(node_monotonic(lab.nodes[2]), 180 * SIM_SECOND);
}
END_TEST

/* A timer never fires early by the node's own clock, and at most one or two nanoseconds late, whatever the rates. */
START_TEST(a_timer_is_never_early_on_its_own_clock) {
    static double drifts[LAB_NODES];
    lab_prepare(&lab, LAB_NODES, 0);
    for (uint32_t i = 0; i < LAB_NODES; i++) {
        drifts[i] = (i % 2 == 0 ? 1 : -1) * (double)(i * i * i) * 7.3;
    }
    lab.systems[0].clock_drifts = drifts;
    lab_start(&lab, 1);
    lab_run(&lab, 123456789);
    for (node_id id = 0; id < LAB_NODES; id++) {
        sim_time delay = 1000003 * (sim_time)(id + 1);
        sim_time due = node_monotonic(lab.nodes[id]) + delay;
        lab_forget(&lab);
        node_arm(lab.nodes[id], TOY_A, delay);
        while (lab_count(&lab, SAW_TIMER, id) == 0) {
            ck_assert_uint_eq(world_run(lab.world, SIM_NEVER, 1), 1);
        }
        ck_assert_int_ge(node_monotonic(lab.nodes[id]), due);
        ck_assert_int_le(node_monotonic(lab.nodes[id]), due + 2);
    }
}
END_TEST

START_TEST(a_drift_fault_moves_armed_timers_and_ends) {
    lab_prepare(&lab, 1, 0);
    struct fault_config *fault = lab_add_fault(&lab, "drift", FAULT_CLOCK_DRIFT, 10 * MS, 20 * MS);
    fault->targets = one_node(0);
    fault->ppm = 500000; /* 50% faster */
    lab_start(&lab, 1);
    node_arm(lab.nodes[0], TOY_A, 25 * MS); /* 10 ms at rate 1, then 15 ms at rate 1.5: fires at 20 ms */
    node_arm(lab.nodes[0], TOY_B, 50 * MS); /* its clock counts 10 ms, 30 more by 30 ms, then 10 more: fires at 40 ms */
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 0, TOY_A), 20 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 0, TOY_B), 40 * MS);
    ck_assert_int_eq(node_monotonic(lab.nodes[0]), SIM_SECOND + 10 * MS);
    ck_assert_uint_eq(cluster_occurrence(lab.cluster, 0)->nodes, 1);
}
END_TEST

START_TEST(a_model_without_timers_survives_a_drift_and_a_crash) {
    lab_prepare(&lab, 1, 0);
    lab.systems[0].model = &toy_without_timers;
    struct fault_config *fault = lab_add_fault(&lab, "drift", FAULT_CLOCK_DRIFT, 10 * MS, 20 * MS);
    fault->targets = one_node(0);
    fault->ppm = 100;
    lab_add_fault(&lab, "crash", FAULT_CRASH, 40 * MS, 20 * MS)->targets = fault->targets;
    lab_start(&lab, 1);
    lab_run(&lab, SIM_SECOND);
    ck_assert(cluster_is_up(lab.cluster, 0));
}
END_TEST

/* This is a bug in the model, so the process ends. */
START_TEST(a_model_without_timers_cannot_arm_one) {
    lab_prepare(&lab, 1, 0);
    lab.systems[0].model = &toy_without_timers;
    lab_start(&lab, 1);
    node_arm(lab.nodes[0], TOY_A, MS);
}
END_TEST

START_TEST(a_fired_timer_goes_off_before_its_time_and_once) {
    lab_prepare(&lab, 2, 0);
    struct fault_config *now = lab_add_fault(&lab, "now", FAULT_FIRE_TIMER, 10 * MS, SIM_NEVER);
    struct fault_config *later = lab_add_fault(&lab, "later", FAULT_FIRE_TIMER, 20 * MS, SIM_NEVER);
    now->targets = later->targets = one_node(1);
    now->timer = "a";
    later->after = dist_constant(3 * MS);
    lab_start(&lab, 1);
    node_arm(lab.nodes[0], TOY_A, 30 * MS);
    node_arm(lab.nodes[1], TOY_A, 30 * MS);
    node_arm(lab.nodes[1], TOY_B, 40 * MS);
    lab_run(&lab, 100 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 0, TOY_A), 30 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 1, TOY_A), 10 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 1, TOY_B), 23 * MS);
    ck_assert_uint_eq(lab_count(&lab, SAW_TIMER, 1), 2);
    ck_assert_uint_eq(fault_touched_total(now, cluster_occurrence(lab.cluster, 0)), 1);
}
END_TEST

START_TEST(a_timer_that_is_not_armed_is_not_fired) {
    lab_prepare(&lab, 2, 0);
    struct fault_config *fault = lab_add_fault(&lab, "now", FAULT_FIRE_TIMER, 10 * MS, SIM_NEVER);
    fault->targets = one_node(1);
    lab_start(&lab, 1);
    lab_run(&lab, 50 * MS);
    ck_assert_uint_eq(lab_count(&lab, SAW_TIMER, UINT32_MAX), 0);
    ck_assert_uint_eq(fault_touched_total(fault, cluster_occurrence(lab.cluster, 0)), 0);
}
END_TEST

START_TEST(a_clock_jump_moves_the_wall_clock_only) {
    static const sim_time offsets[2] = {3 * MS, -3 * MS};
    lab_prepare(&lab, 2, 0);
    lab.systems[0].clock_offsets = offsets;
    struct fault_config *fault = lab_add_fault(&lab, "jump", FAULT_CLOCK_JUMP, 10 * MS, SIM_NEVER);
    fault->targets = one_node(1);
    fault->by = -100 * MS;
    lab_start(&lab, 1);
    node_arm(lab.nodes[1], TOY_A, 30 * MS);
    lab_run(&lab, 5 * MS);
    ck_assert_int_eq(node_wall(lab.nodes[0]), 8 * MS);
    ck_assert_int_eq(node_wall(lab.nodes[1]), 2 * MS);
    lab_run(&lab, 50 * MS);
    ck_assert_int_eq(node_wall(lab.nodes[0]), 53 * MS);
    ck_assert_int_eq(node_wall(lab.nodes[1]), 50 * MS - 103 * MS);
    ck_assert_int_eq(node_monotonic(lab.nodes[1]), 50 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 1, TOY_A), 30 * MS);
    const struct fault_occurrence *jump = cluster_occurrence(lab.cluster, 0);
    ck_assert_uint_eq(jump->nodes, 1);
    ck_assert_int_eq(jump->end, 10 * MS);
    ck_assert_uint_eq(fault_touched_total(fault, jump), 1);
}
END_TEST

/* ---- Cores ---- */

START_TEST(a_core_serves_one_at_a_time_in_order) {
    lab_prepare(&lab, 2, 1);
    lab.systems[0].service = dist_constant(3 * MS);
    lab_start(&lab, 1);
    for (uint64_t i = 0; i < 4; i++) {
        lab_ping(&lab, 0, 1, i, 10);
    }
    lab_run(&lab, SIM_SECOND);
    for (uint64_t i = 0; i < 4; i++) {
        ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, i), MS + 3 * MS * (sim_time)(i + 1));
    }
}
END_TEST

START_TEST(several_cores_serve_side_by_side) {
    lab_prepare(&lab, 2, 0);
    lab.systems[0].service = dist_constant(3 * MS);
    lab.systems[0].cores = 3;
    lab_start(&lab, 1);
    for (uint64_t i = 0; i < 7; i++) {
        lab_ping(&lab, 0, 1, i, 10);
    }
    lab_run(&lab, SIM_SECOND);
    for (uint64_t i = 0; i < 7; i++) {
        ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, i), MS + 3 * MS * (sim_time)(i / 3 + 1));
    }
}
END_TEST

START_TEST(each_kind_of_input_has_its_service) {
    static const struct dist services[3] = {{.kind = DIST_CONSTANT, .a = 2e6}, {0}, {0}};
    static const bool given[3] = {true, false, false};
    lab_prepare(&lab, 2, 1);
    lab.systems[0].type_services = services;
    lab.systems[0].type_has_service = given;
    lab.systems[0].request_service = dist_constant(5 * MS);
    lab.systems[0].has_request_service = true;
    lab.systems[0].timer_service = dist_constant(7 * MS);
    lab.systems[0].has_timer_service = true;
    lab_start(&lab, 1);
    lab_ping(&lab, 0, 1, 1, 10);
    lab_run(&lab, 10 * MS);
    lab_ask(&lab, 0, 1, 2);
    lab_run(&lab, 30 * MS);
    node_arm(lab.nodes[1], TOY_A, MS);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 1), 3 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_REQUEST, 1, 2), 16 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_TIMER, 1, TOY_A), 38 * MS);
}
END_TEST

START_TEST(a_cancelled_timer_that_waits_for_a_core_does_not_fire) {
    lab_prepare(&lab, 1, 0);
    lab.systems[0].service = dist_constant(10 * MS);
    lab_start(&lab, 1);
    node_arm(lab.nodes[0], TOY_A, 5 * MS);
    lab_run(&lab, 8 * MS);
    node_cancel(lab.nodes[0], TOY_A);
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(lab_count(&lab, SAW_TIMER, 0), 0);
}
END_TEST

/* A replica is busy until 3 ms. Meanwhile two requests arrive, and then two pings of 2 ms each. */
static void crowd_replica(sim_time request_takes) {
    lab_prepare(&lab, 2, 2);
    lab.systems[0].is_replicated = true;
    lab.systems[0].service = dist_constant(2 * MS);
    lab.systems[0].request_service = dist_constant(request_takes);
    lab.systems[0].has_request_service = true;
    lab_start(&lab, 1);
    lab_ping(&lab, 0, 1, 0, 10);
    lab_run(&lab, MS / 2);
    lab_ask(&lab, 0, 1, 1);
    lab_ask(&lab, 0, 1, 2);
    lab_run(&lab, MS);
    lab_ping(&lab, 0, 1, 1, 10);
    lab_ping(&lab, 0, 1, 2, 10);
    lab_run(&lab, SIM_SECOND);
}

START_TEST(peers_of_a_replica_wait_for_one_request_at_most) {
    crowd_replica(MS);
    ck_assert_int_eq(lab_when(&lab, SAW_REQUEST, 1, 1), 4 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 2), 8 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_REQUEST, 1, 2), 9 * MS);
}
END_TEST

START_TEST(peers_do_not_overtake_requests_that_take_no_time) {
    crowd_replica(0);
    ck_assert_int_eq(lab_when(&lab, SAW_REQUEST, 1, 2), 3 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 2), 7 * MS);
}
END_TEST

START_TEST(a_full_queue_drops) {
    lab_prepare(&lab, 2, 0);
    lab.systems[0].service = dist_constant(10 * MS);
    lab.systems[0].queue_limit = 2;
    lab_start(&lab, 1);
    for (uint64_t i = 0; i < 6; i++) {
        lab_ping(&lab, 0, 1, i, 10);
    }
    lab_run(&lab, 2 * MS);
    node_arm(lab.nodes[1], TOY_A, 0); /* a full queue never rejects the node's own timers */
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(lab_count(&lab, SAW_PING, 1), 3); /* one in service, two waiting */
    ck_assert_uint_eq(lab_count(&lab, SAW_TIMER, 1), 1);
    ck_assert_uint_eq(cluster_traffic(lab.cluster).queue_drops, 3);
    ck_assert_uint_eq(cluster_queue(lab.cluster, 1).dropped, 3);
    cluster_reset_traffic(lab.cluster); /* the warm-up ends, and all counters restart */
    lab_run(&lab, 2 * SIM_SECOND);
    static const struct queue_measures nothing;
    struct queue_measures queue = cluster_queue(lab.cluster, 1);
    ck_assert_mem_eq(&queue, &nothing, sizeof nothing);
    ck_assert_uint_eq(cluster_traffic(lab.cluster).queue_drops, 0);
}
END_TEST

START_TEST(a_full_queue_rejects_requests) {
    lab_prepare(&lab, 1, 4);
    lab.systems[0].service = dist_constant(10 * MS);
    lab.systems[0].queue_limit = 1;
    lab.systems[0].when_full = FULL_REJECT;
    lab_start(&lab, 1);
    for (uint32_t i = 0; i < 4; i++) {
        lab_ask(&lab, i, 0, i);
    }
    lab_run(&lab, SIM_SECOND);
    ck_assert_uint_eq(lab_count(&lab, SAW_REQUEST, 0), 2);
    for (node_id client = 1; client <= 2; client++) {
        ck_assert_int_eq(lab_when(&lab, SAW_REPLY, client, REPLY_OK), MS + 10 * MS * (sim_time)client + MS);
        ck_assert_int_eq(lab_when(&lab, SAW_REPLY, client + 2, REPLY_FAIL), 2 * MS);
    }
}
END_TEST

START_TEST(a_slow_node_takes_longer_and_counts_what_it_stretched) {
    lab_prepare(&lab, 2, 0);
    lab.systems[0].service = dist_constant(2 * MS);
    struct fault_config *fault = lab_add_fault(&lab, "slow", FAULT_SLOW_NODE, 10 * MS, 30 * MS);
    fault->targets = one_node(1);
    fault->times = 5;
    lab_start(&lab, 1);
    lab_run(&lab, 10 * MS);
    lab_ping(&lab, 0, 1, 1, 10);
    lab_run(&lab, 50 * MS);
    lab_ping(&lab, 0, 1, 2, 10);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 1), 21 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 2), 53 * MS);
    ck_assert_uint_eq(cluster_occurrence(lab.cluster, 0)->messages_changed, 1);
    ck_assert_uint_eq(fault_touched_total(fault, cluster_occurrence(lab.cluster, 0)), 1);
}
END_TEST

/* Little's law, L = lambda W, holds exactly for the metrics, except for requests in the system at either end. */
START_TEST(littles_law_holds_for_the_measures) {
    lab_prepare(&lab, 2, 0);
    lab.systems[0].service = (struct dist){.kind = DIST_EXPONENTIAL, .a = 1e6};
    lab.systems[0].cores = (uint32_t)_i;
    lab_start(&lab, 3);
    struct dist gap = {.kind = DIST_EXPONENTIAL, .a = 1.25e6 / _i};
    uint64_t key = draw_key(9, DRAW_TEST, (uint64_t)_i);
    sim_time at = 0;
    for (uint64_t i = 0; i < 20000; i++) {
        struct draw draw = draw_at(key, i);
        at += dist_draw(&gap, &draw);
        lab_run(&lab, at);
        lab_ping(&lab, 0, 1, i, 10);
    }
    lab_run(&lab, at + 100 * MS); /* all are served */
    struct queue_measures measures = cluster_queue(lab.cluster, 1);
    double seconds = (double)world_now(lab.world) / 1e9;
    double rate = (double)measures.arrivals / seconds;
    ck_assert_uint_eq(measures.arrivals, 20000);
    ck_assert_uint_eq(measures.served, 20000);
    ck_assert_double_eq_tol(measures.mean_number, rate * measures.mean_sojourn_s, 1e-9);
    ck_assert_double_eq_tol(measures.mean_length, rate * measures.mean_wait_s, 1e-9);
    ck_assert_double_eq_tol(measures.mean_number - measures.mean_length, measures.utilisation * _i, 1e-9);
    ck_assert_double_eq_tol(measures.utilisation, 0.8, 0.08); /* 1 ms every 1.25 ms */
}
END_TEST

/* ---- Memory ---- */

START_TEST(resized_memory_keeps_its_bytes_and_is_zero_beyond) {
    lab_prepare(&lab, 1, 0);
    lab_start(&lab, 1);
    uint8_t *memory = node_alloc(lab.nodes[0], 100);
    memset(memory, 0xaa, 100);
    memory = node_resize(lab.nodes[0], memory, 50);
    memory = node_resize(lab.nodes[0], memory, 80);
    for (uint32_t i = 0; i < 80; i++) {
        ck_assert_uint_eq(memory[i], i < 50 ? 0xaa : 0);
    }
    memset(memory, 0xbb, 80);
    memory = node_resize(lab.nodes[0], memory, 5000);
    for (uint32_t i = 0; i < 5000; i++) {
        ck_assert_uint_eq(memory[i], i < 80 ? 0xbb : 0);
    }
    node_free(lab.nodes[0], memory);
    node_free(lab.nodes[0], NULL);
}
END_TEST

START_TEST(draws_of_a_node_depend_on_seed_name_and_stream) {
    int64_t draws[4][20];
    for (uint32_t run = 0; run < 2; run++) {
        lab_prepare(&lab, 2 + run, 0); /* an additional node does not change the draws of the others */
        lab_start(&lab, 4);
        for (uint32_t i = 0; i < 20; i++) {
            draws[run][i] = node_draw(lab.nodes[0], 1, 0, 1000000);
            draws[2][i] = node_draw(lab.nodes[1], 1, 0, 1000000);
            draws[3][i] = node_draw(lab.nodes[0], 2, 0, 1000000);
        }
        if (run == 0) {
            lab_free(&lab);
        }
    }
    ck_assert_mem_eq(draws[0], draws[1], sizeof draws[0]);
    ck_assert_mem_ne(draws[0], draws[2], sizeof draws[0]);
    ck_assert_mem_ne(draws[0], draws[3], sizeof draws[0]);
}
END_TEST

/* Times are in nanoseconds. The mean of 10,000 draws is off by four standard errors for one seed in 16,000. */
static const struct {
    struct dist dist;
    double mean, deviation;
} timings[] = {
    {{.kind = DIST_CONSTANT, .a = 7e6}, 7e6, 0},
    {{.kind = DIST_UNIFORM, .a = 10e6, .b = 30e6}, 20e6, 5.7735e6}, /* width / sqrt(12) */
    {{.kind = DIST_EXPONENTIAL, .a = 20e6}, 20e6, 20e6},
    {{.kind = DIST_GAMMA, .a = 4, .b = 20e6}, 20e6, 10e6}, /* mean / sqrt(shape) */
};

START_TEST(drawn_times_have_the_mean_of_their_distribution) {
    const double draws = 10000, errors = 4;
    double sum = 0;
    lab_prepare(&lab, 1, 0);
    lab_start(&lab, 4);
    for (int i = 0; i < (int)draws; i++) {
        sum += (double)node_draw_time(lab.nodes[0], 1, &timings[_i].dist);
    }
    ck_assert_double_le(fabs(sum / draws - timings[_i].mean), errors * timings[_i].deviation / sqrt(draws));
}
END_TEST

/* Each range uses one number of the stream, so changing one distribution does not change the draws of the others. */
START_TEST(range_of_times_is_drawn_like_a_number) {
    const struct dist range = {.kind = DIST_UNIFORM, .a = 5e6, .b = 50e6};
    int64_t numbers[6], drawn[6];
    lab_prepare(&lab, 2, 0);
    lab_start(&lab, 4);
    for (int i = 0; i < 6; i++) {
        numbers[i] = node_draw(lab.nodes[0], 1, 5000000, 50000000);
    }
    lab_free(&lab);
    lab_prepare(&lab, 2, 0);
    lab_start(&lab, 4);
    for (int i = 0; i < 6; i++) {
        drawn[i] = node_draw_time(lab.nodes[0], 1, i % 2 == 0 ? &range : &timings[i / 2].dist);
    }
    for (int i = 0; i < 6; i += 2) {
        ck_assert_int_eq(drawn[i], numbers[i]);
    }
}
END_TEST

START_TEST(a_system_has_one_id_for_all_its_nodes_and_another_with_every_seed) {
    uint64_t ids[3];
    for (uint64_t seed = 4; seed < 6; seed++) {
        lab_prepare(&lab, 2, 0);
        lab_add_system(&lab, "other", 1);
        lab_start(&lab, seed);
        ids[seed - 4] = node_system_id(lab.nodes[0]);
        ids[2] = node_system_id(lab.nodes[2]);
        ck_assert_uint_eq(node_system_id(lab.nodes[1]), ids[seed - 4]);
        cluster_crash(lab.cluster, 0);
        cluster_restart(lab.cluster, 0);
        ck_assert_uint_eq(node_system_id(lab.nodes[0]), ids[seed - 4]);
        if (seed == 4) {
            lab_free(&lab);
        }
    }
    ck_assert(ids[0] != ids[1] && ids[1] != ids[2]);
}
END_TEST

/* Crash reports rely on this: between two events, no model's handler is running. */
START_TEST(no_handler_runs_once_it_has_returned) {
    struct running_handler running;
    lab_prepare(&lab, 2, 1);
    lab_start(&lab, 1);
    ck_assert(!cluster_running(lab.cluster, &running));
    lab_ping(&lab, 0, 1, 7, 100);
    lab_run(&lab, 5 * MS);
    ck_assert(!cluster_running(lab.cluster, &running));
    node_arm(lab.nodes[0], TOY_A, MS);
    lab_run(&lab, 10 * MS);
    ck_assert(!cluster_running(lab.cluster, &running));
    lab_ask(&lab, 0, 1, 9);
    lab_run(&lab, 20 * MS);
    ck_assert(!cluster_running(lab.cluster, &running));
}
END_TEST

START_TEST(members_are_named_once_with_their_system) {
    static const struct {
        uint64_t bits;
        size_t size;
        const char *text;
    } members[] = {{0, 40, "nobody"},      {1, 40, "toy/1"},   {2, 40, "toy/2"},     {5, 40, "toy/1, 3"},
                   {7, 40, "toy/1, 2, 3"}, {7, 9, "toy/1, 2"}, {8 | 2, 40, "toy/2"}, {UINT64_MAX, 6, "toy/1"}};
    lab_prepare(&lab, 3, 0);
    lab_add_system(&lab, "other", 2);
    lab_start(&lab, 1);
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        char text[40];
        ck_assert_str_eq(cluster_print_members(lab.cluster, 2, members[i].bits, text, members[i].size),
                         members[i].text);
    }
    char text[40];
    ck_assert_str_eq(cluster_print_members(lab.cluster, 4, 3, text, sizeof text), "other/1, 2");
}
END_TEST

/* The service of 10 ms begins at 1 ms, and 4 ms of it are done when the pause begins. During the pause, the node
 * becomes three times slower. If it stays slow, the remaining 6 ms take 18 ms. */
START_TEST(a_service_that_is_paused_continues_at_the_new_pace) {
    static const struct {
        sim_time slow_at, slow_for, done;
    } cases[] = {
        {10 * MS, 500 * MS, 43 * MS}, /* slow from the pause on */
        {10 * MS, 5 * MS, 31 * MS},   /* only during the pause */
        {2 * MS, 8 * MS, 33 * MS},    /* slow until the pause: the last 3 ms before it do 1 ms of work */
        {10 * MS, 21 * MS, 35 * MS},  /* slow until 6 ms after the pause; these 6 ms do 2 ms of work */
    };
    lab_prepare(&lab, 2, 0);
    lab.systems[0].service = dist_constant(10 * MS);
    lab_add_fault(&lab, "pause", FAULT_PAUSE, 5 * MS, 20 * MS)->targets = one_node(1);
    struct fault_config *slow = lab_add_fault(&lab, "slow", FAULT_SLOW_NODE, cases[_i].slow_at, cases[_i].slow_for);
    slow->targets = one_node(1);
    slow->times = 3;
    lab_start(&lab, 1);
    lab_ping(&lab, 0, 1, 1, 10);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 1), cases[_i].done);
}
END_TEST

START_TEST(a_node_that_restarts_has_no_role_and_no_term) {
    uint64_t term;
    lab_prepare(&lab, 2, 0);
    lab_add_fault(&lab, "crash", FAULT_CRASH, 10 * MS, 10 * MS)->targets = one_node(1);
    lab_start(&lab, 1);
    node_probe(lab.nodes[0], PROBE_ROLE, ROLE_LEADER, 6, 0);
    node_probe(lab.nodes[1], PROBE_ROLE, ROLE_LEADER, 7, 0);
    ck_assert_int_eq(cluster_role(lab.cluster, 1, &term), ROLE_LEADER);
    ck_assert_uint_eq(term, 7);
    ck_assert_uint_eq(cluster_leader(lab.cluster, 0), 1);
    lab_run(&lab, 30 * MS);
    ck_assert(cluster_is_up(lab.cluster, 1));
    ck_assert_int_eq(cluster_role(lab.cluster, 1, &term), ROLE_NONE);
    ck_assert_uint_eq(term, 0);
    ck_assert_uint_eq(cluster_leader(lab.cluster, 0), 0);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("node");
    TCase *tcase = tcase_create("node");
    tcase_set_timeout(tcase, 60);
    tcase_add_checked_fixture(tcase, NULL, tear_down);
    tcase_add_test(tcase, a_message_arrives_after_the_latency);
    tcase_add_test(tcase, traffic_balances_and_leaves_out_messages_to_oneself);
    tcase_add_test(tcase, a_timer_fires_once_at_its_last_deadline);
    tcase_add_test(tcase, a_crash_loses_memory_timers_and_unsynced_writes);
    tcase_add_test(tcase, a_node_is_down_while_any_crash_holds_it);
    tcase_add_test(tcase, a_restart_ends_the_crashes_that_hold_a_node);
    tcase_add_test(tcase, a_pause_holds_messages_and_timers);
    tcase_add_test(tcase, timers_that_ran_out_in_a_pause_come_before_its_messages);
    tcase_add_test(tcase, nothing_overtakes_what_waited_through_a_pause);
    tcase_add_test(tcase, a_pause_stretches_a_service_and_holds_what_waits_for_the_disk);
    tcase_add_test(tcase, drift_moves_clocks_and_timers_exactly);
    tcase_add_test(tcase, a_timer_is_never_early_on_its_own_clock);
    tcase_add_test(tcase, a_drift_fault_moves_armed_timers_and_ends);
    tcase_add_test(tcase, a_model_without_timers_survives_a_drift_and_a_crash);
    tcase_add_test_raise_signal(tcase, a_model_without_timers_cannot_arm_one, SIGABRT);
    tcase_add_test(tcase, a_fired_timer_goes_off_before_its_time_and_once);
    tcase_add_test(tcase, a_timer_that_is_not_armed_is_not_fired);
    tcase_add_test(tcase, a_clock_jump_moves_the_wall_clock_only);
    tcase_add_test(tcase, a_core_serves_one_at_a_time_in_order);
    tcase_add_test(tcase, several_cores_serve_side_by_side);
    tcase_add_test(tcase, each_kind_of_input_has_its_service);
    tcase_add_test(tcase, a_cancelled_timer_that_waits_for_a_core_does_not_fire);
    tcase_add_test(tcase, peers_of_a_replica_wait_for_one_request_at_most);
    tcase_add_test(tcase, peers_do_not_overtake_requests_that_take_no_time);
    tcase_add_test(tcase, a_full_queue_drops);
    tcase_add_test(tcase, a_full_queue_rejects_requests);
    tcase_add_test(tcase, a_slow_node_takes_longer_and_counts_what_it_stretched);
    tcase_add_loop_test(tcase, littles_law_holds_for_the_measures, 1, 4);
    tcase_add_test(tcase, resized_memory_keeps_its_bytes_and_is_zero_beyond);
    tcase_add_test(tcase, draws_of_a_node_depend_on_seed_name_and_stream);
    tcase_add_loop_test(tcase, drawn_times_have_the_mean_of_their_distribution, 0, sizeof timings / sizeof timings[0]);
    tcase_add_test(tcase, range_of_times_is_drawn_like_a_number);
    tcase_add_test(tcase, a_system_has_one_id_for_all_its_nodes_and_another_with_every_seed);
    tcase_add_test(tcase, no_handler_runs_once_it_has_returned);
    tcase_add_test(tcase, members_are_named_once_with_their_system);
    tcase_add_loop_test(tcase, a_service_that_is_paused_continues_at_the_new_pace, 0, 4);
    tcase_add_test(tcase, a_node_that_restarts_has_no_role_and_no_term);
    suite_add_tcase(suite, tcase);
    return suite;
}

#include "tests/support/check_main.h"
