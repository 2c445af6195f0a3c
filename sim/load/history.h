/* The history of a run: every client operation with its invocation, completion and result, in order of invocation.
 * Checkers and metrics read it; it does not depend on the system that served the operations. The messages that a
 * transaction sends come right after it, each as an operation of its own that ends with the transaction. */
#ifndef SIM_LOAD_HISTORY_H
#define SIM_LOAD_HISTORY_H

#include "sim/base/arena.h"
#include "sim/machine/operation.h"

enum outcome {
    OUTCOME_OK,   /* done, with a result */
    OUTCOME_FAIL, /* certainly did not happen */
    OUTCOME_INFO  /* the operation may or may not have happened, at any time after its invocation */
};

/* What the history records about a page that a user loaded. Final reads of counters and sets have PAGE_AUDITED, too. */
enum page_fate {
    PAGE_DROPPED, /* the page's contents are unknown: `result` is 0 */
    PAGE_KEPT,    /* `result` refers to the page's parts for the rest of the run */
    PAGE_AUDITED  /* like PAGE_KEPT, for a page loaded after the quiet period */
};

enum {
    OPERATION_NOT_SENT = UINT16_MAX,    /* it has ended with REASON_NOT_SENT */
    OPERATION_ABORTED = UINT16_MAX - 1, /* a transaction has failed for a conflict with another */
};

struct operation {
    sim_time invoked;
    sim_time completed; /* for OUTCOME_INFO: the deadline if the operation timed out, or SIM_NEVER if it never ended */
    uint64_t key;
    /* The argument of a write, increment or append; the new value of a cas; the parts of a transaction. */
    int64_t value;
    int64_t expected; /* for cas; for a request to an endpoint: 1 if the answer is `rejected` */
    int64_t result; /* result of an OK operation, as spacelike.h defines it for each kind; for OP_HANDLE: the partition
                       or queue of the message */
    uint32_t process;  /* the client; one client may have several operations open */
    uint32_t sequence; /* number within the client's session, from 1 */
    node_id served_by; /* node whose reply completed the operation, or NODE_NONE */
    uint8_t kind;      /* enum operation_kind */
    uint8_t outcome;   /* enum outcome */
    uint16_t attempts; /* requests sent, redirects included; 65535: that many or more */
    uint16_t workload; /* index of the workload in the scenario */
    /* For a read of a staleness workload: its position in `after`, from 1; for a page load, or a read of a counter or
     * set: enum page_fate; for a request to an endpoint: `endpoint` of the request; for a receive: how often the
     * consumer has crashed before. For any failure, it may be OPERATION_NOT_SENT or OPERATION_ABORTED. */
    uint16_t offset;
    /* Number of page loads that this one represents, if the history holds only a random sample; 0: only itself. */
    uint16_t stands_for;
    /* A cas that compared the key's version: if it failed, the value may still have been the expected one. */
    uint16_t is_by_version : 1;
    uint16_t is_expiry : 1; /* not a client's operation: the key may have expired (load_checker_history) */
    /* The order within one instant. Its first OPERATION_MOST_TIES successes are numbered from 1. */
    uint16_t reply_number : 7;   /* this operation's number at the instant `completed`; 0: unknown */
    uint16_t replies_before : 7; /* how many had their numbers at the instant `invoked` when it began */
};

enum { OPERATION_MOST_TIES = 127 };

/* Whether `next` is known to have begun after `first` completed. */
static inline bool operation_precedes(const struct operation *first, const struct operation *next) {
    if (first->completed != next->invoked) {
        return first->completed < next->invoked;
    }
    return first->reply_number != 0 && first->reply_number <= next->replies_before;
}

/* Orders the operations that complete at one instant: those that precede most come first. */
static inline uint32_t operation_reply_rank(const struct operation *operation) {
    return operation->reply_number != 0 ? operation->reply_number : OPERATION_MOST_TIES + 1u;
}

struct history {
    struct operation *operations; /* ordered by (invoked, order of invocation) */
    uint32_t count, capacity;
    struct arena *arena;
    /* If the history has only some of a run's operations: the index that each has among all of them. Otherwise NULL. */
    uint32_t *numbers;
};

/* The id of a request to an endpoint is this number plus its index among all operations. Ids are above all keys that
 * workloads choose. */
#define HISTORY_FIRST_ID ((UINT64_C(1) << 44) + 1)

/* The name of an expiry operation in files. Its `expected` is the value that expires; 0: any. */
#define EXPIRY_NAME "expire"

const char *outcome_name(enum outcome outcome); /* "ok", "fail", "info" */

/* Appends an operation and returns its index. The history's arena must be set; all else starts zeroed. Add operations
 * in the order of their invocation, and fill in their results later, at the index. */
uint32_t history_add(struct history *history, struct operation operation);

uint64_t history_id(const struct history *history, uint32_t index);
uint32_t history_find(const struct history *history, uint64_t id); /* the index; `count` if it has no such operation */

#endif
