/* Durations from text: the output of wrk --latency (github.com/wg/wrk), HdrHistogram's percentile output, also within
 * the output of wrk2, and tables. k6's CSV is a table with a metric on each line
 * (grafana.com/docs/k6, results output, CSV). */
#include "sim/format/csv.h"
#include "sim/scenario/measured/latencies.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* ---- wrk ---- */

/* The mean of evenly spread values between the points, from the first one on. */
static double mean_between(const struct latency_point *points, uint32_t count) {
    double mean = 0;
    for (uint32_t i = 1; i < count; i++) {
        mean += (points[i].share - points[i - 1].share) * (points[i].value + points[i - 1].value) / 2;
    }
    return mean;
}

/* wrk reports no percentile below the median, only the overall mean. We derive the shortest duration from that mean,
 * assuming that values are evenly spread between percentiles. */
static double shortest(const struct latencies *latencies, double mean) {
    const struct latency_point *first = &latencies->points[0];
    double rest = mean - mean_between(latencies->points, latencies->point_count);
    double low = first->share > 0 ? 2 * rest / first->share - first->value : 0;
    return low < 0 ? 0 : low > first->value ? first->value : low;
}

static bool read_wrk_line(struct latencies_reading *reading, char *line, double *mean, double *most, uint32_t number) {
    const char *fields[TABLE_MOST_COLUMNS];
    char requests[32] = "";
    bool is_total = strstr(line, " requests in ") != NULL;
    uint32_t count = table_fields(line, ' ', fields);
    double value;
    if (is_total && count > 0) {
        snprintf(requests, sizeof requests, "%s", fields[0]);
        reading->to->count = strtoull(requests, NULL, 10);
    } else if (count == 5 && strcmp(fields[0], "Latency") == 0) {
        return (latencies_time(fields[1], 0, mean) && latencies_time(fields[3], 0, most)) ||
               latencies_fail(reading, number, "found \"%s\" and \"%s\"; expected durations such as 1.25ms", fields[1],
                              fields[3]);
    } else if (count == 2 && fields[0][strspn(fields[0], "0123456789.")] == '%' && fields[0][0] != '%') {
        if (!latencies_time(fields[1], 0, &value)) {
            return latencies_fail(reading, number, "found \"%s\"; expected a duration such as 1.25ms", fields[1]);
        }
        latencies_add_point(reading, strtod(fields[0], NULL) / 100, value);
    }
    return true;
}

bool latencies_read_wrk(struct latencies_reading *reading) {
    if (strstr(reading->text, "Thread Stats") == NULL) {
        return false;
    }
    reading->to->format = "wrk";
    if (strstr(reading->text, "Latency Distribution") == NULL) {
        latencies_fail(reading, 1, "found no latency distribution; expected the output of wrk --latency");
        return true;
    }
    double mean = 0, most = 0;
    uint32_t number = 0;
    char *text = reading->text;
    for (char *line = table_next_line(&text); line != NULL; line = table_next_line(&text)) {
        if (!read_wrk_line(reading, line, &mean, &most, ++number)) {
            return true;
        }
    }
    struct latencies *to = reading->to;
    if (to->point_count > 0 && reading->error->length == 0) {
        const struct latency_point last = to->points[to->point_count - 1];
        latencies_add_point(reading, 1, most > last.value ? most : last.value);
        double low = shortest(to, mean);
        /* Adds a placeholder, to make room for a new first point. */
        latencies_add_point(reading, 1, to->points[to->point_count - 1].value);
        memmove(to->points + 1, to->points, (to->point_count - 1) * sizeof *to->points);
        to->points[0] = (struct latency_point){.share = 0, .value = low};
    }
    return true;
}

/* ---- HdrHistogram's percentile output ---- */

/*        Value     Percentile TotalCount 1/(1-Percentile) */
static bool is_percentile_header(const char *line) {
    const char *value = strstr(line, "Value"), *percentile = strstr(line, "Percentile");
    return value != NULL && percentile != NULL && value < percentile && strstr(line, "TotalCount") != NULL;
}

static double unit_or(const struct latencies_reading *reading, double usual) {
    return reading->wish->unit != NULL ? latencies_unit(reading->wish->unit) : usual;
}

bool latencies_read_percentiles(struct latencies_reading *reading) {
    if (strstr(reading->text, "TotalCount") == NULL || strstr(reading->text, "Percentile") == NULL) {
        return false;
    }
    bool is_wrk2 = strstr(reading->text, "Detailed Percentile spectrum") != NULL, has_begun = false;
    double unit = unit_or(reading, is_wrk2 ? 1e6 : 0), value;
    uint32_t number = 0;
    char *text = reading->text;
    for (char *line = table_next_line(&text); line != NULL; line = table_next_line(&text)) {
        const char *fields[TABLE_MOST_COLUMNS];
        number++;
        if (!has_begun) {
            has_begun = is_percentile_header(line);
            continue;
        }
        if (table_is_empty(line)) {
            if (*line == '#') { /* the summary after the last line */
                break;
            }
            continue;
        }
        uint32_t count = table_fields(line, table_separator(line), fields);
        double share = count >= 3 ? strtod(fields[1], NULL) : -1;
        if (unit == 0) {
            latencies_fail(reading, number,
                           "the file does not state its unit; expected \"unit\": \"ms\" in the scenario");
        } else if (!(share >= 0 && share <= 1) || !latencies_time(fields[0], unit, &value)) {
            latencies_fail(reading, number, "expected a value, a percentile from 0 to 1, and a count");
        } else {
            latencies_add_point(reading, share, value);
            reading->to->count = strtoull(fields[2], NULL, 10);
        }
        if (reading->error->length > 0) {
            reading->line = number;
            break;
        }
    }
    reading->to->format = is_wrk2 ? "wrk2" : "HdrHistogram's percentile output";
    return has_begun;
}

/* ---- Tables ---- */

struct column {
    uint32_t at, metric; /* metric: column with k6's names; UINT32_MAX: none */
    double unit;         /* ns; 0: unknown */
    char separator;
    char name[64];
};

/* "latency_ms", "duration (us)" */
static double unit_of_name(const char *name) {
    char end[16] = "";
    size_t length = strlen(name);
    while (length > 0 && strchr(") ]", name[length - 1]) != NULL) {
        length--;
    }
    size_t begin = length;
    while (begin > 0 &&
           ((name[begin - 1] >= 'a' && name[begin - 1] <= 'z') || (name[begin - 1] >= 'A' && name[begin - 1] <= 'Z'))) {
        begin--;
    }
    snprintf(end, sizeof end, "%.*s", (int)(length - begin), name + begin);
    return latencies_unit(end);
}

static bool is_time_name(const char *name) {
    static const char *const names[] = {"latency",       "duration", "elapsed", "response_time",
                                        "response-time", "rtt",      NULL};
    for (uint32_t i = 0; names[i] != NULL; i++) {
        if (strncasecmp(name, names[i], strlen(names[i])) == 0) {
            return true;
        }
    }
    return false;
}

static bool choose_column(struct latencies_reading *reading, const char *const *fields, uint32_t count, uint32_t number,
                          struct column *column) {
    const char *wanted = reading->wish->column;
    column->at = column->metric = UINT32_MAX;
    for (uint32_t i = 0; i < count; i++) {
        bool is_k6 = strcmp(fields[i], "metric_value") == 0;
        column->metric = strcmp(fields[i], "metric_name") == 0 ? i : column->metric;
        if (column->at == UINT32_MAX &&
            (wanted != NULL ? strcmp(fields[i], wanted) == 0 : is_k6 || is_time_name(fields[i]) || count == 1)) {
            column->at = i;
            column->unit = is_k6 || strcmp(fields[i], "elapsed") == 0 ? 1e6 : unit_of_name(fields[i]); /* JMeter */
            snprintf(column->name, sizeof column->name, "%s", fields[i]);
        }
    }
    column->unit = unit_or(reading, column->unit);
    /* A single column is not split, because "12.5 ms" contains a space. */
    column->separator = count == 1 ? '\n' : column->separator;
    if (column->at != UINT32_MAX) {
        return true;
    }
    struct text names = {0};
    for (uint32_t i = 0; i < count && names.length < 200; i++) {
        text_add(&names, "%s\"%.40s\"", i > 0 ? ", " : "", fields[i]);
    }
    latencies_fail(reading, number,
                   wanted != NULL ? "found no column \"%s\"; expected one of %s"
                                  : "found no column %s; expected \"column\" in the scenario with one of %s",
                   wanted != NULL ? wanted : "of durations", names.bytes);
    text_free(&names);
    return false;
}

/* Whether the first line is a value rather than a header. */
static bool is_plain(const struct latencies_reading *reading, const char *const *fields, uint32_t count,
                     struct column *column) {
    double value;
    if (count != 1 || reading->wish->column != NULL || !latencies_time(fields[0], 1, &value)) {
        return false;
    }
    *column = (struct column){.at = 0, .metric = UINT32_MAX, .unit = unit_or(reading, 0), .separator = ' '};
    return true;
}

static void read_row(struct latencies_reading *reading, const struct column *column, const char *const *fields,
                     uint32_t count, uint32_t number) {
    const char *metric = reading->wish->metric != NULL ? reading->wish->metric : "http_req_duration";
    double value;
    if (column->metric != UINT32_MAX && (count <= column->metric || strcmp(fields[column->metric], metric) != 0)) {
        return;
    }
    if (count > column->at && latencies_time(fields[column->at], column->unit, &value)) {
        latencies_add_value(reading, value);
    } else if (count > column->at && column->unit == 0 && latencies_time(fields[column->at], 1, &value)) {
        latencies_fail(reading, number, "found \"%s\" without a unit; expected \"unit\": \"ms\" in the scenario",
                       fields[column->at]);
    } else {
        latencies_fail(reading, number, "found \"%.60s\"; expected a duration such as 12.5 or \"12.5ms\"",
                       count > column->at ? fields[column->at] : "");
    }
}

void latencies_read_table(struct latencies_reading *reading) {
    struct column column = {.separator = '\0'};
    uint32_t number = 0;
    char *text = reading->text;
    if (memchr(text, '\0', reading->length) != NULL) {
        latencies_fail(reading, 1, "found a binary file; expected text");
        return;
    }
    for (char *line = table_next_line(&text); line != NULL && reading->error->length == 0;
         line = table_next_line(&text)) {
        const char *fields[TABLE_MOST_COLUMNS];
        number++;
        if (table_is_empty(line)) {
            continue;
        }
        bool is_first = column.separator == '\0';
        column.separator = is_first ? table_separator(line) : column.separator;
        uint32_t count = table_fields(line, column.separator, fields);
        if (is_first && !is_plain(reading, fields, count, &column)) {
            if (!choose_column(reading, fields, count, number, &column)) {
                return;
            }
            continue;
        }
        read_row(reading, &column, fields, count, number);
    }
    reading->to->format = column.metric != UINT32_MAX ? "k6's CSV" : "a table";
    snprintf(reading->to->source, sizeof reading->to->source, "%s",
             column.metric == UINT32_MAX     ? column.name
             : reading->wish->metric != NULL ? reading->wish->metric
                                             : "http_req_duration");
}
