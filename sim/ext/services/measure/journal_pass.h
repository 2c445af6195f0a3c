/* Adds the tasks, samples and exchanges of the journal to the tally of a pass. A lean run then forgets them. */
#ifndef SIM_EXT_SERVICES_MEASURE_JOURNAL_PASS_H
#define SIM_EXT_SERVICES_MEASURE_JOURNAL_PASS_H

#include "sim/measure/internal.h"

/* Takes the records from before that time. SIM_NEVER: the run has ended, so it also takes the tasks that still run. */
void journal_pass_take(struct pass *pass, const struct measures *measures, sim_time before);

#endif
