/* The requests that one system has got, from clients and from other systems. */
#ifndef SIM_ANALYSIS_SERVICE_RECEIVED_H
#define SIM_ANALYSIS_SERVICE_RECEIVED_H

#include "sim/run/run.h"

struct received {
    uint64_t calls, changes, successes;
};

struct received received_by(const struct run *run, uint32_t system);
/* Whether it has served requests and got writes, but has never used a disk. An idle or leaderless store uses none
 * either, although it would. */
bool received_stays_in_memory(const struct run *run, uint32_t system);

#endif
