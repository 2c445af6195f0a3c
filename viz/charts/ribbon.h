/*
 * The ribbon of outcomes: in each time slice, the height is divided among the outcomes in proportion to their
 * operations.
 */
#ifndef VIZ_CHARTS_RIBBON_H
#define VIZ_CHARTS_RIBBON_H

#include "viz/canvas/canvas.h"
#include "viz/run/facts.h"

/* Failed operations are at the bottom, unknown ones above, and the rest succeeded. Long times without operations stay
 * empty. Any outcome that occurs is at least a pixel high, so that one failure among thousands is visible. */
void ribbon_draw(struct canvas *canvas, struct rect area, const struct fact_outcomes *counted, struct slices slices,
                 double duration_s);

/* Draws the legend: "succeeded", "unknown" and "failed" in their colours, right-aligned at `right`. */
void ribbon_key(struct canvas *canvas, double right, double y);
/* Draws a short legend with only "failed" and "unknown", in small letters, starting at `left`. */
void ribbon_short_key(struct canvas *canvas, double left, double y);
double ribbon_short_key_width(struct canvas *canvas);

#endif
