/* The notes about the user's programs that follow the results of a run. */
#ifndef SIM_EXT_PROGRAMS_REPORT_NOTES_H
#define SIM_EXT_PROGRAMS_REPORT_NOTES_H

#include "sim/run/run.h"

const char *program_notes_of(const struct run *run); /* like program_take_notes; it adds why the run has ended early */

#endif
