/* Explains a very slow run: how long it will take, and which events keep it busy, such as a timer of nanoseconds. */
#ifndef SIM_RUN_SLOW_RUN_H
#define SIM_RUN_SLOW_RUN_H

#include "sim/run/run.h"

/* From now on `say` gets a line about the first run that is slow, in this process or in its workers. Later ones are not
 * reported, so that a thousand slow runs give only one line. */
void slow_run_tell(void (*say)(const char *line));

/* Call these around each part of a run, of about 100000 events. */
void slow_run_begin(const struct run *run);
void slow_run_end(const struct run *run);

#endif
