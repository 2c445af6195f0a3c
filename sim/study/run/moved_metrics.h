/* The metrics that differ between two runs, the most important first. */
#ifndef SIM_STUDY_RUN_MOVED_METRICS_H
#define SIM_STUDY_RUN_MOVED_METRICS_H

#include "sim/study/run/run.h"

enum { MOVED_METRICS = 12 };

struct moved_metric {
    const char *name; /* owned by the first run */
    bool has[2];
    double values[2];
};

struct moved_metrics {
    struct moved_metric items[MOVED_METRICS];
    uint32_t count;
    uint32_t total; /* all metrics that moved, including those that do not fit into `items` */
};

/* Metrics of both whole runs that differ by at least a hundredth. First come those with an expectation in the first
 * scenario, then what clients see, what happens in systems, and the others; within each group, those that moved most.
 */
void moved_metrics_find(const struct run *a, const struct run *b, struct moved_metrics *moved);

/* Whether the second value is "better" or "worse"; "" if neither applies. */
const char *moved_metric_direction(const struct moved_metric *metric);

#endif
