/* How many readers have received an item, against the time since it was published. */
#include "sim/base/compare.h"
#include "viz/charts/chart.h"
#include "viz/charts/charts.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

enum { MOST_THIN = 12 };

static const enum ink inks[] = {INK_SKY, INK_BLUE, INK_PURPLE, INK_VERMILION, INK_TEXT};

/* The time until a share of its readers had the item, in seconds; NAN: they never did. */
static double time_until(const struct dissemination *reach, double share) {
    for (uint32_t i = 0; i < reach->count; i++) {
        if ((double)reach->points[i].have >= share * (double)reach->readers) {
            return fact_seconds(reach->points[i].at - reach->since);
        }
    }
    return NAN;
}

static void draw_one(const struct chart *chart, const struct dissemination *reach, struct pen pen) {
    struct fact_point points[DISSEMINATION_POINTS];
    for (uint32_t i = 0; i < reach->count; i++) {
        points[i] = (struct fact_point){fact_seconds(reach->points[i].at - reach->since),
                                        (double)reach->points[i].have / (double)reach->readers};
    }
    chart_steps(chart, points, reach->count, pen);
}

/* The median of time_until over the items of one class. */
static double median_until(const struct disseminations *disseminations, uint32_t class, double share) {
    double times[DISSEMINATION_KEPT] = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < disseminations->counts[class]; i++) {
        double time = time_until(&disseminations->kept[class][i], share);
        times[count] = isnan(time) ? INFINITY : time;
        count++;
    }
    qsort(times, count, sizeof *times, compare_doubles);
    return count > 0 && isfinite(times[count / 2]) ? times[count / 2] : NAN;
}

static bool draw_class(const struct chart *chart, const struct disseminations *disseminations, uint32_t class,
                       enum ink ink, struct end_label *label) {
    enum { STEPS = 50 };
    struct fact_point points[STEPS + 1];
    double last = NAN;
    for (uint32_t i = 0; i < disseminations->counts[class] && i < MOST_THIN; i++) {
        draw_one(chart, &disseminations->kept[class][i], pen_line(ink, 0.5));
    }
    for (uint32_t i = 0; i <= STEPS; i++) {
        double share = fmax((double)i / STEPS, 1e-9);
        points[i] = (struct fact_point){median_until(disseminations, class, share), (double)i / STEPS};
        last = isnan(points[i].x) ? last : points[i].y;
    }
    chart_curve(chart, points, STEPS + 1, pen_line(ink, 2));
    char from[AXIS_LABEL_BYTES], time[AXIS_LABEL_BYTES];
    double all = median_until(disseminations, class, 1);
    format_value(from, sizeof from, UNIT_COUNT, pow(10, class));
    *label = (struct end_label){.ink = ink};
    snprintf(label->text, sizeof label->text, isnan(all) ? "%s or more readers" : "%s or more: all after %s", from,
             isnan(all) ? "" : format_value(time, sizeof time, UNIT_SECONDS, all));
    return !isnan(last);
}

void reach_draw(struct canvas *canvas, struct rect area, const struct facts *facts) {
    static const char title[] = "How fast posts reach their readers";
    const struct disseminations *disseminations = facts->disseminations;
    double longest = 0, shortest = INFINITY;
    for (uint32_t class = 0; disseminations != NULL && class < DISSEMINATION_CLASSES; class ++) {
        for (uint32_t i = 0; i < disseminations->counts[class]; i++) {
            const struct dissemination *reach = &disseminations->kept[class][i];
            double first = reach->count > 0 ? fact_seconds(reach->points[0].at - reach->since) : 0;
            shortest = first > 0 ? fmin(shortest, first) : shortest;
            longest = reach->count > 0 ? fmax(longest, fact_seconds(reach->points[reach->count - 1].at - reach->since))
                                       : longest;
        }
    }
    if (longest <= 0) {
        chart_empty(canvas, area, title, "no posts were pushed to readers");
        return;
    }
    struct chart_frame frame = {.title = title,
                                .note = "share of a post's readers who have received it; bold: median of the posts",
                                .x =
                                    axis_log(UNIT_SECONDS, "time since the post", fmin(shortest, longest / 2), longest),
                                .y = axis_exact(UNIT_SHARE, "readers reached", 0, 1)};
    struct chart chart = chart_begin(canvas, area, &frame);
    struct end_label labels[DISSEMINATION_CLASSES];
    uint32_t count = 0;
    for (uint32_t class = 0; class < DISSEMINATION_CLASSES; class ++) {
        enum ink ink = inks[count < sizeof inks / sizeof inks[0] ? count : sizeof inks / sizeof inks[0] - 1];
        if (disseminations->counts[class] > 0 && draw_class(&chart, disseminations, class, ink, &labels[count])) {
            count++;
        }
    }
    chart_key(&chart, labels, count, KEY_BOTTOM_RIGHT);
}
