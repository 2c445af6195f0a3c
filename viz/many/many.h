/* The data for pictures of many runs: the points of a sweep, or compared designs, with the metrics of their runs.
 * Plain data, read from a sweep's results or from the JSON of a comparison, or made by hand in tests. */
#ifndef VIZ_MANY_MANY_H
#define VIZ_MANY_MANY_H

#include "sim/base/arena.h"
#include "sim/base/text.h"
#include "sim/format/format_value.h"
#include "sim/report/findings/finding_list.h"

#include <stdint.h>

struct choice;
struct model_list;
struct store;

struct many_axis {     /* a setting that varies between points */
    const char *path;  /* "systems.store.params.w" */
    const char *name;  /* the last part of the path: "w" */
    const char *label; /* for readers: "disk sync time of store" */
    const char **texts;
    double *numbers; /* the values as numbers; all NAN if they are not quantities with the same unit */
    enum unit unit;
    uint32_t count;
};

enum { MANY_MOST_AXES = 16 };

struct many_value { /* a metric at one point */
    size_t runs;    /* number of runs with a value; if 0, the rest is undefined */
    double mean;
    double low, high;     /* 95% interval of the mean; infinite if there is only one run */
    const double *values; /* one per run, ascending; NULL: unknown */
    size_t pairs;         /* number of seeds shared with the first point; 0: the difference is unknown */
    double difference, difference_low, difference_high; /* difference from the first point, seed by seed */
    bool is_different;                                  /* the interval of the difference excludes 0 */
};

struct many_metric {
    const char *name, *window;
    const char *words; /* a model's own words for it; NULL: they follow from its name */
    enum unit unit;
    bool more_is_better;
    struct many_value *values; /* by point */
};

struct many_check { /* a check's results at one point */
    const char *name;
    uint64_t held, judged;
    double share, low, high; /* Wilson's interval */
};

struct many_label { /* a PACELC label */
    const char *system, *label;
    uint64_t runs; /* number of runs with this label */
};

struct many_failure {
    uint64_t seed;
    const char *replay;
};

struct many_point {
    const char *name; /* "w=2, r=1", preceded by its path if there are several scenarios; "" if nothing varies */
    uint64_t number;  /* in the grid of a sweep */
    uint32_t *places; /* for each axis, the index of this point's value; NULL for designs */
    uint64_t runs, holds, violated, inconclusive, crashed;
    bool is_dominated; /* another design is better in one metric and no worse in the other */
    const struct many_check *checks;
    uint32_t check_count;
    const struct many_label *labels; /* in the order of systems */
    uint32_t label_count;
    const char *pooled_label; /* of the first system, from the evidence of all runs; NULL: older results lack it */
    const struct many_failure *failures;
    uint32_t failure_count;
    const struct findings *findings; /* NULL: they were not stored */
};

struct many {
    const char *title;             /* the scenario's title; for designs, "N designs" */
    const char *question, *answer; /* the scenario's question and answer, or NULL */
    const char *source;            /* describes the runs: "20 runs at each of 6 points" */
    struct many_axis *axes;
    uint32_t axis_count;
    struct many_point *points; /* the last axis changes fastest */
    uint32_t point_count;
    struct many_metric *metrics;
    uint32_t metric_count;
    bool has_front;                /* is_dominated has been computed */
    const char *const *objectives; /* the metrics that decide the front */
    uint32_t objective_count;
    const struct choice *overview; /* of designs by region, for a report; not owned. NULL: none */
    struct choice *table;          /* of the first DESIGNS_MOST points; NULL: the results have none */
    struct arena arena;            /* owns all of this memory */
};

/* Reads a sweep's results. On failure, returns NULL with a message that ends with a line break. */
struct many *many_of_store(struct store *store, struct text *error);

/* Reads the output of `spacelike compare --json`. If the text is something else, returns NULL with messages that call
 * it `name`. */
struct many *many_of_comparison(const char *name, const char *json, struct text *error);

/* "disk sync time of store" for "systems.store.disk.sync". */
const char *many_label_of(struct many *many, const char *path);

/* Takes words for the times that models measure from their descriptions: "median time until a page arrives". */
void many_take_words(struct many *many, const struct model_list *models);

/* Sets the table of a sweep, if the store has its cells and its scenario can still be read. */
void many_take_table(struct many *many, struct store *store, const struct model_list *models);
/* What the metrics tell of the table, for results without one. Free it with choice_free. */
struct choice *many_table_of_metrics(const struct many *many);

struct many *many_new(void);
void many_free(struct many *many);

/* NULL: there is no metric of that name in that window. */
const struct many_metric *many_metric(const struct many *many, const char *name, const char *window);

/* The point with these indices on all axes; UINT32_MAX: it has no runs. */
uint32_t many_point_at(const struct many *many, const uint32_t *places);

/* The number of runs, over all points, that have a value for the metric. */
size_t many_metric_runs(const struct many *many, const struct many_metric *metric);

/* ---- Selection ---- */

/* What the user requested. An all-zero struct gives the default selection. */
struct many_choice {
    const char *const *metrics;
    uint32_t metric_count;
    const char *window; /* NULL: "all" */
};

/*
 * Chooses the metrics to show: the requested ones, or else the commonly used ones, starting with those that differ most
 * between the points. Returns their number, at most `most`.
 */
uint32_t many_choose(const struct many *many, const struct many_choice *choice, const struct many_metric **metrics,
                     uint32_t most);
/* The same, but without the usual metrics that stay as they are, unless all do. */
uint32_t many_choose_moved(const struct many *many, const struct many_choice *choice,
                           const struct many_metric **metrics, uint32_t most);
/* Whether the points differ visibly, and by more than chance. With one run each, they must differ by a tenth. */
bool many_metric_moves(const struct many *many, const struct many_metric *metric);
bool many_has_intervals(const struct many *many); /* some point has several runs */

/* The first metric of `names` (which ends with NULL) that at least one run has, whatever the workload's prefix;
 * NULL: none. */
const struct many_metric *many_first(const struct many *many, const char *const *names, const char *window);

#endif
