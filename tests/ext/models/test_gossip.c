/* Epidemic broadcast: step by step at exact virtual times, with messages of 1 ms and rounds of 1 s that begin
 * together; and whole runs compared with theory and papers. */
#include "models/ext/gossip/gossip.h"
#include "sim/base/draw.h"
#include "sim/statistics/statistics.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "tests/models/cluster.h"
#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

static struct gossip_params gossip;
static struct test_options options;
static struct test_cluster *group;

static void set_up_gossip(void) {
    gossip = (struct gossip_params){.mode = GOSSIP_PUSH,
                                    .spreading = GOSSIP_FOREVER,
                                    .feedback = GOSSIP_FEEDBACK,
                                    .loss = GOSSIP_COUNTER,
                                    .k = 1,
                                    .fanout = 1,
                                    .period = SIM_SECOND,
                                    .aligned = true};
    options = (struct test_options){.model = &gossip_model, .params = &gossip, .nodes = 2, .latency_ns = MS};
}

static void begin(void) {
    group = cluster_make(&options);
    cluster_begin(group);
}

static void tear_down(void) {
    cluster_end(group);
}

static int64_t read_at(node_id node) {
    const struct test_reply *reply =
        cluster_call(group, 0, node, (struct request){.kind = OP_READ, .key = 5}, cluster_now(group) + SIM_SECOND);
    ck_assert_ptr_nonnull(reply);
    return reply->reply.value;
}

static void write_at(node_id node, int64_t value) {
    struct request write = {.kind = OP_WRITE, .key = 5, .value = value};
    ck_assert_ptr_nonnull(cluster_call(group, 0, node, write, cluster_now(group) + SIM_SECOND));
}

/* ---- Epidemic broadcast ---- */

START_TEST(a_push_comes_one_latency_after_the_round_begins) {
    begin();
    write_at(0, 7);
    cluster_run_until(group, 1000 * MS);
    ck_assert(cluster_number(group, 1, "keys") == 0);
    cluster_run_until(group, 1001 * MS);
    ck_assert(cluster_number(group, 1, "keys") == 1);
    ck_assert_int_eq(read_at(1), 7);
}
END_TEST

START_TEST(a_pull_takes_a_question_and_an_answer) {
    gossip.mode = GOSSIP_PULL;
    begin();
    write_at(0, 7);
    cluster_run_until(group, 1001 * MS);
    ck_assert(cluster_number(group, 1, "keys") == 0);
    cluster_run_until(group, 1002 * MS);
    ck_assert(cluster_number(group, 1, "keys") == 1);
}
END_TEST

START_TEST(push_pull_does_both_in_one_round) {
    gossip.mode = GOSSIP_PUSH_PULL;
    begin();
    write_at(0, 7);
    cluster_run_until(group, 1001 * MS); /* node 0 pushes and gets an empty reply; node 1 then sends its own request */
    ck_assert_int_eq(cluster_number(group, 1, "keys"), 1);
}
END_TEST

START_TEST(the_later_timestamp_wins_everywhere) {
    begin();
    write_at(1, 8);
    cluster_run_until(group, 100 * MS);
    write_at(0, 7);
    cluster_run_until(group, 2500 * MS);
    ck_assert_int_eq(read_at(0), 7);
    ck_assert_int_eq(read_at(1), 7);
}
END_TEST

START_TEST(if_the_last_to_come_wins_replicas_swap_for_ever) {
    gossip.bug = GOSSIP_BUG_G01;
    begin();
    write_at(1, 8);
    cluster_run_until(group, 100 * MS);
    write_at(0, 7);
    cluster_run_until(group, 1500 * MS);
    ck_assert_int_eq(read_at(0), 8);
    ck_assert_int_eq(read_at(1), 7);
}
END_TEST

/* Round 1: the push delivers the rumor. Round 2: both nodes push to each other what they already know. */
START_TEST(a_rumor_ends_when_a_partner_knows_it) {
    gossip.spreading = GOSSIP_RUMOR;
    begin();
    write_at(0, 7);
    cluster_run_until(group, 1999 * MS);
    ck_assert_int_eq(cluster_number(group, 0, "rumors"), 1);
    ck_assert_int_eq(cluster_number(group, 1, "rumors"), 1);
    cluster_run_until(group, 2002 * MS);
    ck_assert_int_eq(cluster_number(group, 0, "rumors"), 0);
    ck_assert_int_eq(cluster_number(group, 1, "rumors"), 0);
}
END_TEST

START_TEST(a_blind_rumor_ends_after_k_partners_whatever_they_know) {
    gossip.spreading = GOSSIP_RUMOR;
    gossip.feedback = GOSSIP_BLIND;
    gossip.k = 3;
    begin();
    write_at(0, 7);
    cluster_run_until(group, 2999 * MS);
    ck_assert_int_eq(cluster_number(group, 0, "rumors"), 1);
    cluster_run_until(group, 3000 * MS);
    ck_assert_int_eq(cluster_number(group, 0, "rumors"), 0);
    ck_assert_int_eq(cluster_number(group, 1, "rumors"), 1); /* it heard of the rumor a round later */
}
END_TEST

START_TEST(what_is_durable_is_known_after_a_restart) {
    begin();
    write_at(0, 7);
    cluster_crash(group->cluster, 0);
    cluster_restart(group->cluster, 0);
    ck_assert_int_eq(read_at(0), 7);
    cluster_run_until(group, 1500 * MS);
    ck_assert_int_eq(read_at(1), 7); /* the node also spreads the value again, so it survives */
}
END_TEST

/* ---- Against theory ---- */

enum { RUNS = 60, NODES = 100 };

/* Rounds until all n nodes know an item that one of them knows, if each node that knows it tells one other node per
 * round. This is an independent simulation. */
static double rounds_of_push(uint64_t replication) {
    bool knows[NODES] = {true};
    uint32_t count = 1, rounds = 0;
    struct draw draw = draw_at(draw_key(1, DRAW_SWARM, 77), replication);
    while (count < NODES) {
        uint32_t before = count;
        bool then[NODES];
        memcpy(then, knows, sizeof then);
        for (uint32_t i = 0; i < NODES && before < NODES; i++) {
            uint32_t other = (uint32_t)draw_below(&draw, NODES - 1);
            other += other >= i;
            count += then[i] && !knows[other];
            knows[other] = knows[other] || then[i];
        }
        rounds++;
    }
    return rounds;
}

/* The test uses 99.9% intervals, so one set of seeds in a thousand would fail by chance. The seeds are fixed. */
START_TEST(push_takes_as_many_rounds_as_an_epidemic) {
    double found[RUNS], expected = 0;
    for (uint64_t i = 0; i < 20000; i++) {
        expected += rounds_of_push(i) / 20000;
    }
    for (uint64_t seed = 0; seed < RUNS; seed++) {
        found[seed] =
            whole_run("{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"40s\", \"network\": "
                      "{\"latency\": \"10ms\"}, \"systems\": "
                      "{\"g\": {\"model\": \"gossip\", \"nodes\": 100, \"params\": {\"mode\": \"push\", "
                      "\"aligned\": true}}}, \"workload\": {\"kind\": \"kv\", \"target\": \"g\", \"clients\": 1, "
                      "\"arrivals\": {\"uniform\": \"1/s\"}, \"from\": \"200ms\", \"until\": \"1s\", \"mix\": "
                      "{\"write\": 1}, \"keys\": {\"uniform\": {\"count\": 1}}}}",
                      seed + 1, "gossip.rounds.max");
    }
    struct estimate mean = statistics_mean_t(found, RUNS, 0.999);
    ck_assert_msg(mean.low < expected && expected < mean.high, "%g in %g to %g", expected, mean.low, mean.high);
    ck_assert(mean.high - mean.low < 2);
}
END_TEST

/* Demers 1.4, table 1 (push, feedback, counter): the share of 1,000 nodes that hear of a rumor, and how often it is
 * sent. The paper gives two digits. The test uses 99.9% intervals, as above. */
START_TEST(rumors_die_out_as_published) {
    enum { SEEDS = 20 };
    static const struct {
        int k;
        double heard[2], told[2];
    } rows[] = {{1, {814, 824}, {1650, 1750}}, {2, {961.5, 962.5}, {3250, 3350}}, {3, {987.5, 988.5}, {4450, 4550}}};
    double heard[SEEDS], told[SEEDS];
    char text[700];
    snprintf(text, sizeof text,
             "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"40s\", \"network\": {\"latency\": "
             "\"10ms\"}, \"systems\": {\"g\": "
             "{\"model\": \"gossip\", \"nodes\": 1000, \"params\": {\"mode\": \"push\", \"aligned\": true, "
             "\"period\": \"1s\", \"spreading\": \"rumor\", \"k\": %d}}}, \"workload\": {\"kind\": \"kv\", \"target\": "
             "\"g\", \"clients\": 1, \"arrivals\": {\"uniform\": \"1/s\"}, \"from\": \"200ms\", \"until\": \"1s\", "
             "\"mix\": {\"write\": 1}, \"keys\": {\"uniform\": {\"count\": 1}}}}",
             rows[_i].k);
    for (uint64_t seed = 0; seed < SEEDS; seed++) {
        heard[seed] = whole_run(text, seed + 1, "gossip.rounds.count");
        told[seed] = whole_run(text, seed + 1, "gossip.sent.sum");
    }
    struct estimate hearing = statistics_mean_t(heard, SEEDS, 0.999), telling = statistics_mean_t(told, SEEDS, 0.999);
    ck_assert_msg(hearing.low < rows[_i].heard[1] && rows[_i].heard[0] < hearing.high, "heard by %g to %g", hearing.low,
                  hearing.high);
    ck_assert_msg(telling.low < rows[_i].told[1] && rows[_i].told[0] < telling.high, "told %g to %g times", telling.low,
                  telling.high);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("gossip");
    TCase *epidemics = tcase_create("epidemics"), *theory = tcase_create("theory");
    tcase_add_checked_fixture(epidemics, set_up_gossip, tear_down);
    tcase_add_test(epidemics, a_push_comes_one_latency_after_the_round_begins);
    tcase_add_test(epidemics, a_pull_takes_a_question_and_an_answer);
    tcase_add_test(epidemics, push_pull_does_both_in_one_round);
    tcase_add_test(epidemics, the_later_timestamp_wins_everywhere);
    tcase_add_test(epidemics, if_the_last_to_come_wins_replicas_swap_for_ever);
    tcase_add_test(epidemics, a_rumor_ends_when_a_partner_knows_it);
    tcase_add_test(epidemics, a_blind_rumor_ends_after_k_partners_whatever_they_know);
    tcase_add_test(epidemics, what_is_durable_is_known_after_a_restart);
    tcase_add_test(theory, push_takes_as_many_rounds_as_an_epidemic);
    tcase_add_loop_test(theory, rumors_die_out_as_published, 0, 3);
    suite_add_tcase(suite, epidemics);
    suite_add_tcase(suite, theory);
    return suite;
}
