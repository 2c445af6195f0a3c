/* The parameters of the leaderless store, and their valid combinations. */
#include "models/quorum/parameters.h"

#include "models/quorum/quorum.h"

static const char *const coordinators[] = {"node", "client", NULL};
static const char *const coordinator_meanings[] = {
    "the node that the client asks",
    "the client itself, simulated without delay on the node that its route picks; all replicas count as remote, even "
    "that node",
    NULL,
};
static const char *const scopes[] = {"global", "local", NULL};
static const char *const scope_meanings[] = {
    "r and w count replicas wherever they are",
    "r and w count replicas in the coordinator's region, if the key has any there; the others also get each write",
    NULL,
};
static const char *const levels[] = {"counts", "one", "quorum", "local_quorum", "each_quorum", "all", NULL};
static const char *const level_meanings[] = {
    "as many as r or w say, among the replicas that `scope` counts",
    "one replica, wherever it is",
    "a majority of the key's replicas",
    "a majority of the key's replicas in the coordinator's region, or of all replicas if it has none there",
    "a majority in every region that has replicas of the key",
    "all replicas of the key",
    NULL,
};
static const char *const contacts[] = {"all", "needed", "drawn", NULL};
static const char *const contact_meanings[] = {
    "a read asks all n replicas (Dynamo)",
    "a read asks r replicas, near ones first, and more if they are late (Cassandra)",
    "a read goes to only r random replicas, and a write to only w (the quorums of PBS, section 3)",
    NULL,
};
static const char *const repairs[] = {"none", "background", "blocking", "write_back", NULL};
static const char *const repair_meanings[] = {
    "replicas that lag are not repaired",
    "lagging replicas are repaired after the reply, once all replicas that were asked have replied",
    "the replicas that were asked are repaired before the reply (Cassandra)",
    "w replicas have the value before the read returns it (ABD)",
    NULL,
};
static const char *const versions[] = {"last_write", "siblings", NULL};
static const char *const version_meanings[] = {
    "the version with the latest timestamp replaces the others",
    "concurrent versions are kept side by side (version vectors), until a write replaces those that it has read",
    NULL,
};
static const char *const timestamps[] = {"client", "coordinator", "query", NULL};
static const char *const timestamp_meanings[] = {
    "the client's clock when it sent the write: all clients' clocks are accurate, and a retry has the same timestamp",
    "the coordinator's wall clock",
    "one more than the highest timestamp that r replicas know (ABD); a retry counts as a new write",
    NULL,
};
static const char *const placements[] = {"ring", "regions", NULL};
static const char *const placement_meanings[] = {
    "the next n nodes of the ring",
    "the next nodes of the ring, spread as evenly as possible over the regions, and then over their zones",
    NULL,
};
static const char *const rings[] = {"fixed", "drawn", NULL};
static const char *const ring_meanings[] = {
    "computed from the node's number: the same ring in every run",
    "drawn at random: a different ring for every seed, and the run measures how even it is",
    NULL,
};
static const char *const handoffs[] = {"none", "hints", "sloppy", NULL};
static const char *const handoff_meanings[] = {
    "a replica never gets the writes that it missed",
    "the coordinator keeps writes that a replica does not acknowledge in time, and sends them later (Cassandra)",
    "other nodes stand in for replicas that do not reply, and count towards the quorum (Dynamo 4.6)",
    NULL,
};
static const char *const bugs[] = {"none",
                                   "Q01",
                                   "Q02",
                                   "Q03",
                                   "Q04",
                                   "Q05",
                                   "Q06",
                                   "unstored-write",
                                   "unstored-repair",
                                   "old-hint",
                                   "moved-key",
                                   "one-giver",
                                   "unstored-deletion",
                                   NULL};
static const char *const bug_meanings[] = {
    "the protocol as published",
    "one replica's reply is enough, whatever r and w are",
    "stand-ins count towards a write's quorum, although reads do not ask them",
    "a repair stores its version without comparing it",
    "writes are ordered by the coordinator's wall clock, whatever `timestamps` says",
    "a read returns a value without making sure that a quorum has it",
    "a hint is deleted as soon as it is sent, whether it arrives or not",
    "a new owner that has not yet heard of a change of the ring acknowledges a write, and does not store it",
    "such an owner acknowledges a repair, and does not store it",
    "a delivered hint stays on the disk, so a restart brings it back",
    "a key that has moved away stays on the disk, so a restart brings it back if the node owns it again",
    "a key that moves to another region is streamed only by the owner that loses it",
    "a replica acknowledges a deletion that its clock takes for older than `tombstone_grace`, and does not store it",
    NULL,
};

/* Defaults of products: Dynamo (SOSP 2007), 6; riak_core_bucket_type.erl, github.com/basho/riak_core; reference.conf,
 * github.com/apache/cassandra-java-driver. */
const struct parameter quorum_parameters[] = {
    SPACELIKE_PARAM_COUNT(struct quorum_params, n, "3", 1, QUORUM_MOST_REPLICAS, "Replicas of a key."),
    SPACELIKE_PARAM_COUNT(struct quorum_params, r, "2", 1, QUORUM_MOST_REPLICAS,
                          "With read_level counts: replicas whose replies a read waits for. Dynamo, Riak: 2 of 3; "
                          "Cassandra's drivers: 1."),
    SPACELIKE_PARAM_COUNT(struct quorum_params, w, "2", 1, QUORUM_MOST_REPLICAS,
                          "With write_level counts: replicas that must have a write on disk before it is acknowledged. "
                          "Dynamo, Riak: 2 of 3; "
                          "Cassandra's drivers: 1."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, coordinator, "node", coordinators, coordinator_meanings,
                           "Which process coordinates an operation."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, scope, "global", scopes, scope_meanings,
                           "Which replicas count towards a quorum."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, read_level, "counts", levels, level_meanings,
                           "Cassandra's consistency level of reads: which replicas they wait for."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, write_level, "counts", levels, level_meanings,
                           "Cassandra's consistency level of writes."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, contact, "all", contacts, contact_meanings,
                           "Which replicas an operation asks."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, read_repair, "write_back", repairs, repair_meanings,
                           "How reads repair replicas that lag."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, versions, "last_write", versions, version_meanings,
                           "What happens to concurrent writes."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, timestamps, "client", timestamps, timestamp_meanings,
                           "Source of the timestamps that order writes when the last write wins."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, placement, "ring", placements, placement_meanings,
                           "Which nodes have a key."),
    SPACELIKE_PARAM_FLAG(struct quorum_params, forwarding, "true",
                         "With placement regions: a write goes to one replica in each other region, which forwards "
                         "it to the others there (Cassandra); otherwise, to each replica directly."),
    SPACELIKE_PARAM_COUNT(
        struct quorum_params, members, "0", 0, NODE_SET_MOST,
        "Number of nodes, from the first on, that start in the ring; 0: all. The others forward clients' "
        "requests to the ring until they join."),
    SPACELIKE_PARAM_COUNT(struct quorum_params, vnodes, "16", 1, 4096, "Points of each node on the ring."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, ring, "fixed", rings, ring_meanings,
                           "How the positions of the points on the ring are chosen."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, handoff, "hints", handoffs, handoff_meanings,
                           "What happens to writes for a replica that is down."),
    SPACELIKE_PARAM_DURATION(struct quorum_params, handoff_after, "50ms", 0, 3600,
                             "With sloppy: time without a reply after which another node stands in for a replica."),
    SPACELIKE_PARAM_COUNT(struct quorum_params, hint_limit, "1000", 0, 1e9,
                          "With hints or sloppy: maximum number of hints that a node keeps; further ones are dropped."),
    SPACELIKE_PARAM_DURATION(struct quorum_params, hint_interval, "1s", 1e-6, 3600,
                             "With hints or sloppy: time between two attempts to hand off hints."),
    SPACELIKE_PARAM_DURATION(
        struct quorum_params, anti_entropy, "5s", 0, 1e6,
        "Time between two comparisons of a node's hash trees with those of another, random node; 0: never."),
    SPACELIKE_PARAM_DURATION(struct quorum_params, tombstone_grace, "864000s", 1e-6, 1e8,
                             "How long a deletion is remembered (Cassandra's gc_grace_seconds)."),
    SPACELIKE_PARAM_DURATION(struct quorum_params, timeout, "1s", 1e-6, 3600,
                             "Time after which a coordinator gives up."),
    SPACELIKE_PARAM_DURATION(
        struct quorum_params, speculate_after, "20ms", 0, 3600,
        "With contact needed: time after which a read asks one more replica if replies are missing; 0: never."),
    SPACELIKE_PARAM_CHOICE(struct quorum_params, bug, "none", bugs, bug_meanings,
                           "Breaks one rule on purpose, so that you can watch a checker find the bug."),
    SPACELIKE_PARAM_DURATION(
        struct quorum_params, down_after, "0s", 0, 3600,
        "Silence after which a node counts as down; 0: never. An operation with too few other "
        "replicas is refused, and leaves no hint. But with `sloppy`, the remaining nodes stand in for "
        "all that are missing (Riak)."),
    SPACELIKE_PARAM_FLAG(
        struct quorum_params, write_reads, "true",
        "With siblings: whether a write first reads r replicas, and replaces their versions. Otherwise, "
        "it replaces those of its coordinator, and takes one round trip."),
    SPACELIKE_PARAM_DURATION(struct quorum_params, hint_window, "0s", 0, 1e8,
                             "With down_after: how long a node may count as down before the others keep no more "
                             "hints for it; 0s: no limit (Cassandra's max_hint_window)."),
    SPACELIKE_PARAM_BYTES(struct quorum_params, hint_throttle, "0B", 0, 1e12,
                          "Bytes of hints that a node gets in a second; each other member may send an equal share. "
                          "0B: no limit (Cassandra's hinted_handoff_throttle)."),
    SPACELIKE_PARAM_BYTES(struct quorum_params, stream_throttle, "0B", 0, 1e12,
                          "Bytes that a node streams to new owners in a second, to all of them together. 0B: no limit "
                          "(Cassandra's stream_throughput_outbound)."),
    SPACELIKE_PARAM_FLAG(struct quorum_params, digests, "false",
                         "With contact needed: whether a read gets the value from one replica, and only digests from "
                         "the others (Cassandra). A replica whose digest differs is then asked for its value."),
    SPACELIKE_PARAM_COUNT(
        struct quorum_params, least_w, "1", -1, QUORUM_MOST_REPLICAS,
        "With write_level counts: a write also waits for this many replicas, whatever w is; -1: for a "
        "majority of n (Riak's dw)."),
    {.name = NULL},
};

int64_t quorum_w(const struct quorum_params *params) {
    const int64_t least = params->least_w >= 0 ? params->least_w : params->n / 2 + 1;
    return params->w > least ? params->w : least;
}

const char *quorum_check_params(const void *given, size_t nodes) {
    const struct quorum_params *params = given;
    if (nodes > NODE_SET_MOST) {
        return "nodes: found {nodes}; expected at most 1024";
    }
    if ((uint64_t)params->n > nodes) {
        return "n must not exceed the number of nodes";
    }
    if ((uint64_t)params->members > nodes || (params->members > 0 && params->n > params->members)) {
        return "members must be 0, or at least n and at most the number of nodes";
    }
    if (params->down_after > 0 && params->down_after < SIM_SECOND) {
        return "down_after must be 0s, or at least 1s";
    }
    if (params->r > params->n || params->w > params->n) {
        return "r and w must not be more than n";
    }
    if (params->least_w > params->n) {
        return "least_w must not be more than n";
    }
    if (params->versions == QUORUM_SIBLINGS && params->coordinator == QUORUM_COORDINATOR_CLIENT) {
        return "versions \"siblings\" needs coordinator \"node\": a replica counts the writes that it coordinates";
    }
    return NULL;
}

const char *quorum_advise(const void *given, size_t nodes) {
    const struct quorum_params *params = given;
    (void)nodes;
    const bool has_counts = params->read_level == QUORUM_LEVEL_COUNTS && params->write_level == QUORUM_LEVEL_COUNTS;
    const bool reads_one = params->read_level == QUORUM_LEVEL_ONE && params->write_level > QUORUM_LEVEL_ONE;
    if (params->read_repair == QUORUM_REPAIR_WRITE_BACK &&
        ((has_counts && params->r < quorum_w(params)) || reads_one)) {
        return "with \"read_repair\": \"write_back\", the default, a read waits until as many replicas have its value "
               "as a "
               "write needs. So it is as slow as a write, and fails when writes do. With \"background\", it waits only "
               "for its own quorum.";
    }
    return NULL;
}
