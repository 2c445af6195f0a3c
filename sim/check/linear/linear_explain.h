/* Why a key is not linearizable: the smallest failing prefix, its culprit, and the operations in conflict. */
#ifndef SIM_CHECK_LINEAR_LINEAR_EXPLAIN_H
#define SIM_CHECK_LINEAR_LINEAR_EXPLAIN_H

#include "sim/check/linear/linear.h"

/* Explains `count` operations of one key, given in order of invocation. They are known not to be linearizable, but
 * their prefix with the first `explained` completions is. Fills in witness and result (except looked_at). False when
 * memory is exhausted. */
bool linear_explain(const struct history *history, const uint32_t *operations, uint32_t count, int64_t initial,
                    uint32_t explained, struct linear_witness *witness, struct check_result *result);

/* Sets relaxed[i] for as many operations as possible while the history still fails, but never for the culprit. A
 * relaxed operation may happen at any time after its invocation, or never: its result and its completion play no part
 * in the conflict. The operations that are not relaxed contradict each other. */
void linear_shrink(const struct history *history, const uint32_t *operations, uint32_t count, int64_t initial,
                   uint32_t culprit, bool *relaxed);

/* Step limit of one search for an explanation. The whole explanation is bounded by a multiple of this, and does not use
 * the budget of the check: the verdict is known when it begins. */
uint64_t linear_explain_steps(uint32_t count);

#endif
