/* Failures with a known turning point, and how it is reported. */
#include "sim/evaluate/evaluate.h"
#include "sim/search/why/turning_point.h"
#include "tests/search/trial/brittle.h"

#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

/* ---- Found ---- */

/* Everything known about the turning point, one fact per line. */
static char *print_all(const struct turning_point *turning) {
    struct text text = {0};
    text_add(&text, "%s\nuntil %lld ns, %u futures%s\n", turning->trial.fingerprint.text, (long long)turning->until,
             turning->futures, turning->is_stopped ? ", stopped" : "");
    for (uint32_t i = 0; i < turning->count; i++) {
        const struct turning_moment *moment = &turning->moments[i];
        text_add(&text, "%llu events, %lld ns: %u%s\n", (unsigned long long)moment->events, (long long)moment->at,
                 moment->failed,
                 i == turning->before  ? " before"
                 : i == turning->after ? " after"
                                       : "");
    }
    text_add(&text, "[%s] at node %d; %s; %u of %u\n", turning->event, (int)turning->node, turning->chance,
             turning->happens, turning->holding);
    for (int i = 0; i < TURNING_BROUGHT && turning->consequences[i][0] != '\0'; i++) {
        text_add(&text, "then %s\n", turning->consequences[i]);
    }
    for (uint32_t i = 0; i < turning->drawn_count; i++) {
        const struct random_effect *drawn = &turning->drawn[i];
        text_add(&text, "%s: %lld, %lld to %lld, %u missing, %.3g\n", drawn->text, (long long)drawn->after,
                 (long long)drawn->least, (long long)drawn->most, drawn->missing, drawn->telling);
    }
    return text.bytes;
}

/* A silence of 100 ms is too long. The second node is always isolated for 60 ms. Right before that, a random one of
 * eight nodes is isolated. The run fails if that is the second node, too, or the first one, which sends to all the
 * others. */
static const char lot[] = "{'title':'t','defaults': 'textbook', 'duration':'3s','seed':%d,"
                          "'systems':{'g':{'model':'brittle','nodes':8,'params':{'on':'silence'}}},'faults':["
                          "{'name':'lot','at':'1s','for':'60ms','partition':{'isolate':{'random':1}}},"
                          "{'name':'sure','at':'1060ms','for':'60ms','partition':{'isolate':'g/2'}}]}";

START_TEST(the_draw_that_decided_is_found) {
    struct turning_point *turning = calloc(1, sizeof *turning);
    uint32_t failed = 0;
    for (int seed = 1; seed <= 100 && failed == 0; seed++) {
        struct text text = {0};
        text_add(&text, lot, seed);
        struct scenario *scenario = brittle_scenario(text.bytes);
        turning_find(scenario, &(struct turning_options){.futures = 12, .jobs = 1}, turning);
        failed += turning->trial.fingerprint.text[0] != '\0';
        scenario_free(scenario);
        text_free(&text);
    }
    ck_assert_uint_eq(failed, 1);
    ck_assert_int_eq(turning_decided_at(turning), SIM_SECOND);
    const char *event = turning_event(turning);
    ck_assert_ptr_nonnull(event);
    ck_assert_msg(strcmp(event, "fault lot begins and cuts off g/1") == 0 ||
                      strcmp(event, "fault lot begins and cuts off g/2") == 0,
                  "%s", event);
    ck_assert(!turning_is_chance(turning));
    ck_assert_uint_eq(turning->after, turning->before + 1);
    ck_assert_uint_eq(turning->moments[turning->after].events, turning->moments[turning->before].events + 1);
    for (uint32_t i = 0; i < turning->count; i++) {
        const struct turning_moment *moment = &turning->moments[i];
        ck_assert(i == 0 || moment->events > moment[-1].events);
        ck_assert(i <= turning->before ? moment->failed < 12 : moment->failed == 12);
    }
    ck_assert_uint_eq(turning->holding, 12 - turning->moments[turning->before].failed);
    ck_assert_int_eq(turning->until, turning->trial.failed_at + SIM_SECOND);
    char *all = print_all(turning);
    ck_assert_str_eq(all, "election-safety: g/# (since # s) and g/# (since # s) are both leader of term #.\n"
                          "until 2120500000 ns, 12 futures\n"
                          "0 events, 0 ns: 4\n"
                          "71 events, 90500000 ns: 4\n"
                          "142 events, 180500000 ns: 4\n"
                          "214 events, 270500000 ns: 4\n"
                          "285 events, 360500000 ns: 4\n"
                          "356 events, 450500000 ns: 4\n"
                          "428 events, 540500000 ns: 4\n"
                          "499 events, 630500000 ns: 4\n"
                          "570 events, 720500000 ns: 4\n"
                          "642 events, 810500000 ns: 4\n"
                          "713 events, 900000000 ns: 4\n"
                          "784 events, 980500000 ns: 4\n"
                          "793 events, 1000000000 ns: 4\n"
                          "794 events, 1000000000 ns: 4 before\n"
                          "795 events, 1000000000 ns: 12 after\n"
                          "797 events, 1000500000 ns: 12\n"
                          "802 events, 1000500000 ns: 12\n"
                          "820 events, 1070500000 ns: 12\n"
                          "856 events, 1120500000 ns: 12\n"
                          "[1.000000000 s  fault lot begins and cuts off g/1] at node 0; ; 0 of 8\n"
                          "then 1.060000000 s  fault lot ends\n");
    free(all);
    free(turning);
}
END_TEST

/* The turning point is one message with a random latency of 1 to 21 ms: the run fails if it takes more than 15 ms.
 * Every branch sends it. */
START_TEST(what_chance_made_of_an_event_is_found) {
    struct turning_point *turning = calloc(1, sizeof *turning);
    uint32_t failed = 0;
    for (int seed = 1; seed <= 100 && failed == 0; seed++) {
        struct text text = {0};
        text_add(&text,
                 "{'title':'t','defaults': 'textbook', "
                 "'duration':'1s','seed':%d,'network':{'latency':{'uniform':['1ms','21ms']}},"
                 "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'latency'}}}}",
                 seed);
        struct scenario *scenario = brittle_scenario(text.bytes);
        turning_find(scenario, &(struct turning_options){.futures = 20, .jobs = 1}, turning);
        failed += turning->trial.fingerprint.text[0] != '\0';
        scenario_free(scenario);
        text_free(&text);
    }
    ck_assert_uint_eq(failed, 1);
    const struct random_effect *drawn = &turning->drawn[0];
    ck_assert_int_eq(turning_decided_at(turning), 10 * SIM_MILLISECOND);
    ck_assert_str_eq(turning->event, "0.010000000 s  timer ping fires at g/1");
    ck_assert_uint_eq(turning->node, 0);
    ck_assert(turning_is_chance(turning) && turning->happens == turning->holding);
    ck_assert_uint_eq(turning->drawn_count, 1);
    ck_assert_str_eq(drawn->text, "deliver brittle.ping g/1 -> g/2 (10 B)");
    ck_assert(drawn->after > 15 * SIM_MILLISECOND && drawn->after <= 21 * SIM_MILLISECOND);
    ck_assert(drawn->least >= SIM_MILLISECOND && drawn->least < drawn->most && drawn->most <= 15 * SIM_MILLISECOND);
    ck_assert(drawn->missing == 0 && drawn->telling == 1);
    ck_assert_ptr_nonnull(strstr(turning->consequences[0], drawn->text));
    ck_assert_str_eq(turning->consequences[1], "");
    ck_assert(strncmp(turning_event(turning), drawn->text, strlen(drawn->text)) == 0);
    free(turning);
}
END_TEST

static const struct {
    const char *scenario; /* %d stands for its seed, the first one that fails */
    uint32_t futures;
    const char *all;
} failures[] = {
    /* The turning point is a sync of 1 to 10 ms: the run fails if it takes more than 7 ms. The second node starts it
     * when it first hears from the first node. */
    {"{'title':'t','defaults': 'textbook', "
     "'duration':'1s','seed':%d,'network':{'latency':'1ms'},'systems':{'g':{'model':'brittle',"
     "'nodes':2,'params':{'on':'sync'},'disk':{'sync':{'uniform':['1ms','10ms']}}}}}",
     20,
     "election-safety: g/# (since # s) and g/# (since # s) are both leader of term #.\n"
     "until 1019759875 ns, 20 futures\n"
     "0 events, 0 ns: 11\n"
     "1 events, 10000000 ns: 11 before\n"
     "2 events, 11000000 ns: 20 after\n"
     "3 events, 18000000 ns: 20\n"
     "4 events, 19759875 ns: 20\n"
     "[0.011000000 s  deliver brittle.ping g/1 -> g/2 (10 B)] at node 1; disk of g/2 is synced "
     "after 8.76 ms; 9 of 9\n"
     "then 0.018000000 s  timer slow fires at g/2\n"
     "then 0.019759875 s  disk of g/2 is synced\n"
     "disk of g/2 is synced: 8759875, 1240751 to 6683765, 0 missing, 1\n"},
    /* One of three messages has to take more than 15 ms. */
    {"{'title':'t','defaults': 'textbook', 'duration':'1s','seed':%d,'network':{'latency':{'uniform':['1ms','21ms']}},"
     "'systems':{'g':{'model':'brittle','nodes':4,'params':{'on':'latency'}}}}",
     40,
     "election-safety: g/# (since # s) and g/# (since # s) are both leader of term #.\n"
     "until 1026751832 ns, 40 futures\n"
     "0 events, 0 ns: 27 before\n"
     "1 events, 10000000 ns: 40 after\n"
     "2 events, 20875519 ns: 40\n"
     "3 events, 25000000 ns: 40\n"
     "4 events, 25000000 ns: 40\n"
     "5 events, 25000000 ns: 40\n"
     "6 events, 26751832 ns: 40\n"
     "[0.010000000 s  timer ping fires at g/1] at node 0; the random outcome of: timer ping fires at g/1; 13 of 13\n"
     "then 0.020875519 s  deliver brittle.ping g/1 -> g/3 (10 B)\n"
     "then 0.026751832 s  deliver brittle.ping g/1 -> g/2 (10 B)\n"
     "then 0.028153526 s  deliver brittle.ping g/1 -> g/4 (10 B)\n"
     "deliver brittle.ping g/1 -> g/3 (10 B): 10875519, 3409685 to 10559616, 0 missing, 0.78\n"
     "deliver brittle.ping g/1 -> g/4 (10 B): 18153526, 2676383 to 14062857, 0 missing, 0.731\n"},
    /* Nine messages in a row are lost, and each loss makes the failure more likely. The last loss is the turning point:
     * from then on, even the next message would come 100 ms after the last one that arrived. */
    {"{'title':'t','defaults': 'textbook', 'duration':'1s','seed':%d,'network':{'latency':'1ms','loss':0.5},"
     "'systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'silence'}}}}",
     20,
     "election-safety: g/# (since # s) and g/# (since # s) are both leader of term #.\n"
     "until 1141000000 ns, 20 futures\n"
     "0 events, 0 ns: 0\n"
     "1 events, 10000000 ns: 0\n"
     "2 events, 20000000 ns: 0\n"
     "4 events, 30000000 ns: 0\n"
     "5 events, 40000000 ns: 0\n"
     "6 events, 50000000 ns: 0\n"
     "8 events, 70000000 ns: 1\n"
     "9 events, 80000000 ns: 1\n"
     "10 events, 90000000 ns: 2\n"
     "11 events, 100000000 ns: 7 before\n"
     "12 events, 110000000 ns: 20 after\n"
     "13 events, 120000000 ns: 20\n"
     "14 events, 130000000 ns: 20\n"
     "16 events, 141000000 ns: 20\n"
     "[0.110000000 s  timer ping fires at g/1] at node 0; deliver brittle.ping g/1 -> g/2 (10 B) never happens; 13 of "
     "13\n"
     "then 0.120000000 s  timer ping fires at g/1\n"
     "deliver brittle.ping g/1 -> g/2 (10 B): 9223372036854775807, 1000000 to 1000000, 0 missing, 1\n"},
    /* Each node needs three requests. Once a client has sent this one, every branch fails. */
    {"{'title':'t','defaults': 'textbook', "
     "'duration':'2s','seed':%d,'network':{'latency':'1ms'},'systems':{'g':{'model':'brittle','nodes':2,"
     "'params':{'on':'asked'}}},'workload':{'kind':'kv','mix':{'read':1},'clients':4,'arrivals':{'poisson':'2/s'}}}",
     20,
     "election-safety: g/# (since # s) and g/# (since # s) are both leader of term #.\n"
     "until 1738361506 ns, 20 futures\n"
     "0 events, 0 ns: 12\n"
     "12 events, 61000000 ns: 11\n"
     "25 events, 130000000 ns: 11\n"
     "38 events, 191000000 ns: 11\n"
     "51 events, 260000000 ns: 11\n"
     "64 events, 321000000 ns: 10\n"
     "77 events, 390000000 ns: 9\n"
     "90 events, 451000000 ns: 9\n"
     "103 events, 520000000 ns: 9\n"
     "116 events, 581000000 ns: 9\n"
     "129 events, 650000000 ns: 9\n"
     "142 events, 691000000 ns: 11\n"
     "145 events, 710000000 ns: 11\n"
     "146 events, 711000000 ns: 11 before\n"
     "147 events, 716119186 ns: 20 after\n"
     "148 events, 717119186 ns: 20\n"
     "155 events, 738361506 ns: 20\n"
     "[0.716119186 s  client/4 starts an operation: read of key 29] at node 5; ; 0 of 9\n"
     "then 0.717119186 s  deliver request client/4 -> g/2 (40 B): read of key 29\n"},
    /* The run fails after 10 s in any case. Branches may take up to a fifth longer to fail. */
    {"{'title':'t','defaults': 'textbook', "
     "'duration':'11s','seed':%d,'systems':{'g':{'model':'brittle','nodes':3,'params':{'on':'crash'}}},"
     "'faults':[{'at':'9s','for':'980ms','crash':['g/2','g/3']}]}",
     4,
     "election-safety: g/# (since # s) and g/# (since # s) are both leader of term #.\n"
     "until 12000000000 ns, 4 futures\n"
     "0 events, 0 ns: 4 after\n"
     "5 events, 10000000000 ns: 4\n"
     "[] at node -1; ; 0 of 0\n"},
};

static struct scenario *find_failing(const char *given, uint32_t futures, struct turning_point *turning) {
    struct scenario *scenario = NULL;
    memset(turning, 0, sizeof *turning);
    for (int seed = 1; seed <= 100 && turning->trial.fingerprint.text[0] == '\0'; seed++) {
        struct text text = {0};
        text_add(&text, given, seed);
        scenario_free(scenario);
        scenario = brittle_scenario(text.bytes);
        turning_find(scenario, &(struct turning_options){.futures = futures, .jobs = 1}, turning);
        text_free(&text);
    }
    return scenario;
}

START_TEST(all_that_is_found_is_right) {
    struct turning_point *turning = malloc(sizeof *turning);
    scenario_free(find_failing(failures[_i].scenario, failures[_i].futures, turning));
    char *all = print_all(turning);
    ck_assert_str_eq(all, failures[_i].all);
    free(all);
    free(turning);
}
END_TEST

/* With a different tie order, the order of effects has no meaning. */
START_TEST(a_run_keeps_its_order_of_ties) {
    struct turning_point *turning = malloc(sizeof *turning);
    struct scenario *scenario = find_failing(lot, 12, turning);
    ck_assert_str_ne(turning->consequences[0], "");
    for (uint64_t salt = 0; salt < 8; salt += 7) {
        struct run *run = evaluate(scenario, &(struct run_options){.tie_salt = salt}, &evaluation_of_rows);
        turning_of_run(run, &(struct turning_options){.futures = 12, .jobs = 1}, turning);
        ck_assert_msg(strncmp(turning->event, "1.000000000 s  fault lot begins", 31) == 0, "%s", turning->event);
        ck_assert_int_eq(turning->consequences[0][0] == '\0', salt != 0);
        run_free(run);
    }
    scenario_free(scenario);
    free(turning);
}
END_TEST

/* Every branch fails, from the start. Two moments are enough to show that. */
START_TEST(an_expected_violation_is_the_failure_if_there_is_no_other) {
    struct scenario *scenario = brittle_scenario(
        "{'title':'t','defaults': 'textbook', 'duration':'1s','systems':{'g':{'model':'brittle','nodes':2,'params':"
        "{'on':'start'}}},'expect':[{'check':'election-safety','is':'violated'}]}");
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    struct turning_point *turning = calloc(1, sizeof *turning);
    ck_assert(turning_has_failure(run));
    turning_of_run(run, &(struct turning_options){.futures = 4, .jobs = 1}, turning);
    ck_assert_ptr_nonnull(strstr(turning->trial.fingerprint.text, "election-safety: "));
    ck_assert(turning->count == 2 && turning->moments[0].failed == 4 && turning->moments[1].failed == 4);
    ck_assert_int_eq(turning_decided_at(turning), -1);
    free(turning);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

/* ---- Told ---- */

static struct turning_point decided(void) {
    return (struct turning_point){.before = 0,
                                  .after = 1,
                                  .moments = {{1, 5, 2}, {2, 7, 9}},
                                  .event = "1.250000000 s  timer ping fires at g/1",
                                  .holding = 10,
                                  .happens = 6};
}

START_TEST(an_event_that_also_happens_where_it_holds_is_chance) {
    struct turning_point turning = decided();
    ck_assert_int_eq(turning_decided_at(&turning), 7);
    ck_assert(turning_is_chance(&turning));
    turning.happens = 5; /* not in most branches */
    ck_assert(!turning_is_chance(&turning));
    ck_assert_str_eq(turning_event(&turning), "timer ping fires at g/1");
    strcpy(turning.chance, "the reply never happens");
    ck_assert_str_eq(turning_event(&turning), "the reply never happens");
    turning.event[0] = '\0';
    ck_assert_ptr_null(turning_event(&turning));
    turning.before = UINT32_MAX;
    ck_assert_int_eq(turning_decided_at(&turning), -1);
}
END_TEST

START_TEST(what_was_drawn_is_told_beside_what_holds) {
    static const struct {
        struct random_effect drawn;
        const char *told;
    } effects[] = {
        {{"reply", 3500000, 4000000, 47000000, 0, 1},
         "reply: after 3.5 ms; in most branches that do not fail, after 4 ms to 47 ms"},
        {{"reply", 3500000, 4000000, 4000000, 2, 1},
         "reply: after 3.5 ms; in most branches that do not fail, after 4 ms, or never (2 of 6)"},
        {{"reply", SIM_NEVER, 4000000, 4000000, 0, 1}, "reply: never; in most branches that do not fail, after 4 ms"},
        {{"reply", 3500000, SIM_NEVER, 0, 6, 1}, "reply: after 3.5 ms; in most branches that do not fail, never"}};
    for (size_t i = 0; i < sizeof effects / sizeof effects[0]; i++) {
        struct turning_point turning = decided();
        char told[200];
        turning.drawn[1] = effects[i].drawn;
        turning_tell_drawn(&turning, 1, told, sizeof told);
        ck_assert_str_eq(told, effects[i].told);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("turning_point");
    TCase *tests = tcase_create("turning_point");
    tcase_add_test(tests, the_draw_that_decided_is_found);
    tcase_add_test(tests, what_chance_made_of_an_event_is_found);
    tcase_add_loop_test(tests, all_that_is_found_is_right, 0, sizeof failures / sizeof failures[0]);
    tcase_add_test(tests, a_run_keeps_its_order_of_ties);
    tcase_add_test(tests, an_expected_violation_is_the_failure_if_there_is_no_other);
    tcase_add_test(tests, an_event_that_also_happens_where_it_holds_is_chance);
    tcase_add_test(tests, what_was_drawn_is_told_beside_what_holds);
    suite_add_tcase(suite, tests);
    return suite;
}
