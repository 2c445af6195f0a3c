/* Additional metrics of a run, for studies of the statistics themselves. */
#ifndef SIM_STUDY_SWEEP_STUDY_METRICS_H
#define SIM_STUDY_SWEEP_STUDY_METRICS_H

#include "sim/run/run.h"

struct study_metric {
    const char *name;
    /* Calls `add` with the name and value of each result. */
    void (*measure)(const struct run *run, void (*add)(void *context, const char *name, double value), void *context);
};

extern const struct study_metric study_metrics[]; /* ends with a NULL name */

const struct study_metric *study_metric_find(const char *name); /* NULL: there is none of that name */

#endif
