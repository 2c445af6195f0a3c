/* The metrics that differ between two runs, the most important first. */
#ifndef SIM_REPORT_MOVED_METRICS_H
#define SIM_REPORT_MOVED_METRICS_H

#include "sim/run/run.h"

enum { MOVED_METRICS = 12 };

struct moved_metric {
    const char *name; /* owned by the first run */
    bool has[2];
    bool has_direction; /* one direction is better, and no goal of the scenario says otherwise */
    double values[2];
};

struct moved_metrics {
    struct moved_metric items[MOVED_METRICS];
    uint32_t count;
    uint32_t total; /* all metrics that moved, including those that do not fit into `items` */
};

/* Finds the whole-run metrics that differ by at least 1%. Metrics with an expectation in the first scenario come first,
 * then client metrics, system metrics, and the rest. Within each group, the largest changes come first.
 * It leaves out the metrics for which `is_told` is true; that may be NULL. */
void moved_metrics_find(const struct run *a, const struct run *b, bool (*is_told)(const struct run *, const char *),
                        struct moved_metrics *moved);

/* Whether the second value is "better" or "worse"; "" if neither applies. */
const char *moved_metric_direction(const struct moved_metric *metric);

#endif
