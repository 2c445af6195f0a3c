/* The copies of much data between nodes (node_copy), for reports. Reading changes nothing. */
#ifndef SIM_MACHINE_COPY_H
#define SIM_MACHINE_COPY_H

#include "sim/machine/cluster.h"

/* One attempt at a copy of more than one chunk. */
struct copy_record {
    node_id from, to;
    uint64_t bytes, sent_bytes; /* sent_bytes <= bytes */
    sim_time began;             /* when its first chunk was sent */
    sim_time ended;             /* when it was complete, or was given up; SIM_NEVER: it goes on */
};

const struct copy_record *cluster_copies(const struct cluster *cluster, uint32_t *count); /* ascending by `began` */
bool cluster_has_lost_existing_data(const struct cluster *cluster, uint32_t system);      /* no node has it any more */

#endif
