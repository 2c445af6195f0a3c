/* The values that a hunt tries in turn: each choice of each parameter, and both ends of each range. */
#ifndef SIM_SEARCH_HUNT_SWARM_VALUES_H
#define SIM_SEARCH_HUNT_SWARM_VALUES_H

#include "sim/spacelike.h"

enum { SWARM_TURN = 10 }; /* the seeds that are multiples of this try the values, one after the other */

/* An end of the range that hunts keep to. */
struct swarm_end {
    double value;    /* durations in nanoseconds */
    bool exists;     /* false: the parameter has no upper limit */
    const char *why; /* why it is not the end of the parameter's own range; NULL: it is */
};

struct swarm_end swarm_end_of(const struct model *model, const struct parameter *parameter, bool is_upper);

/* After this many turns, the hunt of a model has tried all values, and begins again. */
uint32_t swarm_turn_count(const struct model *model);

#endif
