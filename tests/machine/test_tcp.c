/* TCP connections: lost messages arrive late, but in order. A message takes 1 ms in each direction, so the timeout is
 * the minimum, 200 ms. */
#include "tests/machine/lab.h"

#include "tests/support/check_main.h"

#include <math.h>

#define MS SIM_MILLISECOND

static struct lab lab;

static void prepare(double loss) {
    lab_prepare(&lab, 2, 0);
    lab.network.base.transport = TRANSPORT_TCP;
    lab.network.base.loss = loss;
}

static struct fault_config *cut(const char *name, sim_time at, sim_time length) {
    struct fault_config *fault = lab_add_fault(&lab, name, FAULT_PARTITION, at, length);
    static const struct selector members[] = {{SELECT_NODE, 0, 0}, {SELECT_NODE, 1, 0}};
    static const struct selector_group groups[] = {{&members[0], 1}, {&members[1], 1}};
    fault->form = PARTITION_GROUPS;
    fault->groups = groups;
    fault->group_count = 2;
    return fault;
}

START_TEST(what_is_not_lost_takes_as_long_as_a_datagram) {
    prepare(0);
    lab_start(&lab, 1);
    lab_ping(&lab, 0, 1, 7, 100);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 7), MS);
    lab_free(&lab);
}
END_TEST

/* A lost message is sent again after 200 ms. If it is lost again, the next copy follows 400 ms later. */
START_TEST(the_time_out_doubles) {
    prepare(0);
    cut("cut", 0, 300 * MS);
    lab_start(&lab, 1);
    lab_run(&lab, 10 * MS);
    lab_ping(&lab, 0, 1, 7, 100);
    lab_run(&lab, 2 * SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 7), 10 * MS + 200 * MS + 400 * MS + MS);
    lab_free(&lab);
}
END_TEST

/* The message is lost at 10 ms. Its copies, sent 10 ms and then 20 ms later, are lost too. The third copy follows 40 ms
 * later. */
START_TEST(the_least_timeout_can_be_set) {
    prepare(0);
    lab.network.tcp_rto_min = 10 * MS;
    cut("cut", 0, 50 * MS);
    lab_start(&lab, 1);
    lab_run(&lab, 10 * MS);
    lab_ping(&lab, 0, 1, 7, 100);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 7), 10 * MS + (10 + 20 + 40) * MS + MS);
    lab_free(&lab);
}
END_TEST

/* If the first message of a connection is lost, the timeout is 1 s. For the next lost message it is 200 ms. */
START_TEST(a_new_connection_has_a_timeout_of_its_own) {
    prepare(0);
    lab.network.tcp_rto_initial = SIM_SECOND;
    cut("cut", 0, 50 * MS);
    cut("cut again", 3000 * MS, 50 * MS);
    lab_start(&lab, 1);
    lab_run(&lab, 10 * MS);
    lab_ping(&lab, 0, 1, 7, 100);
    lab_run(&lab, 2000 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 7), 10 * MS + SIM_SECOND + MS);
    lab_ping(&lab, 0, 1, 8, 100); /* acknowledged at once, so now the round trip is known */
    lab_run(&lab, 3010 * MS);
    lab_ping(&lab, 0, 1, 9, 100);
    lab_run(&lab, 5000 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 9), 3010 * MS + 200 * MS + MS);
    lab_free(&lab);
}
END_TEST

/* Messages sent together with a lost one do not reveal its loss. Only the timeout does, and it restarts when they
 * arrive. */
START_TEST(a_message_of_the_same_instant_does_not_tell_of_a_lost_one) {
    prepare(0);
    struct fault_config *drop = lab_add_fault(&lab, "drop", FAULT_DROP_MESSAGES, 0, 20 * MS);
    drop->message = "toy.pong";
    drop->probability = 1;
    lab_start(&lab, 1);
    lab_run(&lab, 10 * MS);
    struct outgoing lost = {.type = TOY_PONG, .encoded_bytes = 100, .body = &(uint64_t[2]){8, 0}, .body_bytes = 16};
    lab_ping(&lab, 0, 1, 7, 100);
    node_send(lab.nodes[0], 1, lost);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 7), 11 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 8), 11 * MS + 200 * MS + MS);
    lab_free(&lab);
}
END_TEST

/* The first message is sent again at 205 ms, together with a new one that is lost. The acknowledgement of the first
 * reveals that loss. */
START_TEST(what_was_sent_again_tells_of_a_loss_of_the_same_instant) {
    prepare(0);
    const char *types[] = {"toy.pong", "toy.ping"};
    for (int i = 0; i < 2; i++) {
        struct fault_config *drop = lab_add_fault(&lab, types[i], FAULT_DROP_MESSAGES, i * 200 * MS, 6 * MS);
        drop->message = types[i];
        drop->probability = 1;
    }
    lab_start(&lab, 1);
    lab_run(&lab, 5 * MS);
    struct outgoing first = {.type = TOY_PONG, .encoded_bytes = 100, .body = &(uint64_t[2]){8, 0}, .body_bytes = 16};
    node_send(lab.nodes[0], 1, first);
    lab_run(&lab, 205 * MS);
    lab_ping(&lab, 0, 1, 7, 100);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 8), 206 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 7), 208 * MS);
    lab_free(&lab);
}
END_TEST

/* A message is lost at 10 ms. The third message after it arrives at 14 ms, and the sender knows that at 15 ms. */
START_TEST(three_later_messages_tell_of_a_lost_one_and_wait_for_it) {
    prepare(0);
    cut("cut", 10 * MS, MS / 2);
    lab_start(&lab, 1);
    for (uint64_t i = 0; i < 5; i++) {
        lab_run(&lab, (10 + (sim_time)i) * MS);
        lab_ping(&lab, 0, 1, i, 100);
    }
    lab_run(&lab, SIM_SECOND);
    for (uint64_t i = 0; i < 5; i++) {
        ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, i), 16 * MS);
    }
    lab_free(&lab);
}
END_TEST

/* A message leaves every 0.1 ms, and those of 10 ms and 11 ms are lost. Each needs three later messages and a round
 * trip more. So the second one does not wait for the repair of the first. */
START_TEST(each_hole_is_repaired_by_itself) {
    prepare(0);
    cut("cut", 11 * MS - MS / 50, MS / 25);
    lab_start(&lab, 1);
    for (uint64_t i = 0; i < 40; i++) {
        lab_run(&lab, 10 * MS + (sim_time)i * MS / 10);
        lab_ping(&lab, 0, 1, i, 100);
    }
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 0), 13 * MS + 3 * MS / 10);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 10), 14 * MS + 3 * MS / 10);
    lab_free(&lab);
}
END_TEST

/* Each attempt is lost with probability p, and the wait before attempt k + 1 is 200 ms times 2^k. So the mean delay is
 * 1 ms + 200 ms p / (1 - 2p). Its second moment is finite below p = 1/4: the sum over k of p^k (1 - p) (200 (2^k -
 * 1))^2. The bound of five standard errors fails by chance for about one seed in a million. */
START_TEST(the_mean_delay_follows_the_rate_of_loss) {
    static const double losses[] = {0.01, 0.05, 0.1};
    enum { COUNT = 20000 };
    double p = losses[_i], sum = 0, second = 0;
    prepare(p);
    lab_start(&lab, 3);
    for (uint64_t i = 0; i < COUNT; i++) {
        sim_time sent = (sim_time)i * 3600 * SIM_SECOND;
        lab_run(&lab, sent);
        lab_forget(&lab);
        lab_ping(&lab, 0, 1, i, 100);
        lab_run(&lab, sent + 3000 * SIM_SECOND);
        ck_assert_uint_eq(lab_count(&lab, SAW_PING, 1), 1);
        sum += (double)(lab_when(&lab, SAW_PING, 1, i) - sent) / 1e6;
    }
    for (int k = 0; k < 10; k++) {
        second += pow(p, k) * (1 - p) * pow(200 * (pow(2, k) - 1), 2);
    }
    double extra = 200 * p / (1 - 2 * p);
    ck_assert_double_eq_tol(sum / COUNT, 1 + extra, 5 * sqrt((second - extra * extra) / COUNT));
    lab_free(&lab);
}
END_TEST

START_TEST(nothing_is_lost_doubled_or_out_of_order) {
    enum { COUNT = 5000 };
    prepare(0.2);
    lab.network.base.duplicate = 0.2;
    lab.network.base.latency = (struct dist){.kind = DIST_UNIFORM, .a = 0.1 * MS, .b = 20.0 * MS};
    lab_start(&lab, 1);
    for (uint64_t i = 0; i < COUNT; i++) {
        lab_run(&lab, (sim_time)i * MS);
        lab_ping(&lab, 0, 1, i, 100);
    }
    lab_run(&lab, 1000 * SIM_SECOND);
    uint64_t next = 0;
    for (uint32_t i = 0; i < lab.seen_count; i++) {
        if (lab.seen[i].what == SAW_PING) {
            ck_assert_uint_eq(lab.seen[i].value, next++);
        }
    }
    ck_assert_uint_eq(next, COUNT);
    ck_assert_uint_eq(cluster_traffic(lab.cluster).messages_sent, COUNT);
    ck_assert_uint_eq(cluster_traffic(lab.cluster).messages_lost, 0);
    lab_free(&lab);
}
END_TEST

/* 15 timeouts take 200 ms (2^10 - 1), plus 120 s for each of the other five and the last wait: 925 s. */
START_TEST(a_connection_is_given_up_in_the_end) {
    prepare(0);
    cut("cut", 0, 2000 * SIM_SECOND);
    lab_start(&lab, 1);
    lab_run(&lab, 10 * MS);
    lab_ping(&lab, 0, 1, 7, 100);
    lab_run(&lab, 924 * SIM_SECOND);
    ck_assert_uint_eq(cluster_traffic(lab.cluster).messages_lost, 0);
    lab_run(&lab, 925 * SIM_SECOND);
    ck_assert_uint_eq(cluster_traffic(lab.cluster).messages_lost, 1);
    lab_run(&lab, 2001 * SIM_SECOND);
    lab_ping(&lab, 0, 1, 8, 100);
    lab_run(&lab, 2002 * SIM_SECOND);
    ck_assert_uint_eq(lab_count(&lab, SAW_PING, 1), 1);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 8), 2001 * SIM_SECOND + MS);
    lab_free(&lab);
}
END_TEST

START_TEST(what_is_to_be_sent_again_goes_with_the_power) {
    prepare(0);
    cut("cut", 0, 100 * MS);
    lab_start(&lab, 1);
    lab_run(&lab, 10 * MS);
    lab_ping(&lab, (node_id)_i, 1 - (node_id)_i, 7, 100);
    cluster_crash(lab.cluster, 0);
    lab_run(&lab, 150 * MS);
    cluster_restart(lab.cluster, 0);
    lab_ping(&lab, (node_id)_i, 1 - (node_id)_i, 8, 100);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1 - (node_id)_i, 7), -1);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1 - (node_id)_i, 8), 151 * MS);
    lab_free(&lab);
}
END_TEST

/* The restarted process does not know the connection. */
START_TEST(what_a_dead_process_was_sent_does_not_reach_the_next) {
    prepare(0);
    cut("cut", 0, 100 * MS);
    struct fault_config *kill = lab_add_fault(&lab, "kill", FAULT_KILL_PROCESS, 20 * MS, 50 * MS);
    static const struct selector second = {SELECT_NODE, 1, 0};
    kill->targets = (struct selector_group){&second, 1};
    lab_start(&lab, 1);
    lab_run(&lab, 10 * MS);
    lab_ping(&lab, 0, 1, 7, 100);
    lab_run(&lab, 150 * MS);
    lab_ping(&lab, 0, 1, 8, 100);
    lab_run(&lab, SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 7), -1);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 8), 151 * MS);
    lab_free(&lab);
}
END_TEST

/* The first message is lost at 10 ms. Its second copy, sent at 210 ms, takes 501 ms. The acknowledgement does not
 * say which copy it is for, so the next timeout is still the minimum (Karn's rule). */
START_TEST(a_repeated_segment_leaves_the_time_out_as_it_was) {
    prepare(0);
    cut("cut", 0, 100 * MS);
    cut("cut again", 1000 * MS, 100 * MS);
    static const struct selector ends[] = {{SELECT_NODE, 0, 0}, {SELECT_NODE, 1, 0}};
    struct fault_config *slow = lab_add_fault(&lab, "slow", FAULT_DEGRADE, 200 * MS, 50 * MS);
    slow->targets = (struct selector_group){&ends[0], 1};
    slow->to = (struct selector_group){&ends[1], 1};
    slow->delay = dist_constant(500 * MS);
    lab_start(&lab, 1);
    lab_run(&lab, 10 * MS);
    lab_ping(&lab, 0, 1, 7, 100);
    lab_run(&lab, 1010 * MS);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 7), 711 * MS);
    lab_ping(&lab, 0, 1, 8, 100);
    lab_run(&lab, 10 * SIM_SECOND);
    ck_assert_int_eq(lab_when(&lab, SAW_PING, 1, 8), 1211 * MS);
    lab_free(&lab);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("tcp");
    TCase *tcase = tcase_create("tcp");
    tcase_set_timeout(tcase, 60);
    tcase_add_test(tcase, what_is_not_lost_takes_as_long_as_a_datagram);
    tcase_add_test(tcase, the_time_out_doubles);
    tcase_add_test(tcase, the_least_timeout_can_be_set);
    tcase_add_test(tcase, a_new_connection_has_a_timeout_of_its_own);
    tcase_add_test(tcase, a_message_of_the_same_instant_does_not_tell_of_a_lost_one);
    tcase_add_test(tcase, what_was_sent_again_tells_of_a_loss_of_the_same_instant);
    tcase_add_test(tcase, three_later_messages_tell_of_a_lost_one_and_wait_for_it);
    tcase_add_test(tcase, each_hole_is_repaired_by_itself);
    tcase_add_loop_test(tcase, the_mean_delay_follows_the_rate_of_loss, 0, 3);
    tcase_add_test(tcase, nothing_is_lost_doubled_or_out_of_order);
    tcase_add_test(tcase, a_connection_is_given_up_in_the_end);
    tcase_add_loop_test(tcase, what_is_to_be_sent_again_goes_with_the_power, 0, 2);
    tcase_add_test(tcase, what_a_dead_process_was_sent_does_not_reach_the_next);
    tcase_add_test(tcase, a_repeated_segment_leaves_the_time_out_as_it_was);
    suite_add_tcase(suite, tcase);
    return suite;
}
