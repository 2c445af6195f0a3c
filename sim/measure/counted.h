/* Metrics of messages and requests by node and by type of message. They are counted only on request, so other runs pay
 * nothing.
 *
 * A name is that of a row, with the type of message in place of TYPE: "raft.append.bytes". It may begin with the system
 * or node that sent the messages or served the requests: "store/network.bytes", "store/1/raft.append.bytes". */
#ifndef SIM_MEASURE_COUNTED_H
#define SIM_MEASURE_COUNTED_H

#include "sim/machine/cluster.h"

struct counted_row {
    const char *name, *meaning;
};
extern const struct counted_row counted_rows[]; /* ends with a NULL name */

struct counted_metric {
    const char *name; /* as it was requested */
    enum { COUNTED_MESSAGES, COUNTED_BYTES, COUNTED_REQUESTS } what;
    size_t type_length;    /* the messages whose type is the first part of `type`; 0: all */
    const char *type;      /* the name without system and node */
    node_id first, behind; /* the endpoints that count: first <= endpoint < behind */
};

/* `name` has no system or node. False if it is none of these metrics, or the type is not one of the model's. */
bool counted_is_known(const char *name, const struct model *model);
/* False also if there is no such system or node. */
bool counted_find(const char *name, const struct system_config *systems, uint32_t system_count,
                  struct counted_metric *metric);

/* In the world's state arena. */
struct counted {
    const struct cluster *cluster;
    struct counted_metric *metrics;
    uint64_t *counts; /* since the start of the run, by metric; requests: up to the last counted_read */
    uint32_t count;
};

/* Observes the cluster, before it starts. NULL if none of the names is that of a metric that needs counting. */
struct counted *counted_new(struct cluster *cluster, const char *const *names, uint32_t name_count);
const uint64_t *counted_read(struct counted *counted); /* the counts so far; NULL if `counted` is NULL */

#endif
