#include "sim/command/hunt/gameday_atlas.h"

#include "sim/base/memory.h"
#include "sim/check/progress/majority.h"
#include "sim/command/base/gallery_window.h"
#include "sim/command/base/one_scenario.h"
#include "sim/command/base/outputs.h"
#include "sim/command/base/pages/page.h"
#include "sim/command/base/picture_options.h"
#include "sim/command/base/stopped.h"
#include "sim/command/base/terminal/progress.h"
#include "sim/command/base/terminal/table.h"
#include "sim/command/report/report.h"
#include "sim/host/stop.h"
#include "sim/host/workers.h"
#include "sim/report/expectation.h"
#include "sim/run/slow_run.h"
#include "sim/search/trial/trial.h"
#include "viz/atlas/atlas_gallery.h"

#include <math.h>
#include <stdlib.h>

enum { WIDTH = 1600, WINDOW_HEIGHT = 900, MOST_LISTED = 12 };

struct survey {
    const struct invocation *line;
    struct atlas_view view;
    struct atlas_baseline baseline;
    struct text error;
    double ends_at;       /* in wall_seconds */
    struct text left_out; /* of the scenario, in words */
    bool lacks_memory;
};

/* ---- Running ---- */

static void note_left_out(const struct scenario *scenario, struct text *out) {
    text_add(out, "%s",
             scenario->fault_count + scenario->phase_count > 0 ? "Its own faults and phases are left out." : "");
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *it = &scenario->expectations[i];
        if (cut_plan_drops(it) && !text_is_same(it->subject, MAJORITY_CHECK)) {
            text_add(out, "%s%s", count == 0 && out->length > 0 ? " " : "", count == 0 ? "Not checked: " : "; ");
            count++;
            expectation_name(it, out);
        }
    }
    text_add(out, "%s", count > 0 ? "." : "");
}

static bool add_designs(struct survey *survey) {
    const struct invocation *line = survey->line;
    struct scenario_options reading = options_reading(line);
    if (option_given(line, "--seeds")) {
        const struct seed_range seeds = option_seeds(line, "--seeds");
        reading.has_seed = true;
        reading.seed = seeds.first;
        survey->view.atlas.seeds = (uint32_t)(seeds.last - seeds.first + 1);
    }
    struct scenario *first = single_read_case(line->command, line->operands[0], &reading);
    struct atlas *atlas = &survey->view.atlas;
    bool is_good = false;
    if (first != NULL) {
        note_left_out(first, &survey->left_out);
        is_good = option_given(line, "--design") ? atlas_add_design(atlas, first, &survey->error)
                                                 : atlas_add_designs(atlas, first, &survey->error);
    }
    scenario_free(first);
    return is_good;
}

static int run_task(void *context, uint64_t task, struct text *out) {
    struct survey *survey = context;
    atlas_run(&survey->view.atlas, task, out);
    return 0;
}

static bool take_result(void *context, const struct worker_result *result) {
    struct survey *survey = context;
    struct atlas *atlas = &survey->view.atlas;
    if (worker_lacked_memory(result)) {
        survey->lacks_memory = true;
        return false;
    }
    atlas_take(atlas, result->task, result->bytes, result->length);
    progress_print("%u of %u shapes", atlas->taken, atlas->task_count);
    return wall_seconds() < survey->ends_at;
}

/* ---- For people ---- */

static void print_counts(const struct atlas *atlas) {
    struct table table = {0};
    bool is_shown[ATLAS_UNTRIED];
    table_cell(&table, "%s", "");
    for (enum atlas_class sort = 0; sort < ATLAS_UNTRIED; sort++) {
        is_shown[sort] = sort != ATLAS_UNSERVED;
        for (uint32_t i = 0; i < atlas->design_count; i++) {
            is_shown[sort] = is_shown[sort] || atlas->designs[i].plan.cuts_clients;
        }
        if (is_shown[sort]) {
            table_cell(&table, "%s", atlas_class_name(sort, true));
        }
    }
    table_end_row(&table);
    for (const struct atlas_design *it = atlas->designs; it < atlas->designs + atlas->design_count; it++) {
        table_cell(&table, "%s", it->name);
        for (enum atlas_class sort = 0; sort < ATLAS_UNTRIED; sort++) {
            if (sort == ATLAS_UNSAFE && it->classes[sort] == 0 && atlas_unchecked_words(it).text[0] != '\0') {
                table_cell(&table, "not checked");
            } else if (is_shown[sort]) {
                table_cell(&table, "%s", atlas_count_words(it->classes[sort]).text);
            }
        }
        table_end_row(&table);
    }
    table_print(&table, 2, stdout);
}

static void add_row(const struct survey *survey, uint32_t index, uint32_t shape, struct table *table) {
    const struct atlas *atlas = &survey->view.atlas;
    const struct atlas_design *design = &atlas->designs[index];
    const struct atlas_entry *entry = &design->entries[shape];
    table_cell(table, "%u", shape + 1);
    table_cell(table, "%s", atlas_link_words(design, shape).text);
    table_cell(table, "%s", atlas_class_name(atlas_class_of(entry), true));
    if (atlas_class_of(entry) == ATLAS_UNSAFE) {
        table_cell(table, "FAILS: %s", entry->worst.broken);
    } else if (atlas_is_worse(atlas, &survey->baseline, index, shape)) {
        table_cell(table, "FAILS: the baseline has \"%s\"",
                   atlas_class_name(atlas_baseline_class(&survey->baseline, index, shape), true));
    } else if (atlas_fails(atlas, &survey->baseline, index, shape)) {
        table_cell(table, "FAILS: a quorum is fully connected");
    } else if (atlas_is_sometimes(entry)) {
        table_cell(table, "in %d of %d runs%s", entry->level[entry->outcome] + entry->behind[entry->outcome],
                   entry->trials, entry->level[entry->outcome] == 0 ? ", with a node behind" : "");
    }
    table_end_row(table);
}

/* Shapes that fail come first. */
static void print_shapes(const struct survey *survey, uint32_t index) {
    const struct atlas_design *design = &survey->view.atlas.designs[index];
    struct table table = {.align = "rl"};
    uint32_t count = 0;
    for (uint32_t i = 0; i < 2 * design->count; i++) {
        const uint32_t shape = i % design->count;
        const enum atlas_class sort = atlas_class_of(&design->entries[shape]);
        const bool fails = atlas_fails(&survey->view.atlas, &survey->baseline, index, shape);
        const bool is_listed = i < design->count ? fails : !fails && sort > ATLAS_SERVES && sort < ATLAS_NO_QUORUM;
        if (is_listed && count++ < MOST_LISTED) {
            add_row(survey, index, shape, &table);
        }
    }
    table_print(&table, 4, stdout);
    if (count > MOST_LISTED) {
        printf("    and %s more, which --json lists\n", atlas_count_words(count - MOST_LISTED).text);
    }
}

static void print_design(const struct survey *survey, uint32_t index) {
    const struct atlas_design *design = &survey->view.atlas.designs[index];
    const struct scenario *scenario = design->plan.scenario;
    const uint32_t worst = atlas_worst_shape(design);
    printf("\n%s.\n  %s.\n  %s.\n  Checked for safety: invariants", atlas_headline(design).text,
           atlas_method_words(&survey->view.atlas, design).text, atlas_client_words(design).text);
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        printf(", %s", scenario->expectations[i].subject);
    }
    printf(".\n");
    const struct phrase unchecked = atlas_unchecked_words(design);
    if (unchecked.text[0] != '\0') {
        printf("  Not checked: %s, against which it claims nothing. `compare` counts them.\n", unchecked.text);
    }
    if (!design->plan.has_moving_clients) {
        printf("  Clients stay with one node, so a stop fails nothing. Give them retries.\n");
    }
    if (worst != UINT32_MAX) {
        printf("  %s is number %u. %s\n  %s\n", atlas_worst_heading(design).text, worst + 1,
               atlas_shape_words(design, worst).text, atlas_fate_words(design, worst).text);
    }
    print_shapes(survey, index);
}

static void print_atlas(const struct survey *survey) {
    const struct atlas *atlas = &survey->view.atlas;
    const struct scenario *first = atlas->designs[0].plan.scenario;
    printf("%s\n", atlas->design_count > 1 ? first->path : first->title);
    if (survey->left_out.length > 0) {
        report_wrapped(stdout, survey->left_out.bytes, 0, 0);
    }
    printf("\n");
    print_counts(atlas);
    for (uint32_t i = 0; i < atlas->design_count; i++) {
        print_design(survey, i);
    }
    if (!option_given(survey->line, "--out")) {
        printf("\n--view plays the shapes, and --out DIR saves each as a scenario.\n");
    }
}

/* ---- Files ---- */

static bool write_picture(struct survey *survey, enum canvas_form form, const char *path) {
    struct atlas_view *view = &survey->view;
    const struct phrase title = atlas_title(&view->atlas);
    struct canvas *canvas =
        canvas_new(form, WIDTH, gallery_height(atlas_gallery(view), WIDTH), picture_theme(survey->line), title.text);
    atlas_draw(view, canvas);
    return page_write_picture(survey->line->command, path, canvas);
}

static struct phrase shape_file_name(const struct atlas *atlas, struct atlas_task task) {
    if (atlas->design_count > 1) {
        return phrase_of("design-%u-shape-%u.json", task.design + 1, task.shape + 1);
    }
    return phrase_of("shape-%u.json", task.shape + 1);
}

/* Before the runs, so that no work is lost to a refusal. */
static bool check_folder(const struct survey *survey) {
    const struct atlas *atlas = &survey->view.atlas;
    const char *folder = option_text(survey->line, "--out");
    bool is_good = true;
    for (uint32_t i = 0; i < atlas->task_count && folder != NULL && is_good; i++) {
        char *path = memory_format("%s/%s", folder, shape_file_name(atlas, atlas->tasks[i]).text);
        is_good = outputs_check_scenario(survey->line, path);
        free(path);
    }
    return is_good;
}

static bool write_shapes(struct survey *survey, const char *folder) {
    const struct atlas *atlas = &survey->view.atlas;
    uint32_t saved = 0;
    bool is_good = true;
    for (uint32_t i = 0; i < atlas->task_count && is_good; i++) {
        const struct atlas_task task = atlas->tasks[i];
        if (atlas->designs[task.design].entries[task.shape].trials > 0) {
            struct text content = {0};
            atlas_add_scenario(&atlas->designs[task.design], task.shape, &content);
            is_good = outputs_replace_scenario(survey->line, folder, shape_file_name(atlas, task).text, &content,
                                               &survey->error);
            saved += is_good;
            text_free(&content);
        }
    }
    if (!is_good) {
        text_add(&survey->error, "%u of the %u shapes were saved in %s before that\n", saved, atlas->taken, folder);
    }
    return is_good;
}

static bool write_files(struct survey *survey) {
    const char *folder = option_text(survey->line, "--out");
    for (int form = 0; form < PICTURE_FORMS; form++) {
        const char *path = picture_path(survey->line, (enum canvas_form)form);
        if (path != NULL && !write_picture(survey, (enum canvas_form)form, path)) {
            return false;
        }
    }
    return folder == NULL || write_shapes(survey, folder);
}

/* ---- The command ---- */

static enum exit_status judge(const struct survey *survey) {
    const struct atlas *atlas = &survey->view.atlas;
    uint32_t open = 0, uncompared = 0;
    for (uint32_t i = 0; i < atlas->task_count; i++) {
        const struct atlas_task task = atlas->tasks[i];
        if (atlas_fails(atlas, &survey->baseline, task.design, task.shape)) {
            return EXIT_BROKE;
        }
        const struct atlas_entry *entry = &atlas->designs[task.design].entries[task.shape];
        open += entry->is_open;
        uncompared += survey->baseline.classes != NULL && entry->trials > 0 &&
                      atlas_baseline_class(&survey->baseline, task.design, task.shape) == ATLAS_UNTRIED;
    }
    if (uncompared > 0) {
        fprintf(stderr,
                "spacelike gameday: %u of the %u shapes were not compared, because the baseline lacks them; save it "
                "again with --json\n",
                uncompared, atlas->taken);
    }
    if (open > 0) {
        fprintf(stderr, "spacelike gameday: a check of safety reached no verdict under %u of the shapes\n", open);
    }
    return open + uncompared > 0 ? EXIT_INCONCLUSIVE : EXIT_HELD;
}

static enum exit_status run_survey(struct survey *survey) {
    const struct invocation *line = survey->line;
    const struct atlas *atlas = &survey->view.atlas;
    survey->ends_at = atlas->is_sampled ? wall_seconds() + (double)option_duration(line, "--for") / 1e9 : HUGE_VAL;
    stop_watch();
    workers_run(atlas->task_count, options_jobs(line), run_task, take_result, survey);
    const int stopped = stop_end();
    progress_clear();
    if (survey->lacks_memory) {
        text_add(&survey->error, "no verdict on a run: " TOO_LITTLE_MEMORY "\n");
        return EXIT_OWN_FAULT;
    }
    if (option_given(line, "--json")) {
        atlas_print_json(atlas, &survey->baseline, stopped != 0);
    } else {
        print_atlas(survey);
    }
    const enum exit_status status = write_files(survey) ? judge(survey) : EXIT_INPUT;
    if (stopped != 0) {
        stopped_tell("stopped after %u of %u shapes", atlas->taken, atlas->task_count);
        stopped_begin_again("--for", "1min");
    }
    stop_as(stopped);
    return status;
}

static enum exit_status show_survey(struct survey *survey) {
    const struct scenario *scenario = survey->view.atlas.designs[0].plan.scenario;
    const struct gallery_showing showing = {.scenario = scenario,
                                            .tab = "Partitions",
                                            .width = WIDTH,
                                            .height = WINDOW_HEIGHT,
                                            .theme = picture_theme(survey->line),
                                            .closes_after = option_duration(survey->line, "--for"),
                                            .jobs = options_jobs(survey->line)};
    survey->view.is_live = true;
    return gallery_window(survey->line->command, atlas_gallery(&survey->view), &showing);
}

enum exit_status gameday_atlas(const struct invocation *line) {
    const struct option_list sets = option_list(line, "--set");
    for (uint32_t i = 0; i < sets.count; i++) {
        if (cut_plan_replaces(sets.items[i])) {
            return usage_error(
                line->command,
                "--set %s has no effect with --partitions, which chooses the faults and the end of each run",
                sets.items[i]);
        }
    }
    if (pictures_check(line) != EXIT_HELD) {
        return EXIT_INPUT;
    }
    struct survey survey = {.line = line,
                            .view.atlas = {.seeds = ATLAS_USUAL_SEEDS,
                                           .before_trial = trial_watch,
                                           .is_one_way = strcmp(option_text(line, "--partitions"), "one-way") == 0,
                                           .is_sampled = option_given(line, "--for")}};
    const char *baseline = option_text(line, "--baseline");
    slow_run_tell(NULL); /* its estimate is for a run that goes to its end */
    enum exit_status status = EXIT_INPUT;
    if (outputs_check_as(line, "--out", PATH_FOLDER) && add_designs(&survey) && check_folder(&survey) &&
        (baseline == NULL || atlas_baseline_read(&survey.baseline, &survey.view.atlas, baseline, &survey.error))) {
        if (survey.baseline.is_older) {
            fprintf(stderr, "spacelike gameday: note: in this baseline, clients reach every node, so they do now. To "
                            "cut them with their regions, save it again with --json, and without --baseline\n");
        }
        status = option_given(line, "--view") ? show_survey(&survey) : run_survey(&survey);
    }
    if (survey.error.length > 0) {
        fprintf(stderr, "spacelike gameday: %s", survey.error.bytes);
    }
    text_free(&survey.error);
    text_free(&survey.left_out);
    atlas_baseline_free(&survey.baseline);
    atlas_free(&survey.view.atlas);
    return status;
}
