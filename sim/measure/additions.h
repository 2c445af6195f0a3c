/* What extensions add to the metrics. See sim/base/extensions.h. */
#ifndef SIM_MEASURE_ADDITIONS_H
#define SIM_MEASURE_ADDITIONS_H

#include "sim/base/extensions.h"
#include "sim/measure/measure.h"
#include "sim/measure/metric.h"

struct ages;
struct pass;

enum metric_owner { METRIC_OF_RUN, METRIC_OF_ENDPOINT, METRIC_OF_TABLE, METRIC_OF_SERVICE, METRIC_OF_POOL };

/* Metrics whose names begin with a name from the scenario. */
struct metric_table {
    const char *prefix; /* for people: "ENDPOINT." */
    const struct metric *rows;
    enum metric_owner owner;
};

/* Where such names come from. */
struct metric_scope {
    const struct service_design *design;
    const struct workload_config *workloads;
    uint32_t workload_count;
};

struct metric_addition {
    const struct metric_table *tables; /* ends with a NULL prefix */
    /* The row of a name, or NULL. Without a scope, it only looks at the form of the name. */
    const struct metric *(*find)(const struct metric_scope *scope, const char *name);
    void (*each)(const struct service_design *design, void (*visit)(void *context, const char *name), void *context);
    /* The value of the query's row or, if it has none, of a name that `find` knows. False: it has no value. */
    bool (*value)(const struct query *query, double *value);
    /* Adds its own records from before that time to the pass's tally. SIM_NEVER: the run has ended, so all the rest. */
    void (*take_records)(struct pass *pass, const struct measures *measures, sim_time before);
    /* These two add the messages that systems send to each other: for value_messages, and for value_delivery. */
    void (*count_messages)(const struct query *query, uint32_t *count, uint32_t *wanted);
    void (*add_ages)(const struct query *query, struct ages *ages);
    /* The share of the node's threads that requests held in the period; 0 if it has no limit on threads. */
    double (*threads_busy)(const struct cluster *cluster, node_id node, struct interval period);
};
extern const struct metric_addition *const metric_additions[];

const struct metric *metric_find_added(const struct metric_scope *scope, const char *name);
bool metric_is_added(const char *name); /* the core has its row, but an extension computes it */
enum metric_owner metric_owner_of(const struct metric *row);

#endif
