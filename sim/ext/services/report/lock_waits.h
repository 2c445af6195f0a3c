/* The waits of a design for the locks of rows, added up by table and by the handlers on both sides. */
#ifndef SIM_EXT_SERVICES_REPORT_LOCK_WAITS_H
#define SIM_EXT_SERVICES_REPORT_LOCK_WAITS_H

#include "sim/ext/services/design/journal.h"
#include "sim/run/run.h"

struct lock_group {
    uint32_t table, waiter, holder;    /* the last two are handlers */
    uint32_t count, failed, deadlocks; /* `failed` includes the deadlocks */
    sim_time total;
    const struct lock_wait *example; /* the first deadlock, or else the longest wait */
    double time_share;               /* of the time of the waiting handler */
    double failure_share;            /* `failed`, divided by that handler's failures; 0 if it has none */
};

struct lock_groups {
    struct lock_group *items; /* those with failures first, then by total time; the caller frees them */
    uint32_t count;
};

/* Groups the waits that overlap with the period. Empty if the run has kept no steps. */
struct lock_groups lock_groups_in(const struct run *run, struct interval period);
struct lock_groups lock_groups_of(const struct run *run); /* for the whole run, after its warm-up */

/* How long a row stays locked, measured where it passes from one waiter to the next. */
struct lock_hold {
    sim_time mean;     /* 0: too few have queued to tell */
    bool is_statement; /* none of the holders was a transaction */
};

struct lock_hold lock_hold_of(const struct run *run, uint32_t table, uint32_t handler, struct interval period);

sim_time lock_wait_time(const struct run *run, const struct lock_wait *wait); /* an open wait counts until the end */

#endif
