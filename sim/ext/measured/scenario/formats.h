/* Shared by the readers of the formats of measured durations. */
#ifndef SIM_SCENARIO_MEASURED_FORMATS_H
#define SIM_SCENARIO_MEASURED_FORMATS_H

#include "sim/ext/measured/scenario/latencies.h"

#define LATENCIES_UNITS "\"unit\" in the scenario: \"ns\", \"us\", \"ms\" or \"s\""

struct latencies_reading {
    const char *original;
    char *text; /* a copy, which the reader of its format may split in place */
    size_t length;
    const struct latencies_wish *wish;
    bool uses_column, uses_metric, uses_unit; /* which wishes mean something for this file */
    uint64_t failed;                          /* requests that were left out */
    struct latencies *to;
    struct text *error;
};

/* Keeps the first error, and returns false. `at` points into the reading's text; NULL: the whole file. */
bool latencies_fail(struct latencies_reading *reading, const char *at, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
bool latencies_has_failed(const struct latencies_reading *reading);
uint32_t latencies_line_of(const struct latencies_reading *reading, const char *at);
/* Whether a word is among `words`, which are in lower case. Its case does not count, nor do spaces and - _ . : */
bool latencies_is_among(const char *words, const char *word);
/* Parses a number in the given unit, or a duration with its own unit. Returns false, without a message, if the text is
 * neither, or is negative. */
bool latencies_time(const char *text, double unit_ns, double *ns);
double latencies_unit(const char *name); /* length of the unit in ns; 0: there is no such unit */
/* The unit that the scenario gives, or else `stated`, which is that of the file; 0: neither has one. */
double latencies_unit_or(struct latencies_reading *reading, double stated);
const char *latencies_k6_metric(struct latencies_reading *reading);
/* Whether a column or label of this name holds a request's status, and whether a status means that it failed. */
bool latencies_is_status_name(const char *name);
bool latencies_is_failure(const char *status);
/* The same for gRPC, whose statuses are names or small numbers. */
bool latencies_is_grpc_failure(const char *name, const char *status);
/* Says that the durations include failed requests, which the file only counts. */
void latencies_note_failures(struct latencies_reading *reading, uint64_t count);
void latencies_add_value(struct latencies_reading *reading, double ns);
void latencies_add_point(struct latencies_reading *reading, const char *at, struct latency_point point);

void latencies_sort_points(struct latency_point *points, uint32_t count); /* by share */

/* What a summary says besides its quantiles, in ns; negative: not given. */
struct latency_summary {
    double least, most, mean, deviation;
};

/* Adds estimated points below the first quantile and above the last, which agree with the summary. */
void latencies_estimate_ends(struct latencies_reading *reading, struct latency_summary summary);

/* Each function returns true if the text is in its format, even if reading it failed. */
bool latencies_read_fio(struct latencies_reading *reading);
bool latencies_read_prometheus(struct latencies_reading *reading);
bool latencies_read_k6(struct latencies_reading *reading); /* any other JSON object */
bool latencies_read_percentiles(struct latencies_reading *reading);
bool latencies_read_metrics_page(struct latencies_reading *reading);
bool latencies_read_wrk(struct latencies_reading *reading);
bool latencies_read_hey(struct latencies_reading *reading);
bool latencies_read_hdr_log(struct latencies_reading *reading);
void latencies_read_table(struct latencies_reading *reading); /* any other text */

#endif
