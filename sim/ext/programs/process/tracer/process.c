/* Starting a program, and passing lines to and from it. */
#define _GNU_SOURCE
#include "sim/ext/programs/process/calls/calls.h"

#include "sim/base/memory.h"
#include "sim/ext/programs/process/machine/machine.h"
#include "sim/ext/programs/process/machine/room.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

/* ---- Start ---- */

/* Why a new process did not become the program. */
struct failure {
    int error;           /* errno; 0: it did */
    const char *refused; /* the system call that this machine refuses; NULL: the program itself cannot be started */
};

/* Runs in the new process. It reports errors through the pipe `errors`, which closes when the program starts. */
static void become_program(const struct process_plan *plan, struct namespaces namespaces, const int files[3],
                           int errors) {
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
    for (int i = 1; i < NSIG; i++) {
        signal(i, SIG_DFL);
    }
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    setpgid(0, 0);
    bool is_ready = dup2(files[0], 0) == 0 && dup2(files[1], 1) == 1 && dup2(files[2], 2) == 2;
    const char *const *variables = environment_of(plan, namespaces);
    struct failure failure = {0};
    if (is_ready) {
        failure.refused = namespaces_furnish(plan, namespaces);
    }
    if (is_ready && failure.refused == NULL) {
        bool is_traced = ptrace(PTRACE_TRACEME, 0, NULL, NULL) == 0 && kill(getpid(), SIGSTOP) == 0;
        failure.refused = is_traced ? sandbox_enter(plan, namespaces) : "ptrace";
    }
    if (is_ready && failure.refused == NULL) {
        execvpe(plan->command[0], (char *const *)(uintptr_t)plan->command, (char *const *)(uintptr_t)variables);
    }
    failure.error = errno;
    ssize_t written = write(errors, &failure, sizeof failure);
    _exit(written == sizeof failure ? 127 : 126);
}

static void close_all(const int *files, size_t count) {
    for (size_t i = 0; i < count; i++) {
        if (files[i] >= 0) {
            close(files[i]);
        }
    }
}

/* Runs the new process until the program first waits. */
static struct failure begin(struct process *process, pid_t id, int errors) {
    const long options = PTRACE_O_EXITKILL | PTRACE_O_TRACESECCOMP | PTRACE_O_TRACECLONE | PTRACE_O_TRACEFORK |
                         PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC;
    struct failure failure = {0}, told;
    int status;
    process->first = id;
    if (!thread_await_stop(id, &status) || ptrace(PTRACE_SETOPTIONS, id, NULL, options) != 0) {
        failure = (struct failure){errno != 0 ? errno : ECHILD, "ptrace"};
    } else {
        layers_begin(process, thread_add(process, id, id));
        threads_run(process);
    }
    return read(errors, &told, sizeof told) == sizeof told ? told : failure;
}

/* ---- One processor ---- */

/* The caller and its programs never run at the same time. If they share a processor, switching between them is much
 * faster, especially on a busy machine. */
static struct {
    pid_t owner; /* a forked process chooses again */
    uint32_t programs;
    cpu_set_t before; /* the caller's original processor affinity */
} shared;

static void share_processor(void) {
    bool is_copy = shared.owner != getpid() && shared.programs > 0;
    if (shared.owner == getpid() && shared.programs++ > 0) {
        return;
    }
    if (is_copy) {
        sched_setaffinity(0, sizeof shared.before, &shared.before);
    } else {
        sched_getaffinity(0, sizeof shared.before, &shared.before);
    }
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET((size_t)sched_getcpu(), &one);
    sched_setaffinity(0, sizeof one, &one);
    shared.owner = getpid();
    shared.programs = 1;
}

static void leave_processor(void) {
    if (shared.owner == getpid() && --shared.programs == 0) {
        sched_setaffinity(0, sizeof shared.before, &shared.before);
    }
}

/* Files that were changed after the machine's folder was made count as the program's. */
static void describe_machine(struct process *process, const struct process_plan *plan) {
    struct stat status;
    char *real = realpath(plan->folder, NULL);
    process->folder = real != NULL ? real : memory_text(plan->folder);
    process->machine = plan->machine != NULL ? memory_text(plan->machine) : NULL;
    process->name = memory_text(plan->name != NULL ? plan->name : "node");
    process->namespaces = namespaces_for(plan);
    process->layout = plan->layout;
    process->stop_signal = plan->stop_signal != 0 ? plan->stop_signal : SIGTERM;
    process->notes_inputs = plan->notes_inputs;
    inputs_begin(process, plan->command[0]);
    char *assertions =
        plan->machine != NULL ? memory_format("%s" MACHINE_MEMORY_FOLDER MACHINE_ASSERTIONS, plan->machine) : NULL;
    line_file_open(&process->log, plan->errors, plan->host != NULL);
    line_file_open(&process->assertions, assertions, true);
    free(assertions);
    char *made = memory_format("%s" MACHINE_MADE_FOLDER, plan->machine != NULL ? plan->machine : plan->folder);
    if (stat(made, &status) == 0) {
        process->began = status.st_ctim;
    } else {
        clock_gettime(CLOCK_REALTIME_COARSE, &process->began);
    }
    free(made);
}

/* Makes the pipe of its standard input. A container has none, unless it asks for one. */
static bool open_input(const struct process_plan *plan, int ends[2]) {
    if (plan_has_image(plan) && plan->host != NULL && plan->host->is_server && !plan->host->takes_operations &&
        !plan->layout->keeps_input_open) {
        ends[0] = open("/dev/null", O_RDWR | O_CLOEXEC);
        return ends[0] >= 0;
    }
    return pipe2(ends, O_CLOEXEC) == 0;
}

static struct process *start(const struct process_plan *plan, struct failure *failure) {
    enum { INPUT, INPUT_END, OUTPUT, OUTPUT_END, FAILURE, FAILURE_END, ERRORS, FILE_COUNT };
    int files[FILE_COUNT] = {-1, -1, -1, -1, -1, -1, -1};
    struct process *process = calloc(1, sizeof *process);
    share_processor();
    process->random = (struct draw){plan->seed};
    races_begin(process, plan);
    process->watch = plan->watch;
    process->now = plan->monotonic;
    process->wall = plan->wall;
    process->memory_bytes = plan->memory_bytes;
    process->seconds = plan->seconds;
    files[ERRORS] = open(plan->errors, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
    describe_machine(process, plan);
    host_start(process, plan);
    outside_files_show_start(process, plan->command[0]);
    if (files[ERRORS] >= 0 && open_input(plan, files + INPUT) && pipe2(files + OUTPUT, O_CLOEXEC) == 0 &&
        pipe2(files + FAILURE, O_CLOEXEC) == 0) {
        fcntl(files[INPUT], F_SETPIPE_SZ, 1 << 20);
        fcntl(files[OUTPUT], F_SETPIPE_SZ, 1 << 20);
        fcntl(files[OUTPUT], F_SETFL, O_NONBLOCK);
        fcntl(files[FAILURE], F_SETFL, O_NONBLOCK);
        process->input = files[INPUT_END];
        process->input_end = files[INPUT];
        process->output = files[OUTPUT];
        pid_t id = namespaces_fork(plan, process->namespaces, &process->init);
        if (id == 0) {
            const bool logs_output = plan->host != NULL && plan->host->is_server && !plan->host->takes_operations;
            int output = logs_output ? files[ERRORS] : files[OUTPUT_END];
            become_program(plan, process->namespaces, (const int[]){files[INPUT], output, files[ERRORS]},
                           files[FAILURE_END]);
        }
        *failure = id > 0 ? begin(process, id, files[FAILURE]) : (struct failure){errno, "fork"};
    } else {
        *failure = (struct failure){errno, NULL};
    }
    close_all((const int[]){files[OUTPUT_END], files[FAILURE], files[FAILURE_END], files[ERRORS]}, 4);
    if (failure->error != 0) {
        process->input = files[INPUT_END];
        process->input_end = files[INPUT];
        process->output = files[OUTPUT];
        process_end(process);
        return NULL;
    }
    return process;
}

static void explain_refusal(struct failure failure, const char *before, char *error, size_t size) {
    if (failure.refused[0] == '/') {
        snprintf(error, size, "%s%s cannot be mounted (%s)", before, failure.refused, strerror(failure.error));
        return;
    }
    snprintf(error, size, "%sthis machine refuses the system call %s (%s)%s", before, failure.refused,
             strerror(failure.error),
             failure.error == EPERM ? "; a container needs --security-opt seccomp=unconfined" : "");
}

struct process *process_start(const struct process_plan *plan, char *error, size_t size) {
    struct failure failure;
    struct process *process = start(plan, &failure);
    if (failure.refused != NULL) {
        explain_refusal(failure, "cannot be started: ", error, size);
    } else if (process == NULL) {
        snprintf(error, size, "cannot be started: %s", strerror(failure.error));
    }
    return process;
}

/* A folder is no program, so this start takes every step but the last. */
bool process_is_possible(char *error, size_t size) {
    const struct process_plan plan = {
        .command = (const char *const[]){"/", NULL}, .folder = "/", .errors = "/dev/null", .seconds = 60};
    struct failure failure;
    process_end(start(&plan, &failure));
    if (failure.refused != NULL) {
        explain_refusal(failure, "programs cannot run here: ", error, size);
    }
    return failure.refused == NULL;
}

bool process_would_be_root(void) {
    int status = 0;
    const pid_t id = geteuid() == 0 ? fork() : -1;
    if (id == 0) {
        _exit(unshare(CLONE_NEWUSER) != 0);
    }
    return id > 0 && waitpid(id, &status, 0) == id && status != 0;
}

void process_end(struct process *process) {
    if (process == NULL) {
        return;
    }
    threads_kill(process);
    namespaces_end(process->init, (process->doubts & PROCESS_HAS_HUNG) == 0);
    ipc_remove_all(process);
    layers_end(process);
    leave_processor();
    for (uint32_t i = 0; i < process->space_count; i++) {
        space_close(&process->spaces[i]);
    }
    close_all((const int[]){process->input, process->input_end, process->output}, 3);
    text_free(&process->packets);
    line_file_close(&process->log);
    line_file_close(&process->assertions);
    text_free(&process->inputs);
    for (uint32_t i = 0; i < process->timer_count; i++) {
        if (process->timers[i].file >= 0) {
            close(process->timers[i].file);
        }
    }
    text_free(&process->unread);
    text_free(&process->said);
    free(process->threads);
    free(process->timers);
    free(process->spaces);
    text_free(&process->shown);
    text_free(&process->refusals);
    free(process->stamps);
    free(process->machine);
    free(process->name);
    free(process->folder);
    free(process);
}

/* ---- Input and output ---- */

void process_write(struct process *process, const char *line, size_t length) {
    text_add_bytes(&process->unread, line, length);
    text_add_bytes(&process->unread, "\n", 1);
}

/* Passes the next line, once the process has read the previous one, because some programs expect lines to arrive whole
 * and one at a time. Returns false if there is no line. */
static bool pass_line(struct process *process) {
    int left = 0;
    if (process->input_at == process->unread.length || ioctl(process->input_end, FIONREAD, &left) != 0 || left > 0) {
        return false;
    }
    const char *line = process->unread.bytes + process->input_at;
    size_t length = (size_t)((const char *)memchr(line, '\n', process->unread.length - process->input_at) - line) + 1;
    ssize_t written = write(process->input, line, length);
    process->input_at += written > 0 ? (size_t)written : 0;
    if (process->input_at == process->unread.length) {
        process->unread.length = process->input_at = 0;
    }
    return written > 0;
}

/* A server's standard output is its log, unless it takes operations. */
static bool collect_output(struct process *process) {
    char bytes[65536];
    ssize_t count;
    bool has_some = false;
    const bool has_output = process->volume == NULL || (process->host != NULL && process->host->takes_operations);
    while (has_output && (count = read(process->output, bytes, sizeof bytes)) > 0) {
        text_add_bytes(&process->said, bytes, (size_t)count);
        has_some = true;
        if (process->said.length - process->said_at > (size_t)MOST_OUTPUT_MIB << 20) {
            process_stop(process, "was stopped because it wrote more than %d MiB to standard output at once",
                         MOST_OUTPUT_MIB);
            process->said.length = process->said_at = 0;
            threads_kill(process);
            while (read(process->output, bytes, sizeof bytes) > 0) {
            }
        }
    }
    return has_some;
}

static void check_memory(struct process *process) {
    for (uint32_t i = 0; i < process->space_count; i++) {
        char path[48];
        unsigned long all = 0, resident = 0;
        snprintf(path, sizeof path, "/proc/%d/statm", (int)process->spaces[i].group);
        FILE *file = process->spaces[i].memory >= 0 ? fopen(path, "rbe") : NULL;
        bool is_read = file != NULL && fscanf(file, "%lu %lu", &all, &resident) == 2;
        if (file != NULL) {
            fclose(file);
        }
        if (is_read && resident * (uint64_t)sysconf(_SC_PAGESIZE) > process->memory_bytes) {
            process_stop(process, "was killed because it used more than %llu MiB of memory",
                         (unsigned long long)(process->memory_bytes >> 20));
        }
    }
}

void process_check_room(struct process *process) {
    if (process->machine != NULL && !room_check(process->machine)) {
        process->has_succeeded = false;
        process_stop(process, "was stopped because the real disk is full");
    }
}

void process_run(struct process *process, sim_time monotonic, sim_time wall) {
    sim_time shown = process->now + process->moved;
    clocks_notice_jump(process, (wall - monotonic) - (process->wall - process->now));
    process->is_halted = process->is_halted && monotonic <= process->halted_at;
    const bool is_later = monotonic != process->now;
    process->now = monotonic;
    process->wall = wall;
    if (is_later) {
        races_draw_afresh(process);
    }
    process->moved = shown > monotonic ? shown - monotonic : 0;
    for (uint32_t i = 0; i < process->thread_count; i++) {
        const struct thread *thread = &process->threads[i];
        if (wait_ends_at(process, thread) <= monotonic && thread->wait.deadline.at - monotonic > process->moved) {
            /* The process's clock now shows the time that the thread waited for. */
            process->moved = thread->wait.deadline.at - monotonic;
        }
    }
    clocks_set(process);
    host_tick(process);
    bool goes_on = process->reason[0] == '\0';
    collect_output(process); /* of its start */
    while (goes_on) {
        threads_run(process);
        size_t packets = process->packets.length;
        bool has_written = collect_output(process), has_read = pass_line(process);
        has_read = sockets_collect(process) || has_read;
        if (has_written || has_read || process->packets.length > packets) {
            process->idle_calls = 0;
            process->idle_slept = 0;
        }
        /* A thread may have been blocked on a full output pipe. */
        goes_on = (has_read || (has_written && threads_are_outside(process))) && process->reason[0] == '\0';
    }
    if (process->runs++ % 32 == 0) {
        check_memory(process);
        process_check_room(process);
    } else if (process->reason[0] != '\0') {
        process_check_room(process);
    }
}

const char *process_read(struct process *process, size_t *length) {
    if (process->said_at == process->said.length) {
        process->said.length = process->said_at = 0;
        return NULL;
    }
    const char *line = process->said.bytes + process->said_at;
    const char *end = memchr(line, '\n', process->said.length - process->said_at);
    if (end == NULL) {
        return NULL;
    }
    *length = (size_t)(end - line);
    process->said_at += *length + 1;
    return line;
}

sim_time process_wakes_at(const struct process *process) {
    if (process->is_halted && process->reason[0] == '\0') {
        return process->halted_at + 1;
    }
    sim_time next = process->reason[0] == '\0' ? timers_next(process) : SIM_NEVER;
    sim_time packet = process->reason[0] == '\0' ? sockets_next(process) : SIM_NEVER;
    next = packet < next ? packet : next;
    for (uint32_t i = 0; process->reason[0] == '\0' && i < process->thread_count; i++) {
        sim_time time = wait_ends_at(process, &process->threads[i]);
        next = time < next ? time : next;
    }
    return next;
}

const char *process_end_reason(const struct process *process) {
    return process->reason[0] != '\0' ? process->reason : NULL;
}

bool process_has_succeeded(const struct process *process) {
    return process->has_succeeded;
}

unsigned process_doubts(const struct process *process) {
    return process->doubts;
}

/* ---- Identity ---- */

static char *read_whole(const struct process *process, const char *name, size_t *length) {
    struct text content = {0};
    char path[48], bytes[4096];
    size_t count;
    snprintf(path, sizeof path, "/proc/%d/%s", (int)process->first, name);
    FILE *file = fopen(path, "rbe");
    while (file != NULL && (count = fread(bytes, 1, sizeof bytes, file)) > 0) {
        text_add_bytes(&content, bytes, count);
    }
    if (file != NULL) {
        fclose(file);
    }
    *length = content.length;
    return content.bytes;
}

bool process_identify(const struct process *process, struct process_identity *identity) {
    char path[48], program[4096];
    snprintf(path, sizeof path, "/proc/%d/exe", (int)process->first);
    ssize_t length = readlink(path, program, sizeof program - 1);
    if (length <= 0) {
        return false;
    }
    program[length] = '\0';
    identity->program = strdup(program);
    identity->words = read_whole(process, "cmdline", &identity->words_length);
    identity->variables = read_whole(process, "environ", &identity->variables_length);
    return identity->words != NULL && identity->variables != NULL;
}
