/* Which need of a system was not met, and which of its settings demands that. The needs are those that the model states
 * for plan_survival, so this works for any model. */
#ifndef SIM_REPORT_FINDINGS_MISSING_NEED_H
#define SIM_REPORT_FINDINGS_MISSING_NEED_H

#include "sim/run/words/phrase.h"
#include "sim/scenario/scenario.h"

/* A cluster of at most 64 nodes, at one moment. Sets have a bit for each node. */
struct lost_nodes {
    uint64_t down;        /* or paused */
    uint64_t stalled;     /* their disks complete no sync */
    const uint64_t *cuts; /* by node, in either direction */
    node_id leader;       /* of the system; NODE_NONE: none */
};

/* "2 of 3 nodes that it can count on are up and connected, but min.insync.replicas demands 3". `kind` is an access, or
 * OUTAGE_OF_ALL. "": all needs are met, or they are not known. */
struct phrase missing_need_words(const struct scenario *scenario, uint32_t system, int kind,
                                 const struct lost_nodes *lost);

#endif
