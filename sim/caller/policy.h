/* How a caller retries and limits its calls. Clients and nodes with dependencies use the same policy type. The scenario
 * reader fills it in, and it is read-only during a run. */
#ifndef SIM_CALLER_POLICY_H
#define SIM_CALLER_POLICY_H

#include "sim/base/dist.h"
#include "sim/spacelike.h"

enum route_kind {
    ROUTE_LEADER,
    ROUTE_NEAREST,
    ROUTE_RANDOM,
    ROUTE_STICKY,
    ROUTE_ROUND_ROBIN,
    ROUTE_KEY,
    ROUTE_REPLICA /* what "key" means for a model that names the `replicas` of a key */
};

enum { BY_DISTANCE_MOST_NODES = 64 }; /* a call has a bit for each node that it has tried */

struct retries_config {
    uint32_t attempts;   /* in total; 1: no retry */
    struct dist backoff; /* wait before the second attempt */
    double multiplier;   /* factor on the backoff for each further attempt */
    bool full_jitter;    /* true: the wait is uniform in 0..backoff; false: it equals the backoff */
    double budget;       /* long-run limit on retries, as a share of first attempts (token bucket of 10); 0: no limit */
    sim_time timeout;    /* how long an attempt waits for a reply; SIM_NEVER: until the deadline */
    bool nearest_again;  /* with ROUTE_NEAREST: a timeout there may be a lost packet, so the retry goes there too */
};

/* A circuit breaker: when too many of the last attempts have failed, the caller sends no requests for a while. Then one
 * attempt tests whether the system has recovered. */
struct breaker_config {
    double open_at;   /* share of failed attempts at which the breaker opens */
    uint32_t of_last; /* number of recent attempts that count; 0: no breaker */
    sim_time length;  /* how long the breaker stays open */
};

struct call_policy {
    enum route_kind route;
    /* Time limit for the whole call, from its start. With SIM_NEVER, a node uses only the deadline of the request that
     * it is serving. */
    sim_time deadline;
    struct retries_config retries;
    sim_time hedge; /* how long to wait for a reply before also calling a second node; 0: never */
    /* The time between attempts to connect to a node that is down (down_nodes.h); 0: none is avoided. */
    sim_time avoid_down;
    sim_time avoid_after;  /* how long a node must be silent before it counts as down; may be SIM_NEVER */
    bool local_only;       /* the caller uses only the nodes of one region: that of its nearest node */
    bool by_distance;      /* after a failure, regions and latencies choose the next node, and not its number */
    bool writes_to_leader; /* with ROUTE_NEAREST: requests that change data have the route "leader" */
    bool knows_leader;     /* the route "leader" begins at the leader, or at the last one before any fault */
    bool takes_turns;      /* callers share equally near nodes evenly, even if these serve in no time */
    uint32_t writes_near;  /* 1 + the index of a system: writes begin at the node nearest to its first one; 0: none */
    struct breaker_config breaker;
    uint32_t pool;             /* maximum concurrent attempts; further ones wait; 0: no limit */
    bool cancels;              /* notifies nodes when their reply is no longer needed */
    bool hides_deadline;       /* of a node's calls: they neither inherit a deadline nor tell their own */
    bool ignores_late_replies; /* a reply to an attempt that has timed out does not count; implied by `cancels` */
};

#endif
