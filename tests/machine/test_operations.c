/* The table of operations: rows are complete, and their traits agree with each other and with what operations do to
 * data. */
#include "sim/machine/operation.h"

#include <string.h>

#include "tests/support/check_main.h"

START_TEST(every_kind_has_a_row) {
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        const struct operation_description *row = &operation_kinds[kind];
        if (kind == OP_KIND_COUNT) { /* not an operation, but the number of kinds */
            ck_assert(row->name == NULL && row->plural == NULL && row->family == FAMILY_NONE);
            continue;
        }
        ck_assert_msg(row->name != NULL && row->plural != NULL, "kind %u has no row", kind);
        ck_assert_msg(row->family > FAMILY_NONE && row->family < FAMILY_COUNT, "%s has no family", row->name);
        for (uint32_t other = 0; other < kind; other++) {
            ck_assert_msg(other == OP_KIND_COUNT || strcmp(operation_kinds[other].name, row->name) != 0, "%s twice",
                          row->name);
        }
    }
    ck_assert_str_eq(operation_name(OP_ASK_HOME), "home");
    ck_assert_ptr_null(operation_name(OPERATION_COUNT));
}
END_TEST

/* Plug-ins are compiled with these numbers. */
START_TEST(released_kinds_keep_their_numbers) {
    ck_assert_int_eq(OP_READ, 0);
    ck_assert_int_eq(OP_KIND_COUNT, 6);
    ck_assert_int_eq(OP_TRANSACTION, 7);
    ck_assert_int_eq(OP_POST, 14);
    ck_assert_int_eq(OP_ASK_HOME, 25);
    ck_assert_int_eq(OP_ECHO, 26);
    ck_assert_int_eq(OP_ELEMENTS, 30);
}
END_TEST

START_TEST(traits_do_not_contradict_each_other) {
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        const struct operation_description *row = &operation_kinds[kind];
        const char *name = row->name != NULL ? row->name : "none";
        ck_assert_msg(!row->reads || !row->writes, "%s changes nothing, but writes", name);
        ck_assert_msg(!row->reads || !row->carries_value, "%s changes nothing, but has a value", name);
        ck_assert_msg(!row->carries_value || row->is_sized, "%s carries a value without a size", name);
        ck_assert_msg(!row->carries_value || row->value != VALUE_IS_0, "%s carries a value that is always 0", name);
        ck_assert_msg(!row->writes || row->family == FAMILY_REGISTERS, "%s writes, but no check of keys knows it",
                      name);
        ck_assert_msg(!row->accumulates || row->writes, "%s accumulates without writing", name);
        ck_assert_msg(!row->is_of_consumer || row->family == FAMILY_MESSAGES, "%s is a consumer's", name);
    }
}
END_TEST

START_TEST(traits_agree_with_what_operations_do) {
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        const struct operation_description *row = &operation_kinds[kind];
        int64_t compares = kind != OP_INCREMENT; /* for an increment, `expected` is a bound */
        struct operation_effect five = operation_apply((enum operation_kind)kind, 5, 7, 5 * compares),
                                six = operation_apply((enum operation_kind)kind, 6, 7, 6 * compares);
        ck_assert_msg(five.writes == row->writes, "%s", row->name);
        ck_assert_msg((five.after != six.after && five.writes) == row->accumulates, "%s", row->name);
        ck_assert_msg(!row->accumulates || five.result == five.after, "%s", row->name);
        ck_assert_msg((five.result == 5) == (row->family == FAMILY_REGISTERS && row->reads), "%s", row->name);
    }
    ck_assert_int_eq(operation_apply(OP_INCREMENT, 5, 7, 13).after, 12);
    struct operation_effect full = operation_apply(OP_INCREMENT, 5, 7, 12);
    ck_assert(!full.writes && full.after == 5 && full.result == OPERATION_FULL);
}
END_TEST

START_TEST(sets_of_the_public_header_are_families) {
    for (uint32_t kind = 0; kind < OPERATION_COUNT; kind++) {
        ck_assert_int_eq((OPERATIONS_ON_KEYS >> kind & 1) != 0, operation_kinds[kind].family == FAMILY_REGISTERS);
        ck_assert_int_eq((OPERATIONS_THAT_ASK >> kind & 1) != 0, operation_kinds[kind].family == FAMILY_QUESTIONS);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("operations");
    TCase *tests = tcase_create("operations");
    tcase_add_test(tests, every_kind_has_a_row);
    tcase_add_test(tests, released_kinds_keep_their_numbers);
    tcase_add_test(tests, traits_do_not_contradict_each_other);
    tcase_add_test(tests, traits_agree_with_what_operations_do);
    tcase_add_test(tests, sets_of_the_public_header_are_families);
    suite_add_tcase(suite, tests);
    return suite;
}
