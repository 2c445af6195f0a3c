/* Counts the requests of a run into the cells of one period. */
#ifndef SIM_ANALYSIS_SERVICE_COUNTING_H
#define SIM_ANALYSIS_SERVICE_COUNTING_H

#include "sim/analysis/service/cells.h"
#include "sim/analysis/service/requests.h"

/* A cell has the requests that begin in `during`. It also has those that begin in `blamed` and fail, unless they fail
 * in the control run too: they were in flight at the start, or the system had not recovered yet. */
struct period_times {
    struct interval during, blamed;
    sim_time next;    /* a later request that is in flight at this time belongs to the next fault; 0: there is none */
    bool skips_times; /* only the counts are needed, which saves a sort */
};

/* Sets the cells without their stops, `others`, and the staleness. */
void counting_fill(const struct run_requests *requests, const struct period_times *times, struct period_cells *period);

#endif
