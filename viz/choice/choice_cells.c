#include "viz/choice/choice_cells.h"

#include "sim/study/choice/words.h"

#include <math.h>
#include <string.h>

enum {
    LEAST_COLUMN = 72,
    WIDEST_HEADING = 220,
    INSET = 6,
    P99_WIDTH = 62,
    STALE_WIDTH = 96,
    RECOVERY_WIDTH = 84,
    SMALL_LINE = 14,
    MOST_LINES = 6
};

static enum ink access_ink(enum access access) {
    return access == ACCESS_READ ? INK_BLUE : INK_ORANGE;
}

/* ---- Sizes ---- */

/* The length of the first word of a heading, which may end with a hyphen. Only words are wrapped. */
static size_t word_length(const char *text) {
    const size_t length = strcspn(text, " -_");
    return length + (text[length] != '\0');
}

double cells_least_column(struct canvas *canvas, const struct choice *choice) {
    double least = LEAST_COLUMN;
    for (uint32_t region = 0; region < choice->setting.region_count; region++) {
        const struct phrase heading = choice_region_heading(choice, region);
        for (const char *at = heading.text; *at != '\0'; at += word_length(at)) {
            const struct phrase word = phrase_of("%.*s", (int)word_length(at), at);
            least = fmax(least, canvas_measure(canvas, TYPE_AXIS, word.text) + 2 * CELL_GAP);
        }
    }
    return ceil(fmin(least, WIDEST_HEADING));
}

/* Returns the number of its lines. It is only drawn if `at` is not NULL. */
static uint32_t wrap_heading(const struct cell_layout *layout, uint32_t region, const struct point *at) {
    const struct phrase heading = choice_region_heading(layout->choice, region);
    const double width = layout->column - CELL_GAP;
    uint32_t lines = 0;
    for (const char *rest = heading.text; *rest != '\0' && lines < MOST_LINES; lines++) {
        size_t length = word_length(rest);
        while (rest[length] != '\0') {
            const size_t more = length + word_length(rest + length);
            const struct phrase longer = phrase_of("%.*s", (int)more, rest);
            if (lines + 1 < MOST_LINES && canvas_measure(layout->canvas, TYPE_AXIS, longer.text) > width) {
                break;
            }
            length = more;
        }
        if (at != NULL) {
            canvas_text_within(layout->canvas, at->x, at->y + (lines + 0.5) * SMALL_LINE, width, ANCHOR_START,
                               TYPE_AXIS, INK_FAINT, phrase_of("%.*s", (int)length, rest).text);
        }
        rest += length;
    }
    return lines;
}

/* A few long waits in a fault would leave nothing to see of the other bars, so those overflow. */
double cells_full_time(const struct choice *choice) {
    double longest_s[2] = {0, 0}; /* normally, and in any period */
    for (const struct choice_row *row = choice->rows; row < choice->rows + choice->row_count; row++) {
        for (uint32_t i = 0; i < choice->period_count * ACCESS_COUNT; i++) {
            const uint32_t period = i / ACCESS_COUNT;
            const double time_s = choice_worst(choice, &row->periods[period], (enum access)(i % ACCESS_COUNT)).median_s;
            longest_s[period != NORMAL_PERIOD] = fmax(longest_s[period != NORMAL_PERIOD], time_s);
        }
    }
    return fmax(longest_s[0], fmin(longest_s[1], 2 * longest_s[0]));
}

double cells_side_width(uint32_t period) {
    return CELL_GAP + P99_WIDTH + STALE_WIDTH + (period != NORMAL_PERIOD ? RECOVERY_WIDTH : 0);
}

double cells_headings_height(const struct cell_layout *layout) {
    double lines = 1;
    for (uint32_t region = 0; region < layout->choice->setting.region_count; region++) {
        lines = fmax(lines, wrap_heading(layout, region, NULL));
    }
    return lines * SMALL_LINE + CELL_GAP;
}

/* The height of the cells of one line of regions. */
static double grid_height(const struct choice *choice) {
    const bool has_both = choice_has_access(choice, ACCESS_READ) && choice_has_access(choice, ACCESS_WRITE);
    return has_both ? 2 * CELL_HEIGHT + CELL_GAP : CELL_HEIGHT;
}

static double access_top(const struct choice *choice, double top, enum access access) {
    return access == ACCESS_WRITE && choice_has_access(choice, ACCESS_READ) ? top + CELL_HEIGHT + CELL_GAP : top;
}

/* ---- Headings ---- */

void cells_draw_headings(const struct cell_layout *layout, uint32_t period, struct point at) {
    const uint32_t regions = layout->choice->setting.region_count;
    const double x = at.x + regions * layout->column + CELL_GAP, y = at.y + SMALL_LINE / 2.0;
    for (uint32_t region = 0; region < regions; region++) {
        wrap_heading(layout, region, &(struct point){at.x + region * layout->column, at.y});
    }
    canvas_text(layout->canvas, x, y, ANCHOR_START, TYPE_AXIS, INK_FAINT, "p99");
    canvas_text(layout->canvas, x + P99_WIDTH, y, ANCHOR_START, TYPE_AXIS, INK_FAINT, "stale");
    if (period != NORMAL_PERIOD) {
        canvas_text(layout->canvas, x + P99_WIDTH + STALE_WIDTH, y, ANCHOR_START, TYPE_AXIS, INK_FAINT, "normal again");
    }
}

void cells_draw_kinds(const struct cell_layout *layout, struct point at) {
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        if (choice_has_access(layout->choice, access)) {
            canvas_text_within(layout->canvas, at.x - INSET,
                               access_top(layout->choice, at.y, access) + CELL_HEIGHT / 2.0, KIND_WIDTH + CELL_GAP,
                               ANCHOR_END, TYPE_SMALL_STRONG, access_ink(access),
                               layout->choice->setting.nouns[access].text);
        }
    }
}

/* ---- Cells ---- */

static void draw_cell(const struct cell_layout *layout, const struct row_cell *cell, enum access access,
                      enum ink ground, struct rect box) {
    struct canvas *canvas = layout->canvas;
    const struct phrase failures = choice_failures(layout->choice, cell);
    const double x = box.x + INSET, y = box.y + box.height / 2;
    const bool fails = failures.text[0] != '\0', has_time = !isnan(cell->median_s);
    if (cell->failed >= NOT_SERVED_SHARE) { /* the time of the few that succeed would mislead */
        canvas_rounded(canvas, box, 3, pen_fill(INK_VERMILION, 1));
        canvas_text(canvas, x, y, ANCHOR_START, TYPE_SMALL_STRONG, INK_ON_BLUE, failures.text);
        return;
    }
    canvas_rounded(canvas, box, 3, pen_fill(ground, 1));
    if (has_time) {
        const double share = layout->full_s > 0 ? fmin(cell->median_s / layout->full_s, 1) : 0;
        const struct rect bar = {box.x, box.y, fmax(box.width * share, 2), box.height};
        canvas_rounded(canvas, bar, fmin(3, bar.width / 2), pen_fill(access_ink(access), 0.28));
    }
    if (has_time || !fails) {
        const bool is_served = !has_time && cell->failed == 0; /* a stored table may lack the time */
        canvas_text(canvas, x, fails ? y - 7 : y, ANCHOR_START, TYPE_BODY, has_time ? INK_TEXT : INK_FAINT,
                    is_served ? "served" : choice_time(cell->median_s).text);
    }
    if (fails) {
        canvas_rounded(canvas, box, 3, pen_line(INK_VERMILION, 1.2));
        canvas_text(canvas, x, has_time ? y + 8 : y, ANCHOR_START, TYPE_SMALL_STRONG, INK_VERMILION, failures.text);
    }
}

static void draw_grid(const struct cell_layout *layout, const struct row_period *period, enum ink ground,
                      uint32_t first, struct point at) {
    const struct choice *choice = layout->choice;
    for (uint32_t region = first; region < first + layout->per_line && region < choice->setting.region_count;
         region++) {
        for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
            const struct rect box = {at.x + (region - first) * layout->column, access_top(choice, at.y, access),
                                     layout->column - CELL_GAP, CELL_HEIGHT};
            if (choice_has_access(choice, access)) {
                draw_cell(layout, &period->cells[region][access], access, ground, box);
            }
        }
    }
}

/* ---- The other figures ---- */

static struct phrase pause_words(const struct choice_row *row, uint32_t period) {
    const struct row_period *it = &row->periods[period];
    return it->stop_s > 0 || choice_worst_stop(it).text[0] != '\0' ? phrase_of("stop %s", choice_stop(row, period).text)
                                                                   : (struct phrase){""};
}

static void draw_sides(const struct cell_layout *layout, const struct choice_row *row, uint32_t period,
                       struct point at) {
    struct canvas *canvas = layout->canvas;
    const struct choice *choice = layout->choice;
    const struct row_period *it = &row->periods[period];
    const double middle = at.y + grid_height(choice) / 2;
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        if (choice_has_access(choice, access)) {
            canvas_text(canvas, at.x, access_top(choice, at.y, access) + CELL_HEIGHT / 2.0, ANCHOR_START, TYPE_BODY,
                        INK_FAINT, choice_time(choice_worst(choice, it, access).p99_s).text);
        }
    }
    const struct phrase oldest = choice_oldest(row, period), pause = pause_words(row, period);
    double x = at.x + P99_WIDTH;
    canvas_text(canvas, x, oldest.text[0] != '\0' ? middle - 8 : middle, ANCHOR_START,
                it->stale > 0 ? TYPE_STRONG : TYPE_BODY, it->stale > 0 ? INK_PURPLE : INK_FAINT,
                choice_stale(row, period).text);
    if (oldest.text[0] != '\0') {
        canvas_text(canvas, x, middle + 9, ANCHOR_START, TYPE_AXIS, INK_FAINT, oldest.text);
    }
    if (period == NORMAL_PERIOD) {
        return;
    }
    const struct phrase recovery = choice_recovery(choice, row, period), worst = choice_worst_stop(it);
    const bool lasts = isinf(it->recovery_s), has_pause = pause.text[0] != '\0';
    const enum type_style style = lasts ? TYPE_SMALL_STRONG : TYPE_BODY;
    const uint32_t lines = canvas_paragraph_lines(canvas, RECOVERY_WIDTH, style, recovery.text);
    const double y = middle - (lines - 1) * SMALL_LINE / 2.0 - (has_pause ? 8 : 0) - (worst.text[0] != '\0' ? 7 : 0);
    x += STALE_WIDTH;
    canvas_paragraph(canvas, x, y, RECOVERY_WIDTH, SMALL_LINE, lines, style, lasts ? INK_VERMILION : INK_TEXT,
                     recovery.text);
    if (has_pause) {
        canvas_text(canvas, x, y + lines * SMALL_LINE + 3, ANCHOR_START, TYPE_AXIS,
                    choice_has_stop(it) ? INK_VERMILION : INK_FAINT, pause.text);
    }
    if (worst.text[0] != '\0') {
        canvas_text(canvas, x, y + (lines + 1) * SMALL_LINE + 3, ANCHOR_START, TYPE_AXIS, INK_VERMILION, worst.text);
    }
}

/* The same figures as one paragraph. */
static struct phrase sides_words(const struct choice *choice, const struct choice_row *row, uint32_t period) {
    const struct phrase oldest = choice_oldest(row, period), pause = pause_words(row, period);
    struct phrase words = phrase_of("p99:");
    for (enum access access = ACCESS_READ; access < ACCESS_COUNT; access++) {
        if (choice_has_access(choice, access)) {
            words = phrase_of("%s%s %s %s", words.text, phrase_ends_with(words.text, ":") ? "" : ",",
                              choice->setting.nouns[access].text,
                              choice_time(choice_worst(choice, &row->periods[period], access).p99_s).text);
        }
    }
    words = phrase_of("%s · stale: %s%s%s", words.text, choice_stale(row, period).text,
                      oldest.text[0] != '\0' ? ", " : "", oldest.text);
    if (period == NORMAL_PERIOD) {
        return words;
    }
    const struct phrase worst = choice_worst_stop(&row->periods[period]);
    return phrase_of("%s%s%s%s%s · normal again: %s", words.text, pause.text[0] != '\0' ? " · " : "", pause.text,
                     worst.text[0] != '\0' ? ", " : "", worst.text, choice_recovery(choice, row, period).text);
}

/* ---- The whole ---- */

static double compact_line_height(const struct cell_layout *layout) {
    return cells_headings_height(layout) + grid_height(layout->choice) + INSET;
}

double cells_height(const struct cell_layout *layout, const struct choice_row *row, uint32_t period, double width) {
    if (!layout->is_compact) {
        return grid_height(layout->choice);
    }
    const uint32_t lines = (layout->choice->setting.region_count + layout->per_line - 1) / layout->per_line;
    return lines * compact_line_height(layout) +
           SMALL_LINE *
               canvas_paragraph_lines(layout->canvas, width, TYPE_AXIS, sides_words(layout->choice, row, period).text);
}

void cells_draw(const struct cell_layout *layout, const struct choice_row *row, uint32_t period, struct rect area) {
    const uint32_t regions = layout->choice->setting.region_count;
    const enum ink ground = period == NORMAL_PERIOD ? INK_AREA : INK_PAPER;
    if (!layout->is_compact) {
        draw_grid(layout, &row->periods[period], ground, 0, (struct point){area.x, area.y});
        draw_sides(layout, row, period, (struct point){area.x + regions * layout->column + CELL_GAP, area.y});
        return;
    }
    struct point at = {area.x + KIND_WIDTH, area.y};
    for (uint32_t first = 0; first < regions; first += layout->per_line) {
        const struct point grid = {at.x, at.y + cells_headings_height(layout)};
        for (uint32_t region = first; region < first + layout->per_line && region < regions; region++) {
            wrap_heading(layout, region, &(struct point){at.x + (region - first) * layout->column, at.y});
        }
        cells_draw_kinds(layout, grid);
        draw_grid(layout, &row->periods[period], ground, first, grid);
        at.y += compact_line_height(layout);
    }
    canvas_paragraph(layout->canvas, area.x, at.y + SMALL_LINE / 2.0, area.width, SMALL_LINE, MOST_LINES, TYPE_AXIS,
                     row->periods[period].stale > 0 ? INK_PURPLE : INK_FAINT,
                     sides_words(layout->choice, row, period).text);
}
