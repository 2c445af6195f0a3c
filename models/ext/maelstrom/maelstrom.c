/* Storage services with the guarantees of those that Maelstrom offers to the programs that it tests.
 *
 * lin-kv and lin-tso: the first node has the data. seq-kv: the first node takes all writes, and the others follow it. A
 * client's `token` says how many changes it has seen, and a node that has fewer redirects it to the first node. Replies
 * may come from past states: sequential.c. lww-kv: lww.c. */
#include "models/ext/maelstrom/maelstrom.h"

#include <assert.h>
#include <string.h>

static const struct maelstrom_params *params_of(const struct node *node) {
    return node_params(node);
}

/* ---- Data ---- */

static struct request request_of(const struct change *change) {
    return (struct request){.kind = (enum operation_kind)change->kind,
                            .session = change->session,
                            .sequence = change->sequence,
                            .settled = change->settled,
                            .key = change->key,
                            .value = change->value,
                            .expected = change->expected,
                            .value_bytes = change->value_bytes};
}

static bool is_sequential(const struct node *node) {
    return params_of(node)->kind == MAELSTROM_SEQ_KV;
}

/* For all kinds but lww-kv. A change with a `stamp` had no effect on a past state. It is in the journal only so that a
 * retry gets the same result, which is its `value`. */
static struct reply apply(struct node *node, struct service *service, const struct change *change) {
    struct request operation = request_of(change);
    if (is_sequential(node)) {
        maelstrom_seq_keep(node, service, change);
    }
    if (change->stamp == 0) {
        return stored_state_apply(node, &service->state, &operation);
    }
    if (change->sequence != 0) {
        struct client_session *session =
            node_table_add(node, &service->state.sessions, change->session, sizeof *session);
        session_keep(node, session, change->sequence, change->value);
        session_settle(session, change->settled);
    }
    return (struct reply){.status = REPLY_OK, .value = change->value};
}

static void learn(struct node *node, struct service *service, const struct change *change) {
    if (params_of(node)->kind == MAELSTROM_LWW_KV) {
        maelstrom_lww_learn(node, service, change);
    } else {
        apply(node, service, change);
    }
}

static void build_again(struct node *node, struct service *service) {
    node_table_clear(node, &service->state.values);
    sessions_clear(node, &service->state.sessions);
    node_table_clear(node, &service->newest);
    node_table_clear(node, &service->replaced);
    for (uint32_t i = 0; i < service->journal.count; i++) {
        learn(node, service, &service->journal.changes[i]);
    }
}

static void start(struct node *node, void *state) {
    struct service *service = state;
    int32_t kind = params_of(node)->kind;
    service->has_copy = kind == MAELSTROM_SEQ_KV || kind == MAELSTROM_LWW_KV || node_index(node) == 0;
    journal_begin(node, &service->journal);
    build_again(node, service);
    node_arm_periodic(node, 0, params_of(node)->interval);
}

/* ---- A total order of changes ---- */

static void send_to_first(struct node *node, const struct request *request) {
    node_reply(node, request, (struct reply){.status = REPLY_REDIRECT, .hint = node_peer(node, 0)});
}

/* The number of changes that the reply depends on. */
static uint64_t position_of(const struct service *service) {
    return service->journal.count;
}

static void answer(struct node *node, struct service *service, const struct request *request, disk_ticket after,
                   struct reply reply) {
    /* No reply shows a change that a crash could undo. */
    assert(after >= journal_ticket(&service->journal) ||
           (request->kind != OP_READ && params_of(node)->bug == MAELSTROM_BUG_S01));
    assert(reply.token <= position_of(service));
    if (is_sequential(node)) {
        maelstrom_seq_note(node, service, request, reply.token);
    }
    reply.hint = NODE_NONE;
    node_reply_after(node, after, request, reply);
}

static void read_copy(struct node *node, struct service *service, const struct request *request) {
    if (request->token > position_of(service) && params_of(node)->bug != MAELSTROM_BUG_S02) {
        if (node_index(node) != 0) {
            send_to_first(node, request);
        } /* else: the first node lost what a client has seen, which only a lying disk can cause */
        return;
    }
    uint64_t position = is_sequential(node) ? maelstrom_seq_draw(node, service, request) : position_of(service);
    /* Sequential consistency: no client goes back in time. */
    assert(position >= request->token || params_of(node)->bug == MAELSTROM_BUG_S02);
    struct reply reply = maelstrom_seq_get(service, request->key, position);
    reply.token = position;
    answer(node, service, request, journal_ticket(&service->journal), reply);
}

/* If the change has no effect on the state at `position`, marks it for `apply`. Maelstrom has no deletions. Here
 * they always act on the present state, so that an acknowledged one is not lost. */
static bool stays_in_past(const struct service *service, struct change *change, uint64_t position) {
    struct reply then = maelstrom_seq_get(service, change->key, position);
    struct operation_effect effect =
        operation_apply((enum operation_kind)change->kind, then.value, change->value, change->expected);
    bool is_deletion = change->kind == OP_WRITE && change->value == 0;
    if (is_deletion || position == position_of(service) || effect.after != then.value) {
        return false;
    }
    change->stamp = 1;
    change->value = effect.result;
    return true;
}

static void change_data(struct node *node, struct service *service, const struct request *request) {
    assert(node_index(node) == 0); /* one node orders all changes */
    struct change change = {.kind = (uint16_t)request->kind,
                            .session = request->session,
                            .sequence = request->sequence,
                            .settled = request->settled,
                            .key = request->key,
                            .value = request->value,
                            .expected = request->expected,
                            .value_bytes = request->value_bytes};
    if (request->kind == OP_ID) { /* ids are the numbers of a counter */
        change.kind = OP_INCREMENT;
        change.key = KEYS_RESERVED;
        change.value = 1;
    }
    struct request operation = request_of(&change);
    struct reply reply;
    uint64_t position = is_sequential(node) ? maelstrom_seq_draw(node, service, request) : position_of(service);
    bool is_past = false;
    if (!stored_state_recall(&service->state, &operation, &reply)) {
        is_past = stays_in_past(service, &change, position);
        reply = apply(node, service, &change);
        journal_add(node, &service->journal, &change);
    }
    if (request->kind == OP_ID && reply.status == REPLY_OK) {
        struct operation_part id = {.kind = OP_ID, .value = reply.value};
        reply.value = node_parts_add(node, &id, 1);
    }
    reply.token = is_past ? position : position_of(service);
    bool waits = params_of(node)->bug != MAELSTROM_BUG_S01;
    answer(node, service, request, waits ? journal_ticket(&service->journal) : 0, reply);
}

/* A copy takes the changes in the order of the first node, without gaps. */
static void follow(struct node *node, struct service *service, const struct message *message) {
    const struct journal_batch *batch = message->body;
    struct journal *journal = &service->journal;
    for (uint32_t i = 0; i < batch->count; i++) {
        if (batch->from + i == journal->count) {
            learn(node, service, &batch->changes[i]);
            journal_add(node, journal, &batch->changes[i]);
        }
    }
    journal_confirm(node, journal, message->from, journal->count);
}

/* ---- Handlers ---- */

static void on_request(struct node *node, void *state, const struct request *request) {
    int32_t kind = params_of(node)->kind;
    if (kind == MAELSTROM_LWW_KV) {
        maelstrom_lww_request(node, state, request);
    } else if (request->kind == OP_READ && (kind == MAELSTROM_SEQ_KV || node_index(node) == 0)) {
        read_copy(node, state, request);
    } else if (node_index(node) == 0) {
        change_data(node, state, request);
    } else {
        send_to_first(node, request);
    }
}

static void on_message(struct node *node, void *state, const struct message *message) {
    struct service *service = state;
    if (message->type == JOURNAL_CONFIRMATION) {
        journal_on_confirmation(node, &service->journal, message);
    } else if (params_of(node)->kind == MAELSTROM_LWW_KV) {
        maelstrom_lww_on_batch(node, service, message);
    } else {
        follow(node, service, message);
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    struct service *service = state;
    int32_t kind = params_of(node)->kind;
    if (kind == MAELSTROM_LWW_KV || (kind == MAELSTROM_SEQ_KV && node_index(node) == 0)) {
        journal_spread(node, &service->journal, true);
    }
    node_arm(node, timer, params_of(node)->interval);
}

static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct service *service = state;
    if (journal_written(node, &service->journal, ticket, failed)) {
        build_again(node, service);
    }
}

static void inspect(const void *state, struct inspector *to) {
    const struct service *service = state;
    to->number(to, "keys", (int64_t)service->state.values.count + service->newest.count);
    to->number(to, "changes", service->journal.count);
}

static bool peek(const void *state, uint64_t key, int64_t *value) {
    const struct service *service = state;
    const struct maelstrom_value *newest = node_table_find(&service->newest, key);
    *value = newest != NULL ? newest->value : stored_get(&service->state.values, key).value;
    return service->has_copy;
}

/* ---- Description ---- */

static const char *const kinds[] = {"lin-kv", "seq-kv", "lww-kv", "lin-tso", NULL};
static const char *const kind_meanings[] = {
    "a linearizable store: every read returns the latest value",
    "a sequential store: a read may return a stale value, but no client ever goes back in time",
    "several copies that accept writes on their own; of concurrent writes, the last one wins and the others are lost",
    "a timestamp oracle: ids are numbers, each greater than all earlier ones", NULL};
static const char *const bugs[] = {"none", "S01", "S02", "S03", NULL};
static const char *const bug_meanings[] = {"no bug", "a write is acknowledged before it is durable (not for lww-kv)",
                                           "a copy answers a client that has already seen newer data (seq-kv)",
                                           "the write that arrives last wins, whatever its timestamp (lww-kv)", NULL};

static const struct parameter parameters[] = {
    SPACELIKE_PARAM_CHOICE(struct maelstrom_params, kind, "lin-kv", kinds, kind_meanings,
                           "What the service guarantees."),
    SPACELIKE_PARAM_DURATION(struct maelstrom_params, interval, "50ms", 1e-4, 60,
                             "Time between two messages with new data from one copy to another."),
    SPACELIKE_PARAM_CHOICE(struct maelstrom_params, bug, "none", bugs, bug_meanings,
                           "Breaks one rule on purpose, so that you can watch a checker find the bug."),
    {.name = NULL},
};

static const struct message_type messages[] = {
    [JOURNAL_BATCH] = {"maelstrom.changes", "changes that the receiver has not confirmed yet"},
    [JOURNAL_CONFIRMATION] = {"maelstrom.confirmation", "how many of the sender's changes are durable here"},
    {NULL, NULL},
};
static const char *const timers[] = {"spread", NULL};
static const char *const no_names[] = {NULL};

#define NO_BUG "bug is not none"
static const struct claim claims[] = {
    {"linearizable", SPACELIKE_BENIGN_FAULTS, "kind is seq-kv or lww-kv; or " NO_BUG},
    {"sequential", SPACELIKE_BENIGN_FAULTS, "kind is lww-kv; or " NO_BUG},
    {"no-lost-writes", SPACELIKE_BENIGN_FAULTS, "kind is lww-kv; or " NO_BUG},
    {"unique-ids", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"convergence", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"progress", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {NULL, NULL, NULL},
};

static const struct boundary boundaries[] = {
    {"linearizable", NULL, "kind=seq-kv", "A read returns a value that has since been replaced."},
    {"sequential", NULL, "kind=lww-kv", "Two copies accept writes at the same time, and one of them is lost."},
    {NULL, NULL, NULL, NULL},
};

static bool claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct maelstrom_params *params = given;
    (void)nodes;
    if (strcmp(claim->check, "linearizable") == 0) {
        return params->kind == MAELSTROM_LIN_KV || params->kind == MAELSTROM_LIN_TSO;
    }
    bool needs_order = strcmp(claim->check, "sequential") == 0 || strcmp(claim->check, "no-lost-writes") == 0;
    return !needs_order || params->kind != MAELSTROM_LWW_KV;
}

static const char *advise(const void *given, size_t nodes) {
    const struct maelstrom_params *params = given;
    return nodes == 1 && params->kind == MAELSTROM_LWW_KV
               ? "with one node, this service is linearizable; give it several to see stale reads"
               : NULL;
}

const struct model maelstrom_model = {
    .abi = SPACELIKE_ABI,
    .name = "maelstrom",
    .summary = "storage services as Maelstrom offers them: lin-kv, seq-kv, lww-kv and lin-tso",
    .source = "Maelstrom, doc/services.md",
    .state_bytes = sizeof(struct service),
    .params_bytes = sizeof(struct maelstrom_params),
    .parameters = parameters,
    .messages = messages,
    .timers = timers,
    .records = no_names,
    .claims = claims,
    .boundaries = boundaries,
    .claim_stands = claim_stands,
    .operations = 1u << OP_READ | 1u << OP_WRITE | 1u << OP_CAS | 1u << OP_INCREMENT | 1u << OP_ID,
    .start = start,
    .message = on_message,
    .timer = on_timer,
    .request = on_request,
    .disk_done = on_disk_done,
    .inspect = inspect,
    .peek = peek,
    .advise = advise,
};
