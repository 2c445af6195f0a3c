#include "sim/host/cores.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tests/support/check_main.h"

enum { TASKS = 40 };

struct seen {
    int times[TASKS], status[TASKS], signal[TASKS];
    size_t length[TASKS];
    uint32_t count, stop_after;
    bool is_wrong;
};

static bool note(void *context, const struct worker_result *result) {
    struct seen *seen = context;
    seen->times[result->task]++;
    seen->status[result->task] = result->status;
    seen->signal[result->task] = result->signal;
    seen->length[result->task] = result->length;
    for (size_t i = 0; i < result->length; i++) {
        seen->is_wrong = seen->is_wrong || result->bytes[i] != (char)('a' + result->task % 26);
    }
    seen->is_wrong = seen->is_wrong || result->bytes[result->length] != '\0' || result->wall_s < 0;
    return ++seen->count != seen->stop_after;
}

/* Task k writes up to 200 kB of its letter, more than a pipe holds. */
static int writes(void *context, uint64_t task, struct text *out) {
    (void)context;
    for (uint64_t i = 0; i < task * 5000; i++) {
        char letter = (char)('a' + task % 26);
        text_add_bytes(out, &letter, 1);
    }
    return (int)(task % 5);
}

START_TEST(every_task_is_done_once) {
    static const uint32_t jobs[] = {0, 1, 3, TASKS, 100000};
    struct seen seen = {0};
    workers_run(TASKS, jobs[_i], writes, note, &seen);
    ck_assert_uint_eq(seen.count, TASKS);
    ck_assert(!seen.is_wrong);
    for (int i = 0; i < TASKS; i++) {
        ck_assert_int_eq(seen.times[i], 1);
        ck_assert_int_eq(seen.status[i], i % 5);
        ck_assert_uint_eq(seen.length[i], (size_t)i * 5000);
    }
}
END_TEST

START_TEST(no_task_is_no_work) {
    struct seen seen = {0};
    workers_run(0, 4, writes, note, &seen);
    ck_assert_uint_eq(seen.count, 0);
}
END_TEST

static int dies(void *context, uint64_t task, struct text *out) {
    (void)context, (void)out;
    if (task % 2 == 1) {
        signal(SIGSEGV, SIG_DFL);
        raise(task == 3 ? SIGKILL : SIGSEGV);
    }
    return 0;
}

START_TEST(a_task_that_is_killed_takes_nothing_else_down) {
    struct seen seen = {0};
    workers_run(6, 2, dies, note, &seen);
    ck_assert_uint_eq(seen.count, 6);
    for (int i = 0; i < 6; i++) {
        ck_assert_int_eq(seen.status[i], i % 2 == 1 ? -1 : 0);
        ck_assert_int_eq(seen.signal[i], i == 3 ? SIGKILL : i % 2 == 1 ? SIGSEGV : 0);
        ck_assert_uint_eq(seen.length[i], 0);
    }
}
END_TEST

static int sleeps_long(void *context, uint64_t task, struct text *out) {
    (void)context, (void)out;
    if (task > 0) {
        sleep(1000);
    }
    return 0;
}

START_TEST(an_interrupted_sweep_does_not_wait_for_its_workers) {
    struct seen seen = {.stop_after = 1};
    workers_run(TASKS, 4, sleeps_long, note, &seen);
    ck_assert_uint_eq(seen.count, 1);
    ck_assert_int_eq(seen.times[0], 1);
}
END_TEST

/* ---- Cores ---- */

static void write_file(const char *folder, const char *path, const char *text) {
    char whole[256];
    snprintf(whole, sizeof whole, "%s%s", folder, path);
    for (char *at = whole + strlen(folder) + 1; (at = strchr(at, '/')) != NULL; at++) {
        *at = '\0';
        mkdir(whole, 0777);
        *at = '/';
    }
    FILE *file = fopen(whole, "w");
    ck_assert_msg(file != NULL && fputs(text, file) >= 0 && fclose(file) == 0, "%s", whole);
}

START_TEST(the_narrowest_quota_counts) {
    char folder[] = "/tmp/cores.XXXXXX", command[64];
    ck_assert_ptr_nonnull(mkdtemp(folder));
    write_file(folder, "/pods/one/cpu.max", "max 100000\n");
    write_file(folder, "/pods/cpu.max", "250000 100000\n");
    write_file(folder, "/cpu.max", "800000 100000\n");
    write_file(folder, "/cpu,cpuacct/job/cpu.cfs_quota_us", "100000\n");
    write_file(folder, "/cpu,cpuacct/job/cpu.cfs_period_us", "100000\n");
    write_file(folder, "/cpu,cpuacct/free/cpu.cfs_quota_us", "-1\n");
    write_file(folder, "/cpu,cpuacct/free/cpu.cfs_period_us", "100000\n");
    ck_assert_uint_eq(cores_within_quota(folder, "0::/pods/one\n"), 3);
    ck_assert_uint_eq(cores_within_quota(folder, "0::/\n"), 8);
    ck_assert_uint_eq(cores_within_quota(folder, "5:memory:/job\n4:cpu,cpuacct:/job\n"), 1);
    ck_assert_uint_eq(cores_within_quota(folder, "4:cpu,cpuacct:/free\n"), UINT32_MAX);
    ck_assert_uint_eq(cores_within_quota(folder, ""), UINT32_MAX);
    snprintf(command, sizeof command, "rm -r %s", folder);
    ck_assert_int_eq(system(command), 0);
    ck_assert_uint_ge(cores_given(), 1);
}
END_TEST

START_TEST(work_that_goes_on_after_a_signal_is_ended) {
    signal(SIGTERM, SIG_DFL);
    stop_watch();
    stop_when_overdue("");
    raise(SIGTERM);
    if (stop_signal() != SIGTERM) {
        _exit(1);
    }
    for (;;) {
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("workers");
    TCase *tests = tcase_create("workers");
    tcase_set_timeout(tests, 60);
    tcase_add_loop_test(tests, every_task_is_done_once, 0, 5);
    tcase_add_test(tests, no_task_is_no_work);
    tcase_add_test(tests, a_task_that_is_killed_takes_nothing_else_down);
    tcase_add_test(tests, an_interrupted_sweep_does_not_wait_for_its_workers);
    tcase_add_test_raise_signal(tests, work_that_goes_on_after_a_signal_is_ended, SIGTERM);
    tcase_add_test(tests, the_narrowest_quota_counts);
    suite_add_tcase(suite, tests);
    return suite;
}
