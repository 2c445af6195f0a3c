/* The parameters of a single leader, and the model's claims. */
#include "models/leader/leader.h"

#include <string.h>

static const char *const replication_choices[] = {"async", "semi_sync", "sync", NULL};
static const char *const replication_meanings[] = {
    "the leader alone", "the leader and as many followers as `copies` says", "the leader and all followers", NULL};
static const char *const read_choices[] = {"leader", "any", "bounded", "session", NULL};
static const char *const read_meanings[] = {
    "at the leader only", "at any node, from what it has applied",
    "at any node that is sure to have everything that was committed `staleness_bound` ago",
    "at any node that has what the client's session wrote and read; clients track this with a token", NULL};
static const char *const failover_choices[] = {"never", "detector", "quorum", "lease", NULL};
static const char *const failover_meanings[] = {
    "only the first node can lead",
    "a follower that hears nothing from the leader for failover_timeout promotes itself",
    "a majority must also have lost contact with the leader, and elects a successor that is not lagging",
    "the leader holds a key in the dependency `lease`, which expires after the shortest failover_timeout (Patroni)",
    NULL};
static const char *const level_choices[] = {
    "off", "read_committed", "consistent_read", "repeatable_read", "serializable", NULL};
static const char *const level_meanings[] = {
    "no locks: a transaction takes effect at one moment, in the order of the log",
    "each statement sees what is committed",
    "reads see one snapshot, but writes change the newest values (MySQL's repeatable read)",
    "snapshot isolation: a transaction is aborted if another one has changed a row that it writes",
    "also if committing it could make a serial order impossible",
    NULL};
static const char *const switch_choices[] = {"catch_up", "at_once", NULL};
static const char *const switch_meanings[] = {
    "it stops taking writes, and hands over when its successor has everything",
    "its successor takes over at once, with what it has", NULL};
static const char *const standby_choices[] = {"any", "named", "strict", NULL};
static const char *const standby_meanings[] = {
    "a write waits for any `copies` followers, and any follower may be promoted",
    "the leader names `copies` followers; writes wait for them, and only they may be promoted. If none replies, it "
    "goes on alone (Patroni's synchronous_mode)",
    "likewise, but it never goes on alone", NULL};
static const char *const replay_choices[] = {"committed", "received", "flushed", NULL};
static const char *const replay_meanings[] = {
    "when it hears that the write is committed", "on arrival (MongoDB)",
    "on arrival, and the leader ships only what is on its disk (PostgreSQL, MySQL)", NULL};
static const char *const bug_choices[] = {"none", "S01", "S02", NULL};
static const char *const bug_meanings[] = {
    "the protocol as described",
    "the leader acknowledges a write before any follower has it, whatever `replication` says",
    "a follower makes itself leader of the next epoch without a quorum, whatever `failover` says", NULL};

/* Defaults of products: MongoDB Manual, Replica Set Elections, mongodb.com/docs/manual/core/replica-set-elections;
 * MySQL 8.4, Configuring Semisynchronous Replication,
 * dev.mysql.com/doc/refman/8.4/en/replication-semisync-interface.html. */
const struct parameter leader_parameters[] = {
    SPACELIKE_PARAM_CHOICE(struct leader_params, replication, "semi_sync", replication_choices, replication_meanings,
                           "Nodes that have a write on disk when it is acknowledged."),
    SPACELIKE_PARAM_COUNT(struct leader_params, copies, "0", 0, LEADER_MOST_NODES - 1,
                          "With semi_sync: number of followers that have a write on disk before it is acknowledged; 0: "
                          "nodes - majority, the fewest that are safe with quorum."),
    SPACELIKE_PARAM_CHOICE(struct leader_params, reads, "leader", read_choices, read_meanings,
                           "Nodes that answer reads."),
    SPACELIKE_PARAM_DURATION(struct leader_params, staleness_bound, "500ms", 0.001, 3600,
                             "With reads bounded: greatest age of the state that a follower reads."),
    SPACELIKE_PARAM_CHOICE(struct leader_params, failover, "quorum", failover_choices, failover_meanings,
                           "How a follower becomes leader when the leader has failed."),
    SPACELIKE_PARAM_DURATION_RANGE(
        struct leader_params, failover_timeout, "300ms", "600ms", 1e-6, 3600,
        "Time without a message from the leader after which a follower suspects it; drawn again each time. MongoDB: 10 "
        "s, so the median time to a new primary is at most 12 s."),
    SPACELIKE_PARAM_DURATION(struct leader_params, heartbeat, "50ms", 1e-6, 3600,
                             "Longest time between two messages from the leader to a follower. MongoDB: 2 s."),
    SPACELIKE_PARAM_FLAG(struct leader_params, fencing, "true",
                         "Whether a leader serves only while no successor can. This requires replies from a majority "
                         "within the shortest failover_timeout. With detector, a successor waits that long before it "
                         "serves. An unfenced leader serves until it hears of its successor."),
    SPACELIKE_PARAM_COUNT(struct leader_params, max_clock_drift_ppm, "500", 0, 100000,
                          "Greatest clock drift, in parts per million, at which fencing still works."),
    SPACELIKE_PARAM_COUNT(struct leader_params, batch, "64", 1, 4096, "Maximum number of log entries in one message."),
    SPACELIKE_PARAM_DURATION(
        struct leader_params, semi_sync_timeout, "0s", 0, 3600,
        "With semi_sync: how long a write waits for its copies. After that, the leader replicates as with async until "
        "enough followers have caught up (MySQL: `rpl_semi_sync_source_timeout`, 10 s). 0s: no limit."),
    SPACELIKE_PARAM_CHOICE(struct leader_params, planned_switch, "catch_up", switch_choices, switch_meanings,
                           "What a leader does when an operator asks it to hand over (transfer-leader)."),
    SPACELIKE_PARAM_CHOICE(struct leader_params, bug, "none", bug_choices, bug_meanings,
                           "Breaks one rule on purpose, so that you can watch a checker find the bug."),
    SPACELIKE_PARAM_SHARE(
        struct leader_params, failover_failure, "0", 0, 0,
        "Probability that a failover fails, so that no follower takes over before `failover_repair`."),
    SPACELIKE_PARAM_DURATION(struct leader_params, failover_repair, "10m", 0.001, 604800,
                             "With failover_failure: time until an operator has repaired a failover that failed."),
    SPACELIKE_PARAM_DURATION(
        struct leader_params, fence_after, "0s", 0, 3600,
        "With fencing: time without replies from a majority, or a renewed lease, after which a leader stops serving, "
        "if that is sooner than failover_timeout; 0s: not sooner."),
    SPACELIKE_PARAM_DURATION(struct leader_params, renew_every, "100ms", 0.001, 3600,
                             "With lease: time between two renewals. A renewal may take the rest of fence_after, or "
                             "else as long again. Its calls to the store's nodes share that time."),
    SPACELIKE_PARAM_CHOICE(
        struct leader_params, level, "off", level_choices, level_meanings,
        "Isolation level of a SQL database, whose writes lock their rows until they are acknowledged."),
    SPACELIKE_PARAM_DISTRIBUTION(struct leader_params, statement_time, "0.5ms", "2ms", 0, 3600,
                                 "With level: time from one statement of a transaction to the next, and from the last "
                                 "one to the commit. A single statement needs none. A service takes it only "
                                 "if the scenario sets it."),
    SPACELIKE_PARAM_DURATION(struct leader_params, deadlock_timeout, "0s", 0, 3600,
                             "With level: time for which a transaction waits for another before it looks for a "
                             "deadlock, once. PostgreSQL: 1 s."),
    SPACELIKE_PARAM_COUNT(
        struct leader_params, connections, "100", 1, 10000,
        "With level: maximum number of concurrent transactions and writes; further ones are rejected."),
    PREFERENCE_PARAMETER(struct leader_params, "With detector, quorum or lease: regions"),
    SPACELIKE_PARAM_COUNT(struct leader_params, arbiters, "0", 0, LEADER_MOST_NODES - 1,
                          "With failover quorum: number of nodes, the last ones, that vote but hold no data."),
    SPACELIKE_PARAM_FLAG(struct leader_params, steps_down, "false",
                         "With failover quorum: whether an unfenced leader steps down after the shortest "
                         "failover_timeout without a majority, as in MongoDB. Its reads can be stale until then."),
    SPACELIKE_PARAM_CHOICE(struct leader_params, standby, "any", standby_choices, standby_meanings,
                           "With semi_sync: which followers are synchronous. Naming them needs the failover `lease`."),
    {.name = "standbys",
     .type = PARAM_RANKS,
     .offset = offsetof(struct leader_params, standbys),
     .preset = "[]",
     .meaning = "With named or strict: regions or nodes that should be synchronous, best first. Otherwise, the "
                "follower that is furthest ahead is chosen."},
    SPACELIKE_PARAM_CHOICE(struct leader_params, replay, "committed", replay_choices, replay_meanings,
                           "With semi_sync or sync: when a follower shows a write to `any` or `bounded` reads."),
    SPACELIKE_PARAM_DURATION(struct leader_params, shutdown_timeout, "0s", 0, 3600,
                             "With a failover: how long a leader that is asked to stop tries to hand over first. 0s: "
                             "it exits at once (MongoDB: 15 s)."),
    {.name = NULL},
};

const char *const leader_promises[] = {"replication", "copies", "semi_sync_timeout", "reads",    "failover", "fencing",
                                       "fence_after", "level",  "failover_failure",  "arbiters", "standby",  NULL};

/* Returns the largest number of nodes that can be outside a majority. */
static size_t missing_of_majority(size_t nodes) {
    return nodes - (nodes / 2 + 1);
}

uint32_t leader_data_nodes(const struct leader_params *params, size_t nodes) {
    return (uint32_t)nodes - (params->failover == LEADER_QUORUM ? (uint32_t)params->arbiters : 0);
}

uint32_t leader_copies(const struct leader_params *params, size_t nodes) {
    const uint32_t followers = leader_data_nodes(params, nodes) - 1;
    if (params->replication == LEADER_ASYNC) {
        return 0;
    }
    if (params->replication == LEADER_SYNC) {
        return followers;
    }
    if (params->copies > 0) {
        return (uint32_t)params->copies;
    }
    const uint32_t enough = leader_names_standbys(params) ? 1 : (uint32_t)missing_of_majority(nodes);
    return enough < followers ? enough : followers;
}

const uint32_t *leader_ranks(const struct leader_params *params) {
    return params->failover != LEADER_NEVER ? params->leaders : NULL;
}

/* Number of followers that certainly have a write when it is acknowledged. */
static size_t sure_copies(const struct leader_params *params, size_t nodes) {
    bool may_fall_back = params->replication == LEADER_SEMI_SYNC && params->semi_sync_timeout > 0;
    return may_fall_back || leader_names_standbys(params) ? 0 : leader_copies(params, nodes);
}

static bool has_everyone(const struct leader_params *params, size_t nodes) {
    return sure_copies(params, nodes) + 1 >= leader_data_nodes(params, nodes);
}

/* The nodes that have a write and those that choose a successor must overlap (Howard, Malkhi and Spiegelman, Flexible
 * Paxos, 2016). A majority votes only for a node whose log is not behind its own. One of the voters has the write if
 * the leader and its copies together outnumber the nodes outside a majority. A node that promotes itself without votes
 * is sure to have the write only if all nodes have it, or if it is a named standby. */
bool leader_is_safe(const struct leader_params *params, size_t nodes) {
    switch ((enum leader_failover)params->failover) {
    case LEADER_QUORUM:
        return sure_copies(params, nodes) >= missing_of_majority(nodes) || has_everyone(params, nodes);
    case LEADER_DETECTOR:
    case LEADER_LEASE:
        return has_everyone(params, nodes) || leader_names_standbys(params);
    case LEADER_NEVER:
        break;
    }
    return true;
}

#define HONEST_FAULTS SPACELIKE_BENIGN_FAULTS " transfer-leader"
#define NO_BUG "bug is not none"
#define UNSAFE                                                                                                         \
    NO_BUG "; or failover is quorum and copies is less than the nodes minus a majority; or failover is detector or "   \
           "lease, and a write waits neither for all followers nor for named ones; or semi_sync_timeout is set and "   \
           "failover is not never"
#define UNFENCED "fencing is off, failover is not never, and a write does not wait for all followers"

const struct claim leader_claims[] = {
    {"election-safety", HONEST_FAULTS, NO_BUG},
    {"leader-append-only", HONEST_FAULTS, NO_BUG},
    {"log-matching", HONEST_FAULTS, NO_BUG},
    {"convergence", HONEST_FAULTS, NO_BUG "; or failover is lease; or failover_failure is not 0"},
    {"progress", HONEST_FAULTS,
     NO_BUG "; or failover is lease; or failover_failure or fence_after is not 0; or messages and syncs take as long "
            "as failover_timeout"},
    {"expiry", HONEST_FAULTS,
     NO_BUG "; or failover is lease; or failover_failure or fence_after is not 0; or messages and syncs take as long "
            "as failover_timeout"},
    {"leader-completeness", HONEST_FAULTS, UNSAFE},
    {"state-machine-safety", HONEST_FAULTS, UNSAFE},
    {"no-lost-writes", HONEST_FAULTS, UNSAFE},
    {"exactly-once", HONEST_FAULTS, UNSAFE},
    {"strict-serializable", HONEST_FAULTS,
     UNSAFE "; or level is neither off nor serializable; or level is serializable and " UNFENCED},
    {"read-your-writes", HONEST_FAULTS, UNSAFE "; or reads is any or bounded; or reads is leader and " UNFENCED},
    {"monotonic-reads", HONEST_FAULTS, UNSAFE "; or reads is any or bounded; or reads is leader and " UNFENCED},
    {"monotonic-writes", HONEST_FAULTS, UNSAFE "; or reads is any or bounded; or reads is leader and " UNFENCED},
    {"writes-follow-reads", HONEST_FAULTS, UNSAFE "; or reads is any or bounded; or reads is leader and " UNFENCED},
    {"linearizable", HONEST_FAULTS,
     UNSAFE "; or reads is not leader; or " UNFENCED "; or a clock drifts by more than max_clock_drift_ppm"},
    {"promises-kept", HONEST_FAULTS, NO_BUG},
    {NULL, NULL, NULL},
};

const struct boundary leader_boundaries[] = {
    {"no-lost-writes", "crash partition", "replication=async",
     "Writes that only the leader has are lost when it fails."},
    {"no-lost-writes", "crash partition", "replication=semi_sync copies=1",
     "With five nodes, a majority can lack a write that the leader and one follower have."},
    {"no-lost-writes", "partition", "failover=detector",
     "A follower that loses contact with the leader takes over, although another one has more writes."},
    {"linearizable", "partition", "fencing=false", "A leader that was replaced answers reads."},
    {"linearizable", "partition", "reads=any", "Followers lag."},
    {"linearizable", "partition", "reads=bounded", "Followers lag, if only a little."},
    {"linearizable", "partition", "reads=session",
     "A token covers only what its own session saw, not the writes of others."},
    {"strict-serializable", NULL, "level=repeatable_read",
     "Two transactions each read what the other one replaces (write skew)."},
    {"read-your-writes", "partition", "reads=any", "A follower lacks the client's own write."},
    {"monotonic-reads", "partition", "reads=any", "The next follower lags more than the last one."},
    {"monotonic-writes", "partition", "reads=any",
     "A client reads another session's second write, then misses the first one at a lagging follower."},
    {"writes-follow-reads", "partition", "reads=any",
     "A client reads a write, then misses the earlier write that its author had read."},
    {"leader-completeness", "lying-sync crash", NULL, "A copy that counts as durable is lost in a crash."},
    {"leader-completeness", "lose-disk", NULL, "A node that lost its log votes for one that lacks a write."},
    {"leader-completeness", "corrupt-disk crash", NULL,
     "A log that ends at an unreadable entry lacks the committed entries after it."},
    {"log-matching", "lose-disk", NULL, "A node that lost its epoch leads again in an epoch that already has entries."},
    {"linearizable", "clock-drift partition", NULL,
     "With a slow clock, a leader believes that no successor can be promoted yet."},
    {"progress", NULL, "failover_timeout=[\"2ms\",\"4ms\"] heartbeat=\"1ms\"",
     "The next election begins before the votes of the previous one have arrived."},
    {NULL, NULL, NULL, NULL},
};

static bool is_one_of(const char *check, const char *const *names) {
    while (*names != NULL && strcmp(*names, check) != 0) {
        names++;
    }
    return *names != NULL;
}

bool leader_claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    static const char *const always[] = {"election-safety", "leader-append-only", "log-matching", "promises-kept",
                                         NULL};
    static const char *const led[] = {"progress", "convergence", "expiry", NULL};
    static const char *const sessions[] = {"read-your-writes", "monotonic-reads", "monotonic-writes",
                                           "writes-follow-reads", NULL};
    const struct leader_params *params = given;
    /* A successor serves no client until every required follower has its first entry. If all nodes are required, they
     * include the predecessor, which must then have stepped down. */
    bool is_fenced = params->fencing || params->failover == LEADER_NEVER || has_everyone(params, nodes);
    bool is_one = params->reads == LEADER_READS_LEADER && is_fenced;
    /* After a failed failover, there is no leader to replicate or remove anything. */
    if (is_one_of(claim->check, led)) {
        return params->failover != LEADER_LEASE && params->failover_failure <= 0 &&
               (params->fence_after == 0 || strcmp(claim->check, "convergence") == 0);
    }
    if (is_one_of(claim->check, always)) {
        return true;
    }
    if (strcmp(claim->check, "linearizable") == 0) {
        return leader_is_safe(params, nodes) && is_one;
    }
    if (strcmp(claim->check, "strict-serializable") == 0 && params->level != LEADER_LEVEL_OFF) {
        return leader_is_safe(params, nodes) && is_fenced && params->level == LEADER_SERIALIZABLE;
    }
    if (is_one_of(claim->check, sessions)) {
        return leader_is_safe(params, nodes) && (is_one || params->reads == LEADER_READS_SESSION);
    }
    return leader_is_safe(params, nodes);
}

const char *leader_advise(const void *given, size_t nodes) {
    const struct leader_params *params = given;
    const uint32_t data_nodes = leader_data_nodes(params, nodes);
    if (params->replication == LEADER_SEMI_SYNC && params->standby != LEADER_STANDBY_ANY &&
        !leader_names_standbys(params)) {
        return "\"standby\" has no effect without the failover \"lease\", whose store holds the names of the standbys";
    }
    if (data_nodes < nodes && data_nodes > 1 && leader_copies(params, nodes) + 1 == data_nodes) {
        return "arbiters hold no data, so writes wait for all other nodes: while one of those is down, there is a "
               "leader, but no write succeeds";
    }
    if (nodes != 2 || params->failover == LEADER_NEVER || params->failover == LEADER_LEASE) {
        return NULL;
    }
    if (params->fencing) {
        return "fencing needs a majority, which with two nodes means both: while either is down, neither serves";
    }
    return params->failover == LEADER_QUORUM
               ? "with two nodes, a majority means both: when the leader fails, the other one is not promoted"
               : NULL;
}

static const char *check_roles(const struct leader_params *params, size_t nodes) {
    enum { MOST_LISTED = 63 }; /* the list of standbys is a positive number in the store */
    if (params->failover == LEADER_QUORUM && (size_t)params->arbiters >= nodes) {
        return "arbiters must be fewer than the nodes: a leader holds data";
    }
    const uint32_t data_nodes = leader_data_nodes(params, nodes);
    if (params->replication == LEADER_SEMI_SYNC && params->copies >= data_nodes) {
        return data_nodes == nodes ? "copies must be fewer than the nodes: the leader's own copy is not counted"
                                   : "copies must be fewer than the nodes that are not arbiters";
    }
    bool prefers_data = params->leaders == NULL || data_nodes == nodes;
    for (uint32_t i = 0; !prefers_data && i < data_nodes; i++) {
        prefers_data = params->leaders[i] == 0;
    }
    if (!prefers_data) {
        return "the first of leaders must not be an arbiter: an arbiter cannot lead";
    }
    if (!leader_names_standbys(params)) {
        return NULL;
    }
    if (params->semi_sync_timeout > 0) {
        return "semi_sync_timeout must be 0s with named standbys: the leader drops a silent one when it renews its "
               "lease";
    }
    return nodes > MOST_LISTED ? "at most 63 nodes with named standbys" : NULL;
}

const char *leader_check_params(const void *given, size_t nodes) {
    const struct leader_params *params = given;
    if (nodes > LEADER_MOST_NODES) {
        return "at most 64 nodes";
    }
    if (check_roles(params, nodes) != NULL) {
        return check_roles(params, nodes);
    }
    if (params->fencing && params->fence_after > 0 && params->heartbeat >= params->fence_after) {
        return "heartbeat must be shorter than fence_after, or a healthy leader stops serving";
    }
    bool is_fenced_early = params->fencing && params->fence_after > 0 && params->renew_every >= params->fence_after;
    if (params->failover == LEADER_LEASE && (is_fenced_early || params->renew_every >= params->failover_timeout[0])) {
        return "renew_every must be shorter than failover_timeout and fence_after, or a healthy leader loses its lease";
    }
    if (params->heartbeat >= params->failover_timeout[0]) {
        return "heartbeat must be shorter than failover_timeout, or followers suspect a live leader";
    }
    return NULL;
}
