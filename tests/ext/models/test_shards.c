/* Sharded data: how many keys the schemes move, compared with closed forms; and whole runs of small scenarios. */
#include "tests/support/check_main.h"

#include "models/ext/shards/shards.h"
#include "sim/base/text.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "tests/models/whole_run.h"

enum { SLOTS = 65536, POINTS = 200, FEW = 8 };

struct cut {
    double moved;  /* share of the slots with a new owner */
    double astray; /* like `moved`, but without slots of removed or added shards */
    double most;   /* load of the fullest shard, relative to the mean */
};

static struct cut cut(struct shards_params params, uint32_t before, uint32_t after) {
    static uint16_t old[SLOTS], new[SLOTS];
    uint32_t most_shards = before > after ? before : after, slots[SHARDS_MOST] = {0};
    struct shards_point *points = calloc(most_shards * (size_t)params.points + 1, sizeof *points);
    struct cut result = {0};
    params.slots = SLOTS;
    shards_assign(&params, 0, 0, before, points, old);
    for (uint32_t slot = 0; slot < SLOTS; slot++) {
        new[slot] = old[slot];
    }
    shards_assign(&params, 0, before, after, points, new);
    for (uint32_t slot = 0; slot < SLOTS; slot++) {
        bool is_moved = old[slot] != new[slot];
        result.moved += is_moved ? 1.0 / SLOTS : 0;
        result.astray += is_moved && old[slot] < after && new[slot] < before ? 1.0 / SLOTS : 0;
        slots[new[slot]]++;
    }
    for (uint32_t shard = 0; shard < after; shard++) {
        result.most = fmax(result.most, (double)slots[shard] * after / SLOTS);
    }
    free(points);
    return result;
}

/* ---- Keys that move, from n shards to n + 1 ---- */

static const struct {
    int32_t scheme;
    double moved, tolerance;
} schemes[] = {
    {SHARDS_MODULO, FEW / (FEW + 1.0), 0.001},
    {SHARDS_RANGE, 0.5, 0.001},                  /* piece i loses (i + 1) / (n (n + 1)) */
    {SHARDS_RING, 1 / (FEW + 1.0), 0.03},        /* 4 standard deviations of a shard's share with 200 points */
    {SHARDS_RENDEZVOUS, 1 / (FEW + 1.0), 0.005}, /* 4 standard deviations of a binomial share */
    {SHARDS_JUMP, 1 / (FEW + 1.0), 0.005},       /* the same */
    {SHARDS_DIRECTORY, 1 / (FEW + 1.0), 1.0 / SLOTS *FEW},
};

START_TEST(new_shard_takes_the_share_of_the_closed_form) {
    struct shards_params params = {.scheme = schemes[_i].scheme, .points = POINTS};
    ck_assert_double_eq_tol(cut(params, FEW, FEW + 1).moved, schemes[_i].moved, schemes[_i].tolerance);
    ck_assert_double_eq_tol(cut(params, FEW + 1, FEW).moved, schemes[_i].moved, schemes[_i].tolerance);
}
END_TEST

START_TEST(consistent_schemes_move_nothing_between_shards_that_stay) {
    static const int32_t consistent[] = {SHARDS_RING, SHARDS_RENDEZVOUS, SHARDS_JUMP, SHARDS_DIRECTORY};
    for (size_t i = 0; i < sizeof consistent / sizeof consistent[0]; i++) {
        struct shards_params params = {.scheme = consistent[i], .points = POINTS};
        ck_assert_double_eq(cut(params, FEW, FEW + 1).astray, 0);
        ck_assert_double_eq(cut(params, FEW + 1, FEW).astray, 0);
    }
    struct shards_params modulo = {.scheme = SHARDS_MODULO};
    ck_assert_double_ge(cut(modulo, FEW, FEW + 1).astray, 0.7);
}
END_TEST

/* ---- Balance ---- */

START_TEST(virtual_nodes_and_a_bound_even_out_a_ring) {
    struct shards_params params = {.scheme = SHARDS_RING, .points = 1};
    ck_assert_double_ge(cut(params, FEW, FEW).most, 1.8); /* the longest of 8 arcs has 2.7 times the mean on average */
    params.points = POINTS;
    double most = cut(params, FEW, FEW).most;
    ck_assert(most > 1.02 && most < 1.3);
    params.bound = 1.01;
    ck_assert_double_le(cut(params, FEW, FEW).most, 1.01 + (double)FEW / SLOTS);
}
END_TEST

/* ---- Whole runs: four shards of one node each; every message takes 1 ms ---- */

static char *write_scenario(const char *params, const char *workload, const char *faults) {
    struct text text = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"12s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": {\"map\": {\"model\": \"raft\", \"nodes\": 1}, \"router\": {\"model\": \"shards\", "
        "\"nodes\": 2, \"uses\": {\"map\": \"map\", "
        "\"a\": \"a\", \"b\": \"b\", \"c\": \"c\", \"d\": \"d\"}, \"params\": {%s}}, "
        "\"a\": {\"model\": \"raft\", \"nodes\": 1}, "
        "\"b\": {\"model\": \"raft\", \"nodes\": 1}, \"c\": {\"model\": \"raft\", \"nodes\": 1}, "
        "\"d\": {\"model\": \"raft\", \"nodes\": 1}}, \"faults\": [%s], "
        "\"workload\": {\"target\": \"router\", \"clients\": 10, \"arrivals\": {\"poisson\": \"300/s\"}, "
        "\"from\": \"1s\", \"until\": \"10s\", \"deadline\": \"5s\", %s}}",
        params, faults, workload);
    return text.bytes;
}

static double measure(const char *params, const char *workload, const char *faults, const char *metric) {
    char *scenario = write_scenario(params, workload, faults);
    double value = whole_run(scenario, 1, metric);
    free(scenario);
    return value;
}

/* k keys are on N (1 - (1 - 1/N)^k) of N shards. Transactions have 1 to 12 keys, with equal probability. */
START_TEST(more_keys_touch_as_many_shards_as_the_closed_form_says) {
    const double shards = 4, most = 12;
    double expected = 0;
    for (double keys = 1; keys <= most; keys++) {
        expected += shards * (1 - pow(1 - 1 / shards, keys)) / most;
    }
    double touched = measure(
        "\"slots\": 64, \"scheme\": \"directory\"",
        "\"kind\": \"append\", \"parts\": 12, \"mix\": {\"read\": 1}, \"keys\": {\"uniform\": {\"count\": 100000}}", "",
        "shards.touched.mean");
    ck_assert_double_eq_tol(touched, expected, 0.08); /* 4 standard deviations of 2700 transactions */
}
END_TEST

#define KEYS "\"kind\": \"kv\", \"mix\": {\"read\": 0.5, \"write\": 0.5}, \"keys\": {\"uniform\": {\"count\": 200}}"

START_TEST(read_takes_one_round_trip_more_through_a_router) {
    const char *nodes = "\"slots\": 64, \"router\": \"nodes\"", *clients = "\"slots\": 64, \"router\": \"clients\"";
    ck_assert_double_eq_tol(measure(nodes, KEYS, "", "read.latency.p50"), 0.004, 1e-4);
    ck_assert_double_eq_tol(measure(clients, KEYS, "", "read.latency.p50"), 0.002, 1e-4);
}
END_TEST

START_TEST(waiting_routers_move_the_slots_of_a_crashed_one) {
    const char *death = "{\"at\": \"5.006s\", \"for\": \"20s\", \"crash\": \"router/1\"}";
    const char *params = "\"slots\": 64, \"scheme\": \"directory\", \"joins\": 1, \"moves\": 64";
    double closed = measure(params, KEYS, death, "shards.closed.time.max");
    ck_assert_msg(closed > 0 && closed < 1, "closed for %g s", closed);
    ck_assert_double_eq(measure(params, KEYS, death, "write.lost"), 0);
}
END_TEST

/* ---- Three ways to move a slot ---- */

/* One slot of four moves, with about 140 keys in three batches. While the slot is locked, each batch takes 2 ms to
 * read and 2 ms to write. */
START_TEST(slot_that_is_copied_first_is_closed_for_the_last_writes_only) {
    static const char *const ways[] = {"catch_up", "dual_write"};
    const char *workload = "\"kind\": \"kv\", \"mix\": {\"read\": 0.5, \"write\": 0.5}, "
                           "\"keys\": {\"uniform\": {\"count\": 10000}}";
    const char *params = "\"slots\": 4, \"scheme\": \"directory\", \"joins\": 1, \"moving\": \"%s\"";
    char text[128];
    snprintf(text, sizeof text, params, "closed");
    double closed = measure(text, workload, "", "shards.closed.time.max");
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        snprintf(text, sizeof text, params, ways[i]);
        double last = measure(text, workload, "", "shards.closed.time.max");
        ck_assert_msg(last > 0 && last <= closed - 0.004, "%s: %g s instead of %g", ways[i], last, closed);
        ck_assert_double_eq(measure(text, workload, "", "write.lost"), 0);
    }
}
END_TEST

START_TEST(end_of_resharding_is_told) {
    const char *params = "\"slots\": 64, \"scheme\": \"directory\", \"joins\": 1, \"reshard_at\": \"6s\"";
    double took = measure(params, KEYS, "", "shards.reshard.time.max");
    ck_assert_double_eq_tol(measure(params, KEYS, "", "shards.reshard.ended.time.max"), 6 + took, 1e-9);
    ck_assert_double_eq(measure(params, KEYS, "", "shards.reshard.time.count"), 1);
}
END_TEST

/* The source's list of keys is then shorter than the part that the mover has already copied. */
START_TEST(move_ends_although_its_source_loses_its_disk) {
    const char *scenario =
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"7s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": {\"map\": {\"model\": \"raft\", \"nodes\": 1}, \"router\": {\"model\": \"shards\", "
        "\"nodes\": 1, \"uses\": {\"map\": \"map\", \"a\": \"a\", \"b\": \"b\"}, \"params\": {\"slots\": 2, "
        "\"scheme\": \"directory\", \"joins\": 1, \"moving\": \"catch_up\"}}, "
        "\"a\": {\"model\": \"raft\", \"nodes\": 1}, \"b\": {\"model\": \"raft\", \"nodes\": 1}}, "
        "\"faults\": [{\"at\": \"5.02s\", \"for\": \"1ms\", \"lose-disk\": \"a/1\"}], "
        "\"workload\": {\"target\": \"router\", \"clients\": 10, \"arrivals\": {\"poisson\": \"300/s\"}, "
        "\"from\": \"1s\", \"until\": \"6s\", \"deadline\": \"1s\", \"kind\": \"kv\", \"mix\": {\"write\": 1}, "
        "\"keys\": {\"uniform\": {\"count\": 10000}}}}";
    double ended = whole_run(scenario, 1, "shards.reshard.ended.time.max");
    ck_assert_msg(ended > 5.02 && ended < 7, "at %g s", ended);
}
END_TEST

/* ---- Hot ranges and hot keys ---- */

START_TEST(hot_range_is_cut_until_shards_have_alike_much) {
    const char *workload = "\"kind\": \"kv\", \"mix\": {\"read\": 0.5, \"write\": 0.5}, \"keys\": {\"hotspot\": "
                           "{\"count\": 10000, \"hot_keys\": 0.1, \"hot_operations\": 0.9}}";
    const char *params = "\"slots\": 100, \"scheme\": \"range\", \"moves\": 8, \"balance\": \"%s\"";
    char text[128];
    snprintf(text, sizeof text, params, "off");
    ck_assert_double_le(measure(text, workload, "", "shards.load.share.p50"), 0.06);
    ck_assert_double_eq(measure(text, workload, "", "shards.ranges.max"), 4);
    snprintf(text, sizeof text, params, "ranges");
    ck_assert_double_ge(measure(text, workload, "", "shards.load.share.p50"), 0.15);
    ck_assert_double_ge(measure(text, workload, "", "shards.ranges.max"), 5);
    ck_assert_double_le(measure(text, workload, "", "shards.ranges.max"), 12);
}
END_TEST

/* A read sends a request to four shards, and an increment sends one to a single shard. Each request costs two
 * messages. */
START_TEST(salted_key_costs_readers_a_request_a_shard) {
    const char *params = "\"salted\": 1";
    const char *reads = "\"kind\": \"kv\", \"mix\": {\"read\": 1}, \"keys\": {\"uniform\": {\"count\": 1}}";
    const char *counts = "\"kind\": \"kv\", \"mix\": {\"increment\": 1}, \"keys\": {\"uniform\": {\"count\": 1}}";
    ck_assert_double_eq_tol(measure(params, reads, "", "messages_per_op"), 2 + 8, 0.2);
    ck_assert_double_eq_tol(measure(params, counts, "", "messages_per_op"), 2 + 2, 0.2);
    ck_assert_double_le(measure(params, counts, "", "shards.load.share.p50"), 0.35);
}
END_TEST

START_TEST(ranges_are_cut_only_where_keys_lie_in_order) {
    char *scenario = write_scenario("\"balance\": \"ranges\"", KEYS, "");
    whole_run_refused(scenario, "needs scheme \"range\"");
    free(scenario);
}
END_TEST

/* ---- A coordinator crashes while it holds locks ---- */

#define LISTS "\"kind\": \"append\", \"parts\": 4, \"keys\": {\"uniform\": {\"count\": 100}}, \"route\": \"random\""

START_TEST(locks_of_a_dead_coordinator_stay_and_those_with_a_record_end) {
    const char *death = "{\"at\": \"4s\", \"for\": \"3s\", \"crash\": \"router/1\"}";
    double record = measure("\"slots\": 64, \"commit\": \"record\"", LISTS, death, "shards.doubt.time.max");
    double coordinator = measure("\"slots\": 64, \"commit\": \"coordinator\"", LISTS, death, "shards.doubt.time.max");
    ck_assert_msg(record > 0.4 && record < 1.5, "with a record %g s", record);
    ck_assert_msg(coordinator > 2.5 && coordinator < 4.5, "with a coordinator %g s", coordinator);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("shards");
    TCase *cases = tcase_create("shards");
    tcase_add_loop_test(cases, new_shard_takes_the_share_of_the_closed_form, 0,
                        (int)(sizeof schemes / sizeof schemes[0]));
    tcase_add_test(cases, consistent_schemes_move_nothing_between_shards_that_stay);
    tcase_add_test(cases, virtual_nodes_and_a_bound_even_out_a_ring);
    tcase_add_test(cases, more_keys_touch_as_many_shards_as_the_closed_form_says);
    tcase_add_test(cases, read_takes_one_round_trip_more_through_a_router);
    tcase_add_test(cases, waiting_routers_move_the_slots_of_a_crashed_one);
    tcase_add_test(cases, slot_that_is_copied_first_is_closed_for_the_last_writes_only);
    tcase_add_test(cases, end_of_resharding_is_told);
    tcase_add_test(cases, move_ends_although_its_source_loses_its_disk);
    tcase_add_test(cases, hot_range_is_cut_until_shards_have_alike_much);
    tcase_add_test(cases, salted_key_costs_readers_a_request_a_shard);
    tcase_add_test(cases, ranges_are_cut_only_where_keys_lie_in_order);
    tcase_add_test(cases, locks_of_a_dead_coordinator_stay_and_those_with_a_record_end);
    suite_add_tcase(suite, cases);
    return suite;
}
