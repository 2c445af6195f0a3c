/* How a caller retries and limits its calls: the same for clients and for nodes with dependencies. Filled by the
 * scenario reader, read-only during a run. */
#ifndef SIM_CALLER_POLICY_H
#define SIM_CALLER_POLICY_H

#include "sim/base/dist.h"
#include "sim/spacelike.h"

enum route_kind { ROUTE_LEADER, ROUTE_NEAREST, ROUTE_RANDOM, ROUTE_STICKY, ROUTE_ROUND_ROBIN, ROUTE_KEY };

struct retries_config {
    uint32_t attempts;   /* in total; 1: no retry */
    struct dist backoff; /* wait before the second attempt */
    double multiplier;   /* factor on the backoff for each further attempt */
    bool full_jitter;    /* the wait is uniform in 0..backoff, else the backoff itself */
    double budget;    /* retries are at most this share of first attempts, in the long run (token bucket of 10); 0: no
                         bound */
    sim_time timeout; /* how long an attempt waits for a reply; SIM_NEVER: until the deadline */
};

/* A circuit breaker: when too many of the last attempts have failed, the caller sends no requests for a while. Then one
 * attempt tests whether the system has recovered. */
struct breaker_config {
    double open_at;   /* share of failed attempts that opens it */
    uint32_t of_last; /* number of recent attempts that it considers; 0: no breaker */
    sim_time length;  /* length of the pause */
};

struct call_policy {
    enum route_kind route;
    sim_time deadline; /* time from the start of the call; SIM_NEVER: only the deadline of the request on whose behalf a
                          node calls */
    struct retries_config retries;
    sim_time hedge; /* wait for a reply before a second node is also called; 0: never */
    struct breaker_config breaker;
    uint32_t pool; /* maximum concurrent attempts; further ones wait; 0: no limit */
    bool cancels;  /* notifies nodes when their reply is no longer needed */
};

#endif
