/* The checks of sets and counters whose replicas may lag, on small random histories. For comparison, plain rules look
 * for each element and add up each sum again. Verdicts, counts and texts must agree. Two systems have histories at the
 * same time, and each must be judged by its own. */
#include "sim/check/data/sets.h"
#include "sim/ext/models/check/counters.h"

#include "sim/base/draw.h"
#include "sim/judge/result.h"
#include "tests/check/ended.h"
#include "tests/check/wanted.h"

#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

#define S SIM_SECOND
#define SETTLES (5 * S)
#define AUDIT (90 * S)
enum { STEPS = 20, KEYS = 2, MOST_VALUES = 31 /* a prime */ };

static const struct operation *at(uint32_t index) {
    return &ended.history.operations[index];
}

/* ---- Making histories ---- */

static bool has_happened[ENDED_MOST];
static uint32_t put_count;

/* Each element is added once, in arbitrary order. */
static int64_t element(uint32_t number) {
    return number * 11 % MOST_VALUES + 1;
}

/* Draws a node's reply. It reflects nearly all changes that happened, and is occasionally wrong. */
static int64_t draw_answer(struct draw *draw, const struct operation *read) {
    bool is_there[2 * MOST_VALUES + 1] = {false}, is_final = read->offset == PAGE_AUDITED;
    uint64_t luck = draw_below(draw, 40);
    int64_t sum = luck == 0 ? draw_between(draw, -2, 2) : 0, list = 0;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *change = at(i);
        bool is_its = change->workload == read->workload && change->key == read->key && change != read &&
                      (change->kind == OP_PUT || change->kind == OP_ADD);
        bool is_seen = has_happened[i] ? draw_below(draw, is_final ? 60 : 5) > 0 : luck == 1;
        if (is_its && is_seen) {
            sum += change->value;
            is_there[change->kind == OP_PUT ? change->value : 0] = true;
        }
    }
    if (read->kind == OP_SUM) {
        return sum;
    }
    is_there[element(put_count + 1)] |= luck == 2; /* this element may be added later, or never */
    for (int64_t value = 1; value <= MOST_VALUES; value++) {
        list = is_there[value] ? node_list_append(ended.nodes[0], list, value) : list;
        list =
            is_there[value] && luck == 3 && value % 3 == 0 ? node_list_append(ended.nodes[0], list, value - 1) : list;
    }
    return list;
}

static void read_from(struct draw *draw, uint32_t system, enum operation_kind kind, uint32_t node, sim_time now,
                      bool is_final) {
    struct operation *read = ended_add(system * ENDED_CLIENTS + (uint32_t)draw_below(draw, ENDED_CLIENTS), kind,
                                       OUTCOME_OK, now, now + draw_between(draw, 0, 2) * S);
    read->served_by = system * ENDED_NODES + node;
    read->key = 1 + draw_below(draw, KEYS);
    read->offset = is_final ? PAGE_AUDITED : 0;
    read->result = draw_answer(draw, read);
}

static void make(uint64_t round, enum operation_kind change, enum operation_kind look) {
    struct draw draw = draw_at(draw_key(1, DRAW_TEST, 12 + (uint64_t)change), round);
    ended_clear();
    memset(has_happened, 0, sizeof has_happened);
    put_count = 0;
    for (uint64_t step = draw_below(&draw, STEPS); step > 0; step--) {
        uint32_t system = draw_below(&draw, 3) == 0;
        sim_time now = AUDIT - ((sim_time)step + 1) * 2 * S;
        if (draw_below(&draw, 3) == 0) {
            read_from(&draw, system, look, (uint32_t)draw_below(&draw, ENDED_NODES), now, false);
            continue;
        }
        uint64_t luck = draw_below(&draw, 8);
        enum outcome outcome = luck < 5 ? OUTCOME_OK : luck == 5 ? OUTCOME_FAIL : OUTCOME_INFO;
        struct operation *done = ended_add(system * ENDED_CLIENTS, change, outcome, now,
                                           luck == 6 ? SIM_NEVER : now + draw_between(&draw, 0, 3) * S);
        has_happened[ended.history.count - 1] = luck < 5 || (luck > 5 && draw_below(&draw, 2) == 0);
        done->served_by = system * ENDED_NODES;
        done->key = 1 + draw_below(&draw, KEYS);
        done->value = change == OP_PUT ? element(++put_count) : draw_between(&draw, -2, 4);
    }
    uint64_t silent = draw_below(&draw, 20); /* a node that does not answer its final reads */
    for (uint32_t i = 0; i < 2 * ENDED_SYSTEMS * ENDED_NODES; i++) {
        uint32_t node = i % (ENDED_SYSTEMS * ENDED_NODES);
        if (node != silent && silent != 19) {
            read_from(&draw, node / ENDED_NODES, look, node % ENDED_NODES, AUDIT + (sim_time)i * S / 2, true);
        }
    }
    ended_judge();
}

static void make_sets(uint64_t round) {
    make(round, OP_PUT, OP_ELEMENTS);
}

static void make_counters(uint64_t round) {
    make(round, OP_ADD, OP_SUM);
}

/* ---- The rules ---- */

static bool is_read_of(const struct operation *it, uint32_t system, bool is_final) {
    return it->workload == system && (it->kind == OP_ELEMENTS || it->kind == OP_SUM) &&
           (!is_final || it->offset == PAGE_AUDITED);
}

/* Finds when the first final read began. Nothing is proved unless every node has a final read. */
static bool find_audit(uint32_t system, sim_time *first) {
    bool has_read[ENDED_NODES] = {false};
    *first = SIM_NEVER;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        if (is_read_of(at(i), system, true)) {
            *first = at(i)->invoked < *first ? at(i)->invoked : *first;
            has_read[at(i)->served_by % ENDED_NODES] = true;
        }
    }
    if (*first == SIM_NEVER) {
        wanted_doubt("no node answered a final read");
        return false;
    }
    for (uint32_t node = 0; node < ENDED_NODES; node++) {
        bool is_removed = system == 1 && ended.is_removed[node]; /* only this system has a leader */
        if (!has_read[node] && !is_removed && cluster_is_up(ended.cluster, system * ENDED_NODES + node)) {
            wanted_doubt("%s is up, but did not answer its final read",
                         cluster_name(ended.cluster, system * ENDED_NODES + node));
            return false;
        }
    }
    return true;
}

static const struct operation *find_put(const struct operation *read, int64_t value) {
    const struct operation *found = NULL;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        bool is_it = at(i)->kind == OP_PUT && at(i)->workload == read->workload && at(i)->key == read->key;
        found = is_it && at(i)->value == value ? at(i) : found;
    }
    return found;
}

enum { MADE_UP, TOO_SOON, REJECTED, REPEATED, ERRORS };

static void accuse_element(const struct operation *read, int64_t value, int error) {
    static const char *const texts[ERRORS] = {
        "has an element that no client put there:", "has an element before its client sent it:",
        "has an element that the system had rejected:", "has an element twice:"};
    const struct operation *put = error == TOO_SOON || error == REJECTED ? find_put(read, value) : NULL;
    char origin[100] = "";
    if (put != NULL) {
        snprintf(origin, sizeof origin, ", which %s put into the set at %s", ended_client(put),
                 ended_time(put->invoked));
    }
    wanted_accuse(read->completed, "the %s of set %d from %s at %s %s %d%s",
                  read->offset == PAGE_AUDITED ? "final read" : "read", (int)read->key,
                  cluster_name(ended.cluster, read->served_by), ended_time(read->invoked), texts[error], (int)value,
                  origin);
}

/* The values that a read returned, in reverse order. */
static uint32_t values_of(const struct operation *read, int64_t *values) {
    uint32_t count = 0;
    for (int64_t list = read->result; list != 0 && cluster_list(ended.cluster, list, &list, &values[count]);) {
        count++;
    }
    return count;
}

static void look_for(int wanted_error, const struct operation *read) {
    int64_t values[2 * MOST_VALUES], least = INT64_MAX;
    uint32_t count = values_of(read, values);
    for (uint32_t i = 0; i < count; i++) {
        const struct operation *put = find_put(read, values[i]);
        int error = values[i] >= least               ? REPEATED
                    : put == NULL                    ? MADE_UP
                    : put->outcome == OUTCOME_FAIL   ? REJECTED
                    : put->invoked > read->completed ? TOO_SOON
                                                     : ERRORS;
        least = values[i] < least ? values[i] : least;
        if (error == wanted_error) {
            accuse_element(read, values[i], error);
        }
    }
}

static bool lacks(const struct operation *read, const struct operation *put) {
    int64_t values[2 * MOST_VALUES];
    uint32_t count = values_of(read, values);
    bool has = false;
    for (uint32_t i = 0; i < count; i++) {
        has = has || values[i] == put->value;
    }
    return !has && put->workload == read->workload && put->key == read->key;
}

static void want_set(uint32_t system, int variant) {
    const struct operation *read = NULL, *missing = NULL;
    uint32_t lost = 0;
    sim_time first;
    (void)variant;
    for (int error = 0; error < ERRORS; error++) {
        for (uint32_t i = 0; i < ended.history.count; i++) {
            if (is_read_of(at(i), system, false)) {
                look_for(error, at(i));
            }
        }
    }
    for (uint32_t i = 0; i < ended.history.count; i++) {
        wanted.looked_at += at(i)->kind == OP_PUT && at(i)->workload == system && at(i)->outcome == OUTCOME_OK;
    }
    if (wanted.verdict == VERDICT_VIOLATED || !find_audit(system, &first)) {
        return;
    }
    for (uint32_t p = 0; p < ended.history.count; p++) {
        const struct operation *put = at(p), *without = NULL;
        if (put->kind != OP_PUT || put->outcome != OUTCOME_OK) {
            continue;
        }
        for (uint32_t i = 0; i < ended.history.count && without == NULL; i++) {
            bool is_due = is_read_of(at(i), system, true) && put->completed + SETTLES <= at(i)->invoked;
            without = is_due && lacks(at(i), put) ? at(i) : NULL;
        }
        lost += without != NULL;
        /* The text names the first such read, and the greatest element that it lacks. */
        if (without != NULL && (read == NULL || without < read || (without == read && put->value > missing->value))) {
            read = without;
            missing = put;
        }
    }
    if (missing != NULL) {
        wanted_accuse(read->completed,
                      "the final read of set %d from %s at %s lacks %d, which %s put into the set at %s; %s "
                      "acknowledged it at %s. %u of %d acknowledged elements are missing from a final read",
                      (int)read->key, cluster_name(ended.cluster, read->served_by), ended_time(read->invoked),
                      (int)missing->value, ended_client(missing), ended_time(missing->invoked),
                      cluster_name(ended.cluster, missing->served_by), ended_time(missing->completed), lost,
                      (int)wanted.looked_at);
    }
}

/* Judges a read against the smallest and the largest possible sum of additions. Additions acknowledged before `settled`
 * must be included. */
static void judge_sum(const struct operation *read, sim_time settled) {
    bool is_final = read->offset == PAGE_AUDITED;
    int64_t low = 0, high = 0;
    for (uint32_t i = 0; i < ended.history.count; i++) {
        const struct operation *added = at(i);
        if (added->kind != OP_ADD || added->workload != read->workload || added->key != read->key ||
            added->outcome == OUTCOME_FAIL || (settled < 0 && added->invoked > read->completed)) {
            continue;
        }
        bool is_certain = added->outcome == OUTCOME_OK && added->completed <= settled;
        low += is_certain || added->value < 0 ? added->value : 0;
        high += is_certain || added->value > 0 ? added->value : 0;
    }
    if (read->result < low || read->result > high) {
        wanted_accuse(read->completed, "the %s of counter %d from %s at %s is %d; %s, it can only be from %d to %d",
                      is_final ? "final read" : "read", (int)read->key, cluster_name(ended.cluster, read->served_by),
                      ended_time(read->invoked), (int)read->result,
                      is_final ? "with every acknowledged addition" : "with the additions that had begun", (int)low,
                      (int)high);
    }
}

static void want_counter(uint32_t system, int variant) {
    const struct operation *firsts[KEYS + 1] = {NULL};
    sim_time first;
    (void)variant;
    for (int turn = 0; turn < 2; turn++) {
        for (sim_time time = 0; time <= ENDED_S * S; time += S / 2) { /* in the order of replies */
            for (uint32_t i = 0; i < ended.history.count; i++) {
                const struct operation *read = at(i);
                if (read->completed != time || !is_read_of(read, system, turn == 1)) {
                    continue;
                }
                if (turn == 0) {
                    wanted.looked_at++;
                    judge_sum(read, -1);
                    continue;
                }
                judge_sum(read, first - SETTLES);
                const struct operation *other = firsts[read->key];
                firsts[read->key] = other == NULL ? read : other;
                if (other != NULL && other->result != read->result) {
                    wanted_accuse(read->completed, "the final reads of counter %d differ: %s has %d, and %s has %d",
                                  (int)read->key, cluster_name(ended.cluster, other->served_by), (int)other->result,
                                  cluster_name(ended.cluster, read->served_by), (int)read->result);
                }
            }
        }
        if (wanted.verdict == VERDICT_VIOLATED || !find_audit(system, &first)) {
            return;
        }
    }
}

/* ---- Comparing ---- */

static struct check_result check_set(uint32_t system, int variant) {
    (void)variant;
    return sets_check(ended.cluster, &ended.history, (uint16_t)system, SETTLES);
}

static struct check_result check_counter(uint32_t system, int variant) {
    (void)variant;
    return counters_check(ended.cluster, &ended.history, (uint16_t)system, SETTLES);
}

static const struct wanted_case sets[] = {{"set-complete", want_set, check_set, 0, true, true}};
static const struct wanted_case counters[] = {{"counter-converges", want_counter, check_counter, 0, true, true}};

/* In the second run, a node of the first system is down, and one of the second is no longer a member. Neither needs a
 * final read. */
START_TEST(sets_and_counters_as_by_hand) {
    ended_begin(NULL);
    if (_i == 1) {
        cluster_crash(ended.cluster, 1);
        node_probe(ended.nodes[ENDED_NODES], PROBE_ROLE, ROLE_LEADER, 1, 0);
        ended.is_removed[2] = true;
    }
    ended_finish();
    wanted_compare(sets, 1, make_sets);
    wanted_compare(counters, 1, make_counters);
    ended_free();
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("final reads");
    TCase *tests = tcase_create("final reads");
    tcase_add_loop_test(tests, sets_and_counters_as_by_hand, 0, 2);
    suite_add_tcase(suite, tests);
    return suite;
}
