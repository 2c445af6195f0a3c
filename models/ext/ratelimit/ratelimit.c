/* A rate limiter, in front of a service or alone: it admits or rejects each request of a user (`key`).
 *
 * Not modelled: limits that depend on the request, penalties for users who keep trying, and forgetting users. */
#include "models/ext/ratelimit/ratelimit.h"

#include <assert.h>

/* ---- Shared functions ---- */

static bool is_alone(const struct limiter_params *params) {
    return params->where == LIMITER_LOCAL;
}

/* If a node counts alone, its clock may be fast, so the period is made longer. If a store counts, the store allows
 * for that. */
struct limiter_rule limiter_rule_of(const struct node *node) {
    const struct limiter_params *params = node_params(node);
    struct limiter_rule rule = {params->most, params->burst, params->per, params->algorithm};
    if (is_alone(params)) {
        int64_t nodes = (int64_t)node_count(node);
        rule.most = params->most / nodes + ((int64_t)node_index(node) < params->most % nodes);
    }
    if (params->where != LIMITER_STORE) {
        rule.per += rule.per / 1000000 * params->max_clock_drift_ppm;
    }
    rule.burst = rule.burst == 0 || rule.burst > rule.most ? rule.most : rule.burst;
    return rule;
}

/* Nodes that count together only have their wall clocks in common. With the bug T03, a node that counts alone uses its
 * wall clock, too. A clock may show a time before the start of the run, so a whole number of windows is added. */
sim_time limiter_clock(const struct node *node) {
    const struct limiter_params *params = node_params(node);
    bool is_wall = params->where == LIMITER_STORE || params->bug == LIMITER_BUG_T03;
    const sim_time per = limiter_rule_of(node).per, long_ago = 11574 * 86400 * SIM_SECOND / per * per;
    return long_ago + (is_wall ? node_wall(node) : node_monotonic(node));
}

struct limiter_user *limiter_user_of(struct node *node, struct limiter *limiter, uint64_t key) {
    return node_table_add(node, &limiter->users, key, sizeof(struct limiter_user));
}

/* ---- Outcomes of requests ---- */

void limiter_refuse(struct node *node, const struct request *request) {
    node_reply(node, request, (struct reply){.status = REPLY_FAIL, .hint = NODE_NONE, .reason = REASON_RATE_LIMIT});
}

static void pass_on(struct node *node, const struct request *request) {
    if (node_use_info(node, LIMITER_USE_SERVICE).nodes > 0) {
        node_rpc(node, LIMITER_USE_SERVICE, request, LIMITER_TAG_SERVICE);
    } else {
        node_reply(node, request, (struct reply){.status = REPLY_OK, .hint = NODE_NONE});
    }
}

static void arm_for_turns(struct node *node, const struct limiter *limiter) {
    sim_time next = SIM_NEVER, now = node_monotonic(node);
    for (uint32_t i = 0; i < limiter->turn_count; i++) {
        next = limiter->turns[i].at < next ? limiter->turns[i].at : next;
    }
    if (next != SIM_NEVER) {
        node_arm(node, LIMITER_TIMER_TURN, next > now ? next - now : 0);
    }
}

void limiter_let_in(struct node *node, struct limiter *limiter, const struct request *request, sim_time delay) {
    if (delay == 0) {
        pass_on(node, request);
        return;
    }
    struct limiter_rule rule = limiter_rule_of(node);
    assert(delay > 0 && rule.algorithm == LIMITER_LEAKY_BUCKET); /* the others never delay */
    if (limiter->turn_count == limiter->turn_capacity) {
        limiter->turn_capacity = limiter->turn_capacity > 0 ? 2 * limiter->turn_capacity : 16;
        limiter->turns = node_resize(node, limiter->turns, limiter->turn_capacity * sizeof *limiter->turns);
    }
    limiter->turns[limiter->turn_count++] = (struct limiter_turn){node_monotonic(node) + delay, *request};
    arm_for_turns(node, limiter);
}

static void take_turns(struct node *node, struct limiter *limiter) {
    uint32_t kept = 0;
    sim_time now = node_monotonic(node);
    for (uint32_t i = 0; i < limiter->turn_count; i++) {
        if (limiter->turns[i].at <= now) {
            pass_on(node, &limiter->turns[i].request);
        } else {
            limiter->turns[kept++] = limiter->turns[i];
        }
    }
    limiter->turn_count = kept;
    arm_for_turns(node, limiter);
}

/* ---- Counting on this node ---- */

static void decide(struct node *node, struct limiter *limiter, const struct request *request) {
    const struct limiter_rule rule = limiter_rule_of(node);
    struct limiter_user *user = limiter_user_of(node, limiter, request->key);
    sim_time now = limiter_clock(node), delay = 0;
    bool is_in;
    user->seen = node_monotonic(node);
    switch (rule.algorithm) {
    case LIMITER_SLIDING_LOG:
        is_in = log_admit(node, &rule, now, user);
        break;
    case LIMITER_FIXED_WINDOW:
    case LIMITER_SLIDING_COUNTER:
        is_in = window_admit(&rule, now, user);
        break;
    default:
        is_in = bucket_admit(&rule, now, &user->full_at, &delay);
    }
    if (is_in) {
        user->let_in++;
        limiter_let_in(node, limiter, request, delay);
    } else {
        limiter_refuse(node, request);
    }
}

/* ---- Handlers ---- */

static void start(struct node *node, void *state) {
    const struct limiter_params *params = node_params(node);
    (void)state;
    if (params->where == LIMITER_SYNCED) {
        node_arm_periodic(node, LIMITER_TIMER_SYNC, params->sync_every);
    }
}

static void on_request(struct node *node, void *state, const struct request *request) {
    const struct limiter_params *params = node_params(node);
    if (params->where == LIMITER_STORE) {
        limiter_ask_store(node, state, request);
    } else {
        decide(node, state, request);
    }
}

static void on_reply(struct node *node, void *state, const struct reply *reply) {
    const struct limiter_params *params = node_params(node);
    struct limiter *limiter = state;
    if (reply->call == LIMITER_TAG_SERVICE) {
        node_reply(node, reply->request, *reply);
        return;
    }
    struct limiter_job *job = node_table_find(&limiter->jobs, reply->call);
    if (job == NULL) {
        return;
    }
    if (params->where == LIMITER_STORE) {
        limiter_end_ask(node, limiter, job, reply);
    } else {
        const struct limiter_job ended = *job;
        node_table_remove(node, &limiter->jobs, job);
        limiter_end_sync(node, limiter, &ended, reply);
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    if (timer == LIMITER_TIMER_SYNC) {
        limiter_sync(node, state);
    } else {
        take_turns(node, state);
    }
}

static void inspect(const void *state, struct inspector *to) {
    const struct limiter *limiter = state;
    to->number(to, "users known", limiter->users.count);
    to->number(to, "calls to the store", limiter->jobs.count);
    to->number(to, "requests that wait for their turn", limiter->turn_count);
}

/* ---- Description ---- */

static const struct message_type messages[] = {{NULL, NULL}};
static const char *const timers[] = {"turn", "sync", NULL};
static const char *const no_names[] = {NULL};
static const char *const promises[] = {"algorithm", "when_away", "burst", NULL};
static const struct model_metric metrics[] = {
    [LIMITER_METRIC_ADMITTED] = {"unchecked.admitted", "Requests admitted because the store did not answer."},
    [LIMITER_METRIC_REJECTED] = {"unchecked.rejected", "Requests rejected because the store did not answer."},
    {NULL, NULL},
};
static const struct metric_story stories[] = {
    {LIMITER_METRIC_ADMITTED, "{system} admits {sum} request{s} because its store does not answer"},
    {LIMITER_METRIC_REJECTED, "{system} rejects {sum} request{s} because its store does not answer"},
    {0, NULL},
};
static const struct model_use uses[] = {
    [LIMITER_USE_STORE] = {"store", "the store that counts requests for all nodes",
                           .operations = 1u << OP_READ | 1u << OP_WRITE | 1u << OP_CAS | 1u << OP_INCREMENT,
                           .is_optional = true},
    [LIMITER_USE_SERVICE] = {"service", "the service behind the limiter, which gets the requests that are admitted",
                             .is_optional = true, .is_passed_on = true},
    {.name = NULL}};

const struct model ratelimit_model = {
    .abi = SPACELIKE_ABI,
    .name = "ratelimit",
    .summary = "a rate limiter: buckets, windows and logs; counted in a store, on each node, or both",
    .source = "Cloudflare, How we built rate limiting capable of scaling to millions of domains, 2017",
    .state_bytes = sizeof(struct limiter),
    .params_bytes = sizeof(struct limiter_params),
    .parameters = limiter_parameters,
    .messages = messages,
    .timers = timers,
    .records = no_names,
    .claims = limiter_claims,
    .boundaries = limiter_boundaries,
    .metrics = metrics,
    .stories = stories,
    .operations = 1u << OP_REQUEST,
    .claim_stands = limiter_claim_stands,
    .promises = promises,
    .start = start,
    .recover = start,
    .request = on_request,
    .reply = on_reply,
    .timer = on_timer,
    .inspect = inspect,
    .advise = limiter_advise,
    .uses = uses,
    .check_use = limiter_check_use,
};
