/* Egalitarian Paxos: the time and messages that a command takes, what remains of a command whose leader crashes, and
 * random faults. Every message takes 10 ms and every sync 3 ms, unless a test says otherwise. */
#include "models/ext/epaxos/epaxos.h"
#include "sim/base/draw.h"
#include "tests/models/cluster.h"
#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#include <stdio.h>
#include <string.h>

#define MS SIM_MILLISECOND
static const sim_time hop = 10 * MS, sync_time = 3 * MS;
enum { KEY = 5 };

static struct ep_params defaults(void) {
    return (struct ep_params){.recovery_timeout = {200 * MS, 400 * MS}, .heartbeat = 50 * MS};
}

/* ---- A cluster without faults, and its commit messages ---- */

struct counts {
    uint32_t phase1, phase2, commits;
};

static void count_message(void *context, const struct message_notice *notice) {
    struct counts *counts = context;
    counts->phase1 += strncmp(notice->type, "epaxos.pre-accept", strlen("epaxos.pre-accept")) == 0;
    counts->phase2 += strncmp(notice->type, "epaxos.accept", strlen("epaxos.accept")) == 0;
    counts->commits += strcmp(notice->type, "epaxos.commit") == 0;
}

static struct test_cluster *begin(const struct ep_params *params, uint32_t nodes, struct counts *counts) {
    struct test_cluster *test = cluster_make(&(struct test_options){
        .model = &ep_model, .params = params, .nodes = nodes, .latency_ns = hop, .sync_ns = sync_time});
    if (counts != NULL) {
        cluster_observe(test->cluster, (struct cluster_observer){.context = counts, .sent = count_message});
    }
    cluster_begin(test);
    cluster_run_until(test, MS);
    return test;
}

static void end(struct test_cluster *test) {
    cluster_print_violations(test);
    ck_assert_uint_eq(test->broken, 0);
    cluster_end(test);
}

static struct request operation(enum operation_kind kind, uint64_t key, int64_t value, uint64_t session) {
    return (struct request){.kind = kind, .session = session, .sequence = 1, .key = key, .value = value};
}

static const struct test_reply *reply_to(struct test_cluster *test, uint64_t call) {
    cluster_run_until(test, cluster_now(test) + 2 * SIM_SECOND);
    const struct test_reply *reply = cluster_reply_to(test, call);
    ck_assert_ptr_nonnull(reply);
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    return reply;
}

static void expect_value(struct test_cluster *test, node_id node, uint64_t key, int64_t expected) {
    int64_t value = -1;
    ck_assert(cluster_peek(test->cluster, node, key, &value));
    ck_assert_int_eq(value, expected);
}

/* ---- Latency and messages ---- */

/* The path of a command: to the leader, its sync, to the other replicas, their syncs, back to the leader, its sync, and
 * to the client. */
START_TEST(a_command_commits_after_one_round_trip) {
    struct ep_params params = defaults();
    struct counts counts = {0};
    struct test_cluster *test = begin(&params, 5, &counts);
    sim_time from = cluster_now(test);
    uint64_t call = cluster_ask(test, 0, 3, operation(OP_WRITE, KEY, 8, 1));
    ck_assert_int_eq(reply_to(test, call)->at - from, 4 * hop + 3 * sync_time);
    ck_assert_uint_eq(counts.phase1, 4 + 4);
    ck_assert_uint_eq(counts.phase2, 0);
    ck_assert_uint_eq(counts.commits, 4);
    for (node_id node = 0; node < 5; node++) {
        expect_value(test, node, KEY, 8);
    }
    end(test);
}
END_TEST

/* Both commands take a second round trip. Then each waits for the other's commit, because they depend on one another.
 * The second one begins a little later, so that no disk has to write both at once. */
START_TEST(commands_that_interfere_take_two_round_trips) {
    struct ep_params params = defaults();
    struct counts counts = {0};
    struct test_cluster *test = begin(&params, 5, &counts);
    const sim_time from = cluster_now(test), apart = 4 * MS, committed = 5 * hop + 3 * sync_time;
    uint64_t first = cluster_ask(test, 0, 0, operation(OP_INCREMENT, KEY, 1, 1));
    cluster_run_until(test, from + apart);
    uint64_t second = cluster_ask(test, 1, 1, operation(OP_INCREMENT, KEY, 1, 2));
    const struct test_reply one = *reply_to(test, first), other = *reply_to(test, second);
    ck_assert_int_eq(one.at - from, apart + committed + 2 * hop);
    ck_assert_int_eq(other.at - from, committed + 2 * hop);
    ck_assert_int_eq(one.reply.value + other.reply.value, 1 + 2);
    ck_assert_uint_eq(counts.phase1, 2 * (4 + 4));
    ck_assert_uint_eq(counts.phase2, 2 * (4 + 4));
    ck_assert_uint_eq(counts.commits, 2 * 4);
    end(test);
}
END_TEST

START_TEST(reads_and_other_keys_do_not_interfere) {
    struct ep_params params = defaults();
    struct counts counts = {0};
    struct test_cluster *test = begin(&params, 5, &counts);
    const sim_time from = cluster_now(test), apart = 4 * MS;
    const struct request requests[] = {operation(OP_WRITE, KEY, 1, 1), operation(OP_READ, KEY + 1, 0, 2),
                                       operation(OP_READ, KEY + 1, 0, 3)};
    uint64_t calls[3];
    for (uint32_t i = 0; i < 3; i++) {
        cluster_run_until(test, from + i * apart);
        calls[i] = cluster_ask(test, i, i, requests[i]);
    }
    for (uint32_t i = 0; i < 3; i++) {
        ck_assert_int_eq(reply_to(test, calls[i])->at - from, i * apart + 4 * hop + 3 * sync_time);
    }
    ck_assert_uint_eq(counts.phase2, 0);
    end(test);
}
END_TEST

/* The second leader has pre-accepted the first command when it gets the second one, so all nodes see them in this
 * order. */
START_TEST(a_later_command_on_the_key_keeps_the_fast_path) {
    struct ep_params params = defaults();
    struct counts counts = {0};
    struct test_cluster *test = begin(&params, 5, &counts);
    cluster_ask(test, 0, 0, operation(OP_INCREMENT, KEY, 1, 1));
    sim_time from = cluster_now(test) + 2 * hop;
    cluster_run_until(test, from);
    uint64_t second = cluster_ask(test, 1, 1, operation(OP_INCREMENT, KEY, 1, 2));
    const struct test_reply *reply = reply_to(test, second);
    ck_assert_int_eq(reply->at - from, 4 * hop + 3 * sync_time);
    ck_assert_int_eq(reply->reply.value, 2);
    ck_assert_uint_eq(counts.phase2, 0);
    end(test);
}
END_TEST

/* The round trips of ec2-five, within a region and to its second nearest region. The command's leader and two other
 * nodes form a fast quorum. Moraru 2013, 7.2, calls this optimal. */
START_TEST(clients_wait_for_the_nearest_fast_quorum) {
    static const struct {
        const char *region;
        double round_trip_ms;
    } regions[] = {
        {"us-east", 107.9}, {"us-west", 135.1}, {"eu-west", 170.6}, {"ap-northeast", 135.1}, {"ap-southeast", 234.1}};
    const double within_ms = 1.08;
    char text[1024];
    snprintf(
        text, sizeof text,
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"20s\", \"network\": {\"regions\": "
        "\"ec2-five\"}, \"systems\": {\"store\": "
        "{\"model\": \"epaxos\", \"nodes\": 5, \"placement\": [\"us-east\", \"us-west\", \"eu-west\", "
        "\"ap-northeast\", \"ap-southeast\"], \"params\": {\"recovery_timeout\": [\"1s\", \"2s\"]}}}, \"workload\": "
        "{\"kind\": \"kv\", \"clients\": {\"%s\": 1}, \"arrivals\": {\"poisson\": \"10/s\"}, \"mix\": {\"write\": 1}, "
        "\"keys\": {\"uniform\": {\"count\": 10}}}}",
        regions[_i].region);
    double expected = (regions[_i].round_trip_ms + within_ms) / 1000;
    ck_assert_double_eq_tol(whole_run(text, 1, "write.latency.p50"), expected, 0.005 * expected);
}
END_TEST

/* A fast quorum needs five of seven. With four left, a majority and two round trips are enough. By then the leader
 * has not heard from the others for longer than the interval of their heartbeats. */
START_TEST(a_majority_is_enough) {
    struct ep_params params = defaults();
    struct counts counts = {0};
    struct test_cluster *test = begin(&params, 7, &counts);
    for (node_id node = 4; node < 7; node++) {
        cluster_crash(test->cluster, node);
    }
    cluster_run_until(test, SIM_SECOND);
    sim_time from = cluster_now(test);
    uint64_t call = cluster_ask(test, 0, 0, operation(OP_WRITE, KEY, 8, 1));
    ck_assert_int_eq(reply_to(test, call)->at - from, 6 * hop + 3 * sync_time);
    ck_assert_uint_eq(counts.phase2, 6 + 3);
    end(test);
}
END_TEST

START_TEST(quorums_have_the_sizes_of_the_paper) {
    static const uint32_t fast[EP_MOST_NODES + 1] = {0, 1, 2, 2, 3, 3, 4, 5, 5, 6};
    for (uint32_t f = 0; 2 * f + 1 <= EP_MOST_NODES; f++) {
        ck_assert_uint_eq(ep_fast_quorum(2 * f + 1), f == 0 ? 1 : f + (f + 1) / 2);
    }
    for (uint32_t nodes = 1; nodes <= EP_MOST_NODES; nodes++) {
        ck_assert_uint_eq(ep_fast_quorum(nodes), fast[nodes]);
    }
}
END_TEST

/* ---- Crashes ---- */

START_TEST(a_retry_at_another_node_is_done_once) {
    struct ep_params params = defaults();
    struct test_cluster *test = begin(&params, 3, NULL);
    uint64_t first = cluster_ask(test, 0, 0, operation(OP_INCREMENT, KEY, 1, 1));
    uint64_t again = cluster_ask(test, 0, 1, operation(OP_INCREMENT, KEY, 1, 1));
    ck_assert_int_eq(reply_to(test, first)->reply.value, 1);
    ck_assert_int_eq(reply_to(test, again)->reply.value, 1);
    uint64_t late = cluster_ask(test, 0, 2, operation(OP_INCREMENT, KEY, 1, 1));
    ck_assert_int_eq(reply_to(test, late)->reply.value, 1);
    expect_value(test, 2, KEY, 1);
    end(test);
}
END_TEST

/* The leader has its fast quorum, and crashes before any node hears of the commit. Its client got no reply, but the
 * others cannot know that, and have to commit the command. */
START_TEST(a_command_that_may_be_committed_is_recovered) {
    struct ep_params params = defaults();
    struct test_cluster *test = begin(&params, 5, NULL);
    sim_time from = cluster_now(test);
    cluster_ask(test, 0, 0, operation(OP_WRITE, KEY, 8, 1));
    cluster_run_until(test, from + 3 * hop + 2 * sync_time + MS);
    cluster_crash(test->cluster, 0);
    cluster_run_until(test, from + 2 * SIM_SECOND);
    for (node_id node = 1; node < 5; node++) {
        expect_value(test, node, KEY, 8);
    }
    end(test);
}
END_TEST

/* The other nodes were down, and the leader restarts. It never sent anything that could have been committed. */
START_TEST(a_command_that_only_its_leader_has_becomes_a_no_op) {
    struct ep_params params = defaults();
    struct test_cluster *test = begin(&params, 3, NULL);
    cluster_crash(test->cluster, 1);
    cluster_crash(test->cluster, 2);
    cluster_ask(test, 0, 0, operation(OP_WRITE, KEY, 8, 1));
    cluster_run_until(test, cluster_now(test) + 100 * MS);
    cluster_crash(test->cluster, 0);
    cluster_restart(test->cluster, 1);
    cluster_restart(test->cluster, 2);
    uint64_t call = cluster_ask(test, 1, 1, operation(OP_INCREMENT, KEY, 1, 2));
    ck_assert_int_eq(reply_to(test, call)->reply.value, 1);
    cluster_restart(test->cluster, 0);
    cluster_run_until(test, cluster_now(test) + 2 * SIM_SECOND);
    for (node_id node = 0; node < 3; node++) {
        expect_value(test, node, KEY, 1);
        ck_assert_int_eq(cluster_number(test, node, "executed"), 2);
    }
    end(test);
}
END_TEST

/* The leader's disk is slower than the timeout after which a leader sends a command again. */
START_TEST(no_command_is_sent_before_it_is_durable) {
    struct ep_params params = defaults();
    struct counts counts = {0};
    struct test_cluster *test = cluster_make(&(struct test_options){
        .model = &ep_model, .params = &params, .nodes = 3, .latency_ns = hop, .sync_ns = SIM_SECOND});
    cluster_observe(test->cluster, (struct cluster_observer){.context = &counts, .sent = count_message});
    cluster_begin(test);
    cluster_ask(test, 0, 0, operation(OP_WRITE, KEY, 8, 1));
    cluster_run_until(test, hop + SIM_SECOND - MS);
    ck_assert_uint_eq(counts.phase1, 0);
    end(test);
}
END_TEST

START_TEST(a_restarted_node_catches_up) {
    struct ep_params params = defaults();
    struct test_cluster *test = begin(&params, 3, NULL);
    cluster_crash(test->cluster, 2);
    enum { COMMANDS = 300 }; /* more commands than fit into one message */
    for (uint64_t i = 1; i <= COMMANDS; i++) {
        cluster_ask(test, 0, i % 2, operation(OP_INCREMENT, i % 7, 1, i));
        cluster_run_until(test, cluster_now(test) + MS);
    }
    cluster_restart(test->cluster, 2);
    cluster_run_until(test, cluster_now(test) + SIM_SECOND);
    ck_assert_int_eq(cluster_number(test, 2, "executed"), COMMANDS);
    expect_value(test, 2, 0, COMMANDS / 7);
    end(test);
}
END_TEST

/* ---- Random faults ---- */

enum { KEYS = 2, ROUNDS = 300, SEEDS = 40 };

struct outcome {
    bool is_right;
    uint32_t recoveries;
    int64_t acknowledged;
};

static uint32_t count_up(const struct test_cluster *test, uint32_t nodes) {
    uint32_t up = 0;
    for (node_id node = 0; node < nodes; node++) {
        up += cluster_is_up(test->cluster, node);
    }
    return up;
}

/* Sends each increment to one or two nodes; it must count once. A majority stays up. */
static void ask_and_crash(struct test_cluster *test, struct draw *draw, uint32_t nodes, uint64_t round,
                          uint64_t calls[2]) {
    struct request request = operation(OP_INCREMENT, round % KEYS, 1, round + 1);
    uint32_t times = draw_below(draw, 4) == 0 ? 2 : 1;
    for (uint32_t i = 0; i < times; i++) {
        calls[i] = cluster_ask(test, 0, (node_id)draw_below(draw, nodes), request);
    }
    node_id victim = (node_id)draw_below(draw, nodes);
    if (draw_below(draw, 20) == 0 && cluster_is_up(test->cluster, victim) && count_up(test, nodes) > nodes / 2 + 1) {
        cluster_crash(test->cluster, victim);
    } else if (draw_below(draw, 20) == 0 && !cluster_is_up(test->cluster, victim)) {
        cluster_restart(test->cluster, victim);
    }
}

static bool is_done(const struct test_cluster *test, uint64_t call) {
    const struct test_reply *reply = call != 0 ? cluster_reply_to(test, call) : NULL;
    return reply != NULL && reply->reply.status == REPLY_OK;
}

/* Whether all replicas hold the same value, with every acknowledged increment and no duplicates. */
static bool has_right_values(const struct test_cluster *test, uint32_t nodes, int64_t acknowledged) {
    int64_t sum = 0;
    bool is_right = test->broken == 0;
    for (uint64_t key = 0; key < KEYS; key++) {
        int64_t first = 0, value = 0;
        cluster_peek(test->cluster, 0, key, &first);
        for (node_id node = 0; node < nodes; node++) {
            is_right = is_right && cluster_peek(test->cluster, node, key, &value) && value == first;
        }
        sum += first;
    }
    return is_right && acknowledged <= sum && sum <= ROUNDS;
}

static struct outcome run_with_faults(uint64_t seed, enum ep_bug bug) {
    static const uint32_t sizes[] = {3, 5, 5, 7};
    struct ep_params params = defaults();
    params.recovery_timeout[0] = 60 * MS;
    params.recovery_timeout[1] = 120 * MS;
    params.heartbeat = 10 * MS;
    params.bug = (int32_t)bug;
    struct draw draw = draw_at(draw_key(seed, DRAW_TEST, 1), 0);
    uint32_t nodes = sizes[seed % (sizeof sizes / sizeof sizes[0])];
    struct test_cluster *test = cluster_make(&(struct test_options){.model = &ep_model,
                                                                    .params = &params,
                                                                    .seed = seed,
                                                                    .nodes = nodes,
                                                                    .latency = {.kind = DIST_EXPONENTIAL, .a = 5 * MS},
                                                                    .sync_ns = MS,
                                                                    .loss = 0.1,
                                                                    .duplicate = 0.05});
    cluster_begin(test);
    uint64_t calls[ROUNDS][2] = {{0}};
    for (uint64_t round = 0; round < ROUNDS; round++) {
        ask_and_crash(test, &draw, nodes, round, calls[round]);
        cluster_run_until(test, cluster_now(test) + draw_between(&draw, 0, 10) * MS);
    }
    for (node_id node = 0; node < nodes; node++) {
        if (!cluster_is_up(test->cluster, node)) {
            cluster_restart(test->cluster, node);
        }
    }
    cluster_run_until(test, cluster_now(test) + 5 * SIM_SECOND);
    struct outcome outcome = {.is_right = false};
    for (uint32_t round = 0; round < ROUNDS; round++) {
        outcome.acknowledged += is_done(test, calls[round][0]) || is_done(test, calls[round][1]);
    }
    outcome.is_right = has_right_values(test, nodes, outcome.acknowledged);
    for (uint32_t i = 0; i < test->probe_count; i++) {
        outcome.recoveries += test->probes[i].kind == PROBE_MEASURE && test->probes[i].a == EP_METRIC_RECOVERY;
    }
    cluster_end(test);
    return outcome;
}

START_TEST(the_protocol_survives_random_faults) {
    uint32_t recoveries = 0;
    int64_t acknowledged = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct outcome outcome = run_with_faults(seed, EP_BUG_NONE);
        ck_assert_msg(outcome.is_right, "seed %llu", (unsigned long long)seed);
        recoveries += outcome.recoveries;
        acknowledged += outcome.acknowledged;
    }
    ck_assert_uint_gt(recoveries, 10 * SEEDS);
    ck_assert_int_gt(acknowledged, SEEDS * ROUNDS / 4);
}
END_TEST

/* These seeds were found by trying seeds from 1 upwards, because recoveries of the same command rarely collide like
 * this. */
START_TEST(a_broken_rule_makes_replicas_differ) {
    static const uint64_t seeds[] = {
        [EP_BUG_LOST_DEPENDENCY] = 512, [EP_BUG_ANY_ACCEPTED] = 5865, [EP_BUG_ONE_BALLOT] = 5865};
    ck_assert(run_with_faults(seeds[_i], EP_BUG_NONE).is_right);
    ck_assert(!run_with_faults(seeds[_i], (enum ep_bug)_i).is_right);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("epaxos");
    TCase *tests = tcase_create("epaxos");
    tcase_add_test(tests, a_command_commits_after_one_round_trip);
    tcase_add_test(tests, commands_that_interfere_take_two_round_trips);
    tcase_add_test(tests, reads_and_other_keys_do_not_interfere);
    tcase_add_test(tests, a_later_command_on_the_key_keeps_the_fast_path);
    tcase_add_loop_test(tests, clients_wait_for_the_nearest_fast_quorum, 0, 5);
    tcase_add_test(tests, a_majority_is_enough);
    tcase_add_test(tests, quorums_have_the_sizes_of_the_paper);
    tcase_add_test(tests, a_retry_at_another_node_is_done_once);
    tcase_add_test(tests, a_command_that_may_be_committed_is_recovered);
    tcase_add_test(tests, a_command_that_only_its_leader_has_becomes_a_no_op);
    tcase_add_test(tests, no_command_is_sent_before_it_is_durable);
    tcase_add_test(tests, a_restarted_node_catches_up);
    tcase_add_test(tests, the_protocol_survives_random_faults);
    tcase_add_loop_test(tests, a_broken_rule_makes_replicas_differ, EP_BUG_LOST_DEPENDENCY, EP_BUG_ONE_BALLOT + 1);
    suite_add_tcase(suite, tests);
    return suite;
}
