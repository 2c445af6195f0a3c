/* Random faults for Raft: small clusters under random faults, loss, duplicates and slow disks, with clients that
 * retry until they succeed. The seed determines everything: parameters, faults, and requests. In the first part of a
 * run, faults come and go. Then all of them end, and the cluster must make progress and converge. */
#ifndef TESTS_MODELS_RAFT_RANDOM_FAULTS_H
#define TESTS_MODELS_RAFT_RANDOM_FAULTS_H

#include "models/raft/raft.h"
#include "tests/models/cluster.h"

/* Returns the defaults from the model's table of parameters. */
struct rf_params raft_defaults(void);

struct random_faults_options {
    uint64_t seed;
    enum rf_bug bug;
    /* Durations of the part with faults and the part without. 0 means 8 s for the first, and 6 s for the second (40 s
     * with late messages). */
    sim_time stormy, calm;
    /* Limits on what the seed may choose. */
    uint32_t nodes;      /* 0: 3 or 5 */
    bool plain_protocol; /* no pre-vote, no check-quorum */
    bool one_by_one;     /* one entry per message, and one message at a time */
    bool is_hasty;       /* faults follow each other faster than elections */
    bool is_late;        /* some messages take longer than an election */
    bool crashes_only;
    bool tears_writes; /* crashes interrupt writes */
    bool fills_disks;  /* disks are sometimes full */
    bool snapshots;    /* small and frequent */
    bool members;      /* nodes are added and removed, and leadership is transferred */
    bool is_told;      /* prints violations */
    bool jumps;        /* wall clocks jump, and reads use leases */
};

struct random_faults_result {
    uint32_t broken; /* bits 1 << enum invariant_kind */
    uint64_t events;
    uint64_t trace_hash;
    uint32_t acknowledged;         /* increments */
    uint32_t asked;                /* different increments */
    uint32_t stale;                /* replies that miss a write acknowledged before the request */
    int64_t counted;               /* sum of the counters at the end */
    bool made_progress;            /* an operation succeeded after the last fault */
    bool is_converged;             /* all nodes hold the same counters at the end */
    uint32_t leaders, crashes;     /* numbers of leaders and crashes; if there were none, the faults proved nothing */
    uint64_t spoilt_writes;        /* writes that were torn, lost in a crash, or rejected by a full disk */
    uint32_t snapshots, installed; /* number of snapshots (PROBE_SNAPSHOT), and how many of them a follower installed */
    uint32_t changes, transfers;   /* accepted by a leader */
};

struct random_faults_result random_faults_run(const struct random_faults_options *options);

#endif
