/* spacelike validate: reads scenarios without running them. */
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/paths.h"
#include "sim/command/report/report_advice.h"
#include "sim/process/commands.h"
#include "sim/study/sweep/sweep.h"

#include <stdio.h>
#include <stdlib.h>

static void describe(const struct scenario *scenario) {
    printf("%s: valid; %u system%s with %u node%s, %u client%s, %u fault%s, %u expectation%s\n", scenario->path,
           scenario->system_count, scenario->system_count == 1 ? "" : "s", scenario->node_count,
           scenario->node_count == 1 ? "" : "s", scenario->endpoint_count - scenario->node_count,
           scenario->endpoint_count - scenario->node_count == 1 ? "" : "s", scenario->fault_count,
           scenario->fault_count == 1 ? "" : "s", scenario->expectation_count,
           scenario->expectation_count == 1 ? "" : "s");
}

/* Validates the scenario at every point of its own "vary" grid, or only at the first points if the grid is large. */
static bool check_vary(const struct scenario *scenario, const struct scenario_options *reading) {
    enum { MOST_POINTS = 100 };
    struct grid grid = {0};
    struct text errors = {0};
    struct sweep_options options = {.path = scenario->path,
                                    .models = reading->models,
                                    .sets = reading->sets,
                                    .set_count = reading->set_count,
                                    .grid = &grid};
    bool is_good = grid_add_scenario(&grid, scenario->resolved, &errors);
    for (uint64_t point = 0; is_good && grid.axis_count > 0 && point < grid_point_count(&grid) && point < MOST_POINTS;
         point++) {
        struct scenario *there = sweep_read(&options, point, &errors);
        is_good = there != NULL;
        scenario_free(there);
    }
    if (!is_good) {
        fprintf(stderr, "%s: vary: %s", scenario->path, errors.bytes);
    }
    text_free(&errors);
    grid_free(&grid);
    return is_good;
}

static enum exit_status validate(const struct path_list *files, const struct scenario_options *reading) {
    enum exit_status status = EXIT_HELD;
    for (size_t i = 0; i < files->count; i++) {
        struct scenario *scenario = single_read(files->paths[i], reading);
        if (scenario == NULL) {
            status = EXIT_INPUT;
            continue;
        }
        if (check_vary(scenario, reading)) {
            describe(scenario);
            report_vain_retries(scenario, stdout);
        } else {
            status = EXIT_INPUT;
        }
        scenario_free(scenario);
    }
    return status;
}

static enum exit_status run_validate(int argc, char **argv) {
    commands_are_needed(false);
    struct scenario_options reading = {.models = built_in_models()};
    const char **sets = calloc((size_t)argc, sizeof *sets);
    const struct option_spec specs[] = {
        {.name = "--set", .takes_value = true, .values = sets, .value_count = &reading.set_count}, {.name = NULL}};
    int operands = options_parse(argc, argv, specs);
    reading.sets = sets;
    enum exit_status status = operands > 0    ? EXIT_HELD
                              : operands == 0 ? usage_error(argv[0], "expected the path of a scenario, or of a folder")
                                              : EXIT_INPUT;
    if (status == EXIT_HELD) {
        struct path_list files = {0};
        status = paths_find(argv[0], &files, argv + 1, operands);
        status = status == EXIT_HELD ? validate(&files, &reading) : status;
        paths_free(&files);
    }
    free(sets);
    return status;
}

const struct command command_validate = {
    .name = "validate",
    .arguments = "SCENARIO... [--set PATH=VALUE]",
    .summary = "check scenario files for mistakes without running them",
    .help = "Reads each scenario, or every scenario in a folder, and prints its mistakes with\n"
            "line and column, and warnings about values that are valid but probably wrong.\n"
            "Exit status 2 if a file has a mistake.\n"
            "\n"
            "  --set PATH=VALUE   change a value first; may be given again\n"
            "\n"
            "examples:\n"
            "  spacelike validate mine.json\n"
            "  spacelike validate scenarios/\n",
    .run = run_validate,
    .takes_plugins = true,
};
