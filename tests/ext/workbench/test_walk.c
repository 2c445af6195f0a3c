/* Random walks over the actions and fields that outlines offer, from the empty design and from each template. After
 * each edit the text is valid and has its comments, and now and then a short run shows that the requests succeed. */
#include "sim/base/hash.h"
#include "sim/base/memory.h"

#include "sim/evaluate/evaluate.h"
#include "tests/ext/workbench/drawing.h"
#include "tests/support/amount.h"
#include "tests/support/check_main.h"

#include <stdlib.h>
#include <string.h>

enum { EDITS = 24, RUN_EVERY = 8, MOST_PLACES = 4096 };

static const char *const starts[] = {NULL,
                                     NULL,
                                     NULL,
                                     NULL,
                                     "new/chat.jsonc",
                                     "new/checkout.jsonc",
                                     "new/event-pipeline.jsonc",
                                     "new/job-queue.jsonc",
                                     "new/job-scheduler.jsonc",
                                     "new/metrics-ingestion.jsonc",
                                     "new/multi-region-store.jsonc",
                                     "new/notifications.jsonc",
                                     "new/ticket-booking.jsonc",
                                     "new/url-shortener.jsonc",
                                     "new/video-transcoding.jsonc",
                                     "new/web-shop.jsonc",
                                     "practice/url-shortener.json",
                                     "raft/leader-crash.json",
                                     "new/money-transfer.jsonc",
                                     "feed/hybrid.json",
                                     "feed/fully-local.json"};
enum { START_COUNT = sizeof starts / sizeof starts[0] };

struct walk {
    struct drawing drawing;
    uint64_t state;
    const cJSON *places[MOST_PLACES]; /* lists of actions, and fields */
    uint32_t place_count, refusals;
};

static uint32_t draw(struct walk *walk, uint32_t count) {
    walk->state = hash_add(walk->state, count);
    return (uint32_t)((walk->state >> 16) % count);
}

static const char *text_at(const cJSON *object, const char *key) {
    return cJSON_IsString(json_get(object, key)) ? json_get(object, key)->valuestring : "";
}

/* Boxes and arrows count several times, because steps outnumber them. Of the fields, those that change other parts. */
static void find_places(struct walk *walk, const cJSON *item, uint32_t depth) {
    bool has_actions =
        cJSON_IsArray(item) && (json_get(item->child, "edit") != NULL || json_get(item->child, "menu") != NULL);
    bool is_field = json_get(item, "setting") != NULL &&
                    text_has_word("Name Does Table Topic Endpoint Consumes Servers Attempts", text_at(item, "label"));
    for (uint32_t i = 0;
         i < (has_actions && depth < 4 ? 4u : has_actions || is_field) && walk->place_count < MOST_PLACES; i++) {
        walk->places[walk->place_count++] = item;
    }
    for (const cJSON *child = item->child; child != NULL && !has_actions; child = child->next) {
        find_places(walk, child, depth + 1);
    }
}

static const cJSON *any_element(struct walk *walk, const cJSON *array) {
    return cJSON_GetArrayItem(array, (int)draw(walk, (uint32_t)cJSON_GetArraySize(array)));
}

static cJSON *draw_edit(struct walk *walk) {
    walk->place_count = 0;
    find_places(walk, walk->drawing.outline, 0);
    const cJSON *place = walk->places[draw(walk, walk->place_count)];
    if (cJSON_IsArray(place)) {
        const cJSON *action = any_element(walk, place);
        while (json_get(action, "menu") != NULL) {
            action = any_element(walk, json_get(action, "menu"));
        }
        return strcmp(text_at(action, "label"), "with an error") == 0 ? draw_edit(walk)
                                                                      : cJSON_Duplicate(json_get(action, "edit"), true);
    }
    cJSON *edit = cJSON_Parse("{\"do\": \"set\"}");
    const cJSON *choices = json_get(place, "choices"), *value = json_get(place, "value");
    char *typed = choices != NULL         ? memory_text(text_at(any_element(walk, choices), "value"))
                  : cJSON_IsNumber(value) ? memory_format("%.0f", value->valuedouble + 1)
                                          : memory_format("name%u", draw(walk, 100000));
    cJSON_AddStringToObject(edit, "setting", text_at(place, "setting"));
    cJSON_AddStringToObject(edit, "value", typed);
    free(typed);
    return edit;
}

static void expect_comments(const char *before, const char *after, const char *edit) {
    for (const char *at = strstr(before, "// "); at != NULL; at = strstr(at + 1, "// ")) {
        char *comment = memory_part(at, strcspn(at, "\n"));
        ck_assert_msg(strstr(after, comment) != NULL, "%s lost the comment %s", edit, comment);
        free(comment);
    }
}

#define NEAR "[\"1ms\", \"1ms\", \"1ms\", \"1ms\", \"1ms\"]"

/* A light load without faults, once all leaders are chosen. */
static void expect_success(const struct drawing *drawing) {
    static const char *const keys[] = {"from=6s", "until=8s", "arrivals={\"poisson\": \"10/s\"}", "deadline=25min"};
    const char *sets[64] = {"faults=[]", "expect=[]",    "phases=[]",     "duration=14s",
                            "warmup=0s", "challenge={}", "challenge=null"};
    uint32_t fixed = 7;
    if (strstr(drawing->text, "\"regions\": \"ec2-five\"") != NULL) { /* distances may rightly exceed a timeout */
        sets[fixed++] = "network.regions={\"names\": [\"us-east\", \"us-west\", \"eu-west\", \"ap-northeast\", "
                        "\"ap-southeast\"], \"round_trip\": [" NEAR "," NEAR "," NEAR "," NEAR "," NEAR "]}";
    }
    uint32_t count = fixed;
    struct scenario *scenario = drawing_read(drawing, NULL, 0);
    bool is_slow = strstr(drawing->text, "\"wait\": {") != NULL; /* people fill in a form; a balancer may give up */
    if (is_slow) {
        sets[3] = "duration=30min";
    }
    for (uint32_t i = 0; i < scenario->workload_count * 4; i++) {
        const char *name = scenario->workloads[i / 4].name;
        sets[count++] = memory_format("workload%s%s.%s", *name != '\0' ? "s." : "", name, keys[i % 4]);
    }
    scenario_free(scenario);
    scenario = drawing_read(drawing, sets, count);
    struct run *run = evaluate(scenario, &(struct run_options){0}, &evaluation_of_rows);
    const struct history *history = load_history(run->load);
    uint32_t failed = 0;
    for (uint32_t i = 0; i < history->count; i++) {
        failed += history->operations[i].outcome != OUTCOME_OK && history->operations[i].kind != OP_CAS;
    }
    bool may_fail = is_slow || strstr(drawing->text, "{\"return\": \"error\"}") != NULL;
    ck_assert_msg((failed == 0 || may_fail) && (failed < history->count || scenario->workload_count == 0),
                  "%u of %u requests fail in %.3500s", failed, history->count, drawing->text);
    run_free(run);
    scenario_free(scenario);
    while (count > fixed) {
        free((void *)(uintptr_t)sets[--count]);
    }
}

static void take_step(struct walk *walk) {
    cJSON *edit = draw_edit(walk);
    char *before = memory_text(walk->drawing.text), *shown = cJSON_PrintUnformatted(edit);
    if (!drawing_try(&walk->drawing, edit)) {
        printf("# %s is refused: %s\n", shown, drawing_words(&walk->drawing));
        walk->refusals++;
    } else if (strstr(drawing_words(&walk->drawing), "emoved") == NULL && strstr(shown, "remove") == NULL) {
        expect_comments(before, walk->drawing.text, shown);
    }
    if (strstr(shown, "name:") != NULL && strstr(shown, ".consumes.") == NULL) {
        ck_assert_msg(strstr(drawing_words(&walk->drawing), "removed") == NULL ||
                          strstr(before, "\"challenge\"") != NULL,
                      "%s: %s", shown, drawing_words(&walk->drawing));
    }
    scenario_free(drawing_read(&walk->drawing, NULL, 0));
    cJSON_Delete(edit);
    cJSON_free(shown);
    free(before);
}

START_TEST(offered_edits_leave_a_design_that_works) {
    static struct walk walk;
    walk = (struct walk){.state = (uint64_t)_i};
    drawing_open(&walk.drawing, starts[_i % START_COUNT]);
    for (uint32_t i = 1; i <= EDITS; i++) {
        take_step(&walk);
        if (i % RUN_EVERY == 0) {
            expect_success(&walk.drawing);
        }
    }
    ck_assert_uint_le(walk.refusals, EDITS / 4);
    drawing_close(&walk.drawing);
}
END_TEST

static Suite *make_suite(void) {
    const int walks = amount_is_all() ? 6 * START_COUNT : (int)amount_of_rounds(START_COUNT);
    Suite *suite = suite_create("walks over edits");
    TCase *tests = tcase_create("walks over edits");
    tcase_add_loop_test(tests, offered_edits_leave_a_design_that_works, 0, walks);
    suite_add_tcase(suite, tests);
    return suite;
}
