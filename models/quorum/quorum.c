/* The leaderless store's model: its definition, and the dispatch of events to the other files. */
#include "models/quorum/quorum.h"

#include "models/quorum/offers.h"

#include <string.h>

const struct quorum_params *quorum_params(const struct node *node) {
    return node_params(node);
}

/* ---- Boot ---------------------------------------------------------------------------------------------------- */

static void boot(struct node *node, struct quorum *quorum) {
    const struct quorum_params *params = quorum_params(node);
    quorum->nodes = (uint32_t)node_count(node);
    quorum->self = (uint32_t)node_index(node);
    quorum->replicas = (uint32_t)params->n;
    quorum->placement = (enum quorum_placement)params->placement;
    quorum->round_trips = node_alloc(node, quorum->nodes * sizeof *quorum->round_trips);
    quorum->scratch_bytes = quorum_most_data_bytes(params, quorum->nodes);
    quorum->scratch = node_alloc(node, quorum->scratch_bytes);
    quorum->outbox = node_alloc(node, quorum_outbox_bytes(quorum));
    /* This number is greater than any used before a crash, because each operation takes some time. */
    quorum->next_sequence = (uint64_t)node_monotonic(node) + 1;
    quorum_recover_view(node, quorum);
    if (params->anti_entropy > 0) {
        node_arm(node, QUORUM_TIMER_SYNC, node_draw(node, QUORUM_STREAM_PEER, 0, params->anti_entropy));
    }
    node_arm_periodic(node, QUORUM_TIMER_PURGE, params->tombstone_grace / 4 + 1);
    quorum_begin_pings(node, quorum);
}

static void measure_share(struct node *node, uint32_t metric, double share) {
    node_probe(node, PROBE_MEASURE, metric, (uint64_t)(share * 1e9 + 0.5), 0);
}

static void measure_owned(struct node *node, const struct quorum *quorum) {
    double *shares = node_alloc(node, quorum->nodes * sizeof *shares);
    quorum_ring_shares(&quorum->rings[0], shares);
    measure_share(node, QUORUM_METRIC_OWNED, shares[quorum->self]);
    node_free(node, shares);
}

/* Reports the share of keys that would move if one more node joined. */
static void measure_moved(struct node *node, const struct quorum *quorum) {
    uint32_t vnodes = (uint32_t)quorum_params(node)->vnodes;
    uint32_t members = quorum->rings[0].holder_count;
    struct quorum_point *points = node_alloc(node, (members + 1) * (size_t)vnodes * sizeof *points);
    struct quorum_ring more = quorum_ring_make(points, NULL, members + 1, vnodes, node_system_id(node));
    measure_share(node, QUORUM_METRIC_MOVED, quorum_ring_moved(&quorum->rings[0], &more));
    node_free(node, points);
}

/* A ring that is the same in every run says nothing about rings in general, so only random rings are measured. */
static void start(struct node *node, void *state) {
    struct quorum *quorum = state;
    boot(node, quorum);
    if (quorum_params(node)->ring == QUORUM_RING_DRAWN) {
        measure_owned(node, quorum);
        if (quorum->self == 0) {
            measure_moved(node, quorum);
        }
    }
}

static void join(struct node *node, void *state) {
    boot(node, state);
    quorum_learn_view(node, state);
}

static void recover(struct node *node, void *state) {
    boot(node, state);
    quorum_recover(node, state);
    quorum_drop_foreign(node, state);
    quorum_resume_hints(node, state);
}

/* ---- Dispatch ------------------------------------------------------------------------------------------------ */

static void on_message(struct node *node, void *state, const struct message *message) {
    static void (*const handlers[])(struct node *, struct quorum *, const struct message *) = {
        [QUORUM_WRITE] = quorum_on_write,     [QUORUM_WRITE_ACK] = quorum_on_write_ack,
        [QUORUM_READ] = quorum_on_read,       [QUORUM_READ_REPLY] = quorum_on_read_reply,
        [QUORUM_REPAIR] = quorum_on_repair,   [QUORUM_REPAIR_ACK] = quorum_on_repair_ack,
        [QUORUM_HANDOFF] = quorum_on_handoff, [QUORUM_HANDOFF_ACK] = quorum_on_handoff_ack,
        [QUORUM_TREE] = quorum_on_tree,       [QUORUM_SYNC] = quorum_on_sync,
        [QUORUM_RING] = quorum_on_ring,       [QUORUM_PING] = quorum_on_ping,
    };
    struct quorum *quorum = state;
    if (!quorum->is_halted) {
        node_set_remove(&quorum->suspected, (uint32_t)node_peer_index(node, message->from));
        if (quorum->heard_at != NULL) {
            quorum->heard_at[node_peer_index(node, message->from)] = node_monotonic(node);
        }
        handlers[message->type](node, quorum, message);
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    struct quorum *quorum = state;
    if (quorum->is_halted) {
        return;
    }
    switch (timer) {
    case QUORUM_TIMER_HINTS:
        quorum_hand_off(node, quorum);
        break;
    case QUORUM_TIMER_SYNC:
        quorum_begin_sync(node, quorum);
        break;
    case QUORUM_TIMER_RING:
        quorum_ring_timer(node, quorum);
        break;
    case QUORUM_TIMER_PING:
        quorum_ping(node, quorum);
        break;
    case QUORUM_TIMER_PURGE:
        quorum_purge_tombstones(node, quorum);
        break;
    default:
        quorum_line_timer(node, quorum, timer);
        break;
    }
}

static void on_request(struct node *node, void *state, const struct request *request) {
    struct quorum *quorum = state;
    if (!quorum->is_halted) {
        quorum_on_request(node, quorum, request);
    }
}

/* After a failed write, a node does not know what its disk contains until it reads it again. */
static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct quorum *quorum = state;
    (void)ticket;
    if (failed) {
        quorum->is_halted = true;
    } else if (!quorum->is_halted) {
        quorum_disk_progress(node, quorum);
    }
}

/* ---- Views --------------------------------------------------------------------------------------------------- */

static void inspect(const void *state, struct inspector *to) {
    const struct quorum *quorum = state;
    if (to->mark != NULL) {
        quorum_mark_stage(quorum, to);
        return;
    }
    uint32_t siblings = 0, tombstones = 0;
    for (uint32_t i = 0; i < quorum->table.count; i++) {
        const struct quorum_data *data = quorum_cell_at(&quorum->table, i)->data;
        siblings = data->count > siblings ? data->count : siblings;
        tombstones += quorum_is_tombstone(data);
    }
    to->text(to, "status", quorum->is_halted ? "halted" : "serving");
    to->number(to, "keys", quorum->table.count);
    to->number(to, "tombstones", tombstones);
    to->number(to, "tombstones purged", (int64_t)quorum->purged);
    to->number(to, "most siblings", siblings);
    to->number(to, "siblings dropped", (int64_t)quorum->siblings_dropped);
    to->number(to, "operations in progress", quorum->operation_count - quorum->free_count);
    to->number(to, "suspected nodes", node_set_count(&quorum->suspected));
    to->number(to, "hints", (int64_t)quorum->hint_count);
    to->number(to, "hints dropped", (int64_t)quorum->hints_dropped);
    to->number(to, "ring members", node_set_count(&quorum->view.members));
    to->number(to, "keys to stream", quorum->streamed.count);
    to->number(to, "log records", (int64_t)(quorum->next_record - quorum->first_record));
}

static bool is_home(const struct quorum *quorum, uint64_t key) {
    uint16_t homes[QUORUM_MOST_REPLICAS];
    const struct quorum_ring *ring = quorum_ring_of_reads(quorum);
    if (ring->holder_count == quorum->nodes && quorum->replicas >= quorum->nodes) {
        return true;
    }
    uint32_t count = quorum_ring_walk(ring, quorum->placement, key, quorum->replicas, homes, quorum->replicas);
    while (count > 0 && homes[count - 1] != quorum->self) {
        count--;
    }
    return count > 0;
}

/* A home replica without the key reports that it is empty; other nodes report nothing. */
static bool peek(const void *state, uint64_t key, int64_t *value) {
    const struct quorum *quorum = state;
    const struct quorum_cell *cell = node_table_find(&quorum->table, key);
    /* An existing cell lacks a newest version only after disk corruption. */
    const struct quorum_version *newest = cell != NULL ? quorum_newest(cell->data) : NULL;
    bool is_replica = newest != NULL || is_home(quorum, key);
    if (is_replica) {
        *value = newest != NULL ? newest->value : 0;
    }
    return is_replica;
}

static size_t siblings(const void *state, uint64_t key, int64_t *values, size_t room) {
    const struct quorum *quorum = state;
    const struct quorum_cell *cell = node_table_find(&quorum->table, key);
    size_t count = cell == NULL ? 0 : cell->data->count < room ? cell->data->count : room;
    for (size_t i = 0; i < count; i++) {
        values[i] = cell->data->versions[i].value;
    }
    return count;
}

static size_t replicas(const void *state, uint64_t key, uint32_t *indices, size_t room) {
    const struct quorum *quorum = state;
    uint16_t homes[QUORUM_MOST_REPLICAS];
    const uint32_t wanted = quorum->replicas < room ? quorum->replicas : (uint32_t)room;
    const uint32_t count =
        quorum_ring_walk(quorum_ring_of_reads(quorum), quorum->placement, key, quorum->replicas, homes, wanted);
    for (uint32_t i = 0; i < count; i++) {
        indices[i] = homes[i];
    }
    return count;
}

static bool acts_at_client(const void *given) {
    const struct quorum_params *params = given;
    return params->coordinator == QUORUM_COORDINATOR_CLIENT;
}

/* ---- The table ----------------------------------------------------------------------------------------------- */

static const struct message_type messages[] = {
    [QUORUM_WRITE] = {"quorum.write", "a version to store, or to keep for another node"},
    [QUORUM_WRITE_ACK] = {"quorum.write_ack", "the version is on disk"},
    [QUORUM_READ] = {"quorum.read", "which versions of a key do you have?"},
    [QUORUM_READ_REPLY] = {"quorum.read_reply", "all of a replica's versions of the key"},
    [QUORUM_REPAIR] = {"quorum.repair", "the versions that a read has found, for a replica that lags"},
    [QUORUM_REPAIR_ACK] = {"quorum.repair_ack", "they are on disk"},
    [QUORUM_HANDOFF] = {"quorum.handoff", "a hint, delivered to the node that it was kept for"},
    [QUORUM_HANDOFF_ACK] = {"quorum.handoff_ack", "the hint is on disk, and the node that kept it can delete it"},
    [QUORUM_TREE] = {"quorum.tree", "hashes of one level of a tree over keys (anti-entropy)"},
    [QUORUM_SYNC] = {"quorum.sync", "the data of keys in a leaf of the tree (anti-entropy)"},
    [QUORUM_RING] = {"quorum.ring", "the progress of a ring change, and whether the sender has finished its part"},
    [QUORUM_PING] = {"quorum.ping", "are you up? Or the reply to that"},
    {NULL, NULL},
};

static const struct model_metric metrics[] = {
    [QUORUM_METRIC_OWNED] = {"owned.share", "with ring \"drawn\", at the start, for each node: the share of the ring "
                                            "whose keys have it as their first replica"},
    [QUORUM_METRIC_MOVED] = {"moved.share", "with ring \"drawn\", at the start: the share of the ring whose keys would "
                                            "get another first replica if one more node joined"},
    [QUORUM_METRIC_KEPT] = {"kept", "with ring \"drawn\": number of keys that a node newly stores"},
    [QUORUM_METRIC_HINTS] = {"hints", "writes that a node keeps for another one that did not reply (the count)"},
    [QUORUM_METRIC_HINTS_DROPPED] = {"hints.dropped",
                                     "hints dropped for lack of room, or after hint_window (the count)"},
    [QUORUM_METRIC_MEMBERS] = {"members", "nodes in the ring, whenever one has joined or left"},
    [QUORUM_METRIC_HINTS_DELIVERED] = {"hints.delivered", "hints that their node has acknowledged (the count)"},
    [QUORUM_METRIC_CATCH_UP] = {"catch_up.time",
                                "for each delivered hint, the time since its replica took the first of those that "
                                "waited for it; the max is how long it needs to catch up"},
    {NULL, NULL},
};
static const struct metric_story stories[] = {
    {QUORUM_METRIC_HINTS, "{system} keeps {count} write{s} as hints for replicas that do not reply"},
    {QUORUM_METRIC_HINTS_DELIVERED, "{system} replays {count} hint{s}: the writes that nodes have missed"},
    {QUORUM_METRIC_HINTS_DROPPED, "{system} drops {count} hint{s} beyond its limits"},
    {QUORUM_METRIC_MEMBERS, "the ring has {} nodes now"},
    {0, NULL},
};

static const char *const timers[] = {"timeout", "handoff", "speculate", "hints", "anti-entropy",
                                     "purge",   "ring",    "ping",      NULL};
static const char *const records[] = {"ring", NULL};

static const char *const rare_states[] = {
    "keys wait for a copy of their values",
    "a tombstone is purged before it is streamed",
    "a node leaves the ring with hints waiting for it",
    "a node restarts while keys are streamed",
    "a key changes during the copy of its value",
    "a tombstone is purged",
    "a hint is dropped",
    "a hint changes while it is delivered",
    "a read repairs a key that is moving",
    "a node stands in while the ring changes",
    "no node is left to stand in",
    "the log is compacted",
    "a digest differs",
    NULL,
};

static const struct model_trait traits[] = {
    {TRAIT_COPIES, NULL, NULL},
    {TRAIT_OFF_AT_ZERO, "anti_entropy", NULL},
    {TRAIT_OFF_AT_ZERO, "speculate_after", NULL},
    {TRAIT_OFF_AT_ZERO, "down_after", NULL},
    {TRAIT_REPLICAS, "n", NULL},
    {TRAIT_QUORUM, "r", "read_level=counts"},
    {TRAIT_QUORUM, "w", "write_level=counts"},
    {TRAIT_SPREAD, "placement", NULL},
    {TRAIT_COPY_THROTTLE, "stream_throttle", NULL},
    {TRAIT_TIMEOUT, "timeout", NULL},
    {TRAIT_ROUND_TRIP, "handoff_after", "handoff=sloppy"},
    {TRAIT_DECISIVE, "n", NULL},
    {TRAIT_DECISIVE, "r", "read_level=counts"},
    {TRAIT_DECISIVE, "read_level", "read_level=one|quorum|all|local_quorum|each_quorum"},
    {TRAIT_DECISIVE, "w", "write_level=counts"},
    {TRAIT_DECISIVE, "write_level", "write_level=one|quorum|all|local_quorum|each_quorum"},
    {TRAIT_DECISIVE, "scope", "scope=local"},
    {TRAIT_DECISIVE, "handoff", "handoff=sloppy"},
    {TRAIT_DECISIVE, "read_repair", NULL},
    {TRAIT_DECISIVE, "timeout", NULL},
    {TRAIT_TIMESTAMPS, "timestamps", "versions=last_write timestamps=client"},
    {TRAIT_TIMESTAMPS, NULL, "versions=siblings"},
    {TRAIT_SKEW_BOUND, "tombstone_grace", NULL},
    {TRAIT_LOCAL_SESSIONS, NULL, "read_level=local_quorum write_level=local_quorum"},
    {TRAIT_IGNORED_BY_SETS, "versions", "versions=last_write"},
    {TRAIT_MAIN, "r", "read_level=counts"},
    {TRAIT_MAIN, "read_level", "read_level=one|quorum|all|local_quorum|each_quorum"},
    {TRAIT_MAIN, "w", "write_level=counts"},
    {TRAIT_MAIN, "write_level", "write_level=one|quorum|all|local_quorum|each_quorum"},
    {TRAIT_MAIN, "read_repair", NULL},
    {TRAIT_NONE, NULL, NULL},
};

const struct model quorum_model = {
    .abi = SPACELIKE_ABI,
    .name = "quorum",
    .family = "quorum",
    .summary = "a leaderless replicated store: quorums of n, r, w, a ring, read repair, hinted handoff, anti-entropy",
    .source = "DeCandia and others 2007 (Dynamo); Attiya, Bar-Noy and Dolev 1995 (ABD); Bailis and others 2012 (PBS)",
    .state_bytes = sizeof(struct quorum),
    .params_bytes = sizeof(struct quorum_params),
    .parameters = quorum_parameters,
    .messages = messages,
    .layouts = quorum_layouts,
    .laws = &quorum_laws,
    .timers = timers,
    .records = records,
    .rare_states = rare_states,
    .claims = quorum_claims,
    .boundaries = quorum_boundaries,
    .metrics = metrics,
    .stories = stories,
    .operations = 1u << OP_READ | 1u << OP_WRITE | 1u << OP_PUT | 1u << OP_ELEMENTS,
    .check_params = quorum_check_params,
    .advise = quorum_advise,
    .claim_stands = quorum_claim_stands,
    .plan_survival = quorum_plan_survival,
    .quorum_rule = quorum_rule_of,
    .promises = quorum_promises,
    .acts_at_client = acts_at_client,
    .start = start,
    .recover = recover,
    .join = join,
    .message = on_message,
    .timer = on_timer,
    .request = on_request,
    .disk_done = on_disk_done,
    .admin = quorum_admin,
    .inspect = inspect,
    .peek = peek,
    .siblings = siblings,
    .replicas = replicas,
    .traits = traits,
    .offer = quorum_offer,
    .offer_rank = 4,
    .allows_stale_reads = quorum_allows_stale_reads,
};
