/* The model definition of Egalitarian Paxos, and the dispatch of events to the other files. */
#include "models/ext/epaxos/epaxos.h"

#include "models/ext/epaxos/offers.h"

/* ---- Messages ---- */

void ep_send_others(struct node *node, const struct epaxos *ep, disk_ticket ticket, struct outgoing message) {
    for (uint32_t i = 0; i < ep->nodes; i++) {
        if (i != ep->self) {
            node_send_after(node, ticket, node_peer(node, i), message);
        }
    }
}

uint32_t ep_attributes_bytes(const struct epaxos *ep) {
    return (1 + ep->nodes) * EP_DEPENDENCY_BYTES;
}

struct outgoing ep_proposal_message(const struct epaxos *ep, uint32_t type, const struct ep_proposal *proposal) {
    const struct ep_command *command = &proposal->value.command;
    uint32_t bytes = command->kind == EP_NOOP ? 0 : EP_COMMAND_BYTES + command->value_bytes;
    return (struct outgoing){.type = type,
                             .encoded_bytes = EP_HEADER_BYTES + EP_NUMBER_BYTES + ep_attributes_bytes(ep) + bytes,
                             .body = proposal,
                             .body_bytes = sizeof *proposal};
}

/* ---- Boot ---- */

static void start(struct node *node, void *state) {
    struct epaxos *ep = state;
    const struct ep_params *params = ep_params(node);
    ep->nodes = (uint32_t)node_count(node);
    ep->self = ep->told = (uint32_t)node_index(node);
    ep->recovery_timeout =
        node_draw(node, EP_STREAM_RECOVERY, params->recovery_timeout[0], params->recovery_timeout[1]);
    for (uint32_t i = 0; i < ep->nodes; i++) {
        ep->heard[i] = node_monotonic(node);
    }
    node_arm_periodic(node, EP_TIMER_HEARTBEAT, params->heartbeat);
}

static void recover(struct node *node, void *state) {
    start(node, state);
    ep_restore(node, state);
}

/* ---- Dispatch ---- */

static void on_message(struct node *node, void *state, const struct message *message) {
    static void (*const handlers[])(struct node *, struct epaxos *, const struct message *) = {
        [EP_PRE_ACCEPT] = ep_on_pre_accept,
        [EP_PRE_ACCEPT_OK] = ep_on_pre_accept_ok,
        [EP_ACCEPT] = ep_on_accept,
        [EP_ACCEPT_OK] = ep_on_accept_ok,
        [EP_COMMIT] = ep_on_commit,
        [EP_PREPARE] = ep_on_prepare,
        [EP_PREPARE_OK] = ep_on_prepare_ok,
        [EP_TRY_PRE_ACCEPT] = ep_on_try_pre_accept,
        [EP_TRY_PRE_ACCEPT_OK] = ep_on_try_pre_accept_ok,
        [EP_WAITING] = ep_on_waiting,
        [EP_STATUS] = ep_on_status,
        [EP_FETCH] = ep_on_fetch,
        [EP_LEARN] = ep_on_learn,
    };
    struct epaxos *ep = state;
    if (!ep->is_halted) {
        ep->heard[node_peer_index(node, message->from)] = node_monotonic(node);
        handlers[message->type](node, ep, message);
    }
}

static void on_heartbeat(struct node *node, void *state, uint32_t timer) {
    struct epaxos *ep = state;
    ep_send_status(node, ep);
    ep_choose_paths(node, ep);
    ep_recover_late(node, ep);
    node_arm(node, timer, ep_params(node)->heartbeat);
}

static void on_request(struct node *node, void *state, const struct request *request) {
    struct epaxos *ep = state;
    struct request operation = *request;
    operation.session = ep_session(request->session, request->key);
    struct reply reply;
    if (ep->is_halted) {
        node_reply(node, request, (struct reply){.status = REPLY_REDIRECT, .hint = NODE_NONE});
    } else if (stored_state_recall(&ep->replica, &operation, &reply)) {
        node_reply(node, request, reply);
    } else if (ep->waiters.count >= EP_MOST_WAITING) {
        node_reply(node, request, (struct reply){.status = REPLY_FAIL, .hint = NODE_NONE});
    } else {
        ep_lead(node, ep, request);
    }
}

/* After a failed write, a node can promise nothing: it does not know what its disk contains until it reads it again. */
static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct epaxos *ep = state;
    (void)ticket;
    if (!failed || ep->is_halted) {
        return;
    }
    ep->is_halted = true;
    node_cancel(node, EP_TIMER_HEARTBEAT);
    for (uint32_t i = 0; i < ep->waiters.count; i++) {
        const struct ep_waiter *waiter = &((const struct ep_waiter *)ep->waiters.entries)[i];
        node_reply(node, &waiter->request, (struct reply){.status = REPLY_UNKNOWN, .hint = NODE_NONE});
    }
    node_table_clear(node, &ep->waiters);
}

/* ---- Views ---- */

static void inspect(const void *state, struct inspector *to) {
    const struct epaxos *ep = state;
    uint64_t seen = 0, committed = 0, executed = 0;
    for (uint32_t i = 0; i < ep->nodes; i++) {
        seen += ep->spaces[i].count;
        committed += ep->spaces[i].committed;
        executed += ep->spaces[i].executed;
    }
    to->text(to, "role", ep->is_halted ? "halted" : "replica");
    to->number(to, "own instances", ep->spaces[ep->self].count);
    to->number(to, "instances", (int64_t)seen);
    to->number(to, "committed", (int64_t)committed);
    to->number(to, "executed", (int64_t)executed);
    to->number(to, "attempts to commit", ep->attempts.count);
    to->number(to, "waiting operations", ep->waiters.count);
}

static bool peek(const void *state, uint64_t key, int64_t *value) {
    const struct epaxos *ep = state;
    *value = stored_get(&ep->replica.values, key).value;
    return true;
}

/* ---- Model definition ---- */

static const struct message_type messages[] = {
    [EP_PRE_ACCEPT] = {"epaxos.pre-accept", "a command, and its dependencies as its leader knows them"},
    [EP_PRE_ACCEPT_OK] = {"epaxos.pre-accept-ok", "the dependencies as this node knows them"},
    [EP_ACCEPT] = {"epaxos.accept", "accept this command with these dependencies, or the no-op"},
    [EP_ACCEPT_OK] = {"epaxos.accept-ok", "accepted, and durable"},
    [EP_COMMIT] = {"epaxos.commit", "a command with its final dependencies"},
    [EP_PREPARE] = {"epaxos.prepare", "what do you know of this instance? Accept nothing for it in a lower ballot"},
    [EP_PREPARE_OK] = {"epaxos.prepare-ok", "the promise, and what was pre-accepted or accepted before"},
    [EP_TRY_PRE_ACCEPT] = {"epaxos.try-pre-accept", "which commands prove that this one was not committed?"},
    [EP_TRY_PRE_ACCEPT_OK] = {"epaxos.try-pre-accept-ok",
                              "the commands that interfere with it while neither depends on the other"},
    [EP_WAITING] = {"epaxos.waiting", "a recovery has to wait until other commands are committed"},
    [EP_STATUS] = {"epaxos.status", "the sender's progress"},
    [EP_FETCH] = {"epaxos.fetch", "the sender's progress, and a request for the commits that it lacks"},
    [EP_LEARN] = {"epaxos.learn", "committed instances"},
    {NULL, NULL},
};

static const char *const timers[] = {"heartbeat", NULL};
static const struct model_metric metrics[] = {
    [EP_METRIC_COMMIT] = {"commit.time", "Time from a client's request to its commit, at the command's leader."},
    [EP_METRIC_FAST] = {"fast.share", "Share of commands that are committed after one round trip (the mean)."},
    [EP_METRIC_RECOVERY] = {"recovery", "Instances that a node began to recover."},
    {NULL, NULL},
};

static const struct metric_story stories[] = {{EP_METRIC_RECOVERY, "{node} recovers {sum} command{s}"}, {0, NULL}};

static const struct model_trait traits[] = {
    {TRAIT_COPIES, NULL, NULL},
    {TRAIT_ELECTION_TIMEOUT, "election_timeout", NULL},
    {TRAIT_HEARTBEAT, "heartbeat", NULL},
    {TRAIT_NONE, NULL, NULL},
};

const struct model ep_model = {
    .abi = SPACELIKE_ABI,
    .name = "epaxos",
    .summary = "a replicated key-value store with Egalitarian Paxos: any node leads, and only commands that interfere "
               "are ordered",
    .source = "Moraru, Andersen and Kaminsky 2013; Sutra 2020; Ryabinin, Gotsman and Sutra 2025",
    .state_bytes = sizeof(struct epaxos),
    .params_bytes = sizeof(struct ep_params),
    .parameters = ep_parameters,
    .messages = messages,
    .timers = timers,
    .claims = ep_claims,
    .boundaries = ep_boundaries,
    .metrics = metrics,
    .operations = OPERATIONS_ON_KEYS | 1u << OP_REQUEST,
    .check_params = ep_check_params,
    .quorum_rule = ep_quorum_rule,
    .start = start,
    .recover = recover,
    .message = on_message,
    .timer = on_heartbeat,
    .request = on_request,
    .disk_done = on_disk_done,
    .inspect = inspect,
    .peek = peek,
    .has_bounds = true,
    .stories = stories,
    .traits = traits,
    .layouts = ep_layouts,
    .laws = &ep_laws,
    .offer = ep_offer,
    .offer_rank = 3,
};
