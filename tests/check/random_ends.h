/* Random finished runs (ended.h), and random histories for them. All times are whole seconds, so that many fall exactly
 * on the thresholds of checks. */
#ifndef TESTS_CHECK_RANDOM_ENDS_H
#define TESTS_CHECK_RANDOM_ENDS_H

#include "sim/base/draw.h"

/* A run with random sizes, faults, elections and suspicions. Free it with ended_free. */
void random_end(struct draw *draw);

/* Each of these functions adds operations of both systems, in order of invocation, and gives the nodes their data. */
void random_end_registers(struct draw *draw);
void random_end_progress(struct draw *draw); /* a part of the workload may be stuck */
void random_end_messages(struct draw *draw);
void random_end_transactions(struct draw *draw);
void random_end_replicated(struct draw *draw); /* counters and sets */
void random_end_requests(struct draw *draw);   /* echoes, ids, orders, and requests under a rate limit */
void random_end_feeds(struct draw *draw);      /* needs ended.graph */

#endif
