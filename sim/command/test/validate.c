/* spacelike validate: reads scenarios without running them. */
#include "sim/base/memory.h"
#include "sim/command/base/additions.h"
#include "sim/command/base/paths.h"
#include "sim/command/report/report_advice.h"
#include "sim/command/report/report_translations.h"
#include "sim/format/json_write.h"
#include "sim/run/script/review.h"
#include "sim/scenario/cases.h"
#include "sim/scenario/derive.h"
#include "sim/scenario/designs.h"
#include "sim/study/sweep/sweep.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static void describe(const struct scenario *scenario) {
    printf("%s: valid; %u system%s with %u node%s, %u client%s, %u fault%s, %u expectation%s\n", scenario->path,
           scenario->system_count, scenario->system_count == 1 ? "" : "s", scenario->node_count,
           scenario->node_count == 1 ? "" : "s", scenario->endpoint_count - scenario->node_count,
           scenario->endpoint_count - scenario->node_count == 1 ? "" : "s", scenario->fault_count,
           scenario->fault_count == 1 ? "" : "s", scenario->expectation_count,
           scenario->expectation_count == 1 ? "" : "s");
}

static bool check_cases(const struct scenario *design, struct text *mistakes) {
    if (!cases_has_requirements(design) || design->is_case) {
        return true;
    }
    uint32_t count;
    struct scenario_case *cases = cases_list(design, &count);
    bool is_good = true;
    for (uint32_t i = 0; is_good && i < count; i++) {
        struct scenario *derived = cases_derive(design, &cases[i], design->seed, mistakes);
        is_good = derived != nullptr;
        scenario_free(derived);
    }
    free(cases);
    return is_good;
}

/* Reading has checked only one of the designs, and none of the cases that their requirements need. */
static bool check_designs(const struct scenario *scenario, struct text *mistakes) {
    struct scenario *designs[DESIGNS_MOST];
    const uint32_t count = derive_each_design(scenario, designs, mistakes);
    bool is_good = count > 0;
    for (uint32_t i = 0; is_good && i < count; i++) {
        is_good = check_cases(designs[i], mistakes);
    }
    derive_free_designs(designs, count);
    return is_good;
}

/* Validates the scenario at every point of its own "vary" grid, or only at the first points if the grid is large. */
static bool check_vary(const struct scenario *scenario, const struct scenario_options *reading, struct text *mistakes) {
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
        text_add(mistakes, "%s: vary: %s", scenario->path, errors.bytes);
    }
    text_free(&errors);
    grid_free(&grid);
    return is_good;
}

/* Only playing shows whether the steps are possible. */
static bool check_script(const struct scenario *scenario, struct text *mistakes) {
    if (scenario->script == NULL) {
        return true;
    }
    struct script_review review = script_review(scenario);
    const bool is_good = review.error.length == 0;
    if (!is_good) {
        text_add(mistakes, "%s", review.error.bytes);
    }
    script_review_free(&review);
    return is_good;
}

/* Finds ":LINE:COLUMN: " in a message. Returns where the text after it begins, or NULL. */
static const char *find_place(const char *message, size_t *file_length, uint64_t place[2]) {
    static const char digits[] = "0123456789";
    for (const char *at = strchr(message, ':'); at != NULL; at = strchr(at + 1, ':')) {
        const char *second = at + 1 + strspn(at + 1, digits);
        const char *end = *second == ':' ? second + 1 + strspn(second + 1, digits) : second;
        if (second > at + 1 && end > second + 1 && strncmp(end, ": ", 2) == 0) {
            *file_length = (size_t)(at - message);
            place[0] = strtoull(at + 1, NULL, 10);
            place[1] = strtoull(second + 1, NULL, 10);
            return end + 2;
        }
    }
    return NULL;
}

/* Each line is one message. */
static void put_messages(struct json_writer *json, const char *key, const char *lines) {
    char *copy = memory_text(lines != NULL ? lines : ""), *rest = NULL;
    json_begin_array_lines(json, key);
    for (char *message = strtok_r(copy, "\n", &rest); message != NULL; message = strtok_r(NULL, "\n", &rest)) {
        size_t file_length = 0;
        uint64_t place[2];
        const char *text = find_place(message, &file_length, place);
        json_begin_object(json, NULL);
        if (text != NULL) {
            json_put_format(json, "file", "%.*s", (int)file_length, message);
            json_put_count(json, "line", place[0]);
            json_put_count(json, "column", place[1]);
        }
        json_put_string(json, "text", text != NULL ? text : message);
        json_end(json);
    }
    json_end(json);
    free(copy);
}

/* `json` is NULL unless JSON is wanted. */
static bool validate(const char *path, const struct scenario_options *reading, struct json_writer *json) {
    struct text errors = {0};
    struct scenario *scenario = scenario_read(path, reading, &errors);
    const char *warnings = scenario != NULL ? scenario->warnings : "";
    bool is_valid = scenario != NULL && check_designs(scenario, &errors) && check_vary(scenario, reading, &errors) &&
                    check_script(scenario, &errors);
    if (json != NULL) {
        json_begin_object_lines(json, NULL);
        json_put_string(json, "scenario", path);
        json_put_bool(json, "valid", is_valid);
        put_messages(json, "errors", errors.bytes);
        put_messages(json, "warnings", warnings);
        json_end(json);
    } else {
        fprintf(stderr, "%s%s", warnings, errors.length > 0 ? errors.bytes : "");
    }
    if (is_valid && json == NULL) {
        describe(scenario);
        report_translations(scenario, "note: ", false, stdout);
    }
    if (is_valid) {
        report_vain_retries(scenario, json != NULL ? stderr : stdout);
    }
    scenario_free(scenario);
    text_free(&errors);
    return is_valid;
}

static enum exit_status validate_all(const struct path_list *files, const struct scenario_options *reading,
                                     struct json_writer *json) {
    bool is_valid = true;
    if (json != NULL) {
        json_begin_object_lines(json, NULL);
        json_put_count(json, "schema", 1);
        json_begin_array_lines(json, "scenarios");
    }
    for (size_t i = 0; i < files->count; i++) {
        is_valid = validate(files->paths[i], reading, json) && is_valid;
    }
    if (json != NULL) {
        json_end(json);
        json_put_bool(json, "valid", is_valid);
        json_end(json);
    }
    return is_valid ? EXIT_HELD : EXIT_INPUT;
}

static enum exit_status run_validate(const struct invocation *line) {
    const struct scenario_options reading = options_reading(line);
    struct path_list files = {0};
    struct json_writer json = {.file = stdout};
    additions_act((struct command_moment){.kind = MOMENT_ONLY_READING});
    files.takes_scripts = true;
    enum exit_status status = paths_find(line->command, &files, line->operands, line->operand_count);
    status = status == EXIT_HELD ? validate_all(&files, &reading, option_given(line, "--json") ? &json : NULL) : status;
    paths_free(&files);
    return status;
}

static const struct option_row rows[] = {
    {ROW_SET_FOR("change a value first")},
    {ROW_JSON_FOR("print the mistakes and warnings as JSON")},
    {0},
};

const struct command command_validate = {
    .name = "validate",
    .group = COMMANDS_RUN,
    .arguments = "SCENARIO... [options]",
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
    .takes_scripts = true,
};
