/* The walls of a cluster view. */
#ifndef VIZ_CHARTS_CLUSTER_CLUSTER_VIEW_WALLS_H
#define VIZ_CHARTS_CLUSTER_CLUSTER_VIEW_WALLS_H

#include "viz/canvas/canvas.h"
#include "viz/charts/cluster/cluster_view_layout.h"
#include "viz/charts/cluster/enclosure.h"

struct cluster_view_walls;

/* `cuts` is as in struct moment; NULL means that no link is cut. Returns where the walls are, or NULL. */
struct cluster_view_walls *cluster_view_walls_draw(struct canvas *canvas, const struct facts *facts,
                                                   const struct cluster_view_layout *layout, const bool *cuts,
                                                   double alpha);
void cluster_view_walls_free(struct cluster_view_walls *walls);

/* The wall that stops messages from one endpoint to the other; NULL: none. `walls` may be NULL. */
const struct enclosure *cluster_view_wall_between(const struct cluster_view_walls *walls, node_id from, node_id to);

#endif
