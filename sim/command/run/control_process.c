#include "sim/command/run/control_process.h"

#include "sim/base/range.h"
#include "sim/base/room.h"
#include "sim/host/stop.h"
#include "sim/host/worker_process.h"

#include <signal.h>

enum {
    LEAST_EVENTS = 300000, /* fewer are repeated sooner than a process gets its own pages */
    WAIT_MS = 100
};

static int work(const void *context, uint64_t task, struct worker_line *line) {
    struct text bytes = {0};
    if (worker_line_read_task(line, &task)) {
        control_run_become((struct run *)context, &bytes);
        worker_line_write(line, bytes.bytes, bytes.length);
    }
    text_free(&bytes);
    return 0;
}

/* Returns whether it has finished its work. */
static bool end_worker(struct control_process *control, bool has_ended) {
    if (!has_ended) {
        worker_process_kill(control->worker, SIGKILL);
    }
    const struct worker_end end = worker_process_end(control->worker);
    worker_process_free(control->worker);
    control->worker = NULL;
    return has_ended && end.signal == 0 && end.status == 0;
}

static bool fetch(void *context, struct text *bytes) {
    struct control_process *control = context;
    bool has_ended = false;
    control_process_begin(control);
    while (!has_ended && stop_signal() == 0) {
        bool has_news = false;
        worker_process_wait(&control->worker, &has_news, 1, WAIT_MS);
        has_ended = has_news && worker_process_read(control->worker, bytes);
    }
    return end_worker(control, has_ended) && bytes->length > 0;
}

void control_process_branch(struct control_process *control, struct run *run) {
    const sim_time at = control_run_branching_time(run);
    if (at == 0) {
        return;
    }
    run_until(run, at);
    if (control_run_branching_time(run) == at && world_events(run->world) >= LEAST_EVENTS &&
        range_can_spare(room_for_run())) {
        control->worker = worker_process_new(work, run, 0);
        control_run_expect(run, (struct control_source){fetch, control});
    }
}

void control_process_begin(struct control_process *control) {
    if (control->worker != NULL && !control->has_begun) {
        control->has_begun = true;
        worker_process_give(control->worker, 0);
    }
}

void control_process_end(struct control_process *control) {
    if (control->worker != NULL) {
        end_worker(control, false);
    }
}
