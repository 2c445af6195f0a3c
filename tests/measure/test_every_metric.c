/* Every metric that a summary lists, compared with values calculated by hand from the script and the history in
 * scripted.c. Metrics of operations are counted again here, in the simplest way. */
#include "sim/base/extensions.h"
#include "tests/measure/scripted.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

/* ---- Metrics of scripted.history.operations, counted here ---- */

/* WORKLOADS stands for all workloads. */
static bool is_counted(const struct operation *it, const char *kind, uint32_t workload) {
    return strcmp(operation_name((enum operation_kind)it->kind), kind) == 0 && it->invoked >= WARMUP * MS &&
           (workload == WORKLOADS || it->workload == workload);
}

static double latency_of(const struct operation *it) {
    return (double)(it->completed - it->invoked) / 1e9;
}

/* The smallest latency that at least `permille` per thousand of the operations do not exceed. The `failed` ones exceed
 * any. */
static double find_quantile(const char *kind, uint32_t workload, uint32_t permille, double failed) {
    double best = NAN;
    for (uint32_t i = 0; i < scripted.history.count; i++) {
        uint32_t below = 0, all = 0;
        for (uint32_t k = 0; k < scripted.history.count; k++) {
            if (is_counted(&scripted.history.operations[k], kind, workload) &&
                scripted.history.operations[k].outcome == OUTCOME_OK) {
                all++;
                below += latency_of(&scripted.history.operations[k]) <= latency_of(&scripted.history.operations[i]);
            }
        }
        bool is_one = is_counted(&scripted.history.operations[i], kind, workload) &&
                      scripted.history.operations[i].outcome == OUTCOME_OK;
        if (is_one && below * 1000 >= permille * (all + failed) &&
            !(latency_of(&scripted.history.operations[i]) >= best)) {
            best = latency_of(&scripted.history.operations[i]);
        }
    }
    return best;
}

/* Whether a client waits for an operation of this kind at that moment. */
static bool is_awaited(const char *kind, uint32_t workload, sim_time at) {
    for (uint32_t i = 0; i < scripted.history.count; i++) {
        const struct operation *it = &scripted.history.operations[i];
        bool is_one = strcmp(operation_name((enum operation_kind)it->kind), kind) == 0 &&
                      (workload == WORKLOADS || it->workload == workload);
        if (is_one && it->invoked <= at && at < it->completed) {
            return true;
        }
    }
    return false;
}

static bool succeeds(const char *kind, uint32_t workload, sim_time at) {
    for (uint32_t i = 0; i < scripted.history.count; i++) {
        const struct operation *it = &scripted.history.operations[i];
        if (strcmp(operation_name((enum operation_kind)it->kind), kind) == 0 && it->outcome == OUTCOME_OK &&
            (workload == WORKLOADS || it->workload == workload) && it->completed == at) {
            return true;
        }
    }
    return false;
}

/* Steps through the run by milliseconds, the resolution of the script. An outage lasts at least a second. It starts at
 * the last success or, after a second without requests, with the first client that waits. It ends
 * before such a second, if clients are served at once after it. */
static double find_longest_outage(const char *kind, uint32_t workload) {
    int64_t last = WARMUP, waiting = -1, heard = -1, longest = 0, paused = -1, resumed = -1;
    bool after_success = false;
    for (int64_t ms = WARMUP; ms <= ENDED; ms++) {
        bool is_awaited_now = ms < ENDED && is_awaited(kind, workload, ms * MS);
        bool is_over = ms == ENDED || succeeds(kind, workload, ms * MS);
        int64_t until = ms == ENDED && heard >= 0 && heard < ms - 1 ? heard + 1 : ms;
        if (is_awaited_now && heard >= 0 && ms - heard > 1000) {
            paused = heard + 1;
            resumed = ms;
        }
        until = ms < ENDED && resumed >= 0 && ms - resumed < 1000 ? paused : until;
        if (is_over && waiting >= 0 && until - waiting >= 1000) {
            int64_t from = after_success && waiting - last < 1000 ? last : waiting;
            longest = until - from > longest ? until - from : longest;
        }
        if (is_over) {
            last = ms;
            after_success = true;
            waiting = heard = resumed = -1;
        }
        waiting = waiting < 0 && is_awaited_now ? ms : waiting;
        heard = is_awaited_now ? ms : heard;
    }
    return (double)longest / 1e3;
}

static double count_operations(const char *kind, uint32_t workload, const char *metric) {
    double asked = 0, served = 0, ok = 0, successes = 0, sum = 0;
    for (uint32_t i = 0; i < scripted.history.count; i++) {
        const struct operation *it = &scripted.history.operations[i];
        if (!is_counted(it, kind, workload) || it->completed == SIM_NEVER) { /* an open operation still has time left */
            continue;
        }
        double weight = it->stands_for > 0 ? it->stands_for : 1,
               deadline = it->workload == scripted.place[KV] ? 0.5 : 1;
        asked += weight;
        if (it->outcome == OUTCOME_OK) {
            ok += weight;
            served += latency_of(it) <= deadline ? weight : 0;
            successes++;
            sum += latency_of(it);
        }
    }
    if (strcmp(metric, "availability") == 0) {
        return strcmp(kind, "handle") == 0 ? (double)NAN : served / asked;
    }
    if (strcmp(metric, "throughput") == 0) {
        return ok / 20;
    }
    if (strcmp(metric, "outage.longest") == 0) {
        return find_longest_outage(kind, workload);
    }
    const double failed = asked - ok;
    static const struct {
        const char *name;
        uint32_t permille;
    } quantiles[] = {
        {"latency.p50", 500}, {"latency.p90", 900}, {"latency.p99", 990}, {"latency.p999", 999}, {"latency.max", 1000}};
    for (size_t i = 0; i < sizeof quantiles / sizeof quantiles[0]; i++) {
        if (strcmp(metric, quantiles[i].name) == 0) {
            return find_quantile(kind, workload, quantiles[i].permille, failed * successes / fmax(ok, 1));
        }
    }
    ck_assert_str_eq(metric, "latency.mean");
    return failed > 0 ? (double)NAN : sum / successes;
}

/* ---- All others ---- */

/* Successes of clients after the warm-up: 19 on the key-value store's data (one of them counts as ten), 3 orders, 6
 * messages, 5 ids and 4 requests. */
#define DONE (12 + 9 + 3 + 6 + 5 + 4.0)
#define ASKED (DONE + 4 + 2 + 2) /* plus the failed and unknown ones */
#define MONEY (100 + 1400 + 2 * 1580 + 3 * 16 + 5 * 2.0)
#define NONE ((double)NAN)

static const struct expected {
    const char *name, *window; /* NULL: all */
    double value;
} expected[] = {
    {"read.stale.share", NULL, 2 / 9.0},
    {"read.judged", NULL, 9},
    {"read.staleness.p50", NULL, 0},
    {"read.staleness.p99", NULL, 1.69},
    {"read.staleness.p999", NULL, 1.69},
    {"read.staleness.max", NULL, 1.69},
    {"read.versions_behind.p99", NULL, 2},
    {"read.versions_behind.max", NULL, 2},
    {"consistency.at.480ms", NULL, 0},
    {"consistency.at.580ms", NULL, 1},
    {"t_visibility.p999", NULL, 0.58},
    {"write.lost", NULL, 1},
    {"divergent.keys", NULL, 1},
    {"messages.sent", NULL, 6},
    {"messages.lost", NULL, 1},
    {"messages.doubled", NULL, 1},
    {"messages.begun_again", NULL, 1},
    {"messages.reordered", NULL, 1},
    {"messages.waiting", NULL, 1},
    {"messages.delivery.mean", NULL, (0.23 + 0.31 + 0.31 + 0.26 + 6.82) / 5},
    {"messages.delivery.p50", NULL, 0.31},
    {"messages.delivery.p99", NULL, 6.82},
    {"messages.delivery.max", NULL, 6.82},
    {"ids.doubled", NULL, 1},
    {"ids.late.share", NULL, 0.4},
    {"ids.late.max", NULL, 0.025},
    {"ids.missing.share", NULL, 1 / 3.0},
    {"ids.far.share", NULL, 0.2},
    {"ids.bytes", NULL, 8},
    {"limit.exceeded.share", NULL, 0}, /* no rate limiter has refused these */
    {"limit.over.share", NULL, 2 / 6.0},
    {"limit.refused.share", NULL, 1 / 6.0},
    {"limit.burst", NULL, 2},
    {"orders.lost", NULL, 2e5},
    {"orders.doubled", NULL, 2e5},
    {"orders.stuck", NULL, 2e5},
    {"side.availability", NULL, NONE},
    {"availability", NULL, 1 - 4.855 / 20}, /* reads stop for 3.005 s, and plain requests from 16.16 s to 18.01 s */
    {"nines", NULL, 0},                     /* beside the table */
    {"outage.count", NULL, 2},
    {"outage.longest", NULL, 3.005},
    {"outage.total", NULL, 4.855},
    {"mtbf", NULL, (20 - 4.855) / 2},
    {"mttr", NULL, 4.855 / 2},
    {"budget.left", NULL, 1 - 4 / 1.6},
    {"budget.burn", NULL, 2.5},
    {"budget.incidents", NULL, 1},
    {"alarm.missed", NULL, 1},
    {"alarm.after", NULL, NONE},
    {"alarm.count", NULL, 0},
    {"alarm.false", NULL, 0},
    {"majority.availability", NULL, 0.95},
    {"store/majority.availability", NULL, 0.95},
    {"shop/majority.availability", NULL, 1},
    {"convergence.time", NULL, 0.4},
    {"election.count", NULL, 5},
    {"election.first", NULL, 0.2},
    {"election.first_term", NULL, 7},
    {"election.leaderless.p50", NULL, 0.1},
    {"election.leaderless.p99", NULL, 0.4},
    {"election.leaderless.max", NULL, 0.4},
    {"election.time.p50", NULL, 0.3},
    {"election.time.p99", NULL, 0.5},
    {"election.time.max", NULL, 0.5},
    {"detection.time.p50", NULL, 0.1},
    {"detection.time.p99", NULL, 0.2},
    {"detection.time.max", NULL, 0.2},
    {"detection.all.time.p50", NULL, 0.1},
    {"detection.all.time.p99", NULL, 0.6},
    {"detection.all.time.max", NULL, 0.6},
    {"detection.false", NULL, 1},
    {"takeover.time.p50", NULL, 0.7},
    {"takeover.time.max", NULL, 1},
    {"messages_per_op", NULL, 6 / DONE},
    {"bytes_per_op", NULL, 1580 / DONE},
    {"cross_region_bytes", NULL, 1400},
    {"cross_region_bytes_per_op", NULL, 1400 / DONE},
    {"disk.syncs", NULL, 2},
    /* Nodes of the shop got two requests, a message and eight timers. One request waited for 10 ms, and both took 10
     * ms of service. */
    {"queue.length.mean", NULL, 0.01 / 20 / 5},
    {"queue.wait.mean", NULL, 0.01 / 11},
    {"queue.number.mean", NULL, 0.03 / 20 / 5},
    {"queue.sojourn.mean", NULL, 0.03 / 11},
    {"queue.utilisation", NULL, 0.02 / 20 / 5},
    {"queue.inputs", NULL, 11},
    {"store/queue.length.mean", NULL, 0},
    {"store/queue.wait.mean", NULL, NONE},
    {"store/queue.number.mean", NULL, 0},
    {"store/queue.sojourn.mean", NULL, NONE},
    {"store/queue.utilisation", NULL, 0},
    {"store/queue.inputs", NULL, 0},
    {"shop/queue.length.mean", NULL, 0.01 / 20 / 2},
    {"shop/queue.wait.mean", NULL, 0.01 / 11},
    {"shop/queue.number.mean", NULL, 0.03 / 20 / 2},
    {"shop/queue.sojourn.mean", NULL, 0.03 / 11},
    {"shop/queue.utilisation", NULL, 0.02 / 20 / 2},
    {"shop/queue.inputs", NULL, 11},
    {"cost.per_million_ops", NULL, MONEY / DONE * 1e6},
    {"cost.per_hour", NULL, MONEY / 20 * 3600},
    {"script.work.time.count", NULL, 3},
    {"script.work.time.sum", NULL, 0.6},
    {"script.work.time.mean", NULL, 0.2},
    {"script.work.time.min", NULL, 0.1},
    {"script.work.time.p50", NULL, 0.2},
    {"script.work.time.p99", NULL, 0.3},
    {"script.work.time.max", NULL, 0.3},
    {"script.work.time.variation", NULL, 0.971825315807551}, /* sqrt(0.0136) / 0.12 */
};

/* Metrics that are not listed but can be requested: of a phase, a system or a workload. */
static const struct expected asked[] = {
    {"side.availability", "partition", 0},
    {"store/side.availability", "partition", 0},
    {"shop/side.availability", "partition", NONE},
    {"write.availability", "partition", 0.5},
    {"disk.syncs", "partition", 1},
    {"bytes_per_op", "partition", 800},
    {"cross_region_bytes", "connected", 600},
    {"majority.availability", "kill", 0.5},
    {"detection.time.max", "kill more", 0.1},
    {"detection.false", "kill", 0},
    {"election.time.max", "kill", 0.5},
    {"takeover.time.max", "kill", 1},
    {"convergence.time", "kill", 0.3},
    {"convergence.time", "kill more", 0.3},
    {"write.lost", "partition", 0},
    {"store/write.lost", NULL, 1},
    {"shop/messages.sent", NULL, 6},
    {"store/messages.sent", NULL, NONE},
    {"pay/messages.sent", NULL, NONE},
    {"shop/messages.delivery.p50", NULL, 0.31},
    {"store/messages.delivery.p50", NULL, NONE},
    {"messages.delivery.max", "kill", NONE},
    {"election.count", "cut", 0},
    {"shop/write.lost", NULL, NONE},
    {"store/divergent.keys", NULL, 1},
    {"shop/divergent.keys", NULL, NONE},
    {"store/convergence.time", NULL, 0.4},
    {"shop/convergence.time", NULL, 0},
    {"store/disk.syncs", NULL, 2},
    {"shop/disk.syncs", NULL, 0},
    {"store/cross_region_bytes", NULL, 1000},
    {"shop/cross_region_bytes", NULL, 400},
    {"shop/messages_per_op", NULL, 3 / 9.0},
    {"store/election.count", NULL, 2},
    {"shop/election.count", NULL, 3},
    {"store/election.first", NULL, 0.5},
    {"shop/election.time.max", NULL, 0.3},
    {"store/election.leaderless.max", NULL, 0.4},
    {"store/detection.false", NULL, 0},
    {"shop/detection.time.max", NULL, NONE},
    {"shop/takeover.time.max", NULL, NONE},
    {"store/script.work.time.sum", NULL, 0.4},
    {"shop/script.work.time.sum", NULL, 0.2},
    {"store/script.work.time.variation", NULL, 0.935414346693485}, /* 0.1, 0.3 and 0 s: the square root of 7 / 8 */
    {"pay/orders.lost", NULL, 2e5},
    {"kv/orders.lost", NULL, NONE},
    {"kv/budget.left", NULL, 1 - 4 / 1.6},
    {"pay/budget.left", NULL, NONE},
    {"shop/budget.left", NULL, NONE},
    {"shop/limit.burst", NULL, NONE},
    {"shop/ids.bytes", NULL, NONE},
    {"shop/read.judged", NULL, NONE},
    {"pay/outage.count", NULL, 0},
    {"kv/outage.count", NULL, 1},
};

static void expect_listed(const char *name) {
    const char *slash = strchr(name, '/'), *rest = slash != NULL ? slash + 1 : name;
    for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++) {
        bool is_mail = strncmp(name, "mail/messages.", 14) == 0; /* no other system has such metrics */
        if (strcmp(expected[i].name, is_mail ? rest : name) == 0) {
            scripted_expect(name, "all",
                            strcmp(name, "nines") == 0 ? -log10(1 - (DONE - 1) / ASKED) : expected[i].value);
            return;
        }
    }
    uint32_t workload = 0;
    while (slash != NULL && workload < WORKLOADS &&
           strncmp(scripted.workloads[workload].name, name, (size_t)(slash - name)) != 0) {
        workload++;
    }
    char kind[32];
    const char *dot = strchr(rest, '.');
    ck_assert_msg(dot != NULL, "nothing is expected of %s", name);
    snprintf(kind, sizeof kind, "%.*s", (int)(dot - rest), rest);
    scripted_expect(name, "all", count_operations(kind, slash != NULL ? workload : WORKLOADS, dot + 1));
}

START_TEST(every_listed_metric_has_the_value_worked_out_by_hand) {
    scripted_run(_i == 1);
    uint32_t others = 0;
    for (uint32_t i = 0; i < measures_metric_count(scripted.measures); i++) {
        expect_listed(measures_metric_name(scripted.measures, i));
        for (size_t k = 0; k < sizeof expected / sizeof expected[0]; k++) {
            others += strcmp(expected[k].name, measures_metric_name(scripted.measures, i)) == 0;
        }
    }
    ck_assert_uint_eq(others, sizeof expected / sizeof expected[0]); /* all of them are listed */
    /* Eight kinds of operations have nine metrics each, both overall and for their own workload. The metrics of
     * messages are added to these. */
    ck_assert_uint_eq(measures_metric_count(scripted.measures), others + 2 * 8 * 9 + 10);
    scripted_end();
}
END_TEST

START_TEST(parts_of_a_run_have_values_of_their_own) {
    scripted_run(_i == 1);
    for (size_t i = 0; i < sizeof asked / sizeof asked[0]; i++) {
        scripted_expect(asked[i].name, asked[i].window != NULL ? asked[i].window : "all", asked[i].value);
    }
    const struct window *healing = measures_find_window_of(scripted.measures, STORE, "healing");
    ck_assert_uint_eq(healing->count, 1);
    ck_assert_int_eq(healing->intervals[0].from, 9500 * MS);
    ck_assert_int_eq(healing->intervals[0].until, 9900 * MS);
    ck_assert_uint_eq(measures_find_window_of(scripted.measures, SHOP, "healing")->count, 0);
    ck_assert_uint_eq(measures_side_other(scripted.measures, STORE)->clients, 0);
    ck_assert_uint_eq(cluster_messages_cut(scripted.cluster, STORE), 1);
    ck_assert_uint_eq(cluster_messages_cut(scripted.cluster, SHOP), 0);
    scripted_end();
}
END_TEST

static bool begins_with_one(const char *name, const char *const *beginnings) {
    while (*beginnings != NULL && strncmp(name, *beginnings, strlen(*beginnings)) != 0) {
        beginnings++;
    }
    return *beginnings != NULL;
}

START_TEST(without_operations_nothing_is_said_of_them) {
    static const char *const hidden[] = {"read.",     "write.",       "divergent.", "consistency.", "t_visibility.",
                                         "messages.", "availability", "nines",      "outage.",      "mtbf",
                                         "mttr",      "cost.",        NULL};
    static const char *const empty[] = {"ids.",
                                        "limit.",
                                        "orders.",
                                        "budget.",
                                        "alarm.",
                                        "messages_per_op",
                                        "bytes_per_op",
                                        "cross_region_bytes_per_op",
                                        "cost.per_million_ops",
                                        NULL};
    scripted_run(false);
    scripted.history.count = 0;
    for (uint32_t i = 0; i < measures_metric_count(scripted.measures); i++) {
        ck_assert_msg(!begins_with_one(measures_metric_name(scripted.measures, i), hidden), "%s",
                      measures_metric_name(scripted.measures, i));
    }
    for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++) {
        bool is_cost = strcmp(expected[i].name, "cost.per_hour") == 0; /* that goes on */
        bool is_empty =
            !is_cost && (begins_with_one(expected[i].name, hidden) || begins_with_one(expected[i].name, empty));
        scripted_expect(expected[i].name, "all", is_empty ? NONE : expected[i].value);
    }
    scripted_end();
}
END_TEST

START_TEST(states_are_those_that_the_script_leads_to) {
    static const char *const reached[] = {"no-leader",
                                          "node-down",
                                          "fault",
                                          "leader-elected",
                                          "leader-changed",
                                          "vote",
                                          "decision",
                                          "entries-replaced",
                                          "snapshot-taken",
                                          "snapshot-taken while election",
                                          "snapshot-installed",
                                          "recovery",
                                          "suspicion",
                                          "election",
                                          "crash",
                                          "partition",
                                          "crash while crash",
                                          "partition while partition",
                                          "decision while partition",
                                          "decision while node-down",
                                          "vote while partition",
                                          "entries-replaced while partition",
                                          "leader-elected while no-leader",
                                          "leader-elected while node-down",
                                          "no-leader while crash",
                                          "suspicion while node-down",
                                          "recovery while node-down"};
    static const char *const missed[] = {"two-leaders",
                                         "election while no-leader",
                                         "queue-full",
                                         "pause",
                                         "crash while partition",
                                         "partition while node-down",
                                         "vote while node-down",
                                         "snapshot-taken while partition",
                                         "snapshot-installed while election",
                                         "no-leader while partition",
                                         "recovery while partition"};
    scripted_run(false);
    struct states_reached seen = states_reached(scripted.states);
    struct state_pair pair;
    const char *at;
    for (size_t i = 0; i < sizeof reached / sizeof reached[0]; i++) {
        ck_assert_int_eq(states_read(reached[i], &pair, &at), STATES_GOOD);
        ck_assert_msg(states_has(&seen, pair), "%s", reached[i]);
    }
    for (size_t i = 0; i < sizeof missed / sizeof missed[0]; i++) {
        ck_assert_int_eq(states_read(missed[i], &pair, &at), STATES_GOOD);
        ck_assert_msg(!states_has(&seen, pair), "%s", missed[i]);
    }
    scripted_end();
}
END_TEST

/* One bucket per second, counted and measured here in the simplest way. */
START_TEST(a_series_has_what_was_asked_in_each_second) {
    scripted_run(false);
    uint32_t count;
    struct series_bucket *buckets = measures_series(scripted.measures, SIM_SECOND, &count);
    ck_assert_uint_eq(count, 21);
    for (uint32_t i = 0; i < count; i++) {
        uint32_t seen[OPERATION_COUNT][3] = {0};
        double most[OPERATION_COUNT];
        for (int kind = 0; kind < OPERATION_COUNT; kind++) {
            most[kind] = -1;
        }
        for (uint32_t k = 0; k < scripted.history.count; k++) {
            const struct operation *it = &scripted.history.operations[k];
            if (it->invoked / SIM_SECOND == i) {
                seen[it->kind][it->outcome] += it->completed != SIM_NEVER;
                most[it->kind] = it->outcome == OUTCOME_OK ? fmax(most[it->kind], latency_of(it)) : most[it->kind];
            }
        }
        ck_assert_int_eq(buckets[i].from, i * SIM_SECOND);
        ck_assert_uint_eq(buckets[i].stale_reads, i == 2 ? 2 : 0);
        for (int kind = 0; kind < OPERATION_COUNT; kind++) {
            ck_assert_uint_eq(buckets[i].ok[kind], seen[kind][OUTCOME_OK]);
            ck_assert_uint_eq(buckets[i].failed[kind], seen[kind][OUTCOME_FAIL]);
            ck_assert_uint_eq(buckets[i].unknown[kind], seen[kind][OUTCOME_INFO]);
            /* With so few operations, p99 is the longest latency. */
            ck_assert_double_eq(buckets[i].latency_p99[kind], most[kind]);
        }
    }
    ck_assert_double_eq(buckets[2].latency_p50[OP_READ], 0.01); /* the median of 5, 10 and 30 ms */
    free(buckets);
    scripted_end();
}
END_TEST

/* No node has withdrawn its suspicion of another one. The suspicions of store/2 were lost when it crashed. */
START_TEST(remaining_suspicions_are_known) {
    scripted_run(false);
    uint32_t count;
    node_id by, about;
    ck_assert(measures_false_suspicions(scripted.measures, SHOP, &count, &by, &about));
    ck_assert(count == 1 && by == SHOP_2 && about == SHOP_1);
    ck_assert(measures_false_suspicions(scripted.measures, STORE, &count, &by, &about));
    ck_assert(count == 2 && by == STORE_3 && about == STORE_2);
    ck_assert_uint_eq(measures_gone(scripted.measures, STORE, 0, &by), 0);
    scripted_end();
}
END_TEST

/* The fifth id is greater than any 64-bit number. */
START_TEST(an_id_may_have_more_than_64_bits) {
    scripted_run(false);
    uint32_t last = 0;
    for (uint32_t i = 0; i < scripted.history.count; i++) {
        last = scripted.history.operations[i].kind == OP_ID ? i : last;
    }
    scripted.history.operations[last].result =
        cluster_parts_add(scripted.cluster, &(struct operation_part){.key = 1, .value = 2}, 1);
    scripted_expect("ids.bytes", "all", 16);
    scripted_expect("ids.doubled", "all", 1);
    scripted_expect("ids.late.share", "all", 0.2);
    scripted_expect("ids.late.max", "all", 0.005);
    scripted_expect("ids.missing.share", "all", 1);
    scripted_end();
}
END_TEST

START_TEST(offsets_are_named_as_the_scenario_writes_them) {
    static const char *const texts[] = {"0.48s", "580ms"};
    scripted_run(false);
    scripted.workloads[KV].after_texts = texts;
    uint32_t found = 0;
    for (uint32_t i = 0; i < measures_metric_count(scripted.measures); i++) {
        found += strcmp(measures_metric_name(scripted.measures, i), "consistency.at.0.48s") == 0;
    }
    ck_assert_uint_eq(found, 1);
    scripted_expect("consistency.at.0.48s", "all", 0);
    scripted_end();
}
END_TEST

static void expect_side(const struct partition_side *side, uint32_t system, node_id first, uint32_t nodes,
                        uint64_t written) {
    ck_assert(side->lives && side->system == system && side->node_count == nodes && side->nodes[0] == first);
    ck_assert(side->clients == 1 && side->asked[OP_WRITE] == 1 && side->served[OP_WRITE] == written);
}

START_TEST(examples_of_what_is_wrong_are_the_right_ones) {
    scripted_run(false);
    struct remains remains;
    ck_assert(measures_lost(scripted.measures, &remains));
    ck_assert(remains.judged == 3 && remains.wrong == 1 && remains.unknown == 0);
    ck_assert(remains.key == 2 && remains.system == STORE && remains.value == 0);
    ck_assert_int_eq(scripted.history.operations[remains.write].invoked, 11000 * MS);
    ck_assert(measures_divergent(scripted.measures, 0, &remains));
    ck_assert(remains.judged == 3 && remains.wrong == 1 && remains.key == 1);
    int64_t amount;
    ck_assert(measures_counter(scripted.measures, SHOP, 102, &amount) && amount == 20);
    expect_side(measures_side(scripted.measures, 0), STORE, STORE_1, 1, 0);
    expect_side(measures_side(scripted.measures, 1), STORE, STORE_2, 2, 1);
    scripted_end();
}
END_TEST

/* A hundred neighbouring ids share a page, and only the last hundred ids are remembered. */
START_TEST(ids_are_far_from_the_last_ones_if_those_lie_on_other_pages) {
    enum { COUNT = 250 };
    static struct operation issued[COUNT];
    scripted_run(false);
    for (int i = 0; i < COUNT; i++) {
        issued[i] = (struct operation){.invoked = (2000 + i) * MS, .completed = (2000 + i) * MS + 1, .kind = OP_ID};
        issued[i].result = cluster_parts_add(scripted.cluster, &(struct operation_part){.value = i + 1}, 1);
    }
    scripted.history = (struct history){.operations = issued, .count = COUNT};
    scripted.measures->evidence.history = &scripted.history;
    scripted_expect("ids.far.share", "all", 3.0 / COUNT);
    scripted_expect("ids.late.share", "all", 0);
    scripted_expect("ids.missing.share", "all", 0);
    scripted_end();
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("every metric");
    TCase *tests = tcase_create("run");
    if (has_extensions) {
        tcase_add_loop_test(tests, every_listed_metric_has_the_value_worked_out_by_hand, 0, 2);
        tcase_add_loop_test(tests, parts_of_a_run_have_values_of_their_own, 0, 2);
        tcase_add_test(tests, without_operations_nothing_is_said_of_them);
    }
    tcase_add_test(tests, states_are_those_that_the_script_leads_to);
    tcase_add_test(tests, a_series_has_what_was_asked_in_each_second);
    tcase_add_test(tests, remaining_suspicions_are_known);
    if (has_extensions) {
        tcase_add_test(tests, an_id_may_have_more_than_64_bits);
    }
    tcase_add_test(tests, offsets_are_named_as_the_scenario_writes_them);
    tcase_add_test(tests, examples_of_what_is_wrong_are_the_right_ones);
    if (has_extensions) {
        tcase_add_test(tests, ids_are_far_from_the_last_ones_if_those_lie_on_other_pages);
    }
    suite_add_tcase(suite, tests);
    return suite;
}
