/* Written records can be read again, and invalid bytes do no harm. */
#include "tests/ext/models/rpc/made.h"
#include "tests/ext/models/rpc/readers/read.h"
#include "tests/support/check_main.h"

#include <math.h>
#include <string.h>

enum { ROOM = 1 << 24 };

static struct arena arena;

static void set_up(void) {
    arena_init(&arena, "test", (size_t)1 << 32);
}
static void tear_down(void) {
    arena_free_all(&arena);
}

static void check_record(const struct schema *schema, const struct value *written, const struct value *read,
                         enum format format);

static void check_value(const struct field *field, const struct value *written, const struct value *read,
                        enum format format) {
    bool is_json = format == FORMAT_JSON;
    if (is_json && field->type == FIELD_REAL && !isfinite(written->real)) {
        ck_assert(read->is_missing);
        return;
    }
    ck_assert(!read->is_missing);
    switch (field->type) {
    case FIELD_FLAG:
        ck_assert_int_eq(read->number, written->number);
        break;
    case FIELD_NUMBER:
        if (is_json) { /* converted to a double, with as many digits as cJSON prints */
            ck_assert_double_le(fabs((double)read->number - (double)written->number),
                                4e-16 * fabs((double)written->number));
        } else {
            ck_assert_int_eq(read->number, written->number);
        }
        break;
    case FIELD_REAL:
        if (is_json) {
            ck_assert_double_le(fabs(read->real - written->real), 4e-16 * fabs(written->real));
        } else {
            ck_assert_mem_eq(&read->real, &written->real, sizeof(double));
        }
        break;
    case FIELD_TEXT:
        ck_assert_uint_eq(read->text_bytes, written->text_bytes);
        ck_assert(!memcmp(read->text, written->text, written->text_bytes));
        break;
    case FIELD_RECORD:
        check_record(field->record, written->items, read->items, format);
    }
}

static void check_record(const struct schema *schema, const struct value *written, const struct value *read,
                         enum format format) {
    for (uint32_t i = 0; i < schema->count; i++) {
        const struct field *field = &schema->fields[i];
        /* Protocol Buffers does not distinguish an empty list from a missing one. */
        if (format == FORMAT_PROTOBUF && field->is_list && !written[i].count) {
            ck_assert_uint_eq(read[i].count, 0);
        } else if (written[i].is_missing) {
            ck_assert(read[i].is_missing);
        } else if (field->is_list) {
            ck_assert(!read[i].is_missing);
            ck_assert_uint_eq(read[i].count, written[i].count);
            for (uint32_t k = 0; k < written[i].count; k++) {
                check_value(field, &written[i].items[k], &read[i].items[k], format);
            }
        } else {
            check_value(field, &written[i], &read[i], format);
        }
    }
}

START_TEST(what_was_written_is_read) {
    uint8_t *bytes = arena_alloc(&arena, ROOM), *memory = arena_alloc(&arena, ROOM);
    uint64_t key = draw_key(1, DRAW_TEST, 21);
    for (uint32_t i = 0; i < 150; i++) {
        struct draw draw = draw_at(key, i);
        const struct schema *schema = made_schema(&draw, &arena, 1 + i % 2);
        const struct value *written = made_record(&draw, &arena, schema);
        struct reader reader = {.schema = schema, .writers = schema, .memory = memory, .room = ROOM};
        struct value read[20];
        size_t size = record_write(schema, written, (enum format)_i, bytes, ROOM);
        ck_assert_int_eq(record_read(&reader, (enum format)_i, bytes, size, read), READ_WELL);
        check_record(schema, written, read, (enum format)_i);
    }
}
END_TEST

/* Truncated or damaged input is either read or rejected. Sanitizers detect any memory errors. */
START_TEST(broken_bytes_do_no_harm) {
    uint64_t key = draw_key(1, DRAW_TEST, 22);
    uint32_t problems = 0;
    for (uint32_t i = 0; i < 1000; i++) {
        struct draw draw = draw_at(key, i);
        size_t used = arena.used;
        const struct schema *schema = made_schema(&draw, &arena, 1 + i % 2), *other = made_schema(&draw, &arena, 1);
        const struct value *written = made_record(&draw, &arena, schema);
        size_t size = record_write(schema, written, (enum format)_i, NULL, 0),
               room = draw_below(&draw, 20 * size + 1000);
        /* Allocates the exact size, so that sanitizers detect reads beyond the end. */
        uint8_t *bytes = malloc(size + 1), *memory = malloc(room + 1);
        record_write(schema, written, (enum format)_i, bytes, size);
        for (uint64_t changes = draw_below(&draw, 4); changes && size; changes--) {
            bytes[draw_below(&draw, size)] = (uint8_t)draw_u64(&draw);
        }
        struct reader reader = {
            .schema = draw_below(&draw, 2) ? schema : other, .writers = schema, .memory = memory, .room = room};
        struct value read[20];
        problems += record_read(&reader, (enum format)_i, bytes, draw_below(&draw, size + 1), read) != READ_WELL;
        free(bytes);
        free(memory);
        memset(arena.base + used, 0, arena.used - used);
        arena.used = used;
    }
    ck_assert_uint_gt(problems, 100);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("reading");
    TCase *reading = tcase_create("reading");
    tcase_add_checked_fixture(reading, set_up, tear_down);
    tcase_add_loop_test(reading, what_was_written_is_read, 0, FORMAT_COUNT);
    tcase_add_loop_test(reading, broken_bytes_do_no_harm, 0, FORMAT_COUNT);
    suite_add_tcase(suite, reading);
    return suite;
}
