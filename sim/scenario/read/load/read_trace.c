/* Arrival times from a file: one on each line, a column of a table, or an access log.
 *
 * Unix times and dates count from the earliest one; all other times count from the start of the run. Logs are written
 * when a reply is complete, so their lines may be out of order. If they have whole seconds only, arrivals in the same
 * second are spread evenly over it. */
#include "sim/base/memory.h"
#include "sim/base/units.h"
#include "sim/format/csv.h"
#include "sim/scenario/read/reader.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

struct arrival {
    sim_time at;
    bool is_date;    /* or since 1970 */
    bool is_rounded; /* to a whole second */
};

struct trace {
    struct reader *reader;
    uint32_t file;
    struct arrival *arrivals;
    uint32_t count, capacity;
    struct csv_row row;
    bool has_header; /* without one, each line has a time */
    uint32_t column; /* of the times */
    char separator;
    /* Dates such as 10/12/2025 have the month or the day first. Only a number above 12 shows which. */
    enum day_order { ORDER_UNKNOWN, MONTH_FIRST, DAY_FIRST } order;
};

/* ---- One time ---- */

/* Reads `digits` digits at `*text`, and moves it past them. */
static bool read_digits(const char **text, int digits, int64_t *number) {
    *number = 0;
    for (int i = 0; i < digits; i++, (*text)++) {
        if (**text < '0' || **text > '9') {
            return false;
        }
        *number = 10 * *number + (**text - '0');
    }
    return true;
}

/* Skips any one of these characters. */
static bool skip(const char **text, const char *characters) {
    bool is_there = **text != '\0' && strchr(characters, **text) != NULL;
    *text += is_there;
    return is_there;
}

/* Reads a fraction such as ".25", in units of `unit` per second; 0 if there is no fraction. */
static int64_t read_fraction(const char **text, int64_t unit) {
    int64_t fraction = 0;
    for (bool is_there = skip(text, ".,"); is_there && **text >= '0' && **text <= '9'; (*text)++) {
        unit /= 10;
        fraction += unit * (**text - '0');
    }
    return fraction;
}

/* Reads a Unix time. The number's length decides whether it is in seconds, milliseconds, microseconds or
 * nanoseconds. */
static bool read_epoch(const char *text, struct arrival *to) {
    size_t digits = strspn(text, "0123456789");
    int64_t unit = digits == 10 ? SIM_SECOND : digits == 13 ? SIM_MILLISECOND : digits == 16 ? SIM_MICROSECOND : 1;
    int64_t number;
    if ((digits != 10 && digits != 13 && digits != 16 && digits != 19) || *text == '0' ||
        strncmp(text, "9223372036854775807", digits) > 0 || !read_digits(&text, (int)digits, &number)) {
        return false;
    }
    bool has_fraction = *text == '.';
    to->at = number * unit + read_fraction(&text, unit);
    to->is_date = true;
    to->is_rounded = unit == SIM_SECOND && !has_fraction;
    return *text == '\0';
}

/* Days since 1970 in the Gregorian calendar. */
static int64_t days_of(int64_t year, int64_t month, int64_t day) {
    static const int before[] = {0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334};
    int64_t last = year - 1; /* leap days are counted up to the end of the previous year; this year's is added below */
    int64_t leap_days = last / 4 - last / 100 + last / 400 - (1969 / 4 - 1969 / 100 + 1969 / 400);
    bool is_leap = (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;
    return 365 * (year - 1970) + leap_days + before[month - 1] + (is_leap && month > 2) + day - 1;
}

/* "13:55:36.25 -0700", also with "Z", "+02:00" or no zone; moves `*text` past it. */
static bool read_time_of_day(const char **text, int64_t days, struct arrival *to) {
    int64_t hour, minute, second, zone_hours, zone_minutes;
    if (!read_digits(text, 2, &hour) || !skip(text, ":") || !read_digits(text, 2, &minute) || !skip(text, ":") ||
        !read_digits(text, 2, &second) || hour > 23 || minute > 59 || second > 60) {
        return false;
    }
    to->is_date = true;
    to->is_rounded = **text != '.' && **text != ',';
    to->at = (((days * 24 + hour) * 60 + minute) * 60 + second) * SIM_SECOND + read_fraction(text, SIM_SECOND);
    *text += **text == ' ' && ((*text)[1] == '+' || (*text)[1] == '-');
    int64_t sign = **text == '-' ? -1 : 1;
    if (skip(text, "+-")) {
        zone_minutes = 0; /* PostgreSQL writes "+00" */
        if (!read_digits(text, 2, &zone_hours) ||
            ((skip(text, ":") || (**text >= '0' && **text <= '9')) && !read_digits(text, 2, &zone_minutes))) {
            return false;
        }
        to->at -= sign * (zone_hours * 60 + zone_minutes) * 60 * SIM_SECOND;
    }
    skip(text, "Z");
    return true;
}

static bool is_day(int64_t year, int64_t month, int64_t day) {
    return year >= 1970 && year < 2262 && month >= 1 && month <= 12 && day >= 1 && day <= 31;
}

/* "2000-10-10T13:55:36Z" (ISO 8601), also with a blank or slashes */
static bool read_iso_date(const char *text, struct arrival *to) {
    int64_t year, month, day;
    return read_digits(&text, 4, &year) && skip(&text, "-/") && read_digits(&text, 2, &month) && skip(&text, "-/") &&
           read_digits(&text, 2, &day) && is_day(year, month, day) && skip(&text, "T ") &&
           read_time_of_day(&text, days_of(year, month, day), to) && *text == '\0';
}

/* One or two digits. */
static bool read_short_number(const char **text, int64_t *number) {
    const size_t digits = strspn(*text, "0123456789");
    return (digits == 1 || digits == 2) && read_digits(text, (int)digits, number);
}

/* The start of "10/13/2025 1:55:36 PM" or "13.10.2025 13:55:36"; moves `*text` past the blank. */
static bool read_local_day(const char **text, int64_t numbers[static 3]) {
    return read_short_number(text, &numbers[0]) && skip(text, "/.-") && read_short_number(text, &numbers[1]) &&
           skip(text, "/.-") && read_digits(text, 4, &numbers[2]) && skip(text, " ");
}

static enum day_order order_of(const char *text) {
    int64_t numbers[3];
    const bool has_dots = text[strspn(text, "0123456789")] == '.';
    if (!read_local_day(&text, numbers)) {
        return ORDER_UNKNOWN;
    }
    return numbers[0] > 12 || has_dots ? DAY_FIRST : numbers[1] > 12 ? MONTH_FIRST : ORDER_UNKNOWN;
}

static bool read_local_date(const char *text, enum day_order order, struct arrival *to) {
    int64_t numbers[3], hour;
    if (!read_local_day(&text, numbers) || (order == ORDER_UNKNOWN && numbers[0] != numbers[1]) ||
        !read_short_number(&text, &hour)) {
        return false;
    }
    const int64_t day = numbers[order == MONTH_FIRST], month = numbers[order != MONTH_FIRST];
    char time[48];
    snprintf(time, sizeof time, "%02d%.40s", (int)hour, text);
    text = time;
    if (!is_day(numbers[2], month, day) || !read_time_of_day(&text, days_of(numbers[2], month, day), to)) {
        return false;
    }
    const bool is_pm = strcasecmp(text, " PM") == 0, is_am = strcasecmp(text, " AM") == 0;
    to->at += ((is_pm ? 12 : 0) - ((is_pm || is_am) && hour == 12 ? 12 : 0)) * 3600 * SIM_SECOND;
    return *text == '\0' || ((is_pm || is_am) && hour >= 1 && hour <= 12);
}

/* "[10/Oct/2000:13:55:36 -0700]", which access logs have somewhere in the line */
static bool read_log_date(const char *line, struct arrival *to) {
    static const char months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";
    const char *text = strchr(line, '[');
    int64_t year, day;
    if (text == NULL || !skip(&text, "[") || !read_digits(&text, 2, &day) || !skip(&text, "/") || strlen(text) < 4) {
        return false;
    }
    char month[4] = {text[0], text[1], text[2], '\0'};
    const char *found = strstr(months, month);
    text += 3;
    if (found == NULL || (found - months) % 3 != 0 || !skip(&text, "/") || !read_digits(&text, 4, &year) ||
        !skip(&text, ":") || !is_day(year, 1, day)) {
        return false;
    }
    return read_time_of_day(&text, days_of(year, (found - months) / 3 + 1, day), to) && *text == ']';
}

/* "1.5s", or seconds as a plain number, as most recorded traces have them. */
static bool read_since_start(const char *text, struct arrival *to) {
    char error[160], *end;
    double seconds = strtod(text, &end);
    if (end != text && *end == '\0') {
        if (!(seconds >= 0 && seconds < (double)(INT64_MAX / 4) / 1e9)) {
            return false;
        }
        to->at = (sim_time)(seconds * 1e9 + 0.5);
        return true;
    }
    return units_read_duration(text, &to->at, error, sizeof error) && to->at >= 0 && to->at <= INT64_MAX / 4;
}

static bool read_time(const char *text, enum day_order order, struct arrival *to) {
    *to = (struct arrival){0};
    return read_epoch(text, to) || read_iso_date(text, to) || read_local_date(text, order, to) ||
           read_since_start(text, to);
}

/* ---- Lines ---- */

static bool is_time_column(const char *name) {
    static const char *const names[] = {"time", "timestamp", "ts",           "at",   "arrival", "arrived",    "start",
                                        "date", "datetime",  "time_iso8601", "msec", "epoch",   "@timestamp", NULL};
    uint32_t i = 0;
    while (names[i] != NULL && strcasecmp(name, names[i]) != 0) {
        i++;
    }
    return names[i] != NULL;
}

/* Whether the row at `next` names columns, one of which holds the times. If so, moves `*at` behind it. */
static bool read_header_at(struct trace *trace, const char *next, char separator, const char **at) {
    csv_read_row(&next, separator, &trace->row);
    for (uint32_t i = 0; i < trace->row.count && trace->row.open_quote == NULL; i++) {
        if (is_time_column(trace->row.cells[i].text)) {
            trace->has_header = true;
            trace->column = i;
            /* A single column is not split, because dates may contain spaces. */
            trace->separator = (char)(trace->row.width == 1 ? '\n' : separator);
            *at = next;
            return true;
        }
    }
    return false;
}

static bool read_header(struct trace *trace, const char **at) {
    char separator;
    const char *below_titles = csv_skip_titles(*at, &separator);
    return (below_titles > *at && read_header_at(trace, below_titles, separator, at)) ||
           read_header_at(trace, *at, csv_separator(*at), at);
}

static enum day_order find_order(struct trace *trace, const char *rows) {
    enum day_order order = ORDER_UNKNOWN;
    for (int64_t numbers[3]; order == ORDER_UNKNOWN && csv_next_row(&rows, trace->separator, &trace->row);) {
        const char *text = csv_text(&trace->row, trace->column);
        order = order_of(text);
        if (!read_local_day(&text, numbers)) {
            break;
        }
    }
    return order;
}

/* A line of an access log is not CSV, so its quotes mean nothing. */
static bool read_logged_time(const char *line, struct arrival *to) {
    char *copy = memory_part(line, strcspn(line, "\r\n"));
    *to = (struct arrival){0};
    const bool is_read = read_log_date(copy, to);
    free(copy);
    return is_read;
}

static void add_arrival(struct trace *trace, struct arrival arrival, uint32_t number) {
    struct problems *problems = &trace->reader->source->problems;
    const struct arrival *last = trace->count > 0 ? &trace->arrivals[trace->count - 1] : NULL;
    if (last != NULL && last->is_date != arrival.is_date) {
        problems_add(problems, trace->file, number, 1, "found both dates and other times; expected one kind");
    } else if (last != NULL && !arrival.is_date && arrival.at < last->at) {
        problems_add(problems, trace->file, number, 1,
                     "the arrival is earlier than the one on the previous line; expected ascending times");
    } else {
        trace->arrivals = arena_array_reserve(trace->reader->arena, trace->arrivals, trace->count, &trace->capacity,
                                              sizeof *trace->arrivals);
        trace->arrivals[trace->count++] = arrival;
    }
}

/* False: the rest of the file would only repeat its problem. */
static bool read_row(struct trace *trace, const char *line, uint32_t number) {
    struct problems *problems = &trace->reader->source->problems;
    const char *text = csv_text(&trace->row, trace->column);
    struct arrival arrival;
    if (trace->row.open_quote != NULL) {
        problems_add(problems, trace->file, number, 1, CSV_OPEN_QUOTE);
    } else if (read_time(text, trace->order, &arrival) || (!trace->has_header && read_logged_time(line, &arrival))) {
        add_arrival(trace, arrival, number);
    } else if (csv_is_total(&trace->row)) {
        problems_add(problems, trace->file, number, 1, CSV_TOTAL);
    } else if (trace->order == ORDER_UNKNOWN && read_local_date(text, MONTH_FIRST, &arrival)) {
        problems_add(problems, trace->file, number, 1,
                     "\"%.40s\" may have the day or the month first; expected dates such as 2025-10-12 13:55:36", text);
        return false;
    } else {
        const size_t length = strcspn(line, "\r\n");
        problems_add(problems, trace->file, number, 1,
                     "\"%.*s\" is not an arrival time; expected seconds such as 1.25, a duration such as \"1250ms\", "
                     "a date, or a first line with a column \"time\"",
                     length < 60 ? (int)length : 60, line);
    }
    return true;
}

static void read_lines(struct trace *trace, const char *text) {
    struct text_place place = {text, 1, 1};
    bool is_first = true;
    while (*text != '\0' && trace->count <= JSON_MOST_VALUES) {
        const char *line = text + strspn(text, " \t");
        text_place_advance(&place, line);
        const bool is_empty = strspn(line, ",; \t") == strcspn(line, "\r\n");
        if (*line == '#' || is_empty) {
            text = line + strcspn(line, "\r\n");
            text += *text != '\0';
            continue;
        }
        struct arrival logged;
        const bool is_header = is_first && !read_logged_time(line, &logged) && read_header(trace, &text);
        trace->order = is_first ? find_order(trace, text) : trace->order;
        is_first = false;
        if (!is_header) {
            csv_read_row(&text, trace->separator, &trace->row);
            if (trace->row.count > 0 && !read_row(trace, line, place.line)) {
                break;
            }
        }
    }
    if (trace->count > JSON_MOST_VALUES) {
        problems_add(&trace->reader->source->problems, trace->file, place.line, 1,
                     "too many arrivals; expected at most %d", JSON_MOST_VALUES);
    }
    csv_row_free(&trace->row);
}

/* ---- The whole trace ---- */

static int compare_arrivals(const void *a, const void *b) {
    const struct arrival *one = a, *other = b;
    return (one->at > other->at) - (one->at < other->at);
}

/* Makes all times count from the first one. */
static void begin_with_first(struct trace *trace) {
    qsort(trace->arrivals, trace->count, sizeof *trace->arrivals, compare_arrivals);
    sim_time first = trace->arrivals[0].at;
    for (uint32_t i = 0, next; i < trace->count; i = next) {
        for (next = i + 1; next < trace->count && trace->arrivals[next].at == trace->arrivals[i].at; next++) {
        }
        sim_time at = trace->arrivals[i].at - first;
        for (uint32_t j = i; j < next; j++) {
            trace->arrivals[j].at = at + (trace->arrivals[j].is_rounded ? SIM_SECOND * (j - i) / (next - i) : 0);
        }
    }
}

void read_trace_file(struct reader *reader, const cJSON *item, struct workload_config *workload) {
    struct trace trace = {.reader = reader, .separator = '\n'};
    char *text = reader_file(reader, item, "a file with one arrival time per line", &trace.file);
    if (text == NULL) {
        return;
    }
    uint32_t before = reader->source->problems.count;
    read_lines(&trace, text);
    free(text);
    if (trace.count == 0 && reader->source->problems.count == before) {
        problems_add(&reader->source->problems, trace.file, 1, 1,
                     "found no arrival; expected one arrival time per line");
    }
    if (trace.count > 0 && trace.arrivals[0].is_date) {
        begin_with_first(&trace);
    }
    sim_time *times = reader_alloc(reader, trace.count, sizeof *times);
    for (uint32_t i = 0; i < trace.count; i++) {
        times[i] = trace.arrivals[i].at;
    }
    workload->trace = times;
    workload->trace_count = trace.count;
}
