/* Parameters, their valid combinations, and the model's claims. */
#include "models/ext/libraft/parameters.h"

#include <string.h>

const struct lr_params *lr_params(const struct node *node) {
    return node_params(node);
}

bool lr_has_bug(const struct node *node, enum lr_bug bug) {
    int32_t chosen = lr_params(node)->bug;
    return chosen == (int32_t)bug || chosen == LR_BUG_AS_RELEASED;
}

unsigned lr_milliseconds(sim_time duration) {
    return (unsigned)(duration / SIM_MILLISECOND);
}

enum node_role lr_first_role(const struct lr_params *params, size_t index) {
    size_t voters = (size_t)params->voters, learners = (size_t)params->learners;
    return voters == 0 || index < voters ? ROLE_FOLLOWER : index < voters + learners ? ROLE_LEARNER : ROLE_NONE;
}

/* ---- Parameters ---- */

static const char *const read_choices[] = {"log", "barrier", NULL};
static const char *const read_meanings[] = {
    "a read is an entry of the log, like a write",
    "the leader appends a barrier to the log, and reads when that is applied",
    NULL,
};

static const char *const bug_choices[] = {"none",        "late-answer", "stale-tail", "lone-voter",
                                          "as-released", "older-term",  NULL};
static const char *const bug_meanings[] = {
    "no bug: the model works around those of the library",
    "a follower acknowledges an earlier leader's entries to the next leader, or to an invalid address",
    "a follower acknowledges and commits entries of an earlier leader that no message has checked",
    "a lone voter leads again in its last term, even if it has lost entries of that term that others have",
    "all of them: the library as released",
    "a leader commits an entry of an older term by counting; it always does, but only now does raft-steps report it",
    NULL,
};

const struct parameter lr_parameters[] = {
    SPACELIKE_PARAM_DURATION(struct lr_params, election_timeout, "150ms", 2e-3, 3600,
                             "Time without a leader after which a follower starts an election: a random time between "
                             "this and twice as much, in whole milliseconds."),
    SPACELIKE_PARAM_DURATION(
        struct lr_params, heartbeat, "50ms", 1e-3, 3600,
        "Time between a leader's messages to each follower, and between a node's timer ticks, in whole milliseconds."),
    SPACELIKE_PARAM_FLAG(struct lr_params, pre_vote, "true",
                         "Ask whether an election can succeed before raising the term (dissertation 9.6)."),
    SPACELIKE_PARAM_CHOICE(struct lr_params, reads, "barrier", read_choices, read_meanings,
                           "How a leader makes sure that a read is not stale."),
    SPACELIKE_PARAM_COUNT(struct lr_params, snapshot_every, "0", 0, 1e9,
                          "Number of entries after which a node takes a snapshot and trims its log; 0: never."),
    SPACELIKE_PARAM_COUNT(
        struct lr_params, snapshot_trailing, "128", 1, 1e9,
        "With snapshot_every: entries before a snapshot that stay in the log, for followers that lag a little."),
    SPACELIKE_PARAM_DURATION(struct lr_params, snapshot_timeout, "1s", 1e-3, 3600,
                             "With snapshot_every: time without a reply after which a leader sends a snapshot again."),
    SPACELIKE_PARAM_COUNT(
        struct lr_params, catch_up_rounds, "10", 1, 1000,
        "Rounds in which a server has to catch up with the log before it gets its vote (dissertation 4.2.1)."),
    SPACELIKE_PARAM_DURATION(struct lr_params, catch_up_round, "5s", 1e-3, 3600,
                             "Time limit for one catch-up round; a longer round ends the attempt."),
    SPACELIKE_PARAM_COUNT(
        struct lr_params, voters, "0", 0, LR_MOST_NODES,
        "Number of voters at the start. They are the first nodes; the others wait to be added. 0: all nodes."),
    SPACELIKE_PARAM_COUNT(
        struct lr_params, learners, "0", 0, LR_MOST_NODES,
        "Nodes after the voters that get the log but have no vote: stand-bys, as the library calls them."),
    SPACELIKE_PARAM_CHOICE(struct lr_params, bug, "none", bug_choices, bug_meanings,
                           "Bugs of the library that the model does not work around."),
    {.name = NULL},
};

/* ---- Claims ---- */

#define MACHINE_FAULTS SPACELIKE_BENIGN_FAULTS " transfer-leader"
/* The library's leader commits nothing that its own disk lacks, and still sends heartbeats. So its stalled disk stops
 * all writes. */
#define UNSTALLED_FAULTS                                                                                               \
    "partition crash restart pause torn-write slow-disk full-disk clock-jump clock-drift slow-node degrade "           \
    "drop-messages transfer-leader"
#define FAULTS MACHINE_FAULTS " member-add member-remove learner-add"

#define NO_BUG "bug is not none"

/* Membership changes are claimed only without snapshots. If a server rolls back a membership change and a snapshot
 * covers the earlier ones, it finds no configuration and crashes (canonical/raft, issue 250). */
#define MEMBERS "; or snapshot_every is not 0"
#define CLAIM(check)                                                                                                   \
    {check, FAULTS, NO_BUG MEMBERS}, {                                                                                 \
        check, MACHINE_FAULTS, NO_BUG                                                                                  \
    }

/* Convergence is not claimed: replicas do converge, but slowly if a former leader has to drop many entries
 * (docs/reference/models/libraft.md). */
const struct claim lr_claims[] = {
    CLAIM("election-safety"),
    CLAIM("leader-append-only"),
    CLAIM("log-matching"),
    CLAIM("leader-completeness"),
    CLAIM("state-machine-safety"),
    CLAIM("linearizable"),
    CLAIM("strict-serializable"),
    CLAIM("no-lost-writes"),
    CLAIM("exactly-once"),
    {"progress", MACHINE_FAULTS, NO_BUG "; or messages and syncs take as long as an election timeout (Raft 5.6)"},
    {"majority-serves", UNSTALLED_FAULTS,
     NO_BUG "; or pre_vote is off, or messages and syncs take as long as an election timeout; or requests never pause "
            "for a round trip"},
    CLAIM("promises-kept"),
    CLAIM("raft-steps"),
    {NULL, NULL, NULL},
};

const struct boundary lr_boundaries[] = {
    {"election-safety", "lose-disk", NULL, "A server that lost its vote with its disk votes again in the same term."},
    {"leader-completeness", "lying-sync crash", NULL, "Data that counts as durable on a majority is lost in a crash."},
    {"leader-completeness", "lose-disk", NULL,
     "A server that lost its log elects a leader that lacks committed entries."},
    {"progress", NULL, "election_timeout=\"2ms\" heartbeat=\"1ms\"",
     "The next election begins before the votes of the last one have arrived (Raft 5.6)."},
    {NULL, NULL, NULL, NULL},
};

bool lr_claim_stands(const struct claim *claim, const void *given, size_t nodes) {
    const struct lr_params *params = given;
    (void)nodes;
    if (strcmp(claim->check, "majority-serves") == 0) {
        return params->pre_vote;
    }
    bool has_two_rows = strcmp(claim->check, "progress") != 0;
    return !has_two_rows || (params->snapshot_every == 0) == (strcmp(claim->faults, FAULTS) == 0);
}

/* Every hunt would end at these steps, and never get to the others. */
const char *lr_waived_rules(const void *given) {
    const struct lr_params *params = given;
    if (params->bug == LR_BUG_AS_RELEASED) {
        return NULL;
    }
    return params->bug == LR_BUG_OLDER_TERM ? "Reconfigure.source" : "AdvanceCommitIndex.term Reconfigure.source";
}

struct quorum_rule lr_quorum_rule(const void *given, size_t nodes) {
    const struct lr_params *params = given;
    return (struct quorum_rule){.voters = params->voters > 0 ? (size_t)params->voters : nodes,
                                .timeout = 2 * params->election_timeout};
}

const char *lr_check_params(const void *given, size_t nodes) {
    const struct lr_params *params = given;
    if (nodes > LR_MOST_NODES) {
        return "at most 64 nodes";
    }
    if ((uint64_t)(params->voters + params->learners) > nodes) {
        return "voters plus learners must not exceed the number of nodes";
    }
    if (params->learners > 0 && params->voters == 0) {
        return "if learners is set, voters must be set too: otherwise all nodes vote";
    }
    size_t voters = params->voters == 0 ? nodes : (size_t)params->voters;
    if (voters < 2 && params->bug != LR_BUG_LONE_VOTER && params->bug != LR_BUG_AS_RELEASED) {
        return "at least two nodes have to vote: a lone voter leads twice in a term (bug \"lone-voter\" shows it)";
    }
    if (lr_milliseconds(params->heartbeat) >= lr_milliseconds(params->election_timeout)) {
        return "heartbeat must be shorter than election_timeout by at least a millisecond, because the library counts "
               "in milliseconds";
    }
    return NULL;
}
