/* Checks of counters, orders, rate limits and ids on small random histories. For comparison, plain rules count
 * everything again. Verdicts, counts and texts must agree. Two systems have histories at the same time, and each
 * must be judged by its own. */
#include "sim/check/data/exactly_once.h"
#include "sim/ext/models/check/orders.h"
#include "sim/ext/models/check/rate_limit.h"
#include "sim/ext/models/check/unique_ids.h"
#include "tests/check/ended.h"
#include "tests/check/wanted.h"

#include "sim/base/draw.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND
#define END (ENDED_S * SIM_SECOND)
enum { STEPS = 16 };

static const struct operation *at(uint32_t index) {
    return &ended.history.operations[index];
}

static const char *node_name(uint32_t node) {
    return cluster_name(ended.cluster, node);
}

/* Operations of both systems. Times lie on a coarse grid, so that many are equal. */
static struct operation *add_some(struct draw *draw, enum operation_kind kind, uint64_t step) {
    uint64_t luck = draw_below(draw, 8);
    enum outcome outcome = luck < 5 ? OUTCOME_OK : luck == 5 ? OUTCOME_FAIL : OUTCOME_INFO;
    sim_time invoked = (sim_time)step * 200 * MS, completed = invoked + draw_between(draw, 0, 6) * 200 * MS;
    return ended_add((uint32_t)draw_below(draw, (uint64_t)ENDED_SYSTEMS * ENDED_CLIENTS), kind, outcome, invoked,
                     outcome == OUTCOME_INFO && luck == 6 ? SIM_NEVER : completed);
}

/* The highest value of the key on any node of a system; 0 if no value is known, which means that none exists if all
 * nodes are up. */
static int64_t most_held(uint32_t system, uint64_t key) {
    int64_t most = 0;
    for (uint32_t n = system * ENDED_NODES; n < (system + 1) * ENDED_NODES; n++) {
        most = cluster_is_up(ended.cluster, n) && ended.values[n][key] > most ? ended.values[n][key] : most;
    }
    return most;
}

static bool can_tell(uint32_t system, uint64_t key) {
    return most_held(system, key) > 0 || system > 0 || cluster_is_up(ended.cluster, 1);
}

/* ---- Counters ---- */

enum { COUNTERS = 3 };

static void make_counters(uint64_t round) {
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 6), round);
    int64_t sums[ENDED_SYSTEMS][COUNTERS + 1] = {0};
    ended_clear();
    for (uint64_t step = draw_below(&draw, STEPS); step > 0; step--) {
        uint64_t luck = draw_below(&draw, 40);
        struct operation *done = add_some(&draw,
                                          luck == 0   ? OP_WRITE
                                          : luck < 10 ? OP_READ
                                                      : OP_INCREMENT,
                                          STEPS - step);
        done->key = 1 + draw_below(&draw, COUNTERS);
        done->value = luck == 39 ? -1 : draw_between(&draw, 0, 3);
        bool has_happened = done->outcome == OUTCOME_OK || (done->outcome == OUTCOME_INFO && draw_below(&draw, 2) == 0);
        sums[done->workload][done->key] += done->kind == OP_INCREMENT && has_happened ? done->value : 0;
    }
    for (uint32_t n = 0; n < ENDED_SYSTEMS * ENDED_NODES; n++) {
        for (uint64_t key = 1; key <= COUNTERS; key++) {
            int64_t error = draw_below(&draw, 20) == 0 ? draw_between(&draw, -3, 3) : 0;
            int64_t value = sums[n / ENDED_NODES][key] + error;
            ended.values[n][key] = value > 0 ? value : 0;
        }
    }
    ended_judge();
}

static void want_exactly_once(uint32_t system, int variant) {
    (void)variant;
    for (uint64_t key = 1; key <= COUNTERS; key++) {
        int64_t least = 0, most = 0;
        bool is_counter = true;
        for (uint32_t i = 0; i < ended.history.count; i++) {
            const struct operation *it = at(i);
            if (it->workload == system && it->key == key && it->kind == OP_INCREMENT && it->outcome != OUTCOME_FAIL) {
                most += it->value;
                least += it->outcome == OUTCOME_OK ? it->value : 0;
                is_counter = is_counter && it->value >= 0;
            }
            is_counter = is_counter && (it->workload != system || it->key != key || it->kind != OP_WRITE);
        }
        if (!is_counter || most == 0) {
            continue;
        }
        for (uint32_t n = system * ENDED_NODES; n < (system + 1) * ENDED_NODES; n++) {
            if (cluster_is_up(ended.cluster, n) && ended.values[n][key] > most) {
                wanted_accuse(END,
                              "%s has %d for key %d, but clients requested at most %d: an increment was applied twice",
                              node_name(n), (int)ended.values[n][key], (int)key, (int)most);
            }
        }
        if (!can_tell(system, key)) {
            wanted_doubt("no live node could report the final value of key %d", (int)key);
            continue;
        }
        wanted.looked_at++;
        if (most_held(system, key) < least) {
            wanted_accuse(END, "key %d is %d at the end, but %d were acknowledged: an increment is lost", (int)key,
                          (int)most_held(system, key), (int)least);
        }
    }
}

static struct check_result check_exactly_once(uint32_t system, int variant) {
    (void)variant;
    return exactly_once_check(ended.cluster, &ended.history, ended.measures, (uint16_t)system, system);
}

/* ---- Orders ---- */

static void make_orders(uint64_t round) {
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 7), round);
    ended_clear();
    for (uint64_t order = 1 + draw_below(&draw, ENDED_KEYS); order < ENDED_KEYS; order++) {
        struct operation *done = add_some(&draw, OP_ORDER, order);
        if (draw_below(&draw, 3) == 0) { /* too late to be judged */
            done->invoked += END - 8 * SIM_SECOND;
            done->completed += done->completed != SIM_NEVER ? END - 8 * SIM_SECOND : 0;
        }
        done->key = order;
        done->value = 10;
        done->result = draw_below(&draw, 4) > 0;
        bool is_kept = (done->outcome == OUTCOME_OK && done->result != 0) != (draw_below(&draw, 8) == 0);
        int64_t amount = draw_below(&draw, 12) == 0 ? 20 : 10;
        for (uint32_t n = done->workload * ENDED_NODES; is_kept && n < (done->workload + 1u) * ENDED_NODES; n++) {
            ended.values[n][order] = amount;
        }
    }
    ended_judge();
}

static void want_orders(uint32_t system, int promise) {
    const struct operation *first = NULL;
    uint32_t wrong = 0, fresh = 0, unknown = 0;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *it = at(i);
        if (it->workload != system) {
            continue;
        }
        int64_t amount = most_held(system, it->key);
        bool is_done = it->outcome == OUTCOME_OK && it->result != 0, is_known = can_tell(system, it->key);
        bool differs = is_done ? amount == 0 : amount > 0 && it->outcome != OUTCOME_INFO;
        bool is_fresh = is_known && amount <= 10 && differs && it->completed > END - ORDERS_PATIENCE;
        bool is_wrong = is_known && (promise == ORDERS_ONCE ? amount > 10 : amount <= 10 && differs && !is_fresh);
        first = is_wrong && wrong == 0 ? it : first;
        wrong += is_wrong;
        fresh += is_fresh;
        unknown += !is_known;
        wanted.looked_at += is_known && (promise == ORDERS_ONCE || !is_fresh);
    }
    if (wrong > 0) {
        char kept[20] = "no order";
        if (most_held(system, first->key) > 0) {
            snprintf(kept, sizeof kept, "order %d", (int)most_held(system, first->key));
        }
        wanted_accuse(END, "%u of %d orders %s; the first: order %d for 10 by %s, sent at %s and %s: %s in %s", wrong,
                      (int)wanted.looked_at, promise == ORDERS_ONCE ? "were done twice" : "are incomplete",
                      (int)first->key, ended_client(first), ended_time(first->invoked),
                      first->outcome == OUTCOME_INFO                       ? "without a reply"
                      : first->outcome == OUTCOME_OK && first->result != 0 ? "acknowledged"
                                                                           : "refused",
                      kept, system == 0 ? "mail" : "shop");
    } else if (unknown > 0) {
        wanted_doubt("no live node could report the state of some orders");
    } else if (fresh > 0 && wanted.looked_at == 0) {
        wanted_doubt("all incomplete orders were sent in the last seconds: stop the clients earlier (\"until\")");
    }
}

static struct check_result check_orders(uint32_t system, int promise) {
    return orders_check(ended.cluster, &ended.history, ended.measures, (uint16_t)system, system,
                        (enum orders_promise)promise);
}

/* ---- Limits ---- */

static const struct limit_config limit = {.most = 2, .per = SIM_SECOND};

static void make_requests(uint64_t round) {
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 8), round);
    ended_clear();
    for (uint64_t step = draw_below(&draw, STEPS); step > 0; step--) {
        add_some(&draw, OP_REQUEST, STEPS - step)->key = 1 + draw_below(&draw, 2);
    }
    ended_judge();
}

/* Counts the same user's requests that were certainly admitted within one window before the reply to `last`, including
 * `last` itself. */
static uint32_t admitted_with(const struct operation *last) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *it = at(i);
        bool is_before = it->completed < last->completed || (it->completed == last->completed && it <= last);
        count += it->workload == last->workload && it->key == last->key && it->outcome == OUTCOME_OK && is_before &&
                 it->invoked > last->completed - limit.per;
    }
    return count;
}

static void want_limit(uint32_t system, int variant) {
    (void)variant;
    const struct operation *first = NULL;
    uint32_t over = 0, most = 0;
    bool admits = false;
    for (uint64_t user = 1; user <= 2; user++) {
        const struct operation *first_of_user = NULL;
        for (uint32_t i = 0; i < ended.history.count; i++) {
            const struct operation *it = at(i);
            bool is_own = it->workload == system && it->key == user;
            bool is_short = it->outcome == OUTCOME_OK && it->completed - it->invoked < limit.per;
            uint32_t admitted = is_own && is_short ? admitted_with(it) : 0;
            wanted.looked_at += is_own;
            admits = admits || (is_own && it->outcome == OUTCOME_OK);
            most = admitted > most ? admitted : most;
            over += admitted > limit.most;
            if (admitted > limit.most && (first_of_user == NULL || it->completed < first_of_user->completed)) {
                first_of_user = it;
            }
        }
        first = first == NULL ? first_of_user : first;
    }
    wanted.looked_at = admits ? wanted.looked_at : 0;
    if (first != NULL) {
        wanted_accuse(first->completed,
                      "user %d was admitted with the request of %s at %s, although 2 had been admitted within 1.000 s; "
                      "%u of %d requests were wrongly admitted, and one user had up to %u",
                      (int)first->key, ended_client(first), ended_time(first->invoked), over, (int)wanted.looked_at,
                      most);
    }
}

static struct check_result check_limit(uint32_t system, int variant) {
    (void)variant;
    return rate_limit_check(ended.cluster, &ended.history, (uint16_t)system, &limit);
}

/* ---- Ids ---- */

static struct operation_part ids[ENDED_MOST];

/* In some rounds ids are longer than 64 bits. */
static void make_ids(uint64_t round) {
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 9), round);
    ended_clear();
    for (uint64_t step = draw_below(&draw, STEPS); step > 0; step--) {
        struct operation *done = add_some(&draw, OP_ID, STEPS - step);
        struct operation_part *id = &ids[ended.history.count - 1];
        id->key = round % 2 * draw_below(&draw, 2);
        id->value = draw_between(&draw, 1, 30);
        done->result = cluster_parts_add(ended.cluster, id, 1);
    }
    ended_judge();
}

static void want_unique_ids(uint32_t system, int variant) {
    (void)variant;
    const struct operation *first = NULL, *second = NULL;
    uint32_t again = 0;
    bool is_long = false;
    for (uint64_t upper = 0; upper < 2; upper++) {
        for (int64_t lower = 1; lower <= 30; lower++) {
            const struct operation *before = NULL;
            for (uint32_t i = 0; i < ended.history.count; i++) {
                if (at(i)->workload != system || at(i)->outcome != OUTCOME_OK || ids[i].key != upper ||
                    ids[i].value != lower) {
                    continue;
                }
                wanted.looked_at++;
                is_long = is_long || upper > 0;
                again += before != NULL;
                second = before != NULL && first == NULL ? at(i) : second;
                first = before != NULL && first == NULL ? before : first;
                before = before == NULL ? at(i) : before;
            }
        }
    }
    if (first != NULL) {
        const struct operation_part *id = &ids[first - ended.history.operations];
        if (second->completed < first->completed) { /* the violation is known once the later reply arrives */
            const struct operation *earlier = second;
            second = first;
            first = earlier;
        }
        char text[40];
        snprintf(text, sizeof text, is_long ? "%016x%016x" : "%.0u%u", (unsigned)id->key, (unsigned)id->value);
        wanted_accuse(second->completed,
                      "id %s was issued to %s at %s and to %s at %s; %u ids were issued again in total", text,
                      ended_client(first), ended_time(first->completed), ended_client(second),
                      ended_time(second->completed), again);
    }
}

static struct check_result check_unique_ids(uint32_t system, int variant) {
    (void)variant;
    return unique_ids_check(ended.cluster, &ended.history, (uint16_t)system, NULL);
}

/* ---- Comparing ---- */

static const struct wanted_case counters[] = {{"exactly-once", want_exactly_once, check_exactly_once, 0, false, true}};
static const struct wanted_case orders[] = {{"orders-once", want_orders, check_orders, ORDERS_ONCE, false, true},
                                            {"orders-whole", want_orders, check_orders, ORDERS_WHOLE, true, true}};
static const struct wanted_case limits[] = {{"rate-limit", want_limit, check_limit, 0, false, false}};
static const struct wanted_case unique[] = {{"unique-ids", want_unique_ids, check_unique_ids, 0, false, false}};

/* In the second run a node of the first system is down, so its contents are unknown. */
static void begin(bool is_down) {
    ended_begin(NULL);
    if (is_down) {
        cluster_crash(ended.cluster, 1);
    }
    ended_finish();
}

START_TEST(counters_and_orders_as_by_hand) {
    begin(_i == 1);
    wanted_compare(counters, 1, make_counters);
    wanted_compare(orders, 2, make_orders);
    ended_free();
}
END_TEST

START_TEST(limits_and_ids_as_by_hand) {
    begin(false);
    wanted_compare(limits, 1, make_requests);
    wanted_compare(unique, 1, make_ids);
    ended_free();
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("ended");
    TCase *tests = tcase_create("random histories");
    tcase_add_loop_test(tests, counters_and_orders_as_by_hand, 0, 2);
    tcase_add_test(tests, limits_and_ids_as_by_hand);
    suite_add_tcase(suite, tests);
    return suite;
}
