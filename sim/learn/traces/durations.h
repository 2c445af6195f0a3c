/* Durations that traces show. */
#ifndef SIM_LEARN_TRACES_DURATIONS_H
#define SIM_LEARN_TRACES_DURATIONS_H

#include "sim/engine/world.h"

struct durations {
    sim_time *items; /* free() them */
    uint32_t count;
};

void durations_add(struct durations *durations, sim_time value);
void durations_sort(struct durations *durations);

/* These need sorted durations. */
sim_time durations_quantile(const struct durations *durations, double share); /* 0 if there are none */
bool durations_are_zero(const struct durations *durations);

#endif
