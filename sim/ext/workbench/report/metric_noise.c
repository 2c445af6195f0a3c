#include "sim/ext/workbench/report/metric_noise.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

static const double least_share = 0.05, share_of_extreme = 0.25;

/* `tail` is the share of the samples above the quantile. `growth` is the logarithm of the ratio to the tail of the
 * neighbour: an exponential tail has equal distances for equal ratios. */
static const struct quantile {
    const char *name, *neighbour;
    double tail, growth;
} quantiles[] = {{"latency.p50", "latency.p90", 0.5, 1.61},
                 {"latency.p90", "latency.p50", 0.1, 1.61},
                 {"latency.p99", "latency.p90", 0.01, 2.3},
                 {"latency.p999", "latency.p99", 0.001, 2.3},
                 {"latency.mean", "latency.p90", 1, 1.3}};

struct siblings { /* metrics about the same operations */
    const struct run *run;
    const char *name;
    const struct window *window;
};

static bool ends_with(const char *name, const char *end) {
    size_t length = strlen(name);
    return length > strlen(end) && strcmp(name + length - strlen(end), end) == 0;
}

/* 0 if there is no such metric. */
static double sibling(const struct siblings *it, const char *own, const char *other) {
    char name[256];
    double value;
    snprintf(name, sizeof name, "%.*s%s", (int)(strlen(it->name) - strlen(own)), it->name, other);
    return measures_value(it->run->measures, name, it->window, &value) ? value : 0;
}

static double successes(const struct siblings *it, const char *own) {
    double seconds = 0;
    for (uint32_t i = 0; i < it->window->count; i++) {
        seconds += (double)(it->window->intervals[i].until - it->window->intervals[i].from) / 1e9;
    }
    return sibling(it, own, "throughput") * seconds;
}

/* `share` of `count` cases. */
static double margin_of_share(double share, double count) {
    return count > 0 ? 2 * sqrt(count * share * (1 - share) + 1) / count : 0;
}

double metric_noise(const struct run *run, const char *name, const struct window *window, double value) {
    const struct siblings it = {run, name, window};
    const double least = least_share * fabs(value);
    for (const struct quantile *q = quantiles; q < quantiles + sizeof quantiles / sizeof quantiles[0]; q++) {
        if (ends_with(name, q->name)) {
            double slope = fabs(value - sibling(&it, q->name, q->neighbour)) / q->growth;
            return fmax(least, 2 * slope / sqrt(fmax(successes(&it, q->name) * q->tail, 1)));
        }
    }
    if (ends_with(name, ".availability") && value > 0 && successes(&it, "availability") > 0) {
        return margin_of_share(value, successes(&it, "availability") / value);
    }
    if (ends_with(name, ".stale.share")) {
        return margin_of_share(value, sibling(&it, "stale.share", "judged"));
    }
    if (ends_with(name, ".throughput")) {
        return fmax(least, 2 * value / sqrt(fmax(successes(&it, "throughput"), 1)));
    }
    if (strncmp(name, "cost.per_hour", strlen("cost.per_hour")) == 0) {
        return least / 10; /* most of it is the price of the nodes */
    }
    if (metric_unit(name) == UNIT_SHARE) {
        return least_share * fmin(fabs(value), fabs(1 - value));
    }
    if (ends_with(name, ".max") || ends_with(name, ".longest") || ends_with(name, ".p99")) {
        return share_of_extreme * fabs(value);
    }
    return metric_unit(name) == UNIT_COUNT && value == floor(value) ? fmax(least, 2 * sqrt(fabs(value))) : least;
}

/* What happens in one run, and never in the other, is a result even if it is rare. */
bool metric_noise_is_exceeded(const double values[2], const double margins[2]) {
    bool is_new = (values[0] == 0 && margins[0] == 0) != (values[1] == 0 && margins[1] == 0);
    return is_new || fabs(values[1] - values[0]) > sqrt(margins[0] * margins[0] + margins[1] * margins[1]);
}
