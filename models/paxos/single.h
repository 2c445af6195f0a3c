/* The state of Paxos for one value; for single.c and stage.c. */
#ifndef MODELS_PAXOS_SINGLE_H
#define MODELS_PAXOS_SINGLE_H

#include "models/paxos/paxos.h"

enum { PHASE_WAITS, PHASE_PREPARE, PHASE_ACCEPT }; /* PHASE_WAITS: the proposal waits for its next ballot */

struct px_decree { /* this node's knowledge of a key, as acceptor and as learner */
    uint64_t key;
    uint64_t promised, accepted;
    struct px_command command; /* the accepted command */
    uint64_t highest;          /* highest ballot that this node has seen */
    bool is_decided;
};

struct px_proposal {
    uint64_t ballot;
    uint64_t answers; /* nodes that have promised or accepted */
    uint64_t best;    /* ballot of the value that phase 1 found; 0: none */
    struct px_command command;
    struct request request;
    sim_time due; /* when it tries again with a new ballot */
    uint32_t defeats;
    int phase;
};

#endif
