/* Generators of ids: how many ids fit into a tick, how soon random worker numbers and random bits collide, and the
 * effects of restarts, pauses and clocks that go back, with and without the rules that prevent harm. */
#include "models/ext/ids/ids.h"
#include "sim/base/text.h"
#include "tests/models/cluster.h"

#include <stdio.h>

#include "tests/models/whole_run.h"
#include "tests/support/check_main.h"

#define MS SIM_MILLISECOND

static struct ids_params presets(void) {
    return (struct ids_params){.worker_bits = 10,
                               .sequence_bits = 12,
                               .random_bits = 122,
                               .range = 100,
                               .tick = MS,
                               .epoch = SIM_SECOND,
                               .ahead = 100 * MS,
                               .lease = 3 * SIM_SECOND};
}

/* ---- Closed forms ---- */

/* All requests come at once, after the first id has been issued and the next time range is on disk. */
START_TEST(a_worker_gives_4096_ids_a_millisecond) {
    struct ids_params params = presets();
    struct test_options options = {.model = &ids_model, .params = &params, .nodes = 1};
    struct test_cluster *test = cluster_make(&options);
    cluster_begin(test);
    cluster_ask(test, 0, 0, (struct request){.kind = OP_ID});
    cluster_run_until(test, 10 * MS);
    uint32_t before = test->reply_count;
    for (uint32_t i = 0; i < 10000; i++) {
        cluster_ask(test, 0, 0, (struct request){.kind = OP_ID});
    }
    cluster_run_until(test, 12 * MS + 1); /* one trip in each direction */
    ck_assert_uint_eq(test->reply_count - before, 4096);
    cluster_run_until(test, 13 * MS + 1);
    ck_assert_uint_eq(test->reply_count - before, 8192);
    cluster_run_until(test, 14 * MS + 1);
    ck_assert_uint_eq(test->reply_count - before, 10000);
    cluster_end(test);
}
END_TEST

/* With b sequence bits there are 2^b ids. */
START_TEST(few_sequence_bits_leave_few_ids_for_a_millisecond) {
    struct ids_params params = presets();
    params.sequence_bits = _i;
    params.worker_bits = 0;
    struct test_options options = {.model = &ids_model, .params = &params, .nodes = 1};
    struct test_cluster *test = cluster_make(&options);
    cluster_begin(test);
    cluster_ask(test, 0, 0, (struct request){.kind = OP_ID});
    cluster_run_until(test, 10 * MS);
    uint32_t before = test->reply_count;
    for (uint32_t i = 0; i < 1000; i++) {
        cluster_ask(test, 0, 0, (struct request){.kind = OP_ID});
    }
    for (uint32_t ticks = 1; ticks <= 3; ticks++) {
        cluster_run_until(test, (11 + ticks) * MS + 1);
        ck_assert_uint_eq(test->reply_count - before, ticks << _i);
    }
    cluster_end(test);
}
END_TEST

/* Of 63 bits, 22 each go to the worker and the sequence. That leaves 19 for the time: 524,288 ticks. */
START_TEST(a_note_says_that_the_time_runs_out_of_bits) {
    struct ids_params params = presets();
    params.worker_bits = params.sequence_bits = 22;
    struct run_plan plan = {.duration = 524287 * MS};
    ck_assert_ptr_null(ids_advise_run(&params, &plan));
    plan.duration += MS;
    ck_assert_ptr_nonnull(ids_advise_run(&params, &plan));
}
END_TEST

static bool has_equal_workers(uint64_t seed, uint32_t nodes) {
    struct ids_params params = presets();
    params.worker = IDS_RANDOM;
    struct test_options options = {.model = &ids_model, .params = &params, .nodes = nodes, .seed = seed};
    struct test_cluster *test = cluster_make(&options);
    bool is_taken[1024] = {false}, has_met = false;
    cluster_begin(test);
    cluster_run_until(test, MS);
    for (uint32_t i = 0; i < nodes; i++) {
        int64_t worker = cluster_number(test, i, "worker");
        ck_assert(worker >= 0 && worker < 1024);
        has_met = has_met || is_taken[worker];
        is_taken[worker] = true;
    }
    cluster_end(test);
    return has_met;
}

/* 1 - (1 - 1/1024) ... (1 - 37/1024) is 0.501. With 1000 tries, the test fails by chance once in 1000 times. */
START_TEST(of_38_workers_that_draw_among_1024_numbers_two_meet_every_second_time) {
    double apart = 1;
    uint32_t met = 0;
    for (uint32_t i = 0; i < 38; i++) {
        apart *= 1 - i / 1024.0;
    }
    for (uint64_t seed = 1; seed <= 1000; seed++) {
        met += has_equal_workers(seed, 38);
    }
    ck_assert_double_eq_tol(1 - apart, 0.501, 0.001);
    ck_assert_double_eq_tol(met / 1000.0, 1 - apart, 3.3 * 0.0158);
}
END_TEST

/* ---- Whole runs ---- */

static double measure(const char *system, const char *workload, const char *faults, const char *metric) {
    struct text text = {0};
    text_add(
        &text,
        "{\"defaults\": \"textbook\", \"title\": \"t\", \"duration\": \"10s\", \"network\": {\"latency\": \"1ms\"}, "
        "\"systems\": {\"ids\": {\"model\": \"ids\", \"uses\": {\"store\": \"store\"}, %s}, "
        "\"store\": {\"model\": \"memory\"}}, \"faults\": [%s], "
        "\"workload\": {\"kind\": \"ids\", \"target\": \"ids\", \"deadline\": \"1s\", \"route\": \"random\", %s}}",
        system, faults, workload);
    double value = whole_run(text.bytes, 1, metric);
    text_free(&text);
    return value;
}

#define MANY "\"clients\": 20, \"arrivals\": {\"uniform\": \"2000/s\"}"

/* Of n ids with b random bits, n^2 / 2^(b+1) pairs are equal: 190.7 here, give or take 41 (three standard deviations).
 * With the 122 bits of a UUID that is n^2 / 2^123, so it takes 2^61 ids for an even chance of one pair. */
START_TEST(random_ids_meet_as_birthdays_do) {
    double doubled = measure("\"params\": {\"scheme\": \"uuid4\", \"random_bits\": 20}", MANY, "", "ids.doubled");
    ck_assert_double_eq_tol(doubled, 20000.0 * 20000 / (1 << 21), 41);
    ck_assert_double_eq(measure("\"params\": {\"scheme\": \"uuid4\"}", MANY, "", "ids.doubled"), 0);
}
END_TEST

START_TEST(a_first_ulid_is_random_even_before_the_epoch) {
    const char *early = "\"nodes\": 2, \"clock\": {\"offset\": [\"-1s\", \"-1s\"]}, "
                        "\"params\": {\"scheme\": \"ulid\", \"epoch\": \"0s\"}";
    ck_assert_double_eq(measure(early, MANY, "", "ids.doubled"), 0);
}
END_TEST

#define BACK                                                                                                           \
    "{\"at\": \"3005ms\", \"every\": \"1s\", \"count\": 5, \"clock-jump\": {\"of\": \"ids/1\", \"by\": \"-100ms\"}}"

START_TEST(a_clock_that_goes_back_costs_time_or_order_or_uniqueness) {
    static const struct {
        const char *params;
        bool is_unique, serves;
    } rows[] = {{"\"clock_back\": \"wait\"", true, true},
                {"\"clock_back\": \"refuse\"", true, false},
                {"\"clock_back\": \"borrow\"", true, true},
                {"\"clock_back\": \"ignore\"", false, true},
                {"\"scheme\": \"hlc\"", true, true},
                {"\"bug\": \"I01\"", false, true},
                {"\"clock_back\": \"refuse\", \"bug\": \"I01\"", false, false}};
    char system[200];
    snprintf(system, sizeof system, "\"params\": {%s, \"tick\": \"10ms\"}", rows[_i].params);
    double doubled = measure(system, MANY, BACK, "ids.doubled");
    ck_assert_msg((doubled == 0) == rows[_i].is_unique, "%s: %g doubled", rows[_i].params, doubled);
    double served = measure(system, MANY, BACK, "id.availability");
    ck_assert_msg((served == 1) == rows[_i].serves, "%s: %g served", rows[_i].params, served);
}
END_TEST

#define REBOOT                                                                                                         \
    "{\"at\": \"4s\", \"for\": \"100ms\", \"crash\": \"ids/1\"}, "                                                     \
    "{\"at\": \"4050ms\", \"clock-jump\": {\"of\": \"ids/1\", \"by\": \"-1s\"}}"

START_TEST(a_restart_with_an_earlier_clock_needs_a_time_on_the_disk) {
    ck_assert_double_eq(measure("\"params\": {\"clock_back\": \"borrow\"}", MANY, REBOOT, "ids.doubled"), 0);
    ck_assert_double_gt(measure("\"params\": {\"bug\": \"I02\"}", MANY, REBOOT, "ids.doubled"), 100);
}
END_TEST

static void garble_time(struct node *node, void *state, const struct request *request) {
    const uint64_t never = UINT64_MAX / MS / 4 * 3; /* in ticks: more nanoseconds than a sim_time can hold */
    (void)state;
    (void)request;
    node_record_put(node, IDS_RECORD_TIME, &never, sizeof never);
}

START_TEST(a_worker_waits_in_vain_for_a_time_that_its_disk_has_garbled) {
    struct ids_params params = presets();
    struct model model = ids_model;
    struct test_options options = {.model = &model, .params = &params, .nodes = 1};
    struct test_cluster *test = cluster_make(&options);
    cluster_begin(test);
    model.request = garble_time;
    cluster_ask(test, 0, 0, (struct request){.kind = OP_ID});
    cluster_run_until(test, 10 * MS);
    model.request = ids_model.request;
    cluster_crash(test->cluster, 0);
    cluster_restart(test->cluster, 0);
    cluster_ask(test, 0, 0, (struct request){.kind = OP_ID});
    cluster_run_until(test, SIM_SECOND);
    ck_assert_uint_eq(test->reply_count, 0);
    cluster_end(test);
}
END_TEST

#define SLEEP                                                                                                          \
    "{\"at\": \"3s\", \"for\": \"5s\", \"pause\": \"ids/1\"}, {\"at\": \"7s\", \"for\": \"100ms\", \"crash\": "        \
    "\"ids/2\"}"

START_TEST(a_paused_worker_has_lost_its_number_when_it_wakes_up) {
    ck_assert_double_eq(measure("\"nodes\": 2, \"params\": {\"worker\": \"leased\"}", MANY, SLEEP, "ids.doubled"), 0);
    ck_assert_double_gt(
        measure("\"nodes\": 2, \"params\": {\"worker\": \"leased\", \"bug\": \"I03\"}", MANY, SLEEP, "ids.doubled"), 0);
}
END_TEST

START_TEST(several_masters_count_past_each_other_if_the_step_is_right) {
    static const char *const places[] = {"disk", "store"};
    char system[200];
    for (int i = 0; i < 2; i++) {
        snprintf(system, sizeof system,
                 "\"nodes\": 3, \"params\": {\"scheme\": \"auto_increment\", \"range\": 1, \"counter\": \"%s\"}",
                 places[i]);
        ck_assert_double_eq(measure(system, MANY, "", "ids.doubled"), 0);
        ck_assert_double_eq(measure(system, MANY, "", "id.availability"), 1);
    }
    ck_assert_double_gt(
        measure("\"nodes\": 3, \"params\": {\"scheme\": \"auto_increment\", \"step\": 2}", MANY, "", "ids.doubled"),
        1000);
}
END_TEST

/* With ranges of one number and one client, there are no gaps. After a crash, the rest of the range is missing. */
START_TEST(tickets_leave_gaps_where_ranges_are_lost) {
#define ONE "\"clients\": 1, \"arrivals\": {\"uniform\": \"100/s\"}"
#define CRASH "{\"at\": \"5s\", \"for\": \"100ms\", \"crash\": \"ids/1\"}"
    ck_assert_double_eq(measure("\"params\": {\"scheme\": \"tickets\", \"range\": 1}", ONE, "", "ids.missing.share"),
                        0);
    double missing = measure("\"params\": {\"scheme\": \"tickets\", \"range\": 300}", ONE, CRASH, "ids.missing.share");
    ck_assert_double_gt(missing, 0.05);
    ck_assert_double_lt(missing, 0.3);
}
END_TEST

/* The client's ids carry the clock reading of the last node that it used. */
START_TEST(ids_of_a_hybrid_clock_grow_for_their_client) {
#define WRONG "\"nodes\": 3, \"clock\": {\"offset\": [\"0ms\", \"300ms\", \"-300ms\"]}, "
    ck_assert_double_eq(measure(WRONG "\"params\": {\"scheme\": \"hlc\"}", ONE, "", "ids.late.share"), 0);
    ck_assert_double_gt(measure(WRONG "\"params\": {\"scheme\": \"snowflake\"}", ONE, "", "ids.late.share"), 0.3);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("ids");
    TCase *cases = tcase_create("ids");
    tcase_add_test(cases, a_worker_gives_4096_ids_a_millisecond);
    tcase_add_loop_test(cases, few_sequence_bits_leave_few_ids_for_a_millisecond, 0, 8);
    tcase_add_test(cases, a_note_says_that_the_time_runs_out_of_bits);
    tcase_add_test(cases, of_38_workers_that_draw_among_1024_numbers_two_meet_every_second_time);
    tcase_add_test(cases, random_ids_meet_as_birthdays_do);
    tcase_add_test(cases, a_first_ulid_is_random_even_before_the_epoch);
    tcase_add_loop_test(cases, a_clock_that_goes_back_costs_time_or_order_or_uniqueness, 0, 7);
    tcase_add_test(cases, a_restart_with_an_earlier_clock_needs_a_time_on_the_disk);
    tcase_add_test(cases, a_worker_waits_in_vain_for_a_time_that_its_disk_has_garbled);
    tcase_add_test(cases, a_paused_worker_has_lost_its_number_when_it_wakes_up);
    tcase_add_test(cases, several_masters_count_past_each_other_if_the_step_is_right);
    tcase_add_test(cases, tickets_leave_gaps_where_ranges_are_lost);
    tcase_add_test(cases, ids_of_a_hybrid_clock_grow_for_their_client);
    suite_add_tcase(suite, cases);
    return suite;
}
