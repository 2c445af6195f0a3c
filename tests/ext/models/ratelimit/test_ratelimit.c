/* Rate limiters: how many requests each algorithm admits at the edge of a window and within one, how accurate a
 * sliding counter is, how several nodes work together, and what a race between two steps costs. */
#include "models/ext/ratelimit/ratelimit.h"
#include "sim/base/draw.h"
#include "sim/base/maths.h"
#include "sim/base/text.h"
#include "tests/models/cluster.h"

#include <math.h>
#include <stdio.h>

#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

/* ---- One node, step by step: a message takes 1 ms ---- */

static struct test_cluster *test;
static struct limiter_params params;
static struct test_options options;

static void begin(int32_t algorithm) {
    params = (struct limiter_params){.algorithm = algorithm, .where = LIMITER_LOCAL, .most = 10, .per = SIM_SECOND};
    options = (struct test_options){.model = &ratelimit_model, .params = &params, .nodes = 1};
    test = cluster_make(&options);
    cluster_begin(test);
}

static void ask(uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        cluster_ask(test, 0, 0, (struct request){.kind = OP_REQUEST, .key = 7});
    }
}

/* Number of requests admitted between the two times. */
static uint32_t count_let_in(sim_time from, sim_time until) {
    uint32_t count = 0;
    cluster_run_until(test, until);
    for (uint32_t i = 0; i < test->reply_count; i++) {
        const struct test_reply *reply = &test->replies[i];
        count += reply->at >= from && reply->at < until && reply->reply.status == REPLY_OK;
    }
    return count;
}

/* Twenty requests arrive 10 ms before a full second, and twenty exactly on it. */
START_TEST(a_fixed_window_lets_in_twice_as_many_at_its_edge) {
    static const uint32_t expected[] = {
        [LIMITER_SLIDING_LOG] = 10, [LIMITER_TOKEN_BUCKET] = 10, [LIMITER_GCRA] = 10,
        [LIMITER_LEAKY_BUCKET] = 1, [LIMITER_FIXED_WINDOW] = 20, [LIMITER_SLIDING_COUNTER] = 10};
    begin(_i);
    cluster_run_until(test, 1989 * MS);
    ask(20);
    cluster_run_until(test, 1999 * MS);
    ask(20);
    ck_assert_uint_eq(count_let_in(0, 2010 * MS), expected[_i]);
    cluster_end(test);
}
END_TEST

/* One request per millisecond. A bucket admits its 10 tokens and the 9 that arrive within the second. */
START_TEST(a_full_bucket_and_what_flows_in_are_nearly_twice_the_limit) {
    static const uint32_t expected[] = {
        [LIMITER_SLIDING_LOG] = 10,  [LIMITER_TOKEN_BUCKET] = 19, [LIMITER_GCRA] = 19,
        [LIMITER_LEAKY_BUCKET] = 10, [LIMITER_FIXED_WINDOW] = 10, [LIMITER_SLIDING_COUNTER] = 10};
    begin(_i);
    cluster_run_until(test, 2 * SIM_SECOND - MS);
    for (uint32_t i = 0; i < 1000; i++) {
        ask(1);
        cluster_run_until(test, 2 * SIM_SECOND + i * MS);
    }
    ck_assert_uint_eq(count_let_in(2 * SIM_SECOND, 3 * SIM_SECOND + MS), expected[_i]);
    cluster_end(test);
}
END_TEST

/* ---- The sliding counter ---- */

/* Errors for a user who sends random requests, `mean` per window: the mean relative error of the estimate, and the
 * share of requests for which the estimate and the true count disagree on whether `limit` is reached. */
struct errors {
    double of_rate, misjudged;
};

static struct errors errors_of_estimate(double mean, int64_t limit) {
    enum { WINDOWS = 4000, MOST = 10000000 };
    static sim_time came[MOST];
    const struct limiter_rule rule = {.per = SIM_SECOND, .algorithm = LIMITER_SLIDING_COUNTER};
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 0), 0);
    struct errors errors = {0, 0};
    int64_t window = 0, count = 0, before = 0;
    uint32_t asked = 0, judged = 0, oldest = 0;
    for (double at = 0; at < WINDOWS && asked < MOST;) {
        at += -maths_log(1 - draw_unit(&draw)) / mean;
        sim_time now = (sim_time)(at * 1e9);
        for (; now / SIM_SECOND > window; window++) {
            before = count;
            count = 0;
        }
        came[asked++] = now;
        count++;
        while (came[oldest] <= now - SIM_SECOND) {
            oldest++;
        }
        int64_t truth = asked - oldest, estimate = window_estimate(&rule, now, before, count);
        if (window > 0) {
            errors.of_rate += fabs((double)(estimate - truth)) / (double)truth;
            errors.misjudged += (estimate > limit) != (truth > limit);
            judged++;
        }
    }
    return (struct errors){errors.of_rate / judged, errors.misjudged / judged};
}

/* If `before` requests came at random, the number in a share s of the window has a standard deviation of sqrt(before
 * s (1 - s)). The mean of sqrt(s (1 - s)) is pi / 8, and the mean deviation of a normal variable is sqrt(2 / pi)
 * times its standard deviation. Together that gives 0.313 / sqrt(mean). So the 6% that Cloudflare measured
 * correspond to users with about 27 requests per window. Rounding down adds a little. */
START_TEST(the_estimate_is_as_wrong_as_chance_makes_it) {
    ck_assert_double_eq_tol(errors_of_estimate(1000, 1000).of_rate, 0.313 / sqrt(1000), 0.001);
    ck_assert_double_eq_tol(errors_of_estimate(27, 27).of_rate, 0.06, 0.006);
}
END_TEST

/* Few requests are misjudged if few users are close to their limit: 0.003% at Cloudflare. */
START_TEST(only_users_near_their_limit_are_misjudged) {
    double at = errors_of_estimate(100, 100).misjudged;
    ck_assert_double_gt(at, 0.05);
    ck_assert_double_lt(at, 0.2);
    ck_assert_double_lt(errors_of_estimate(140, 100).misjudged, 0.001);
    ck_assert_double_lt(errors_of_estimate(65, 100).misjudged, 0.001);
}
END_TEST

/* ---- Whole runs ---- */

static double measure(const char *given, const char *load, const char *faults, const char *metric) {
    struct text text = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"12s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": {\"limiter\": {\"model\": \"ratelimit\", \"nodes\": 3, \"uses\": {\"store\": \"store\"}, "
        "\"params\": {%s}}, \"store\": {\"model\": \"memory\"}}, \"faults\": [%s], "
        "\"workload\": {\"kind\": \"requests\", \"target\": \"limiter\", \"limit\": {\"most\": 10, \"per\": \"1s\"}, "
        "\"keys\": {\"uniform\": {\"count\": 3}}, \"deadline\": \"2s\", \"route\": \"random\", \"until\": \"11s\", "
        "%s}}",
        given, faults, load);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

#define SHARED "\"where\": \"store\""
#define LOAD "\"clients\": 60, \"arrivals\": {\"poisson\": \"150/s\"}"

START_TEST(nodes_that_count_in_a_store_keep_the_limit_together) {
    ck_assert_double_eq(measure(SHARED, LOAD, "", "limit.over.share"), 0);
    ck_assert_double_le(measure(SHARED, LOAD, "", "limit.refused.share"), 0.02);
    ck_assert_double_eq(measure(SHARED, LOAD, "", "limit.burst"), 1);
}
END_TEST

START_TEST(a_read_followed_by_a_write_admits_too_many) {
    ck_assert_double_gt(measure(SHARED ", \"bug\": \"T02\"", LOAD, "", "limit.burst"), 1);
}
END_TEST

static double refused_after_crash(const char *bug) {
    char text[900];
    snprintf(
        text, sizeof text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"12s\", \"network\": {\"latency\": \"40ms\"}, "
        "\"systems\": {\"limiter\": {\"model\": \"ratelimit\", \"uses\": {\"store\": \"store\"}, \"params\": "
        "{\"where\": \"store\", \"algorithm\": \"fixed_window\", \"bug\": \"%s\"}}, \"store\": {\"model\": "
        "\"memory\"}}, "
        "\"faults\": [{\"at\": \"110ms\", \"for\": \"50ms\", \"crash\": \"limiter\"}], \"workload\": {\"kind\": "
        "\"requests\", \"target\": \"limiter\", \"limit\": {\"most\": 10, \"per\": \"1s\"}, "
        "\"keys\": {\"uniform\": {\"count\": 1}}, \"clients\": 1, \"arrivals\": {\"uniform\": \"5/s\"}}}",
        bug);
    return whole_run(text, 1, "limit.refused.share");
}

START_TEST(a_key_without_a_lifetime_locks_its_user_out_for_ever) {
    ck_assert_double_eq(refused_after_crash("none"), 0);
    ck_assert_double_gt(refused_after_crash("T01"), 0.7);
}
END_TEST

#define JUMPS                                                                                                          \
    "{\"at\": \"3s\", \"every\": \"500ms\", \"count\": 10, \"clock-jump\": {\"of\": \"limiter\", \"by\": \"1s\"}}"

START_TEST(a_wall_clock_that_jumps_ahead_expires_all_sessions) {
    ck_assert_double_eq(measure("\"where\": \"local\"", LOAD, JUMPS, "limit.over.share"), 0);
    ck_assert_double_ge(measure("\"where\": \"local\", \"bug\": \"T03\"", LOAD, JUMPS, "limit.burst"), 1.5);
}
END_TEST

#define AWAY "{\"at\": \"4s\", \"for\": \"4s\", \"partition\": {\"isolate\": \"store\"}}"
#define SOON SHARED ", \"patience\": \"50ms\", "

START_TEST(without_its_store_a_limiter_is_open_or_closed) {
    ck_assert_double_eq(measure(SOON "\"when_away\": \"closed\"", LOAD, AWAY, "limit.over.share"), 0);
    ck_assert_double_gt(measure(SOON "\"when_away\": \"open\"", LOAD, AWAY, "limit.burst"), 3);
}
END_TEST

/* Three independent nodes admit three times as many requests. The sooner they share their counts, the fewer they
 * admit. */
START_TEST(nodes_that_tell_each_other_sooner_let_in_less) {
    double late = measure("\"where\": \"synced\", \"sync_every\": \"5s\"", LOAD, "", "limit.burst"),
           soon = measure("\"where\": \"synced\", \"sync_every\": \"20ms\"", LOAD, "", "limit.burst");
    ck_assert_double_gt(late, 2.5);
    ck_assert_double_le(late, 3);
    ck_assert_double_lt(soon, 1.5);
}
END_TEST

/* 400 users send requests while the store is down. When it is back, the reports about these users must leave it enough
 * time for other requests. */
START_TEST(a_store_that_was_down_serves_others_while_it_is_told_of_users) {
    static const char scenario[] =
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"60s\", \"warmup\": \"40s\", \"systems\": "
        "{\"front\": {\"model\": "
        "\"ratelimit\", \"params\": {\"where\": \"synced\"}, \"uses\": {\"store\": \"store\"}}, \"store\": "
        "{\"model\": \"memory\", \"service\": {\"request\": \"10ms\"}}}, \"workloads\": {\"users\": {\"kind\": "
        "\"requests\", \"target\": \"front\", \"clients\": 20, \"arrivals\": {\"uniform\": \"20/s\"}, \"keys\": "
        "{\"uniform\": {\"count\": 1000}}}, \"readers\": {\"kind\": \"kv\", \"target\": \"store\", \"mix\": "
        "{\"read\": 1}, \"arrivals\": {\"uniform\": \"1/s\"}}}, \"faults\": [{\"at\": \"5s\", \"for\": \"20s\", "
        "\"crash\": \"store\"}]}";
    ck_assert_double_eq(whole_run(scenario, 1, "read.availability"), 1);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("limiters");
    TCase *cases = tcase_create("limiters");
    tcase_add_loop_test(cases, a_fixed_window_lets_in_twice_as_many_at_its_edge, 0, 6);
    tcase_add_loop_test(cases, a_full_bucket_and_what_flows_in_are_nearly_twice_the_limit, 0, 6);
    tcase_add_test(cases, the_estimate_is_as_wrong_as_chance_makes_it);
    tcase_add_test(cases, only_users_near_their_limit_are_misjudged);
    tcase_add_test(cases, nodes_that_count_in_a_store_keep_the_limit_together);
    tcase_add_test(cases, a_read_followed_by_a_write_admits_too_many);
    tcase_add_test(cases, a_key_without_a_lifetime_locks_its_user_out_for_ever);
    tcase_add_test(cases, a_wall_clock_that_jumps_ahead_expires_all_sessions);
    tcase_add_test(cases, without_its_store_a_limiter_is_open_or_closed);
    tcase_add_test(cases, nodes_that_tell_each_other_sooner_let_in_less);
    tcase_add_test(cases, a_store_that_was_down_serves_others_while_it_is_told_of_users);
    suite_add_tcase(suite, cases);
    return suite;
}
