/* The PACELC section of a run's report. */
#include "sim/command/report/report_pacelc.h"

#include "sim/command/base/terminal/table.h"
#include "sim/evaluate/evaluate.h"
#include "sim/judge/pacelc.h"
#include "sim/measure/cut_off.h"
#include "sim/report/pacelc_words.h"
#include "sim/run/words/phrase.h"

enum { NUMBER_BYTES = 32 };

static void cell_metric(const struct run *run, struct table *table, const struct pacelc *pacelc, const char *metric,
                        const struct window *window) {
    char text[NUMBER_BYTES];
    double value;
    if (measures_value_of(run->measures, pacelc->system, metric, window, &value)) {
        const struct phrase own = phrase_of("%s/%s", run->scenario->systems[pacelc->system].name, metric);
        const bool is_open = text_is_same(metric, "convergence.time") &&
                             measures_cut_off(run->measures, own.text, window).reason != NULL;
        table_cell(table, "%s", is_open ? "not by the end" : metric_print(text, sizeof text, metric, value));
    } else {
        table_cell(table, "-");
    }
}

enum { ROW_LOST, ROW_MESSAGES, ROW_BYTES, ROW_CONVERGENCE, ROW_COUNT };

static void cell_window(const struct run *run, struct table *table, const struct pacelc *pacelc, int row, int window) {
    const struct pacelc_window *of = &pacelc->windows[window];
    switch (row) {
    case ROW_LOST:
        cell_metric(run, table, pacelc, "write.lost", of->window);
        break;
    case ROW_MESSAGES:
        cell_metric(run, table, pacelc, "messages_per_op", of->window);
        break;
    case ROW_BYTES:
        cell_metric(run, table, pacelc, "cross_region_bytes_per_op", of->window);
        break;
    default:
        if (window == PACELC_HEALING) {
            cell_metric(run, table, pacelc, "convergence.time", of->window);
        } else {
            table_cell(table, "-");
        }
    }
}

static bool has_column(const struct pacelc *pacelc, int window) {
    return window != PACELC_CONNECTED && pacelc->windows[window].window->count > 0;
}

static const char *level_answer(const struct level_result *result, int level) {
    if (((result->held >> level | result->held >> LEVEL_LINEARIZABLE) & 1) != 0) {
        return "yes";
    }
    if ((result->open >> level & 1) != 0) {
        return "undecided";
    }
    return (result->judged >> level & 1) != 0 ? "no" : "-";
}

/* The levels are not one ladder, so each has its row. Linearizability implies the others. */
static void add_levels(struct table *table, const struct pacelc *pacelc) {
    for (int level = LEVEL_LINEARIZABLE; level >= LEVEL_SESSION; level--) {
        bool is_judged = false;
        for (int w = 0; w < PACELC_WINDOW_COUNT; w++) {
            is_judged = is_judged || (has_column(pacelc, w) && (pacelc->windows[w].level.judged >> level & 1) != 0);
        }
        if (!is_judged) {
            continue;
        }
        table_cell(table, "%s%s", level_name((enum consistency_level)level),
                   level == LEVEL_SESSION ? " guarantees" : "");
        for (int w = 0; w < PACELC_WINDOW_COUNT; w++) {
            if (has_column(pacelc, w)) {
                table_cell(table, "%s", level_answer(&pacelc->windows[w].level, level));
            }
        }
        table_end_row(table);
    }
}

/* One column per window, so that the table fits a narrow terminal. */
static void show_windows(const struct run *run, const struct pacelc *pacelc, FILE *to) {
    static const char *const labels[ROW_COUNT] = {"lost writes", "messages/op", "cross-region/op", "convergence"};
    struct table table = {0};
    for (int row = -1; row < ROW_COUNT; row++) {
        table_cell(&table, "%s", row < 0 ? "" : labels[row]);
        for (int w = 0; w < PACELC_WINDOW_COUNT; w++) {
            if (!has_column(pacelc, w)) {
                continue;
            }
            if (row < 0) {
                table_cell(&table, "%s", pacelc_windows[w]);
            } else {
                cell_window(run, &table, pacelc, row, w);
            }
        }
        table_end_row(&table);
    }
    add_levels(&table, pacelc);
    table_print(&table, 2, to);
}

/* The label rests on the time outside the faults, and the table on the control run. The reason takes the table's
 * counts. */
static struct phrase else_words(const struct run *run, const struct pacelc *pacelc, const struct run_cells *cells) {
    struct pacelc_evidence evidence = pacelc->evidence;
    evidence.reads = cells->periods[NORMAL_PERIOD].stale.reads;
    evidence.stale_reads = cells->periods[NORMAL_PERIOD].stale.stale;
    const struct pacelc_verdict by_table = pacelc_judge(&evidence);
    const bool is_alone = run_called_system(run, 1) == UINT32_MAX; /* the table pools all systems */
    return phrase_of("%s", is_alone && by_table.otherwise == pacelc->verdict.otherwise ? by_table.else_why
                                                                                       : pacelc->verdict.else_why);
}

/* The table has the stale reads. It has no sides, so their share stays, and says what it counts. */
static void show_partition(const struct pacelc *pacelc, FILE *to) {
    struct pacelc_evidence evidence = pacelc->evidence;
    struct text words = {0};
    evidence.partition_stale_reads = 0;
    text_add(&words, "%s%s", evidence.judged_runs > 0 ? "counted by side, over the whole run: " : "",
             pacelc_judge(&evidence).partition_why);
    report_wrapped(to, words.bytes, 5, 5);
    text_free(&words);
}

void report_pacelc(struct run *run, const struct report_style *style, FILE *to) {
    for (uint32_t i = 0; run_called_system(run, i) != UINT32_MAX; i++) {
        uint32_t system = run_called_system(run, i);
        if (!run_has_partition(run) || run->scenario->systems[system].nodes < 2) {
            continue;
        }
        const struct pacelc *pacelc = pacelc_of_run(run, system);
        const struct phrase label = pacelc_shown_label(pacelc->verdict.label);
        char title[128];
        snprintf(title, sizeof title, "PACELC of %.64s: %.16s", run->scenario->systems[system].name,
                 label.text[0] != '\0' ? label.text : "no label");
        report_heading(style, to, title);
        fprintf(to, "  P  ");
        show_partition(pacelc, to);
        fprintf(to, "  E  ");
        report_wrapped(to, else_words(run, pacelc, &style->report->cells).text, 5, 5);
        fprintf(to, "\n");
        show_windows(run, pacelc_with_levels(run, system), to);
    }
}
