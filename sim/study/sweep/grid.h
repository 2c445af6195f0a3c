/* The parameter points of a sweep: a full grid of values for paths of the scenario. */
#ifndef SIM_STUDY_SWEEP_GRID_H
#define SIM_STUDY_SWEEP_GRID_H

#include "sim/base/text.h"

#include <stdint.h>

enum { GRID_MOST_AXES = 16, GRID_MOST_VALUES = 10000, GRID_MOST_POINTS = 10000000 };

struct axis {
    char *path;    /* "systems.store.params.heartbeat" */
    char **values; /* in the form that --set accepts */
    uint32_t count;
};

/* The points are numbered from 0, and the first axis changes slowest. A zeroed grid has one point, without changes. */
struct grid {
    struct axis axes[GRID_MOST_AXES];
    uint32_t axis_count;
};

/* Adds an axis. "path=a,b,c" lists values; commas inside brackets, braces and quotes do not separate them.
 * "path=1ms..100ms:20:log" gives 20 values from 1 ms to 100 ms, evenly spaced on a logarithmic scale (linear without
 * ":log"). "path=1..5" gives whole numbers. On failure, returns false with a one-line message in `error`. */
bool grid_add(struct grid *grid, const char *text, struct text *error);

/* Adds the axes of "vary" from the JSON text of a scenario, if it has any. */
bool grid_add_scenario(struct grid *grid, const char *json, struct text *error);

/* Reads what grid_write wrote. */
bool grid_read(struct grid *grid, const char *json, struct text *error);

/* {"path": ["value", ...], ...} */
void grid_write(const struct grid *grid, struct text *out);

void grid_free(struct grid *grid);

uint64_t grid_point_count(const struct grid *grid);
const char *grid_value(const struct grid *grid, uint64_t point, uint32_t axis);

/* Returns the `count` entries of `sets`, followed by "path=value" for every axis, in the form that scenario_options
 * takes. Free with grid_free_sets. */
const char **grid_sets(const struct grid *grid, uint64_t point, const char *const *sets, uint32_t count);
void grid_free_sets(const struct grid *grid, const char **sets, uint32_t count);

#endif
