/* The parts of the report that are about services. They print nothing for a run without any. */
#include "sim/base/memory.h"
#include "sim/command/base/additions.h"
#include "sim/command/base/terminal/table.h"
#include "sim/command/report/report.h"
#include "sim/ext/services/design/design.h"
#include "sim/ext/services/report/design_sheets.h"
#include "sim/ext/services/report/lock_words.h"
#include "sim/report/reasons.h"

#include <stdlib.h>

/* Leaves out empty columns, and frees the sheet. */
static void print_sheet(struct sheet *sheet, FILE *to) {
    char align[SHEET_MOST_COLUMNS + 1] = "";
    uint32_t used[SHEET_MOST_COLUMNS], count = 0;
    struct table table = {.align = align};
    for (uint32_t column = 0; column < SHEET_MOST_COLUMNS; column++) {
        if (sheet_uses(sheet, column)) {
            align[count] = sheet->align[column];
            used[count++] = column;
        }
    }
    for (uint32_t c = 0; c < count && (c == 0 || sheet->columns[used[c]][0] != '\0'); c++) {
        table_cell(&table, "%s", sheet->columns[used[c]]);
    }
    table_end_row(&table);
    for (uint32_t i = 0; i < sheet->row_count; i++) {
        const struct sheet_row *row = &sheet->rows[i];
        uint32_t filled = count;
        while (filled > 0 && row->cells[used[filled - 1]] == NULL) {
            filled--;
        }
        for (uint32_t c = 0; c < filled; c++) {
            const char *cell = row->cells[used[c]];
            table_cell(&table, "%s%s", c == 0 && row->is_part ? "  " : "", cell != NULL ? cell : "");
        }
        table_end_row(&table);
    }
    table_print(&table, 2, to);
    sheet_free(sheet);
}

static void print_section(struct sheet sheet, const struct report_style *style, FILE *to) {
    if (sheet.row_count > 0) {
        report_heading(style, to, sheet.title);
        print_sheet(&sheet, to);
    }
}

static void report_endpoints(const struct run *run, FILE *to) {
    struct sheet sheet = sheet_of_endpoints(run);
    if (sheet.row_count > 0) {
        fprintf(to, "\n");
        print_sheet(&sheet, to);
    }
}

static void report_requests(const struct run *run, const struct report_style *style, bool with_details, FILE *to) {
    for (uint32_t c = 0; c < run->result->check_count; c++) {
        struct request_story story = request_story_of(run, &run->result->checks[c]);
        if (story.count > 0) {
            char *heading = memory_format("Why %s is violated", run->result->checks[c].label);
            report_heading(style, to, heading);
            free(heading);
        }
        if (story.count > 0 && with_details) {
            fprintf(to, "  ");
            report_wrapped(to, check_detail(run, &run->result->checks[c]).text, 2, 4);
        }
        for (uint32_t i = 0; i < story.count; i++) {
            fprintf(to, "  ");
            report_wrapped(to, story.sentences[i], 2, 4);
        }
        if (story.event_count > 0) {
            struct sheet sheet = sheet_of_story(run, &story);
            fprintf(to, "\n");
            print_sheet(&sheet, to);
        }
        request_story_free(&story);
    }
}

static void print_locks(const struct run *run, const struct report_style *style, FILE *to) {
    struct lock_groups groups = lock_groups_of(run);
    const uint32_t count = style->is_whole ? groups.count : lock_groups_choose(&groups);
    if (count > 0) {
        report_heading(style, to, LOCK_WORDS_TITLE);
    }
    for (uint32_t i = 0; i < count; i++) {
        fprintf(to, "  ");
        report_wrapped(to, lock_group_words(run, &groups.items[i]).text, 2, 4);
    }
    free(groups.items);
}

static void report_design(const struct run *run, const struct report_style *style, FILE *to) {
    print_section(sheet_of_times(run, style->is_whole), style, to);
    if (run->scenario->design != NULL) {
        print_section(sheet_of_utilisation(run, style->utilisation, style->is_whole), style, to);
    }
    print_locks(run, style, to);
    print_section(sheet_of_tables(run), style, to);
}

static void report_at(enum report_place place, const struct run *run, const struct report_style *style, FILE *to) {
    if (place == AFTER_SERVICE) {
        report_endpoints(run, to);
    } else if (place == AFTER_COMPARISON) {
        report_design(run, style, to);
    } else {
        report_requests(run, style, place == AFTER_EVENTS && !style->is_whole, to);
    }
}

static void each_endpoint(const struct run *run, void (*visit)(void *context, const char *name), void *context) {
    const struct service_design *design = run->scenario->design;
    for (uint32_t i = 0; design != NULL && i < design->handler_count; i++) {
        struct text name = {0};
        if (design->handlers[i].endpoint != 0) {
            handler_words(design, &design->handlers[i], &name);
            visit(context, name.bytes);
        }
        text_free(&name);
    }
}

const struct command_addition commands_of_services = {.report = report_at, .each_endpoint = each_endpoint};
