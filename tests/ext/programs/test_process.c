/* Real programs in simulated time: their clocks, timers, threads, processes and files, and how they end. */
#define _GNU_SOURCE
#include "sim/base/text.h"
#include "sim/ext/programs/process/process.h"

#include "tests/support/check_main.h"

#include <ftw.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* ---- A program, and what it wrote ---- */

static char folder[] = "/tmp/spacelike-test-XXXXXX";

static void make_folder(void) {
    ck_assert_ptr_nonnull(mkdtemp(folder));
}

static int remove_entry(const char *path, const struct stat *status, int kind, struct FTW *place) {
    (void)status, (void)kind, (void)place;
    return remove(path);
}

static void remove_folder(void) {
    nftw(folder, remove_entry, 16, FTW_DEPTH | FTW_PHYS);
}

static struct process *start(const char *const *command, uint64_t seed) {
    char error[200];
    const struct process_plan plan = {.command = command,
                                      .folder = folder,
                                      .errors = "/dev/null",
                                      .seed = seed,
                                      .memory_bytes = UINT64_C(1) << 30,
                                      .seconds = 10};
    struct process *process = process_start(&plan, error, sizeof error);
    ck_assert_msg(process != NULL, "%s", error);
    return process;
}

/* Runs the program until `end`, and returns its output. Every `interval` (0: never), the program gets a line of input
 * such as "line 3". */
static char *lives(struct process *process, sim_time end, sim_time interval) {
    struct text lines = {0};
    const char *line;
    size_t length;
    sim_time now = 0, next_line = interval > 0 ? interval : SIM_NEVER;
    text_add(&lines, "%s", "");
    while (now <= end) {
        process_run(process, now, now);
        while ((line = process_read(process, &length)) != NULL) {
            text_add(&lines, "%.*s\n", (int)length, line);
        }
        sim_time wake = process_wakes_at(process);
        if (process_end_reason(process) != NULL || (wake == SIM_NEVER && next_line == SIM_NEVER)) {
            break;
        }
        now = wake > next_line ? next_line : wake > now ? wake : now + 1;
        if (now == next_line) {
            char sent[32];
            snprintf(sent, sizeof sent, "line %d", (int)(now / interval));
            process_write(process, sent, strlen(sent));
            next_line += interval;
        }
    }
    return lines.bytes;
}

static struct process *start_own(const char *name, uint64_t seed) {
    return start((const char *const[]){getenv("TEST_PROGRAMS"), name, NULL}, seed);
}

/* Returns what a program from programs.c writes within ten seconds. It must exit by itself, and wait only for simulated
 * events. */
static char *lines_of(const char *name, uint64_t seed) {
    struct process *process = start_own(name, seed);
    char *lines = lives(process, 10 * SIM_SECOND, 0);
    ck_assert_str_eq(process_end_reason(process), "exited with status 0");
    ck_assert_uint_eq(process_doubts(process), 0);
    process_end(process);
    return lines;
}

static void expect(const char *name, const char *lines) {
    char *found = lines_of(name, 1);
    ck_assert_str_eq(found, lines);
    free(found);
}

/* ---- Time ---- */

START_TEST(timers_end_in_simulated_time) {
    expect("timer_file", "read 8: 1 at 120\nread 8: 1 at 170\nepoll 1 at 220\nread 8: 5 at 420\n49 left\n");
    expect("alarms", "nanosleep -1, 700 left at 300\nalarm at 2300\n");
    expect("signal_timer", "poll -1 at 250\nsignal with 7 at 500\nsignalfd 1 with 7 at 750\nnothing -1 at 850\n");
}
END_TEST

START_TEST(the_processor_counts_simulated_time) {
    expect("counter", "1000 s\n");
}
END_TEST

START_TEST(a_program_that_never_sleeps_does_not_stop_the_time) {
    struct process *process = start_own("polls", 1);
    char *lines = lives(process, 1200 * SIM_MILLISECOND, 400 * SIM_MILLISECOND);
    ck_assert_str_eq(lines, "line 1\ntick 1\nline 2\ntick 2\nline 3\n");
    process_end(process);
    free(lines);
}
END_TEST

/* The program is put to sleep for 1, 2, 4 and then 8 ms. */
START_TEST(a_program_that_only_polls_runs_less_and_less_often) {
    struct process *process = start_own("polls", 1);
    uint32_t runs = 0;
    for (sim_time now = 0; now < 400 * SIM_MILLISECOND; now = process_wakes_at(process)) {
        process_run(process, now, now);
        runs++;
    }
    ck_assert_uint_ge(runs, 400 / 8);
    ck_assert_uint_le(runs, 400 / 8 + 5);
    process_end(process);
}
END_TEST

/* ---- Threads and processes ---- */

START_TEST(threads_take_turns_in_the_same_order) {
    char *first = lines_of("threads", 1);
    ck_assert_uint_eq(strlen(first), 10 * 3 + 6 * 4 + 1);
    for (int i = 0; i < 5; i++) {
        expect("threads", first);
    }
    free(first);
}
END_TEST

START_TEST(a_thread_that_spins_lets_others_go_on) {
    expect("spins", "seen\n");
}
END_TEST

START_TEST(a_program_may_start_others) {
    expect("children", "8 of 10 s left\ndone: process 1, status 5, 4 bytes at 2000\n");
}
END_TEST

/* ---- Input, output and files ---- */

START_TEST(a_line_may_be_written_in_parts) {
    struct process *process = start_own("parts", 1);
    char *lines = lives(process, SIM_SECOND, 0);
    ck_assert_int_eq(strncmp(lines, "half and half\nxxx", 17), 0);
    ck_assert_uint_eq(strlen(lines), 14 + 3000001);
    process_end(process);
    free(lines);
}
END_TEST

START_TEST(random_numbers_depend_on_the_seed) {
    char *first = lines_of("random_bytes", 1), *other = lines_of("random_bytes", 2);
    ck_assert_int_eq(strncmp(first, "8 ", 2), 0);
    ck_assert_str_ne(first, other);
    expect("random_bytes", first);
    free(first);
    free(other);
}
END_TEST

START_TEST(a_log_in_the_shared_folder_goes_to_its_own) {
    expect("writes_log", "8 kept\nelsewhere: Permission denied\n");
    ck_assert_int_ne(access("/tmp/spacelike-test", F_OK), 0);
    char path[100];
    snprintf(path, sizeof path, "%s/tmp-spacelike-test-a-program.log", folder);
    ck_assert_int_eq(access(path, F_OK), 0);
}
END_TEST

/* ---- Ends ---- */

START_TEST(an_end_says_why) {
    struct process *process = start_own("fails", 1);
    ck_assert_str_eq(process_end_reason(process), "exited with status 3");
    ck_assert(process_wakes_at(process) == SIM_NEVER);
    process_end(process);
    process = start_own("crashes", 1);
    ck_assert_str_eq(process_end_reason(process), "was killed by signal 11 (Segmentation fault)");
    process_end(process);
}
END_TEST

START_TEST(a_file_that_cannot_be_executed_is_refused) {
    char error[200], path[100];
    snprintf(path, sizeof path, "%s/text", folder);
    FILE *file = fopen(path, "we");
    fprintf(file, "This is a letter.\n");
    fchmod(fileno(file), 0600);
    fclose(file);
    const struct process_plan plan = {
        .command = (const char *const[]){path, NULL}, .folder = folder, .errors = "/dev/null"};
    ck_assert_ptr_null(process_start(&plan, error, sizeof error));
    ck_assert_ptr_nonnull(strstr(error, "cannot be started: Permission denied"));
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("process");
    TCase *all = tcase_create("all");
    tcase_add_unchecked_fixture(all, make_folder, remove_folder);
    tcase_add_test(all, timers_end_in_simulated_time);
    tcase_add_test(all, the_processor_counts_simulated_time);
    tcase_add_test(all, a_program_that_never_sleeps_does_not_stop_the_time);
    tcase_add_test(all, a_program_that_only_polls_runs_less_and_less_often);
    tcase_add_test(all, threads_take_turns_in_the_same_order);
    tcase_add_test(all, a_thread_that_spins_lets_others_go_on);
    tcase_add_test(all, a_program_may_start_others);
    tcase_add_test(all, a_line_may_be_written_in_parts);
    tcase_add_test(all, random_numbers_depend_on_the_seed);
    tcase_add_test(all, a_log_in_the_shared_folder_goes_to_its_own);
    tcase_add_test(all, an_end_says_why);
    tcase_add_test(all, a_file_that_cannot_be_executed_is_refused);
    suite_add_tcase(suite, all);
    return suite;
}
