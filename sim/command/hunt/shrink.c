/* spacelike shrink: finds a smaller scenario that fails in the same way. */
#include "sim/search/shrink/shrink.h"
#include "sim/base/memory.h"
#include "sim/command/base/command.h"
#include "sim/command/base/decisions_format.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/hunt/failing.h"
#include "sim/command/hunt/late_print.h"
#include "sim/command/hunt/why/why_settings.h"
#include "sim/command/steps/shrink_to_steps.h"
#include "sim/format/json_write.h"
#include "sim/format/output.h"
#include "sim/host/stop.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* A run of real programs takes seconds, so shrinking is limited by time as well as by the number of runs. */
static const double PROGRAMS_LIMIT_S = 240;

struct watch {
    double ends_at; /* wall-clock time, s; 0 means no time limit */
    bool is_late;
};

static bool show_progress(void *context, const struct shrink_progress *progress) {
    struct watch *watch = context;
    watch->is_late = watch->ends_at > 0 && wall_seconds() >= watch->ends_at;
    if (progress_is_due()) {
        progress_print("%" PRIu64 " runs: %u faults, %u nodes, %u clients, %.3g s, %" PRIu64 " bytes; %s",
                       progress->runs, progress->size.faults, progress->size.nodes, progress->size.clients,
                       (double)progress->size.duration / 1e9, progress->size.bytes, progress->step);
    }
    return stop_signal() == 0 && !watch->is_late;
}

static void print_size(const char *label, const struct shrink_size *size) {
    const struct {
        uint32_t count;
        const char *what;
    } parts[] = {
        {size->faults, "fault"}, {size->nodes, "node"}, {size->clients, "client"}, {size->params, "parameter"}};
    printf("  %-7s ", label);
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        printf("%u %s%s, ", parts[i].count, parts[i].what, parts[i].count == 1 ? "" : "s");
    }
    if (size->operations > 0) {
        printf("%u operation%s, ", size->operations, size->operations == 1 ? "" : "s");
    }
    printf("%.4g s, %" PRIu64 " bytes\n", (double)size->duration / 1e9, size->bytes);
}

/* For a scenario that failed once and no longer does: shows which decisions differ. */
static void explain_no_failure(const struct scenario *scenario) {
    struct decisions_difference *difference = memory_new(1, sizeof *difference);
    decisions_compare(scenario, difference);
    printf("%s with seed %" PRIu64 " does not fail, so there is nothing to shrink\n", scenario->path, scenario->seed);
    bool is_known = decisions_take_format("shrink", scenario->path, difference);
    if (is_known && difference->is_kept && !difference->is_same) {
        printf("it failed when it was saved: %s\nthe first decision that differs is number %" PRIu64
               ":\n  was: %s\n  is:  %s\n",
               difference->fingerprint.text, difference->line,
               difference->was[0] != '\0' ? difference->was : "(nothing more)",
               difference->is[0] != '\0' ? difference->is : "(nothing more)");
    }
    free(difference);
}

static void print_late(const char *path) {
    struct text errors = {0};
    struct scenario *small = scenario_read(path, &(struct scenario_options){.models = built_in_models()}, &errors);
    if (small != NULL) {
        const struct late_steps late = late_steps_find(small);
        late_print(&late);
    }
    scenario_free(small);
    text_free(&errors);
}

static void print_result(const struct scenario *scenario, const struct invocation *line,
                         const struct shrink_result *result, const char *path, bool is_stopped, bool is_late) {
    printf("%.*s\n", fingerprint_title(&result->fingerprint), result->fingerprint.text);
    print_size("before:", &result->before);
    print_size("after:", &result->after);
    printf("  %" PRIu64 " runs%s\n", result->runs,
           !result->ran_out || is_stopped ? ""
           : is_late                      ? ", then the time was up; shrinking the result again may make it smaller"
                     : ", then the limit ended the search; a higher --runs may shrink the scenario further");
    if (result->sets_tried == 1) {
        printf("  without its fault, it does not fail like this\n");
    } else if (result->sets_tried > 1) {
        printf("  with this seed, no smaller set of its faults fails like this: all %u were tried\n",
               result->sets_tried);
    }
    if (!result->fingerprint.ends_process && !is_stopped) {
        printf("\n");
        failing_tell_story(path, NULL);
        print_late(path);
    }
    command_print(stdout, "\nrun it: ", "run", path);
    if (!is_stopped && fingerprint_is_of_expectation(&result->fingerprint)) { /* no check broke */
        why_settings_suggest(scenario, scenario->path, line);
    }
}

static void put_size(struct json_writer *json, const char *key, const struct shrink_size *size) {
    json_begin_object(json, key);
    json_put_count(json, "faults", size->faults);
    json_put_count(json, "nodes", size->nodes);
    json_put_count(json, "clients", size->clients);
    json_put_count(json, "params", size->params);
    if (size->operations > 0) {
        json_put_count(json, "operations", size->operations);
    }
    json_put_seconds(json, "duration_s", size->duration);
    json_put_count(json, "bytes", size->bytes);
    json_end(json);
}

/* `path` is NULL if no file was written. */
static void print_json(const struct scenario *scenario, const struct shrink_result *result, const char *path) {
    struct json_writer json = {.file = stdout};
    bool has_failed = result->fingerprint.text[0] != '\0';
    json_begin_object_lines(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_string(&json, "scenario", scenario->path);
    json_put_seed(&json, "seed", scenario->seed);
    const bool is_open = result->first.is_inconclusive || result->first.lacks_chance || result->first.is_untested;
    const enum verdict without_failure = is_open ? VERDICT_INCONCLUSIVE : VERDICT_HOLDS;
    json_put_string(&json, "verdict", verdict_name(has_failed ? VERDICT_VIOLATED : without_failure));
    json_put_string(&json, "failure", has_failed ? result->fingerprint.text : NULL);
    json_put_string(&json, "file", path);
    put_size(&json, "before", &result->before);
    put_size(&json, "after", &result->after);
    json_put_count(&json, "runs", result->runs);
    json_put_count(&json, "fault_sets_tried", result->sets_tried);
    json_put_bool(&json, "stopped", result->ran_out);
    json_end(&json);
}

static enum exit_status write_and_tell(const struct scenario *scenario, const struct invocation *line,
                                       const struct shrink_result *result, bool is_stopped, bool is_late) {
    struct text path = {0}, usual = {0};
    outputs_name_after(scenario->path, "small", &usual);
    bool is_written = outputs_write_scenario(line, usual.bytes, &result->scenario, &path);
    if (option_given(line, "--json")) {
        print_json(scenario, result, path.bytes);
    } else if (path.length > 0) {
        print_result(scenario, line, result, path.bytes, is_stopped, is_late);
    }
    if (is_stopped && path.length > 0) {
        stopped_tell("stopped early, after %" PRIu64 " runs", result->runs);
        command_print(stderr, "continue: ", "shrink", path.bytes);
    }
    text_free(&path);
    text_free(&usual);
    return is_written ? EXIT_BROKE : EXIT_INPUT;
}

static bool can_write(const struct scenario *scenario, const struct invocation *line) {
    struct text path = {0}, error = {0};
    outputs_name_after(scenario->path, "small", &path);
    bool is_good = option_given(line, "--out") || output_check_file(path.bytes, &error);
    if (!is_good) {
        fprintf(stderr, "spacelike shrink: %s", error.bytes);
    }
    text_free(&path);
    text_free(&error);
    return is_good;
}

static enum exit_status shrink(const struct scenario *scenario, const struct invocation *line) {
    double seconds = (double)option_duration(line, "--for") / 1e9;
    seconds = seconds == 0 && scenario_has_programs(scenario) ? PROGRAMS_LIMIT_S : seconds;
    struct watch watch = {.ends_at = seconds > 0 ? wall_seconds() + seconds : 0};
    struct shrink_result result;
    struct shrink_options options = {.models = built_in_models(),
                                     .most_runs = option_number(line, "--runs"),
                                     .workers = options_workers(line),
                                     .progress = show_progress,
                                     .progress_context = &watch};
    stop_watch();
    shrink_scenario(scenario, &options, &result);
    int stopped = stop_end();
    progress_clear();
    enum exit_status status = EXIT_HELD;
    if (result.fingerprint.text[0] != '\0') {
        status = write_and_tell(scenario, line, &result, stopped != 0, watch.is_late);
    } else if (stopped != 0) {
        stopped_tell("stopped before the first run ended");
        stopped_begin_again(NULL, "%s", "");
    } else {
        status = failing_doubt(line->command, &result.first);
        if (option_given(line, "--json")) {
            print_json(scenario, &result, NULL);
        } else if (status == EXIT_HELD) {
            explain_no_failure(scenario);
        }
    }
    text_free(&result.scenario);
    stop_as(stopped);
    return status;
}

static enum exit_status run_shrink(const struct invocation *line) {
    if (shrink_to_steps_is_asked(line)) { /* reading may run the scenario */
        stop_after((double)option_duration(line, "--for") / 1e9);
    }
    struct scenario *scenario = failing_expect_claim(failing_read_as_written(line));
    enum exit_status status = EXIT_INPUT;
    if (scenario != NULL && shrink_to_steps_is_asked(line)) {
        status = shrink_to_steps(scenario, line);
    } else if (scenario != NULL && scenario->script != NULL) {
        usage_error(line->command, "a script shrinks only to a script; expected --out NAME.steps");
    } else if (scenario != NULL && can_write(scenario, line)) {
        status = shrink(scenario, line);
    }
    scenario_free(scenario);
    return status;
}

static const struct option_row rows[] = {
    {ROW_SEED},
    ROWS_MANY_RUNS,
    {ROW_OUT_FILE(PATH_SCENARIO),
     .otherwise = "NAME.small.json next to the scenario, or in the current folder if the scenario came with Spacelike; "
                  "NAME.small-2.json if that name is taken",
     .help = "output file; a script if its name ends with .steps"},
    {ROW_REPLACE, .needs = "--out"},
    {.name = "--runs",
     .type = OPTION_NUMBER,
     .value = "N",
     .usual = "10000",
     .help = "try no further change after this many runs"},
    {ROW_FOR, .least = 1, .otherwise = "none; with --program, 4min", .help = "time limit"},
    {0},
};

const struct command command_shrink = {
    .name = "shrink",
    .group = COMMANDS_BUGS,
    .arguments = "SCENARIO [options]",
    .summary = "reduce a failing scenario to a small one that fails the same way",
    .about = "Takes a scenario that fails, and replaces its random and repeating faults by\n"
             "single ones, at fixed times on named nodes. Then it removes everything that the\n"
             "failure does not need: faults, operations, clients, nodes and parameters. It\n"
             "also makes distributions constant and rounds times. The smaller scenario always\n"
             "violates the same check or expectation. If few faults remain, shrink also tries\n"
             "every subset of them. If the scenario expects a violation, shrink preserves that\n"
             "violation. It saves the smaller scenario, and prints the events that lead to the\n"
             "failure.\n"
             "\n"
             "With --out NAME.steps, it replays the run as single steps, removes those that\n"
             "the violation does not need, and writes a script. For --runs, ten replays count\n"
             "as one run. If the failure depends on timing, not just on the order of steps,\n"
             "shrink exits with 3.\n",
    .notes = "Exit status:\n"
             "  0  the scenario does not fail, so there is nothing to shrink\n"
             "  1  the scenario fails, and was shrunk\n"
             "  3  its run is inconclusive\n"
             "  4  its run has too little memory\n"
             "\n"
             "examples:\n"
             "  spacelike shrink scenarios/raft/vote-not-durable.json --out small.json\n"
             "  spacelike hunt raft --set bug=R02 --out found && spacelike shrink found/*.json\n",
    .short_help = {.options = "--seed --set --design --jobs --json --out --runs --for"},
    .operands = {ONE_SCENARIO},
    .options = rows,
    .run = run_shrink,
    .takes_plugins = true,
    .takes_scripts = true,
};
