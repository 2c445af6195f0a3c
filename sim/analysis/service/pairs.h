/* Compares each request of a run with the same request in its control run, the run without faults. Random draws are
 * addressed, so an open loop sends the same requests at the same moments in both. */
#ifndef SIM_ANALYSIS_SERVICE_PAIRS_H
#define SIM_ANALYSIS_SERVICE_PAIRS_H

#include "sim/analysis/service/cells.h"
#include "sim/analysis/service/requests.h"

/* Sets `due` and `is_like_control`. A request without a pair, as in a closed loop that a fault has delayed, is due
 * after the p99 of its cell in `normal`. `control` may be NULL. */
void pairs_compare(struct run_requests *requests, const struct run_requests *control,
                   const struct period_cells *normal);

#endif
