/* Edits as a user makes them, and the outlines of the shipped scenarios: of all if TEST_ALL is set. */
#include "models/ext/libraft/model.h"
#include "models/registry.h"
#include "sim/base/memory.h"
#include "tests/ext/workbench/drawing.h"
#include "tests/models/whole_run.h"
#include "tests/support/amount.h"
#include "tests/support/check_main.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>

static struct drawing drawing;

#define EXPECT_TEXT(part) ck_assert_msg(strstr(drawing.text, part) != NULL, "%.3500s", drawing.text)
#define EXPECT_NO_TEXT(part) ck_assert_msg(strstr(drawing.text, part) == NULL, "%.3500s", drawing.text)

static void set(const char *setting, const char *value) {
    ck_assert_msg(drawing_set(&drawing, setting, value), "%s", drawing_words(&drawing));
}

static void expect_refusal(const char *edit, const char *words) {
    ck_assert_msg(!drawing_try_text(&drawing, edit), "%s", edit);
    ck_assert_msg(strstr(drawing_words(&drawing), words) != NULL, "%s: %s", edit, drawing_words(&drawing));
}

START_TEST(a_url_shortener_is_drawn_broken_and_repaired) {
    drawing_open(&drawing, NULL);
    drawing_click(&drawing, "api", "Connect to/a new database");
    drawing_click(&drawing, "api>db", "Put a cache here");
    drawing_click(&drawing, "api", "+ Endpoint/that adds a row to db.items");
    drawing_click(&drawing, "api", "Connect to/a new log");
    set("name:systems.worker", "counter");
    drawing_click(&drawing, "counter", "Connect to/a new database");
    set("name:systems.api.endpoints.action", "click");
    drawing_click(&drawing, "add_goal", "Each click counts once in stats.counts");
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "exactly-once").verdict, VERDICT_HOLDS);
    drawing_click(&drawing, "counter", "Crash one");
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "exactly-once").verdict, VERDICT_VIOLATED);
    drawing_click(&drawing, "systems.counter.consumes.log.events", "Do it only once for each request");
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "exactly-once").verdict, VERDICT_HOLDS);
    ck_assert_int_eq(cJSON_GetArraySize(json_get(drawing.outline, "boxes")), 7);
    ck_assert_uint_le(drawing.clicks, 30);
}
END_TEST

/* The database then gets every read, and the timeout leaves the users time to wait for it. */
START_TEST(a_service_can_do_without_its_cache) {
    drawing_open(&drawing, NULL);
    drawing_click(&drawing, "api", "Connect to/a new database");
    drawing_click(&drawing, "api>db", "Put a cache here");
    drawing_click(&drawing, "systems.api.endpoints.action.1", "+ What if/if it fails: as if it were missing");
    ck_assert_ptr_nonnull(strstr(drawing_words(&drawing), "Calls to cache now fail after 500 ms"));
    EXPECT_TEXT("\"deadline\": \"500ms\"");
    ck_assert_ptr_nonnull(drawing_find(drawing.outline, "id", "systems.api.endpoints.action.1.on_error.0"));
    ck_assert_ptr_null(drawing_find(drawing.outline, "id", "systems.api.endpoints.action.1.on_error.1"));
}
END_TEST

/* Takes back the edit that asked, as the page does. */
static void connect_and_answer(const char *id, const char *labels, const char *answer, const char *inner) {
    char *before = memory_text(drawing.text);
    drawing_click(&drawing, id, labels);
    const cJSON *action = drawing_find(json_get(drawing.answer, "answers"), "label", answer);
    ck_assert_msg(action != NULL, "no answer %s", answer);
    action = inner != NULL ? drawing_find(action, "label", inner) : action;
    cJSON *edit = cJSON_Duplicate(json_get(action, "edit"), true);
    free(drawing.text);
    drawing.text = before;
    ck_assert_msg(drawing_try(&drawing, edit), "%s", drawing_words(&drawing));
    ck_assert_ptr_null(json_get(drawing.answer, "question"));
    cJSON_Delete(edit);
}

static const char *trait_of(const char *id) {
    return json_get(drawing_find(drawing.outline, "id", id), "trait")->valuestring;
}

START_TEST(a_checkout_loses_orders_and_then_charges_twice) {
    drawing_open(&drawing, NULL);
    set("duration", "40s");
    drawing_click(&drawing, "api", "Connect to/a new outside service");
    connect_and_answer("api", "Connect to/a new database", "Add a row", NULL);
    EXPECT_TEXT("{\"insert\": \"db.items\", \"key\": \"id\"}");
    EXPECT_NO_TEXT("filled");
    drawing_click(&drawing, "add_goal", "Each action is executed once by outside");
    drawing_click(&drawing, "add_goal", "Both outside and db.items, or neither");
    drawing_click(&drawing, "api", "Crash after a step/call outside");
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "all-or-none").verdict, VERDICT_VIOLATED);
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "exactly-once").verdict, VERDICT_HOLDS);
    set("workload.retries.attempts", "3");
    ck_assert_str_eq(trait_of("users:0"), "3 attempts of 1 s");
    ck_assert_str_eq(trait_of("outside"), "executes every repeat");
    EXPECT_TEXT("\"deadline\": \"3.3s\""); /* three attempts, and pauses of 100 ms and 200 ms */
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "all-or-none").verdict, VERDICT_HOLDS);
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "exactly-once").verdict, VERDICT_VIOLATED);
    drawing_click(&drawing, "outside", "Let outside ignore repeats (an idempotency key)");
    ck_assert_str_eq(trait_of("outside"), "ignores repeats for 24 h");
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "exactly-once").verdict, VERDICT_HOLDS);
    set("workload.deadline", "2s");
    ck_assert_ptr_nonnull(
        drawing_find(drawing.outline, "note", "If a server does not answer, the time is up after 2 of them."));
}
END_TEST

START_TEST(a_copy_starts_with_the_rows_of_its_original) {
    drawing_open(&drawing, NULL);
    set("duration", "20s");
    drawing_click(&drawing, "api", "Connect to/a new database");
    drawing_click(&drawing, "api", "+ Endpoint/that changes a row of db.items");
    connect_and_answer("api", "Connect to/a new queue", "For each update", NULL);
    connect_and_answer("worker", "Connect to/a new database", "Write a row", NULL);
    drawing_click(&drawing, "add_goal", "More/db.items and db2.items agree in the end");
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "tables-agree").verdict, VERDICT_HOLDS);
    ck_assert(drawing_try_text(&drawing, "{\"do\": \"set\", \"setting\": \"filled:db2.items\", \"value\": false}"));
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "tables-agree").verdict, VERDICT_VIOLATED);
}
END_TEST

START_TEST(a_step_changes_its_verb_and_reads_a_list) {
    drawing_open(&drawing, NULL);
    drawing_click(&drawing, "api", "Connect to/a new database");
    drawing_click(&drawing, "api>db", "Change what it does/Add to a list");
    EXPECT_TEXT("{\"append\": \"db.lists\"}");
    EXPECT_NO_TEXT("items");
    set("name:tables.db.lists", "messages");
    drawing_click(&drawing, "api", "+ Endpoint/that reads db.messages");
    set("verb:systems.api.endpoints.get.1", "increment"); /* a list is no counter */
    EXPECT_TEXT("{\"increment\": \"db.counts\"}");
    set("verb:systems.api.endpoints.action.1", "write"); /* nothing else uses its table */
    EXPECT_TEXT("{\"write\": \"db.messages\"}");
    drawing_click(&drawing, "systems.api.endpoints.action.1", "Move/Up");
    ck_assert_str_eq(json_get(drawing.answer, "step")->valuestring, "systems.api.endpoints.action.0");
    connect_and_answer("api", "Connect to/a new database", "For each get", "Count");
    EXPECT_TEXT("{\"increment\": \"db.counts\"}, {\"increment\": \"db2.counts\"}");
    expect_refusal("{\"do\": \"set\", \"setting\": \"verb:systems.api.endpoints.action.0\", \"value\": \"take\"}",
                   "no table");
}
END_TEST

/* The order in which people draw does not matter. */
START_TEST(boxes_can_come_before_their_arrows) {
    static const char *const boxes[] = {"Cache", "Database", "Log", "Service", "Database"};
    drawing_open(&drawing, NULL);
    for (size_t i = 0; i < sizeof boxes / sizeof boxes[0]; i++) {
        drawing_click(&drawing, "add", boxes[i]);
    }
    drawing_click(&drawing, "api", "Connect to/cache");
    drawing_click(&drawing, "api", "Connect to/db");
    drawing_click(&drawing, "service", "Connect to/db2");
    drawing_click(&drawing, "log", "Connect to/service");
    EXPECT_TEXT("\"log.events\": [{\"compute\": \"1ms\"}, {\"increment\": \"db2.counts\"}]");
    ck_assert_str_eq(json_get(drawing_find(drawing.outline, "id", "api>db"), "label")->valuestring, "on a miss");
    ck_assert_ptr_nonnull(drawing_find(drawing.outline, "id", "api>log"));
}
END_TEST

START_TEST(an_outbox_keeps_the_message_of_a_crashed_server) {
    drawing_open(&drawing, NULL);
    set("duration", "30s");
    drawing_click(&drawing, "add", "Database");
    drawing_click(&drawing, "systems.api.endpoints.action", "+ Step/Write a row/db.items (new)");
    set("systems.api.endpoints.action.1.key", "id");
    drawing_click(&drawing, "api", "Connect to/a new queue");
    drawing_click(&drawing, "add", "Database");
    drawing_click(&drawing, "systems.worker.consumes.queue.events", "+ Step/Write a row/db2.items (new)");
    set("systems.worker.consumes.queue.events.1.key", "id");
    drawing_click(&drawing, "add_goal", "More/db.items and db2.items agree in the end");
    drawing_click(&drawing, "api", "Crash after a step/write db.items");
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "tables-agree").verdict, VERDICT_VIOLATED);
    drawing_click(&drawing, "systems.api.endpoints.action.2", "Publish from the database's changes (an outbox)");
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "tables-agree").verdict, VERDICT_HOLDS);
}
END_TEST

START_TEST(a_value_changes_only_its_own_bytes) {
    drawing_open(&drawing, "new/web-shop.jsonc");
    char *before = memory_text(drawing.text);
    set("systems.service.nodes", "7");
    strstr(before, "\"nodes\": 4")[strlen("\"nodes\": ")] = '7';
    ck_assert_str_eq(drawing.text, before);
    set("workload.arrivals.poisson", "250");
    set("systems.database.service.request", "7ms");
    set("workload.mix.write", "20%");
    set("systems.service.uses.cache.retries.attempts", "3");
    EXPECT_TEXT("\"250/s\"");
    EXPECT_TEXT("{\"request\": \"7ms\"}, // for each request of the cache");
    EXPECT_TEXT("{\"read\": 0.8, \"write\": 0.2}");
    EXPECT_TEXT(
        "\"uses\": {\"cache\": {\"system\": \"cache\", \"retries\": {\"attempts\": 3, \"timeout\": \"500ms\"}}},");
    free(before);
}
END_TEST

START_TEST(new_names_leave_no_old_one_behind) {
    drawing_open(&drawing, "new/url-shortener.jsonc");
    set("name:systems.stats", "figures");
    set("name:systems.api.endpoints.resolve", "follow");
    set("name:tables.figures.clicks", "visits");
    set("name:systems.api", "web");
    EXPECT_NO_TEXT("\"stats");
    EXPECT_NO_TEXT("resolve");
    EXPECT_TEXT("\"of\": \"follow\", \"in\": \"figures.visits\", \"goal\": \"every click is counted\"");
    EXPECT_TEXT("\"pause\": \"figures\"");
    EXPECT_TEXT("\"kind\": \"api\"");
    EXPECT_TEXT("{\"servers\": \"web\"}");
}
END_TEST

START_TEST(a_removed_box_takes_along_what_named_it) {
    drawing_open(&drawing, "new/url-shortener.jsonc");
    drawing_click(&drawing, "redis", "Remove");
    EXPECT_TEXT("{\"compute\": \"0.5ms\"},\n        {\"read\": \"db.links\"},\n        {\"publish\"");
    drawing_click(&drawing, "front", "Remove");
    EXPECT_TEXT("\"target\": \"api\"");
    drawing_click(&drawing, "stats", "Remove");
    ck_assert_str_eq(drawing_words(&drawing), "Removed stats. Also removed what depended on it: steps, faults, goals");
    EXPECT_NO_TEXT("\"stats");
    ck_assert_int_eq(cJSON_GetArraySize(json_get(drawing.outline, "goals")), 1);
}
END_TEST

START_TEST(a_file_overrides_its_base_and_loses_its_answer) {
    drawing_open(&drawing, "raft/leader-crash.json");
    const char *const sets[] = {"systems.store.nodes=3", "faults.0=null", "expect=[]", "workload.arrivals.uniform=9/s",
                                "seed=7"};
    cJSON *edit = cJSON_Parse("{\"do\": \"bake\"}");
    struct scenario *expected = drawing_read(&drawing, sets, 5);
    cJSON_AddItemToObject(edit, "sets", cJSON_CreateStringArray(sets, 5));
    ck_assert_msg(drawing_try(&drawing, edit), "%s", drawing_words(&drawing));
    struct scenario *baked = drawing_read(&drawing, NULL, 0);
    ck_assert_uint_eq(scenario_hash(baked), scenario_hash(expected));
    ck_assert_ptr_null(baked->answer);
    EXPECT_TEXT("\"extends\": \"healthy.json\"");
    EXPECT_TEXT("\"systems\": {\"store\": {\"nodes\": 3}}");
    scenario_free(expected);
    scenario_free(baked);
    cJSON_Delete(edit);
}
END_TEST

START_TEST(what_cannot_be_done_is_refused_in_words) {
    drawing_open(&drawing, "new/url-shortener.jsonc");
    expect_refusal("{\"do\": \"set\", \"setting\": \"systems.api.nodes\", \"value\": 0}", "expected a whole number");
    ck_assert_str_eq(json_get(drawing.answer, "setting")->valuestring, "systems.api.nodes");
    expect_refusal("{\"do\": \"set\", \"setting\": \"name:systems.db\", \"value\": \"a\\\"b\"}", "letters");
    expect_refusal("{\"do\": \"set\", \"setting\": \"name:systems.db\", \"value\": \"api\"}", "taken");
    expect_refusal("{\"do\": \"set\", \"setting\": \"workload.mix.resolve\", \"value\": \"lots\"}", "0% to 100%");
    expect_refusal("{\"do\": \"connect\", \"from\": \"db\", \"to\": \"redis\"}", "cannot lead from db to redis");
    expect_refusal("{\"do\": \"connect\", \"from\": \"api\", \"to\": \"front\"}", "not itself");
    expect_refusal("{\"do\": \"connect\", \"from\": \"api\", \"to\": \"db\"}", "already");
    expect_refusal("{\"do\": \"connect\", \"from\": \"api\", \"to\": \"users:0\"}", "Users only send");
    expect_refusal("{\"do\": \"remove-box\", \"box\": \"api\"}", "The users call api");
    expect_refusal("{\"do\": \"add-fault\", \"kind\": \"crash\", \"box\": \"db\", \"at\": 1e300}", "The run is over");
    expect_refusal("{\"do\": \"bake\", \"sets\": [\"nodes\"]}", "path=value");
    expect_refusal("[", "no such edit");
}
END_TEST

START_TEST(a_wrong_value_is_marked_and_mended_at_its_field) {
    drawing_open_text(&drawing, "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"1s\",\n"
                                " \"systems\": {\"db\": {\"model\": \"raft\", \"nodes\": 0, \"cores\": -1}}}");
    const cJSON *problem = json_get(drawing.outline, "problems")->child;
    ck_assert_str_eq(json_get(problem, "setting")->valuestring, "systems.db.nodes");
    ck_assert_int_eq(json_get(problem, "line")->valueint, 2);
    ck_assert_ptr_nonnull(drawing_find(json_get(drawing.outline, "boxes"), "setting", "systems.db.nodes"));
    expect_refusal("{\"do\": \"add-box\", \"role\": \"cache\"}", "line 2");
    ck_assert(!drawing_set(&drawing, "systems.db.nodes", "many"));
    set("systems.db.nodes", "3");
    set("systems.db.cores", "");
    ck_assert_int_eq(cJSON_GetArraySize(json_get(drawing.outline, "problems")), 0);
}
END_TEST

/* Replaces each value in turn with values of other types, as while somebody types. */
static void spoil_below(cJSON *root, cJSON *container, uint32_t *count) {
    static const char *const values[] = {"null", "7", "\"it's \\\"odd\\\"\"", "[[]]", "{\"\": {}}"};
    for (int i = 0; i < cJSON_GetArraySize(container); i++) {
        cJSON *item = cJSON_GetArrayItem(container, i), kept = *item;
        cJSON *other = cJSON_Parse(values[(*count)++ % (sizeof values / sizeof values[0])]);
        item->type = other->type;
        item->child = other->child;
        item->valuestring = other->valuestring;
        char *text = cJSON_PrintUnformatted(root);
        *item = kept;
        drawing_open_text(&drawing, text);
        ck_assert_ptr_nonnull(json_get(drawing.outline, "boxes"));
        drawing_set(&drawing, "systems.api.uses.db.pool", "2");
        drawing_close(&drawing);
        cJSON_free(text);
        cJSON_Delete(other);
        spoil_below(root, item, count);
    }
}

START_TEST(any_json_has_an_outline) {
    uint32_t count = (uint32_t)_i;
    drawing_open(&drawing, "new/url-shortener.jsonc");
    struct scenario *scenario = drawing_read(&drawing, NULL, 0);
    cJSON *root = cJSON_Parse(scenario->resolved);
    drawing_close(&drawing);
    spoil_below(root, root, &count);
    drawing_open_text(&drawing, "{\"systems\": ");
    ck_assert_int_eq(cJSON_GetArraySize(drawing.outline), 1);
    expect_refusal("{\"do\": \"set\", \"setting\": \"title\", \"value\": \"t\"}", "First mend the text");
    cJSON_Delete(root);
    scenario_free(scenario);
}
END_TEST

START_TEST(each_shipped_scenario_has_an_outline_and_keeps_its_text) {
    glob_t found;
    drawing_open(&drawing, "course.json");
    size_t folder = strlen(drawing.path) - strlen("course.json");
    char *pattern = memory_format("%.*s*/*.json*", (int)folder, drawing.path);
    ck_assert_int_eq(glob(pattern, 0, NULL, &found), 0);
    for (size_t i = 0; i < found.gl_pathc; i += amount_is_all() ? 1 : amount_is_few() ? 49 : 7) {
        if (model_lacks(&lr_model) != NULL &&
            strncmp(found.gl_pathv[i] + folder, "libraft/", strlen("libraft/")) == 0) {
            continue;
        }
        drawing_close(&drawing);
        drawing_open(&drawing, found.gl_pathv[i] + folder);
        char *before = memory_text(drawing.text);
        const cJSON *problem = json_get(drawing.outline, "problems")->child;
        ck_assert_msg(problem == NULL || cJSON_IsTrue(json_get(problem, "is_warning")), "%s", drawing.path);
        const bool has_designs = strstr(drawing.text, "\"designs\":") != NULL; /* in place of systems */
        ck_assert_msg(has_designs || drawing_find(drawing.outline, "label", "Crash one") != NULL, "%s", drawing.path);
        ck_assert(drawing_try_text(&drawing, "{\"do\": \"bake\", \"sets\": []}"));
        ck_assert_str_eq(drawing.text, before);
        free(before);
    }
    free(pattern);
    globfree(&found);
}
END_TEST

#define BANK(steps)                                                                                                    \
    "{\"title\": \"t\", \"defaults\": \"textbook\", \"duration\": \"3s\", \"tables\": {\"db.t\": {\"filled\": "        \
    "true}}, \"systems\": {"                                                                                           \
    "\"api\": {\"model\": \"service\", \"endpoints\": {\"go\": " steps "}}, \"db\": {\"like\": \"postgres\"}},"        \
    "\"workload\": {\"kind\": \"api\", \"target\": \"api\", \"clients\": 20, \"arrivals\": {\"poisson\": \"50/s\"},"   \
    "\"keys\": {\"uniform\": {\"count\": 4}}}}"

START_TEST(a_lost_update_is_a_goal_and_has_three_repairs) {
    static const char *const repairs[][2] = {
        {"systems.api.endpoints.go.0.do.0", "Lock the row"},
        {"systems.api.endpoints.go.0", "Isolation/Repeatable read"},
        {"systems.api.endpoints.go.0.do.2", "+ What if/if it has changed since the read"}};
    drawing_open_text(&drawing, BANK("[{\"transaction\": \"db\", \"do\": "
                                     "[{\"read\": \"db.t\"}, {\"wait\": \"20ms\"}, {\"write\": \"db.t\"}]}]"));
    drawing_click(&drawing, "add_goal", "More/No update of db.t is lost");
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "no-lost-updates").verdict, VERDICT_VIOLATED);
    drawing_click(&drawing, repairs[_i][0], repairs[_i][1]);
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "no-lost-updates").verdict, VERDICT_HOLDS);
    drawing_click(&drawing, "systems.api.endpoints.go.0", "Isolation/Run it again after an abort");
    EXPECT_TEXT("\"retries\": {\"attempts\": 3}");
    drawing_click(&drawing, "add_goal", "More/No transactions deadlock on db.t");
    ck_assert_int_eq(whole_run_judged(drawing.text, 1, "no-deadlocks").verdict, VERDICT_HOLDS);
}
END_TEST

START_TEST(a_lock_needs_a_transaction_and_a_sum_needs_a_falling_counter) {
    drawing_open_text(&drawing, BANK("[{\"read\": \"db.t\"}, {\"increment\": \"db.n\"}]"));
    ck_assert_ptr_null(drawing_find(drawing.outline, "label", "Lock the row"));
    ck_assert_ptr_null(drawing_find(drawing.outline, "label", "The counters of db.n add up to 0"));
    set("systems.api.endpoints.go.1.by", "-10");
    set("systems.api.endpoints.go.1.least", "-50");
    drawing_click(&drawing, "systems.api.endpoints.go.1", "+ What if/if it is full");
    drawing_click(&drawing, "add_goal", "More/The counters of db.n add up to 0");
    EXPECT_TEXT("\"db.n/counter.sum\"");
    EXPECT_NO_TEXT("\"most\"");
}
END_TEST

static void close_drawing(void) {
    drawing_close(&drawing);
}

static Suite *make_suite(void) {
    Suite *suite = suite_create("edits");
    TCase *tests = tcase_create("edits");
    tcase_add_checked_fixture(tests, NULL, close_drawing);
    tcase_add_test(tests, a_copy_starts_with_the_rows_of_its_original);
    tcase_add_test(tests, a_step_changes_its_verb_and_reads_a_list);
    tcase_add_test(tests, boxes_can_come_before_their_arrows);
    tcase_add_loop_test(tests, a_lost_update_is_a_goal_and_has_three_repairs, 0, amount_is_few() ? 1 : 3);
    tcase_add_test(tests, a_lock_needs_a_transaction_and_a_sum_needs_a_falling_counter);
    tcase_add_test(tests, a_value_changes_only_its_own_bytes);
    tcase_add_test(tests, new_names_leave_no_old_one_behind);
    tcase_add_test(tests, a_removed_box_takes_along_what_named_it);
    tcase_add_test(tests, a_file_overrides_its_base_and_loses_its_answer);
    tcase_add_test(tests, what_cannot_be_done_is_refused_in_words);
    tcase_add_test(tests, a_wrong_value_is_marked_and_mended_at_its_field);
    tcase_add_test(tests, each_shipped_scenario_has_an_outline_and_keeps_its_text);
    if (!amount_is_few()) {
        tcase_add_test(tests, a_url_shortener_is_drawn_broken_and_repaired);
        tcase_add_test(tests, a_checkout_loses_orders_and_then_charges_twice);
        tcase_add_test(tests, an_outbox_keeps_the_message_of_a_crashed_server);
        tcase_add_test(tests, a_service_can_do_without_its_cache);
        tcase_add_loop_test(tests, any_json_has_an_outline, 0, amount_is_all() ? 5 : 1);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
