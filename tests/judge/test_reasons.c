/* A scenario for each reason code. Where a reason depends on a rerun, the planner has a fixed answer. */
#include "sim/base/extensions.h"
#include "sim/evaluate/evaluate.h"
#include "sim/measure/clients/loss.h"
#include "sim/report/reasons.h"
#include "tests/runs/toy.h"

#include <string.h>

#include "tests/support/check_main.h"

struct example {
    enum reason_code code;
    enum verdict verdict; /* of its row. A claim that is not judged counts as inconclusive */

    /* Parts of the scenario, with ' for ". Each has a default. */
    const char *system, *load, *faults, *expect, *more;
    const char *whole, *script, *file; /* in their place; a file is in tests/data */
    int seconds;
    bool has_no_load, is_case, is_changed, is_stopped, needs_extensions, loses_too_much;

    struct run_options options;
    enum rerun_end (*planner)(struct planner *planner, const struct rerun *rerun, void *answer);
};

/* ---- Planners ---- */

static enum rerun_end has_no_budget(struct planner *, const struct rerun *, void *) {
    return RERUN_NO_BUDGET;
}

static enum rerun_end is_interrupted(struct planner *, const struct rerun *, void *) {
    return RERUN_INTERRUPTED;
}

static enum rerun_end loses_unnamed_writes(struct planner *, const struct rerun *rerun, void *answer) {
    if (rerun->change != RERUN_CLIENTS_STOP || rerun->context != nullptr) { /* that asks for a metric */
        return RERUN_NO_BUDGET;
    }
    *(struct check_result *)answer = (struct check_result){.verdict = VERDICT_VIOLATED, .count = 2};
    return RERUN_RAN;
}

static enum rerun_end loses_writes_of_unknown_age(struct planner *, const struct rerun *rerun, void *answer) {
    ck_assert_int_eq(rerun->change, RERUN_AFTER_LOSS);
    *(struct loss_damage *)answer = (struct loss_damage){.writes = 3};
    return RERUN_RAN;
}

/* ---- Examples ---- */

#define KEYS(count) "'keys': {'uniform': {'count': " #count "}}"
#define USUAL_LOAD "'kind': 'kv', 'arrivals': {'poisson': '50/s'}, " KEYS(5)
#define PATIENT_LOAD USUAL_LOAD ", 'deadline': '60s'"
#define CLOSED_WRITES "'kind': 'kv', 'clients': 6, 'arrivals': {'closed': {'think': '10ms'}}, 'mix': {'write': 1}, "
#define MANY_KEYS "'kind': 'kv', 'arrivals': {'poisson': '50/s'}, " KEYS(50)
#define BUSY_KEY "'kind': 'kv', 'arrivals': {'poisson': '2000/s'}, 'mix': {'read': 0.5, 'write': 0.5}, " KEYS(1)
#define DELETIONS                                                                                                      \
    "'kind': 'kv', 'arrivals': {'poisson': '200/s'}, 'mix': {'write': 0.5, 'delete': 0.5}, 'until': '8s', " KEYS(200)

#define RAFT "'model': 'raft', 'nodes': 3"
#define QUORUM "'model': 'quorum', 'nodes': 3"
#define WEAK_QUORUM QUORUM ", 'params': {'r': 1, 'w': 1}"
#define ASYNC_LEADER "'model': 'leader', 'nodes': 3, 'params': {'replication': 'async'}"
#define ONE_COPY QUORUM ", 'params': {'n': 1, 'r': 1, 'w': 1}"
#define SHORT_GRACE QUORUM ", 'params': {'w': 1, 'contact': 'drawn', 'anti_entropy': '0s', 'tombstone_grace': '60s'}"
#define SLOW_CORE "'cores': 1, 'service': {'request': '10ms'}"
#define SLOW_NODES QUORUM ", 'params': {'r': 1, 'w': 1, 'contact': 'needed'}, " SLOW_CORE
#define HEAVY_READS                                                                                                    \
    "'kind': 'kv', 'arrivals': {'uniform': '270/s'}, 'mix': {'read': 1}, 'route': 'random', 'probes': {'real_load': "  \
    "'briefly'}"
#define SPREAD ", 'placement': ['virginia', 'ireland', 'tokyo']"
#define REGIONS "'network': {'regions': ['virginia', 'ireland', 'tokyo']}"
#define SLOW_NETWORK "'network': {'latency': {'uniform': ['1ms', '90ms']}}"
#define UNEVEN_DELAYS "'network': {'latency': {'uniform': ['1ms', '9ms']}}"
#define TEXTBOOK "'defaults': 'textbook'"

#define CRASH(whom) "{'at': '4s', 'crash': " whom "}"
#define PAUSE_ALL "{'at': '6s', 'pause': 'all'}"
#define AT_MOST(metric, limit) "{'metric': '" metric "', 'at_most': " limit "}"
#define AT_LEAST(metric, limit) "{'metric': '" metric "', 'at_least': " limit "}"
#define CHECK(name) "{'check': '" name "'}"
#define RTO AT_MOST("loss.rto", "'5s'")
#define RPO AT_MOST("loss.rpo", "'0s'")
#define GONE_EFFECT "{'check': 'election-safety', 'is': 'violated'}"
#define LED "steps 1\nmodel raft\nparam pre_vote=false\ntimeout 1 election\nsettle\n"

static const struct example examples[] = {
    {REASON_QUOTED, VERDICT_VIOLATED, .script = LED "crash 2\n> store/3  crashes"},

    /* Checks */
    {REASON_NO_CHANCE, VERDICT_INCONCLUSIVE, .load = USUAL_LOAD ", 'mix': {'read': 1}",
     .expect = CHECK("no-lost-writes")},
    {REASON_NO_VERDICT, VERDICT_INCONCLUSIVE, .load = "'kind': 'register', 'arrivals': {'poisson': '500/s'}",
     .expect = CHECK("linearizable"), .seconds = 4, .options.linear_steps = 1},
    {REASON_UNCLEAR_SHARING, VERDICT_INCONCLUSIVE, .needs_extensions = true,
     .whole = "{'duration': '3s', 'systems': {'one': {" RAFT "}, 'two': {" RAFT
              "}, 'front': {'model': 'balancer', 'uses': {'servers': 'one', 'high_keys': 'two'}, 'params': "
              "{'high_keys': 2}}}, 'workloads': {'a': {'target': 'front', " USUAL_LOAD
              "}, 'b': {'target': 'two', " USUAL_LOAD "}}, 'expect': [" CHECK("linearizable") "]}"},
    {REASON_MAY_BE_OUTDATED, VERDICT_INCONCLUSIVE, .system = WEAK_QUORUM SPREAD, .load = BUSY_KEY, .more = REGIONS,
     .expect = "{'check': 'bounded-staleness', 'within': '22ms'}", .seconds = 4},
    {REASON_WEAK_READS, VERDICT_INCONCLUSIVE, .system = WEAK_QUORUM,
     .load = "'kind': 'kv', 'clients': 1, 'arrivals': {'uniform': '10/s'}, " KEYS(5), .expect = CHECK("linearizable"),
     .more = TEXTBOOK ", 'network': {'latency': '1ms'}"},
    {REASON_HIDDEN_LOSS, VERDICT_VIOLATED, .system = QUORUM ", 'disk': {'when': 'never'}",
     .faults = "{'at': '4s', 'for': '1s', 'crash': 'all'}", .more = TEXTBOOK, .seconds = 20,
     .expect = CHECK("no-lost-writes")},
    {REASON_MAY_HIDE_LOSS, VERDICT_INCONCLUSIVE, .system = QUORUM ", 'disk': {'when': 'never'}",
     .faults = "{'at': '4s', 'for': '1s', 'crash': 'all'}", .more = TEXTBOOK, .seconds = 20,
     .expect = CHECK("no-lost-writes"), .planner = loses_unnamed_writes},
    {REASON_NOT_REPEATED, VERDICT_INCONCLUSIVE, .system = "'model': 'station', 'params': {'fails': 0.01}",
     .load = "'kind': 'requests', 'arrivals': {'poisson': '20000/s'}", .options.keep = KEEP_ONLY_METRICS,
     .needs_extensions = true, .more = TEXTBOOK, .planner = has_no_budget},
    {REASON_PRODUCT_IS_SAFER, VERDICT_INCONCLUSIVE, .system = "'like': 'postgresql'",
     .faults = "{'at': '4s', 'for': '100ms', 'lose-disk': 'leader'}", .expect = CHECK("linearizable")},

    /* Claims that a run does not judge */
    {REASON_CLAIM_WITHOUT_CHANCE, VERDICT_INCONCLUSIVE, .load = USUAL_LOAD ", 'mix': {'read': 1}"},
    {REASON_BEYOND_CLAIM, VERDICT_INCONCLUSIVE, .faults = "{'at': '2s', 'for': '1s', 'lose-disk': 'followers'}",
     .seconds = 5},
    {REASON_VIOLATED_BEYOND_CLAIM, VERDICT_INCONCLUSIVE, .faults = "{'at': '4s', 'for': '1s', 'lose-disk': 'all'}"},
    {REASON_BEYOND_CLAIMED_STEPS, VERDICT_INCONCLUSIVE, .script = LED "write 1\nsettle\nread 1\nsettle\nwipe 2"},
    {REASON_FAULTS_AT_END, VERDICT_INCONCLUSIVE, .faults = "{'at': '4s', 'pause': 'leader'}", .seconds = 5},
    {REASON_CLIENTS_AT_END, VERDICT_INCONCLUSIVE, .more = TEXTBOOK, .seconds = 5},

    /* Claims that rest on a broken assumption */
    {REASON_CLOCK_DRIFTS, VERDICT_INCONCLUSIVE, .file = "cures/paxos-lease-drift.json"},
    {REASON_CLOCKS_DIFFER, VERDICT_INCONCLUSIVE, .system = SHORT_GRACE ", 'clock': {'offset': ['0s', '66s', '0s']}",
     .load = DELETIONS, .more = TEXTBOOK, .seconds = 25},
    {REASON_CLOCKS_DIFFER_AFTER, VERDICT_INCONCLUSIVE, .system = SHORT_GRACE, .load = DELETIONS,
     .faults = "{'at': '1s', 'clock-jump': {'of': 'store/2', 'by': '66s'}}", .more = TEXTBOOK, .seconds = 25},
    {REASON_DISKS_LIE, VERDICT_INCONCLUSIVE, .file = "cases/innocent-clock.json"},
    {REASON_DEPENDENCY_LOSES_WRITE, VERDICT_INCONCLUSIVE, .file = "cases/timelines-lost.json"},
    {REASON_DEPENDENCY_IS_STALE, VERDICT_INCONCLUSIVE, .needs_extensions = true,
     .whole = "{'duration': '8s', 'network': {'latency': {'mixture': [[0.9, '1ms'], [0.1, '100ms']]}}, 'systems': "
              "{'app': {'model': 'cache', 'nodes': 1, 'params': {'ttl': '100ms'}, 'uses': {'store': {'system': 'db', "
              "'route': 'random'}}}, 'db': {'model': 'leader', 'nodes': 3, 'params': {'replication': 'async', 'reads': "
              "'any'}}}, 'workload': {'target': 'app', " USUAL_LOAD "}}"},
    {REASON_DEPENDENCY_LOSES_MESSAGE, VERDICT_INCONCLUSIVE, .needs_extensions = true,
     .whole = "{'duration': '20s', 'systems': {'shop': {'model': 'outbox', 'uses': {'orders': 'db', 'events': 'queue', "
              "'shipments': 'db'}, 'params': {'publish': 'polled'}}, 'db': {" RAFT
              "}, 'queue': {'model': 'queue', 'nodes': 1, 'params': {'full': 'drop', 'length': 1}}}, 'workload': "
              "{'kind': 'payments', 'target': 'shop', 'until': '5s', 'arrivals': {'poisson': '200/s'}}}"},
    {REASON_DEPENDENCY_REFUSES, VERDICT_INCONCLUSIVE, .needs_extensions = true,
     .file = "generator/fixed/full-store-is-blamed-on-saga.json"},
    {REASON_DEPENDENCY_REPEATS, VERDICT_INCONCLUSIVE, .needs_extensions = true,
     .whole = "{'duration': '8s', " SLOW_NETWORK
              ", 'systems': {'app': {'model': 'lock', 'nodes': 3, 'uses': {'resource': 'files', 'locks': 'db'}, "
              "'params': {'fencing': 'all'}}, 'db': {'model': 'memory', 'params': {'remember': true}}, 'files': "
              "{'model': 'memory'}}, 'workload': {'kind': 'lock', 'target': 'app'}}"},
    {REASON_EXCUSE_UNKNOWN, VERDICT_INCONCLUSIVE, .file = "cases/timelines-lost.json", .planner = has_no_budget},
    {REASON_CONSUMER_CRASHES, VERDICT_INCONCLUSIVE, .system = "'model': 'queue'",
     .load = "'kind': 'queue', 'acknowledge': 'before_work', 'work': '10ms', 'time_to_crash': '1s', 'until': '6s'"},
    {REASON_MESSAGE_REDELIVERED, VERDICT_INCONCLUSIVE,
     .whole = "{'duration': '40s', 'systems': {'log': {'model': 'log', 'nodes': 3, 'params': {'topics': 2}}}, "
              "'workloads': {'a': {'kind': 'log', 'until': '20s', 'consumers': 2, 'outcome_topic': 2, 'work': '10ms', "
              "'acknowledge': 'never'}, 'b': {'kind': 'log', 'topic': 2, 'clients': 0}}, 'faults': [{'at': '2s', "
              "'for': '15s', 'pause': 'all'}]}"},
    {REASON_CLIENT_RETRIES, VERDICT_INCONCLUSIVE, .system = "'model': 'log', 'nodes': 3",
     .load = "'kind': 'queue', 'arrivals': {'poisson': '50/s'}, 'retries': {'attempts': 3, 'timeout': '100ms'}",
     .faults = "{'at': '2s', 'for': '1s', 'pause': 'all'}"},
    {REASON_NODES_HALTED, VERDICT_INCONCLUSIVE, .faults = "{'at': '2s', 'for': '1s', 'full-disk': 'all'}",
     .seconds = 20},
    {REASON_OVERLOAD, VERDICT_INCONCLUSIVE, .file = "cures/raft-slow-port.json"},
    {REASON_SLOW_MESSAGE, VERDICT_INCONCLUSIVE, .load = PATIENT_LOAD, .seconds = 30,
     .more = "'network': {'latency': {'mixture': [[0.9, '1ms'], [0.1, '2s']]}}"},
    {REASON_SLOW_SYNC, VERDICT_INCONCLUSIVE, .file = "cures/etcd-slow-disk.json"},
    {REASON_SLOW_SERVICE, VERDICT_INCONCLUSIVE, .seconds = 30,
     .system = RAFT ", 'cores': 1, 'service': {'default': {'mixture': [[0.998, '0.01ms'], [0.002, '2s']]}}"},
    {REASON_MESSAGES_LOST, VERDICT_INCONCLUSIVE, .load = PATIENT_LOAD, .more = TEXTBOOK ", 'network': {'loss': 0.4}",
     .seconds = 30},
    {REASON_REPLIES_LATE, VERDICT_INCONCLUSIVE, .options.keep = KEEP_ONLY_METRICS, .needs_extensions = true,
     .whole = "{'duration': '12s', " TEXTBOOK ", " UNEVEN_DELAYS
              ", 'systems': {'app': {'model': 'station', 'uses': {'next': {'system': 'db', 'deadline': '15ms'}}}, "
              "'db': {'model': 'station'}}, 'workload': {'kind': 'requests', 'target': 'app', 'arrivals': {'poisson': "
              "'20000/s'}}}"},
    {REASON_FAILS_FROM_START, VERDICT_INCONCLUSIVE, .load = USUAL_LOAD ", 'deadline': '1us'"},
    {REASON_SLOW_ROUND_TRIP, VERDICT_INCONCLUSIVE,
     .system = "'model': 'zab', 'nodes': 3, 'placement': ['near', 'near', 'far']",
     .load = USUAL_LOAD ", 'clients': {'near': 5}, 'until': '6s'",
     .more =
         TEXTBOOK ", 'network': {'regions': {'names': ['near', 'far'], 'round_trip': [['1ms', '4s'], ['4s', '1ms']]}}",
     .needs_extensions = true},
    {REASON_NEEDS_MORE_TIME, VERDICT_INCONCLUSIVE,
     .system = "'model': 'gossip', 'nodes': 9, 'params': {'period': '10s'}",
     .load = USUAL_LOAD ", 'route': 'random', 'mix': {'write': 1}, 'until': '1s'", .more = TEXTBOOK, .seconds = 5,
     .needs_extensions = true},

    /* Limits on metrics */
    {REASON_NO_SAMPLES, VERDICT_INCONCLUSIVE, .load = USUAL_LOAD ", 'mix': {'write': 1}",
     .expect = AT_MOST("read.latency.p99", "'1s'")},
    {REASON_NO_INPUTS, VERDICT_INCONCLUSIVE, .expect = AT_MOST("queue.utilisation", "0.5"), .more = TEXTBOOK},
    {REASON_TABLE_NEVER_CHANGES, VERDICT_INCONCLUSIVE, .needs_extensions = true,
     .whole = "{'duration': '3s', 'systems': {'db': {'model': 'leader'}, 'api': {'model': 'service', 'endpoints': "
              "{'go': [{'chance': 0.5, 'do': [{'write': 'db.a'}]}]}}}, 'workload': {'kind': 'api', 'target': 'api'}, "
              "'expect': [" AT_MOST("db.a/effect.lost", "0") "]}"},
    {REASON_FAILURES_ARE_SLOWER, VERDICT_VIOLATED, .faults = CRASH("'all'"),
     .expect = AT_MOST("write.latency.p99", "'1s'")},
    {REASON_STALENESS_UNKNOWN, VERDICT_INCONCLUSIVE, .system = WEAK_QUORUM SPREAD, .load = BUSY_KEY,
     .expect = AT_MOST("read.stale.share", "0.5"), .more = REGIONS, .seconds = 4},
    {REASON_LOSS_UNDERCOUNTED, VERDICT_INCONCLUSIVE, .system = QUORUM ", 'disk': {'when': 'never'}",
     .faults = "{'at': '4s', 'for': '1s', 'crash': 'all'}", .more = TEXTBOOK, .seconds = 20,
     .expect = AT_MOST("write.lost", "0")},
    {REASON_LOSS_NOT_REPEATED, VERDICT_INCONCLUSIVE, .system = QUORUM ", 'disk': {'when': 'never'}",
     .faults = "{'at': '4s', 'for': '1s', 'crash': 'all'}", .more = TEXTBOOK, .seconds = 20,
     .expect = AT_MOST("write.lost", "0"), .planner = has_no_budget},
    {REASON_UNFINISHED_BREAKS_LIMIT, VERDICT_VIOLATED, .load = PATIENT_LOAD, .faults = PAUSE_ALL,
     .expect = AT_MOST("write.latency.p90", "'1s'"), .more = TEXTBOOK},
    {REASON_UNFINISHED_MAY_BREAK_LIMIT, VERDICT_INCONCLUSIVE, .load = PATIENT_LOAD, .faults = PAUSE_ALL,
     .expect = AT_MOST("write.latency.p90", "'30s'"), .more = TEXTBOOK},
    {REASON_UNFINISHED_MAY_FAIL, VERDICT_INCONCLUSIVE, .load = PATIENT_LOAD, .faults = PAUSE_ALL,
     .expect = AT_LEAST("write.availability", "0.9"), .more = TEXTBOOK},
    {REASON_CLOSED_LOAD_OUTAGE, VERDICT_INCONCLUSIVE, .load = CLOSED_WRITES "'deadline': '2s'",
     .faults = "{'at': '4s', 'for': '5s', 'pause': 'all'}", .expect = AT_LEAST("write.availability", "0.9"),
     .more = TEXTBOOK},
    {REASON_CLOSED_LOAD_BLOCKED, VERDICT_INCONCLUSIVE, .system = QUORUM,
     .load = CLOSED_WRITES "'deadline': '500ms', 'route': 'random'", .faults = "{'at': '2s', 'pause': 'store/1'}",
     .expect = AT_LEAST("write.availability", "0.6"), .more = TEXTBOOK},
    {REASON_SHORT_OUTAGE, VERDICT_VIOLATED, .faults = CRASH("'leader'"), .expect = AT_MOST("outage.longest", "'20ms'"),
     .more = "'outage_after': '5s'"},
    {REASON_SHORT_OUTAGES_POOLED, VERDICT_INCONCLUSIVE,
     .whole = "{'duration': '3s', 'outage_after': '5s', 'systems': {'store': {" RAFT
              "}}, 'workloads': {'one': {'kind': 'kv'}, 'two': {'kind': 'kv'}}, 'expect': [" AT_MOST(
                  "one/outage.longest", "'20ms'") "]}"},
    {REASON_REGION_UNSERVED, VERDICT_INCONCLUSIVE, .system = RAFT SPREAD,
     .load = USUAL_LOAD ", 'clients': {'virginia': 2, 'ireland': 2, 'tokyo': 2}",
     .faults = "{'at': '4s', 'partition': {'isolate': 'tokyo'}}", .expect = AT_LEAST("availability", "0.8"),
     .more = REGIONS, .seconds = 24},
    {REASON_SOME_REQUESTS_FAIL, VERDICT_INCONCLUSIVE, .system = QUORUM,
     .load = USUAL_LOAD ", 'route': 'random', 'deadline': '100ms'", .faults = "{'at': '2s', 'crash': 'store/1'}",
     .expect = AT_LEAST("availability", "0.95"), .more = TEXTBOOK},
    {REASON_GAP, VERDICT_INCONCLUSIVE, .system = "'like': 'cockroachdb'", .faults = "{'at': '4s', 'pause': 'leader'}",
     .expect = AT_MOST("outage.longest", "'8s'"), .seconds = 30},
    {REASON_GAP, VERDICT_INCONCLUSIVE, .system = "'like': 'redis-sentinel'",
     .faults = "{'at': '4s', 'for': '100ms', 'crash': 'leader'}", .expect = CHECK("no-lost-writes")},

    /* Limits on a loss */
    {REASON_NO_FAULT, VERDICT_INCONCLUSIVE, .expect = RTO},
    {REASON_NO_COPY_OF_ANY_KEY, VERDICT_VIOLATED, .faults = CRASH("'all'"), .expect = RTO},
    {REASON_NO_COPY_OF_SOME_KEYS, VERDICT_VIOLATED, .system = ONE_COPY, .load = MANY_KEYS, .faults = CRASH("'store/1'"),
     .expect = RTO},
    {REASON_NO_COPY_OF_SOME_DATA, VERDICT_VIOLATED, .faults = "{'at': '4s', 'for': '1s', 'lose-disk': 'all'}",
     .expect = AT_MOST("loss.rpo", "'100s'"), .planner = has_no_budget},
    {REASON_NO_REQUEST_AFTER_LOSS, VERDICT_INCONCLUSIVE, .load = USUAL_LOAD ", 'until': '3s'",
     .faults = CRASH("'leader'"), .expect = RTO},
    {REASON_CLIENTS_STOP_EARLY, VERDICT_INCONCLUSIVE, .faults = CRASH("['store/1', 'store/2']"), .expect = RTO,
     .planner = has_no_budget},
    {REASON_UNSERVED_BEFORE_LOSS, VERDICT_INCONCLUSIVE, .load = USUAL_LOAD ", 'deadline': '1us', 'probes': {}",
     .faults = CRASH("'leader'"), .expect = RTO},
    {REASON_KIND_UNTRIED, VERDICT_INCONCLUSIVE, .load = USUAL_LOAD ", 'mix': {'read': 0.999999, 'write': 0.000001}",
     .faults = CRASH("'leader'"), .expect = RTO},
    {REASON_REQUESTS_TOO_RARE, VERDICT_INCONCLUSIVE,
     .load = "'kind': 'kv', 'clients': 1, 'arrivals': {'trace': ['2s', '3999ms', '10s', '19s']}, 'mix': {'write': 1}, "
             "'deadline': '50ms'",
     .faults = CRASH("'leader'"), .expect = RTO, .seconds = 20},
    {REASON_RECONNECT_ASSUMED, VERDICT_INCONCLUSIVE, .system = RAFT SPREAD, .load = USUAL_LOAD ", 'reconnect': 'usual'",
     .faults = "{'at': '4s', 'partition': {'isolate': 'tokyo'}}", .expect = RTO, .more = REGIONS, .seconds = 30},
    {REASON_OVERLOADED_AFTER_LOSS, VERDICT_VIOLATED, .system = SLOW_NODES, .load = HEAVY_READS,
     .faults = CRASH("'store/1'"), .expect = RTO, .seconds = 20},
    {REASON_BACKLOG_AFTER_LOSS, VERDICT_VIOLATED, .system = "'model': 'queue', 'nodes': 3",
     .load = "'kind': 'queue', 'arrivals': {'uniform': '50/s'}, 'consumers': 1, 'work': '50ms', 'probes': {}",
     .faults = CRASH("'follower'"), .expect = RTO, .seconds = 40},
    {REASON_LOSES_TOO_MUCH, VERDICT_INCONCLUSIVE, .faults = CRASH("'all'"), .expect = RTO, .loses_too_much = true},
    {REASON_NO_PRICE_OF_REQUESTS, VERDICT_INCONCLUSIVE, .system = "'like': 'dynamodb'",
     .expect = AT_MOST("cost.per_hour", "1"), .more = "'prices': {'node_hour': 1}"},
    {REASON_NO_PRICE_OF_SERVERS, VERDICT_INCONCLUSIVE, .expect = AT_MOST("cost.per_month", "1000"),
     .more = "'prices': {'network_gib': 1}", .is_case = true},
    {REASON_SERVER_OVERLOADED, VERDICT_INCONCLUSIVE,
     .whole = "{'duration': '6s', 'systems': {'a': {'model': 'memory', " SLOW_CORE
              "}, 'b': {'model': 'memory', 'servers': 'a', " SLOW_CORE
              "}}, 'workloads': {'a': {'kind': 'kv', 'target': 'a', 'arrivals': {'uniform': '60/s'}}, 'b': {'kind': "
              "'kv', 'target': 'b', 'arrivals': {'uniform': '60/s'}}}}"},
    {REASON_RECOVERS, VERDICT_HOLDS, .faults = CRASH("'leader'"), .expect = RTO},
    {REASON_NEVER_RECOVERS, VERDICT_VIOLATED, .faults = CRASH("['store/1', 'store/2']"), .expect = RTO},
    {REASON_WRITES_LOST, VERDICT_HOLDS, .faults = CRASH("'leader'"), .expect = RPO},
    {REASON_WRITES_LOST_OF_UNKNOWN_AGE, VERDICT_INCONCLUSIVE, .faults = CRASH("'leader'"),
     .expect = AT_MOST("loss.rpo", "'1s'"), .planner = loses_writes_of_unknown_age},
    {REASON_LOSS_UNKNOWN, VERDICT_INCONCLUSIVE, .faults = CRASH("'leader'"), .expect = RPO, .planner = has_no_budget},
    {REASON_ACKNOWLEDGES_EARLY, VERDICT_VIOLATED, .system = WEAK_QUORUM, .faults = CRASH("'store/1'"), .expect = RPO},
    {REASON_CRASH_HIDES_LOSS, VERDICT_INCONCLUSIVE, .system = WEAK_QUORUM, .faults = CRASH("'store/1'"),
     .expect = AT_MOST("write.lost", "0")},
    {REASON_NO_LIVE_COPY, VERDICT_INCONCLUSIVE, .system = ONE_COPY, .load = MANY_KEYS,
     .faults = "{'at': '4s', 'for': '100s', 'crash': 'store/1'}", .expect = AT_MOST("write.lost", "0")},

    /* Other expectations */
    {REASON_NEEDS_CASE, VERDICT_INCONCLUSIVE, .expect = "{'survive': 'node'}"},
    {REASON_NOT_GUARANTEED, VERDICT_INCONCLUSIVE, .system = WEAK_QUORUM,
     .load = "'kind': 'kv', 'arrivals': {'uniform': '5/s'}, " KEYS(5), .expect = CHECK("read-your-writes"),
     .is_case = true},
    {REASON_OTHER_LABEL, VERDICT_VIOLATED, .expect = "{'pacelc': 'EL'}"},
    {REASON_NO_CLIENTS, VERDICT_INCONCLUSIVE, .expect = "{'pacelc': 'EL'}", .has_no_load = true},
    {REASON_STATE_NOT_REACHED, VERDICT_INCONCLUSIVE, .expect = "{'sometimes': 'two-leaders'}"},
    {REASON_LINES_MET, VERDICT_HOLDS, .script = LED "crash 2\n> store/2  crashes"},
    {REASON_STORED_ELSEWHERE, VERDICT_VIOLATED, .system = RAFT ", 'placement': ['virginia', 'virginia', 'ireland']",
     .expect = "{'stay_in': ['tokyo']}", .more = REGIONS},
    {REASON_ALSO_STORED_ELSEWHERE, VERDICT_VIOLATED, .system = RAFT SPREAD, .expect = "{'stay_in': ['tokyo']}",
     .more = REGIONS},
    {REASON_EFFECT_UNCONFIRMED, VERDICT_INCONCLUSIVE, .expect = GONE_EFFECT, .is_changed = true,
     .planner = has_no_budget},
    {REASON_EFFECT_INTERRUPTED, VERDICT_INCONCLUSIVE, .expect = GONE_EFFECT, .is_changed = true,
     .planner = is_interrupted},

    /* The whole run */
    {REASON_STOPPED, VERDICT_INCONCLUSIVE, .faults = "{'at': '1s', 'crash': 'leader'}", .expect = RTO,
     .is_stopped = true},
    {REASON_OUTLIVES_PRODUCT, VERDICT_INCONCLUSIVE, .system = "'like': 'postgresql'",
     .faults = "{'at': '4s', 'for': '100ms', 'lose-disk': 'leader'}"},
    {REASON_SETTING_DROPPED, VERDICT_INCONCLUSIVE, .system = QUORUM ", 'params': {'versions': 'last_write'}",
     .load = "'kind': 'set'"},
    {REASON_STEPS_UNJUDGED, VERDICT_INCONCLUSIVE, .script = "steps 1\nmodel quorum\nparam r=1\nwrite 1\nsettle"},
    {REASON_SILENT_WORKLOAD, VERDICT_INCONCLUSIVE, .load = "'kind': 'kv', 'arrivals': {'poisson': '0.0001/s'}"},
    {REASON_NO_SUCCESS, VERDICT_INCONCLUSIVE, .faults = "{'at': '0s', 'crash': 'all'}", .seconds = 5},
    {REASON_NO_WORKLOAD, VERDICT_INCONCLUSIVE, .system = QUORUM, .has_no_load = true},
    {REASON_ANSWERS_UNJUDGED, VERDICT_INCONCLUSIVE, .system = ASYNC_LEADER,
     .load = "'kind': 'rows', 'arrivals': {'poisson': '20/s'}", .needs_extensions = true},
};
static constexpr int example_count = sizeof examples / sizeof *examples;

static const char *given_or(const char *given, const char *usual) {
    return given != nullptr ? given : usual;
}

static struct scenario *scenario_of_example(const struct example *example) {
    [[gnu::cleanup(text_free)]] struct text text = {};
    if (example->file != nullptr || example->script != nullptr) {
        [[gnu::cleanup(text_free)]] struct text errors = {};
        const struct scenario_options options = {.models = toy_and_registry()};
        const char *script = example->script;
        text_add(&text, "%s/data/%s", getenv("TEST_ROOT"), given_or(example->file, "unsaved.steps"));
        struct scenario *scenario = script != nullptr
                                        ? scenario_parse(script, strlen(script), text.bytes, &options, &errors)
                                        : scenario_read(text.bytes, &options, &errors);
        ck_assert_msg(scenario != nullptr, "%s", errors.bytes);
        return scenario;
    }
    text_add(&text, "{'duration': '%ds', 'systems': {'store': {%s}}, 'faults': [%s], 'expect': [%s], %s",
             example->seconds > 0 ? example->seconds : 12, given_or(example->system, RAFT),
             given_or(example->faults, ""), given_or(example->expect, ""), given_or(example->more, "'title': 't'"));
    if (!example->has_no_load) {
        text_add(&text, ", 'workload': {%s}", given_or(example->load, USUAL_LOAD));
    }
    text_add(&text, "}");
    return scenario_of(given_or(example->whole, text.bytes), 1);
}

struct row {
    const struct reason *reason; /* nullptr: no row has the code */
    enum verdict verdict;
};

static struct row find_row(const struct run_result *result, enum reason_code code) {
    for (uint32_t i = 0; i < result->check_count; i++) {
        if (result->checks[i].reason.code == code) {
            return (struct row){&result->checks[i].reason, result->checks[i].result.verdict};
        }
    }
    for (uint32_t i = 0; i < result->expectation_count; i++) {
        if (result->expectations[i].reason.code == code) {
            return (struct row){&result->expectations[i].reason, result->expectations[i].verdict};
        }
    }
    for (uint32_t i = 0; i < result->unchecked_count; i++) {
        if (result->unchecked[i].reason.code == code) {
            return (struct row){&result->unchecked[i].reason, VERDICT_INCONCLUSIVE};
        }
    }
    const struct reason *of_run =
        result->validity.reason.code == code ? &result->validity.reason : &result->evidence.reason;
    return (struct row){of_run->code == code ? of_run : nullptr, VERDICT_INCONCLUSIVE};
}

static bool stop_after_two_seconds(void *, const struct run_progress *progress) {
    return progress->now < 2 * SIM_SECOND;
}

START_TEST(an_example_has_its_reason_and_verdict) {
    const struct example *example = &examples[_i];
    if (example->needs_extensions && !has_extensions) {
        return;
    }
    struct scenario *scenario = scenario_of_example(example);
    scenario->is_case = example->is_case;
    scenario->loses_too_much = example->loses_too_much;
    scenario->is_changed = example->is_changed;
    struct run_options options = example->options;
    options.progress = example->is_stopped ? stop_after_two_seconds : nullptr;
    struct run *run = evaluation_begin(scenario, &options, &(struct evaluation_plan){.confirms_effects = true});
    if (example->planner != nullptr) {
        run->planner->rerun = example->planner;
    }
    run_until(run, scenario->duration);
    evaluation_finish(run);

    const struct row row = find_row(run->result, example->code);
    ck_assert_ptr_nonnull(row.reason);
    ck_assert_int_eq(row.verdict, example->verdict);
    const struct phrase words = reason_words(row.reason);
    ck_assert_msg(words.text[0] != '\0' && strchr(words.text, '{') == nullptr, "%s", words.text);
    run_free(run);
    scenario_free(scenario);
}
END_TEST

START_TEST(each_code_has_an_example) {
    bool has_example[REASON_CODES] = {[REASON_NONE] = true,
                                      [REASON_NO_ASSERTIONS_WRITTEN] = true, /* needs a program: command/test/green */
                                      [REASON_STORED_NOWHERE] =
                                          true /* each valid scenario that we know has a store */};
    for (int i = 0; i < example_count; i++) {
        has_example[examples[i].code] = true;
    }
    for (int code = 0; code < REASON_CODES; code++) {
        ck_assert_msg(has_example[code], "code %d has no example", code);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("reasons");
    TCase *tests = tcase_create("reasons");
    tcase_add_loop_test(tests, an_example_has_its_reason_and_verdict, 0, example_count);
    tcase_add_test(tests, each_code_has_an_example);
    suite_add_tcase(suite, tests);
    return suite;
}
