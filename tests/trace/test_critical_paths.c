/* Critical paths have no gaps: their segments follow one another from the invocation to the end, whatever happens to
 * the system. Where theory predicts the segments, they match the prediction. Recording them changes nothing. */
#include "sim/base/extensions.h"
#include "sim/evaluate/evaluate.h"
#include "sim/trace/choose.h"
#include "sim/trace/spans.h"
#include "tests/runs/toy.h"

#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

struct looked {
    struct scenario *scenario;
    struct run *run;
    struct critical_paths paths; /* of all completed operations */
};

static struct looked look(const char *text, uint64_t tie_salt) {
    struct looked looked = {.scenario = scenario_of(text, 1)};
    struct run_options options = {.tie_salt = tie_salt};
    looked.run = evaluate(looked.scenario, &options, &evaluation_of_rows);
    const struct history *history = load_history(looked.run->load);
    uint32_t *indices = calloc(history->count + 1, sizeof *indices), count = 0;
    ck_assert_ptr_nonnull(indices);
    for (uint32_t i = 0; i < history->count; i++) {
        if (history->operations[i].completed != SIM_NEVER) {
            indices[count++] = i;
        }
    }
    looked.paths = critical_paths_of(looked.run, indices, count);
    free(indices);
    return looked;
}

static void forget(struct looked *looked) {
    critical_paths_free(&looked->paths);
    run_free(looked->run);
    scenario_free(looked->scenario);
}

static const struct operation *operation_of(const struct looked *looked, const struct critical_path *path) {
    return &load_history(looked->run->load)->operations[path->index];
}

static void assert_has_no_gap(const struct looked *looked, const struct critical_path *path) {
    const struct operation *operation = operation_of(looked, path);
    sim_time at = operation->invoked, sum = 0;
    for (uint32_t i = 0; i < path->segments.count; i++) {
        const struct path_segment *segment = &path->segments.items[i];
        ck_assert_msg(segment->from == at && segment->until >= at, "operation %u, segment %u: from %lld, expected %lld",
                      path->index, i, (long long)segment->from, (long long)at);
        at = segment->until;
    }
    for (int part = 0; part < PART_COUNT; part++) {
        sum += critical_path_time(path, (enum part)part);
    }
    ck_assert_int_eq(at, operation->completed);
    ck_assert_int_eq(sum, operation->completed - operation->invoked);
}

/* ---- Segments predicted by theory ---- */

#define QUEUE                                                                                                          \
    "{'title': 't', 'defaults': 'textbook', 'duration': '30s', 'network': {'latency': '1ms'},"                         \
    " 'systems': {'desk': {'model': 'station', 'nodes': 1, 'service': {'request': '10ms'}}},"                          \
    " 'workload': {'kind': 'requests', 'clients': 20, 'deadline': '100s', 'arrivals': {'poisson': '80/s'}}}"

/* M/D/1: each request is served for 10 ms, travels for 1 ms there and back, and waits for a core the rest of the
 * time. In order of arrival, each one waits as in Lindley's recursion (Lindley 1952): W' = max(0, W + S - A). */
START_TEST(in_a_queue_the_parts_are_what_the_recursion_says) {
    struct looked looked = look(QUEUE, 0);
    sim_time wait = 0, before = 0;
    ck_assert_uint_gt(looked.paths.count, 2000);
    for (uint32_t i = 0; i < looked.paths.count; i++) {
        const struct critical_path *path = &looked.paths.items[i];
        sim_time invoked = operation_of(&looked, path)->invoked;
        assert_has_no_gap(&looked, path);
        wait = i == 0 ? 0 : wait + 10 * SIM_MILLISECOND - (invoked - before);
        wait = wait > 0 ? wait : 0;
        ck_assert_int_eq(critical_path_time(path, PART_SERVICE), 10 * SIM_MILLISECOND);
        ck_assert_int_eq(critical_path_time(path, PART_NETWORK), 2 * SIM_MILLISECOND);
        ck_assert_int_eq(critical_path_time(path, PART_CORE), wait);
        before = invoked;
    }
    forget(&looked);
}
END_TEST

#define RAFT(more, load)                                                                                               \
    "{'title': 't', 'defaults': 'textbook', 'duration': '20s', 'network': {'latency': '1ms'" more "},"                 \
    " 'systems': {'store': {'model': 'raft', 'nodes': 3, 'disk': {'sync': '3ms'}}},"                                   \
    " 'workload': {'kind': 'kv', 'clients': 10, 'from': '1s', 'deadline': '2s', 'mix': {'write': 1}," load "}}"

/* There is one write at a time. It goes to the leader, to a follower, to the follower's disk, and back. */
START_TEST(a_lone_write_to_raft_takes_four_messages_and_a_sync) {
    struct looked looked = look(RAFT("", "'arrivals': {'trace': ['2s', '3s', '4s']}"), 0);
    ck_assert_uint_eq(looked.paths.count, 3);
    const struct critical_path *last = &looked.paths.items[2]; /* by then the client knows the leader */
    for (uint32_t i = 0; i < 3; i++) {
        assert_has_no_gap(&looked, &looked.paths.items[i]);
        sim_time disk = critical_path_time(&looked.paths.items[i], PART_DISK); /* and some bytes */
        ck_assert(disk >= 3 * SIM_MILLISECOND && disk < 3 * SIM_MILLISECOND + SIM_MICROSECOND);
    }
    ck_assert_int_eq(critical_path_time(last, PART_NETWORK) % (2 * SIM_MILLISECOND), 0);
    ck_assert_int_eq(critical_path_time(last, PART_NETWORK) + critical_path_time(last, PART_DISK),
                     operation_of(&looked, last)->completed - operation_of(&looked, last)->invoked);
    forget(&looked);
}
END_TEST

#define POOL                                                                                                           \
    "{'title': 't', 'defaults': 'textbook', 'duration': '3s', 'network': {'latency': '1ms'},"                          \
    " 'systems': {'app': {'model': 'station', 'uses': {'desk': {'system': 'desk', 'pool': 1}}},"                       \
    "             'desk': {'model': 'station', 'service': {'request': '10ms'}}},"                                      \
    " 'workload': {'kind': 'requests', 'target': 'app', 'clients': 3, 'deadline': '1s',"                               \
    "              'arrivals': {'trace': ['1s', '1s', '1s']}}}"

/* Three concurrent calls share one connection, which each of them uses for 12 ms: 10 ms of work, and a round trip. */
START_TEST(a_full_pool_is_waited_for_and_calls_of_others_are_not_ones_own) {
    struct looked looked = look(POOL, 0);
    ck_assert_uint_eq(looked.paths.count, 3);
    for (uint32_t i = 0; i < 3; i++) {
        const struct critical_path *path = &looked.paths.items[i];
        assert_has_no_gap(&looked, path);
        ck_assert_int_eq(critical_path_time(path, PART_CONNECTION), i * 12 * SIM_MILLISECOND);
        ck_assert_int_eq(critical_path_time(path, PART_SERVICE), 10 * SIM_MILLISECOND);
        ck_assert_int_eq(critical_path_time(path, PART_NETWORK), 4 * SIM_MILLISECOND);
        struct spans spans = spans_of(looked.run, path);
        uint32_t calls = 0;
        for (uint32_t s = 0; s < spans.count; s++) {
            calls += strcmp(spans.items[s].name, "asks desk/1") == 0;
        }
        ck_assert_uint_eq(calls, 1);
        free(spans.items);
    }
    forget(&looked);
}
END_TEST

/* ---- Whatever happens ---- */

#define BUSY(network, disk, faults)                                                                                    \
    "{'title': 't', 'defaults': 'textbook', 'duration': '7s', 'network': {'latency': {'lognormal': {'median': '1ms', " \
    "'sigma': 0.5}}" network "}, 'systems': {"                                                                         \
    "  'app': {'model': 'station', 'nodes': 2, 'service': {'request': {'exponential': {'mean': '1ms'}}},"              \
    "          'uses': {'store': {'system': 'store', 'deadline': '1s', 'pool': 3,"                                     \
    "                             'retries': {'attempts': 4, 'timeout': '100ms', 'backoff': '10ms'}}}},"               \
    "  'store': {'model': 'raft', 'nodes': 3, 'service': {'request': '0.1ms'}, 'disk': {" disk "}}},"                  \
    " 'workload': {'kind': 'kv', 'target': 'app', 'clients': 10, 'deadline': '2s', 'mix': {'read': 0.5, 'write': "     \
    "0.5},"                                                                                                            \
    "              'arrivals': {'poisson': '300/s'}, 'retries': {'attempts': 3, 'timeout': '700ms'}},"                 \
    " 'faults': [" faults "]}"

static const char *const storms[] = {
    BUSY("", "'sync': '1ms'", "{'at': '2s', 'for': '2s', 'crash': 'leader'}"),
    BUSY(", 'loss': 0.01, 'duplicate': 0.01", "'sync': '10ms'", "{'at': '2s', 'for': '1s', 'pause': 'leader'}"),
    BUSY(", 'transport': 'tcp', 'loss': 0.02, 'bandwidth': '10Mbit/s'", "'sync': '1ms'",
         "{'at': '2s', 'for': '1s', 'slow-disk': {'of': 'all', 'times': 30}},"
         "{'at': '4s', 'for': '1s', 'slow-node': {'of': 'all', 'times': 5}}"),
    BUSY(", 'bandwidth': '5Mbit/s'", "'sync': '1ms'", "{'at': '2s', 'for': '1s', 'stall-disk': 'all'}"),
};
enum { STORMS = sizeof storms / sizeof storms[0] };

/* Parents contain their children, and children of the same parent do not overlap. */
static void assert_is_tree(const struct spans *spans) {
    sim_time parts = 0;
    for (uint32_t s = 1; s < spans->count; s++) {
        const struct span *span = &spans->items[s];
        ck_assert_uint_lt(span->parent, s);
        const struct span *parent = &spans->items[span->parent];
        ck_assert(parent->part == PART_COUNT && span->from >= parent->from && span->until <= parent->until);
        ck_assert(span->from >= spans->items[s - 1].from);
        parts += span->part != PART_COUNT ? span->until - span->from : 0;
    }
    ck_assert_int_eq(parts, spans->items[0].until - spans->items[0].from);
}

START_TEST(no_critical_path_has_a_gap_whatever_the_faults) {
    struct looked looked = look(storms[_i], _i == 1 ? 77 : 0); /* also with a different tie order */
    ck_assert_uint_gt(looked.paths.count, 1000);
    for (uint32_t i = 0; i < looked.paths.count; i++) {
        assert_has_no_gap(&looked, &looked.paths.items[i]);
        struct spans spans = spans_of(looked.run, &looked.paths.items[i]);
        assert_is_tree(&spans);
        free(spans.items);
    }
    forget(&looked);
}
END_TEST

static void ignore(void *context) {
    (void)context;
}

START_TEST(recording_leaves_the_trace_as_it_is) {
    struct scenario *scenario = scenario_of(storms[_i], 1);
    struct run_options options = {0};
    uint64_t hashes[2];
    for (int records = 0; records < 2; records++) {
        struct run *run = run_prepare(scenario, &options);
        struct steps *steps = records ? steps_new(run->cluster, ignore, NULL) : NULL;
        run_until(run, scenario->duration);
        hashes[records] = world_hash(run->world);
        steps_free(steps);
        run_free(run);
    }
    ck_assert_uint_eq(hashes[0], hashes[1]);
    scenario_free(scenario);
}
END_TEST

/* ---- Choosing ---- */

START_TEST(wishes_choose_and_bad_ones_are_told) {
    struct looked looked = look(QUEUE, 0);
    static const char *const good[] = {"slowest", "median", "7", "7"}, *const bad[] = {"fastest", "-1", "99999999",
                                                                                       "7x"};
    struct text error = {0};
    struct choice choice;
    ck_assert(choose_operations(looked.run, good, 4, 10, &choice, &error));
    ck_assert_uint_eq(choice.count, 12);
    for (uint32_t i = 1; i < choice.count; i++) {
        ck_assert_uint_lt(choice.indices[i - 1], choice.indices[i]);
    }
    free(choice.indices);
    for (size_t i = 0; i < 4; i++) {
        ck_assert(!choose_operations(looked.run, &bad[i], 1, 10, &choice, &error));
        ck_assert_msg(strncmp(error.bytes, bad[i], strlen(bad[i])) == 0, "%s", error.bytes);
        text_free(&error);
    }
    forget(&looked);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("ways");
    TCase *tests = tcase_create("ways");
    tcase_set_timeout(tests, 100);
    if (has_extensions) {
        tcase_add_test(tests, in_a_queue_the_parts_are_what_the_recursion_says);
    }
    tcase_add_test(tests, a_lone_write_to_raft_takes_four_messages_and_a_sync);
    if (has_extensions) {
        tcase_add_test(tests, a_full_pool_is_waited_for_and_calls_of_others_are_not_ones_own);
        tcase_add_loop_test(tests, no_critical_path_has_a_gap_whatever_the_faults, 0, STORMS);
        tcase_add_loop_test(tests, recording_leaves_the_trace_as_it_is, 0, STORMS);
        tcase_add_test(tests, wishes_choose_and_bad_ones_are_told);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
