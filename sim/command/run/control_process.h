/* The control run of a long run, in a copy of the process that branches off before the first fault. The copy waits
 * until the control run is likely to be needed, and then runs beside the run itself. */
#ifndef SIM_COMMAND_RUN_CONTROL_PROCESS_H
#define SIM_COMMAND_RUN_CONTROL_PROCESS_H

#include "sim/evaluate/control_run.h"

struct control_process {
    struct worker_process *worker; /* NULL: there is none */
    bool has_begun;
};

/* Advances the run to its first fault, and makes the copy if that saves time. Nothing else may observe the run. */
void control_process_branch(struct control_process *control, struct run *run);
void control_process_begin(struct control_process *control);
void control_process_end(struct control_process *control); /* after evaluation_finish */

#endif
