/* The logs of all servers and clients of one run, merged in the order of simulated time. */
#ifndef SIM_PROCESS_PROGRAM_LOG_H
#define SIM_PROCESS_PROGRAM_LOG_H

#include "sim/base/text.h"
#include "sim/spacelike.h"

#include <stdio.h>

enum { PROGRAM_LOG_MOST_MIB = 256 }; /* later lines are left out, and the log says so */

void program_log_keep(bool is_kept); /* lines are kept only while this is on; turning it on empties the log */
void program_log_add(sim_time at, const char *node, const char *line, size_t length);
const struct text *program_log_text(void);
/* Writes the last few lines up to a time, shortened, below a heading. Writes nothing if there are none. */
void program_log_write_before(FILE *out, const char *heading, sim_time time);

#endif
