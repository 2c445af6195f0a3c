/* Metrics from single probes: who continues the work of crashed nodes, and how items spread. */
#include "sim/measure/systems/takeover.h"

#include <stdlib.h>

#include "tests/support/check_main.h"

static struct arena arena;

static void begin(void) {
    arena_init(&arena, "test", (size_t)1 << 28);
}

static void end(void) {
    arena_free_all(&arena);
}

/* ---- Work under a lock ---- */

static void report(struct takeovers *takeovers, enum probe_kind kind, uint32_t system, node_id node, uint64_t on,
                   uint64_t name, sim_time at) {
    takeovers_probe(takeovers, &arena, system,
                    &(struct probe){.kind = kind, .node = node, .a = on, .b = name, .at = at});
}

static void expect_item(const struct takeovers *takeovers, uint32_t index, uint64_t on, sim_time left, sim_time taken) {
    const struct takeover *item = &takeovers->items[index];
    ck_assert_uint_eq(item->on, on);
    ck_assert_uint_eq(item->system, 3);
    ck_assert_int_eq(item->left, left);
    ck_assert_int_eq(item->taken, taken);
}

/* Node 1 starts work on task 70, twice on 71, and on 72; it finishes 71 once. Node 2 also works on 70. */
START_TEST(the_work_of_the_dead_waits_for_another_node) {
    struct takeovers takeovers = {0};
    report(&takeovers, PROBE_ENTER, 3, 1, 70, 1, 10);
    report(&takeovers, PROBE_ENTER, 3, 1, 71, 2, 11);
    report(&takeovers, PROBE_ENTER, 3, 1, 71, 3, 12);
    report(&takeovers, PROBE_ENTER, 3, 2, 70, 4, 13);
    report(&takeovers, PROBE_ENTER, 3, 1, 72, 5, 14);
    report(&takeovers, PROBE_LEAVE, 3, 1, 71, 4, 15); /* of another name */
    report(&takeovers, PROBE_LEAVE, 3, 2, 71, 3, 15); /* of another node */
    report(&takeovers, PROBE_LEAVE, 3, 1, 71, 3, 15);
    ck_assert_uint_eq(takeovers.work_count, 4);
    takeovers_crashed(&takeovers, &arena, 3, 1, 20);
    ck_assert(takeovers.count == 3 && takeovers.waiting == 3 && takeovers.work_count == 1);
    report(&takeovers, PROBE_ENTER, 4, 9, 71, 1, 25); /* another system also has a lock of that number */
    report(&takeovers, PROBE_ENTER, 3, 2, 71, 1, 30);
    takeovers_crashed(&takeovers, &arena, 3, 2, 40); /* its work on 70 and 71 is pending again */
    ck_assert_uint_eq(takeovers.waiting, 4);
    report(&takeovers, PROBE_ENTER, 3, 3, 70, 1, 50); /* continues the work of both crashed nodes */
    ck_assert(takeovers.count == 5 && takeovers.waiting == 2);
    expect_item(&takeovers, 0, 70, 20, 50);
    expect_item(&takeovers, 1, 71, 20, 30);
    expect_item(&takeovers, 2, 72, 20, SIM_NEVER);
    uint32_t first = takeovers.items[3].on == 70 ? 3 : 4;
    expect_item(&takeovers, first, 70, 40, 50);
    expect_item(&takeovers, 7 - first, 71, 40, SIM_NEVER);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("probes");
    TCase *tests = tcase_create("probes");
    tcase_add_checked_fixture(tests, begin, end);
    tcase_add_test(tests, the_work_of_the_dead_waits_for_another_node);
    suite_add_tcase(suite, tests);
    return suite;
}
