/*
 * An excerpt of a run, as its own facts, with times that count from the excerpt's start. This lets charts for whole
 * runs show a single second or microsecond.
 */
#ifndef VIZ_RUN_EXCERPT_H
#define VIZ_RUN_EXCERPT_H

#include "viz/run/facts.h"

/* `facts` must outlive the excerpt; `from` is before `until`, and both are within the run. Free with excerpt_free. */
struct facts *excerpt_of(const struct facts *facts, sim_time from, sim_time until);
void excerpt_free(struct facts *excerpt);

/* The index of the first operation that was invoked at `at` or later. */
uint32_t excerpt_first_operation(const struct facts *facts, sim_time at);

#endif
