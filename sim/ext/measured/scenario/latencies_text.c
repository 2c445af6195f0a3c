/* Durations from what programs print: wrk --latency (github.com/wg/wrk), hey (github.com/rakyll/hey), and
 * HdrHistogram's percentile output, also within the output of wrk2. */
#include "sim/ext/measured/scenario/formats.h"
#include "sim/format/csv.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static const struct latency_summary no_summary = {.least = -1, .most = -1, .mean = -1, .deviation = -1};

static uint64_t number_after(const char *text, const char *label) {
    const char *at = strstr(text, label);
    return at != NULL ? strtoull(at + strlen(label), NULL, 10) : 0;
}

/* Refuses a file that has this mark twice. */
static void expect_one_run(struct latencies_reading *reading, const char *mark) {
    const char *first = strstr(reading->text, mark), *second = first != NULL ? strstr(first + 1, mark) : NULL;
    if (second != NULL) {
        latencies_fail(reading, second, "found the results of a second run; expected one run in a file");
    }
}

static void read_time(struct latencies_reading *reading, const char *field, double unit, double *ns) {
    if (!latencies_time(field, unit, ns)) {
        latencies_fail(reading, field, "found \"%.60s\"; expected a duration such as %s", field,
                       unit > 0 ? "0.25" : "1.25ms");
    }
}

static bool is_percentage(const char *field) {
    return field[0] != '%' && field[strspn(field, "0123456789.")] == '%';
}

static void add_percentile(struct latencies_reading *reading, const char *percentage, const char *value, double unit) {
    struct latency_point point = {.share = strtod(percentage, NULL) / 100, .is_measured = true};
    read_time(reading, value, unit, &point.value);
    latencies_add_point(reading, value, point);
}

/* ---- wrk ---- */

/* What wrk and wrk2 say besides their durations. */
static void read_wrk_remarks(struct latencies_reading *reading) {
    const char *errors = strstr(reading->text, "Socket errors:");
    uint64_t timeouts = errors != NULL ? number_after(errors, "timeout ") : 0;
    expect_one_run(reading, "Thread Stats");
    latencies_note_failures(reading, number_after(reading->text, "Non-2xx or 3xx responses:"));
    if (timeouts > 0) {
        text_add(&reading->to->notes,
                 "The file reports %" PRIu64 " timeouts, so the slowest requests may be missing.\n", timeouts);
    }
    if (strstr(reading->text, "Recorded Latency") != NULL && strstr(reading->text, "Uncorrected Latency") != NULL) {
        text_add(&reading->to->notes, "The first of the two distributions is used; it counts delayed starts.\n");
    }
}

bool latencies_read_wrk(struct latencies_reading *reading) {
    struct latency_summary summary = no_summary;
    uint32_t distributions = 0;
    char *text = reading->text;
    if (strstr(text, "Thread Stats") == NULL) {
        return false;
    }
    reading->to->format = strstr(text, "HdrHistogram") != NULL ? "wrk2" : "wrk";
    if (strstr(text, "Latency Distribution") == NULL) {
        latencies_fail(reading, NULL, "found no latency distribution; expected the output of wrk --latency");
    }
    read_wrk_remarks(reading);
    struct csv_row row = {0};
    for (char *line; !latencies_has_failed(reading) && (line = csv_next_line(&text)) != NULL;) {
        bool is_total = strstr(line, " requests in ") != NULL;
        distributions += strstr(line, "Latency Distribution") != NULL;
        csv_read_row(&(const char *){line}, ' ', &row);
        if (is_total) {
            reading->to->count = strtoull(csv_text(&row, 0), NULL, 10);
        } else if (row.count == 5 && distributions == 0 && strcmp(csv_text(&row, 0), "Latency") == 0) {
            read_time(reading, csv_text(&row, 1), 0, &summary.mean);
            read_time(reading, csv_text(&row, 3), 0, &summary.most);
            if (!latencies_time(csv_text(&row, 2), 0, &summary.deviation)) { /* "-nanus" */
                summary.deviation = -1;
            }
        } else if (row.count == 2 && distributions == 1 && is_percentage(csv_text(&row, 0))) {
            add_percentile(reading, csv_text(&row, 0), csv_text(&row, 1), 0);
        }
    }
    csv_row_free(&row);
    if (summary.most == 0) {
        latencies_fail(reading, NULL, "the longest duration is 0; expected a run in which requests were answered");
    }
    latencies_estimate_ends(reading, summary);
    return true;
}

/* ---- hey ---- */

bool latencies_read_hey(struct latencies_reading *reading) {
    struct latency_summary summary = no_summary;
    uint64_t failed = 0;
    char *text = reading->text;
    if (strstr(text, "Slowest:") == NULL || strstr(text, "Latency distribution:") == NULL) {
        return false;
    }
    reading->to->format = "hey";
    expect_one_run(reading, "Slowest:");
    struct csv_row row = {0};
    for (char *line; !latencies_has_failed(reading) && (line = csv_next_line(&text)) != NULL;) {
        csv_read_row(&(const char *){line}, ' ', &row);
        if (row.count == 3 && text_has_word("Slowest: Fastest: Average:", csv_text(&row, 0))) {
            read_time(reading, csv_text(&row, 1), 1e9,
                      csv_text(&row, 0)[0] == 'S'   ? &summary.most
                      : csv_text(&row, 0)[0] == 'F' ? &summary.least
                                                    : &summary.mean);
        } else if (row.count == 4 && is_percentage(csv_text(&row, 0)) &&
                   csv_text(&row, 0)[0] != '0') { /* 0%: it had too few values */
            add_percentile(reading, csv_text(&row, 0), csv_text(&row, 2), 1e9);
        } else if (row.count == 3 && csv_text(&row, 0)[0] == '[' &&
                   strcmp(csv_text(&row, 2), "responses") == 0) { /* [200] 150 responses */
            reading->to->count += strtoull(csv_text(&row, 1), NULL, 10);
            failed += csv_text(&row, 0)[1] >= '4' ? strtoull(csv_text(&row, 1), NULL, 10) : 0;
        }
    }
    csv_row_free(&row);
    latencies_note_failures(reading, failed);
    latencies_estimate_ends(reading, summary);
    return true;
}

/* ---- HdrHistogram's percentile output ---- */

/* The end of the line "Value Percentile TotalCount 1/(1-Percentile)"; NULL: there is none. */
static char *after_percentile_header(char *text) {
    char *value = strstr(text, "Value"), *percentile = value != NULL ? strstr(value, "Percentile") : NULL;
    char *count = percentile != NULL ? strstr(percentile, "TotalCount") : NULL;
    return count != NULL ? count + strcspn(count, "\r\n") : NULL;
}

bool latencies_read_percentiles(struct latencies_reading *reading) {
    char *text = after_percentile_header(reading->text);
    if (text == NULL) {
        return false;
    }
    bool is_wrk2 = strstr(reading->text, "Detailed Percentile spectrum") != NULL;
    double unit = latencies_unit_or(reading, is_wrk2 ? 1e6 : 0);
    reading->to->format = is_wrk2 ? "wrk2" : "HdrHistogram's percentile output";
    read_wrk_remarks(reading);
    struct csv_row row = {0};
    for (char *line; !latencies_has_failed(reading) && (line = csv_next_line(&text)) != NULL;) {
        line += strspn(line, " \t");
        if (*line == '#' || *line == '[') { /* the summary after the last line */
            break;
        }
        if (!csv_next_row(&(const char *){line}, csv_separator(line), &row)) {
            continue;
        }
        struct latency_point point = {.share = row.count >= 3 ? strtod(csv_text(&row, 1), NULL) : -1,
                                      .is_measured = true};
        if (unit == 0) {
            latencies_fail(reading, line, "the file does not state its unit; expected " LATENCIES_UNITS);
        } else if (row.count > 4 || !(point.share >= 0 && point.share <= 1) ||
                   !latencies_time(csv_text(&row, 0), unit, &point.value)) {
            latencies_fail(reading, line,
                           "expected a value, a percentile from 0 to 1, and a count, with decimal points");
        } else {
            latencies_add_point(reading, line, point);
            reading->to->count = strtoull(csv_text(&row, 2), NULL, 10);
        }
    }
    csv_row_free(&row);
    return true;
}
