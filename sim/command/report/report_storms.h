/* Warns of systems that retries keep overloaded after the cause is gone. */
#ifndef SIM_COMMAND_REPORT_REPORT_STORMS_H
#define SIM_COMMAND_REPORT_REPORT_STORMS_H

#include "sim/run/run.h"

#include <stdio.h>

void report_storms(const struct run *run, FILE *to);

#endif
