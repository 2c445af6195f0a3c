/* How long each step of a design takes when it runs, and how often it does. A report's times
 * (sim/ext/services/report/handler_times.h) are per request instead, so there a slow step in a rare branch looks fast.
 */
#ifndef VIZ_BOARD_STEP_TIMES_H
#define VIZ_BOARD_STEP_TIMES_H

#include "sim/format/json_write.h"
#include "sim/run/run.h"

/* {PATH: {"time", "bar", "note"}}, for the steps that ran after the warm-up, and their branches. `time` is the mean,
 * without the steps in its branches. `bar` is its share of the slowest step's in the same handler. `note` says how
 * often a branch is taken, or a step fails; it may be "". */
void step_times_put(const struct run *run, struct json_writer *json, const char *key);

#endif
