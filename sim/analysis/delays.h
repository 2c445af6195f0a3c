/* What held messages and requests up in one period of a run. A claim of liveness assumes that nothing did. */
#ifndef SIM_ANALYSIS_DELAYS_H
#define SIM_ANALYSIS_DELAYS_H

#include "sim/analysis/utilisation.h"

enum delay_kind { DELAY_OF_MESSAGE, DELAY_OF_SYNC, DELAY_OF_SERVICE };
struct timed_step {
    enum delay_kind kind;
    node_id from, to; /* the same, except for a message */
    sim_time took;
    sim_time timeout; /* the shorter one of `from` and `to`; 0: there is no such step */
};

struct delays {
    bool is_full; /* `resource` was, throughout the period */
    struct resource resource;
    uint64_t late_replies;     /* successes that came after their callers had given up */
    struct timed_step slowest; /* the one that took the greatest share of its timeout */
};

struct delay_watch;

[[nodiscard]] struct delay_watch *delay_watch_new(struct interval period);
void delay_watch_begin(struct delay_watch *watch, struct run *run); /* before its nodes boot; it takes `run->watcher` */
struct delays delay_watch_end(struct delay_watch *watch);           /* it frees the watch; the run may be gone */

#endif
