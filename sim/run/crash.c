#include "sim/run/crash.h"

#include "sim/machine/inspect/step_watcher.h"
#include "sim/run/crash_report.h"

#include <errno.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

enum { STACK_BYTES = 65536 };
enum { USUAL_TICK_US = 500000, TICKS_TO_TELL = 6, TICKS_TO_END = 120 }; /* of processor time */

/* Global, because a signal handler has no other context. */
static struct {
    int status;
    const char *assertion; /* the assertion that failed; NULL if none did */
    char place[160];       /* of that assertion */
    char *note;
    jmp_buf *catcher;                /* where a failed assertion goes on; NULL: it ends the process */
    const struct cluster *caught_in; /* only one in a handler of this cluster does */
    bool is_in_events;
    int64_t tick_us;
    uint64_t events; /* event count at the last tick, if a handler was running */
    uint32_t ticks;  /* ticks since the last event */
    /* The signal handler's stack, because the model may have overflowed its own. */
    _Alignas(16) char stack[STACK_BYTES];
} crash;

static const struct {
    int number;
    const char *name;
} signals[] = {
    {SIGSEGV, "crashed (Segmentation fault)"},
    {SIGBUS, "crashed (Bus error)"},
    {SIGFPE, "crashed (Arithmetic error)"},
    {SIGILL, "crashed (Illegal instruction)"},
    {SIGABRT, "crashed (Aborted)"},
    {SIGALRM, "took too long"},
    {SIGPROF, "took too long"},
};
enum { SIGNAL_COUNT = sizeof signals / sizeof signals[0] };

static const char *signal_name(int number) {
    for (int i = 0; i < SIGNAL_COUNT; i++) {
        if (signals[i].number == number) {
            return signals[i].name;
        }
    }
    return "crashed";
}

static void end(int number, const char *what) {
    struct crash_text note = {.length = 0};
    crash_describe(&note, what);
    if (crash.note != NULL) {
        crash_text_add(&note, crash.place);
        memcpy(crash.note, note.bytes, sizeof note.bytes);
        signal(number, SIG_DFL);
        raise(number); /* delivered when this handler returns */
        return;
    }
    crash_tell(&note);
    crash_tell_replay();
    _exit(crash.status);
}

static void add_assertion(struct crash_text *what) {
    crash_text_add(what, "crashed (assertion failed: ");
    crash_text_add(what, crash.assertion);
    crash_text_add(what, ")");
}

static void on_signal(int number) {
    struct crash_text what = {.length = 0};
    if (number == SIGABRT && crash.assertion != NULL) {
        add_assertion(&what);
    } else {
        crash_text_add(&what, signal_name(number));
    }
    end(number, what.bytes);
}

/* ---- Handlers that do not return ---- */

static void on_tick(int number) {
    int error = errno;
    struct running_handler running;
    const struct cluster *cluster = crash_cluster();
    bool is_inside = crash.is_in_events && cluster != NULL && cluster_running(cluster, &running);
    uint64_t events = is_inside ? world_events(cluster_world(cluster)) : 0;
    crash.ticks = is_inside && events == crash.events ? crash.ticks + 1 : 0;
    crash.events = events;
    if (crash.ticks == TICKS_TO_TELL && crash.note == NULL) {
        struct crash_text note = {.length = 0};
        crash_describe(&note, "has been busy for 3 s without returning,");
        crash_tell(&note);
    } else if (crash.ticks == TICKS_TO_END) {
        end(number, "never returned");
    }
    errno = error;
}

/* The timer counts the time that this process uses, and child processes do not inherit it. */
static void start_ticks(void) {
    int64_t tick_us = crash.tick_us > 0 ? crash.tick_us : USUAL_TICK_US;
    const struct timeval tick = {.tv_sec = tick_us / 1000000, .tv_usec = tick_us % 1000000};
    const struct itimerval every = {.it_interval = tick, .it_value = tick};
    struct sigaction action = {.sa_handler = on_tick, .sa_flags = SA_ONSTACK | SA_RESTART};
    sigemptyset(&action.sa_mask);
    sigaction(SIGVTALRM, &action, NULL);
    setitimer(ITIMER_VIRTUAL, &every, NULL);
}

void crash_after(uint32_t busy_seconds, uint32_t real_seconds) {
    const struct itimerval busy = {.it_value = {.tv_sec = busy_seconds}};
    setitimer(ITIMER_PROF, &busy, NULL);
    alarm(real_seconds);
}

void crash_in_events(bool is_inside) {
    crash.is_in_events = is_inside;
}

void crash_tick(int64_t tick_us) {
    crash.tick_us = tick_us;
}

#ifdef __GLIBC__
/* What `assert` calls, in place of the C library's: the report names the rule that was broken. */
_Noreturn void __assert_fail(const char *assertion, const char *file, unsigned int line, const char *function) {
    crash.assertion = assertion;
    const char *path = file;
    while (strncmp(path, "../", 3) == 0) { /* from the folder of the build */
        path += 3;
    }
    snprintf(crash.place, sizeof crash.place, CRASH_PLACE "%s:%u, in %s", path, line, function);
    struct running_handler running;
    if (crash.catcher != NULL && cluster_running(crash.caught_in, &running)) {
        longjmp(*crash.catcher, 1);
    }
    if (crash.note == NULL) { /* otherwise, the parent process reports it */
        fprintf(stderr, "%s:%u: %s: Assertion `%s' failed.\n", file, line, function, assertion);
    }
    abort();
}
#endif

void crash_catch_assertion(struct cluster *cluster, void (*work)(void *context), void *context) {
    jmp_buf catcher;
    crash.catcher = &catcher;
    crash.caught_in = cluster;
    if (setjmp(catcher) == 0) {
        work(context);
        crash.catcher = NULL;
        return;
    }
    crash.catcher = NULL;
    struct crash_text what = {.length = 0}, report = {.length = 0};
    add_assertion(&what);
    crash_describe(&report, what.bytes);
    const char *condition = crash.assertion;
    crash.assertion = NULL;
    cluster_fail_step(cluster, condition, crash.place + strlen(CRASH_PLACE), report.bytes);
    crash.place[0] = '\0';
}

/* ---- Watching ---- */

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
enum { IS_SANITIZED = 1 };
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
enum { IS_SANITIZED = 1 };
#else
enum { IS_SANITIZED = 0 };
#endif
#else
enum { IS_SANITIZED = 0 };
#endif

void crash_watch(int status) {
    crash.status = status;
    start_ticks();
    if (IS_SANITIZED) {
        return;
    }
    stack_t stack = {.ss_sp = crash.stack, .ss_size = sizeof crash.stack};
    sigaltstack(&stack, NULL);
    struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_ONSTACK};
    sigemptyset(&action.sa_mask);
    for (int i = 0; i < SIGNAL_COUNT; i++) {
        sigaction(signals[i].number, &action, NULL);
    }
}

void crash_end_by_assertion(const struct cluster *cluster) {
    const struct failed_assertion *failed = cluster_failed_assertion(cluster);
    struct crash_text note = {.length = 0};
    fflush(stdout);
    crash_text_add(&note, failed->report);
    crash_text_add(&note, CRASH_PLACE);
    crash_text_add(&note, failed->place);
    crash_tell(&note);
    crash_tell_replay();
    _exit(crash.status);
}

void crash_note_to(char *note) {
    crash.note = note;
    start_ticks();
}
