/* The additional system calls at which servers and their clients stop: who handles each, and how a thread waits for a
 * socket or the disk. */
#define _GNU_SOURCE
#include "sim/process/calls/calls.h"
#include "sim/process/server/socket.h"
#include "sim/process/server/volume.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

/* ---- Calls whose first argument is a file ---- */

enum file_use { USE_NONE, USE_READ, USE_WRITE, USE_SOCKET };

static enum file_use use_of(long call) {
    switch (call) {
    case SYS_read:
    case SYS_readv:
    case SYS_recvfrom:
    case SYS_recvmsg:
        return USE_READ;
    case SYS_write:
    case SYS_writev:
    case SYS_sendto:
    case SYS_sendmsg:
    case SYS_sendfile:
    case SYS_pwrite64:
    case SYS_pwritev:
    case SYS_pwritev2:
        return USE_WRITE;
    case SYS_bind:
    case SYS_listen:
    case SYS_connect:
    case SYS_accept:
    case SYS_accept4:
    case SYS_getsockname:
    case SYS_getpeername:
    case SYS_getsockopt:
    case SYS_setsockopt:
        return USE_SOCKET;
    default:
        return USE_NONE;
    }
}

static enum call_result use_file(struct process *process, struct thread *thread, int theirs) {
    struct stat status;
    if (fstat(theirs, &status) != 0) {
        return CALL_GOES_ON;
    }
    struct socket *socket = socket_find(process, &status);
    if (use_of(thread->call) == USE_SOCKET) {
        return S_ISSOCK(status.st_mode) ? socket_call(process, thread, socket, theirs) : CALL_GOES_ON;
    }
    if (use_of(thread->call) == USE_WRITE && socket != NULL && !socket->is_netlink &&
        !socket_is_local(process, socket) && points_halt_before(process, thread, CALL_SEND)) {
        return syscall_postpone(process, thread, 0);
    }
    if (socket != NULL ? !socket->is_datagram && socket->state == SOCKET_OPEN
                       : !S_ISREG(status.st_mode) && !S_ISCHR(status.st_mode)) {
        shortcut_allow_file(process, thread, theirs);
    }
    if (S_ISCHR(status.st_mode) && use_of(thread->call) == USE_WRITE && isatty(theirs)) {
        process->has_used_terminal = true;
    }
    if (use_of(thread->call) == USE_READ) {
        return S_ISSOCK(status.st_mode)  ? transfer_read(process, thread, socket, theirs)
               : S_ISREG(status.st_mode) ? CALL_GOES_ON
                                         : polling_read(process, thread);
    }
    return S_ISREG(status.st_mode) ? file_write(process, thread, theirs, &status)
           : S_ISSOCK(status.st_mode) || (S_ISFIFO(status.st_mode) && file_allows(theirs, O_WRONLY))
               ? transfer_write(process, thread, socket, theirs, &status)
               : CALL_GOES_ON;
}

static enum call_result borrow_and_use(struct process *process, struct thread *thread) {
    int theirs = file_borrow(process, thread->group, (int)thread->words[0]);
    if (theirs < 0) {
        return syscall_answer(thread, -EBADF);
    }
    enum call_result result = use_file(process, thread, theirs);
    close(theirs);
    return result;
}

/* The file's number will mean another file, or none. */
static enum call_result forget_file(const struct process *process, const struct thread *thread, uint32_t file) {
    struct address_space *space = space_of(process, thread->group);
    if ((uint32_t)space->set_number == file) {
        space_forget_set(space);
    }
    if (file < MOST_FILES) {
        space->page->is_direct[file] = false;
    }
    return CALL_GOES_ON;
}

enum call_result host_call(struct process *process, struct thread *thread) {
    if (use_of(thread->call) != USE_NONE) {
        return borrow_and_use(process, thread);
    }
    switch (thread->call) {
    case SYS_socket:
        return socket_create(process, thread);
    case SYS_close:
        return forget_file(process, thread, (uint32_t)thread->words[0]);
    case SYS_dup2:
    case SYS_dup3:
        return forget_file(process, thread, (uint32_t)thread->words[1]);
    default:
        assert(thread->call == SYS_close_range);
        space_forget_set(space_of(process, thread->group));
        shortcuts_forget_files(process);
        return CALL_GOES_ON;
    }
}

/* ---- Waiting ---- */

enum call_result host_await(struct process *process, struct thread *thread, short events, sim_time patience) {
    if (thread->awaited == 0) { /* a repeated call keeps its timeout */
        thread->until = patience == SIM_NEVER ? SIM_NEVER : clocks_after(process, patience);
        thread->lead = 0;
        thread->is_woken = thread->is_signalled = false;
    }
    thread->awaited = events;
    return CALL_WAITS;
}

static bool has_awaited(const struct process *process, const struct thread *thread) {
    struct pollfd asked = {.fd = file_borrow(process, thread->group, (int)thread->words[0]), .events = thread->awaited};
    bool is_ready = asked.fd < 0 || poll(&asked, 1, 0) > 0;
    if (asked.fd >= 0) {
        close(asked.fd);
    }
    return is_ready;
}

/* No signal interrupts a sync. */
bool host_is_ready(struct process *process, const struct thread *thread) {
    return thread->sync != 0
               ? process->volume->disk.done >= thread->sync
               : thread->is_signalled || clocks_now(process) >= thread->until || has_awaited(process, thread);
}

bool host_end(struct process *process, struct thread *thread) {
    if (thread->sync != 0) {
        syscall_answer(thread, thread->result);
    } else if (has_awaited(process, thread)) {
        if (host_call(process, thread) == CALL_WAITS) {
            return false;
        }
    } else if (thread->moved > 0) {
        syscall_answer(thread, (long)thread->moved);
    } else if (!thread->is_signalled) {
        syscall_answer(thread, thread->call == SYS_connect ? -EINPROGRESS : -EAGAIN);
    } else if (thread->until != SIM_NEVER) { /* a call with a timeout is never restarted: signal(7) */
        syscall_answer(thread, -EINTR);
    } else {
        syscall_restart(thread);
    }
    thread->sync = 0;
    thread->awaited = 0;
    thread->is_signalled = false;
    return true;
}

/* ---- Start and time ---- */

void files_allow_many(void) {
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        limit.rlim_cur = limit.rlim_max;
        setrlimit(RLIMIT_NOFILE, &limit);
    }
}

void host_start(struct process *process, const struct process_plan *plan) {
    process->host = plan->host;
    process->volume = plan->volume;
    if (plan->host != NULL) {
        files_allow_many();
        host_tick(process);
    }
}

void host_tick(const struct process *process) {
    if (process->volume != NULL) {
        process->volume->wall = process->wall + WALL_START;
        volume_tick(process->volume, process->now);
    }
}
