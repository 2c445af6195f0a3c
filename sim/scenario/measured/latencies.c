#include "sim/scenario/measured/latencies.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/base/units.h"
#include "sim/scenario/measured/fit.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- For the readers of the formats ---- */

bool latencies_fail(struct latencies_reading *reading, uint32_t line, const char *format, ...) {
    char message[400];
    va_list arguments;
    if (reading->error->length > 0) {
        return false;
    }
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    text_add(reading->error, "%s", message);
    reading->line = line;
    return false;
}

double latencies_unit(const char *name) {
    static const struct {
        const char *name;
        double ns;
    } units[] = {
        {"ns", 1},   {"nanos", 1},    {"nanoseconds", 1},    {"us", 1e3}, {"micros", 1e3}, {"microseconds", 1e3},
        {"ms", 1e6}, {"millis", 1e6}, {"milliseconds", 1e6}, {"s", 1e9},  {"sec", 1e9},    {"seconds", 1e9}};
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        if (strcmp(units[i].name, name) == 0) {
            return units[i].ns;
        }
    }
    return 0;
}

bool latencies_time(const char *text, double unit_ns, double *ns) {
    char problem[160], *end;
    double number = strtod(text, &end);
    int64_t duration;
    if (end != text && *end == '\0') {
        *ns = number * unit_ns;
        return unit_ns > 0 && *ns >= 0 && *ns < 9e18;
    }
    if (!units_read_duration(text, &duration, problem, sizeof problem) || duration < 0) {
        return false;
    }
    *ns = (double)duration;
    return true;
}

void latencies_add_value(struct latencies_reading *reading, double ns) {
    struct latencies *to = reading->to;
    if (to->value_count < LATENCIES_MOST) {
        to->values = memory_grow(to->values, to->value_count, sizeof *to->values);
        to->values[to->value_count++] = (int64_t)(ns + 0.5);
    } else {
        latencies_fail(reading, 0, "there are more than %d values; expected fewer", LATENCIES_MOST);
    }
}

void latencies_add_point(struct latencies_reading *reading, double share, double ns) {
    struct latencies *to = reading->to;
    const struct latency_point *last = to->point_count > 0 ? &to->points[to->point_count - 1] : NULL;
    if (!(share >= 0 && share <= 1 && ns >= 0 && ns < 9e18)) {
        latencies_fail(reading, 0, "found the quantile %g with %g ns; expected a share from 0 to 1 and a duration",
                       share, ns);
        return;
    }
    if (last != NULL && (share < last->share || ns < last->value)) {
        latencies_fail(reading, 0,
                       "found quantiles that do not ascend; expected each at least as high as the one before");
        return;
    }
    to->points = memory_grow(to->points, to->point_count, sizeof *to->points);
    to->points[to->point_count++] = (struct latency_point){.share = share, .value = ns};
}

/* ---- Reading ---- */

bool latencies_read(char *text, size_t length, const struct latencies_wish *wish, struct latencies *to,
                    struct text *error, uint32_t *line) {
    struct latencies_reading reading = {.text = text, .length = length, .wish = wish, .to = to, .error = error};
    *to = (struct latencies){0};
    if (wish->unit != NULL && latencies_unit(wish->unit) == 0) {
        latencies_fail(&reading, 1, "unknown unit \"%s\"; expected ns, us, ms or s", wish->unit);
    } else if (!latencies_read_json(&reading) && !latencies_read_wrk(&reading) &&
               !latencies_read_percentiles(&reading) && !latencies_read_hdr_log(&reading)) {
        latencies_read_table(&reading);
    }
    if (to->value_count == 0 && to->point_count == 0) {
        latencies_fail(&reading, 1,
                       "found no duration; expected results of k6, wrk --latency, HdrHistogram or Prometheus, "
                       "or a table with a column of durations");
    }
    sort_integers(to->values, to->value_count);
    to->count = to->value_count > 0 ? to->value_count : to->count;
    *line = reading.line > 0 ? reading.line : 1;
    return error->length == 0;
}

int64_t *latencies_values(const struct latencies *latencies, uint32_t *count) {
    if (latencies->value_count > 0) {
        int64_t *values = memory_new(latencies->value_count, sizeof *values);
        memcpy(values, latencies->values, latencies->value_count * sizeof *values);
        *count = fit_reduce(values, latencies->value_count, LATENCIES_KEPT);
        return values;
    }
    int64_t *values = memory_new(LATENCIES_KEPT, sizeof *values);
    const struct latency_point *points = latencies->points;
    for (uint32_t i = 0, at = 0; i < LATENCIES_KEPT; i++) {
        double share = (i + 0.5) / LATENCIES_KEPT;
        while (at < latencies->point_count && points[at].share < share) {
            at++;
        }
        const struct latency_point *next = &points[at < latencies->point_count ? at : latencies->point_count - 1];
        const struct latency_point *last = at > 0 ? &points[at - 1] : next;
        double width = next->share - last->share, part = width > 0 ? (share - last->share) / width : 1;
        part = part < 0 ? 0 : part > 1 ? 1 : part;
        values[i] = (int64_t)(last->value + part * (next->value - last->value) + 0.5);
    }
    *count = LATENCIES_KEPT;
    return values;
}

void latencies_free(struct latencies *latencies) {
    free(latencies->values);
    free(latencies->points);
    *latencies = (struct latencies){0};
}
