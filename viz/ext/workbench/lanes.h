/* The timeline below the diagram: bands for faults and phases, and a few lanes with what users saw. */
#ifndef VIZ_BOARD_LANES_H
#define VIZ_BOARD_LANES_H

#include "sim/analysis/time_series.h"
#include "sim/format/json_write.h"
#include "viz/run/facts.h"

/* Writes the members "bands", "slices", "axes" and "lanes" (board.h). `before` is the course of the run before, or
 * NULL. */
void lanes_put(const struct run *run, const struct facts *facts, const struct time_series *course,
               const struct time_series *before, struct json_writer *json);

#endif
