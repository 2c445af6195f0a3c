/*
 * The latency and availability table in a run's report. For each kind of operation, it has a total, and rows by window,
 * by workload and by client region.
 */
#ifndef SIM_COMMAND_REPORT_REPORT_LATENCY_H
#define SIM_COMMAND_REPORT_REPORT_LATENCY_H

#include "sim/command/report/report.h"

void report_latencies(const struct run *run, const struct report_style *style, FILE *to);

#endif
