/* The critical path of an operation: what it waited for, from its invocation to its end.
 *
 * The search goes backwards from the end, from each step to the one that caused it. This may lead to a step from before
 * the operation, such as a batch that waited for the reply to the previous one. Then the path continues at the node
 * that had the operation at that time, and the time between counts as waiting for other work, or for a leader. So the
 * segments leave no gaps, and their sum is the latency, to the nanosecond. */
#ifndef SIM_EXPORT_TRACE_CRITICAL_PATH_H
#define SIM_EXPORT_TRACE_CRITICAL_PATH_H

#include "sim/trace/steps.h"

enum part {
    PART_CORE,       /* waiting for a core */
    PART_SERVICE,    /* in service at a core */
    PART_NETWORK,    /* ports included */
    PART_DISK,       /* waiting for a sync or a read, and for the disk's earlier work */
    PART_BATCH,      /* waiting at a node until something else let it continue: another reply, or a timer */
    PART_LEADER,     /* like PART_BATCH, but while nodes of that system changed roles */
    PART_RETRY,      /* waiting for a reply that did not arrive in time, or between two attempts */
    PART_CONNECTION, /* waiting for a free connection to the called system */
    PART_COUNT
};

extern const char *const part_names[PART_COUNT];    /* "core": for files */
extern const char *const part_phrases[PART_COUNT];  /* phrases for sentences, such as "for a core" */
extern const char *const part_meanings[PART_COUNT]; /* a clause */

struct path_segment {
    enum part part;
    sim_time from, until;
    node_id node;       /* where it waited; for the network, the sender */
    node_id peer;       /* for the network, the receiver; for a retry, the called node; else NODE_NONE */
    const char *name;   /* type of message, name of a timer, or step of a disk read; may be NULL */
    int status;         /* for a reply, enum reply_status; else -1 */
    const char *reason; /* of a wait, as the model has named it (node_wait_ends); or NULL */
};

/* Names of the two segments of a read from a disk, which are also the names of their spans. */
#define SEGMENT_DISK_QUEUE "waits for the disk"
#define SEGMENT_DISK_READ "reads from the disk"

struct path_segments {
    struct path_segment *items; /* in order of time and without gaps; some take no time */
    uint32_t count;
};

/* A time in which the operation is known to have waited at a node. Whatever ended it, such as a shared timer or another
 * request that freed a thread, is not on the operation's path. */
struct known_wait {
    sim_time from, until;
    node_id node;
    enum part part;
};

struct known_waits {
    struct known_wait *items; /* ascending by `until` */
    uint32_t count;
    bool has_replies; /* a reply that a timer sends has also waited, since its request arrived */
};

/* Finds the path from the step in which `client` invoked the operation to the step in which it ended. free() the items.
 * `is_on_path` is NULL, or has a flag for each step from `root` on; the flags of the path's steps are set. */
struct path_segments critical_path_find(const struct steps *steps, const struct cluster *cluster, node_id client,
                                        step_name root, step_name end, struct known_waits waits, bool *is_on_path);

#endif
