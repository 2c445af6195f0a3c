/* Tests each shrinking step separately, on a scenario made for it: what it removes, what it keeps, and how many runs it
 * takes. */
#include "sim/format/json.h"
#include "sim/search/shrink/shrink_internal.h"
#include "tests/search/trial/brittle.h"

#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

struct step {
    const char *before, *after; /* with ' for " */
    uint64_t runs;
    bool is_smaller;
};

static void begin(const char *text, const struct shrink_options *options, struct shrink *shrink) {
    scenario_free(brittle_scenario(text)); /* it is one */
    char *json = strdup(text);
    for (char *at = json; *at != '\0'; at++) {
        *at = *at == '\'' ? '"' : *at;
    }
    *shrink = (struct shrink){
        .options = options,
        .path = "step.json",
        .wanted = {.text = "election-safety: g/# (since # s) and g/# (since # s) are both leader of term #."},
        .best = cJSON_Parse(json),
        .failed_at = -1,
        .progress = {.most_runs = 1000}};
    ck_assert_ptr_nonnull(shrink->best);
    free(json);
}

static void expect_step(bool (*take)(struct shrink *shrink), const struct step *step) {
    const struct shrink_options options = {.models = &brittle_models};
    struct shrink shrink;
    begin(step->before, &options, &shrink);
    bool is_smaller = take(&shrink);
    char *after = brittle_line(shrink.best);
    ck_assert_str_eq(after, step->after);
    ck_assert_int_eq(is_smaller, step->is_smaller);
    ck_assert_uint_eq(shrink.progress.runs, step->runs);
    free(after);
    cJSON_Delete(shrink.best);
}

#define HEAD "{'title':'t','defaults':'textbook','duration':'3s','seed':1,"
#define GROUP(nodes, reason) "'systems':{'g':{'model':'brittle','nodes':" nodes ",'params':{'on':'" reason "'}}}"

/* ---- Faults ---- */

#define SINGLE_PAUSES                                                                                                  \
    "{'at':'1s','pause':['g/1']},{'at':'1s','pause':['g/2']},{'at':'1s','pause':['g/3']},{'at':'1s','pause':['g/4']}," \
    "{'at':'2s','pause':['g/4']}"

static const struct step faults[] = {
    /* Two nodes have to restart. Of two faults, the first is removed, and the second is tried twice. Of its three
     * targets, the last is removed, and the others are tried. */
    {HEAD GROUP("4", "crash") ",'faults':[{'at':'100ms','for':'10ms','pause':['g/1']},"
                              "{'at':'1s','for':'50ms','crash':['g/2','g/3','g/4']}]}",
     HEAD GROUP("4", "crash") ",'faults':[{'at':'1s','for':'50ms','crash':['g/2','g/3']}]}", 6, true},
    /* Tries to remove members of both groups of a partition, but never the last one of a group. */
    {HEAD GROUP("4", "silence") ",'faults':[{'at':'1s','for':'200ms',"
                                "'partition':{'groups':[['g/1','g/2'],['g/3','g/4']]}}]}",
     HEAD GROUP("4", "silence") ",'faults':[{'at':'1s','for':'200ms','partition':{'groups':[['g/1'],['g/3']]}}]}", 3,
     true},
    /* Removes half of the faults at a time, from the end: two, two and one. */
    {HEAD GROUP("4", "start") ",'faults':[" SINGLE_PAUSES "]}", HEAD GROUP("4", "start") ",'faults':[]}", 3, true},
    {HEAD GROUP("4", "start") "}", HEAD GROUP("4", "start") "}", 0, false},
    /* The fault is needed, and so are both of its targets. */
    {HEAD GROUP("4", "crash") ",'faults':[{'at':'1s','for':'50ms','crash':['g/2','g/3']}]}",
     HEAD GROUP("4", "crash") ",'faults':[{'at':'1s','for':'50ms','crash':['g/2','g/3']}]}", 3, false},
    /* One of three targets is removed, but no fault. */
    {HEAD GROUP("4", "crash") ",'faults':[{'at':'1s','for':'50ms','crash':['g/2','g/3','g/4']}]}",
     HEAD GROUP("4", "crash") ",'faults':[{'at':'1s','for':'50ms','crash':['g/2','g/3']}]}", 4, true},
};

START_TEST(faults_and_their_targets) {
    expect_step(shrink_faults, &faults[_i]);
}
END_TEST

static bool take_origins(struct shrink *shrink) {
    shrink_fault_origins(shrink);
    return false;
}

/* Each origin is tried once, the last one first. Both pauses are removed, and both crashes stay. */
START_TEST(faults_of_one_origin) {
    const struct step step = {
        HEAD GROUP("4", "crash") ",'faults':[{'name':'a-b','at':'100ms','for':'10ms','crash':['g/2']},"
                                 "{'name':'a','at':'200ms','for':'10ms','pause':['g/1']},"
                                 "{'at':'250ms','for':'10ms','pause':['g/1']},"
                                 "{'name':'a-b.2','at':'300ms','for':'10ms','crash':['g/3']},"
                                 "{'name':'a.2','at':'400ms','for':'10ms','pause':['g/1']}]}",
        HEAD GROUP("4", "crash") ",'faults':[{'name':'a-b','at':'100ms','for':'10ms','crash':['g/2']},"
                                 "{'at':'250ms','for':'10ms','pause':['g/1']},"
                                 "{'name':'a-b.2','at':'300ms','for':'10ms','crash':['g/3']}]}",
        2, false};
    expect_step(take_origins, &step);
}
END_TEST

/* With four faults, the step tries no faults, then each fault alone, and succeeds with the fifth of the six pairs. */
START_TEST(sets_of_faults) {
    const struct step step = {HEAD GROUP("3", "crash") ",'faults':[{'at':'100ms','for':'10ms','pause':['g/1']},"
                                                       "{'at':'200ms','for':'10ms','crash':['g/2']},"
                                                       "{'at':'300ms','for':'10ms','pause':['g/1']},"
                                                       "{'at':'400ms','for':'10ms','crash':['g/3']}]}",
                              HEAD GROUP("3", "crash") ",'faults':[{'at':'200ms','for':'10ms','crash':['g/2']},"
                                                       "{'at':'400ms','for':'10ms','crash':['g/3']}]}",
                              10, true};
    expect_step(shrink_sets, &step);
}
END_TEST

#define THREE_PAUSES "{'at':'1s','pause':['g/1']},{'at':'1s','pause':['g/2']},{'at':'1s','pause':['g/3']}"
#define FOUR_PAUSES "{'at':'2s','pause':['g/4']}," THREE_PAUSES

/* With nine faults, the step tries nothing. With eight, its first try succeeds: no faults at all. */
START_TEST(sets_of_more_than_eight_faults_are_too_many) {
    const struct step nine = {HEAD GROUP("4", "start") ",'faults':[" SINGLE_PAUSES "," FOUR_PAUSES "]}",
                              HEAD GROUP("4", "start") ",'faults':[" SINGLE_PAUSES "," FOUR_PAUSES "]}", 0, false},
                      eight = {HEAD GROUP("4", "start") ",'faults':[" SINGLE_PAUSES "," THREE_PAUSES "]}",
                               HEAD GROUP("4", "start") ",'faults':[]}", 1, true};
    expect_step(shrink_sets, &nine);
    expect_step(shrink_sets, &eight);
}
END_TEST

/* The step tries three sets: no faults, and each fault alone. It does not use the extra seeds that other steps try. */
START_TEST(sets_of_which_none_is_smaller_are_counted) {
    const struct shrink_options options = {.models = &brittle_models};
    struct shrink shrink;
    begin(HEAD GROUP("3", "crash") ",'faults':[{'at':'200ms','for':'10ms','crash':['g/2']},"
                                   "{'at':'400ms','for':'10ms','crash':['g/3']}]}",
          &options, &shrink);
    shrink.more_seeds = 7;
    ck_assert(!shrink_sets(&shrink));
    ck_assert_uint_eq(shrink.sets_tried, 3);
    ck_assert_uint_eq(shrink.progress.runs, 3);
    ck_assert_uint_eq(shrink.more_seeds, 7);
    ck_assert_str_eq(shrink.progress.step, "sets of faults");
    cJSON_Delete(shrink.best);
}
END_TEST

/* ---- Nodes ---- */

/* The first system keeps the two nodes that it needs. The other needs none, and keeps one. Faults without targets are
 * removed. */
START_TEST(nodes_go_with_the_faults_that_name_them) {
    const struct step step = {
        HEAD
        "'systems':{'g':{'model':'brittle','nodes':4,'params':{'on':'start'}},'h':{'model':'brittle','nodes':3}},"
        "'faults':[{'at':'1s','crash':['g/4','g/1']},{'at':'1s','crash':'g/3'},"
        "{'at':'1s','for':'1s','partition':{'groups':[['g/1','g/4'],['g/2','h/2']]}},{'at':'1s','pause':['h/3']}]}",
        HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'start'}},'h':{'model':'brittle','nodes':1}},"
             "'faults':[{'at':'1s','crash':['g/1']},"
             "{'at':'1s','for':'1s','partition':{'groups':[['g/1'],['g/2']]}}]}",
        5, true};
    expect_step(shrink_nodes, &step);
    /* The first system has a spare node. The second has only one node, which stays. */
    const struct step other = {
        HEAD "'systems':{'g':{'model':'brittle','nodes':3,'params':{'on':'start'}},'h':{'model':'brittle'}}}",
        HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'start'}},'h':{'model':'brittle'}}}", 2, true};
    expect_step(shrink_nodes, &other);
    const struct step none = {HEAD GROUP("2", "start") "}", HEAD GROUP("2", "start") "}", 1, false};
    expect_step(shrink_nodes, &none);
    /* The scenario holds with four nodes, fails with three, and holds with two and one. */
    const struct step two_at_once = {HEAD GROUP("5", "odd") "}", HEAD GROUP("3", "odd") "}", 4, true};
    expect_step(shrink_nodes, &two_at_once);
}
END_TEST

/* ---- Machines ---- */

static const struct step machines[] = {
    /* The step tries six parts and three parameters of the first system, two parts of the other one, and two of the
     * scenario. */
    {HEAD
     "'tie_salt':5,'reseed':{'from':'1s','seed':3},"
     "'systems':{'g':{'model':'brittle','nodes':2,'params':{'before':1,'on':'start','after':2},"
     "'clock':{'drift_ppm':100},'service':{'default':'1us'},'queue':{'limit':100},'cores':2,'disk':{'sync':'2ms'}},"
     "'h':{'model':'brittle','params':{'before':1},'clock':{'drift_ppm':100}}}}",
     HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'start'}},'h':{'model':'brittle'}}}", 13, true},
    /* The step tries to remove the disk, the parameters, the single parameter and the throughput. Then it tries syncs
     * of 0, 1, 5 and 10 ms. */
    {HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'disk'},"
          "'disk':{'sync':{'uniform':['20ms','30ms']},'throughput':'1MB/s'}}}}",
     HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'disk'},'disk':{'sync':'10ms'}}}}", 8, true},
    /* The parameters and the single parameter are needed. */
    {HEAD GROUP("2", "start") "}", HEAD GROUP("2", "start") "}", 2, false},
    /* Each of the next cases simplifies one thing: a part, a parameter, a part of the disk, the sync time, or settings
     * outside the systems. */
    {HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'start'},'queue':{'limit':100}}}}",
     HEAD GROUP("2", "start") "}", 3, true},
    {HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'start','after':2}}}}",
     HEAD GROUP("2", "start") "}", 3, true},
    {HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'disk'},'disk':{'sync':'10ms',"
          "'throughput':'1MB/s'}}}}",
     HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'disk'},'disk':{'sync':'10ms'}}}}", 4, true},
    {HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'disk'},"
          "'disk':{'sync':{'uniform':['20ms','30ms']}}}}}",
     HEAD "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'disk'},'disk':{'sync':'10ms'}}}}", 7, true},
    {HEAD "'reseed':{'from':'1s','seed':3}," GROUP("2", "start") "}", HEAD GROUP("2", "start") "}", 3, true},
    {HEAD "'tie_salt':5," GROUP("2", "start") "}", HEAD GROUP("2", "start") "}", 3, true},
};

START_TEST(machines_get_simple) {
    expect_step(shrink_machines, &machines[_i]);
}
END_TEST

/* ---- Network ---- */

#define NETWORK                                                                                                        \
    ",'network':{'latency':{'uniform':['30ms','40ms']},'loss':0,'duplicate':0.5,'bandwidth':'1Gbit/s','ordered':true," \
    "'links':[{'from':'g/1','to':'g/2','loss':0}],'messages':{'brittle.ping':{'loss':0}}}}"
#define ONLY_LATENCY HEAD GROUP("2", "latency") ",'network':{'latency':'20ms'}}"

static const struct step networks[] = {
    {HEAD GROUP("2", "start") NETWORK, HEAD GROUP("2", "start") "}", 1, true},
    /* The step tries to remove the whole network, and then each of its seven parts. Then it tries latencies of 0, 1, 5,
     * 10 and 20 ms. */
    {HEAD GROUP("2", "latency") NETWORK, ONLY_LATENCY, 13, true},
    {ONLY_LATENCY, ONLY_LATENCY, 2, false},
    /* The step tries to remove the network, the loss or the latency; or it tries latencies of 0, 1, 5, 10 and 20 ms. */
    {HEAD GROUP("2", "latency") ",'network':{'latency':'20ms','loss':0}}", ONLY_LATENCY, 3, true},
    {HEAD GROUP("2", "latency") ",'network':{'latency':{'uniform':['30ms','40ms']}}}", ONLY_LATENCY, 7, true},
};

START_TEST(the_network_gets_simple) {
    expect_step(shrink_network, &networks[_i]);
}
END_TEST

/* ---- Clients: three operations are enough ---- */

#define ASKING(clients, third, keys, more)                                                                             \
    "{'kind':'kv','clients':" clients ",'arrivals':{'trace':['1s','1100ms'," third                                     \
    "]},'keys':{'uniform':{'count':" keys "}}" more "}"
#define NEEDED ASKING("1", "'1200ms'", "1", "")

static const struct step loads[] = {
    /* The step tries no clients, one client, removing each of eight parts, and one key. Three of five arrival times
     * stay: the last two are removed, and then each chunk and each single time is tried. */
    {HEAD GROUP("2",
                "asked") ",'workload':{'kind':'kv','clients':3,"
                         "'arrivals':{'trace':['1s','1100ms','1200ms','1300ms','1400ms']},"
                         "'deadline':'900ms','retries':{'attempts':2},'route':'key','keys':{'uniform':{'count':9}},"
                         "'mix':{'read':1},'value_size':'100B','until':'2900ms','from':'10ms','extra_operations':['1s',"
                         "'2s']}}",
     HEAD GROUP("2", "asked") ",'workload':{'kind':'kv','clients':1,'arrivals':{'trace':['1s','1100ms','1200ms']},"
                              "'keys':{'uniform':{'count':1}}}}",
     17, true},
    {HEAD GROUP("2", "start") ",'phases':[{'name':'p','at':'1s','for':'1s'}],"
                              "'workload':{'kind':'kv','clients':3,'arrivals':{'uniform':'5/s'}}}",
     HEAD GROUP("2", "start") "}", 1, true},
    /* The third workload is removed, the second is needed, and the first one loses a client and an arrival time. */
    {HEAD GROUP("2", "asked") ",'workloads':{'one':{'kind':'kv','clients':2,'arrivals':{'trace':['1s','2s']}},"
                              "'two':{'kind':'kv','clients':2,'arrivals':{'trace':['1s','2s']}},"
                              "'three':{'kind':'kv','clients':2,'arrivals':{'trace':['1s','2s']}}}}",
     HEAD GROUP("2", "asked") ",'workloads':{'one':{'kind':'kv','clients':1,'arrivals':{'trace':['1s']}},"
                              "'two':{'kind':'kv','clients':2,'arrivals':{'trace':['1s','2s']}}}}",
     7, true},
    {HEAD GROUP("2", "asked") ",'workload':{'kind':'kv','clients':1,'arrivals':{'trace':['1s']},"
                              "'extra_operations':['2s','2100ms','2200ms']}}",
     HEAD GROUP("2", "asked") ",'workload':{'kind':'kv','clients':1,'arrivals':{'trace':['1s']},"
                              "'extra_operations':['2s','2100ms']}}",
     8, true},
    {HEAD GROUP("2", "start") "}", HEAD GROUP("2", "start") "}", 0, false},
    /* Nothing can be removed: neither the whole workload nor any single arrival. */
    {HEAD GROUP("2", "asked") ",'workload':" NEEDED "}", HEAD GROUP("2", "asked") ",'workload':" NEEDED "}", 4, false},
    /* Each of the next cases removes one thing: a workload, a client, a part, a key, an additional operation, or one of
     * several operations. */
    {HEAD GROUP("2", "asked") ",'workloads':{'one':" NEEDED ",'two':" NEEDED "}}",
     HEAD GROUP("2", "asked") ",'workloads':{'one':" NEEDED "}}", 5, true},
    {HEAD GROUP("2", "asked") ",'workload':" ASKING("2", "'1200ms'", "1", "") "}",
     HEAD GROUP("2", "asked") ",'workload':" NEEDED "}", 5, true},
    {HEAD GROUP("2", "asked") ",'workload':" ASKING("1", "'1200ms'", "1", ",'route':'key'") "}",
     HEAD GROUP("2", "asked") ",'workload':" NEEDED "}", 5, true},
    {HEAD GROUP("2", "asked") ",'workload':" ASKING("1", "'1200ms'", "2", "") "}",
     HEAD GROUP("2", "asked") ",'workload':" NEEDED "}", 5, true},
    {HEAD GROUP("2", "asked") ",'workload':" ASKING("1", "'1200ms'", "1", ",'extra_operations':['2s']") "}",
     HEAD GROUP("2", "asked") ",'workload':" NEEDED "}", 5, true},
    {HEAD GROUP("2", "asked") ",'workload':" ASKING("1", "'1200ms','1300ms'", "1", "") "}",
     HEAD GROUP("2", "asked") ",'workload':" NEEDED "}", 10, true},
    {HEAD GROUP("2", "asked") ",'workload':{'kind':'kv','clients':1,'arrivals':{'trace':['1s','1100ms']},"
                              "'extra_operations':['2s','2100ms']}}",
     HEAD GROUP("2", "asked") ",'workload':{'kind':'kv','clients':1,'arrivals':{'trace':['1s','1100ms']},"
                              "'extra_operations':['2s']}}",
     7, true},
};

START_TEST(clients_ask_for_less) {
    expect_step(shrink_load, &loads[_i]);
}
END_TEST

/* ---- Times: nodes have to restart 20 ms before the end ---- */

#define SHORT(duration) "{'title':'t','defaults':'textbook','duration':'" duration "','seed':1,"
#define CRASH(at, length)                                                                                              \
    SHORT("400ms") GROUP("3", "crash") ",'faults':[{'at':'" at "','for':'" length "','crash':['g/2','g/3']}]}"

static const struct step times[] = {
    /* The fault first moves to 624 ms. Removing its end loses the failure. Then both times become whole seconds. */
    {HEAD GROUP("3", "crash") ",'faults':[{'at':'1234ms','for':'123ms','crash':['g/2','g/3']}]}",
     HEAD GROUP("3", "crash") ",'faults':[{'at':'1s','for':'1s','crash':['g/2','g/3']}]}", 4, true},
    /* Both faults move 200 ms earlier, and the second one another 250 ms. Whole seconds are too long for either. */
    {SHORT("1200ms") GROUP("3", "crash") ",'faults':[{'at':'411ms','for':'101ms','crash':['g/2']},"
                                         "{'at':'920ms','for':'237ms','crash':['g/3']}]}",
     SHORT("1200ms") GROUP("3", "crash") ",'faults':[{'at':'500ms','for':'500ms','crash':['g/2']},"
                                         "{'at':'500ms','for':'500ms','crash':['g/3']}]}",
     12, true},
    {SHORT("100ms") GROUP("3", "crash") ",'faults':[{'at':'47ms','for':'8ms','crash':['g/2','g/3']}]}",
     SHORT("100ms") GROUP("3", "crash") ",'faults':[{'at':'50ms','for':'10ms','crash':['g/2','g/3']}]}", 10, true},
    /* No other time works: neither an endless fault, nor 1 s, nor 500 ms. Each of the next cases changes one time. */
    {CRASH("100ms", "100ms"), CRASH("100ms", "100ms"), 5, false},
    {CRASH("200ms", "100ms"), CRASH("100ms", "100ms"), 6, true}, /* half as late */
    {CRASH("100ms", "101ms"), CRASH("100ms", "100ms"), 6, true},
    {CRASH("101ms", "100ms"), CRASH("100ms", "100ms"), 6, true},
};

START_TEST(times_get_early_and_round) {
    expect_step(shrink_times, &times[_i]);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("shrink_steps");
    TCase *tests = tcase_create("shrink_steps");
    tcase_add_loop_test(tests, faults_and_their_targets, 0, sizeof faults / sizeof faults[0]);
    tcase_add_test(tests, faults_of_one_origin);
    tcase_add_test(tests, sets_of_faults);
    tcase_add_test(tests, sets_of_more_than_eight_faults_are_too_many);
    tcase_add_test(tests, sets_of_which_none_is_smaller_are_counted);
    tcase_add_test(tests, nodes_go_with_the_faults_that_name_them);
    tcase_add_loop_test(tests, machines_get_simple, 0, sizeof machines / sizeof machines[0]);
    tcase_add_loop_test(tests, the_network_gets_simple, 0, sizeof networks / sizeof networks[0]);
    tcase_add_loop_test(tests, clients_ask_for_less, 0, sizeof loads / sizeof loads[0]);
    tcase_add_loop_test(tests, times_get_early_and_round, 0, sizeof times / sizeof times[0]);
    suite_add_tcase(suite, tests);
    return suite;
}
