#include "tests/measure/scripted.h"

#include <assert.h>
#include <check.h>
#include <math.h>

#define MS SIM_MILLISECOND
enum { OPEN = -1 };

struct scripted scripted;

/* ---- The systems ---- */

enum { SEND = PROBE_KIND_COUNT, LOG }; /* script actions: send b bytes to node a; append a log record of 8 bytes */

static const struct line {
    int at;
    node_id node;
    int what; /* a probe, or one of the above */
    uint64_t a, b;
} script[] = {
    {200, SHOP_1, PROBE_ROLE, ROLE_LEADER, 7},
    {300, SHOP_1, PROBE_COMMIT, 1, 7},
    {500, STORE_1, PROBE_ROLE, ROLE_LEADER, 1},
    {600, STORE_1, PROBE_COMMIT, 1, 1},
    {700, STORE_1, PROBE_MEASURE, 0, 9000000000},
    {700, STORE_1, SEND, STORE_3, 50},
    {1500, STORE_2, SEND, STORE_3, 100},
    {2000, STORE_1, PROBE_MEASURE, 0, 100000000},
    {2000, STORE_2, PROBE_MEASURE, 0, 300000000},
    {2000, STORE_1, PROBE_ENTER, 77, 1},
    {2000, STORE_1, PROBE_ENTER, 79, 3},
    {2000, STORE_2, PROBE_ENTER, 78, 2},
    {2100, STORE_1, PROBE_LEAVE, 79, 3},
    {2500, SHOP_1, PROBE_MEASURE, 0, 200000000},
    {2900, STORE_1, PROBE_COMMIT, 10, 1},
    {2900, STORE_1, PROBE_APPLY, 10, 0},
    {2900, STORE_2, PROBE_APPLY, 10, 0},
    {2900, STORE_3, PROBE_APPLY, 10, 0},
    /* 3000: store/1 crashes for 2 s; 4000: store/2 likewise */
    {3200, STORE_3, PROBE_SUSPECT, STORE_1, SUSPECT_FAILED},
    {3400, STORE_3, PROBE_ROLE, ROLE_LEADER, 2},
    {3500, STORE_3, PROBE_COMMIT, 11, 2},
    {3500, STORE_3, PROBE_APPLY, 11, 0},
    {3600, STORE_2, PROBE_SUSPECT, STORE_1, SUSPECT_FAILED},
    {3700, STORE_3, PROBE_ENTER, 77, 4},
    {4100, STORE_3, PROBE_SUSPECT, STORE_1, SUSPECT_FAILED}, /* reported again, although every node already knew */
    {4100, STORE_3, PROBE_SUSPECT, STORE_2, SUSPECT_FAILED},
    {5000, STORE_3, PROBE_ENTER, 78, 5},
    {5300, STORE_1, PROBE_APPLY, 11, 0},
    {6200, STORE_2, PROBE_APPLY, 11, 0},
    {7000, STORE_3, SEND, STORE_1, 200},
    {7000, SHOP_1, SEND, SHOP_2, 400},
    {7100, STORE_3, LOG, 0, 0},
    /* 8000 to 9000: the regions are partitioned; 8500 to 9500: store/3 is isolated */
    {8200, STORE_2, SEND, STORE_1, 800}, /* it is stopped */
    {8200, STORE_2, LOG, 0, 0},
    {8600, STORE_2, PROBE_DECIDE, 5, 1},
    {8700, STORE_2, PROBE_TRUNCATE, 4, 0},
    {8700, STORE_1, PROBE_VOTE, STORE_2, 3},
    {9400, STORE_3, PROBE_APPLY, 12, 0},
    {9600, STORE_1, PROBE_APPLY, 12, 0},
    {9900, STORE_2, PROBE_APPLY, 12, 0},
    {9950, STORE_2, PROBE_SNAPSHOT, 12, 0}, /* a snapshot of the entries that it has applied */
    {9950, STORE_1, PROBE_SNAPSHOT, 15, 0},
    {12000, SHOP_1, PROBE_ROLE, ROLE_FOLLOWER, 7},
    {12100, SHOP_2, PROBE_COMMIT, 2, 7},
    {12100, SHOP_2, PROBE_ROLE, ROLE_LEADER, 8},
    {12200, SHOP_2, PROBE_ROLE, ROLE_LEADER, 9}, /* stays leader in a higher term */
    {12250, SHOP_2, PROBE_ROLE, ROLE_LEADER, 9}, /* reports that again */
    /* No new entry, but the leader counts as working from now on. */
    {12300, SHOP_2, PROBE_COMMIT, 2, 9},
    {13000, SHOP_2, PROBE_SUSPECT, SHOP_1, SUSPECT_FAILED}, /* it is up */
    {13000, STORE_3, PROBE_REACH, 90, 0},
    {13050, STORE_1, PROBE_SUSPECT, STORE_2, SUSPECT_SUSPECTED}, /* no alarm yet */
    {13100, STORE_3, PROBE_REACH, 90, 10},
    {13200, STORE_3, PROBE_REACH, 90, 10}, /* said again */
    {13300, STORE_3, PROBE_REACH, 90, 40},
    {13400, STORE_3, PROBE_REACH, 91, 5}, /* no node reported when this item was created */
    {19000, STORE_1, PROBE_ROLE, ROLE_CANDIDATE, 3},
    {19100, STORE_1, PROBE_SNAPSHOT, 15, 0}, /* it already has this one */
    {19100, STORE_1, PROBE_ROLE, ROLE_FOLLOWER, 3},
};
enum { LINES = sizeof script / sizeof script[0] };

struct state {
    node_id id;
};

static void say(struct node *node, const struct state *state, const struct line *line) {
    if (line->what == SEND) {
        node_send(node, (node_id)line->a, (struct outgoing){0, (uint32_t)line->b, state, sizeof *state});
    } else if (line->what == LOG) {
        node_log_append(node, &line->at, 8);
    } else {
        uint64_t readers = line->what == PROBE_REACH && line->b > 0 ? READERS : 0;
        node_probe(node, (enum probe_kind)line->what, line->a, line->b, readers);
    }
}

static void arm_next(struct node *node, const struct state *state) {
    int i = 0;
    while (i < LINES && (script[i].node != state->id || script[i].at * MS <= world_now(scripted.world))) {
        i++;
    }
    if (i < LINES) {
        node_arm(node, 0, script[i].at * MS - world_now(scripted.world));
    }
}

static void start(struct node *node, void *state) {
    ((struct state *)state)->id = node_self(node);
    arm_next(node, state);
}

static void timer(struct node *node, void *state, uint32_t number) {
    (void)number;
    for (int i = 0; i < LINES; i++) {
        if (script[i].node == ((struct state *)state)->id && script[i].at * MS == world_now(scripted.world)) {
            say(node, state, &script[i]);
        }
    }
    arm_next(node, state);
}

static void message(struct node *node, void *state, const struct message *message) {
    (void)node, (void)state, (void)message;
}

static void request(struct node *node, void *state, const struct request *request) {
    (void)node, (void)state, (void)request;
}

/* The data on the nodes at the end of the run. */
static bool peek(const void *state, uint64_t key, int64_t *value) {
    static const int64_t amounts[] = {10, 20, 0, 10, 0}; /* of orders 101 to 105 */
    node_id id = ((const struct state *)state)->id;
    if (id >= SHOP_1) {
        *value = key > 100 ? amounts[key - 101] : 0;
        return key > 100;
    }
    *value = key == 1 ? (id == STORE_2 ? 2 : 3) : key == 3 ? 5 : 0;
    return key <= 3;
}

static bool holds(const void *state, uint64_t key, uint64_t group, int64_t message) {
    (void)state, (void)key, (void)group;
    return message == 4;
}

static const struct parameter no_parameters[] = {{.name = NULL}};
static const struct message_type messages[] = {{"script.word", ""}, {NULL, NULL}};
static const char *const timers[] = {"next line", NULL};
static const char *const no_records[] = {NULL};
static const struct model_metric metrics[] = {{"work.time", ""}, {NULL, NULL}};
static const struct model model = {.abi = SPACELIKE_ABI,
                                   .name = "script",
                                   .state_bytes = sizeof(struct state),
                                   .parameters = no_parameters,
                                   .messages = messages,
                                   .timers = timers,
                                   .records = no_records,
                                   .metrics = metrics,
                                   .has_leader = true,
                                   .start = start,
                                   .message = message,
                                   .timer = timer,
                                   .request = request,
                                   .peek = peek,
                                   .holds = holds};

/* ---- Operations of clients ---- */

enum { KV_1, KV_2, PAYER = 0, SENDER = 0, CONSUMER = 1, ID_USER = 0, CALLER = 0, CLIENTS = 7 }; /* of a workload */

static struct operation operations[100];

/* In the order of invocation. */
static struct operation *add(int workload, uint32_t client, enum operation_kind kind, enum outcome outcome, int invoked,
                             int completed, uint64_t key, int64_t value) {
    assert(scripted.history.count == 0 || operations[scripted.history.count - 1].invoked <= invoked * MS);
    operations[scripted.history.count] =
        (struct operation){.invoked = invoked * MS,
                           .completed = completed == OPEN ? SIM_NEVER : completed * MS,
                           .key = key,
                           .value = kind == OP_READ ? 0 : value,
                           .result = kind == OP_READ || kind == OP_ORDER ? value : 0,
                           .process = scripted.workloads[scripted.place[workload]].first_client - NODES + client,
                           .served_by = NODE_NONE,
                           .kind = (uint8_t)kind,
                           .outcome = (uint8_t)outcome,
                           .workload = scripted.place[workload]};
    return &operations[scripted.history.count++];
}

static void add_data(void) {
    add(KV, KV_1, OP_WRITE, OUTCOME_OK, 500, 510, 1, 1);
    add(KV, KV_1, OP_WRITE, OUTCOME_OK, 1500, 1520, 1, 2);
    add(KV, KV_1, OP_READ, OUTCOME_OK, 2000, 2010, 1, 1)->offset = 1; /* stale for 480 ms */
    add(KV, KV_1, OP_READ, OUTCOME_OK, 2100, 2130, 1, 2)->offset = 2;
    add(KV, KV_2, OP_READ, OUTCOME_OK, 2200, 2205, 1, 0); /* two versions behind since 510 ms */
    add(KV, KV_2, OP_READ, OUTCOME_FAIL, 3000, 3100, 1, 0);
    add(KV, KV_2, OP_READ, OUTCOME_INFO, 3200, 4900, 1, 0);
    add(KV, KV_1, OP_READ, OUTCOME_OK, 5200, 5210, 1, 2)->stands_for = 10; /* the outage since 2205 ms ends */
    add(KV, KV_1, OP_WRITE, OUTCOME_INFO, 5500, 6000, 1, 3);               /* it happened */
    add(KV, KV_2, OP_READ, OUTCOME_OK, 6100, 6110, 1, 2);
    add(KV, KV_1, OP_WRITE, OUTCOME_FAIL, 8100, 8200, 3, 4); /* on the side of store/1 */
    add(KV, KV_2, OP_WRITE, OUTCOME_OK, 8300, 8310, 3, 5);   /* on the other side */
    add(KV, KV_2, OP_READ, OUTCOME_OK, 9700, 9710, 3, 5);
    add(KV, KV_1, OP_READ, OUTCOME_OK, 9800, 10500, 1, 3); /* after its deadline */
}

static void add_orders(void) {
    static const enum outcome outcomes[] = {OUTCOME_OK, OUTCOME_OK, OUTCOME_OK, OUTCOME_FAIL, OUTCOME_INFO};
    for (int i = 1; i <= 5; i++) { /* the first one comes last */
        int order = i % 5;
        add(PAY, PAYER, OP_ORDER, outcomes[order], 10600 + 20 * i, 10610 + 20 * i, 101 + (uint64_t)order, 10);
    }
    add(KV, KV_1, OP_WRITE, OUTCOME_OK, 11000, 11010, 2, 6); /* lost */
}

/* Message 1 is handled twice, 2 is handled again after a crash, 3 is lost, 4 waits, and 6 overtakes 5. */
static void add_messages(void) {
    static const struct {
        int64_t message;
        int invoked, completed;
        enum outcome outcome;
    } work[] = {{1, 14300, 14350, OUTCOME_OK}, {1, 14360, 14370, OUTCOME_OK}, {2, 14380, 14400, OUTCOME_INFO},
                {2, 14410, 14450, OUTCOME_OK}, {6, 14460, 14480, OUTCOME_OK}, {5, 14490, 14510, OUTCOME_OK}};
    add(MAIL, CONSUMER, OP_RECEIVE, OUTCOME_OK, 14000, 14001, 9, 0)->expected = 1;
    for (int i = 1; i <= 6; i++) {
        add(MAIL, SENDER, OP_SEND, OUTCOME_OK, 14100 + 20 * i, 14110 + 20 * i, 9, i)->expected = 7;
    }
    for (int i = 0; i < 6; i++) {
        add(MAIL, CONSUMER, OP_HANDLE, work[i].outcome, work[i].invoked, work[i].completed, 9, work[i].message)
            ->expected = 1;
    }
}

static void add_ids(void) {
    static const int64_t ids[] = {5, 10, 6, 10, 8};
    for (int i = 0; i < 5; i++) {
        struct operation_part id = {.value = ids[i]};
        add(IDS, ID_USER, OP_ID, OUTCOME_OK, 15000 + 10 * i, 15005 + 10 * i, 0, 0)->result =
            cluster_parts_add(scripted.cluster, &id, 1);
    }
}

/* Two requests a second are allowed. */
static void add_limited(void) {
    for (int i = 0; i < 4; i++) {
        add(LIMITED, CALLER, OP_REQUEST, OUTCOME_OK, 16000 + 50 * i, 16010 + 50 * i, 1, 0);
    }
    add(LIMITED, CALLER, OP_REQUEST, OUTCOME_FAIL, 16300, 16310, 1, 0);
    add(KV, KV_2, OP_READ, OUTCOME_OK, 16350, 16360, 3, 5);
    add(LIMITED, CALLER, OP_REQUEST, OUTCOME_FAIL, 18000, 18010, 1, 0); /* wrongly */
    add(KV, KV_2, OP_READ, OUTCOME_OK, 18050, 18060, 3, 5);
    add(KV, KV_2, OP_READ, OUTCOME_INFO, 20800, OPEN, 1, 0);
}

/* ---- The run ---- */

static const char *const regions[] = {"a", "b"};
static const sim_time round_trip[] = {2 * MS, 2 * MS, 2 * MS, 2 * MS};
static const uint32_t regions_of_store[] = {0, 1, 1}, regions_of_shop[] = {0, 1};
static uint32_t regions_of_clients[CLIENTS];
static const char *const client_names[CLIENTS] = {"1", "2", "3", "4", "5", "6", "7"};
static const struct network_config network = {
    .base = {.given = PATH_LATENCY | PATH_LOSS | PATH_DUPLICATE | PATH_BANDWIDTH | PATH_ORDERED,
             .latency = {.kind = DIST_CONSTANT, .a = MS}},
    .regions = regions,
    .region_count = 2,
    .round_trip = round_trip};
static const struct selector first = {SELECT_NODE, STORE_1, 0}, second = {SELECT_NODE, STORE_2, 0},
                             third = {SELECT_NODE, STORE_3, 0};
static const struct selector region_a = {SELECT_REGION, 0, 0}, region_b = {SELECT_REGION, 1, 0};
static const struct selector_group both[] = {{&region_a, 1}, {&region_b, 1}}, alone[] = {{&third, 1}};
static const struct fault_config faults[] = {
    {.name = "kill", .kind = FAULT_CRASH, .at = 3000 * MS, .length = 2000 * MS, .targets = {&first, 1}},
    {.name = "kill more", .kind = FAULT_CRASH, .at = 4000 * MS, .length = 2000 * MS, .targets = {&second, 1}},
    {.name = "cut",
     .kind = FAULT_PARTITION,
     .at = 8000 * MS,
     .length = 1000 * MS,
     .form = PARTITION_GROUPS,
     .groups = both,
     .group_count = 2},
    {.name = "cut more",
     .kind = FAULT_PARTITION,
     .at = 8500 * MS,
     .length = 1000 * MS,
     .form = PARTITION_ISOLATE,
     .groups = alone,
     .group_count = 1}};

#define GIB 1073741824.0
#define PRICES                                                                                                         \
    {                                                                                                                  \
        [PRICE_NODE_HOUR] = 3600, [PRICE_CROSS_REGION_GIB] = GIB, [PRICE_NETWORK_GIB] = 2 * GIB,                       \
        [PRICE_DISK_GIB] = 3 * GIB, [PRICE_MILLION_SYNCS] = 5e6                                                        \
    }
static const struct tariff tariffs[SYSTEMS] = {
    [STORE] = {.prices = PRICES, .servers = 3}, [SHOP] = {.prices = PRICES, .servers = 2}};
static const sim_time after[] = {480 * MS, 580 * MS};

static struct system_config systems[SYSTEMS];
static struct measures_config config;

/* With `is_reversed`, the workloads are in reverse order. */
static void configure(bool is_reversed) {
    static const struct workload_config usual[WORKLOADS] = {
        {.name = "kv",
         .kind = WORKLOAD_KV,
         .target = STORE,
         .clients = 2,
         .after = after,
         .after_count = 2,
         .objective = {.share = 0.9, .period = 20 * SIM_SECOND}},
        {.name = "pay", .kind = WORKLOAD_PAYMENTS, .target = SHOP, .clients = 1},
        {.name = "mail", .kind = WORKLOAD_QUEUE, .target = SHOP, .clients = 1, .consumers = {.count = 1, .groups = 1}},
        {.name = "ids", .kind = WORKLOAD_IDS, .target = STORE, .clients = 1},
        {.name = "limited", .kind = WORKLOAD_REQUESTS, .target = STORE, .clients = 1, .limit = {2, SIM_SECOND}}};
    for (uint16_t i = 0; i < WORKLOADS; i++) {
        scripted.place[i] = is_reversed ? (uint16_t)(WORKLOADS - 1 - i) : i;
        scripted.workloads[scripted.place[i]] = usual[i];
        scripted.workloads[scripted.place[i]].keys.count = 1;
        scripted.workloads[scripted.place[i]].policy.deadline = i == KV ? 500 * MS : SIM_SECOND;
    }
    node_id next = NODES;
    for (uint32_t i = 0; i < WORKLOADS; i++) {
        scripted.workloads[i].first_client = next;
        next += workload_endpoints(&scripted.workloads[i]);
    }
    for (uint32_t i = 0; i < CLIENTS; i++) {
        regions_of_clients[i] = CONFIG_NO_REGION;
    }
    regions_of_clients[scripted.workloads[scripted.place[KV]].first_client - NODES + KV_1] = 0;
    regions_of_clients[scripted.workloads[scripted.place[KV]].first_client - NODES + KV_2] = 1;
    systems[STORE] = (struct system_config){
        .name = "store", .model = &model, .nodes = 3, .regions = regions_of_store, .cores = 1, .queue_limit = 100};
    systems[SHOP] = systems[STORE];
    systems[SHOP].name = "shop";
    systems[SHOP].nodes = 2;
    systems[SHOP].first_node = SHOP_1;
    systems[SHOP].regions = regions_of_shop;
    systems[SHOP].has_request_service = true;
    systems[SHOP].request_service = dist_constant(10 * MS);
    config = (struct measures_config){.workloads = scripted.workloads,
                                      .workload_count = WORKLOADS,
                                      .faults = faults,
                                      .fault_count = 4,
                                      .tariffs = tariffs,
                                      .warmup = WARMUP * MS,
                                      .duration = ENDED * MS,
                                      .outage_after = SIM_SECOND};
}

static void advance(sim_time until) {
    for (;;) {
        sim_time mark = measures_next_mark(scripted.measures);
        world_run(scripted.world, mark < until ? mark : until, UINT64_MAX);
        if (!world_was_interrupted(scripted.world)) {
            if (mark > until) {
                return;
            }
            measures_mark(scripted.measures);
        }
    }
}

void scripted_run(bool is_reversed) {
    configure(is_reversed);
    static struct cluster_config cluster_config;
    static struct load_config load_config;
    cluster_config = (struct cluster_config){.network = &network,
                                             .systems = systems,
                                             .system_count = SYSTEMS,
                                             .faults = faults,
                                             .fault_count = 4,
                                             .node_count = NODES,
                                             .client_count = CLIENTS,
                                             .client_regions = regions_of_clients,
                                             .client_names = client_names};
    load_config = (struct load_config){scripted.workloads, WORKLOADS, NULL, 0, ENDED * MS};
    scripted.world = world_new((struct world_options){.seed = 1, .state_bytes = 1 << 26, .record_bytes = 1 << 26});
    scripted.cluster = cluster_new(scripted.world, &cluster_config);
    struct load *load = load_new(calls_new(scripted.cluster), &load_config);
    scripted.measures = measures_new(scripted.cluster, load, &config);
    scripted.states = states_watch(scripted.cluster);
    cluster_start(scripted.cluster);
    advance(WARMUP * MS);
    cluster_reset_traffic(scripted.cluster);
    advance(2000 * MS);
    for (uint64_t i = 0; i < 2; i++) { /* the second request waits 10 ms for the core */
        cluster_request(scripted.cluster, scripted.workloads[scripted.place[PAY]].first_client, SHOP_1,
                        &(struct request){.call = i, .kind = OP_REQUEST});
    }
    advance(ENDED * MS);
    measures_finish(scripted.measures);
    scripted.history = (struct history){.operations = operations};
    add_data();
    add_orders();
    add_messages();
    add_ids();
    add_limited();
    scripted.measures->evidence.history = &scripted.history;
}

void scripted_end(void) {
    measures_free(scripted.measures);
    world_free(scripted.world);
}

void scripted_expect(const char *name, const char *window, double wanted) {
    double value;
    bool has_any = measures_value(scripted.measures, name, measures_find_window(scripted.measures, window), &value);
    ck_assert_msg(has_any == !isnan(wanted), "%s in %s has %s value", name, window, has_any ? "a" : "no");
    ck_assert_msg(!has_any || fabs(value - wanted) <= 1e-9 * (1 + fabs(wanted)), "%s in %s is %.12g and not %.12g",
                  name, window, value, wanted);
}
