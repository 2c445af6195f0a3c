/* What follows from the settings of a store or a feed, in words. */
#ifndef SIM_REPORT_DESIGN_DESIGN_WORDS_H
#define SIM_REPORT_DESIGN_DESIGN_WORDS_H

#include "sim/analysis/design_facts.h"
#include "sim/analysis/feed_facts.h"
#include "sim/run/words/phrase.h"

/* What a picture of a feed's design needs. */
struct feed_design {
    struct phrase fanout; /* "": it is no feed, or a stored table lacks this */
    double users, celebrities;
    double fetched_authors; /* whose posts are never pushed */
    double loads_per_post;  /* that the workloads ask for; NAN: they lack loads or posts */
};

struct feed_design feed_design_of(const struct scenario *scenario, const struct system_config *feed);

/* "feed-store in Virginia (leader) and Tokyo; feed-queue in Virginia"; "": they have no regions. */
struct phrase feed_data_places(const struct scenario *scenario, const struct system_config *feed);

struct phrase stale_reason_of(const struct scenario *scenario); /* why the first workload's reads can be stale */

#endif
