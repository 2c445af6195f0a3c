/* Warns of systems that never get a request or a write from the scenario's clients, which is usually a mistake. */
#ifndef SIM_COMMAND_REPORT_REPORT_UNUSED_H
#define SIM_COMMAND_REPORT_REPORT_UNUSED_H

#include "sim/run/run.h"

#include <stdio.h>

void report_unused(const struct run *run, FILE *to);

#endif
