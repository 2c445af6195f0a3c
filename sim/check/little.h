/* Little's law (1961), as a check of the simulator itself: in every queue of every run, the mean length is the arrival
 * rate times the mean time in the queue. Over a finite time this holds exactly if jobs present at either end count only
 * for the part of their stay within it; so a difference of a nanosecond is a bug in the simulator. */
#ifndef SIM_CHECK_LITTLE_H
#define SIM_CHECK_LITTLE_H

#include "sim/check/verdict.h"
#include "sim/machine/cluster.h"

/* Call it at the end of a run, for all nodes. looked_at counts the jobs that arrived at their cores since the metrics
 * were reset. */
struct check_result little_check(const struct cluster *cluster);

#endif
