/* The queue keeps its order when it wraps around and grows, wherever its head is. */
#include "sim/base/queue/fifo.h"

#include "tests/support/check_main.h"

#include <stdlib.h>

struct item {
    uint32_t number, double_number, last; /* its size is no power of two */
};

/* Each round adds three items and drops `_i % 3`. The head starts just before it overflows. */
START_TEST(items_leave_in_the_order_in_which_they_came) {
    struct arena arena;
    arena_init(&arena, "a queue", 1 << 20);
    const bool is_on_heap = _i >= 3;
    const uint32_t dropped = (uint32_t)_i % 3;
    FIFO_OF(struct item) fifo = {0};
    uint32_t added = 0, oldest = 0, wrong = 0;
    for (uint32_t round = 0; round < 300; round++) {
        for (uint32_t i = 0; i < 3; i++, added++) {
            if (is_on_heap) {
                memory_fifo_push(&fifo, (struct item){added, 2 * added, 7});
            } else {
                arena_fifo_push(&arena, &fifo, (struct item){added, 2 * added, 7});
            }
        }
        if (round == 0) {
            fifo.head -= fifo.capacity;
        }
        fifo_drop(&fifo, dropped);
        oldest += dropped;
        ck_assert_uint_eq(fifo.count, added - oldest);
        for (uint32_t i = 0; i < fifo.count; i++) {
            const struct item *item = fifo_at(&fifo, i);
            wrong += item->number != oldest + i || item->double_number != 2 * item->number || item->last != 7;
        }
    }
    ck_assert_uint_eq(wrong, 0);
    ck_assert_uint_lt(fifo.capacity, 2 * (fifo.count + dropped));
    free(is_on_heap ? fifo.items : NULL);
    arena_free_all(&arena);
}
END_TEST

static Suite *make_suite(void) {
    TCase *tests = tcase_create("fifo");
    tcase_add_loop_test(tests, items_leave_in_the_order_in_which_they_came, 0, 6);
    Suite *suite = suite_create("first in, first out");
    suite_add_tcase(suite, tests);
    return suite;
}
