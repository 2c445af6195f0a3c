/* The PACELC chart for points of a sweep, or for designs. */
#include "sim/base/memory.h"
#include "viz/charts/pacelc_plot.h"
#include "viz/charts_many/charts_many.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const latencies[] = {"read.latency.p50", "write.latency.p50", "append.latency.p50", NULL};

/* The most frequent label among the runs, for the system of label `first`. */
static const struct many_label *most_frequent(const struct many_point *point, uint32_t first) {
    const struct many_label *best = &point->labels[first];
    for (uint32_t i = first + 1; i < point->label_count; i++) {
        bool is_of_it = strcmp(point->labels[i].system, best->system) == 0;
        best = is_of_it && point->labels[i].runs > best->runs ? &point->labels[i] : best;
    }
    return best;
}

static bool has_other_system(const struct many_point *point) {
    for (uint32_t i = 1; i < point->label_count; i++) {
        if (strcmp(point->labels[i].system, point->labels[0].system) != 0) {
            return true;
        }
    }
    return false;
}

/* "dynamo PA/EL"; if the runs disagree, "dynamo PA/EL in 80%" */
static void name_mark(const struct many *many, const struct many_point *point, const struct many_label *label,
                      bool has_systems, char *name, size_t size) {
    char system[80] = "", often[AXIS_LABEL_BYTES + 8] = "", share[AXIS_LABEL_BYTES];
    if (many->point_count == 1 || has_systems) {
        snprintf(system, sizeof system, "%s%s", point->name[0] != '\0' ? ", " : "", label->system);
    }
    if (label->runs < point->runs) {
        snprintf(often, sizeof often, " in %s",
                 format_value(share, sizeof share, UNIT_SHARE, (double)label->runs / (double)point->runs));
    }
    snprintf(name, size, "%s%s %s%s", point->name, system, label->label, often);
}

static struct fact_range range_at(const struct many_metric *metric, uint32_t point) {
    if (metric == NULL || metric->values[point].runs == 0) {
        return (struct fact_range){(double)NAN, (double)NAN, (double)NAN};
    }
    const struct many_value *value = &metric->values[point];
    return (struct fact_range){value->mean, value->low, value->high};
}

void pacelc_many_draw(struct canvas *canvas, struct rect area, const struct many *many,
                      const struct many_choice *choice) {
    enum { NAME = 200 };
    (void)choice; /* the PACELC chart always uses the same metrics */
    const struct many_metric *served = many_metric(many, "side.availability", "partition"),
                             *stale = many_metric(many, "read.stale.share", "connected"),
                             *latency = many_first(many, latencies, "connected");
    struct pacelc_mark *marks = memory_new(2 * (size_t)many->point_count + 1, sizeof *marks),
                       *without = marks + many->point_count;
    char(*names)[NAME] = memory_new(many->point_count + 1, sizeof *names);
    char kind[40];
    bool has_labels = false;
    struct pacelc_plot plot = {.note = "PACELC: the label of most runs; means over the seeds with 95% intervals",
                               .latency = kind,
                               .served = marks,
                               .without = without,
                               .why_empty = "no run had a partition, or the runs were saved without labels"};
    snprintf(kind, sizeof kind, "p50 of %.*ss", latency != NULL ? (int)strcspn(latency->name, ".") : 0,
             latency != NULL ? latency->name : "");
    for (uint32_t p = 0; p < many->point_count; p++) {
        const struct many_point *point = &many->points[p];
        if (point->label_count == 0) {
            continue;
        }
        has_labels = true;
        /* The metrics belong to the first system. */
        struct pacelc_mark mark = {.name = names[p],
                                   .served = range_at(served, p),
                                   .stale = range_at(stale, p),
                                   .latency = range_at(latency, p)};
        name_mark(many, point, most_frequent(point, 0), has_other_system(point), names[p], NAME);
        if (!isnan(mark.served.value)) {
            marks[plot.served_count++] = mark;
        }
        if (!isnan(mark.stale.value) && !isnan(mark.latency.value)) {
            without[plot.without_count++] = mark;
        }
    }
    if (has_labels) {
        plot.why_empty = "the runs have labels, but not the metrics for a plot";
    }
    pacelc_plot(canvas, area, &plot);
    free(marks);
    free(names);
}
