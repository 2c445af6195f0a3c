/* A picture of why a history is not linearizable. */
#ifndef VIZ_CHARTS_WITNESS_H
#define VIZ_CHARTS_WITNESS_H

#include "sim/check/linear/witness.h"
#include "viz/canvas/canvas.h"

/* If `witness` is NULL or has no bars, the picture says that no operation is impossible. */
void witness_draw(struct canvas *canvas, struct rect area, const struct witness *witness);
double witness_height(const struct witness *witness); /* preferred height for its rows */

#endif
