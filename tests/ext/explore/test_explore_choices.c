/* The possible next steps of an exploration, its limits, and the stages in which it grows. */
#include "sim/base/hash.h"
#include "sim/ext/explore/search/explore_internal.h"
#include "sim/ext/explore/search/explore_stages.h"
#include "tests/search/trial/brittle.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

/* ---- Possible next steps ---- */

enum { MOST_LINES = 20 };

struct naming {
    const struct run *run;
    uint64_t sequence;
    char text[160];
};

static void name_event(void *context, sim_time at, uint64_t sequence, const struct event *event) {
    struct naming *naming = context;
    if (sequence == naming->sequence) {
        char text[160];
        cluster_describe(naming->run->cluster, at, event, text, sizeof text);
        snprintf(naming->text, sizeof naming->text, ": %.120s", strstr(text, " s  ") + 4);
    }
}

static int by_text(const void *a, const void *b) {
    return strcmp(((const struct text *)a)->bytes, ((const struct text *)b)->bytes);
}

static struct explore_state *state_of(struct explorer *explorer) {
    return &explorer->levels[0].state;
}

/* Lists the choices in the world's current state, with their sequence numbers. The caller frees `items`. */
static struct choices choices_of(struct explorer *explorer) {
    struct choices choices = {0};
    explore_state_read(explorer, state_of(explorer));
    explore_list_choices(explorer, state_of(explorer), &choices);
    explore_sort_choices(&choices);
    for (uint32_t i = 0; i < choices.count; i++) {
        explore_find_event(state_of(explorer), &choices.items[i]);
    }
    return choices;
}

/* One choice per line, in alphabetical order. */
static char *print_choices(struct explorer *explorer) {
    static const char *const acts[] = {
        [ACT_HAPPENS] = "happens", [ACT_RESTARTS] = "restarts", [ACT_BEGINS] = "begins",
        [ACT_FIRES] = "fires",     [ACT_LOST] = "is lost",      [ACT_CRASHES] = "crashes"};
    struct choices choices = choices_of(explorer);
    struct text lines[MOST_LINES] = {{0}}, all = {0};
    ck_assert_uint_le(choices.count, MOST_LINES);
    text_add(&all, "%s%s", state_of(explorer)->is_strange ? "strange\n" : "",
             state_of(explorer)->urgent != UINT32_MAX ? "urgent\n" : "");
    for (uint32_t i = 0; i < choices.count; i++) {
        const struct choice *choice = &choices.items[i];
        struct naming naming = {.run = explorer->run, .sequence = choice->sequence};
        if (choice->act != ACT_CRASHES && choice->act != ACT_RESTARTS) {
            world_each_pending(explorer->run->world, name_event, &naming);
        }
        ck_assert(i == 0 || choice->act >= choices.items[i - 1].act);
        ck_assert(i == 0 || choice->act > choices.items[i - 1].act || choice->name > choices.items[i - 1].name);
        text_add(&lines[i], "%s %s%s\n", cluster_name(explorer->run->cluster, choice->node), acts[choice->act],
                 naming.text);
    }
    qsort(lines, choices.count, sizeof *lines, by_text);
    for (uint32_t i = 0; i < choices.count; i++) {
        text_add(&all, "%s", lines[i].bytes);
        text_free(&lines[i]);
    }
    free(choices.items);
    return all.bytes;
}

/* Takes the first choice with this act and node. */
static void take(struct explorer *explorer, enum act act, node_id node) {
    struct choices choices = choices_of(explorer);
    uint32_t i = 0;
    while (i < choices.count && (choices.items[i].act != act || choices.items[i].node != node)) {
        i++;
    }
    ck_assert_uint_lt(i, choices.count);
    explore_execute(explorer, &choices.items[i]);
    explore_spend(state_of(explorer), &choices.items[i], state_of(explorer));
    free(choices.items);
}

static struct explorer *begin(const char *text, struct scenario **scenario, struct plain_scenario *plain,
                              struct explore_bounds left) {
    static const struct explore_options options;
    struct explorer *explorer = calloc(1, sizeof *explorer);
    *scenario = brittle_scenario(text);
    explore_simplify(*scenario, plain);
    explorer->run = run_prepare(&plain->scenario, &(struct run_options){0});
    explorer->options = &options;
    explorer->node_count = (*scenario)->node_count;
    state_of(explorer)->left = left;
    return explorer;
}

static void end(struct explorer *explorer, struct scenario *scenario, struct plain_scenario *plain) {
    run_free(explorer->run);
    explore_path_free(explorer);
    free(explorer);
    explore_free_simplified(plain);
    scenario_free(scenario);
}

static void expect_choices(struct explorer *explorer, const char *wanted) {
    char *found = print_choices(explorer);
    ck_assert_str_eq(found, wanted);
    free(found);
}

#define LATE                                                                                                           \
    "{'title':'t','defaults': 'textbook', "                                                                            \
    "'duration':'1s','systems':{'g':{'model':'brittle','nodes':3,'params':{'on':'latency'}}},"                         \
    "'workload':{'kind':'requests','clients':1,'arrivals':{'uniform':'10/s'}}}"

START_TEST(what_is_left_of_the_bounds_may_happen) {
    struct scenario *scenario;
    struct plain_scenario plain;
    struct explorer *explorer = begin(LATE, &scenario, &plain, (struct explore_bounds){1, 2, 1, 1, 0, 0, 0});
    expect_choices(explorer, "client/1 begins: client/1 starts the next operation or message\n"
                             "g/1 crashes\n"
                             "g/1 fires: timer ping fires at g/1\n"
                             "g/2 crashes\n"
                             "g/2 fires: timer late fires at g/2\n"
                             "g/3 crashes\n"
                             "g/3 fires: timer late fires at g/3\n");
    take(explorer, ACT_FIRES, 0); /* a message to each of the other nodes is in flight */
    ck_assert_uint_eq(state_of(explorer)->touched, 1);
    ck_assert_uint_eq(state_of(explorer)->left.timeouts, 1);
    expect_choices(explorer, "client/1 begins: client/1 starts the next operation or message\n"
                             "g/1 crashes\n"
                             "g/2 crashes\n"
                             "g/2 fires: timer late fires at g/2\n"
                             "g/2 happens: deliver brittle.ping g/1 -> g/2 (10 B)\n"
                             "g/2 is lost: deliver brittle.ping g/1 -> g/2 (10 B)\n"
                             "g/3 crashes\n"
                             "g/3 fires: timer late fires at g/3\n"
                             "g/3 happens: deliver brittle.ping g/1 -> g/3 (10 B)\n"
                             "g/3 is lost: deliver brittle.ping g/1 -> g/3 (10 B)\n");
    explorer->has_equals = true; /* the last node is equivalent to the second one */
    expect_choices(explorer, "client/1 begins: client/1 starts the next operation or message\n"
                             "g/1 crashes\n"
                             "g/2 crashes\n"
                             "g/2 fires: timer late fires at g/2\n"
                             "g/2 happens: deliver brittle.ping g/1 -> g/2 (10 B)\n"
                             "g/2 is lost: deliver brittle.ping g/1 -> g/2 (10 B)\n");
    explorer->has_equals = false;
    take(explorer, ACT_LOST, 2);
    ck_assert_uint_eq(state_of(explorer)->touched, 1);
    take(explorer, ACT_CRASHES, 1);
    take(explorer, ACT_BEGINS, 3);
    ck_assert(state_of(explorer)->left.losses == 0 && state_of(explorer)->left.crashes == 0 &&
              state_of(explorer)->left.operations == 0);
    const char *down = "g/2 happens: deliver brittle.ping g/1 -> g/2 (10 B)\n"
                       "g/2 happens: deliver request client/1 -> g/2 (40 B): request\n"
                       "g/2 restarts\n"
                       "g/3 fires: timer late fires at g/3\n";
    expect_choices(explorer, down);
    state_of(explorer)->left.losses = 1; /* messages to a node that is down are lost anyway */
    expect_choices(explorer, down);
    take(explorer, ACT_RESTARTS, 1);
    state_of(explorer)->left = (struct explore_bounds){0};
    expect_choices(explorer, "g/2 happens: deliver brittle.ping g/1 -> g/2 (10 B)\n"
                             "g/2 happens: deliver request client/1 -> g/2 (40 B): request\n");
    end(explorer, scenario, &plain);
}
END_TEST

/* Every node except the first one writes when it starts. Without crashes, the rest follows automatically, one node
 * after another. */
START_TEST(of_what_follows_by_itself_one_comes_first) {
    struct scenario *scenario;
    struct plain_scenario plain;
    struct explorer *explorer =
        begin("{'title':'t','defaults': 'textbook', 'duration':'1s','systems':{'g':{'model':'brittle','nodes':4,"
              "'params':{'on':'disk'}}}}",
              &scenario, &plain, (struct explore_bounds){.crashes = 1});
    struct choices each = choices_of(explorer), only;
    uint64_t least = UINT64_MAX;
    ck_assert_uint_eq(each.count, 3 + 4); /* and four crashes */
    ck_assert_uint_eq(state_of(explorer)->syncing, 1 << 1 | 1 << 2 | 1 << 3);
    for (int i = 0; i < 3; i++) {
        state_of(explorer)->left.crashes = 0;
        only = choices_of(explorer);
        ck_assert(only.count == 1 && only.items[0].is_urgent);
        const struct pending_event *urgent = &state_of(explorer)->events[state_of(explorer)->urgent];
        ck_assert_uint_eq(only.items[0].sequence, urgent->sequence);
        ck_assert(i == 0 || hash_add(urgent->what, urgent->node) > least); /* the smallest first */
        least = hash_add(urgent->what, urgent->node);
        explore_execute(explorer, only.items);
        free(only.items);
    }
    free(each.items);
    end(explorer, scenario, &plain);
}
END_TEST

/* ---- Number of cases ----
 *
 * The first of two nodes sends the other one a word whenever its timer fires. All that matters is which words are in
 * flight, and whether one has arrived, so this test can count every possible case itself. */

struct place {
    uint32_t fires, losses, sent; /* timer firings and losses that remain, and messages in flight */
    bool has_heard;
};

enum { MOST_LEFT = 5 };
struct counted {
    bool been[MOST_LEFT][MOST_LEFT][MOST_LEFT][2], seen[MOST_LEFT][2];
    uint64_t states, events;
};

static void count_all(struct counted *counted, struct place at) {
    bool *been = &counted->been[at.fires][at.losses][at.sent][at.has_heard],
         *seen = &counted->seen[at.sent][at.has_heard];
    uint32_t choices = (uint32_t)(at.fires > 0) + (uint32_t)(at.sent > 0) + (uint32_t)(at.sent > 0 && at.losses > 0);
    if (*been || choices == 0) {
        return;
    }
    *been = true;
    counted->states += !*seen;
    counted->events += choices;
    *seen = true;
    if (at.fires > 0) {
        count_all(counted, (struct place){at.fires - 1, at.losses, at.sent + 1, at.has_heard});
    }
    if (at.sent > 0) {
        count_all(counted, (struct place){at.fires, at.losses, at.sent - 1, true});
    }
    if (at.sent > 0 && at.losses > 0) {
        count_all(counted, (struct place){at.fires, at.losses - 1, at.sent - 1, at.has_heard});
    }
}

/* Counts the cases if all messages are different, so that no state is recognised again. */
static void count_tree(struct counted *counted, struct place at) {
    uint32_t choices = (at.fires > 0) + at.sent + (at.losses > 0 ? at.sent : 0);
    counted->states += choices > 0;
    counted->events += choices;
    if (at.fires > 0) {
        count_tree(counted, (struct place){at.fires - 1, at.losses, at.sent + 1, true});
    }
    for (uint32_t i = 0; i < at.sent; i++) {
        count_tree(counted, (struct place){at.fires, at.losses, at.sent - 1, true});
        if (at.losses > 0) {
            count_tree(counted, (struct place){at.fires, at.losses - 1, at.sent - 1, true});
        }
    }
}

static struct explored *explore_words(struct place left, uint32_t without, bool has_digest) {
    struct scenario *scenario =
        brittle_scenario("{'title':'t','defaults': 'textbook', "
                         "'duration':'1s','systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'nothing'}}}}");
    const struct system_config *system = scenario->systems;
    struct system_config own = *system;
    struct model silent = *system->model;
    struct explored *explored = calloc(1, sizeof *explored);
    silent.digest = has_digest ? silent.digest : NULL;
    own.model = &silent;
    scenario->systems = &own;
    explore_scenario(scenario,
                     &(struct explore_options){.bounds = {.timeouts = left.fires, .losses = left.losses},
                                               .without = without,
                                               .most_states = 100000},
                     explored);
    scenario->systems = system;
    scenario_free(scenario);
    return explored;
}

START_TEST(as_much_is_tried_as_there_is) {
    static const struct place lefts[] = {{1, 0, 0, 0}, {2, 0, 0, 0}, {1, 1, 0, 0}, {3, 1, 0, 0}, {4, 2, 0, 0}};
    for (size_t i = 0; i < sizeof lefts / sizeof lefts[0]; i++) {
        struct counted counted = {.states = 0}, tree = {.states = 0};
        count_all(&counted, lefts[i]);
        struct explored *every = explore_words(lefts[i], UINT32_MAX, true), *few = explore_words(lefts[i], 0, true);
        ck_assert(every->is_whole && every->is_merged && few->is_whole && few->is_merged);
        ck_assert_uint_eq(every->states, counted.states);
        /* The search may repeat events, because it forgets a visit in favour of one with more events left. */
        ck_assert_uint_ge(every->events, counted.events);
        ck_assert_uint_eq(every->deepest, 2 * lefts[i].fires); /* all messages are sent and arrive */
        ck_assert_uint_eq(few->states, counted.states);
        ck_assert_uint_le(few->events, counted.events);
        free(every);
        free(few);
        if (lefts[i].fires < 4) {
            count_tree(&tree, lefts[i]);
            struct explored *all = explore_words(lefts[i], UINT32_MAX, false);
            ck_assert(all->is_whole && !all->is_merged);
            ck_assert_uint_eq(all->states, tree.states);
            ck_assert_uint_eq(all->events, tree.events);
            free(all);
        }
    }
}
END_TEST

/* Two nodes hear from the first one, and are equivalent until then. Some states only differ by swapping these two, and
 * only one of each pair has to be tried. The other shortcuts miss no state, and make the search shorter. */
static const struct {
    uint32_t without, states, events;
} savings[] = {{0, 78, 164},
               {EXPLORE_ORDERS, 79, 290},
               {EXPLORE_COVERED, 79, 238},
               {EXPLORE_EQUALS, 91, 197},
               {EXPLORE_EQUALS | EXPLORE_ORDERS, 91, 374},
               {EXPLORE_EQUALS | EXPLORE_COVERED, 91, 283}};

static bool are_equal(const void *params) {
    (void)params;
    return true;
}

START_TEST(each_saving_leaves_out_as_much_as_it_can) {
    struct scenario *scenario =
        brittle_scenario("{'title':'t','defaults': 'textbook', "
                         "'duration':'1s','systems':{'g':{'model':'brittle','nodes':3,'params':{'on':'nothing'}}}}");
    const struct system_config *system = scenario->systems;
    struct system_config own = *system;
    struct model equal = *system->model;
    equal.has_equal_nodes = are_equal;
    own.model = &equal;
    scenario->systems = &own;
    for (size_t i = 0; i < sizeof savings / sizeof savings[0]; i++) {
        struct explored *explored = calloc(1, sizeof *explored);
        explore_scenario(scenario,
                         &(struct explore_options){.bounds = {.timeouts = 2, .losses = 1, .crashes = 1},
                                                   .without = savings[i].without,
                                                   .most_states = 100000},
                         explored);
        ck_assert(explored->is_whole);
        ck_assert_uint_eq(explored->states, savings[i].states);
        ck_assert_uint_eq(explored->events, savings[i].events);
        free(explored);
    }
    scenario->systems = system;
    scenario_free(scenario);
}
END_TEST

/* ---- Stages ---- */

static void tell_stage(void *context, const struct explore_stage *stage) {
    const struct explore_bounds *bounds = &stage->bounds;
    text_add(context, "%u %u %u %u: %llu%s%s%s\n", bounds->operations, bounds->timeouts, bounds->crashes,
             bounds->losses, (unsigned long long)stage->states, stage->is_whole ? " whole" : "",
             stage->has_come_far ? " far" : "", stage->is_broken ? " broken" : "");
}

#define ASKED                                                                                                          \
    ",'workload':{'kind':'kv','clients':1,'arrivals':{'uniform':'1/"                                                   \
    "s'},'mix':{'write':1},'keys':{'uniform':{'count':1}}}"

static const struct {
    const char *reason, *more;
    bool has_leader;
    uint64_t most_states;
    const char *told; /* operations, timeouts, crashes and losses of each stage, and its result */
} stages[] = {{"nothing", "", false, 100000,
               "0 1 0 0: 2 whole\n"
               "0 2 0 0: 5 whole\n"
               "0 3 0 0: 7 whole\n"
               "0 4 0 0: 9 whole\n"
               "0 3 1 0: 23 whole\n"
               "0 3 0 1: 7 whole\n"
               "0 6 0 0: 13 whole\n"
               "66 states, 97 events"},
              {"nothing", ASKED, false, 100000,
               "1 0 0 0: 2 whole\n"
               "1 0 1 0: 12 whole\n"
               "1 0 1 1: 14 whole\n"
               "2 0 0 0: 8 whole\n"
               "1 1 1 0: 37 whole\n"
               "2 0 0 1: 13 whole\n"
               "2 0 1 0: 49 whole\n"
               "135 states, 217 events"},
              {"nothing", ASKED, true, 100000,
               "0 1 0 0: 2 whole\n"
               "0 2 0 0: 5 whole\n"
               "1 0 0 0: 2 whole\n"
               "1 0 1 0: 12 whole\n"
               "1 0 1 1: 14 whole\n"
               "2 0 0 0: 8 whole\n"
               "1 1 1 0: 37 whole\n"
               "2 0 0 1: 13 whole\n"
               "2 0 1 0: 49 whole\n"
               "142 states, 224 events"},
              {"disk", ASKED, false, 100000,
               "1 0 0 0: 2 whole\n"
               "1 0 1 0: 23 whole\n"
               "1 0 1 1: 26 whole\n"
               "2 0 0 0: 8 whole\n"
               "1 1 1 0: 58 far broken\n"
               "117 states, 226 events, far"},
              {"crash", ASKED, true, 100000,
               "0 1 0 0: 0 whole\n"
               "0 2 0 0: 0 whole\n"
               "1 0 0 0: 2 whole\n"
               "1 0 1 0: 14 whole\n"
               "1 0 1 1: 16 whole\n"
               "2 0 0 0: 8 whole\n"
               "1 1 1 0: 22 whole far\n"
               "2 0 0 1: 13 whole\n"
               "2 0 1 0: 57 whole\n"
               "132 states, 198 events, whole, far"},
              {"nothing", ASKED, false, 40,
               "1 0 0 0: 2 whole\n"
               "1 0 1 0: 12 whole\n"
               "2 0 0 0: 8 whole\n"
               "22 states, 33 events"},
              {"nothing", "", true, 100000,
               "0 1 0 0: 2 whole\n"
               "0 2 0 0: 5 whole\n"
               "0 1 0 0: 2 whole\n"
               "0 2 0 0: 5 whole\n"
               "0 3 0 0: 7 whole\n"
               "0 4 0 0: 9 whole\n"
               "0 3 1 0: 23 whole\n"
               "0 3 0 1: 7 whole\n"
               "0 6 0 0: 13 whole\n"
               "73 states, 104 events"}};

START_TEST(bounds_grow_stage_by_stage) {
    struct text text = {0}, told = {0};
    text_add(&text,
             "{'title':'t','defaults': 'textbook', "
             "'duration':'9s','systems':{'g':{'model':'brittle','nodes':2,'params':{'on':'%s'}}}%s}",
             stages[_i].reason, stages[_i].more);
    struct scenario *scenario = brittle_scenario(text.bytes);
    const struct system_config *system = scenario->systems;
    struct system_config own = *system;
    struct model led = *system->model;
    struct explored *explored = calloc(1, sizeof *explored);
    led.has_leader = stages[_i].has_leader;
    own.model = &led;
    scenario->systems = &own;
    text_add(&told, "%s", "");
    explore_in_stages(scenario, &(struct explore_options){.most_states = stages[_i].most_states}, tell_stage, &told,
                      explored);
    text_add(&told, "%llu states, %llu events%s%s%s%s", (unsigned long long)explored->states,
             (unsigned long long)explored->events, explored->is_whole ? ", whole" : "",
             explored->is_idle ? ", idle" : "", explored->has_come_far ? ", far" : "",
             explored->has_elections ? ", elections" : "");
    ck_assert_str_eq(told.bytes, stages[_i].told);
    scenario->systems = system;
    scenario_free(scenario);
    free(explored);
    text_free(&text);
    text_free(&told);
}
END_TEST

START_TEST(nodes_say_what_they_decide) {
    static const struct probe probes[] = {{.kind = PROBE_ROLE, .a = ROLE_FOLLOWER, .b = 1},
                                          {.kind = PROBE_ROLE, .a = ROLE_LEADER, .b = 2},
                                          {.kind = PROBE_VOTE, .a = 1, .b = 3},
                                          {.kind = PROBE_COMMIT, .a = 4, .b = 5},
                                          {.kind = PROBE_PROPOSE, .a = 6, .c = 700},
                                          {.kind = PROBE_PROPOSE, .a = 7, .c = 800},
                                          {.kind = PROBE_DECIDE, .a = 7, .c = 700},
                                          {.kind = PROBE_DECIDE, .a = 8, .c = 900},
                                          {.kind = PROBE_ENTER, .a = 9},
                                          {.kind = PROBE_LEAVE, .a = 10},
                                          {.kind = PROBE_APPLY, .a = 11}};
    struct scenario *scenario;
    struct plain_scenario plain;
    struct explorer *explorer = begin(LATE, &scenario, &plain, (struct explore_bounds){0});
    char line[EXPLORE_LINE] = "so";
    explorer->line = line;
    for (size_t i = 0; i < sizeof probes / sizeof probes[0]; i++) {
        explore_tell_probe(explorer, &probes[i]);
    }
    ck_assert_str_eq(line, "so; g/1 is leader of term 2; g/1 votes for g/2 in term 3; g/1 commits up to entry 4; "
                           "g/1 proposes A for 6; g/1 proposes B for 7; g/1 decides A for 7; g/1 decides C for 8; "
                           "g/1 begins work on 9; g/1 ends work on 10");
    for (uint64_t i = 1; i <= 24; i++) { /* the alphabet ends at the 26th value */
        snprintf(line, sizeof line, "so");
        explore_tell_probe(explorer, &(struct probe){.kind = PROBE_DECIDE, .a = i, .c = i});
        ck_assert(line[strlen("so; g/1 decides ")] == (i == 24 ? '?' : (char)('C' + i)));
    }
    end(explorer, scenario, &plain);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("explore_choices");
    TCase *tests = tcase_create("explore_choices");
    tcase_add_test(tests, what_is_left_of_the_bounds_may_happen);
    tcase_add_test(tests, of_what_follows_by_itself_one_comes_first);
    tcase_add_test(tests, as_much_is_tried_as_there_is);
    tcase_add_test(tests, each_saving_leaves_out_as_much_as_it_can);
    tcase_add_loop_test(tests, bounds_grow_stage_by_stage, 0, sizeof stages / sizeof stages[0]);
    tcase_add_test(tests, nodes_say_what_they_decide);
    suite_add_tcase(suite, tests);
    return suite;
}
