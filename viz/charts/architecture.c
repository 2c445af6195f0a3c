/* The calls between clients and systems: clients at the left, then systems. Lines are thicker for more calls, and the
 * vermilion part of a line shows calls that fail or wait. */
#include "sim/base/memory.h"
#include "viz/canvas/format_value.h"
#include "viz/charts/architecture_layout.h"
#include "viz/charts/chart.h"
#include "viz/charts/charts.h"
#include "viz/charts/cluster/cluster_view_internal.h"

#include <math.h>
#include <stdio.h>

enum { PADDING = 14, CURVE = 16, MOST_THICK = 14 };

struct architecture_chart {
    struct canvas *canvas;
    const struct architecture *architecture;
    const struct architecture_layout *layout;
    double scale; /* thickness of a line for one call per second */
};

static bool is_large(const struct architecture_chart *chart) {
    return chart->layout->detail == DETAIL_LARGE;
}

/* The first of three styles in which the text fits the given width, or else the last style. */
static enum type_style fitting_style(struct canvas *canvas, const enum type_style *styles, const char *text,
                                     double most) {
    int i = 0;
    while (i < 2 && canvas_measure(canvas, styles[i], text) > most) {
        i++;
    }
    return styles[i];
}

/* ---- Lines ---- */

/* The number of calls per second, or the number of waiting calls if that is larger. */
static double flow_of(const struct architecture_call *call) {
    return architecture_waits(call) ? call->waiting : call->rate;
}

/* Limits the thickest line, and leaves room for several lines at the sides of a box. */
static double choose_scale(const struct architecture *architecture, const struct architecture_layout *layout) {
    double scale = INFINITY;
    for (uint32_t part = 0; part < architecture->part_count; part++) {
        double in = 0, out = 0, height = layout->cells[part].rect.height;
        for (uint32_t i = 0; i < architecture->call_count; i++) {
            const struct architecture_call *call = &architecture->calls[i];
            double flow = flow_of(call);
            in += call->to == part ? flow : 0;
            out += call->from == part ? flow : 0;
            scale = flow > 0 ? fmin(scale, MOST_THICK / flow) : scale;
        }
        scale = fmax(in, out) > 0 ? fmin(scale, height * 0.6 / fmax(in, out)) : scale;
    }
    return isfinite(scale) ? scale : 0;
}

/* A curve from one point to the next, horizontal at both ends. */
static uint32_t add_curve(struct point *curve, uint32_t count, struct point from, struct point to) {
    for (uint32_t i = 0; i <= CURVE; i++) {
        double t = (double)i / CURVE, share = t * t * (3 - 2 * t);
        curve[count++] = (struct point){from.x + (to.x - from.x) * t, from.y + (to.y - from.y) * share};
    }
    return count;
}

static void draw_arrow(struct canvas *canvas, struct point tip, double direction, double thick, struct pen pen) {
    double half = fmax(thick * 0.9, 4), length = fmax(thick * 0.6, 7);
    struct point arrow[] = {
        tip, {tip.x - direction * length, tip.y - half}, {tip.x - direction * length, tip.y + half}};
    canvas_path(canvas, arrow, 3, true, pen);
}

/* Calls that fail or wait take up part of the line's thickness. */
static void draw_line(const struct architecture_chart *chart, uint32_t index) {
    const struct architecture_call *call = &chart->architecture->calls[index];
    struct point points[ARCHITECTURE_MOST_POINTS], curve[ARCHITECTURE_MOST_POINTS * (CURVE + 1)];
    uint32_t count, length = 0;
    if (!architecture_layout_line(chart->layout, chart->architecture, index, points, &count)) {
        return;
    }
    double thick = fmax(flow_of(call) * chart->scale, 1.5);
    double direction = points[count - 1].x < points[count - 2].x ? -1 : 1;
    struct point tip = points[count - 1];
    points[count - 1].x -= direction * fmax(thick * 0.6, 7);
    for (uint32_t i = 0; i + 1 < count; i++) {
        length = add_curve(curve, length, points[i], points[i + 1]);
    }
    bool is_used = call->rate > 0 || call->waiting > 0;
    struct pen pen = {.ink = is_used ? INK_BLUE : INK_LINE, .width = thick, .alpha = is_used ? 0.45 : 1};
    canvas_path(chart->canvas, curve, length, false, pen);
    double bad = architecture_waits(call)   ? call->waiting / (call->waiting + call->rate)
                 : architecture_fails(call) ? call->failed
                                            : 0;
    if (bad > 0) { /* drawn lighter if the cause is a system further downstream */
        struct pen trouble = {.ink = INK_VERMILION, .width = fmax(thick * bad, 1.5)};
        trouble.alpha = architecture_is_cause(chart->architecture, call->to) ? 1 : 0.45;
        canvas_path(chart->canvas, curve, length, false, pen_line(INK_PAPER, trouble.width));
        canvas_path(chart->canvas, curve, length, false, trouble);
        pen = bad >= 0.5 ? trouble : pen;
    }
    draw_arrow(chart->canvas, tip, direction, thick, pen_fill(pen.ink, pen.alpha));
}

/* Describes a call in one or two lines: the number of calls, and the share that fail or wait. */
static uint32_t describe_call(const struct architecture_call *call, char lines[2][48], enum ink *inks) {
    char value[AXIS_LABEL_BYTES];
    uint32_t count = 0;
    if (architecture_waits(call)) {
        inks[count] = INK_VERMILION;
        snprintf(lines[count++], sizeof lines[0], "%s wait",
                 format_value(value, sizeof value, UNIT_COUNT, call->waiting));
        return count;
    }
    inks[count] = INK_TEXT;
    format_value(lines[count++], sizeof lines[0], UNIT_RATE, call->rate);
    if (architecture_fails(call)) {
        inks[count] = INK_VERMILION;
        snprintf(lines[count++], sizeof lines[0], "%s fail",
                 architecture_print_share(value, sizeof value, call->failed));
    }
    return count;
}

static bool is_free(const struct architecture_chart *chart, struct rect room) {
    for (uint32_t i = 0; i < canvas_label_count(chart->canvas); i++) {
        if (rect_overlaps(canvas_label(chart->canvas, i)->rect, room)) {
            return false;
        }
    }
    return true;
}

/* Labels a line: above it if it is flat, on it if it is steep. The label goes into the gap before the line's end or
 * after its start, wherever there is no other label. Without room, there is no label. */
static void label_line(const struct architecture_chart *chart, uint32_t index) {
    static const double places[] = {0.5, 0.3, 0.7, 0.15, 0.85};
    struct canvas *canvas = chart->canvas;
    const struct architecture_call *call = &chart->architecture->calls[index];
    const enum type_style styles[] = {is_large(chart) ? TYPE_LARGE : TYPE_BODY, TYPE_BODY, TYPE_AXIS};
    struct point points[ARCHITECTURE_MOST_POINTS];
    char lines[2][48];
    enum ink inks[2];
    uint32_t count;
    if (!architecture_layout_line(chart->layout, chart->architecture, index, points, &count) ||
        (call->rate <= 0 && call->waiting <= 0) || chart->layout->detail == DETAIL_LINE) {
        return;
    }
    uint32_t line_count = describe_call(call, lines, inks);
    const char *longest = lines[line_count - 1]; /* "31% fail" is longer than a rate */
    enum type_style style = fitting_style(canvas, styles, longest, chart->layout->gap - 8);
    double width = canvas_measure(canvas, style, longest) + 6, leading = canvas_type_size(style) + 4;
    double height = line_count * leading;
    for (uint32_t end = 0; end < 2 && width <= chart->layout->gap - 2; end++) {
        struct point from = points[end == 0 ? count - 2 : 0], to = points[end == 0 ? count - 1 : 1];
        bool is_level = fabs(to.y - from.y) < height;
        double above = is_level ? (height + fmax(flow_of(call) * chart->scale, 1.5)) / 2 + 2 : 0;
        for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
            double t = places[i], y = from.y + (to.y - from.y) * t * t * (3 - 2 * t) - above;
            struct rect room = {(from.x + to.x - width) / 2, y - height / 2, width, height};
            if (is_free(chart, room)) {
                canvas_rounded(canvas, room, 4, pen_fill(INK_PAPER, 0.85));
                for (uint32_t k = 0; k < line_count; k++) {
                    canvas_text(canvas, room.x + width / 2, room.y + (k + 0.5) * leading, ANCHOR_MIDDLE, style, inks[k],
                                lines[k]);
                }
                return;
            }
        }
    }
}

/* ---- Boxes ---- */

/* Draws the node marks at the right of a row, and returns their width. */
static double draw_marks(const struct architecture_chart *chart, const struct architecture_part *part, double right,
                         double y, double most, bool is_wide) {
    double radius = is_wide ? 7 : 5, step = 3 * radius + 2;
    uint32_t up = 0;
    if (part->looks == NULL) {
        return 0;
    }
    if (part->count * step <= most) {
        for (uint32_t i = 0; i < part->count; i++) {
            struct point at = {right - radius - 4 - (part->count - 1 - i) * step, y};
            cluster_view_look(chart->canvas, at, radius, &part->looks[i], 1);
        }
        return part->count * step;
    }
    for (uint32_t i = 0; i < part->count; i++) {
        up += part->looks[i].is_up;
    }
    char text[48];
    enum type_style style = is_wide ? TYPE_BODY : TYPE_AXIS;
    snprintf(text, sizeof text, up < part->count ? "%u of %u up" : "%u nodes", up, part->count);
    if (up == part->count && canvas_measure(chart->canvas, style, text) > most) {
        return 0;
    }
    return canvas_text_within(chart->canvas, right, y, most, ANCHOR_END, style,
                              up < part->count ? INK_VERMILION : INK_FAINT, text)
        .width;
}

struct served { /* all calls to a part, or only those of clients */
    double rate, succeeded;
    bool is_called, is_troubled;
};

static struct served served_of(const struct architecture *architecture, uint32_t part) {
    struct served served = {0};
    bool is_client = architecture->parts[part].model == NULL;
    for (uint32_t i = 0; i < architecture->call_count; i++) {
        const struct architecture_call *call = &architecture->calls[i];
        if ((is_client ? call->from : call->to) == part) {
            served.rate += call->rate;
            served.succeeded += call->rate * (1 - call->failed);
            served.is_called = true;
            served.is_troubled = served.is_troubled || architecture_fails(call) || architecture_waits(call);
        }
    }
    return served;
}

/* For clients, prints the share of operations that succeed; for systems, the rate of requests served. */
static void print_served(const struct architecture_part *part, const struct served *served, char *text, size_t size) {
    char value[AXIS_LABEL_BYTES];
    if (part->model == NULL) {
        architecture_print_share(value, sizeof value, served->rate > 0 ? served->succeeded / served->rate : 0);
        snprintf(text, size, "%s succeed", value);
    } else if (served->is_called) {
        format_value(text, size, UNIT_RATE, part->served);
    } else {
        snprintf(text, size, "not called");
    }
}

static void draw_all(const struct architecture_chart *chart, const struct architecture_part *part, struct rect rect,
                     const char *served, enum ink ink) {
    struct canvas *canvas = chart->canvas;
    const struct architecture_rows *rows = &architecture_rows[chart->layout->detail];
    enum type_style name = is_large(chart) ? TYPE_TITLE : TYPE_STRONG, body = is_large(chart) ? TYPE_LARGE : TYPE_BODY;
    const enum type_style figures[] = {part->model == NULL ? name
                                       : is_large(chart)   ? TYPE_FIGURE
                                                           : TYPE_TITLE,
                                       TYPE_STRONG, TYPE_SMALL_STRONG};
    double x = rect.x + PADDING, width = rect.width - 2 * PADDING, y = rect.y + rows->name;
    char clients[48];
    snprintf(clients, sizeof clients, part->count == 1 ? "%u client" : "%u clients", part->count);
    const char *kind = part->model != NULL ? part->model : clients;
    bool is_wide = is_large(chart) && rect.width >= 200;
    enum type_style kind_style = is_wide ? body : TYPE_BODY;
    const enum type_style names[] = {name, TYPE_STRONG, TYPE_SMALL_STRONG}, notes[] = {body, TYPE_BODY, TYPE_AXIS};
    canvas_text_within(canvas, x, y, width, ANCHOR_START, fitting_style(canvas, names, part->name, width), INK_TEXT,
                       part->name);
    y += rows->kind;
    double marks = draw_marks(chart, part, x + width, y,
                              width - fmin(canvas_measure(canvas, kind_style, kind) + 6, width / 2), is_wide);
    canvas_text_within(canvas, x, y, width - marks - 6, ANCHOR_START, kind_style, INK_FAINT, kind);
    y += rows->served;
    canvas_text_within(canvas, x, y, width, ANCHOR_START, fitting_style(canvas, figures, served, width), ink, served);
    y += rows->gap;
    for (uint32_t i = 0; i < part->note_count; i++) {
        y += rows->note;
        const struct architecture_note *note = &part->notes[i];
        canvas_text_within(canvas, x, y, width, ANCHOR_START, fitting_style(canvas, notes, note->text, width),
                           note->is_bad ? INK_VERMILION : INK_FAINT, note->text);
    }
}

static void draw_box(const struct architecture_chart *chart, uint32_t index) {
    struct canvas *canvas = chart->canvas;
    const struct architecture_part *part = &chart->architecture->parts[index];
    struct served served = served_of(chart->architecture, index);
    struct rect rect = chart->layout->cells[index].rect;
    bool is_cause = architecture_is_cause(chart->architecture, index);
    char text[AXIS_LABEL_BYTES + 16];
    enum ink ink = served.is_troubled && (is_cause || part->model == NULL) ? INK_VERMILION : INK_TEXT;
    print_served(part, &served, text, sizeof text);
    canvas_rounded(canvas, rect, fmin(rect.height / 4, 10), pen_fill(part->model != NULL ? INK_AREA : INK_PAPER, 1));
    canvas_rounded(canvas, rect, fmin(rect.height / 4, 10),
                   pen_line(is_cause ? INK_VERMILION : INK_LINE, is_cause ? 2 : 1));
    double x = rect.x + 8, width = rect.width - 16, middle = rect.y + rect.height / 2;
    if (chart->layout->detail <= DETAIL_ALL) {
        draw_all(chart, part, rect, text, ink);
    } else if (chart->layout->detail == DETAIL_SOME) {
        double marks = draw_marks(chart, part, x + width, middle - 10, width / 2, false);
        canvas_text_within(canvas, x, middle - 10, width - marks - 4, ANCHOR_START, TYPE_STRONG, INK_TEXT, part->name);
        canvas_text_within(canvas, x, middle + 13, width, ANCHOR_START, TYPE_BODY, ink, text);
    } else {
        double name = fmin(canvas_measure(canvas, TYPE_SMALL_STRONG, part->name) + 6, width / 2);
        double used =
            canvas_text_within(canvas, x + width, middle, width - name, ANCHOR_END, TYPE_AXIS, ink, text).width;
        canvas_text_within(canvas, x, middle, width - used - 6, ANCHOR_START, TYPE_SMALL_STRONG, INK_TEXT, part->name);
    }
    if (part->model != NULL) {
        canvas_target(canvas, &(struct canvas_target){.rect = rect, .kind = TARGET_NODE, .node = part->first_node});
    }
    canvas_hover(canvas, rect, "%s%s%s: %s%s%s", part->name, part->model != NULL ? ", " : "",
                 part->model != NULL ? part->model : "", text, part->note_count > 0 ? "\n" : "",
                 part->note_count > 0 ? part->notes[0].text : "");
}

void architecture_draw(struct canvas *canvas, struct rect area, const struct architecture *architecture) {
    if (architecture == NULL || architecture->part_count == 0) {
        chart_empty(canvas, area, "Calls between systems", "this run has no system");
        return;
    }
    char title[64], at[48], span[48] = "second", note[200];
    units_print_moment(at, sizeof at, architecture->until);
    snprintf(title, sizeof title, architecture->is_moment ? "Calls between systems at %s" : "Calls between systems",
             at);
    if (architecture->until - architecture->from != SIM_SECOND) {
        units_write_duration(span, sizeof span, architecture->until - architecture->from);
    }
    int used = snprintf(
        note, sizeof note,
        architecture->is_moment ? "in the previous %s" : "calls after the warm-up; nodes at the end of the run", span);
    used += snprintf(note + used, sizeof note - (size_t)used, "; red: calls that fail, or wait for more than a second");
    double top = chart_head(canvas, area, title, NULL) + 26;
    struct rect room = {area.x, area.y + top, area.width, area.height - top};
    struct architecture_layout *layout = architecture_layout_new(architecture, room);
    if (layout->hidden > 0) {
        snprintf(note + used, sizeof note - (size_t)used, "; no room for %u more", layout->hidden);
    }
    canvas_text_within(canvas, area.x, area.y + top - 20, area.width, ANCHOR_START, TYPE_BODY, INK_FAINT, note);
    struct architecture_chart chart = {canvas, architecture, layout, choose_scale(architecture, layout)};
    for (uint32_t i = 0; i < architecture->call_count; i++) {
        draw_line(&chart, i);
    }
    for (uint32_t i = 0; i < architecture->part_count; i++) {
        if (!layout->cells[i].is_hidden) {
            draw_box(&chart, i);
        }
    }
    for (uint32_t i = 0; i < architecture->call_count; i++) {
        label_line(&chart, i);
    }
    architecture_layout_free(layout);
}
