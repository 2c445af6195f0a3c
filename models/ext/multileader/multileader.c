/* The model definition: parameters, messages, claims, and the handlers that the simulator calls. */
#include "models/ext/multileader/multileader.h"

#include <string.h>

const struct multileader_params *multileader_params(const struct node *node) {
    return node_params(node);
}

bool multileader_has_bug(const struct node *node, enum multileader_bug bug) {
    return multileader_params(node)->bug == (int32_t)bug;
}

/* ---- Boot ---------------------------------------------------------------------------------------------------- */

static void start(struct node *node, void *state) {
    struct multileader_node *ml = state;
    ml->conflicts = multileader_params(node)->conflicts;
    node_arm_periodic(node, MULTILEADER_TIMER_RETRY, multileader_params(node)->retry);
}

/* After a restart, a leader does not know which of its data the others have, so it sends them everything. */
static void recover(struct node *node, void *state) {
    struct multileader_node *ml = state;
    start(node, ml);
    multileader_recover_keys(node, ml);
    for (uint32_t i = 0; i < ml->keys.count; i++) {
        multileader_spread(node, multileader_key_at(ml, i), node_index(node));
    }
}

/* ---- Clients ------------------------------------------------------------------------------------------------- */

static bool is_of_list(const struct request *request) {
    return request->kind == OP_PUT || request->kind == OP_ELEMENTS;
}

/* A list has nothing to do with the value of the same key. */
static uint64_t key_of(const struct request *request) {
    return is_of_list(request) ? ~request->key : request->key;
}

static void read_key(struct node *node, const struct multileader_node *ml, const struct request *request) {
    const struct multileader_key *key = node_table_find(&ml->keys, key_of(request));
    struct reply reply = {.status = REPLY_OK, .hint = NODE_NONE, .is_unwritten = key == NULL};
    if (key != NULL) {
        reply.value = multileader_value_read(multileader_kind(node, key->is_list), &key->value, &reply.value_bytes);
    }
    node_reply(node, request, reply);
}

static void on_request(struct node *node, void *state, const struct request *request) {
    struct multileader_node *ml = state;
    if (ml->is_halted) {
        return;
    }
    if (request->kind == OP_READ || request->kind == OP_ELEMENTS) {
        read_key(node, ml, request);
        return;
    }
    struct multileader_key *key = multileader_key_of(node, ml, key_of(request));
    key->is_list = is_of_list(request);
    union multileader_value before = key->value;
    struct reply reply = {.status = REPLY_OK, .hint = NODE_NONE};
    if (!multileader_value_apply(node, ml, &key->value, request, &reply.value)) {
        reply.status = REPLY_FAIL;
        node_reply(node, request, reply);
        return;
    }
    if (memcmp(&before, &key->value, multileader_value_bytes(multileader_kind(node, key->is_list))) != 0) {
        key->version++;
        key->origin = node_index(node);
        multileader_store_key(node, key);
        multileader_spread(node, key, key->origin);
    }
    node_reply_after(node, key->ticket, request, reply);
}

/* ---- Dispatch ------------------------------------------------------------------------------------------------ */

static void on_message(struct node *node, void *state, const struct message *message) {
    struct multileader_node *ml = state;
    if (ml->is_halted) {
        return;
    }
    if (message->type == MULTILEADER_UPDATE) {
        multileader_on_update(node, ml, message);
    } else {
        multileader_judge_ack(node, ml, message->body);
        multileader_on_ack(node, ml, message);
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    (void)timer;
    multileader_retry(node, state);
}

/* After a failed write, a node can promise nothing: it does not know what its disk contains until it reads it again. */
static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct multileader_node *ml = state;
    (void)ticket;
    if (failed) {
        ml->is_halted = true;
        node_cancel(node, MULTILEADER_TIMER_RETRY);
    }
}

/* ---- Views --------------------------------------------------------------------------------------------------- */

/* The stage knows versions that are written whole, but not counters or sets. */
static bool has_versions(const struct node *node) {
    int32_t conflicts = multileader_params(node)->conflicts;
    return conflicts != MULTILEADER_SET && conflicts != MULTILEADER_COUNTER;
}

static void mark_version(struct inspector *to, uint64_t key, const struct multileader_key *found) {
    enum multileader_conflicts conflicts = (enum multileader_conflicts)multileader_params(to->self)->conflicts;
    struct stage_mark version = {.kind = STAGE_VERSION, .has_key = true, .key = key};
    if (found != NULL && found->version != 0) {
        uint32_t bytes;
        version.index = (uint64_t)multileader_value_read(conflicts, &found->value, &bytes);
        version.whole = conflicts == MULTILEADER_SIBLINGS ? multileader_siblings_count(&found->value.siblings) : 1;
    }
    to->mark(to, &version);
}

void multileader_mark_key(const struct node *node, const struct multileader_key *key) {
    struct inspector *to = node_stage(node);
    if (to != NULL && has_versions(node) && !key->is_list) {
        mark_version(to, key->key, key);
    }
}

static void inspect(const void *state, struct inspector *to) {
    const struct multileader_node *ml = state;
    if (to->mark != NULL) {
        if (has_versions(to->self)) {
            mark_version(to, to->key, node_table_find(&ml->keys, to->key));
        }
        return;
    }
    int64_t unacknowledged = 0, siblings = 0;
    for (uint32_t k = 0; k < ml->keys.count; k++) {
        for (uint32_t i = 0; i < MULTILEADER_MOST_REPLICAS; i++) {
            unacknowledged += multileader_key_at(ml, k)->links[i].acked < multileader_key_at(ml, k)->links[i].owed;
        }
        siblings += ml->conflicts == MULTILEADER_SIBLINGS && !multileader_key_at(ml, k)->is_list &&
                    multileader_siblings_count(&multileader_key_at(ml, k)->value.siblings) > 1;
    }
    to->number(to, "keys", ml->keys.count);
    to->number(to, "unacknowledged updates", unacknowledged);
    to->number(to, "keys with siblings", siblings);
    to->number(to, "own writes that lost immediately", (int64_t)ml->dropped);
    to->text(to, "state", ml->is_halted ? "halted" : "serving");
}

/* For sets, the hash covers the whole state, because replicas with the same updates also have the same version
 * vector. */
static bool peek(const void *state, uint64_t key, int64_t *value) {
    const struct multileader_node *ml = state;
    const struct multileader_key *found = node_table_find(&ml->keys, key);
    uint32_t value_bytes;
    if (found == NULL || found->version == 0) {
        *value = 0;
        return true; /* every node should have all keys */
    }
    *value = ml->conflicts == MULTILEADER_SET
                 ? multileader_orset_state_digest(&found->value.set)
                 : multileader_value_read((enum multileader_conflicts)ml->conflicts, &found->value, &value_bytes);
    return true;
}

static size_t siblings(const void *state, uint64_t key, int64_t *values, size_t room) {
    const struct multileader_node *ml = state;
    const struct multileader_key *found = node_table_find(&ml->keys, key);
    size_t count = 0;
    if (ml->conflicts != MULTILEADER_SIBLINGS || found == NULL) {
        return peek(state, key, values) ? 1 : 0;
    }
    for (uint32_t i = 0; i < MULTILEADER_MOST_REPLICAS && count < room; i++) {
        if (found->value.siblings.versions[i].number > 0) {
            values[count++] = found->value.siblings.versions[i].value;
        }
    }
    return count;
}

/* ---- Model definition ---------------------------------------------------------------------------------------- */

static const char *const conflict_choices[] = {"last_write", "siblings", "register", "counter", "set", NULL};
static const char *const conflict_meanings[] = {
    "the write with the later wall-clock timestamp wins, and the other is lost",
    "concurrent writes are kept side by side (version vectors); a read returns the one with the latest timestamp, and "
    "a write replaces those that its leader knows",
    "CRDT: like last_write, but each write gets a later timestamp than all that its leader has seen (a hybrid clock)",
    "CRDT: increments add up; other writes are rejected",
    "CRDT: append adds an element (value modulo 16), cas removes one (expected modulo 16), and an addition wins over a "
    "removal that did not know of it; other writes are rejected",
    NULL};
static const char *const topology_choices[] = {"all", "ring", "star", NULL};
static const char *const topology_meanings[] = {"each leader sends its changes to all others",
                                                "each leader sends to the next one, which passes changes on",
                                                "all leaders send to the first node, which passes changes on", NULL};
static const char *const bug_choices[] = {"none", "S03", "Q06", NULL};
static const char *const bug_meanings[] = {"no bug",
                                           "an update replaces the stored value, even if the stored value is newer",
                                           "merging two sets skips the elements that both have", NULL};

static const struct parameter parameters[] = {
    SPACELIKE_PARAM_CHOICE(struct multileader_params, conflicts, "last_write", conflict_choices, conflict_meanings,
                           "What happens to values that were written at the same time in two regions."),
    SPACELIKE_PARAM_CHOICE(struct multileader_params, topology, "all", topology_choices, topology_meanings,
                           "Which leaders send changes to each other."),
    SPACELIKE_PARAM_DURATION(struct multileader_params, retry, "500ms", 0.001, 3600,
                             "Time after which an update is sent again if it is not acknowledged."),
    SPACELIKE_PARAM_CHOICE(struct multileader_params, bug, "none", bug_choices, bug_meanings,
                           "Breaks one rule on purpose, so that you can watch a checker find the bug."),
    {.name = NULL},
};

static const struct message_type messages[] = {
    [MULTILEADER_UPDATE] = {"multileader.update", "a key's value, with everything that is needed to merge it"},
    [MULTILEADER_ACK] = {"multileader.ack", "the value is merged and on disk"},
    {NULL, NULL},
};

static const char *const timers[] = {"retry", NULL};
static const char *const records[] = {NULL};

#define NO_BUG "bug is not none"

static const struct claim claims[] = {
    {"convergence", SPACELIKE_BENIGN_FAULTS, NO_BUG "; or the last write was less than a few times `retry` ago"},
    {"progress", SPACELIKE_BENIGN_FAULTS,
     NO_BUG "; or conflicts is counter or set, which reject operations of other kinds"},
    {"no-lost-writes", SPACELIKE_BENIGN_FAULTS, NO_BUG "; or conflicts is not counter"},
    {NULL, NULL, NULL},
};

static const struct boundary boundaries[] = {
    {"no-lost-writes", NULL, "conflicts=last_write",
     "One of two writes is discarded if they are concurrent, or if clocks are skewed."},
    {"no-lost-writes", NULL, "conflicts=register",
     "A leader with a slow clock gives a write an earlier timestamp than one that was acknowledged elsewhere before."},
    {"no-lost-writes", NULL, "conflicts=siblings",
     "Two clients read the same number, add to it, and write it back: each result lacks the other's addition."},
    {"no-lost-writes", "lose-disk", "conflicts=counter", "Data that only the lost disk had is gone."},
    {"convergence", NULL, "retry=\"3600s\"", "A message that is lost is not sent again."},
    {NULL, NULL, NULL, NULL},
};

static bool claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct multileader_params *params = given;
    (void)nodes;
    if (strcmp(claim->check, "no-lost-writes") == 0) {
        return params->conflicts == MULTILEADER_COUNTER;
    }
    bool takes_all = params->conflicts != MULTILEADER_COUNTER && params->conflicts != MULTILEADER_SET;
    return takes_all || strcmp(claim->check, "progress") != 0;
}

static const char *check_params(const void *given, size_t nodes) {
    (void)given;
    return nodes > MULTILEADER_MOST_REPLICAS ? "at most 8 nodes" : NULL;
}

/* A replica acknowledges a write before the others have it. */
static bool allows_stale_reads(const void *given, size_t nodes, size_t regions) {
    (void)given;
    (void)regions;
    return nodes > 1;
}

static const struct model_trait traits[] = {
    {TRAIT_COPIES, NULL, "copies<9"},
    {TRAIT_ROUND_TRIP, "retry", NULL},
    {TRAIT_NONE, NULL, NULL},
};

const struct model multileader_model = {
    .abi = SPACELIKE_ABI,
    .name = "multileader",
    .summary = "a leader in every region: asynchronous exchange, last write wins, version vectors, CRDTs",
    .source = "Kleppmann, Designing Data-Intensive Applications, 2017, chapter 5; Shapiro and others, Conflict-free "
              "Replicated Data Types, 2011",
    .state_bytes = sizeof(struct multileader_node),
    .params_bytes = sizeof(struct multileader_params),
    .parameters = parameters,
    .messages = messages,
    .timers = timers,
    .records = records,
    .claims = claims,
    .operations = OPERATIONS_ON_KEYS | 1u << OP_PUT | 1u << OP_ELEMENTS,
    .check_params = check_params,
    .claim_stands = claim_stands,
    .boundaries = boundaries,
    .laws = &multileader_laws,
    .start = start,
    .recover = recover,
    .message = on_message,
    .timer = on_timer,
    .request = on_request,
    .disk_done = on_disk_done,
    .inspect = inspect,
    .peek = peek,
    .siblings = siblings,
    .traits = traits,
    .allows_stale_reads = allows_stale_reads,
};
