/* What follows from the settings of a feed and of the systems that hold its data, without a run. */
#ifndef SIM_ANALYSIS_FEED_FACTS_H
#define SIM_ANALYSIS_FEED_FACTS_H

#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

bool system_is_feed(const struct system_config *system);
double feed_threshold(const struct system_config *system); /* followers of a celebrity; 0: it is no hybrid feed */

const char *feed_fanout(const struct system_config *feed); /* "push", "pull", "hybrid" or "rates" */

/* What a picture of a feed's design needs. */
struct feed_design {
    struct phrase fanout; /* "": it is no feed, or a stored table lacks this */
    double users, celebrities;
    double fetched_authors; /* whose posts are never pushed */
    double loads_per_post;  /* that the workloads ask for; NAN: they lack loads or posts */
};
struct feed_design feed_design_of(const struct scenario *scenario, const struct system_config *feed);

/* The follower in the middle of a push, among those that are active and load pages in the first workload. Without one,
 * that workload's first user. */
uint64_t feed_typical_follower(const struct scenario *scenario, uint64_t author);

/* "feed-store in Virginia (leader) and Tokyo; feed-queue in Virginia"; "": they have no regions. */
struct phrase feed_data_places(const struct scenario *scenario, const struct system_config *feed);

#endif
