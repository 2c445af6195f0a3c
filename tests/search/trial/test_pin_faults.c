/* Pinning a run's fault schedule: the resulting scenario names the targets and times of each fault. */
#include "sim/format/json.h"
#include "sim/search/trial/pin_faults.h"
#include "sim/search/trial/trial.h"
#include "tests/search/trial/brittle.h"

#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

/* Two systems, with three nodes and two. Two workloads send requests at given times. */
#define SYSTEMS                                                                                                        \
    "{'title': 't', 'defaults': 'textbook', 'duration': '5s', 'seed': 1, 'network': {'latency': '1ms'},"               \
    " 'systems': {'a': {'model': 'brittle', 'nodes': 3}, 'b': {'model': 'brittle', 'nodes': 2, 'service': "            \
    "{'default': '1us'}}},"                                                                                            \
    " 'workloads': {'one': {'kind': 'kv', 'target': 'a', 'clients': 1, 'arrivals': {'trace': ['100ms', '2s', '3s']}}," \
    "               'two': {'kind': 'kv', 'target': 'b', 'clients': 1, 'arrivals': {'trace': ['150ms', '2s']}}},"      \
    " 'faults': "

static void expect_pinned(const char *faults, sim_time until, bool keeps_chance, const char *expected) {
    struct text text = {0};
    text_add(&text, SYSTEMS "%s}", faults);
    struct scenario *scenario = brittle_scenario(text.bytes);
    cJSON *root = cJSON_Parse(scenario->resolved);
    pin_faults(scenario, root, until, keeps_chance, NULL);
    char *line = brittle_line(json_get(root, "faults"));
    ck_assert_str_eq(line, expected);
    free(line);
    cJSON_Delete(root);
    scenario_free(scenario);
    text_free(&text);
}

static const struct {
    const char *given, *pinned;
} schedules[] = {
    /* Each occurrence of a repeated partition is listed, although it is not the first fault. */
    {"[{'name': 'stop', 'at': '500ms', 'for': '100ms', 'pause': 'b/1'},"
     " {'name': 'cut', 'at': '1s', 'every': '1s', 'count': 2, 'for': '300ms',"
     "  'partition': {'groups': [['a/1', 'b/2'], ['a/2', 'a/3'], ['b/1']]}}]",
     "[{'name':'stop','at':'500ms','for':'100ms','pause':['b/1']},"
     "{'name':'cut','at':'1s','for':'300ms','partition':{'groups':[['a/1','b/2'],['a/2','a/3'],"
     "['b/1']]}},"
     "{'name':'cut.2','at':'2s','for':'300ms','partition':{'groups':[['a/1','b/2'],['a/2','a/3'],"
     "['b/1']]}}]"},
    /* A node outside all groups keeps its links. */
    {"[{'name': 'cut', 'at': '1s', 'for': '300ms', 'partition': {'groups': [['a/3'], ['a/1']]}}]",
     "[{'name':'cut','at':'1s','for':'300ms','partition':{'groups':[['a/1'],['a/3']]}}]"},
    {"[{'name': 'alone', 'at': '1s', 'for': '1ms', 'partition': {'isolate': 'a/2'}}]",
     "[{'name':'alone','at':'1s','for':'1ms','partition':{'groups':[['a/1','a/3','b/1','b/2'],"
     "['a/2']]}}]"},
    {"[{'name': 'mute', 'at': '1s', 'for': '300ms',"
     "  'partition': {'one-way': {'from': ['a/1', 'b/1'], 'to': ['a/2', 'b/2']}}}]",
     "[{'name':'mute','at':'1s','for':'300ms','partition':{'one-way':{'from':['a/1','b/1'],"
     "'to':['a/2','b/2']}}}]"},
    /* Clients have no names. */
    {"[{'name': 'deaf', 'at': '1900ms', 'for': '300ms', 'partition': {'groups': [['a', 'b'], ['clients']]}}]",
     "[{'name':'deaf','at':'1.9s','for':'300ms','partition':{'groups':[['a','b'],['clients']]}}]"},
    /* A fault that lasts until the end has no duration, and neither does an instantaneous one. */
    {"[{'name': 'gone', 'at': '1s', 'crash': ['a/2', 'b/1']}, {'name': 'back', 'at': '2s', 'restart': 'a'},"
     " {'name': 'end', 'at': '4s', 'for': '1s', 'pause': 'b/2'}]",
     "[{'name':'gone','at':'1s','crash':['a/2','b/1']},"
     "{'name':'back','at':'2s','restart':['a/1','a/2','a/3']},"
     "{'name':'end','at':'4s','pause':['b/2']}]"},
    /* The node is already down, so the second crash hits no node, but keeps it down. */
    {"[{'name': 'one', 'at': '1s', 'for': '1s', 'crash': 'a/2'}, {'name': 'other', 'at': '1500ms', 'for': '1s',"
     "  'crash': 'a/2'}, {'name': 'idle', 'at': '3500ms', 'for': '1s', 'refuse': 'a/3'}]",
     "[{'name':'one','at':'1s','for':'1s','crash':['a/2']},{'name':'other','at':'1.5s','for':'1s',"
     "'crash':['a/2']}]"},
    {"[{'name': 'slow', 'at': '1s', 'for': '300ms', 'slow-node': {'of': 'b', 'times': 7}}]",
     "[{'name':'slow','at':'1s','for':'300ms','slow-node':{'of':['b/1','b/2'],'times':7}}]"},
    {"[{'name': 'far', 'at': '1s', 'for': '2s', 'degrade': {'from': 'a/1', 'to': ['a/2', 'b'], 'delay': '5ms'}}]",
     "[{'name':'far','at':'1s','for':'2s','degrade':{'from':['a/1'],'to':['a/2','b/1','b/2'],"
     "'delay':'5ms'}}]"},
    {"[{'name': 'far', 'at': '1s', 'for': '2s', 'degrade': {'delay': '5ms'}}]",
     "[{'name':'far','at':'1s','for':'2s','degrade':{'delay':'5ms'}}]"},
    {"[{'name': 'far', 'at': '1s', 'for': '2s', 'degrade': {'from': 'b', 'delay': '5ms'}}]",
     "[{'name':'far','at':'1s','for':'2s','degrade':{'from':['b/1','b/2'],'delay':'5ms'}}]"},
    {"[{'name': 'lost', 'at': '1s', 'for': '2s', 'drop-messages': {'type': 'brittle.ping'}}]",
     "[{'name':'lost','at':'1s','for':'2s','drop-messages':{'type':'brittle.ping'}}]"},
};

START_TEST(each_occurrence_is_a_fault_of_its_own) {
    expect_pinned(schedules[_i].given, 5 * SIM_SECOND, false, schedules[_i].pinned);
}
END_TEST

/* On a random ring of five, each node reaches its two neighbours. It is separated from the other two in both
 * directions. Groups cannot express that, so each node has its own part. */
START_TEST(a_ring_is_one_part_for_each_node) {
    struct scenario *scenario = brittle_scenario(
        "{'title': 't', 'defaults': 'textbook', 'duration': '3s', 'systems': {'g': {'model': 'brittle', 'nodes': 5}},"
        " 'faults': [{'name': 'ring', 'at': '1s', 'for': '300ms', 'partition': 'majorities-ring'}]}");
    static const char *const names[] = {"ring", "ring_1", "ring_2", "ring_3", "ring_4"};
    bool is_cut[5][5] = {{false}};
    cJSON *root = cJSON_Parse(scenario->resolved);
    pin_faults(scenario, root, 3 * SIM_SECOND, false, NULL);
    const cJSON *faults = json_get(root, "faults"), *name;
    ck_assert_int_eq(cJSON_GetArraySize(faults), 5);
    for (int i = 0; i < 5; i++) {
        const cJSON *fault = cJSON_GetArrayItem(faults, i), *cut = json_get(json_get(fault, "partition"), "one-way");
        ck_assert_str_eq(json_get(fault, "name")->valuestring, names[i]);
        ck_assert_int_eq(cJSON_GetArraySize(json_get(cut, "from")), 1);
        ck_assert_int_eq(cJSON_GetArrayItem(json_get(cut, "from"), 0)->valuestring[2], '1' + i);
        ck_assert_int_eq(cJSON_GetArraySize(json_get(cut, "to")), 2);
        cJSON_ArrayForEach(name, json_get(cut, "to")) {
            is_cut[i][name->valuestring[2] - '1'] = true;
        }
    }
    for (int i = 0; i < 5; i++) {
        for (int k = 0; k < 5; k++) {
            ck_assert(is_cut[i][k] == is_cut[k][i] && !is_cut[i][i]);
        }
    }
    cJSON_Delete(root);
    scenario_free(scenario);
}
END_TEST

/* ---- Omitted faults ---- */

#define LOSSES "{'name':'lossy','at':'500ms','every':'1s','count':3,'for':'100ms','degrade':{'loss':0.5}}"
#define STOP "{'name':'stop','at':'2s','for':'10ms','pause':['a/1']}"

START_TEST(what_comes_later_is_left_out_and_chance_may_stay) {
    const char given[] = "[" LOSSES "," STOP "]";
    expect_pinned(given, 2 * SIM_SECOND, true, "[" LOSSES "," STOP "]");
    expect_pinned(given, 2 * SIM_SECOND - 1, true, "[" LOSSES "]");
    expect_pinned(given, 2 * SIM_SECOND, false,
                  "[{'name':'lossy','at':'500ms','for':'100ms','degrade':{'loss':0.5}},"
                  "{'name':'lossy.2','at':'1.5s','for':'100ms','degrade':{'loss':0.5}}," STOP "]");
}
END_TEST

START_TEST(what_touched_nothing_is_left_out) {
    expect_pinned("[{'name':'quiet','at':'1s','for':'100ms','refuse':['b/1']}," STOP "]", 5 * SIM_SECOND, false,
                  "[" STOP "]");
}
END_TEST

START_TEST(operations_of_the_first_workload_have_their_times) {
    struct scenario *scenario = brittle_scenario(SYSTEMS "[]}");
    cJSON *root = cJSON_Parse(scenario->resolved), *times = cJSON_CreateArray();
    pin_faults(scenario, root, 2 * SIM_SECOND, true, times);
    char *line = brittle_line(times);
    ck_assert_str_eq(line, "['100ms','2s']");
    free(line);
    cJSON_Delete(times);
    cJSON_Delete(root);
    scenario_free(scenario);
}
END_TEST

/* The process would crash at 3.1 s, when the first node restarts. */
START_TEST(a_crash_after_the_failure_is_not_met) {
    struct scenario *scenario = brittle_scenario(
        "{'title': 't', 'defaults': 'textbook', 'duration': '5s', 'seed': 1, 'systems': {'a': {'model': 'brittle', "
        "'nodes': 2, "
        "'params': {'on': 'abort', 'after': 0}}}, 'workload': {'kind': 'kv', 'clients': 1, 'arrivals': "
        "{'uniform': '1/s'}}, 'faults': [{'name': 'stop', 'at': '1s', 'for': '100ms', 'pause': 'a/2'}, "
        "{'name': 'kill', 'at': '3s', 'for': '100ms', 'crash': 'a/1'}]}");
    cJSON *root = cJSON_Parse(scenario->resolved);
    ck_assert(!trial_reaches_end(scenario));
    pin_faults(scenario, root, 2 * SIM_SECOND, true, NULL);
    char *line = brittle_line(json_get(root, "faults"));
    ck_assert_str_eq(line, "[{'name':'stop','at':'1s','for':'100ms','pause':['a/2']}]");
    free(line);
    cJSON_Delete(root);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("pin_faults");
    TCase *tests = tcase_create("pin_faults");
    tcase_add_loop_test(tests, each_occurrence_is_a_fault_of_its_own, 0, sizeof schedules / sizeof schedules[0]);
    tcase_add_test(tests, a_ring_is_one_part_for_each_node);
    tcase_add_test(tests, what_comes_later_is_left_out_and_chance_may_stay);
    tcase_add_test(tests, what_touched_nothing_is_left_out);
    tcase_add_test(tests, operations_of_the_first_workload_have_their_times);
    tcase_add_test(tests, a_crash_after_the_failure_is_not_met);
    suite_add_tcase(suite, tests);
    return suite;
}
