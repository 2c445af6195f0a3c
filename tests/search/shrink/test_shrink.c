/* Shrinking the scenario of a model that fails for known reasons: only these reasons must remain. */
#include "sim/search/shrink/shrink.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/results.h"
#include "tests/support/check_main.h"

/* ---- A model with two leaders. If `broken` is 3, they appear once a restarted node gets a request; if it is 4, once a
 * request has been in flight for 15 ms ---- */

struct params {
    int64_t first, broken, last;
    int64_t lock, open; /* only for the model with a lock */
    int32_t bug;
};

struct state {
    bool is_back;
};

static void start(struct node *node, void *state) {
    (void)state;
    if (node_index(node) == 0) {
        node_probe(node, PROBE_ROLE, ROLE_LEADER, 1, 0);
    }
}

static void recover(struct node *node, void *state) {
    ((struct state *)state)->is_back = node_index(node) > 0;
}

static void request(struct node *node, void *state, const struct request *asked) {
    const struct params *params = node_params(node);
    bool is_late = node_index(node) > 0 && node_wall(node) - asked->clock >= 15 * SIM_MILLISECOND;
    bool is_weak = params->broken == 3 || params->bug == 1 || (params->open == 1 && params->lock == 0);
    if ((((struct state *)state)->is_back && is_weak) || (is_late && params->broken == 4)) {
        node_probe(node, PROBE_ROLE, ROLE_LEADER, 1, 0);
    }
    node_reply(node, asked, (struct reply){.status = REPLY_OK, .hint = NODE_NONE});
}

static void message(struct node *node, void *state, const struct message *received) {
    (void)node, (void)state, (void)received;
}

static void timer(struct node *node, void *state, uint32_t which) {
    (void)node, (void)state, (void)which;
}

#define COUNT(member)                                                                                                  \
    { .name = #member, .type = PARAM_COUNT, .offset = offsetof(struct params, member), .preset = "0" }
static const struct parameter parameters[] = {COUNT(first), COUNT(broken), COUNT(last), {.name = NULL}};
static const struct message_type messages[] = {{NULL, NULL}};
static const char *const no_names[] = {NULL};
static const struct claim claims[] = {{"election-safety", "crash pause partition", NULL}, {NULL, NULL, NULL}};
static const struct model fragile = {.abi = SPACELIKE_ABI,
                                     .name = "fragile",
                                     .summary = "has two leaders on request",
                                     .source = "this test",
                                     .state_bytes = sizeof(struct state),
                                     .params_bytes = sizeof(struct params),
                                     .parameters = parameters,
                                     .messages = messages,
                                     .timers = no_names,
                                     .records = no_names,
                                     .claims = claims,
                                     .operations = OPERATIONS_ON_KEYS | 1u << OP_REQUEST,
                                     .start = start,
                                     .recover = recover,
                                     .message = message,
                                     .timer = timer,
                                     .request = request};

/* The model fails just as easily without its lock, but then it claims nothing. */
static const char *const bugs[] = {"none", "B1", NULL};
static const struct parameter lock_parameters[] = {
    COUNT(broken),
    COUNT(lock),
    {.name = "open", .type = PARAM_COUNT, .offset = offsetof(struct params, open), .preset = "1"},
    {.name = "bug",
     .type = PARAM_CHOICE,
     .offset = offsetof(struct params, bug),
     .preset = "\"none\"",
     .choices = bugs,
     .choice_meanings = bugs},
    {.name = NULL}};

static bool has_lock(const struct claim *claim, const void *params, size_t nodes) {
    const struct params *given = params;
    (void)claim, (void)nodes;
    return given->lock > 0 || given->bug == 1;
}

static const struct model locked = {.abi = SPACELIKE_ABI,
                                    .name = "locked",
                                    .summary = "fails without its lock",
                                    .source = "this test",
                                    .state_bytes = sizeof(struct state),
                                    .params_bytes = sizeof(struct params),
                                    .parameters = lock_parameters,
                                    .messages = messages,
                                    .timers = no_names,
                                    .records = no_names,
                                    .claims = claims,
                                    .claim_stands = has_lock,
                                    .operations = OPERATIONS_ON_KEYS | 1u << OP_REQUEST,
                                    .start = start,
                                    .recover = recover,
                                    .message = message,
                                    .timer = timer,
                                    .request = request};

/* With copies, its nodes hold the same values until one restarts without data. */
struct copy {
    int64_t value;
};

static void start_copy(struct node *node, void *state) {
    const struct params *params = node_params(node);
    ((struct copy *)state)->value = params->lock > 0 ? 7 : 7 + (int64_t)node_index(node);
}

static void recover_nothing(struct node *node, void *state) {
    (void)node, (void)state;
}

static void accept(struct node *node, void *state, const struct request *asked) {
    (void)state;
    node_reply(node, asked, (struct reply){.status = REPLY_OK, .hint = NODE_NONE});
}

static bool peek(const void *state, uint64_t key, int64_t *value) {
    (void)key;
    *value = ((const struct copy *)state)->value;
    return true;
}

static const struct parameter copy_parameters[] = {COUNT(lock), {.name = NULL}};
static const struct model forgetful = {.abi = SPACELIKE_ABI,
                                       .name = "forgetful",
                                       .summary = "does not copy its data to restarted nodes",
                                       .source = "this test",
                                       .state_bytes = sizeof(struct copy),
                                       .params_bytes = sizeof(struct params),
                                       .parameters = copy_parameters,
                                       .messages = messages,
                                       .timers = no_names,
                                       .records = no_names,
                                       .operations = OPERATIONS_ON_KEYS,
                                       .start = start_copy,
                                       .recover = recover_nothing,
                                       .message = message,
                                       .timer = timer,
                                       .request = accept,
                                       .peek = peek};
static const struct model *const all[] = {&fragile, &locked, &forgetful};
static const struct model_list models = {.models = all, .count = 3};

/* ---- Shrinking ---- */

static const char large[] =
    "{'title': 'All there is', 'defaults': 'textbook', 'duration': '3s', 'warmup': '500ms', 'seed': 5, 'tie_salt': 7,"
    "'systems': {'store': {'model': 'fragile', 'nodes': 3, 'params': {'first': 1, 'broken': 3, 'last': 2},"
    "  'clock': {'drift_ppm': 100}, 'cores': 2, 'service': {'default': '1ms'}, 'queue': {'limit': 100},"
    "  'disk': {'sync': {'exponential': {'mean': '2ms'}}, 'throughput': '1MB/s'}}},"
    "'network': {'latency': {'exponential': {'mean': '3ms'}}, 'loss': 0.01, 'duplicate': 0.01},"
    "'workload': {'kind': 'kv', 'clients': 4, 'arrivals': {'poisson': '5/s'}, 'deadline': '900ms',"
    "  'retries': {'attempts': 2}, 'route': 'random', 'keys': {'uniform': {'count': 9}}, 'mix': {'read': 1},"
    "  'value_size': '100B', 'until': '2900ms', 'extra_operations': ['1s', '2s']},"
    "'faults': [{'at': '500ms', 'for': '100ms', 'every': '1s', 'count': 2, 'pause': {'random': 1}},"
    "  {'at': '1s', 'for': '200ms', 'every': '1s', 'count': 2, 'crash': {'random': 1}},"
    "  {'at': '1s', 'for': '500ms', 'partition': 'halves'}],"
    "'expect': [{'check': 'linearizable'}, {'check': 'election-safety'}]}";

static struct shrink_result shrink(const char *text, const struct shrink_options *options) {
    struct text errors = {0};
    struct scenario_options reading = {.models = &models};
    char *json = strdup(text);
    for (char *at = json; *at != '\0'; at++) {
        *at = *at == '\'' ? '"' : *at;
    }
    struct scenario *scenario = scenario_parse(json, strlen(json), "fragile.json", &reading, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    struct shrink_result result;
    shrink_scenario(scenario, options, &result);
    scenario_free(scenario);
    free(json);
    return result;
}

/* `members` is the text up to the results, which comes last. */
static void expect_saved(const char *found, const char *members) {
    struct text whole = {0};
    text_add(&whole, "%s,\n  \"results\": %u\n}\n", members, RESULTS_NUMBER);
    ck_assert_str_eq(found, whole.bytes);
    text_free(&whole);
}

/* Two leaders need a crash of any node but the first, a request after it, and the parameter. The fault names the
 * last node, so no node can be removed. */
START_TEST(what_does_not_matter_goes) {
    struct shrink_result result = shrink(large, &(struct shrink_options){.models = &models});
    expect_saved(result.scenario.bytes, "{\n"
                                        "  \"defaults\": \"textbook\",\n"
                                        "  \"title\": \"All there is\",\n"
                                        "  \"duration\": \"1.03s\",\n"
                                        "  \"systems\": {\n"
                                        "    \"store\": {\n"
                                        "      \"model\": \"fragile\",\n"
                                        "      \"nodes\": 3,\n"
                                        "      \"params\": {\"broken\": 3}\n"
                                        "    }\n"
                                        "  },\n"
                                        "  \"workload\": {\n"
                                        "    \"kind\": \"kv\",\n"
                                        "    \"clients\": 1,\n"
                                        "    \"arrivals\": {\"poisson\": \"5/s\"},\n"
                                        "    \"keys\": {\n"
                                        "      \"uniform\": {\"count\": 1}\n"
                                        "    }\n"
                                        "  },\n"
                                        "  \"seed\": 2,\n"
                                        "  \"expect\": [\n"
                                        "    {\"check\": \"election-safety\"}\n"
                                        "  ],\n"
                                        "  \"faults\": [\n"
                                        "    {\n"
                                        "      \"name\": \"crash-1\",\n"
                                        "      \"at\": \"500ms\",\n"
                                        "      \"for\": \"500ms\",\n"
                                        "      \"crash\": [\"store/3\"]\n"
                                        "    }\n"
                                        "  ]");
    ck_assert_str_eq(result.fingerprint.text,
                     "election-safety: store/# (since # s) and store/# (since # s) are both leader of term #.");
    const struct shrink_size before = result.before, after = result.after;
    ck_assert(before.nodes == 3 && before.clients == 4 && before.faults == 3 && before.params == 3);
    ck_assert(after.nodes == 3 && after.clients == 1 && after.faults == 1 && after.params == 1);
    ck_assert_int_eq(before.duration, 3 * SIM_SECOND);
    ck_assert_int_eq(after.duration, 1030 * SIM_MILLISECOND);
    ck_assert_uint_eq(result.sets_tried, 1); /* no fault at all */
    ck_assert_uint_eq(result.runs, 2001);    /* this number changes if a step is skipped, or tried needlessly */
    ck_assert(!result.ran_out);
    text_free(&result.scenario);
}
END_TEST

/* Without its lock, the model would fail for another reason: even without the bug, or without a claim. */
static const struct {
    const char *params, *left;
    uint64_t runs; /* enough runs to get there */
} reasons[] = {{"'lock': 1, 'bug': 'B1', 'broken': 0", "\"params\": {\"lock\": 1, \"bug\": \"B1\"}", 60},
               {"'lock': 1, 'broken': 3, 'bug': 'none'", "\"params\": {\"lock\": 1, \"broken\": 3}", 25},
               {"'broken': 3", "{\"model\": \"locked\", \"nodes\": 2}", 25}}; /* it already claimed nothing */

START_TEST(a_failure_keeps_its_reason) {
    struct text text = {0};
    text_add(
        &text,
        "{'title': 'Locked', 'defaults': 'textbook', 'duration': '130ms', 'seed': 5,"
        "'systems': {'store': {'model': 'locked', 'nodes': 2, 'params': {%s}}},"
        "'workload': {'kind': 'kv', 'clients': 1, 'arrivals': {'trace': ['120ms']}},"
        "'faults': [{'at': '100ms', 'for': '10ms', 'crash': 'store/2'}], 'expect': [{'check': 'election-safety'}]}",
        reasons[_i].params);
    struct shrink_result result =
        shrink(text.bytes, &(struct shrink_options){.models = &models, .most_runs = reasons[_i].runs});
    ck_assert_msg(strstr(result.scenario.bytes, reasons[_i].left) != NULL, "%s", result.scenario.bytes);
    text_free(&result.scenario);
    text_free(&text);
}
END_TEST

/* Without copies, the nodes would differ even without a fault; and shortly after a fault, they are allowed to. */
START_TEST(what_is_judged_in_the_end_keeps_its_faults_and_the_calm_after_them) {
    struct shrink_result result =
        shrink("{'title': 'Forgotten', 'defaults': 'textbook', 'duration': '9s', 'seed': 5,"
               "'systems': {'store': {'model': 'forgetful', 'nodes': 2, 'params': {'lock': 1}}},"
               "'workload': {'kind': 'kv', 'clients': 1, 'arrivals': {'trace': ['100ms']}, 'mix': {'write': 1}},"
               "'faults': [{'at': '1s', 'for': '100ms', 'crash': 'store/2'}], 'expect': [{'check': 'convergence'}]}",
               &(struct shrink_options){.models = &models, .most_runs = 68});
    expect_saved(result.scenario.bytes, "{\n"
                                        "  \"defaults\": \"textbook\",\n"
                                        "  \"title\": \"Forgotten\",\n"
                                        "  \"duration\": \"603.37s\",\n"
                                        "  \"systems\": {\n"
                                        "    \"store\": {\n"
                                        "      \"model\": \"forgetful\",\n"
                                        "      \"nodes\": 2,\n"
                                        "      \"params\": {\"lock\": 1}\n"
                                        "    }\n"
                                        "  },\n"
                                        "  \"workload\": {\n"
                                        "    \"kind\": \"kv\",\n"
                                        "    \"clients\": 1,\n"
                                        "    \"arrivals\": {\n"
                                        "      \"trace\": [\"100ms\"]\n"
                                        "    },\n"
                                        "    \"until\": \"3.37s\"\n"
                                        "  },\n"
                                        "  \"expect\": [\n"
                                        "    {\"check\": \"convergence\"}\n"
                                        "  ],\n"
                                        "  \"seed\": 5,\n"
                                        "  \"faults\": [\n"
                                        "    {\n"
                                        "      \"name\": \"crash-1\",\n"
                                        "      \"at\": \"200ms\",\n"
                                        "      \"for\": \"1s\",\n"
                                        "      \"crash\": [\"store/2\"]\n"
                                        "    }\n"
                                        "  ]");
    text_free(&result.scenario);
}
END_TEST

START_TEST(a_network_that_is_needed_gets_simple) {
    struct shrink_result result =
        shrink("{'title': 'Slow', 'defaults': 'textbook', 'duration': '1s', 'seed': 5,"
               "'systems': {'store': {'model': 'fragile', 'nodes': 2, 'params': {'broken': 4}}},"
               "'network': {'latency': {'exponential': {'mean': '30ms'}}, 'loss': 0.01, 'duplicate': 0.01},"
               "'workload': {'kind': 'kv', 'clients': 1, 'arrivals': {'poisson': '20/s'}, 'route': 'random'},"
               "'expect': [{'check': 'election-safety'}]}",
               &(struct shrink_options){.models = &models});
    ck_assert_ptr_nonnull(strstr(result.scenario.bytes, "\"network\": {\"latency\": \"20ms\"}"));
    text_free(&result.scenario);
}
END_TEST

/* Two leaders need only the first two nodes. */
START_TEST(a_placement_loses_the_places_of_removed_nodes) {
    struct shrink_result result =
        shrink("{'title': 'Spread', 'defaults': 'textbook', 'duration': '1s', 'systems': {'store': {'model': "
               "'fragile', 'nodes': 4,"
               "  'placement': ['Ohio', 'Paris', 'Tokyo', 'Sydney'], 'params': {'broken': 4}}},"
               "'workload': {'kind': 'kv', 'clients': {'Ohio': 1}, 'arrivals': {'poisson': '20/s'}, 'route': 'random'},"
               "'expect': [{'check': 'election-safety'}]}",
               &(struct shrink_options){.models = &models, .most_runs = 25});
    ck_assert_uint_eq(result.after.nodes, 2);
    ck_assert_ptr_nonnull(strstr(result.scenario.bytes, "\"placement\": [\"Ohio\", \"Paris\"]"));
    text_free(&result.scenario);
}
END_TEST

/* A third of the keys fail every second request while one of three nodes is down. With two nodes, or an endless fault,
 * more requests would fail, and for a different reason. */
START_TEST(what_breaks_a_bound_keeps_its_nodes_and_the_end_of_its_faults) {
    struct shrink_result result =
        shrink("{'title': 'Down', 'defaults': 'textbook', 'duration': '9s', 'seed': 5, 'systems': {'store': {'model': "
               "'fragile', 'nodes': 3}},"
               "'workload': {'kind': 'kv', 'clients': 2, 'arrivals': {'poisson': '30/s'}, 'route': 'random'},"
               "'faults': [{'at': '1s', 'for': '3s', 'crash': 'store/2'}],"
               "'expect': [{'metric': 'read.availability', 'at_least': 0.95}]}",
               &(struct shrink_options){.models = &models});
    ck_assert_ptr_nonnull(strstr(result.scenario.bytes, "\"nodes\": 3"));
    ck_assert_ptr_nonnull(strstr(result.scenario.bytes, "\"for\": "));
    ck_assert_ptr_nonnull(strstr(result.scenario.bytes, "store/2"));
    ck_assert_int_ge(result.after.duration, 2 * SIM_SECOND);
    text_free(&result.scenario);
}
END_TEST

struct watch {
    uint64_t calls, most, runs;
};

static bool count_steps(void *context, const struct shrink_progress *progress) {
    struct watch *watch = context;
    ck_assert_uint_gt(progress->runs, watch->runs);
    ck_assert_uint_eq(progress->most_runs, 25);
    watch->runs = progress->runs;
    return ++watch->calls < watch->most;
}

START_TEST(shrinking_ends_when_it_is_told_to) {
    /* `most` counts progress calls; fewer than 100 runs are needed. */
    for (uint64_t most = 3; most <= 100; most += 97) {
        struct watch watch = {.most = most};
        struct shrink_result result =
            shrink(large, &(struct shrink_options){
                              .models = &models, .most_runs = 25, .progress = count_steps, .progress_context = &watch});
        ck_assert(result.ran_out);
        ck_assert_uint_eq(result.sets_tried, 0);
        ck_assert_uint_eq(result.runs, watch.runs);
        ck_assert(most == 3 ? watch.calls == 3 : watch.runs >= 25);
        text_free(&result.scenario);
    }
}
END_TEST

START_TEST(what_does_not_fail_stays) {
    struct shrink_result result = shrink("{'title': 'Good', 'defaults': 'textbook', 'duration': '1s', 'systems': "
                                         "{'store': {'model': 'fragile', 'nodes': 3}}}",
                                         &(struct shrink_options){.models = &models});
    ck_assert_str_eq(result.fingerprint.text, "");
    ck_assert_ptr_null(result.scenario.bytes);
    ck_assert_uint_eq(result.runs, 0);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("shrink");
    TCase *tests = tcase_create("shrink"), *kept = tcase_create("kept");
    tcase_set_timeout(tests, 60);
    tcase_set_timeout(kept, 60);
    tcase_add_test(tests, what_does_not_matter_goes);
    tcase_add_loop_test(kept, a_failure_keeps_its_reason, 0, sizeof reasons / sizeof reasons[0]);
    tcase_add_test(kept, what_is_judged_in_the_end_keeps_its_faults_and_the_calm_after_them);
    tcase_add_test(tests, a_network_that_is_needed_gets_simple);
    tcase_add_test(tests, a_placement_loses_the_places_of_removed_nodes);
    tcase_add_test(tests, what_breaks_a_bound_keeps_its_nodes_and_the_end_of_its_faults);
    tcase_add_test(tests, shrinking_ends_when_it_is_told_to);
    tcase_add_test(tests, what_does_not_fail_stays);
    suite_add_tcase(suite, tests);
    suite_add_tcase(suite, kept);
    return suite;
}
