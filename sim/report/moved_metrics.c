#include "sim/report/moved_metrics.h"

#include "sim/measure/metric.h"
#include "sim/measure/metric_name.h"
#include "sim/report/goals.h"

#include <math.h>
#include <string.h>

static bool is_expected(const struct run *run, const char *name) {
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        if (expectation->kind == EXPECT_METRIC && strcmp(expectation->subject, name) == 0) {
            return true;
        }
    }
    return false;
}

static bool has_direction(const struct scenario *scenario, const char *name) {
    for (uint32_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *expectation = &scenario->expectations[i];
        if (strcmp(expectation->subject, name) == 0 && goal_opposes_direction(expectation)) {
            return false;
        }
    }
    return metric_has_direction(name);
}

/* The group of a metric: lower ones come first. */
static int place_of(const struct run *run, const char *name) {
    return is_expected(run, name) ? -1 : (int)metric_importance(name);
}

/* The difference as a share of the greater value, from 0 to 2. A metric that one run lacks counts as having moved
 * most. */
static double movement(const struct moved_metric *metric) {
    if (metric->has[0] != metric->has[1]) {
        return INFINITY;
    }
    double size = fmax(fabs(metric->values[0]), fabs(metric->values[1]));
    return size > 0 ? fabs(metric->values[1] - metric->values[0]) / size : 0;
}

static bool comes_before(const struct run *run, const struct moved_metric *one, const struct moved_metric *other) {
    int a = place_of(run, one->name), b = place_of(run, other->name);
    return a != b ? a < b : movement(one) > movement(other);
}

static void add(const struct run *run, struct moved_metrics *moved, const struct moved_metric *metric) {
    uint32_t at = moved->count;
    moved->total++;
    while (at > 0 && comes_before(run, metric, &moved->items[at - 1])) {
        at--;
    }
    if (at == MOVED_METRICS) {
        return;
    }
    moved->count += moved->count < MOVED_METRICS;
    memmove(&moved->items[at + 1], &moved->items[at], (moved->count - 1 - at) * sizeof *metric);
    moved->items[at] = *metric;
}

/* "store/queue.wait.mean" says nothing new beside an equal "queue.wait.mean". */
static bool is_repeated(const struct measures *measures, const struct moved_metric *metric) {
    const struct metric_name name = metric_name_of(metric->name);
    double value;
    return name.owner_length > 0 && measures_value(measures, name.own, measures_find_window(measures, "all"), &value) &&
           metric->has[0] && value == metric->values[0];
}

void moved_metrics_find(const struct run *a, const struct run *b, bool (*is_told)(const struct run *, const char *),
                        struct moved_metrics *moved) {
    const struct measures *first = a->measures, *second = b->measures;
    *moved = (struct moved_metrics){.count = 0};
    for (uint32_t i = 0; i < measures_metric_count(first); i++) {
        struct moved_metric metric = {.name = measures_metric_name(first, i)};
        if (is_told != NULL && is_told(a, metric.name)) {
            continue;
        }
        metric.has[0] = measures_value(first, metric.name, measures_find_window(first, "all"), &metric.values[0]);
        metric.has[1] = measures_value(second, metric.name, measures_find_window(second, "all"), &metric.values[1]);
        if ((metric.has[0] || metric.has[1]) && movement(&metric) >= 0.01 && !is_repeated(first, &metric)) {
            metric.has_direction = has_direction(a->scenario, metric.name);
            add(a, moved, &metric);
        }
    }
}

const char *moved_metric_direction(const struct moved_metric *metric) {
    if (!metric->has[0] || !metric->has[1] || !metric->has_direction) {
        return "";
    }
    return metric_more_is_better(metric->name) == (metric->values[1] > metric->values[0]) ? "better" : "worse";
}
