/* The cost of records: the table matches our bytes, and values between its rows are interpolated. */
#include "models/ext/rpc/cost.h"
#include "tests/support/check_main.h"

START_TEST(the_table_has_the_sizes_of_the_samples) {
    void *memory = malloc(SAMPLE_ROOM);
    for (enum format format = 0; format < FORMAT_COUNT; format++) {
        for (enum sample sample = 0; sample < SAMPLE_COUNT; sample++) {
            size_t size = record_write(sample_schemas[sample], sample_make(sample, memory), format, NULL, 0);
            ck_assert_uint_eq(record_costs[format][COMPRESSION_NONE][sample].bytes, size);
        }
    }
    free(memory);
}
END_TEST

START_TEST(a_sample_costs_what_was_measured) {
    for (enum format format = 0; format < FORMAT_COUNT; format++) {
        for (enum compression compression = 0; compression < COMPRESSION_COUNT; compression++) {
            for (enum sample sample = 0; sample < SAMPLE_COUNT; sample++) {
                const struct coding_cost *measured = &record_costs[format][compression][sample];
                struct coding_cost cost =
                    record_cost(format, compression, record_costs[format][COMPRESSION_NONE][sample].bytes);
                ck_assert_uint_eq(cost.bytes, measured->bytes);
                ck_assert_uint_eq(cost.write_ns, measured->write_ns);
                ck_assert_uint_eq(cost.read_ns, measured->read_ns);
            }
        }
    }
}
END_TEST

START_TEST(more_bytes_cost_no_less) {
    for (enum format format = 0; format < FORMAT_COUNT; format++) {
        for (enum compression compression = 0; compression < COMPRESSION_COUNT; compression++) {
            struct coding_cost before = record_cost(format, compression, 0);
            for (size_t bytes = 1; bytes < 200000; bytes += 1 + bytes / 50) {
                struct coding_cost cost = record_cost(format, compression, bytes);
                ck_assert_uint_ge(cost.bytes, before.bytes);
                ck_assert_uint_ge(cost.write_ns, before.write_ns);
                ck_assert_uint_ge(cost.read_ns, before.read_ns);
                if (compression == COMPRESSION_NONE) {
                    ck_assert_uint_eq(cost.bytes, bytes);
                }
                before = cost;
            }
        }
    }
}
END_TEST

/* Half-way between two samples, and at twice the largest one. */
START_TEST(between_samples_and_beyond_them_cost_is_in_proportion) {
    const struct coding_cost *plain = record_costs[FORMAT_AVRO][COMPRESSION_NONE],
                             *packed = record_costs[FORMAT_AVRO][COMPRESSION_ZSTD];
    const struct coding_cost *low = &packed[SAMPLE_USER], *high = &packed[SAMPLE_RECOMMENDATION],
                             *last = &packed[SAMPLE_MANY_ORDERS];
    struct coding_cost half =
        record_cost(FORMAT_AVRO, COMPRESSION_ZSTD, (plain[SAMPLE_USER].bytes + plain[SAMPLE_RECOMMENDATION].bytes) / 2);
    ck_assert_uint_le(half.write_ns, (low->write_ns + high->write_ns) / 2 + 5);
    ck_assert_uint_ge(half.write_ns + 5, (low->write_ns + high->write_ns) / 2);
    struct coding_cost twice = record_cost(FORMAT_AVRO, COMPRESSION_ZSTD, 2 * plain[SAMPLE_MANY_ORDERS].bytes);
    ck_assert_uint_eq(twice.bytes, 2 * last->bytes);
    ck_assert_uint_eq(twice.read_ns, 2 * last->read_ns);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("cost");
    TCase *cost = tcase_create("cost");
    tcase_add_test(cost, the_table_has_the_sizes_of_the_samples);
    tcase_add_test(cost, a_sample_costs_what_was_measured);
    tcase_add_test(cost, more_bytes_cost_no_less);
    tcase_add_test(cost, between_samples_and_beyond_them_cost_is_in_proportion);
    suite_add_tcase(suite, cost);
    return suite;
}
