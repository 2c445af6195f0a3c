/* Lines that models add to the story of a run: exact texts from whole runs. */
#include "models/registry.h"
#include "sim/base/extensions.h"
#include "sim/evaluate/evaluate.h"
#include "sim/report/story/story.h"
#include "sim/run/run.h"
#include "tests/runs/toy.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

/* Runs the scenario, and frees it. test_story.c has the causes and the steps of elections. */
static void assert_story(struct scenario *scenario, const char *const *expected, uint32_t count) {
    struct run_options options = {.keep = KEEP_STEPS};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    struct story story;
    story_tell(run, &story);
    uint32_t told = 0;
    for (const struct story_line *it = story.lines; it < story.lines + story.count; it++) {
        char line[300], at[32];
        if (it->rank < STORY_STEP) {
            const bool is_of_leader = strstr(it->text, " is elected leader ") != NULL;
            snprintf(line, sizeof line, "%s %.*s", units_print_moment(at, sizeof at, it->at),
                     (int)(is_of_leader ? story_deed_bytes(it) : strlen(it->text)), it->text);
            ck_assert_msg(told < count, "%s", line);
            ck_assert_str_eq(line, expected[told]);
            told++;
        }
    }
    ck_assert_uint_eq(told, count);
    run_free(run);
    scenario_free(scenario);
}

static struct scenario *read_scenario(const char *name) {
    struct model_list models = {.models = model_registry, .count = model_registry_count};
    struct scenario_options options = {.models = &models};
    struct text errors = {0};
    char path[1024];
    snprintf(path, sizeof path, "%s/../scenarios/%s", getenv("TEST_ROOT"), name);
    struct scenario *scenario = scenario_read(path, &options, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    return scenario;
}

/* A burst of loads gets one line, which gives the highest number of concurrent loads. */
START_TEST(a_stampede_is_told) {
    static const char *const expected[] = {
        "1.010 s memory/1 misses one key, and loads it 200 times at once",
        "13.616 s memory/1 misses one key, and loads it 189 times at once",
        "26.036 s memory/1 misses one key, and loads it 198 times at once",
    };
    assert_story(read_scenario("cache/hot-key.json"), expected, 3);
}
END_TEST

/* Producers wait only for the leader. When the first replica leads the partition again, messages that only the interim
 * leader had are lost. */
START_TEST(a_partition_that_changes_its_leader_is_told) {
    static const char *const expected[] = {
        "0.199 s kafka/1 is elected leader of term 1",
        "1.000 s fault \"rolling-restart\": kills the process of kafka/1",
        "1.214 s kafka/3 is elected leader of term 2",
        "1.530 s kafka/2 becomes leader of 1 partition",
        "3.000 s fault \"rolling-restart\" ends",
        "4.005 s kafka rebalances its consumer groups, 2 times",
        "6.229 s kafka/1 becomes leader of 1 partition",
        "6.239 s kafka/2 discards 2 records that the new leader lacks",
    };
    assert_story(
        scenario_of("{'title': 't', 'defaults': 'textbook', 'duration': '8s', 'network': {'latency': '5ms'},"
                    " 'systems': {'kafka': {'model': 'log', 'nodes': 6, 'params':"
                    "  {'brokers': 3, 'partitions': 3, 'acks': 'leader', 'preferred_after': '5s'}}},"
                    " 'workload': {'kind': 'log', 'clients': 20, 'arrivals': {'poisson': '1000/s'}, 'consumers': 3,"
                    "  'from': '4s', 'until': '7s'},"
                    " 'faults': [{'name': 'rolling-restart', 'at': '1s', 'for': '2s', 'kill-process': 'kafka/1'}]}",
                    1),
        expected, 8);
}
END_TEST

/* If there are too many lines, the first leaders of systems are dropped before phases and the model's own lines. */
START_TEST(slots_that_move_are_told) {
    static const char *const expected[] = {
        "0.159 s map/1 is elected leader of term 1",
        "0.177 s d/2 is elected leader of term 1",
        "0.212 s a/3 is elected leader of term 1",
        "0.221 s c/2 is elected leader of term 1",
        "5.000 s phase \"before\" begins",
        "8.000 s phase \"before\" ends",
        "8.000 s phase \"noon\" begins",
        "8.000 s router: 20% of the slots begin to move",
        "8.117 s router moves 8 slots to another shard",
        "8.500 s phase \"noon\" ends",
        "8.581 s router: all slots are in their new place, after 581 ms",
        "11.000 s phase \"after\" begins",
    };
    assert_story(read_scenario("shards/move-closed.json"), expected, 12);
}
END_TEST

/* Idle cache nodes have no timers that could fire. */
START_TEST(a_fault_without_effect_says_so) {
    static const char *const expected[] = {
        "0.181 s store/2 is elected leader of term 1",
        "2.000 s fault \"early\": fires timers of store/1",
        "3.000 s fault \"none\": fires timers of cache/1, which has no effect",
    };
    assert_story(
        scenario_of("{'title': 't', 'defaults': 'textbook', 'duration': '5s', 'systems': {'store': {'model': 'raft', "
                    "'nodes': 3},"
                    "  'cache': {'model': 'cache', 'uses': {'store': 'store'}}},"
                    " 'workload': {'kind': 'kv', 'target': 'cache', 'clients': 2, 'arrivals': {'poisson': '10/s'}},"
                    " 'faults': [{'name': 'early', 'at': '2s', 'fire-timer': {'of': 'store/1', 'timer': 'election'}},"
                    "            {'name': 'none', 'at': '3s', 'fire-timer': {'of': 'cache/1'}}]}",
                    1),
        expected, 3);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("model stories");
    TCase *tests = tcase_create("all");
    if (has_extensions) {
        tcase_add_test(tests, a_stampede_is_told);
    }
    tcase_add_test(tests, a_partition_that_changes_its_leader_is_told);
    if (has_extensions) {
        tcase_add_test(tests, slots_that_move_are_told);
        tcase_add_test(tests, a_fault_without_effect_says_so);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
