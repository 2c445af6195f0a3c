/* Raft under random faults: the correct protocol is never reported, and each broken rule is caught by the corresponding
 * invariant. */
#include "sim/check/checks.h"
#include "tests/models/raft_random_faults.h"
#include "tests/support/amount.h"
#include "tests/support/check_main.h"

enum { SEEDS = 300, SEEDS_A_TEST = 20 };

static bool is_right(const struct random_faults_result *result) {
    return result->broken == 0 && result->stale == 0 && result->made_progress && result->is_converged &&
           result->counted >= (int64_t)result->acknowledged && result->counted <= (int64_t)result->asked;
}

static struct random_faults_result survive(const struct random_faults_options *options) {
    struct random_faults_result result = random_faults_run(options);
    ck_assert_msg(is_right(&result),
                  "seed %llu: invariants %#x, stale replies %u, progress %d, converged %d, acknowledged %u, "
                  "counted %lld, asked %u",
                  (unsigned long long)options->seed, result.broken, result.stale, result.made_progress,
                  result.is_converged, result.acknowledged, (long long)result.counted, result.asked);
    return result;
}

START_TEST(correct_raft_survives_random_faults) {
    uint32_t leaders = 0, crashes = 0;
    for (uint64_t seed = (uint64_t)_i * SEEDS_A_TEST + 1; seed <= ((uint64_t)_i + 1) * SEEDS_A_TEST; seed++) {
        struct random_faults_result result = survive(&(struct random_faults_options){.seed = seed});
        leaders += result.leaders;
        crashes += result.crashes;
    }
    ck_assert_uint_gt(leaders, 2 * SEEDS_A_TEST);
    ck_assert_uint_gt(crashes, 5 * SEEDS_A_TEST);
}
END_TEST

START_TEST(correct_raft_survives_torn_writes_and_full_disks) {
    uint64_t spoilt_writes = 0;
    for (uint64_t seed = 1; seed <= 2 * SEEDS_A_TEST; seed++) {
        spoilt_writes +=
            survive(&(struct random_faults_options){
                        .seed = seed, .tears_writes = _i != 1, .fills_disks = _i != 0, .is_hasty = seed % 2 == 0})
                .spoilt_writes;
    }
    ck_assert_uint_gt(spoilt_writes, 5 * SEEDS_A_TEST);
}
END_TEST

START_TEST(correct_raft_survives_torn_writes_with_snapshots) {
    uint32_t installed = 0;
    for (uint64_t seed = 1; seed <= 2 * SEEDS_A_TEST; seed++) {
        installed += survive(&(struct random_faults_options){
                                 .seed = seed, .tears_writes = true, .snapshots = true, .is_hasty = seed % 2 == 0})
                         .installed;
    }
    ck_assert_uint_gt(installed, 5 * SEEDS_A_TEST);
}
END_TEST

/* With these two seeds, a snapshot once reached the disk without the truncation of the log that conflicts with it. */
START_TEST(torn_write_leaves_no_snapshot_before_another_log) {
    survive(&(struct random_faults_options){.seed = 1906, .tears_writes = true, .snapshots = true, .is_hasty = true});
    survive(&(struct random_faults_options){.seed = 2329, .tears_writes = true, .snapshots = true, .is_hasty = true});
}
END_TEST

START_TEST(correct_raft_survives_late_messages) {
    for (uint64_t seed = 1; seed <= SEEDS_A_TEST; seed++) {
        survive(&(struct random_faults_options){.seed = seed,
                                                .is_late = true,
                                                .is_hasty = true,
                                                .plain_protocol = seed % 2 == 0,
                                                .members = seed % 4 == 3});
    }
}
END_TEST

START_TEST(correct_raft_survives_changes_of_members) {
    uint32_t changes = 0, transfers = 0, installed = 0;
    for (uint64_t seed = 1; seed <= 2 * SEEDS_A_TEST; seed++) {
        struct random_faults_result result = survive(&(struct random_faults_options){.seed = seed,
                                                                                     .members = true,
                                                                                     .snapshots = seed % 2 == 0,
                                                                                     .tears_writes = seed % 3 == 0,
                                                                                     .is_hasty = seed % 5 == 0});
        changes += result.changes;
        transfers += result.transfers;
        installed += result.installed;
    }
    ck_assert_uint_gt(changes, 5 * SEEDS_A_TEST);
    ck_assert_uint_gt(transfers, 2 * SEEDS_A_TEST);
    ck_assert_uint_gt(installed, SEEDS_A_TEST);
}
END_TEST

/* Signs of a broken rule: an invariant, or what clients see. */
enum symptom { SYMPTOM_STALE_READ = INVARIANT_COUNT, SYMPTOM_MISCOUNT, SYMPTOM_DIVERGENCE };

static uint32_t symptoms_of(const struct random_faults_result *result) {
    bool is_miscounted = result->counted < (int64_t)result->acknowledged || result->counted > (int64_t)result->asked;
    return result->broken | (result->stale > 0 ? 1u << SYMPTOM_STALE_READ : 0) |
           (is_miscounted ? 1u << SYMPTOM_MISCOUNT : 0) | (!result->is_converged ? 1u << SYMPTOM_DIVERGENCE : 0);
}

static const char *symptom_name(uint32_t symptom) {
    return symptom == SYMPTOM_STALE_READ   ? "fresh reads"
           : symptom == SYMPTOM_MISCOUNT   ? "exact counts"
           : symptom == SYMPTOM_DIVERGENCE ? "convergence"
                                           : invariant_name((enum invariant_kind)symptom);
}

/* A broken rule, the faults that reveal it, and the invariant that it violates. One of the seeds 1 to `within` must
 * reveal it. Rules that random faults rarely reveal have their own tests: R02 in test_raft.c; R14, R21 and R22 in
 * test_raft_changes.c; R11 as a scenario. */
static const struct {
    struct random_faults_options options;
    uint32_t breaks; /* an invariant or a symptom */
    uint64_t within;
} broken_rules[] = {
    {{.bug = RF_BUG_R01, .one_by_one = true, .plain_protocol = true, .is_hasty = true},
     INVARIANT_LEADER_COMPLETENESS,
     200},
    {{.bug = RF_BUG_R03, .plain_protocol = true, .is_hasty = true}, INVARIANT_ELECTION_SAFETY, 20},
    {{.bug = RF_BUG_R05}, INVARIANT_LEADER_COMPLETENESS, 10},
    {{.bug = RF_BUG_R06}, INVARIANT_STATE_MACHINE_SAFETY, 10},
    {{.bug = RF_BUG_R08, .snapshots = true, .tears_writes = true, .crashes_only = true},
     INVARIANT_LEADER_COMPLETENESS,
     100},
    {{.bug = RF_BUG_R09, .snapshots = true, .is_hasty = true, .is_late = true, .nodes = 5}, SYMPTOM_DIVERGENCE, 200},
    {{.bug = RF_BUG_R10, .snapshots = true}, INVARIANT_LOG_MATCHING, 20},
    {{.bug = RF_BUG_R12}, SYMPTOM_STALE_READ, 10},
    {{.bug = RF_BUG_R13}, SYMPTOM_STALE_READ, 10},
    {{.bug = RF_BUG_R16, .is_hasty = true}, INVARIANT_LEADER_COMPLETENESS, 20},
    {{.bug = RF_BUG_R17, .is_hasty = true, .is_late = true}, INVARIANT_ELECTION_SAFETY, 100},
    {{.bug = RF_BUG_R18}, SYMPTOM_STALE_READ, 5},
    {{.bug = RF_BUG_R19, .crashes_only = true}, INVARIANT_LEADER_COMPLETENESS, 10},
    {{.bug = RF_BUG_R20, .snapshots = true}, INVARIANT_STATE_MACHINE_SAFETY, 10},
    {{.bug = RF_BUG_R26}, SYMPTOM_MISCOUNT, 2},
    {{.bug = RF_BUG_R30, .snapshots = true}, INVARIANT_STATE_MACHINE_SAFETY, 20},
    {{.bug = RF_BUG_OVERWRITE_LEADER_LOG}, INVARIANT_LEADER_APPEND_ONLY, 5},
};

enum { BROKEN_RULES = sizeof broken_rules / sizeof broken_rules[0] };

START_TEST(broken_rule_is_caught) {
    struct random_faults_options options = broken_rules[_i].options;
    uint32_t wanted = 1u << broken_rules[_i].breaks;
    uint64_t seed = 0;
    uint32_t broken = 0;
    while (seed < broken_rules[_i].within && !(broken & wanted)) {
        options.seed = ++seed;
        struct random_faults_result result = random_faults_run(&options);
        broken = symptoms_of(&result);
    }
    ck_assert_msg(broken & wanted, "no violation of %s in %llu seeds", symptom_name(broken_rules[_i].breaks),
                  (unsigned long long)seed);

    /* With the same faults and the correct rule, nothing is found. */
    options.bug = RF_BUG_NONE;
    struct random_faults_result result = random_faults_run(&options);
    ck_assert_uint_eq(symptoms_of(&result), 0);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("raft under random faults");
    TCase *cases = tcase_create("random faults");
    tcase_set_timeout(cases, 60);
    tcase_add_loop_test(cases, correct_raft_survives_random_faults, 0,
                        (amount_is_all() ? SEEDS : SEEDS / 5) / SEEDS_A_TEST);
    tcase_add_loop_test(cases, correct_raft_survives_torn_writes_and_full_disks, 0, 3);
    tcase_add_test(cases, correct_raft_survives_torn_writes_with_snapshots);
    tcase_add_test(cases, torn_write_leaves_no_snapshot_before_another_log);
    tcase_add_test(cases, correct_raft_survives_late_messages);
    tcase_add_test(cases, correct_raft_survives_changes_of_members);
    tcase_add_loop_test(cases, broken_rule_is_caught, 0, BROKEN_RULES);
    suite_add_tcase(suite, cases);
    return suite;
}
