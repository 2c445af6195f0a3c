/* The page's searches: the limit of a server is known, and a weak spot must break in a plain run of its text. */
#include "models/registry.h"
#include "sim/evaluate/evaluate.h"
#include "sim/format/json.h"
#include "sim/judge/result.h"
#include "sim/run/run.h"
#include "tests/support/amount.h"
#include "tests/support/check_main.h"
#include "viz/ext/workbench/search.h"

#include <stdlib.h>
#include <string.h>

/* In these texts, ' stands for ". */
static const char server[] =
    "// one core\n{'title': 't', 'defaults': 'textbook', 'duration': '20s', 'systems': {'api': {'model': 'station', "
    "'service': {'request': '10ms'}}},\n"
    "'workload': {'kind': 'requests', 'target': 'api', 'clients': 5, 'arrivals': {'uniform': "
    "'20/s'}, 'deadline': '100ms'}}";

#define CLICKS(steps)                                                                                                  \
    "{'title': 't', 'defaults': 'textbook', 'duration': '12s', 'systems': {\n"                                         \
    "'api': {'model': 'service', 'endpoints': {'click': [{'publish': 'queue.clicks'}]}},\n"                            \
    "'queue': {'model': 'queue', 'params': {'visibility': '2s'}}, // it delivers again\n"                              \
    "'counter': {'model': 'service', 'consumes': {'queue.clicks': [" steps "]}},\n"                                    \
    "'stats': {'like': 'postgres'}},\n"                                                                                \
    "'workload': {'kind': 'api', 'target': 'api', 'clients': 5, 'arrivals': {'poisson': '10/s'}, 'from': '1s', "       \
    "'until': '8s', 'mix': {'click': 1}},\n"                                                                           \
    "'faults': [\n {'name': 'own', 'at': '0s', 'for': '1ms', 'pause': 'api'}, // harmless\n],\n"                       \
    "'expect': [{'check': 'at-most-once', 'of': 'click', 'in': 'stats.clicks'}]}"

struct watcher {
    uint32_t calls, most; /* `most` 0: it never stops the search */
    double share;
};

static bool on_progress(void *context, double share, const char *words) {
    struct watcher *watcher = context;
    ck_assert(share >= watcher->share && share <= 1 && words[0] != '\0');
    watcher->share = share;
    return ++watcher->calls != watcher->most;
}

static cJSON *search(void (*how)(const struct search_order *, struct json_writer *), const char *quoted,
                     uint32_t most) {
    const struct model_list models = {model_registry, model_registry_count};
    struct watcher watcher = {.most = most};
    struct text text = {0}, out = {0};
    for (const char *at = quoted; *at != '\0'; at++) {
        text_add(&text, "%c", *at == '\'' ? '"' : *at);
    }
    how(&(struct search_order){"t.json", text.bytes, &models, on_progress, &watcher},
        &(struct json_writer){.out = &out});
    ck_assert(most == 0 || watcher.calls == most);
    cJSON *answer = cJSON_Parse(out.bytes);
    text_free(&text);
    text_free(&out);
    return answer;
}

static const char *words_of(const cJSON *answer, const char *key) {
    ck_assert_msg(cJSON_IsString(json_get(answer, key)), "no %s in %s", key, cJSON_PrintUnformatted(answer));
    return json_get(answer, key)->valuestring;
}

static struct scenario *read_text(const cJSON *answer) {
    const struct model_list models = {model_registry, model_registry_count};
    const char *text = words_of(answer, "text");
    struct text errors = {0};
    struct scenario *scenario =
        scenario_parse(text, strlen(text), "t.json", &(struct scenario_options){.models = &models}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&errors);
    return scenario;
}

START_TEST(a_core_that_takes_10_ms_serves_100_a_second) {
    static const char start[] = "99% of the requests succeed up to ";
    cJSON *answer = search(search_limit, server, 0);
    ck_assert_int_eq(strncmp(words_of(answer, "lead"), start, strlen(start)), 0);
    ck_assert_double_eq_tol(strtod(words_of(answer, "lead") + strlen(start), NULL), 100, 2.5);
    ck_assert_ptr_nonnull(strstr(words_of(answer, "cause"), "cores of api/1"));
    ck_assert_ptr_nonnull(strstr(words_of(answer, "text"), "// one core"));
    struct scenario *scenario = read_text(answer);
    ck_assert(scenario->workloads[0].rate > 100 && scenario->workloads[0].rate < 104);
    scenario_free(scenario);
    cJSON_Delete(answer);
}
END_TEST

/* Four cores of 2 ms serve 2,000 a second. */
START_TEST(a_long_run_is_shortened_and_the_limit_is_not_above_the_cores) {
    static const char start[] = "99% of the requests succeed up to 1,";
    cJSON *answer = search(search_limit,
                           "{'title': 't', 'defaults': 'textbook', 'duration': '2min', 'systems': {'api': {'model': "
                           "'station', 'cores': 4, "
                           "'service': {'request': '2ms'}}}, 'workload': {'kind': 'requests', 'target': 'api', "
                           "'clients': 100, 'arrivals': {'poisson': '100/s'}}}",
                           0);
    ck_assert_msg(strncmp(words_of(answer, "lead"), start, strlen(start)) == 0, "%s", words_of(answer, "lead"));
    ck_assert_double_ge(strtod(words_of(answer, "lead") + strlen(start), NULL), 880);
    ck_assert_ptr_nonnull(strstr(words_of(answer, "cause"), "the run now lasts 20 s"));
    ck_assert_ptr_nonnull(strstr(words_of(answer, "text"), "\"defaults\": \"textbook\", \"duration\": \"20s\""));
    cJSON_Delete(answer);
}
END_TEST

/* One core of 5 ms serves 200 a second. The database serves 20, so it needs 2.5 s to fill the cache. */
START_TEST(a_cache_is_warmed_and_the_cold_limit_is_named) {
    static const char start[] = "99% of the requests succeed up to ";
    cJSON *answer = search(
        search_limit,
        "{'title': 't', 'defaults': 'textbook', 'duration': '11s', 'systems': {'api': {'model': 'service', 'cores': 1, "
        "'endpoints': "
        "{'get': [{'compute': '5ms'}, {'read': 'cache.t', 'if_missing': [{'read': 'db.t'}, {'write': 'cache.t'}]}]}}, "
        "'cache': {'model': 'memory'}, 'db': {'like': 'postgres', 'cores': 1, 'service': {'request': '50ms'}}}, "
        "'tables': {'db.t': {'filled': true}}, 'workload': {'kind': 'api', 'target': 'api', 'from': '1s', "
        "'clients': 5, 'arrivals': {'uniform': '20/s'}, 'keys': {'uniform': {'count': 50}}}}",
        0);
    ck_assert_double_eq_tol(strtod(words_of(answer, "lead") + strlen(start), NULL), 200, 10);
    ck_assert_ptr_nonnull(strstr(words_of(answer, "cause"), "An empty cache allows only"));
    cJSON_Delete(answer);
}
END_TEST

START_TEST(a_checkout_without_goals_charges_without_an_order) {
    cJSON *answer = search(search_weak_spot,
                           "{'title': 't', 'defaults': 'textbook', 'duration': '12s', 'systems': {'api': {'model': "
                           "'service', 'endpoints': "
                           "{'buy': [{'call': 'bank'}, {'insert': 'db.orders', 'key': 'id'}]}}, 'bank': {'model': "
                           "'provider'}, 'db': {'like': 'postgres'}}, 'workload': {'kind': 'api', 'target': 'api', "
                           "'clients': 5, 'arrivals': {'poisson': '10/s'}}}",
                           0);
    ck_assert_ptr_nonnull(strstr(words_of(answer, "lead"), "executed by bank, but not written to db.orders"));
    struct scenario *scenario = read_text(answer);
    ck_assert_uint_eq(scenario->expectation_count, 1);
    ck_assert_str_eq(scenario->expectations[0].subject, "all-or-none");
    scenario_free(scenario);
    cJSON_Delete(answer);
}
END_TEST

START_TEST(a_weak_spot_is_the_user_s_text_with_one_more_fault) {
    cJSON *answer = search(search_weak_spot, CLICKS("{'increment': 'stats.clicks'}"), 0);
    ck_assert_ptr_nonnull(strstr(words_of(answer, "lead"), "counted twice"));
    ck_assert_ptr_nonnull(strstr(words_of(answer, "text"), "// it delivers again"));
    ck_assert_ptr_nonnull(strstr(words_of(answer, "text"), "// harmless"));
    struct scenario *scenario = read_text(answer);
    ck_assert_uint_eq(scenario->fault_count, 2);
    ck_assert_double_eq(scenario->workloads[0].rate, 10);
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    ck_assert_int_eq(result_verdict(run->result), VERDICT_VIOLATED);
    run_free(run);
    scenario_free(scenario);
    cJSON_Delete(answer);
}
END_TEST

START_TEST(a_correct_design_is_not_accused) {
    cJSON *answer = search(search_weak_spot,
                           CLICKS("{'transaction': 'stats', 'do': [{'insert': 'stats.seen', 'key': 'id', 'if_exists': "
                                  "[{'return': 'ok'}]}, {'increment': 'stats.clicks'}]}"),
                           0);
    ck_assert_str_eq(words_of(answer, "lead"), "No weak spot was found");
    ck_assert(cJSON_IsNull(json_get(answer, "text")));
    cJSON_Delete(answer);
}
END_TEST

START_TEST(a_search_can_be_stopped_and_refuses_a_wrong_text) {
    cJSON *stopped = search(_i == 0 ? search_limit : search_weak_spot, server, 2),
          *wrong = search(_i == 0 ? search_limit : search_weak_spot, "{", 0);
    ck_assert_str_eq(words_of(stopped, "error"), "The search ended early.");
    ck_assert_ptr_nonnull(strstr(words_of(wrong, "error"), "errors"));
    cJSON_Delete(stopped);
    cJSON_Delete(wrong);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("search");
    TCase *tests = tcase_create("search");
    tcase_set_timeout(tests, 120);
    tcase_add_test(tests, a_core_that_takes_10_ms_serves_100_a_second);
    tcase_add_test(tests, a_weak_spot_is_the_user_s_text_with_one_more_fault);
    tcase_add_loop_test(tests, a_search_can_be_stopped_and_refuses_a_wrong_text, 0, 2);
    if (!amount_is_few()) {
        tcase_add_test(tests, a_long_run_is_shortened_and_the_limit_is_not_above_the_cores);
        tcase_add_test(tests, a_cache_is_warmed_and_the_cold_limit_is_named);
        tcase_add_test(tests, a_correct_design_is_not_accused);
        tcase_add_test(tests, a_checkout_without_goals_charges_without_an_order);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
