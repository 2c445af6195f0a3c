/* Random writes and the data that they leave at the end of a run, judged write by write and value by value. */
#include "sim/base/draw.h"
#include "sim/measure/data/lost.h"
#include "tests/measure/made.h"

#include <string.h>

#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
enum {
    ROUNDS = 200,
    WRITES = 30,
    ENDED = 200 /* ms */,
    SYSTEMS = 2,
    KEYS = 4,
    COUNTERS = 2 /* the first keys */,
    MOST = 3
};

/* The values on the nodes. */
struct held {
    int64_t values[SYSTEMS][KEYS][MOST];
    uint32_t count[SYSTEMS][KEYS];
};

static struct made made;
static struct workload_config workloads[SYSTEMS];

static const struct operation *at(uint32_t index) {
    return &made.history.operations[index];
}

static uint32_t system_of(uint32_t index) {
    return workloads[at(index)->workload].target;
}

static uint32_t held_by(const void *context, uint32_t system, uint64_t key, bool authority, int64_t *values) {
    const struct held *held = context;
    (void)authority;
    memcpy(values, held->values[system][key], held->count[system][key] * sizeof *values);
    return held->count[system][key];
}

static void make_history(struct draw *draw) {
    made_begin(&made, 0, ENDED);
    for (uint16_t i = 0; i < SYSTEMS; i++) {
        workloads[i] = (struct workload_config){.name = i == 0 ? "a" : "b", .target = 1 - i};
    }
    made.config.workloads = workloads;
    made.config.workload_count = SYSTEMS;
    int64_t now = 0;
    for (int i = 0; i < WRITES; i++) {
        uint64_t key = draw_below(draw, KEYS), fate = draw_below(draw, 12);
        enum outcome outcome = fate < 9 ? OUTCOME_OK : fate == 9 ? OUTCOME_FAIL : OUTCOME_INFO;
        now += draw_between(draw, 0, 8);
        int64_t end = now + draw_between(draw, 0, 12), value = key < COUNTERS ? draw_between(draw, 1, 5) : 100 + i;
        uint32_t index = made_add(&made, key < COUNTERS ? OP_INCREMENT : OP_WRITE, outcome, now,
                                  fate == 11 && i % 4 == 0 ? OPEN : end, key, value);
        made_operation(&made, index)->workload = (uint16_t)draw_below(draw, SYSTEMS);
    }
}

/* Usually stores the value of one of the last writes, or a count that may be too low. Sometimes stores no value, or one
 * that was never written. */
static void hold_some(struct draw *draw, struct held *held) {
    for (uint32_t system = 0; system < SYSTEMS; system++) {
        for (uint64_t key = 0; key < KEYS; key++) {
            held->count[system][key] = (uint32_t)draw_below(draw, MOST + 1);
            int64_t last = 0;
            for (int i = 0; i < MOST; i++) {
                for (uint32_t k = 0; k < made.history.count && (i == 0 || draw_below(draw, 3) == 0); k++) {
                    bool is_one = at(k)->key == key && system_of(k) == system && at(k)->outcome != OUTCOME_FAIL;
                    last = !is_one || draw_below(draw, 4) == 0 ? last
                           : key < COUNTERS                    ? last + at(k)->value
                                                               : at(k)->value;
                }
                held->values[system][key][i] = draw_below(draw, 40) == 0 ? 7777 : last;
            }
        }
    }
}

/* ---- By definition ---- */

/* The write that stored the value; UINT32_MAX if there is none. */
static uint32_t writer_of(uint32_t system, uint64_t key, int64_t value) {
    uint32_t writer = UINT32_MAX;
    for (uint32_t i = 0; i < made.history.count; i++) {
        bool is_it = at(i)->key == key && system_of(i) == system && at(i)->value == value;
        writer = is_it && at(i)->outcome != OUTCOME_FAIL ? i : writer;
    }
    return writer;
}

/* Whether the write certainly came after the value. If no write of the value is known, only an empty key is older. */
static bool is_newer(uint32_t write, int64_t value) {
    uint32_t writer = writer_of(system_of(write), at(write)->key, value);
    return value == 0 || (writer != UINT32_MAX && at(writer)->outcome == OUTCOME_OK && write > writer &&
                          at(write)->invoked >= at(writer)->completed);
}

static bool is_acked(uint32_t write, uint32_t system, uint64_t key) {
    return at(write)->key == key && system_of(write) == system && at(write)->outcome == OUTCOME_OK;
}

static void count_lost(const struct held *held, uint32_t system, uint64_t key, struct remains *remains) {
    const int64_t *values = held->values[system][key];
    uint32_t count = held->count[system][key], acked = 0;
    int64_t sum = 0, least = INT64_MAX, best = 0;
    bool are_known = true;
    for (uint32_t v = 0; v < count; v++) {
        are_known = are_known && (values[v] == 0 || key < COUNTERS || writer_of(system, key, values[v]) != UINT32_MAX);
        best = values[v] > best ? values[v] : best;
    }
    for (uint32_t i = 0; i < made.history.count; i++) {
        if (is_acked(i, system, key)) {
            bool is_lost = key >= COUNTERS;
            for (uint32_t v = 0; v < count; v++) {
                is_lost = is_lost && is_newer(i, values[v]);
            }
            acked++;
            sum += at(i)->value;
            least = at(i)->value < least ? at(i)->value : least;
            remains->wrong += count > 0 && are_known && is_lost;
        }
    }
    remains->judged += count > 0 && are_known ? acked : 0;
    remains->unknown += count == 0 ? acked : 0;
    while (key < COUNTERS && count > 0 && sum > best) { /* one after another */
        remains->wrong++;
        sum -= least;
    }
}

static void count_divergent(const struct held *held, uint32_t system, uint64_t key, sim_time limit,
                            struct remains *remains) {
    const int64_t *values = held->values[system][key];
    uint32_t count = held->count[system][key], acked = 0, all = 0;
    bool is_different = false, lacks_old = false, is_late = false;
    for (uint32_t v = 0; v < count; v++) {
        is_different = is_different || values[v] != values[0];
    }
    for (uint32_t i = 0; i < made.history.count; i++) {
        if (at(i)->key != key || system_of(i) != system || at(i)->outcome == OUTCOME_FAIL) {
            continue;
        }
        if (at(i)->completed == SIM_NEVER) {
            return;
        }
        all++;
        acked += at(i)->outcome == OUTCOME_OK;
        is_late = is_late || at(i)->completed > limit;
        for (uint32_t v = 0; v < count; v++) {
            lacks_old = lacks_old || (key >= COUNTERS && at(i)->outcome == OUTCOME_OK && at(i)->completed <= limit &&
                                      is_newer(i, values[v]));
        }
    }
    if (all == 0) {
        return;
    }
    bool is_wrong = is_different && (!is_late || lacks_old);
    remains->wrong += is_wrong;
    remains->fresh += is_different && !is_wrong;
    remains->judged += is_different ? is_wrong : count > 1;
    remains->unknown += count == 0 ? acked : 0;
}

START_TEST(what_is_lost_or_differs_is_counted) {
    struct draw draw = draw_at(draw_key(5, DRAW_TEST, 1), 0);
    uint64_t lost = 0, divergent = 0;
    for (int round = 0; round < ROUNDS; round++) {
        struct held held = {.count = {{0}}};
        struct remains lost_wanted = {0}, divergent_wanted = {0}, found;
        make_history(&draw);
        hold_some(&draw, &held);
        sim_time patience = draw_between(&draw, 0, 100) * MS;
        for (uint32_t system = 0; system < SYSTEMS; system++) {
            for (uint64_t key = 0; key < KEYS; key++) {
                count_lost(&held, system, key, &lost_wanted);
                count_divergent(&held, system, key, ENDED * MS - patience, &divergent_wanted);
            }
        }
        struct finals finals = {&held, MOST, held_by, NULL, NULL};
        struct filter filter = made_filter(&made);
        struct key_histories histories = key_histories_make(&made.evidence);
        lost_writes(&filter, &histories, &finals, &found);
        ck_assert_uint_eq(found.wrong, lost_wanted.wrong);
        ck_assert_uint_eq(found.judged, lost_wanted.judged);
        ck_assert_uint_eq(found.unknown, lost_wanted.unknown);
        ck_assert(found.wrong == 0 || (is_acked(found.write, found.system, found.key) &&
                                       found.value == held.values[found.system][found.key][0]));
        lost += found.wrong;
        lost_divergent_keys(&filter, &histories, &finals, patience, &found);
        ck_assert_uint_eq(found.wrong, divergent_wanted.wrong);
        ck_assert_uint_eq(found.fresh, divergent_wanted.fresh);
        ck_assert_uint_eq(found.judged, divergent_wanted.judged);
        ck_assert_uint_eq(found.unknown, divergent_wanted.unknown);
        divergent += found.wrong;
        key_histories_free(&histories);
        made_end(&made);
    }
    ck_assert_uint_gt(lost, ROUNDS);
    ck_assert_uint_gt(divergent, ROUNDS / 4);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("random remains");
    TCase *tests = tcase_create("remains");
    tcase_add_test(tests, what_is_lost_or_differs_is_counted);
    suite_add_tcase(suite, tests);
    return suite;
}
