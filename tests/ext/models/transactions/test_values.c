/* Tests the earlier values of keys that are kept for older snapshots. Linked with --wrap=memmove, to make sure that no
 * call has undefined behaviour. */
#include "models/ext/transactions/transactions.h"

#include "tests/support/check_main.h"

#include <string.h>

void *__real_memmove(void *to, const void *from, size_t bytes);
void *__wrap_memmove(void *to, const void *from, size_t bytes);

void *__wrap_memmove(void *to, const void *from, size_t bytes) {
    ck_assert_ptr_nonnull(to);
    ck_assert_ptr_nonnull(from);
    return __real_memmove(to, from, bytes);
}

START_TEST(a_database_that_replaced_nothing_forgets_nothing) {
    struct tx_database db = {0};
    tx_forget_replaced(&db, 7);
    ck_assert_uint_eq(db.replaced_count, 0);
}
END_TEST

/* Memory is freed once half of the values are obsolete. */
START_TEST(what_no_snapshot_sees_is_forgotten) {
    struct tx_replaced replaced[] = {{.key = 1, .at = 10}, {.key = 2, .at = 20}, {.key = 3, .at = 30}};
    struct tx_database db = {.replaced = replaced, .replaced_count = 3};
    tx_forget_replaced(&db, 11);
    ck_assert(db.replaced_first == 1 && db.replaced_count == 3);
    tx_forget_replaced(&db, 30);
    ck_assert(db.replaced_first == 0 && db.replaced_count == 1 && replaced[0].key == 3);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("values");
    TCase *tests = tcase_create("replaced");
    tcase_add_test(tests, a_database_that_replaced_nothing_forgets_nothing);
    tcase_add_test(tests, what_no_snapshot_sees_is_forgotten);
    suite_add_tcase(suite, tests);
    return suite;
}
