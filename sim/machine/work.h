/* The work that each node has been given, as counts. They do not depend on what the work costs. */
#ifndef SIM_MACHINE_WORK_H
#define SIM_MACHINE_WORK_H

#include "sim/machine/cluster.h"

enum work_kind {
    WORK_READS,    /* requests that have arrived, and change nothing */
    WORK_WRITES,   /* the other requests */
    WORK_KEYS,     /* in all of these requests */
    WORK_UNSERVED, /* requests among them that wait for a core, or have found no room */
    WORK_MESSAGES, /* to and from peers */
    WORK_ENTRIES,  /* appended to the log on its disk */
    WORK_LOGGED_BYTES,
    WORK_BYTES_IN, /* through its port, without copies */
    WORK_BYTES_OUT,
    WORK_KINDS
};

struct node_work {
    double counts[WORK_KINDS];
};

/* Counting takes time, so it begins with this call. It does not change the run. */
void cluster_count_work(struct cluster *cluster);
struct node_work cluster_work(const struct cluster *cluster, node_id id);
uint64_t cluster_log_end(const struct cluster *cluster, node_id id); /* the index of the last entry that it appended */

/* The nanoseconds that this work takes: of its serial part, and of all of it. */
double work_log_time(const struct node_work *work, const struct processor_costs *costs);
double work_time(const struct node_work *work, const struct processor_costs *costs);

#endif
