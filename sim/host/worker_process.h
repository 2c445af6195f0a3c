/* A worker process, which starts with a copy of this process's memory. worker_process.c forks; wasi/worker_process.c
 * copies the memory of a module into another thread. The build chooses one. */
#ifndef SIM_HOST_WORKER_PROCESS_H
#define SIM_HOST_WORKER_PROCESS_H

#include "sim/base/text.h"

#include <stdint.h>

enum { MOST_WORKERS = 256 };

struct worker_process;

/* A new process needs fresh pages, which takes as long as several short runs. So a process younger than this gets
 * another task. */
extern const double worker_process_young_s;

/* Zeroed memory that this process shares with the workers that it starts later. Only pages that are used cost memory.
 * NULL: this system has no shared memory, or refuses to reserve that many addresses. */
void *worker_process_share(uint64_t bytes);
void worker_process_unshare(void *memory, uint64_t bytes); /* NULL is allowed */

/* Yields the core for a few microseconds, so that a process that shares memory with this one can continue. */
void worker_process_pause(void);

/* ---- In the worker ---- */

struct worker_line; /* a two-way channel between a worker and the process that started it */
void worker_line_write(struct worker_line *line, const char *bytes, size_t length);
bool worker_line_read_task(struct worker_line *line, uint64_t *task); /* waits for it; false: there are no more tasks */

/* ---- In the process that started it ---- */

/* Runs `work` in a new process; its result is the process's exit status. Ends the program with a message if that
 * fails. */
struct worker_process *worker_process_new(int (*work)(const void *context, uint64_t task, struct worker_line *line),
                                          const void *context, uint64_t task);
void worker_process_free(struct worker_process *process);

bool worker_process_give(struct worker_process *process, uint64_t task); /* returns false if the worker has ended */

/* Waits until some workers have written or ended, marks them, and returns their number. Returns 0 on a timeout, and a
 * negative number if a signal arrived. */
int worker_process_wait(struct worker_process *const *processes, bool *has_news, uint32_t count, int most_ms);
/* Adds the worker's output to `out`. Returns true if the worker has ended. */
bool worker_process_read(struct worker_process *process, struct text *out);

void worker_process_kill(struct worker_process *process, int signal);

struct worker_end {
    int status, signal; /* the signal that ended it; if that is 0, it returned `status` */
};
/* Tells the worker that there are no more tasks, and waits for it to end. */
struct worker_end worker_process_end(struct worker_process *process);
const char *worker_process_note(const struct worker_process *process); /* what it was doing when it crashed (crash.h) */

#endif
