/* The metric "availability" counts the time in which any request succeeds. So the other regions can hide one that is
 * not served, and a lower bound on it is judged by the table of service too. */
#ifndef SIM_JUDGE_REGION_LIMITS_H
#define SIM_JUDGE_REGION_LIMITS_H

#include "sim/analysis/service/cells.h"
#include "sim/analysis/service/setting.h"
#include "sim/run/run.h"

bool region_limits_is_about_time(const struct expectation *goal); /* it is such a bound */
bool region_limits_exist(const struct scenario *scenario);
/* Makes such a bound inconclusive if it holds, but a region is served for less of its window. So is then the run. */
void region_limits_judge(struct run *run, const struct choice_setting *setting, const struct run_cells *cells);

/* The share of the window in which the region in this column gets its requests served, or most of them. The goal is
 * about "availability", or about that of one kind of request. */
double region_limits_served_time(const struct run *run, const struct run_cells *cells, const struct expectation *goal,
                                 uint32_t column);

#endif
