/* The metrics of outages leave out every stop that is shorter than "outage_after". So they cannot judge a limit below
 * that, and the stops of the table of service do. The metrics keep their values. */
#ifndef SIM_JUDGE_SHORT_LIMITS_H
#define SIM_JUDGE_SHORT_LIMITS_H

#include "sim/analysis/service/cells.h"

bool short_limits_exist(const struct scenario *scenario);
/* Judges again those that hold by their metric. It may make the verdict of the concluded run worse. */
void short_limits_judge(struct run *run, const struct run_cells *cells);

#endif
