/* Session guarantees (Terry, Demers and others, Session guarantees for weakly consistent replicated data, 1994), as
 * clients can see them, key by key. A session is a client; client_order.h says which of its operations precede others.
 *
 * Version a of a key is surely older than b if a is the initial one, or its write completed before b's write began.
 * Values identify writes: a value that was written twice says nothing.
 *   read-your-writes      no read returns a version surely older than one that its session wrote before
 *   monotonic-reads       ... than one that its session read before
 *   monotonic-writes      no session reads the second of two writes of one session, and then the first
 *   writes-follow-reads   no session reads a write, and then a version that the writer had read before it wrote
 * The last one is transitive: if a session read a and wrote b, and another read b and wrote c, then c follows a. The
 * last two are judged by what single sessions read: what a replica holds but no client reads stays unseen. */
#ifndef SIM_CHECK_CONSISTENCY_SESSION_H
#define SIM_CHECK_CONSISTENCY_SESSION_H

#include "sim/check/consistency/causal_order.h"
#include "sim/check/verdict.h"
#include "sim/load/history.h"

enum session_guarantee {
    SESSION_READ_YOUR_WRITES,
    SESSION_MONOTONIC_READS,
    SESSION_MONOTONIC_WRITES,
    SESSION_WRITES_FOLLOW_READS,
    SESSION_GUARANTEE_COUNT
};

struct session_result {
    struct check_result check; /* the detail describes the first violation, and counts all */
    uint64_t violations;       /* reads that violate the guarantee */
};

/* Judges the operations of kinds read, write, cas, increment and append of workload `workload` (UINT16_MAX for all).
 * `initial` is the value of a key never written; `speaker` describes operations (NULL: by clients and times). False
 * when memory is exhausted: the verdicts are inconclusive then. */
bool session_check(const struct history *history, uint16_t workload, int64_t initial,
                   const struct causal_order_speaker *speaker,
                   struct session_result results[static SESSION_GUARANTEE_COUNT]);

#endif
