/* spacelike diff: finds the first difference between two runs, and its effects. */
#include "sim/run/diff.h"
#include "sim/base/memory.h"
#include "sim/command/base/command.h"
#include "sim/command/base/decisions_format.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/report/report_moved.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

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

static enum exit_status compare(const struct scenario *a, const struct scenario *b) {
    struct diff *diff = memory_new(1, sizeof *diff);
    diff_runs(a, b, diff);
    print_diff(diff);
    enum exit_status status = diff->is_same ? EXIT_HELD : EXIT_BROKE;
    diff_free(diff);
    free(diff);
    return status;
}

/* ---- A run compared with the record of a failure ---- */

static enum exit_status compare_with_kept(const char *command, const struct scenario *scenario) {
    struct decisions_difference *difference = memory_new(1, sizeof *difference);
    decisions_compare(scenario, difference);
    enum exit_status status = EXIT_BROKE;
    if (!decisions_take_format(command, scenario->path, difference)) {
        status = EXIT_INPUT;
    } else if (!difference->is_kept) {
        status = usage_error(command, "no saved decisions for %s; expected a second scenario, --seed-b or --set-b",
                             scenario->path);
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
        status = compare_with_kept(line->command, first);
    } else if (first != NULL) {
        second = read_second(line);
        status = second != NULL ? compare(first, second) : EXIT_INPUT;
    }
    scenario_free(first);
    scenario_free(second);
    return status;
}

static const struct option_row rows[] = {
    {ROW_SEED},
    {ROW_SET},
    {.name = "--seed-b", .type = OPTION_NUMBER, .value = "N", .help = "the seed of the second run"},
    {.name = "--set-b",
     .type = OPTION_TEXT,
     .value = "PATH=VALUE",
     .repeats = true,
     .help = "change a value for the second run"},
    {0},
};

const struct command command_diff = {
    .name = "diff",
    .group = COMMANDS_OTHERS,
    .arguments = "SCENARIO [SCENARIO] [options]",
    .summary = "find where two runs first differ, and which metrics changed",
    .about = "Runs two scenarios side by side, event by event, until they differ. Options that\n"
             "end in -b belong to the second run, the others to the first. With one scenario,\n"
             "both runs use that scenario. With one scenario and no -b option, the run is\n"
             "compared with the decisions that spacelike hunt saved next to the file. The\n"
             "first difference then shows why a saved failure no longer happens.\n",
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
