/* The parts of an exploration: independent events, the simplified scenario, known states, and a scenario that
 * reproduces a violation. */
#include "sim/ext/explore/search/explore_internal.h"
#include "tests/search/trial/brittle.h"

#include <stdlib.h>
#include <string.h>

#include "sim/scenario/results.h"
#include "tests/support/check_main.h"

/* ---- Independent events ---- */

static const struct {
    struct choice a, b;
    struct explore_bounds left;
    uint64_t syncing;
    bool is_independent;
} pairs[] = {
    /* The order of two events matters at the same node, but not at different nodes. */
    {{ACT_HAPPENS, .node = 1, .event = 5}, {ACT_HAPPENS, .node = 1, .event = 6}, {0}, 0, false},
    {{ACT_HAPPENS, .node = 1, .event = 5}, {ACT_HAPPENS, .node = 2, .event = 6}, {0}, 0, true},
    {{ACT_HAPPENS, .node = 1, .event = 5}, {ACT_RESTARTS, .node = 1}, {0}, 0, false},
    /* Losing a message only conflicts with its own arrival. */
    {{ACT_LOST, .node = 1, .event = 5}, {ACT_HAPPENS, .node = 1, .event = 5}, {.losses = 2}, 0, false},
    {{ACT_LOST, .node = 1, .event = 5}, {ACT_HAPPENS, .node = 1, .event = 6}, {.losses = 2}, 0, true},
    {{ACT_LOST, .node = 1, .event = 5}, {ACT_CRASHES, .node = 1}, {.losses = 1, .crashes = 1}, 0, true},
    /* Only one of the two events can use the last timeout that the limit allows. */
    {{ACT_FIRES, .node = 1, .event = 5}, {ACT_FIRES, .node = 2, .event = 6}, {.timeouts = 1}, 0, false},
    {{ACT_FIRES, .node = 1, .event = 5}, {ACT_FIRES, .node = 2, .event = 6}, {.timeouts = 2}, 0, true},
    {{ACT_BEGINS, .node = 5, .event = 5}, {ACT_BEGINS, .node = 6, .event = 6}, {.operations = 1}, 0, false},
    {{ACT_LOST, .node = 1, .event = 5}, {ACT_LOST, .node = 2, .event = 6}, {.losses = 1}, 0, false},
    {{ACT_CRASHES, .node = 1}, {ACT_CRASHES, .node = 2}, {.crashes = 1}, 0, false},
    {{ACT_CRASHES, .node = 1}, {ACT_CRASHES, .node = 2}, {.crashes = 2}, 0, true},
    {{ACT_FIRES, .node = 1, .event = 5}, {ACT_BEGINS, .node = 5, .event = 6}, {1, 1, 1, 1, 0, 0, 0}, 0, true},
    /* After a crash, disks may finish at once. */
    {{ACT_CRASHES, .node = 1}, {ACT_HAPPENS, .node = 2, .event = 6}, {.crashes = 2}, 1 << 2, false},
    {{ACT_CRASHES, .node = 1}, {ACT_HAPPENS, .node = 2, .event = 6}, {.crashes = 2}, 1 << 1 | 1 << 3, true},
    {{ACT_CRASHES, .node = 1}, {ACT_HAPPENS, .node = 64, .event = 6}, {.crashes = 2}, 0, false},
    {{ACT_FIRES, .node = 1, .event = 5}, {ACT_HAPPENS, .node = 2, .event = 6}, {.timeouts = 1}, 1 << 2, true},
};

START_TEST(two_events_commute_if_neither_touches_the_other) {
    const struct explore_state state = {.left = pairs[_i].left, .syncing = pairs[_i].syncing};
    ck_assert_int_eq(explore_is_independent(&state, &pairs[_i].a, &pairs[_i].b), pairs[_i].is_independent);
    ck_assert_int_eq(explore_is_independent(&state, &pairs[_i].b, &pairs[_i].a), pairs[_i].is_independent);
}
END_TEST

/* ---- Simplified scenarios ---- */

static void expect_plain(const struct path_config *path) {
    ck_assert(path->bits_per_second == 0 && path->loss == 0 && path->duplicate == 0 && !path->ordered &&
              path->transport == TRANSPORT_DATAGRAM);
}

START_TEST(every_system_and_link_loses_what_only_takes_time) {
    struct scenario *scenario = brittle_scenario(
        "{'title':'t','defaults': 'textbook', "
        "'duration':'1s','network':{'bandwidth':'1Mbit/s','loss':0.1,'duplicate':0.1,'transport':'tcp',"
        "'links':[{'from':'a','to':'b','bandwidth':'1Mbit/s'},{'from':'b','to':'a','loss':0.2,'duplicate':0.2}],"
        "'messages':{'brittle.ping':{'loss':0.1},'brittle.asked':{'duplicate':0.3}}},'systems':{"
        "'a':{'model':'brittle','bandwidth':'1Mbit/s','disk':{'sync':'3ms'},'service':{'default':'1ms'}},"
        "'b':{'model':'brittle','bandwidth':'1Mbit/s','disk':{'sync':'0ms'},'service':{'default':'1ms','request':'2ms',"
        "'timer':'3ms','brittle.ping':'4ms'}}}}");
    struct plain_scenario plain;
    explore_simplify(scenario, &plain);
    ck_assert_uint_eq(plain.scenario.system_count, 2);
    ck_assert_uint_eq(plain.scenario.network.link_count, 2);
    ck_assert_uint_eq(plain.scenario.network.message_count, 2);
    expect_plain(&plain.scenario.network.base);
    for (int i = 0; i < 2; i++) {
        const struct system_config *system = &plain.scenario.systems[i];
        expect_plain(&plain.scenario.network.links[i].path);
        expect_plain(&plain.scenario.network.messages[i].path);
        ck_assert(system->port_bits_per_second == 0 && !system->has_request_service && !system->has_timer_service);
        ck_assert_ptr_null(system->type_services);
        ck_assert(dist_mean(&system->service) == 0);
        ck_assert(dist_mean(&system->disk_sync) == (i == 0 ? 3e6 : 1e4)); /* in ns; it must take some time */
        ck_assert_str_eq(system->name, i == 0 ? "a" : "b");
        ck_assert(scenario->systems[i].port_bits_per_second == 1e6 && scenario->systems[i].has_request_service == i);
    }
    explore_free_simplified(&plain);
    scenario_free(scenario);
}
END_TEST

/* ---- Known states ---- */

static enum visit_result enter(struct visited_states *states, struct visit visit, struct visit *earlier) {
    return visited_states_enter(states, &visit, false, earlier);
}

START_TEST(a_visit_covers_those_with_less_left) {
    struct visited_states *states = visited_states_new();
    struct visit earlier;
    ck_assert_int_eq(enter(states, (struct visit){5, {1, 2, 0, 0, 3}, {7, 9}}, &earlier), VISIT_FIRST);
    ck_assert_int_eq(enter(states, (struct visit){5, {1, 1, 0, 0, 3}, {0}}, &earlier), VISIT_COVERED);
    ck_assert(earlier.left[1] == 2 && earlier.asleep[0] == 7 && earlier.asleep[1] == 9 && earlier.asleep[2] == 0);
    ck_assert_int_eq(visited_states_enter(states, &(struct visit){5, {1, 1, 0, 0, 3}, {0}}, true, &earlier),
                     VISIT_MORE_LEFT);
    ck_assert_int_eq(enter(states, (struct visit){5, {0, 3, 0, 0, 3}, {0}}, &earlier), VISIT_MORE_LEFT);
    ck_assert_int_eq(enter(states, (struct visit){5, {0, 0, 0, 0, 4}, {0}}, &earlier), VISIT_MORE_LEFT);
    ck_assert_int_eq(enter(states, (struct visit){6, {1, 2, 0, 0, 3}, {0}}, &earlier), VISIT_FIRST);
    /* This visit covers the first one, and replaces it. */
    ck_assert_int_eq(enter(states, (struct visit){5, {1, 3, 0, 0, 3}, {9}}, &earlier), VISIT_MORE_LEFT);
    ck_assert_int_eq(enter(states, (struct visit){5, {1, 2, 0, 0, 3}, {0}}, &earlier), VISIT_COVERED);
    ck_assert(earlier.left[1] == 3 && earlier.asleep[0] == 9 && earlier.asleep[1] == 0);
    visited_states_free(states);
}
END_TEST

START_TEST(a_choice_that_was_awake_once_sleeps_no_more) {
    struct visited_states *states = visited_states_new();
    struct visit earlier;
    enter(states, (struct visit){5, {1}, {1, 3, 5, 7, 9, 11, 13}}, &earlier);
    /* This visit has less budget left, so its tries do not count. */
    enter(states, (struct visit){5, {0}, {0}}, &earlier);
    ck_assert_int_eq(enter(states, (struct visit){5, {1}, {13, 15, 3}}, &earlier), VISIT_COVERED);
    ck_assert(visit_has_asleep(&earlier, 1) && visit_has_asleep(&earlier, 13) && !visit_has_asleep(&earlier, 15));
    enter(states, (struct visit){5, {1}, {0}}, &earlier);
    ck_assert_mem_eq(earlier.asleep, ((uint16_t[VISIT_ASLEEP]){3, 13}), sizeof earlier.asleep);
    enter(states, (struct visit){5, {1}, {3}}, &earlier);
    ck_assert_uint_eq(earlier.asleep[0], 0);
    visited_states_free(states);
}
END_TEST

START_TEST(a_withdrawn_visit_covers_nothing) {
    struct visited_states *states = visited_states_new();
    struct visit earlier;
    enter(states, (struct visit){5, {2}, {0}}, &earlier);
    enter(states, (struct visit){9, {2}, {0}}, &earlier); /* in the next place */
    visited_states_withdraw(states, 5);
    ck_assert_int_eq(enter(states, (struct visit){9, {1}, {0}}, &earlier), VISIT_COVERED);
    ck_assert_int_eq(enter(states, (struct visit){5, {1}, {0}}, &earlier), VISIT_MORE_LEFT);
    ck_assert_int_eq(enter(states, (struct visit){5, {1}, {0}}, &earlier), VISIT_COVERED);
    ck_assert_int_eq(enter(states, (struct visit){5, {2}, {0}}, &earlier), VISIT_MORE_LEFT);
    visited_states_free(states);
}
END_TEST

static struct visit numbered(uint32_t number) {
    return (struct visit){(uint64_t)number << 32 | number % 100, {1}, {(uint16_t)(2 * number + 1)}};
}

/* All states fall into the first of 256 segments. In a shared table for 65,536 states, a segment has up to 1,024 slots,
 * and counts as full at three quarters. */
START_TEST(many_states_are_found_again_also_in_shared_memory) {
    struct visited_states *states = visited_states_new();
    struct visit earlier;
    for (uint32_t i = 1; i <= 768; i++) {
        states = i == 100 ? visited_states_share(states, 65536) : states;
        ck_assert_int_eq(enter(states, numbered(i), &earlier), VISIT_FIRST);
        ck_assert_int_eq(enter(states, numbered((i + 1) / 2), &earlier), i < 768 ? VISIT_COVERED : VISIT_NO_ROOM);
        ck_assert(i == 768 || earlier.asleep[0] == numbered((i + 1) / 2).asleep[0]);
    }
    ck_assert_uint_eq(visited_states_bytes(states), (1024 + 255 * 4) * sizeof(struct visit));
    visited_states_free(states);
}
END_TEST

/* ---- A violation, in words and as a scenario ---- */

static const struct {
    const char *reason, *more;
    struct explore_bounds bounds;
    const char *steps, *written;
} found[] = {
    /* Nothing is in flight, so a step takes 2 ms. The run lasts 1 ms longer than the last step. */
    {"crash",
     "",
     {.timeouts = 2, .crashes = 2},
     "g/2 crashes\n"
     "g/2 restarts\n"
     "timer back fires at g/2; g/2 is leader of term 1\n"
     "g/1 crashes\n"
     "g/1 restarts\n"
     "timer back fires at g/1; g/1 is leader of term 1\n"
     "election-safety: g/2 (since 0.020 s) and g/1 (since 0.040 s) are both leader of term 1.\n",
     "{'defaults':'textbook','title':'t','network':{'latency':'1ms','links':[{'from':'f','to':'g/1','latency':'2ms'}],"
     "'messages':{'brittle.ping':{'latency':'1ms'}}},'systems':{'f':{'model':'brittle','disk':{'sync':'10us'},"
     "'clock':{'drift_ppm':-999999}},'g':{'model':'brittle','nodes':2,'params':{'on':'crash'},"
     "'disk':{'sync':'10us'},'clock':{'drift_ppm':-999999}}},"
     "'machine':'ideal','duration':'13ms','faults':[{'at':'2ms','for':'2ms','crash':'g/2'},"
     "{'at':'6ms','fire-timer':{'of':'g/2','timer':'back'}},{'at':'8ms','for':'2ms','crash':'g/1'},"
     "{'at':'12ms','fire-timer':{'of':'g/1','timer':'back'}}],'expect':[{'check':'election-safety'}]}"},
    /* With a message that takes 1 ms, a step takes 4 ms. The message is delayed accordingly. */
    {"latency",
     "",
     {.timeouts = 2},
     "timer late fires at g/2\n"
     "timer ping fires at g/1\n"
     "deliver brittle.ping g/1 -> g/2 (10 B); g/2 is leader of term 1\n"
     "election-safety: g/1 (since 0.000 s) and g/2 (since 0.026 s) are both leader of term 1.\n",
     "{'defaults':'textbook','title':'t','network':{'latency':'1ms','links':[{'from':'f','to':'g/1','latency':'2ms'}],"
     "'messages':{'brittle.ping':{'latency':'1ms'}}},'systems':{'f':{'model':'brittle','disk':{'sync':'10us'},"
     "'clock':{'drift_ppm':-999999}},'g':{'model':'brittle','nodes':2,'params':{'on':'latency'},"
     "'disk':{'sync':'10us'},'clock':{'drift_ppm':-999999}}},"
     "'machine':'ideal',"
     "'duration':'13ms','faults':[{'at':'7.9999ms','for':'200ns','degrade':{'from':'g/1','to':'g/2',"
     "'delay':'3ms'}},{'at':'4ms','fire-timer':{'of':'g/2','timer':'late'}},"
     "{'at':'8ms','fire-timer':{'of':'g/1','timer':'ping'}}],'expect':[{'check':'election-safety'}]}"},
    /* A sync normally takes 10.002 us. The disk is stalled until that long before the end of the sync. */
    {"disk",
     "",
     {.timeouts = 1, .crashes = 1},
     "timer slow fires at g/2\n"
     "disk of g/2 is synced; g/2 is leader of term 1\n"
     "election-safety: g/1 (since 0.000 s) and g/2 (since 0.007 s) are both leader of term 1.\n",
     "{'defaults':'textbook','title':'t','network':{'latency':'1ms','links':[{'from':'f','to':'g/1','latency':'2ms'}],"
     "'messages':{'brittle.ping':{'latency':'1ms'}}},'systems':{'f':{'model':'brittle','disk':{'sync':'10us'},"
     "'clock':{'drift_ppm':-999999}},'g':{'model':'brittle','nodes':2,'params':{'on':'disk'},"
     "'disk':{'sync':'10us'},'clock':{'drift_ppm':-999999}}},"
     "'machine':'ideal',"
     "'duration':'4.05001ms','faults':[{'at':'100ns','for':'4.030006ms','slow-disk':{'of':'g/2',"
     "'times':1000000000}},{'at':'2.020004ms','fire-timer':{'of':'g/2','timer':'slow'}}],"
     "'expect':[{'check':'election-safety'}]}"},
    /* Clients take turns. The second client does nothing, so its turns are silent. The other workload is left out. */
    {"asked",
     ",'workloads':{'another':{'kind':'kv','target':'f','arrivals':{'uniform':'1/s'}},"
     "'one':{'kind':'kv','target':'g','clients':2,'arrivals':{'uniform':'1/"
     "s'},'route':'key','mix':{'write':1},'keys':{'uniform':{'count':1}}}}",
     {.operations = 3},
     "one/1 starts: write of key 0\n"
     "deliver request one/1 -> g/1 (104 B): write of key 0\n"
     "deliver brittle.asked g/1 -> g/2 (10 B)\n"
     "one/1 starts: write of key 0\n"
     "deliver request one/1 -> g/1 (104 B): write of key 0\n"
     "deliver brittle.asked g/1 -> g/2 (10 B)\n"
     "one/1 starts: write of key 0\n"
     "deliver request one/1 -> g/1 (104 B): write of key 0\n"
     "deliver brittle.asked g/1 -> g/2 (10 B); g/2 is leader of term 1\n"
     "election-safety: g/1 (since 0.000 s) and g/2 (since 4.002 s) are both leader of term 1.\n",
     "{'defaults':'textbook','title':'t','network':{'latency':'1ms','links':[{'from':'f','to':'g/1','latency':'2ms'}],"
     "'messages':{'brittle.ping':{'latency':'1ms'}}},'systems':{'f':{'model':'brittle','disk':{'sync':'10us'},"
     "'clock':{'drift_ppm':-999999}},'g':{'model':'brittle','nodes':2,'params':{'on':'asked'},"
     "'disk':{'sync':'10us'},'clock':{'drift_ppm':-999999}}},"
     "'workloads':{'one':{'kind':'kv','target':'g','clients':2,'route':'key','mix':{'write':1},"
     "'keys':{'uniform':{'count':1}},'arrivals':{'trace':['4ms','15.999ms','16ms','27.999ms','28ms']}}},"
     "'machine':'ideal',"
     "'duration':'37ms','faults':[{'at':'15.9989ms','for':'200ns','degrade':{'from':'clients','loss':1}},"
     "{'at':'27.9989ms','for':'200ns','degrade':{'from':'clients','loss':1}},"
     "{'at':'3.9999ms','for':'200ns','degrade':{'from':'clients','to':'g/1','delay':'3ms'}},"
     "{'at':'7.9999ms','for':'200ns','degrade':{'from':'g/1','to':'g/2','delay':'3ms'}},"
     "{'at':'15.9999ms','for':'200ns','degrade':{'from':'clients','to':'g/1','delay':'3ms'}},"
     "{'at':'19.9999ms','for':'200ns','degrade':{'from':'g/1','to':'g/2','delay':'3ms'}},"
     "{'at':'27.9999ms','for':'200ns','degrade':{'from':'clients','to':'g/1','delay':'3ms'}},"
     "{'at':'31.9999ms','for':'200ns','degrade':{'from':'g/1','to':'g/2','delay':'3ms'}}],"
     "'expect':[{'check':'election-safety'}]}"},
};

START_TEST(the_shortest_order_that_breaks_something_is_written) {
    struct text text = {0}, written = {0}, steps = {0};
    text_add(
        &text,
        "{'title':'t','question':'q','defaults': 'textbook', 'duration':'9s','network':{'latency':'1ms','loss':0.1,"
        "'links':[{'from':'f','to':'g/1','latency':'2ms','loss':0.5}],"
        "'messages':{'brittle.ping':{'latency':'1ms','duplicate':0.5}}},"
        "'systems':{'f':{'model':'brittle'},"
        "'g':{'model':'brittle','nodes':2,'params':{'on':'%s'},'service':{'default':'1ms'}}}%s}",
        found[_i].reason, found[_i].more);
    struct scenario *scenario = brittle_scenario(text.bytes);
    struct explored *explored = calloc(1, sizeof *explored);
    explore_scenario(
        scenario,
        &(struct explore_options){
            .bounds = found[_i].bounds, .most_states = 20000, .written = &written, .models = &brittle_models},
        explored);
    for (uint32_t i = 0; i < explored->step_count; i++) {
        text_add(&steps, "%s\n", explored->steps[i]);
    }
    text_add(&steps, "%s: %s\n", explored->check, explored->detail);
    ck_assert_str_eq(steps.bytes, found[_i].steps);
    ck_assert(explored->is_written && explored->is_shortest && !explored->is_whole);
    ck_assert_uint_eq(explored->judged, 1u << INVARIANT_ELECTION_SAFETY | 1u << INVARIANT_LEADER_COMPLETENESS);
    cJSON *root = cJSON_Parse(written.bytes);
    ck_assert_double_eq(cJSON_GetNumberValue(cJSON_GetObjectItemCaseSensitive(root, "results")), RESULTS_NUMBER);
    cJSON_DeleteItemFromObjectCaseSensitive(root, "results");
    char *line = brittle_line(root);
    ck_assert_str_eq(line, found[_i].written);
    free(line);
    cJSON_Delete(root);
    free(explored);
    scenario_free(scenario);
    text_free(&text);
    text_free(&steps);
    text_free(&written);
}
END_TEST

/* The first node became leader before the search started, and there have been no probes since. */
START_TEST(what_was_said_before_is_not_judged) {
    struct scenario *scenario =
        brittle_scenario("{'title':'t','defaults': 'textbook', 'duration':'9s','systems':{'g':{'model':'brittle'}}}");
    struct explored *explored = calloc(1, sizeof *explored);
    explore_scenario(scenario, &(struct explore_options){.bounds = {.timeouts = 1}, .most_states = 100}, explored);
    ck_assert(explored->is_whole && explored->is_merged && !explored->has_come_far);
    ck_assert_uint_eq(explored->judged, 0);
    ck_assert_uint_eq(explored->events, 1);
    ck_assert(explore_can_judge(scenario));
    free(explored);
    scenario_free(scenario);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("explore_parts");
    TCase *tests = tcase_create("explore_parts");
    tcase_add_loop_test(tests, two_events_commute_if_neither_touches_the_other, 0, sizeof pairs / sizeof pairs[0]);
    tcase_add_test(tests, every_system_and_link_loses_what_only_takes_time);
    tcase_add_test(tests, a_visit_covers_those_with_less_left);
    tcase_add_test(tests, a_choice_that_was_awake_once_sleeps_no_more);
    tcase_add_test(tests, a_withdrawn_visit_covers_nothing);
    tcase_add_test(tests, many_states_are_found_again_also_in_shared_memory);
    tcase_add_loop_test(tests, the_shortest_order_that_breaks_something_is_written, 0, sizeof found / sizeof found[0]);
    tcase_add_test(tests, what_was_said_before_is_not_judged);
    suite_add_tcase(suite, tests);
    return suite;
}
