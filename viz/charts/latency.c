/* How long operations took: the distribution and its tail. */
#include "sim/analysis/service/periods.h"
#include "sim/base/memory.h"
#include "viz/charts/chart.h"
#include "viz/charts/charts.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct latencies {
    const char *name; /* NULL: the run has no operation of this group */
    double *values;   /* ascending, seconds */
    size_t count;
    enum ink ink;
    bool is_in_fault;
};

enum { CURVES = 2 * GROUP_COUNT }; /* each group outside faults, and in them */

/* Moves the times of the samples that meet a fault, or of the others, to `values`. Both are ordered by their start. */
static size_t select_samples(const struct facts *facts, const struct sample *samples, size_t count, bool is_in_fault,
                             double *values) {
    size_t selected = 0;
    uint32_t next = 0;
    double faulty_until = -1;
    for (const struct sample *it = samples; it < samples + count; it++) {
        for (; next < facts->fault_count && fact_seconds(facts->faults[next].from) <= it->at; next++) {
            const struct fact_fault *fault = &facts->faults[next];
            faulty_until =
                fmax(faulty_until, fmax(fact_seconds(fault->until), fact_seconds(fault->from + SHORTEST_PERIOD)));
        }
        const bool meets_next =
            next < facts->fault_count && fact_seconds(facts->faults[next].from) < it->at + it->value;
        if ((it->at < faulty_until || meets_next) == is_in_fault) {
            values[selected++] = it->value;
        }
    }
    return selected;
}

static void take_latencies(const struct facts *facts, struct latencies groups[CURVES]) {
    for (int g = 0; g < CURVES; g++) {
        const enum fact_group group = (enum fact_group)(g % GROUP_COUNT);
        size_t count;
        struct sample *samples = fact_latencies(facts, group, false, &count);
        double *values = memory_new(count + 1, sizeof *values);
        count = select_samples(facts, samples, count, g >= GROUP_COUNT, values);
        sort_numbers(values, count);
        free(samples);
        groups[g] = (struct latencies){count > 0 ? fact_group_name(facts, group) : NULL, values, count,
                                       fact_group_ink(group), g >= GROUP_COUNT};
    }
}

static void free_latencies(struct latencies groups[CURVES]) {
    for (int g = 0; g < CURVES; g++) {
        free(groups[g].values);
    }
}

/*
 * The range of all latencies; false if there is none. Up to one operation in a thousand may be faster than the start of
 * the axis, because a few extremely fast ones would squeeze the rest together.
 */
static bool range_of(const struct latencies groups[CURVES], double *low, double *high) {
    *low = INFINITY;
    *high = 0;
    for (int g = 0; g < CURVES; g++) {
        if (groups[g].count > 0) {
            *low = fmin(*low, quantile_at(groups[g].values, groups[g].count, 0.001));
            *high = fmax(*high, groups[g].values[groups[g].count - 1]);
        }
    }
    /* An operation that took no time has no position on a logarithmic axis. */
    *low = fmax(*low, 1e-9);
    return *high > 0;
}

static void describe(const struct facts *facts, char *note, size_t size) {
    char warmup[AXIS_LABEL_BYTES];
    if (facts->warmup > 0) {
        snprintf(note, size, "all successes of the whole run, from %s on",
                 format_value(warmup, sizeof warmup, UNIT_SECONDS, fact_seconds(facts->warmup)));
    } else {
        snprintf(note, size, "all successes of the whole run");
    }
    if (facts->fault_count > 0) {
        snprintf(note + strlen(note), size - strlen(note), "; dashed: those that met a fault");
    }
}

/* ---- The distribution ---- */

/* Draws the share of values up to each pixel column. This is exact, however many values there are. */
static void draw_cdf(const struct chart *chart, const struct latencies *latencies, enum ink ink, bool is_above) {
    enum { COLUMNS = 800 };
    struct fact_point points[COLUMNS + 1];
    size_t below = 0;
    for (int c = 0; c <= COLUMNS; c++) {
        double x = chart->x.low * pow(chart->x.high / chart->x.low, (double)c / COLUMNS);
        while (below < latencies->count && latencies->values[below] <= x) {
            below++;
        }
        double share = (double)below / (double)latencies->count;
        double shown = is_above ? 1 - share : share;
        points[c] = (struct fact_point){x, is_above && shown <= 0 ? (double)NAN : shown};
    }
    chart_steps(chart, points, COLUMNS + 1, (struct pen){ink, 1.5, 1, latencies->is_in_fault ? 4 : 0});
}

static void mark_quantile(const struct chart *chart, const struct latencies *latencies, enum ink ink, double share,
                          double shown) {
    double x = chart_x(chart, quantile_at(latencies->values, latencies->count, share)), y = chart_y(chart, shown);
    if (!isnan(x) && !isnan(y) && x >= chart->plot.x && y >= chart->plot.y && y <= chart->plot.y + chart->plot.height) {
        canvas_circle(chart->canvas, x, y, 3, pen_fill(ink, 1));
    }
}

static void add_key(const struct chart *chart, const struct latencies groups[CURVES], enum key_place place) {
    struct end_label entries[CURVES];
    uint32_t count = 0;
    for (int g = 0; g < CURVES; g++) {
        const struct latencies *latencies = &groups[g];
        if (latencies->count > 0) {
            char p50[AXIS_LABEL_BYTES], p99[AXIS_LABEL_BYTES];
            struct end_label *entry = &entries[count++];
            entry->ink = latencies->ink;
            entry->is_dashed = latencies->is_in_fault;
            snprintf(
                entry->text, sizeof entry->text, "%s%s  p50 %s  p99 %s", latencies->name,
                latencies->is_in_fault ? " in faults" : "",
                format_value(p50, sizeof p50, UNIT_SECONDS, quantile_at(latencies->values, latencies->count, 0.5)),
                format_value(p99, sizeof p99, UNIT_SECONDS, quantile_at(latencies->values, latencies->count, 0.99)));
        }
    }
    chart_key(chart, entries, count, place);
}

/* Curves can be anywhere in the plot, so the legend stands below it. 0: the area is too low for that. */
static double key_height(const struct latencies groups[CURVES], struct rect area) {
    enum { LINE = 18, MARGIN = 6, LEAST_CHART = 220 };
    double height = MARGIN;
    for (int g = 0; g < CURVES; g++) {
        height += groups[g].count > 0 ? LINE : 0;
    }
    return area.height - height >= LEAST_CHART ? height : 0;
}

static void hover_quantiles(const struct chart *chart, const struct latencies groups[CURVES]) {
    enum { COLUMNS = 120 };
    double width = chart->plot.width / COLUMNS;
    for (int c = 0; c < COLUMNS; c++) {
        char text[CURVES * 128], latency[AXIS_LABEL_BYTES];
        double x = chart->x.low * pow(chart->x.high / chart->x.low, (c + 0.5) / COLUMNS);
        int used = snprintf(text, sizeof text, "at most %s", format_value(latency, sizeof latency, UNIT_SECONDS, x));
        for (int g = 0; g < CURVES; g++) {
            const struct latencies *latencies = &groups[g];
            size_t low = 0, high = latencies->count;
            while (low < high) {
                size_t middle = (low + high) / 2;
                if (latencies->values[middle] <= x) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            if (latencies->count > 0) {
                char share[AXIS_LABEL_BYTES];
                used += snprintf(text + used, sizeof text - (size_t)used, "\n%s of %.64s%s",
                                 format_value(share, sizeof share, UNIT_SHARE, (double)low / (double)latencies->count),
                                 latencies->name, latencies->is_in_fault ? " in faults" : "");
            }
        }
        struct rect column = {chart->plot.x + c * width, chart->plot.y, width, chart->plot.height};
        canvas_hover(chart->canvas, column, "%s", text);
    }
}

static void draw_distribution(struct canvas *canvas, struct rect area, const struct facts *facts, bool is_tail) {
    const char *title = is_tail ? "The slowest operations" : "Distribution of latency";
    struct latencies groups[CURVES];
    double low, high;
    take_latencies(facts, groups);
    if (!range_of(groups, &low, &high)) {
        chart_empty(canvas, area, title, "no operation succeeded after the warm-up");
        free_latencies(groups);
        return;
    }
    char note[128];
    describe(facts, note, sizeof note);
    size_t most = 0;
    for (int g = 0; g < CURVES; g++) {
        most = groups[g].count > most ? groups[g].count : most;
    }
    struct chart_frame frame = {
        .title = title,
        .note = note,
        .x = axis_log(UNIT_SECONDS, "latency, logarithmic", low, high),
        .y = is_tail ? axis_log(UNIT_SHARE, "share of operations that took longer, logarithmic",
                                fmin(1.0 / (double)most, 0.1), 1)
                     : axis_exact(UNIT_SHARE, "share of operations that took at most this time", 0, 1),
    };
    const double below = key_height(groups, area);
    area.height -= below;
    struct chart chart = chart_begin(canvas, area, &frame);
    for (int g = 0; g < CURVES; g++) {
        enum ink ink = groups[g].ink;
        if (groups[g].count > 0) {
            draw_cdf(&chart, &groups[g], ink, is_tail);
            mark_quantile(&chart, &groups[g], ink, 0.5, 0.5);
            mark_quantile(&chart, &groups[g], ink, 0.99, is_tail ? 0.01 : 0.99);
        }
    }
    if (below > 0) {
        add_key(&(struct chart){.canvas = canvas, .plot = {area.x, area.y + area.height, area.width, below}}, groups,
                KEY_TOP_LEFT);
    } else {
        add_key(&chart, groups, is_tail ? KEY_TOP_RIGHT : KEY_BOTTOM_RIGHT);
    }
    hover_quantiles(&chart, groups);
    free_latencies(groups);
}

void latency_draw(struct canvas *canvas, struct rect area, const struct facts *facts) {
    draw_distribution(canvas, area, facts, false);
}

void tail_draw(struct canvas *canvas, struct rect area, const struct facts *facts) {
    draw_distribution(canvas, area, facts, true);
}
