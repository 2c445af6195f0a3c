/* A grow-only set and a counter that also counts down, as CRDTs: nodes accept changes on their own, and merge what they
 * learn in any order. A counter is the sum over a set of additions. Each addition carries the identity of its client's
 * operation, so it counts only once, even if it arrives twice or a client retries it at another node.
 *
 * Sources: Shapiro and others, Conflict-free Replicated Data Types, 2011; journal.h. Not modelled: removing elements.
 */
#include "models/ext/crdt/crdt.h"

#include <assert.h>
#include <string.h>

static const struct crdt_params *params_of(const struct node *node) {
    return node_params(node);
}

/* ---- Merging; each function returns whether the change was new ---- */

static bool put(struct node *node, struct crdt *crdt, uint64_t key, int64_t value) {
    struct crdt_set *set = node_table_add(node, &crdt->sets, key, sizeof *set);
    uint32_t low = 0, high = set->count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        low = set->elements[middle] < value ? middle + 1 : low;
        high = set->elements[middle] < value ? high : middle;
    }
    if (low < set->count && set->elements[low] == value) {
        return false;
    }
    if (set->count == set->capacity) {
        set->capacity = set->capacity > 0 ? 2 * set->capacity : 16;
        set->elements = node_resize(node, set->elements, set->capacity * sizeof *set->elements);
    }
    memmove(set->elements + low + 1, set->elements + low, (set->count - low) * sizeof *set->elements);
    set->elements[low] = value;
    set->count++;
    /* Nodes with the same elements list them in the same order, each once. */
    assert((low == 0 || set->elements[low - 1] < value) && (low + 1 == set->count || value < set->elements[low + 1]));
    set->list = 0;
    return true;
}

static bool add(struct node *node, struct crdt *crdt, const struct change *change) {
    uint64_t identity = probe_hash(probe_hash(0, change->session), change->sequence);
    struct crdt_counter *counter = node_table_add(node, &crdt->counters, change->key, sizeof *counter);
    bool is_new = node_table_find(&crdt->added, identity) == NULL;
    if (is_new || params_of(node)->bug == CRDT_BUG_C01) {
        counter->sum = (int64_t)((uint64_t)counter->sum + (uint64_t)change->value);
        node_table_add(node, &crdt->added, identity, sizeof identity);
    }
    return is_new;
}

static bool merge(struct node *node, struct crdt *crdt, const struct change *change) {
    return change->kind == OP_PUT ? put(node, crdt, change->key, change->value) : add(node, crdt, change);
}

/* Each counted addition, and each set, needs a change of its own in the journal. */
static bool is_in_journal(const struct crdt *crdt) {
    return crdt->added.count + crdt->sets.count <= crdt->journal.count;
}

static void build_again(struct node *node, struct crdt *crdt) {
    for (uint32_t i = 0; i < crdt->sets.count; i++) {
        node_free(node, ((struct crdt_set *)crdt->sets.entries)[i].elements);
    }
    node_table_clear(node, &crdt->sets);
    node_table_clear(node, &crdt->counters);
    node_table_clear(node, &crdt->added);
    for (uint32_t i = 0; i < crdt->journal.count; i++) {
        merge(node, crdt, &crdt->journal.changes[i]);
    }
}

/* ---- Handlers ---- */

static void start(struct node *node, void *state) {
    struct crdt *crdt = state;
    journal_begin(node, &crdt->journal);
    build_again(node, crdt);
    node_arm_periodic(node, 0, params_of(node)->interval);
}

static int64_t read_set(struct node *node, struct crdt *crdt, uint64_t key) {
    struct crdt_set *set = node_table_find(&crdt->sets, key);
    if (set == NULL) {
        return 0;
    }
    int64_t list = 0;
    for (uint32_t i = 0; set->list == 0 && i < set->count; i++) {
        list = node_list_append(node, list, set->elements[i]);
    }
    set->list = set->list == 0 ? list : set->list;
    return set->list;
}

static void take_change(struct node *node, struct crdt *crdt, const struct request *request) {
    assert(request->kind == OP_ADD || request->kind == OP_PUT);
    struct change change = {.kind = (uint16_t)request->kind,
                            .session = request->session,
                            .sequence = request->sequence,
                            .key = request->key,
                            .value = request->value,
                            .value_bytes = request->value_bytes,
                            .origin = (uint16_t)node_index(node)};
    if (change.session == 0) { /* a change without a session is never repeated */
        change.session = UINT64_MAX - node_index(node);
        change.sequence = crdt->journal.count + (uint64_t)1;
    }
    if (merge(node, crdt, &change)) {
        journal_add(node, &crdt->journal, &change);
    }
}

static int64_t echo(const struct node *node, struct crdt *crdt, int64_t value) {
    int64_t last = crdt->last_echo;
    crdt->last_echo = value;
    return params_of(node)->bug == CRDT_BUG_C03 ? last : value;
}

static void on_request(struct node *node, void *state, const struct request *request) {
    struct crdt *crdt = state;
    const struct crdt_counter *counter = node_table_find(&crdt->counters, request->key);
    struct reply reply = {.status = REPLY_OK, .hint = NODE_NONE};
    if (request->kind == OP_ECHO) {
        reply.value = echo(node, crdt, request->value);
        reply.value_bytes = request->value_bytes;
        node_reply(node, request, reply);
        return;
    }
    if (request->kind == OP_SUM) {
        reply.value = counter != NULL ? counter->sum : 0;
    } else if (request->kind == OP_ELEMENTS) {
        reply.value = read_set(node, crdt, request->key);
    } else {
        take_change(node, crdt, request);
    }
    assert(is_in_journal(crdt)); /* a reply shows nothing that a crash could undo */
    node_reply_after(node, journal_ticket(&crdt->journal), request, reply);
}

static void on_message(struct node *node, void *state, const struct message *message) {
    struct crdt *crdt = state;
    if (message->type == JOURNAL_CONFIRMATION) {
        journal_on_confirmation(node, &crdt->journal, message);
        return;
    }
    const struct journal_batch *batch = message->body;
    for (uint32_t i = 0; i < batch->count; i++) {
        if (merge(node, crdt, &batch->changes[i])) {
            journal_add(node, &crdt->journal, &batch->changes[i]);
        }
    }
    assert(is_in_journal(crdt)); /* the sender will not repeat these changes */
    journal_confirm(node, &crdt->journal, message->from, batch->to);
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    struct crdt *crdt = state;
    journal_spread(node, &crdt->journal, params_of(node)->bug != CRDT_BUG_C02);
    node_arm(node, timer, params_of(node)->interval);
}

static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct crdt *crdt = state;
    if (journal_written(node, &crdt->journal, ticket, failed)) {
        build_again(node, crdt);
    }
    assert(is_in_journal(crdt)); /* changes whose writes failed are undone */
}

static void inspect(const void *state, struct inspector *to) {
    const struct crdt *crdt = state;
    to->number(to, "counters", crdt->counters.count);
    to->number(to, "sets", crdt->sets.count);
    to->number(to, "changes", crdt->journal.count);
}

/* ---- Description ---- */

static const char *const bugs[] = {"none", "C01", "C02", "C03", NULL};
static const char *const bug_meanings[] = {"no bug", "an addition that arrives twice counts twice",
                                           "a node sends each change once, and does not wait for a confirmation",
                                           "a node answers an echo with the value of the previous echo", NULL};

static const struct parameter parameters[] = {
    SPACELIKE_PARAM_DURATION(struct crdt_params, interval, "100ms", 1e-4, 60,
                             "Time between two messages with new changes from one node to another."),
    SPACELIKE_PARAM_CHOICE(struct crdt_params, bug, "none", bugs, bug_meanings,
                           "Breaks one rule on purpose, so that you can watch a checker find the bug."),
    {.name = NULL},
};

static const struct message_type messages[] = {
    [JOURNAL_BATCH] = {"crdt.changes", "changes that the receiver has not confirmed yet"},
    [JOURNAL_CONFIRMATION] = {"crdt.confirmation", "how many of the sender's changes are durable here"},
    {NULL, NULL},
};
static const char *const timers[] = {"spread", NULL};
static const char *const no_names[] = {NULL};

#define NO_BUG "bug is not none"
static const struct claim claims[] = {
    {"set-complete", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"counter-converges", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"echoes", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"progress", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {NULL, NULL, NULL},
};

/* A replica acknowledges a write before the others have it. */
static bool allows_stale_reads(const void *given, size_t nodes, size_t regions) {
    (void)given;
    (void)regions;
    return nodes > 1;
}

static const struct model_trait traits[] = {
    {TRAIT_COPIES, NULL, NULL},
    {TRAIT_NONE, NULL, NULL},
};

const struct model crdt_model = {
    .abi = SPACELIKE_ABI,
    .name = "crdt",
    .summary = "counters and sets that every node may change, and that converge",
    .source = "Shapiro and others, Conflict-free Replicated Data Types, SSS 2011",
    .state_bytes = sizeof(struct crdt),
    .params_bytes = sizeof(struct crdt_params),
    .parameters = parameters,
    .messages = messages,
    .timers = timers,
    .records = no_names,
    .claims = claims,
    .operations = 1u << OP_ECHO | 1u << OP_ADD | 1u << OP_SUM | 1u << OP_PUT | 1u << OP_ELEMENTS,
    .laws = &crdt_laws,
    .start = start,
    .message = on_message,
    .timer = on_timer,
    .request = on_request,
    .disk_done = on_disk_done,
    .inspect = inspect,
    .traits = traits,
    .allows_stale_reads = allows_stale_reads,
};
