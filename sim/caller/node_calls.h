/* Calls from nodes to their dependencies: node_rpc of spacelike.h. */
#ifndef SIM_CALLER_NODE_CALLS_H
#define SIM_CALLER_NODE_CALLS_H

#include "sim/caller/caller.h"

/* Calls from the nodes of one system to another, since the start. Calls that have not ended count only in `open`. */
struct node_call_counts {
    uint64_t calls, attempts;
    uint64_t changes;         /* calls that change data */
    uint64_t failed, unknown; /* the other calls succeeded, or were dropped */
    uint64_t unasked;         /* failed calls that sent no request: the breaker was open, or no connection was free */
    uint64_t open;            /* calls that have not ended; the other counters exclude them */
};
struct node_call_counts node_calls_counts(const struct cluster *cluster, uint32_t system, uint32_t use);

/* The connections of the node's pool for a dependency that are in use at this moment. */
uint32_t node_calls_connections(const struct cluster *cluster, node_id node, uint32_t use);

/* Lets nodes make calls. Call it before cluster_start. */
void node_calls_new(struct calls *calls);

#endif
