#include "viz/charts/waterfall.h"

#include "sim/base/memory.h"
#include "viz/charts/chart.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    TITLE_ROOM = 50,
    AXIS_ROOM = 36,
    KEY_ROOM = 24,
    LEAST_ROW = 16,
    MOST_ROW = 26,
    INDENT = 14,
    MOST_DEPTH = 10,
    MOST_STRETCH = 5,
    TIME_ROOM = 76,
    GAP = 12
};

static const enum ink inks[PART_COUNT] = {
    [PART_CORE] = INK_ORANGE, [PART_SERVICE] = INK_BLUE,  [PART_NETWORK] = INK_SKY,     [PART_DISK] = INK_PURPLE,
    [PART_BATCH] = INK_GREEN, [PART_LEADER] = INK_YELLOW, [PART_RETRY] = INK_VERMILION, [PART_CONNECTION] = INK_FAINT,
};

/* Yellow needs an outline to be visible on white. */
static void draw_box(struct canvas *canvas, struct rect box, enum part part) {
    canvas_rect(canvas, box, pen_fill(inks[part], 1));
    if (inks[part] == INK_YELLOW && box.width > 3) {
        canvas_rect(canvas, (struct rect){box.x + 0.5, box.y + 0.5, box.width - 1, box.height - 1},
                    pen_line(INK_TEXT, 1));
    }
}

static double length_of(const struct span *span) {
    return fact_seconds(span->until - span->from);
}

/* ---- Totals ---- */

struct share {
    enum part part;
    double share;
};

static int largest_first(const void *a, const void *b) {
    const struct share *one = a, *other = b;
    return one->share != other->share ? (one->share < other->share ? 1 : -1) : (int)one->part - (int)other->part;
}

static void find_shares(const struct spans *spans, struct share shares[PART_COUNT]) {
    double all = fmax(length_of(&spans->items[0]), 1e-9);
    for (int part = 0; part < PART_COUNT; part++) {
        shares[part] = (struct share){(enum part)part, 0};
    }
    for (uint32_t i = 0; i < spans->count; i++) {
        if (spans->items[i].part != PART_COUNT) {
            shares[spans->items[i].part].share += length_of(&spans->items[i]) / all;
        }
    }
    qsort(shares, PART_COUNT, sizeof *shares, largest_first);
}

/* Draws as many parts as there is room for, largest first, down to the share `least`. */
static void draw_parts(struct canvas *canvas, struct rect area, const struct share shares[PART_COUNT], double least) {
    double x = area.x, y = area.y + area.height / 2;
    for (int i = 0; i < PART_COUNT && shares[i].share > least; i++) {
        char share[AXIS_LABEL_BYTES], text[96];
        snprintf(text, sizeof text, "%s %s", part_phrases[shares[i].part],
                 format_value(share, sizeof share, UNIT_SHARE, shares[i].share));
        double width = canvas_measure(canvas, TYPE_BODY, text);
        if (x + 16 + width > area.x + area.width) {
            return;
        }
        draw_box(canvas, (struct rect){x, y - 5, 10, 10}, shares[i].part);
        canvas_text(canvas, x + 16, y, ANCHOR_START, TYPE_BODY, INK_TEXT, text);
        x += 16 + width + 20;
    }
}

/* ---- Rows ---- */

static int longest_first(const void *a, const void *b) {
    double one = *(const double *)a, other = *(const double *)b;
    return one < other ? 1 : one > other ? -1 : 0;
}

struct rows {
    const struct spans *spans;
    bool has_steps;
    double least; /* shorter spans are hidden */
};

static struct rows rows_of(const struct spans *spans) {
    struct rows rows = {.spans = spans};
    for (uint32_t i = 0; i < spans->count; i++) {
        rows.has_steps = rows.has_steps || spans->items[i].role != SPAN_OF_PATH;
    }
    return rows;
}

static bool is_row(const struct rows *rows, uint32_t index) {
    const struct span *span = &rows->spans->items[index];
    return index == 0 || ((!rows->has_steps || span->role != SPAN_OF_PATH) && length_of(span) >= rows->least);
}

/* The span itself if it has a row, or else its nearest ancestor that has one. */
static uint32_t row_of(const struct rows *rows, uint32_t index) {
    while (!is_row(rows, index)) {
        index = rows->spans->items[index].parent;
    }
    return index;
}

static uint32_t count_shown(const struct rows *rows) {
    uint32_t shown = 0;
    for (uint32_t i = 0; i < rows->spans->count; i++) {
        shown += is_row(rows, i);
    }
    return shown;
}

/* The minimum length of a span that gets one of the `room` rows. */
static double least_shown(const struct rows *rows, uint32_t room) {
    if (count_shown(rows) <= room) {
        return 0;
    }
    double *lengths = memory_new(rows->spans->count, sizeof *lengths);
    for (uint32_t i = 0; i < rows->spans->count; i++) {
        lengths[i] = is_row(rows, i) ? length_of(&rows->spans->items[i]) : 0;
    }
    qsort(lengths, rows->spans->count, sizeof *lengths, longest_first);
    double least = nextafter(lengths[room], INFINITY); /* spans of equal length are all shown, or all left out */
    free(lengths);
    return least;
}

static void draw_bar(const struct chart *chart, struct rect row, const struct span *span, sim_time start) {
    double middle = row.y + row.height / 2, end = chart->plot.x + chart->plot.width;
    double left = chart_x(chart, fact_seconds(span->from - start)),
           right = chart_x(chart, fact_seconds(span->until - start));
    double thick = span->part == PART_COUNT ? 3 : fmin(row.height * 0.62, 14);
    struct rect box = {left, middle - thick / 2, fmax(fmin(right, end) - left, 1.5), thick};
    if (left > end + 1) {
        char time[AXIS_LABEL_BYTES], text[AXIS_LABEL_BYTES + 16];
        snprintf(text, sizeof text, "begins at %s",
                 format_value(time, sizeof time, UNIT_SECONDS, fact_seconds(span->from - start)));
        canvas_text_within(chart->canvas, end, middle, chart->plot.width, ANCHOR_END, TYPE_AXIS, INK_FAINT, text);
    } else if (span->part == PART_COUNT) {
        canvas_rect(chart->canvas, box, pen_fill(INK_FAINT, 1));
    } else {
        draw_box(chart->canvas, box, span->part);
    }
}

static void draw_row(const struct chart *chart, struct rect row, const struct span *span, uint32_t depth) {
    struct canvas *canvas = chart->canvas;
    double middle = row.y + row.height / 2, indent = depth * INDENT, names = chart->plot.x - row.x - GAP;
    bool is_call = span->part == PART_COUNT, has_failed = span->status > SPAN_OK && span->status != SPAN_REDIRECTED;
    double place = fmin(canvas_measure(canvas, TYPE_AXIS, span->place), names * 0.35);
    char time[AXIS_LABEL_BYTES], name[128];
    snprintf(name, sizeof name, has_failed ? "%s: %s" : "%s", span->name, span_status_names[span->status]);
    format_value(time, sizeof time, UNIT_SECONDS, length_of(span));
    canvas_text_within(canvas, row.x + indent, middle, names - indent - place - GAP, ANCHOR_START,
                       is_call && span->role != SPAN_OF_STEP ? TYPE_STRONG : TYPE_BODY,
                       has_failed ? INK_VERMILION : INK_TEXT, name);
    canvas_text_within(canvas, row.x + names, middle, place + 1, ANCHOR_END, TYPE_AXIS, INK_FAINT, span->place);
    canvas_text(canvas, row.x + row.width, middle, ANCHOR_END, TYPE_BODY, INK_FAINT, time);
    canvas_target(canvas, &(struct canvas_target){.rect = row,
                                                  .kind = TARGET_EVENT,
                                                  .node = span->part == PART_NETWORK ? span->peer : span->node,
                                                  .at = span->until});
    canvas_hover(canvas, row, "%s, at %s\n%s: %s", name, span->place, is_call ? "in total" : part_phrases[span->part],
                 time);
}

static uint32_t depth_of(const struct rows *rows, uint32_t index) {
    uint32_t depth = 0;
    for (; index != 0 && depth < MOST_DEPTH; depth++) {
        index = row_of(rows, rows->spans->items[index].parent);
    }
    return depth;
}

static void draw_rows(const struct chart *chart, struct rect row, const struct rows *rows) {
    const struct span *items = rows->spans->items;
    double *tops = memory_new(rows->spans->count, sizeof *tops), next = row.y;
    for (uint32_t i = 0; i < rows->spans->count; i++) {
        if (is_row(rows, i)) {
            row.y = tops[i] = next;
            next += row.height;
            draw_bar(chart, row, &items[i], items[0].from);
            draw_row(chart, row, &items[i], rows->has_steps ? depth_of(rows, i) : items[i].depth);
        } else if (rows->has_steps && items[i].part != PART_COUNT) {
            row.y = tops[row_of(rows, i)];
            draw_bar(chart, row, &items[i], items[0].from);
        }
    }
    free(tops);
}

/* Work after the answer stretches the axis, but only so far that the operation stays readable. */
static double axis_end(const struct spans *spans) {
    double latency = fmax(length_of(&spans->items[0]), 1e-9), end = latency;
    for (uint32_t i = 0; i < spans->count; i++) {
        const struct span *span = &spans->items[i];
        if (fact_seconds(span->from - spans->items[0].from) <= MOST_STRETCH * latency) {
            end = fmax(end, fact_seconds(span->until - spans->items[0].from));
        }
    }
    return end;
}

double waterfall_height(const struct spans *spans) {
    const struct rows rows = rows_of(spans);
    return TITLE_ROOM + KEY_ROOM + AXIS_ROOM + count_shown(&rows) * (double)MOST_ROW;
}

/* Writes a title such as "One append operation: 58 ms, most of it for a disk". */
static void say_title(const struct span *whole, const struct share *largest, char *title, size_t size) {
    char latency[AXIS_LABEL_BYTES];
    snprintf(title, size, "One %s operation: %s, %s %s", whole->name,
             format_value(latency, sizeof latency, UNIT_SECONDS, length_of(whole)),
             largest->share > 0.5 ? "most of it" : "the largest part", part_phrases[largest->part]);
}

/* Writes a title such as "One get request: 58 ms, 71% of it in read db.items". */
static void say_design_title(const struct rows *rows, char *title, size_t size) {
    const struct span *items = rows->spans->items;
    double *times = memory_new(rows->spans->count, sizeof *times);
    uint32_t longest = 0;
    for (uint32_t i = 0; i < rows->spans->count; i++) {
        uint32_t row = row_of(rows, i);
        times[row] += items[i].part != PART_COUNT ? length_of(&items[i]) : 0;
        longest = times[row] > times[longest] ? row : longest;
    }
    char latency[AXIS_LABEL_BYTES];
    snprintf(title, size, "One %s request: %s, %.0f%% of it %s%s%s", items[0].name,
             format_value(latency, sizeof latency, UNIT_SECONDS, length_of(items)),
             100 * times[longest] / fmax(length_of(items), 1e-9), longest > 0 ? "in \"" : "outside its handlers",
             longest > 0 ? items[longest].name : "", longest > 0 ? "\"" : "");
    free(times);
}

void waterfall_draw(struct canvas *canvas, struct rect area, const struct spans *spans) {
    if (spans == NULL || spans->count == 0) {
        chart_empty(canvas, area, "Where the time of an operation went", "no operation succeeded after the warm-up");
        return;
    }
    const struct span *whole = &spans->items[0];
    struct share shares[PART_COUNT];
    char title[320], note[240], shortest[AXIS_LABEL_BYTES];
    find_shares(spans, shares);
    struct rows rows = rows_of(spans);
    if (rows.has_steps) {
        say_design_title(&rows, title, sizeof title);
    } else {
        say_title(whole, &shares[0], title, sizeof title);
    }
    double room = fmax((area.height - TITLE_ROOM - KEY_ROOM - AXIS_ROOM) / LEAST_ROW, 2);
    rows.least = least_shown(&rows, (uint32_t)room);
    int used = snprintf(note, sizeof note, "%s %u of %s, started at %.3f s", rows.has_steps ? "request" : "operation",
                        spans->index + rows.has_steps, whole->place, fact_seconds(whole->from));
    if (rows.least > 0) {
        snprintf(note + used, sizeof note - (size_t)used, "; parts shorter than %s are hidden",
                 format_value(shortest, sizeof shortest, UNIT_SECONDS, rows.least));
    }
    uint32_t shown = count_shown(&rows);
    area.height = fmin(area.height, TITLE_ROOM + KEY_ROOM + AXIS_ROOM + shown * (double)MOST_ROW);
    struct chart_frame frame = {
        .title = title,
        .note = note,
        .x = axis_exact(UNIT_SECONDS, "time since the start", 0, axis_end(spans)),
        .has_no_y = true,
        .row_room = fmin(area.width * 0.4, 460),
        .end_room = TIME_ROOM,
    };
    struct chart chart = chart_begin(canvas, area, &frame);
    draw_parts(canvas, (struct rect){area.x, chart.plot.y, area.width, KEY_ROOM - 6}, shares,
               rows.has_steps ? 0.001 : 0);
    struct rect row = {area.x, chart.plot.y + KEY_ROOM, area.width, (chart.plot.height - KEY_ROOM) / shown};
    draw_rows(&chart, row, &rows);
}
