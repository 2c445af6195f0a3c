/* Runs that forget what they have measured, and runs that judge a share of their keys: each is compared with the run
 * that keeps everything. */
#include "sim/load/judged.h"
#include "sim/measure/systems/model_metrics.h"
#include "sim/run/run.h"
#include "tests/runs/toy.h"
#ifndef CORE_ALONE
#include "sim/evaluate/evaluate.h"
#include "sim/ext/services/design/journal.h"
#include "sim/judge/result.h"
#endif

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

static struct scenario *scenario_with(const char *format, const char *first, const char *second) {
    char text[2048];
    const char *one = strstr(format, "@1"), *two = strstr(format, "@2");
    snprintf(text, sizeof text, "%.*s%s%.*s%s%s", (int)(one - format), format, first, (int)(two - one - 2), one + 2,
             second, two + 2);
    return scenario_of(text, 1);
}

/* `is_compared`: by name; NULL: all metrics, and the checks. */
static void expect_same(const struct run *one, const struct run *other, bool (*is_compared)(const char *name)) {
    ck_assert_uint_eq(one->trace_hash, other->trace_hash);
    uint32_t compared = 0;
    for (uint32_t m = 0; m < measures_metric_count(one->measures); m++) {
        const char *name = measures_metric_name(one->measures, m);
        for (uint32_t w = 0; w < measures_window_count(one->measures) && (is_compared == NULL || is_compared(name));
             w++) {
            double a = 0, b = 0;
            bool has = measures_value(one->measures, name, measures_window(one->measures, w), &a);
            bool agrees = has == measures_value(other->measures, name, measures_window(other->measures, w), &b);
            ck_assert_msg(agrees && (!has || a == b), "%s in window %u: %.17g and %.17g", name, w, a, b);
            compared += has;
        }
    }
    ck_assert_uint_gt(compared, 40);
    for (uint32_t i = 0; i < one->result->check_count && is_compared == NULL; i++) {
        ck_assert_uint_eq(one->result->checks[i].result.looked_at, other->result->checks[i].result.looked_at);
        ck_assert_str_eq(one->result->checks[i].result.detail, other->result->checks[i].result.detail);
    }
}

static double value_of(const struct run *run, const char *name) {
    double value = 0;
    ck_assert_msg(measures_value(run->measures, name, measures_find_window(run->measures, "all"), &value), "%s", name);
    return value;
}

/* ---- Reads ---- */

static const char *const replicas =
    "{'title': 'stale', 'defaults': 'textbook', 'duration': '10s', 'network': {'latency': {'uniform': ['1ms', '9ms']}},"
    " 'systems': {'db': {'model': 'quorum', 'nodes': 3, 'params': {'n': 3, 'r': 1, 'w': 1}}},"
    " 'workload': {'kind': 'kv', 'clients': 20, 'arrivals': {'poisson': '9000/s'}, 'deadline': '200ms',"
    "              'mix': {'read': 0.9, 'write': 0.1}, 'keys': {'zipf': {'count': 500, 'exponent': 0.99}}@1},"
    " 'faults': [{'at': '8s', 'for': '1s', 'crash': 'db/1'}],"
    " 'expect': [{'check': '@2'}, {'metric': 'read.stale.share', 'window': {'from': '8.5s', 'to': '9.5s'}, 'at_most': "
    "1}]}";

START_TEST(leaving_out_fresh_reads_changes_no_result) {
    struct scenario *scenario = scenario_with(replicas, "", "no-lost-writes");
    struct run *lean = evaluate(scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS, .checks = CHECKS_NO_CLAIMS},
                                &evaluation_of_rows);
    struct run *whole = evaluate(scenario, &(struct run_options){.checks = CHECKS_NO_CLAIMS}, &evaluation_of_rows);
    expect_same(whole, lean, NULL);
    ck_assert_double_gt(whole->result->expectations[1].value, 0);
    ck_assert_double_eq(lean->result->expectations[1].value, whole->result->expectations[1].value);
    ck_assert_uint_lt(load_judged(lean->load)->count, load_count(lean->load) - 10000);
    run_free(lean);
    run_free(whole);
    scenario_free(scenario);
}
END_TEST

/* A cache reports each hit, so its metric has more samples than are kept one by one. */
START_TEST(merging_the_samples_of_a_model_changes_no_result) {
    struct scenario *scenario =
        scenario_of("{'title': 'hits', 'defaults': 'textbook', 'duration': '28s', 'warmup': '3s',"
                    " 'systems': {'cache': {'model': 'cache', 'uses': {'store': 'db'}}, 'db': {'model': 'leader'}},"
                    " 'workload': {'kind': 'kv', 'target': 'cache', 'clients': 10, 'arrivals': {'poisson': '20000/s'}, "
                    "'mix': {'read': 1}},"
                    " 'faults': [{'at': '10s', 'for': '100ms', 'pause': 'cache'}],"
                    " 'expect': [{'metric': 'cache.hits.count', 'window': {'from': '5s', 'to': '6s'}, 'at_least': 1}]}",
                    1);
    struct run *lean = evaluate(scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS}, &evaluation_of_rows);
    struct run *whole = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    expect_same(whole, lean, NULL);
    ck_assert_double_eq(lean->result->expectations[0].value, whole->result->expectations[0].value);
    ck_assert_uint_lt(4 * measures_own(lean->measures, 0, 0)->count, measures_own(whole->measures, 0, 0)->count);
    run_free(lean);
    run_free(whole);
    scenario_free(scenario);
}
END_TEST

/* ---- A share of the keys ---- */

static const char *const clicks =
    "{'title': 'clicks', 'defaults': 'textbook', 'duration': '30s', 'network': {'latency': {'uniform': ['0.1ms', "
    "'0.3ms']}}, 'systems': {"
    " 'api': {'model': 'service', 'nodes': 2, 'params': {'threads': 4},"
    "         'endpoints': {'click': [{'publish': 'jobs.clicks'}, {'write': 'db.a'}, {'write': 'db.b'}]}},"
    " 'counter': {'model': 'service', 'params': {'threads': 8}, 'consumes': {'jobs.clicks': [@1]}},"
    " 'jobs': {'model': 'queue', 'params': {'visibility': '2s'}}, 'db': {'model': 'leader'}},"
    " 'workload': {'kind': 'api', 'target': 'api', 'clients': 20, 'arrivals': {'poisson': '1000/s'}, 'from': '1s',"
    "              'until': '27s', 'keys': {'uniform': {'count': 5000}}, 'judged': @2},"
    " 'faults': [{'at': '2s', 'for': '25s', 'crash': 'counter'}, {'at': '5s', 'for': '1s', 'crash': 'api/1'}],"
    " 'expect': [{'check': 'at-least-once', 'of': 'click', 'in': 'db.clicks'}]}";

static bool is_of_all_keys(const char *name) {
    static const char *const parts[] = {"latency", "availability", "throughput", "outage", "backlog", "threads.wait"};
    bool is = false;
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        is = is || strstr(name, parts[i]) != NULL;
    }
    return is;
}

/* The consumer is down for so long that its messages are packed, and must be unpacked. */
START_TEST(a_share_of_the_keys_changes_neither_the_run_nor_its_usual_metrics) {
    const char *steps = "{'increment': 'db.clicks'}";
    struct scenario *all = scenario_with(clicks, steps, "1"), *some = scenario_with(clicks, steps, "0.1");
    struct run *whole = evaluate(all, &(struct run_options){0}, &evaluation_of_rows),
               *kept = evaluate(some, &(struct run_options){0}, &evaluation_of_rows);
    struct run *lean = evaluate(some, &(struct run_options){.keep = KEEP_ONLY_METRICS}, &evaluation_of_rows);
    expect_same(whole, lean, is_of_all_keys);
    expect_same(kept, lean, NULL);
#ifndef CORE_ALONE
    ck_assert_uint_gt(journal_of(lean->cluster)->last_change, 80000);
#endif
    ck_assert_int_eq(result_verdict(lean->result), VERDICT_HOLDS);
    ck_assert_uint_eq(load_history(kept->load)->count, load_count(whole->load));
    /* 500 of 5,000 keys, with a standard deviation of 21. */
    ck_assert_double_eq_tol(value_of(lean, "db.clicks/effect.count") / value_of(whole, "db.clicks/effect.count"), 0.1,
                            0.02);
    run_free(whole);
    run_free(kept);
    run_free(lean);
    scenario_free(all);
    scenario_free(some);
}
END_TEST

static const char *const counts =
    "{'title': 'counts', 'defaults': 'textbook', 'duration': '6s', 'systems': {"
    " 'api': {'model': 'service', 'endpoints': {'click': [@1]}}, 'db': {'model': 'leader'}},"
    " 'workload': {'kind': 'api', 'target': 'api', 'clients': 5, 'arrivals': {'poisson': '500/s'}, 'from': '1s',"
    "              'until': '5s', 'keys': {'uniform': {'count': 200}}, 'judged': 0.2},"
    " 'faults': [{'at': '2s', 'for': '100ms', 'pause': 'db'}],"
    " 'expect': [{'check': '@2', 'of': 'click', 'in': 'db.clicks'}]}";

/* With a drawn key, a judged request changes a key whose other changes the journal does not have. */
START_TEST(a_share_of_the_keys_convicts_only_wrong_designs) {
    static const struct {
        const char *steps;
        enum verdict verdict;
    } designs[] = {{"{'increment': 'db.clicks'}", VERDICT_HOLDS},
                   {"{'increment': 'db.clicks', 'key': {'uniform': {'count': 50}}}", VERDICT_HOLDS},
                   {"{'write': 'db.clicks', 'key': {'uniform': {'count': 50}}}", VERDICT_HOLDS},
                   {"{'insert': 'db.clicks', 'key': 'id'}", VERDICT_HOLDS},
                   {"{'increment': 'db.clicks'}, {'increment': 'db.clicks'}", VERDICT_VIOLATED},
                   {"{'read': 'db.clicks', 'if_missing': [{'write': 'db.clicks'}]}", VERDICT_VIOLATED}};
    struct scenario *scenario = scenario_with(counts, designs[_i].steps, "exactly-once");
    struct run *run = evaluate(scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS}, &evaluation_of_rows);
    ck_assert_int_eq(run->result->expectations[0].verdict, designs[_i].verdict);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

START_TEST(a_share_that_cannot_be_judged_is_refused_once) {
    static const char *const cases[][2] = {
        {"\"workload\": {\"kind\": \"kv\", \"judged\": 0}", "expected at least 0.01%"},
        {"\"workload\": {\"kind\": \"kv\", \"judged\": 2}", "from 0 to 1"},
        {"\"workload\": {\"kind\": \"append\", \"judged\": 0.5}", "a transaction joins several keys"},
        {"\"workloads\": {\"a\": {\"kind\": \"kv\", \"judged\": 0.5}, \"b\": {\"kind\": \"kv\"}}", "expected 50%"}};
    char text[256];
    struct text errors = {0};
    snprintf(text, sizeof text,
             "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"1s\", \"systems\": {\"db\": {\"model\": "
             "\"raft\"}}, %s}",
             cases[_i][0]);
    ck_assert_ptr_null(scenario_parse(text, strlen(text), "t.json",
                                      &(struct scenario_options){.models = toy_and_registry()}, &errors));
    const char *found = strstr(errors.bytes, cases[_i][1]);
    ck_assert_msg(found != NULL && strstr(found, ".judged") == NULL, "%s", errors.bytes);
    text_free(&errors);
}
END_TEST

/* ---- Memory ---- */

static size_t bytes_of(struct run *run) {
    return world_state(run->world)->used + load_history_bytes(run->load) + measures_bytes(run->measures);
}

/* Quantiles are exact for 10,000 operations here, instead of a million. Each operation that is kept takes 72 bytes. */
START_TEST(a_lean_run_does_not_grow_with_its_length) {
    struct scenario *scenario = scenario_of(
        "{'title': 'long', 'defaults': 'textbook', 'duration': '500s', 'systems': {'web': {'model': 'station'}},"
        " 'workload': {'kind': 'requests', 'clients': 10, 'arrivals': {'poisson': '1000/s'}}}",
        1);
    struct run *run = evaluation_begin(scenario, &(struct run_options){.keep = KEEP_ONLY_METRICS}, &evaluation_of_rows);
    run->measures_config.most_exact = 10000;
    run_until(run, 150 * SIM_SECOND);
    size_t before = bytes_of(run);
    run_until(run, 500 * SIM_SECOND);
    ck_assert_uint_le(bytes_of(run), before + 10000);
    evaluation_finish(run);
    ck_assert_double_eq_tol(value_of(run, "request.throughput"), 1000, 10);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

/* ---- Progress ---- */

static bool note_progress(void *context, const struct run_progress *progress) {
    *(struct so_far *)context = progress->so_far;
    return true;
}

START_TEST(the_progress_has_the_results_so_far) {
    struct scenario *scenario =
        scenario_of("{'title': 'short', 'defaults': 'textbook', 'duration': '20s', 'warmup': '5s', 'network': "
                    "{'latency': {'uniform': ['1ms', '9ms']}},"
                    " 'systems': {'web': {'model': 'station'}},"
                    " 'workload': {'kind': 'requests', 'clients': 10, 'arrivals': {'poisson': '100/s'}, 'until': '19s',"
                    "              'deadline': '17200us'}}",
                    1);
    struct so_far last = {0};
    struct run *run = evaluate(scenario, &(struct run_options){.progress = note_progress, .progress_context = &last},
                               &evaluation_of_rows);
    ck_assert_double_eq(last.availability, value_of(run, "request.availability"));
    ck_assert_double_lt(last.availability, 1);
    ck_assert_double_eq_tol(last.latency_p99_s / value_of(run, "request.latency.p99"), 1, 0.001);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("lean runs");
    TCase *tests = tcase_create("lean");
    tcase_set_timeout(tests, 120);
    tcase_add_test(tests, leaving_out_fresh_reads_changes_no_result);
    tcase_add_test(tests, a_share_of_the_keys_changes_neither_the_run_nor_its_usual_metrics);
    tcase_add_loop_test(tests, a_share_of_the_keys_convicts_only_wrong_designs, 0, 6);
    tcase_add_loop_test(tests, a_share_that_cannot_be_judged_is_refused_once, 0, 4);
    tcase_add_test(tests, merging_the_samples_of_a_model_changes_no_result);
    tcase_add_test(tests, a_lean_run_does_not_grow_with_its_length);
    tcase_add_test(tests, the_progress_has_the_results_so_far);
    suite_add_tcase(suite, tests);
    return suite;
}
