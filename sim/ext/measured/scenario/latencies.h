/* Measured durations from files of other tools. A file has single values (k6's JSON and CSV, tables), quantiles (wrk,
 * hey, fio, tables of percentiles, summaries of k6 and Prometheus, HdrHistogram's percentile output) or a histogram
 * (HdrHistogram's log, Prometheus).
 *
 * Quantiles and histograms do not show how values are distributed between two points, so we assume an even spread.
 * Failed requests are left out where the file tells them apart. */
#ifndef SIM_SCENARIO_MEASURED_LATENCIES_H
#define SIM_SCENARIO_MEASURED_LATENCIES_H

#include "sim/base/text.h"

#include <stdint.h>

enum { LATENCIES_MOST = 100000000, LATENCIES_KEPT = 10000 };

/* What the scenario says about the file. Each field may be NULL. */
struct latencies_wish {
    const char *column; /* name of a table's column */
    const char *metric; /* name of a metric of k6 (default http_req_duration) or Prometheus, or an operation of fio */
    const char *unit;   /* unit for numbers that have none: "ms" */
};

/* A point of the cumulative distribution. */
struct latency_point {
    double share;     /* share of the values that are at most `value` */
    double value;     /* ns */
    bool is_measured; /* the file gives this value as a quantile */
};

struct latencies {
    const char *format; /* "k6's JSON" */
    char source[200];   /* column, metric or series; may be empty */
    uint64_t count;     /* number of measured values; 0: the file does not say */
    int64_t *values;    /* samples in ascending order, ns; only if the file has individual values */
    uint32_t value_count;
    struct latency_point *points; /* ascending; only if the file has no individual values */
    uint32_t point_count;
    struct text notes;     /* what was left out or assumed: a sentence on each line */
    uint32_t line, column; /* of the error, from 1 */
};

/* Reads a file's text, which ends with its only NUL. On failure, returns false with a message in `error`. */
bool latencies_read(const char *text, size_t length, const struct latencies_wish *wish, struct latencies *to,
                    struct text *error);

/* Whether the file gives this quantile, to within 1%. If so, it is stored in `ns`. */
bool latencies_measured(const struct latencies *latencies, double share, double *ns);

/* Returns up to LATENCIES_KEPT equally likely values, ascending; free() the result. */
int64_t *latencies_values(const struct latencies *latencies, uint32_t *count);

void latencies_free(struct latencies *latencies);

#endif
