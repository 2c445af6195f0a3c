/* Parts of a workload that stay stuck while others make progress, in histories made by hand. */
#include "sim/check/progress/progress_part.h"

#include "tests/check/histories.h"
#include "tests/support/check_main.h"

static struct arena arena;
static struct history history;

static void open_history(void) {
    histories_open(&arena, &history);
}

static void close_history(void) {
    arena_free_all(&arena);
}

/* One operation per second, with a reply after 10 ms. The last fault ends at 10 s. */
static void ask(uint32_t from, uint32_t to, enum operation_kind kind, uint64_t key, uint32_t client, bool is_served) {
    for (uint32_t second = from; second < to; second++) {
        sim_time invoked = second * SIM_SECOND;
        history_add(&history, (struct operation){.process = client,
                                                 .invoked = invoked,
                                                 .completed = invoked + 10 * SIM_MILLISECOND,
                                                 .kind = (uint8_t)kind,
                                                 .key = key,
                                                 .outcome = is_served ? OUTCOME_OK : OUTCOME_FAIL});
    }
}

static bool is_stuck(struct progress_part *stuck) {
    return progress_find_stuck(&history, 0, 10 * SIM_SECOND, 60 * SIM_SECOND, stuck);
}

/* All eight operations succeeded before. So the estimated chance of a failure is 1 in 10, and that of ten failures in a
 * row is 1 in 10^10. Operations of the first two seconds do not count. */
START_TEST(a_part_that_is_never_served_again_is_found) {
    static const struct {
        enum progress_part_kind kind;
        uint64_t name;
        enum operation_kind operation;
        uint64_t key;
        uint32_t client;
    } parts[] = {
        {PART_OPERATION, OP_WRITE, OP_WRITE, 1, 1}, {PART_KEY, 5, OP_READ, 5, 1}, {PART_CLIENT, 7, OP_READ, 1, 7}};
    struct progress_part stuck;
    ask(0, 60, OP_READ, 1, 1, true);
    ask(0, 8, parts[_i].operation, parts[_i].key, parts[_i].client, true);
    ask(10, 21, parts[_i].operation, parts[_i].key, parts[_i].client, false);
    ck_assert(!is_stuck(&stuck));
    ask(21, 22, parts[_i].operation, parts[_i].key, parts[_i].client, false);
    ck_assert(is_stuck(&stuck));
    ck_assert(stuck.kind == parts[_i].kind && stuck.name == parts[_i].name && stuck.asked == 10);
    ask(59, 60, parts[_i].operation, parts[_i].key, parts[_i].client, true);
    ck_assert(!is_stuck(&stuck));
}
END_TEST

/* Writes to key 1 and reads of key 2 continue, and so does the client. */
START_TEST(a_kind_of_operation_on_one_key_is_found) {
    struct progress_part stuck;
    ask(0, 60, OP_READ, 1, 1, true);
    ask(0, 60, OP_READ, 2, 1, true);
    ask(0, 60, OP_WRITE, 1, 1, true);
    ask(0, 8, OP_WRITE, 2, 1, true);
    ask(12, 21, OP_WRITE, 2, 1, false);
    ck_assert(!is_stuck(&stuck));
    ask(21, 22, OP_WRITE, 2, 1, false);
    ck_assert(is_stuck(&stuck));
    ck_assert(stuck.kind == PART_OPERATION_ON_KEY && stuck.name == 2 && stuck.operation == OP_WRITE);
    ck_assert_uint_eq(stuck.asked, 10);
}
END_TEST

START_TEST(what_never_worked_or_often_failed_is_not_stuck) {
    struct progress_part stuck;
    ask(0, 60, OP_READ, 1, 1, true);
    ask(0, 60, OP_READ, 2, 1, false);
    ck_assert(!is_stuck(&stuck));
    /* Eight failures follow; with nine of eleven failed, proof needs 105 failures in a row. */
    ask(0, 1, OP_READ, 3, 1, true);
    ask(1, 9, OP_READ, 3, 1, false);
    ask(12, 60, OP_READ, 3, 1, false);
    ask(12, 60, OP_READ, 3, 1, false);
    ck_assert(!is_stuck(&stuck));
    ask(12, 21, OP_READ, 3, 1, false);
    ck_assert(is_stuck(&stuck));
    ck_assert(stuck.kind == PART_KEY && stuck.name == 3 && stuck.asked == 105);
}
END_TEST

/* Nine operations have failed after the last fault. A tenth makes the key stuck if it had time to succeed: it began 2 s
 * after the fault, and either ended or was open for 2 s when the clients stopped. */
START_TEST(only_operations_that_had_time_count) {
    static const struct {
        sim_time invoked, completed;
        enum operation_kind kind;
        uint16_t workload;
        bool counts;
    } tenths[] = {
        {30 * SIM_SECOND, SIM_NEVER, OP_READ, 0, true},
        {58 * SIM_SECOND, SIM_NEVER, OP_READ, 0, true},
        {58 * SIM_SECOND + 1, SIM_NEVER, OP_READ, 0, false},
        {60 * SIM_SECOND, 61 * SIM_SECOND, OP_READ, 0, true},
        {60 * SIM_SECOND + 1, 61 * SIM_SECOND, OP_READ, 0, false},
        {12 * SIM_SECOND, 13 * SIM_SECOND, OP_READ, 0, true},
        {12 * SIM_SECOND - 1, 13 * SIM_SECOND, OP_READ, 0, false},
        {30 * SIM_SECOND, 31 * SIM_SECOND, OP_READ, 1, false},
        {30 * SIM_SECOND, 31 * SIM_SECOND, OP_WRITE, 0, true},
        {30 * SIM_SECOND, 31 * SIM_SECOND, OP_REQUEST, 0, false}, /* its key is a user */
    };
    for (size_t i = 0; i < sizeof tenths / sizeof tenths[0]; i++) {
        struct progress_part stuck;
        histories_clear(&history);
        ask(0, 60, OP_READ, 1, 1, true);
        ask(0, 8, OP_READ, 5, 1, true);
        ask(20, 29, OP_READ, 5, 1, false);
        history_add(&history, (struct operation){.process = 1,
                                                 .invoked = tenths[i].invoked,
                                                 .completed = tenths[i].completed,
                                                 .kind = (uint8_t)tenths[i].kind,
                                                 .workload = tenths[i].workload,
                                                 .key = 5,
                                                 .outcome = OUTCOME_INFO});
        ck_assert_msg(is_stuck(&stuck) == tenths[i].counts, "case %zu", i);
        ck_assert(!tenths[i].counts || (stuck.kind == PART_KEY && stuck.name == 5 && stuck.asked == 10));
    }
}
END_TEST

/* A success counts as "before the fault" only if it completed before the fault ended. */
START_TEST(a_success_at_the_end_of_the_fault_is_progress) {
    struct progress_part stuck;
    ask(0, 60, OP_READ, 1, 1, true);
    ask(0, 8, OP_READ, 5, 1, true);
    ask(20, 30, OP_READ, 5, 1, false);
    ask(9, 10, OP_READ, 5, 1, true);
    history.operations[history.count - 1].completed = 10 * SIM_SECOND - 1;
    ck_assert(is_stuck(&stuck));
    history.operations[history.count - 1].completed++;
    ck_assert(!is_stuck(&stuck));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("progress");
    TCase *tests = tcase_create("parts");
    tcase_add_checked_fixture(tests, open_history, close_history);
    tcase_add_loop_test(tests, a_part_that_is_never_served_again_is_found, 0, 3);
    tcase_add_test(tests, a_kind_of_operation_on_one_key_is_found);
    tcase_add_test(tests, what_never_worked_or_often_failed_is_not_stuck);
    tcase_add_test(tests, only_operations_that_had_time_count);
    tcase_add_test(tests, a_success_at_the_end_of_the_fault_is_progress);
    suite_add_tcase(suite, tests);
    return suite;
}
