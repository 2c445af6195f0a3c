#include "sim/base/text.h"

#include "sim/base/draw.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

START_TEST(a_text_grows) {
    struct text text = {0};
    ck_assert_ptr_null(text.bytes);
    for (int i = 0; i < 1000; i++) {
        text_add(&text, "%d,", i % 10);
        ck_assert(text.bytes[text.length] == '\0');
        ck_assert_uint_lt(text.length, text.capacity);
    }
    ck_assert_uint_eq(text.length, 2000);
    ck_assert_uint_eq(strlen(text.bytes), 2000);
    text_add_bytes(&text, "a\0b", 3);
    ck_assert_uint_eq(text.length, 2003);
    ck_assert_int_eq(memcmp(text.bytes + 1998, "9,a\0b", 6), 0);
    text_add(&text, "%100000s", "x"); /* far more than doubling the capacity */
    ck_assert_uint_eq(text.length, 102003);
    text_free(&text);
    ck_assert(text.bytes == NULL && text.length == 0 && text.capacity == 0);
    text_free(&text);
}
END_TEST

START_TEST(adding_nothing_makes_it_an_empty_string) {
    struct text text = {0};
    text_add(&text, "%s", "");
    ck_assert_str_eq(text.bytes, "");
    text_free(&text);
    text_add_bytes(&text, NULL, 0);
    ck_assert_str_eq(text.bytes, "");
    text_free(&text);
}
END_TEST

START_TEST(a_text_of_exactly_its_capacity_keeps_its_end) {
    for (size_t length = 1; length < 300; length++) {
        struct text text = {0};
        for (size_t i = 0; i < length; i++) {
            text_add_bytes(&text, "z", 1);
        }
        ck_assert_uint_eq(strlen(text.bytes), length);
        text_free(&text);
    }
}
END_TEST

static void quotes(const char *string, const char *json) {
    struct text text = {0};
    text_add_json(&text, string);
    ck_assert_str_eq(text.bytes, json);
    text_free(&text);
}

START_TEST(json_strings_are_escaped) {
    quotes("", "\"\"");
    quotes("leader", "\"leader\"");
    quotes("a\"b\\c/d", "\"a\\\"b\\\\c/d\"");
    quotes("\b\f\n\r\t", "\"\\b\\f\\n\\r\\t\"");
    quotes("\x01\x1f\x7f", "\"\\u0001\\u001f\\u007f\"");
    quotes("\xc3\xa9 \xe2\x82\xac \xf0\x9f\x98\x80", "\"\xc3\xa9 \xe2\x82\xac \xf0\x9f\x98\x80\"");
    quotes("a\xff\xe2\x82z", "\"a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbdz\"");
}
END_TEST

static void writes(double number, const char *json) {
    struct text text = {0};
    text_add_json_number(&text, number);
    ck_assert_str_eq(text.bytes, json);
    text_free(&text);
}

START_TEST(cells_of_csv_are_text_or_numbers_and_no_formulas) {
    static const char *const cells[][2] = {{"", ""},
                                           {"a b", "a b"},
                                           {"=1+1", "'=1+1"},
                                           {"-5", "-5"},
                                           {"-2.5e-3", "-2.5e-3"},
                                           {"-5ms", "'-5ms"},
                                           {"+1", "+1"},
                                           {"@x", "'@x"},
                                           {"a=1", "a=1"},
                                           {"a,b", "\"a,b\""},
                                           {"=\"a\"", "\"'=\"\"a\"\"\""},
                                           {"=A1,\"", "\"'=A1,\"\"\""}};
    for (size_t i = 0; i < sizeof cells / sizeof *cells; i++) {
        struct text text = {0};
        text_add_csv(&text, cells[i][0]);
        ck_assert_str_eq(text.bytes, cells[i][1]);
        text_free(&text);
    }
}
END_TEST

START_TEST(json_numbers_are_short_and_read_back) {
    writes(0, "0");
    writes(1, "1");
    writes(-1.5, "-1.5");
    writes(0.1, "0.1");
    writes(0.3, "0.3");
    writes(0.1 + 0.2, "0.30000000000000004");
    writes(1.0 / 3, "0.3333333333333333");
    writes(-7, "-7");
    writes(-0.0, "-0");
    writes(1e6, "1000000");
    writes(-999999999999999.0, "-999999999999999");
    writes(1e15, "1e+15");
    writes(123456789012345680.0, "1.2345678901234568e+17");
    writes(0x1p53, "9007199254740992");
    writes(1e22, "1e+22");
    writes(1.7976931348623157e308, "1.7976931348623157e+308");
    writes(0x1p-1074, "5e-324");
    writes(INFINITY, "null");
    writes(-INFINITY, "null");
    writes(NAN, "null");
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 0), 0);
    for (int i = 0; i < 20000; i++) {
        uint64_t bits = draw_u64(&draw);
        double number;
        memcpy(&number, &bits, sizeof number);
        if (isfinite(number)) {
            struct text text = {0};
            text_add_json_number(&text, number);
            ck_assert(strtod(text.bytes, NULL) == number);
            text_free(&text);
        }
    }
}
END_TEST

static const char *const names[] = {
    "election_timeout", "heartbeat", "pre_vote", "reads", "batch", "at", "for", "leader"};

static const char *suggest(const char *word) {
    return text_suggest(word, names, sizeof names / sizeof names[0]);
}

START_TEST(a_misspelt_name_is_recognised) {
    ck_assert_str_eq(suggest("election_timout"), "election_timeout");  /* left out */
    ck_assert_str_eq(suggest("electoin_timeout"), "election_timeout"); /* swapped */
    ck_assert_str_eq(suggest("election-timeout"), "election_timeout"); /* changed */
    ck_assert_str_eq(suggest("hearttbeat"), "heartbeat");              /* doubled */
    ck_assert_str_eq(suggest("Heartbeat"), "heartbeat");               /* case */
    ck_assert_str_eq(suggest("HEARTBEAT"), "heartbeat");
    ck_assert_str_eq(suggest("raeds"), "reads"); /* a swap counts as one edit, and a five-letter word allows one edit */
    ck_assert_str_eq(suggest("fro"), "for");
    ck_assert_str_eq(suggest("ta"), "at");
    ck_assert_str_eq(suggest("heratbaet"), "heartbeat");
    ck_assert_str_eq(suggest("reads"), "reads");
}
END_TEST

START_TEST(a_far_word_gets_no_suggestion) {
    ck_assert_ptr_null(suggest("quorum"));
    ck_assert_ptr_null(suggest(""));
    ck_assert_ptr_null(suggest("x"));
    ck_assert_ptr_null(suggest("rxaxs"));
    ck_assert_ptr_null(text_suggest("reads", names, 0));
    char long_word[1000];
    memset(long_word, 'a', sizeof long_word - 1);
    long_word[sizeof long_word - 1] = '\0';
    ck_assert_ptr_null(suggest(long_word));
    const char *long_name = long_word;
    ck_assert_ptr_null(text_suggest("reads", &long_name, 1));
    const char *longest = long_word + 999 - 96;
    ck_assert_ptr_eq(text_suggest(longest, &longest, 1), longest);
}
END_TEST

START_TEST(the_closest_name_wins_and_the_first_of_equals) {
    static const char *const near[] = {"writes", "reader", "reads", "readt"};
    ck_assert_str_eq(text_suggest("read", near, 4), "reads");
    ck_assert_str_eq(text_suggest("readss", near, 4), "reads");
}
END_TEST

/* Offset of the first invalid byte, or -1. */
static int bad_at(const char *bytes, size_t length) {
    size_t at = 999;
    return text_is_utf8(bytes, length, &at) ? -1 : (int)at;
}

START_TEST(utf8_is_told_from_what_is_not) {
    ck_assert_int_eq(bad_at("", 0), -1);
    ck_assert_int_eq(bad_at("ab\0c", 4), -1);
    ck_assert_int_eq(bad_at("\xc2\x80\xdf\xbf", 4), -1);
    ck_assert_int_eq(bad_at("\xe0\xa0\x80\xed\x9f\xbf\xee\x80\x80\xef\xbf\xbf", 12), -1);
    ck_assert_int_eq(bad_at("\xf0\x90\x80\x80\xf4\x8f\xbf\xbf", 8), -1);
    ck_assert_int_eq(bad_at("a\x80", 2), 1);     /* a continuation alone */
    ck_assert_int_eq(bad_at("a\xc0\x80", 3), 1); /* overlong */
    ck_assert_int_eq(bad_at("a\xc1\xbf", 3), 1);
    ck_assert_int_eq(bad_at("a\xe0\x9f\xbf", 4), 1);
    ck_assert_int_eq(bad_at("a\xf0\x8f\xbf\xbf", 5), 1);
    ck_assert_int_eq(bad_at("ab\xed\xa0\x80", 5), 2);     /* a surrogate */
    ck_assert_int_eq(bad_at("ab\xf4\x90\x80\x80", 6), 2); /* beyond U+10FFFF */
    ck_assert_int_eq(bad_at("ab\xf5\x80\x80\x80", 6), 2);
    ck_assert_int_eq(bad_at("ab\xff", 3), 2);
    ck_assert_int_eq(bad_at("ab\xe2\x82", 4), 2); /* cut short */
    ck_assert_int_eq(bad_at("\xe2\x82\xac", 2), 0);
    ck_assert_int_eq(bad_at("\xe2\x28\xac", 3), 0);
    ck_assert_int_eq(bad_at("\xf0\x90\x80\x28", 4), 0);
}
END_TEST

/* Every code point, encoded by the definition, is accepted if and only if it is a scalar value. */
START_TEST(every_code_point_is_judged) {
    for (unsigned c = 0; c < 0x120000; c++) {
        char bytes[4];
        size_t length = c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;
        static const unsigned lead[] = {0, 0, 0xc0, 0xe0, 0xf0};
        unsigned rest = c;
        for (size_t i = length; i-- > 1;) {
            bytes[i] = (char)(0x80 | (rest & 0x3f));
            rest >>= 6;
        }
        bytes[0] = (char)(lead[length] | rest);
        bool scalar = c < 0xd800 || (c > 0xdfff && c < 0x110000);
        if (bad_at(bytes, length) != (scalar ? -1 : 0)) {
            ck_abort_msg("U+%04X", c);
        }
    }
}
END_TEST

static void decodes(const char *bytes, size_t length, const char *expected) {
    struct text text = {0};
    ck_assert(text_add_utf16(&text, bytes, length));
    ck_assert_str_eq(text.bytes, expected);
    ck_assert_uint_eq(text.length, strlen(expected));
    text_free(&text);
}

START_TEST(utf16_is_decoded_by_its_mark) {
    struct text half = {0};
    decodes("\xff\xfe", 2, "");
    decodes("\xff\xfe{\0}\0", 6, "{}");
    decodes("\xfe\xff\0{\0}", 6, "{}");
    decodes("\xff\xfe\xb5\0\xac\x20\x3d\xd8\x00\xde", 10, "\u00b5\u20ac\U0001f600");
    ck_assert(!text_add_utf16(&half, "\xff\xfe\x3d\xd8{\0", 6));
    ck_assert(!text_add_utf16(&half, "\xff\xfe\x3d\xd8", 4));
    ck_assert(!text_add_utf16(&half, "\xff\xfe\x00\xde", 4));
    ck_assert(!text_add_utf16(&half, "\xff\xfe{\0}", 5));
    text_free(&half);
}
END_TEST

START_TEST(width_is_that_on_a_terminal) {
    ck_assert_uint_eq(text_width("Gr\u00f6\u00dfe"), 5);
    ck_assert_uint_eq(text_width("\u6771\u4eac\U0001f355"), 6);
    ck_assert_uint_eq(text_width("e\u0301"), 1);
    ck_assert_uint_eq(text_width("\033\u200f\xff\xe6"), 4); /* each is shown as one sign */
    ck_assert_int_eq(text_field("\u6771", 5), 6);
    ck_assert_int_eq(text_field("\u6771", 1), 3);
    ck_assert_int_eq(text_fit("\u6771\u4eac", 3), 3);
    ck_assert_int_eq(text_fit("\u6771\u4eac", 4), 6);
}
END_TEST

START_TEST(each_kind_of_line_end_counts_once) {
    const char *text = "a\r\nb\rc\n\n\u00e9x";
    struct text_place place = {text, 1, 1};
    for (const char *to = text; to <= strchr(text, 'x'); to++) {
        text_place_advance(&place, to);
    }
    ck_assert_uint_eq(place.line, 5);
    ck_assert_uint_eq(place.column, 2);
}
END_TEST

START_TEST(near_names_are_listed_the_closest_first) {
    static const char *const kinds[] = {"slow-disk", "lose-disk", "disk", "raft", "lose-disk", "partition"};
    const char *near[4];
    ck_assert_uint_eq(text_near("loose-disk", kinds, 6, near, 4), 2);
    ck_assert_str_eq(near[0], "lose-disk");
    ck_assert_str_eq(near[1], "disk"); /* part of the word */
    ck_assert_uint_eq(text_near("loose-disk", kinds, 6, near, 1), 1);
    ck_assert_uint_eq(text_near("xyzzy", kinds, 6, near, 4), 0);
}
END_TEST

START_TEST(plain_formats_print_as_printf_does) {
    static const int64_t numbers[] = {0, 7, -1, 1000000007, INT64_MAX, INT64_MIN};
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        char expected[128];
        struct text text = {0};
        text_add(&text, "[");
        text_add(&text, "at %" PRId64 ", ", numbers[i]);
        text_add(&text, "%" PRId64 "%%", numbers[i]);
        snprintf(expected, sizeof expected, "[at %" PRId64 ", %" PRId64 "%%", numbers[i], numbers[i]);
        ck_assert_str_eq(text.bytes, expected);
        text_free(&text);
    }
}
END_TEST

START_TEST(several_conversions_print_as_printf_does) {
    static const long long numbers[] = {0, 9, 10, -1, -10, 4294967295, INT32_MIN, INT64_MIN, INT64_MAX};
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        const long long n = numbers[i];
        char expected[256];
        struct text text = {0};
        snprintf(expected, sizeof expected, "%s=%d, %u %ld%lu %lld %llu|%s %u %5d%%", "key", (int)n, (unsigned)n,
                 (long)n, (unsigned long)n, n, (unsigned long long)n, "", (unsigned)n, (int)n);
        text_add(&text, "%s=%d, %u %ld%lu %lld %llu|", "key", (int)n, (unsigned)n, (long)n, (unsigned long)n, n,
                 (unsigned long long)n);
        text_add(&text, "%s %u %5d%%", "", (unsigned)n, (int)n); /* it begins like a plain format */
        ck_assert_str_eq(text.bytes, expected);
        ck_assert_uint_eq(text.length, strlen(expected));
        text_free(&text);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("text");
    TCase *tests = tcase_create("text");
    tcase_set_timeout(tests, 60);
    tcase_add_test(tests, plain_formats_print_as_printf_does);
    tcase_add_test(tests, several_conversions_print_as_printf_does);
    tcase_add_test(tests, a_text_grows);
    tcase_add_test(tests, adding_nothing_makes_it_an_empty_string);
    tcase_add_test(tests, a_text_of_exactly_its_capacity_keeps_its_end);
    tcase_add_test(tests, json_strings_are_escaped);
    tcase_add_test(tests, cells_of_csv_are_text_or_numbers_and_no_formulas);
    tcase_add_test(tests, json_numbers_are_short_and_read_back);
    tcase_add_test(tests, a_misspelt_name_is_recognised);
    tcase_add_test(tests, a_far_word_gets_no_suggestion);
    tcase_add_test(tests, the_closest_name_wins_and_the_first_of_equals);
    tcase_add_test(tests, utf8_is_told_from_what_is_not);
    tcase_add_test(tests, every_code_point_is_judged);
    tcase_add_test(tests, utf16_is_decoded_by_its_mark);
    tcase_add_test(tests, width_is_that_on_a_terminal);
    tcase_add_test(tests, each_kind_of_line_end_counts_once);
    tcase_add_test(tests, near_names_are_listed_the_closest_first);
    suite_add_tcase(suite, tests);
    return suite;
}
