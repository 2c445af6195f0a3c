/* The table of workloads: rows are complete, a scenario can select their operations, and their keys are valid. */
#include "sim/scenario/read/reader.h"

#include <math.h>
#include <string.h>

#include "tests/support/check_main.h"

static const struct field *find_field(const struct object_type *type, const char *name) {
    for (const struct field *field = type->fields; field->name != NULL; field++) {
        if (strcmp(field->name, name) == 0) {
            return field;
        }
    }
    return NULL;
}

START_TEST(every_kind_has_a_row) {
    for (uint32_t kind = 0; kind < WORKLOAD_KIND_COUNT; kind++) {
        const struct workload_description *row = &workload_kinds[kind];
        ck_assert_msg(row->name != NULL, "kind %u has no row", kind);
        ck_assert_msg(row->meaning != NULL && row->plan != NULL && row->keys > 0, "the row of %s is not whole",
                      row->name);
        for (uint32_t other = 0; other < kind; other++) {
            ck_assert_str_ne(workload_kinds[other].name, row->name);
        }
    }
}
END_TEST

START_TEST(the_usual_mix_is_one_that_a_scenario_may_have) {
    for (uint32_t kind = 0; kind < WORKLOAD_KIND_COUNT; kind++) {
        const struct workload_description *row = &workload_kinds[kind];
        double sum = 0;
        for (uint32_t i = 0; i < MIX_MOST; i++) {
            sum += row->mix[i].share;
            ck_assert_msg(row->mix[i].share == 0 || (row->operations >> row->mix[i].kind & 1) != 0, "%s", row->name);
        }
        ck_assert_msg(fabs(sum - 1) < 1e-9, "the mix of %s has the sum %g", row->name, sum);
    }
}
END_TEST

/* Transactions consist of operations of other kinds. A history without operations suits any check. */
START_TEST(operations_are_judged_as_what_they_are) {
    for (uint32_t kind = 0; kind < WORKLOAD_KIND_COUNT; kind++) {
        const struct workload_description *row = &workload_kinds[kind];
        for (uint32_t i = 0; i < OPERATION_COUNT; i++) {
            bool is_own = row->family == operation_kinds[i].family || row->family == FAMILY_TRANSACTIONS ||
                          row->family == FAMILY_NONE;
            ck_assert_msg((row->operations >> i & 1) == 0 || is_own, "%s of %s", operation_kinds[i].name, row->name);
        }
    }
}
END_TEST

START_TEST(a_mix_can_name_each_operation) {
    for (uint32_t kind = 0; kind < WORKLOAD_KIND_COUNT; kind++) {
        const struct workload_description *row = &workload_kinds[kind];
        for (uint32_t i = 0; i < OPERATION_COUNT; i++) {
            if (row->fixed_mix == NULL && (row->operations >> i & 1) != 0) {
                const struct field *field = find_field(&mix_type, operation_kinds[i].name);
                ck_assert_msg(field != NULL, "\"mix\" has no \"%s\"", operation_kinds[i].name);
                ck_assert_uint_eq(field->offset, i * sizeof(double));
            }
        }
    }
}
END_TEST

START_TEST(listed_fields_exist) {
    for (uint32_t kind = 0; kind < WORKLOAD_KIND_COUNT; kind++) {
        const char *const *name = workload_kinds[kind].fields;
        for (; name != NULL && *name != NULL; name++) {
            ck_assert_msg(find_field(&workload_type, *name) != NULL, "%s of %s", *name, workload_kinds[kind].name);
        }
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("workload_kinds");
    TCase *tests = tcase_create("workload_kinds");
    tcase_add_test(tests, every_kind_has_a_row);
    tcase_add_test(tests, the_usual_mix_is_one_that_a_scenario_may_have);
    tcase_add_test(tests, operations_are_judged_as_what_they_are);
    tcase_add_test(tests, a_mix_can_name_each_operation);
    tcase_add_test(tests, listed_fields_exist);
    suite_add_tcase(suite, tests);
    return suite;
}
