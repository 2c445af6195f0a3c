/* The picture of a change's effects: it shows the seconds in which the change mattered, and nothing if it did not. */
#include "models/registry.h"
#include "sim/evaluate/evaluate.h"
#include "sim/run/run.h"
#include "tests/support/amount.h"
#include "tests/support/check_main.h"
#include "viz/charts/charts.h"

#include <stdlib.h>
#include <string.h>

/* The leader is killed at 12 s of 60 s, and the others wait for an election timeout. */
static const char text[] =
    "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"60s\", \"warmup\": "
    "\"2s\", \"systems\": {\"store\": "
    "{\"model\": "
    "\"raft\", \"nodes\": 3}}, \"workload\": {\"kind\": \"kv\", \"clients\": 10, \"arrivals\": {\"poisson\": "
    "\"200/s\"}, "
    "\"deadline\": \"100ms\"}, \"faults\": [{\"name\": \"kill\", \"crash\": \"leader\", \"at\": \"12s\"}]}";

struct shown {
    struct scenario *scenario;
    struct run *run;
    struct facts *facts;
};

static struct shown run_with(const char *set) {
    const struct model_list models = {model_registry, model_registry_count};
    const struct scenario_options reading = {.models = &models, .sets = &set, .set_count = set != NULL};
    const struct run_options running = {.keep = KEEP_STEPS};
    struct text errors = {0};
    struct shown shown = {.scenario = scenario_parse(text, strlen(text), "t.json", &reading, &errors)};
    ck_assert_msg(shown.scenario != NULL, "%s", errors.bytes);
    text_free(&errors);
    shown.run = evaluate(shown.scenario, &running, &evaluation_of_rows);
    shown.facts = facts_of_run(shown.run);
    return shown;
}

static void forget(struct shown *shown) {
    facts_free(shown->facts);
    run_free(shown->run);
    scenario_free(shown->scenario);
}

/* Whether there is a label with this beginning. */
static bool has_label(const struct canvas *canvas, const char *begins) {
    for (uint32_t i = 0; i < canvas_label_count(canvas); i++) {
        if (strncmp(canvas_label(canvas, i)->text, begins, strlen(begins)) == 0) {
            return true;
        }
    }
    return false;
}

START_TEST(the_seconds_after_the_crash_are_shown) {
    struct shown before = run_with(NULL), after = run_with("systems.store.params.election_timeout=[\"2s\", \"3s\"]");
    const struct facts *const runs[] = {before.facts, after.facts};
    struct canvas *canvas = canvas_new(CANVAS_PNG, 800, before_after_height(runs), THEME_LIGHT, "t");
    before_after_draw(canvas, (struct rect){0, 0, 800, canvas_height(canvas)}, runs);
    ck_assert(has_label(canvas, "before") && has_label(canvas, "now"));
    ck_assert(has_label(canvas, "13.0") && !has_label(canvas, "20"));
    canvas_free(canvas);
    forget(&before);
    forget(&after);
}
END_TEST

START_TEST(equal_runs_have_no_picture) {
    struct shown before = run_with(NULL), after = run_with("systems.store.params.snapshot_every=1000000");
    const struct facts *const runs[] = {before.facts, after.facts};
    ck_assert_double_eq(before_after_height(runs), 0);
    forget(&before);
    forget(&after);
}
END_TEST

/* No operation fails in the first 10 s. With a disk that takes 20 ms, every write takes at least that long. */
START_TEST(a_run_that_is_only_slower_has_a_picture) {
    struct shown before = run_with(NULL), after = run_with("systems.store.disk.sync=20ms");
    before.facts->duration = after.facts->duration = 10 * SIM_SECOND;
    const struct facts *const runs[] = {before.facts, after.facts};
    ck_assert_double_gt(before_after_height(runs), 0);
    struct canvas *canvas = canvas_new(CANVAS_PNG, 800, before_after_height(runs), THEME_LIGHT, "t");
    before_after_draw(canvas, (struct rect){0, 0, 800, canvas_height(canvas)}, runs);
    ck_assert(has_label(canvas, "p99"));
    canvas_free(canvas);
    forget(&before);
    forget(&after);
}
END_TEST

START_TEST(unfinished_operations_are_no_difference) {
    struct shown before = run_with(NULL), after = run_with(NULL);
    struct history *history = (struct history *)(uintptr_t)load_history(after.run->load);
    for (uint32_t i = history->count - 200; i < history->count; i++) {
        history->operations[i].outcome = OUTCOME_INFO;
        history->operations[i].completed = SIM_NEVER;
    }
    ck_assert_double_eq(before_after_height((const struct facts *const[]){before.facts, after.facts}), 0);
    forget(&before);
    forget(&after);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("before_after");
    TCase *tests = tcase_create("before_after");
    tcase_add_test(tests, the_seconds_after_the_crash_are_shown);
    tcase_add_test(tests, a_run_that_is_only_slower_has_a_picture);
    if (!amount_is_few()) {
        tcase_add_test(tests, equal_runs_have_no_picture);
        tcase_add_test(tests, unfinished_operations_are_no_difference);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
