/* A picture of the critical path of one operation. */
#ifndef VIZ_CHARTS_WATERFALL_H
#define VIZ_CHARTS_WATERFALL_H

#include "sim/study/trace/spans.h"
#include "viz/canvas/canvas.h"

/* One row per span, ordered by start, over the time since the operation was invoked. Colours show what it waited for.
 * With NULL, the picture says that there is no operation. */
void waterfall_draw(struct canvas *canvas, struct rect area, const struct spans *spans);

#endif
