/* What `run` says about a script, in place of the report: its figures would only repeat the author's choices. */
#ifndef SIM_COMMAND_RUN_RUN_SCRIPT_H
#define SIM_COMMAND_RUN_RUN_SCRIPT_H

#include "sim/command/report/report.h"

/* Prints each step with what the nodes do, the metrics that were asked for, and the checks. */
void run_script_report(const struct run *run, const struct report_style *style, FILE *to);
/* Without a report: tells stderr of skipped steps, and of a line that is not met. */
void run_script_tell_problems(const struct run *run);

#endif
