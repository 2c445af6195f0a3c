/* The table of fault kinds: every row must be complete, so that hunts and metrics can rely on it. */
#include "sim/machine/config.h"

#include <check.h>
#include <string.h>

START_TEST(a_kind_has_what_its_traits_promise) {
    const struct fault_description *kind = &fault_kinds[_i];
    ck_assert_msg(kind->name != NULL && kind->meaning != NULL, "kind %d has no row in fault_kind.c", _i);
    ck_assert_msg(kind->story != NULL || _i == FAULT_PARTITION, "%s needs a story", kind->name);
    ck_assert_msg((kind->harm & HARM_PARTITION) == 0 || kind->touches != NULL,
                  "%s has HARM_PARTITION, so it needs a function `touches` that says which nodes' messages are blocked",
                  kind->name);
    ck_assert_msg((kind->harm & HARM_PARTITION) == 0 || kind->acts_on == FAULT_ON_LINKS,
                  "%s has HARM_PARTITION, so it must be FAULT_ON_LINKS", kind->name);
    ck_assert_msg(kind->acts_on != FAULT_ON_LINKS || kind->touches != NULL,
                  "%s is FAULT_ON_LINKS, so it needs a function `touches`", kind->name);
    for (int i = 0; i < _i; i++) {
        ck_assert_msg(strcmp(fault_kinds[i].name, kind->name) != 0, "two kinds are called %s", kind->name);
    }
}
END_TEST

/* Saved seeds of hunts still find the same faults. */
START_TEST(hunts_draw_kinds_by_the_numbers_that_they_had) {
    static const char *const known[] = {
        "partition",       "crash",        "restart",    "pause",         "lose-disk",  "torn-write",
        "corrupt-disk",    "slow-disk",    "stall-disk", "lying-sync",    "full-disk",  "clock-jump",
        "clock-drift",     "slow-node",    "degrade",    "drop-messages", "member-add", "member-remove",
        "transfer-leader", "kill-process", "refuse",     "learner-add",   "replace"};
    for (uint32_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        const char *name = fault_kind_name(fault_hunted(i));
        ck_assert_msg(strcmp(name, known[i]) == 0, "hunts draw %s as number %u, which was %s: new kinds come last",
                      name, i, known[i]);
    }
}
END_TEST

START_TEST(hunts_draw_all_kinds_but_those_that_say_no) {
    uint32_t next = 0;
    for (uint32_t kind = 0; kind < FAULT_KIND_COUNT; kind++) {
        if (!fault_kinds[kind].is_never_hunted) {
            ck_assert_uint_eq(fault_hunted(next++), kind);
        }
    }
    ck_assert_uint_eq(fault_hunted_count(), next);
    ck_assert(fault_kinds[FAULT_FIRE_TIMER].is_never_hunted);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("fault kinds");
    TCase *tcase = tcase_create("fault kinds");
    tcase_add_loop_test(tcase, a_kind_has_what_its_traits_promise, 0, FAULT_KIND_COUNT);
    tcase_add_test(tcase, hunts_draw_kinds_by_the_numbers_that_they_had);
    tcase_add_test(tcase, hunts_draw_all_kinds_but_those_that_say_no);
    suite_add_tcase(suite, tcase);
    return suite;
}

#include "tests/support/check_main.h"
