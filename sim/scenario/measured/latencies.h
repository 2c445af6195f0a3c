/* Measured durations from files of other tools.
 *
 * values k6 (JSON and CSV), tables with a named column quantiles wrk --latency, HdrHistogram's percentile output,
 * summaries in Prometheus histograms HdrHistogram's log (V2, compressed), histograms in Prometheus
 *
 * Quantiles and histograms do not show how values are distributed between two points, so we assume an even spread. */
#ifndef SIM_SCENARIO_MEASURED_LATENCIES_H
#define SIM_SCENARIO_MEASURED_LATENCIES_H

#include "sim/base/text.h"

#include <stdint.h>

enum { LATENCIES_MOST = 100000000, LATENCIES_KEPT = 10000 };

/* What the scenario says about the file. Each field may be NULL. */
struct latencies_wish {
    const char *column; /* name of a table's column */
    const char *metric; /* name of a k6 metric; default http_req_duration */
    const char *unit;   /* unit for numbers that have none: "ms" */
};

/* A point of the cumulative distribution. */
struct latency_point {
    double share; /* share of the values that are at most `value` */
    double value; /* ns */
};

struct latencies {
    const char *format; /* "k6's JSON" */
    char source[80];    /* column, metric or series; may be empty */
    uint64_t count;     /* number of measured values; 0: the file does not say */
    int64_t *values;    /* samples in ascending order, ns; only if the file has individual values */
    uint32_t value_count;
    struct latency_point *points; /* ascending; only if the file has no individual values */
    uint32_t point_count;
};

/* Reads a file's text, and modifies it. On failure, returns false with a message in `error` and the line number in
 * `line`. */
bool latencies_read(char *text, size_t length, const struct latencies_wish *wish, struct latencies *to,
                    struct text *error, uint32_t *line);

/* Returns up to LATENCIES_KEPT equally likely values, ascending; free() the result. */
int64_t *latencies_values(const struct latencies *latencies, uint32_t *count);

void latencies_free(struct latencies *latencies);

/* ---- For the readers of the formats ---- */

struct latencies_reading {
    char *text;
    size_t length;
    const struct latencies_wish *wish;
    struct latencies *to;
    struct text *error;
    uint32_t line; /* line of the error */
    uint32_t capacity;
};

bool latencies_fail(struct latencies_reading *reading, uint32_t line, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Parses a number in the given unit, or a duration with its own unit. Returns false, without a message, if the text is
 * neither, or is negative. */
bool latencies_time(const char *text, double unit_ns, double *ns);
double latencies_unit(const char *name); /* length of the unit in ns; 0: there is no such unit */
void latencies_add_value(struct latencies_reading *reading, double ns);
void latencies_add_point(struct latencies_reading *reading, double share, double ns);

/* Each function returns true if the text is in its format, even if reading it failed; errors are then stored in the
 * reading. */
bool latencies_read_wrk(struct latencies_reading *reading);
bool latencies_read_percentiles(struct latencies_reading *reading);
bool latencies_read_hdr_log(struct latencies_reading *reading);
bool latencies_read_json(struct latencies_reading *reading);
void latencies_read_table(struct latencies_reading *reading); /* reads any other text */

#endif
