/* What a sweep keeps of a run, with the same names and values as in the run's summary. */
#ifndef SIM_STUDY_SWEEP_RECORD_H
#define SIM_STUDY_SWEEP_RECORD_H

#include "sim/report/findings/finding_list.h"
#include "sim/run/run.h"

/* Further metrics of a run, which the caller of a sweep computes. */
struct study_metric {
    const char *name;
    /* Calls `add` with the name and value of each result. */
    void (*measure)(const struct run *run, void (*add)(void *context, const char *name, double value), void *context);
};

struct record_metric {
    const char *name, *window;
    double value;     /* NaN: no samples */
    double low, high; /* its ends (sim/judge/bounds.h) */
};

struct record_check {
    /* "check", "expectation", "gone" (once more an expectation whose effect is gone), "pacelc" (a label of the run),
     * "hanging" (the metrics leave out requests that hang at the end), "finding" or "service" (the last two have JSON
     * as their detail) */
    const char *kind;
    /* "linearizable", "write.availability in cut >= 0.9"; with several systems "store: log-matching". */
    const char *name;
    const char *verdict;
    const char *detail;
    double at_s; /* NaN: does not apply */
};

struct record {
    uint64_t point, seed;
    const char *verdict; /* "holds", "violated", "inconclusive", or "crashed" */
    const char *detail;  /* description of a crash */
    uint64_t trace_hash, events;
    double simulated_s;
    struct record_metric *metrics;
    uint32_t metric_count;
    struct record_check *checks;
    uint32_t check_count;
    char *bytes; /* the text that the names point into, if the record was read; free with record_free */
};

/* Writes the record of a finished run, as text that point_read reads back exactly. `kept` is a NULL-terminated list of
 * the metrics to write, or NULL for all. `extra` is an additional study metric for the window "all", or NULL. */
void point_write(struct run *run, uint64_t point, const char *const *kept, const struct study_metric *extra,
                 struct text *out);

/* Adds the availability, median and p99 of each kind of request for the clients of each region, if there are several.
 * Their windows are named like "cut from us-west". */
#define RECORD_FROM_REGION " from "
#define RESTATING_WINDOWS                                                                                              \
    "partition healing connected" /* left out: those of the faults, and "normal", say the same                         \
                                   */
void point_write_regions(const struct run *run, struct text *out);

/* Adds write.lost once more, with the losses that later writes hide (sim/judge/hidden_loss.h). */
#define RECORD_UNCOVERED "runs whose clients stop at the fault"
void point_write_covered_loss(const struct run *run, struct text *out);

struct findings;
struct run_finding;
void point_write_findings(const struct findings *findings, struct text *out);
bool record_read_finding(const char *detail,
                         struct run_finding *finding); /* of a row "finding"; false: it is damaged */

/* The row "service" has what plots need of the table of service. Reading returns false if it is damaged. */
struct run_cells;
void point_write_cells(const struct run_cells *cells, struct text *out);
bool record_read_cells(const char *detail, struct run_cells *cells);

/* Adds the periods of faults and phases in the table of service, as metrics: the stop as "outage.longest", and for each
 * cell its stop and its availability. Their windows are named like "table period 1 from us-west". */
#define RECORD_TABLE "table period "
#define RECORD_FOREIGN ", for foreign keys"
void point_write_table(const struct scenario *scenario, const struct run_cells *cells, struct text *out);
/* Adds what the posts of a feed's celebrities and of its other users cost, without a fault. A mean over all posts would
 * drown the few of celebrities. */
#define RECORD_CELEBRITY_WRITES "feed.celebrities.writes.mean"
#define RECORD_AUTHOR_METRICS                                                                                          \
    RECORD_CELEBRITY_WRITES " feed.celebrities.delivery.time.p50 feed.others.writes.mean "                             \
                            "feed.others.delivery.time.p50"
void point_write_authors(const struct scenario *scenario, const struct run_cells *cells, struct text *out);
bool record_is_of_table(const char *window);

/* False if the text is not a record. */
bool point_read(const char *bytes, size_t length, struct record *record);
void record_free(struct record *record);

/* The evidence in the detail of a row "pacelc". False for the rows of earlier versions, which kept none. */
struct pacelc_evidence;
bool record_read_evidence(const char *detail, struct pacelc_evidence *evidence);

/* The value of a metric in a window; NaN if it has none. */
double record_value(const struct record *record, const char *metric, const char *window);

#endif
