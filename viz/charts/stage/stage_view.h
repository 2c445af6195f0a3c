/* The stage: a sentence, the cluster view, and beside it the protocol's own state. It knows marks, but no protocol. */
#ifndef VIZ_CHARTS_STAGE_STAGE_VIEW_H
#define VIZ_CHARTS_STAGE_STAGE_VIEW_H

#include "viz/charts/charts.h"

/* `system` may be CLUSTER_VIEW_ALL: then the marks are those of the first system that has any. Without marks, this is
 * the cluster view. */
void stage_draw(struct canvas *canvas, struct rect area, const struct facts *facts, const struct moment *moment,
                uint32_t system);

/* ---- Its parts ---- */

/* The badge or version in a node, and the countdown around it (stage_marks.c). */
void stage_draw_in_node(struct canvas *canvas, const struct stage *stage, node_id node, struct point at, double radius);
enum ink stage_ink(uint64_t colour);
enum ink stage_version_ink(const struct stage *stage, const struct stage_item *version);
/* A rounded box with a text, which is left out if it does not fit. */
void stage_draw_box(struct canvas *canvas, struct rect box, enum ink ink, bool is_hollow, const char *text);

/* Rows of cells, versions, tallies and bars, one below the other (stage_rows.c). */
void stage_draw_rows(struct canvas *canvas, struct rect area, const struct facts *facts, const struct moment *moment,
                     const struct stage *stage);

#endif
