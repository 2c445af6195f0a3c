/* A handler that never returns ends its process; one that is merely slow does not. */
#include "sim/run/crash.h"

#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "tests/machine/lab.h"
#include "tests/support/check_main.h"

enum { TICK_US = 1000 };

/* 120 ticks are too many. */
static clock_t busy_for;

static void work(const void *state, struct inspector *to) {
    (void)state;
    (void)to;
    clock_t begin = clock();
    while (busy_for == 0 || clock() - begin < busy_for) {
    }
}

/* The signal that ended a process whose node worked for this long; 0 if there was none. */
static int signal_after(clock_t time, char *note) {
    struct lab lab;
    struct model slow = toy_model;
    struct inspector to = {0};
    slow.inspect = work;
    lab_prepare(&lab, 2, 0);
    lab.systems[0].model = &slow;
    lab_start(&lab, 1);
    lab_run(&lab, 1234 * SIM_MILLISECOND);
    busy_for = time;
    pid_t process = fork();
    if (process == 0) {
        crash_tick(TICK_US);
        crash_about(lab.cluster);
        crash_note_to(note);
        crash_in_events(true);
        cluster_inspect(lab.cluster, 1, &to);
        _exit(0);
    }
    int status = 0;
    ck_assert_int_eq(waitpid(process, &status, 0), process);
    return WIFSIGNALED(status) ? WTERMSIG(status) : 0;
}

START_TEST(an_endless_loop_is_named) {
    char *note = mmap(NULL, CRASH_NOTE_BYTES, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    ck_assert_int_eq(signal_after(0, note), SIGVTALRM);
    ck_assert_str_eq(note, "the model toy (built in) never returned in its handler inspect at toy/2, "
                           "1.234000000 s");
}
END_TEST

START_TEST(a_slow_handler_is_left_alone) {
    static char note[CRASH_NOTE_BYTES];
    ck_assert_int_eq(signal_after(CLOCKS_PER_SEC / 20, note), 0); /* at most 50 ticks, however busy the machine is */
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("crash");
    TCase *tcase = tcase_create("handlers that do not return");
    tcase_add_test(tcase, an_endless_loop_is_named);
    tcase_add_test(tcase, a_slow_handler_is_left_alone);
    suite_add_tcase(suite, tcase);
    return suite;
}
