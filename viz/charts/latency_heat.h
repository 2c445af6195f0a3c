/* Latencies over time as a heat map: each cell counts the operations of a slice of time with similar latencies. If
 * some clients are near and others far away, this shows two bands instead of a line that jumps between them. */
#ifndef VIZ_CHARTS_LATENCY_HEAT_H
#define VIZ_CHARTS_LATENCY_HEAT_H

#include "viz/charts/chart.h"

struct heat_look {
    enum ink ink;
    double cell;    /* approximate height in pixels */
    double darkest; /* less than 1, so that the other group's cell remains visible below it */
};

/* Even a cell with a single operation is visible. */
void latency_heat_draw(const struct chart *chart, const struct sample *samples, size_t count, struct slices slices,
                       struct heat_look look);

#endif
