/* The part "Why" of a report: the causes of a run's trouble, each tried in a further run. */
#ifndef SIM_REPORT_CAUSES_WHY_LINES_H
#define SIM_REPORT_CAUSES_WHY_LINES_H

#include "sim/run/run.h"

/* Adds a line for each cause to an empty text. The run is concluded. `is_whole`: minor causes too. */
void why_lines_add(const struct run *run, bool is_whole, struct text *lines);

#endif
