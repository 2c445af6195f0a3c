/* Outages: periods in which clients sent requests and none succeeded. */
#ifndef SIM_MEASURE_OUTAGE_H
#define SIM_MEASURE_OUTAGE_H

#include "sim/measure/quantile.h"

/* All operations that completed, with a reply or by timeout, ordered by time. */
struct samples outages_completions(const struct evidence *evidence);

/* When the operations of a filter were invoked and completed, in any window. It is stored on the C heap. */
struct outage_walk {
    sim_time *invoked;   /* ascending */
    sim_time *completed; /* completion times of operations with a reply or a timeout, ascending */
    bool *is_ok;         /* for the completed operations */
    uint32_t invoked_count, completed_count;
    uint32_t begun, ended; /* number of operations that began and ended by the time that outages_measure has reached */
    sim_time outage_after;
};

struct outage_walk outage_walk_make(const struct filter *filter, const struct samples *completions,
                                    sim_time outage_after);
void outage_walk_free(struct outage_walk *walk);

struct outages {
    uint32_t count;
    sim_time longest, total;
};

/* Finds the outages in one window. An outage lasts from the last success until the next one, or until the end of the
 * window. If the window has no earlier success, the outage begins at the start of the window, or at the first
 * invocation. An outage counts only if operations waited without success for at least `outage_after` during it. A pause
 * of that length without requests is not part of an outage. False if no operation was invoked or in flight in the
 * window. */
bool outages_measure(struct outage_walk *walk, const struct window *window, struct outages *outages);

#endif
