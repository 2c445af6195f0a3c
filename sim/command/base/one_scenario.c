#include "sim/command/base/one_scenario.h"

#include "sim/base/units.h"
#include "sim/command/base/link.h"
#include "sim/command/base/user_programs.h"
#include "sim/run/crash.h"
#include "sim/run/summary.h"

struct scenario *single_read(const char *path, const struct scenario_options *reading) {
    struct text errors = {0};
    struct scenario *scenario =
        is_link(path) ? link_read(path, reading, &errors) : scenario_read(path, reading, &errors);
    if (scenario == NULL) {
        fprintf(stderr, "%s", errors.bytes != NULL ? errors.bytes : "cannot read the scenario\n");
    } else {
        fprintf(stderr, "%s", scenario->warnings);
    }
    text_free(&errors);
    return scenario;
}

struct scenario *single_read_only_one(const char *path, const struct scenario_options *reading) {
    struct scenario *scenario = single_read(path, reading);
    if (scenario != NULL && !user_programs_fit(scenario->path)) {
        scenario_free(scenario);
        return NULL;
    }
    return scenario;
}

void single_replay(const struct scenario *scenario, const char *const *sets, uint32_t set_count,
                   const struct run_options *options, struct text *out) {
    text_add(out, "%s", program_folder());
    summary_replay(scenario, sets, set_count, options, out);
}

void single_expect_crash(const struct scenario *scenario, const char *const *sets, uint32_t set_count,
                         const struct run_options *options) {
    struct text replay = {0};
    single_replay(scenario, sets, set_count, options, &replay);
    crash_replay(replay.bytes);
    text_free(&replay);
}

static bool is_line_shown;

bool progress_show(void *context, const struct run_progress *progress) {
    (void)context;
    static double shown_at;
    double now = wall_seconds();
    if (now - shown_at > 0.1) {
        char events[32];
        units_print_count(events, sizeof events, (double)progress->events);
        char line[200], share[32], latency[32];
        int length = snprintf(line, sizeof line, "  %.1f of %.1f s simulated, %s events", (double)progress->now / 1e9,
                              (double)progress->duration / 1e9, events);
        if (progress->so_far.ok + progress->so_far.failed > 0) {
            snprintf(line + length, sizeof line - (size_t)length, "; %s succeed, p99 %s",
                     units_print_share(share, sizeof share, progress->so_far.availability),
                     metric_print(latency, sizeof latency, "read.latency.p99", progress->so_far.latency_p99_s));
        }
        fprintf(stderr, TERMINAL_START "%.*s " TERMINAL_CLEAR_REST, (int)terminal_width(stderr) - 2, line);
        fflush(stderr);
        shown_at = now;
        is_line_shown = true;
    }
    return true;
}

void progress_show_futures(void *context, const struct turning_point *turning, uint32_t futures) {
    (void)context;
    static double began;
    double now = wall_seconds(), done = turning->count - 1 + (double)futures / turning->futures;
    began = began > 0 ? began : now;
    char left[48] = "";
    if (turning->count > 1 && done < TURNING_USUAL_MOMENTS) {
        char time[32];
        units_print_duration(time, sizeof time, (now - began) * (TURNING_USUAL_MOMENTS - done) / done);
        snprintf(left, sizeof left, ", about %s left", time);
    }
    fprintf(stderr, TERMINAL_START "  moment %u of about %d, branch %u%s " TERMINAL_CLEAR_REST, turning->count,
            TURNING_USUAL_MOMENTS, futures, left);
    fflush(stderr);
    is_line_shown = true;
}

void progress_clear(void) {
    if (is_line_shown) {
        fprintf(stderr, TERMINAL_CLEAR);
        is_line_shown = false;
    }
}

void single_tell_slow(const char *line) {
    fprintf(stderr, "%s%s", is_terminal(stderr) ? TERMINAL_CLEAR : "", line);
}

enum exit_status exit_of_verdict(enum verdict verdict) {
    static const enum exit_status statuses[] = {
        [VERDICT_HOLDS] = EXIT_HELD, [VERDICT_VIOLATED] = EXIT_BROKE, [VERDICT_INCONCLUSIVE] = EXIT_INCONCLUSIVE};
    return statuses[verdict];
}
