/* Describes the event that decided a failure, and its random effects. Only for turning_point*.c. */
#ifndef SIM_SEARCH_WHY_TURNING_POINT_EVENT_H
#define SIM_SEARCH_WHY_TURNING_POINT_EVENT_H

#include "sim/search/why/turning_point.h"

enum turning_outcome { FUTURE_UNKNOWN, FUTURE_HOLDS, FUTURE_FAILS };

/* Describes the event right after `before`, the last moment at which the failure was undecided. `outcomes` lists the
 * outcomes of the branches from that moment, in order. Leaves the run at some later time. */
void turning_name_event(struct turning_point *turning, struct run *run, const struct snapshot *before,
                        const enum turning_outcome *outcomes);

#endif
