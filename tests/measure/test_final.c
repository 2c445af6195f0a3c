/* Tests which final values count: the leader's, the replicas', or those of a system in front of them. Also tests the
 * outcomes of orders with parts in several systems. */
#include "sim/measure/internal.h"
#ifndef CORE_ALONE
#include "sim/ext/models/measure/orders.h"
#endif

#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

enum { STORE_1, STORE_2, STORE_3, FRONT_1, FRONT_2, BESIDE, SHOP_1, NODES, STORE = 0, FRONT, OTHER, SHOP, SYSTEMS };
enum { NOWHERE, EVERYWHERE, ZERO, PENDING, DOUBLE, KEYS };
#define NONE (-1)

/* Values by key and node. The front system has not yet passed on all of its writes. */
static const int64_t held[KEYS][NODES] = {[NOWHERE] = {NONE, NONE, NONE, NONE, NONE, 70, NONE},
                                          [EVERYWHERE] = {11, 12, 13, NONE, NONE, 71, NONE},
                                          [ZERO] = {0, NONE, 0, NONE, NONE, 72, NONE},
                                          [PENDING] = {21, 22, 23, 24, 25, 73, NONE},
                                          [DOUBLE] = {31, 32, NONE, NONE, NONE, 74, NONE}};

/* ---- Orders: each has the amount 10 in another system, and a charge in the store ---- */

enum { ORDER_KEYS = 100, CHARGE_KEYS = 200 };

#ifndef CORE_ALONE
static const struct {
    enum outcome outcome;
    int64_t result, order, charge;
    sim_time completed; /* in seconds; the run ends after 100 s */
    enum order_fate fate;
} orders[] = {{OUTCOME_OK, 1, 10, 10, 50, ORDER_IS_RIGHT},   {OUTCOME_OK, 1, 10, 0, 50, ORDER_IS_LOST},
              {OUTCOME_OK, 1, 0, 0, 50, ORDER_IS_LOST},      {OUTCOME_OK, 1, 20, 10, 50, ORDER_IS_DOUBLED},
              {OUTCOME_OK, 1, 10, 11, 50, ORDER_IS_DOUBLED}, {OUTCOME_OK, 0, 0, 0, 50, ORDER_IS_RIGHT}, /* refused */
              {OUTCOME_OK, 0, 0, 10, 50, ORDER_IS_STUCK},    {OUTCOME_FAIL, 0, 0, 0, 50, ORDER_IS_RIGHT},
              {OUTCOME_FAIL, 0, 10, 0, 50, ORDER_IS_STUCK},  {OUTCOME_FAIL, 0, 10, 10, 50, ORDER_IS_STUCK},
              {OUTCOME_INFO, 0, 10, 10, 50, ORDER_IS_RIGHT}, {OUTCOME_INFO, 0, 0, 0, 50, ORDER_IS_RIGHT},
              {OUTCOME_INFO, 0, 10, 0, 50, ORDER_IS_LOST},   {OUTCOME_INFO, 0, 0, 10, 50, ORDER_IS_STUCK},
              {OUTCOME_OK, 1, 10, 0, 90, ORDER_IS_LOST},     {OUTCOME_OK, 1, 10, 0, 91, ORDER_IS_FRESH}};
enum { ORDERS = sizeof orders / sizeof orders[0] };
#endif

/* ---- Systems that have the table ---- */

struct state {
    node_id id;
};

static struct node *nodes[NODES];

static void start(struct node *node, void *state) {
    ((struct state *)state)->id = node_self(node);
    nodes[node_self(node)] = node;
}

static void message(struct node *node, void *state, const struct message *received) {
    (void)node, (void)state, (void)received;
}

static void timer(struct node *node, void *state, uint32_t which) {
    (void)node, (void)state, (void)which;
}

static bool peek(const void *state, uint64_t key, int64_t *value) {
    if (key >= KEYS) {
#ifndef CORE_ALONE
        *value = key >= CHARGE_KEYS ? orders[key - CHARGE_KEYS].charge : orders[key - ORDER_KEYS].order;
#endif
        return true;
    }
    int64_t here = held[key][((const struct state *)state)->id];
    *value = here != NONE ? here : *value;
    return here != NONE;
}

/* One key has two values on each node. */
static size_t list_siblings(const void *state, uint64_t key, int64_t *values, size_t room) {
    size_t count = peek(state, key, values);
    ck_assert_uint_ge(room, 2);
    if (key == DOUBLE && count > 0) {
        values[count++] = values[0] + 100;
    }
    return count;
}

static const struct parameter no_parameters[] = {{.name = NULL}};
static const struct message_type no_messages[] = {{NULL, NULL}};
static const char *const no_names[] = {NULL};
static const struct model_use uses[] = {{.name = "store", .meaning = "", .is_passed_on = true}, {.name = NULL}};
static const struct model_use uses_of_shop[] = {
    {.name = "mail", .meaning = ""},
    {.name = "orders", .meaning = "", .order_part = "order", .order_keys = ORDER_KEYS},
    {.name = "bank", .meaning = "", .order_part = "charge", .order_keys = CHARGE_KEYS},
    {.name = "gifts", .meaning = "", .is_optional = true, .order_part = "gift", .order_keys = 0},
    {.name = NULL}};
#define MODEL                                                                                                          \
    .abi = SPACELIKE_ABI, .name = "table", .state_bytes = sizeof(struct state), .parameters = no_parameters,           \
    .messages = no_messages, .timers = no_names, .records = no_names, .start = start, .message = message,              \
    .timer = timer, .peek = peek
static const struct model plain = {MODEL}, with_siblings = {MODEL, .siblings = list_siblings},
                          led = {MODEL, .has_leader = true}, before = {MODEL, .uses = uses},
                          shop = {MODEL, .uses = uses_of_shop};

static struct system_config systems[SYSTEMS];
static struct measures measures;
static struct world *world;

static void begin(const struct model *store) {
    static const struct network_config network = {.base = {.given = PATH_LATENCY}};
    static const struct use_config use = {.name = "store", .system = STORE};
    static const struct use_config uses_given[] = {{.name = "mail", .system = FRONT},
                                                   {.name = "orders", .system = OTHER},
                                                   {.name = "bank", .system = STORE},
                                                   {.name = "gifts", .system = UINT32_MAX}};
    static struct cluster_config config;
    systems[STORE] = (struct system_config){.name = "store", .model = store, .nodes = 3, .cores = 1, .queue_limit = 9};
    systems[FRONT] = systems[OTHER] = systems[STORE];
    systems[FRONT].name = "front";
    systems[FRONT].model = &before;
    systems[FRONT].nodes = 2;
    systems[FRONT].first_node = FRONT_1;
    systems[FRONT].uses = &use;
    systems[FRONT].use_count = 1;
    systems[OTHER].name = "other";
    systems[OTHER].model = &plain;
    systems[OTHER].nodes = 1;
    systems[OTHER].first_node = BESIDE;
    systems[SHOP] = systems[OTHER];
    systems[SHOP].name = "shop";
    systems[SHOP].model = &shop;
    systems[SHOP].first_node = SHOP_1;
    systems[SHOP].uses = uses_given;
    systems[SHOP].use_count = 4;
    config =
        (struct cluster_config){.network = &network, .systems = systems, .system_count = SYSTEMS, .node_count = NODES};
    world = world_new((struct world_options){.seed = 1});
    measures = (struct measures){.cluster = cluster_new(world, &config)};
    measures.recorder = recorder_new(measures.cluster);
    cluster_start(measures.cluster);
}

/* Checks the values that count, given as a text such as "11 12 13". */
static void expect(uint32_t system, uint64_t key, bool authority, const char *wanted) {
    struct finals finals = final_values(&measures);
    struct text found = {0};
    int64_t *values = malloc(finals.most * sizeof *values);
    uint32_t count = finals.of(finals.context, system, key, authority, values);
    text_add(&found, "%s", "");
    for (uint32_t i = 0; i < count; i++) {
        text_add(&found, "%s%lld", i > 0 ? " " : "", (long long)values[i]);
    }
    ck_assert_str_eq(found.bytes, wanted);
    text_free(&found);
    free(values);
}

START_TEST(replicas_count_with_all_their_values) {
    begin(&with_siblings);
    expect(STORE, EVERYWHERE, false, "11 12 13");
    expect(STORE, EVERYWHERE, true, "11 12 13");
    expect(STORE, DOUBLE, false, "31 32"); /* a comparison of replicas looks at one value per replica */
    expect(STORE, DOUBLE, true, "31 131 32 132");
    expect(STORE, NOWHERE, true, "0");
    expect(STORE, ZERO, true, "0 0");
    cluster_crash(measures.cluster, STORE_2); /* its disk may hold values that no other node has */
    expect(STORE, NOWHERE, true, "");
    expect(STORE, NOWHERE, false, "");
    expect(STORE, ZERO, true, "");
    expect(STORE, ZERO, false, "0 0");
    expect(STORE, EVERYWHERE, true, "11 13");
    world_free(world);
}
END_TEST

START_TEST(what_was_not_passed_on_counts_first) {
    begin(&plain);
    expect(FRONT, EVERYWHERE, true, "11 12 13"); /* the front system's data is in the store */
    expect(FRONT, PENDING, true, "24 25");
    expect(STORE, PENDING, true, "24 25");
    expect(STORE, PENDING, false, "21 22 23");
    expect(OTHER, PENDING, true, "73");
    int64_t value;
    ck_assert(measures_counter(&measures, STORE, EVERYWHERE, &value) && value == 13);
    ck_assert(measures_counter(&measures, FRONT, PENDING, &value) && value == 25);
    cluster_crash(measures.cluster, FRONT_2);
    expect(STORE, PENDING, true, "24");
    cluster_crash(measures.cluster, STORE_1);
    ck_assert(!measures_counter(&measures, STORE, NOWHERE, &value));
    world_free(world);
}
END_TEST

START_TEST(a_leader_that_works_decides) {
    begin(&led);
    expect(STORE, EVERYWHERE, true, "11 12 13"); /* it has worked without a leader so far */
    node_probe(nodes[STORE_2], PROBE_ROLE, ROLE_LEADER, 0, 0);
    node_probe(nodes[STORE_2], PROBE_ROLE, ROLE_FOLLOWER, 0, 0);
    expect(STORE, EVERYWHERE, true, ""); /* there is no leader */
    expect(STORE, EVERYWHERE, false, "11 12 13");
    node_probe(nodes[STORE_2], PROBE_ROLE, ROLE_LEADER, 1, 0);
    expect(STORE, EVERYWHERE, true, "12"); /* until a node reports a commit, every leader counts */
    expect(STORE, ZERO, true, "0");
    expect(STORE, EVERYWHERE, false, "11 12 13");
    node_probe(nodes[STORE_3], PROBE_COMMIT, 5, 1, 0);
    expect(STORE, EVERYWHERE, true, ""); /* from now on, only leaders that have committed count */
    node_probe(nodes[STORE_2], PROBE_COMMIT, 5, 1, 0);
    expect(STORE, EVERYWHERE, true, "12");
    world_free(world);
}
END_TEST

#ifndef CORE_ALONE
static void expect_fates(bool is_charge_known) {
    static struct operation operations[ORDERS + 1];
    static const struct workload_config workload = {.name = "", .target = SHOP};
    static const struct measures_config config = {.workloads = &workload, .workload_count = 1};
    const struct history history = {.operations = operations, .count = ORDERS + 1};
    operations[ORDERS] = (struct operation){.kind = OP_READ};
    for (uint32_t i = 0; i < ORDERS; i++) {
        operations[i] = (struct operation){.kind = OP_ORDER,
                                           .key = i,
                                           .value = 10,
                                           .completed = orders[i].completed * SIM_SECOND,
                                           .outcome = (uint8_t)orders[i].outcome,
                                           .result = orders[i].result};
    }
    measures.evidence = (struct evidence){.history = &history, .config = &config, .ended = 100 * SIM_SECOND};
    uint8_t *fates = orders_trace(&measures);
    for (uint32_t i = 0; i < ORDERS; i++) {
        bool is_known = is_charge_known || orders[i].order > 10;
        ck_assert_int_eq(fates[i], is_known ? orders[i].fate : ORDER_IS_UNKNOWN);
    }
    ck_assert_int_eq(fates[ORDERS], ORDER_IS_NONE);
    free(fates);
}

START_TEST(an_order_is_judged_by_all_its_parts) {
    struct order_part parts[ORDER_PARTS_MOST];
    begin(&plain);
    ck_assert_uint_eq(orders_parts(&measures, SHOP, 4, parts), 2); /* mail is not a part, and there are no gifts */
    ck_assert(strcmp(parts[0].name, "order") == 0 && parts[0].system == OTHER && parts[0].is_known);
    ck_assert(strcmp(parts[1].name, "charge") == 0 && parts[1].system == STORE && parts[1].is_known);
    ck_assert(parts[0].amount == 10 && parts[1].amount == 11);
    ck_assert_uint_eq(orders_parts(&measures, OTHER, PENDING, parts), 1); /* it stores its orders itself */
    ck_assert(parts[0].system == OTHER && parts[0].amount == 73);
    expect_fates(true);
    for (node_id id = STORE_1; id <= STORE_3; id++) {
        cluster_crash(measures.cluster, id);
    }
    for (node_id id = FRONT_1; id <= FRONT_2; id++) { /* the front may hold charges too */
        cluster_crash(measures.cluster, id);
    }
    expect_fates(false);
    world_free(world);
}
END_TEST
#endif

static Suite *make_suite(void) {
    Suite *suite = suite_create("final");
    TCase *tests = tcase_create("values");
    tcase_add_test(tests, replicas_count_with_all_their_values);
    tcase_add_test(tests, what_was_not_passed_on_counts_first);
    tcase_add_test(tests, a_leader_that_works_decides);
#ifndef CORE_ALONE
    tcase_add_test(tests, an_order_is_judged_by_all_its_parts);
#endif
    suite_add_tcase(suite, tests);
    return suite;
}
