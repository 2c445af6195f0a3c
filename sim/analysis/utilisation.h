/* What is full: the share of each limited thing that a run uses, while its clients are active.
 *
 * Cores, disks, links and incoming ports count their busy time exactly. The others are looked at up to 2,000 times,
 * which gives their share to about a percentage point. Looking does not change the run. */
#ifndef SIM_ANALYSIS_UTILISATION_H
#define SIM_ANALYSIS_UTILISATION_H

#include "sim/machine/work.h"
#include "sim/run/run.h"

/* From the most basic to the most derived: threads and connections also fill up when they wait for full cores. */
enum resource_kind {
    RESOURCE_LOG, /* the serial work on it. Until it is full, the cores spend their spare time on small batches */
    RESOURCE_CORES,
    RESOURCE_DISK,
    RESOURCE_PORT,
    RESOURCE_LINK, /* one that has a bandwidth of its own */
    RESOURCE_POOL,
    RESOURCE_OF_MODEL, /* threads, workers, connections, a partition */
    RESOURCE_SYNCS     /* a disk that syncs all the time still takes more writes, in larger batches */
};

enum { RESOURCE_NAME_BYTES = 128 };

/* The fullest resource of one name in one system. The texts are copies, so it outlives the run. */
struct resource {
    enum resource_kind kind;
    uint32_t system;
    node_id node;
    char name[RESOURCE_NAME_BYTES]; /* "cores", "pool for db", "partition"; of a port, its direction */
    struct resource_end {
        char key[RESOURCE_NAME_BYTES];  /* "api/2"; the system, if it has a number; a region */
        char name[RESOURCE_NAME_BYTES]; /* the same for readers: "Oregon 1" */
    } ends[2];                          /* only a link has the second */
    uint32_t number;                    /* of a partition, from 1; 0: none */
    double share;                       /* from 0 to 1 */
};

struct utilisation {
    /* Those that were used at all. The first limits the run most; the others follow by their shares. */
    struct resource *resources;
    uint32_t count;
    struct node_work *rates; /* by node: its work in a second; NULL: the result is empty */
    /* The system in which the cores or the port of some node were full for longest. The node may change. */
    uint32_t crowded_system;
    enum resource_kind crowded_kind;
    sim_time crowded_time;
};

#define FULL_SHARE 0.95 /* a resource that is this busy makes its users wait */

enum { UTILISATION_MOST_LOOKS = 2000 };

/* For a caller that advances a prepared run itself: it calls utilisation_step whenever the run has reached
 * utilisation_next. utilisation_end frees the watch. Its result is empty if the run ended before the last step. */
struct utilisation_watch;
struct utilisation_watch *utilisation_begin(const struct run *run, uint32_t most_looks);
struct utilisation_watch *utilisation_begin_in(const struct run *run, struct interval time, uint32_t most_looks);
sim_time utilisation_next(const struct utilisation_watch *watch); /* SIM_NEVER: all steps are done */
void utilisation_step(struct utilisation_watch *watch);
struct utilisation utilisation_end(struct utilisation_watch *watch);

/* Executes a prepared run to its end, like run_until. */
struct utilisation utilisation_measure(struct run *run);
void utilisation_free(struct utilisation *utilisation);

/* The resource of the same system and name; NULL: it was not used. */
const struct resource *utilisation_find(const struct utilisation *utilisation, const struct resource *like);

/* Whether a resource also fills up while it waits for `other`: threads for cores, or a partition for threads. */
bool resource_may_wait_for(const struct resource *resource, const struct resource *other);

#endif
