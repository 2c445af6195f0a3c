#include "viz/choice/requirement_picture.h"

#include "sim/base/memory.h"
#include "viz/canvas/paragraph.h"

#include <math.h>
#include <stdlib.h>

enum { MARGIN = 24, LINE = 17, ROW = 30, PAD = 10, MARK = 16, LEAST_WIDTH = 760, LONGEST_NAME = 280 };
#define SCALE 1.5

struct layout {
    const struct requirement_table *table;
    double *lefts;       /* of each column, and then the right edge of the last */
    double width, names; /* of the picture, and of the names of designs */
    uint32_t first, end; /* the columns of the band that is being drawn */
};

static double left_of(const struct layout *layout, uint32_t column) {
    return layout->lefts[0] + layout->lefts[column] - layout->lefts[layout->first];
}

/* A near miss is explained below the table. */
static struct phrase value_words(const struct requirement_cell *cell) {
    return phrase_of("%s%s", cell->worst.shown, cell->worst.is_near ? " ≈" : "");
}

static double column_width(struct canvas *canvas, const struct requirement_table *table, uint32_t index) {
    const struct requirement_column *column = &table->columns[index];
    struct phrase top, middle;
    requirement_split_name(column, &top, &middle);
    uint32_t first = index, end = index + 1;
    while (requirement_continues_group(table, first)) {
        first--;
    }
    while (requirement_continues_group(table, end)) {
        end++;
    }
    double width = fmax(
        canvas_measure(canvas, TYPE_STRONG, top.text) / (end - first),
        fmax(canvas_measure(canvas, TYPE_STRONG, middle.text), canvas_measure(canvas, TYPE_BODY, column->limit.text)));
    for (uint32_t row = 0; row < table->row_count; row++) {
        width =
            fmax(width, MARK + canvas_measure(canvas, TYPE_STRONG, value_words(&table->rows[row].cells[index]).text));
    }
    return ceil(width) + 2 * PAD;
}

static struct layout lay_out(struct canvas *ruler, const struct requirement_table *table, double longest_name) {
    struct layout layout = {.table = table, .lefts = memory_new(table->column_count + 1, sizeof *layout.lefts)};
    double names = 0;
    for (uint32_t row = 0; row < table->row_count; row++) {
        names = fmax(names, canvas_measure(ruler, TYPE_STRONG, table->rows[row].name.text));
    }
    layout.names = ceil(fmin(names, longest_name));
    layout.lefts[0] = MARGIN + layout.names + 2 * PAD;
    for (uint32_t i = 0; i < table->column_count; i++) {
        layout.lefts[i + 1] = layout.lefts[i] + column_width(ruler, table, i);
    }
    layout.width = fmax(layout.lefts[table->column_count] + MARGIN, LEAST_WIDTH);
    return layout;
}

/* The marks are drawn, because not every font has them. */
static void draw_mark(struct canvas *canvas, double x, double y, enum verdict verdict) {
    if (verdict == VERDICT_HOLDS) {
        const struct point tick[] = {{x, y}, {x + 3, y + 3.5}, {x + 9, y - 4}};
        canvas_path(canvas, tick, 3, false, pen_line(INK_GREEN, 1.5));
    } else if (verdict == VERDICT_VIOLATED) {
        canvas_line(canvas, x, y - 4, x + 8, y + 4, pen_line(INK_VERMILION, 1.5));
        canvas_line(canvas, x, y + 4, x + 8, y - 4, pen_line(INK_VERMILION, 1.5));
    } else {
        canvas_text(canvas, x + 4, y, ANCHOR_MIDDLE, TYPE_STRONG, INK_TEXT, "?");
    }
}

static double draw_headings(struct canvas *canvas, const struct layout *layout, double y) {
    const struct requirement_table *table = layout->table;
    for (uint32_t i = layout->first; i < layout->end; i++) {
        const double x = left_of(layout, i) + PAD;
        struct phrase top, middle;
        requirement_split_name(&table->columns[i], &top, &middle);
        const char *const lines[] = {i > layout->first && requirement_continues_group(table, i) ? "" : top.text,
                                     middle.text, table->columns[i].limit.text};
        for (int line = 0; line < 3; line++) {
            if (lines[line][0] != '\0') {
                canvas_text(canvas, x, y + (line + 0.5) * LINE, ANCHOR_START, line < 2 ? TYPE_STRONG : TYPE_BODY,
                            line < 2 ? INK_TEXT : INK_FAINT, lines[line]);
            }
        }
    }
    return y + 3 * LINE + 6;
}

static void draw_row(struct canvas *canvas, const struct layout *layout, const struct requirement_row *row, double y) {
    const double right = left_of(layout, layout->end), middle = y + ROW / 2.0;
    const bool meets_all = row->verdict == VERDICT_HOLDS;
    if (meets_all) {
        canvas_rect(canvas, (struct rect){MARGIN, y, right - MARGIN, ROW}, pen_fill(INK_GREEN, 0.12));
    }
    canvas_line(canvas, MARGIN, y, right, y, pen_line(INK_LINE, 0.5));
    canvas_text_within(canvas, MARGIN + PAD, middle, layout->names, ANCHOR_START, meets_all ? TYPE_STRONG : TYPE_BODY,
                       INK_TEXT, row->name.text);
    for (uint32_t i = layout->first; i < layout->end; i++) {
        const enum verdict verdict = row->cells[i].worst.verdict;
        const double left = left_of(layout, i);
        if (verdict != VERDICT_HOLDS) {
            canvas_rounded(canvas, (struct rect){left + 2, y + 3, left_of(layout, i + 1) - left - 4, ROW - 6}, 3,
                           verdict == VERDICT_VIOLATED ? pen_fill(INK_VERMILION, 0.13) : pen_fill(INK_YELLOW, 0.3));
        }
        draw_mark(canvas, left + PAD, middle, verdict);
        canvas_text(canvas, left + PAD + MARK, middle, ANCHOR_START, verdict == VERDICT_HOLDS ? TYPE_BODY : TYPE_STRONG,
                    INK_TEXT, value_words(&row->cells[i]).text);
    }
}

static double draw_words(struct canvas *canvas, const struct layout *layout, double x, double y, enum type_style style,
                         enum ink ink, const char *text) {
    const struct rect area = {x, y, layout->width - MARGIN - x, 0};
    return y + paragraph_draw(canvas, area, (struct paragraph){text, style, ink, .most_lines = UINT32_MAX});
}

static double draw_reasons(struct canvas *canvas, const struct layout *layout, double y) {
    const struct requirement_table *table = layout->table;
    if (table->meeting < table->row_count) {
        y = draw_words(canvas, layout, MARGIN, y + 14, TYPE_STRONG, INK_TEXT, "Why designs fail") + 2;
    }
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        if (row->verdict == VERDICT_HOLDS) {
            continue;
        }
        paragraph_draw(canvas, (struct rect){MARGIN + PAD, y, layout->lefts[0] - MARGIN - PAD, 0},
                       (struct paragraph){row->name.text, TYPE_BODY, INK_FAINT, .most_lines = 1});
        for (uint32_t i = 0; i < table->column_count; i++) {
            y = draw_words(canvas, layout, layout->lefts[0] + PAD, y, TYPE_BODY, INK_TEXT,
                           requirement_reason(row, i).text);
        }
        y += 4;
    }
    return y;
}

static double draw_band(struct canvas *canvas, const struct layout *band, double y) {
    y = draw_headings(canvas, band, y);
    for (uint32_t i = 0; i < band->table->row_count; i++) {
        draw_row(canvas, band, &band->table->rows[i], y);
        y += ROW;
    }
    canvas_line(canvas, MARGIN, y, left_of(band, band->end), y, pen_line(INK_LINE, 0.5));
    return y;
}

/* Returns its height. */
static double draw(struct canvas *canvas, const struct layout *layout) {
    const struct requirement_table *table = layout->table;
    double y = draw_words(canvas, layout, MARGIN, MARGIN, TYPE_TITLE, INK_TEXT, table->headline.text);
    y = draw_words(canvas, layout, MARGIN, y + 2, TYPE_BODY, INK_FAINT, table->conditions.text);
    for (struct layout band = *layout; band.first < table->column_count; band.first = band.end) {
        band.end = band.first + 1;
        while (band.end < table->column_count && left_of(&band, band.end + 1) + MARGIN <= layout->width) {
            band.end++;
        }
        y = draw_band(canvas, &band, y + 16);
    }
    y = draw_words(canvas, layout, MARGIN + PAD, y + 4, TYPE_AXIS, INK_FAINT, table->near_note.text);
    y = draw_reasons(canvas, layout, y) + 10;
    for (const struct requirement_row *row = table->rows; row < table->rows + table->row_count; row++) {
        if (row->deployment.text[0] != '\0') {
            y = draw_words(canvas, layout, MARGIN, y, TYPE_AXIS, INK_TEXT,
                           phrase_of("%s: %s.", row->name.text, row->deployment.text).text);
        }
    }
    y += 6;
    for (uint32_t i = 0; i < table->note_count; i++) {
        y = draw_words(canvas, layout, MARGIN, y, TYPE_AXIS, INK_FAINT, table->notes[i].text);
    }
    return y + MARGIN;
}

double requirement_picture_draw(struct canvas *canvas, const struct requirement_table *table) {
    struct layout layout = lay_out(canvas, table, fmin(LONGEST_NAME, canvas_width(canvas) * 0.4));
    layout.width = canvas_width(canvas);
    const double height = draw(canvas, &layout);
    free(layout.lefts);
    return height;
}

struct canvas *requirement_picture(const struct requirement_table *table, enum canvas_form form, enum theme theme) {
    struct canvas *ruler = canvas_new_scaled(form, LEAST_WIDTH, 1, SCALE, theme, "");
    const struct layout layout = lay_out(ruler, table, LONGEST_NAME);
    const double height = draw(ruler, &layout);
    canvas_free(ruler);
    struct canvas *canvas =
        canvas_new_scaled(form, ceil(layout.width * SCALE), ceil(height * SCALE), SCALE, theme, table->headline.text);
    draw(canvas, &layout);
    free(layout.lefts);
    return canvas;
}
