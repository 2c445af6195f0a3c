/*
 * Reduces many samples to what a column of pixels can show without distortion: the minimum, the maximum and exact
 * quantiles of the samples in each column. An average would hide the one slow operation that matters.
 */
#ifndef VIZ_CANVAS_REDUCE_H
#define VIZ_CANVAS_REDUCE_H

#include <stddef.h>
#include <stdint.h>

struct sample {
    double at, value;
};

struct column {
    uint32_t count; /* number of samples; if 0, the rest is undefined */
    double least, p50, p99, most;
};

/*
 * Reduces the samples to `columns` columns of equal width over from..until. A sample at `until` belongs to the last
 * column; samples outside the range are left out. free() the result.
 */
struct column *reduce_samples(const struct sample *samples, size_t count, double from, double until, uint32_t columns);

/*
 * Up to `most` time slices of `seconds` each, starting at 0. Slices end at round times, so that an event at a round
 * time does not affect the slice before it. If `length` is not round, the last slice extends beyond it.
 */
struct slices {
    double seconds;
    uint32_t count;
};
struct slices slices_of(double length, double most);
/* The part of `length` that falls into a slice. NAN if the last slice is too short for a meaningful rate. */
double slice_length(struct slices slices, uint32_t index, double length);

/* The share-th quantile of ascending values: the smallest value that covers at least that share of them. */
double quantile_at(const double *ascending, size_t count, double share);

void sort_numbers(double *numbers, size_t count);

/*
 * Moves labels with preferred positions `at` (in any order) so that they are at least `spacing` apart and within
 * low..high, each as close to its preferred position as the others allow. If there is not enough room, the last labels
 * are dropped, and their positions become NAN.
 */
void place_labels(double *at, uint32_t count, double spacing, double low, double high);

#endif
