/* The event queue: events leave in order, exactly as from a plain heap, whatever order they arrived in. */
#include "sim/engine/queue.h"

#include "sim/base/draw.h"
#include "sim/base/ziggurat.h"

#include <check.h>
#include <stdlib.h>

static struct arena arena;
static struct queue queue, heap; /* `heap` is a queue without a ladder */

static void set_up(void) {
    arena_init(&arena, "a test", (size_t)1 << 32);
    queue_init(&queue, &arena, false);
    queue_init(&heap, &arena, true);
}

static void tear_down(void) {
    arena_free_all(&arena);
}

static void count_one(void *context, const struct queue_entry *entry) {
    (void)entry;
    ++*(uint32_t *)context;
}

static uint32_t count_all(void) {
    uint32_t count = 0;
    queue_each(&queue, count_one, &count);
    return count;
}

static int compare(const void *a, const void *b) {
    const struct queue_entry *x = a, *y = b;
    if (x->time != y->time) {
        return x->time < y->time ? -1 : 1;
    }
    return x->order < y->order ? -1 : x->order > y->order;
}

START_TEST(an_empty_queue_gives_nothing) {
    struct queue_entry entry;
    ck_assert_ptr_null(queue_peek(&queue));
    ck_assert(!queue_pop(&queue, SIM_NEVER, &entry));
    queue_push(&queue, 5, 1, 1);
    ck_assert(queue_pop(&queue, SIM_NEVER, &entry));
    ck_assert(!queue_pop(&queue, SIM_NEVER, &entry));
    ck_assert_ptr_null(queue_peek(&queue));
}
END_TEST

START_TEST(an_entry_keeps_time_sequence_and_slot) {
    const uint64_t sequence = (UINT64_C(1) << QUEUE_SEQUENCE_BITS) - 1;
    const uint32_t slot = (1u << QUEUE_SLOT_BITS) - 1;
    queue_push(&queue, SIM_NEVER - 1, sequence, slot);
    struct queue_entry entry;
    ck_assert(queue_pop(&queue, SIM_NEVER, &entry));
    ck_assert_int_eq(entry.time, SIM_NEVER - 1);
    ck_assert_uint_eq(queue_entry_sequence(&entry), sequence);
    ck_assert_uint_eq(queue_entry_slot(&entry), slot);
}
END_TEST

/* With any queue size and many equal times, entries leave sorted by (time, sequence). */
START_TEST(entries_leave_sorted) {
    struct draw draw = draw_at(draw_key(7, DRAW_TEST, (uint64_t)_i), 0);
    uint32_t count = (uint32_t)draw_below(&draw, 3000) + (uint32_t)_i;
    int64_t range = (int64_t)draw_below(&draw, 1000);
    struct queue_entry *expected = calloc(count + 1, sizeof *expected);
    for (uint32_t i = 0; i < count; i++) {
        sim_time time = draw_between(&draw, 0, range);
        uint64_t sequence = (i * UINT64_C(2654435761)) & 0xffffffff; /* all different, in random order */
        queue_push(&queue, time, sequence, i);
        expected[i] = (struct queue_entry){time, sequence << QUEUE_SLOT_BITS | i};
    }
    qsort(expected, count, sizeof *expected, compare);
    for (uint32_t i = 0; i < count; i++) {
        struct queue_entry entry;
        ck_assert_int_eq(queue_peek(&queue)->time, expected[i].time);
        ck_assert(queue_pop(&queue, SIM_NEVER, &entry));
        ck_assert_int_eq(entry.time, expected[i].time);
        ck_assert_uint_eq(entry.order, expected[i].order);
    }
    ck_assert_uint_eq(count_all(), 0);
    free(expected);
}
END_TEST

/* Pushes and pops in random order, compared with a sorted array. */
START_TEST(mixed_pushes_and_pops_agree_with_a_sorted_array) {
    enum { MOST = 400 };
    struct queue_entry model[MOST];
    uint32_t count = 0;
    uint64_t sequence = 0;
    struct draw draw = draw_at(draw_key(8, DRAW_TEST, (uint64_t)_i), 0);
    for (uint32_t step = 0; step < 5000; step++) {
        if (count < MOST && (count == 0 || draw_below(&draw, 100) < 52)) {
            sim_time time = draw_between(&draw, 0, 50);
            queue_push(&queue, time, sequence, step & 0xffff);
            struct queue_entry entry = {time, sequence << QUEUE_SLOT_BITS | (step & 0xffff)};
            uint32_t at = count++;
            for (; at > 0 && compare(&entry, &model[at - 1]) > 0;
                 at--) { /* sorted latest first, so the next entry is at the end */
                model[at] = model[at - 1];
            }
            model[at] = entry;
            sequence++;
        } else {
            struct queue_entry entry;
            ck_assert(queue_pop(&queue, SIM_NEVER, &entry));
            ck_assert_int_eq(compare(&entry, &model[--count]), 0);
        }
        ck_assert_uint_eq(count_all(), count);
    }
}
END_TEST

/* ---- Against the heap ---- */

/* Distributions of delays */

static sim_time none(struct draw *draw) {
    (void)draw;
    return 0;
}

static sim_time constant(struct draw *draw) {
    (void)draw;
    return SIM_MILLISECOND;
}

static sim_time ties(struct draw *draw) {
    return draw_between(draw, 0, 3);
}

static sim_time exponential(struct draw *draw) {
    return (sim_time)(1e9 * ziggurat_exponential(draw));
}

static sim_time hold(struct draw *draw) {
    return SIM_SECOND / 10 + exponential(draw);
}

static sim_time bimodal(struct draw *draw) {
    return draw_below(draw, 10) == 0 ? 60 * SIM_SECOND + exponential(draw) : draw_between(draw, 1000, 5000);
}

static sim_time heavy_tail(struct draw *draw) {
    return (sim_time)(1000 / (draw_unit(draw) * draw_unit(draw) * draw_unit(draw)));
}

/* Delays are mostly tiny and sometimes very long, so the near future fills up again and again. */
static sim_time bursts(struct draw *draw) {
    return draw_below(draw, 1000) == 0 ? SIM_SECOND : draw_between(draw, 0, 100) * (sim_time)draw_below(draw, 2);
}

static sim_time now_or_later(struct draw *draw) {
    return draw_below(draw, 2) == 0 ? 0 : SIM_SECOND;
}

static sim_time any_power(struct draw *draw) {
    return (sim_time)(draw_u64(draw) >> (24 + draw_below(draw, 39)));
}

static const struct workload {
    const char *name;
    sim_time (*delay)(struct draw *draw);
} workloads[] = {{"none", none},
                 {"constant", constant},
                 {"ties", ties},
                 {"exponential", exponential},
                 {"hold", hold},
                 {"bimodal", bimodal},
                 {"bursts", bursts},
                 {"heavy tail", heavy_tail},
                 {"now or later", now_or_later},
                 {"any power", any_power}};
enum { WORKLOADS = sizeof workloads / sizeof workloads[0] };

/* Sequence numbers ascend, or are scrambled as by a tie salt. */
static void push(sim_time time, uint64_t number, bool is_salted) {
    uint64_t sequence = is_salted ? number * UINT64_C(0x9e3779b97f4a7c15) >> 24 : number;
    queue_push(&queue, time, sequence, (uint32_t)number & 0xffffff);
    queue_push(&heap, time, sequence, (uint32_t)number & 0xffffff);
}

static bool is_same(const struct queue_entry *a, const struct queue_entry *b) {
    return a->time == b->time && a->order == b->order;
}

/* Uses one assertion for all comparisons, because each assertion sends a message to Check. */
static sim_time pop(sim_time now) {
    struct queue_entry expected = *queue_peek(&heap), entry = *queue_peek(&queue), early;
    bool is_right = is_same(&entry, &expected) && expected.time >= now;
    is_right = is_right && !queue_pop(&queue, expected.time - 1, &early) && queue_pop(&queue, expected.time, &entry);
    is_right = is_right && queue_pop(&heap, expected.time, &expected) && is_same(&entry, &expected);
    if (!is_right) {
        ck_abort_msg("entry %llu left at %lld, and another one was due at %lld", (unsigned long long)entry.order,
                     (long long)entry.time, (long long)expected.time);
    }
    return expected.time;
}

static void add(void *context, const struct queue_entry *entry) {
    uint64_t *sum = context;
    sum[0]++;
    sum[1] += entry->order ^ (uint64_t)entry->time;
}

static void ck_assert_same_entries(void) {
    uint64_t a[2] = {0, 0}, b[2] = {0, 0};
    queue_each(&queue, add, a);
    queue_each(&heap, add, b);
    ck_assert_uint_eq(a[0], heap.heap.count);
    ck_assert_uint_eq(a[0], b[0]);
    ck_assert_uint_eq(a[1], b[1]);
}

/* The number of entries rises and falls between zero and a few thousand. */
START_TEST(any_workload_leaves_as_from_a_heap) {
    const struct workload *workload = &workloads[_i % WORKLOADS];
    bool is_salted = _i / WORKLOADS % 2 == 1;
    struct draw draw = draw_at(draw_key(9, DRAW_TEST, (uint64_t)_i), 0);
    sim_time now = 0;
    uint64_t number = 0;
    for (int tide = 0; tide < 12; tide++) {
        uint64_t most = UINT64_C(1) << draw_below(&draw, 14);
        while (heap.heap.count < most) {
            push(now + workload->delay(&draw), number++, is_salted);
            if (draw_below(&draw, 4) == 0) {
                now = pop(now);
            }
        }
        ck_assert_same_entries();
        for (int i = 0; i < 4000; i++) {
            now = pop(now);
            push(now + workload->delay(&draw), number++, is_salted);
        }
        ck_assert_same_entries();
        uint64_t least = tide % 3 == 0 ? 0 : draw_below(&draw, most);
        while (heap.heap.count > least) {
            now = pop(now);
        }
    }
}
END_TEST

/* After the first entry has been peeked at, an earlier one may still be pushed. */
START_TEST(earlier_entries_come_after_a_look_at_the_first) {
    for (uint64_t i = 0; i < 5000; i++) {
        push((sim_time)(1000 + i) * SIM_SECOND, i, false);
    }
    ck_assert_int_eq(queue_peek(&queue)->time, 1000 * SIM_SECOND);
    for (uint64_t i = 0; i < 5000; i++) {
        push((sim_time)((i * 7919) % 5000), 5000 + i, false);
    }
    for (sim_time now = 0; heap.heap.count > 0;) {
        now = pop(now);
    }
}
END_TEST

START_TEST(a_constant_number_of_entries_takes_a_constant_amount_of_memory) {
    sim_time (*const delay)(struct draw *) = workloads[_i].delay;
    struct draw draw = draw_at(draw_key(10, DRAW_TEST, (uint64_t)_i), 0);
    struct queue_entry entry = {0};
    uint64_t number = 0;
    for (; number < 5000; number++) {
        queue_push(&queue, delay(&draw), number, 0);
    }
    size_t used = 0;
    for (int stretch = 0; stretch < 8; stretch++) {
        for (int i = 0; i < 30000; i++) {
            queue_pop(&queue, SIM_NEVER, &entry);
            queue_push(&queue, entry.time % (SIM_NEVER / 4) + delay(&draw) % (SIM_NEVER / 4), number++, 0);
        }
        if (stretch == 3) {
            used = arena.used;
        }
    }
    ck_assert_uint_lt(arena.used, 2 * used);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("queue");
    TCase *tcase = tcase_create("order");
    tcase_set_timeout(tcase, 60);
    tcase_add_checked_fixture(tcase, set_up, tear_down);
    tcase_add_test(tcase, an_empty_queue_gives_nothing);
    tcase_add_test(tcase, an_entry_keeps_time_sequence_and_slot);
    tcase_add_loop_test(tcase, entries_leave_sorted, 0, 12);
    tcase_add_loop_test(tcase, mixed_pushes_and_pops_agree_with_a_sorted_array, 0, 8);
    tcase_add_loop_test(tcase, any_workload_leaves_as_from_a_heap, 0, 2 * WORKLOADS);
    tcase_add_test(tcase, earlier_entries_come_after_a_look_at_the_first);
    tcase_add_loop_test(tcase, a_constant_number_of_entries_takes_a_constant_amount_of_memory, 0, WORKLOADS - 1);
    suite_add_tcase(suite, tcase);
    return suite;
}

#include "tests/support/check_main.h"
