/* Convergence of replicas that publish no applied index: measured by comparing their data.
 *
 * When a partition ends, the watch notes the keys for which live nodes hold different values. The replicas of a key
 * have converged when all nodes that still hold their value from then agree: the others have taken a newer one. The
 * watch compares them every millisecond at first, and later at intervals of 2% of the elapsed time. So the measured
 * time is at most 2% or a millisecond too long. A node that holds nothing for a key does not count: it may not be a
 * replica of it. */
#ifndef SIM_MEASURE_CONVERGENCE_H
#define SIM_MEASURE_CONVERGENCE_H

#include "sim/load/load.h"

struct convergence_value {
    uint64_t key;
    node_id node;
    int64_t value; /* its value when the partition ended */
};

/* Lives in the world's state arena. */
struct convergence_watch {
    uint32_t system;
    sim_time began, next, converged;  /* next: time of the next comparison; converged: SIM_NEVER: not yet */
    struct convergence_value *values; /* for keys that differ, ordered by key */
    uint32_t count;
    size_t bytes;
};

/* Notes which keys differ now. The system's model must let the watch read its nodes' data. */
struct convergence_watch convergence_begin(struct arena *arena, const struct cluster *cluster,
                                           const struct history *history, const struct workload_config *workloads,
                                           uint32_t workload_count, uint32_t system);

/* Drops keys that no longer differ; true if none differ. */
bool convergence_poll(struct convergence_watch *watch, const struct cluster *cluster);

#endif
