/* SWIM: step by step at exact virtual times, with messages of 1 ms and periods of 1 s that begin together; and whole
 * runs compared with theory. */
#include "models/ext/gossip/swim.h"
#include "sim/statistics/statistics.h"

#include <math.h>

#include "tests/models/cluster.h"
#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

static struct swim_params swim;
static struct test_options options;
static struct test_cluster *group;

static void set_up_swim(void) {
    swim = (struct swim_params){.period = SIM_SECOND,
                                .timeout = 300 * MS,
                                .indirect = 1,
                                .target = SWIM_ROUND_ROBIN,
                                .suspicion = 0,
                                .piggyback = 6,
                                .spread = 3,
                                .buddy = true,
                                .aligned = true};
    options = (struct test_options){.model = &swim_model, .params = &swim, .nodes = 3, .latency_ns = MS};
}

static void begin(void) {
    group = cluster_make(&options);
    cluster_begin(group);
}

static void tear_down(void) {
    cluster_end(group);
}

/* ---- Against theory ---- */

/* SWIM 3: each of n - 1 members picks one of n - 1 others, so a period finds the failed one with probability 1 - (1 -
 * 1/(n-1))^(n-1). That member crashes right before the probes of period 3. */
START_TEST(swim_finds_a_failure_as_soon_as_chance_wants) {
    enum { MANY = 200 };
    double found[MANY], n = 10, expected = 1 / (1 - pow(1 - 1 / (n - 1), n - 1));
    for (uint64_t seed = 0; seed < MANY; seed++) {
        found[seed] =
            whole_run("{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"20s\", \"network\": "
                      "{\"latency\": \"10ms\"}, \"systems\": "
                      "{\"g\": {\"model\": \"swim\", \"nodes\": 10, \"params\": {\"target\": \"random\", "
                      "\"suspicion\": 0, \"aligned\": true}}}, \"faults\": [{\"at\": \"2.9s\", \"crash\": \"g/4\"}]}",
                      seed + 1, "swim.found_in_period.min") -
            2;
    }
    struct estimate mean = statistics_mean_t(found, MANY, 0.999);
    ck_assert_double_eq_tol(expected, 1.530, 0.0005);
    ck_assert_msg(mean.low < expected && expected < mean.high, "%g in %g to %g", expected, mean.low, mean.high);
}
END_TEST

/* The ping at 2 s gets no reply, which is noticed at 3 s. */
START_TEST(detection_is_measured_from_the_crash) {
#define PAIR                                                                                                           \
    "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"20s\", \"network\": {\"latency\": \"1ms\"}, "      \
    "\"systems\": {\"g\": {\"model\": "                                                                                \
    "\"swim\", \"nodes\": 2, \"params\": {\"suspicion\": 0, \"aligned\": true}}}, "                                    \
    "\"faults\": [{\"at\": \"1.5s\", \"for\": \"5s\", \"crash\": \"g/2\"}]}"
    ck_assert_double_eq_tol(whole_run(PAIR, 1, "detection.time.max"), 1.5, 1e-9);
    ck_assert_double_eq_tol(whole_run(PAIR, 1, "detection.all.time.max"), 1.5, 1e-9);
    ck_assert(whole_run(PAIR, 1, "detection.false") == 0);
    ck_assert(whole_run(PAIR, 1, "swim.found_in_period.count") == 1);
}
END_TEST

/* ---- SWIM, step by step ---- */

static const struct probe *next_suspicion(sim_time deadline) {
    return cluster_run_until_probe(group, PROBE_SUSPECT, deadline);
}

/* The pings at 2 s get no reply, which is noticed at 3 s. */
START_TEST(a_dead_member_is_found_at_the_end_of_a_period) {
    options.nodes = 2;
    begin();
    cluster_run_until(group, 1500 * MS);
    cluster_crash(group->cluster, 1);
    const struct probe *probe = next_suspicion(10 * SIM_SECOND);
    ck_assert_ptr_nonnull(probe);
    ck_assert_int_eq(probe->at, 3 * SIM_SECOND);
    ck_assert_uint_eq(probe->a, 1);
    ck_assert_uint_eq(probe->b, SUSPECT_FAILED);
    ck_assert_int_eq(cluster_number(group, 0, "members"), 1);
}
END_TEST

START_TEST(members_probe_at_moments_of_their_own) {
    options.nodes = 2;
    swim.aligned = false;
    begin();
    cluster_run_until(group, 1500 * MS);
    cluster_crash(group->cluster, 1);
    const struct probe *probe = next_suspicion(10 * SIM_SECOND);
    ck_assert_ptr_nonnull(probe);
    ck_assert_int_ne(probe->at % SIM_SECOND, 0);
}
END_TEST

START_TEST(a_suspected_member_has_time_to_deny_it) {
    options.nodes = 2;
    swim.suspicion = 2; /* periods per bit: 2 bits for 2 members, so 4 periods */
    begin();
    cluster_run_until(group, 1500 * MS);
    cluster_crash(group->cluster, 1);
    const struct probe *probe = next_suspicion(10 * SIM_SECOND);
    ck_assert_uint_eq(probe->b, SUSPECT_SUSPECTED);
    ck_assert_int_eq(probe->at, 3 * SIM_SECOND);
    probe = next_suspicion(10 * SIM_SECOND);
    ck_assert_uint_eq(probe->b, SUSPECT_FAILED);
    ck_assert_int_eq(probe->at, 7 * SIM_SECOND);
}
END_TEST

/* From 1.5 s on, nodes 0 and 1 cannot reach each other; node 2 reaches both. */
static const struct selector left[] = {{.kind = SELECT_NODE, .index = 0}};
static const struct selector right[] = {{.kind = SELECT_NODE, .index = 1}};
static const struct selector_group sides[] = {{left, 1}, {right, 1}};
static struct fault_config cut = {.name = "cut",
                                  .kind = FAULT_PARTITION,
                                  .at = 1500 * MS,
                                  .length = SIM_NEVER,
                                  .form = PARTITION_GROUPS,
                                  .groups = sides,
                                  .group_count = 2};

START_TEST(others_ping_in_ones_place) {
    swim.indirect = 3;
    options.faults = &cut;
    options.fault_count = 1;
    begin();
    ck_assert_ptr_null(next_suspicion(30 * SIM_SECOND));
}
END_TEST

START_TEST(without_them_a_cut_link_is_taken_for_a_failure) {
    swim.bug = SWIM_BUG_W02;
    options.faults = &cut;
    options.fault_count = 1;
    begin();
    ck_assert_ptr_nonnull(next_suspicion(30 * SIM_SECOND));
}
END_TEST

/* Node 1 is isolated for 3 s and becomes suspected; then it learns of that. */
static const struct fault_config isolated = {.name = "cut",
                                             .kind = FAULT_PARTITION,
                                             .at = 1500 * MS,
                                             .length = 3 * SIM_SECOND,
                                             .form = PARTITION_ISOLATE,
                                             .groups = &sides[1],
                                             .group_count = 1};

static bool is_taken_for_failed(node_id member) {
    const struct probe *probe;
    bool is_failed = false;
    while ((probe = next_suspicion(60 * SIM_SECOND)) != NULL) {
        is_failed = is_failed || (probe->a == member && probe->b == SUSPECT_FAILED && probe->node != member);
    }
    return is_failed;
}

START_TEST(a_member_that_is_back_in_time_refutes_the_suspicion) {
    swim.suspicion = 3;
    options.faults = &isolated;
    options.fault_count = 1;
    begin();
    ck_assert(!is_taken_for_failed(1));
    ck_assert_int_ge(cluster_number(group, 1, "incarnation"), 1);
    ck_assert_int_eq(cluster_number(group, 0, "suspected"), 0);
}
END_TEST

START_TEST(one_that_does_not_deny_it_is_buried_alive) {
    swim.suspicion = 3;
    swim.bug = SWIM_BUG_W01;
    options.faults = &isolated;
    options.fault_count = 1;
    begin();
    ck_assert(is_taken_for_failed(1));
}
END_TEST

START_TEST(a_restarted_member_comes_back_with_another_incarnation) {
    begin();
    cluster_run_until(group, 1500 * MS);
    cluster_crash(group->cluster, 1);
    cluster_run_until(group, 10 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(group, 0, "members"), 2);
    ck_assert_int_eq(cluster_number(group, 2, "members"), 2);
    cluster_restart(group->cluster, 1);
    cluster_run_until(group, 20 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(group, 0, "members"), 3);
    ck_assert_int_eq(cluster_number(group, 2, "members"), 3);
    ck_assert_int_eq(cluster_number(group, 1, "members"), 3);
    ck_assert_int_ge(cluster_number(group, 1, "incarnation"), 1);
}
END_TEST

/* Node 0 considers node 1 failed when it comes back, and does not receive node 1's announcements that it is alive. Once
 * they reach each other again, node 1 hears what node 0 says about its earlier incarnation. */
START_TEST(a_member_that_missed_a_return_is_told_again) {
    static const struct fault_config late = {.name = "cut",
                                             .kind = FAULT_PARTITION,
                                             .at = 24 * SIM_SECOND,
                                             .length = 10 * SIM_SECOND,
                                             .form = PARTITION_ISOLATE,
                                             .groups = &sides[1],
                                             .group_count = 1};
    options.nodes = 2;
    options.faults = &late;
    options.fault_count = 1;
    swim.suspicion = 10; /* 20 periods */
    swim.spread = 1;
    begin();
    cluster_run_until(group, 1500 * MS);
    cluster_crash(group->cluster, 1);
    cluster_run_until(group, 25 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(group, 0, "members"), 1);
    cluster_restart(group->cluster, 1);
    cluster_run_until(group, 33 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(group, 1, "news"), 1); /* the news that node 0 does not reply */
    const struct probe *probe = next_suspicion(40 * SIM_SECOND);
    ck_assert_uint_eq(probe->node, 1); /* node 1's ping says that node 0 is suspected, and node 0 refutes that */
    ck_assert_int_eq(probe->at, 34 * SIM_SECOND + 2 * MS);
    probe = next_suspicion(40 * SIM_SECOND);
    ck_assert_uint_eq(probe->node, 0); /* node 1 also refutes its suspicion when it gets the reply */
    ck_assert_int_eq(probe->at, 34 * SIM_SECOND + 3 * MS);
    ck_assert_int_eq(cluster_number(group, 0, "members"), 2);
    ck_assert_int_eq(cluster_number(group, 1, "members"), 2);
}
END_TEST

/* Both members suspect each other, and a message has room for only one piece of news: that the sender is alive. */
START_TEST(what_a_suspect_is_told_leaves_room_for_its_denial) {
    options.nodes = 2;
    options.faults = &isolated;
    options.fault_count = 1;
    swim.suspicion = 3;
    swim.piggyback = 1;
    begin();
    cluster_run_until(group, 60 * SIM_SECOND);
    for (node_id node = 0; node < 2; node++) {
        ck_assert_int_eq(cluster_count_probes(group, PROBE_SUSPECT, node), 2); /* suspected, alive again */
        ck_assert_int_eq(cluster_number(group, node, "incarnation"), 1);
    }
}
END_TEST

/* ---- A way back ---- */

static const struct fault_config long_cut = {.name = "cut",
                                             .kind = FAULT_PARTITION,
                                             .at = 1500 * MS,
                                             .length = 33 * SIM_SECOND,
                                             .form = PARTITION_ISOLATE,
                                             .groups = &sides[1],
                                             .group_count = 1};

/* Each pings the other in period 40. The ping says that the other one is dead, and the reply says that it is alive. */
START_TEST(members_that_considered_each_other_failed_meet_again) {
    options.nodes = 2;
    options.faults = &long_cut;
    options.fault_count = 1;
    swim.suspicion = 3;
    swim.reconnect = 10;
    begin();
    cluster_run_until(group, 39 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(group, 0, "members"), 1);
    ck_assert_int_eq(cluster_number(group, 1, "members"), 1);
    const struct probe *probe = next_suspicion(60 * SIM_SECOND);
    ck_assert_ptr_nonnull(probe);
    ck_assert_uint_eq(probe->b, SUSPECT_ALIVE);
    ck_assert_int_eq(probe->at, 40 * SIM_SECOND + 2 * MS);
}
END_TEST

START_TEST(without_calling_on_the_failed_they_never_do) {
    options.nodes = 2;
    options.faults = &long_cut;
    options.fault_count = 1;
    swim.suspicion = 3;
    begin();
    cluster_run_until(group, 39 * SIM_SECOND);
    ck_assert_ptr_null(next_suspicion(1000 * SIM_SECOND));
}
END_TEST

/* ---- Joining and leaving ---- */

/* An operator's request, sent as a client's request: `value` is its kind, and `key` the member that it is about. */
static void on_operator(struct node *node, void *state, const struct request *request) {
    node_id target = node_peer(node, request->key);
    struct admin_request wanted = {.kind = (enum admin_kind)request->value, .targets = &target, .target_count = 1};
    node_reply(node, request, (struct reply){.status = REPLY_OK, .value = swim_admin(node, state, &wanted)});
}

static struct model operated;

/* Three of four nodes are members at first. */
static void begin_with_three(void) {
    operated = swim_model;
    operated.request = on_operator;
    options.model = &operated;
    options.nodes = 4;
    swim.members = 3;
    swim.suspicion = 3;
    begin();
}

static enum admin_answer ask(enum admin_kind kind, node_id about) {
    struct request request = {.kind = OP_REQUEST, .value = kind, .key = about};
    const struct test_reply *reply = cluster_call(group, 0, 0, request, cluster_now(group) + SIM_SECOND);
    ck_assert_ptr_nonnull(reply);
    return (enum admin_answer)reply->reply.value;
}

static void expect_members(int64_t members) {
    for (node_id node = 0; node < 3; node++) {
        ck_assert_int_eq(cluster_number(group, node, "members"), members);
        ck_assert_uint_eq(cluster_count_probes(group, PROBE_SUSPECT, node), 0);
    }
}

/* The invitation, the reply with everything that the new member knows, and the seed's reply take one hop each. The
 * invitation is in flight at the same time as the reply to the operator. */
START_TEST(a_newcomer_learns_from_its_seed_who_is_there) {
    begin_with_three();
    cluster_run_until(group, 1500 * MS);
    expect_members(3);
    ck_assert_int_eq(ask(ADMIN_MEMBER_ADD, 3), ADMIN_ACCEPTED);
    cluster_run_until(group, cluster_now(group) + MS);
    ck_assert_int_eq(cluster_number(group, 0, "members"), 4);
    cluster_run_until(group, cluster_now(group) + MS);
    ck_assert_int_eq(cluster_number(group, 3, "members"), 4);
    ck_assert_int_eq(ask(ADMIN_MEMBER_ADD, 3), ADMIN_DONE);
    cluster_run_until(group, 10 * SIM_SECOND);
    expect_members(4);
}
END_TEST

START_TEST(a_member_that_leaves_is_not_considered_failed) {
    begin_with_three();
    ck_assert_int_eq(ask(ADMIN_MEMBER_ADD, 3), ADMIN_ACCEPTED);
    cluster_run_until(group, 10 * SIM_SECOND);
    ck_assert_int_eq(ask(ADMIN_MEMBER_REMOVE, 3), ADMIN_ACCEPTED);
    cluster_run_until(group, 30 * SIM_SECOND);
    ck_assert_int_eq(ask(ADMIN_MEMBER_REMOVE, 3), ADMIN_DONE);
    cluster_crash(group->cluster, 3);
    cluster_run_until(group, 60 * SIM_SECOND);
    cluster_restart(group->cluster, 3); /* and stays down */
    cluster_run_until(group, 90 * SIM_SECOND);
    expect_members(3);
    ck_assert_int_eq(ask(ADMIN_MEMBER_ADD, 3), ADMIN_ACCEPTED);
    cluster_run_until(group, 120 * SIM_SECOND);
    expect_members(4);
}
END_TEST

START_TEST(a_failed_member_is_removed) {
    begin_with_three();
    cluster_run_until(group, 1500 * MS);
    cluster_crash(group->cluster, 2);
    cluster_run_until(group, 60 * SIM_SECOND);
    ck_assert_int_eq(ask(ADMIN_MEMBER_REMOVE, 2), ADMIN_ACCEPTED);
    ck_assert_int_eq(ask(ADMIN_MEMBER_REMOVE, 2), ADMIN_DONE);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("swim");
    TCase *members = tcase_create("members"), *theory = tcase_create("theory");
    tcase_add_test(theory, detection_is_measured_from_the_crash);
    tcase_add_test(theory, swim_finds_a_failure_as_soon_as_chance_wants);
    tcase_add_checked_fixture(members, set_up_swim, tear_down);
    tcase_add_test(members, a_dead_member_is_found_at_the_end_of_a_period);
    tcase_add_test(members, members_probe_at_moments_of_their_own);
    tcase_add_test(members, a_suspected_member_has_time_to_deny_it);
    tcase_add_test(members, others_ping_in_ones_place);
    tcase_add_test(members, without_them_a_cut_link_is_taken_for_a_failure);
    tcase_add_test(members, a_member_that_is_back_in_time_refutes_the_suspicion);
    tcase_add_test(members, one_that_does_not_deny_it_is_buried_alive);
    tcase_add_test(members, a_member_that_missed_a_return_is_told_again);
    tcase_add_test(members, a_restarted_member_comes_back_with_another_incarnation);
    tcase_add_test(members, what_a_suspect_is_told_leaves_room_for_its_denial);
    tcase_add_test(members, members_that_considered_each_other_failed_meet_again);
    tcase_add_test(members, without_calling_on_the_failed_they_never_do);
    tcase_add_test(members, a_newcomer_learns_from_its_seed_who_is_there);
    tcase_add_test(members, a_member_that_leaves_is_not_considered_failed);
    tcase_add_test(members, a_failed_member_is_removed);
    suite_add_tcase(suite, theory);
    suite_add_tcase(suite, members);
    return suite;
}
