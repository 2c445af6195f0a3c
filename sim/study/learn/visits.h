/* What the spans of a trace say about services: who handled which request when, and what it called meanwhile. */
#ifndef SIM_STUDY_LEARN_VISITS_H
#define SIM_STUDY_LEARN_VISITS_H

#include "sim/study/learn/spans_read.h"

#define NO_VISIT UINT32_MAX

/* Some visits are in no trace. They stand for a part of a service that is a system of its own in the scenario, and that
 * the rest of the service reaches without the network. */
enum visit_part {
    VISIT_WHOLE,  /* none of these */
    VISIT_NODE,   /* at one of several unequal nodes */
    VISIT_ROUTER, /* it chooses one of these nodes */
    VISIT_BATCH,  /* it sends the calls of a batch, all at once */
    VISIT_ROUND,  /* it sends one round of parallel calls of a service that also calls in turn */
    VISIT_DISK,   /* a read from a node's disk */
    VISIT_LOCK,   /* what a request does while it holds a lock */
};

/* A service handles one request. */
struct visit {
    uint32_t service, node;    /* words */
    uint32_t recorded;         /* the service's name in the trace: see visits.inner */
    uint32_t operation;        /* word: the endpoint */
    uint8_t part;              /* enum visit_part */
    bool is_local;             /* its caller is a part of the same service */
    uint32_t calls;            /* number of calls that it made */
    uint32_t caller;           /* visit; NO_VISIT: a client outside */
    uint32_t request;          /* from outside, of which this is a part */
    sim_time called, returned; /* the caller's span; without one, as `from` and `until` */
    sim_time from, until;      /* in the service */
    sim_time in_calls;         /* part of that time in which it waited for calls of its own */
    sim_time work, reply_work; /* at a core, for the request and for replies; own traces only */
    sim_time held;             /* waiting for something other than a core or a call; own traces only */
    sim_time connecting;       /* part of its time that only the first request of a connection needs */
    bool is_exact;             /* from our own traces, which tell work from waiting */
    bool has_failed;           /* or redirected the caller */
    bool is_error;             /* it failed, and none of its calls did */
    uint16_t attempt;          /* earlier calls that failed, just before this one */
    bool is_retry;             /* the one before it got an error, or no answer in time: not just another address */
    sim_time paused;           /* with is_retry: time since the end of the one before it */
    sim_time timeout;          /* with is_retry: how long the one before it took, if it got no answer; else 0 */
    bool is_unseen;            /* only its caller recorded a span */
    bool is_parallel;          /* it began before the caller's previous call had ended */
    /* It does not count: it failed, and then the caller called the same service again; or the caller gave up. */
    bool is_repeated, is_unanswered;
    bool waits_to_call; /* while it is read: it waited for a connection, and has not called yet */
    bool has_waited;    /* for a connection, before it */
    bool has_messages;  /* own traces only; without them, its request and reply took no time */
    bool has_hidden;    /* `work` includes work that is not in the traces */
};

/* A request from outside. */
struct outside {
    uint32_t client, node, name; /* words: of the service that recorded it, or empty */
    sim_time from, until;
    uint32_t first;  /* visit; NO_VISIT: none was recorded */
    sim_time queued; /* waiting for cores and connections; own traces only */
    bool is_error, is_unanswered;
    bool has_client; /* its first span is the client's, so it includes the network */
};

/* A node works for a visit, or would if it had a free core: a trace does not tell which. */
struct busy {
    uint32_t visit;
    sim_time from, until;
};

/* Time of a message from one service to another. */
struct way {
    uint32_t from, to; /* words; 0: clients */
    sim_time takes;
};

struct visits {
    struct words *words; /* those of the spans */
    struct visit *items;
    struct outside *requests;
    struct way *ways;
    struct busy *busy, *waits; /* waits: for a core; own traces only */
    uint32_t count, request_count, way_count, busy_count, wait_count;
    uint32_t hidden;  /* waits for a core behind hidden work that count as fixed times */
    uint32_t orphans; /* spans whose parent is missing, so that they look like requests from outside */
    uint32_t inner;   /* visits of a service that waits for the same request; that part is a service of its own */
};

/* If some nodes of a service get many more visits than others, makes each node a service of its own: a node with a
 * popular key has a queue that the average node lacks. A router takes over the service's name (parts.c). */
void visits_split_nodes(struct visits *visits);

/* Adds work that is missing from the traces, but that requests waited behind (hidden.c). Only for traces of all
 * requests. */
void visits_add_hidden(struct visits *visits);

struct visits visits_of(struct seen_spans *spans);
void visits_free(struct visits *visits);

/* For visits_of: marks the failed calls in other systems' traces that timed out (timeouts.c). */
void visits_find_timeouts(struct visits *visits);

#endif
