/* A dispatcher: it forwards each request to one of its servers ("uses": {"servers": ...}), and returns the reply. Or it
 * forwards the request to all of them (fork), and replies when all have replied (join).
 *
 * It chooses the first server to call. Redirects, retries and the deadline are handled by node_rpc, as the scenario
 * configures them for that dependency. */
#include "models/ext/balancer/internal.h"

#include <assert.h>

/* A request that was sent to all servers. */
struct fork {
    uint64_t number;
    uint32_t unanswered;
    bool is_answered; /* the client already has its reply, because a server failed */
};

/* With next_server or reconnects: a request that may be sent again. */
struct search {
    uint64_t number;
    sim_time deadline; /* the client's; 0: unknown */
    uint32_t first;    /* the first server that got the request */
    uint32_t reconnects;
    /* While it waits to reconnect: */
    struct request request;
    uint32_t use, server;
    sim_time due;
    uint64_t next_waiting; /* 0: it is the last */
};

/* ---- Calling servers ---- */

static const uint64_t has_own_timeout = UINT64_C(1) << 31; /* in a tag: `timeout` ends before the client's deadline */

/* Builds the tag that node_rpc returns with the reply: 24 bits for the server, 7 for the dependency, has_own_timeout,
 * and the rest for the number of the fork or search, if any. */
static uint64_t tag_of(const struct pool *pool, uint32_t server, uint64_t fork) {
    return fork << 32 | (uint64_t)pool->use << 24 | server;
}

static void send_to_server(struct node *node, struct balancer *balancer, struct pool *pool, uint32_t server,
                           const struct request *request, uint64_t fork) {
    const struct balancer_params *params = node_params(node);
    struct request passed = *request;
    sim_time latest = node_monotonic(node) + params->timeout;
    uint64_t tag = tag_of(pool, server, fork);
    if (passed.deadline == 0 || passed.deadline > latest) {
        passed.deadline = latest;
        tag |= has_own_timeout;
    }
    pool_open(node, pool, server);
    if (server == NO_SERVER) {
        node_rpc(node, pool->use, &passed, tag);
    } else {
        health_on_call(node, balancer, pool, &pool->servers[server]);
        node_rpc_at(node, pool->use, server, &passed, tag);
    }
}

static void return_reply(struct node *node, const struct request *request, struct reply reply) {
    const struct balancer_params *params = node_params(node);
    reply.hint = NODE_NONE; /* clients cannot reach a server directly */
    reply.ask = 0;
    if (params->tls == BALANCER_PLAIN) {
        node_reply(node, request, reply);
    } else {
        tls_answer(node, request, reply);
    }
}

static void ask_all(struct node *node, struct balancer *balancer, struct pool *pool, const struct request *request) {
    struct fork *fork = node_table_add(node, &balancer->forks, ++balancer->forks_begun, sizeof *fork);
    fork->unanswered = pool->count;
    for (uint32_t i = 0; i < pool->count; i++) {
        send_to_server(node, balancer, pool, i, request, balancer->forks_begun);
    }
}

static bool tries_next_server(const struct balancer_params *params) {
    return params->next_server && params->layer == BALANCER_L7;
}

static void forward(struct node *node, struct balancer *balancer, const struct request *request) {
    const struct balancer_params *params = node_params(node);
    struct pool *pool = choose_pool(node, balancer, request);
    pools_begin_second(node, balancer);
    if (pool->count > 0 && params->policy == BALANCER_ALL) {
        ask_all(node, balancer, pool, request);
        return;
    }
    if (pool->count > 0 && params->policy == BALANCER_ROUTE) {
        send_to_server(node, balancer, pool, NO_SERVER, request, 0);
        return;
    }
    uint32_t server = connection_server(node, pool, request);
    if (server == NO_SERVER) {
        return_reply(node, request, (struct reply){.status = REPLY_FAIL});
        return;
    }
    /* Only a connection, a session or a cached name leads to a server that is not in service. */
    assert(pool->servers[server].stage == STAGE_SERVING || params->layer != BALANCER_L7 || params->sticky);
    if (!tries_next_server(params) && params->reconnects == 0) {
        send_to_server(node, balancer, pool, server, request, 0);
        return;
    }
    struct search *search = node_table_add(node, &balancer->searches, ++balancer->forks_begun, sizeof *search);
    search->deadline = request->deadline;
    search->first = server;
    send_to_server(node, balancer, pool, server, request, search->number);
}

/* Sends a request that has failed at `server` to the next one, if that is safe. False: the client gets this reply. */
static bool try_next(struct node *node, struct balancer *balancer, struct pool *pool, const struct search *search,
                     uint32_t server, const struct reply *reply, bool has_timed_out) {
    struct request request = *reply->request;
    bool is_harmless = request.kind == OP_READ || (request.kind == OP_REQUEST && request.endpoint == 0);
    if (!tries_next_server(node_params(node)) || !(reply->is_disconnected || has_timed_out) ||
        (reply->status != REPLY_FAIL && !is_harmless) ||
        (search->deadline != 0 && search->deadline <= node_monotonic(node))) {
        return false;
    }
    request.deadline = search->deadline;
    for (uint32_t next = (server + 1) % pool->count; next != search->first; next = (next + 1) % pool->count) {
        if (pool->servers[next].is_chosen) {
            send_to_server(node, balancer, pool, next, &request, search->number);
            return true;
        }
    }
    return false;
}

/* HAProxy 2.6, Configuration Manual, `retries`. False: the connection was not refused, or no attempt is left. */
static bool wait_to_reconnect(struct node *node, struct balancer *balancer, const struct pool *pool,
                              struct search *search, uint32_t server, const struct reply *reply) {
    const struct balancer_params *params = node_params(node);
    if (!reply->is_disconnected || reply->status != REPLY_FAIL || search->reconnects >= params->reconnects) {
        return false;
    }
    search->reconnects++;
    search->request = *reply->request;
    search->request.deadline = search->deadline;
    search->use = pool->use;
    search->server = server;
    search->due = node_monotonic(node) + SIM_SECOND;
    search->next_waiting = 0;
    if (balancer->first_waiting == 0) {
        balancer->first_waiting = search->number;
        node_arm(node, TIMER_RECONNECT, SIM_SECOND);
    } else {
        struct search *last = node_table_find(&balancer->searches, balancer->last_waiting);
        assert(last->next_waiting == 0);
        assert(last->due <= search->due); /* so one timer serves the whole queue */
        last->next_waiting = search->number;
    }
    balancer->last_waiting = search->number;
    return true;
}

static void reconnect(struct node *node, struct balancer *balancer) {
    sim_time now = node_monotonic(node);
    while (balancer->first_waiting != 0) {
        struct search *search = node_table_find(&balancer->searches, balancer->first_waiting);
        if (search->due > now) {
            node_arm(node, TIMER_RECONNECT, search->due - now);
            return;
        }
        assert((search->next_waiting == 0) == (search->number == balancer->last_waiting));
        balancer->first_waiting = search->next_waiting;
        if (search->deadline != 0 && search->deadline <= now) {
            return_reply(node, &search->request, (struct reply){.status = REPLY_FAIL});
            node_table_remove(node, &balancer->searches, search);
        } else {
            send_to_server(node, balancer, &balancer->pools[search->use], search->server, &search->request,
                           search->number);
        }
    }
}

/* ---- Handlers ---- */

/* Checks begin with the process. At the start of a run, their phase says when the first one is due. */
static bool is_due_now(struct node *node, uint32_t timer, sim_time period) {
    const sim_time wait = node_monotonic(node) == 0 ? node_phase(node, period) % period : 0;
    if (wait > 0) {
        node_arm(node, timer, wait);
    }
    return wait == 0;
}

static void start(struct node *node, void *state) {
    const struct balancer_params *params = node_params(node);
    struct balancer *balancer = state;
    for (uint32_t use = 0; use < USE_COUNT; use++) {
        pool_start(node, &balancer->pools[use], use);
    }
    balancer->started = node_monotonic(node);
    if (params->check_every > 0 && is_due_now(node, TIMER_CHECK, params->check_every)) {
        health_check(node, balancer);
    }
    if (params->liveness_every > 0 && node_index(node) == 0 &&
        is_due_now(node, TIMER_LIVENESS, params->liveness_every)) {
        liveness_probe(node, balancer);
    }
    if (scaling_is_on(scale_rule(params))) {
        scale_begin(node, balancer);
    }
    upgrade_start(node, balancer);
}

static void on_request(struct node *node, void *state, const struct request *request) {
    const struct balancer_params *params = node_params(node);
    if (params->tls == BALANCER_PLAIN) {
        forward(node, state, request);
    } else {
        tls_receive(node, state, request);
    }
}

static void on_message(struct node *node, void *state, const struct message *message) {
    const struct sealed *content = tls_on_message(node, message);
    if (content != NULL && content->is_answer) {
        node_reply(node, &content->request, content->reply);
    } else if (content != NULL) {
        forward(node, state, &content->request);
    }
}

/* Returns true if the client should get this reply: it is the first failure, or else the last reply of the fork. */
static bool join(struct node *node, struct balancer *balancer, uint64_t number, const struct reply *reply) {
    struct fork *fork = node_table_find(&balancer->forks, number);
    bool was_answered = fork->is_answered;
    assert(fork->unanswered > 0);
    fork->unanswered--;
    fork->is_answered = was_answered || fork->unanswered == 0 || reply->status != REPLY_OK;
    bool answers = fork->is_answered && !was_answered;
    if (fork->unanswered == 0) {
        node_table_remove(node, &balancer->forks, fork);
    }
    return answers;
}

static void on_reply(struct node *node, void *state, const struct reply *reply) {
    struct balancer *balancer = state;
    if (reply->request == NULL) {
        if (!liveness_on_reply(balancer, reply)) {
            health_on_check(node, balancer, reply);
        }
        return;
    }
    uint32_t server = reply->call & NO_SERVER;
    uint64_t fork = reply->call >> 32;
    struct pool *pool = &balancer->pools[reply->call >> 24 & 0x7f];
    bool has_timed_out =
        reply->is_overdue && (reply->call & has_own_timeout) != 0 && node_monotonic(node) >= reply->request->deadline;
    pool_close(node, pool, server);
    health_note(node, balancer, pool, reply, has_timed_out);
    upgrade_note(node, balancer, pool, reply);
    connection_answered(node, pool, server, reply);
    struct search *search = node_table_find(&balancer->searches, fork);
    if (search != NULL) {
        if (!wait_to_reconnect(node, balancer, pool, search, server, reply) &&
            !try_next(node, balancer, pool, search, server, reply, has_timed_out)) {
            node_table_remove(node, &balancer->searches, search);
            return_reply(node, reply->request, *reply);
        }
    } else if (fork == 0 || join(node, balancer, fork, reply)) {
        return_reply(node, reply->request, *reply);
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    struct balancer *balancer = state;
    switch (timer) {
    case TIMER_SECOND:
        pools_on_second(node, balancer);
        break;
    case TIMER_CHECK:
        health_check(node, balancer);
        break;
    case TIMER_DUE:
        pools_on_due(node, balancer);
        break;
    case TIMER_SCALE:
        scale_look(node, balancer);
        break;
    case TIMER_UPGRADE:
        upgrade_look(node, balancer);
        break;
    case TIMER_LIVENESS:
        liveness_probe(node, balancer);
        break;
    case TIMER_RECONNECT:
        reconnect(node, balancer);
        break;
    default:
        tls_on_handshakes(node, balancer);
    }
}

static void inspect(const void *state, struct inspector *to) {
    const struct balancer *balancer = state;
    int64_t servers = 0, serving = 0, open = 0;
    for (uint32_t use = 0; use < USE_COUNT; use++) {
        servers += balancer->pools[use].count;
        serving += balancer->pools[use].serving_count;
        open += balancer->pools[use].open;
    }
    to->number(to, "servers", servers);
    to->number(to, "in service", serving);
    to->number(to, "open calls", open);
}

/* ---- Description ---- */

static const char *check_params(const void *given, size_t nodes) {
    const struct balancer_params *params = given;
    (void)nodes;
    if (params->layer == BALANCER_L4 && params->tls != BALANCER_PLAIN) {
        return "only a layer 7 balancer terminates TLS; layer 4 passes it through";
    }
    if (params->layer == BALANCER_DNS &&
        (params->tls != BALANCER_PLAIN || params->eject_after > 0 || params->load > 0)) {
        return "a name service sees no requests, so it cannot use tls, eject_after or load; use check_every instead";
    }
    if (params->layer == BALANCER_DNS && (params->policy == BALANCER_ALL || params->policy == BALANCER_ROUTE)) {
        return "a name service gives each client one server; expected another policy";
    }
    if (params->check_timeout > params->check_every) {
        return "check_timeout is longer than check_every: a check must end before the next one begins";
    }
    if (params->liveness_every > 0 && params->liveness_timeout > params->liveness_every) {
        return "liveness_timeout is longer than liveness_every: a probe must end before the next one begins";
    }
    if (params->bound > 0 && params->bound < 1) {
        return "bound is between 0 and 1; expected 0, or at least 1, because some server always has at least the mean "
               "load";
    }
    return scaling_check(scale_rule(params));
}

/* A name service only tells clients where to go; they call the servers directly. */
static bool acts_at_client(const void *given) {
    const struct balancer_params *params = given;
    return params->layer == BALANCER_DNS;
}

static const char *const no_names[] = {NULL};
static const struct message_type messages[] = {
    {"balancer.handshake",
     "with tls: the key exchange of a new connection, which occupies one of the balancer's cores"},
    {"balancer.record", "with tls: up to 16 KiB to decrypt or encrypt, which occupies one of the balancer's cores"},
    {NULL, NULL}};
static const char *const promises[] = {"cpu", "scale_down_after", NULL};
static const char *const timers[] = {"second",  "check",    "due",       "scale", "handshake",
                                     "upgrade", "liveness", "reconnect", NULL};
static const struct claim claims[] = {
    {"progress", "*",
     "bug is not none; or the servers do not recover by themselves; or layer is dns; or it takes seconds until a "
     "server is in service again: check_rise times check_every, eject_for, or autoscaling; or check_every is below "
     "50ms; or panic is 0, and servers have less than 250ms to reply to a check"},
    {NULL, NULL, NULL}};

/* Checks in quick succession overload the servers. Then even healthy servers reply too late, and all are taken out of
 * service. */
static bool has_time_for_checks(const struct balancer_params *params) {
    sim_time every = params->check_every, timeout = params->check_timeout;
    sim_time longest = timeout > 0 && timeout < every ? timeout : every;
    return every == 0 || (every >= 50 * SIM_MILLISECOND && (params->panic > 0 || longest >= 250 * SIM_MILLISECOND));
}

static bool claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct balancer_params *params = given;
    (void)claim, (void)nodes;
    return params->layer != BALANCER_DNS && params->check_every * (params->check_rise + 1) <= 3 * SIM_SECOND &&
           (params->eject_after == 0 || (params->eject_for <= SIM_SECOND && !params->eject_trial)) &&
           !scaling_is_on(scale_rule(params)) && params->liveness_every == 0 && has_time_for_checks(params);
}

static const struct metric_story stories[] = {
    {METRIC_VERSION_NOTICE, "the new version fails too often, which was noticed after {}"},
    {METRIC_VERSION_REPAIR, "it stops getting requests after {}"},
    {METRIC_NOTICE, "{node} takes a server out of service"},
    {METRIC_REPAIR, "{node} returns a server to service"},
    {METRIC_RESTARTS, "{node} restarts {sum} server{s} that missed liveness probes"},
    {0, NULL},
};
static const struct model_metric metrics[] = {
    [METRIC_SHARE] = {"server.share", "Share of the requests that a server got, each second."},
    [METRIC_SERVERS] = {"servers", "Servers in service, each second and at every change."},
    [METRIC_EJECTIONS] = {"ejections", "Ejections of servers that failed too many requests (count)."},
    [METRIC_CONNECTIONS] = {"connections", "Connections that clients opened, with layer l4 or tls (count)."},
    [METRIC_FULLEST] = {"table.fullest.share",
                        "With policy hash: the largest number of places that a server has, divided by the mean."},
    [METRIC_MOVED] = {"table.moved.share",
                      "With policy hash: share of the places that had to move when servers were added or removed."},
    [METRIC_NEEDLESS] = {"table.needless.share",
                         "With policy hash: share of the places that moved from one remaining server to another."},
    [METRIC_NOTICE] = {"notice.time",
                       "Time from the first of a server's consecutive failures until it is taken out of service."},
    [METRIC_REPAIR] = {"repair.time", "Time for which a server is out of service."},
    [METRIC_VERSION_NOTICE] = {"upgrade.notice.time",
                               "Time from the first request to a bad new version until the balancer notices."},
    [METRIC_VERSION_REPAIR] = {"upgrade.repair.time",
                               "Time from noticing a bad new version until it gets no more requests."},
    [METRIC_VERSION_FAILURES] = {"upgrade.failures",
                                 "Failed requests to either version since the upgrade began (count)."},
    [METRIC_FLEET] = {"upgrade.servers", "Running servers of both versions, at every change."},
    [METRIC_RESTARTS] = {"restarts", "Restarts of servers that missed liveness probes (count)."},
    {NULL, NULL}};
static const struct model_use uses[] = {
    [USE_SERVERS] = {"servers", "the system among whose nodes requests are spread", .is_optional = true,
                     .is_passed_on = true},
    [USE_READS] = {"reads", "the system that gets reads instead of `servers`", .is_optional = true,
                   .is_passed_on = true},
    [USE_HIGH_KEYS] = {"high_keys", "the system that gets operations on keys at or above `high_keys`",
                       .is_optional = true, .is_passed_on = true},
    [USE_NEXT] = {"next", "the servers of a new version, which take over from `servers` at `upgrade_at`",
                  .is_optional = true, .is_passed_on = true},
    {.name = NULL}};

const struct model balancer_model = {
    .abi = SPACELIKE_ABI,
    .name = "balancer",
    .summary = "a load balancer at layer 4 or 7: policies, health checks, consistent hashing, scaling",
    .source = "Mitzenmacher, The Power of Two Choices in Randomized Load Balancing, IEEE TPDS 12(10), 2001; Eisenbud "
              "and others, Maglev, NSDI 2016",
    .state_bytes = sizeof(struct balancer),
    .params_bytes = sizeof(struct balancer_params),
    .parameters = balancer_parameters,
    .messages = messages,
    .timers = timers,
    .records = no_names,
    .claims = claims,
    .promises = promises,
    .claim_stands = claim_stands,
    .metrics = metrics,
    .stories = stories,
    .advise_run = balancer_advise_run,
    .operations = OPERATIONS_ON_KEYS | 1u << OP_REQUEST | 1u << OP_TRANSACTION,
    .check_params = check_params,
    .acts_at_client = acts_at_client,
    .start = start,
    .recover = start,
    .message = on_message,
    .request = on_request,
    .reply = on_reply,
    .timer = on_timer,
    .inspect = inspect,
    .uses = uses,
    .has_versions = true,
    .has_lifetimes = true,
};
