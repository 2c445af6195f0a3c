/* How much of a machine is in use. Reading changes nothing. */
#ifndef SIM_MACHINE_USAGE_H
#define SIM_MACHINE_USAGE_H

#include "sim/machine/cluster.h"

/* What a node's cores have been given to do since the start of the run. */
enum core_work {
    CORE_WORK_REQUESTS,
    CORE_WORK_REPLIES,
    CORE_WORK_MESSAGES,
    CORE_WORK_OWN,
    CORE_WORK_LOG,
    CORE_WORK_COUNT
};
sim_time cluster_core_work(const struct cluster *cluster, node_id id, enum core_work kind);

/* The work that a disk has been given since the start of the run. */
struct disk_work {
    sim_time transfers; /* time of all reads, and of the bytes of all syncs */
    sim_time syncs;     /* time of all syncs, with their bytes */
};
struct disk_work cluster_disk_work(const struct cluster *cluster, node_id id);

/* Whether bits are leaving the node's network port at this moment. */
bool cluster_is_port_sending(const struct cluster *cluster, node_id id);
/* The time that the port has needed for incoming bits since the start of the run. A message is only known to the port
 * once it has arrived, so no look at one moment could tell that. */
sim_time cluster_port_receive_time(const struct cluster *cluster, node_id id);

/* A link that has a bandwidth of its own. */
struct link_usage {
    node_id from, to;                 /* of a link that many share, the first two that have used it */
    const struct link_config *shared; /* NULL: only these two use it */
    sim_time work;                    /* the time that it needs for all bits that it was given in the run so far */
};
/* Calls `tell` for each such link that has been used, in no useful order. */
void cluster_tell_links(const struct cluster *cluster, void (*tell)(void *context, const struct link_usage *usage),
                        void *context);

/* Calls the model's `usage`, if it has one and the node is up. */
void cluster_tell_usage(const struct cluster *cluster, node_id id,
                        void (*tell)(void *context, const char *name, uint32_t number, double share), void *context);

/* Begins the name of a pool of connections. A model that keeps such a pool itself names it in the same way. */
#define USAGE_POOL_PREFIX "pool for "

#endif
