/* What the clients of a run got, and the tested causes of what went wrong. */
#ifndef SIM_COMMAND_REPORT_REPORT_SUMMARY_H
#define SIM_COMMAND_REPORT_REPORT_SUMMARY_H

#include "sim/command/report/report.h"
#include "sim/format/json_write.h"

struct choice;
void report_summary(const struct run *run, const struct choice *choice, const struct report_style *style, FILE *to);
/* The members "service", "findings" and "alarms" of a summary. */
void report_put_report(const struct run *run, const struct run_report *report, struct json_writer *json);
void report_causes(const struct run *run, const struct report_style *style, FILE *to);

#endif
