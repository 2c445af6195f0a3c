/* What the spans of a trace say about services: who handled which request when, and what it called meanwhile. */
#ifndef SIM_LEARN_TRACES_VISITS_H
#define SIM_LEARN_TRACES_VISITS_H

#include "sim/learn/traces/spans_read.h"

#define NO_VISIT UINT32_MAX

/* Some visits appear in no trace. They represent a part of a service that is a system of its own in the scenario, and
 * that the rest of the service reaches without the network. */
enum visit_part {
    VISIT_WHOLE,  /* none of these */
    VISIT_NODE,   /* a visit at one of several unequal nodes */
    VISIT_ROUTER, /* it chooses one of these nodes */
    VISIT_BATCH,  /* it sends the calls of a batch, all at once */
    VISIT_ROUND,  /* it sends one round of parallel calls of a service that also calls in turn */
    VISIT_DISK,   /* a read from a node's disk */
    VISIT_LOCK,   /* what a request does while it holds a lock */
};

/* A visit: one service handling one request. */
struct visit {
    uint32_t service, node;    /* words */
    uint32_t recorded;         /* the service's name in the trace: see visits.inner */
    uint32_t operation;        /* word: the endpoint */
    uint8_t part;              /* enum visit_part */
    bool is_local;             /* its caller is a part of the same service */
    uint32_t calls;            /* number of calls that it made */
    uint32_t caller;           /* the calling visit; NO_VISIT for an external client */
    uint32_t request;          /* the external request to which this visit belongs */
    sim_time called, returned; /* start and end of the caller's span; without that span, equal to `from` and `until` */
    sim_time from, until;      /* in the service */
    sim_time in_calls;         /* time spent waiting for its own calls */
    sim_time work, reply_work; /* time on a core, for the request and for replies; own traces only */
    sim_time held;             /* time spent waiting for anything but a core or a call; own traces only */
    sim_time connecting;       /* part of its time that only the first request of a connection needs */
    bool is_exact;             /* it comes from our own traces, which distinguish work from waiting */
    bool has_failed;           /* it failed, or redirected the caller */
    bool is_error;             /* it failed, and none of its calls did */
    uint16_t attempt;          /* number of failed calls directly before this one */
    bool is_retry;             /* the previous attempt got an error or timed out, and was not just redirected */
    sim_time paused;           /* with is_retry: time since the previous attempt ended */
    sim_time timeout;          /* with is_retry: duration of the previous attempt if it got no reply; otherwise 0 */
    bool is_unseen;            /* only its caller recorded a span */
    bool is_parallel;          /* it began before the caller's previous call had ended */
    /* Reasons to ignore the visit: it failed and the caller called the same service again, or the caller gave up. */
    bool is_repeated, is_unanswered;
    bool waits_to_call; /* during reading: it waited for a connection, and has not called yet */
    bool has_waited;    /* its caller first waited for a connection */
    bool has_messages;  /* own traces only; if false, its request and reply took no time */
    bool has_hidden;    /* `work` includes work that is not in the traces */
};

/* A request from outside. */
struct outside {
    uint32_t client, node, name; /* words that describe the service that recorded it, or empty */
    sim_time from, until;
    uint32_t first;  /* its first visit; NO_VISIT if none was recorded */
    sim_time queued; /* time spent waiting for cores and connections; own traces only */
    bool is_error, is_unanswered;
    bool has_client; /* its first span is the client's, so it includes the network */
};

/* An interval in which a node works for a visit, or would if it had a free core. A trace does not show which. */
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
    struct words *words; /* the word table of the spans */
    struct visit *items;
    struct outside *requests;
    struct way *ways;
    struct busy *busy, *waits; /* `waits` are waits for a core; own traces only */
    uint32_t count, request_count, way_count, busy_count, wait_count;
    uint32_t hidden;  /* waits for a core behind hidden work that count as fixed times */
    uint32_t orphans; /* spans whose parent is missing, so that they look like requests from outside */
    uint32_t inner;   /* visits to a service that is already handling the same request; they form a separate service */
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
