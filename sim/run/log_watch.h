/* What a story needs of the probes of logs, noted as the run goes: how far each node has come, and a few rare events.
 */
#ifndef SIM_RUN_LOG_WATCH_H
#define SIM_RUN_LOG_WATCH_H

#include "sim/check/invariant/invariant.h"

struct cluster;

struct log_place {
    uint64_t reached;   /* highest index that the node knows to be committed */
    sim_time since;     /* when another node got past that index; SIM_NEVER: none has */
    bool has_begun;     /* it has seen a committed entry; false for a node that was never a member */
    bool is_new_leader; /* it has not committed since it became leader */
};

/* Lives in the world's state arena. An all-zero struct has watched nothing. */
struct log_watch {
    const struct cluster *cluster;
    struct log_place *places; /* by node */
    uint64_t *firsts;         /* by system: the highest index that a node has reached */
    /* Roles, votes, truncations, and each leader's first commit, in order. For a commit, `c` is the term of the entry,
     * or 0. */
    struct probe *events;
    uint32_t event_count, event_capacity;
};

void log_watch_begin(struct log_watch *watch, const struct cluster *cluster);
/* `invariants` are those of the node's system, and have seen the probe. */
void log_watch_note(struct log_watch *watch, const struct invariants *invariants, const struct probe *probe);

#endif
