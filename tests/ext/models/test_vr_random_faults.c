/* Viewstamped Replication under random crashes, never more than f at a time, while the network loses, duplicates and
 * reorders messages, and operators add and remove replicas. A client's counter must continue, and count each
 * increment once. */
#include "models/ext/vr/vr.h"
#include "sim/base/draw.h"
#include "sim/base/hash.h"
#include "tests/models/cluster.h"
#include "tests/support/check_main.h"

#include <string.h>

#define MS SIM_MILLISECOND
enum { SEEDS_A_TEST = 25, MOST_NODES = 5 };
static const sim_time tick = 5 * MS, patience = 100 * MS, storm = 6 * SIM_SECOND, run = 9 * SIM_SECOND;

struct trial {
    struct test_cluster *test;
    struct draw draw;
    uint32_t nodes, most_failed, crashes;
    sim_time restart_at[MOST_NODES]; /* 0: it is up */
    node_id target;
    uint64_t call, sequence; /* call and sequence number of the operation that the client waits for */
    sim_time asked_at;
};

static struct vr_params draw_params(struct draw *draw) {
    bool is_small = draw_below(draw, 3) == 0;
    return (struct vr_params){.view_timeout = {150 * MS, 300 * MS},
                              .heartbeat = 50 * MS,
                              .reads = (int32_t)draw_below(draw, 2),
                              .max_clock_drift_ppm = 500,
                              .crash_vectors = true,
                              .batch = is_small ? 1 : 64,
                              .pipeline = is_small ? 1 : 16,
                              .checkpoint_every = draw_between(draw, 0, 30),
                              .checkpoint_trailing = draw_between(draw, 0, 10)};
}

/* ---- The client ---- */

static void ask(struct trial *trial, node_id target) {
    trial->target = target;
    trial->asked_at = cluster_now(trial->test);
    trial->call = cluster_ask(trial->test, 0, target,
                              (struct request){.kind = OP_INCREMENT,
                                               .session = 1,
                                               .sequence = trial->sequence,
                                               .settled = trial->sequence - 1,
                                               .key = 5,
                                               .value = 1});
}

/* Sends one increment after another, so each result is the number of the operation. */
static void go_on_asking(struct trial *trial) {
    const struct test_reply *reply = cluster_reply_to(trial->test, trial->call);
    if (reply != NULL && reply->reply.status == REPLY_OK) {
        ck_assert_int_eq(reply->reply.value, (int64_t)trial->sequence);
        trial->sequence++;
        ask(trial, trial->target);
    } else if (reply != NULL && reply->reply.status == REPLY_REDIRECT && reply->reply.hint != NODE_NONE) {
        ask(trial, reply->reply.hint);
    } else if (cluster_now(trial->test) - trial->asked_at >= patience) {
        ask(trial, (trial->target + 1) % trial->nodes);
    }
}

/* ---- Crashes ---- */

struct role_finder {
    struct inspector inspector; /* first, because the inspector's functions get this address */
    bool is_recovering;
};

static void find_role(struct inspector *to, const char *name, const char *value) {
    struct role_finder *finder = (struct role_finder *)to;
    finder->is_recovering = finder->is_recovering || (strcmp(name, "role") == 0 && strcmp(value, "recovering") == 0);
}

static void ignore_number(struct inspector *to, const char *name, int64_t value) {
    (void)to;
    (void)name;
    (void)value;
}

/* Counts the nodes that are down or have not recovered yet. */
static uint32_t count_failed(const struct trial *trial) {
    uint32_t failed = 0;
    for (node_id node = 0; node < trial->nodes; node++) {
        struct role_finder finder = {.inspector = {.number = ignore_number, .text = find_role}};
        if (trial->restart_at[node] == 0) {
            cluster_inspect(trial->test->cluster, node, &finder.inspector);
        }
        failed += trial->restart_at[node] != 0 || finder.is_recovering;
    }
    return failed;
}

static void restart_due(struct trial *trial) {
    for (node_id node = 0; node < trial->nodes; node++) {
        if (trial->restart_at[node] != 0 && trial->restart_at[node] <= cluster_now(trial->test)) {
            cluster_restart(trial->test->cluster, node);
            trial->restart_at[node] = 0;
        }
    }
}

static void crash_some(struct trial *trial) {
    node_id leader = cluster_current_leader(trial->test);
    node_id node = (node_id)draw_below(&trial->draw, trial->nodes);
    node = draw_below(&trial->draw, 3) == 0 && leader != NODE_NONE ? leader : node;
    bool is_due = draw_below(&trial->draw, 20) == 0;
    if (!is_due || count_failed(trial) >= trial->most_failed || trial->restart_at[node] != 0) {
        return;
    }
    cluster_crash(trial->test->cluster, node);
    trial->restart_at[node] = cluster_now(trial->test) + draw_between(&trial->draw, 1, 300) * MS;
    trial->crashes++;
}

/* ---- A trial ---- */

static const struct selector anyone[] = {{.kind = SELECT_RANDOM, .index = 1}};
static const struct selector_group one = {anyone, 1};

/* Starts with three of five nodes, and then adds or removes one at a time. At least three remain, so that one may
 * fail. The first fault is part of every trial. */
static const struct fault_config faults[] = {
    {.name = "cut",
     .kind = FAULT_PARTITION,
     .schedule = FAULT_EVERY,
     .at = 400 * MS,
     .every = 700 * MS,
     .jitter = 400 * MS,
     .count = 7,
     .length = 300 * MS,
     .form = PARTITION_ISOLATE,
     .groups = &one,
     .group_count = 1},
    {.name = "add",
     .kind = FAULT_MEMBER_ADD,
     .schedule = FAULT_EVERY,
     .at = 300 * MS,
     .every = 500 * MS,
     .jitter = 300 * MS,
     .count = 10,
     .length = 400 * MS,
     .targets = {anyone, 1}},
    {.name = "remove",
     .kind = FAULT_MEMBER_REMOVE,
     .schedule = FAULT_EVERY,
     .at = 500 * MS,
     .every = 500 * MS,
     .jitter = 300 * MS,
     .count = 10,
     .length = 400 * MS,
     .targets = {anyone, 1}},
};

static void expect_equal_members(const struct trial *trial) {
    node_id leader = cluster_current_leader(trial->test);
    ck_assert_uint_ne(leader, NODE_NONE);
    for (node_id node = 0; node < trial->nodes; node++) {
        if (cluster_is_member(trial->test->cluster, node)) {
            ck_assert_int_eq(cluster_number(trial->test, node, "commit-number"),
                             cluster_number(trial->test, leader, "commit-number"));
        }
    }
}

/* Returns the number of crashes. */
static uint32_t survive(uint64_t seed, bool changes_members, int64_t *epochs) {
    struct trial trial = {.draw = draw_at(draw_key(seed, DRAW_TEST, hash_text("vr")), 0), .sequence = 1};
    trial.nodes = changes_members || draw_below(&trial.draw, 2) == 0 ? MOST_NODES : 3;
    trial.most_failed = changes_members ? 1 : trial.nodes / 2;
    struct vr_params params = draw_params(&trial.draw);
    params.replicas = changes_members ? 3 : 0;
    trial.test = cluster_make(&(struct test_options){.model = &vr_model,
                                                     .params = &params,
                                                     .seed = seed,
                                                     .nodes = trial.nodes,
                                                     .latency = {.kind = DIST_UNIFORM, .a = 5e5, .b = 1e7},
                                                     .loss = 0.03,
                                                     .duplicate = 0.03,
                                                     .faults = faults,
                                                     .fault_count = changes_members ? 3 : 1});
    cluster_begin(trial.test);
    ask(&trial, 0);
    uint64_t before_calm = 0;
    for (sim_time at = tick; at <= run; at += tick) {
        cluster_run_until(trial.test, at);
        restart_due(&trial);
        if (at <= storm) {
            crash_some(&trial);
            before_calm = trial.sequence;
        }
        go_on_asking(&trial);
    }
    cluster_run_until(trial.test, run + SIM_SECOND);
    cluster_print_violations(trial.test);
    ck_assert_uint_eq(trial.test->broken, 0);
    ck_assert_msg(trial.sequence > before_calm + 10, "seed %llu: no progress", (unsigned long long)seed);
    ck_assert_uint_eq(count_failed(&trial), 0);
    expect_equal_members(&trial);
    *epochs += cluster_number(trial.test, cluster_current_leader(trial.test), "epoch");
    cluster_end(trial.test);
    return trial.crashes;
}

START_TEST(a_counter_survives_crashes_of_minorities) {
    const bool changes_members = _i % 2 == 1;
    uint32_t crashes = 0;
    int64_t epochs = 0;
    for (uint64_t seed = (uint64_t)_i * SEEDS_A_TEST + 1; seed <= ((uint64_t)_i + 1) * SEEDS_A_TEST; seed++) {
        crashes += survive(seed, changes_members, &epochs);
    }
    ck_assert_uint_gt(crashes, 5 * SEEDS_A_TEST);
    ck_assert_int_ge(epochs, changes_members ? 5 * SEEDS_A_TEST : 0);
}
END_TEST

/* Regression test: an operation of an old view that had arrived early stayed in the log, after operations of a later
 * view. */
START_TEST(what_came_early_does_not_outlast_its_view) {
    int64_t epochs = 0;
    survive(1950, true, &epochs);
    survive(2178, true, &epochs);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("vr under random faults");
    TCase *tests = tcase_create("random faults");
    tcase_add_loop_test(tests, a_counter_survives_crashes_of_minorities, 0, 4);
    tcase_add_test(tests, what_came_early_does_not_outlast_its_view);
    suite_add_tcase(suite, tests);
    return suite;
}
