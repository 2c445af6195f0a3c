/* Calls that wait until a file is ready: poll, select, epoll_wait, and reads that block. */
#define _GNU_SOURCE
#include "sim/process/calls/calls.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/ptrace.h>
#include <sys/select.h>
#include <sys/syscall.h>
#include <unistd.h>

/* ---- Whether files are ready ---- */

int file_borrow(const struct process *process, pid_t group, int file) {
    const struct address_space *space = space_of(process, group);
    return space != NULL ? (int)syscall(SYS_pidfd_getfd, space->handle, file, 0) : -1;
}

bool file_is_blocking(int file) {
    return (fcntl(file, F_GETFL) & O_NONBLOCK) == 0;
}

bool file_allows(int file, int mode) {
    const int allowed = fcntl(file, F_GETFL) & O_ACCMODE;
    return allowed == mode || allowed == O_RDWR;
}

static bool uses_set(const struct thread *thread) {
    return thread->call == SYS_epoll_wait || thread->call == SYS_epoll_pwait;
}

/* Our handle for the call's epoll set. It is kept, because a server's calls that close files stop too. */
static int set_of(const struct process *process, const struct thread *thread) {
    struct address_space *space = space_of(process, thread->group);
    if (space->set < 0 || space->set_number != (int)thread->words[0]) {
        space_forget_set(space);
        space->set_number = (int)thread->words[0];
        space->set = file_borrow(process, thread->group, space->set_number);
    }
    return space->set;
}

/* Polls from within the thread, because the readiness of a signalfd depends on which thread polls. No signal may reach
 * the thread until it is back at its own call. */
static bool is_ready_for(const struct process *process, const struct thread *thread, int file, short events) {
    const struct pollfd asked = {.fd = file, .events = events};
    const uint64_t all = UINT64_MAX;
    uint64_t blocked;
    struct user_regs_struct registers = thread->registers;
    int status;
    registers.orig_rax = SYS_poll;
    registers.rdi = syscall_supply(process, thread, &asked, sizeof asked);
    registers.rsi = 1;
    registers.rdx = 0;
    if (ptrace(PTRACE_GETSIGMASK, thread->id, sizeof blocked, &blocked) != 0) {
        return false;
    }
    ptrace(PTRACE_SETSIGMASK, thread->id, sizeof all, &all);
    const bool is_ready = syscall_make(thread, &registers) > 0;
    syscall_repeat(thread);
    ptrace(PTRACE_CONT, thread->id, NULL, NULL);
    thread_await_stop(thread->id, &status);
    ptrace(PTRACE_SETSIGMASK, thread->id, sizeof blocked, &blocked);
    return is_ready;
}

static bool is_file_ready(const struct process *process, const struct thread *thread, int file, short events) {
    int left;
    if (file == 0 && thread->group == process->first && events == POLLIN && process->volume == NULL &&
        ioctl(process->input_end, FIONREAD, &left) == 0) {
        return left > 0; /* the most frequent case */
    }
    if (signal_may_be_blocked(process, thread->group, false)) {
        return is_ready_for(process, thread, file, events);
    }
    bool is_kept = process->host != NULL && uses_set(thread);
    struct pollfd asked = {.fd = is_kept ? set_of(process, thread) : file_borrow(process, thread->group, file),
                           .events = events};
    int count = 1;
    while (asked.fd >= 0 && (count = poll(&asked, 1, 0)) < 0 && errno == EINTR) {
    }
    bool is_ready = count > 0;
    if (asked.fd >= 0 && !is_kept) {
        close(asked.fd);
    }
    return is_ready;
}

static bool is_one_ready(const struct process *process, const struct thread *thread) {
    struct pollfd asked[MOST_FILES];
    uint64_t count = thread->words[1] < MOST_FILES ? thread->words[1] : MOST_FILES;
    if (!memory_get(process, thread->group, thread->words[0], asked, count * sizeof asked[0])) {
        return true; /* the real call reports the error */
    }
    for (uint64_t i = 0; i < count; i++) {
        if (asked[i].fd >= 0 && is_file_ready(process, thread, asked[i].fd, asked[i].events)) {
            return true;
        }
    }
    return false;
}

static bool is_selected_ready(const struct process *process, const struct thread *thread) {
    static const short events[] = {POLLIN, POLLOUT, POLLPRI};
    size_t bytes = (size_t)((int)thread->words[0] + 63) / 64 * 8;
    for (int set = 0; set < 3; set++) {
        fd_set files;
        FD_ZERO(&files);
        if (thread->words[set + 1] == 0 || bytes > sizeof files ||
            !memory_get(process, thread->group, thread->words[set + 1], &files, bytes)) {
            continue;
        }
        for (int file = 0; file < (int)thread->words[0]; file++) {
            if (FD_ISSET(file, &files) && is_file_ready(process, thread, file, events[set])) {
                return true;
            }
        }
    }
    return false;
}

static bool is_poll(const struct thread *thread) {
    return thread->call == SYS_poll || thread->call == SYS_ppoll;
}

static bool is_select(const struct thread *thread) {
    return thread->call == SYS_select || thread->call == SYS_pselect6;
}

bool polling_has(const struct thread *thread) {
    return is_poll(thread) || is_select(thread) || uses_set(thread) || thread->call == SYS_epoll_pwait2;
}

bool polling_is_ready(const struct process *process, const struct thread *thread) {
    if (is_poll(thread)) {
        return is_one_ready(process, thread);
    }
    if (is_select(thread)) {
        return is_selected_ready(process, thread);
    }
    return is_file_ready(process, thread, (int)thread->words[0], POLLIN); /* an epoll set is a file, too */
}

/* ---- Timeouts ---- */

/* The place of a timeout that the call replaces with the time that is left; 0: none. */
static uint64_t place_of_timeout(const struct thread *thread) {
    if (is_select(thread)) {
        return thread->words[4];
    }
    return thread->call == SYS_ppoll ? thread->words[2] : 0;
}

/* The longest time that the call waits for one of its files; SIM_NEVER: no limit; below 0: it is not valid. */
static sim_time patience_of(const struct process *process, const struct thread *thread) {
    const uint64_t place = thread->call == SYS_epoll_pwait2 ? thread->words[3] : place_of_timeout(thread);
    struct timeval time;
    if (thread->call == SYS_poll || uses_set(thread)) {
        const int milliseconds = (int)thread->words[thread->call == SYS_poll ? 2 : 3];
        return milliseconds < 0 ? SIM_NEVER : milliseconds * SIM_MILLISECOND;
    }
    if (place == 0) {
        return SIM_NEVER;
    }
    if (thread->call != SYS_select) {
        return time_read(process, thread, place);
    }
    if (!memory_get(process, thread->group, place, &time, sizeof time) || time.tv_sec > INT32_MAX) {
        return SIM_NEVER;
    }
    return time_of_value((struct timeval){time.tv_sec + time.tv_usec / 1000000, time.tv_usec % 1000000});
}

static void tell_left(struct process *process, const struct thread *thread) {
    const sim_time now = clocks_now(process), left = thread->until > now ? thread->until - now : 0;
    const struct timeval value = timeval_of(left);
    const struct timespec time = timespec_of(left);
    if (place_of_timeout(thread) != 0 && thread->call == SYS_select) {
        memory_put(process, thread->group, place_of_timeout(thread), &value, sizeof value);
    } else if (place_of_timeout(thread) != 0) {
        memory_put(process, thread->group, place_of_timeout(thread), &time, sizeof time);
    }
}

/* Lets the kernel execute a call that will not block. It would subtract real time from the timeout. */
static enum call_result pass(struct process *process, const struct thread *thread) {
    if (place_of_timeout(thread) != 0) {
        syscall_make(thread, &thread->registers);
        tell_left(process, thread);
    }
    return CALL_GOES_ON;
}

/* ---- The beginning of a call ---- */

enum call_result polling_begin(struct process *process, struct thread *thread) {
    const sim_time patience = patience_of(process, thread);
    const bool is_new = !thread->is_repeated;
    uint64_t mask;
    if (patience < 0 || (is_select(thread) && (int)thread->words[0] < 0) ||
        (is_poll(thread) && thread->words[1] > MOST_FILES)) {
        return CALL_GOES_ON; /* the kernel reports the error */
    }
    const bool takes_signal = signal_may_be_blocked(process, thread->group, true) &&
                              signal_get_mask(process, thread, &mask) && signal_is_pending(process, thread);
    if (takes_signal || (is_new && polling_is_ready(process, thread))) {
        thread->until = clocks_after(process, patience);
        return patience == 0 ? CALL_GOES_ON : pass(process, thread);
    }
    if (patience == 0) {
        return syscall_find_nothing(process, thread);
    }
    syscall_wait(thread, clocks_after(process, patience));
    if (is_new) {
        thread->lead = process->moved;
    }
    return CALL_WAITS;
}

/* A read blocks if there is nothing to read, unless the file is non-blocking. */
enum call_result polling_read(struct process *process, struct thread *thread) {
    if (polling_is_ready(process, thread)) {
        return CALL_GOES_ON;
    }
    int file = file_borrow(process, thread->group, (int)thread->words[0]);
    bool is_waiting = file >= 0 && file_is_blocking(file) && file_allows(file, O_RDONLY) && thread->words[2] > 0;
    if (file >= 0) {
        close(file);
    }
    return is_waiting ? syscall_wait(thread, SIM_NEVER) : syscall_find_nothing(process, thread);
}

/* ---- The end of a wait ---- */

static void clear_polled(const struct process *process, const struct thread *thread) {
    struct pollfd asked[MOST_FILES];
    const size_t count = thread->words[1];
    if (count <= MOST_FILES && memory_get(process, thread->group, thread->words[0], asked, count * sizeof asked[0])) {
        for (size_t i = 0; i < count; i++) {
            asked[i].revents = 0;
        }
        memory_put(process, thread->group, thread->words[0], asked, count * sizeof asked[0]);
    }
}

static void clear_selected(const struct process *process, const struct thread *thread) {
    const uint8_t none[sizeof(fd_set)] = {0};
    const size_t bytes = (size_t)((int)thread->words[0] + 63) / 64 * 8;
    for (int set = 1; set <= 3; set++) {
        if (thread->words[set] != 0 && bytes <= sizeof none) {
            memory_put(process, thread->group, thread->words[set], none, bytes);
        }
    }
}

static void end_without_files(struct process *process, const struct thread *thread, long result) {
    if (is_poll(thread)) {
        clear_polled(process, thread);
    } else if (is_select(thread) && result == 0) {
        clear_selected(process, thread);
    }
    tell_left(process, thread);
    syscall_answer(thread, result);
}

/* An epoll set may seem ready and have nothing to report. Then the call must neither block nor return without an event,
 * so the thread repeats it. */
static bool collect_events(const struct process *process, const struct thread *thread) {
    struct epoll_event events[MOST_FILES];
    int room = (int)thread->words[2] < MOST_FILES ? (int)thread->words[2] : MOST_FILES;
    /* Collecting them here saves a stop. That is impossible if the set may hold a signalfd. */
    int set =
        process->host != NULL && !signal_may_be_blocked(process, thread->group, false) ? set_of(process, thread) : -1;
    int count = set >= 0 ? epoll_wait(set, events, room, 0) : 0;
    if (count > 0) {
        bool is_put = memory_put(process, thread->group, thread->words[1], events, (size_t)count * sizeof events[0]);
        syscall_answer(thread, is_put ? count : -EFAULT);
        return true;
    }
    if (syscall_make_with(thread, 3, 0) != 0) {
        return true;
    }
    syscall_repeat(thread);
    return false;
}

void polling_end(struct process *process, struct thread *thread) {
    if (!polling_is_ready(process, thread)) {
        end_without_files(process, thread, 0);
    } else if (uses_set(thread)) {
        thread->is_repeated = !collect_events(process, thread);
    } else {
        pass(process, thread);
    }
}

/* Only the real call can let the handler run with the call's own mask. */
void polling_interrupt(struct process *process, const struct thread *thread) {
    uint64_t mask;
    if (signal_get_mask(process, thread, &mask)) {
        pass(process, thread);
    } else {
        end_without_files(process, thread, -EINTR);
    }
}
