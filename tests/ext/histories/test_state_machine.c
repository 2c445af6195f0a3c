/* The search for an order of operations on a state machine: compared with all orders of small random histories, and
 * on long ones with a known result. The machine is a register that can also be incremented. */
#include "sim/ext/histories/recorded/state_machine.h"

#include "sim/base/draw.h"
#include "sim/base/hash.h"
#include "tests/check/stored.h"

#include <string.h>

#include "tests/support/check_main.h"

enum { READ, WRITE, COUNT_UP, KINDS, VALUES = 4, SMALL = 8, LONG = 120, ENOUGH = 1 << 20 };

struct known {
    int kind, value; /* written, or read */
};

static struct machine_state {
    int value;
    int before[LONG], depth; /* the values that operations replaced */
    bool is_applied[LONG];
} state;
static struct known known[LONG];
static struct state_machine_operation operations[LONG];
static uint32_t count;

static bool is_pending(uint32_t operation) {
    return operations[operation].completed == MACHINE_NEVER;
}

static int value_after(int value, uint32_t operation) {
    const struct known *it = &known[operation];
    return it->kind == WRITE ? it->value : it->kind == COUNT_UP ? (value + 1) % VALUES : value;
}

static bool fits(int value, uint32_t operation) {
    return known[operation].kind != READ || is_pending(operation) || known[operation].value == value;
}

static bool apply(void *context, uint32_t operation) {
    struct machine_state *machine = context;
    if (!fits(machine->value, operation)) {
        return false;
    }
    machine->is_applied[operation] = true;
    machine->before[machine->depth++] = machine->value;
    machine->value = value_after(machine->value, operation);
    return true;
}

static void undo(void *context, uint32_t operation) {
    struct machine_state *machine = context;
    machine->is_applied[operation] = false;
    machine->value = machine->before[--machine->depth];
}

/* If 1 or 2, that half of the digest is the same for all states, so only the other half tells them apart. */
static uint32_t same_half;

static struct digest digest(const void *context) {
    uint64_t value = (uint64_t)((const struct machine_state *)context)->value;
    return (struct digest){same_half == 1 ? 1 : hash_mix(value + 1), same_half == 2 ? 1 : hash_mix(value + 100)};
}

/* A read is possible only if its value is the current one, or a remaining operation produces it. */
static bool can_come(const void *context, uint32_t operation) {
    const struct machine_state *machine = context;
    bool can = known[operation].kind != READ || known[operation].value == machine->value;
    for (uint32_t i = 0; i < count && !can; i++) {
        can = !machine->is_applied[i] &&
              (known[i].kind == COUNT_UP || (known[i].kind == WRITE && known[i].value == known[operation].value));
    }
    return can;
}

static struct state_machine_search *search_new(bool looks_ahead) {
    state = (struct machine_state){0};
    struct state_machine machine = {&state, apply, undo, digest, looks_ahead ? can_come : NULL};
    return state_machine_search_new(machine, operations, count);
}

static void add(int kind, int value, uint32_t invoked, uint32_t completed) {
    known[count] = (struct known){kind, value};
    operations[count++] = (struct state_machine_operation){.invoked = invoked,
                                                           .completed = completed,
                                                           .class = (uint32_t)(kind * VALUES + value),
                                                           .is_read_only = kind == READ};
}

/* ---- All orders ---- */

/* Number of operations that completed before the first one that is missing. */
static uint32_t passed(uint32_t applied) {
    uint32_t first = MACHINE_NEVER, before = 0;
    for (uint32_t i = 0; i < count; i++) {
        first = !(applied >> i & 1) && operations[i].completed < first ? operations[i].completed : first;
    }
    for (uint32_t i = 0; i < count; i++) {
        before += operations[i].completed < first;
    }
    return before;
}

static bool may_be_next(uint32_t applied, uint32_t operation) {
    bool is_free = !(applied >> operation & 1);
    for (uint32_t i = 0; i < count; i++) {
        is_free = is_free && ((applied >> i & 1) || operations[i].completed > operations[operation].invoked);
    }
    return is_free;
}

static bool tried[1 << SMALL][VALUES];

/* The highest number of completions that any order explains. */
static uint32_t try_all(uint32_t applied, int value) {
    uint32_t most = passed(applied);
    tried[applied][value] = true;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t after = applied | 1u << i;
        if (may_be_next(applied, i) && fits(value, i) && !tried[after][value_after(value, i)]) {
            uint32_t found = try_all(after, value_after(value, i));
            most = found > most ? found : most;
        }
    }
    return most;
}

/* Draws operation intervals for up to three clients. A client that gets no reply is replaced. */
static void make_small(struct draw *draw) {
    uint32_t open[3], open_count = 0, wanted = (uint32_t)draw_below(draw, SMALL + 1);
    count = 0;
    for (uint32_t position = 1; count < wanted || open_count > 0; position++) {
        if (count < wanted && open_count < 3 && (open_count == 0 || draw_below(draw, 2) == 0)) {
            open[open_count++] = count;
            int kind = (int)draw_below(draw, KINDS);
            add(kind, kind == COUNT_UP ? 0 : (int)draw_below(draw, VALUES - 1), position, MACHINE_NEVER);
        } else {
            uint32_t ended = (uint32_t)draw_below(draw, open_count);
            operations[open[ended]].completed = draw_below(draw, 4) == 0 ? MACHINE_NEVER : position;
            open[ended] = open[--open_count];
        }
    }
}

static void expect_longest(const struct state_machine_search *search, uint32_t most, uint32_t completed) {
    uint32_t order[SMALL + 1], stuck, applied = 0, length = state_machine_search_longest(search, order, &stuck);
    int value = 0;
    for (uint32_t i = 0; i < length; i++) {
        ck_assert(may_be_next(applied, order[i]) && fits(value, order[i]));
        value = value_after(value, order[i]);
        applied |= 1u << order[i];
    }
    ck_assert_uint_eq(passed(applied), most);
    if (most == completed) {
        ck_assert_uint_eq(stuck, count);
        return;
    }
    uint32_t before = 0;
    for (uint32_t i = 0; i < count; i++) {
        before += operations[i].completed < operations[stuck].completed;
    }
    ck_assert_uint_eq(before, most);
}

START_TEST(small_histories_as_by_all_orders) {
    uint32_t found = 0, rounds = 4000;
    for (uint32_t round = 0; round < rounds; round++) {
        struct draw draw = draw_at(draw_key(1, DRAW_TEST, 0), round);
        make_small(&draw);
        memset(tried, 0, sizeof tried);
        uint32_t most = try_all(0, 0), completed = 0;
        for (uint32_t i = 0; i < count; i++) {
            completed += !is_pending(i);
        }
        bool looks_ahead = round % 4 == 0;
        same_half = round % 3;
        struct state_machine_search *search = search_new(looks_ahead);
        enum state_machine_answer answer = MACHINE_RUNNING;
        while (answer == MACHINE_RUNNING) { /* in steps of different sizes */
            answer = state_machine_search_advance(search, 1 + round % 7, ENOUGH);
        }
        ck_assert_int_eq(answer, most == completed ? MACHINE_FOUND : MACHINE_REFUTED);
        if (!looks_ahead) { /* otherwise the search gives up earlier */
            expect_longest(search, most, completed);
        }
        state_machine_search_free(search);
        found += answer == MACHINE_FOUND;
    }
    same_half = 0;
    ck_assert_uint_gt(found, rounds / 5);
    ck_assert_uint_lt(found, rounds * 4 / 5);
}
END_TEST

/* ---- Long histories ---- */

/* Each read overlaps with the write before it, whose value it returns. Some writes never get a reply. */
static void make_long(void) {
    count = 0;
    for (uint32_t i = 0; i < LONG / 2; i++) {
        int value = (int)(i * 7 % VALUES);
        add(WRITE, value, 10 * i + 1, i % 5 == 0 ? MACHINE_NEVER : 10 * i + 4);
        add(READ, value, 10 * i + 2, 10 * i + 5);
    }
}

START_TEST(a_long_history_fails_where_a_read_is_wrong) {
    for (uint32_t wrong = 1; wrong < LONG; wrong += 2) {
        make_long();
        known[wrong].value = VALUES; /* never written */
        struct state_machine_search *search = search_new(false);
        enum state_machine_answer answer = state_machine_search_advance(search, ENOUGH, ENOUGH);
        uint32_t order[LONG], stuck;
        state_machine_search_longest(search, order, &stuck);
        ck_assert_int_eq(answer, MACHINE_REFUTED);
        ck_assert_uint_eq(stuck, wrong);
        state_machine_search_free(search);
    }
    make_long();
    struct state_machine_search *search = search_new(false);
    ck_assert_int_eq(state_machine_search_advance(search, ENOUGH, ENOUGH), MACHINE_FOUND);
    state_machine_search_free(search);
}
END_TEST

/* Ten concurrent writes, and a read of a value that was never written: 2^10 sets of writes, each with up to ten last
 * values. */
START_TEST(a_search_ends_at_its_limit_of_steps_or_memory) {
    count = 0;
    for (uint32_t i = 0; i < 10; i++) {
        add(WRITE, (int)i, i + 1, 100 + i);
    }
    add(READ, 99, 50, 200);
    struct state_machine_search *search = search_new(false);
    ck_assert_int_eq(state_machine_search_advance(search, 100, ENOUGH), MACHINE_RUNNING);
    ck_assert_uint_ge(state_machine_search_steps(search), 100);
    ck_assert_uint_lt(state_machine_search_steps(search), 120);
    ck_assert_int_eq(state_machine_search_advance(search, ENOUGH, 1), MACHINE_FULL);
    size_t bytes = state_machine_search_bytes(search);
    ck_assert_int_eq(state_machine_search_advance(search, ENOUGH, ENOUGH), MACHINE_REFUTED);
    ck_assert_uint_gt(state_machine_search_bytes(search), bytes);
    state_machine_search_free(search);
}
END_TEST

START_TEST(reads_that_fit_are_applied_before_anything_is_tried) {
    count = 0;
    for (uint32_t i = 0; i < 50; i++) {
        add(READ, 0, 2 * i + 1, 2 * i + 2);
    }
    struct state_machine_search *search = search_new(false);
    ck_assert_uint_eq(state_machine_search_steps(search), 50);
    ck_assert_int_eq(state_machine_search_advance(search, 1, ENOUGH), MACHINE_FOUND);
    ck_assert_uint_eq(state_machine_search_steps(search), 50);
    state_machine_search_free(search);
}
END_TEST

/* ---- Steps ---- */

/* Most reads return the value of the write that began last. */
static void make_medium(struct draw *draw, bool is_hard) {
    uint32_t wanted = number_below(draw, one_in(draw, 10) ? LONG : 20), reach = 1 + number_below(draw, 12);
    wanted = is_hard ? LONG : wanted;
    reach += is_hard ? 10 : 0;
    int value = 0;
    count = 0;
    while (count < wanted) {
        int kind = (int)number_below(draw, KINDS);
        int argument = kind == READ && !one_in(draw, wanted) ? value : (int)number_below(draw, VALUES + 1);
        uint32_t completed = (count + number_below(draw, reach)) * 2 * LONG + count + 1;
        add(kind, kind == COUNT_UP ? 0 : argument, count * 2 * LONG, one_in(draw, 6) ? MACHINE_NEVER : completed);
        operations[count - 1].class = (uint32_t)(known[count - 1].value * KINDS + kind);
        value = value_after(value, count - 1);
    }
}

/* The numbers of steps and bytes determine which histories get a verdict within a budget. */
START_TEST(steps_and_orders_are_the_stored_ones) {
    for (uint64_t round = 0; round < 1500; round++) {
        struct draw draw = stored_round(round);
        make_medium(&draw, round % 25 == 0);
        same_half = number_below(&draw, 3);
        struct state_machine_search *search = search_new(one_in(&draw, 2));
        size_t max_bytes = one_in(&draw, 2) ? 8192 * number_below(&draw, 15) : ENOUGH;
        enum state_machine_answer answer = MACHINE_RUNNING;
        for (uint64_t steps = 1; answer == MACHINE_RUNNING && steps < (round % 25 == 0 ? 50000 : 3000); steps *= 3) {
            answer = state_machine_search_advance(search, steps, max_bytes);
            STORED("search", answer, state_machine_search_steps(search), state_machine_search_bytes(search));
        }
        uint32_t order[LONG], stuck, length = state_machine_search_longest(search, order, &stuck);
        stored_indices("longest order", order, length);
        STORED("longest order", stuck);
        state_machine_search_free(search);
    }
    same_half = 0;
    state_machine_search_free(NULL);
    stored_compare("state-machine");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("state machine");
    TCase *tests = tcase_create("searches");
    tcase_add_test(tests, small_histories_as_by_all_orders);
    tcase_add_test(tests, a_long_history_fails_where_a_read_is_wrong);
    tcase_add_test(tests, a_search_ends_at_its_limit_of_steps_or_memory);
    tcase_add_test(tests, reads_that_fit_are_applied_before_anything_is_tried);
    tcase_add_test(tests, steps_and_orders_are_the_stored_ones);
    suite_add_tcase(suite, tests);
    return suite;
}
