#include "tests/search/hunt/drawn_models.h"

#include <stddef.h>
#include <string.h>

static void start(struct node *node, void *state) {
    (void)node;
    (void)state;
}

static void on_message(struct node *node, void *state, const struct message *message) {
    (void)node;
    (void)state;
    (void)message;
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    (void)node;
    (void)state;
    (void)timer;
}

static void on_request(struct node *node, void *state, const struct request *request) {
    (void)node;
    (void)state;
    (void)request;
}

static enum admin_answer on_admin(struct node *node, void *state, const struct admin_request *request) {
    (void)node;
    (void)state;
    (void)request;
    return ADMIN_REFUSED;
}

static bool peek(const void *state, uint64_t key, int64_t *value) {
    (void)state;
    (void)key;
    (void)value;
    return false;
}

/* ---- Parameters of each type ---- */

struct params {
    sim_time election[2], heartbeat, per;
    int64_t batch, window, replicas, drift_ppm, page, topics, most;
    double share;
    int32_t reads, bug;
    bool votes_first;
};

#define AT(member) offsetof(struct params, member)
static const char *const reads[] = {"log", "lease", "local", NULL}, *const bugs[] = {"none", "B1", NULL};
static const struct parameter store_parameters[] = {
    {.name = "election", .type = PARAM_DURATION_RANGE, .offset = AT(election), .preset = "[\"150ms\", \"300ms\"]"},
    {.name = "heartbeat", .type = PARAM_DURATION, .offset = AT(heartbeat), .preset = "\"50ms\""},
    {.name = "batch", .type = PARAM_COUNT, .offset = AT(batch), .preset = "64", .low = 1, .high = 1000},
    {.name = "window", .type = PARAM_COUNT, .offset = AT(window), .preset = "0", .low = 0, .high = 100},
    {.name = "replicas", .type = PARAM_COUNT, .offset = AT(replicas), .preset = "3", .low = 1, .high = 5},
    {.name = "max_clock_drift_ppm", .type = PARAM_COUNT, .offset = AT(drift_ppm), .preset = "1000", .high = 500000},
    {.name = "page", .type = PARAM_BYTES, .offset = AT(page), .preset = "\"64KB\"", .low = 16, .high = 1e9},
    {.name = "share", .type = PARAM_SHARE, .offset = AT(share), .preset = "0.5"},
    {.name = "reads", .type = PARAM_CHOICE, .offset = AT(reads), .preset = "\"log\"", .choices = reads},
    {.name = "votes_first", .type = PARAM_FLAG, .offset = AT(votes_first), .preset = "true"},
    {.name = "bug", .type = PARAM_CHOICE, .offset = AT(bug), .preset = "\"none\"", .choices = bugs},
    {.name = NULL},
};
static const struct parameter queue_parameters[] = {
    {.name = "topics", .type = PARAM_COUNT, .offset = AT(topics), .preset = "1", .low = 1, .high = 9}, {.name = NULL}};
static const struct parameter feed_parameters[] = {
    {.name = "reads", .type = PARAM_CHOICE, .offset = AT(reads), .preset = "\"log\"", .choices = reads},
    {.name = NULL}};
static const struct parameter limiter_parameters[] = {
    {.name = "most", .type = PARAM_COUNT, .offset = AT(most), .preset = "10", .low = 1, .high = 100},
    {.name = "per", .type = PARAM_DURATION, .offset = AT(per), .preset = "\"1s\""},
    {.name = NULL}};
static const struct parameter no_parameters[] = {{.name = NULL}};

/* ---- Claims ---- */

static const char *const store_promises[] = {"reads", NULL};

static bool store_claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct params *params = given;
    (void)nodes;
    return strcmp(claim->check, "linearizable") != 0 || params->reads != 2;
}

#define MACHINES "partition crash restart pause clock-drift slow-node degrade drop-messages kill-process"
#define ALL                                                                                                            \
    MACHINES " lose-disk torn-write corrupt-disk slow-disk stall-disk lying-sync full-disk clock-jump member-add "     \
             "member-remove transfer-leader refuse learner-add replace"
static const struct claim store_claims[] = {{"linearizable", ALL, "reads is local"},
                                            {"progress", ALL, NULL},
                                            {"stable-leader", ALL, NULL},
                                            {"convergence", MACHINES, NULL},
                                            {NULL, NULL, NULL}};
static const struct boundary store_boundaries[] = {
    {"linearizable", "clock-drift", "reads=lease", "A lease lasts longer on a slow clock."},
    {"linearizable", NULL, "reads=local", "Nobody is asked."},
    {NULL, NULL, NULL, NULL}};
/* Both claims hold under the same faults, which do not include partitions. */
static const struct claim guard_claims[] = {
    {"linearizable", "crash pause", NULL}, {"election-safety", "crash pause", NULL}, {NULL, NULL, NULL}};
static const struct claim machine_claims[] = {
    {"detection", MACHINES, NULL}, {"exactly-once", MACHINES, NULL}, {NULL, NULL, NULL}};
static const struct claim limiter_claims[] = {{"rate-limit", MACHINES, NULL}, {NULL, NULL, NULL}};

/* ---- The models ---- */

static const struct message_type messages[] = {
    {"vote", "a request for a vote"}, {"append", "brings entries"}, {NULL, NULL}};
static const char *const timers[] = {"tick", NULL}, *const records[] = {NULL};

#define MODEL(model_name, model_parameters, served)                                                                    \
    .abi = SPACELIKE_ABI, .name = model_name, .summary = "is drawn", .source = "this test", .state_bytes = 8,          \
    .params_bytes = sizeof(struct params), .parameters = model_parameters, .messages = messages, .timers = timers,     \
    .records = records, .operations = served, .start = start, .message = on_message, .timer = on_timer,                \
    .request = on_request, .admin = on_admin, .peek = peek

#define MESSAGES (1u << OP_SEND | 1u << OP_RECEIVE | 1u << OP_ACKNOWLEDGE | 1u << OP_TRANSACTION)
#define FEED (1u << OP_POST | 1u << OP_LOAD | 1u << OP_FOLLOW | 1u << OP_UNFOLLOW | 1u << OP_RETRACT)
#define QUESTIONS                                                                                                      \
    (1u << OP_ASK_ORDER | 1u << OP_ASK_TIMELINE | 1u << OP_ASK_FRIENDS | 1u << OP_ASK_PURCHASES | 1u << OP_ASK_HOME)

static const struct model store = {
    MODEL("store-model", store_parameters, OPERATIONS_ON_KEYS | 1u << OP_TRANSACTION | 1u << OP_LOWER),
    .has_leader = true,
    .has_versions = true,
    .has_lifetimes = true,
    .promises = store_promises,
    .claims = store_claims,
    .claim_stands = store_claim_stands,
    .boundaries = store_boundaries};
static const struct model queue = {MODEL("queue-model", queue_parameters, MESSAGES), .has_groups = true,
                                   .claims = machine_claims};

static bool acts_at_client(const void *params) {
    (void)params;
    return true;
}

/* Clients of the library run code of their own, and a topic exists once a request names it. */
static const struct model library = {MODEL("library-model", no_parameters, MESSAGES), .acts_at_client = acts_at_client};

static const struct model_use feed_uses[] = {
    {.name = "posts", .meaning = "keeps posts", .operations = OPERATIONS_ON_KEYS},
    {.name = "events", .meaning = "passes posts on", .operations = MESSAGES},
    {.name = NULL}};
static const struct companion feed_companions[] = {{0, "reads=lease", "store-model", "reads=lease batch=7"},
                                                   {0, NULL, "store-model", NULL},
                                                   {1, "reads=local", "library-model", NULL},
                                                   {0, NULL, NULL, NULL}};
static const struct model feed = {MODEL("feed-model", feed_parameters, FEED), .uses = feed_uses,
                                  .companions = feed_companions};

static const struct model ids = {MODEL("ids-model", no_parameters, 1u << OP_ID), .is_single = true};
static const struct model shop = {MODEL("shop-model", no_parameters, 1u << OP_ORDER)};
static const struct model answers = {MODEL("answers-model", no_parameters, QUESTIONS)};
static const struct model limiter = {MODEL("limiter-model", limiter_parameters, 1u << OP_REQUEST),
                                     .claims = limiter_claims};

static const struct model guard = {MODEL("guard-model", no_parameters, 1u << OP_READ | 1u << OP_WRITE),
                                   .claims = guard_claims};

static bool home(const void *state, const void *params, uint64_t key, uint32_t *use, uint64_t *since) {
    (void)state;
    (void)params;
    (void)key;
    (void)use;
    (void)since;
    return false;
}

static const struct model_use spread_uses[] = {{.name = "*", .meaning = "store one part each", .is_passed_on = true},
                                               {.name = NULL}};
static const struct model spread = {MODEL("spread-model", no_parameters, 1u << OP_READ | 1u << OP_WRITE),
                                    .uses = spread_uses, .home = home};

const struct model *const drawn_models[DRAWN_COUNT] = {
    [DRAWN_STORE] = &store, [DRAWN_QUEUE] = &queue,     [DRAWN_FEED] = &feed,       [DRAWN_IDS] = &ids,
    [DRAWN_SHOP] = &shop,   [DRAWN_ANSWERS] = &answers, [DRAWN_LIMITER] = &limiter, [DRAWN_SPREAD] = &spread,
    [DRAWN_GUARD] = &guard, [DRAWN_LIBRARY] = &library};
