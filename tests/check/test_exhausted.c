/* Checks on a machine without free memory: they must not decide, and must not crash. Linked with --wrap for malloc
 * and its relatives, so that the test can make any one allocation fail. */
#include "sim/check/consistency/consistency.h"
#include "sim/check/consistency/session.h"
#include "sim/check/linear/linear.h"
#include "sim/check/linear/witness.h"

#include "sim/check/checks.h"
#include "tests/check/histories.h"
#include "tests/check/random_registers.h"
#include "tests/check/stored.h"

#include <string.h>

#include "tests/support/check_main.h"

void *__real_malloc(size_t bytes);
void *__real_calloc(size_t count, size_t bytes);
void *__real_realloc(void *memory, size_t bytes);
void *__wrap_malloc(size_t bytes);
void *__wrap_calloc(size_t count, size_t bytes);
void *__wrap_realloc(void *memory, size_t bytes);

static uint32_t requests, failing; /* number of the allocation that fails, from 1; 0: none */

static bool fails(void) {
    return ++requests == failing;
}

void *__wrap_malloc(size_t bytes) {
    return fails() ? NULL : __real_malloc(bytes);
}

void *__wrap_calloc(size_t count, size_t bytes) {
    return fails() ? NULL : __real_calloc(count, bytes);
}

void *__wrap_realloc(void *memory, size_t bytes) {
    return fails() ? NULL : __real_realloc(memory, bytes);
}

static struct check_result judge(const struct history *history, int check) {
    if (check == 0) {
        struct linear_witness witness;
        struct check_result result = linear_check(history, UINT16_MAX, &(struct linear_options){0}, &witness);
        struct witness picture = {0};
        if (witness.conflict_count > 0 && !witness_of_history(&picture, history, &witness)) {
            snprintf(result.detail, sizeof result.detail, "no picture");
        }
        result.looked_at += 1000 * picture.count;
        witness_free(&picture);
        linear_witness_free(&witness);
        return result;
    }
    if (check == 1) {
        struct session_result results[SESSION_GUARANTEE_COUNT];
        session_check(history, UINT16_MAX, 0, NULL, results);
        int worst = 0;
        for (int g = 1; g < SESSION_GUARANTEE_COUNT; g++) {
            worst = results[g].check.verdict == VERDICT_VIOLATED ? g : worst;
        }
        return results[worst].check;
    }
    return consistency_check(history, UINT16_MAX, (enum consistency_model)(check - 2),
                             &(struct consistency_options){0});
}

/* Fails each allocation in turn. Linearizability and session guarantees may then be reported to hold only if no work
 * was skipped; the other checks have a second way to prove that they hold. */
static void judge_without(const struct history *history, int check, enum verdict expected) {
    requests = failing = 0;
    enum verdict plain = judge(history, check).verdict;
    uint32_t count = requests;
    ck_assert_int_eq(plain, expected);
    for (uint32_t i = 1; i <= count; i++) {
        requests = 0;
        failing = i;
        struct check_result result = judge(history, check);
        enum verdict found = result.verdict;
        failing = 0;
        ck_assert_msg(found == VERDICT_HOLDS || result.detail[0] != '\0',
                      "if allocation %u fails, there is no explanation", i);
        bool may_be_known = expected == VERDICT_VIOLATED || check > 1;
        ck_assert_msg(found == VERDICT_INCONCLUSIVE || (found == expected && may_be_known),
                      "if allocation %u of %u fails: %s", i, count, verdict_name(found));
    }
}

static bool is_done_write(const struct operation *operation, uint64_t key) {
    return operation->kind == OP_WRITE && operation->outcome == OUTCOME_OK && operation->key == key;
}

/* Changes the last read: it returns the first value written to its key, and belongs to a client that wrote the key
 * later. */
static void misread(struct history *history) {
    struct operation *read = &history->operations[history->count - 1], *first = history->operations, *own = read;
    while (read->kind != OP_READ || read->outcome != OUTCOME_OK) {
        read--;
    }
    while (!is_done_write(first, read->key)) {
        first++;
    }
    while (!is_done_write(own, read->key) || own->completed >= read->invoked) {
        own--;
    }
    ck_assert(first->completed < own->invoked);
    read->result = first->value;
    read->process = own->process;
}

START_TEST(no_check_decides_what_it_lacks_the_memory_for) {
    static const struct histories_shape shape = {.operations = 40,
                                                 .keys = 2,
                                                 .kinds = 1u << OP_READ | 1u << OP_WRITE | 1u << OP_CAS,
                                                 .overlap = 3,
                                                 .info_percent = 10,
                                                 .cas_hit_percent = 60};
    struct arena arena;
    struct history history;
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 0), 0);
    histories_open(&arena, &history);
    histories_make(&history, &shape, &draw);
    judge_without(&history, _i, VERDICT_HOLDS);
    misread(&history);
    judge_without(&history, _i, VERDICT_VIOLATED);
    arena_free_all(&arena);
}
END_TEST

/* Fails each allocation in turn. A result is stored if it differs from the one before, so the number of allocations
 * does not matter. */
static void store_without(const struct history *history, int check, const char *row) {
    requests = failing = 0;
    struct check_result plain = judge(history, check), before = plain;
    for (uint32_t i = 1, count = requests; i <= count; i++) {
        requests = 0;
        failing = i;
        struct check_result result = judge(history, check);
        failing = 0;
        if (result.verdict != plain.verdict && result.verdict != VERDICT_INCONCLUSIVE) {
            ck_abort_msg("%s is %s if allocation %u fails: %s", row, verdict_name(result.verdict), i, result.detail);
        }
        if (result.looked_at != before.looked_at || strcmp(result.detail, before.detail) != 0) {
            stored_result(row, &result);
        }
        before = result;
    }
}

/* Among these histories are some that satisfy a weaker level without being linearizable. */
START_TEST(a_lack_of_memory_changes_no_verdict_to_its_opposite) {
    for (uint64_t round = 0; round < 60; round++) {
        struct draw draw = stored_round(round);
        struct register_shape shape = random_register_shape(&draw, 7);
        shape.initial = 0;
        struct history *history = random_registers(&draw, &shape);
        /* The checks treat touching intervals differently, so none may touch. */
        for (uint32_t i = 0; i < history->count; i++) {
            history->operations[i].completed += history->operations[i].completed != SIM_NEVER;
        }
        store_without(history, 0, "linearizable");
        store_without(history, 1, "sessions");
        for (enum consistency_model level = 0; level < CONSISTENCY_MODEL_COUNT; level++) {
            store_without(history, 2 + (int)level, consistency_model_name(level));
        }
    }
    stored_compare("exhausted");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("exhausted");
    TCase *tcase = tcase_create("exhausted");
    tcase_add_loop_test(tcase, no_check_decides_what_it_lacks_the_memory_for, 0, 2 + CONSISTENCY_MODEL_COUNT);
    tcase_add_test(tcase, a_lack_of_memory_changes_no_verdict_to_its_opposite);
    suite_add_tcase(suite, tcase);
    return suite;
}
