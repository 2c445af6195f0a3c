/* The stretches of a period in one run. Faults that repeat have gaps, and faults that overlap are not all active at
 * once. A mean over such a period would hide its worst time. So each stretch is counted by itself, and a cell shows the
 * worst ones. */
#ifndef SIM_ANALYSIS_SERVICE_STRETCHES_H
#define SIM_ANALYSIS_SERVICE_STRETCHES_H

#include "sim/analysis/service/cells.h"

/* The times in which any fault of the period is active, divided where one begins or ends, unless a part would be
 * short. They ascend, and may be empty. free() the result. */
struct interval *stretches_find(const struct run *run, const struct fault_periods *periods, uint32_t index,
                                uint32_t *count);

/* Sets what counting_fill sets. A cell has its worst stretch, those that may be better only by chance and have at
 * least half its share of failures, and the longest of their times. The same goes for stale reads. If most of those
 * requests are in stretches in which all fail, it has only these. */
void stretches_merge(const struct period_cells *stretches, uint32_t count, struct period_cells *period);

#endif
