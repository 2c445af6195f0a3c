/* Calls between systems, in the report of a run. */
#ifndef SIM_COMMAND_REPORT_REPORT_USES_H
#define SIM_COMMAND_REPORT_REPORT_USES_H

#include "sim/command/report/report.h"

void report_uses(const struct run *run, const struct report_style *style, FILE *to);

#endif
