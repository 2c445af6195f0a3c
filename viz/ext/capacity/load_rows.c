#include "viz/ext/capacity/load_rows.h"

#include "viz/canvas/axis.h"
#include "viz/charts/chart.h"
#include "viz/charts/feed_inks.h"

#include <assert.h>
#include <math.h>

enum { HEAD = 80, ROW = 62, FOOT = 46, NAMES_WIDTH = 220, LIMITS_WIDTH = 290, GAP = 28, INSET = 7, LINE = 18 };

/* ---- Order ---- */

static double low_of(const struct load_curve *curve) {
    return curve->outcome == CAPACITY_NONE ? 0 : curve->low > 0 ? curve->low : curve->capacity;
}

/* INFINITY: the highest load that was tried holds. */
static double high_of(const struct load_curve *curve) {
    if (curve->low > 0) {
        return curve->high;
    }
    return curve->outcome == CAPACITY_UNLIMITED ? (double)INFINITY : low_of(curve);
}

static double middle_of(const struct load_curve *curve) {
    return isinf(high_of(curve)) ? low_of(curve) : (low_of(curve) + high_of(curve)) / 2;
}

static void sort_curves(const struct load_rows *rows, const struct load_curve **sorted) {
    for (uint32_t i = 0; i < rows->count; i++) {
        uint32_t at = i;
        for (; at > 0 && middle_of(sorted[at - 1]) < middle_of(&rows->curves[i]); at--) {
            sorted[at] = sorted[at - 1];
        }
        sorted[at] = &rows->curves[i];
    }
}

static bool is_surpassed(const struct load_rows *rows, const struct load_curve *curve) {
    for (const struct load_curve *it = rows->curves; it < rows->curves + rows->count; it++) {
        if (low_of(it) > (1 + RANGE_ERROR) * high_of(curve)) {
            return true;
        }
    }
    return false;
}

struct phrase load_rows_title(const struct load_rows *rows) {
    enum { MOST_NAMED = 3 };
    const struct load_curve *sorted[LOAD_CURVES_MOST], *best[LOAD_CURVES_MOST];
    uint32_t count = 0;
    assert(rows->count > 1 && rows->count <= LOAD_CURVES_MOST);
    sort_curves(rows, sorted);
    for (uint32_t i = 0; i < rows->count; i++) {
        if (!is_surpassed(rows, sorted[i])) {
            best[count++] = sorted[i];
        }
    }
    if (count == rows->count) {
        return phrase_of("No design clearly carries more than another");
    }
    if (count > MOST_NAMED) {
        return phrase_of("Any of %u designs may carry the most", count);
    }
    struct phrase names = {""};
    for (uint32_t i = 0; i < count; i++) {
        const char *joint = i + 1 == count ? " or " : ", ";
        names = phrase_of("%s%s“%s”", names.text, i > 0 ? joint : "", best[i]->name.text);
    }
    return phrase_of("%s carries the most", names.text);
}

/* ---- A row ---- */

struct scale {
    struct chart_axis axis;
    double left, width;
};

static double x_of(const struct scale *scale, double load) {
    return scale->left + scale->width * fmin(fmax(axis_place(&scale->axis, load), 0), 1);
}

static struct phrase load_words(double load) {
    const double unit = pow(10, fmax(floor(log10(fmax(load, 1))) - 1, 0)); /* two digits */
    return phrase_count(load < 10 ? load : round(load / unit) * unit);
}

static struct phrase range_words(const struct load_curve *curve) {
    const struct phrase low = load_words(low_of(curve));
    if (curve->outcome == CAPACITY_NONE) {
        return phrase_of("no load holds");
    }
    if (isinf(high_of(curve))) {
        return phrase_of("at least %s", low.text);
    }
    const struct phrase high = load_words(high_of(curve));
    return text_is_same(low.text, high.text) ? low : phrase_of("%s to %s", low.text, high.text);
}

/* Each curve has its own scale, from 0 to its highest p99 or at least twice its first. Its ends have their values.
 * It ends at the capacity: above that, queues grow without end, so a latency only tells how long the run was. */
static void draw_curve(struct canvas *canvas, const struct scale *scale, const struct load_curve *curve, enum ink ink,
                       double top) {
    struct point points[CURVE_MOST_POINTS];
    const struct curve_point *first = NULL, *last = NULL;
    uint32_t count = 0;
    double most_s = 0;
    for (const struct curve_point *it = curve->points; it < curve->points + curve->count; it++) {
        if (first != NULL && curve->outcome == CAPACITY_FOUND && it->load > curve->capacity) {
            break;
        }
        first = first == NULL && it->p99_s > 0 ? it : first;
        last = it->p99_s > 0 ? it : last;
        most_s = fmax(most_s, it->p99_s);
    }
    if (first == NULL) {
        return;
    }
    most_s = fmax(most_s, 3 * first->p99_s);
    for (const struct curve_point *it = first; it <= last; it++) {
        if (it->p99_s > 0) {
            const double y = top + ROW - 2 * INSET - (ROW - 4 * INSET) * it->p99_s / most_s;
            points[count++] = (struct point){x_of(scale, it->load), y};
        }
    }
    canvas_path(canvas, points, count, false, pen_line(ink, 1.5));
    const struct rect start = canvas_text(canvas, points[0].x, points[0].y - 10, ANCHOR_START, TYPE_AXIS, ink,
                                          phrase_seconds(first->p99_s).text);
    const struct point end = points[count - 1];
    const struct phrase failed = phrase_of(", %s fail", phrase_share(last->failed).text);
    const struct phrase words =
        phrase_of("%s%s", phrase_seconds(last->p99_s).text, last->failed >= 0.01 ? failed.text : "");
    const double x = fmax(end.x + 5, start.x + start.width + 8), room = scale->left + scale->width + GAP - 4 - x;
    if (canvas_measure(canvas, TYPE_AXIS, words.text) <= room) {
        canvas_text(canvas, x, end.y, ANCHOR_START, TYPE_AXIS, ink, words.text);
    }
}

static void draw_row(struct canvas *canvas, struct rect row, const struct scale *scale, const struct load_curve *curve,
                     enum ink ink) {
    const double upper = row.y + (ROW - LINE) / 2.0, lower = upper + LINE, right = scale->left + scale->width + GAP;
    const double names = scale->left - row.x - 8, limits = row.x + row.width - right;
    canvas_text_within(canvas, row.x, upper, names, ANCHOR_START, TYPE_STRONG, INK_TEXT, curve->name.text);
    canvas_text_within(canvas, row.x, lower, names, ANCHOR_START, TYPE_BODY, INK_FAINT, range_words(curve).text);
    if (curve->outcome != CAPACITY_NONE) {
        const double from = x_of(scale, low_of(curve)), until = x_of(scale, fmin(high_of(curve), scale->axis.high));
        const bool is_point = until - from < 3;
        canvas_rect(canvas, (struct rect){from - is_point, row.y + INSET, fmax(until - from, 3), ROW - 2 * INSET},
                    pen_fill(INK_SKY, is_point ? 0.8 : 0.3));
    }
    draw_curve(canvas, scale, curve, ink, row.y);
    canvas_text_within(canvas, right, upper, limits, ANCHOR_START, TYPE_BODY, INK_TEXT, curve->fills_first.text);
    canvas_text_within(canvas, right, lower, limits, ANCHOR_START, TYPE_BODY, INK_FAINT, curve->work.text);
    canvas_line(canvas, row.x, snap(row.y + ROW), row.x + row.width, snap(row.y + ROW), pen_line(INK_LINE, 0.5));
}

/* ---- The whole ---- */

static struct chart_axis load_axis(const struct load_rows *rows) {
    double low = INFINITY, least_end = INFINITY, high = 0;
    for (const struct load_curve *it = rows->curves; it < rows->curves + rows->count; it++) {
        const double end = fmax(it->points[it->count - 1].load, isinf(high_of(it)) ? 0 : high_of(it));
        low = fmin(low, it->points[0].load);
        least_end = fmin(least_end, end);
        high = fmax(high, end);
    }
    return high > 8 * least_end ? axis_log(UNIT_COUNT, NULL, low, high) : axis_from_zero(UNIT_COUNT, NULL, high);
}

static void draw_axis(struct canvas *canvas, const struct scale *scale, double top, double bottom, const char *title) {
    struct tick ticks[AXIS_MOST_TICKS];
    const uint32_t count = axis_ticks(&scale->axis, scale->width, 100, ticks);
    for (uint32_t i = 0; i < count; i++) {
        const double x = snap(x_of(scale, ticks[i].value));
        if (ticks[i].is_major) {
            canvas_line(canvas, x, top, x, bottom, pen_line(INK_LINE, 0.5));
            canvas_text(canvas, x, bottom + 14, ANCHOR_MIDDLE, TYPE_AXIS, INK_FAINT,
                        phrase_count(fabs(ticks[i].value)).text);
        }
    }
    canvas_text(canvas, scale->left + scale->width / 2, bottom + 35, ANCHOR_MIDDLE, TYPE_BODY, INK_FAINT, title);
}

double load_rows_height(const struct load_rows *rows) {
    return HEAD + rows->count * (double)ROW + FOOT;
}

void load_rows_draw(struct canvas *canvas, struct rect area, const struct load_rows *rows) {
    const struct load_curve *sorted[LOAD_CURVES_MOST];
    const char *fanouts[LOAD_CURVES_MOST];
    enum ink inks[LOAD_CURVES_MOST];
    bool has_limits = false;
    chart_head(canvas, area, load_rows_title(rows).text, rows->conditions);
    sort_curves(rows, sorted);
    for (uint32_t i = 0; i < rows->count; i++) {
        has_limits = has_limits || sorted[i]->fills_first.text[0] != '\0';
        fanouts[i] = rows->curves[i].fanout != NULL ? rows->curves[i].fanout : "";
        inks[i] = INK_BLUE;
    }
    (void)feed_inks_choose(fanouts, rows->count, inks);
    const struct scale scale = {load_axis(rows), area.x + NAMES_WIDTH,
                                area.width - NAMES_WIDTH - GAP - (has_limits ? LIMITS_WIDTH : GAP)};
    const double top = area.y + HEAD, heading = top - 12;
    canvas_text_within(canvas, scale.left, heading, scale.width, ANCHOR_START, TYPE_BODY, INK_FAINT,
                       "p99 up to the limit, each on its own scale, and the range in which that limit lies");
    if (has_limits) {
        canvas_text(canvas, scale.left + scale.width + GAP, heading, ANCHOR_START, TYPE_BODY, INK_FAINT,
                    "what fills first, and its work");
    }
    draw_axis(canvas, &scale, top, top + rows->count * (double)ROW,
              sorted[0]->counts_clients ? "clients" : "requests a second");
    for (uint32_t i = 0; i < rows->count; i++) {
        draw_row(canvas, (struct rect){area.x, top + i * (double)ROW, area.width, ROW}, &scale, sorted[i],
                 inks[sorted[i] - rows->curves]);
    }
}
