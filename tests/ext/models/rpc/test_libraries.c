/* Our bytes are the same as those of the formats' own C libraries. Each library has its own test program; LIBRARY names
 * the library. */
#include "tests/ext/models/rpc/libraries/library.h"
#include "tests/ext/models/rpc/made.h"
#include "tests/support/check_main.h"

#include <inttypes.h>

START_TEST(random_records_have_the_librarys_bytes) {
    const struct library *library = &LIBRARY;
    struct arena arena;
    arena_init(&arena, "test", (size_t)1 << 32);
    size_t room = (size_t)1 << 24;
    uint8_t *ours = arena_alloc(&arena, room), *theirs = arena_alloc(&arena, room);
    uint64_t key = draw_key(1, DRAW_TEST, 20);
    for (uint32_t i = 0; i < 100; i++) {
        struct draw draw = draw_at(key, i);
        const struct schema *schema = made_schema(&draw, &arena, 1 + i % 2);
        void *prepared = library->prepare ? library->prepare(schema) : NULL;
        for (uint32_t k = 0; k < 4; k++) {
            const struct value *values = made_record(&draw, &arena, schema);
            size_t size = library->write(prepared, schema, values, theirs, room);
            ck_assert_uint_le(size, room);
            size_t our_size = record_write(schema, values, library->format, ours, room);
            size_t same = 0;
            while (same < size && same < our_size && ours[same] == theirs[same]) {
                same++;
            }
            ck_assert_msg(same == size && same == our_size,
                          "schema %" PRIu32 ", record %" PRIu32
                          ": %zu bytes, and %zu of the library, of which the first %zu are the same",
                          i, k, our_size, size, same);
            ck_assert(library->read(prepared, ours, our_size));
        }
    }
    arena_free_all(&arena);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("libraries");
    TCase *bytes = tcase_create("bytes");
    tcase_add_test(bytes, random_records_have_the_librarys_bytes);
    suite_add_tcase(suite, bytes);
    return suite;
}
