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

static enum exit_status run_validate(const struct invocation *line) {
    const struct scenario_options reading = options_reading(line);
    struct path_list files = {0};
    commands_are_needed(false);
    enum exit_status status = paths_find(line->command, &files, line->operands, line->operand_count);
    status = status == EXIT_HELD ? validate(&files, &reading) : status;
    paths_free(&files);
    return status;
}

static const struct option_row rows[] = {
    {ROW_SET_FOR("change a value first")},
    {0},
};

const struct command command_validate = {
    .name = "validate",
    .group = COMMANDS_RUN,
    .arguments = "SCENARIO... [--set PATH=VALUE]",
    .summary = "check scenario files for mistakes without running them",
    .about = "Reads each scenario, or every scenario in a folder, and prints its mistakes with\n"
             "line and column, and warnings about values that are valid but probably wrong.\n"
             "Exit status 2 if a file has a mistake.\n",
    .notes = "examples:\n"
             "  spacelike validate mine.json\n"
             "  spacelike validate scenarios/\n",
    .operands = {.least = 1, .most = INT_MAX, .missing = "the path of a scenario, or of a folder"},
    .options = rows,
    .run = run_validate,
    .takes_plugins = true,
};
