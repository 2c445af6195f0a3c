/* Where slow requests (p99) spend their time, in a run's report. */
#ifndef SIM_COMMAND_RUN_REPORT_WHERE_H
#define SIM_COMMAND_RUN_REPORT_WHERE_H

#include "sim/command/run/report.h"
#include "sim/study/trace/where.h"

void report_where(const struct where *where, const struct report_style *style, FILE *to);

#endif
