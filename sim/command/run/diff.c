/* spacelike diff: finds the first difference between two runs, and its effects. */
#include "sim/study/diff/diff.h"
#include "sim/base/memory.h"
#include "sim/command/base/command.h"
#include "sim/command/base/decisions_format.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/report/report_moved.h"
#include "sim/format/json_write.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>

/* ---- Two runs ---- */

static const char *or_end(const char *line) {
    return line[0] != '\0' ? line : "(the run is over)";
}

static void print_following(const struct diff *diff, int side) {
    if (diff->following_count[side] > 0) {
        printf("\nconsequences that only %s has\n", side == 0 ? "the first run" : "the second run");
        for (uint32_t i = 0; i < diff->following_count[side]; i++) {
            printf("  %s\n", diff->following[side][i]);
        }
    }
}

static void print_diff(const struct diff *diff) {
    if (diff->is_same) {
        printf("no event differs; %" PRIu64 " events, trace %016" PRIx64 "\n", diff->runs[0]->events,
               diff->runs[0]->trace_hash);
        return;
    }
    printf("the first event that differs is number %" PRIu64 "%s\n", diff->event,
           diff->differs_inside ? ", which look the same but differ in content" : "");
    printf("  first:  %s\n  second: %s\n", or_end(diff->first[0]), or_end(diff->first[1]));
    print_following(diff, 0);
    print_following(diff, 1);
    static const char *const sides[] = {"first", "second"};
    printf("\n");
    report_moved(&diff->moved, sides, stdout);
    printf("\nverdicts: %s, %s\n", verdict_name(diff->verdicts[0]), verdict_name(diff->verdicts[1]));
}

static const char *or_null(const char *line) {
    return line[0] != '\0' ? line : NULL;
}

static void put_side(struct json_writer *json, const struct diff *diff, int side) {
    const struct run *run = diff->runs[side];
    json_begin_object(json, NULL);
    json_put_string(json, "scenario", run->scenario->path);
    json_put_seed(json, "seed", run->scenario->seed);
    json_put_string(json, "verdict", verdict_name(diff->verdicts[side]));
    json_put_format(json, "trace_hash", "%016" PRIx64, run->trace_hash);
    json_put_string(json, "event", diff->is_same ? NULL : or_null(diff->first[side]));
    json_begin_array(json, "consequences");
    for (uint32_t i = 0; i < diff->following_count[side]; i++) {
        json_put_string(json, NULL, diff->following[side][i]);
    }
    json_end(json);
    json_end(json);
}

static void put_moved(struct json_writer *json, const struct moved_metric *metric) {
    json_begin_object(json, NULL);
    json_put_string(json, "metric", metric->name);
    json_put_number(json, "first", metric->has[0] ? metric->values[0] : (double)NAN);
    json_put_number(json, "second", metric->has[1] ? metric->values[1] : (double)NAN);
    json_put_string(json, "change", or_null(moved_metric_direction(metric)));
    json_end(json);
}

static void print_json(const struct diff *diff) {
    struct json_writer json = {.file = stdout};
    json_begin_object_lines(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_bool(&json, "same", diff->is_same);
    if (!diff->is_same) {
        json_put_count(&json, "event", diff->event);
        json_put_seconds(&json, "at_s", diff->at);
    }
    json_begin_array_lines(&json, "runs");
    put_side(&json, diff, 0);
    put_side(&json, diff, 1);
    json_end(&json);
    json_put_count(&json, "metrics_changed", diff->moved.total);
    json_begin_array_lines(&json, "metrics");
    for (uint32_t i = 0; i < diff->moved.count; i++) {
        put_moved(&json, &diff->moved.items[i]);
    }
    json_end(&json);
    json_end(&json);
}

static enum exit_status compare(const struct scenario *a, const struct scenario *b, bool is_json) {
    struct diff *diff = memory_new(1, sizeof *diff);
    diff_runs(a, b, diff);
    (is_json ? print_json : print_diff)(diff);
    enum exit_status status = diff->is_same ? EXIT_HELD : EXIT_BROKE;
    diff_free(diff);
    free(diff);
    return status;
}

/* ---- A run compared with the record of a failure ---- */

static void print_kept_json(const struct decisions_difference *difference) {
    struct json_writer json = {.file = stdout};
    json_begin_object_lines(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_bool(&json, "same", difference->is_same);
    json_put_string(&json, "saved_as", difference->fingerprint.text);
    if (!difference->is_same) {
        json_put_count(&json, "decision", difference->line);
        json_put_string(&json, "was", or_null(difference->was));
        json_put_string(&json, "is", or_null(difference->is));
    }
    json_end(&json);
}

static enum exit_status compare_with_kept(const char *command, const struct scenario *scenario, bool is_json) {
    struct decisions_difference *difference = memory_new(1, sizeof *difference);
    decisions_compare(scenario, difference);
    enum exit_status status = EXIT_BROKE;
    if (!decisions_take_format(command, scenario->path, difference)) {
        status = EXIT_INPUT;
    } else if (!difference->is_kept) {
        status = usage_error(command, "no saved decisions for %s; expected a second scenario, --seed-b or --set-b",
                             scenario->path);
    } else if (is_json) {
        print_kept_json(difference);
        status = difference->is_same ? EXIT_HELD : EXIT_BROKE;
    } else if (difference->is_same) {
        printf("every decision is the same as when this failure was saved: %s\n", difference->fingerprint.text);
        status = EXIT_HELD;
    } else {
        printf("saved as: %s\nthe first decision that differs is number %" PRIu64 "\n  was: %s\n  is:  %s\n",
               difference->fingerprint.text, difference->line,
               difference->was[0] != '\0' ? difference->was : "(nothing more)",
               difference->is[0] != '\0' ? difference->is : "(nothing more)");
    }
    free(difference);
    return status;
}

static struct scenario *read_second(const struct invocation *line) {
    const struct scenario_options reading = {.models = built_in_models(),
                                             .sets = option_list(line, "--set-b").items,
                                             .set_count = option_list(line, "--set-b").count,
                                             .has_seed = option_given(line, "--seed-b"),
                                             .seed = option_number(line, "--seed-b")};
    return single_read(line->operands[line->operand_count - 1], &reading);
}

static enum exit_status run_diff(const struct invocation *line) {
    const struct scenario_options reading = options_reading(line);
    struct scenario *first = single_read(line->operands[0], &reading), *second = NULL;
    enum exit_status status = EXIT_INPUT;
    bool has_second = line->operand_count == 2 || option_given(line, "--seed-b") || option_given(line, "--set-b");
    if (first != NULL && !has_second) {
        status = compare_with_kept(line->command, first, option_given(line, "--json"));
    } else if (first != NULL) {
        second = read_second(line);
        status = second != NULL ? compare(first, second, option_given(line, "--json")) : EXIT_INPUT;
    }
    scenario_free(first);
    scenario_free(second);
    return status;
}

static const struct option_row rows[] = {
    {ROW_SEED},
    {ROW_SET},
    {ROW_DESIGN},
    {ROW_CASE},
    {.name = "--seed-b", .type = OPTION_NUMBER, .value = "N", .help = "the seed of the second run"},
    {.name = "--set-b",
     .type = OPTION_TEXT,
     .value = "PATH=VALUE",
     .repeats = true,
     .help = "change a value for the second run"},
    {ROW_JSON},
    {0},
};

const struct command command_diff = {
    .name = "diff",
    .group = COMMANDS_OTHERS,
    .arguments = "SCENARIO [SCENARIO] [options]",
    .summary = "find where two runs first differ, and which metrics changed",
    .about = "Runs two scenarios side by side, event by event, until they differ. Options that\n"
             "end in -b belong to the second run, the others to the first. With one scenario,\n"
             "both runs use that scenario. To learn why a failure that a hunt saved no longer\n"
             "happens, give only its file. diff then compares today's run with the random\n"
             "decisions in FILE.decisions.\n",
    .notes = "Exit status: 0 if nothing differs, 1 if something does.\n"
             "\n"
             "examples:\n"
             "  spacelike diff scenarios/raft/healthy.json --seed-b 2\n"
             "  spacelike diff scenarios/raft/leader-crash.json \\\n"
             "      --set-b systems.store.params.pre_vote=false\n"
             "  spacelike diff scenarios/raft/one-way-pre-vote.json \\\n"
             "      scenarios/raft/one-way-no-pre-vote.json\n",
    .operands = {.least = 1,
                 .most = 2,
                 .missing = "the paths of one or two scenarios",
                 .too_many = "one or two scenarios"},
    .options = rows,
    .run = run_diff,
    .takes_plugins = true,
};
