/* Limits that hold only because the end of the run cuts a figure off (sim/measure/cut_off.h), or because a closed load
 * hardly asks during an outage. */
#ifndef SIM_JUDGE_CUT_OFF_DOUBT_H
#define SIM_JUDGE_CUT_OFF_DOUBT_H

#include "sim/measure/cut_off.h"
#include "sim/run/run.h"

/* Takes a judged metric. It is violated if what is known already breaks the limit, and then its value is that lower
 * bound. It is inconclusive if what has not ended could break the limit. In both cases, the detail says why. */
void cut_off_doubt_metric(const struct run *run, const struct window *window, struct run_expectation *judged);

struct cut_off cut_off_doubt_requests(const struct run *run); /* the availability of all requests of the run */

/* Prints a value of a metric as metric_print does, but "at least 8 s" or "68% to 100%" if the end cuts it off, and
 * "3% fail" for a latency that failures reach. False, and "-", if there is none of these. */
bool cut_off_doubt_print(char *text, size_t size, const struct measures *measures, const char *metric,
                         const struct window *window);

#endif
