/* One request, step by step. For a design, the journal has its steps. Otherwise the run is repeated up to the request,
 * to find what it waited for. */
#ifndef VIZ_BOARD_FOLLOW_H
#define VIZ_BOARD_FOLLOW_H

#include "sim/format/json_write.h"
#include "sim/run/words/sentence.h"

bool follow_is_possible(const struct run *run, const struct course *course);

/* Writes the object of board_put_request. With a negative `at`, follows a request that shows what `sentence` says, or a
 * usual one if it says nothing bad; otherwise the first that began at that time or later. */
void follow_put(const struct run *run, const struct sentence *sentence, sim_time at, struct json_writer *json);

#endif
