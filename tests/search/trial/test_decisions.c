/* The decisions of a run: their texts, and how a recorded list of them differs from the decisions of a new run. */
#include "sim/search/trial/decisions.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/support/check_main.h"

/* ---- A model that reports one decision of each kind ---- */

static void start(struct node *node, void *state) {
    (void)state;
    node_probe(node, PROBE_LOG_RESET, 0, 0, 0);
    node_arm(node, 0, (sim_time)(1 + node_index(node)) * 1500 * SIM_MILLISECOND);
}

static void timer(struct node *node, void *state, uint32_t which) {
    (void)state, (void)which;
    if (node_index(node) == 1) {
        node_probe(node, PROBE_ROLE, ROLE_NONE, 0, 0);
        return;
    }
    node_probe(node, PROBE_VOTE, 1, 3, 0);
    node_probe(node, PROBE_ROLE, ROLE_CANDIDATE, 3, 0);
    node_probe(node, PROBE_APPEND, 1, 3, 0xabc);
    node_probe(node, PROBE_APPEND, 2, 3, 0xdef0);
    node_probe(node, PROBE_TRUNCATE, 2, 0, 0);
    node_probe(node, PROBE_COMMIT, 1, 3, 0);
    node_probe(node, PROBE_APPLY, 1, 0, 0xabc);
    node_probe(node, PROBE_SUSPECT, 1, SUSPECT_SUSPECTED, 0);
}

static void message(struct node *node, void *state, const struct message *received) {
    (void)node, (void)state, (void)received;
}

static void request(struct node *node, void *state, const struct request *asked) {
    (void)node, (void)state, (void)asked;
}

static const struct parameter no_parameters[] = {{.name = NULL}};
static const struct message_type no_messages[] = {{NULL, NULL}};
static const char *const timers[] = {"talk", NULL}, *const no_names[] = {NULL};
static const struct model talker = {.abi = SPACELIKE_ABI,
                                    .name = "talker",
                                    .summary = "reports one of each",
                                    .source = "this test",
                                    .state_bytes = 8,
                                    .parameters = no_parameters,
                                    .messages = no_messages,
                                    .timers = timers,
                                    .records = no_names,
                                    .operations = 1u << OP_REQUEST,
                                    .start = start,
                                    .message = message,
                                    .timer = timer,
                                    .request = request};
static const struct model *const all[] = {&talker};
static const struct model_list models = {.models = all, .count = 1};

static const char scenario_text[] = "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"4s\", \"systems\": "
                                    "{\"g\": {\"model\": \"talker\", \"nodes\": 2}}}";
static const struct fingerprint failure = {.text = "agreement: it breaks"};

/* ---- Words ---- */

START_TEST(each_decision_has_a_line) {
    struct text written = {0};
    ck_assert(decisions_of_text(scenario_text, strlen(scenario_text), &models, &failure, &written));
    ck_assert_str_eq(written.bytes, "agreement: it breaks\n"
                                    "0.000 s  g/1 boots with an empty log\n"
                                    "0.000 s  g/2 boots with an empty log\n"
                                    "1.500 s  g/1 votes for g/2 in term 3\n"
                                    "1.500 s  g/1 becomes candidate in term 3\n"
                                    "1.500 s  g/1 appends entry 1 of term 3 (0000000000000abc)\n"
                                    "1.500 s  g/1 appends entry 2 of term 3 (000000000000def0)\n"
                                    "1.500 s  g/1 drops the entries from 2 on\n"
                                    "1.500 s  g/1 commits up to entry 1 in term 3\n"
                                    "1.500 s  g/1 applies entry 1 (0000000000000abc)\n"
                                    "1.500 s  g/1 publishes fact 9: 1, 1\n"
                                    "3.000 s  g/2 becomes no role in term 0\n");
    text_free(&written);
    ck_assert(!decisions_of_text("{", 1, &models, &failure, &written));
}
END_TEST

START_TEST(a_record_lies_beside_its_scenario) {
    static const char *const paths[][2] = {{"a/b.json", "a/b.decisions"},
                                           {"b.jso", "b.jso.decisions"},
                                           {".json", ".json.decisions"},
                                           {"x.json", "x.decisions"},
                                           {"json", "json.decisions"}};
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        struct text path = {0};
        decisions_path(paths[i][0], &path);
        ck_assert_str_eq(path.bytes, paths[i][1]);
        text_free(&path);
    }
}
END_TEST

/* ---- Compared ---- */

/* Compares the run with a record in which `now` replaces the first `was`; if `was` is NULL, the record is unchanged. */
static struct decisions_difference compare_with(const char *was, const char *now) {
    char folder[] = "/tmp/decisions-XXXXXX", path[64], record[64];
    ck_assert_ptr_nonnull(mkdtemp(folder));
    snprintf(path, sizeof path, "%s/s.json", folder);
    snprintf(record, sizeof record, "%s/s.decisions", folder);
    struct text errors = {0}, written = {0};
    struct scenario *scenario = scenario_parse(scenario_text, strlen(scenario_text), path,
                                               &(struct scenario_options){.models = &models}, &errors);
    ck_assert_msg(scenario != NULL, "%s", errors.bytes);
    ck_assert(decisions_of_text(scenario_text, strlen(scenario_text), &models, &failure, &written));
    if (was != NULL) {
        char *at = strstr(written.bytes, was);
        FILE *file = fopen(record, "w");
        ck_assert(at != NULL && file != NULL);
        fprintf(file, "%.*s%s%s", (int)(at - written.bytes), written.bytes, now, at + strlen(was));
        fclose(file);
    }
    struct decisions_difference difference;
    decisions_compare(scenario, &difference);
    unlink(record);
    rmdir(folder);
    scenario_free(scenario);
    text_free(&written);
    return difference;
}

static const struct {
    const char *was, *now; /* a text in the record, and its replacement */
    struct decisions_difference found;
} records[] = {
    {NULL, NULL, {.is_kept = false}},
    {"", "", {.is_kept = true, .is_same = true, .line = 12}},
    {"candidate",
     "leader",
     {.is_kept = true,
      .line = 4,
      .was = "1.500 s  g/1 becomes leader in term 3",
      .is = "1.500 s  g/1 becomes candidate in term 3"}},
    {"3.000 s  g/2 becomes no role in term 0\n",
     "",
     {.is_kept = true, .line = 11, .is = "3.000 s  g/2 becomes no role in term 0"}},
    {"in term 0\n", "in term 0\n3.500 s  more\n", {.is_kept = true, .line = 12, .was = "3.500 s  more"}},
    {"in term 0\n", "in term 0", {.is_cut = true}},
    {"agreement: ", "format 1, 12 decisions: ", {.is_cut = true}}, /* there are 11 */
};

START_TEST(the_first_difference_from_a_record_is_told) {
    struct decisions_difference found = compare_with(records[_i].was, records[_i].now);
    const struct decisions_difference *wanted = &records[_i].found;
    ck_assert_int_eq(found.is_kept, wanted->is_kept);
    ck_assert_int_eq(found.is_cut, wanted->is_cut);
    ck_assert_int_eq(found.is_same, wanted->is_same);
    ck_assert_str_eq(found.was, wanted->was);
    ck_assert_str_eq(found.is, wanted->is);
    ck_assert_uint_eq(found.line, wanted->line);
    ck_assert_str_eq(found.fingerprint.text, wanted->is_kept ? failure.text : "");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("decisions");
    TCase *tests = tcase_create("decisions");
    tcase_add_test(tests, each_decision_has_a_line);
    tcase_add_test(tests, a_record_lies_beside_its_scenario);
    tcase_add_loop_test(tests, the_first_difference_from_a_record_is_told, 0, sizeof records / sizeof records[0]);
    suite_add_tcase(suite, tests);
    return suite;
}
