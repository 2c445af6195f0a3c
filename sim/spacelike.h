/* The interface between Spacelike and a model: everything that a protocol or system needs to run in a simulated world.
 *
 * A model is a state machine. It only sees its own state and the handle of the node that it runs on, and takes its
 * time, random numbers and memory only from that node. The simulator calls its handlers for each event (boot, message,
 * timer, request, reply, completed disk write), and it acts through the node_* functions below.
 *
 * Rules: handlers run to completion, one at a time per world. A handler may call any node_* function on its handle,
 * but must not keep the handle or its other pointers after it returns. A crash destroys volatile state (the state
 * struct and node_alloc memory). Writes whose disk ticket was reported as done survive, unless a fault makes the
 * disk lie or corrupts its data, or the scenario lets disks sync later. Times are in nanoseconds, sizes in bytes. */
#ifndef SPACELIKE_H
#define SPACELIKE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#define SPACELIKE_ABI 25

typedef int64_t sim_time; /* nanoseconds since the start of the run, or a duration */
typedef uint32_t node_id; /* id of a node or client; nodes and clients share one numbering, from 0 */
/* Identifies a disk write of one node. Tickets count up from 1; ticket 0 always counts as done. */
typedef uint64_t disk_ticket;

#define NODE_NONE UINT32_MAX
#define SIM_MICROSECOND ((sim_time)1000)
#define SIM_MILLISECOND ((sim_time)1000000)
#define SIM_SECOND ((sim_time)1000000000)
#define SIM_NEVER INT64_MAX

struct node; /* the simulated machine that a state machine runs on */

/* ---- Messages between the nodes of one system -------------------------------------------------------------- */

/* A message as it arrives. Immutable, and shared by all receivers of a broadcast. */
struct message {
    node_id from;
    uint32_t type;          /* index in the model's table of message types */
    uint32_t encoded_bytes; /* size on the wire; counts towards bandwidth and cost */
    uint32_t body_bytes;
    const void *body; /* 8-byte aligned copy of the sender's struct, made once when the message was sent */
};

/* A message to send. The body is copied at once, and must not contain pointers. */
struct outgoing {
    uint32_t type;
    uint32_t encoded_bytes;
    const void *body;
    size_t body_bytes;
};

/* Delivery is not guaranteed, and messages may be duplicated and reordered, unless the scenario's network says
 * otherwise. A node may send to itself; such a message does not use the network, and arrives at once (after the
 * handler). */
void node_send(struct node *node, node_id to, struct outgoing message);

/* Sends one shared copy of the body to all receivers. */
void node_send_all(struct node *node, const node_id *to, size_t count, struct outgoing message);

/* Sends the message when the write `ticket` is durable, or at once if it already is. If the write fails, the message is
 * dropped. It then counts as blocked by the fault that caused the failure. If the node crashes, the message is lost
 * with its memory. */
void node_send_after(struct node *node, disk_ticket ticket, node_id to, struct outgoing message);

/* The time until the messages of more than one packet (1,500 bytes) that were sent to `to` have left this machine; 0
 * unless they wait for bandwidth. No reply can come sooner, and a copy would only wait behind them. So a timeout for
 * sending a message again should begin after this time. */
sim_time node_send_backlog(const struct node *node, node_id to);
/* The bytes that the idle ports and the link can carry to `to` in this time; UINT32_MAX: at least so many. A message
 * delays the later ones on its link, heartbeats included, so a batch should not be much larger. */
uint32_t node_send_capacity(const struct node *node, node_id to, sim_time time);

/* ---- Copies of much data: snapshots, and the data of a new member ---------------------------------------------- */

/* A copy goes from this node's disk to that of another, as fast as both disks and the network allow. It has a
 * connection of its own, so it shares the ports with other messages, but does not block them. Only its size is
 * simulated. When it is complete, the model sends the content in an ordinary message. */
struct copy_order {
    node_id to;
    uint32_t type;        /* the message type of its chunks; the receiver's model does not see them */
    uint64_t id;          /* a call with another id replaces the copy to this node */
    uint64_t bytes;       /* only the first call with this id reads the size */
    uint64_t chunk_bytes; /* upper limit; 0: none */
    bool is_of_log;       /* it has only recent entries, and not the store's data */
    bool has_no_message;  /* no message follows, so even a small copy is sent here */
};

enum copy_state {
    COPY_IS_SMALL, /* it fits into one chunk, so nothing was sent: give the message its full size */
    COPY_RUNS,     /* the handler `copied` is called when it is complete */
    COPY_IS_DONE   /* the bytes are on the receiver's disk, so the message need not count them */
};

/* Begins the copy, or tells how far it is. It waits out partitions, and begins again if the receiver restarts. */
enum copy_state node_copy(struct node *node, struct copy_order order);
void node_copy_end(struct node *node, node_id to); /* abandons or forgets the copy to this node, if there is one */

/* The size of the data that the system has from before the run, if the scenario states "existing_keys"; otherwise 0.
 * `written` is an array of `count` entries that begin with a key, as in struct node_table. These keys are left out,
 * because their new values count instead. */
uint64_t node_existing_bytes(const struct node *node, const void *written, size_t count, size_t entry_bytes);

/* ---- Operations: requests of clients and of other systems -------------------------------------------------- */

enum operation_kind {
    OP_READ,       /* result: the value of `key`; 0 if it was never written */
    OP_WRITE,      /* key := value; 0 deletes the key */
    OP_CAS,        /* key := value if it equals `expected`; result 1 if it did, otherwise 0 */
    OP_INCREMENT,  /* key += value; result: the new value. See also OPERATION_FULL */
    OP_APPEND,     /* key := operation_append(key, value): a list, kept as a digest; result: the new digest */
    OP_REQUEST,    /* a unit of work without data; result 0 */
    OP_KIND_COUNT, /* number of the kinds above; few stores support the kinds below */
    /* Executes all or none of the parts that `value` refers to (node_parts). Result: the parts with their results, or
     * 0. `expected` is 1 if the caller declares the transaction read-only: a store may then treat it like an
     * OP_READ. */
    OP_TRANSACTION,
    /* OP_INSERT and OP_LOWER are for stores with ordered keys. OP_INSERT writes `value` to a new key, and returns that
     * key. The first insert uses key + 1. Each later one uses the greatest key ever inserted above `key`, plus 1. */
    OP_INSERT,
    OP_LOWER, /* result: the greatest key that has a value, is below `key` and is above `expected`; 0: none */
    /* For queues and topics; `key` names the queue or topic. No two messages have the same `value`. */
    OP_SEND, /* stores the message `value`. Messages with the same non-zero `expected` stay in order. Result: the
                message's position, if the system has positions */
    /* Waits for up to `value` messages (0 means one); `expected` is the consumer group that shares them (0: the only
     * group). Result: one part of kind OP_SEND per message, or 0 if none arrived. In each part, `key` is the key under
     * which the message was stored, `value` is the message, and `expected` is the system's id for this delivery. */
    OP_RECEIVE,
    /* Confirms that messages have been processed. `value` refers to their parts, as they were received. Result: 0.
     * For a topic with `has_offsets`, no parts mean that the consumer closes. Result: 1 once it has committed its
     * offsets and left its group; 0: ask again. The models queue and pubsub also take a part whose kind is changed to
     * OP_HANDLE: the consumer still works on this message, so its visibility timeout begins again. */
    OP_ACKNOWLEDGE,
    OP_HANDLE, /* in histories: a consumer's own work on the message `value`. No request has this kind */
    /* For feeds, in which users follow others and read their posts. Users are numbered from 1 (struct graph), and no
     * two posts have the same `value`. */
    OP_POST, /* user `key` posts `value`; result: the system's own number for the post, greater than those of earlier
                posts */
    /* Loads the newest `value` posts (0 means 20) of user `key` and of all users they follow, newest first. Result: one
     * part of kind OP_POST per post, or 0 if there are none. In each part, `key` is the author (0: unknown), `value` is
     * the post, and `expected` is the system's number for the post. */
    OP_LOAD,
    OP_FOLLOW,   /* user `key` follows user `value` from now on; result 0 */
    OP_UNFOLLOW, /* user `key` stops following `value`; result 0 */
    OP_RETRACT,  /* user `key` deletes their post `value`; `expected` is the system's number for it; result 0 */
    /* Issues a new id; result: a part of kind OP_ID, with the id's upper 64 bits in `key` and its lower 64 bits in
     * `value`. */
    OP_ID,
    /* Customer `expected` buys something for the amount `value`. `key` is the order's number, which stays the same in
     * retries. Result: 1 if the order is done; 0 if it is rejected permanently and leaves no data behind. A `value` of
     * 0 cancels the order and returns 1; later attempts at that order are rejected. */
    OP_ORDER,
    /* Queries to a database with the shop's data (struct shop_order). The result is a list (OP_APPEND) of the numbers
     * described below. */
    OP_ASK_ORDER,    /* the page of order `key`: its customer, then each product with its price. If `value` is a list of
                        orders, the result is a list of their pages, each of which is a list */
    OP_ASK_TIMELINE, /* the newest posts of the users that user `key` follows, newest first */
    /* Suggestions for user `key`: the users who are most often followed by `key`'s followees. `key` and its followees
     * are excluded. In a tie, the lower number comes first. */
    OP_ASK_FRIENDS,
    OP_ASK_PURCHASES, /* customer `key`, then the numbers of their newest orders (shop_purchase), newest first */
    /* The home page of user `key`: the user, then one list for the page of each of their newest orders, then a list of
     * suggestions (OP_ASK_FRIENDS). */
    OP_ASK_HOME,
    OP_ECHO, /* result: `value` */
    /* For counters and sets; `key` names the counter or set. Replicas may accept changes on their own, and merge them
     * later. */
    OP_ADD, /* adds `value`, which may be negative, to a counter; result 0 */
    OP_SUM, /* result: the value of a counter, as this node sees it */
    OP_PUT, /* puts `value` into a set; result 0 */
    /* Result: the elements of a set, as this node sees them, as a list in ascending order (OP_APPEND); 0: none. */
    OP_ELEMENTS,
    OPERATION_COUNT
};

/* Sets of operation kinds, with bit 1 << kind for each. They are used in `operations` of a model and of its
 * dependencies. */
#define OPERATIONS_ON_KEYS (1u << OP_READ | 1u << OP_WRITE | 1u << OP_CAS | 1u << OP_INCREMENT | 1u << OP_APPEND)
#define OPERATIONS_THAT_ASK                                                                                            \
    (1u << OP_ASK_ORDER | 1u << OP_ASK_TIMELINE | 1u << OP_ASK_FRIENDS | 1u << OP_ASK_PURCHASES | 1u << OP_ASK_HOME)

/* A feed that delivers posts through a queue sends its numbers for them to this key, where checks look for them. */
enum { POSTS_QUEUE = 1 };

const char *operation_name(enum operation_kind kind); /* NULL: there is none */

/* The digest of a list after appending `value` to the list with digest `list` (0 for the empty list). Two lists have
 * the same digest only if they are equal, except with a probability of 2^-64. Lists are stored as digests, so that
 * an append costs the same however long the list is. */
int64_t operation_append(int64_t list, int64_t value);

/* In a store with `has_bounds`, an OP_INCREMENT whose `expected` is not 0 takes effect only if the new value is below
 * `expected`. Otherwise this is its result. In a transaction, the bound is a condition, like an OP_CAS. */
#define OPERATION_FULL INT64_MIN
/* With this `expected`, the bound is a lower one: the new value must be at least `least`. */
#define OPERATION_AT_LEAST(least) (INT64_MIN / 2 + (least))

/* The effect of an operation on its key's value `before` (0 if it was never written), as checkers define it.
 * `expected` is for OP_CAS, and for an increment with a bound. Increments wrap around. */
struct operation_effect {
    int64_t after;  /* the key's value from now on */
    int64_t result; /* the operation's result */
    /* False if the value is unchanged: the operation was a read, or an OP_CAS that found a different value. */
    bool writes;
};

struct operation_effect operation_apply(enum operation_kind kind, int64_t before, int64_t value, int64_t expected);

/* One part of an operation: what a transaction does to one of its keys. Parts run in order. An OP_CAS is a condition on
 * the values from before the transaction; if any condition fails, the transaction does nothing. */
struct operation_part {
    /* OP_READ, OP_WRITE, OP_CAS, OP_INCREMENT or OP_APPEND; also OP_LOWER, if the store supports it. */
    enum operation_kind kind;
    uint64_t key;
    /* In a result: the value or key that an OP_READ or OP_LOWER found; other kinds keep the requested value. */
    int64_t value;
    int64_t expected; /* in the result of an OP_LOWER: the value of the key that it found */
};

/* Parts are stored in the world, and never change. Requests, messages, logs, disks and replies refer to them by a
 * number. Equal parts have the same number on all nodes. The number 0 and unknown numbers refer to no parts. */
enum { PARTS_MOST = 64 }; /* maximum parts in one operation */
/* Keys from this one upwards are reserved for data that a model stores in addition to the clients' values. Parts that
 * change them are small, and do not use any of the transaction's `value_bytes`. */
#define KEYS_RESERVED (UINT64_C(11) << 60)
int64_t node_parts_add(struct node *node, const struct operation_part *parts, uint32_t count);
const struct operation_part *node_parts(const struct node *node, int64_t number, uint32_t *count);
/* For parts that are read soon and never stored, such as a page that a user opens. They are deleted after
 * PARTS_LIFETIME, so that they do not fill up the memory of a long run. */
#define PARTS_LIFETIME (10 * SIM_SECOND)
int64_t node_parts_lend(struct node *node, const struct operation_part *parts, uint32_t count);
/* For parts that matter only until the next ones exist, such as the messages that a consumer has just got. Deletes
 * `before`, which is 0 or the result of an earlier call. `count` is at least 1. */
int64_t node_parts_replace(struct node *node, int64_t before, const struct operation_part *parts, uint32_t count);

/* Gets the last elements of the list with this digest: at most `most`, newest first. Returns how many. */
size_t node_list(const struct node *node, int64_t list, int64_t *elements, size_t most);
/* Like node_list, but also sets `*greatest_before` to the greatest of the earlier elements: 0 if none is above 0,
 * INT64_MAX if they are unknown. A search for the greatest elements can use this value to stop early. */
size_t node_list_end(const struct node *node, int64_t list, int64_t *elements, size_t most, int64_t *greatest_before);
/* Like operation_append, but also records the new list, so that node_list can read it. stored_apply calls it; a store
 * with its own code for OP_APPEND has to call it too. */
int64_t node_list_append(struct node *node, int64_t list, int64_t value);
/* The union of two sets, each a list in ascending order (OP_ELEMENTS). `*added` is the number of elements that only
 * `other` has. The time grows with the distance of the first difference from the lists' ends. */
int64_t node_list_merge(struct node *node, int64_t list, int64_t other, uint32_t *added);

/* A SQL database takes a transaction statement by statement. The statements only read and lock; the changes come with
 * the commit. A successful reply with `is_rejected` says that the database has aborted the transaction. */
enum statement_kind {
    STATEMENT_NONE,     /* the request stands alone */
    STATEMENT_READ,     /* an OP_READ */
    STATEMENT_LOCK,     /* an OP_READ that locks its key as a write does, and finds the newest value */
    STATEMENT_COMMIT,   /* an OP_TRANSACTION with the changes, which may be none */
    STATEMENT_ROLLBACK, /* an OP_READ whose key means nothing */
    /* The others are OP_READs too. They lock what the SQL statement locks, and find the row from before it. */
    STATEMENT_LOCK_ROW, /* SELECT with a `lock` */
    STATEMENT_WRITE,    /* UPDATE, or INSERT if there is no row */
    STATEMENT_INSERT,   /* unless there is a row */
    STATEMENT_DELETE,
    STATEMENT_TAKE /* locks the oldest element of a list. The reply's `version` is its index among the elements */
};

/* FOR UPDATE, the same with SKIP LOCKED or NOWAIT, and FOR SHARE. */
enum row_lock { ROW_LOCK_NONE, ROW_LOCK_UPDATE, ROW_LOCK_SKIP, ROW_LOCK_NOWAIT, ROW_LOCK_SHARE };

enum statement_level {
    ISOLATION_DEFAULT, /* the database's own */
    ISOLATION_READ_COMMITTED,
    ISOLATION_CONSISTENT_READ, /* reads see one snapshot, but changes the newest values */
    ISOLATION_REPEATABLE_READ,
    ISOLATION_SERIALIZABLE,
    ISOLATION_SHARED_LOCKS /* serializable, because reads lock too */
};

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
    REASON_RATE_LIMIT /* a rate limiter has refused it */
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

enum lock_event {
    LOCK_WAITS,
    LOCK_GRANTED,
    LOCK_GIVEN_UP, /* the wait has ended without the lock, or the transaction was aborted when it got it */
    LOCK_DEADLOCK, /* the waiting transaction was aborted to break a deadlock */
    LOCK_CYCLE,    /* this wait closes a cycle, whatever ends it later. If a model never says so, aborts count */
    LOCK_BEHIND    /* the wait lasts until this holder ends. It shows cycles that pass through several databases */
};

/* Reports that an operation begins or ceases to wait for the lock of a key, so that reports of services can name both
 * sides. `holder` is the last request of the transaction in its way; NULL for LOCK_GRANTED and LOCK_GIVEN_UP. */
void node_note_lock(struct node *node, enum lock_event event, uint64_t key, const struct request *waiter,
                    const struct request *holder);

/* Calls a dependency: entry number `use` of the model's table `uses`. Like a client library, it finds the right node
 * (the leader, or the nearest one), follows redirects, waits, retries, and gives up, as the scenario specifies for that
 * dependency. Unless this node crashes, exactly one reply comes to the model's `reply` handler, with `call` = `tag`:
 * REPLY_OK, REPLY_FAIL (certainly not done) or REPLY_UNKNOWN.
 *
 * `request` also says on whose behalf the node calls. A client's request, or a copy of it, is forwarded with the
 * client's identity, so that a store recognises it if it arrives twice, even through different nodes. For any other
 * operation that this request needs, begin with node_step. For the node's own work, set only the operation, and leave
 * the rest zero.
 *
 * Returns an id for node_rpc_cancel. */
uint64_t node_rpc(struct node *node, uint32_t use, const struct request *request, uint64_t tag);

/* Like node_rpc, but sends the first attempt to node number `first` of that system. */
uint64_t node_rpc_at(struct node *node, uint32_t use, uint32_t first, const struct request *request, uint64_t tag);

/* Returns a request for step number `step` (from 0) of the work for the request `of`. A repeated step has the same
 * identity, even on another node of the system, and gets the same reply as the first time. So a step must be the same
 * operation each time, and must not depend on data read in between (an increment is safe). Fill in `kind`, `key`,
 * `value`, `expected` and `value_bytes`. */
struct request node_step(const struct node *node, const struct request *of, uint32_t step);

/* Cancels the call: no reply comes. Effects that the request already had are not undone. */
void node_rpc_cancel(struct node *node, uint64_t ask);

/* A queue of requests that a node retries until they succeed, although no client waits for them any more. If it sent
 * all of them at once, a system that was down might never recover. So the number of requests in flight is limited. Each
 * success raises the limit by one, and a failure resets it to one. Each failure doubles the wait before the next
 * request, up to 2 s. Requests that fail together count as one failure. A success ends the wait. An all-zero struct is
 * an empty queue. */
struct retry_queue {
    struct retry {
        uint64_t id; /* the model's id for the request */
        sim_time at; /* earliest time to send it */
    } * waiting;     /* a ring buffer; the oldest request is at index `first` */
    uint32_t first, count, capacity;
    uint32_t in_flight, closed; /* closed: how far the limit on requests in flight is below its maximum */
    sim_time wait, resumes_at;
};

/* Adds a request whose first attempt failed, or whose retry failed (after retry_end). `after`: minimum time until the
 * next attempt. Use the same value for the whole queue, because requests leave in the order in which they were
 * added. */
void retry_add(struct node *node, struct retry_queue *queue, uint64_t id, sim_time after);
/* When retry_take will return a request, on the node's monotonic clock; SIM_NEVER: not before the next retry_add or
 * retry_end. */
sim_time retry_next(const struct retry_queue *queue);
/* Takes the next request that is due for a retry; it then counts as in flight. False: none is due. */
bool retry_take(const struct node *node, struct retry_queue *queue, uint64_t *id);
void retry_end(const struct node *node, struct retry_queue *queue, bool has_succeeded);

/* Sends one request to one node of another system. The reply comes to the model's `reply` handler with the same
 * `call`; if the process has crashed, its machine may reply instead. There may never be a reply. `from` is filled
 * in. */
void node_send_request(struct node *node, node_id to, struct request request);

/* Kills the process of a node of another system, as an agent on its machine would, and starts it again after
 * `pause`. False, without any effect, if the process is not running, or if a partition blocks the command. */
bool node_restart(struct node *node, node_id server, sim_time pause);
/* How long an average core of any node has been busy since the run began, as an agent on its machine would report it.
 * Negative while that node is down. */
sim_time node_core_time(const struct node *node, node_id of);

/* Finds the nodes of the system that the scenario assigns to the dependency `use` ("uses": {"db": "store"}). Returns
 * the first id, and their number in `*count`; ids are consecutive. NODE_NONE if the scenario assigns no system. */
node_id node_use(const struct node *node, const char *use, size_t *count);

/* What the scenario says about dependency number `use` of the model's table; systems covered by "*" come last. */
struct use_info {
    const char *name; /* NULL: there is no dependency with this number */
    size_t nodes;     /* number of nodes; 0: the scenario assigns no system */
    /* Only for "*": `share` is the share of requests that call this dependency, and `count` is the number of calls that
     * each of these requests makes. */
    double share;
    uint32_t count;
    bool is_spread;      /* the system spreads its keys over its nodes (node_place) */
    uint32_t operations; /* bit 1 << kind for each operation that the system supports */
    bool asks_followers; /* the system has a leader, but the route does not look for it */
};
struct use_info node_use_info(const struct node *node, uint32_t use);

/* In a system that spreads its keys over its nodes: the index of the node that has this key. Callers find it with
 * the route "key", the default for such a model (`is_spread`). */
size_t node_place(uint64_t key, size_t nodes);

/* ---- This node and its system ------------------------------------------------------------------------------- */

node_id node_self(const struct node *node);
const void *node_params(const struct node *node); /* the system's parameters, filled in from the model's table */
size_t node_count(const struct node *node);       /* number of nodes in this system */
size_t node_index(const struct node *node);       /* this node's index in its system, from 0 */
node_id node_peer(const struct node *node, size_t index);
/* Inverse of node_peer; node_count if the node belongs to another system. */
size_t node_peer_index(const struct node *node, node_id peer);
/* The region of a node of this system, as a number from 0; UINT32_MAX: none. */
uint32_t node_region(const struct node *node, size_t index);
/* A number that all nodes of this system know from the start, like a cluster id set by operators. It depends on the
 * seed and the system's name, and survives restarts. */
uint64_t node_system_id(const struct node *node);
const char *node_system_name(const struct node *node); /* as in the scenario */
/* Per-node pointers that survive crashes; initially NULL. They are for models that keep something outside the simulated
 * world, such as a real process. When the run is over, the model's `release` receives the first pointer. */
enum { NODE_LASTING = 2 };
void **node_lasting(struct node *node);
/* Reports that the node's software has exited although no fault stopped it. This violates the check "no-exits". The
 * system's first `report` becomes the explanation: one line that says what happened, then lines with evidence. */
void node_report_exit(struct node *node, const char *report);
/* Whether this client's process is down. For models whose nodes hold the state of a library that runs in the
 * client's process, and crashes with it. The client may be a calling node. */
bool node_has_client_crashed(const struct node *node, node_id client);
bool node_is_client_paused(const struct node *node, node_id client);
/* How often a calling node has started, from 1; 0 for a client of a workload, which starts a new session instead. */
uint32_t node_client_boots(const struct node *node, node_id client);

/* ---- Inputs: read-only data for all nodes ---------------------------------------------------------------------- */

/* The followers of each user at the start of the run. Users are numbered from 1, and those with lower numbers have
 * more followers. */
struct graph;
uint32_t graph_users(const struct graph *graph);
const uint32_t *graph_followers(const struct graph *graph, uint64_t user, size_t *count); /* in no particular order */
const uint32_t *graph_followees(const struct graph *graph, uint64_t user, size_t *count); /* ascending */
bool graph_is_active(const struct graph *graph, uint64_t user); /* false: an abandoned account */
/* Each user has written this many posts before the run. Stores begin with them, and nobody retracts them. */
uint32_t graph_old_posts(const struct graph *graph);
int64_t graph_old_post(uint64_t user, uint32_t index); /* the post's value, which is below -1; index 0 is the oldest */
/* How often the workloads let a user invoke OP_LOAD or OP_POST. Only the ratios of these rates have a meaning. */
double graph_rate(const struct graph *graph, uint64_t user, enum operation_kind kind);

/* A shop, and the posts that its customers write to their followers. Everything is computed from the graph and from the
 * numbers of orders and users, so that all stores start with the same data, whatever their data model. Orders and
 * products are numbered from 1, like users. */
enum { SHOP_MOST_ITEMS = 6, SHOP_PURCHASES = 10, SHOP_POSTS = 10, ANSWER_MOST = 20 /* posts or users in a reply */ };
struct shop_order {
    uint32_t customer, count;
    uint32_t products[SHOP_MOST_ITEMS];
};
struct shop_order shop_order(const struct graph *graph, uint64_t number);
/* Returns one of the customer's newest orders. `number` goes from 0 (the newest) to SHOP_PURCHASES - 1. */
uint64_t shop_purchase(const struct graph *graph, uint64_t customer, uint32_t number);
int64_t shop_price(uint64_t product);
/* Returns one of the user's SHOP_POSTS posts; `number` 0 is the newest. Of two posts, the one with the greater value is
 * newer, even if they are from different users. */
int64_t shop_post(uint64_t user, uint32_t number);

/* The data from the scenario's "inputs". It exists before the first boot, and no crash deletes it. */
struct inputs {
    const struct graph *graph; /* NULL: none */
};
const struct inputs *node_inputs(const struct node *node);

/* ---- Time and random draws ---------------------------------------------------------------------------------- */

/* Monotonic clock: it never goes back, but runs fast or slow if the node's clock drifts. */
sim_time node_monotonic(const struct node *node);
sim_time node_wall(const struct node *node); /* wall clock: it may be skewed, and may jump in either direction */

/* Arms timer `timer` (its index in the model's table) to fire after `delay` on the node's monotonic clock. If the timer
 * is already armed, the new time replaces the old one. Re-arming is very cheap. */
void node_arm(struct node *node, uint32_t timer, sim_time delay);
void node_cancel(struct node *node, uint32_t timer);
bool node_is_armed(const struct node *node, uint32_t timer);

/* Draws a uniform number from `low` to `high`, inclusive, from this node's stream `stream` (0 to 7, chosen by the
 * model). The number depends on the seed, the node's name, and the number of earlier draws from the stream, including
 * those before restarts. */
int64_t node_draw(struct node *node, uint32_t stream, int64_t low, int64_t high);
/* Draws from a distribution of times, given by a parameter of type PARAM_DISTRIBUTION. */
struct dist;
sim_time node_draw_time(struct node *node, uint32_t stream, const struct dist *times);

/* ---- Work on a core ------------------------------------------------------------------------------------------- */

/* Waits for a core, like any input, and occupies it for `time`. Then the handler work_done gets `tag`. */
void node_work(struct node *node, sim_time time, uint64_t tag);

/* For work that is cheaper in batches. If inputs wait for a core, it returns true, and the handler `deferred` is
 * called after them. Until then, further calls return true and change nothing. False: do the work now. */
bool node_defer(struct node *node);

/* ---- Volatile memory ---------------------------------------------------------------------------------------- */

/* Zeroed memory of this node, lost in a crash. Never NULL: if a run's memory is exhausted, it ends with a report. */
void *node_alloc(struct node *node, size_t bytes);
void *node_resize(struct node *node, void *memory, size_t bytes); /* as realloc; new bytes are zero */
void node_free(struct node *node, void *memory);                  /* NULL is allowed */

/* Memory that all nodes of this system share, for a large table that each of them would compute alike, such as a ring.
 * Equal `key` and `bytes` give the same memory. It is zero at first, survives crashes, and is never freed. The node
 * that finds it empty fills it. It must not change after that, or nodes would communicate without messages. */
void *node_shared(struct node *node, uint64_t key, size_t bytes);

/* A table of entries in a node's memory, found by key, and listed in the order in which they were added. Each entry
 * begins with its key, a uint64_t; the model defines the rest. An all-zero struct is an empty table. Pointers to
 * entries are valid until the next one is added or removed. */
struct node_table {
    void *entries; /* array of `count` entries */
    uint32_t *places;
    uint32_t count, capacity, place_count, entry_bytes;
};

void *node_table_find(const struct node_table *table, uint64_t key); /* NULL: none */
/* The entry for `key`; if there is none, adds one that is zero except for its key. */
void *node_table_add(struct node *node, struct node_table *table, uint64_t key, size_t entry_bytes);
/* The last entry moves into the removed entry's slot. */
void node_table_remove(struct node *node, struct node_table *table, void *entry);
void node_table_clear(struct node *node, struct node_table *table);

/* The times at which entries of a table need attention, on the node's monotonic clock. With this queue, one timer
 * serves any number of entries, and the timer's handler looks only at those that are due. Each entry stores its own due
 * time in a field. Add the entry's key whenever you set that field. You need not remove the old time from the queue. An
 * all-zero struct is an empty queue. */
struct wake_queue {
    struct wake {
        sim_time at;
        uint64_t key;
    } * heap;
    uint32_t count, capacity;
};

enum wake_order { WAKE_FORWARDS, WAKE_BACKWARDS }; /* direction in which the table's entries are visited */

void wake_add(struct node *node, struct wake_queue *queue, uint64_t key, sim_time at);
/* Removes a key that is due; returns false if there is none. */
bool wake_take(const struct node *node, struct wake_queue *queue, uint64_t *key);
/* Removes all keys that are due, and calls `visit` once for each key that has an entry. The entry's time may have
 * changed since its key was added, so `visit` has to check it. `visit` may change the table and add to the queue. */
void wake_each_due(struct node *node, void *state, struct wake_queue *queue, const struct node_table *table,
                   enum wake_order order, void (*visit)(struct node *node, void *state, void *entry));
/* The earliest queued time that still matches its entry's sim_time at `time_offset`; SIM_NEVER: none. */
sim_time wake_next(struct wake_queue *queue, const struct node_table *table, size_t time_offset);

/* An entry of a key-value table. stored_apply applies an operation to such a table, as operation_apply defines it, and
 * returns the result. It uses the operation's `kind`, `key`, `value`, `expected`, `value_bytes`, `version` and
 * `lifetime`. */
struct stored_value {
    uint64_t key;
    int64_t value;
    uint32_t value_bytes;
    uint32_t version; /* increases by one with each change, even if the value stays the same; 1: never written */
    /* The lifetime from the request that wrote the value. OP_INCREMENT and OP_APPEND change neither the lifetime nor
     * its start. */
    sim_time lifetime;
    uint32_t lived_since; /* the version at which the lifetime started */
};

int64_t stored_apply(struct node *node, struct node_table *store, const struct request *operation);
struct reply stored_get(const struct node_table *store, uint64_t key); /* the reply to an OP_READ */
/* Whether the reply to an OP_READ says that the key has a value. Testing the value for 0 is not enough, because the
 * initial data has the value 0. */
bool reply_has_value(const struct reply *reply);
/* Whether a request is an OP_READ, or an OP_TRANSACTION that is marked as read-only and contains only reads.
 * stored_reply_to_read returns the reply to such a request. */
bool stored_only_reads(const struct node *node, const struct request *request);
struct reply stored_reply_to_read(struct node *node, const struct node_table *store, const struct request *request);

/* Reads that watch their key (`version` of a request). A store holds each read until its key has a different version,
 * or its caller has given up. */
struct stored_watches {
    struct node_table by_key;
    uint32_t count;
};

void stored_watch(struct node *node, struct stored_watches *watches, const struct request *request);
/* Replies, with `token`, to the reads that watch the key. Call it whenever the key may have changed. */
void stored_notify(struct node *node, struct stored_watches *watches, const struct node_table *store, uint64_t key,
                   uint64_t token);
/* Sends this reply to all waiting watches. Call it when this node can no longer notify them. */
void stored_release(struct node *node, struct stored_watches *watches, struct reply reply);

/* Key expiry. All replicas must agree on when a key expires, so only the leader decides, and it puts each expiry into
 * the replicated log. The leader notes the operations that it has applied, arms a timer, and logs the operations that
 * stored_expire returns. */
struct stored_expiries {
    struct stored_expiry *heap; /* the earliest expiry comes first */
    uint32_t count, capacity;
};

/* Call it when the clock used for expiry has jumped forwards by `jump` (backwards if negative). */
void stored_jump(struct stored_expiries *expiries, sim_time jump);

/* Schedules the expiry of the key, if it has a lifetime, on this node's monotonic clock. The time is extended by the
 * possible error of a clock that drifts by `drift_ppm`, so that no key expires early. Returns the time until the
 * next expiry, SIM_NEVER if there is none. */
sim_time stored_schedule_expiry(struct node *node, struct stored_expiries *expiries, const struct node_table *store,
                                uint64_t key, int64_t drift_ppm);
/* Like stored_schedule_expiry, but for all keys. A node calls it when it becomes leader: all lifetimes start again. */
sim_time stored_schedule_expiries(struct node *node, struct stored_expiries *expiries, const struct node_table *store,
                                  int64_t drift_ppm);
/* Finds the next expired key, and returns an operation that deletes the key, unless the key is written again first.
 * Returns false if no key has expired. `*wait`: when to call this again, SIM_NEVER if nothing expires. */
bool stored_expire(struct node *node, struct stored_expiries *expiries, const struct node_table *store,
                   struct request *operation, sim_time *wait);

/* A client session: the results that the client may still ask for with a retry (Ongaro's dissertation, 6.3). A retry
 * gets the original reply, and is not executed again. Sessions never expire. A result is deleted once the client no
 * longer needs it (`settled` of a request). This struct is a table entry, or the first member of one. If everything
 * except the key is zero, nothing is known about the session. */
struct client_session {
    uint64_t id;      /* request.session */
    uint64_t settled; /* results up to this sequence have been deleted */
    uint64_t highest; /* upper bound on the sequences of the stored results */
    struct client_result {
        uint64_t sequence;
        int64_t value;
    } * results;
    uint32_t count, capacity;
};

enum session_answer { SESSION_NEW, SESSION_DONE, SESSION_FORGOTTEN };
/* Looks up an operation; if it was done, `*value` is its result. */
enum session_answer session_find(const struct client_session *session, uint64_t sequence, int64_t *value);
void session_keep(struct node *node, struct client_session *session, uint64_t sequence, int64_t value);
void session_settle(struct client_session *session, uint64_t settled);
/* For a table whose entries begin with a struct client_session. */
void sessions_clear(struct node *node, struct node_table *sessions);

/* The state that all nodes of a replicated store share, because they apply the same operations in the same order:
 * values by key, and client sessions. In an all-zero struct, nothing has been applied yet. */
struct stored_state {
    struct node_table values;   /* struct stored_value, by key */
    struct node_table sessions; /* struct client_session */
};

/* Applies an operation. An operation of a session (`session`, `sequence`; 0: none) is applied only once: a retry gets
 * the original reply, or REPLY_UNKNOWN if that reply has been deleted. An OP_READ changes nothing. */
struct reply stored_state_apply(struct node *node, struct stored_state *state, const struct request *operation);
/* Gets the reply that stored_state_apply gives to an operation that was already applied; false if it was not
 * applied. */
bool stored_state_recall(const struct stored_state *state, const struct request *operation, struct reply *reply);
uint64_t stored_state_hash(const struct stored_state *state); /* equal for equal states */
/* Saves the whole state as one block in the node's memory, for disks and messages. Sets `*value_bytes` to the nominal
 * size of its values. */
void *stored_state_save(struct node *node, const struct stored_state *state, size_t *bytes, uint64_t *value_bytes);
/* Replaces the state with a saved one. Returns false, and changes nothing, if the saved state is damaged. */
bool stored_state_load(struct node *node, struct stored_state *state, const void *saved, size_t bytes);

/* ---- Disk ---------------------------------------------------------------------------------------------------- */

/* Every write returns a ticket, and writes become durable in the order of their tickets. A crash usually loses all
 * writes that are not yet durable. After each sync, the model's disk_done handler gets the ticket up to which all
 * writes are durable.
 *
 * A write may fail, for instance on a full disk. It then has no effect, and an appended record gets no number.
 * disk_done gets each failed ticket, in order, and messages that wait for a failed ticket are not sent. All later
 * writes fail too, until disk_done has reported every failure. So if a ticket is durable, all earlier writes are
 * durable too, except those that disk_done has reported as failed.
 *
 * A crash in the middle of writing (a torn write) leaves a random part of the pending writes, regardless of their
 * order. The log may contain a short record, unreadable records, and intact ones after them. A named record is
 * either the old or the new one, never a mixture. Log records written after a truncation or trimming survive only
 * together with it. */
disk_ticket node_log_append(struct node *node, const void *record, size_t bytes);
disk_ticket node_log_truncate(struct node *node, uint64_t end); /* drops the records from number `end` on */
disk_ticket node_log_trim(struct node *node, uint64_t first);   /* drops the records before number `first` */
disk_ticket node_record_put(struct node *node, uint32_t record, const void *bytes, size_t size);

/* Adds `extra` bytes to the size of the next write. Use it when a record represents more data than it holds, such as a
 * value of 4 KiB that is stored as a number. */
void node_disk_extra(struct node *node, size_t extra);
/* This handler's next write takes no time for its bytes, because they are on the disk already, for example from a copy.
 * A restart still has to read them. */
void node_disk_in_place(struct node *node);

bool node_disk_done(const struct node *node, disk_ticket ticket); /* never true if the write failed */
disk_ticket node_disk_last(const struct node *node);              /* ticket of the newest write; 0 if there is none */

/* Pages: records numbered from 0, as many as the model needs. After a crash, each page has either its old or its new
 * contents, like a named record. Reading a page takes no time, even after a restart. To simulate the time, call
 * node_disk_read. */
disk_ticket node_page_put(struct node *node, uint32_t page, const void *bytes, size_t size);
const void *node_page_get(const struct node *node, uint32_t page, size_t *bytes);

/* Simulates reading `pieces` pieces with `bytes` in total, one after another, once the disk has finished its earlier
 * work. Then the handler disk_read gets the id that this function returns. The read only takes time; it returns no
 * data. The node always has the data in memory, and the model's own cache decides when to simulate a disk read. */
uint64_t node_disk_read(struct node *node, uint32_t pieces, size_t bytes);

/* Functions that read the disk in `recover`; they see only durable records. Log records are numbered from 0, and exist
 * from node_log_first up to, but not including, node_log_end. Returns NULL and 0 bytes if there is no such record, or
 * if the disk cannot read it (a gap after a torn write, or detected corruption). A torn record is shorter than it was,
 * with at least one byte. Undetected corruption changes the bytes, but not their number. To continue after the last
 * good record, truncate the log at the first bad one: new records are appended at node_log_end. */
uint64_t node_log_first(const struct node *node);
uint64_t node_log_end(const struct node *node);
const void *node_log_read(const struct node *node, uint64_t number, size_t *bytes);
const void *node_record_get(const struct node *node, uint32_t record, size_t *bytes);

/* The log of a replica: entries with consecutive indices in memory. Each entry has a record in the disk's log, and the
 * disk's log must not contain anything else. After a crash, the log ends before the first record that is torn or
 * unreadable; the entries after it were never acknowledged. After a failed write, record numbers no longer match the
 * disk's, so the model must stop until it is restarted. The model defines the type of an entry. Pointers to entries are
 * valid until the log changes. */
struct durable_log {
    void *entries; /* `count` consecutive entries, starting at index `first` */
    struct durable_place {
        disk_ticket ticket; /* ticket of the entry's newest write */
        uint64_t record;    /* record number in the disk's log */
    } * places;             /* one for each entry */
    uint64_t first, count, capacity;
    uint64_t durable;     /* entries up to this index are known to be durable (durable_log_advance) */
    uint64_t next_record; /* number of the next record */
    size_t entry_bytes;
    struct node *sharer; /* for a log with shared entries: its node, and `entries` holds pointers. Otherwise NULL */
};

/* Starts an empty log, whose first entry gets index 1. */
void durable_log_begin(struct durable_log *log, size_t entry_bytes);
/* The same for a log whose entries never change. Replicas then share the host's memory for equal entries. The log must
 * be part of the node's state, and gets entries only from durable_log_append and durable_log_restore_entry. */
void durable_log_begin_shared(struct node *node, struct durable_log *log, size_t entry_bytes);
uint64_t durable_log_last(const struct durable_log *log);                      /* index of the last entry */
void *durable_log_at(const struct durable_log *log, uint64_t index);           /* NULL: not in memory */
disk_ticket durable_log_ticket(const struct durable_log *log, uint64_t index); /* the entry must be in memory */
/* The record number of an entry; if there is no such entry yet, the number of the next record. */
uint64_t durable_log_record(const struct durable_log *log, uint64_t index);

/* Appends an entry and writes its first `bytes`. */
void durable_log_append(struct node *node, struct durable_log *log, const void *entry, size_t bytes);
/* Like durable_log_append, but in two steps, for records that differ from their entries or are written later.
 * durable_log_make returns the entry. If necessary, it creates the entry and all missing earlier ones, zeroed and
 * unwritten. durable_log_write writes the record. If you write an entry's record more than once, the newest record
 * counts. */
void *durable_log_make(struct node *node, struct durable_log *log, uint64_t index);
void durable_log_write(struct node *node, struct durable_log *log, uint64_t index, const void *record, size_t bytes);

/* Both functions remove the entries from `index` on. durable_log_truncate also truncates the disk's log.
 * durable_log_cut does not write to the disk: the next records replace the old ones. */
void durable_log_truncate(struct node *node, struct durable_log *log, uint64_t index);
void durable_log_cut(struct durable_log *log, uint64_t index);
/* Removes the entries up to `index` from memory. If there are no later ones, the next entry follows `index`. */
void durable_log_drop(struct durable_log *log, uint64_t index);
void durable_log_restart(struct durable_log *log, uint64_t index);
void durable_log_trim(struct node *node, const struct durable_log *log); /* removes records that are no longer needed */
void durable_log_advance(const struct node *node, struct durable_log *log); /* updates `durable` */

/* Recovery is a loop: read the record `next_record`. If it is complete, restore its entry, which gets the next
 * number; otherwise end the loop. Then durable_log_recovered removes the records that were not restored.
 * durable_log_read returns the record's size, at most `room`, and zeroes the rest of the buffer. It returns 0 if the
 * record does not exist or is unreadable. */
size_t durable_log_read(const struct node *node, const struct durable_log *log, void *record, size_t room);
/* Restores the entry at `index`, and returns it for the caller to fill in. */
void *durable_log_restore(struct node *node, struct durable_log *log, uint64_t index);
/* Restores the next entry from these bytes, as durable_log_append has added it. */
void durable_log_restore_entry(struct node *node, struct durable_log *log, const void *entry, size_t bytes);
void durable_log_recovered(struct node *node, struct durable_log *log);

/* ---- Administration: requests of operators ---------------------------------------------------------------------- */

enum admin_kind { ADMIN_MEMBER_ADD, ADMIN_MEMBER_REMOVE, ADMIN_TRANSFER_LEADER, ADMIN_LEARNER_ADD };

/* An operator's request. It goes to the node that claims to be leader. For a transfer, any of the targets may become
 * leader. */
struct admin_request {
    enum admin_kind kind;
    const node_id *targets; /* nodes of this system, ascending */
    size_t target_count;
};

enum admin_answer {
    ADMIN_REFUSED, /* this node cannot carry out the request, at least for now; try again later */
    /* The change has begun; repeat the request to find out whether it is done, or to start the next step. */
    ADMIN_ACCEPTED,
    ADMIN_DONE /* the system is in the requested state */
};

/* ---- Probes: facts that a model reports about itself --------------------------------------------------------- */

enum node_role { ROLE_NONE, ROLE_FOLLOWER, ROLE_CANDIDATE, ROLE_LEADER, ROLE_LEARNER, ROLE_COUNT };

enum suspicion { SUSPECT_ALIVE, SUSPECT_SUSPECTED, SUSPECT_FAILED };

enum probe_kind {
    PROBE_ROLE,      /* the node took role a (enum node_role) in term b */
    PROBE_LOG_RESET, /* the node's log is empty (at boot, before its durable entries are published again) */
    PROBE_APPEND,    /* the node appended an entry with index a (from 1), term b and content hash c to its log */
    PROBE_TRUNCATE,  /* entries from index a on were removed */
    PROBE_COMMIT,    /* the node knows that entries up to index a are committed; b is its current term */
    PROBE_APPLY,     /* the node applied the entry at index a, with content hash c, to its state machine */
    PROBE_VOTE,      /* the node voted for node a in term b */
    /* The node took, installed or found at boot a snapshot of everything up to index a. b is the hash of the log up to
     * there. This hash starts at 0 and is updated for each entry: hash = probe_hash(probe_hash(hash, term), content
     * hash). c is a hash of the state after applying a, the same on every node that holds the same state. From now on,
     * the log up to a is the one in the snapshot, and counts as applied. Later entries stay, unless they were truncated
     * first. */
    PROBE_SNAPSHOT,
    /* A sample of metric number a in the model's table `metrics`. b is the value, an int64_t; use 1 to count an event.
     * If c is 1, the sample is left out of the trace hash; use that for metrics that are added to a model later. */
    PROBE_MEASURE,
    PROBE_SUSPECT, /* the node now assigns node a the status b (enum suspicion) */
    /* For protocols that agree on one value per slot, in any order of slots. PROBE_PROPOSE: the node proposes content c
     * for slot a in ballot b. PROBE_DECIDE: the node knows that content c was decided for slot a. */
    PROBE_PROPOSE,
    PROBE_DECIDE,
    /* The node starts or ends work on resource a, which only one node may work on at a time. b identifies this piece of
     * work. A crash also ends the work. */
    PROBE_ENTER,
    PROBE_LEAVE,
    /* Content a has reached b of its c readers; any node of the system may report this. If b and c are 0, the content
     * has just been published, and no reader has it yet. */
    PROBE_REACH,
    /* The node now refuses ballots (terms, views, epochs) below b for slot a, which is 0 if they hold for all slots. In
     * ballot b, it has voted for node c, or NODE_NONE. Publish this at each change, and after each restart. */
    PROBE_PROMISE,
    /* The node relies on a promise of node c for ballot b of slot a, or on c's vote for it in that ballot. These three
     * kinds are left out of the trace hash. */
    PROBE_COUNT_PROMISE,
    PROBE_COUNT_VOTE,
    /* PROBE_PENDING: item b has waited for c nanoseconds, and the time metric number a gets a sample when the wait
     * ends. PROBE_SETTLED: it has ended. Any nodes may report these, in any order. An item that still waits at the end
     * of the run counts with its age. Both kinds are left out of the trace hash. */
    PROBE_PENDING,
    PROBE_SETTLED,
    /* The remaining kinds are for the checks of docs/reference/steps.md, and they are all left out of the trace
     * hash. Sets of nodes are bits, in the order of node_peer. Publish a vote, entry, promise or acceptance right after
     * the write that stores it: it counts as durable when the node's newest write is. */
    /* The node runs Raft, and a is the set of voters by which it counts, from the entry with index c (0: the first
     * set). b is the set of outgoing voters in joint consensus, or 0. Publish it at boot and at each change. */
    PROBE_VOTERS,
    /* The node runs Paxos, with a nodes in a quorum of phase 1, and b in one of phase 2. c is 1 if each slot has its
     * own promises. Publish this at boot. The acceptors are the nodes that publish a promise or an acceptance. */
    PROBE_QUORUMS,
    PROBE_ACCEPT, /* the node accepts content c for slot a in ballot b, which it has promised before */
    /* The node's writes up to ticket a are durable. Its disk publishes this. Only a model that stores things elsewhere
     * does it itself, with the number of its newest write as c; the facts that follow count once that is durable. */
    PROBE_DURABLE,
    /* For the next a nanoseconds, the node helps to elect no other leader than that of term b. If c is 1, the node is
     * that leader, and tells another node to take over, which breaks the lease; a is then 0. */
    PROBE_LEASE,
    /* The node serves a linearizable read of key a under a lease, from its state at index b of the log. If the lease
     * rests on PROBE_LEASE, c is the term in which the node leads; for any other lease it is 0. */
    PROBE_LEASE_READ,
    /* The node applies a write of key a, at index b. One node has to publish this before the write is confirmed. */
    PROBE_WRITE,
    /* As leader of term b, the node grants node a a read lease of c nanoseconds, and commits nothing without it. With
     * b = 0, it no longer waits for that node. The holder's PROBE_LEASE_READ names the term of the grant. */
    PROBE_GRANT,
    PROBE_HEARD_TERM, /* the node has handled a reply in which node a names its own term, b */
    /* The node gives a client the result of index a of its log. c is the content hash of that client's command. */
    PROBE_ANSWER,
    /* With a = 1, the leader holds a change of voters back until the new ones have index b. With a = 0, it has stopped
     * waiting for them. */
    PROBE_CATCH_UP,
    /* The node uses version a of the ring, which is in state c (enum probed_ring). b is the set of its old and new
     * nodes. Each step of a change has the next version. Publish this at boot and at each step. */
    PROBE_RING,
    /* The node is in region c. Its next PROBE_WAIT is for b replicas (0: a majority) in scope a (enum probed_scope).
     * Also publish this at boot. */
    PROBE_LEVEL,
    /* The set of replicas c is not enough for an operation. Its key has the replicas a in one ring, and b in the other;
     * b is 0 if that ring does not count. A leader of Raft gives only c, since its voters are known. */
    PROBE_WAIT,
    /* PROBE_GIVE: the node has version b of key a on disk, and node c is to take it over. PROBE_HOLD: the node has
     * version b of key a; publish this for each key before PROBED_RING_SWITCHED. A merge never lowers a version. With c
     * = 1, the node drops a deleted key, so nobody has to take it over. */
    PROBE_GIVE,
    PROBE_HOLD,
    PROBE_STREAMED, /* a new replica has confirmed key a to the node */
    PROBE_KIND_COUNT
};

enum probed_ring {
    PROBED_RING_STEADY,
    PROBED_RING_CHANGING,
    PROBED_RING_SWITCHED /* it still changes, but the new replicas serve reads */
};

/* The replicas that count: all, those in the coordinator's region if it has any, or those of each region separately. */
enum probed_scope { PROBED_ALL_REGIONS, PROBED_OWN_REGION, PROBED_EACH_REGION };

struct probe {
    sim_time at;
    node_id node;
    enum probe_kind kind;
    uint64_t a, b, c;
    disk_ticket awaits; /* the node's newest write, if that is not durable yet; otherwise 0 */
};

/* Adds a word to the run's trace hash. Models whose messages come from outside the simulated world use it to detect
 * runs that are not reproducible. */
void node_fold(struct node *node, uint64_t word);

/* Publishes a fact, for invariants, metrics and pictures. */
void node_probe(struct node *node, enum probe_kind kind, uint64_t a, uint64_t b, uint64_t c);

/* A hash for the contents of probes. It gives the same result on every machine. Start with hash 0. */
uint64_t probe_hash(uint64_t hash, uint64_t word);
uint64_t probe_hash_words(uint64_t hash, const uint64_t *words, size_t count); /* adds the words in order */

/* ---- Inspection ---------------------------------------------------------------------------------------------- */

/* A stage is a picture of a protocol at one moment. It is made of the marks that its nodes publish: in `inspect` for
 * what is so now, and through node_stage for what happens. */
enum stage_mark_kind {
    /* In `inspect`. A node with a badge and without cells shows the log that its probes have published. */
    STAGE_BADGE,     /* `text` stands in the node (with a `title`, beside its name), and `note` below it */
    STAGE_COUNTDOWN, /* a ring that runs down with the timer named `text`; a full ring is `whole` nanoseconds */
    STAGE_CELL,      /* `text` in column `index` of the node's row, with `note` below it */
    STAGE_PLACE,     /* `owner` has place `index` on a ring, from 0; the first `whole` places hold the followed key */
    STAGE_READER,    /* reader number `index` of `whole` asks for the followed item now (STAGE_SPREAD) */
    /* In both. */
    /* `members` give `text` ("votes") in round `index` of `owner`, and `failed` refuse; `whole` are needed. The marks
     * of one round add up, but a hollow one starts again. `note` is the round's outcome so far. */
    STAGE_TALLY,
    /* The node has `whole` values of a key, of which a read returns `index`. `note` says how it got them. Hollow: it
     * keeps them for another node. */
    STAGE_VERSION,
    /* `text` says what is happening, and `note` why. The highest `index` is shown. Through node_stage, it lasts for
     * `whole` nanoseconds, and playback slows down for it. */
    STAGE_SENTENCE,
    /* Through node_stage. */
    STAGE_REPLIES, /* `members` have replied to `request` so far; `whole` are needed */
    /* The item `key`, by the author `text`, has reached `index` of its `whole` readers. Hollow: it waits in a queue. */
    STAGE_SPREAD,
    /* The reply to `request`, named `text`, is merged from `index` lists. Of its `whole` parts, the `members` were
     * fetched and not pushed, and the `failed` are wrong. Hollow: the lists are being read. */
    STAGE_MERGE,
    STAGE_KIND_COUNT
};

/* Texts are copied at once, and may be NULL. Sets of nodes are bits, as in inspector.members. */
struct stage_mark {
    enum stage_mark_kind kind;
    const char *text, *note;
    const char *title;  /* the heading of marks of this kind */
    const char *legend; /* how to read them */
    uint64_t index, whole;
    uint64_t members; /* for a cell: a hash of its content, to show conflicts, or 0 */
    uint64_t failed;  /* not 0: something went wrong */
    uint64_t owner;   /* a set of one node; 0: the node that publishes the mark */
    uint64_t colour;  /* badges, cells and tallies with the same number have the same shade; 0: the palest */
    bool is_hollow;   /* not final, such as an entry that is not committed */
    bool has_key;     /* it is shown only while the stage follows `key` */
    uint64_t key;
    const struct request *request;
};

enum { STAGE_MOST_CELLS = 32 }; /* per node, from `inspector.column` on; more are left out */

/* `inspect` calls these functions to list the facts of a state. Name each fact with the standard term from the
 * literature. */
struct inspector {
    void (*number)(struct inspector *to, const char *name, int64_t value);
    void (*text)(struct inspector *to, const char *name, const char *value);
    /* The node is shown by its name; NODE_NONE means no node. */
    void (*node)(struct inspector *to, const char *name, node_id value);
    /* Bit i represents the i-th node of the system, in the order of node_peer. Nodes are shown by name. May be NULL:
     * then use `number`. */
    void (*members)(struct inspector *to, const char *name, uint64_t bits);
    /* NULL unless somebody watches the stage. Only then are the fields below set. */
    void (*mark)(struct inspector *to, const struct stage_mark *mark);
    const struct node *self; /* the inspected node */
    uint64_t key;            /* the key that the stage follows */
    uint64_t column;         /* the first column of cells that the stage has room for */
    const char *(*name)(struct inspector *to, size_t member); /* of the i-th node of the system */
};

/* NULL unless somebody watches the stage. A handler may call its `mark` and `name` to say what happens. The run must be
 * the same either way. */
struct inspector *node_stage(const struct node *node);

/* For critical paths: the request goes on now, after it has waited at this node since its arrival, or since the last
 * call for it. `reason` is a constant that follows "waits for", such as "the next read round"; NULL: it has waited for
 * its own messages. Without a request, it is about whatever this handler lets go on. The run stays the same. */
void node_wait_ends(const struct node *node, const struct request *request, const char *reason);
bool node_records_waits(const struct node *node); /* false: node_wait_ends does nothing */

/* ---- A model's description ------------------------------------------------------------------------------------ */

enum parameter_type {
    PARAM_COUNT,          /* int64_t */
    PARAM_REAL,           /* double */
    PARAM_SHARE,          /* double, 0 to 1 */
    PARAM_FLAG,           /* bool */
    PARAM_CHOICE,         /* int32_t: index into choices */
    PARAM_DURATION,       /* sim_time */
    PARAM_DURATION_RANGE, /* sim_time[2], low <= high */
    PARAM_BYTES,          /* int64_t */
    PARAM_DISTRIBUTION,   /* const struct dist *: a distribution of times, for node_draw_time */
    /* const uint32_t *: for each node of the system, its place in a list of regions and nodes, from 0, or
     * RANK_UNLISTED. NULL: the list is empty, as the default "[]" is. */
    PARAM_RANKS,
    /* uint64_t: the nodes that a list of regions and nodes names, as bits in the order of node_peer. "all" is
     * NODES_ALL. For systems of at most 64 nodes. */
    PARAM_NODES
};

#define RANK_UNLISTED UINT32_MAX
#define NODES_ALL UINT64_MAX

/* What a replicated system needs in order to serve. */
struct quorum_rule {
    size_t voters;    /* the first nodes of the system; 0: its nodes are not replicas */
    size_t size;      /* voters that must work together, also to replace a leader; 0: a majority */
    sim_time timeout; /* longest time until a node acts on the silence of another; 0: unknown */
};

struct parameter {
    const char *name;
    enum parameter_type type;
    size_t offset;              /* within the model's params struct */
    const char *preset;         /* default, in the scenario language: "\"50ms\"", "true", "[\"150ms\", \"300ms\"]" */
    double low, high;           /* allowed range of a number (durations in seconds); both 0: the type's full range */
    const char *const *choices; /* for PARAM_CHOICE; ends with NULL */
    const char *const *choice_meanings; /* one for each choice, or NULL */
    const char *meaning;                /* a sentence */
};

/* A row of a table of parameters, for the member `field` of the struct `type`. The parameter has the member's name.
 * The default is text without additional quotation marks: "50ms", "3", "true"; or, for a range of durations, "5ms"
 * and "50ms". The allowed range is `low` to `high`, in seconds for durations. */
#define SPACELIKE_PARAM_COUNT(type, field, preset, low, high, text)                                                    \
    { #field, PARAM_COUNT, offsetof(type, field), preset, low, high, NULL, NULL, text }
#define SPACELIKE_PARAM_REAL(type, field, preset, low, high, text)                                                     \
    { #field, PARAM_REAL, offsetof(type, field), preset, low, high, NULL, NULL, text }
#define SPACELIKE_PARAM_SHARE(type, field, preset, low, high, text)                                                    \
    { #field, PARAM_SHARE, offsetof(type, field), preset, low, high, NULL, NULL, text }
#define SPACELIKE_PARAM_FLAG(type, field, preset, text)                                                                \
    { #field, PARAM_FLAG, offsetof(type, field), preset, 0, 0, NULL, NULL, text }
#define SPACELIKE_PARAM_CHOICE(type, field, preset, choices, choice_meanings, text)                                    \
    { #field, PARAM_CHOICE, offsetof(type, field), "\"" preset "\"", 0, 0, choices, choice_meanings, text }
#define SPACELIKE_PARAM_BYTES(type, field, preset, low, high, text)                                                    \
    { #field, PARAM_BYTES, offsetof(type, field), "\"" preset "\"", low, high, NULL, NULL, text }
#define SPACELIKE_PARAM_DURATION(type, field, preset, low, high, text)                                                 \
    { #field, PARAM_DURATION, offsetof(type, field), "\"" preset "\"", low, high, NULL, NULL, text }
#define SPACELIKE_PARAM_DURATION_RANGE(type, field, from, to, low, high, text)                                         \
    { #field, PARAM_DURATION_RANGE, offsetof(type, field), "[\"" from "\", \"" to "\"]", low, high, NULL, NULL, text }
#define SPACELIKE_PARAM_DISTRIBUTION(type, field, from, to, low, high, text)                                           \
    { #field, PARAM_DISTRIBUTION, offsetof(type, field), "[\"" from "\", \"" to "\"]", low, high, NULL, NULL, text }

struct message_type {
    const char *name; /* includes the model's name: "raft.append" */
    const char *meaning;
};

/* A metric that the model defines. From the samples that nodes report (PROBE_MEASURE), users get MODEL.NAME.STATISTIC.
 * The statistics are count, sum, mean, min, p50, p99, max and variation. Variation says how unevenly the samples are
 * distributed over the nodes, as the standard deviation of the nodes' sums divided by their mean. If the name ends with
 * ".time", samples are in nanoseconds, and are shown in seconds; if it ends with ".share" or ".factor", they are in
 * billionths. Less is better for ".time", ".bytes" and ".factor", and more for "hit.share". */
struct model_metric {
    const char *name;    /* "detection.time" */
    const char *meaning; /* a sentence */
};

/* The text for the samples of a metric in the story of a run. With "{}" in the text, each sample has its own line, and
 * "{}" is replaced by its value: "{} of the data are copied". Otherwise, samples that are close in time share a line.
 * The text may contain
 *   {sum}      the sum of their values; samples of 0 are left out
 *   {count}    their number
 *   {peak}     the greatest value; values below 10 are left out
 *   {node}     the node that reports them; each node has separate lines
 *   {system}   the name of the system, which otherwise precedes a text without {node}
 *   {s}        nothing after the number 1, or else "s": "{node} drops {sum} message{s}" */
struct metric_story {
    uint32_t metric; /* its number */
    const char *text;
};

/* A claim of a model: `check` holds under any faults of these kinds, if the parameters meet the condition. */
struct claim {
    const char *check;
    const char *faults; /* kinds of faults that the claim tolerates, separated by spaces; "*" means all kinds */
    const char *unless; /* parameter values that void the claim, in words; NULL: none */
};

/* For `faults` of a claim: the faults that a protocol survives if its nodes durably store everything that they must not
 * forget. With these faults, no disk loses or changes data that it has reported as durable. You can add other kinds:
 * SPACELIKE_BENIGN_FAULTS " transfer-leader". */
#define SPACELIKE_BENIGN_FAULTS                                                                                        \
    "partition crash restart pause torn-write slow-disk stall-disk full-disk clock-jump clock-drift slow-node "        \
    "degrade drop-messages"
/* For a model that does not handle failed writes. */
#define SPACELIKE_BENIGN_FAULTS_BUT_FULL_DISK                                                                          \
    "partition crash restart pause torn-write slow-disk stall-disk clock-jump clock-drift slow-node degrade "          \
    "drop-messages"

/* A word for `faults` of a boundary: the clock faults in that list hit clients. */
#define SPACELIKE_OF_CLIENTS "of-clients"

/* The boundary of a claim: a fault or setting that the claim does not allow, and that in theory breaks `check`. A test
 * hunts at every boundary, to make sure that claims end where they should. */
struct boundary {
    const char *check;
    /* The fault kinds that break the claim, separated by spaces; NULL: none. The list includes any tolerated kinds that
     * are also needed to break it. In this list, clock-drift means a drift above max_clock_drift_ppm. */
    const char *faults;
    const char *params; /* settings needed to break the claim: "reads=lease batch=1"; NULL: none */
    const char *why;    /* a sentence */
};

/* The model that a hunt uses for a dependency of another model. If no row matches, the hunt takes the model that
 * supports the required operations and has the most claims. */
struct companion {
    uint32_t use; /* index in the model's table `uses` */
    /* The row applies only if the hunted model has this setting, such as "lock=redlock"; NULL: always. */
    const char *when;
    const char *model; /* name of a model; the first matching row counts */
    /* Settings that the companion needs for the claims to hold: "persist=always copies=0"; NULL: none. */
    const char *params;
};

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
    TRAIT_KEEPS_EARLY /* a flag that makes up for a network that reorders messages */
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

/* A dependency of a model: a system that its nodes call, as scenarios name it in "uses". */
struct model_use {
    const char *name; /* the last row may be "*", which covers all other dependencies in the scenario, in their order */
    const char *meaning; /* a sentence */
    /* The operations that are sent to the dependency, as bits 1 << kind; 0: the operations that this system itself
     * receives. */
    uint32_t operations;
    bool is_optional;  /* node_use says whether it exists */
    bool is_passed_on; /* clients' operations are forwarded to the dependency unchanged, so they take effect there */
    bool is_apart;     /* dependencies of this model that have this flag must all be different systems */
    /* For models that support OP_ORDER: the name of the part of an order that this dependency stores ("charge"); NULL:
     * it stores no part. Checks inspect the key `order_keys` + the order's number. At the end, that key holds the
     * amount if the order is done, and is empty otherwise. The first row with a part stores the order itself; if no row
     * has a part, the called nodes store it. If the last row, "*", also has a part, a scenario may name all systems of
     * an order itself, and omit the dependencies of the other rows. */
    const char *order_part;
    uint64_t order_keys;
    uint32_t other_operations; /* the model can use these instead, if a system lacks some of `operations`; 0: none */
    bool is_per_region;        /* the scenario may assign several systems; each node then calls the one in its region */
};

/* What the scenario specifies for a system, apart from its parameters. */
struct run_plan {
    sim_time duration; /* duration of the run */
    uint32_t uses;     /* number of systems assigned to the dependency "*" */
    uint32_t given;    /* bit 1 << index for each of the model's `uses` that has a system assigned */
};

/* A model. Start with `abi`, `name`, `summary` and these five:
 *
 *   state_bytes  the size of a node's state
 *   operations   the operations that it supports
 *   start        a node boots
 *   request      an operation arrives
 *   message      a message from another node arrives
 *
 * The others may be left out (0, NULL). In groups:
 *
 *   handlers       timer, reply, recover, join, admin, release, work_done, closed, stop, request_begins,
 *                  deferred, copied
 *   disk           disk_done, disk_read, records
 *   parameters     params_bytes, parameters, check_params, check_system, advise, advise_run, acts_at_client
 *   names          messages, timers, metrics, stories, source
 *   claims         claims, claim_stands, boundaries, promises, quorum_rule, traits, waived_rules, allows_stale_reads
 *   abilities      has_leader, has_versions, has_lifetimes, has_groups, has_fences, is_spread, is_single,
 *                  has_small_values, has_bounds, has_offsets, starts_empty, notices_closed
 *   other systems  uses, check_use, check_used, companions, home
 *   views          inspect, peek, siblings, holds, member, writes, id_text, usage
 *   exploration    digest, ignores, has_equal_nodes
 *   search         offer, offer_rank
 *
 * C++ initialises members in the order of their declaration, so their order must not change: add new ones at the
 * end. */
struct model {
    uint32_t abi; /* SPACELIKE_ABI */
    const char *name;
    const char *summary; /* one line */
    const char *source;  /* paper and section */
    size_t state_bytes;
    size_t params_bytes;
    const struct parameter *parameters;  /* ends with a NULL name */
    const struct message_type *messages; /* ends with a NULL name */
    const char *const *timers;           /* names; ends with NULL */
    const char *const *records;          /* names of the disk's named records; ends with NULL */
    const struct claim *claims;          /* ends with a NULL check */
    const struct boundary *boundaries;   /* ends with a NULL check; NULL: none are known */
    const struct model_metric *metrics;  /* ends with a NULL name; NULL: none */
    uint32_t operations;                 /* bit 1 << kind for each operation_kind that `request` supports */
    bool has_leader;                     /* the system has a leader, which clients that route by "leader" can find */

    /* Checks conditions that involve several parameters: returns NULL, or a static sentence that says what is wrong.
     * "{nodes}" in the sentence is replaced by the number of nodes. */
    const char *(*check_params)(const void *params, size_t nodes);

    /* Whether a claim applies with these parameters. It implements the condition that `unless` describes. NULL: all
     * claims always apply. `bug` must not void a claim here, because a hunt looks for the claims that the bug
     * breaks. */
    bool (*claim_stands)(const struct claim *claim, const void *params, size_t nodes);

    /* Names of the parameters that decide what is claimed, rather than how the model achieves it. Hunts mostly leave
     * them at their defaults, with which the claims are strongest. Ends with NULL; NULL: none. */
    const char *const *promises;

    /* Whether the model's code runs in the client. If so, the node that a client calls is treated as part of the
     * client's machine. Requests and replies between the two take no time and use no network. But a message from such a
     * node to itself does use the network, because it represents a message from the client to that node. NULL:
     * never. */
    bool (*acts_at_client)(const void *params);

    /* Called at the first boot, and at the boot after a disk loss; the node cannot tell the two apart. The state is
     * zeroed, and the disk is empty. */
    void (*start)(struct node *node, void *state);
    /* Called at the boot after a crash. The state is zeroed, and the disk holds what survived. NULL: `start` is called
     * instead. */
    void (*recover)(struct node *node, void *state);
    void (*message)(struct node *node, void *state, const struct message *message);
    void (*timer)(struct node *node, void *state, uint32_t timer);
    void (*request)(struct node *node, void *state, const struct request *request);
    void (*reply)(struct node *node, void *state, const struct reply *reply);
    /* An operator's request, from the faults member-add, learner-add, member-remove, transfer-leader and replace.
     * NULL: not supported. */
    enum admin_answer (*admin)(struct node *node, void *state, const struct admin_request *request);
    /* All writes up to `ticket` are durable, except those reported as failed. If `failed` is set, the call reports only
     * the write `ticket`, which will never be durable. */
    void (*disk_done)(struct node *node, void *state, disk_ticket ticket, bool failed);

    /* Read-only views of a state, for users and metrics. Any of them may be NULL. */
    void (*inspect)(const void *state, struct inspector *to);
    /* The value that this node would hold for `key` if everything stopped now. If the node should have a value but has
     * none, it returns true with the value 0, so that it differs from its replicas. It returns false if this node is
     * not responsible for the key. */
    bool (*peek)(const void *state, uint64_t key, int64_t *value);
    /* For systems that keep concurrent values: writes all values of the key, at most `room`, and returns how many.
     * NULL: there is only the value from `peek`. */
    size_t (*siblings)(const void *state, uint64_t key, int64_t *values, size_t room);

    /* Describes a surprising effect of these parameters. Returns a static sentence, which is shown as a note next to
     * the results, or NULL if there is none. The handler may be NULL. */
    const char *(*advise)(const void *params, size_t nodes);
    /* At a leader: the role of the system's node number `index`: ROLE_FOLLOWER if it has a vote, ROLE_LEARNER, or
     * ROLE_NONE. NULL: operators have to rely on the replies of `admin`. */
    enum node_role (*member)(const void *state, size_t index);

    /* Called at the boot of a new machine with an empty disk. The machine replaces one that was removed from the system
     * (the fault "replace"), and is about to be added as a member. NULL: `start` is called instead. */
    void (*join)(struct node *node, void *state);
    const struct model_use *uses; /* ends with a NULL name; NULL: the scenario may assign any systems (see node_use) */
    bool has_versions;            /* the model supports `version` in requests, and returns it in replies */
    bool has_lifetimes;           /* it supports `lifetime` in requests */
    /* For queues and topics: whether this node has the message, and can still deliver or redeliver it to `group`. */
    bool (*holds)(const void *state, uint64_t key, uint64_t group, int64_t message);
    bool has_groups; /* for topics: the model supports several consumer groups, each of which gets every message */
    bool is_spread;  /* keys are spread over the nodes: node_place */
    bool has_fences; /* it supports `fence` in requests */
    /* Whether the model `used` is suitable for dependency number `use` with these parameters (`used` is NULL if none is
     * given). Returns NULL, or a static sentence that says what is wrong. The handler may be NULL: then any model that
     * supports the operations in `uses` is suitable. */
    const char *(*check_use)(const void *params, uint32_t use, const struct model *used);
    /* Like check_use, for the parameters of the dependency. The handler may be NULL. */
    const char *(*check_used)(const void *params, uint32_t use, const struct model *used, const void *used_params);
    const struct companion *companions; /* ends with a NULL model; NULL: none */
    bool is_single;                     /* a system of this model has only one node */
    /* For a model that spreads requests over several systems: sets `*use` to the dependency that has this key,
     * according to this node, and `*since` to how recent that information is. If nodes disagree, the one with the
     * greatest `since` counts. False: unknown. NULL: checks cannot tell where the data is. */
    bool (*home)(const void *state, const void *params, uint64_t key, uint32_t *use, uint64_t *since);
    /* A read that node_disk_read started has finished. */
    void (*disk_read)(struct node *node, void *state, uint64_t read);
    /* Like `advise`, for the effects of these parameters in this run. The handler may be NULL. */
    const char *(*advise_run)(const void *params, const struct run_plan *plan);
    const struct metric_story *stories; /* ends with a NULL text; NULL: none */
    /* For `spacelike explore`, which tries every order of events: hashes everything in a state that can still affect
     * the run, except times. If `message` is not NULL, it hashes the message instead. Two states with the same hash
     * count as equal. Returns false if this state cannot be hashed. NULL: no state can be hashed. */
    bool (*digest)(const struct node *node, const void *state, const struct message *message, uint64_t *hash);
    /* Also for `spacelike explore`: whether the receiver will ignore `message`, which is in flight. Return true only if
     * the receiver will neither act nor reply, no matter when the message arrives, and even if the receiver crashes
     * first. An example is a reply that only counts in an earlier term. NULL: never. */
    bool (*ignores)(const struct node *node, const void *state, const struct message *message);
    /* Also for `spacelike explore`: whether all nodes of a system with these parameters are equivalent. If two of them
     * are swapped everywhere, the system continues as before, except for their names. The handler may be NULL: the
     * nodes then count as different. */
    bool (*has_equal_nodes)(const void *params);
    /* For a model whose log is never trimmed: reports every write that this node has, including those that later
     * ones replaced, so that a check can find acknowledged writes that were discarded. NULL: only the final values
     * are known. */
    void (*writes)(const void *state, void (*tell)(void *context, uint64_t session, uint64_t sequence), void *context);
    /* Whether the model can run a system of this name. Returns NULL, or a static sentence that says what is wrong.
     * "{system}" in the sentence is replaced by the name. The handler may be NULL. */
    const char *(*check_system)(const char *name);
    /* Clients write only small numbers, because the nodes cannot handle large ones. */
    bool has_small_values;
    /* Called when the run is over. Frees what the first pointer of node_lasting points to; not called if that is
     * NULL. */
    void (*release)(void *lasting);
    /* For models whose ids are numbers that represent strings: returns the string, valid until the next call. May be
     * NULL. */
    const char *(*id_text)(int64_t id);
    /* For reports of what is full: tells which share of each limited thing is in use at this moment. `name` is static:
     * "threads". `number` tells several of one name apart, from 1; 0: there is only one. May be NULL. */
    void (*usage)(const void *state, const void *params,
                  void (*tell)(void *context, const char *name, uint32_t number, double share), void *context);
    void (*work_done)(struct node *node, void *state, uint64_t tag); /* work that node_work began has finished */
    bool has_bounds; /* it supports increments with a bound (OPERATION_FULL) */
    /* For topics: a consumer acknowledges all messages of a reply together, and with them all earlier ones. */
    bool has_offsets;
    bool starts_empty; /* for stores: it never has the scenario's initial data */
    /* The process of `peer` has ended, and its machine has closed the connection. `peer` is a node or a client that has
     * sent something to this node, or a node that did so through a balancer. The notice travels like a message, so it
     * may be late, repeated or lost. A machine that crashes or pauses sends none. */
    void (*closed)(struct node *node, void *state, node_id peer);
    bool (*notices_closed)(const void *params); /* whether `closed` is called with these parameters; NULL: it is */
    /* The process is asked to stop (the fault stop-process). It is called again and again, until it returns true; then
     * the process exits. Requests still arrive meanwhile. NULL: a node of a model with a leader exits at once; any
     * other node refuses new requests, and exits when it has replied to the earlier ones. */
    bool (*stop)(struct node *node, void *state);
    /* Never called. It stays so that older plug-ins compile. */
    const struct node_table *(*looks_in)(const void *state);
    /* A request gets a core, and its service time begins; `request` is called when that is over. A database takes its
     * snapshot here. The handler must send nothing. It may be NULL, and is not called without a service time. */
    void (*request_begins)(struct node *node, void *state, const struct request *request);
    /* For the check majority-serves and the atlas of partitions. NULL: a majority of all nodes. */
    struct quorum_rule (*quorum_rule)(const void *params, size_t nodes);
    const struct model_trait *traits; /* ends with TRAIT_NONE; NULL: none */
    /* The rules about steps that the model is known to break with these parameters, by the names that reports give
     * them, separated by spaces. They are not judged, and hunts say so. NULL, or a result of NULL: none. */
    const char *(*waived_rules)(const void *params);
    /* Offers designs to `compare --search`. NULL: the search does not try this model. */
    void (*offer)(struct design_wish *wish);
    uint32_t offer_rank; /* of two equally good designs, the search shows the one whose model has the lower rank */
    /* Whether these parameters let a read miss an acknowledged write although there is no fault. The nodes are in
     * `regions` regions, at least 1. If so, the PACELC label is EL. NULL, or false: the label is measured. */
    bool (*allows_stale_reads)(const void *params, size_t nodes, size_t regions);
    void (*deferred)(struct node *node, void *state);           /* see node_defer */
    void (*copied)(struct node *node, void *state, node_id to); /* a copy may be complete: ask node_copy again */
};

/* ---- Models in separate libraries ------------------------------------------------------------------------------- */

/* A plug-in is a shared library that `--plugin` loads. It exports this struct as `spacelike_plugin`:
 *
 *   const struct plugin spacelike_plugin = {SPACELIKE_ABI, sizeof(struct model), models};
 *
 * The program provides the functions declared here, so a plug-in is linked without any library of Spacelike. */
struct plugin {
    uint32_t abi;                      /* SPACELIKE_ABI of the header that it was built with */
    uint32_t model_bytes;              /* sizeof(struct model) in that header */
    const struct model *const *models; /* at least one; ends with NULL */
};

extern const struct plugin spacelike_plugin; /* only a plug-in defines it */

/* ---- Older names ------------------------------------------------------------------------------------------------- */

/* Old names, kept so that existing sources still compile. */
#define node_ask node_rpc
#define node_ask_first node_rpc_at
#define node_unask node_rpc_cancel
#define node_call node_send_request
#define stored_look stored_reply_to_read
#define stored_note stored_schedule_expiry
#define stored_note_all stored_schedule_expiries
#define stored_tell stored_notify
#define KEYS_BESIDE KEYS_RESERVED
#define PARTS_LENT PARTS_LIFETIME

#ifdef __cplusplus
}
#endif

#endif
