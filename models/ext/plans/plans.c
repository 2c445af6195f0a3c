/* Name service records that are generated from plans, as in front of a load balancer. A planner writes one plan after
 * another, and enactors make the newest one the current plan and delete old ones. Clients that look up the record get
 * what the current plan says. The first node is the planner, the others are enactors.
 *
 * Based on the summary of the DynamoDB outage of 19 October 2025 (aws.amazon.com/message/101925): an enactor checks
 * that its plan is newer than the current one, but is late in writing it. Meanwhile, another enactor makes a newer plan
 * the current one, and deletes old plans. The late one restores its old plan, which has been deleted: the record is
 * gone, and every enactor that cannot read the current plan stops. */
#include "models/ext/plans/plans.h"

enum { KEY_COUNT = 1, KEY_NEWEST, KEY_IN_FORCE, KEY_PLANS = 1000 /* KEY_PLANS + n holds the content of plan n */ };
enum { USE_STORE };
enum { TIMER_PLAN, TIMER_ENACT, TIMER_APPLY };
enum { STREAM_TIMES };
enum { METRIC_STUCK };

/* Steps of a planner, of an enactor, and of a client's lookup. */
enum step {
    STEP_NUMBER,
    STEP_TEXT,
    STEP_ANNOUNCE,
    STEP_NEWEST,
    STEP_IN_FORCE,
    STEP_COMPARE,
    STEP_APPLY,
    STEP_CLEAN,
    STEP_LOOK,
    STEP_READ
};
enum { STEP_BITS = 4 };

enum guard { GUARD_NONE, GUARD_COMPARE };

struct plans_params {
    sim_time every;
    const struct dist *takes;
    int64_t keep;
    int32_t guard; /* enum guard */
};

struct look { /* a client's lookup, by number */
    uint64_t number;
    struct request request;
};

struct plans {
    int64_t plan, in_force; /* the plan that this node is working on, and the current plan at its last check */
    int64_t cleaned;        /* plans up to this one are deleted */
    uint64_t looks_begun;
    struct node_table looks;
};

/* ---- The store ---- */

static void send_store_request(struct node *node, enum operation_kind kind, uint64_t key, int64_t value,
                               int64_t expected, enum step step) {
    const struct request request = {.kind = kind, .key = key, .value = value, .expected = expected, .value_bytes = 64};
    node_rpc(node, USE_STORE, &request, step);
}

/* ---- Planning and enacting ---- */

/* Enactors begin one after another, spread over one period. */
static void begin(struct node *node, void *state) {
    const struct plans_params *params = node_params(node);
    (void)state;
    const sim_time phase = node_phase(node, params->every) % params->every;
    node_arm(node, node_index(node) == 0 ? TIMER_PLAN : TIMER_ENACT,
             phase + params->every / (sim_time)node_count(node) * (sim_time)node_index(node));
}

/* Between this check and the write, another enactor may change the current plan. */
static void compare(struct node *node, struct plans *plans, const struct reply *text) {
    const struct plans_params *params = node_params(node);
    if (plans->in_force != 0 && text->value == 0) {
        node_probe(node, PROBE_MEASURE, METRIC_STUCK, 1, 0);
        return;
    }
    if (plans->plan > plans->in_force) {
        node_arm(node, TIMER_APPLY, node_draw_time(node, STREAM_TIMES, params->takes));
    }
}

static void clean(struct node *node, struct plans *plans) {
    const struct plans_params *params = node_params(node);
    for (plans->cleaned = plans->cleaned < plans->plan - 100 ? plans->plan - 100 : plans->cleaned;
         plans->cleaned < plans->plan - params->keep; plans->cleaned++) {
        if (plans->cleaned >= 0) {
            send_store_request(node, OP_WRITE, KEY_PLANS + (uint64_t)plans->cleaned, 0, 0, STEP_CLEAN);
        }
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    const struct plans_params *params = node_params(node);
    struct plans *plans = state;
    if (timer == TIMER_APPLY) {
        bool compares = params->guard == GUARD_COMPARE;
        send_store_request(node, compares ? OP_CAS : OP_WRITE, KEY_IN_FORCE, plans->plan, plans->in_force, STEP_APPLY);
        return;
    }
    node_arm(node, timer, params->every);
    if (timer == TIMER_PLAN) {
        send_store_request(node, OP_INCREMENT, KEY_COUNT, 1, 0, STEP_NUMBER);
    } else if (!node_is_armed(node, TIMER_APPLY)) {
        send_store_request(node, OP_READ, KEY_NEWEST, 0, 0, STEP_NEWEST);
    }
}

static void run_next_step(struct node *node, struct plans *plans, enum step step, const struct reply *reply) {
    const struct plans_params *params = node_params(node);
    switch (step) {
    case STEP_NUMBER:
        plans->plan = reply->value;
        send_store_request(node, OP_WRITE, KEY_PLANS + (uint64_t)plans->plan, plans->plan, 0, STEP_TEXT);
        break;
    case STEP_TEXT:
        send_store_request(node, OP_WRITE, KEY_NEWEST, plans->plan, 0, STEP_ANNOUNCE);
        break;
    case STEP_NEWEST:
        plans->plan = reply->value;
        send_store_request(node, OP_READ, KEY_IN_FORCE, 0, 0, STEP_IN_FORCE);
        break;
    case STEP_IN_FORCE:
        plans->in_force = reply->value;
        send_store_request(node, OP_READ, KEY_PLANS + (uint64_t)plans->in_force, 0, 0, STEP_COMPARE);
        break;
    case STEP_COMPARE:
        compare(node, plans, reply);
        break;
    case STEP_APPLY:
        if (params->guard == GUARD_NONE || reply->value == 1) {
            clean(node, plans);
        }
        break;
    default:
        break;
    }
}

/* ---- Lookups ---- */

static void look_for(struct node *node, const struct look *look, uint64_t key, enum step step) {
    struct request request = node_step(node, &look->request, step);
    request.kind = OP_READ;
    request.key = key;
    node_rpc(node, USE_STORE, &request, look->number << STEP_BITS | step);
}

static void on_request(struct node *node, void *state, const struct request *request) {
    struct plans *plans = state;
    struct look *look = node_table_add(node, &plans->looks, ++plans->looks_begun, sizeof *look);
    look->request = *request;
    look_for(node, look, KEY_IN_FORCE, STEP_LOOK);
}

static void go_on_looking(struct node *node, struct plans *plans, enum step step, const struct reply *reply) {
    struct look *look = node_table_find(&plans->looks, reply->call >> STEP_BITS);
    if (look == NULL) {
        return;
    }
    bool is_there = reply->status == REPLY_OK && reply->value != 0;
    if (is_there && step == STEP_LOOK) {
        look_for(node, look, KEY_PLANS + (uint64_t)reply->value, STEP_READ);
        return;
    }
    node_reply(node, &look->request, (struct reply){.status = is_there ? REPLY_OK : REPLY_FAIL, .hint = NODE_NONE});
    node_table_remove(node, &plans->looks, look);
}

static void on_reply(struct node *node, void *state, const struct reply *reply) {
    enum step step = (enum step)(reply->call & ((1u << STEP_BITS) - 1));
    if (step >= STEP_LOOK) {
        go_on_looking(node, state, step, reply);
    } else if (reply->status == REPLY_OK) { /* after a failure, the node starts again in the next round */
        run_next_step(node, state, step, reply);
    }
}

/* ---- The model ---- */

static void inspect(const void *state, struct inspector *to) {
    const struct plans *plans = state;
    to->number(to, "plan", plans->plan);
    to->number(to, "current plan", plans->in_force);
}

static const char *const guards[] = {"none", "compare", NULL};
static const char *const guard_meanings[] = {
    "the enactor writes its plan, whatever the current one is",
    "the enactor writes its plan only if the current one is still the one that it read", NULL};
static const struct parameter parameters[] = {
    SPACELIKE_PARAM_DURATION(struct plans_params, every, "5s", 0.001, 1e6,
                             "Time between two plans, and between two rounds of an enactor."),
    SPACELIKE_PARAM_DISTRIBUTION(
        struct plans_params, takes, "100ms", "500ms", 0, 0,
        "How long an enactor works on a plan, from reading the current one until it writes its own."),
    SPACELIKE_PARAM_COUNT(struct plans_params, keep, "5", 1, 100,
                          "Number of earlier plans to keep: an enactor that writes a plan deletes all older ones."),
    SPACELIKE_PARAM_CHOICE(struct plans_params, guard, "compare", guards, guard_meanings,
                           "What keeps a late enactor from restoring an old plan."),
    {.name = NULL},
};
static const struct message_type messages[] = {{NULL, NULL}};
static const char *const timers[] = {"plan", "enact", "apply", NULL};
static const struct claim claims[] = {{NULL, NULL, NULL}};
static const struct model_metric metrics[] = {
    [METRIC_STUCK] = {"stuck", "rounds in which an enactor could not read the current plan, and stopped"},
    {NULL, NULL}};
static const struct metric_story stories[] = {
    {METRIC_STUCK, "{node} cannot read the current plan, and is stuck"},
    {0, NULL},
};
static const struct model_use uses[] = {
    {.name = "store",
     .meaning = "the store of the plans",
     .operations = 1u << OP_READ | 1u << OP_WRITE | 1u << OP_CAS | 1u << OP_INCREMENT},
    {.name = NULL}};

const struct model plans_model = {
    .abi = SPACELIKE_ABI,
    .name = "plans",
    .summary = "name service records generated from plans: a planner writes plans, and enactors apply the newest one "
               "and delete old ones",
    .source = "AWS, summary of the outage of DynamoDB in October 2025",
    .state_bytes = sizeof(struct plans),
    .params_bytes = sizeof(struct plans_params),
    .parameters = parameters,
    .messages = messages,
    .timers = timers,
    .claims = claims,
    .metrics = metrics,
    .stories = stories,
    .operations = 1u << OP_REQUEST,
    .start = begin,
    .timer = on_timer,
    .request = on_request,
    .reply = on_reply,
    .inspect = inspect,
    .uses = uses,
};
