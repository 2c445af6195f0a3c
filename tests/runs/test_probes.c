/* Recorded probes can be read as they were published, and restarts cost almost no memory. */
#include "sim/base/draw.h"
#include "sim/base/extensions.h"
#include "sim/run/run.h"

#include "sim/evaluate/evaluate.h"
#include "tests/runs/toy.h"

#include "tests/support/check_main.h"

#include <stdio.h>

enum { NODES = 3, MOST = 200000 };

static struct arena stream, state;
static struct probes probes;
static struct probe *published;
static uint32_t count;
static sim_time now;

static void set_up(void) {
    arena_init(&stream, "the probes", (size_t)1 << 30);
    arena_init(&state, "the logs", (size_t)1 << 30);
    probes_begin(&probes, &stream, &state, NODES);
    published = calloc(MOST, sizeof *published);
    count = 0;
    now = 0;
}

static void tear_down(void) {
    free(published);
    arena_free_all(&stream);
    arena_free_all(&state);
}

static void publish(node_id node, enum probe_kind kind, uint64_t a, uint64_t b, uint64_t c) {
    ck_assert_uint_lt(count, MOST);
    published[count] = (struct probe){now, node, kind, {{a, b, c}}, 0};
    probes_keep(&probes, &published[count++]);
}

static void assert_as_published(void) {
    struct probe_reader reader = probes_read(&probes, NODES);
    struct probe probe;
    for (uint32_t i = 0; i < count; i++) {
        const struct probe *was = &published[i];
        ck_assert(probes_next(&reader, &probe));
        ck_assert_msg(probe.at == was->at && probe.node == was->node && probe.kind == was->kind && probe.a == was->a &&
                          probe.b == was->b && probe.c == was->c,
                      "probe %u of kind %d: %llu, %llu, %llu instead of %llu, %llu, %llu", i, (int)was->kind,
                      (unsigned long long)probe.a, (unsigned long long)probe.b, (unsigned long long)probe.c,
                      (unsigned long long)was->a, (unsigned long long)was->b, (unsigned long long)was->c);
    }
    ck_assert(!probes_next(&reader, &probe));
    probes_end(&reader);
}

static uint64_t term_of(uint64_t index, uint64_t other) {
    return index < other ? 1 : 2;
}

static uint64_t hash_of(uint64_t index, uint64_t other) {
    return 1000 * term_of(index, other) + index;
}

/* Boots a node with the entries `from` to `to`. Entries from `other` on have a different term. */
static void boot(uint64_t from, uint64_t to, uint64_t other) {
    now += SIM_SECOND;
    publish(1, PROBE_LOG_RESET, 0, 0, 0);
    for (uint64_t i = from; i <= to; i++) {
        publish(1, PROBE_APPEND, i, term_of(i, other), hash_of(i, other));
    }
    now += SIM_MILLISECOND;
    publish(1, PROBE_COMMIT, to, 1, 0);
    for (uint64_t i = from; i <= to; i++) {
        publish(1, PROBE_APPLY, i, 0, hash_of(i, other));
    }
}

START_TEST(a_boot_with_the_known_log_takes_a_few_records) {
    boot(1, 1000, UINT64_MAX);
    uint32_t first = probes.count;
    for (int i = 0; i < 20; i++) {
        boot(1, 1000, UINT64_MAX);
    }
    ck_assert_uint_le(probes.count, first + 20 * 4);
    assert_as_published();
}
END_TEST

START_TEST(what_a_disk_brought_back_otherwise_is_read_as_it_was) {
    boot(1, 500, UINT64_MAX);
    boot(1, 200, UINT64_MAX); /* shorter */
    boot(1, 500, 300);        /* another end */
    boot(1, 500, 300);
    boot(1, 500, 1); /* another log */
    boot(0, 0, 1);
    boot(400, 600, 1); /* earlier entries are in a snapshot */
    boot(900, 1000, 1);
    boot(1, 10, 1);
    ck_assert_uint_lt(probes.count, count / 2);
    assert_as_published();
}
END_TEST

/* As Paxos recovers. */
static void boot_entry_by_entry(uint64_t length, uint64_t ballot) {
    now += SIM_SECOND;
    publish(1, PROBE_LOG_RESET, 0, 0, 0);
    for (uint64_t i = 1; i <= length; i++) {
        publish(1, PROBE_DECIDE, i, ballot, hash_of(i, 20));
    }
    for (uint64_t i = 1; i <= length; i++) {
        publish(1, PROBE_APPEND, i, term_of(i, 20), hash_of(i, 20));
        publish(1, PROBE_COMMIT, i, ballot, 0);
        publish(1, PROBE_APPLY, i, term_of(i, 20), hash_of(i, 20));
    }
}

START_TEST(entries_that_are_appended_committed_and_applied_in_turn_take_a_few_records) {
    boot_entry_by_entry(100, 1);
    uint32_t first = probes.count;
    for (uint64_t ballot = 2; ballot < 12; ballot++) {
        boot_entry_by_entry(100 - ballot, ballot);
    }
    ck_assert_uint_le(probes.count, first + 10 * 5);
    assert_as_published();
}
END_TEST

START_TEST(whatever_is_published_is_read_as_it_was) {
    struct draw draw = draw_at(7, 0);
    for (int i = 0; i < 100000; i++) {
        now += draw_below(&draw, 4) == 0;
        publish((node_id)draw_below(&draw, 2), (enum probe_kind)draw_below(&draw, PROBE_KIND_COUNT),
                draw_below(&draw, 5), draw_below(&draw, 2), draw_below(&draw, 2));
    }
    assert_as_published();
}
END_TEST

START_TEST(equal_samples_of_an_instant_are_one_record) {
    for (int i = 0; i < 1000; i++) {
        publish(0, PROBE_MEASURE, 2, 1, 0);
    }
    publish(0, PROBE_MEASURE, 2, 3, 0);
    ck_assert_uint_eq(probes.count, 1);
    assert_as_published();
}
END_TEST

static uint32_t records_of(const char *model, const char *faults) {
    static const char *const SCENARIO =
        "{'title': 'restarts', 'defaults': 'textbook', 'duration': '200s', 'systems': {'store': {'model': '%s', "
        "'nodes': 4}},"
        " 'workload': {'kind': 'kv', 'clients': 4, 'arrivals': {'poisson': '20/s'}, 'mix': {'write': 1}}%s}";
    char text[1024];
    snprintf(text, sizeof text, SCENARIO, model, faults);
    struct scenario *scenario = scenario_of(text, 1);
    struct run_options options = {.keep = KEEP_STEPS | KEEP_SAMPLES};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    uint32_t records = run->probes.count;
    run_free(run);
    scenario_free(scenario);
    return records;
}

/* 4,000 writes and 97 restarts, each of which would publish up to 4,000 entries twice. */
START_TEST(restarts_of_a_replicated_log_take_no_more_than_what_they_do) {
    static const char *const models[] = {"raft", "leader", "paxos", "chain", "zab"}; /* the core has the first three */
    const char *faults = ", 'faults': [{'crash': 'store/3', 'at': '5s', 'every': '2s', 'for': '500ms'}]";
    uint32_t plain = records_of(models[_i], ""), restarted = records_of(models[_i], faults);
    ck_assert_msg(restarted < plain + plain / 4, "%s: found %u records, expected %u", models[_i], restarted, plain);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("probes");
    TCase *tcase = tcase_create("probes");
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    tcase_set_timeout(tcase, 60);
    tcase_add_test(tcase, a_boot_with_the_known_log_takes_a_few_records);
    tcase_add_test(tcase, what_a_disk_brought_back_otherwise_is_read_as_it_was);
    tcase_add_test(tcase, entries_that_are_appended_committed_and_applied_in_turn_take_a_few_records);
    tcase_add_test(tcase, whatever_is_published_is_read_as_it_was);
    tcase_add_test(tcase, equal_samples_of_an_instant_are_one_record);
    tcase_add_loop_test(tcase, restarts_of_a_replicated_log_take_no_more_than_what_they_do, 0, has_extensions ? 5 : 3);
    suite_add_tcase(suite, tcase);
    return suite;
}
