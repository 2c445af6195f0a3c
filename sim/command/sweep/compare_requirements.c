/* spacelike compare for a file with requirements: runs each case of each design, and shows one table. */
#include "sim/base/memory.h"
#include "sim/command/base/github.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/pages/page.h"
#include "sim/command/base/picture_options.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/report/report_findings.h"
#include "sim/command/sweep/comparison.h"
#include "sim/command/sweep/requirement_show.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/report/summary/summary.h"
#include "sim/scenario/derive.h"
#include "sim/study/requirements/runs.h"
#include "viz/choice/requirement_picture.h"
#include "viz/report/html_requirements.h"

#include <stdlib.h>
#include <string.h>

/* A task is one case with one seed. */
struct survey {
    const struct invocation *line;
    struct scenario *designs[COMPARISON_DESIGNS];
    uint32_t design_count;
    struct requirement_runs runs;
    uint64_t done, round_begins; /* runs; the seeds of a round depend on the results before it */
    struct requirement_table *table;
    bool has_crashed;
};

/* ---- Reading ---- */

bool compare_has_requirements(const struct invocation *line) {
    const struct scenario_options reading = options_reading(line);
    bool has = option_given(line, "--markdown");
    for (int i = 0; i < line->operand_count && !has && cases_chosen(reading.sets, reading.set_count) == NULL; i++) {
        struct scenario *scenario = scenario_read(line->operands[i], &reading, NULL);
        has = scenario != NULL && cases_has_requirements(scenario);
        scenario_free(scenario);
    }
    return has;
}

static enum exit_status check_options(const struct invocation *line) {
    static const char *const others[] = {"--vary",    "--metric",        "--objective", "--window",
                                         "--verbose", "--critical-path", "--chart"};
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        if (option_given(line, others[i])) {
            return usage_error(line->command,
                               "%s does not apply to the table of requirements; expected it with --case healthy",
                               others[i]);
        }
    }
    if (option_given(line, "--seeds") && text_is_same(option_text(line, "--seeds"), "auto")) {
        return usage_error(line->command, "--seeds auto: the table of requirements needs a range, such as 1-5");
    }
    return EXIT_HELD;
}

static bool read_file_designs(struct survey *survey, const char *path) {
    const struct scenario_options reading = options_reading(survey->line);
    struct scenario *first = single_read(path, &reading), *found[DESIGNS_MOST] = {first};
    uint32_t count = first != NULL;
    if (first != NULL && first->designs.count > 1 && !option_given(survey->line, "--design")) {
        struct text errors = {0};
        count = derive_each_design(first, found, &errors);
        fputs(errors.length > 0 ? errors.bytes : "", stderr);
        text_free(&errors);
        for (uint32_t i = 1; i < count; i++) {
            fputs(text_is_same(found[i]->warnings, first->warnings) ? "" : found[i]->warnings, stderr);
        }
        scenario_free(first);
    }
    if (survey->design_count + count > COMPARISON_DESIGNS) {
        usage_error(survey->line->command, "expected at most %d designs", COMPARISON_DESIGNS);
        derive_free_designs(found, count);
        return false;
    }
    for (uint32_t i = 0; i < count; i++) {
        survey->designs[survey->design_count++] = found[i];
    }
    return count > 0;
}

static bool read_designs(struct survey *survey) {
    const struct invocation *line = survey->line;
    for (int i = 0; i < line->operand_count; i++) {
        if (!read_file_designs(survey, line->operands[i])) {
            return false;
        }
    }
    const char *refusal = requirement_table_refusal(survey->designs, survey->design_count);
    if (refusal != NULL) {
        fprintf(stderr, "%s: %s\n", line->operands[0], refusal);
        return false;
    }
    return true;
}

/* ---- Running ---- */

static void add_replay(const struct survey *survey, uint32_t row, const char *name, uint64_t seed, struct text *out) {
    const struct scenario *design = survey->designs[row];
    const struct option_list sets = option_list(survey->line, "--set");
    summary_replay_of(design->path, seed, sets.items, sets.count, out);
    if (design->designs.count > 0 && !option_given(survey->line, "--design")) {
        summary_add_option(out, "--design", designs_chosen_name(design));
    }
    summary_add_option(out, "--case", name);
}

static int run_task(void *context, uint64_t task, struct text *out) {
    const struct survey *survey = context;
    const struct requirement_run *it = &survey->runs.items[survey->round_begins + task];
    case_results_run(survey->designs[it->row], &it->which, it->seed, out);
    return 0;
}

static void show_progress(const struct survey *survey) {
    enum { BAR = 20 };
    const uint64_t tasks = survey->runs.count;
    const int filled = (int)(BAR * survey->done / tasks);
    progress_print("[%.*s%*s] %llu of %llu runs", filled, "####################", BAR - filled, "",
                   (unsigned long long)survey->done, (unsigned long long)tasks);
}

static bool take_result(void *context, const struct worker_result *result) {
    struct survey *survey = context;
    const struct requirement_run *it = &survey->runs.items[survey->round_begins + result->task];
    if (result->status != 0) {
        struct text replay = {0};
        add_replay(survey, it->row, it->which.name, it->seed, &replay);
        progress_clear();
        fprintf(stderr, "spacelike compare: a run has crashed. %s\nreplay: %s\n", result->note, replay.bytes);
        text_free(&replay);
        survey->has_crashed = true;
        return false;
    }
    requirement_table_add(survey->table, it->row, result->bytes, result->length);
    survey->done++;
    show_progress(survey);
    return true;
}

static struct requirement_cell *cell_of(const struct survey *survey, uint64_t task) {
    const struct requirement_table *table = survey->table;
    return &table->rows[task / table->column_count].cells[task % table->column_count];
}

static int explain_cell(void *context, uint64_t task, struct text *out) {
    const struct survey *survey = context;
    struct case_result result = cell_of(survey, task)->worst;
    result.events = 0;
    case_results_explain(survey->designs[task / survey->table->column_count], &result);
    text_add_bytes(out, (const char *)&result, sizeof result);
    return 0;
}

static bool take_explanation(void *context, const struct worker_result *result) {
    struct survey *survey = context;
    if (result->status == 0) {
        const struct case_result explained = case_results_at(result->bytes, 0);
        cell_of(survey, result->task)->worst.reason = explained.reason;
        survey->table->events += explained.events;
    } else {
        fprintf(stderr, "spacelike compare: a run has crashed. %s\n", result->note);
        survey->has_crashed = true;
    }
    return true;
}

/* ---- Showing ---- */

/* The run in which a winner is nearest to a limit, or else a failure of the design that is nearest to passing. */
static void print_next(const struct survey *survey) {
    const struct requirement_table *table = survey->table;
    struct text next = {0};
    for (uint32_t row = 0, fewest = UINT32_MAX; row < table->row_count; row++) {
        const struct case_result *first = NULL;
        uint32_t failures = 0;
        for (uint32_t i = 0; i < table->column_count; i++) {
            const struct case_result *it = &table->rows[row].cells[i].worst;
            const bool is_nearer = failures == 0 && (first == NULL || it->strain > first->strain);
            first = (it->verdict != VERDICT_HOLDS && failures++ == 0) || is_nearer ? it : first;
        }
        if (first != NULL && failures < fewest) {
            fewest = failures;
            text_free(&next);
            add_replay(survey, row, first->case_name, first->seed, &next);
        }
    }
    if (next.length > 0) {
        report_next(next.bytes, stdout);
    }
    text_free(&next);
}

static void print_verdict(const struct requirement_table *table) {
    const struct phrase rest = phrase_of(" · %.*s", (int)strlen(table->headline.text) - 1, table->headline.text);
    report_last_line(table->verdict, (struct last_line){.is_choice = true}, rest.text, stdout);
}

static void print_json(const struct requirement_table *table) {
    struct json_writer json = {.file = stdout};
    json_begin_object_lines(&json, NULL);
    json_put_count(&json, "schema", 1);
    json_put_string(&json, "commit", build_commit_tag());
    requirement_table_put(table, &json);
    json_end(&json);
}

static void print_markdown(const struct requirement_table *table, const struct page_origin *origin) {
    struct text out = {0};
    requirement_add_markdown(table, &out);
    text_add(&out, "\nMade by Spacelike %s:\n", origin->version);
    github_add_code(&out, origin->command);
    fputs(out.bytes, stdout);
    text_free(&out);
}

static enum exit_status write_files(const struct invocation *line, const struct requirement_table *table,
                                    const struct page_origin *origin, bool is_stdout_taken) {
    enum exit_status status = EXIT_HELD;
    for (int i = 0; i < PICTURE_FORMS; i++) {
        const enum canvas_form form = (enum canvas_form)i;
        const char *path = picture_path(line, form);
        if (path != NULL &&
            !page_write_picture(line->command, path, requirement_picture(table, form, picture_theme(line)))) {
            status = EXIT_INPUT;
        }
    }
    if (option_given(line, "--report")) {
        struct text page = {0};
        html_requirements(table, origin, &page);
        status = exit_worse(
            status, page_write(line->command, option_text(line, "--report"), &page, is_stdout_taken ? stderr : stdout));
        text_free(&page);
    }
    return status;
}

static enum exit_status show(const struct survey *survey, double wall_s) {
    const struct invocation *line = survey->line;
    const bool is_stdout_taken = option_given(line, "--json") || option_given(line, "--markdown");
    struct text again = {0};
    page_command(line, &again);
    const struct page_origin origin = page_origin_of(again.bytes, wall_s);
    if (option_given(line, "--json")) {
        print_json(survey->table);
    } else if (option_given(line, "--markdown")) {
        print_markdown(survey->table, &origin);
    } else {
        requirement_print(survey->table, stdout);
        printf("\n");
    }
    const enum exit_status status = write_files(line, survey->table, &origin, is_stdout_taken);
    if (!is_stdout_taken) {
        print_next(survey);
        print_verdict(survey->table);
    }
    text_free(&again);
    return exit_worse(status, exit_of_verdict(survey->table->verdict));
}

/* A table without some cases could pass a design that fails one of them, so an interruption leaves none. */
static enum exit_status run_survey(struct survey *survey) {
    const double started = wall_seconds();
    survey->table = requirement_table_new(survey->designs, survey->design_count);
    stop_watch();
    do {
        survey->round_begins = survey->done;
        show_progress(survey);
        workers_run(survey->runs.count - survey->done, options_jobs(survey->line), run_task, take_result, survey);
    } while (survey->done == survey->runs.count && requirement_runs_extend(&survey->runs, survey->table));
    const int stopped = stop_end();
    progress_clear();
    enum exit_status status = EXIT_OWN_FAULT;
    if (stopped != 0) {
        stopped_tell("stopped after %llu of %llu runs", (unsigned long long)survey->done,
                     (unsigned long long)survey->runs.count);
        stopped_begin_again("--seeds", "%llu", (unsigned long long)survey->runs.items[0].seed);
    } else if (!survey->has_crashed) {
        requirement_table_finish(survey->table);
        workers_run((uint64_t)survey->table->row_count * survey->table->column_count, options_jobs(survey->line),
                    explain_cell, take_explanation, survey);
        status = exit_worse(show(survey, wall_seconds() - started), survey->has_crashed ? EXIT_OWN_FAULT : EXIT_HELD);
    }
    requirement_table_free(survey->table);
    stop_as(stopped);
    return status;
}

enum exit_status compare_requirements(const struct invocation *line) {
    enum { MOST_SEEDS = 1000 };
    const bool has_seeds = option_given(line, "--seeds");
    const struct seed_range seeds = has_seeds ? option_seeds(line, "--seeds") : (struct seed_range){1, 1};
    struct survey survey = {.line = line};
    enum exit_status status = check_options(line);
    if (status == EXIT_HELD && seeds.last - seeds.first >= MOST_SEEDS) {
        status = usage_error(line->command, "--seeds: expected at most %d for a table of requirements", MOST_SEEDS);
    }
    if (status == EXIT_HELD && !read_designs(&survey)) {
        status = EXIT_INPUT;
    } else if (status == EXIT_HELD) {
        survey.runs = requirement_runs_list(survey.designs, survey.design_count, seeds.first,
                                            has_seeds ? (uint32_t)(seeds.last - seeds.first + 1) : 0);
        status = run_survey(&survey);
    }
    derive_free_designs(survey.designs, survey.design_count);
    free(survey.runs.items);
    return status;
}
