/* The leader of one system in words, without a capital and a full stop; "" if there is nothing to say. */
#ifndef SIM_REPORT_STORY_QUORUM_EVENTS_H
#define SIM_REPORT_STORY_QUORUM_EVENTS_H

#include "sim/run/run.h"
#include "sim/run/words/phrase.h"

struct phrase missing_leader_words(const struct run *run, uint32_t system); /* for a large part of the run */
struct phrase far_leader_words(const struct run *run, uint32_t system);     /* compared with another of its leaders */

/* The time in which the node hears from a majority; SIM_NEVER: it reaches none, or the system has over 64 nodes. */
sim_time quorum_round_trip(const struct run *run, const struct system_config *system, node_id node, sim_time at);

#endif
