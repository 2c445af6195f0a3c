/* The leaders of one system during a run: how long it had none, and how far away they were. */
#ifndef SIM_ANALYSIS_LEADERS_H
#define SIM_ANALYSIS_LEADERS_H

#include "sim/run/run.h"

struct leaderless {
    sim_time time;    /* after the warm-up; 0: that is too little to matter, or no request has suffered */
    uint32_t leaders; /* that it has elected */
};
struct leaderless leaders_find_gaps(const struct run *run, uint32_t system);

/* One leader's time in office, and its round trips with all nodes up. */
struct seat {
    node_id leader;
    struct interval period;
    sim_time to_clients, to_majority;
};
struct far_leader {
    struct seat far, nearest;
};
/* False: no leader was much farther away than the nearest one. */
bool leaders_find_far(const struct run *run, uint32_t system, struct far_leader *found);

/* The time in which the node hears from a majority; SIM_NEVER: it reaches none, or the system has over 64 nodes. */
sim_time quorum_round_trip(const struct run *run, const struct system_config *system, node_id node, sim_time at);

/* Like system_is_led, unless the whole run had no leader and writes succeeded all the same, as in single-decree Paxos.
 */
bool system_needs_leader(const struct run *run, uint32_t system);

#endif
