/* Runs the invariants on random probes, and compares the complete results with stored ones (stored.h). The nodes keep a
 * replicated log, decide slots and hold locks; now and then one of them makes a mistake. */
#include "sim/check/checks.h"
#include "sim/check/invariant/invariant_state.h"
#include "tests/check/stored.h"

#include "tests/support/check_main.h"

enum { FIRST = 2, NODES = 3, MOST_ENTRIES = 64, LOCKS = 3 };

struct replica {
    struct entry {
        uint64_t term, content;
    } log[MOST_ENTRIES + 1]; /* from index 1 */
    uint64_t length, term, committed, applied, base;
};

static struct run {
    struct invariants *invariants;
    struct draw draw;
    uint64_t mistakes; /* on average, one in this many choices is a mistake */
    sim_time now;
    struct replica replicas[NODES];
    uint32_t leader;
    uint64_t term, contents, shortcuts;
    uint32_t holders[LOCKS]; /* the holder's node + 1; 0: the lock is free */
} run;

static const char *name_of(const void *context, node_id node) {
    return ((const char *const *)context)[node];
}

static bool errs(void) {
    return one_in(&run.draw, run.mistakes);
}

static uint64_t blur(uint64_t number) {
    return !errs() ? number : number > 0 && one_in(&run.draw, 2) ? number - 1 : number + 1 + one_in(&run.draw, 4);
}

static void report(uint32_t node, enum probe_kind kind, uint64_t a, uint64_t b, uint64_t c) {
    struct probe probe = {run.now += SIM_MILLISECOND, FIRST + node, kind, {{a, b, c}}, 0};
    if (one_in(&run.draw, 4)) {
        probe.node = (node_id)blur(probe.node); /* perhaps one of another system */
        probe.a = blur(a);
        probe.b = blur(b);
        probe.c = blur(c);
    }
    run.invariants->broke = UINT32_MAX; /* keeps this value if the probe does not reach the invariants */
    uint32_t broke = invariants_judge(run.invariants, &probe);
    run.shortcuts += run.invariants->broke == UINT32_MAX;
    if (broke != 0) {
        STORED("violating probes", (uint64_t)probe.at, broke);
    }
}

/* ---- The log ---- */

static void append(uint32_t node, struct entry entry) {
    struct replica *replica = &run.replicas[node];
    if (replica->length < MOST_ENTRIES) {
        replica->log[++replica->length] = entry;
        report(node, PROBE_APPEND, replica->length, entry.term, entry.content);
    }
}

static uint64_t common_length(const struct replica *one, const struct replica *other) {
    uint64_t length = 0;
    while (length < one->length && length < other->length &&
           one->log[length + 1].content == other->log[length + 1].content) {
        length++;
    }
    return length;
}

static void commit(uint32_t node, uint64_t index) {
    struct replica *replica = &run.replicas[node];
    replica->committed = index;
    report(node, PROBE_COMMIT, index, replica->term, 0);
    for (; replica->applied < index; replica->applied++) {
        report(node, PROBE_APPLY, replica->applied + 1, 0, replica->log[replica->applied + 1].content);
    }
}

static void report_snapshot(uint32_t node, uint64_t index) {
    struct replica *replica = &run.replicas[node];
    uint64_t chain = 0;
    for (uint64_t i = 1; i <= index; i++) {
        chain = probe_hash(probe_hash(chain, replica->log[i].term), replica->log[i].content);
    }
    replica->base = index;
    replica->applied = replica->applied > index ? replica->applied : index;
    report(node, PROBE_SNAPSHOT, index, chain, index * 7);
}

static void elect(uint32_t node) {
    const struct replica *old = &run.replicas[run.leader];
    if (common_length(&run.replicas[node], old) < old->committed && !errs()) {
        return;
    }
    if (node != run.leader && !one_in(&run.draw, 3)) { /* otherwise the node has not learned of it yet */
        report(run.leader, PROBE_ROLE, ROLE_FOLLOWER, run.term, 0);
    }
    run.replicas[node].committed = old->committed < run.replicas[node].length ? old->committed : 0;
    run.leader = node;
    run.term += !errs();
    run.replicas[node].term = run.term;
    report(node, PROBE_ROLE, ROLE_LEADER, run.term, 0);
}

static void catch_up(uint32_t node) {
    struct replica *replica = &run.replicas[node];
    const struct replica *leader = &run.replicas[run.leader];
    uint64_t common = common_length(replica, leader);
    replica->term = run.term;
    if (!errs()) {
        report(node, PROBE_ROLE, ROLE_FOLLOWER, run.term, 0);
    }
    if (common < replica->length && !errs()) {
        replica->length = common;
        report(node, PROBE_TRUNCATE, common + 1, 0, 0);
    }
    if (leader->base > common) {
        for (uint64_t i = 1; i <= leader->base; i++) {
            replica->log[i] = leader->log[i];
        }
        replica->length = replica->length > leader->base ? replica->length : leader->base;
        report_snapshot(node, leader->base);
    }
    while (replica->length < leader->length && !one_in(&run.draw, 6)) {
        append(node, leader->log[replica->length + 1]);
    }
    commit(node, replica->length < leader->committed ? replica->length : leader->committed);
}

static void restart(uint32_t node) {
    struct replica *replica = &run.replicas[node];
    if (!one_in(&run.draw, 4)) {
        invariants_crashed(run.invariants, (node_id)blur(FIRST + node));
    }
    if (!one_in(&run.draw, 4)) {
        report(node, PROBE_LOG_RESET, 0, 0, 0);
    }
    replica->applied = 0;
    if (replica->base > 0) {
        report_snapshot(node, replica->base);
    }
    for (uint64_t i = replica->base + 1; i <= replica->length; i++) {
        report(node, PROBE_APPEND, i, replica->log[i].term, replica->log[i].content);
    }
    commit(node, number_below(&run.draw, replica->committed + 1));
}

static void step_log(uint32_t node, bool has_snapshots) {
    uint32_t luck = number_below(&run.draw, 16);
    if (luck < 5) {
        uint32_t writer = errs() ? node : run.leader;
        append(writer, (struct entry){run.replicas[writer].term, ++run.contents});
    } else if (luck < 8) {
        uint32_t writer = errs() ? node : run.leader;
        const struct replica *replica = &run.replicas[writer];
        commit(writer, one_in(&run.draw, 2) ? replica->length : number_below(&run.draw, replica->length + 1));
    } else if (luck < 12 && node != run.leader) {
        catch_up(node);
    } else if (luck < 14) {
        elect(node);
    } else if (luck == 14) {
        restart(node);
    } else if (has_snapshots && run.replicas[node].applied > 0) {
        report_snapshot(node, 1 + number_below(&run.draw, run.replicas[node].applied));
    }
}

/* ---- Slots and locks ---- */

static void step_slots(uint32_t node, uint32_t step) {
    uint64_t slot = one_in(&run.draw, 3) ? number_below(&run.draw, 100) : number_below(&run.draw, step / 4 + 2);
    uint64_t content = slot + 10;
    if (!errs()) {
        report(node, PROBE_PROPOSE, slot, 1, content);
    }
    report(node, one_in(&run.draw, 4) ? PROBE_PROPOSE : PROBE_DECIDE, slot, 2, content);
}

static void step_locks(uint32_t node) {
    uint32_t lock = number_below(&run.draw, LOCKS), *holder = &run.holders[lock];
    if (*holder == 0 || errs()) {
        *holder = node + 1;
        report(node, PROBE_ENTER, lock, 5, 0);
    } else if (one_in(&run.draw, 4)) {
        invariants_crashed(run.invariants, FIRST + *holder - 1);
        *holder = 0;
    } else {
        report(*holder - 1, PROBE_LEAVE, lock, 5, 0);
        *holder = 0;
    }
}

START_TEST(invariants_of_logs_slots_and_locks) {
    static const char *const names[] = {"", "", "anna", "ben", "carl"};
    static const uint64_t mistakes[] = {8, 25, 80, 1000};
    for (uint64_t round = 0; round < 8000; round++) {
        struct arena arena;
        arena_init(&arena, "invariants", 1 << 20);
        run = (struct run){.draw = stored_round(round)};
        run.invariants = invariants_new(&arena, FIRST, NODES, name_of, names);
        run.mistakes = ONE_OF(&run.draw, mistakes);
        for (uint32_t step = 0; step < 60; step++) {
            uint32_t node = number_below(&run.draw, NODES);
            if (round % 4 < 3) {
                step_log(node, round % 4 > 0);
            } else if (one_in(&run.draw, 3)) {
                step_locks(node);
            } else {
                step_slots(node, step);
            }
            if (step % 10 == 9) {
                STORED("digest", invariants_digest(run.invariants));
            }
        }
        for (enum invariant_kind kind = 0; kind < INVARIANT_COUNT; kind++) {
            struct check_result result = invariants_result(run.invariants, kind);
            stored_result(invariant_name(kind), &result);
        }
        const struct fact_table *facts = round % 4 < 3 ? &run.invariants->chain_of : &run.invariants->proposed;
        STORED("speed", run.shortcuts, facts->listed_count, facts->count, facts->capacity);
        arena_free_all(&arena);
    }
    stored_compare("invariants");
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("stored probes");
    TCase *tests = tcase_create("probes");
    tcase_add_test(tests, invariants_of_logs_slots_and_locks);
    suite_add_tcase(suite, tests);
    return suite;
}
