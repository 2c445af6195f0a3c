#include "viz/ext/capacity/load_curves.h"

#include "sim/analysis/load/load_dial.h"
#include "sim/report/design/load_words.h"
#include "viz/charts/chart.h"

#include <assert.h>
#include <math.h>

enum { GAP = 12, KEY_LINE = 20, LEFT_ROOM = 64 };
enum figure { FIGURE_MEDIAN, FIGURE_P99, FIGURE_FAILED, FIGURES };

static double value_of(const struct curve_point *point, enum figure figure) {
    const double values[FIGURES] = {point->median_s, point->p99_s, point->failed};
    return values[figure];
}

static double limit_of(const struct load_curve *curve, enum figure figure) {
    const double limits[FIGURES] = {curve->most_median_s, curve->most_p99_s, curve->most_failed};
    return limits[figure];
}

static struct phrase capacity_words(const struct load_curve *curve) {
    char load[48];
    load_dial_print(curve->counts_clients, curve->capacity, load, sizeof load);
    if (curve->outcome == CAPACITY_NONE) {
        return phrase_of("no load holds");
    }
    if (curve->low > 0) {
        char high[48];
        load_dial_print(curve->counts_clients, curve->low, load, sizeof load);
        load_dial_print(curve->counts_clients, curve->high, high, sizeof high);
        if (text_is_same(load, high)) {
            return phrase_of("capacity %s", load);
        }
        return isinf(curve->high) ? phrase_of("at least %s", load) : phrase_of("%s to %s", load, high);
    }
    return phrase_of("capacity %s%s", curve->outcome == CAPACITY_UNLIMITED ? "at least " : "", load);
}

/* ---- Axes ---- */

static struct chart_axis load_axis(const struct load_curve *curve) {
    return axis_from_zero(curve->counts_clients ? UNIT_COUNT : UNIT_RATE, NULL, curve->points[curve->count - 1].load);
}

static struct chart_axis figure_axis(const struct load_curve *curve, enum figure figure) {
    const double limit = limit_of(curve, figure);
    double low = limit > 0 ? limit : (double)INFINITY, high = 1.2 * limit;
    for (uint32_t i = 0; i < curve->count; i++) {
        low = fmin(low, value_of(&curve->points[i], figure));
        high = fmax(high, value_of(&curve->points[i], figure));
    }
    if (figure == FIGURE_FAILED) {
        return axis_from_zero(UNIT_SHARE, NULL, fmax(high, 0.01));
    }
    return axis_log(UNIT_SECONDS, NULL, isfinite(low) ? low : 0, high);
}

/* ---- A panel ---- */

static void draw_curve(const struct chart *chart, const struct load_curve *curve, enum figure figure, struct pen pen) {
    struct fact_point points[CURVE_MOST_POINTS];
    for (uint32_t i = 0; i < curve->count; i++) {
        points[i] = (struct fact_point){curve->points[i].load, value_of(&curve->points[i], figure)};
        if (!isnan(chart_y(chart, points[i].y))) {
            canvas_circle(chart->canvas, chart_x(chart, points[i].x), chart_y(chart, points[i].y), 2.5,
                          pen_fill(pen.ink, 1));
        }
    }
    chart_curve(chart, points, curve->count, pen);
    if (curve->outcome == CAPACITY_FOUND && curve->low == 0) {
        const double x = snap(chart_x(chart, curve->capacity));
        canvas_line(chart->canvas, x, chart->plot.y, x, chart->plot.y + chart->plot.height,
                    (struct pen){pen.ink, 1, 0.8, 4});
    }
}

static void draw_limit(const struct chart *chart, double limit) {
    char words[AXIS_LABEL_BYTES];
    const double y = snap(chart_y(chart, limit));
    canvas_line(chart->canvas, chart->plot.x, y, chart->plot.x + chart->plot.width, y,
                (struct pen){INK_VERMILION, 1.5, 1, 6});
    canvas_text(chart->canvas, chart->plot.x + 8, y - 10, ANCHOR_START, TYPE_SMALL_STRONG, INK_VERMILION,
                phrase_of("the scenario allows %s", format_value(words, sizeof words, chart->y.unit, limit)).text);
}

static void draw_panel(struct canvas *canvas, struct rect area, const struct load_curve *curve, enum figure figure,
                       bool is_last) {
    const struct phrase times = phrase_of("%s of %s%s; logarithmic", figure == FIGURE_MEDIAN ? "median" : "p99",
                                          curve->timed.text, curve->has_regions ? ", in the slowest region" : "");
    struct chart_frame frame = {.x = load_axis(curve), .y = figure_axis(curve, figure), .row_room = LEFT_ROOM};
    frame.y.title = figure == FIGURE_FAILED ? "requests that are not served, in the worst period" : times.text;
    if (is_last) {
        frame.x.title = curve->counts_clients ? "clients" : "offered load";
    }
    const struct chart chart = chart_begin(canvas, area, &frame);
    draw_curve(&chart, curve, figure, pen_line(INK_BLUE, 1.5));
    if (limit_of(curve, figure) > 0) {
        draw_limit(&chart, limit_of(curve, figure));
    }
}

/* ---- The whole ---- */

static bool has_failures(const struct load_curve *curve) {
    for (uint32_t i = 0; i < curve->count; i++) {
        if (curve->points[i].failed > 0) {
            return true;
        }
    }
    return false;
}

void load_curves_draw(struct canvas *canvas, struct rect area, const char *title, const struct load_curve *curve) {
    assert(curve->count > 0);
    const enum figure last = has_failures(curve) ? FIGURE_FAILED : FIGURE_P99;
    const struct phrase about =
        phrase_of("One run at each load. %s %s",
                  last == FIGURE_FAILED ? "Times are those of served requests without a fault."
                                        : "Times are those without a fault; above the capacity, they keep growing.",
                  curve->low > 0 ? "The curve has the middle costs; the capacity is a range over two fits."
                                 : "A dashed vertical line is the capacity.");
    double top = area.y + chart_head(canvas, area, title, about.text);
    canvas_text(canvas, area.x, top + KEY_LINE / 2.0, ANCHOR_START, TYPE_STRONG, INK_BLUE, capacity_words(curve).text);
    top += KEY_LINE + GAP;
    const double step = (area.y + area.height - top + GAP) / (double)(last + 1);
    for (enum figure figure = FIGURE_MEDIAN; figure <= last; figure++) {
        draw_panel(canvas, (struct rect){area.x, top + (double)figure * step, area.width, step - GAP}, curve, figure,
                   figure == last);
    }
}
