/* Requests of clients and of other systems, and the replies to them. */
#ifndef SPACELIKE_REQUESTS_H
#define SPACELIKE_REQUESTS_H

#include "operations.h"

struct request {
    node_id from;             /* client or calling node */
    enum operation_kind kind; /**/
    uint64_t call;            /* the caller's id for this attempt; the reply carries it too */
    uint64_t session;  /* identifies the caller; a retry has the same session and sequence, so it can be recognised */
    uint64_t sequence; /* number of the operation within its session, from 1 */
    /* The caller has finished all operations of the session up to this sequence, and will not request their results
     * again (Ongaro's dissertation, 6.3). */
    uint64_t settled;
    /* The greatest token in any reply to this session before the operation began; 0: none so far. The model defines
     * what a token means. Clients send it back, so that any node can tell what this session has seen. */
    uint64_t token;
    sim_time clock; /* the client's clock when it invoked the operation; the same for every attempt */
    uint64_t key;
    int64_t value;
    int64_t expected;     /* for OP_CAS */
    uint32_t value_bytes; /* nominal size of the value; counts in messages and on disk */
    /* A version of the key (stored_value). An OP_CAS compares it instead of `expected`. An OP_READ watches the key: the
     * reply comes once the key has a different version. An OP_WRITE takes effect only if the value's lifetime started
     * at this version; this is how keys expire. 0: no version. */
    uint32_t version;
    sim_time lifetime; /* lifetime of the value of an OP_WRITE or OP_CAS, after which the key is empty; 0: unlimited */
    /* The fencing token of the lock that protects this operation; 0: none. A store with `has_fences` rejects a token
     * lower than the greatest one that it has seen for this key. */
    uint64_t fence;
    /* When the caller stops waiting for the reply, on this node's monotonic clock; 0: unknown. Requests carry the
     * remaining time, even when they are forwarded. */
    sim_time deadline;
    bool is_asked; /* used internally: the reply goes to the code behind node_rpc, not to the model itself */
    bool is_ping;  /* a liveness check: the process replies with REPLY_OK, and its model does not see the request */
    /* For an OP_REQUEST to a service: the number of the endpoint's name, from 1; 0: none. Such a request has a `key`, a
     * `value` and an `id`. */
    uint16_t endpoint;
    uint32_t effect; /* used internally: the number under which node_applied records this operation; 0: none */
    uint64_t id;     /* identifies the client's request in all services that work on it, and in its retries */
    /* With `is_ping`: the check only opens a connection. The machine accepts it even if the process is paused. */
    bool only_connects;
    bool is_consistent : 1; /* an OP_READ that a replica must not answer from its own state */
    bool acts_again : 1;    /* each retry of node_rpc has another `session`, so the store does not recognise it */
    bool is_innodb : 1;     /* rows are locked by the rules of InnoDB, and not by those of PostgreSQL */
    /* The statement's key had a row at the start; it always has one; new keys of its table ascend. */
    bool had_row : 1, keeps_row : 1, is_ascending : 1;
    /* The first statement begins the transaction, with a `level`. Its `lifetime` is how long the transaction may be
     * idle, `expected` how long it waits for a lock (0: the default), and `value` is the node that runs it. */
    bool is_first_statement;
    uint8_t statement, level, lock; /* enum statement_kind, enum statement_level, enum row_lock */
    /* The transaction that waits for this statement or OP_REQUEST: a number that no other one has; 0: none. */
    uint32_t transaction;
    uint32_t attempt; /* of its caller, from 1; 0: unknown */
    sim_time began;   /* used internally: the true time at which `clock` was read */
};

/* Why a request has failed, or its transaction was aborted. Reports count failures by it. */
enum reply_reason {
    REASON_UNTOLD,
    REASON_CONNECTIONS, /* the server has no free connection */
    REASON_QUEUE_FULL,
    REASON_DEADLOCK,
    REASON_LOCKED,   /* it would not wait for a lock, or no longer */
    REASON_CONFLICT, /* with a concurrent transaction */
    REASON_ENDED,    /* the database has ended its transaction earlier */
    /* node_rpc gives the next four. */
    REASON_TIMEOUT,
    REASON_DOWN,
    REASON_NO_LEADER,
    REASON_BREAKER,
    REASON_RATE_LIMIT, /* a rate limiter has refused it */
    REASON_FORGOTTEN,  /* register_apply can no longer tell whether it has applied the request */
    REASON_NOT_SENT    /* the protocol of a program cannot express it, so the program has not failed */
};

enum reply_status {
    REPLY_OK,       /* done; `value` is the result */
    REPLY_FAIL,     /* rejected: the operation was not executed, and never will be */
    REPLY_REDIRECT, /* this node did not execute the operation; `hint` is the node to try next, or NODE_NONE */
    REPLY_UNKNOWN   /* the operation may or may not take effect, now or later */
};

struct reply {
    node_id from;
    enum reply_status status;
    uint64_t call; /* copied from the request by node_reply */
    int64_t value;
    node_id hint;
    uint32_t value_bytes;
    uint64_t token; /* in a successful reply: a token that the session sends with its next requests; 0: none */
    /* Set if the machine replies because the called process has crashed. A request that arrives after the crash gets
     * REPLY_FAIL. A request that arrived before it gets REPLY_UNKNOWN. Models leave it false. */
    bool is_disconnected;
    /* In a successful reply, for clients that route by "leader": the id of the node to call next, plus 1; 0: this
     * node. */
    uint32_t ask;
    bool is_asked; /* copied from the request by node_reply */
    /* Set in the reply to an OP_READ if the key was never written. The key then has the scenario's initial value
     * ("existing_keys"), which is 0. node_reply fills in the size of that value. */
    bool is_unwritten;
    /* In a reply to node_rpc, with any status: the id, plus 1, of the first node that rejected the request or did not
     * reply in time; 0: none. A redirect does not count as a failure. */
    uint32_t failed;
    /* In a reply to node_rpc: the original request, valid until the handler returns. So a node that forwards
     * requests need not store them: node_reply(node, reply->request, *reply) replies to the caller. NULL after
     * node_send_request. */
    const struct request *request;
    uint32_t version; /* the key's version after the operation; 0: unknown */
    bool is_rejected; /* in a successful reply of a service: the answer is a correct no */
    /* In a reply to node_rpc: the call's time ran out while `failed` still had time for its attempt. */
    bool is_overdue;
    bool is_skipped; /* to a statement: it passed over the row, which was locked, or deleted while it waited */
    uint8_t reason;  /* enum reply_reason */
};

/* Replies to `request` (or a saved copy of it). Call it at most once per attempt. */
void node_reply(struct node *node, const struct request *request, struct reply reply);
void node_reply_after(struct node *node, disk_ticket ticket, const struct request *request, struct reply reply);

/* Reports that this node has executed an operation, so that checks of services see its effect even if the reply is
 * lost. stored_apply calls it. If a model does not, its successful reply counts instead. Replicas recognise an
 * operation by its `session` and `sequence`; with the sequence 0, each call counts as another execution. */
void node_applied(struct node *node, const struct request *operation, int64_t result);

#endif
