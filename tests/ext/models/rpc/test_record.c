/* Records in each format, compared with published bytes. */
#include "models/ext/rpc/record.h"
#include "tests/support/check_main.h"

#include <string.h>

#define TEXT(string)                                                                                                   \
    { .text = string, .text_bytes = sizeof string - 1 }

/* The record of Kleppmann, Designing Data-Intensive Applications (2017), chapter 4: Martin, 1337, daydreaming, hacking.
 */
static const struct field person_fields[] = {
    {"userName", 1, FIELD_TEXT, false, false, NULL},
    {"favoriteNumber", 2, FIELD_NUMBER, false, true, NULL},
    {"interests", 3, FIELD_TEXT, true, false, NULL},
};
static const struct schema person = {"Person", person_fields, 3};
static const struct value interests[] = {TEXT("daydreaming"), TEXT("hacking")};
static const struct value martin[] = {TEXT("Martin"), {.number = 1337}, {.items = interests, .count = 2}};

START_TEST(books_example_has_its_published_bytes) {
    static const struct {
        size_t size;
        const char *bytes;
    } published[] = {
        [FORMAT_JSON] =
            {81, "{\"userName\":\"Martin\",\"favoriteNumber\":1337,\"interests\":[\"daydreaming\",\"hacking\"]}"},
        [FORMAT_MESSAGEPACK] = {66, "\x83\xa8"
                                    "userName\xa6Martin\xae"
                                    "favoriteNumber\xcd\x05\x39\xa9interests\x92\xab"
                                    "daydreaming\xa7"
                                    "hacking"},
        [FORMAT_THRIFT_BINARY] = {59, "\x0b\0\1\0\0\0\6Martin\x0a\0\2\0\0\0\0\0\0\x05\x39\x0f\0\3\x0b\0\0\0\2\0\0\0\x0b"
                                      "daydreaming\0\0\0\7hacking"},
        [FORMAT_THRIFT_COMPACT] = {34, "\x18\6Martin\x16\xf2\x14\x19\x28\x0b"
                                       "daydreaming\7hacking"},
        [FORMAT_PROTOBUF] = {33, "\x0a\6Martin\x10\xb9\x0a\x1a\x0b"
                                 "daydreaming\x1a\7hacking"},
        [FORMAT_AVRO] = {32, "\x0cMartin\2\xf2\x14\4\x16"
                             "daydreaming\x0e"
                             "hacking"},
    };
    for (enum format format = 0; format < FORMAT_COUNT; format++) {
        uint8_t bytes[100];
        ck_assert_uint_eq(record_write(&person, martin, format, NULL, 0), published[format].size);
        ck_assert_uint_eq(record_write(&person, martin, format, bytes, sizeof bytes), published[format].size);
        ck_assert_mem_eq(bytes, published[format].bytes, published[format].size);
    }
}
END_TEST

START_TEST(what_has_no_room_is_counted_and_not_written) {
    for (enum format format = 0; format < FORMAT_COUNT; format++) {
        uint8_t whole[100], part[100];
        size_t size = record_write(&person, martin, format, whole, sizeof whole);
        for (size_t room = 0; room <= size; room++) {
            memset(part, 0xee, sizeof part);
            ck_assert_uint_eq(record_write(&person, martin, format, part, room), size);
            ck_assert_mem_eq(part, whole, room);
            ck_assert_uint_eq(part[room], 0xee);
        }
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("record");
    TCase *formats = tcase_create("formats");
    tcase_add_test(formats, books_example_has_its_published_bytes);
    tcase_add_test(formats, what_has_no_room_is_counted_and_not_written);
    suite_add_tcase(suite, formats);
    return suite;
}
