/* The anomalies of Hermitage (Kleppmann, github.com/ept/hermitage), each with a schedule that shows it if the
 * isolation level allows it: the same table as there. */
#include "tests/ext/models/transactions/lab.h"
#include "tests/support/check_main.h"

#include <string.h>

static const struct database {
    const char *name;
    int32_t control, level;
} databases[] = {
    {"none", TX_LOCKS, TX_NONE},
    {"read uncommitted", TX_LOCKS, TX_READ_UNCOMMITTED},
    {"read committed, locks", TX_LOCKS, TX_READ_COMMITTED},
    {"read committed, snapshot", TX_SNAPSHOT, TX_READ_COMMITTED},
    {"repeatable read, locks", TX_LOCKS, TX_REPEATABLE_READ},
    {"repeatable read, snapshot", TX_SNAPSHOT, TX_REPEATABLE_READ},
    {"serializable, locks", TX_LOCKS, TX_SERIALIZABLE},
    {"serializable, snapshot", TX_SNAPSHOT, TX_SERIALIZABLE},
    {"serializable, optimistic", TX_OPTIMISTIC, TX_SERIALIZABLE},
    {"serializable, timestamps", TX_TIMESTAMPS, TX_SERIALIZABLE},
};
enum { DATABASES = sizeof databases / sizeof databases[0] };

enum { MOST_SCRIPTS = 3 };

struct calls {
    const struct tx_lab *lab;
    uint64_t of[MOST_SCRIPTS];
};

static int64_t found(const struct calls *calls, uint32_t transaction, uint32_t step) {
    return tx_found(calls->lab, calls->of[transaction], step);
}

static bool both_committed(const struct calls *calls) {
    return tx_has_committed(calls->lab, calls->of[0]) && tx_has_committed(calls->lab, calls->of[1]);
}

/* ---- Signs that the anomaly happened ---- */

static bool writes_are_mixed(const struct calls *calls) {
    return (tx_value(calls->lab, 1) == 12) != (tx_value(calls->lab, 2) == 22);
}

static bool aborted_write_was_read(const struct calls *calls) {
    return found(calls, 1, 0) == 101;
}

static bool each_read_the_other(const struct calls *calls) {
    return found(calls, 0, 1) == 22 && found(calls, 1, 1) == 11;
}

/* Whether the third transaction saw the second one's write to key 1, and then the value that the second one had
 * replaced in key 2. */
static bool transaction_vanished(const struct calls *calls) {
    for (uint32_t step = 0; step < 8; step += 2) {
        if (found(calls, 2, step) == 12 && found(calls, 2, step + 1) != 18) {
            return true;
        }
    }
    return false;
}

static bool range_has_changed(const struct calls *calls) {
    return found(calls, 0, 0) == 0 && found(calls, 0, 3) == 5;
}

static bool update_was_lost(const struct calls *calls) {
    return both_committed(calls) && found(calls, 0, 0) == 10 && found(calls, 1, 0) == 10;
}

static bool reads_are_skewed(const struct calls *calls) {
    return found(calls, 0, 0) == 10 && found(calls, 0, 3) == 18;
}

static bool neither_saw_the_other(const struct calls *calls) {
    return both_committed(calls) && found(calls, 0, 1) == 20 && found(calls, 1, 0) == 10;
}

static bool both_found_nothing(const struct calls *calls) {
    return both_committed(calls) && found(calls, 0, 0) == 0 && found(calls, 1, 0) == 0;
}

/* ---- The table ---- */

/* Scripts begin 3 ms apart. */
static const struct anomaly {
    const char *name, *scripts[MOST_SCRIPTS];
    bool (*has_happened)(const struct calls *calls);
    const char *happens; /* one character per database: + the anomaly occurs, . it does not */
} anomalies[] = {
    {"G0", {"w1=11 - w2=21", "w1=12 w2=22"}, writes_are_mixed, "+........."},
    {"G1a", {"w1=101 - !", "r1 -"}, aborted_write_was_read, "++........"},
    {"G1b", {"w1=101 w1=11", "r1 -"}, aborted_write_was_read, "++........"},
    {"G1c", {"w1=11 r2", "w2=22 r1"}, each_read_the_other, "++........"},
    {"OTV", {"w1=11 w2=19", "w1=12 - w2=18", "r1 r2 r1 r2 r1 r2 r1 r2"}, transaction_vanished, "++........"},
    {"PMP", {"? - - ?", "w5=30"}, range_has_changed, "+++++....."},
    {"P4", {"r1 w1=11", "r1 w1=12"}, update_was_lost, "++++......"},
    {"G-single", {"r1 - - r2", "w1=12 w2=18"}, reads_are_skewed, "++++......"},
    {"G2-item", {"r1 r2 w1=11", "r1 r2 w2=21"}, neither_saw_the_other, "++++.+...."},
    {"G2", {"? w5=30", "? w6=42"}, both_found_nothing, "++++++...."},
};
enum { ANOMALIES = sizeof anomalies / sizeof anomalies[0] };

START_TEST(anomaly_happens_at_the_levels_that_allow_it_and_at_no_other) {
    const struct anomaly *anomaly = &anomalies[_i];
    for (int i = 0; i < DATABASES; i++) {
        struct tx_lab lab;
        tx_prepare(&lab);
        lab.params.control = databases[i].control;
        lab.params.level = databases[i].level;
        tx_begin(&lab);
        struct calls calls = {.lab = &lab};
        for (uint32_t k = 0; k < MOST_SCRIPTS && anomaly->scripts[k] != NULL; k++) {
            calls.of[k] = tx_ask(&lab, k, anomaly->scripts[k]);
            tx_wait(&lab, 3 * MS);
        }
        tx_wait(&lab, SIM_SECOND);
        ck_assert_msg(anomaly->has_happened(&calls) == (anomaly->happens[i] == '+'), "%s: %s", anomaly->name,
                      databases[i].name);
        tx_end(&lab);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("hermitage");
    TCase *cases = tcase_create("hermitage");
    tcase_add_loop_test(cases, anomaly_happens_at_the_levels_that_allow_it_and_at_no_other, 0, ANOMALIES);
    suite_add_tcase(suite, cases);
    return suite;
}
