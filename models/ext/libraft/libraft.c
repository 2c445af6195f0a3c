/* The model definition of libraft, booting, and the dispatch of events to the other files. */
#include "models/ext/libraft/libraft.h"
#include "sim/spacelike/fields.h"

#include <assert.h>

/* ---- Boot ---- */

static bool has_first_configuration(const struct node *node) {
    return lr_first_role(lr_params(node), node_index(node)) != ROLE_NONE;
}

static void begin(struct node *node, struct libraft *lr, bool is_first) {
    node_probe(node, PROBE_LOG_RESET, 0, 0, 0);
    lr_set_up(lr);
    if (is_first) {
        lr_bootstrap(lr);
    }
    lr_start(lr);
}

static void start(struct node *node, void *state) {
    struct libraft *lr = state;
    lr_enter(node, lr);
    begin(node, lr, has_first_configuration(node));
    lr_leave(lr);
}

/* True if a crash came before the first configuration was on disk: this node has sent nothing yet. */
static bool is_blank(const struct libraft *lr) {
    size_t bytes;
    return lr->metadata.term <= 1 && lr->metadata.voted_for == 0 && !lr->metadata.is_newcomer &&
           node_log_read(lr->node, node_log_first(lr->node), &bytes) == NULL &&
           node_record_get(lr->node, LR_RECORD_SNAPSHOT, &bytes) == NULL;
}

static void recover(struct node *node, void *state) {
    struct libraft *lr = state;
    lr_enter(node, lr);
    lr_read_metadata(lr);
    begin(node, lr, has_first_configuration(node) && is_blank(lr));
    lr_leave(lr);
}

static void join(struct node *node, void *state) {
    struct libraft *lr = state;
    lr_enter(node, lr);
    lr->metadata.is_newcomer = true;
    lr_save_metadata(lr);
    begin(node, lr, false);
    lr_leave(lr);
}

/* ---- Dispatch ---- */

static void on_message(struct node *node, void *state, const struct message *message) {
    struct libraft *lr = state;
    if (lr->phase == LR_RUNNING) {
        lr_enter(node, lr);
        lr_on_message(lr, message);
        lr_leave(lr);
    }
}

/* A candidate of the library repeats a failed election without a pre-vote, and after a handover it goes on telling the
 * voters to drop their leader. If it cannot hear their votes, it keeps them from electing anybody else. */
static void begin_again_with_pre_vote(struct libraft *lr) {
    struct raft *raft = &lr->raft;
    if (raft->state == RAFT_CANDIDATE && raft->pre_vote && !lr_has_bug(lr->node, LR_BUG_AS_RELEASED) &&
        lr->io.time(&lr->io) - raft->election_timer_start >= raft->candidate_state.randomized_election_timeout) {
        raft->candidate_state.in_pre_vote = true;
        raft->candidate_state.disrupt_leader = false;
    }
}

static void on_timer(struct node *node, void *state, uint32_t timer) {
    struct libraft *lr = state;
    assert(lr->phase == LR_RUNNING); /* a closed library must not be called */
    node_arm(node, timer, lr_milliseconds(lr_params(node)->heartbeat) * SIM_MILLISECOND);
    lr_enter(node, lr);
    begin_again_with_pre_vote(lr);
    lr->tick(&lr->io);
    lr_leave(lr);
}

static void on_request(struct node *node, void *state, const struct request *request) {
    struct libraft *lr = state;
    lr_enter(node, lr);
    lr_on_request(lr, request);
    lr_leave(lr);
}

static enum admin_answer on_admin(struct node *node, void *state, const struct admin_request *request) {
    struct libraft *lr = state;
    lr_enter(node, lr);
    enum admin_answer answer = lr_on_admin(lr, request);
    lr_leave(lr);
    return answer;
}

/* A node with a failed write stops: it does not know what its disk contains until it reads it again. */
static void on_disk_done(struct node *node, void *state, disk_ticket ticket, bool failed) {
    struct libraft *lr = state;
    (void)ticket;
    lr_enter(node, lr);
    if (failed) {
        lr_close(lr);
    } else if (lr->phase == LR_RUNNING) {
        lr_disk_progress(lr);
    }
    lr_leave(lr);
}

/* ---- Views ---- */

static void inspect(const void *state, struct inspector *to) {
    static const char *const roles[] = {[ROLE_NONE] = "closed",
                                        [ROLE_FOLLOWER] = "follower",
                                        [ROLE_CANDIDATE] = "candidate",
                                        [ROLE_LEADER] = "leader",
                                        [ROLE_LEARNER] = "learner"};
    const struct libraft *lr = state;
    const struct raft_configuration *members = &lr->raft.configuration;
    to->text(to, "role", roles[lr->role]);
    to->number(to, "term", (int64_t)lr->metadata.term);
    to->number(to, "voted for", (int64_t)lr->metadata.voted_for);
    to->number(to, "last index", (int64_t)lr->next_index - 1);
    to->number(to, "commit index", (int64_t)lr->commit_index);
    to->number(to, "applied index", (int64_t)lr->applied_index);
    to->number(to, "first index", (int64_t)lr->first_index);
    to->number(to, "snapshot index", lr->saved_snapshot != NULL ? (int64_t)lr->saved_snapshot->last_index : 0);
    to->number(to, "durable index", (int64_t)lr->raft.last_stored);
    to->number(to, "servers", members->n);
    to->number(to, "pending operations", lr->waiting);
}

static const struct model_layout layouts[] = {
    {.kind = LAYOUT_FACTS,
     .fields = FACT_WORDS("closed", "follower", "candidate", "leader", "learner", "role", "term", "voted for",
                          "last index", "commit index", "applied index", "first index", "snapshot index",
                          "durable index", "servers", "pending operations")},
    {0},
};

/* The role of node number `index` in this node's configuration. */
static enum node_role member(const void *state, size_t index) {
    const struct libraft *lr = state;
    const struct raft_configuration *members = &lr->raft.configuration;
    for (unsigned i = 0; i < members->n; i++) {
        if (lr_index_of(members->servers[i].id) == index) {
            return members->servers[i].role == RAFT_VOTER     ? ROLE_FOLLOWER
                   : members->servers[i].role == RAFT_STANDBY ? ROLE_LEARNER
                                                              : ROLE_NONE;
        }
    }
    return ROLE_NONE;
}

/* Every member should have all keys, so an unknown key counts as empty. */
static bool peek(const void *state, uint64_t key, int64_t *value) {
    const struct libraft *lr = state;
    const struct stored_value *stored = node_table_find(&lr->state.values, key);
    bool is_replica = stored != NULL || (lr->raft.id != 0 && member(state, lr_index_of(lr->raft.id)) != ROLE_NONE);
    if (is_replica) {
        *value = stored != NULL ? stored->value : 0;
    }
    return is_replica;
}

/* ---- Model definition ---- */

static const struct message_type messages[] = {
    [LR_APPEND] = {"libraft.append", "entries, or a heartbeat without any (AppendEntries)"},
    [LR_APPEND_RESULT] = {"libraft.append_result",
                          "how much of the follower's log is durable, or where it does not match"},
    [LR_VOTE] = {"libraft.vote", "a candidate asks for a vote, or whether it would get one (RequestVote)"},
    [LR_VOTE_RESULT] = {"libraft.vote_result", "the vote, or a refusal"},
    [LR_INSTALL] = {"libraft.install", "a snapshot, in one piece (InstallSnapshot)"},
    [LR_TIMEOUT_NOW] = {"libraft.timeout_now", "stand for election at once (TimeoutNow)"},
    {NULL, NULL},
};

static const char *const timers[] = {"tick", NULL};
static const char *const records[] = {"metadata", "snapshot", NULL};

static const struct model_trait traits[] = {
    {TRAIT_COPIES, NULL, NULL},
    {TRAIT_ELECTION_TIMEOUT, "election_timeout", NULL},
    {TRAIT_HEARTBEAT, "heartbeat", NULL},
    {TRAIT_ROUND_TRIP, "snapshot_timeout", NULL},
    {TRAIT_MEMBERS, "voters", NULL},
    {TRAIT_MEMBERS, "learners", NULL},
    {TRAIT_FIRST_ELECTION, "election_timeout", NULL},
    {TRAIT_DECISIVE, "reads", NULL},
    {TRAIT_NONE, NULL, NULL},
};

static const struct model_laws laws = {.asserted = 1u << LAW_ORDER};

const struct model lr_model = {
    .abi = SPACELIKE_ABI,
    .name = "libraft",
    .summary = LR_SUMMARY,
    .source = "canonical/raft 0.15.0; Ongaro and Ousterhout 2014; Ongaro's dissertation",
    .state_bytes = sizeof(struct libraft),
    .params_bytes = sizeof(struct lr_params),
    .parameters = lr_parameters,
    .messages = messages,
    .timers = timers,
    .records = records,
    .claims = lr_claims,
    .claim_stands = lr_claim_stands,
    .boundaries = lr_boundaries,
    .laws = &laws,
    .operations = OPERATIONS_ON_KEYS | 1u << OP_REQUEST | 1u << OP_TRANSACTION,
    .has_leader = true,
    .check_params = lr_check_params,
    .quorum_rule = lr_quorum_rule,
    .waived_rules = lr_waived_rules,
    .start = start,
    .recover = recover,
    .message = on_message,
    .timer = on_timer,
    .request = on_request,
    .admin = on_admin,
    .disk_done = on_disk_done,
    .inspect = inspect,
    .layouts = layouts,
    .peek = peek,
    .has_bounds = true,
    .member = member,
    .join = join,
    .traits = traits,
};
