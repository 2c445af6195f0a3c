/* Parameters, their valid combinations, and the model's claims. */
#include "models/ext/zab/parameters.h"

#include <string.h>

const struct zb_params *zb_params(const struct node *node) {
    return node_params(node);
}

bool zb_has_bug(const struct node *node, enum zb_bug bug) {
    return zb_params(node)->bug == (int32_t)bug;
}

uint32_t zb_voters(const struct zb_params *params, size_t nodes) {
    return (uint32_t)(nodes - (size_t)params->observers);
}

/* ---- The table ---- */

static const char *const read_choices[] = {"local", "sync", "log", NULL};
static const char *const read_meanings[] = {
    "a server answers immediately from its applied state, which may be stale but is never older than what the "
    "session has seen",
    "the server asks the leader first (sync), and waits until it has applied everything proposed by then",
    "a read is a transaction, like a write",
    NULL,
};

static const char *const bug_choices[] = {"none", "Z01", "Z02", "Z03", "stray-record", NULL};
static const char *const bug_meanings[] = {
    "the protocol as published",
    "a follower acknowledges NEWLEADER before the history that came with it is on disk",
    "a server continues from a leader's snapshot without writing it to disk",
    "a server that has lost its leader applies transactions that were only proposed",
    "recovery leaves the records that it has skipped on disk",
    NULL,
};

/* Settings of ZooKeeper: conf/zoo_sample.cfg and FastLeaderElection.java, github.com/apache/zookeeper. */
const struct parameter zb_parameters[] = {
    SPACELIKE_PARAM_DURATION(struct zb_params, ping, "50ms", 1e-6, 3600,
                             "Time between the leader's pings to each server (ZooKeeper: half a tick, 1 s)."),
    SPACELIKE_PARAM_DURATION(struct zb_params, sync_limit, "200ms", 1e-6, 3600,
                             "Time without a leader after which a server looks for a new one, and time without a "
                             "majority after which a leader gives up. A leader also drops a follower whose "
                             "acknowledgement takes so long (ZooKeeper: 5 ticks, 10 s)."),
    SPACELIKE_PARAM_DURATION(
        struct zb_params, init_limit, "1s", 1e-6, 3600,
        "Time limit for a server to get its leader's history, and for a leader to synchronize a "
        "majority (ZooKeeper: 10 ticks, 20 s). A default below sync_limit becomes twice sync_limit."),
    SPACELIKE_PARAM_DURATION(struct zb_params, vote_wait, "50ms", 0, 3600,
                             "Time without a better vote after which an election ends, once a majority has voted for "
                             "one server (ZooKeeper: 200 ms)."),
    SPACELIKE_PARAM_CHOICE(struct zb_params, reads, "local", read_choices, read_meanings,
                           "What a server does before it answers a read."),
    SPACELIKE_PARAM_COUNT(struct zb_params, observers, "0", 0, ZB_MOST_NODES - 1,
                          "Number of observers, which are the last nodes. They serve clients, but do not vote, so they "
                          "do not slow down writes."),
    SPACELIKE_PARAM_COUNT(struct zb_params, max_clock_drift_ppm, "500", 0, 500000,
                          "Sessions never end early if no clock's rate is off by more than this many parts per "
                          "million; NTP slews by at most 500."),
    SPACELIKE_PARAM_COUNT(struct zb_params, snapshot_every, "100000", 0, 1e9,
                          "Most transactions after which a server takes a snapshot and drops them; each time, it draws "
                          "a number from half as many on. 0: never."),
    SPACELIKE_PARAM_COUNT(struct zb_params, snapshot_trailing, "500", 0, 1e9,
                          "Transactions before a snapshot that stay in the log, for servers that lag slightly."),
    SPACELIKE_PARAM_CHOICE(struct zb_params, bug, "none", bug_choices, bug_meanings,
                           "Breaks one rule on purpose, so that you can watch a checker find the bug."),
    SPACELIKE_PARAM_DURATION(struct zb_params, connect_retry, "0s", 0, 3600,
                             "Time after which a learner connects again if its leader was not leading yet (ZooKeeper: "
                             "100 ms). Each attempt takes a round trip. 0s: connections take no time."),
    SPACELIKE_PARAM_FLAG(struct zb_params, leader_snapshots, "false",
                         "Whether a new leader writes a snapshot of all its data before it proposes an epoch, as in "
                         "ZooKeeper. The first leader of a run does not."),
    {.name = NULL},
};

/* ---- Claims ---- */

#define NO_BUG "bug is not none"

const struct claim zb_claims[] = {
    {"election-safety", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"leader-append-only", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"log-matching", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"leader-completeness", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"state-machine-safety", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"no-lost-writes", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"exactly-once", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"convergence", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"strict-serializable", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"sequential", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"read-your-writes", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"monotonic-reads", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"monotonic-writes", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"writes-follow-reads", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {"linearizable", SPACELIKE_BENIGN_FAULTS, NO_BUG "; or reads is not log"},
    {"progress", SPACELIKE_BENIGN_FAULTS, NO_BUG "; or messages and syncs take as long as sync_limit"},
    {"expiry", SPACELIKE_BENIGN_FAULTS, NO_BUG "; or messages and syncs take as long as sync_limit"},
    {"stable-leader", SPACELIKE_BENIGN_FAULTS, NO_BUG "; or one or two late pings are enough to end a sync_limit"},
    {"promises-kept", SPACELIKE_BENIGN_FAULTS, NO_BUG},
    {NULL, NULL, NULL},
};

const struct boundary zb_boundaries[] = {
    {"linearizable", "partition", "reads=local", "A server that lags answers reads."},
    {"linearizable", "partition", "reads=sync sync_limit=\"500ms\" ping=\"450ms\" vote_wait=\"5ms\"",
     "A leader that has not noticed that it was replaced tells a server that it is up to date."},
    {"leader-completeness", "lose-disk", NULL, "A majority may have forgotten committed transactions."},
    {"leader-completeness", "lying-sync crash", NULL, "A transaction that counts as written is lost in a crash."},
    {NULL, NULL, NULL, NULL},
};

const char *const zb_promises[] = {"reads", NULL};

/* A leader survives one or two lost or late pings if at least this many fit into the sync limit. */
enum { PINGS_A_LIMIT = 3 };

bool zb_claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct zb_params *params = given;
    (void)nodes;
    if (strcmp(claim->check, "linearizable") == 0) {
        return params->reads == ZB_READS_LOG;
    }
    if (strcmp(claim->check, "stable-leader") == 0) {
        return params->ping * PINGS_A_LIMIT <= params->sync_limit;
    }
    return true;
}

const char *zb_advise(const void *given, size_t nodes) {
    const struct zb_params *params = given;
    (void)nodes;
    return params->sync_limit < SIM_SECOND
               ? "these short timeouts detect a failed leader at once; with ZooKeeper's defaults, that takes 10 s"
               : NULL;
}

struct quorum_rule zb_quorum_rule(const void *given, size_t nodes) {
    const struct zb_params *params = given;
    return (struct quorum_rule){.voters = zb_voters(params, nodes), .timeout = params->sync_limit + params->ping};
}

const char *zb_check_params(const void *given, size_t nodes) {
    const struct zb_params *params = given;
    if (nodes > ZB_MOST_NODES) {
        return "at most 64 nodes";
    }
    if ((size_t)params->observers >= nodes) {
        return "observers must be less than the number of nodes, because observers have no vote";
    }
    if (params->ping >= params->sync_limit) {
        return "ping must be shorter than sync_limit, or servers leave a live leader";
    }
    if (params->init_limit < params->sync_limit) {
        return "init_limit must not be shorter than sync_limit";
    }
    return NULL;
}
