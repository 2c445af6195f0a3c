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

/* Hears of each call that a node begins, and of its end, unless the node drops it or crashes. Calls have the numbers 0,
 * 1, 2 and so on. */
struct node_call_watcher {
    void *context;
    void (*began)(void *context, uint32_t number, uint32_t system, const struct request *request); /* the called one */
    /* `is_resent`: it was sent again, after an attempt that may have taken effect. */
    void (*ended)(void *context, uint32_t number, bool is_resent, const struct reply *reply);
};
void node_calls_watch(struct cluster *cluster, struct node_call_watcher watcher);
uint64_t node_calls_late_successes(const struct cluster *cluster); /* calls_late_successes, also of clients */

/* Lets nodes make calls. Call it before cluster_start. */
void node_calls_new(struct calls *calls);

#endif
