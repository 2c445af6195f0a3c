/* Histories of transactions that all overlap, compared with every order in which they may begin and end. Many of their
 * writes are never read, so the judge has to guess their order, and to undo several guesses at once. */
#include "sim/base/draw.h"
#include "sim/ext/histories/recorded/judge.h"

#include <string.h>

#include "tests/support/check_main.h"

enum { TXNS = 10, FEW = 6, KEYS = 3, ROUNDS = 1500 };
/* Numbers of states: which transactions are done, or also open, and the last writer of each key. */
enum {
    SERIAL_STATES = (1 << TXNS) * (TXNS + 1) * (TXNS + 1) * (TXNS + 1),
    SNAPSHOT_STATES = (1 << 2 * FEW) * (TXNS + 1) * (TXNS + 1) * (TXNS + 1)
};

/* A transaction reads some keys, and then writes some. Writers are numbered from 1; 0: the initial value. */
struct txn {
    bool reads[KEYS], writes[KEYS];
    uint32_t found[KEYS];
};

static struct txn txns[TXNS];
static uint32_t count;

/* Runs the transactions one after another. Then a few reads get a different version. */
static void make_history(struct draw *draw, uint32_t most) {
    uint32_t last[KEYS] = {0};
    uint64_t wrong = draw_below(draw, 8);
    count = 3 + (uint32_t)draw_below(draw, most - 2);
    for (uint32_t t = 0; t < count; t++) {
        for (uint32_t key = 0; key < KEYS; key++) {
            txns[t] = key == 0 ? (struct txn){0} : txns[t];
            txns[t].reads[key] = draw_below(draw, 3) == 0;
            txns[t].writes[key] = draw_below(draw, 5) < 2;
            txns[t].found[key] = last[key];
        }
        for (uint32_t key = 0; key < KEYS; key++) {
            last[key] = txns[t].writes[key] ? t + 1 : last[key];
        }
    }
    for (; wrong > 0; wrong--) {
        uint32_t key = (uint32_t)draw_below(draw, KEYS), writer = (uint32_t)draw_below(draw, count);
        struct txn *reader = &txns[draw_below(draw, count)];
        reader->found[key] = txns[writer].writes[key] && &txns[writer] != reader ? writer + 1 : reader->found[key];
    }
}

static bool is_new(uint32_t state, const uint32_t *last, uint8_t *seen) {
    for (uint32_t key = 0; key < KEYS; key++) {
        state = state * (TXNS + 1) + last[key];
    }
    bool is_new = !(seen[state / 8] >> state % 8 & 1);
    seen[state / 8] |= (uint8_t)(1u << state % 8);
    return is_new;
}

static bool finds_its_values(uint32_t t, const uint32_t *last) {
    bool fits = true;
    for (uint32_t key = 0; key < KEYS; key++) {
        fits = fits && (!txns[t].reads[key] || txns[t].found[key] == last[key]);
    }
    return fits;
}

static void write_values(uint32_t t, const uint32_t *last, uint32_t *next) {
    for (uint32_t key = 0; key < KEYS; key++) {
        next[key] = txns[t].writes[key] ? t + 1 : last[key];
    }
}

/* Whether the remaining transactions can run serially, given the bit set `done` and the last writer of each key. */
static bool has_serial_order(uint32_t done, const uint32_t *last, uint8_t *seen) {
    uint32_t next[KEYS];
    bool can_end = done == (1u << count) - 1;
    for (uint32_t t = 0, fresh = !can_end && is_new(done, last, seen); t < count && fresh && !can_end; t++) {
        if (!(done >> t & 1) && finds_its_values(t, last)) {
            write_values(t, last, next);
            can_end = has_serial_order(done | 1u << t, next, seen);
        }
    }
    return can_end;
}

/* Whether another open transaction writes a key that this one writes. */
static bool collides(uint32_t t, uint32_t open) {
    bool collides = false;
    for (uint32_t other = 0; other < count; other++) {
        for (uint32_t key = 0; key < KEYS; key++) {
            collides =
                collides || (other != t && (open >> other & 1) && txns[other].writes[key] && txns[t].writes[key]);
        }
    }
    return collides;
}

/* Like has_serial_order, but for snapshots: a transaction reads when it begins, and writes when it ends. */
static bool has_snapshots(uint32_t begun, uint32_t done, const uint32_t *last, uint8_t *seen) {
    uint32_t next[KEYS];
    bool can_end = done == (1u << count) - 1;
    uint32_t state = begun << FEW | done;
    for (uint32_t t = 0, fresh = !can_end && is_new(state, last, seen); t < count && fresh && !can_end; t++) {
        if (!(begun >> t & 1)) {
            can_end = finds_its_values(t, last) && has_snapshots(begun | 1u << t, done, last, seen);
        } else if (!(done >> t & 1) && !collides(t, begun & ~done)) {
            write_values(t, last, next);
            can_end = has_snapshots(begun, done | 1u << t, next, seen);
        }
    }
    return can_end;
}

static void write_history(struct text *file, const uint32_t *order) {
    for (uint32_t i = 0; i < 2 * count; i++) {
        uint32_t t = order[i % count];
        text_add(file, "%u %s :txn [", t, i < count ? ":invoke" : ":ok");
        for (uint32_t key = 0; key < KEYS; key++) {
            if (txns[t].reads[key] && (i < count || txns[t].found[key] == 0)) {
                text_add(file, "[:r %u nil]", key);
            } else if (txns[t].reads[key]) {
                text_add(file, "[:r %u %u]", key, txns[t].found[key]);
            }
        }
        for (uint32_t key = 0; key < KEYS; key++) {
            if (txns[t].writes[key]) {
                text_add(file, "[:w %u %u]", key, t + 1);
            }
        }
        text_add(file, "]\n");
    }
}

START_TEST(verdicts_equal_those_of_all_orders) {
    static uint8_t seen[(SNAPSHOT_STATES > SERIAL_STATES ? SNAPSHOT_STATES : SERIAL_STATES) / 8 + 1];
    bool is_snapshot = _i == 1;
    static const uint32_t nothing[KEYS];
    uint32_t broken = 0;
    for (uint64_t round = 0; round < ROUNDS; round++) {
        struct draw draw = draw_at(draw_key(1, DRAW_TEST, 13 + (uint64_t)_i), round);
        struct text file = {0};
        struct judge_options options = {.model = JUDGE_RW_REGISTER,
                                        .level = is_snapshot ? LEVEL_SNAPSHOT_ISOLATION : LEVEL_SERIALIZABLE};
        struct recorded recorded;
        struct judgement judgement;
        struct read_error error = {0};
        uint32_t order[TXNS];
        make_history(&draw, is_snapshot ? FEW : TXNS);
        for (uint32_t i = 0; i < count; i++) { /* the file does not show the order */
            uint32_t place = (uint32_t)draw_below(&draw, i + 1);
            order[i] = order[place];
            order[place] = i;
        }
        write_history(&file, order);
        memset(seen, 0, sizeof seen);
        bool holds = is_snapshot ? has_snapshots(0, 0, nothing, seen) : has_serial_order(0, nothing, seen);
        ck_assert(recorded_read(&recorded, file.bytes, file.length, &error));
        ck_assert(judge(&recorded, &options, &judgement, &error));
        ck_assert_msg(judgement.verdict == (holds ? VERDICT_HOLDS : VERDICT_VIOLATED), "history %d %s:\n%s", (int)round,
                      holds ? "holds" : "has no order", file.bytes);
        broken += !holds;
        judgement_free(&judgement);
        recorded_free(&recorded);
        text_free(&file);
    }
    ck_assert_msg(broken > ROUNDS / 20 && broken < ROUNDS * 9 / 10, "%u are violated", broken);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("transaction orders");
    TCase *tests = tcase_create("transaction orders");
    tcase_add_loop_test(tests, verdicts_equal_those_of_all_orders, 0, 2);
    suite_add_tcase(suite, tests);
    return suite;
}
