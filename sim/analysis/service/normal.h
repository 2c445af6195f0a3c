/* Normal operation is the control run of a run, outside its phases and their recovery. The rows of the phases come from
 * the control run too. A run without faults is its own control run. Without a control run, normal operation ends with
 * the first fault. */
#ifndef SIM_ANALYSIS_SERVICE_NORMAL_H
#define SIM_ANALYSIS_SERVICE_NORMAL_H

#include "sim/analysis/service/cells.h"
#include "sim/analysis/service/requests.h"

/* Sets periods[NORMAL_PERIOD], and the periods of the phases. `time` is the part of the run that can be normal. */
void normal_measure(const struct run_requests *requests, const struct fault_periods *plan, struct interval time,
                    struct period_cells *periods);

/* Counts the requests that begin in `time`. Those before `started` say nothing about the design, unless the start takes
 * half of that time. */
struct failure_shares normal_count_failures(const struct run_requests *requests, struct interval time,
                                            sim_time started);

#endif
