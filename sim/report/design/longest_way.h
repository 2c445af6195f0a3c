/* The longest way between two regions that share keys, for the plot of a comparison. */
#ifndef SIM_REPORT_DESIGN_LONGEST_WAY_H
#define SIM_REPORT_DESIGN_LONGEST_WAY_H

#include "sim/analysis/service/limits.h"
#include "sim/run/words/phrase.h"

/* The two regions with clients that are farthest apart, and the fastest way between them, relays included. */
struct longest_way {
    double time_s; /* of one message; 0: the limit does not apply */
    struct phrase from, to;
};

struct longest_way limits_longest_way(const struct scenario *scenario);

#endif
