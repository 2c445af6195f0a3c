/* PACELC as a plot in two halves. P: the share of requests served during a partition. E: the latency of reads
 * without a partition, and how many were stale. */
#ifndef VIZ_CHARTS_PACELC_PLOT_H
#define VIZ_CHARTS_PACELC_PLOT_H

#include "viz/run/facts.h"

#include "viz/canvas/canvas.h"

struct pacelc_mark {
    const char *name;
    struct fact_range served;  /* share served during a partition */
    struct fact_range stale;   /* share of stale reads, without a partition */
    struct fact_range latency; /* in seconds, without a partition */
    bool is_aside;             /* a partition side other than the worst-served one; drawn hollow */
};

struct pacelc_plot {
    const char *note;                  /* explains the marks and lines */
    const char *latency;               /* "read p50" */
    const struct pacelc_mark *served;  /* the left half */
    const struct pacelc_mark *without; /* the right half */
    uint32_t served_count, without_count;
    const char *why_empty;                /* shown if there is no mark */
    const char *partition_why, *else_why; /* explanations for a single run, shown below; or NULL */
};

void pacelc_plot(struct canvas *canvas, struct rect area, const struct pacelc_plot *plot);

#endif
