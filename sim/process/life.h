/* The life of a program on a simulated node: everything that it was given since the run began.
 *
 * A process cannot be copied, but the same inputs make it behave the same. So the program can restart in an empty
 * folder and have its inputs replayed. This lets a run go back to an earlier moment, or branch from one, even in a copy
 * of the simulator's own process. */
#ifndef SIM_PROCESS_LIFE_H
#define SIM_PROCESS_LIFE_H

#include "sim/base/text.h"
#include "sim/process/process.h"

struct life;
/* Something that a program was given, and everything before it. It never changes. */
struct moment;

/* `name` names the program's folder, and tells the random numbers of several programs apart. */
struct life *life_new(const struct process_plan *plan, const char *name);
void life_free(struct life *life);

/* Starts the program, again if it runs already, in its folder as it is. `before`: NULL for the first time. */
const struct moment *life_start(struct life *life, const struct moment *before, sim_time monotonic, sim_time wall);
/* Gives it a line (NULL: only time), and lets it run until it waits. */
const struct moment *life_go_on(struct life *life, const struct moment *before, const char *line, size_t length,
                                sim_time monotonic, sim_time wall);

uint32_t life_starts(const struct moment *moment); /* how often it has been started up to then */

/* The process as the last call left it, to read what it wrote; NULL: it could not be started. */
struct process *life_process(const struct life *life);
/* Why no process is running: "exited with status 1". Further lines show the end of its standard error. */
void life_explain_end(const struct life *life, struct text *out);

#endif
