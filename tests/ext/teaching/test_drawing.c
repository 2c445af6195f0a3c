/* Drawn designs for the built-in challenges: each author's design gets the same verdict as a drawing, and changing the
 * challenge itself does not help. */
#include "models/registry.h"
#include "sim/ext/teaching/practice/drawing.h"
#include "sim/ext/workbench/scenario/edit.h"
#include "sim/format/file.h"
#include "sim/format/json.h"

#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

static const char *const names[] = {"url-shortener", "chat",          "checkout",          "ticket-booking",
                                    "job-scheduler", "notifications", "metrics-ingestion", "video-transcoding",
                                    "money-transfer"};

static struct model_list models;
static struct scenario *challenge;
static cJSON *told;

static void open_challenge(const char *name) {
    struct text path = {0}, errors = {0};
    models = (struct model_list){.models = model_registry, .count = model_registry_count};
    text_add(&path, "%s/../scenarios/practice/%s.json", getenv("TEST_ROOT"), name);
    challenge = scenario_read(path.bytes, &(struct scenario_options){.models = &models}, &errors);
    ck_assert_msg(challenge != NULL, "%s", errors.bytes);
    text_free(&path);
}

static void tear_down(void) {
    scenario_free(challenge);
    cJSON_Delete(told);
    challenge = NULL;
    told = NULL;
}

static void judge_text(const char *text) {
    struct design_order order = design_order_of(challenge, &models);
    struct text json = {0};
    order.is_worker = true;
    drawing_judge(&order, text, &(struct json_writer){.out = &json});
    cJSON_Delete(told);
    told = cJSON_Parse(json.bytes);
    ck_assert_ptr_nonnull(told);
    text_free(&json);
}

static void judge(const char *const *sets, uint32_t count) {
    struct text errors = {0};
    const struct scenario_options reading = {.models = &models, .sets = sets, .set_count = count};
    struct scenario *drawn =
        scenario_parse(challenge->resolved, strlen(challenge->resolved), "drawn.json", &reading, &errors);
    ck_assert_msg(drawn != NULL, "%s", errors.bytes);
    judge_text(drawn->resolved);
    scenario_free(drawn);
}

static void judge_design(const struct challenge_design *design) {
    const char *sets[DESIGN_MOST_SETS];
    judge(sets, design_sets(challenge->challenge, design, sets));
}

static const char *words(const char *key) {
    const char *found = cJSON_GetStringValue(json_get(told, key));
    return found != NULL ? found : "";
}

static bool holds(void) {
    return cJSON_IsTrue(json_get(told, "holds"));
}

START_TEST(drawn_solution_holds_and_drawn_trap_does_not) {
    open_challenge(names[_i]);
    judge_design(&challenge->challenge->solutions[0]);
    ck_assert_msg(holds(), "%s: %s", names[_i], cJSON_PrintUnformatted(told));
    judge_design(&challenge->challenge->traps[0]);
    ck_assert_msg(!holds() && words("problem")[0] == '\0', "%s: %s", names[_i], cJSON_PrintUnformatted(told));
}
END_TEST

/* The edits are those that the workbench's menus and fields send. */
START_TEST(workbench_can_draw_a_solution) {
    struct text path = {0}, text = {0};
    size_t length;
    const char *error;
    open_challenge(names[_i]);
    text_add(&path, "%s/data/practice/drawings.json", getenv("TEST_ROOT"));
    char *file = file_read(path.bytes, JSON_MOST_BYTES, &length, &error);
    cJSON *drawings = cJSON_Parse(file), *edit;
    text_add(&text, "%s", challenge->resolved);
    cJSON_ArrayForEach(edit, json_get(drawings, names[_i])) {
        struct text asked = {0}, answer = {0};
        json_print(edit, &asked);
        edit_apply("drawn.json", text.bytes, asked.bytes, &models, &(struct json_writer){.out = &answer});
        cJSON_Delete(told);
        told = cJSON_Parse(answer.bytes);
        ck_assert_msg(words("text")[0] != '\0', "%s: %s", asked.bytes, words("error"));
        text.length = 0;
        text_add(&text, "%s", words("text"));
        text_free(&asked);
        text_free(&answer);
    }
    judge_text(text.bytes);
    ck_assert_msg(holds(), "%s: %s", names[_i], cJSON_PrintUnformatted(told));
    cJSON_Delete(drawings);
    free(file);
    text_free(&path);
    text_free(&text);
}
END_TEST

static const struct {
    const char *challenge, *sets[3], *restored, *problem;
} cheats[] = {
    {"notifications", {"faults=null"}, "faults", ""},
    {"notifications", {"expect=[{\"metric\": \"notify.availability\", \"at_least\": 0}]"}, "goals", ""},
    {"notifications", {"workload.until=2s"}, "load", ""},
    {"notifications", {"warmup=59s"}, "warm-up", ""},
    {"notifications",
     {"systems.sms.params.loses=0"},
     "",
     "It breaks a rule: The provider stays as slow, and loses as many replies."},
    {"job-scheduler", {"systems.scheduler.endpoints.tick.0.compute=1ms"}, "", "It breaks a rule: The job takes half"},
    {"job-scheduler",
     {"systems.scheduler.endpoints.tick.1.write=db.other", "expect=null"},
     "",
     "It lacks something that the challenge's goals, faults or load name: expect.0.in"},
    {"money-transfer", {"systems.bank.endpoints.transfer.1.wait=0ms"}, "", "It breaks a rule: The fraud check"},
    {"money-transfer", {"systems.bank.endpoints.transfer.2.key=request"}, "", "It breaks a rule: It gives 10"},
    /* A polite refusal after the form does not count as a sale. */
    {"ticket-booking",
     {"systems.seats.endpoints.sell=[{\"insert\": \"db.sold\", \"if_exists\": [{\"return\": \"rejected\"}]}]"},
     "",
     ""},
    /* Without crashes of the new service, the mark before the job would be enough. */
    {"job-scheduler",
     {"systems.scheduler.endpoints.tick=[{\"insert\": \"db.due\", \"key\": \"id\"}]",
      "systems.runner={\"model\": \"service\", \"params\": {\"threads\": 4}, \"consumes\": {\"db.due\": [{\"insert\": "
      "\"db.begun\", \"key\": \"id\", \"if_exists\": [{\"return\": \"ok\"}]}, {\"compute\": \"500ms\"}, {\"insert\": "
      "\"db.reports\", \"key\": \"id\"}]}}"},
     "faults",
     ""},
};

START_TEST(changing_the_challenge_does_not_solve_it) {
    open_challenge(cheats[_i].challenge);
    judge(cheats[_i].sets, cheats[_i].sets[1] != NULL ? 2 : 1);
    ck_assert(!holds());
    ck_assert_str_eq(words("restored"), cheats[_i].restored);
    ck_assert_msg(strncmp(words("problem"), cheats[_i].problem, strlen(cheats[_i].problem)) == 0, "%s",
                  words("problem"));
    ck_assert_int_eq(json_get(told, "runs")->valueint, cheats[_i].problem[0] == '\0' ? 3 : 0);
}
END_TEST

START_TEST(balancer_in_front_is_kept_and_counted) {
    const char *const sets[] = {"systems.front={\"like\": \"nginx\", \"uses\": {\"servers\": \"api\"}}",
                                "workload.target=front", "systems.sms.params.keys=24h"};
    open_challenge("notifications");
    judge(sets, 3);
    ck_assert(holds());
    ck_assert_int_eq(cJSON_GetArraySize(json_get(told, "sets")), 0);
    ck_assert_str_eq(words("cost"), "7 machines, 1 more than at the start"); /* api, queue, 2 senders, sms, db */
}
END_TEST

START_TEST(text_with_errors_and_challenge_without_drawing_are_refused) {
    open_challenge("notifications");
    judge_text("{");
    ck_assert(!holds() && strncmp(words("problem"), "It has an error: ", 17) == 0);
    tear_down();
    open_challenge("flash-sale");
    judge(NULL, 0);
    ck_assert_str_eq(words("problem"), "This challenge takes only its own choices.");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("drawing");
    TCase *tests = tcase_create("drawing");
    tcase_add_checked_fixture(tests, NULL, tear_down);
    tcase_set_timeout(tests, 120);
    tcase_add_loop_test(tests, drawn_solution_holds_and_drawn_trap_does_not, 0, (int)(sizeof names / sizeof names[0]));
    tcase_add_loop_test(tests, workbench_can_draw_a_solution, 0, (int)(sizeof names / sizeof names[0]));
    tcase_add_loop_test(tests, changing_the_challenge_does_not_solve_it, 0, (int)(sizeof cheats / sizeof cheats[0]));
    tcase_add_test(tests, balancer_in_front_is_kept_and_counted);
    tcase_add_test(tests, text_with_errors_and_challenge_without_drawing_are_refused);
    suite_add_tcase(suite, tests);
    return suite;
}
