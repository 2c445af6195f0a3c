/* The goals of a hunt, in words, and its report on goals that it never reached. */
#include "sim/format/json.h"
#include "sim/report/expectation.h"
#include "sim/search/hunt/goal.h"
#include "sim/search/hunt/hunt.h"
#include "tests/runs/toy.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

/* ---- Words ---- */

/* The report's text for the expectation that the words describe. */
static void read_again(const char *words, char *again, size_t size) {
    struct text error = {0}, goal = {0}, told = {0}, scenario_text = {0};
    cJSON *tree = goal_read(words, &error);
    ck_assert_msg(tree != NULL, "%s: %s", words, error.bytes);
    json_print(tree, &goal);
    text_add(
        &scenario_text,
        "{'title': 't', 'defaults': 'textbook', 'duration': '10s', 'systems': {'store': {'model': 'raft', 'nodes': 3}},"
        " 'workload': {'kind': 'kv', 'arrivals': {'uniform': '10/s'}}, 'expect': [%s]}",
        goal.bytes);
    struct scenario *scenario = scenario_of(scenario_text.bytes, 1);
    expectation_words(&scenario->expectations[0], &told);
    snprintf(again, size, "%s", told.bytes);
    scenario_free(scenario);
    cJSON_Delete(tree);
    text_free(&goal);
    text_free(&told);
    text_free(&scenario_text);
}

START_TEST(goals_are_read_in_the_words_in_which_they_are_told) {
    static const char *const words[] = {"write.availability in healing at least 90%",
                                        "read.latency.p99 at most 5 ms",
                                        "write.availability at least 90% and at most 95%",
                                        "write.latency.p50 from 2 s to 5 s at most 10 ms",
                                        "election.count exactly 1",
                                        "linearizable holds",
                                        "sometimes crash while partition",
                                        "PC/EC is the label"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        char again[200];
        read_again(words[i], again, sizeof again);
        ck_assert_str_eq(again, words[i]);
    }
}
END_TEST

START_TEST(a_goal_may_be_short_or_as_in_a_scenario) {
    char again[200];
    read_again("PA/EL", again, sizeof again);
    ck_assert_str_eq(again, "PA/EL is the label");
    read_again("write.availability at least 0.9", again, sizeof again);
    ck_assert_str_eq(again, "write.availability at least 90%");
    read_again("{\"metric\": \"write.availability\", \"at_least\": \"90%\"}", again, sizeof again);
    ck_assert_str_eq(again, "write.availability at least 90%");
}
END_TEST

START_TEST(words_become_the_json_of_a_scenario) {
    static const char *const words[][2] = {
        {"  a.b  in healing at least 90 % and at most 0.95",
         "{'metric':'a.b','window':'healing','at_least':'90 %','at_most':0.95}"},
        {"a.b from 2 s to 5 s exactly 1", "{'metric':'a.b','window':{'from':'2 s','to':'5 s'},'equals':1}"},
        {"a.b at most 5 ms at least 1 ms", "{'metric':'a.b','at_most':'5 ms','at_least':'1 ms'}"},
        {"sometimes crash while partition", "{'sometimes':'crash while partition'}"},
        {"a.b during \"healing\" exactly 1", "{'metric':'a.b','window':'healing','equals':1}"},
        {"PC/EC is the label", "{'pacelc':'PC/EC'}"},
        {"PC/EC should be the PACELC label", "{'pacelc':'PC/EC'}"},
        {"linearizable", "{'check':'linearizable'}"},
        {"no-deadlocks in db.a", "{'check':'no-deadlocks','in':'db.a'}"},
        {"linearizable holds", "{'check':'linearizable'}"}};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        struct text error = {0};
        cJSON *goal = goal_read(words[i][0], &error);
        ck_assert_msg(goal != NULL, "%s: %s", words[i][0], error.bytes);
        char *line = cJSON_PrintUnformatted(goal);
        for (char *at = line; *at != '\0'; at++) {
            *at = *at == '"' ? '\'' : *at;
        }
        ck_assert_str_eq(line, words[i][1]);
        free(line);
        cJSON_Delete(goal);
    }
}
END_TEST

START_TEST(words_that_say_nothing_are_refused) {
    static const char *const words[] = {"",    "write.availability", "write.availability 90%", "{",
                                        "[1]", "a b at least 1"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        struct text error = {0};
        ck_assert_ptr_null(goal_read(words[i], &error));
        ck_assert_uint_gt(error.length, 0);
        text_free(&error);
    }
}
END_TEST

START_TEST(a_scenario_gives_the_goals_that_do_not_depend_on_its_faults) {
    cJSON *goals = cJSON_CreateArray();
    uint32_t left_out = goal_take("{\"phases\": [{\"name\": \"peak\"}], \"expect\": ["
                                  "{\"metric\": \"a\", \"at_least\": 1}, {\"metric\": \"b\", \"window\": \"cut\"},"
                                  "{\"metric\": \"c\", \"window\": \"peak\"}, {\"metric\": \"d\", \"window\": {}},"
                                  "{\"check\": \"linearizable\"}, {\"fault\": \"cut\"}, {\"pacelc\": \"PA\"}]}",
                                  goals);
    ck_assert_uint_eq(left_out, 3);
    ck_assert_int_eq(cJSON_GetArraySize(goals), 3);
    cJSON_Delete(goals);
}
END_TEST

/* ---- Reached states ---- */

static void reach(struct hunt_result *result, const char *words) {
    struct state_pair pair;
    struct states_reached run = {0};
    const char *at;
    ck_assert_int_eq(states_read(words, &pair, &at), STATES_GOOD);
    run.alone = UINT64_C(1) << pair.state;
    run.during[pair.state] = pair.during != UINT32_MAX ? UINT64_C(1) << pair.during : 0;
    hunt_coverage_add(&result->reached, &run, run.alone);
}

START_TEST(a_hunt_without_faults_or_judgements_tried_nothing) {
    struct hunt_result *result = calloc(1, sizeof *result);
    result->totals.runs = 10;
    ck_assert_str_eq(hunt_lack(result), "no fault affected anything");
    reach(result, "fault");
    ck_assert_ptr_null(hunt_lack(result));
    result->totals.idle = 6;
    result->totals.inconclusive = 4;
    ck_assert_str_eq(hunt_lack(result), "no run had anything to judge");
    free(result);
}
END_TEST

static uint64_t bit_of(const char *name) {
    struct state_pair pair;
    const char *at;
    ck_assert_int_eq(states_read(name, &pair, &at), STATES_GOOD);
    return UINT64_C(1) << pair.state;
}

/* Three runs: a crash during a partition; another partition; and a pause without any effect. */
static void reach_some(struct hunt_result *result) {
    static const struct fault_config idle[] = {{.kind = FAULT_PAUSE}, {.kind = FAULT_FIRE_TIMER}};
    uint64_t drawn = hunt_coverage_drawn(idle, 2);
    ck_assert_uint_eq(drawn, bit_of("pause") | bit_of("fire-timer"));
    reach(result, "crash while partition");
    reach(result, "partition");
    reach(result, "two-leaders");
    hunt_coverage_add(&result->reached, &(struct states_reached){0}, drawn);
}

START_TEST(what_was_never_reached_is_told) {
    struct hunt_result *result = calloc(1, sizeof *result);
    struct text told = {0}, without_leaders = {0};
    reach_some(result);
    hunt_coverage_describe(&result->reached, true, &told);
    ck_assert_str_eq(told.bytes,
                     "  never reached: no-leader, election, node-down, fault, leader-elected, leader-changed, vote, "
                     "decision and 6 more\n"
                     "  faults that affected nothing: pause\n"
                     "  faults never generated: restart, lose-disk, torn-write, corrupt-disk, slow-disk, stall-disk, "
                     "lying-sync, full-disk and 13 more\n"
                     "  faults never combined: partition while partition, partition while crash, crash while crash\n");
    hunt_coverage_describe(&result->reached, false, &without_leaders);
    ck_assert_str_eq(without_leaders.bytes,
                     "  never reached: node-down, fault, decision, entries-replaced, snapshot-taken, "
                     "snapshot-installed, recovery, suspicion and 1 more\n"
                     "  faults that affected nothing: pause\n"
                     "  faults never generated: restart, lose-disk, torn-write, corrupt-disk, slow-disk, stall-disk, "
                     "lying-sync, full-disk and 13 more\n"
                     "  faults never combined: partition while partition, partition while crash, crash while crash\n");
    text_free(&told);
    text_free(&without_leaders);
    free(result);
}
END_TEST

/* Each state with its number of runs and, after "while", all conditions that can last. */
START_TEST(programs_read_all_that_was_reached) {
    struct hunt_result *result = calloc(1, sizeof *result);
    struct text written = {0};
    reach_some(result);
    reach(result, "crash while partition");
    hunt_coverage_json(&result->reached, NULL, &(struct json_writer){.out = &written});
    cJSON *root = cJSON_Parse(written.bytes);
    ck_assert_int_eq(cJSON_GetArraySize(root), (int)states_count());
    for (uint32_t state = 0; state < states_count(); state++) {
        const char *name = states_name(state);
        bool is_crash = strcmp(name, "crash") == 0, is_two = strcmp(name, "two-leaders") == 0,
             is_partition = strcmp(name, "partition") == 0;
        bool is_idle = strcmp(name, "pause") == 0 || strcmp(name, "fire-timer") == 0;
        int runs = is_crash ? 2 : is_partition || is_two, lasting = 0;
        const cJSON *it = cJSON_GetArrayItem(root, (int)state), *during = json_get(it, "while"), *drawn;
        ck_assert_str_eq(it->string, name);
        ck_assert_int_eq(json_get(it, "runs")->valueint, runs);
        drawn = json_get(it, "drawn");
        ck_assert_int_eq(drawn != NULL, states_is_fault(state) && strcmp(name, "fault") != 0);
        ck_assert(drawn == NULL || drawn->valueint == runs + is_idle);
        for (uint32_t other = 0; other < states_count(); other++) {
            const cJSON *count = json_get(during, states_name(other));
            bool is_pair = is_crash && strcmp(states_name(other), "partition") == 0;
            lasting += states_lasts(other);
            ck_assert_int_eq(count != NULL, states_lasts(other));
            ck_assert(count == NULL || count->valueint == (is_pair ? 2 : 0));
        }
        ck_assert_int_eq(cJSON_GetArraySize(during), lasting);
    }
    cJSON_Delete(root);
    text_free(&written);
    free(result);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("goals");
    TCase *tests = tcase_create("goals");
    tcase_add_test(tests, goals_are_read_in_the_words_in_which_they_are_told);
    tcase_add_test(tests, a_goal_may_be_short_or_as_in_a_scenario);
    tcase_add_test(tests, words_become_the_json_of_a_scenario);
    tcase_add_test(tests, words_that_say_nothing_are_refused);
    tcase_add_test(tests, a_scenario_gives_the_goals_that_do_not_depend_on_its_faults);
    tcase_add_test(tests, a_hunt_without_faults_or_judgements_tried_nothing);
    tcase_add_test(tests, what_was_never_reached_is_told);
    tcase_add_test(tests, programs_read_all_that_was_reached);
    suite_add_tcase(suite, tests);
    return suite;
}
