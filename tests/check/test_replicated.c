/* Checks of echoes, counters and sets: each mistake is reported, and legal behaviour of replicas is not. */
#include "sim/base/extensions.h"
#include "sim/check/checks.h"
#include "sim/measure/data/set_reads.h"
#include "tests/check/ended.h"

#include <string.h>

#include "tests/support/check_main.h"

#define S SIM_SECOND
#define SETTLES (5 * S)

static void set_up(void) {
    ended_begin(NULL);
    ended_finish();
}

static void tear_down(void) {
    ended_free();
}

static struct check_result judge(const char *check) {
    struct check_question question = {.check = check_find(check),
                                      .cluster = ended.cluster,
                                      .history = &ended.history,
                                      .measures = ended.measures,
                                      .settles = SETTLES};
    struct check_result result = {.at = -1};
    ck_assert(check_find(check)->judge(&question, &result));
    return result;
}

static void expect(const char *check, enum verdict verdict, const char *text) {
    struct check_result result = judge(check);
    ck_assert_msg(result.verdict == verdict && strcmp(result.detail, text) == 0, "%s: %s", verdict_name(result.verdict),
                  result.detail);
    ck_assert((result.at >= 0) == (verdict == VERDICT_VIOLATED));
}

static struct operation *change(enum operation_kind kind, enum outcome outcome, sim_time at, int64_t value) {
    struct operation *operation = ended_add(0, kind, outcome, at, at + S);
    operation->value = value;
    operation->served_by = 1;
    return operation;
}

static struct operation *look(enum operation_kind kind, node_id node, sim_time at, int64_t result) {
    struct operation *operation = ended_add(1, kind, OUTCOME_OK, at, at + S);
    operation->served_by = node;
    operation->result = result;
    operation->offset = at >= 90 * S ? PAGE_AUDITED : 0;
    return operation;
}

static void look_at_all(enum operation_kind kind, int64_t result) {
    for (node_id node = 0; node < ENDED_NODES; node++) {
        look(kind, node, 90 * S, result);
    }
}

/* Makes a list of up to three elements; 0 ends the list. */
static int64_t list(int64_t first, int64_t second, int64_t third) {
    int64_t elements[] = {first, second, third}, made = 0;
    for (size_t i = 0; i < 3 && elements[i] != 0; i++) {
        made = node_list_append(ended.nodes[0], made, elements[i]);
    }
    return made;
}

/* ---- Echoes ---- */

START_TEST(another_value_is_no_echo) {
    change(OP_ECHO, OUTCOME_OK, S, 7)->result = 7;
    change(OP_ECHO, OUTCOME_INFO, 2 * S, 8);
    expect("echoes", VERDICT_HOLDS, "");
    ck_assert_uint_eq(judge("echoes").looked_at, 1);
    change(OP_ECHO, OUTCOME_OK, 3 * S, 9)->result = 7;
    expect("echoes", VERDICT_VIOLATED, "mail/a sent 9 to mail/2 at 3.000 s, and got 7 back");
}
END_TEST

/* ---- Leaders ---- */

START_TEST(a_system_without_leaders_has_no_stable_one) {
    struct check_question question = {.cluster = ended.cluster,
                                      .systems = cluster_system(ended.cluster, 0),
                                      .history = &ended.history,
                                      .measures = ended.measures};
    struct check_result result = {.at = -1};
    ck_assert(!check_find("stable-leader")->judge(&question, &result));
}
END_TEST

/* ---- Sets ---- */

START_TEST(replicas_of_a_set_may_lag) {
    change(OP_PUT, OUTCOME_OK, 1 * S, 10);
    change(OP_PUT, OUTCOME_INFO, 2 * S, 11); /* this element may or may not be in the set */
    change(OP_PUT, OUTCOME_OK, 3 * S, 12);
    look(OP_ELEMENTS, 0, 4 * S, 0);
    look(OP_ELEMENTS, 2, 10 * S, list(12, 0, 0));
    look_at_all(OP_ELEMENTS, list(10, 11, 12));
    expect("set-complete", VERDICT_HOLDS, "");
    ck_assert_uint_eq(judge("set-complete").looked_at, 2);

    static const struct interval always = {0, SIM_NEVER};
    static const struct window whole = {"all", &always, 1};
    struct evidence evidence = {.history = &ended.history};
    struct filter filter = {&evidence, &whole, FILTER_ANY, 0, FILTER_ANY};
    struct set_reads seen = set_reads_collect(ended.cluster, &filter, SETTLES);
    ck_assert(seen.count == 3 && seen.known == 2 && seen.reads == 5 && seen.final_reads == 3 && seen.stale == 2);
    ck_assert(seen.elements[0].hidden_until == 10 * S && seen.elements[0].known == 2 * S);
    /* The first read began when 12 was acknowledged, not after it. */
    ck_assert(seen.elements[2].hidden_until == -1 && seen.elements[2].is_read);
    set_reads_free(&seen);
}
END_TEST

START_TEST(a_final_read_lacks_an_element) {
    change(OP_PUT, OUTCOME_OK, 1 * S, 10);
    change(OP_PUT, OUTCOME_OK, 84 * S, 11); /* acknowledged 5 s before the final reads */
    change(OP_PUT, OUTCOME_OK, 85 * S, 12); /* too late to be required */
    look(OP_ELEMENTS, 0, 90 * S, list(10, 11, 12));
    look(OP_ELEMENTS, 1, 90 * S, list(10, 11, 0));
    look(OP_ELEMENTS, 2, 90 * S, list(10, 0, 0));
    expect(
        "set-complete", VERDICT_VIOLATED,
        "the final read of set 0 from mail/3 at 90.000 s lacks 11, which mail/a put into the set at 84.000 s; mail/2 "
        "acknowledged it at 85.000 s. 1 of 3 acknowledged elements are missing from a final read");
}
END_TEST

START_TEST(sets_have_nothing_that_nobody_put_there) {
    static const char *const texts[] = {
        "the read of set 0 from mail/1 at 20.000 s has an element that no client put there: 13",
        "the read of set 0 from mail/1 at 20.000 s has an element that the system had rejected: 14, which mail/a put "
        "into "
        "the set at 5.000 s",
        "the read of set 0 from mail/1 at 20.000 s has an element before its client sent it: 15, which mail/a put into "
        "the "
        "set at 50.000 s",
        "the read of set 0 from mail/1 at 20.000 s has an element twice: 10",
        "the read of set 0 from mail/1 at 20.000 s has an element that no client put there: 99",
    };
    for (int64_t i = 0; i < 5; i++) {
        ended_clear();
        change(OP_PUT, OUTCOME_OK, 1 * S, 10);
        change(OP_PUT, OUTCOME_FAIL, 5 * S, 14);
        look(OP_ELEMENTS, 0, 20 * S, i == 3 ? list(10, 10, 0) : i == 4 ? 99 : list(10, 13 + i, 0));
        change(OP_PUT, OUTCOME_OK, 50 * S, 15);
        look_at_all(OP_ELEMENTS, list(10, 15, 0));
        expect("set-complete", VERDICT_VIOLATED, texts[i]);
    }
}
END_TEST

START_TEST(each_key_is_a_set_of_its_own) {
    change(OP_PUT, OUTCOME_OK, 1 * S, 10);
    change(OP_PUT, OUTCOME_OK, 1 * S, 11)->key = 1;
    look_at_all(OP_ELEMENTS, list(10, 0, 0));
    expect("set-complete", VERDICT_HOLDS, "");
    look(OP_ELEMENTS, 0, 90 * S, 0)->key = 1;
    ck_assert(judge("set-complete").verdict == VERDICT_VIOLATED);
}
END_TEST

/* ---- Counters ---- */

START_TEST(replicas_of_a_counter_may_lag) {
    change(OP_ADD, OUTCOME_OK, 1 * S, 5);
    change(OP_ADD, OUTCOME_INFO, 2 * S, 3);
    change(OP_ADD, OUTCOME_OK, 3 * S, -2);
    change(OP_ADD, OUTCOME_FAIL, 3 * S, 100);
    look(OP_SUM, 0, 5 * S, -2);
    look(OP_SUM, 0, 6 * S, 8);
    look_at_all(OP_SUM, 6); /* 5 + 3 - 2 */
    expect("counter-converges", VERDICT_HOLDS, "");
    ck_assert_uint_eq(judge("counter-converges").looked_at, 5);
}
END_TEST

START_TEST(a_counter_returns_an_impossible_value) {
    change(OP_ADD, OUTCOME_OK, 1 * S, 5);
    look(OP_SUM, 2, 5 * S, 6);
    change(OP_ADD, OUTCOME_OK, 10 * S, 1);
    look_at_all(OP_SUM, 6);
    expect("counter-converges", VERDICT_VIOLATED,
           "the read of counter 0 from mail/3 at 5.000 s is 6; with the additions that had begun, it can only be from "
           "0 to "
           "5");
}
END_TEST

START_TEST(a_final_read_lacks_an_addition) {
    change(OP_ADD, OUTCOME_OK, 1 * S, 5);
    change(OP_ADD, OUTCOME_INFO, 2 * S, 1);
    look_at_all(OP_SUM, 4);
    expect("counter-converges", VERDICT_VIOLATED,
           "the final read of counter 0 from mail/1 at 90.000 s is 4; with every acknowledged addition, it can only be "
           "from "
           "5 to 6");
}
END_TEST

START_TEST(final_reads_of_a_counter_differ) {
    change(OP_ADD, OUTCOME_OK, 1 * S, 5);
    change(OP_ADD, OUTCOME_INFO, 2 * S, 1);
    look(OP_SUM, 0, 90 * S, 5);
    look(OP_SUM, 1, 90 * S, 5);
    look(OP_SUM, 2, 90 * S, 6);
    expect("counter-converges", VERDICT_VIOLATED,
           "the final reads of counter 0 differ: mail/1 has 5, and mail/3 has 6");
}
END_TEST

/* ---- Final reads that prove nothing ---- */

START_TEST(without_final_reads_nothing_is_proved) {
    change(OP_ADD, OUTCOME_OK, 1 * S, 5);
    look(OP_SUM, 0, 5 * S, 5);
    expect("counter-converges", VERDICT_INCONCLUSIVE, "no node answered a final read");
    look(OP_SUM, 0, 90 * S, 5);
    look(OP_SUM, 2, 90 * S, 5);
    expect("counter-converges", VERDICT_INCONCLUSIVE, "mail/2 is up, but did not answer its final read");
}
END_TEST

START_TEST(replicas_need_time_after_the_last_fault) {
    static const struct {
        sim_time until;
        enum verdict verdict;
        const char *text;
    } cases[] = {
        {85 * S, VERDICT_VIOLATED, NULL},
        {86 * S, VERDICT_INCONCLUSIVE,
         "the last fault ended at 86.000 s, too soon before the first final read at 90.000 s; expected 5.000 s without "
         "faults"},
        {ENDED_S * S + S, VERDICT_INCONCLUSIVE, "a fault lasts until the end of the run"},
    };
    ended_free();
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        static const struct selector other = {.kind = SELECT_NODE, .index = ENDED_NODES};
        struct fault_config fault = {.kind = FAULT_CRASH,
                                     .name = "crash",
                                     .at = 80 * S,
                                     .length = cases[i].until - 80 * S,
                                     .targets = {&other, 1}};
        ended_begin(&fault);
        ended_finish();
        change(OP_PUT, OUTCOME_OK, 1 * S, 10);
        look_at_all(OP_ELEMENTS, 0);
        struct check_result result = judge("set-complete");
        ck_assert_msg(result.verdict == cases[i].verdict, "%zu: %s", i, result.detail);
        ck_assert(cases[i].text == NULL || strcmp(result.detail, cases[i].text) == 0);
        ended_free();
    }
    ended_begin(NULL);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("replicated");
    TCase *tests = tcase_create("replicated");
    tcase_add_checked_fixture(tests, set_up, tear_down);
    tcase_add_test(tests, another_value_is_no_echo);
    tcase_add_test(tests, a_system_without_leaders_has_no_stable_one);
    tcase_add_test(tests, replicas_of_a_set_may_lag);
    tcase_add_test(tests, a_final_read_lacks_an_element);
    tcase_add_test(tests, sets_have_nothing_that_nobody_put_there);
    tcase_add_test(tests, each_key_is_a_set_of_its_own);
    if (has_extensions) {
        tcase_add_test(tests, replicas_of_a_counter_may_lag);
        tcase_add_test(tests, a_counter_returns_an_impossible_value);
        tcase_add_test(tests, a_final_read_lacks_an_addition);
        tcase_add_test(tests, final_reads_of_a_counter_differ);
        tcase_add_test(tests, without_final_reads_nothing_is_proved);
    }
    tcase_add_test(tests, replicas_need_time_after_the_last_fault);
    suite_add_tcase(suite, tests);
    return suite;
}
