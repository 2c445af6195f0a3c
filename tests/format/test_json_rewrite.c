/* A changed tree goes back into its text: comments and layout stay, and new values look like their neighbours. */
#include "sim/format/json_rewrite.h"
#include "sim/scenario/setting.h"
#include "tests/support/check_main.h"

#include <stdlib.h>
#include <string.h>

/* Takes the value at `from` out, and puts it, or else `value`, at the end of the container at `to`. */
static const struct {
    const char *text, *from, *to, *key, *value, *expected;
} cases[] = {
    {"/* a */ { \"a\" /* b */ : 1.50 /* c */ , // d\r\n\t\"\\u00e9\": [ ], } // e", .expected = NULL},
    {"{\"a\": 1, \"b\": 2}", "a", .expected = "{\"b\": 2}"},
    {"{\"a\": 1, \"b\": 2}", "b", .expected = "{\"a\": 1}"},
    {"{\n  // about a\n  \"a\": 1, // one\n  \"b\": 2, // two\n}", "a", .expected = "{\n  \"b\": 2, // two\n}"},
    {"{\n  \"a\": 1 // one\n}", NULL, "", "b", "[1]", "{\n  \"a\": 1, // one\n  \"b\": [1]\n}"},
    {"{\r\n\t\"a\": [],\r\n}", NULL, "", "b", "2", "{\r\n\t\"a\": [],\r\n\t\"b\": 2,\r\n}"},
    {"{\"a\": 1, // one\n \"b\": 2}", "a", "", "a", "\"//\"", "{\n \"b\": 2, \"a\": \"//\" // one\n}"},
    {"{\"a\": [\n  // first\n  1, // one\n  2\n], \"b\": []}", "a.0", "b", NULL, NULL,
     "{\"a\": [\n  2\n], \"b\": [\n  // first\n  1 // one\n]}"},
    {"{\"a\": [1, 2]}", "a.0", "a", NULL, NULL, "{\"a\": [2, 1]}"},
    {"{\"a\": [ // none yet\n]}", NULL, "a", NULL, "1", "{\"a\": [ // none yet\n  1\n]}"},
};

static cJSON *new_value(const char *json) {
    cJSON *value = cJSON_Parse(json);
    value->valueint = JSON_NO_PLACE;
    for (cJSON *child = value->child; child != NULL; child = child->next) {
        child->valueint = JSON_NO_PLACE;
    }
    return value;
}

START_TEST(only_what_changed_is_written_anew) {
    struct arena arena;
    arena_init(&arena, "test", 1 << 20);
    struct json_places places = {.arena = &arena};
    struct problems problems = {.arena = &arena};
    struct text out = {0};
    cJSON *original = json_parse(cases[_i].text, strlen(cases[_i].text), 0, &places, &problems), *parent;
    cJSON *changed = cJSON_Duplicate(original, true);
    cJSON *item = cases[_i].from != NULL ? setting_find(changed, cases[_i].from, &parent) : NULL;
    item = item != NULL ? cJSON_DetachItemViaPointer(parent, item) : NULL;
    if (cases[_i].to == NULL || cases[_i].value != NULL) {
        cJSON_Delete(item);
        item = cases[_i].value != NULL ? new_value(cases[_i].value) : NULL;
    }
    if (cases[_i].key != NULL) {
        cJSON_AddItemToObject(changed, cases[_i].key, item);
    } else if (item != NULL) {
        cJSON_AddItemToArray(setting_find(changed, cases[_i].to, NULL), item);
    }
    json_rewrite(cases[_i].text, original, changed, &out);
    ck_assert_str_eq(out.bytes, cases[_i].expected != NULL ? cases[_i].expected : cases[_i].text);
    cJSON *again = json_parse(out.bytes, out.length, 0, &places, &problems);
    ck_assert(json_is_same(again, changed));
    cJSON_Delete(again);
    cJSON_Delete(changed);
    cJSON_Delete(original);
    text_free(&out);
    arena_free_all(&arena);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("rewriting JSON");
    TCase *tests = tcase_create("rewriting JSON");
    tcase_add_loop_test(tests, only_what_changed_is_written_anew, 0, sizeof cases / sizeof cases[0]);
    suite_add_tcase(suite, tests);
    return suite;
}
