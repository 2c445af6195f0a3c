/* Lost writes and divergence in hand-made histories. */
#include "sim/measure/data/lost.h"
#include "tests/measure/made.h"

#include "tests/support/check_main.h"

#include <string.h>

/* The values on the nodes, by key: `count` values each. */
struct table {
    int64_t values[8][3];
    uint32_t count[8];
};

static uint32_t table_of(const void *context, uint32_t system, uint64_t key, bool authority, int64_t *values) {
    const struct table *table = context;
    (void)system;
    (void)authority;
    memcpy(values, table->values[key], table->count[key] * sizeof *values);
    return table->count[key];
}

/* Number of lost writes; UINT64_MAX if no key can be judged. */
static uint64_t lost(const struct made *made, const struct table *table) {
    struct finals finals = {table, 3, table_of, NULL, NULL};
    struct filter filter = made_filter(made);
    struct key_histories key_histories = key_histories_make(&made->evidence);
    struct remains remains;
    bool is_known = lost_writes(&filter, &key_histories, &finals, &remains);
    key_histories_free(&key_histories);
    return is_known ? remains.wrong : UINT64_MAX;
}

/* Writes to key 1: 11, then 12 and 13 concurrently, then 14 without a reply, then 15. */
static void make_history(struct made *made) {
    made_begin(made, 0, 1000);
    made_add(made, OP_WRITE, OUTCOME_OK, 0, 10, 1, 11);
    made_add(made, OP_WRITE, OUTCOME_OK, 20, 40, 1, 12);
    made_add(made, OP_WRITE, OUTCOME_OK, 30, 50, 1, 13);
    made_add(made, OP_WRITE, OUTCOME_INFO, 60, 160, 1, 14);
    made_add(made, OP_WRITE, OUTCOME_OK, 70, 80, 1, 15);
}

START_TEST(writes_after_the_final_one_are_lost) {
    static const struct {
        int64_t final;
        uint64_t lost;
    } cases[] = {{15, 0}, {14, 0}, {13, 1}, {12, 1}, {11, 3}, {0, 4}};
    struct made made;
    make_history(&made);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct table table = {{[1] = {cases[i].final}}, {[1] = 1}};
        ck_assert_uint_eq(lost(&made, &table), cases[i].lost);
    }
    made_end(&made);
}
END_TEST

static bool is_12_or_14(const void *context, uint32_t system, const struct operation *write) {
    (void)context;
    (void)system;
    return write->value == 12 || write->value == 14;
}

/* 14 was never acknowledged; 13 and 15 came after 12. */
START_TEST(a_discarded_write_is_lost_though_others_came_later) {
    struct made made;
    make_history(&made);
    struct table table = {{[1] = {15}}, {[1] = 1}};
    struct finals finals = {&table, 3, table_of, is_12_or_14, NULL};
    struct filter filter = made_filter(&made);
    struct key_histories key_histories = key_histories_make(&made.evidence);
    struct remains remains;
    ck_assert(lost_writes(&filter, &key_histories, &finals, &remains));
    ck_assert_uint_eq(remains.judged, 4);
    ck_assert_uint_eq(remains.wrong, 1);
    ck_assert_uint_eq(remains.hidden, 1);
    ck_assert_int_eq(made_operation(&made, remains.write)->value, 12);
    key_histories_free(&key_histories);
    made_end(&made);
}
END_TEST

/* Found by a hunt: an increment of 14 produced the same value that a slow write stored there later. */
START_TEST(a_value_that_two_wrote_is_of_the_one_acknowledged_last) {
    struct made made;
    made_begin(&made, 0, 1000);
    made_add(&made, OP_WRITE, OUTCOME_OK, 0, 10, 1, 14);
    made_add(&made, OP_WRITE, OUTCOME_OK, 20, 100, 1, 15);
    made_operation(&made, made_add(&made, OP_INCREMENT, OUTCOME_OK, 30, 40, 1, 1))->result = 15;
    made_add(&made, OP_WRITE, OUTCOME_OK, 50, 60, 1, 99);
    struct table table = {{[1] = {15}}, {[1] = 1}};
    ck_assert_uint_eq(lost(&made, &table), 0);
    made_end(&made);
}
END_TEST

/* Found by a hunt: the first increment produced 1, and so does an increment of a deleted key that got no reply. */
START_TEST(an_increment_of_a_deleted_key_may_repeat_a_value) {
    struct made made;
    made_begin(&made, 0, 1000);
    made_operation(&made, made_add(&made, OP_INCREMENT, OUTCOME_OK, 0, 10, 1, 1))->result = 1;
    made_add(&made, OP_WRITE, OUTCOME_OK, 20, 30, 1, 100);
    made_add(&made, OP_WRITE, OUTCOME_OK, 40, 50, 1, 0);
    struct table table = {{[1] = {1}}, {[1] = 1}};
    ck_assert_uint_eq(lost(&made, &table), 2);
    made_add(&made, OP_INCREMENT, OUTCOME_INFO, 60, 160, 1, 1);
    ck_assert_uint_eq(lost(&made, &table), 0);
    table.values[1][0] = 100;
    ck_assert_uint_eq(lost(&made, &table), 1);
    made_end(&made);
}
END_TEST

START_TEST(the_newest_of_differing_replicas_counts) {
    struct made made;
    make_history(&made);
    struct table table = {{[1] = {0, 13, 11}}, {[1] = 3}};
    ck_assert_uint_eq(lost(&made, &table), 1);
    made.interval.from = made.config.warmup = 75 * SIM_MILLISECOND; /* no write invoked after that was acknowledged */
    ck_assert_uint_eq(lost(&made, &table), 0);
    made_end(&made);
}
END_TEST

/* Found by a hunt: the former leader has everything, and another replica lacks the latest appends, one of which was
 * invoked before those that both have. */
START_TEST(what_one_of_differing_replicas_holds_is_not_lost) {
    struct made made;
    made_begin(&made, 0, 1000);
    int64_t early = operation_append(0, 2), middle = operation_append(early, 1), late = operation_append(middle, 3);
    made_operation(&made, made_add(&made, OP_APPEND, OUTCOME_OK, 0, 60, 1, 1))->result = middle;
    made_operation(&made, made_add(&made, OP_APPEND, OUTCOME_OK, 10, 20, 1, 2))->result = early;
    struct table table = {{[1] = {middle, early}}, {[1] = 2}};
    ck_assert_uint_eq(lost(&made, &table), 0);
    made_operation(&made, made_add(&made, OP_APPEND, OUTCOME_OK, 70, 80, 1, 3))->result = late;
    ck_assert_uint_eq(lost(&made, &table), 1);
    table.values[1][1] = late;
    ck_assert_uint_eq(lost(&made, &table), 0);
    made_end(&made);
}
END_TEST

START_TEST(an_unknown_final_value_says_nothing) {
    struct made made;
    make_history(&made);
    struct table odd = {{[1] = {99}}, {[1] = 1}}, silent = {{{0}}, {0}};
    ck_assert_uint_eq(lost(&made, &odd), UINT64_MAX);
    ck_assert_uint_eq(lost(&made, &silent), UINT64_MAX);
    made_end(&made);
}
END_TEST

START_TEST(counters_lose_increments_and_lists_lose_appends) {
    struct made made;
    made_begin(&made, 0, 1000);
    for (int64_t i = 0; i < 5; i++) {
        made_add(&made, OP_INCREMENT, i == 4 ? OUTCOME_INFO : OUTCOME_OK, 10 * i, 10 * i + 5, 2, 1);
    }
    int64_t list = 0, first = 0;
    for (int64_t i = 0; i < 3; i++) {
        list = operation_append(list, i);
        first = i == 0 ? list : first;
        uint32_t append = made_add(&made, OP_APPEND, OUTCOME_OK, 50 + 10 * i, 55 + 10 * i, 3, i);
        made_operation(&made, append)->result = list;
    }
    struct table table = {{[2] = {2}, [3] = {first}}, {[2] = 1, [3] = 1}};
    ck_assert_uint_eq(lost(&made, &table), 2 + 2);
    table = (struct table){{[2] = {5}, [3] = {list}}, {[2] = 1, [3] = 1}}; /* the unanswered increment happened */
    ck_assert_uint_eq(lost(&made, &table), 0);
    made_end(&made);
}
END_TEST

START_TEST(replicas_diverge_unless_a_write_is_under_way) {
    struct made made;
    made_begin(&made, 0, 1000);
    for (uint64_t key = 1; key <= 4; key++) {
        made_add(&made, OP_WRITE, OUTCOME_OK, 0, 10, key, (int64_t)key);
    }
    made_add(&made, OP_WRITE, OUTCOME_INFO, 990, OPEN, 3, 33);
    struct table table = {{[1] = {1, 1, 1}, [2] = {2, 0, 2}, [3] = {33, 3, 3}, [4] = {4}},
                          {[1] = 3, [2] = 3, [3] = 3, [4] = 1}};
    struct finals finals = {&table, 3, table_of, NULL, NULL};
    struct remains remains;
    struct filter filter = made_filter(&made);
    struct key_histories key_histories = key_histories_make(&made.evidence);
    ck_assert(lost_divergent_keys(&filter, &key_histories, &finals, 0, &remains));
    ck_assert_uint_eq(remains.judged, 2);
    ck_assert_uint_eq(remains.wrong, 1);
    ck_assert_uint_eq(remains.key, 2);
    /* The same difference is not reported while the copies still have time to arrive. */
    ck_assert(lost_divergent_keys(&filter, &key_histories, &finals, 995 * SIM_MILLISECOND, &remains));
    ck_assert_uint_eq(remains.wrong, 0);
    ck_assert_uint_eq(remains.fresh, 1);
    key_histories_free(&key_histories);
    made_end(&made);
}
END_TEST

/* The key is written at 0 ms. The run ends after 1 s, and the key holds nothing by then. */
START_TEST(what_can_have_expired_is_not_lost) {
    static const struct {
        int64_t lifetime; /* ms */
        enum operation_kind kind;
        uint64_t lost;
    } cases[] = {{0, OP_WRITE, 1},     {500, OP_WRITE, 0},
                 {1000, OP_WRITE, 0},  {1001, OP_WRITE, 1},
                 {0, OP_APPEND, 1},    {5000, OP_APPEND, 0}, /* the list that it was added to may be older */
                 {0, OP_INCREMENT, 1}, {5000, OP_INCREMENT, UINT64_MAX}};
    const struct table table = {{[1] = {0}}, {[1] = 1}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct made made;
        made_begin(&made, 0, 1000);
        made.workload.lifetime = cases[i].lifetime * SIM_MILLISECOND;
        uint32_t write = made_add(&made, cases[i].kind, OUTCOME_OK, 0, 10, 1, 5);
        made_operation(&made, write)->result = 5;
        ck_assert_uint_eq(lost(&made, &table), cases[i].lost);
        made_end(&made);
    }
}
END_TEST

/* If a key expires, a replica that no longer holds it merely expired it earlier. */
START_TEST(replicas_may_expire_a_key_at_different_times) {
    static const int64_t lifetimes[] = {0, 5000};
    static const uint64_t wrong[] = {3, 2}; /* among the keys 1 to 4 */
    const struct table table = {{[1] = {5, 0, 5}, [2] = {5, 0, 6}, [3] = {0, 5, 6}, [4] = {5, 5, 5}},
                                {[1] = 3, [2] = 3, [3] = 3, [4] = 3}};
    const struct finals finals = {&table, 3, table_of, NULL, NULL};
    for (int i = 0; i < 2; i++) {
        struct made made;
        made_begin(&made, 0, 1000);
        made.workload.lifetime = lifetimes[i] * SIM_MILLISECOND;
        for (uint64_t key = 1; key <= 4; key++) {
            made_add(&made, OP_WRITE, OUTCOME_OK, 0, 10, key, 5);
        }
        struct remains remains;
        struct filter filter = made_filter(&made);
        struct key_histories key_histories = key_histories_make(&made.evidence);
        ck_assert(lost_divergent_keys(&filter, &key_histories, &finals, 0, &remains));
        ck_assert_uint_eq(remains.judged, 4);
        ck_assert_uint_eq(remains.wrong, wrong[i]);
        key_histories_free(&key_histories);
        made_end(&made);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("measure lost");
    TCase *tests = tcase_create("lost");
    tcase_add_test(tests, writes_after_the_final_one_are_lost);
    tcase_add_test(tests, a_discarded_write_is_lost_though_others_came_later);
    tcase_add_test(tests, a_value_that_two_wrote_is_of_the_one_acknowledged_last);
    tcase_add_test(tests, an_increment_of_a_deleted_key_may_repeat_a_value);
    tcase_add_test(tests, the_newest_of_differing_replicas_counts);
    tcase_add_test(tests, what_one_of_differing_replicas_holds_is_not_lost);
    tcase_add_test(tests, an_unknown_final_value_says_nothing);
    tcase_add_test(tests, counters_lose_increments_and_lists_lose_appends);
    tcase_add_test(tests, replicas_diverge_unless_a_write_is_under_way);
    tcase_add_test(tests, what_can_have_expired_is_not_lost);
    tcase_add_test(tests, replicas_may_expire_a_key_at_different_times);
    suite_add_tcase(suite, tests);
    return suite;
}
