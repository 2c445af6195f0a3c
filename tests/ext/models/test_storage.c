/* The storage engine, compared with a plain array, through splits, merges, checkpoints and crashes; and the cost of
 * its reads and writes. */
#include "sim/base/text.h"
#include "tests/models/cluster.h"

#include "models/ext/storage/storage.h"

#include <math.h>

#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

static const struct storage_params kinds[] = {
    {.engine = STORAGE_BTREE},
    {.engine = STORAGE_LSM, .compaction = STORAGE_LEVELLED},
    {.engine = STORAGE_LSM, .compaction = STORAGE_TIERED},
    {.engine = STORAGE_LSM, .compaction = STORAGE_TIERED, .fanout = 20},
    {.engine = STORAGE_BTREE, .buffer_pages = 30}, /* more pages than the cache has */
};
enum { KINDS = 5, KEYS = 300 };

static struct test_cluster *test;
static struct storage_params params;
static uint64_t sequence;

static void begin(int kind, int64_t rows) {
    params = kinds[kind];
    params.page = 512;
    params.cache_pages = 2;
    params.buffer_pages = params.buffer_pages > 0 ? params.buffer_pages : 2;
    params.fanout = params.fanout > 0 ? params.fanout : 2;
    params.bloom_bits = 10;
    params.rows = rows;
    params.piece = 1024;
    struct test_options options = {.model = &storage_model, .params = &params, .nodes = 1, .latency_ns = MS};
    test = cluster_make(&options);
    cluster_begin(test);
    sequence = 0;
}

static struct reply ask(struct request request) {
    request.session = 1;
    request.sequence = request.kind == OP_READ ? 0 : request.sequence > 0 ? request.sequence : ++sequence;
    const struct test_reply *reply = cluster_call(test, 0, 0, request, cluster_now(test) + SIM_SECOND);
    ck_assert_ptr_nonnull(reply);
    ck_assert_int_eq(reply->reply.status, REPLY_OK);
    return reply->reply;
}

static int64_t get(uint64_t key) {
    return ask((struct request){.kind = OP_READ, .key = key}).value;
}

static void restart(void) {
    cluster_crash(test->cluster, 0);
    cluster_restart(test->cluster, 0);
}

static uint64_t next_random(uint64_t *state) {
    *state = probe_hash(*state, 1);
    return *state >> 8;
}

/* A third of the writes delete their key. Row sizes differ, and some rows take more than a page. */
START_TEST(what_was_written_is_there_after_thousands_of_changes_and_crashes) {
    int64_t expected[KEYS] = {0};
    uint64_t random = 7;
    begin(_i, 100);
    for (int i = 0; i < 6000; i++) {
        uint64_t key = next_random(&random) % KEYS;
        uint32_t bytes = (uint32_t)(next_random(&random) % (key % 50 == 0 ? 1500 : 150));
        switch (next_random(&random) % 6) {
        case 0:
            expected[key] += 5;
            ck_assert_int_eq(
                ask((struct request){.kind = OP_INCREMENT, .key = key, .value = 5, .value_bytes = bytes}).value,
                expected[key]);
            break;
        case 1:
            ck_assert_int_eq(get(key), expected[key]);
            break;
        default:
            expected[key] = next_random(&random) % 3 == 0 ? 0 : i + 1;
            ask((struct request){.kind = OP_WRITE, .key = key, .value = expected[key], .value_bytes = bytes});
        }
        if (i % 500 == 499) {
            restart();
        }
    }
    for (uint64_t key = 0; key < KEYS; key++) {
        ck_assert_int_eq(get(key), expected[key]);
    }
    ck_assert_int_lt(cluster_number(test, 0, "pages on disk"), 1000); /* pages are reused */
    cluster_end(test);
}
END_TEST

START_TEST(retry_after_a_restart_counts_once) {
    begin(_i, 0);
    struct request increment = {.kind = OP_INCREMENT, .key = 5, .value = 10, .sequence = 1};
    sequence = 1;
    ck_assert_int_eq(ask(increment).value, 10);
    for (uint64_t key = 10; key < 60; key++) { /* so that the log before it is truncated */
        ask((struct request){.kind = OP_WRITE, .key = key, .value = 1, .value_bytes = 100});
    }
    restart();
    ck_assert_int_eq(ask(increment).value, 10);
    ck_assert_int_eq(get(5), 10);
    cluster_end(test);
}
END_TEST

/* The crash tears the log's last record. The first write afterwards has to truncate it, but the disk is full at that
 * moment. */
START_TEST(the_torn_end_of_the_log_goes_before_anything_is_appended) {
    static const struct selector node = {.kind = SELECT_NODE, .system = UINT32_MAX};
    static const struct selector_group first = {&node, 1};
    const struct fault_config faults[] = {
        {.name = "tear", .kind = FAULT_TORN_WRITE, .at = 20 * MS, .length = 5 * MS, .targets = first},
        {.name = "full", .kind = FAULT_FULL_DISK, .at = 20 * MS, .length = 40 * MS, .targets = first}};
    params = (struct storage_params){.page = 512, .cache_pages = 100, .buffer_pages = 100, .piece = 1024};
    struct test_options options = {.model = &storage_model,
                                   .params = &params,
                                   .nodes = 1,
                                   .latency_ns = MS,
                                   .sync_ns = 5 * MS,
                                   .seed = (uint64_t)_i,
                                   .faults = faults,
                                   .fault_count = 2};
    test = cluster_make(&options);
    cluster_begin(test);
    cluster_run_until(test, 17 * MS);
    cluster_ask(test, 0, 0, (struct request){.kind = OP_WRITE, .key = 1, .value = 1});
    cluster_run_until(test, 30 * MS);
    const struct test_reply *reply =
        cluster_call(test, 0, 0, (struct request){.kind = OP_WRITE, .key = 2, .value = 2}, 50 * MS);
    ck_assert_int_eq(reply->reply.status, REPLY_FAIL);
    cluster_run_until(test, 70 * MS);
    sequence = 0;
    ask((struct request){.kind = OP_WRITE, .key = 3, .value = 3});
    restart();
    ck_assert_int_eq(get(2), 0);
    ck_assert_int_eq(get(3), 3);
    cluster_end(test);
}
END_TEST

/* Two rows fit on a page, and one page fits into the cache. The third row's log record is durable at 20 ms. The row
 * evicts the first page, but the disk is full then. The checkpoint after the fifth row has to write that page again. */
START_TEST(an_evicted_page_that_the_disk_rejects_is_written_by_the_next_checkpoint) {
    static const struct selector node = {.kind = SELECT_NODE, .system = UINT32_MAX};
    const struct fault_config full = {
        .name = "full", .kind = FAULT_FULL_DISK, .at = 17 * MS, .length = 10 * MS, .targets = {&node, 1}};
    params = (struct storage_params){.page = 512, .cache_pages = 1, .buffer_pages = 3, .piece = 1024};
    struct test_options options = {.model = &storage_model,
                                   .params = &params,
                                   .nodes = 1,
                                   .latency_ns = MS,
                                   .sync_ns = 5 * MS,
                                   .faults = &full,
                                   .fault_count = 1};
    test = cluster_make(&options);
    cluster_begin(test);
    sequence = 0;
    for (uint64_t key = 1; key <= 5; key++) {
        ask((struct request){.kind = OP_WRITE, .key = key, .value = 10, .value_bytes = 200});
        cluster_run_until(test, key < 3 ? cluster_now(test) : (int64_t)key * 20 * MS);
    }
    cluster_run_until(test, SIM_SECOND);
    restart();
    for (uint64_t key = 1; key <= 5; key++) {
        ck_assert_int_eq(get(key), 10);
    }
    cluster_end(test);
}
END_TEST

/* In each of fifty rounds, one byte of every record changes. Replies may be wrong, but the database must reply. */
START_TEST(a_database_starts_from_a_garbled_disk) {
    static const struct selector node = {.kind = SELECT_NODE, .system = UINT32_MAX};
    const struct fault_config fault = {.name = "garble",
                                       .kind = FAULT_CORRUPT_DISK,
                                       .schedule = FAULT_EVERY,
                                       .at = SIM_SECOND,
                                       .every = MS,
                                       .count = 50,
                                       .records = 100000,
                                       .targets = {&node, 1}};
    params = kinds[_i];
    params.page = 512;
    params.cache_pages = params.fanout = 2;
    params.buffer_pages = params.buffer_pages > 0 ? params.buffer_pages : 2;
    params.rows = 100;
    params.piece = 1024;
    struct test_options options = {
        .model = &storage_model, .params = &params, .nodes = 1, .latency_ns = MS, .faults = &fault, .fault_count = 1};
    test = cluster_make(&options);
    cluster_begin(test);
    for (uint64_t key = 10; key < 60; key++) { /* so that there is a root */
        ask((struct request){.kind = OP_WRITE, .key = key, .value = 1, .value_bytes = 100});
    }
    cluster_run_until(test, 1100 * MS);
    restart();
    get(5);
    cluster_end(test);
}
END_TEST

/* ---- Cost ---- */

static double measure_kind(const char *kind, const char *settings, const char *keys, const char *metric) {
    struct text text = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"10s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": "
        "{\"store\": {\"model\": \"storage\", \"disk\": {\"read\": \"5ms\", \"sync\": \"3ms\", \"throughput\": "
        "\"100GB/s\"}, \"params\": {%s}}}, \"workload\": {\"kind\": \"kv\", \"target\": \"store\", \"clients\": 2, "
        "\"arrivals\": {\"uniform\": \"20/s\"}, \"mix\": {\"%s\": 1}, \"keys\": %s, \"from\": \"2s\"}}",
        settings, kind, keys);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

static double measure(const char *settings, const char *keys, const char *metric) {
    return measure_kind("read", settings, keys, metric);
}

START_TEST(a_page_that_is_not_in_the_cache_takes_a_read_of_the_disk) {
    const char *one_key = "{\"uniform\": {\"count\": 1}}", *all = "{\"sequential\": {\"count\": 10000}}";
    ck_assert_double_eq_tol(measure("\"rows\": 10000", one_key, "read.latency.max"), 0.007, 1e-6);
    ck_assert_double_eq_tol(measure("\"rows\": 10000", one_key, "read.latency.p50"), 0.002, 1e-6);
    ck_assert_double_eq(measure("\"rows\": 10000", one_key, "storage.read.misses.sum"), 1);
    /* A page has 33 rows, so every 33rd of 160 consecutive keys needs another page. */
    ck_assert_double_eq(measure("\"rows\": 10000", all, "storage.read.misses.sum"), 5);
    /* The tree has leaves and one level above them. */
    ck_assert_double_eq(measure("\"rows\": 8000", one_key, "storage.read.pages.mean"), 2);
}
END_TEST

/* 160 operations alternate between two pages of 33 rows: after 33 operations the second page replaces the first one,
 * after 66 the first one replaces the second, and so on, four times. */
START_TEST(a_cache_can_be_smaller_than_the_buffer_for_writes) {
    const char *keys = "{\"sequential\": {\"count\": 66}}", *one = "\"rows\": 66, \"cache_pages\": 1",
               *two = "\"rows\": 66, \"cache_pages\": 2",
               *lsm = "\"rows\": 66, \"cache_pages\": 1, \"engine\": \"lsm\"";
    ck_assert_double_eq(measure_kind("read", one, keys, "storage.read.misses.sum"), 5);
    ck_assert_double_eq(measure_kind("read", two, keys, "storage.read.misses.sum"), 2);
    ck_assert_double_eq(measure_kind("read", lsm, keys, "storage.read.misses.sum"), 5);
    ck_assert_double_eq(measure_kind("write", one, keys, "storage.write_backs.sum"), 4);
    ck_assert_double_eq(measure_kind("write", one, keys, "storage.flush.bytes.sum"), 4 * 4096);
    ck_assert_double_eq(measure_kind("write", two, keys, "storage.flush.bytes.sum"), 0);
    ck_assert_double_eq(measure_kind("write", lsm, keys, "storage.flush.bytes.sum"), 0);
}
END_TEST

/* ---- Data models ---- */

/* Runs an application in front of a database with such data. */
static double ask_questions(const char *data, const char *more, const char *metric) {
    struct text text = {0};
    text_add(&text,
             "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"3s\", \"network\": {\"latency\": "
             "\"1ms\"}, \"inputs\": "
             "{\"graph\": {\"users\": 200, \"followers\": {\"power\": {\"least\": 5}}}}, \"systems\": {\"app\": "
             "{\"model\": \"application\", \"uses\": {\"database\": \"db\"}, \"params\": {\"data\": \"%s\"}}, \"db\": "
             "{\"model\": \"storage\", \"disk\": {\"throughput\": \"10MB/s\"}, \"params\": {\"data\": \"%s\"%s}}}, "
             "\"workload\": {\"kind\": \"questions\", \"target\": \"app\", \"clients\": 5, \"arrivals\": "
             "{\"uniform\": \"200/s\"}, \"from\": \"1s\"}}",
             data, data, more);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

static const struct {
    const char *data;
    double order, timeline, friends; /* time that the application waits for the database */
} designs[] = {{"relational", 1, 1, 1},
               {"key-value", 2, 2, 2},
               {"document", 1, 2, 2},
               {"wide-column", 1, 1, 2},
               {"graph", 1, 1, 1}};
enum { DESIGNS = sizeof designs / sizeof designs[0] };

START_TEST(each_data_model_takes_its_own_round_trips) {
    const char *data = designs[_i].data;
    ck_assert_double_eq(ask_questions(data, "", "application.order.rounds.mean"), designs[_i].order);
    ck_assert_double_eq(ask_questions(data, "", "application.timeline.rounds.mean"), designs[_i].timeline);
    ck_assert_double_eq(ask_questions(data, "", "application.friends.rounds.mean"), designs[_i].friends);
    ck_assert_double_eq_tol(ask_questions(data, "", "page.latency.p50"), 0.002 + 0.002 * designs[_i].order, 1e-4);
}
END_TEST

/* 2000 posts of 324 bytes take 0.07 s to write at 10 MB/s. Depending on the locks, readers of the table have to wait
 * or not. */
START_TEST(a_locked_table_holds_up_its_readers_alone) {
    const char *locked = ", \"new_field\": \"locked\", \"new_field_at\": \"2s\"",
               *online = ", \"new_field\": \"online\", \"new_field_at\": \"2s\"";
    ck_assert_double_ge(ask_questions("relational", locked, "timeline.latency.max"), 0.05);
    ck_assert_double_le(ask_questions("relational", locked, "page.latency.max"), 0.03);
    ck_assert_double_le(ask_questions("relational", online, "timeline.latency.max"), 0.03);
    ck_assert_double_ge(ask_questions("relational", online, "storage.field.time.max"), 0.05);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("storage");
    TCase *tcase = tcase_create("storage");
    tcase_add_loop_test(tcase, what_was_written_is_there_after_thousands_of_changes_and_crashes, 0, KINDS);
    tcase_add_loop_test(tcase, retry_after_a_restart_counts_once, 0, KINDS);
    tcase_add_loop_test(tcase, the_torn_end_of_the_log_goes_before_anything_is_appended, 1, 9);
    tcase_add_test(tcase, an_evicted_page_that_the_disk_rejects_is_written_by_the_next_checkpoint);
    tcase_add_loop_test(tcase, a_database_starts_from_a_garbled_disk, 0, KINDS);
    tcase_add_test(tcase, a_page_that_is_not_in_the_cache_takes_a_read_of_the_disk);
    tcase_add_test(tcase, a_cache_can_be_smaller_than_the_buffer_for_writes);
    tcase_add_loop_test(tcase, each_data_model_takes_its_own_round_trips, 0, DESIGNS);
    tcase_add_test(tcase, a_locked_table_holds_up_its_readers_alone);
    suite_add_tcase(suite, tcase);
    return suite;
}
