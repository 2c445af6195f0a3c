/* The PACELC section of a run's report. */
#ifndef SIM_COMMAND_REPORT_REPORT_PACELC_H
#define SIM_COMMAND_REPORT_REPORT_PACELC_H

#include "sim/command/report/report.h"

/* If there was a partition, prints the section for each system that clients call. */
void report_pacelc(struct run *run, const struct report_style *style, FILE *to);

#endif
