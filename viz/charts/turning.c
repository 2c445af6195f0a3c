#include "viz/charts/turning.h"

#include "sim/statistics/statistics.h"
#include "viz/charts/chart.h"

#include <stdio.h>
#include <string.h>

static void draw_shares(const struct chart *chart, const struct turning_point *turning) {
    struct fact_point points[TURNING_MOMENTS];
    for (uint32_t i = 0; i < turning->count; i++) {
        const struct turning_moment *moment = &turning->moments[i];
        double at = fact_seconds(moment->at), share = (double)moment->failed / turning->futures;
        struct estimate within = statistics_share(moment->failed, turning->futures, 0.95);
        points[i] = (struct fact_point){at, share};
        double x = chart_x(chart, at), y = chart_y(chart, share);
        canvas_line(chart->canvas, x, chart_y(chart, within.low), x, chart_y(chart, within.high), pen_line(INK_SKY, 2));
        canvas_circle(chart->canvas, x, y, 3, pen_fill(INK_BLUE, 1));
        canvas_hover(chart->canvas, (struct rect){x - 5, y - 5, 10, 10}, "%.9g s: %u of %u branches fail", at,
                     moment->failed, turning->futures);
    }
    chart_curve(chart, points, turning->count, pen_line(INK_BLUE, 1.5));
}

/* The lowest share after the turning point. */
static double lowest_after(const struct turning_point *turning) {
    uint32_t lowest = turning->futures;
    for (uint32_t i = turning->after; i < turning->count; i++) {
        lowest = turning->moments[i].failed < lowest ? turning->moments[i].failed : lowest;
    }
    return (double)lowest / turning->futures;
}

/* The label goes on the side with more room, below the later points of the curve. */
static void draw_decision(const struct chart *chart, const struct turning_point *turning) {
    double at = fact_seconds(turning_decided_at(turning));
    double x = snap(chart_x(chart, at)), middle = chart->plot.x + chart->plot.width / 2;
    double bottom = chart->plot.y + chart->plot.height;
    bool is_right = x > middle;
    char text[64], moment[32];
    canvas_line(chart->canvas, x, chart->plot.y, x, bottom, pen_line(INK_VERMILION, 1.5));
    snprintf(text, sizeof text, "decided %s %s", turning_event(turning) != NULL ? "at" : "by",
             units_print_moment(moment, sizeof moment, turning_decided_at(turning)));
    canvas_text(chart->canvas, is_right ? x - 8 : x + 8,
                (is_right ? chart->plot.y : chart_y(chart, lowest_after(turning))) + 14,
                is_right ? ANCHOR_END : ANCHOR_START, TYPE_STRONG, INK_VERMILION, text);
}

void turning_draw(struct canvas *canvas, struct rect area, const struct facts *facts,
                  const struct turning_point *turning) {
    char title[360], note[160], failure[FINGERPRINT_BYTES], same_way[FINGERPRINT_BYTES + 64];
    const char *event = turning_event(turning);
    if (turning->before == UINT32_MAX) {
        snprintf(title, sizeof title, "No moment decided it");
    } else if (event != NULL) {
        snprintf(title, sizeof title, "Decided by one event: %s", event);
    } else {
        snprintf(
            title, sizeof title, "Decided gradually, during %llu events",
            (unsigned long long)(turning->moments[turning->after].events - turning->moments[turning->before].events));
    }
    snprintf(note, sizeof note, "%u branches from each moment, with new randomness; vertical lines: 95%% intervals",
             turning->futures);
    snprintf(same_way, sizeof same_way, "share of the branches that fail in the same way (%s)",
             fingerprint_check_name(&turning->trial.fingerprint, failure, sizeof failure));
    struct chart_frame frame = {
        .title = title,
        .note = note,
        .x = axis_exact(UNIT_SECONDS, "start of the branch", 0, fact_seconds(turning->moments[turning->count - 1].at)),
        .y = axis_exact(UNIT_SHARE, same_way, 0, 1),
        .faults = facts,
    };
    struct chart chart = chart_begin(canvas, area, &frame);
    draw_shares(&chart, turning);
    if (turning->before != UINT32_MAX) {
        draw_decision(&chart, turning);
    }
}
