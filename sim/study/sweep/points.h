/* Summarises the runs of a sweep for each point of its grid. */
#ifndef SIM_STUDY_SWEEP_POINTS_H
#define SIM_STUDY_SWEEP_POINTS_H

#include "sim/check/consistency/pacelc.h"
#include "sim/format/json_write.h"
#include "sim/judge/bounds.h"
#include "sim/report/findings/finding_list.h"
#include "sim/statistics/statistics.h"
#include "sim/study/sweep/store.h"

#define POINTS_LEVEL 0.95 /* confidence level of all intervals */

enum { POINTS_FAILING_KEPT = 1000 };

struct point_metric {
    char *name, *window;
    double *values;       /* one for each run that has the metric, ascending */
    double *lows, *highs; /* their ends (sim/judge/bounds.h), each ascending too */
    size_t count;
    uint64_t without; /* runs without samples of the metric */
    struct estimate mean;
};

struct point_check {
    char *kind, *name;
    /* Numbers of runs; inconclusive runs count as judged, but not as held. For "pacelc": runs with this label, and all
     * runs. */
    uint64_t held, judged;
    uint64_t gone; /* of `held`: runs that no longer show this effect */
    struct estimate share;
};

/* The evidence of all runs with a partition, for the one PACELC label of a system. */
struct point_label {
    char *system;
    struct pacelc_evidence evidence;
};

struct point_summary {
    uint64_t point;
    uint64_t runs, holds, violated, inconclusive, crashed;
    struct point_metric *metrics; /* in the order of names, then windows */
    uint32_t metric_count;
    struct point_check *checks;
    uint32_t check_count;
    struct point_label *labels;
    uint32_t label_count;
    struct findings *findings; /* from findings_copy; empty if the runs did not look for any */
    uint64_t *failing;         /* the first seeds whose run did not hold, ascending */
    uint32_t failing_count;
};

/* All points that have runs; `*summaries` is freed with points_free. */
bool points_read(struct store *store, struct point_summary **summaries, uint64_t *count, struct text *error);
void points_free(struct point_summary *summaries, uint64_t count);

const struct point_metric *points_metric(const struct point_summary *summary, const char *name, const char *window);

/* Statistics of the metric's low ends, and of its high ends. */
struct bounds points_mean_bounds(const struct point_metric *metric);
struct bounds points_quantile_bounds(const struct point_metric *metric, double share);
/* The confidence interval of the mean, for any values between the ends. */
struct estimate points_mean_interval(const struct point_metric *metric);

/* Writes one JSON object for all points, ended by a line break: {"schema": 1, "scenario", "version", "commit", "level",
 * "points":
 * [{"point", "parameters", "runs", "holds", ..., "metrics": {NAME: {WINDOW: {"runs", "mean", "low", "high", "stddev",
 * "min", "p50": [value, low, high], "p90", "p99", "max"}}}, "checks": [...], "failing": [{"seed", "replay"}]}]}. */
void points_json(struct store *store, const struct grid *grid, const struct point_summary *summaries, uint64_t count,
                 struct text *out);

/* Writes the member "bounds", with both ends of the mean, if they differ. */
void points_put_bounds(const struct point_metric *metric, struct json_writer *json);

/* Writes a list with the one label of each system. */
void points_put_labels(const struct point_summary *summary, const char *key, struct json_writer *json);

/* The command that repeats a run. */
void points_replay(struct store *store, const struct grid *grid, uint64_t point, uint64_t seed, struct text *out);

/* Writes one line per run: point, its parameters, seed, verdict, trace_hash, then a column per metric, "name" or
 * "name@window".
 */
bool points_csv(struct store *store, const struct grid *grid, struct text *out, struct text *error);

#endif
