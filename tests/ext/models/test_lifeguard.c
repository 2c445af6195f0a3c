/* Lifeguard on top of SWIM, step by step: a member whose messages arrive late, and its effect on healthy members. */
#include "models/ext/gossip/swim.h"

#include "tests/models/cluster.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

static struct swim_params swim;
static struct test_options options;
static struct test_cluster *group;

/* From 1.5 s on, node 0 receives everything ten seconds late. */
static const struct selector first[] = {{.kind = SELECT_NODE, .index = 0}};
static const struct selector all[] = {{.kind = SELECT_ALL}};
static const struct fault_config late = {.name = "late",
                                         .kind = FAULT_DEGRADE,
                                         .at = 1500 * MS,
                                         .length = SIM_NEVER,
                                         .targets = {all, 1},
                                         .to = {first, 1},
                                         .delay = {.kind = DIST_CONSTANT, .a = 10e9}};

/* With five members a suspicion lasts log2(5) periods, rounded up: 3. */
static void set_up(void) {
    swim = (struct swim_params){.period = SIM_SECOND,
                                .timeout = 300 * MS,
                                .indirect = 3,
                                .target = SWIM_ROUND_ROBIN,
                                .suspicion = 1,
                                .piggyback = 6,
                                .spread = 3,
                                .buddy = true,
                                .first_doubt = 6,
                                .aligned = true};
    options = (struct test_options){
        .model = &swim_model, .params = &swim, .nodes = 5, .latency_ns = MS, .faults = &late, .fault_count = 1};
}

static void begin(void) {
    group = cluster_make(&options);
    cluster_begin(group);
}

static void tear_down(void) {
    cluster_end(group);
}

/* Counts how often the late member reports this status for other members before `until`. Sets `*when` to the first such
 * time. */
static uint32_t opinions(enum suspicion status, sim_time until, sim_time *when) {
    const struct probe *probe;
    uint32_t count = 0;
    while ((probe = cluster_run_until_probe(group, PROBE_SUSPECT, until)) != NULL) {
        if (probe->node == 0 && probe->b == status) {
            *when = count++ == 0 ? probe->at : *when;
        }
    }
    return count;
}

/* The ping that the late member sends at 2 s gets a prompt reply, but the member receives it too late. */
START_TEST(a_member_that_hears_late_buries_healthy_ones) {
    sim_time when = 0;
    begin();
    ck_assert_uint_gt(opinions(SUSPECT_FAILED, 13 * SIM_SECOND, &when), 0);
    ck_assert_int_eq(when, 6 * SIM_SECOND); /* no reply by 3 s, plus three periods of suspicion */
}
END_TEST

/* memberlist suspects for 4 max(1, log10 n) periods. The first suspicion begins at 3 s. */
START_TEST(a_suspicion_can_grow_as_in_memberlist) {
    static const struct {
        uint32_t members;
        sim_time length;
    } cases[] = {{5, 4000 * MS}, {10, 4000 * MS}, {20, 5204 * MS}, {100, 8000 * MS}};
    sim_time when = 0;
    swim.suspicion = 4;
    swim.suspicion_scale = SWIM_LOG10;
    options.nodes = cases[_i].members;
    begin();
    ck_assert_uint_gt(opinions(SUSPECT_FAILED, 11400 * MS, &when), 0);
    ck_assert_int_eq(when, 3 * SIM_SECOND + cases[_i].length);
}
END_TEST

/* No other node shares its suspicion, so it waits 18 periods for a sign that the suspect is alive. The sign comes at 13
 * s. */
START_TEST(a_suspicion_that_nobody_confirms_has_time_to_be_denied) {
    sim_time when = 0;
    swim.confirmations = 3;
    begin();
    ck_assert_uint_eq(opinions(SUSPECT_FAILED, 20 * SIM_SECOND, &when), 0);
}
END_TEST

/* One after another, all four live members get no reply from it, and each of them shortens the suspicion. */
START_TEST(a_suspicion_that_others_confirm_is_short) {
    sim_time suspected, buried = 0;
    swim.confirmations = 3;
    options.fault_count = 0;
    begin();
    cluster_run_until(group, 1500 * MS);
    cluster_crash(group->cluster, 4);
    const struct probe *probe = cluster_run_until_probe(group, PROBE_SUSPECT, 60 * SIM_SECOND);
    suspected = probe->at;
    while ((probe = cluster_run_until_probe(group, PROBE_SUSPECT, 60 * SIM_SECOND)) != NULL) {
        buried = buried == 0 && probe->b == SUSPECT_FAILED ? probe->at : buried;
    }
    ck_assert_int_ge(buried - suspected, 3 * SIM_SECOND);
    ck_assert_int_lt(buried - suspected, 10 * SIM_SECOND);
}
END_TEST

/* Neither the member's target nor the three helpers reply, so its local health drops by three. Its next period takes
 * four times as long, from 3 s to 7 s. */
START_TEST(a_member_that_gets_no_replies_slows_down) {
    swim.awareness = 4;
    swim.suspicion = 10;
    begin();
    cluster_run_until(group, 2999 * MS);
    ck_assert_int_eq(cluster_number(group, 0, "health"), 0);
    cluster_run_until(group, 3 * SIM_SECOND);
    ck_assert_int_eq(cluster_number(group, 0, "health"), 3);
    ck_assert_uint_eq(cluster_count_probes(group, PROBE_SUSPECT, 0), 1);
    cluster_run_until(group, 6999 * MS);
    ck_assert_uint_eq(cluster_count_probes(group, PROBE_SUSPECT, 0), 1);
    cluster_run_until(group, 7 * SIM_SECOND);
    ck_assert_uint_eq(cluster_count_probes(group, PROBE_SUSPECT, 0), 2);
}
END_TEST

/* The helpers report that they cannot reach the crashed member either, so the member that asked them is healthy. */
START_TEST(a_member_whose_helpers_answer_trusts_itself) {
    swim.awareness = 4;
    swim.suspicion = 10;
    options.fault_count = 0;
    begin();
    cluster_run_until(group, 1500 * MS);
    cluster_crash(group->cluster, 4);
    for (sim_time at = 2; at < 20; at++) {
        cluster_run_until(group, at * SIM_SECOND);
        for (node_id node = 0; node < 4; node++) {
            ck_assert_int_eq(cluster_number(group, node, "health"), 0);
        }
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("lifeguard");
    TCase *health = tcase_create("health");
    tcase_add_checked_fixture(health, set_up, tear_down);
    tcase_add_test(health, a_member_that_hears_late_buries_healthy_ones);
    tcase_add_loop_test(health, a_suspicion_can_grow_as_in_memberlist, 0, 4);
    tcase_add_test(health, a_suspicion_that_nobody_confirms_has_time_to_be_denied);
    tcase_add_test(health, a_suspicion_that_others_confirm_is_short);
    tcase_add_test(health, a_member_that_gets_no_replies_slows_down);
    tcase_add_test(health, a_member_whose_helpers_answer_trusts_itself);
    suite_add_tcase(suite, health);
    return suite;
}
