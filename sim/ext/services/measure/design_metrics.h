/* The metrics of a design. Their names come from the scenario:
 *
 *   get.latency.p99, api/get.age.p99   an endpoint, with any metric of an operation or of `endpoint_metrics`
 *   db.items/read.throughput           a table, topic or provider
 *   api/threads.wait.p99               a service
 *   api/db.pool.wait.p99               a pool of a service */
#ifndef SIM_MEASURE_DESIGNS_DESIGN_METRICS_H
#define SIM_MEASURE_DESIGNS_DESIGN_METRICS_H

#include "sim/ext/services/design/design.h"
#include "sim/measure/measure.h"

/* Each ends with a NULL name. Their rows have no `value`. */
extern const struct metric endpoint_metrics[], table_metrics[], service_metrics[], pool_metrics[];

/* The row for a name without its prefix, if the name has the form of one of these metrics; otherwise NULL. */
const struct metric *design_metric_row(const char *name);

/* A metric's name, resolved. */
struct design_metric {
    const struct metric *table, *row; /* `table` is one of the four above, or operation_metrics */
    struct endpoint_choice endpoint;
    uint32_t workload;       /* for an endpoint: the workload that the prefix names, or DESIGN_NONE */
    uint32_t subject;        /* the table, the service's system, or journal_pool */
    const uint32_t *region;  /* for an endpoint: that of its clients; NULL: all */
    struct cut_off *cut_off; /* as in struct query */
};

/* False: the design has no such metric. */
bool design_metric_find(const struct service_design *design, const struct workload_config *workloads,
                        uint32_t workload_count, const char *name, struct design_metric *metric);
/* Calls `visit` with the name of each metric that applies to the design. */
void design_metrics_each(const struct service_design *design, void (*visit)(void *context, const char *name),
                         void *context);

/* ---- metric_design.c ---- */
struct design_results; /* computed on first use */
bool design_metric_value(const struct measures *measures, const struct design_metric *metric,
                         const struct window *window, double *value);
/* A row of operation_metrics, for the polls, acknowledgements or handlers of the services that consume. */
bool design_consumers_value(const struct measures *measures, const struct metric *row, enum operation_kind kind,
                            const struct window *window, double *value);
void design_results_free(struct design_results *results);

/* True for "effect.lost" of a table that no endpoint always leads to. It is 0 in every run, so a bound on it proves
 * nothing. `design` may be NULL. */
bool design_metric_is_vacuous(const struct service_design *design, const char *name);

/* `argument` of a row is what it measures, plus a permille, DESIGN_MEAN or DESIGN_RATE. */
enum { DESIGN_MEAN = 1001, DESIGN_RATE, DESIGN_STATISTICS = 1 << 10 };
enum design_quantity {
    DESIGN_AGE = 0,
    DESIGN_REJECTED = 1 * DESIGN_STATISTICS,
    DESIGN_READS = 2 * DESIGN_STATISTICS,
    DESIGN_WRITES = 3 * DESIGN_STATISTICS,
    DESIGN_DELAY = 4 * DESIGN_STATISTICS,
    DESIGN_LOST = 5 * DESIGN_STATISTICS,
    DESIGN_REPEATED = 6 * DESIGN_STATISTICS,
    DESIGN_BACKLOG = 7 * DESIGN_STATISTICS,
    DESIGN_THREAD_WAIT = 8 * DESIGN_STATISTICS,
    DESIGN_CONSUMERS = 9 * DESIGN_STATISTICS,
    DESIGN_POOL_WAIT = 10 * DESIGN_STATISTICS,
    DESIGN_EFFECTS = 11 * DESIGN_STATISTICS,
    DESIGN_STALENESS = 12 * DESIGN_STATISTICS,
    DESIGN_BEHIND = 13 * DESIGN_STATISTICS,
    DESIGN_STALE = 14 * DESIGN_STATISTICS,
    DESIGN_JUDGED = 15 * DESIGN_STATISTICS,
    DESIGN_LOST_UPDATES = 16 * DESIGN_STATISTICS,
    DESIGN_COUNTER_SUM = 17 * DESIGN_STATISTICS,
    DESIGN_COUNTER_MIN = 18 * DESIGN_STATISTICS
};

#endif
