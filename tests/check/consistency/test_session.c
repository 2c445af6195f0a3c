/* Session guarantees on histories written by hand: each guarantee violated alone if that is possible, and orders
 * that must not be reported. */
#include "sim/check/checks.h"
#include "sim/check/consistency/session.h"

#include <stdlib.h>

#include "tests/check/histories.h"
#include "tests/support/check_main.h"

static struct arena arena;
static struct history history;
static struct session_result results[SESSION_GUARANTEE_COUNT];

static void open_history(void) {
    histories_open(&arena, &history);
}

static void close_history(void) {
    arena_free_all(&arena);
}

static void add(uint32_t client, int start, int end, enum operation_kind kind, int64_t value) {
    struct operation operation = {.process = client,
                                  .invoked = start * SIM_MILLISECOND,
                                  .completed = end * SIM_MILLISECOND,
                                  .kind = (uint8_t)kind,
                                  .key = 7,
                                  .value = kind == OP_WRITE ? value : 0,
                                  .result = kind == OP_READ ? value : 0};
    history_add(&history, operation);
}

static void writes(uint32_t client, int start, int end, int64_t value) {
    add(client, start, end, OP_WRITE, value);
}

static void reads(uint32_t client, int start, int end, int64_t value) {
    add(client, start, end, OP_READ, value);
}

/* Bits of the violated guarantees. */
static unsigned broken(void) {
    unsigned set = 0;
    ck_assert(session_check(&history, UINT16_MAX, 0, NULL, results));
    for (int g = 0; g < SESSION_GUARANTEE_COUNT; g++) {
        set |= (results[g].check.verdict == VERDICT_VIOLATED ? 1u : 0u) << g;
        ck_assert_int_eq(results[g].violations > 0, results[g].check.verdict == VERDICT_VIOLATED);
    }
    return set;
}

enum {
    OWN = 1 << SESSION_READ_YOUR_WRITES,
    READS = 1 << SESSION_MONOTONIC_READS,
    WRITES = 1 << SESSION_MONOTONIC_WRITES,
    FOLLOW = 1 << SESSION_WRITES_FOLLOW_READS
};

START_TEST(fresh_reads_break_nothing) {
    writes(1, 0, 10, 5);
    reads(1, 11, 12, 5);
    writes(2, 13, 14, 6);
    reads(1, 15, 16, 6);
    ck_assert_uint_eq(broken(), 0);
    ck_assert_uint_eq(results[0].check.looked_at, 4);
}
END_TEST

START_TEST(initial_value_after_own_write) {
    writes(1, 0, 10, 5);
    reads(1, 11, 12, 0);
    reads(1, 13, 14, 0);
    ck_assert_uint_eq(broken(), OWN);
    ck_assert_uint_eq(results[SESSION_READ_YOUR_WRITES].violations, 2);
    ck_assert_int_eq(results[SESSION_READ_YOUR_WRITES].check.at, 12 * SIM_MILLISECOND);
    ck_assert_str_eq(
        results[SESSION_READ_YOUR_WRITES].check.detail,
        "client 2 read 0 of key 7, from 0.011 s to 0.012 s: older than an earlier write of the same client.\n"
        "The newer one is: client 2 wrote 5 to key 7, from 0.000 s to 0.010 s.\n"
        "This is the first of 2 such reads.");
}
END_TEST

START_TEST(stale_reads_of_others_break_no_session) {
    writes(1, 0, 10, 5);
    writes(1, 11, 20, 6);
    reads(2, 21, 22, 5);
    reads(3, 23, 24, 0);
    ck_assert_uint_eq(broken(), 0);
}
END_TEST

START_TEST(reads_go_back_to_the_write_of_another) {
    writes(1, 0, 10, 5);
    writes(2, 11, 20, 6);
    reads(3, 21, 22, 6);
    reads(3, 23, 24, 5);
    ck_assert_uint_eq(broken(), READS);
}
END_TEST

START_TEST(writes_of_one_client_are_seen_in_reverse) {
    writes(1, 0, 10, 5);
    writes(1, 11, 20, 6);
    reads(3, 21, 22, 6);
    reads(3, 23, 24, 5);
    ck_assert_uint_eq(broken(), READS | WRITES);
}
END_TEST

START_TEST(cause_is_seen_after_its_effect) {
    writes(1, 0, 40, 5); /* ends after the second write begins, so only the reads reveal the order */
    reads(2, 11, 12, 5);
    writes(2, 13, 14, 6);
    reads(3, 21, 22, 6);
    reads(3, 23, 24, 5);
    ck_assert_uint_eq(broken(), FOLLOW);
}
END_TEST

START_TEST(concurrent_writes_may_be_seen_in_any_order) {
    writes(1, 0, 40, 5);
    writes(2, 1, 40, 6);
    reads(3, 50, 51, 6);
    reads(3, 52, 53, 5);
    ck_assert_uint_eq(broken(), 0);
}
END_TEST

START_TEST(overlapping_operations_of_a_client_have_no_order) {
    writes(1, 0, 30, 5);
    reads(1, 10, 20, 0);
    ck_assert_uint_eq(broken(), 0);
}
END_TEST

/* A write stores 100, an increment may produce 101, and another client writes 101 later. If the increment has no reply,
 * the first read may have seen it. If its reply shows that it did not produce 101, the reads go backwards. */
static unsigned broken_with_increment(enum outcome outcome, int64_t made) {
    unsigned set;
    open_history();
    writes(1, 0, 10, 100);
    history_add(&history, (struct operation){.process = 2,
                                             .invoked = 20 * SIM_MILLISECOND,
                                             .completed = 30 * SIM_MILLISECOND,
                                             .kind = OP_INCREMENT,
                                             .key = 7,
                                             .value = 1,
                                             .result = made,
                                             .outcome = (uint8_t)outcome});
    writes(4, 35, 80, 101);
    reads(3, 40, 50, 101);
    writes(5, 82, 84, 200);
    reads(3, 90, 95, 200);
    reads(3, 96, 99, 101);
    set = broken();
    close_history();
    return set;
}

START_TEST(what_an_unanswered_increment_may_have_made_says_nothing) {
    ck_assert_uint_eq(broken_with_increment(OUTCOME_INFO, 0), 0);
    ck_assert_uint_eq(broken_with_increment(OUTCOME_OK, 7), READS);
}
END_TEST

static void increments(uint32_t client, int start, int end, int64_t made) {
    add(client, start, end, OP_INCREMENT, 0);
    struct operation *operation = &history.operations[history.count - 1];
    operation->value = 1;
    operation->result = made;
    operation->outcome = made == 0 ? OUTCOME_INFO : OUTCOME_OK;
}

/* The key counts from 0 again after its deletion. The second 1 comes from an increment that never got a reply. */
START_TEST(a_deleted_key_may_count_to_the_same_value_again) {
    increments(1, 0, 10, 1);
    writes(2, 20, 30, 500);
    writes(1, 40, 50, 0);
    increments(3, 60, 70, 0);
    reads(2, 80, 90, 1);
    ck_assert_uint_eq(broken(), 0);
}
END_TEST

START_TEST(values_written_twice_say_nothing) {
    writes(1, 0, 10, 5);
    writes(2, 11, 12, 6);
    writes(2, 13, 14, 5);
    reads(2, 15, 16, 6);
    reads(2, 17, 18, 5);
    ck_assert_uint_eq(broken(), 0);
}
END_TEST

START_TEST(a_deleted_key_reads_as_one_that_was_never_written) {
    reads(1, 0, 5, 0);
    writes(2, 10, 20, 5);
    reads(1, 30, 40, 5);
    writes(1, 50, 60, 0);
    reads(1, 70, 80, 0);
    ck_assert_uint_eq(broken(), 0);
}
END_TEST

/* A client without think time starts its next operation at the moment of the reply. */
START_TEST(operations_that_touch_are_in_order_if_the_client_has_one_at_a_time) {
    writes(1, 0, 10, 5);
    reads(1, 10, 12, 0);
    ck_assert_uint_eq(broken(), OWN);
    reads(1, 11, 13, 5);
    ck_assert_uint_eq(broken(), 0);
}
END_TEST

START_TEST(touching_writes_of_one_client_are_seen_in_reverse) {
    writes(1, 0, 10, 5);
    writes(1, 10, 20, 6);
    reads(3, 21, 22, 6);
    reads(3, 22, 24, 5);
    ck_assert_uint_eq(broken(), WRITES);
}
END_TEST

/* A counter without other writes takes each value only once, whatever happened to an increment. Other keys do not
 * matter. */
START_TEST(a_counter_beside_a_written_key_goes_back) {
    increments(1, 0, 10, 1);
    increments(2, 11, 12, 0);
    increments(1, 20, 30, 3);
    reads(3, 40, 50, 3);
    reads(3, 60, 70, 1);
    writes(1, 80, 90, 1);
    history.operations[history.count - 1].key = 8;
    ck_assert_uint_eq(broken(), READS | WRITES);
}
END_TEST

/* ---- The definitions in session.h, applied to all pairs of operations -------------------------------------------- */

static const struct operation *operation_at(uint32_t index) {
    return &history.operations[index];
}

static bool does_write(const struct operation *operation) {
    return operation->kind == OP_WRITE || (operation->kind == OP_INCREMENT && operation->outcome == OUTCOME_OK) ||
           (operation->kind == OP_CAS && (operation->outcome == OUTCOME_INFO || operation->result == 1));
}

static int64_t written(const struct operation *operation) {
    return operation->kind == OP_INCREMENT ? operation->result : operation->value;
}

static uint32_t times_written(uint64_t key, int64_t value) {
    uint32_t times = 0;
    for (uint32_t i = 0; i < history.count; i++) {
        const struct operation *operation = operation_at(i);
        times += operation->outcome != OUTCOME_FAIL && does_write(operation) && operation->key == key &&
                 written(operation) == value;
    }
    return times;
}

/* Whether increments without a reply, together, could lead from another value of the key to this one. A counter that
 * was only incremented takes each value only once. */
static bool may_be_counted(uint64_t key, int64_t value) {
    int64_t reach = 0, nearest = value; /* the key began with 0 */
    bool is_counter = true;
    for (uint32_t i = 0; i < history.count; i++) {
        const struct operation *operation = operation_at(i);
        if (operation->key != key || operation->outcome == OUTCOME_FAIL) {
            continue;
        }
        reach += operation->kind == OP_INCREMENT && operation->outcome == OUTCOME_INFO ? operation->value : 0;
        if (does_write(operation)) {
            int64_t apart = llabs(written(operation) - value);
            nearest = apart > 0 && apart < nearest ? apart : nearest;
            is_counter = is_counter && operation->kind == OP_INCREMENT && times_written(key, written(operation)) == 1;
        }
    }
    return !is_counter && reach > 0 && nearest <= reach;
}

enum { INITIAL = -1, UNKNOWN = -2 };

/* The operation that wrote a value, if only one can have done so. */
static int writer_of(uint64_t key, int64_t value) {
    if (value != 0 && (times_written(key, value) != 1 || may_be_counted(key, value))) {
        return UNKNOWN;
    }
    int writer = value == 0 ? INITIAL : UNKNOWN;
    uint32_t count = value == 0;
    for (uint32_t i = 0; i < history.count; i++) {
        const struct operation *operation = operation_at(i);
        if (operation->outcome != OUTCOME_FAIL && does_write(operation) && operation->key == key &&
            written(operation) == value) {
            writer = (int)i;
            count++;
        }
    }
    return count == 1 ? writer : UNKNOWN;
}

static bool has_one_at_a_time(uint32_t client) {
    for (uint32_t i = 0; i < history.count; i++) {
        for (uint32_t j = i + 1; j < history.count; j++) {
            const struct operation *a = operation_at(i), *b = operation_at(j);
            if (a->process == client && b->process == client && a->outcome != OUTCOME_INFO &&
                b->outcome != OUTCOME_INFO && b->invoked < a->completed) {
                return false;
            }
        }
    }
    return true;
}

/* Both operations belong to the same client and key. */
static bool is_before(uint32_t a, uint32_t b) {
    const struct operation *first = operation_at(a), *next = operation_at(b);
    return first->outcome == OUTCOME_OK && first->process == next->process && first->key == next->key &&
           (first->completed < next->invoked ||
            (a < b && first->completed == next->invoked && has_one_at_a_time(first->process)));
}

static bool is_older(int writer, int than) {
    return writer == INITIAL || (operation_at((uint32_t)writer)->outcome == OUTCOME_OK &&
                                 operation_at((uint32_t)writer)->completed < operation_at((uint32_t)than)->invoked);
}

/* Whether the writing client had read that version before, or a write that follows it. */
static bool follows(int write, int version, int depth) {
    for (uint32_t i = 0; i < history.count && depth > 0; i++) {
        if (operation_at(i)->kind == OP_READ && is_before(i, (uint32_t)write)) {
            int seen = writer_of(operation_at(i)->key, operation_at(i)->result);
            if (seen == version || (seen >= 0 && follows(seen, version, depth - 1))) {
                return true;
            }
        }
    }
    return false;
}

static void count_by_definition(uint64_t counts[SESSION_GUARANTEE_COUNT]) {
    for (uint32_t i = 0; i < history.count; i++) {
        const struct operation *read = operation_at(i);
        int version = writer_of(read->key, read->result);
        bool breaks[SESSION_GUARANTEE_COUNT] = {false};
        if (read->kind != OP_READ || read->outcome != OUTCOME_OK || version == UNKNOWN) {
            continue;
        }
        for (uint32_t j = 0; j < history.count; j++) {
            const struct operation *past = operation_at(j);
            bool is_read = past->kind == OP_READ;
            int other = is_before(j, i) && (is_read || does_write(past))
                            ? writer_of(past->key, is_read ? past->result : written(past))
                            : UNKNOWN;
            if (other < 0) {
                continue;
            }
            breaks[is_read ? SESSION_MONOTONIC_READS : SESSION_READ_YOUR_WRITES] |= is_older(version, other);
            if (is_read && version >= 0) {
                bool is_same_client =
                    operation_at((uint32_t)version)->process == operation_at((uint32_t)other)->process;
                breaks[SESSION_MONOTONIC_WRITES] |= is_same_client && is_before((uint32_t)version, (uint32_t)other);
                breaks[SESSION_WRITES_FOLLOW_READS] |= other != version && follows(other, version, 4);
            }
        }
        for (int g = 0; g < SESSION_GUARANTEE_COUNT; g++) {
            counts[g] += breaks[g];
        }
    }
}

/* Some clients start their next operation at once, and some do not wait for replies. No two clients act at the same
 * time. */
static void make_random(struct draw *draw) {
    enum { CLIENTS = 3 };
    sim_time free_from[CLIENTS] = {0};
    const bool waits[CLIENTS] = {draw_below(draw, 4) > 0, draw_below(draw, 4) > 0, true};
    uint32_t count = 8 + (uint32_t)draw_below(draw, 12), most_keys = 1 + (uint32_t)draw_below(draw, 2);
    int64_t repeats = draw_below(draw, 3) == 0 ? 3 : 100, apart = draw_between(draw, 1, 3);
    bool has_counters = draw_below(draw, 3) == 0;
    sim_time now = 0;
    histories_clear(&history);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t client = (uint32_t)draw_below(draw, CLIENTS);
        now += 10 * (sim_time)draw_below(draw, 2);
        sim_time start = now + client;
        start = waits[client] && free_from[client] > start ? free_from[client] : start;
        now = start - client;
        uint64_t kind = draw_below(draw, 8), fate = draw_below(draw, 12);
        struct operation operation = {.process = client,
                                      .invoked = start,
                                      .completed = start + 10 * draw_between(draw, 1, 3),
                                      .key = draw_below(draw, most_keys),
                                      .kind = kind < 5                                  ? OP_READ
                                              : has_counters && draw_below(draw, 3) > 0 ? OP_INCREMENT
                                              : kind < 7                                ? OP_WRITE
                                                                                        : OP_CAS,
                                      .outcome = fate == 0   ? OUTCOME_FAIL
                                                 : fate == 1 ? OUTCOME_INFO
                                                             : OUTCOME_OK};
        free_from[client] = operation.completed;
        operation.value = operation.kind == OP_READ ? 0 : ((int64_t)i % repeats + 1) * apart;
        if (operation.kind == OP_READ && i > 0) { /* a value that some client wrote or read */
            const struct operation *seen = operation_at((uint32_t)draw_below(draw, i));
            int64_t value = seen->kind == OP_READ ? seen->result : written(seen);
            operation.result = seen->key == operation.key ? value : 0;
        } else if (operation.kind == OP_INCREMENT) {
            operation.result = operation.value;
            operation.value = 1 + (int64_t)i % 2;
        } else if (operation.kind == OP_CAS) {
            operation.result = draw_between(draw, 0, 1);
        }
        history_add(&history, operation);
    }
}

static int by_invocation(const void *left, const void *right) {
    const struct operation *a = left, *b = right;
    return a->invoked != b->invoked ? (a->invoked > b->invoked) - (a->invoked < b->invoked)
                                    : (a->value > b->value) - (a->value < b->value);
}

START_TEST(counts_equal_those_by_definition) {
    uint64_t sums[SESSION_GUARANTEE_COUNT] = {0};
    for (uint64_t i = 0; i < 10000; i++) {
        struct draw draw = draw_at(draw_key(1, DRAW_TEST, 5), i);
        uint64_t counts[SESSION_GUARANTEE_COUNT] = {0};
        make_random(&draw);
        qsort(history.operations, history.count, sizeof *history.operations, by_invocation);
        count_by_definition(counts);
        broken();
        for (int g = 0; g < SESSION_GUARANTEE_COUNT; g++) {
            ck_assert_msg(results[g].violations == counts[g], "history %d, %s: %d violations, not %d: %s", (int)i,
                          session_guarantee_name((enum session_guarantee)g), (int)results[g].violations, (int)counts[g],
                          results[g].check.detail);
            sums[g] += counts[g] > 0;
        }
    }
    for (int g = 0; g < SESSION_GUARANTEE_COUNT; g++) {
        ck_assert_uint_gt(sums[g], 50);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("session");
    TCase *hand = tcase_create("by hand");
    tcase_add_checked_fixture(hand, open_history, close_history);
    tcase_add_test(hand, fresh_reads_break_nothing);
    tcase_add_test(hand, initial_value_after_own_write);
    tcase_add_test(hand, stale_reads_of_others_break_no_session);
    tcase_add_test(hand, reads_go_back_to_the_write_of_another);
    tcase_add_test(hand, writes_of_one_client_are_seen_in_reverse);
    tcase_add_test(hand, cause_is_seen_after_its_effect);
    tcase_add_test(hand, concurrent_writes_may_be_seen_in_any_order);
    tcase_add_test(hand, overlapping_operations_of_a_client_have_no_order);
    tcase_add_test(hand, what_an_unanswered_increment_may_have_made_says_nothing);
    tcase_add_test(hand, a_deleted_key_may_count_to_the_same_value_again);
    tcase_add_test(hand, values_written_twice_say_nothing);
    tcase_add_test(hand, a_deleted_key_reads_as_one_that_was_never_written);
    tcase_add_test(hand, operations_that_touch_are_in_order_if_the_client_has_one_at_a_time);
    tcase_add_test(hand, touching_writes_of_one_client_are_seen_in_reverse);
    tcase_add_test(hand, a_counter_beside_a_written_key_goes_back);
    tcase_add_test(hand, counts_equal_those_by_definition);
    suite_add_tcase(suite, hand);
    return suite;
}
