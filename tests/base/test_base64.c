#include "sim/base/base64.h"

#include <string.h>

#include "tests/support/check_main.h"

static void decodes(const char *text, const char *last_digits, const char *expected) {
    char bytes[32];
    size_t count;
    ck_assert(base64_decode(text, strlen(text), last_digits, bytes, &count));
    ck_assert_uint_eq(count, strlen(expected));
    ck_assert_mem_eq(bytes, expected, count);
}

/* The examples of RFC 4648, section 10, without padding. */
START_TEST(the_standards_examples_are_read) {
    decodes("", "+/", "");
    decodes("Zg", "+/", "f");
    decodes("Zm8", "+/", "fo");
    decodes("Zm9v", "+/", "foo");
    decodes("Zm9vYmFy", "+/", "foobar");
}
END_TEST

START_TEST(urls_have_two_digits_of_their_own) {
    char bytes[4];
    size_t count;
    decodes("+/+/", "+/", "\xfb\xff\xbf");
    decodes("-_-_", "-_", "\xfb\xff\xbf");
    ck_assert(!base64_decode("+/+/", 4, "-_", bytes, &count));
    ck_assert(!base64_decode("-_-_", 4, "+/", bytes, &count));
    ck_assert(!base64_decode("Zg==", 4, "+/", bytes, &count));
    ck_assert(!base64_decode("Z\0", 2, "+/", bytes, &count));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("base64");
    TCase *tests = tcase_create("base64");
    tcase_add_test(tests, the_standards_examples_are_read);
    tcase_add_test(tests, urls_have_two_digits_of_their_own);
    suite_add_tcase(suite, tests);
    return suite;
}
