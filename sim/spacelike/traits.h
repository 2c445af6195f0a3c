/* What comparisons and searches must know about a model. */
#ifndef SPACELIKE_TRAITS_H
#define SPACELIKE_TRAITS_H

#include "base.h"

/* What a comparison of "designs" must know about a model, to give it the same conditions as the others. */
enum trait_kind {
    TRAIT_NONE,
    TRAIT_COPIES,         /* its nodes are replicas, so it gets as many as the other designs */
    TRAIT_MASTER,         /* its first node holds no data */
    TRAIT_LAST_LEADS,     /* its last node is the first to lead, or to serve reads; otherwise its first node is */
    TRAIT_READS_NEARBY,   /* any node answers reads, so clients should ask the nearest */
    TRAIT_READS_BY_LEASE, /* reads are only fresh while clocks keep time */
    /* The following kinds say what `parameter` is. */
    TRAIT_LEADERS,          /* the ranks of the nodes that should lead */
    TRAIT_FIRST_LEADER,     /* the number of the node that leads first */
    TRAIT_ELECTION_TIMEOUT, /* the silence after which a node is replaced: one duration, or a range */
    TRAIT_HEARTBEAT,        /* the time between two messages that prevent such a silence */
    TRAIT_TIMEOUT,          /* the time limit of a whole operation */
    TRAIT_ROUND_TRIP,       /* a wait that must outlast one round trip */
    TRAIT_PIPELINE,         /* the number of messages that may be in flight */
    TRAIT_MEMBERS,          /* a number of nodes; the system needs at least the sum of all such parameters */
    TRAIT_REPLICAS,         /* the number of nodes that have a key */
    TRAIT_QUORUM,           /* the number of replicas that an operation waits for */
    TRAIT_SPREAD,           /* a choice whose value "regions" spreads a key's replicas over the regions */
    TRAIT_DECISIVE,         /* its default decides what clients see, so the comparison names it */
    TRAIT_READ_LEASES,      /* the nodes that answer fresh reads alone */
    TRAIT_WITNESSES,        /* the nodes that vote, but serve no client */
    TRAIT_STALENESS_BOUND,  /* the longest time for which a value that a read returns may have been outdated */
    TRAIT_MAIN,             /* one of the two to four settings that the race and the page show first */
    TRAIT_FIRST_ELECTION,   /* the wait before a new system elects its first leader: one duration, or a range */
    /* The choice of the clocks whose timestamps order writes; NULL: the order depends on clients' clocks in another
     * way. Claims about data do not cover faults of clients' clocks. */
    TRAIT_TIMESTAMPS,
    TRAIT_KEEPS_EARLY,   /* a flag that makes up for a network that reorders messages */
    TRAIT_COPY_THROTTLE, /* the bytes a second that each peer sends to a node that has lost its data; 0: no limit */
    /* The next two are about the whole model again, and about "existing_keys". */
    TRAIT_LOADS_DATA,      /* its state is in memory, so a restart reads them with its snapshot */
    TRAIT_COPIES_TO_EMPTY, /* it copies them to a node that lacks them; otherwise they are restored before it starts */
    TRAIT_FAILOVER_WAIT,   /* `parameter` is a wait that a failover takes in addition to the election timeout */
    TRAIT_OFF_AT_ZERO,     /* `parameter` is the period or the timeout of a repair, which 0 turns off */
    TRAIT_SKEW_BOUND,      /* claims about data assume that the nodes' wall clocks differ by less than `parameter` */
    TRAIT_LOCAL_SESSIONS,  /* its session guarantees hold only for a client that stays in one region */
    TRAIT_BEARS_STALE_READS, /* its claims assume that the stores that it uses lose no write, but not fresh reads */
    /* A scenario that needs what these two name is refused. */
    TRAIT_LACKS_OPERATIONS, /* `parameter` has keys of a workload's "mix", separated by spaces */
    TRAIT_IGNORED_BY_SETS   /* `parameter` does not apply to sets */
};

struct model_trait {
    enum trait_kind kind;
    const char *parameter; /* NULL for the kinds that are about the whole model */
    /* The row applies only with all of these settings: "reads=any|bounded fencing=true"; NULL: always. */
    const char *when;
};

enum design_reads {
    DESIGN_READS_AT_LEADER,
    DESIGN_READS_ASKING_LEADER, /* the nearest node answers, after it has asked the leader */
    DESIGN_READS_NEARBY         /* the nearest node answers, after it has asked its read quorum */
};

/* A design that `compare --search` tries, with the facts that its closed forms need. Quorums count nodes, the one that
 * asks included; 0: a majority. */
struct design_offer {
    char name[64];
    char params[192]; /* members of a JSON object */
    enum design_reads read_path;
    uint32_t read_quorum, write_quorum;
    uint32_t read_syncs, write_syncs; /* that an operation waits for, one after the other */
    uint32_t staying_quorum;          /* that a leader needs to go on */
    uint32_t electing_quorum;         /* that a new leader needs */
};

/* What a search asks of a model. The model calls `add` for each design, the simplest first. */
struct design_wish {
    uint32_t nodes;
    sim_time staleness; /* that a goal allows; 0: no goal says */
    void (*add)(struct design_wish *wish, const struct design_offer *offer);
};

enum survival_request {
    SURVIVAL_READ,
    SURVIVAL_BATCH, /* a transaction that only reads; a caller that asks followers sends single reads instead */
    SURVIVAL_WRITE
};

/* Collects what a system needs to serve one kind of request for every key, once it has settled after a loss of nodes.
 * The model lists its ways to serve, and after each way its needs. A node serves if one of its ways has all its needs.
 * Nodes are indices, as in node_peer. The functions copy the arrays. */
struct survival_plan {
    enum survival_request request;
    uint32_t nodes;
    const uint32_t *regions; /* by node, as node_region gives them */
    /* Begins a way for the requests that arrive at one of these nodes, or that it redirects. NULL: at any node. */
    void (*add_way)(struct survival_plan *plan, const uint32_t *nodes, uint32_t count);
    /* The way needs `least` of these nodes. */
    void (*need_nodes)(struct survival_plan *plan, const uint32_t *nodes, uint32_t count, uint32_t least);
    /* The way needs a dependency to serve such requests. `use` is its index in the model's table `uses`. */
    void (*need_use)(struct survival_plan *plan, uint32_t use, enum survival_request request);
    /* For writes: acknowledged ones can be gone after the loss of `least` of these nodes. */
    void (*add_risk)(struct survival_plan *plan, const uint32_t *nodes, uint32_t count, uint32_t least);
    void *(*alloc)(struct survival_plan *plan, size_t bytes); /* zeroed; the caller frees it */
    const uint32_t *zones;                                    /* by node, as node_zone gives them */
};

#endif
