/* spacelike course: questions of a system-design course, answered by comparing scenarios. */
#include "sim/base/text.h"
#include "sim/base/units.h"
#include "sim/command/base/command.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/base/terminal/table.h"
#include "sim/command/report/report.h"
#include "sim/evaluate/evaluate.h"
#include "sim/ext/exports/command/operators.h"
#include "sim/ext/exports/command/report_detection.h"
#include "sim/ext/teaching/command/course_guess.h"
#include "sim/ext/teaching/command/course_questions.h"
#include "sim/ext/teaching/command/course_search.h"
#include "sim/ext/teaching/practice/guess.h"
#include "sim/format/json_write.h"
#include "sim/host/stop.h"
#include "sim/measure/cut_off.h"
#include "sim/measure/metric.h"
#include "sim/statistics/statistics.h"

#include <math.h>
#include <string.h>

static void list_questions(void) {
    for (const struct course_question *it = course_questions(); it->number != 0; it++) {
        printf("%2d  %s\n    ", it->number, it->question);
        report_wrapped(stdout, it->answer, 4, 4);
    }
    printf("\nTo see the measurements behind an answer: %sspacelike course NUMBER\n", program_folder());
}

/* Prints JSON, which includes the scenarios behind each answer. */
static void print_questions_json(void) {
    struct json_writer json = {.file = stdout};
    json_begin_array_lines(&json, NULL);
    for (const struct course_question *it = course_questions(); it->number != 0; it++) {
        json_begin_object(&json, NULL);
        json_put_integer(&json, "number", it->number);
        json_put_string(&json, "question", it->question);
        json_put_string(&json, "answer", it->answer);
        json_begin_array(&json, "scenarios");
        for (const struct course_row *row = it->rows; row->what != NULL; row++) {
            json_put_string(&json, NULL, row->scenario);
        }
        json_end(&json);
        json_end(&json);
    }
    json_end(&json);
}

/* ---- Tables ---- */

static struct scenario *read_row(const struct course_row *row, uint64_t seed) {
    struct text path = {0};
    text_add(&path, "%s/%s", scenario_folder(), row->scenario);
    struct scenario_options reading = {.models = built_in_models(), .has_seed = seed > 0, .seed = seed};
    struct scenario *scenario = single_read(path.bytes, &reading);
    text_free(&path);
    return scenario;
}

/*
 * Runs a scenario once and gets a value for each column, unless the command was interrupted. `seed` 0 means the
 * scenario's own seed. A latency that failed requests reach is infinite.
 */
static enum exit_status measure(const struct course_row *row, const struct course_column *columns, uint64_t seed,
                                double *values) {
    struct scenario *scenario = read_row(row, seed);
    if (scenario == NULL) {
        return EXIT_INPUT;
    }
    struct run_options options = {.progress = stopped_watch_run};
    struct run *run = evaluate(scenario, &options, &evaluation_of_rows);
    progress_clear();
    const struct interval last = {run->ended - 2 * SIM_SECOND, run->ended};
    const struct window in_the_end = {.name = NULL, .intervals = &last, .count = 1};
    for (int i = 0; columns[i].title != NULL; i++) {
        const char *name = columns[i].window != NULL ? columns[i].window : "all";
        const struct window *window =
            strcmp(name, COURSE_LAST) == 0 ? &in_the_end : measures_find_window(run->measures, name);
        if (window == NULL) {
            values[i] = NAN;
        } else if (!measures_value(run->measures, columns[i].metric, window, &values[i])) {
            values[i] = measures_cut_off(run->measures, columns[i].metric, window).failed_share > 0 ? INFINITY : NAN;
        }
    }
    enum exit_status status = exit_of_verdict(result_verdict(run->result));
    run_free(run);
    scenario_free(scenario);
    return status;
}

/* The mean and, if the runs differ, half the width of its confidence interval. */
static void add_mean(struct table *table, const char *metric, const double *values, uint32_t count) {
    char mean[40], reach[40];
    for (uint32_t i = 0; i < count; i++) {
        if (isinf(values[i])) {
            table_cell(table, "too many fail");
            return;
        }
    }
    struct estimate estimate = statistics_mean_t(values, count, 0.95);
    metric_print(mean, sizeof mean, metric, estimate.value);
    if (count > 1 && estimate.high > estimate.value) {
        table_cell(table, "%s ± %s", mean, metric_print(reach, sizeof reach, metric, estimate.high - estimate.value));
    } else {
        table_cell(table, "%s", mean);
    }
}

/* The table value that the user has guessed. */
struct guessed {
    const struct course_row *row; /* NULL: none */
    uint32_t column;
    double guess, measured;
};

static enum exit_status add_row(struct table *table, const struct course_row *row, const struct course_column *columns,
                                uint32_t seeds, struct guessed *guessed) {
    double values[COURSE_COLUMNS][COURSE_SEEDS], measured[COURSE_COLUMNS];
    enum exit_status status = EXIT_HELD;
    uint32_t runs = seeds > 0 ? seeds : 1;
    for (uint32_t i = 0; i < runs; i++) {
        status = exit_worse(status, measure(row, columns, seeds > 0 ? i + 1 : 0, measured));
        if (status == EXIT_INPUT || status == EXIT_OWN_FAULT || stop_signal() != 0) {
            return status;
        }
        for (int column = 0; columns[column].title != NULL; column++) {
            values[column][i] = measured[column];
        }
    }
    if (guessed->row == row) {
        guessed->measured = isinf(values[guessed->column][0]) ? (double)NAN : values[guessed->column][0];
    }
    table_cell(table, "%s", row->what);
    for (int i = 0; columns[i].title != NULL; i++) {
        add_mean(table, columns[i].metric, values[i], runs);
    }
    table_end_row(table);
    return status;
}

/* `left` is the first row that has no results because the command was interrupted. */
static enum exit_status answer_table(const struct course_row *rows, const struct course_column *columns, uint32_t seeds,
                                     struct guessed *guessed, const struct course_row **left) {
    enum exit_status status = EXIT_HELD;
    struct table table = {0};
    table_cell(&table, "%s", "");
    for (const struct course_column *column = columns; column->title != NULL; column++) {
        table_cell(&table, "%s", column->title);
    }
    table_end_row(&table);
    for (const struct course_row *row = rows; row->what != NULL && *left == NULL; row++) {
        status = exit_worse(status, add_row(&table, row, columns, seeds, guessed));
        *left = stop_signal() != 0 ? row : NULL;
    }
    table_print(&table, 0, stdout);
    return status;
}

/* Shows everything that would have alerted operators to one incident. */
static enum exit_status answer_seen(const struct course_question *question) {
    struct operators operators = {.command = "course"};
    char error[200];
    bool is_read = units_read_duration(question->slow, &operators.slow, error, sizeof error);
    struct scenario *scenario = is_read ? read_row(&question->rows[0], 0) : NULL;
    if (scenario == NULL) {
        return EXIT_INPUT;
    }
    struct run_options options = {.keep = KEEP_STEPS, .progress = stopped_watch_run};
    struct run *run = evaluation_begin(scenario, &options, &evaluation_of_rows);
    operators_watch(&operators, run);
    evaluation_finish(run);
    struct telemetry_report seen = operators_telemetry(&operators, run);
    progress_clear();
    if (!run->was_stopped) {
        report_telemetry(&seen, 0, stdout);
    }
    enum exit_status status =
        exit_worse(exit_of_verdict(result_verdict(run->result)), operators_write(&operators, run, stdout));
    run_free(run);
    scenario_free(scenario);
    return status;
}

/* ---- Answers ---- */

static void list_rows(const struct course_row *rows, const char *slow) {
    for (const struct course_row *row = rows; row->what != NULL; row++) {
        printf("  %sspacelike run scenarios/%s%s%s\n", program_folder(), row->scenario, slow != NULL ? " --seen " : "",
               slow != NULL ? slow : "");
    }
}

/* Scripts and pipes are not prompted for a guess. */
static void ask_guess(const struct course_question *question, struct guessed *guessed) {
    const struct course_guess *guess = &question->guess;
    bool is_asked = guess->words != NULL && terminal_can_ask();
    if (is_asked && course_guess_ask(guess, question->columns[guess->column].metric, &guessed->guess)) {
        guessed->row = &question->rows[guess->row];
        guessed->column = guess->column;
    }
}

static void tell_guess(const struct course_question *question, const struct guessed *guessed) {
    if (guessed->row != NULL && !isnan(guessed->measured)) {
        struct text words = {0};
        guess_tell(question->columns[guessed->column].metric, guessed->guess, guessed->measured, &words);
        printf("\n%s\n", words.bytes);
        text_free(&words);
    }
}

static enum exit_status print_answer(const struct course_question *question) {
    printf("%d  %s\n\n", question->number, question->question);
    const struct course_row *left = NULL;
    struct guessed guessed = {.measured = NAN}, none_guessed = {.row = NULL};
    ask_guess(question, &guessed);
    stop_watch();
    enum exit_status status = question->slow != NULL
                                  ? answer_seen(question)
                                  : answer_table(question->rows, question->columns, 0, &guessed, &left);
    tell_guess(question, &guessed);
    for (const struct course_table *table = question->more; table->title != NULL && stop_signal() == 0; table++) {
        printf("\n%s", table->title);
        if (table->seeds > 0) {
            printf(" (means of %u seeds, with 95%% intervals)", table->seeds);
        }
        printf("\n");
        status = exit_worse(status, answer_table(table->rows, table->columns, table->seeds, &none_guessed, &left));
    }
    int stopped = stop_end();
    if (question->note != NULL) {
        report_wrapped(stdout, question->note, 0, 0);
    }
    printf("\n");
    report_wrapped(stdout, question->answer, 0, 0);
    printf("\nEach line is a scenario:\n");
    list_rows(question->rows, question->slow);
    for (const struct course_table *table = question->more; table->title != NULL; table++) {
        list_rows(table->rows, NULL);
    }
    if (stopped != 0) {
        const char *next = left != NULL ? left->scenario : question->rows[0].scenario;
        stopped_tell("stopped before all scenarios were measured");
        fprintf(stderr, "run instead: %sspacelike run scenarios/%s\n", program_folder(), next);
    }
    stop_as(stopped);
    return status;
}

static enum exit_status answer_number(const char *command, int count, char **operands) {
    uint64_t number;
    if (count > 1) {
        return usage_error(command, "unexpected \"%s\" after the number", operands[1]);
    }
    if (!option_read_number(command, "NUMBER", operands[0], &number)) {
        return EXIT_INPUT;
    }
    for (const struct course_question *it = course_questions(); it->number != 0; it++) {
        if ((uint64_t)it->number == number) {
            return print_answer(it);
        }
    }
    return usage_error(command, "there is no question %s; \"spacelike course\" lists them", operands[0]);
}

static enum exit_status fail_words(const char *command, int count, char **operands) {
    struct text words = {0};
    for (int i = 0; i < count; i++) {
        text_add(&words, "%s%s", i > 0 ? " " : "", operands[i]);
    }
    enum exit_status status = usage_error(
        command, "found neither a question nor a scenario about \"%s\"; \"spacelike course\" lists the questions",
        words.bytes);
    text_free(&words);
    return status;
}

/* Shows the answer to the question that matches words such as "stampede". If several questions match, lists them. */
static enum exit_status answer_words(const char *command, int count, char **operands) {
    const struct course_question *found[COURSE_QUESTIONS];
    if (operands[0][1] == '\0') {
        return usage_error(command, "found \"%s\"; expected the number of a question, or a word", operands[0]);
    }
    size_t matches = course_search((const char *const *)operands, (size_t)count, found);
    if (matches == 1) {
        return print_answer(found[0]);
    }
    for (size_t i = 0; i < matches; i++) {
        printf("%2d  %s\n", found[i]->number, found[i]->question);
    }
    return matches > 0 || course_list_scenarios((const char *const *)operands, (size_t)count)
               ? EXIT_HELD
               : fail_words(command, count, operands);
}

static enum exit_status run_course(const struct invocation *line) {
    if (course_questions()->number == 0) {
        return EXIT_INPUT;
    }
    if (line->operand_count == 0) {
        (option_given(line, "--json") ? print_questions_json : list_questions)();
        return EXIT_HELD;
    }
    bool is_number = strchr("0123456789", line->operands[0][0]) != NULL; /* or empty */
    return (is_number ? answer_number : answer_words)(line->command, line->operand_count, line->operands);
}

static const struct option_row rows[] = {
    {ROW_JSON_FOR("list the questions, their answers and scenarios as JSON"), .excludes = "NUMBER WORD"},
    {0},
};

const struct command command_course = {
    .name = "course",
    .group = COMMANDS_START,
    .arguments = "[NUMBER | WORD ... | --json]",
    .summary = "show answers to system-design questions, backed by simulations",
    .about = "Lists the questions with short answers. To choose a question, give its number or\n"
             "some of its words. The command then runs the scenarios that support the answer,\n"
             "and compares their results. The exit status says whether all expectations of\n"
             "these scenarios hold. If no question has these words, all scenarios are searched\n"
             "for them.\n"
             "\n"
             "On a terminal, you are asked for a guess first.\n",
    .notes = "examples:\n"
             "  spacelike course\n"
             "  spacelike course 13\n"
             "  spacelike course cache restart\n",
    .operands = {.most = INT_MAX},
    .options = rows,
    .run = run_course,
};
