/* A cache in front of a store, in whole runs of small scenarios. A round trip to the cache takes 2 ms, a round trip
 * from there to the store takes 2 ms more, and the store's work takes 10 ms. */
#include "models/registry.h"
#include "sim/base/text.h"

#include <stdio.h>
#include <string.h>

#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#define DATABASE                                                                                                       \
    "\"data\": {\"model\": \"leader\", \"cores\": 4, \"service\": {\"request\": \"10ms\"},"                            \
    " \"params\": {\"failover\": \"never\"}}"

struct plan {
    const char *params, *mix, *keys, *rate, *faults, *store; /* NULL: see below */
    int nodes, existing_keys;
};

/* Returns the metric after a run of 20 s. Clients read and write from 1 s on. */
static double measure(struct plan plan, const char *metric) {
    struct text text = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"20s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": {\"memory\": {\"model\": \"cache\", \"nodes\": %d, \"uses\": {\"store\": %s}, "
        "\"params\": {%s}}, " DATABASE "}, \"faults\": [%s], \"workload\": {\"kind\": \"kv\", \"target\": "
        "\"memory\", \"clients\": 20, \"arrivals\": {\"poisson\": \"%s\"}, \"mix\": %s, \"keys\": %s, "
        "\"existing_keys\": %d, \"from\": \"1s\", \"until\": \"18s\", \"deadline\": \"2s\"}}",
        plan.nodes > 0 ? plan.nodes : 1, plan.store != NULL ? plan.store : "\"data\"", plan.params,
        plan.faults != NULL ? plan.faults : "", plan.rate != NULL ? plan.rate : "200/s",
        plan.mix != NULL ? plan.mix : "{\"read\": 1}", plan.keys != NULL ? plan.keys : "{\"uniform\": {\"count\": 1}}",
        plan.existing_keys);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

#define NOTHING_IS_HELD "\"negative_ttl\": \"100s\"" /* caches the fact that a key has no value */

/* ---- Reading ---- */

START_TEST(a_hit_takes_one_round_trip_and_a_miss_the_store_s_time_too) {
    struct plan plan = {.params = NOTHING_IS_HELD};
    ck_assert_double_eq_tol(measure(plan, "read.latency.p50"), 0.002, 1e-9);
    ck_assert_double_eq_tol(measure(plan, "read.latency.max"), 0.014, 1e-9);
}
END_TEST

START_TEST(what_is_not_there_is_asked_for_again_unless_that_is_held) {
    struct plan plan = {.params = ""};
    ck_assert_double_eq(measure(plan, "cache.hit.share.mean"), 0);
    plan.params = NOTHING_IS_HELD;
    ck_assert_double_ge(measure(plan, "cache.hit.share.mean"), 0.99);
}
END_TEST

#define TEN "{\"uniform\": {\"count\": 10}}"

/* Four of ten keys have a value at the start. Each of these is loaded once, and then 40% of the reads hit. */
START_TEST(what_the_store_holds_at_the_start_is_loaded_once) {
    struct plan plan = {.params = "\"stampede\": \"lock\", \"ttl\": \"100s\"", .keys = TEN, .existing_keys = 10};
    ck_assert_double_eq(measure(plan, "cache.loads.count"), 10);
    plan.existing_keys = 4;
    double share = measure(plan, "cache.hit.share.mean"); /* bounds: four standard deviations for 3400 reads */
    ck_assert_double_ge(share, 0.366);
    ck_assert_double_le(share, 0.434);
}
END_TEST

/* Every second operation deletes a key. From then on the key is empty, and each read loads it again. Before that, each
 * key has half a hit on average: 5 of 170 reads. */
START_TEST(a_deleted_value_is_gone) {
    struct plan plan = {.params = "\"stampede\": \"lock\"", .keys = TEN, .existing_keys = 10, .rate = "20/s"};
    plan.mix = "{\"read\": 0.5, \"delete\": 0.5}";
    ck_assert_double_le(measure(plan, "cache.hit.share.mean"), 0.15);
}
END_TEST

/* Only the model `memory` starts empty, like a cache. */
START_TEST(every_store_holds_data_at_the_start) {
    for (uint32_t i = 0; i < model_registry_count; i++) {
        const struct model *model = model_registry[i];
        bool is_store = (model->operations & 1u << OP_WRITE) != 0 && model->peek != NULL && model->uses == NULL;
        if (!is_store || strcmp(model->name, "memory") == 0) {
            continue;
        }
        char scenario[768];
        snprintf(
            scenario, sizeof scenario,
            "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"10s\", \"systems\": {\"front\": "
            "{\"model\": \"cache\", \"params\": "
            "{\"stampede\": \"lock\"}, \"uses\": {\"store\": \"store\"}}, \"store\": {\"model\": \"%s\", \"nodes\": "
            "%d}}, \"workload\": {\"kind\": \"kv\", \"target\": \"front\", \"mix\": {\"read\": 1}, \"keys\": " TEN
            ", \"arrivals\": {\"uniform\": \"100/s\"}, \"from\": \"5s\"}}",
            model->name, model->is_single ? 1 : 3);
        ck_assert_msg(whole_run(scenario, 1, "cache.loads.count") == 10, "%s", model->name);
    }
}
END_TEST

START_TEST(a_node_redirects_what_another_one_owns) {
    struct plan plan = {
        .params = NOTHING_IS_HELD ", \"stampede\": \"lock\"", .nodes = 3, .keys = "{\"uniform\": {\"count\": 30}}"};
    ck_assert_double_eq(measure(plan, "read.availability"), 1);
    ck_assert_double_eq(measure(plan, "cache.loads.count"), 30);
    ck_assert_double_eq_tol(measure(plan, "read.latency.p50"), 0.004, 1e-9);
}
END_TEST

/* ---- The stampede ---- */

static const struct {
    const char *params;
    double most_loads, most_together; /* limits on the loads of a key that expires three times */
} cures[] = {
    {"\"stampede\": \"lock\"", 5, 1},    {"\"stampede\": \"lease\", \"lease\": \"1s\"", 5, 1},
    {"\"stampede\": \"early\"", 55, 40}, /* most of them at the start, when there is no value to refresh yet */
    {"\"stampede\": \"refresh\"", 6, 1}, {"\"stampede\": \"revalidate\", \"stale_for\": \"10s\"", 5, 1},
};

#define HOT ", \"negative_ttl\": \"5s\""

START_TEST(without_a_cure_all_readers_ask_the_store) {
    struct plan plan = {.params = "\"stampede\": \"nothing\"" HOT, .rate = "2000/s"};
    ck_assert_double_ge(measure(plan, "cache.stampede.max"), 15);
    ck_assert_double_ge(measure(plan, "cache.loads.count"), 60);
}
END_TEST

START_TEST(with_a_cure_few_readers_ask_the_store) {
    char params[160];
    snprintf(params, sizeof params, "%s" HOT, cures[_i].params);
    struct plan plan = {.params = params, .rate = "2000/s"};
    double loads = measure(plan, "cache.loads.count");
    ck_assert_double_ge(loads, 3);
    ck_assert_double_le(loads, cures[_i].most_loads);
    ck_assert_double_le(measure(plan, "cache.stampede.max"), cures[_i].most_together);
}
END_TEST

/* ---- Room ---- */

#define CROWDED "\"negative_ttl\": \"100s\", \"capacity\": \"50B\", "
#define MANY "{\"zipf\": {\"count\": 1000, \"exponent\": 1}}"

START_TEST(what_is_read_often_stays) {
    struct plan plan = {.keys = MANY, .rate = "300/s"};
    plan.params = CROWDED "\"eviction\": \"lru\"";
    double lru = measure(plan, "cache.hit.share.mean");
    ck_assert_double_ge(measure(plan, "cache.evictions.count"), 100);
    plan.params = CROWDED "\"eviction\": \"lfu\"";
    double lfu = measure(plan, "cache.hit.share.mean");
    plan.params = CROWDED "\"eviction\": \"tinylfu\"";
    double tiny = measure(plan, "cache.hit.share.mean");
    ck_assert_double_ge(lru, 0.3);
    ck_assert_double_ge(lfu, lru);
    ck_assert_double_ge(tiny, lru + 0.05);
}
END_TEST

/* ---- Writing ---- */

#define HALVES "{\"read\": 0.5, \"write\": 0.5}"
#define SOME "{\"uniform\": {\"count\": 50}}"

START_TEST(a_value_that_was_written_through_is_held) {
    struct plan plan = {.mix = HALVES, .keys = SOME, .rate = "100/s"};
    plan.params = "\"writes\": \"invalidate\"";
    double dropped = measure(plan, "cache.hit.share.mean");
    plan.params = "\"writes\": \"through\"";
    ck_assert_double_ge(measure(plan, "cache.hit.share.mean"), 0.9);
    ck_assert_double_le(dropped, 0.6);
}
END_TEST

START_TEST(write_back_answers_at_once_and_writes_a_key_once_for_many_writes) {
    struct plan plan = {.mix = HALVES, .rate = "200/s", .params = "\"writes\": \"back\", \"flush_every\": \"1s\""};
    ck_assert_double_eq_tol(measure(plan, "write.latency.max"), 0.002, 1e-9);
    ck_assert_double_eq(measure(plan, "write.lost"), 0);
    ck_assert_double_le(measure(plan, "messages_per_op"), 2.1);
}
END_TEST

#define BACK "\"writes\": \"back\", \"flush_every\": \"500ms\""
#define KILLED "{\"at\": \"10s\", \"for\": \"1s\", \"crash\": \"memory/1\"}"

START_TEST(a_dead_node_takes_along_what_only_it_had) {
    struct plan plan = {.mix = HALVES, .keys = "{\"uniform\": {\"count\": 5000}}", .nodes = 3, .faults = KILLED};
    plan.params = BACK;
    ck_assert_double_ge(measure(plan, "write.lost"), 3);
    plan.params = BACK ", \"copies\": 1";
    ck_assert_double_eq(measure(plan, "write.lost"), 0);
}
END_TEST

/* The store's reply is lost. The cache does not know whether the store has the write until it asks again. */
START_TEST(a_write_of_unknown_outcome_leaves_no_old_value) {
    struct plan plan = {.mix = HALVES, .keys = SOME, .params = "\"stampede\": \"lock\""};
    plan.faults = "{\"at\": \"5s\", \"for\": \"3s\", \"degrade\": {\"from\": \"data\", \"to\": \"memory\", \"loss\": "
                  "0.5}}";
    ck_assert_double_le(measure(plan, "write.availability"), 0.97);
    ck_assert_double_eq(measure(plan, "read.stale.share"), 0);
    ck_assert_double_ge(measure(plan, "cache.hit.share.mean"), 0.2);
}
END_TEST

/* An open circuit breaker replies at once, even to a caller that would retry forever. */
START_TEST(a_value_is_held_while_its_store_cannot_be_watched) {
    struct plan plan = {.mix = "{\"read\": 0.9, \"write\": 0.1}", .keys = SOME};
    plan.params = "\"writes\": \"through\", \"watch\": true";
    plan.store = "{\"system\": \"data\", \"deadline\": \"100ms\", \"breaker\": {\"of_last\": 5, \"for\": \"2s\"}}";
    plan.faults = "{\"at\": \"5s\", \"for\": \"3s\", \"crash\": \"data/1\"}";
    ck_assert_double_le(measure(plan, "write.availability"), 0.9);
    ck_assert_double_ge(measure(plan, "read.availability"), 0.9);
}
END_TEST

/* The store runs at a tenth of its capacity. The backlog from its downtime does not keep it from serving new writes. */
START_TEST(a_store_that_was_down_serves_again_within_a_second) {
    static const char scenario[] =
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"70s\", \"systems\": {\"redis\": {\"model\": "
        "\"cache\", \"uses\": "
        "{\"store\": "
        "{\"system\": \"postgres\", \"retries\": {\"attempts\": 3, \"timeout\": \"300ms\"}}}}, \"postgres\": "
        "{\"model\": "
        "\"leader\", \"cores\": 1, \"service\": {\"request\": \"10ms\"}, \"params\": {\"failover\": \"never\"}}}, "
        "\"workload\": {\"kind\": \"kv\", \"target\": \"redis\", \"clients\": 20, \"arrivals\": {\"poisson\": "
        "\"10/s\"}, "
        "\"mix\": {\"write\": 1}, \"keys\": {\"uniform\": {\"count\": 1000}}}, "
        "\"faults\": [{\"at\": \"10s\", \"for\": \"40s\", \"crash\": \"postgres\"}]}";
    double total = whole_run(scenario, 1, "outage.total");
    ck_assert_double_ge(total, 39.9);
    ck_assert_double_le(total, 41);
}
END_TEST

/* Half of the keys are written during 30 s without a database. Afterwards the database gets all these writes at
 * once, while readers of other keys need it too. */
START_TEST(a_store_that_was_down_serves_readers_while_a_cache_writes_back) {
    static const char scenario[] =
        "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"70s\", \"warmup\": \"50s\", \"systems\": "
        "{\"redis\": {\"model\": "
        "\"cache\", \"params\": {\"writes\": \"back\"}, \"uses\": {\"store\": {\"system\": \"postgres\", "
        "\"retries\": {\"attempts\": 3, \"timeout\": \"300ms\"}}}}, \"postgres\": {\"model\": \"leader\", "
        "\"service\": {\"request\": \"10ms\"}, \"params\": {\"failover\": \"never\"}}}, \"workload\": {\"kind\": "
        "\"kv\", \"target\": \"redis\", \"clients\": 20, \"arrivals\": {\"poisson\": \"20/s\"}}, \"faults\": "
        "[{\"at\": \"10s\", \"for\": \"30s\", \"crash\": \"postgres\"}]}";
    ck_assert_double_eq(whole_run(scenario, 1, "read.availability"), 1);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("cache");
    TCase *tests = tcase_create("cache");
    tcase_set_timeout(tests, 60);
    tcase_add_test(tests, a_hit_takes_one_round_trip_and_a_miss_the_store_s_time_too);
    tcase_add_test(tests, what_is_not_there_is_asked_for_again_unless_that_is_held);
    tcase_add_test(tests, what_the_store_holds_at_the_start_is_loaded_once);
    tcase_add_test(tests, a_deleted_value_is_gone);
    tcase_add_test(tests, every_store_holds_data_at_the_start);
    tcase_add_test(tests, a_node_redirects_what_another_one_owns);
    tcase_add_test(tests, without_a_cure_all_readers_ask_the_store);
    tcase_add_loop_test(tests, with_a_cure_few_readers_ask_the_store, 0, (int)(sizeof cures / sizeof cures[0]));
    tcase_add_test(tests, what_is_read_often_stays);
    tcase_add_test(tests, a_value_that_was_written_through_is_held);
    tcase_add_test(tests, write_back_answers_at_once_and_writes_a_key_once_for_many_writes);
    tcase_add_test(tests, a_dead_node_takes_along_what_only_it_had);
    tcase_add_test(tests, a_write_of_unknown_outcome_leaves_no_old_value);
    tcase_add_test(tests, a_value_is_held_while_its_store_cannot_be_watched);
    tcase_add_test(tests, a_store_that_was_down_serves_again_within_a_second);
    tcase_add_test(tests, a_store_that_was_down_serves_readers_while_a_cache_writes_back);
    suite_add_tcase(suite, tests);
    return suite;
}
