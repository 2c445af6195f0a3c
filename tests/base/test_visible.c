#include "sim/base/visible.h"

#include "tests/support/check_main.h"

static void shows(const char *text, const char *expected) {
    struct text out = {0};
    text_add_visible(&out, text);
    ck_assert_str_eq(out.bytes, expected);
    text_free(&out);
}

START_TEST(invisible_characters_become_signs) {
    shows("", "");
    shows("r\xc3\xa9sum\xc3\xa9 \xe2\x82\xac", "r\xc3\xa9sum\xc3\xa9 \xe2\x82\xac");
    /* U+240A, U+240D, U+2409. */
    shows("a\nb\rc\td", "a\xe2\x90\x8a"
                        "b\xe2\x90\x8d"
                        "c\xe2\x90\x89"
                        "d");
    shows("\x1b]0;x\x07\x7f", "\xe2\x90\x9b]0;x\xe2\x90\x87\xe2\x90\xa1");
    /* U+009B begins sequences, too. */
    shows("\xc2\x9b"
          "1m",
          "\xc2\xb7"
          "1m");
    shows("\xe2\x80\xae"
          "a\xe2\x81\xa6"
          "b\xd8\x9c",
          "\xc2\xb7"
          "a\xc2\xb7"
          "b\xc2\xb7");                              /* U+202E, U+2066, U+061C */
    shows("\xe2\x80\x94\xe2\x80", "\xe2\x80\x94??"); /* a dash, and an incomplete character */
}
END_TEST

START_TEST(cells_of_csv_have_one_line) {
    struct text out = {0};
    text_add_csv(&out, "a\n=1+1,\x1b[2J");
    ck_assert_str_eq(out.bytes, "\"a\xe2\x90\x8a=1+1,\xe2\x90\x9b[2J\"");
    text_free(&out);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("visible");
    TCase *tests = tcase_create("text");
    tcase_add_test(tests, invisible_characters_become_signs);
    tcase_add_test(tests, cells_of_csv_have_one_line);
    suite_add_tcase(suite, tests);
    return suite;
}
