/* The table of service of a saved run, with the figures as they were saved. */
#ifndef VIZ_CHARTS_SAVED_TABLE_H
#define VIZ_CHARTS_SAVED_TABLE_H

#include "viz/run/facts.h"

#include "viz/canvas/canvas.h"

/* `summary` is the tree of summary.json. The first releases saved no table. */
void saved_table_draw(struct canvas *canvas, struct rect area, const struct facts *facts, const struct cJSON *summary);

#endif
