/* The JSON writer: its layout, and values that are easy to print wrongly. */
#include "sim/format/json.h"
#include "sim/format/json_write.h"

#include <math.h>
#include <string.h>

#include "tests/support/check_main.h"

static struct text out;
static struct json_writer json;

static void setup(void) {
    json = (struct json_writer){.out = &out};
}

static void teardown(void) {
    text_free(&out);
}

static bool is_strict_json(void) {
    struct arena arena;
    arena_init(&arena, "a test", (size_t)1 << 20);
    struct problems problems = {.arena = &arena};
    problems_add_file(&problems, "f", false);
    bool is_json = json_check(out.bytes, out.length, 0, &problems);
    arena_free_all(&arena);
    return is_json;
}

START_TEST(commas_brackets_and_lines_are_added) {
    json_begin_object_lines(&json, NULL);
    json_put_strings(&json, "names", (const char *[]){"a", NULL}, 2);
    json_begin_array_lines(&json, "none");
    json_end(&json);
    json_begin_array_lines(&json, "rows");
    json_begin_object(&json, NULL);
    json_put_bool(&json, "up", true);
    json_put_seconds(&json, "at_s", 1500000000);
    json_end(&json);
    json_put_raw(&json, NULL, "[1]");
    json_end(&json);
    json_end(&json);
    ck_assert_str_eq(out.bytes, "{\n  \"names\": [\"a\", null],\n  \"none\": [],\n  \"rows\": [\n"
                                "    {\"up\": true, \"at_s\": 1.5},\n    [1]\n  ]\n}\n");
}
END_TEST

START_TEST(numbers_keep_every_digit_and_those_not_finite_are_null) {
    json_begin_array(&json, NULL);
    json_put_number(&json, NULL, 0.1 + 0.2);
    json_put_number(&json, NULL, NAN);
    json_put_number(&json, NULL, INFINITY);
    json_put_number(&json, NULL, -INFINITY);
    json_put_count(&json, NULL, 0);
    json_put_count(&json, NULL, UINT64_MAX);
    json_put_integer(&json, NULL, INT64_MIN);
    json_end(&json);
    ck_assert_str_eq(out.bytes,
                     "[0.30000000000000004, null, null, null, 0, 18446744073709551615, -9223372036854775808]\n");
}
END_TEST

START_TEST(a_seed_that_a_double_may_round_is_a_string) {
    json_begin_array(&json, NULL);
    json_put_seed(&json, NULL, (UINT64_C(1) << 53) - 1);
    json_put_seed(&json, NULL, UINT64_C(1) << 53);
    json_put_seed(&json, NULL, UINT64_MAX);
    json_end(&json);
    ck_assert_str_eq(out.bytes, "[9007199254740991, \"9007199254740992\", \"18446744073709551615\"]\n");
}
END_TEST

START_TEST(any_two_bytes_in_keys_and_strings_give_valid_json) {
    json_begin_array(&json, NULL);
    for (unsigned pair = 0; pair < 1 << 16; pair++) {
        const char bytes[] = {(char)(pair >> 8), (char)pair, '\0'};
        json_begin_object(&json, NULL);
        json_put_format(&json, bytes, "%s\x80", bytes);
        json_end(&json);
    }
    json_end(&json);
    size_t at = 0;
    ck_assert(text_is_utf8(out.bytes, out.length, &at));
    ck_assert(is_strict_json());
}
END_TEST

START_TEST(a_formatted_string_is_never_cut) {
    for (int width = 120; width < 140; width++) {
        out.length = 0;
        json_put_format(&json, NULL, "%*s", width, "\"");
        ck_assert_uint_eq(out.length, (size_t)width + 3);
        ck_assert_str_eq(out.bytes + width, "\\\"\"");
    }
}
END_TEST

START_TEST(parts_are_joined_and_the_text_may_be_emptied) {
    struct text members = {0};
    struct json_writer part = {.out = &members, .is_part = true};
    json_put_strings(&part, "a", NULL, 0);
    json_put_null(&part, "b");
    json_begin_object(&json, NULL);
    json_put_part(&json, "");
    json_put_part(&json, members.bytes);
    ck_assert_str_eq(out.bytes, "{\"a\": [], \"b\": null");
    out.length = 0;
    json_put_count(&json, "c", 1);
    json_end(&json);
    ck_assert_str_eq(out.bytes, ", \"c\": 1}\n");
    text_free(&members);
}
END_TEST

START_TEST(a_file_gets_one_line_for_each_outermost_value) {
    char written[32] = "";
    struct json_writer lines = {.file = fmemopen(written, sizeof written, "w")};
    for (uint64_t i = 0; i < 2; i++) {
        json_begin_object(&lines, NULL);
        json_put_count(&lines, "i", i);
        json_end(&lines);
    }
    fclose(lines.file);
    ck_assert_str_eq(written, "{\"i\": 0}\n{\"i\": 1}\n");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("json_write");
    TCase *tcase = tcase_create("json_write");
    tcase_add_checked_fixture(tcase, setup, teardown);
    tcase_add_test(tcase, commas_brackets_and_lines_are_added);
    tcase_add_test(tcase, numbers_keep_every_digit_and_those_not_finite_are_null);
    tcase_add_test(tcase, a_seed_that_a_double_may_round_is_a_string);
    tcase_add_test(tcase, any_two_bytes_in_keys_and_strings_give_valid_json);
    tcase_add_test(tcase, a_formatted_string_is_never_cut);
    tcase_add_test(tcase, parts_are_joined_and_the_text_may_be_emptied);
    tcase_add_test(tcase, a_file_gets_one_line_for_each_outermost_value);
    suite_add_tcase(suite, tcase);
    return suite;
}
