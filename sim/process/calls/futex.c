/* Threads that wait for each other: futex(2). */
#define _GNU_SOURCE
#include "sim/process/calls/calls.h"

#include <errno.h>
#include <limits.h>
#include <linux/futex.h>
#include <stdio.h>
#include <string.h>
#include <sys/syscall.h>
#include <time.h>

/* A place in memory that processes share. Each may have it at another address. */
struct shared_place {
    unsigned long major, minor, inode, offset; /* inode 0: the memory is not shared */
};

static struct shared_place shared_place_of(pid_t thread, uint64_t address) {
    struct shared_place found = {0}, it;
    char line[PATH_MAX + 128], rights[5];
    unsigned long from, to = 0;
    snprintf(line, sizeof line, "/proc/%d/maps", (int)thread);
    FILE *maps = fopen(line, "rbe");
    while (maps != NULL && to <= address && fgets(line, sizeof line, maps) != NULL) {
        if (sscanf(line, "%lx-%lx %4s %lx %lx:%lx %lu", &from, &to, rights, &it.offset, &it.major, &it.minor,
                   &it.inode) == 7 &&
            from <= address && address < to && rights[3] == 's') {
            found = (struct shared_place){it.major, it.minor, it.inode + 1, it.offset + (address - from)};
        }
    }
    if (maps != NULL) {
        fclose(maps);
    }
    return found;
}

static bool waits_at(const struct thread *thread, const struct thread *waker, uint64_t place, uint32_t bits) {
    enum { PAGE = 4096 };
    if (thread->state != THREAD_WAITING || thread->call != SYS_futex || thread->is_woken || thread->is_resting ||
        ((uint32_t)thread->words[5] & bits) == 0) {
        return false;
    }
    if (thread->group == waker->group && thread->words[0] == place) {
        return true;
    }
    if (((thread->words[1] | waker->words[1]) & FUTEX_PRIVATE_FLAG) != 0 || thread->words[0] % PAGE != place % PAGE) {
        return false;
    }
    const struct shared_place one = shared_place_of(waker->id, place);
    const struct shared_place other = shared_place_of(thread->id, thread->words[0]);
    return one.inode != 0 && memcmp(&one, &other, sizeof one) == 0;
}

/* Finds the thread that has waited longest on the futex. */
static struct thread *first_waiting(struct process *process, const struct thread *waker, uint64_t place,
                                    uint32_t bits) {
    struct thread *first = NULL;
    for (uint32_t i = 0; i < process->thread_count; i++) {
        struct thread *thread = &process->threads[i];
        if (waits_at(thread, waker, place, bits) && (first == NULL || thread->turn < first->turn)) {
            first = thread;
        }
    }
    return first;
}

long futex_wake(struct process *process, const struct thread *waker, uint64_t place, uint32_t most, uint32_t bits) {
    struct thread *thread;
    long woken = 0;
    while (woken < (long)most && (thread = first_waiting(process, waker, place, bits)) != NULL) {
        thread->is_woken = true;
        woken++;
    }
    return woken;
}

static long move_waiting(struct process *process, const struct thread *waker) {
    const uint64_t *words = waker->words;
    struct thread *thread;
    long moved = 0;
    while (moved < (long)(uint32_t)words[3] &&
           (thread = first_waiting(process, waker, words[0], FUTEX_BITSET_MATCH_ANY)) != NULL) {
        thread->words[0] = words[4];
        moved++;
    }
    return moved;
}

/* FUTEX_WAKE_OP: changes the second word, and wakes its waiters, too, if it had a certain value. */
static long change_and_wake(struct process *process, const struct thread *thread) {
    const uint64_t *words = thread->words;
    uint32_t code = (uint32_t)words[5], before, after;
    uint32_t operand = code >> 12 & 0xfff, compared = code & 0xfff;
    if (!memory_get(process, thread->group, words[4], &before, sizeof before)) {
        return -EFAULT;
    }
    operand = (code >> 31 & 1) != 0 ? 1u << (operand & 31) : operand;
    switch (code >> 28 & 7) {
    case FUTEX_OP_SET:
        after = operand;
        break;
    case FUTEX_OP_ADD:
        after = before + operand;
        break;
    case FUTEX_OP_OR:
        after = before | operand;
        break;
    case FUTEX_OP_ANDN:
        after = before & ~operand;
        break;
    default:
        after = before ^ operand;
        break;
    }
    memory_put(process, thread->group, words[4], &after, sizeof after);
    const bool is_true[] = {
        before == compared, before != compared,
        (int32_t)before<(int32_t)compared, (int32_t)before <= (int32_t)compared, (int32_t)before>(int32_t) compared,
        (int32_t)before >= (int32_t)compared};
    uint32_t comparison = code >> 24 & 15;
    long woken = futex_wake(process, thread, words[0], (uint32_t)words[2], FUTEX_BITSET_MATCH_ANY);
    return comparison < 6 && is_true[comparison]
               ? woken + futex_wake(process, thread, words[4], (uint32_t)words[3], FUTEX_BITSET_MATCH_ANY)
               : woken;
}

enum call_result futex_call(struct process *process, struct thread *thread) {
    uint64_t *words = thread->words;
    int operation = (int)words[1] & FUTEX_CMD_MASK;
    uint32_t value;
    switch (operation) {
    case FUTEX_WAIT:
    case FUTEX_WAIT_BITSET:
        if (!memory_get(process, thread->group, words[0], &value, sizeof value) || value != (uint32_t)words[2]) {
            return syscall_answer(thread, -EAGAIN);
        }
        if (operation == FUTEX_WAIT) {
            words[5] = FUTEX_BITSET_MATCH_ANY;
        }
        if (words[3] == 0) {
            return syscall_wait(thread, SIM_NEVER);
        }
        sim_time time = time_read(process, thread, words[3]);
        if (time < 0) {
            return syscall_answer(thread, -EINVAL);
        }
        thread->is_on_wall = operation == FUTEX_WAIT_BITSET && (words[1] & FUTEX_CLOCK_REALTIME) != 0;
        uint64_t clock = (words[1] & FUTEX_CLOCK_REALTIME) != 0 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
        return syscall_wait(thread,
                            operation == FUTEX_WAIT ? clocks_after(process, time) : clocks_from(process, clock, time));
    case FUTEX_WAKE:
        return syscall_answer(thread,
                              futex_wake(process, thread, words[0], (uint32_t)words[2], FUTEX_BITSET_MATCH_ANY));
    case FUTEX_WAKE_BITSET:
        return syscall_answer(thread, futex_wake(process, thread, words[0], (uint32_t)words[2], (uint32_t)words[5]));
    case FUTEX_CMP_REQUEUE:
        if (!memory_get(process, thread->group, words[0], &value, sizeof value) || value != (uint32_t)words[5]) {
            return syscall_answer(thread, -EAGAIN);
        }
        /* fall through */
    case FUTEX_REQUEUE: {
        long woken = futex_wake(process, thread, words[0], (uint32_t)words[2], FUTEX_BITSET_MATCH_ANY);
        return syscall_answer(thread, woken + move_waiting(process, thread));
    }
    case FUTEX_WAKE_OP:
        return syscall_answer(thread, change_and_wake(process, thread));
    default: /* priority-inheritance locks: the kernel handles them, and threads.c notices if the thread blocks */
        return CALL_GOES_ON;
    }
}

/* The kernel has cleared the thread's id for pthread_join, and has marked the robust locks that it held. */
void futexes_notice_exit(struct process *process, pid_t group) {
    for (uint32_t i = 0; i < process->thread_count; i++) {
        struct thread *thread = &process->threads[i];
        uint32_t value;
        if (thread->state == THREAD_WAITING && thread->call == SYS_futex &&
            (thread->group == group || (thread->words[1] & FUTEX_PRIVATE_FLAG) == 0) &&
            memory_get(process, thread->group, thread->words[0], &value, sizeof value) &&
            value != (uint32_t)thread->words[2]) {
            thread->is_woken = true;
        }
    }
}
