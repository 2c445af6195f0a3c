/* Raft as in figure 2 of Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm" (2014).
 *
 * It publishes probes and claims raft-steps, so each of its steps is checked against the specification. Left out:
 * snapshots, changes of membership, pre-votes, and reads that bypass the log. Build it, hunt it, and then break a rule:
 *
 *     cc -shared -fPIC -O2 $(pkg-config --cflags spacelike) small-raft.c -o small-raft.so
 *     spacelike run --plugin ./small-raft.so small-raft.json
 *     spacelike hunt small-raft --plugin ./small-raft.so --seeds 1-100 */
#include <spacelike.h>

struct params {
    sim_time election_timeout[2], heartbeat;
};

struct entry {
    uint64_t term;
    uint64_t kind; /* enum operation_kind; OP_REQUEST changes nothing */
    uint64_t session, sequence, key;
    int64_t value, expected;
};

struct hard_state {
    uint64_t term, voted_for;
};

struct waiter {
    uint64_t index;
    struct request request;
};

enum { MOST_NODES = 16, MOST_SENT = 8 };

struct raft {
    struct hard_state hard;
    struct durable_log log; /* struct entry */
    enum node_role role;
    node_id leader;
    uint64_t votes; /* bit i: the vote of node i */
    uint64_t commit_index, applied_index;
    uint64_t next_index[MOST_NODES], match_index[MOST_NODES];
    struct stored_state store;
    struct node_table waiters; /* struct waiter, by index */
};

enum { VOTE, VOTE_REPLY, APPEND, APPEND_REPLY };
enum { TIMER_ELECTION, TIMER_HEARTBEAT };

/* All four messages have this form. */
struct rpc {
    uint64_t term;
    uint64_t index, index_term; /* the candidate's last entry, the one before `entries`, or the follower's last match */
    uint64_t is_ok, commit_index, count;
    struct entry entries[MOST_SENT];
};

/* ---- The disk --------------------------------------------------------------------------------------------------- */

static uint64_t last_index(const struct raft *raft) {
    return durable_log_last(&raft->log);
}

static uint64_t term_at(const struct raft *raft, uint64_t index) {
    const struct entry *entry = durable_log_at(&raft->log, index);
    return entry != NULL ? entry->term : 0;
}

static uint64_t hash_of(const struct entry *entry) {
    return probe_hash(probe_hash(entry->session, entry->sequence), (uint64_t)entry->value);
}

/* Each probe follows its write, so that the rules know when the fact is durable. */
static void save(struct node *node, struct raft *raft, uint64_t term, node_id voted_for) {
    raft->hard = (struct hard_state){term, voted_for};
    node_record_put(node, 0, &raft->hard, sizeof raft->hard);
    node_probe(node, PROBE_PROMISE, 0, term, voted_for);
}

static void append(struct node *node, struct raft *raft, const struct entry *entry) {
    durable_log_append(node, &raft->log, entry, sizeof *entry);
    node_probe(node, PROBE_APPEND, last_index(raft), entry->term, hash_of(entry));
}

/* A message leaves when all earlier writes are durable. */
static void send_rpc(struct node *node, const struct raft *raft, node_id to, uint32_t type, struct rpc rpc) {
    const size_t bytes = offsetof(struct rpc, entries) + (size_t)rpc.count * sizeof(struct entry);
    rpc.term = raft->hard.term;
    node_send_after(node, node_disk_last(node), to, (struct outgoing){type, (uint32_t)bytes, &rpc, bytes});
}

/* ---- Committing (Raft 5.3 and 5.4.2) ---------------------------------------------------------------------------- */

static void commit(struct node *node, struct raft *raft, uint64_t index) {
    if (index <= raft->commit_index) {
        return;
    }
    raft->commit_index = index;
    node_probe(node, PROBE_COMMIT, index, raft->hard.term, 0);
    while (raft->applied_index < index) {
        const struct entry *entry = durable_log_at(&raft->log, ++raft->applied_index);
        const struct request operation = {.kind = (enum operation_kind)entry->kind,
                                          .session = entry->session,
                                          .sequence = entry->sequence,
                                          .key = entry->key,
                                          .value = entry->value,
                                          .expected = entry->expected};
        node_probe(node, PROBE_APPLY, raft->applied_index, 0, hash_of(entry));
        const struct reply reply = stored_state_apply(node, &raft->store, &operation);
        struct waiter *waiter = node_table_find(&raft->waiters, raft->applied_index);
        if (waiter != NULL) {
            node_reply(node, &waiter->request, reply);
            node_table_remove(node, &raft->waiters, waiter);
        }
    }
}

static void advance_commit(struct node *node, struct raft *raft) {
    durable_log_advance(node, &raft->log);
    raft->match_index[node_index(node)] = raft->log.durable;
    for (size_t i = 0; i < node_count(node); i++) {
        const uint64_t index = raft->match_index[i];
        size_t replicas = 0;
        for (size_t other = 0; other < node_count(node); other++) {
            replicas += raft->match_index[other] >= index;
        }
        /* An entry of an older term can still be overwritten, even on a majority (figure 8). */
        if (replicas > node_count(node) / 2 && term_at(raft, index) == raft->hard.term) {
            commit(node, raft, index);
        }
    }
}

/* ---- The leader ------------------------------------------------------------------------------------------------- */

static void send_entries(struct node *node, struct raft *raft, size_t peer) {
    const uint64_t before = raft->next_index[peer] - 1;
    struct rpc rpc = {.index = before, .index_term = term_at(raft, before), .commit_index = raft->commit_index};
    while (rpc.count < MOST_SENT && raft->next_index[peer] <= last_index(raft)) {
        rpc.entries[rpc.count++] = *(const struct entry *)durable_log_at(&raft->log, raft->next_index[peer]++);
    }
    send_rpc(node, raft, node_peer(node, peer), APPEND, rpc);
}

static void replicate(struct node *node, struct raft *raft) {
    for (size_t peer = 0; peer < node_count(node); peer++) {
        if (peer != node_index(node)) {
            send_entries(node, raft, peer);
        }
    }
    node_arm_periodic(node, TIMER_HEARTBEAT, ((const struct params *)node_params(node))->heartbeat);
    advance_commit(node, raft);
}

static void on_append_reply(struct node *node, struct raft *raft, size_t peer, const struct rpc *reply) {
    if (!reply->is_ok) { /* the next heartbeat tries again from there */
        raft->next_index[peer] = reply->index < raft->next_index[peer] ? reply->index + 1 : raft->next_index[peer];
    } else if (reply->index > raft->match_index[peer]) {
        raft->match_index[peer] = reply->index;
        advance_commit(node, raft);
        if (raft->next_index[peer] <= last_index(raft)) {
            send_entries(node, raft, peer);
        }
    }
}

static void on_request(struct node *node, void *state, const struct request *request) {
    struct raft *raft = state;
    if (raft->role != ROLE_LEADER) {
        node_reply(node, request, (struct reply){.status = REPLY_REDIRECT, .hint = raft->leader});
        return;
    }
    append(node, raft,
           &(struct entry){raft->hard.term, request->kind, request->session, request->sequence, request->key,
                           request->value, request->expected});
    struct waiter *waiter = node_table_add(node, &raft->waiters, last_index(raft), sizeof *waiter);
    waiter->request = *request;
    replicate(node, raft);
}

/* ---- Elections (Raft 5.2 and 5.4.1) ----------------------------------------------------------------------------- */

static void arm_election(struct node *node) {
    const struct params *params = node_params(node);
    node_arm(node, TIMER_ELECTION, node_draw(node, 0, params->election_timeout[0], params->election_timeout[1]));
}

/* Clients that wait at a former leader get no reply, because another leader may replace their entries. */
static void become(struct node *node, struct raft *raft, enum node_role role) {
    raft->role = role;
    raft->leader = role == ROLE_LEADER ? node_self(node) : NODE_NONE;
    node_table_clear(node, &raft->waiters);
    node_probe(node, PROBE_ROLE, role, raft->hard.term, 0);
}

static void vote_for(struct node *node, struct raft *raft, uint64_t term, node_id candidate) {
    save(node, raft, term, candidate);
    node_probe(node, PROBE_VOTE, candidate, term, 0);
}

/* The candidate also asks itself, so that its own vote counts only when it is durable. */
static void stand(struct node *node, struct raft *raft) {
    vote_for(node, raft, raft->hard.term + 1, node_self(node));
    become(node, raft, ROLE_CANDIDATE);
    raft->votes = 0;
    for (size_t peer = 0; peer < node_count(node); peer++) {
        send_rpc(node, raft, node_peer(node, peer), VOTE,
                 (struct rpc){.index = last_index(raft), .index_term = term_at(raft, last_index(raft))});
    }
}

static void on_vote(struct node *node, struct raft *raft, node_id candidate, const struct rpc *asked) {
    const uint64_t last_term = term_at(raft, last_index(raft));
    const bool is_up_to_date =
        asked->index_term > last_term || (asked->index_term == last_term && asked->index >= last_index(raft));
    if (raft->hard.voted_for == NODE_NONE && is_up_to_date) {
        vote_for(node, raft, raft->hard.term, candidate);
        arm_election(node);
    }
    send_rpc(node, raft, candidate, VOTE_REPLY, (struct rpc){.is_ok = raft->hard.voted_for == candidate});
}

static void count_vote(struct node *node, struct raft *raft, node_id voter) {
    node_probe(node, PROBE_COUNT_VOTE, 0, raft->hard.term, voter);
    raft->votes |= UINT64_C(1) << node_peer_index(node, voter);
    if ((size_t)__builtin_popcountll(raft->votes) <= node_count(node) / 2) {
        return;
    }
    become(node, raft, ROLE_LEADER);
    for (size_t peer = 0; peer < node_count(node); peer++) {
        raft->next_index[peer] = last_index(raft) + 1;
        raft->match_index[peer] = 0;
    }
    append(node, raft, &(struct entry){.term = raft->hard.term, .kind = OP_REQUEST}); /* it commits the older ones */
    replicate(node, raft);
}

/* ---- The follower (Raft 5.3) ------------------------------------------------------------------------------------ */

static void on_append(struct node *node, struct raft *raft, node_id leader, const struct rpc *rpc) {
    if (raft->role != ROLE_FOLLOWER) {
        become(node, raft, ROLE_FOLLOWER);
    }
    raft->leader = leader;
    arm_election(node);
    if (term_at(raft, rpc->index) != rpc->index_term) {
        const uint64_t retry = rpc->index > last_index(raft) ? last_index(raft) : raft->commit_index;
        send_rpc(node, raft, leader, APPEND_REPLY, (struct rpc){.index = retry});
        return;
    }
    for (uint64_t i = 0; i < rpc->count; i++) {
        const uint64_t index = rpc->index + 1 + i;
        if (index <= last_index(raft) && term_at(raft, index) != rpc->entries[i].term) {
            durable_log_truncate(node, &raft->log, index);
            node_probe(node, PROBE_TRUNCATE, index, 0, 0);
        }
        if (index > last_index(raft)) {
            append(node, raft, &rpc->entries[i]);
        }
    }
    const uint64_t matched = rpc->index + rpc->count; /* later entries may be from another leader */
    commit(node, raft, rpc->commit_index < matched ? rpc->commit_index : matched);
    send_rpc(node, raft, leader, APPEND_REPLY, (struct rpc){.is_ok = true, .index = matched});
}

/* ---- Handlers --------------------------------------------------------------------------------------------------- */

static void on_message(struct node *node, void *state, const struct message *message) {
    struct raft *raft = state;
    const struct rpc *rpc = message->body;
    if (rpc->term > raft->hard.term) {
        save(node, raft, rpc->term, NODE_NONE);
        become(node, raft, ROLE_FOLLOWER);
    }
    if (rpc->term < raft->hard.term) {
        if (message->type == APPEND) { /* tells a deposed leader of the new term */
            send_rpc(node, raft, message->from, VOTE_REPLY, (struct rpc){.is_ok = false});
        }
    } else if (message->type == VOTE) {
        on_vote(node, raft, message->from, rpc);
    } else if (message->type == APPEND) {
        on_append(node, raft, message->from, rpc);
    } else if (message->type == VOTE_REPLY && raft->role == ROLE_CANDIDATE && rpc->is_ok) {
        count_vote(node, raft, message->from);
    } else if (message->type == APPEND_REPLY && raft->role == ROLE_LEADER) {
        on_append_reply(node, raft, node_peer_index(node, message->from), rpc);
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    struct raft *raft = state;
    if (timer == TIMER_ELECTION) {
        arm_election(node);
    }
    if (timer == TIMER_ELECTION && raft->role != ROLE_LEADER) {
        stand(node, raft);
    } else if (timer == TIMER_HEARTBEAT && raft->role == ROLE_LEADER) {
        replicate(node, raft);
    }
}

/* The claims exclude full disks, on which writes fail. */
static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct raft *raft = state;
    (void)ticket;
    if (raft->role == ROLE_LEADER && !failed) {
        advance_commit(node, raft);
    }
}

/* The first boot finds an empty disk. */
static void boot(struct node *node, void *state) {
    struct raft *raft = state;
    struct entry entry;
    size_t bytes;
    const struct hard_state *hard = node_record_get(node, 0, &bytes);
    raft->hard = hard != NULL ? *hard : (struct hard_state){0, NODE_NONE};
    node_probe(node, PROBE_VOTERS, (UINT64_C(1) << node_count(node)) - 1, 0, 0);
    node_probe(node, PROBE_PROMISE, 0, raft->hard.term, raft->hard.voted_for);
    durable_log_begin(&raft->log, sizeof entry);
    /* A crash may keep an entry without the term that was written before it. No other node knows of either. */
    while (durable_log_read(node, &raft->log, &entry, sizeof entry) == sizeof entry && entry.term <= raft->hard.term) {
        durable_log_restore_entry(node, &raft->log, &entry, sizeof entry);
        node_probe(node, PROBE_APPEND, last_index(raft), entry.term, hash_of(&entry));
    }
    durable_log_recovered(node, &raft->log);
    become(node, raft, ROLE_FOLLOWER);
    arm_election(node);
}

/* ---- The description -------------------------------------------------------------------------------------------- */

static const char *check_params(const void *params, size_t nodes) {
    (void)params;
    return nodes > MOST_NODES ? "expected at most 16 nodes" : NULL;
}

static const struct parameter parameters[] = {
    SPACELIKE_PARAM_DURATION_RANGE(struct params, election_timeout, "150ms", "300ms", 0.01, 60,
                                   "Time without a leader after which a follower starts an election."),
    SPACELIKE_PARAM_DURATION(struct params, heartbeat, "50ms", 0.001, 60,
                             "Longest time between two messages from the leader to a follower."),
    {.name = NULL},
};

static const struct message_type messages[] = {
    [VOTE] = {"small-raft.vote", "a candidate asks for a vote"},
    [VOTE_REPLY] = {"small-raft.vote_reply", "a vote, or a refusal"},
    [APPEND] = {"small-raft.append", "entries, or a heartbeat"},
    [APPEND_REPLY] = {"small-raft.append_reply", "how far the logs match, or where to try again"},
    {NULL, NULL},
};

static const char *const timers[] = {"election", "heartbeat", NULL};
static const char *const records[] = {"hard-state", NULL};

/* Raft's five invariants are judged for every model that publishes their probes. */
static const struct claim claims[] = {
    {"linearizable", SPACELIKE_BENIGN_FAULTS_BUT_FULL_DISK, NULL},
    {"promises-kept", SPACELIKE_BENIGN_FAULTS_BUT_FULL_DISK, NULL},
    {"raft-steps", SPACELIKE_BENIGN_FAULTS_BUT_FULL_DISK, NULL},
    {NULL, NULL, NULL},
};

/* With these, a scenario fills in what suits its network and its other designs. */
static const struct model_trait traits[] = {{TRAIT_COPIES, NULL, NULL},
                                            {TRAIT_ELECTION_TIMEOUT, "election_timeout", NULL},
                                            {TRAIT_HEARTBEAT, "heartbeat", NULL},
                                            {TRAIT_NONE, NULL, NULL}};

static const struct model small_raft_model = {
    .abi = SPACELIKE_ABI,
    .name = "small-raft",
    .summary = "a key-value store on the core of Raft: elections and a replicated log",
    .source = "Ongaro and Ousterhout 2014, figure 2",
    .state_bytes = sizeof(struct raft),
    .params_bytes = sizeof(struct params),
    .parameters = parameters,
    .messages = messages,
    .timers = timers,
    .records = records,
    .claims = claims,
    .operations = 1u << OP_READ | 1u << OP_WRITE | 1u << OP_CAS,
    .has_leader = true,
    .check_params = check_params,
    .start = boot,
    .message = on_message,
    .timer = on_timer,
    .request = on_request,
    .disk_done = on_disk_done,
    .traits = traits,
};

static const struct model *const models[] = {&small_raft_model, NULL};
const struct plugin spacelike_plugin = {SPACELIKE_ABI, sizeof(struct model), models};
