/* The charts of many runs, one function each: they draw into `area`, or say that there is nothing to show. */
#ifndef VIZ_CHARTS_MANY_CHARTS_MANY_H
#define VIZ_CHARTS_MANY_CHARTS_MANY_H

#include "viz/canvas/canvas.h"
#include "viz/charts/chart.h"
#include "viz/many/many.h"

typedef void (*many_chart)(struct canvas *canvas, struct rect area, const struct many *many,
                           const struct many_choice *choice);

/* Means over a varied parameter: one panel per metric, and one line for each combination of the other parameters,
 * with 95% bands. */
void sweep_draw(struct canvas *canvas, struct rect area, const struct many *many, const struct many_choice *choice);
/* The mean of one metric over two varied parameters. */
void heat_map_draw(struct canvas *canvas, struct rect area, const struct many *many, const struct many_choice *choice);
/* Latency against staleness or availability, or the two requested metrics; the front is marked. */
void pareto_draw(struct canvas *canvas, struct rect area, const struct many *many, const struct many_choice *choice);
/* PACELC: availability on the worst side of a partition, and latency and staleness without one. */
void pacelc_many_draw(struct canvas *canvas, struct rect area, const struct many *many,
                      const struct many_choice *choice);
/* Compares designs, or points of a sweep: one panel per metric, with means and their intervals. */
void designs_draw(struct canvas *canvas, struct rect area, const struct many *many, const struct many_choice *choice);
/* Distribution of one metric over the seeds, with its 95% band; by default, the election time. */
void over_seeds_draw(struct canvas *canvas, struct rect area, const struct many *many,
                     const struct many_choice *choice);

/* ---- Shared by these charts ---- */

enum { MANY_PANELS = 6 };

/*
 * Splits an area into `count` equal panels, side by side or stacked, whichever fits best. No panel is higher than
 * `most`.
 */
void many_panels(struct rect area, uint32_t count, double most, struct rect *panels);

/* How many of `count` panels fit. Stacked panels each need a minimum height to be useful. */
uint32_t many_panels_most(struct rect area, uint32_t count);

/* An axis for all means and intervals of a metric within `low`..`high`. It starts at 0 if that leaves enough detail,
 * and is logarithmic over more than a decade and a half. If `does_not_start_at_0` is set, a note has to say so. */
struct chart_axis many_axis_for(const struct many_metric *metric, const char *title, double low, double high,
                                bool *does_not_start_at_0);

/* Finds the smallest and largest finite interval ends. Returns false if there is no value. */
bool many_range(const struct many *many, const struct many_metric *metric, double *low, double *high);

/* "stale reads during a partition"; the whole run goes without saying. A title begins with a capital. */
void many_name(const struct many_metric *metric, char *text, size_t size);
void many_title(const struct many_metric *metric, char *text, size_t size);

/* Formats a value as "3.2 ms, 95%: 3.1 ms to 3.4 ms, 20 runs". */
void many_value_text(const struct many_metric *metric, const struct many_value *value, char *text, size_t size);

/* The reason why there is nothing to show. */
const char *many_why_empty(const struct many_choice *choice);

#endif
