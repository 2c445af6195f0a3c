/* The twin of a long run, in a copy of the process that branches off before the first fault. The copy waits until the
 * twin is likely to be needed, and then runs beside the run itself. */
#ifndef SIM_COMMAND_RUN_TWIN_PROCESS_H
#define SIM_COMMAND_RUN_TWIN_PROCESS_H

#include "sim/evaluate/evaluate.h"

struct twin_process {
    struct worker_process *worker; /* NULL: there is none */
    bool has_begun;
};

/* Advances the run to its first fault, and makes the copy if that saves time. Nothing else may observe the run. */
void twin_process_branch(struct twin_process *twin, struct run *run, struct accountant *accountant);
void twin_process_begin(struct twin_process *twin);
void twin_process_end(struct twin_process *twin); /* after account_finish */

#endif
