/* Axes: the position of a value, and the ticks. */
#ifndef VIZ_CANVAS_AXIS_H
#define VIZ_CANVAS_AXIS_H

#include "sim/format/format_value.h"

#include <stdbool.h>
#include <stdint.h>

struct chart_axis {
    enum unit unit;
    bool is_log;
    double low, high;  /* low < high; both positive if is_log */
    const char *title; /* what it shows; the unit is on the ticks */
};

enum { AXIS_MOST_TICKS = 128 };

struct tick {
    double value;
    bool is_major; /* has a label */
    char label[AXIS_LABEL_BYTES];
};

/* An axis from exactly low to high; if they are equal, it is widened. */
struct chart_axis axis_exact(enum unit unit, const char *title, double low, double high);
/* From 0 (or from `low` if that is negative) to a round number at or above `high`. */
struct chart_axis axis_from_zero(enum unit unit, const char *title, double high);
/* Logarithmic, at least a decade long. Its ends are 1, 2 or 5 times a power of ten. */
struct chart_axis axis_log(enum unit unit, const char *title, double low, double high);

/* 0 at low, 1 at high; NAN for values without a position (log of 0). */
double axis_place(const struct chart_axis *axis, double value);

/* Ticks at least `spacing` pixels apart on an axis of `pixels`; returns their number. Labelled ticks have their
 * unit, and enough digits to distinguish neighbours. */
uint32_t axis_ticks(const struct chart_axis *axis, double pixels, double spacing, struct tick ticks[AXIS_MOST_TICKS]);

#endif
