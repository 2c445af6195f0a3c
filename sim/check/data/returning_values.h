/* Whether a node returns a value after a write at the same node has replaced it. Even if clocks differ and replicas
 * exchange their values later, a write has to replace what its own node had. */
#ifndef SIM_CHECK_DATA_RETURNING_VALUES_H
#define SIM_CHECK_DATA_RETURNING_VALUES_H

#include "sim/check/verdict.h"
#include "sim/load/history.h"
#include "sim/machine/cluster.h"

/* A value counts only if a single write with a single request wrote it, because a retried request may write it again
 * later. */
struct check_result returning_values_check(const struct cluster *cluster, const struct history *history,
                                           uint16_t workload);

#endif
