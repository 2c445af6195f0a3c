#include "sim/command/base/one_scenario.h"

#include "sim/base/units.h"
#include "sim/command/base/additions.h"
#include "sim/command/base/pages/link.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/report/summary/summary.h"
#include "sim/run/crash.h"
#include "sim/run/script/review.h"
#include "sim/scenario/cases.h"

#include <math.h>
#include <stdlib.h>

static bool can_play(struct scenario *scenario) {
    struct script_review review = script_review(scenario);
    const bool can = review.error.length == 0;
    if (!can) {
        fprintf(stderr, "%s", review.error.bytes);
    }
    script_fit_duration(scenario, &review);
    script_review_free(&review);
    return can;
}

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
    if (scenario != NULL && scenario->script != NULL && !can_play(scenario)) {
        scenario_free(scenario);
        return NULL;
    }
    return scenario;
}

bool single_refuses_cases(const char *command, const struct scenario *scenario) {
    for (const struct expectation *it = scenario->expectations;
         it < scenario->expectations + scenario->expectation_count; it++) {
        if (it->needs_case) {
            uint32_t count;
            struct scenario_case *cases = cases_list(scenario, &count);
            fprintf(stderr,
                    "%s:%u:%u: expect.%td: this requirement needs runs of its own, which %s does not make; expected "
                    "compare or test, or one case: --case %s\n",
                    scenario->path, it->line, it->column, it - scenario->expectations, command, cases[0].name);
            free(cases);
            return true;
        }
    }
    return false;
}

struct scenario *single_read_case(const char *command, const char *path, const struct scenario_options *reading) {
    struct scenario *scenario = single_read_only_one(path, reading);
    if (scenario != NULL && single_refuses_cases(command, scenario)) {
        scenario_free(scenario);
        return NULL;
    }
    return scenario;
}

struct scenario *single_read_only_one(const char *path, const struct scenario_options *reading) {
    struct scenario *scenario = single_read(path, reading);
    if (scenario != NULL &&
        additions_act((struct command_moment){.kind = MOMENT_SCENARIO, .name = scenario->path}) != EXIT_HELD) {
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

void single_add_sets(struct option_list sets, struct text *out) {
    for (uint32_t i = 0; i < sets.count; i++) {
        const char *named_case = cases_named_by(sets.items[i]);
        summary_add_option(out, named_case != NULL ? "--case" : "--set",
                           named_case != NULL ? named_case : sets.items[i]);
    }
}

void single_expect_crash(const struct scenario *scenario, const char *const *sets, uint32_t set_count,
                         const struct run_options *options) {
    struct text replay = {0};
    single_replay(scenario, sets, set_count, options, &replay);
    crash_replay(replay.bytes);
    text_free(&replay);
}

bool progress_show(void *context, const struct run_progress *progress) {
    (void)context;
    if (!progress_is_due()) {
        return true;
    }
    char events[32], share[32], latency[32], so_far[96] = "";
    const double p99 = progress->so_far.latency_p99_s;
    if (progress->so_far.ok + progress->so_far.failed > 0) {
        snprintf(so_far, sizeof so_far, "; %s succeed%s%s",
                 units_print_share(share, sizeof share, progress->so_far.availability), isnan(p99) ? "" : ", p99 ",
                 isnan(p99) ? "" : metric_print(latency, sizeof latency, "read.latency.p99", p99));
    }
    units_print_count(events, sizeof events, (double)progress->events);
    progress_print("%.1f of %.1f s simulated, %s events%s", (double)progress->now / 1e9,
                   (double)progress->duration / 1e9, events, so_far);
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
    progress_print("moment %u of about %d, branch %u%s", turning->count, TURNING_USUAL_MOMENTS, futures, left);
}

void single_tell_slow(const char *line) {
    progress_clear();
    fputs(line, stderr);
}

enum exit_status exit_of_verdict(enum verdict verdict) {
    static const enum exit_status statuses[] = {
        [VERDICT_HOLDS] = EXIT_HELD, [VERDICT_VIOLATED] = EXIT_BROKE, [VERDICT_INCONCLUSIVE] = EXIT_INCONCLUSIVE};
    return statuses[verdict];
}
