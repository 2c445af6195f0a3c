#include "sim/command/report/report_pages.h"

#include "sim/command/base/terminal/table.h"
#include "sim/report/summary/summary_pages.h"
#include "sim/run/words/names.h"

#include <stdlib.h>
#include <string.h>

void report_pages_sample(const struct run *run, FILE *to) {
    char pages[32];
    if (summary_pages_user_step(run) > 1) {
        fprintf(to, "  Staleness is judged for one user in %u. Pages checked: %s.\n", summary_pages_user_step(run),
                units_print_count(pages, sizeof pages, measures_pages(run->measures)->count));
    }
}

static void add_row(const struct run *run, const struct pages_row *row, struct table *table) {
    char text[64];
    if (row->side != NULL) {
        table_cell(table, "side of %s", names_node(run->scenario, row->side->nodes[0]).text);
    } else if (row->region != NULL) {
        table_cell(table, "  from %s", row->region);
    } else {
        table_cell(table, "%s", measures_window_words(row->window->name, text, sizeof text));
    }
    table_cell(table, "%s", units_print_count(text, sizeof text, row->figures.judged));
    for (int flaw = 0; flaw < PAGE_FLAW_COUNT; flaw++) {
        table_cell(table, "%s",
                   units_print_share(text, sizeof text, (double)row->figures.flawed[flaw] / row->figures.judged));
    }
    table_cell(table, "%s", units_print_duration(text, sizeof text, (double)row->figures.staleness[PAGE_MAX] / 1e9));
    table_end_row(table);
}

void report_pages(const struct run *run, const struct report_style *style, FILE *to) {
    static const char *const heads[] = {"", "checked", "stale", "own missing", "withdrawn", "vanished", "stalest"};
    uint32_t count;
    struct pages_row *rows = summary_pages_rows(run, &count);
    if (rows == NULL) {
        return;
    }
    struct table table = {0};
    for (size_t i = 0; i < sizeof heads / sizeof heads[0]; i++) {
        table_cell(&table, "%s", heads[i]);
    }
    table_end_row(&table);
    for (uint32_t i = 0; i < count; i++) {
        const bool repeats_all = i > 0 && rows[i].figures.judged == rows[0].figures.judged;
        const bool is_detail = rows[i].region != NULL && strcmp(rows[i].window->name, "all") != 0;
        if (!repeats_all && !is_detail) {
            add_row(run, &rows[i], &table);
        }
    }
    report_heading(style, to, "Pages");
    table_print(&table, 2, to);
    free(rows);
}
