/* The lanes of a page's timeline that show who was served. They are the compact lanes of the plots. */
#ifndef VIZ_BOARD_STRIPS_H
#define VIZ_BOARD_STRIPS_H

#include "sim/analysis/time_series.h"
#include "sim/format/json_write.h"
#include "viz/run/facts.h"

/* Writes an element of "lanes" (board.h) for each lane of the requests, and for each side of a partition. */
void strips_put(const struct facts *facts, const struct time_series *course, struct json_writer *json);

#endif
