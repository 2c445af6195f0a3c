/* Exploring every order of events: nothing is missed, correct rules hold, and broken ones are found. */
#include "sim/ext/explore/search/explore.h"

#include "models/registry.h"
#include "sim/base/hash.h"
#include "tests/support/amount.h"

#include "tests/support/check_main.h"

#include <stdio.h>
#include <string.h>

/* ---- Small scenarios: `%s` stands for further parameters ---- */

#define REGISTER                                                                                                       \
    "\"workload\": {\"kind\": \"register\", \"clients\": 2, \"mix\": {\"write\": 1}, \"arrivals\": {\"uniform\": "     \
    "\"10/s\"}}"
#define MEMORY "{\"model\": \"memory\", \"params\": {\"persist\": \"always\"}}"

#define PAXOS(service)                                                                                                 \
    "\"systems\": {\"store\": {\"model\": \"paxos\", \"nodes\": 3, " service                                           \
    "\"params\": {\"decrees\": \"single\"%s}}}, " REGISTER
static const char paxos[] = PAXOS("");
static const char slow_paxos[] =
    "\"network\": {\"bandwidth\": \"1Mbit/s\", \"loss\": 0.2, \"duplicate\": 0.2, \"links\": [{\"from\": \"store/1\", "
    "\"to\": \"store/2\", \"bandwidth\": \"1kbit/s\"}], \"messages\": {\"request\": {\"loss\": 1}}}, " PAXOS(
        "\"service\": {\"default\": \"1ms\", \"request\": \"2ms\"}, ");
static const char paxos_over_tcp[] = "\"network\": {\"transport\": \"tcp\"}, " PAXOS("");

static const char raft[] =
    "\"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 3, \"params\": {\"pre_vote\": false, "
    "\"check_quorum\": false, \"reads\": \"log\"%s}}}, " REGISTER;

static const char two_phase[] =
    "\"systems\": {\"shop\": {\"model\": \"saga\", \"nodes\": 1, \"uses\": {\"stock\": \"stock\", \"payment\": "
    "\"bank\"}, "
    "\"params\": {\"protocol\": \"two-phase\", \"refuses\": 0%s}}, \"stock\": " MEMORY ", \"bank\": " MEMORY "}, "
    "\"workload\": {\"kind\": \"payments\", \"target\": \"shop\", \"clients\": 1, \"arrivals\": {\"uniform\": "
    "\"1/s\"}}";

static struct scenario *read(const char *systems, const char *params) {
    char body[1200], text[1400];
    snprintf(body, sizeof body, systems, params);
    snprintf(text, sizeof text, "{\"title\": \"small\", \"defaults\": \"textbook\", \"duration\": \"10s\", %s}", body);
    const struct model_list models = {model_registry, model_registry_count};
    struct text errors = {0};
    struct scenario *scenario =
        scenario_parse(text, strlen(text), "small.json", &(struct scenario_options){.models = &models}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    text_free(&errors);
    return scenario;
}

static struct explored *explore(const char *systems, const char *params, struct explore_options options) {
    struct scenario *scenario = read(systems, params);
    struct explored *explored = calloc(1, sizeof *explored);
    options.most_states = options.most_states == 0 ? 1000000 : options.most_states;
    explore_scenario(scenario, &options, explored);
    scenario_free(scenario);
    return explored;
}

/* ---- Shortcuts ---- */

/* What an observer sees of a state, regardless of which node is which. Each observation is stored once. */
struct sights {
    struct inspector inspector;
    uint64_t hash;
    uint64_t seen[1 << 12]; /* open addressing */
    uint32_t count;
    uint64_t sum;
};

static void see_number(struct inspector *to, const char *name, int64_t value) {
    struct sights *sights = (struct sights *)(void *)to;
    sights->hash = hash_add(hash_add(sights->hash, hash_text(name)), (uint64_t)value);
}

static void see_text(struct inspector *to, const char *name, const char *value) {
    see_number(to, name, (int64_t)hash_text(value));
}

static void see_node(struct inspector *to, const char *name, node_id value) {
    see_number(to, name, value == NODE_NONE);
}

static void see_state(void *context, const struct run *run) {
    struct sights *sights = context;
    uint64_t state = 0;
    for (node_id node = 0; node < cluster_node_count(run->cluster); node++) {
        sights->hash = cluster_is_up(run->cluster, node);
        cluster_inspect(run->cluster, node, &sights->inspector);
        state += hash_mix(sights->hash);
    }
    state += state == 0;
    uint32_t places = sizeof sights->seen / sizeof sights->seen[0], at = (uint32_t)state % places;
    while (sights->seen[at] != 0 && sights->seen[at] != state) {
        at = (at + 1) % places;
    }
    if (sights->seen[at] == 0) {
        ck_assert_uint_lt(++sights->count, places);
        sights->seen[at] = state;
        sights->sum += hash_mix(state);
    }
}

static const struct {
    const char *systems;
    struct explore_bounds bounds;
} small[] = {
    {paxos, {.operations = 1, .losses = 1}},
    {raft, {.timeouts = 1, .crashes = 1, .losses = 1}},
    {two_phase, {.operations = 1, .crashes = 1}},
    {paxos, {.operations = 1, .duplicates = 1}},
    {raft, {.timeouts = 1, .duplicates = 1}},
    /* the remaining cases run only with TEST_ALL */
    {paxos, {.operations = 1, .losses = 1, .crashes = 2}},
    {raft, {.timeouts = 2}},
    {raft, {.timeouts = 1, .changes = 1}},
    {raft, {.timeouts = 1, .crashes = 2, .losses = 1}},
    {two_phase, {.operations = 1, .timeouts = 1, .crashes = 1, .losses = 1}},
};
enum { QUICK = 5 };

START_TEST(what_saves_work_loses_no_sight) {
    static const uint32_t without[] = {0, EXPLORE_ORDERS, EXPLORE_COVERED, EXPLORE_IGNORED, EXPLORE_EQUALS, UINT32_MAX};
    struct sights first = {.count = 0};
    for (size_t i = 0; i < sizeof without / sizeof without[0]; i++) {
        struct sights *sights = calloc(1, sizeof *sights);
        sights->inspector = (struct inspector){.number = see_number, .text = see_text, .node = see_node};
        struct explored *explored = explore(
            small[_i].systems, "",
            (struct explore_options){
                .bounds = small[_i].bounds, .without = without[i], .came_to = see_state, .came_to_context = sights});
        ck_assert(explored->is_whole && explored->is_merged);
        ck_assert_uint_eq(explored->step_count, 0);
        first = i == 0 ? *sights : first;
        ck_assert_uint_gt(sights->count, 3);
        ck_assert_uint_eq(sights->count, first.count);
        ck_assert_uint_eq(sights->sum, first.sum);
        free(explored);
        free(sights);
    }
}
END_TEST

/* If a model cannot compare messages, the search tries all of them. */
START_TEST(a_model_that_does_not_say_what_counts_loses_no_sight) {
    struct sights *sights[2];
    for (int i = 0; i < 2; i++) {
        struct scenario *scenario = read(raft, "");
        const struct system_config *system = scenario->systems;
        struct system_config own = *system;
        struct model silent = *system->model;
        silent.digest = i == 0 ? silent.digest : NULL;
        own.model = &silent;
        scenario->systems = &own;
        sights[i] = calloc(1, sizeof *sights[i]);
        sights[i]->inspector = (struct inspector){.number = see_number, .text = see_text, .node = see_node};
        struct explored *explored = calloc(1, sizeof *explored);
        explore_scenario(scenario,
                         &(struct explore_options){.bounds = {.timeouts = amount_is_all() ? 2 : 1, .losses = 1},
                                                   .most_states = 1000000,
                                                   .came_to = see_state,
                                                   .came_to_context = sights[i]},
                         explored);
        ck_assert(explored->is_whole && explored->is_merged == (i == 0));
        free(explored);
        scenario->systems = system;
        scenario_free(scenario);
    }
    ck_assert_uint_eq(sights[1]->count, sights[0]->count);
    ck_assert_uint_eq(sights[1]->sum, sights[0]->sum);
    free(sights[0]);
    free(sights[1]);
}
END_TEST

/* Skipping equivalent orders saves events, but never misses a state. */
START_TEST(leaving_out_equal_orders_loses_no_state) {
    struct explore_options options = {.bounds = {.operations = 1, .losses = 1, .crashes = 1}};
    struct explored *few = explore(paxos, "", options);
    options.without = EXPLORE_ORDERS;
    struct explored *all = explore(paxos, "", options);
    ck_assert_uint_eq(few->states, all->states);
    ck_assert_uint_gt(few->states, 500);
    ck_assert_uint_lt(few->events, all->events);
    free(few);
    free(all);
}
END_TEST

/* With a different tie order, simultaneous events are swapped. */
START_TEST(another_order_of_ties_changes_nothing) {
    const struct explore_options options = {.bounds = {.operations = 1, .losses = 1}, .most_states = 1000000};
    struct explored *usual = explore(paxos, "", options), *salted = calloc(1, sizeof *salted);
    struct scenario *scenario = read(paxos, "");
    scenario->tie_salt = 5;
    explore_scenario(scenario, &options, salted);
    scenario_free(scenario);
    ck_assert_uint_eq(salted->states, usual->states);
    free(usual);
    free(salted);
}
END_TEST

START_TEST(what_only_takes_time_or_comes_by_chance_changes_nothing) {
    static const char *const others[] = {slow_paxos, paxos_over_tcp};
    const struct explore_options options = {.bounds = {.operations = 1, .losses = 1}};
    struct explored *usual = explore(paxos, "", options), *other = explore(others[_i], "", options);
    ck_assert(other->has_come_far && other->is_whole);
    ck_assert_uint_eq(other->states, usual->states);
    free(usual);
    free(other);
}
END_TEST

/* ---- Predictions and teams ---- */

static const struct {
    const char *systems;
    struct explore_bounds bounds;
} predicted[] = {{raft, {.timeouts = 2, .losses = 1}},
                 {raft, {.timeouts = 1, .crashes = 2, .losses = 1}},
                 {paxos, {.operations = 1, .timeouts = 1, .losses = 1}}};

START_TEST(predictions_take_the_same_steps_as_the_world) {
    struct explore_options options = {.bounds = predicted[_i].bounds, .most_states = 8000};
    struct explored *fast = explore(predicted[_i].systems, "", options);
    options.without = EXPLORE_EFFECTS;
    struct explored *slow = explore(predicted[_i].systems, "", options);
    ck_assert_uint_eq(fast->states, slow->states);
    ck_assert_uint_eq(fast->events, slow->events);
    ck_assert_uint_eq(fast->deepest, slow->deepest);
    ck_assert_uint_eq(fast->judged, slow->judged);
    ck_assert_uint_eq(fast->mispredicted, 0);
    ck_assert_uint_eq(slow->executed, slow->events);
    ck_assert_uint_lt(fast->executed, fast->events / 2);
    free(fast);
    free(slow);
}
END_TEST

/* Whether a follower grants a pre-vote depends on how long ago it heard from its leader. */
START_TEST(the_search_goes_on_after_a_wrong_prediction) {
    static const char with_pre_vote[] = "\"systems\": {\"store\": {\"model\": \"raft\", \"nodes\": 3%s}}, "
                                        "\"network\": {\"latency\": {\"uniform\": [\"5ms\", \"90ms\"]}}";
    struct explored *explored = explore(with_pre_vote, "", (struct explore_options){.bounds = {.timeouts = 2}});
    ck_assert_uint_gt(explored->mispredicted, 0);
    ck_assert(explored->is_exhausted && !explored->is_whole && explored->has_come_far);
    ck_assert_uint_eq(explored->step_count, 0);
    free(explored);
}
END_TEST

START_TEST(a_team_tells_the_same_failure_as_one_process) {
    struct explore_options options = {.bounds = {.operations = 2}};
    struct explored *alone = explore(paxos, ", \"bug\": \"late-accept\"", options);
    options.jobs = 3;
    struct explored *team = explore(paxos, ", \"bug\": \"late-accept\"", options);
    ck_assert_uint_gt(alone->events, 65536); /* other processes join the search after this many events */
    ck_assert(team->is_shortest);
    ck_assert_uint_eq(team->step_count, 12);
    for (uint32_t i = 0; i < team->step_count; i++) {
        ck_assert_str_eq(team->steps[i], alone->steps[i]);
    }
    free(alone);
    free(team);
}
END_TEST

START_TEST(a_team_stops_soon_after_the_limit) {
    struct explored *explored =
        explore(raft, "", (struct explore_options){.bounds = {.timeouts = 3}, .most_states = 40000, .jobs = 2});
    ck_assert(!explored->is_whole && explored->has_come_far && explored->has_elections && explored->is_merged);
    ck_assert_uint_ge(explored->states, 40000);
    ck_assert_uint_le(explored->states, 40000 + 2 * 256);
    free(explored);
}
END_TEST

/* ---- Rules ---- */

static const struct {
    const char *systems, *params;
    struct explore_bounds bounds;
    const char *breaks; /* NULL: none */
    uint32_t steps;     /* at least */
} rules[] = {
    /* an acceptor accepts a ballot below the one that it has promised */
    {paxos, ", \"bug\": \"P01\"", {.operations = 2}, "final-fields", 9},
    {raft, "", {.timeouts = 2, .losses = 1}, NULL, 0},
    /* a vote that is not durable leaves its node */
    {raft, ", \"bug\": \"R02\"", {.timeouts = 2, .crashes = 1}, "vouching", 3},
    {two_phase, "", {.operations = 1, .timeouts = 1, .crashes = 1, .losses = 1}, NULL, 0},
    /* the coordinator forgets what it told one database */
    {two_phase, ", \"bug\": \"unwritten-commit\"", {.operations = 1, .crashes = 1}, "agreement", 16},
};

START_TEST(right_rules_hold_and_a_broken_one_fails_in_the_fewest_steps) {
    const struct model_list models = {model_registry, model_registry_count};
    struct text written = {0};
    struct explored *explored =
        explore(rules[_i].systems, rules[_i].params,
                (struct explore_options){.bounds = rules[_i].bounds, .written = &written, .models = &models});
    ck_assert(explored->has_come_far || rules[_i].steps == 3); /* that law breaks before any election */
    ck_assert_int_eq(explored->is_whole, rules[_i].breaks == NULL);
    ck_assert_str_eq(explored->check, rules[_i].breaks != NULL ? rules[_i].breaks : "");
    ck_assert_uint_eq(explored->step_count, rules[_i].steps);
    ck_assert_int_eq(explored->is_shortest, rules[_i].breaks != NULL);
    ck_assert_int_eq(explored->is_written, rules[_i].breaks != NULL);
    text_free(&written);
    free(explored);
}
END_TEST

START_TEST(it_says_when_not_all_was_tried) {
    struct explored *explored =
        explore(paxos, "", (struct explore_options){.bounds = {.operations = 2, .crashes = 1}, .most_states = 1000});
    ck_assert(!explored->is_whole);
    ck_assert_uint_eq(explored->step_count, 0);
    free(explored);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("explore");
    TCase *tests = tcase_create("explore");
    int count = amount_is_all() ? sizeof small / sizeof small[0] : QUICK;
    tcase_add_test(tests, another_order_of_ties_changes_nothing);
    tcase_add_loop_test(tests, what_only_takes_time_or_comes_by_chance_changes_nothing, 0, 2);
    tcase_add_loop_test(tests, right_rules_hold_and_a_broken_one_fails_in_the_fewest_steps, 0,
                        amount_is_few() ? 1 : sizeof rules / sizeof rules[0]);
    tcase_add_loop_test(tests, predictions_take_the_same_steps_as_the_world, 0,
                        amount_is_few() ? 1 : sizeof predicted / sizeof predicted[0]);
    tcase_add_test(tests, it_says_when_not_all_was_tried);
    if (!amount_is_few()) {
        tcase_add_loop_test(tests, what_saves_work_loses_no_sight, 0, count);
        tcase_add_test(tests, a_model_that_does_not_say_what_counts_loses_no_sight);
        tcase_add_test(tests, leaving_out_equal_orders_loses_no_state);
        tcase_add_test(tests, the_search_goes_on_after_a_wrong_prediction);
        tcase_add_test(tests, a_team_tells_the_same_failure_as_one_process);
        tcase_add_test(tests, a_team_stops_soon_after_the_limit);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
