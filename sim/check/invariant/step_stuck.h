/* What the probes and messages of a system say about why it has stopped deciding. */
#ifndef SIM_CHECK_INVARIANT_STEP_STUCK_H
#define SIM_CHECK_INVARIANT_STEP_STUCK_H

#include "sim/check/invariant/invariant.h"

struct undecided_entry {
    bool is_slot;   /* of Paxos; otherwise `index` is in a log */
    uint64_t index; /* 0: no node has an entry that is not decided */
    uint64_t ballot;
    sim_time proposed_at; /* this and the ballot only for a slot */
    node_id owner;    /* its last proposer, or the leader with the highest term that has it, or any node that does */
    uint64_t holders; /* bits, in the order of the system's nodes */
};

struct last_message {
    const char *type; /* NULL: there was none */
    sim_time at;
};

struct open_change {
    const char *state; /* follows the node's name: "is still in joint consensus". NULL: no change is open */
    node_id node;
    sim_time moved_at; /* the last sign of work on it */
};

/* Call it when a message reaches a node of the system. It does nothing unless the rules about steps are on. */
void steps_note_message(struct invariants *invariants, node_id from, node_id to, struct last_message message);

/* These may be called after invariants_finish. They find nothing unless the rules about steps are on. */
struct undecided_entry steps_first_undecided(const struct invariants *invariants);
struct open_change steps_open_change(const struct invariants *invariants);
uint64_t steps_last_index(const struct invariants *invariants, node_id node);
struct last_message steps_last_message(const struct invariants *invariants, node_id from, node_id to);

#endif
