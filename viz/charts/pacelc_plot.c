#include "viz/charts/pacelc_plot.h"

#include "sim/base/memory.h"
#include "viz/canvas/reduce.h"
#include "viz/charts/chart.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    HEAD = 46,
    WHY_LINE = 18,
    GAP = 36,
    NARROW = 620,
    RADIUS = 5,
    NAME_LINE = 17,
    MOST_NAMED = 60,
    NOTE = 30,
    ROW = 19,
    TALL_ROW = 38
};

/* ---- Marks ---- */

static void draw_whisker(const struct chart *chart, const struct fact_range *share, double across, bool is_upright,
                         enum ink ink) {
    const struct chart_axis *axis = is_upright ? &chart->y : &chart->x;
    if (!isfinite(share->low) || !isfinite(share->high)) {
        return;
    }
    double low = fmin(fmax(share->low, axis->low), axis->high), high = fmin(share->high, axis->high);
    struct pen pen = {.ink = ink, .width = 1.5, .alpha = 0.7};
    if (is_upright) {
        canvas_line(chart->canvas, across, chart_y(chart, low), across, chart_y(chart, high), pen);
    } else {
        canvas_line(chart->canvas, chart_x(chart, low), across, chart_x(chart, high), across, pen);
    }
}

static void draw_mark(struct canvas *canvas, double x, double y, enum ink ink, bool is_hollow) {
    canvas_circle(canvas, x, y, RADIUS, pen_fill(is_hollow ? INK_PAPER : ink, 1));
    canvas_circle(canvas, x, y, RADIUS, pen_line(ink, 1.5));
}

static void hover_mark(struct canvas *canvas, double x, double y, const struct pacelc_mark *mark, const char *what,
                       enum unit unit, const struct fact_range *share) {
    char value[AXIS_LABEL_BYTES], low[AXIS_LABEL_BYTES], high[AXIS_LABEL_BYTES];
    format_value(value, sizeof value, unit, share->value);
    format_value(low, sizeof low, unit, fmax(share->low, 0));
    format_value(high, sizeof high, unit, share->high);
    canvas_hover(canvas, (struct rect){x - 8, y - 8, 16, 16}, "%s\n%s %s (%s to %s)", mark->name, what, value, low,
                 high);
}

/* Draws the heading of one half of the plot: its letter (P or E), and what it shows. Returns the remaining area. */
static struct rect draw_head(struct canvas *canvas, struct rect area, const char *letter, const char *words) {
    struct rect head = canvas_text(canvas, area.x, area.y + 8, ANCHOR_START, TYPE_TITLE, INK_TEXT, letter);
    double from = head.x + head.width + 8;
    canvas_text_within(canvas, from, area.y + 9, area.x + area.width - from, ANCHOR_START, TYPE_STRONG, INK_TEXT,
                       words);
    return (struct rect){area.x, area.y + 22, area.width, area.height - 22};
}

/* ---- P: share of requests served ---- */

/* Names are at the right, each as close to its mark as the others allow, and connected to it by a line. */
static void name_served(const struct chart *chart, const struct pacelc_plot *plot, double right) {
    const struct rect *room = &chart->plot;
    struct canvas *canvas = chart->canvas;
    double *at = memory_new(plot->served_count + 1, sizeof *at), x = room->x + room->width, widest = 0;
    uint32_t left_out = 0;
    char share[AXIS_LABEL_BYTES], more[48];
    for (uint32_t i = 0; i < plot->served_count; i++) {
        at[i] = chart_y(chart, plot->served[i].served.value);
        format_value(share, sizeof share, UNIT_SHARE, plot->served[i].served.value);
        widest = fmax(widest, canvas_measure(canvas, TYPE_AXIS, share));
    }
    place_labels(at, plot->served_count, NAME_LINE, room->y + 2, room->y + room->height);
    for (uint32_t i = 0; i < plot->served_count; i++) {
        const struct pacelc_mark *mark = &plot->served[i];
        if (isnan(at[i])) {
            left_out++;
            continue;
        }
        double from = x + 20 + widest + 8;
        canvas_line(canvas, x - room->width / 2, chart_y(chart, mark->served.value), x + 16, at[i],
                    pen_line(INK_LINE, 1));
        canvas_text(canvas, x + 20 + widest, at[i], ANCHOR_END, TYPE_AXIS, INK_FAINT,
                    format_value(share, sizeof share, UNIT_SHARE, mark->served.value));
        canvas_text_within(canvas, from, at[i], right - from, ANCHOR_START, TYPE_BODY, INK_TEXT, mark->name);
    }
    if (left_out > 0) {
        snprintf(more, sizeof more, "%u more without a label", left_out);
        canvas_text_within(canvas, right, room->y + room->height + 20, right - room->x, ANCHOR_END, TYPE_AXIS,
                           INK_FAINT, more);
    }
    free(at);
}

static void draw_served(struct canvas *canvas, struct rect area, const struct pacelc_plot *plot) {
    enum { SCALE = 74 }; /* width of the scale, including its tick labels */
    static const char *const no_names[] = {NULL};
    static const double no_places[] = {0};
    struct chart_frame frame = {.note = "on the worst side",
                                .x = axis_exact(UNIT_COUNT, NULL, 0, 1),
                                .y = axis_exact(UNIT_SHARE, NULL, 0, 1),
                                .names = no_names,
                                .places = no_places};
    for (uint32_t i = 0; i < plot->served_count; i++) {
        frame.note = plot->served[i].is_aside ? "on each side; filled: the worst one" : frame.note;
    }
    struct rect room = draw_head(canvas, area, "P", "under partition: operations served");
    if (plot->served_count == 0) {
        chart_empty(canvas, room, NULL, "no client was on one side only");
        return;
    }
    canvas_text_within(canvas, room.x, room.y + 7, room.width, ANCHOR_START, TYPE_BODY, INK_FAINT, frame.note);
    frame.note = NULL;
    struct chart chart =
        chart_begin(canvas, (struct rect){room.x, room.y + NOTE, SCALE + 22, room.height - NOTE - 16}, &frame);
    double x = chart.plot.x + chart.plot.width / 2;
    name_served(&chart, plot, area.x + area.width);
    for (int round = 0; round < 2; round++) { /* filled marks are drawn last, on top */
        for (uint32_t i = 0; i < plot->served_count; i++) {
            const struct pacelc_mark *mark = &plot->served[i];
            double y = chart_y(&chart, mark->served.value);
            if (mark->is_aside == (round == 0)) {
                draw_whisker(&chart, &mark->served, x, true, INK_BLUE);
                draw_mark(canvas, x, y, INK_BLUE, mark->is_aside);
                hover_mark(canvas, x, y, mark, "served", UNIT_SHARE, &mark->served);
            }
        }
    }
}

/* ---- E: latency against staleness ---- */

static bool is_free(const struct chart *chart, const struct pacelc_plot *plot, struct rect rect) {
    bool is_free = rect_contains(chart->plot, rect);
    for (uint32_t l = 0; l < canvas_label_count(chart->canvas) && is_free; l++) {
        is_free = !rect_overlaps(rect, canvas_label(chart->canvas, l)->rect);
    }
    for (uint32_t k = 0; k < plot->without_count && is_free; k++) {
        double x = chart_x(chart, plot->without[k].latency.value), y = chart_y(chart, plot->without[k].stale.value);
        is_free = !rect_overlaps(rect, (struct rect){x - RADIUS, y - RADIUS, 2 * RADIUS, 2 * RADIUS});
    }
    return is_free;
}

/* Places a name next to its mark, or above or below it with a connecting line. */
static bool name_mark(const struct chart *chart, const struct pacelc_plot *plot, const struct pacelc_mark *mark) {
    enum { STEPS = 14, ASIDE = 12 };
    struct canvas *canvas = chart->canvas;
    double x = chart_x(chart, mark->latency.value), y = chart_y(chart, mark->stale.value);
    double width = canvas_measure(canvas, TYPE_BODY, mark->name), height = canvas_type_size(TYPE_BODY) * 1.2;
    for (int step = 0; step < 4 * STEPS; step++) {
        int ring = step / 4;
        bool is_left = step % 2 == 1, is_below = step / 2 % 2 == 1;
        double away = 10 + ring * (double)NAME_LINE, aside = ASIDE + ring * 3.0;
        double left = is_left ? x - aside - width : x + aside, middle = is_below ? y + away : y - away;
        if (is_free(chart, plot, (struct rect){left, middle - height / 2, width, height})) {
            if (ring > 0) {
                canvas_line(canvas, x, y, is_left ? left + width + 2 : left - 2, middle, pen_line(INK_LINE, 1));
            }
            canvas_text(canvas, left, middle, ANCHOR_START, TYPE_BODY, INK_TEXT, mark->name);
            return true;
        }
    }
    return false;
}

static bool is_stale(const struct pacelc_mark *mark) {
    return mark->stale.value > 0;
}

/* Returns the number of marks without a name. */
static uint32_t draw_stale(const struct chart *chart, const struct pacelc_plot *plot) {
    uint32_t nameless = 0;
    for (uint32_t i = 0; i < plot->without_count; i++) {
        nameless += is_stale(&plot->without[i]) && !(i < MOST_NAMED && name_mark(chart, plot, &plot->without[i]));
    }
    for (uint32_t i = 0; i < plot->without_count; i++) {
        const struct pacelc_mark *mark = &plot->without[i];
        double x = chart_x(chart, mark->latency.value), y = chart_y(chart, mark->stale.value);
        if (is_stale(mark)) {
            draw_whisker(chart, &mark->latency, y, false, INK_PURPLE);
            draw_whisker(chart, &mark->stale, x, true, INK_PURPLE);
            draw_mark(chart->canvas, x, y, INK_PURPLE, false);
            hover_mark(chart->canvas, x, y, mark, plot->latency, UNIT_SECONDS, &mark->latency);
        }
    }
    return nameless;
}

/* ---- Systems without stale reads: their marks would overlap, so each gets its own row ---- */

struct span { /* a latency and its interval, in pixels, with the free space before and after it */
    double left, x, right, before, after;
};

static struct span span_of(const struct chart *chart, const struct fact_range *latency) {
    const struct rect *room = &chart->plot;
    struct span span = {.x = chart_x(chart, latency->value)};
    span.left = latency->low > chart->x.low ? fmin(chart_x(chart, latency->low), span.x) : room->x;
    span.right = isfinite(latency->high) ? chart_x(chart, fmin(latency->high, chart->x.high)) : span.x;
    span.right = fmax(span.right, span.x);
    span.before = span.left - room->x - 10 - RADIUS;
    span.after = room->x + room->width - span.right - 10 - RADIUS;
    return span;
}

/* Rows are further apart if a name does not fit beside its line, because the name then goes above the line. */
static double row_height(struct canvas *canvas, const struct chart *chart, const struct pacelc_plot *plot) {
    for (uint32_t i = 0; i < plot->without_count; i++) {
        const struct pacelc_mark *mark = &plot->without[i];
        struct span span = span_of(chart, &mark->latency);
        if (!is_stale(mark) && canvas_measure(canvas, TYPE_BODY, mark->name) > fmax(span.before, span.after)) {
            return TALL_ROW;
        }
    }
    return ROW;
}

/* Returns whether there was room for the name. */
static bool name_never_stale(const struct chart *chart, const struct pacelc_mark *mark, const struct span *span,
                             struct rect row) {
    struct canvas *canvas = chart->canvas;
    double width = canvas_measure(canvas, TYPE_BODY, mark->name), y = row.y + row.height / 2;
    if (width <= fmax(span->before, span->after)) {
        bool is_before = span->before > span->after;
        canvas_text(canvas, is_before ? span->left - 10 : span->right + 10, y, is_before ? ANCHOR_END : ANCHOR_START,
                    TYPE_BODY, INK_TEXT, mark->name);
        return true;
    }
    if (row.height < TALL_ROW - 1) {
        return false;
    }
    double left = fmax(fmin(span->x - width / 2, row.x + row.width - width), row.x);
    canvas_text_within(canvas, left, y - 15, row.width, ANCHOR_START, TYPE_BODY, INK_TEXT, mark->name);
    return true;
}

/* Returns the number of marks without a name. */
static uint32_t draw_never_stale(const struct chart *chart, const struct pacelc_plot *plot, uint32_t count) {
    struct rect row = chart->plot;
    double free_from = 0;
    uint32_t nameless = 0;
    row.height /= count;
    for (uint32_t i = 0; i < plot->without_count; i++) {
        const struct pacelc_mark *mark = &plot->without[i];
        if (is_stale(mark)) {
            continue;
        }
        struct span span = span_of(chart, &mark->latency);
        double y = row.y + row.height / 2;
        draw_whisker(chart, &mark->latency, y, false, INK_BLUE);
        draw_mark(chart->canvas, span.x, y, INK_BLUE, false);
        hover_mark(chart->canvas, span.x, y, mark, plot->latency, UNIT_SECONDS, &mark->latency);
        if (y - free_from >= NAME_LINE && name_never_stale(chart, mark, &span, row)) {
            free_from = y;
        } else {
            nameless++;
        }
        row.y += row.height;
    }
    return nameless;
}

static void draw_grid(const struct chart *chart) {
    struct tick ticks[AXIS_MOST_TICKS];
    uint32_t count = axis_ticks(&chart->x, chart->plot.width, 60, ticks);
    for (uint32_t i = 0; i < count; i++) {
        double x = snap(chart_x(chart, ticks[i].value));
        canvas_line(chart->canvas, x, chart->plot.y, x, chart->plot.y + chart->plot.height,
                    pen_line(INK_GRID, ticks[i].is_major ? 1 : 0.5));
    }
}

static void draw_without(struct canvas *canvas, struct rect area, const struct pacelc_plot *plot) {
    enum { AXIS = 36, LEFT = 52 };
    static const char *const no_names[] = {NULL};
    static const double no_places[] = {0};
    struct rect room = draw_head(canvas, area, "E", "else: latency and staleness");
    double low = INFINITY, high = 0, stale = 0;
    uint32_t never = 0, nameless = 0;
    char latency[80], more[48];
    for (uint32_t i = 0; i < plot->without_count; i++) {
        const struct pacelc_mark *mark = &plot->without[i];
        low = fmin(low, mark->latency.low > 0 ? mark->latency.low : mark->latency.value);
        high = fmax(high, isfinite(mark->latency.high) ? mark->latency.high : mark->latency.value);
        stale = is_stale(mark) ? fmax(stale, isfinite(mark->stale.high) ? mark->stale.high : mark->stale.value) : stale;
        never += !is_stale(mark);
    }
    if (plot->without_count == 0 || !(low > 0)) {
        chart_empty(canvas, room, NULL, "no read could be checked without a partition");
        return;
    }
    canvas_text_within(canvas, room.x, room.y + 7, room.width, ANCHOR_START, TYPE_BODY, INK_FAINT,
                       "stale reads, as a share of the checked ones");
    room.y += NOTE;
    room.height -= NOTE;
    snprintf(latency, sizeof latency, "%s without a partition, logarithmic", plot->latency);
    struct chart_frame frame = {.x = axis_log(UNIT_SECONDS, latency, low, high), .has_no_y = true, .row_room = LEFT};
    struct chart scale = {.x = frame.x, .plot = {room.x + LEFT, 0, fmax(room.width - LEFT - 22, 10), 0}};
    double rows = never > 0 ? fmin(never * row_height(canvas, &scale, plot) + 8, room.height / 2) : 0;
    struct rect below = {room.x, room.y + room.height - AXIS - rows, room.width, rows + AXIS};
    if (never == plot->without_count) {
        below = room;
    }
    if (never > 0) {
        struct chart chart = chart_begin(canvas, below, &frame);
        canvas_text(canvas, chart.plot.x - 6, chart.plot.y + chart.plot.height / 2, ANCHOR_END, TYPE_AXIS, INK_FAINT,
                    "never");
        nameless += draw_never_stale(&chart, plot, never);
    }
    if (never < plot->without_count) {
        frame.y = axis_from_zero(UNIT_SHARE, NULL, fmin(stale * 1.1, 1));
        frame.has_no_y = false;
        frame.names = never > 0 ? no_names : NULL;
        frame.places = never > 0 ? no_places : NULL;
        frame.x.title = never > 0 ? NULL : latency;
        room.height -= never > 0 ? below.height - 20 : 0;
        struct chart chart = chart_begin(canvas, room, &frame);
        draw_grid(&chart);
        nameless += draw_stale(&chart, plot);
    }
    if (nameless > 0) {
        snprintf(more, sizeof more, "%u more without a label", nameless);
        canvas_text_within(canvas, area.x + area.width, area.y + 9, area.width / 3, ANCHOR_END, TYPE_AXIS, INK_FAINT,
                           more);
    }
}

/* ---- Both ---- */

static double draw_why(struct canvas *canvas, const struct pacelc_plot *plot, struct rect area) {
    const char *const sentences[] = {plot->partition_why, plot->else_why};
    static const char *const heads[] = {"P", "E"};
    double height = 0;
    for (int i = 0; i < 2; i++) {
        height += sentences[i] != NULL && sentences[i][0] != '\0' ? WHY_LINE : 0;
    }
    double y = area.y + area.height - height + WHY_LINE / 2.0 + 2;
    for (int i = 0; i < 2; i++) {
        if (sentences[i] != NULL && sentences[i][0] != '\0') {
            canvas_text(canvas, area.x + 4, y, ANCHOR_START, TYPE_SMALL_STRONG, INK_TEXT, heads[i]);
            canvas_text_within(canvas, area.x + 22, y, area.width - 22, ANCHOR_START, TYPE_AXIS, INK_FAINT,
                               sentences[i]);
            y += WHY_LINE;
        }
    }
    return height + (height > 0 ? 8 : 0);
}

void pacelc_plot(struct canvas *canvas, struct rect area, const struct pacelc_plot *plot) {
    static const char title[] = "Cost with and without a partition";
    if (plot->served_count + plot->without_count == 0) {
        chart_empty(canvas, area, title, plot->why_empty);
        return;
    }
    double head = chart_head(canvas, area, title, plot->note) + 4;
    struct rect room = {area.x, area.y + head, area.width, area.height - head}, left = room, right = room;
    room.height -= draw_why(canvas, plot, room);
    if (room.width < NARROW) {
        left.height = (room.height - GAP / 2.0) * 0.45;
        right.y = room.y + left.height + GAP / 2.0;
        right.height = room.height - left.height - GAP / 2.0;
    } else {
        left.height = right.height = room.height;
        left.width = fmin((room.width - GAP) * 0.36, 480);
        right.x = room.x + left.width + GAP;
        right.width = room.width - left.width - GAP;
    }
    draw_served(canvas, left, plot);
    draw_without(canvas, right, plot);
}
