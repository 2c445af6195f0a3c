/* Parameters, their valid combinations, and the model's claims. */
#include "models/raft/parameters.h"

#include "models/consensus/ballot.h"
#include "models/consensus/preference.h"

#include <string.h>

const struct rf_params *rf_params(const struct node *node) {
    return node_params(node);
}

bool rf_announces_commits(const struct node *node) {
    const struct rf_params *params = rf_params(node);
    return params->announce_commits || params->forwards || params->follower_reads || params->duties.read_leases != 0;
}

bool rf_pre_votes(const struct node *node) {
    bool is_on = rf_params(node)->pre_vote;
    rf_bug_switch_off(node, &is_on);
    return is_on;
}

bool rf_checks_quorum(const struct node *node) {
    bool is_on = rf_params(node)->check_quorum;
    rf_bug_switch_off(node, &is_on);
    return is_on;
}

/* ---- The table ---- */

static const char *const read_choices[] = {"log", "read_index", "lease", NULL};
static const char *const read_meanings[] = {
    "a read is an entry of the log, like a write",
    "the leader confirms with a majority that it is still leader, once for a batch of reads (dissertation 6.4)",
    "the leader serves reads immediately while a majority has promised not to vote (dissertation 6.4.1)",
    NULL,
};

static const char *const membership_choices[] = {"single", "joint", NULL};
static const char *const membership_meanings[] = {
    "one server at a time (dissertation 4.1)",
    "any number at a time, by joint consensus (Raft 6)",
    NULL,
};

static const char *const joining_choices[] = {"caught_up", "at_once", NULL};
static const char *const joining_meanings[] = {
    "when it has caught up with the log (dissertation 4.2.1)",
    "as soon as it is added, as in etcd without learners: a server that cannot be reached counts as a silent voter",
    NULL,
};

static const char *const bug_choices[] = {"none",       "R01",        "R02",
                                          "R03",        "R05",        "R06",
                                          "R08",        "R09",        "R10",
                                          "R11",        "R12",        "R13",
                                          "R14",        "R15",        "R16",
                                          "R17",        "R18",        "R19",
                                          "R20",        "R21",        "R22",
                                          "R26",        "R30",        "overwrite-leader-log",
                                          "late-grant", "long-grant", "early-snapshot",
                                          NULL};
static const char *const bug_meanings[] = {
    "the protocol as published",
    "a leader commits an older term's entry by counting its replicas (Raft 5.4.2, figure 8)",
    "a vote is sent before it is durable",
    "stepping down within a term forgets the vote of that term",
    "a follower truncates its log after the last entry of every message, conflict or not",
    "a follower adopts the leader's commit index beyond the entries that the message has verified",
    "a message about compacted entries counts as a conflict, and the log is removed",
    "installing a snapshot also removes the entries after it",
    "installing a snapshot keeps the entries after it, although they belong to another log",
    "a leader changes the membership before an entry of its term is committed (raft-dev 2015)",
    "a leader answers reads without making sure that it is still leader",
    "a leader confirms its leadership, but does not wait until it knows what is committed",
    "leases are measured by the wall clock, without a margin for drift",
    "a leader serves lease reads while it hands over leadership",
    "a vote is given to the longer log, whatever the term of its last entry",
    "replies of earlier terms count",
    "a leader that steps down reports success for entries that are not committed",
    "entries are acknowledged before they are durable",
    "a snapshot's state is written before its index",
    "no pre-vote and no quorum check, whatever the parameters say",
    "the new voters decide alone before joint consensus is committed",
    "retries are not recognised",
    "the log is trimmed before the snapshot is durable",
    "a new leader drops the entries that it does not know to be committed",
    "a replica counts a read lease, or the age of its state, from the arrival of the leader's reply",
    "a leader grants a whole read lease, however little is left of its own",
    "a snapshot is written before the term is durable, so a crash can bring it back to an earlier term",
    NULL,
};

/* Defaults of etcd: etcd 3.6, Configuration options, etcd.io/docs/v3.6/op-guide/configuration. */
const struct parameter rf_parameters[] = {
    SPACELIKE_PARAM_DURATION_RANGE(
        struct rf_params, election_timeout, "150ms", "300ms", 1e-6, 3600,
        "Time without a message from the leader after which a follower starts an election; drawn "
        "again each time. etcd: 1 s to 2 s."),
    SPACELIKE_PARAM_DURATION(struct rf_params, heartbeat, "50ms", 1e-6, 3600,
                             "Longest time between two messages from the leader to a follower. etcd: 100 ms."),
    SPACELIKE_PARAM_FLAG(struct rf_params, pre_vote, "true",
                         "Whether a candidate asks if it can win before it raises the term (dissertation 9.6)."),
    SPACELIKE_PARAM_FLAG(
        struct rf_params, check_quorum, "true",
        "Whether a leader steps down when no majority replies, and nodes that hear from a leader ignore "
        "candidates (dissertation 6.2 and 4.2.3)."),
    SPACELIKE_PARAM_CHOICE(struct rf_params, reads, "read_index", read_choices, read_meanings,
                           "How a leader makes sure that a read is not stale."),
    SPACELIKE_PARAM_COUNT(struct rf_params, max_clock_drift_ppm, "500", 0, 500000,
                          "Largest clock drift that leases tolerate, in parts per million; NTP slews by at most "
                          "500."),
    SPACELIKE_PARAM_COUNT(struct rf_params, batch, "64", 1, 4096, "Maximum number of entries in one append message."),
    SPACELIKE_PARAM_COUNT(struct rf_params, pipeline, "4", 1, 1024,
                          "Maximum number of append messages with entries in flight to one follower."),
    SPACELIKE_PARAM_COUNT(
        struct rf_params, snapshot_every, "0", 0, 1e9,
        "Number of entries after which a node takes a snapshot and drops them; 0: never (Raft 7). etcd: 10,000."),
    SPACELIKE_PARAM_COUNT(
        struct rf_params, snapshot_trailing, "100", 0, 1e9,
        "With snapshot_every: number of entries before a snapshot that are kept for followers that lag slightly."),
    SPACELIKE_PARAM_BYTES(struct rf_params, snapshot_chunk, "64KiB", 1024, 1 << 30,
                          "Maximum size of a chunk of a snapshot, or of the data for a new member."),
    SPACELIKE_PARAM_CHOICE(struct rf_params, membership, "single", membership_choices, membership_meanings,
                           "How the set of voters changes."),
    SPACELIKE_PARAM_COUNT(
        struct rf_params, voters, "0", 0, RF_MOST_NODES,
        "Number of nodes, from the first on, that vote from the beginning; the others wait to be added. 0: all vote."),
    SPACELIKE_PARAM_COUNT(struct rf_params, learners, "0", 0, RF_MOST_NODES,
                          "Number of nodes after the voters that get the log but have no vote (dissertation 4.2.1)."),
    SPACELIKE_PARAM_CHOICE(struct rf_params, joining, "caught_up", joining_choices, joining_meanings,
                           "When a server that is added gets its vote."),
    SPACELIKE_PARAM_FLAG(
        struct rf_params, writes_first, "false",
        "Whether a leader sends an entry only after writing it to its own disk, not in parallel (dissertation 10.2.1). "
        "If that disk hangs, the leader stays leader, and nothing is committed."),
    SPACELIKE_PARAM_FLAG(
        struct rf_params, follower_reads, "false",
        "Whether followers and learners answer reads: they ask the leader what is committed, and answer "
        "when they have applied it (dissertation 6.4; etcd)."),
    SPACELIKE_PARAM_CHOICE(struct rf_params, bug, "none", bug_choices, bug_meanings,
                           "Breaks one rule on purpose, so that you can watch a checker find the bug."),
    SPACELIKE_PARAM_FLAG(
        struct rf_params, announce_commits, "false",
        "Whether the leader announces each commit immediately with an empty append message, as etcd "
        "does, or only with the next entries or heartbeat. `follower_reads`, `forwards` and `read_leases` imply it."),
    SPACELIKE_PARAM_FLAG(struct rf_params, prompt_reads, "false",
                         "With `follower_reads`: whether the leader starts a round of heartbeats for a follower's read "
                         "at once, as etcd does, or first waits for the round of another read."),
    SPACELIKE_PARAM_DURATION(
        struct rf_params, save_every, "0s", 0, 3600,
        "Time between two commits of the database that holds the applied entries. A commit takes "
        "two syncs, during which the node neither applies nor reads; 0s: no database. etcd: 100 ms."),
    SPACELIKE_PARAM_FLAG(struct rf_params, fast_forward, "false",
                         "Whether a restarted node skips all but two heartbeats of its shortest election timeout, as "
                         "etcd does. It never does with `reads: lease`, because a lease may depend on that time."),
    PREFERENCE_PARAMETER(struct rf_params, "Regions"),
    SPACELIKE_PARAM_FLAG(struct rf_params, strict_reconfig, "false",
                         "Whether a leader refuses to add a member while a voter is silent, and to remove a voter that "
                         "the majority needs, as etcd does."),
    SPACELIKE_PARAM_FLAG(struct rf_params, heartbeats_wait, "false",
                         "Whether a node neither sends nor applies while it syncs its log, as in etcd. A leader's "
                         "sync that outlasts `election_timeout` then causes an election."),
    SPACELIKE_PARAM_FLAG(struct rf_params, trims_in_transfer, "false",
                         "With snapshot_every: whether a leader drops entries that the receiver of its snapshot will "
                         "need, as in Consul. That follower may never catch up."),
    DUTIES_PARAMETERS(struct rf_params),
    SPACELIKE_PARAM_FLAG(struct rf_params, polls_leader, "false",
                         "Whether a follower looks for its leader only once in each election timeout, and refuses "
                         "candidates until it has found the leader silent for the shortest one, as in Consul."),
    SPACELIKE_PARAM_DURATION(struct rf_params, announce_after, "0s", 0, 3600,
                             "Time after which the leader announces a commit that no other message has carried; drawn "
                             "up to twice as long. 0s: it waits for a heartbeat. Consul: 50 ms."),
    SPACELIKE_PARAM_FLAG(struct rf_params, stops_at_once, "false",
                         "Whether a leader that is asked to stop does so without handing over, as in Consul."),
    SPACELIKE_PARAM_FLAG(
        struct rf_params, keeps_early, "false",
        "Whether a follower keeps an append that has overtaken another one, and refuses it only after "
        "a quarter of a heartbeat. The usual defaults turn it on where the file states a random latency."),
    SPACELIKE_PARAM_FLAG(struct rf_params, forwards, "false",
                         "Whether a member forwards requests to its leader, and holds them while it has none, as in "
                         "etcd, or redirects its clients. For reads, it needs `follower_reads` or `reads: log`."),
    SPACELIKE_PARAM_FLAG(struct rf_params, eager_probes, "false",
                         "Whether a leader that looks for the end of a follower's log sends entries, and again at each "
                         "reply to a heartbeat, as etcd does. That saves a round trip, but can flood a slow link."),
    SPACELIKE_PARAM_FLAG(
        struct rf_params, oldest_succeeds, "false",
        "Whether a leader that is asked to stop hands over to the voter that has been connected longest, as "
        "in etcd, or to the one with the longest log."),
    SPACELIKE_PARAM_SHARE(
        struct rf_params, leader_lease, "0", 0, 1,
        "With check_quorum: share of the shortest election timeout after which a leader that hears no "
        "majority steps down. It waits for at least three heartbeats, if these fit. 0: the whole timeout. Consul: "
        "0.5."),
    {.name = NULL},
};

/* ---- Claims ---- */

#define MACHINE_FAULTS SPACELIKE_BENIGN_FAULTS " transfer-leader"
#define CHANGES " member-add member-remove learner-add"
#define FAULTS MACHINE_FAULTS CHANGES
#define UNSTALLED_FAULTS                                                                                               \
    "partition crash restart pause torn-write slow-disk full-disk clock-jump clock-drift slow-node degrade "           \
    "drop-messages transfer-leader" CHANGES
#define REPLACEMENTS FAULTS " replace"

#define NO_BUG "bug is not none"
#define DISTURBED "; or pre_vote or check_quorum is off, which lets a removed server depose leaders"
#define OWN_DISK "; or writes_first or save_every is on, with which a leader waits for its own stalled disk"
#define VOID_LEASE "; or reads is lease, which a failed handover ends for the rest of the term"
#define AS_ABOVE NO_BUG "; or the conditions above apply"
#define STALE "; or stale_reads is not off"
#define TOO_SLOW "; or messages and syncs take as long as an election timeout (Raft 5.6)"
#define UNSTABLE                                                                                                       \
    "; or pre_vote or check_quorum is off; or fewer than three heartbeats fit into the shortest election_timeout"

const struct claim rf_claims[] = {
    {"election-safety", FAULTS, NO_BUG},
    {"leader-append-only", FAULTS, NO_BUG},
    {"log-matching", FAULTS, NO_BUG},
    {"leader-completeness", FAULTS, NO_BUG},
    {"state-machine-safety", FAULTS, NO_BUG},
    {"linearizable", FAULTS, NO_BUG STALE "; or reads is lease and a clock drifts by more than max_clock_drift_ppm"},
    {"strict-serializable", FAULTS, NO_BUG STALE},
    {"no-lost-writes", FAULTS, NO_BUG},
    {"exactly-once", FAULTS, NO_BUG},
    {"progress", FAULTS, NO_BUG TOO_SLOW DISTURBED},
    {"progress", MACHINE_FAULTS, NO_BUG TOO_SLOW},
    {"convergence", FAULTS, NO_BUG DISTURBED},
    {"convergence", MACHINE_FAULTS, NO_BUG},
    {"expiry", FAULTS, NO_BUG TOO_SLOW},
    {"stable-leader", FAULTS, NO_BUG UNSTABLE},
    {"majority-serves", FAULTS, NO_BUG TOO_SLOW UNSTABLE OWN_DISK},
    {"majority-serves", UNSTALLED_FAULTS, NO_BUG TOO_SLOW UNSTABLE},
    {"regains-speed", FAULTS, NO_BUG TOO_SLOW UNSTABLE VOID_LEASE OWN_DISK},
    {"regains-speed", UNSTALLED_FAULTS, NO_BUG TOO_SLOW UNSTABLE VOID_LEASE},
    {"promises-kept", FAULTS, NO_BUG},
    {"raft-steps", FAULTS, NO_BUG},
    {"changes-end", FAULTS, NO_BUG},
    {"lease-reads", FAULTS, NO_BUG "; or reads is lease and a clock drifts by more than max_clock_drift_ppm"},
    {"bounded-staleness", FAULTS,
     NO_BUG "; or stale_reads is not bounded; or a clock drifts by more than max_clock_drift_ppm"},
    {"election-safety", REPLACEMENTS, NO_BUG},
    {"leader-completeness", REPLACEMENTS, NO_BUG},
    {"state-machine-safety", REPLACEMENTS, NO_BUG},
    {"linearizable", REPLACEMENTS, AS_ABOVE},
    {"no-lost-writes", REPLACEMENTS, NO_BUG},
    {"progress", REPLACEMENTS, AS_ABOVE},
    {"convergence", REPLACEMENTS, AS_ABOVE},
    {"majority-serves", REPLACEMENTS, AS_ABOVE},
    {NULL, NULL, NULL},
};

const struct boundary rf_boundaries[] = {
    {"election-safety", "lose-disk", NULL, "A node that lost its vote with its disk votes again in the same term."},
    {"leader-completeness", "lying-sync crash", NULL,
     "Entries that count as durable on a majority are lost in a crash."},
    {"leader-completeness", "lose-disk", NULL,
     "A node that lost its log elects a leader that lacks committed entries."},
    {"leader-completeness", "corrupt-disk crash", NULL,
     "A log that ends at an unreadable entry lacks the committed entries after it."},
    {"linearizable", "clock-drift partition", "reads=lease",
     "With a slow clock, a leader believes that its lease still holds."},
    {"progress", NULL, "election_timeout=[\"2ms\",\"4ms\"] heartbeat=\"1ms\"",
     "The next election begins before the votes of the last one have arrived (Raft 5.6)."},
    {"stable-leader", "partition", "pre_vote=false check_quorum=false",
     "A server that does not hear from a leader deposes one leader after another (dissertation 9.6)."},
    {NULL, NULL, NULL, NULL},
};

const char *const rf_promises[] = {"stale_reads", NULL};

sim_time rf_step_down_after(const struct rf_params *params) {
    const sim_time timeout = params->election_timeout[0], least = HEARTBEATS_A_TIMEOUT * params->heartbeat;
    const sim_time lease = params->leader_lease > 0 ? (sim_time)((double)timeout * params->leader_lease) : timeout;
    if (lease >= least) {
        return lease;
    }
    return least < timeout ? least : timeout;
}

bool rf_claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct rf_params *params = given;
    bool keeps_leaders = params->pre_vote && params->check_quorum;
    (void)nodes;
    const bool is_of_majority =
        strcmp(claim->check, "majority-serves") == 0 || strcmp(claim->check, "regains-speed") == 0;
    const bool waits_for_own_disk = params->writes_first || params->save_every > 0;
    if (strcmp(claim->check, "regains-speed") == 0 && params->reads == RF_READS_LEASE) {
        return false;
    }
    if (is_of_majority && waits_for_own_disk != (strcmp(claim->faults, UNSTALLED_FAULTS) == 0)) {
        return false; /* there are two such claims, and only one of them applies */
    }
    if (is_of_majority || strcmp(claim->check, "stable-leader") == 0) {
        return keeps_leaders && params->heartbeat * HEARTBEATS_A_TIMEOUT <= params->election_timeout[0];
    }
    if (strcmp(claim->check, "progress") == 0 || strcmp(claim->check, "convergence") == 0) {
        return keeps_leaders != (strcmp(claim->faults, MACHINE_FAULTS) == 0); /* with or without changes of members */
    }
    return duties_keep_claim(&params->duties, claim);
}

struct quorum_rule rf_quorum_rule(const void *given, size_t nodes) {
    const struct rf_params *params = given;
    /* A follower that polls may look just before the silence is long enough. */
    const sim_time unnoticed = params->polls_leader ? params->election_timeout[0] : 0;
    return (struct quorum_rule){.voters = params->voters > 0 ? (size_t)params->voters : nodes,
                                .timeout = params->election_timeout[1] + unnoticed};
}

const char *rf_check_params(const void *given, size_t nodes) {
    const struct rf_params *params = given;
    if (nodes > RF_MOST_NODES) {
        return "at most 64 nodes";
    }
    if ((uint64_t)(params->voters + params->learners) > nodes) {
        return "voters plus learners must not exceed the number of nodes";
    }
    if (params->learners > 0 && params->voters == 0) {
        return "learners needs voters to be set, because otherwise all nodes vote";
    }
    if (params->heartbeat >= params->election_timeout[0]) {
        return "heartbeat must be shorter than election_timeout, or followers start elections against a working leader";
    }
    if (params->reads == RF_READS_LEASE && !params->check_quorum) {
        return "reads \"lease\" needs check_quorum: a lease is the followers' promise to ignore candidates";
    }
    if (params->follower_reads && params->reads == RF_READS_LOG) {
        return "follower_reads needs reads \"read_index\" or \"lease\": with \"log\" every read is an entry of the log";
    }
    const struct duties_setting setting = {.nodes = nodes,
                                           .voters = rf_quorum_rule(params, nodes).voters,
                                           .reads_by_lease = params->reads == RF_READS_LEASE,
                                           .lease =
                                               ballot_lease(params->election_timeout[0], params->max_clock_drift_ppm),
                                           .heartbeat = params->heartbeat,
                                           .leaders = params->leaders};
    return duties_check(&params->duties, &setting);
}
