/* Branches of a run: they start from the same state, and continue with randomness as good as that of another seed. */
#include "sim/run/branch.h"
#include "tests/runs/toy.h"

#include <math.h>
#include <string.h>

#include "tests/support/check_main.h"

static struct run *begin(const char *text, sim_time until) {
    struct run *run = run_prepare(scenario_of(text, 1), &(struct run_options){0});
    run_advance(run, until, UINT64_MAX);
    return run;
}

static void end(struct run *run) {
    struct scenario *scenario = (struct scenario *)run->scenario;
    run_free(run);
    scenario_free(scenario);
}

static uint64_t hash_of_future(struct run *run, const struct snapshot *from, uint64_t number) {
    run_restore(run, from);
    run_choose_future(run, number);
    run_advance(run, run->scenario->duration, UINT64_MAX);
    return world_hash(run->world);
}

START_TEST(a_future_is_its_number) {
    struct run *run = begin("{'title': 'futures', 'defaults': 'textbook', 'duration': '2s', 'network': {'latency': "
                            "{'exponential': {'mean': '1ms'}}},"
                            " 'systems': {'store': {'model': 'raft', 'nodes': 3, 'disk': {'sync': '1ms'}}},"
                            " 'workload': {'kind': 'kv', 'clients': 3, 'arrivals': {'poisson': '100/s'},"
                            "  'mix': {'read': 0.5, 'write': 0.5}}}",
                            SIM_SECOND);
    struct snapshot *now = run_save(run, NULL);
    uint64_t first = hash_of_future(run, now, 1), second = hash_of_future(run, now, 2);
    ck_assert(first != second);
    ck_assert(hash_of_future(run, now, 1) == first);
    snapshot_free(now);
    end(run);
}
END_TEST

/* A branch and a scenario can set the same random seed for the continuation. */
START_TEST(a_scenario_may_name_its_future) {
    static const char *const forms[] = {"", "'reseed': {'from': '1s', 'seed': 7},"};
    uint64_t hashes[2];
    for (int i = 0; i < 2; i++) {
        struct text text = {0};
        text_add(&text,
                 "{'title': 'futures', 'defaults': 'textbook', 'duration': '2s', %s 'network': {'latency': "
                 "{'exponential': {'mean': '1ms'}}},"
                 " 'systems': {'store': {'model': 'raft', 'nodes': 3, 'disk': {'sync': '1ms'}}},"
                 " 'workload': {'kind': 'kv', 'clients': 3, 'arrivals': {'poisson': '100/s'},"
                 "  'mix': {'read': 0.5, 'write': 0.5}}}",
                 forms[i]);
        struct run *run = begin(text.bytes, i == 0 ? SIM_SECOND : 0);
        if (i == 0) {
            run_choose_future(run, 7);
        }
        /* The same holds if the run advances one event at a time. */
        while (run_advance(run, run->scenario->duration, 1) == 1) {
        }
        hashes[i] = world_hash(run->world);
        end(run);
        text_free(&text);
    }
    ck_assert_uint_eq(hashes[0], hashes[1]);
}
END_TEST

enum { FUTURES = 400 };

/* The mean of this many exponential times is off by more than a fifth once in 15,000 tries. */
static void assert_mean(double sum, double mean) {
    ck_assert_msg(fabs(sum / FUTURES - mean) < 0.2 * mean, "%g instead of %g", sum / FUTURES, mean);
}

/* After three seconds of an exponential wait, the remaining time is distributed like a new wait. */
START_TEST(the_rest_of_a_random_wait_is_drawn_again) {
    struct run *run = begin("{'title': 'futures', 'defaults': 'textbook', 'duration': '1000s', 'systems': {'app': "
                            "{'model': 'station', 'nodes': 1}},"
                            " 'faults': [{'name': 'kill', 'random': {'mean_gap': '10s', 'mean_length': '2s'},"
                            "  'crash': 'app/1'}]}",
                            3 * SIM_SECOND);
    struct snapshot *now = run_save(run, NULL);
    uint32_t before = cluster_occurrence_count(run->cluster);
    double gaps = 0, lengths = 0;
    for (uint64_t i = 1; i <= FUTURES; i++) {
        run_restore(run, now);
        run_choose_future(run, i);
        while (cluster_occurrence_count(run->cluster) == before ||
               cluster_occurrence(run->cluster, before)->end == SIM_NEVER) {
            ck_assert_uint_eq(run_advance(run, run->scenario->duration, 1), 1);
        }
        const struct fault_occurrence *kill = cluster_occurrence(run->cluster, before);
        gaps += (double)(kill->start - 3 * SIM_SECOND) / 1e9;
        lengths += (double)(kill->end - kill->start) / 1e9;
    }
    assert_mean(gaps, 10);
    assert_mean(lengths, 2);
    snapshot_free(now);
    end(run);
}
END_TEST

/* If a fault with a random end is active, its end is drawn again, and the old one is void. */
START_TEST(a_random_end_is_drawn_again) {
    struct run *run = begin("{'title': 'futures', 'defaults': 'textbook', 'duration': '10000s', 'systems': {'app': "
                            "{'model': 'station', 'nodes': 1}},"
                            " 'faults': [{'name': 'kill', 'random': {'mean_gap': '1ms', 'mean_length': '100s'},"
                            "  'crash': 'app/1'}]}",
                            SIM_SECOND);
    ck_assert_uint_eq(cluster_occurrence_count(run->cluster), 1);
    ck_assert_int_eq(cluster_occurrence(run->cluster, 0)->end, SIM_NEVER);
    struct snapshot *now = run_save(run, NULL);
    double lengths = 0;
    for (uint64_t i = 1; i <= FUTURES; i++) {
        run_restore(run, now);
        run_choose_future(run, i);
        for (sim_time until = 2 * SIM_SECOND; cluster_occurrence(run->cluster, 0)->end == SIM_NEVER;
             until += SIM_SECOND) {
            run_advance(run, until, UINT64_MAX);
        }
        lengths += (double)(cluster_occurrence(run->cluster, 0)->end - SIM_SECOND) / 1e9;
    }
    assert_mean(lengths, 100);
    snapshot_free(now);
    end(run);
}
END_TEST

/* If jitter has begun, the new delay ends within the remaining range. */
START_TEST(jitter_stays_within_its_bounds) {
    struct run *run = begin(
        "{'title': 'futures', 'defaults': 'textbook', 'duration': '20s', 'systems': {'app': {'model': 'station', "
        "'nodes': 1}},"
        " 'faults': [{'name': 'kill', 'at': '1s', 'jitter': '9s', 'every': '100s', 'for': '1s', 'crash': 'app/1'}]}",
        SIM_SECOND / 2);
    for (sim_time at = SIM_SECOND; cluster_occurrence_count(run->cluster) == 0; at += SIM_SECOND) {
        struct snapshot *now = run_save(run, NULL);
        for (uint64_t i = 1; i <= 50; i++) {
            run_restore(run, now);
            run_choose_future(run, i);
            run_advance(run, run->scenario->duration, UINT64_MAX);
            ck_assert_uint_eq(cluster_occurrence_count(run->cluster), 1);
            sim_time start = cluster_occurrence(run->cluster, 0)->start;
            ck_assert(start >= at - SIM_SECOND && start >= SIM_SECOND && start <= 10 * SIM_SECOND);
        }
        run_restore(run, now);
        run_advance(run, at, UINT64_MAX);
        snapshot_free(now);
    }
    end(run);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("study/run/test_futures");
    TCase *tcase = tcase_create("futures");
    tcase_add_test(tcase, a_future_is_its_number);
    tcase_add_test(tcase, a_scenario_may_name_its_future);
    tcase_add_test(tcase, the_rest_of_a_random_wait_is_drawn_again);
    tcase_add_test(tcase, a_random_end_is_drawn_again);
    tcase_add_test(tcase, jitter_stays_within_its_bounds);
    suite_add_tcase(suite, tcase);
    return suite;
}
