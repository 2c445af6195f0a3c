/* Timers that the kernel would run in real time: files that become readable (timerfd_create), and signals (setitimer,
 * alarm, timer_create). Here, they expire in simulated time.
 *
 * A timer's file is really an eventfd: reading it gives the same number, and other calls can wait for it. */
#define _GNU_SOURCE
#include "sim/ext/programs/process/calls/calls.h"

#include "sim/base/memory.h"

#include <errno.h>
#include <linux/kcmp.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

/* ---- All timers ---- */

static struct timer *find(const struct process *process, enum timer_kind kind, pid_t group, int number) {
    for (uint32_t i = 0; i < process->timer_count; i++) {
        struct timer *timer = &process->timers[i];
        if (timer->kind == kind && timer->group == group && timer->number == number) {
            return timer;
        }
    }
    return NULL;
}

static void drop(struct process *process, struct timer *timer) {
    if (timer->file >= 0) {
        close(timer->file);
    }
    *timer = process->timers[--process->timer_count];
}

/* If the kernel cannot compare files, the number at which we last saw the timer's file decides. */
static bool is_file_of(const struct timer *timer, pid_t group, int number) {
    const long order = syscall(SYS_kcmp, getpid(), group, KCMP_FILE, timer->file, number);
    if (order < 0 && errno != EBADF && errno != ESRCH) {
        return timer->group == group && timer->number == number;
    }
    return order == 0;
}

/* Whether the program still has the timer's file open. It may have moved to another number, or another process. */
static bool is_open(const struct process *process, struct timer *timer) {
    if (is_file_of(timer, timer->group, timer->number)) {
        return true;
    }
    for (uint32_t i = 0; i < process->space_count; i++) {
        const struct address_space *space = &process->spaces[i];
        for (int number = 0; space->memory >= 0 && number < MOST_FILES; number++) {
            if (is_file_of(timer, space->group, number)) {
                timer->group = space->group;
                timer->number = number;
                return true;
            }
        }
    }
    return false;
}

static struct timer *find_file(const struct process *process, pid_t group, int number) {
    for (uint32_t i = process->timer_count; i-- > 0;) {
        if (process->timers[i].kind == TIMER_FILE && is_file_of(&process->timers[i], group, number)) {
            return &process->timers[i];
        }
    }
    return NULL;
}

void timers_forget(struct process *process, pid_t group, bool has_ended) {
    for (uint32_t i = process->timer_count; i-- > 0;) {
        struct timer *timer = &process->timers[i];
        if (timer->group != group) {
            continue;
        }
        const bool stays = timer->kind == TIMER_FILE ? is_open(process, timer) && !(has_ended && timer->group == group)
                                                     : timer->kind == TIMER_ALARM && !has_ended;
        if (!stays) {
            drop(process, timer);
        }
    }
}

static void add(struct process *process, struct timer added) {
    struct timer *before = find(process, added.kind, added.group, added.number);
    if (before != NULL &&
        (!is_open(process, before) || find(process, added.kind, added.group, added.number) == before)) {
        drop(process, before); /* the old timer's file was closed, and its number was reused */
    }
    if (process->timer_count == process->timer_capacity) {
        process->timer_capacity = process->timer_capacity * 2 + 4;
        process->timers = memory_resize(process->timers, process->timer_capacity, sizeof *process->timers);
    }
    added.until = SIM_NEVER;
    process->timers[process->timer_count++] = added;
}

sim_time timers_next(const struct process *process) {
    sim_time next = SIM_NEVER;
    for (uint32_t i = 0; i < process->timer_count; i++) {
        next = process->timers[i].until < next ? process->timers[i].until : next;
    }
    return next;
}

/* ---- Expiry ---- */

/* Fires the timer. Returns false if it is no longer needed. */
static bool end(struct process *process, struct timer *timer, uint64_t times) {
    if (timer->kind == TIMER_FILE) {
        return is_open(process, timer) && write(timer->file, &times, sizeof times) == sizeof times;
    }
    if (timer->signal != 0) {
        signal_raise(process, timer->group, timer->thread, timer->signal,
                     timer->kind == TIMER_SIGNAL ? &timer->value : NULL);
    }
    return true;
}

bool timers_end(struct process *process) {
    bool has_ended = false;
    for (uint32_t i = process->timer_count; i-- > 0;) {
        struct timer *timer = &process->timers[i];
        sim_time now = clocks_now(process);
        if (timer->until > now) {
            continue;
        }
        uint64_t times = timer->interval > 0 ? 1 + (uint64_t)((now - timer->until) / timer->interval) : 1;
        timer->until = timer->interval > 0 ? timer->until + (sim_time)times * timer->interval : SIM_NEVER;
        has_ended = true;
        if (!end(process, timer, times)) {
            drop(process, timer);
        }
    }
    return has_ended;
}

/* ---- Setting them ---- */

static sim_time left_of(struct process *process, const struct timer *timer) {
    sim_time now = clocks_now(process);
    return timer->until == SIM_NEVER ? 0 : timer->until > now ? timer->until - now : 1;
}

/* `value` 0 disarms the timer. Programs use no simulated processor time, so a timer on that clock never expires. */
static void set(struct process *process, struct timer *timer, sim_time value, sim_time interval, bool is_absolute) {
    timer->interval = interval;
    timer->is_on_wall = is_absolute && time_is_wall(timer->clock);
    timer->until = value == 0 || time_is_of_processor(timer->clock) ? SIM_NEVER
                   : is_absolute                                    ? clocks_from(process, timer->clock, value)
                                                                    : clocks_after(process, value);
}

/* timerfd_settime and timer_settime: the new setting is at `words[2]`, and the old one is returned at `words[3]`. */
static long change(struct process *process, const struct thread *thread, struct timer *timer) {
    struct itimerspec old = {timespec_of(timer->interval), timespec_of(left_of(process, timer))}, new;
    if (!memory_get(process, thread->group, thread->words[2], &new, sizeof new) ||
        (thread->words[3] != 0 && !memory_put(process, thread->group, thread->words[3], &old, sizeof old))) {
        return -EFAULT;
    }
    if (time_of(new.it_value) < 0 || time_of(new.it_interval) < 0) {
        return -EINVAL;
    }
    struct pollfd unread = {.fd = timer->file, .events = POLLIN};
    uint64_t times;
    if (timer->file >= 0 && poll(&unread, 1, 0) > 0 && read(timer->file, &times, sizeof times) < 0) {
        return -errno;
    }
    set(process, timer, time_of(new.it_value), time_of(new.it_interval), (thread->words[1] & TFD_TIMER_ABSTIME) != 0);
    return 0;
}

static long tell(struct process *process, const struct thread *thread, const struct timer *timer) {
    struct itimerspec setting = {timespec_of(timer->interval), timespec_of(left_of(process, timer))};
    return memory_put(process, thread->group, thread->words[1], &setting, sizeof setting) ? 0 : -EFAULT;
}

/* ---- Files ---- */

static void create_file(struct process *process, const struct thread *thread) {
    struct user_regs_struct changed = thread->registers;
    changed.orig_rax = SYS_eventfd2;
    changed.rdi = 0;
    changed.rsi = thread->words[1]; /* its flags are the same */
    long number = syscall_make(thread, &changed);
    int file = number >= 0 ? file_borrow(process, thread->group, (int)number) : -1;
    if (file >= 0) {
        add(process, (struct timer){.kind = TIMER_FILE,
                                    .group = thread->group,
                                    .number = (int)number,
                                    .file = file,
                                    .clock = thread->words[0]});
    }
}

/* ---- Signals ---- */

static struct timer *alarm_of(struct process *process, const struct thread *thread) {
    if (find(process, TIMER_ALARM, thread->group, 0) == NULL) {
        add(process, (struct timer){.kind = TIMER_ALARM, .group = thread->group, .file = -1, .signal = SIGALRM});
    }
    return find(process, TIMER_ALARM, thread->group, 0);
}

/* setitimer and getitimer. Timers on processor time never expire, because programs use no simulated processor time. */
static long use_alarm(struct process *process, const struct thread *thread) {
    bool is_set = thread->call == SYS_setitimer;
    uint64_t old_place = thread->words[is_set ? 2 : 1];
    bool is_real = thread->words[0] == ITIMER_REAL;
    struct timer *timer = alarm_of(process, thread);
    struct itimerval old = {{0}, {0}}, new = {{0}, {0}};
    if (is_real) {
        old = (struct itimerval){timeval_of(timer->interval), timeval_of(left_of(process, timer))};
    }
    if ((old_place != 0 && !memory_put(process, thread->group, old_place, &old, sizeof old)) ||
        (is_set && thread->words[1] != 0 && !memory_get(process, thread->group, thread->words[1], &new, sizeof new))) {
        return -EFAULT;
    }
    if ((uint32_t)thread->words[0] > ITIMER_PROF || time_of_value(new.it_value) < 0 ||
        time_of_value(new.it_interval) < 0) {
        return -EINVAL;
    }
    if (is_set && is_real) {
        set(process, timer, time_of_value(new.it_value), time_of_value(new.it_interval), false);
    }
    return 0;
}

static long set_alarm(struct process *process, const struct thread *thread) {
    struct timer *timer = alarm_of(process, thread);
    sim_time left = left_of(process, timer);
    set(process, timer, (sim_time)(uint32_t)thread->words[0] * SIM_SECOND, 0, false);
    return (long)((left + SIM_SECOND - 1) / SIM_SECOND);
}

static long create_signal(struct process *process, const struct thread *thread) {
    struct sigevent event = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGALRM};
    bool has_event = thread->words[1] != 0;
    int number = 1;
    while (find(process, TIMER_SIGNAL, thread->group, number) != NULL) {
        number++;
    }
    if ((has_event && !memory_get(process, thread->group, thread->words[1], &event, sizeof event)) ||
        !memory_put(process, thread->group, thread->words[2], &number, sizeof number)) {
        return -EFAULT;
    }
    const struct thread *taker =
        event.sigev_notify == SIGEV_THREAD_ID ? thread_of_number(process, event._sigev_un._tid) : NULL;
    if ((event.sigev_notify == SIGEV_THREAD_ID && (taker == NULL || taker->group != thread->group)) ||
        (event.sigev_notify != SIGEV_NONE && (event.sigev_signo <= 0 || event.sigev_signo >= NSIG))) {
        return -EINVAL;
    }
    add(process,
        (struct timer){.kind = TIMER_SIGNAL,
                       .group = thread->group,
                       .number = number,
                       .file = -1,
                       .clock = thread->words[0],
                       .signal = event.sigev_notify == SIGEV_NONE ? 0 : event.sigev_signo,
                       .thread = taker != NULL ? taker->id : 0,
                       .value = has_event ? (uint64_t)(uintptr_t)event.sigev_value.sival_ptr : (uint64_t)number});
    return 0;
}

/* ---- All calls ---- */

static long use_timer(struct process *process, const struct thread *thread) {
    bool is_file = thread->call == SYS_timerfd_settime || thread->call == SYS_timerfd_gettime;
    struct timer *timer = is_file ? find_file(process, thread->group, (int)thread->words[0])
                                  : find(process, TIMER_SIGNAL, thread->group, (int)thread->words[0]);
    if (timer == NULL) {
        return -EINVAL;
    }
    switch (thread->call) {
    case SYS_timerfd_settime:
    case SYS_timer_settime:
        return change(process, thread, timer);
    case SYS_timer_delete:
        drop(process, timer);
        return 0;
    case SYS_timer_getoverrun:
        return 0;
    default:
        return tell(process, thread, timer);
    }
}

struct call_result timers_handle(struct process *process, struct thread *thread) {
    switch (thread->call) {
    case SYS_timerfd_create:
        create_file(process, thread);
        return call_passes();
    case SYS_setitimer:
    case SYS_getitimer:
        return call_done(use_alarm(process, thread));
    case SYS_alarm:
        return call_done(set_alarm(process, thread));
    case SYS_timer_create:
        return call_done(create_signal(process, thread));
    default:
        return call_done(use_timer(process, thread));
    }
}
