/* The life of a program on a simulated node: all input that it has received since the run began.
 *
 * A process cannot be copied, but the same inputs make it behave the same. So the program can restart in an empty
 * folder and have its inputs replayed. This lets a run go back to an earlier moment, or branch from one, even in a copy
 * of the simulator's own process. */
#ifndef SIM_PROCESS_INPUT_LOG_H
#define SIM_PROCESS_INPUT_LOG_H

#include "sim/base/text.h"
#include "sim/process/process.h"

struct life;
/* One input to a program, linked to all earlier ones. It never changes. */
struct moment;

/* `name` names the program's folder, and gives each program different random numbers. */
struct life *life_new(const struct process_plan *plan, const char *name);
void life_free(struct life *life);

/* Starts the program, or restarts it if it is running, and keeps the contents of its folder. `before` is NULL the first
 * time. */
const struct moment *life_start(struct life *life, const struct moment *before, sim_time monotonic, sim_time wall);
/* Gives the program a line (NULL: only advances the time), and lets it run until it blocks. */
const struct moment *life_go_on(struct life *life, const struct moment *before, const char *line, size_t length,
                                sim_time monotonic, sim_time wall);

uint32_t life_starts(const struct moment *moment); /* number of starts up to that moment */

/* The process in its state after the last call, for reading its output; NULL: it could not be started. */
struct process *life_process(const struct life *life);
/* Why no process is running: "exited with status 1". Further lines show the end of its standard error. */
void life_explain_end(const struct life *life, struct text *out);

#endif
