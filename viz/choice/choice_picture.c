/* The table has a row for each design, and a block of columns for each period. Periods that do not fit side by side
 * form further bands below, which repeat the designs' names. On a narrow picture, each period is a band, and the names
 * stand above the cells. */
#include "viz/choice/choice_picture.h"

#include "sim/study/choice/best.h"
#include "sim/study/choice/fan_out_rows.h"
#include "sim/study/choice/sections.h"
#include "sim/study/choice/words.h"
#include "viz/canvas/paragraph.h"
#include "viz/charts/fan_out.h"
#include "viz/charts/finding_list.h"
#include "viz/choice/choice_cells.h"
#include "viz/choice/choice_fan_out.h"
#include "viz/choice/region_marks.h"

#include <math.h>

enum {
    USUAL_WIDTH = 1280,
    GREATEST_WIDTH = 1760, /* beyond it, the letters of a whole picture on a screen are too small */
    NARROW = 900,
    MARGIN = 26,
    GAP = 16,
    PADDING = 10, /* within the block of a period, and of a row */
    NAMES_WIDTH = 224,
    WIDEST_COLUMN = 130,
    MOST_FAULTS_SHOWN = 3,
    NUMBER_WIDTH = 22,
    MOST_LINES = 40
};

struct layout {
    struct cell_layout cells;
    struct canvas *canvas;
    const struct choice *choice;
    struct place_marks marks;
    bool only_measures;
    double left, width;
    uint32_t shown[1 + MOST_FAULTS_SHOWN], shown_count; /* periods, ascending */
    uint32_t per_band;
};

/* ---- Layout ---- */

static bool is_shown(const struct choice *choice, uint32_t period) {
    uint32_t worse = 0;
    for (uint32_t other = 1; other < choice->period_count; other++) {
        const double difference = choice_harm(choice, other) - choice_harm(choice, period);
        worse += difference > 0 || (difference == 0 && other < period);
    }
    return period == NORMAL_PERIOD || worse < MOST_FAULTS_SHOWN;
}

static double block_width(const struct layout *it, uint32_t period, double column) {
    return it->choice->setting.region_count * column + cells_side_width(period) + 2 * PADDING;
}

/* The width of the widest band, if each has this many periods. */
static double band_width(const struct layout *it, uint32_t per_band, double column) {
    double widest = 0, width = 0;
    for (uint32_t i = 0; i < it->shown_count; i++) {
        width =
            (i % per_band == 0 ? NAMES_WIDTH + KIND_WIDTH : width + CELL_GAP) + block_width(it, it->shown[i], column);
        widest = fmax(widest, width);
    }
    return widest;
}

static struct layout lay_out(struct canvas *canvas, const struct choice_view *view) {
    const struct choice *choice = view->choice;
    const uint32_t regions = choice->setting.region_count > 0 ? choice->setting.region_count : 1;
    const double least = cells_least_column(canvas, choice);
    struct layout it = {.cells = {canvas, choice, least, regions, false, cells_full_time(choice)},
                        .canvas = canvas,
                        .choice = choice,
                        .marks = place_marks_make(choice),
                        .left = canvas_width(canvas) < NARROW ? 8 : MARGIN};
    it.width = canvas_width(canvas) - 2 * it.left;
    for (uint32_t period = 0; period < choice->period_count; period++) {
        if (is_shown(choice, period)) {
            it.shown[it.shown_count++] = period;
        }
    }
    it.per_band = it.shown_count > 0 ? it.shown_count : 1;
    while (it.per_band > 1 && band_width(&it, it.per_band, least) > it.width) {
        it.per_band = (it.per_band + 1) / 2;
    }
    double spare = (it.width - band_width(&it, it.per_band, least)) / (it.per_band * regions);
    it.cells.is_compact = spare < 0;
    if (it.cells.is_compact) {
        const double room = it.width - KIND_WIDTH - 2 * PADDING + CELL_GAP;
        const uint32_t most = (uint32_t)fmax(room / least, 1), lines = (regions + most - 1) / most;
        it.cells.per_line = (regions + lines - 1) / lines;
        spare = room / it.cells.per_line - least;
    }
    it.cells.column = floor(fmin(least + spare, fmax(least, WIDEST_COLUMN)));
    return it;
}

/* Where the block of the shown period `index` begins. */
static double block_x(const struct layout *it, uint32_t index) {
    double x = it->left + (it->cells.is_compact ? 0 : NAMES_WIDTH + KIND_WIDTH);
    for (uint32_t before = index - index % it->per_band; before < index; before++) {
        x += block_width(it, it->shown[before], it->cells.column) + CELL_GAP;
    }
    return x;
}

static struct rect block_of(const struct layout *it, uint32_t index, double top) {
    const double width = it->cells.is_compact ? it->width : block_width(it, it->shown[index], it->cells.column);
    return (struct rect){block_x(it, index), top, width, 0};
}

static struct rect inside(struct rect block) {
    return (struct rect){block.x + PADDING, block.y, block.width - 2 * PADDING, 0};
}

/* ---- Text ---- */

/* Returns its height. */
static double paragraph(const struct layout *it, struct rect area, enum type_style style, enum ink ink,
                        const char *text) {
    return paragraph_draw(it->canvas, area, (struct paragraph){text, style, ink, MOST_LINES, it->only_measures});
}

static struct rect across(const struct layout *it, double top) {
    return (struct rect){it->left, top, it->width, 0};
}

/* ---- A row ---- */

static double draw_remarks(const struct layout *it, const struct choice_row *row, struct rect area) {
    const struct remarks details = choice_details(it->choice, row);
    const double top = area.y;
    struct text faint = {0};
    text_add(&faint, "%s", row->scores.text);
    remarks_join(&details, &faint);
    area.y += paragraph(it, area, TYPE_AXIS, INK_FAINT, faint.bytes);
    text_free(&faint);
    return area.y > top ? area.y - top + CELL_GAP : 0;
}

/* `first` is the band's first period among those shown. Returns where the next row begins. */
static double draw_row(const struct layout *it, uint32_t index, uint32_t first, struct rect band) {
    const struct choice_row *row = &it->choice->rows[index];
    const bool is_compact = it->cells.is_compact;
    const struct rect text = is_compact ? inside(band) : band;
    struct rect name = {text.x, band.y + PADDING, is_compact ? text.width : NAMES_WIDTH - CELL_GAP, 0};
    const double indent = NUMBER_WIDTH;
    paragraph(it, (struct rect){name.x, name.y, NUMBER_WIDTH, 0}, TYPE_STRONG, INK_FAINT,
              phrase_of("%u", index + 1).text);
    name.y += paragraph(it, (struct rect){name.x + indent, name.y, name.width - indent, 0}, TYPE_STRONG, INK_TEXT,
                        choice_bare_name(it->choice, index)) +
              CELL_GAP;
    if (first == 0 && row->runs > 0) {
        name.y += place_marks_draw(it->canvas, it->choice, row, &it->marks, name, it->only_measures);
        name.y += paragraph(it, name, TYPE_SMALL_STRONG, finding_ink(row->findings.items[0].fact.level),
                            finding_list_names(&row->findings).text);
    }
    const double top = is_compact ? name.y : band.y + PADDING - 2;
    double bottom = name.y;
    for (uint32_t i = first; i < first + it->per_band && i < it->shown_count; i++) {
        const struct rect area = inside(block_of(it, i, top));
        bottom = fmax(bottom, top + cells_height(&it->cells, row, it->shown[i], area.width));
        if (!it->only_measures && row->runs > 0) {
            cells_draw(&it->cells, row, it->shown[i], area);
        }
    }
    if (first == 0) {
        const double width = it->per_band > 1 && !is_compact ? block_x(it, 1) - CELL_GAP - text.x : text.width;
        bottom += draw_remarks(it, row, (struct rect){text.x, bottom + CELL_GAP + 1, width, 0});
    }
    bottom += PADDING - 2;
    if (it->only_measures) {
        return bottom;
    }
    if (!is_compact && row->runs > 0) {
        cells_draw_kinds(&it->cells, (struct point){block_x(it, first), top});
    }
    canvas_line(it->canvas, band.x, band.y + 0.5, band.x + band.width, band.y + 0.5, pen_line(INK_LINE, 1));
    return bottom;
}

/* ---- A band ---- */

/* Returns its height, and frees the section. */
static double draw_section(const struct layout *it, struct rect area, struct section section, enum ink ink) {
    const double top = area.y;
    area.y += paragraph(it, area, TYPE_STRONG, ink, section.count > 0 ? section.heading : "");
    for (const struct section_line *line = section.lines; line < section.lines + section.count; line++) {
        struct text words = {0};
        text_add(&words, "%s%s%s", line->label.text, line->label.text[0] != '\0' ? ": " : "", line->words.bytes);
        area.y += paragraph(it, area, TYPE_BODY, ink, words.bytes);
        text_free(&words);
    }
    section_free(&section);
    return area.y - top;
}

/* The same, with the space below it. */
static double draw_wide_section(const struct layout *it, double top, struct section section, enum ink ink) {
    const double height = draw_section(it, across(it, top), section, ink);
    return height > 0 ? height + GAP : 0;
}

/* "Best" stands below the cells of its period. Returns its bottom. */
static double draw_best(const struct layout *it, uint32_t index, double top) {
    struct rect area = inside(block_of(it, index, top + PADDING - 2));
    area.y += draw_section(it, area, section_of_best_in(it->choice, it->shown[index]), INK_TEXT);
    if (best_ruled_out(it->choice) != 0) {
        const struct phrase numbers = best_numbers(it->choice, best_ruled_out(it->choice));
        area.y +=
            paragraph(it, area, TYPE_BODY, INK_TEXT, phrase_of("ruled out by their findings: %s", numbers.text).text);
    }
    return area.y + PADDING - 2;
}

/* Returns its bottom. */
static double draw_band_content(const struct layout *it, uint32_t first, double top) {
    const uint32_t end = first + it->per_band < it->shown_count ? first + it->per_band : it->shown_count;
    double y = top + PADDING;
    for (uint32_t i = first; i < end; i++) {
        y = fmax(y, top + PADDING +
                        paragraph(it, inside(block_of(it, i, top + PADDING)), TYPE_STRONG, INK_TEXT,
                                  choice_period_heading(it->choice, it->shown[i]).text));
    }
    y += PADDING - 2;
    for (uint32_t i = first; i < end && !it->cells.is_compact && !it->only_measures; i++) {
        cells_draw_headings(&it->cells, it->shown[i], (struct point){block_x(it, i) + PADDING, y});
    }
    y += it->cells.is_compact ? 0 : cells_headings_height(&it->cells) + 2;
    const struct rect last = block_of(it, end - 1, top);
    const double width = fmax(last.x + last.width - it->left, fmin(it->width, NARROW));
    for (uint32_t i = 0; i < it->choice->row_count; i++) {
        y = draw_row(it, i, first, (struct rect){it->left, y, width, 0});
    }
    double bottom = y;
    for (uint32_t i = first; i < end && it->choice->row_count > 1; i++) {
        bottom = fmax(bottom, draw_best(it, i, y));
    }
    if (bottom > y && !it->only_measures) {
        canvas_line(it->canvas, it->left, y + 0.5, it->left + width, y + 0.5, pen_line(INK_LINE, 1));
    }
    return bottom;
}

static double draw_band(const struct layout *it, uint32_t first, double top) {
    struct layout ruler = *it;
    ruler.only_measures = true;
    const double bottom = draw_band_content(&ruler, first, top);
    if (it->only_measures) {
        return bottom;
    }
    for (uint32_t i = first; i < first + it->per_band && i < it->shown_count; i++) {
        struct rect block = block_of(it, i, top);
        block.height = bottom - top;
        if (it->shown[i] != NORMAL_PERIOD) {
            canvas_rounded(it->canvas, block, 8, pen_fill(INK_BAND, 0.7));
        }
    }
    return draw_band_content(it, first, top);
}

/* ---- The whole ---- */

static double draw_head(const struct layout *it) {
    double y = GAP;
    y += paragraph(it, across(it, y), TYPE_TITLE, INK_TEXT, choice_title(it->choice).text) + 4;
    y += paragraph(it, across(it, y), TYPE_BODY, INK_TEXT, it->choice->remark.text);
    y += paragraph(it, across(it, y), TYPE_BODY, INK_TEXT, it->choice->survival.text);
    y += paragraph(it, across(it, y), TYPE_BODY, INK_FAINT, choice_conditions(it->choice).text);
    return y + GAP;
}

static double draw_foot(const struct layout *it, double y) {
    struct text hidden = {0}, key = {0};
    for (uint32_t period = 0; period < it->choice->period_count; period++) {
        if (!is_shown(it->choice, period)) {
            text_add(&hidden, "%s%s",
                     hidden.length > 0 ? "; " : "The terminal and the JSON also show the milder faults: ",
                     it->choice->periods[period].during.text);
        }
    }
    choice_add_footnotes(it->choice, ". ", true, &key);
    text_add(&key,
             "Simulated. A cell has the median time of the requests that succeed; p99 is that of the worst "
             "%s. %s",
             choice_place_noun(&it->choice->setting), choice_method(it->choice).text);
    y += paragraph(it, across(it, y), TYPE_BODY, INK_TEXT, hidden.bytes);
    y += paragraph(it, across(it, y), TYPE_AXIS, INK_FAINT, key.bytes);
    key.length = 0;
    place_marks_explain(it->choice, &it->marks, &key);
    text_add(&key, "%s", choice_key(it->choice).text);
    y += paragraph(it, across(it, y), TYPE_AXIS, INK_FAINT, key.bytes);
    text_free(&hidden);
    text_free(&key);
    return y;
}

static double draw_all(const struct layout *it) {
    double y = draw_head(it);
    for (uint32_t first = 0; first < it->shown_count; first += it->per_band) {
        y = draw_band(it, first, y) + GAP;
    }
    y += draw_wide_section(it, y, section_of_survival(it->choice, true), INK_TEXT);
    if (choice_has_fan_out(it->choice)) {
        const struct rect area = {it->left, y, it->width, fan_out_height(it->width)};
        if (!it->only_measures) {
            choice_fan_out_plot(it->canvas, area, it->choice);
        }
        y += area.height + GAP;
    }
    struct finding_groups groups = choice_group_findings(it->choice);
    const double findings = finding_list_draw(
        it->canvas, (struct rect){it->left, y, it->width, INFINITY},
        (struct listed_findings){&groups, it->choice->row_count, true, it->only_measures, NULL, false});
    finding_groups_free(&groups);
    y += findings > 0 ? findings + GAP : 0;
    y += draw_wide_section(it, y, section_of_differences(it->choice), INK_FAINT);
    y += draw_wide_section(it, y, section_of_assumptions(it->choice), INK_FAINT);
    return draw_foot(it, y) + GAP;
}

double choice_picture_width(enum canvas_form form, const struct choice_view *view) {
    struct canvas *ruler = canvas_new(form, GREATEST_WIDTH, 1, THEME_LIGHT, "");
    const struct layout it = lay_out(ruler, view);
    const double width = band_width(&it, it.per_band, cells_least_column(ruler, view->choice)) + 2 * MARGIN + 2;
    canvas_free(ruler);
    return it.cells.is_compact ? USUAL_WIDTH : fmax(ceil(width), USUAL_WIDTH);
}

double choice_picture_height(struct canvas *ruler, const struct choice_view *view) {
    struct layout layout = lay_out(ruler, view);
    layout.only_measures = true;
    return ceil(draw_all(&layout));
}

double choice_picture_height_at(enum canvas_form form, double width, double scale, const struct choice_view *view) {
    struct canvas *ruler = canvas_new_scaled(form, width, 1, scale, THEME_LIGHT, "");
    const double height = choice_picture_height(ruler, view);
    canvas_free(ruler);
    return height * scale;
}

void choice_picture_draw(struct canvas *canvas, const struct choice_view *view) {
    const struct layout layout = lay_out(canvas, view);
    draw_all(&layout);
}
