/* Collects the rows of a choice from the runs of spacelike compare. */
#include "sim/base/memory.h"
#include "sim/command/base/picture_options.h"
#include "sim/command/report/report_translations.h"
#include "sim/command/sweep/comparison.h"
#include "sim/diagnose/limiting_setting.h"
#include "sim/study/choice/enough_seeds.h"

#include <stdlib.h>
#include <string.h>

/* The branches of a run need all its operations in memory, so larger runs are lean, and have none. */
#define MOST_KEPT_OPERATIONS 1e6

static const char design_axis[] = "design"; /* the name of the axis in results */

bool comparison_vary_designs(struct sweeping *sweeping) {
    const struct named_designs *designs = &sweeping->scenario->designs;
    const struct sweep_options *options = &sweeping->options;
    struct grid *grid = &sweeping->grid;
    bool is_chosen = false;
    for (uint32_t i = 0; i < options->set_count; i++) {
        is_chosen = is_chosen || designs_named_by(options->sets[i]) != NULL;
    }
    for (uint32_t i = 0; i < grid->axis_count; i++) {
        is_chosen = is_chosen || strcmp(grid->axes[i].path, design_axis) == 0;
    }
    if (designs->count == 0 || is_chosen) {
        return true;
    }
    if (grid->axis_count == GRID_MOST_AXES) {
        return false;
    }
    sweeping->options.varies_designs = true;
    memmove(&grid->axes[1], &grid->axes[0], grid->axis_count++ * sizeof grid->axes[0]);
    grid->axes[0] =
        (struct axis){memory_text(design_axis), (char **)memory_new(designs->count, sizeof(char *)), designs->count};
    for (uint32_t i = 0; i < designs->count; i++) {
        grid->axes[0].values[i] = memory_text(designs->names[i]);
    }
    return true;
}

static void adjust(void *context, struct run_options *options, struct evaluation_plan *plan) {
    const struct choice_part *part = context;
    options->checks |= CHECKS_TRADE_OFFS;
    options->keep |= part->is_lean ? KEEP_ONLY_METRICS : 0;
    plan->skips_findings = false;
    plan->setting = &part->choice->setting;
    plan->measures_periods = !part->is_lean;
}

static void write_figures(void *context, struct run *run, struct text *out) {
    const struct choice_part *part = context;
    /* further runs for every seed would take too long */
    run_report_take(run, run->seed == 1 ? diagnose_limits(run) : NULL, &part->figures->report);
    if (part->is_lean) {
        run_figures_of_lean(run, part->figures);
    } else {
        run_figures_measure(run, true, part->figures);
    }
    text_add_bytes(out, (const char *)part->figures, sizeof *part->figures);
}

static void take_figures(void *context, uint64_t point, uint64_t seed, const char *bytes) {
    const struct choice_part *part = context;
    struct run_figures figures;
    memcpy(&figures, bytes, sizeof figures);
    choice_add_run(&part->choice->rows[part->first_row + point], seed, &figures);
}

/* The titles of several files tell them apart, unless they have inherited the same one. */
static const char *file_name(const struct sweeping *sweepings, uint32_t count, uint32_t index) {
    const struct scenario *scenario = sweepings[index].scenario;
    for (uint32_t i = 0; i < count; i++) {
        if (i != index && (scenario->designs.count > 0 || strcmp(sweepings[i].scenario->title, scenario->title) == 0)) {
            return scenario->path;
        }
    }
    return count > 1 ? scenario->title : "";
}

static struct phrase row_name(const char *file, const struct grid *grid, uint64_t point) {
    struct phrase name = phrase_of("%s", file);
    for (uint32_t i = 0; i < grid->axis_count; i++) {
        const char *path = grid->axes[i].path, *dot = strrchr(path, '.');
        const struct phrase key =
            strcmp(path, design_axis) == 0 ? (struct phrase){""} : phrase_of("%s=", dot != NULL ? dot + 1 : path);
        name = phrase_of("%s%s%s%s", name.text, name.text[0] != '\0' ? ", " : "", key.text, grid_value(grid, point, i));
    }
    return name;
}

/* The table tells most about clients that read and write the keys or the feeds of one system. */
static bool reads_and_writes(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        const enum operation_family family = workload_kinds[scenario->workloads[i].kind].family;
        if ((family != FAMILY_REGISTERS && family != FAMILY_FEEDS) ||
            scenario->workloads[i].target != scenario->workloads[0].target) {
            return false;
        }
    }
    return scenario->workload_count > 0;
}

static bool may_be_large(const struct scenario *scenario) {
    for (const struct workload_config *it = scenario->workloads; it < scenario->workloads + scenario->workload_count;
         it++) {
        if (it->arrivals == ARRIVALS_CLOSED || it->rate * (double)scenario->duration / 1e9 >= MOST_KEPT_OPERATIONS) {
            return true;
        }
    }
    return false;
}

bool comparison_attach_choice(struct comparison *comparison, struct sweeping *sweepings, uint32_t count) {
    const struct invocation *line = comparison->line;
    struct choice *choice = choice_new(sweepings[0].options.seed_last - sweepings[0].options.seed_first + 1);
    bool is_large = false;
    comparison->choice = choice;
    comparison->reads_and_writes = true;
    for (uint32_t i = 0; i < count; i++) {
        struct choice_part *part = &comparison->parts[i];
        *part =
            (struct choice_part){.choice = choice,
                                 .first_row = choice->row_count,
                                 .figures = &comparison->figures,
                                 .attachment = {sizeof(struct run_figures), adjust, write_figures, take_figures, part}};
        for (uint64_t point = 0; point < grid_point_count(&sweepings[i].grid); point++) {
            struct text errors = {0};
            struct scenario *scenario = sweep_read(&sweepings[i].options, point, &errors);
            fprintf(stderr, "%s", scenario == NULL ? errors.bytes : "");
            text_free(&errors);
            if (scenario == NULL) {
                return false;
            }
            if (scenario->designs.count > 0 && strcmp(scenario->warnings, sweepings[i].scenario->warnings) != 0) {
                fprintf(stderr, "%s", scenario->warnings);
            }
            choice_add_row(choice, row_name(file_name(sweepings, count, i), &sweepings[i].grid, point).text, scenario);
            report_translations(scenario, phrase_of("note: design %u: ", choice->row_count).text, false, stderr);
            comparison->has_designs |= scenario->designs.count > 0;
            comparison->reads_and_writes &= reads_and_writes(scenario);
            is_large |= may_be_large(scenario);
            scenario_free(scenario);
        }
    }
    const bool is_kept = option_given(line, "--json") || option_given(line, "--report");
    const bool is_asked = comparison->has_designs || pictures_are_wanted(line);
    for (uint32_t i = 0; i < count; i++) {
        static const char *const no_metrics[] = {NULL};
        comparison->parts[i].is_lean = !comparison->reads_and_writes || (is_large && !is_asked);
        sweepings[i].options.attachment = &comparison->parts[i].attachment;
        sweepings[i].options.kept = is_kept || comparison_prints_metrics(comparison) ? NULL : no_metrics;
    }
    return true;
}

void comparison_skip_settled(void *context, struct sweeping *sweepings, uint32_t count) {
    const struct comparison *comparison = context;
    const uint64_t settled = enough_seeds_judge(comparison->choice, sweepings[0].options.seed_first + ENOUGH_SEEDS - 1);
    for (uint32_t i = 0; i < count; i++) {
        const uint64_t points = (UINT64_C(1) << grid_point_count(&sweepings[i].grid)) - 1;
        sweepings[i].options.skipped_points = settled >> comparison->parts[i].first_row & points;
    }
}

/* Queues, ids and the like differ in what the table lacks. */
bool comparison_prints_all_metrics(const struct comparison *comparison) {
    const struct invocation *line = comparison->line;
    return !comparison->reads_and_writes || option_given(line, "--verbose") || option_given(line, "--metric") ||
           option_given(line, "--objective") || option_given(line, "--window");
}

/* Otherwise, it prints only the metrics that the scenarios expect something of. */
bool comparison_prints_metrics(const struct comparison *comparison) {
    return comparison_prints_all_metrics(comparison) || (!comparison->has_designs && comparison->subject_count > 0);
}
