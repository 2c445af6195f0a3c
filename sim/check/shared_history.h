/* Which workloads form one history: those whose data is in the same system, whatever other systems lie between it and
 * the clients (cluster_keeper). A workload reads values that the others wrote, so none of them can be judged alone. */
#ifndef SIM_CHECK_SHARED_HISTORY_H
#define SIM_CHECK_SHARED_HISTORY_H

#include "sim/load/load.h"

struct shared_data {
    /* The run's history; each operation is assigned to the first workload that shares its data. */
    const struct history *history;
    uint16_t *first;  /* by workload: the first one that shares its data */
    uint32_t *system; /* by workload: the system that holds its data */
    bool *is_shared;  /* by workload: whether others share its data */
    bool *is_unclear; /* by workload: it may share some data with another one, but which data is unknown */
};

/* Workloads of requests have no data, so each forms its own group. The result is allocated in the arena. */
struct shared_data data_share(struct arena *arena, const struct cluster *cluster, const struct history *history,
                              const struct workload_config *workloads, uint32_t workload_count);

#endif
