#include "sim/command/sweep/points_show.h"
#include "sim/command/base/stopped.h"
#include "sim/command/sweep/sweeping.h"

#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/command/base/terminal/table.h"
#include "sim/command/report/report_findings.h"
#include "sim/format/output.h"
#include "sim/measure/measure.h"
#include "sim/report/metric_words.h"
#include "sim/study/sweep/requested_seeds.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { NUMBER_BYTES = 32, FAILING_SHOWN = 5, CHOSEN_MOST = 16 };

/* False if there are so few runs that the quantile would simply be the maximum. */
static bool has_quantile(const struct point_metric *metric, double q) {
    return q == 0 || q == 1 || (double)metric->count * fmin(q, 1 - q) >= 1 - 1e-9;
}

static struct phrase figure_words(const char *metric, struct bounds bounds) {
    char text[NUMBER_BYTES];
    const struct phrase ends = bounds_words(metric_unit(metric), &bounds);
    return ends.text[0] != '\0' ? ends : phrase_of("%s", metric_print(text, sizeof text, metric, bounds.low.value));
}

struct phrase points_mean_words(const struct point_metric *metric) {
    return figure_words(metric->name, points_mean_bounds(metric));
}

static struct phrase quantile_words(const struct point_metric *metric, double q) {
    return figure_words(metric->name,
                        has_quantile(metric, q) ? points_quantile_bounds(metric, q) : bounds_exactly(NAN));
}

static void cell_metric(struct table *table, const char *metric, double value) {
    char text[NUMBER_BYTES];
    table_cell(table, "%s", metric_print(text, sizeof text, metric, value));
}

static void show_metrics(const struct point_summary *summary, const char *window, FILE *to) {
    struct table table = {0};
    char words[80];
    const char *const headings[] = {measures_window_words(window, words, sizeof words),
                                    "mean",
                                    "95% from",
                                    "to",
                                    "p50",
                                    "p90",
                                    "p99",
                                    "max",
                                    "runs"};
    for (size_t i = 0; i < sizeof headings / sizeof headings[0]; i++) {
        table_cell(&table, "%s", headings[i]);
    }
    table_end_row(&table);
    for (uint32_t i = 0; i < summary->metric_count; i++) {
        const struct point_metric *metric = &summary->metrics[i];
        if (strcmp(metric->window, window) != 0 || !metric_is_usual(metric->name)) {
            continue;
        }
        table_cell(&table, "%s", metric->name);
        const struct estimate interval = points_mean_interval(metric);
        table_cell(&table, "%s", points_mean_words(metric).text);
        cell_metric(&table, metric->name, interval.low);
        cell_metric(&table, metric->name, interval.high);
        table_cell(&table, "%s", quantile_words(metric, 0.5).text);
        table_cell(&table, "%s", quantile_words(metric, 0.9).text);
        table_cell(&table, "%s", quantile_words(metric, 0.99).text);
        table_cell(&table, "%s", quantile_words(metric, 1).text);
        table_cell(&table, "%zu", metric->count);
        table_end_row(&table);
    }
    table_print(&table, 2, to);
}

/* Whether an expectation only repeats what a check already says, such as "linearizable holds". */
static bool is_plain(const struct point_check *check) {
    size_t length = strlen(check->name);
    return check->held == check->judged && length > 6 && strcmp(check->name + length - 6, " holds") == 0;
}

/* Whether this is a "sometimes" state that no seed of this point reached. */
static bool is_never_reached(const struct point_check *check) {
    return strcmp(check->kind, "expectation") == 0 && strncmp(check->name, "sometimes ", 10) == 0 && check->held == 0;
}

static void show_checks(const struct point_summary *summary, FILE *to) {
    struct table table = {.align = "lrrr"};
    for (uint32_t i = 0; i < summary->check_count; i++) {
        const struct point_check *check = &summary->checks[i];
        char share[NUMBER_BYTES], low[NUMBER_BYTES], high[NUMBER_BYTES];
        bool is_expectation = strcmp(check->kind, "expectation") == 0;
        if ((is_expectation && is_plain(check)) || strcmp(check->kind, "pacelc") == 0) {
            continue;
        }
        table_cell(&table, "%s%s", is_expectation ? "expected: " : "", check->name);
        table_cell(&table, "%" PRIu64 " of %" PRIu64, check->held - check->gone, check->judged);
        if (check->gone > 0) {
            table_cell(&table, "gone in %" PRIu64, check->gone);
            table_end_row(&table);
            continue;
        }
        table_cell(&table, "%s", units_print_share(share, sizeof share, check->share.value));
        table_cell(&table, "(95%% interval: %s to %s)", units_print_share(low, sizeof low, check->share.low),
                   units_print_share(high, sizeof high, check->share.high));
        table_end_row(&table);
    }
    if (summary->check_count > 0) {
        fprintf(to, "  held in\n");
    }
    table_print(&table, 4, to);
    for (uint32_t i = 0; i < summary->check_count; i++) {
        if (is_never_reached(&summary->checks[i])) {
            fprintf(to, "  never reached with any of these seeds: %s\n",
                    summary->checks[i].name + strlen("sometimes "));
        }
    }
}

static void show_parameters(const struct grid *grid, uint64_t point, FILE *to) {
    for (uint32_t a = 0; a < grid->axis_count; a++) {
        fprintf(to, "%s%s=%s", a == 0 ? "" : " ", grid->axes[a].path, grid_value(grid, point, a));
    }
}

static void show_failing(struct store *store, const struct grid *grid, const struct point_summary *summary, FILE *to) {
    for (uint32_t i = 0; i < summary->failing_count && i < FAILING_SHOWN; i++) {
        struct text replay = {0};
        points_replay(store, grid, summary->point, summary->failing[i], &replay);
        fprintf(to, "  failed: %s%s\n", program_folder(), replay.bytes);
        text_free(&replay);
    }
    uint64_t failing = summary->runs - summary->holds;
    if (failing > FAILING_SHOWN) {
        fprintf(to, "  and %" PRIu64 " more", failing - FAILING_SHOWN);
        if (strcmp(store_path(store), SWEEP_UNKEPT) != 0) {
            struct text query = {0};
            command_add(&query, "query", store_path(store));
            fprintf(to, ": %s --failing", query.bytes);
            text_free(&query);
        }
        fprintf(to, "\n");
    }
}

static void show_point(struct store *store, const struct grid *grid, const struct point_summary *summary,
                       const struct points_view *view, FILE *to) {
    fprintf(to, "\n");
    show_parameters(grid, summary->point, to);
    fprintf(to, "%s%" PRIu64 " %s: %" PRIu64 " %s", grid->axis_count > 0 ? ": " : "", summary->runs,
            summary->runs == 1 ? "run" : "runs", summary->holds,
            summary->runs == 1 && summary->holds == 1 ? "holds" : "hold");
    const struct {
        const char *name;
        uint64_t count;
    } others[] = {
        {"violated", summary->violated}, {"inconclusive", summary->inconclusive}, {"crashed", summary->crashed}};
    for (int i = 0; i < 3; i++) {
        if (others[i].count > 0) {
            fprintf(to, ", %" PRIu64 " %s", others[i].count, others[i].name);
        }
    }
    fprintf(to, "\n");
    show_metrics(summary, view->window, to);
    show_checks(summary, to);
    points_show_pacelc(summary, "  ", to);
    report_finding_lines(summary->findings, 2, to);
    show_failing(store, grid, summary, to);
}

/* ---- Requested metrics ---- */

static void show_line(const struct grid *grid, const struct point_summary *summary, const char *name,
                      const char *window, const struct point_metric *metric, FILE *to) {
    show_parameters(grid, summary->point, to);
    fprintf(to, "%s%s", grid->axis_count > 0 ? "  " : "", name);
    if (strcmp(window, "all") != 0) {
        fprintf(to, " in %s", window);
    }
    if (metric == NULL) {
        fprintf(to, ": no value in %" PRIu64 " runs\n", summary->runs);
        return;
    }
    static const double shares[] = {0, 0.1, 0.5, 0.9, 0.99, 1};
    static const char *const labels[] = {"min", "p10", "p50", "p90", "p99", "max"};
    char low[NUMBER_BYTES], high[NUMBER_BYTES];
    const struct estimate interval = points_mean_interval(metric);
    const char *joint = ": ";
    for (int i = 0; i < 6; i++) {
        if (has_quantile(metric, shares[i])) {
            fprintf(to, "%s%s %s", joint, labels[i], quantile_words(metric, shares[i]).text);
            joint = ", ";
        }
    }
    fprintf(to, "; mean %s (95%% interval: %s to %s); %zu runs", points_mean_words(metric).text,
            metric_print(low, sizeof low, name, interval.low), metric_print(high, sizeof high, name, interval.high),
            metric->count);
    if (metric->without > 0) {
        fprintf(to, ", no value in %" PRIu64 " more", metric->without);
    }
    fprintf(to, "\n");
}

/* Scripts read the lines of metrics, so the findings of all points go to stderr. */
static void show_findings(const struct point_summary *summaries, uint64_t count, FILE *to) {
    struct findings *pool = memory_new(1, sizeof *pool);
    for (uint64_t i = 0; i < count; i++) {
        findings_pool(pool, summaries[i].findings);
    }
    fflush(to);
    report_finding_lines(pool, 0, stderr);
    free(pool);
}

static bool show_lines(const struct grid *grid, const struct point_summary *summaries, uint64_t count,
                       const struct points_view *view, FILE *to) {
    bool has_all = true;
    for (uint32_t m = 0; m < view->metric_count; m++) {
        bool has_values = false;
        for (uint64_t i = 0; i < count; i++) {
            const struct point_metric *metric = points_metric(&summaries[i], view->metrics[m], view->window);
            show_line(grid, &summaries[i], view->metrics[m], view->window, metric, to);
            has_values = has_values || metric != NULL;
        }
        if (!has_values) {
            fprintf(stderr, "no run has a value of %s in %s\n", view->metrics[m], view->window);
            has_all = false;
        }
    }
    show_findings(summaries, count, to);
    return has_all;
}

bool points_show(struct store *store, const struct grid *grid, const struct point_summary *summaries, uint64_t count,
                 const struct points_view *view, FILE *to) {
    if (view->metric_count > 0) {
        return show_lines(grid, summaries, count, view, to);
    }
    for (uint64_t i = 0; i < count; i++) {
        show_point(store, grid, &summaries[i], view, to);
    }
    return true;
}

void points_show_failing(struct store *store, const struct grid *grid, const struct point_summary *summaries,
                         uint64_t count, FILE *to) {
    uint64_t runs = 0, failing = 0;
    const struct point_summary *first = NULL;
    for (uint64_t i = 0; i < count; i++) {
        runs += summaries[i].runs;
        failing += summaries[i].runs - summaries[i].holds;
        first = first == NULL && summaries[i].failing_count > 0 ? &summaries[i] : first;
    }
    if (first != NULL) {
        struct text replay = {0};
        points_replay(store, grid, first->point, first->failing[0], &replay);
        fprintf(to, "%" PRIu64 " of %" PRIu64 " runs failed; the first: %s%s\n", failing, runs, program_folder(),
                replay.bytes);
        text_free(&replay);
    }
}

enum exit_status points_status(const struct point_summary *summaries, uint64_t count) {
    enum exit_status status = EXIT_HELD;
    for (uint64_t i = 0; i < count; i++) {
        status = summaries[i].crashed > 0 ? exit_worse(status, EXIT_OWN_FAULT) : status;
        status = summaries[i].violated > 0 ? exit_worse(status, EXIT_BROKE) : status;
        status = summaries[i].inconclusive > 0 ? exit_worse(status, EXIT_INCONCLUSIVE) : status;
        for (uint32_t check = 0; check < summaries[i].check_count; check++) {
            status = is_never_reached(&summaries[i].checks[check]) ? exit_worse(status, EXIT_BROKE) : status;
        }
    }
    return status;
}

enum exit_status points_tell_gaps(struct store *store, struct text *error) {
    struct requested_seeds_gaps gaps;
    const char *path = store_path(store);
    enum exit_status status = requested_seeds_find_gaps(store, &gaps, error) ? EXIT_HELD : EXIT_INPUT;
    if (gaps.missing > 0) {
        fflush(stdout);
        fprintf(stderr,
                "%s: %" PRIu64 " of %" PRIu64 " runs are missing: %s\nto run them, repeat the sweep with --db %s\n",
                path, gaps.missing, gaps.asked, gaps.words.bytes, path);
        status = EXIT_INCONCLUSIVE;
    }
    text_free(&gaps.words);
    return status;
}

bool points_grid(struct store *store, struct grid *grid, struct text *error) {
    if (!grid_read(grid, store_provenance(store, "vary"), error)) {
        text_add(error, "%s: cannot read its parameter grid\n", store_path(store));
        return false;
    }
    return true;
}

enum exit_status points_report(const char *command, struct store *store, const struct points_view *view, bool json,
                               const char *csv) {
    struct text error = {0}, out = {0};
    struct grid grid = {0};
    struct point_summary *summaries = NULL;
    uint64_t count = 0;
    bool is_good = points_grid(store, &grid, &error) && points_read(store, &summaries, &count, &error);
    enum exit_status status = points_status(summaries, count);
    if (is_good && json) {
        points_json(store, &grid, summaries, count, &out);
        fwrite(out.bytes, 1, out.length, stdout);
    } else if (is_good && !points_show(store, &grid, summaries, count, view, stdout)) {
        status = exit_worse(status, EXIT_INPUT);
    }
    if (is_good && (json || view->metric_count > 0)) {
        points_show_failing(store, &grid, summaries, count, stderr);
    }
    if (is_good && csv != NULL) {
        out.length = 0;
        is_good = points_csv(store, &grid, &out, &error) && output_write_file(stopped_result_path(csv), &out, &error);
    }
    if (!is_good) {
        fprintf(stderr, "spacelike %s: %s", command, error.bytes != NULL ? error.bytes : "cannot read the results\n");
        status = exit_worse(status, EXIT_INPUT);
    }
    points_free(summaries, count);
    grid_free(&grid);
    text_free(&error);
    text_free(&out);
    return status;
}
