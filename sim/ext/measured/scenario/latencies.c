#include "sim/ext/measured/scenario/latencies.h"

#include "sim/base/memory.h"
#include "sim/base/sort.h"
#include "sim/base/units.h"
#include "sim/ext/measured/scenario/fit.h"
#include "sim/ext/measured/scenario/formats.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* grpc.io/docs/guides/status-codes, without UNKNOWN, which under a general label may just be a missing value. */
#define GRPC_FAILURES                                                                                                  \
    "cancelled canceled invalidargument deadlineexceeded notfound alreadyexists permissiondenied resourceexhausted "   \
    "failedprecondition aborted outofrange unimplemented internal unavailable dataloss unauthenticated"

/* ---- For the readers of the formats ---- */

static void find_place(const struct latencies_reading *reading, const char *at, uint32_t *line, uint32_t *column) {
    struct text_place place = {reading->original, 1, 1};
    text_place_advance(&place, reading->original + (at != NULL ? at - reading->text : 0));
    *line = place.line;
    *column = place.column;
}

uint32_t latencies_line_of(const struct latencies_reading *reading, const char *at) {
    uint32_t line, column;
    find_place(reading, at, &line, &column);
    return line;
}

bool latencies_has_failed(const struct latencies_reading *reading) {
    return reading->error->length > 0;
}

bool latencies_fail(struct latencies_reading *reading, const char *at, const char *format, ...) {
    char message[600];
    va_list arguments;
    if (latencies_has_failed(reading)) {
        return false;
    }
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    text_add(reading->error, "%s", message);
    find_place(reading, at, &reading->to->line, &reading->to->column);
    return false;
}

bool latencies_is_among(const char *words, const char *word) {
    char plain[64];
    size_t length = 0;
    for (; *word != '\0' && length + 1 < sizeof plain; word++) {
        if (strchr(" -_.:", *word) == NULL) {
            plain[length++] = (char)tolower((unsigned char)*word);
        }
    }
    plain[length] = '\0';
    return length > 0 && text_has_word(words, plain);
}

double latencies_unit(const char *name) {
    return latencies_is_among("ns nsec nanos nanoseconds", name)                         ? 1
           : latencies_is_among("us usec micros microseconds \xc2\xb5s \xce\xbcs", name) ? 1e3
           : latencies_is_among("ms msec msecs millis milliseconds", name)               ? 1e6
           : latencies_is_among("s sec secs seconds", name)                              ? 1e9
                                                                                         : 0;
}

double latencies_unit_or(struct latencies_reading *reading, double stated) {
    double wished = reading->wish->unit != NULL ? latencies_unit(reading->wish->unit) : stated;
    reading->uses_unit = true;
    if (stated > 0 && wished != stated) {
        char unit[32];
        text_add(&reading->to->notes, "The file's numbers seem to be in %s, but are read in %s, as \"unit\" says.\n",
                 units_write_duration(unit, sizeof unit, (int64_t)stated) + 1, reading->wish->unit);
    }
    return wished;
}

const char *latencies_k6_metric(struct latencies_reading *reading) {
    const char *metric = reading->wish->metric != NULL ? reading->wish->metric : "http_req_duration";
    reading->uses_metric = true;
    snprintf(reading->to->source, sizeof reading->to->source, "%s", metric);
    return metric;
}

bool latencies_is_status_name(const char *name) {
    return latencies_is_among(
        "status code statuscode responsecode httpstatus httpcode httpstatuscode httpresponsestatuscode", name);
}

bool latencies_is_failure(const char *status) {
    bool is_http = strlen(status) == 3 && strspn(status, "0123456789xX") == 3;
    return is_http ? status[0] == '4' || status[0] == '5'
                   : latencies_is_among("error fail failed failure ko timeout " GRPC_FAILURES, status);
}

bool latencies_is_grpc_failure(const char *name, const char *status) {
    const bool is_of_grpc =
        latencies_is_among("grpccode grpcstatus grpcstatuscode grpcresponsestatus rpcgrpcstatuscode", name);
    return is_of_grpc && status[0] != '\0' && !latencies_is_among("ok 0", status);
}

void latencies_note_failures(struct latencies_reading *reading, uint64_t count) {
    if (count > 0) {
        text_add(&reading->to->notes,
                 "The durations include %" PRIu64 " failed request%s, which the file does not tell apart.\n", count,
                 count == 1 ? "" : "s");
    }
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
        latencies_fail(reading, NULL, "there are more than %d values; expected fewer", LATENCIES_MOST);
    }
}

void latencies_add_point(struct latencies_reading *reading, const char *at, struct latency_point point) {
    struct latencies *to = reading->to;
    const struct latency_point *last = to->point_count > 0 ? &to->points[to->point_count - 1] : NULL;
    if (!(point.share >= 0 && point.share <= 1 && point.value >= 0 && point.value < 9e18)) {
        latencies_fail(reading, at, "found the quantile %g with %g ns; expected a share from 0 to 1 and a duration",
                       point.share, point.value);
    } else if (last != NULL && (point.share < last->share || point.value < last->value)) {
        latencies_fail(reading, at,
                       "found quantiles that do not ascend; expected each at least as high as the one before");
    } else {
        to->points = memory_grow(to->points, to->point_count, sizeof *to->points);
        to->points[to->point_count++] = point;
    }
}

static int compare_points(const void *a, const void *b) {
    const struct latency_point *one = a, *other = b;
    return one->share != other->share ? (one->share > other->share) - (one->share < other->share)
                                      : (one->value > other->value) - (one->value < other->value);
}

void latencies_sort_points(struct latency_point *points, uint32_t count) {
    if (count > 0) {
        qsort(points, count, sizeof *points, compare_points);
    }
}

/* ---- Reading ---- */

static void note_unused(struct latencies_reading *reading, const char *key, const char *wish, bool is_used) {
    if (wish != NULL && !is_used) {
        text_add(&reading->to->notes, "\"%s\" has no effect on a file of this kind.\n", key);
    }
}

/* Texts that are easily taken for one of the formats. */
static bool is_refused(struct latencies_reading *reading) {
    static const struct {
        const char *mark, *message;
    } kinds[] = {
        {"http_req_duration..",
         "found the summary that k6 prints; expected the file of k6 run --out json=FILE, or of --summary-export=FILE"},
        {"<testResults", "found JMeter's results in XML; expected them in CSV"}};
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const char *mark = strstr(reading->text, kinds[i].mark);
        if (mark != NULL) {
            return !latencies_fail(reading, mark, "%s", kinds[i].message);
        }
    }
    return false;
}

/* A page of metrics can begin like JSON, with a quoted name: {"wal.sync_bucket", le="0.5"} 7 */
static bool begins_with_quoted_metric(const char *text) {
    const char *end = strncmp(text, "{\"", 2) == 0 ? strchr(text + 2, '"') : NULL;
    return end != NULL && (end[1] == ',' || end[1] == '}');
}

bool latencies_read(const char *text, size_t length, const struct latencies_wish *wish, struct latencies *to,
                    struct text *error) {
    struct latencies_reading reading = {
        .original = text, .text = memory_new(length + 1, 1), .length = length, .wish = wish, .to = to, .error = error};
    *to = (struct latencies){0};
    memcpy(reading.text, text, length + 1);
    if (wish->unit != NULL && latencies_unit(wish->unit) == 0) {
        latencies_fail(&reading, NULL, "unknown unit \"%s\"; expected ns, us, ms or s", wish->unit);
    } else if (!(begins_with_quoted_metric(text) && latencies_read_metrics_page(&reading)) &&
               !latencies_read_fio(&reading) && !latencies_read_prometheus(&reading) && !latencies_read_k6(&reading) &&
               !latencies_read_percentiles(&reading) && !latencies_read_wrk(&reading) &&
               !latencies_read_hey(&reading) && !latencies_read_hdr_log(&reading) &&
               !latencies_read_metrics_page(&reading) && !is_refused(&reading)) {
        latencies_read_table(&reading);
    }
    if (to->value_count == 0 && to->point_count == 0) {
        latencies_fail(
            &reading, NULL,
            reading.failed > 0
                ? "found only failed requests; expected some that were served"
                : "found no duration; expected results of k6, wrk --latency, hey, fio, HdrHistogram or Prometheus, "
                  "or a table with a column of durations");
    }
    if (reading.failed > 0) {
        text_add(&to->notes, "Left out: %" PRIu64 " failed request%s.\n", reading.failed,
                 reading.failed == 1 ? "" : "s");
    }
    note_unused(&reading, "column", wish->column, reading.uses_column);
    note_unused(&reading, "metric", wish->metric, reading.uses_metric);
    note_unused(&reading, "unit", wish->unit, reading.uses_unit);
    sort_integers(to->values, to->value_count);
    to->count = to->value_count > 0 ? to->value_count : to->count;
    free(reading.text);
    return error->length == 0;
}

bool latencies_measured(const struct latencies *latencies, double share, double *ns) {
    const double rounding = 1e-12; /* 99.9 / 100 is not 0.999 */
    if (latencies->value_count > 0) {
        *ns = (double)fit_quantile(latencies->values, latencies->value_count, share);
        return true;
    }
    for (uint32_t i = 0; i < latencies->point_count; i++) {
        const struct latency_point *point = &latencies->points[i];
        if (point->share >= share - rounding) {
            *ns = point->value;
            return point->is_measured && (point->share <= share + rounding ||
                                          (i > 0 && point[-1].is_measured && point->value <= 1.01 * point[-1].value));
        }
    }
    return false;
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
    text_free(&latencies->notes);
    *latencies = (struct latencies){0};
}
