/* Sides of partitions of a toy cluster: five nodes, two in region 0 and three in region 1, and clients in both. */
#include "sim/base/draw.h"
#include "sim/measure/partitions/side_requests.h"

#include "tests/machine/lab.h"
#include "tests/support/check_main.h"

#include <stdio.h>
#include <string.h>

#define MS SIM_MILLISECOND
enum {
    A,
    B,
    C,
    D,
    E,
    NODES,
    /* Clients 0 and 1 are in region 0, client 2 in region 1, client 3 in none. */
    CLIENTS = 4
};

static struct lab lab;
static struct workload_config workload;
static struct measures_config config;
static struct partition_sides *sides;
static const uint32_t regions[NODES] = {0, 0, 1, 1, 1};

static const struct selector left[] = {{.kind = SELECT_NODE, .index = A}, {.kind = SELECT_NODE, .index = B}};
static const struct selector right[] = {
    {.kind = SELECT_NODE, .index = C}, {.kind = SELECT_NODE, .index = D}, {.kind = SELECT_NODE, .index = E}};
static const struct selector_group two_groups[] = {{left, 2}, {right, 3}}, only_left = {left, 2}, only_a = {left, 1};

static void prepare(void) {
    lab_prepare(&lab, NODES, CLIENTS);
    static const sim_time round_trips[4];
    lab.network.region_count = 2;
    lab.network.round_trip = round_trips;
    lab.systems[0].regions = regions;
    for (uint32_t i = 0; i < CLIENTS; i++) {
        lab.client_regions[i] = i < 2 ? 0 : i == 2 ? 1 : CONFIG_NO_REGION;
    }
    lab.config.client_regions = lab.client_regions;
}

static struct fault_config *partition_at(const char *name, sim_time at, sim_time length, enum partition_form form) {
    struct fault_config *fault = lab_add_fault(&lab, name, FAULT_PARTITION, at, length);
    fault->form = form;
    return fault;
}

static void run(void) {
    lab_start(&lab, 1);
    workload =
        (struct workload_config){.name = "", .clients = CLIENTS, .first_client = NODES, .policy.deadline = SIM_SECOND};
    config = (struct measures_config){.workloads = &workload, .workload_count = 1, .duration = SIM_SECOND};
    sides = partition_sides_new(lab.cluster, &config);
    lab_run(&lab, SIM_SECOND);
    partition_sides_finish(sides, SIM_SECOND);
}

static void clean_up(void) {
    lab_free(&lab);
}

/* Checks the nodes of each side, given as a text such as "01|234". */
static void expect_sides(const char *wanted) {
    char found[128];
    size_t used = 0;
    found[0] = '\0';
    for (uint32_t i = 0; i < sides->count; i++) {
        used += (size_t)snprintf(found + used, sizeof found - used, "%s", i == 0 ? "" : "|");
        for (uint32_t n = 0; n < sides->items[i].count; n++) {
            used += (size_t)snprintf(found + used, sizeof found - used, "%u", sides->items[i].nodes[n]);
        }
    }
    ck_assert_str_eq(found, wanted);
}

static uint16_t side_at(sim_time at, uint32_t client) {
    for (uint32_t i = 0; i < sides->stretch_count; i++) {
        if (sides->stretches[i].from <= at && at < sides->stretches[i].until) {
            return partition_sides_of_client(sides, &sides->stretches[i], client);
        }
    }
    return SIDE_NONE;
}

static struct client_attempts attempts;

static struct partition_side *measure_sides(const struct evidence *evidence, const struct judged_read *reads) {
    struct side_requests requests = side_requests_find(sides, evidence, &attempts, 0);
    struct partition_side *items = partition_sides_measure(sides, evidence, &requests, reads);
    free(requests.items);
    attempts = (struct client_attempts){0};
    return items;
}

START_TEST(groups_are_sides_and_clients_go_with_their_region) {
    struct fault_config *fault = partition_at("cut", 100 * MS, 100 * MS, PARTITION_GROUPS);
    fault->groups = two_groups;
    fault->group_count = 2;
    run();
    expect_sides("01|234");
    ck_assert_uint_eq(side_at(150 * MS, 0), 0);
    ck_assert_uint_eq(side_at(150 * MS, 1), 0);
    ck_assert_uint_eq(side_at(150 * MS, 2), 1);
    ck_assert_uint_eq(side_at(150 * MS, 3), SIDE_NONE); /* reaches both */
    ck_assert_uint_eq(side_at(100 * MS, 0), 0);
    ck_assert_uint_eq(side_at(99 * MS, 0), SIDE_NONE);
    ck_assert_uint_eq(side_at(200 * MS, 0), SIDE_NONE);
    ck_assert_uint_eq(sides->stretch_count, 1);
}
END_TEST

START_TEST(a_node_in_no_group_joins_the_sides) {
    static const struct selector others[] = {{.kind = SELECT_NODE, .index = C}, {.kind = SELECT_NODE, .index = D}};
    static const struct selector_group groups[] = {{left, 2}, {others, 2}};
    struct fault_config *fault = partition_at("cut", 100 * MS, 100 * MS, PARTITION_GROUPS);
    fault->groups = groups;
    fault->group_count = 2;
    run();
    expect_sides("01234"); /* E reaches all */
    ck_assert_uint_eq(side_at(150 * MS, 0), 0);
}
END_TEST

START_TEST(a_cut_in_one_direction_parts_too) {
    static const struct selector_group ways[] = {{left, 2}, {right, 3}};
    struct fault_config *fault = partition_at("cut", 100 * MS, 100 * MS, PARTITION_ONE_WAY);
    fault->groups = ways;
    fault->group_count = 2;
    run();
    expect_sides("01|234");                             /* a node that can send but not receive gets no replies */
    ck_assert_uint_eq(side_at(150 * MS, 0), SIDE_NONE); /* clients still reach all nodes */
}
END_TEST

START_TEST(two_partitions_at_once_make_smaller_sides) {
    struct fault_config *first = partition_at("first", 100 * MS, 200 * MS, PARTITION_GROUPS);
    first->groups = two_groups;
    first->group_count = 2;
    struct fault_config *second = partition_at("second", 200 * MS, 200 * MS, PARTITION_ISOLATE);
    second->groups = &only_a;
    second->group_count = 1;
    run();
    expect_sides("01|234|0|1|1234");
    ck_assert_uint_eq(sides->stretch_count, 3);
    ck_assert_uint_eq(side_at(150 * MS, 2), 1);
    ck_assert_uint_eq(side_at(250 * MS, 2), 1);
    ck_assert_uint_eq(side_at(350 * MS, 2), 4);
}
END_TEST

START_TEST(a_partition_that_comes_back_has_the_same_sides) {
    struct fault_config *fault = partition_at("cut", 100 * MS, 50 * MS, PARTITION_GROUPS);
    fault->groups = two_groups;
    fault->group_count = 2;
    fault->schedule = FAULT_EVERY;
    fault->every = 100 * MS;
    run();
    expect_sides("01|234");
    ck_assert_uint_ge(sides->stretch_count, 8);
    ck_assert_uint_eq(side_at(520 * MS, 0), 0);
    ck_assert_uint_eq(side_at(560 * MS, 0), SIDE_NONE);
    ck_assert_ptr_eq(sides->stretches[0].side_of, sides->stretches[5].side_of);
}
END_TEST

START_TEST(a_side_whose_nodes_are_all_down_has_no_clients_to_serve) {
    struct fault_config *crash = lab_add_fault(&lab, "crash", FAULT_CRASH, 50 * MS, 100 * MS);
    crash->targets = only_left;
    struct fault_config *fault = partition_at("cut", 100 * MS, 20 * MS, PARTITION_GROUPS);
    fault->groups = two_groups;
    fault->group_count = 2;
    struct fault_config *again = partition_at("again", 140 * MS, 40 * MS, PARTITION_GROUPS);
    again->groups = two_groups;
    again->group_count = 2;
    run();
    ck_assert_uint_eq(side_at(110 * MS, 0), SIDE_NONE);
    ck_assert_uint_eq(side_at(110 * MS, 2), 1);
    ck_assert_uint_eq(side_at(145 * MS, 0), 0); /* a node boots during the partition */
}
END_TEST

START_TEST(operations_are_counted_by_side) {
    struct fault_config *fault = partition_at("cut", 100 * MS, 100 * MS, PARTITION_GROUPS);
    fault->groups = two_groups;
    fault->group_count = 2;
    run();
    struct operation operations[] = {
        {.invoked = 90 * MS, .completed = 95 * MS, .process = 0, .kind = OP_READ},
        {.invoked = 110 * MS, .completed = 112 * MS, .process = 0, .kind = OP_READ},
        {.invoked = 120 * MS, .completed = 126 * MS, .process = 1, .kind = OP_READ},
        {.invoked = 130 * MS, .completed = 131 * MS, .process = 1, .kind = OP_WRITE, .outcome = OUTCOME_FAIL},
        {.invoked = 140 * MS, .completed = 141 * MS, .process = 2, .kind = OP_WRITE},
        {.invoked = 150 * MS, .completed = 155 * MS, .process = 3, .kind = OP_READ},
    };
    struct history history = {.operations = operations, .count = 6};
    struct evidence evidence = {.history = &history, .config = &config, .ended = SIM_SECOND};
    const struct judged_read reads[6] = {[1] = {.state = READ_FRESH}, [2] = {.state = READ_STALE}};
    const uint32_t count = sides->count;
    struct partition_side *items = measure_sides(&evidence, reads);
    ck_assert_uint_eq(count, 2);
    ck_assert_uint_eq(items[0].clients, 2);
    ck_assert_uint_eq(items[0].asked[OP_READ], 2);
    ck_assert_uint_eq(items[0].served[OP_READ], 2);
    ck_assert_uint_eq(items[0].asked[OP_WRITE], 1);
    ck_assert_uint_eq(items[0].served[OP_WRITE], 0);
    ck_assert(items[0].latency_p50[OP_READ] == 0.002 && items[0].latency_p99[OP_READ] == 0.006);
    ck_assert(items[0].latency_p50[OP_WRITE] < 0);
    ck_assert_uint_eq(items[0].reads, 2);
    ck_assert_uint_eq(items[0].stale_reads, 1);
    ck_assert_uint_eq(items[1].served[OP_WRITE], 1);
    ck_assert_uint_eq(items[2].asked[OP_READ], 1);
    ck_assert_uint_eq(items[2].clients, 1);
    ck_assert(items[0].lives && items[1].lives);
    free(items);
}
END_TEST

/* The sides A, B and C, D, E, from 100 ms to 200 ms. */
static struct partition_side *measure_cut(struct operation *operations, uint32_t count, enum arrivals_kind arrivals) {
    struct fault_config *fault = partition_at("cut", 100 * MS, 100 * MS, PARTITION_GROUPS);
    fault->groups = two_groups;
    fault->group_count = 2;
    run();
    workload.arrivals = arrivals;
    const struct history history = {.operations = operations, .count = count};
    struct judged_read *unjudged = calloc(count, sizeof *unjudged);
    struct partition_side *items =
        measure_sides(&(struct evidence){.history = &history, .config = &config, .ended = SIM_SECOND}, unjudged);
    free(unjudged);
    return items;
}

START_TEST(a_reply_after_the_partition_does_not_serve) {
    struct operation operations[] = {{.invoked = 110 * MS, .completed = 201 * MS},
                                     {.invoked = 120 * MS, .completed = 200 * MS},
                                     {.invoked = 190 * MS, .completed = 201 * MS}, /* too late to tell */
                                     {.invoked = 195 * MS, .completed = 196 * MS}};
    struct partition_side *items = measure_cut(operations, 4, ARRIVALS_POISSON);
    ck_assert_uint_eq(items[0].asked[OP_READ], 2);
    ck_assert_uint_eq(items[0].served[OP_READ], 1);
    ck_assert(!items[0].is_tested);
    free(items);
}
END_TEST

START_TEST(a_blocked_client_of_a_closed_load_counts_with_its_time) {
    struct operation operations[11] = {{.invoked = 99 * MS, .completed = 300 * MS, .process = 1}};
    for (int i = 1; i <= 10; i++) {
        operations[i] = (struct operation){.invoked = (90 + 10 * i) * MS, .completed = (100 + 10 * i) * MS};
    }
    struct partition_side *items = measure_cut(operations, 11, ARRIVALS_CLOSED);
    ck_assert_uint_eq(items[0].served[OP_READ], 10);
    ck_assert_double_eq_tol(partition_side_share(&items[0], OP_READ), 0.5, 1e-12);
    free(items);
}
END_TEST

START_TEST(a_side_without_clients_is_judged_by_attempts) {
    struct operation operations[] = {{.invoked = 110 * MS, .completed = 115 * MS, .process = 3, .served_by = B},
                                     {.invoked = 120 * MS, .completed = 125 * MS, .process = 3, .served_by = C},
                                     {.invoked = 130 * MS, .completed = 135 * MS, .process = 3, .served_by = C},
                                     {.invoked = 140 * MS, .completed = 145 * MS, .process = 3, .served_by = C}};
    struct client_attempt sent[] = {
        {110 * MS, 0, A, ATTEMPT_FIRST, ATTEMPT_REACHABLE}, {112 * MS, 0, B, ATTEMPT_REDIRECT, ATTEMPT_REACHABLE},
        {120 * MS, 1, A, ATTEMPT_FIRST, ATTEMPT_REACHABLE}, {122 * MS, 1, C, ATTEMPT_REDIRECT, ATTEMPT_REACHABLE},
        {130 * MS, 2, A, ATTEMPT_FIRST, ATTEMPT_REACHABLE}, {132 * MS, 2, C, ATTEMPT_HEDGE, ATTEMPT_REACHABLE},
        {140 * MS, 3, A, ATTEMPT_FIRST, ATTEMPT_DOWN},      {142 * MS, 3, C, ATTEMPT_RETRY, ATTEMPT_REACHABLE}};
    for (size_t i = 0; i < 4; i++) {
        operations[i].kind = OP_WRITE;
    }
    attempts = (struct client_attempts){.items = sent, .count = 8};
    struct partition_side *items = measure_cut(operations, 4, ARRIVALS_POISSON);
    ck_assert_uint_eq(items[0].asked[OP_WRITE], 2); /* neither the overtaken one, nor that to a node that is down */
    ck_assert_uint_eq(items[0].served[OP_WRITE], 1);
    ck_assert_uint_eq(items[1].served[OP_WRITE], 3);
    ck_assert(items[0].is_by_attempts && items[0].is_tested && items[1].is_tested);
    free(items);
}
END_TEST

START_TEST(a_side_that_was_only_asked_to_read_is_not_tested) {
    struct operation operations[] = {{.invoked = 110 * MS, .completed = 111 * MS, .process = 0},
                                     {.invoked = 120 * MS, .completed = 121 * MS, .process = 2},
                                     {.invoked = 130 * MS, .completed = 131 * MS, .process = 2, .kind = OP_WRITE}};
    struct partition_side *items = measure_cut(operations, 3, ARRIVALS_POISSON);
    ck_assert(!items[0].is_tested && !items[1].is_tested);
    free(items);
}
END_TEST

/* ---- Random operations, counted for each side in the simplest way ---- */

enum { RANDOM = 400 };
static struct operation made[RANDOM];

/* The first stretch that the operation overlaps with; NULL: none. */
static const struct side_stretch *stretch_of(const struct operation *operation) {
    for (uint32_t i = 0; i < sides->stretch_count; i++) {
        if (sides->stretches[i].from < operation->completed && operation->invoked < sides->stretches[i].until) {
            return operation->kind != OP_RECEIVE ? &sides->stretches[i] : NULL;
        }
    }
    return NULL;
}

/* Returns the index of the operation's side. The last index is for clients on no side. */
static uint32_t place_of(const struct operation *operation) {
    const uint16_t side = stretch_of(operation)->side_of[NODES + operation->process];
    return side != SIDE_NONE ? side : sides->count;
}

static bool is_served(const struct operation *it) {
    return it->outcome == OUTCOME_OK && it->completed - it->invoked <= 20 * MS &&
           it->completed <= stretch_of(it)->until;
}

static bool is_counted(uint32_t index, uint32_t place) {
    const struct side_stretch *stretch = stretch_of(&made[index]);
    if (stretch == NULL || place_of(&made[index]) != place) {
        return false;
    }
    for (uint32_t i = index; 2 * made[i].invoked > stretch->from + stretch->until; i--) {
        if (stretch_of(&made[i]) == stretch && place_of(&made[i]) == place && made[i].completed > stretch->until) {
            return false;
        }
    }
    return made[index].invoked >= stretch->from || !is_served(&made[index]);
}

/* The smallest latency that at least `permille` per thousand of the operations of this kind and side did not exceed; -1
 * if there are none. */
static double find_quantile(uint32_t place, uint32_t kind, uint32_t permille) {
    sim_time best = SIM_NEVER;
    uint32_t all = 0;
    for (uint32_t i = 0; i < RANDOM; i++) {
        all += is_counted(i, place) && made[i].kind == kind && is_served(&made[i]);
    }
    for (uint32_t i = 0; i < RANDOM; i++) {
        sim_time latency = made[i].completed - made[i].invoked;
        uint32_t faster = 0;
        for (uint32_t k = 0; k < RANDOM; k++) {
            faster += is_counted(k, place) && made[k].kind == kind && is_served(&made[k]) &&
                      made[k].completed - made[k].invoked <= latency;
        }
        bool is_one = is_counted(i, place) && made[i].kind == kind && is_served(&made[i]);
        best = is_one && 1000 * faster >= permille * all && latency < best ? latency : best;
    }
    return all > 0 ? (double)best / 1e9 : -1;
}

static void expect_counts(const struct partition_side *side, uint32_t place) {
    bool has_asked[CLIENTS] = {false};
    uint32_t reads = 0, stale = 0, clients = 0;
    for (uint32_t kind = OP_READ; kind <= OP_WRITE; kind++) {
        uint64_t asked = 0, served = 0;
        for (uint32_t i = 0; i < RANDOM; i++) {
            if (is_counted(i, place) && made[i].kind == kind) {
                asked++;
                served += is_served(&made[i]);
                reads += is_served(&made[i]) && kind == OP_READ;
                stale += is_served(&made[i]) && kind == OP_READ && i % 3 == 0;
                clients += !has_asked[made[i].process];
                has_asked[made[i].process] = true;
            }
        }
        ck_assert_uint_eq(side->asked[kind], asked);
        ck_assert_uint_eq(side->served[kind], served);
        ck_assert_double_eq(side->latency_p50[kind], find_quantile(place, kind, 500));
        ck_assert_double_eq(side->latency_p99[kind], find_quantile(place, kind, 990));
    }
    ck_assert_uint_eq(side->reads, reads);
    ck_assert_uint_eq(side->stale_reads, stale);
    ck_assert_uint_eq(side->clients, clients);
}

START_TEST(random_operations_are_counted_by_side) {
    static const enum operation_kind kinds[] = {OP_READ, OP_READ, OP_WRITE, OP_RECEIVE};
    /* The pause happens twice, and separates no nodes. */
    struct fault_config *pause = lab_add_fault(&lab, "pause", FAULT_PAUSE, 20 * MS, MS);
    pause->targets = only_a;
    pause->schedule = FAULT_EVERY;
    pause->every = 30 * MS;
    pause->count = 2;
    struct fault_config *first = partition_at("first", 200 * MS, 200 * MS, PARTITION_GROUPS);
    first->groups = two_groups;
    first->group_count = 2;
    struct fault_config *second = partition_at("second", 600 * MS, 100 * MS, PARTITION_ISOLATE);
    second->groups = &only_a;
    second->group_count = 1;
    /* Ends together with the second. */
    struct fault_config *third = partition_at("third", 650 * MS, 50 * MS, PARTITION_GROUPS);
    third->groups = two_groups;
    third->group_count = 2;
    run();
    workload.policy.deadline = 20 * MS;
    struct draw draw = draw_at(draw_key(8, DRAW_TEST, 1), 0);
    struct history history = {.operations = made, .count = RANDOM};
    struct evidence evidence = {.history = &history, .config = &config, .ended = SIM_SECOND};
    static struct judged_read reads[RANDOM];
    for (uint32_t i = 0; i < RANDOM; i++) {
        made[i] = (struct operation){.invoked = i * SIM_SECOND / RANDOM,
                                     .process = (uint32_t)draw_below(&draw, CLIENTS),
                                     .kind = (uint8_t)kinds[draw_below(&draw, 4)],
                                     .outcome = draw_below(&draw, 4) == 0 ? OUTCOME_FAIL : OUTCOME_OK};
        made[i].completed = made[i].invoked + draw_between(&draw, 1, 30) * MS;
        if (made[i].kind == OP_READ) {
            reads[i].state = i % 3 == 0 ? READ_STALE : READ_FRESH;
        }
    }
    const uint32_t count = sides->count;
    struct partition_side *items = measure_sides(&evidence, reads);
    expect_sides("01|234|0|1234|1");
    ck_assert_int_eq(sides->stretches[0].from, 200 * MS);
    ck_assert_uint_eq(count, 5);
    for (uint32_t place = 0; place <= count; place++) {
        expect_counts(&items[place], place);
    }
    free(items);
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("sides");
    TCase *all = tcase_create("partitions");
    tcase_add_checked_fixture(all, prepare, clean_up);
    tcase_add_test(all, groups_are_sides_and_clients_go_with_their_region);
    tcase_add_test(all, a_node_in_no_group_joins_the_sides);
    tcase_add_test(all, a_cut_in_one_direction_parts_too);
    tcase_add_test(all, two_partitions_at_once_make_smaller_sides);
    tcase_add_test(all, a_partition_that_comes_back_has_the_same_sides);
    tcase_add_test(all, a_side_whose_nodes_are_all_down_has_no_clients_to_serve);
    tcase_add_test(all, operations_are_counted_by_side);
    tcase_add_test(all, a_reply_after_the_partition_does_not_serve);
    tcase_add_test(all, a_blocked_client_of_a_closed_load_counts_with_its_time);
    tcase_add_test(all, a_side_without_clients_is_judged_by_attempts);
    tcase_add_test(all, a_side_that_was_only_asked_to_read_is_not_tested);
    tcase_add_test(all, random_operations_are_counted_by_side);
    suite_add_tcase(suite, all);
    return suite;
}
