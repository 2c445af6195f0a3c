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

/* Draws as many parts as there is room for, largest first. */
static void draw_parts(struct canvas *canvas, struct rect area, const struct share shares[PART_COUNT]) {
    double x = area.x, y = area.y + area.height / 2;
    for (int i = 0; i < PART_COUNT && shares[i].share > 0; i++) {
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

/* The minimum length of a span that gets one of the `room` rows. */
static double least_shown(const struct spans *spans, uint32_t room) {
    if (spans->count <= room) {
        return 0;
    }
    double *lengths = memory_new(spans->count, sizeof *lengths);
    for (uint32_t i = 0; i < spans->count; i++) {
        lengths[i] = length_of(&spans->items[i]);
    }
    qsort(lengths, spans->count, sizeof *lengths, longest_first);
    double least = nextafter(lengths[room], INFINITY); /* spans of equal length are all shown, or all left out */
    free(lengths);
    return least;
}

static void draw_row(const struct chart *chart, struct rect row, const struct span *span, sim_time start) {
    struct canvas *canvas = chart->canvas;
    double middle = row.y + row.height / 2, indent = span->depth * INDENT, names = chart->plot.x - row.x - GAP;
    double left = chart_x(chart, fact_seconds(span->from - start)),
           right = chart_x(chart, fact_seconds(span->until - start));
    bool is_call = span->part == PART_COUNT, has_failed = span->status > SPAN_OK && span->status != SPAN_REDIRECTED;
    double place = fmin(canvas_measure(canvas, TYPE_AXIS, span->place), names * 0.35);
    double thick = is_call ? 3 : fmin(row.height * 0.62, 14);
    char time[AXIS_LABEL_BYTES], name[128];
    snprintf(name, sizeof name, has_failed ? "%s: %s" : "%s", span->name, span_status_names[span->status]);
    format_value(time, sizeof time, UNIT_SECONDS, length_of(span));
    canvas_text_within(canvas, row.x + indent, middle, names - indent - place - GAP, ANCHOR_START,
                       is_call ? TYPE_STRONG : TYPE_BODY, has_failed ? INK_VERMILION : INK_TEXT, name);
    canvas_text_within(canvas, row.x + names, middle, place + 1, ANCHOR_END, TYPE_AXIS, INK_FAINT, span->place);
    struct rect box = {left, middle - thick / 2, fmax(right - left, 1.5), thick};
    if (is_call) {
        canvas_rect(canvas, box, pen_fill(INK_FAINT, 1));
    } else {
        draw_box(canvas, box, span->part);
    }
    canvas_text(canvas, row.x + row.width, middle, ANCHOR_END, TYPE_BODY, INK_FAINT, time);
    canvas_target(canvas, &(struct canvas_target){.rect = row,
                                                  .kind = TARGET_EVENT,
                                                  .node = span->part == PART_NETWORK ? span->peer : span->node,
                                                  .at = span->until});
    canvas_hover(canvas, row, "%s, at %s\n%s: %s", name, span->place, is_call ? "in total" : part_phrases[span->part],
                 time);
}

static uint32_t count_shown(const struct spans *spans, double least) {
    uint32_t shown = 0;
    for (uint32_t i = 0; i < spans->count; i++) {
        shown += length_of(&spans->items[i]) >= least;
    }
    return shown;
}

/* Writes a title such as "One append operation: 58 ms, most of it for a disk". */
static void say_title(const struct span *whole, const struct share *largest, char *title, size_t size) {
    char latency[AXIS_LABEL_BYTES];
    snprintf(title, size, "One %s operation: %s, %s %s", whole->name,
             format_value(latency, sizeof latency, UNIT_SECONDS, length_of(whole)),
             largest->share > 0.5 ? "most of it" : "mostly", part_phrases[largest->part]);
}

void waterfall_draw(struct canvas *canvas, struct rect area, const struct spans *spans) {
    if (spans == NULL || spans->count == 0) {
        chart_empty(canvas, area, "Where the time of an operation went", "no operation succeeded after the warm-up");
        return;
    }
    const struct span *whole = &spans->items[0];
    struct share shares[PART_COUNT];
    char title[160], note[240], shortest[AXIS_LABEL_BYTES];
    find_shares(spans, shares);
    say_title(whole, &shares[0], title, sizeof title);
    double room = fmax((area.height - TITLE_ROOM - KEY_ROOM - AXIS_ROOM) / LEAST_ROW, 2);
    double least = least_shown(spans, (uint32_t)room);
    int used = snprintf(note, sizeof note, "operation %u of %s, started at %.3f s", spans->index, whole->place,
                        fact_seconds(whole->from));
    if (least > 0) {
        snprintf(note + used, sizeof note - (size_t)used, "; parts shorter than %s are hidden",
                 format_value(shortest, sizeof shortest, UNIT_SECONDS, least));
    }
    uint32_t shown = count_shown(spans, least);
    area.height = fmin(area.height, TITLE_ROOM + KEY_ROOM + AXIS_ROOM + shown * (double)MOST_ROW);
    struct chart_frame frame = {
        .title = title,
        .note = note,
        .x = axis_exact(UNIT_SECONDS, "time since the start", 0, fmax(length_of(whole), 1e-9)),
        .has_no_y = true,
        .row_room = fmin(area.width * 0.4, 460),
        .end_room = TIME_ROOM,
    };
    struct chart chart = chart_begin(canvas, area, &frame);
    draw_parts(canvas, (struct rect){area.x, chart.plot.y, area.width, KEY_ROOM - 6}, shares);
    struct rect row = {area.x, chart.plot.y + KEY_ROOM, area.width, (chart.plot.height - KEY_ROOM) / shown};
    for (uint32_t i = 0; i < spans->count; i++) {
        if (length_of(&spans->items[i]) >= least) {
            draw_row(&chart, row, &spans->items[i], whole->from);
            row.y += row.height;
        }
    }
}
