/* The walls of a cluster view. */
#ifndef VIZ_CHARTS_CLUSTER_CLUSTER_VIEW_WALLS_H
#define VIZ_CHARTS_CLUSTER_CLUSTER_VIEW_WALLS_H

#include "viz/canvas/canvas.h"
#include "viz/charts/cluster/cluster_view_layout.h"

/* `cuts` is as in struct moment; NULL means that no link is cut. */
void cluster_view_walls_draw(struct canvas *canvas, const struct facts *facts, const struct cluster_view_layout *layout,
                             const bool *cuts, double alpha);

#endif
