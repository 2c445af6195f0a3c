/* Prints the results of a sweep: by point, or one metric per line. Shared by sweep, merge and query. */
#ifndef SIM_COMMAND_SWEEP_POINTS_SHOW_H
#define SIM_COMMAND_SWEEP_POINTS_SHOW_H

#include "sim/command/base/command.h"
#include "sim/study/sweep/points.h"

struct points_view {
    const char *const *metrics; /* the requested metrics; none: a default selection */
    uint32_t metric_count;
    const char *window; /* "all" */
};

/*
 * Prints one paragraph per point or, if metrics are requested, one line per point and metric. Prints a message on
 * stderr and returns false if a requested metric has no values.
 */
bool points_show(struct store *store, const struct grid *grid, const struct point_summary *summaries, uint64_t count,
                 const struct points_view *view, FILE *to);

/* Prints how many runs failed, and how to see the first one; nothing if all hold. */
void points_show_failing(struct store *store, const struct grid *grid, const struct point_summary *summaries,
                         uint64_t count, FILE *to);

/* The exit status for all runs together. */
enum exit_status points_status(const struct point_summary *summaries, uint64_t count);

/* If runs of the sweep are missing, lists them on stderr and returns EXIT_INCONCLUSIVE. */
enum exit_status points_tell_gaps(struct store *store, struct text *error);

/* Reads the parameter grid of the sweep in a store. */
bool points_grid(struct store *store, struct grid *grid, struct text *error);

/* Prints the results in the requested form: `csv` is a file or NULL; `json` prints JSON instead of text. Returns the
 * exit status of the runs. */
enum exit_status points_report(const char *command, struct store *store, const struct points_view *view, bool json,
                               const char *csv);

/* Prints the runs' PACELC labels, and what decides them; nothing if there was no partition. */
void points_show_pacelc(const struct point_summary *summary, const char *indent, FILE *to);

struct phrase points_mean_words(const struct point_metric *metric); /* "4.1 ms", or its ends: "68% to 100%" */

#endif
