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

struct arguments {
    const char *seeds[2];
    const char **sets[2];
    uint32_t set_counts[2];
};

static struct scenario *read_side(const char *command, const char *path, const struct arguments *arguments, int side) {
    struct scenario_options options = {.models = built_in_models(),
                                       .sets = arguments->sets[side],
                                       .set_count = arguments->set_counts[side],
                                       .has_seed = arguments->seeds[side] != NULL};
    if (options.has_seed &&
        !options_read_u64(command, side == 0 ? "--seed" : "--seed-b", arguments->seeds[side], &options.seed)) {
        return NULL;
    }
    return single_read(path, &options);
}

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

static enum exit_status run_diff(int argc, char **argv) {
    struct arguments arguments = {0};
    for (int i = 0; i < 2; i++) {
        arguments.sets[i] = calloc((size_t)argc, sizeof *arguments.sets[i]);
    }
    const struct option_spec specs[] = {
        {.name = "--seed", .takes_value = true, .value = &arguments.seeds[0]},
        {.name = "--seed-b", .takes_value = true, .value = &arguments.seeds[1]},
        {.name = "--set", .takes_value = true, .values = arguments.sets[0], .value_count = &arguments.set_counts[0]},
        {.name = "--set-b", .takes_value = true, .values = arguments.sets[1], .value_count = &arguments.set_counts[1]},
        {.name = NULL},
    };
    int operands = options_parse(argc, argv, specs);
    enum exit_status status = EXIT_INPUT;
    struct scenario *sides[2] = {NULL, NULL};
    bool has_b = arguments.seeds[1] != NULL || arguments.set_counts[1] > 0;
    if (operands == 0 || operands > 2) {
        usage_error(argv[0],
                    operands == 0 ? "expected the paths of one or two scenarios"
                                  : "expected one or two scenarios, not %d",
                    operands);
    } else if (operands > 0) {
        sides[0] = read_side(argv[0], argv[1], &arguments, 0);
        if (sides[0] != NULL && operands == 1 && !has_b) {
            status = compare_with_kept(argv[0], sides[0]);
        } else if (sides[0] != NULL) {
            sides[1] = read_side(argv[0], argv[operands], &arguments, 1);
            status = sides[1] != NULL ? compare(sides[0], sides[1]) : EXIT_INPUT;
        }
    }
    for (int i = 0; i < 2; i++) {
        scenario_free(sides[i]);
        free(arguments.sets[i]);
    }
    return status;
}

const struct command command_diff = {
    .name = "diff",
    .arguments = "SCENARIO [SCENARIO] [options]",
    .summary = "find where two runs first differ, and which metrics changed",
    .help = "Runs two scenarios side by side, event by event, until they differ. Options that\n"
            "end in -b belong to the second run, the others to the first. With one scenario,\n"
            "both runs use that scenario. With one scenario and no -b option, the run is\n"
            "compared with the decisions that spacelike hunt saved next to the file. The\n"
            "first difference then shows why a saved failure no longer happens.\n"
            "\n"
            "  --seed N, --seed-b N             the seed\n"
            "  --set PATH=V, --set-b PATH=V     change a value of the scenario; may be given\n"
            "                                   again\n"
            "\n"
            "Exit status: 0 if nothing differs, 1 if something does.\n"
            "\n"
            "examples:\n"
            "  spacelike diff scenarios/raft/healthy.json --seed-b 2\n"
            "  spacelike diff scenarios/raft/leader-crash.json \\\n"
            "      --set-b systems.store.params.pre_vote=false\n"
            "  spacelike diff scenarios/raft/one-way-pre-vote.json \\\n"
            "      scenarios/raft/one-way-no-pre-vote.json\n",
    .run = run_diff,
    .takes_plugins = true,
};
