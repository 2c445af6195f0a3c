/* Runs tasks one after another on platforms without processes. */
#include "sim/host/workers.h"

struct worker_parts {
    const struct worker_part_task *task;
    uint64_t number;
    bool is_stopped;
};

bool worker_lacked_memory(const struct worker_result *result) {
    (void)result;
    return false; /* a crash would have ended the page's worker too */
}

void workers_run(uint64_t tasks, uint32_t jobs, int (*task)(void *context, uint64_t task, struct text *out),
                 bool (*done)(void *context, const struct worker_result *result), void *context) {
    (void)jobs;
    bool goes_on = true;
    for (uint64_t i = 0; i < tasks && goes_on; i++) {
        struct text out = {0};
        struct worker_result result = {.task = i, .status = task(context, i, &out), .note = ""};
        result.bytes = out.bytes != NULL ? out.bytes : "";
        result.length = out.length;
        goes_on = done(context, &result);
        text_free(&out);
    }
}

void worker_part(struct worker_parts *parts, const char *bytes, size_t length) {
    parts->is_stopped = parts->is_stopped || !parts->task->part(parts->task->context, parts->number, bytes, length);
}

void workers_run_parts(uint64_t tasks, uint32_t jobs, const struct worker_part_task *task) {
    (void)jobs;
    struct worker_parts parts = {.task = task};
    while (parts.number < tasks && !parts.is_stopped) {
        struct worker_result result = {.task = parts.number, .bytes = "", .note = ""};
        result.status = task->run(task->context, parts.number, &parts);
        parts.is_stopped = parts.is_stopped || !task->done(task->context, &result);
        parts.number++;
    }
}
