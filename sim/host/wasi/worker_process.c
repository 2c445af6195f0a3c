/* A worker is a thread with a copy of this module: the launcher copies all of its memory, as fork does. */
#include "sim/host/worker_process.h"

#include "sim/base/memory.h"
#include "sim/base/wasi/host.h"
#include "sim/base/web/range.h"

#include <math.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

const double worker_process_young_s = INFINITY; /* a copy takes longer than most tasks */

struct worker_line {
    char unused; /* the launcher knows which worker it is */
};

struct worker_process {
    uint32_t number;
    bool has_ended;
    int status, signal;
};

struct job {
    int (*work)(const void *context, uint64_t task, struct worker_line *line);
    const void *context;
    uint64_t task;
};

static bool is_taken[MOST_WORKERS];

void *worker_process_share(uint64_t bytes) {
    (void)bytes;
    return NULL;
}

void worker_process_unshare(void *memory, uint64_t bytes) {
    (void)memory, (void)bytes;
}

void worker_process_pause(void) {} /* nothing is shared */

/* ---- In the worker ---- */

void worker_line_write(struct worker_line *line, const char *bytes, size_t length) {
    (void)line;
    if (length > 0) {
        host_write_line(bytes, length);
    }
}

bool worker_line_read_task(struct worker_line *line, uint64_t *task) {
    (void)line;
    return host_read_task(task, sizeof *task) == sizeof *task;
}

/* The copied stack must stay intact, so this function keeps no variables there, and continues below it. */
HOST_CALLS(work_in_copy) int work_in_copy(const void *stack, const struct job *job) {
    static struct worker_line line;
    __asm__ volatile("local.get %0\n global.set __stack_pointer" : : "r"(stack));
    return job->work(job->context, job->task, &line);
}

/* ---- In the thread that started it ---- */

struct worker_process *worker_process_new(int (*work)(const void *context, uint64_t task, struct worker_line *line),
                                          const void *context, uint64_t task) {
    struct worker_process *process = memory_new(1, sizeof *process);
    const struct job job = {work, context, task};
    while (is_taken[process->number]) {
        process->number++;
    }
    is_taken[process->number] = true;
    fflush(stdout);
    fflush(stderr);
    host_start_worker(process->number, __builtin_frame_address(0), &job, range_untouched());
    return process;
}

void worker_process_free(struct worker_process *process) {
    is_taken[process->number] = false;
    free(process);
}

bool worker_process_give(struct worker_process *process, uint64_t task) {
    if (!process->has_ended) {
        host_give_task(process->number, &task, sizeof task);
    }
    return !process->has_ended;
}

int worker_process_wait(struct worker_process *const *processes, bool *has_news, uint32_t count, int most_ms) {
    (void)processes;
    int has_come = host_wait((uint32_t)most_ms);
    for (uint32_t i = 0; i < count; i++) {
        has_news[i] = has_come != 0; /* a read then shows which worker has news */
    }
    return has_come;
}

bool worker_process_read(struct worker_process *process, struct text *out) {
    char buffer[65536];
    uint32_t length = 0;
    while (!process->has_ended && (length = host_read_worker(process->number, buffer, sizeof buffer)) > 0) {
        process->has_ended = length >= HOST_ENDED;
        if (process->has_ended) {
            int status = (int)(length - HOST_ENDED);
            process->signal = status == HOST_CRASHED ? SIGABRT : 0;
            process->status = status;
        } else {
            text_add_bytes(out, buffer, length);
        }
    }
    return process->has_ended;
}

void worker_process_kill(struct worker_process *process, int signal) {
    if (!process->has_ended) {
        host_end_worker(process->number);
        process->has_ended = true;
        process->signal = signal;
    }
}

struct worker_end worker_process_end(struct worker_process *process) {
    struct text rest = {0};
    if (!process->has_ended) {
        host_give_task(process->number, NULL, 0);
    }
    while (!worker_process_read(process, &rest)) {
        host_wait(1000);
    }
    text_free(&rest);
    return (struct worker_end){process->status, process->signal};
}

const char *worker_process_note(const struct worker_process *process) {
    (void)process;
    return "";
}
