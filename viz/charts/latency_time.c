/* How long operations took over time: one point per operation, coloured by its outcome, or a heat map of the
 * successful ones if there are many. Reads, writes and endpoints have separate panels. */
#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/measure/evidence.h"
#include "viz/charts/charts.h"
#include "viz/charts/latency_heat.h"
#include "viz/charts/ribbon.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { MOST_POINTS = 1500, GAP = 10 };

struct latency_panel {
    enum fact_group group;
    const char *name;
    struct sample *samples; /* successful operations */
    size_t count;
    size_t asked;    /* number of operations with any outcome */
    double p50, p99; /* for the whole run after the warm-up; NAN: none succeeded */
    double least, most;
};

static void take_quantiles(struct latency_panel *panel, double warmup) {
    double *values = memory_new(panel->count + 1, sizeof *values);
    size_t count = 0;
    panel->least = INFINITY;
    for (size_t i = 0; i < panel->count; i++) {
        panel->least = fmin(panel->least, panel->samples[i].value);
        panel->most = fmax(panel->most, panel->samples[i].value);
        if (panel->samples[i].at >= warmup) {
            values[count++] = panel->samples[i].value;
        }
    }
    qsort(values, count, sizeof *values, compare_doubles);
    panel->p50 = count > 0 ? quantile_at(values, count, 0.5) : (double)NAN;
    panel->p99 = count > 0 ? quantile_at(values, count, 0.99) : (double)NAN;
    free(values);
}

static uint32_t take_panels(const struct facts *facts, struct latency_panel panels[GROUP_COUNT]) {
    uint32_t count = 0;
    for (int g = 0; g < GROUP_COUNT; g++) {
        struct latency_panel panel = {.group = (enum fact_group)g, .name = fact_group_name(facts, (enum fact_group)g)};
        panel.samples = fact_latencies(facts, panel.group, true, &panel.count);
        for (uint32_t i = 0; i < facts->operation_count; i++) {
            panel.asked += evidence_is_asked(facts->operations[i].kind) &&
                           fact_group_of(facts, &facts->operations[i]) == panel.group;
        }
        if (panel.count == 0) {
            free(panel.samples);
            continue;
        }
        take_quantiles(&panel, fact_seconds(facts->warmup));
        panels[count++] = panel;
    }
    return count;
}

/* ---- Points ---- */

static void draw_points(const struct chart *chart, const struct facts *facts, const struct latency_panel *panel) {
    static const enum ink inks[] = {
        [OUTCOME_OK] = INK_GREEN, [OUTCOME_FAIL] = INK_VERMILION, [OUTCOME_INFO] = INK_YELLOW};
    for (uint32_t i = 0; i < facts->operation_count; i++) {
        const struct operation *operation = &facts->operations[i];
        if (!evidence_is_asked(operation->kind) || operation->completed == SIM_NEVER ||
            fact_group_of(facts, operation) != panel->group) {
            continue;
        }
        double took = fact_seconds(operation->completed - operation->invoked);
        double x = chart_x(chart, fact_seconds(operation->invoked));
        double y = chart_y(chart, fmin(fmax(took, chart->y.low), chart->y.high));
        canvas_circle(chart->canvas, x, y, 2.5, pen_fill(inks[operation->outcome], 0.8));
        if (operation->outcome == OUTCOME_INFO) {
            canvas_circle(chart->canvas, x, y, 2.5, pen_line(INK_TEXT, 0.75));
        }
    }
}

/* ---- The whole ---- */

static void hover_slices(const struct chart *chart, const struct latency_panel *panel, struct slices slices) {
    struct column *columns =
        reduce_samples(panel->samples, panel->count, 0, slices.seconds * slices.count, slices.count);
    for (uint32_t c = 0; c < slices.count; c++) {
        char at[AXIS_LABEL_BYTES], p50[AXIS_LABEL_BYTES], p99[AXIS_LABEL_BYTES], most[AXIS_LABEL_BYTES];
        double left = chart_x(chart, c * slices.seconds);
        double right = chart_x(chart, fmin((c + 1) * slices.seconds, chart->x.high));
        if (columns[c].count > 0) {
            canvas_hover(chart->canvas, (struct rect){left, chart->plot.y, right - left, chart->plot.height},
                         "%s: %u %s\np50 %s, p99 %s, most %s",
                         format_value(at, sizeof at, UNIT_SECONDS, slices.seconds * c), columns[c].count, panel->name,
                         format_value(p50, sizeof p50, UNIT_SECONDS, columns[c].p50),
                         format_value(p99, sizeof p99, UNIT_SECONDS, columns[c].p99),
                         format_value(most, sizeof most, UNIT_SECONDS, columns[c].most));
        }
    }
    free(columns);
}

/* p99 comes first, because its label is above that of p50. */
static uint32_t label_quantiles(const struct latency_panel *panel, struct end_label labels[2]) {
    const double values[] = {panel->p99, panel->p50};
    static const char *const names[] = {"p99", "p50"};
    for (int q = 0; q < 2 && !isnan(values[q]); q++) {
        char value[AXIS_LABEL_BYTES];
        labels[q].ink = fact_group_ink(panel->group);
        snprintf(labels[q].text, sizeof labels[q].text, "%s %s", names[q],
                 format_value(value, sizeof value, UNIT_SECONDS, values[q]));
    }
    return isnan(panel->p50) ? 0 : 2;
}

static void draw_panel(struct canvas *canvas, struct rect area, const struct facts *facts,
                       const struct latency_panel *panel, struct chart_axis y, bool is_last, double end_room) {
    struct end_label labels[2];
    char title[80];
    snprintf(title, sizeof title, "%s, logarithmic", panel->name);
    y.title = title;
    struct chart_frame frame = {
        .x = chart_time_axis(facts, is_last ? "start of the operation" : NULL),
        .y = y,
        .end_room = end_room,
        .faults = facts,
    };
    struct chart chart = chart_begin(canvas, area, &frame);
    struct slices slices = slices_of(fact_seconds(facts->duration), fmax(fmin(chart.plot.width / 5, 300), 20));
    if (panel->asked <= MOST_POINTS) {
        draw_points(&chart, facts, panel);
    } else {
        latency_heat_draw(&chart, panel->samples, panel->count, slices,
                          (struct heat_look){fact_group_ink(panel->group), 5, 1});
    }
    uint32_t count = label_quantiles(panel, labels);
    for (uint32_t i = 0; i < count; i++) {
        labels[i].y = chart_y(&chart, fmax(i == 0 ? panel->p99 : panel->p50, y.low));
        canvas_line(canvas, chart.plot.x + chart.plot.width, labels[i].y, chart.plot.x + chart.plot.width + 5,
                    labels[i].y, pen_line(labels[i].ink, 1.5));
    }
    chart_end_labels(&chart, labels, count);
    hover_slices(&chart, panel, slices);
}

void latency_over_time_draw(struct canvas *canvas, struct rect area, const struct facts *facts) {
    static const char title[] = "Latency over time";
    struct latency_panel panels[GROUP_COUNT];
    uint32_t count = take_panels(facts, panels);
    double low = INFINITY, high = 0, least_p50 = INFINITY, end_room = 0;
    bool are_points = true;
    if (count == 0) {
        chart_empty(canvas, area, title, "no operation succeeded");
        return;
    }
    for (uint32_t i = 0; i < count; i++) {
        struct end_label labels[2];
        low = fmin(low, panels[i].least);
        high = fmax(high, panels[i].most);
        least_p50 = fmin(least_p50, isnan(panels[i].p50) ? panels[i].most : panels[i].p50);
        are_points = are_points && panels[i].asked <= MOST_POINTS;
        end_room = fmax(end_room, chart_end_room(canvas, labels, label_quantiles(&panels[i], labels)));
    }
    /*
     * The axis begins two decades below the median, because a few extremely fast operations would squeeze the rest
     * together.
     */
    struct chart_axis y = axis_log(UNIT_SECONDS, NULL, fmax(fmax(low, least_p50 / 100), 1e-9), fmax(high, 1e-9));
    double head =
        chart_head(canvas, area, title,
                   are_points ? "one point per operation; on the right, p50 and p99 after the warm-up"
                              : "stronger: more successful operations; on the right, p50 and p99 after the warm-up");
    if (are_points && area.width > 560) {
        ribbon_key(canvas, area.x + area.width, area.y + 11);
    }
    double height = (area.height - head - (count - 1.0) * GAP) / count;
    for (uint32_t i = 0; i < count; i++) {
        draw_panel(canvas, (struct rect){area.x, area.y + head + i * (height + GAP), area.width, height}, facts,
                   &panels[i], y, i + 1 == count, end_room);
        free(panels[i].samples);
    }
}
