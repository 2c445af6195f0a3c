/* Plots the share of branches that fail in the same way as the run, against their start time. */
#ifndef VIZ_CHARTS_TURNING_H
#define VIZ_CHARTS_TURNING_H

#include "sim/search/why/turning_point.h"
#include "viz/canvas/canvas.h"
#include "viz/run/facts.h"

/* `facts` describes the failing run, up to its failure. */
void turning_draw(struct canvas *canvas, struct rect area, const struct facts *facts,
                  const struct turning_point *turning);

#endif
