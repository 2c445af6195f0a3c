/* A table of metrics that differ between two runs. */
#ifndef SIM_COMMAND_REPORT_REPORT_MOVED_H
#define SIM_COMMAND_REPORT_REPORT_MOVED_H

#include "sim/report/moved_metrics.h"

#include <stdio.h>

/* `sides`: the headings of the two columns. */
void report_moved(const struct moved_metrics *moved, const char *const sides[2], FILE *to);

#endif
