/* What follows from the settings of a feed and of the systems that hold its data, without a run. */
#ifndef SIM_ANALYSIS_FEED_FACTS_H
#define SIM_ANALYSIS_FEED_FACTS_H

#include "sim/scenario/scenario.h"

bool system_is_feed(const struct system_config *system);
double feed_threshold(const struct system_config *system); /* followers of a celebrity; 0: it is no hybrid feed */

const char *feed_fanout(const struct system_config *feed); /* "push", "pull", "hybrid" or "rates" */

/* The follower in the middle of a push, among those that are active and load pages in the first workload. Without one,
 * that workload's first user. */
uint64_t feed_typical_follower(const struct scenario *scenario, uint64_t author);

bool feed_has_setting(const struct system_config *system, const char *setting);

#endif
