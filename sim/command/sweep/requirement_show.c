#include "sim/command/sweep/requirement_show.h"

#include "sim/base/memory.h"
#include "sim/command/base/github.h"
#include "sim/command/base/terminal/terminal.h"
#include "sim/command/report/report.h"
#include "sim/format/describe.h"

#include <stdlib.h>
#include <string.h>

enum { GAP = 2, NUMBER_WIDTH = 5, LONGEST_NAME = 40 };

/* ---- The terminal ---- */

struct shown_column {
    struct phrase top, middle; /* the first two lines of its heading; `top` is "" below a neighbour's group */
    int width;
};

static int width_of(const char *text) {
    return (int)text_width(text);
}

static int wider(int width, const char *text) {
    return width_of(text) > width ? width_of(text) : width;
}

static struct shown_column *lay_out(const struct requirement_table *table) {
    struct shown_column *shown = memory_new(table->column_count, sizeof *shown);
    for (uint32_t i = 0, first = 0; i < table->column_count; i++) {
        const struct requirement_column *column = &table->columns[i];
        struct shown_column *it = &shown[i];
        first = requirement_continues_group(table, i) ? first : i;
        requirement_split_name(column, &it->top, &it->middle);
        it->top = first == i ? it->top : (struct phrase){""};
        it->width = wider(width_of(it->middle.text), column->limit.text);
        for (uint32_t row = 0; row < table->row_count; row++) {
            it->width = wider(it->width, requirement_cell_words(&table->rows[row].cells[i]).text);
        }
        int spanned = -GAP;
        for (uint32_t k = first; k <= i; k++) {
            spanned += shown[k].width + GAP;
        }
        for (uint32_t k = 0; !requirement_continues_group(table, i + 1) && spanned < width_of(shown[first].top.text);
             spanned++) {
            shown[first + k++ % (i + 1 - first)].width++;
        }
    }
    return shown;
}

/* Pads the line up to `column`, and adds the text. `*at` is the line's width so far. */
static void put_at(FILE *to, int *at, int column, const char *mark, const char *text) {
    if (text[0] != '\0') {
        const bool is_marked = mark != NULL && wants_colour(to);
        fprintf(to, "%*s%s%s%s", column - *at, "", is_marked ? mark : "", text, is_marked ? TERMINAL_PLAIN : "");
        *at = column + width_of(text);
    }
}

static const char *colour_of(enum verdict verdict) {
    return verdict == VERDICT_VIOLATED ? TERMINAL_RED : verdict == VERDICT_INCONCLUSIVE ? TERMINAL_YELLOW : NULL;
}

static void print_block(const struct requirement_table *table, const struct shown_column *shown, int left,
                        uint32_t first, uint32_t end, FILE *to) {
    enum { HEADING_LINES = 3 };
    fprintf(to, "\n");
    for (uint32_t line = 0; line < HEADING_LINES + table->row_count; line++) {
        const struct requirement_row *row = line >= HEADING_LINES ? &table->rows[line - HEADING_LINES] : NULL;
        int at = 0, column = left;
        if (row != NULL) {
            const struct phrase name =
                phrase_of("%2u %.*s", line - HEADING_LINES + 1, text_fit(row->name.text, LONGEST_NAME), row->name.text);
            put_at(to, &at, 1, row->verdict == VERDICT_HOLDS ? TERMINAL_GREEN : NULL, name.text);
        }
        for (uint32_t i = first; i < end; column += shown[i++].width + GAP) {
            const char *const headings[] = {shown[i].top.text, shown[i].middle.text, table->columns[i].limit.text};
            if (row != NULL) {
                put_at(to, &at, column, colour_of(row->cells[i].worst.verdict),
                       requirement_cell_words(&row->cells[i]).text);
            } else {
                put_at(to, &at, column, line + 1 == HEADING_LINES ? TERMINAL_DIM : NULL, headings[line]);
            }
        }
        fprintf(to, "%s", at > 0 ? "\n" : "");
    }
}

/* Columns that a terminal has no room for continue in a further block. */
static void print_cells(const struct requirement_table *table, FILE *to) {
    struct shown_column *shown = lay_out(table);
    int names = 0;
    for (uint32_t i = 0; i < table->row_count; i++) {
        names = wider(names, table->rows[i].name.text);
    }
    const int left = NUMBER_WIDTH - 1 + (names < LONGEST_NAME ? names : LONGEST_NAME) + GAP;
    for (uint32_t first = 0, end = 0; first < table->column_count; first = end) {
        int width = left - GAP;
        for (uint32_t i = first; i < table->column_count; i++) {
            width += GAP + shown[i].width;
            const bool fits = !is_terminal(to) || width <= (int)terminal_width(to);
            if (!requirement_continues_group(table, i + 1) && (fits || end == first)) {
                end = i + 1;
            }
        }
        print_block(table, shown, left, first, end, to);
    }
    free(shown);
}

/* The options stand at the right edge of the reason's last line, or below it. */
static void print_reason(const char *reason, const char *options, FILE *to) {
    const int width = (int)terminal_width(to), room = width - width_of(options);
    int at = NUMBER_WIDTH;
    for (int indent = NUMBER_WIDTH; *reason != '\0'; indent = NUMBER_WIDTH + GAP) {
        const size_t bytes = describe_line_bytes(reason, (size_t)(width > 2 * indent ? width - indent : indent));
        put_at(to, &at, indent, NULL, phrase_of("%.*s", (int)bytes, reason).text);
        reason += bytes + strspn(reason + bytes, " \n");
        if (*reason != '\0' || (options[0] != '\0' && at + GAP > room)) {
            fprintf(to, "\n");
            at = 0;
        }
    }
    put_at(to, &at, room > at ? room : at, TERMINAL_DIM, options);
    fprintf(to, "\n");
}

static void print_reasons(const struct requirement_table *table, FILE *to) {
    if (table->meeting < table->row_count) {
        report_heading(&(struct report_style){.colour = wants_colour(to)}, to, "Why designs fail");
    }
    for (uint32_t row = 0; row < table->row_count; row++) {
        bool is_first = true;
        for (uint32_t i = 0; i < table->column_count; i++) {
            const struct phrase reason = requirement_reason(&table->rows[row], i);
            if (reason.text[0] == '\0') {
                continue;
            }
            fprintf(to, "%3s  ", is_first ? phrase_of("%u", row + 1).text : "");
            print_reason(reason.text, requirement_case_words(&table->rows[row].cells[i]).text, to);
            is_first = false;
        }
    }
}

void requirement_print(const struct requirement_table *table, FILE *to) {
    int at = 0;
    put_at(to, &at, 0, TERMINAL_BOLD, table->headline.text);
    fprintf(to, "\n");
    report_wrapped(to, table->conditions.text, 0, 0);
    print_cells(table, to);
    if (table->near_note.text[0] != '\0') {
        fprintf(to, "  %s\n", table->near_note.text);
    }
    print_reasons(table, to);
    report_heading(&(struct report_style){.colour = wants_colour(to)}, to, "Deployments");
    for (uint32_t row = 0; row < table->row_count; row++) {
        fprintf(to, "%3u  ", row + 1);
        print_reason(table->rows[row].deployment.text, "", to);
    }
    fprintf(to, "\n");
    for (uint32_t i = 0; i < table->note_count; i++) {
        report_wrapped(to, table->notes[i].text, 0, GAP);
    }
}

/* ---- Markdown ---- */

static void add_text(struct text *out, const char *before, const char *text, const char *after) {
    text_add(out, "%s", before);
    github_add_text(out, text);
    text_add(out, "%s", after);
}

static void add_cells(const struct requirement_table *table, struct text *out) {
    text_add(out, "| design |");
    for (uint32_t i = 0; i < table->column_count; i++) {
        add_text(out, " ", requirement_heading(table, i).text, " |");
    }
    text_add(out, "\n|---|");
    for (uint32_t i = 0; i < table->column_count; i++) {
        text_add(out, "--:|");
    }
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        add_text(out, "\n| ", row->name.text, " |");
        for (uint32_t i = 0; i < table->column_count; i++) {
            const bool holds = row->cells[i].worst.verdict == VERDICT_HOLDS;
            add_text(out, holds ? " " : " **", requirement_cell_words(&row->cells[i]).text, holds ? " |" : "** |");
        }
    }
    text_add(out, "\n");
}

void requirement_add_markdown(const struct requirement_table *table, struct text *out) {
    add_text(out, "**", table->headline.text, "**\n\n");
    add_text(out, "", table->conditions.text, "\n\n");
    add_cells(table, out);
    if (table->near_note.text[0] != '\0') {
        add_text(out, "\n", table->near_note.text, ".\n");
    }
    text_add(out, "%s", table->meeting < table->row_count ? "\nWhy designs fail:\n\n" : "");
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        for (uint32_t i = 0; i < table->column_count; i++) {
            const struct phrase reason = requirement_reason(row, i);
            if (reason.text[0] != '\0') {
                add_text(out, "- **", row->name.text, ":** ");
                add_text(out, "", reason.text, "");
                add_text(out, " (", requirement_case_words(&row->cells[i]).text, ")\n");
            }
        }
    }
    text_add(out, "\nDeployments:\n\n");
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        add_text(out, "- **", row->name.text, ":** ");
        add_text(out, "", row->deployment.text, "\n");
    }
    text_add(out, "\nWhat the columns mean:\n\n");
    for (uint32_t i = 0; i < table->column_count; i++) {
        add_text(out, "- **", requirement_heading(table, i).text, ":** ");
        add_text(out, "", table->columns[i].meaning.text, "\n");
    }
    for (uint32_t i = 0; i < table->note_count; i++) {
        add_text(out, "\n", table->notes[i].text, "\n");
    }
}
