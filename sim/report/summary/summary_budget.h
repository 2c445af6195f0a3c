/* The error budgets of a run as JSON. */
#ifndef SIM_REPORT_SUMMARY_SUMMARY_BUDGET_H
#define SIM_REPORT_SUMMARY_SUMMARY_BUDGET_H

#include "sim/format/json_write.h"
#include "sim/run/run.h"

/* Adds the member "error_budgets", or nothing if no workload has an objective. */
void summary_add_budgets(const struct run *run, struct json_writer *json);

#endif
