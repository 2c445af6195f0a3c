/* Exactly once, judged by counters: an acknowledged increment is counted once, however often it was sent.
 *
 * A key on which clients only read and increment is a counter. At the end of the run no node may hold a value greater
 * than the sum of all increments that may have happened, and the current value must be at least the sum of the
 * acknowledged ones. */
#ifndef SIM_CHECK_DATA_EXACTLY_ONCE_H
#define SIM_CHECK_DATA_EXACTLY_ONCE_H

#include "sim/check/verdict.h"
#include "sim/measure/measure.h"

/* Call it at the end of a run, for the data in system `system`, whose operations have `workload` in the history. Checks
 * nothing if there are no counters; inconclusive if their values cannot be read from any node. */
struct check_result exactly_once_check(const struct cluster *cluster, const struct history *history,
                                       const struct measures *measures, uint16_t workload, uint32_t system);

#endif
