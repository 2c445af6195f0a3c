/* Calls to a system on behalf of a client, or of a node that depends on another system (node_calls.h). The caller only
 * learns the outcome of a call.
 *
 * A call is one or more attempts, each a request to one node. A redirect is followed at once; an attempt that is
 * refused, unknown or unanswered is retried according to the policy. The call ends as REPLY_FAIL only if no attempt can
 * have been executed: every attempt got a definite reply, and the network cannot deliver a request a second time
 * without the caller's knowledge. */
#ifndef SIM_CALLER_CALLER_H
#define SIM_CALLER_CALLER_H

#include "sim/caller/limits.h"
#include "sim/caller/route.h"

struct call;
struct calls;

/* The owner of calls: all clients together, or all nodes. */
struct call_owner {
    void *context;
    /* Called at the time set with call_plan: the owner fills in the call and begins it. */
    void (*due)(void *context, uint32_t slot);
    /* The call has ended with REPLY_OK, REPLY_FAIL or REPLY_UNKNOWN. Its slot is free, but `call` keeps its contents
     * until another call takes the slot. */
    void (*ended)(void *context, const struct call *call, const struct reply *reply);
    /* A timer of a node's call has expired. The node handles it when a core is free, and then calls call_act. NULL:
     * handled at once. */
    void (*wake)(void *context, node_id endpoint, uint64_t name);
    /* The call is sending a request to `call->asked`. NULL: no callback. */
    void (*sent)(void *context, const struct call *call);
};

/* One endpoint that calls one system. */
struct caller {
    const struct call_owner *owner;
    const struct call_policy *policy;
    struct limits *limits; /* the owner decides which callers share these limits */
    struct route route;
    struct route *write_route; /* with `writes_to_leader`; otherwise NULL */
    node_id endpoint;
    uint32_t oldest_named; /* first open call with `is_named`, by slot; UINT32_MAX: none */
    uint64_t route_key, backoff_key, route_draws, backoffs;
    uint64_t token;          /* the greatest token in any reply; the next requests carry it */
    uint32_t oldest, newest; /* first and last open call, by slot; UINT32_MAX: none */
    /* By node of the route: when to connect to it again; 0: it is not marked as down. NULL: none has been so far. */
    sim_time *avoided_until;
    /* By node of the route: when it got the first request that it has not answered, plus 1; 0: it has answered all.
     * NULL: none has been silent so far, or the policy has no `avoid_after`. */
    sim_time *silent_since;
    uint32_t only_region;  /* with `local_only`; otherwise CONFIG_NO_REGION */
    uint32_t replacements; /* requests that went to another node in place of a marked one */
};

void caller_init(struct caller *caller, const struct cluster *cluster, const struct call_policy *policy,
                 uint32_t system, node_id endpoint, uint32_t index);
/* From now on it calls from the endpoint of `host`, and keeps its session. If both have one policy and one system, it
 * also knows what `host` has learnt. Its open calls end. */
void caller_move(struct calls *calls, struct caller *caller, const struct caller *host);

enum call_state {
    CALL_FREE,
    CALL_PLANNED, /* begins later */
    CALL_QUEUED,  /* waits for a connection */
    CALL_REFUSED, /* an open breaker rejected the call, which ends at once */
    CALL_ASKING,
    CALL_WAITING /* waits for a backoff to end */
};

struct call {
    /* `attempt` fires at the attempt's timeout, at a hedge, at the end of a backoff, or at the start of a planned
     * call. */
    struct timer deadline, attempt;
    struct caller *caller;
    struct route *route;    /* one of the caller's; set when the call begins */
    struct request request; /* without `from` and `call`, which each attempt fills in */
    uint32_t index;         /* set by the owner; part of the attempt's id, which identifies late replies */
    uint32_t number;        /* number of the attempt; also part of its id */
    uint32_t tries, hops;   /* attempts that count against retries.attempts; redirects followed in this attempt */
    uint32_t attempts;      /* requests sent */
    enum call_state state;
    /* True: the call is identified by its caller's session; false: by the request on whose behalf it was made. */
    bool is_named;
    bool may_be_done, is_probe, is_hedged, has_deadline;
    bool has_own_deadline;       /* the deadline is the policy's, not the request's */
    bool is_disconnected;        /* the last reply came from a machine whose process is down */
    bool had_hint;               /* in the first round of this attempt's redirects */
    uint8_t reason;              /* enum reply_reason, of the last attempt */
    node_id failed;              /* the first node that refused or did not reply; NODE_NONE: none */
    node_id asked, asked_before; /* asked_before: the first node of a hedged attempt, otherwise NODE_NONE */
    uint64_t tried;              /* as in route.h */
    sim_time invoked;            /* set by the owner, if it needs it: the true time at which the call began */
    sim_time sent;               /* time of the last request */
    uint32_t next, previous;     /* neighbours in the list of the caller's calls, oldest first; UINT32_MAX ends it */
    uint32_t next_waiting, previous_waiting;
    uint64_t wait; /* the recorder's id for the wait for a connection */
    uint64_t tag;  /* free for the owner's use */
};

struct calls *calls_new(struct cluster *cluster);
void calls_change(struct calls *calls); /* call it after the cluster's configuration has changed */
struct cluster *calls_cluster(const struct calls *calls);
uint32_t calls_count(const struct calls *calls);                 /* number of slots, free ones included */
struct call *calls_at(const struct calls *calls, uint32_t slot); /* its address never changes */

uint64_t calls_late_successes(const struct calls *calls); /* replies that came after their callers had given up */

uint32_t call_take(struct calls *calls, struct caller *caller);  /* returns a slot */
void call_plan(struct calls *calls, uint32_t slot, sim_time at); /* calls owner->due at that time */
/* The slot's request, index and is_named must be set. `first`: the node to call first; NODE_NONE: the route chooses. */
void call_begin(struct calls *calls, uint32_t slot, sim_time deadline, node_id first);
/* The same, but the first request is sent after `wait`; SIM_NEVER: none is, and the call fails at its deadline. */
void call_begin_after(struct calls *calls, uint32_t slot, sim_time deadline, sim_time wait);
/* Ends a call whose outcome no longer matters. Frees the slot, and may notify the nodes that were called. */
void call_drop(struct calls *calls, uint32_t slot);
/* Frees the slot of a call whose caller crashed and lost its state. */
void call_forget(struct calls *calls, uint32_t slot);
/* Moves the call's deadline to now. */
void call_end_soon(struct calls *calls, uint32_t slot);

static inline bool call_is_open(const struct call *call) {
    return call->state >= CALL_QUEUED;
}

/* The id of the current attempt, which replies carry back. */
uint64_t call_name(const struct calls *calls, uint32_t slot);
/* The slot of the open call that has an attempt with this id; UINT32_MAX: none. */
uint32_t call_find(const struct calls *calls, node_id endpoint, uint64_t name);

void call_act(struct calls *calls, node_id endpoint, uint64_t name); /* for owners with `wake` */
void call_answered(struct calls *calls, node_id endpoint, const struct reply *reply);

/* Whether the node that the call waits for has served another call of this caller since the given time. If the call
 * changes data, only calls that change data count. */
bool call_is_overtaken(const struct call *call, sim_time since);

/* These functions hash the state that can still affect the run: call_digest for one call, and caller_digest for a
 * caller with its open calls and its route. */
uint64_t call_digest(const struct call *call);
uint64_t caller_digest(const struct calls *calls, const struct caller *caller);

#endif
