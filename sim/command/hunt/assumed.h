/* Where the faults of a hunted scenario end: what the hunt takes for granted, and what it tries beyond the claims. */
#ifndef SIM_COMMAND_HUNT_ASSUMED_H
#define SIM_COMMAND_HUNT_ASSUMED_H

#include "sim/run/words/phrase.h"
#include "sim/search/hunt/hunt.h"

/* "disks keep what they have synced; clocks drift by at most 1,000 ppm" */
struct phrase assumed_words(const struct hunt_options *options);

/* A sentence about the fault of this seed that only an expectation demands; "": it has none. */
struct phrase assumed_beyond_words(const struct hunt_options *options, uint64_t seed);

#endif
