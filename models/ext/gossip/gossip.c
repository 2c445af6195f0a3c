/* The gossip model: a replicated map in which every node accepts writes, and updates spread from node to node. The
 * newest timestamp wins. */
#include "models/ext/gossip/gossip.h"

#include <assert.h>
#include <string.h>

static void start(struct node *node, void *state) {
    (void)state;
    gossip_begin_rounds(node);
}

static void recover(struct node *node, void *state) {
    gossip_recover(node, state);
    gossip_begin_rounds(node);
}

static void on_message(struct node *node, void *state, const struct message *message) {
    static void (*const handlers[])(struct node *, struct gossip *, const struct message *) = {
        [GOSSIP_MESSAGE_PUSH] = gossip_on_batch,
        [GOSSIP_MESSAGE_PULL] = gossip_on_pull,
        [GOSSIP_MESSAGE_ANSWER] = gossip_on_batch,
        [GOSSIP_MESSAGE_FEEDBACK] = gossip_on_feedback,
    };
    struct gossip *gossip = state;
    if (!gossip->is_halted) {
        handlers[message->type](node, gossip, message);
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    (void)timer;
    gossip_on_round(node, state);
}

/* A write is acknowledged when it is durable on this node. At that time, no other node knows it. */
static void on_request(struct node *node, void *state, const struct request *request) {
    struct gossip *gossip = state;
    if (gossip->is_halted) {
        return;
    }
    const struct gossip_entry *entry = gossip_find(gossip, request->key);
    if (request->kind == OP_READ) {
        struct reply reply = {.status = REPLY_OK, .is_unwritten = entry == NULL};
        reply.value = entry != NULL ? entry->update.value : 0;
        reply.value_bytes = reply.value != 0 ? entry->update.value_bytes : 0;
        node_reply(node, request, reply);
        return;
    }
    struct gossip_update update = {.key = request->key,
                                   .value = request->value,
                                   .stamp = node_wall(node),
                                   .birth_round = gossip_round(node),
                                   .origin = node_self(node),
                                   .value_bytes = request->value_bytes};
    if (entry != NULL && !gossip_is_newer(&update, &entry->update)) {
        /* A write always replaces this node's current value, even if clock skew gave that value a later timestamp. */
        update.stamp = entry->update.stamp + 1;
    }
    node_start_stopwatch(node, gossip_update_id(&update), NULL);
    gossip_take(node, gossip, &update);
    assert(gossip_find(gossip, request->key)->update.value == request->value); /* a node reads its own writes */
    node_reply_after(node, gossip->ticket, request, (struct reply){.status = REPLY_OK, .value = request->value});
}

/* After a failed write, a node does not know what is missing from its disk. So it sends nothing until it has restarted
 * and read its disk again. */
static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct gossip *gossip = state;
    (void)ticket;
    if (failed) {
        gossip->is_halted = true;
        node_cancel(node, GOSSIP_TIMER_ROUND);
    }
}

static void inspect(const void *state, struct inspector *to) {
    const struct gossip *gossip = state;
    int64_t hot = 0;
    for (uint64_t i = 0; i < gossip->capacity; i++) {
        hot += gossip->entries[i].is_hot;
    }
    to->number(to, "keys", (int64_t)gossip->count);
    to->number(to, "rumors", hot);
    to->text(to, "state", gossip->is_halted ? "halted" : "serving");
}

static bool peek(const void *state, uint64_t key, int64_t *value) {
    const struct gossip_entry *entry = gossip_find(state, key);
    *value = entry != NULL ? entry->update.value : 0;
    return true;
}

/* ---- Model definition ---- */

static const char *const modes[] = {"push", "pull", "push_pull", NULL};
static const char *const mode_meanings[] = {"a node tells its partner what it knows",
                                            "a node asks its partner for news", "both", NULL};
static const char *const spreadings[] = {"forever", "rumor", NULL};
static const char *const spreading_meanings[] = {
    "a node keeps spreading everything that it knows (simple epidemics, anti-entropy)",
    "a node loses interest in an update after a while (complex epidemics, rumor mongering)", NULL};
static const char *const feedbacks[] = {"feedback", "blind", NULL};
static const char *const feedback_meanings[] = {"each call to a partner that already knew the update",
                                                "each call, whether or not the partner knew the update", NULL};
static const char *const losses[] = {"counter", "coin", NULL};
static const char *const loss_meanings[] = {"a node stops after k counted calls",
                                            "after each counted call, a node stops with probability 1/k", NULL};
static const char *const bugs[] = {"none", "G01", NULL};
static const char *const bug_meanings[] = {"no bug", "the update that arrives last wins, whatever its timestamp", NULL};

static const struct parameter parameters[] = {
    SPACELIKE_PARAM_CHOICE(struct gossip_params, mode, "push_pull", modes, mode_meanings,
                           "In which direction news travels when a node calls a partner."),
    SPACELIKE_PARAM_CHOICE(struct gossip_params, spreading, "forever", spreadings, spreading_meanings,
                           "How long a node keeps spreading an update."),
    SPACELIKE_PARAM_CHOICE(struct gossip_params, feedback, "feedback", feedbacks, feedback_meanings,
                           "With rumor: which calls count towards losing interest in an update."),
    SPACELIKE_PARAM_CHOICE(struct gossip_params, loss, "counter", losses, loss_meanings,
                           "With rumor: how counted calls make a node stop spreading an update."),
    SPACELIKE_PARAM_COUNT(struct gossip_params, k, "3", 1, 1000,
                          "With rumor: number of counted calls after which a node stops, exactly or on average."),
    SPACELIKE_PARAM_COUNT(struct gossip_params, fanout, "1", 1, 1000, "Partners that a node calls in each round."),
    SPACELIKE_PARAM_DURATION(struct gossip_params, period, "100ms", 1e-6, 3600, "Time between two rounds."),
    SPACELIKE_PARAM_FLAG(struct gossip_params, aligned, "false",
                         "All nodes begin their rounds at the same time, as theoretical analyses assume; otherwise, "
                         "each starts at a random time."),
    SPACELIKE_PARAM_CHOICE(struct gossip_params, bug, "none", bugs, bug_meanings,
                           "Breaks one rule of the protocol on purpose, so that you can watch a checker find the bug."),
    {.name = NULL},
};

static const struct message_type messages[] = {
    [GOSSIP_MESSAGE_PUSH] = {"gossip.push", "the sender's news, sometimes with a request for the partner's"},
    [GOSSIP_MESSAGE_PULL] = {"gossip.pull", "a request for the partner's news"},
    [GOSSIP_MESSAGE_ANSWER] = {"gossip.answer", "the partner's news"},
    [GOSSIP_MESSAGE_FEEDBACK] = {"gossip.feedback", "which of the updates the partner already knew"},
    {NULL, NULL},
};
static const struct model_metric metrics[] = {
    [GOSSIP_METRIC_ROUNDS] = {"rounds", "rounds until an update reaches a node, for each update and node"},
    [GOSSIP_METRIC_DELAY] =
        {"delay.time", "time until an update reaches a node, by the wall clocks of the writing and the receiving node"},
    [GOSSIP_METRIC_SENT] = {"sent", "updates in each message that contains any"},
    [GOSSIP_METRIC_REDUNDANT] = {"redundant", "updates sent to nodes that already knew them (the count)"},
    {NULL, NULL},
};
static const char *const timers[] = {"round", NULL};
static const char *const no_names[] = {NULL};
#define NO_BUG "bug is not none"

/* A duplicated write counts as a new write. A node that restarts may have forgotten an update that it has returned,
 * and then stamps a write with an earlier time. A full disk needs such a restart. */
#define NOTHING_REPEATED_OR_FORGOTTEN                                                                                  \
    "partition pause slow-disk stall-disk clock-jump clock-drift slow-node drop-messages refuse"

static const struct claim claims[] = {
    {"progress", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"convergence", SPACELIKE_BENIGN_FAULTS,
     NO_BUG "; spreading is rumor; or fewer than about ten rounds follow the last write"},
    {"no-returning-values", NOTHING_REPEATED_OR_FORGOTTEN, NO_BUG "; or the network duplicates messages"},
    {NULL, NULL, NULL},
};

static const struct boundary boundaries[] = {
    {"convergence", NULL, "spreading=rumor feedback=blind k=1",
     "An update that each node passes on at most once may not reach every node (Demers 1.4)."},
    {"convergence", NULL, "period=\"10s\"", "No rounds are left to spread the last writes."},
    {NULL, NULL, NULL, NULL},
};

static bool claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct gossip_params *params = given;
    (void)nodes;
    return params->spreading == GOSSIP_FOREVER || strcmp(claim->check, "convergence") != 0;
}

static const char *const promises[] = {"spreading", NULL};

static const struct model_trait traits[] = {
    {TRAIT_COPIES, NULL, NULL},
    {TRAIT_NONE, NULL, NULL},
};

/* A node acknowledges a write before the others have it. */
static bool allows_stale_reads(const void *given, size_t nodes, size_t regions) {
    (void)given;
    (void)regions;
    return nodes > 1;
}

const struct model gossip_model = {
    .abi = SPACELIKE_ABI,
    .name = "gossip",
    .summary = "a replicated map whose updates spread by gossip: push, pull or both, forever or as rumors",
    .source = "Demers and others, Epidemic Algorithms for Replicated Database Maintenance, PODC 1987",
    .state_bytes = sizeof(struct gossip),
    .params_bytes = sizeof(struct gossip_params),
    .parameters = parameters,
    .messages = messages,
    .timers = timers,
    .records = no_names,
    .metrics = metrics,
    .claims = claims,
    .boundaries = boundaries,
    .claim_stands = claim_stands,
    .promises = promises,
    .operations = 1u << OP_READ | 1u << OP_WRITE,
    .start = start,
    .recover = recover,
    .message = on_message,
    .timer = on_timer,
    .request = on_request,
    .disk_done = on_disk_done,
    .inspect = inspect,
    .peek = peek,
    .traits = traits,
    .allows_stale_reads = allows_stale_reads,
};
