/* The remaining error budget over time, and the alerts: one panel per objective. */
#include "sim/base/memory.h"
#include "viz/charts/chart.h"
#include "viz/charts/charts.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { BELL = 4 /* half the width of an alert's mark */, LEAST_PANEL = 170, PANEL_GAP = 18 };

static const char title[] = "Error budget left";

static void describe(const struct fact_budget *shown, char *note, size_t size) {
    const struct budget *budget = shown->budget;
    const struct objective_config *objective = shown->objective;
    char good[AXIS_LABEL_BYTES], within[AXIS_LABEL_BYTES], period[AXIS_LABEL_BYTES];
    uint32_t vain = 0;
    for (uint32_t i = 0; i < budget->alarm_count; i++) {
        vain += budget->alarms[i].is_false;
    }
    snprintf(note, size, "%s of the operations must succeed%s%s, over %s; %u incidents, %u alarms, %u of them false",
             format_value(good, sizeof good, UNIT_SHARE, objective->share), objective->within > 0 ? " within " : "",
             objective->within > 0 ? format_value(within, sizeof within, UNIT_SECONDS, fact_seconds(objective->within))
                                   : "",
             format_value(period, sizeof period, UNIT_SECONDS, fact_seconds(objective->period)), budget->incident_count,
             budget->alarm_count, vain);
}

/* Draws a triangle above the plot's lower edge wherever an alert fired. */
static void draw_alarms(const struct chart *chart, const struct budget *budget) {
    double bottom = chart->plot.y + chart->plot.height;
    for (uint32_t i = 0; i < budget->alarm_count; i++) {
        const struct budget_alarm *alarm = &budget->alarms[i];
        double x = chart_x(chart, fact_seconds(alarm->from));
        enum ink ink = alarm->is_false ? INK_FAINT : INK_VERMILION;
        canvas_line(chart->canvas, x, bottom, x, bottom - 2 * BELL, pen_line(ink, 1.5));
        canvas_circle(chart->canvas, x, bottom - 2 * BELL, BELL / 2.0 + 1, pen_fill(ink, 1));
        char at[AXIS_LABEL_BYTES], window[AXIS_LABEL_BYTES];
        canvas_hover(chart->canvas, (struct rect){x - BELL, bottom - 3 * BELL, 2 * BELL, 3 * BELL},
                     "%s: alarm, looking back over %s%s",
                     format_value(at, sizeof at, UNIT_SECONDS, fact_seconds(alarm->from)),
                     format_value(window, sizeof window, UNIT_SECONDS, fact_seconds(alarm->window)),
                     alarm->is_false ? "; false, because there was no incident" : "");
    }
}

/* Where the next mark after `x` is drawn, or else the plot's right edge. */
static double next_mark(const struct chart *chart, const struct budget *budget, double x) {
    double next = chart->plot.x + chart->plot.width;
    for (uint32_t i = 0; i < budget->alarm_count; i++) {
        const double mark = chart_x(chart, fact_seconds(budget->alarms[i].from));
        next = mark > x ? fmin(next, mark - BELL) : next;
    }
    return next;
}

/* Names the faults that were active when a true alarm began, where there is room. */
static void name_causes(const struct chart *chart, const struct facts *facts, const struct budget *budget) {
    const double y = chart->plot.y + chart->plot.height - 2 * BELL;
    double free_from = chart->plot.x;
    for (const struct budget_alarm *alarm = budget->alarms; alarm < budget->alarms + budget->alarm_count; alarm++) {
        const double x = chart_x(chart, fact_seconds(alarm->from)) + 2 * BELL;
        struct text names = {0};
        for (uint32_t i = 0; i < facts->fault_count && !alarm->is_false && x >= free_from; i++) {
            if (facts->faults[i].from <= alarm->from && alarm->from <= facts->faults[i].until) {
                text_add(&names, "%s%s", names.length > 0 ? " and " : "", facts->faults[i].name);
            }
        }
        const double width = names.length > 0 ? canvas_measure(chart->canvas, TYPE_AXIS, names.bytes) : 0;
        if (width > 0 && x + width <= next_mark(chart, budget, x - BELL)) {
            canvas_text(chart->canvas, x, y, ANCHOR_START, TYPE_AXIS, INK_VERMILION, names.bytes);
            free_from = x + width;
        }
        text_free(&names);
    }
}

static void draw_panel(struct canvas *canvas, struct rect area, const struct facts *facts,
                       const struct fact_budget *shown) {
    const struct budget *budget = shown->budget;
    char note[256], whose[160];
    snprintf(whose, sizeof whose, "%s%s%s", title, shown->whose != NULL ? " of " : "",
             shown->whose != NULL ? shown->whose : "");
    if (budget->asked == 0) {
        chart_empty(canvas, area, whose, "clients sent no requests");
        return;
    }
    describe(shown, note, sizeof note);
    struct chart_frame frame = {
        .title = whose,
        .note = note,
        .x = axis_exact(UNIT_SECONDS, "time", 0, fact_seconds(facts->duration)),
        .y = axis_exact(UNIT_SHARE, "share of the budget", fmin(floor(budget->left * 2) / 2, 0), 1),
        .faults = facts};
    struct chart chart = chart_begin(canvas, area, &frame);
    struct fact_point *points = memory_new((size_t)budget->point_count + 1, sizeof *points);
    for (uint32_t i = 0; i < budget->point_count; i++) {
        points[i] = (struct fact_point){fact_seconds(budget->points[i].at), budget->points[i].left};
    }
    points[budget->point_count] = (struct fact_point){chart.x.high, points[budget->point_count - 1].y};
    double zero = snap(chart_y(&chart, 0));
    canvas_line(canvas, chart.plot.x, zero, chart.plot.x + chart.plot.width, zero, pen_line(INK_TEXT, 1));
    chart_steps(&chart, points, (size_t)budget->point_count + 1, pen_line(INK_BLUE, 1.5));
    draw_alarms(&chart, budget);
    if (budget->alarm_count > 0) {
        name_causes(&chart, facts, budget);
    }
    free(points);
}

/* Draws as many panels below each other as there is room for. */
void budget_draw(struct canvas *canvas, struct rect area, const struct facts *facts) {
    uint32_t room = (uint32_t)fmax(area.height / LEAST_PANEL, 1);
    uint32_t count = facts->budget_count < room ? facts->budget_count : room;
    if (count == 0) {
        chart_empty(canvas, area, title, "no workload has an \"objective\"");
        return;
    }
    if (count < facts->budget_count) {
        char more[96];
        area.height -= PANEL_GAP;
        snprintf(more, sizeof more, "no room for %u more objectives; make the picture taller",
                 facts->budget_count - count);
        canvas_text_within(canvas, area.x, area.y + area.height + PANEL_GAP / 2.0, area.width, ANCHOR_START, TYPE_AXIS,
                           INK_FAINT, more);
    }
    double height = (area.height - (count - 1.0) * PANEL_GAP) / count;
    for (uint32_t i = 0; i < count; i++) {
        struct rect panel = {area.x, area.y + i * (height + PANEL_GAP), area.width, height};
        draw_panel(canvas, panel, facts, &facts->budgets[i]);
    }
}
